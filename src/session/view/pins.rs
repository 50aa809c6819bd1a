//! Pins and unpins the columns and lanes of a run, and chooses its picture.

use crate::session::message::PinMessage;
use crate::session::run::stage::Stage;

pub(in crate::session) fn update_pins(stage: &mut Stage<'_>, message: PinMessage) {
    let pins = &mut stage.shown.pins;
    match message {
        PinMessage::Column(variable) => pins.toggle_column(variable),
        PinMessage::Lane(process) => pins.toggle_lane(process),
        PinMessage::Picture(picture) => pins.picture = Some(picture),
    }
}
