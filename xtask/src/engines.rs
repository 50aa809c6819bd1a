//! Firefox and WebKit, for the browser tests that have to pass in every engine.

use crate::process::find;
use crate::tools::{geckodriver, install};
use crate::{Failure, TaskResult};
use std::path::PathBuf;

/// Program with the name of the variable by which the tests find it.
type Named = (&'static str, PathBuf);

/// Finds or installs an engine with its driver.
type Engine = fn() -> TaskResult<Vec<Named>>;

/// The programs of each engine that is installed, or can be. Without them its tests are skipped, and that is said.
pub fn programs() -> Vec<Named> {
    let engines: [(&str, Engine); 2] = [("Firefox", firefox), ("WebKit", webkit)];
    let mut found = Vec::new();
    for (name, programs) in engines {
        match programs() {
            Ok(programs) => found.extend(programs),
            Err(Failure(sentence)) => println!("{name} is left out of the browser tests: {sentence}"),
        }
    }
    found
}

fn firefox() -> TaskResult<Vec<Named>> {
    let firefox = program(&["firefox-esr", "firefox"], "firefox-esr")?;
    Ok([[("FIREFOX", firefox), ("GECKODRIVER", geckodriver()?)], screen()?].concat())
}

fn webkit() -> TaskResult<Vec<Named>> {
    let driver = program(&["WebKitWebDriver"], "webkit2gtk-driver")?;
    Ok([("WEBKIT_DRIVER", driver)].into_iter().chain(screen()?).collect())
}

/// A screen for the browser's window, and a keyboard whose keys go through the input method.
fn screen() -> TaskResult<[Named; 2]> {
    Ok([("XVFB", program(&["Xvfb"], "xvfb")?), ("XDOTOOL", program(&["xdotool"], "xdotool")?)])
}

/// The program with one of these names, from Debian's package where it is missing.
fn program(names: &[&str], package: &str) -> TaskResult<PathBuf> {
    let installed = || names.iter().copied().find_map(find);
    if let Some(file) = installed() {
        return Ok(file);
    }
    install(package)?;
    installed().ok_or_else(|| Failure(format!("{package} is installed, but {} is not on the path.", names[0])))
}
