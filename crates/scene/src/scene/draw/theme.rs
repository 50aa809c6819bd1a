//! Themes: colours by role. A picture names a [`Tone`], and a [`Theme`] gives its colour.
//!
//! `static/tokens.css` holds the same values for the page; a test below compares the two, so neither can drift.

/// The colour family of a mark. Its kind is shown by its shape, and a message's outcome by its line, never by hue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Hue {
    Blue,
    Amber,
    Green,
    Red,
    Magenta,
    Slate,
    Violet,
    Teal,
    Orange,
    Navy,
    Lime,
    Plum,
    Olive,
    Taupe,
}

impl Hue {
    /// The hues that have a color of their own for every kind of [`Tone`].
    pub const MAIN: [Hue; 6] = [Hue::Blue, Hue::Amber, Hue::Green, Hue::Red, Hue::Magenta, Hue::Slate];
    /// The hues that only messages have. Each has a tint, and one color that is legible as text.
    pub const OF_MESSAGES: [Hue; 8] =
        [Hue::Violet, Hue::Teal, Hue::Orange, Hue::Navy, Hue::Lime, Hue::Plum, Hue::Olive, Hue::Taupe];

    /// The position in [`Hue::OF_MESSAGES`], if it is one of those.
    pub fn message_index(self) -> Option<usize> {
        (self as usize).checked_sub(Hue::MAIN.len())
    }

    pub fn name(self) -> &'static str {
        match self {
            Hue::Blue => "blue",
            Hue::Amber => "amber",
            Hue::Green => "green",
            Hue::Red => "red",
            Hue::Magenta => "magenta",
            Hue::Slate => "slate",
            Hue::Violet => "violet",
            Hue::Teal => "teal",
            Hue::Orange => "orange",
            Hue::Navy => "navy",
            Hue::Lime => "lime",
            Hue::Plum => "plum",
            Hue::Olive => "olive",
            Hue::Taupe => "taupe",
        }
    }
}

/// The role of a colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Tone {
    /// Body text, facts.
    Ink0,
    /// Secondary text.
    Ink1,
    /// Tertiary text; on raised surfaces only when large.
    Ink2,
    Canvas,
    Panel,
    Raised,
    /// Decoration only: it has no contrast to speak of.
    Hairline,
    Focus,
    Selection,
    /// The yellow around what has just changed. No text is written on it, so it can stay bright in the dark.
    Halo,
    /// The data colour: at least 3:1 on every surface.
    Hue(Hue),
    /// 16 % of the hue: pills, cells, discs. Ink is the text on it.
    Tint(Hue),
    /// 8 % of the hue: lane backgrounds, under data marks.
    Wash(Hue),
    /// The hue darkened (or lightened) until it can be read as text.
    TextHue(Hue),
    /// Text on a fill of the hue.
    OnHue(Hue),
}

impl Tone {
    pub const COUNT: usize = 10 + 5 * 6 + 2 * 8;

    /// The tones that have a color of their own.
    pub fn all() -> impl Iterator<Item = Tone> {
        use Tone::{Canvas, Focus, Hairline, Halo, Ink0, Ink1, Ink2, Panel, Raised, Selection};
        let plain = [Ink0, Ink1, Ink2, Canvas, Panel, Raised, Hairline, Focus, Selection, Halo];
        let hued = [Tone::Hue as fn(Hue) -> Tone, Tone::Tint, Tone::Wash, Tone::TextHue, Tone::OnHue];
        let hued = hued.into_iter().flat_map(|tone| Hue::MAIN.map(tone));
        plain.into_iter().chain(hued).chain(Hue::OF_MESSAGES.map(Tone::TextHue)).chain(Hue::OF_MESSAGES.map(Tone::Tint))
    }

    /// The tone in [`Tone::all`] whose color this one has.
    fn source(self) -> Tone {
        match self {
            Tone::Hue(hue) if hue.message_index().is_some() => Tone::TextHue(hue),
            Tone::Wash(hue) if hue.message_index().is_some() => Tone::Wash(Hue::Slate),
            Tone::OnHue(hue) if hue.message_index().is_some() => Tone::OnHue(Hue::Slate),
            _ => self,
        }
    }

    /// Position in [`Tone::all`]: the painters cache colours by it.
    pub fn index(self) -> usize {
        match self.source() {
            Tone::Ink0 => 0,
            Tone::Ink1 => 1,
            Tone::Ink2 => 2,
            Tone::Canvas => 3,
            Tone::Panel => 4,
            Tone::Raised => 5,
            Tone::Hairline => 6,
            Tone::Focus => 7,
            Tone::Selection => 8,
            Tone::Halo => 9,
            Tone::TextHue(hue) if let Some(index) = hue.message_index() => 40 + index,
            Tone::Tint(hue) if let Some(index) = hue.message_index() => 48 + index,
            Tone::Hue(hue) => 10 + hue as usize,
            Tone::Tint(hue) => 16 + hue as usize,
            Tone::Wash(hue) => 22 + hue as usize,
            Tone::TextHue(hue) => 28 + hue as usize,
            Tone::OnHue(hue) => 34 + hue as usize,
        }
    }

    /// The tone that stands in for this one when more contrast is asked for. Each has been measured as text.
    pub fn high_contrast(self) -> Tone {
        match self {
            Tone::Ink1 | Tone::Ink2 => Tone::Ink0,
            Tone::Hairline => Tone::Ink0,
            Tone::Panel => Tone::Canvas,
            Tone::Hue(hue) => Tone::TextHue(hue),
            Tone::OnHue(_) => Tone::Canvas,
            other => other,
        }
    }

    /// The custom property of `static/tokens.css`.
    pub fn property(self) -> String {
        match self.source() {
            Tone::Ink0 => "--ink-0".into(),
            Tone::Ink1 => "--ink-1".into(),
            Tone::Ink2 => "--ink-2".into(),
            Tone::Canvas => "--surface-canvas".into(),
            Tone::Panel => "--surface-panel".into(),
            Tone::Raised => "--surface-raised".into(),
            Tone::Hairline => "--hairline".into(),
            Tone::Focus => "--focus".into(),
            Tone::Selection => "--selection".into(),
            Tone::Halo => "--halo".into(),
            Tone::Hue(hue) => format!("--hue-{}", hue.name()),
            Tone::Tint(hue) => format!("--tint-{}", hue.name()),
            Tone::Wash(hue) => format!("--wash-{}", hue.name()),
            Tone::TextHue(hue) => format!("--text-{}", hue.name()),
            Tone::OnHue(hue) => format!("--on-{}", hue.name()),
        }
    }
}

/// Set of colours.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Theme {
    #[default]
    Light,
    Dark,
    /// Light with deeper hues and heavier lines, since the ambient light of a lecture room lowers contrast.
    Projector,
}

struct Palette {
    plain: [&'static str; 10],
    /// Hue, tint, wash, text, on; each in the order of [`Hue::MAIN`].
    hued: [[&'static str; 6]; 5],
    /// Text and tint, each in the order of [`Hue::OF_MESSAGES`].
    of_messages: [[&'static str; 8]; 2],
}

const LIGHT: Palette = Palette {
    plain: [
        "#14202B", "#465464", "#64707E", "#FFFFFF", "#F5F7FA", "#EDF0F4", "#C9D1DA", "#0B57D0", "#FFE58A", "#FFDB5C",
    ],
    hued: [
        ["#2B7CF0", "#A8800F", "#44795C", "#8C1B05", "#C92C92", "#323C48"],
        ["#DDEAFD", "#F1EBD9", "#E1EAE5", "#EDDBD7", "#F6DDEE", "#DEE0E2"],
        ["#EEF5FE", "#F8F5EC", "#F0F4F2", "#F6EDEB", "#FBEEF6", "#EFEFF0"],
        ["#1459C7", "#735600", "#2F6349", "#8F1D08", "#A81E7A", "#14202B"],
        ["#0F141A", "#0F141A", "#FFFFFF", "#FFFFFF", "#FFFFFF", "#FFFFFF"],
    ],
    of_messages: [
        ["#7E30E1", "#00758F", "#BA4700", "#1C1A94", "#2A7A00", "#5E0F66", "#4A2A0C", "#756577"],
        ["#EADDFA", "#D6E8ED", "#F3E1D6", "#DADAED", "#DCE9D6", "#E5D8E6", "#E2DCD8", "#E8E6E9"],
    ],
};

const DARK: Palette = Palette {
    plain: [
        "#EDF2F7", "#AEBBC8", "#8E9BA8", "#0F141A", "#171F28", "#202A35", "#35424F", "#8AB4FF", "#5A4A00", "#FFE58A",
    ],
    hued: [
        ["#1590EE", "#F4CE2E", "#63EDBA", "#F0471C", "#B26C90", "#C8D4E6"],
        ["#10283C", "#34321D", "#1C3734", "#331C1A", "#29222D", "#2D333B"],
        ["#0F1E2B", "#21231C", "#162527", "#21181A", "#1C1B23", "#1E232A"],
        ["#6DB6FF", "#F4CE2E", "#63EDBA", "#FF7A57", "#E39AC4", "#EDF2F7"],
        ["#0F141A", "#0F141A", "#0F141A", "#0F141A", "#0F141A", "#0F141A"],
    ],
    of_messages: [
        ["#AE82FF", "#00B8C4", "#FFA24D", "#9CF6FF", "#6CC42B", "#F273FF", "#E4FF9E", "#B09468"],
        ["#28253E", "#0C2E35", "#352A22", "#25383E", "#1D301C", "#33233E", "#31392F", "#282826"],
    ],
};

const PROJECTOR: Palette = Palette {
    plain: [
        "#14202B", "#2F3B48", "#465464", "#FFFFFF", "#F5F7FA", "#EDF0F4", "#AAB4C0", "#0B57D0", "#FFE58A", "#FFDB5C",
    ],
    hued: [
        ["#1463E0", "#8A6800", "#36704F", "#760F00", "#B8187F", "#151C24"],
        ["#D9E6FA", "#ECE7D6", "#DFE8E3", "#E9D9D6", "#F4DAEB", "#DADBDC"],
        ["#ECF3FD", "#F6F3EB", "#EFF4F1", "#F4ECEB", "#F9EDF5", "#ECEDED"],
        ["#1459C7", "#735600", "#2F6349", "#760F00", "#A81E7A", "#14202B"],
        ["#FFFFFF", "#FFFFFF", "#FFFFFF", "#FFFFFF", "#FFFFFF", "#FFFFFF"],
    ],
    of_messages: LIGHT.of_messages,
};

impl Theme {
    pub const ALL: [Theme; 3] = [Theme::Light, Theme::Dark, Theme::Projector];

    /// `#RRGGBB`.
    pub fn colour(self, tone: Tone) -> &'static str {
        let palette = match self {
            Theme::Light => &LIGHT,
            Theme::Dark => &DARK,
            Theme::Projector => &PROJECTOR,
        };
        match tone.index() {
            plain @ 0..10 => palette.plain[plain],
            hued @ 10..40 => palette.hued[(hued - 10) / 6][(hued - 10) % 6],
            of_message => palette.of_messages[(of_message - 40) / 8][(of_message - 40) % 8],
        }
    }

    pub fn next(self) -> Theme {
        Theme::ALL[(self as usize + 1) % Theme::ALL.len()]
    }

    pub fn named(name: &str) -> Option<Theme> {
        Theme::ALL.into_iter().find(|theme| theme.name() == name)
    }

    /// The value of `data-theme` on the page.
    pub fn name(self) -> &'static str {
        match self {
            Theme::Light => "light",
            Theme::Dark => "dark",
            Theme::Projector => "projector",
        }
    }

    /// The painters multiply every line width and dash by this. Glyphs are exempt: their lines grow with their box.
    pub fn stroke(self) -> f32 {
        match self {
            Theme::Light | Theme::Dark => 1.0,
            Theme::Projector => 1.5,
        }
    }

    /// Enlargement of lanes, marks and type, for a hall where the run is looked at from afar.
    pub fn enlargement(self) -> f32 {
        match self {
            Theme::Light | Theme::Dark => 1.0,
            Theme::Projector => 1.3,
        }
    }

    /// Enlargement of layouts: lanes, glyphs, type. Heavier lines need larger marks.
    pub fn density(self) -> f32 {
        self.stroke()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn linear_channel(value: u8) -> f64 {
        let v = f64::from(value) / 255.0;
        if v <= 0.03928 { v / 12.92 } else { ((v + 0.055) / 1.055).powf(2.4) }
    }

    fn luminance(colour: &str) -> f64 {
        let part = |at: usize| linear_channel(u8::from_str_radix(&colour[at..at + 2], 16).expect("two hex digits"));
        0.2126 * part(1) + 0.7152 * part(3) + 0.0722 * part(5)
    }

    /// WCAG 2 contrast ratio.
    fn contrast(a: &str, b: &str) -> f64 {
        let (a, b) = (luminance(a), luminance(b));
        (a.max(b) + 0.05) / (a.min(b) + 0.05)
    }

    fn assert_contrast(theme: Theme, mark: Tone, background: Tone, min_ratio: f64) {
        let ratio = contrast(theme.colour(mark), theme.colour(background));
        assert!(ratio >= min_ratio, "{theme:?}: {mark:?} on {background:?} is {ratio:.2}, promised {min_ratio}");
    }

    const SURFACES: [Tone; 3] = [Tone::Canvas, Tone::Panel, Tone::Raised];

    #[test]
    fn index_is_the_position() {
        assert_eq!(Tone::all().count(), Tone::COUNT);
        for (position, tone) in Tone::all().enumerate() {
            assert_eq!(tone.index(), position, "{tone:?}");
        }
    }

    #[test]
    fn marks_stand_out_from_every_background() {
        for theme in Theme::ALL {
            for hue in Hue::MAIN {
                for surface in SURFACES {
                    assert_contrast(theme, Tone::Hue(hue), surface, 3.0);
                }
                // A message may cross any lane's wash.
                for wash in Hue::MAIN {
                    assert_contrast(theme, Tone::Hue(hue), Tone::Wash(wash), 3.0);
                }
            }
            for surface in SURFACES {
                assert_contrast(theme, Tone::Focus, surface, 3.0);
            }
        }
    }

    #[test]
    fn text_can_be_read() {
        for theme in Theme::ALL {
            for hue in Hue::MAIN {
                for surface in SURFACES {
                    assert_contrast(theme, Tone::TextHue(hue), surface, 4.5);
                }
                assert_contrast(theme, Tone::OnHue(hue), Tone::Hue(hue), 4.5);
                assert_contrast(theme, Tone::Ink0, Tone::Tint(hue), 11.0);
                assert_contrast(theme, Tone::Ink0, Tone::Wash(hue), 11.0);
            }
            for surface in SURFACES {
                for hue in Hue::OF_MESSAGES {
                    assert_contrast(theme, Tone::Hue(hue), surface, 4.5);
                }
                assert_contrast(theme, Tone::Ink0, surface, 7.0);
                assert_contrast(theme, Tone::Ink1, surface, 4.5);
            }
            // The third ink is promised for the canvas and the panel; on raised surfaces it may only be large.
            assert_contrast(theme, Tone::Ink2, Tone::Canvas, 4.5);
            assert_contrast(theme, Tone::Ink2, Tone::Panel, 4.5);
            assert_contrast(theme, Tone::Ink2, Tone::Raised, 3.0);
            assert_contrast(theme, Tone::Ink0, Tone::Selection, 7.0);
        }
    }

    #[test]
    fn high_contrast_tones_have_more_contrast() {
        for theme in Theme::ALL {
            let stronger = |tone: Tone| theme.colour(tone.high_contrast());
            for tone in Tone::all().filter(|tone| *tone != tone.high_contrast()) {
                if matches!(tone, Tone::Panel | Tone::OnHue(_)) {
                    continue;
                }
                let (before, after) = (theme.colour(tone), theme.colour(tone.high_contrast()));
                let background = theme.colour(Tone::Canvas);
                // A ratio of 7 is enough (WCAG AAA).
                assert!(contrast(after, background) >= contrast(before, background).min(7.0), "{theme:?} {tone:?}");
            }
            for family in Hue::MAIN {
                let hue = stronger(Tone::Hue(family));
                for background in [Tone::Canvas, Tone::Panel, Tone::Raised, Tone::OnHue(family)] {
                    assert!(contrast(hue, stronger(background)) >= 4.5, "{theme:?}: {family:?} on {background:?}");
                }
                for wash in Hue::MAIN {
                    assert!(contrast(hue, stronger(Tone::Wash(wash))) >= 4.5, "{theme:?}: {family:?} on {wash:?}");
                }
            }
            assert!(contrast(stronger(Tone::Hairline), stronger(Tone::Canvas)) >= 3.0, "{theme:?}: lines of the frame");
        }
    }

    #[test]
    fn the_page_strengthens_the_same_tones() {
        let css = include_str!("../../../../../static/tokens.css");
        let block = css.split("@media (prefers-contrast: more) {").nth(1).and_then(|rest| rest.split('}').next());
        let block = block.expect("a block for more contrast");
        for tone in Tone::all().filter(|tone| *tone != tone.high_contrast()) {
            let line = format!("{}: var({});", tone.property(), tone.high_contrast().property());
            assert!(block.contains(&line), "{line}");
        }
    }

    #[test]
    fn the_contrast_formula_gives_known_ratios() {
        // Known ratios, so that the formula itself is tested.
        for (a, b, ratio) in [("#2B7CF0", "#FFFFFF", 4.00), ("#A8800F", "#EDF0F4", 3.19), ("#F0471C", "#0F141A", 4.95)]
        {
            assert!((contrast(a, b) - ratio).abs() < 0.01, "{a} on {b}: {}", contrast(a, b));
        }
    }

    #[test]
    fn the_page_has_the_same_values() {
        let css = include_str!("../../../../../static/tokens.css");
        for theme in Theme::ALL {
            let selector = format!("[data-theme=\"{}\"] {{", theme.name());
            let block = css.split(&selector).nth(1).and_then(|rest| rest.split('}').next()).expect("a block per theme");
            for tone in Tone::all() {
                let key = format!("{}: ", tone.property());
                let value = block.split(&key).nth(1).and_then(|rest| rest.split(';').next());
                assert_eq!(value, Some(theme.colour(tone)), "{theme:?} {}", tone.property());
            }
            let colours = block.matches('#').count();
            assert_eq!(colours, Tone::COUNT, "{theme:?}: a colour of the page that the table does not know");
            for (key, factor) in [("--stroke: ", theme.stroke()), ("--density: ", theme.density())] {
                let value = block.split(key).nth(1).and_then(|rest| rest.split(';').next());
                assert_eq!(value.map_or(Ok(1.0), str::parse), Ok(factor), "{theme:?} {key}");
            }
        }
    }
}
