//! What can be set in the page, and done beyond the five verbs: every field takes effect, what cannot be is refused with
//! a sentence, and the link carries all of it.

use orrery_atlas::catalog;
use orrery_player::player::PlayerInput;
use orrery_player::player::field::{FieldControl, FieldView};
use orrery_player::player::interfere::fault_form::fault_form_groups;
use orrery_player::player::message::{
    ActMessage, FORM_ACTIONS, FieldId, FormAction, LinkField, Panel, PanelMessage, PlaybackMessage, RunMessage,
    SelectionMessage, SetupMessage,
};
use orrery_player::player::run_page::menus::inspector::inspector;
use orrery_player::player::setup::plan::{link_table, setup_groups, single_link_fields, unmet_assumptions};
use orrery_player::player::setup::script::script_acts;
use orrery_scene::scene::input::scene_input::Selection;
use orrery_session::session::{Session, outside};
use orrery_sim::links::{CutPolicy, DelayDistribution, LinkAbstraction, Network, TimingModel};
use orrery_sim::model::{ProcessId, Time};
use orrery_sim::sim::Plan;

use super::run_page::{loaded, press, sentence};
use crate::support::sessions::open;

const A: ProcessId = ProcessId(0);
const B: ProcessId = ProcessId(1);

fn raft() -> Session {
    Session::free_run(catalog::find("raft").expect("an algorithm"))
}

fn set(session: &mut Session, field_id: FieldId, text: &str) {
    session.handle(PlayerInput::Field(field_id, text.to_owned()));
}

fn plan(session: &Session) -> Plan {
    (**session.recording().plan()).clone()
}

fn said(session: &Session) -> String {
    session.feedback.notice.as_ref().map_or(String::new(), |notice| notice.text.clone())
}

fn fields(session: &Session) -> Vec<FieldView> {
    let groups = setup_groups(session).into_iter().flat_map(|group| group.fields);
    groups.chain(single_link_fields(session)).collect()
}

/// What stands in the field now.
fn shown(session: &Session, field_id: FieldId) -> String {
    let field = fields(session).into_iter().find(|field| field.id() == field_id);
    match field.unwrap_or_else(|| panic!("no field for {field_id:?}")).control {
        FieldControl::Number { value, .. } => value,
        FieldControl::Choice { chosen, .. } => chosen,
        FieldControl::Many(_) => panic!("{field_id:?}"),
    }
}

fn all(part: LinkField) -> FieldId {
    FieldId::Links(None, part)
}

#[test]
fn every_part_of_a_link_can_be_set_and_is_shown_as_set() {
    let mut session = raft();
    let parts = [
        (LinkField::Law, "1"),
        (LinkField::Spread, "31.25"),
        (LinkField::Least, "0.05"),
        (LinkField::Loss, "12"),
        (LinkField::Duplicate, "3"),
        (LinkField::Corrupt, "7"),
        (LinkField::Bandwidth, "500"),
        (LinkField::Order, "0"),
        (LinkField::Senders, "0"),
        (LinkField::Flap, "1"),
        (LinkField::Period, "80.5"),
        (LinkField::Down, "250"),
        (LinkField::Phase, "5"),
        (LinkField::InTransit, "2"),
    ];
    for (part, text) in parts {
        set(&mut session, all(part), text);
        assert_eq!((said(&session), shown(&session, all(part))), (String::new(), text.to_owned()), "{part:?}");
    }
    let network = plan(&session).network;
    assert_eq!(network.delay, DelayDistribution::Uniform { min: 50, max: 31_250 });
    assert_eq!((network.loss, network.duplicate, network.corrupt, network.bandwidth), (12, 3, 7, 500));
    assert!(!network.fifo && !network.authenticated);
    let flap = network.flap.expect("it flaps");
    assert_eq!((flap.period, flap.down, flap.phase, flap.in_transit), (80_500, 250, 5_000, CutPolicy::Wait));
    for (law, shape) in [("2", None), ("3", Some("1.25")), ("4", Some("0.7")), ("0", None)] {
        set(&mut session, all(LinkField::Law), law);
        assert_eq!((said(&session), shown(&session, all(LinkField::Law))), (String::new(), law.to_owned()));
        if let Some(shape) = shape {
            set(&mut session, all(LinkField::Shape), shape);
            assert_eq!(shown(&session, all(LinkField::Shape)), shape);
        }
    }
    assert!(matches!(plan(&session).network.delay, DelayDistribution::Constant { .. }));
    set(&mut session, all(LinkField::Preset), "bad-wifi");
    assert_eq!(Some(plan(&session).network), Network::preset("bad-wifi"));
}

#[test]
fn one_direction_of_one_link_differs_from_the_others() {
    let mut session = raft();
    session.handle(SelectionMessage::Select(Selection::Link(A, B)));
    let own = |part| FieldId::Links(Some((A, B)), part);
    let sign = |session: &Session, row: usize, column: usize| link_table(session).expect("a table")[row][column].sign;
    set(&mut session, own(LinkField::Preset), "continents");
    assert_eq!((sign(&session, 0, 1), sign(&session, 1, 0)), ("≠", ""));
    assert_eq!(session.selection.selection, Selection::Link(A, B), "the link stays chosen");
    set(&mut session, own(LinkField::Preset), "none");
    assert_eq!(sign(&session, 0, 1), "×");
    assert!(session.world().is_cut(A, B) && !session.world().is_cut(B, A));
    set(&mut session, own(LinkField::Preset), "own");
    set(&mut session, own(LinkField::Flap), "1");
    assert_eq!((sign(&session, 0, 1), plan(&session).links.len()), ("∿", 1));
    set(&mut session, own(LinkField::Preset), "");
    assert!(plan(&session).links.is_empty());
    // A rule for both directions is taken apart.
    let mut both = Plan::new(session.run.entry.card);
    let network = Network::preset("continents");
    both.links.push(orrery_sim::links::LinkOverride { from: B, to: A, both: true, network });
    let mut session = Session::with_plan(session.run.entry, both, 10, 0);
    assert_eq!((sign(&session, 0, 1), sign(&session, 1, 0)), ("≠", "≠"));
    set(&mut session, own(LinkField::Preset), "none");
    assert_eq!((sign(&session, 0, 1), sign(&session, 1, 0)), ("×", "≠"));
    // Fewer processes: what is about nobody goes.
    session.handle(SelectionMessage::Select(Selection::Link(ProcessId(4), A)));
    set(&mut session, FieldId::Links(Some((ProcessId(4), A)), LinkField::Preset), "none");
    session.handle(RunMessage::Configure(SetupMessage::Processes(3)));
    assert_eq!((said(&session), session.selection.selection), (String::new(), Selection::Nothing));
    session.handle(RunMessage::Configure(SetupMessage::Alike));
    assert!(plan(&session).links.is_empty());
}

#[test]
fn time_clocks_and_disks() {
    let mut session = raft();
    set(&mut session, FieldId::Timing, "1");
    for (field_id, text) in [(FieldId::Gst, "250"), (FieldId::Bound, "12.5"), (FieldId::Stretch, "400")] {
        set(&mut session, field_id, text);
        assert_eq!((said(&session), shown(&session, field_id)), (String::new(), text.to_owned()));
    }
    let gst = Time(250_000);
    assert_eq!(plan(&session).timing, TimingModel::PartiallySynchronous { gst, bound: 12_500, before: 400 });
    set(&mut session, FieldId::Timing, "2");
    assert_eq!(plan(&session).timing, TimingModel::Synchronous { bound: 12_500 }, "Δ stays");
    set(&mut session, FieldId::Offset(B), "-1.5");
    set(&mut session, FieldId::Drift(B), "200");
    let clock = plan(&session).clocks[0];
    assert_eq!((clock.process, clock.offset, clock.drift), (B, -1_500, 200));
    set(&mut session, FieldId::Drift(B), "0");
    set(&mut session, FieldId::Offset(B), "0");
    assert!(plan(&session).clocks.is_empty(), "a perfect clock needs no setting");
    set(&mut session, FieldId::Drift(A), "-7");
    session.handle(RunMessage::Configure(SetupMessage::PerfectClocks));
    assert!(plan(&session).clocks.is_empty());
    set(&mut session, FieldId::Stack, "2");
    set(&mut session, FieldId::Resend, "30");
    let stack = plan(&session).stack;
    assert_eq!((stack.kind, stack.every), (LinkAbstraction::Perfect, 30_000));
    set(&mut session, FieldId::SyncEvery, "40");
    assert_eq!(plan(&session).sync_every, 40_000);
}

#[test]
fn what_cannot_be_is_refused_with_a_sentence_and_changes_nothing() {
    let mut session = raft();
    set(&mut session, FieldId::Timing, "2");
    set(&mut session, all(LinkField::Law), "1");
    set(&mut session, FieldId::Offset(A), "3");
    let before = plan(&session);
    let refused = [
        (FieldId::Bound, "1", "Δ is 1 ms, but messages on the network take at least 10 ms"),
        (all(LinkField::Bandwidth), "5", "can wait longer than any Δ"),
        (all(LinkField::Spread), "2", "the minimum delay"),
        (all(LinkField::Loss), "1001", "at most 1000 (which means 100%)"),
        (all(LinkField::Loss), "-1", "out of range"),
        (all(LinkField::Loss), "1.5", "an integer"),
        (all(LinkField::Least), "0.0001", "decimal places"),
        (all(LinkField::Least), "ten", "Enter a number"),
        (all(LinkField::Preset), "moon", "Unknown network"),
        (all(LinkField::Period), "5", "out of range"),
        (FieldId::Offset(A), "9999999", "more than an hour"),
        (FieldId::Drift(A), "999999999999", "out of range"),
        (FieldId::Drift(ProcessId(77)), "1", "no process"),
        (FieldId::SyncEvery, "99999999", "at least once an hour"),
        (FieldId::Stack, "4", "out of range"),
        (FieldId::Resend, "0.5", "interval must be from 1 ms"),
        (FieldId::Timing, "9", "out of range"),
        (FieldId::Links(Some((A, A)), LinkField::Preset), "none", "no link from A to A"),
    ];
    for (field_id, text, why) in refused {
        set(&mut session, field_id, text);
        assert!(said(&session).contains(why), "{field_id:?} {text}: {}", said(&session));
        assert!(said(&session).ends_with('.'));
        assert_eq!(plan(&session), before, "{field_id:?} {text}");
    }
}

#[test]
fn a_refused_setting_names_processes_by_their_roles() {
    let mut session = Session::free_run(catalog::find("cache-aside").expect("an algorithm"));
    set(&mut session, FieldId::Drift(A), "600000");
    assert!(said(&session).contains("Reader drifts by more than"), "{}", said(&session));
    set(&mut session, FieldId::Links(Some((B, B)), LinkField::Preset), "none");
    assert!(said(&session).contains("no link from Cache to Cache"), "{}", said(&session));
    set(&mut session, FieldId::Timing, "2");
    set(&mut session, FieldId::Links(Some((A, B)), LinkField::Preset), "own");
    set(&mut session, FieldId::Links(Some((A, B)), LinkField::Bandwidth), "5");
    assert!(said(&session).contains("the link from Reader to Cache carries only 5"), "{}", said(&session));
}

#[test]
fn what_the_algorithm_assumes_and_the_run_lacks_is_told() {
    let mut session = Session::free_run(catalog::find("ricart-agrawala").expect("an algorithm"));
    assert_eq!(unmet_assumptions(&session), Vec::<String>::new());
    set(&mut session, all(LinkField::Loss), "100");
    let told = unmet_assumptions(&session);
    assert_eq!(told.len(), 1, "{told:?}");
    assert!(
        told[0].ends_with("assumes that no message is lost, but the network loses 10% of messages."),
        "{}",
        told[0]
    );
}

#[test]
fn the_link_carries_every_setting() {
    let mut session = raft();
    for (field_id, text) in [
        (all(LinkField::Law), "3"),
        (all(LinkField::Corrupt), "4"),
        (FieldId::Links(Some((A, B)), LinkField::Preset), "none"),
        (FieldId::Timing, "1"),
        (FieldId::Drift(B), "-40"),
        (FieldId::SyncEvery, "15"),
        (FieldId::Stack, "1"),
    ] {
        set(&mut session, field_id, text);
        assert_eq!(said(&session), "", "{field_id:?}");
    }
    let mut opened = Session::landing();
    opened.handle(RunMessage::Open(session.fragment()));
    assert_eq!(plan(&opened), plan(&session));
}

/// The field of a fault.
fn drafted(session: &Session, field_id: FieldId) -> FieldControl {
    let fields = fault_form_groups(session).into_iter().flat_map(|group| group.fields);
    fields.into_iter().find(|field| field.id() == field_id).expect("a field").control
}

#[test]
fn faults_happen_to_what_is_selected_and_close_the_panel() {
    let mut session = raft();
    session.handle(ActMessage::Form(FormAction::OmitSending));
    assert_eq!(said(&session), "Select a process or a link first.");
    session.handle(SelectionMessage::Select(Selection::Process(B)));
    session.handle(PanelMessage::Show(Panel::Interfere));
    set(&mut session, FieldId::Share, "300");
    session.handle(ActMessage::Form(FormAction::OmitReceiving));
    assert_eq!(session.view.panel, Panel::None);
    assert_eq!(session.world().host(B).map(|host| host.omission()), Some((0, 300)));
    session.handle(ActMessage::Form(FormAction::CureOmission));
    assert_eq!(session.world().host(B).map(|host| host.omission()), Some((0, 0)));
    let clock = |session: &Session| session.world().host(B).map(|host| host.clock(session.world().true_time()).0);
    let before = clock(&session);
    set(&mut session, FieldId::Jump, "2.5");
    session.handle(ActMessage::Form(FormAction::ClockForward));
    assert_eq!(clock(&session), before.map(|before| before + 2_500));
    session.handle(SelectionMessage::ToggleGroup(A));
    session.handle(ActMessage::Form(FormAction::Lie));
    assert!([A, B].iter().all(|liar| session.world().host(*liar).is_some_and(|host| host.is_byzantine())), "both lie");
    set(&mut session, FieldId::Count, "0");
    session.handle(ActMessage::Form(FormAction::CrashPoint));
    assert!(session.world().host(B).is_some_and(|host| host.armed_crash().is_some()));
    set(&mut session, FieldId::Peer, "2");
    set(&mut session, FieldId::InTransit, "2");
    session.handle(ActMessage::Form(FormAction::CutOneWay));
    assert!(session.world().is_cut(B, ProcessId(2)) && !session.world().is_cut(ProcessId(2), B));
    session.handle(ActMessage::Form(FormAction::CutOneWay));
    assert!(said(&session).starts_with("You can't do that now: "), "{}", said(&session));
    session.handle(ActMessage::Form(FormAction::HealLink));
    assert!(!session.world().is_cut(B, ProcessId(2)));
}

#[test]
fn what_is_put_together_can_be_scripted_and_nothing_is_out_of_reach() {
    let mut session = raft();
    session.handle(SelectionMessage::Select(Selection::Process(B)));
    let last = script_acts(&session).pop().expect("groups");
    assert_eq!(last.1.len(), FORM_ACTIONS.len());
    // Nonsense in any field is refused or bounded, never worse.
    let knobs = [
        FieldId::Share,
        FieldId::Strategy,
        FieldId::Kind,
        FieldId::Jump,
        FieldId::Rate,
        FieldId::Point,
        FieldId::Count,
        FieldId::InTransit,
    ];
    for field_id in
        knobs.into_iter().chain([FieldId::Process, FieldId::Peer, FieldId::LinkTo, FieldId::Receiver(ProcessId(900))])
    {
        for text in ["999999999999", "-999999999999", "x"] {
            set(&mut session, field_id, text);
            FORM_ACTIONS.iter().for_each(|(action, _)| session.handle(ActMessage::Form(*action)));
            // The form is only empty if the field has named no process.
            assert!(!fault_form_groups(&session).is_empty() || field_id == FieldId::Process);
            inspector(&session);
        }
        session.handle(SelectionMessage::Select(Selection::Process(B)));
    }
    assert!(matches!(drafted(&session, FieldId::Strategy), FieldControl::Choice { .. }));
}

#[test]
fn a_crash_shows_what_it_takes() {
    let mut session = open("raft", "cold-start");
    session.handle(PlaybackMessage::Newest);
    session.handle(SelectionMessage::Select(Selection::Process(A)));
    session.handle(ActMessage::Quick(orrery_player::player::message::QuickAction::Kill));
    let view = inspector(&session);
    let (lost, left): (Vec<_>, Vec<_>) = view.variables.iter().partition(|variable| variable.lost);
    assert!(lost.iter().any(|variable| variable.name == "commitIndex"), "{lost:?}");
    assert!(lost.iter().all(|variable| variable.was.is_some() && !variable.durable));
    assert!(left.iter().any(|variable| variable.name == "currentTerm" && variable.durable));
    session.handle(PlaybackMessage::Step(1));
    assert!(inspector(&session).variables.iter().all(|variable| !variable.lost), "only at the crash itself");
}

#[test]
fn a_fault_and_what_puts_it_right_are_one_track() {
    use orrery_sim::faults::{ByzantineStrategy, Fault};
    let omit = |process, send| Fault::Omit { process, send, receive: 0 };
    let lie = |process, strategy| Fault::Byzantine { processes: vec![process], to: Vec::new(), kind: None, strategy };
    let slew = |ppm| Fault::SlewClock { process: A, ppm };
    let part = |groups| Fault::Partition { groups, one_way: true, in_transit: CutPolicy::Wait };
    let heal = Fault::Heal { from: B, to: A, both: true };
    for (fault, end, ended) in [
        (omit(A, 500), omit(A, 0), true),
        (omit(A, 500), omit(B, 0), false),
        (omit(A, 0), omit(A, 0), false),
        (lie(A, ByzantineStrategy::Silent), lie(A, ByzantineStrategy::Honest), true),
        (lie(A, ByzantineStrategy::Silent), lie(B, ByzantineStrategy::Honest), false),
        (lie(A, ByzantineStrategy::Honest), lie(A, ByzantineStrategy::Honest), false),
        (slew(40), slew(0), true),
        (part(vec![vec![A], vec![B]]), heal.clone(), true),
        (part(vec![vec![A], vec![B, ProcessId(2)]]), heal, false),
        (part(vec![vec![A], vec![B, ProcessId(2)]]), Fault::HealAll, true),
    ] {
        assert_eq!(fault.is_ended_by(&end), ended, "{fault:?} {end:?}");
    }
}

#[test]
fn every_key_of_the_table_does_what_the_table_says() {
    for command in orrery_session::session::commands() {
        for key in command.keys {
            let (key, shift) = key.strip_prefix("Shift+").map_or((*key, false), |key| (key, true));
            let message = orrery_session::session::message_for_key(key, shift);
            assert_eq!(message.as_ref(), Some(&command.input), "{key}");
        }
    }
}

#[test]
fn the_same_seed_gives_the_same_run() {
    let mut session = Session::landing();
    let own_seed = plan(&session).seed;
    let first = session.recording().head().digest();
    let mut digest_with = |seed| {
        session.handle(RunMessage::Configure(SetupMessage::Seed(seed)));
        session.recording().head().digest()
    };
    let other = digest_with(77);
    assert_ne!(other, first);
    assert_eq!([digest_with(own_seed), digest_with(77)], [first, other]);
}

#[test]
fn a_crashed_process_gets_a_new_disk_by_key() {
    let mut session = loaded("raft", "cold-start");
    let term = |session: &Session| {
        let state = outside::state(session, session.playback.event);
        state.get("A").and_then(|variables| variables.get("currentTerm")).expect("A has a term").clone()
    };
    press(&mut session, &["End"]);
    assert_ne!(term(&session), "0");
    press(&mut session, &["ArrowDown", "x", "F8"]);
    assert!(sentence(&session).contains("a new disk"), "{}", sentence(&session));
    assert_eq!(term(&session), "0");
}

#[test]
fn the_script_offers_a_fault_with_the_numbers_of_the_form() {
    let mut session = raft();
    session.handle(SelectionMessage::Select(Selection::Process(A)));
    set(&mut session, FieldId::Share, "300");
    let (_, offered) = script_acts(&session).pop().expect("the last group has the form's faults");
    assert!(offered.iter().any(|(label, _)| label.contains("A fails to send 30% of its messages")), "{offered:?}");
}
