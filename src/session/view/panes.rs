//! Which panes of the view *All tools* are open, and how that is stored.

use crate::session::message::Pane;

/// Every pane with its name in the browser's storage, in the order of [`Pane`].
const STORED_NAMES: [&str; 4] = ["network", "details", "next-up", "timeline"];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Panes {
    /// Whether the user has opened or folded each pane. Without a choice, the height of the window decides.
    choices: [Option<bool>; STORED_NAMES.len()],
    /// Whether the window is too short for the diagram and all panes.
    pub is_window_short: bool,
}

impl Panes {
    pub fn is_open(&self, pane: Pane) -> bool {
        let takes_height = matches!(pane, Pane::Network | Pane::Timeline);
        self.choices[pane as usize].unwrap_or(!(takes_height && self.is_window_short))
    }

    pub fn toggle(&mut self, pane: Pane) {
        self.choices[pane as usize] = Some(!self.is_open(pane));
    }

    /// The user's choices as text, such as "network=open timeline=folded".
    pub fn write(&self) -> String {
        let choices = STORED_NAMES.into_iter().zip(self.choices);
        choices.filter_map(|(name, choice)| Some(stored_choice(name, choice?))).collect::<Vec<_>>().join(" ")
    }

    /// Reads what [`Panes::write`] wrote, and skips words that it doesn't know.
    pub fn read(text: &str) -> Panes {
        let is_stored = |choice: String| text.split_whitespace().any(|word| word == choice);
        let choice = |name| [true, false].into_iter().find(|is_open| is_stored(stored_choice(name, *is_open)));
        Panes { choices: STORED_NAMES.map(choice), is_window_short: false }
    }
}

fn stored_choice(name: &str, is_open: bool) -> String {
    format!("{name}={}", if is_open { "open" } else { "folded" })
}

#[cfg(test)]
mod tests {
    use super::*;

    const ALL: [Pane; 4] = [Pane::Network, Pane::Details, Pane::NextUp, Pane::Timeline];

    #[test]
    fn a_short_window_folds_the_panes_that_take_height_unless_the_user_opened_them() {
        let mut panes = Panes { is_window_short: true, ..Panes::default() };
        assert_eq!(ALL.map(|pane| panes.is_open(pane)), [false, true, true, false]);
        panes.toggle(Pane::Network);
        assert_eq!(ALL.map(|pane| panes.is_open(pane)), [true, true, true, false]);
        panes.is_window_short = false;
        assert_eq!(ALL.map(|pane| panes.is_open(pane)), [true; 4]);
    }

    #[test]
    fn only_choices_are_stored_and_unknown_words_are_skipped() {
        let mut panes = Panes::default();
        assert_eq!(panes.write(), "");
        panes.toggle(Pane::NextUp);
        assert_eq!(panes.write(), "next-up=folded");
        assert_eq!(Panes::read("charts=open network=wide next-up=folded"), panes);
    }
}
