//! The pane that compares a what-if with its story, at the first difference and at the ending.

use yew::prelude::*;

use crate::player::Shown;
use crate::player::message::{BranchMessage, CompareMessage};
use crate::player::what_if::{Difference, WhatIf, explained_what_if};
use crate::session::Input;
use crate::ui::run_page::heading::with_plain_names;
use crate::ui::widgets::buttons::on_click_send;

pub(super) fn what_changed(shown: &Shown, dispatch: &Callback<Input>) -> Option<Html> {
    let what_if = explained_what_if(shown)?;
    let event = shown.playback.event;
    let difference = what_if.first_difference.as_ref().filter(|difference| difference.event == event);
    let is_ending = event == what_if.ends_at;

    Some(html! {
        <section class="what-changed" aria-label="What changed">
            <h2>{ "What changed" }</h2>
            if let Some(difference) = difference {
                { both_sentences(difference) }
                // *Why?* has the same reason.
                if !shown.shows_why() && !difference.reason.is_empty() { <p>{ with_plain_names(&difference.reason) }</p> }
            }
            if is_ending { { ending(&what_if) } }
            <div class="what-changed-actions">
                <button type="button" onclick={on_click_send(dispatch, CompareMessage::WithStory)}>{ "Show both runs" }</button>
                <button type="button" onclick={on_click_send(dispatch, BranchMessage::BackToStory)}>{ "Back to the story" }</button>
            </div>
        </section>
    })
}

fn both_sentences(difference: &Difference) -> Html {
    html! {
        <dl>
            <dt>{ "Original run" }</dt><dd>{ with_plain_names(&difference.original) }</dd>
            <dt>{ "Your run" }</dt><dd class="differs">{ with_plain_names(&difference.changed) }</dd>
        </dl>
    }
}

fn ending(what_if: &WhatIf) -> Html {
    html! {
        <>
            if what_if.rows.is_empty() {
                <p>{ with_plain_names(&what_if.conclusion) }</p>
            } else {
                <table>
                    <thead><tr><td></td><th scope="col">{ "Original run" }</th><th scope="col">{ "Your run" }</th></tr></thead>
                    <tbody>
                        for row in what_if.rows.iter() {
                            <tr class={classes!(row.differs.then_some("is-changed"))}>
                                <th scope="row">{ with_plain_names(&row.name) }</th>
                                <td>{ with_plain_names(&row.original) }</td>
                                <td class={classes!(row.differs.then_some("differs"))}>{ with_plain_names(&row.yours) }</td>
                            </tr>
                        }
                    </tbody>
                </table>
            }
            for note in what_if.notes.iter() { <p>{ with_plain_names(note) }</p> }
        </>
    }
}
