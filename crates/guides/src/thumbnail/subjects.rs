//! Chooses the run, the moment, and the view for the thumbnail of a guide or of a scenario.

use std::rc::Rc;

use orrery_atlas::catalog::listing::{Listing, listed_scenario, listing};
use orrery_gather::guide::parse::front_matter;
use orrery_language::program_run::scenarios::{ListedScenario, PlaygroundSection};
use orrery_scene::scene::draw::display_list::DisplayList;
use orrery_sim::trace::Recording;

use super::ThumbnailError;
use super::views::{Moment, View, first_chart};
use crate::fields::Fields;
use crate::figure::first_figure_moment;
use crate::library::Page;
use crate::mistake::Mistakes;
use crate::runs::Run;
use crate::text::OPENING;

/// The key in a guide's front matter that names the view.
pub(crate) const KEY: &str = "thumbnail";

/// A scenario without landmarks is drawn up to its ending, but no further than this.
const MAX_TIMELINE_EVENTS: u32 = 400;
/// A landmark before this event would leave the Timeline nearly empty, so it doesn't count.
const MIN_TIMELINE_EVENTS: u32 = 4;

/// An algorithm shows its first experiment, a variant the scenario that it opens with, and a concept its first figure.
pub(crate) fn of_page(page: &Page) -> Result<DisplayList, ThumbnailError> {
    let text = page.text.as_deref().unwrap_or_default();
    // The check of the guide itself reports the mistakes in its front matter.
    let fields = Fields::read(front_matter(text), 1, &mut Mistakes::default());
    let named = fields.get(KEY).map(|field| view_named(field.value)).transpose()?;
    let Some(algorithm) = &page.algorithm else {
        let moment = Moment::of_run(first_figure_moment(text).ok_or(ThumbnailError::NoRun)?);
        return moment.draw(named.unwrap_or(View::Timeline));
    };

    let listing = listing(algorithm).ok_or(ThumbnailError::NoRun)?;
    let section = PlaygroundSection::read(listing.current_text());
    let moment = match fields.get(OPENING) {
        None => first_experiment(listing, &section)?,
        Some(field) => {
            let scenario = &listed_scenario(algorithm, field.value).ok_or(ThumbnailError::NoRun)?.declared;
            let run = Run::of_scenario(algorithm, field.value).map_err(|_| ThumbnailError::NoRun)?;
            Moment::of_scenario(scenario, run.recording)
        }
    };
    moment.draw(named.unwrap_or(if section.opens_on_timeline { View::Timeline } else { View::Network }))
}

/// The question that the run in a guide's thumbnail answers. A concept has none.
pub(crate) fn question(page: &Page) -> Option<String> {
    let algorithm = page.algorithm.as_deref()?;
    let fields = Fields::read(front_matter(page.text.as_deref().unwrap_or_default()), 1, &mut Mistakes::default());
    let question = match fields.get(OPENING) {
        Some(field) => listed_scenario(algorithm, field.value)?.declared.headline.clone(),
        None => PlaygroundSection::read(listing(algorithm)?.current_text()).question,
    };
    Some(question).filter(|question| !question.is_empty())
}

/// A scenario's Timeline up to its first landmark, or its first chart if it opens as charts. The later landmarks would
/// answer the question beside the thumbnail.
pub(super) fn of_scenario(listing: &Listing, scenario: &'static ListedScenario) -> Result<DisplayList, ThumbnailError> {
    let declared = &scenario.declared;
    if declared.opens_as_charts {
        return first_chart(listing, declared);
    }
    let mut recording = Recording::new(listing.entry.algorithm(&declared.plan), Rc::new(declared.plan.clone()), vec![]);
    let first_landmark =
        declared.landmarks.iter().map(|landmark| landmark.event).find(|event| *event >= MIN_TIMELINE_EVENTS);
    let end = first_landmark.unwrap_or_else(|| scenario.ends_at().min(MAX_TIMELINE_EVENTS));
    recording.record_to(end.saturating_add(1));
    Moment::of_scenario(declared, recording).draw(View::Timeline)
}

fn view_named(name: &str) -> Result<View, ThumbnailError> {
    match name {
        "network" => Ok(View::Network),
        "timeline" => Ok(View::Timeline),
        "picture" => Ok(View::State),
        _ => Err(ThumbnailError::UnknownView(name.to_owned())),
    }
}

/// The first experiment at its last landmark, or at its ending if it has no landmarks.
pub(super) fn first_experiment(listing: &Listing, section: &PlaygroundSection) -> Result<Moment, ThumbnailError> {
    let experiment = section.experiments.first().ok_or(ThumbnailError::NoRun)?;
    let scenario = &listed_scenario(listing.entry.card.id, &experiment.scenario).ok_or(ThumbnailError::NoRun)?.declared;
    let recording = experiment.rehearse(scenario, listing.entry.algorithm(&scenario.plan))?;
    Ok(Moment::of_scenario(scenario, recording))
}
