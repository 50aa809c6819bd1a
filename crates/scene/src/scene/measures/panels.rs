//! Decides which charts a run gets, and reduces its readings to as many points as a chart can show.

use crate::measures::{Amount, Buckets, FaultInterval, Measurements, Series, Statistic, duration_text, round_step};

use super::axis::ValueRange;
use super::bars::Bars;
use super::choices::ChartChoices;
use super::style::{self, measure_label};
use crate::model::{ProcessId, SECOND, Time};
use crate::scene::draw::theme::Hue;
use crate::scene::words::sentence::capital;
use crate::sim::MeasureKind;

/// The number of processes up to which a gauge gets a lane for each of them by default.
pub(super) const MAX_DEFAULT_LANES: usize = 8;
const MAX_COUNTERS_PER_CHART: usize = 6;
/// The greatest numbers of points in the line of a counter, a latency, and a gauge.
const RATE_POINTS: u64 = 64;
const LATENCY_POINTS: u64 = 160;
const LEVEL_POINTS: u64 = 320;
/// Up to this many samples of a latency are drawn one by one.
const MAX_DOTS: usize = 120;

const CAPACITY: &str = "capacity";

/// What to do with a measure that several processes report.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Split {
    /// Uses lanes for the gauges of a few processes, and totals otherwise.
    #[default]
    Automatic,
    Total,
    ByProcess,
}

impl Split {
    /// The choices that have a name in options and links.
    pub const NAMED: [(&'static str, Split); 2] = [("total", Split::Total), ("process", Split::ByProcess)];

    pub fn named(name: &str) -> Option<Split> {
        Split::NAMED.into_iter().find(|(own, _)| *own == name).map(|(_, split)| split)
    }
}

/// The charts of one run, ready to be drawn at any size and moment.
#[derive(Clone, Debug, PartialEq)]
pub struct TimeCharts {
    pub(super) bars: Vec<Bars>,
    pub(super) panels: Vec<Panel>,
    pub(super) faults: Vec<(FaultInterval, String)>,
    /// The end of this run, and that of the time axis, which a longer run beside it may have moved.
    pub(super) run_end: Time,
    pub end: Time,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Panel {
    /// The index of its first measure, and whether it has lanes for that. No other panel has the same.
    pub measure: (usize, bool),
    /// The index of the gauge whose total it shows.
    pub gauge: Option<usize>,
    pub title: String,
    pub is_duration: bool,
    pub range: ValueRange,
    pub curves: Vec<Curve>,
    /// A panel has either curves or lanes.
    pub lanes: Vec<Lane>,
    /// Named values that are drawn as dashed lines, such as a capacity.
    pub references: Vec<(String, Amount)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Form {
    /// Each value holds until the next point.
    Steps,
    Line,
    Dots,
    /// Only the times matter.
    Ticks,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Curve {
    pub label: String,
    pub color: Hue,
    pub form: Form,
    pub is_filled: bool,
    /// A point without a value interrupts the line.
    pub points: Vec<(Time, Option<Amount>)>,
    /// The highest value near each point, where the line is a mean.
    pub peaks: Vec<(Time, Option<Amount>)>,
    /// The values to quote, each of which holds from its time on. They are the points themselves if this is empty.
    pub quoted: Vec<(Time, Option<Amount>)>,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Lane {
    pub process: ProcessId,
    pub name: String,
    pub curve: Curve,
}

impl Curve {
    pub(super) fn new(label: String, hue: Hue, form: Form, points: Vec<(Time, Option<Amount>)>) -> Curve {
        Curve { label, color: hue, form, is_filled: false, points, peaks: Vec::new(), quoted: Vec::new() }
    }

    pub(super) fn value_at(&self, at: Time) -> Option<Amount> {
        let values = if self.quoted.is_empty() { &self.points } else { &self.quoted };
        values[..values.partition_point(|(from, _)| *from <= at)].last()?.1
    }

    pub(super) fn range(&self) -> ValueRange {
        let all = self.points.iter().chain(&self.peaks).chain(&self.quoted);
        all.filter_map(|(_, value)| *value).fold(ValueRange::default(), ValueRange::including)
    }
}

/// One chart, by the indexes of its measures.
enum Subject {
    Rates(Vec<usize>),
    Ticks(usize),
    Level(usize),
    Levels(usize),
    Latency(usize),
}

impl Subject {
    fn first_measure(&self) -> usize {
        match self {
            Subject::Rates(indexes) => indexes[0],
            Subject::Ticks(index) | Subject::Level(index) | Subject::Levels(index) | Subject::Latency(index) => *index,
        }
    }
}

impl TimeCharts {
    /// The charts of runs of one program, with the same panels and axes. `only` lists the measures to draw in
    /// order, and an empty list leaves that to the program.
    pub fn of_runs(runs: &[&Measurements], choices: &ChartChoices, split: Split, only: &[usize]) -> Vec<TimeCharts> {
        let end = runs.iter().map(|run| run.end).max().unwrap_or(Time::ZERO).max(Time(1));
        let bars = || choices.bars.iter().filter(|bars| only.is_empty() || only.contains(&bars.measure));
        let listed = if only.is_empty() { &choices.plot } else { only };
        let mut shown = shown_measures(runs, listed);
        shown.retain(|index| bars().all(|bars| bars.measure != *index));
        let mut subjects = subjects(runs, split, &shown);
        subjects.sort_by_key(|subject| listed.iter().position(|index| *index == subject.first_measure()));
        let charts = |run: &&Measurements| {
            let name = |fault: &FaultInterval| fault.process.map_or("", |process| run.process_name(process)).to_owned();
            TimeCharts {
                bars: bars().map(|choice| Bars::of(run, choice)).collect(),
                panels: subjects.iter().map(|subject| panel(run, subject, runs, end)).collect(),
                faults: choices.faults(run).iter().map(|fault| (*fault, name(fault))).collect(),
                run_end: run.end,
                end,
            }
        };
        let mut all: Vec<TimeCharts> = runs.iter().map(charts).collect();
        for index in 0..subjects.len() {
            let range =
                all.iter().map(|charts| charts.panels[index].range).fold(ValueRange::default(), ValueRange::joined);
            all.iter_mut().for_each(|charts| charts.panels[index].range = range);
        }
        for index in 0..bars().count() {
            let each = || all.iter().map(|charts| &charts.bars[index]);
            let range = each().map(|bars| bars.range).fold(ValueRange::default(), ValueRange::joined);
            let most = each().map(|bars| bars.most).max().unwrap_or(0);
            all.iter_mut().for_each(|charts| (charts.bars[index].range, charts.bars[index].most) = (range, most));
        }
        all
    }

    /// The faults and the reported downtime, in the order in which they began.
    pub fn faults(&self) -> Vec<FaultInterval> {
        self.faults.iter().map(|(fault, _)| *fault).collect()
    }

    /// The indexes of the measures that get a chart, which leaves out those that are only reference lines.
    pub fn charted(run: &Measurements) -> Vec<usize> {
        (0..run.series.len()).filter(|index| reference(run, *index).is_none()).collect()
    }

    /// The value that the charts quote at a moment for the counter or the latency with this label. For a latency, it is
    /// the median.
    pub fn value(&self, label: &str, at: Time) -> Option<Amount> {
        self.panels.iter().find_map(|panel| match panel.is_duration {
            true => panel.curves.first().filter(|_| panel.title == capital(label))?.value_at(at),
            false => panel.curves.iter().find(|curve| curve.label == label)?.value_at(at),
        })
    }

    /// The capacity that is drawn as a line, per second.
    pub fn capacity(&self) -> Option<Amount> {
        let mut lines = self.panels.iter().filter(|panel| !panel.is_duration).flat_map(|panel| &panel.references);
        lines.next().map(|(_, amount)| *amount)
    }

    /// The title of each chart over time, with its values at a moment.
    pub fn values(&self, at: Time) -> Vec<(&str, String)> {
        let values = |panel: &Panel| {
            let lanes = panel.lanes.iter().take(MAX_DEFAULT_LANES).map(|lane| (&lane.name, &lane.curve));
            let values = panel.curves.iter().map(|curve| (&curve.label, curve)).chain(lanes).map(|(label, curve)| {
                let value = curve.value_at(at).map_or("none".to_owned(), |value| value.text(panel.is_duration));
                format!("{label} {value}").trim().to_owned()
            });
            values.collect::<Vec<_>>().join(", ")
        };
        self.panels.iter().map(|panel| (panel.title.as_str(), values(panel))).collect()
    }

    /// A text alternative that gives each chart's values at a moment.
    pub fn description(&self, at: Time) -> String {
        let mut text = format!("Charts from 0 to {}. At {}:", duration_text(self.end.0), duration_text(at.0));
        for bars in &self.bars {
            text += &format!(" {}", bars.description(at.min(self.run_end)));
        }
        for (title, values) in self.values(at) {
            text += &format!(" {title}: {values}.");
        }
        let is_in_force = |fault: &FaultInterval| fault.from <= at && fault.until.is_none_or(|until| at < until);
        for (fault, name) in self.faults.iter().filter(|(fault, _)| is_in_force(fault)) {
            let what = format!("{name} {}", fault.outage.word());
            text += &format!(" Fault: {} since {}.", what.trim(), duration_text(fault.from.0));
        }
        text
    }
}

/// The kind of chart in which a gauge is a dashed line, and its value. That applies to a gauge that never changes and
/// is either called `capacity` or a duration, such as a timeout. A `service_time` stands for a capacity too, which
/// doesn't have to be a whole number then.
fn reference(run: &Measurements, index: usize) -> Option<(MeasureKind, Amount)> {
    let series = run.series.get(index).filter(|series| series.measure.kind == MeasureKind::Gauge)?;
    let is_service_time = series.measure.is_duration && series.measure.name == "service_time";
    let kind = match series.measure.is_duration {
        _ if is_service_time => MeasureKind::Counter,
        true => MeasureKind::Latency,
        false if series.measure.name == CAPACITY => MeasureKind::Counter,
        false => return None,
    };
    // A crash sets a gauge to zero for a while.
    let mut values = series.readings.iter().map(|reading| reading.value).filter(|value| *value != 0);
    let first = values.next()?;
    let has_chart = run.series.iter().any(|other| other.measure.kind == kind);
    // A gauge that is set only later isn't a constant.
    let level = series.level_at(series.readings.first()?.at).filter(|level| *level != 0)?;
    let amount = match is_service_time {
        true => Amount::ratio(i128::from(SECOND) * series.reporters().len() as i128, level.max(0).into()),
        false => Amount::whole(level),
    };
    (has_chart && values.all(|value| value == first)).then_some((kind, amount))
}

/// The measures that get a chart of their own. A reference line doesn't, as long as the chart that it belongs to is
/// shown. Neither does a gauge that is always zero, except for a queue.
fn shown_measures(runs: &[&Measurements], listed: &[usize]) -> Vec<usize> {
    let Some(first) = runs.first() else { return Vec::new() };
    let has_chart = |kind: MeasureKind| listed.iter().any(|index| first.series[*index].measure.kind == kind);
    let needs_chart = |index: &usize| reference(first, *index).is_none_or(|(kind, _)| !has_chart(kind));
    let wanted = match listed {
        [] => TimeCharts::charted(first),
        _ => listed.iter().copied().filter(needs_chart).collect(),
    };
    let is_idle = |series: &Series| {
        let is_plain_gauge = series.measure.kind == MeasureKind::Gauge && !series.is_queue();
        is_plain_gauge && series.readings.iter().all(|reading| reading.value == 0)
    };
    let (idle, active): (Vec<_>, _) =
        wanted.into_iter().partition(|index| runs.iter().all(|run| is_idle(&run.series[*index])));
    if active.is_empty() { idle } else { active }
}

fn subjects(runs: &[&Measurements], split: Split, shown: &[usize]) -> Vec<Subject> {
    let of_kind = |kind: MeasureKind| -> Vec<usize> {
        let has_kind =
            |index: &usize| runs.iter().all(|run| run.series.get(*index).is_some_and(|own| own.measure.kind == kind));
        shown.iter().copied().filter(has_kind).collect()
    };
    let reporters = |index: usize| runs.iter().map(|run| run.series[index].reporters().len()).max().unwrap_or(0);
    let [counters, gauges, latencies] = [MeasureKind::Counter, MeasureKind::Gauge, MeasureKind::Latency].map(of_kind);
    let mut subjects: Vec<Subject> =
        counters.chunks(MAX_COUNTERS_PER_CHART).map(|chunk| Subject::Rates(chunk.to_vec())).collect();
    let shared_counters = counters.iter().copied().filter(|index| reporters(*index) > 1);
    let tick_charts = match split {
        Split::ByProcess => counters.len(),
        Split::Automatic if gauges.is_empty() => 1,
        _ => 0,
    };
    subjects.extend(shared_counters.take(tick_charts).map(Subject::Ticks));
    subjects.extend(gauges.into_iter().map(|index| match (split, reporters(index)) {
        (Split::ByProcess, 2..) | (Split::Automatic, 2..=MAX_DEFAULT_LANES) => Subject::Levels(index),
        _ => Subject::Level(index),
    }));
    subjects.extend(latencies.into_iter().map(Subject::Latency));
    subjects
}

fn panel(run: &Measurements, subject: &Subject, runs: &[&Measurements], end: Time) -> Panel {
    let buckets = |count: u64| Buckets { end: run.end, ..Buckets::round(end, count) };
    let most_readings =
        |index: usize| runs.iter().map(|run| run.series[index].readings.len()).max().unwrap_or(0) as u64;
    let lanes = |series: &Series, curve: &dyn Fn(&Series) -> Curve| {
        let lane = |(process, own)| Lane { process, name: run.process_name(process).to_owned(), curve: curve(&own) };
        series.by_process().into_iter().map(lane).collect()
    };
    let titled = |series: &Series, suffix: &str| Panel {
        title: capital(&measure_label(&series.measure)) + suffix,
        is_duration: series.measure.is_duration,
        ..Panel::default()
    };
    let references = |kind: MeasureKind| {
        let name =
            |index: usize| if kind == MeasureKind::Counter { CAPACITY.into() } else { run.series[index].label() };
        let line = |index: usize| Some((name(index), reference(run, index).filter(|line| line.0 == kind)?.1));
        (0..run.series.len()).filter_map(line).collect()
    };
    let mut panel = match *subject {
        Subject::Rates(ref indexes) => {
            // With only a few occurrences in each bucket, the line would show nothing but noise.
            let count = (indexes.iter().copied().map(most_readings).max().unwrap_or(0) / 4).clamp(6, RATE_POINTS);
            let series: Vec<&Series> = indexes.iter().map(|index| &run.series[*index]).collect();
            let (title, curves) = rates(&series, buckets(count));
            Panel { title, curves, references: references(MeasureKind::Counter), ..Panel::default() }
        }
        Subject::Ticks(index) => {
            let series = &run.series[index];
            Panel { lanes: lanes(series, &|own| ticks(own, end)), ..titled(series, " by process") }
        }
        Subject::Level(index) => {
            let series = &run.series[index];
            let suffix = match series.reporters().len() {
                0 | 1 => String::new(),
                count if series.measure.is_duration => format!(", maximum across {count} processes"),
                count => format!(", total across {count} processes"),
            };
            Panel { gauge: Some(index), curves: vec![level(series, buckets(LEVEL_POINTS))], ..titled(series, &suffix) }
        }
        Subject::Levels(index) => {
            let series = &run.series[index];
            let count = if series.reporters().len() > MAX_DEFAULT_LANES { RATE_POINTS } else { LEVEL_POINTS };
            Panel { lanes: lanes(series, &|own| level(own, buckets(count))), ..titled(series, " by process") }
        }
        Subject::Latency(index) => {
            let (series, samples) = (&run.series[index], most_readings(index));
            let spread = (samples > MAX_DOTS as u64).then(|| buckets((samples / 12).clamp(12, LATENCY_POINTS)));
            Panel {
                curves: latency(series, spread),
                references: references(MeasureKind::Latency),
                ..titled(series, "")
            }
        }
    };
    panel.measure = (subject.first_measure(), matches!(subject, Subject::Ticks(_) | Subject::Levels(_)));
    let curves = panel.curves.iter().chain(panel.lanes.iter().map(|lane| &lane.curve));
    let range = curves.map(Curve::range).fold(ValueRange::default(), ValueRange::joined);
    panel.range = panel.references.iter().map(|(_, amount)| *amount).fold(range, ValueRange::including);
    panel
}

fn rates(counters: &[&Series], buckets: Buckets) -> (String, Vec<Curve>) {
    let names: Vec<&str> = counters.iter().map(|series| series.measure.name.as_str()).collect();
    let curve = |(series, hue): (&&Series, Hue)| {
        let rates = buckets.bounds().zip(buckets.summaries(series));
        let points = rates.map(|((from, _), summary)| (from, summary.get(Statistic::PerSecond))).collect();
        let is_filled = hue == Hue::Green || counters.len() == 1;
        Curve { is_filled, ..Curve::new(measure_label(&series.measure), hue, Form::Steps, points) }
    };
    let title = match counters {
        [only] => format!("{} per second", capital(&measure_label(&only.measure))),
        _ => "Per second".to_owned(),
    };
    (title, counters.iter().zip(style::hues(&names)).map(curve).collect())
}

/// A counter's running total, with at most one point for each pixel of a wide chart.
fn ticks(series: &Series, end: Time) -> Curve {
    let (resolution, mut total) = (round_step(end.0 / 2000), 0_i128);
    let mut points = vec![(Time::ZERO, None)];
    for close in series.readings.chunk_by(|one, next| one.at.0 / resolution == next.at.0 / resolution) {
        total += close.iter().map(|reading| i128::from(reading.value)).sum::<i128>();
        points.push((close[0].at, Some(Amount::whole(total))));
    }
    Curve::new(String::new(), style::hues(&[&series.measure.name])[0], Form::Ticks, points)
}

fn level(series: &Series, buckets: Buckets) -> Curve {
    let levels = series.levels();
    let exact: Vec<_> = levels.iter().map(|(at, value)| (*at, Some(Amount::whole(*value)))).collect();
    if exact.len() as u64 <= LEVEL_POINTS {
        return Curve { is_filled: true, ..Curve::new(String::new(), Hue::Slate, Form::Steps, exact) };
    }
    let reduced: Vec<_> = middles(buckets).zip(buckets.levels(&levels)).collect();
    let means = reduced.iter().map(|(at, level)| (*at, Some(level.mean))).collect();
    let peaks = reduced.iter().map(|(at, level)| (*at, Some(Amount::whole(level.max)))).collect();
    Curve { is_filled: true, peaks, quoted: exact, ..Curve::new(String::new(), Hue::Slate, Form::Line, means) }
}

/// The percentiles in each bucket, or each sample if there are no buckets.
fn latency(series: &Series, buckets: Option<Buckets>) -> Vec<Curve> {
    let Some(buckets) = buckets else {
        let points = series.readings.iter().map(|reading| (reading.at, Some(Amount::whole(reading.value)))).collect();
        return vec![Curve::new(String::new(), Hue::Blue, Form::Dots, points)];
    };
    let summaries = buckets.summaries(series);
    let curve = |(statistic, hue): (Statistic, Hue)| {
        let values = || summaries.iter().map(|summary| summary.get(statistic));
        let quoted = buckets.bounds().map(|(from, _)| from).zip(values()).collect();
        Curve { quoted, ..Curve::new(statistic.label(), hue, Form::Line, middles(buckets).zip(values()).collect()) }
    };
    [(Statistic::P50, Hue::Blue), (Statistic::P99, Hue::Magenta)].map(curve).into()
}

fn middles(buckets: Buckets) -> impl Iterator<Item = Time> {
    buckets.bounds().map(|(from, until)| Time(from.0 + (until.0 - from.0) / 2))
}
