//! Lists of the cases that a test lets fail, each with its reason.

pub fn is_exempt(exemptions: &[(&str, &str)], case: &str) -> bool {
    exemptions.iter().any(|(exempt, _)| *exempt == case)
}

/// Asserts that exactly the exempt cases fail. Each failure is a case and a description of what went wrong.
#[track_caller]
pub fn assert_only_exempt_fail(exemptions: &[(&str, &str)], failures: impl IntoIterator<Item = (String, String)>) {
    let (exempt, others): (Vec<_>, Vec<_>) = failures.into_iter().partition(|(case, _)| is_exempt(exemptions, case));
    let mut faults: Vec<String> = others.iter().map(|(case, what)| format!("{case}: {what}")).collect();
    for (case, reason) in exemptions {
        if exempt.iter().all(|(failed, _)| failed != case) {
            faults.push(format!("{case} no longer needs its exemption, so remove it"));
        } else if reason.is_empty() {
            faults.push(format!("{case} is exempt without a reason"));
        }
    }
    assert!(faults.is_empty(), "\n{}\n", faults.join("\n"));
}
