//! A move in a story keeps the rest of the script, and the what-if says what has changed.

use orrery_atlas::catalog;
use orrery_player::player::message::{
    ActMessage, BranchMessage, CompareMessage, LensMessage, PlayMessage, PlaybackMessage, RunMessage, ScriptMessage,
    SetupMessage,
};
use orrery_player::player::run::policy::Guidance;
use orrery_player::player::run_page::picture::marks::{OwnerMarks, picture_options};
use orrery_player::player::run_page::playground::experiment;
use orrery_player::player::what_if::what_if;
use orrery_player::player::{Player, PlayerInput, Shown};
use orrery_scene::scene::run_view::options::Screen;
use orrery_scene::scene::words::moves::moves_up_to;
use orrery_scene::scene::words::narration::narration;
use orrery_sim::faults::Fault;
use orrery_sim::model::{IndicationKind, ProcessId, Time, splitmix64};
use orrery_sim::sim::{Action, EventKind};
use orrery_sim::trace::Recording;

const A: ProcessId = ProcessId(0);
const B: ProcessId = ProcessId(1);
const C: ProcessId = ProcessId(2);

/// A built-in scenario, watched from its start.
fn scenario(algorithm: &str, id: &str) -> Player {
    let mut player = Player::from(Shown::landing());
    player.handle(RunMessage::Load { algorithm: algorithm.to_owned(), scenario: Some(id.to_owned()) });
    player.show_run_alone();
    player
}

/// The algorithm's first story in its playground, paused at its start.
fn first_story(algorithm: &str) -> Player {
    let mut player = Player::from(Shown::landing());
    player.handle(PlayerInput::Play(PlayMessage::Open(Some(algorithm.to_owned()))));
    player.handle(PlayerInput::Play(PlayMessage::Try(Some(0))));
    player.playback.playing = false;
    player
}

fn go_to(player: &mut Player, event: u32) {
    player.record_to(event + 1);
    player.handle(PlaybackMessage::Seek(event));
}

fn inject(player: &mut Player, fault: Fault) {
    player.handle(ActMessage::Action(Action::Fault(fault)));
}

/// Raft's `leader-crashes`, both as an experiment and as a scenario.
fn leader_crashes() -> [Player; 2] {
    [first_story("raft"), scenario("raft", "leader-crashes")]
}

fn drop_first_write_to_b(player: &mut Player) {
    let mut run = player.recording().clone();
    run.record_to(20);
    let (write, _) = run.rows(1, 19).find(|(_, row)| row.kind == EventKind::Request).unwrap();
    let mut sent = run.sent_between(write, write).map(|serial| run.message(serial).unwrap().id);
    go_to(player, write);
    inject(player, Fault::Drop { message: sent.find(|id| id.to == B).unwrap() });
}

fn digest_at(run: &Recording, event: u32) -> u64 {
    let mut run = run.clone();
    assert!(run.record_to(event + 1));
    run.world_at(event).digest()
}

fn reopened(player: &Player) -> Player {
    let mut other = Player::from(Shown::landing());
    other.handle(RunMessage::Open(player.fragment()));
    other
}

#[test]
fn dropping_the_first_write_to_b_is_first_seen_at_cs_refusal_and_ends_with_c_committing_the_second() {
    for mut player in leader_crashes() {
        assert!(what_if(&player).is_none());
        drop_first_write_to_b(&mut player);
        let answer = what_if(&player).unwrap();
        assert_eq!(answer.moves, [player.playback.event]);

        let difference = answer.first_difference.as_ref().unwrap();
        assert_eq!(difference.changed, "C rejects B’s RequestVote.");
        assert!(difference.original.contains("votes for B") && difference.reason.contains("election restriction"));

        let last = answer.recording.row(answer.ends_at).unwrap();
        assert_eq!((last.process, last.mark), (C, Some(IndicationKind::Decide)));
        assert!(narration(&answer.recording, answer.ends_at).headline.contains("commits x=2"));
        assert_eq!(answer.conclusion, "This time, C ends up as the leader instead of B.");
        assert_eq!(answer.notes, ["B wasn’t the leader this time, so the request “write x=2” went to C."]);

        let row = |name: &str| answer.rows.iter().find(|row| row.name == name).expect(name);
        assert!(row("Write x=2").differs && row("Write x=2").yours.starts_with("sent to C"));
        assert!(!row("Write x=1 at A").differs, "it was pending at the move");
        let labels: Vec<&str> = answer.steps.iter().map(|step| step.label.as_str()).collect();
        assert_eq!(labels[0], "You drop x=1 on its way to B");
        assert!(["A crashes", "C elected", "x=2 committed"].iter().all(|label| labels.contains(label)), "{labels:?}");
    }
}

#[test]
fn a_redirected_request_is_in_the_link_but_is_not_a_move_and_is_undone_with_the_move() {
    for mut player in leader_crashes() {
        let as_written = digest_at(player.recording(), 26);
        drop_first_write_to_b(&mut player);
        let answer = what_if(&player).unwrap();
        let digest = digest_at(&answer.recording, answer.ends_at);
        assert_eq!(digest_at(reopened(&player).recording(), answer.ends_at), digest);

        go_to(&mut player, answer.ends_at);
        assert_eq!(player.world().digest(), digest);
        assert!(player.recording().acts(20, answer.ends_at).iter().any(|(_, action)| action.is_request()));
        assert_eq!(moves_up_to(player.recording(), answer.ends_at).collect::<Vec<_>>(), answer.moves);

        player.handle(BranchMessage::Undo);
        assert!(player.recording().decisions().is_empty() && what_if(&player).is_none());
        assert_eq!(digest_at(player.recording(), 26), as_written);
    }
}

#[test]
fn a_request_waits_until_a_process_accepts_it_and_a_fault_that_no_longer_applies_is_skipped() {
    for mut player in leader_crashes() {
        go_to(&mut player, 13);
        inject(&mut player, Fault::Crash { process: A });
        inject(&mut player, Fault::Crash { process: C });
        let notes = what_if(&player).unwrap().notes.clone();
        let skipped = "The story’s step “crash A” was skipped because it no longer applies.";
        assert_eq!(notes, [skipped, "The request “write x=2 at B” is still waiting."]);

        // The request was due at 260 ms, but there can't be a leader until C is back.
        go_to(&mut player, 59);
        assert!(player.world().now().0 > 260_000);
        inject(&mut player, Fault::Recover { process: C });
        let answer = what_if(&player).unwrap();
        let mut later = answer.recording.rows(60, answer.ends_at);
        assert!(later.any(|(_, row)| row.kind == EventKind::Request), "{:?}", answer.notes);
        assert_eq!(answer.moves.len(), 3);
    }
}

#[test]
fn a_move_without_consequences_says_so() {
    let mut player = scenario("raft", "leader-crashes");
    let lost = player.recording().message(player.recording().row(13).unwrap().message).unwrap().id;
    go_to(&mut player, 12);
    inject(&mut player, Fault::Drop { message: lost });
    let answer = what_if(&player).unwrap();
    assert_eq!((answer.conclusion.as_str(), &answer.first_difference), ("Your move didn’t change the outcome.", &None));
}

#[test]
fn a_fault_after_the_last_event_is_not_said_to_be_harmless() {
    let mut player = scenario("chandy-lamport", "two-banks");
    let end = player.recording().last();
    go_to(&mut player, end);
    inject(&mut player, Fault::Isolate { group: vec![A] });
    assert!(what_if(&player).unwrap().conclusion.starts_with("Nothing follows your move"));
}

#[test]
fn a_result_that_the_picture_does_not_show_yet_is_said_to_come_eventually() {
    let mut player = first_story("floodset");
    go_to(&mut player, 10);
    inject(&mut player, Fault::Isolate { group: vec![ProcessId(3)] });
    let answer = what_if(&player).unwrap();
    let row = answer.rows.iter().find(|row| row.name == "Decides 2").unwrap();
    assert_eq!((row.yours.as_str(), row.differs), ("B, C, and D (eventually)", false));
}

#[test]
fn other_settings_keep_the_redirection_without_counting_it_as_a_move() {
    let mut player = scenario("raft", "leader-crashes");
    drop_first_write_to_b(&mut player);
    let end = what_if(&player).unwrap().ends_at;
    go_to(&mut player, end);
    player.handle(RunMessage::Configure(SetupMessage::Parameter("heartbeat".to_owned(), 49_000)));
    let notice = player.feedback.notice.clone().unwrap().text;
    assert_eq!(notice, "Orrery restarted the run with the new settings and replayed your move.");

    let mut run = player.recording().clone();
    run.record_to(100);
    let requests = run.rows(1, 99).filter(|(_, row)| row.kind == EventKind::Request);
    assert_eq!(requests.map(|(_, row)| row.process).collect::<Vec<_>>(), [A, C]);
}

#[test]
fn a_redirected_request_survives_an_edit_of_the_script_unless_it_is_removed() {
    for (edit, receivers) in [
        (ScriptMessage::Keep, &[A, C][..]),
        (ScriptMessage::At { cue: 1, at: Time(45_000) }, &[A, C]),
        (ScriptMessage::Remove { cue: 3 }, &[A]),
    ] {
        let mut player = scenario("raft", "leader-crashes");
        drop_first_write_to_b(&mut player);
        let end = what_if(&player).unwrap().ends_at;
        go_to(&mut player, end);
        player.handle(PlayerInput::Script(edit));

        let mut run = player.recording().clone();
        run.record_to(100);
        let requests = run.rows(1, 99).filter(|(_, row)| row.kind == EventKind::Request);
        assert_eq!(requests.map(|(_, row)| row.process).collect::<Vec<_>>(), receivers);
    }
}

#[test]
fn a_task_keeps_its_script_as_written_and_a_lens_has_no_what_if() {
    for guide in [Guidance::Guided, Guidance::Goal] {
        let mut player = scenario("raft", "leader-crashes");
        player.guide = guide;
        drop_first_write_to_b(&mut player);
        assert_eq!(player.recording().decisions().len(), 1);
        assert!(what_if(&player).is_none());
    }

    let mut player = scenario("raft", "leader-crashes");
    drop_first_write_to_b(&mut player);
    player.handle(PlayerInput::Lens(LensMessage::SeeAs(Some(B))));
    assert!(what_if(&player).is_none() && what_if(player.visible()).is_none());
}

#[test]
fn both_runs_can_be_compared_and_every_move_can_be_undone_at_once() {
    for mut player in leader_crashes() {
        let as_written = digest_at(player.recording(), 26);
        drop_first_write_to_b(&mut player);
        let before_move = player.playback.event - 1;
        go_to(&mut player, 20);
        inject(&mut player, Fault::Crash { process: B });
        let decisions = player.recording().decisions().to_vec();

        player.handle(PlayerInput::Compare(CompareMessage::WithStory));
        let other = player.compared_fork().unwrap().other;
        assert_eq!(digest_at(&player.run.branches.get(other).recording, 26), as_written);
        assert_eq!(reopened(&player).recording().decisions(), decisions);

        player.handle(BranchMessage::BackToStory);
        assert_eq!((player.playback.event, player.compared_fork()), (before_move, None));
        assert_eq!(digest_at(player.recording(), 26), as_written);
        assert_eq!(digest_at(reopened(&player).recording(), 26), as_written);
        player.handle(BranchMessage::Undo);
        assert_eq!(player.recording().decisions(), decisions);
    }
}

#[test]
fn the_timeline_keeps_the_move_and_its_first_effect_in_view_until_the_ending() {
    for mut player in leader_crashes() {
        drop_first_write_to_b(&mut player);
        let answer = what_if(&player).unwrap();
        let refusal = answer.first_difference.as_ref().unwrap().event;
        let request_vote = answer.recording.message(answer.recording.row(refusal).unwrap().message).unwrap();
        for now in [refusal, answer.ends_at] {
            go_to(&mut player, now);
            let kept = picture_options(&player, Screen::Laptop, OwnerMarks::default()).kept_in_view;
            let path = [answer.moves[0] - 1, answer.moves[0], request_vote.sent, refusal];
            assert!(path.iter().all(|event| kept.contains(event)), "{kept:?} at {now}");
        }
    }
}

#[test]
fn every_first_story_answers_a_random_move() {
    for (seed, entry) in (0..).zip(catalog::ALL) {
        let mut player = first_story(entry.card.id);
        let story = experiment::current(&player).unwrap().clone();
        let pick = |salt: u64, count: usize| splitmix64(3 * seed + salt) as usize % count;
        go_to(&mut player, story.starts_at + pick(0, (story.ends_at - story.starts_at) as usize) as u32);

        let world = player.world();
        let in_flight = orrery_player::player::lookup::messages_in_flight(&world).map(|message| message.id);
        let faults = in_flight
            .flat_map(|message| [Fault::Drop { message }, Fault::Delay { message, micros: 100_000 }])
            .chain(ProcessId::all(world.plan().processes).flat_map(|process| {
                [Fault::Crash { process }, Fault::Recover { process }, Fault::Isolate { group: vec![process] }]
            }));
        let possible: Vec<Fault> = faults.filter(|it| world.refusal(&Action::Fault(it.clone())).is_none()).collect();
        let fault = possible[pick(1, possible.len())].clone();
        let case = format!("{}: {fault:?} after {}", entry.card.id, player.playback.event);
        inject(&mut player, fault);

        let answer = what_if(&player).expect(&case);
        let events: Vec<u32> = answer.steps.iter().map(|step| step.event).collect();
        assert!(events.is_sorted_by(|one, next| one < next) && events.last() == Some(&answer.ends_at), "{case}");
        assert!(events.contains(&player.playback.event) && answer.rows.len() <= 6, "{case}");
        let mut texts: Vec<&String> = answer.steps.iter().map(|step| &step.label).chain(&answer.notes).collect();
        texts.extend(answer.rows.iter().flat_map(|row| [&row.name, &row.original, &row.yours]));
        if let Some(difference) = &answer.first_difference {
            assert!(difference.event > player.playback.event && events.contains(&difference.event), "{case}");
            texts.extend([&difference.original, &difference.changed]);
        }
        assert!(answer.conclusion.len() > 20 && texts.iter().all(|text| !text.is_empty()), "{case}");

        let digest = digest_at(&answer.recording, answer.ends_at);
        assert_eq!(digest_at(player.recording(), answer.ends_at), digest, "{case}");
        assert_eq!(digest_at(reopened(&player).recording(), answer.ends_at), digest, "{case}");
    }
}
