//! Progress of long work, on standard error: one line that is written anew on a terminal, a line now and then
//! elsewhere.

use std::io::{IsTerminal, Write, stderr};
use std::time::{Duration, Instant};

/// Time between two reports on a terminal.
const TERMINAL: Duration = Duration::from_secs(1);
/// Time between two reports in a log.
const ELSEWHERE: Duration = Duration::from_secs(10);

pub struct Progress {
    began: Instant,
    /// Time at which the next line is due.
    next: Duration,
    terminal: bool,
    written: bool,
}

impl Progress {
    pub fn begin() -> Progress {
        let terminal = stderr().is_terminal();
        Progress { began: Instant::now(), next: if terminal { TERMINAL } else { ELSEWHERE }, terminal, written: false }
    }

    pub fn elapsed(&self) -> Duration {
        self.began.elapsed()
    }

    /// Says at once, on a terminal, what is worth knowing before the end.
    pub fn announce(&mut self, news: &str) {
        if self.terminal {
            let _unheard = writeln!(stderr(), "\r{news}\x1b[K");
        }
    }

    /// Says how far it is if a line is due.
    pub fn tell(&mut self, how_far: impl FnOnce() -> String) {
        let elapsed = self.elapsed();
        if elapsed < self.next {
            return;
        }
        let line = format!("orrery: {} s: {}", elapsed.as_secs(), how_far());
        // If nobody listens there, there is nobody to tell.
        let _unheard = if self.terminal { write!(stderr(), "\r{line}\x1b[K") } else { writeln!(stderr(), "{line}") };
        (self.next, self.written) = (elapsed + if self.terminal { TERMINAL } else { ELSEWHERE }, true);
    }
}

/// Removes the line of progress from a terminal.
impl Drop for Progress {
    fn drop(&mut self) {
        if self.terminal && self.written {
            let _unheard = write!(stderr(), "\r\x1b[K");
        }
    }
}
