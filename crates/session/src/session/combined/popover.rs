//! The popover of the run page: the contents of the selected message or process, and then what can be done to it.

use crate::player::PlayerInput;
use crate::scene::run_view::table::model::state_table;
use crate::scene::run_view::timeline::message_text::message_fields;
use crate::scene::words::generic::message_name;

use crate::faults::Fault;
use crate::model::{MILLISECOND, ProcessId};
use crate::player::Shown;
use crate::player::interfere::typing::requests_for;
use crate::player::message::ActMessage;
use crate::player::run_page::menus::choices::MenuChoice;
use crate::player::run_page::menus::clock::{ClockChoice, clock_choices};
use crate::player::run_page::menus::inspector::{VariableView, abridged_text, inspector};
use crate::player::run_page::menus::selection::selection_menu;
use crate::player::run_page::picture::outline::outline;
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::input::scene_input::Selection;
use crate::scene::run_view::options::Picture;
use crate::scene::words::{sentence, short};
use crate::session::lesson::acts::move_name;
use crate::session::session::Session;
use crate::session::{ExerciseView, Input};
use crate::sim::{Action, ColumnStyle, Narration, StateCell};

/// A run with more processes than this doesn't give each of them a lane.
const MAX_PROCESSES_WITH_LANES: u16 = 9;
/// A longer list is shown as text, because its boxes would fill the popover.
const MAX_BOXES: usize = 16;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Popover {
    pub title: String,
    /// Where the message is, or the role of the process.
    pub status: String,
    /// For an event, the rule behind it.
    pub reason: String,
    pub sections: Vec<Section>,
    /// Groups of actions. There are none during a question.
    pub actions: Vec<Vec<MenuChoice>>,
    /// The moves on a process's clock, which share one row.
    pub clock: Vec<ClockChoice>,
    /// A process that may lose its lane, and whether the lane is pinned.
    pub lane: Option<(ProcessId, bool)>,
    /// The links whose menus it leads to.
    pub links: Vec<(ProcessId, ProcessId)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Section {
    pub heading: &'static str,
    pub entries: Vec<Entry>,
}

/// A field of a message, or a variable of a process.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// The name in the code.
    pub id: &'static str,
    /// The name in the state table, which may be the paper's.
    pub name: &'static str,
    pub value: StateCell,
    /// The value before this step, if the step changed it.
    pub was: Option<String>,
    pub meaning: &'static str,
    /// Whether the variable is pinned as a column. It is `None` for a field and for one of the usual columns.
    pub is_pinned: Option<bool>,
}

/// The popover for what is selected, if that has one.
pub fn popover(session: &Session) -> Option<Popover> {
    let shown = session.visible();
    let contents = match shown.selection.selection {
        Selection::Process(process) => process_contents(session, process),
        Selection::Message(serial) => message_contents(shown, serial, session.offers_moves())?,
        Selection::Link(..) if session.offers_moves() => {
            Popover { title: selection_menu(shown)?.name, ..Popover::default() }
        }
        Selection::Event(event) if shown.has_event_card() => {
            let Narration { headline, reason, .. } = shown.narration(event);
            Popover { title: selection_menu(shown)?.name, status: headline, reason, ..Popover::default() }
        }
        _ => return None,
    };
    let mut actions = actions(session);
    actions.iter_mut().flatten().for_each(|choice| show_typed_text(session, choice));
    let clock = match session.selection.selection {
        Selection::Process(process) if session.offers_moves() && !session.has_goal() => {
            clock_choices(session.calm_run(), process)
        }
        _ => Vec::new(),
    };
    Some(Popover { actions, clock, links: links(session), ..contents })
}

/// The link of the selected message, or the links of the selected process if they are few.
fn links(session: &Session) -> Vec<(ProcessId, ProcessId)> {
    let world = session.world();
    let mut links: Vec<(ProcessId, ProcessId)> = match session.selection.selection {
        _ if !session.is_watched() || session.has_goal() => Vec::new(),
        Selection::Message(serial) => {
            session.recording().message(serial).map(|row| (row.id.from, row.id.to)).into_iter().collect()
        }
        Selection::Process(process) => ProcessId::all(world.plan().processes).map(|other| (process, other)).collect(),
        _ => Vec::new(),
    };
    links.retain(|(from, to)| from != to && world.has_link(*from, *to));
    if links.len() < usize::from(MAX_PROCESSES_WITH_LANES) { links } else { Vec::new() }
}

fn actions(session: &Session) -> Vec<Vec<MenuChoice>> {
    if !session.offers_moves() {
        return Some(lesson_moves(session)).filter(|moves| !moves.is_empty()).into_iter().collect();
    }
    // The choices depend on the state, so in one process's view they must come from what that process knows.
    let shown = session.calm_run();
    let mut menu = if session.has_goal() { session.challenge_selection_menu() } else { selection_menu(shown) };
    if matches!(session.selection.selection, Selection::Link(..)) && session.picture() == Picture::Network {
        // Only between two lanes does a link say where to split the processes.
        let is_split = |choice: &MenuChoice| {
            matches!(choice.message, PlayerInput::Act(ActMessage::Action(Action::Fault(Fault::Isolate { .. }))))
        };
        menu.iter_mut().flat_map(|menu| &mut menu.groups).for_each(|group| group.retain(|choice| !is_split(choice)));
    }
    for choice in menu.iter_mut().flat_map(|menu| &mut menu.groups).flatten() {
        let label = choice.shortcut.take().map(|key| session.workspace.keymap.key_label(&key));
        choice.shortcut = label.filter(|label| !label.is_empty());
    }
    menu.map_or_else(Vec::new, |menu| menu.groups)
}

/// The moves that the lesson's exercise allows on the selected message or process.
fn lesson_moves(session: &Session) -> Vec<MenuChoice> {
    let beat = session.beat_view().filter(|beat| !beat.is_elsewhere);
    let Some(ExerciseView::Act { groups, .. }) = beat.map(|beat| beat.exercise) else { return Vec::new() };
    let is_on_selection = |action: &Action| match (session.selection.selection, action) {
        (
            Selection::Message(serial),
            Action::Deliver { message } | Action::Fault(Fault::Delay { message, .. } | Fault::Drop { message }),
        ) => session.recording().message(serial).is_some_and(|row| row.id == *message),
        (Selection::Process(selected), Action::Fire { process, .. } | Action::Request { process, .. }) => {
            selected == *process
        }
        (Selection::Process(selected), Action::Fault(Fault::Isolate { group })) => *group == [selected],
        (_, Action::Fault(Fault::Delay { .. } | Fault::Drop { .. })) => false,
        (Selection::Process(selected), Action::Fault(fault)) => fault.process() == Some(selected),
        _ => false,
    };
    let is_message = matches!(session.selection.selection, Selection::Message(_));
    let mut moves = Vec::new();
    for group in groups {
        for (target, action) in group.acts.into_iter().filter(|(_, action)| is_on_selection(action)) {
            let verb = move_name(group.verb);
            let name = match action {
                _ if is_message => verb,
                Action::Fire { process, .. }
                    if session.world().host(process).is_some_and(|host| host.timers.len() == 1) =>
                {
                    "Time out now".to_owned()
                }
                Action::Fire { timer, .. } => {
                    format!("Time out now ({})", session.world().algorithm().timer_name(timer))
                }
                _ => format!("{verb} {target}"),
            };
            moves.push(MenuChoice::new(name, GlyphKind::IconNext, ActMessage::Action(action).into()));
        }
    }
    moves
}

/// The fields of a message. During a question, the time until it arrives could give the answer away.
fn message_contents(shown: &Shown, serial: u32, tells_arrival: bool) -> Option<Popover> {
    let (recording, event) = (shown.recording(), shown.playback.event);
    let row = recording.message(serial).filter(|row| row.sent <= event)?;
    let spec = recording.algorithm().view_spec();
    let names = shown.names();
    let entry = |(name, value): &(&'static str, _)| {
        let boxes = Some(StateCell::of_variable(value, ColumnStyle::Queue, names))
            .filter(|cell| cell.items().len() <= MAX_BOXES);
        let value = boxes.unwrap_or_else(|| StateCell::value(abridged_text(value, names)));
        Entry { id: name, name, value, was: None, meaning: spec.meaning(name), is_pinned: None }
    };
    let entries: Vec<Entry> = message_fields(recording, serial, event).iter().map(entry).collect();
    let input = shown.scene_input(event as f32, None, 1.0);
    let in_flight = input.world.message(row.id).filter(|message| !message.held && !message.waits);
    let is_timed = tells_arrival && in_flight.is_some() && shown.lens.viewpoint().is_none() && !row.moved;
    let whereabouts = sentence::message(&input, serial);
    let route = format!(" from {} to {}", names.of(row.id.from), names.of(row.id.to));
    let fate = whereabouts.rsplit_once(&route).map_or("", |(_, fate)| fate.trim_matches([',', ':', '.', ' ']));
    let mut status = format!("From {} to {} · {fate}", names.of(row.id.from), names.of(row.id.to));
    if is_timed {
        let micros = row.due.since(input.world.now()).div_ceil(MILLISECOND) * MILLISECOND;
        status += &format!(", due in {}", short::short_duration(micros));
    }
    let heading = if entries.is_empty() { "This message has no fields." } else { "" };
    let title = message_name(&**recording.algorithm(), row.kind).to_owned();
    Some(Popover { title, status, sections: vec![Section { heading, entries }], ..Popover::default() })
}

fn process_contents(session: &Session, process: ProcessId) -> Popover {
    let (shown, drawn) = (session.visible(), session.calm_run());
    let spec = shown.recording().algorithm().view_spec();
    let table = state_table(&drawn.scene_input(drawn.playback.event as f32, None, 1.0), &outline(drawn), &[process]);
    let row = table.rows.first();
    let entry = |variable: &VariableView| {
        let column = table.columns.iter().position(|column| column.column.name == variable.name);
        let cell = column.and_then(|column| row?.cells.get(column)).map(|cell| &cell.content);
        let boxes = cell.filter(|cell| (1..=MAX_BOXES).contains(&cell.items().len()));
        let text = if variable.lost { "lost" } else { &variable.value };
        let declared = spec.columns.iter().find(|column| column.name == variable.name);
        let is_pinned = session.pins.columns.iter().any(|pinned| pinned == variable.name);
        Entry {
            id: variable.name,
            name: declared.map_or(variable.name, |column| column.heading),
            value: boxes.cloned().unwrap_or_else(|| StateCell::value(text)),
            was: variable.was.clone(),
            meaning: spec.meaning(variable.name),
            is_pinned: (is_pinned || column.is_none() && variable.layer == 0).then_some(is_pinned),
        }
    };
    let mut variables = inspector(shown).variables;
    for variable in &mut variables {
        variable.durable &= !spec.is_unsaved(shown.recording().plan(), variable.name);
    }
    let has_disk = variables.iter().any(|variable| variable.durable);
    let section = |heading: &'static str, is_durable: bool| {
        let entries: Vec<Entry> =
            variables.iter().filter(|variable| variable.durable == is_durable).map(entry).collect();
        (!entries.is_empty()).then_some(Section { heading, entries })
    };
    let sections = [section("On disk", true), section(if has_disk { "In memory, lost in a crash" } else { "" }, false)];
    let role = row.iter().flat_map(|row| [row.role.as_str(), &row.role_note]).filter(|part| !part.is_empty());
    let may_lose_lane = shown.recording().plan().processes > MAX_PROCESSES_WITH_LANES;
    Popover {
        title: session.names().of(process).to_string(),
        status: role.collect::<Vec<_>>().join(" · "),
        sections: sections.into_iter().flatten().collect(),
        lane: may_lose_lane.then(|| (process, session.pins.lanes.contains(&process))),
        ..Popover::default()
    }
}

/// The request of this choice and the text in its field, unless that is empty.
fn typed_request<'a>(session: &'a Session, choice: &MenuChoice) -> Option<(Action, &'a str)> {
    let text = session.typed_texts.get(&choice.request_value.as_ref()?.offer)?;
    let PlayerInput::Act(ActMessage::Action(request)) = &choice.message else { return None };
    if text.is_empty() {
        return None;
    }
    Some((request.clone(), text))
}

/// Puts the typed text into the name of its request, and says what is wrong with it.
fn show_typed_text(session: &Session, choice: &mut MenuChoice) {
    let Some((request @ Action::Request { offer, argument, .. }, text)) = typed_request(session, choice) else {
        return;
    };
    let algorithm = &**session.recording().algorithm();
    let label = session.playground_section().requests.fill(algorithm, offer, argument, Some(text));
    choice.name = label.unwrap_or_else(|| format!("Type “{text}”"));
    choice.refusal = requests_for(session, &request, text).err().map(|error| error.to_string());
}

/// What a click on this choice sends.
pub fn input_of(session: &Session, choice: &MenuChoice) -> Input {
    match typed_request(session, choice) {
        Some((request, text)) => Input::Player(PlayerInput::TypeText(request, text.to_owned())),
        None => choice.message.clone().into(),
    }
}
