//! The figure with which a guide opens: its playground's first experiment.

use std::rc::Rc;

use crate::catalog::listing::listed_scenario;
use crate::player::{Player, PlayerInput};
use crate::program_run::scenarios::ProgramScenario;
use crate::scene::run_view::options::{Picture, Screen};

use super::spec::{FigureSpec, FigureView};
use super::{FigureError, LiveFigure};
use crate::document::Document;
use crate::model::SECOND;
use crate::player::message::PlayMessage;
use crate::player::run_page::playground::experiment;
use crate::scene::draw::display_list::DisplayList;
use crate::sim::Plan;
use crate::trace::Recording;

/// The figure tells this many landmarks before the ending.
const MAX_LANDMARKS: usize = 3;
/// The story must be over after this many real seconds.
const MAX_SECONDS: u64 = 120;
const FRAMES_PER_SECOND: u64 = 30;

pub struct Opening {
    pub spec: FigureSpec,
    pub question: String,
    /// The sentence of each step.
    pub steps: Vec<String>,
    /// The ending, on a laptop and on a phone.
    pub stills: [DisplayList; 2],
}

/// The story that a guide opens with.
struct Story {
    scenario: Rc<ProgramScenario>,
    plan: Plan,
    question: String,
    starts_at: u32,
    ends_at: u32,
}

/// The opening of an algorithm's guide. That of a variant names a scenario instead of the first experiment.
pub fn opening_figure(algorithm: &str, scenario: Option<&str>) -> Result<Opening, FigureError> {
    let mut playground = Player::blank();
    playground.handle(PlayerInput::Play(PlayMessage::Open(Some(algorithm.to_owned()))));
    let story = match scenario {
        Some(id) => story_of_scenario(algorithm, id),
        None => first_experiment(&mut playground),
    };
    let story = story.ok_or(FigureError::NoOpening)?;
    let view = match (playground.picture(), playground.side_pane()) {
        (Picture::Timeline, _) => FigureView::Timeline,
        (_, Some(Picture::State)) => FigureView::NetworkAndState,
        _ => FigureView::Network,
    };

    let landmarks = story.scenario.landmarks.iter().map(|landmark| landmark.event);
    let mut events: Vec<u32> = landmarks.filter(|event| (story.starts_at + 1..story.ends_at).contains(event)).collect();
    events.drain(..events.len().saturating_sub(MAX_LANDMARKS));
    let steps: Vec<u32> = events.iter().copied().chain([story.ends_at]).collect();
    let mut run = Recording::new(playground.run.entry.algorithm(&story.plan), Rc::new(story.plan.clone()), Vec::new());
    run.record_to(story.ends_at + 1);
    let link = Document::of_plan(algorithm, &story.scenario.title, story.plan)
        .to_link()
        .map_err(|_| FigureError::UnknownRun)?;
    let spec = FigureSpec {
        link,
        algorithm: algorithm.to_owned(),
        scenario: story.scenario.id.clone(),
        view,
        first_event: story.starts_at + 1,
        speed: FigureSpec::speed_for(&run, story.starts_at + 1, &steps),
        steps,
        hidden_messages: Vec::new(),
        lanes: Vec::new(),
        columns: Vec::new(),
        is_to_scale: false,
        table_width: 0.0,
        panel_height: 0.0,
    };

    // The stills show what the live figure comes to rest on.
    let mut figure = LiveFigure::new(spec.clone())?;
    for _ in 0..MAX_SECONDS * FRAMES_PER_SECOND {
        if figure.event() < figure.end() {
            figure.player.playback.playing = true;
            figure.advance(SECOND / FRAMES_PER_SECOND);
        }
    }
    if figure.event() != figure.end() {
        return Err(FigureError::EndlessOpening(figure.event(), figure.end()));
    }
    let sentences = events.iter().map(|event| figure.player.narration(*event).headline);
    let steps = sentences.chain([story.scenario.ending.clone()]).collect();
    let stills = [Screen::Laptop, Screen::Phone].map(|screen| figure.draw(screen).clone());
    Ok(Opening { spec, question: story.question, steps, stills })
}

fn first_experiment(playground: &mut Player) -> Option<Story> {
    playground.handle(PlayerInput::Play(PlayMessage::Try(Some(0))));
    let first = experiment::current(playground)?;
    Some(Story {
        scenario: first.scenario.clone(),
        plan: (*first.plan).clone(),
        question: experiment::current_question(playground)?,
        starts_at: first.starts_at,
        ends_at: first.ends_at,
    })
}

fn story_of_scenario(algorithm: &str, id: &str) -> Option<Story> {
    let listed = listed_scenario(algorithm, id)?;
    Some(Story {
        scenario: Rc::new(listed.declared.clone()),
        plan: listed.declared.plan.clone(),
        question: listed.declared.headline.clone(),
        starts_at: 0,
        ends_at: listed.ends_at(),
    })
}
