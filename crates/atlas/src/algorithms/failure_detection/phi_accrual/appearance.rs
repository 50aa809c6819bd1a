//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::parts::suspicions;
use crate::sim::StatePicture;
use crate::sim::{PartItem, PartStyle, ProcessParts};

impl Appearance for PhiAccrual {
    const TAKEAWAY: &'static str =
        "The suspicion level φ adapts to the link: it rises faster if heartbeats have been regular.";
    const NEXT: &'static str = "swim";

    const VIEW: ViewSpec = ViewSpec::new()
        .picture("φ curve")
        .settings(include_str!("settings.tsv"))
        .scenarios(&[ScenarioView::of(&["crash"]).columns(&["φ", "Silence", "mean interval"])])
        .columns(&[
            StateColumn::new("φ").shown_as("suspicion φ").short("φ").note("highest"),
            StateColumn::new("Silence").shown_as("silence (ms)").short("silence").slots(),
            StateColumn::new("mean interval").shown_as("mean interval (ms)").short("mean").slots(),
            StateColumn::new("deviation").shown_as("deviation (ms)").short("σ").slots(),
        ])
        .messages(&[MessageLabel::new("HEARTBEAT", "#{seq}").phase(words::SAMPLE)])
        .phases(&[&[words::SAMPLE, words::COMPUTE, words::SUSPECT]])
        .parameters(&[("threshold", "threshold")])
        .meanings(&[
            ("seq", "the heartbeat’s sequence number"),
            ("mean interval", "the mean inter-arrival time of each process"),
            ("deviation", "the standard deviation of those times"),
            ("levels reached", "how many of φ = 1, 3, and the threshold were reached"),
        ]);

    /// Shows the process with the highest φ. The bar is full at the threshold, and deviations include their minimum.
    fn state_row(&self, env: &LocalEnv, options: &Options) -> StateRow {
        let silence = |watched: &Watched| watched.last_arrival.map(|arrival| env.clock.since(arrival));
        let levels = self.others.iter().map(|(peer, watched)| {
            (watched.phi(silence(watched), options), silence(watched), std::cmp::Reverse(*peer))
        });
        let slots = |value: &dyn Fn(&Watched) -> Option<u64>| {
            let millis = |peer| Some((value(self.others.get(&peer)?)? + MILLISECOND / 2) / MILLISECOND);
            StateCell::slots(
                ProcessId::all(env.process_count)
                    .map(|peer| millis(peer).map_or("–".to_owned(), |ms| ms.to_string())),
            )
        };
        let row = StateRow::new("process")
            .cell("Silence", slots(&silence))
            .cell("mean interval", slots(&|watched| watched.window.mean()))
            .cell(
                "deviation",
                slots(&|Watched { window, .. }| {
                    window.mean().map(|_| window.variance().isqrt().max(options.deviation))
                }),
            );
        let Some((phi, _, std::cmp::Reverse(peer))) = levels.max() else { return row };
        let value = match phi {
            0 => "< 1".to_owned(),
            _ if phi >= options.threshold => format!("≥ {phi}"),
            _ => phi.to_string(),
        };
        let is_suspected = self.suspected(options).any(|suspect| suspect == peer);
        let gauge =
            StateCell::Gauge(CellItem::new(value).note(format!("for {peer}")), (100 * phi / options.threshold) as u8);
        row.note(if is_suspected { format!("suspects {peer}") } else { String::new() }).cell("φ", gauge)
    }

    fn settings_note(settings: &PlanSettings<'_>) -> Option<String> {
        Some(format!("Processes are suspected when φ reaches {}.", settings.number("threshold")))
    }

    fn state_picture(view: &GlobalState<'_, Self>) -> Option<StatePicture> {
        Some(super::picture::draw(view))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
        let level = |(peer, watched): (&ProcessId, &Watched)| {
            (watched.phi(watched.last_arrival.map(|arrival| env.clock.since(arrival)), options), *peer)
        };
        let heard = self.others.iter().filter(|(_, watched)| watched.last_arrival.is_some());
        let highest = self.others.iter().map(level).max().filter(|(phi, _)| *phi > 0);
        if let Some((phi, peer)) = highest.or_else(|| heard.map(level).max()) {
            let threshold = i64::from(options.threshold);
            let number = match phi {
                0 => PartItem::new(format!("φ < 1 for {peer}")),
                _ if phi >= options.threshold => {
                    PartItem::new(format!("φ ≥ {phi} for {peer}")).style(PartStyle::Active)
                }
                _ => PartItem::new(format!("φ = {phi} for {peer}")).style(PartStyle::Active),
            };
            parts.gauge("", number, (phi.into(), threshold), Some(threshold));
        } else {
            parts.keep_room();
        }
        suspicions(parts, self.suspected(options));
    }

    fn role(&self) -> Role {
        Role { name: "monitor", style: RoleStyle::Plain }
    }

    /// One cell for each process whose heartbeat is late, with a question mark for each level of φ reached.
    fn summary(&self, _: u16) -> ProcessSummary {
        let late = self.others.iter().filter(|(_, watched)| watched.level > 0);
        let cell = |(process, watched): (&ProcessId, &Watched)| LogCell {
            text: format!("{process}{}", "?".repeat(watched.level as usize)),
            tint: watched.level,
            settled: watched.level == 3,
        };
        ProcessSummary { cells: late.map(cell).collect(), ..ProcessSummary::default() }
    }
}

impl Variables for PhiAccrual {
    fn variables(&self) -> Vec<Variable> {
        let Self { seq, others } = self;
        let per_process = |value: fn(&Watched) -> Value| {
            Value::List(others.iter().map(|(id, watched)| Value::text(format!("{id} {}", value(watched)))).collect())
        };
        vec![
            Variable::volatile("seq", *seq),
            Variable::volatile("mean interval", per_process(|watched| watched.window.mean().map(Time).to_value())),
            Variable::volatile(
                "deviation",
                per_process(|watched| Value::Time(Time(watched.window.variance().isqrt()))),
            ),
            Variable::volatile("levels reached", per_process(|watched| watched.level.to_value())),
        ]
    }
}

impl Watched {
    /// φ after this much silence, rounded down and capped at the threshold.
    fn phi(&self, silence: Option<u64>, options: &Options) -> u32 {
        let reported = self.level.checked_sub(1).map_or(0, |level| options.levels()[level as usize]);
        let initial = Window::of(options.period);
        let window = if self.window.mean().is_some() { &self.window } else { &initial };
        let is_reached = |phi: &u32| !options.mean_only && silence >= Some(window.time_of(*phi, options.deviation));
        (1..=options.threshold).take_while(is_reached).last().unwrap_or(0).max(reported)
    }
}
