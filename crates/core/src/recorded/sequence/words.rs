//! Turns the labels of a sequence diagram into plain text: decodes entities and strips markup.

use crate::recorded::source::sanitise_line;

/// Named HTML entities that diagrams use.
const HTML_ENTITIES: [(&str, char); 18] = [
    ("quot", '"'),
    ("amp", '&'),
    ("apos", '\''),
    ("lt", '<'),
    ("gt", '>'),
    ("nbsp", ' '),
    ("infin", '∞'),
    ("hearts", '♥'),
    ("larr", '←'),
    ("rarr", '→'),
    ("harr", '↔'),
    ("copy", '©'),
    ("times", '×'),
    ("deg", '°'),
    ("euro", '€'),
    ("ne", '≠'),
    ("le", '≤'),
    ("ge", '≥'),
];

/// HTML tags that only style their text.
const STYLE_ELEMENTS: [&str; 14] =
    ["b", "i", "u", "s", "w", "em", "strong", "sub", "sup", "color", "size", "font", "back", "code"];

/// Text on one line, as it is shown.
pub fn plain_text(text: &str) -> String {
    let text = text.replace("\\n", " ");
    let mut out = String::with_capacity(text.len());
    let mut rest = text.as_str();
    while let Some(offset) = rest.find(['<', '#', '&']) {
        out.push_str(&rest[..offset]);
        rest = &rest[offset..];
        if let Some((letter, length)) = parse_entity(rest).or_else(|| parse_tag(rest)) {
            out.extend(letter);
            rest = &rest[length..];
        } else {
            out.push_str(&rest[..1]);
            rest = &rest[1..];
        }
    }
    out.push_str(rest);
    // Several lines become one.
    sanitise_line(&out).split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Parses a tag such as `<br/>` or `<color:red>`. Returns the character that replaces it, if any, and its length in
/// bytes.
fn parse_tag(text: &str) -> Option<(Option<char>, usize)> {
    let inside = text.strip_prefix('<')?;
    let end = inside.find(['>', '<']).filter(|end| inside[*end..].starts_with('>'))?;
    let name =
        inside.trim_start_matches('/').split(|letter: char| !letter.is_alphanumeric()).next().unwrap_or_default();
    let name = name.to_lowercase();
    match name.as_str() {
        "br" => Some((Some(' '), end + 2)),
        name if STYLE_ELEMENTS.contains(&name) => Some((None, end + 2)),
        _ => None,
    }
}

/// Parses an entity such as `#9829;`, `&#9829;`, `&infin;` or `<U+221E>`. Returns its character and its length in
/// bytes.
fn parse_entity(text: &str) -> Option<(Option<char>, usize)> {
    if let Some(code) = text.strip_prefix("<U+").or_else(|| text.strip_prefix("<u+")) {
        let end = code.find('>')?;
        return Some((char::from_u32(u32::from_str_radix(&code[..end], 16).ok()?), end + 4));
    }
    let name = text.trim_start_matches(['&', '#']);
    let prefix_length = text.len() - name.len();
    let end = name.find(';').filter(|end| (1..=2).contains(&prefix_length) && (1..10).contains(end))?;
    let name = &name[..end];
    let by_name = || HTML_ENTITIES.iter().find(|(known, _)| *known == name).map(|(_, letter)| *letter);
    let letter = name.parse().ok().and_then(char::from_u32).or_else(by_name)?;
    Some((Some(letter), prefix_length + end + 1))
}
