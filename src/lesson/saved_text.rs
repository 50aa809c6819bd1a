//! The text of a file that a student or a teacher has saved, including one from an older Windows editor.

use crate::model::{NotText, decode_text};
use crate::recorded::file_text;

/// The characters of the bytes 0x80 to 0x9f in Windows-1252. Every other byte is its own code point.
const WINDOWS_1252: &str = "€�‚ƒ„…†‡ˆ‰Š‹Œ�Ž��‘’“”•–—˜™š›œ�žŸ";

/// Decodes UTF-8 or UTF-16. Bytes that are invalid in UTF-8 are read as Windows-1252, unless the file is binary.
pub fn saved_text(bytes: &[u8]) -> Result<String, NotText> {
    let text = decode_text(bytes.to_vec()).or_else(|error| {
        if bytes.contains(&0) {
            return Err(error);
        }
        let mut text = String::new();
        for chunk in bytes.utf8_chunks() {
            text += chunk.valid();
            text.extend(chunk.invalid().iter().copied().map(windows_character));
        }
        decode_text(text.into_bytes())
    })?;
    // Text that was copied from a terminal may have color codes, which are removed as from any other file.
    if text.contains('\u{1b}') { file_text(text.into_bytes()) } else { Ok(text) }
}

fn windows_character(byte: u8) -> char {
    let special = byte.checked_sub(0x80).and_then(|index| WINDOWS_1252.chars().nth(index.into()));
    special.unwrap_or(char::from(byte))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn windows_text_is_read_and_binary_data_is_not() {
        assert_eq!(saved_text(b"\x80 \x93\xdcbung\x94 \x9f\xa0\r").as_deref(), Ok("€ “Übung” Ÿ\u{a0}\n"));
        assert_eq!(saved_text(b"Zo\xc3\xab and Zo\xeb").as_deref(), Ok("Zoë and Zoë"));
        assert_eq!(saved_text(b"\x1b[1mon\x1b[0m").as_deref(), Ok("on"));
        assert_eq!(saved_text(b"\x89PNG\r\n\0\0"), Err(NotText { line: 1 }));
    }
}
