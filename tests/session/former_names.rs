//! Programs written against earlier releases read and change the session by the names that they know.

use orrery::question::QuestionRef;
use orrery::session::{
    BranchMessage, Density, OpenMessage, Panel, PanelMessage, PlaybackMessage, QuestionMessage, RunMessage, Session,
    SetupMessage, Workspace,
};

use crate::support::sessions::open;

fn open_question(session: &mut Session) {
    let scenario = session.view.questions.of_algorithm("two-phase-commit")[0].scenario.clone();
    session.update(QuestionMessage::Open(QuestionRef {
        algorithm: Some("two-phase-commit".to_owned()),
        scenario,
        index: 0,
    }));
}

#[test]
fn the_workspace_has_the_fields_of_the_view() {
    let mut session = Session::landing();
    session.update(PanelMessage::Show(Panel::Keys));
    assert_eq!((session.workspace.panel, Workspace::default().panel), (Panel::Keys, Panel::None));
    session.workspace.speed = 5;
    session.update(PlaybackMessage::Faster);
    assert_eq!(session.view.speed, 6);
    let (workspace, view) = (&session.workspace, &session.view);
    assert_eq!((&workspace.looks, &workspace.picture, &workspace.keymap), (&view.looks, &view.picture, &view.keymap));
    assert_eq!((workspace.presenting, workspace.density, workspace.hides_future), (None, view.density, false));
    assert!(workspace.questions.has("raft"));
}

#[test]
fn no_former_name_shows_the_future_of_an_open_question() {
    let mut session = Session::landing();
    // The run that is left is the question's own, so its fragment would tell the answer.
    open_question(&mut session);
    open_question(&mut session);
    let stop = session.question_view().expect("a question").stop;
    session.workspace.hides_future = false;
    session.workspace.density = Density::Tools;
    session.update(PlaybackMessage::Newest);
    assert!(session.recording().last() > stop && !session.run.left.is_empty());
    let visible = session.visible();
    assert_eq!((visible.recording().last(), visible.run.left.as_str()), (stop, ""));
}

#[test]
fn the_runs_before_and_after_this_one_outlive_other_settings_and_undo() {
    let mut long = Session::landing();
    long.update(PlaybackMessage::Step(6_000));
    let mut session = Session::landing();
    let left = session.fragment();
    open_question(&mut session);
    session.update(RunMessage::Opening(OpenMessage::Begin(long.fragment())));
    assert!(session.run.opening.is_some() && session.visible().run.opening.is_none());
    session.update(RunMessage::Configure(SetupMessage::Seed(99)));
    assert_eq!((&session.run.left, session.run.opening.is_some()), (&left, true));
    session.update(RunMessage::Opening(OpenMessage::Stop));
    session.update(BranchMessage::Undo);
    assert_eq!((&session.run.left, session.run.opening.is_some()), (&left, false));
}

#[test]
#[allow(deprecated)]
fn the_session_names_its_interchangeable_processes() {
    let mut session = Session::landing();
    open_question(&mut session);
    let today = session.workspace.checks.symmetry_of(&session);
    let [former, today] =
        [session.symmetry(), today].map(|found| found.map(|symmetry| symmetry.names()).map_err(|why| why.to_string()));
    assert_eq!(former, today);
}

#[test]
#[allow(deprecated)]
fn a_draft_builds_a_run_and_gives_up_its_fields() {
    use orrery::recorded::{Draft, RecordedEvent, RecordedMessage};

    let mut draft = Draft::default();
    let [sent, received] = ["client", "server"].map(|name| {
        let process = draft.process(name);
        draft.event(RecordedEvent { process, ..RecordedEvent::default() })
    });
    draft.title = "One call".into();
    let (from, to) = (draft.known_process("client"), draft.known_process("server"));
    draft.message(RecordedMessage {
        sent: Some(sent),
        received: vec![received],
        from,
        to,
        ..RecordedMessage::default()
    });
    let run = draft.clone().arranged(true).unwrap();
    assert_eq!((run.title.as_str(), run.processes.len(), run.events[1].receives.as_slice()), ("One call", 2, &[0][..]));
    let Draft { events, .. } = draft;
    assert_eq!(events[0].sends, [0]);
}

#[test]
#[allow(deprecated)]
fn renamed_methods_and_items_answer_to_their_former_names() {
    use orrery::model::{ProcessId, Synchrony};
    use orrery::sim::{EventRow, Row, Slot};

    let mut session = open("raft", "vote-forgotten");
    session.update(PlaybackMessage::Newest);
    let mut world = orrery::sim::World::clone(&session.world());
    // By reference.
    let host: &Slot = world.slot(ProcessId(1)).expect("it exists");
    assert!(std::ptr::eq(host, &*world.hosts()[1]));
    assert_eq!(session.window(), session.visible_event_range());
    // Mutable.
    assert!(!world.broken().is_empty());
    world.forget_judgement();
    assert!(world.violations().is_empty());
    // By value, and without `self`.
    assert_eq!(Synchrony::Asynchronous.words(), Synchrony::Asynchronous.label());
    assert_eq!(Row::nobodys(), EventRow::outside_any_process());
    assert_eq!(orrery::session::MOST_DRAFTED, orrery::session::MAX_DRAFT_ANSWERS);
}
