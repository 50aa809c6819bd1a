//! Runs a search in a worker that loads the same program as the page, or in the page itself in slices where there is
//! none.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use gloo_timers::callback::Timeout;
use yew::Callback;

use super::web_worker::WebWorker;
use crate::assignment::StageCheck;
use crate::session::{CheckJob, CheckMessage, CheckProgress, CheckTask, Input, RunningCheck, StageNews, StageTask};
use crate::ui::browser::browser;

/// Time between two reports of progress, ms.
const REPORT_INTERVAL_MS: f64 = 150.0;
/// Length of a slice of work in the page's own thread, ms: half a frame.
const SLICE_MS: f64 = 8.0;

thread_local! {
    static JOB: RefCell<Option<Job>> = const { RefCell::new(None) };
}

/// A search of the open run, or a stage of an assignment.
enum Job {
    Search(Box<RunningCheck>),
    Stage(Box<StageCheck>),
}

impl Job {
    fn begin(task: &str) -> Option<Job> {
        Some(match serde_json::from_str(task) {
            Ok(StageTask { work, stage }) => {
                Job::Stage(Box::new(StageCheck::new(work.assignment.text()?, &work.source, stage).ok()?))
            }
            Err(_) => Job::Search(Box::new(CheckTask::begin(task).ok()?)),
        })
    }

    /// Works for about this long. Returns the progress as JSON, and whether the job is over.
    fn work(&mut self, millis: f64) -> (String, bool) {
        match self {
            Job::Search(search) => {
                let progress = search.work(millis, browser::now_ms);
                (serde_json::to_string(&progress).unwrap_or_default(), progress.over)
            }
            Job::Stage(stage) => {
                let deadline = browser::now_ms() + millis;
                let news = loop {
                    match stage.work() {
                        Some(outcome) => break StageNews::Done(Box::new(outcome)),
                        None if browser::now_ms() >= deadline => break StageNews::Searching(stage.progress()),
                        None => {}
                    }
                };
                (serde_json::to_string(&news).unwrap_or_default(), matches!(news, StageNews::Done(_)))
            }
        }
    }
}

/// In a worker: takes the task of a search. Returns whether it could be read.
pub fn prepare(task: &str) -> bool {
    JOB.set(Job::begin(task));
    JOB.with_borrow(Option::is_some)
}

/// In a worker: searches for `millis` milliseconds. Returns the progress as JSON; empty if there is nothing to do.
pub fn advance_search(millis: f64) -> String {
    JOB.with_borrow_mut(|job| job.as_mut().map(|job| job.work(millis).0)).unwrap_or_default()
}

/// Takes the progress as JSON, which is empty if the search has failed. Returns whether the search is over.
pub type Report = Callback<String, bool>;

/// Runs one search at a time. To drop it is to stop it.
pub struct CheckRunner(Rc<Search>);

struct Search {
    task: RefCell<(String, Report)>,
    worker: RefCell<Option<WebWorker>>,
    /// Whether the worker has ever answered. If it fails after that, the same search would take the page down too.
    has_answered: Cell<bool>,
    is_finished: Cell<bool>,
    /// The search and the timer of its next slice, when it runs in the page's own thread.
    in_page: RefCell<(Option<Job>, Option<Timeout>)>,
    /// Time of the last report, when the page itself does the search.
    reported_at: Cell<f64>,
}

impl CheckRunner {
    pub fn of_search(check: &CheckJob, dispatch: Callback<Input>) -> CheckRunner {
        let number = check.number;
        let report = Callback::from(move |answer: String| {
            let progress: Option<CheckProgress> = serde_json::from_str(&answer).ok();
            let is_over = progress.as_ref().is_none_or(|progress| progress.over);
            let message =
                progress.map_or(CheckMessage::Failed(number), |progress| CheckMessage::News(number, progress));
            dispatch.emit(message.into());
            is_over
        });
        CheckRunner::start(check.task.to_text(), report)
    }

    pub fn start(task: String, report: Report) -> CheckRunner {
        let search = Rc::new(Search {
            task: RefCell::new((task, report)),
            worker: RefCell::default(),
            has_answered: Cell::default(),
            is_finished: Cell::default(),
            in_page: RefCell::default(),
            reported_at: Cell::default(),
        });
        search.worker.replace(search.start_worker());
        search.request_work();
        CheckRunner(search)
    }

    /// Whether its search has ended without a failure, so that it can take another.
    pub fn is_finished(&self) -> bool {
        self.0.is_finished.get()
    }

    pub fn restart(&self, task: String, report: Report) {
        self.0.worker.borrow_mut().take_if(|worker| worker.prepare(&[task.as_str().into()]).is_none());
        self.0.task.replace((task, report));
        self.0.is_finished.set(false);
        self.0.request_work();
    }
}

impl Search {
    fn start_worker(self: &Rc<Self>) -> Option<WebWorker> {
        let search = Rc::downgrade(self);
        WebWorker::new(&[self.task.borrow().0.as_str().into()], move |answer| {
            if let Some(search) = search.upgrade() {
                search.receive(answer.get(0).as_string().unwrap_or_default());
            }
        })
    }

    fn request_work(self: &Rc<Self>) {
        match &*self.worker.borrow() {
            Some(worker) => worker.post_task(&[REPORT_INTERVAL_MS]),
            None => self.fall_back_to_page(),
        }
    }

    /// Passes on the progress, and returns whether the search is over.
    fn report(&self, answer: String) -> bool {
        let (report, has_failed) = (self.task.borrow().1.clone(), answer.is_empty());
        let is_over = report.emit(answer);
        self.is_finished.set(is_over && !has_failed);
        is_over
    }

    fn receive(self: &Rc<Self>, answer: String) {
        if answer.is_empty() && !self.has_answered.get() {
            return self.fall_back_to_page();
        }
        self.has_answered.set(true);
        if !self.report(answer) {
            self.request_work();
        }
    }

    /// Restarts the search in the page's thread. The worker is dropped in a later task, because the caller may be its
    /// callback.
    fn fall_back_to_page(self: &Rc<Self>) {
        self.defer(|search| {
            search.worker.borrow_mut().take();
            search.in_page.borrow_mut().0 = Job::begin(&search.task.borrow().0);
            search.run_slice();
        });
    }

    fn run_slice(self: Rc<Self>) {
        let progress = self.in_page.borrow_mut().0.as_mut().map(|job| job.work(SLICE_MS));
        let (answer, is_over) = progress.unwrap_or((String::new(), true));
        if !is_over {
            self.defer(Search::run_slice);
            if browser::now_ms() - self.reported_at.get() < REPORT_INTERVAL_MS {
                return;
            }
        }
        self.reported_at.set(browser::now_ms());
        self.report(answer);
    }

    fn defer(self: &Rc<Self>, work: impl FnOnce(Rc<Search>) + 'static) {
        let search: Weak<Search> = Rc::downgrade(self);
        let timer = Timeout::new(0, move || {
            if let Some(search) = search.upgrade() {
                work(search);
            }
        });
        self.in_page.borrow_mut().1 = Some(timer);
    }
}
