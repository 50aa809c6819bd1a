//! A worker that loads the same program as the page, and is ended when it is dropped.

use js_sys::Array;
use wasm_bindgen::prelude::*;

use crate::ui::browser::{browser, texts};

pub struct WebWorker {
    worker: web_sys::Worker,
    _on_message: Closure<dyn FnMut(web_sys::MessageEvent)>,
    _on_error: Closure<dyn FnMut(JsValue)>,
}

impl WebWorker {
    /// Starts a worker with these arguments. `on_answer` gets its answers, and an empty array when it fails.
    pub fn new(arguments: &[JsValue], on_answer: impl Fn(Array) + Clone + 'static) -> Option<WebWorker> {
        let worker: web_sys::Worker = texts::call_files("startWorker", &[])?.unchecked_into();
        let on_message = on_answer.clone();
        let message_handler = Closure::new(move |event: web_sys::MessageEvent| on_message(Array::from(&event.data())));
        let error_handler = Closure::new(move |_: JsValue| on_answer(Array::new()));
        worker.set_onmessage(Some(message_handler.as_ref().unchecked_ref()));
        worker.set_onerror(Some(error_handler.as_ref().unchecked_ref()));
        let worker = WebWorker { worker, _on_message: message_handler, _on_error: error_handler };
        worker.prepare(arguments).map(|()| worker)
    }

    /// Gives the worker a job, in place of the one that it had.
    pub fn prepare(&self, arguments: &[JsValue]) -> Option<()> {
        let message = Array::of2(&browser::script_url()?.into(), &wasm_bindgen::module());
        arguments.iter().for_each(|argument| _ = message.push(argument));
        self.worker.post_message(&message).ok()
    }

    /// Starts a worker that assists this one. Once it has loaded, it answers with a port, which this worker then gets.
    pub fn start_assistant(&self, task: &str) -> Option<WebWorker> {
        let driver = self.worker.clone();
        let assistant = WebWorker::new(&[task.into()], move |ports| {
            if ports.length() > 0 {
                let _ = driver.post_message_with_transfer(&ports, &ports);
            }
        })?;
        assistant.worker.post_message(&"assist".into()).ok()?;
        Some(assistant)
    }

    /// Sends the worker its next task, in numbers.
    pub fn post_task(&self, numbers: &[f64]) {
        let message: Array = numbers.iter().map(|number| JsValue::from(*number)).collect();
        // It fails only for what cannot be copied; these are numbers.
        let _ = self.worker.post_message(&message);
    }
}

impl Drop for WebWorker {
    fn drop(&mut self) {
        // An answer may be under way still.
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}
