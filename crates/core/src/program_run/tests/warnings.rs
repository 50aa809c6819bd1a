//! Warnings about code that silently does nothing.

use crate::program::resolve::parse_definition;
use crate::program::warning::program_warnings;

fn warnings(handlers: &str) -> Vec<String> {
    let text = format!("state: jobs = [], holder = None\n{handlers}\n");
    let program = parse_definition(&text).unwrap_or_else(|errors| panic!("{text}\n{}", errors[0]));
    program_warnings(&program).iter().map(ToString::to_string).collect()
}

#[test]
fn code_that_does_nothing_gets_one_warning() {
    for (handlers, expected) in [
        (
            "on start: hodler = me",
            "line 2, column 11: “hodler” is assigned here but never used; did you mean “holder”?",
        ),
        ("on start:\n  for job in jobs:\n    job[0] += 1", "lost because “job” is a copy"),
        ("def add(items): items.append(1)\non start: add(jobs)", "lost because “items” is a copy"),
        ("on start:\n  first = jobs[0]\n  first.add(1)", "lost because “first” is a copy"),
        ("on start: send M to me\non M: pass", "write “to myself”"),
        ("on start when me == A: pass", "add “language 2”"),
        ("on start: send M to others\non M: pass\non M when holder == me: pass", "the one on line 3 comes first"),
        ("role X:\n  on start: send M to Y\n  on M: pass\nrole Y: pass", "Y has no handler for M"),
        ("when jobs: jobs.pop()", "causes an error unless “jobs” is True or False"),
        (
            "clients see register = 0\nclients see register = 5\non request read: answer 5",
            "“clients see” line overrides",
        ),
        ("on start: send M(1, 2) to others\non M(x, x): holder = x", "hides an earlier one"),
        ("assumes fair-loss links, fifo links\non start: pass", "about links overrides an earlier one"),
        ("on start: pass # note\ralways \"p\": False", "line 2, column 22: some editors start a new line"),
        ("on start: pass\r\r\n# note\u{2028}always \"p\": False", "line 3, column 7: some editors start a new line"),
        ("on M: pass", "M is never sent"),
        ("on start: holder = {1: 2}.keys() <= {3: 4}.keys()", "doesn't test for a subset"),
        (
            "role X:\n  on request go: pass\nrole Y:\n  on request go: pass\non request go: holder = me",
            "every role has its own",
        ),
        ("on start: pass\nobserver: seen = {}\nalways \"p\": len(seen) < 2", "nothing ever changes “seen”"),
        ("on start: pass\nalways \"p\": all({p: p.jobs == [] for p in processes})", "only test the keys"),
        ("on start: pass\ndef clash(): pass\nalways \"p\": not clash()", "“clash” doesn't return a value"),
    ] {
        let found = warnings(handlers);
        assert!(matches!(found.as_slice(), [only] if only.contains(expected)), "{handlers}: {found:?}");
    }
}

#[test]
fn a_changed_copy_that_is_used_gets_no_warning() {
    for handlers in [
        "on start:\n  for job in jobs:\n    job[0] += 1\n    holder = job",
        "on start:\n  seen = {}\n  for job in jobs:\n    if job not in seen:\n      seen.add(job)\n      holder = job",
        "def drain(items):\n  while items != []:\n    holder = items.pop()\non start: drain(jobs)",
        "on start:\n  for _ in range(3): jobs.append(1)",
        "language 2\nwhen jobs: jobs.pop()",
    ] {
        assert_eq!(warnings(handlers), [""; 0], "{handlers}");
    }
}

#[test]
fn a_declaration_that_comes_into_play_gets_no_warning() {
    for handlers in [
        "role X:\n  on request go: pass\nrole Y: pass\non request go: holder = me",
        "on start: pass\nobserver: a = {}, b = 0, c = {}, _spare = 0\nafter every event:\n  a.add(1)\n  b += 1\n  c[1] = 2",
        "on start: pass\nalways \"p\": all({p: p.jobs == [] for p in processes}.values())",
    ] {
        assert_eq!(warnings(handlers), [""; 0], "{handlers}");
    }
}

#[test]
fn a_long_list_of_warnings_says_how_many_it_leaves_out() {
    let found = warnings(&format!("on M: pass\non start:{}", "\n  send M to me".repeat(25)));
    assert_eq!(found.len(), 20);
    assert!(found[19].contains("there are 6 more warnings"), "{found:?}");
}
