//! After a move, the headline says what that move did, and every claim in it is true of the run on screen.

use std::collections::BTreeSet;

use orrery_document::explore::story;
use orrery_player::player::PlayerInput;
use orrery_player::player::message::{
    ActMessage, PlaybackMessage, QuestionMessage, RunMessage, SelectionMessage, SetupMessage,
};
use orrery_player::player::run_page::footer::stops::story_milestones;
use orrery_player::player::run_page::menus::choices::MenuChoice;
use orrery_player::player::run_page::menus::selection::selection_menu;
use orrery_scene::scene::input::scene_input::Selection;
use orrery_scene::scene::run_view::news::outcome::outcome_of_move;
use orrery_scene::scene::run_view::outline::{ColumnChoice, Outline};
use orrery_scene::scene::words::sentence::capital;
use orrery_scene::scene::words::telling::narrate;
use orrery_session::session::{Input, Session};
use orrery_sim::faults::Fault;
use orrery_sim::model::{ProcessId, RoleStyle};
use orrery_sim::sim::{Action, DeliveryStatus, LivenessProgress, ProcessStatus, Step, World};

use super::predictions::{achieved_at, prediction};
use crate::support::sessions::open;
use crate::support::{Dice, plays_all, sample};

/// Phrases that say nothing, or that speak of a time beyond the run on screen.
const EMPTY_PHRASES: [&str; 6] = ["In the end", "different state", "nothing changed", "true after", "  ", ".."];

fn property_names(world: &World, is_wanted: impl Fn(u8) -> bool) -> Vec<String> {
    let properties = (0..).zip(world.algorithm().properties());
    properties.filter(|(index, _)| is_wanted(*index)).map(|(_, info)| capital(info.name)).collect()
}

/// The kind of a headline at the current step, and whether it is true. A sentence of an unknown kind counts as false.
fn judge(headline: &str, session: &Session, moved: u32) -> (&'static str, bool) {
    let (recording, event, world) = (session.recording(), session.playback.event, session.world());
    let all = || ProcessId::all(world.plan().processes);
    let says = |words: &str| headline.contains(words);
    let subject =
        all().find(|it| [" ", "’s "].iter().any(|end| headline.starts_with(&format!("{}{end}", world.names().of(it)))));
    let leaders: Vec<ProcessId> = all().filter(|process| world.style(*process) == RoleStyle::Leader).collect();
    let is_up = |process: ProcessId| world.host(process).is_some_and(|host| host.status() == ProcessStatus::Up);
    let reaches = |from, to| from == to || is_up(to) && !world.is_cut(to, from);
    let reached = subject.map(|from| all().filter(|to| reaches(from, *to)).count());
    let sent = || recording.sent_between(moved, event).filter_map(|serial| recording.message(serial));
    let is_reason = |index| {
        matches!(world.progress(index), Some(LivenessProgress::NotYet(why) | LivenessProgress::Blocked(why))
            if headline.starts_with(&capital(&why)))
    };
    let comes_true = || prediction(headline, &world).is_some_and(|claim| achieved_at(&world, claim).is_none());
    if (moved..=event).any(|step| headline == narrate(recording, step)) {
        ("step", true)
    } else if !property_names(&world, is_reason).is_empty() {
        ("stuck", true)
    } else if headline.starts_with("The run is stuck") {
        let is_unreached = |index| world.progress(index).is_some_and(|it| it != LivenessProgress::Reached);
        ("property", world.next_event_time().is_none() && !property_names(&world, is_unreached).is_empty())
    } else if let Some((count, _)) = headline.split_once(" messages are waiting for ") {
        let is_paused = |to: ProcessId| {
            says(&format!(" {}, ", world.names().of(to)))
                && world.host(to).is_some_and(|it| it.status() == ProcessStatus::Paused)
        };
        let on_the_way = world.pending().iter().filter(|pending| is_paused(pending.process())).count();
        ("backlog", count.parse().is_ok_and(|count: usize| count <= on_the_way))
    } else if let Some((_, counts)) = headline.split_once("because it can reach only ") {
        let numbers: Vec<usize> = counts.split(' ').filter_map(|word| word.parse().ok()).collect();
        let others = all().count() - numbers[1];
        ("quorum", comes_true() && reached.is_some_and(|reached| (numbers[0]..=numbers[0] + others).contains(&reached)))
    } else if says(" can’t ") && says(", because ") {
        ("everyone", comes_true() && reached.is_some_and(|reached| reached < all().count()))
    } else if says(" restarts with an empty disk") {
        ("disk", matches!(recording.act(moved), Some(Action::Fault(Fault::NewDisk { .. }))))
    } else if says(" restarts ") {
        let restart = subject.map(|process| Action::Fault(Fault::Recover { process }));
        let has_restarted = recording.acts(moved, event).iter().any(|(_, action)| Some(action) == restart.as_ref());
        let implies_disk = says(" disk") || says(" in-memory state");
        ("restart", has_restarted && subject.is_some_and(|it| world.algorithm().uses_storage(it) == implies_disk))
    } else if says(" overwritten.") {
        ("overwritten", (moved..=event).any(|step| recording.row(step).is_some_and(|row| row.badge > 0)))
    } else if says(" lost because the link") || says(" lost on the way") || says(" never sent") {
        let is_cut = says("link");
        let is_lost = |fate| fate != DeliveryStatus::Delivered && (fate == DeliveryStatus::Cut) == is_cut;
        ("lost", sent().any(|it| Some(it.id.from) == subject && it.ended == it.sent && is_lost(it.fate)))
    } else if says(" lies to ") {
        ("lie", sent().any(|message| Some(message.id.from) == subject && message.forged))
    } else if says(" hasn’t stepped down") {
        ("leader", leaders.len() == 2 && subject.is_some_and(|subject| leaders.contains(&subject)))
    } else if says(" is now the ") || says(" is still the ") || says(" has taken over from ") {
        ("leader", subject.is_some_and(|subject| leaders == [subject]))
    } else if headline.starts_with("There is no ") {
        ("leader", leaders.is_empty())
    } else {
        let indicated = |step| orrery_scene::scene::words::consequence::consequence(&recording.replayed(step));
        ("indication", (moved..=event).any(|step| indicated(step).as_deref() == Some(headline)))
    }
}

/// Whether the second line at the end of a changed run tells the truth about the properties.
fn is_true_of_properties(line: &str, world: &World) -> bool {
    let violated = property_names(world, |index| world.has_violated(index));
    let reached = property_names(world, |index| world.progress(index) == Some(LivenessProgress::Reached));
    let denies = |name: &String| ["never", "isn’t"].iter().any(|not| line.contains(&format!("“{name}” {not}")));
    violated.iter().any(|name| line.contains(&format!("“{name}” was violated"))) != violated.is_empty()
        && (violated.is_empty() || !line.contains("been violated"))
        && (!line.contains("never became true") || !world.clone().advance(&mut Step::default()))
        && !reached.iter().any(denies)
}

/// Whether every property of which a line says that it "is now true" has been reached.
fn is_true_of_success(line: &str, world: &World) -> bool {
    let reached = property_names(world, |index| world.progress(index) == Some(LivenessProgress::Reached));
    let mut claimed = line.split('“').filter_map(|rest| rest.split_once("” is now true"));
    claimed.all(|(name, _)| reached.contains(&capital(name)))
}

fn watch(algorithm: &str, scenario: &str) -> Session {
    let mut session = open(algorithm, scenario);
    session.handle(QuestionMessage::ShowTools(false));
    session.handle(PlaybackMessage::Start);
    session
}

/// The same run as the user's own, without a story to compare a move with. `what_ifs.rs` in the player tests stories.
fn watch_own_run(algorithm: &str, scenario: &str) -> Session {
    let mut session = watch(algorithm, scenario);
    session.player.run.shipped = None;
    session
}

fn headline(session: &Session) -> String {
    session.watch_view().expect("the run is watched").sentence
}

fn choices_for(session: &mut Session, selection: Selection) -> Vec<MenuChoice> {
    session.handle(SelectionMessage::Select(selection));
    selection_menu(session).into_iter().flat_map(|menu| menu.groups).flatten().collect()
}

/// One of the moves that are possible at this step. Each `sort` picks from other ones.
fn pick_move(session: &mut Session, sort: usize, dice: &mut Dice) -> Option<Input> {
    let process = ProcessId(dice.below(usize::from(session.recording().plan().processes)) as u16);
    let newest_message = session.world().serials().saturating_sub(1 + dice.below(2) as u32);
    let act = |action: Action| Input::from(ActMessage::Action(action));
    let mut choices = match sort {
        0 => choices_for(session, Selection::Process(process)),
        1 => choices_for(session, Selection::Message(newest_message)),
        2 => return Some(act(Action::Fault(Fault::Isolate { group: vec![process] }))),
        3 => return Some(act(Action::Fault(Fault::Crash { process }))),
        4 => {
            session.handle(act(Action::Fault(Fault::Crash { process })));
            return Some(act(Action::Fault(Fault::NewDisk { process })));
        }
        _ => {
            let requests: Vec<_> = session.world().requests().into_iter().filter(|it| it.refused.is_none()).collect();
            return dice.pick(&requests).map(|request| act(request.action.clone()));
        }
    };
    choices.retain(|choice| choice.refusal.is_none() && matches!(choice.message, PlayerInput::Act(_)));
    dice.pick(&choices).map(|choice| choice.message.clone().into())
}

fn change_and_play(session: &mut Session, change: impl Into<Input>) {
    session.handle(change);
    session.handle(PlaybackMessage::TogglePlay);
    while session.playback.playing {
        session.handle(PlaybackMessage::Tick(50));
    }
}

fn fault(session: &mut Session, fault: Fault) {
    session.handle(ActMessage::Action(Action::Fault(fault)));
}

/// The headline and the second line at the end of a changed run.
fn outcome(session: &Session) -> (String, String) {
    let moved = session.recording().decisions().last().expect("there was a move").after + 1;
    let outcome = outcome_of_move(session.recording(), moved, session.playback.event);
    assert_eq!(outcome.0, headline(session));
    outcome
}

/// Makes a move and plays to its outcome. Returns the kinds of the headlines on the way, and what is wrong with them.
fn check_move(session: &mut Session, change: Input) -> (Vec<&'static str>, Vec<String>) {
    let (mut kinds, mut mistakes, before) = (Vec::new(), Vec::new(), session.recording().decisions().to_vec());
    session.handle(change);
    let (moved, recording) = (session.playback.event, session.recording());
    if recording.decisions() == before || recording.decisions().last().is_none_or(|last| last.after + 1 != moved) {
        return (kinds, mistakes);
    }
    let end = *story_milestones(session).last().expect("every run has key events");
    let mut outline = Outline::of(session.recording(), &ColumnChoice::default(), moved);
    outline.cover(session.recording(), end.min(moved + 100), 0);
    for event in (moved..end).filter(|event| outline.news(*event).is_some()).take(4).chain([end]) {
        session.handle(PlaybackMessage::Seek(event));
        let (view, recording) = (session.watch_view().expect("the run is watched"), session.recording());
        if view.context_line.starts_with("Counterexample") || session.run.branch == 0 && moved == 1 {
            continue;
        }
        let (kind, is_true) = judge(&view.sentence, session, moved);
        let second_line = match event == end {
            true => outcome_of_move(recording, moved, end).1,
            false => outline.news(event).map(|news| news.reason.clone()).unwrap_or_default(),
        };
        let text = format!("{} | {} | {second_line}", view.context_line, view.sentence);
        println!("{} {}{kind}: {text}", session.card().id, if event == end { "END " } else { "" });
        let is_right = is_true
            && view.sentence.ends_with(['.', '”'])
            && !EMPTY_PHRASES.iter().any(|phrase| view.sentence.contains(phrase))
            && is_true_of_success(&second_line, &session.world())
            && (event < end || is_true_of_properties(&second_line, &session.world()));
        kinds.push(kind);
        mistakes.extend((!is_right).then(|| format!("{} at step {event}, {kind}: {text}", session.card().id)));
    }
    (kinds, mistakes)
}

#[test]
fn every_headline_after_a_move_is_true_and_about_that_move() {
    let (mut kinds, mut mistakes) = (BTreeSet::new(), Vec::new());
    for (index, (entry, scenario)) in (0..).zip(sample("verdicts", |scenario| scenario.plan.processes <= 12)) {
        let mut dice = Dice::new(index);
        for sort in 0..if plays_all() { 12 } else { 6 } {
            let mut session = watch_own_run(entry.card.id, scenario.id);
            let end = *story_milestones(&session).last().expect("every run has key events");
            session.handle(PlaybackMessage::Seek(1 + dice.below(end as usize) as u32));
            // Half of the moves are followed by a request, which may run into the fault.
            for sort in [sort % 6, 5].into_iter().take(1 + dice.below(2)) {
                let Some(change) = pick_move(&mut session, sort, &mut dice) else { continue };
                let (found, wrong) = check_move(&mut session, change);
                kinds.extend(found);
                mistakes.extend(wrong);
            }
        }
    }
    assert!(mistakes.is_empty(), "{}", mistakes.join("\n"));
    for kind in ["step", "stuck", "quorum", "everyone", "disk", "lost", "leader"] {
        assert!(kinds.contains(kind), "no headline of the kind “{kind}” was tested: {kinds:?}");
    }
}

#[test]
fn a_write_to_a_stale_leader_is_followed_until_it_is_overwritten() {
    let [a, b] = [0, 1].map(ProcessId);
    let write = |process, argument| ActMessage::Action(Action::Request { process, offer: 0, argument });
    let mut session = watch_own_run("raft", "cold-start");
    session.handle(PlaybackMessage::Seek(59));
    change_and_play(&mut session, ActMessage::Action(Action::Fault(Fault::Isolate { group: vec![a, b] })));
    assert!(headline(&session).ends_with(" is now a leader too, and B hasn’t stepped down."), "{}", headline(&session));
    let mut others = (2..5).map(ProcessId);
    let leader = others.find(|it| session.world().style(*it) == RoleStyle::Leader).expect("the majority has one");
    change_and_play(&mut session, write(b, 3));
    assert_eq!(headline(&session), "B can’t commit x=3, because it can reach only 2 of 5 servers.");
    change_and_play(&mut session, write(leader, 4));
    assert!(headline(&session).ends_with("commits x=4."), "{}", headline(&session));
    change_and_play(&mut session, ActMessage::Action(Action::Fault(Fault::HealAll)));
    assert_eq!(headline(&session), "B steps down, and x=3 is overwritten.");
}

#[test]
fn a_lost_disk_is_told_with_what_was_on_it() {
    let (mut session, process) = (watch_own_run("raft", "cold-start"), ProcessId(3));
    session.handle(PlaybackMessage::Seek(story("raft", "cold-start").expect("it has a story").ends_at));
    fault(&mut session, Fault::Crash { process });
    change_and_play(&mut session, ActMessage::Action(Action::Fault(Fault::NewDisk { process })));
    let (headline, second_line) = outcome(&session);
    assert_eq!(headline, "D restarts with an empty disk, having forgotten its vote for B.");
    assert!(second_line.contains("No safety property has been violated"), "{second_line}");
}

#[test]
fn a_client_that_reads_something_else_is_named() {
    let scenario = (orrery_atlas::catalog::find("sequential-consistency").expect("it ships").scenarios)()[0].id;
    let mut session = watch_own_run("sequential-consistency", scenario);
    session.handle(PlaybackMessage::Step(2));
    let sent = session.recording().sent_between(2, 2).filter_map(|serial| session.recording().message(serial));
    let message = sent.last().expect("the sequencer broadcasts the write").id;
    change_and_play(&mut session, ActMessage::Action(Action::Fault(Fault::Drop { message })));
    let (headline, second_line) = outcome(&session);
    assert_eq!(headline, "Replica 3 reads x = 0 from its own copy.");
    assert!(second_line.ends_with("Without your move: Replica 3 reads x = 1 from its own copy."), "{second_line}");
}

#[test]
fn nothing_about_the_changed_run_follows_the_sentence_about_the_original() {
    let mut session = watch_own_run("paxos", "two-proposers");
    session.handle(PlaybackMessage::Seek(7));
    let sent = session.recording().sent_between(7, 7).filter_map(|serial| session.recording().message(serial));
    let message = sent.last().expect("A promises").id;
    change_and_play(&mut session, ActMessage::Action(Action::Fault(Fault::Drop { message })));
    let (_, second_line) = outcome(&session);
    let (changed, original) = second_line.split_once("Without your move: ").expect("the outcome differs");
    assert!(changed.contains("The client at C got 2."), "{second_line}");
    assert!(original.ends_with("the value 1 is chosen."), "{second_line}");
}

#[test]
fn a_second_proposer_is_played_until_it_has_decided() {
    let scenarios = (orrery_atlas::catalog::find("paxos").expect("it ships").scenarios)();
    let scenario = scenarios.iter().find(|scenario| scenario.title.starts_with("One proposer")).expect("it ships");
    let mut session = watch_own_run("paxos", scenario.id);
    session.handle(PlaybackMessage::Step(5));
    let choices = choices_for(&mut session, Selection::Process(ProcessId(4)));
    let propose = choices.into_iter().find(|choice| choice.name.starts_with("Propose")).expect("E can propose");
    change_and_play(&mut session, propose.message);
    let world = session.world();
    let reached = property_names(&world, |index| world.progress(index) == Some(LivenessProgress::Reached));
    assert!(reached.contains(&"Every proposer decides".to_owned()), "{reached:?}");
    assert!(headline(&session).contains(" is chosen"), "{}", headline(&session));
}

#[test]
fn a_run_that_keeps_trying_is_not_said_to_fail_forever() {
    let mut session = watch_own_run("raft", "cold-start");
    session.handle(PlaybackMessage::Seek(1));
    for process in [0, 2].map(ProcessId) {
        fault(&mut session, Fault::Crash { process });
    }
    change_and_play(&mut session, ActMessage::Action(Action::Fault(Fault::Crash { process: ProcessId(3) })));
    let (headline, second_line) = outcome(&session);
    assert!(headline.ends_with(" can’t win the election, because it can reach only 2 of 5 servers."), "{headline}");
    assert!(second_line.ends_with("” isn’t true yet."), "{second_line}");
}

#[test]
fn the_ending_of_a_scenario_is_not_told_about_a_run_with_other_settings() {
    let story = story("raft", "cold-start").expect("it has a story");
    let mut session = watch("raft", "cold-start");
    let seed = session.recording().plan().seed;
    for (seed, is_told) in [(seed + 1, false), (seed, true)] {
        session.handle(RunMessage::Configure(SetupMessage::Seed(seed)));
        session.handle(PlaybackMessage::Seek(story.ends_at));
        assert_eq!(headline(&session) == story.ending, is_told, "seed {seed}");
    }
}
