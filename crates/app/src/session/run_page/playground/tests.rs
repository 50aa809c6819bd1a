//! Tests of the playground, with a clock that they run by hand.

mod edits;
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
use crate::scene::input::scene_input::Selection;
use crate::session::message::{Input, PlayButton, PlayMessage};
use crate::session::run_page::heading::live::violated_property;
use crate::session::run_page::heading::narration::is_violated_at;
use crate::session::run_page::menus::requests::request_choices;
use crate::session::run_page::menus::selection::selection_menu;
use crate::session::run_page::overlay::chips::{chips, setting_chips};
use crate::session::{
    ActMessage, BranchMessage, PlaybackMessage, PresentMessage, QuestionMessage, QuickAction, RunMessage,
    SelectionMessage, Session, SetupMessage,
};
use crate::sim::Action;

const FRAME_MICROS: u64 = 50_000;

fn playground(algorithm: &str) -> Session {
    let mut session = Session::landing();
    play(&mut session, PlayMessage::Open(Some(algorithm.to_owned())));
    session
}

fn play(session: &mut Session, message: PlayMessage) {
    session.handle(Input::Play(message));
}

/// Lets the clock run for one frame, as if the user had clicked to end any hold.
fn run_frame(session: &mut Session) {
    session.live.iter_mut().for_each(|live| (live.holds.left, live.holds.ramp) = (0, 0));
    session.run_clock(FRAME_MICROS);
}

/// Lets the clock run for this long, not counting its holds.
fn run_for(session: &mut Session, seconds: u64) {
    (0..seconds * SECOND / FRAME_MICROS).for_each(|_| run_frame(session));
}

fn leaders(session: &Session) -> Vec<ProcessId> {
    let world = session.world();
    ProcessId::all(world.plan().processes).filter(|process| world.style(*process) == RoleStyle::Leader).collect()
}

/// Raft, with a leader.
fn raft() -> Session {
    let mut session = playground("raft");
    run_for(&mut session, 20);
    assert_eq!(leaders(&session).len(), 1);
    session
}

fn headline(session: &Session) -> String {
    super::headline::text(session).0
}

fn chip_labels(session: &Session) -> Vec<String> {
    chips(session).into_iter().map(|chip| chip.label).collect()
}

fn choose(session: &mut Session, selection: Selection, name: &str) {
    session.handle(SelectionMessage::Select(selection));
    let menu = selection_menu(session).expect("a menu");
    let choice = menu.groups.iter().flatten().find(|choice| choice.name == name);
    let choice = choice.unwrap_or_else(|| panic!("no “{name}” in {menu:?}"));
    assert!(!choice.plays_on);
    session.handle(choice.message.clone());
    assert!(!is_refused(session), "{name}: {:?}", session.feedback.notice);
}

fn notice(session: &Session) -> &str {
    session.feedback.notice.as_ref().map_or("", |notice| &notice.text)
}

fn is_refused(session: &Session) -> bool {
    session.feedback.notice.as_ref().is_some_and(|notice| notice.bad)
}

fn reopened(session: &Session) -> Session {
    let mut other = Session::landing();
    other.handle(QuestionMessage::ShowTools(false));
    other.handle(RunMessage::Open(session.fragment()));
    other
}

#[test]
fn two_hundred_live_moves_make_one_branch_and_never_pause() {
    let mut session = raft();
    let buttons = [PlayButton::MainRequest, PlayButton::PartitionOrHeal, PlayButton::CrashOrRestart];
    let mut moves = 0;
    for pressed in buttons.into_iter().cycle() {
        if moves == 200 {
            break;
        }
        run_for(&mut session, 1);
        if button(&session, pressed).is_some() {
            let before = now(&session);
            play(&mut session, PlayMessage::Press(pressed));
            assert!(session.playback.playing && !is_refused(&session), "{:?}", session.feedback.notice);
            assert_eq!(session.world().now(), before, "the move happens at the time that the clock shows");
            moves += 1;
        }
    }
    assert_eq!(session.forks().len(), 1);
    let other = reopened(&session);
    assert!(other.is_live() && !other.playback.playing);
    assert_eq!((other.playback.event, other.world().digest()), (session.playback.event, session.world().digest()));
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
        let mut session = playground(id);
        let mut accepted = 0;
        for pressed in buttons.into_iter().chain(buttons) {
            run_for(&mut session, 1);
            if button(&session, pressed).is_some() {
                let (event, was_playing) = (session.playback.event, session.playback.playing);
                play(&mut session, PlayMessage::Press(pressed));
                assert!(session.playback.event > event, "{id}, {pressed:?}: {:?}", session.feedback.notice);
                assert!(session.playback.playing == was_playing || is_violated_at(&session, session.playback.event));
                assert!(!headline(&session).is_empty(), "{id}, {pressed:?}");
                accepted += 1;
            }
        }
        assert!(accepted >= 4, "{id} offers a partition, a crash, and their ends");
        assert_eq!(session.forks().len(), 1, "{id}");
        let other = reopened(&session);
        assert_eq!((other.is_live(), other.world().digest()), (true, session.world().digest()), "{id}");
    }
}

#[test]
fn the_run_is_the_same_at_every_speed() {
    let (mut slow, mut fast) = (playground("raft"), playground("raft"));
    play(&mut slow, PlayMessage::SetSpeed(50_000));
    play(&mut fast, PlayMessage::SetSpeed(SECOND));
    run_for(&mut slow, 20);
    run_for(&mut fast, 3);
    assert!(fast.playback.event > slow.playback.event && slow.playback.event > 20);
    assert_eq!(fast.recording().world_at(slow.playback.event).digest(), slow.world().digest());
    let before = now(&slow);
    run_for(&mut slow, 1);
    assert_eq!(now(&slow).since(before), 50_000);
}

#[test]
fn the_buttons_aim_at_the_leader_and_each_chip_ends_its_fault() {
    let mut session = raft();
    let leader = leaders(&session)[0];
    play(&mut session, PlayMessage::Press(PlayButton::PartitionOrHeal));
    assert_eq!(session.world().cuts().filter(|(from, ..)| *from == leader).count(), 3);
    play(&mut session, PlayMessage::Press(PlayButton::CrashOrRestart));
    choose(&mut session, Selection::Link(ProcessId(0), ProcessId(4)), "Slow down 3×");
    assert_eq!(chip_labels(&session), ["Partition", &format!("{leader} crashed"), "A–E slow"]);
    assert_eq!(button(&session, PlayButton::CrashOrRestart).expect("a button").name, format!("Restart {leader}"));
    run_for(&mut session, 2);
    while let Some(chip) = chips(&session).pop() {
        session.handle(chip.message);
        assert!(!chip_labels(&session).contains(&chip.label) && session.playback.playing);
    }
    run_for(&mut session, 2);
    let view = scrubber(&session);
    assert!(matches!(view.bands[..], [(from, to)] if 0 < from && from < to && to < TRACK), "{view:?}");
}

#[test]
fn the_target_stays_while_the_pointer_is_on_the_buttons() {
    let mut session = raft();
    let leader = target(&session);
    play(&mut session, PlayMessage::HoldTarget(true));
    play(&mut session, PlayMessage::Press(PlayButton::PartitionOrHeal));
    run_for(&mut session, 60);
    assert_eq!(target(&session), leader);
    play(&mut session, PlayMessage::HoldTarget(false));
    assert_ne!(target(&session), leader);
}

#[test]
fn a_move_of_several_actions_is_undone_at_once() {
    let mut session = raft();
    let (process, before) = (ProcessId(3), (session.playback.event, session.world().digest()));
    choose(&mut session, Selection::Process(process), "Restart with an empty disk");
    assert_eq!(session.recording().act(session.playback.event), Some(&Action::Fault(Fault::NewDisk { process })));
    run_for(&mut session, 2);
    session.handle(BranchMessage::Undo);
    assert_eq!((session.playback.event, session.world().digest()), before);
    assert!(session.recording().decisions().is_empty() && session.playback.playing);
}

#[test]
fn cut_links_count_as_a_partition_only_while_they_separate_the_processes() {
    let (mut session, from) = (raft(), ProcessId(0));
    let inject = |session: &mut Session, fault: Fault| {
        session.handle(ActMessage::Action(Action::Fault(fault)));
        chip_labels(session)
    };
    let cut = |to: u16| Fault::Cut { from, to: ProcessId(to), both: true };
    assert_eq!(inject(&mut session, cut(1)), ["A–B cut"]);
    for to in [2, 3] {
        inject(&mut session, cut(to));
    }
    assert_eq!(inject(&mut session, cut(4)), ["Partition"]);
    inject(&mut session, Fault::Isolate { group: vec![from, ProcessId(1)] });
    assert_eq!(inject(&mut session, Fault::Heal { from, to: ProcessId(1), both: true }), ["Partition"]);
    assert_eq!(inject(&mut session, Fault::Heal { from, to: ProcessId(2), both: true }), ["Cut links"]);
}

#[test]
fn a_crowd_keeps_its_partition_when_another_link_is_cut() {
    let mut session = playground("rumor-mongering");
    session.handle(RunMessage::Configure(SetupMessage::Processes(50)));
    play(&mut session, PlayMessage::Press(PlayButton::PartitionOrHeal));
    let world = session.world();
    let to = (1..50).map(ProcessId).find(|other| !world.is_cut(ProcessId(0), *other)).expect("one on the same side");
    session.handle(ActMessage::Action(Action::Fault(Fault::Cut { from: ProcessId(0), to, both: true })));
    assert_eq!(chip_labels(&session), ["Partition"]);
}

#[test]
fn a_process_can_change_sides() {
    let mut session = raft();
    choose(&mut session, Selection::Process(ProcessId(0)), "Isolate A");
    choose(&mut session, Selection::Process(ProcessId(3)), "Move to the other side");
    let cut_off: Vec<u16> = session.world().cuts().filter(|(from, ..)| from.0 == 0).map(|(_, to, _)| to.0).collect();
    assert_eq!(cut_off, [1, 2, 4]);
}

#[test]
fn acting_in_the_past_forks_and_replaying_the_past_does_not() {
    let mut session = raft();
    let (edge, half) = (session.playback.event, Time(now(&session).0 / 2));
    play(&mut session, PlayMessage::SeekTime(half.0));
    assert_eq!((now(&session), session.playback.playing, scrubber(&session).is_at_edge), (half, false, false));
    session.handle(PlaybackMessage::TogglePlay);
    run_for(&mut session, 1);
    assert_eq!((session.recording().last(), session.forks().len()), (edge, 1));
    let time = now(&session);
    play(&mut session, PlayMessage::Press(PlayButton::CrashOrRestart));
    assert_eq!((session.run.branch, session.world().now(), session.playback.playing), (1, time, true));
    session.handle(BranchMessage::Undo);
    play(&mut session, PlayMessage::GoLive);
    assert_eq!((session.run.branch, session.playback.event), (0, edge));
}

#[test]
fn a_visit_to_all_tools_leaves_the_live_edge_where_it_was() {
    let mut session = raft();
    session.handle(QuestionMessage::ShowTools(true));
    session.handle(ActMessage::Action(Action::Fault(Fault::Crash { process: ProcessId(0) })));
    assert!(session.recording().last() > session.playback.event);
    session.handle(QuestionMessage::ShowTools(false));
    play(&mut session, PlayMessage::Press(PlayButton::CrashOrRestart));
    assert_eq!((session.forks().len(), chip_labels(&session).len()), (1, 0));
}

/// PBFT, while its only client waits for a reply.
fn busy_pbft() -> Session {
    let mut session = playground("pbft");
    session.handle(RunMessage::Configure(SetupMessage::Parameter("clients".to_owned(), 1)));
    run_for(&mut session, 1);
    assert!(button(&session, PlayButton::MainRequest).is_none());
    session
}

#[test]
fn going_back_in_time_takes_a_waiting_request_back() {
    let mut session = busy_pbft();
    play(&mut session, PlayMessage::Press(PlayButton::MainRequest));
    play(&mut session, PlayMessage::SeekTime(0));
    assert!(button(&session, PlayButton::MainRequest).is_some() && !clock::is_request_due(&session));
}

#[test]
fn a_server_is_cut_off_alone_and_the_menu_lists_the_requests_of_a_client() {
    let mut session = playground("retry-storm");
    run_for(&mut session, 1);
    let server = target(&session);
    play(&mut session, PlayMessage::Press(PlayButton::PartitionOrHeal));
    assert!(session.world().cuts().all(|(from, to, _)| from == server || to == server));
    assert_eq!(session.world().cuts().count(), 2 * usize::from(session.world().plan().processes - 1));
    let session = playground("chain-replication");
    let [client] = requesters(&session)[..] else { panic!("one process") };
    assert!(client != target(&session) && request_choices(&session, client)[0].refusal.is_none());
    let mut session = playground("view-synchrony");
    run_for(&mut session, 3);
    let choices: Vec<_> = requesters(&session).into_iter().flat_map(|it| request_choices(&session, it)).collect();
    assert!(
        ["Multicast", "Remove"].iter().all(|name| choices.iter().any(|it| it.name.starts_with(name))),
        "{choices:?}"
    );
}

#[test]
fn a_request_that_no_process_accepts_yet_waits_until_one_does() {
    let mut session = busy_pbft();
    let press = |session: &mut Session| play(session, PlayMessage::Press(PlayButton::MainRequest));
    for (clicks, is_sent) in [(2, false), (1, true)] {
        (0..clicks).for_each(|_| press(&mut session));
        assert!(!is_refused(&session) && session.recording().decisions().is_empty());
        assert_eq!(session.live.as_ref().is_some_and(|live| live.awaits_request), is_sent);
    }
    // Even a frame with many events ends at the one that frees the client.
    assert!((0..20).any(|_| session.run_clock(60 * SECOND) && clock::is_request_due(&session)));
    press(&mut session);
    assert!(matches!(session.recording().act(session.playback.event), Some(Action::Request { .. })));
    assert!(!clock::is_request_due(&session));
}

#[test]
fn every_new_leader_gets_a_headline_although_other_news_follows_at_once() {
    let mut session = raft();
    play(&mut session, PlayMessage::SetSpeed(200_000));
    play(&mut session, PlayMessage::Press(PlayButton::AutomaticRequests));
    for _ in 0..3 {
        play(&mut session, PlayMessage::Press(PlayButton::CrashOrRestart));
        let mut told = Vec::new();
        for _ in 0..12 * SECOND / FRAME_MICROS {
            run_frame(&mut session);
            told.push(headline(&session));
        }
        let leader = leaders(&session)[0].to_string();
        assert!(told.iter().any(|it| it.starts_with(&leader) && it.contains("becomes the leader")), "{told:#?}");
        play(&mut session, PlayMessage::Press(PlayButton::CrashOrRestart));
        run_for(&mut session, 3);
    }
}

#[test]
fn with_two_leaders_the_main_button_says_where_its_request_goes() {
    let mut session = raft();
    let name = |session: &Session| button(session, PlayButton::MainRequest).expect("a button").name;
    let old = target(&session);
    assert_eq!(name(&session), "Write x=1");
    play(&mut session, PlayMessage::Press(PlayButton::PartitionOrHeal));
    run_for(&mut session, 60);
    let new = target(&session);
    assert_eq!((name(&session), rivals(&session)), (format!("Write x=1 at {new}"), vec![new, old]));
}

#[test]
fn a_change_of_settings_keeps_the_playground_running_with_its_faults() {
    let mut session = raft();
    choose(&mut session, Selection::Process(ProcessId(2)), "Crash C");
    run_for(&mut session, 1);
    let time = now(&session);
    session.handle(RunMessage::Configure(SetupMessage::Processes(6)));
    assert!(now(&session) == time && !headline(&session).is_empty());
    assert_eq!((session.world().plan().processes, chip_labels(&session)), (6, vec!["C crashed".to_owned()]));
    assert!(session.is_live() && session.playback.playing);
    play(&mut session, PlayMessage::StartAgain);
    run_for(&mut session, 30);
    assert_eq!((session.world().plan().processes, chip_labels(&session).len()), (6, 0));
}

#[test]
fn after_a_change_of_settings_a_write_goes_to_the_new_leader() {
    let mut session = raft();
    run_for(&mut session, 20);
    let old = leaders(&session)[0];
    play(&mut session, PlayMessage::Press(PlayButton::MainRequest));
    let has_other_leader = (2..20).any(|seed| {
        session.handle(RunMessage::Configure(SetupMessage::Seed(seed)));
        leaders(&session)[0] != old
    });
    let last_move = &session.recording().decisions().last().expect("the write").action;
    assert!(
        has_other_leader && matches!(last_move, Action::Request { process, .. } if *process == leaders(&session)[0])
    );
    let said = format!("{old} wasn't the leader at that point, so your request went to {}.", leaders(&session)[0]);
    assert!(notice(&session).ends_with(&said), "{}", notice(&session));
}

#[test]
fn a_run_that_ends_short_of_its_goal_counts_as_a_violation() {
    let mut scenarios = catalog::loaded()
        .iter()
        .flat_map(|entry| (entry.scenarios)().into_iter().map(move |shipped| Session::shipped(entry, shipped)));
    let violates_only_liveness = |session: &Session| {
        let recording = session.recording();
        recording.head().violations().is_empty()
            && session.narration(recording.last()).reason.contains("Nothing else will happen, so “")
    };
    let mut session = scenarios.find(violates_only_liveness).expect("a scenario that gets stuck");
    let last = session.recording().last();
    let verdicts = [last - 1, last].map(|event| {
        session.handle(PlaybackMessage::Seek(event));
        violated_property(&session).is_some()
    });
    assert_eq!(verdicts, [false, true]);
}

#[test]
fn a_run_that_decides_once_comes_to_rest_and_wakes_up_for_a_move() {
    let mut session = playground("two-phase-commit");
    run_for(&mut session, 60);
    assert!(is_quiet(&session) && !is_ticking(&session) && session.playback.event > 5);
    play(&mut session, PlayMessage::Press(PlayButton::CrashOrRestart));
    assert!(is_ticking(&session));
}

#[test]
fn automatic_requests_have_a_chip_that_stops_them() {
    let mut session = playground("vector-clock");
    run_for(&mut session, 5);
    session.handle(setting_chips(&session).pop().expect("they are on").message);
    run_for(&mut session, 10);
    assert!(is_quiet(&session) && setting_chips(&session).is_empty());
}

#[test]
fn a_scenario_continues_in_the_playground_without_the_rest_of_its_script() {
    let entry = catalog::find("raft").expect("it is listed");
    let has_late_entry = |plan: &crate::sim::Plan| plan.script.len() > 2;
    let shipped = (entry.scenarios)().into_iter().find(|shipped| has_late_entry(&shipped.plan)).expect("a scenario");
    let (mut session, script_length) = (Session::shipped(entry, shipped.clone()), shipped.plan.script.len());
    session.handle(PlaybackMessage::Seek(3));
    let digest = session.world().digest();
    play(&mut session, PlayMessage::Continue);
    assert!(session.is_live() && session.playback.playing);
    assert_eq!((session.playback.event, session.world().digest()), (3, digest));
    assert!(session.recording().plan().script.len() < script_length);
}

#[test]
fn continuing_also_drops_an_entry_that_waits_for_an_event() {
    let entry = catalog::find("spanner-commit-wait").expect("it is listed");
    let waits = |plan: &crate::sim::Plan| plan.script.iter().any(|entry| matches!(entry.when, When::Once(_)));
    let shipped = (entry.scenarios)().into_iter().find(|shipped| waits(&shipped.plan)).expect("a scenario");
    let mut session = Session::shipped(entry, shipped);
    session.handle(PlaybackMessage::Seek(1));
    play(&mut session, PlayMessage::Continue);
    assert!(session.is_live() && !waits(session.recording().plan()));
}

#[test]
fn a_violation_pauses_the_run_and_can_be_explained() {
    let entry = catalog::find("raft").expect("it is listed");
    let broken =
        (entry.scenarios)().into_iter().map(|shipped| Session::shipped(entry, shipped)).find_map(|mut session| {
            let violation = session.recording().head().violations().first()?.clone();
            session.handle(PlaybackMessage::Seek(violation.event - 1));
            session.recording().act(violation.event).is_none().then_some((session, violation))
        });
    let (mut session, violation) = broken.expect("a scenario with a violation");
    play(&mut session, PlayMessage::Continue);
    run_for(&mut session, 60);
    assert_eq!((session.playback.event, session.playback.playing), (violation.event, false));
    session.handle(Input::ShowWhy(violation.property));
    assert!(session.is_live() && !session.explained_events().is_empty());
    session.handle(PlaybackMessage::TogglePlay);
    run_for(&mut session, 10);
    assert!(session.playback.event > violation.event);
}

#[test]
fn the_remote_control_runs_to_the_next_key_event() {
    let mut session = playground("raft");
    session.handle(PresentMessage::Toggle);
    let mut stops = Vec::new();
    for _ in 0..2 {
        session.handle(PresentMessage::On);
        run_for(&mut session, 30);
        assert!(session.is_live() && !session.playback.playing);
        stops.push(session.playback.event);
    }
    session.handle(PresentMessage::Back);
    assert!(0 < stops[0] && stops[0] < stops[1] && session.playback.event == stops[0], "{stops:?}");
    assert!(session.is_live() && headline(&session).contains("times out"), "{}", headline(&session));
}

#[test]
fn the_remote_control_stays_in_a_changed_scenario() {
    let mut session = Session::landing();
    session.handle(PresentMessage::Toggle);
    session.handle(ActMessage::Action(Action::Fault(Fault::Crash { process: ProcessId(0) })));
    let opened = session.run.opened;
    (0..20).for_each(|_| session.handle(PresentMessage::On));
    assert_eq!((session.run.opened, session.recording().decisions().len()), (opened, 1));
}

#[test]
fn the_back_key_returns_from_the_next_scenario() {
    let mut session = Session::landing();
    session.handle(PresentMessage::Toggle);
    let (first, end) = (session.run.title.clone(), session.story_end());
    for _ in 0..20 {
        if session.run.title == first {
            session.handle(PresentMessage::On);
        }
    }
    let second = session.run.title.clone();
    assert_ne!(first, second);
    for _ in 0..20 {
        if session.run.title == second {
            session.handle(PresentMessage::Back);
        }
    }
    assert_eq!((session.run.title.as_str(), session.playback.event), (first.as_str(), end));
}

#[test]
fn a_playground_stops_at_its_limit() {
    let mut session = playground("heartbeat-fd");
    session.record_to(LAST_LIVE_EVENT - 10);
    play(&mut session, PlayMessage::GoLive);
    play(&mut session, PlayMessage::SetSpeed(10 * SECOND));
    run_for(&mut session, 5);
    assert_eq!((session.playback.event, session.playback.playing), (LAST_LIVE_EVENT, false));
    assert!(clock::is_full(&session) && session.feedback.notice.as_ref().is_some_and(|it| it.text.contains("100,000")));
}

#[test]
fn search_finds_the_playground_of_an_algorithm() {
    let session = Session::landing();
    for query in ["raft playground", "Raft sandbox", "free run raft"] {
        let results = session.workspace.explore.results(query, &session);
        assert_eq!(results.rows().next().map(|row| row.title.as_str()), Some("Raft playground"), "{query}");
    }
}

#[test]
fn the_key_for_restarting_never_crashes_a_process() {
    let mut session = raft();
    let press = |session: &mut Session, quick| {
        session.handle(ActMessage::Quick(quick));
        chip_labels(session).len()
    };
    let keys = [QuickAction::Revive, QuickAction::Kill, QuickAction::Revive];
    assert_eq!(keys.map(|quick| press(&mut session, quick)), [0, 1, 0]);
}

#[test]
fn an_algorithm_that_is_about_load_runs_fast_enough_to_show_it() {
    let mut session = playground("retry-storm");
    run_for(&mut session, 11);
    assert!(now(&session) >= Time(SECOND), "{}", now(&session));
}
