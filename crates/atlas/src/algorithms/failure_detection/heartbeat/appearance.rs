//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::parts::suspicions;
use crate::sim::{NetworkLayout, PartItem, PartStyle, PartSymbol, ProcessParts, StatePicture};

impl Appearance for Heartbeat {
    const TAKEAWAY: &'static str = "No timeout can tell a crashed process from a slow one.";
    const NEXT: &'static str = "phi-accrual";

    const VIEW: ViewSpec = ViewSpec::new()
        .layout(NetworkLayout::Rows, &[])
        .picture("Timeouts")
        .settings(include_str!("settings.tsv"))
        .playground(PlaygroundSpec::new().parameters(&[("class", 1)]))
        .columns(&[
            StateColumn::new("suspected"),
            StateColumn::new("alive").shown_as("ACKs from").short("ACKs").note("this round"),
            StateColumn::new("T").shown_as("timeout"),
            StateColumn::new("Next check").shown_as("next check").short("check").timer(&["heartbeat"]),
            StateColumn::new("Next timeout").shown_as("next timeout").short("expires").timer(&["suspicion"]).optional(),
        ])
        .messages(&[
            MessageLabel::new("PING", "round {seq}").capsule("seq").phase(words::PROBE),
            MessageLabel::new("ACK", "round {seq}").capsule("seq").phase(words::WAIT).reply(),
            MessageLabel::new("HEARTBEAT", "round {seq}").capsule("seq").phase(words::PROBE),
        ])
        .phases(&[&[words::PROBE, words::WAIT, words::SUSPECT, words::RESTORE]])
        .meanings(&[
            ("seq", "the round number"),
            ("T", "how long each round lasts"),
            ("alive", "the processes that replied in this round"),
            ("timeout", "how long each other process may be silent"),
            ("last", "the latest sequence number from each process"),
            ("suspected", "the processes that it believes have crashed"),
            ("mistakes", "how many suspicions it has retracted"),
        ])
        .scenarios(&[ScenarioView::of(&["push", "slow-heartbeat"]).columns(&["suspected", "T", "Next timeout"])]);

    /// With heartbeats, each peer has its own timeout. The cell shows the longest, and says whose it is if they differ.
    fn state_row(&self, env: &LocalEnv, options: &Options) -> StateRow {
        let longest = self.longest_timeout();
        let peers: Vec<String> =
            self.timeout.iter().filter(|(_, timeout)| **timeout == longest).map(|(peer, _)| peer.to_string()).collect();
        let is_shared = !options.push || peers.len() + 1 == usize::from(env.process_count);
        let note = if is_shared { String::new() } else { format!("for {}", peers.join(", ")) };
        StateRow::new("process").cell("T", StateCell::noted(Time(longest), note))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
        // In two rows, the links between neighbors are long enough for a suspicion and a message.
        parts.place(u32::from(env.me.0 >= env.process_count.div_ceil(2)));

        // The timeout is only worth a look once a retracted suspicion has lengthened it.
        let timeout = self.longest_timeout();
        if timeout > options.timeout {
            parts.fill(
                PartItem::new(format!("now waits {}", Time(timeout))).style(PartStyle::Active).symbol(PartSymbol::Up),
            );
        } else if self.mistakes > 0 {
            let noun = if self.mistakes == 1 { "retraction" } else { "retractions" };
            let mistakes = PartItem::new(format!("{} {noun}", self.mistakes));
            parts.fill(mistakes.style(PartStyle::Active).symbol(PartSymbol::Alert));
        } else {
            parts.fill(PartItem::new(""));
        }
        suspicions(parts, self.suspected.keys().copied());
    }

    fn state_picture(view: &GlobalState<'_, Self>) -> Option<StatePicture> {
        Some(super::picture::draw(view))
    }

    fn role(&self) -> Role {
        Role { name: "monitor", style: RoleStyle::Plain }
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        let cell = |q: &ProcessId| LogCell { text: format!("{q}?"), tint: 0, settled: false };
        summary.cells.extend(self.suspected.keys().map(cell));
        summary.notes.push(("timeout", Value::Time(Time(self.longest_timeout()))));
        if self.mistakes > 0 {
            summary.notes.push(("mistakes", self.mistakes.into()));
        }
        summary
    }
}

impl Variables for Heartbeat {
    fn variables(&self) -> Vec<Variable> {
        let Self { seq, period, alive, timeout, last, suspected, mistakes, last_restored_at: _, has_recovered: _ } =
            self;
        let mut variables = vec![Variable::volatile("seq", *seq)];
        if timeout.is_empty() {
            variables.push(Variable::volatile("T", Value::Time(Time(*period))));
            variables.push(Variable::volatile("alive", Value::processes(alive)));
        } else {
            let time_value = |micros: &u64| Value::Time(Time(*micros));
            variables.push(Variable::volatile("timeout", Value::List(timeout.values().map(time_value).collect())));
            variables.push(Variable::volatile("last", Value::List(last.values().map(|&seq| seq.into()).collect())));
        }
        variables.push(Variable::volatile("suspected", Value::processes(suspected.keys())));
        variables.push(Variable::volatile("mistakes", *mistakes));
        variables
    }
}
