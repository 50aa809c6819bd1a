//! Draws a band around a set of processes, such as a quorum. Where two sets share a process, their bands overlap.

use orrery_core::internal::{PartForm, compact_sort};

use super::look::{hue_of, with_hue};
use crate::model::ProcessId;
use crate::scene::draw::display_list::{DisplayList, Stroke};
use crate::scene::draw::path::{Path, PathSegment, Point, pt, segment_distance};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::run_view::legend::Symbol;
use crate::scene::run_view::network::Network;
use crate::scene::run_view::network::labels::Beside;
use crate::scene::run_view::rich_text::{Span, TextBlock};
use crate::sim::PartItem;

/// More bands than this can't be told apart.
const MAX_OUTLINES: usize = 4;

pub struct Band {
    tag: PartItem,
    members: Vec<ProcessId>,
    hue: Hue,
}

impl Network<'_> {
    /// The outlines of all processes. Those with the same tag are joined.
    fn bands(&self) -> Vec<Band> {
        let (count, mut bands) = (self.input.process_count(), Vec::<Band>::new());
        for part in ProcessId::all(count).flat_map(|process| self.cast.parts(process)) {
            let (PartForm::Outline(members), Some(tag)) = (&part.form, part.items.first()) else { continue };
            let members = members.iter().filter(|member| member.0 < count).copied();
            match bands.iter_mut().find(|band| band.tag == *tag) {
                Some(band) => band.members.extend(members),
                None => {
                    let hue = hue_of(tag).unwrap_or(Hue::Blue);
                    bands.push(Band { tag: tag.clone(), members: members.collect(), hue });
                }
            }
        }
        for band in &mut bands {
            compact_sort(&mut band.members, |member| *member);
            band.members.dedup();
        }
        bands.retain(|band| !band.members.is_empty());
        bands
    }

    /// Draws the bands under everything else, and returns them for their tags.
    pub(in crate::scene::run_view::network) fn draw_outlines(&mut self, list: &mut DisplayList) -> Vec<Band> {
        let mut bands = self.bands();
        if bands.len() > MAX_OUTLINES {
            self.explain(Symbol::Note(format!("Only {MAX_OUTLINES} of {} outlines are shown.", bands.len())));
            bands.truncate(MAX_OUTLINES);
        }
        let (layout, scale) = (&self.layout, self.layout.scale());
        for (index, band) in bands.iter().enumerate() {
            // A process that is in several bands gets a ring from each, so that they all show.
            let tone = Tone::Hue(band.hue);
            for member in &band.members {
                let depth = bands[..index].iter().filter(|other| other.members.contains(member)).count() as f32;
                let radius = layout.outer_radius() + (2.5 + 4.5 * depth) * scale;
                list.circle(layout.place(*member), radius, None, Some(Stroke::new(tone, 3.0 * scale)));
            }
            let stroke = Stroke::new(tone, 2.0 * layout.outer_radius() + 4.0 * scale).round();
            list.faded(0.15, |list| list.stroke_path(self.spine(&band.members), stroke));
        }
        bands
    }

    /// The middle line of a band. It joins each member to the nearest ones before it, unless that would run over another disc.
    fn spine(&self, members: &[ProcessId]) -> Path {
        let (layout, mut segments) = (&self.layout, Vec::new());
        let outsiders = ProcessId::all(self.input.process_count()).filter(|process| !members.contains(process));
        let outsiders: Vec<Point> = outsiders.map(|process| layout.place(process)).collect();
        let mut left: Vec<Point> = members.iter().map(|member| layout.place(*member)).collect();
        let mut joined: Vec<Point> = Vec::new();
        while !left.is_empty() {
            let is_clear = |from: Point, to: Point| {
                outsiders.iter().all(|other| segment_distance(*other, from, to) > 1.6 * layout.outer_radius())
            };
            let pairs = (0..left.len()).flat_map(|index| joined.iter().map(move |from| (index, *from)));
            let length = |(index, from): &(usize, Point)| from.distance(left[*index]);
            let clear = pairs.filter(|(index, from)| members.len() <= 16 && is_clear(*from, left[*index]));
            let (index, from) =
                clear.min_by(|a, b| length(a).total_cmp(&length(b))).unwrap_or((0, left[0] + pt(0.1, 0.0)));
            segments.extend([PathSegment::Move(from), PathSegment::Line(left[index])]);
            joined.push(left.remove(index));
            joined.truncate(16);
        }
        Path(segments)
    }

    /// Names each band between two of its members, or else beside one, or else in the legend.
    pub(in crate::scene::run_view::network) fn tag_outlines(&mut self, list: &mut DisplayList, bands: Vec<Band>) {
        for Band { tag, members, hue } in bands.into_iter().filter(|band| !band.tag.text.is_empty()) {
            let span = Span::new(&tag.text, self.sizes.heading(), Tone::TextHue(hue));
            let label = TextBlock::wrapped(&[span], 9.0 * self.sizes.heading().size);
            let spine = self.spine(&members).0;
            let middles = spine.chunks(2).filter_map(|piece| match piece {
                [PathSegment::Move(from), PathSegment::Line(to)] if from.distance(*to) > 1.0 => {
                    Some(from.lerp(*to, 0.5))
                }
                _ => None,
            });
            let reach = self.layout.outer_radius() + 12.0;
            let mut places =
                middles.map(|at| (at, 4.0)).chain(members.iter().map(|it| (self.layout.place(*it), reach)));
            let (center, labels) = (self.layout.area.centre(), &mut self.labels);
            let is_drawn = places.any(|(at, gap)| {
                let toward = at - center + pt(0.0, -0.1);
                labels.draw(list, &label, Beside { center: at, clearance: pt(gap, gap), toward, may_cross: true })
            });
            if !is_drawn {
                self.explain(Symbol::Fill(with_hue(PartItem::new(tag.text), hue)));
            }
        }
    }
}
