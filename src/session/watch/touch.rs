//! What can be done to a process or a message that is touched while a run is watched.

use std::ops::RangeInclusive;

use crate::faults::Fault;
use crate::model::{MILLISECOND, ProcessId};
use crate::scene::draw::display_list::HitTarget;
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::input::scene_input::Selection;
use crate::scene::words::sentence;
use crate::session::lookup::messages_in_flight;
use crate::session::message::SessionMessage;
use crate::session::shown::Shown;
use crate::session::{ActMessage, LensMessage, RunMessage, SelectionMessage, SetupMessage};
use crate::sim::{Action, ProcessStatus};
use crate::trace::MessageRow;

/// Most requests that are offered at a process.
const REQUESTS: usize = 3;

/// Most processes and rules that *What if…?* lists.
const CRASHES: usize = 7;
const RULES: usize = 4;

/// Choices for what is touched.
#[derive(Clone, Debug, PartialEq)]
pub struct TouchView {
    pub name: String,
    /// State or content in a few words.
    pub about: String,
    /// Groups of choices: what clients ask, what breaks, how to look at it.
    pub groups: Vec<Vec<TouchChoice>>,
}

/// One choice.
#[derive(Clone, Debug, PartialEq)]
pub struct TouchChoice {
    pub name: String,
    pub icon: GlyphKind,
    pub message: SessionMessage,
    /// Whether the run goes on with it.
    pub acts: bool,
    /// Reason why it is impossible now.
    pub refused: Option<String>,
    /// What it would do: “2 messages on their way to B would be lost.”
    pub effect: Option<String>,
    /// The key that does the same at once, as it is shown.
    pub key: Option<String>,
    pub value: Option<RequestValue>,
}

/// Value of a request, which can be typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestValue {
    /// Place of the kind of request among those on offer.
    pub offer: u8,
    pub name: String,
    pub range: RangeInclusive<u32>,
    pub now: u32,
}

impl TouchChoice {
    /// Message that shows in the picture what this choice would hit.
    pub fn preview(&self) -> SelectionMessage {
        SelectionMessage::Preview(match &self.message {
            SessionMessage::Act(ActMessage::Action(Action::Fault(fault))) => Some(fault.clone()),
            _ => None,
        })
    }

    /// A choice that changes nothing in the run.
    pub(in crate::session) fn new(name: String, icon: GlyphKind, message: SessionMessage) -> TouchChoice {
        TouchChoice { name, icon, message, acts: false, refused: None, effect: None, key: None, value: None }
    }

    /// The run is played on after it.
    pub(in crate::session) fn going_on(self) -> TouchChoice {
        TouchChoice { acts: true, ..self }
    }

    fn with_effect(self, effect: Option<String>) -> TouchChoice {
        TouchChoice { effect, ..self }
    }
}

impl Shown {
    /// Choices for the process or the message that is selected.
    pub fn touched(&self) -> Option<TouchView> {
        match self.selection.selection {
            Selection::Process(process) => Some(self.touched_process(process)),
            Selection::Message(serial) => self.touched_message(serial),
            Selection::Link(from, to) => Some(self.touched_between(from, to)),
            _ => None,
        }
    }

    /// For a message that has arrived: the last event after which something could be done to it.
    pub fn last_on_its_way(&self, mark: HitTarget) -> Option<u32> {
        let HitTarget::Message(serial) = mark else { return None };
        let row = self.recording().message(serial).filter(|_| self.lens.process.is_none())?;
        (row.sent < row.ended && row.ended <= self.playback.event).then(|| row.ended - 1)
    }

    /// A choice that lets something happen in the run.
    pub(in crate::session) fn choice(&self, name: String, icon: GlyphKind, action: Action) -> TouchChoice {
        let refused = self.world().refusal(&action).map(|refusal| refusal.to_string());
        TouchChoice { refused, ..TouchChoice::new(name, icon, ActMessage::Action(action).into()).going_on() }
    }

    /// Adds its key to a choice. `key` is the default one; the person's own takes its place.
    fn keyed(&self, choice: TouchChoice, key: &str) -> TouchChoice {
        TouchChoice { key: Some(self.view.keymap.shown(key)), ..choice }
    }

    fn touched_process(&self, process: ProcessId) -> TouchView {
        let world = self.world();
        let status = world.host(process).map_or(ProcessStatus::Up, |host| host.status());
        let fault = |name: String, icon, key, fault| self.keyed(self.choice(name, icon, Action::Fault(fault)), key);
        let crash = || {
            let choice = fault(format!("Crash {process}"), GlyphKind::Crash, "x", Fault::Crash { process });
            choice.with_effect(self.lost_by_crash(process))
        };
        let breaks = match status {
            ProcessStatus::Crashed => {
                let back =
                    fault(format!("Let {process} come back"), GlyphKind::Recover, "r", Fault::Recover { process });
                let new_disk = world.host(process).is_some_and(|host| host.stable.is_some()).then(|| {
                    fault(format!("Give {process} a new disk"), GlyphKind::Recover, "F8", Fault::NewDisk { process })
                        .with_effect(Some(format!("{process} would come back with nothing that it has stored.")))
                });
                [back].into_iter().chain(new_disk).collect()
            }
            ProcessStatus::Paused => {
                vec![fault(format!("Let {process} go on"), GlyphKind::Resume, "r", Fault::Resume { process }), crash()]
            }
            ProcessStatus::Up => vec![
                crash(),
                fault(format!("Pause {process}"), GlyphKind::Pause, "h", Fault::Pause { process }),
                fault(
                    format!("Cut {process} off from the others"),
                    GlyphKind::IconKnife,
                    "i",
                    Fault::Isolate { group: vec![process] },
                ),
            ],
        };
        let heals = world.has_obstacles().then(|| {
            self.choice("Let all links work again".to_owned(), GlyphKind::IconRelease, Action::Fault(Fault::HealAll))
        });
        let sees = LensMessage::SeeAs(Some(process));
        let sees =
            TouchChoice::new(format!("See only what {process} knows"), GlyphKind::IconEye, SessionMessage::Lens(sees));
        let sees = self.keyed(sees, "Shift+e");
        let asks = if status == ProcessStatus::Up { self.requests_of(process) } else { Vec::new() };
        let groups = [asks, breaks.into_iter().chain(heals).collect(), vec![sees]];
        TouchView {
            name: process.to_string(),
            about: world.role(process).map_or(String::new(), |role| role.name.to_owned()),
            groups: groups.into_iter().filter(|group: &Vec<TouchChoice>| !group.is_empty()).collect(),
        }
    }

    /// What a client can ask of this process.
    pub(in crate::session) fn requests_of(&self, process: ProcessId) -> Vec<TouchChoice> {
        let world = self.world();
        let offers = world.offers_at(process).take(REQUESTS);
        let request = |(offer, kind): (u8, &crate::sim::RequestKind<&str>)| {
            let argument = kind.argument.map_or(0, |argument| argument.default);
            let mut action = self.numbered(Action::Request { process, offer, argument });
            let mut value = None;
            if let (Some(bounds), Action::Request { argument, .. }) = (kind.argument, &mut action) {
                let typed = self.selection.value.filter(|(typed_for, _)| *typed_for == offer);
                *argument = typed.map_or(*argument, |(_, typed)| typed.clamp(bounds.min, bounds.max));
                value = Some(RequestValue {
                    offer,
                    name: bounds.name.to_owned(),
                    range: bounds.min..=bounds.max,
                    now: *argument,
                });
            }
            let asked = sentence::action(&**world.algorithm(), &action);
            let here = format!(" at {process}");
            let name = sentence::capital(asked.strip_suffix(&here).unwrap_or(&asked));
            TouchChoice { value, ..self.choice(name, GlyphKind::Invoke, action) }
        };
        // Of those that would be refused one is enough, and only where no other is possible.
        let (possible, mut refused): (Vec<_>, Vec<_>) =
            offers.map(request).partition(|choice| choice.refused.is_none());
        refused.truncate(1);
        if possible.is_empty() { refused } else { possible }
    }

    /// What could have been otherwise in the whole run, in groups with a heading.
    pub fn what_if(&self) -> Vec<(&'static str, Vec<TouchChoice>)> {
        let (world, plan, card) = (self.world(), self.recording().plan(), self.run.entry.card);
        let up = ProcessId::all(plan.processes)
            .filter(|process| world.host(*process).is_some_and(|host| host.status() != ProcessStatus::Crashed));
        let crash = |process| {
            self.choice(format!("{process} crashes"), GlyphKind::Crash, Action::Fault(Fault::Crash { process }))
        };
        let next = messages_in_flight(&world).next_back().map(|message| message.id);
        let lost = next.map(|message| {
            (
                format!("the message from {} to {} is lost", message.from, message.to),
                GlyphKind::Lost,
                Fault::Drop { message },
            )
        });
        let acted = self.recording().row(self.playback.event).and_then(|row| row.at_process()).unwrap_or(ProcessId(0));
        let others = lost.into_iter().chain([
            (format!("{acted} is paused"), GlyphKind::Pause, Fault::Pause { process: acted }),
            (
                format!("{acted} is cut off from the others"),
                GlyphKind::IconKnife,
                Fault::Isolate { group: vec![acted] },
            ),
        ]);
        let others = others.map(|(name, icon, fault)| self.choice(name, icon, Action::Fault(fault)));
        let now = up.take(CRASHES).map(crash).chain(others).collect();
        let again = |name: String, icon, setting| {
            TouchChoice::new(name, icon, RunMessage::Configure(setting).into()).going_on()
        };
        let mut anew = vec![again(
            "delays and timers are drawn anew".to_owned(),
            GlyphKind::IconTurn,
            SetupMessage::Seed(plan.seed.wrapping_add(1)),
        )];
        let range = card.processes;
        if plan.processes < range.max {
            let more = SetupMessage::Processes(plan.processes + 1);
            anew.push(again("there is one process more".to_owned(), GlyphKind::IconPlus, more));
        }
        if plan.processes > range.min {
            let fewer = SetupMessage::Processes(plan.processes - 1);
            anew.push(again("there is one process less".to_owned(), GlyphKind::IconClose, fewer));
        }
        let rules = card.variants.iter().take(RULES).map(|variant| {
            let is_out = self.has_variant(variant.id);
            let name = if is_out {
                format!("with the rule “{}”", variant.rule)
            } else {
                format!("without “{}”", variant.rule)
            };
            again(name, GlyphKind::IconTurn, SetupMessage::Variant(variant.id.to_owned(), !is_out))
        });
        let all = [("From here on", now), ("From the start, if", anew), ("From the start", rules.collect())];
        all.into_iter().filter(|(_, choices): &(_, Vec<TouchChoice>)| !choices.is_empty()).collect()
    }

    /// What a crash would lose besides the memory of the process.
    fn lost_by_crash(&self, process: ProcessId) -> Option<String> {
        let world = self.world();
        let messages = messages_in_flight(&world).filter_map(|message| self.recording().message(message.serial));
        match messages.filter(|row| row.id.to == process).count() {
            0 => None,
            1 => Some(format!("1 message on its way to {process} would be lost.")),
            count => Some(format!("{count} messages on their way to {process} would be lost.")),
        }
    }

    /// Choices for the space between two processes: the network is split there.
    fn touched_between(&self, from: ProcessId, to: ProcessId) -> TouchView {
        let processes = self.recording().plan().processes;
        let (group, others): (Vec<ProcessId>, Vec<ProcessId>) =
            ProcessId::all(processes).partition(|process| *process <= from.min(to));
        let majority = [&group, &others].into_iter().find(|side| 2 * side.len() > usize::from(processes));
        let effect = match majority {
            Some(side) if side.len() > 1 => format!("Only {} are a majority.", sentence::names(side)),
            Some(side) => format!("Only {} is a majority.", sentence::names(side)),
            None => "Neither side is a majority.".to_owned(),
        };
        let name = format!("Split here: {} | {}", sentence::names(&group), sentence::names(&others));
        let split = self.choice(name, GlyphKind::IconKnife, Action::Fault(Fault::Isolate { group }));
        let cut = Action::Fault(Fault::Cut { from, to, both: true });
        let cut = self.choice(format!("Cut only {from} from {to}"), GlyphKind::IconKnife, cut);
        TouchView {
            name: format!("Between {from} and {to}"),
            about: String::new(),
            groups: vec![vec![split.with_effect(Some(effect)), self.keyed(cut, "x")]],
        }
    }

    /// Delay after which a message comes later than whatever its receiver does next. A shorter one would change nothing.
    fn later(&self, row: &MessageRow) -> Option<u64> {
        let recording = self.recording();
        let arrival = recording.row(row.ended)?;
        let next = (row.ended + 1..=recording.last()).filter_map(|event| recording.row(event));
        let next = next.into_iter().find(|other| other.process == row.id.to)?;
        Some(next.at.since(arrival.at) + MILLISECOND)
    }

    fn touched_message(&self, serial: u32) -> Option<TouchView> {
        let row = self.recording().message(serial)?;
        let message = row.id;
        let fault =
            |name: &str, icon, key, fault| self.keyed(self.choice(name.to_owned(), icon, Action::Fault(fault)), key);
        let arrives = self.choice("Let it arrive now".to_owned(), GlyphKind::IconNext, Action::Deliver { message });
        let later = self
            .later(row)
            .map(|micros| fault("Let it come later", GlyphKind::IconDelay, "l", Fault::Delay { message, micros }));
        let breaks = [
            fault("Lose it", GlyphKind::Lost, "x", Fault::Drop { message }),
            fault("Hold it back", GlyphKind::IconHold, "h", Fault::Hold { message }),
            fault("Let it come twice", GlyphKind::IconDuplicate, "u", Fault::Duplicate { message }),
        ];
        let group = [self.keyed(arrives, "Enter")].into_iter().chain(later).chain(breaks);
        let group = group.filter(|choice| choice.refused.is_none()).collect::<Vec<_>>();
        (!group.is_empty()).then(|| TouchView {
            name: format!("{} to {}", message.from, message.to),
            about: sentence::message_title(self.recording(), row),
            groups: vec![group],
        })
    }
}
