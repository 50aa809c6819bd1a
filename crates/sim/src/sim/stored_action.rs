//! An action as files and links hold it.
//!
//! A directive is saved as a request with one of the highest request numbers, which no algorithm uses. Only this file
//! knows those numbers, and they must never change.

use serde::{Deserialize, Serialize};

use super::action::Action;
use super::directive::{Directive, MAX_WAIT, saved_wait};
use super::draw::DrawOutcome;
use super::link_change::LinkChange;
use super::scaled;
use crate::faults::Fault;
use crate::model::{MessageId, ProcessId};

const WAIT: u8 = 255;
const NUMBER: u8 = 254;
const ELEMENT: u8 = 253;
const INITIAL_NUMBER: u8 = 252;
const INITIAL_ELEMENT: u8 = 251;
const LOOP_STARTS: u8 = 250;
const LOOP_REPEATS: u8 = 249;
const LINK: u8 = 248;
const LINK_BOTH_WAYS: u8 = 247;
const AUTOMATIC_REQUESTS: u8 = 246;
/// The arguments of the next five are encoded as `scaled.rs` says.
const LONG_WAIT: u8 = 245;
const LARGE_NUMBER: u8 = 244;
const INITIAL_LARGE_NUMBER: u8 = 243;
const DELAY: u8 = 242;
const INITIAL_DELAY: u8 = 241;
const LOOP_CONTINUES: u8 = 240;
const REDIRECT: u8 = 239;

/// The interval of automatic requests is stored in these bits of the argument, and their kind in the others.
const INTERVAL_BITS: u32 = 0x00FF_FFFF;

#[derive(Serialize, Deserialize)]
#[serde(rename = "Action", rename_all = "kebab-case", deny_unknown_fields)]
pub(super) enum StoredAction {
    Deliver { message: MessageId },
    Fire { process: ProcessId, timer: u32 },
    Request { process: ProcessId, offer: u8, argument: u32 },
    Fault(Fault),
}

impl From<Action> for StoredAction {
    fn from(action: Action) -> StoredAction {
        match action {
            Action::Deliver { message } => StoredAction::Deliver { message },
            Action::Fire { process, timer } => StoredAction::Fire { process, timer },
            Action::Request { process, offer, argument } => StoredAction::Request { process, offer, argument },
            Action::Fault(fault) => StoredAction::Fault(fault),
            Action::Directive(directive) => directive.encode(),
        }
    }
}

impl From<StoredAction> for Action {
    fn from(stored: StoredAction) -> Action {
        match stored {
            StoredAction::Deliver { message } => Action::Deliver { message },
            StoredAction::Fire { process, timer } => Action::Fire { process, timer },
            StoredAction::Request { process, offer, argument } => Directive::decode(process, offer, argument)
                .map_or(Action::Request { process, offer, argument }, Action::Directive),
            StoredAction::Fault(fault) => Action::Fault(fault),
        }
    }
}

impl Directive {
    /// The directive that is saved as this request, if its number is reserved.
    fn decode(process: ProcessId, offer: u8, argument: u32) -> Option<Directive> {
        let [high, second, delay_factor, loss_percent] = argument.to_be_bytes();
        let number = DrawOutcome::Number(argument.cast_signed().into());
        let element = DrawOutcome::Element(argument);
        let large_number = || scaled::unpack(argument).map(DrawOutcome::Number);
        let delay = || {
            let element = scaled::unpack_position(argument).map(DrawOutcome::DelayElement);
            element.or_else(|| scaled::unpack(argument).map(DrawOutcome::DelayNumber))
        };
        Some(match offer {
            WAIT => Directive::Wait { micros: argument.into() },
            LONG_WAIT => {
                let micros = u64::try_from(scaled::unpack(argument)?).ok();
                Directive::Wait { micros: micros.filter(|micros| *micros <= MAX_WAIT)? }
            }
            LARGE_NUMBER => Directive::Draw(process, large_number()?),
            INITIAL_LARGE_NUMBER => Directive::InitialDraw(process, large_number()?),
            DELAY => Directive::Draw(process, delay()?),
            INITIAL_DELAY => Directive::InitialDraw(process, delay()?),
            LOOP_CONTINUES => Directive::LoopContinues,
            REDIRECT => Directive::Redirect { entry: argument, to: process },
            NUMBER => Directive::Draw(process, number),
            ELEMENT => Directive::Draw(process, element),
            INITIAL_NUMBER => Directive::InitialDraw(process, number),
            INITIAL_ELEMENT => Directive::InitialDraw(process, element),
            LOOP_STARTS => Directive::LoopStarts,
            LOOP_REPEATS => Directive::LoopRepeats,
            LINK | LINK_BOTH_WAYS => Directive::Link {
                from: process,
                to: ProcessId(u16::from_be_bytes([high, second])),
                both: offer == LINK_BOTH_WAYS,
                change: LinkChange { delay_factor, loss_percent },
            },
            AUTOMATIC_REQUESTS => Directive::AutomaticRequests { offer: high, interval_ms: argument & INTERVAL_BITS },
            _ => return None,
        })
    }

    /// The request that saves this directive.
    fn encode(self) -> StoredAction {
        let (process, offer, argument) = match self {
            Directive::Wait { micros } => match u32::try_from(micros) {
                Ok(micros) => (ProcessId(0), WAIT, micros),
                Err(_) => (ProcessId(0), LONG_WAIT, scaled::pack(saved_wait(micros).cast_signed()).unwrap_or_default()),
            },
            Directive::Draw(process, outcome) => {
                let (offer, argument) = encode_outcome(outcome, [NUMBER, LARGE_NUMBER, ELEMENT, DELAY]);
                (process, offer, argument)
            }
            Directive::InitialDraw(process, outcome) => {
                let offers = [INITIAL_NUMBER, INITIAL_LARGE_NUMBER, INITIAL_ELEMENT, INITIAL_DELAY];
                let (offer, argument) = encode_outcome(outcome, offers);
                (process, offer, argument)
            }
            Directive::LoopContinues => (ProcessId(0), LOOP_CONTINUES, 0),
            Directive::Redirect { entry, to } => (to, REDIRECT, entry),
            Directive::LoopStarts => (ProcessId(0), LOOP_STARTS, 0),
            Directive::LoopRepeats => (ProcessId(0), LOOP_REPEATS, 0),
            Directive::Link { from, to, both, change } => {
                let change = u16::from_be_bytes([change.delay_factor, change.loss_percent]);
                (from, if both { LINK_BOTH_WAYS } else { LINK }, u32::from(to.0) << 16 | u32::from(change))
            }
            Directive::AutomaticRequests { offer, interval_ms } => {
                (ProcessId(0), AUTOMATIC_REQUESTS, u32::from(offer) << 24 | interval_ms.min(INTERVAL_BITS))
            }
        };
        StoredAction::Request { process, offer, argument }
    }
}

/// The request number and the argument that save an outcome.
fn encode_outcome(outcome: DrawOutcome, [small, large, element, delay]: [u8; 4]) -> (u8, u32) {
    let packed = |number: i64| scaled::pack(scaled::neighbors(number)[0]).unwrap_or_default();
    match outcome {
        DrawOutcome::Number(number) => match i32::try_from(number) {
            Ok(number) => (small, number.cast_unsigned()),
            Err(_) => (large, packed(number)),
        },
        DrawOutcome::Element(position) => (element, position),
        DrawOutcome::DelayNumber(number) => (delay, packed(number)),
        DrawOutcome::DelayElement(position) => (delay, scaled::pack_position(position)),
    }
}
