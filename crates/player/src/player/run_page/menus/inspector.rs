//! View data of the page: properties, the inspector, the setup, the lists.

use crate::player::PlayerInput;
use crate::sim::verdict::RunVerdict;

use crate::faults::{ByzantineStrategy, Fault};
use crate::model::{ProcessId, ProcessNames, Set, Value, Variable, interned};
use crate::player::field::QuickActionView;
use crate::player::message::{ActMessage, Panel, PanelMessage, QuickAction};
use crate::player::shown::Shown;
use crate::scene::input::scene_input::Selection;
use crate::scene::words::{diff, forged, sentence};
use crate::sim::{Action, EventRow, Host, ProcessStatus, PropertyKind, PropertyStatus, World, flags};
use crate::trace::NEVER;

/// Most items of a list that the inspector shows: the last ones.
const MAX_LIST_ITEMS: usize = 24;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StatusTone {
    Holds,
    Reached,
    Open,
    Blocked,
    Broken,
}

/// A property and its status at the playhead.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PropertyView {
    pub name: String,
    pub promise: String,
    pub state: StatusTone,
    /// State of the property in words: why it is open, how it was violated.
    pub sentence: String,
    /// Event that violated the property.
    pub event: Option<u32>,
}

/// A variable with its value, and its previous value if this step changed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VariableView {
    pub name: &'static str,
    pub value: String,
    pub was: Option<String>,
    pub durable: bool,
    pub layer: u8,
    /// Whether the value was lost in a crash, because it was in memory only.
    pub lost: bool,
}

/// Details of the selection.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct InspectorView {
    pub title: String,
    /// Number of the step: "step 12".
    pub step: String,
    pub changes: Vec<String>,
    pub process: Option<ProcessId>,
    /// State of the process in one line.
    pub standing: String,
    pub variables: Vec<VariableView>,
    /// Fields of the selected message.
    pub fields: Vec<VariableView>,
    /// Quick actions on the selection.
    pub verbs: Vec<QuickActionView>,
    /// For a process: every link to another one.
    pub links: Vec<LinkView>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LinkView {
    pub other: ProcessId,
    pub cut_to: bool,
    pub cut_from: bool,
}

impl Shown {
    /// Every property with its status at the playhead. Under a lens there are none.
    pub fn property_views(&self) -> Vec<PropertyView> {
        // No process can judge the whole.
        if self.lens.viewpoint().is_some() {
            return Vec::new();
        }
        let world = self.world();
        let statuses = world.algorithm().properties().iter().zip(world.property_statuses());
        let is_question_open = self.reveal_limit().is_some();
        let cutoff = world.cutoff(u32::MAX);
        (0..=u8::MAX)
            .zip(statuses)
            .map(|(index, (info, status))| {
                let undecided = world.undecided(index, cutoff).map(|why| format!("Undecided: {why}"));
                let (state, sentence, event) = match status {
                    // The status could reveal the answer.
                    _ if is_question_open => (StatusTone::Open, "Answer the question first.".to_owned(), None),
                    _ if undecided.is_some() => (StatusTone::Open, undecided.unwrap_or_default(), None),
                    PropertyStatus::Holds => {
                        let caveat = world.skipped_events(index).map(|skipped| format!(", {}", skipped.caveat()));
                        (StatusTone::Holds, format!("Holds so far{}.", caveat.unwrap_or_default()), None)
                    }
                    PropertyStatus::Reached => (StatusTone::Reached, "Reached.".to_owned(), None),
                    PropertyStatus::Open(why) => (StatusTone::Open, format!("Not yet: {why}"), None),
                    PropertyStatus::Blocked(why) if info.kind == PropertyKind::Always => {
                        (StatusTone::Blocked, format!("Not guaranteed in this run: {why}"), None)
                    }
                    PropertyStatus::Blocked(why) => {
                        (StatusTone::Blocked, format!("Blocked (not a violation): {why}"), None)
                    }
                    PropertyStatus::Broken { event, violation } => {
                        let text = match info.kind {
                            PropertyKind::Always => format!("Violated at step {event}: {}", violation.sentence),
                            PropertyKind::Eventually if world.is_over() => {
                                format!("Never happened: {}", violation.sentence)
                            }
                            // It has missed its deadline, but the run goes on, so it may still happen.
                            PropertyKind::Eventually => format!("Overdue: {}", violation.sentence),
                        };
                        let reasons = world.plan().reasons_not_promised(&**world.algorithm(), info);
                        let text =
                            reasons.iter().fold(text, |text, why| format!("{text}. Not guaranteed in this run: {why}"));
                        (StatusTone::Broken, text, Some(event))
                    }
                };
                PropertyView {
                    name: info.name.to_owned(),
                    promise: info.promise.to_owned(),
                    state,
                    sentence: sentence::with_full_stop(sentence),
                    event,
                }
            })
            .collect()
    }
}

/// Details of the selection; without one, of the process at which the last step happened.
pub fn inspector(shown: &Shown) -> InspectorView {
    let event = match shown.selection.selection {
        Selection::Event(event) => event,
        _ => shown.playback.event,
    };
    let replayed = shown.recording().replayed(event.min(shown.playback.event));
    let event_process = replayed.step.row.at_process();
    let mut view = InspectorView {
        title: sentence::event(shown.recording(), event.min(shown.playback.event)),
        step: format!("step {}", event.min(shown.playback.event)),
        changes: sentence::changes(&replayed, shown.view.looks.folded),
        ..InspectorView::default()
    };
    if let Selection::Message(serial) = shown.selection.selection {
        inspect_message(shown, serial, &mut view);
        return view;
    }
    if let Selection::Link(from, to) = shown.selection.selection {
        inspect_link(shown, from, to, &mut view);
        return view;
    }
    let process = match shown.selection.selection {
        Selection::Process(process) => Some(process),
        _ => event_process,
    };
    let Some(process) = process.filter(|process| process.0 < shown.recording().plan().processes) else {
        return view;
    };
    view.process = Some(process);
    if event_process == Some(process) && shown.lens.viewpoint().is_none() {
        view.fields = logged_fields(shown, &replayed.step.row);
    }
    // A selected event shows the state right after it; anything else, the state at the playhead.
    let world = match shown.selection.selection {
        Selection::Event(_) => replayed.after.clone(),
        _ => shown.world(),
    };
    view.standing = shown.process_sentence(&world, process);
    view.verbs = process_buttons(shown, process);
    if shown.lens.viewpoint().is_some_and(|viewpoint| viewpoint.never_heard_of(process)) {
        return view;
    }
    let before = if event_process == Some(process) { replayed.before } else { world.clone() };
    let old_variables = shown.visible_variables(&before, process);
    let new_variables = shown.visible_variables(&world, process);
    let names = shown.names();
    view.variables = variable_views(&old_variables, &new_variables, names);
    if world.host(process).is_some_and(|host| host.state.is_none()) {
        let lost = old_variables.iter().filter(|variable| !variable.durable);
        view.variables.extend(lost.map(|variable| VariableView {
            name: variable.name,
            value: String::new(),
            was: Some(abridged_text(&variable.value, names)),
            durable: false,
            layer: variable.layer,
            lost: true,
        }));
    }
    let changed = diff::changes(&old_variables, &new_variables, names);
    view.changes.extend(changed.iter().map(|(name, change)| diff::sentence(name, change)));
    if shown.lens.viewpoint().is_some() {
        return view;
    }
    let others = ProcessId::all(world.plan().processes).filter(|other| *other != process);
    let link = |other| LinkView { other, cut_to: world.is_cut(process, other), cut_from: world.is_cut(other, process) };
    view.links = others.take(12).map(link).collect();
    view
}

/// What the program of a recorded run has logged beside an event.
fn logged_fields(shown: &Shown, row: &EventRow) -> Vec<VariableView> {
    let run = shown.recording().algorithm().recorded().filter(|_| !row.has(flags::JOINED));
    let logged = run.map_or(Vec::new(), |run| run.logged_fields(row.timer));
    let field = |(name, value): (String, String)| VariableView {
        name: interned(&name),
        value,
        was: None,
        durable: false,
        layer: 0,
        lost: false,
    };
    logged.into_iter().map(field).collect()
}

/// Description of the selection for screen readers.
pub fn selection_sentence(shown: &Shown) -> String {
    match shown.selection.selection {
        Selection::Nothing => "Nothing is selected.".to_owned(),
        Selection::Process(process) => format!("Selected: {}.", shown.process_sentence(&shown.world(), process)),
        Selection::Event(event) => format!("Selected: step {event}. {}", sentence::event(shown.recording(), event)),
        Selection::Message(serial) => format!("Selected: {}", message_title(shown, serial)),
        Selection::Link(from, to) => format!("Selected: {}", link_title(shown, from, to)),
    }
}

fn message_title(shown: &Shown, serial: u32) -> String {
    sentence::message(&shown.scene_input(shown.playback.event as f32, None, 1.0), serial)
}

fn link_title(shown: &Shown, from: ProcessId, to: ProcessId) -> String {
    let from_name = shown.names().of(from);
    let to_name = shown.names().of(to);
    let world = shown.world();
    let state = match (world.is_cut(from, to), world.is_cut(to, from)) {
        _ if shown.lens.viewpoint().is_some() => "its state isn't visible in this view".to_owned(),
        (true, true) => "cut in both directions".to_owned(),
        (true, false) => format!("cut from {from_name} to {to_name}"),
        (false, true) => format!("cut from {to_name} to {from_name}"),
        (false, false) => "working".to_owned(),
    };
    format!("Link between {from_name} and {to_name}: {state}.")
}

impl Shown {
    pub(crate) fn visible_variables(&self, world: &World, process: ProcessId) -> Vec<Variable> {
        let mut variables = world.variables(process);
        variables.retain(|variable| !self.view.looks.folded || variable.layer == 0);
        variables
    }
}

fn inspect_message(shown: &Shown, serial: u32, view: &mut InspectorView) {
    let recording = shown.recording();
    let Some(row) = recording.message(serial) else { return };
    let input = shown.scene_input(shown.playback.event as f32, None, 1.0);
    view.title = message_title(shown, serial);
    view.changes.clear();
    let ended = if input.has_ended(row) { format!(", in flight until step {}", row.ended) } else { String::new() };
    view.step = format!("sent at step {}{ended}", row.sent);
    view.fields = message_fields(shown, serial);
    let is_in_flight = row.sent <= shown.playback.event && !(row.ended != NEVER && row.ended <= shown.playback.event);
    let refused = |verb: QuickAction| {
        let action = shown.action_for(verb).err();
        action.or_else(|| (!is_in_flight).then(|| "The message isn't in flight at this step.".to_owned()))
    };
    let held = shown.world().message(row.id).is_some_and(|message| message.held);
    let verb = |name: &str, key, verb| QuickActionView {
        name: name.to_owned(),
        key,
        message: PlayerInput::Act(ActMessage::Quick(verb)),
        refused: refused(verb),
    };
    view.verbs = vec![
        verb("Deliver now", "Enter", QuickAction::Now),
        verb("Drop", "X", QuickAction::Kill),
        verb(if held { "Release" } else { "Hold" }, "H", QuickAction::Hold),
        verb("Delay 20 ms", "L", QuickAction::Slow),
        verb("Duplicate", "U", QuickAction::Double),
    ];
    let world = shown.world();
    view.verbs.push(fault_button(&world, "Corrupt".to_owned(), "", Fault::Corrupt { message: row.id }));
    if shown.lens.viewpoint().is_none() && world.host(row.id.from).is_some_and(Host::is_byzantine) {
        let forgeries = world.algorithm().forgeries().iter().zip(0..);
        view.verbs.extend(forgeries.map(|(name, forgery)| {
            fault_button(&world, format!("Forge: {name}"), "", Fault::Forge { message: row.id, forgery })
        }));
    }
}

/// Fields of a message: read from the world while it is in flight, else found by replaying its sending. A forged
/// message also shows its original values.
fn message_fields(shown: &Shown, serial: u32) -> Vec<VariableView> {
    let recording = shown.recording();
    let Some(row) = recording.message(serial) else { return Vec::new() };
    let algorithm = recording.algorithm();
    // Use the last world in which the message is in flight: it may have been forged after it was sent.
    let last_world = recording.world_at(row.ended.saturating_sub(1).max(row.sent));
    let world = shown.world();
    let in_flight = world.message(row.id).or_else(|| last_world.message(row.id));
    let original = (row.forged && shown.lens.viewpoint().is_none() || in_flight.is_none())
        .then(|| forged::original_message(recording, row));
    let original = original.flatten().map(|(message, _)| algorithm.fields(&*message));
    let actual = in_flight.map(|message| algorithm.fields(&*message.payload));
    let original_value = |field: &(&'static str, Value)| {
        let before = original.iter().flatten().find(|before| before.0 == field.0 && before.1 != field.1);
        before.map(|before| abridged_text(&before.1, shown.names()))
    };
    let field = |field: &(&'static str, Value)| VariableView {
        name: field.0,
        value: field.1.to_phrase(shown.names()),
        was: original_value(field),
        durable: false,
        layer: 0,
        lost: false,
    };
    actual.as_ref().or(original.as_ref()).map_or(Vec::new(), |fields| fields.iter().map(field).collect())
}

fn inspect_link(shown: &Shown, from: ProcessId, to: ProcessId, view: &mut InspectorView) {
    let from_name = shown.names().of(from);
    let to_name = shown.names().of(to);
    let world = shown.world();
    view.title = link_title(shown, from, to);
    view.step = String::new();
    view.changes.clear();
    let button = |name: String, key, fault: Fault| fault_button(&world, name, key, fault);
    view.verbs = vec![
        button("Cut".into(), "X", Fault::Cut { from, to, both: true }),
        button("Heal".into(), "R", Fault::Heal { from, to, both: true }),
        button(format!("Cut {from_name}→{to_name} only"), "", Fault::Cut { from, to, both: false }),
        button(format!("Cut {to_name}→{from_name} only"), "", Fault::Cut { from: to, to: from, both: false }),
        button(format!("Heal {from_name}→{to_name} only"), "", Fault::Heal { from, to, both: false }),
        button(format!("Heal {to_name}→{from_name} only"), "", Fault::Heal { from: to, to: from, both: false }),
        more_faults_button(),
    ];
}

fn process_buttons(shown: &Shown, process: ProcessId) -> Vec<QuickActionView> {
    let world = shown.world();
    let status = world.host(process).map_or(ProcessStatus::Up, |host| host.status());
    let is_slowed = world.host(process).is_some_and(|host| host.percent != 100);
    let button = |name: &str, key, action| action_button(&world, name.to_owned(), key, action);
    let fault = |name: &str, key, fault| button(name, key, Action::Fault(fault));
    let mut buttons = Vec::new();
    match status {
        ProcessStatus::Crashed => buttons.push(fault("Recover", "R", Fault::Recover { process })),
        _ => buttons.push(fault("Crash", "X", Fault::Crash { process })),
    }
    if status == ProcessStatus::Crashed && world.host(process).is_some_and(|host| host.stable.is_some()) {
        buttons.push(fault("Replace disk", "F8", Fault::NewDisk { process }));
    }
    match status {
        ProcessStatus::Paused => buttons.push(fault("Resume", "H", Fault::Resume { process })),
        _ => buttons.push(fault("Pause", "H", Fault::Pause { process })),
    }
    let percent = if is_slowed { 100 } else { 200 };
    let name = if is_slowed { "Full speed" } else { "Half speed" };
    buttons.push(fault(name, "L", Fault::Slow { process, percent }));
    let timers = world.host(process).map(|host| host.timers.clone()).unwrap_or_default();
    for armed in timers {
        let name = match world.algorithm().recorded() {
            Some(_) => "Continue now".to_owned(),
            None => format!("Fire {} timer", world.algorithm().timer_name(armed.timer)),
        };
        buttons.push(button(&name, "T", Action::Fire { process, timer: armed.timer }));
    }
    for (index, (offer, kind)) in world.offers_at(process).enumerate() {
        let argument = kind.argument.map_or(0, |argument| argument.default);
        let action = shown.with_fresh_argument(Action::Request { process, offer, argument });
        let name = sentence::action(&**world.algorithm(), &action);
        buttons.push(button(&name, if index == 0 { "W" } else { "" }, action));
    }
    buttons.push(more_faults_button());
    let mut group: Set<ProcessId> = shown.selection.group.clone();
    group.insert(process);
    let colluders: Vec<ProcessId> = group.into_iter().collect();
    let isolate = Fault::Isolate { group: vec![process] };
    buttons.push(fault(
        &sentence::capital(&sentence::split(&[process], world.plan().processes, shown.names())),
        "",
        isolate,
    ));
    // Chosen processes collude.
    let byzantine = |strategy| Fault::Byzantine { processes: colluders.clone(), to: Vec::new(), kind: None, strategy };
    let forgeries = world.algorithm().forgeries().iter().zip(0..);
    let mut strategies: Vec<(String, ByzantineStrategy)> = forgeries
        .map(|(name, forgery)| (format!("Byzantine: send {name}"), ByzantineStrategy::Forge(forgery)))
        .collect();
    if !strategies.is_empty() {
        strategies.push(("Byzantine: send random messages".to_owned(), ByzantineStrategy::Arbitrary));
        strategies.push(("Byzantine: send nothing".to_owned(), ByzantineStrategy::Silent));
    }
    if shown.lens.viewpoint().is_none() && world.host(process).is_some_and(Host::is_byzantine) {
        strategies.push(("Follow the algorithm again".to_owned(), ByzantineStrategy::Honest));
    }
    buttons.extend(strategies.into_iter().map(|(name, strategy)| fault(&name, "", byzantine(strategy))));
    for sends in 1..=3u32 {
        let name = if sends == 1 { "Crash after next send".to_owned() } else { format!("after {sends} sends") };
        buttons.push(fault(&name, "", Fault::CrashAfterSends { process, sends, kind: None }));
    }
    buttons
}

fn fault_button(world: &World, name: String, key: &'static str, fault: Fault) -> QuickActionView {
    action_button(world, name, key, Action::Fault(fault))
}

fn action_button(world: &World, name: String, key: &'static str, action: Action) -> QuickActionView {
    let refused = world.refusal(&action).map(|refusal| refusal.to_text(world.names()));
    QuickActionView { name, key, message: PlayerInput::Act(ActMessage::Action(action)), refused }
}

/// Button that opens the fault form.
fn more_faults_button() -> QuickActionView {
    QuickActionView {
        name: "More faults".to_owned(),
        key: ".",
        message: PlayerInput::Panel(PanelMessage::Show(Panel::Interfere)),
        refused: None,
    }
}

/// A value for the inspector: a log of thousands of entries would cover everything else, and takes the browser long to
/// lay out. Scripts get values whole.
pub fn abridged_text(value: &Value, names: ProcessNames<'_>) -> String {
    match value {
        Value::List(list) if list.len() > MAX_LIST_ITEMS => {
            let (earlier, last) = list.split_at(list.len() - MAX_LIST_ITEMS);
            let last: Vec<String> = last.iter().map(|item| item.to_text(names)).collect();
            format!("[… {} earlier, {}]", earlier.len(), last.join(", "))
        }
        _ => value.to_phrase(names),
    }
}

fn variable_views(before: &[Variable], after: &[Variable], names: ProcessNames<'_>) -> Vec<VariableView> {
    let view = |variable: &Variable| {
        let earlier = before
            .iter()
            .find(|other| (other.name, other.layer) == (variable.name, variable.layer))
            .map(|other| &other.value);
        let was = earlier.filter(|earlier| **earlier != variable.value).map(|earlier| abridged_text(earlier, names));
        VariableView {
            name: variable.name,
            value: abridged_text(&variable.value, names),
            was,
            durable: variable.durable,
            layer: variable.layer,
            lost: false,
        }
    };
    after.iter().map(view).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_end_of_a_long_list_is_shown_and_the_rest_counted() {
        let list = |length: i64| Value::List((0..length).map(Value::Number).collect());
        assert_eq!(abridged_text(&list(3), ProcessNames::LETTERS), "[0, 1, 2]");
        assert!(abridged_text(&list(24), ProcessNames::LETTERS).starts_with("[0, 1, "));
        let long = abridged_text(&list(9_000), ProcessNames::LETTERS);
        assert!(long.starts_with("[… 8976 earlier, 8976, "), "{long}");
        assert!(long.ends_with(", 8999]"), "{long}");
    }

    #[test]
    fn a_variable_that_changed_says_what_it_was() {
        let variable = |value: u32| vec![Variable::volatile("term", value)];
        let same = &variable_views(&variable(1), &variable(1), ProcessNames::LETTERS)[0];
        assert_eq!((same.value.as_str(), &same.was), ("1", &None));
        let changed = &variable_views(&variable(1), &variable(2), ProcessNames::LETTERS)[0];
        assert_eq!((changed.value.as_str(), changed.was.as_deref()), ("2", Some("1")));
    }
}
