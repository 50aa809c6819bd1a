//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for MultiPaxos {
    const TAKEAWAY: &'static str = "A leader asks for promises once: from then on, each command needs only one round.";
    const NEXT: &'static str = "raft";
    const HAS_LEADER: bool = true;
    const CHARTED: &'static [&'static str] = &["committed"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Deliver];

    fn role(&self) -> Role {
        let (name, style) = match self.leading {
            Leading::No => ("follower", RoleStyle::Plain),
            Leading::Preparing { .. } => ("preparing", RoleStyle::Candidate),
            Leading::Yes { .. } => ("leader", RoleStyle::Leader),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn badge(&self) -> Option<Badge> {
        self.stable.promised.map(|ballot| Badge { letter: 'B', number: ballot.round })
    }

    fn holdings(&self, own: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        Some(Holdings::from_summary(&self.summary(own.process_count)))
    }

    fn summary(&self, processes: u16) -> ProcessSummary {
        let last = self.stable.log.keys().next_back().copied().unwrap_or(0);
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
            ProcessSummary { cells: (1..=last).map(cell).collect(), first: 1, ..ProcessSummary::default() };
        let progress = match &self.leading {
            Leading::Preparing { promises, .. } => Some(("promises", promises.keys().copied().collect::<Vec<_>>())),
            Leading::Yes { votes, .. } => {
                votes.values().next().map(|voters| ("votes", voters.iter().copied().collect()))
            }
            Leading::No => None,
        };
        if let Some((label, quorum)) = progress {
            let (have, enough) = (quorum.len() as u16, processes / 2 + 1);
            summary.pips.push(QuorumProgress { label: label.to_owned(), have, of: processes, enough });
            summary.quorum = quorum;
        }
        summary.notes.extend(self.client.open.map(|request| ("client wants to", Value::text(request.text()))));
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.committed]
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let counts = match (message, &self.leading) {
            (Message::Promise { ballot, .. }, Leading::Preparing { ballot: own, promises }) => {
                ballot == own && !promises.contains_key(&from)
            }
            (Message::Accepted { ballot, place }, Leading::Yes { ballot: own, votes }) => {
                let first = votes.iter().next();
                ballot == own && first.is_some_and(|(open, voters)| open == place && !voters.contains(&from))
            }
            _ => false,
        };
        counts.then_some(0)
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
