//! What "Why?" keeps between the renders of a page.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_model::units::ids::OpId;
use faultline_ui::memo::Identity;
use faultline_viz::playback::Playhead;
use yew::Callback;

use super::inquiry::Inquiry;
use super::open_inquiry::{InquiryView, OpenInquiry};
use super::page::WhyContext;
use crate::settings::setting::Config;

pub struct WhyState {
    pub open: RefCell<Option<OpenInquiry>>,
    /// The inquiry and the view that were last played.
    pub played: Cell<Option<(Identity<Inquiry>, InquiryView)>>,
    /// The [`run_identity`](super::open_inquiry::run_identity) of the live run, if it was paused at an anomaly in the last render.
    pub paused_run: RefCell<Option<String>>,
    /// The latest handler of a mark.
    pub on_mark: Rc<RefCell<Callback<(usize, OpId)>>>,
    /// Forwards to `on_mark`. The history chart memoises its marks with their handlers, so this never changes.
    pub on_mark_proxy: Callback<(usize, OpId)>,
}

impl WhyState {
    pub fn of<C: Config>(context: &WhyContext<C>) -> Rc<WhyState> {
        let state = context.state.get_or_init(|| Rc::new(WhyState::new()));
        state.clone().downcast().expect("nothing else fills the cell")
    }

    fn new() -> WhyState {
        let on_mark = Rc::new(RefCell::new(Callback::noop()));
        let latest = on_mark.clone();
        let on_mark_proxy = Callback::from(move |mark| {
            let handler = latest.borrow().clone();
            handler.emit(mark);
        });
        WhyState {
            open: RefCell::default(),
            played: Cell::default(),
            paused_run: RefCell::default(),
            on_mark,
            on_mark_proxy,
        }
    }

    /// Opens, changes or ends the inquiry, and renders the page again.
    pub fn set(&self, open: Option<OpenInquiry>, playhead: &Playhead) {
        self.open.replace(open);
        playhead.redraw();
    }

    /// Returns the inquiry about a run and what it shows. An inquiry about another run is forgotten.
    pub fn inquiry_about(&self, identity: impl FnOnce() -> String) -> Option<(OpenInquiry, InquiryView)> {
        let open = self.open.take()?;
        let view = open.view_of(&identity())?;
        self.open.replace(Some(open.clone()));
        Some((open, view))
    }
}
