//! Link to a worksheet: whoever opens it fills in the timestamps on the screen, and each is marked there.
//!
//! `#worksheet=` and base64url of deflated JSON. The answers are not in it: they are worked out from the drawing.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use serde::{Deserialize, Serialize};

use super::draw::{DrawMessage, DrawingPanel};
use crate::recorded::{CountingRule, LogicalClock, read_text};
use crate::scene::drawing::Blanks;
use crate::session::Panel;
use crate::session::session::Session;

/// Beginning of the fragment.
const SIGN: &str = "#worksheet=";
/// In characters, before anything is decoded, and in bytes after inflating.
const LONGEST_LINK: usize = 16 << 10;
const LONGEST_TEXT: usize = 128 << 10;
const HARDEST: u8 = 10;

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Worksheet {
    text: String,
    clock: Option<LogicalClock>,
    counting: CountingRule,
    blanks: Blanks,
}

impl Worksheet {
    fn read(link: &str) -> Option<Worksheet> {
        let (_, code) = link.trim().split_once(SIGN).filter(|(_, code)| code.len() <= LONGEST_LINK)?;
        let text = decompress_to_vec_with_limit(&URL_SAFE_NO_PAD.decode(code).ok()?, LONGEST_TEXT).ok()?;
        serde_json::from_slice(&text).ok()
    }
}

impl DrawingPanel {
    /// Is this meant as the link of a drawing?
    pub fn is_link(text: &str) -> bool {
        text.contains(SIGN)
    }

    /// The drawing that a link holds, apart from the one that the person works on.
    pub(in crate::session) fn from_link(link: &str) -> Option<DrawingPanel> {
        let Worksheet { text, clock, counting, blanks } = Worksheet::read(link)?;
        let mut panel = DrawingPanel::default();
        panel.run = read_text(&text).ok()?.into();
        (panel.text, panel.clock, panel.counting, panel.blanks) = (text, clock, counting, blanks);
        Some(panel)
    }

    /// The fragment that opens this worksheet, with no answer in it. `None`: nothing is blank, or it is too large for a link.
    pub fn worksheet_link(&self) -> Option<String> {
        self.clock.filter(|_| self.blanks != Blanks::None).and_then(|_| self.link())
    }

    /// The fragment that opens this drawing, with blanks or without. `None`: it is too large for a link.
    pub(in crate::session) fn link(&self) -> Option<String> {
        let sheet =
            Worksheet { text: self.text.clone(), clock: self.clock, counting: self.counting, blanks: self.blanks };
        let text = serde_json::to_vec(&sheet).ok()?;
        let link = format!("{SIGN}{}", URL_SAFE_NO_PAD.encode(compress_to_vec(&text, HARDEST)));
        (text.len() <= LONGEST_TEXT && link.len() <= LONGEST_LINK).then_some(link)
    }
}

impl Session {
    /// Opens a link to a worksheet. Is it one?
    pub(in crate::session) fn open_worksheet(&mut self, link: &str) -> bool {
        if !DrawingPanel::is_link(link) {
            return false;
        }
        let Some(sheet) = Worksheet::read(link) else {
            self.refuse("Not opened: the link to this worksheet is damaged; ask for it again.".to_owned());
            return true;
        };
        let Worksheet { text, clock, counting, blanks } = sheet;
        let messages = [
            DrawMessage::Type(text),
            DrawMessage::Stamps(clock),
            DrawMessage::Counting(counting),
            DrawMessage::Blanks(blanks),
        ];
        for message in messages {
            self.ask_tool(|tools| tools.drawing.update(message, &tools.shown));
        }
        self.view.panel = Panel::Draw;
        self.playback.playing = false;
        true
    }
}
