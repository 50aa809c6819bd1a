//! Programming assignments under Practice and Teach, and the form that grades a folder of programs.

use std::rc::Rc;

use web_sys::{File, HtmlSelectElement};
use yew::html::Scope;
use yew::prelude::*;

use crate::assignment::{AssignmentSource, BUILT_IN};
use crate::history::counted;
use crate::lesson::ProgramWork;
use crate::session::assignment::desk::{Listed, address_of};
use crate::session::{AssignmentMessage, Input, PanelMessage, Session};
use crate::ui::app::App;
use crate::ui::browser::browser;
use crate::ui::places::{Choosing, column, copy_button, file_button, row};
use crate::ui::widgets::buttons::app_link;

/// The assignment that a teacher's own one starts from.
const EXAMPLE: &str = "reliable-broadcast";
const MAX_FILES: usize = 2_000;
/// No program is this long, so a larger file isn't even read.
const MAX_FILE_BYTES: f64 = 1e6;

fn open_link(Listed { title, address, .. }: &Listed, dispatch: &Callback<Input>) -> Html {
    app_link(dispatch, address.clone(), AssignmentMessage::Open(address.clone()), title.clone())
}

pub fn practice_column(session: &Session, algorithm: Option<&str>, dispatch: &Callback<Input>) -> Html {
    let is_wanted = |listed: &&Listed| {
        algorithm.is_none_or(|id| BUILT_IN.iter().any(|it| it.algorithm == id && it.id == listed.source.key()))
    };
    let all = session.workspace.assignments.listed();
    let rows = all.iter().filter(is_wanted).map(|listed| row(open_link(listed, dispatch), listed.status.clone()));
    column("Programming assignments", rows.collect())
}

pub fn teach_list(session: &Session, link: &Scope<App>, dispatch: &Callback<Input>) -> Html {
    let send = dispatch.clone();
    let write = move |_| {
        send.emit(AssignmentMessage::Open(address_of(&AssignmentSource::BuiltIn(EXAMPLE.to_owned()))).into());
        send.emit(AssignmentMessage::Adapt.into());
    };
    let all = session.workspace.assignments.listed();
    let rows = all.iter().map(|listed @ Listed { title, address, has_link, .. }| {
        let copy = has_link.then(|| copy_button(link, "Copy link", &format!("{title} (programming)"), address));
        html! { <li>{ open_link(listed, dispatch) }{ copy }</li> }
    });
    html! {
        <section aria-label="Programming assignments">
            <h2>{ "Programming assignments" }</h2>
            <GradeFiles assignments={all.clone()} dispatch={dispatch.clone()} />
            <ul class="rows">{ for rows }</ul>
            <p class="lesson-doors"><button type="button" class="boxed" onclick={write}>{ "Write your own assignment" }</button></p>
            <p class="hint">{ "Solutions to the built-in assignments are public, so change the task if it counts toward a grade." }</p>
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct Props {
    assignments: Rc<Vec<Listed>>,
    dispatch: Callback<Input>,
}

#[function_component]
fn GradeFiles(props: &Props) -> Html {
    let list = use_node_ref();
    let (chosen, assignments, dispatch) = (list.clone(), props.assignments.clone(), props.dispatch.clone());
    let on_chosen = Callback::from(move |files: Vec<File>| {
        let index = chosen.cast::<HtmlSelectElement>().and_then(|list| usize::try_from(list.selected_index()).ok());
        let Some(listed) = index.and_then(|index| assignments.get(index)) else { return };
        wasm_bindgen_futures::spawn_local(grade_class(listed.source.clone(), files, dispatch.clone()));
    });
    html! {
        <div class="tile grade-files">
            <h3>{ "Grade programs" }</h3>
            <p>{ "Paste submission links above, or choose the assignment and then your students' .orr files." }</p>
            <div class="lesson-doors">
                <select ref={list} aria-label="Assignment to grade">
                    for (index, Listed { title, .. }) in props.assignments.iter().enumerate() { <option selected={index == 0}>{ title.clone() }</option> }
                </select>
                { file_button("Choose a folder", Choosing::Folder, on_chosen.clone()) }
                { file_button("Choose programs", Choosing::Files, on_chosen) }
            </div>
        </div>
    }
}

/// A file's path inside the chosen folder. Course platforms often give each student a folder of their own.
fn path_of(file: &File) -> String {
    let path = js_sys::Reflect::get(file, &"webkitRelativePath".into()).ok().and_then(|path| path.as_string());
    path.and_then(|path| Some(path.split_once('/')?.1.to_owned())).unwrap_or_else(|| file.name())
}

async fn grade_class(assignment: AssignmentSource, files: Vec<File>, dispatch: Callback<Input>) {
    let say = |text| dispatch.emit(PanelMessage::Say(text).into());
    let mut files: Vec<(String, File)> = files.into_iter().map(|file| (path_of(&file), file)).collect();
    files.retain(|(path, _)| !path.split('/').any(|name| name.starts_with('.')));
    let skipped: Vec<_> = files.extract_if(.., |(path, _)| !path.to_lowercase().ends_with(".orr")).collect();
    if !(1..=MAX_FILES).contains(&files.len()) {
        let count = files.len();
        return say(format!("Orrery found {count} .orr files. Choose between 1 and {MAX_FILES} files."));
    }
    files.sort_by(|one, other| one.0.cmp(&other.0));
    let mut programs = Vec::new();
    for (path, file) in files {
        let text = match file.size() > MAX_FILE_BYTES {
            true => Err("the file is too large to be a program".to_owned()),
            false => browser::read_file_text(&file).await.map_err(|error| error.to_string()),
        };
        if text.as_ref().is_ok_and(|text| AssignmentSource::of_text(text) == assignment) {
            continue;
        }
        let work = text.map(|source| ProgramWork { assignment: assignment.clone(), source });
        programs.push((path.trim_end_matches(".orr").to_owned(), work));
    }
    dispatch.emit(AssignmentMessage::GradeFiles(programs).into());
    if let Some((first, _)) = skipped.first() {
        say(format!(
            "Only .orr files are graded, so Orrery skipped {}, starting with {first}.",
            counted(skipped.len(), "file", "files")
        ));
    }
}
