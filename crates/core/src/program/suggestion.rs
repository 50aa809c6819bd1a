//! Suggestion for a misspelt name.

/// Known name that is nearest to this one, if it is near enough to be meant.
pub fn nearest_name<'a>(name: &str, known: impl IntoIterator<Item = &'a str>) -> Option<String> {
    let max_distance = match name.chars().count() {
        0..=2 => 1,
        3..=5 => 2,
        _ => 3,
    };
    let distances =
        known.into_iter().map(|known| (edit_distance(&name.to_ascii_lowercase(), &known.to_ascii_lowercase()), known));
    // A name in which every letter would change is no likely misspelling.
    let near = distances.filter(|(distance, known)| *distance <= max_distance && *distance < known.chars().count());
    near.min().map(|(_, known)| known.to_owned())
}

/// Number of letters that are added, removed, replaced, or swapped with their neighbour, to get from one word to the
/// other.
fn edit_distance(from: &str, to: &str) -> usize {
    let to: Vec<char> = to.chars().take(40).collect();
    let mut row_before_last = Vec::new();
    let mut last_row: Vec<usize> = (0..=to.len()).collect();
    let mut previous_letter = None;
    for (row, letter) in from.chars().take(40).enumerate() {
        let mut next_row = vec![row + 1];
        for (column, &other) in to.iter().enumerate() {
            let replace_cost = last_row[column] + usize::from(letter != other);
            let mut min_cost = replace_cost.min(last_row[column + 1] + 1).min(next_row[column] + 1);
            if column > 0 && previous_letter == Some(other) && to[column - 1] == letter {
                min_cost = min_cost.min(row_before_last[column - 1] + 1);
            }
            next_row.push(min_cost);
        }
        previous_letter = Some(letter);
        row_before_last = std::mem::replace(&mut last_row, next_row);
    }
    last_row.last().copied().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_misspelt_name_is_found_and_a_different_one_is_not() {
        let known = ["idle", "wanted", "held", "REQUEST"];
        assert_eq!(nearest_name("hold", known).as_deref(), Some("held"));
        assert_eq!(nearest_name("REQEUST", known).as_deref(), Some("REQUEST"));
        assert_eq!(nearest_name("request", known).as_deref(), Some("REQUEST"));
        assert_eq!(nearest_name("zebra", known), None);
        assert_eq!(nearest_name("x", ["y"]), None);
    }
}
