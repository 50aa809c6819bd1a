//! Placeholder page while the run of a link loads, or after one of its files failed to load.

use yew::prelude::*;

use super::header::emit;
use crate::session::{LoadingView, QuestionMessage, SessionMessage, Shown};
use crate::ui::calm;

/// The title that the run will have, over an empty picture.
pub fn loading_page(
    session: &Shown,
    view: &LoadingView,
    has_top_bar: bool,
    dispatch: &Callback<SessionMessage>,
) -> Html {
    let LoadingView { category: line, title, has_failed, has_run } = view;
    html! {
        <>
            <main class="question">
                <div class="ask"><p>{ line.clone() }</p><h1>{ title.clone() }</h1></div>
                <div class="sheet is-coming">
                    if *has_failed {
                        <p role="alert">{ "This could not be loaded. Check the connection." }</p>
                        <button type="button" class="wide boxed" onclick={emit(dispatch, QuestionMessage::RetryLoading)}>{ "Try again" }</button>
                        if *has_run {
                            <button type="button" class="wide" onclick={emit(dispatch, QuestionMessage::SkipLoading)}>{ "Show the run without its question" }</button>
                        }
                    } else {
                        <p class="is-late" role="status">{ "Loading …" }</p>
                    }
                </div>
            </main>
            if has_top_bar { { calm::top_bar(session, dispatch) } }
        </>
    }
}
