//! The colours with which a picture is painted: those of a theme, stronger ones, greys, or those of the system.

use crate::scene::draw::theme::{Theme, Tone};

/// A colour for every tone, and how heavy lines are.
#[derive(Clone, Debug, PartialEq)]
pub struct Colours {
    /// Line widths and dashes are multiplied by this.
    pub stroke: f32,
    /// CSS colours, by [`Tone::index`].
    by_tone: Vec<String>,
}

impl Colours {
    pub(crate) fn new(stroke: f32, colour: &dyn Fn(Tone) -> String) -> Colours {
        Colours { stroke, by_tone: Tone::all().map(colour).collect() }
    }

    pub fn of(theme: Theme) -> Colours {
        Colours::new(theme.stroke(), &|tone| theme.colour(tone).to_owned())
    }

    /// High-contrast colours: no pale lines, no secondary text colour, hues as dark as text.
    pub fn stronger(theme: Theme) -> Colours {
        let colour = |tone: Tone| theme.colour(tone.high_contrast()).to_owned();
        Colours::new(theme.stroke(), &colour)
    }

    /// For a printer without colours.
    pub fn greys() -> Colours {
        Colours::new(1.0, &|tone| grey(Theme::Projector.colour(tone)))
    }

    /// Foreground, background and accent of the person's system. Shapes carry the meaning that hue has elsewhere.
    pub fn system(ink: &str, background: &str, accent: &str) -> Colours {
        let colour = |tone: Tone| {
            let colour = match tone {
                Tone::Focus | Tone::Halo => accent,
                Tone::Canvas | Tone::Panel | Tone::Raised | Tone::Selection => background,
                Tone::Tint(_) | Tone::Wash(_) | Tone::OnHue(_) => background,
                _ => ink,
            };
            colour.to_owned()
        };
        Colours::new(1.25, &colour)
    }

    pub fn get(&self, tone: Tone) -> &str {
        self.by_tone.get(tone.index()).map_or("#000000", String::as_str)
    }
}

/// Red, green and blue of a colour written as `#1A2B3C`.
pub(super) fn parse_rgb(colour: &str) -> [u8; 3] {
    [1, 3, 5].map(|offset| {
        colour.get(offset..offset + 2).and_then(|digits| u8::from_str_radix(digits, 16).ok()).unwrap_or(0)
    })
}

/// Grey of the same luma as the colour.
fn grey(colour: &str) -> String {
    let [red, green, blue] = parse_rgb(colour).map(u32::from);
    let luma = (red * 299 + green * 587 + blue * 114 + 500) / 1000;
    format!("#{luma:02X}{luma:02X}{luma:02X}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::draw::theme::Hue;

    #[test]
    fn greys_are_grey_and_order_is_kept() {
        let greys = Colours::greys();
        for tone in Tone::all() {
            let colour = greys.get(tone);
            assert!(colour[1..3] == colour[3..5] && colour[3..5] == colour[5..7], "{tone:?}: {colour}");
        }
        assert_eq!((greys.get(Tone::Canvas), grey("#000000").as_str()), ("#FFFFFF", "#000000"));
        assert!(greys.get(Tone::Hue(Hue::Red)) < greys.get(Tone::Hue(Hue::Blue)));
    }

    #[test]
    fn the_system_gives_two_colours_and_an_accent() {
        let colours = Colours::system("rgb(1, 1, 1)", "rgb(2, 2, 2)", "rgb(3, 3, 3)");
        assert_eq!(colours.get(Tone::Hue(Hue::Amber)), colours.get(Tone::Ink0));
        assert_eq!(colours.get(Tone::Wash(Hue::Blue)), colours.get(Tone::Canvas));
        assert_ne!(colours.get(Tone::Focus), colours.get(Tone::Ink0));
    }
}
