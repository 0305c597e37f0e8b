//! Page host for the queueing labs: an animated visualisation, its caption, and a few settings in the sidebar.

use std::rc::Rc;

use faultline_model::maths::confidence::Mean;
use faultline_model::queueing::Setup;
use faultline_model::tick::Tick;
use web_sys::Node;
use yew::prelude::*;

use super::controls::{fields, session_tools};
use super::layout::{LabLayout, PageSlots, pending_stage, use_layout, use_prerendered_view};
use super::service_inputs::sidebar_controls;
use super::session::{Session, use_session};
use super::setting::Config;
use crate::ui::format;
use crate::ui::lazy::{LazyHandle, LazyView, use_lazy_idle};
use crate::ui::term::with_terms;
use crate::ui::widgets::{client_only, panel};
use crate::viz::playback::player::{Player, Step};
use crate::viz::playback::{Playhead, use_playhead};
use crate::viz::queue::layout::window_length;
use crate::viz::verdicts::{VerdictLine, verdicts};

pub const GUARANTEES: &str = "Guarantees";

/// Returns a sentence to append to a caption if the measured mean is far from the exact one, in microseconds.
///
/// Near full load, a queue changes so slowly that the confidence interval of a short run is too narrow.
pub fn untypical_run(mean: Mean, exact: Option<f64>) -> String {
    let is_far = |exact: &f64| (exact - mean.value).abs() > mean.half.max(0.05 * exact);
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
    tabs: LazyHandle<QueueTabProps<C, R>>,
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
    /// The setup to draw. `run_id` identifies the run.
    pub setup: &'a Setup,
    pub run_id: usize,
    /// Memoisation key for everything else that the visualisation shows.
    pub view_key: String,
    /// The playhead time.
    pub at: Tick,
    pub draw: Callback<Tick, Html>,
    pub step: Option<Step>,
    /// What the settings lead to and why. It may link glossary terms.
    pub caption: String,
    pub fingerprint: &'a dyn Fn() -> String,
    /// Whether the run matches the current settings. If not, `progress_bar` shows the pending run's progress.
    pub is_settled: bool,
    pub progress_bar: Html,
    /// The keys of the settings in the sidebar.
    pub sidebar_keys: &'static [&'static str],
    /// The working for the current settings, shown below the controls.
    pub working: Html,
    /// Takes the place of the visualisation and its caption.
    pub other_stage: Option<Html>,
    /// Content directly under the visualisation.
    pub under: Html,
}

/// Creates the page host. The tabs load after the first render.
#[hook]
pub fn use_queue_page<C: Config, R: 'static>(
    aria_labels: [&'static str; 2],
    tabs: &'static LazyView<QueueTabProps<C, R>>,
) -> QueuePage<C, R> {
    let session = use_session::<C>();
    let layout = use_layout(&session);
    let (tabs, prerendered) = (use_lazy_idle(tabs), use_prerendered_view());
    // The guarantees link to no point in time, so this playhead never moves.
    let playhead = use_playhead(&[], Tick::ZERO, &Callback::noop());
    let page = PageSlots { class: "queues", aria_labels, ..PageSlots::default() };
    QueuePage { session, layout, page, prerendered, playhead, tabs }
}

impl<C: Config, R> QueuePage<C, R> {
    /// Renders the page while the first run is being computed.
    pub fn pending(self, progress_bar: Html) -> Html {
        self.layout.view(&self.session, PageSlots { stage: pending_stage(self.prerendered, progress_bar), ..self.page })
    }

    /// Renders the page.
    pub fn view(self, spec: QueuePageSpec<R>) -> Html {
        let QueuePageSpec { run, setup, run_id: name, view_key: look, at, draw, step, .. } = spec;
        let look = format!("{look} {}", self.layout.is_asking());
        let props = QueueTabProps {
            session: self.session,
            layout: self.layout,
            run,
            is_settled: spec.is_settled,
            playhead: self.playhead,
        };
        let stage = html! {
            <>
                <Player run={name} {look} {at} end={window_length(setup)} drag={props.session.drag.clone()} {draw} {step} />
                <p class="stage-caption" role="status">{ with_terms(&spec.caption) }</p>
                { spec.progress_bar }
            </>
        };
        let page = PageSlots {
            fingerprint: Some(spec.fingerprint),
            is_stale: !spec.is_settled,
            stage: spec.other_stage.unwrap_or(stage),
            controls: html! { <>{ sidebar_controls(&props.session, spec.sidebar_keys) }{ spec.working }</> },
            play: props.layout.play_tools(&props.session),
            under: spec.under,
            below: self.tabs.render(&props),
            ..self.page
        };
        props.layout.view(&props.session, page)
    }
}

impl<C: Config, R> QueueTabProps<C, R> {
    /// Returns a memoisation key for the settings and the run.
    pub fn memo_key(&self) -> String {
        format!("{} {} {}", self.session.memo_key(), Rc::as_ptr(&self.run) as usize, self.is_settled)
    }

    /// Renders the verdicts on the run's guarantees.
    pub fn guarantees(&self, lines: &[VerdictLine]) -> Html {
        panel("guarantees", GUARANTEES, vec![verdicts(lines, &self.playhead)])
    }

    /// Renders a panel with the given settings, and the undo, redo and reset buttons.
    pub fn settings(&self, heading: &'static str, keys: &[&str], reset: &'static str) -> Html {
        let tools = html! { <div class="tools">{ session_tools(&self.session, reset) }</div> };
        client_only(|| panel("more", heading, vec![fields(&self.session, "", keys), tools]))
    }
}
