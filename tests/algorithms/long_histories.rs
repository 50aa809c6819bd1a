//! Some algorithms keep indexes and summaries so that an event doesn't read their whole history. These must not change
//! any run or verdict, even with faults and broken rules that the algorithm doesn't tolerate.

use std::rc::Rc;

use orrery::catalog::{self, CatalogEntry};
use orrery::faults::{ByzantineStrategy, Fault};
use orrery::links::DelayDistribution;
use orrery::model::{Digest, ProcessId, digest_of};
use orrery::sim::{Action, Cause, Plan, Step, World};

/// Each algorithm, how many of its variants and kinds of request are used, and the digest of all outcomes. The digests
/// come from handlers and properties that read the whole history every time.
const PLAIN_OUTCOMES: &[(&str, usize, u64, u64)] = &[
    ("calvin", 3, 3, 0xc5a3e58015d2f7eb),
    ("causal-broadcast", 3, 1, 0x827c2902203cf497),
    ("chain-replication", 3, 2, 0xc2f1ae31b2596533),
    ("crdt-counters", 5, 3, 0x418a54237b802198),
    ("crdt-or-set", 3, 2, 0x26109bedf1e17a8b),
    ("crdt-rga", 3, 2, 0x2ec0f61ad4f4e0fc),
    ("dynamo-quorum", 4, 3, 0xe81144e321ad52ab),
    ("epaxos", 4, 2, 0xd586e75028b5fea2),
    ("hotstuff", 3, 1, 0xa81726f039e22f5b),
    ("isis-total-order", 2, 1, 0xf0bbef24c117bb74),
    ("lamport-clock", 3, 7, 0xb46ec96a0e1a1a33),
    ("lease-lock", 5, 1, 0xc43fdfe4e06e9799),
    ("multi-paxos", 4, 2, 0xeace29e53c39dcc0),
    ("primary-backup", 4, 2, 0x72a360aa1d4d473a),
    ("ramp-fast", 3, 5, 0xc06938b174f54302),
    ("rumor-mongering", 3, 2, 0x9b0fd23b1add65dd),
    ("total-order-sequencer", 3, 1, 0xafa70fd3593c2410),
    ("viewstamped-replication", 4, 2, 0x6e84c7d7412daf22),
    ("work-queue", 4, 1, 0xddc3ffed513171e8),
    ("zab", 3, 2, 0x2b104cc3f2f262f4),
];

/// A run with random requests. From one seed to the next, it gets more kinds of faults.
fn disturbed_run(entry: &CatalogEntry, plan: Plan, variant: Option<&str>, offers: u64, seed: u64) -> World {
    let level = seed % 6;
    let mut plan = variant.into_iter().fold(plan.seed(seed), Plan::variant);
    plan.set_rules_version(5);
    plan.network.delay = DelayDistribution::Uniform { min: 1_000, max: 30_000 };
    if level % 2 == 1 {
        (plan.network.loss, plan.network.duplicate, plan.network.fifo) = (10, 50, false);
    }
    let mut step = Step::default();
    let mut world = World::new(entry.algorithm(&plan), Rc::new(plan), &mut step);

    // Actions that are refused, such as the recovery of a process that is up, change nothing.
    for turn in 0..1_000_u32 {
        let [choice, process, offer, value] = [0_u8, 1, 2, 3].map(|draw| digest_of(&(seed, turn, draw)));
        let process = ProcessId((process % u64::from(world.plan().processes)) as u16);
        let offer = (offer % offers) as u8;
        let range = world.algorithm().offers()[usize::from(offer)].argument;
        let argument = range.map_or(0, |range| range.min + value as u32 % (range.max - range.min + 1).min(20));
        let strategy = ByzantineStrategy::Arbitrary;
        let action = match choice % 300 {
            0 if level >= 2 => Action::Fault(Fault::Crash { process }),
            1 if level >= 2 => Action::Fault(Fault::CrashAfterSends { process, sends: 1, kind: None }),
            2 if level == 5 => {
                Action::Fault(Fault::Byzantine { processes: vec![process], to: Vec::new(), kind: None, strategy })
            }
            3..20 if level >= 4 => Action::Fault(Fault::NewDisk { process }),
            20..40 => Action::Fault(Fault::Recover { process }),
            40..70 => Action::Request { process, offer, argument },
            _ => {
                world.advance(&mut step);
                continue;
            }
        };
        _ = world.apply(&action, Cause::User, &mut step);
    }
    world
}

fn outcomes(entry: &CatalogEntry, variants: usize, offers: u64) -> u64 {
    let mut digest = Digest::new();
    for variant in entry.card.variants[..variants].iter().map(|variant| Some(variant.id)).chain([None]) {
        for seed in 0..6 {
            let world = disturbed_run(entry, Plan::new(entry.card), variant, offers, seed);
            let violations: Vec<_> = world.violations().iter().map(|found| (found.property, found.event)).collect();
            digest.mix(digest_of(&(world.digest(), violations)));
        }
    }
    digest.value()
}

#[test]
fn an_index_changes_no_run_and_finds_each_violation_at_the_same_event() {
    for &(id, variants, offers, expected) in PLAIN_OUTCOMES {
        assert_eq!(outcomes(catalog::find(id).unwrap(), variants, offers), expected, "{id}");
    }
}

#[test]
fn a_shorter_encoding_changes_no_result_and_no_verdict() {
    // A reused tag is left out, because a range also cancels it if it belongs to another element.
    let cases = [("hotstuff", "parent-hashes", "committed", 1, 6), ("crdt-or-set", "tag-ranges", "S", 2, 4)];
    for (id, parameter, result, offers, seeds) in cases {
        let entry = catalog::find(id).unwrap();
        let variants = entry.card.variants.iter().map(|variant| variant.id).filter(|id| *id != "tag-reuse");
        for variant in variants.map(Some).chain([None]) {
            for seed in 0..seeds {
                let [long, short] = [0, 1].map(|value| {
                    let world =
                        disturbed_run(entry, Plan::new(entry.card).set(parameter, value), variant, offers, seed);
                    let variables = ProcessId::all(world.plan().processes).flat_map(|process| world.variables(process));
                    let results: Vec<_> = variables.filter(|it| it.name == result).map(|it| it.value).collect();
                    assert!(!results.is_empty());
                    (results, world.events(), world.property_statuses())
                });
                assert_eq!(long, short, "{id} {variant:?} {seed}");
            }
        }
    }
}
