//! The default check of an algorithm from another package, which can only use the public API.

use std::process::ExitCode;

use orrery::sim::prelude::*;
use orrery::{catalog, command};

/// Every process greets the others and waits until it knows of a majority.
#[derive(Clone, Default, PartialEq, Eq, Hash, Variables)]
struct RollCall {
    missing: u16,
}

#[derive(Clone, PartialEq, Eq, Hash, Message)]
enum Message {
    #[message("HELLO", "HI", Ask)]
    Hello,
    #[message("HERE", "OK", Answer)]
    Here,
}

impl Algorithm for RollCall {
    type Message = Message;
    type Timer = NoTimer;
    type Request = NoRequest;
    type Indication = NoIndication;
    type Stable = ();
    type Options = ();
    type Ghost = ();

    const CARD: Card = Card { id: "roll-call", name: "Roll call", failures: FailureModel::CrashStop, ..Card::BLANK };

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        ctx.send_all(ctx.others(), &Message::Hello);
        RollCall { missing: ctx.count() / 2 }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        match message {
            Message::Hello => ctx.send(from, Message::Here),
            Message::Here => self.missing = self.missing.saturating_sub(1),
        }
    }

    fn properties() -> &'static [Property<Self>] {
        const { &[Property::eventually("a majority answers", "Every process hears from a majority.", has_majority)] }
    }
}

impl Appearance for RollCall {}

fn has_majority(all: &GlobalState<'_, RollCall>) -> LivenessProgress {
    let waiting = all.live().find(|(_, process)| process.missing > 0);
    waiting.map_or(LivenessProgress::Reached, |(id, _)| LivenessProgress::NotYet(format!("{id} is waiting")))
}

/// Registers the algorithms of all tests, because only the first call counts.
pub fn register() {
    catalog::register_custom([crate::simulator::programs::greeting::ENTRY, catalog::entry::<RollCall>(Vec::new)]);
}

#[test]
fn only_a_minority_crashes_and_the_verdict_says_so() {
    register();
    for (processes, status, phrases) in [
        ("3", ExitCode::SUCCESS, ["more than 1 crash", "then false again"]),
        ("5", ExitCode::SUCCESS, ["more than 2 crashes", "then false again"]),
        ("2", ExitCode::FAILURE, ["violated", "with one fault"]),
    ] {
        let (words, mut out) = (["check", "roll-call", "--processes", processes, "--max-states", "40000"], Vec::new());
        let actual = command::run_words(words.into_iter().map(Into::into), &mut out);
        let text = String::from_utf8(out).expect("text");
        assert!(actual == status && phrases.iter().all(|phrase| text.contains(phrase)), "{text}");
    }
}
