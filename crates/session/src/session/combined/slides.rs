//! The words and the pictures of a run on slides, in the projector's type sizes. `deck` arranges them on pages.

use crate::lesson::LectureItem;
use crate::player::Player;
use crate::player::run_page::picture::marks::picture_options;
use crate::scene::run_view::figure::Figure;
use crate::scene::run_view::options::{RunOptions, Screen};
use crate::session::combined::heading::exercise_heading;
use crate::session::combined::picture::lesson_marks;
use crate::session::lesson::learning::Learning;

use crate::model::Set;
use crate::player::Shown;
use crate::player::run_page::footer::stops::story_milestones;
use crate::player::run_page::heading::lines::Heading;
use crate::player::run_page::heading::narration::watched_text_at;
use crate::player::run_page::picture::export::{figure_title, run_picture};
use crate::player::run_page::picture::marks::{is_playhead_away_from, landmarks_at};
use crate::player::run_page::picture::outline::outline_at;
use crate::scene::draw::display_list::DisplayList;
use crate::scene::input::scene_input::Selection;
use crate::scene::run_view::options::Picture;
use crate::session::ExerciseView;

/// Slides share a diagram as long as it spans no more events than this, so that its labels have room.
const MAX_DIAGRAM_EVENTS: u32 = 28;

/// What a page says around its picture.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PageWords {
    pub title: String,
    pub headline: String,
    pub detail: String,
    /// The names of the processes, which are set in bold.
    pub names: Vec<String>,
    /// The choices of a question, and for each whether it has turned out to be right.
    pub choices: Vec<(String, bool)>,
    /// Whether the choices have letters instead of shapes, as the blanks of an exercise do.
    pub keeps_letters: bool,
}

/// The key events after the start. While a question is open, they end where the question stops.
pub(crate) fn key_events(shown: &Shown) -> Vec<u32> {
    let mut events = story_milestones(shown);
    events.retain(|event| *event > 0 && shown.reveal_limit().is_none_or(|limit| *event <= limit));
    if events.is_empty() {
        events.push(shown.playback.event);
    }
    events
}

/// The narration of one event.
pub(crate) fn event_words(shown: &Shown, event: u32) -> PageWords {
    let (headline, detail) = watched_text_at(shown, event);
    let title = figure_title(shown, &shown.subject());
    PageWords { title, headline, detail, names: shown.bold_names(), ..PageWords::default() }
}

/// What the audience reads right now, whether the run is a question, an exercise, a playground, or a scenario.
pub(crate) fn current_words(player: &Player, learning: &Learning, item: &LectureItem) -> PageWords {
    let shown = player.visible();
    let mut choices = Vec::new();
    let heading = if let Some(question) = shown.question_view() {
        let is_picked = matches!(item, LectureItem::Question(_) | LectureItem::Lesson(_));
        if !is_playhead_away_from(shown, &question) {
            // An answer that is marked in the picture needs the letter that it has there.
            let marks = question.answer_marks();
            for ((answer, number), letter) in question.answers.iter().zip(1..).zip(('a'..='z').cycle()) {
                let is_marked = marks.iter().any(|(_, marked)| *marked == number);
                let text = if is_marked { format!("({letter}) {}", answer.text) } else { answer.text.clone() };
                choices.push((text, answer.happened));
            }
        }
        Heading::of_question(player, &question, is_picked)
    } else if let Some(beat) = learning.beat_view(player, shown) {
        if let ExerciseView::Fill(blanks) = &beat.exercise {
            let value = |text: &str| if text.is_empty() { "____" } else { text }.to_owned();
            choices.extend(blanks.iter().map(|blank| (format!("{}: {}", blank.label, value(&blank.text)), false)));
        }
        exercise_heading(player, learning, &beat)
    } else if player.is_live() {
        Heading::of_playground(player)
    } else {
        player.watched_run().map(|view| Heading::of_run(player, &view)).unwrap_or_default()
    };

    // On the screen, a verdict can stand in for the headline, but no one answers a page.
    let title = [vec![shown.card().name.to_owned()], heading.title.clone()].concat().join(" · ");
    let heading = if heading.headline.is_empty() { Heading::of_sentences(&heading.detail) } else { heading };
    PageWords {
        title,
        detail: heading.second_line(),
        headline: heading.headline,
        names: shown.bold_names(),
        choices,
        keeps_letters: shown.questions.active.is_none(),
    }
}

/// The picture that the audience sees right now.
pub(crate) fn current_picture(player: &Player, learning: &Learning, size: (f32, f32)) -> DisplayList {
    let shown = player.calm_run();
    let options = picture_options(player, Screen::Room, lesson_marks(player, learning));
    run_picture(shown, &options, shown.playback.event as f32, size)
}

/// A picture for each event. They share their layout, so that nothing jumps from one page to the next.
pub(crate) fn steady_pictures(shown: &Shown, events: &[u32], size: (f32, f32)) -> Vec<DisplayList> {
    let outline = outline_at(shown, events.last().copied().unwrap_or_default());
    if shown.picture() != Picture::Timeline {
        let options = RunOptions { screen: Screen::Room, is_exported: true, ..RunOptions::default() };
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
        pictures.extend(figure.slides(landmarks_at(shown, last), Screen::Room, size));
        // The next diagram repeats this event, because the messages that it sent arrive there.
        previous = last;
    }
    pictures
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::message::QuestionMessage;
    use crate::question::QuestionRef;
    use crate::session::Session;

    #[test]
    fn the_slides_of_an_open_question_end_where_it_stops() {
        let mut session = Session::landing();
        session.view.wants_narration = true;
        session.handle(QuestionMessage::Open(QuestionRef::parse("two-phase-commit/both-voted-yes/1").unwrap()));
        let limit = session.reveal_limit().unwrap();
        assert!(limit < session.recording().last());
        assert!(key_events(&session).iter().all(|event| *event <= limit));
    }
}
