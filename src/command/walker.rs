//! A run event by event, with everything that the output says of each.

use crate::causality::{EventTimestamps, TimestampScan};
use crate::model::{ProcessId, Time};
use crate::scene::words::sentence;
use crate::sim::{Cause, Effect, EventRow, NO_MESSAGE, Step, World};
use crate::trace::Recording;

/// Steps through a run, extending its recording as needed. Each event is replayed in the walker's own world, because a
/// recording keeps neither labels nor indications.
pub struct RunWalker {
    recording: Recording,
    world: World,
    step: Step,
    scan: TimestampScan,
    event: u32,
}

/// The current event of a [`RunWalker`].
pub struct WalkedEvent<'a> {
    pub event: u32,
    pub row: &'a EventRow,
    pub step: &'a Step,
    pub recording: &'a Recording,
    /// Logical timestamps of the event; `None` if it happens at no process.
    pub stamps: Option<&'a EventTimestamps>,
}

impl RunWalker {
    /// A walker at event 0.
    pub fn new(recording: Recording) -> RunWalker {
        let mut step = Step::default();
        let world = World::new(recording.algorithm().clone(), recording.plan().clone(), &mut step);
        let scan = TimestampScan::new(recording.plan().processes, false);
        RunWalker { recording, world, step, scan, event: 0 }
    }

    /// The current event. Call it once for each event: it advances the scan of timestamps.
    pub fn current_event(&mut self) -> WalkedEvent<'_> {
        let RunWalker { recording, step, scan, event, .. } = self;
        let stamps = scan.next(
            &step.row,
            |process| recording.clock(*event, process).0,
            |serial| recording.sent_message_info(serial),
        );
        WalkedEvent { event: *event, row: &step.row, step, recording, stamps }
    }

    /// Advances by one event. Returns `false` if there is none, or if it is later than `until`.
    pub fn advance(&mut self, until: Time) -> bool {
        let next = self.event + 1;
        if !self.recording.record_to(next + 1) || self.recording.row(next).is_none_or(|row| row.at > until) {
            return false;
        }
        let decisions = self.recording.decisions();
        let decision = decisions.binary_search_by_key(&self.event, |decision| decision.after).ok();
        let has_happened = match decision.map(|index| &decisions[index].action) {
            Some(action) => self.world.apply(action, Cause::User, &mut self.step).is_ok(),
            None => self.world.advance(&mut self.step),
        };
        assert!(has_happened, "event {next} was recorded and does not happen again");
        self.event = next;
        true
    }

    /// Whether the run ends here because its program has worked for too long.
    pub fn is_out_of_fuel(&self) -> bool {
        self.recording.is_out_of_fuel()
    }

    pub fn world(&self) -> &World {
        &self.world
    }
}

impl WalkedEvent<'_> {
    /// Kind, sender and receiver of the event's message, if it has one.
    pub fn message(&self) -> Option<(&str, ProcessId, ProcessId)> {
        if self.row.message == NO_MESSAGE {
            return None;
        }
        let message = self.recording.message(self.row.message)?;
        Some((self.message_kind_name(message.kind), message.id.from, message.id.to))
    }

    /// Physical clock of the event's process, in microseconds.
    pub fn physical_clock_us(&self) -> Option<u64> {
        let process = self.stamps.and(self.row.at_process())?;
        Some(self.recording.clock(self.event, process).0)
    }

    pub fn message_kind_name(&self, kind: u16) -> &str {
        self.recording.algorithm().kinds().get(usize::from(kind)).map_or("message", |kind| kind.name)
    }

    /// The lines of the pseudocode that were executed.
    pub fn executed_labels(&self) -> Option<String> {
        let top_layer_steps = self.step.effects.steps.iter().filter(|executed| executed.layer == 0);
        let mut labels: Vec<&str> = top_layer_steps.map(|executed| executed.label).collect();
        labels.dedup();
        if labels.is_empty() { None } else { Some(labels.join(", ")) }
    }

    /// The names and sentences of what processes told the layer above.
    pub fn indications(&self) -> impl Iterator<Item = (&'static str, String)> + '_ {
        let applied_effects = self.step.effects.list.iter().take(self.step.done);
        applied_effects.filter_map(|entry| match &entry.effect {
            Effect::Indicate { indication, .. } => {
                let (name, _, sentence) = self.recording.algorithm().indication(&**indication);
                Some((name, sentence))
            }
            _ => None,
        })
    }

    /// Description of the event, in words.
    pub fn description(&self) -> String {
        let mut detail = sentence::event(self.recording, self.event);
        if let Some(ignored) = self.step.effects.ignored {
            detail.push_str(&format!(" The reason: {}.", ignored.reason));
        }
        // For a recorded run the sentence contains the indications already.
        if let Some(process) = self.row.at_process().filter(|_| self.recording.algorithm().recorded().is_none()) {
            for (_, sentence) in self.indications() {
                detail.push_str(&format!(" {process} {sentence}."));
            }
        }
        detail
    }
}
