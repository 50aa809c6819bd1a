//! Checks the scenarios of an entry, with their questions and their stories, and the names that the entry refers to.

use std::ffi::OsString;
use std::process::ExitCode;

use orrery_atlas::catalog;
use orrery_atlas::catalog::listing::Listing;
use orrery_cli::command::run_words;
use orrery_language::program_run::scenarios::ListedScenario;
use orrery_player::player::run_page::heading::lines::split_explanation;
use orrery_sim::sim::setting_label::setting_labels;
use orrery_sim::sim::{DynAlgorithm, Plan};

use crate::mistake::{Mistake, Mistakes, unknown};

const MAX_HEADLINE_CHARS: usize = 60;
const MAX_ENDING_CHARS: usize = 90;
const MAX_ANNOTATION_CHARS: usize = 170;
/// A story shows the first sentence of its situation, and of the annotation at each landmark, as its headline.
const MAX_SENTENCE_CHARS: usize = 100;
/// The greatest number of events in a scenario that is watched step by step, unless it states a number.
const MAX_WATCHED_EVENTS: u32 = 400;

/// Returns what `orrery test` prints about the entry, and the mistakes in its scenarios.
pub(crate) fn check(listing: &'static Listing) -> (String, Vec<Mistake>) {
    let (mut output, mut mistakes) = (Vec::new(), Mistakes::default());
    if run_words(["test", listing.entry.card.id].map(OsString::from), &mut output) != ExitCode::SUCCESS {
        mistakes.add(1, "`orrery test` fails for this algorithm; see its errors above");
    }
    let scenarios = &listing.scenarios().all;
    scenarios.iter().for_each(|scenario| check_scenario(scenario, &mut mistakes));
    if scenarios.first().is_some_and(|first| first.declared.opens_as_charts) {
        mistakes.add(
            1,
            "the first scenario can't use “open as charts”, because the algorithm opens with that \
                         scenario in the step-by-step view",
        );
    }
    check_names(&*listing.entry.algorithm(&Plan::new(listing.entry.card)), &mut mistakes);
    (String::from_utf8_lossy(&output).into_owned(), mistakes.into_sorted())
}

/// The name of an entry and the titles of its scenarios, which `static/link.js` shows before the app has loaded.
pub(crate) fn titles(listing: &Listing) -> String {
    let declared = listing.scenarios().all.iter().map(|scenario| &scenario.declared);
    let runs: serde_json::Map<_, _> = declared.map(|run| (run.id.clone(), run.title.as_str().into())).collect();
    serde_json::json!({ "name": listing.entry.card.name, "runs": runs }).to_string()
}

/// These names are easily left over from the folder that an entry was copied from.
fn check_names(algorithm: &dyn DynAlgorithm, mistakes: &mut Mistakes) {
    let card = algorithm.card();
    let known = || card.variants.iter().map(|rule| rule.id).chain(card.parameters.iter().map(|it| it.name));
    for label in setting_labels(algorithm).filter(|label| known().all(|id| id != label.id)) {
        mistakes.add(1, format!("settings.tsv has a row for an {}", unknown("setting", label.id, known())));
    }
    let next = algorithm.facts().next_algorithm;
    if !next.is_empty() && catalog::find(next).is_none() {
        mistakes.add(1, format!("the next algorithm, \"{next}\", doesn't exist; `orrery list` prints the IDs"));
    }
}

fn check_scenario(scenario: &'static ListedScenario, mistakes: &mut Mistakes) {
    let declared = &scenario.declared;
    let line = usize::from(declared.line);
    let texts = [
        ("situation", &declared.situation, usize::MAX),
        ("headline", &declared.headline, MAX_HEADLINE_CHARS),
        ("ending", &declared.ending, MAX_ENDING_CHARS),
    ];
    for (keyword, text, limit) in texts {
        match text.chars().count() {
            0 => mistakes.add(line, format!("this scenario needs a \"{keyword}\" line")),
            count if count > limit => {
                mistakes.add(line, format!("the {keyword} has {count} characters, but the limit is {limit}"));
            }
            _ => {}
        }
    }
    for annotation in &declared.annotations {
        let count = annotation.text.chars().count();
        if count > MAX_ANNOTATION_CHARS {
            let problem = format!("the annotation has {count} characters, but the limit is {MAX_ANNOTATION_CHARS}");
            mistakes.add(usize::from(annotation.line), problem);
        }
    }
    let is_headline = |event: u32| event < scenario.ends_at() && declared.landmarks.iter().any(|it| it.event == event);
    let at_landmarks = declared.annotations.iter().filter(|annotation| is_headline(annotation.event));
    for (line, text) in at_landmarks.map(|it| (usize::from(it.line), &it.text)).chain([(line, &declared.situation)]) {
        let count = split_explanation(text, false).0.chars().count();
        if count > MAX_SENTENCE_CHARS {
            let fix = format!("split it, because a headline can have only {MAX_SENTENCE_CHARS}");
            mistakes.add(line, format!("the first sentence of this text has {count} characters; {fix}"));
        }
    }
    if declared.stated_events().is_none() && scenario.builtin().events > MAX_WATCHED_EVENTS {
        let fix = "shorten it with a \"run\" line, or add \"open as charts\"";
        mistakes.add(line, format!("this scenario has more than {MAX_WATCHED_EVENTS} events; {fix}"));
    }
}

#[cfg(test)]
mod tests {
    use orrery_atlas::catalog::listing::{listed_program, listed_scenario};
    use orrery_language::program_run::scenarios::ListedProgram;
    use orrery_sim::sim::ViewSpec;

    use super::*;

    #[test]
    fn every_story_has_one_short_sentence_for_each_step() {
        for entry in catalog::ALL {
            let mut mistakes = Mistakes::default();
            for scenario in (entry.scenarios)() {
                check_scenario(listed_scenario(entry.card.id, scenario.id).unwrap(), &mut mistakes);
            }
            let problems: Vec<_> = mistakes.into_sorted().into_iter().map(|it| (it.line, it.problem)).collect();
            assert_eq!(problems, [], "{}", entry.card.id);
        }
    }

    #[test]
    fn names_that_are_left_over_from_another_entry_are_refused() {
        let view = ViewSpec::new().settings("id\tname\ntimeout\tTimeout\nstale\tStale");
        let copy = ListedProgram { next: "nowhere", view, ..*listed_program("reliable-link").unwrap() };
        let (plan, mut mistakes) = (Plan::new(copy.card), Mistakes::default());
        check_names(&*Box::leak(Box::new(copy)).algorithm(&plan), &mut mistakes);
        let [setting, next] = &mistakes.into_sorted()[..] else { panic!("expected two mistakes") };
        assert!(setting.problem.contains("unknown setting \"stale\"") && next.problem.contains("\"nowhere\""));
    }
}
