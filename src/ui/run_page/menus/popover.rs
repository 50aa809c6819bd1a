//! The card of a message, a process, a link, or an event. Its actions come first, so that they never need a scroll.

use yew::prelude::*;

use super::fields::fields;
use super::{on_choose, on_choose_input};
use crate::model::{ProcessId, ProcessNames};
use crate::player::PlayerInput;
use crate::player::message::{PinMessage, PlaybackMessage, SelectionMessage};
use crate::player::run_page::menus::choices::MenuChoice;
use crate::player::run_page::menus::clock::ClockChoice;
use crate::player::run_page::menus::term::{TermView, explained_variable, message_lines};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::input::scene_input::Selection;
use crate::scene::words::sentence::{capital, with_full_stop};
use crate::session::combined::popover::{self, Entry, Section};
use crate::session::{Input, Session};
use crate::ui::browser::browser;
use crate::ui::run_page::heading::{with_names, with_plain_names};
use crate::ui::run_page::picture::marks::{POPOVER_ID, VARIABLES_ID};
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::icon::{icon, sized_icon};

pub fn popover(session: &Session, dispatch: &Callback<Input>) -> Html {
    let Some(view) = popover::popover(session) else { return html! {} };
    let close = on_click_send(dispatch, SelectionMessage::Select(Default::default()));
    let choices = || view.actions.iter().flatten();
    let refusal = |choice: &MenuChoice| choice.refusal.as_deref().map(|text| with_full_stop(capital(text)));
    let notes = choices().filter_map(|choice| refusal(choice).or_else(|| choice.effect.clone()));
    let is_menu = !matches!(session.selection.selection, Selection::Message(_)) && !view.actions.is_empty();
    // During a question, the pseudocode could give the answer away.
    let explains = session.offers_moves();
    let process = match session.visible().selection.selection {
        Selection::Process(process) if explains => Some(process),
        _ => None,
    };
    let explained = process.and_then(|process| explained_variable(session.visible(), process));
    let lines = if explains { message_lines(session.visible()) } else { Vec::new() };
    let contents = html! {
        if !view.sections.is_empty() {
            <div class="popover-contents" role="group" aria-label="Contents">
                <table>{ for view.sections.iter().map(|section| self::section(section, process.is_some(), explained.as_ref(), dispatch)) }</table>
                if !lines.is_empty() {
                    <details class="entry-story">
                        <summary>{ "In the pseudocode" }</summary>
                        { code_lines(&lines) }
                    </details>
                }
            </div>
        }
    };
    let (contents, folded) = if is_menu { (html! {}, Some(contents)) } else { (contents, None) };
    html! {
        <div id={POPOVER_ID} class={classes!("popover", "docked", "is-card", is_menu.then_some("is-menu"))} role="dialog" tabindex="0" aria-labelledby="popover-title">
            <div class="popover-head">
                <h2 id="popover-title">{ with_plain_names(&view.title) }</h2>
                <p>{ with_names(session, &view.status) }</p>
                <button type="button" aria-label="Close" onclick={close}>{ icon(GlyphKind::IconClose) }</button>
            </div>
            if !view.actions.is_empty() || view.lane.is_some() {
                <div class="popover-actions" role="group" aria-label="Actions">
                    { choices().enumerate().map(|(index, choice)| action(session, index, choice, dispatch)).collect::<Html>() }
                    if let Some((process, is_pinned)) = view.lane {
                        <button type="button" class="boxed" aria-pressed={is_pinned.to_string()}
                            onclick={dispatch.reform(move |_| PinMessage::Lane(process).into())}>{ "Pin lane" }</button>
                    }
                    if !view.clock.is_empty() { { clock_buttons(&view.clock, dispatch) } }
                    if !view.links.is_empty() { { link_buttons(&view.links, dispatch, session.names()) } }
                    // As separate children, a new note would shift the others, and a field would lose the focus.
                    { notes.map(|note| html! { <p>{ with_names(session, &note) }</p> }).collect::<Html>() }
                </div>
            }
            if !view.reason.is_empty() { <p class="popover-reason">{ with_names(session, &view.reason) }</p> }
            { contents }
            if let Some(contents) = folded.filter(|_| !view.sections.is_empty()) {
                <details id={VARIABLES_ID} class="popover-variables">
                    <summary>{ "All variables" }</summary>
                    { contents }
                </details>
            }
        </div>
    }
}

fn clock_buttons(choices: &[ClockChoice], dispatch: &Callback<Input>) -> Html {
    let button = |ClockChoice { word, choice, is_pressed }: &ClockChoice| {
        html! {
            <button type="button" class="boxed" aria-label={choice.name.clone()} title={choice.name.clone()}
                aria-pressed={is_pressed.map(|is_pressed| is_pressed.to_string())} onclick={on_choose(dispatch, choice)}>{ *word }</button>
        }
    };
    html! { <div class="popover-clock">{ "Clock" }{ for choices.iter().map(button) }</div> }
}

/// The buttons that open the menus of these links, which is how the keyboard reaches a link.
fn link_buttons(links: &[(ProcessId, ProcessId)], dispatch: &Callback<Input>, names: ProcessNames<'_>) -> Html {
    let button = |&(from, to): &(ProcessId, ProcessId)| {
        let onclick = dispatch.reform(move |_| {
            // This button is about to disappear.
            browser::focus(POPOVER_ID);
            SelectionMessage::Select(Selection::Link(from, to)).into()
        });
        html! { <button type="button" aria-label={format!("Link {}–{}", names.of(from), names.of(to))} {onclick}>{ format!("{}–{}", names.of(from), names.of(to)) }</button> }
    };
    html! { <div class="popover-links">{ if links.len() == 1 { "Link" } else { "Links" } }{ for links.iter().map(button) }</div> }
}

/// With `can_unfold`, each name is a button that shows the story of its variable.
fn section(
    section: &Section,
    can_unfold: bool,
    explained: Option<&(&str, TermView<'_>)>,
    dispatch: &Callback<Input>,
) -> Html {
    let row = |entry: &Entry| {
        let variable = entry.id;
        let term = explained.filter(|(name, _)| *name == variable).map(|(_, term)| term);
        let cells = html! {
            <tr>
                <th scope="row" translate="no">
                    if can_unfold {
                        <button type="button" class="term" aria-expanded={term.is_some().to_string()}
                            onclick={on_click_send(dispatch, SelectionMessage::Term(variable))}>{ entry.name }</button>
                    } else {
                        { entry.name }
                    }
                </th>
                <td class="entry-value" translate="no">
                    if let Some(was) = &entry.was {
                        <mark>{ value(entry) }<small>{ format!(" (was {was})") }</small></mark>
                    } else {
                        { value(entry) }
                    }
                </td>
                <td class="entry-meaning">{ entry.meaning }</td>
                <td class="entry-pin">
                    if let Some(is_pinned) = entry.is_pinned {
                        <button type="button" aria-pressed={is_pinned.to_string()} aria-label={format!("Pin {} as a column", entry.name)}
                            title="Show this variable in the state table"
                            onclick={dispatch.reform(move |_| PinMessage::Column(variable).into())}>{ "Pin" }</button>
                    }
                </td>
            </tr>
        };
        html! { <>{ cells }{ term.map(|term| story(term, dispatch)).unwrap_or_default() }</> }
    };
    html! {
        <tbody>
            if !section.heading.is_empty() { <tr><td class="entry-group" colspan="4">{ section.heading }</td></tr> }
            { for section.entries.iter().map(row) }
        </tbody>
    }
}

/// The row under a variable, with the step that last changed it and the lines of pseudocode that mention it.
fn story(term: &TermView<'_>, dispatch: &Callback<Input>) -> Html {
    html! {
        <tr><td class="entry-story" colspan="4">
            if let Some((event, sentence)) = &term.since {
                <button type="button" onclick={on_click_send(dispatch, PlaybackMessage::Seek(*event))}>{ format!("Since step {event}: {sentence}") }</button>
            } else {
                <p>{ "No recent step has changed this variable." }</p>
            }
            { code_lines(&term.lines) }
        </td></tr>
    }
}

fn code_lines(lines: &[&str]) -> Html {
    lines.iter().map(|line| html! { <code>{ line.to_string() }</code> }).collect()
}

/// A value as text, or a list as one box for each item.
fn value(entry: &Entry) -> Html {
    let items = entry.value.items();
    html! {
        <>
            if items.is_empty() { { entry.value.to_string() } }
            for item in items.iter() {
                <span class={classes!("entry-item", item.is_struck.then_some("is-struck"))}>
                    if !item.note.is_empty() { <small>{ format!("{} ", item.note) }</small> }
                    { item.value.clone() }
                </span>
            }
        </>
    }
}

fn action(session: &Session, index: usize, choice: &MenuChoice, dispatch: &Callback<Input>) -> Html {
    // A panel needs the selection.
    let onclick = match choice.message {
        PlayerInput::Panel(_) => on_click_send(dispatch, choice.message.clone()),
        _ if choice.keeps_card => on_click_send(dispatch, choice.message.clone()),
        _ => on_choose_input(dispatch, popover::input_of(session, choice), choice.plays_on),
    };
    // Requests come and go while a playground runs, and a field has to stay with its own.
    let key = match &choice.request_value {
        Some(value) => format!("{:?} {}", session.selection.selection, value.offer),
        None => index.to_string(),
    };
    // Two requests can have fields with the same name.
    let group_name = choice.request_value.as_ref().map(|_| choice.name.clone());
    html! {
        <span {key} class="popover-action" role={group_name.as_ref().map(|_| "group")} aria-label={group_name.clone()}>
            <button type="button" class="boxed" disabled={choice.refusal.is_some()} {onclick}
                onpointerenter={send_on_event(dispatch, choice.preview_message())} onpointerleave={send_on_event(dispatch, SelectionMessage::Preview(None))}
                onfocus={send_on_event(dispatch, choice.preview_message())} onblur={send_on_event(dispatch, SelectionMessage::Preview(None))}>
                { sized_icon(choice.icon, 16, "") }{ choice.name.clone() }
                if let Some(key) = &choice.shortcut { <kbd class="kbd">{ key.clone() }</kbd> }
            </button>
            if let Some(value) = &choice.request_value {
                { fields(session, choice, value, dispatch) }
            }
        </span>
    }
}

fn send_on_event<Event: 'static>(dispatch: &Callback<Input>, message: SelectionMessage) -> Callback<Event> {
    dispatch.reform(move |_| message.clone().into())
}
