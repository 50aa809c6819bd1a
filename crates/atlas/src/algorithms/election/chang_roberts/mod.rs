//! Chang and Roberts' election on a ring: send your identifier round, and let only a greater one overtake it.
//!
//! An identifier that meets a greater process dies there, so only the greatest comes back to its owner, who thereby
//! knows that it has won and says so in a second lap. A process that is woken by a smaller identifier puts its own in
//! its place instead of sending both; a participant has done so already and swallows it.
//!
//! How the identifiers lie along the ring decides the cost: rising in the direction of the messages, each but the
//! greatest dies at its first hop; falling, each travels all the way to the greatest.

mod appearance;
mod card;
mod label;
mod properties;
mod reason;
mod words;
pub use properties::Ghost;

use crate::links::process_random_below;
use crate::model::Unhashed;
use crate::model::process_parts::MAX_CELLS;
use crate::sim::prelude::*;

/// The identifiers of the textbook's figure, in the direction of the messages from the process that starts.
const TEXTBOOK_IDS: [u32; 8] = [17, 24, 1, 28, 15, 9, 4, 3];

/// State of a process, with the variables of the card's pseudocode.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Variables)]
pub struct ChangRoberts {
    id: u32,
    participant: bool,
    leader: Option<u32>,
    /// Number of ELECTION messages that it has sent in this election.
    sent: u32,
    /// The first IDs that it has received in this election, which only the picture reads.
    #[variable(skip)]
    received: Unhashed<Vec<u32>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("ELECTION", "ID", Special)]
    Election(#[field(name = "id")] u32),
    #[message("ELECTED", "WON", Payload)]
    Elected(#[field(name = "id")] u32),
}

/// Request of the layer above.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Request)]
pub enum Request {
    #[request("start an election")]
    Start,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    /// This process leads.
    #[indication("leader", Elected, "leads, with identifier {_0}")]
    Leads(u32),
    /// Another process leads.
    #[indication("follower", Learn, "learns that {_0} leads")]
    Follows(u32),
}

#[derive(Clone, Debug, Options)]
pub struct Options {
    /// The identifiers along the ring, by process.
    #[option(with = ids)]
    ids: Vec<u32>,
    /// Variant: a smaller identifier travels on as well, so each one comes home and its owner takes itself for elected.
    no_swallow: bool,
    /// Variant: a participant sends its identifier again for every smaller one that arrives.
    forget_participant: bool,
}

impl Algorithm for ChangRoberts {
    type Message = Message;
    type Timer = NoTimer;
    type Request = Request;
    type Indication = Indication;
    type Stable = (); // The algorithm assumes that nobody crashes, so nothing is kept.
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        ChangRoberts {
            id: ctx.options().ids[ctx.me().index()],
            participant: false,
            leader: None,
            sent: 0,
            received: Unhashed::default(),
        }
    }

    fn on_message(&mut self, _: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        match message {
            Message::Election(id) => self.upon_election(id, ctx),
            Message::Elected(id) => self.upon_elected(id, ctx),
        }
    }

    fn on_request(&mut self, Request::Start: Request, ctx: &mut Context<'_, Self>) {
        self.upon_start(ctx);
    }

    fn refusal(&self, Request::Start: &Request) -> Option<&'static str> {
        self.participant.then_some(reason::ALREADY_PARTICIPATING)
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, process: ProcessId, _: &Self, indication: &Indication) {
        match *indication {
            Indication::Leads(id) => ghost.record_leader(process, id),
            Indication::Follows(id) => ghost.record_announcement(process, id),
        }
    }
}

impl ChangRoberts {
    fn upon_start(&mut self, ctx: &mut Context<'_, Self>) {
        if self.participant {
            return ctx.ignore(reason::ALREADY_PARTICIPATING);
        }
        ctx.step(label::START);
        self.send_election(self.id, ctx);
    }

    fn upon_election(&mut self, id: u32, ctx: &mut Context<'_, Self>) {
        let Options { no_swallow, forget_participant, .. } = *ctx.options();
        ctx.step(label::ELECTION);
        if self.received.len() < MAX_CELLS {
            self.received.push(id);
        }

        if id > self.id || no_swallow && id < self.id {
            ctx.step(label::FORWARD);
            self.send_election(id, ctx);
        } else if id == self.id {
            ctx.step(label::WIN);
            self.leader = Some(id);
            ctx.indicate(Indication::Leads(id));
            send_to_next(Message::Elected(id), ctx);
        } else if !self.participant || forget_participant {
            ctx.step(label::REPLACE);
            self.send_election(self.id, ctx);
        } else {
            ctx.step(label::SWALLOW);
            ctx.ignore(reason::SMALLER_ID);
        }
    }

    fn send_election(&mut self, id: u32, ctx: &mut Context<'_, Self>) {
        self.participant = true;
        self.sent += 1;
        send_to_next(Message::Election(id), ctx);
    }

    fn upon_elected(&mut self, id: u32, ctx: &mut Context<'_, Self>) {
        ctx.step(label::ELECTED);
        self.participant = false;
        self.sent = 0;
        self.received.clear();
        if id == self.id {
            return ctx.step(label::DONE);
        }
        ctx.step(label::LEARN);
        self.leader = Some(id);
        ctx.indicate(Indication::Follows(id));
        send_to_next(Message::Elected(id), ctx);
    }
}

/// The ring: every process sends to the next one only, the last to the first.
fn send_to_next(message: Message, ctx: &mut Context<'_, ChangRoberts>) {
    ctx.send(ProcessId((ctx.me().0 + 1) % ctx.count()), message);
}

fn ids(settings: &PlanSettings<'_>) -> Vec<u32> {
    let mut ids = arrange_ids(settings.number("placement"), settings.processes(), settings.seed());
    if settings.variant("duplicate-ids") {
        let half_count = ids.len() / 2;
        (half_count..ids.len()).for_each(|index| ids[index] = ids[index - half_count]);
    }
    ids
}

/// Identifiers of all processes, in the direction of the messages. `placement` is 0 for rising, 1 for falling, 2 for
/// shuffled, 3 for the textbook's figure.
fn arrange_ids(placement: i64, process_count: u16, seed: u64) -> Vec<u32> {
    let mut ids: Vec<u32> = (1..=u32::from(process_count)).collect();
    match placement {
        1 => ids.reverse(),
        2 => {
            // Fisher–Yates shuffle. It uses the random numbers of a process that cannot exist.
            for index in (1..ids.len()).rev() {
                let other = process_random_below(seed, ProcessId(u16::MAX), index as u32, index as u64 + 1);
                ids.swap(index, other as usize);
            }
        }
        // On a larger ring the others come after those of the figure, and are greater.
        3 => ids.iter_mut().zip(TEXTBOOK_IDS.into_iter().chain(29..)).for_each(|(id, textbook_id)| *id = textbook_id),
        _ => {}
    }
    ids
}
