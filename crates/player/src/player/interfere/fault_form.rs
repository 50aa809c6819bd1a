//! Fault form: faults that need numbers, such as omission rates and clock steps.

use crate::faults::{ByzantineStrategy, EffectFilter, Fault};
use crate::links::CutPolicy;
use crate::model::{MILLISECOND, ProcessId, Set};
use crate::player::field::{
    CUT_POLICY_LABELS, FieldControl, FieldView, GroupView, MS_DECIMALS, QuickActionView, choice_field, cut_policy_at,
    format_decimal, number_field, to_strings,
};
use crate::player::interfere::act::act;
use crate::player::message::{ActMessage, FORM_ACTIONS, FieldId, FormAction};
use crate::player::shown::Shown;
use crate::player::{Player, PlayerInput};
use crate::scene::input::scene_input::Selection;
use crate::scene::words::sentence;
use crate::sim::{Action, World};

/// Most processes that have a field of their own.
const MAX_LISTED_PROCESSES: u16 = 24;
/// Most processes whose messages are offered for a replay.
const MAX_REPLAY_TARGETS: u16 = 12;

/// Values of the fault form, as last set.
#[derive(Clone, Debug, PartialEq)]
pub struct FaultForm {
    /// Of a thousand messages, how many are omitted.
    omitted_per_mille: u16,
    strategy: ByzantineStrategy,
    /// Receivers of the Byzantine messages. Empty: all.
    receivers: Set<ProcessId>,
    message_kind: Option<u16>,
    clock_step_us: i64,
    drift_ppm: i32,
    /// Index in the list of crash points.
    crash_point_index: usize,
    effects_before_crash: u32,
    in_transit: CutPolicy,
}

impl Default for FaultForm {
    fn default() -> FaultForm {
        FaultForm {
            omitted_per_mille: 1000,
            strategy: ByzantineStrategy::Silent,
            receivers: Set::new(),
            message_kind: None,
            clock_step_us: 100 * MILLISECOND as i64,
            drift_ppm: 100_000,
            crash_point_index: 0,
            effects_before_crash: 1,
            in_transit: CutPolicy::Lose,
        }
    }
}

/// Process that the form's faults strike.
fn target_process(shown: &Shown) -> Option<ProcessId> {
    let process = match shown.selection.selection {
        Selection::Nothing => None,
        Selection::Process(process) | Selection::Link(process, _) => Some(process),
        Selection::Message(serial) => shown.recording().message(serial).map(|row| row.id.from),
        Selection::Event(event) => shown.recording().row(event).and_then(|row| row.at_process()),
    };
    process.filter(|process| process.0 < shown.recording().plan().processes)
}

/// Link that the form's faults strike: the selected one, or that to the first other process.
fn target_link(shown: &Shown, from: ProcessId) -> (ProcessId, ProcessId) {
    match shown.selection.selection {
        Selection::Link(from, to) => (from, to),
        _ => (from, ProcessId(u16::from(from.0 == 0))),
    }
}

/// Byzantine processes that collude: the chosen group and the process itself.
fn colluders(shown: &Shown, process: ProcessId) -> Vec<ProcessId> {
    let mut group = shown.selection.group.clone();
    group.insert(process);
    group.into_iter().collect()
}

/// Strategies that a byzantine process can follow, by name.
fn byzantine_strategies(shown: &Shown) -> Vec<(String, ByzantineStrategy)> {
    let recording = shown.recording();
    let mut all = vec![
        ("sends nothing".to_owned(), ByzantineStrategy::Silent),
        ("sends random messages".to_owned(), ByzantineStrategy::Arbitrary),
    ];
    let forgeries = recording.algorithm().forgeries().iter();
    all.extend((0..).zip(forgeries).map(|(index, name)| (format!("forges: {name}"), ByzantineStrategy::Forge(index))));
    let replay = |receiver: ProcessId| {
        (format!("replays what it last sent to {}", shown.names().of(receiver)), ByzantineStrategy::Replay(receiver))
    };
    all.extend(ProcessId::all(recording.plan().processes.min(MAX_REPLAY_TARGETS)).map(replay));
    all
}

fn message_kinds(shown: &Shown) -> Vec<String> {
    shown.recording().algorithm().kinds().iter().map(|kind| kind.name.to_owned()).collect()
}

/// Fault that an action of the form means now, or why it means none.
fn form_fault(shown: &Shown, action: FormAction) -> Result<Fault, String> {
    let draft = &shown.selection.draft;
    let process = target_process(shown).ok_or("Select a process or a link first.")?;
    let omit = |send, receive| Fault::Omit { process, send, receive };
    let byzantine = |to: Vec<ProcessId>, kind, strategy| Fault::Byzantine {
        processes: colluders(shown, process),
        to,
        kind,
        strategy,
    };
    let (from, to) = target_link(shown, process);
    let cut = |both: bool| match draft.in_transit {
        CutPolicy::Lose => Fault::Cut { from, to, both },
        in_transit => Fault::Partition { groups: vec![vec![from], vec![to]], one_way: !both, in_transit },
    };
    Ok(match action {
        FormAction::OmitSending => omit(draft.omitted_per_mille, 0),
        FormAction::OmitReceiving => omit(0, draft.omitted_per_mille),
        FormAction::OmitBoth => omit(draft.omitted_per_mille, draft.omitted_per_mille),
        FormAction::CureOmission => omit(0, 0),
        FormAction::Lie => byzantine(draft.receivers.iter().copied().collect(), draft.message_kind, draft.strategy),
        FormAction::BeHonest => byzantine(Vec::new(), None, ByzantineStrategy::Honest),
        FormAction::ClockForward => Fault::StepClock { process, micros: draft.clock_step_us },
        FormAction::ClockBack => Fault::StepClock { process, micros: draft.clock_step_us.saturating_neg() },
        FormAction::ClockRate => Fault::SlewClock { process, ppm: draft.drift_ppm },
        FormAction::CrashPoint => {
            let filters = [EffectFilter::All, EffectFilter::Sends, EffectFilter::Stores, EffectFilter::Indications];
            match filters.get(draft.crash_point_index) {
                Some(&of) => Fault::CrashAfterEffects { process, count: draft.effects_before_crash, of },
                None => {
                    let kind = Some((draft.crash_point_index - filters.len()) as u16);
                    Fault::CrashAfterSends { process, sends: draft.effects_before_crash, kind }
                }
            }
        }
        FormAction::CutOneWay => cut(false),
        FormAction::CutBothWays => cut(true),
        FormAction::HealLink => Fault::Heal { from, to, both: true },
    })
}

/// Actions that the forms mean now, for the script. Forms without a valid meaning are left out.
pub(crate) fn form_actions(shown: &Shown) -> Vec<Action> {
    FORM_ACTIONS.iter().filter_map(|(action, _)| form_fault(shown, *action).ok()).map(Action::Fault).collect()
}

/// Groups of the fault form for the selection.
pub fn fault_form_groups(shown: &Shown) -> Vec<GroupView> {
    let world = shown.world();
    let Some(process) = target_process(shown) else { return Vec::new() };
    let groups = [
        omission_group(shown, &world, process),
        byzantine_group(shown, &world, process),
        clock_group(shown, &world, process),
        crash_point_group(shown, &world, process),
        speed_group(&world, process),
        link_group(shown, &world, process),
    ];
    message_group(shown, &world).into_iter().chain(groups).collect()
}

/// The ways to tamper with the selected message, if it is in flight.
fn message_group(shown: &Shown, world: &World) -> Option<GroupView> {
    let Selection::Message(serial) = shown.selection.selection else { return None };
    let message = world.message(shown.recording().message(serial)?.id)?.id;
    let forgeries = world.algorithm().forgeries().iter().zip(0..);
    let forgeries = forgeries.map(|(name, forgery)| (format!("Forge: {name}"), Fault::Forge { message, forgery }));
    let senders = ProcessId::all(world.plan().processes.min(MAX_LISTED_PROCESSES));
    let names = shown.names();
    let claims =
        senders.map(|sender| (format!("Impersonate {}", names.of(sender)), Fault::Impersonate { message, sender }));
    let lies = forgeries.chain(claims).map(|(name, fault)| fault_button(world, name, fault));
    let corrupt = fault_button(world, "Corrupt".to_owned(), Fault::Corrupt { message });
    // A process's view doesn't reveal who is Byzantine.
    let lies = lies.filter(|button| button.refused.is_none() && shown.lens.viewpoint().is_none());
    Some(GroupView {
        name: "Message",
        state: format!("{} to {}", names.of(message.from), names.of(message.to)),
        hint: "To forge a message, first make its sender Byzantine. To impersonate another process, also turn off \
             “Authenticated senders” in Settings.",
        fields: Vec::new(),
        acts: [corrupt].into_iter().chain(lies).collect(),
    })
}

fn speed_group(world: &World, process: ProcessId) -> GroupView {
    let speeds = [("Half speed", 200), ("Normal speed", 100)];
    let acts = speeds.map(|(name, percent)| fault_button(world, name.to_owned(), Fault::Slow { process, percent }));
    GroupView { name: "Speed", state: String::new(), hint: "", fields: Vec::new(), acts: acts.into() }
}

/// The button of a fault that needs no field.
fn fault_button(world: &World, name: String, fault: Fault) -> QuickActionView {
    let action = Action::Fault(fault);
    let refused = world.refusal(&action).map(|refusal| refusal.to_text(world.names()));
    QuickActionView { name, key: "", message: ActMessage::Action(action).into(), refused }
}

fn omission_group(shown: &Shown, world: &World, process: ProcessId) -> GroupView {
    let draft = &shown.selection.draft;
    let (send, receive) = world.host(process).map_or((0, 0), |host| host.omission());
    GroupView {
        name: "Omission",
        state: if send.max(receive) > 0 {
            let [send, receive] = [send, receive].map(|share| format_decimal(share.into(), 1));
            format!("loses {send}% of sends and {receive}% of receives")
        } else {
            String::new()
        },
        hint: "The process silently loses a fraction of the messages that it sends or receives.",
        fields: vec![number_field("Messages lost", "", FieldId::Share, i64::from(draft.omitted_per_mille), 0)],
        acts: vec![
            form_button(shown, world, FormAction::OmitSending, "Omit sends".into()),
            form_button(shown, world, FormAction::OmitReceiving, "Omit receives".into()),
            form_button(shown, world, FormAction::OmitBoth, "Omit sends and receives".into()),
            form_button(shown, world, FormAction::CureOmission, "Stop omitting".into()),
        ],
    }
}

fn byzantine_group(shown: &Shown, world: &World, process: ProcessId) -> GroupView {
    let draft = &shown.selection.draft;
    let host = world.host(process);
    let is_byzantine = host.is_some_and(|host| host.is_byzantine());
    let strategies = byzantine_strategies(shown);
    let chosen = strategies.iter().position(|(_, strategy)| *strategy == draft.strategy).unwrap_or(0);
    let process_set_field = |name: &str, meaning, field_id, is_ticked: &dyn Fn(ProcessId) -> bool| {
        let control = FieldControl::Many(
            ProcessId::all(world.plan().processes.min(MAX_LISTED_PROCESSES))
                .map(|process| (process, world.names().of(process).to_string(), is_ticked(process)))
                .collect(),
        );
        FieldView { name: name.to_owned(), meaning, knob: field_id, control }
    };
    let colluders = self::colluders(shown, process);
    let mut kinds = vec!["all".to_owned()];
    kinds.extend(message_kinds(shown));
    let strategies = strategies.into_iter().map(|(name, _)| name).collect();
    GroupView {
        name: "Byzantine",
        state: if is_byzantine { format!("{} is Byzantine", shown.names().of(process)) } else { String::new() },
        hint: "Orrery alters the process's outgoing messages. The process counts as Byzantine from then on, even if \
             it later follows the algorithm again.",
        fields: vec![
            process_set_field("Byzantine processes", "The selected processes collude", FieldId::Liar, &|process| {
                colluders.contains(&process)
            }),
            process_set_field("Targets", "Select none to target every process", FieldId::To, &|process| {
                draft.receivers.contains(&process)
            }),
            choice_field("Behavior", "", FieldId::Strategy, strategies, chosen),
            choice_field(
                "Messages to alter",
                "",
                FieldId::Kind,
                kinds,
                draft.message_kind.map_or(0, |kind| usize::from(kind) + 1),
            ),
        ],
        acts: vec![
            form_button(
                shown,
                world,
                FormAction::Lie,
                format!("Make {} Byzantine", sentence::members(&colluders, shown.names())),
            ),
            form_button(shown, world, FormAction::BeHonest, "Follow the algorithm again".into()),
        ],
    }
}

fn clock_group(shown: &Shown, world: &World, process: ProcessId) -> GroupView {
    let draft = &shown.selection.draft;
    let host = world.host(process);
    GroupView {
        name: "Clock",
        state: host.map_or(String::new(), |host| format!("shows {}", host.clock(world.true_time()))),
        hint: "",
        fields: vec![
            number_field("Jump size", "Up to an hour", FieldId::Jump, draft.clock_step_us, MS_DECIMALS),
            number_field(
                "Drift rate",
                "Up to 500,000 ppm; a negative rate slows the clock down",
                FieldId::Rate,
                i64::from(draft.drift_ppm),
                0,
            ),
        ],
        acts: vec![
            form_button(shown, world, FormAction::ClockForward, "Jump forward".into()),
            form_button(shown, world, FormAction::ClockBack, "Jump back".into()),
            form_button(shown, world, FormAction::ClockRate, "Set the rate".into()),
        ],
    }
}

fn crash_point_group(shown: &Shown, world: &World, process: ProcessId) -> GroupView {
    let draft = &shown.selection.draft;
    let host = world.host(process);
    let mut points = to_strings(&["any action", "send", "write to stable storage", "indication"]);
    points.extend(message_kinds(shown).into_iter().map(|kind| format!("send of {kind}")));
    GroupView {
        name: "Crash at an exact point",
        state: host.and_then(|host| host.armed_crash()).map_or(String::new(), |armed| {
            let fault = match armed.kind {
                Some(_) => Fault::CrashAfterSends { process, sends: armed.left, kind: armed.kind },
                None => Fault::CrashAfterEffects { process, count: armed.left, of: armed.of },
            };
            format!("armed: {}", sentence::action(world.algorithm().as_ref(), &Action::Fault(fault)))
        }),
        hint: "The process crashes mid-step, right after the given number of actions. If the number is 0, it crashes \
             at the start of its next step.",
        fields: vec![
            number_field("Actions before the crash", "", FieldId::Count, i64::from(draft.effects_before_crash), 0),
            choice_field("Kind of action", "", FieldId::Point, points, draft.crash_point_index),
        ],
        acts: vec![form_button(
            shown,
            world,
            FormAction::CrashPoint,
            format!("Crash {} there", shown.names().of(process)),
        )],
    }
}

fn link_group(shown: &Shown, world: &World, process: ProcessId) -> GroupView {
    let (from, to) = target_link(shown, process);
    let names = shown.names();
    let from_name = names.of(from);
    let to_name = names.of(to);
    let process_count = world.plan().processes;
    GroupView {
        name: "Link",
        state: format!("{from_name} to {to_name}"),
        hint: "",
        fields: vec![
            choice_field("Other end", "", FieldId::Peer, names.of_first(process_count), to.index()),
            in_transit_field(shown),
        ],
        acts: vec![
            form_button(shown, world, FormAction::CutOneWay, format!("Cut {from_name}→{to_name}")),
            form_button(shown, world, FormAction::CutBothWays, "Cut both ways".into()),
            form_button(shown, world, FormAction::HealLink, "Heal".into()),
            fault_button(world, format!("Heal only {from_name}→{to_name}"), Fault::Heal { from, to, both: false }),
        ],
    }
}

/// Button of the form, with the reason if its fault is impossible now.
fn form_button(shown: &Shown, world: &World, action: FormAction, name: String) -> QuickActionView {
    let refused = match form_fault(shown, action) {
        Ok(fault) => world.refusal(&Action::Fault(fault)).map(|refusal| refusal.to_text(shown.names())),
        Err(why) => Some(why),
    };
    QuickActionView { name, key: "", message: PlayerInput::Act(ActMessage::Form(action)), refused }
}

fn in_transit_field(shown: &Shown) -> FieldView {
    let chosen = shown.selection.draft.in_transit as usize;
    choice_field("A message on a cut link", "", FieldId::InTransit, to_strings(&CUT_POLICY_LABELS), chosen)
}

/// The process that is interfered with, as a field.
pub fn target_field(shown: &Shown) -> FieldView {
    let mut options = vec!["–".to_owned()];
    options.extend(shown.names().of_first(shown.recording().plan().processes));
    let chosen = target_process(shown).map_or(0, |process| process.index() + 1);
    choice_field("Process", "", FieldId::Process, options, chosen)
}

/// Applies an action of the form, and closes its panel so that the result can be seen.
pub(crate) fn apply_form_action(player: &mut Player, action: FormAction) {
    match form_fault(player, action) {
        Ok(fault) => {
            if act(player, &Action::Fault(fault)).is_ok() {
                close_fault_form(player);
            }
        }
        Err(why) => player.refuse(why),
    }
}

/// Closes More faults, and on the page forgets who was chosen to collude.
pub fn close_fault_form(player: &mut Player) {
    player.view.panel = crate::player::message::Panel::None;
    if player.drawer.is_some() {
        player.selection.group = Set::new();
    }
}

/// Sets a field of the fault form. Returns whether the form has this field.
pub(crate) fn set_form_field(player: &mut Player, field_id: FieldId, value: i64) -> bool {
    let index = usize::try_from(value).unwrap_or(usize::MAX);
    let value_u16 = u16::try_from(value).unwrap_or(u16::MAX);
    let strategy = byzantine_strategies(player).into_iter().nth(index).map(|(_, strategy)| strategy);
    let kind_count = message_kinds(player).len();
    let draft = &mut player.selection.draft;
    match field_id {
        FieldId::Process => {
            let process = value_u16.checked_sub(1).map(ProcessId);
            player.selection.selection = process.map_or(Selection::Nothing, Selection::Process);
        }
        FieldId::Peer => {
            if let Some(from) = target_process(player) {
                player.selection.selection = Selection::Link(from, ProcessId(value_u16));
            }
        }
        FieldId::Share => draft.omitted_per_mille = value_u16,
        FieldId::Strategy => draft.strategy = strategy.unwrap_or(ByzantineStrategy::Silent),
        FieldId::Receiver(process) => {
            if !draft.receivers.remove(&process) {
                draft.receivers.insert(process);
            }
        }
        FieldId::Kind => {
            draft.message_kind = index.checked_sub(1).filter(|kind| *kind < kind_count).map(|kind| kind as u16)
        }
        FieldId::Jump => draft.clock_step_us = value,
        FieldId::Rate => draft.drift_ppm = i32::try_from(value).unwrap_or(i32::MAX),
        FieldId::Point => draft.crash_point_index = index.min(kind_count + 3),
        FieldId::Count => draft.effects_before_crash = u32::try_from(value).unwrap_or(0),
        FieldId::InTransit => draft.in_transit = cut_policy_at(value).unwrap_or_default(),
        _ => return false,
    }
    true
}
