//! Plain text logs whose lines start with a time and a server, such as `001200 VOTE S0 asks for votes`.

use std::collections::{BTreeMap, BTreeSet};

use super::builder::{RecordedError, RunBuilder};
use super::run::{EventDetails, MAX_PROCESSES, RecordedEvent, RecordedRun};
use super::source::sanitise_line;
use super::values::parse_time;
use crate::history::counted;

/// The words that name a server together with a number, as in `S0`, `node-2`, or `Server 3`.
const SERVER_WORDS: [&str; 9] = ["s", "n", "p", "r", "server", "node", "peer", "raft", "replica"];
/// Up to this many words, such as a level or a topic, may stand between the time and the server.
const MAX_WORDS_BEFORE_SERVER: usize = 3;

struct LogLine<'a> {
    number: u32,
    time_text: &'a str,
    /// In microseconds. A bare integer has no known unit, so it gives none.
    time: Option<i64>,
    /// The server's word and its number.
    server: (&'a str, u32),
    text: String,
}

pub(super) fn is_plain_log(text: &str) -> bool {
    parse_lines(text).is_some()
}

/// Reads the text if most of its lines are of this kind.
pub(super) fn read_plain_log(text: &str) -> Option<Result<RecordedRun, RecordedError>> {
    parse_lines(text).map(|(lines, skipped)| build(&lines, &skipped))
}

/// The lines of a log, and the numbers of its other lines.
fn parse_lines(text: &str) -> Option<(Vec<LogLine<'_>>, Vec<u32>)> {
    let mut lines = Vec::new();
    let mut skipped = Vec::new();
    for (number, line) in (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty()) {
        match parse_line(number, line) {
            Some(line) => lines.push(line),
            None => skipped.push(number),
        }
    }

    // If the lines only start with small numbers, those are the processes of a drawing.
    let has_time = lines.iter().any(|line| line.time_text.trim_end_matches(':').len() > 2);
    (has_time && lines.len() > skipped.len().max(1)).then_some((lines, skipped))
}

fn build<'a>(lines: &[LogLine<'a>], skipped: &[u32]) -> Result<RecordedRun, RecordedError> {
    // The lanes are in the order of their names. A bare `[1]` is the server with that number, if only one has it.
    let named: BTreeSet<(&str, u32)> =
        lines.iter().map(|line| line.server).filter(|(word, _)| !word.is_empty()).collect();
    if named.len() > MAX_PROCESSES {
        return Err(RecordedError::ManyProcesses { given: named.len() });
    }
    let server_of = |line: &LogLine<'a>| {
        let (word, number) = line.server;
        let mut namesakes = named.iter().filter(|(_, other)| *other == number);
        match (word, namesakes.next(), namesakes.next()) {
            ("", Some(only), None) => *only,
            ("", ..) => ("S", number),
            _ => line.server,
        }
    };
    let servers: BTreeSet<(&str, u32)> = lines.iter().map(server_of).collect();
    let mut builder = RunBuilder::default();
    let processes: BTreeMap<_, _> = servers
        .into_iter()
        .map(|(word, number)| ((word, number), builder.intern_process(&format!("{word}{number}"))))
        .collect();

    // Times place the lines only if no server's times go backward. Lines with equal times keep their order.
    let mut latest = BTreeMap::new();
    let is_timed =
        lines.iter().all(|line| line.time.is_some() && latest.insert(server_of(line), line.time) <= Some(line.time));
    let mut counts: BTreeMap<i64, i64> = BTreeMap::new();
    for line in lines {
        let time = line.time.filter(|_| is_timed).map(|time| {
            let earlier = counts.entry(time).and_modify(|count| *count += 1).or_default();
            time.saturating_add(*earlier)
        });
        let fields = vec![("logged time".to_owned(), sanitise_line(line.time_text))];
        let process = processes[&server_of(line)];
        builder.add_event(RecordedEvent {
            process,
            words: sanitise_line(&line.text).into(),
            time,
            line: line.number,
            details: Some(Box::new(EventDetails { fields, ..EventDetails::default() })),
            ..RecordedEvent::default()
        });
    }
    if !is_timed {
        builder.keep_written_order();
    }

    let text = "Plain text doesn't say which lines send and receive, so no arrows are drawn. To get arrows, log JSON \
                lines, or record a Raft lab with “orrery record go test”.";
    builder.add_remark(0, None, text.to_owned());
    if let Some(first) = skipped.first() {
        let lines = counted(skipped.len(), "line was", "lines were");
        let text = format!("{lines} skipped, starting with this one, which doesn't begin with a time and a server.");
        builder.add_remark(*first, None, text);
    }
    builder.build()
}

fn parse_line(number: u32, line: &str) -> Option<LogLine<'_>> {
    let (time_text, time, rest) = split_time(line.trim())?;
    let words = rest.split_whitespace().flat_map(|word| word.split_inclusive(']'));
    let words: Vec<&str> = words.take(MAX_WORDS_BEFORE_SERVER + 2).collect();

    // After a word such as “from”, a server is the peer of the one that logs.
    let is_peer_next = |word: &&str| {
        ["from", "to", "for", "->", "-->", "-x", "→", "<-"].iter().any(|known| known.eq_ignore_ascii_case(word))
    };
    let last_start =
        words.iter().position(is_peer_next).unwrap_or(MAX_WORDS_BEFORE_SERVER).min(MAX_WORDS_BEFORE_SERVER);
    let (start, (server, length)) =
        (0..=last_start).find_map(|start| Some((start, server_in(words.get(start..)?)?)))?;

    // The text is the rest of the line without the server's name.
    let offset = |word: &str| word.as_ptr().addr() - rest.as_ptr().addr();
    let last_word = words[start + length - 1];
    let after = rest[offset(last_word) + last_word.len()..].trim_start_matches([':', ' ', '\t']);
    let text = format!("{} {after}", rest[..offset(words[start])].trim());
    Some(LogLine { number, time_text, time, server, text })
}

/// Splits off a date with a time, a time of day, or a number. Returns its text, its value, and the rest of the line.
fn split_time(line: &str) -> Option<(&str, Option<i64>, &str)> {
    let line = line.trim_start_matches(['[', ' ']);
    if !line.starts_with(|letter: char| letter.is_ascii_digit()) {
        return None;
    }
    let parse = |text: &str| parse_time(&text.into());
    let mut ends = line.match_indices([' ', '\t', ']']).map(|(end, _)| end);
    let first_end = ends.next()?;
    let first = line[..first_end].trim_end_matches(':');
    let (end, time) = match ends.next() {
        Some(end) if let Some(time) = parse(&line[..end]).filter(|_| first.contains(['-', '/'])) => (end, Some(time)),
        _ if first.bytes().all(|byte| byte.is_ascii_digit()) => (first_end, None),
        _ => (first_end, Some(parse(first).or_else(|| parse(&format!("1970-01-01 {first}")))?)),
    };
    Some((&line[..end], time, &line[end + 1..]))
}

/// The server that these words begin with, and how many of them name it.
fn server_in<'a>(words: &[&'a str]) -> Option<((&'a str, u32), usize)> {
    let bare = |word: &'a str| word.trim_matches(['[', ']', '(', ')', '{', '}', ':', ',']);
    let is_server_word = |word: &str| SERVER_WORDS.iter().any(|known| known.eq_ignore_ascii_case(word));
    let first = *words.first()?;
    let name = bare(first);
    let word = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    match name[word.len()..].parse() {
        Ok(number) if is_server_word(word.trim_end_matches(['-', '_'])) => Some(((word, number), 1)),
        Ok(number) if word.is_empty() && first.starts_with('[') => Some(((word, number), 1)),
        Err(_) if is_server_word(word) => Some(((word, bare(words.get(1)?).parse().ok()?), 2)),
        _ => None,
    }
}
