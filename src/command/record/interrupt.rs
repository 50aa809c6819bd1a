//! Notices Ctrl+C, so that `orrery record` can still report on the tests so far and remove its temporary files.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use signal_hook::consts::{SIGINT, SIGTERM};

use crate::command::memory::owns_process;

pub struct Interrupt(Arc<AtomicBool>);

impl Interrupt {
    /// Leaves the signals alone if the command runs inside another program.
    pub fn listen() -> Interrupt {
        let flag = Arc::new(AtomicBool::new(false));
        if owns_process() {
            for signal in [SIGINT, SIGTERM] {
                // A second signal ends the process at once, which may be stuck because nothing reads its output.
                let _ignored = signal_hook::flag::register_conditional_default(signal, Arc::clone(&flag));

                // If this fails, the first one does.
                let _ignored = signal_hook::flag::register(signal, Arc::clone(&flag));
            }
        }
        Interrupt(flag)
    }

    pub fn has_happened(&self) -> bool {
        self.0.load(Ordering::SeqCst)
    }
}
