//! The stage of a player: its canvas, the loop of frames that paints it, and what the pointer is doing there.

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen::prelude::*;
use web_sys::HtmlCanvasElement;
use yew::prelude::*;

use super::frame::{self, Frames};
use super::picture::sheet::PictureCanvas;
use crate::player::PlayerInput;
use crate::scene::draw::theme::Theme;
use crate::session::Input;
use crate::ui::app::SharedSession;
use crate::ui::browser::browser;
use crate::ui::canvas::animation::AnimationLoop;
use crate::ui::canvas::colours::CanvasColours;
use crate::ui::input::listeners::SizeObserver;
use crate::ui::input::pinch::zoom_listeners;
use crate::ui::input::pull::TimeDrag;

/// The picture of the run, while it is on the page.
pub type SharedPicture = Rc<RefCell<Option<PictureCanvas>>>;

/// What the run page and the compact player both need to show a session's run.
pub struct Stage {
    pub session: SharedSession,
    /// Sends a message about the whole run to the stage's owner.
    pub dispatch: Callback<Input>,
    pub picture: SharedPicture,
    pub canvas: NodeRef,
    pub tooltip: NodeRef,
    pub palette: CanvasColours,
    /// Without it, neither the clock nor the picture moves.
    pub animation: Option<AnimationLoop>,
    /// Drag on the picture of a watched run, which moves the playhead.
    pub time_drag: Option<TimeDrag>,
    /// Distance that the wheel has turned over the picture since its last whole step, px. It's `None` if the wheel
    /// belongs to a page around the player.
    pub wheel_remainder: Option<f64>,
    size_observer: Option<SizeObserver>,
}

impl Stage {
    pub fn new(session: SharedSession, dispatch: Callback<Input>, steps_by_wheel: bool) -> Stage {
        Stage {
            session,
            dispatch,
            picture: SharedPicture::default(),
            canvas: NodeRef::default(),
            tooltip: NodeRef::default(),
            palette: CanvasColours::new(browser::theme()),
            animation: None,
            time_drag: None,
            wheel_remainder: steps_by_wheel.then_some(0.0),
            size_observer: None,
        }
    }

    /// Like `dispatch`, for the controls. They show the visible run, whose events have other numbers in the whole run.
    pub fn visible_dispatch(&self) -> Callback<Input> {
        let session = self.session.clone();
        self.dispatch.reform(move |input| match input {
            Input::Player(PlayerInput::Playback(message)) => session.borrow().to_whole_run(message.into()).into(),
            Input::Player(PlayerInput::Select(message)) => session.borrow().to_whole_run(message.into()).into(),
            input => input,
        })
    }

    /// Starts the loop of animation frames. It calls `clock_ran` when the text around the picture is out of date.
    pub fn start_animation(&mut self, clock_ran: Callback<()>) {
        let (picture, session, dispatch) = (self.picture.clone(), self.session.clone(), self.dispatch.clone());
        let (node, mut frames) = (self.canvas.clone(), Frames::default());
        self.animation = Some(AnimationLoop::new(move |elapsed_ms| {
            let mut painter = picture.borrow_mut();
            let Some(canvas) = painter.as_mut() else { return false };
            browser::look_near(&node);
            frame::advance(&mut frames, &mut session.borrow_mut(), canvas.pointed_at(), elapsed_ms);
            let is_live = session.borrow().is_live();
            let is_animating = !is_live && canvas.tick(&session.borrow(), elapsed_ms);
            if is_live && frames.needs_paint {
                canvas.paint_live(&session.borrow());
            }
            drop(painter);
            if let Some(message) = frames.due.take() {
                dispatch.emit(Input::Player(message));
            } else if frames.needs_render {
                clock_ran.emit(());
            }
            frames.needs_frame || is_animating
        }));
    }

    pub fn request_frame(&self) {
        self.animation.iter().for_each(AnimationLoop::request_frame);
    }

    /// Attaches a painter and a size observer to the canvas, if the page has one now.
    pub fn attach_canvas(&mut self, resized: Callback<()>) {
        self.stop_observing();
        let canvas: Option<HtmlCanvasElement> = self.canvas.cast();
        let on_resize = Closure::<dyn FnMut(JsValue)>::new(move |_| resized.emit(()));
        if let Ok(observer) = web_sys::ResizeObserver::new(on_resize.as_ref().unchecked_ref()) {
            // Observe device pixels: on another screen their number changes while the CSS size does not.
            let options = browser::js_object(&[("box", "device-pixel-content-box".into())]);
            if let Some(element) = &canvas
                && browser::call_method(&observer, "observe", &[element, &options]).is_err()
            {
                observer.observe(element);
            }
            self.size_observer = Some((observer, on_resize));
        }
        let listeners = canvas.as_ref().map(|canvas| zoom_listeners(canvas, &self.session, self.dispatch.clone()));
        *self.picture.borrow_mut() = canvas.and_then(|canvas| PictureCanvas::new(canvas, listeners?));
    }

    /// Tells the picture what changed and asks for a frame.
    pub fn refresh(&mut self, theme: Theme) {
        self.palette.set_theme(theme);
        if let Some(picture) = self.picture.borrow_mut().as_mut() {
            picture.set_appearance(self.palette.colours.clone(), browser::prefers_reduced_motion());
            picture.follow(&self.session.borrow());
        }
        self.request_frame();
    }

    /// Forgets what was painted, because the canvas has lost its contents or the fonts have arrived.
    pub fn invalidate(&self) {
        self.picture.borrow_mut().iter_mut().for_each(PictureCanvas::invalidate);
    }

    fn stop_observing(&mut self) {
        if let Some((observer, _)) = self.size_observer.take() {
            // Its callback is dropped here, so it must not fire again.
            observer.disconnect();
        }
    }
}

impl Drop for Stage {
    fn drop(&mut self) {
        self.stop_observing();
    }
}
