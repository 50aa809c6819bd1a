//! The φ-accrual failure detector: it says how sure it is that a process has crashed, and leaves it to others what to
//! do.
//!
//! Each process sends heartbeats, and notes how long it was between those of each other one. From the mean of these
//! intervals and from how much they vary follows how likely it is that the next heartbeat is still to come. φ grows as
//! that gets less likely: at φ = 1 one in ten would be so late, at φ = 3 one in a thousand. So the detector adapts to
//! slow and to unsteady links by itself.
//!
//! Here an application reacts at three levels of φ. When each is reached follows from the last heartbeat, so there is a
//! timer instead of a number that is computed again and again.

mod appearance;
mod card;
mod label;
mod picture;
mod properties;
mod reason;
mod window;
mod words;
pub use window::Window;

use crate::sim;
use crate::sim::prelude::*;

/// State of a process, which watches all the others.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PhiAccrual {
    /// Number of its last heartbeat.
    seq: u32,
    others: Map<ProcessId, Watched>,
}

/// What a process knows of a peer that it monitors.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Watched {
    /// When its last heartbeat arrived, by the own clock.
    last_arrival: Option<Time>,
    window: Window,
    /// Number of levels that φ has reached since the last heartbeat.
    level: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
#[message("HEARTBEAT", "HB", Control)]
pub struct Heartbeat {
    seq: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// The next heartbeat is due.
    Beat,
    /// φ of this process reaches the next level.
    Level(ProcessId),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("doubt", Note, "misses {process}: φ is {phi}")]
    Doubts { process: ProcessId, phi: u32 },
    #[indication("suspect", Abort, "suspects {process}: φ is {phi}")]
    Suspects { process: ProcessId, phi: u32 },
    #[indication("restore", Note, "trusts {_0} again")]
    Trusts(ProcessId),
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(ms)]
    period: u64,
    /// φ at which a process is taken for crashed.
    threshold: u32,
    /// Number of intervals that are kept.
    window: u32,
    /// Least standard deviation, in microseconds.
    #[option(ms)]
    deviation: u64,
    /// Variant: every pause is kept as an interval, however long.
    include_outage: bool,
    /// Variant: only the mean of the intervals counts, not their deviation.
    mean_only: bool,
}

impl Options {
    /// The levels of φ at which the application reacts.
    pub fn levels(&self) -> [u32; 3] {
        [1, 3, self.threshold]
    }
}

type Ctx<'a> = Context<'a, PhiAccrual>;

impl Algorithm for PhiAccrual {
    type Message = Heartbeat;
    type Timer = Timer;
    type Request = NoRequest;
    type Indication = Indication;
    type Stable = (); // Whoever comes back begins anew.
    type Options = Options;
    type Ghost = ();

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] = &[Premise::MinimumDelay, Premise::OpenEnded];
    const HINTS: Hints = Hints { reads_clock: true, random_reaches_state: false, ..Hints::DEFAULT };

    fn on_start(ctx: &mut Ctx<'_>) -> Self {
        let mut process =
            PhiAccrual { seq: 0, others: ctx.others().map(|other| (other, Watched::default())).collect() };
        for (other, watched) in process.others.iter() {
            ctx.set_timer(Timer::Level(*other), watched.next_level_delay(ctx.options()));
        }
        process.send_heartbeat(ctx);
        process
    }

    fn on_recover((): (), ctx: &mut Ctx<'_>) -> Self {
        let seq = (ctx.now().0 / MILLISECOND) as u32; // Above all numbers from before the crash.
        PhiAccrual { seq, ..Self::on_start(ctx) }
    }

    fn on_message(&mut self, from: ProcessId, _: Heartbeat, ctx: &mut Ctx<'_>) {
        self.upon_heartbeat(from, ctx);
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match timer {
            Timer::Beat => self.send_heartbeat(ctx),
            Timer::Level(process) => self.upon_level(process, ctx),
        }
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }
}

impl PhiAccrual {
    fn send_heartbeat(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::BEAT);
        self.seq += 1;
        ctx.send_all(ctx.others(), &Heartbeat { seq: self.seq });
        ctx.set_timer(Timer::Beat, ctx.options().period);
    }

    fn upon_heartbeat(&mut self, from: ProcessId, ctx: &mut Ctx<'_>) {
        let options = ctx.options();
        let Some(watched) = self.others.get_mut(&from) else { return };
        let was_suspected = watched.level == options.levels().len() as u32;
        if let Some(last_arrival) = watched.last_arrival {
            if was_suspected && !options.include_outage {
                ctx.step(label::OUTAGE);
            } else {
                ctx.step(label::NOTE);
                watched.window.push(ctx.now().since(last_arrival), options.window);
            }
        }
        watched.last_arrival = Some(ctx.now());
        watched.level = 0;
        if was_suspected {
            ctx.indicate(Indication::Trusts(from));
        }
        ctx.step(label::WAIT);
        ctx.set_timer(Timer::Level(from), watched.next_level_delay(options));
    }

    fn upon_level(&mut self, process: ProcessId, ctx: &mut Ctx<'_>) {
        let options = ctx.options();
        let Some(watched) = self.others.get_mut(&process) else { return };
        let elapsed = watched.next_level_delay(options);
        let Some(&phi) = options.levels().get(watched.level as usize) else {
            return ctx.ignore(reason::ALREADY_SUSPECTED);
        };
        watched.level += 1;
        if watched.level == options.levels().len() as u32 {
            ctx.step(label::SUSPECT);
            ctx.indicate(Indication::Suspects { process, phi });
        } else {
            ctx.step(label::DOUBT);
            ctx.indicate(Indication::Doubts { process, phi });
            ctx.set_timer(Timer::Level(process), watched.next_level_delay(options).saturating_sub(elapsed));
        }
    }
}

impl Watched {
    /// How long after the last heartbeat φ reaches the next level, in microseconds.
    fn next_level_delay(&self, options: &Options) -> u64 {
        let levels = options.levels();
        let phi = levels[(self.level as usize).min(levels.len() - 1)];
        match self.window.mean() {
            Some(mean) if options.mean_only => mean,
            Some(_) => self.window.time_of(phi, options.deviation),
            None => Window::of(options.period).time_of(phi, options.deviation),
        }
    }
}

/// Not derived, because there is one timer for each process.
impl sim::Timer for Timer {
    fn key(self) -> u32 {
        match self {
            Timer::Beat => 0,
            Timer::Level(process) => u32::from(process.0) + 1,
        }
    }

    fn from_key(key: u32) -> Option<Self> {
        match key.checked_sub(1) {
            None => Some(Timer::Beat),
            Some(process) => u16::try_from(process).ok().map(|process| Timer::Level(ProcessId(process))),
        }
    }

    fn name(self) -> &'static str {
        match self {
            Timer::Beat => "heartbeat",
            Timer::Level(_) => "level of φ",
        }
    }
}
