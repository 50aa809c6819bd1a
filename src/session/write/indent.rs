//! What `Tab` and `Shift Tab` do to the selected lines of a program.

use std::ops::Range;

/// Spaces of one level.
pub const INDENT: &str = "    ";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shift {
    Indent,
    Unindent,
}

/// One replacement, so that one undo takes it back. Positions count UTF-16 code units, as the browser does.
#[derive(Debug, PartialEq, Eq)]
pub struct Replacement {
    pub range: Range<u32>,
    pub text: String,
    /// What is selected afterwards.
    pub selection: Range<u32>,
}

/// The replacement that shifts every selected line by one level, or `None` if no line would change.
pub fn shift_lines(text: &str, selection: Range<u32>, shift: Shift) -> Option<Replacement> {
    let mut range: Option<Range<u32>> = None;
    let mut lines = Vec::new();
    let mut moved = selection.clone();
    let mut has_changed = false;
    for (span, line) in selected_lines(text, &selection) {
        let (removed, added) = match shift {
            Shift::Indent if line.trim().is_empty() => (0, ""),
            Shift::Indent => (0, INDENT),
            Shift::Unindent if line.starts_with('\t') => (1, ""),
            Shift::Unindent => (line.bytes().take(INDENT.len()).take_while(|byte| *byte == b' ').count(), ""),
        };
        has_changed |= removed + added.len() > 0;
        lines.push(format!("{added}{}", &line[removed..]));

        // An end of the selection moves with its text. At the start of a line it stays, so a whole line remains selected.
        for (before, after) in [(selection.start, &mut moved.start), (selection.end, &mut moved.end)] {
            if before > span.start {
                *after = *after + units(added) - (removed as u32).min(before - span.start);
            }
        }
        range.get_or_insert(span.clone()).end = span.end;
    }
    Some(Replacement { range: range.filter(|_| has_changed)?, text: lines.join("\n"), selection: moved })
}

/// Each line that the selection touches, with its position. A selection that ends at the start of a line leaves it out.
fn selected_lines<'a>(text: &'a str, selection: &Range<u32>) -> impl Iterator<Item = (Range<u32>, &'a str)> {
    let first = selection.start;
    let last = selection.end.saturating_sub(1).max(first);
    let lines = text.split('\n').scan(0, |start, line| {
        let span = *start..*start + units(line);
        *start = span.end + 1;
        Some((span, line))
    });
    lines.filter(move |(span, _)| first <= span.end && span.start <= last)
}

fn units(text: &str) -> u32 {
    text.encode_utf16().count() as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    fn apply(text: &str, selection: Range<u32>, shift: Shift) -> (Vec<u16>, Range<u32>) {
        let mut letters: Vec<u16> = text.encode_utf16().collect();
        let Some(change) = shift_lines(text, selection.clone(), shift) else { return (letters, selection) };
        letters.splice(change.range.start as usize..change.range.end as usize, change.text.encode_utf16());
        (letters, change.selection)
    }

    /// Shifts a text in which brackets mark the selection.
    fn shifted(marked: &str, shift: Shift) -> String {
        let position = |bracket| units(&marked[..marked.find(bracket).unwrap()]);
        let (mut letters, selection) = apply(&marked.replace(['[', ']'], ""), position('[')..position(']') - 1, shift);
        letters.insert(selection.end as usize, b']'.into());
        letters.insert(selection.start as usize, b'['.into());
        String::from_utf16(&letters).unwrap()
    }

    #[test]
    fn the_selected_lines_move_and_stay_selected() {
        for (before, after) in [
            ("a\n[b\n\nc\n]d", "a\n[    b\n\n    c\n]d"),
            ("a[b\nc]d\ne", "    a[b\n    c]d\ne"),
            ("x = [1] + 2", "    x = [1] + 2"),
            ("# 🙂\né[🙂\nb]", "# 🙂\n    é[🙂\n    b]"),
        ] {
            assert_eq!(shifted(before, Shift::Indent), after);
            assert_eq!(shifted(after, Shift::Unindent), before);
        }
    }

    #[test]
    fn unindenting_removes_at_most_one_level_wherever_the_caret_is() {
        for (before, after) in [
            ("[a\n  b\n\t\tc\n        d]", "[a\nb\n\tc\n    d]"),
            ("a\n[]    b", "a\n[]b"),
            ("  []      b", "[]    b"),
            ("[a\nb]", "[a\nb]"),
        ] {
            assert_eq!(shifted(before, Shift::Unindent), after);
        }
    }

    #[test]
    fn no_selection_loses_any_code() {
        let text = "on start:\n\n    é = 1\n\t  \n  x\n";
        let code = |text: &str| text.split('\n').map(|line| line.trim_start().to_owned()).collect::<Vec<_>>();
        for end in 0..=units(text) {
            for (start, shift) in (0..=end).flat_map(|start| [(start, Shift::Indent), (start, Shift::Unindent)]) {
                let (letters, selection) = apply(text, start..end, shift);
                assert_eq!(code(&String::from_utf16(&letters).unwrap()), code(text), "{start}..{end}");
                assert!(selection.start <= selection.end && selection.end as usize <= letters.len(), "{start}..{end}");
            }
        }
    }
}
