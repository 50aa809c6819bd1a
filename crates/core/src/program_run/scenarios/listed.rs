//! Programs that are entries of the catalog. Their plans carry no text, because the entry's id stands for it.

use std::rc::Rc;
use std::sync::OnceLock;

use super::scenario::{Expectation, Opening, ProgramScenario};
use super::{ProgramNames, ScenarioSource};
use crate::model::Card;
use crate::program::ProgramText;
use crate::program_run::algorithm::listed_algorithm;
use crate::program_run::planned::definition_of;
use crate::sim::{BuiltinScenario, CURRENT_RULES, DynAlgorithm, ExpectedOutcome, Plan, ViewSpec};

/// A program of the catalog, with the card that was generated for it.
pub struct ListedProgram {
    pub card: &'static Card,
    pub text: &'static str,
    pub takeaway: &'static str,
    /// The id of the algorithm to look at next.
    pub next: &'static str,
    /// The texts from before each correction, oldest first.
    pub former: &'static [FormerProgram],
    /// What its guide declares about its playground and its Network picture.
    pub view: ViewSpec,
    /// This is a pointer so that the page's first download can ask for scenarios without containing the interpreter.
    read: fn(&'static ListedProgram) -> Vec<ListedScenario>,
    scenarios: OnceLock<Vec<ListedScenario>>,
}

/// The text that a program had before it was corrected, which older runs keep.
pub struct FormerProgram {
    /// The last version of the rules that has this text.
    pub rules: u8,
    pub text: &'static str,
    /// What was corrected in the next version, as in `Algorithm::CORRECTIONS`.
    pub corrections: &'static [&'static str],
}

/// A scenario of such a program, in the forms that the app needs.
pub struct ListedScenario {
    pub declared: &'static ProgramScenario,
    pub builtin: BuiltinScenario,
    pub opening: Opening,
    /// Its questions as JSON.
    pub questions: Vec<String>,
}

impl ListedProgram {
    pub const fn new(
        card: &'static Card,
        text: &'static str,
        takeaway: &'static str,
        next: &'static str,
        former: &'static [FormerProgram],
    ) -> Self {
        let view = ViewSpec::new();
        ListedProgram { card, text, takeaway, next, former, view, read: read_scenarios, scenarios: OnceLock::new() }
    }

    pub const fn with_view(mut self, view: ViewSpec) -> Self {
        self.view = view;
        self
    }

    /// The same plan with the program's text in it, as a user's own copy of the program has it. The text is the one
    /// for the plan's version of the rules.
    pub fn plan_with_text(&self, plan: &Plan) -> Plan {
        let former = self.former.iter().find(|former| plan.rules_version() <= former.rules);
        let text = former.map_or(self.text, |former| former.text);
        Plan { program: Some(ProgramText::new(text)), rules: CURRENT_RULES, ..plan.clone() }
    }

    pub fn algorithm(&'static self, plan: &Plan) -> Rc<dyn DynAlgorithm> {
        listed_algorithm(&definition_of(&self.plan_with_text(plan)).unwrap_or_default(), plan, self)
    }

    /// The scenarios. They are read when they are first needed, and kept from then on.
    pub fn scenarios(&'static self) -> &'static [ListedScenario] {
        self.scenarios.get_or_init(|| (self.read)(self))
    }

    pub fn scenario(&'static self, id: &str) -> Option<&'static ListedScenario> {
        self.scenarios().iter().find(|scenario| scenario.builtin.id == id)
    }

    pub fn builtin_scenarios(&'static self) -> Vec<BuiltinScenario> {
        self.scenarios().iter().map(|scenario| scenario.builtin.clone()).collect()
    }
}

/// Leaves out any scenario that has an error. The check of the guides reports those, and fails the build.
fn read_scenarios(program: &'static ListedProgram) -> Vec<ListedScenario> {
    let plan = Plan::new(program.card);
    let definition = definition_of(&program.plan_with_text(&plan)).unwrap_or_default();
    let algorithm = |plan: &Plan| listed_algorithm(&definition, plan, program);
    let validate = |plan: &Plan| plan.validate(program.card);
    let source =
        ScenarioSource { names: ProgramNames::of(&definition), plan, algorithm: &algorithm, validate: &validate };
    let declared: Vec<ProgramScenario> = definition.scenarios.iter().flat_map(|each| source.read(each)).collect();
    let listed = |declared: &'static ProgramScenario| {
        let opening = declared.opening(algorithm(&declared.plan));
        let questions = declared.questions.iter().map(|question| question.to_json(opening)).collect();
        ListedScenario { declared, builtin: builtin(declared, opening), opening, questions }
    };
    let declared: &'static [ProgramScenario] = declared.leak();
    declared.iter().map(listed).collect()
}

fn builtin(scenario: &'static ProgramScenario, opening: Opening) -> BuiltinScenario {
    // The outcome describes the recorded events, which are only the beginning of a run that opens as charts.
    let expected = match scenario.expected.as_ref().filter(|_| !scenario.opens_as_charts) {
        None => ExpectedOutcome::Holds { reached: &[] },
        Some((_, Expectation::Reaches(names))) => {
            ExpectedOutcome::Holds { reached: names.iter().map(String::as_str).collect::<Vec<_>>().leak() }
        }
        Some((_, Expectation::Blocks(name))) => ExpectedOutcome::Blocks(name),
        Some((_, Expectation::Violates(name))) if scenario.plan.variants.is_empty() => {
            ExpectedOutcome::Unpromised(name)
        }
        Some((_, Expectation::Violates(name))) => ExpectedOutcome::Violates(name),
    };
    BuiltinScenario {
        id: &scenario.id,
        title: &scenario.title,
        headline: &scenario.headline,
        look: if scenario.look.is_empty() { &scenario.ending } else { &scenario.look },
        plan: scenario.plan.clone(),
        open_at: scenario.open_at.min(opening.events - 1),
        events: opening.events,
        expected,
    }
}
