//! Writes zip files. The same files always give the same bytes.

use std::fs;
use std::io::{self, Write};
use std::path::Path;

use miniz_oxide::deflate::compress_to_vec;
use rawzip::{CompressionMethod, ZipArchiveWriter};

/// Higher levels take twice as long and save less than one percent.
const COMPRESSION_LEVEL: u8 = 6;

/// A file's path, with slashes between folders, and its contents.
pub type NamedFile = (String, Vec<u8>);

/// All files in a folder and its subfolders, sorted by path.
pub fn files_in(folder: &Path) -> io::Result<Vec<NamedFile>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let (name, path) = (entry.file_name().to_string_lossy().into_owned(), entry.path());
        if path.is_dir() {
            files.extend(files_in(&path)?.into_iter().map(|(inner, bytes)| (format!("{name}/{inner}"), bytes)));
        } else {
            files.push((name, fs::read(&path)?));
        }
    }
    files.sort_by(|left, right| left.0.cmp(&right.0));
    Ok(files)
}

/// A zip file that holds these files.
pub fn zip(files: &[NamedFile]) -> io::Result<Vec<u8>> {
    let mut archive = ZipArchiveWriter::new(Vec::new());
    for (name, bytes) in files {
        let file = archive.new_file(name.as_str()).compression_method(CompressionMethod::DEFLATE);
        let (mut entry, config) = file.unix_permissions(0o644).start().map_err(io::Error::other)?;
        // This writer only measures the size and the checksum of the uncompressed bytes.
        let mut measure = config.wrap(io::sink());
        measure.write_all(bytes)?;
        let (_, descriptor) = measure.finish().map_err(io::Error::other)?;
        entry.write_all(&compress_to_vec(bytes, COMPRESSION_LEVEL))?;
        entry.finish(descriptor).map_err(io::Error::other)?;
    }
    archive.finish().map_err(io::Error::other)
}
