//! The atlas: the list of all algorithms, in the chapters of the course.
//!
//! The build script writes the list. It takes the chapters from `chapters.json`, where `also` names related algorithms
//! of other chapters, and everything else from the `listing.json` in each algorithm's folder, or from
//! its program and guide.

use orrery_core::internal::ListedProgram;

use super::{CatalogEntry, entry};
use crate::algorithms::*;

macro_rules! programs {
    ($($module:ident = ($card:expr, $text:literal, $takeaway:literal, $next:literal, $former:expr, $view:expr);)*) => {
        /// The entries that are written as programs.
        pub(super) static PROGRAMS: [&ListedProgram; <[&str]>::len(&[$($next),*])] = [$(&programs::$module::PROGRAM),*];

        mod programs {
            $(pub mod $module {
                use orrery_core::internal::ListedProgram;

                use crate::catalog::CatalogEntry;
                use crate::model::*;
                use crate::sim::{PlaygroundSpec, ViewSpec};

                static CARD: Card = $card;
                pub static PROGRAM: ListedProgram =
                    ListedProgram::new(&CARD, $text, $takeaway, $next, $former).with_view($view);
                pub const ENTRY: CatalogEntry = CatalogEntry {
                    card: &CARD,
                    behaviour: |plan| PROGRAM.algorithm(plan),
                    scenarios: || PROGRAM.builtin_scenarios(),
                };
            })*
        }
    };
}

macro_rules! atlas {
    ($($chapter:literal $(also $also:tt)? {
        $($id:literal = $module:ident($entry:expr, $program:expr) [$($names:literal)?] [$($questions:literal)?];)*
    })*) => {
        /// All algorithms.
        pub const ALL: &[CatalogEntry] = &ENTRIES;

        /// This is a static because every crate that uses a constant would compile all the algorithms in it again.
        #[cfg(not(test))]
        static ENTRIES: [CatalogEntry; [$($($id,)*)*].len()] = [$($($entry,)*)*];

        /// Compiling the entries takes minutes, and the unit tests don't use them. `tests/algorithms` tests the real list.
        #[cfg(test)]
        static ENTRIES: [CatalogEntry; 0] = [];

        /// Each function here is a place where the published page is cut. Whatever only that function reaches is
        /// downloaded when it is first called: the algorithm's code, card, and scenarios.
        #[cfg(all(feature = "parts", target_arch = "wasm32"))]
        pub(super) mod split_points {
            use wasm_split_helpers::{SplitLoaderError, wasm_split};

            use super::*;

            /// An entry, and the program behind it if there is one.
            pub type Part = (CatalogEntry, Option<&'static ListedProgram>);

            $($(
                #[wasm_split($module, fallible)]
                fn $module() -> Result<Part, SplitLoaderError> {
                    Ok(($entry, $program))
                }
            )*)*

            pub async fn part_of(id: &str) -> Result<Option<Part>, SplitLoaderError> {
                match id {
                    $($($id => $module().await.map(Some),)*)*
                    _ => Ok(None),
                }
            }
        }

        /// Chapters of a course, each with the ids of its algorithms.
        pub const CHAPTERS: &[(&str, &[&str])] = &[$(($chapter, &[$($id),*])),*];

        /// Chapters, each with the ids of related algorithms from other chapters.
        pub const RELATED_BY_CHAPTER: &[(&str, &[&str])] = &[$($(($chapter, &$also),)?)*];

        /// Other names of algorithms: the id, then names divided by semicolons.
        pub const OTHER_NAMES: &[(&str, &str)] = &[$($($(($id, $names),)?)*)*];

        /// Files of questions, by algorithm. The page fetches them.
        #[cfg(not(target_arch = "wasm32"))]
        pub const QUESTIONS: &[(&str, &str)] =
            &[$($($(($id, include_str!(concat!(env!("CARGO_MANIFEST_DIR"), $questions))),)?)*)*];
    };
}

include!(concat!(env!("OUT_DIR"), "/atlas.rs"));
