//! Charts: the measures that an algorithm reports, and the charts that every run has. They grow with the run.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use orrery_atlas::internal::program_of;
use orrery_core::internal::{MeasuredRun, RunLimit};
use orrery_scene::internal::{ChartChoices, Split, TimeCharts, least_height, time_picture};
use yew::prelude::*;

use crate::document::MAX_EVENTS;
use crate::model::Time;
use crate::scene::draw::theme::{Theme, Tone};
use crate::session::run_page::drawer::charts::run_charts;
use crate::session::run_page::playground::clock::now;
use crate::session::{ChartsCommand, Input, Shown};
use crate::sim::{DynAlgorithm, Plan};
use crate::trace::Decision;
use crate::ui::browser::browser;
use crate::ui::charts::has_measures;
use crate::ui::own_page::Canvases;
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::disclosure::Disclosure;

const BOX_ID: &str = "play-charts";
const RUN_BOX_ID: &str = "run-charts";
/// Catching up with a long run takes several tasks of this many events, so that the page stays responsive.
const EVENTS_PER_TASK: u32 = 250;
/// The charts are computed again when the run has grown by this share of its length, which is about one pixel.
const LEAST_GROWTH: u32 = 300;

pub fn charts(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let (charts, now) = (Rc::new(run_charts(shown)), shown.world().now());
    html! {
        <>
            if has_measures(shown) && shown.lens.process.is_none() { { measures(shown, dispatch) } }
            <RunCharts charts={charts.clone()} {now} theme={shown.view.looks.theme} />
            <Disclosure class="chart-values" summary={html! { "Show as a table" }}>
                <table class="state">
                    <caption>{ format!("At step {}", shown.playback.event) }</caption>
                    <tbody>
                        for (title, values) in charts.values(now) {
                            <tr><th scope="row">{ title }</th><td>{ values }</td></tr>
                        }
                    </tbody>
                </table>
            </Disclosure>
        </>
    }
}

#[derive(Properties)]
struct RunProps {
    charts: Rc<TimeCharts>,
    now: Time,
    theme: Theme,
}

/// The page only renders when the run or the window has changed, so every render counts.
impl PartialEq for RunProps {
    fn eq(&self, _: &RunProps) -> bool {
        false
    }
}

/// The charts that every run has.
struct RunCharts(Canvases);

impl Component for RunCharts {
    /// The whole page has been rendered.
    type Message = ();
    type Properties = RunProps;

    fn create(_: &Context<Self>) -> Self {
        RunCharts(Canvases::new(1))
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let description = ctx.props().charts.description(ctx.props().now);
        html! { <div id={RUN_BOX_ID}><canvas ref={self.0.nodes[0].clone()} role="img" aria-label={description} /></div> }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        // Measuring the canvas before the rest of the page has changed would cost a second layout.
        ctx.link().send_future(async {});
    }

    fn update(&mut self, ctx: &Context<Self>, (): ()) -> bool {
        let RunProps { charts, now, theme } = ctx.props();
        paint(&mut self.0, RUN_BOX_ID, charts, *now, *theme);
        false
    }
}

/// Paints charts in the box with this id, which grows until they are legible.
fn paint(canvases: &mut Canvases, id: &str, charts: &TimeCharts, now: Time, theme: Theme) -> Option<()> {
    canvases.prepare(theme);
    let now = Some(now.min(charts.end));
    let least = least_height(charts, canvases.size(0)?.0, now);
    browser::set_style(id, &[("--least-height", format!("{least}px"))]);
    canvases.show(0, time_picture(charts, canvases.size(0)?, now).list, Tone::Canvas);
    Some(())
}

fn measures(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let recording = shown.recording();
    let props = Props {
        id: shown.run.entry.card.id,
        algorithm: recording.algorithm().clone(),
        plan: recording.plan().clone(),
        decisions: recording.decisions().to_vec(),
        events: recording.len(),
        now: now(shown),
        theme: shown.view.looks.theme,
    };
    html! {
        <>
            <LiveCharts ..props />
            <div class="verbs"><button type="button" class="boxed" onclick={on_click_send(dispatch, Input::Charts(ChartsCommand::OverTime))}>{ "Open the full charts" }</button></div>
        </>
    }
}

#[derive(Properties)]
struct Props {
    id: &'static str,
    algorithm: Rc<dyn DynAlgorithm>,
    plan: Rc<Plan>,
    decisions: Vec<Decision>,
    events: u32,
    now: Time,
    theme: Theme,
}

/// The page only renders when the run or the window has changed, so every render counts.
impl PartialEq for Props {
    fn eq(&self, _: &Props) -> bool {
        false
    }
}

struct LiveCharts {
    /// A second copy of the run, because a recording doesn't keep what the processes report.
    run: MeasuredRun,
    choices: ChartChoices,
    /// The charts, and the number of events that they cover.
    charts: Option<(TimeCharts, u32)>,
    canvases: Canvases,
    next_task: Option<Timeout>,
}

fn measured_run(props: &Props) -> (MeasuredRun, ChartChoices) {
    let limit = RunLimit { events: MAX_EVENTS, until: None };
    let run = MeasuredRun::new(props.algorithm.clone(), Plan::clone(&props.plan), props.decisions.clone(), limit);
    (run, ChartChoices::read(program_of(props.id, &props.plan), props.algorithm.declared_measures()))
}

impl LiveCharts {
    /// Measures some more events. Returns whether that has caught up with the run.
    fn catch_up(&mut self, ctx: &Context<Self>) -> bool {
        let missing = ctx.props().events.saturating_sub(self.run.measurements().events);
        if !self.run.advance(missing.min(EVENTS_PER_TASK)) && missing > EVENTS_PER_TASK {
            let link = ctx.link().clone();
            self.next_task = Some(Timeout::new(0, move || link.send_message(())));
            return false;
        }
        let measured = self.run.measurements();
        if self.charts.as_ref().is_none_or(|(_, covered)| measured.events - covered > covered / LEAST_GROWTH) {
            let charts = TimeCharts::of_runs(&[measured], &self.choices, Split::Automatic, &[]).pop();
            self.charts = charts.map(|charts| (charts, measured.events));
        }
        true
    }
}

impl Component for LiveCharts {
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let (run, choices) = measured_run(ctx.props());
        let mut charts = LiveCharts { run, choices, charts: None, canvases: Canvases::new(1), next_task: None };
        charts.catch_up(ctx);
        charts
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let props = ctx.props();
        let is_same_run = Rc::ptr_eq(&props.plan, &old.plan) && self.run.measurements().events <= props.events;
        if !(is_same_run && self.run.continue_with(&props.decisions)) {
            ((self.run, self.choices), self.charts) = (measured_run(props), None);
        }
        if props.decisions != old.decisions {
            // A fault must show at once, however little it adds to the run.
            self.charts = None;
        }
        self.catch_up(ctx);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, (): ()) -> bool {
        self.catch_up(ctx)
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let description = self.charts.as_ref().map(|(charts, _)| charts.description(ctx.props().now.min(charts.end)));
        html! {
            // It can take the focus, so that the keyboard can scroll it.
            <div id={BOX_ID} tabindex="0" role="group" aria-label="Charts of this run" aria-busy={description.is_none().to_string()}>
                <canvas ref={self.canvases.nodes[0].clone()} role="img" aria-label={description.unwrap_or_else(|| "Measuring the run".to_owned())} />
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if let Some((charts, _)) = &self.charts {
            paint(&mut self.canvases, BOX_ID, charts, ctx.props().now, ctx.props().theme);
        }
    }
}
