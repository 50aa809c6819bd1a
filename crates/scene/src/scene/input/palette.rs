//! The colors of messages. Kinds get them in order of appearance, and a reply has the color of its request.

use orrery_core::internal::compact_sort;

use crate::model::{MessageFamily, MessageKind, ReplyVerdict};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::SceneInput;
use crate::sim::EventKind;
use crate::trace::{MessageRow, Recording};

/// Magenta is kept for rejections, and red for faults.
const HUES: [Hue; 4] = [Hue::Blue, Hue::Green, Hue::Amber, Hue::Slate];
/// The order of appearance is taken from this many messages. Kinds that appear later are colored by their index.
const MAX_READ: u32 = 2_000;
/// A reply's request is looked for among this many earlier messages.
const MAX_REQUEST_AGE: u32 = 64;

#[derive(Clone, Copy)]
struct KindStyle {
    /// The kind whose color this one has, which is usually itself.
    colored_like: usize,
    is_reply: bool,
    is_rejection: bool,
    /// Whether it gets a color when it first appears, which a reply usually doesn't.
    takes_color: bool,
    is_heartbeat: bool,
    hue: Option<Hue>,
    /// How many earlier kinds have the same color. It's known once the kind has appeared.
    repeat: Option<usize>,
}

/// How many of the kinds that have appeared have this color.
fn count_shapes(kinds: &[KindStyle], hue: Option<Hue>) -> usize {
    kinds.iter().filter(|style| style.repeat.is_some() && kinds[style.colored_like].hue == hue).count()
}

#[derive(Clone)]
pub struct Palette<'a> {
    recording: &'a Recording,
    kinds: Vec<KindStyle>,
}

impl<'a> Palette<'a> {
    /// The colors of the messages that have been sent by now.
    pub fn of(input: &SceneInput<'a>) -> Palette<'a> {
        Palette::up_to(input.recording, input.event, None)
    }

    /// The colors for a picture that also shows the future. Those of earlier messages are the same as in [`Palette::of`].
    pub fn of_run(recording: &'a Recording) -> Palette<'a> {
        Palette::up_to(recording, recording.last(), None)
    }

    /// The colors of two forks, each up to its event. A kind of message has the same color in both.
    pub(crate) fn of_forks([(one, event), other]: [(&'a Recording, u32); 2]) -> [Palette<'a>; 2] {
        let first = Palette::up_to(one, event, Some(other));
        let second = Palette { recording: other.0, kinds: first.kinds.clone() };
        [first, second]
    }

    /// The colors of two whole runs, which may be of different algorithms. Kinds with the same name have the same color.
    pub fn of_compared(runs: [&'a Recording; 2]) -> [Palette<'a>; 2] {
        let [first, mut second] = runs.map(Palette::of_run);
        let hue_in_first = |kind: &MessageKind<&str>| {
            let index = runs[0].algorithm().kinds().iter().position(|other| other.name == kind.name)?;
            first.kinds[index].hue
        };
        let shared: Vec<Option<Hue>> = runs[1].algorithm().kinds().iter().map(hue_in_first).collect();
        // The second run's other kinds take the colors that are left, beginning with those that the first doesn't use.
        let mut free: Vec<Hue> = HUES.into_iter().filter(|hue| !shared.contains(&Some(*hue))).collect();
        compact_sort(&mut free, |hue| (*hue == Hue::Slate, first.kinds.iter().any(|style| style.hue == Some(*hue))));
        let mut free = free.into_iter();
        for (style, shared) in second.kinds.iter_mut().zip(shared) {
            let is_colored = style.hue.is_some_and(|hue| hue != Hue::Slate);
            style.hue = shared.or_else(|| if is_colored { free.next() } else { None }).or(style.hue);
        }
        [first, second]
    }

    fn up_to(recording: &'a Recording, event: u32, fork: Option<(&'a Recording, u32)>) -> Palette<'a> {
        let algorithm = recording.algorithm();
        let style = |(index, kind): (usize, &MessageKind<&str>)| {
            let label = algorithm.view_spec().message(kind.name);
            let like =
                label.and_then(|label| algorithm.kinds().iter().position(|other| other.name == label.colored_like));
            let is_reply = label.map_or(kind.family == MessageFamily::Answer, |label| label.is_reply);
            KindStyle {
                colored_like: like.unwrap_or(index),
                is_reply,
                is_rejection: label.is_some_and(|label| label.is_rejection),
                takes_color: !is_reply || like == Some(index),
                is_heartbeat: label.is_some_and(|label| label.is_heartbeat),
                hue: (kind.layer > 0 && label.is_none()).then_some(Hue::Slate),
                repeat: None,
            }
        };
        let mut kinds: Vec<KindStyle> = algorithm.kinds().iter().enumerate().map(style).collect();
        // Each text of a record is a kind. A color that stood for several unrelated texts would only mislead.
        if algorithm.recorded().is_some() && kinds.len() > HUES.len() {
            kinds.iter_mut().for_each(|style| style.hue = Some(Hue::Blue));
        }
        // Heartbeats stay in the background, unless they are all that the algorithm sends.
        if kinds.iter().any(|style| !style.is_heartbeat && !style.is_reply && style.hue.is_none()) {
            let requests = kinds.iter_mut().filter(|style| style.is_heartbeat && !style.is_reply);
            requests.for_each(|style| style.hue = Some(Hue::Slate));
        }
        let mut colored = 0;
        let sent = |(run, last): (&'a Recording, u32)| {
            run.sent_between(0, last).take(MAX_READ as usize).filter_map(|serial| run.message(serial))
        };
        for row in [(recording, event)].into_iter().chain(fork).flat_map(sent) {
            let own = usize::from(row.kind);
            let Some(index) = kinds.get(own).filter(|it| !it.is_rejection).map(|it| it.colored_like) else { continue };
            if kinds[index].hue.is_none() && kinds[index].takes_color {
                kinds[index].hue = Some(HUES[colored % HUES.len()]);
                colored += 1;
            }
            if kinds[own].repeat.is_none() && kinds[own].takes_color && !kinds[own].is_heartbeat {
                kinds[own].repeat = Some(count_shapes(&kinds, kinds[index].hue));
            }
        }
        Palette { recording, kinds }
    }

    fn style(&self, row: &MessageRow) -> Option<&KindStyle> {
        self.kinds.get(usize::from(row.kind))
    }

    pub fn is_reply(&self, row: &MessageRow) -> bool {
        self.style(row).is_some_and(|style| style.is_reply)
    }

    pub(crate) fn is_rejection(&self, row: &MessageRow) -> bool {
        row.sign == Some(ReplyVerdict::No) || self.style(row).is_some_and(|style| style.is_rejection)
    }

    /// Whether the message is a heartbeat or the reply to one.
    pub fn is_heartbeat(&self, row: &MessageRow) -> bool {
        let is_heartbeat = |row: &MessageRow| self.style(row).is_some_and(|style| style.is_heartbeat);
        is_heartbeat(row) || self.is_reply(row) && self.request_of(row).is_some_and(is_heartbeat)
    }

    /// Whether the message only confirms a heartbeat.
    pub fn is_idle_reply(&self, row: &MessageRow) -> bool {
        self.is_reply(row) && !self.is_rejection(row) && self.is_heartbeat(row)
    }

    pub fn hue(&self, row: &MessageRow) -> Hue {
        let own = |row: &MessageRow| {
            let index = self.style(row)?.colored_like;
            let style = &self.kinds[index];
            style.hue.or(style.takes_color.then_some(HUES[index % HUES.len()]))
        };
        match self.is_rejection(row) {
            true => Hue::Magenta,
            false => own(row).or_else(|| own(self.request_of(row)?)).unwrap_or(Hue::Slate),
        }
    }

    /// How many other kinds got this message's color first. Network gives each of them another shape.
    pub(crate) fn repeat(&self, row: &MessageRow) -> usize {
        let Some(style) =
            self.style(row).filter(|it| !it.is_heartbeat && self.recording.algorithm().recorded().is_none())
        else {
            return 0;
        };
        match style.repeat {
            Some(repeat) => repeat,
            None if style.is_reply => self.kinds[style.colored_like].repeat.unwrap_or(0),
            // This kind first appeared after all those that were read.
            None => count_shapes(&self.kinds, Some(self.hue(row))),
        }
    }

    pub fn tone(&self, row: &MessageRow) -> Tone {
        Tone::Hue(self.hue(row))
    }

    /// The request that this message answers, possibly after other steps, if it goes back to that request's sender.
    pub(crate) fn answered_by(&self, reply: &MessageRow) -> Option<&'a MessageRow> {
        if !self.is_reply(reply) {
            return None;
        }
        self.request_of(reply).filter(|request| request.id.from == reply.id.to)
    }

    /// The message that a reply answers: the one just handled, or else the latest one in the other direction.
    fn request_of(&self, reply: &MessageRow) -> Option<&'a MessageRow> {
        let sending = self.recording.row(reply.sent)?;
        let handled = (sending.kind == EventKind::Deliver).then_some(sending.message);
        let earlier = (sending.first_sent.saturating_sub(MAX_REQUEST_AGE)..sending.first_sent).rev();
        let requests = || {
            handled
                .into_iter()
                .chain(earlier.clone())
                .filter_map(|serial| self.recording.message(serial))
                .filter(|row| !self.is_reply(row))
        };
        let is_direct = |request: &&MessageRow| {
            request.id.from == reply.id.to && request.id.to == reply.id.from && request.ended <= reply.sent
        };
        requests().find(is_direct).or_else(|| requests().find(|request| request.ended == reply.sent))
    }
}
