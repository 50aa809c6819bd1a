//! The section `playground:` of the shown algorithm or program.

use std::rc::Rc;

use orrery_atlas::internal::listing;
use orrery_core::internal::PlaygroundSection;

use crate::session::shown::Shown;

impl Shown {
    pub(crate) fn playground_section(&self) -> Rc<PlaygroundSection> {
        self.caches.playground_section.get_or_compute((), || {
            let own_text = self.recording().plan().program.as_ref().map(|program| program.text.as_str());
            let text = own_text.or_else(|| Some(listing(self.run.entry.card.id)?.current_text()));
            PlaygroundSection::read(text.unwrap_or_default())
        })
    }
}
