//! What the checker needs to know about the requests and indications by which a program is judged.

use super::DynAlgorithm;
use crate::history::OperationKind;
use crate::program::client_store::Guarantee;
use crate::program::reach::reports_at_start;

/// An algorithm in Rust has the default.
#[derive(Clone, Debug, Default)]
pub(crate) struct ClientFacts {
    /// Whether the program has a `clients see` line.
    pub has_clients: bool,
    pub has_causal_store: bool,
    /// The kinds of requests that only read the object that the clients see.
    pub reads: Vec<u8>,
    /// Whether some indication looks like a read, but the program's store doesn't judge it.
    pub has_ignored_reads: bool,
    /// Whether a process may give an indication that is judged while it starts.
    pub reports_at_start: bool,
}

impl ClientFacts {
    pub fn of(algorithm: &dyn DynAlgorithm) -> ClientFacts {
        let Some(relevance) = algorithm.relevance() else { return ClientFacts::default() };
        let program = relevance.definition();
        let is_read =
            |offer: &u8| matches!(algorithm.call(*offer, 0), Some((OperationKind::Read | OperationKind::Get, _)));
        ClientFacts {
            has_clients: program.client_object.is_some() || program.client_store.is_some(),
            has_causal_store: program.client_store.as_ref().is_some_and(|store| store.guarantee == Guarantee::Causal),
            reads: (0..=u8::MAX).take(algorithm.offers().len()).filter(is_read).collect(),
            has_ignored_reads: program.has_ignored_reads(),
            reports_at_start: reports_at_start(program),
        }
    }
}
