//! Text slides, experiments, and playgrounds in a lecture of one's own.

use crate::lesson::{Lecture, LectureItem};
use crate::session::combined::speaker::SpeakerNotes;
use crate::session::lecture::choices::slide_choices;
use crate::session::lecture::view::kind_name;
use crate::session::message::{Input, LectureId, LectureMessage, PlayMessage, PresentMessage, SpeakerMessage};
use crate::session::run_page::playground::experiment::scripted;
use crate::session::{RunMessage, Session};

fn send(session: &mut Session, message: SpeakerMessage) {
    session.handle(Input::Speaker(message));
}

fn slide_number(session: &Session) -> usize {
    session.workspace.lectures.lecture_progress().unwrap().0
}

#[test]
fn a_text_slide_is_written_shared_restored_and_presented() {
    let mut session = Session::landing();
    send(&mut session, SpeakerMessage::AddText { is_new_lecture: true });
    send(&mut session, SpeakerMessage::AddText { is_new_lecture: false });
    let body = "- Terms & votes\n- #draw=A -> B";
    send(&mut session, SpeakerMessage::SetText { index: 1, title: "Agenda".to_owned(), body: body.to_owned() });
    session.update(LectureMessage::MoveStep(1, -1));
    session.update(LectureMessage::RemoveStep(0));
    send(&mut session, SpeakerMessage::RestoreStep);
    let view = session.lecture_view().unwrap();
    assert_eq!(view.step_titles, ["Agenda", "Empty text slide"]);

    // The released types carry it too.
    assert_eq!(Lecture::read_all(&session.workspace.lectures.own_to_json()), std::slice::from_ref(&view.lecture));
    for text in [view.link.unwrap(), view.lecture.to_json()] {
        let mut other = Session::landing();
        other.update(RunMessage::Open(text));
        other.update(LectureMessage::Present(LectureId::Own(0)));
        other.update(PresentMessage::On);
        assert_eq!(other.workspace.lectures.lecture_text(), Some(("Agenda", body)));
        assert!(SpeakerNotes::of(&other).sections.contains(&("On the slide", body.to_owned())));
        other.update(PresentMessage::On);
        assert_eq!(slide_number(&other), 2);
    }
}

#[test]
fn an_experiment_plays_from_its_start_and_the_remote_stops_at_its_turning_points() {
    let mut session = Session::landing();
    session.handle(Input::Play(PlayMessage::Open(Some("raft".to_owned()))));
    session.update(LectureMessage::AddShown);
    session.handle(Input::Play(PlayMessage::Open(Some("raft".to_owned()))));
    session.handle(Input::Play(PlayMessage::Try(Some(1))));
    session.run_clock(5_000_000);
    session.update(LectureMessage::AddShown);
    send(&mut session, SpeakerMessage::AddSlide(LectureItem::of_text("The end", "")));
    send(&mut session, SpeakerMessage::RenameStep(1, "Watch B".to_owned()));
    let view = session.lecture_view().unwrap();
    assert_eq!(view.step_titles[0], "Raft: Playground");
    assert_eq!(
        view.lecture.steps.iter().map(|step| kind_name(&step.show)).collect::<Vec<_>>(),
        ["Playground", "Experiment", "Text"]
    );
    assert_eq!(view.lecture.steps[1].show, slide_choices("raft", &session.view.questions)[0].slides[1].1);

    send(&mut session, SpeakerMessage::PresentFrom(LectureId::Own(0), 1));
    let experiment = scripted(&session).expect("it is shown").clone();
    assert_eq!((experiment.index, session.playback.event), (1, experiment.starts_at));
    assert!(session.playback.playing);
    assert_eq!(session.workspace.lectures.band_title(), Some("Watch B"));
    let mut stops = Vec::new();
    while slide_number(&session) == 2 && stops.len() < 20 {
        stops.push(session.playback.event);
        session.update(PresentMessage::On);
    }
    assert!(stops.len() > 2 && stops.last() == Some(&experiment.ends_at), "{stops:?}");

    // Coming back plays it again, and leaving it stops the clock.
    session.update(PresentMessage::Back);
    assert!(session.playback.playing && session.playback.event == experiment.starts_at);
    send(&mut session, SpeakerMessage::NextStep);
    assert!(!session.playback.playing);
}

#[test]
fn an_experiment_of_ones_own_program_travels_with_the_lecture() {
    let program = r#"language 2
on request greet:
    send HELLO to others

on HELLO from sender:
    pass

scenario lost "A greeting is lost":
    ending "B never hears from A."
    1 ms greet at A; 2 ms drop A->B #1

playground:
    try "Lose it": lost
"#;
    let mut session = Session::landing();
    session.update(RunMessage::Open(program.to_owned()));
    session.handle(Input::Play(PlayMessage::Open(None)));
    session.handle(Input::Play(PlayMessage::Try(Some(0))));
    assert!(scripted(&session).is_some(), "{:?}", session.feedback.notice);
    session.update(LectureMessage::AddShown);
    let mut other = Session::landing();
    other.update(RunMessage::Open(session.lecture_view().unwrap().link.unwrap()));
    send(&mut other, SpeakerMessage::PresentFrom(LectureId::Own(0), 0));
    assert_eq!(scripted(&other).map(|experiment| experiment.scenario.ending.as_str()), Some("B never hears from A."));
    assert!(other.playback.playing);
}
