//! Violations in the run view.

use crate::support::entries;
use orrery::scene::draw::display_list::DrawItem;
use orrery::scene::draw::theme::{Hue, Tone};
use orrery_scene::internal::narration;

use super::watched::Found;
use super::watched::{LAPTOP, Watched, report};

/// The narration names the property, and a red line joins the processes that contradict each other.
#[test]
fn a_violation_says_which_property_is_broken() {
    let (mut found, mut joined) = (Found::new(), 0);
    for entry in entries() {
        for shipped in (entry.scenarios)() {
            let run = Watched::new(entry.card.id, shipped.id);
            let Some(broken) = run.recording.head().violations().first() else { continue };
            let acted = run.recording.row(broken.event).and_then(|row| row.at_process());
            let evidence = run.recording.world_at(broken.event).evidence(broken.property, acted);
            let told = narration(&run.recording, broken.event);
            if !format!("{} {}", told.headline, told.reason).contains(evidence.label) {
                found.entry("no word of the property").or_default().push(format!("{} {}", entry.card.id, shipped.id));
            }
            let picture = run.at(broken.event, LAPTOP);
            let is_red_line = |item: &DrawItem| matches!(item, DrawItem::Line { from, stroke, .. } if stroke.tone == Tone::Hue(Hue::Red) && from.x == picture.geometry.now);
            joined += u32::from(evidence.conflict.is_some() && picture.list.items.iter().any(is_red_line));
        }
    }
    assert!(joined > 40, "only {joined} violations show who contradicts whom");
    report(&found);
}

/// Every property has a label that can stand in a sentence.
#[test]
fn every_property_has_a_few_words() {
    for entry in entries() {
        let run = Watched::new(entry.card.id, (entry.scenarios)()[0].id);
        for (info, place) in run.recording.algorithm().properties().iter().zip(0u8..) {
            let words = run.recording.head().evidence(place, None).label;
            assert!(words != info.name || words.contains(' '), "{}: {}", entry.card.id, info.name);
            assert!(words.chars().count() <= 60, "{}: “{words}” is too long", entry.card.id);
        }
    }
}
