//! Deprecated names of methods, each of which calls the method by its name of today.

#[cfg(target_arch = "wasm32")]
mod canvas;
mod scene;
