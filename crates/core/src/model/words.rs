//! Phrases that the sentences of all layers share.

/// Count with its noun: “1 entry”, “2 entries”.
pub fn counted(count: usize, one: &str, many: &str) -> String {
    format!("{count} {}", if count == 1 { one } else { many })
}

/// “A”, “A and B”, or “A, B, and C”.
pub fn listed(items: &[String]) -> String {
    match items {
        [first @ .., last] if first.len() > 1 => format!("{}, and {last}", first.join(", ")),
        _ => items.join(" and "),
    }
}
