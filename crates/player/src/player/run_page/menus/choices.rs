//! The choices that the run page's menus are made of, and the menu *What if…?*.

use std::ops::RangeInclusive;

use crate::faults::Fault;
use crate::model::ProcessId;
use crate::player::PlayerInput;
use crate::player::lookup::messages_in_flight;
use crate::player::message::{ActMessage, RunMessage, SelectionMessage, SetupMessage};
use crate::player::shown::Shown;
use crate::scene::draw::glyph::GlyphKind;
use crate::sim::{Action, ProcessStatus};

/// Most processes and rules that *What if…?* lists.
const MAX_CRASH_CHOICES: usize = 7;
const MAX_RULE_CHOICES: usize = 4;

/// Menu for the selected process, message or link.
#[derive(Clone, Debug, PartialEq)]
pub struct SelectionMenu {
    pub name: String,
    /// State or content in a few words.
    pub description: String,
    /// Groups of choices: requests, faults, and the lens.
    pub groups: Vec<Vec<MenuChoice>>,
}

/// One choice in a menu.
#[derive(Clone, Debug, PartialEq)]
pub struct MenuChoice {
    pub name: String,
    pub icon: GlyphKind,
    pub message: PlayerInput,
    /// Whether the run plays on after this choice.
    pub plays_on: bool,
    /// Whether the card stays open, because it has something to say about the result.
    pub keeps_card: bool,
    /// Reason why it is impossible now.
    pub refusal: Option<String>,
    /// What it would do: “Crashing it would lose 2 messages that are in flight to B.”
    pub effect: Option<String>,
    /// The default key of its shortcut, which the page replaces with the label of the user's own.
    pub shortcut: Option<String>,
    pub request_value: Option<RequestValue>,
}

/// Value of a request, which can be typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestValue {
    /// Index of the kind of request among those on offer.
    pub offer: u8,
    pub name: String,
    pub range: RangeInclusive<u32>,
    pub current: u32,
}

impl MenuChoice {
    /// Message that shows in the picture what this choice would hit.
    pub fn preview_message(&self) -> SelectionMessage {
        SelectionMessage::Preview(match &self.message {
            PlayerInput::Act(ActMessage::Action(Action::Fault(fault))) => Some(fault.clone()),
            _ => None,
        })
    }

    /// A choice that sends this message, and does not start playback.
    pub fn new(name: String, icon: GlyphKind, message: PlayerInput) -> MenuChoice {
        MenuChoice {
            name,
            icon,
            message,
            plays_on: false,
            keeps_card: false,
            refusal: None,
            effect: None,
            shortcut: None,
            request_value: None,
        }
    }

    /// Makes the run play on after this choice.
    pub(crate) fn then_play(self) -> MenuChoice {
        MenuChoice { plays_on: true, ..self }
    }

    /// Makes this run play on after the choice, unless it is a playground, which acting never pauses or resumes.
    pub(super) fn then_play_in(self, shown: &Shown) -> MenuChoice {
        MenuChoice { plays_on: !shown.is_live(), ..self }
    }
}

/// A choice that lets something happen in the run.
pub(crate) fn action_choice(shown: &Shown, name: String, icon: GlyphKind, action: Action) -> MenuChoice {
    let refused = shown.world().refusal(&action).map(|refusal| refusal.to_text(shown.names()));
    MenuChoice {
        refusal: refused,
        ..MenuChoice::new(name, icon, ActMessage::Action(action).into()).then_play_in(shown)
    }
}

/// Choices of the menu *What if…?*, in groups with a heading.
pub fn what_if_choices(shown: &Shown) -> Vec<(&'static str, Vec<MenuChoice>)> {
    let (world, plan, card) = (shown.world(), shown.recording().plan(), shown.run.entry.card);
    let up = ProcessId::all(plan.processes)
        .filter(|process| world.host(*process).is_some_and(|host| host.status() != ProcessStatus::Crashed));
    let names = shown.names();
    let crash = |process| {
        action_choice(
            shown,
            format!("{} crashes", names.of(process)),
            GlyphKind::Crash,
            Action::Fault(Fault::Crash { process }),
        )
    };
    let next_message = messages_in_flight(&world).next_back().map(|message| message.id);
    let lost = next_message.map(|message| {
        (
            format!("the message from {} to {} is lost", names.of(message.from), names.of(message.to)),
            GlyphKind::Lost,
            Fault::Drop { message },
        )
    });
    let last_active =
        shown.recording().row(shown.playback.event).and_then(|row| row.at_process()).unwrap_or(ProcessId(0));
    let others = lost.into_iter().chain([
        (format!("{} is paused", names.of(last_active)), GlyphKind::Pause, Fault::Pause { process: last_active }),
        (
            format!("{} is cut off from the others", names.of(last_active)),
            GlyphKind::IconKnife,
            Fault::Isolate { group: vec![last_active] },
        ),
    ]);
    let others = others.map(|(name, icon, fault)| action_choice(shown, name, icon, Action::Fault(fault)));
    let from_here = up.take(MAX_CRASH_CHOICES).map(crash).chain(others).collect();
    let restart =
        |name: String, icon, setting| MenuChoice::new(name, icon, RunMessage::Configure(setting).into()).then_play();
    let mut restarts = vec![restart(
        "the delays and timeouts are different".to_owned(),
        GlyphKind::IconTurn,
        SetupMessage::Seed(plan.seed.wrapping_add(1)),
    )];
    let range = card.processes;
    if plan.processes < range.max {
        let more = SetupMessage::Processes(plan.processes + 1);
        restarts.push(restart("there is one more process".to_owned(), GlyphKind::IconPlus, more));
    }
    if plan.processes > range.min {
        let fewer = SetupMessage::Processes(plan.processes - 1);
        restarts.push(restart("there is one fewer process".to_owned(), GlyphKind::IconClose, fewer));
    }
    let rules = card.variants.iter().take(MAX_RULE_CHOICES).map(|variant| {
        let is_rule_off = shown.has_variant(variant.id);
        let name = if is_rule_off {
            format!("with the rule “{}”", variant.rule)
        } else {
            format!("without the rule “{}”", variant.rule)
        };
        restart(name, GlyphKind::IconTurn, SetupMessage::Variant(variant.id.to_owned(), !is_rule_off))
    });
    let all = [("From here on", from_here), ("Start over, but this time", restarts), ("Start over", rules.collect())];
    all.into_iter().filter(|(_, choices): &(_, Vec<MenuChoice>)| !choices.is_empty()).collect()
}
