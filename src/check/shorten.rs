//! Shortening of a counterexample: replays it without the clock and leaves out every step that is not needed.

use std::rc::Rc;

use super::choice::{HandlerTrigger, ReplayStep, SearchChoice};
use super::state::{NamedMessage, SearchState};
use super::transition_system::{PropertyInState, TransitionSystem};
use super::world_system::WorldSystem;
use crate::model::{ProcessId, digest_of};
use crate::sim::{Action, EventKind, Pending, PendingEvent, World, flags};

/// Choice with the link over which its message comes.
#[derive(Clone, Copy)]
pub(super) struct PlacedChoice {
    pub choice: SearchChoice,
    link: Option<(ProcessId, ProcessId)>,
}

fn link_of(letter: &NamedMessage) -> (ProcessId, ProcessId) {
    (letter.id.from, letter.id.to)
}

fn is_about(choice: SearchChoice, letter: &NamedMessage) -> bool {
    matches!(choice, SearchChoice::Run(HandlerTrigger::Deliver(name)) | SearchChoice::Drop(name) if name == letter.name)
}

impl WorldSystem {
    /// Translates a replay into choices of this search, as far as there are such. Where every message may be late,
    /// pauses and cuts are not needed; but where links keep order, losses are, because they make way for later
    /// messages.
    pub(super) fn followed(&mut self, start: &World, moves: &[ReplayStep]) -> Vec<PlacedChoice> {
        let (mut world, mut node, mut way) = (start.clone(), self.start(), Vec::new());
        for next in moves {
            let before = world.clone();
            if !next.apply(&mut world, &mut self.step) {
                break;
            }
            for choice in self.alike(&before, &node) {
                if let Some(next) = self.after(&node, choice) {
                    way.push(PlacedChoice {
                        choice,
                        link: node.letters.iter().find(|letter| is_about(choice, letter)).map(link_of),
                    });
                    node = next;
                }
            }
        }
        way
    }

    /// Choices in this state that do the same as the last step in another world.
    fn alike(&self, before: &World, node: &SearchState) -> Vec<SearchChoice> {
        let (row, mut choices) = (&self.step.row, Vec::new());
        let Some(process) = row.at_process() else { return choices };
        let handler = match row.kind {
            EventKind::Crash => return vec![SearchChoice::Crash(process)],
            EventKind::Recover => return vec![SearchChoice::Recover(process)],
            EventKind::Deliver => {
                let is_it = |pending: &&Pending| matches!(&pending.what, PendingEvent::Message(message) if message.serial == row.message);
                let Some(Pending { what: PendingEvent::Message(message), .. }) = before.pending().iter().find(is_it)
                else {
                    return choices;
                };
                let print = message.fingerprint();
                let first = |print: u64| if self.fifo { digest_of(&(print, 0u64)) } else { print };
                let ahead = node
                    .letters
                    .iter()
                    .filter(|letter| self.fifo && link_of(letter) == (message.id.from, message.id.to));
                choices.extend(
                    ahead.map_while(|letter| (letter.print != print).then(|| SearchChoice::Drop(first(letter.print)))),
                );
                HandlerTrigger::Deliver(first(print))
            }
            EventKind::Fire => HandlerTrigger::Fire { process, timer: row.timer },
            EventKind::Request => {
                let Some(Action::Request { process, offer, argument }) = self.step.act else { return choices };
                let known = self.question.requests.iter().position(|known| *known == (process, offer, argument));
                let Some(place) = known else { return choices };
                HandlerTrigger::Request(place as u16)
            }
            _ => return choices,
        };
        let done = &self.step.effects.list[..self.step.done.min(self.step.effects.list.len())];
        let after = done.iter().filter(|layered| layered.effect.outlasts_crash()).count() as u16;
        choices.push(match after {
            _ if !row.has(flags::CRASHED) => SearchChoice::Run(handler),
            0 => SearchChoice::Crash(process),
            after => SearchChoice::CrashAmid { process, after, handler },
        });
        choices
    }

    /// Choices among these that can be made one after the other, up to where the goal is reached. Where links keep
    /// order, a message may have another content than before.
    fn played(&mut self, way: &[PlacedChoice]) -> Option<Vec<PlacedChoice>> {
        let (mut node, mut made) = (self.start(), Vec::new());
        for &PlacedChoice { choice, link } in way {
            if self.judge(0, &node) == PropertyInState::Found {
                break;
            }
            let first = node.letters.iter().find(|letter| self.fifo && Some(link_of(letter)) == link);
            let choice = match (choice, first) {
                (SearchChoice::Run(HandlerTrigger::Deliver(_)), Some(letter)) => {
                    SearchChoice::Run(HandlerTrigger::Deliver(letter.name))
                }
                (SearchChoice::Drop(_), Some(letter)) => SearchChoice::Drop(letter.name),
                _ => choice,
            };
            if let Some(next) = self.open_after(&node, choice) {
                made.push(PlacedChoice { choice, link });
                node = next;
            }
        }
        (self.judge(0, &node) == PropertyInState::Found).then_some(made)
    }

    fn open_after(&mut self, node: &Rc<SearchState>, choice: SearchChoice) -> Option<Rc<SearchState>> {
        let mut choices = Vec::new();
        match choice {
            SearchChoice::Run(_) => self.handlers(node, &mut choices),
            _ => self.choices(node, &mut choices),
        }
        if choices.contains(&choice) { self.after(node, choice) } else { None }
    }

    /// Removes all choices that are not needed: first long stretches, then shorter ones, at last single choices.
    pub(super) fn cut_down(&mut self, way: &[PlacedChoice]) -> Option<Vec<PlacedChoice>> {
        let mut way = self.played(way)?;
        let mut stretch = way.len().div_ceil(2);
        while stretch > 0 {
            let (mut end, before) = (way.len(), way.len());
            while end > 0 {
                let from = end.saturating_sub(stretch);
                let rest: Vec<PlacedChoice> = way[..from].iter().chain(&way[end..]).copied().collect();
                if let Some(made) = self.played(&rest) {
                    way = made;
                }
                end = from.min(way.len());
            }
            if stretch > 1 || way.len() == before {
                stretch /= 2;
            }
        }
        Some(way)
    }
}
