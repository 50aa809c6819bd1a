//! The stories of the shown algorithm or program: its playground's experiments, and then its other scenarios.

use std::rc::Rc;

use crate::explore;
use crate::player::PlayerInput;
use crate::player::message::{PlayMessage, RunMessage};
use crate::player::run_page::playground::experiment;
use crate::player::shown::Shown;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedStory {
    pub scenario: String,
    pub title: String,
    pub question: String,
    /// Its position among the playground's experiments, if it is one of them.
    pub experiment: Option<usize>,
}

pub fn story_list(shown: &Shown) -> Rc<Vec<ListedStory>> {
    shown.caches.story_list.get_or_compute((), || {
        let plan = shown.recording().plan();
        if plan.recorded.is_some() {
            return Vec::new();
        }
        let section = shown.playground_section();
        let mut stories = Vec::new();
        for (index, declared) in section.experiments.iter().enumerate() {
            let scenario = experiment::scenario_of(shown, declared);
            let question = scenario.as_ref().map_or("", |scenario| experiment::question(&section, index, scenario));
            stories.push(ListedStory {
                scenario: declared.scenario.clone(),
                title: declared.label.clone(),
                question: question.to_owned(),
                experiment: Some(index),
            });
        }

        // The editor lists the other scenarios of a user's program.
        let entry = shown.run.entry;
        let scenarios = if plan.program.is_some() { Vec::new() } else { (entry.scenarios)() };
        for scenario in scenarios {
            if stories.iter().all(|story| story.scenario != scenario.id) {
                let question = explore::story(entry.card.id, scenario.id).map_or(scenario.headline, |it| it.question);
                stories.push(ListedStory {
                    scenario: scenario.id.to_owned(),
                    title: scenario.title.to_owned(),
                    question: question.to_owned(),
                    experiment: None,
                });
            }
        }
        stories
    })
}

/// The position in the list of the story that the shown run began as.
pub fn current_story(shown: &Shown) -> Option<usize> {
    let of_experiment = experiment::current(shown).map(|experiment| experiment.scenario.id.as_str());
    let id = of_experiment.or(shown.run.shipped.as_ref().map(|shipped| shipped.id))?;
    story_list(shown).iter().position(|story| story.scenario == id)
}

/// The story after the current one. The first one follows the last one, and a free run.
pub fn next_story(shown: &Shown) -> Option<ListedStory> {
    let stories = story_list(shown);
    let index = current_story(shown).map_or(0, |current| current + 1).checked_rem(stories.len())?;
    stories.get(index).cloned()
}

impl ListedStory {
    /// The message that plays this story. Within a playground, that can be undone.
    pub fn message(&self, algorithm: &str, is_live: bool) -> PlayerInput {
        match self.experiment {
            Some(index) if is_live => PlayMessage::Try(Some(index)).into(),
            Some(index) => PlayMessage::OpenStory(None, index).into(),
            None => RunMessage::Play { algorithm: algorithm.to_owned(), scenario: self.scenario.clone() }.into(),
        }
    }
}
