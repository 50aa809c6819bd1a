//! Problem sheets and their keys as HTML for printing, which is the same in the page and from the command.
//!
//! All text goes through [`tag`] or the SVG painter, which escape it.

mod pages;

use pages::{
    Block, PAGE_WIDTH, TEXT_SIZE, paginate, rows_height, table_height, text_height, text_width, wrapped_height,
};

use crate::embedded::embedded_text;
use crate::lesson::practice::{Entry, Field, Figure, Problem, ProblemRef, Table};
use crate::lesson::sheet::{Sheet, SheetError};
use crate::paint::colours::Colours;
use crate::paint::svg::{SvgOptions, element, escape};
use crate::scene::draw::theme::Theme;

/// A line to write on.
const BLANK: &str = "<span class=\"handout-line\"></span>";
/// The back of an exam's last sheet of paper, if nothing else is printed there.
const BLANK_PAGE: &str = "<p class=\"handout-blank\">This page is intentionally blank.</p>";
/// How much `static/handout.css` shrinks a picture.
const PICTURE_ZOOM: f32 = 0.87;

/// The pages for some versions of a sheet. Each sheet and each key begins on a new page.
#[derive(Default)]
pub struct Handout {
    pub sheets: String,
    pub keys: String,
}

pub fn styles() -> &'static str {
    embedded_text!("static/handout.css")
}

/// A file that holds these pages and needs nothing else.
#[cfg(not(target_arch = "wasm32"))]
pub fn html_file(title: &str, pages: &str) -> String {
    let head = format!("<meta charset=\"utf-8\">\n{}\n<style>\n{}</style>", tag("title", title), styles());
    format!("<!doctype html>\n<html lang=\"en\">\n<head>\n{head}\n</head>\n<body>\n{pages}</body>\n</html>\n")
}

impl Handout {
    /// For a double-sided printout, each sheet gets an even number of pages, so that whatever follows it begins on new
    /// paper.
    pub fn of(versions: &[Sheet], is_double_sided: bool) -> Result<Handout, SheetError> {
        let mut handout = Handout::default();
        for version in versions {
            let mut blocks = vec![header(&version.title, true, &version.student)];
            let mut solutions = header(&format!("Answer key: {}", version.title), false, &version.student).html;
            for (number, name) in (1..).zip(version.problems()?) {
                let problem = name.generate();
                let ask = format!("{number}. {}", problem.ask);
                let heading = tag("h3", &ask);
                // These labels identify a page that has come loose.
                let owner = tag("small", &version.student);
                let key = tag("small", "Answer key");
                solutions += &format!("<section>{owner}{key}{heading}\n{}</section>\n", solution(&problem, name));

                // The student's label takes some of the heading's room.
                let heading_height = wrapped_height(
                    text_width(&ask, 17.0),
                    16.0,
                    PAGE_WIDTH - 12.0 - text_width(&version.student, 11.0).min(0.4 * PAGE_WIDTH),
                );
                let Block { html, height } = question(&problem);
                let html = format!("<section>{owner}{heading}\n{html}</section>\n");
                blocks.push(Block { html, height: 18.0 + heading_height + height });
            }

            let pages = paginate(blocks);
            let padding = if is_double_sided && pages.len() % 2 == 1 { BLANK_PAGE } else { "" };
            let pages: String = pages.iter().map(|page| format!("<div class=\"handout-page\">{page}</div>")).collect();
            handout.sheets += &format!("<article class=\"handout\">{pages}{padding}</article>\n");
            handout.keys += &format!("<article class=\"handout\">{solutions}</article>\n");
        }
        Ok(handout)
    }
}

fn header(title: &str, has_name_line: bool, student: &str) -> Block {
    let mut header = Block::default();
    header.push(&format!("<header>{}", tag("h2", title)), 10.0 + text_height(title, 23.0));
    if has_name_line {
        header.push(&format!("<p class=\"handout-name\">Name: {BLANK}</p>"), 40.0);
    }
    if !student.is_empty() {
        // A short ID fits beside the name.
        let id = format!("Student ID: {student}");
        let is_short = text_width(&id, TEXT_SIZE) < PAGE_WIDTH / 2.0;
        header.push(&tag("p", &id), if is_short { 0.0 } else { 20.0 + text_height(&id, TEXT_SIZE) });
    }
    header.push("</header>\n", 0.0);
    header
}

fn tag(name: &str, text: &str) -> String {
    format!("<{name}>{}</{name}>", escape(text))
}

/// A sheet doesn't name its problems, because a name leads straight to the solution in the app.
fn question(problem: &Problem) -> Block {
    let mut block = Block::default();
    block.push(&tag("p", &problem.situation), 4.0 + text_height(&problem.situation, TEXT_SIZE));
    let conventions =
        format!("\n<p class=\"handout-note\"><b>Conventions.</b> {}</p>\n", tag("span", &problem.conventions));
    block.push(&conventions, 4.0 + text_height(&format!("Conventions. {}", problem.conventions), 12.0));
    for Block { html, height } in problem.figures.iter().map(figure) {
        block.push(&html, height);
    }

    let (mut blanks, mut sizes): (String, Vec<(f32, f32)>) = printed_fields(problem).map(blank).unzip();
    if problem.task.is_some() {
        blanks += "<li class=\"handout-space\">List your moves with their times, and sketch the run.</li>";
        sizes.push(space_size(sizes.is_empty()));
    } else if let ([size], [Field { entry: Entry::Edges(_), .. }]) = (&mut sizes[..], &problem.fields[..]) {
        *size = space_size(true);
    }
    block.push(&format!("<ul>{blanks}</ul>\n"), rows_height(&sizes));
    block
}

/// The width and height of a space to draw in. It is taller if the problem has no other blank.
fn space_size(is_alone: bool) -> (f32, f32) {
    (PAGE_WIDTH, if is_alone { 276.0 } else { 126.0 })
}

/// The blanks in their own order, except that those of events are sorted by name.
fn printed_fields(problem: &Problem) -> impl Iterator<Item = &Field> {
    let mut fields: Vec<&Field> = Vec::new();
    for field in &problem.fields {
        fields.insert(fields.partition_point(|other| field.event.is_none() || other.label < field.label), field);
    }
    fields.into_iter()
}

/// A blank, with its width and height.
fn blank(field: &Field) -> (String, (f32, f32)) {
    let options = field.entry.options();
    let choices = || options.iter().map(|option| tag("span", option)).collect::<String>();
    let (class, width, instruction, space) = match &field.entry {
        _ if field.event.is_some() => ("event", 118.0, "", BLANK.to_owned()),
        Entry::Number(unit) => ("short", 212.0, "", format!("{BLANK}{unit}")),
        Entry::Vector(_) => ("short", 212.0, "", BLANK.to_owned()),
        Entry::Word(_) => ("word", 420.0, " (circle one)", choices()),
        Entry::Set(_) => ("wide", PAGE_WIDTH, " (circle all that apply)", choices()),
        Entry::Order(_) | Entry::Cut(_) => ("wide", PAGE_WIDTH, "", BLANK.to_owned()),
        Entry::Edges(_) => ("space", PAGE_WIDTH, "", String::new()),
    };
    let label = format!("{}{instruction}:", field.label);
    let space_width = match &field.entry {
        Entry::Word(_) | Entry::Set(_) => options.iter().map(|option| 20.0 + text_width(option, TEXT_SIZE)).sum(),
        Entry::Number(unit) => 52.0 + text_width(unit, TEXT_SIZE),
        _ => 46.0,
    };
    let size = match field.entry {
        Entry::Edges(_) => space_size(false),
        _ => (width, 16.0 + wrapped_height(text_width(&label, TEXT_SIZE) + space_width, TEXT_SIZE, width)),
    };
    (format!("<li class=\"handout-{class}\">{}{space}</li>", tag("b", &label)), size)
}

fn figure(figure: &Figure) -> Block {
    let Some(picture) = figure.picture(PAGE_WIDTH) else {
        return figure.table().map(|it| Block { html: table(&it), height: table_height(&it) }).unwrap_or_default();
    };
    let options = SvgOptions { title: "Diagram", description: &figure.description(), ..SvgOptions::default() };
    let height = picture.height * PICTURE_ZOOM.min(PAGE_WIDTH / picture.width);
    Block { html: element(&picture, &Colours::of(Theme::Light), &options), height }
}

fn table(table: &Table) -> String {
    let row = |cells: &[String], headings: usize| {
        let cells =
            cells.iter().enumerate().map(|(column, cell)| tag(if column < headings { "th" } else { "td" }, cell));
        format!("<tr>{}</tr>", cells.collect::<String>())
    };
    let body: String = table.rows.iter().map(|cells| row(cells, 1)).collect();
    format!("<table>{}{}{body}</table>\n", tag("caption", &table.caption), row(&table.header, table.header.len()))
}

fn solution(problem: &Problem, name: ProblemRef) -> String {
    let answer = |field: &Field| {
        let text = match (field.answer(), &field.entry) {
            (answer, _) if answer.is_empty() => "none".to_owned(),
            (answer, Entry::Number(unit)) => format!("{answer} {unit}"),
            (answer, Entry::Vector(_)) => format!("({answer})"),
            (_, Entry::Order(_)) => field.accepted.join(" or "),
            (answer, _) => answer,
        };
        format!("<li>{} {}</li>", tag("span", &format!("{}:", field.label)), tag("strong", text.trim_end()))
    };
    let answers: String = printed_fields(problem).map(answer).collect();
    let steps: String = problem.steps.iter().map(|step| tag("li", &step.text)).collect();
    let source = tag("span", &format!("{} ({})", name.kind.title, name.link()));
    format!("<p class=\"handout-note\">{source}</p><ul class=\"handout-answers\">{answers}</ul>\n<ol>{steps}</ol>\n")
}
