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
    // The page may be drawing a shorter copy of the run.
    let through_lens = stage.lens_view.iter_mut().map(|lens_view| &mut lens_view.shown.pins);
    for copy in through_lens.chain(stage.visible_past.iter_mut().map(|past| &mut past.pins)) {
        copy.clone_from(pins);
    }
}
