//! Attaches the packed page to the end of a finished executable, so that the executable needn't be compiled again.
//!
//! The zip file is followed by its length, as 8 bytes in little-endian order, and then by [`MARK`].

use std::io::{self, Read, Seek, SeekFrom, Write};

const MARK: [u8; 8] = *b"ORRERYPG";
const TRAILER_BYTES: u64 = 16;

/// Writes what has to follow an executable for [`attached`] to find `zip` in it.
pub fn attach(zip: &[u8], executable: &mut impl Write) -> io::Result<()> {
    executable.write_all(zip)?;
    executable.write_all(&(zip.len() as u64).to_le_bytes())?;
    executable.write_all(&MARK)
}

/// The zip file at the end of an executable, if it has one.
pub fn attached(executable: &mut (impl Read + Seek)) -> io::Result<Option<Vec<u8>>> {
    let Some(trailer_start) = executable.seek(SeekFrom::End(0))?.checked_sub(TRAILER_BYTES) else { return Ok(None) };
    let (mut length, mut mark) = ([0; 8], [0; 8]);
    executable.seek(SeekFrom::Start(trailer_start))?;
    executable.read_exact(&mut length)?;
    executable.read_exact(&mut mark)?;
    if mark != MARK {
        return Ok(None);
    }
    let length = u64::from_le_bytes(length);
    let start = trailer_start.checked_sub(length).ok_or_else(|| io::Error::other("part of the file is missing"))?;
    let mut zip = Vec::new();
    executable.seek(SeekFrom::Start(start))?;
    executable.take(length).read_to_end(&mut zip)?;
    Ok(Some(zip))
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use super::*;

    #[test]
    fn only_an_attached_page_is_found() {
        let mut executable = b"a program that is longer than the trailer".to_vec();
        assert_eq!(attached(&mut Cursor::new(&executable)).unwrap(), None);
        assert_eq!(attached(&mut Cursor::new(b"short")).unwrap(), None);
        attach(b"the page", &mut executable).unwrap();
        assert_eq!(attached(&mut Cursor::new(&executable)).unwrap().unwrap(), b"the page");
        assert!(attached(&mut Cursor::new(&executable[executable.len() - 18..])).is_err());
    }
}
