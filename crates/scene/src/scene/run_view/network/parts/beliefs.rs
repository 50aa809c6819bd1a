//! Draws what processes believe about each other, as arrows from the believer with square tags. A false belief is red.

use crate::model::process_parts::PartForm;

use super::card::Pen;
use super::cells::{draw_cell, width_of};
use super::look::{hue_of, with_hue};
use super::words::is_wrong;
use crate::model::ProcessId;
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Stroke};
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::run_view::legend::Symbol;
use crate::scene::run_view::network::Network;
use crate::scene::run_view::network::flight_path::FlightPath;
use crate::scene::run_view::network::links::draw_arrowhead;
use crate::sim::{PartItem, PartStyle};

/// With more beliefs than these, the arrows or the tags would hide everything else.
const MAX_ARROWS: usize = 60;
const MAX_TAGS: usize = 10;
/// The legend lists this many of the tags of one color that have no room.
const MAX_IN_LEGEND: usize = 3;
/// Where a tag is tried along its arrow. It starts near the believer, so that arrows to one process keep their tags apart.
const TAG_SHARES: [f32; 7] = [0.42, 0.3, 0.55, 0.2, 0.68, 0.12, 0.8];

pub(crate) struct Belief {
    way: FlightPath,
    tag: PartItem,
    hue: Hue,
    opacity: f32,
}

impl Network<'_> {
    /// The beliefs of all processes, with the false ones first.
    fn beliefs(&self) -> Vec<(ProcessId, ProcessId, PartItem)> {
        let (count, mut beliefs) = (self.input.process_count(), Vec::new());
        let mut wrong = Vec::new();
        for believer in ProcessId::all(count) {
            for part in self.cast.parts(believer) {
                let (PartForm::Belief { about, claim }, Some(tag)) = (&part.form, part.items.first()) else { continue };
                if *about == believer || about.0 >= count {
                    continue;
                }
                if is_wrong(self.input, *about, *claim) && self.options.open_question().is_none() {
                    let text = if tag.text.is_empty() { "wrong".to_owned() } else { format!("{} · wrong", tag.text) };
                    wrong.push((believer, *about, PartItem::new(text).style(PartStyle::Bad)));
                } else {
                    beliefs.push((believer, *about, tag.clone()));
                }
            }
        }
        wrong.append(&mut beliefs);
        wrong
    }

    /// Draws the arrows, and returns them for their tags.
    pub(in crate::scene::run_view::network) fn draw_beliefs(&mut self, list: &mut DisplayList) -> Vec<Belief> {
        let (beliefs, scale, mut drawn) = (self.beliefs(), self.layout.scale(), Vec::new());
        if beliefs.len() > MAX_ARROWS {
            self.explain(Symbol::Note(format!("Only {MAX_ARROWS} of the beliefs are shown.")));
        }
        for (index, (believer, about, tag)) in beliefs.iter().enumerate().take(MAX_ARROWS) {
            // Arrows between the same two processes bend away from each other.
            let is_mutual = beliefs.iter().take(MAX_ARROWS).any(|(one, other, _)| (one, other) == (about, believer));
            let earlier = beliefs[..index].iter().filter(|(one, other, _)| (one, other) == (believer, about)).count();
            let bend = 30.0 * earlier as f32 + if is_mutual { 24.0 } else { 0.0 };
            let way = self.layout.link(*believer, *about).aside(-bend * scale).inset(self.layout.outer_radius() + 2.0);

            let hue = hue_of(tag).unwrap_or(Hue::Slate);
            let width = if tag.style == PartStyle::Faint { 1.25 } else { 2.75 } * scale;
            let stroke = Stroke::new(Tone::Hue(hue), width).dash(if tag.is_pending { Dash::Slow } else { Dash::None });
            let head = 7.0 * scale + 2.2 * width;
            let line = way.line(0.0, 1.0 - 0.6 * head / way.from.distance(way.to).max(head));
            line.windows(2).for_each(|piece| self.labels.avoid(piece[0], piece[1]));
            let opacity = self.opacity_of_process(*believer);
            list.faded(opacity, |list| {
                list.polyline(line, stroke);
                draw_arrowhead(list, (&way, 1.0), stroke.tone, head);
            });
            drawn.push(Belief { way, tag: tag.clone(), hue, opacity });
        }
        drawn
    }

    /// Puts each tag on its arrow. If one has no room there, the legend has its words.
    pub(in crate::scene::run_view::network) fn tag_beliefs(&mut self, list: &mut DisplayList, beliefs: Vec<Belief>) {
        let unit = 0.93 * self.sizes.type_scale();
        let pen = Pen { sizes: self.sizes, unit, before: None, progress: 1.0, glow: 0.0 };
        let mut untagged: Vec<(Hue, Vec<String>)> = Vec::new();
        for (index, Belief { way, tag, hue, opacity }) in beliefs.into_iter().enumerate() {
            if tag.text.is_empty() || !self.is_whole {
                continue;
            }
            let size = pt(width_of(&tag, pen), 24.0 * unit);
            let areas = TAG_SHARES.map(|share| Rect::centred(way.at(share), size.x, size.y));
            let is_free = |area: &Rect| self.labels.is_free(area, 0.0) && area.distance(way.to) > 12.0;
            match areas.into_iter().find(is_free).filter(|_| index < MAX_TAGS) {
                Some(area) => {
                    let tag = if hue_of(&tag).is_some() { tag } else { with_hue(tag, hue) };
                    if opacity < 1.0 {
                        list.rect(area, 5.0, Some(Fill::Solid(Tone::Canvas)), None);
                    }
                    list.faded(opacity, |list| draw_cell(list, &tag.pending(false), area, pen));
                    self.labels.block(area.inflate(2.0));
                }
                None => match untagged.iter_mut().find(|(known, _)| *known == hue) {
                    Some((_, texts)) if texts.contains(&tag.text) || texts.len() > MAX_IN_LEGEND => {}
                    Some((_, texts)) => {
                        texts.push(if texts.len() < MAX_IN_LEGEND { tag.text } else { "and others".to_owned() })
                    }
                    None => untagged.push((hue, vec![tag.text])),
                },
            }
        }
        untagged.into_iter().for_each(|(hue, texts)| self.explain(Symbol::Messages(hue, texts)));
    }

    /// Whether an arrow joins these two processes, in either direction.
    pub(in crate::scene::run_view::network) fn has_belief_between(&self, one: ProcessId, other: ProcessId) -> bool {
        let believes = |believer: ProcessId, target: ProcessId| {
            self.cast
                .parts(believer)
                .iter()
                .any(|part| matches!(part.form, PartForm::Belief { about, .. } if about == target))
        };
        believes(one, other) || believes(other, one)
    }
}
