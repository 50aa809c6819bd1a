//! What a process can know, and that nothing else is shown through its eyes.

use std::rc::Rc;

use super::run_page::{act, call, loaded, press, seek};
use crate::support::{Dice, entries};
use orrery_atlas::catalog::CatalogEntry;
use orrery_player::player::PlayerInput;
use orrery_player::player::events::event_filter::{EventFilter, event_list};
use orrery_player::player::interfere::fault_form::{fault_form_groups, target_field};
use orrery_player::player::message::{
    ActMessage, LensMessage, PlaybackMessage, RunMessage, SelectionMessage, ViewMessage,
};
use orrery_player::player::run_page::drawer::code::pseudocode;
use orrery_player::player::run_page::menus::inspector::inspector;
use orrery_player::player::run_page::menus::selection::selection_menu;
use orrery_player::player::run_page::picture::lens::{clock_text, last_heard, lens_sentence, lenses};
use orrery_player::player::setup::script::tracks;
use orrery_scene::scene::draw::display_list::{DisplayList, DrawItem};
use orrery_scene::scene::draw::theme::Theme;
use orrery_scene::scene::input::scene_input::Selection;
use orrery_scene::scene::input::time_scale::TimeAxis;
use orrery_session::session::outside::{picture, picture_on};
use orrery_session::session::{Input, Session, message_for_key};
use orrery_sim::faults::{Fault, When};
use orrery_sim::model::ProcessId;
use orrery_sim::sim::{Action, BuiltinScenario, DeliveryStatus, Plan, flags};
use orrery_sim::trace::{BranchTree, KnownRun, NEVER, Recording};

/// Larger systems are left out, and longer runs cut short: the past is searched for every process.
const LARGEST: u16 = 16;
const LONGEST: u32 = 260;

fn scenarios() -> impl Iterator<Item = (&'static CatalogEntry, BuiltinScenario)> {
    let of = |entry: &'static CatalogEntry| (entry.scenarios)().into_iter().map(move |shipped| (entry, shipped));
    entries().iter().flat_map(of).filter(|(_, shipped)| shipped.plan.processes <= LARGEST)
}

fn recorded(entry: &CatalogEntry, plan: &Plan, events: u32) -> Recording {
    let mut recording = Recording::new(entry.algorithm(plan), Rc::new(plan.clone()), Vec::new());
    recording.record_to(events.min(LONGEST));
    recording
}

/// A few moments of a run, the last one among them.
fn moments(recording: &Recording) -> impl Iterator<Item = u32> + use<> {
    let last = recording.last();
    [0, 1, last / 5, last / 2, 4 * last / 5, last].into_iter()
}

#[test]
fn no_message_takes_a_process_s_view_past_an_open_question() {
    for message in
        [PlaybackMessage::NextInteresting, PlaybackMessage::Step(9), PlaybackMessage::Newest, PlaybackMessage::Tick(50)]
    {
        let mut session = Session::landing();
        let question = orrery_document::question::QuestionRef::parse("two-phase-commit/both-voted-yes/1").unwrap();
        session.handle(orrery_player::player::message::QuestionMessage::Open(question));
        let limit = session.reveal_limit().unwrap();
        session.handle(LensMessage::SeeAs(Some(ProcessId(1))));
        session.handle(PlaybackMessage::Seek(2));
        session.handle(message.clone());
        assert!(session.playback.event <= limit, "{message:?}");
    }
}

#[test]
fn what_a_process_knows_is_its_causal_past_and_nothing_else() {
    let (mut events, mut hidden) = (0u64, 0u64);
    for (entry, shipped) in scenarios() {
        let whole = recorded(entry, &shipped.plan, shipped.events);
        for process in ProcessId::all(shipped.plan.processes) {
            let mut earlier: Option<KnownRun> = None;
            for moment in moments(&whole) {
                let name = format!("{} {}: {process} after {moment}", entry.card.id, shipped.id);
                let known = whole.knowledge_of(process, moment, earlier.as_ref()).expect("nothing was forgotten");
                let history = whole.causal_order();
                let own = *history.events_of(process).iter().rfind(|own| **own <= moment).expect("the start");
                let past = history.past(orrery_sim::causality::ProcessEvent { event: own, process });
                let counts = history.vector(&past);
                assert_eq!(known.events.last(), Some(&own), "{name}");
                let expected = (1..=own).filter(|event| {
                    history.point(*event).is_some_and(|point| history.number_in_lane(point) <= past.of(point.process))
                });
                let expected: Vec<u32> = [0].into_iter().chain(expected).collect();
                assert_eq!(known.events, expected, "{name}");
                events += u64::from(known.recording.last());
                hidden += u64::from(moment - known.recording.last());
                for other in ProcessId::all(shipped.plan.processes) {
                    let heard = known.viewpoint().last_heard(other);
                    assert_eq!(heard.map_or(0, |heard| heard.events), counts.of(other), "{name}: of {other}");
                    let Some(heard) = heard else { continue };
                    let at = known.events[heard.event as usize];
                    if whole.row(at).is_some_and(|row| row.has(flags::CRASHED)) {
                        continue;
                    }
                    let state = |recording: &Recording, event| {
                        let world = recording.world_at(event);
                        let state = world.host(other).and_then(|host| host.state.clone());
                        state.map(|state| state.digest())
                    };
                    let last = known.recording.last();
                    assert_eq!(state(&known.recording, last), state(&whole, at), "{name}: the state of {other}");
                }
                for (place, &event) in known.events.iter().enumerate().skip(1) {
                    let (told, row) = (known.recording.row(place as u32).unwrap(), whole.row(event).unwrap());
                    assert_eq!(
                        (told.at, told.kind, told.process, told.lamport),
                        (row.at, row.kind, row.process, row.lamport),
                        "{name}: event {event}"
                    );
                }
                for serial in 0..known.recording.messages() {
                    let row = known.recording.message(serial).unwrap();
                    assert!(!row.forged, "{name}: who lies is not known");
                    assert_eq!(row.ended == NEVER, row.fate == DeliveryStatus::InFlight, "{name}");
                    assert!(
                        matches!(
                            row.fate,
                            DeliveryStatus::InFlight | DeliveryStatus::Delivered | DeliveryStatus::Ignored
                        ),
                        "{name}: {:?}",
                        row.fate
                    );
                }
                // Built upon what was known before, or anew: the same.
                let anew = whole.knowledge_of(process, moment, None).expect("nothing was forgotten");
                assert_eq!(anew.recording.head().digest(), known.recording.head().digest(), "{name}");
                earlier = Some(known);
            }
        }
    }
    println!("{events} events known, {hidden} hidden");
    assert!(events > 50_000 && hidden > 20_000);
}

/// A session on this run, with the lens of this process at this event.
fn seen(entry: &'static CatalogEntry, recording: &Recording, process: ProcessId, event: u32) -> Session {
    let mut session = Session::from_branches(entry, BranchTree::new(recording.clone()), 0, event);
    session.handle(ViewMessage::ToggleCharts);
    session.handle(LensMessage::SeeAs(Some(process)));
    session
}

/// Everything that the interface shows and says through a lens.
struct Output {
    /// Each text, after the name of what says it.
    texts: Vec<(String, String)>,
    pictures: Vec<DisplayList>,
}

fn everything(session: &mut Session) -> Output {
    let mut texts = Vec::new();
    let mut pictures = Vec::new();
    let mut say = |name: &str, text: String| texts.push((name.to_owned(), text));
    let processes = session.recording().plan().processes;
    {
        let shown = session.visible();
        let views = [
            (TimeAxis::Step, "space-time", (1000.0, 420.0)),
            (TimeAxis::Logical, "space-time", (1000.0, 600.0)),
            (TimeAxis::Local, "space-time", (1000.0, 600.0)),
            (TimeAxis::Step, "arena", (1000.0, 290.0)),
            (TimeAxis::Step, "arena", (360.0, 360.0)),
        ];
        let views = views.map(|(axis, view, size)| {
            picture_on(Some(axis), shown, view, Theme::Light, size).expect("a view that there is")
        });
        let network = super::asked::network(&shown.scene_input(shown.playback.event as f32, None, 1.0), None);
        for list in views.into_iter().chain([network]) {
            let words = list.items.iter().filter_map(|item| match item {
                DrawItem::Text(text) => Some(text.text.to_string()),
                _ => None,
            });
            let words: Vec<String> = words.chain(list.hits.iter().map(|hit| hit.label.clone())).collect();
            say("words of a picture", words.join("\n"));
            pictures.push(list);
        }
        say("title", shown.run.title.clone());
        say("spoken", session.feedback.spoken.clone());
        say("notice", format!("{:?}", session.feedback.notice));
        say("events", format!("{:?}", event_list(shown, &EventFilter::default(), 80)));
        say("next up", format!("{:?}", shown.choices()));
        say("next up by number", format!("{:?}", session.choices()));
        say("properties", format!("{:?}", shown.property_views()));
        say("forks", format!("{:?}", shown.forks()));
        say("why", format!("{:?}", shown.violation_causes()));
        say("tracks", format!("{:?}", tracks(shown)));
        say("causality", format!("{:?}", shown.causality()));
        say("code", format!("{:?}", pseudocode(shown)));
        say("looks", format!("{:?} {:?} {:?}", lenses(shown), lens_sentence(shown), last_heard(shown)));
        say("clock", clock_text(shown));
        say("watched", format!("{:?}", session.watch_view()));
        say("faults", format!("{:?} {:?}", fault_form_groups(shown), target_field(shown)));
    }
    // What is looked into by hand: by the numbers of what is shown.
    let (events, messages) = (session.visible().recording().last(), session.visible().recording().messages());
    let processes = ProcessId::all(processes).map(Selection::Process);
    let chosen = processes
        .chain((0..=events).rev().take(6).map(Selection::Event))
        .chain((0..messages).rev().take(6).map(Selection::Message))
        .chain([Selection::Link(ProcessId(0), ProcessId(1))]);
    for selection in chosen {
        let meant = session.to_whole_run(SelectionMessage::Select(selection).into());
        session.handle(meant);
        let shown = session.visible();
        say(
            &format!("{selection:?}"),
            format!("{:?} {:?} {:?}", shown.selection.selection, inspector(shown), shown.causality()),
        );
        for key in ["x", "h", "w", "t"] {
            if let Some(Input::Player(PlayerInput::Act(ActMessage::Quick(verb)))) = message_for_key(key, false) {
                say(&format!("{selection:?} {key}"), format!("{:?}", shown.action_for(verb)));
            }
        }
    }
    session.handle(SelectionMessage::Select(Selection::Nothing));
    Output { texts, pictures }
}

/// What somebody does to the run, when, and whom it concerns.
fn misdeed(whole: &Recording, dice: &mut Dice) -> Option<(u32, Action, ProcessId)> {
    let event = dice.below(whole.last() as usize) as u32;
    let processes = usize::from(whole.plan().processes);
    let process = ProcessId(dice.below(processes) as u16);
    let other = ProcessId(((process.index() + 1) % processes) as u16);
    let world = whole.world_at(event);
    let flying = world.pending().iter().filter_map(|pending| match &pending.what {
        orrery_sim::sim::PendingEvent::Message(message) => Some(message.id),
        orrery_sim::sim::PendingEvent::Timer { .. } => None,
    });
    let flying: Vec<_> = flying.collect();
    let (fault, concerned) = match (dice.below(7), dice.pick(&flying).copied()) {
        (0, Some(message)) => (Fault::Drop { message }, message.to),
        (1, Some(message)) => (Fault::Hold { message }, message.to),
        (2, Some(message)) => (Fault::Duplicate { message }, message.to),
        (3, _) => (Fault::Pause { process }, process),
        (4, _) => (Fault::Cut { from: other, to: process, both: false }, process),
        (5, _) => (Fault::Omit { process, send: 0, receive: 500 }, process),
        _ => (Fault::Crash { process }, process),
    };
    Some((event, Action::Fault(fault), concerned))
}

/// How many of the first events of each process cannot have been touched by what concerns one of them after this event: those
/// that are in no future, in either run, of anything that is.
fn unreached(whole: &Recording, fork: &Recording, event: u32, concerned: ProcessId) -> Vec<u32> {
    let mut common = vec![u32::MAX; usize::from(whole.plan().processes)];
    common[concerned.index()] = whole.causal_order().frontier_at(event).of(concerned);
    loop {
        let before = common.clone();
        for history in [whole.causal_order(), fork.causal_order()] {
            let all = ProcessId::all(history.processes()).zip(common.clone());
            let first = |(process, count): (ProcessId, u32)| history.nth_of(process, count.checked_add(1)?);
            let reached = history.future_of(&all.filter_map(first).collect::<Vec<_>>());
            for (process, limit) in ProcessId::all(history.processes()).zip(&mut common) {
                if reached.of(process) < history.events_of(process).len() as u32 {
                    *limit = (*limit).min(reached.of(process));
                }
            }
        }
        if common == before {
            return common;
        }
    }
}

#[test]
fn what_is_shown_through_a_lens_depends_on_the_past_alone() {
    let (mut compared, mut different) = (0, 0);
    let mut dice = Dice::new(11);
    for (entry, shipped) in scenarios() {
        let mut plan = shipped.plan.clone();
        // A cue that waits for an event lets any process influence all.
        plan.script.retain(|cue| matches!(cue.when, When::At(_)));
        for round in 0..3 {
            if round > 0 {
                plan.seed = dice.next() >> 12;
            }
            let whole = recorded(entry, &plan, shipped.events);
            let Some((event, act, affected)) = misdeed(&whole, &mut dice) else { continue };
            let Ok(mut fork) = whole.fork(event, &act) else { continue };
            fork.record_to(whole.len());
            let common = unreached(&whole, &fork, event, affected);
            for process in ProcessId::all(plan.processes) {
                let lane = |recording: &Recording, nth: u32| {
                    recording.causal_order().events_of(process).get(nth as usize - 1).copied()
                };
                let until = whole.head().now().min(fork.head().now());
                let before = |recording: &Recording| {
                    let history = recording.causal_order();
                    let earlier = |event: &u32| recording.row(*event).is_some_and(|row| row.at < until);
                    history.events_of(process).partition_point(earlier) as u32
                };
                let nth = common[process.index()].min(before(&whole)).min(before(&fork)).max(1);
                let (Some(here), Some(there)) = (lane(&whole, nth), lane(&fork, nth)) else { continue };
                if here <= event {
                    continue;
                }
                let name = format!(
                    "{} {} round {round}: {process} after {here} and {there}, {act:?} at {event}",
                    entry.card.id, shipped.id
                );
                let one = everything(&mut seen(entry, &whole, process, here));
                let other = everything(&mut seen(entry, &fork, process, there));
                for ((what, one), (_, other)) in one.texts.iter().zip(&other.texts) {
                    assert_eq!(one, other, "{name}: {what}");
                }
                for (index, (one, other)) in one.pictures.iter().zip(&other.pictures).enumerate() {
                    assert_eq!(one, other, "{name}: picture {index}");
                }
                compared += 1;
                different += u32::from(whole.world_at(here).digest() != fork.world_at(there).digest());
            }
        }
    }
    println!("{compared} pairs of lenses compared, {different} of them over different worlds");
    assert!(compared > 150 && different > 100);
}

#[test]
fn what_was_never_heard_of_is_nowhere() {
    let mut planted = 0;
    for (entry, shipped) in scenarios() {
        let whole = recorded(entry, &shipped.plan, shipped.events.min(120));
        let Some(last) = ProcessId::all(shipped.plan.processes).last() else { continue };
        let requests = whole.head().requests();
        let asked = requests.iter().find_map(|choice| match choice.action {
            Action::Request { process, offer, .. } if process == last && choice.refused.is_none() => Some(offer),
            _ => None,
        });
        let Some(offer) = asked else { continue };
        let Some(range) = whole.algorithm().offers()[usize::from(offer)].argument else { continue };
        if range.max <= 100 {
            continue;
        }
        let cut_off = Action::Fault(Fault::Isolate { group: vec![last] });
        let Ok(mut alone) = whole.fork(whole.last(), &cut_off) else { continue };
        alone.record_to(alone.len() + 40);
        let words = |recording: &Recording, process: ProcessId| {
            let shown = everything(&mut seen(entry, recording, process, recording.last()));
            shown.texts.into_iter().map(|(_, text)| text).collect::<Vec<_>>().join("\n")
        };
        let usual: String = ProcessId::all(shipped.plan.processes).map(|process| words(&alone, process)).collect();
        // A number that is nowhere else.
        let unused = |argument: &u32| *argument > 100 && !usual.contains(&argument.to_string());
        let Some(argument) = (range.min..=range.max).rev().skip(3).find(unused) else { continue };
        let marker = argument.to_string();
        let Ok(mut asked) = alone.fork(alone.last(), &Action::Request { process: last, offer, argument }) else {
            continue;
        };
        asked.record_to(asked.len() + 40);
        let name = format!("{} {}", entry.card.id, shipped.id);
        assert!(words(&asked, last).contains(&marker), "{name}: who was asked knows {marker}");
        for process in ProcessId::all(shipped.plan.processes).filter(|process| *process != last) {
            assert!(!words(&asked, process).contains(&marker), "{name}: {process} cannot know {marker}");
            planted += 1;
        }
    }
    println!("{planted} lenses searched for what was planted");
    assert!(planted > 20);
}

#[test]
fn a_value_written_at_an_isolated_leader_is_in_no_other_view_whatever_key_is_pressed() {
    const PLANTED: &str = "877";
    let mut session = loaded("raft", "cold-start");
    session.record_to(120);
    seek(&mut session, 100);
    let leader = session.choices().into_iter().find_map(|row| match row.action {
        Action::Request { process, .. } if row.possible => Some(process),
        _ => None,
    });
    let leader = leader.expect("the leader accepts requests");
    let isolate = Action::Fault(Fault::Isolate { group: vec![leader] });
    call(&mut session, ActMessage::Action(isolate)).expect("it can be isolated");
    let write = format!(r#"{{"request": {{"process": {}, "offer": 0, "argument": {PLANTED}}}}}"#, leader.0);
    act(&mut session, &write).expect("it is still the leader");
    session.record_to(200);

    // Looking at everything changes the selection, which the next key needs.
    let leak = |session: &mut Session| {
        let selection = session.selection.selection;
        let menus = format!("{:?}", selection_menu(session.visible()));
        let mut texts = everything(session).texts;
        texts.push(("menus".to_owned(), menus));
        session.handle(SelectionMessage::Select(selection));
        texts.into_iter().find(|(_, text)| text.contains(PLANTED))
    };
    let moves = ["ArrowRight", "ArrowRight", "ArrowLeft", "End", "ArrowUp", "ArrowUp", "ArrowDown", "Escape"];
    let panels = ["e", "q", "m", "d", ".", "a", "s"].into_iter().flat_map(|key| [key, "Escape"]);
    for process in ProcessId::all(5).filter(|process| *process != leader) {
        session.handle(LensMessage::SeeAs(Some(process)));
        assert_eq!(leak(&mut session), None, "{process}");
        for key in moves.into_iter().chain(panels.clone()) {
            press(&mut session, &[key]);
            assert_eq!(leak(&mut session), None, "{process} after {key}");
        }
    }
    session.handle(LensMessage::SeeAs(Some(leader)));
    assert!(leak(&mut session).is_some(), "the leader knows what it wrote");
}

#[test]
fn a_lens_is_turned_by_a_key_and_kept_in_a_link() {
    let mut session = Session::landing();
    for _ in 0..12 {
        session.handle(PlaybackMessage::Step(1));
    }
    let event = session.playback.event;
    session.handle(SelectionMessage::Select(Selection::Process(ProcessId(1))));
    session.handle(message_for_key("E", true).expect("Shift and E"));
    assert_eq!((session.lens.process, session.playback.event), (Some(ProcessId(1)), event));
    assert!(session.visible().lens.viewpoint().is_some());
    assert!(session.visible().recording().last() < event, "something is hidden");
    let fragment = session.fragment();
    let mut opened = Session::landing();
    opened.handle(RunMessage::Open(fragment));
    assert_eq!((opened.lens.process, opened.playback.event), (Some(ProcessId(1)), event));
    assert!(opened.visible().lens.viewpoint().is_some(), "the opened run is shown through the lens");
    // A step is one of the process's own events.
    let known = session.visible().recording().causal_order().events_of(ProcessId(1)).len();
    session.handle(PlaybackMessage::Step(1));
    assert_eq!(session.visible().recording().causal_order().events_of(ProcessId(1)).len(), known + 1);
    assert_eq!(session.recording().row(session.playback.event).and_then(|row| row.at_process()), Some(ProcessId(1)));
    session.handle(PlaybackMessage::Step(-1));
    assert_eq!(session.visible().recording().causal_order().events_of(ProcessId(1)).len(), known);
    session.handle(LensMessage::Toggle);
    assert!(session.lens.process.is_none() && session.visible().lens.viewpoint().is_none());
}

#[test]
fn nothing_heard_is_said() {
    let session = {
        let mut session = Session::landing();
        session.handle(PlaybackMessage::Start);
        session.handle(LensMessage::SeeAs(Some(ProcessId(2))));
        session
    };
    assert_eq!(lens_sentence(session.visible()).as_deref(), Some("C hasn't received any messages yet."));
    let list = picture(session.visible(), "arena", Theme::Light, (900.0, 290.0)).expect("the arena");
    let blank =
        list.items.iter().filter(|item| matches!(item, DrawItem::Text(text) if text.text == "no contact yet")).count();
    assert_eq!(blank, usize::from(session.recording().plan().processes) - 1);
}
