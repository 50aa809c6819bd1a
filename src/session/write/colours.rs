//! Colours of a program: key words, quoted texts, messages and phases. A message has the hue of its arrow, a phase that of its ring.

use crate::model::Set;
use crate::program::Program;

/// Kind of a piece of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CodePiece {
    Plain,
    /// Word of the language.
    Key,
    /// Quoted text or a remark.
    Said,
    Message,
    /// Word that a process can be, and that has a look of its own.
    Phase,
}

/// Words with a colour in the pictures.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ColouredWords {
    pub messages: Set<String>,
    pub phases: Set<String>,
}

/// Words that begin a part or a line. Inside a line they are names, or as plain as in a book.
const KEYS: [&str; 35] = [
    "algorithm",
    "run",
    "assumes",
    "parameters",
    "state",
    "durable",
    "on",
    "start",
    "recover",
    "request",
    "timer",
    "when",
    "def",
    "always",
    "eventually",
    "observer",
    "after",
    "every",
    "event",
    "clients",
    "see",
    "show",
    "send",
    "cancel",
    "indicate",
    "answer",
    "if",
    "elif",
    "else",
    "for",
    "while",
    "break",
    "continue",
    "pass",
    "return",
];

impl ColouredWords {
    pub fn of(program: &Program) -> ColouredWords {
        ColouredWords {
            messages: program.messages.iter().map(|message| message.name.name.clone()).collect(),
            phases: program.role_styles.iter().map(|(word, _)| word.name.clone()).collect(),
        }
    }

    /// Pieces of a line, which together are the line.
    pub fn pieces<'a>(&self, line: &'a str) -> Vec<(CodePiece, &'a str)> {
        let mut pieces: Vec<(CodePiece, &str)> = Vec::new();
        let (mut rest, mut is_first, mut is_part) = (line, true, false);
        while let Some(sign) = rest.chars().next() {
            let is_name = |letter: char| letter.is_alphanumeric() || letter == '_';
            let (kind, length) = match sign {
                '#' => (CodePiece::Said, rest.len()),
                '"' => (CodePiece::Said, rest[1..].find('"').map_or(rest.len(), |end| end + 2)),
                letter if is_name(letter) => {
                    let length = rest.find(|letter| !is_name(letter)).unwrap_or(rest.len());
                    let word = &rest[..length];
                    let is_key = KEYS.contains(&word) && (is_first || is_part || word == "when");
                    // “on start”, “after every event”, “clients see”.
                    is_part = is_key && (is_first || is_part) && ["on", "after", "every", "clients"].contains(&word);
                    is_first = false;
                    let kind = match word {
                        _ if self.messages.contains(word) => CodePiece::Message,
                        _ if self.phases.contains(word) => CodePiece::Phase,
                        _ if is_key => CodePiece::Key,
                        _ => CodePiece::Plain,
                    };
                    (kind, length)
                }
                sign => (CodePiece::Plain, sign.len_utf8()),
            };
            let (piece, after) = rest.split_at(length);
            match pieces.last_mut() {
                // Both lie in the same line, one after the other.
                Some((CodePiece::Plain, last)) if kind == CodePiece::Plain => {
                    let from = line.len() - rest.len() - last.len();
                    *last = &line[from..line.len() - after.len()];
                }
                _ => pieces.push((kind, piece)),
            }
            rest = after;
        }
        pieces
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::program::parse_program;

    #[test]
    fn a_line_is_cut_into_pieces_that_are_the_line() {
        let text = "state:\n    phase: idle | held\n\non request enter:\n    send ASK to others\n\non ASK from q:\n    phase = held\n\nshow held as holder\n";
        let words = ColouredWords::of(&parse_program(text).unwrap());
        let coloured = |line| {
            let pieces = words.pieces(line);
            assert_eq!(pieces.iter().map(|(_, piece)| *piece).collect::<String>(), line);
            pieces.into_iter().filter(|(kind, _)| *kind != CodePiece::Plain).collect::<Vec<_>>()
        };
        assert_eq!(
            coloured("on request enter when phase == held:  # “é”"),
            [
                (CodePiece::Key, "on"),
                (CodePiece::Key, "request"),
                (CodePiece::Key, "when"),
                (CodePiece::Phase, "held"),
                (CodePiece::Said, "# “é”"),
            ]
        );
        assert_eq!(coloured("    send ASK to others"), [(CodePiece::Key, "send"), (CodePiece::Message, "ASK")]);
        assert_eq!(coloured("    run = state + 1"), [(CodePiece::Key, "run")]);
        assert_eq!(coloured("on start:"), [(CodePiece::Key, "on"), (CodePiece::Key, "start")]);
        assert_eq!(coloured("always \"open"), [(CodePiece::Key, "always"), (CodePiece::Said, "\"open")]);
        assert_eq!(coloured("€ é ü"), []);
    }
}
