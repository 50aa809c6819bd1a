//! Deprecated names of types, functions and constants, by the module that passes them on.

pub mod sim_prelude {
    pub use crate::sim::prelude::Unhashed as Aside;
}
