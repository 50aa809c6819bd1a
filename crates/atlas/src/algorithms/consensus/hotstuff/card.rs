//! What chained HotStuff assumes, costs and says, line by line.

use super::label;
use crate::sim::prelude::*;

pub const CARD: Card = Card {
    id: "hotstuff",
    name: "Chained HotStuff",
    purpose: "Commits one chain of blocks although fewer than a third lie, with votes that go only to the leader.",
    sources: &[
        "M. Yin, D. Malkhi, M. K. Reiter, G. Golan Gueta, I. Abraham: HotStuff: BFT Consensus with Linearity and Responsiveness, \
         PODC 2019",
        "The same authors: HotStuff: BFT Consensus in the Lens of Blockchain, arXiv:1803.05069, sections 5 and 6, appendix B",
    ],
    timing: Synchrony::PartiallySynchronous,
    failures: FailureModel::Byzantine,
    links: LinkGuarantee::Perfect,
    assumes: "At most f of 3f + 1 replicas lie or crash. Nobody can sign in another's name. For progress, some day four views in \
              a row have correct leaders and timely messages.",
    roles: &[
        ("replica", "waits for the leader's block, to vote for it"),
        ("collecting", "leads the view, and waits for a quorum of votes or NEW-VIEWs"),
        ("leader", "has its quorum, and proposes as soon as a command waits"),
        ("gone", "has crashed and come back, and takes no part any more"),
    ],
    costs: &[
        ("messages in a view", "2(N−1): PROPOSE and VOTE"),
        ("from a proposal to its commit", "6 message delays at the leader three views later, 7 at the others"),
        ("for each further command in the pipeline", "one view, 2 message delays"),
        ("to replace a leader", "a timeout, and at most N−1 NEW-VIEW"),
    ],
    pseudocode: &[
        line(label::SUBMIT, "upon WRITE(c):  c is pending; send REQUEST(c) to all"),
        line(label::KEEP, "upon REQUEST(c), c not executed:  c is pending"),
        line("", "Leader"),
        line(label::COUNT, "upon VOTE(b):  count it"),
        line(label::CERTIFY, "    N − f votes for b are its certificate:  highest := b; begin view b.view + 1"),
        line(label::PROPOSE, "when its view has begun, and a command is pending:"),
        line(
            label::PROPOSE,
            "    send PROPOSE(child of highest, with its certificate and a new command or none) to all",
        ),
        line("", "Replica"),
        line(label::VOTE, "upon PROPOSE(b) from the leader of b.view:  update(b.parent)"),
        line(label::VOTE, "    if b.view ≥ view, and (b extends locked, or b.parent.view > locked.view):"),
        line(label::VOTE, "        view := b.view + 1; send VOTE(b) to the leader of view"),
        line(label::REFUSE, "    otherwise:  do not vote"),
        line(label::LOCK, "update(q):  highest := q, if that is later; locked := q.parent, if that is later"),
        line(
            label::COMMIT,
            "    q, its parent and its grandparent have consecutive views:  commit up to the grandparent",
        ),
        line("", "Pacemaker"),
        line(label::TIMEOUT, "when a command is pending, and the view lasts too long:"),
        line(label::TIMEOUT, "    view := the first of the next leader; send it NEW-VIEW(view, highest)"),
        line(label::NEW_VIEW, "upon NEW-VIEW(v, q):  highest := q, if that is later; with N − f of them begin view v"),
        line(label::HELP, "    its sender has committed less:  send it CATCH-UP(certificate of the last commit)"),
        line(label::CATCH_UP, "upon CATCH-UP(q):  update(q)"),
    ],
    simplified: &[
        "Hashes and signatures are not shown. A block comes with all its ancestors, so none is ever fetched, and is named by its view.",
        "A liar can keep silent, empty a block, and show older certificates of its chain, differently to each replica. It invents no \
         commands or certificates, and proposes only in views that a quorum has reached. Progress here relies on that: a vote \
         takes a replica past the block's view, however far ahead it is.",
        "Locks and commits are those of the paper's event-driven form. The paper fills views without a certificate with dummy blocks, \
         and asks for direct parents. Here such views are gaps, and a commit asks for consecutive views.",
        "The paper leaves the choice of leaders to the pacemaker. Here each leads two views: with one view each, a single crash \
         among four replicas stops all commits, because no four correct leaders follow one another.",
        "The chain rests while no command is pending. So NEW-VIEW also names a pending command and the last commit, and CATCH-UP \
         helps whoever was left behind. The paper has neither.",
        "The paper's two-phase form is left out. It commits after two certificates and is safe, because it locks after one; but a \
         new leader must wait out the longest delay. The variant here that commits after two does not lock earlier.",
        "Clients and their replies are left out. A block holds one command at most, and equal values are the same command.",
    ],
    parameters: &[
        Parameter::new(
            "timeout",
            "how long a replica waits for a block, in ms; it doubles with each leader while a commit is overdue",
            60,
            10..=10_000,
        ),
        Parameter::new("views-per-leader", "how many views in a row one replica leads", 2, 1..=8),
    ],
    variants: &[
        Variant {
            id: "ignore-lock",
            rule: "A replica votes against its lock only for a block with a later certificate.",
            instead: "It votes for any block of the leader.",
            breaks: "agreement",
        },
        Variant {
            id: "commit-locked",
            rule: "A commit takes three certified blocks, one more than a lock.",
            instead: "Two are enough, as for a lock.",
            breaks: "agreement",
        },
        Variant {
            id: "allow-gaps",
            rule: "The three certified blocks of a commit have consecutive views.",
            instead: "Other views may lie between them.",
            breaks: "agreement",
        },
    ],
    processes: ProcessRange { min: 4, default: 4, max: 13 },
};
