//! The tree of hashes over the ranges of keys.

use super::{KEYS, Store};
use crate::sim::prelude::*;

/// Number of the root. The children of node n are 2n and 2n + 1.
pub const ROOT: u32 = 1;

/// Hashes of all nodes of a tree, in the order of their numbers, the root first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Hashes(Vec<u64>);

impl Hashes {
    pub fn of(store: &Store, depth: u32) -> Hashes {
        let range_count = 1 << depth;
        let range_hash = |range: u32| {
            let entries: Vec<_> = store.iter().filter(|(key, _)| range_of(**key, depth) == range).collect();
            digest_of(&entries)
        };
        let leaves: Vec<u64> = (0..range_count).map(range_hash).collect();
        let node_hash = |number: u32| {
            // The node covers `leaf_count` leaves, from `first_leaf` on.
            let level = number.ilog2();
            let leaf_count = 1 << (depth - level);
            let first_leaf = (number - (1 << level)) * leaf_count;
            root(&leaves[first_leaf as usize..(first_leaf + leaf_count) as usize], &|left, right| {
                digest_of(&(left, right))
            })
        };
        Hashes((ROOT..2 * range_count).map(|number| node_hash(number).unwrap_or(0)).collect())
    }

    /// Hash of a node; 0 if there is none with this number.
    pub fn at(&self, node: u32) -> u64 {
        self.0.get(node.wrapping_sub(ROOT) as usize).copied().unwrap_or(0)
    }

    pub fn is_leaf(&self, node: u32) -> bool {
        2 * node > self.0.len() as u32
    }

    /// Range of keys that a leaf stands for.
    pub fn range(&self, leaf: u32) -> u32 {
        leaf.saturating_sub(self.0.len() as u32 / 2 + 1)
    }
}

/// Range of a key, in a tree with `depth` levels below the root.
pub fn range_of(key: u32, depth: u32) -> u32 {
    key * (1 << depth) / KEYS
}

/// Root hash over these leaves; `None` without leaves. The left subtree takes the greatest power of two that is less
/// than their count.
pub fn root<H: Clone>(leaves: &[H], join: &impl Fn(&H, &H) -> H) -> Option<H> {
    match leaves {
        [] => None,
        [leaf] => Some(leaf.clone()),
        _ => {
            let (left, right) = leaves.split_at(leaves.len().next_power_of_two() / 2);
            Some(join(&root(left, join)?, &root(right, join)?))
        }
    }
}
