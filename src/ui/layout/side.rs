//! The column at the side: what to look at, what the selection is, and what could happen next.

use yew::prelude::*;

use super::header::{emit, text_button};
use super::lens;
use super::options;
use super::{charts, code, compare, property};
use crate::model::{MessageFamily as MessageKind, ProcessId, ReplyVerdict};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::theme::Hue;
use crate::scene::input::scene_input::Selection;
use crate::session::{
    ActMessage, InspectorView, NextUpKind, NextUpRow, PlaybackMessage, QuickAction, QuickActionView, SelectionMessage,
    SessionMessage, Shown, TermView, VariableView, ViewMessage,
};
use crate::ui::panels::causality;
use crate::ui::widgets::icon::{coloured_icon, icon};
use crate::ui::widgets::process_list::{self, ProcessList};

pub fn sidebar(session: &Shown, dispatch: &Callback<SessionMessage>) -> Html {
    html! {
        // The key resets scrolling and open sections when another run is opened.
        <aside key={session.run.opened} class="side" aria-label="Details">
            if session.view.looks.shown { { options::view_options(session, dispatch) } }
            if session.comparison.compare.is_some() {
                { compare::sidebar(session, dispatch) }
            } else {
                if let Some(view) = session.explanation() {
                    { property::explanation(&view, dispatch) }
                } else if !session.view.looks.shown {
                    { narration(session) }
                }
                { charts::values_table(session) }
                if session.view.looks.code { { code::pane(session, dispatch) } }
                { inspector(session, dispatch) }
                { next_up(session, dispatch) }
            }
        </aside>
    }
}

fn narration(session: &Shown) -> Html {
    if let Some(process) = session.lens.process {
        return lens::knowledge_summary(session, process);
    }
    let (headline, advice) = match &session.run.shipped {
        Some(shipped) => (shipped.headline.to_owned(), shipped.look),
        None if session.recording().algorithm().recorded().is_some() => (
            "What somebody drew or logged, event by event".to_owned(),
            "Step on. Or drop a message: what depended on it does not happen.",
        ),
        None => (session.card().purpose.to_owned(), "Send a request, drop a message, crash a process, and step on."),
    };
    html! {
        <section class="say" aria-label="What to look at">
            if headline.ends_with('?') {
                // Whoever reads a question wants to think first.
                <h2>{ headline }</h2>
                <details key={advice} class="told-on-demand"><summary>{ "What happens, and where to look" }</summary><p>{ advice }</p></details>
            } else {
                <h2>{ headline }</h2>
                <p>{ advice }</p>
            }
            if session.run.branches.list().len() < 2 {
                <p class="try by-thumb">{ "Step on below. Or tap a message, drop it, and see what follows." }</p>
                <p class="try by-key">{ format!("Press {} to step on. Or click a message, press ", session.view.keymap.key_label("ArrowRight")) }<kbd class="kbd">{ session.view.keymap.key_label("X") }</kbd>{ " to drop it, and see what follows." }</p>
            }
        </section>
    }
}

fn inspector(session: &Shown, dispatch: &Callback<SessionMessage>) -> Html {
    let view = session.inspector();
    let has_durable = view.variables.iter().any(|variable| variable.durable);
    let open_term = view.process.and_then(|process| session.explained_variable(process));
    let message_lines = session.message_lines();
    html! {
        <section class="inspector" aria-label="Inspector">
            { process_picker(session, dispatch) }
            <div class="sub"><h2>{ view.title.clone() }</h2><span class="label">{ view.step.clone() }</span></div>
            // What can be done stands before what can be read: below the edge nobody would find it.
            { action_buttons(session, &view.verbs, dispatch) }
            if !view.changes.is_empty() {
                <ul class="changed">
                    for change in view.changes.iter() { <li>{ change.clone() }</li> }
                </ul>
            }
            { layers_toggle(session, dispatch) }
            if !session.view.looks.code { { code::collapsible(session) } }
            if let Some(process) = view.process {
                <table class="state">
                    <caption>{ view.standing.clone() }</caption>
                    <tbody>
                        for (index, variable) in view.variables.iter().enumerate() {
                            { layer_heading(session, &view.variables[..index], variable) }
                            { variable_row(variable, Some(dispatch), open_term.as_ref()) }
                        }
                    </tbody>
                </table>
                if has_durable {
                    <p class="hint">{ icon(GlyphKind::Disk) }{ "on stable storage: survives a crash" }</p>
                }
                { links(&view, process, dispatch) }
            }
            { causality::collapsible(session, dispatch) }
            if !view.fields.is_empty() {
                <table class="state">
                    <caption>{ if view.process.is_some() { "Logged with the event" } else { "Contents" } }</caption>
                    <tbody>
                        for field in view.fields.iter() { { variable_row(field, None, None) } }
                    </tbody>
                </table>
            }
            if !message_lines.is_empty() {
                <div class="meaning"><span class="label">{ "In the pseudocode" }</span>{ code_lines(&message_lines) }</div>
            }
        </section>
    }
}

/// Button that shows or hides the layers below, if there are any.
fn layers_toggle(session: &Shown, dispatch: &Callback<SessionMessage>) -> Html {
    let layers = session.layers();
    if layers.len() < 2 {
        return Html::default();
    }
    let verb = if session.view.looks.folded { "Show" } else { "Hide" };
    let inside =
        html! { <>{ verb }{ " the layers below " }<kbd class="kbd">{ session.view.keymap.key_label("Z") }</kbd></> };
    html! { <p class="hint">{ text_button(dispatch, SessionMessage::View(ViewMessage::ToggleLayers), "", inside) }{ " " }{ layers[1..].join(", ") }</p> }
}

/// One button for each process, or a list when there are many.
fn process_picker(session: &Shown, dispatch: &Callback<SessionMessage>) -> Html {
    let count = session.recording().plan().processes;
    let chosen = match session.selection.selection {
        Selection::Process(process) => Some(process),
        _ => None,
    };
    if process_list::is_needed(count, 10) {
        let select = |process: Option<ProcessId>| process.map_or(Selection::Nothing, Selection::Process);
        let choose = dispatch.reform(move |process| SessionMessage::Select(SelectionMessage::Select(select(process))));
        return html! { <ProcessList class="pick" name="Process" none="follow the run" run={session.run.opened} {count} {chosen} {choose} /> };
    }
    html! {
        <div class="pick" role="group" aria-label="Process to inspect">
            <span class="label">{ "Process" }</span>
            <div class="seg">
                <button type="button" aria-pressed={chosen.is_none().to_string()} onclick={emit(dispatch, SelectionMessage::Select(Selection::Nothing))}>{ "follow" }</button>
                for process in ProcessId::all(count) {
                    <button type="button" aria-pressed={(chosen == Some(process)).to_string()}
                        onclick={emit(dispatch, SelectionMessage::Select(Selection::Process(process)))}>{ process.to_string() }</button>
                }
            </div>
        </div>
    }
}

/// Buttons of the quick actions. Those without a key are folded away.
fn action_buttons(session: &Shown, actions: &[QuickActionView], dispatch: &Callback<SessionMessage>) -> Html {
    if actions.is_empty() {
        return html! {};
    }
    let (with_key, without_key): (Vec<_>, Vec<_>) = actions.iter().partition(|action| !action.key.is_empty());
    html! {
        <div class="verbs" role="group" aria-label="What you can do">
            for action in with_key { { action_button_with_key(action, session.view.keymap.key_label(action.key), dispatch) } }
            if !without_key.is_empty() {
                <details class="finer">
                    <summary>{ "more" }</summary>
                    <div class="verbs">
                        for action in without_key { { action_button(action, dispatch) } }
                    </div>
                </details>
            }
        </div>
    }
}

pub fn action_button(action: &QuickActionView, dispatch: &Callback<SessionMessage>) -> Html {
    action_button_with_key(action, String::new(), dispatch)
}

fn action_button_with_key(action: &QuickActionView, key: String, dispatch: &Callback<SessionMessage>) -> Html {
    let title = action.refused.clone().map_or_else(|| action.name.clone(), |why| format!("{}: {why}", action.name));
    html! {
        <button type="button" class="boxed" {title} disabled={action.refused.is_some()} onclick={emit(dispatch, action.message.clone())}>
            { action.name.clone() }
            if !key.is_empty() { <kbd class="kbd">{ key }</kbd> }
        </button>
    }
}

/// The name of the layer, where its variables begin.
fn layer_heading(session: &Shown, before: &[VariableView], variable: &VariableView) -> Html {
    let begins = variable.layer > before.last().map_or(0, |last| last.layer);
    let name = session.layers().get(usize::from(variable.layer)).copied().filter(|_| begins);
    html! { if let Some(name) = name { <tr><th class="layer" colspan="2" scope="colgroup">{ name.to_owned() }</th></tr> } }
}

fn code_lines(lines: &[&str]) -> Html {
    html! { <>for line in lines.iter() { <code>{ line.to_string() }</code> }</> }
}

/// A variable. Where its name can be pressed, it explains itself.
fn variable_row(
    variable: &VariableView,
    dispatch: Option<&Callback<SessionMessage>>,
    open_term: Option<&(&'static str, TermView<'_>)>,
) -> Html {
    let open_term = open_term.filter(|(name, _)| *name == variable.name).map(|(_, term)| term);
    let name = match dispatch {
        Some(dispatch) => html! {
            <button type="button" class="term" aria-expanded={open_term.is_some().to_string()}
                onclick={emit(dispatch, SelectionMessage::Term(variable.name))}>{ variable.name }</button>
        },
        None => html! { { variable.name } },
    };
    let explained = open_term.zip(dispatch).map(|(term, dispatch)| {
        html! {
            <tr><td colspan="2"><div class="meaning">
                if let Some((event, sentence)) = &term.since {
                    <button type="button" onclick={emit(dispatch, PlaybackMessage::Seek(*event))}>{ format!("Since step {event}: {sentence}") }</button>
                } else {
                    <span>{ "It has had this value from the start." }</span>
                }
                { code_lines(&term.lines) }
            </div></td></tr>
        }
    });
    html! {
        <>
        <tr>
            <th scope="row">{ name }if variable.durable { { icon(GlyphKind::Disk) }<span class="unseen">{ " on stable storage" }</span> }</th>
            <td>
                if let Some(was) = variable.was.as_ref().filter(|_| variable.lost) {
                    <del class="was">{ was.clone() }</del><span class="label">{ "lost" }</span>
                } else if let Some(was) = &variable.was {
                    <del class="was">{ was.clone() }</del><ins class="now">{ variable.value.clone() }</ins>
                } else {
                    { variable.value.clone() }
                }
            </td>
        </tr>
        { for explained }
        </>
    }
}

fn links(view: &InspectorView, process: ProcessId, dispatch: &Callback<SessionMessage>) -> Html {
    if view.links.is_empty() {
        return html! {};
    }
    html! {
        <details class="links">
            <summary>{ format!("Links of {process}") }</summary>
            <ul>
                for link in view.links.iter() {
                    <li>
                        <button type="button" onclick={emit(dispatch, SelectionMessage::Select(Selection::Link(process, link.other)))}>
                            { format!("{process}–{}", link.other) }
                        </button>
                        <span class="label">{ match (link.cut_to, link.cut_from) {
                            (true, true) => "cut",
                            (true, false) => "cut there",
                            (false, true) => "cut back",
                            (false, false) => "whole",
                        } }</span>
                    </li>
                }
            </ul>
            { text_button(dispatch, SessionMessage::Act(ActMessage::Quick(QuickAction::HealAll)), "boxed", html! { "Heal every link" }) }
        </details>
    }
}

fn next_up(session: &Shown, dispatch: &Callback<SessionMessage>) -> Html {
    let rows = session.choices();
    let possible = rows.iter().filter(|row| row.possible).count();
    let more =
        if session.lens.process.is_none() && session.world().pending().len() > rows.len() { " of many" } else { "" };
    html! {
        <section class="tray" aria-label="Next up">
            <div class="sub"><h2>{ "Next up" }</h2><span class="label">{ format!("{possible}{more} can happen") }</span></div>
            if let Some(process) = session.lens.process {
                <p class="hint">{ format!("A message may arrive; which and when, {process} cannot know.") }</p>
            } else if rows.is_empty() {
                <p class="hint">
                    if session.recording().plan().recorded.is_some() {
                        { "The record ends here, or what is left of it waits for a message that was lost." }
                    } else {
                        { "Nothing can happen. That is a deadlock, or the end." }
                    }
                </p>
            }
            <ol>
                for (index, choice) in rows.iter().enumerate() { { choice_row(index, choice, session, dispatch) } }
            </ol>
        </section>
    }
}

fn choice_row(index: usize, row: &NextUpRow, session: &Shown, dispatch: &Callback<SessionMessage>) -> Html {
    let selected = row.message.is_some()
        && session.selection.selection == row.message.map_or(Selection::Nothing, Selection::Message);
    if !row.possible {
        let select = row.message.map(|serial| emit(dispatch, SelectionMessage::Select(Selection::Message(serial))));
        return html! {
            <li class={classes!("no", selected.then_some("is-selected"))}>
                <span></span>{ icon(GlyphKind::IconLock) }
                if let Some(onclick) = select { <button type="button" class="what" {onclick}>{ row.text.clone() }</button> }
                else { <span class="what">{ row.text.clone() }</span> }
                <small>{ row.note.clone() }</small>
            </li>
        };
    }
    let first = index == 0;
    let fault_button = |key: &'static str, name: &'static str, glyph: GlyphKind, fault: QuickAction, serial: u32| {
        let dispatch = dispatch.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            dispatch.emit(SessionMessage::Select(SelectionMessage::Select(Selection::Message(serial))));
            dispatch.emit(SessionMessage::Act(ActMessage::Quick(fault)));
        });
        html! { <button type="button" class="verb" title={format!("{name} ({key})")} aria-label={name} {onclick}>{ icon(glyph) }</button> }
    };
    html! {
        <li class={classes!(first.then_some("first"), selected.then_some("is-selected"))}>
            <kbd class="kbd">{ if index < 9 { (index + 1).to_string() } else { String::new() } }</kbd>
            { row_icon(row.kind) }
            <button type="button" class="what" onclick={emit(dispatch, ActMessage::Action(row.action.clone()))}>{ row.text.clone() }</button>
            if let Some(serial) = row.message {
                <span class="row-verbs">
                    { fault_button("X", "Drop", GlyphKind::IconDrop, QuickAction::Kill, serial) }
                    { fault_button("H", "Hold", GlyphKind::IconHold, QuickAction::Hold, serial) }
                    { fault_button("L", "Delay", GlyphKind::IconDelay, QuickAction::Slow, serial) }
                    { fault_button("U", "Duplicate", GlyphKind::IconDuplicate, QuickAction::Double, serial) }
                    <button type="button" class="verb" title="Inspect" aria-label="Inspect"
                        onclick={emit(dispatch, SelectionMessage::Select(Selection::Message(serial)))}>{ icon(GlyphKind::IconEye) }</button>
                </span>
            }
            <small>{ row.note.clone() }</small>
        </li>
    }
}

fn row_icon(kind: NextUpKind) -> Html {
    match kind {
        NextUpKind::Timer => coloured_icon(GlyphKind::TimerFires, Hue::Slate),
        NextUpKind::Request => icon(GlyphKind::Invoke),
        NextUpKind::Recover => coloured_icon(GlyphKind::Recover, Hue::Green),
        NextUpKind::Message(_, Some(ReplyVerdict::Yes)) => coloured_icon(GlyphKind::Plus, Hue::Blue),
        NextUpKind::Message(_, Some(ReplyVerdict::No)) => coloured_icon(GlyphKind::Minus, Hue::Blue),
        NextUpKind::Message(_, Some(ReplyVerdict::Same)) => coloured_icon(GlyphKind::Equal, Hue::Blue),
        NextUpKind::Message(family, None) => match family {
            MessageKind::Ask | MessageKind::Answer => coloured_icon(GlyphKind::Receive, Hue::Blue),
            MessageKind::Payload => coloured_icon(GlyphKind::Receive, Hue::Green),
            MessageKind::Control => coloured_icon(GlyphKind::Receive, Hue::Slate),
            MessageKind::Special => coloured_icon(GlyphKind::Receive, Hue::Magenta),
        },
    }
}
