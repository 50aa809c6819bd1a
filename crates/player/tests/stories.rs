//! One clock plays every story: it holds at the key steps, and pauses at the ending.

use orrery_atlas::catalog;
use orrery_player::player::message::{Drawer, PlayButton, PlayMessage, PlaybackMessage, RunMessage, SplitMessage};
use orrery_player::player::run_page::footer::stories::{next_story, story_list};
use orrery_player::player::run_page::heading::lines::Heading;
use orrery_player::player::run_page::heading::narration::is_violated_at;
use orrery_player::player::run_page::playground::buttons::button;
use orrery_player::player::run_page::playground::headline::told;
use orrery_player::player::run_page::playground::pace::{SPEEDS, nearest_speed};
use orrery_player::player::run_page::story::story;
use orrery_player::player::what_if::what_if;
use orrery_player::player::{Player, PlayerInput};
use orrery_sim::model::{SECOND, digest_of};

const FRAME: u64 = SECOND / 50;

fn page(input: impl Into<PlayerInput>) -> Player {
    let mut player = Player::blank();
    player.drawer = Some(Drawer::default());
    player.handle(input);
    player
}

fn first_story(algorithm: &str) -> Player {
    page(PlayMessage::OpenStory(Some(algorithm.to_owned()), 0))
}

fn scenario(algorithm: &str, scenario: &str) -> Player {
    page(RunMessage::Play { algorithm: algorithm.to_owned(), scenario: scenario.to_owned() })
}

/// One story of each kind: a playground's experiment, and a scenario that is recorded ahead.
fn both_kinds() -> [Player; 2] {
    [first_story("raft"), scenario("paxos", "two-proposers")]
}

fn heading(player: &Player) -> Heading {
    if player.is_live() {
        Heading::of_playground(player)
    } else {
        Heading::of_run(player, &player.watched_run().unwrap())
    }
}

/// Does what the page does in an animation frame.
fn run_frame(player: &mut Player, micros: u64) {
    let due = player.run_clock(micros).due_events;
    if due > 0 {
        player.handle(PlaybackMessage::Tick(due));
    }
}

/// Runs the clock until it pauses, and returns how long that took.
fn watch(player: &mut Player) -> u64 {
    let mut watched = 0;
    while player.playback.playing {
        run_frame(player, FRAME);
        watched += FRAME;
        assert!(watched < 600 * SECOND, "it never pauses");
    }
    watched
}

fn set_speed(player: &mut Player, name: &str) {
    player.handle(PlaybackMessage::SetSpeed(SPEEDS.iter().position(|speed| speed.name == name).unwrap()));
}

fn key_steps(player: &Player) -> Vec<u32> {
    story(player).unwrap().steps.iter().map(|step| step.event).collect()
}

#[test]
fn every_story_holds_at_each_key_step_for_its_words_and_pauses_at_its_ending() {
    let mut count = 0;
    for entry in catalog::loaded() {
        let mut player = first_story(entry.card.id);
        for listed in story_list(&player).iter() {
            let place = format!("{} {}", entry.card.id, listed.scenario);
            player.handle(listed.message(entry.card.id, player.is_live()));
            let (start, steps) = (player.playback.event, key_steps(&player));
            let declared = &catalog::listing::listed_scenario(entry.card.id, &listed.scenario).unwrap().declared;
            if declared.opens_as_charts && listed.experiment.is_none() {
                // The session shows these as charts, so the player mustn't record them to their end.
                assert!(player.recording().len() < 1_000 && what_if(&player).is_none(), "{place}");
                count += 1;
                continue;
            }
            let mut landmarks = declared.landmarks.iter().map(|landmark| landmark.event);
            let end = steps[steps.len() - 1];
            assert!(landmarks.all(|event| event <= start || event > end || steps.contains(&event)), "{place}");

            // No frame goes past a hold, so long frames see every one of them.
            let mut told = Vec::new();
            for _ in 0..5_000 {
                if !player.playback.playing {
                    break;
                }
                let (event, hold) = (player.playback.event, std::mem::take(&mut player.playback.holds.left));
                if hold > SECOND {
                    let Heading { title, headline, .. } = heading(&player);
                    assert_eq!(
                        hold,
                        SECOND + 250_000 * headline.split_whitespace().count() as u64,
                        "{place} at {event}"
                    );
                    assert!(
                        title[0] == listed.question && headline != listed.question,
                        "{place}: {title:?} {headline}"
                    );
                    let step = player.narration(event).headline;
                    let written = match declared.annotation_at(event).filter(|_| !declared.landmarks.is_empty()) {
                        _ if event == start => &declared.situation,
                        annotation => annotation.unwrap_or(&step),
                    };
                    assert!(written.starts_with(&headline), "{place} at {event}: {headline}");
                    told.push(event);
                }
                run_frame(&mut player, 20 * SECOND);
            }
            told.push(player.playback.event);
            assert_eq!(told, [&[start], &steps[..]].concat(), "{place}");
            assert_eq!(heading(&player).headline, declared.ending, "{place}");
            count += 1;
        }
    }
    assert!(count > 900, "{count}");
}

#[test]
fn a_story_stays_at_its_ending_until_play_continues_the_run() {
    let mut player = first_story("raft");
    watch(&mut player);
    let ending = player.playback.event;
    run_frame(&mut player, 60 * SECOND);
    assert_eq!(player.playback.event, ending);

    player.handle(PlaybackMessage::TogglePlay);
    (0..500).for_each(|_| run_frame(&mut player, FRAME));
    assert!(player.playback.playing && player.playback.event > ending && story(&player).is_none());
    assert!(!heading(&player).headline.ends_with('?'));
}

#[test]
fn after_a_random_move_each_first_story_pauses_at_its_first_difference_and_ends_on_what_changed() {
    let mut ended_count = 0;
    for (entry, seed) in catalog::loaded().iter().zip(0u32..) {
        let (id, mut player) = (entry.card.id, first_story(entry.card.id));
        let (start, end) = (player.playback.event, *key_steps(&player).last().unwrap());
        let throw = digest_of(&seed);
        player.handle(PlaybackMessage::Step((throw % u64::from(end - start)) as i32));
        let buttons = [PlayButton::Crash, PlayButton::PartitionOrHeal, PlayButton::MainRequest];
        let mut possible = buttons.into_iter().cycle().skip((throw >> 32) as usize % 3);
        player.handle(PlayMessage::Press(possible.find(|pressed| button(&player, *pressed).is_some()).unwrap()));
        let Some(what_if) = what_if(&player) else { panic!("{id}: {:?}", player.feedback.notice) };

        let mut pauses = Vec::new();
        for _ in 0..5_000 {
            if player.playback.event >= what_if.ends_at {
                break;
            }
            let headline = heading(&player).headline;
            assert!(!headline.is_empty() && !headline.ends_with('?'), "{id}: “{headline}”");
            if !player.playback.playing {
                pauses.push(player.playback.event);
                player.handle(PlaybackMessage::TogglePlay);
            }
            run_frame(&mut player, 20 * SECOND);
            if std::mem::take(&mut player.playback.holds.left) > SECOND {
                assert_eq!(told(&player).map(|told| told.event), Some(player.playback.event), "{id}");
            }
        }
        let difference = what_if.first_difference.as_ref().map(|it| it.event).filter(|it| *it < what_if.ends_at);
        assert!(difference.is_none_or(|event| pauses.contains(&event)), "{id}: {pauses:?}");
        assert!(
            pauses.iter().all(|event| Some(*event) == difference || is_violated_at(&player, *event)),
            "{id}: {pauses:?}"
        );
        assert_eq!((player.playback.event, &heading(&player).headline), (what_if.ends_at, &what_if.conclusion), "{id}");
        ended_count += u32::from(!player.playback.playing);
    }
    assert_eq!(ended_count as usize, catalog::loaded().len());
}

#[test]
fn why_goes_back_to_the_step_of_the_sentence_and_only_then_is_its_explanation_announced() {
    for mut player in both_kinds() {
        let step = key_steps(&player)[0];
        while player.playback.event <= step {
            run_frame(&mut player, FRAME);
        }
        let told = heading(&player);
        assert_eq!(told.brief.map(|brief| (brief.event, brief.past_time.is_some())), Some((step, true)));
        assert_eq!(told.announcement(&player), told.headline);
        assert!(told.is_resting && told.second_line().starts_with("That was at "));

        player.handle(PlaybackMessage::Explain(Some(step)));
        assert!(player.shows_why() && !player.playback.playing && player.playback.event == step);
        let explained = heading(&player);
        assert_eq!((&explained.headline, explained.brief.unwrap().past_time), (&told.headline, None));
        assert!(explained.announcement(&player).contains(&player.narration(step).headline));

        // The pane stays open from step to step.
        player.handle(PlaybackMessage::Step(1));
        assert!(player.shows_why());
        player.handle(PlaybackMessage::Explain(None));
        assert!(!player.shows_why() && player.playback.event > step);
    }
}

#[test]
fn a_paused_story_plays_on_once_a_split_is_confirmed() {
    for mut player in both_kinds() {
        player.handle(PlaybackMessage::Step(3));
        player.handle(PlayerInput::Split(SplitMessage::Toggle));
        player.handle(PlayerInput::Split(SplitMessage::Apply));
        assert!(player.playback.playing && what_if(&player).is_some());
    }
}

#[test]
fn speed_divides_every_time_and_a_high_speed_has_no_holds() {
    for kind in 0..2 {
        let [half, usual, double, fast] = ["½×", "1×", "2×", "4×"].map(|name| {
            let mut player = both_kinds().into_iter().nth(kind).unwrap();
            set_speed(&mut player, name);
            player.handle(PlaybackMessage::Replay);
            watch(&mut player)
        });
        assert!(
            half.abs_diff(2 * usual) < usual / 5 && usual.abs_diff(2 * double) < usual / 5,
            "{half} {usual} {double}"
        );
        assert!(3 * fast < double, "{double} {fast}");
    }
}

#[test]
fn no_stretch_between_two_key_steps_takes_much_over_ten_seconds() {
    for mut player in [first_story("retry-storm"), first_story("swim"), scenario("rumor-mongering", "residue")] {
        for step in key_steps(&player) {
            player.handle(PlaybackMessage::NextInteresting);
            let watched = watch(&mut player);
            assert!(
                player.playback.event == step && watched < 14 * SECOND,
                "{}: {watched} µs to {step}",
                player.card().id
            );
        }
    }
}

#[test]
fn next_key_step_plays_there_and_a_second_click_jumps() {
    for mut player in both_kinds() {
        let steps = key_steps(&player);
        player.handle(PlaybackMessage::NextInteresting);
        assert!(player.playback.playing);
        watch(&mut player);
        assert_eq!(player.playback.event, steps[0]);

        (0..2).for_each(|_| player.handle(PlaybackMessage::NextInteresting));
        assert_eq!((player.playback.event, player.playback.playing), (steps[1], false));
        player.handle(PlaybackMessage::PreviousInteresting);
        assert_eq!(player.playback.event, steps[0]);
    }
}

#[test]
fn a_step_on_the_track_plays_from_the_previous_one() {
    for mut player in both_kinds() {
        let steps = key_steps(&player);
        player.handle(PlaybackMessage::PlayStep(steps[2]));
        assert_eq!((player.playback.event, player.playback.playing), (steps[1], true));
        watch(&mut player);
        assert_eq!(player.playback.event, steps[2]);
    }
}

#[test]
fn with_reduced_motion_nothing_plays_unless_you_click_play() {
    for mut player in both_kinds() {
        player.view.reduces_motion = true;
        let (start, steps) = (player.playback.event, key_steps(&player));
        for (message, event) in [
            (PlaybackMessage::NextInteresting, steps[0]),
            (PlaybackMessage::PlayStep(steps[2]), steps[2]),
            (PlaybackMessage::Replay, start),
        ] {
            player.handle(message);
            assert_eq!((player.playback.event, player.playback.playing), (event, false));
        }
        player.handle(next_story(&player).unwrap().message(player.run.entry.card.id, player.is_live()));
        assert!(!player.playback.playing);
    }
}

#[test]
fn skipping_routine_visits_the_same_events_in_both_directions() {
    for mut player in [first_story("raft"), scenario("raft", "cold-start")] {
        let (start, steps) = (player.playback.event, key_steps(&player));
        player.handle(PlaybackMessage::SkipRoutine(true));
        let mut visited = vec![start];
        while visited.last() < steps.last() {
            player.handle(PlaybackMessage::Step(1));
            visited.push(player.playback.event);
        }
        let is_wanted = |event: &u32| *event == start || steps.contains(event) || !player.narration(*event).is_routine;
        assert_eq!(visited, (start..=player.playback.event).filter(is_wanted).collect::<Vec<_>>());
        assert!(visited.len() < (player.playback.event - start) as usize, "it has heartbeats to skip");
        for event in visited.into_iter().rev().skip(1) {
            player.handle(PlaybackMessage::Step(-1));
            assert_eq!(player.playback.event, event);
        }
    }
}

#[test]
fn where_only_heartbeats_follow_a_step_shows_the_next_one() {
    let mut player = page(PlayMessage::Open(Some("raft".to_owned())));
    player.handle(PlaybackMessage::Step(100));
    player.handle(PlaybackMessage::SkipRoutine(true));
    player.handle(PlaybackMessage::Step(1));
    assert_eq!((player.playback.event, player.recording().last()), (101, 101));
}

#[test]
fn a_speed_that_an_earlier_release_stored_becomes_the_nearest_one() {
    let player = first_story("raft");
    let names = [1_000, 10_000, 20_000, 200_000, SECOND].map(|stored| SPEEDS[nearest_speed(&player, stored)].name);
    assert_eq!(names, ["¼×", "1×", "2×", "16×", "Real time"]);
}
