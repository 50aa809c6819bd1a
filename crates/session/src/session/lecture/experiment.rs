//! A playground's experiment as a slide, which plays from its start when it's presented.
//!
//! Its link is `#experiment=ALGORITHM/SCENARIO`. For a user's program, the link of its playground follows.

use crate::program_run::scenarios::DeclaredExperiment;

use crate::lesson::LectureItem;
use crate::player::Shown;
use crate::player::message::{PlayMessage, RunMessage};
use crate::player::run_page::playground::experiment::scripted;
use crate::session::lecture::link::EXPERIMENT_PREFIX;
use crate::session::message::{Input, LectureContinuation};
use crate::session::response::{Response, SessionChange};

/// The slide for an experiment of the algorithm with this id and name. `playground` is empty for a built-in one.
pub(super) fn experiment_item(id: &str, name: &str, experiment: &DeclaredExperiment, playground: &str) -> LectureItem {
    let link = format!("{EXPERIMENT_PREFIX}{id}/{}{playground}", experiment.scenario);
    LectureItem::SharedLink { title: format!("{name}: {}", experiment.label), link }
}

/// The algorithm, the scenario, and the link of the playground.
fn read_link(link: &str) -> (&str, &str, &str) {
    let rest = link.strip_prefix(EXPERIMENT_PREFIX).unwrap_or(link);
    let (path, playground) = rest.split_at(rest.find('#').unwrap_or(rest.len()));
    let (algorithm, scenario) = path.split_once('/').unwrap_or((path, ""));
    (algorithm, scenario, playground)
}

/// Opens the experiment's playground, and then starts the experiment.
pub(super) fn show_experiment(link: &str) -> Response {
    let open: Input = match read_link(link) {
        (algorithm, _, "") => PlayMessage::Open(Some(algorithm.to_owned())).into(),
        (.., playground) => RunMessage::Open(playground.to_owned()).into(),
    };
    Response::send(open).and(SessionChange::ShowRunAlone).and(LectureContinuation::StartExperiment)
}

pub(in crate::session) fn start_experiment(link: &str, shown: &Shown) -> Response {
    let (algorithm, scenario, _) = read_link(link);
    let is_open = shown.is_live() && shown.run.entry.card.id == algorithm;
    match shown.playground_section().experiments.iter().position(|declared| declared.scenario == scenario) {
        Some(index) if is_open => Response::send(PlayMessage::Try(Some(index))),
        _ => Response::refuse(format!("The experiment “{algorithm}/{scenario}” wasn't found.")),
    }
}

/// The events at which a remote stops in the shown experiment: its start, its turning points, and its ending.
pub(super) fn experiment_stops(shown: &Shown) -> Option<Vec<u32>> {
    let story = &scripted(shown)?.story;
    Some([story.start].into_iter().chain(story.steps.iter().map(|step| step.event)).collect())
}
