//! The page and the command draw a run with the Timeline and the Network picture, and never with a released painter.

use super::code::Code;
use super::paths::{Place, layer_paths, paths_from};
use super::{LIBRARY, Source, in_library, sources};

/// The folders of `scene` that also pass on released modules.
const PARTLY_RELEASED: [&str; 2] = ["charts", "overview"];

/// Whether a path into `scene`, without that name, leads to `former`. Nothing there has a folder or a file in `scene`.
fn is_released(names: &[String]) -> bool {
    match names {
        [folder, file, ..] if PARTLY_RELEASED.contains(&folder.as_str()) => {
            in_library(&format!("scene/{folder}/{file}.rs")).is_none()
        }
        [folder, ..] => in_library(&format!("scene/{folder}")).is_none(),
        [] => false,
    }
}

fn released_paths(Source { path, text }: &Source) -> Vec<String> {
    let code = Code::without_tests(text);
    let mut paths = paths_from(code, "scene");
    if let Some(place) = Place::of(path).filter(|place| place.layer() == "scene") {
        paths = layer_paths(&code.paths, &place);
    }
    let is_painter = |(_, names): &(usize, Vec<String>)| names.len() > 1 && is_released(names);
    paths.into_iter().filter(is_painter).map(|(line, names)| format!("{path}:{line}: {}", names.join("::"))).collect()
}

#[test]
fn only_former_reaches_the_released_painters() {
    let all = sources(&[&LIBRARY[..], &["crates/guides/src"]].concat());
    let is_product = |source: &&Source| !source.path.contains("src/former/") && !source.path.contains("tests");
    let faults: Vec<String> = all.iter().filter(is_product).flat_map(released_paths).collect();
    assert!(faults.is_empty(), "\n{}\n", faults.join("\n"));
    let internal = all.iter().find(|source| source.path == "crates/scene/src/internal.rs").expect("it exists");
    assert!(!internal.text.contains("former"), "a released painter is passed on to the other crates");
}

#[test]
fn a_released_painter_is_found_under_each_of_its_names() {
    let count = |path: &str, text: &str| released_paths(&Source { path: path.to_owned(), text: text.to_owned() }).len();
    for name in
        ["diagram::lanes::draw", "arena::arena", "space_time::space_time", "charts::charts", "overview::minimap"]
    {
        assert_eq!(count("src/ui/app.rs", &format!("use crate::scene::{name};")), 1, "{name}");
    }
    assert_eq!(count("crates/scene/src/scene/run_view/mod.rs", "use super::diagram::lanes;"), 1);
    assert_eq!(count("src/ui/app.rs", "use crate::scene::{charts::lattice::lattice, draw::path::pt};"), 0);
}
