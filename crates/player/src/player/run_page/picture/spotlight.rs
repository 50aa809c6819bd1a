//! When a story's picture has the spotlight, and which step its ending recalls.

use crate::player::run_page::playground::clock::now;
use crate::player::run_page::playground::experiment::scripted;
use crate::player::run_page::playground::headline::told;
use crate::player::run_page::story::{Story, story};
use crate::player::shown::Shown;
use crate::scene::run_view::spotlight::{Recall, Spotlight, StoryEnding};

/// The spotlight is on while a story holds or pauses at a key step. Whoever inspects something, or has just made a
/// move and may make another, needs the whole picture.
pub(crate) fn spotlight(shown: &Shown) -> Option<Spotlight> {
    let event = shown.playback.event;
    let told = told(shown).filter(|told| told.event == event)?;
    let story = story(shown).filter(|story| story.has_step(event) && !story.moves.contains(&event))?;
    let stands_still = (!shown.playback.playing || shown.playback.holds.left > 0) && now(shown) == told.world.now();
    if !stands_still || shown.has_card() {
        return None;
    }
    let ending = (event == story.end()).then(|| ending(shown, &story));
    Some(Spotlight { event, sentence: told.headline.clone(), ending })
}

fn ending(shown: &Shown, story: &Story) -> StoryEnding {
    let earlier_steps: Vec<u32> =
        story.steps.iter().map(|step| step.event).filter(|step| *step < story.end()).collect();

    // A what-if ends on a pane of its own, and a picture that the user has chosen keeps its room.
    let experiment = scripted(shown).filter(|_| shown.side_pane() == Some(shown.usual_network()));
    let recall = experiment.and_then(|experiment| {
        let stated = experiment.scenario.recalled_event().filter(|event| earlier_steps.contains(event));
        Some(Recall { event: stated.or(earlier_steps.last().copied())?, is_stated: stated.is_some() })
    });
    let landmarks = scripted(shown).map_or(&[][..], |experiment| &experiment.scenario.landmarks);
    let is_incidental = !landmarks.is_empty() && landmarks.iter().all(|landmark| landmark.event != story.end());
    StoryEnding { earlier_steps, recall, is_incidental }
}
