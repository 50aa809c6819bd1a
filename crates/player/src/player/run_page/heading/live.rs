//! The words for a run that the user has changed or is playing live: the move, what came of it, and the key events.

use crate::scene::words::moves::is_wait;
use crate::scene::words::narration::unreached_property;

use crate::player::run_page::picture::outline::outline_up_to;
use crate::player::shown::Shown;

/// Whether this event deserves a headline: it is the start, a move, the consequence of one, or a key event.
pub fn is_news(shown: &Shown, event: u32) -> bool {
    outline_up_to(shown, event, event).news(event).is_some()
}

/// The latest safety property that has been violated, or else a liveness property that the run has ended without.
pub fn violated_property(shown: &Shown) -> Option<u8> {
    let world = shown.world();
    let Some(latest) = world.violations().last() else { return Some(unreached_property(&world)?.0) };

    // If one event violates several properties, the narration tells of the first.
    let told = world.violations().iter().find(|violation| violation.event == latest.event)?;
    Some(told.property)
}

/// The headline and the second line for this event. They depend on no later event.
pub(crate) fn live_text(shown: &Shown, event: u32) -> (String, String) {
    let event = (0..=event).rfind(|event| !is_wait(shown.recording(), *event)).unwrap_or(event);
    if let Some(news) = outline_up_to(shown, event, event).news(event) {
        return (news.headline.clone(), news.reason.clone());
    }
    let step = shown.narration(event);
    (step.headline, step.reason)
}
