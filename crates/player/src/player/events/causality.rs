//! Causality of a run, as the page shows it: stamps, causes and effects of an event,
//! cuts, possible global states, and the events that caused a violation.

use std::cell::Cell;
use std::rc::Rc;

use crate::causality::{CutLattice, Frontier, ProcessEvent};
use crate::model::ProcessId;
use crate::model::late_code::Slot;
use crate::player::Player;
use crate::player::cache::Cache;
use crate::player::events::cut::{cut_at, cut_at_state, drag_cut, is_on_event_card, move_cut_handle};
use crate::player::events::slide::{slide_event_by, slide_event_to};
use crate::player::lookup::alarm_steps;
use crate::player::message::{CausalityMessage, Panel};
use crate::player::shown::Shown;
use crate::recorded::LogicalClock;
use crate::scene::draw::display_list::HitTarget;
use crate::scene::input::causal_overlay::{CausalCone, CausalOverlay};
use crate::scene::input::moved_event::MovedEvent;
use crate::scene::input::scene_input::Selection;
use crate::scene::input::timestamps::own_stamp;
use crate::scene::words::sentence;
use crate::sim::{EventKind, PropertyStatus};
use crate::verdicts::lab_findings::lab_run;

type Marks = fn(&Shown) -> CausalOverlay;

thread_local! {
    /// Pinning an event and making a cut both wait for the tools, so the page downloads the code for these marks with them.
    static MARKS: Cell<Option<Marks>> = const { Cell::new(if cfg!(feature = "parts") { None } else { Some(Shown::causal_marks) }) };
}

/// Enables the marks of pairs, cuts, and moved events. The code is linked into the part that calls this function.
pub(crate) fn enable_causal_marks() {
    MARKS.install(Some(Shown::causal_marks));
}

/// Most processes for which vectors and matrices are written out. Nobody would read longer ones.
const MAX_VECTOR_LEN: u16 = 10;
/// Most global states in the lattice.
const MAX_STATES: u32 = 600;
/// Most events that an explanation lists: the last ones.
const MAX_EXPLAINING_EVENTS: usize = 30;

/// Choices about causality: the pinned event, the cut and the moved event.
#[derive(Clone, Debug, Default)]
pub struct CausalityState {
    /// The event that others are compared with.
    pub pinned: Option<u32>,
    /// A cut through the run that is being judged.
    pub cut: Option<Frontier>,
    /// The cut is drawn as close to this event as it can be.
    pub cut_anchor: u32,
    /// The event that is drawn at another position on its lane, and the event that blocks it from moving further.
    pub slide: Option<(MovedEvent, Option<u32>)>,
    /// Index of the opened property in the algorithm's list.
    pub explained: Option<u8>,
}

/// Number of an event to jump to, and its sentence.
pub type EventLink = (u32, String);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CutView {
    pub frontier: String,
    pub consistent: bool,
    pub sentence: String,
    /// Send and receipt of a message that makes the cut inconsistent.
    pub torn: Vec<EventLink>,
    /// Messages in transit in this global state: where each was sent, and its name.
    pub channels: Vec<EventLink>,
    /// The process whose handle the keys and buttons move.
    pub handled: ProcessId,
}

/// Causal relations of the focused event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CausalityView {
    pub event: u32,
    pub stamps: Vec<(&'static str, String)>,
    pub sentence: String,
    pub causes: Vec<EventLink>,
    pub effects: Vec<EventLink>,
    pub pinned: Option<u32>,
    pub cut: Option<CutView>,
    /// Sentence about the event that is drawn elsewhere.
    pub slide: Option<String>,
}

/// The global states that the run could have gone through.
#[derive(Clone, Debug, Default)]
pub struct StatesView {
    /// Event of the first global state: 0, unless there are too many since the start.
    pub from: u32,
    pub lattice: CutLattice,
    /// Lattice indices of the cuts that the run went through.
    pub path: Vec<usize>,
    /// Lattice indices of the cuts at which a safety property is violated.
    pub broken: Vec<usize>,
    pub sentences: Vec<String>,
}

/// Global states, keyed by playhead, branch and length of the recording.
pub(crate) type StatesCache = Cache<(u32, usize, u32), StatesView>;

/// Explanation of a violated property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WhyView {
    pub property: String,
    pub sentence: String,
    pub events: Vec<EventLink>,
}

impl Shown {
    /// The event that is looked at: the selected one, or else the one at the playhead.
    pub(crate) fn focused_event(&self) -> u32 {
        match self.selection.selection {
            Selection::Event(event) => event.min(self.recording().last()),
            _ => self.playback.event,
        }
    }

    pub(super) fn event_link(&self, point: ProcessEvent) -> EventLink {
        (point.event, sentence::event(self.recording(), point.event))
    }

    /// Causal marks of the diagram while the pointer is on `hover`. They are cached for one event.
    pub fn causal_overlay_for(&self, hover: Option<HitTarget>) -> Option<Rc<CausalOverlay>> {
        let overlay = self.causal_overlay();
        let focus = match hover {
            Some(HitTarget::Event(event)) => event.min(self.recording().last()),
            // The page asks for the cone that it draws.
            _ if self.view.looks.cone && self.drawer.is_none() => self.focused_event(),
            _ => return overlay,
        };
        Some(self.caches.cone_overlay.get_or_compute((focus, self.recording().len()), || {
            let cone = Some(CausalCone::of(self.recording(), focus));
            CausalOverlay { cone, ..overlay.as_deref().cloned().unwrap_or_default() }
        }))
    }

    /// Causal marks of the diagram without the cone. None of them follows the pointer.
    pub(crate) fn causal_overlay(&self) -> Option<Rc<CausalOverlay>> {
        if self.causality.pinned.is_none() && self.causality.cut.is_none() && self.causality.slide.is_none() {
            return None;
        }
        let key = (self.focused_event(), self.recording().len());
        let marks = MARKS.get()?;
        Some(self.caches.causal_overlay.get_or_compute(key, || marks(self)))
    }

    fn causal_marks(&self) -> CausalOverlay {
        CausalOverlay {
            cone: None,
            pair: self.pair_overlay().map(Rc::new),
            cut: self.cut_overlay().map(Rc::new),
            slide: self.event_slide(),
        }
    }

    pub fn causality(&self) -> CausalityView {
        let (recording, event) = (self.recording(), self.focused_event());
        let order = recording.causal_order();
        let pinned = self.causality.pinned.filter(|pinned| *pinned < order.len());
        let mut view = CausalityView { event, pinned, cut: self.cut_view(), ..Default::default() };
        view.slide = self.causal_overlay().and_then(|overlay| Some(overlay.slide.as_ref()?.sentence.clone()));
        view.sentence = self.relations_sentence(event);
        let Some(point) = order.point(event) else { return view };
        let past = order.past(point);
        let vector = order.vector(&past);
        view.causes =
            [order.before(point), order.cause(point)].into_iter().flatten().map(|at| self.event_link(at)).collect();
        view.causes.dedup();
        let mut effects: Vec<ProcessEvent> =
            order.after(point).into_iter().chain(order.receipts(point).take(8)).collect();
        effects.dedup();
        view.effects = effects.into_iter().map(|at| self.event_link(at)).collect();
        if order.is_counted(point) {
            let clock = |event, process| recording.clock(event, process).0;
            let lamport = recording.row(event).map_or(0, |row| row.lamport);
            let lamport = self.drawn_stamp(event, LogicalClock::Lamport).unwrap_or_else(|| lamport.to_string());
            view.stamps.push(("Lamport", format!("({lamport}, {})", self.names().of(point.process))));
            if order.processes() <= MAX_VECTOR_LEN {
                view.stamps.push((
                    "vector",
                    self.drawn_stamp(event, LogicalClock::Vector).unwrap_or_else(|| vector.to_string()),
                ));
                let known_past_of = |process| order.nth_of(process, past.of(process)).map(|last| order.past(last));
                let empty_cut = Frontier(vec![0; past.0.len()]);
                let row = |process| order.vector(known_past_of(process).as_ref().unwrap_or(&empty_cut)).to_string();
                let rows: Vec<String> = ProcessId::all(order.processes()).map(row).collect();
                view.stamps
                    .push(("matrix", self.drawn_stamp(event, LogicalClock::Matrix).unwrap_or_else(|| rows.join(" "))));
            }
            view.stamps.push(("hybrid", order.hybrid(point, clock).to_string()));
            // An algorithm that implements a clock overrides the computed stamp, even if it counts differently or
            // wrongly.
            if let Some((clock, own)) = own_stamp(recording, event) {
                let shown = view.stamps.iter_mut().find(|(name, _)| name.eq_ignore_ascii_case(clock.name()));
                shown.into_iter().for_each(|(_, stamp)| stamp.clone_from(&own));
            }
        }
        view.stamps.push(("physical", recording.clock(event, point.process).to_string()));
        view
    }

    /// How many events are in the causal past and future of this one, and how many are concurrent with it.
    pub(super) fn relations_sentence(&self, event: u32) -> String {
        let recording = self.recording();
        let order = recording.causal_order();
        let total_events = order.vector(&order.frontier_at(recording.last())).total();
        let Some(point) = order.point(event) else {
            let influenced_count = total_events - order.vector(&recording.influence(event)).total();
            return match event {
                0 => "The start event gives every process its initial state and has no cause. After that, each \
                      process numbers its own events, starting from 1."
                    .to_owned(),
                _ => format!(
                    "This event doesn't belong to any process. It may have influenced {}.",
                    event_count_text(influenced_count)
                ),
            };
        };
        let own = u32::from(order.is_counted(point));
        let past_count = order.vector(&order.past(point)).total() - own;
        let future_count = total_events - order.vector(&order.future(point)).total() - own;
        format!(
            "In the run as recorded so far, this event has {} in its causal past and {} in its causal future, and it is concurrent with {}.",
            event_count_text(past_count),
            event_count_text(future_count),
            event_count_text(total_events - past_count - future_count - own)
        )
    }

    /// The global states up to the playhead.
    pub fn states(&self) -> Rc<StatesView> {
        let key = (self.playback.event, self.run.branch, self.recording().len());
        self.caches.global_states.get_or_compute(key, || self.compute_global_states())
    }

    fn compute_global_states(&self) -> StatesView {
        let recording = self.recording();
        let order = recording.causal_order();
        let end = order.frontier_at(self.playback.event);
        let lattice_since = |event: u32| {
            let begin = order.frontier_at(event);
            // Each event leads to another state, at least.
            let fits = end.size() - begin.size() < MAX_STATES;
            fits.then(|| order.lattice(&begin, &end, MAX_STATES as usize)).filter(|lattice| !lattice.exceeded)
        };
        // A later start gives fewer states: bisect for the earliest start whose lattice fits the limit.
        let (mut from, mut fitting_start) = (recording.first(), self.playback.event);
        if lattice_since(from).is_none() {
            while from < fitting_start {
                let middle = from + (fitting_start - from) / 2;
                match lattice_since(middle) {
                    Some(_) => fitting_start = middle,
                    None => from = middle + 1,
                }
            }
        }
        let lattice = lattice_since(from).unwrap_or_default();
        let states = recording.states_of(&lattice);
        let path: Vec<usize> =
            (from..=self.playback.event).filter_map(|event| lattice.find(&order.frontier_at(event))).collect();
        let broken: Vec<usize> =
            (0..states.len()).filter(|cut_index| !states[*cut_index].violations().is_empty()).collect();
        let begin = match from {
            0 => "From the initial state".to_owned(),
            _ => format!(
                "The whole run has more than {MAX_STATES} global states, so only part of it is shown. From step \
                 {from}"
            ),
        };
        let orders = match lattice.order_counts().last().copied().unwrap_or(1) {
            1 => "in only one order".to_owned(),
            u64::MAX => "in a huge number of orders that no process could tell apart".to_owned(),
            orders => format!("in {orders} orders that no process could tell apart"),
        };
        let count = match lattice.len() {
            1 => "one global state".to_owned(),
            count => format!("{count} global states"),
        };
        let mut sentences = vec![format!(
            "{begin} to step {}, the run could have passed through {count}. Its events could have happened \
             {orders}.",
            self.playback.event
        )];
        let statuses: Vec<Vec<PropertyStatus>> = states.iter().map(|state| state.property_statuses()).collect();
        for (index, info) in recording.algorithm().properties().iter().enumerate() {
            let is_safety = matches!(info.kind, crate::sim::PropertyKind::Always);
            let holds = |cut_index: usize| match statuses[cut_index].get(index) {
                Some(PropertyStatus::Broken { .. }) => is_safety,
                Some(PropertyStatus::Reached) => !is_safety,
                _ => false,
            };
            let Some(first_cut) = lattice.possibly(holds) else { continue };
            let word = if is_safety { "is violated" } else { "becomes true" };
            let is_definite = lattice.definitely(holds).is_ok();
            let verdict = if is_definite { "in every order (definitely)" } else { "in some orders (possibly)" };
            let event_count = lattice.cuts[first_cut].size() - lattice.cuts[0].size();
            sentences.push(format!(
                "“{}” {word} {verdict}. The earliest this can happen is after {}.",
                info.name,
                event_count_text(event_count)
            ));
        }
        StatesView { from, lattice, path, broken, sentences }
    }

    /// For each safety property that is violated by now, the events that brought it about.
    pub fn violation_causes(&self) -> Vec<WhyView> {
        let recording = self.recording();
        let world = self.world();
        let order = recording.causal_order();
        let explain = |violated: &crate::sim::FirstViolation| {
            let needed = recording.minimal_violating_cut(violated.event, violated.property);
            let is_inside = |point: ProcessEvent| order.number_in_lane(point) <= needed.of(point.process);
            let is_relevant = |event: u32| {
                let Some(row) = recording.row(event) else { return false };
                match order.point(event) {
                    Some(point) => is_inside(point) && (row.is_interesting() || row.kind == EventKind::Request),
                    // What was done to messages and links counts when it could have made a difference.
                    None => {
                        event > 0 && row.kind.is_fault() && {
                            let future = recording.influence(event);
                            needed.0.iter().zip(&future.0).any(|(needed, before)| needed > before)
                        }
                    }
                }
            };
            let mut chosen: Vec<u32> = Vec::new();
            for event in (1..=violated.event).rev().filter(|event| is_relevant(*event)).take(MAX_EXPLAINING_EVENTS / 2)
            {
                chosen.push(event);
                // How it came to matter: the messages from there to the violation.
                if let (Some(from), Some(to)) = (order.point(event), order.point(violated.event)) {
                    let hops = order.path(from, to).unwrap_or_default();
                    chosen.extend(hops.iter().flat_map(|hop| [hop.sent.event, hop.received.event]));
                }
            }
            chosen.push(violated.event);
            let listed = (1..=violated.event).filter(|event| chosen.contains(event)).collect::<Vec<u32>>();
            let listed = &listed[listed.len().saturating_sub(MAX_EXPLAINING_EVENTS)..];
            let [needed_count, total_count] =
                [&needed, &order.frontier_at(violated.event)].map(|cut| order.vector(cut).total());
            let name =
                recording.algorithm().properties().get(usize::from(violated.property)).map_or("", |info| info.name);
            let (violation_text, step) =
                (sentence::with_full_stop(violated.violation.sentence.clone()), violated.event);
            let needed_text = match total_count {
                1 => format!("There is only one event up to step {step}, and the violation depends on it."),
                _ => format!(
                    "The violation depends on {needed_count} of the {total_count} events up to step {step}. No other \
                     event is needed to cause it."
                ),
            };
            let sentence = format!("{violation_text} {needed_text}");
            let events = listed.iter().map(|event| (*event, sentence::event(recording, *event))).collect();
            WhyView { property: name.to_owned(), sentence, events }
        };
        world.violations().iter().map(explain).collect()
    }

    /// The events that the diagram highlights for the opened property.
    pub fn explained_events(&self) -> Rc<Vec<u32>> {
        if let Some(lab) = lab_run(self.recording()).filter(|_| self.lens.viewpoint().is_none()) {
            return Rc::new(alarm_steps(self.recording(), lab));
        }
        let violation = self.causality.explained.filter(|_| self.lens.viewpoint().is_none()).and_then(|property| {
            match self.world().property_status(property) {
                PropertyStatus::Broken { event, .. } => Some((event, property)),
                _ => None,
            }
        });
        let Some((event, property)) = violation else { return Rc::default() };
        let key = (self.run.branch, self.recording().len(), event, property);
        self.caches.evidence.get_or_compute(key, || {
            let mut evidence = self.recording().evidence(event, property);
            if let Some(incident) = self.incident() {
                // The last step of a liveness violation only ends the run, or says that its loop repeats.
                let is_blameless = incident.focus(incident.end) != Some(incident.end);
                let blameless_end = is_blameless.then_some(incident.end);
                evidence.retain(|event| !incident.idle.contains(event) && Some(*event) != blameless_end);
            }
            evidence
        })
    }
}

pub(crate) fn update_causality(player: &mut Player, message: CausalityMessage) {
    if let CausalityMessage::Show(shown) = message {
        player.view.looks.causality = shown;
        return;
    }
    if message == CausalityMessage::Cone {
        // On the page, this opens Causality, which always shows the causal past and future.
        player.view.looks.cone = !player.view.looks.cone || player.drawer.is_some();
        player.feedback.spoken = match player.view.looks.cone {
            true => player.causality().sentence,
            false => "The causal past and future now appear only when you hover over an event.".to_owned(),
        };
        return;
    }

    let event = player.focused_event();
    match message {
        CausalityMessage::Pin => {
            player.causality.pinned = if player.causality.pinned == Some(event) { None } else { Some(event) }
        }
        CausalityMessage::CutHere if is_on_event_card(player) => {
            let cut = player.recording().causal_order().frontier_at(event);
            cut_at_state(player, cut);
        }
        CausalityMessage::CutHere => {
            let point = player.recording().causal_order().point(event);
            let process = point.map_or(ProcessId(0), |point| point.process);
            let nth = player.recording().causal_order().frontier_at(event).of(process);
            cut_at(player, process, nth);
        }
        CausalityMessage::Widen | CausalityMessage::Narrow => {
            let order = player.recording().causal_order();
            let cut = player.causality.cut.clone().unwrap_or_else(|| order.frontier_at(player.playback.event));
            let should_widen = message == CausalityMessage::Widen;
            let cut =
                if should_widen { order.smallest_consistent_above(&cut) } else { order.largest_consistent_below(&cut) };
            drop(order);
            player.causality.cut = Some(cut);
        }
        CausalityMessage::NoCut => player.causality.cut = None,
        CausalityMessage::Cut(process, nth) => drag_cut(player, process, nth),
        CausalityMessage::Handle(by) => move_cut_handle(player, by),
        CausalityMessage::Slide(by) => slide_event_by(player, by),
        CausalityMessage::SlideTo(event, place) => slide_event_to(player, event, place),
        CausalityMessage::NoSlide => player.causality.slide = None,
        CausalityMessage::State(place) => {
            if let Some(cut) = player.states().lattice.cuts.get(place as usize).cloned() {
                cut_at_state(player, cut);
                player.view.panel = Panel::None;
            }
        }
        CausalityMessage::Cone
        | CausalityMessage::Show(_)
        | CausalityMessage::Explain(_)
        | CausalityMessage::ExplainNext => {}
    }
    player.caches.causal_overlay.clear();
}

fn event_count_text(count: u32) -> String {
    match count {
        0 => "no events".to_owned(),
        1 => "1 event".to_owned(),
        more => format!("{more} events"),
    }
}

/// Events that explain a violation, keyed by branch, its length, violating event and property.
pub(crate) type EvidenceCache = Cache<(usize, u32, u32, u8), Vec<u32>>;
