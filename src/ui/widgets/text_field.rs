//! A text field that sends its text on every input and shows its length limit.

use yew::prelude::*;

use crate::ui::browser::browser;

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum TextKind {
    #[default]
    Line,
    Paragraph,
    Number,
}

#[derive(Properties, PartialEq)]
pub struct TextFieldProps {
    pub label: AttrValue,
    /// The text that the session has.
    pub value: AttrValue,
    pub on_text: Callback<String>,
    /// The number of characters that the session keeps.
    #[prop_or(usize::MAX)]
    pub limit: usize,
    #[prop_or_default]
    pub kind: TextKind,
    /// The height of a paragraph's box, in lines.
    #[prop_or(3)]
    pub rows: usize,
    /// Id of a `<datalist>` with suggestions.
    #[prop_or_default]
    pub list: Option<AttrValue>,
    #[prop_or_default]
    pub placeholder: Option<AttrValue>,
}

/// While you type, the field shows exactly what you typed, even if the session trims it. Text over the limit stays in
/// the field, so that you can shorten it.
#[function_component]
pub fn TextField(props: &TextFieldProps) -> Html {
    let typed = use_state(|| None::<String>);
    let limit = props.limit;
    // Excess text is outdated if the field has been given another value since, as when steps are reordered.
    let is_current = |text: &&String| {
        let start: String = text.chars().take(limit).collect();
        start.len() == text.len() || start.trim() == props.value.trim()
    };
    let text = typed.as_ref().filter(is_current).cloned().unwrap_or_else(|| props.value.to_string());
    let length = text.chars().count();
    let is_too_long = length > limit;
    let oninput = {
        let (typed, on_text) = (typed.clone(), props.on_text.clone());
        Callback::from(move |event: InputEvent| {
            let text = browser::field_text(&event);
            typed.set(Some(text.clone()));
            on_text.emit(text);
        })
    };
    let onblur = Callback::from(move |_: FocusEvent| {
        if !is_too_long {
            typed.set(None);
        }
    });
    let invalid = is_too_long.then_some("true");
    html! {
        <div class="text-field">
            <label><span class="label">{ props.label.clone() }</span>
                if props.kind == TextKind::Paragraph {
                    <textarea class="field" rows={props.rows.to_string()} value={text} aria-invalid={invalid} {oninput} {onblur} />
                } else {
                    <input class="field" type="text" inputmode={(props.kind == TextKind::Number).then_some("numeric")} value={text}
                        aria-invalid={invalid} list={props.list.clone()} placeholder={props.placeholder.clone()} autocomplete="off" {oninput} {onblur} />
                }
            </label>
            if props.kind == TextKind::Paragraph || length > limit - limit / 5 {
                <small>{ format!("{length} of {limit} characters") }</small>
            }
            if is_too_long {
                <small role="alert">{ format!("This text is too long. Only the first {limit} characters are saved.") }</small>
            }
        </div>
    }
}
