//! Tests of the drawer under Escape, the commands, and scripts.

use crate::model::ProcessId;
use crate::player::message::{
    ActMessage, Drawer, PlaybackMessage, PlayerInput, QuestionMessage, QuickAction, RunMessage, SelectionMessage, Tool,
};
use crate::question::{GivenAnswer, QuestionRef};
use crate::scene::input::scene_input::Selection;
use crate::session::message::Input;
use crate::session::session::Session;

/// A session as the page makes it.
fn on_page() -> Session {
    let mut session = Session::landing();
    session.drawer = Some(Drawer::default());
    session
}

#[test]
fn escape_clears_the_selection_before_it_closes_the_drawer() {
    let mut session = on_page();
    session.handle(PlayerInput::Tool(Tool::Forks));
    session.handle(SelectionMessage::Select(Selection::Process(ProcessId(1))));
    session.handle(Input::Close);
    assert_eq!((session.selection.selection, session.open_tool()), (Selection::Nothing, Some(Tool::Forks)));
    session.handle(Input::Close);
    assert_eq!(session.open_tool(), None);
    session.handle(QuestionMessage::ToggleTools);
    assert_eq!(session.open_tool(), Some(Tool::Forks));
}

#[test]
fn nothing_opens_the_drawer_while_a_question_is_open() {
    let opening = QuestionRef::parse("two-phase-commit/both-voted-yes/1").unwrap();
    let keyed = crate::session::commands().into_iter().filter(|command| command.group == "View");
    let inputs = Tool::ALL
        .map(|tool| Input::Player(PlayerInput::Tool(tool)))
        .into_iter()
        .chain(keyed.map(|command| command.input));
    for input in inputs {
        let mut session = on_page();
        session.handle(QuestionMessage::Open(opening.clone()));
        session.handle(input.clone());
        assert_eq!(session.open_tool(), None, "{input:?}");
        assert!(!session.view.panel.is_result(), "{input:?}");
        assert_eq!(session.drawn_timestamps(), Default::default(), "{input:?}");
        assert!(session.causality.cut.is_none(), "{input:?}");
    }
}

#[test]
fn a_script_gets_the_results_of_the_library_and_leaves_the_drawer_as_it_is() {
    let script = |session: &mut Session| {
        session.handle(RunMessage::Load { algorithm: "paxos".to_owned(), scenario: None });
        session.handle(PlaybackMessage::Step(3));
        session.handle(SelectionMessage::Select(Selection::Process(ProcessId(0))));
        session.handle(ActMessage::Quick(QuickAction::Kill));
        (session.playback.event, session.recording().len(), session.fragment())
    };
    let expected = script(&mut Session::landing());
    for tool in [None, Some(Tool::Check)] {
        let mut session = on_page();
        tool.into_iter().for_each(|tool| session.handle(PlayerInput::Tool(tool)));
        assert_eq!(session.without_narration(script), expected);
        assert_eq!(session.open_tool(), tool);
    }
}

#[test]
fn a_script_that_turns_the_narration_on_closes_the_drawer() {
    let mut session = on_page();
    session.handle(PlayerInput::Tool(Tool::Check));
    session.without_narration(|session| session.handle(QuestionMessage::ShowTools(false)));
    assert_eq!(session.open_tool(), None);
    session.handle(QuestionMessage::ShowTools(true));
    assert_eq!(session.open_tool(), Some(Tool::Check));
}

#[test]
fn the_keys_of_the_tools_are_refused_until_the_question_is_answered() {
    let mut session = on_page();
    session.handle(QuestionMessage::Open(QuestionRef::parse("raft/deposed-leader/1").unwrap()));
    for (key, has_shift) in [(":", false), ("e", false), ("s", false), ("N", true)] {
        session.handle(session.workspace.keymap.message(key, has_shift).expect("a command"));
        let refusal = session.feedback.notice.take().expect(key).text;
        assert!(session.open_tool().is_none() && refusal.contains("answer the question first"), "{key}: {refusal}");
    }

    session.handle(QuestionMessage::Answer(GivenAnswer::Choice(0)));
    session.handle(QuestionMessage::Arrive);
    session.handle(QuestionMessage::ToggleTools);
    assert_eq!(session.open_tool(), Some(Tool::Steps));
}
