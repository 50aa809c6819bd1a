//! The headline of a playground, which is about the latest narrated event.
//!
//! At a narrated event, the clock holds until the sentence has been read. The sentence then stays until there is
//! another, and the heading says when it was true.

use crate::player::Player;
use crate::scene::run_view::news::Subject;
use crate::scene::words::moves::is_wait;
use crate::sim::play::playground_plan;

use super::clock::is_quiet;
use super::experiment;
use super::pace::{EASE_MICROS, hold_micros, speed, usual_speed};
use crate::model::words::counted;
use crate::model::{ProcessId, RoleStyle, SECOND};
use crate::player::run::playback::Stop;
use crate::player::run_page::heading::lines::{Brief, split_explanation};
use crate::player::run_page::heading::live;
use crate::player::run_page::heading::live::{live_text, violated_property};
use crate::player::run_page::heading::narration::{annotated_text, is_violated_at, what_if_text};
use crate::player::run_page::picture::outline::outline_up_to;
use crate::player::run_page::story::story;
use crate::player::shown::Shown;
use crate::player::state::live::{EventLabel, Experiment, Told};
use crate::sim::{EventKind, EventRow, Plan, World, flags};

/// At the usual speed, events with the same label hold the clock at most once in this many real microseconds of running.
const REPEAT_MICROS: u64 = 8 * SECOND;
/// A summary of the load doesn't hold the clock, so it waits until the headline has been up for this long.
const SUMMARY_MICROS: u64 = 2_500_000;
/// After a jump, the headline tells the latest narrated event among this many events.
const LOOKBACK: u32 = 300;

/// What is being played: the question of a story, or else a free run.
pub fn title(shown: &Shown) -> String {
    let section = shown.playground_section();
    match experiment::current_question(shown) {
        Some(question) => question,
        // Without experiments, it's up to the user to answer the playground's question.
        None if section.experiments.is_empty() && !section.question.is_empty() => section.question.clone(),
        None => format!("Free run with {}", counted(shown.recording().plan().processes.into(), "process", "processes")),
    }
}

/// The sentence, and the rest of its explanation.
pub fn text(shown: &Shown) -> (String, String) {
    latest(shown).map_or_else(|| opening(shown), |told| (told.headline.clone(), told.detail.clone()))
}

/// What the heading shows beside the sentence.
pub fn brief(shown: &Shown) -> Brief {
    let is_at_rest = shown.playback.event > 0 && is_quiet(shown) && violated_property(shown).is_none();
    let event = latest(shown).map_or_else(|| start(shown), |told| told.event);
    Brief { is_at_rest: is_at_rest && story(shown).is_none(), ..Brief::about(shown, event) }
}

/// The sentence in the headline, even if it no longer describes the picture.
fn latest(shown: &Shown) -> Option<&Told> {
    told(shown).or(shown.live.as_ref()?.outdated.as_ref())
}

pub fn told(shown: &Shown) -> Option<&Told> {
    shown.live.as_ref()?.told.as_ref()
}

/// Whether a later event has happened than the one that the headline is about.
pub(crate) fn is_resting(shown: &Shown) -> bool {
    told(shown).map_or(start(shown), |told| told.event) < shown.playback.event
}

/// Whether a screen reader should announce the headline. It does so when a sentence is new, but not when it's dated.
pub fn is_news(shown: &Shown) -> bool {
    told(shown).is_some() || shown.playback.event == start(shown) || !shown.playback.playing
}

/// The event at which the run opens.
fn start(shown: &Shown) -> u32 {
    story(shown).map(|story| story.start).filter(|start| *start <= shown.playback.event).unwrap_or(0)
}

/// The words before the first key step: the situation of a story, or the setting of a free run.
fn opening(shown: &Shown) -> (String, String) {
    let section = shown.playground_section();
    let situation = match experiment::current(shown).filter(|_| story(shown).is_some()) {
        Some(experiment) => &experiment.scenario.situation,
        None if has_usual_settings(shown) => &section.setting,
        None => "",
    };
    let text = [situation, shown.card().purpose].into_iter().find(|text| !text.is_empty());
    split_explanation(text.unwrap_or("Nothing has happened yet."), false)
}

/// Whether the run has the rules and the parameters that the playground's setting describes.
fn has_usual_settings(shown: &Shown) -> bool {
    let plan = shown.recording().plan();
    let usual = playground_plan(&**shown.recording().algorithm(), Plan::new(shown.card()));
    plan.variants.is_empty() && plan.parameters == usual.parameters
}

/// Updates the headline for the event that the clock has just played. Returns whether that event is narrated.
pub(super) fn follow_event(player: &mut Player) -> bool {
    let event = player.playback.event;
    let Some(row) = player.recording().row(event).copied() else { return false };
    if told(player).is_some_and(|told| is_ended_by(told, &row, &player.world())) {
        date_headline(player);
    }
    if !should_tell(player, event, &row) {
        return false;
    }
    tell(player, event);
    hold(player);
    true
}

/// Keeps a sentence that no longer describes the picture, but stops marking its process.
fn date_headline(player: &mut Player) {
    let Some(live) = &mut player.live else { return };
    if let Some(told) = live.told.take() {
        live.outdated = Some(told);
    }
}

/// Whether this later event changes something that the sentence may describe.
fn is_ended_by(told: &Told, row: &EventRow, now: &World) -> bool {
    let is_watched = |process: &ProcessId| match told.subject {
        Subject::Step | Subject::Process(_) => told.process == Some(*process),
        Subject::System => true,
        Subject::Period => false,
    };
    let has_changed = |process: ProcessId| {
        // Comparing digests is much quicker than writing out a long history.
        let digest = |world: &World| Some(world.host(process)?.state.as_ref()?.digest());
        digest(&told.world) != digest(now)
            && (told.world.role(process) != now.role(process)
                || told.world.variables(process) != now.variables(process))
    };
    row.kind.is_injected_fault() || row.at_process().filter(is_watched).is_some_and(has_changed)
}

fn should_tell(shown: &Shown, event: u32, row: &EventRow) -> bool {
    let Some(live) = &shown.live else { return false };
    if is_violated_at(shown, event) {
        return true;
    }
    if let Some(story) = story(shown) {
        return story.has_step(event);
    }
    let holds = &shown.playback.holds;

    // A run that comes to rest ends on a sentence.
    let outline = outline_up_to(shown, event, event);
    let Some(news) = outline.news(event) else { return live.told.is_none() && is_quiet(shown) };
    if news.subject == Subject::Period {
        return live.told.is_none() || holds.running_time >= holds.told_at + SUMMARY_MICROS;
    }
    let is_elected = row.has(flags::ROLE) && matches!(row.role, RoleStyle::Leader | RoleStyle::Coordinator);
    if news.is_urgent() || is_elected || shown.playback.stop == Some(Stop::NextKeyStep) || is_quiet(shown) {
        return true;
    }

    // Someone who speeds the run up wants to be interrupted less often.
    let interval = REPEAT_MICROS * (speed(shown) / usual_speed(shown.recording())).max(1);
    let label = label_of(shown, row);
    !holds.latest.iter().any(|(other, at)| *other == label && holds.running_time < at + interval)
}

fn label_of(shown: &Shown, row: &EventRow) -> EventLabel {
    EventLabel {
        kind: row.kind,
        message: shown.recording().message(row.message).map(|message| message.kind),
        new_role: row.has(flags::ROLE).then_some(row.role),
        mark: row.mark,
    }
}

/// Stops the clock for as long as it takes to read the headline.
pub(crate) fn hold(player: &mut Player) {
    if told(player).is_some_and(|told| told.subject == Subject::Period) {
        return;
    }
    let event = player.playback.event;
    let micros = hold_micros(player, &text(player).0);
    let label = player.recording().row(event).map(|row| label_of(player, row));
    let is_move = player.recording().row(event).is_some_and(|row| row.has(flags::USER));
    let holds = &mut player.playback.holds;
    holds.left = micros;
    holds.ramp = EASE_MICROS;
    // Whatever follows a move is worth telling again.
    holds.latest.retain(|(other, _)| !is_move && Some(*other) != label);
    holds.latest.extend(label.map(|label| (label, holds.running_time)));
}

/// Puts this event into the headline. The start has the opening instead.
pub(super) fn tell(player: &mut Player, event: u32) {
    let told = (event != 0 && event != start(player)).then(|| sentence(player, event));
    if let Some(live) = &mut player.live {
        live.told = told;
        live.outdated = None;
    }
    player.playback.holds.told_at = player.playback.holds.running_time;
}

/// Finds the headline after the playhead has jumped: the latest narrated event, if its sentence is still true.
pub(super) fn tell_latest(player: &mut Player) {
    let now = player.playback.event;
    let news = latest_news(player, now);
    tell(player, news.unwrap_or(0));
    let world = player.world();
    let is_ended =
        |told: &Told| player.recording().rows(told.event + 1, now).any(|(_, row)| is_ended_by(told, row, &world));
    match told(player).map(is_ended) {
        Some(false) => {}
        Some(true) if player.playback.playing => date_headline(player),
        None if player.playback.playing && news.is_some() => {}
        // A picture that stands still should have the sentence that belongs to it.
        _ => tell(player, now),
    }
}

/// The latest event up to this one that deserves a headline, if there is a recent one.
pub(crate) fn latest_news(shown: &Shown, event: u32) -> Option<u32> {
    if let Some(story) = story(shown) {
        return Some(story.step_before(event + 1));
    }
    (event.saturating_sub(LOOKBACK)..=event).rfind(|event| live::is_news(shown, *event))
}

fn sentence(shown: &Shown, event: u32) -> Told {
    let recording = shown.recording();
    let world = recording.world_at(event);
    if let Some(experiment) = experiment::scripted(shown).filter(|experiment| experiment.ends_at == event) {
        let headline = experiment.scenario.ending.clone();
        let detail = ending_detail(shown, experiment);
        return Told { event, headline, detail, subject: Subject::System, process: None, world };
    }

    if let Some((headline, detail)) = what_if_text(shown, event) {
        let process = recording.row(event).and_then(EventRow::at_process);
        return Told { event, headline, detail, subject: Subject::Step, process, world };
    }

    // A wait has no words of its own, so it's told as the step before it.
    let step = (0..=event).rfind(|event| !is_wait(recording, *event)).unwrap_or(event);
    let row = recording.row(step);
    let (mut headline, mut detail) = live_text(shown, step);
    let mut subject = outline_up_to(shown, step, step).news(step).map_or(Subject::Step, |news| news.subject);

    if let Some(experiment) = experiment::scripted(shown).filter(|it| step <= it.ends_at) {
        (headline, detail) = annotated_text(shown, &experiment.scenario, step);
        subject = Subject::Step;
    } else if let Some(row) = row.filter(|row| row.kind == EventKind::Deliver)
        && world.host(row.peer).is_some_and(|host| host.state.is_none())
    {
        let sender = shown.names().of(row.peer).to_string();
        if headline == shown.narration(step).headline {
            detail = format!("{sender} sent this message before it crashed. {detail}").trim_end().to_owned();
        }
    }
    let process = match subject {
        Subject::Step => row.and_then(EventRow::at_process),
        Subject::Process(process) => Some(process),
        Subject::System | Subject::Period => None,
    };
    Told { event, headline, detail, subject, process, world }
}

/// The explanation of an experiment's ending: what the scenario says about that step, or else the step itself.
fn ending_detail(shown: &Shown, experiment: &Experiment) -> String {
    let scenario = &experiment.scenario;
    if let Some(annotation) = scenario.annotation_at(experiment.ends_at) {
        return annotation.to_owned();
    }
    if scenario.opens_as_charts {
        return scenario.look.clone();
    }
    let step = shown.narration(experiment.ends_at);
    let is_routine = outline_up_to(shown, experiment.ends_at, experiment.ends_at).is_routine(experiment.ends_at);
    if is_routine || step.headline == scenario.ending { String::new() } else { step.headline }
}
