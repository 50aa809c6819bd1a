//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for ChandyLamport {
    const TAKEAWAY: &'static str = "A snapshot shows a state that could have been, even if the run was never in it.";
    const NEXT: &'static str = "dijkstra-scholten";

    fn role(&self) -> Role {
        let (name, style) = match self.latest_snapshot() {
            None => ("running", RoleStyle::Plain),
            Some((_, part)) if part.open.is_empty() => ("recorded", RoleStyle::Informed),
            Some(_) => ("recording", RoleStyle::Candidate),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    /// Number of the latest snapshot. The lane changes its tint where the process records; together these points are
    /// the cut.
    fn badge(&self) -> Option<Badge> {
        self.latest_snapshot().map(|(number, _)| Badge { letter: 'S', number })
    }

    fn holdings(&self, env: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        let part = self
            .latest_snapshot()
            .map(|(_, part)| HeldCell { settled: part.open.is_empty(), ..HeldCell::new("snapshot", part.recorded) });
        let cells = [HeldCell::new("now", self.balance)].into_iter().chain(part);
        Some(Holdings::cells(cells).with_count(HeldCount::from_summary(&self.summary(env.process_count))))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        summary.notes.push(("balance", self.balance.into()));
        if let Some((number, part)) = self.latest_snapshot() {
            let channel_count = self.incoming.len() as u16;
            let marker_count = channel_count.saturating_sub(part.open.len() as u16);
            summary.pips.push(QuorumProgress {
                label: "markers".to_owned(),
                have: marker_count,
                of: channel_count,
                enough: channel_count,
            });
            summary.recorded = true;
            summary.notes.push(("recorded", part.recorded.into()));
            let cell = |text| LogCell { text, tint: number, settled: part.open.is_empty() };
            summary.cells.extend(part.channel_texts().map(cell));
        }
        summary
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let (latest, part) = self.latest_snapshot()?;
        (*message == Message::Marker(latest) && part.open.contains(&from)).then_some(0)
    }
}

impl Snapshot {
    /// Each channel that was not empty, and what was on it.
    fn channel_texts(&self) -> impl Iterator<Item = String> + '_ {
        self.channels.iter().map(|(from, amounts)| {
            let amounts = amounts.iter().map(|&amount| amount.into()).collect();
            format!("{from}{}", Value::List(amounts))
        })
    }
}

/// The process's part of the latest snapshot, as the inspector shows it.
pub(super) fn snapshot_variables(snapshots: &Map<u32, Snapshot>) -> [(&'static str, Value); 4] {
    let (number, part) = latest_snapshot(snapshots).unzip();
    [
        ("snapshot", number.to_value()),
        ("recorded", part.map(|part| part.recorded).to_value()),
        ("channel", part.map(|part| part.channel_texts().collect::<Vec<String>>()).to_value()),
        ("open", part.map(|part| &part.open).to_value()),
    ]
}
