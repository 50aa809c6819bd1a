//! The animation-frame loop. It runs only while something moves, and ends with its owner.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use wasm_bindgen::prelude::*;

type Tick = Closure<dyn FnMut(f64)>;

/// A loop of animation frames that stops by itself when `tick` returns false.
pub struct AnimationLoop {
    request_id: Rc<Cell<Option<i32>>>,
    tick: Rc<RefCell<Option<Tick>>>,
}

impl AnimationLoop {
    /// `tick` gets the milliseconds since the frame before, at most 100, and says whether to go on.
    pub fn new(mut tick: impl FnMut(f64) -> bool + 'static) -> AnimationLoop {
        let request_id = Rc::new(Cell::new(None));
        let callback: Rc<RefCell<Option<Tick>>> = Rc::default();
        let (own_request_id, own_callback) = (request_id.clone(), Rc::downgrade(&callback));
        let mut last = None::<f64>;
        *callback.borrow_mut() = Some(Closure::new(move |now: f64| {
            own_request_id.set(None);
            // After a pause, or in a tab that was hidden, time does not leap.
            let elapsed = last.map_or(16.0, |last| (now - last).clamp(0.0, 100.0));
            last = Some(now);
            if tick(elapsed) {
                if let Some(callback) = own_callback.upgrade() {
                    own_request_id.set(request(&callback));
                }
            } else {
                last = None;
            }
        }));
        AnimationLoop { request_id, tick: callback }
    }

    /// Makes sure that a frame will come.
    pub fn request_frame(&self) {
        if self.request_id.get().is_none() {
            self.request_id.set(request(&self.tick));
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

fn request(tick: &Rc<RefCell<Option<Tick>>>) -> Option<i32> {
    let tick = tick.borrow();
    web_sys::window()?.request_animation_frame(tick.as_ref()?.as_ref().unchecked_ref()).ok()
}
