//! The lines that are drawn behind the text area, and their numbers.
//!
//! Yew would compare every line after each key, so this file changes the elements itself, and only those that differ.
//! It sticks to the methods that `static/translation.js` recognizes as the app's own.

use std::ops::Range;

use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, DomRect, Element, Node};
use yew::NodeRef;

use crate::session::write::editing::rows::Row;
use crate::session::write::editing::{common_ends, to_utf16};
use crate::ui::browser::browser;

/// The attribute in which a line's number is kept on its button.
pub const LINE_ATTRIBUTE: &str = "data-line";

/// A row's tone, and whether it has the caret.
type Marking = (Option<&'static str>, bool);

#[derive(Default)]
pub struct Layer {
    pub lines_node: NodeRef,
    pub numbers_node: NodeRef,
    lines: Vec<(Row, Element)>,
    /// The numbers are a column of their own, so that a new line doesn't change all the lines below it.
    numbers: Vec<(Marking, Element)>,
}

impl Layer {
    /// Shows these rows. `has_buttons` says whether a line's number leads to its events.
    pub fn draw(&mut self, rows: Vec<Row>, has_buttons: bool) {
        let Some(page) = browser::document() else { return };
        // The browser only refuses malformed names and nodes that aren't where they are said to be.
        let _ = self.draw_numbers(&page, &rows, has_buttons);
        let _ = self.draw_lines(&page, rows);
    }

    fn draw_lines(&mut self, page: &Document, rows: Vec<Row>) -> Result<(), JsValue> {
        let parent = self.lines_node.get().ok_or(JsValue::NULL)?;

        // Add or remove lines where the text has changed, so that all others stay with their elements.
        let (_, suffix) = common_ends(&self.lines, &rows, |(old, _), new| old.highlighted.text == new.highlighted.text);
        let old_end = self.lines.len() - suffix;
        let new_end = rows.len() - suffix;
        if new_end < old_end {
            self.lines.drain(new_end..old_end).for_each(|(_, element)| element.remove());
        } else {
            let next = self.lines.get(old_end).map(|(_, element)| Node::from(element.clone()));
            let mut added = Vec::new();
            for row in &rows[old_end..new_end] {
                let element = page.create_element("div")?;
                fill(page, &element, row)?;
                parent.insert_before(&element, next.as_ref())?;
                added.push((row.clone(), element));
            }
            self.lines.splice(old_end..old_end, added);
        }

        for ((drawn, element), row) in self.lines.iter_mut().zip(rows) {
            if *drawn != row {
                element.set_text_content(None);
                fill(page, element, &row)?;
            }
            *drawn = row;
        }
        Ok(())
    }

    fn draw_numbers(&mut self, page: &Document, rows: &[Row], has_buttons: bool) -> Result<(), JsValue> {
        let parent = self.numbers_node.get().ok_or(JsValue::NULL)?;
        self.numbers.drain(rows.len().min(self.numbers.len())..).for_each(|(_, element)| element.remove());
        for number in self.numbers.len() + 1..=rows.len() {
            let element = append(page, &parent, if has_buttons { "button" } else { "span" }, &number.to_string())?;
            if has_buttons {
                element.set_attribute("type", "button")?;
                element.set_attribute("tabindex", "-1")?;
                element.set_attribute("aria-label", &format!("Events for line {number}"))?;
                element.set_attribute("title", "Show the events that ran this line")?;
                element.set_attribute(LINE_ATTRIBUTE, &number.to_string())?;
            }
            self.numbers.push(((None, false), element));
        }
        for ((drawn, element), row) in self.numbers.iter_mut().zip(rows) {
            if *drawn != (row.tone, row.has_caret) {
                *drawn = (row.tone, row.has_caret);
                // The number of a line that `is-lit` is `for-lit`, so that a search for such lines finds each one once.
                element.set_class_name(&classes_of(row).replace("is-", "for-"));
            }
        }
        Ok(())
    }

    /// The index of the line at this height in the window.
    pub fn line_at(&self, y: f64) -> Option<usize> {
        let first = self.lines.first()?.1.get_bounding_client_rect();
        (y >= first.top()).then(|| ((y - first.top()) / first.height()) as usize)
    }

    /// Where a piece of a line is in the window. It is as high as the line.
    pub fn area_of(&self, index: usize, span: &Range<usize>) -> Option<Area> {
        let (row, element) = self.lines.get(index)?;
        let code = element.first_element_child()?;
        let line = element.get_bounding_client_rect();
        let edge = |column| x_of(&code, to_utf16(&row.highlighted.text, column));
        let left = edge(span.start)?;
        let right = if span.is_empty() { left } else { edge(span.end)? };
        Some(Area { left, right, top: line.top(), bottom: line.bottom() })
    }
}

/// A rectangle in the window.
#[derive(Clone, Copy)]
pub struct Area {
    pub left: f64,
    pub right: f64,
    pub top: f64,
    pub bottom: f64,
}

/// The horizontal position after this many UTF-16 code units of a line. The browser knows how wide each character is.
fn x_of(code: &Element, units: u32) -> Option<f64> {
    let mut units_left = units;
    let mut piece = code.first_child();
    while let Some(node) = piece {
        let text: web_sys::Text = node.first_child().unwrap_or_else(|| node.clone()).dyn_into().ok()?;
        if units_left <= text.length() {
            let range = browser::call_method(&browser::document()?.into(), "createRange", &[]).ok()?;
            browser::call_method(&range, "setStart", &[&text, &0.into()]).ok()?;
            browser::call_method(&range, "setEnd", &[&text, &units_left.into()]).ok()?;
            let area: DomRect = browser::call_method(&range, "getBoundingClientRect", &[]).ok()?.unchecked_into();
            return Some(if units == 0 { code.get_bounding_client_rect().left() } else { area.right() });
        }
        units_left -= text.length();
        piece = node.next_sibling();
    }
    Some(code.get_bounding_client_rect().right())
}

fn classes_of(row: &Row) -> String {
    row.tone.into_iter().chain(row.has_caret.then_some("has-caret")).collect::<Vec<_>>().join(" ")
}

/// Gives an empty element the colored text of a line, and the value that the line computed.
fn fill(page: &Document, element: &Element, row: &Row) -> Result<(), JsValue> {
    element.set_class_name(&classes_of(row));
    let code = page.create_element("code")?;
    code.set_attribute("aria-hidden", "true")?;
    for (text, classes) in row.pieces() {
        if classes.is_empty() {
            code.append_child(&page.create_text_node(text))?;
        } else {
            append(page, &code, "span", text)?.set_class_name(&classes);
        }
    }
    element.append_child(&code)?;

    let Some((value, event_numbers)) = &row.value else { return Ok(()) };
    let rest = append(page, element, "span", "")?;
    rest.set_class_name("line-rest");
    let output = append(page, &rest, "output", "")?;
    output.set_attribute("title", value)?;
    append(page, &output, "span", value)?;
    for letter in event_numbers.iter().filter_map(|number| ('a'..='z').nth(usize::from(*number).checked_sub(1)?)) {
        append(page, &output, "em", &letter.to_string())?;
    }
    Ok(())
}

fn append(page: &Document, parent: &Node, tag: &str, text: &str) -> Result<Element, JsValue> {
    let element = page.create_element(tag)?;
    element.set_text_content(Some(text));
    parent.append_child(&element)?;
    Ok(element)
}
