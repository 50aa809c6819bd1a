//! Groups the remarks about a record by kind, so that many remarks of one kind can't hide a remark of another.

use std::collections::{BTreeMap, BTreeSet};

use super::run::{RecordedRun, Remark};

/// Number of remarks about whole files that are shown separately, even if they are of one kind.
const MAX_SEPARATE_FILE_REMARKS: usize = 5;

/// Remarks that say the same thing about different places.
pub struct RemarkKind<'a> {
    pub first: &'a Remark,
    pub others: Vec<&'a Remark>,
}

/// The remarks of these runs by kind, in the order in which the kinds first occur.
///
/// [`Remark`] is a released type that can't gain a field, so the kind is taken from its wording.
pub fn remark_kinds<'a>(runs: impl IntoIterator<Item = &'a RecordedRun>) -> Vec<RemarkKind<'a>> {
    let mut kinds: Vec<RemarkKind<'a>> = Vec::new();
    let mut kinds_by_wording: BTreeMap<(bool, Vec<&str>), Vec<usize>> = BTreeMap::new();
    for run in runs {
        let names: BTreeSet<&str> = run.processes.iter().flat_map(|process| words(&process.name)).collect();
        for remark in &run.remarks {
            let is_about_file = remark.line == 0 && remark.event.is_none();
            let similar = kinds_by_wording.entry((is_about_file, wording(&remark.text, &names))).or_default();
            let is_full = !is_about_file || similar.len() == MAX_SEPARATE_FILE_REMARKS;
            let same = similar.iter().find(|kind| kinds[**kind].first.text == remark.text);
            match same.or(similar.last().filter(|_| is_full)) {
                Some(&kind) => kinds[kind].others.push(remark),
                None => {
                    similar.push(kinds.len());
                    kinds.push(RemarkKind { first: remark, others: Vec::new() });
                }
            }
        }
    }
    kinds
}

/// The words of a remark, without those that vary from place to place: quotations, numbers, units, and names.
fn wording<'a>(text: &'a str, names: &BTreeSet<&str>) -> Vec<&'a str> {
    let unquoted = text.split('“').map(|part| part.rsplit('”').next().unwrap_or(part));
    let varies =
        |word: &str| word.contains(char::is_numeric) || ["µs", "ms", "s"].contains(&word) || names.contains(word);
    unquoted.flat_map(words).filter(|word| !varies(word)).collect()
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty())
}
