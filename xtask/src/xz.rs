//! Compresses the files that visitors wait for with xz. `static/xz.js` decompresses them in the browser.

use crate::TaskResult;
use crate::build::Purpose;
use lzma_rust2::{CheckType, XzOptions, XzWriter};
use std::io::{self, Write};
use std::path::Path;
use std::sync::Mutex;
use std::{fs, thread};

/// How the names of these files begin. The part `everything` isn't among them because it usually loads while the
/// visitor is already stepping through a run.
const PREFIXES: [&str; 10] = [
    "orrery-page-",
    "watch-",
    "figures-",
    "shared-",
    "parser-",
    "interpreter-",
    "common-",
    "algorithm-",
    "drawer-",
    "tools-",
];

/// The browser allocates a dictionary for decompressing. Within these limits, it is about as large as the file.
const MIN_DICTIONARY_BYTES: usize = 4 << 10;
const MAX_DICTIONARY_BYTES: usize = 4 << 20;

pub fn is_compressed(name: &str) -> bool {
    name.ends_with(".wasm") && PREFIXES.iter().any(|prefix| name.starts_with(prefix))
}

/// Writes `NAME.xz` beside each of the files.
pub fn compress_program(dist: &Path, purpose: Purpose) -> TaskResult {
    let entries = [dist.to_owned(), dist.join("parts")].into_iter().flat_map(fs::read_dir).flatten().flatten();
    let paths = entries.filter(|entry| entry.file_name().to_str().is_some_and(is_compressed)).map(|entry| entry.path());
    let waiting = Mutex::new(paths.collect::<Vec<_>>());
    let work = || -> Result<(), String> {
        while let Some(path) = waiting.lock().ok().and_then(|mut paths| paths.pop()) {
            compress_file(&path, purpose)
                .map_err(|error| format!("{} can't be compressed: {error}.", path.display()))?;
        }
        Ok(())
    };
    thread::scope(|scope| {
        let threads = thread::available_parallelism().map_or(1, usize::from);
        let jobs: Vec<_> = (0..threads).map(|_| scope.spawn(work)).collect();
        jobs.into_iter().try_for_each(|job| Ok(job.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))?))
    })
}

fn compress_file(path: &Path, purpose: Purpose) -> io::Result<()> {
    let bytes = fs::read(path)?;
    let mut options = match purpose {
        Purpose::Publication => smallest(),
        Purpose::Tests => XzOptions::with_preset(1),
    };
    options.set_check_sum_type(CheckType::Crc32);
    options.lzma_options.dict_size =
        bytes.len().next_power_of_two().clamp(MIN_DICTIONARY_BYTES, MAX_DICTIONARY_BYTES) as u32;
    // WebAssembly's instructions aren't aligned, so the position of a byte says nothing about its value.
    options.lzma_options.pb = 0;
    // The previous byte says a lot about it, so use as many of its bits as the format allows.
    options.lzma_options.lc = 4;
    let mut writer = XzWriter::new(Vec::new(), options)?;
    writer.write_all(&bytes)?;
    fs::write(path.with_extension("wasm.xz"), writer.finish()?)
}

fn smallest() -> XzOptions {
    let mut options = XzOptions::with_preset(9);
    // A longer search for matches makes the files smaller, and costs the browser nothing.
    options.lzma_options.nice_len = 128;
    options.lzma_options.depth_limit = 512;
    options
}
