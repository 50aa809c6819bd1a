//! The parts of the player that a first visit doesn't need.
//!
//! Native builds always have this code. The page loads it in steps, so that the first download stays small; until then
//! the table in `message/handling.rs` says which messages have to wait.

use std::cell::Cell;

use crate::document;
use crate::model::late_code::Slot;
use crate::player::PlayerInput;
use crate::player::analysis::compare::update_comparison;
use crate::player::analysis::explanation::{explain_next_violation, toggle_explanation};
use crate::player::events::causality::{enable_causal_marks, update_causality};
use crate::player::events::cut::restore_cut;
use crate::player::interfere::split::update_split;
use crate::player::interfere::typing::type_text;
use crate::player::message::{CausalityMessage, OpenMessage, PlayMessage, RunMessage};
use crate::player::questions::exercise::update_exercise;
use crate::player::replay::{begin_reading_document, begin_reading_link, replay_slice, stop_opening};
use crate::player::run_page::drawer::open_tool;
use crate::player::run_page::picture::arena::update_arena;
use crate::player::run_page::picture::lens::update_lens;
use crate::player::run_page::picture::options::update_view;
use crate::player::run_page::playground;
use crate::player::run_page::playground::update::update_playground;
use crate::player::setup::plan::set_field;
use crate::player::setup::script::edit_script;

use crate::player::Player;
use crate::player::replay::open_document_text;
use crate::player::run_page::drawer;

/// Entry points into the code of the tools.
#[derive(Clone, Copy)]
struct Tools {
    handle: fn(&mut Player, PlayerInput),
    follow_with_drawer: fn(&mut Player, Option<&PlayerInput>),
}

const NO_TOOLS: Tools = Tools { handle: |player, _| refuse_until_loaded(player), follow_with_drawer: |_, _| {} };
const ALL_TOOLS: Tools = Tools { handle: dispatch_input, follow_with_drawer: drawer::follow_with_drawer };

/// Entry points into the playground, which arrives together with the code for links.
#[derive(Clone, Copy)]
pub(crate) struct Playground {
    pub update: fn(&mut Player, PlayMessage),
    /// Handles a message that means something else in a playground, and returns whether it did.
    pub intercept: fn(&mut Player, &PlayerInput) -> bool,
    /// Catches up with what a message has done.
    pub follow: fn(&mut Player, bool),
}

const WHOLE_PLAYGROUND: Playground = Playground {
    update: update_playground,
    intercept: playground::update::intercept,
    follow: playground::update::follow,
};

thread_local! {
    static PLAYGROUND: Cell<Option<Playground>> = const { Cell::new(if cfg!(feature = "parts") { None } else { Some(WHOLE_PLAYGROUND) }) };
    static TOOLS: Cell<Option<Tools>> = const { Cell::new(if cfg!(feature = "parts") { None } else { Some(ALL_TOOLS) }) };
    /// Handles the messages that are for the tools until those are loaded.
    static STAND_IN: Cell<Tools> = const { Cell::new(NO_TOOLS) };
}

/// Enables all tools. Their code is linked into the part of the program that calls this function.
pub fn enable_tools() {
    enable_links();
    enable_causal_marks();
    document::enable_recorded_links();
    document::enable_shorthand();
    playground::experiment::enable_programs();
    TOOLS.install(Some(ALL_TOOLS));
}

/// Enables links and the drawer's tabs. The controls inside of a tool still need [`enable_tools`].
pub fn enable_drawer() {
    enable_links();
    STAND_IN.install(Tools {
        handle: |player, input| match input {
            PlayerInput::Tool(tool) => open_tool(player, tool),
            input => open_link_only(player, input),
        },
        follow_with_drawer: drawer::follow_with_drawer,
    });
}

/// Enables reading and writing share links, which is all that watching a run needs of the tools.
pub fn enable_links() {
    document::enable_links();
    STAND_IN.install(Tools { handle: open_link_only, ..NO_TOOLS });
    PLAYGROUND.install(Some(WHOLE_PLAYGROUND));
}

pub(crate) fn playground() -> Option<Playground> {
    PLAYGROUND.get()
}

fn tools() -> Tools {
    TOOLS.get().unwrap_or(STAND_IN.get())
}

/// Handles a message that needs the tools, or refuses it while they are not loaded.
pub(crate) fn handle(player: &mut Player, input: PlayerInput) {
    (tools().handle)(player, input);
}

/// Brings the drawer in step with a message, once its code is loaded.
pub fn follow_with_drawer(player: &mut Player, input: Option<&PlayerInput>) {
    (tools().follow_with_drawer)(player, input);
}

pub fn refuse_until_loaded(player: &mut Player) {
    player.refuse("This feature is still loading. Try again in a moment.".to_owned());
}

fn open_link_only(player: &mut Player, input: PlayerInput) {
    let PlayerInput::Run(RunMessage::Opening(message)) = &input else { return refuse_until_loaded(player) };
    match message {
        OpenMessage::Begin(fragment) => begin_reading_link(player, fragment),
        OpenMessage::Go(spent_ms) => replay_slice(player, *spent_ms),
        OpenMessage::Stop => _ = stop_opening(player),
    }
}

fn dispatch_input(player: &mut Player, input: PlayerInput) {
    match input {
        PlayerInput::ShowWhy(property) => {
            player.causality.explained = None;
            toggle_explanation(player, property);
        }
        PlayerInput::Tool(tool) => open_tool(player, tool),
        PlayerInput::RestoreCut(counts) => restore_cut(player, &counts),
        PlayerInput::EditText(offer, text) => _ = player.typed_texts.insert(offer, text),
        PlayerInput::TypeText(request, text) => type_text(player, &request, &text),
        PlayerInput::Split(message) => update_split(player, message),
        PlayerInput::Field(field, text) => set_field(player, field, &text),
        PlayerInput::Script(message) => edit_script(player, message),
        PlayerInput::Diagram(message) => player.update_diagram(message),
        PlayerInput::View(message) => update_view(player, message),
        PlayerInput::Arena(message) => update_arena(player, message),
        PlayerInput::Causality(CausalityMessage::Explain(property)) => toggle_explanation(player, property),
        PlayerInput::Causality(CausalityMessage::ExplainNext) => explain_next_violation(player),
        PlayerInput::Causality(message) => update_causality(player, message),
        PlayerInput::Compare(message) => update_comparison(player, message),
        PlayerInput::Lens(message) => update_lens(player, message),
        PlayerInput::Exercise(message) => update_exercise(player, message),
        PlayerInput::AskWhenTooLate => {
            player.refuse("Open this run in the playground to find out when it was too late.".to_owned())
        }
        PlayerInput::Run(message) => update_run(player, message),
        PlayerInput::Playback(_)
        | PlayerInput::Select(_)
        | PlayerInput::Act(_)
        | PlayerInput::Branch(_)
        | PlayerInput::Question(_)
        | PlayerInput::Panel(_)
        | PlayerInput::Pin(_)
        | PlayerInput::Play(_) => unreachable!("applied by every player"),
    }
}

fn update_run(player: &mut Player, message: RunMessage) {
    match message {
        RunMessage::Load { algorithm, scenario } => player.load_scenario(&algorithm, scenario.as_deref()),
        RunMessage::Play { algorithm, scenario } => {
            let opened = player.run.opened;
            player.load_scenario(&algorithm, Some(&scenario));
            if player.run.opened != opened {
                player.replay();
            }
        }
        RunMessage::Configure(setting) => player.configure(setting),
        RunMessage::CurrentRules => player.use_current_rules(),
        RunMessage::Open(text) => open_document_text(player, &text),
        RunMessage::Opening(OpenMessage::Begin(text)) => begin_reading_document(player, &text),
        RunMessage::Opening(OpenMessage::Go(spent_ms)) => replay_slice(player, spent_ms),
        RunMessage::Opening(OpenMessage::Stop) => {
            if !stop_opening(player) {
                player.notify("No run is loading.".to_owned());
            }
        }
    }
}
