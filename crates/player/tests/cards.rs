//! The cards beside the picture, and the two boxes in which the network is split.

use orrery_player::player::message::{
    BranchMessage, CausalityMessage, PlaybackMessage, SelectionMessage, SplitMessage,
};
use orrery_player::player::run_page::menus::choices::MenuChoice;
use orrery_player::player::run_page::menus::selection::selection_menu;
use orrery_player::player::{Player, PlayerInput};
use orrery_scene::scene::input::scene_input::Selection;
use orrery_scene::scene::run_view::options::Screen;
use orrery_sim::model::ProcessId;

use crate::clocks::{draw, playground, scenario};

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
    let pairs: [[PlayerInput; 2]; 3] = [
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

                // After a move, a story plays on to show what comes of it.
                let is_what_if = close == SplitMessage::Apply.into() && !player.is_live();
                assert_eq!(player.playback.playing, was_playing || is_what_if, "{close:?}");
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

fn choice(player: &Player, name: &str) -> Option<MenuChoice> {
    selection_menu(player)?.groups.into_iter().flatten().find(|choice| choice.name == name)
}

#[test]
fn a_payment_that_has_arrived_can_be_delayed_until_the_marker_overtakes_it() {
    let mut player = scenario("chandy-lamport", "two-banks", 5);
    let payment = player.recording().row(3).unwrap().message;
    player.handle(SelectionMessage::Select(Selection::Message(payment)));
    assert_eq!(choice(&player, "Allow overtaking"), None);

    let delay = choice(&player, "Delay").unwrap();
    assert!(delay.keeps_card);
    player.handle(delay.message);
    assert_eq!(player.playback.event, 3, "the delay takes the place of the arrival");
    player.record_to(20);
    assert!(player.recording().head().violations().is_empty());

    let overtaking = choice(&player, "Allow overtaking").unwrap();
    assert!(overtaking.effect.unwrap().contains("holds up later messages from A to B"));
    player.handle(overtaking.message);
    player.record_to(20);
    assert!(!player.recording().head().violations().is_empty());
}

#[test]
fn an_events_card_cuts_straight_through_it_without_opening_a_tool() {
    let mut player = scenario("chandy-lamport", "two-banks", 5);
    player.handle(SelectionMessage::Select(Selection::Event(3)));
    assert!(player.has_card());
    player.handle(choice(&player, "Cut here").unwrap().message);
    assert_eq!(player.causality.cut, Some(player.recording().causal_order().frontier_at(3)));
    assert_eq!(player.open_tool(), None);
}

#[test]
fn dragging_a_snapshots_cut_moves_only_the_handle_that_was_dragged() {
    let mut player = scenario("chandy-lamport", "two-banks", 5);
    player.handle(CausalityMessage::Cut(A, 1));
    // B recorded its state at step 2, and has had two events since.
    let b = ProcessId(1);
    let cut = player.causality.cut.clone().unwrap();
    assert_eq!([cut.of(A), cut.of(b)], [1, player.recording().causal_order().frontier_at(2).of(b)]);
    assert_eq!(player.open_tool(), None);
}

#[test]
fn rafts_lanes_get_70_percent_of_the_width_unless_a_variable_would_have_to_go() {
    let picture = |id| draw(&scenario("raft", id, 5), (Screen::Laptop, (1366.0, 430.0)));
    for id in ["two-crowns", "cold-start", "leader-crashes", "split-vote", "deposed-leader", "figure-8"] {
        assert!(picture(id).geometry.now >= 0.7 * 1366.0, "{id}");
    }
    assert!(picture("lagging-follower").table.columns.iter().any(|it| it.column.name == "nextIndex"));
}
