//! The lists that say what a search explored fully, partly, and not at all.

use yew::prelude::*;

/// Each list comes with its heading.
pub fn explored(lists: Vec<(&'static str, Vec<String>)>) -> Html {
    html! {
        <dl class="explored">
            for (heading, phrases) in lists {
                <dt>{ heading }</dt>
                <dd><ul>for phrase in phrases { <li>{ phrase }</li> }</ul></dd>
            }
        </dl>
    }
}
