//! Tests of the drawer: what opens it, what closes it, and what it leaves alone.

use super::*;
use crate::document::Density;
use crate::model::ProcessId;
use crate::question::{GivenAnswer, QuestionRef};
use crate::session::message::{
    ActMessage, Input, PanelMessage, PlayMessage, PlaybackMessage, QuestionMessage, QuickAction, RunMessage,
    SelectionMessage,
};
use crate::session::session::Session;

/// A session as the page makes it.
fn on_page() -> Session {
    let mut session = Session::landing();
    session.drawer = Some(Drawer::default());
    session
}

fn crash_a(session: &mut Session) {
    session.handle(SelectionMessage::Select(Selection::Process(ProcessId(0))));
    session.handle(ActMessage::Quick(QuickAction::Kill));
}

#[test]
fn a_released_panel_opens_its_tool_on_the_page_and_stays_a_panel_elsewhere() {
    let panels = [
        (Panel::Events, Tool::Steps, Panel::None),
        (Panel::Forks, Tool::Forks, Panel::None),
        (Panel::Setup, Tool::Settings, Panel::None),
        (Panel::Why, Tool::Check, Panel::None),
        (Panel::Sweep, Tool::Check, Panel::Sweep),
        (Panel::States, Tool::Causality, Panel::States),
    ];
    for (panel, tool, result) in panels {
        let (mut page, mut library) = (on_page(), Session::landing());
        page.handle(PanelMessage::Show(panel));
        library.handle(PanelMessage::Show(panel));
        assert_eq!((page.open_tool(), page.view.panel), (Some(tool), result));
        assert_eq!((library.open_tool(), library.view.panel), (None, panel));
    }
}

#[test]
fn a_result_closes_with_its_tool() {
    let mut session = on_page();
    session.handle(PanelMessage::Show(Panel::Sweep));
    session.handle(Input::Tool(Tool::Code));
    assert_eq!((session.open_tool(), session.view.panel), (Some(Tool::Code), Panel::None));
    session.handle(PanelMessage::Show(Panel::States));
    session.handle(QuestionMessage::ToggleTools);
    assert_eq!((session.open_tool(), session.view.panel), (None, Panel::None));
}

#[test]
fn escape_clears_the_selection_before_it_closes_the_drawer() {
    let mut session = on_page();
    session.handle(Input::Tool(Tool::Forks));
    session.handle(SelectionMessage::Select(Selection::Process(ProcessId(1))));
    session.handle(PanelMessage::Close);
    assert_eq!((session.selection.selection, session.open_tool()), (Selection::Nothing, Some(Tool::Forks)));
    session.handle(PanelMessage::Close);
    assert_eq!(session.open_tool(), None);
    session.handle(QuestionMessage::ToggleTools);
    assert_eq!(session.open_tool(), Some(Tool::Forks));
}

#[test]
fn a_playground_keeps_running_beside_every_tool_but_steps_and_causality() {
    for tool in Tool::ALL {
        let mut session = on_page();
        session.handle(Input::Play(PlayMessage::Open(None)));
        session.handle(Input::Tool(tool));
        assert!(session.is_live(), "{tool:?}");
        assert_eq!(session.playback.playing, !matches!(tool, Tool::Steps | Tool::Causality), "{tool:?}");
    }
}

#[test]
fn causality_switches_from_the_network_to_the_timeline() {
    let mut session = on_page();
    session.handle(Input::Play(PlayMessage::Open(None)));
    assert_eq!(session.picture(), Picture::Network);
    session.handle(Input::Tool(Tool::Causality));
    assert_eq!(session.picture(), Picture::Timeline);
}

#[test]
fn nothing_opens_the_drawer_while_a_question_is_open() {
    let opening = QuestionRef::parse("two-phase-commit/both-voted-yes/1").unwrap();
    let keyed = crate::session::commands().into_iter().filter(|command| command.group == "View");
    let inputs = Tool::ALL.map(Input::Tool).into_iter().chain(keyed.map(|command| command.input));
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
        crash_a(session);
        (session.playback.event, session.recording().len(), session.fragment())
    };
    let expected = script(&mut Session::landing());
    for tool in [None, Some(Tool::Check)] {
        let mut session = on_page();
        tool.into_iter().for_each(|tool| session.handle(Input::Tool(tool)));
        assert_eq!(session.without_narration(script), expected);
        assert_eq!(session.open_tool(), tool);
    }
}

#[test]
fn a_script_that_turns_the_narration_on_closes_the_drawer() {
    let mut session = on_page();
    session.handle(Input::Tool(Tool::Check));
    session.without_narration(|session| session.handle(QuestionMessage::ShowTools(false)));
    assert_eq!(session.open_tool(), None);
    session.handle(QuestionMessage::ShowTools(true));
    assert_eq!(session.open_tool(), Some(Tool::Check));
}

#[test]
fn a_question_closes_the_drawer_unless_its_author_allows_tools() {
    for (density, tool) in [(None, None), (Some(Density::Tools), Some(Tool::Steps))] {
        let mut session = on_page();
        session.handle(Input::Tool(Tool::Steps));
        session.questions.exercise.density = density;
        session.handle(QuestionMessage::Ask);
        assert!(session.reveal_limit().is_some());
        assert_eq!(session.open_tool(), tool);
        session.close_drawer();
        session.handle(Input::Tool(Tool::Steps));
        assert_eq!(session.open_tool(), tool, "after it was closed");
    }
}

#[test]
fn a_playground_keeps_running_when_a_key_opens_settings() {
    let mut session = on_page();
    session.playback.playing = true;
    session.handle(PanelMessage::Show(Panel::Setup));
    assert!(session.playback.playing);
    session.handle(PanelMessage::Show(Panel::Share));
    assert!(!session.playback.playing);
}

#[test]
fn processes_that_collude_are_not_drawn_as_a_partition() {
    let mut session = on_page();
    session.handle(PanelMessage::Show(Panel::Interfere));
    session.handle(SelectionMessage::ToggleGroup(ProcessId(1)));
    assert_eq!((session.selection.group.len(), session.dragged_partition()), (1, None));
    session.handle(PanelMessage::Close);
    assert_eq!(session.dragged_partition(), None);
}

#[test]
fn the_selection_is_announced_until_the_next_step() {
    let mut session = on_page();
    session.handle(SelectionMessage::Select(Selection::Process(ProcessId(0))));
    assert!(session.speaks_aside);
    session.handle(PlaybackMessage::Step(1));
    assert!(!session.speaks_aside);
}

#[test]
fn a_fault_from_steps_hits_the_message_of_its_row_and_is_announced() {
    for (button, word) in [("Drop", "is dropped"), ("Delay", "is delayed"), ("Hold", "is held back")] {
        let mut session = on_page();
        session.handle(PlaybackMessage::Seek(1));
        let row = session.choices().into_iter().rfind(|row| row.message.is_some()).expect("a message is in flight");
        let (_, fault) = row.faults().into_iter().find(|(name, _)| *name == button).unwrap();
        session.handle(ActMessage::Action(fault));
        let hit = session.recording().row(session.playback.event).filter(|row| row.kind.is_fault());
        assert_eq!(hit.map(|hit| hit.message), row.message, "{button}");
        assert!(session.feedback.spoken.contains(word), "{}", session.feedback.spoken);
        assert!(!session.speaks_aside, "{button}");
    }
}

#[test]
fn the_keys_of_the_tools_are_refused_until_the_question_is_answered() {
    let mut session = on_page();
    session.handle(QuestionMessage::Open(QuestionRef::parse("raft/deposed-leader/1").unwrap()));
    for (key, has_shift) in [(":", false), ("e", false), ("s", false), ("N", true)] {
        session.handle(session.view.keymap.message(key, has_shift).expect("a command"));
        let refusal = session.feedback.notice.take().expect(key).text;
        assert!(session.open_tool().is_none() && refusal.contains("answer the question first"), "{key}: {refusal}");
    }

    session.handle(QuestionMessage::Answer(GivenAnswer::Choice(0)));
    session.handle(QuestionMessage::Arrive);
    session.handle(QuestionMessage::ToggleTools);
    assert_eq!(session.open_tool(), Some(Tool::Steps));
}
