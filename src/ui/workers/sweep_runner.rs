//! Sweeps in workers, one for each core up to eight; where there are none, in the page itself in slices.
//!
//! A worker loads the page's own script and its compiled module. It is told the plan as a document and then a few seeds
//! at a time, and answers with rows of numbers. To stop a sweep is to end its workers.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use gloo_timers::callback::Timeout;
use yew::Callback;

use super::web_worker::WebWorker;
use crate::document;
use crate::model::Set;
use crate::session::{Input, SweepJob, SweepMessage};
use crate::sweep::{FOREVER, RunOutcome, SeedRun, SweepPlan};
use crate::ui::app::SharedSession;
use crate::ui::browser::browser;

/// Time that a worker's batch of seeds should take, ms: short enough to show progress, long enough to cost little.
const BATCH_MS: f64 = 60.0;
/// No worker is given more seeds than this at a time.
const MAX_BATCH_SIZE: u32 = 200;
/// Length of a slice of work in the page's own thread, ms: half a frame.
const SLICE_MS: f64 = 8.0;
/// Number of events after which a slice checks whether its time is up.
const EVENTS_BETWEEN_CLOCK_READS: u32 = 200;

thread_local! {
    static SWEEP_PLAN: RefCell<Option<SweepPlan>> = const { RefCell::new(None) };
}

/// In a worker: takes the document of a sweep. Returns whether it could be read.
pub fn prepare(document: &str, max_events: u32) -> bool {
    let plan = document::open(document).and_then(|opened| SweepPlan::new(&opened.document, max_events, FOREVER));
    SWEEP_PLAN.set(plan.ok());
    SWEEP_PLAN.with_borrow(Option::is_some)
}

/// In a worker: the outcomes of `count` seeds from `first_seed` on, as rows of numbers in JSON.
pub fn run(first_seed: u32, count: u32) -> String {
    let row = |plan: &SweepPlan, seed: u32| plan.run(seed.into()).row();
    let rows: Vec<Vec<u64>> = SWEEP_PLAN.with_borrow(|plan| {
        plan.iter().flat_map(|plan| (first_seed..first_seed + count).map(|seed| row(plan, seed))).collect()
    });
    serde_json::to_string(&rows).unwrap_or_default()
}

/// Runs one sweep. To drop it is to stop it.
pub struct SweepRunner {
    pub sweep_number: u32,
    _pool: Rc<Pool>,
}

struct Pool {
    sweep_number: u32,
    plan: SweepPlan,
    last_seed: u32,
    next_seed: Cell<u32>,
    worker_count: Cell<u32>,
    session: SharedSession,
    dispatch: Callback<Input>,
    members: RefCell<Vec<PoolWorker>>,
    in_page: RefCell<WorkInPage>,
}

/// Worker, with the number of seeds that it gets at a time.
struct PoolWorker {
    worker: WebWorker,
    batch_size: u32,
}

/// State of a sweep that runs in the page's own thread.
#[derive(Default)]
struct WorkInPage {
    /// Seeds that workers had finished before the workers failed.
    done_seeds: Set<u32>,
    run: Option<SeedRun>,
    timer: Option<Timeout>,
}

impl SweepRunner {
    pub fn start(sweep: &SweepJob, session: SharedSession, dispatch: Callback<Input>) -> SweepRunner {
        let (number, plan, last_seed) = (sweep.number, sweep.job.clone(), sweep.wanted);
        let (next_seed, worker_count, members, in_page) =
            (Cell::new(1), Cell::new(0), RefCell::default(), RefCell::default());
        let pool = Rc::new(Pool {
            sweep_number: number,
            plan,
            last_seed,
            next_seed,
            worker_count,
            session,
            dispatch,
            members,
            in_page,
        });
        for _ in 0..browser::worker_count().min(last_seed) {
            match pool.start_worker() {
                Some(member) => pool.members.borrow_mut().push(member),
                None => break,
            }
        }
        let worker_count = pool.members.borrow().len();
        pool.worker_count.set(worker_count as u32);
        if worker_count == 0 {
            pool.fall_back_to_page();
        } else {
            pool.send(SweepMessage::Workers { number, workers: worker_count as u32 });
            (0..worker_count).for_each(|member| pool.assign_batch(member));
        }
        SweepRunner { sweep_number: number, _pool: pool }
    }
}

impl Pool {
    fn send(&self, message: SweepMessage) {
        self.dispatch.emit(message.into());
    }

    /// A worker that has been told what to run.
    fn start_worker(self: &Rc<Self>) -> Option<PoolWorker> {
        let index = self.members.borrow().len();
        let document = self.plan.document().to_json().ok()?;
        let pool = Rc::downgrade(self);
        let worker = WebWorker::new(&[document.into(), self.plan.events.into()], move |answer| {
            if let Some(pool) = pool.upgrade() {
                pool.receive(index, &answer.get(0).as_string().unwrap_or_default(), answer.get(1).as_f64());
            }
        })?;
        Some(PoolWorker { worker, batch_size: 1 })
    }

    /// Gives a worker its next seeds, if any are left.
    fn assign_batch(&self, index: usize) {
        let first_seed = self.next_seed.get();
        let mut members = self.members.borrow_mut();
        let Some(member) = members.get_mut(index).filter(|_| first_seed <= self.last_seed) else { return };
        // The last seeds are shared out, so that nobody waits for one worker at the end.
        let fair_share = (self.last_seed - first_seed + 1).div_ceil(self.worker_count.get().max(1));
        let count = member.batch_size.min(fair_share);
        self.next_seed.set(first_seed + count);
        member.worker.post_task(&[first_seed.into(), count.into()]);
    }

    /// Takes a worker's answer. `worked_ms`: time that it took, ms.
    fn receive(self: &Rc<Self>, index: usize, answer: &str, worked_ms: Option<f64>) {
        let rows: Option<Vec<Vec<u64>>> = serde_json::from_str(answer).ok();
        let outcomes = rows.and_then(|rows| rows.iter().map(|row| RunOutcome::of_row(row)).collect::<Option<Vec<_>>>());
        let Some(outcomes) = outcomes.filter(|outcomes| !outcomes.is_empty()) else { return self.fall_back_to_page() };
        if let Some(member) = self.members.borrow_mut().get_mut(index) {
            // A batch grows at most eightfold, because a single measurement is noisy.
            let ideal_size =
                f64::from(member.batch_size) * (BATCH_MS / worked_ms.unwrap_or(BATCH_MS).max(0.1)).min(8.0);
            member.batch_size = (ideal_size as u32).clamp(1, MAX_BATCH_SIZE);
        }
        self.assign_batch(index);
        self.send(SweepMessage::Came { number: self.sweep_number, outcomes });
    }

    /// Goes on without workers. They are dropped in a later task, because the caller may be one of their callbacks.
    fn fall_back_to_page(self: &Rc<Self>) {
        if let Some(sweep) = &self.session.borrow().workspace.sweeps.last {
            self.in_page.borrow_mut().done_seeds = sweep.outcomes.iter().map(|outcome| outcome.seed as u32).collect();
        }
        self.next_seed.set(1);
        let pool = Rc::downgrade(self);
        self.defer(
            move |pool| {
                pool.members.borrow_mut().clear();
                pool.send(SweepMessage::Workers { number: pool.sweep_number, workers: 0 });
                pool.run_slice();
            },
            pool,
        );
    }

    fn defer(&self, work: impl FnOnce(Rc<Pool>) + 'static, pool: Weak<Pool>) {
        let timer = Timeout::new(0, move || {
            if let Some(pool) = pool.upgrade() {
                work(pool);
            }
        });
        self.in_page.borrow_mut().timer = Some(timer);
    }

    /// Does one slice of the sweep in the page's thread, and schedules the next.
    fn run_slice(self: Rc<Self>) {
        let deadline_ms = browser::now_ms() + SLICE_MS;
        let mut outcomes = Vec::new();
        let mut run = self.in_page.borrow_mut().run.take();
        while browser::now_ms() < deadline_ms {
            match run.take().or_else(|| self.next_run()) {
                None => break,
                Some(mut current) => {
                    if current.advance(EVENTS_BETWEEN_CLOCK_READS) {
                        outcomes.push(current.outcome());
                    } else {
                        run = Some(current);
                    }
                }
            }
        }
        let has_more_work = run.is_some() || self.next_seed.get() <= self.last_seed;
        self.in_page.borrow_mut().run = run;
        if !outcomes.is_empty() {
            self.send(SweepMessage::Came { number: self.sweep_number, outcomes });
        }
        if has_more_work {
            self.defer(Pool::run_slice, Rc::downgrade(&self));
        }
    }

    fn next_run(&self) -> Option<SeedRun> {
        let mut next_seed = self.next_seed.get();
        while self.in_page.borrow().done_seeds.contains(&next_seed) {
            next_seed += 1;
        }
        self.next_seed.set(next_seed.saturating_add(1));
        (next_seed <= self.last_seed).then(|| self.plan.start(next_seed.into()))
    }
}
