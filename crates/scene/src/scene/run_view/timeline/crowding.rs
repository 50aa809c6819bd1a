//! Fades and bends some of the arrows in a crowded diagram, so that the current step stands out.

use super::arrows::{Arrow, Ending, Relevance};
use super::events::Mark;
use crate::model::Set;
use crate::scene::draw::path::segment_distance;
use crate::scene::draw::theme::Hue;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::geometry::Geometry;
use crate::scene::run_view::options::{RunOptions, Screen};
use crate::scene::run_view::outline::Outline;
use crate::sim::{DeliveryStatus, EventKind};

/// If earlier steps have left more messages than this in flight, their arrows fade.
const MAX_BOLD_IN_FLIGHT: usize = 6;
/// Already this many of them get in the way of a step that sends messages of its own.
const MIN_IN_THE_WAY: usize = 3;
/// One kind of message on this many links, counting each direction, is an all-to-all exchange.
const MIN_LINKS_IN_EXCHANGE: usize = 12;
/// This many arrows are a tangle unless they use few links, as those of a single leader do.
const MIN_ARROWS_IN_TANGLE: usize = 18;
/// Up to this many arrows all get a name. Among more, old ones recede.
pub(crate) const MAX_SPARSE_ARROWS: usize = 8;
/// Among fewer arrows than this, two operations are easy to tell apart.
const MIN_ARROWS_IN_OVERLAP: usize = 7;
/// Among this many, the other operations are only faint lines.
const MIN_ARROWS_IN_THICK_OVERLAP: usize = 12;
/// Only this many of the most relevant arrows avoid other events.
const MAX_DETOURS: usize = 12;
/// A detour that is longer than this would be a sharp corner.
const MAX_DETOUR_FACTOR: f32 = 1.04;

pub(crate) fn fade(
    arrows: &mut [Arrow],
    input: &SceneInput<'_>,
    outline: &Outline,
    options: &RunOptions,
    geometry: &Geometry,
) {
    fade_crowd(arrows, input, options, geometry);
    fade_other_operations(arrows, input, outline, options, geometry);
}

fn fade_crowd(arrows: &mut [Arrow], input: &SceneInput<'_>, options: &RunOptions, geometry: &Geometry) {
    if options.clock.is_some() || options.screen == Screen::Card || input.incident().is_some() {
        return;
    }
    let is_waiting =
        |arrow: &Arrow| arrow.relevance == Relevance::Recent && matches!(arrow.ending, Ending::InFlight(_));
    if arrows.iter().filter(|arrow| is_waiting(arrow)).count() > MAX_BOLD_IN_FLIGHT {
        for arrow in arrows.iter_mut().filter(|arrow| arrow.relevance == Relevance::Recent) {
            if is_waiting(arrow) {
                arrow.relevance = Relevance::Idle;
            } else if input.recording.message(arrow.serial).map(|row| row.id.to) != input.acting_process() {
                arrow.relevance = Relevance::Old;
            }
        }
    }
    // A figure, a bare diagram, a question, a cut, and a log are about all of their messages.
    let is_about_step =
        options.first_event.is_none() && !options.is_bare() && options.question.is_none() && options.cuts.is_empty();
    if is_about_step && !input.recording.algorithm().is_plain_record() {
        focus_on_actor(arrows, input, options, geometry);
    }
    if yields_to_landmarks(arrows, input, options) {
        for arrow in arrows.iter_mut().filter(|arrow| arrow.ending == Ending::Head && arrow.color != Hue::Red) {
            if arrow.relevance == Relevance::Old {
                arrow.relevance = Relevance::Idle;
            }
        }
    }
    if is_busy(arrows, input, options, geometry) {
        fade_bystanders(arrows, input);
        make_way_for_new(arrows, input, options);
    }
}

/// Whether the diagram is only about the current step. Otherwise a text may refer to the fields of any message.
pub(super) fn is_watched(input: &SceneInput<'_>, options: &RunOptions, geometry: &Geometry) -> bool {
    options.figure_steps.is_empty()
        && options.question.is_none()
        && options.first_event.is_none()
        && input.incident().is_none()
        && !geometry.axis.is_magnified
}

/// Whether the diagram is about the current step, and stays there long enough to be studied.
pub(super) fn is_at_rest(input: &SceneInput<'_>, options: &RunOptions, geometry: &Geometry) -> bool {
    is_watched(input, options, geometry) && !geometry.is_live
}

/// Arrows that are at least this relevant are drawn on yellow. In a playground, new messages would only flash.
pub(crate) fn least_highlighted(input: &SceneInput<'_>, options: &RunOptions, geometry: &Geometry) -> Relevance {
    if is_at_rest(input, options, geometry) { Relevance::New } else { Relevance::Current }
}

/// Whether the diagram holds so much that it leaves out the details of the past.
pub(super) fn is_busy(arrows: &[Arrow], input: &SceneInput<'_>, options: &RunOptions, geometry: &Geometry) -> bool {
    arrows.len() > MAX_SPARSE_ARROWS && may_omit_details(input, options, geometry)
}

fn may_omit_details(input: &SceneInput<'_>, options: &RunOptions, geometry: &Geometry) -> bool {
    is_at_rest(input, options, geometry)
        && !options.is_bare()
        && options.cuts.is_empty()
        && !input.recording.algorithm().is_plain_record()
}

/// Fades the recent messages between other processes, and keeps the replies that the acting process is counting.
fn fade_bystanders(arrows: &mut [Arrow], input: &SceneInput<'_>) -> Option<()> {
    let (recording, actor) = (input.recording, input.acting_process()?);
    // The replies of one round answer requests that left together.
    let round = |serial: u32| {
        let reply = recording.message(serial).filter(|it| it.id.to == actor && it.fate == DeliveryStatus::Delivered)?;
        Some((reply.kind, recording.message(recording.row(reply.sent)?.message)?.sent))
    };
    let current = recording.row(input.event).filter(|row| !row.kind.is_fault())?.message;
    let (counted, sender) = (round(current), recording.message(current).map(|row| row.id.from));
    for arrow in arrows.iter_mut().filter(|arrow| arrow.relevance <= Relevance::Recent && arrow.color != Hue::Red) {
        let id = recording.message(arrow.serial)?.id;
        let is_ordinary = match arrow.ending {
            // A message that hasn't reached the sender yet may explain a stale answer.
            Ending::InFlight(_) => Some(id.to) != sender,
            ending => ending == Ending::Head,
        };
        if arrow.ending == Ending::Head && counted.is_some() && round(arrow.serial) == counted {
            arrow.relevance = Relevance::Recent;
        } else if is_ordinary && !arrow.is_rejection && id.to != actor && id.from != actor {
            arrow.relevance = arrow.relevance.min(Relevance::Old);
        }
    }
    Some(())
}

/// The messages that a step sends have to cross those that are in flight, so these fade unless they explain the step.
fn make_way_for_new(arrows: &mut [Arrow], input: &SceneInput<'_>, options: &RunOptions) -> Option<()> {
    let (recording, actor) = (input.recording, input.acting_process()?);
    arrows.iter().find(|arrow| arrow.relevance == Relevance::New)?;
    let is_waiting = |arrow: &Arrow| {
        matches!(arrow.ending, Ending::InFlight(_))
            && (Relevance::Old..=Relevance::Story).contains(&arrow.relevance)
            && arrow.color != Hue::Red
    };
    if arrows.iter().filter(|arrow| is_waiting(arrow)).count() < MIN_IN_THE_WAY {
        return None;
    }
    for arrow in arrows.iter_mut().filter(|arrow| is_waiting(arrow)) {
        let row = recording.message(arrow.serial)?;
        // The other messages of the story are the delayed ones, which the text is often about.
        if arrow.relevance < Relevance::Story || options.landmarks.has_event(row.sent) {
            arrow.relevance = if row.id.to == actor { Relevance::Old } else { Relevance::Idle };
        }
    }
    Some(())
}

/// Fades the operations that overlap with the one that this step belongs to, because their arrows look the same.
fn fade_other_operations(
    arrows: &mut [Arrow],
    input: &SceneInput<'_>,
    outline: &Outline,
    options: &RunOptions,
    geometry: &Geometry,
) -> Option<()> {
    if arrows.len() < MIN_ARROWS_IN_OVERLAP || !may_omit_details(input, options, geometry) {
        return None;
    }
    // A routine step only inherits the operation of the step before it.
    let scope = |event: u32| {
        outline.step(event).filter(|step| !step.is_routine).map(|step| &*step.phases.scope).filter(|it| !it.is_empty())
    };
    let own = &*outline.drawn_phases(input.event).scope;
    let rows = arrows.iter().filter_map(|arrow| input.recording.message(arrow.serial));
    let start = rows.map(|row| row.sent).filter(|sent| scope(*sent) == Some(own)).min()?;
    let faded = if arrows.len() >= MIN_ARROWS_IN_THICK_OVERLAP { Relevance::Background } else { Relevance::Idle };
    for arrow in arrows.iter_mut().filter(|arrow| arrow.relevance <= Relevance::Recent && is_uneventful(arrow)) {
        let row = input.recording.message(arrow.serial)?;
        // A message that its link has lost has ended already, but that mustn't show yet.
        let is_in_flight = matches!(arrow.ending, Ending::InFlight(_));
        let overlaps = is_in_flight || row.ended > start;
        // One that is about to reach the acting process, such as a rival's ACCEPT, keeps its head.
        let faded = if is_in_flight && Some(row.id.to) == input.acting_process() { Relevance::Idle } else { faded };
        if overlaps && scope(row.sent).is_some_and(|other| other != own) && !options.landmarks.has_event(row.sent) {
            arrow.relevance = arrow.relevance.min(faded);
        }
    }
    Some(())
}

/// Whether a message is neither lost, forged, nor a rejection.
fn is_uneventful(arrow: &Arrow) -> bool {
    matches!(arrow.ending, Ending::Head | Ending::InFlight(_)) && arrow.color != Hue::Red && !arrow.is_rejection
}

/// Whether routine messages and labels would distract from a landmark that is in view.
pub(crate) fn yields_to_landmarks(arrows: &[Arrow], input: &SceneInput<'_>, options: &RunOptions) -> bool {
    arrows.len() > MAX_SPARSE_ARROWS && options.landmarks.kept_at(input.event).next().is_some()
}

/// In a tangle, brings out the recent messages of the acting process. In an all-to-all exchange, those are the ones
/// that it is collecting.
fn focus_on_actor(
    arrows: &mut [Arrow],
    input: &SceneInput<'_>,
    options: &RunOptions,
    geometry: &Geometry,
) -> Option<()> {
    let (recording, actor) = (input.recording, input.acting_process());
    let delivery = recording.row(input.event).filter(|row| row.kind == EventKind::Deliver);
    let link_count = |kind: Option<u16>| {
        let rows = arrows.iter().filter_map(|arrow| recording.message(arrow.serial));
        let links = rows.filter(|row| kind.is_none_or(|kind| kind == row.kind)).map(|row| (row.id.from, row.id.to));
        links.collect::<Set<_>>().len()
    };
    let current = delivery.and_then(|row| recording.message(row.message)).map(|row| row.kind);
    let links_in_star = 2 * usize::from(input.process_count() - 1);
    // An axis that is to scale shows many arrows on purpose.
    let has_too_many = geometry.axis.shift.is_none() && arrows.len() >= MIN_ARROWS_IN_TANGLE;
    // An exchange that has only begun already uses more links than a leader would.
    let is_exchange = |links: usize| links >= MIN_LINKS_IN_EXCHANGE || has_too_many && links > links_in_star;
    let collected = current.filter(|kind| is_exchange(link_count(Some(*kind))));
    if collected.is_some() || has_too_many && link_count(None) > links_in_star.min(MIN_LINKS_IN_EXCHANGE) {
        let is_thick = arrows.len() >= 2 * MIN_ARROWS_IN_TANGLE;
        // A message that was forged or lost on its way stays as it is. So does a rejection, if there is room.
        let is_ordinary = |arrow: &Arrow| {
            let is_carried = matches!(arrow.ending, Ending::Head | Ending::InFlight(_))
                || recording.message(arrow.serial).is_some_and(|row| row.fate == DeliveryStatus::ReceiverDown);
            arrow.color != Hue::Red && (is_thick || !arrow.is_rejection) && is_carried
        };
        for arrow in arrows.iter_mut().filter(|arrow| arrow.relevance <= Relevance::Story && is_ordinary(arrow)) {
            let row = recording.message(arrow.serial)?;
            let is_own = actor.is_none_or(|actor| row.id.to == actor || row.id.from == actor && collected.is_none());
            let is_past = arrow.relevance < Relevance::Recent && !matches!(arrow.ending, Ending::InFlight(_));
            if arrow.relevance == Relevance::Story {
                // A landmark's callout already says what it sent.
                if is_thick && !is_own && options.landmarks.has_event(row.sent) {
                    arrow.relevance = Relevance::Old;
                }
            } else if !is_own || is_thick && is_past {
                arrow.relevance = Relevance::Background;
            }
        }
    }
    Some(())
}

/// Bends an arrow around the event of a third process, which would seem to pass the message on.
pub(crate) fn bend_around_events(arrows: &mut [Arrow], marks: &[Mark], input: &SceneInput<'_>, geometry: &Geometry) {
    // In a playground, the most relevant arrows change too quickly.
    let (scale, count) = (geometry.sizes.scale, if geometry.is_live { 0 } else { MAX_DETOURS });
    for arrow in arrows
        .iter_mut()
        .rev()
        .take(count)
        .filter(|arrow| arrow.ending == Ending::Head && arrow.relevance > Relevance::Background)
    {
        let Some(id) = input.recording.message(arrow.serial).map(|row| row.id) else { continue };
        let is_in_the_way = |mark: &&Mark| {
            segment_distance(mark.at, arrow.from, arrow.tip) < mark.radius(scale) + 2.0 * scale
                && input
                    .recording
                    .row(mark.event)
                    .is_some_and(|row| !row.kind.is_fault() && ![id.from, id.to].contains(&row.process))
        };
        arrow.detour = marks.iter().rfind(is_in_the_way).and_then(|mark| {
            let aside = (arrow.tip - arrow.from).unit().perp() * (mark.radius(scale) + 7.0 * scale);
            let span = geometry.along(arrow.from)..geometry.along(arrow.tip);
            [mark.at - aside, mark.at + aside].into_iter().find(|corner| {
                let length = arrow.from.distance(*corner) + corner.distance(arrow.tip);
                length < MAX_DETOUR_FACTOR * arrow.from.distance(arrow.tip)
                    && span.contains(&geometry.along(*corner))
                    && marks.iter().all(|other| other.at.distance(*corner) > other.radius(scale) + 5.0 * scale)
            })
        });
    }
}
