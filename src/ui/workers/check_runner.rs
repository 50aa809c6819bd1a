//! Runs a search in a worker that loads the same program as the page, or in the page itself in slices where there is
//! none.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use gloo_timers::callback::Timeout;
use yew::Callback;

use super::web_worker::WebWorker;
use crate::session::{CheckJob, CheckMessage, CheckProgress, CheckTask, Input, RunningCheck};
use crate::ui::browser::browser;

/// Time between two reports of progress, ms.
const REPORT_INTERVAL_MS: f64 = 150.0;
/// Length of a slice of work in the page's own thread, ms: half a frame.
const SLICE_MS: f64 = 8.0;

thread_local! {
    static RUNNING_CHECK: RefCell<Option<RunningCheck>> = const { RefCell::new(None) };
}

/// In a worker: takes the task of a search. Returns whether it could be read.
pub fn prepare(task: &str) -> bool {
    let running = CheckTask::begin(task).ok();
    RUNNING_CHECK.set(running);
    RUNNING_CHECK.with_borrow(Option::is_some)
}

/// In a worker: searches for `millis` milliseconds. Returns the progress as JSON; empty if there is nothing to do.
pub fn advance_search(millis: f64) -> String {
    let progress = RUNNING_CHECK.with_borrow_mut(|running| Some(running.as_mut()?.work(millis, browser::now_ms)));
    progress.and_then(|progress| serde_json::to_string(&progress).ok()).unwrap_or_default()
}

/// Runs one search. To drop it is to stop it.
pub struct CheckRunner {
    pub check_number: u32,
    _search: Rc<Search>,
}

struct Search {
    check_number: u32,
    task: String,
    dispatch: Callback<Input>,
    worker: RefCell<Option<WebWorker>>,
    /// The search and the timer of its next slice, when it runs in the page's own thread.
    in_page: RefCell<(Option<RunningCheck>, Option<Timeout>)>,
    /// Time of the last report, when the page itself does the search.
    reported_at: Cell<f64>,
}

impl CheckRunner {
    pub fn start(check: &CheckJob, dispatch: Callback<Input>) -> CheckRunner {
        let (number, task) = (check.number, check.task.to_text());
        let search = Rc::new(Search {
            check_number: number,
            task,
            dispatch,
            worker: RefCell::default(),
            in_page: RefCell::default(),
            reported_at: Cell::default(),
        });
        let worker = search.start_worker();
        match worker {
            Some(worker) => {
                *search.worker.borrow_mut() = Some(worker);
                search.request_work();
            }
            None => search.fall_back_to_page(),
        }
        CheckRunner { check_number: number, _search: search }
    }
}

impl Search {
    fn start_worker(self: &Rc<Self>) -> Option<WebWorker> {
        let search = Rc::downgrade(self);
        WebWorker::new(&[self.task.clone().into()], move |answer| {
            if let Some(search) = search.upgrade() {
                search.receive(answer.get(0).as_string());
            }
        })
    }

    fn request_work(&self) {
        if let Some(worker) = &*self.worker.borrow() {
            worker.post_task(&[REPORT_INTERVAL_MS]);
        }
    }

    fn receive(self: &Rc<Self>, answer: Option<String>) {
        let progress: Option<CheckProgress> = answer.and_then(|text| serde_json::from_str(&text).ok());
        let Some(progress) = progress else { return self.fall_back_to_page() };
        let is_over = progress.over;
        self.dispatch.emit(CheckMessage::News(self.check_number, progress).into());
        if !is_over {
            self.request_work();
        }
    }

    /// Restarts the search in the page's thread. The worker is dropped in a later task, because the caller may be its
    /// callback.
    fn fall_back_to_page(self: &Rc<Self>) {
        self.defer(|search| {
            search.worker.borrow_mut().take();
            match CheckTask::begin(&search.task) {
                Ok(running) => {
                    search.in_page.borrow_mut().0 = Some(running);
                    search.run_slice();
                }
                Err(_) => search.dispatch.emit(CheckMessage::Failed(search.check_number).into()),
            }
        });
    }

    fn run_slice(self: Rc<Self>) {
        let Some(mut running) = self.in_page.borrow_mut().0.take() else { return };
        let progress = running.work(SLICE_MS, browser::now_ms);
        self.in_page.borrow_mut().0 = Some(running);
        if !progress.over {
            self.defer(Search::run_slice);
            if browser::now_ms() - self.reported_at.get() < REPORT_INTERVAL_MS {
                return;
            }
        }
        self.reported_at.set(browser::now_ms());
        self.dispatch.emit(CheckMessage::News(self.check_number, progress).into());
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
