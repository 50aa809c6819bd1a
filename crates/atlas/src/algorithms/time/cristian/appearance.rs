//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::time::parts::TURN_MICROS;
use crate::algorithms::time::words::{clock_text, magnitude_text, signed_text};
use crate::sim::{NetworkLayout, PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for Cristian {
    const TAKEAWAY: &'static str = "Reading a server’s clock can leave a client off by up to half the round-trip time.";
    const NEXT: &'static str = "berkeley";
    const CLOCK: Option<ClockKind> = Some(ClockKind::Physical);

    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .layout(NetworkLayout::Rows, &[""])
        .tiers(&[&["server"], &["client"]])
        .playground(PlaygroundSpec::new().processes(3).manual().clocks(&[
            (0, 0),
            (40_000, 50),
            (-25_000, -50),
            (15_000, 20),
        ]))
        .columns(&[
            StateColumn::new("Clock").shown_as("clock"),
            StateColumn::new("T0").note("request sent"),
            StateColumn::new("T1").note("reply received"),
            StateColumn::new("RTT").note("round trip"),
            StateColumn::new("gap").shown_as("correction").optional(),
            StateColumn::new("err").shown_as("error bound").short("error"),
        ])
        .messages(&[
            MessageLabel::new("TIME-REQ", "request {rid}").phase(words::REQUEST),
            MessageLabel::new("TIME-RESP", "time {T} · request {rid}").phase(words::REPLY).reply(),
        ])
        .phases(&[&[words::REQUEST, words::REPLY, words::ADJUST]])
        .meanings(&[
            ("rid", "the request ID"),
            ("T", "the server’s clock when it replied"),
            ("T0", "when the pending request was sent"),
            ("T1", "when the last reply arrived"),
            ("RTT", "the round-trip time"),
            ("target", "the estimate of the server’s clock"),
            ("gap", "the estimate minus its own clock"),
            ("err", "the error bound of the estimate"),
            ("slewing", "whether it is slowing its clock"),
        ])
        .scenarios(&[ScenarioView::of(&["drift", "wrong-server", "step-back", "bad-wifi", "accept-old-reply"])
            .columns(&["Clock", "RTT", "gap", "err"])]);

    /// The cells describe one exchange, so a new request clears the results of the last one.
    fn state_row(&self, env: &LocalEnv, _: &Options) -> StateRow {
        let reading = self.reading.filter(|_| self.t0.is_none());
        let t0 = self.t0.or(reading.map(|reading| Time(reading.t1.0 - reading.rtt)));
        StateRow::new(if self.is_server { "time server" } else { "client" })
            .note(if self.slewing { "clock slowed" } else { "" })
            .cell("Clock", StateCell::value(clock_text(env.clock)))
            .cell("T0", t0.map(StateCell::value))
            .cell("T1", reading.map(|reading| StateCell::value(reading.t1)))
            .cell("RTT", reading.map(|reading| StateCell::value(Time(reading.rtt))))
            .cell("gap", reading.map(|reading| StateCell::value(signed_text(reading.gap()))))
            .cell("err", reading.map(|reading| StateCell::value(format!("± {}", Time(reading.err)))))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
        parts.clock(env.clock.0 as i64, TURN_MICROS, self.reading.map_or(0, |reading| reading.stepped));
        parts.place(0);
        if self.is_server {
            return;
        }
        if self.slewing {
            parts.fill(PartItem::new("slowing down").style(PartStyle::Waiting).symbol(PartSymbol::Down));
        } else if self.t0.is_some() {
            parts.fill(PartItem::new("asking").style(PartStyle::Active).symbol(PartSymbol::Question));
        }
        let Some(reading) = self.reading else { return parts.keep_room() };
        let assumed = if options.use_server_time { 0 } else { reading.rtt as i64 / 2 };
        reply_gauge(parts, "assumed for the reply", (assumed, PartStyle::Active), reading);
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        if process == SERVER {
            // A reply's real delay is known only at the moment of the reading, before the clocks drift apart again.
            let is_new = |client: ProcessId, reading: &Reading| {
                all.clock(client).0 == reading.t1.0.saturating_add_signed(reading.stepped)
            };
            let Some(reading) = all.live().find_map(|(id, client)| client.reading.filter(|it| is_new(id, it))) else {
                return parts.keep_room();
            };
            let added = if all.options().use_server_time { 0 } else { reading.rtt / 2 };
            let real = (all.clock(SERVER).0 + added).saturating_sub(reading.target.0);
            return reply_gauge(parts, "taken by the reply", (real as i64, PartStyle::Plain), reading);
        }

        let is_set = all
            .process(process)
            .is_some_and(|client| client.reading.is_some() && client.t0.is_none() && !client.slewing);
        if is_set && all.is_up(SERVER) {
            let error = all.clock(process).0.cast_signed() - all.clock(SERVER).0.cast_signed();
            parts.fill(if error.unsigned_abs() < MILLISECOND / 2 {
                PartItem::new("matches server").style(PartStyle::Good)
            } else {
                let (direction, symbol) =
                    if error < 0 { ("behind", PartSymbol::Down) } else { ("ahead of", PartSymbol::Up) };
                PartItem::new(format!("{direction} server")).style(PartStyle::Waiting).symbol(symbol)
            });
        }
    }

    fn role(&self) -> Role {
        match (self.is_server, self.slewing, self.t0, self.reading) {
            (true, ..) => Role { name: "server", style: RoleStyle::Coordinator },
            (_, true, ..) => Role { name: "slows its clock", style: RoleStyle::Holder },
            (_, _, Some(_), _) => Role { name: "waits for the time", style: RoleStyle::Candidate },
            (.., Some(_)) => Role { name: "has read the time", style: RoleStyle::Informed },
            (.., None) => Role { name: "client", style: RoleStyle::Plain },
        }
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if let Some(reading) = self.reading {
            summary.notes.push(("was off by", signed_duration_text(-reading.gap())));
            summary.notes.push(("±", Value::Time(Time(reading.err))));
        }
        summary
    }
}

impl Variables for Cristian {
    fn variables(&self) -> Vec<Variable> {
        let Self { is_server, rid, t0, reading, slewing } = self;
        if *is_server {
            return vec![Variable::volatile("role", "time server")];
        }
        let from_reading = |value: fn(&Reading) -> Value| reading.as_ref().map_or(Value::Nothing, value);
        vec![
            Variable::volatile("rid", *rid),
            Variable::volatile("T0", t0.map_or(Value::Nothing, Value::Time)),
            Variable::volatile("T1", from_reading(|reading| Value::Time(reading.t1))),
            Variable::volatile("RTT", from_reading(|reading| Value::Time(Time(reading.rtt)))),
            Variable::volatile("target", from_reading(|reading| Value::Time(reading.target))),
            Variable::volatile("gap", from_reading(|reading| signed_duration_text(reading.gap()))),
            Variable::volatile("err", from_reading(|reading| Value::Time(Time(reading.err)))),
            Variable::volatile("slewing", *slewing),
        ]
    }
}

/// The delay of a reply, as a share of the round trip.
fn reply_gauge(parts: &mut ProcessParts, label: &'static str, (delay, style): (i64, PartStyle), reading: Reading) {
    parts.gauge(label, PartItem::new(magnitude_text(delay)).style(style), (delay, reading.rtt as i64), None);
}
