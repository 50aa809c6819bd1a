//! What a serializable database promises the doctors.

use super::{CommitNumber, DATABASE, Transaction, WriteSkew};
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<WriteSkew>] {
    const {
        &[
            Property::always(
                "somebody is on call",
                "At least one doctor is always on call, because each doctor checks the schedule before signing \
                 off.",
                somebody_is_on_call,
            )
            .with_label("at least one doctor is on call")
            .with_evidence(last_two_sign_offs),
            Property::eventually(
                "every request is decided",
                "A doctor who wants to change the schedule either succeeds or learns that the change isn’t allowed.",
                every_request_is_decided,
            )
            .with_label("every request is decided")
            .within(decision_bound),
        ]
    }
}

type Global<'a> = GlobalState<'a, WriteSkew>;

/// Longest time to decide a request, in microseconds. A transaction is aborted only because another one has committed,
/// so at worst they commit one after the other.
fn decision_bound(view: &Global<'_>, delay: u64) -> u64 {
    u64::from(view.count()) * (view.options().think + 4 * delay)
}

fn somebody_is_on_call(view: &Global<'_>) -> Option<Violation> {
    let (id, WriteSkew::Database(database)) = view.touched()? else { return None };
    let sentence = "no doctor is on call anymore".to_owned();
    database.doctors_on_call().is_empty().then_some(Violation { process: Some(id), variable: "on call", sentence })
}

/// The two who signed off last.
fn last_two_sign_offs(view: &Global<'_>) -> Evidence {
    let Some(WriteSkew::Database(database)) = view.process(DATABASE) else { return Evidence::default() };
    let mut written: Vec<(CommitNumber, ProcessId)> =
        database.rows.iter().map(|(&doctor, row)| (row.written_at, doctor)).collect();
    written.sort_unstable();
    match written[..] {
        [.., (_, first), (_, second)] => Evidence::between(Some((first, second))),
        _ => Evidence::default(),
    }
}

fn every_request_is_decided(view: &Global<'_>) -> LivenessProgress {
    let is_in_transaction =
        |process: &WriteSkew| matches!(process, WriteSkew::Doctor(doctor) if doctor.transaction != Transaction::None);
    match view.live().find(|(_, process)| is_in_transaction(process)) {
        None => LivenessProgress::Reached,
        Some((id, _)) if !view.is_up(DATABASE) => {
            LivenessProgress::Blocked(format!("{id} is waiting for the database, {DATABASE}, which is down"))
        }
        Some((id, _)) => LivenessProgress::NotYet(format!("{id}’s request hasn’t been decided")),
    }
}
