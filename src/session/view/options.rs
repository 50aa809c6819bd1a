//! View options: choices of the person that outlive the shown run.

use crate::document::DocumentView;
use crate::model::{ProcessId, Set};
use crate::scene::draw::theme::Theme;
use crate::scene::input::arrangement::{ArenaArrangement, ArenaLayout};
use crate::scene::input::lane_order::LaneOrder;
use crate::scene::input::time_scale::TimeAxis;
use crate::scene::input::timestamps::TimestampKind;
use crate::session::message::SessionMessage;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::{CausalityMessage, CompareMessage, LaneMessage};

/// Messages that change the view options.
#[derive(Clone, Debug, PartialEq)]
pub enum ViewMessage {
    /// Opens or closes the list of view options.
    ToggleOptions,
    /// Shows charts under the diagram, or hides them.
    ToggleCharts,
    /// Shows the fault script as tracks under the pictures, or hides it.
    ToggleTracks,
    /// Hides the layers below the algorithm, or shows them again.
    ToggleLayers,
    /// Sets the unit of the diagram's time axis.
    SetAxis(TimeAxis),
    NextAxis,
    /// Shows another clock's timestamps at the events.
    SetTimestamps(TimestampKind),
    NextTimestamps,
    /// Folds quiet stretches of the step axis, or none.
    ToggleQuiet,
    /// Unfolds the stretch that begins at this event.
    Unfold(u32),
    /// Arranges the lanes of the diagram.
    Lane(LaneMessage),
    /// Lets time run down instead of right, or right again.
    Turn,
    SetTheme(Theme),
    NextTheme,
    /// Docks the pseudocode beside the pictures, or folds it.
    ToggleCode,
    /// Shows and hides the Rust source.
    ToggleSource,
}

/// View options of the person.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ViewOptions {
    /// Is the list of these choices open?
    pub shown: bool,
    /// Unit of the diagram's time axis.
    pub axis: TimeAxis,
    /// Lanes of the diagram and their order.
    pub lanes: LaneOrder,
    /// Clock whose timestamps stand at the events.
    pub stamp: TimestampKind,
    /// Are quiet stretches of the step axis folded?
    pub quiet: bool,
    /// Unfolded stretches, by their first event.
    pub unfolded: Set<u32>,
    /// Positions of processes in the arena.
    pub arrangement: ArenaArrangement,
    /// Do the arrow keys, and clicks into the arena, move the selected process?
    pub moving: bool,
    /// Whether the diagram is vertical, with time running down. `None`: as the screen's shape suggests.
    pub turned: Option<bool>,
    /// Whether the layers below the algorithm are hidden.
    pub folded: bool,
    /// Are charts shown under the diagram?
    pub charts: bool,
    /// Are the tracks of the fault script shown?
    pub tracks: bool,
    /// Is the inspector's part about causality unfolded?
    pub causality: bool,
    /// Is the pseudocode docked beside the pictures?
    pub code: bool,
    /// Is the Rust source shown there instead of it?
    pub source: bool,
    /// Are past, future and concurrent events told apart even while the pointer is on none?
    pub cone: bool,
    pub theme: Theme,
    /// Whether this is a touch screen, on which marks are drawn farther apart.
    pub touched: bool,
}

impl ViewOptions {
    /// View options of the same person for another run. What a document keeps, and what was unfolded and moved, comes
    /// from `run`.
    pub(in crate::session) fn carried_over_to(self, run: &ViewOptions) -> ViewOptions {
        let ViewOptions { axis, lanes, stamp, quiet, unfolded, arrangement, moving, charts, .. } = run.clone();
        ViewOptions { axis, lanes, stamp, quiet, unfolded, arrangement, moving, charts, ..self }
    }

    /// View options for the same run under other settings, perhaps with another number of processes.
    pub(in crate::session) fn for_changed_plan(&self, old_process_count: u16, process_count: u16) -> ViewOptions {
        let mut looks = ViewOptions { unfolded: Set::new(), ..self.clone() };
        if process_count != old_process_count {
            looks.lanes = LaneOrder::default();
            looks.arrangement.moved.retain(|process, _| process.0 < process_count);
        }
        looks
    }

    /// Part of the view options that a document keeps.
    pub(in crate::session) fn to_document_view(&self) -> DocumentView {
        let axis = (self.axis != TimeAxis::Step).then(|| self.axis.name().to_owned());
        let stamps = (self.stamp != TimestampKind::None).then(|| self.stamp.name().to_owned());
        let (layout, moved) = self.arrangement.written();
        let (lanes, quiet, charts) = (self.lanes.numbers(), self.quiet, self.charts);
        DocumentView { axis, lanes, stamps, quiet, charts, layout, moved, ..DocumentView::default() }
    }

    /// Sets the view options that a document holds.
    pub(in crate::session) fn apply_document_view(&mut self, view: &DocumentView, process_count: u16) {
        let lanes: Vec<ProcessId> = view.lanes.iter().copied().map(ProcessId).collect();
        self.lanes = LaneOrder::of(&lanes, process_count);
        self.axis = view.axis.as_deref().and_then(TimeAxis::named).unwrap_or_default();
        self.stamp = view.stamps.as_deref().and_then(TimestampKind::named).unwrap_or_default();
        self.arrangement = ArenaArrangement::read(view.layout.as_deref(), &view.moved);
        (self.quiet, self.charts) = (view.quiet, view.charts);
    }
}

/// Group of options of which one is chosen.
#[derive(Clone, Debug, PartialEq)]
pub struct OptionGroupView {
    pub name: &'static str,
    pub options: Vec<OptionView>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct OptionView {
    pub name: String,
    pub chosen: bool,
    /// Message that chooses this option; meaningful only while it is not chosen.
    pub message: SessionMessage,
}

impl Shown {
    /// The choices that there are for this run.
    pub fn option_groups(&self) -> Vec<OptionGroupView> {
        let mut groups = vec![OptionGroupView {
            name: "Time axis",
            options: TimeAxis::ALL
                .map(|axis| {
                    option_view(
                        axis.name(),
                        self.view.looks.axis == axis,
                        SessionMessage::View(ViewMessage::SetAxis(axis)),
                    )
                })
                .into(),
        }];
        groups.push(OptionGroupView {
            name: "Network layout",
            options: ArenaLayout::ALL.map(|layout| self.layout_option(layout)).into(),
        });
        groups.extend(self.move_options());
        groups.push(OptionGroupView {
            name: "Timestamps",
            options: TimestampKind::ALL
                .map(|stamp| {
                    option_view(
                        stamp.name(),
                        self.view.looks.stamp == stamp,
                        SessionMessage::View(ViewMessage::SetTimestamps(stamp)),
                    )
                })
                .into(),
        });
        groups.push(toggle_group(
            "Quiet stretches",
            ["in full", "folded"],
            self.view.looks.quiet,
            SessionMessage::View(ViewMessage::ToggleQuiet),
        ));
        groups.push(self.lane_options());
        groups.push(toggle_group(
            "Time runs",
            ["right", "down"],
            self.is_vertical(),
            SessionMessage::View(ViewMessage::Turn),
        ));
        groups.push(toggle_group(
            "Causality",
            ["under the pointer", "always shown"],
            self.view.looks.cone,
            SessionMessage::Causality(CausalityMessage::Cone),
        ));
        groups.push(toggle_group(
            "Charts",
            ["hidden", "under the diagram"],
            self.view.looks.charts,
            SessionMessage::View(ViewMessage::ToggleCharts),
        ));
        let (docked, source) = (self.view.looks.code, self.view.looks.source);
        let hide_code = if source {
            SessionMessage::View(ViewMessage::ToggleSource)
        } else {
            SessionMessage::View(ViewMessage::ToggleCode)
        };
        let code = [
            option_view("folded", !docked, hide_code),
            option_view("pseudocode", docked && !source, SessionMessage::View(ViewMessage::ToggleCode)),
            option_view("Rust source", docked && source, SessionMessage::View(ViewMessage::ToggleSource)),
        ];
        groups.push(OptionGroupView { name: "Code", options: code.into() });
        groups.push(toggle_group(
            "Fault script",
            ["hidden", "as tracks"],
            self.view.looks.tracks,
            SessionMessage::View(ViewMessage::ToggleTracks),
        ));
        let theme = |theme: Theme| {
            option_view(
                theme.name(),
                self.view.looks.theme == theme,
                SessionMessage::View(ViewMessage::SetTheme(theme)),
            )
        };
        groups.push(OptionGroupView { name: "Theme", options: Theme::ALL.map(theme).into() });
        if self.run.branches.list().len() > 1 {
            let toggle_abandoned = SessionMessage::Compare(CompareMessage::Ghost);
            groups.push(toggle_group(
                "Replaced future",
                ["hidden", "dotted"],
                self.comparison.abandoned_branch().is_some(),
                toggle_abandoned,
            ));
        }
        if self.recording().plan().processes <= 9 {
            groups.push(self.lenses());
        }
        if self.layers().len() > 1 {
            groups.push(toggle_group(
                "Layers",
                ["all", "the upper one"],
                self.view.looks.folded,
                SessionMessage::View(ViewMessage::ToggleLayers),
            ));
        }
        groups
    }
}

impl Session {
    /// Sets the time axis. Neither the playhead nor the selection moves.
    pub(in crate::session) fn set_axis(&mut self, axis: TimeAxis) {
        // A scroll position on one axis is meaningless on another.
        (self.view.looks.axis, self.diagram.scroll) = (axis, None);
        self.notify(axis.sentence().to_owned());
    }
}

pub(in crate::session) fn option_view(name: &str, chosen: bool, message: SessionMessage) -> OptionView {
    OptionView { name: name.to_owned(), chosen, message }
}

/// A group of two options, off and on, that one message toggles.
pub(in crate::session) fn toggle_group(
    name: &'static str,
    names: [&str; 2],
    is_on: bool,
    message: SessionMessage,
) -> OptionGroupView {
    OptionGroupView {
        name,
        options: vec![option_view(names[0], !is_on, message.clone()), option_view(names[1], is_on, message)],
    }
}

impl Session {
    pub(in crate::session) fn update_view(&mut self, message: ViewMessage) {
        match message {
            ViewMessage::ToggleOptions => self.view.looks.shown = !self.view.looks.shown,
            ViewMessage::ToggleCharts => self.toggle_charts(),
            ViewMessage::ToggleTracks => self.view.looks.tracks = !self.view.looks.tracks,
            ViewMessage::ToggleLayers if self.layers().len() < 2 => {
                self.refuse("This algorithm uses no other one.".to_owned())
            }
            ViewMessage::ToggleLayers => self.view.looks.folded = !self.view.looks.folded,
            ViewMessage::SetAxis(axis) => self.set_axis(axis),
            ViewMessage::NextAxis => self.set_axis(self.view.looks.axis.next()),
            ViewMessage::SetTimestamps(stamp) => self.set_stamp_kind(stamp),
            ViewMessage::NextTimestamps => self.set_stamp_kind(self.view.looks.stamp.next()),
            ViewMessage::ToggleQuiet => self.toggle_quiet_folding(),
            ViewMessage::Unfold(first) => self.unfold(first),
            ViewMessage::Lane(message) => self.update_lanes(message),
            ViewMessage::Turn => self.view.looks.turned = Some(!self.is_vertical()),
            ViewMessage::SetTheme(theme) => self.view.looks.theme = theme,
            ViewMessage::NextTheme => self.view.looks.theme = self.view.looks.theme.next(),
            ViewMessage::ToggleCode => self.toggle_code(false),
            ViewMessage::ToggleSource => self.toggle_code(true),
        }
    }
}
