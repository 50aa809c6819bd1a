//! Finds the parts of a `scenario` section in the source text. Its body is written like a fault script, so the lexer
//! must leave it alone.

/// The first line of a scenario, split into its parts.
pub struct ScenarioHeader<'a> {
    pub id: &'a str,
    /// The byte offset of the id.
    pub id_start: usize,
    /// The byte offset of the title's opening quote.
    pub title_start: usize,
    /// The byte offset just past the colon, or the length of the line if there is none.
    pub body_start: usize,
}

/// Splits a line such as `scenario id "title" without rule: script`. Returns `None` for any other line.
pub fn scenario_header(line: &str) -> Option<ScenarioHeader<'_>> {
    let after_keyword = line.strip_prefix("scenario").filter(|rest| rest.starts_with(char::is_whitespace))?;
    let id_start = line.len() - after_keyword.trim_start().len();
    let title_start = line.find('"')?;
    let title_end = title_start + 1 + line[title_start + 1..].find('"')?;
    let body_start = line[title_end..].find(':').map_or(line.len(), |colon| title_end + colon + 1);
    Some(ScenarioHeader { id: line[id_start..title_start].trim_end(), id_start, title_start, body_start })
}

/// Whether this line still belongs to the scenario above it.
pub fn continues_scenario(line: &str) -> bool {
    line.is_empty() || line.starts_with(char::is_whitespace) || line.starts_with('#')
}

/// The body of the scenario whose header is on this line, with the number of each line.
pub fn scenario_body(source_lines: &[&str], header_line: u16) -> Vec<(u16, String)> {
    let mut lines = (1..).zip(source_lines.iter().copied()).skip_while(|(number, _)| *number < header_line);
    let inline = lines.next().and_then(|(number, line)| Some((number, &line[scenario_header(line)?.body_start..])));
    let body = inline.into_iter().chain(lines.take_while(|(_, line)| continues_scenario(line)));
    let body = body.map(|(number, line)| (number, with_plain_spaces(line.trim())));
    body.filter(|(_, line)| !line.is_empty() && !line.starts_with('#')).collect()
}

/// Turns non-breaking and other unusual spaces into plain ones, except in strings.
fn with_plain_spaces(line: &str) -> String {
    let mut is_quoted = false;
    let plain = |character: char| {
        is_quoted ^= character == '"';
        if character.is_whitespace() && !character.is_ascii() && !is_quoted { ' ' } else { character }
    };
    line.chars().map(plain).collect()
}
