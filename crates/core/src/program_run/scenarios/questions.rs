//! Reads the questions of a scenario, and writes them in the JSON form that `docs/teaching-formats.md` describes.

use serde_json::{Value, json};

use super::conditions::LAST_EVENT;
use super::error::{Parsed, ScenarioProblem, malformed, position_of};
use super::reader::Scope;
use super::scenario::{Opening, ProgramScenario};
use super::statements::{MAX_SENTENCE_CHARS, Statement, first_word, quoted, sentence, split_unquoted};

pub const QUESTION_KEYWORDS: [&str; 8] = ["question", "given", "about", "answer", "why", "explain", "note", "turn"];

/// The greatest length of an answer, a note, or a button's label, in characters.
const MAX_LABEL_CHARS: usize = 80;
const ANSWER_COUNTS: std::ops::RangeInclusive<usize> = 2..=6;

/// A question of a scenario. It holds the condition of each answer, and the run decides which one is right.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioQuestion {
    pub line: u16,
    form: Value,
}

impl ScenarioQuestion {
    /// The question as JSON. If the scenario is cut off, its conditions don't look beyond the scenario's last event.
    pub fn to_json(&self, opening: Opening) -> String {
        let mut form = self.form.clone();
        if opening.goes_on {
            replace_last_event(&mut form, opening.events - 1);
        }
        form.to_string()
    }
}

fn replace_last_event(value: &mut Value, last: u32) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| replace_last_event(item, last)),
        Value::Object(fields) => {
            for (name, field) in fields {
                match name.as_str() {
                    "at" | "until" if *field == LAST_EVENT => *field = last.into(),
                    _ => replace_last_event(field, last),
                }
            }
        }
        _ => {}
    }
}

/// Collects the questions of one scenario, statement by statement.
#[derive(Default)]
pub struct QuestionReader {
    questions: Vec<ScenarioQuestion>,
    /// Whether a statement had an error. Its question is then incomplete, which isn't worth a second error.
    has_failed: bool,
}

impl QuestionReader {
    pub fn read(&mut self, statement: Statement<'_>, scope: &Scope<'_>, scenario: &ProgramScenario) -> Parsed<()> {
        let (keyword, rest) = statement.keyword();
        if keyword == "question" {
            let form = json!({ "scenario": scenario.id, "answers": [], "notes": [] });
            self.questions.push(ScenarioQuestion { line: statement.line, form });
        }
        let keyword = QUESTION_KEYWORDS.into_iter().find(|known| *known == keyword).unwrap_or_default();
        let result = match self.questions.last_mut() {
            Some(question) => read_part(&mut question.form, (keyword, rest), scope, scenario),
            None => Err(ScenarioProblem::Orphan { keyword, parent: "a question" }),
        };
        if keyword == "answer" && result.is_err() {
            // The “why” under it still needs an answer to belong to.
            let answers = self.questions.last_mut().and_then(|question| question.form["answers"].as_array_mut());
            answers.into_iter().for_each(|answers| answers.push(json!({})));
        }
        self.has_failed |= result.is_err();
        result
    }

    pub fn finish(
        mut self,
        scenario: &ProgramScenario,
        report: &mut impl FnMut(u16, Parsed<()>),
    ) -> Vec<ScenarioQuestion> {
        for ScenarioQuestion { line, form } in self.questions.iter_mut().filter(|_| !self.has_failed) {
            if form["situation"].is_null() && !scenario.situation.is_empty() {
                form["situation"] = scenario.situation.as_str().into();
            }
            let answers = form["answers"].as_array().map_or(&[][..], Vec::as_slice);
            let needs = [
                (!ANSWER_COUNTS.contains(&answers.len()), "two to six “answer” lines"),
                (
                    answers.iter().filter(|answer| answer["why"].is_null()).count() != 1,
                    "a “why” line under each wrong answer, and none under the right one",
                ),
                (form["consequence"].is_null(), "an “explain” line, which is shown after the answer"),
                (form["situation"].is_null(), "a “given” line because its scenario has no “situation” line"),
            ];
            let missing = needs.into_iter().find(|(is_missing, _)| *is_missing);
            report(*line, missing.map_or(Ok(()), |(_, what)| Err(ScenarioProblem::IncompleteQuestion(what))));
        }
        self.questions
    }
}

fn read_part(
    form: &mut Value,
    (keyword, text): (&'static str, &str),
    scope: &Scope<'_>,
    scenario: &ProgramScenario,
) -> Parsed<()> {
    let set = |object: &mut Value, field: &str, value: Value| match std::mem::replace(&mut object[field], value) {
        Value::Null => Ok(()),
        _ => Err(ScenarioProblem::Repeated { keyword }),
    };
    let push = |list: &mut Value, item: Value| list.as_array_mut().into_iter().for_each(|list| list.push(item.clone()));
    match keyword {
        "question" => {
            let (ask, rest) = quoted(text, MAX_SENTENCE_CHARS)?;
            form["ask"] = ask.into();
            form["stop"] = match first_word(rest.trim_end_matches(':')) {
                ("", _) => json!({ "kind": "start", "past": true }),
                ("after", event) => scope.event(event)?,
                _ => {
                    return Err(malformed(
                        rest,
                        "an “after” clause with the event at which the run pauses for the question",
                    ));
                }
            };
        }
        "given" => set(form, "situation", sentence(text)?.into())?,
        "about" => set(form, "about", scope.process(text)?.0.into())?,
        "explain" => set(form, "consequence", sentence(text)?.into())?,
        "turn" => set(form, "turn", read_turn(text, scope)?)?,
        "why" => {
            let answer = form["answers"].as_array_mut().and_then(|answers| answers.last_mut());
            set(
                answer.ok_or(ScenarioProblem::Orphan { keyword, parent: "an answer" })?,
                "why",
                sentence(text)?.into(),
            )?;
        }
        "answer" => {
            let (label, rest) = quoted(text, MAX_LABEL_CHARS)?;
            let condition = match first_word(rest.trim_end_matches(':')) {
                ("if", condition) => scope.condition(condition, scenario.limit())?,
                ("otherwise", "") => {
                    let earlier = form["answers"].as_array().into_iter().flatten().map(|answer| &answer["if"]);
                    json!({ "not": { "any": earlier.collect::<Vec<_>>() } })
                }
                _ => {
                    return Err(malformed(text, "a quoted answer, followed by “if” and a condition or by “otherwise”"));
                }
            };
            push(&mut form["answers"], json!({ "text": label, "if": condition }));
        }
        _ => {
            let (label, rest) = quoted(text, MAX_LABEL_CHARS)?;
            let event = rest.strip_prefix("when ").ok_or_else(|| malformed(rest, "“when” followed by an event"))?;
            push(&mut form["notes"], json!({ "at": scope.event(event)?, "text": label }));
        }
    }
    Ok(())
}

/// Reads `"label" with rule then "sentence"`, or the same with `set name = value` or `to scenario id`.
fn read_turn(text: &str, scope: &Scope<'_>) -> Parsed<Value> {
    let wanted = "\"LABEL\" CHANGE then \"TEXT\", where CHANGE is “with RULE”, “set NAME = VALUE”, or “to scenario ID”";
    let invalid = || malformed(text, wanted);
    let (label, rest) = quoted(text, MAX_LABEL_CHARS)?;
    let [change, then] = split_unquoted(rest, " then ")[..] else { return Err(invalid()) };
    let change = match first_word(change) {
        ("with", rules) => {
            let variants = rules.split(',').map(|rule| scope.names.variant(rule));
            json!({ "restore": variants.collect::<Parsed<Vec<_>>>()? })
        }
        ("set", assignments) => {
            let values = scope.names.assignments(assignments)?.into_iter().map(|(name, value)| (name, value.into()));
            json!({ "set": values.collect::<serde_json::Map<_, _>>() })
        }
        ("to", target) => {
            let id = target.strip_prefix("scenario ").ok_or_else(invalid)?.trim();
            position_of("scenario", id, scope.names.scenarios.iter().map(String::as_str))?;
            json!({ "scenario": id })
        }
        _ => return Err(invalid()),
    };
    Ok(json!({ "label": label, "change": change, "then": sentence(then)? }))
}
