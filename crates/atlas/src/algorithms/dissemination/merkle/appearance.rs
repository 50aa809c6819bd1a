//! How the pictures and the inspector show a process.

use orrery_core::internal::versions_value;

use super::*;

impl Appearance for Merkle {
    const TAKEAWAY: &'static str = "Hashes compared from the top down lead to the few entries that differ.";
    const NEXT: &'static str = "crdt-counters";

    fn role(&self) -> Role {
        Role { name: "replica", style: RoleStyle::Plain }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let cell = |(key, (number, process)): (&u32, &Version)| LogCell {
            text: format!("{key}:{number}"),
            tint: u32::from(process.0) + 1,
            settled: true,
        };
        let root = Value::text(short_hash(self.hashes.at(tree::ROOT)));
        let cells = self.store.iter().map(cell).collect();
        ProcessSummary { cells, notes: vec![("root", root)], ..ProcessSummary::default() }
    }
}

/// First four hexadecimal digits of a hash, for display.
fn short_hash(hash: u64) -> String {
    format!("{:04x}", hash >> 48)
}

pub(super) fn entry_count_text(entries: u32) -> String {
    if entries == 1 { "one entry".to_owned() } else { format!("{entries} entries") }
}

pub(super) fn nodes_value(nodes: &[(u32, u64)]) -> Value {
    Value::List(nodes.iter().map(|(node, hash)| Value::text(format!("{node}: {}", short_hash(*hash)))).collect())
}

impl Variables for Merkle {
    fn variables(&self) -> Vec<Variable> {
        vec![
            Variable::durable("store", versions_value(&self.store)),
            Variable::volatile("root", Value::text(short_hash(self.hashes.at(tree::ROOT)))),
        ]
    }
}
