//! Programming assignments under Practice and Teach, and the form that grades a folder of programs.

use web_sys::{File, HtmlSelectElement};
use yew::html::Scope;
use yew::prelude::*;

use crate::assignment::{Assignment, AssignmentSource, BUILT_IN, BuiltIn};
use crate::history::counted;
use crate::lesson::{ProgramWork, assignment_link};
use crate::session::assignment::desk::{Solution, address_of};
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

fn source(built_in: &BuiltIn) -> AssignmentSource {
    AssignmentSource::BuiltIn(built_in.id.to_owned())
}

/// The titles of the assignments that the user has written or received, and then of the built-in ones.
fn all(session: &Session) -> Vec<(String, AssignmentSource)> {
    let mut own = Vec::new();
    for Solution { title, assignment, .. } in session.workspace.assignments.saved.items() {
        let assignment = &assignment.as_shared();
        let is_usable = matches!(assignment, AssignmentSource::Own(text) if Assignment::read(text).is_ok());
        if is_usable && !own.iter().any(|(_, known)| known == assignment) {
            own.push((title.clone(), assignment.clone()));
        }
    }
    own.into_iter().chain(BUILT_IN.iter().map(|it| (it.title.to_owned(), source(it)))).collect()
}

fn open_link(title: String, assignment: &AssignmentSource, dispatch: &Callback<Input>) -> Html {
    let fragment = address_of(assignment);
    app_link(dispatch, fragment.clone(), AssignmentMessage::Open(fragment), title)
}

pub fn practice_column(session: &Session, algorithm: Option<&str>, dispatch: &Callback<Input>) -> Html {
    let is_listed = |assignment: &AssignmentSource| {
        algorithm.is_none_or(|id| BUILT_IN.iter().any(|it| it.algorithm == id && source(it) == *assignment))
    };
    let rows = all(session).into_iter().filter(|(_, it)| is_listed(it)).map(|(title, assignment)| {
        let status = session.workspace.assignments.solution_of(&assignment).map(Solution::status);
        row(open_link(title, &assignment, dispatch), status.unwrap_or_default())
    });
    column("Programming assignments", rows.collect())
}

pub fn teach_list(session: &Session, link: &Scope<App>, dispatch: &Callback<Input>) -> Html {
    let send = dispatch.clone();
    let write = move |_| {
        send.emit(AssignmentMessage::Open(address_of(&AssignmentSource::BuiltIn(EXAMPLE.to_owned()))).into());
        send.emit(AssignmentMessage::Adapt.into());
    };
    let rows = all(session).into_iter().map(|(title, assignment)| {
        let fragment = assignment_link(&assignment).ok();
        let copy =
            fragment.map(|fragment| copy_button(link, "Copy link", &format!("{title} (programming)"), &fragment));
        html! { <li>{ open_link(title, &assignment, dispatch) }{ copy }</li> }
    });
    html! {
        <section aria-label="Programming assignments">
            <h2>{ "Programming assignments" }</h2>
            <GradeFiles assignments={all(session)} dispatch={dispatch.clone()} />
            <ul class="rows">{ for rows }</ul>
            <p class="lesson-doors"><button type="button" class="boxed" onclick={write}>{ "Write your own assignment" }</button></p>
            <p class="hint">{ "Solutions to the built-in ones are public, so change the task if you give credit for it." }</p>
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct Props {
    assignments: Vec<(String, AssignmentSource)>,
    dispatch: Callback<Input>,
}

#[function_component]
fn GradeFiles(props: &Props) -> Html {
    let list = use_node_ref();
    let (chosen, assignments, dispatch) = (list.clone(), props.assignments.clone(), props.dispatch.clone());
    let on_chosen = Callback::from(move |files: Vec<File>| {
        let index = chosen.cast::<HtmlSelectElement>().and_then(|list| usize::try_from(list.selected_index()).ok());
        let Some((_, assignment)) = index.and_then(|index| assignments.get(index)).cloned() else { return };
        wasm_bindgen_futures::spawn_local(grade_class(assignment, files, dispatch.clone()));
    });
    html! {
        <div class="tile grade-files">
            <h3>{ "Grade programs" }</h3>
            <p>{ "Paste submission links above, or choose the assignment and then your students' .orr files." }</p>
            <div class="lesson-doors">
                <select ref={list} aria-label="Assignment to grade">
                    for (index, (title, _)) in props.assignments.iter().enumerate() { <option selected={index == 0}>{ title.clone() }</option> }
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
        return say(format!("Orrery found {count} .orr files. Choose at least 1 and at most {MAX_FILES}."));
    }
    files.sort_by(|one, other| one.0.cmp(&other.0));
    let mut programs = Vec::new();
    for (path, file) in files {
        let text = match file.size() > MAX_FILE_BYTES {
            true => Err("it is too large to be a program".to_owned()),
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
