//! Programs that the person has written, by their names, as the browser keeps them.

use serde::{Deserialize, Serialize};

/// Most programs that are saved. The least recently opened one is dropped first.
const MAX_PROGRAMS: usize = 60;
/// Longest stored text of all programs that is read, in bytes.
const MAX_SAVED_BYTES: usize = 4 << 20;

/// Program with its run and the moment at which it was left, as a link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedProgram {
    pub name: String,
    /// URL fragment of the program and its run.
    pub run: String,
}

/// Saved programs, most recently opened first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavedPrograms {
    pub list: Vec<SavedProgram>,
    /// Number of changes, by which the page knows when to store them.
    pub revision: u32,
    /// Name of the saved program that is open; `None` for an unchanged example or a program from a link.
    pub open_name: Option<String>,
}

impl SavedPrograms {
    /// Reads what the browser has kept. What cannot be read is left out.
    pub fn load_json(&mut self, text: &str) {
        if text.len() <= MAX_SAVED_BYTES {
            self.list = serde_json::from_str(text).unwrap_or_default();
            self.list.truncate(MAX_PROGRAMS);
        }
    }

    pub fn to_json(&self) -> String {
        serde_json::to_string(&self.list).unwrap_or_default()
    }

    /// Saves the open program under `name`, replacing its earlier entry. A name that is taken gets a number.
    pub fn save(&mut self, name: &str, run: String) {
        let old_name = self.open_name.take();
        self.list.retain(|saved| Some(&saved.name) != old_name.as_ref());
        let is_free = |name: &str| self.list.iter().all(|saved| saved.name != name);
        let numbered = |number: usize| if number == 1 { name.to_owned() } else { format!("{name} {number}") };
        // A name that already has a number keeps it.
        let unchanged_name = old_name
            .filter(|old_name| old_name.rsplit_once(' ').is_some_and(|(base, _)| base == name) && is_free(old_name));
        let free_name = (1..=MAX_PROGRAMS + 1).map(numbered).find(|name| is_free(name));
        let name = unchanged_name.or(free_name).unwrap_or_else(|| name.to_owned());
        self.list.insert(0, SavedProgram { name: name.clone(), run });
        self.list.truncate(MAX_PROGRAMS);
        (self.open_name, self.revision) = (Some(name), self.revision + 1);
    }

    /// Takes a program out.
    pub fn remove(&mut self, index: usize) -> Option<SavedProgram> {
        let removed = (index < self.list.len()).then(|| self.list.remove(index))?;
        self.open_name = self.open_name.take().filter(|open| *open != removed.name);
        self.revision += 1;
        Some(removed)
    }

    pub fn restore(&mut self, index: usize, program: SavedProgram) {
        self.list.insert(index.min(self.list.len()), program);
        self.revision += 1;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn programs_are_kept_by_their_names() {
        let mut saved = SavedPrograms::default();
        let names = |saved: &SavedPrograms| saved.list.iter().map(|saved| saved.name.clone()).collect::<Vec<_>>();
        saved.save("Lock", "#1".to_owned());
        saved.save("Lock", "#2".to_owned());
        assert_eq!((names(&saved), &*saved.list[0].run), (vec!["Lock".to_owned()], "#2"));
        saved.open_name = None;
        saved.save("Lock", "#3".to_owned());
        saved.save("Lock", "#4".to_owned());
        assert_eq!(names(&saved), ["Lock 2", "Lock"]);
        saved.save("Vote", "#5".to_owned());
        assert_eq!(names(&saved), ["Vote", "Lock"]);
        let mut other = SavedPrograms::default();
        other.load_json(&saved.to_json());
        assert_eq!(other.list, saved.list);
        other.load_json("[{\"name\": 7}]");
        assert!(other.list.is_empty());
        let removed = saved.remove(1).unwrap();
        assert_eq!((removed.name.as_str(), saved.open_name.as_deref()), ("Lock", Some("Vote")));
        saved.restore(1, removed);
        assert_eq!(names(&saved), ["Vote", "Lock"]);
        assert_eq!(saved.remove(9), None);
    }
}
