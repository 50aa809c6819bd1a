//! The pictures of the first stories, at their key steps.

mod still_frames;

use orrery_atlas::catalog;
use orrery_player::player::Player;
use orrery_player::player::message::{Drawer, PinMessage, PlayMessage, PlaybackMessage, SelectionMessage};
use orrery_player::player::run_page::picture::marks::{OwnerMarks, picture_options};
use orrery_player::player::run_page::picture::outline::outline;
use orrery_player::player::run_page::playground::clock::live_clock;
use orrery_player::player::run_page::playground::headline;
use orrery_player::player::run_page::story::story;
use orrery_scene::scene::draw::display_list::{DisplayList, DrawItem, Fill, HitTarget, ItemGroup, Stroke};
use orrery_scene::scene::draw::path::Rect;
use orrery_scene::scene::draw::theme::{Hue, Tone};
use orrery_scene::scene::input::scene_input::Selection;
use orrery_scene::scene::run_view::RunPicture;
use orrery_scene::scene::run_view::heading::split_names;
use orrery_scene::scene::run_view::options::{Picture, RunOptions, Screen};
use orrery_sim::model::ProcessId;

use crate::support::run_view::{Word, walk, words};

/// The room that a story's picture has in windows of 1366×657, 1920×1080, and 390×844.
const WINDOWS: [(Screen, (f32, f32)); 3] =
    [(Screen::Laptop, (1366.0, 440.0)), (Screen::Laptop, (1920.0, 850.0)), (Screen::Phone, (390.0, 500.0))];

fn first_story(algorithm: &str) -> Player {
    let mut player = Player::blank();
    player.drawer = Some(Drawer::default());
    player.handle(PlayMessage::OpenStory(Some(algorithm.to_owned()), 0));
    player
}

fn key_steps(player: &Player) -> Vec<u32> {
    story(player).unwrap().steps.iter().map(|step| step.event).collect()
}

fn go_to(player: &mut Player, event: u32) {
    player.record_to(event + 1);
    player.handle(PlaybackMessage::Seek(event));
    player.playback.playing = false;
}

/// The picture as the page draws it.
fn picture(player: &Player, (screen, size): (Screen, (f32, f32))) -> RunPicture {
    let options = RunOptions {
        clock: Some(live_clock(player)),
        motion: None,
        has_switch: true,
        has_zoom_control: player.has_side_switch(),
        clock_switch_width: screen.clock_switch_width(player.clock_kinds().len()),
        ..picture_options(player, screen, OwnerMarks::default())
    };
    let input = player.scene_input(player.playback.event as f32, None, 1.0);
    loop {
        let picture = player.draw_picture(&input, &outline(player), &options, size);
        if !player.caches.is_chart_behind.take() {
            return picture;
        }
    }
}

/// The texts over which a box or a disc is painted later.
fn painted_over(list: &DisplayList) -> Vec<String> {
    let mut unpainted = words(list).into_iter();
    let (mut painted, mut covered) = (Vec::new(), Vec::new());
    walk(list, |item, offset| {
        let covers = |area: Rect| match item {
            DrawItem::Rect { rect, fill: Some(Fill::Solid(_)), .. } => {
                rect.moved(offset).inflate(-1.5).intersects(&area)
            }
            DrawItem::Circle { centre, radius, fill: Some(_), .. } => area.distance(*centre + offset) < radius - 1.5,
            _ => false,
        };
        covered.extend(painted.extract_if(.., |word: &mut Word| covers(word.area)).map(|word| word.text));
        if matches!(item, DrawItem::Text(text) if !text.text.is_empty()) {
            painted.extend(unpainted.next());
        }
    });
    covered
}

#[test]
fn no_label_is_covered_or_clipped_at_any_key_step() {
    let mut faults = Vec::new();
    for entry in catalog::loaded() {
        let mut player = first_story(entry.card.id);
        for step in key_steps(&player) {
            go_to(&mut player, step);
            for window in WINDOWS {
                let list = picture(&player, window).list;
                let place = format!("{} at {step}, {} wide", entry.card.id, list.width);
                let words = words(&list);
                faults.extend(painted_over(&list).into_iter().map(|text| format!("{place}: “{text}” is painted over")));
                for (index, word) in words.iter().enumerate() {
                    let area = word.area;
                    if area.x < 0.0 || area.y < 0.0 || area.right() > list.width || area.bottom() > list.height {
                        faults.push(format!("{place}: “{}” leaves the picture", word.text));
                    }
                    let covered = words[..index].iter().filter(|other| other.area.intersects(&area));
                    faults.extend(covered.map(|other| format!("{place}: “{}” covers “{}”", word.text, other.text)));
                }
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

/// Each text of the picture on a laptop, with whether it has faded.
fn texts(player: &Player) -> Vec<(String, bool)> {
    let (mut texts, mut opacities) = (Vec::new(), vec![1.0]);
    for item in picture(player, WINDOWS[0]).list.items {
        let opacity = opacities[opacities.len() - 1];
        match item {
            DrawItem::Push(ItemGroup::Opacity(share)) => opacities.push(opacity * share),
            DrawItem::Push(_) => opacities.push(opacity),
            DrawItem::Pop => _ = opacities.pop(),
            DrawItem::Text(text) => texts.push((text.text, opacity < 0.31)),
            _ => {}
        }
    }
    texts
}

fn count(texts: &[(String, bool)], text: &str, is_faded: bool) -> usize {
    texts.iter().filter(|it| it.0 == text && it.1 == is_faded).count()
}

fn messages(player: &Player) -> usize {
    picture(player, WINDOWS[0]).list.hits.iter().filter(|hit| matches!(hit.id, HitTarget::Message(_))).count()
}

/// In Raft's first story, the event at which B wins with C's vote, while A is down.
const B_WINS: u32 = 19;

#[test]
fn a_key_step_keeps_its_causes_and_fades_the_rest_until_you_step_on_or_open_a_card() {
    let mut player = first_story("raft");
    go_to(&mut player, B_WINS);
    let lit = texts(&player);
    assert_eq!(["RequestVote", "yes"].map(|label| count(&lit, label, false)), [1, 1]);
    assert_eq!(["A", "B", "C"].map(|name| count(&lit, name, true)), [2, 0, 0], "in Network and beside the logs");
    assert_eq!(messages(&player), 0, "B's first heartbeats are beside the point");

    player.handle(SelectionMessage::Select(Selection::Process(ProcessId(1))));
    assert!(texts(&player).iter().all(|(_, is_faded)| !is_faded) && messages(&player) == 2);
    player.handle(SelectionMessage::Select(Selection::Nothing));
    go_to(&mut player, B_WINS + 1);
    assert!(texts(&player).iter().all(|(_, is_faded)| !is_faded));
}

#[test]
fn whatever_a_sentence_names_never_fades() {
    let mut faded_count = 0;
    for entry in catalog::loaded() {
        let mut player = first_story(entry.card.id);
        player.handle(PinMessage::Picture(Picture::Network));
        for step in key_steps(&player) {
            go_to(&mut player, step);
            let (sentence, names, texts) = (headline::text(&player).0, player.bold_names(), texts(&player));
            for (name, _) in split_names(&sentence, &names).into_iter().filter(|(_, is_name)| *is_name) {
                let is_only_faded = count(&texts, name, true) > 0 && count(&texts, name, false) == 0;
                assert!(!is_only_faded, "{} at {step}: {name}", entry.card.id);
            }
            faded_count += usize::from(texts.iter().any(|(_, is_faded)| *is_faded));
        }
    }
    assert!(faded_count > 100, "{faded_count}");
}

#[test]
fn a_tally_that_a_key_step_resets_is_drawn_full() {
    let mut player = first_story("ben-or");
    go_to(&mut player, 30);
    assert_eq!(count(&texts(&player), "proposals", false), 0);
    let zeros = |player: &Player| count(&texts(player), "0", false) + count(&texts(player), "0", true);
    let at_key_step = zeros(&player);
    player.handle(SelectionMessage::Select(Selection::Process(ProcessId(3))));
    assert_eq!(count(&texts(&player), "proposals", false), 2, "C and D have moved on");
    assert_eq!(at_key_step, zeros(&player) + 2, "three reports instead of one proposal");
}

#[test]
fn logs_are_drawn_once_in_rows_that_line_up_and_hold_still() {
    let mut player = first_story("raft");
    assert_eq!(player.side_pane(), Some(Picture::Cells));
    let steps = key_steps(&player);
    let entries_at = |step: &u32| {
        go_to(&mut player, *step);
        let entries =
            words(&picture(&player, WINDOWS[0]).list).into_iter().filter(|it| it.text == "x=1" && it.size > 24.0);
        entries.map(|entry| entry.area.y).collect::<Vec<f32>>()
    };
    let heights: Vec<Vec<f32>> = steps[..steps.len() - 1].iter().map(entries_at).collect();
    assert!(heights.len() > 1 && heights.iter().all(|it| it.len() == 3 && *it == heights[0]), "{heights:?}");
    let texts = texts(&player);
    assert_eq!(count(&texts, "x=1", false) + count(&texts, "x=1", true), 3);

    // Multi-Paxos already has its logs in a row.
    assert_eq!(first_story("multi-paxos").shared_cells(), None);
}

#[test]
fn an_ending_recalls_an_earlier_step_unless_you_have_chosen_another_picture() {
    let mut player = first_story("raft");
    let steps = key_steps(&player);
    let recalled = |player: &Player, window| {
        words(&picture(player, window).list).into_iter().find(|word| word.text.starts_with("Earlier, at step"))
    };
    go_to(&mut player, steps[steps.len() - 2]);
    assert!(recalled(&player, WINDOWS[0]).is_none());

    go_to(&mut player, steps[steps.len() - 1]);
    let pane = recalled(&player, WINDOWS[0]).unwrap().area.x;
    let list = picture(&player, WINDOWS[0]).list;
    let in_pane = |text: &str| words(&list).iter().filter(|word| word.text == text && word.area.x >= pane).count();
    assert_eq!([in_pane("x=1"), in_pane("x=2")], [3, 0]);
    assert!(list.hits.iter().all(|hit| hit.id.is_ground() || hit.shape.bounds().x < pane));
    assert!(recalled(&player, WINDOWS[2]).is_none(), "a phone has no room");

    player.handle(PinMessage::Picture(Picture::Network));
    assert!(recalled(&player, WINDOWS[0]).is_none());
}

#[test]
fn messages_give_up_their_colors_where_colors_stand_for_values() {
    let colors = |algorithm: &str, step: usize| {
        let mut player = first_story(algorithm);
        let event = key_steps(&player)[step];
        go_to(&mut player, event);
        let hue = |item: DrawItem| match item {
            DrawItem::Polyline { stroke: Stroke { tone: Tone::Hue(hue), round: true, .. }, .. } => Some(hue),
            _ => None,
        };
        picture(&player, WINDOWS[0]).list.items.into_iter().filter_map(hue).collect::<Vec<Hue>>()
    };
    assert_eq!(colors("ben-or", 1), [Hue::Slate; 2]);
    assert_eq!(colors("bully", 1), [Hue::Blue; 2]);
}

#[test]
fn an_ending_names_the_messages_of_its_key_steps_and_not_whatever_arrived_last() {
    let mut player = first_story("ring-collect");
    let ending = *key_steps(&player).last().unwrap();
    go_to(&mut player, ending);
    let recording = player.recording();
    let last = recording.message(recording.row(ending).unwrap().message).unwrap();
    assert_eq!(recording.algorithm().kinds()[usize::from(last.kind)].name, "ACK");
    let texts = texts(&player);
    assert_eq!(["ACK", "ELECTED D"].map(|label| count(&texts, label, false)), [0, 1]);
}
