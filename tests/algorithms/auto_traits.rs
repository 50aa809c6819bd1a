//! A private field decides whether a released type can cross threads or a caught panic. The compiler checks these.

use std::panic::{RefUnwindSafe, UnwindSafe};

use orrery::algorithms::broadcast::{causal, reliable};
use orrery::algorithms::consensus::{epaxos, hotstuff, multi_paxos};
use orrery::algorithms::cooperation::work_queue;
use orrery::algorithms::isolation::calvin;
use orrery::algorithms::registers::dynamo;
use orrery::algorithms::replicated_data::{crdt_or_set, crdt_rga};
use orrery::algorithms::replication::{chain, primary_backup};
use orrery::sim::prelude::Algorithm;

type Parts<A> =
    (A, <A as Algorithm>::Message, <A as Algorithm>::Indication, <A as Algorithm>::Stable, <A as Algorithm>::Ghost);

const fn crosses_panics<T: UnwindSafe + RefUnwindSafe>() {}
const fn crosses_threads_and_panics<T: Send + Sync + UnwindSafe + RefUnwindSafe>() {}

const _: () = {
    crosses_threads_and_panics::<Parts<causal::Causal>>();
    crosses_threads_and_panics::<Parts<chain::Chain>>();
    crosses_threads_and_panics::<Parts<crdt_or_set::CrdtOrSet>>();
    crosses_threads_and_panics::<Parts<crdt_rga::CrdtRga>>();
    crosses_threads_and_panics::<Parts<hotstuff::HotStuff>>();
    crosses_threads_and_panics::<Parts<multi_paxos::MultiPaxos>>();
    crosses_threads_and_panics::<Parts<primary_backup::PrimaryBackup>>();
    crosses_threads_and_panics::<reliable::Deliveries>();
    crosses_threads_and_panics::<Parts<work_queue::WorkQueue>>();
    crosses_threads_and_panics::<dynamo::Dynamo>();
    crosses_panics::<Parts<calvin::Calvin>>();
    crosses_panics::<Parts<dynamo::Dynamo>>();
    crosses_panics::<Parts<epaxos::EPaxos>>();
};
