//! Draws cells under the names of their columns and beside the names of their rows.

use crate::model::state_picture::{Part, Place};

use super::frame::{Frame, grow, with_room_for};
use super::pen::{Pen, extent, index_in};
use crate::scene::draw::display_list::{Anchor, DisplayList};
use crate::scene::draw::path::{Point, Rect, pt};

pub(super) fn draw(pen: &Pen<'_>, frame: &mut Frame, room: Point) -> DisplayList {
    // Texts break into lines only if the grid is too wide otherwise.
    frame.with_longest_lines(&[14.0, 6.5, 4.0], room.x, |frame, length| {
        draw_with_lines_of(pen, frame, length * pen.em, room)
    })
}

/// The names of the rows and of the columns, in the order in which they first come up.
fn names_of<'a>(parts: impl Iterator<Item = &'a Part>) -> [Vec<&'a str>; 2] {
    let mut names = [Vec::new(), Vec::new()];
    for part in parts {
        if let Place::Cell { row, column } = &part.place {
            index_in(&mut names[0], row);
            index_in(&mut names[1], column);
        }
    }
    names
}

fn draw_with_lines_of(pen: &Pen<'_>, frame: &mut Frame, line_width: f32, room: Point) -> DisplayList {
    let [own_rows, own_columns] = names_of(pen.parts.iter().copied());
    let [all_rows, all_columns] = names_of(frame.fullest.iter());
    let mut rows = with_room_for(all_rows, own_rows.clone());
    let mut columns = with_room_for(all_columns, own_columns.clone());
    let mut cells = Vec::new();
    for part in &pen.parts {
        if let Place::Cell { row, column } = &part.place {
            let text = pen.strong(&part.text, part.style, line_width);
            cells.push((index_in(&mut rows, row), index_in(&mut columns, column), text, part));
        }
    }
    let names: Vec<_> = rows.iter().map(|name| pen.small(name, 1.5 * line_width)).collect();
    let headings: Vec<_> = columns.iter().map(|name| pen.small(name, line_width)).collect();
    let (em, gap) = (pen.em, 0.45 * pen.em);
    let mut widths: Vec<f32> = headings.iter().map(|heading| heading.width().max(1.6 * em)).collect();
    let name_size = grow(&mut frame.needs.name, extent(&names));
    let mut height = name_size.y.max(1.6 * em);
    for (_, column, text, _) in &cells {
        widths[*column] = widths[*column].max(text.width() + 0.8 * em);
        height = height.max(text.height() + 0.4 * em);
    }
    height = grow(&mut frame.needs.text, pt(0.0, height)).y;
    for (name, width) in columns.iter().zip(&mut widths) {
        *width = frame.needs.length(name, *width);
    }
    let origin = pt(name_size.x + 1.5 * gap, grow(&mut frame.needs.label, extent(&headings)).y + gap);
    let share = pt((room.x - origin.x) / columns.len() as f32 - gap, (room.y - origin.y) / rows.len() as f32 - gap);
    // Roomy cells of equal size stay in place when their texts change.
    let widest = widths.iter().copied().fold(0.0, f32::max);
    if widest <= share.x.floor() {
        widths.fill(widest.max(6.0 * em).min(share.x.floor()));
    }
    height = height.max(share.y.floor().min(2.6 * em));
    let left = |column: usize| origin.x + widths[..column].iter().sum::<f32>() + column as f32 * gap;
    let top = |row: usize| origin.y + row as f32 * (height + gap);
    let mut list = DisplayList::new(left(columns.len()).floor(), top(rows.len()).floor());
    // A row or a column that is yet to come has its room, but its name would give the story away.
    for (column, heading) in headings.iter().enumerate().filter(|(column, _)| own_columns.contains(&columns[*column])) {
        let at = pt(left(column) + 0.5 * widths[column], origin.y - gap - heading.height());
        heading.draw(&mut list, at, Anchor::Middle);
    }
    for (row, name) in names.iter().enumerate().filter(|(row, _)| own_rows.contains(&rows[*row])) {
        name.draw(&mut list, pt(origin.x - 1.5 * gap, top(row) + 0.5 * (height - name.height())), Anchor::End);
    }
    for (row, column, text, part) in &cells {
        let area = Rect::new(left(*column), top(*row), widths[*column], height);
        pen.draw_box(&mut list, area, part);
        text.draw_centered(&mut list, area.centre());
    }
    list
}
