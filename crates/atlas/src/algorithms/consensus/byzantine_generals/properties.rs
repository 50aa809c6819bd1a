//! What OM(m) promises: the paper's two conditions of interactive consistency, and that there is a decision.

use super::{COMMANDER, General, Order};
use crate::sim::prelude::*;

pub(super) fn all() -> &'static [Property<General>] {
    const {
        &[
            Property::always("agreement", "IC1: all loyal lieutenants obey the same order.", agreement)
                .with_label("all loyal lieutenants agree")
                .with_evidence(agreement_evidence),
            Property::always(
                "validity",
                "IC2: if the commander is loyal, every loyal lieutenant obeys the order he sends.",
                validity,
            )
            .with_label("a loyal commander is obeyed")
            .with_evidence(validity_evidence),
            Property::eventually(
                "every loyal general decides",
                "Every loyal general decides after m + 1 rounds.",
                every_loyal_general_decides,
            )
            .with_label("every loyal general decides")
            .within(|view, _| (u64::from(view.options().rounds) + 1) * view.options().round),
        ]
    }
}

type Global<'a> = GlobalState<'a, General>;

/// The repetition that the properties are about: the one in which a general has just decided, or else the latest.
fn repetition(view: &Global<'_>) -> u32 {
    match view.touched() {
        Some((_, general)) if general.decision.is_some() => general.repetition(),
        _ => view.live().map(|(_, general)| general.repetition()).fold(0, u32::max),
    }
}

/// The commander's order in that repetition.
fn commanded(view: &Global<'_>) -> Order {
    let Some(commander) = view.process(COMMANDER) else { return view.options().order };
    commander.decision_in(repetition(view)).unwrap_or(commander.own_order(view.options()))
}

/// Every loyal lieutenant who has decided, and how.
fn decisions<'a>(view: &'a Global<'_>) -> impl Iterator<Item = (ProcessId, Order)> + 'a {
    let loyal = view.live().filter(|(id, _)| *id != COMMANDER && view.is_correct(*id));
    let repetition = repetition(view);
    loyal.filter_map(move |(id, general)| Some((id, general.decision_in(repetition)?)))
}

fn agreement(view: &Global<'_>) -> Option<Violation> {
    let (first, order) = decisions(view).next()?;
    let (other, other_order) = decisions(view).find(|(_, decision)| *decision != order)?;
    let sentence = format!("{first} decided to {}, but {other} decided to {}", order.label(), other_order.label());
    Some(Violation { process: Some(other), variable: "decision", sentence })
}

fn validity(view: &Global<'_>) -> Option<Violation> {
    if view.is_faulty(COMMANDER) {
        return None;
    }
    let order = commanded(view);
    let (lieutenant, decision) = decisions(view).find(|(_, decision)| *decision != order)?;
    let sentence = format!(
        "{lieutenant} decided to {}, but the loyal commander gave the order to {}",
        decision.label(),
        order.label()
    );
    Some(Violation { process: Some(lieutenant), variable: "decision", sentence })
}

/// Later repetitions run on the same timers as the first, and one of them is nearly always under way.
fn every_loyal_general_decides(view: &Global<'_>) -> LivenessProgress {
    let undecided = view.live().find(|(id, general)| view.is_correct(*id) && general.decision_in(0).is_none());
    match undecided {
        None => LivenessProgress::Reached,
        Some((id, general)) if general.round > view.options().rounds => {
            LivenessProgress::Blocked(format!("{id} missed the message exchange while it was down"))
        }
        Some((id, general)) => LivenessProgress::NotYet(format!("{id} is still undecided in round {}", general.round)),
    }
}

fn agreement_evidence(view: &Global<'_>) -> Evidence {
    let first = decisions(view).next();
    let other = decisions(view).find(|(_, decision)| first.is_some_and(|(_, order)| order != *decision));
    Evidence::between(first.map(|(id, _)| id).zip(other.map(|(id, _)| id)))
}

fn validity_evidence(view: &Global<'_>) -> Evidence {
    let lieutenant = decisions(view).find(|(_, decision)| *decision != commanded(view));
    Evidence::between(lieutenant.map(|(lieutenant, _)| (COMMANDER, lieutenant)))
}
