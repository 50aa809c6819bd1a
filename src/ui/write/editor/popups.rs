//! What pops up beside a word in the editor: the suggestions for completing it, or its explanation.

use std::ops::Range;

use gloo_timers::callback::Timeout;
use js_sys::Reflect;
use web_sys::{Element, KeyboardEvent};
use yew::prelude::*;

use super::keys::Action;
use super::{Editor, Message};
use crate::session::write::editing::complete::{Completion, Suggestion, complete};
use crate::session::write::editing::explain::{Explanation, Severity, explain};
use crate::session::write::vocabulary::Word;
use crate::ui::browser::browser;

const POPUP_ID: &str = "editor-popup";
pub const LIST_ID: &str = "editor-suggestions";
/// How long the pointer has to rest on a word, in ms.
const HOVER_DELAY_MS: u32 = 300;
/// The distance that a popup keeps from the edges of the window, in px.
const MARGIN: f64 = 4.0;
/// How far the text of a popup is from its left edge, in px.
const PADDING: f64 = 9.0;

pub enum Popup {
    Suggestions {
        completion: Completion,
        /// The suggestion that `Enter` accepts. Without one, `Enter` breaks the line, and `Tab` accepts the first.
        chosen: Option<usize>,
        is_requested: bool,
    },
    Explanation(Explanation),
    /// The answer to a key that had nothing to show.
    Remark(&'static str),
}

fn option_id(index: usize) -> String {
    format!("{LIST_ID}-{index}")
}

impl Popup {
    pub fn active_option_id(&self) -> Option<String> {
        if let Popup::Suggestions { chosen, .. } = self { chosen.map(option_id) } else { None }
    }

    /// What a screen reader says when it appears. It reads a chosen suggestion by itself.
    pub fn spoken(&self) -> String {
        match self {
            Popup::Suggestions { chosen: Some(_), .. } => String::new(),
            Popup::Suggestions { completion, .. } => format!("Press Tab for {}.", completion.suggestions[0].name),
            Popup::Explanation(explanation) => explanation.spoken(),
            Popup::Remark(text) => (*text).to_owned(),
        }
    }
}

impl Editor {
    pub(super) fn suggest(&mut self, ctx: &Context<Self>, is_requested: bool) {
        let can_complete = self.selection.is_caret() && !ctx.props().is_read_only;
        let completion = can_complete.then(|| complete(&self.buffer, self.selection.head, is_requested)).flatten();
        self.popup = match completion {
            Some(completion) => {
                let chosen = (is_requested || completion.takes_enter).then_some(0);
                Some(Popup::Suggestions { completion, chosen, is_requested })
            }
            None => is_requested.then_some(Popup::Remark("There are no suggestions here.")),
        };
    }

    /// Opens, narrows, or closes the suggestions after the browser has changed the text.
    pub(super) fn follow_typing(&mut self, ctx: &Context<Self>, input_type: &str) {
        let open = match self.popup.take() {
            Some(Popup::Suggestions { completion, is_requested, .. }) => Some((completion.typed.start, is_requested)),
            _ => None,
        };
        let is_inserted = matches!(input_type, "insertText" | "insertCompositionText" | "insertFromComposition");
        let is_shortened = input_type == "deleteContentBackward" && open.is_some();
        if !is_inserted && !is_shortened {
            return;
        }

        // A request lasts until its word ends.
        if let Some((start, true)) = open {
            self.suggest(ctx, true);
            if matches!(&self.popup, Some(Popup::Suggestions { completion, .. }) if completion.is_unfinished_at(start))
            {
                return;
            }
        }
        self.suggest(ctx, false);
    }

    pub(super) fn accept(&mut self, ctx: &Context<Self>, index: usize) {
        if let Some(Popup::Suggestions { completion, .. }) = self.popup.take() {
            self.apply(ctx, completion.accept(index));
        }
    }

    pub(super) fn choose(&mut self, index: usize) {
        if let Some(Popup::Suggestions { completion, chosen, .. }) = &mut self.popup {
            *chosen = (index < completion.suggestions.len()).then_some(index);
        }
    }

    /// What a key does, if it is meant for the popup.
    pub(super) fn action_in_popup(&self, event: &KeyboardEvent) -> Option<Action> {
        let popup = self.popup.as_ref()?;
        if event.key() == "Escape" {
            return Some(Action::ClosePopup);
        }
        let Popup::Suggestions { completion, chosen, .. } = popup else { return None };
        let count = completion.suggestions.len();
        match (event.key().as_str(), *chosen) {
            _ if event.ctrl_key() || event.meta_key() || event.alt_key() || event.shift_key() => None,
            ("ArrowDown", old) => Some(Action::Choose(old.map_or(0, |index| (index + 1) % count))),
            ("ArrowUp", old) => Some(Action::Choose((old.unwrap_or(0) + count - 1) % count)),
            ("Tab", index) | ("Enter", index @ Some(_)) => Some(Action::Accept(index.unwrap_or(0))),
            _ => None,
        }
    }

    pub(super) fn explain_at_caret(&mut self) {
        let (line, column) = self.buffer.locate(self.selection.head);
        let touches = |span: &Range<usize>| span.start <= column && column <= span.end;
        let remark = Popup::Remark("To get an explanation, put the cursor on a keyword or a built-in name.");
        self.popup = Some(explain(&self.buffer, &self.underlines, line, touches).map_or(remark, Popup::Explanation));
    }

    fn explanation_at(&self, (x, y): (f64, f64)) -> Option<Explanation> {
        let line = self.layer.line_at(y)?;
        let is_under =
            |span: &Range<usize>| self.layer.area_of(line, span).is_some_and(|it| it.left <= x && x <= it.right);
        explain(&self.buffer, &self.underlines, line, is_under)
    }

    /// Waits for the pointer to rest. Returns whether an explanation has closed because the pointer left its word.
    pub(super) fn follow_pointer(&mut self, ctx: &Context<Self>, point: Option<(f64, f64)>) -> bool {
        let link = ctx.link().clone();
        self.hover_timer =
            point.map(|point| Timeout::new(HOVER_DELAY_MS, move || link.send_message(Message::Hovered(point))));
        let Some(Popup::Explanation(shown)) = &self.popup else { return false };
        let has_left = point.and_then(|point| self.explanation_at(point)).as_ref() != Some(shown);
        if has_left {
            self.popup = None;
        }
        has_left
    }

    /// Returns whether there is something to show.
    pub(super) fn explain_at_pointer(&mut self, point: (f64, f64)) -> bool {
        if self.popup.is_some() {
            return false;
        }
        self.popup = self.explanation_at(point).map(Popup::Explanation);
        self.popup.is_some()
    }

    pub(super) fn popup_view(&self, ctx: &Context<Self>) -> Html {
        let content = match &self.popup {
            None => return Html::default(),
            Some(Popup::Suggestions { completion, chosen, .. }) => suggestions(ctx, &completion.suggestions, *chosen),
            Some(Popup::Remark(text)) => html! { <p role="tooltip">{ *text }</p> },
            Some(Popup::Explanation(explanation)) => html! {
                <div role="tooltip">
                    for problem in &explanation.problems {
                        <p>
                            if problem.severity == Severity::Error { <b>{ "Error: " }</b> } else { <b class="is-mild">{ "Warning: " }</b> }
                            { problem.sentence.clone() }
                        </p>
                    }
                    { explanation.word.map(meaning) }
                </div>
            },
        };
        // A click in it must leave the focus in the text.
        html! { <div id={POPUP_ID} class="script-popup" onmousedown={|event: MouseEvent| event.prevent_default()}>{ content }</div> }
    }

    /// Puts the popup under its word, or above it if there is more room there. It hides if the word has scrolled away.
    pub(super) fn place_popup(&self) -> Option<()> {
        let (line, column) = match self.popup.as_ref()? {
            Popup::Suggestions { completion, .. } => self.buffer.locate(completion.typed.start),
            Popup::Explanation(explanation) => (explanation.line, explanation.span.start),
            Popup::Remark(_) => self.buffer.locate(self.selection.head),
        };
        let word = self.layer.area_of(line, &(column..column))?;
        let room = self.viewport.cast::<Element>()?.get_bounding_client_rect();
        let popup = browser::element(POPUP_ID)?;

        // This is the part of the window that a phone's keyboard doesn't cover.
        let visible = Reflect::get(&web_sys::window()?.into(), &"visualViewport".into()).ok()?;
        let measure = |name: &str| Reflect::get(&visible, &name.into()).ok()?.as_f64();
        let left = measure("offsetLeft")? + MARGIN;
        let top = measure("offsetTop")? + MARGIN;
        let right = left + measure("width")? - 2.0 * MARGIN;
        let bottom = top + measure("height")? - 2.0 * MARGIN;

        let pixels = |length: f64| format!("{length:.0}px");
        let above = word.top - top;
        let below = bottom - word.bottom;
        browser::set_style(POPUP_ID, &[("max-height", pixels(above.max(below)))]);
        let size = popup.get_bounding_client_rect();
        let is_in_sight = word.bottom > room.top() && word.top < room.bottom();
        browser::set_style(
            POPUP_ID,
            &[
                ("left", pixels((word.left - PADDING).min(right - size.width()).max(left))),
                (
                    "top",
                    pixels(if size.height() <= below || below >= above {
                        word.bottom
                    } else {
                        word.top - size.height()
                    }),
                ),
                ("visibility", if is_in_sight { "visible" } else { "hidden" }.to_owned()),
            ],
        );
        Some(())
    }

    pub(super) fn reveal_chosen_suggestion(&self) -> Option<()> {
        let id = self.popup.as_ref()?.active_option_id()?;
        browser::scroll_into_sight(&browser::element(&id)?);
        Some(())
    }
}

fn suggestions(ctx: &Context<Editor>, suggestions: &[Suggestion], chosen: Option<usize>) -> Html {
    let next = chosen.unwrap_or(0);
    let keys = if chosen.is_some() { "Enter" } else { "Tab" };
    html! {
        <>
            <div id={LIST_ID} role="listbox" tabindex="-1" aria-label="Suggestions">
                for (index, suggestion) in suggestions.iter().enumerate() {
                    <div id={option_id(index)} role="option" aria-selected={(chosen == Some(index)).to_string()} onclick={ctx.link().callback(move |_| Message::Accept(index))}>
                        <code><span class={suggestion.style.class()}>{ suggestion.name.clone() }</span>{ suggestion.fields.clone() }</code>
                        if index == next { <kbd aria-hidden="true">{ keys }</kbd> }
                        <small>{ suggestion.label }</small>
                    </div>
                }
            </div>
            { suggestions[next].word.map(meaning) }
        </>
    }
}

fn meaning(word: &'static Word) -> Html {
    html! { <p><code>{ word.form }</code>{ word.sentence }</p> }
}
