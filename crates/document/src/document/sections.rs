//! Named sections, the part of a file or link in which the format grows from version 4 on.
//!
//! Earlier releases refuse an unknown field without saying why, so a new kind of content gets a section of its
//! own. A reader that doesn't know a section refuses the document and names the section, because a run that opened
//! without it would not be the run that was shared. That is why a new section doesn't need a new format version.

use std::collections::BTreeMap;

use crate::sim::directive::Directive;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

use super::document::DocumentBranch;
use super::error::{DocumentError, excerpt};
use crate::sim::{Action, Plan};

/// The sections of a document.
#[derive(Default, Serialize, Deserialize)]
#[serde(from = "BTreeMap<String, IgnoredAny>")]
pub(super) struct Sections {
    /// Whether a link is changed or requests are automatic. Those directives are saved as requests, which a reader
    /// that doesn't know them would skip.
    #[serde(skip_serializing_if = "is_false")]
    directives: bool,
    /// Whether a request of the script is redirected, which is saved in the same way.
    #[serde(skip_serializing_if = "is_false")]
    redirections: bool,
    /// The name of the first section that this release doesn't know.
    #[serde(skip)]
    unknown: Option<String>,
}

fn is_false(value: &bool) -> bool {
    !value
}

impl From<BTreeMap<String, IgnoredAny>> for Sections {
    fn from(sections: BTreeMap<String, IgnoredAny>) -> Sections {
        let unknown = sections.keys().find(|name| !["directives", "redirections"].contains(&name.as_str())).cloned();
        let directives = sections.contains_key("directives");
        Sections { directives, redirections: sections.contains_key("redirections"), unknown }
    }
}

impl Sections {
    /// The sections that a document with this content needs.
    pub(super) fn of(plan: &Plan, branches: &[DocumentBranch]) -> Sections {
        let needs_section = |action: &Action| {
            matches!(action, Action::Directive(Directive::Link { .. } | Directive::AutomaticRequests { .. }))
        };
        let in_branch = |branch: &DocumentBranch| {
            branch.decisions.iter().any(|decision| needs_section(&decision.action))
                || branch.script.iter().flatten().any(|entry| needs_section(&entry.act))
        };
        let directives = plan.script.iter().any(|entry| needs_section(&entry.act)) || branches.iter().any(in_branch);
        let mut decisions = branches.iter().flat_map(|branch| &branch.decisions);
        let redirections = decisions.any(|it| matches!(it.action, Action::Directive(Directive::Redirect { .. })));
        Sections { directives, redirections, unknown: None }
    }

    /// Whether there is nothing to write.
    pub(super) fn is_empty(&self) -> bool {
        !self.directives && !self.redirections
    }

    /// Refuses a document that has a section from a later release. `what` is "file" or "link".
    pub(super) fn validate(&self, what: &'static str) -> Result<(), DocumentError> {
        let Some(name) = &self.unknown else { return Ok(()) };
        let problem = format!(
            "its “{}” section requires a newer version of Orrery; reload the page or update Orrery",
            excerpt(name)
        );
        Err(DocumentError::Json { what, problem })
    }
}
