//! How the pictures and the inspector show a process.

use super::*;
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for ChandyLamport {
    const TAKEAWAY: &'static str =
        "The snapshot is a consistent global state, even if the run never passed through it.";
    const NEXT: &'static str = "dijkstra-scholten";

    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .playground(PlaygroundSpec::new().manual().opening(&[(25, A, "snapshot")]).parameters(&[("endless", 1)]))
        .cut_at_badges()
        .columns(&[
            StateColumn::new("balance"),
            StateColumn::new("recorded").shown_as("recorded state").short("recorded"),
            StateColumn::new("channel").shown_as("channel state").short("channels").note("incoming"),
            StateColumn::new("open").shown_as("needs marker").short("open").note("from"),
        ])
        .messages(&[
            MessageLabel::new("PAYMENT", "{amount}"),
            MessageLabel::new("MARKER", "snapshot {snapshot}").phase(words::RECORD_STATE),
        ])
        .phases(&[&[words::RECORD_STATE, words::RECORD_CHANNELS, words::COMPLETE]])
        .meanings(&[
            ("amount", "the money that is paid"),
            ("number", "the sender’s payment count"),
            ("snapshot", "the number of the snapshot"),
            ("recorded", "its balance in the snapshot"),
            ("channel", "the payments recorded on each incoming channel"),
            ("open", "the channels whose marker hasn’t arrived"),
            ("paid", "how many payments it has made"),
            ("planned", "how many more payments it has planned"),
        ]);

    fn state_row(&self, _: &LocalEnv, options: &Options) -> StateRow {
        let part = self.latest_snapshot().map(|(_, part)| part);
        let channels = |part: &Snapshot| {
            let sums = part.channels.iter().map(|(from, amounts)| format!("{} from {from}", words::total(amounts)));
            if part.channels.is_empty() { StateCell::value("empty") } else { StateCell::list(sums) }
        };
        StateRow::new("process")
            .note(part.map_or("", |part| if part.open.is_empty() { "finished" } else { "recording" }))
            .cell("recorded", part.map(|part| StateCell::value(part.recorded)))
            .cell("channel", part.filter(|_| !options.no_channel_recording).map(channels))
            .cell("open", part.map(|part| StateCell::list(&part.open)))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, _: &Options) {
        parts.gauge("balance now", PartItem::new(self.balance), (self.balance.into(), 0), None);
        let Some((_, snapshot)) = self.latest_snapshot() else { return parts.keep_room() };
        parts.fill(if snapshot.open.is_empty() {
            PartItem::new("recorded").style(PartStyle::Good)
        } else {
            PartItem::new("recording").style(PartStyle::Waiting).symbol(PartSymbol::Flag)
        });

        // A channel is dashed until its marker has arrived, and it disappears then if it was empty.
        let channel = |sender: &ProcessId| {
            let is_open = snapshot.open.contains(sender);
            let money: u64 = snapshot.channels.get(sender).into_iter().flatten().map(|amount| u64::from(*amount)).sum();
            let item = PartItem::new(money).under(format!("from {sender}")).style(PartStyle::Active).pending(is_open);
            (is_open || money > 0).then_some(item)
        };
        let own = PartItem::new(snapshot.recorded).under("own").style(PartStyle::Good);
        parts.cells("snapshot", [own].into_iter().chain(self.incoming.iter().filter_map(channel)));
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        let Some((number, _)) = all.process(process).and_then(Self::latest_snapshot) else { return };
        let Some(&(_, total)) = all.ghost().completed_parts.get(&number).filter(|(count, _)| *count == all.count())
        else {
            return;
        };
        let money = u64::from(all.options().money) * u64::from(all.options().holders);
        let tag = if total == money {
            PartItem::new(format!("snapshot total: {total} of {money}")).style(PartStyle::Good)
        } else {
            parts.fill(PartItem::new("recorded").style(PartStyle::Bad));
            PartItem::new(format!("snapshot total: {total}, not {money}")).style(PartStyle::Bad)
        };
        parts.outline(tag, [process]);
    }

    fn role(&self) -> Role {
        let (name, style) = match self.latest_snapshot() {
            None => ("running", RoleStyle::Plain),
            Some((_, part)) if part.open.is_empty() => ("recorded", RoleStyle::Informed),
            Some(_) => ("recording", RoleStyle::Candidate),
        };
        Role { name, style }
    }

    /// Number of the latest snapshot. The lane changes its tint where the process records; together these points are
    /// the cut.
    fn badge(&self) -> Option<Badge> {
        self.latest_snapshot().map(|(number, _)| Badge { letter: 'S', number })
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
