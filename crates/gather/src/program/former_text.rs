//! Reads `rules-N.orr`, the text that a program had up to version N of the rules. Older links and files keep running it.

use crate::{Algorithm, Error, name_of};

/// The start of a comment that says what was corrected.
const CORRECTED: &str = "# Corrected since: ";

/// The fields of a `FormerProgram`.
pub(crate) struct FormerText {
    pub rules: u8,
    pub text: &'static str,
    pub corrections: &'static [&'static str],
}

/// The former texts in a program's folder, oldest first.
pub(super) fn read_all(algorithm: &Algorithm) -> Result<Vec<FormerText>, Error> {
    let mut all = Vec::new();
    for file in algorithm.files.paths_in(&algorithm.folder)? {
        let version = name_of(&file).strip_prefix("rules-").and_then(|rest| rest.strip_suffix(".orr")?.parse().ok());
        let Some(rules) = version else { continue };
        let text: &str = algorithm.files.read(&file)?.unwrap_or_default().leak();
        let corrections: Vec<&str> = text.lines().map_while(|line| line.strip_prefix(CORRECTED)).collect();
        if corrections.is_empty() {
            return Err(Error::new(&file, format!("start this file with \"{CORRECTED}\" and the corrected rule")));
        }

        // These comments are for the catalog, so the program's code is shown and numbered without them.
        let text = text.splitn(corrections.len() + 1, '\n').last().unwrap_or_default();
        all.push(FormerText { rules, text, corrections: corrections.leak() });
    }
    all.sort_by_key(|former| former.rules);
    Ok(all)
}
