//! The clocks that the page's player shows: timestamps, the ticks of physical clocks, and the card about two events.

use std::sync::Arc;

use orrery_atlas::catalog;
use orrery_logs::run_formats::{self, Source};
use orrery_player::player::events::pair::PairOrder;
use orrery_player::player::message::{
    CausalityMessage, Drawer, LensMessage, PinMessage, PlayMessage, PlaybackMessage, QuestionMessage, RunMessage,
    SelectionMessage, ViewMessage,
};
use orrery_player::player::run_page::menus::clock::clock_choices;
use orrery_player::player::run_page::overlay::chips::chips;
use orrery_player::player::run_page::picture::marks::{OwnerMarks, picture_options};
use orrery_player::player::run_page::picture::outline::outline;
use orrery_player::player::run_page::picture::timeline::timeline_with_tools;
use orrery_player::player::run_page::playground::clock::live_clock;
use orrery_player::player::{Player, PlayerInput, Shown};
use orrery_scene::scene::draw::display_list::{HitShape, HitTarget};
use orrery_scene::scene::draw::path::{Point, Rect};
use orrery_scene::scene::input::scene_input::Selection;
use orrery_scene::scene::input::timestamps::TimestampKind;
use orrery_scene::scene::run_view::RunPicture;
use orrery_scene::scene::run_view::options::{Picture, RunOptions, Screen};
use orrery_sim::faults::{Fault, When};
use orrery_sim::model::{MILLISECOND, ProcessId, Time};
use orrery_sim::recorded::CountingRule;
use orrery_sim::sim::{Action, EventKind, Plan};

use crate::support::run_view::{SCREENS, Word, words};

const LAPTOP: (Screen, (f32, f32)) = SCREENS[0];
const A: ProcessId = ProcessId(0);

fn on_page(shown: Shown) -> Player {
    let mut player = Player::from(shown);
    player.drawer = Some(Drawer::default());
    player
}

pub fn scenario(algorithm: &str, scenario: &str, event: u32) -> Player {
    let entry = catalog::find(algorithm).unwrap();
    let mut player = on_page(Shown::shipped(entry, entry.scenario(scenario).unwrap()));
    player.handle(PlaybackMessage::Seek(event));
    player
}

pub fn playground(algorithm: &str, steps: i32) -> Player {
    let mut player = on_page(Shown::landing());
    player.handle(PlayMessage::Open(Some(algorithm.to_owned())));
    player.handle(PlaybackMessage::Step(steps));
    player
}

fn log(text: &str) -> Player {
    let run = run_formats::read(&[Source { name: "run", text }]).unwrap().remove(0);
    let plan = Plan::of_recorded(Arc::new(run));
    let mut player = on_page(Shown::with_plan(catalog::find("recorded").unwrap(), plan, 100, 0));
    player.handle(PlaybackMessage::Newest);
    player
}

fn show(player: &mut Player, picture: Picture, kind: TimestampKind) {
    player.handle(PinMessage::Picture(picture));
    player.handle(ViewMessage::SetTimestamps(kind));
}

/// The picture as the page draws it.
pub fn draw(player: &Player, (screen, size): (Screen, (f32, f32))) -> RunPicture {
    let shown = player.calm_run();
    let input = shown.scene_input(shown.playback.event as f32, None, 1.0);
    let options = RunOptions {
        clock: shown.is_live().then(|| live_clock(shown)),
        picked: shown.picked_events(),
        ..picture_options(player, screen, OwnerMarks::default())
    };
    let draw = if shown.picture() == Picture::Timeline { timeline_with_tools } else { Shown::draw_picture };
    draw(shown, &input, &outline(shown), &options, size)
}

fn texts(picture: &RunPicture) -> Vec<String> {
    words(&picture.list).into_iter().map(|word| word.text).collect()
}

/// Each event that has a pill, with the pill's area and its entries.
fn pills(picture: &RunPicture) -> Vec<(u32, Rect, Vec<String>)> {
    let all = words(&picture.list);
    let inside = |area: Rect| {
        all.iter().filter(|word| area.distance(word.area.centre()) == 0.0).map(|word| word.text.clone()).collect()
    };
    let pills = picture.list.hits.iter().filter_map(|hit| match (hit.id, hit.shape) {
        (HitTarget::Event(event), HitShape::Rect(area)) if hit.label.is_empty() => Some((event, area, inside(area))),
        _ => None,
    });
    pills.collect()
}

fn events(picture: &RunPicture) -> Vec<(u32, Point)> {
    let events = picture.list.hits.iter().filter_map(|hit| match (hit.id, hit.shape) {
        (HitTarget::Event(event), HitShape::Circle(at, _)) => Some((event, at)),
        _ => None,
    });
    events.collect()
}

fn change_clock(player: &mut Player, process: ProcessId, word: &str) {
    let choice = clock_choices(player, process).into_iter().find(|choice| choice.word == word).unwrap();
    player.handle(choice.choice.message);
}

fn compare(player: &mut Player, e: u32, f: u32) {
    player.handle(SelectionMessage::Select(Selection::Nothing));
    player.handle(SelectionMessage::Select(Selection::Event(e)));
    player.handle(CausalityMessage::Pin);
    player.handle(SelectionMessage::Select(Selection::Event(f)));
}

#[test]
fn every_algorithm_shows_every_clock_in_both_pictures() {
    for entry in catalog::listed() {
        let mut player = playground(entry.card.id, 0);
        player.handle(PlayMessage::Try(Some(0)));
        player.handle(PlaybackMessage::Step(6));
        let own = TimestampKind::default_for(&**player.recording().algorithm());
        for picture in [Picture::Timeline, Picture::Network] {
            show(&mut player, picture, TimestampKind::None);
            let plain = draw(&player, LAPTOP);
            // An algorithm that is about a clock shows that one anyway.
            let kinds = [TimestampKind::Lamport, TimestampKind::Vector, TimestampKind::Physical];
            for kind in kinds.into_iter().filter(|kind| *kind != own) {
                show(&mut player, picture, kind);
                let drawn = draw(&player, LAPTOP);
                let is_shown = texts(&drawn) != texts(&plain) || drawn.legend != plain.legend;
                let has_own_faces = kind == TimestampKind::Physical && plain.legend.contains(&"true time".to_owned());
                assert!(is_shown || has_own_faces, "{} has no {kind:?} clocks in {picture:?}", entry.card.id);
            }
        }
    }
}

#[test]
fn each_event_becomes_its_own_timestamp_and_no_pill_covers_another_event() {
    let mut checked = 0;
    for mut player in [scenario("raft", "two-crowns", 1), playground("raft", 1), playground("paxos", 1)] {
        for (kind, screen) in
            [TimestampKind::Lamport, TimestampKind::Vector].map(|kind| SCREENS.map(|it| (kind, it))).concat()
        {
            show(&mut player, Picture::Timeline, kind);
            player.handle(PlaybackMessage::Step(5));
            let picture = draw(&player, screen);
            let pills = pills(&picture);
            let order = player.recording().causal_order();
            for (event, area, entries) in &pills {
                let expected = match kind {
                    TimestampKind::Lamport => vec![player.recording().row(*event).unwrap().lamport],
                    _ => order.vector(&order.past(order.point(*event).unwrap())).0,
                };
                assert_eq!(
                    *entries,
                    expected.iter().map(u32::to_string).collect::<Vec<_>>(),
                    "step {event} on {screen:?}"
                );
                assert!(events(&picture).iter().all(|(other, at)| other == event || area.distance(*at) > 0.0));
                checked += 1;
            }
            // On a phone, the vectors of neighboring lanes can be in each other's way.
            let is_counted = |event: &u32| order.point(*event).is_some_and(|point| order.is_counted(point));
            for (event, _) in events(&picture).into_iter().filter(|(event, _)| screen == LAPTOP && is_counted(event)) {
                let pill = pills.iter().find(|(own, ..)| *own == event);
                assert!(pill.is_some(), "step {event} has no {kind:?} timestamp");
            }
        }
    }
    assert!(checked > 100, "{checked}");
}

#[test]
fn with_many_processes_only_the_current_and_the_picked_events_have_vectors() {
    let entry = catalog::find("raft").unwrap();
    let mut player = on_page(Shown::with_plan(entry, Plan { processes: 7, ..Plan::new(entry.card) }, 30, 6));
    show(&mut player, Picture::Timeline, TimestampKind::Vector);
    compare(&mut player, 1, 3);
    let mut stamped: Vec<u32> = pills(&draw(&player, LAPTOP)).into_iter().map(|(event, ..)| event).collect();
    stamped.sort_unstable();
    assert_eq!(stamped, [1, 3, 6]);
}

#[test]
fn a_fast_server_ends_the_lease_early_and_the_picture_shows_its_clock() {
    let expiry = |player: &Player| {
        let mut rows = player.recording().rows(0, player.recording().last());
        rows.find(|(_, row)| row.kind == EventKind::Fire && row.process == A)
            .map(|(event, row)| (event, row.at))
            .unwrap()
    };
    let mut player = scenario("file-leases", "lost-recall", 0);
    assert_eq!(expiry(&player).1, Time(131 * MILLISECOND));

    change_clock(&mut player, A, "Fast");
    let (event, at) = expiry(&player);
    assert_eq!((at, player.drawn_timestamps()), (Time(91 * MILLISECOND), TimestampKind::Physical));
    player.handle(PlaybackMessage::Seek(event));
    let all = texts(&draw(&player, LAPTOP));
    for text in ["136.5 ms (50% fast)", "91.0 ms", "true time: 91.0 ms", "expiry timer", "lease timer: 20 ms left"] {
        assert!(all.iter().any(|other| other == text), "{text}: {all:?}");
    }

    // The pressed button restores the rate, and so does the chip.
    assert_eq!(clock_choices(&player, A)[0].is_pressed, Some(true));
    assert_eq!(chips(&player)[0].message, clock_choices(&player, A)[0].choice.message);
    change_clock(&mut player, A, "Fast");
    assert_eq!((clock_choices(&player, A)[0].is_pressed, chips(&player).len()), (Some(false), 0));
}

#[test]
fn a_tick_is_where_its_own_clock_shows_its_number() {
    for (word, rate, jump) in [("Fast", 1.5, 0.0), ("Slow", 0.5, 0.0), ("Jump", 1.0, 50.0)] {
        let mut player = scenario("file-leases", "lost-recall", 0);
        change_clock(&mut player, A, word);
        player.handle(PlaybackMessage::Seek(8));
        let picture = draw(&player, LAPTOP);

        // Two events give the scale of true time.
        let millis = |event: u32| player.recording().row(event).unwrap().at.0 as f32 / 1e3;
        let x_of = |event: u32| picture.geometry.position(event);
        let true_millis = |x: f32| millis(8) + (x - x_of(8)) * (millis(8) - millis(2)) / (x_of(8) - x_of(2));
        for (process, lane) in picture.geometry.lanes.clone() {
            let is_tick_label = |word: &&Word| (8.0..20.0).contains(&(lane - word.area.centre().y));
            let number =
                |word: &Word| Some((word.text.strip_suffix(" ms")?.parse::<u32>().ok()?, word.area.centre().x));
            let labels: Vec<_> = words(&picture.list).iter().filter(is_tick_label).filter_map(number).collect();
            assert!(!labels.is_empty(), "{word}: {process} has no labels");
            for (value, x) in labels {
                let reading = if process == A { jump + rate * true_millis(x) } else { true_millis(x) };
                assert!((reading - value as f32).abs() < 0.2 || value == 0, "{word}: {value} ms is at {reading}");
            }
        }
        assert_eq!(texts(&picture).contains(&"+50 ms".to_owned()), word == "Jump");
    }
}

#[test]
fn a_log_shows_the_times_that_its_processes_wrote() {
    let line = |process, field, time| format!(r#"{{"process": "{process}", "event": "x", "{field}": "m"{time}}}"#);
    let mut timed =
        log(&[line("a", "sends", r#", "time": 10.0"#), line("b", "receives", r#", "time": 9.5"#)].join("\n"));
    show(&mut timed, Picture::Timeline, TimestampKind::Physical);
    let readings: Vec<String> = pills(&draw(&timed, LAPTOP)).into_iter().flat_map(|(.., entries)| entries).collect();
    assert_eq!(readings, ["−500 ms", "0 ms"], "the message arrives before it was sent");
    assert!(clock_choices(&timed, A).is_empty());

    let mut untimed = log(&[line("a", "sends", ""), line("b", "receives", "")].join("\n"));
    show(&mut untimed, Picture::Timeline, TimestampKind::Physical);
    assert!(pills(&draw(&untimed, LAPTOP)).is_empty());
    assert!(untimed.feedback.notice.as_ref().unwrap().text.contains("no physical clocks"));
}

#[test]
fn the_order_of_two_events_comes_from_the_run_even_if_its_clock_is_broken() {
    for (algorithm, name, is_broken) in
        [("vector-clock", "six-events", false), ("vector-clock", "overwrite", true), ("lamport-clock", "no-max", true)]
    {
        let mut player = scenario(algorithm, name, 0);
        player.handle(PlaybackMessage::Newest);
        let mut doubts_numbers = false;
        for (e, f) in (1..=player.playback.event).flat_map(|e| (1..e).map(move |f| (e, f))).collect::<Vec<_>>() {
            compare(&mut player, e, f);
            let view = player.pair_view().unwrap();
            let order = player.recording().causal_order();
            let points = order.point(e).zip(order.point(f));
            let expected =
                points.map(|(e, f)| if order.precedes(f, e) { PairOrder::After } else { PairOrder::Concurrent });
            assert_eq!(view.order, expected, "{name}: {e} and {f}");
            doubts_numbers |=
                view.reasons.iter().any(|text| text.contains("don’t show") || text.contains("but it isn’t"));
        }
        assert_eq!(doubts_numbers, is_broken, "{name}");
    }
}

#[test]
fn the_card_pauses_the_run_and_needs_no_drawer() {
    let mut player = playground("two-phase-commit", 4);
    player.handle(PinMessage::Picture(Picture::Timeline));
    assert!(!player.compares_events());
    player.handle(ViewMessage::SetTimestamps(TimestampKind::Vector));
    player.playback.playing = true;
    compare(&mut player, 1, 2);
    assert_eq!((player.playback.playing, player.open_tool(), player.picked_events()), (false, None, vec![1, 2]));
    assert!(player.has_card());

    let closing = [
        PlaybackMessage::TogglePlay.into(),
        ViewMessage::SetTimestamps(TimestampKind::None).into(),
        SelectionMessage::Select(Selection::Process(A)).into(),
        PlayerInput::Pin(PinMessage::Picture(Picture::Network)),
    ];
    for input in closing {
        show(&mut player, Picture::Timeline, TimestampKind::Vector);
        compare(&mut player, 1, 2);
        assert!(player.pair_view().is_some());
        player.handle(input.clone());
        assert_eq!(player.pair_view(), None, "{input:?}");
    }
}

#[test]
fn an_open_question_has_no_clocks_to_give_its_answer_away() {
    let mut player = scenario("two-phase-commit", "both-voted-yes", 0);
    player.handle(ViewMessage::SetTimestamps(TimestampKind::Vector));
    assert_eq!(player.clock_kinds().len(), 4);
    player.handle(QuestionMessage::Ask);
    assert!(player.reveal_limit().is_some());
    assert_eq!((player.clock_kinds().len(), player.compares_events()), (0, false));
    assert!(pills(&draw(&player, LAPTOP)).is_empty());
}

#[test]
fn a_link_keeps_the_clocks_and_also_that_a_default_was_turned_off() {
    for (algorithm, kind) in [("raft", TimestampKind::Physical), ("cristian", TimestampKind::None)] {
        let mut player = playground(algorithm, 2);
        player.handle(ViewMessage::SetTimestamps(kind));
        let mut other = on_page(Shown::landing());
        other.handle(RunMessage::Open(player.fragment_to_share()));
        assert_eq!((other.card().id, other.drawn_timestamps()), (algorithm, kind));
    }
}

#[test]
fn the_lanes_of_a_playground_get_seven_tenths_of_the_width() {
    let mut player = playground("raft", 20);
    player.handle(PinMessage::Picture(Picture::Timeline));
    for screen in [LAPTOP, (Screen::Room, (1920.0, 760.0))] {
        let geometry = draw(&player, screen).geometry;
        assert!(geometry.now >= 0.7 * geometry.width, "{} on {screen:?}", geometry.now);
    }
}

#[test]
fn a_process_sees_its_own_wrong_reading_but_not_that_it_is_wrong() {
    let mut player = scenario("file-leases", "lost-recall", 0);
    change_clock(&mut player, A, "Fast");
    player.handle(PlaybackMessage::Seek(9));
    player.handle(LensMessage::SeeAs(Some(A)));
    // Going back and forth extends the view that is there already.
    for event in [9, 6, 9] {
        player.handle(PlaybackMessage::Seek(event));
        let reading = player.recording().clock(event, A).to_string();
        for picture in [Picture::Timeline, Picture::Network] {
            player.handle(PinMessage::Picture(picture));
            let all = texts(&draw(&player, LAPTOP));
            assert!(all.iter().any(|text| text.replace(".0 ", " ") == reading), "{reading}: {all:?}");
            assert!(!all.iter().any(|text| text.contains("fast") || text.contains("true time")), "{all:?}");
        }
    }
}

#[test]
fn a_change_of_rate_is_no_jump_while_its_step_is_animated() {
    let entry = catalog::find("raft").unwrap();
    let fast = Action::Fault(Fault::SlewClock { process: A, ppm: 500_000 });
    let plan = Plan::new(entry.card).then(When::At(Time(50 * MILLISECOND)), fast);
    let mut player = on_page(Shown::with_plan(entry, plan, 10, 1));
    show(&mut player, Picture::Timeline, TimestampKind::Physical);

    let options = RunOptions { scroll_lag: 0.5, ..RunOptions::default() };
    let input = player.scene_input(1.0, None, 1.0);
    let all = texts(&timeline_with_tools(&player, &input, &outline(&player), &options, LAPTOP.1));
    assert!(all.iter().any(|text| text.starts_with("true time")), "{all:?}");
    assert!(!all.iter().any(|text| text.starts_with(['+', '−'])), "{all:?}");
}

#[test]
fn a_process_that_sends_when_it_starts_has_counted_that() {
    let mut player = playground("heartbeat-fd", 0);
    assert!(player.recording().sent_between(0, 0).len() > 1);
    show(&mut player, Picture::Network, TimestampKind::None);
    let ones = |player: &Player| texts(&draw(player, LAPTOP)).iter().filter(|text| *text == "1").count();
    let expected = ones(&player) + usize::from(player.recording().plan().processes);
    for kind in [TimestampKind::Lamport, TimestampKind::Vector] {
        player.handle(ViewMessage::SetTimestamps(kind));
        assert_eq!(ones(&player), expected, "{kind:?}");
    }
}

#[test]
fn the_clocks_stay_from_a_scenario_to_its_playground_and_through_its_experiments() {
    let mut player = scenario("lamport-clock", "six-events", 0);
    player.handle(ViewMessage::SetTimestamps(TimestampKind::Vector));
    for message in
        [PlayMessage::Open(None), PlayMessage::Try(Some(0)), PlayMessage::StartAgain, PlayMessage::LeaveExperiment]
    {
        player.handle(message.clone());
        assert_eq!(player.drawn_timestamps(), TimestampKind::Vector, "{message:?}");
    }
}

#[test]
fn one_picked_event_shows_its_causal_past_and_explains_its_lamport_timestamp() {
    let mut player = scenario("two-phase-commit", "both-voted-yes", 4);
    show(&mut player, Picture::Timeline, TimestampKind::Lamport);
    let reason = |player: &mut Player, event: u32| {
        compare(player, event, event);
        player.pair_view().unwrap().reasons.remove(0)
    };
    assert_eq!(reason(&mut player, 1), "A’s Lamport clock was 0, and this event adds 1.");
    assert!(
        reason(&mut player, 2).ends_with("max(0, 1) + 1 = 2. Receiving and sending in one step count as one event.")
    );
    assert!(reason(&mut player, 4).ends_with("max(1, 2) + 1 = 3."));
    assert!(draw(&player, LAPTOP).legend.contains(&"happened before e".to_owned()));
}

#[test]
fn a_drawing_with_its_own_counting_rule_starts_at_zero() {
    let mut player = log("A: a1\nB: b1\na1 -> b1");
    player.view.looks.counting = CountingRule::Sendings;
    player.handle(PlaybackMessage::Start);
    show(&mut player, Picture::Network, TimestampKind::Vector);
    assert_eq!(texts(&draw(&player, LAPTOP)).iter().filter(|text| *text == "0").count(), 4);
}

#[test]
fn a_jump_before_the_first_known_event_leaves_the_start_of_a_view_alone() {
    let mut player = scenario("file-leases", "lost-recall", 0);
    change_clock(&mut player, A, "Jump");
    let view = player.recording().knowledge_of(A, 6, None).unwrap();
    for (known, event) in (0..).zip(&view.events) {
        assert_eq!(view.recording.clock(known, A), player.recording().clock(*event, A), "step {event}");
    }
}
