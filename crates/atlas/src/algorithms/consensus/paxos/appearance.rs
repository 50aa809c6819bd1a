//! How the pictures and the inspector show a process.

use super::*;
use crate::sim::ProcessParts;

impl Appearance for Paxos {
    const TAKEAWAY: &'static str =
        "Once a value is chosen, every later proposer finds it in phase 1 and must propose it too.";
    const VIEW: ViewSpec = view::VIEW;
    const NEXT: &'static str = "multi-paxos";
    const CHARTED: &'static [&'static str] = &["promised", "accepted"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Learn, IndicationKind::Decide];

    fn role(&self) -> Role {
        let (name, style) = match (self.chosen, &self.attempt, self.own) {
            (Some(_), _, _) => ("decided", RoleStyle::Informed),
            (None, Some(Attempt { value: Some(_), .. }), _) => ("proposing", RoleStyle::Coordinator),
            (None, Some(_), _) => ("preparing", RoleStyle::Candidate),
            (None, None, Some(_)) if self.is_in_fast_ballot() => ("proposing", RoleStyle::Candidate),
            (None, None, Some(_)) => ("waiting", RoleStyle::Candidate),
            (None, None, None) => ("acceptor", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        parts::declare(self, parts, env);
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        parts::declare_quorums(all, process, parts);
    }

    fn state_row(&self, env: &LocalEnv, options: &Self::Options) -> StateRow {
        view::state_row(self, env, options)
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        view::shown_fields(message)
    }

    fn badge(&self) -> Option<Badge> {
        self.stable.promised.map(|ballot| Badge { letter: 'B', number: ballot.round })
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if let Some(attempt) = &self.attempt {
            let voters = self.votes.get(&attempt.ballot).into_iter().flat_map(Set::iter);
            let (label, enough, quorum): (_, _, Vec<ProcessId>) = match attempt.value {
                None => ("promises", self.quorums.promises, attempt.promises.keys().copied().collect()),
                Some(_) => ("votes", self.quorums.votes, voters.copied().collect()),
            };
            let have = quorum.len() as u16;
            let progress = QuorumProgress { label: label.to_owned(), have, of: process_count, enough };
            (summary.pips, summary.quorum) = (vec![progress], quorum);
        } else if let (Some((value, voters)), Some(enough)) = (self.most_voted_fast_value(), self.quorums.fast_votes) {
            let progress =
                QuorumProgress { label: format!("for {value}"), have: voters.len() as u16, of: process_count, enough };
            (summary.pips, summary.quorum) = (vec![progress], voters.iter().copied().collect());
        }
        let Stable { promised, accepted, .. } = self.stable;
        summary.notes.extend(promised.map(|ballot| ("promised", ballot.to_value())));
        summary.notes.extend(accepted.map(|vote| ("accepted", vote.to_value())));
        summary.notes.extend(self.chosen.map(|value| ("chosen", value.into())));
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        let Stable { promised, accepted, .. } = self.stable;
        [promised, accepted.map(|vote| vote.ballot)].map(|ballot| ballot.map_or(0, |ballot| ballot.round)).to_vec()
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        if let Message::Accepted(Vote { ballot: FAST_BALLOT, value }) = message {
            let (top_value, voters) = self.most_voted_fast_value()?;
            return (top_value == value && !voters.contains(&from)).then_some(0);
        }
        let attempt = self.attempt.as_ref()?;
        let is_awaited = match (message, attempt.value) {
            (Message::Promise { ballot, .. }, None) => {
                *ballot == attempt.ballot && !attempt.promises.contains_key(&from)
            }
            (Message::Accepted(vote), Some(_)) => {
                let has_voted = self.votes.get(&vote.ballot).is_some_and(|acceptors| acceptors.contains(&from));
                vote.ballot == attempt.ballot && !has_voted
            }
            _ => false,
        };
        is_awaited.then_some(0)
    }
}

impl Paxos {
    /// Value with the most known votes, and its voters, while the fast ballot lasts. In a tie, the value that reached
    /// this process first.
    pub(super) fn most_voted_fast_value(&self) -> Option<(&u32, &Set<ProcessId>)> {
        let tally = self.fast.tally.iter();
        tally
            .max_by_key(|(value, voters)| (voters.len(), self.fast.first == Some(**value)))
            .filter(|_| self.is_in_fast_ballot())
    }
}

/// The fast ballot as the inspector shows it; nothing for a process that has not heard of one.
pub(super) fn fast_variables(fast: &FastState) -> Vec<(&'static str, Value)> {
    if *fast == FastState::default() {
        return Vec::new();
    }
    let tally = fast.tally.iter().map(|(value, acceptors)| Value::List(vec![value.to_value(), acceptors.to_value()]));
    vec![("open", fast.is_open.to_value()), ("first", fast.first.to_value()), ("tally", Value::List(tally.collect()))]
}

/// The current ballot as the inspector shows it.
pub(super) fn attempt_variables(attempt: &Option<Attempt>) -> [(&'static str, Value); 3] {
    let attempt = attempt.as_ref();
    [
        ("b", attempt.map(|attempt| attempt.ballot).to_value()),
        ("promises", attempt.map(|attempt| Value::processes(attempt.promises.keys())).to_value()),
        ("value", attempt.and_then(|attempt| attempt.value).to_value()),
    ]
}

pub(super) fn votes_value(votes: &Map<Ballot, Set<ProcessId>>) -> Value {
    Value::List(
        votes.iter().map(|(ballot, acceptors)| Value::List(vec![ballot.to_value(), acceptors.to_value()])).collect(),
    )
}
