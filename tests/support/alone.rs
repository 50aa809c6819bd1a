//! Gives a test a process of its own, for whatever the tests beside it would disturb.

use std::process::Command;

/// Starts the test with this name again, alone, and returns true once it has passed. In that process, returns false.
pub fn has_run_alone(name: &str) -> bool {
    if std::env::var_os("IS_ALONE").is_some() {
        return false;
    }
    let output = Command::new(std::env::current_exe().unwrap()).arg(name).env("IS_ALONE", "1").output().unwrap();
    let report = String::from_utf8_lossy(&output.stdout);
    assert!(report.contains(" 1 passed"), "{report}{}", String::from_utf8_lossy(&output.stderr));
    true
}
