//! A playground without a page, which does the page's work for a frame so that `benches/playgrounds.rs` can time it.

use std::hint::black_box;

use crate::player::{Player, PlayerInput};
use crate::scene::run_view::options::Screen;

use super::live_options;
use crate::model::SECOND;
use crate::player::message::{PlayButton, PlayMessage, PlaybackMessage};
use crate::player::run_page::overlay::chips::chips;
use crate::player::run_page::picture::outline::outline;
use crate::player::run_page::picture::spoken_state::spoken_state;
use crate::player::run_page::playground::buttons::button;
use crate::player::run_page::playground::headline;
use crate::player::run_page::playground::pace::SPEEDS;
use crate::player::run_page::playground::scrubber::scrubber;

const FRAME_MICROS: u64 = SECOND / 60;
/// The picture on a laptop, px.
const SIZE: (f32, f32) = (1366.0, 440.0);

pub struct HeadlessPlayground {
    player: Player,
}

impl HeadlessPlayground {
    /// Opens an algorithm's playground in real time.
    pub fn open(algorithm: &str) -> HeadlessPlayground {
        let mut player = Player::blank();
        player.handle(PlayerInput::Play(PlayMessage::Open(Some(algorithm.to_owned()))));
        player.handle(PlaybackMessage::SetSpeed(SPEEDS.len() - 1));
        HeadlessPlayground { player }
    }

    pub fn event(&self) -> u32 {
        self.player.playback.event
    }

    /// Pauses at this event, or at the last one if the run ends earlier.
    pub fn jump_to(&mut self, event: u32) {
        let steps = event.cast_signed() - self.event().cast_signed();
        self.player.handle(if steps > 0 { PlaybackMessage::Step(steps) } else { PlaybackMessage::Seek(event) });
        self.render();
    }

    pub fn step_back(&mut self) {
        self.player.handle(PlaybackMessage::Step(-1));
        self.render();
    }

    /// Presses the button that crashes a process.
    pub fn crash(&mut self) {
        self.player.handle(PlayerInput::Play(PlayMessage::Press(PlayButton::CrashOrRestart)));
    }

    pub fn play_frame(&mut self) {
        self.player.playback.playing = true;
        self.player.run_clock(FRAME_MICROS);
        self.render();
    }

    /// Works out the picture and everything around it.
    fn render(&self) {
        let player = &self.player;
        let input = player.scene_input(player.playback.event as f32, None, 1.0);
        black_box(player.draw_picture(&input, &outline(player), &live_options(player, Screen::Laptop), SIZE));
        black_box((headline::text(player), player.colored_words(), spoken_state(player)));
        black_box((scrubber(player), chips(player)));
        let buttons = [PlayButton::MainRequest, PlayButton::CrashOrRestart, PlayButton::PartitionOrHeal];
        black_box(buttons.map(|pressed| button(player, pressed)));
    }
}
