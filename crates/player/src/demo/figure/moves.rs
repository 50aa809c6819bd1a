//! The moves that a reader can make in a figure: crashing, restarting, or resuming a process, and dropping a message.

use crate::player::PlayerInput;
use crate::scene::words::generic::message_name;
use serde::{Deserialize, Serialize};

use super::LiveFigure;
use super::spec::FigureView;
use crate::faults::Fault;
use crate::model::ProcessId;
use crate::player::message::ActMessage;
use crate::scene::draw::display_list::HitTarget;
use crate::sim::{Action, DeliveryStatus, PendingEvent, ProcessStatus};
use crate::trace::{MessageRow, Recording};

/// If no message is in flight, the menu has this many of the others, and it counts the rest.
const MAX_OTHER_MESSAGES: usize = 12;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Move {
    Crash(u16),
    Restart(u16),
    Resume(u16),
    /// By the message's serial.
    Drop(u32),
}

/// A move with the words of its button.
#[derive(Debug, Serialize)]
pub struct Offer {
    pub label: String,
    pub choice: Move,
}

#[derive(Debug, Default, Serialize)]
pub struct Menu {
    pub offers: Vec<Offer>,
    /// How many more messages the reader can drop at other moments.
    pub omitted: usize,
}

impl LiveFigure {
    /// The run whose messages the picture shows. An unchanged diagram also has those that are still to come.
    pub(super) fn shown_run(&self) -> &Recording {
        let shows_written = self.changed_at.is_none() && self.spec.view == FigureView::Diagram;
        if shows_written { &self.written } else { self.player.recording() }
    }

    /// All moves that are possible now, or the one that is aimed at a point. The clock stops if there is any.
    pub(super) fn menu(&mut self, point: Option<(f32, f32)>) -> Menu {
        let world = self.player.world();
        let on_process = |process: u16| match world.host(ProcessId(process)).map(|host| host.status()) {
            Some(ProcessStatus::Up) => vec![Move::Crash(process)],
            Some(ProcessStatus::Paused) => vec![Move::Resume(process), Move::Crash(process)],
            Some(ProcessStatus::Crashed) | None => vec![Move::Restart(process)],
        };
        let in_flight = world.pending().iter().filter_map(|pending| match &pending.what {
            PendingEvent::Message(message) => Some(message.serial),
            PendingEvent::Timer { .. } => None,
        });
        let mut serials: Vec<u32> = in_flight.collect();
        serials.sort_unstable();
        let mut omitted = 0;
        if serials.is_empty() && point.is_none() {
            if self.changed_at.is_none() {
                self.player.record_to(self.end() + 1);
            }
            (serials, omitted) = self.nearest_messages();
        }
        let moves: Vec<Move> = match point.map(|(x, y)| self.drawn.hit_test(x, y)) {
            None => {
                (0..world.plan().processes).flat_map(on_process).chain(serials.into_iter().map(Move::Drop)).collect()
            }
            Some(Some(HitTarget::Process(process) | HitTarget::Lane(process))) => on_process(process),
            Some(Some(HitTarget::Message(serial))) => vec![Move::Drop(serial)],
            Some(_) => Vec::new(),
        };

        self.player.playback.playing &= moves.is_empty();
        let mut offers: Vec<Offer> = Vec::new();
        let mut labels: Vec<String> = Vec::new();
        for choice in moves {
            let Some(label) = self.label(choice) else { continue };
            let earlier = labels.iter().filter(|other| **other == label).count();
            offers.push(Offer {
                label: if earlier == 0 { label.clone() } else { format!("{label} (#{})", earlier + 1) },
                choice,
            });
            labels.push(label);
        }
        Menu { offers, omitted }
    }

    /// The messages that can be dropped and were sent nearest to now, and the number of the other ones.
    pub(super) fn nearest_messages(&self) -> (Vec<u32>, usize) {
        let run = self.shown_run();
        let sent = run.sent_between(self.spec.first_event, self.end());
        let all: Vec<u32> = sent.filter(|serial| self.droppable(*serial).is_some()).collect();
        let omitted = all.len().saturating_sub(MAX_OTHER_MESSAGES);
        let past = all.partition_point(|serial| run.message(*serial).is_some_and(|row| row.sent <= self.event()));
        let first = past.saturating_sub(MAX_OTHER_MESSAGES / 2).min(omitted);
        (all.into_iter().skip(first).take(MAX_OTHER_MESSAGES).collect(), omitted)
    }

    /// This message, unless it's lost already or is lost as it's sent.
    fn droppable(&self, serial: u32) -> Option<&MessageRow> {
        let row = self.shown_run().message(serial)?;
        let is_lost = row.fate == DeliveryStatus::Dropped && row.ended <= self.event();
        (row.ended > row.sent && !is_lost).then_some(row)
    }

    fn label(&self, choice: Move) -> Option<String> {
        let run = self.shown_run();
        let names = self.player.names();
        match choice {
            Move::Crash(process) => Some(format!("Crash {}", names.of(ProcessId(process)))),
            Move::Restart(process) => Some(format!("Restart {}", names.of(ProcessId(process)))),
            Move::Resume(process) => Some(format!("Resume {}", names.of(ProcessId(process)))),
            Move::Drop(serial) => {
                let row = self.droppable(serial)?;
                Some(format!(
                    "Drop {} from {} to {}",
                    message_name(&**run.algorithm(), row.kind),
                    names.of(row.id.from),
                    names.of(row.id.to)
                ))
            }
        }
    }

    /// Makes a move and plays on. A message that isn't in flight now is dropped at the moment when it was sent.
    pub(super) fn make(&mut self, choice: Move) {
        let fault = match choice {
            Move::Crash(process) => Fault::Crash { process: ProcessId(process) },
            Move::Restart(process) => Fault::Recover { process: ProcessId(process) },
            Move::Resume(process) => Fault::Resume { process: ProcessId(process) },
            Move::Drop(serial) => {
                let Some(row) = self.shown_run().message(serial).copied() else { return };
                if !(row.sent..row.ended).contains(&self.event()) {
                    self.seek(row.sent);
                }
                Fault::Drop { message: row.id }
            }
        };

        let event = self.event();
        self.played_outline.forget_after(event);
        self.player.playback.playing = true;
        self.player.handle(PlayerInput::Act(ActMessage::Action(Action::Fault(fault))));
        if !self.player.recording().decisions().is_empty() {
            self.changed_at = Some(self.changed_at.map_or(event, |earlier| earlier.min(event)));
            self.player.playback.playing = true;
        }
    }
}
