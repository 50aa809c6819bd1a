//! The row of chips over the picture. Each one names an active fault, and clicking it ends that fault.

use yew::prelude::*;

use crate::scene::draw::glyph::GlyphKind;
use crate::session::watch::chips::{Chip, ChipKind, fitted};
use crate::session::{Input, Shown};
use crate::ui::browser::browser;
use crate::ui::calm::NARROW_WINDOW_QUERY;
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::icon::sized_icon;
use crate::ui::widgets::menu;

/// With more chips than this, the last ones are in a menu.
const MAX_IN_ROW: usize = 3;
const MAX_IN_ROW_ON_PHONE: usize = 2;

/// The chips, followed by `extra`. Until the user has acted in a playground, the row says how to do that.
pub fn chip_bar(shown: &Shown, chips: &[Chip], extra: Html, dispatch: &Callback<Input>) -> Html {
    let class_of = |chip: &Chip| match chip.kind {
        ChipKind::Broken => "fault-chip is-broken",
        ChipKind::Degraded => "fault-chip is-degraded",
        ChipKind::Rule => "fault-chip is-broken is-rule",
        ChipKind::Setting => "fault-chip",
    };
    let chip = |chip: &Chip| {
        let class = class_of(chip);
        let name = format!("{}. {}", chip.label, chip.remedy);
        html! {
            <button type="button" {class} aria-label={name.clone()} title={name} onclick={on_click_send(dispatch, chip.message.clone())}>
                { sized_icon(chip.icon, 14, "") }<span>{ chip.label.clone() }</span>{ sized_icon(GlyphKind::IconClose, 12, "") }
            </button>
        }
    };
    let most = if browser::matches_media(NARROW_WINDOW_QUERY) { MAX_IN_ROW_ON_PHONE } else { MAX_IN_ROW };
    let group = |(label, group): (String, Vec<&Chip>)| {
        let (first, is_rest) = (group[0], label == format!("+{}", group.len()));
        html! {
            if group.len() == 1 { { chip(first) } } else {
                <details class="foot-menu" onkeydown={menu::close_on_escape}>
                    if is_rest {
                        <summary class="fault-chip" aria-label={format!("{} more", group.len())}>{ label }</summary>
                    } else {
                        <summary class={class_of(first)}>{ sized_icon(first.icon, 14, "") }<span>{ label }</span></summary>
                    }
                    <div class="foot-list">{ for group.into_iter().map(chip) }</div>
                </details>
            }
        }
    };
    html! {
        <div class="fault-chips" role="group" aria-label="Active faults">
            { for fitted(chips, most).into_iter().map(group) }
            { extra }
            if shown.is_live() && !shown.is_changed() { <p>{ "Click a process, a link, or a message to break it." }</p> }
        </div>
    }
}
