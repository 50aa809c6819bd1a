//! Where the processes are: on the algorithm's ring or tree, in columns by role, in a chain, on a circle, or in a crowd.

use crate::sim::view_spec::declared_layout;

use super::arranged::{LayoutInput, positions, sparse_links};
use super::groups::{Arranged, Groups};
use super::partition::partition_sides;
use super::parts::cast::Cast;
use super::parts::slots::Slot;
use super::ring::Ring;
use super::sides::{self, Seam};
use super::{crowd, tree};
use crate::model::ProcessId;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::input::arrangement::ArenaLayout;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::geometry::MAX_LANES;
use crate::scene::run_view::network::flight_path::FlightPath;
use crate::scene::run_view::sizes::Sizes;
use crate::sim::{NetworkLayout, Shape};

/// Beyond this many processes, there are no captions and no idle links.
pub const MAX_CAPTIONED: u16 = MAX_LANES as u16;
/// Beyond this many processes, each is only a dot.
pub(crate) const MAX_DISCS: u16 = 30;
/// A ring with more processes than this is drawn as a crowd.
const MAX_ON_RING: u16 = 100;
/// The usual radius of a disc on a laptop.
const FULL_RADIUS: f32 = 27.0;
/// A column with more processes than this becomes a fan.
const MAX_IN_COLUMN: usize = 5;

/// A larger group doesn't fit in one column or row.
const MAX_IN_GROUP: usize = 10;
/// On a phone, columns become rows unless one has more members than this.
const MAX_IN_NARROW_ROW: usize = 4;
/// Any later groups share the column or row with this index.
const MAX_GROUP: u32 = 7;
/// The most room that a circle leaves on each side for the parts of its processes, on a laptop.
const SLOT_WIDTH: f32 = 365.0;

/// In a chosen layout, any further sides of a partition share the last column.
const MAX_COLUMNS: usize = 6;

/// The most processes that can share a role and still keep their discs and captions in a large run.
const MAX_HUBS_IN_TIER: usize = 2;

#[derive(Default)]
pub(super) struct Layout {
    pub area: Rect,
    /// The center of each process.
    pub places: Vec<Point>,
    pub radius: f32,
    pub is_crowd: bool,
    /// Whether the processes that have no tier form a row.
    pub is_chain: bool,
    pub ring: Option<Ring>,
    /// The column of each process, or nothing if there are no columns. Those in no column form a circle.
    pub tiers: Vec<Option<u8>>,
    /// In a large run, the few processes that have a role of their own, such as the server of many clients.
    pub hubs: Vec<ProcessId>,
    /// The side of each process, or nothing if there is no partition.
    pub sides: Vec<usize>,
    /// Whether the processes were placed so that each side is together.
    pub are_sides_together: bool,
    pub seam: Option<Seam>,
    /// The panel behind each group that has a title.
    pub panels: Vec<(Rect, &'static str)>,
    /// The room for the queue in front of a process, and for its other parts.
    pub trays: Vec<(ProcessId, Rect)>,
    pub slots: Vec<Slot>,
    /// How far behind its place each process is that has just changed its group.
    lags: Vec<(ProcessId, Point)>,
}

impl Layout {
    pub(super) fn new(
        (input, cast): (&SceneInput<'_>, &Cast),
        shape: Option<&Shape>,
        (area, sizes): (Rect, &Sizes),
        has_captions: bool,
    ) -> Layout {
        let count = input.process_count();
        let has_cards = has_captions && cast.needs_room();
        let radius = largest_radius(cast, (area, sizes), (count, has_captions));
        let declared = declared_layout(input.recording.algorithm().view_spec()).0;
        let tiers = tiers(input, &|process| cast.place(process));
        let hubs = hubs(&tiers);
        let sides = if input.viewpoint().is_some() { Vec::new() } else { partition_sides(&input.world) };
        let is_crowd = count > if declared == NetworkLayout::Crowd { MAX_CAPTIONED } else { MAX_DISCS };
        let mut layout = Layout { area, radius, hubs, sides, is_crowd, ..Layout::default() };
        // Captions go beside the outer discs, or on a narrow screen above and below them.
        let caption = if has_captions && (count <= MAX_CAPTIONED || !layout.hubs.is_empty()) {
            8.6 * sizes.label().size
        } else {
            0.0
        };
        let is_narrow = area.w < 3.7 * caption;
        let rim = 1.4 * radius + 6.0;
        let side = if has_cards {
            (if count > 5 { 0.21 } else { 0.25 } * area.w).min(SLOT_WIDTH * sizes.type_scale())
        } else {
            0.0
        };
        let margin = if is_narrow {
            pt(rim + side.max(10.0), rim + sizes.label().size)
        } else {
            pt(rim + side.max(caption), rim)
        };
        let frame =
            Rect::centred(area.centre(), (area.w - 2.0 * margin.x).max(1.0), (area.h - 2.0 * margin.y).max(1.0));
        let no_wider = |ratio: f32| Rect::centred(frame.centre(), frame.w.min(ratio * frame.h), frame.h);
        let tree =
            shape.filter(|shape| matches!(shape, Shape::Tree(_))).and_then(|_| tree::places(input, no_wider(2.0)));
        let arrangement = &input.arrangement;
        let chosen = if arrangement.layout == ArenaLayout::Free { arrangement.base } else { arrangement.layout };
        let is_own = match chosen {
            ArenaLayout::Automatic | ArenaLayout::Free => true,
            ArenaLayout::Ring => matches!(shape, Some(Shape::Ring(_))) && count <= MAX_ON_RING,
            ArenaLayout::Tree => tree.is_some(),
            ArenaLayout::Columns | ArenaLayout::Grid | ArenaLayout::Line => false,
        };
        let is_tree_layout = is_own && tree.is_some();
        let mut largest_dot = f32::MAX;
        match (shape, tree) {
            _ if !is_own => {
                let is_round = chosen == ArenaLayout::Ring;
                let frame = if is_round { no_wider(1.65) } else { area };
                let margin = if is_round { pt(0.0, 0.0) } else { pt(rim, rim) };
                layout.tiers = tiers;
                largest_dot = (0.45 * layout.arrange(input, chosen, (frame, margin), sizes.scale)).max(1.0);
            }
            (Some(Shape::Ring(shape)), _) if count <= MAX_ON_RING => {
                let room = area.inflate(if has_cards { 0.7 * sizes.label().size } else { 0.0 });
                let ring = Ring::new(shape, room, (radius, sizes), side);
                (layout.places, layout.ring) = (ring.places(count), Some(ring));
            }
            _ if layout.is_crowd => {
                layout.place_crowd(count, area.inflate(-16.0 * sizes.scale), frame.x);
            }
            _ if let Some(is_rows) = grouping(input, &tiers, has_cards && shape.is_none()) => {
                let is_turned = is_narrow && !sizes.is_projector() && largest_group(input, &tiers) <= MAX_IN_NARROW_ROW;
                layout.place_groups((input, cast), tiers, (is_rows || is_turned, has_cards), sizes);
            }
            _ if declared == NetworkLayout::Circle => layout.place_around(cast, count, no_wider(1.65)),
            (_, Some(places)) => layout.places = places,
            _ if input.recording.algorithm().view_spec().is_chain && area.w > 70.0 * sizes.scale * f32::from(count) => {
                // The captions of a chain go under it.
                let size = pt(area.w - caption.max(2.0 * rim), frame.h - if is_narrow { 0.0 } else { 0.4 * caption });
                let row = Rect { y: frame.y, ..Rect::centred(area.centre(), size.x.min(4.0 * frame.h), size.y) };
                (layout.places, layout.is_chain) = (chain(&tiers, count, row), true);
                layout.tiers = tiers;
            }
            _ => {
                layout.tiers = tiers;
                layout.are_sides_together = layout.tiers.is_empty();
                layout.places = if layout.tiers.is_empty() {
                    let circle = circle(usize::from(count), no_wider(if count > 4 { 1.65 } else { 1.45 }));
                    sides::seats(&layout.sides, circle.len()).into_iter().map(|seat| circle[seat]).collect()
                } else {
                    // On a projector, the captions of the last column would otherwise lie between the links.
                    let is_short = is_narrow && sizes.is_projector() && !layout.tiers.contains(&None);
                    let frame = no_wider(2.0);
                    columns(&layout.tiers, Rect { w: frame.w - if is_short { 0.8 * caption } else { 0.0 }, ..frame })
                };
            }
        }
        if arrangement.layout == ArenaLayout::Free && !arrangement.moved.is_empty() {
            layout.move_to(moved_places(input, &layout.places, area, rim));
        }
        layout.radius = layout
            .fitting_radius(arrangement.layout == ArenaLayout::Free, has_cards, sizes)
            .min(if layout.is_crowd { largest_dot } else { f32::MAX });
        layout.seam = Seam::between(&layout.sides, &layout.places, layout.radius);
        if has_captions && cast.has_cards {
            // A tree may change during the run, and the slots must not.
            let first_tree =
                shape.filter(|it| matches!(it, Shape::Tree(_))).and_then(|_| input.recording.world_at(0).shape(None));
            layout.find_slots(cast, sizes, first_tree.as_ref().filter(|_| is_tree_layout));
        }
        layout.glide();
        layout
    }

    /// The radius with which the discs or dots keep clear of each other.
    fn fitting_radius(&self, is_free: bool, has_cards: bool, sizes: &Sizes) -> f32 {
        if self.ring.is_none() && self.is_crowd {
            return (0.23 * (self.area.w * self.area.h / self.places.len() as f32).sqrt()).min(18.0 * sizes.scale);
        }
        let least = self.least_distance();
        self.radius.min(match () {
            // Moved processes may lie on top of each other, which mustn't make all of them vanish.
            () if is_free => (0.28 * least).max(9.0),
            () if self.is_dense() => 0.42 * least,
            () if has_cards && !self.tiers.is_empty() => 0.34 * least,
            () => 0.28 * least,
        })
    }

    /// Puts each group in a column or a row.
    fn place_groups(
        &mut self,
        (input, cast): (&SceneInput<'_>, &Cast),
        tiers: Vec<Option<u8>>,
        (is_rows, has_cards): (bool, bool),
        sizes: &Sizes,
    ) {
        let titles = declared_layout(input.recording.algorithm().view_spec()).1;
        let tiers_at_start = self::tiers(input, &|process| cast.needs(process).place);
        let others =
            tiers_at_start.iter().flatten().max().map_or(0, |last| last.saturating_add(1)).max(titles.len() as u8);
        let numbered = |tiers: &[Option<u8>]| -> Vec<u8> {
            let group = |process: ProcessId| tiers.get(process.index()).copied().flatten().unwrap_or(others);
            ProcessId::all(input.process_count()).map(group).collect()
        };
        let (now, at_start) = (numbered(&tiers), numbered(&tiers_at_start));
        let (area, rim, unit) = (self.area, 1.3 * self.radius + 4.0, sizes.type_scale());
        let groups = Groups { cast, now: &now, at_start: &at_start, titles, is_rows, has_cards, area, rim, unit };
        let Arranged { places, panels, trays } = groups.arrange();

        // A process whose group has just changed is still on its way.
        for process in ProcessId::all(input.process_count()) {
            let Some(change) = cast.change(process).filter(|change| change.progress < 1.0) else { continue };
            if change.before.place != cast.place(process) {
                let place_before = |it: ProcessId| if it == process { change.before.place } else { cast.place(it) };
                let before = Groups { now: &numbered(&self::tiers(input, &place_before)), ..groups }.arrange();
                let way_back = before.places[process.index()] - places[process.index()];
                self.lags.push((process, way_back * (1.0 - change.progress)));
            }
        }
        (self.places, self.panels, self.trays) = (places, panels, trays);
        self.tiers = now.into_iter().map(Some).collect();
    }

    /// Holds back the processes that are on their way to another group, with their slots.
    fn glide(&mut self) {
        for (process, lag) in std::mem::take(&mut self.lags) {
            self.places[process.index()] = self.place(process) + lag;
            self.slots.iter_mut().filter(|slot| slot.process == process).for_each(|it| it.area = it.area.moved(lag));
        }
    }

    /// Puts the processes of group 0 in the middle of a circle of the others.
    fn place_around(&mut self, cast: &Cast, count: u16, frame: Rect) {
        let (inner, outer): (Vec<ProcessId>, Vec<ProcessId>) =
            ProcessId::all(count).partition(|it| cast.place(*it) == Some(0));
        self.places = vec![frame.centre(); usize::from(count)];
        self.are_sides_together = inner.is_empty();
        let seats = circle(outer.len(), frame);
        let order = sides::seats(if inner.is_empty() { &self.sides } else { &[] }, outer.len());
        outer.iter().zip(order).for_each(|(process, seat)| self.places[process.index()] = seats[seat]);

        let middle = seats.iter().fold(pt(0.0, 0.0), |sum, seat| sum + *seat * (1.0 / seats.len() as f32));
        let middle = if outer.len() > 2 { middle } else { pt(frame.centre().x, frame.y) };
        let seats = circle(inner.len(), Rect::centred(middle, 0.36 * frame.w, 0.3 * frame.h));
        inner.iter().zip(seats).for_each(|(process, seat)| self.places[process.index()] = seat);
    }

    /// Places the processes in a layout that the user has chosen, and returns the least distance between them. The columns
    /// are the sides of a partition, or else the tiers.
    fn arrange(
        &mut self,
        input: &SceneInput<'_>,
        chosen: ArenaLayout,
        (frame, margin): (Rect, Point),
        scale: f32,
    ) -> f32 {
        let others = self.tiers.iter().flatten().max().map_or(0, |last| last.saturating_add(1));
        let groups: Vec<u8> = match self.sides.is_empty() {
            true => self.tiers.iter().map(|tier| tier.unwrap_or(others)).collect(),
            false => self.sides.iter().map(|side| (*side).min(MAX_COLUMNS - 1) as u8).collect(),
        };
        let (count, links) = (input.process_count(), sparse_links(input));
        let (width, height, links) = (frame.w, frame.h, links.as_deref());
        let given = LayoutInput { count, width, height, scale, links, groups: &groups };
        let placed = positions(chosen, &given, margin, 0.0);
        self.move_to(placed.centres.iter().map(|at| *at + pt(frame.x, frame.y)).collect());
        if chosen == ArenaLayout::Line {
            (self.is_chain, self.tiers) = (true, Vec::new());
        }
        placed.pitch
    }

    /// Puts the processes at these places, which gives up the ring and the islands.
    pub(super) fn move_to(&mut self, places: Vec<Point>) {
        (self.places, self.ring, self.are_sides_together) = (places, None, false);
        (self.panels, self.trays, self.slots, self.lags) = Default::default();
        if self.is_crowd {
            self.hubs.clear();
        }
        self.seam = Seam::between(&self.sides, &self.places, self.radius);
    }

    /// The hubs go in a column at `left` and the crowd to their right. A partition mixes them, to keep its sides together.
    fn place_crowd(&mut self, count: u16, frame: Rect, left: f32) {
        self.are_sides_together = true;
        if self.hubs.is_empty() || !self.sides.is_empty() {
            self.hubs.clear();
            self.places = crowd::places(count, &self.sides, frame);
            return;
        }
        let start = left + 0.2 * frame.w;
        self.places =
            crowd::places(count - self.hubs.len() as u16, &[], Rect { x: start, w: frame.right() - start, ..frame });
        for (hub, row) in self.hubs.iter().zip(1u16..) {
            let y = frame.y + frame.h * f32::from(row) / (self.hubs.len() + 1) as f32;
            self.places.insert(hub.index(), pt(left, y));
        }
    }

    /// The discs that are large enough for a name.
    pub(crate) fn named_discs(&self) -> Vec<(ProcessId, Point)> {
        if self.is_crowd { self.hubs.iter().map(|hub| (*hub, self.place(*hub))).collect() } else { self.discs() }
    }

    pub(crate) fn named_radius(&self) -> f32 {
        if self.is_crowd { (self.area.w.min(self.area.h) / 16.0).min(FULL_RADIUS) } else { self.radius }
    }

    /// Every disc with its center. On a ring, a process may have several.
    pub(super) fn discs(&self) -> Vec<(ProcessId, Point)> {
        let mut discs: Vec<(ProcessId, Point)> = (0..).map(ProcessId).zip(self.places.iter().copied()).collect();
        discs.extend(self.ring.iter().flat_map(Ring::discs).filter(|(process, at)| self.place(*process) != *at));
        discs
    }

    /// Whether there are more than nine discs, which have to sit close together.
    fn is_dense(&self) -> bool {
        self.places.len().max(self.ring.as_ref().map_or(0, Ring::node_count)) > usize::from(MAX_CAPTIONED)
    }

    fn least_distance(&self) -> f32 {
        let (discs, mut least) = (self.discs(), f32::MAX);
        for (index, (_, at)) in discs.iter().enumerate() {
            least = discs[..index].iter().fold(least, |least, (_, other)| least.min(at.distance(*other)));
        }
        least
    }

    pub(super) fn place(&self, process: ProcessId) -> Point {
        self.places.get(process.index()).copied().unwrap_or(self.area.centre())
    }

    pub(super) fn tier(&self, process: ProcessId) -> Option<u8> {
        self.tiers.get(process.index()).copied().flatten()
    }

    /// The vertical distance to the nearest process of the same column that is less than `width` to the side.
    pub(super) fn row_height(&self, process: ProcessId, width: f32) -> f32 {
        let (tier, own) = (self.tier(process), self.place(process));
        let column = self.tiers.iter().zip(&self.places).filter(|(other, _)| tier.is_some() && **other == tier);
        let offsets = column.map(|(_, at)| *at - own).filter(|offset| offset.x.abs() < width && offset.y.abs() > 1.0);
        offsets.map(|offset| offset.y.abs()).fold(f32::MAX, f32::min)
    }

    /// How much larger than on a laptop the marks around the discs are.
    pub(super) fn scale(&self) -> f32 {
        (self.radius / FULL_RADIUS).max(0.6)
    }

    /// The radius of a disc with its timer.
    pub(crate) fn outer_radius(&self) -> f32 {
        self.radius * if self.is_dense() { 1.17 } else { 1.3 }
    }

    /// The link between the centers of two processes. It bends around the others, and it's the same in both directions.
    pub(super) fn link(&self, from: ProcessId, to: ProcessId) -> FlightPath {
        let (start, end) = (self.end_of_link(from, to), self.end_of_link(to, from));
        if let Some(arc) = self.ring.as_ref().and_then(|ring| ring.arc(from, to)) {
            return arc;
        }
        if self.is_crowd {
            return FlightPath { from: start, to: end, lift: 0.07 * start.distance(end) };
        }
        if from > to {
            return self.link(to, from).reversed();
        }
        if self.places.len() > usize::from(MAX_CAPTIONED) && (self.ring.is_some() || self.are_sides_together) {
            // A link between near neighbors bends inward, so that it clears the discs between them.
            let (inward, length) = (self.area.centre() - start.lerp(end, 0.5), start.distance(end));
            let lift = (0.3 * super::dot(inward, (end - start).unit().perp())).clamp(-0.3 * length, 0.3 * length);
            return FlightPath { from: start, to: end, lift };
        }
        let others = self.places.iter().copied().filter(|at| *at != self.place(from) && *at != self.place(to));
        let mut way = FlightPath::around(start, end, others, self.outer_radius() + 6.0);
        // Over a single row with cards, longer links arch higher, so that they don't form one bundle.
        if way.lift < 0.0 && start.x < end.x && !self.slots.is_empty() && self.places.iter().all(|at| at.y == start.y) {
            way.lift = way.lift.min(-(0.1 * (end.x - start.x)).min(start.y - self.area.y - 18.0));
        }
        way
    }
}

/// The radius of a disc, unless the discs turn out to be too close for it.
fn largest_radius(cast: &Cast, (area, sizes): (Rect, &Sizes), (count, has_captions): (u16, bool)) -> f32 {
    let room = area.w.min(area.h).max(1.0);
    let usual = if count > MAX_CAPTIONED || !has_captions { 0.75 } else { 1.2 } * FULL_RADIUS * sizes.scale;
    let radii_across = if count <= 2 && cast.needs_room() { 10.0 } else { 12.5 };
    let radius = usual.min(room / if has_captions { radii_across } else { 18.0 });
    if !has_captions || !cast.needs_room() {
        return radius;
    }
    let has_clocks = cast.needs.iter().any(|needs| needs.clock_offset.is_some());
    radius.min(area.w / 21.0) * if has_clocks { 1.35 } else { 1.0 }
}

/// In a large run, the processes whose tier has very few members.
fn hubs(tiers: &[Option<u8>]) -> Vec<ProcessId> {
    let mut tier_sizes = [0_usize; 257];
    let slot = |tier: &Option<u8>| tier.map_or(256, usize::from);
    tiers.iter().for_each(|tier| tier_sizes[slot(tier)] += 1);
    let is_hub =
        |tier: &Option<u8>| tiers.len() > usize::from(MAX_CAPTIONED) && tier_sizes[slot(tier)] <= MAX_HUBS_IN_TIER;
    (0..).map(ProcessId).zip(tiers).filter(|(_, tier)| is_hub(tier)).map(|(process, _)| process).collect()
}

/// The places after the moves that a link has saved, each at least `rim` inside the area.
fn moved_places(input: &SceneInput<'_>, places: &[Point], area: Rect, rim: f32) -> Vec<Point> {
    let place = |(process, at): (ProcessId, &Point)| {
        let Some(&(right, down)) = input.arrangement.moved.get(&process) else { return *at };
        let to = *at + pt(f32::from(right) * area.w, f32::from(down) * area.h) * 0.001;
        pt(to.x.min(area.right() - rim).max(area.x + rim), to.y.min(area.bottom() - rim).max(area.y + rim))
    };
    (0..).map(ProcessId).zip(places).map(place).collect()
}

fn largest_group(input: &SceneInput<'_>, tiers: &[Option<u8>]) -> usize {
    let size = |tier: &Option<u8>| tiers.iter().filter(|other| *other == tier).count();
    tiers.iter().map(size).max().unwrap_or(usize::from(input.process_count()))
}

/// Whether these processes are all in one column or row, where their parts line up.
pub(super) fn are_lined_up(
    input: &SceneInput<'_>,
    processes: &[ProcessId],
    place: &dyn Fn(ProcessId) -> Option<u32>,
) -> bool {
    let tiers = tiers(input, place);
    let tier = |process: &ProcessId| tiers.get(process.index()).copied().flatten();
    let is_one_group = processes.windows(2).all(|pair| tier(&pair[0]) == tier(&pair[1]));
    is_one_group && input.world.shape(None).is_none() && grouping(input, &tiers, true).is_some()
}

/// Whether the groups are rows instead of columns, or `None` if the processes aren't arranged in groups. Tiers become
/// groups when their processes have parts beside them.
fn grouping(input: &SceneInput<'_>, tiers: &[Option<u8>], has_cards: bool) -> Option<bool> {
    let view = input.recording.algorithm().view_spec();
    let largest = largest_group(input, tiers);
    match declared_layout(view).0 {
        _ if largest > MAX_IN_GROUP => None,
        NetworkLayout::Columns => Some(false),
        NetworkLayout::Rows => Some(true),
        NetworkLayout::Automatic if has_cards && (view.is_chain || tiers.is_empty() && largest == 2) => Some(true),
        NetworkLayout::Automatic if has_cards && !tiers.is_empty() && !tiers.contains(&None) => Some(false),
        _ => None,
    }
}

/// The group of each process. One that declares no place keeps the tier of its role.
fn tiers(input: &SceneInput<'_>, place: &dyn Fn(ProcessId) -> Option<u32>) -> Vec<Option<u8>> {
    let (layout, all) =
        (declared_layout(input.recording.algorithm().view_spec()).0, ProcessId::all(input.process_count()));
    if !matches!(layout, NetworkLayout::Columns | NetworkLayout::Rows) {
        return tiers_of_roles(input);
    }
    let declared: Vec<Option<u8>> = all.map(|process| place(process).map(|place| place.min(MAX_GROUP) as u8)).collect();
    if declared.iter().any(Option::is_some) { declared } else { tiers_of_roles(input) }
}

/// The column of each process, from the algorithm's declaration or from a program's roles.
fn tiers_of_roles(input: &SceneInput<'_>) -> Vec<Option<u8>> {
    let (algorithm, all) = (input.recording.algorithm(), || ProcessId::all(input.process_count()));
    let declared = algorithm.view_spec().tiers;
    if declared.is_empty() && !algorithm.view_spec().is_chain {
        let roles: Vec<Option<u8>> = all().map(|process| algorithm.declared_role(process)).collect();
        let role_count = roles.chunk_by(|one, next| one == next).count();
        // In a row of single processes, the links would run through each other.
        return if role_count == 2 || role_count == 3 && roles.len() > 3 { roles } else { Vec::new() };
    }
    let start = input.recording.world_at(0);
    let tier = |process| {
        let role = start.role(process)?;
        declared.iter().position(|roles| roles.contains(&role.name)).map(|tier| tier as u8)
    };
    let tiers: Vec<Option<u8>> = all().map(tier).collect();
    if tiers.iter().all(|tier| *tier == tiers[0]) { Vec::new() } else { tiers }
}

/// Points on an ellipse that touches all sides of the frame, clockwise from the lower left. Two are side by side.
fn circle(count: usize, frame: Rect) -> Vec<Point> {
    let first = if count == 2 { 0.75 } else { 0.75 - 0.5 / count as f32 };
    let points: Vec<Point> = (0..count).map(|index| Point::at_turn(first + index as f32 / count as f32)).collect();
    let end = |direction: Point| points.iter().map(|at| super::dot(*at, direction)).fold(0.01, f32::max);
    let (left, right, top) = (end(pt(-1.0, 0.0)), end(pt(1.0, 0.0)), end(pt(0.0, -1.0)));
    let place = |at: &Point| match count {
        1 => frame.centre(),
        _ => pt(frame.x + frame.w * (at.x + left) / (left + right), frame.centre().y + 0.5 * frame.h * at.y / top),
    };
    points.iter().map(place).collect()
}

/// A row of the processes that are in no tier, under a shorter row of the others.
fn chain(tiers: &[Option<u8>], count: u16, frame: Rect) -> Vec<Point> {
    let is_above = |process: &ProcessId| tiers.get(process.index()).is_some_and(Option::is_some);
    let place = |process: ProcessId| {
        let row = || ProcessId::all(count).filter(|other| is_above(other) == is_above(&process));
        let (index, length) = (row().filter(|other| *other < process).count() as f32, row().count() as f32);
        match is_above(&process) {
            true => pt(frame.x + frame.w * (index + 0.5) / length, frame.y),
            false if tiers.is_empty() => pt(frame.x + frame.w * index / (length - 1.0).max(1.0), frame.centre().y),
            false => pt(frame.x + frame.w * index / (length - 1.0).max(1.0), frame.bottom()),
        }
    };
    ProcessId::all(count).map(place).collect()
}

/// A column for each tier from left to right, and then a circle of the processes that are in none.
fn columns(tiers: &[Option<u8>], frame: Rect) -> Vec<Point> {
    let members = |tier: Option<u8>| (0..tiers.len()).filter(|index| tiers[*index] == tier).collect::<Vec<usize>>();
    let last = tiers.iter().flatten().copied().max().unwrap_or(0);
    let mut groups: Vec<Vec<usize>> = (0..=last).map(|tier| members(Some(tier))).collect();
    let others = members(None);
    let has_circle = others.len() > 2;
    groups.push(if has_circle { Vec::new() } else { others.clone() });
    groups.retain(|group| !group.is_empty());
    let mut places = vec![frame.centre(); tiers.len()];
    let pitch = frame.w / (groups.len() as f32 + if has_circle { 1.3 } else { -1.0 }).max(1.0);
    for (column, group) in groups.iter().enumerate() {
        let x = frame.x + pitch * column as f32;
        let inward = if x > frame.centre().x + 1.0 { -1.0 } else { 1.0 };
        let height = frame.h * (0.42 * group.len() as f32).min(1.0);
        for (row, process) in group.iter().enumerate() {
            let along = if group.len() > 1 { 2.0 * row as f32 / (group.len() - 1) as f32 - 1.0 } else { 0.0 };
            let (indent, y) = if group.len() > MAX_IN_COLUMN && groups.len() == 2 {
                // Every other process of a long fan steps forward.
                let outward = Point::at_turn(0.25 + 0.25 * along);
                let depth = if group.len() > 3 * MAX_IN_COLUMN && row % 2 == 1 { 0.72 } else { 1.0 };
                (0.62 * (1.0 - depth * outward.x), depth * outward.y)
            } else {
                // The ends of a column bend inward, so that the links along it can be seen.
                (if group.len() > 2 { 0.2 * along * along } else { 0.0 }, along)
            };
            places[*process] = pt(x + indent * pitch * inward, frame.centre().y + 0.5 * height * y);
        }
    }
    if has_circle {
        let left = frame.x + pitch * groups.len() as f32;
        let seats = circle(others.len(), Rect { x: left, w: frame.right() - left, ..frame });
        others.iter().zip(seats).for_each(|(process, seat)| places[*process] = seat);
    }
    places
}
