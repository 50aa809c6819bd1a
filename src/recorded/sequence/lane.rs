//! Lane of a sequence diagram as a line declares it: the name that arrows use, and the one that is shown.

use super::Dialect;
use super::words::plain_text;

/// Keywords that declare a lane.
pub const LANE_KEYWORDS: [&str; 9] =
    ["participant", "actor", "boundary", "control", "entity", "database", "collections", "queue", "rparticipant"];

/// Declared lane.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lane {
    /// Name by which arrows call it.
    pub alias: String,
    /// Name that is shown.
    pub display_name: String,
    /// Sort key from left to right, if one is declared.
    pub order: Option<i32>,
}

/// Lane of a declaration without its first word: `A as Alice`, `"Alice" as A #red`, `Alice <<server>> order 20`.
pub fn parse_lane(text: &str, dialect: Dialect) -> Lane {
    let mut text = text.trim().to_owned();
    let mut alias = None;
    if let Some((before, after)) = text.split_once("@{") {
        let (configuration, after) = after.rsplit_once('}').unwrap_or((after, ""));
        alias = alias_in(configuration);
        text = format!("{} {}", before.trim(), after.trim());
    }
    let mut order = None;
    if dialect != Dialect::Mermaid {
        (text, order) = without_styles(&text);
    }
    let name = |name: &str| plain_text(unquoted(name));
    let Some((first, second)) = split_alias(&text) else {
        let short = name(&text);
        return Lane {
            display_name: alias.map_or_else(|| short.clone(), |alias| plain_text(&alias)),
            alias: short,
            order,
        };
    };
    // Mermaid has the short name first. In PlantUML it is the one without quotes, or else the second.
    let is_short_first = dialect == Dialect::Mermaid || (second.starts_with('"') && !first.starts_with('"'));
    let (short, long) = if is_short_first { (first, second) } else { (second, first) };
    Lane { alias: name(short), display_name: name(long), order }
}

/// Both names in `A as B`.
pub fn split_alias(text: &str) -> Option<(&str, &str)> {
    let mut at = 0;
    let is_quoted = |at: usize| text[..at].matches('"').count() % 2 == 1;
    while let Some(found) = text[at..].find("as").map(|found| at + found) {
        let (before, after) = (&text[..found], &text[found + 2..]);
        let is_apart = before.ends_with(|letter: char| letter.is_whitespace() || letter == '"')
            && after.starts_with(|letter: char| letter.is_whitespace() || letter == '"');
        if is_apart && !is_quoted(found) && !before.trim().is_empty() && !after.trim().is_empty() {
            return Some((before.trim(), after.trim()));
        }
        at = found + 2;
    }
    None
}

pub fn unquoted(name: &str) -> &str {
    let name = name.trim();
    name.strip_prefix('"').and_then(|name| name.strip_suffix('"')).unwrap_or(name)
}

/// Alias in the configuration of a lane, `"type": "database", "alias": "Store"`.
fn alias_in(configuration: &str) -> Option<String> {
    let (_, after) = configuration.split_once("alias")?;
    let value = after.trim_start_matches(['"', '\'', ' ']).strip_prefix(':')?.trim_start();
    let quote = value.chars().next().filter(|letter| ['"', '\''].contains(letter));
    let alias = match quote {
        Some(quote) => value[1..].split(quote).next(),
        None => value.split(',').next(),
    };
    alias.map(|alias| alias.trim().to_owned()).filter(|alias| !alias.is_empty())
}

/// Strips stereotype, link, colours and order from a declaration. Returns the rest and the order.
fn without_styles(text: &str) -> (String, Option<i32>) {
    let mut rest = text.to_owned();
    for (begin, end) in [("<<", ">>"), ("[[", "]]"), ("[style", "]")] {
        while let Some(from) = rest.find(begin)
            && let Some(length) = rest[from..].find(end)
        {
            rest.replace_range(from..from + length + end.len(), " ");
        }
    }
    let (mut kept, mut order, mut is_order, mut is_quoted) = (Vec::new(), None, false, false);
    for word in rest.split_whitespace() {
        let was_quoted = is_quoted;
        is_quoted ^= word.matches('"').count() % 2 == 1;
        if std::mem::take(&mut is_order)
            && let Ok(position) = word.parse()
        {
            order = Some(position);
            kept.pop();
        } else if was_quoted || !word.starts_with('#') {
            is_order = word == "order" && !kept.is_empty();
            kept.push(word);
        }
    }
    (kept.join(" "), order)
}
