//! Reads the body of one scenario: its settings, its script, its story, and what it expects.

use std::rc::Rc;

use super::error::{Parsed, ScenarioError, ScenarioProblem, malformed, position_of};
use super::quantity::Quantity;
use super::questions::{QUESTION_KEYWORDS, QuestionReader};
use super::scenario::{Annotation, Expectation, ExpectedRange, ProgramScenario, RunLength};
use super::statements::{
    Statement, first_word, integer, quoted, sentence, split_unquoted, statements, thousandths, time,
};
use super::{ProgramNames, ScenarioSource};
use crate::faults::When;
use crate::links::{DelayDistribution, LinkOverride, Network, PRESETS};
use crate::model::compact_sort::compact_sort;
use crate::model::{MILLISECOND, ProcessId};
use crate::program::definition::ScenarioDeclaration;
use crate::sim::act_words::{read_clock, read_per_thousand, read_process};
use crate::sim::{DynAlgorithm, Plan, PlanError, PropertyKind, read_script_entry, read_time};

/// The keywords of the statements that don't name a process. They are read first, because they decide which processes
/// there are.
const SETTING_KEYWORDS: [&str; 20] = [
    "like",
    "variant",
    "set",
    "processes",
    "seed",
    "network",
    "delay",
    "loss",
    "duplication",
    "unordered",
    "bandwidth",
    "run",
    "open",
    "situation",
    "headline",
    "summary",
    "look",
    "ending",
    "annotate",
    "landmark",
];
const OTHER_KEYWORDS: [&str; 5] = ["links", "no link", "clock", "expect", "question"];
const MAX_LANDMARKS: usize = 4;
const MAX_LANDMARK_CHARS: usize = 32;

/// Everything that a statement can refer to by name.
pub(super) struct Scope<'a> {
    pub names: &'a ProgramNames,
    pub algorithm: Rc<dyn DynAlgorithm>,
    pub plan: Plan,
    pub variables: Vec<String>,
}

impl Scope<'_> {
    pub(super) fn process(&self, name: &str) -> Parsed<ProcessId> {
        Ok(read_process(name.trim(), &*self.algorithm, &self.plan)?)
    }

    /// The name and the kind of the property whose quoted name this is.
    pub(super) fn property(&self, quoted_name: &str) -> Parsed<(String, PropertyKind)> {
        let properties = self.algorithm.properties();
        let index = position_of("property", sentence(quoted_name)?, properties.iter().map(|property| property.name))?;
        Ok((properties[index].name.to_owned(), properties[index].kind))
    }
}

impl ProgramNames {
    /// The id of the variant that disables the rule with this name.
    pub(super) fn variant(&self, rule: &str) -> Parsed<String> {
        position_of("rule", rule.trim(), self.rules.iter().map(String::as_str))?;
        Ok(rule.trim().replace('_', "-"))
    }

    /// Reads `timeout = 50 ms, window = 3`.
    pub(super) fn assignments(&self, text: &str) -> Parsed<Vec<(String, i64)>> {
        let assignment = |text: &str| {
            let (name, value) = text.split_once('=').ok_or_else(|| malformed(text, "a parameter, “=”, and a value"))?;
            let index = position_of("parameter", name.trim(), self.parameters.iter().map(|(name, _)| name.as_str()))?;
            let (name, is_time) = self.parameters[index].clone();
            let wrong_unit = |kind, example| ScenarioProblem::WrongUnit { name: name.clone(), kind, example };
            let value = match (is_time, read_time(value.trim())) {
                (true, Some(time)) if time.0.is_multiple_of(MILLISECOND) => (time.0 / MILLISECOND) as i64,
                (true, _) => return Err(wrong_unit("a time in whole milliseconds", "50 ms")),
                (false, Some(_)) => return Err(wrong_unit("a number without a unit", "3")),
                (false, None) => integer(value)?,
            };
            Ok((name, value))
        };
        text.split(',').map(assignment).collect()
    }
}

/// Returns as much of the scenario as can be read, and its errors.
pub(super) fn read(
    source: &ScenarioSource<'_>,
    declaration: &ScenarioDeclaration,
    earlier: &[ProgramScenario],
) -> (ProgramScenario, Vec<ScenarioError>) {
    let line = declaration.id.location.line;
    let mut scenario = ProgramScenario::new(&declaration.id.name, &declaration.title, line, source.plan.clone());
    let mut errors = Vec::new();
    let mut report = |line: u16, result: Parsed<()>| errors.extend(result.err().map(|problem| (line, problem)));
    for rule in &declaration.without {
        report(line, source.names.variant(&rule.name).map(|id| _ = scenario.plan.variants.insert(id)));
    }
    let is_setting = |statement: &Statement<'_>| match statement.keyword() {
        ("delay", rest) => !rest.contains(" between ") && !rest.contains(" from "),
        (keyword, _) => SETTING_KEYWORDS.contains(&keyword),
    };
    let (mut settings, others): (Vec<_>, Vec<_>) = statements(&declaration.body).into_iter().partition(is_setting);
    // Another scenario and then a preset are the base for the other settings, wherever they are written.
    compact_sort(&mut settings, |statement| (statement.keyword().0 != "like", statement.keyword().0 != "network"));
    for (index, statement) in settings.into_iter().enumerate() {
        let read = match statement.keyword() {
            // There can be many of these two, and they leave the plan alone, so it needn't be validated again.
            ("annotate", _) => read_annotation(&mut scenario, statement),
            ("landmark", _) => read_landmark(&mut scenario, statement),
            ("like", _) if index > 0 => Err(ScenarioProblem::Repeated { keyword: "like" }),
            ("like", id) => change_plan(&mut scenario, source, |scenario| copy_plan(scenario, id, earlier)),
            _ => change_plan(&mut scenario, source, |scenario| read_setting(scenario, &source.names, statement)),
        };
        report(statement.line, read);
    }
    // A link of that other scenario keeps its delay, and follows this scenario's network otherwise.
    for network in scenario.plan.links.iter_mut().filter_map(|link| link.network.as_mut()) {
        *network = Network { delay: network.delay, ..scenario.plan.network };
    }
    let algorithm = (source.algorithm)(&scenario.plan);
    let mut scope = Scope { names: &source.names, algorithm, plan: scenario.plan.clone(), variables: Vec::new() };
    let mut questions = QuestionReader::default();
    let is_of_question = |statement: &&Statement<'_>| QUESTION_KEYWORDS.contains(&statement.keyword().0);
    for &statement in others.iter().filter(|statement| !is_of_question(statement)) {
        let read = change_plan(&mut scenario, source, |scenario| read_with_names(scenario, &scope, statement));
        report(statement.line, read);
    }
    for (index, &statement) in others.iter().filter(is_of_question).enumerate() {
        if index == 0 {
            let declared = source.names.variables.clone();
            scope.variables = declared.unwrap_or_else(|| scenario.variable_names(scope.algorithm.clone()));
        }
        report(statement.line, questions.read(statement, &scope, &scenario));
    }
    scenario.questions = questions.finish(&scenario, &mut report);
    compact_sort(&mut errors, |(line, _)| *line);
    (scenario, errors.into_iter().map(|(line, problem)| ScenarioError { line, problem }).collect())
}

/// Makes a change unless it leaves the plan invalid, so that each error is reported on the line that causes it.
fn change_plan(
    scenario: &mut ProgramScenario,
    source: &ScenarioSource<'_>,
    change: impl FnOnce(&mut ProgramScenario) -> Parsed<()>,
) -> Parsed<()> {
    let before = scenario.plan.clone();
    let result = change(scenario).and_then(|()| {
        // Only a valid plan has an algorithm, and with it names.
        let problem = |error: PlanError| ScenarioProblem::Plan(error.to_text((source.algorithm)(&before).names()));
        (source.validate)(&scenario.plan).map_err(problem)
    });
    if result.is_err() {
        scenario.plan = before;
    }
    result
}

/// Takes the settings and the script of an earlier scenario, but not its disabled rules.
fn copy_plan(scenario: &mut ProgramScenario, id: &str, earlier: &[ProgramScenario]) -> Parsed<()> {
    let other = &earlier[position_of("earlier scenario", id, earlier.iter().map(|other| other.id.as_str()))?];
    scenario.plan = Plan { variants: scenario.plan.variants.clone(), ..other.plan.clone() };
    scenario.script_lines.clone_from(&other.script_lines);
    Ok(())
}

fn read_setting(scenario: &mut ProgramScenario, names: &ProgramNames, statement: Statement<'_>) -> Parsed<()> {
    let (plan, (keyword, rest)) = (&mut scenario.plan, statement.keyword());
    let rest = match (keyword, &split_unquoted(rest, " recalls ")[..]) {
        ("ending", &[text, event]) if text.starts_with('"') => {
            scenario.recalls = Some((statement.line, integer(event)?));
            text
        }
        _ => rest,
    };
    let rest = match (keyword, &split_unquoted(rest, " at ")[..]) {
        ("ending", &[text, event]) if text.ends_with('"') => {
            scenario.ends_at = Some((statement.line, integer(event)?));
            text
        }
        _ => rest,
    };
    let set_text = |text: &mut String, keyword| {
        if !text.is_empty() {
            return Err(ScenarioProblem::Repeated { keyword });
        }
        sentence(rest).map(|given| given.clone_into(text))
    };
    match (keyword, first_word(rest)) {
        ("variant", _) => {
            let ids: Vec<String> = names.rules.iter().map(|rule| rule.replace('_', "-")).collect();
            plan.variants.insert(ids[position_of("variant", rest, ids.iter().map(String::as_str))?].clone());
        }
        ("set", _) => plan.parameters.extend(names.assignments(rest)?),
        ("processes", _) => plan.processes = integer(rest)?,
        ("seed", _) => plan.seed = integer(rest)?,
        ("network", _) => {
            plan.network = PRESETS[position_of("network", rest, PRESETS.iter().map(|preset| preset.id))?].network;
        }
        ("delay", _) => plan.network.delay = delay(rest)?,
        ("loss", _) => plan.network.loss = per_thousand(rest)?,
        ("duplication", _) => plan.network.duplicate = per_thousand(rest)?,
        ("unordered", ("", _)) => plan.network.fifo = false,
        ("bandwidth", _) => plan.network.bandwidth = integer(rest)?,
        ("run", (count, "events")) => scenario.length = RunLength::events(integer(count)?)?,
        ("run", _) => {
            let until = read_time(rest).ok_or_else(|| malformed(statement.text, "“run 2 s” or “run 40 events”"))?;
            scenario.length = RunLength::Until(until);
        }
        ("open", ("as", "charts")) => scenario.opens_as_charts = true,
        ("open", ("at", event)) => scenario.open_at = integer(event)?,
        ("situation", _) => set_text(&mut scenario.situation, "situation")?,
        ("headline", _) => set_text(&mut scenario.headline, "headline")?,
        ("summary", _) => set_text(&mut scenario.summary, "summary")?,
        ("look", _) => set_text(&mut scenario.look, "look")?,
        ("ending", _) => set_text(&mut scenario.ending, "ending")?,
        ("open", _) => return Err(malformed(statement.text, "“open as charts” or a line such as “open at 12”")),
        _ => return Err(malformed(rest, "the end of the line")),
    }
    Ok(())
}

/// Reads `annotate "…" at 12`.
fn read_annotation(scenario: &mut ProgramScenario, statement: Statement<'_>) -> Parsed<()> {
    let [text, number] = split_unquoted(statement.keyword().1, " at ")[..] else {
        return Err(malformed(statement.text, "a line such as: annotate \"B retries.\" at 12"));
    };
    let event = integer(number)?;
    if scenario.annotation_at(event).is_some() {
        return Err(malformed(number, "an event that doesn't already have an annotation"));
    }
    scenario.annotations.push(Annotation { line: statement.line, event, text: sentence(text)?.to_owned() });
    Ok(())
}

/// Reads `landmark "…" at 12`.
fn read_landmark(scenario: &mut ProgramScenario, statement: Statement<'_>) -> Parsed<()> {
    let (text, rest) = quoted(statement.keyword().1, MAX_LANDMARK_CHARS)?;
    let ("at", number) = first_word(rest) else {
        return Err(malformed(statement.text, "a line such as: landmark \"retries\" at 12"));
    };
    let event = integer(number)?;
    let Err(index) = scenario.landmarks.binary_search_by_key(&event, |it| it.event) else {
        return Err(malformed(number, "an event that doesn't already have a landmark"));
    };
    if scenario.landmarks.len() == MAX_LANDMARKS {
        return Err(ScenarioProblem::TooManyLandmarks { limit: MAX_LANDMARKS });
    }
    scenario.landmarks.insert(index, Annotation { line: statement.line, event, text: text.to_owned() });
    Ok(())
}

/// Reads `1 ms`, `5 ms..15 ms`, or `4 ms + exponential 8 ms`.
fn delay(text: &str) -> Parsed<DelayDistribution> {
    if let Some((min, mean)) = text.split_once("+ exponential ") {
        return Ok(DelayDistribution::Exponential { min: time(min)?.0, mean: time(mean)?.0 });
    }
    Ok(match text.split_once("..") {
        Some((min, max)) => DelayDistribution::Uniform { min: time(min)?.0, max: time(max)?.0 },
        None => DelayDistribution::Constant { micros: time(text)?.0 },
    })
}

fn per_thousand(text: &str) -> Parsed<u16> {
    read_per_thousand(text).ok_or_else(|| malformed(text, "a percentage from 0% to 100%, such as 2.5%"))
}

fn read_with_names(scenario: &mut ProgramScenario, scope: &Scope<'_>, statement: Statement<'_>) -> Parsed<()> {
    let plan = &mut scenario.plan;
    match statement.keyword() {
        ("links", rest) => {
            let link = |text: &str| {
                let ends = text.split_once('-').ok_or_else(|| malformed(text, "two processes, as in “A-B”"))?;
                Ok((scope.process(ends.0)?, scope.process(ends.1)?))
            };
            *plan = plan.clone().graph(&rest.split(',').map(link).collect::<Parsed<Vec<_>>>()?);
        }
        ("delay", rest) => {
            let (time, link) = read_link(rest, scope)?;
            plan.links.push(LinkOverride { network: Some(Network { delay: delay(time)?, ..plan.network }), ..link });
        }
        ("no", rest) => match read_link(rest, scope)? {
            ("link", link) => plan.links.push(link),
            _ => return Err(malformed(statement.text, "“no link from A to B”")),
        },
        ("clock", rest) => {
            let wanted = "“A ahead 5 ms”, “A behind 5 ms”, or “A drift 100 ppm”";
            let (name, offset, drift) = read_clock(rest).ok_or_else(|| malformed(rest, wanted))?;
            let process = scope.process(name)?;
            // The scope has only the clocks that came with `like`.
            plan.clocks.retain(|clock| clock.process != process || !scope.plan.clocks.contains(clock));
            *plan = plan.clone().clock(process, offset.unwrap_or(0), drift.unwrap_or(0));
        }
        ("expect", rest) => read_expectation(scenario, scope, statement.line, rest)?,
        (word, _)
            if word.starts_with(|first: char| first.is_ascii_digit()) || ["at", "after", "once"].contains(&word) =>
        {
            let entry = read_script_entry(statement.text, &*scope.algorithm, plan)?;
            // Entries happen in the order of the list, so one with a time goes before those that are due later.
            let is_later = |other: When| matches!((entry.when, other), (When::At(own), When::At(at)) if at > own);
            let index = plan.script.iter().position(|other| is_later(other.when)).unwrap_or(plan.script.len());
            plan.script.insert(index, entry);
            scenario.script_lines.insert(index.min(scenario.script_lines.len()), statement.line);
        }
        (word, _) => {
            let known = [&SETTING_KEYWORDS[..], &OTHER_KEYWORDS].concat().join(", ");
            return Err(ScenarioProblem::UnknownKeyword { word: word.to_owned(), known });
        }
    }
    Ok(())
}

/// Reads `between A and B` or `from A to B` as a link without a network. Returns it with the text before it.
fn read_link<'a>(text: &'a str, scope: &Scope<'_>) -> Parsed<(&'a str, LinkOverride)> {
    let split = |(first, second, both): (&str, &str, bool)| {
        let (before, ends) = text.split_once(first)?;
        Some((before, ends.split_once(second)?, both))
    };
    let found = [(" between ", " and ", true), (" from ", " to ", false)].into_iter().find_map(split);
    let (before, (from, to), both) = found.ok_or_else(|| malformed(text, "“between A and B” or “from A to B”"))?;
    Ok((before, LinkOverride { from: scope.process(from)?, to: scope.process(to)?, both, network: None }))
}

fn read_expectation(scenario: &mut ProgramScenario, scope: &Scope<'_>, line: u16, text: &str) -> Parsed<()> {
    let liveness = |name: &str| match scope.property(name)? {
        (name, PropertyKind::Eventually) => Ok(name),
        (name, _) => Err(malformed(&name, "a property that is declared with “eventually”")),
    };
    let outcome = match first_word(text) {
        ("holds", "") => Expectation::Reaches(Vec::new()),
        ("reaches", names) => {
            Expectation::Reaches(split_unquoted(names, ",").into_iter().map(liveness).collect::<Parsed<_>>()?)
        }
        ("violates", name) => Expectation::Violates(scope.property(name)?.0),
        ("blocks", name) => Expectation::Blocks(liveness(name)?),
        _ => {
            let pieces =
                text.split_once(" between ").and_then(|(left, right)| Some((left, right.split_once(" and ")?)));
            let wanted =
                "“holds”, “reaches”, “violates”, “blocks”, or a range such as “mean(wait) between 1 s and 2 s”";
            let (quantity, (min, max)) = pieces.ok_or_else(|| malformed(text, wanted))?;
            let quantity = Quantity::read(quantity, &*scope.algorithm)?;
            scenario.ranges.push(ExpectedRange { line, quantity, min: thousandths(min)?, max: thousandths(max)? });
            return Ok(());
        }
    };
    match scenario.expected.replace((line, outcome)) {
        Some(_) => Err(ScenarioProblem::Repeated { keyword: "expect" }),
        None => Ok(()),
    }
}
