//! The command of a release archive, where it is named `orrery`. It has the built page compiled in.
//!
//! It is a crate of its own so that adding the page doesn't compile the app again.

static PAGE: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/page.zip"));

/// The same allocator as in `src/bin/orrery.rs`.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    orrery_site::provide(PAGE);
    orrery::command::main([])
}
