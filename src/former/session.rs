//! Deprecated names of `session`.

use std::ops::{Deref, DerefMut};

use crate::check::{Symmetry, SymmetryError};
use crate::scene::charts::operations::HistoryScale;
use crate::scene::input::time_scale::{TimeAxis, TimeScale};
use crate::session::{FieldView, GroupView, JudgedHistory, PropertyView, Session, Shown, View, Workspace};

pub use crate::session::FORM_ACTIONS as DEEDS;
pub use crate::session::{
    MAX_DRAFT_ANSWERS as MOST_DRAFTED, MAX_HISTORY_BYTES as LONGEST, MAX_STEP_PX as LARGEST,
    SubmissionView as HandedView,
};

/// Lets `session.workspace.panel` mean `session.view.panel`, and likewise every other field of the view.
#[doc(hidden)]
impl Deref for Workspace {
    type Target = View;

    fn deref(&self) -> &View {
        &self.shown.view
    }
}

#[doc(hidden)]
impl DerefMut for Workspace {
    fn deref_mut(&mut self) -> &mut View {
        &mut self.shown.view
    }
}

/// The workspace of [`Session::landing`], with its run.
#[doc(hidden)]
impl Default for Workspace {
    fn default() -> Workspace {
        Workspace::new(Shown::landing())
    }
}

impl Session {
    #[deprecated(note = "its name is `CheckPanel::symmetry_of`")]
    pub fn symmetry(&self) -> Result<Symmetry, SymmetryError> {
        self.workspace.checks.symmetry_of(self)
    }
}

impl Shown {
    #[deprecated(note = "its name is `property_views`")]
    pub fn lamps(&self) -> Vec<PropertyView> {
        self.property_views()
    }

    #[deprecated(note = "its name is `fault_form_groups`")]
    pub fn deed_groups(&self) -> Vec<GroupView> {
        self.fault_form_groups()
    }

    #[deprecated(note = "its name is `target_field`")]
    pub fn aim_field(&self) -> FieldView {
        self.target_field()
    }

    #[deprecated(note = "its name is `unmet_assumptions`")]
    pub fn shortfalls(&self) -> Vec<String> {
        self.unmet_assumptions()
    }

    #[deprecated(note = "its name is `time_scale`")]
    pub fn ruler(&self) -> TimeScale<'_> {
        self.time_scale()
    }

    #[deprecated(note = "its name is `time_scale_on`")]
    pub fn ruler_on(&self, axis: TimeAxis) -> TimeScale<'_> {
        self.time_scale_on(axis)
    }
}

impl JudgedHistory {
    #[deprecated(note = "its name is `time_scale`")]
    pub fn ruler(&self, width: f32, times: f32) -> HistoryScale {
        self.time_scale(width, times)
    }
}
