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

use crate::controls::{Controls, fields};
use crate::frame::{PageSlots, caption};
use crate::layout::{LabLayout, pending_picture, use_layout, use_prerendered_view};
use crate::page_state::session::{Session, use_session};
use crate::rest::{LazyRest, Rest, use_rest};
use crate::settings::setting::Config;

pub const GUARANTEES: &str = "Guarantees";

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
    /// The slots that do not depend on a run.
    page: PageSlots<'static>,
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

/// A run and how to display it.
pub struct QueuePageSpec<'a, R> {
    pub run: Rc<R>,
    pub picture: Html,
    /// The controls that play the run.
    pub clock: Option<Html>,
    /// The playhead, if the story and the challenges drive the picture.
    pub playhead: Option<Playhead>,
    /// What the settings lead to and why. It may link glossary terms.
    pub caption: String,
    pub fingerprint: &'a dyn Fn() -> String,
    /// Whether the run matches the current settings. If not, `progress_bar` shows the pending run's progress.
    pub is_settled: bool,
    pub progress_bar: Html,
    pub controls: Controls,
    /// Replaces the lab's sentence in Play mode.
    pub play_prompt: Option<&'static str>,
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
    let page = PageSlots { class: "queues", aria_labels, ..PageSlots::default() };
    QueuePage { session, layout, page, prerendered, playhead, rest }
}

impl<C: Config, R> QueuePage<C, R> {
    /// Renders the page while the first run is being computed.
    pub fn pending(self, progress_bar: Html) -> Html {
        self.layout.view(
            &self.session,
            PageSlots { picture: pending_picture(self.prerendered), progress: progress_bar, ..self.page },
        )
    }

    /// Renders the page.
    pub fn view(self, spec: QueuePageSpec<R>) -> Html {
        let props = QueueTabProps {
            session: self.session,
            layout: self.layout,
            run: spec.run,
            is_settled: spec.is_settled,
            playhead: self.playhead,
        };
        let page = PageSlots {
            fingerprint: Some(spec.fingerprint),
            is_stale: !spec.is_settled,
            picture: spec.picture,
            clock: spec.clock,
            playhead: spec.playhead,
            caption: caption(&spec.caption),
            progress: spec.progress_bar,
            controls: spec.controls,
            play_prompt: spec.play_prompt,
            tabs: self.rest.render(&props),
            ..self.page
        };
        props.layout.view(&props.session, page)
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
