//! Choice of an action for the fault script: grouped, and found by typing.

use yew::prelude::*;

use crate::ui::browser::browser;

/// A search field and the list that it filters. It is a component, because the query is not part of the session.
pub struct FaultPicker {
    query: String,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Id of the list's element, by which the form finds it.
    pub id: &'static str,
    /// Each group with its name and the names of what is in it.
    pub groups: Vec<(&'static str, Vec<String>)>,
}

impl Component for FaultPicker {
    type Message = String;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        FaultPicker { query: String::new() }
    }

    fn update(&mut self, _: &Context<Self>, query: String) -> bool {
        self.query = query;
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { id, groups } = ctx.props();
        let oninput = ctx.link().callback(|event: InputEvent| browser::field_text(&event));
        let query = self.query.to_lowercase();
        let words: Vec<&str> = query.split_whitespace().collect();
        // An option's value is its index across all groups.
        let mut index = 0;
        let mut matching_groups: Vec<(&str, Vec<(usize, &String)>)> = Vec::new();
        for (group, names) in groups {
            let matches_query = |name: &String| {
                let text = format!("{group} {name}").to_lowercase();
                // A single letter names a process, so it must match a whole word.
                let contains_word = |word: &&str| match word.len() {
                    1 => text.split(|letter: char| !letter.is_alphanumeric()).any(|token| token == *word),
                    _ => text.contains(*word),
                };
                words.iter().all(contains_word)
            };
            let matching: Vec<_> = (index..).zip(names).filter(|(_, name)| matches_query(name)).collect();
            index += names.len();
            if !matching.is_empty() {
                matching_groups.push((*group, matching));
            }
        }
        let first_match = matching_groups.first().and_then(|(_, matching)| matching.first()).map(|(index, _)| *index);
        html! {
            <>
                <label><span>{ "Find an action to add" }</span>
                    <input class="field" type="search" placeholder="crash B, clock, split" value={self.query.clone()} {oninput} autocomplete="off" spellcheck="false" />
                </label>
                <label><span>{ "Action" }</span>
                    // The key resets the selection to the first match whenever the query changes.
                    <select id={*id} key={self.query.clone()}>
                        if matching_groups.is_empty() { <option value="">{ "no matching actions" }</option> }
                        for (group, matching) in matching_groups {
                            <optgroup label={group.to_owned()}>
                                for (index, name) in matching {
                                    <option value={index.to_string()} selected={first_match == Some(index)}>{ name.clone() }</option>
                                }
                            </optgroup>
                        }
                    </select>
                </label>
            </>
        }
    }
}
