//! Tells whose file a path names, from the way that Moodle, Canvas, and Gradescope lay out a download.

use std::collections::BTreeMap;

use super::super::submission::clean_learner_name;

const MOODLE_MARK: &str = "_assignsubmission_";
const GRADESCOPE_PREFIX: &str = "submission_";
const GRADESCOPE_NAMES: &str = "submission_metadata.yml";
/// Shorter numbers are more likely to be part of a name such as `hw_1_2_ann.orr` than to be Canvas's IDs.
const MIN_CANVAS_DIGITS: usize = 4;

/// A student, as a path names them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Owner<'a> {
    /// The beginning of the path, which all of this student's files share.
    pub key: &'a str,
    /// The student's name, or an empty text if the path doesn't have it.
    pub name: &'a str,
}

/// The outermost part of a path that names a student. A teacher's own folder or zip file can have a name like Canvas's,
/// so that pattern is the last resort, and only for files.
pub fn owner_of(path: &str) -> Option<Owner<'_>> {
    let outermost = |read: fn(&str) -> Option<Owner<'_>>| {
        let mut start = 0;
        for part in path.split('/') {
            if let Some(Owner { key, name }) = read(part) {
                return Some(Owner { key: &path[..start + key.len()], name });
            }
            start += part.len() + 1;
        }
        None
    };
    outermost(|part| moodle(part).or_else(|| gradescope(part))).or_else(|| outermost(canvas))
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Reads `Ann Lee_101_assignsubmission_file`, which is a folder or the beginning of a file's name.
fn moodle(part: &str) -> Option<Owner<'_>> {
    let (key, _) = part.split_once(MOODLE_MARK)?;
    let (name, id) = key.rsplit_once('_')?;
    is_number(id).then_some(Owner { key, name })
}

/// Reads `submission_123456`.
fn gradescope(part: &str) -> Option<Owner<'_>> {
    is_number(part.strip_prefix(GRADESCOPE_PREFIX)?).then_some(Owner { key: part, name: "" })
}

/// Reads `leeann_12345_678901_broadcast.orr` or `leeann_LATE_12345_text.html`.
fn canvas(part: &str) -> Option<Owner<'_>> {
    let is_id = |text: &str| is_number(text) && text.len() >= MIN_CANVAS_DIGITS;
    let (name, rest) = part.split_once('_')?;
    let (id, rest) = rest.strip_prefix("LATE_").unwrap_or(rest).split_once('_')?;
    let is_upload = rest.split_once('_').is_some_and(|(upload, _)| is_id(upload));
    let is_canvas = part.contains('.') && is_id(id) && (is_upload || ["text.html", "link.html"].contains(&rest));
    is_canvas.then_some(Owner { key: &part[..part.len() - rest.len()], name })
}

/// Whether this is the file in which Gradescope lists who made each submission. A student's own file never is.
pub fn is_list_of_names(path: &str) -> bool {
    path.rsplit('/').next() == Some(GRADESCOPE_NAMES) && owner_of(path).is_none()
}

/// The names in Gradescope's list, by the path of each submission's folder. Any other file has none.
pub fn listed_names(path: &str, text: &str) -> BTreeMap<String, String> {
    let mut names = BTreeMap::new();
    let Some(folder) = path.strip_suffix(GRADESCOPE_NAMES).filter(|_| is_list_of_names(path)) else { return names };
    let mut submission = None;
    let mut is_in_submitters = false;
    for line in text.lines() {
        // A submission's key begins its line, its fields have two spaces before them, and each submitter has four.
        if !line.starts_with(' ') && !line.is_empty() {
            submission = line.trim_end().strip_suffix(':').and_then(gradescope).map(|owner| owner.key);
        } else if let Some(field) = line.strip_prefix("  :") {
            is_in_submitters = field.starts_with("submitters:");
        }
        let name = line.strip_prefix("  - :name:").or_else(|| line.strip_prefix("    :name:"));
        if let (Some(submission), Some(name), true) = (submission, name, is_in_submitters) {
            let group: &mut String = names.entry(format!("{folder}{submission}")).or_default();
            if !group.is_empty() {
                *group += ", ";
            }
            *group += &clean_learner_name(name.trim().trim_matches(['"', '\'']));
        }
    }
    names
}
