//! The Raft cluster on the home page: a playground of its own, which makes moves by itself until the visitor does.

pub mod figure;
pub mod headless;
#[cfg(test)]
mod tests;

use crate::player::{Player, PlayerInput};
use crate::scene::run_view::network::network_view;
use crate::scene::run_view::options::{RunOptions, Screen};

use crate::faults::Fault;
use crate::model::{ProcessId, RoleStyle, SECOND};
use crate::player::message::{ActMessage, PlayButton, PlayMessage};
use crate::player::run_page::picture::outline::outline;
use crate::player::run_page::playground::buttons::button;
use crate::player::run_page::playground::clock::{is_full, is_request_due, live_clock, motion};
use crate::player::run_page::playground::headline;
use crate::scene::draw::display_list::DisplayList;
use crate::sim::Action;

pub const ALGORITHM: &str = "raft";

/// The moves that it repeats. Each waits until the clock has run with a leader for this many seconds since the last one.
const MOVES: [(u64, PlayButton); 5] = [
    (4, PlayButton::MainRequest),
    (5, PlayButton::MainRequest),
    (3, PlayButton::CrashOrRestart),
    (4, PlayButton::MainRequest),
    (5, PlayButton::CrashOrRestart),
];

/// It opens this long after this many moves, so that the first picture has a leader, a log, and messages in flight.
const OPENING: (usize, u64) = (2, SECOND / 2);

/// The options for a picture of a playground at the present moment.
fn live_options(player: &Player, screen: Screen) -> RunOptions {
    RunOptions {
        screen,
        clock: Some(live_clock(player)),
        told_process: headline::told(player).and_then(|told| told.process),
        motion: motion(player),
        ..RunOptions::default()
    }
}

pub struct Demo {
    pub player: Player,
    /// Whether the visitor has made a move.
    pub is_taken_over: bool,
    moves_made: usize,
    /// The time for which the clock has run with a leader since the last move, in real microseconds.
    waited: u64,
}

impl Demo {
    pub fn open() -> Demo {
        let mut demo = Demo { player: Player::blank(), is_taken_over: false, moves_made: 0, waited: 0 };
        demo.player.handle(PlayerInput::Play(PlayMessage::Open(Some(ALGORITHM.to_owned()))));
        while (demo.moves_made, demo.waited) < OPENING && demo.player.playback.playing {
            demo.run(SECOND / 10);
        }
        demo
    }

    /// Lets this much real time pass.
    pub fn run(&mut self, real_micros: u64) {
        if is_full(&self.player) {
            *self = Demo::open();
        }
        let ran_before = self.running_time();
        self.player.run_clock(real_micros);
        if is_request_due(&self.player) {
            self.player.handle(PlayerInput::Play(PlayMessage::Press(PlayButton::MainRequest)));
        }
        if self.is_taken_over || !self.has_leader() {
            return;
        }
        self.waited += self.running_time().saturating_sub(ran_before);
        let (seconds, next) = MOVES[self.moves_made % MOVES.len()];
        if self.waited >= seconds * SECOND {
            self.make_move(next);
            (self.moves_made, self.waited) = (self.moves_made + 1, 0);
        }
    }

    /// Handles a click of the visitor's.
    pub fn handle(&mut self, input: PlayerInput) {
        self.is_taken_over |= matches!(input, PlayerInput::Play(PlayMessage::Press(_)));
        self.player.handle(input);
    }

    pub fn headline(&self) -> String {
        headline::text(&self.player).0
    }

    pub fn picture(&self, screen: Screen, size: (f32, f32)) -> DisplayList {
        let shown = &self.player;
        let options = RunOptions {
            table_share: Some(0.34),
            hides_legend: true,
            hides_table: screen == Screen::Phone,
            ..live_options(shown, screen)
        };
        let input = shown.scene_input(shown.playback.event as f32, None, 1.0);
        network_view(&input, &outline(shown), &options, size).list
    }

    fn running_time(&self) -> u64 {
        self.player.playback.holds.running_time
    }

    fn has_leader(&self) -> bool {
        let world = self.player.world();
        ProcessId::all(world.plan().processes).any(|process| world.style(process) == RoleStyle::Leader)
    }

    /// Presses a button. The usual headline would tell the visitor that they did it.
    fn make_move(&mut self, pressed: PlayButton) {
        let message = button(&self.player, pressed).map(|choice| choice.message);
        let Some(PlayerInput::Act(ActMessage::Action(action))) = message else { return };
        self.player.handle(PlayerInput::Play(PlayMessage::Press(pressed)));
        let headline = match action {
            Action::Fault(Fault::Crash { process }) => format!("The leader, {process}, crashes."),
            Action::Fault(Fault::Recover { process }) => format!("{process} restarts and reloads its log from disk."),
            _ => "The leader receives a write and sends it to the other servers.".to_owned(),
        };
        if let Some(told) = self.player.live.as_mut().and_then(|live| live.told.as_mut()) {
            told.headline = headline;
        }
    }
}
