//! Deprecated names of `session`.

use std::ops::{Deref, DerefMut};

use crate::check::{Symmetry, SymmetryError};
use crate::session::{Session, Shown, View, Workspace};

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
