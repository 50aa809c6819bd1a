//! QR codes as paths, for an audience to scan from a projection.

use qrcodegen::{QrCode, QrCodeEcc, QrSegment, Version};

use crate::scene::draw::path::{Path, Rect};

/// Width of the light border, in modules. Scanners need it to find the code.
const QUIET_ZONE: i32 = 4;
/// The largest code that is made has 97 modules a side. Projected as in a presentation, a larger one has modules so
/// small that the last row of a room cannot read it.
const MAX_VERSION: u8 = 20;
/// Largest version for a code that fills the screen: 137 modules, five pixels each on a projector of 720 lines.
const MAX_FULL_SCREEN_VERSION: u8 = 30;

/// The dark modules of a code, each one unit wide.
#[derive(Clone, Debug, PartialEq)]
pub struct Code {
    /// Modules from edge to edge, the quiet zone included.
    pub side: u16,
    pub dark: Path,
}

/// The code of a text; `None` if the text is too long for one that can be read across a room.
pub fn qr_code(text: &str) -> Option<Code> {
    encode(MAX_VERSION, text)
}

/// QR code that fills the height of the screen, and so can hold twice as much as [`qr_code`].
pub fn full_screen_qr_code(text: &str) -> Option<Code> {
    encode(MAX_FULL_SCREEN_VERSION, text)
}

fn encode(max_version: u8, text: &str) -> Option<Code> {
    let segments = QrSegment::make_segments(text);
    let code = QrCode::encode_segments_advanced(
        &segments,
        QrCodeEcc::Low,
        Version::MIN,
        Version::new(max_version),
        None,
        true,
    )
    .ok()?;
    let mut dark_runs = Vec::new();
    for y in 0..code.size() {
        let mut x = 0;
        while x < code.size() {
            // Modules beside one another are one box, so that no hairline shows between them.
            let length = (x..code.size()).take_while(|x| code.get_module(*x, y)).count() as i32;
            if length > 0 {
                dark_runs.push(Rect::new((x + QUIET_ZONE) as f32, (y + QUIET_ZONE) as f32, length as f32, 1.0));
            }
            x += length.max(1);
        }
    }
    Some(Code { side: (code.size() + 2 * QUIET_ZONE) as u16, dark: Path::boxes(&dark_runs) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_has_its_three_finders_and_a_quiet_zone() {
        let code = qr_code("https://example.org/#s=AgE").expect("it fits");
        let side = f32::from(code.side);
        assert_eq!(code.side, 25 + 8);
        let bounds = code.dark.bounds();
        assert_eq!((bounds.x, bounds.y, bounds.right(), bounds.bottom()), (4.0, 4.0, side - 4.0, side - 4.0));
    }

    #[test]
    fn a_text_beyond_the_largest_version_has_no_code() {
        assert!(qr_code(&"a".repeat(858)).is_some());
        assert!(qr_code(&"a".repeat(859)).is_none());
    }
}
