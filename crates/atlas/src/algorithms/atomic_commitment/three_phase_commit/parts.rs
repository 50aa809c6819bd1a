//! What Network draws for a process: how far it has come through the three phases, and a coordinator’s replies.

use super::*;
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(process: &ThreePhaseCommit, parts: &mut ProcessParts) {
    parts.place(u32::from(process.id != COORDINATOR));
    let has_taken_over = process.id != COORDINATOR && process.is_coordinator();
    let state = |name: &str| PartItem::new(if has_taken_over { format!("took over, {name}") } else { name.to_owned() });
    parts.fill(match process.state {
        Phase::Initial if process.id == COORDINATOR => PartItem::new("coordinator"),
        Phase::Initial => PartItem::new(if process.will_vote_no { "will vote no" } else { "participant" }),
        Phase::Wait if process.id == COORDINATOR => PartItem::new("collects votes").symbol(PartSymbol::Flag),
        Phase::Wait => state("in doubt").style(PartStyle::Waiting).symbol(PartSymbol::Question),
        Phase::Prepared => state("prepared").style(PartStyle::Active).symbol(PartSymbol::Lock),
        Phase::Committed => state("committed").style(PartStyle::Good),
        Phase::Aborted => state("aborted").color(1).symbol(PartSymbol::Cross),
        Phase::Recovered => PartItem::new("lost its state"),
    });

    // Each phase has the color of the state that it leads to.
    let is_aborted = process.state == Phase::Aborted;
    let last_state = if is_aborted { process.decided_in.0.unwrap_or(process.state) } else { process.state };
    let reached = match last_state {
        Phase::Wait => 1,
        Phase::Initial if is_aborted && process.will_vote_no => 1,
        Phase::Prepared => 2,
        Phase::Committed => 3,
        Phase::Initial | Phase::Aborted | Phase::Recovered => 0,
    };
    let phases =
        [("vote", 3), ("pre-commit", 0), ("commit", 2)].into_iter().enumerate().map(|(index, (name, color))| {
            let item = PartItem::new(name);
            if index < reached {
                item.color(color)
            } else {
                item.style(PartStyle::Faint).pending(true).lost(is_aborted)
            }
        });
    parts
        .cells("", phases.take(3 - usize::from(is_aborted)).chain(is_aborted.then(|| PartItem::new("abort").color(1))));
}
