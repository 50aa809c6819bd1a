//! The headless command, which [`orrery::command`] explains.

/// A search makes and frees millions of small values on several threads, which the system's allocator is slow at.
#[cfg(any(all(target_os = "linux", target_env = "gnu"), target_os = "macos", target_env = "msvc"))]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    orrery::command::main([])
}

/// In a browser there is no command line.
#[cfg(target_arch = "wasm32")]
fn main() {}
