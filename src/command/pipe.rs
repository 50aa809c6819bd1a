//! Output that outlasts its reader, so that `orrery check … | head` still ends with the verdict's exit status.

use std::io::{self, ErrorKind, Write};

/// Writer that discards the rest of the output once the reader has closed the pipe.
pub struct PipeWriter<W>(pub W);

impl<W: Write> Write for PipeWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        match self.0.write(bytes) {
            Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(bytes.len()),
            result => result,
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        match self.0.flush() {
            Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(()),
            result => result,
        }
    }
}
