//! Explanation of one property: its promise, its status and, if it is violated, the few events that show why.

use std::rc::Rc;

use crate::scene::words::consequence;
use crate::session::analysis::causality::EventLink;
use crate::session::cache::Cache;
use crate::session::message::SessionMessage;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::{PropertyView, StatusTone, Zoom};
use crate::sim::PropertyStatus;

/// A rule that is off in this run, and the message that turns it on again.
#[derive(Clone, Debug, PartialEq)]
pub struct RuleView {
    pub rule: &'static str,
    pub restore: SessionMessage,
}

/// An opened property.
#[derive(Clone, Debug, PartialEq)]
pub struct ExplanationView {
    pub property: PropertyView,
    /// The events that show why the property is violated, in order. The diagram numbers them from 1.
    pub events: Vec<EventLink>,
    /// Rules that are off and whose absence is known to violate the property.
    pub rules: Vec<RuleView>,
}

/// Events that explain a violation, keyed by branch, its length, violating event and property.
pub(in crate::session) type EvidenceCache = Cache<(usize, u32, u32, u8), Vec<u32>>;

impl Shown {
    /// The opened property.
    pub fn explanation(&self) -> Option<ExplanationView> {
        let index = self.causality.explained?;
        let property = self.property_views().into_iter().nth(usize::from(index))?;
        let recording = self.recording();
        let events = self.explained_events();
        let events =
            events.iter().map(|event| (*event, consequence::outcome(recording, *event, self.playback.event))).collect();
        let plan = recording.plan();
        let is_rule_off = |variant: &&crate::model::Variant| plan.variants.contains(variant.id);
        let rules =
            self.run.entry.card.variants.iter().filter(is_rule_off).filter(|variant| variant.breaks == property.name);
        let rules =
            rules.map(|variant| RuleView { rule: variant.rule, restore: self.toggle_variant_message(variant.id) });
        let rules = if property.state == StatusTone::Broken { rules.collect() } else { Vec::new() };
        Some(ExplanationView { events, rules, property })
    }

    /// The events that the diagram highlights for the opened property.
    pub fn explained_events(&self) -> Rc<Vec<u32>> {
        let violation = self.causality.explained.filter(|_| self.lens.viewpoint().is_none()).and_then(|property| {
            match self.world().property_status(property) {
                PropertyStatus::Broken { event, .. } => Some((event, property)),
                _ => None,
            }
        });
        let Some((event, property)) = violation else { return Rc::default() };
        let key = (self.run.branch, self.recording().len(), event, property);
        self.caches.evidence.get_or_compute(key, || self.recording().evidence(event, property))
    }
}

impl Session {
    /// Opens the property with this index, or closes it. If it is violated, the playhead goes to the violation.
    pub(in crate::session) fn toggle_explanation(&mut self, property: u8) {
        if self.causality.explained == Some(property) {
            self.causality.explained = None;
            return;
        }
        if usize::from(property) >= self.property_views().len() {
            return;
        }
        self.causality.explained = Some(property);
        if let PropertyStatus::Broken { event, .. } = self.world().property_status(property) {
            self.seek(event);
            // Zoom out if some of the explaining events are out of view.
            let (from, to) = self.visible_event_range();
            if self.explained_events().iter().any(|event| *event < from || *event > to) {
                (self.diagram.zoom, self.diagram.scroll) = (Zoom::Whole, None);
            }
        }
        if let Some(view) = self.explanation() {
            let events = view.events.iter().map(|(_, sentence)| sentence.as_str()).collect::<Vec<_>>();
            self.feedback.spoken = format!("{}: {} {}", view.property.name, view.property.sentence, events.join(" "))
                .trim_end()
                .to_owned();
        }
    }

    /// Opens the first property that is violated by now, then the next one, and closes the last one.
    pub(in crate::session) fn explain_next_violation(&mut self) {
        let from = self.causality.explained.map_or(0, |property| usize::from(property) + 1);
        let violated_indices: Vec<usize> = self
            .property_views()
            .iter()
            .enumerate()
            .filter(|(_, property)| property.state == StatusTone::Broken)
            .map(|(at, _)| at)
            .collect();
        match violated_indices.iter().find(|index| **index >= from) {
            Some(index) => self.toggle_explanation(*index as u8),
            None if self.causality.explained.take().is_some() => {}
            None => self.refuse("No property is violated up to here.".to_owned()),
        }
    }
}
