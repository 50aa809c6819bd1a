//! The parts of the Network picture that several families share.

use std::fmt::Display;

use super::replication::parts::value_color;
use crate::model::ProcessId;
use crate::sim::{Claim, PartItem, PartStyle, PartSymbol, ProcessParts};

/// An item in the color of a fencing token.
pub(super) fn of_token(text: impl Display, token: u32) -> PartItem {
    PartItem::new(text).color(value_color(token))
}

/// An arrow to each process that a failure detector suspects.
pub(super) fn suspicions(parts: &mut ProcessParts, suspects: impl IntoIterator<Item = ProcessId>) {
    for suspect in suspects {
        let tag = PartItem::new(format!("suspects {suspect}")).style(PartStyle::Waiting);
        parts.belief(suspect, tag.symbol(PartSymbol::Question), Claim::Crashed);
    }
}
