//! What a recorded run holds, in place of the card and the settings of an algorithm.

use yew::prelude::*;

use crate::recorded::RecordedRun;
use crate::session::{DrawMessage, Input, ReadMessage, Shown};
use crate::ui::layout::header::text_button;

/// Greatest number of remarks that are listed.
const MAX_REMARKS: usize = 100;

pub fn panel(shown: &Shown, run: &RecordedRun, dispatch: &Callback<Input>) -> Html {
    let (process_count, event_count, message_count) = (run.processes.len(), run.events.len(), run.messages.len());
    html! {
        <div class="open-run">
            <h3 class="card-name">{ shown.run.title.clone() }</h3>
            <p>{ format!("Events: {event_count}. Messages: {message_count}. Processes: {process_count}.") }</p>
            <p>{ "What happened is given here, and no algorithm says what else could happen. You can still interfere: drop a message, \
                and whatever depended on it does not happen." }</p>
            if !run.remarks.is_empty() {
                <h4>{ "What does not fit together, or was left out" }</h4>
                <ul class="plain">for remark in run.remarks.iter().take(MAX_REMARKS) { <li>{ remark.to_string() }</li> }</ul>
                if run.remarks.len() > MAX_REMARKS { <p class="hint">{ format!("and {} more", run.remarks.len() - MAX_REMARKS) }</p> }
            }
            <div class="verbs">
                { text_button(dispatch, DrawMessage::FromRun.into(), "boxed", html! { "Draw it, up to this step" }) }
                { text_button(dispatch, ReadMessage::Show.into(), "boxed", html! { "Open another run" }) }
            </div>
        </div>
    }
}
