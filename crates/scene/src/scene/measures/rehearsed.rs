//! Draws a story's charts into the frame of its rehearsal, so that their axes and colors are settled before it plays.

use crate::measures::{Amount, MeasuredRun, Series};

use super::panels::{Curve, Lane, TimeCharts};
use crate::model::{ProcessId, Time};
use crate::scene::draw::theme::Hue;
use crate::scene::run_view::network::parts::cast::parts_in_world;
use crate::scene::run_view::network::parts::look::hue_of;

impl TimeCharts {
    /// Gives each gauge that counts the processes with one fill the color of that fill. These are the charts of `run`.
    pub fn color_like_fills(&mut self, run: &MeasuredRun) {
        for panel in &mut self.panels {
            let series = panel.gauge.and_then(|index| run.measurements().series.get(index));
            if let Some(hue) = series.and_then(|series| fill_hue(series, run)) {
                panel.curves.iter_mut().for_each(|curve| curve.color = hue);
            }
        }
    }

    /// Takes the lanes and the colors of a rehearsal's charts, and with `keeps_axes` also exactly their ranges.
    pub fn frame_like(&mut self, rehearsed: &TimeCharts, keeps_axes: bool) {
        for panel in &mut self.panels {
            let Some(model) = rehearsed.panels.iter().find(|model| model.measure == panel.measure) else { continue };
            if panel.gauge.is_some() {
                panel.curves.iter_mut().zip(&model.curves).for_each(|(curve, model)| curve.color = model.color);
            }

            // A process that hasn't reported anything yet has an empty lane.
            for lane in &model.lanes {
                if let Err(index) = panel.lanes.binary_search_by_key(&lane.process, |own| own.process) {
                    let curve = Curve::new(String::new(), lane.curve.color, lane.curve.form, Vec::new());
                    panel.lanes.insert(index, Lane { process: lane.process, name: lane.name.clone(), curve });
                }
            }

            // The newest bucket is still filling, so its value can be higher than any that lasts.
            if keeps_axes {
                panel.range = model.range;
                panel.curves.iter_mut().for_each(|curve| curve.cap(model.range.high));
            }
        }
    }
}

impl Curve {
    /// Draws nothing higher than this, but still quotes the true values.
    fn cap(&mut self, high: Amount) {
        if self.quoted.is_empty() {
            self.quoted = self.points.clone();
        }
        for (_, value) in self.points.iter_mut().chain(&mut self.peaks) {
            *value = value.map(|value| value.min(high));
        }
    }
}

/// The hue of exactly those processes at which a gauge isn't zero, both at its peak and at the end of the run.
fn fill_hue(series: &Series, run: &MeasuredRun) -> Option<Hue> {
    let (peak, _) = series.levels().into_iter().max_by_key(|(_, level)| *level)?;
    let by_process = Some(series.by_process()).filter(|all| all.len() > 1)?;
    let states = |at: Time| {
        let world = run.world_at(at);
        let state = |process: ProcessId| {
            let own = by_process.iter().find(|(own, _)| *own == process);
            let is_counted = own.and_then(|(_, own)| own.level_at(at)).is_some_and(|level| level != 0);
            (is_counted, parts_in_world(&world, process).and_then(|parts| hue_of(&parts.fill?)))
        };
        ProcessId::all(world.plan().processes).map(state).collect::<Vec<_>>()
    };

    let states = [states(peak), states(run.measurements().end)].concat();
    let hue = states.iter().find(|(is_counted, _)| *is_counted)?.1?;
    states.iter().all(|(is_counted, own)| *is_counted == (*own == Some(hue))).then_some(hue)
}
