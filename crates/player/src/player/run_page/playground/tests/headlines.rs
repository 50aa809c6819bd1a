//! Tests that a playground's headline and status say something, and that they agree with the state beside them.

use crate::scene::run_view::table::model::{StateTable, state_table};

use super::super::assumptions::broken_assumption;
use super::*;
use crate::faults::When;
use crate::player::run_page::heading::lines::Heading;
use crate::player::run_page::heading::parameters::parameters_text;
use crate::player::run_page::picture::outline::outline;
use crate::sim::Plan;

/// The headlines of the next seconds, each followed by its second line.
fn told(player: &mut Player, seconds: u64) -> Vec<String> {
    let mut lines = Vec::new();
    for _ in 0..seconds * SECOND / FRAME_MICROS {
        lines.push(Heading::of_playground(player).spoken());
        run_frame(player);
    }
    lines.dedup();
    lines
}

fn after(player: &mut Player, pressed: PlayButton, seconds: u64) -> Vec<String> {
    play(player, PlayMessage::Press(pressed));
    told(player, seconds)
}

#[track_caller]
fn assert_says(lines: &[String], words: &str) {
    assert!(lines.iter().any(|line| line.contains(words)), "no “{words}” in {lines:#?}");
}

#[test]
fn a_property_that_comes_true_is_told_by_a_step() {
    let mut player = playground("invitation");
    run_for(&mut player, 14);
    after(&mut player, PlayButton::PartitionOrHeal, 20);
    let lines = after(&mut player, PlayButton::PartitionOrHeal, 20);
    assert!(!lines.iter().any(|line| line.starts_with("The property")), "{lines:#?}");
    assert_says(&lines, "“there is one group” is now true");
}

#[test]
fn a_restart_says_what_was_lost_and_then_that_the_replicas_differ() {
    let mut player = playground("crdt-rga");
    run_to(&mut player, 80);
    after(&mut player, PlayButton::CrashOrRestart, 1);
    let lines = after(&mut player, PlayButton::CrashOrRestart, 20);
    assert_says(&lines[..1], "restarts after losing");
    assert_says(&lines[..1], "text = “c”");
    assert_says(&lines[1..], "The replicas differ");
}

#[test]
fn under_load_the_news_is_about_goodput_and_queues() {
    for id in ["cascading-failure", "retry-storm", "single-queue", "load-balancing"] {
        let lines = told(&mut playground(id), 12);
        assert_says(&lines, "succeeded in the last");
        assert_says(&lines, "queue length peaked at");
        assert!(!lines.iter().any(|line| line.contains("finishes request")), "{lines:#?}");
    }
    for id in ["hedged-requests", "retry-amplification"] {
        assert_says(&told(&mut playground(id), 14), " requests succeeded in the last");
    }
}

#[test]
fn the_menu_and_the_key_crash_a_replica_as_the_button_does() {
    let mut player = playground("cascading-failure");
    choose(&mut player, Selection::Process(ProcessId(2)), "Crash Replica 2");
    assert_says(&told(&mut player, 4), "learns that Replica 2 is down");
    player.handle(SelectionMessage::Select(Selection::Process(ProcessId(3))));
    player.handle(ActMessage::Quick(QuickAction::Kill));
    player.handle(SelectionMessage::Select(Selection::Nothing));
    assert_says(&told(&mut player, 4), "learns that Replica 3 is down");
}

#[test]
fn a_process_without_a_modeled_crash_can_still_be_crashed() {
    let mut player = playground("cascading-failure");
    choose(&mut player, Selection::Process(ProcessId(0)), "Crash Balancer");
    assert!(player.world().host(ProcessId(0)).is_some_and(|host| host.state.is_none()));
}

#[test]
fn an_overlay_tells_how_far_a_broadcast_got() {
    assert_says(&told(&mut playground("hyparview"), 30), "Node 1’s broadcast has reached 19 of the 20 processes");
}

#[test]
fn a_message_from_a_process_that_has_since_crashed_is_told_as_such() {
    let mut player = playground("hyparview");
    player.handle(PlaybackMessage::Step(2));
    player.handle(ActMessage::Action(Action::Fault(Fault::Crash { process: ProcessId(0) })));
    player.handle(PlaybackMessage::Step(1));
    assert_says(&told(&mut player, 1), "Node 1 sent this message before it crashed.");
}

#[test]
fn a_move_in_a_finished_run_says_that_nothing_follows() {
    let mut player = playground("paxos");
    assert!(is_quiet(&player));
    run_for(&mut player, 5);
    play(&mut player, PlayMessage::Press(PlayButton::MainRequest));
    run_for(&mut player, 20);
    assert_says(&after(&mut player, PlayButton::PartitionOrHeal, 1), "Nothing else will happen");
}

#[test]
fn a_scripted_fault_breaks_an_assumption_only_once_it_has_happened() {
    let entry = catalog::find("crdt-rga").expect("it is listed");
    let cut = Action::Fault(Fault::Isolate { group: vec![ProcessId(0)] });
    let plan = Plan::new(entry.card).then(When::At(Time(SECOND)), cut);
    let at = |event| broken_assumption(&crate::player::shown::Shown::with_plan(entry, plan.clone(), 2, event));
    assert_eq!([at(0), at(1)], [None, Some("reliable links")]);
}

#[test]
fn a_duplicate_breaks_the_assumption_of_reliable_links() {
    let entry = catalog::find("total-order-sequencer").expect("it is listed");
    let scenario = (entry.scenarios)().into_iter().find(|it| it.id == "submitted-twice").expect("it is listed");
    let at = |event| broken_assumption(&crate::player::shown::Shown::with_plan(entry, scenario.plan.clone(), 3, event));
    assert_eq!([at(1), at(2)], [None, Some("reliable links")]);
}

#[test]
fn a_follower_isnt_blamed_while_its_leader_lacks_a_quorum() {
    let mut player = playground("raft");
    run_for(&mut player, 8);
    after(&mut player, PlayButton::PartitionOrHeal, 0);
    let lines = after(&mut player, PlayButton::MainRequest, 12);
    assert_says(&lines, "can’t commit x=1");
    assert!(!lines.iter().any(|line| line.contains("hasn’t applied")), "{lines:#?}");
}

#[test]
fn the_last_step_isnt_blamed_for_a_deadlock() {
    let mut player = playground("ricart-agrawala");
    run_to(&mut player, 30);
    choose(&mut player, Selection::Process(ProcessId(0)), "Crash A");
    run_to(&mut player, 110);
    assert_says(
        &after(&mut player, PlayButton::CrashOrRestart, 10),
        "Nothing else will happen, so “every request is granted” is violated",
    );
}

#[test]
fn a_summary_of_the_load_counts_lost_messages() {
    let mut player = playground("load-balancing");
    run_for(&mut player, 3);
    choose(&mut player, Selection::Process(ProcessId(1)), "Crash Server 1");
    assert_says(&told(&mut player, 12), "One message was lost.");
}

#[test]
fn paxos_ends_on_its_outcome_after_a_rival_and_after_a_late_proposer() {
    let mut player = playground("paxos");
    after(&mut player, PlayButton::MainRequest, 1);
    for _ in 0..2 {
        let lines = after(&mut player, PlayButton::MainRequest, 60);
        let ending = lines.last().expect("something is told");
        assert!(is_quiet(&player) && ending.contains(" is chosen."), "{lines:#?}");
    }
}

/// Lets the clock run, with its holds, until the condition is true.
#[track_caller]
fn watch_until(player: &mut Player, is_done: impl Fn(&Player) -> bool) {
    for _ in 0..120 * SECOND / FRAME_MICROS {
        if is_done(player) {
            return;
        }
        player.run_clock(FRAME_MICROS);
    }
    panic!("after two minutes, the headline says “{}”", headline(player));
}

/// Makes the first choice in a process's menu whose name starts this way.
fn choose_at(player: &mut Player, process: ProcessId, start: &str) {
    player.handle(SelectionMessage::Select(Selection::Process(process)));
    let choices = selection_menu(player).expect("a menu").groups.concat();
    let choice = choices.iter().find(|choice| choice.name.starts_with(start)).expect(start);
    choose(player, Selection::Process(process), &choice.name);
}

fn table(player: &Player) -> StateTable {
    let processes: Vec<ProcessId> = ProcessId::all(player.recording().plan().processes).collect();
    state_table(&player.scene_input(player.playback.event as f32, None, 1.0), &outline(player), &processes)
}

/// The cells under this heading of the state table, one for each process.
fn column(player: &Player, heading: &str) -> Vec<String> {
    let table = table(player);
    let index = table.columns.iter().position(|it| it.column.heading == heading).expect(heading);
    table.rows.iter().map(|row| row.cells[index].content.to_string()).collect()
}

fn roles(player: &Player) -> Vec<String> {
    table(player).rows.into_iter().map(|row| row.role).collect()
}

#[test]
fn the_crash_button_uses_the_crash_that_a_program_models_itself() {
    let mut player = playground("cascading-failure");
    let name = |player: &Player| button(player, PlayButton::CrashOrRestart).expect("a button").name;
    assert_eq!(name(&player), "Crash Replica 1");
    assert_says(&after(&mut player, PlayButton::CrashOrRestart, 4), "learns that Replica 1 is down");
    assert_eq!(name(&player), "Crash Replica 2");
}

#[test]
fn a_headline_about_different_logs_gives_way_once_they_are_repaired() {
    let mut player = raft();
    after(&mut player, PlayButton::MainRequest, 5);
    let follower = ProcessId::all(5).find(|process| *process != leaders(&player)[0]).expect("there are five");
    choose_at(&mut player, follower, "Restart with an empty disk");
    watch_until(&mut player, |player| headline(player).contains("logs differ"));

    // Once the follower has the entry again, the sentence is no longer true.
    watch_until(&mut player, |player| column(player, "log")[follower.index()].contains("x=1"));
    let Heading { headline, brief, .. } = Heading::of_playground(&player);
    assert!(!headline.contains("logs differ") || brief.unwrap().past_time.is_some(), "{headline}");
}

#[test]
fn a_write_reaches_three_replicas_after_the_read_quorum_was_changed() {
    let mut player = playground("dynamo-quorum");
    run_for(&mut player, 3);
    player.handle(RunMessage::Configure(SetupMessage::Parameter("read-quorum".to_owned(), 1)));
    assert!(parameters_text(&player).contains("R = 1"), "{}", parameters_text(&player));

    // The headline names the value, which then spreads through the table.
    play(&mut player, PlayMessage::Press(PlayButton::MainRequest));
    let numbers =
        |text: &str| -> Vec<u32> { text.split(|it: char| !it.is_ascii_digit()).flat_map(str::parse).collect() };
    let value = *numbers(&headline(&player)).first().expect("a value is written");
    watch_until(&mut player, |player| {
        let rows = table(player).rows.into_iter();
        rows.filter(|row| row.cells.iter().any(|cell| numbers(&cell.content.to_string()).contains(&value))).count() >= 3
    });
    assert!(player.playback.playing && player.forks().len() == 1);
}

#[test]
fn three_proposers_in_a_row_end_with_one_accepted_value() {
    let mut player = playground("paxos");
    after(&mut player, PlayButton::MainRequest, 1);
    for process in [1, 2].map(ProcessId) {
        choose_at(&mut player, process, "Propose");
        let said = headline(&player);
        assert!(said.starts_with(&format!("{process} ")) && said.contains("PREPARE"), "{said}");
    }

    watch_until(&mut player, |player| roles(player).iter().all(|role| role.starts_with("learner")));
    let accepted = column(&player, "accepted");
    let values: Vec<_> = accepted.iter().map(|cell| cell.split(|it: char| !it.is_ascii_digit()).next()).collect();
    assert!(values[0] != Some("") && values.iter().all(|value| *value == values[0]), "{accepted:?}");
}

#[test]
fn a_message_with_a_vector_clock_changes_two_rows_and_nothing_else() {
    let mut player = playground("vector-clock");
    watch_until(&mut player, |player| !setting_chips(player).is_empty());
    player.handle(setting_chips(&player).pop().expect("automatic requests are on").message);
    choose_at(&mut player, ProcessId(0), "Send");
    let said = headline(&player);
    assert!(said.starts_with("A sends ") && said.contains("(1, 0, 0)"), "{said}");
    assert_eq!(column(&player, "vector clock"), ["(1, 0, 0)", "(0, 0, 0)", "(0, 0, 0)"]);

    run_for(&mut player, 6);
    assert!(headline(&player).contains("receives"), "{}", headline(&player));
    assert_eq!(column(&player, "vector clock").iter().filter(|clock| *clock != "(0, 0, 0)").count(), 2);
}

#[test]
fn a_primary_that_lies_is_replaced() {
    let mut player = playground("pbft");
    choose_at(&mut player, ProcessId(0), "Make it lie");
    assert!(headline(&player).contains("A may lie to B, D, and F"), "{}", headline(&player));
    assert_eq!(chip_labels(&player), ["A Byzantine"]);

    watch_until(&mut player, |player| ["view", "forge"].iter().any(|word| headline(player).contains(word)));
    watch_until(&mut player, |player| roles(player)[1].starts_with("primary"));
    assert!(column(&player, "view")[2].starts_with('1'), "{:?}", column(&player, "view"));
}
