//! How the pictures and the inspector show a process.

use crate::sim::stored::versions_value;

use super::*;

use crate::sim::{PartItem, PartStyle, ProcessParts, StatePicture};

/// The columns that show the top levels of the tree, starting with the root.
pub(super) const LEVELS: [&str; 4] = ["root", "Level 1", "Level 2", "Level 3"];

impl Appearance for Merkle {
    const TAKEAWAY: &'static str =
        "Comparing Merkle trees from the root down finds a differing key range in O(log N) steps.";
    const NEXT: &'static str = "bitmap-version-vectors";
    const VIEW: ViewSpec = ViewSpec::new()
        .picture("Hash tree")
        .settings(include_str!("settings.tsv"))
        .playground(
            PlaygroundSpec::new()
                .parameters(&[("keys", KEYS as i64)])
                .requests(&["write", "compare"])
                .values(RequestValues::Scattered),
        )
        .columns(&[
            StateColumn::new("root").shown_as("root hash").short("root"),
            StateColumn::new("store").note("key:version"),
            StateColumn::new(LEVELS[1]).shown_as("level 1 hashes").short("level 1").note("keys 0–15, 16–31").optional(),
            StateColumn::new(LEVELS[2])
                .shown_as("level 2 hashes")
                .short("level 2")
                .note("keys 0–7, 8–15, etc.")
                .optional(),
            StateColumn::new(LEVELS[3])
                .shown_as("level 3 hashes")
                .short("level 3")
                .note("keys 0–3, 4–7, etc.")
                .optional(),
        ])
        .messages(&[
            MessageLabel::new("NODES", "{ranges} · {hashes}"),
            MessageLabel::new("SAME", "").reply().like("NODES"),
            MessageLabel::new("LEAF", "{entries}"),
            MessageLabel::new("NEWER", "{entries}").reply(),
        ])
        .phases(&[&[words::COMPARING, words::DESCENDING, words::EXCHANGING]])
        .meanings(&[
            ("root", "the hash of the whole Merkle tree"),
            ("store", "the keys with their versions"),
            ("ranges", "the keys that the hashes cover"),
            ("hashes", "the first digits of the hashes"),
            ("nodes", "tree nodes with their hashes"),
            ("range", "the key range of the leaf"),
            ("entries", "keys with their versions"),
        ])
        .scenarios(&[
            ScenarioView::of(&["one-key-differs", "no-difference", "no-versions"]).starts_at(17),
            ScenarioView::of(&["one-key-differs"]).columns(&["root", LEVELS[1], LEVELS[2], LEVELS[3]]),
            ScenarioView::of(&["lost-answer"]).columns(&["root", "store", LEVELS[1]]),
        ]);

    fn role(&self) -> Role {
        Role { name: "replica", style: RoleStyle::Plain }
    }

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, _: &Options) {
        parts.fill(PartItem::new(format!("root {}", short_hash(self.hashes.at(tree::ROOT)))));
    }

    /// A key is green if the replicas agree on it, red if this copy is out of date, and blue if it is the newer one.
    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        let Some(replica) = all.process(process) else { return };
        let root = replica.hashes.at(tree::ROOT);
        let are_all_up = all.live().count() == usize::from(all.count());
        let is_in_sync = are_all_up && all.live().all(|(_, other)| other.hashes.at(tree::ROOT) == root);
        let fill = PartItem::new(format!("root {}", short_hash(root)));
        parts.fill(if is_in_sync { fill.style(PartStyle::Good) } else { fill });

        let key_item = |key: u32| {
            let own = replica.store.get(&key);
            let version = own.map_or_else(|| "missing".to_owned(), |(number, _)| format!("v{number}"));
            let item = PartItem::new(key).under(version);
            let others = || all.live().map(|(_, other)| other.store.get(&key));
            if others().any(|version| version > own) {
                item.color(5).pending(true)
            } else if others().any(|version| version < own) {
                item.style(PartStyle::Active)
            } else if are_all_up {
                item.color(2)
            } else {
                item
            }
        };
        let is_stored = |key: &u32| all.live().any(|(_, other)| other.store.get(key).is_some());
        parts.cells("keys", (0..KEYS).filter(is_stored).map(key_item));
    }

    fn state_row(&self, _: &LocalEnv, options: &Options) -> StateRow {
        let mut row = StateRow::new("replica").cell("store", StateCell::value(entries_text(&self.store)));
        for (column, level) in LEVELS.into_iter().zip(0..=options.depth).skip(1) {
            let hashes = (1 << level..2 << level).map(|node| CellItem::new(&short_hash(self.hashes.at(node))[..2]));
            row = row.cell(column, StateCell::queue(hashes));
        }
        row
    }

    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        match message {
            Message::Nodes(nodes) => {
                let ranges = match nodes[..] {
                    [(tree::ROOT, _)] => "root".to_owned(),
                    [(left, _), (right, _)] if left % 2 == 0 && right == left + 1 => {
                        format!("for {}", words::range_text(left / 2))
                    }
                    _ => format!("{} ranges", nodes.len()),
                };
                let hashes = match nodes[..] {
                    [(_, hash)] => Some(format!("hash {}", short_hash(hash))),
                    [(_, left), (_, right)] => {
                        Some(format!("hashes {}, {}", &short_hash(left)[..2], &short_hash(right)[..2]))
                    }
                    _ => None,
                };
                let mut fields = vec![("ranges", Value::text(ranges)), ("nodes", nodes_value(nodes))];
                fields.extend(hashes.map(|hashes| ("hashes", Value::text(hashes))));
                fields
            }
            Message::Leaf { range, entries } => {
                vec![("range", range.to_value()), ("entries", sent_entries_value(entries))]
            }
            Message::Newer(entries) => vec![("entries", sent_entries_value(entries))],
            Message::Same => Vec::new(),
        }
    }

    fn state_picture(view: &GlobalState<'_, Self>) -> Option<StatePicture> {
        Some(super::picture::draw(view))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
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

fn entries_text(entries: &Store) -> String {
    StateCell::list(entries.iter().map(|(key, (number, _))| format!("{key}:v{number}"))).to_string()
}

fn sent_entries_value(entries: &Store) -> Value {
    Value::text(match entries.iter().next() {
        None => "no keys".to_owned(),
        Some((key, (number, _))) if entries.len() == 1 => format!("key {key}, v{number}"),
        Some(_) => entries_text(entries),
    })
}

/// First four hexadecimal digits of a hash, for display.
pub(super) fn short_hash(hash: u64) -> String {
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
