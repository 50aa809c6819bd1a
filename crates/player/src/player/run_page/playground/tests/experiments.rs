//! Tests of the experiments, and of the section `playground:` that declares them.

use crate::catalog::listing::listed_scenario;
use crate::sim::play::experiment_plan;

use super::super::{experiment, headline};
use super::*;
use crate::document::scenario_errors;
use crate::player::run_page::footer::stories::story_list;
use crate::scene::run_view::options::Picture;
use crate::sim::PropertyStatus;

const PROGRAM: &str = r#"language 2
on request greet:
    send HELLO to others

on HELLO from sender:
    pass

scenario lost "A greeting is lost":
    situation "A greets the others."
    ending "B never hears from A."
    1 ms greet at A; 2 ms drop A->B #1
"#;

/// Runs the clock until the experiment has reached its ending, and returns how long that took.
fn watch_to_ending(player: &mut Player) -> u64 {
    let ends_at = experiment::current(player).unwrap_or_else(|| panic!("{}", notice(player))).ends_at;
    let mut watched = 0;
    while player.playback.event < ends_at && watched < 180 * SECOND {
        player.run_clock(FRAME_MICROS);
        watched += FRAME_MICROS;
    }
    watched
}

fn trying(algorithm: &str, index: usize) -> Player {
    let mut player = playground(algorithm);
    play(&mut player, PlayMessage::Try(Some(index)));
    player
}

/// What is wrong with the experiment that has just started.
fn fault_of_experiment(player: &mut Player, index: usize) -> Option<String> {
    let declared = player.playground_section().experiments[index].clone();
    let scenario = listed_scenario(player.card().id, &declared.scenario).unwrap();
    let watched = watch_to_ending(player);

    // The scenario's own run is the reference, and `orrery test` holds that to its `expect` lines.
    let plan = scenario.declared.plan.clone();
    let event = player.playback.event;
    let played = |plan| crate::player::shown::Shown::with_plan(player.run.entry, plan, event + 1, event);
    let events = |shown: &crate::player::shown::Shown| {
        let rows = shown.recording().rows(0, event);
        rows.map(|(_, row)| (row.at, row.kind, row.process, row.peer, row.mark)).collect::<Vec<_>>()
    };

    // A parameter that the playground keeps may change the contents of messages, but no event.
    let reference = played(experiment_plan(&**player.recording().algorithm(), plan.clone()));
    let is_same_run = reference.world().digest() == player.world().digest() && events(&played(plan)) == events(player);
    let is_at_ending = scenario.ends_at() == event || scenario.ends_at() == u32::MAX;
    let is_broken = |status: &PropertyStatus| matches!(status, PropertyStatus::Broken { .. });
    let is_violated = player.world().property_statuses().iter().any(is_broken);

    // A scenario may name an ending that comes before its violation.
    let expects_violation = scenario.declared.expected_violation().is_some();
    if !is_at_ending || !is_same_run {
        Some(format!("it stops at event {event}, which isn't its scenario's ending"))
    } else if headline(player) != scenario.declared.ending {
        Some(format!("it ends on “{}”", headline(player)))
    } else if is_violated != expects_violation && (is_violated || scenario.declared.stated_ending().is_none()) {
        Some(format!("at its ending, a property is {}violated", if is_violated { "" } else { "not " }))
    } else if player.playback.playing {
        Some(format!("it still plays after {} ms", watched / 1_000))
    } else {
        None
    }
}

#[test]
fn every_experiment_ends_on_its_outcome_and_pauses_there() {
    let mut faults = Vec::new();
    for entry in catalog::loaded() {
        let (id, mut player) = (entry.card.id, playground(entry.card.id));
        let section = player.playground_section();
        assert!((2..=3).contains(&section.experiments.len()), "{id} needs two or three experiments");
        assert!(!section.setting.is_empty() && !section.question.is_empty(), "{id} needs a question");
        for index in 0..section.experiments.len() {
            play(&mut player, PlayMessage::Try(None));
            faults.extend(fault_of_experiment(&mut player, index).map(|fault| format!("{id} {}: {fault}", index + 1)));

            // The visitor can take over from there.
            let event = player.playback.event;
            play(&mut player, PlayMessage::Press(PlayButton::CrashOrRestart));
            assert!(player.playback.event > event, "{id} {}: {}", index + 1, notice(&player));
        }
    }
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn an_experiment_holds_at_its_landmarks_and_then_keeps_its_result() {
    let mut player = trying("raft", 0);
    let started = experiment::current(&player).unwrap().clone();
    let mut lines = Vec::new();
    for _ in 0..60 * SECOND / FRAME_MICROS {
        lines.extend(headline::told(&player).map(|told| (told.event, told.headline.clone())));
        assert!(!headline(&player).is_empty());
        player.run_clock(FRAME_MICROS);
    }
    lines.dedup();
    let landmarks = started.scenario.landmarks.iter().map(|landmark| landmark.event);
    let on_the_way = landmarks.filter(|event| (started.starts_at + 1..started.ends_at).contains(event));
    assert!(lines.iter().map(|(event, _)| *event).eq(on_the_way.chain([started.ends_at])), "{lines:#?}");
    assert!(started.scenario.annotation_at(lines[0].0).unwrap().starts_with(&lines[0].1));

    assert_eq!((player.playback.playing, player.playback.event), (false, started.ends_at));
    assert_eq!(headline(&player), started.scenario.ending);
}

#[test]
fn a_protocol_that_runs_once_can_run_again_after_an_experiment() {
    for (id, index) in [("paxos", 0), ("three-phase-commit", 2), ("bracha-broadcast", 1)] {
        let mut player = trying(id, index);
        watch_to_ending(&mut player);
        player.handle(PlaybackMessage::TogglePlay);
        run_for(&mut player, 30);
        assert!(button(&player, PlayButton::MainRequest).is_some(), "{id}");
    }
    for id in ["byzantine-generals", "floodset"] {
        let offer_count = |player: &Player| player.recording().algorithm().offers().len();
        assert_eq!(offer_count(&trying(id, 0)), offer_count(&playground(id)), "{id}");
    }
}

#[test]
fn a_move_keeps_the_rest_of_the_script_and_undo_brings_the_story_back() {
    let mut player = trying("retry-storm", 0);
    let script_length = player.recording().plan().script.len();
    run_frame(&mut player);
    play(&mut player, PlayMessage::Press(PlayButton::PartitionOrHeal));
    assert!(player.recording().plan().script.len() == script_length && experiment::scripted(&player).is_none());
    let other = reopened(&player);
    assert_eq!(other.world().digest(), player.world().digest());
    let conclusion = |player: &Player| crate::player::what_if::what_if(player).map(|it| it.conclusion.clone());
    assert!(conclusion(&other).is_some() && conclusion(&other) == conclusion(&player), "its link is a what-if too");

    player.handle(BranchMessage::Undo);
    watch_to_ending(&mut player);
    assert_eq!(headline(&player), experiment::scripted(&player).unwrap().scenario.ending);
}

#[test]
fn a_move_in_the_past_of_an_experiment_makes_a_fork_that_its_link_keeps() {
    let mut player = trying("retry-storm", 0);
    watch_to_ending(&mut player);
    player.handle(PlaybackMessage::Seek(3));
    play(&mut player, PlayMessage::Press(PlayButton::PartitionOrHeal));
    player.handle(PlaybackMessage::Step(400));
    let other = reopened(&player);
    assert_eq!((other.run.branch, other.world().digest()), (1, player.world().digest()));
    assert_eq!(other.recording().plan().script, other.run.branches.get(0).recording.plan().script);
}

#[test]
fn undo_and_leaving_both_return_to_the_free_run_and_starting_again_repeats_the_experiment() {
    let mut player = raft();
    let free = (player.playback.event, player.world().digest());
    play(&mut player, PlayMessage::Try(Some(1)));
    let start = player.world().digest();
    run_for(&mut player, 8);
    play(&mut player, PlayMessage::StartAgain);
    assert_eq!((player.world().digest(), experiment::next_index(&player)), (start, Some(2)));

    player.handle(BranchMessage::Undo);
    assert!(experiment::scripted(&player).is_some());
    player.handle(BranchMessage::Undo);
    assert_eq!(((player.playback.event, player.world().digest()), experiment::next_index(&player)), (free, Some(0)));

    play(&mut player, PlayMessage::Try(None));
    play(&mut player, PlayMessage::LeaveExperiment);
    assert!(experiment::current(&player).is_none());
    assert_eq!(player.world().digest(), playground("raft").world().digest());
}

#[test]
fn an_experiment_has_the_columns_that_its_annotations_mention() {
    use crate::player::run_page::picture::outline::column_choice;
    let player = trying("paxos", 0);
    let scenario = column_choice(&player).scenario.unwrap();
    assert!(player.recording().algorithm().view_spec().scenario(&scenario).columns.contains(&"chosen"));
}

#[test]
fn an_experiment_goes_on_as_written_once_its_settings_are_back() {
    let mut player = trying("raft", 0);
    let seed = player.recording().plan().seed;
    let is_scripted = [seed + 1, seed].map(|seed| {
        player.handle(RunMessage::Configure(SetupMessage::Seed(seed)));
        experiment::scripted(&player).is_some()
    });
    assert_eq!(is_scripted, [false, true]);

    // Starting again with other settings repeats the experiment's faults.
    let script = player.recording().plan().script.clone();
    player.handle(RunMessage::Configure(SetupMessage::Seed(seed + 1)));
    play(&mut player, PlayMessage::StartAgain);
    assert_eq!((&player.recording().plan().script, player.recording().plan().seed), (&script, seed + 1));
}

#[test]
fn the_link_of_an_experiment_plays_on_to_its_ending() {
    let mut player = trying("paxos", 1);
    run_for(&mut player, 4);
    let mut other = reopened(&player);
    assert_eq!(experiment::scripted(&other).map(|experiment| experiment.index), Some(1));
    other.handle(PlaybackMessage::TogglePlay);
    watch_to_ending(&mut other);
    assert_eq!(headline(&other), experiment::current(&player).unwrap().scenario.ending);
}

fn own_playground(section: &str) -> Player {
    let mut player = Player::from(Shown::landing());
    player.handle(RunMessage::Open(format!("{PROGRAM}{section}")));
    play(&mut player, PlayMessage::Open(None));
    player
}

#[test]
fn your_own_program_has_a_question_an_opening_picture_and_experiments() {
    let mut player =
        own_playground("playground:\n    question \"Who hears A?\"\n    open timeline\n    try \"Lose it\": lost\n");
    assert_eq!(player.picture(), Picture::Timeline);
    let stories = story_list(&player);
    assert!(matches!(&stories[..], [story] if story.title == "Lose it" && story.question == "Who hears A?"));
    play(&mut player, PlayMessage::Try(None));
    assert_eq!([headline::title(&player), headline(&player)], ["Who hears A?", "A greets the others."]);
    watch_to_ending(&mut player);
    assert_eq!(headline(&player), "B never hears from A.");

    let mut late = own_playground("playground: try \"Lose it\": lost from 90\n");
    play(&mut late, PlayMessage::Try(None));
    assert!(is_refused(&late) && notice(&late).contains("start the experiment before that"), "{}", notice(&late));
}

#[test]
fn a_mistake_in_the_section_is_reported_on_its_line() {
    let too_many = "try \"Go\": lost; ".repeat(6);
    let mistakes = [
        ("try \"Go\": found", "unknown scenario “found”; expected one of: lost, open-ended"),
        ("try \"Go\": open-ended", "add an “ending” line to the scenario “open-ended”"),
        ("try \"Go\" lost", "expected a line such as: try"),
        ("try \"Go\": lost from the start", "expected an integer"),
        ("try \"A label that is far too long to fit\": lost", "between 1 and 26"),
        (&too_many, "at most 5 experiments"),
        ("open charts", "expected “timeline” or “network”"),
        ("beside table; beside picture", "“beside” appears twice"),
        ("layout ring", "expected “question”, “open”, “beside”, “try”, “request”, “values”, or “text”"),
    ];
    for (line, expected) in mistakes {
        let errors =
            scenario_errors(&format!("{PROGRAM}scenario open-ended \"Open\": run 5 events\nplayground:\n    {line}\n"));
        assert!(
            matches!(&errors[..], [error] if error.line == 14 && error.to_string().contains(expected)),
            "{errors:?}"
        );
    }
}
