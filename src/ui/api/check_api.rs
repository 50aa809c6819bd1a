//! `orrery.check`: a search as a promise; `orrery.on`: listeners for its progress.

use std::cell::RefCell;

use js_sys::{Function, JSON, Promise, Reflect};
use wasm_bindgen::prelude::*;

use super::api::{Orrery, change_session, js_error, to_js_value};
use super::arguments;
use crate::session::{CheckJob, Session};
use crate::ui::app::SharedSession;
use crate::ui::tools;

/// Promise that is settled when the search with this number ends.
struct PendingPromise {
    check_number: u32,
    resolve: Function,
    reject: Function,
}

#[derive(Default)]
struct Subscribers {
    promises: Vec<PendingPromise>,
    listeners: Vec<Function>,
    /// Progress that the listeners were last told: the number of the search, its milliseconds, whether it is over.
    last_progress: (u32, u64, bool),
}

thread_local! {
    static SUBSCRIBERS: RefCell<Subscribers> = RefCell::default();
}

#[wasm_bindgen]
impl Orrery {
    /// Starts the model checker and returns a promise of its report: `{property, pace: "free" | "clock", budget, from,
    /// states, reduce}`. Options that the panel would refuse reject the promise.
    pub fn check(&self, options: JsValue) -> Promise {
        let text = if options.is_undefined() { Ok("{}".to_owned()) } else { arguments::json("check", &options) };
        let check_number =
            text.and_then(|text| change_session(|session| (tools::require()?.start_check)(session, &text)));
        Promise::new(&mut |resolve, reject| match &check_number {
            Ok(check_number) => SUBSCRIBERS.with_borrow_mut(|subscribers| {
                subscribers.promises.push(PendingPromise { check_number: *check_number, resolve, reject })
            }),
            Err(error) => call_script(&reject, error),
        })
    }

    /// Calls `listener` with `{states, transitions, depth, …}` while a search goes on.
    pub fn on(&self, event: JsValue, listener: JsValue) -> Result<(), JsValue> {
        let listener = validate_listener("on", &event, listener)?;
        SUBSCRIBERS.with_borrow_mut(|subscribers| subscribers.listeners.push(listener));
        Ok(())
    }

    pub fn off(&self, event: JsValue, listener: JsValue) -> Result<(), JsValue> {
        let listener = validate_listener("off", &event, listener)?;
        SUBSCRIBERS.with_borrow_mut(|subscribers| subscribers.listeners.retain(|other| *other != listener));
        Ok(())
    }
}

/// The listener as a function. Fails if it is not a function, or if the event is unknown.
fn validate_listener(method: &str, event: &JsValue, listener: JsValue) -> Result<Function, JsValue> {
    let event = event.as_string().unwrap_or_default();
    if event != "progress" {
        return Err(js_error(&format!("unknown event “{event}”; expected progress")));
    }
    listener.dyn_into().map_err(|_| js_error(&format!("orrery.{method} expects a listener function")))
}

/// Calls a script's function. Errors that it throws are ignored, because they are the script's own.
fn call_script(function: &Function, argument: &JsValue) {
    let _ = function.call1(&JsValue::UNDEFINED, argument);
}

/// Reports the last search to listeners and pending promises. They may call the page in turn, so the session is not
/// borrowed meanwhile.
pub fn notify_subscribers(session: &SharedSession) {
    let calls = due_calls(&session.borrow());
    calls.iter().for_each(|(function, argument)| call_script(function, argument));
}

fn due_calls(session: &Session) -> Vec<(Function, JsValue)> {
    let mut calls = Vec::new();
    let Some(check) = &session.workspace.checks.last else { return calls };
    let is_over = |promise: &mut PendingPromise| promise.check_number < check.number || !check.running;
    let progress_key = (check.number, check.news.millis, check.news.over);
    let (listeners, settled) = SUBSCRIBERS.with_borrow_mut(|subscribers| {
        let is_new =
            std::mem::replace(&mut subscribers.last_progress, progress_key) != progress_key && check.news.rounds > 0;
        (
            if is_new { subscribers.listeners.clone() } else { Vec::new() },
            subscribers.promises.extract_if(.., is_over).collect::<Vec<_>>(),
        )
    });
    if let (false, Ok(progress)) = (listeners.is_empty(), to_js_value(&check.progress())) {
        calls.extend(listeners.into_iter().map(|listener| (listener, progress.clone())));
    }
    for PendingPromise { check_number: number, resolve, reject } in settled {
        let result = if number < check.number {
            Err("another search was started".to_owned())
        } else if check.failed {
            Err("the search couldn't run in this browser".to_owned())
        } else {
            report(check)
        };
        calls.push(match result {
            Ok(report) => (resolve, report),
            Err(text) => (reject, js_error(&text)),
        });
    }
    calls
}

/// Report of a search. If it found a run, `scenario` holds the searched run with the found one as a fork.
fn report(check: &CheckJob) -> Result<JsValue, String> {
    let report = to_js_value(&check.report())?;
    if let Some(text) = check.best().and_then(|goal| check.document(goal)) {
        let scenario =
            JSON::parse(&text).map_err(|_| "the browser couldn't parse the run that was found".to_owned())?;
        let _ = Reflect::set(&report, &"scenario".into(), &scenario);
    }
    if let Some(news) = check.plain_news() {
        let (field, value) = match &news.found {
            Some(found) => ("freedoms", to_js_value(&found.freedoms)?),
            None => ("explored", to_js_value(&news.coverage)?),
        };
        let _ = Reflect::set(&report, &field.into(), &value);
    }
    if !check.unexplored().is_empty() {
        let _ = Reflect::set(&report, &"unexplored".into(), &to_js_value(&check.unexplored())?);
    }
    Ok(report)
}
