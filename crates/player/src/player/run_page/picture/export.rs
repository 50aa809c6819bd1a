//! Exports the run view as a picture, with its narration and the answers to its question.

use super::marks::{OwnerMarks, picture_options};
use crate::player::Player;
use crate::player::run_page::heading::narration::WatchView;
use crate::scene::run_view::alone::remove_background;
use crate::scene::run_view::heading::heading;
use crate::scene::run_view::options::{RunOptions, Screen};

use crate::document::full_title;
use crate::player::questions::view::QuestionView;
use crate::player::run_page::heading::lines::Heading;
use crate::player::run_page::panels::export::ExportOptions;
use crate::player::run_page::picture::figure::MAX_PHONE_WIDTH;
use crate::player::run_page::picture::marks::is_playhead_away_from;
use crate::player::run_page::picture::outline::outline_at;
use crate::player::run_page::picture::timeline::timeline_with_tools;
use crate::player::run_page::playground::clock::live_clock;
use crate::player::run_page::playground::headline;
use crate::player::shown::Shown;
use crate::scene::draw::display_list::{DisplayList, ItemGroup};
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::theme::Theme;
use crate::scene::input::scene_input::Selection;
use crate::scene::overview::page_frame;
use crate::scene::run_view::options::Picture;

/// Least height of the run between header and footer, px.
const MIN_RUN_HEIGHT: f32 = 120.0;
/// Fraction of a step in which its message travels.
const TRAVEL_FRACTION: f32 = 0.4;

/// The title, the headline, and the second line above a picture.
pub type Lines = [String; 3];

pub fn screen_for(export: &ExportOptions) -> Screen {
    match export.colours() {
        _ if export.width as f32 <= MAX_PHONE_WIDTH && export.height > export.width => Screen::Phone,
        Theme::Projector => Screen::Room,
        Theme::Light | Theme::Dark => Screen::Laptop,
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

/// Name of the algorithm, with the number of its rules that this run disables.
pub(crate) fn algorithm_heading(shown: &Shown) -> String {
    with_disabled_rules(shown, shown.card().name)
}

/// The note about rules comes last, or else the subject would read as the name of a disabled rule.
pub fn figure_title(shown: &Shown, subject: &str) -> String {
    with_disabled_rules(shown, &full_title(shown.card().name, subject))
}

fn with_disabled_rules(shown: &Shown, name: &str) -> String {
    match shown.run.entry.card.variants.iter().filter(|variant| shown.has_variant(variant.id)).count() {
        0 => name.to_owned(),
        1 => format!("{name} (with a rule disabled)"),
        rule_count => format!("{name} (with {rule_count} rules disabled)"),
    }
}

/// Timing of the step after the event `from`, on the page and in films; `progress` goes from 0 to 1. First the
/// message travels while the diagram stands still, then the diagram scrolls. Returns the moment to draw, in events,
/// and the fraction of the scroll that remains.
pub fn step_timing(from: f32, progress: f32) -> (f32, f32) {
    let ease = |fraction: f32| fraction * fraction * (3.0 - 2.0 * fraction);
    match progress < TRAVEL_FRACTION {
        true => (from + ease(progress / TRAVEL_FRACTION).min(0.999), 0.0),
        false => (from + 1.0, 1.0 - ease((progress - TRAVEL_FRACTION) / (1.0 - TRAVEL_FRACTION))),
    }
}

/// A frame of a video of the run view. `moment` counts events, and may lie between two.
pub fn film_frame(shown: &Shown, export: &ExportOptions, moment: f32) -> DisplayList {
    let (moment, scroll_lag) = step_timing(moment.floor(), moment.fract());
    let options = RunOptions { screen: screen_for(export), scroll_lag, ..RunOptions::default() };
    let options = with_chosen_parts(shown, export, options);
    compose(shown, export, &options, moment, (&step_heading(shown, moment as u32), DisplayList::new(0.0, 0.0)))
}

/// Leaves out the state table and the legend if the export form says so.
pub fn with_chosen_parts(shown: &Shown, export: &ExportOptions, options: RunOptions) -> RunOptions {
    RunOptions { hides_table: shown.view.exports_tools_view, hides_legend: !export.legend, ..options }
}

fn step_heading(shown: &Shown, event: u32) -> Lines {
    let title = figure_title(shown, &shown.subject());
    if event == 0 {
        return [title, shown.subject(), String::new()];
    }
    let step = shown.narration(event);
    [title, step.headline, step.reason]
}

/// Draws the run between its heading and a footer.
fn compose(
    shown: &Shown,
    export: &ExportOptions,
    options: &RunOptions,
    moment: f32,
    (texts, footer): (&Lines, DisplayList),
) -> DisplayList {
    let (width, height) = (export.width as f32, export.height as f32);
    let names = shown.bold_names();
    let header = match export.words {
        true => heading(texts.each_ref().map(String::as_str), &names, options.screen, width),
        false => DisplayList::new(0.0, 0.0),
    };
    let (top, run_height) = (header.height, (height - header.height - footer.height).max(MIN_RUN_HEIGHT));
    let mut run = run_picture(shown, options, moment, (width, run_height));
    if export.clear {
        remove_background(&mut run);
    }
    let mut list = DisplayList::new(width, height);
    list.place(header, pt(0.0, 0.0));
    list.group(ItemGroup::Clip(Rect::new(0.0, top, width, run_height)), |list| list.place(run, pt(0.0, top)));
    list.place(footer, pt(0.0, top + run_height));
    list
}

/// The run's picture at a moment, without anything that only works on the screen.
pub fn run_picture(shown: &Shown, options: &RunOptions, moment: f32, size: (f32, f32)) -> DisplayList {
    let mut input = shown.scene_input(moment, None, 1.0);
    input.selection = Selection::Nothing;
    let draw = if shown.picture() == Picture::Timeline { timeline_with_tools } else { Shown::draw_picture };
    let options = RunOptions { is_exported: true, ..options.clone() };
    draw(shown, &input, &outline_at(shown, input.event), &options, size).list
}

/// What the page says above the picture right now. `view` is the watched run, and a `task` takes its place.
pub fn current_heading(player: &Player, task: Option<String>, view: Option<WatchView>) -> Lines {
    let shown = player.visible();
    if let Some(question) = shown.question_view() {
        if is_playhead_away_from(shown, &question) {
            return step_heading(shown, shown.playback.event);
        }
        let (line, sentence) = question.heading();
        return [algorithm_heading(shown), sentence.to_owned(), line.to_owned()];
    }
    if shown.is_live() {
        let heading = Heading::of_playground(shown);
        return [figure_title(shown, &headline::title(shown)), heading.headline.clone(), heading.second_line()];
    }
    match (task, view) {
        (Some(sentence), _) => [algorithm_heading(shown), sentence, String::new()],
        (None, Some(view)) => {
            let heading = Heading::of_run(player, &view);
            // Away from the page, a picture needs its run's title too.
            let subject = shown.subject();
            let title =
                if view.context_line == subject { subject } else { format!("{subject} · {}", view.context_line) };
            [figure_title(shown, &title), heading.headline.clone(), heading.second_line()]
        }
        (None, None) => step_heading(shown, shown.playback.event),
    }
}

/// The run view at the current step, with nothing of the future. The options `views` and `legend` have no effect.
pub fn step_figure(player: &Player, export: &ExportOptions) -> DisplayList {
    let options = picture_options(player, screen_for(export), OwnerMarks::default());
    run_figure(player, export, &options, &current_heading(player, None, player.watched_run()))
}

/// The current step under its heading, and above the answers to its question.
pub fn run_figure(player: &Player, export: &ExportOptions, options: &RunOptions, heading: &Lines) -> DisplayList {
    let shown = player.calm_run();
    let question = shown.question_view().filter(|question| export.words && !is_playhead_away_from(shown, question));
    let answers = question.iter().flat_map(|question| &question.answers);
    let answers: Vec<(&str, bool)> = answers.map(|answer| (answer.text.as_str(), answer.happened)).collect();
    let font_size = if options.screen == Screen::Room { 22.0 } else { 13.0 };
    let footer = page_frame::answers(&answers, export.width as f32, font_size);
    // With its clock, a playground marks the process that its headline is about, instead of the latest step.
    let options = RunOptions { clock: shown.is_live().then(|| live_clock(shown)), ..options.clone() };
    compose(shown, export, &options, shown.playback.event as f32, (heading, footer))
}
