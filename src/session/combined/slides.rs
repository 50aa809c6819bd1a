//! A run's key events as slides, in which the picture doesn't jump from one to the next.

use orrery_scene::internal::{Figure, RunOptions, Screen, heading};

use crate::model::{ProcessId, Set};
use crate::scene::draw::display_list::{DisplayList, ItemGroup};
use crate::scene::draw::path::{Rect, pt};
use crate::scene::input::scene_input::Selection;
use crate::session::combined::export::{MAX_BOLD_NAMES, figure_title};
use crate::session::combined::picture::landmarks_at;
use crate::session::run_page::footer::stops::story_milestones;
use crate::session::run_page::heading::narration::watched_text_at;
use crate::session::run_page::picture::outline::outline_at;
use crate::session::{Picture, Shown};

/// The width and the height of a slide, px.
pub const SLIDE_SIZE: (f32, f32) = (1280.0, 720.0);
/// A longer run gives only its last key events.
const MAX_SLIDES: usize = 40;
/// Slides share a diagram as long as it spans no more events than this, so that its labels have room.
const MAX_DIAGRAM_EVENTS: u32 = 28;

/// A slide with its headline.
pub struct Slide {
    pub headline: String,
    pub list: DisplayList,
}

/// One slide for each key event after the start. While a question is open, they end where the question stops.
pub(crate) fn slides(shown: &Shown, screen: Screen) -> Vec<Slide> {
    let (events, (width, height)) = (key_events(shown), SLIDE_SIZE);
    let processes = ProcessId::all(shown.recording().plan().processes.min(MAX_BOLD_NAMES));
    let names: Vec<String> = processes.map(|process| process.to_string()).collect();
    let title = figure_title(shown, &shown.subject());
    let texts: Vec<(String, String)> = events.iter().map(|event| watched_text_at(shown, *event)).collect();
    let headings: Vec<DisplayList> =
        texts.iter().map(|(headline, detail)| heading([&title, headline, detail], &names, screen, width)).collect();
    // The longest text decides where all pictures begin.
    let top = headings.iter().map(|heading| heading.height).fold(0.0, f32::max).min(0.5 * height);
    let pictures = pictures(shown, &events, screen, (width, height - top));
    let compose = |(((headline, _), heading), picture)| {
        let mut list = DisplayList::new(width, height);
        list.place(heading, pt(0.0, 0.0));
        list.group(ItemGroup::Clip(Rect::new(0.0, top, width, height - top)), |list| list.place(picture, pt(0.0, top)));
        Slide { headline, list }
    };
    texts.into_iter().zip(headings).zip(pictures).map(compose).collect()
}

fn key_events(shown: &Shown) -> Vec<u32> {
    let mut events = story_milestones(shown);
    events.retain(|event| *event > 0 && shown.reveal_limit().is_none_or(|limit| *event <= limit));
    if events.is_empty() {
        events.push(shown.playback.event);
    }
    events.split_off(events.len().saturating_sub(MAX_SLIDES))
}

fn pictures(shown: &Shown, events: &[u32], screen: Screen, size: (f32, f32)) -> Vec<DisplayList> {
    let outline = outline_at(shown, events.last().copied().unwrap_or_default());
    if shown.picture() != Picture::Timeline {
        let options = RunOptions { screen, is_exported: true, ..RunOptions::default() };
        let draw = |event: &u32| {
            let mut input = shown.scene_input(*event as f32, None, 1.0);
            input.selection = Selection::Nothing;
            shown.draw_picture(&input, &outline, &options, size).list
        };
        return events.iter().map(draw).collect();
    }
    let (mut pictures, mut rest, mut previous) = (Vec::new(), events, 0);
    while let Some(first) = rest.first() {
        let first_event = first.saturating_sub(MAX_DIAGRAM_EVENTS).max(previous);
        let steps;
        (steps, rest) = rest.split_at(rest.partition_point(|event| *event <= first_event + MAX_DIAGRAM_EVENTS));
        let figure = Figure {
            recording: shown.recording(),
            outline: &outline,
            first_event,
            steps,
            hidden_messages: Set::new(),
            lanes: shown.view.looks.lanes.clone(),
            is_to_scale: false,
        };
        let last = steps.last().copied().unwrap_or(previous);
        pictures.extend(figure.slides(landmarks_at(shown, last), screen, size));
        // The next diagram repeats this event, because the messages that it sent arrive there.
        previous = last;
    }
    pictures
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog;
    use crate::question::QuestionRef;
    use crate::scene::draw::display_list::DrawItem;
    use crate::session::{QuestionMessage, Session};

    fn places_of(text: &str, list: &DisplayList) -> Vec<(i32, i32)> {
        let place = |item: &DrawItem| match item {
            DrawItem::Text(drawn) if drawn.text == text => Some((drawn.at.x as i32, drawn.at.y as i32)),
            _ => None,
        };
        list.items.iter().filter_map(place).collect()
    }

    #[test]
    fn every_key_event_has_a_slide_and_the_table_stays_in_place() {
        for entry in catalog::loaded().iter().step_by(7) {
            let mut shown = Shown::shipped(entry, (entry.scenarios)().remove(0));
            shown.view.set_narration(true);
            let (all, stops) = (slides(&shown, Screen::Laptop), story_milestones(&shown));
            assert_eq!(all.len(), stops.iter().filter(|stop| **stop > 0).count(), "{}", entry.card.id);
            let now: Set<_> = all.iter().map(|slide| places_of("now", &slide.list)).collect();
            assert_eq!(now.len(), 1, "{}: {now:?}", entry.card.id);
        }
    }

    #[test]
    fn the_slides_of_an_open_question_end_where_it_stops() {
        let mut session = Session::landing();
        session.view.set_narration(true);
        session.update(QuestionMessage::Open(QuestionRef::parse("two-phase-commit/both-voted-yes/1").unwrap()));
        let limit = session.reveal_limit().unwrap();
        assert!(limit < session.recording().last());
        assert!(key_events(&session).iter().all(|event| *event <= limit));
    }
}
