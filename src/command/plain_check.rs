//! `orrery check` without search options: searches everything that the algorithm's assumptions allow.

use std::io::Write;
use std::sync::Arc;
use std::time::Duration;

use orrery_core::internal::{Coverage, Finding, Freedom, PlainCheck, PlainLimits, Subject, with_commas};

use super::arguments::CheckArguments;
use super::check::{DEFAULT_MAX_SECONDS, MAX_BYTES};
use super::check_report::{CoverageReport, PropertyReport, Report, describe_result, move_records};
use super::error::CommandError;
use super::outcome::ExitOutcome;
use super::progress::Progress;
use super::threads::thread_count;
use super::{counterexample, run, serve, source};
use crate::document::Document;
use crate::model::{ProcessId, name_processes};
use crate::session::MAY_WAIT;
use crate::session::analysis::plain_check::{FoundRun, UNDECIDED, describe_undecided, scenarios_to_play};
use crate::session::api::check_records::{PropertyRecord, overall_verdict, pace_name};
use crate::sim::{DynAlgorithm, Plan};

const DEFAULT_SECONDS: u64 = 5;
/// The work between two looks at the time, in states.
const STATES_PER_SLICE: u32 = 200;

/// The limit that ended a check.
#[derive(Clone, Copy, PartialEq)]
enum Limit {
    Seconds(u64),
    States,
}

pub fn check(
    options: &CheckArguments,
    document: &Document,
    properties: Vec<u8>,
    out: &mut impl Write,
) -> Result<ExitOutcome, CommandError> {
    let entry = document.entry().map_err(|error| source::document_error(&options.plan.subject, error))?;
    let names: Vec<String> = ProcessId::all(document.plan.processes).map(|process| process.to_string()).collect();
    let main_thread = std::thread::current().id();
    let build = move |plan: &Plan| {
        if std::thread::current().id() != main_thread {
            name_processes(names.as_slice().into());
        }
        entry.algorithm(plan)
    };
    let algorithm = build(&document.plan);
    let (plan, scenarios) = (document.plan.clone(), scenarios_to_play(entry, &document.plan));
    let subject = Subject { plan, build: Arc::new(build), properties: properties.clone(), scenarios };
    let states = options.states.map_or(u64::MAX, u64::from);
    let mut check =
        PlainCheck::new(subject, PlainLimits { states, bytes: MAX_BYTES, threads: thread_count(options.threads) });
    let default_seconds = if options.states.is_some() { DEFAULT_MAX_SECONDS } else { DEFAULT_SECONDS };
    let (seconds, limit) = search(&mut check, options.seconds.unwrap_or(default_seconds));

    let mut report = build_report(&check, &*algorithm, &properties, seconds, limit);
    let unmet = document.plan.all_unmet_assumptions(&*algorithm).into_iter();
    report.unmet_assumptions = unmet.map(|unmet| format!("{} {unmet}", algorithm.card().name)).collect();
    let finding = check.finding().or(check.endless_run()).filter(|finding| !finding.counterexample.is_at_start());
    let found = finding.map(|finding| {
        let kind = if finding.is_violation { "Counterexample" } else { "Not reached" };
        let name = format!("{kind}: {}", algorithm.properties()[usize::from(finding.property)].name);
        let (schedule, start_event) = (&finding.counterexample.schedule, finding.start.events() - 1);
        (
            finding,
            FoundRun::of(finding).fork(
                document.clone(),
                name,
                start_event,
                &schedule.acts(),
                schedule.moves().count() as u32,
            ),
        )
    });
    counterexample::save(found.as_ref().map(|(_, document)| document), options.save.as_deref())?;
    if let Some((finding, _)) = &found {
        name_processes(finding.start.algorithm().process_names().unwrap_or_else(|| finding.plan.process_names()));
    }
    if options.json {
        if let Some((finding, document)) = &found {
            report.events = counterexample::events(document, finding.start.events() - 1)?;
        }
        serde_json::to_writer(&mut *out, &report)?;
        writeln!(out)?;
    } else {
        write_properties(&report, out)?;
        if let Some((finding, document)) = &found {
            write_finding(finding, document, out)?;
            counterexample::write_saved(document, options.save.as_deref(), out)?;
        }
        write_verdict(&report, seconds, limit, out)?;
    }
    if options.open {
        serve::open_counterexample(found.as_ref().map(|(_, document)| document), options, out)?;
    }
    Ok(ExitOutcome::of(check.finding().is_some(), report.is_undecided()))
}

/// Searches for at most `max_seconds`. Returns the seconds that it took, and the limit that ended it.
fn search(check: &mut PlainCheck, max_seconds: u64) -> (f64, Option<Limit>) {
    let mut progress = Progress::begin();
    let mut limit = Limit::States;
    while !check.run_for(STATES_PER_SLICE) {
        if progress.elapsed() >= Duration::from_secs(max_seconds) {
            check.stop();
            limit = Limit::Seconds(max_seconds);
        }
        progress.report_if_due(|| format!("{} states, round {}", with_commas(check.totals().0), check.round()));
    }
    (progress.elapsed().as_secs_f64(), check.can_go_on().then_some(limit))
}

fn build_report(
    check: &PlainCheck,
    algorithm: &dyn DynAlgorithm,
    properties: &[u8],
    seconds: f64,
    limit: Option<Limit>,
) -> Report {
    let name = |property: u8| algorithm.properties()[usize::from(property)].name.to_owned();
    let property_report = |&property: &u8| {
        if let Some(Finding { start, counterexample, .. }) = check.finding().filter(|found| found.property == property)
        {
            return PropertyReport::violated(start, property, counterexample);
        }
        let extent = check.extent(property);
        let searched = CoverageReport {
            budget: extent.budget.write(),
            states: extent.states,
            depth: extent.depth,
            whole: extent.is_complete,
            limit: limit.filter(|_| !extent.holds).map(|limit| if limit == Limit::States { "states" } else { "time" }),
            silences: Vec::new(),
        };
        let record = PropertyRecord {
            name: name(property),
            verdict: match extent.undecided {
                Some(_) => "undecided",
                None if extent.holds => "holds",
                None => "bounded",
            },
            why: extent.undecided,
            pace: pace_name(!extent.is_by_clock),
            within: extent.holds.then(|| extent.budget.write()),
            waits: extent.waits,
            ..PropertyRecord::default()
        };
        PropertyReport {
            record,
            not_reached_in: extent.unreached,
            searched: Some(searched),
            ..PropertyReport::default()
        }
    };
    let properties: Vec<PropertyReport> = properties.iter().map(property_report).collect();
    let (states, transitions, depth, peak_bytes) = check.totals();
    let exhausted = properties.iter().all(|property| property.record.verdict == "holds");
    let finding = check.finding();
    Report {
        verdict: match finding {
            Some(_) => "violated",
            None => overall_verdict(properties.iter().map(|property| &property.record), exhausted),
        },
        property: finding.map(|finding| name(finding.property)),
        properties,
        states,
        transitions,
        depth,
        exhausted,
        states_per_second: (states as f64 / seconds.max(1e-6)) as u64,
        peak_bytes,
        schedule: finding.map(|finding| move_records(&finding.counterexample)).filter(|steps| !steps.is_empty()),
        explored: finding.is_none().then(|| check.coverage()),
        freedoms: finding.map_or_else(Vec::new, |finding| finding.freedoms.clone()),
        scenario: finding.and_then(|finding| finding.scenario.clone()),
        ..Report::default()
    }
}

/// Writes the violated property, or else all of them.
fn write_properties(report: &Report, out: &mut impl Write) -> Result<(), CommandError> {
    for property in
        report.properties.iter().filter(|property| report.property.is_none() || property.record.steps.is_some())
    {
        let result = match &property.record.why {
            _ if property.record.steps.is_some() => describe_result(property, false),
            Some(why) => describe_undecided(why),
            None => "no violation found".to_owned(),
        };
        writeln!(out, "property     {}: {result}", property.record.name)?;
        if let Some(waits) = &property.record.waits {
            writeln!(out, "             {MAY_WAIT}: {waits}.")?;
        }
        run::write_not_promised(&property.record.not_promised, out)?;
    }
    Ok(())
}

fn write_finding(finding: &Finding, document: &Document, out: &mut impl Write) -> Result<(), CommandError> {
    if let Some(title) = &finding.scenario {
        writeln!(out, "scenario     {title}")?;
    }
    counterexample::write(document, finding.start.events() - 1, &finding.counterexample, out)?;
    if !finding.is_violation {
        writeln!(
            out,
            "{:>10}   and so on; the run still hadn't ended or looped when the checker stopped following it",
            "…"
        )?;
    }
    writeln!(out)?;
    let mut causes: Vec<String> = finding.freedoms.iter().map(Freedom::describe).collect();
    if causes.is_empty() {
        causes.push("Only the order and the timing of ordinary events.".to_owned());
    }
    write_list("depends on   ", &causes, out)
}

/// Writes one item on each line, with a heading before the first.
pub fn write_list(heading: &str, items: &[String], out: &mut impl Write) -> Result<(), CommandError> {
    for (index, item) in items.iter().enumerate() {
        writeln!(out, "{:width$}{item}", if index == 0 { heading } else { "" }, width = heading.len())?;
    }
    Ok(())
}

fn write_verdict(
    report: &Report,
    seconds: f64,
    limit: Option<Limit>,
    out: &mut impl Write,
) -> Result<(), CommandError> {
    if let Some(Coverage { fully, partly, not }) = &report.explored {
        if report.properties.iter().all(|property| property.not_reached_in.is_none()) {
            writeln!(out)?;
        }
        let caveat = if report.is_undecided() { UNDECIDED } else { "This is not a proof." };
        writeln!(out, "No violation found in {seconds:.1} s ({} states). {caveat}", with_commas(report.states))?;
        let nothing = ["nothing".to_owned()];
        write_list("Fully explored   ", if fully.is_empty() { &nothing } else { fully }, out)?;
        write_list("Partly explored  ", partly, out)?;
        write_list("NOT explored     ", not, out)?;
        writeln!(out)?;
    }
    let Report { states, transitions, depth, states_per_second, peak_bytes, .. } = report;
    let megabytes = peak_bytes >> 20;
    writeln!(
        out,
        "searched     {states} states, {transitions} transitions, depth {depth}, {states_per_second} states/s, {megabytes} MB"
    )?;
    match limit {
        Some(Limit::Seconds(seconds)) => {
            let longer = seconds.saturating_mul(10).max(DEFAULT_MAX_SECONDS);
            writeln!(out, "             stopped after {seconds} s; to keep going, use --seconds {longer}")?;
        }
        Some(Limit::States) => {
            writeln!(out, "             stopped at the limit of states; to keep going, raise --max-states")?
        }
        None => {}
    }
    Ok(())
}
