//! Tests that the headline and the picture show the same moment.

use crate::scene::run_view::news::Subject;

use super::super::headline::told;
use super::*;
use crate::model::digest_of;

fn is_holding(player: &Player) -> bool {
    player.playback.holds.left > 0
}

fn run_until(player: &mut Player, is_done: impl Fn(&Player) -> bool) {
    for _ in 0..60 * SECOND / FRAME_MICROS {
        if is_done(player) {
            return;
        }
        player.run_clock(FRAME_MICROS);
    }
    panic!("after a minute, the headline says “{}”", headline(player));
}

/// Checks the sentence against the state that is drawn now. `before` is the event that was told until now.
fn assert_same_moment(player: &Player, before: Option<u32>, id: &str) {
    assert!(!headline(player).is_empty(), "{id}");
    let Some(told) = told(player).filter(|told| told.subject != Subject::Period) else { return };
    let drawn = player.playback.event;
    if before != Some(told.event) || is_holding(player) {
        assert_eq!(told.event, drawn, "{id}: “{}”", told.headline);
    }

    let (then, now) = (player.recording().world_at(told.event), player.world());
    let is_described = |process: &ProcessId| told.subject == Subject::System || told.process == Some(*process);
    for process in ProcessId::all(now.plan().processes).filter(is_described) {
        assert_eq!(then.variables(process), now.variables(process), "{id}: “{}” at {drawn}", told.headline);
    }
}

#[test]
fn in_every_playground_the_headline_is_about_what_is_drawn_whatever_you_do() {
    let buttons = [PlayButton::MainRequest, PlayButton::PartitionOrHeal, PlayButton::CrashOrRestart];
    let mut sentence_count = 0;
    for (entry, seed) in catalog::loaded().iter().zip(0u32..) {
        let mut player = playground(entry.card.id);
        for frame in 0..80u32 {
            let before = told(&player).map(|told| told.event);
            match digest_of(&(seed, frame)) % 40 {
                throw @ 0..3 => play(&mut player, PlayMessage::Press(buttons[throw as usize])),
                3 => play(&mut player, PlayMessage::Try(None)),
                _ => _ = player.run_clock(SECOND / 2),
            }
            assert_same_moment(&player, before, entry.card.id);
            sentence_count += u32::from(told(&player).is_some_and(|told| Some(told.event) != before));
        }
    }
    assert!(sentence_count > 800, "{sentence_count}");
}

#[test]
fn the_clock_eases_into_a_hold_that_lasts_as_long_as_the_sentence_takes_to_read() {
    let frame = 20_000;
    let mut player = playground("raft");
    let mut steps = Vec::new();
    while !is_holding(&player) {
        let before = now(&player);
        player.run_clock(frame);
        steps.push(now(&player).since(before));
    }
    assert!(headline(&player).contains("times out"), "{}", headline(&player));
    let [.., early, _, _, _, _, _, _, _, _, _, _, _, _, _, _, _, _, _, _, _, late, _] = steps[..] else { panic!() };
    assert!(2 * late < early, "{steps:?}");

    let (held_at, words) = (now(&player), headline(&player).split(' ').count() as u64);
    let frames = (0..).take_while(|_| !player.run_clock(frame).has_news && now(&player) == held_at).count() as u64;
    assert_eq!(frames, (SECOND + 250_000 * words) / frame);
    assert!(now(&player).since(held_at) < 100, "it starts again slowly");
}

#[test]
fn a_click_ends_the_hold() {
    let mut player = playground("raft");
    run_until(&mut player, is_holding);
    let held_at = now(&player);
    player.handle(SelectionMessage::Select(Selection::Nothing));
    player.run_clock(FRAME_MICROS);
    assert!(now(&player) > held_at && headline(&player).contains("times out"));
}

#[test]
fn a_sentence_gets_its_time_when_its_process_changes_and_pausing_tells_the_step() {
    let mut player = playground("raft");
    assert!(player.playground_section().setting.starts_with(&headline(&player)));
    run_until(&mut player, is_holding);
    let candidate = told(&player).unwrap().process;
    let dated = (headline(&player), Some(player.world().now()));
    run_until(&mut player, |player| told(player).is_none());
    assert_eq!(player.recording().row(player.playback.event).unwrap().at_process(), candidate);
    assert_eq!((headline(&player), super::super::headline::brief(&player).past_time), dated);

    player.handle(PlaybackMessage::TogglePlay);
    assert_eq!(headline(&player), player.narration(player.playback.event).headline);
}

#[test]
fn events_of_one_kind_hold_the_clock_once_in_eight_seconds() {
    let mut player = playground("ricart-agrawala");
    player.handle(ActMessage::Action(super::super::buttons::request_every(&player, 20).unwrap()));
    let mut held_at = Vec::new();
    for _ in 0..1_800 {
        if player.run_clock(SECOND / 10).has_news
            && is_holding(&player)
            && headline(&player).contains("enters the critical")
        {
            held_at.push(player.playback.holds.running_time);
        }
    }
    let rows = player.recording().rows(0, player.playback.event);
    let entry_count = rows.filter(|(_, row)| row.mark == Some(crate::model::IndicationKind::Enter)).count();
    assert!(held_at.len() >= 3 && entry_count > held_at.len() + 3, "{held_at:?} of {entry_count}");
    assert!(held_at.windows(2).all(|pair| pair[1] - pair[0] >= 8 * SECOND), "{held_at:?}");
}
