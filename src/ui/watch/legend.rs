//! The full legend of the Simple view, of which the strip under the diagram shows only a part.

use orrery_scene::internal::Screen;
use yew::prelude::*;

use crate::session::Session;
use crate::session::page::run_picture::run_options;
use crate::session::watch::outline::outline;
use crate::ui::tools;

/// The size of the picture whose legend is listed, in pixels.
const PICTURE_SIZE: (f32, f32) = (1366.0, 431.0);

/// Each part of the view, with its symbols and their meanings.
const SYMBOLS: [(&str, &[(&str, &str)]); 4] = [
    (
        "Messages",
        &[
            ("Color", "A request and its reply have the same color."),
            ("Hollow arrowhead", "The message is a reply."),
            ("Minus sign", "The reply is a rejection."),
            ("Dotted arrow", "The message is still in flight."),
            ("Bar at the end", "A partition or a cut link blocked the message."),
            ("Thin cross", "The message was lost."),
        ],
    ),
    (
        "Events",
        &[
            ("Yellow", "This highlights the current step's message and event, along with the cells that changed."),
            ("Star", "The process makes a final decision, such as a commit."),
            ("Crown", "The process is elected. Its lane is gold while it is the leader."),
            ("Hexagon", "A timer expires."),
            ("Hollow dot", "The process ignores the message."),
            ("Thick cross", "The process crashes. Its lane is dotted while it is down."),
        ],
    ),
    (
        "Network",
        &[
            ("Capsule", "This is a message in flight. It keeps to the right of its link, and a reply is hollow."),
            ("Small dot", "This is a heartbeat, or a message that has no room for its capsule."),
            ("Arc around a process", "The arc shrinks as the process's timer runs out."),
            ("Gray islands", "The network is partitioned, so processes can only reach others on their own island."),
            ("Red zigzag", "Messages can't cross here. An arrowhead marks a link that is cut in only one direction."),
            ("Gold link", "The link is slow or loses messages."),
        ],
    ),
    (
        "State table",
        &[
            ("Disk symbol", "The column's data is stored on disk, so it survives a crash."),
            ("Bar under a log", "The process knows that these entries are committed."),
            ("Outlined cell", "At this step, the algorithm compares this cell with another one."),
            (
                "Row of dots",
                "Filled dots are replies that have arrived, and dashed dots are replies that are still in flight. The line marks the quorum.",
            ),
        ],
    ),
];

pub fn legend_panel(session: &Session) -> Html {
    let shown = session.calm_run();
    let input = shown.scene_input(shown.playback.event as f32, None, 1.0);
    let options = run_options(session, Screen::Laptop);
    let picture = tools::watching().map(|it| (it.draw_picture)(shown, &input, &outline(shown), &options, PICTURE_SIZE));
    let on_screen = picture.map_or(Vec::new(), |picture| picture.legend);
    html! {
        <div class="run-legend">
            if !on_screen.is_empty() { <h3>{ "At this step" }</h3><p>{ on_screen.join(" · ") }</p> }
            for (part, symbols) in SYMBOLS {
                <h3>{ part }</h3>
                <dl>for (symbol, meaning) in symbols.iter() { <dt>{ *symbol }</dt><dd>{ *meaning }</dd> }</dl>
            }
        </div>
    }
}
