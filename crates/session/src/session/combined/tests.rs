//! Tests of what the run page shows around its picture: the heading, popovers, pins, and parameters.

use crate::catalog::listing::listed_scenario;
use crate::scene::run_view::options::Screen;
use crate::scene::words::narration::narration;
use crate::session::combined::heading::question_heading;

use crate::catalog;
use crate::faults::Fault;
use crate::model::ProcessId;
use crate::player::message::{
    ActMessage, LensMessage, PinMessage, PlaybackMessage, QuestionMessage, RunMessage, SelectionMessage,
};
use crate::player::run_page::footer::stops::story_milestones;
use crate::player::run_page::heading::lines::{Heading, split_explanation};
use crate::player::run_page::heading::narration::{is_violated_at, watched_text_at};
use crate::player::run_page::heading::parameters::parameters_text;
use crate::player::run_page::picture::spoken_state::spoken_state;
use crate::question::{GivenAnswer, QuestionRef};
use crate::scene::input::scene_input::Selection;
use crate::scene::run_view::options::Picture;
use crate::session::combined::picture::run_options;
use crate::session::combined::popover::{Entry, Popover, popover};
use crate::session::message::Input;
use crate::session::{ExerciseView, LessonMessage, Session};
use crate::sim::Action;

const B: ProcessId = ProcessId(1);

fn narrated() -> Session {
    let mut session = Session::landing();
    session.handle(QuestionMessage::ShowTools(false));
    session
}

pub(super) fn watch(algorithm: &str, scenario: &str, step: u32) -> Session {
    let mut session = narrated();
    session.handle(RunMessage::Load { algorithm: algorithm.to_owned(), scenario: Some(scenario.to_owned()) });
    session.handle(PlaybackMessage::Seek(step));
    session
}

/// Opens a scenario as Explore does, with the question at this index if there is one.
fn open(algorithm: &str, scenario: &str, index: u16) -> Session {
    let mut session = narrated();
    let (algorithm, scenario) = (Some(algorithm.to_owned()), scenario.to_owned());
    session.handle(QuestionMessage::Open(QuestionRef { algorithm, scenario, index }));
    session
}

fn heading(session: &Session) -> Heading {
    match session.visible().question_view() {
        Some(question) => question_heading(session, &question),
        None => Heading::of_run(session, &session.watch_view().expect("the run has no question")),
    }
}

fn inspect(session: &mut Session, selection: Selection) -> Popover {
    session.handle(SelectionMessage::Select(selection));
    popover(session).expect("the selection has a popover")
}

fn entry<'a>(popover: &'a Popover, name: &str) -> &'a Entry {
    let mut entries = popover.sections.iter().flat_map(|section| &section.entries);
    entries.find(|entry| entry.id == name).unwrap_or_else(|| panic!("{name} is missing from {popover:?}"))
}

fn action_names(popover: &Popover) -> Vec<&str> {
    popover.actions.iter().flatten().map(|choice| choice.name.as_str()).collect()
}

#[test]
fn after_a_turn_the_heading_says_what_changed_and_what_came_of_it() {
    let mut session = open("raft", "two-crowns", 0);
    for message in [QuestionMessage::Answer(GivenAnswer::Choice(0)), QuestionMessage::Turn] {
        session.handle(message);
        session.handle(QuestionMessage::Arrive);
    }
    let turned = heading(&session);
    assert!(turned.title.iter().any(|part| part.starts_with("What changed: Crash C.")), "{turned:?}");
    assert!(turned.spoken().starts_with("D’s write reaches only two servers"), "{turned:?}");
}

#[test]
fn a_verdict_says_whether_the_answer_was_correct() {
    for (answer, verdict) in [(0, "Not quite."), (2, "Correct.")] {
        let mut session = open("two-phase-commit", "both-voted-yes", 0);
        let question = session.question_view().expect("it asks");
        let open = heading(&session);
        assert_eq!((open.verdict, &open.headline, &open.detail), (None, &question.ask, &question.situation));
        assert!(!open.title.contains(&session.run.title), "the scenario's title could give the answer away");
        session.handle(QuestionMessage::Answer(GivenAnswer::Choice(answer)));
        session.handle(QuestionMessage::Arrive);
        let consequence = session.question_view().and_then(|question| question.consequence).expect("it is settled");
        let told = heading(&session);
        assert!(told.spoken().starts_with(&format!("{verdict} {consequence}")), "{told:?}");
        assert!(told.title.contains(&question.ask));
    }
}

#[test]
fn the_ending_of_a_story_keeps_the_narration_of_its_step() {
    let all = catalog::ALL.iter().flat_map(|entry| (entry.scenarios)().into_iter().map(|it| (entry.card.id, it.id)));
    let is_unannotated = |(algorithm, scenario): &(&str, &str)| {
        let listed = listed_scenario(algorithm, scenario).unwrap();
        !listed.declared.opens_as_charts && listed.declared.annotation_at(listed.ends_at()).is_none()
    };
    let unannotated: Vec<_> = all.filter(is_unannotated).collect();
    assert!(!unannotated.is_empty());
    for (algorithm, scenario) in unannotated {
        let story = crate::explore::story(algorithm, scenario).expect("it has a story");
        let session = watch(algorithm, scenario, story.ends_at);
        let (text, step) = (heading(&session).spoken(), narration(session.recording(), story.ends_at));
        for part in [story.ending, &step.headline, &step.reason] {
            assert!(text.contains(part), "{algorithm}: “{text}” lacks “{part}”");
        }
    }
}

#[test]
fn every_annotation_is_told_at_its_step_and_keeps_the_verdict() {
    let mut wrong = Vec::new();
    for entry in catalog::ALL {
        for scenario in (entry.scenarios)() {
            let annotations = &listed_scenario(entry.card.id, scenario.id).unwrap().declared.annotations;
            let mut session = watch(entry.card.id, scenario.id, 0);
            for annotation in annotations {
                session.handle(PlaybackMessage::Seek(annotation.event));
                let text = <[String; 2]>::from(watched_text_at(&session, annotation.event)).join(" ");
                let (first, rest) = split_explanation(&annotation.text, false);
                let has_verdict = text.contains("violate") || !is_violated_at(&session, annotation.event);
                if !(text.contains(&first) && text.contains(&rest) && has_verdict) {
                    wrong.push(format!("{}/{} at {}", entry.card.id, scenario.id, annotation.event));
                }
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
fn an_annotation_is_left_out_where_it_could_be_wrong_or_give_something_away() {
    let (algorithm, scenario, step) = ("remote-call", "no-memory", 6);
    let text = listed_scenario(algorithm, scenario).unwrap().declared.annotation_at(step).unwrap();
    let (text, _) = &split_explanation(text, false);
    assert!(heading(&watch(algorithm, scenario, step)).spoken().contains(text));
    let changes: [(u32, Input); 3] = [
        (step, QuestionMessage::HideFuture.into()),
        (step, LensMessage::SeeAs(Some(B)).into()),
        (step - 1, ActMessage::Action(Action::Fault(Fault::Crash { process: B })).into()),
    ];
    for (at, change) in changes {
        let mut session = watch(algorithm, scenario, at);
        session.handle(change);
        assert!(!heading(&session).spoken().contains(text));
        // Slides read the run itself, and not its visible copy.
        let (headline, detail) = watched_text_at(&session, step);
        assert!(!headline.contains(text) && !detail.contains(text));
    }
}

#[test]
fn during_playback_the_text_stays_at_the_latest_key_step() {
    let mut session = watch("raft", "deposed-leader", 0);
    let stops = story_milestones(&session);
    let mut expected = heading(&session).headline;
    session.handle(PlaybackMessage::TogglePlay);
    for event in 1..stops[stops.len() - 1] {
        session.handle(PlaybackMessage::Tick(1));
        if stops.contains(&event) {
            expected = watched_text_at(&session, event).0;
        }
        let is_resting = heading(&session).is_resting;
        assert_eq!((&heading(&session).headline, is_resting), (&expected, !stops.contains(&event)), "step {event}");
    }
}

#[test]
fn playback_stops_at_each_phase_of_paxos_once() {
    let first = (catalog::find("paxos").expect("it ships").scenarios)().remove(0);
    let stops = crate::player::run_page::footer::stops::timeline(&watch("paxos", first.id, 0));
    let labels: Vec<&str> = stops.iter().map(|stop| stop.label.as_str()).collect();
    assert!(labels.len() >= 4 && labels[0] == "Start", "{labels:?}");
    assert!(labels.iter().enumerate().all(|(index, label)| !labels[..index].contains(label)), "{labels:?}");
}

#[test]
fn a_scenario_with_a_long_setup_opens_after_it_but_a_link_opens_at_its_own_step() {
    let mut session = open("raft", "figure-7", 99);
    let start = session.recording().algorithm().view_spec().scenario("figure-7").starts_at;
    assert!(start > 0);
    assert_eq!((session.playback.event, &story_milestones(&session)[..2]), (start, &[0, start][..]));
    assert!(
        crate::explore::story("raft", "figure-7")
            .expect("it has one")
            .situation
            .starts_with(&heading(&session).headline)
    );
    for step in [0, 3] {
        session.handle(PlaybackMessage::Seek(step));
        let mut friend = narrated();
        friend.handle(RunMessage::Open(session.fragment()));
        assert_eq!((friend.run.title.as_str(), friend.playback.event), (session.run.title.as_str(), step));
    }
}

#[test]
fn a_message_shows_its_fields_and_leads_back_to_when_it_could_be_changed() {
    let mut session = watch("raft", "cold-start", 1);
    let message = Selection::Message(session.recording().row(1).expect("it is recorded").first_sent);
    let in_flight = inspect(&mut session, message);
    assert_eq!(in_flight.title, "RequestVote");
    assert!(in_flight.status.starts_with("From B to A · in flight, due in "), "{}", in_flight.status);
    let term = entry(&in_flight, "term");
    assert!(term.value.to_string() == "1" && !term.meaning.is_empty(), "{term:?}");
    assert!(action_names(&in_flight).contains(&"Drop"));

    session.handle(PlaybackMessage::Seek(17));
    let arrived = inspect(&mut session, message);
    assert_eq!((&arrived.sections, action_names(&arrived)), (&in_flight.sections, vec!["Delay", "Drop"]));
    session.handle(arrived.actions[0][1].message.clone());
    let dropped = inspect(&mut session, message);
    assert_eq!((dropped.status.as_str(), action_names(&dropped)), ("From B to A · dropped", Vec::new()));

    session.handle(PlaybackMessage::Start);
    assert_eq!(popover(&session), None, "the message hasn't been sent yet");
}

#[test]
fn during_a_question_popovers_have_contents_but_no_actions_and_no_future() {
    let mut session = open("paxos", "two-proposers", 0);
    let process = inspect(&mut session, Selection::Process(B));
    assert!(!process.sections.is_empty() && process.actions.is_empty(), "{process:?}");
    let stop = session.playback.event;
    let is_in_flight =
        |serial: &u32| session.recording().message(*serial).is_some_and(|row| row.sent <= stop && row.ended > stop);
    let serial = (0..100).find(is_in_flight).expect("a message is in flight");
    let message = inspect(&mut session, Selection::Message(serial));
    assert!(message.status.ends_with("in flight") && message.actions.is_empty(), "{message:?}");
    assert!(!message.sections[0].entries.is_empty());
}

#[test]
fn a_pinned_variable_becomes_a_column_in_every_view_of_the_run() {
    let mut session = watch("raft", "cold-start", 7);
    let has_column =
        |session: &Session, name: &str| spoken_state(session).columns.iter().any(|column| column.column.name == name);
    let before = inspect(&mut session, Selection::Process(B));
    assert_eq!(before.sections[0].heading, "On disk");
    let mut entries = before.sections.iter().flat_map(|section| &section.entries);
    let variable = entries.find(|entry| entry.is_pinned == Some(false)).expect("some variable isn't a column").id;
    assert!(!has_column(&session, variable));
    session.handle(PinMessage::Column(variable));
    assert!(has_column(&session, variable));
    assert_eq!(entry(&inspect(&mut session, Selection::Process(B)), variable).is_pinned, Some(true));
    session.handle(LensMessage::SeeAs(Some(B)));
    assert!(has_column(&session, variable));
    session.handle(PinMessage::Column(variable));
    assert!(!has_column(&session, variable));
}

#[test]
fn a_run_opens_with_its_own_picture_until_the_user_chooses_one() {
    assert_eq!(watch("chord", "ten-nodes", 1).picture(), Picture::Network);
    assert_eq!(watch("rumor-mongering", "residue", 1).picture(), Picture::Network);
    let mut session = watch("raft", "cold-start", 7);
    assert_eq!(session.picture(), Picture::Timeline);
    session.handle(PinMessage::Picture(Picture::Network));
    let frame = crate::player::run_page::picture::export::film_frame(&session, &session.view.picture, 7.0);
    assert!(frame.hits.iter().any(|hit| hit.label == "The link between A and B."), "a video shows it too");
    session.handle(RunMessage::Load { algorithm: "raft".to_owned(), scenario: Some("two-crowns".to_owned()) });
    assert_eq!(session.picture(), Picture::Network);
    session.handle(RunMessage::Load { algorithm: "paxos".to_owned(), scenario: None });
    assert_eq!(session.picture(), Picture::Timeline);
    assert!(session.has_picture_switch() && !open("two-phase-commit", "both-voted-yes", 0).has_picture_switch());
}

#[test]
fn a_link_keeps_its_pinned_columns() {
    let mut session = watch("raft", "cold-start", 7);
    session.handle(PinMessage::Column("log"));
    let mut opened = narrated();
    opened.handle(crate::session::address::open_message(session.fragment_to_share()));
    assert_eq!(opened.pins.columns, ["log"]);
    assert_eq!(opened.fragment(), session.fragment());
}

#[test]
fn once_a_question_is_answered_a_message_can_be_dropped() {
    let mut session = open("paxos", "no-backoff", 0);
    session.handle(QuestionMessage::Arrive);
    let stop = session.playback.event;
    session.handle(QuestionMessage::Answer(GivenAnswer::Choice(2)));
    session.handle(QuestionMessage::Arrive);
    assert_eq!(session.playback.event, stop + 25, "the answer shows each proposer being preempted, and no more");
    session.handle(PlaybackMessage::Seek(stop));
    let serial = session.world().serials() - 1;
    let popover = inspect(&mut session, Selection::Message(serial));
    let drop = popover.actions.iter().flatten().find(|choice| choice.name == "Drop").expect("it can be dropped");
    session.handle(drop.message.clone());
    assert_eq!(heading(&session).headline, "A’s PREPARE message to C is lost.");
}

#[test]
fn a_lane_can_be_pinned_only_where_lanes_are_scarce() {
    assert_eq!(inspect(&mut watch("raft", "cold-start", 7), Selection::Process(B)).lane, None);
    let (mut session, process) = (watch("rumor-mongering", "residue", 3), ProcessId(30));
    assert_eq!(inspect(&mut session, Selection::Process(process)).lane, Some((process, false)));
    session.handle(PinMessage::Lane(process));
    assert_eq!(run_options(&session, Screen::Laptop).pinned_lanes, [process]);
    assert!(spoken_state(&session).rows.iter().any(|row| row.process == process));
}

#[test]
fn another_value_reruns_the_scenario_and_changes_its_title_and_its_note() {
    let mut session = watch("dynamo-quorum", "read-repair", 5);
    let note = |session: &Session| session.recording().algorithm().settings_note(session.recording().plan());
    let note_before = note(&session);
    assert_eq!(parameters_text(&session), "N = 3, R = 2, W = 2");
    session.handle(RunMessage::Configure(crate::player::message::SetupMessage::Parameter("read-quorum".to_owned(), 1)));
    assert_eq!((parameters_text(&session).as_str(), session.playback.event), ("N = 3, R = 1, W = 2", 5));
    assert_ne!(note(&session), note_before);

    let timeout = parameters_text(&watch("bully", "short-timeout", 1));
    assert!(timeout.starts_with("T = ") && timeout.ends_with(" ms"), "{timeout}");
}

#[test]
fn every_parameter_that_an_algorithm_wants_to_show_is_in_the_title() {
    for entry in catalog::ALL.iter() {
        for shipped in (entry.scenarios)() {
            let (id, mut session) = (shipped.id, Session::with_plan(entry, shipped.plan.clone(), 1, 0));
            let spec = session.recording().algorithm().view_spec();
            let declared = spec.scenario(id).parameters.unwrap_or(spec.parameters);
            session.run.shipped = Some(shipped);
            assert_eq!(parameters_text(&session).matches(" = ").count(), declared.len(), "{} {id}", entry.card.id);
        }
    }
}

#[test]
fn the_moves_of_a_lesson_tell_messages_apart_and_are_in_their_popovers() {
    let mut checked = 0;
    for lesson in narrated().workspace.learning.lessons().iter().filter(|lesson| lesson.id.contains("paxos")) {
        for beat in 0..lesson.beats.len() as u16 {
            let mut session = narrated();
            session.handle(LessonMessage::OpenAt(lesson.id.clone(), beat));
            let Some(ExerciseView::Act { groups, .. }) = session.beat_view().map(|beat| beat.exercise) else {
                continue;
            };
            for group in groups {
                let labels: Vec<&String> = group.acts.iter().map(|(label, _)| label).collect();
                assert!(labels.iter().enumerate().all(|(index, label)| !labels[..index].contains(label)), "{labels:?}");
                for (label, action) in &group.acts {
                    let Action::Fault(Fault::Delay { message, .. }) = action else { continue };
                    assert!(!label.contains("PREPARE") || label.contains("PREPARE ("), "{label} lacks its ballot");
                    let serial = session.world().message(*message).expect("it is in flight").serial;
                    assert!(
                        action_names(&inspect(&mut session, Selection::Message(serial))).contains(&"Delay by 100 ms")
                    );
                    checked += 1;
                }
            }
        }
    }
    assert!(checked > 0);
}

#[test]
fn a_change_of_the_past_needs_no_notice_because_the_page_shows_it() {
    for (algorithm, scenario, event) in [("paxos", "two-proposers", 7), ("raft", "cold-start", 5)] {
        let mut session = watch(algorithm, scenario, event);
        session.handle(ActMessage::Action(Action::Fault(Fault::Crash { process: B })));
        assert!(session.watch_view().is_some_and(|view| view.original.is_some()), "{algorithm}");
        assert_eq!(session.feedback.notice.as_ref().map(|notice| &notice.text), None);
    }
}

#[test]
fn a_process_that_crashes_right_after_a_write_shows_what_it_wrote() {
    let mut session = watch("remote-call", "server-crash", 3);
    session.handle(PinMessage::Picture(Picture::Network));
    let picture = format!(
        "{:?}",
        session.calm_figure(&crate::player::run_page::panels::export::ExportOptions {
            words: false,
            ..Default::default()
        })
    );
    assert!(session.world().role(ProcessId(0)).is_none(), "A is down");
    assert!(picture.contains("\"20") && !picture.contains("not yet"), "{picture}");
}

#[test]
fn an_algorithm_without_a_state_picture_keeps_its_timeline() {
    for (algorithm, expected) in [("maekawa", Picture::State), ("lamport-clock", Picture::Timeline)] {
        let mut session = narrated();
        session.handle(RunMessage::Load { algorithm: algorithm.to_owned(), scenario: None });
        session.handle(PinMessage::Picture(Picture::State));
        assert_eq!(session.picture(), expected, "{algorithm}");
        let is_refused = session.feedback.notice.as_ref().is_some_and(|notice| notice.bad);
        assert_eq!(is_refused, expected != Picture::State, "{algorithm}");
    }
}

#[test]
fn the_headline_says_which_way_a_clock_was_moved() {
    let mut session = watch("raft", "cold-start", 7);
    for (micros, expected) in [(50_000, "B’s clock jumps 50 ms forward."), (-20_000, "B’s clock jumps 20 ms back.")]
    {
        session.handle(ActMessage::Action(Action::Fault(Fault::StepClock { process: B, micros })));
        assert_eq!(heading(&session).headline, expected);
    }
}
