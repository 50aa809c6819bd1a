//! A declared scenario, and the comparison of its run with what it expects.

use std::rc::Rc;

use super::error::{Parsed, ScenarioError, ScenarioProblem, malformed};
use super::quantity::Quantity;
use super::question_form::ScenarioQuestion;
use crate::measures::{MeasuredRun, RunLimit, StopReason};
use crate::model::{ProcessId, Time};
use crate::sim::budget::Limit;
use crate::sim::verdict::{RunVerdict, Skip, Undecided};
use crate::sim::{DynAlgorithm, Plan, PropertyStatus, ScriptEntryStatus, Step, World};

/// The greatest number of events in a scenario.
pub(crate) const MAX_SCENARIO_EVENTS: u32 = 1_000_000;
/// The greatest number of events that are recorded when a scenario opens as a diagram.
const MAX_WATCHED_EVENTS: u32 = 2_000;
/// The number of events that are recorded when a scenario opens as charts, which measure the whole run separately.
const CHART_PREVIEW_EVENTS: u32 = 60;

/// A scenario that a program or a catalog entry declares.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProgramScenario {
    pub id: String,
    pub title: String,
    /// The line that declares it.
    pub line: u16,
    pub plan: Plan,
    pub(super) length: RunLength,
    /// Whether the run is too large to watch, so that it opens as charts of its measures.
    pub opens_as_charts: bool,
    /// The event at which *All tools* opens it.
    pub open_at: u32,
    /// What happens in the run. Like the texts below, it is empty if the program doesn't say.
    pub situation: String,
    /// The question that the run answers.
    pub headline: String,
    /// What search results and slides say about it.
    pub summary: String,
    /// What to look for.
    pub look: String,
    pub ending: String,
    /// The event at which the ending is shown, with its line, if the scenario states it.
    pub(super) ends_at: Option<(u16, u32)>,
    /// The earlier landmark whose state is shown beside the ending, with its line, if the scenario states it.
    pub(super) recalls: Option<(u16, u32)>,
    pub annotations: Vec<Annotation>,
    /// The turning points that the Timeline calls out, in the order of their events.
    pub landmarks: Vec<Annotation>,
    pub questions: Vec<ScenarioQuestion>,
    /// The expected outcome, with its line. Without one, no property may be violated.
    pub(super) expected: Option<(u16, Expectation)>,
    pub(super) ranges: Vec<ExpectedRange>,
    /// The line of each entry of the plan's script.
    pub script_lines: Vec<u16>,
}

impl ProgramScenario {
    /// Whether it has an `expect` line, which only a test judges.
    pub fn has_expectations(&self) -> bool {
        self.expected.is_some() || !self.ranges.is_empty()
    }
}

/// Why a step matters in this scenario. A handler can't always say that, because it sees only its own process, and
/// it doesn't run at all for a fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Annotation {
    pub line: u16,
    pub event: u32,
    pub text: String,
}

/// How long a scenario runs, unless it ends by itself before that.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RunLength {
    /// The scenario doesn't say.
    Unstated,
    /// The number of events, including the start.
    Events(u32),
    Until(Time),
}

impl RunLength {
    pub(super) fn events(count: u32) -> Parsed<RunLength> {
        match count {
            1..=MAX_SCENARIO_EVENTS => Ok(RunLength::Events(count)),
            _ => Err(malformed(&count.to_string(), "1 to 1000000 events")),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Expectation {
    /// No property is violated, and these liveness properties are reached.
    Reaches(Vec<String>),
    Violates(String),
    Blocks(String),
}

/// The range that a statistic has to be in, in thousandths.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ExpectedRange {
    pub line: u16,
    pub quantity: Quantity,
    pub min: i64,
    pub max: i64,
}

/// The part of a scenario's run that is recorded when it opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Opening {
    /// The number of events, including the start.
    pub events: u32,
    /// The event that settles the scenario: its first violation, or else its last event.
    pub settled_at: u32,
    /// Whether the run could go on after these events.
    pub goes_on: bool,
}

/// The result of running a scenario to its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioReport {
    pub events: u32,
    pub end: Time,
    /// Each statistic that the scenario expects to be in a range, with its value.
    pub statistics: Vec<(String, String)>,
    /// The differences from what the scenario expects.
    pub errors: Vec<ScenarioError>,
    /// The expectations that the run neither meets nor contradicts.
    pub undecided: Vec<ScenarioError>,
    /// Sentences about what the run leaves open, or shows without being expected to.
    pub caveats: Vec<String>,
    pub is_cut_short: bool,
}

impl ProgramScenario {
    pub(super) fn new(id: &str, title: &str, line: u16, plan: Plan) -> ProgramScenario {
        ProgramScenario {
            id: id.to_owned(),
            title: title.to_owned(),
            line,
            plan,
            length: RunLength::Unstated,
            opens_as_charts: false,
            open_at: 0,
            situation: String::new(),
            headline: String::new(),
            summary: String::new(),
            look: String::new(),
            ending: String::new(),
            ends_at: None,
            recalls: None,
            annotations: Vec::new(),
            landmarks: Vec::new(),
            questions: Vec::new(),
            expected: None,
            ranges: Vec::new(),
            script_lines: Vec::new(),
        }
    }

    /// Where the run stops, unless it ends by itself.
    pub fn limit(&self) -> RunLimit {
        let (events, until) = match self.length {
            RunLength::Events(count) => (count, None),
            RunLength::Until(time) => (MAX_SCENARIO_EVENTS, Some(time)),
            RunLength::Unstated if self.opens_as_charts => (MAX_SCENARIO_EVENTS, None),
            RunLength::Unstated => (MAX_WATCHED_EVENTS, None),
        };
        RunLimit { events, until }
    }

    /// The number of events to record when it opens, if the scenario states it.
    pub fn stated_events(&self) -> Option<u32> {
        match self.length {
            RunLength::Events(count) if !self.opens_as_charts => Some(count),
            _ => None,
        }
    }

    /// The event at which the ending is shown, if the scenario states it.
    pub fn stated_ending(&self) -> Option<u32> {
        self.ends_at.map(|(_, event)| event)
    }

    /// The event of the landmark that the ending recalls.
    pub fn recalled_event(&self) -> Option<u32> {
        self.recalls.map(|(_, event)| event)
    }

    /// The property that it expects to be violated.
    pub fn expected_violation(&self) -> Option<&str> {
        match &self.expected {
            Some((_, Expectation::Violates(property))) => Some(property),
            _ => None,
        }
    }

    /// The variables that some process has at some point of the run. They can depend on the process's role.
    pub(super) fn variable_names(&self, algorithm: Rc<dyn DynAlgorithm>) -> Vec<String> {
        let (mut step, mut names) = (Step::default(), Vec::new());
        let mut world = World::new(algorithm.clone(), Rc::new(self.plan.clone()), &mut step);
        loop {
            let stored = algorithm.stable_variables(None);
            for variable in
                ProcessId::all(self.plan.processes).flat_map(|process| world.variables(process)).chain(stored)
            {
                if names.iter().all(|name| name != variable.name) {
                    names.push(variable.name.to_owned());
                }
            }
            if world.events() >= self.limit().events.min(MAX_WATCHED_EVENTS) || !world.advance(&mut step) {
                return names;
            }
        }
    }

    /// Plays the run up to a limit, and returns it with its last world.
    fn play(&self, algorithm: Rc<dyn DynAlgorithm>, limit: RunLimit) -> (MeasuredRun, World) {
        let run = MeasuredRun::new(algorithm, self.plan.clone(), Vec::new(), limit).completed();
        let world = run.world_at(run.measurements().end);
        (run, world)
    }

    /// Runs as much of the scenario as is recorded when it opens.
    pub fn opening(&self, algorithm: Rc<dyn DynAlgorithm>) -> Opening {
        let RunLimit { events, until } = self.limit();
        let events = events.min(if self.opens_as_charts { CHART_PREVIEW_EVENTS } else { MAX_WATCHED_EVENTS });
        let (run, world) = self.play(algorithm, RunLimit { events, until });
        let violation = world.violations().iter().map(|violation| violation.event).min();
        let settled_at = violation.unwrap_or(world.events() - 1);
        Opening { events: world.events(), settled_at, goes_on: run.stop_reason() != Some(StopReason::Finished) }
    }

    /// Runs the whole scenario, and compares the run with its script and its `expect` lines.
    pub fn verify(&self, algorithm: Rc<dyn DynAlgorithm>) -> ScenarioReport {
        let (run, world) = self.play(algorithm, self.limit());
        let cutoff = run.cutoff();
        let mut errors: Vec<ScenarioError> = self.unmet_outcome(&world, cutoff).into_iter().collect();
        for (status, &line) in world.script_status().into_iter().zip(&self.script_lines) {
            let why = match status {
                ScriptEntryStatus::Refused { refusal, .. } => refusal.to_text(world.names()),
                ScriptEntryStatus::Waiting if cutoff.is_some() => continue,
                ScriptEntryStatus::Waiting => "the run ends before the entry is due".to_owned(),
                ScriptEntryStatus::Done => continue,
            };
            errors.push(ScenarioError { line, problem: ScenarioProblem::Skipped(why) });
        }
        let (last, is_over) = (world.events() - 1, run.stop_reason() == Some(StopReason::Finished));
        let annotated = self.annotations.iter().map(|it| ("annotation", (it.line, it.event)));
        let landmarks = self.landmarks.iter().map(|it| ("landmark", (it.line, it.event)));
        let texts = annotated.chain(landmarks).chain(self.ends_at.map(|place| ("ending", place)));
        for (text, (line, event)) in texts.filter(|&(_, (_, event))| event == 0 || is_over && event > last) {
            let expected = format!("the {text} to be at an event from 1 to {last}");
            let problem = ScenarioProblem::Unmet { expected, found: format!("it is at event {event}") };
            errors.push(ScenarioError { line, problem });
        }
        if let Some((line, event)) =
            self.recalls.filter(|(_, event)| self.landmarks.iter().all(|it| it.event != *event))
        {
            let expected = "the ending to recall the event of a landmark".to_owned();
            let problem = ScenarioProblem::Unmet { expected, found: format!("event {event} has no landmark") };
            errors.push(ScenarioError { line, problem });
        }
        let mut statistics = Vec::new();
        for ExpectedRange { line, quantity, min, max } in self.ranges.iter().filter(|_| cutoff.is_none()) {
            let value = quantity.value(run.measurements());
            let shown = value.map_or_else(|| "undefined".to_owned(), |value| quantity.with_unit(value));
            if value.is_none_or(|value| !(*min..=*max).contains(&value)) {
                let (min, max) = (quantity.with_unit(*min), quantity.with_unit(*max));
                let expected = format!("{} to be between {min} and {max}", quantity.text);
                let problem = ScenarioProblem::Unmet { expected, found: format!("it is {shown}") };
                errors.push(ScenarioError { line: *line, problem });
            }
            statistics.push((quantity.text.clone(), shown));
        }
        errors.sort_by_key(|error| error.line);
        let mut caveats = self.caveats(&world, cutoff);
        if !is_over && cutoff.is_none() {
            caveats.extend(self.unplayed(&run, world.events()));
        }
        let undecided = self.undecided(&world, cutoff);
        ScenarioReport {
            events: world.events(),
            end: world.now(),
            statistics,
            errors,
            undecided,
            caveats,
            is_cut_short: cutoff.is_some(),
        }
    }

    pub fn annotation_at(&self, event: u32) -> Option<&str> {
        self.annotations.iter().find(|it| it.event == event).map(|it| it.text.as_str())
    }

    /// Sentences about what an unfinished run hasn't reached, although its author may think that it has.
    fn unplayed(&self, run: &MeasuredRun, events: u32) -> Vec<String> {
        let mut sentences = Vec::new();
        if run.stop_reason() == Some(StopReason::EventLimit) && !matches!(self.length, RunLength::Events(_)) {
            sentences.push(format!("the run was stopped after {events} events, so nothing later was checked"));
        }
        let end = run.measurements().end;
        for range in self.ranges.iter().filter(|range| range.quantity.extends_beyond(end)) {
            sentences
                .push(format!("{} leaves out everything after {end}, when the run was stopped", range.quantity.text));
        }
        sentences
    }

    fn caveats(&self, world: &World, cutoff: Option<Limit>) -> Vec<String> {
        let open = world.open_questions(cutoff).with_loose_ends(world);
        let mut caveats: Vec<String> =
            open.skipped.iter().map(|remark| format!("“{}” holds, {}", remark.property, remark.why)).collect();
        caveats.extend(open.unchecked.iter().map(|phrase| format!("the run didn't check {phrase}")));

        // Name each property that the `expect` line lets pass, although it neither holds nor is reached.
        let expected = self.expected.as_ref().map(|(_, expected)| expected);
        if cutoff.is_none()
            && let Some(violated) = self.expected_violation()
        {
            let others = open.undecided.iter().filter(|remark| remark.property != violated);
            caveats.extend(others.map(|remark| format!("“{}” is undecided: {}", remark.property, remark.why)));
        }
        for (info, status) in world.algorithm().properties().iter().zip(world.property_statuses()) {
            let is_passed_over = match (expected, &status) {
                (Some(Expectation::Violates(name) | Expectation::Blocks(name)), _) if name == info.name => false,
                (Some(Expectation::Reaches(names)), _) if names.iter().any(|name| name == info.name) => false,
                (_, PropertyStatus::Broken { .. }) => matches!(expected, Some(Expectation::Violates(_))),
                (_, PropertyStatus::Open(_) | PropertyStatus::Blocked(_)) => true,
                (_, PropertyStatus::Holds | PropertyStatus::Reached) => false,
            };
            if is_passed_over {
                caveats.push(format!("no “expect” line mentions “{}”, and {}", info.name, told(&status)));
            }
        }
        caveats
    }

    fn undecided(&self, world: &World, cutoff: Option<Limit>) -> Vec<ScenarioError> {
        let error = |line, problem| ScenarioError { line, problem };
        if let Some(limit) = cutoff {
            return vec![error(self.line, ScenarioProblem::CutShort(limit))];
        }
        let (line, expected) = self.expected.clone().unwrap_or((self.line, Expectation::Reaches(Vec::new())));
        let matters = |(name, why): &(String, Undecided)| match &expected {
            Expectation::Violates(violated) => violated == name,
            // Waiting for a crashed process is one way to be blocked.
            Expectation::Blocks(blocked) => blocked != name || !matches!(why, Undecided::Skipped(Skip::Down(_))),
            Expectation::Reaches(_) => true,
        };
        let properties = (0..=u8::MAX).zip(world.algorithm().properties());
        let undecided =
            properties.filter_map(|(index, info)| Some((info.name.to_owned(), world.undecided(index, None)?)));
        undecided
            .filter(matters)
            .map(|(property, why)| error(line, ScenarioProblem::Undecided { property, why }))
            .collect()
    }

    fn unmet_outcome(&self, world: &World, cutoff: Option<Limit>) -> Option<ScenarioError> {
        let (line, expected) = self.expected.clone().unwrap_or((self.line, Expectation::Reaches(Vec::new())));
        let mut statuses = (0..=u8::MAX).zip(world.algorithm().properties()).zip(world.property_statuses());
        let problem = statuses.find_map(|((index, property), status)| {
            if world.undecided(index, cutoff).is_some() {
                return None;
            }
            let name = property.name;
            let (is_met, wanted) = match &expected {
                Expectation::Violates(violated) if violated == name => {
                    (matches!(status, PropertyStatus::Broken { .. }), "be violated")
                }
                Expectation::Violates(_) => return None,
                Expectation::Blocks(blocked) if blocked == name => {
                    (matches!(status, PropertyStatus::Blocked(_)), "be blocked")
                }
                Expectation::Reaches(reached) if reached.iter().any(|reached| reached == name) => {
                    (status == PropertyStatus::Reached, "be reached")
                }
                _ => (!matches!(status, PropertyStatus::Broken { .. }), "hold"),
            };
            (!is_met)
                .then(|| ScenarioProblem::Unmet { expected: format!("“{name}” to {wanted}"), found: told(&status) })
        });
        problem.map(|problem| ScenarioError { line, problem })
    }
}

fn told(status: &PropertyStatus) -> String {
    match status {
        PropertyStatus::Holds => "it holds".to_owned(),
        PropertyStatus::Reached => "it is reached".to_owned(),
        PropertyStatus::Open(_) => "it is still pending when the run ends".to_owned(),
        PropertyStatus::Blocked(why) => format!("it is blocked ({why})"),
        PropertyStatus::Broken { event, violation } => {
            format!("it is violated at event {event} ({})", violation.sentence)
        }
    }
}
