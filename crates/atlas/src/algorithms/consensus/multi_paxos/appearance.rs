//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::replication::parts::entry_item;
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for MultiPaxos {
    const TAKEAWAY: &'static str =
        "The leader runs phase 1 once, and after that each command needs only one round trip.";
    const VIEW: ViewSpec = view::VIEW;
    const NEXT: &'static str = "raft";
    const HAS_LEADER: bool = true;
    const CHARTED: &'static [&'static str] = &["committed"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Deliver];

    fn role(&self) -> Role {
        let (name, style) = match self.leadership {
            Leading::No => ("follower", RoleStyle::Plain),
            Leading::Preparing { .. } => ("preparing", RoleStyle::Candidate),
            Leading::Yes { .. } => ("leader", RoleStyle::Leader),
        };
        Role { name, style }
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        parts.place(0);
        match self.leadership {
            Leading::No => parts.fill(PartItem::new("acceptor")),
            Leading::Preparing { .. } => {
                parts.fill(PartItem::new("in phase 1").color_of(env.me).symbol(PartSymbol::Question))
            }
            Leading::Yes { .. } => parts.fill(PartItem::new("in phase 2").color_of(env.me)),
        }

        // One promise covers every slot.
        if let Some(ballot) = self.stable.promised {
            let promise = PartItem::new(format!("promised {ballot} for all slots"));
            parts.outline(promise.color_of(ballot.proposer), [env.me]);
        }

        let log = &self.stable.log;
        let slot = |index: usize| {
            let number = index as u32 + 1;
            let item = match log.get(&number) {
                Some(slot) => entry_item(slot.command).color_of(slot.ballot.proposer).pending(number > self.committed),
                None => PartItem::new("gap").style(PartStyle::Bad).pending(true),
            };
            item.under(format!("slot {number}"))
        };
        parts.log("", log.keys().next_back().map_or(0, |last| *last as usize), slot);
        if matches!(self.leadership, Leading::No) {
            parts.keep_room();
        } else {
            parts.column("", "Quorum");
        }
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
        let last_place = self.stable.log.keys().next_back().copied().unwrap_or(0);
        let cell = |place: u32| {
            let slot = self.stable.log.get(&place);
            let text = match slot.map(|slot| slot.command) {
                None => String::new(),
                Some(None) => "–".to_owned(),
                Some(Some(command)) => command.short(),
            };
            LogCell { text, tint: slot.map_or(0, |slot| slot.ballot.round), settled: place <= self.committed }
        };
        let mut summary =
            ProcessSummary { cells: (1..=last_place).map(cell).collect(), first: 1, ..ProcessSummary::default() };
        let progress = match &self.leadership {
            Leading::Preparing { promises, .. } => Some(("promises", promises.keys().copied().collect::<Vec<_>>())),
            Leading::Yes { votes, .. } => {
                votes.values().next().map(|voters| ("votes", voters.iter().copied().collect()))
            }
            Leading::No => None,
        };
        if let Some((label, quorum)) = progress {
            let (have, enough) = (quorum.len() as u16, process_count / 2 + 1);
            summary.pips.push(QuorumProgress { label: label.to_owned(), have, of: process_count, enough });
            summary.quorum = quorum;
        }
        summary.notes.extend(self.client.open.map(|request| ("client wants to", Value::text(request.text()))));
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.committed]
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let is_awaited = match (message, &self.leadership) {
            (Message::Promise { ballot, .. }, Leading::Preparing { ballot: own_ballot, promises }) => {
                ballot == own_ballot && !promises.contains_key(&from)
            }
            (Message::Accepted { ballot, place }, Leading::Yes { ballot: own_ballot, votes }) => {
                let first_unchosen = votes.iter().next();
                ballot == own_ballot
                    && first_unchosen
                        .is_some_and(|(unchosen_place, voters)| unchosen_place == place && !voters.contains(&from))
            }
            _ => false,
        };
        is_awaited.then_some(0)
    }
}

impl Variables for Stable {
    fn variables(&self) -> Vec<Variable> {
        vec![
            Variable::durable("promised", self.promised.to_value()),
            Variable::durable("log", messages::slots_value(&self.log)),
        ]
    }
}

impl Variables for MultiPaxos {
    fn variables(&self) -> Vec<Variable> {
        let mut variables = self.stable.variables();
        variables.extend([
            Variable::volatile("committed", self.committed),
            Variable::volatile("executed", self.executed.to_value()),
            Variable::volatile("leader", self.leader),
            Variable::volatile("operation", self.client.open.map(|request| request.text()).to_value()),
        ]);
        variables
    }
}
