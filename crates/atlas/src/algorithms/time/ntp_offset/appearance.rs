//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::time::parts::TURN_MICROS;
use crate::algorithms::time::words::{clock_text, magnitude_text, signed_text};
use crate::sim::StatePicture;
use crate::sim::{NetworkLayout, PartItem, PartStyle, ProcessParts};

impl Appearance for NtpOffset {
    const TAKEAWAY: &'static str =
        "The fastest exchange gives the best offset, and a majority of servers outvotes a bad one.";
    const NEXT: &'static str = "hlc";
    const CLOCK: Option<ClockKind> = Some(ClockKind::Physical);

    const VIEW: ViewSpec = ViewSpec::new()
        .picture("Intervals")
        .settings(include_str!("settings.tsv"))
        .layout(NetworkLayout::Rows, &[])
        .tiers(&[&["client without the time"], &["server"]])
        .playground(PlaygroundSpec::new().manual().clocks(&[(40_000, 50)]).parameters(&[("period", 200)]))
        .columns(&[
            StateColumn::new("Sample").shown_as("latest offset of this server").short("sample").note("kept by A"),
            StateColumn::new("Filtered").shown_as("filtered offset").short("in use").note("kept by A").optional(),
            StateColumn::new("θ").shown_as("offset").note("selected"),
            StateColumn::new("Clock").shown_as("clock"),
        ])
        .messages(&[
            MessageLabel::new("NTP", "T1 = {T1}").phase(words::EXCHANGE),
            MessageLabel::new("NTP-R", "T2 = {T2} · T3 = {T3}").phase(words::EXCHANGE).reply(),
        ])
        .phases(&[&[words::EXCHANGE, words::FILTER, words::SELECT]])
        .meanings(&[
            ("T1", "when the client sent the request"),
            ("T2", "when the server received it"),
            ("T3", "when the server replied"),
            ("θ", "how far the servers are ahead of the client"),
            ("±", "the error bound of the offset"),
            ("samples (θ, δ)", "each server’s last eight offsets and delays"),
            ("waiting", "the clients that it still has to reply to"),
        ])
        .scenarios(&[ScenarioView::of(&["congestion", "average-all-samples", "bad-wifi", "by-hand"])
            .columns(&["Sample", "Filtered", "θ"])]);

    fn state_row(&self, env: &LocalEnv, options: &Options) -> StateRow {
        let clock = StateCell::value(clock_text(env.clock));
        if !self.is_client {
            return StateRow::new("server").cell("θ", None).cell("Clock", clock);
        }
        let latest = self.servers.iter().filter_map(|(&id, server)| {
            let (sample, interval) = (server.samples.last()?, server.offset_interval(env.clock, options)?);
            let is_falseticker = !options.no_selection
                && !options.average
                && self.offset.is_some_and(|offset| !overlap(offset, interval));
            let note = if is_falseticker { "falseticker".to_owned() } else { format!("delay {}", Time(sample.delay)) };
            Some((id, StateCell::Value(CellItem::new(signed_text(sample.offset)).note(note).struck(is_falseticker))))
        });
        let filtered = self.servers.iter().filter_map(|(&id, server)| {
            Some((id, StateCell::value(signed_text(server.offset_interval(env.clock, options)?.middle()))))
        });
        let offset = self.offset.map_or(StateCell::value("none"), |offset| {
            StateCell::noted(signed_text(offset.middle()), format!("± {}", Time(offset.radius())))
        });
        StateRow::new("client")
            .about("Sample", latest)
            .about("Filtered", filtered)
            .cell("θ", offset)
            .cell("Clock", clock)
    }

    fn state_picture(view: &GlobalState<'_, Self>) -> Option<StatePicture> {
        Some(super::picture::draw(view))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        parts.clock(env.clock.0 as i64, TURN_MICROS, 0);
        if let Some(offset) = self.offset.filter(|_| self.is_client) {
            let choice = format!("chose {} ± {}", signed_text(offset.middle()), magnitude_text(offset.radius() as i64));
            parts.fill(PartItem::new(choice).style(PartStyle::Active));
        }
    }

    /// The client judges each server by whether its interval overlaps the selected one.
    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        let Some((id, client)) = all.live().find(|(_, state)| state.is_client) else { return };
        let Some(server) = client.servers.get(&process) else { return };
        let Some(interval) = server.offset_interval(all.clock(id), all.options()) else { return };
        let (verdict, style) = match client.offset {
            Some(_) if all.options().no_selection || all.options().average => ("used", PartStyle::Waiting),
            Some(chosen) if interval.low <= chosen.high && chosen.low <= interval.high => ("trusted", PartStyle::Good),
            Some(_) => ("rejected", PartStyle::Bad),
            None => ("measured", PartStyle::Waiting),
        };
        parts.fill(PartItem::new(format!("{verdict}: {}", signed_text(interval.middle()))).style(style));
    }

    fn role(&self) -> Role {
        match (self.is_client, self.offset) {
            (false, _) => Role { name: "server", style: RoleStyle::Coordinator },
            (true, None) => Role { name: "client without the time", style: RoleStyle::Candidate },
            (true, Some(_)) => Role { name: "client with the time", style: RoleStyle::Informed },
        }
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        let server_count = process_count - 1;
        if let Some(offset) = self.offset {
            summary.notes.push(("θ", signed_duration_text(offset.middle())));
            summary.notes.push(("±", Value::Time(Time(offset.radius()))));
        }
        if self.is_client {
            let heard_count = self.servers.values().filter(|server| !server.samples.is_empty()).count() as u16;
            summary.pips.push(QuorumProgress {
                label: "servers heard".to_owned(),
                have: heard_count,
                of: server_count,
                enough: server_count / 2 + 1,
            });
        }
        summary
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let unheard = self.servers.get(&from).is_some_and(|server| server.samples.is_empty());
        (self.is_client && unheard && matches!(message, Message::NtpReply { .. })).then_some(0)
    }
}

impl Variables for NtpOffset {
    fn variables(&self) -> Vec<Variable> {
        let Self { is_client, servers, offset, waiting } = self;
        if !is_client {
            let waiting = waiting.iter().map(|(client, ..)| Value::Process(*client)).collect();
            return vec![Variable::volatile("waiting", Value::List(waiting))];
        }
        let list = |server: &Server| Value::List(server.samples.iter().map(Sample::display_value).collect());
        let samples = servers.iter().map(|(id, server)| Value::text(format!("{id} {}", list(server))));
        vec![
            Variable::volatile("θ", offset.map_or(Value::Nothing, |offset| signed_duration_text(offset.middle()))),
            Variable::volatile("±", offset.map_or(Value::Nothing, |offset| Value::Time(Time(offset.radius())))),
            Variable::volatile("samples (θ, δ)", Value::List(samples.collect())),
        ]
    }
}

/// Whether two intervals have an offset in common.
pub(super) fn overlap(one: Interval, other: Interval) -> bool {
    one.low <= other.high && other.low <= one.high
}
