//! A drawing as a step of a lecture: alone on the screen, with its timestamps or with their blanks.

use yew::prelude::*;

use crate::paint::colours::Colours;
use crate::paint::svg::SvgOptions;
use crate::session::Session;
use crate::session::lecture::view::shortened;
use crate::ui::canvas::export::svg_node;

/// The slide for the current step of the lecture, if that step is a drawing.
pub fn drawing_slide(session: &Session) -> Option<Html> {
    let (title, list) = session.workspace.lectures.lecture_drawing()?;
    let title = &shortened(title);
    let options = SvgOptions { title, background: None, ..SvgOptions::default() };
    let picture = svg_node(&list, &Colours::of(session.view.looks.theme), &options)?;
    Some(
        html! { <section class="room-slide is-drawing"><h2>{ title.to_owned() }</h2><div>{ Html::VRef(picture) }</div></section> },
    )
}
