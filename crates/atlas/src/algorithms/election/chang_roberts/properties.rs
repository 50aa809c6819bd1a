//! What Chang and Roberts' election promises.

use super::ChangRoberts;
use crate::sim::prelude::*;

/// What the observer remembers: who led first, who else led, and the latest identifier that was announced.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    first_leader: Option<ProcessId>,
    second_leader: Option<ProcessId>,
    last_announced: Option<(ProcessId, u32)>,
}

impl Ghost {
    pub(super) fn record_leader(&mut self, process: ProcessId, id: u32) {
        let first = *self.first_leader.get_or_insert(process);
        if first != process {
            self.second_leader = self.second_leader.or(Some(process));
        }
        self.record_announcement(process, id);
    }

    pub(super) fn record_announcement(&mut self, process: ProcessId, id: u32) {
        self.last_announced = Some((process, id));
    }
}

pub fn all() -> &'static [Property<ChangRoberts>] {
    const {
        &[
            Property::always("one leader", "At most one process ever believes that it is the leader.", one_leader)
                .with_label("there is at most one leader")
                .with_evidence(|view| Evidence::between(view.ghost().first_leader.zip(view.ghost().second_leader))),
            Property::always("the greatest leads", "The announced leader has the highest ID.", the_greatest_leads)
                .with_label("the highest ID wins"),
            Property::always(
                "few messages",
                "With FIFO channels, an election takes at most N(N+1)/2 ELECTION messages.",
                few_messages,
            )
            .with_label("the message count is bounded"),
            Property::eventually(
                "everyone knows the leader",
                "Once an election has started, every process learns who the leader is, as long as no process crashes.",
                everyone_knows_the_leader,
            )
            .with_label("every process learns the leader")
            .within(election_bound),
        ]
    }
}

type Global<'a> = GlobalState<'a, ChangRoberts>;

fn one_leader(view: &Global<'_>) -> Option<Violation> {
    let Ghost { first_leader: Some(first), second_leader: Some(second), .. } = *view.ghost() else { return None };
    let sentence = format!("{first} and {second} both believe that they are the leader");
    Some(Violation { process: Some(second), variable: "leader", sentence })
}

fn the_greatest_leads(view: &Global<'_>) -> Option<Violation> {
    let (process, id) = view.ghost().last_announced?;
    let greatest = greatest_id(view);
    (id != greatest).then(|| Violation {
        process: Some(process),
        variable: "leader",
        sentence: format!("{process} believes that ID {id} has won, but the highest ID is {greatest}"),
    })
}

/// Checks the sum of `sent`. A process resets its count at ELECTED, so the sum may mix two elections. The bound holds
/// all the same: no process sends more than it does when all start at once.
fn few_messages(view: &Global<'_>) -> Option<Violation> {
    let (id, _) = view.touched()?;
    let process_count = u32::from(view.count());
    let max_messages = process_count * (process_count + 1) / 2;
    let sent: u32 = view.live().map(|(_, process)| process.sent).sum();
    (sent > max_messages).then(|| Violation {
        process: Some(id),
        variable: "sent",
        sentence: format!("the election has used {sent} ELECTION messages, but it should need at most {max_messages}"),
    })
}

fn everyone_knows_the_leader(view: &Global<'_>) -> LivenessProgress {
    let greatest = Some(greatest_id(view));
    let mut live = view.live();
    if live.all(|(_, process)| !process.participant && process.leader == greatest) {
        return LivenessProgress::Reached;
    }
    if view.live().all(|(_, process)| !process.participant && process.leader.is_none()) {
        return LivenessProgress::Reached; // Nobody has started one.
    }
    if let Some(crashed) = ProcessId::all(view.count()).find(|&process| !view.is_up(process)) {
        return LivenessProgress::Blocked(format!("{crashed} has crashed, so the ring is broken"));
    }
    let waiting = view.live().find(|(_, process)| process.participant || process.leader != greatest);
    let waiting_id = waiting.map_or(ProcessId(0), |(id, _)| id);
    LivenessProgress::NotYet(format!("{waiting_id} hasn’t learned the correct election result"))
}

/// Longest time an election takes, in microseconds: N−1 hops to wake the greatest process, N for its identifier, and N
/// for the announcement.
fn election_bound(view: &Global<'_>, delay: u64) -> u64 {
    (3 * u64::from(view.count()) - 1) * delay
}

fn greatest_id(view: &Global<'_>) -> u32 {
    view.options().ids.iter().copied().fold(0, u32::max)
}
