//! Prerequisites, folded parts, and the further sections of a core guide.

use crate::library::{Library, Page};
use crate::tests::{GUIDE, LIBRARY, assert_refused, html, page, written};
use crate::text::article;

#[test]
fn proofs_solutions_and_pseudocode_unfold() {
    let article = written(&GUIDE.replace("Use it often.", "[Why](#proof-one-leader)\n\n```text\n:::\n```\n"));
    assert_eq!(article.mistakes, []);
    assert_eq!(article.word_count.folded, 17);
    assert!(article.read_first.contains("href=\"../../guides/chapters/consensus/\""));
    let html = html(&article).replace('\n', "");
    for expected in [
        "<details class=\"fold proof\" id=\"proof-one-leader\"><summary>",
        "overlap.</li></ol></div></details>",
        "id=\"solution-calculate\"><summary>Solution</summary><div><p>It takes 12 messages.</p></div></details>",
        "<b>upon </b>election deadline:",
        "<pre>:::</pre>",
    ] {
        assert!(html.contains(expected), "{expected}");
    }
}

#[test]
fn a_folded_part_must_be_known_closed_and_in_its_place() {
    let edits = [
        ("Servers crash.", ":::hint\nLook.\n:::", "unknown block type"),
        ("Use it often.", ":::proof Use\nIt helps.\n:::", "move this proof"),
        ("Elections are rare.", ":::solution\nRare.", "isn't closed"),
        (":::proof One leader", ":::  ", "doesn't close anything"),
        ("It takes 12 messages.", "A **dozen**.", "a solution can't define a term"),
        // The exception for numbers ends with the section that has it.
        ("Compare it", "After 3 messages, compare it", "is hard-coded"),
    ];
    assert_refused(&edits, |new| new);
}

#[test]
fn a_core_guide_needs_its_proof_and_exercises() {
    let long = "word ".repeat(1_501);
    let edits = [
        (":::proof One leader\n", "", "needs the full argument"),
        ("## In practice\n", "", "missing section \"In practice\""),
        ("It takes 12 messages.", &long, "in proofs and solutions; the limit is 1500"),
        ("Servers crash.", &long.repeat(2), "the limit is 2200"),
    ];
    assert_refused(&edits, |_| "---");
    let edits = [
        ("[Prevent a winner.](challenge:split-vote)", "Try.", "this exercise can't be graded"),
        (":::solution\nIt could vote twice.\n:::", "", "end this exercise"),
        ("### Calculate", "### Count", "expected these exercises"),
    ];
    assert_refused(&edits, |new| match new {
        "Try." => "### Build",
        "" => "### Argue",
        _ => "## Exercises",
    });
}

#[test]
fn prerequisites_exist_come_earlier_and_form_no_cycle() {
    let mut library = Library::read(&LIBRARY.top).expect("the project can be read");
    let own = library.pages.iter().position(|page| page.id == "raft").expect("it is listed");
    for (offset, id, first) in [(1, "later", "paxos"), (2, "sequel", "raft"), (3, "finale", "sequel")] {
        let text = Some(format!("---\nread-first: {first}\n---\n"));
        library.pages.insert(own + offset, Page { id: id.to_owned(), text, ..library.pages[own].clone() });
    }
    for (names, problem) in [
        ("", "missing \"read-first:\""),
        ("paxoss", "unknown guide"),
        ("paxos, paxos", "1 to 3 different"),
        ("later", "comes later in this chapter"),
        ("finale", "raft → finale → sequel → raft"),
    ] {
        let mistakes = article(&library, &page(Some(format!("---\nread-first: {names}\n---\n")))).mistakes;
        assert!(mistakes.iter().any(|mistake| mistake.problem.contains(problem)), "{names}: {mistakes:#?}");
    }
}

#[test]
fn an_overview_needs_a_figure_and_a_linked_source() {
    let text = "## The problem\n\nIt is hard.[^a]\n\n[^a]: A paper.\n".to_owned();
    let mistakes = article(&LIBRARY, &Page { algorithm: None, is_overview: true, ..page(Some(text)) }).mistakes;
    for problem in ["needs 1 to 4 figures", "sources has a link"] {
        assert!(mistakes.iter().any(|mistake| mistake.problem.contains(problem)), "{mistakes:#?}");
    }
}
