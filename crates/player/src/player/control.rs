//! A setting as the page shows it: a switch, a choice, or a number with its unit.

use crate::model::Time;
use crate::player::PlayerInput;
use crate::player::field::{FieldControl, FieldView, MS_DECIMALS, format_decimal, parse_decimal};
use crate::player::message::{
    ExportField, FieldId, LinkField, PanelMessage, RunMessage, ScriptMessage, SelectionMessage, SetupMessage,
};

#[derive(Clone, Debug, PartialEq)]
pub struct Setting {
    pub name: String,
    pub description: String,
    pub control: Control,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Control {
    /// Whether it is on, and the message that flips it.
    Switch(bool, PlayerInput),
    /// One of a few short names.
    Segments(Vec<Choice>),
    List(Vec<Choice>),
    /// Any number of these can be chosen.
    Toggles(Vec<Choice>),
    Number(Quantity),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    pub value: String,
    pub name: String,
    pub is_chosen: bool,
    pub message: PlayerInput,
}

/// A number that can be typed.
#[derive(Clone, Debug, PartialEq)]
pub struct Quantity {
    pub target: Target,
    pub text: String,
    pub unit: String,
    /// A value that stands for a word, as 0 does for "never".
    pub special: Option<(&'static str, &'static str)>,
    /// The ends of its slider, if it has one. A parameter can't go beyond them, but a duration can.
    pub range: Option<(i64, i64)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    Processes,
    Seed,
    Parameter(&'static str),
    Field(FieldId),
    /// A field that holds thousandths and is shown in percent.
    Percentage(FieldId),
    /// The time of the script's entry with this index.
    ScriptTime(u32),
}

impl Quantity {
    pub(crate) fn new(target: Target, text: String, unit: &str, range: Option<(i64, i64)>) -> Quantity {
        Quantity { target, text, unit: unit.to_owned(), special: None, range }
    }

    /// The message that sets the number to this text, or that says what is wrong with the text.
    pub fn message(&self, name: &str, text: &str) -> PlayerInput {
        let (min, max) = self.range.unwrap_or_default();
        let integer = parse_decimal(text, 0).filter(|value| (min..=max).contains(value));
        let configure = |setting| PlayerInput::from(RunMessage::Configure(setting));
        let message = match self.target {
            Target::Field(id) => Some(PlayerInput::Field(id, text.to_owned())),
            Target::Processes => {
                integer.and_then(|count| count.try_into().ok()).map(SetupMessage::Processes).map(configure)
            }
            Target::Parameter(id) => integer.map(|value| configure(SetupMessage::Parameter(id.to_owned(), value))),
            Target::Seed => text.trim().parse().ok().map(SetupMessage::Seed).map(configure),
            Target::Percentage(id) => {
                let thousandths = parse_decimal(text, 1).filter(|value| (0..=1_000).contains(value));
                thousandths.map(|value| PlayerInput::Field(id, value.to_string()))
            }
            Target::ScriptTime(cue) => {
                let micros = parse_decimal(text, MS_DECIMALS).and_then(|micros| micros.try_into().ok());
                micros.map(|micros| ScriptMessage::At { cue, at: Time(micros) }.into())
            }
        };
        message.unwrap_or_else(|| {
            let problem = match self.target {
                Target::Seed => "The seed must be a non-negative integer.".to_owned(),
                Target::ScriptTime(_) => "Enter a time of 0 ms or later, with at most 3 decimal places.".to_owned(),
                Target::Percentage(_) => format!("{name} must be from 0% to 100%, with at most one decimal place."),
                _ => format!("{name} must be an integer from {min} to {max}."),
            };
            PanelMessage::Say(problem).into()
        })
    }
}

impl From<&FieldView> for Setting {
    fn from(field: &FieldView) -> Setting {
        use crate::player::message::FieldId::{Figure, Links};
        let id = field.id();
        let set = |id, text: &str| PlayerInput::Field(id, text.to_owned());
        let control = match (&field.control, id) {
            (
                FieldControl::Choice { chosen, .. },
                Links(_, LinkField::Order | LinkField::Senders | LinkField::Flap)
                | Figure(ExportField::Words | ExportField::Legend | ExportField::Ground),
            ) => Control::Switch(chosen == "1", set(id, if chosen == "1" { "0" } else { "1" })),
            // Its first value is the one with the table.
            (FieldControl::Choice { chosen, .. }, Figure(ExportField::Views)) => {
                Control::Switch(chosen == "0", set(id, if chosen == "0" { "1" } else { "0" }))
            }
            (FieldControl::Choice { options, chosen }, _) => {
                let choice = |(value, name): &(String, String)| Choice {
                    value: value.clone(),
                    name: name.clone(),
                    is_chosen: value == chosen,
                    message: set(id, value),
                };
                let choices = options.iter().map(choice).collect();
                if matches!(id, Figure(ExportField::Ink | ExportField::Sharpness)) {
                    Control::Segments(choices)
                } else {
                    Control::List(choices)
                }
            }
            (FieldControl::Many(processes), _) => {
                let toggles = processes.iter().map(|&(process, ref name, is_chosen)| {
                    let message = match id {
                        FieldId::To => set(FieldId::Receiver(process), "1"),
                        _ => SelectionMessage::ToggleGroup(process).into(),
                    };
                    Choice { value: process.0.to_string(), name: name.clone(), is_chosen, message }
                });
                Control::Toggles(toggles.collect())
            }
            (FieldControl::Number { value, .. }, _) => Control::Number(quantity(id, value)),
        };
        Setting { name: field.name.clone(), description: field.meaning.to_owned(), control }
    }
}

/// A field's number with its unit, and with a slider for the usual values.
fn quantity(id: FieldId, text: &str) -> Quantity {
    use crate::player::message::FieldId::*;
    let (unit, range) = match id {
        Share | Links(_, LinkField::Loss | LinkField::Duplicate | LinkField::Corrupt | LinkField::Down) => {
            let percent = format_decimal(parse_decimal(text, 0).unwrap_or(0), 1);
            return Quantity::new(Target::Percentage(id), percent, "%", Some((0, 100)));
        }
        Links(_, LinkField::Least | LinkField::Spread | LinkField::Phase) | SyncEvery => ("ms", Some((0, 1_000))),
        Links(_, LinkField::Period) | Resend | Bound | Jump | Gst => ("ms", Some((1, 10_000))),
        Stretch => ("%", Some((100, 10_000))),
        Links(_, LinkField::Bandwidth) => ("per second", None),
        Offset(_) => ("ms", None),
        Figure(ExportField::Width | ExportField::Height) => ("px", None),
        Figure(ExportField::Pace) => ("steps/s", None),
        Drift(_) | Rate => ("ppm", None),
        _ => ("", None),
    };
    let special = match id {
        Links(_, LinkField::Bandwidth) => Some(("0", "unlimited")),
        SyncEvery => Some(("0", "immediately")),
        _ => None,
    };
    Quantity { special, ..Quantity::new(Target::Field(id), text.to_owned(), unit, range) }
}
