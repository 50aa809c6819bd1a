//! Cards of the link layers: their assumptions and pseudocode.

use crate::model::{Card, FailureModel, LinkGuarantee, ProcessRange, Synchrony, line};

pub const STUBBORN: Card = Card {
    id: "stubborn-links",
    name: "Stubborn links",
    purpose: "Whatever is sent once is delivered again and again, though the network loses.",
    sources: &[
        "Cachin, Guerraoui, Rodrigues: Introduction to Reliable and Secure Distributed Programming, 2011, 2.4.3",
    ],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::CrashStop,
    links: LinkGuarantee::FairLoss,
    assumes: "",
    roles: &[],
    costs: &[],
    pseudocode: &[
        line("send", "upon send m to q: send m; keep (q, m)"),
        line("resend", "upon timeout: send all that is kept again; start the timer"),
        line("deliver", "upon m from p: deliver m"),
    ],
    simplified: &[],
    parameters: &[],
    variants: &[],
    processes: ProcessRange { min: 2, default: 2, max: u16::MAX },
};

pub const PERFECT: Card = Card {
    id: "perfect-links",
    name: "Perfect links",
    purpose: "Between correct processes nothing is lost, repeated or invented.",
    sources: &[
        "Cachin, Guerraoui, Rodrigues: Introduction to Reliable and Secure Distributed Programming, 2011, 2.4.4",
    ],
    pseudocode: &[
        line("send", "upon send m to q: number m; send it; keep it"),
        line("resend", "upon timeout: send again what is not acknowledged"),
        line("acknowledge", "upon m from p: acknowledge its number"),
        line("deliver", "    if it has not arrived before: deliver m"),
        line("acknowledged", "upon acknowledgement from q: forget m"),
    ],
    simplified: &["Acknowledgements end the sending; what the links remember falls with a crash."],
    ..STUBBORN
};

pub const PERFECT_FIFO: Card = Card {
    id: "perfect-fifo-links",
    name: "Perfect links, first in first out",
    purpose: "Perfect links that deliver in the order of sending.",
    pseudocode: &[
        line("send", "upon send m to q: number m; send it; keep it"),
        line("resend", "upon timeout: send again what is not acknowledged"),
        line("acknowledge", "upon m from p: acknowledge its number"),
        line("hold", "    if it has not arrived before: hold it back"),
        line("deliver", "    while the next number is held back: deliver it"),
        line("acknowledged", "upon acknowledgement from q: forget m"),
    ],
    ..PERFECT
};
