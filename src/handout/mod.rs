//! Problem sheets and their keys as HTML for printing, which is the same in the page and from the command.
//!
//! All text goes through [`tag`] or the SVG painter, which escape it.

use crate::embedded::embedded_text;
use crate::lesson::practice::{Entry, Field, Figure, Problem, ProblemRef, Table};
use crate::lesson::sheet::{Sheet, SheetError};
use crate::paint::colours::Colours;
use crate::paint::svg::{SvgOptions, element, escape};
use crate::scene::draw::theme::Theme;

/// The width of the text on A4 or US Letter, in pixels.
const PAGE_WIDTH: f32 = 680.0;
/// A line to write on.
const BLANK: &str = "<span class=\"handout-line\"></span>";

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
    pub fn of(versions: &[Sheet]) -> Result<Handout, SheetError> {
        let mut handout = Handout::default();
        for version in versions {
            let (mut questions, mut solutions) = (String::new(), String::new());
            for (number, name) in (1..).zip(version.problems()?) {
                let problem = name.generate();
                let heading = tag("h3", &format!("{number}. {}", problem.ask));
                // These labels identify a page that has come loose.
                let (owner, key) = (tag("small", &version.student), tag("small", "Answer key"));
                questions += &format!("<section>{owner}{heading}\n{}</section>\n", question(&problem));
                solutions += &format!("<section>{owner}{key}{heading}\n{}</section>\n", solution(&problem, name));
            }
            let student = match version.student.as_str() {
                "" => String::new(),
                id => tag("p", &format!("Student ID: {id}")),
            };
            let page = |title: &str, name_line: &str, body: &str| {
                let header = format!("<header>{}{name_line}{student}</header>", tag("h2", title));
                format!("<article class=\"handout\">{header}\n{body}</article>\n")
            };
            handout.sheets +=
                &page(&version.title, &format!("<p class=\"handout-name\">Name: {BLANK}</p>"), &questions);
            handout.keys += &page(&format!("Answer key: {}", version.title), "", &solutions);
        }
        Ok(handout)
    }
}

fn tag(name: &str, text: &str) -> String {
    format!("<{name}>{}</{name}>", escape(text))
}

/// A sheet doesn't name its problems, because a name leads straight to the solution in the app.
fn question(problem: &Problem) -> String {
    let figures: String = problem.figures.iter().map(figure).collect();
    let mut blanks: String = printed_fields(problem).map(blank).collect();
    if problem.task.is_some() {
        blanks += "<li class=\"handout-space\">List your moves with their times, and sketch the run.</li>";
    }
    let (situation, conventions) = (tag("p", &problem.situation), tag("span", &problem.conventions));
    format!(
        "{situation}\n<p class=\"handout-note\"><b>Conventions.</b> {conventions}</p>\n{figures}<ul>{blanks}</ul>\n"
    )
}

/// The blanks in their own order, except that those of events are sorted by name.
fn printed_fields(problem: &Problem) -> impl Iterator<Item = &Field> {
    let mut fields: Vec<&Field> = Vec::new();
    for field in &problem.fields {
        fields.insert(fields.partition_point(|other| field.event.is_none() || other.label < field.label), field);
    }
    fields.into_iter()
}

fn blank(field: &Field) -> String {
    let choices = || field.entry.options().iter().map(|option| tag("span", option)).collect::<String>();
    let (class, instruction, space) = match &field.entry {
        _ if field.event.is_some() => ("event", "", BLANK.to_owned()),
        Entry::Number(unit) => ("short", "", format!("{BLANK}{unit}")),
        Entry::Vector(_) => ("short", "", BLANK.to_owned()),
        Entry::Word(_) => ("word", " (circle one)", choices()),
        Entry::Set(_) => ("wide", " (circle all that apply)", choices()),
        Entry::Order(_) | Entry::Cut(_) => ("wide", "", BLANK.to_owned()),
        Entry::Edges(_) => ("space", "", String::new()),
    };
    format!("<li class=\"handout-{class}\">{}{space}</li>", tag("b", &format!("{}{instruction}:", field.label)))
}

fn figure(figure: &Figure) -> String {
    let Some(picture) = figure.picture(PAGE_WIDTH) else {
        return figure.table().as_ref().map(table).unwrap_or_default();
    };
    let options = SvgOptions { title: "Diagram", description: &figure.description(), ..SvgOptions::default() };
    element(&picture, &Colours::of(Theme::Light), &options)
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
