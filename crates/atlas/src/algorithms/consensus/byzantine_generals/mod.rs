//! Oral messages, OM(m): generals agree on an order although up to m of them are traitors.
//!
//! The commander sends his order to every lieutenant. Then, m times, everybody relays to everybody what he was told,
//! and by whom: an order arrives along every path of generals. At the end each lieutenant folds the tree of what he
//! heard from its leaves to its root by majority. With three times as many generals as traitors, and one more, the
//! loyal ones cannot be split; with fewer, nobody can tell who lies.
//!
//! Time goes in rounds of a known length. What has not come by the end of its round will not come any more: silence is
//! taken for "retreat".

mod appearance;
mod card;
mod label;
mod parts;
mod picture;
mod properties;
mod reason;
mod repetition;
mod view;
mod words;

use crate::sim;
use crate::sim::prelude::*;

/// The general who gives the order.
pub const COMMANDER: ProcessId = ProcessId(0);

/// Generals through whom an order has passed, the commander first.
pub type Path = Vec<ProcessId>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Label)]
pub enum Order {
    Attack,
    Retreat,
}

/// State of a general, with the variables of the pseudocode.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Variables)]
pub struct General {
    #[variable(skip)]
    me: ProcessId,
    #[variable(skip)]
    general_count: u16,
    #[variable(skip)]
    last_round: u8,
    /// Current round; 0 before the first.
    round: u8,
    /// `val[π]`: the order received along each path.
    #[variable(name = "val", with = appearance::orders_value)]
    orders: Map<Path, Order>,
    decision: Option<Order>,
    /// Its decision in each earlier repetition of the algorithm.
    #[variable(skip)]
    earlier_decisions: Vec<Order>,
    /// At the commander: the order for every later round 1, if it has replaced the one in the settings.
    #[variable(each = repetition::standing_order_variable)]
    standing_order: Option<Order>,
    /// At the commander: the standing order when the latest round 1 began.
    #[variable(skip)]
    given_order: Option<Order>,
}

/// `ORDER(π, v)`: along the path π the order is v.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    path: Path,
    order: Order,
    repetition: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("round")]
    RoundOver,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Decide(Order);

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    /// m + 1: the commander's round, and m in which orders are relayed.
    #[option(with = round_count)]
    rounds: u8,
    #[option(ms)]
    round: u64,
    #[option(with = commander_order)]
    order: Order,
    /// Variant: a missing order is left out of the vote instead of counting as "retreat".
    no_default: bool,
    /// The time between deciding and starting over, or 0 to run only once.
    #[option(ms)]
    repeat: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Request)]
pub enum Request {
    /// Chooses the commander's order for every later repetition: 1 to attack, or 0 to retreat.
    #[request("order")]
    Order(#[argument("order", 0..=1, default = 1)] u32),
}

impl Algorithm for General {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Decide;
    type Stable = (); // Whoever loses his memory is counted among the traitors.
    type Options = Options;
    type Ghost = ();

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] = &[Premise::MaxCrashes(|settings| settings.number("m"))];
    const FORGERIES: &'static [&'static str] = &["attack", "retreat", "the opposite"];

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        ctx.set_timer(Timer::RoundOver, ctx.options().round);
        General::new(0, ctx)
    }

    /// Outside the assumptions: he has slept through the rounds, and does not take part any more.
    fn on_recover((): (), ctx: &mut Context<'_, Self>) -> Self {
        General::new(ctx.options().rounds + 1, ctx)
    }

    fn on_message(
        &mut self,
        from: ProcessId,
        Message { path, order, repetition }: Message,
        ctx: &mut Context<'_, Self>,
    ) {
        if path.last() != Some(&from) || !self.is_valid_path(&path, ctx.options()) {
            return ctx.ignore(reason::INVALID_PATH);
        }
        if repetition != self.repetition() {
            return ctx.ignore(reason::OTHER_REPETITION);
        }
        if path.len() < usize::from(self.round) {
            return ctx.ignore(reason::ROUND_OVER);
        }
        if self.orders.contains_key(&path) {
            return ctx.ignore(reason::DUPLICATE_PATH);
        }
        ctx.step(label::HEAR);
        self.orders.insert(path, order);
    }

    fn on_timer(&mut self, Timer::RoundOver: Timer, ctx: &mut Context<'_, Self>) {
        match self.decision {
            Some(decision) => self.start_over(decision, ctx),
            None => self.upon_round_over(ctx),
        }
    }

    fn unmet_assumption(settings: &PlanSettings<'_>) -> Option<&'static str> {
        let max_traitors = settings.number("m");
        if i64::from(settings.processes()) <= 3 * max_traitors {
            return Some("assumes that there are more than three times as many generals as traitors (N > 3m)");
        }
        let round_micros = settings.micros("round");
        if settings.longest_delay().is_some_and(|delay| delay >= round_micros) {
            return Some("assumes that a round is longer than the maximum message delay, but in this run it isn’t");
        }
        if !settings.clocks_have_same_rate() {
            return Some(
                "assumes that all generals start each round together, but their clocks run at different rates",
            );
        }
        (settings.faulty_processes().len() as i64 > max_traitors)
            .then_some("assumes at most m traitors, but this run has more")
    }

    /// With m = 1 a lieutenant has N − 1 votes. One that is silent makes a difference only where there can be a tie
    /// with it and none without it: where N − 1 is even.
    fn idle_variant(id: &str, settings: &PlanSettings<'_>) -> Option<&'static str> {
        match (id, settings.number("m")) {
            ("round-less", 0) => Some("with m = 0, the lieutenants don’t relay orders anyway"),
            ("no-default", 0) => Some("with m = 0, there is only one vote, and a lieutenant retreats if it is missing"),
            ("no-default", 1) if settings.processes().is_multiple_of(2) => {
                Some("with m = 1 and an even number of generals, one missing vote never changes the majority")
            }
            _ => None,
        }
    }

    fn forge(forgery: u8, message: &Message, _: ProcessId, _: u16) -> Option<Message> {
        let order = match (forgery, message.order) {
            (0, _) | (2, Order::Retreat) => Order::Attack,
            (1, _) | (2, Order::Attack) => Order::Retreat,
            _ => return None,
        };
        Some(Message { order, ..message.clone() })
    }

    fn on_request(&mut self, request: Request, ctx: &mut Context<'_, Self>) {
        if let Some(reason) = self.refusal(&request) {
            return ctx.ignore(reason);
        }
        self.standing_order = Some(if request == Request::Order(1) { Order::Attack } else { Order::Retreat });
    }

    fn takes_requests(options: &Options) -> bool {
        options.repeat > 0
    }

    fn refusal(&self, _: &Request) -> Option<&'static str> {
        if self.me != COMMANDER {
            Some(reason::NOT_COMMANDER)
        } else {
            (self.round > self.last_round && self.decision.is_none()).then_some(reason::NO_LONGER_TAKES_PART)
        }
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }
}

impl General {
    fn new(round: u8, ctx: &Context<'_, Self>) -> General {
        General {
            me: ctx.me(),
            general_count: ctx.count(),
            last_round: ctx.options().rounds,
            round,
            orders: Map::new(),
            decision: None,
            earlier_decisions: Vec::new(),
            standing_order: None,
            given_order: None,
        }
    }

    fn upon_round_over(&mut self, ctx: &mut Context<'_, Self>) {
        self.round += 1;
        if self.round > ctx.options().rounds {
            return self.decide(ctx);
        }
        ctx.set_timer(Timer::RoundOver, ctx.options().round);
        match (self.round, self.me) {
            (1, COMMANDER) => {
                ctx.step(label::ORDER);
                self.given_order = self.standing_order;
                let order = self.own_order(ctx.options());
                ctx.send_all(ctx.others(), &Message { path: vec![COMMANDER], order, repetition: self.repetition() });
            }
            (1, _) | (_, COMMANDER) => {}
            _ => self.relay(ctx),
        }
    }

    /// Relays the order of each path of the previous round to every general who is not on that path.
    fn relay(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::RELAY);
        for path in self.paths(usize::from(self.round) - 1) {
            let order = self.orders.get(&path).copied().unwrap_or(Order::Retreat);
            let others = ctx.others().filter(|other| !path.contains(other));
            let path = extended_path(&path, self.me);
            ctx.send_all(others, &Message { path, order, repetition: self.repetition() });
        }
    }

    fn decide(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::DECIDE);
        let Options { rounds, repeat, no_default, .. } = *ctx.options();
        let decision = match self.me {
            COMMANDER => self.own_order(ctx.options()),
            _ => self.resolve(&vec![COMMANDER], usize::from(rounds), no_default).unwrap_or(Order::Retreat),
        };
        self.decision = Some(decision);
        ctx.indicate(Decide(decision));
        if repeat > 0 {
            ctx.set_timer(Timer::RoundOver, repeat);
        }
    }

    /// Resolved order of a path: at a leaf the order received, else the majority of that order and of what the others
    /// relayed. Silence and a tie count as "retreat".
    fn resolve(&self, path: &Path, rounds: usize, no_default: bool) -> Option<Order> {
        if path.len() >= rounds {
            return self.received_order(path, no_default);
        }
        let child_votes = self.votes_under(path, rounds, no_default);
        let votes = || child_votes.iter().filter_map(|(_, vote)| *vote);
        let attack_count = votes().filter(|vote| *vote == Order::Attack).count();
        Some(if 2 * attack_count > votes().count() { Order::Attack } else { Order::Retreat })
    }

    /// The votes under a path, each with the general it came from; the own one is what this process heard itself.
    fn votes_under(&self, path: &Path, rounds: usize, no_default: bool) -> Vec<(ProcessId, Option<Order>)> {
        let others = ProcessId::all(self.general_count).filter(|other| !path.contains(other));
        let vote = |other: ProcessId| match other == self.me {
            true => self.received_order(path, no_default),
            false => self.resolve(&extended_path(path, other), rounds, no_default),
        };
        others.map(|other| (other, vote(other))).collect()
    }

    fn received_order(&self, path: &Path, no_default: bool) -> Option<Order> {
        self.orders.get(path).copied().or((!no_default).then_some(Order::Retreat))
    }

    /// All paths of this length that an order can take to this general.
    fn paths(&self, length: usize) -> Vec<Path> {
        let mut paths = vec![vec![COMMANDER]];
        for _ in 1..length {
            let extensions = |path: Path| {
                let next = ProcessId::all(self.general_count).filter(|next| *next != self.me && !path.contains(next));
                next.map(|next| extended_path(&path, next)).collect::<Vec<Path>>()
            };
            paths = paths.into_iter().flat_map(extensions).collect();
        }
        paths
    }

    /// Whether the path leads from the commander to this general, repeats nobody, and is not too long.
    fn is_valid_path(&self, path: &Path, options: &Options) -> bool {
        let is_repeat = |(index, general): (usize, &ProcessId)| path[..index].contains(general);
        path.first() == Some(&COMMANDER)
            && path.len() <= usize::from(options.rounds)
            && !path.contains(&self.me)
            && !path.iter().enumerate().any(is_repeat)
    }
}

fn round_count(settings: &PlanSettings<'_>) -> u8 {
    let m = settings.number("m") as u8;
    if settings.variant("round-less") { m.max(1) } else { m + 1 }
}

fn commander_order(settings: &PlanSettings<'_>) -> Order {
    if settings.number("order") == 1 { Order::Attack } else { Order::Retreat }
}

fn extended_path(path: &Path, next: ProcessId) -> Path {
    path.iter().copied().chain([next]).collect()
}

/// "A·C": told by A, relayed by C.
fn path_name(path: &Path) -> String {
    let names: Vec<String> = path.iter().map(ProcessId::to_string).collect();
    names.join("·")
}

impl Order {
    fn short_label(self) -> &'static str {
        match self {
            Order::Attack => "att",
            Order::Retreat => "ret",
        }
    }
}

impl sim::Message for Message {
    const KINDS: &'static [MessageKind] = &[
        MessageKind::new("ORDER attack", "att", MessageFamily::Payload),
        MessageKind::new("ORDER retreat", "ret", MessageFamily::Ask),
    ];

    fn kind(&self) -> u16 {
        u16::from(self.order == Order::Retreat)
    }

    fn fields(&self) -> Vec<(&'static str, Value)> {
        vec![("path", Value::text(path_name(&self.path))), ("order", self.order.label().into())]
    }
}

impl sim::Indication for Decide {
    const SIGNATURES: &'static [&'static str] = &["decide(attack)"];

    fn name(&self) -> &'static str {
        "decide"
    }

    fn mark(&self) -> IndicationKind {
        match self.0 {
            Order::Attack => IndicationKind::Decide,
            Order::Retreat => IndicationKind::Abort,
        }
    }

    fn named_values(&self) -> Vec<(&'static str, Value)> {
        vec![("attack", (self.0 == Order::Attack).into())]
    }

    fn sentence(&self) -> String {
        format!("decides to {}", self.0.label())
    }
}
