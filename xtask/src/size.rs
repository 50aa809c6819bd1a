//! Size of the first download, and its budget.

use crate::process::cannot_start;
use crate::{TaskResult, root};
use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

/// Budget of the first download, in bytes after gzip. It does not grow with the atlas: what the first picture does not
/// need belongs to the tools, which follow after it (`src/ui/tools.rs`).
const BUDGET: u64 = 720_000;

/// Prefix of the name of the file with all texts.
const TEXTS: &str = "texts-";

struct Row {
    file: String,
    raw: u64,
    gzip: u64,
}

/// Prints the sizes of the built page and fails above the budget.
pub fn check() -> TaskResult {
    let dist = root().join("dist");
    let first = first_files(&dist)?;
    let names = names_in(&dist)?.into_iter();
    let later: Vec<String> = names.filter(|name| name.ends_with(".wasm") && !first.contains(name)).collect();
    if later.is_empty() {
        return Err("the program is not cut into parts; the hook in Trunk.toml does that.".into());
    }
    let needed = table("downloaded first (bytes)", &dist, first)?;
    let texts = names_in(&dist)?.into_iter().filter(|name| name.starts_with(TEXTS));
    table("after the first picture", &dist, later.into_iter().chain(texts).collect())?;
    if needed > BUDGET {
        return Err(format!("the page needs {needed} bytes compressed, more than the {BUDGET} that it may.").into());
    }
    println!("\nThe first download has {} % of its budget of {BUDGET} bytes.", needed * 100 / BUDGET);
    Ok(())
}

fn names_in(folder: &Path) -> TaskResult<Vec<String>> {
    let listed = fs::read_dir(folder).map_err(|error| format!("{} cannot be read: {error}.", folder.display()))?;
    Ok(listed.filter_map(|entry| entry.ok()?.file_name().into_string().ok()).collect())
}

/// Prints the size of each file. Returns that of all, compressed.
fn table(title: &str, dist: &Path, files: Vec<String>) -> TaskResult<u64> {
    let mut rows = Vec::new();
    for file in files {
        let path = dist.join(&file);
        let raw = path.metadata().map_err(|error| format!("{} cannot be read: {error}.", path.display()))?.len();
        // Fonts and pictures are compressed already; no server does it twice.
        let gzip = if file.ends_with(".woff2") { raw } else { gzip(&path)? };
        rows.push(Row { file, raw, gzip });
    }
    let (raw, gzip) = rows.iter().fold((0, 0), |(raw, gzip), row| (raw + row.raw, gzip + row.gzip));
    rows.push(Row { file: "together".to_owned(), raw, gzip });
    println!("\n{title:<52} {:>12} {:>12}", "raw", "gzip");
    for Row { file, raw, gzip } in &rows {
        println!("{file:<52} {raw:>12} {gzip:>12}");
    }
    Ok(gzip)
}

/// The page, the files it names, and the files that its styles and scripts name, each once.
fn first_files(dist: &Path) -> TaskResult<Vec<String>> {
    let read = |name: &str| {
        let path = dist.join(name);
        fs::read_to_string(&path).map_err(|error| format!("{} cannot be read: {error}.", path.display()))
    };
    let mut files = vec!["index.html".to_owned()];
    // The texts are fetched when the page is idle, the tools after the first picture.
    let named: Vec<String> = quoted(&read("index.html")?)
        .into_iter()
        .filter(|name| !name.starts_with(TEXTS) && !name.starts_with("tools-"))
        .collect();
    let styles: Vec<String> = named.iter().filter(|name| name.ends_with(".css")).cloned().collect();
    let mut all = named;
    for style in styles {
        // A font for a range of characters is loaded when one of them stands in the page; the page itself has none.
        let first = |rule: &&str| !rule.contains("unicode-range");
        all.extend(read(&style)?.split('}').filter(first).flat_map(quoted));
    }
    let scripts: Vec<String> =
        all.iter().filter(|name| name.ends_with(".js") && dist.join(name).is_file()).cloned().collect();
    for script in scripts {
        // What a script loads when it needs it is no script.
        all.extend(
            quoted(&read(&script)?).into_iter().filter(|name| name.ends_with(".js") && name.starts_with("parts-")),
        );
    }
    for name in all {
        if !files.contains(&name) && dist.join(&name).is_file() {
            files.push(name);
        }
    }
    Ok(files)
}

/// Every quoted text, without a leading `./` or `/`. The caller keeps those that name a file.
fn quoted(text: &str) -> Vec<String> {
    let clean = |piece: &str| piece.trim_start_matches("./").trim_start_matches('/').to_owned();
    let between_quotes = text.split('"').skip(1).step_by(2);
    // Shortened styles write `url(name)` without quotes.
    let in_urls =
        text.split("url(").skip(1).filter_map(|rest| rest.split(')').next()).filter(|name| !name.starts_with('"'));
    between_quotes.chain(in_urls).map(clean).filter(|piece| !piece.is_empty()).collect()
}

fn gzip(file: &Path) -> TaskResult<u64> {
    // Node is there anyway, wherever the page is built; the standard library cannot compress.
    const SCRIPT: &str = "const{readFileSync}=require('fs'),{gzipSync}=require('zlib');\
                          console.log(gzipSync(readFileSync(process.argv[1]),{level:9}).length)";
    let mut node = Command::new("node");
    node.args(["-e", SCRIPT]).arg(file).stderr(Stdio::inherit());
    let output = node.output().map_err(|error| cannot_start(&node, &error))?;
    let length = String::from_utf8_lossy(&output.stdout).trim().parse();
    length.map_err(|_| format!("the compressed size of {} could not be found.", file.display()).into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_are_found_between_quotes() {
        let html = r#"<script src="./boot-1.js" type="module"></script><link href="/app.css" rel="stylesheet">"#;
        assert_eq!(quoted(html), ["boot-1.js", "module", "app.css", "stylesheet"]);
        assert_eq!(quoted(r#"src: url("fonts/a.woff2") format("woff2");"#), ["fonts/a.woff2", "woff2"]);
    }
}
