//! Programming assignments under Practice and Teach, and the form that grades a folder of programs.

use std::rc::Rc;

use web_sys::{File, HtmlSelectElement};
use yew::html::Scope;
use yew::prelude::*;

use crate::assignment::{AssignmentSource, BUILT_IN};
use crate::lesson::download::{Download, Skip, Source, Submitted, TooMuch};
use crate::session::assignment::desk::{Listed, address_of};
use crate::session::{AssignmentMessage, Input, PanelMessage, Session};
use crate::ui::app::App;
use crate::ui::browser::browser;
use crate::ui::places::{Choosing, column, copy_button, file_button, row};
use crate::ui::widgets::buttons::app_link;

/// The assignment that a teacher's own one starts from.
const EXAMPLE: &str = "reliable-broadcast";
const MAX_SUBMISSIONS: usize = 2_000;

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
            <p>{ "Paste submission links above, or choose the assignment and then your students' files, a folder, or a zip file." }</p>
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

/// A file's path inside the chosen folder, or its name if the teacher chose the file itself.
fn path_of(file: &File) -> (String, Source) {
    let path = js_sys::Reflect::get(file, &"webkitRelativePath".into()).ok().and_then(|path| path.as_string());
    match path.as_ref().and_then(|path| path.split_once('/')) {
        Some((_, path)) => (path.to_owned(), Source::Found),
        None => (file.name(), Source::Chosen),
    }
}

async fn read_download(assignment: AssignmentSource, files: Vec<File>) -> Result<Vec<Submitted>, TooMuch> {
    let mut download = Download::new(Some(assignment));
    for file in files {
        let (path, source) = path_of(&file);
        let bytes = match Download::admit(&path, source, file.size() as u64) {
            Ok(()) => browser::read_file_bytes(&file).await.map_err(Skip::Unreadable),
            Err(skip) => Err(skip),
        };
        download.add_file(&path, source, bytes)?;
    }
    Ok(download.finish())
}

async fn grade_class(assignment: AssignmentSource, files: Vec<File>, dispatch: Callback<Input>) {
    let refusal = match read_download(assignment, files).await {
        Ok(submissions) if (1..=MAX_SUBMISSIONS).contains(&submissions.len()) => {
            return dispatch.emit(AssignmentMessage::GradeFiles(submissions).into());
        }
        Ok(all) => format!("Orrery found {} submissions. Choose between 1 and {MAX_SUBMISSIONS}.", all.len()),
        Err(error) => format!("Couldn't open the submissions: {error}."),
    };
    dispatch.emit(PanelMessage::Say(refusal).into());
}
