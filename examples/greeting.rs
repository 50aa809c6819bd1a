//! An algorithm of one's own, with the whole command for it.
//!
//!     cargo run --example greeting -- run greeting --scenario lost-hello
//!
//! `docs/adding-an-algorithm.md` builds it step by step. Nothing here is part of the library: a package that depends on
//! `orrery` can do the same.

use orrery::catalog::{self, CatalogEntry};
use orrery::sim::prelude::*;

/// One process: whom it has greeted without an answer.
#[derive(Clone, PartialEq, Eq, Hash, Variables)]
pub struct Greeting {
    missing: Set<ProcessId>,
}

#[derive(Clone, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("HELLO", "HI", Ask)]
    Hello,
    #[message("WELCOME", "OK", Answer)]
    Welcome,
}

#[derive(Clone, Copy, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("answer")]
    AnswersDue,
}

#[derive(Clone, Request)]
pub enum Request {
    #[request("greet")]
    Greet,
}

#[derive(Clone, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("complete", Decide, "has met {others} others")]
    Complete { others: u16 },
}

#[derive(Clone, Copy, Options)]
pub struct Options {
    #[option(ms)]
    patience: u64,
    greet_once: bool,
    #[option(with = other_processes)]
    answers_needed: u16,
}

fn other_processes(settings: &PlanSettings<'_>) -> u16 {
    settings.processes() - 1
}

pub const CARD: Card = Card {
    id: "greeting",
    name: "Greeting",
    purpose: "Greets every process.",
    sources: &["Orrery's manual, Adding an algorithm"],
    timing: Synchrony::Asynchronous,
    failures: FailureModel::None,
    links: LinkGuarantee::FairLoss,
    assumes: "Every process knows the names of all the others.",
    roles: &[("greeting", "is waiting for answers"), ("acquainted", "has an answer from every other process")],
    costs: &[("messages without loss", "2n(n − 1)")],
    simplified: &["A WELCOME doesn't say which HELLO it answers."],
    processes: ProcessRange { min: 2, default: 3, max: 9 },
    pseudocode: &[
        line("greet", "upon start, and upon GREET:  missing := others; send HELLO to them"),
        line("answer", "upon HELLO from j:  send WELCOME to j"),
        line("welcome", "upon WELCOME from j:  missing := missing ∖ {j}"),
        line("again", "upon timeout:  send HELLO to every process in missing"),
    ],
    parameters: &[Parameter::new("patience", "how long to wait for an answer, in ms", 50, 1..=10_000)],
    variants: &[Variant {
        id: "greet-once",
        rule: "A process resends HELLO to any process that hasn't answered.",
        instead: "A process never resends HELLO.",
        breaks: "everybody meets",
    }],
};

impl Algorithm for Greeting {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = ();
    type Options = Options;
    type Ghost = ();

    const CARD: Card = CARD;

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        let mut process = Greeting { missing: Set::new() };
        process.upon_greet(ctx);
        process
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        match message {
            Message::Hello => {
                ctx.step("answer");
                ctx.send(from, Message::Welcome);
            }
            Message::Welcome => self.upon_welcome(from, ctx),
        }
    }

    fn on_timer(&mut self, Timer::AnswersDue: Timer, ctx: &mut Context<'_, Self>) {
        ctx.step("again");
        self.greet(ctx);
    }

    fn on_request(&mut self, Request::Greet: Request, ctx: &mut Context<'_, Self>) {
        self.upon_greet(ctx);
    }

    fn refusal(&self, Request::Greet: &Request) -> Option<&'static str> {
        (!self.missing.is_empty()).then_some("it is still waiting for answers")
    }

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                Property::eventually("everybody meets", "Every process gets all of its answers.", everybody_meets)
                    .with_label("every process gets its answers"),
                Property::always("only others", "No process waits for its own answer.", only_others)
                    .with_label("no process waits for itself"),
            ]
        }
    }
}

impl Greeting {
    fn upon_greet(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step("greet");
        self.missing = ctx.others().collect();
        self.greet(ctx);
    }

    fn greet(&self, ctx: &mut Context<'_, Self>) {
        ctx.send_all(self.missing.iter().copied(), &Message::Hello);
        if !ctx.options().greet_once {
            ctx.set_timer(Timer::AnswersDue, ctx.options().patience);
        }
    }

    fn upon_welcome(&mut self, from: ProcessId, ctx: &mut Context<'_, Self>) {
        if !self.missing.remove(&from) {
            return ctx.ignore("that process has already answered");
        }
        ctx.step("welcome");
        if self.missing.is_empty() {
            ctx.cancel_timer(Timer::AnswersDue);
            ctx.indicate(Indication::Complete { others: ctx.options().answers_needed });
        }
    }
}

fn everybody_meets(all: &GlobalState<'_, Greeting>) -> LivenessProgress {
    match all.live().find(|(_, process)| !process.missing.is_empty()) {
        None => LivenessProgress::Reached,
        Some((id, process)) => {
            LivenessProgress::NotYet(format!("{id} has no answer from {}", process.missing.to_value()))
        }
    }
}

fn only_others(all: &GlobalState<'_, Greeting>) -> Option<Violation> {
    let (id, _) = all.touched().filter(|(id, process)| process.missing.contains(id))?;
    Some(Violation { process: Some(id), variable: "missing", sentence: format!("{id} is waiting for itself") })
}

impl Appearance for Greeting {
    fn role(&self) -> Role {
        match self.missing.is_empty() {
            true => Role { name: "acquainted", style: RoleStyle::Informed },
            false => Role { name: "greeting", style: RoleStyle::Candidate },
        }
    }

    const VIEW: ViewSpec = ViewSpec::new()
        .columns(&[StateColumn::new("missing").note("no answer yet"), StateColumn::new("Timer").timer(&["answer"])])
        .messages(&[
            MessageLabel::new("HELLO", "").phase("Greet"),
            MessageLabel::new("WELCOME", "").phase("Answer").reply(),
        ])
        .phases(&[&["Greet", "Answer"]]);

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        let headline = format!("{} times out and sends HELLO again.", step.me);
        let reason = "The link may lose messages, so a process repeats its greeting until it gets an answer.";
        step.ran_line("again").then(|| Narration::new(headline, reason).caption("retries"))
    }
}

pub fn scenarios() -> Vec<BuiltinScenario> {
    let hello = MessageId::new(A, B, 0);
    vec![BuiltinScenario {
        id: "lost-hello",
        title: "A greeting is lost",
        headline: "How does A notice that its HELLO was lost?",
        look: "A gets no answer, so it times out and resends HELLO.",
        ..Plan::new(&CARD).at(ms(1)).drop(hello).shows(0..20, ExpectedOutcome::Holds { reached: &["everybody meets"] })
    }]
}

/// As the catalogue lists the shipped ones.
pub static ENTRY: CatalogEntry = catalog::entry::<Greeting>(scenarios);

fn main() -> std::process::ExitCode {
    orrery::command::main([ENTRY])
}
