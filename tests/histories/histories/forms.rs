//! One history in every form in which people, Jepsen, Clojure, Python, Go, spreadsheets and Windows save it.

/// A call or an answer: process, type, function, value.
pub type Entry = (u32, &'static str, &'static str, Option<i64>);

/// A register as it should be.
pub const FRESH: [Entry; 8] = [
    (0, "invoke", "write", Some(4)),
    (0, "ok", "write", Some(4)),
    (1, "invoke", "read", None),
    (1, "ok", "read", Some(4)),
    (2, "invoke", "write", Some(5)),
    (2, "ok", "write", Some(5)),
    (1, "invoke", "read", None),
    (1, "ok", "read", Some(5)),
];

/// The last read is of what was replaced before.
pub const STALE: [Entry; 8] = {
    let mut entries = FRESH;
    entries[7].3 = Some(4);
    entries
};

fn value(value: Option<i64>, nothing: &str) -> String {
    value.map_or(nothing.to_owned(), |value| value.to_string())
}

fn edn((process, kind, f, said): &Entry) -> String {
    format!("{{:type :{kind}, :f :{f}, :value {}, :process {process}}}", value(*said, "nil"))
}

fn json((process, kind, f, said): &Entry) -> String {
    format!(r#"{{"process": {process}, "type": "{kind}", "f": "{f}", "value": {}}}"#, value(*said, "null"))
}

fn columns((process, kind, f, said): &Entry) -> String {
    format!("{process}\t:{kind}\t:{f}\t{}", value(*said, "nil"))
}

fn lines(entries: &[Entry], line: impl Fn(&Entry) -> String) -> String {
    entries.iter().map(|entry| line(entry) + "\n").collect()
}

fn list(entries: &[Entry], item: impl Fn(&Entry) -> String) -> String {
    format!("[{}]", entries.iter().map(item).collect::<Vec<_>>().join(",\n "))
}

fn wide(text: &str, unit: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(unit).collect()
}

/// The file, under the name of its form.
pub fn all(entries: &[Entry]) -> Vec<(&'static str, Vec<u8>)> {
    let vector = list(entries, edn);
    let jsonl = lines(entries, json);
    let log = |begin: &str| lines(entries, |entry| format!("{begin}{}", columns(entry)));
    // Names of clients instead of their numbers.
    let named = |text: &str| {
        ["ann", "ben", "cleo"].iter().enumerate().fold(text.to_owned(), |text, (number, name)| {
            text.replace(&format!("process {number}"), &format!("process \"{name}\""))
                .replace(&format!("\"process\": {number}"), &format!("\"process\": \"{name}\""))
        })
    };
    let timed = |shift: fn(u32, usize) -> f64| {
        let of =
            |(place, entry): (usize, &Entry)| edn(entry).replace('}', &format!(", :time {}}}", shift(entry.0, place)));
        entries.iter().enumerate().map(of).collect::<Vec<_>>()
    };
    let by_client = |texts: Vec<String>| {
        let mut both: Vec<(u32, String)> = entries.iter().map(|entry| entry.0).zip(texts).collect();
        both.sort_by_key(|(client, _)| std::cmp::Reverse(*client));
        both.into_iter().map(|(_, text)| text + "\n").collect::<String>()
    };
    let indexed =
        entries.iter().enumerate().map(|(place, entry)| edn(entry).replace('}', &format!(", :index {place}}}")));
    let texts = vec![
        ("EDN in a vector", vector.clone()),
        ("EDN in a list", vector.replace('[', "(").replace(']', ")")),
        ("EDN, a map a line", lines(entries, edn)),
        ("records", lines(entries, |entry| format!("#jepsen.history.Op{}", edn(entry)))),
        ("with a namespace", lines(entries, |entry| format!("#:jepsen{}", edn(entry)))),
        ("EDN with texts as names", vector.replace(":type", "\"type\"").replace(":f ", "\"f\" ")),
        ("discarded forms", format!("#_ #_ 1 {{:a 2}} {}", vector.replace(":value", "#_:old #_(1 [2]) :value"))),
        ("metadata and comments", format!("; saved today\n^{{:test \"a\"}} {vector} ; the end")),
        ("what nobody reads", vector.replacen(
            '}',
            ", :error #object[java.net.SocketException 0x3f1c \"reset\"], :old #<Thing thing@1f [open>, :pattern #\"[a\", \
             :at #inst \"2026-12-18T08:00:00\", :ratio 1/3, :rate 0.25, :big 99999999999999999999N, :char \\], :nan ##NaN, \
             :var #'a/b, :addr n1:2379}",
            3,
        )),
        ("JSON in a list", list(entries, json)),
        ("JSON, an object a line", jsonl.clone()),
        ("JSON with a comma too many", list(entries, json).replace(']', ",\n]")),
        ("JSON with names in capitals, as of Go's fields", jsonl.replace("\"process\"", "\"Process\"").replace("\"f\"", "\"F\"")),
        ("JSON with types in capitals", jsonl.replace("invoke", "INVOKE").replace("ok", "OK").replace("read", "Read")),
        ("JSON with keywords as texts", jsonl.replace(": \"", ": \":").replace("\"type\"", "\":type\"")),
        ("JSON in an object", format!("{{\"model\": \"Register\", \"history\": {}}}", list(entries, json))),
        ("columns of a data frame, whole numbers with a point", lines(entries, |entry| {
            let numbers = json(entry).replace(": 0,", ": 0.0,").replace(": 1,", ": 1.0,").replace(": 2,", ": 2.0,");
            numbers.replace('}', ".0}").replace("null.0", "NaN")
        })),
        ("numbers in quotes", lines(entries, |entry| json(entry).replace(&format!("{},", entry.0), &format!("\"{}\",", entry.0)))),
        ("Python's dictionaries", jsonl.replace('"', "'").replace("null", "None")),
        ("names without quotes, as in JavaScript", jsonl.replace("\"process\"", "process").replace("\"type\"", "type")),
        ("clients with names in JSON", named(&jsonl)),
        ("clients with names in EDN", named(&vector)),
        ("history.txt", log("")),
        ("a log of long ago", log("INFO  jepsen.util - ")),
        ("jepsen.log", format!(
            "2026-12-18 08:00:00,000{{GMT}}\tINFO\t[main] jepsen.core: Relative time begins now\n{}",
            log("2026-12-18 08:00:01,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ")
        )),
        ("jepsen.log today", log("2026-12-18 08:00:01,000{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ")),
        ("the console", log("INFO\t[jepsen worker 0] jepsen.print: ")),
        ("the console of the tutorial", log("INFO [2026-12-18 08:00:01,000] jepsen worker 0 - jepsen.util ")),
        ("a log of containers", log("control-1  | INFO\t[jepsen worker 0] jepsen.print: ")),
        ("a log in colours", log("\u{1b}[32mINFO\u{1b}[0m jepsen.util - \u{1b}[1;34m").replace('\n', "\u{1b}[0m\n")),
        ("a log in which tabs became blanks", log("INFO  jepsen.util - ").replace('\t', "    ")),
        ("a log with an error in each line", log("").replace('\n', "\tjava.net.ConnectException: it's \"refused\" [\n")),
        ("a log as JSON", lines(entries, |entry| {
            let message = columns(entry).replace('\t', "\\t");
            format!("{{\"@timestamp\": \"2026-12-18T08:00:00Z\", \"message\": \"{message}\", \"level\": \"INFO\"}}")
        })),
        ("one client's lines after the other's", by_client(timed(|_, place| place as f64 * 10.0))),
        ("the same in seconds", by_client(timed(|_, place| 1.5 + place as f64 / 8.0))),
        ("the same with dates", {
            let dated = |(place, entry): (usize, &Entry)| edn(entry).replace('}', &format!(", :time #inst \"2026-12-18T08:0{place}:00Z\"}}"));
            by_client(entries.iter().enumerate().map(dated).collect())
        }),
        ("the same by their index", by_client(indexed.collect())),
        ("times a little out of order", timed(|client, place| place as f64 * 10.0 - f64::from(client) * 11.0).concat()),
    ];
    let mut files: Vec<(&'static str, Vec<u8>)> =
        texts.into_iter().map(|(name, text)| (name, text.into_bytes())).collect();
    let marked = format!("\u{feff}{}", vector.replace('\n', "\r\n"));
    files.extend([
        ("a byte-order mark and the line ends of Windows", marked.clone().into_bytes()),
        ("a log with a byte-order mark", format!("\u{feff}{}", log("")).into_bytes()),
        ("the line ends of an old Macintosh", log("").replace('\n', "\r").into_bytes()),
        ("UTF-16 as Windows saves it", wide(&marked, u16::to_le_bytes)),
        ("UTF-16 the other way round", wide(&marked, u16::to_be_bytes)),
    ]);
    files
}
