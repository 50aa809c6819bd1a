//! The lanes of the diagram: hidden and shown again, moved, grouped by who can reach whom.

use crate::model::ProcessId;
use crate::scene::input::groups::group_numbers;
use crate::scene::input::lane_order::LaneOrder;
use crate::scene::input::scene_input::Selection;
use crate::session::ViewMessage;
use crate::session::message::SessionMessage;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::view::options::{OptionGroupView, OptionView};

/// Messages to the lanes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaneMessage {
    /// Hides the lane of the selected process.
    Hide,
    ShowAll,
    /// Moves the lane of the selected process forward by this number of lanes, or back when negative.
    Move(i32),
    /// Moves the lane of a process forward by this number of lanes, or back when negative.
    Drag(ProcessId, i32),
    /// Puts processes that can reach each other next to each other, or all back in the usual order.
    Group,
}

impl Shown {
    /// Lane order grouped by the partition at the playhead; if there is none, by that after the last link cut before
    /// it.
    fn lanes_by_partition(&self) -> Option<LaneOrder> {
        use crate::sim::EventKind::Cut;
        let recording = self.recording();
        let interesting = recording.interesting();
        let past_count = interesting.partition_point(|event| *event <= self.playback.event);
        let cut = |event: &&u32| recording.row(**event).is_some_and(|row| row.kind == Cut);
        let cut = interesting[..past_count].iter().rev().find(cut).copied();
        let groups = [Some(self.playback.event), cut]
            .into_iter()
            .flatten()
            .map(|event| group_numbers(&recording.world_at(event)));
        let groups = groups.into_iter().find(|groups| !groups.is_empty())?;
        let group_of = |process: ProcessId| groups.get(process.index()).copied().unwrap_or(0);
        Some(self.view.looks.lanes.grouped(group_of, recording.plan().processes))
    }

    /// View options that show, hide, move and group lanes.
    pub(in crate::session) fn lane_options(&self) -> OptionGroupView {
        let is_default_order = self.view.looks.lanes.is_usual();
        let option = |name: &str, chosen, lane_message| OptionView {
            name: name.to_owned(),
            chosen,
            message: SessionMessage::View(ViewMessage::Lane(lane_message)),
        };
        let options = vec![
            option("all", is_default_order, LaneMessage::ShowAll),
            option("hide", false, LaneMessage::Hide),
            option("↑", false, LaneMessage::Move(-1)),
            option("↓", false, LaneMessage::Move(1)),
            option("group", false, LaneMessage::Group),
        ];
        OptionGroupView { name: "Lanes", options }
    }
}

impl Session {
    /// Arranges the lanes. The playhead and the selection stay.
    pub(in crate::session) fn update_lanes(&mut self, message: LaneMessage) {
        let process_count = self.recording().plan().processes;
        let order = &self.view.looks.lanes;
        let (next, notice) = match message {
            LaneMessage::ShowAll => (order.whole(process_count), "All lanes are shown.".to_owned()),
            LaneMessage::Drag(process, by) => (order.moved(process, by, process_count), String::new()),
            LaneMessage::Group => match self.lanes_by_partition() {
                Some(next) if next == *order => (LaneOrder::default(), "Lanes stand in the usual order.".to_owned()),
                Some(next) => (next, "Processes that can reach each other stand together.".to_owned()),
                None => return self.refuse("No link is cut here, so there are no groups.".to_owned()),
            },
            LaneMessage::Hide | LaneMessage::Move(_) => {
                let Selection::Process(process) = self.selection.selection else {
                    return self.refuse("Select a process first: its lane is the one that this changes.".to_owned());
                };
                match message {
                    LaneMessage::Move(_) if order.hides(process) => {
                        return self.refuse(format!("The lane of {process} is hidden. Show all lanes first."));
                    }
                    LaneMessage::Move(by) => (order.moved(process, by, process_count), String::new()),
                    _ if order.lanes(process_count).len() < 2 => return self.refuse("The last lane stays.".to_owned()),
                    _ => {
                        let text = format!("{process} is hidden. A dashed arrow stands for messages through it.");
                        (order.without(process, process_count), text)
                    }
                }
            }
        };
        self.view.looks.lanes = next;
        if !notice.is_empty() {
            self.notify(notice);
        }
    }
}
