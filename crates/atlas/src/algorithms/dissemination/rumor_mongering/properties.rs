//! What rumour mongering promises: nothing twice, nothing invented, nothing lost that was known; and nearly everyone.

use super::{Indication, Item, Options, RumorMongering};
use crate::algorithms::ascending::among;
use crate::sim::prelude::*;

/// What the omniscient observer remembers.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    /// Rumours that some process was handed from above.
    learned: Set<u32>,
    /// Processes with the rumours that they have heard and not forgotten on purpose.
    heard: Set<(ProcessId, u32)>,
    /// Processes with the rumours that they know to be deleted.
    deleted: Set<(ProcessId, u32)>,
    first_duplicate: Option<(ProcessId, u32)>,
    first_invented: Option<(ProcessId, u32)>,
    first_revived: Option<(ProcessId, u32)>,
    /// Fewest unnecessary contacts after which a process lost interest.
    fewest_unnecessary_contacts: Option<u32>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, state: &RumorMongering, indication: &Indication) {
        match *indication {
            Indication::Learn(rumor) => {
                self.learned.insert(rumor);
                self.deleted.remove(&(process, rumor));
                self.heard.insert((process, rumor));
            }
            Indication::Deliver(rumor) => {
                let delivery = (process, rumor);
                self.first_invented = self.first_invented.or((!self.learned.contains(&rumor)).then_some(delivery));
                self.first_revived = self.first_revived.or(self.deleted.contains(&delivery).then_some(delivery));
                self.first_duplicate = self.first_duplicate.or((!self.heard.insert(delivery)).then_some(delivery));
            }
            Indication::Delete(rumor) | Indication::Bury(rumor) => {
                self.deleted.insert((process, rumor));
                if state.known.contains_key(&rumor) {
                    self.heard.insert((process, rumor));
                } else {
                    self.heard.remove(&(process, rumor));
                }
            }
            Indication::LoseInterest(rumor) => {
                let count = state.known.get(&rumor).map_or(0, |rumor_state| rumor_state.count);
                self.fewest_unnecessary_contacts =
                    Some(self.fewest_unnecessary_contacts.map_or(count, |least| least.min(count)));
            }
        }
    }
}

type Global<'a> = GlobalState<'a, RumorMongering>;

pub(super) fn properties() -> &'static [Property<RumorMongering>] {
    const {
        &[
            Property::always("no duplication", "No process delivers a rumor that it already has.", no_duplication)
                .with_label("no rumor is delivered twice"),
            Property::always("no creation", "Every delivered rumor came from a client.", no_creation)
                .with_label("no rumor is made up"),
            Property::always(
                "knowledge only grows",
                "A process never forgets a rumor, unless the rumor is deleted.",
                knowledge_only_grows,
            )
            .with_label("no process forgets a rumor"),
            Property::always(
                "no resurrection",
                "A process that has deleted a rumor or learned of its deletion never delivers it again.",
                no_resurrection,
            )
            .with_label("deleted rumors stay deleted"),
            Property::eventually(
                "everyone knows",
                "Every rumor eventually reaches all live processes, except for a few that the gossip happens to miss.",
                everyone_knows,
            )
            .with_label("every process gets the rumor"),
        ]
    }
}

fn violation(found: Option<(ProcessId, u32)>, sentence: fn(ProcessId, u32) -> String) -> Option<Violation> {
    let (process, rumor) = found?;
    Some(Violation { process: Some(process), variable: "known", sentence: sentence(process, rumor) })
}

fn no_duplication(view: &Global<'_>) -> Option<Violation> {
    violation(view.ghost().first_duplicate, |process, rumor| format!("{process} delivered rumor {rumor} a second time"))
}

fn no_creation(view: &Global<'_>) -> Option<Violation> {
    violation(view.ghost().first_invented, |process, rumor| {
        format!("{process} delivered rumor {rumor}, which no client ever submitted")
    })
}

fn no_resurrection(view: &Global<'_>) -> Option<Violation> {
    violation(view.ghost().first_revived, |process, rumor| {
        format!("rumor {rumor} was deleted at {process}, but an old copy brought it back")
    })
}

fn knowledge_only_grows(view: &Global<'_>) -> Option<Violation> {
    let (process, state) = view.touched()?;
    let mut heard = view.ghost().heard.range((process, 0)..=(process, u32::MAX));
    let mut is_known = among(state.known.keys());
    let forgotten = heard.find(|(_, rumor)| !is_known(rumor));
    violation(forgotten.copied(), |process, rumor| format!("{process} has forgotten rumor {rumor}"))
}

/// Every rumour that somebody up knows should be known to everybody up, its certificate where there is one.
fn everyone_knows(view: &Global<'_>) -> LivenessProgress {
    let known: Set<Item> = view.live().flat_map(|(_, state)| state.known_items()).collect();
    let newest = known.iter().filter(|item| item.dead || !known.contains(&Item { dead: true, ..**item }));
    let count_susceptible = |item: &Item| view.live().filter(|(_, state)| state.is_news(*item)).count();
    let Some((item, susceptible)) =
        newest.map(|item| (item, count_susceptible(item))).max_by_key(|(_, lacking)| *lacking)
    else {
        return LivenessProgress::Blocked("no live process has a rumor yet".to_owned());
    };
    if susceptible == 0 {
        return LivenessProgress::Reached;
    }
    let live_count = view.live().count();
    let verb = if susceptible == 1 { "has" } else { "have" };
    let state = format!("{susceptible} of {live_count} processes {verb} not heard {item}");
    if view.live().any(|(_, process)| process.is_active(view.options())) {
        return LivenessProgress::NotYet(state);
    }
    let percent = 100 * susceptible / live_count;
    if view.live().any(|(_, process)| !process.fixed_partners.is_empty()) {
        return LivenessProgress::NotYet(format!(
            "{state} and never will because the peers never change (a residue of {percent}%)"
        ));
    }
    if view
        .ghost()
        .fewest_unnecessary_contacts
        .is_some_and(|contacts| contacts < fewest_unnecessary_contacts(view.options()))
    {
        return LivenessProgress::NotYet(format!(
            "{state} because the others lost interest too early, leaving a residue of {percent}%"
        ));
    }
    let activity = if view.options().pushes { "spreading it" } else { "asking for it" };
    LivenessProgress::Blocked(format!("{state}, and no process is {activity} anymore, leaving a residue of {percent}%"))
}

/// Fewest unnecessary contacts after which the rule allows a process to lose interest.
fn fewest_unnecessary_contacts(options: &Options) -> u32 {
    if options.coin { 1 } else { options.k }
}
