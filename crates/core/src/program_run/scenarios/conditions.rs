//! Reads the events and conditions of a scenario's questions, and writes them in the JSON form of questions.

use serde_json::{Value, json};

use super::error::{Parsed, ScenarioProblem, malformed, position_of};
use super::quantity::Quantity;
use super::reader::Scope;
use super::statements::{first_word, integer, sentence, split_unquoted, thousandths};
use crate::measures::RunLimit;
use crate::sim::indication_pattern::{IndicationPattern, has_words};

/// The event number that stands for the last event of a run.
pub const LAST_EVENT: u32 = u32::MAX;

/// The phrases that follow a process's name and take no argument, each with its kind of event.
const PLAIN_VERBS: [(&str, &str); 6] = [
    (" times out", "timer"),
    (" gets a request", "request"),
    (" crashes", "crash"),
    (" recovers", "recover"),
    (" pauses", "pause"),
    (" resumes", "resume"),
];
const NETWORK_EVENTS: [(&str, &str); 5] = [
    ("a message is dropped", "drop"),
    ("a message is duplicated", "duplicate"),
    ("a message is delayed", "delay"),
    ("a link is cut", "cut"),
    ("a link heals", "heal"),
];
const EVENT_FORMS: &str = "an event such as “B receives DATA from A”, “A sends DATA to B”, “B ignores DATA”, “B \
                           indicates deliver”, “A times out”, “A gets a request”, “A crashes”, or “a message is dropped”";
/// The words that describe a program's indications. Saved programs may quote them in place of a value.
const DESCRIBING_WORDS: &str = "enters leaves the critical section is elected delivers decides learns aborts notes";
const PROPERTY_STATES: [(&str, &str); 4] =
    [(" is violated", "violated"), (" holds", "holds"), (" is reached", "reached"), (" waits", "waits")];
/// Each comparison, the condition that tests it, and whether that has to be negated.
const COMPARISONS: [(&str, &str, bool); 6] = [
    (" == ", "equal", false),
    (" != ", "equal", true),
    (" <= ", "greater", true),
    (" >= ", "less", true),
    (" < ", "less", false),
    (" > ", "greater", false),
];

impl Scope<'_> {
    /// The pattern of an event such as `Receiver receives DATA 2 times`.
    pub fn event(&self, text: &str) -> Parsed<Value> {
        let text = text.trim();
        if let Some((event, count)) = text.strip_suffix(" times").and_then(|rest| rest.rsplit_once(' ')) {
            let mut pattern = self.single_event(event.trim())?;
            pattern["nth"] = integer::<u32>(count)?.into();
            return Ok(pattern);
        }
        self.single_event(text)
    }

    fn single_event(&self, text: &str) -> Parsed<Value> {
        if let Some((_, kind)) = NETWORK_EVENTS.iter().find(|(phrase, _)| *phrase == text) {
            return Ok(json!({ "kind": kind }));
        }
        let plain = PLAIN_VERBS.iter().find_map(|(verb, kind)| Some((text.strip_suffix(verb)?, kind)));
        let split = |verb: &'static str| text.split_once(verb).map(|(subject, object)| (subject, verb.trim(), object));
        let with_object = [" receives ", " ignores ", " sends ", " indicates "].into_iter().find_map(split);
        let (subject, mut pattern) = match (plain, with_object) {
            (Some((subject, kind)), _) => (subject, json!({ "kind": kind })),
            (_, Some((subject, "indicates", object))) => (subject, self.indication(object.trim())?),
            (_, Some((subject, verb, object))) => (subject, self.event_with_object(verb, object)?),
            (None, None) => return Err(malformed(text, EVENT_FORMS)),
        };
        if subject.trim() != "any process" {
            pattern["process"] = self.process(subject)?.0.into();
        }
        Ok(pattern)
    }

    /// Reads `deliver`, `deliver 2`, or `vote(term = 2)`.
    fn indication(&self, text: &str) -> Parsed<Value> {
        let known: Vec<_> = self.algorithm.indication_signatures().into_iter().map(IndicationPattern::parse).collect();
        let ends_name = |rest: &&str| rest.is_empty() || rest.starts_with([' ', '(']);
        let named = known.iter().find_map(|it| Some((it.name, text.strip_prefix(it.name).filter(ends_name)?)));
        let (name, rest) = named.unwrap_or_else(|| text.split_at(text.find([' ', '\t', '(']).unwrap_or(text.len())));
        let signature = known[position_of("indication", name, known.iter().map(|it| it.name))?];
        let (name, value) = (signature.name, rest.trim());
        let fields = Vec::from_iter(signature.items());
        let quotes_description = value.contains(['(', ')', '=', '“', '”'])
            || value.split_whitespace().any(|word| has_words(DESCRIBING_WORDS, word) || has_words(name, word));
        if quotes_description && fields.is_empty() && !rest.starts_with('(') {
            return Ok(json!({ "says": name, "text": value }));
        }
        let says = if rest.starts_with([' ', '\t']) { format!("{name}({value})") } else { format!("{name}{rest}") };
        let pattern = IndicationPattern::parse(&says);
        if pattern.name != name {
            return Err(malformed(text, "a closing parenthesis at the end"));
        }
        if let Some((field, _)) = pattern.fields().find(|(field, _)| !fields.contains(field)) {
            let known = fields.into_iter().map(str::to_owned).collect();
            return Err(ScenarioProblem::UnknownName { of: "field", name: field.to_owned(), known });
        }
        Ok(json!({ "says": says }))
    }

    fn event_with_object(&self, verb: &str, object: &str) -> Parsed<Value> {
        let (name, rest) = first_word(object);
        position_of("message", name, self.algorithm.kinds().iter().map(|kind| kind.name))?;
        let (mut pattern, preposition) = match verb {
            "sends" => (json!({ "sends": name }), "to"),
            "ignores" => (json!({ "kind": "deliver", "message": name, "rule": "ignored" }), "from"),
            _ => (json!({ "kind": "deliver", "message": name }), "from"),
        };
        match first_word(rest) {
            ("", _) => {}
            (word, peer) if word == preposition => pattern[preposition] = self.process(peer)?.0.into(),
            _ => return Err(malformed(rest, EVENT_FORMS)),
        }
        Ok(pattern)
    }

    /// A condition on what follows the question. `and` binds more tightly than `or`.
    pub fn condition(&self, text: &str, limit: RunLimit) -> Parsed<Value> {
        let joined =
            |name: &str, mut parts: Vec<Value>| if parts.len() == 1 { parts.remove(0) } else { json!({ name: parts }) };
        let conjunction = |text: &str| {
            let parts = split_unquoted(text, " and ").into_iter().map(|text| self.simple_condition(text, limit));
            Ok(joined("all", parts.collect::<Parsed<_>>()?))
        };
        Ok(joined("any", split_unquoted(text, " or ").into_iter().map(conjunction).collect::<Parsed<_>>()?))
    }

    fn simple_condition(&self, text: &str, limit: RunLimit) -> Parsed<Value> {
        if let ("never", event) = first_word(text) {
            return Ok(json!({ "never": self.future_event(event)? }));
        }
        if let Some((name, state)) =
            PROPERTY_STATES.iter().find_map(|(end, state)| Some((text.strip_suffix(end)?, state)))
        {
            return Ok(json!({ "state": { "property": self.property(name)?.0, "is": state, "at": LAST_EVENT } }));
        }
        if let [variable, shown] = split_unquoted(text, " shows ")[..] {
            return Ok(json!({ "shows": { "of": self.variable(variable)?, "text": sentence(shown)? } }));
        }
        for (sign, relation, is_negated) in COMPARISONS {
            if let Some((left, right)) = text.split_once(sign) {
                let condition = json!({ relation: self.operands([left.trim(), right.trim()], limit)? });
                return Ok(if is_negated { json!({ "not": condition }) } else { condition });
            }
        }
        Ok(json!({ "happens": self.future_event(text)? }))
    }

    /// The pattern of an event that happens before the scenario ends.
    fn future_event(&self, text: &str) -> Parsed<Value> {
        let mut pattern = self.event(text)?;
        pattern["until"] = LAST_EVENT.into();
        Ok(pattern)
    }

    /// Reads `Receiver.delivered`, which is the value at the end, or `Receiver.delivered after EVENT`.
    fn variable(&self, text: &str) -> Parsed<Value> {
        let (variable, at) = match text.split_once(" after ") {
            Some((variable, event)) => (variable, self.event(event)?),
            None => (text, LAST_EVENT.into()),
        };
        let wanted = "a variable such as “B.count”, a number, “count(EVENT)”, or a statistic such as “mean(wait)”";
        let (process, name) = variable.split_once('.').ok_or_else(|| malformed(text, wanted))?;
        position_of("variable", name.trim(), self.variables.iter().map(String::as_str))?;
        Ok(json!({ "process": self.process(process)?.0, "name": name.trim(), "at": at }))
    }

    /// The two sides of a comparison. Statistics are in thousandths, so a number beside one is too.
    fn operands(&self, sides: [&str; 2], limit: RunLimit) -> Parsed<Vec<Value>> {
        let counted_event = |side: &str| {
            let inner = side.strip_prefix("count(").and_then(|rest| rest.strip_suffix(')'));
            inner.filter(|inner| inner.trim().contains(' ')).map(str::to_owned)
        };
        let is_statistic = |side: &str| side.contains('(') && counted_event(side).is_none();
        let has_statistic = sides.into_iter().any(is_statistic);
        let operand = |side: &str| {
            if side.starts_with(|first: char| first.is_ascii_digit() || first == '-') {
                let number = thousandths(side)?;
                return match has_statistic {
                    true => Ok(json!({ "number": number })),
                    false if number % 1_000 == 0 => Ok(json!({ "number": number / 1_000 })),
                    false => Err(malformed(side, "an integer")),
                };
            }
            if is_statistic(side) {
                let name = Quantity::read(side, &*self.algorithm)?.variable_name(limit);
                return Ok(json!({ "value": { "process": 0, "name": name } }));
            }
            match counted_event(side) {
                _ if has_statistic => Err(ScenarioProblem::MixedComparison),
                Some(event) => Ok(json!({ "count": self.future_event(&event)? })),
                None => Ok(json!({ "value": self.variable(side)? })),
            }
        };
        sides.into_iter().map(operand).collect()
    }
}
