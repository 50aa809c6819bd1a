//! The panel of a sweep: how many seeds, how far it has come, how the runs ended, what they took, and a table of them.

use yew::prelude::*;

use crate::model::Time;
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::theme::Hue;
use crate::session::{MOST_SEEDS, Session, SessionMessage, SweepJob, SweepMessage, SweepSorting};
use crate::sweep::{Distribution, FinalStatus, RunOutcome};
use crate::ui::browser::browser;
use crate::ui::layout::header::{emit, text_button};
use crate::ui::widgets::icon::coloured_icon;

fn send_on_click(dispatch: &Callback<SessionMessage>, message: SweepMessage) -> Callback<MouseEvent> {
    emit(dispatch, SessionMessage::Sweep(message))
}

pub fn panel(session: &Session, dispatch: &Callback<SessionMessage>) -> Html {
    let sweeps = &session.workspace.sweeps;
    let seeds = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: Event| {
            let typed = browser::field_text(&event);
            // What is no number is refused as none.
            dispatch.emit(SessionMessage::Sweep(SweepMessage::Seeds(typed.trim().parse().unwrap_or(0))));
        })
    };
    let running = sweeps.last.as_ref().is_some_and(|sweep| sweep.running);
    html! {
        <div class="sweep">
            <p class="hint">{ format!("The same run, {}, with the seeds 1, 2, 3 and so on: other delays, other losses, other draws. \
                What you did by hand is left out.", session.run.title) }</p>
            <div class="sweep-start">
                <label>{ "Seeds" }
                    <input id="panel-field" class="field" type="number" min="1" max={MOST_SEEDS.to_string()} value={sweeps.seeds.to_string()} onchange={seeds} />
                </label>
                if running { { text_button(dispatch, SessionMessage::Sweep(SweepMessage::Cancel), "boxed", html! { "Stop" }) } }
                else { { text_button(dispatch, SessionMessage::Sweep(SweepMessage::Start), "boxed", html! { "Run" }) } }
            </div>
            if let Some(sweep) = &sweeps.last { { results(sweep, dispatch) } }
        </div>
    }
}

fn results(sweep: &SweepJob, dispatch: &Callback<SessionMessage>) -> Html {
    let SweepJob { wanted, tally, .. } = sweep;
    let state = match (sweep.running, tally.runs == *wanted) {
        (true, _) => "running",
        (false, true) => "done",
        (false, false) => "stopped",
    };
    let workers_note = match sweep.workers {
        None => String::new(),
        Some(0) => ", in slices between frames, because this browser gives the page no workers".to_owned(),
        Some(1) => ", by one worker".to_owned(),
        Some(workers) => format!(", by {workers} workers"),
    };
    html! {
        <>
            <h3>{ format!("{}: {}", sweep.job.entry.card.name, sweep.title) }</h3>
            <progress max={wanted.to_string()} value={tally.runs.to_string()} aria-label="Progress of the sweep"></progress>
            <p class="hint" role="status">{ format!("{} of {wanted} runs, {state}{workers_note}.", tally.runs) }</p>
            if tally.runs > 0 {
                <div class="sweep-sums">
                    <section><h4>{ "How the runs ended" }</h4>{ outcome_counts(sweep) }</section>
                    { histogram("Messages sent", tally.messages.distribution(), |messages| messages.to_string()) }
                    { histogram("Time to the first decision", tally.decided.distribution(), format_time) }
                    for (info, reached) in property_names(sweep).into_iter().zip(&tally.reached) {
                        { histogram(&format!("Time until “{info}”"), reached.distribution(), format_time) }
                    }
                </div>
                { table(sweep, dispatch) }
            }
        </>
    }
}

fn format_time(micros: u64) -> String {
    Time(micros).to_string()
}

fn property_names(sweep: &SweepJob) -> Vec<String> {
    let algorithm = sweep.job.entry.algorithm(&sweep.job.plan);
    algorithm.properties().iter().map(|info| info.name.to_owned()).collect()
}

/// Final status as icon and word.
fn status(status: FinalStatus) -> Html {
    let (glyph, hue) = match status {
        FinalStatus::Holds | FinalStatus::Reached => (GlyphKind::LampOk, Hue::Green),
        FinalStatus::Blocked => (GlyphKind::Pause, Hue::Amber),
        FinalStatus::NotYet => (GlyphKind::LampUnknown, Hue::Slate),
        FinalStatus::Violated => (GlyphKind::Violation, Hue::Red),
    };
    html! { <span class="standing">{ coloured_icon(glyph, hue) }{ status.word() }</span> }
}

/// Runs by their worst property, and then property by property where not all runs agree.
fn outcome_counts(sweep: &SweepJob) -> Html {
    let counts = |name: &str, counts: &[u32; 5]| {
        let some: Vec<_> = FinalStatus::ALL.into_iter().zip(*counts).filter(|(_, count)| *count > 0).collect();
        html! {
            <tr><th scope="row">{ name.to_owned() }</th>
                <td>for (each, count) in some { <span class="count">{ status(each) }{ " " }{ count }</span> }</td>
            </tr>
        }
    };
    html! {
        <>
        <table class="state"><tbody>
            { counts("all in all", &sweep.tally.standings) }
            for (name, counted) in property_names(sweep).into_iter().zip(&sweep.tally.properties) { { counts(&name, counted) } }
        </tbody></table>
        for (name, why) in sweep.reasons_not_promised() { <p>{ format!("“{name}” is not promised here: {why}.") }</p> }
        </>
    }
}

/// Width and height of a histogram.
const HISTOGRAM_WIDTH: u32 = 240;
const HISTOGRAM_HEIGHT: u32 = 56;

fn histogram(what: &str, distribution: Option<Distribution>, format_value: fn(u64) -> String) -> Html {
    let Some(Distribution { values, min, quartiles, max, first, width, bins }) = distribution else { return html! {} };
    let [lower, median, upper] = quartiles.map(format_value);
    let summary =
        format!("least {}, quartiles {lower}, {median}, {upper}, most {}", format_value(min), format_value(max));
    let max_count = bins.iter().copied().max().unwrap_or(1);
    // A bar is at most an eighth of the width, however few bins there are.
    let step = HISTOGRAM_WIDTH / (bins.len() as u32).max(8);
    let bar = |(index, count): (usize, &u32)| {
        let bar_height = (u64::from(*count) * u64::from(HISTOGRAM_HEIGHT)).div_ceil(u64::from(max_count)) as u32;
        let from = first + index as u64 * width;
        html! {
            <rect x={(index as u32 * step).to_string()} y={(HISTOGRAM_HEIGHT - bar_height).to_string()} width={(step - 1).to_string()} height={bar_height.to_string()}>
                <title>{ format!("{count} from {}", format_value(from)) }</title>
            </rect>
        }
    };
    html! {
        <figure>
            <h4>{ what.to_owned() }</h4>
            <svg class="histogram" viewBox={format!("0 0 {HISTOGRAM_WIDTH} {HISTOGRAM_HEIGHT}")} role="img" aria-label={format!("{what}: {summary}")}>
                for each in bins.iter().enumerate().map(bar) { { each } }
            </svg>
            <div class="ends" aria-hidden="true"><span>{ format_value(first) }</span><span>{ format_value(first + bins.len() as u64 * width) }</span></div>
            <figcaption>{ format!("{values} runs: {summary}") }</figcaption>
        </figure>
    }
}

fn table(sweep: &SweepJob, dispatch: &Callback<SessionMessage>) -> Html {
    let head = |name: &'static str, order: SweepSorting| {
        let sorted = sweep.order == order;
        let direction = if order == SweepSorting::Seed { "ascending" } else { "descending" };
        html! {
            <th scope="col" aria-sort={sorted.then_some(direction)}>
                <button type="button" onclick={send_on_click(dispatch, SweepMessage::Sort(order))}>{ name }{ if sorted { " ▾" } else { "" } }</button>
            </th>
        }
    };
    let (rows, more) = sweep.rows();
    html! {
        <>
            <table class="runs">
                <caption>{ "The runs. A seed opens its run; + stands where a run was stopped, not over." }</caption>
                <thead><tr>
                    { head("Seed", SweepSorting::Seed) }
                    { head("Outcome", SweepSorting::Outcome) }
                    { head("Messages", SweepSorting::Messages) }
                    { head("Decision", SweepSorting::Decision) }
                    { head("Events", SweepSorting::Events) }
                </tr></thead>
                <tbody>for outcome in rows { { row(outcome, dispatch) } }</tbody>
            </table>
            if more > 0 {
                { text_button(dispatch, SessionMessage::Sweep(SweepMessage::MoreRows), "boxed", html! { format!("Show more of {more}") }) }
            }
        </>
    }
}

fn row(outcome: &RunOutcome, dispatch: &Callback<SessionMessage>) -> Html {
    html! {
        <tr key={outcome.seed}>
            <td><button type="button" class="boxed" aria-label={format!("Open the run with seed {}", outcome.seed)}
                onclick={send_on_click(dispatch, SweepMessage::Open(outcome.seed))}>{ outcome.seed }</button></td>
            <td>{ status(outcome.standing()) }</td>
            <td>{ outcome.messages }</td>
            <td>{ outcome.decided.map_or("–".to_owned(), |moment| format_time(moment.at.0)) }</td>
            <td>{ outcome.events }{ if outcome.over { "" } else { " +" } }</td>
        </tr>
    }
}
