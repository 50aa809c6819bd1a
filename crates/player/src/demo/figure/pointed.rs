//! Highlights the process or the messages whose name the reader points at in a guide's text.

use crate::model::ProcessId;
use crate::scene::draw::display_list::{DisplayList, HitShape, HitTarget, Stroke};
use crate::scene::draw::theme::Tone;
use crate::scene::words::generic::message_name;
use crate::trace::Recording;

pub fn highlight(run: &Recording, name: &str, list: &mut DisplayList) {
    let has_name = |target: HitTarget| match target {
        HitTarget::Process(process) => run.names().of(ProcessId(process)).to_string() == name,
        HitTarget::Message(serial) => {
            run.message(serial).is_some_and(|row| message_name(&**run.algorithm(), row.kind) == name)
        }
        _ => false,
    };
    let shapes: Vec<HitShape> = list.hits.iter().filter(|hit| has_name(hit.id)).map(|hit| hit.shape).collect();
    if shapes.is_empty() {
        return;
    }

    let stroke = Stroke::new(Tone::Focus, 8.0).round();
    list.faded(0.3, |list| {
        for shape in shapes {
            match shape {
                HitShape::Segment(from, to) => list.line(from, to, stroke),
                HitShape::Circle(center, radius) => list.circle(center, radius + 4.0, None, Some(stroke)),
                HitShape::Rect(area) => list.rect(area.inflate(2.0), 6.0, None, Some(stroke)),
            }
        }
    });
}
