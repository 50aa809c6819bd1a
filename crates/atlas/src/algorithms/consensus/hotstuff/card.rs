//! What chained HotStuff assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "hotstuff",
    name: "Chained HotStuff",
    purpose: "Commits a single chain of blocks, provided that fewer than a third of the replicas are Byzantine. Votes \
              go only to the leader.",
    sources: &[
        "M. Yin, D. Malkhi, M. K. Reiter, G. Golan Gueta, I. Abraham: HotStuff: BFT Consensus with Linearity and Responsiveness, \
         PODC 2019",
        "The same authors: HotStuff: BFT Consensus in the Lens of Blockchain, arXiv:1803.05069, sections 5 and 6, appendix B",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::Byzantine,
    links: LinkGuarantee::Perfect,
    assumes: "At most f of the 3f + 1 replicas are faulty, and signatures can’t be forged. Progress \
              requires four consecutive views with correct leaders and timely messages.",
    roles: &[
        ("replica", "is waiting to vote on the leader’s block"),
        ("collecting", "is the leader of the view and is waiting for a quorum of votes or NEW-VIEW messages"),
        ("leader", "has a quorum and proposes as soon as a command is pending"),
        ("gone", "has crashed and restarted, and no longer participates"),
    ],
    costs: &[
        ("messages per view", "2(N−1): PROPOSE and VOTE"),
        (
            "time from a proposal to its commit",
            "6 message delays at the replica that is the leader three views later, and 7 at the others",
        ),
        ("time for each additional command in the pipeline", "one view, or 2 message delays"),
        ("replacing a leader", "a timeout and at most N−1 NEW-VIEW messages"),
    ],
    pseudocode: &[
        line(label::SUBMIT, "upon WRITE(c):  mark c as pending; send REQUEST(c) to all"),
        line(label::KEEP, "upon REQUEST(c), c not executed:  mark c as pending"),
        line("", "Leader"),
        line(label::COUNT, "upon VOTE(b):  count it"),
        line(label::CERTIFY, "    if b has N − f votes:  form its certificate; highest := b; begin view b.view + 1"),
        line(label::PROPOSE, "when its view has begun, and a command is pending:"),
        line(label::PROPOSE, "    b := a child of highest, carrying highest’s certificate and a new command, if any"),
        line(label::PROPOSE, "    send PROPOSE(b) to all"),
        line("", "Replica"),
        line(label::VOTE, "upon PROPOSE(b) from the leader of b.view:  update(b.parent)"),
        line(label::VOTE, "    if b.view ≥ view, and (b extends locked, or b.parent.view > locked.view):"),
        line(label::VOTE, "        view := b.view + 1; send VOTE(b) to that view’s leader"),
        line(label::REFUSE, "    otherwise:  do not vote"),
        line(label::LOCK, "update(q):  highest := q if q is newer; locked := q.parent if q.parent is newer"),
        line(
            label::COMMIT,
            "    if q, its parent, and its grandparent have consecutive views:  commit up to the grandparent",
        ),
        line("", "Pacemaker"),
        line(label::TIMEOUT, "upon view timeout, while a command is pending:"),
        line(label::TIMEOUT, "    view := the next leader’s first view; send NEW-VIEW(view, highest) to that leader"),
        line(
            label::NEW_VIEW,
            "upon NEW-VIEW(v, q):  highest := q if q is newer; after N − f NEW-VIEWs for v, begin view v",
        ),
        line(label::HELP, "    if the sender is behind:  send it CATCH-UP(certificate of the last commit)"),
        line(label::CATCH_UP, "upon CATCH-UP(q):  update(q)"),
    ],
    simplified: &[
        "Signatures aren’t shown, and a block is named after its view. It lists all of its ancestors, or identifies \
         them by its parent’s hash if “Parent hashes” is on. Either way, a replica that has a block can read its \
         ancestors without fetching them.",
        "A Byzantine replica can stay silent, propose an empty block, or present older certificates from its chain, \
         and it can treat each replica differently. A Byzantine replica can’t invent commands or certificates, and it \
         proposes only in views that a quorum has reached. Progress depends on this restriction, because voting for a \
         block moves a replica past that block’s view, however far ahead that view is.",
        "The locking and commit rules come from the paper’s event-driven version. The paper fills uncertified views \
         with dummy blocks and requires direct parents. Orrery doesn’t create dummy blocks, so it requires a block and \
         its parent to come from consecutive views.",
        "The paper leaves the choice of leaders to the pacemaker. In Orrery, each leader gets two \
         views. If each leader had only one view, a single crash among four replicas would prevent all commits, \
         because there would never be four correct leaders in a row.",
        "The chain pauses when no command is pending. NEW-VIEW therefore also carries a pending \
         command and the last commit, and CATCH-UP helps replicas that have fallen behind. Neither mechanism \
         appears in the paper.",
        "The paper’s two-phase version is omitted. That version can safely commit after two certificates because it \
         locks after the first, but a new leader must wait for the maximum message delay. Orrery’s variant that \
         commits after two certificates is unsafe because it doesn’t lock earlier.",
        "Clients and their replies are omitted. A block holds at most one command, and writes of the \
         same value count as the same command.",
    ],
    parameters: &[
        Parameter::new(
            "timeout",
            "how long a replica waits for a block, in ms; this timeout doubles with each new leader while a commit is \
             overdue",
            60,
            10..=10_000,
        ),
        Parameter::new("views-per-leader", "the number of consecutive views that each leader gets", 2, 1..=8),
        Parameter::new(
            "parent-hashes",
            "1: a block identifies its ancestors by its parent’s hash; 0: it lists them all",
            0,
            0..=1,
        ),
    ],
    variants: &[
        Variant {
            id: "ignore-lock",
            rule: "A replica votes for a block that conflicts with its lock only if the block carries a newer \
                   certificate.",
            instead: "A replica votes for any block that the leader proposes.",
            breaks: "agreement",
        },
        Variant {
            id: "commit-locked",
            rule: "Committing requires a chain of three certified blocks, whereas locking requires only two.",
            instead: "A chain of two certified blocks is enough to commit.",
            breaks: "agreement",
        },
        Variant {
            id: "allow-gaps",
            rule: "The three certified blocks must come from consecutive views.",
            instead: "There may be gaps between the views of the three blocks.",
            breaks: "agreement",
        },
    ],
    processes: ProcessRange { min: 4, default: 4, max: 13 },
};
