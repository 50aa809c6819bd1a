//! Phrases that the sentences of all layers share.

/// “A”, “A and B”, or “A, B, and C”.
pub fn listed(items: &[String]) -> String {
    match items {
        [first @ .., last] if first.len() > 1 => format!("{}, and {last}", first.join(", ")),
        _ => items.join(" and "),
    }
}
