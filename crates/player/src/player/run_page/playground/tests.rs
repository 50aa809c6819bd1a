//! Tests of the playground, with a clock that they run by hand.

mod experiments;
mod headlines;
mod moments;
mod requests;

use super::buttons::{button, requesters, rivals, target};
use super::clock::{self, LAST_LIVE_EVENT, is_quiet, is_ticking, now};
use super::scrubber::{TRACK, scrubber};
use crate::catalog;
use crate::faults::{Fault, When};
use crate::model::{ProcessId, RoleStyle, SECOND, Time};
use crate::player::message::{
    ActMessage, BranchMessage, PlayButton, PlayMessage, PlaybackMessage, QuestionMessage, QuickAction, RunMessage,
    SelectionMessage, SetupMessage,
};
use crate::player::run_page::heading::live::violated_property;
use crate::player::run_page::heading::narration::is_violated_at;
use crate::player::run_page::menus::requests::request_choices;
use crate::player::run_page::menus::selection::selection_menu;
use crate::player::run_page::overlay::chips::{chips, setting_chips};
use crate::player::{Player, PlayerInput, Shown};
use crate::scene::input::scene_input::Selection;
use crate::sim::Action;

const FRAME_MICROS: u64 = 50_000;
/// The indexes of three speeds.
const TWO_TIMES: usize = 3;
const FOUR_TIMES: usize = 4;
const REAL_TIME: usize = 6;

fn playground(algorithm: &str) -> Player {
    let mut player = Player::from(Shown::landing());
    play(&mut player, PlayMessage::Open(Some(algorithm.to_owned())));
    player
}

fn play(player: &mut Player, message: PlayMessage) {
    player.handle(PlayerInput::Play(message));
}

/// Lets the clock run for one frame, as if the user had clicked to end any hold.
fn run_frame(player: &mut Player) {
    (player.playback.holds.left, player.playback.holds.ramp) = (0, 0);
    player.run_clock(FRAME_MICROS);
}

/// Lets the clock run for this long, not counting its holds.
fn run_for(player: &mut Player, seconds: u64) {
    (0..seconds * SECOND / FRAME_MICROS).for_each(|_| run_frame(player));
}

/// Lets the clock run up to this simulated time, ms.
fn run_to(player: &mut Player, millis: u64) {
    while now(player) < Time(1_000 * millis) {
        run_frame(player);
    }
}

fn leaders(player: &Player) -> Vec<ProcessId> {
    let world = player.world();
    ProcessId::all(world.plan().processes).filter(|process| world.style(*process) == RoleStyle::Leader).collect()
}

/// Raft, with a leader.
fn raft() -> Player {
    let mut player = playground("raft");
    run_for(&mut player, 20);
    assert_eq!(leaders(&player).len(), 1);
    player
}

fn headline(player: &Player) -> String {
    super::headline::text(player).0
}

fn chip_labels(player: &Player) -> Vec<String> {
    chips(player).into_iter().map(|chip| chip.label).collect()
}

fn choose(player: &mut Player, selection: Selection, name: &str) {
    player.handle(SelectionMessage::Select(selection));
    let menu = selection_menu(player).expect("a menu");
    let choice = menu.groups.iter().flatten().find(|choice| choice.name == name);
    let choice = choice.unwrap_or_else(|| panic!("no “{name}” in {menu:?}"));
    assert!(!choice.plays_on);
    player.handle(choice.message.clone());
    assert!(!is_refused(player), "{name}: {:?}", player.feedback.notice);
    player.handle(SelectionMessage::Select(Selection::Nothing));
}

fn notice(player: &Player) -> &str {
    player.feedback.notice.as_ref().map_or("", |notice| &notice.text)
}

fn is_refused(player: &Player) -> bool {
    player.feedback.notice.as_ref().is_some_and(|notice| notice.bad)
}

fn reopened(player: &Player) -> Player {
    let mut other = Player::from(Shown::landing());
    other.handle(QuestionMessage::ShowTools(false));
    other.handle(RunMessage::Open(player.fragment()));
    other
}

#[test]
fn two_hundred_live_moves_make_one_branch_and_never_pause() {
    let mut player = raft();
    let buttons = [PlayButton::MainRequest, PlayButton::PartitionOrHeal, PlayButton::CrashOrRestart];
    let mut moves = 0;
    for pressed in buttons.into_iter().cycle() {
        if moves == 200 {
            break;
        }
        run_for(&mut player, 1);
        if button(&player, pressed).is_some() {
            let before = now(&player);
            play(&mut player, PlayMessage::Press(pressed));
            assert!(player.playback.playing && !is_refused(&player), "{:?}", player.feedback.notice);
            assert_eq!(player.world().now(), before, "the move happens at the time that the clock shows");
            moves += 1;
        }
    }
    assert_eq!(player.forks().len(), 1);
    let other = reopened(&player);
    assert!(other.is_live() && !other.playback.playing);
    assert_eq!((other.playback.event, other.world().digest()), (player.playback.event, player.world().digest()));
}

#[test]
fn every_playground_accepts_its_buttons_and_its_link_gives_the_same_run() {
    let buttons = [
        PlayButton::MainRequest,
        PlayButton::PartitionOrHeal,
        PlayButton::CrashOrRestart,
        PlayButton::AutomaticRequests,
    ];
    for entry in catalog::loaded() {
        let id = entry.card.id;
        assert!(entry.scenario(crate::document::PLAYGROUND_ORIGIN).is_none(), "{id}");
        let mut player = playground(id);
        let mut accepted = 0;
        for pressed in buttons.into_iter().chain(buttons) {
            run_for(&mut player, 1);
            if button(&player, pressed).is_some() {
                let (event, was_playing) = (player.playback.event, player.playback.playing);
                play(&mut player, PlayMessage::Press(pressed));
                assert!(player.playback.event > event, "{id}, {pressed:?}: {:?}", player.feedback.notice);
                assert!(player.playback.playing == was_playing || is_violated_at(&player, player.playback.event));
                assert!(!headline(&player).is_empty(), "{id}, {pressed:?}");
                accepted += 1;
            }
        }
        assert!(accepted >= 4, "{id} offers a partition, a crash, and their ends");
        assert_eq!(player.forks().len(), 1, "{id}");
        let other = reopened(&player);
        assert_eq!((other.is_live(), other.world().digest()), (true, player.world().digest()), "{id}");
    }
}

#[test]
fn the_run_is_the_same_at_every_speed() {
    let (mut slow, mut fast) = (playground("raft"), playground("raft"));
    slow.handle(PlaybackMessage::SetSpeed(FOUR_TIMES));
    fast.handle(PlaybackMessage::SetSpeed(REAL_TIME));
    run_for(&mut slow, 20);
    run_for(&mut fast, 3);
    assert!(fast.playback.event > slow.playback.event && slow.playback.event > 20);
    assert_eq!(fast.recording().world_at(slow.playback.event).digest(), slow.world().digest());
    let before = now(&fast);
    run_for(&mut fast, 1);
    assert_eq!(now(&fast).since(before), SECOND);
}

#[test]
fn the_buttons_aim_at_the_leader_and_each_chip_ends_its_fault() {
    let mut player = raft();
    let leader = leaders(&player)[0];
    play(&mut player, PlayMessage::Press(PlayButton::PartitionOrHeal));
    assert_eq!(player.world().cuts().filter(|(from, ..)| *from == leader).count(), 3);
    play(&mut player, PlayMessage::Press(PlayButton::CrashOrRestart));
    choose(&mut player, Selection::Link(ProcessId(0), ProcessId(4)), "Slow down 3×");
    assert_eq!(chip_labels(&player), ["Partition", &format!("{leader} crashed"), "A–E slow"]);
    assert_eq!(button(&player, PlayButton::CrashOrRestart).expect("a button").name, format!("Restart {leader}"));
    run_for(&mut player, 2);
    while let Some(chip) = chips(&player).pop() {
        player.handle(chip.message);
        assert!(!chip_labels(&player).contains(&chip.label) && player.playback.playing);
    }
    run_for(&mut player, 2);
    let view = scrubber(&player);
    assert!(matches!(view.bands[..], [(from, to)] if 0 < from && from < to && to < TRACK), "{view:?}");
}

#[test]
fn the_target_stays_while_the_pointer_is_on_the_buttons() {
    let mut player = raft();
    let leader = target(&player);
    play(&mut player, PlayMessage::HoldTarget(true));
    play(&mut player, PlayMessage::Press(PlayButton::PartitionOrHeal));
    run_for(&mut player, 60);
    assert_eq!(target(&player), leader);
    play(&mut player, PlayMessage::HoldTarget(false));
    assert_ne!(target(&player), leader);
}

#[test]
fn a_move_of_several_actions_is_undone_at_once() {
    let mut player = raft();
    let (process, before) = (ProcessId(3), (player.playback.event, player.world().digest()));
    choose(&mut player, Selection::Process(process), "Restart with an empty disk");
    assert_eq!(player.recording().act(player.playback.event), Some(&Action::Fault(Fault::NewDisk { process })));
    run_for(&mut player, 2);
    player.handle(BranchMessage::Undo);
    assert_eq!((player.playback.event, player.world().digest()), before);
    assert!(player.recording().decisions().is_empty() && player.playback.playing);
}

#[test]
fn cut_links_count_as_a_partition_only_while_they_separate_the_processes() {
    let (mut player, from) = (raft(), ProcessId(0));
    let inject = |player: &mut Player, fault: Fault| {
        player.handle(ActMessage::Action(Action::Fault(fault)));
        chip_labels(player)
    };
    let cut = |to: u16| Fault::Cut { from, to: ProcessId(to), both: true };
    assert_eq!(inject(&mut player, cut(1)), ["A–B cut"]);
    for to in [2, 3] {
        inject(&mut player, cut(to));
    }
    assert_eq!(inject(&mut player, cut(4)), ["Partition"]);
    inject(&mut player, Fault::Isolate { group: vec![from, ProcessId(1)] });
    assert_eq!(inject(&mut player, Fault::Heal { from, to: ProcessId(1), both: true }), ["Partition"]);
    assert_eq!(inject(&mut player, Fault::Heal { from, to: ProcessId(2), both: true }), ["Cut links"]);
}

#[test]
fn a_crowd_keeps_its_partition_when_another_link_is_cut() {
    let mut player = playground("rumor-mongering");
    player.handle(RunMessage::Configure(SetupMessage::Processes(50)));
    play(&mut player, PlayMessage::Press(PlayButton::PartitionOrHeal));
    let world = player.world();
    let to = (1..50).map(ProcessId).find(|other| !world.is_cut(ProcessId(0), *other)).expect("one on the same side");
    player.handle(ActMessage::Action(Action::Fault(Fault::Cut { from: ProcessId(0), to, both: true })));
    assert_eq!(chip_labels(&player), ["Partition"]);
}

#[test]
fn a_process_can_change_sides() {
    let mut player = raft();
    choose(&mut player, Selection::Process(ProcessId(0)), "Isolate A");
    choose(&mut player, Selection::Process(ProcessId(3)), "Move to the other side");
    let cut_off: Vec<u16> = player.world().cuts().filter(|(from, ..)| from.0 == 0).map(|(_, to, _)| to.0).collect();
    assert_eq!(cut_off, [1, 2, 4]);
}

#[test]
fn acting_in_the_past_forks_and_replaying_the_past_does_not() {
    let mut player = raft();
    let (edge, half) = (player.playback.event, Time(now(&player).0 / 2));
    play(&mut player, PlayMessage::SeekTime(half.0));
    assert_eq!((now(&player), player.playback.playing, scrubber(&player).is_at_edge), (half, false, false));
    player.handle(PlaybackMessage::TogglePlay);
    run_for(&mut player, 1);
    assert_eq!((player.recording().last(), player.forks().len()), (edge, 1));
    let time = now(&player);
    play(&mut player, PlayMessage::Press(PlayButton::CrashOrRestart));
    assert_eq!((player.run.branch, player.world().now(), player.playback.playing), (1, time, true));
    player.handle(BranchMessage::Undo);
    play(&mut player, PlayMessage::GoLive);
    assert_eq!((player.run.branch, player.playback.event), (0, edge));
}

#[test]
fn a_visit_to_all_tools_leaves_the_live_edge_where_it_was() {
    let mut player = raft();
    player.handle(QuestionMessage::ShowTools(true));
    player.handle(ActMessage::Action(Action::Fault(Fault::Crash { process: ProcessId(0) })));
    assert!(player.recording().last() > player.playback.event);
    player.handle(QuestionMessage::ShowTools(false));
    play(&mut player, PlayMessage::Press(PlayButton::CrashOrRestart));
    assert_eq!((player.forks().len(), chip_labels(&player).len()), (1, 0));
}

/// PBFT, while its only client waits for a reply.
fn busy_pbft() -> Player {
    let mut player = playground("pbft");
    player.handle(RunMessage::Configure(SetupMessage::Parameter("clients".to_owned(), 1)));
    run_for(&mut player, 1);
    assert!(button(&player, PlayButton::MainRequest).is_none());
    player
}

#[test]
fn going_back_in_time_takes_a_waiting_request_back() {
    let mut player = busy_pbft();
    play(&mut player, PlayMessage::Press(PlayButton::MainRequest));
    play(&mut player, PlayMessage::SeekTime(0));
    assert!(button(&player, PlayButton::MainRequest).is_some() && !clock::is_request_due(&player));
}

#[test]
fn a_server_is_cut_off_alone_and_the_menu_lists_the_requests_of_a_client() {
    let mut player = playground("retry-storm");
    run_for(&mut player, 1);
    let server = target(&player);
    play(&mut player, PlayMessage::Press(PlayButton::PartitionOrHeal));
    assert!(player.world().cuts().all(|(from, to, _)| from == server || to == server));
    assert_eq!(player.world().cuts().count(), 2 * usize::from(player.world().plan().processes - 1));
    let player = playground("chain-replication");
    let [client] = requesters(&player)[..] else { panic!("one process") };
    assert!(client != target(&player) && request_choices(&player, client)[0].refusal.is_none());
    let mut player = playground("view-synchrony");
    run_for(&mut player, 3);
    let choices: Vec<_> = requesters(&player).into_iter().flat_map(|it| request_choices(&player, it)).collect();
    assert!(
        ["Multicast", "Remove"].iter().all(|name| choices.iter().any(|it| it.name.starts_with(name))),
        "{choices:?}"
    );
}

#[test]
fn a_request_that_no_process_accepts_yet_waits_until_one_does() {
    let mut player = busy_pbft();
    let press = |player: &mut Player| play(player, PlayMessage::Press(PlayButton::MainRequest));
    for (clicks, is_sent) in [(2, false), (1, true)] {
        (0..clicks).for_each(|_| press(&mut player));
        assert!(!is_refused(&player) && player.recording().decisions().is_empty());
        assert_eq!(player.live.as_ref().is_some_and(|live| live.awaits_request), is_sent);
    }
    // Even a frame with many events ends at the one that frees the client.
    assert!((0..20).any(|_| player.run_clock(60 * SECOND).has_news && clock::is_request_due(&player)));
    press(&mut player);
    assert!(matches!(player.recording().act(player.playback.event), Some(Action::Request { .. })));
    assert!(!clock::is_request_due(&player));
}

#[test]
fn every_new_leader_gets_a_headline_although_other_news_follows_at_once() {
    let mut player = raft();
    player.handle(PlaybackMessage::SetSpeed(TWO_TIMES));
    play(&mut player, PlayMessage::Press(PlayButton::AutomaticRequests));
    for _ in 0..3 {
        play(&mut player, PlayMessage::Press(PlayButton::CrashOrRestart));
        let mut told = Vec::new();
        for _ in 0..40 * SECOND / FRAME_MICROS {
            run_frame(&mut player);
            told.push(headline(&player));
        }
        let leader = leaders(&player)[0].to_string();
        assert!(told.iter().any(|it| it.starts_with(&leader) && it.contains("becomes the leader")), "{told:#?}");
        play(&mut player, PlayMessage::Press(PlayButton::CrashOrRestart));
        run_for(&mut player, 3);
    }
}

#[test]
fn with_two_leaders_the_main_button_says_where_its_request_goes() {
    let mut player = raft();
    let name = |player: &Player| button(player, PlayButton::MainRequest).expect("a button").name;
    let old = target(&player);
    assert_eq!(name(&player), "Write x=1");
    play(&mut player, PlayMessage::Press(PlayButton::PartitionOrHeal));
    run_for(&mut player, 60);
    let new = target(&player);
    assert_eq!((name(&player), rivals(&player)), (format!("Write x=1 at {new}"), vec![new, old]));
}

#[test]
fn a_change_of_settings_keeps_the_playground_running_with_its_faults() {
    let mut player = raft();
    choose(&mut player, Selection::Process(ProcessId(2)), "Crash C");
    run_for(&mut player, 1);
    let time = now(&player);
    player.handle(RunMessage::Configure(SetupMessage::Processes(6)));
    assert!(now(&player) == time && !headline(&player).is_empty());
    assert_eq!((player.world().plan().processes, chip_labels(&player)), (6, vec!["C crashed".to_owned()]));
    assert!(player.is_live() && player.playback.playing);
    play(&mut player, PlayMessage::StartAgain);
    run_for(&mut player, 30);
    assert_eq!((player.world().plan().processes, chip_labels(&player).len()), (6, 0));
}

#[test]
fn after_a_change_of_settings_a_write_goes_to_the_new_leader() {
    let mut player = raft();
    run_for(&mut player, 20);
    let old = leaders(&player)[0];
    play(&mut player, PlayMessage::Press(PlayButton::MainRequest));
    let has_other_leader = (2..20).any(|seed| {
        player.handle(RunMessage::Configure(SetupMessage::Seed(seed)));
        leaders(&player)[0] != old
    });
    let last_move = &player.recording().decisions().last().expect("the write").action;
    assert!(
        has_other_leader && matches!(last_move, Action::Request { process, .. } if *process == leaders(&player)[0])
    );
    let said = format!("{old} wasn't the leader at that point, so your request went to {}.", leaders(&player)[0]);
    assert!(notice(&player).ends_with(&said), "{}", notice(&player));
}

#[test]
fn a_run_that_ends_short_of_its_goal_counts_as_a_violation() {
    let mut scenarios = catalog::loaded().iter().flat_map(|entry| {
        (entry.scenarios)().into_iter().map(move |shipped| Player::from(Shown::shipped(entry, shipped)))
    });
    let violates_only_liveness = |player: &Player| {
        let recording = player.recording();
        recording.head().violations().is_empty()
            && player.narration(recording.last()).reason.contains("Nothing else will happen, so “")
    };
    let mut player = scenarios.find(violates_only_liveness).expect("a scenario that gets stuck");
    let last = player.recording().last();
    let verdicts = [last - 1, last].map(|event| {
        player.handle(PlaybackMessage::Seek(event));
        violated_property(&player).is_some()
    });
    assert_eq!(verdicts, [false, true]);
}

#[test]
fn a_run_that_decides_once_comes_to_rest_and_wakes_up_for_a_move() {
    let mut player = playground("two-phase-commit");
    run_for(&mut player, 60);
    assert!(is_quiet(&player) && !is_ticking(&player) && player.playback.event > 5);
    play(&mut player, PlayMessage::Press(PlayButton::CrashOrRestart));
    assert!(is_ticking(&player));
}

#[test]
fn automatic_requests_have_a_chip_that_stops_them() {
    let mut player = playground("vector-clock");
    run_for(&mut player, 5);
    player.handle(setting_chips(&player).pop().expect("they are on").message);
    run_for(&mut player, 10);
    assert!(is_quiet(&player) && setting_chips(&player).is_empty());
}

#[test]
fn a_scenario_continues_in_the_playground_without_the_rest_of_its_script() {
    let entry = catalog::find("raft").expect("it is listed");
    let has_late_entry = |plan: &crate::sim::Plan| plan.script.len() > 2;
    let shipped = (entry.scenarios)().into_iter().find(|shipped| has_late_entry(&shipped.plan)).expect("a scenario");
    let (mut player, script_length) = (Player::from(Shown::shipped(entry, shipped.clone())), shipped.plan.script.len());
    player.handle(PlaybackMessage::Seek(3));
    let digest = player.world().digest();
    play(&mut player, PlayMessage::Continue);
    assert!(player.is_live() && player.playback.playing);
    assert_eq!((player.playback.event, player.world().digest()), (3, digest));
    assert!(player.recording().plan().script.len() < script_length);
}

#[test]
fn continuing_also_drops_an_entry_that_waits_for_an_event() {
    let entry = catalog::find("spanner-commit-wait").expect("it is listed");
    let waits = |plan: &crate::sim::Plan| plan.script.iter().any(|entry| matches!(entry.when, When::Once(_)));
    let shipped = (entry.scenarios)().into_iter().find(|shipped| waits(&shipped.plan)).expect("a scenario");
    let mut player = Player::from(Shown::shipped(entry, shipped));
    player.handle(PlaybackMessage::Seek(1));
    play(&mut player, PlayMessage::Continue);
    assert!(player.is_live() && !waits(player.recording().plan()));
}

#[test]
fn a_violation_pauses_the_run_and_can_be_explained() {
    let entry = catalog::find("raft").expect("it is listed");
    let broken = (entry.scenarios)().into_iter().map(|shipped| Player::from(Shown::shipped(entry, shipped))).find_map(
        |mut player| {
            let violation = player.recording().head().violations().first()?.clone();
            player.handle(PlaybackMessage::Seek(violation.event - 1));
            player.recording().act(violation.event).is_none().then_some((player, violation))
        },
    );
    let (mut player, violation) = broken.expect("a scenario with a violation");
    play(&mut player, PlayMessage::Continue);
    run_for(&mut player, 60);
    assert_eq!((player.playback.event, player.playback.playing), (violation.event, false));
    player.handle(PlayerInput::ShowWhy(violation.property));
    assert!(player.is_live() && !player.explained_events().is_empty());
    player.handle(PlaybackMessage::TogglePlay);
    run_for(&mut player, 10);
    assert!(player.playback.event > violation.event);
}

#[test]
fn a_playground_stops_at_its_limit() {
    let mut player = playground("heartbeat-fd");
    player.record_to(LAST_LIVE_EVENT - 10);
    play(&mut player, PlayMessage::GoLive);
    player.handle(PlaybackMessage::SetSpeed(REAL_TIME));
    run_for(&mut player, 5);
    assert_eq!((player.playback.event, player.playback.playing), (LAST_LIVE_EVENT, false));
    assert!(clock::is_full(&player) && player.feedback.notice.as_ref().is_some_and(|it| it.text.contains("100,000")));
}

#[test]
fn the_key_for_restarting_never_crashes_a_process() {
    let mut player = raft();
    let press = |player: &mut Player, quick| {
        player.handle(ActMessage::Quick(quick));
        chip_labels(player).len()
    };
    let keys = [QuickAction::Revive, QuickAction::Kill, QuickAction::Revive];
    assert_eq!(keys.map(|quick| press(&mut player, quick)), [0, 1, 0]);
}

#[test]
fn an_algorithm_that_is_about_load_runs_fast_enough_to_show_it() {
    let mut player = playground("retry-storm");
    run_for(&mut player, 11);
    assert!(now(&player) >= Time(SECOND), "{}", now(&player));
}
