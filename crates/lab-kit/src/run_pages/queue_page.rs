//! Page host for the queueing labs: an animated visualisation, its caption, and a few settings in the sidebar.

use std::rc::Rc;

use faultline_model::statistics::confidence::Mean;
use faultline_model::units::tick::Tick;
use faultline_platform::format;
use faultline_ui::lazy::RenderFn;
use faultline_ui::memo::{Identity, MemoKey};
use faultline_ui::widgets::{client_only, panel};
use faultline_viz::playback::{Playhead, use_playhead};
use faultline_viz::verdicts::{VerdictLine, verdicts};
use web_sys::Node;
use yew::prelude::*;

use crate::controls::fields;
use crate::frame::PageSlots;
use crate::layout::{LabLayout, pending_picture, use_layout, use_prerendered_view};
use crate::page_state::session::{Session, use_session};
use crate::rest::{LazyRest, Rest, use_rest};
use crate::settings::setting::Config;

pub const GUARANTEES: &str = "Guarantees";
const CLASS: &str = "queues";

/// Returns a sentence to append to a caption if the measured mean is far from the exact one, in microseconds.
///
/// Near full load, a queue changes so slowly that the confidence interval of a short run is too narrow.
pub fn untypical_run(mean: Mean, exact: Option<f64>) -> String {
    let is_far = |exact: &f64| (exact - mean.value).abs() > mean.half_width.max(0.05 * exact);
    exact.filter(is_far).map_or_else(String::new, |exact| {
        format!(" This run is too short to be typical: the formula gives a mean of {}.", format::response_time(exact))
    })
}

/// Page state of a queueing lab. `R` is the lab's run type.
pub struct QueuePage<C: Config, R: 'static> {
    pub session: Session<C>,
    pub layout: LabLayout,
    aria_labels: [&'static str; 2],
    prerendered: Option<Node>,
    playhead: Playhead,
    rest: Rest<RenderFn<QueueTabProps<C, R>>>,
}

/// Props of the lazily loaded tabs.
#[derive(Clone)]
pub struct QueueTabProps<C: Config, R> {
    pub session: Session<C>,
    pub layout: LabLayout,
    pub run: Rc<R>,
    /// Whether `run` belongs to the current settings.
    pub is_settled: bool,
    pub playhead: Playhead,
}

/// Creates the page host.
#[hook]
pub fn use_queue_page<C: Config, R: 'static>(
    aria_labels: [&'static str; 2],
    rest: &'static LazyRest<RenderFn<QueueTabProps<C, R>>>,
) -> QueuePage<C, R> {
    let session = use_session::<C>();
    let layout = use_layout(&session);
    let rest = use_rest(rest, &layout);
    let prerendered = use_prerendered_view();
    // The guarantees link to no point in time, so this playhead never moves.
    let playhead = use_playhead(&[], Tick::ZERO, &Callback::noop());
    QueuePage { session, layout, aria_labels, prerendered, playhead, rest }
}

impl<C: Config, R> QueuePage<C, R> {
    /// Renders the page while the first run is being computed.
    pub fn pending(self, progress: Html) -> Html {
        let slots = PageSlots { picture: pending_picture(self.prerendered), progress, ..PageSlots::default() };
        self.layout.view(&self.session, PageSlots { class: CLASS, aria_labels: self.aria_labels, ..slots })
    }

    /// Renders the page, with the tabs of `run` beside the lab's `slots`.
    pub fn view(self, run: Rc<R>, slots: PageSlots) -> Html {
        let QueuePage { session, layout, aria_labels, playhead, rest, .. } = self;
        let props = QueueTabProps { session, layout, run, is_settled: !slots.is_stale, playhead };
        let tabs = rest.render(&props);
        props.layout.view(&props.session, PageSlots { class: CLASS, aria_labels, tabs, ..slots })
    }
}

impl<C: Config, R: 'static> QueueTabProps<C, R> {
    /// Returns a memoisation key for the settings and the run.
    pub fn memo_key(&self) -> MemoKey {
        MemoKey::new((self.session.memo_key(), Identity::of(&self.run), self.is_settled))
    }

    /// Renders the verdicts on the run's guarantees.
    pub fn guarantees(&self, lines: &[VerdictLine]) -> Html {
        panel("guarantees", GUARANTEES, vec![verdicts(lines, &self.playhead)])
    }

    /// Renders a panel with the given settings.
    pub fn settings(&self, heading: &'static str, keys: &[&str]) -> Html {
        client_only(|| panel("more", heading, vec![fields(&self.session, "", keys)]))
    }
}
