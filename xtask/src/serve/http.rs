//! Serves the page's folder on this machine, and tells open pages when a build has ended.

use std::fs::{self, File};
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use serde_json::json;
use tiny_http::{Header, Request, Response, ResponseBox, Server};

use crate::TaskResult;

/// What `index.html` has in the place where a development server says how to listen for changes.
const RELOAD_PLACEHOLDER: &str = "{{__TRUNK_WS_BASE__}}";

/// `static/reload.js` asks for this address, followed by the number of the last build that it knows.
const NEXT_BUILD: &str = "next-build?after=";

/// How long that request is kept waiting. Then it gets the same build as before, and the page asks again.
const LONGEST_WAIT: Duration = Duration::from_secs(60);

struct Builds {
    latest: u128,
    last_successful: u128,
    failure: Option<String>,
}

pub struct Site {
    folder: PathBuf,
    builds: Mutex<Builds>,
    build_ended: Condvar,
}

impl Site {
    /// Starts to answer requests in the background.
    pub fn start(folder: PathBuf, port: u16) -> TaskResult<Arc<Site>> {
        let server = Server::http((Ipv4Addr::LOCALHOST, port))
            .map_err(|error| format!("port {port} cannot be used ({error}); choose another `--port`."))?;
        // Counting from the current time makes a page reload that was left open by an earlier server.
        let first = milliseconds(SystemTime::now());
        let builds = Mutex::new(Builds { latest: first, last_successful: first, failure: None });
        let site = Arc::new(Site { folder, builds, build_ended: Condvar::new() });
        let shared = site.clone();
        thread::spawn(move || {
            for request in server.incoming_requests() {
                let site = shared.clone();
                thread::spawn(move || {
                    let response = site.answer(&request);
                    // The browser may have left in the meantime.
                    let _ = request.respond(response.with_header(header("Cache-Control", "no-cache")));
                });
            }
        });
        Ok(site)
    }

    /// Makes open pages reload, or show why the build failed.
    pub fn announce(&self, failure: Option<String>) {
        let mut builds = self.builds();
        builds.latest += 1;
        if failure.is_none() {
            builds.last_successful = builds.latest;
        }
        builds.failure = failure;
        self.build_ended.notify_all();
    }

    fn builds(&self) -> MutexGuard<'_, Builds> {
        self.builds.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn answer(&self, request: &Request) -> ResponseBox {
        let address = request.url().trim_start_matches('/');
        if let Some(known) = address.strip_prefix(NEXT_BUILD) {
            return self.next_build(known);
        }
        let response = file_in(&self.folder, address)
            .and_then(|file| if file.ends_with("index.html") { self.page(&file) } else { cached_file(&file, request) });
        response.unwrap_or_else(|| Response::empty(404).boxed())
    }

    fn next_build(&self, known: &str) -> ResponseBox {
        let is_known = |builds: &mut Builds| builds.latest.to_string() == known;
        let waited = self.build_ended.wait_timeout_while(self.builds(), LONGEST_WAIT, is_known);
        let (builds, _) = waited.unwrap_or_else(PoisonError::into_inner);
        let answer = json!({ "build": builds.latest.to_string(), "failure": builds.failure });
        Response::from_string(answer.to_string()).boxed()
    }

    fn page(&self, file: &Path) -> Option<ResponseBox> {
        let build = format!("build:{}", self.builds().last_successful);
        let text = fs::read_to_string(file).ok()?.replace(RELOAD_PLACEHOLDER, &build);
        Some(Response::from_data(text).with_header(content_type(file)).boxed())
    }
}

/// The file that an address names, unless the address leads out of the folder.
fn file_in(folder: &Path, address: &str) -> Option<PathBuf> {
    let path = address.split('?').next()?;
    let is_plain = |name: &str| name != ".." && !name.contains(['\\', ':']);
    let file = path.split('/').try_fold(folder.to_owned(), |file, name| is_plain(name).then(|| file.join(name)))?;
    Some(if file.is_dir() { file.join("index.html") } else { file })
}

/// A file, or the answer that the browser's copy is still right. That saves sending the program after a text edit.
fn cached_file(path: &Path, request: &Request) -> Option<ResponseBox> {
    let file = File::open(path).ok()?;
    let metadata = file.metadata().ok()?;
    let tag = format!("\"{}-{}\"", milliseconds(metadata.modified().ok()?), metadata.len());
    if request.headers().iter().any(|header| header.field.equiv("If-None-Match") && header.value == tag.as_str()) {
        return Some(Response::empty(304).boxed());
    }
    let response = Response::from_file(file).with_chunked_threshold(usize::MAX);
    Some(response.with_header(content_type(path)).with_header(header("ETag", &tag)).boxed())
}

fn content_type(file: &Path) -> Header {
    let name = match file.extension().and_then(|extension| extension.to_str()) {
        Some("css") => "text/css",
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript",
        Some("json") => "application/json",
        Some("svg") => "image/svg+xml",
        Some("wasm") => "application/wasm",
        Some("woff2") => "font/woff2",
        _ => "text/plain; charset=utf-8",
    };
    header("Content-Type", name)
}

fn header(name: &str, value: &str) -> Header {
    Header::from_bytes(name, value).expect("our headers are ASCII")
}

fn milliseconds(time: SystemTime) -> u128 {
    time.duration_since(UNIX_EPOCH).unwrap_or_default().as_millis()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_names_a_file_inside_the_folder_or_none() {
        let folder = std::env::temp_dir();
        assert_eq!(file_in(&folder, "?view=simple"), Some(folder.join("index.html")));
        assert_eq!(file_in(&folder, "fonts/a.woff2?x=../y"), Some(folder.join("fonts/a.woff2")));
        for address in ["../secret", "fonts/../../secret", "..\\secret", "C:/secret"] {
            assert_eq!(file_in(&folder, address), None, "{address}");
        }
    }
}
