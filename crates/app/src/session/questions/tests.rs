//! Tests of how far a new question plays on, and of its condition on the chosen value.

use crate::question::GivenAnswer;
use crate::session::message::Input;
use crate::session::questions::draft::draft_view;
use crate::session::{
    DraftField, DraftView, ExerciseMessage, PlaybackMessage, QuestionMessage, QuestionView, RunMessage, Session,
};

fn write(session: &mut Session, field: DraftField, text: &str) {
    session.handle(ExerciseMessage::Write(field, text.to_owned()));
}

fn form(session: &Session) -> DraftView {
    draft_view(session).expect("a question is being written")
}

/// A question after the promises of Paxos. Its first answer is right under the condition of this kind.
fn which_value(kind: &str) -> Session {
    let mut session = Session::landing();
    session.handle(RunMessage::Load { algorithm: "paxos".to_owned(), scenario: Some("one-proposer".to_owned()) });
    session.handle(PlaybackMessage::Seek(5));
    session.handle(ExerciseMessage::Begin);
    write(&mut session, DraftField::Ask, "Which value is chosen?");
    write(&mut session, DraftField::Answer(0), "7");
    write(&mut session, DraftField::Answer(1), "Another one");
    let kinds = form(&session).condition_kinds(session.names());
    assert!(kinds.len() <= 12, "{kinds:?}");
    let kind = kinds.iter().find(|known| known.name.starts_with(kind)).expect("it is offered");
    write(&mut session, DraftField::Claim(0), &kind.members[0].0.to_string());
    session
}

/// Keeps the question and answers it through its link. Returns the step at which the run stops.
fn answer(session: &mut Session) -> (u32, QuestionView) {
    session.handle(ExerciseMessage::Keep);
    let mut other = Session::landing();
    other.handle(RunMessage::Open(session.fragment_to_share()));
    other.handle(QuestionMessage::Answer(GivenAnswer::Choice(0)));
    other.handle(QuestionMessage::Arrive);
    (other.playback.event, other.question_view().expect("it is asked"))
}

#[test]
fn an_answer_that_the_author_fixed_plays_on_until_the_value_is_chosen() {
    assert!(answer(&mut which_value("I mark it")).0 >= 19);
}

#[test]
fn the_run_plays_on_to_the_step_that_the_author_names() {
    for step in 6..=33 {
        let mut session = which_value("I mark it");
        session.handle(Input::PlayOnTo(step.to_string()));
        assert_eq!(answer(&mut session).0, step);
    }
}

#[test]
fn the_chosen_value_decides_the_answer() {
    let mut session = which_value("the chosen value is");
    write(&mut session, DraftField::Word(0), "8");
    assert!(form(&session).answers[1].is_right);
    write(&mut session, DraftField::Word(0), "7");
    let (step, question) = answer(&mut session);
    assert_eq!((step, question.is_right), (19, Some(true)));
}

#[test]
fn an_impossible_step_is_refused_with_the_reason() {
    let mut session = which_value("the chosen value is");
    write(&mut session, DraftField::Word(0), "7");
    for (text, reason) in [("soon", "step number"), ("5", "later step"), ("10", "until step 19"), ("99", "step 33")] {
        session.handle(Input::PlayOnTo(text.to_owned()));
        let missing = form(&session).missing;
        assert!(missing.as_ref().is_some_and(|missing| missing.contains(reason)), "{text}: {missing:?}");
    }
}
