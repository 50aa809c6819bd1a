//! The animation-frame loop. It runs only while something moves, and ends with its owner.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use wasm_bindgen::prelude::*;

type FrameCallback = Closure<dyn FnMut(f64)>;

/// A loop of animation frames that stops by itself when `tick` returns false.
pub struct AnimationLoop {
    request_id: Rc<Cell<Option<i32>>>,
    tick: Rc<RefCell<Option<FrameCallback>>>,
}

impl AnimationLoop {
    /// `tick` gets the milliseconds since the frame before, at most 100, and says whether to go on.
    pub fn new(mut tick: impl FnMut(f64) -> bool + 'static) -> AnimationLoop {
        let request_id = Rc::new(Cell::new(None));
        let callback: Rc<RefCell<Option<FrameCallback>>> = Rc::default();
        let (shared_request_id, weak_callback) = (request_id.clone(), Rc::downgrade(&callback));
        let mut last_frame_ms = None::<f64>;
        *callback.borrow_mut() = Some(Closure::new(move |now: f64| {
            shared_request_id.set(None);
            // After a pause, or in a tab that was hidden, time does not leap.
            let elapsed = last_frame_ms.map_or(16.0, |last_frame_ms| (now - last_frame_ms).clamp(0.0, 100.0));
            last_frame_ms = Some(now);
            if tick(elapsed) {
                if let Some(callback) = weak_callback.upgrade() {
                    shared_request_id.set(schedule_frame(&callback));
                }
            } else {
                last_frame_ms = None;
            }
        }));
        AnimationLoop { request_id, tick: callback }
    }

    /// Makes sure that a frame will come.
    pub fn request_frame(&self) {
        if self.request_id.get().is_none() {
            self.request_id.set(schedule_frame(&self.tick));
        }
    }
}

impl Drop for AnimationLoop {
    fn drop(&mut self) {
        if let (Some(request_id), Some(window)) = (self.request_id.take(), web_sys::window()) {
            // Failing to cancel a frame that is gone is as good as cancelling it.
            let _ = window.cancel_animation_frame(request_id);
        }
    }
}

fn schedule_frame(tick: &Rc<RefCell<Option<FrameCallback>>>) -> Option<i32> {
    let tick = tick.borrow();
    web_sys::window()?.request_animation_frame(tick.as_ref()?.as_ref().unchecked_ref()).ok()
}
