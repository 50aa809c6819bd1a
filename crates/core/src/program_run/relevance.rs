//! Applies the analysis of `program/influence.rs` to the states and messages of a run.

use super::algorithm::ProgramAlgorithm;
use super::process::{ObserverState, ProcessState, StoredRecord};
use crate::model::{Digest, Set, Synchrony, fingerprint_of};
use crate::program::definition::{Definition, Owner};
use crate::program::influence::{Factor, Influence, kept_values};
use crate::program::output::{Input, Output};
use crate::program::{Datum, TaggedValues};
use crate::sim::DynValue;
use crate::sim::relevance::Relevance;

/// What matters in one program.
pub struct Matters {
    /// Everything that can influence whether an `eventually` property comes true.
    pub to_progress: Set<Factor>,
    /// Whether a run has values that can't.
    pub ignores_values: bool,
    /// Whether the clock can influence anything but narration, measures, and unused variables.
    pub includes_clock: bool,
}

impl Matters {
    pub fn in_program(program: &Definition) -> Matters {
        let influence = Influence::of(program);
        // In an asynchronous system a timer can fire at any moment, so its delay decides nothing.
        let is_timed = program.assumptions.timing.is_some_and(|timing| timing != Synchrony::Asynchronous);
        let delays = is_timed.then_some(Factor::Delays);
        let to_progress = influence.behind([Factor::Behavior, Factor::Liveness].into_iter().chain(delays));
        let to_anything = influence.behind([Factor::Behavior, Factor::Liveness, Factor::Safety, Factor::Delays]);
        let draws = program.random_reaches_state.then_some(Factor::Draws);
        let ignores_values = kept_values(program).chain(draws).any(|factor| !to_progress.contains(&factor));
        Matters { to_progress, ignores_values, includes_clock: to_anything.contains(&Factor::Clock) }
    }
}

impl ProgramAlgorithm {
    pub fn matters(&self) -> &Matters {
        self.matters.get_or_init(|| Matters::in_program(self.program()))
    }

    /// The digest of the values that matter, where `factors` says what each value is.
    fn digest_of_relevant(&self, factors: impl Iterator<Item = Factor>, values: &[Datum]) -> u64 {
        let (relevant, mut digest) = (&self.matters().to_progress, Digest::new());
        for (_, value) in factors.zip(values).filter(|(factor, _)| relevant.contains(factor)) {
            digest.mix(fingerprint_of(value));
        }
        digest.value()
    }

    fn message_digest(&self, message: &TaggedValues) -> u64 {
        let fields = (0..).map(|index| Factor::Field(message.kind, index));
        fingerprint_of(&(message.kind, self.digest_of_relevant(fields, &message.fields)))
    }

    fn record_digest(&self, role: Owner, values: &[Datum]) -> u64 {
        let durable = self.program().variables_of(role).filter(|variable| variable.declaration.is_durable);
        self.digest_of_relevant(durable.map(|variable| Factor::Variable(variable.slot)), values)
    }

    fn state_digest(&self, state: &ProcessState) -> u64 {
        let mut digest = Digest::new();
        digest.mix(fingerprint_of(&(&state.error, state.is_busy)));
        digest.mix(self.digest_of_relevant((0..).map(Factor::Variable), &state.variables));
        for (timer, (_, value)) in state.agenda.timers.iter() {
            digest.mix(fingerprint_of(timer));
            digest.mix(
                self.digest_of_relevant(std::iter::once(Factor::TimerValue(timer.0)), std::slice::from_ref(value)),
            );
        }
        for input in state.agenda.waiting() {
            digest.mix(match input {
                Input::Message { from, message } => fingerprint_of(&(from, self.message_digest(message))),
                other => fingerprint_of(other),
            });
        }
        for output in &state.held {
            digest.mix(match output {
                Output::Send { to, message, .. } => fingerprint_of(&(to, self.message_digest(message))),
                Output::Store(values) => self.record_digest(self.setup.role_of(state.me), values),
                Output::Indicate(_) if self.program().specification.is_some() => fingerprint_of(output),
                Output::Indicate(_) if self.program().client_store.is_some() => fingerprint_of(output),
                Output::Indicate(_) | Output::Report(_) => continue,
                other => fingerprint_of(other),
            });
        }
        digest.value()
    }
}

impl Relevance for ProgramAlgorithm {
    fn digest(&self, value: &dyn DynValue) -> u64 {
        let any = value.as_any();
        if let Some(state) = any.downcast_ref() {
            self.state_digest(state)
        } else if let Some(message) = any.downcast_ref() {
            self.message_digest(message)
        } else if let Some(StoredRecord { role, values }) = any.downcast_ref() {
            self.record_digest(*role, values)
        } else if let Some(ObserverState { variables, error }) = any.downcast_ref() {
            fingerprint_of(&(error, self.digest_of_relevant((0..).map(Factor::ObserverVariable), variables)))
        } else {
            // This is the state or a message of a link layer, all of which matters.
            value.fingerprint(None)
        }
    }

    fn includes_draws(&self) -> bool {
        self.matters().to_progress.contains(&Factor::Draws)
    }
}
