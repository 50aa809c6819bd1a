//! The panel of a sweep: how many seeds, how far it has come, how the runs ended, what they took, and a table of them.

use yew::prelude::*;

use crate::document::full_title;
use crate::model::Time;
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::theme::Hue;
use crate::session::{Input, MOST_SEEDS, Session, SweepJob, SweepMessage, SweepSorting};
use crate::sweep::{Distribution, FinalStatus, RunOutcome, StatusCounts, occurring};
use crate::ui::widgets::buttons::{on_click_send, text_button};
use crate::ui::widgets::field_label::FieldLabel;
use crate::ui::widgets::fields::on_change;
use crate::ui::widgets::icon::coloured_icon;

fn on_click_send_sweep(dispatch: &Callback<Input>, message: SweepMessage) -> Callback<MouseEvent> {
    on_click_send(dispatch, Input::Sweep(message))
}

pub fn panel(session: &Session, dispatch: &Callback<Input>) -> Html {
    let sweeps = &session.workspace.sweeps;
    // Text that is not a number becomes 0, which the session refuses.
    let on_seeds_change = on_change(dispatch, |typed| SweepMessage::Seeds(typed.trim().parse().unwrap_or(0)));
    let running = sweeps.last.as_ref().is_some_and(|sweep| sweep.running);
    html! {
        <div class="sweep">
            <p class="hint">{ format!("Repeat “{}” with seeds 1, 2, 3, and so on. Each seed gives different delays, \
                 losses, and random choices. Your manual changes aren't included.", session.run.title) }</p>
            <div class="sweep-start">
                <FieldLabel>{ "Seeds" }
                    <input id="panel-field" class="field" type="number" min="1" max={MOST_SEEDS.to_string()} value={sweeps.seeds.to_string()} onchange={on_seeds_change} />
                </FieldLabel>
                if running { { text_button(dispatch, Input::Sweep(SweepMessage::Cancel), "boxed", html! { "Stop" }) } }
                else { { text_button(dispatch, Input::Sweep(SweepMessage::Start), "boxed", html! { "Run" }) } }
            </div>
            if let Some(sweep) = &sweeps.last { { results(sweep, dispatch) } }
        </div>
    }
}

fn results(sweep: &SweepJob, dispatch: &Callback<Input>) -> Html {
    let SweepJob { wanted: seed_count, tally, .. } = sweep;
    let status_text = match (sweep.running, tally.runs == *seed_count) {
        (true, _) => "running",
        (false, true) => "done",
        (false, false) => "stopped",
    };
    let workers_note = match sweep.workers {
        None => String::new(),
        Some(0) => ", on the main thread because this browser doesn't allow workers".to_owned(),
        Some(1) => ", using one worker".to_owned(),
        Some(workers) => format!(", using {workers} workers"),
    };
    html! {
        <>
            <h3>{ full_title(sweep.job.entry.card.name, &sweep.title) }</h3>
            <progress max={seed_count.to_string()} value={tally.runs.to_string()} aria-label="Sweep progress"></progress>
            <p class="hint" role="status">{ format!("{} of {seed_count} runs, {status_text}{workers_note}.", tally.runs) }</p>
            if tally.runs > 0 {
                <div class="sweep-sums">
                    <section><h4>{ "How the runs ended" }</h4>{ outcome_counts(sweep) }</section>
                    { histogram("Messages sent", tally.messages.distribution(), |messages| messages.to_string()) }
                    { histogram("Time to the first decision", tally.decided.distribution(), format_time) }
                    for (property_name, reached) in property_names(sweep).into_iter().zip(&tally.reached) {
                        { histogram(&format!("Time until “{property_name}”"), reached.distribution(), format_time) }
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
fn status_label(status: FinalStatus) -> Html {
    let (glyph, hue) = match status {
        FinalStatus::Holds | FinalStatus::Reached => (GlyphKind::LampOk, Hue::Green),
        FinalStatus::Blocked => (GlyphKind::Pause, Hue::Amber),
        FinalStatus::NotYet | FinalStatus::Undecided => (GlyphKind::LampUnknown, Hue::Slate),
        FinalStatus::Violated => (GlyphKind::Violation, Hue::Red),
    };
    html! { <span class="standing">{ coloured_icon(glyph, hue) }{ status.word() }</span> }
}

/// Runs by their worst property, and then property by property where not all runs agree.
fn outcome_counts(sweep: &SweepJob) -> Html {
    let counts = |name: &str, counts: &StatusCounts| {
        html! {
            <tr><th scope="row">{ name.to_owned() }</th>
                <td>for (status, count) in occurring(counts) { <span class="count">{ status_label(status) }{ " " }{ count }</span> }</td>
            </tr>
        }
    };
    html! {
        <>
        <table class="state"><tbody>
            { counts("overall", &sweep.tally.standings) }
            for (name, status_counts) in property_names(sweep).into_iter().zip(&sweep.tally.properties) { { counts(&name, status_counts) } }
        </tbody></table>
        if sweep.tally.undecided() > 0 {
            <p>{ "A run is undecided if a limit cut it short or a property wasn't checked. Click its seed to see why." }</p>
        }
        for (name, why) in sweep.reasons_not_promised() { <p>{ format!("“{name}” isn't guaranteed in these runs: {why}.") }</p> }
        </>
    }
}

/// Width and height of a histogram.
const HISTOGRAM_WIDTH: u32 = 240;
const HISTOGRAM_HEIGHT: u32 = 56;

fn histogram(title: &str, distribution: Option<Distribution>, format_value: fn(u64) -> String) -> Html {
    let Some(Distribution { values: run_count, min, quartiles, max, first: first_bin_start, width: bin_width, bins }) =
        distribution
    else {
        return html! {};
    };
    let [lower, median, upper] = quartiles.map(format_value);
    let summary =
        format!("min {}, Q1 {lower}, median {median}, Q3 {upper}, max {}", format_value(min), format_value(max));
    let max_count = bins.iter().copied().max().unwrap_or(1);
    // A bar is at most an eighth of the width, however few bins there are.
    let bar_pitch = HISTOGRAM_WIDTH / (bins.len() as u32).max(8);
    let bar = |(index, count): (usize, &u32)| {
        let bar_height = (u64::from(*count) * u64::from(HISTOGRAM_HEIGHT)).div_ceil(u64::from(max_count)) as u32;
        let bin_start = first_bin_start + index as u64 * bin_width;
        html! {
            <rect x={(index as u32 * bar_pitch).to_string()} y={(HISTOGRAM_HEIGHT - bar_height).to_string()} width={(bar_pitch - 1).to_string()} height={bar_height.to_string()}>
                <title>{ format!("Runs in the range starting at {}: {count}", format_value(bin_start)) }</title>
            </rect>
        }
    };
    html! {
        <figure>
            <h4>{ title.to_owned() }</h4>
            <svg class="histogram" viewBox={format!("0 0 {HISTOGRAM_WIDTH} {HISTOGRAM_HEIGHT}")} role="img" aria-label={format!("{title}: {summary}")}>
                for bar_element in bins.iter().enumerate().map(bar) { { bar_element } }
            </svg>
            <div class="ends" aria-hidden="true"><span>{ format_value(first_bin_start) }</span><span>{ format_value(first_bin_start + bins.len() as u64 * bin_width) }</span></div>
            <figcaption>{ format!("{run_count} runs: {summary}") }</figcaption>
        </figure>
    }
}

fn table(sweep: &SweepJob, dispatch: &Callback<Input>) -> Html {
    let column_header = |name: &'static str, order: SweepSorting| {
        let sorted = sweep.order == order;
        let direction = if order == SweepSorting::Seed { "ascending" } else { "descending" };
        html! {
            <th scope="col" aria-sort={sorted.then_some(direction)}>
                <button type="button" onclick={on_click_send_sweep(dispatch, SweepMessage::Sort(order))}>{ name }{ if sorted { " ▾" } else { "" } }</button>
            </th>
        }
    };
    let (rows, hidden_count) = sweep.rows();
    html! {
        <>
            <table class="runs">
                <caption>{ "Click a seed to open its run. A plus sign (+) marks a run that was stopped before it \
                            finished." }</caption>
                <thead><tr>
                    { column_header("Seed", SweepSorting::Seed) }
                    { column_header("Outcome", SweepSorting::Outcome) }
                    { column_header("Messages", SweepSorting::Messages) }
                    { column_header("Decision", SweepSorting::Decision) }
                    { column_header("Events", SweepSorting::Events) }
                </tr></thead>
                <tbody>for outcome in rows { { row(outcome, dispatch) } }</tbody>
            </table>
            if hidden_count > 0 {
                { text_button(dispatch, Input::Sweep(SweepMessage::MoreRows), "boxed", html! { format!("Show more ({hidden_count} hidden)") }) }
            }
        </>
    }
}

fn row(outcome: &RunOutcome, dispatch: &Callback<Input>) -> Html {
    html! {
        <tr key={outcome.seed}>
            <td><button type="button" class="boxed" aria-label={format!("Open the run with seed {}", outcome.seed)}
                onclick={on_click_send_sweep(dispatch, SweepMessage::Open(outcome.seed))}>{ outcome.seed }</button></td>
            <td>{ status_label(outcome.standing()) }</td>
            <td>{ outcome.messages }</td>
            <td>{ outcome.decided.map_or("–".to_owned(), |moment| format_time(moment.at.0)) }</td>
            <td>{ outcome.events }{ if outcome.over { "" } else { " +" } }</td>
        </tr>
    }
}
