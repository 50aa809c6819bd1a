//! Text from outside: decoding of files, and safe display.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::fmt::Write;

use thiserror::Error;

/// Error for bytes that are not text, with the line of the first bad byte. That is 0 if they can't be unpacked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[error("{}", self.sentence())]
pub struct NotText {
    pub line: usize,
}

impl NotText {
    fn sentence(self) -> String {
        match self.line {
            0 => "the compressed file is damaged, or it unpacks to more than 64 MB; unpack it, and open what you get"
                .to_owned(),
            line => format!("line {line} isn't valid UTF-8 or UTF-16; save the file as UTF-8"),
        }
    }
}

/// Byte-order mark: it may begin a text to tell the encoding, and is no part of the text.
const BOM: char = '\u{feff}';

/// Decodes the text of a file: UTF-8 or UTF-16, with a byte-order mark or without, as editors, shells and spreadsheets
/// save it.
pub fn decode_text(bytes: Vec<u8>) -> Result<String, NotText> {
    // UTF-16 without a BOM is recognised by a zero byte: all supported formats begin with an ASCII character.
    let to_code_unit: fn([u8; 2]) -> u16 = match bytes.as_slice() {
        [0xff, 0xfe, 0, 0, ..] => return Err(NotText { line: 1 }),
        [0xff, 0xfe, ..] | [1..=0xff, 0, ..] => u16::from_le_bytes,
        [0xfe, 0xff, ..] | [0, 1..=0xff, ..] => u16::from_be_bytes,
        _ => {
            let text = String::from_utf8(bytes).map_err(|error| {
                let valid = &error.as_bytes()[..error.utf8_error().valid_up_to()];
                NotText { line: 1 + valid.iter().filter(|byte| **byte == b'\n').count() }
            })?;
            return Ok(normalise(text));
        }
    };
    let mut text = String::with_capacity(bytes.len() / 2);
    let units = bytes.chunks(2).map(|pair| match pair {
        [first, second] => to_code_unit([*first, *second]),
        // An odd last byte becomes a lone surrogate, which fails to decode.
        _ => 0xdc00,
    });
    for character in char::decode_utf16(units) {
        text.push(character.map_err(|_| NotText { line: 1 + text.matches('\n').count() })?);
    }
    Ok(normalise(text))
}

/// Removes the byte-order mark, and replaces carriage returns by line feeds where they alone end the lines.
fn normalise(mut text: String) -> String {
    if text.starts_with(BOM) {
        text.remove(0);
    }
    if text.contains('\r') && !text.contains('\n') {
        text = text.replace('\r', "\n");
    }
    text
}

/// Text without its byte-order mark, which may be left in decoded or pasted text.
pub fn strip_bom(text: &str) -> &str {
    text.strip_prefix(BOM).unwrap_or(text)
}

thread_local! {
    static INTERNED: RefCell<BTreeSet<&'static str>> = const { RefCell::new(BTreeSet::new()) };
}

/// Interns a text, leaking each distinct one once. Names of messages and variables must be `'static`, but those of a
/// recorded run are read at run time.
pub fn interned(text: &str) -> &'static str {
    INTERNED.with_borrow_mut(|known| match known.get(text) {
        Some(known) => known,
        None => {
            let leaked: &'static str = Box::leak(text.to_owned().into_boxed_str());
            known.insert(leaked);
            leaked
        }
    })
}

/// Whether a character acts on the terminal instead of being seen: control characters, and those that reverse the order
/// of others.
pub fn is_control_or_bidi(character: char) -> bool {
    character.is_control() || matches!(character, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Escapes control and bidirectional characters as JSON does, so that a terminal shows them and does not act on them.
pub fn escape_controls(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '\n' => out.push_str("\\n"),
            '\r' => out.push_str("\\r"),
            '\t' => out.push_str("\\t"),
            character if is_control_or_bidi(character) => {
                // Writing to a `String` cannot fail.
                let _infallible = write!(out, "\\u{:04x}", character as u32);
            }
            character => out.push(character),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_are_read_however_they_were_saved() {
        let text = "{\"title\": \"Gleich – 😀\"}\r\n";
        let to_utf16 =
            |to_bytes: fn(u16) -> [u8; 2], text: &str| text.encode_utf16().flat_map(to_bytes).collect::<Vec<u8>>();
        let with_bom = format!("{BOM}{text}");
        for bytes in [
            text.as_bytes().to_vec(),
            with_bom.as_bytes().to_vec(),
            to_utf16(u16::to_le_bytes, &with_bom),
            to_utf16(u16::to_be_bytes, &with_bom),
            to_utf16(u16::to_le_bytes, text),
            to_utf16(u16::to_be_bytes, text),
        ] {
            assert_eq!(decode_text(bytes).as_deref(), Ok(text));
        }
        assert_eq!(decode_text(b"a\rb\r".to_vec()).as_deref(), Ok("a\nb\n"));
        assert_eq!(decode_text(Vec::new()).as_deref(), Ok(""));
        assert_eq!(decode_text(vec![b'7']).as_deref(), Ok("7"));
    }

    #[test]
    fn invalid_encoding_is_refused_with_its_line() {
        // Windows-1252, a truncated UTF-16 code unit, UTF-32.
        assert_eq!(decode_text(b"a\nb\n\xe9t\xe9".to_vec()), Err(NotText { line: 3 }));
        assert_eq!(decode_text(vec![0xff, 0xfe, b'a', 0, b'\n', 0, b'b']), Err(NotText { line: 2 }));
        assert_eq!(decode_text(vec![0xff, 0xfe, 0, 0, b'a', 0, 0, 0]), Err(NotText { line: 1 }));
    }

    #[test]
    fn control_characters_are_escaped() {
        assert_eq!(escape_controls("\u{1b}[2Jred\u{7}\u{9b}1m\u{202e}"), "\\u001b[2Jred\\u0007\\u009b1m\\u202e");
        assert_eq!(escape_controls("a\r\n\tété 😀"), "a\\r\\n\\tété 😀");
    }
}
