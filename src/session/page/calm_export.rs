//! Export of the calm view as a picture: its sentence, the run up to the playhead, and the answers of its question.

use crate::document::full_title;
use crate::scene::draw::display_list::{DisplayList, DrawItem, ItemGroup};
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::theme::Theme;
use crate::scene::input::scene_input::Selection;
use crate::scene::overview::page_frame;
use crate::scene::simple::{Layout, Options, Screen, simple};
use crate::scene::words::telling;
use crate::session::page::calm_picture::{add_watch_options, is_playhead_away_from};
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::view::export::{exports_calm_view, figure};
use crate::session::{ExportOptions, QuestionView};

/// Greatest width of an upright picture in which time runs down, px.
const MAX_PHONE_WIDTH: u32 = 720;
/// Least height of the run between header and footer, px.
const MIN_RUN_HEIGHT: f32 = 120.0;
/// Fraction of a step in which its message travels.
const TRAVEL_FRACTION: f32 = 0.4;

fn screen_for(export: &ExportOptions) -> Screen {
    match export.colours() {
        _ if export.width <= MAX_PHONE_WIDTH && export.height > export.width => Screen::Phone,
        Theme::Projector => Screen::Room,
        Theme::Light | Theme::Dark => Screen::Laptop,
    }
}

/// Font size of the smallest text around the picture, px.
fn font_size(export: &ExportOptions) -> f32 {
    match screen_for(export) {
        Screen::Room => 22.0,
        Screen::Laptop => 16.0,
        Screen::Phone | Screen::Card => 13.0,
    }
}

impl QuestionView {
    /// Small line and large sentence of the heading: situation and question, and after the answer question and
    /// consequence. After a turn, the small line says what was changed.
    pub fn heading(&self) -> (&str, &str) {
        match &self.consequence {
            Some(consequence) if self.turned => (&self.situation, consequence),
            Some(consequence) => (&self.ask, consequence),
            None if self.turned && self.answers.is_empty() => ("What if?", self.situation.as_str()),
            None => (&self.situation, &self.ask),
        }
    }
}

/// Name of the algorithm, with the number of its rules that this run leaves out.
pub(crate) fn algorithm_heading(shown: &Shown) -> String {
    let name = shown.card().name;
    match shown.run.entry.card.variants.iter().filter(|variant| shown.has_variant(variant.id)).count() {
        0 => name.to_owned(),
        1 => format!("{name}, with a rule left out"),
        rule_count => format!("{name}, with {rule_count} rules left out"),
    }
}

/// Timing of the step after the event `from`, on the page and in films; `progress` goes from 0 to 1. First the
/// message travels while the diagram stands still, then the diagram scrolls. Returns the moment to draw, in events,
/// and the fraction of the scroll that remains.
pub(crate) fn calm_timing(from: f32, progress: f32) -> (f32, f32) {
    let ease = |fraction: f32| fraction * fraction * (3.0 - 2.0 * fraction);
    match progress < TRAVEL_FRACTION {
        true => (from + ease(progress / TRAVEL_FRACTION).min(0.999), 0.0),
        false => (from + 1.0, 1.0 - ease((progress - TRAVEL_FRACTION) / (1.0 - TRAVEL_FRACTION))),
    }
}

/// A frame of a film of the calm view. `moment` counts events, and may lie between two.
pub(crate) fn calm_frame(shown: &Shown, export: &ExportOptions, moment: f32) -> DisplayList {
    let (moment, lag) = calm_timing(moment.floor(), moment.fract());
    let event = moment as u32;
    let mut watch_options = Options::default();
    add_watch_options(shown, &mut watch_options);
    let mut options = Options {
        screen: screen_for(export),
        now_panel: watch_options.now_panel,
        scroll_lag: lag,
        ..Options::default()
    };
    options.lit.insert(event);
    let mut header = draw_calm_header(export, &(calm_title(shown), calm_step_sentence(shown, event)));
    if export.words {
        // Reserve two lines, so that the lanes do not jump from one sentence to the next.
        header.height = header.height.max(8.0 * font_size(export));
    }
    compose_calm_figure(shown, export, &options, moment, [header, DisplayList::new(0.0, 0.0)])
}

fn calm_title(shown: &Shown) -> String {
    full_title(&algorithm_heading(shown), &shown.run.title)
}

fn calm_step_sentence(shown: &Shown, event: u32) -> String {
    if event == 0 { shown.run.title.clone() } else { telling::narrate(shown.recording(), event) }
}

fn draw_calm_header(export: &ExportOptions, (line, sentence): &(String, String)) -> DisplayList {
    match export.words {
        true => page_frame::headline(line, sentence, export.width as f32, font_size(export)),
        false => DisplayList::new(0.0, 0.0),
    }
}

/// Draws the run between a header and a footer.
fn compose_calm_figure(
    shown: &Shown,
    export: &ExportOptions,
    options: &Options,
    moment: f32,
    [header, footer]: [DisplayList; 2],
) -> DisplayList {
    let (width, height) = (export.width as f32, export.height as f32);
    let (top, run_height) = (header.height, (height - header.height - footer.height).max(MIN_RUN_HEIGHT));
    let mut input = shown.scene_input(moment, None, 1.0);
    input.selection = Selection::Nothing;
    let mut run = simple(&input, options, width, run_height);
    // The list begins with the page's background rectangles; an export has its own background.
    let background_count = run.items.iter().take_while(|item| matches!(item, DrawItem::Rect { .. })).count();
    run.items.drain(..background_count);
    let mut list = DisplayList::new(width, height);
    list.place(header, pt(0.0, 0.0));
    list.group(ItemGroup::Clip(Rect::new(0.0, top, width, run_height)), |list| list.place(run, pt(0.0, top)));
    list.place(footer, pt(0.0, top + run_height));
    list
}

impl Session {
    /// The small line and the sentence over the calm picture.
    pub fn calm_heading(&self) -> (String, String) {
        let shown = self.visible();
        let step_sentence = || calm_step_sentence(shown, shown.playback.event);
        if let Some(question) = shown.question_view() {
            if is_playhead_away_from(shown, &question) {
                return (calm_title(shown), step_sentence());
            }
            let (line, sentence) = question.heading();
            return (format!("{}: {line}", algorithm_heading(shown)), sentence.to_owned());
        }
        let goal = self.challenge_view().map(|challenge| challenge.explanation.unwrap_or(challenge.goal));
        let task = || self.beat_view().filter(|beat| !beat.is_elsewhere).map(|beat| beat.told.unwrap_or(beat.ask));
        match (goal.or_else(task), self.watch_view()) {
            (Some(sentence), _) => (algorithm_heading(shown), sentence),
            (None, Some(watched)) => (full_title(&algorithm_heading(shown), &watched.context_line), watched.sentence),
            (None, None) => (calm_title(shown), step_sentence()),
        }
    }

    /// The calm view at the playhead, with nothing of the future. Of the options, `views` and `legend` mean nothing
    /// here.
    pub fn calm_figure(&self, export: &ExportOptions) -> DisplayList {
        let (shown, width, font_px) = (self.calm_run(), export.width as f32, font_size(export));
        let mut options = self.calm_options(screen_for(export));
        let question = shown.question_view();
        // The now panel would give away the answer to a question or a lesson.
        if question.is_none() && !self.is_in_lesson() {
            add_watch_options(shown, &mut options);
        }
        let shown_question = question.filter(|question| export.words && !is_playhead_away_from(shown, question));
        let answers = shown_question.iter().flat_map(|question| &question.answers);
        let answers: Vec<(&str, bool)> = answers.map(|answer| (answer.text.as_str(), answer.happened)).collect();
        let header = draw_calm_header(export, &self.calm_heading());
        let top = header.height;
        let (moment, run_height) = (shown.playback.event as f32, (export.height as f32 - top).max(MIN_RUN_HEIGHT));
        let layout = Layout::of(&shown.scene_input(moment, None, 1.0), &options, width, run_height);
        // The answers go after the playhead, as on the page, if they fit there; else below the run.
        let answers_left =
            if layout.is_vertical() { 0.0 } else { (layout.playhead() + 1.6 * font_px).max(width - 26.0 * font_px) };
        let answers_top = if layout.is_vertical() { layout.playhead() + 2.0 * font_px } else { 0.0 };
        let boxes = page_frame::answers(&answers, width - answers_left, font_px);
        let answers_fit = width - answers_left >= 12.0 * font_px && boxes.height <= run_height - answers_top;
        let footer = page_frame::answers(if answers_fit { &[] } else { &answers }, width, font_px);
        let mut list = compose_calm_figure(shown, export, &options, moment, [header, footer]);
        if answers_fit {
            let at = pt(answers_left, top + (run_height + answers_top - boxes.height) / 2.0);
            list.place(boxes, at);
        }
        if let Some(watched) = self.watch_view().filter(|watched| export.words && !watched.introduction.is_empty()) {
            // At the start the empty diagram shows the introduction.
            let text_width = if screen_for(export) == Screen::Phone { width } else { 0.45 * width };
            list.place(
                page_frame::paragraphs(&watched.introduction, text_width, 1.1 * font_px),
                pt(0.0, top + 3.0 * font_px),
            );
        }
        list
    }

    /// The picture that the person has chosen to save: the calm view, or those of all tools.
    pub fn chosen_figure(&self, export: &ExportOptions) -> DisplayList {
        let shown = self.visible();
        if exports_calm_view(self) {
            self.calm_figure(export)
        } else {
            figure(shown, export, shown.playback.event as f32)
        }
    }
}
