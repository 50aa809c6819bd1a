//! A replicated register with stable storage, built on a smaller algorithm.

use orrery::sim::prelude::*;

/// Counts the pings that it receives.
#[derive(Clone, Default, PartialEq, Eq, Hash, Variables)]
pub struct Pings {
    received: u32,
}

#[derive(Clone, PartialEq, Eq, Hash, Message)]
#[message("PING", "PING", Control)]
pub struct Ping;

impl Algorithm for Pings {
    type Message = Ping;
    type Timer = NoTimer;
    type Request = NoRequest;
    type Indication = NoIndication;
    type Stable = ();
    type Options = ();
    type Ghost = ();

    const CARD: Card = Card { id: "pings", name: "Pings", purpose: "Pings every process.", ..Card::BLANK };

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        ctx.send_all(ctx.others(), &Ping);
        Pings::default()
    }

    fn on_message(&mut self, _: ProcessId, _: Ping, _: &mut Context<'_, Self>) {
        self.received += 1;
    }
}

impl Appearance for Pings {}

impl ToValue for Pings {
    fn to_value(&self) -> Value {
        self.received.to_value()
    }
}

#[derive(Clone, Default, PartialEq, Eq, Hash, Variables)]
pub struct Register {
    pub value: u32,
    pub copies: Set<ProcessId>,
    pub held: Vec<u32>,
    pub written_at: u64,
    pings: Pings,
}

#[derive(Clone, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("COPY", "COPY", Payload)]
    Copy { value: u32 },
    #[message("PING", "PING", Control)]
    Ping,
}

#[derive(Clone, Request)]
pub enum Request {
    #[request("write", call = Write)]
    Write(#[argument("value", 0..=999)] u32),
    #[request("read", call = Read)]
    Read,
}

#[derive(Clone, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("written", Decide, "writes {value}", ends, fields = (parity = value % 2))]
    Written { value: u32 },
    #[indication("read", Deliver, "reads {value}", ends = value)]
    Read { value: u32 },
}

#[derive(Clone, Copy, Options)]
pub struct Options {
    pub capacity: u32,
    pub forgetful: bool,
}

impl Uses<Pings> for Register {
    fn wrap_message(_: Ping) -> Message {
        Message::Ping
    }

    fn wrap_timer(timer: NoTimer) -> NoTimer {
        timer
    }

    fn options_below(_: &Options) -> &() {
        &()
    }
}

impl Algorithm for Register {
    type Message = Message;
    type Timer = NoTimer;
    type Request = Request;
    type Indication = Indication;
    type Stable = u32;
    type Options = Options;
    /// The last value that each process wrote.
    type Ghost = Map<ProcessId, u32>;

    const CARD: Card = Card {
        id: "register",
        name: "Register",
        timing: Synchrony::PartiallySynchronous,
        failures: FailureModel::CrashRecovery,
        links: LinkGuarantee::Perfect,
        parameters: &[Parameter::new("capacity", "how many copies can wait", 4, 1..=8)],
        variants: &[Variant { id: "forgetful", rule: "Copies are stored.", instead: "They aren't.", breaks: "kept" }],
        ..Card::BLANK
    };
    const USES: &'static [&'static Card] = &[&Pings::CARD];
    const PREMISES: &'static [Premise] = &[Premise::Majority];
    const ASSUMPTIONS: &'static [SettingsAssumption] =
        &[SettingsAssumption::new("there are three processes", &["kept"], |settings| settings.processes() != 3)];
    const FORGERIES: &'static [&'static str] = &["zero"];
    const HINTS: Hints = Hints {
        clients_see: Some(ClientObject { spec: SequentialSpec::Register, initial: Some(0) }),
        reads_clock: true,
        ..Hints::DEFAULT
    };

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        let (pings, _) = ctx.call(Pings::on_start);
        Register { pings, ..Register::default() }
    }

    fn on_recover(value: u32, ctx: &mut Context<'_, Self>) -> Self {
        Register { value, ..Self::on_start(ctx) }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        match message {
            Message::Ping => _ = ctx.call(|ctx| self.pings.on_message(from, Ping, ctx)),
            Message::Copy { value } if value > self.value + 1 => {
                self.held.push(value);
                ctx.buffer();
            }
            Message::Copy { value } => {
                self.copies.insert(from);
                ctx.store(value);
            }
        }
    }

    fn on_request(&mut self, request: Request, ctx: &mut Context<'_, Self>) {
        match request {
            Request::Read => ctx.indicate(Indication::Read { value: self.value }),
            Request::Write(value) => {
                let Time(now) = ctx.now();
                self.written_at = now;
                self.value = value;
                ctx.store_and_indicate(value, [Indication::Written { value }]);
                ctx.send_all(ctx.others(), &Message::Copy { value });
            }
        }
    }

    fn uses_storage(options: &Options, process: ProcessId) -> bool {
        process == A || !options.forgetful
    }

    fn idle_variant(id: &str, settings: &PlanSettings<'_>) -> Option<&'static str> {
        (id == "forgetful" && settings.processes() == 1).then_some("there are no copies")
    }

    fn forge(_forgery: u8, message: &Message, _to: ProcessId, _process_count: u16) -> Option<Message> {
        matches!(message, Message::Copy { .. }).then_some(Message::Copy { value: 0 })
    }

    fn observe(written: &mut Self::Ghost, process: ProcessId, _: &Self, indication: &Indication) {
        if let Indication::Written { value } = indication {
            written.insert(process, *value);
        }
    }

    fn watch(all: &GlobalState<'_, Self>) -> Option<Self::Ghost> {
        all.live().next().is_none().then(Map::new)
    }

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                Property::always("kept", "A process's value is on its disk.", kept)
                    .under(Synchrony::Asynchronous, FailureModel::CrashRecovery)
                    .with_evidence(|all| Evidence::between(all.touched().map(|(id, _)| (A, id)))),
                Property::eventually("copied", "B gets the value that A wrote.", copied)
                    .within(|_all, longest_delay: u64| 2 * longest_delay),
            ]
        }
    }
}

fn kept(all: &GlobalState<'_, Register>) -> Option<Violation> {
    let (id, process) = all.touched()?;
    let is_excused = all.is_faulty(id) || all.options().forgetful;
    let violation = Violation { process: Some(id), variable: "value", sentence: format!("{id} hasn't stored it") };
    (!is_excused && all.stable(id) != process.value).then_some(violation)
}

fn copied(all: &GlobalState<'_, Register>) -> LivenessProgress {
    if !all.is_up(A) {
        return LivenessProgress::Blocked("A is down".to_owned());
    }
    match all.process(B) {
        Some(process) if all.ghost().get(&A) == Some(&process.value) => LivenessProgress::Reached,
        _ => LivenessProgress::NotYet("B is behind".to_owned()),
    }
}
