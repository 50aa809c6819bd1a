//! Transition system of the simulator's worlds.
//!
//! The parts of a state's fingerprint are computed again only where a step has changed them, which shared pointers
//! tell.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use super::budget::{Budget, BudgetItem};
use super::choice::{HandlerTrigger, ReplayStep, SearchChoice};
use super::memo::Memo;
use super::query::{SchedulingMode, SearchGoal, SearchQuery};
use super::state::{NamedMessage, SearchState, StoredState};
use super::transition_system::{Prediction, PropertyInState, TransitionSystem};
use crate::model::{Digest, ProcessId, digest_of};
use crate::sim::{
    DeliveryStatus, Effect, LayeredEffect, LivenessProgress, PendingEvent, PropertyKind, PropertyStatus, Step, World,
};

/// Transition system that begins with one world.
pub struct WorldSystem {
    start: Rc<SearchState>,
    pub(super) question: SearchQuery,
    /// Shortest delay of a message in microseconds, where time matters.
    pub(super) least: u64,
    pub(super) fifo: bool,
    pub(super) step: Step,
    /// Whether a timer was set and the budget allows none to fire.
    pub(super) unfired: Cell<bool>,
    /// Reason, for each goal, why the property may wait for ever as the assumptions allow, where that was seen.
    pub(super) waits: RefCell<Vec<Option<String>>>,
    /// Cache for the current state: whether each choice leaves the observers alone.
    quiet: (Option<Rc<SearchState>>, Vec<(SearchChoice, bool)>),
    pub(super) memo: Memo,
}

impl WorldSystem {
    pub fn new(world: World, question: SearchQuery) -> WorldSystem {
        let network = &world.plan().network;
        let (fifo, least) = (network.fifo, network.delay.bounds().0);
        let all = ProcessId::all(world.plan().processes);
        let processes = all.map(|process| world.process_fingerprint(process)).collect();
        let surroundings = world.surroundings_fingerprint();
        let (budget, letters) = (question.budget, Vec::new());
        let start = Rc::new(SearchState { world, budget, processes, letters, surroundings });
        let (step, unfired, quiet) = (Step::default(), Cell::new(false), (None, Vec::new()));
        let waits = RefCell::new(vec![None; question.goals.len()]);
        let mut worlds =
            WorldSystem { start, question, least, fifo, step, unfired, waits, quiet, memo: Memo::default() };
        let letters = worlds.named(letters_of(&worlds.start.world, 0).collect());
        if let Some(start) = Rc::get_mut(&mut worlds.start) {
            start.letters = letters;
        }
        worlds
    }

    pub fn start(&self) -> Rc<SearchState> {
        self.start.clone()
    }

    /// Applies these steps. Returns whether all of them could happen.
    pub(super) fn apply_steps(&mut self, world: &mut World, moves: &[ReplayStep]) -> bool {
        moves.iter().all(|next| next.apply(world, &mut self.step))
    }

    /// Notes why a liveness property waits, if no message in flight could end the wait.
    fn note_wait(&self, goal: usize, node: &SearchState, why: String) {
        if node.letters.is_empty()
            && let Some(known) = self.waits.borrow_mut().get_mut(goal)
        {
            known.get_or_insert(why);
        }
    }

    /// Whether this choice leaves the observers alone.
    fn is_quiet(&mut self, node: &Rc<SearchState>, choice: SearchChoice) -> bool {
        if !self.quiet.0.as_ref().is_some_and(|known| Rc::ptr_eq(known, node)) {
            self.quiet = (Some(node.clone()), Vec::new());
        }
        if let Some((_, quiet)) = self.quiet.1.iter().find(|(known, _)| *known == choice) {
            return *quiet;
        }
        // To tell them again what they know already changes nothing here, but would after something else.
        let unseen = self.after(node, choice).is_some_and(|next| next.surroundings == node.surroundings);
        let tells = |layered: &LayeredEffect| matches!(layered.effect, Effect::Indicate { .. });
        let quiet = unseen && !self.step.effects.list.iter().any(tells);
        self.quiet.1.push((choice, quiet));
        quiet
    }

    /// Messages in flight after the last step. Those whose fate it decided are left out.
    fn letters_after(&self, from: &SearchState, world: &World) -> Vec<NamedMessage> {
        let Step { fates, forged, .. } = &self.step;
        let mut letters: Vec<NamedMessage> = Vec::with_capacity(from.letters.len() + 4);
        if fates.is_empty() {
            letters.extend(&from.letters);
        } else {
            let sealed = |letter: &NamedMessage| {
                fates.iter().any(|(serial, fate)| *serial == letter.serial && *fate != DeliveryStatus::InFlight)
            };
            letters.extend(from.letters.iter().filter(|letter| !sealed(letter)));
        }
        for (serial, ..) in forged {
            if let Some(letter) = letters.iter_mut().find(|letter| letter.serial == *serial)
                && let Some(message) = world.message(letter.id)
            {
                letter.print = message.fingerprint();
            }
        }
        if world.serials() > from.world.serials() {
            letters.extend(letters_of(world, from.world.serials()));
        }
        letters
    }

    /// Names the messages by their content. Equal messages are one choice, except at different places of a link that
    /// keeps order.
    fn named(&self, mut letters: Vec<NamedMessage>) -> Vec<NamedMessage> {
        for place in 0..letters.len() {
            let letter = letters[place];
            letters[place].name =
                self.name(&letter, || letters[..place].iter().filter(|other| other.shares_link(&letter)).count());
        }
        letters
    }

    /// Name of a message. `ahead` counts those before it on its link.
    pub(super) fn name(&self, letter: &NamedMessage, ahead: impl FnOnce() -> usize) -> u64 {
        if self.fifo { digest_of(&(letter.print, ahead() as u64)) } else { letter.print }
    }

    /// Fingerprint of the messages in flight. Equal ones count once each, or once in all where they can arrive again.
    fn letters_fingerprint(&self, letters: &[NamedMessage]) -> u64 {
        let is_repeated = |place: usize| {
            self.question.repeats && letters[..place].iter().any(|other| other.name == letters[place].name)
        };
        fingerprint_of_names((0..letters.len()).filter(|place| !is_repeated(*place)).map(|place| letters[place].name))
    }

    /// Fingerprint of a state from its parts.
    pub(super) fn joined(mut processes: Digest, surroundings: u64, budget: Budget, pending: u64) -> u64 {
        [surroundings, digest_of(&budget), pending].into_iter().for_each(|part| processes.mix(part));
        processes.value()
    }
}

/// Fingerprint of messages by their names, in any order.
pub(super) fn fingerprint_of_names(names: impl Iterator<Item = u64>) -> u64 {
    let (sum, count) = names.fold((0u64, 0u64), |(sum, count), name| (sum.wrapping_add(name), count + 1));
    sum ^ count.rotate_right(8)
}

/// Process at which a message arrives or a timer fires.
pub(super) fn receiver(node: &SearchState, choice: SearchChoice) -> Option<ProcessId> {
    match choice {
        SearchChoice::Run(HandlerTrigger::Deliver(name)) => {
            node.letters.iter().find(|letter| letter.name == name).map(|letter| letter.id.to)
        }
        SearchChoice::Run(HandlerTrigger::Fire { process, .. }) => Some(process),
        _ => None,
    }
}

/// Messages in flight from this serial on, in the order of sending.
fn letters_of(world: &World, from: u32) -> impl Iterator<Item = NamedMessage> {
    let mut letters: Vec<NamedMessage> = Vec::new();
    for pending in world.pending() {
        if let PendingEvent::Message(message) = &pending.what
            && message.serial >= from
        {
            let print = message.fingerprint();
            let letter = NamedMessage { print, name: print, serial: message.serial, id: message.id };
            let place = letters.partition_point(|other| other.serial < letter.serial);
            letters.insert(place, letter);
        }
    }
    letters.into_iter()
}

impl TransitionSystem for WorldSystem {
    type State = Rc<SearchState>;
    type Choice = SearchChoice;
    type Kept = StoredState;

    fn starts(&mut self) -> Vec<Rc<SearchState>> {
        vec![self.start.clone()]
    }

    /// Fingerprint of a state. Symmetry reduction applies only when no crash is left in the budget: a process that
    /// crashes in the middle of a handler has sent only to processes with lower names.
    fn fingerprint(&self, node: &Rc<SearchState>) -> u64 {
        if let Some(symmetry) = &self.question.symmetry
            && !node.budget.allows(BudgetItem::Crashes)
        {
            return symmetry.fingerprint(node, &self.question, self.fifo);
        }
        let mut digest = Digest::new();
        node.processes.iter().for_each(|&process| digest.mix(process));
        let pending = match self.question.pace {
            SchedulingMode::Free => self.letters_fingerprint(&node.letters),
            SchedulingMode::Clock => node.world.time_fingerprint(),
        };
        Self::joined(digest, node.surroundings, node.budget, pending)
    }

    /// Only where all goals are about safety: the others are judged by the whole world.
    fn predict(&mut self, node: &Rc<SearchState>, choice: SearchChoice) -> Option<Prediction<StoredState>> {
        let properties = node.world.algorithm().properties();
        let mut goals = self.question.goals.iter().filter_map(|(property, _)| properties.get(usize::from(*property)));
        if goals.any(|property| property.kind != PropertyKind::Always) {
            return None;
        }
        let fingerprint = self.memoized_fingerprint(node, choice)?;
        Some(Prediction { fingerprint, kept: StoredState::After(node.clone(), choice) })
    }

    fn choices(&mut self, node: &Rc<SearchState>, choices: &mut Vec<SearchChoice>) {
        self.handlers(node, choices);
        self.faults(node, choices);
    }

    fn after(&mut self, node: &Rc<SearchState>, choice: SearchChoice) -> Option<Rc<SearchState>> {
        let moves = self.moves(node, choice)?;
        let mut world = node.world.clone();
        if !self.apply_steps(&mut world, &moves) {
            return None;
        }
        let mut processes = node.processes.clone();
        let everywhere = world.uses_randomness() != node.world.uses_randomness();
        for (place, (now, before)) in world.hosts().iter().zip(node.world.hosts()).enumerate() {
            if everywhere || !Rc::ptr_eq(now, before) {
                processes[place] = world.process_fingerprint(ProcessId(place as u16));
            }
        }
        let surroundings = world.surroundings_fingerprint();
        let changes = processes != node.processes || surroundings != node.surroundings;
        let sends = world.serials() > node.world.serials();
        if self.question.elide
            && !changes
            && !sends
            && !self.fifo
            && self.question.pace == SchedulingMode::Free
            && matches!(choice, SearchChoice::Run(_))
        {
            return None;
        }
        // Of several moves only the last step is at hand.
        let letters = match moves.len() {
            1 => self.letters_after(node, &world),
            _ => letters_of(&world, 0).collect(),
        };
        let letters = self.named(letters);
        let budget = choice.costs(self.question.pace).fold(node.budget, Budget::spent);
        let next = Rc::new(SearchState { world, budget, processes, letters, surroundings });
        self.memoize(node, choice, &next);
        Some(next)
    }

    /// Whether two choices commute. Choices at different processes do, unless both tell the observers something or both
    /// take the last of a budget. Where messages stay in flight the answer is always `false`, because searches without
    /// sleep sets find more states there.
    fn commute(&mut self, node: &Rc<SearchState>, one: SearchChoice, other: SearchChoice) -> bool {
        let (Some(here), Some(there)) = (receiver(node, one), receiver(node, other)) else { return false };
        let fires = |choice| matches!(choice, SearchChoice::Run(HandlerTrigger::Fire { .. }));
        let enough = !(fires(one) && fires(other)) || node.budget.of(BudgetItem::Timers) > 1;
        self.question.pace == SchedulingMode::Free
            && !self.question.repeats
            && here != there
            && enough
            && (self.is_quiet(node, one) || self.is_quiet(node, other))
    }

    fn properties(&self) -> usize {
        self.question.goals.len()
    }

    fn judge(&self, place: usize, node: &Rc<SearchState>) -> PropertyInState {
        let (property, goal) = self.question.goals[place];
        let world = &node.world;
        let kind = world.algorithm().properties().get(usize::from(property)).map(|info| info.kind);
        match (goal, kind) {
            (_, None) => PropertyInState::Holds,
            (SearchGoal::Violation, Some(PropertyKind::Always)) => {
                let broken = world.has_violated(property);
                if broken { PropertyInState::Found } else { PropertyInState::Holds }
            }
            (SearchGoal::Witness, Some(PropertyKind::Always)) => PropertyInState::Holds,
            (SearchGoal::Violation, Some(_)) => match self.question.pace {
                SchedulingMode::Free => match world.progress(property) {
                    Some(LivenessProgress::NotYet(_)) => PropertyInState::Open,
                    Some(LivenessProgress::Blocked(why)) => {
                        self.note_wait(place, node, why);
                        PropertyInState::Holds
                    }
                    _ => PropertyInState::Holds,
                },
                SchedulingMode::Clock => match world.property_status_without_excuse(property) {
                    PropertyStatus::Broken { .. } => PropertyInState::Found,
                    PropertyStatus::Blocked(why) => {
                        self.note_wait(place, node, why);
                        PropertyInState::Holds
                    }
                    _ => PropertyInState::Holds,
                },
            },
            (SearchGoal::Witness, Some(_)) => match world.progress(property) {
                Some(LivenessProgress::Reached) => PropertyInState::Found,
                _ => PropertyInState::Holds,
            },
        }
    }

    /// Whether fairness requires the choice. Faults and requests need not happen.
    fn must(&self, choice: SearchChoice) -> bool {
        matches!(
            choice,
            SearchChoice::Run(HandlerTrigger::Clock | HandlerTrigger::Deliver(_) | HandlerTrigger::Fire { .. })
        )
    }

    /// Whether the run has ended. It has not while a timer is armed, whatever the budget says.
    fn ends(&self, node: &Rc<SearchState>) -> bool {
        let world = &node.world;
        let armed = world.hosts().iter().any(|host| host.state.is_some() && !host.timers.is_empty());
        self.question.pace == SchedulingMode::Free && !armed && !world.has_obstacles()
    }

    fn keep(&self, from: Option<(&Rc<SearchState>, SearchChoice)>, state: Rc<SearchState>) -> StoredState {
        match from {
            None => StoredState::Whole(state),
            Some((from, choice)) => StoredState::After(from.clone(), choice),
        }
    }

    fn wake(&mut self, kept: &StoredState) -> Rc<SearchState> {
        match kept {
            StoredState::Whole(node) => node.clone(),
            StoredState::After(from, choice) => self.after(from, *choice).unwrap_or_else(|| from.clone()),
        }
    }

    /// Rough size of a stored state, in bytes. It shares the state before it with its siblings, of which there are
    /// about four.
    fn kept_bytes(&self) -> usize {
        size_of::<StoredState>() + 512 + 24 * usize::from(self.start.world.plan().processes)
    }
}
