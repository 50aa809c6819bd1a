//! `orrery check`: searches all that could happen for a run that breaks a property.

use std::io::Write;
use std::time::Duration;

use orrery_core::internal::{SearchThreads, position_of_words, script_so_far};

use crate::check::{
    BudgetItem as Budgeted, CheckRequest, Counterexample, PropertyResult, SchedulingMode, SearchGoal, SearchLimits,
    SearchOrder, StagedCheck, Symmetry, apply_initial_faults,
};
use crate::document::Document;
use crate::model::LinkGuarantee;
use crate::session::MAY_WAIT;
use crate::session::analysis::plain_check::with_fork_script;
use crate::session::api::check_records::{PropertyRecord, pace_name};
use crate::sim::{PropertyInfo, PropertyKind, World};
use crate::trace::Recording;

use super::arguments::{CheckArguments, Reduction, SearchedLinks};
use super::check_report::{CoverageReport, PropertyReport, Report, describe_result, move_records};
use super::error::CommandError;
use super::outcome::ExitOutcome;
use super::progress::Progress;
use super::threads::search_threads;
use super::{counterexample, plain_check, run, serve, source};

/// Number of states that are expanded between two checks of the time limit.
const STATES_PER_SLICE: u32 = 8_000;
/// Limits of a search, unless options set others.
const DEFAULT_MAX_STATES: u32 = 20_000_000;
pub const MAX_BYTES: usize = 1 << 30;
const DEFAULT_MAX_DEPTH: u32 = 1_000;
pub const DEFAULT_MAX_SECONDS: u64 = 60;

pub fn check(options: &CheckArguments, out: &mut impl Write) -> Result<ExitOutcome, CommandError> {
    let links = options.network.as_deref().and_then(SearchedLinks::named);
    let preset = options.network.as_deref().filter(|_| links.is_none());
    let (mut document, _) = source::load_document(&options.plan, options.seed, preset)?;
    if let Some(links) = links {
        document.plan.network.fifo = links == SearchedLinks::Ordered;
    }
    let replayed = source::replay_and_warn(&document, &options.plan.subject)?;
    let branch = document.view.branch;
    let mut recording = replayed.branches.get(branch as usize).recording.clone();
    let (start_event, world) = start_state(&mut recording, options.from)?;
    let property_infos = recording.algorithm().properties();
    let limits = SearchLimits {
        depth: options.depth.unwrap_or(DEFAULT_MAX_DEPTH),
        states: options.states.unwrap_or(DEFAULT_MAX_STATES),
        bytes: MAX_BYTES,
        cycles: true,
        sleep: matches!(options.reduce, Reduction::Sleep | Reduction::All),
    };
    let goal = if options.witness { SearchGoal::Witness } else { SearchGoal::Violation };
    let goals = search_goals(options, property_infos, goal)?;
    let links_duplicate = links == Some(SearchedLinks::Duplicating);
    let CheckArguments { pace, budget, order, .. } = *options;
    let symmetry = matches!(options.reduce, Reduction::Symmetry | Reduction::All);
    let request =
        CheckRequest { goals: goals.clone(), pace, budget, repeats: links_duplicate, symmetry, order, limits };
    if let Some(request_error) = StagedCheck::no_goal_error(&world, &request) {
        return Err(request_error.into());
    }
    if links.is_none() && is_plain(options) {
        return plain_check::check(options, &document, goals.iter().map(|(property, _)| *property).collect(), out);
    }
    if let Some(request_error) = StagedCheck::symmetry_error(&world, &request).filter(|_| symmetry) {
        return Err(request_error.into());
    }
    let new_check = if options.depth.is_some() { StagedCheck::with_strict_depth } else { StagedCheck::new };
    let mut staged_check = new_check(world.clone(), request);
    threads_for(options, &document).help(&mut staged_check);
    let max_seconds = options.seconds.unwrap_or(DEFAULT_MAX_SECONDS);
    let (seconds, timed_out) =
        search_with_progress(&mut staged_check, max_seconds, |check| found_so_far(check, property_infos, &goals));
    let results: Vec<PropertyResult> = (0..goals.len()).map(|goal| staged_check.answer(goal)).collect();
    // The shortest counterexample. One that holds already where the search begins has no steps to show.
    let found = (0..goals.len()).filter_map(|index| match &results[index] {
        PropertyResult::Found(counterexample) if !counterexample.is_at_start() => Some((index, counterexample)),
        _ => None,
    });
    let shortest_found = found.min_by_key(|(_, counterexample)| counterexample.schedule.choices.len());
    let forked_document = shortest_found.map(|(index, counterexample)| {
        with_counterexample(
            &document,
            &world,
            start_event,
            counterexample,
            property_infos[usize::from(goals[index].0)].name,
        )
    });
    counterexample::save(forked_document.as_ref(), options.save.as_deref())?;
    let mut report = build_report(&mut staged_check, &world, &goals, &results, shortest_found, seconds);
    if timed_out {
        let unfinished = report.properties.iter_mut().filter_map(|property| property.searched.as_mut());
        unfinished.filter(|coverage| !coverage.whole).for_each(|coverage| coverage.limit = Some("time"));
    }
    if options.json {
        if let Some(document) = &forked_document {
            report.events = counterexample::events(document, start_event)?;
        }
        serde_json::to_writer(&mut *out, &report)?;
        writeln!(out)?;
    } else {
        for property in &report.properties {
            writeln!(out, "property     {}: {}", property.record.name, describe_result(property, timed_out))?;
            if let Some(waits) = &property.record.waits {
                writeln!(out, "             {MAY_WAIT}: {waits}.")?;
            }
            run::write_not_promised(&property.record.not_promised, out)?;
        }
        if let (Some((_, counterexample)), Some(document)) = (shortest_found, &forked_document) {
            counterexample::write(document, start_event, counterexample, out)?;
            counterexample::write_saved(document, options.save.as_deref(), out)?;
        } else if goal == SearchGoal::Violation {
            write_scope(&world, out)?;
        }
        write_totals(&report, &staged_check, timed_out.then_some(max_seconds), out)?;
    }
    if options.open {
        serve::open_counterexample(forked_document.as_ref(), options, out)?;
    }
    let found = results.iter().any(|answer| matches!(answer, PropertyResult::Found(_)));
    let violated = goal == SearchGoal::Violation && found;
    Ok(if violated { ExitOutcome::Violation } else { ExitOutcome::Success })
}

/// Whether the options leave it to the checker how to search.
fn is_plain(options: &CheckArguments) -> bool {
    let CheckArguments { witness, pace, budget, order, reduce, from, depth, .. } = *options;
    let is_shaped = pace.is_some() || budget.is_some() || from.is_some() || depth.is_some();
    !witness && !is_shaped && order == SearchOrder::Breadth && reduce == Reduction::None
}

/// Says what a search with explicit options leaves out, although the assumptions allow it.
fn write_scope(world: &World, out: &mut impl Write) -> Result<(), CommandError> {
    let algorithm = world.algorithm();
    let gaps = [
        (
            world.plan().network.fifo && algorithm.card().links != LinkGuarantee::PerfectFifo,
            "messages that overtake each other",
        ),
        (algorithm.offers().iter().any(|kind| kind.argument.is_some()), "other request values"),
        (world.plan().program.is_some() && algorithm.random_reaches_state(), "other random draws"),
        (algorithm.reads_clock(), "jumps in time"),
        (
            world.plan().program.is_some() && algorithm.properties().iter().any(|it| it.kind != PropertyKind::Always),
            "loops in which a counter grows or a property keeps turning false",
        ),
        (true, "faults beyond the budget"),
    ];
    let gaps: Vec<&str> = gaps.into_iter().filter_map(|(applies, gap)| applies.then_some(gap)).collect();
    writeln!(
        out,
        "not explored {}; without search options, the check tries all that the assumptions allow",
        gaps.join(", ")
    )?;
    Ok(())
}

/// Searches for at most `max_seconds`, and reports on standard error meanwhile. Returns the seconds taken, and whether
/// they ran out.
fn search_with_progress(
    staged_check: &mut StagedCheck,
    max_seconds: u64,
    describe_found: impl Fn(&StagedCheck) -> String,
) -> (f64, bool) {
    let mut progress = Progress::begin();
    let mut timed_out = false;
    let mut announced = String::new();
    while !timed_out && !staged_check.run_for(STATES_PER_SLICE) {
        timed_out = progress.elapsed() >= Duration::from_secs(max_seconds);
        let found = describe_found(staged_check);
        if found != announced {
            progress
                .announce(&format!("orrery: {found}; looking for a shorter run for up to {max_seconds} s (--seconds)"));
            announced = found;
        }
        progress.report_if_due(|| {
            if announced.is_empty() {
                progress_line(staged_check)
            } else {
                format!("{announced}; {}", progress_line(staged_check))
            }
        });
    }
    (progress.elapsed().as_secs_f64(), timed_out)
}

/// The threads of the search. Each one replays the document to get its own copy of the first world.
fn threads_for(options: &CheckArguments, document: &Document) -> SearchThreads {
    let (subject, start_event) = (options.plan.subject.clone(), options.from);
    search_threads(options.threads, document, move |document| {
        let replayed = source::replay(document, &subject).ok()?;
        let mut recording = replayed.branches.get(document.view.branch as usize).recording.clone();
        start_state(&mut recording, start_event).ok().map(|(_, world)| world)
    })
}

/// Event and world at which the search starts: after `start_event`, or else after the script's initial faults.
fn start_state(recording: &mut Recording, start_event: Option<u32>) -> Result<(u32, World), CommandError> {
    let Some(start_event) = start_event else {
        recording.record_to(1);
        let mut world = (*recording.world_at(0)).clone();
        return Ok((apply_initial_faults(&mut world), world));
    };
    recording.record_to(start_event.saturating_add(1));
    let last = recording.last();
    if start_event > last {
        return Err(CommandError::EventBeyondRun { option: "--from", at: start_event, last });
    }
    Ok((start_event, (*recording.world_at(start_event)).clone()))
}

fn search_goals(
    options: &CheckArguments,
    property_infos: &[PropertyInfo<&str>],
    goal: SearchGoal,
) -> Result<Vec<(u8, SearchGoal)>, CommandError> {
    let index = |name: &String| {
        let found = position_of_words(property_infos.iter().map(|info| info.name), name);
        let known = || property_infos.iter().map(|info| info.name).collect::<Vec<_>>().join(", ");
        found.ok_or_else(|| CommandError::UnknownProperty { name: name.clone(), known: known() })
    };
    let indices: Vec<usize> = options.properties.iter().map(index).collect::<Result<_, _>>()?;
    let default_indices = (0..property_infos.len())
        .filter(|&index| goal == SearchGoal::Violation || property_infos[index].kind != PropertyKind::Always);
    let indices = if indices.is_empty() { default_indices.collect() } else { indices };
    if goal == SearchGoal::Witness
        && let Some(&index) = indices.iter().find(|&&index| property_infos[index].kind == PropertyKind::Always)
    {
        return Err(CommandError::NoWitness { name: property_infos[index].name.to_owned() });
    }
    if goal == SearchGoal::Witness && indices.is_empty() {
        return Err(CommandError::NoLivenessProperty);
    }
    Ok(indices.into_iter().map(|index| (index as u8, goal)).collect())
}

/// The document with the counterexample added as a fork.
fn with_counterexample(
    document: &Document,
    world: &World,
    start_event: u32,
    counterexample: &Counterexample,
    property: &str,
) -> Document {
    let event_count = counterexample.schedule.moves().count() as u32;
    let name = format!("Counterexample: {property}");
    let fork_point = (document.view.branch, start_event);
    let forked = document.clone().with_fork(name, fork_point, &counterexample.schedule.acts(), event_count);
    if counterexample.pace == SchedulingMode::Free { with_fork_script(forked, script_so_far(world)) } else { forked }
}

fn build_report(
    staged_check: &mut StagedCheck,
    world: &World,
    goals: &[(u8, SearchGoal)],
    results: &[PropertyResult],
    shortest_found: Option<(usize, &Counterexample)>,
    seconds: f64,
) -> Report {
    let property_infos = world.algorithm().properties();
    let (states, transitions, depth, peak_bytes) = staged_check.totals();
    let default_mode = staged_check.query().pace;
    let to_report = |(index, (&(property, goal), answer)): (usize, (&(u8, SearchGoal), &PropertyResult))| {
        let (verdict, coverage) = match answer {
            PropertyResult::Found(found) if goal == SearchGoal::Witness => {
                return PropertyReport::found(world, property, "witnessed", found);
            }
            PropertyResult::Found(found) => return PropertyReport::violated(world, property, found),
            PropertyResult::Nothing(coverage) if goal == SearchGoal::Witness => ("unreachable", Some(coverage)),
            PropertyResult::Nothing(coverage) => ("holds", Some(coverage)),
            PropertyResult::Unknown(coverage) => ("bounded", coverage.as_ref()),
        };
        let record = PropertyRecord {
            name: property_infos[usize::from(property)].name.to_owned(),
            verdict,
            pace: pace_name(coverage.map_or(default_mode, |coverage| coverage.pace) == SchedulingMode::Free),
            within: coverage.filter(|_| verdict != "bounded").map(|coverage| coverage.budget.write()),
            waits: staged_check.wait_reason(index).map(str::to_owned),
            ..PropertyRecord::default()
        };
        PropertyReport { record, searched: coverage.map(CoverageReport::new), ..PropertyReport::default() }
    };
    let properties: Vec<PropertyReport> = goals.iter().zip(results).enumerate().map(to_report).collect();
    let found_at_start = properties.iter().position(|property| property.since.is_some());
    let exhausted = results.iter().all(|answer| matches!(answer, PropertyResult::Nothing(_)));
    let unmet = world.plan().all_unmet_assumptions(&**world.algorithm()).into_iter();
    Report {
        verdict: match shortest_found {
            Some((index, _)) => properties[index].record.verdict,
            None if found_at_start.is_some() => {
                found_at_start.map_or("", |index: usize| properties[index].record.verdict)
            }
            None if exhausted => properties.first().map_or("holds", |property| property.record.verdict),
            None => "bounded",
        },
        property: shortest_found
            .map(|(index, _)| index)
            .or(found_at_start)
            .map(|index| properties[index].record.name.clone()),
        properties,
        states,
        transitions,
        depth,
        exhausted,
        states_per_second: (states as f64 / seconds.max(1e-6)) as u64,
        peak_bytes,
        unmet_assumptions: unmet.map(|unmet| format!("{} {unmet}", world.algorithm().card().name)).collect(),
        alike: staged_check.query().symmetry.as_ref().map(Symmetry::names),
        schedule: shortest_found.map(|(_, counterexample)| move_records(counterexample)),
        ..Report::default()
    }
}

/// What a search has found while it looks for something shorter: “atomicity” is violated in 9 steps.
fn found_so_far(
    staged_check: &StagedCheck,
    property_infos: &[PropertyInfo<&str>],
    goals: &[(u8, SearchGoal)],
) -> String {
    let describe_finding = |(index, (property, goal)): (usize, &(u8, SearchGoal))| {
        let steps = staged_check.best_counterexample(index)?.schedule.moves().count();
        let verdict = if *goal == SearchGoal::Witness { "is satisfied" } else { "is violated" };
        Some(format!("“{}” {verdict} in {steps} steps", property_infos[usize::from(*property)].name))
    };
    goals.iter().enumerate().filter_map(describe_finding).collect::<Vec<_>>().join(", ")
}

/// Line of progress.
fn progress_line(staged_check: &StagedCheck) -> String {
    let ((states, _, depth, bytes), (round, rounds)) = (staged_check.totals(), staged_check.round());
    format!("{states} states, depth {depth}, {} MB, search {round} of at most {rounds}", bytes >> 20)
}

/// Writes the extent of the search, and the seconds after which it was ended.
fn write_totals(
    report: &Report,
    staged_check: &StagedCheck,
    timeout_seconds: Option<u64>,
    out: &mut impl Write,
) -> Result<(), CommandError> {
    writeln!(
        out,
        "searched     {} states, {} transitions, depth {}, {} states/s, {} MB",
        report.states,
        report.transitions,
        report.depth,
        report.states_per_second,
        report.peak_bytes >> 20,
    )?;
    if let Some(seconds) = timeout_seconds {
        writeln!(out, "             stopped after {seconds} s; use --seconds to change the limit")?;
    }
    let query = staged_check.query();
    if let Some(symmetric_processes) = &report.alike {
        let crash_caveat =
            if query.budget.allows(Budgeted::Crashes) { ", once no more crashes are possible" } else { "" };
        writeln!(
            out,
            "             states were merged if they differed only by swapping {}{crash_caveat}",
            symmetric_processes.join(", ")
        )?;
    }
    Ok(())
}
