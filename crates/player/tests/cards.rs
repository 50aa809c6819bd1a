//! The cards beside the picture, and the two boxes in which the network is split.

use orrery_player::player::Player;
use orrery_player::player::message::{BranchMessage, PlaybackMessage, SelectionMessage, SplitMessage};
use orrery_scene::scene::input::scene_input::Selection;
use orrery_sim::model::ProcessId;

use crate::clocks::{playground, scenario};

const A: ProcessId = ProcessId(0);

fn first_box(player: &Player) -> Vec<ProcessId> {
    player.split_view().unwrap().sides[0].members.iter().map(|member| member.process).collect()
}

/// Opens the boxes, and clicks until the first one holds these processes.
fn choose(player: &mut Player, wanted: &[ProcessId]) {
    player.handle(SplitMessage::Toggle);
    let proposed = first_box(player);
    let joining = wanted.iter().filter(|process| !proposed.contains(process));
    let mut clicks: Vec<ProcessId> =
        joining.chain(proposed.iter().filter(|it| !wanted.contains(it))).copied().collect();
    // A box can't be emptied, so the last process to join may have to wait for one to leave.
    if let Some(last) = clicks.iter().rposition(|process| wanted.contains(process)).filter(|last| *last > 0) {
        clicks[last..].rotate_left(1);
    }
    clicks.into_iter().for_each(|process| player.handle(SplitMessage::Move(process)));
}

fn assert_split(player: &Player, side: &[ProcessId]) {
    let world = player.world();
    for from in ProcessId::all(5) {
        for to in ProcessId::all(5) {
            assert_eq!(world.is_cut(from, to), side.contains(&from) != side.contains(&to), "{side:?}: {from:?} {to:?}");
        }
    }
}

#[test]
fn all_15_splits_of_five_servers_can_be_made_and_each_replaces_the_one_before() {
    for mut player in [playground("raft", 20), scenario("raft", "cold-start", 20)] {
        for bits in 1..16 {
            let side: Vec<ProcessId> = ProcessId::all(4).filter(|process| bits >> process.0 & 1 == 1).collect();
            choose(&mut player, &side);
            player.handle(SplitMessage::Apply);
            assert_eq!(player.split_view(), None);
            assert_split(&player, &side);
        }
        player.handle(BranchMessage::Undo);
        assert_split(&player, &[1, 2, 3].map(ProcessId));
    }
}

#[test]
fn the_boxes_say_their_sizes_cannot_be_emptied_and_start_from_the_present_sides() {
    let mut player = playground("raft", 20);
    choose(&mut player, &[A, ProcessId(3)]);
    let view = player.split_view().unwrap();
    assert_eq!(view.sides.map(|side| side.heading), ["2 of 5", "3 of 5, a majority"]);
    assert_eq!((view.name.as_str(), view.can_heal), ("Split A, D from B, C, E", false));
    player.handle(SplitMessage::Move(ProcessId(3)));
    player.handle(SplitMessage::Move(A));
    assert_eq!(first_box(&player), [A]);
    assert!(player.feedback.notice.is_some());

    player.handle(SplitMessage::Apply);
    player.handle(SplitMessage::Toggle);
    assert_eq!(first_box(&player), [A]);
    assert!(player.split_view().unwrap().can_heal);
    player.handle(SplitMessage::Heal);
    assert_split(&player, &[]);
}

#[test]
fn a_card_or_a_split_pauses_the_run_and_closing_it_resumes_only_a_run_that_was_playing() {
    let select = |selection| SelectionMessage::Select(selection).into();
    let pairs: [[orrery_player::player::PlayerInput; 2]; 3] = [
        [select(Selection::Process(A)), select(Selection::Nothing)],
        [SplitMessage::Toggle.into(), SplitMessage::Toggle.into()],
        [SplitMessage::Toggle.into(), SplitMessage::Apply.into()],
    ];
    for [open, close] in pairs {
        for was_playing in [false, true] {
            for mut player in [playground("raft", 20), scenario("raft", "cold-start", 5)] {
                if was_playing {
                    player.handle(PlaybackMessage::TogglePlay);
                }
                player.handle(open.clone());
                assert!(!player.playback.playing, "{open:?}");
                player.handle(close.clone());
                assert_eq!(player.playback.playing, was_playing, "{close:?}");
            }
        }
    }
}

#[test]
fn a_step_while_a_card_is_open_keeps_the_run_paused() {
    let mut player = playground("raft", 20);
    player.handle(PlaybackMessage::TogglePlay);
    player.handle(SelectionMessage::Select(Selection::Process(A)));
    player.handle(PlaybackMessage::Step(1));
    player.handle(SelectionMessage::Select(Selection::Nothing));
    assert!(!player.playback.playing);
}
