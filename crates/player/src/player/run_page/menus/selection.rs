//! The menus of a process, a link, and a message. A scenario and a playground have the same ones.

use crate::player::PlayerInput;
use crate::sim::directive::Directive;
use crate::sim::link_change::LinkChange;

use super::choices::{MenuChoice, SelectionMenu, action_choice};
use super::flight::{holds_up_others, last_event_in_flight, overtaking_choice};
use super::requests::request_choices;
use crate::faults::{ByzantineStrategy, Fault};
use crate::model::{FailureModel, MILLISECOND, ProcessId};
use crate::player::interfere::quick_action::{DELAY_STEP_US, crash_action};
use crate::player::interfere::sides::{has_partition, other_side};
use crate::player::lookup::messages_in_flight;
use crate::player::message::{
    ActMessage, CausalityMessage, LensMessage, Panel, PanelMessage, PlaybackMessage, QuickAction,
};
use crate::player::run_page::overlay::chips::{behave, is_lying};
use crate::player::shown::Shown;
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::input::scene_input::Selection;
use crate::scene::words::sentence;
use crate::sim::{Action, ProcessStatus};
use crate::trace::MessageRow;

/// Each click on "Slow down" takes the next of these factors.
const DELAY_FACTORS: [u8; 3] = [3, 10, 30];
/// The shares of a link's messages that the menu offers to lose.
const LOSS_PERCENTS: [u8; 2] = [20, 50];

/// Choices for the process, the link, or the message that is selected.
pub fn selection_menu(shown: &Shown) -> Option<SelectionMenu> {
    match shown.selection.selection {
        Selection::Process(process) => Some(process_menu(shown, process)),
        Selection::Message(serial) => message_menu(shown, serial),
        Selection::Link(from, to) => Some(link_menu(shown, from, to)),
        Selection::Event(event) if shown.has_event_card() => Some(event_menu(shown, event)),
        _ => None,
    }
}

/// Adds the default key of a choice, unless that is empty.
fn with_shortcut(choice: MenuChoice, key: &str) -> MenuChoice {
    MenuChoice { shortcut: (!key.is_empty()).then(|| key.to_owned()), ..choice }
}

fn fault_choice(shown: &Shown, name: String, icon: GlyphKind, key: &str, fault: Fault) -> MenuChoice {
    with_shortcut(action_choice(shown, name, icon, Action::Fault(fault)), key)
}

/// A choice that acts on the selection as this key does.
fn quick_choice(shown: &Shown, name: String, icon: GlyphKind, key: &str, quick: QuickAction) -> MenuChoice {
    with_shortcut(MenuChoice::new(name, icon, ActMessage::Quick(quick).into()).then_play_in(shown), key)
}

/// The choice that draws a cut through the selected event.
pub fn cut_here() -> MenuChoice {
    MenuChoice::new("Cut here".to_owned(), GlyphKind::IconKnife, CausalityMessage::CutHere.into())
}

fn event_menu(shown: &Shown, event: u32) -> SelectionMenu {
    let choice = |name: &str, icon, message: PlayerInput| MenuChoice::new(name.to_owned(), icon, message);
    let mut choices = Vec::new();
    if shown.lens.process.is_none() {
        choices.push(cut_here());
    }
    if shown.causality.cut.is_some() {
        choices.push(choice("Remove the cut", GlyphKind::IconClose, CausalityMessage::NoCut.into()));
    }
    if event != shown.playback.event {
        choices.push(choice("Go to this step", GlyphKind::IconBack, PlaybackMessage::Seek(event).into()));
    }
    SelectionMenu { name: format!("Step {event}"), description: String::new(), groups: vec![choices] }
}

fn process_menu(shown: &Shown, process: ProcessId) -> SelectionMenu {
    let who = shown.names().of(process);
    let world = shown.world();
    let host = world.host(process);
    let status = host.map_or(ProcessStatus::Up, |host| host.status());
    let fault = |verb: &str, icon, key, fault| fault_choice(shown, format!("{verb} {who}"), icon, key, fault);
    let crash = action_choice(shown, format!("Crash {who}"), GlyphKind::Crash, crash_action(shown, process));
    let crash = MenuChoice { effect: crash_loss_text(shown, process), ..with_shortcut(crash, "x") };
    let mut faults = match status {
        ProcessStatus::Crashed => vec![fault("Restart", GlyphKind::Recover, "r", Fault::Recover { process })],
        ProcessStatus::Paused => vec![fault("Resume", GlyphKind::Resume, "r", Fault::Resume { process }), crash],
        ProcessStatus::Up => {
            let has_timer = host.is_some_and(|host| !host.timers.is_empty());
            let time_out = quick_choice(shown, "Time out now".to_owned(), GlyphKind::TimerFires, "t", QuickAction::Now);
            let pause = fault("Pause", GlyphKind::Pause, "h", Fault::Pause { process });
            [crash].into_iter().chain(has_timer.then_some(time_out)).chain([pause]).collect()
        }
    };
    faults.push(match other_side(&world, process) {
        Some(_) => {
            quick_choice(shown, "Move to the other side".to_owned(), GlyphKind::IconKnife, "", QuickAction::Isolate)
        }
        None => fault("Isolate", GlyphKind::IconKnife, "", Fault::Isolate { group: vec![process] }),
    });
    if host.is_some_and(|host| host.stable.is_some()) {
        let name = "Restart with an empty disk".to_owned();
        faults.push(quick_choice(shown, name, GlyphKind::Disk, "F8", QuickAction::NewDisk));
    }
    faults.extend(byzantine_choices(shown, process));
    faults.extend(heal_all(shown));
    faults.retain(|choice| choice.refusal.is_none());
    let see_as = PlayerInput::Lens(LensMessage::SeeAs(Some(process)));
    let see_as = MenuChoice::new(format!("Show only what {who} knows"), GlyphKind::IconEye, see_as);
    let mut requests = if status == ProcessStatus::Up { request_choices(shown, process) } else { Vec::new() };
    requests.retain(|request| faults.iter().all(|fault| fault.message != request.message));
    let views = more_faults(shown).into_iter().chain([with_shortcut(see_as, "Shift+e")]);
    let groups = [requests, faults, views.collect()];
    SelectionMenu {
        name: who.to_string(),
        description: world.role(process).map_or(String::new(), |role| role.name.to_owned()),
        groups: groups.into_iter().filter(|group: &Vec<MenuChoice>| !group.is_empty()).collect(),
    }
}

/// The choice that opens the panel of faults, which a compact player doesn't have.
fn more_faults(shown: &Shown) -> Option<MenuChoice> {
    let more = MenuChoice::new("More faults…".to_owned(), GlyphKind::Bolt, PanelMessage::Show(Panel::Interfere).into());
    // In a presentation, the period blanks the screen.
    let more = with_shortcut(more, if shown.view.presenting.is_some() { "" } else { "." });
    (!shown.view.looks.is_compact).then_some(more)
}

fn heal_all(shown: &Shown) -> Option<MenuChoice> {
    let world = shown.world();
    let name = if has_partition(&world) { "Heal the partition" } else { "Heal all links" };
    world.cuts().next()?;
    Some(fault_choice(shown, name.to_owned(), GlyphKind::IconRelease, "", Fault::HealAll))
}

/// The ways in which a process can lie, if the algorithm has that fault.
fn byzantine_choices(shown: &Shown, process: ProcessId) -> Vec<MenuChoice> {
    let algorithm = shown.recording().algorithm();
    let choice = |name: &str, to, strategy| {
        fault_choice(shown, name.to_owned(), GlyphKind::Bolt, "", behave(process, to, strategy))
    };
    if is_lying(shown, process) {
        return vec![choice("Make it honest", Vec::new(), ByzantineStrategy::Honest)];
    }
    if algorithm.forgeries().is_empty() && shown.card().failures != FailureModel::Byzantine {
        return Vec::new();
    }
    let others = ProcessId::all(shown.recording().plan().processes).filter(|other| *other != process);
    vec![
        choice("Make it lie to half of the others", others.step_by(2).collect(), ByzantineStrategy::Forge(0)),
        choice("Make it misbehave at random", Vec::new(), ByzantineStrategy::Arbitrary),
    ]
}

/// What a crash would lose besides the memory of the process.
fn crash_loss_text(shown: &Shown, process: ProcessId) -> Option<String> {
    // In a playground, the number would change faster than anyone can read it. A single process can't know it.
    let world = (!shown.is_live() && shown.lens.viewpoint().is_none()).then(|| shown.world())?;
    match messages_in_flight(&world).filter(|message| message.id.to == process).count() {
        0 => None,
        1 => Some(format!("If {} crashes, 1 incoming message will be lost.", shown.names().of(process))),
        count => Some(format!("If {} crashes, {count} incoming messages will be lost.", shown.names().of(process))),
    }
}

fn link_menu(shown: &Shown, from: ProcessId, to: ProcessId) -> SelectionMenu {
    let world = shown.world();
    let cut = |name: String, key, (from, to), both| {
        fault_choice(shown, name, GlyphKind::IconKnife, key, Fault::Cut { from, to, both })
    };
    let heal = Fault::Heal { from, to, both: true };
    let names = shown.names();
    let cuts = [
        fault_choice(shown, "Heal the link".to_owned(), GlyphKind::IconRelease, "r", heal),
        cut("Cut the link".to_owned(), "x", (from, to), true),
        cut(format!("Cut only {}→{}", names.of(from), names.of(to)), "", (from, to), false),
        cut(format!("Cut only {}→{}", names.of(to), names.of(from)), "", (to, from), false),
    ];
    let current = world.link_change(from, to);
    let change = |name: String, icon, change| {
        action_choice(shown, name, icon, Directive::Link { from, to, both: true, change }.action())
    };
    let slower = DELAY_FACTORS.into_iter().find(|factor| *factor > current.delay_factor).map(|delay_factor| {
        change(format!("Slow down {delay_factor}×"), GlyphKind::IconDelay, LinkChange { delay_factor, ..current })
    });
    let losses = LOSS_PERCENTS.into_iter().filter(|percent| *percent != current.loss_percent).map(|loss_percent| {
        change(format!("Lose {loss_percent}% of messages"), GlyphKind::Lost, LinkChange { loss_percent, ..current })
    });
    let restore = (current != LinkChange::NONE)
        .then(|| change("Restore the link".to_owned(), GlyphKind::IconRelease, LinkChange::NONE));
    let heal_partition = heal_all(shown).filter(|_| has_partition(&world));
    let mut groups: Vec<Vec<MenuChoice>> = vec![
        heal_partition.into_iter().chain([split_choice(shown, from.min(to))]).collect(),
        cuts.into(),
        slower.into_iter().chain(losses).chain(restore).collect(),
    ];
    groups.iter_mut().for_each(|group| group.retain(|choice| choice.refusal.is_none()));
    groups.retain(|group| !group.is_empty());
    SelectionMenu {
        name: format!("Between {} and {}", names.of(from), names.of(to)),
        description: String::new(),
        groups,
    }
}

/// Splits the lanes after this process.
fn split_choice(shown: &Shown, last: ProcessId) -> MenuChoice {
    let process_count = shown.recording().plan().processes;
    let (group, others): (Vec<ProcessId>, Vec<ProcessId>) =
        ProcessId::all(process_count).partition(|process| *process <= last);
    let majority = [&group, &others].into_iter().find(|side| 2 * side.len() > usize::from(process_count));
    let names = shown.names();
    let effect = match majority {
        Some(side) => format!("The side with {} has a majority.", sentence::members(side, names)),
        None => "Neither side has a majority.".to_owned(),
    };
    let name = format!("Split here: {} | {}", sentence::members(&group, names), sentence::members(&others, names));
    MenuChoice { effect: Some(effect), ..fault_choice(shown, name, GlyphKind::IconKnife, "", Fault::Isolate { group }) }
}

/// Delay after which a message arrives later than its receiver's next event, µs. A shorter one would change
/// nothing. A playground may not know that event yet, so there the flight takes at least three times as long.
fn reordering_delay(shown: &Shown, row: &MessageRow) -> Option<u64> {
    let recording = shown.recording();
    let tripled =
        recording.row(row.sent).filter(|_| shown.is_live()).map(|sent| (2 * row.due.since(sent.at)).max(DELAY_STEP_US));
    let past_next = recording.row(row.ended).and_then(|arrival| {
        let mut later = (row.ended + 1..=recording.last()).filter_map(|event| recording.row(event));
        Some(later.find(|other| other.process == row.id.to)?.at.since(arrival.at) + MILLISECOND)
    });
    tripled.max(past_next)
}

fn message_menu(shown: &Shown, serial: u32) -> Option<SelectionMenu> {
    let row = shown.recording().message(serial)?;
    let message = row.id;
    let fault = |name: &str, icon, key, fault| fault_choice(shown, name.to_owned(), icon, key, fault);
    let deliver = action_choice(shown, "Deliver now".to_owned(), GlyphKind::IconNext, Action::Deliver { message });
    let earlier = last_event_in_flight(shown, row);

    // Drop and Delay also work on a message that has arrived.
    let in_flight = |name: &str, icon, key, made: Fault| match earlier {
        None => fault(name, icon, key, made),
        Some(event) => {
            let action = Action::Fault(made);
            let refusal = shown.recording().world_at(event).refusal(&action).map(|why| why.to_text(shown.names()));
            let choice = MenuChoice::new(name.to_owned(), icon, ActMessage::Earlier(event, action).into());
            MenuChoice { refusal, ..choice.then_play_in(shown) }
        }
    };
    let delay = reordering_delay(shown, row).or(earlier.map(|_| DELAY_STEP_US)).map(|micros| {
        let delay = Fault::Delay { message, micros };
        let fork = shown.recording().fork(earlier.unwrap_or(shown.playback.event), &Action::Fault(delay.clone()));
        let keeps_card =
            shown.lens.process.is_none() && !shown.has_goal() && fork.is_ok_and(|fork| holds_up_others(fork, serial));
        MenuChoice { keeps_card, ..in_flight("Delay", GlyphKind::IconDelay, "l", delay) }
    });
    let faults = [
        in_flight("Drop", GlyphKind::Lost, "x", Fault::Drop { message }),
        fault("Hold", GlyphKind::IconHold, "h", Fault::Hold { message }),
        fault("Release", GlyphKind::IconRelease, "r", Fault::Release { message }),
        fault("Duplicate", GlyphKind::IconDuplicate, "u", Fault::Duplicate { message }),
    ];
    let group = [with_shortcut(deliver, "Enter")].into_iter().chain(delay).chain(faults);
    let group = group.filter(|choice| choice.refusal.is_none()).collect::<Vec<_>>();
    let more = more_faults(shown).filter(|_| earlier.is_none()).into_iter().collect();
    (!group.is_empty()).then(|| SelectionMenu {
        name: format!("{} to {}", shown.names().of(message.from), shown.names().of(message.to)),
        description: sentence::message_title(shown.recording(), row),
        groups: [overtaking_choice(shown, serial).into_iter().collect(), group, more]
            .into_iter()
            .filter(|group: &Vec<MenuChoice>| !group.is_empty())
            .collect(),
    })
}
