//! Page host for labs that play back a run without a cluster view: the visualisation, its timeline, and a few settings
//! in the sidebar.

use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_ui::memo::{Identity, MemoKey};
use faultline_ui::widgets::{dynamic_text, panel};
use faultline_viz::playback::Place;
use faultline_viz::playback::trace_index::TraceIndex;
use faultline_viz::playback::transport::finite_transport;
use faultline_viz::playback::{Playhead, Timeline, use_timeline};
use yew::prelude::*;

use crate::controls::service_form::service_controls;
use crate::frame::tabs::TabSet;
use crate::frame::{PageSlots, caption};
use crate::layout::LabLayout;
use crate::page_state::autoplay::use_autoplay;
use crate::page_state::session::Session;
use crate::settings::setting::{Config, Lens};

const STAGE_LABEL: &str = "The run";
const KEYBOARD_HELP: &str = "The run. Space plays and pauses, and the arrow keys step forwards and backwards.";
/// Label of the sidebar and of the settings tab.
pub const SETTINGS: &str = "Settings";
pub const RESULTS: &str = "Results";
pub const LOG: &str = "Log";

/// Maximum number of events in the log. Periodic events recur for as long as the run lasts.
const EVENTS_MAX: usize = 100;

/// A lab's static description of its page.
pub struct TimelinePageSpec<C: 'static> {
    /// The lab's CSS class.
    pub class: &'static str,
    /// The playhead's initial position.
    pub at: Lens<C, Tick>,
    /// The keys of the settings in the sidebar.
    pub sidebar_keys: &'static [&'static str],
}

/// The page host's state.
#[derive(Clone)]
pub struct TimelinePage {
    pub layout: LabLayout,
    pub playhead: Playhead,
    trace_index: Rc<TraceIndex>,
    /// Whether seeking could show the answer to one of the story's questions.
    has_question_ahead: bool,
    /// Identifies the settings and the run, so that views which depend on nothing else skip re-rendering during
    /// playback.
    memo_key: MemoKey,
    /// Computes the permalink query for the run at the playhead.
    permalink: Rc<dyn Fn() -> String>,
}

/// The rendered parts of a run.
pub struct TimelineSlots {
    pub visualisation: Html,
    /// What is happening at the playhead. It may link glossary terms.
    pub caption: String,
    /// Shown while a slow run is being computed.
    pub progress_bar: Html,
    /// Whether the run matches the current settings.
    pub is_settled: bool,
    /// A verdict or a formula below the controls. It is hidden during a question.
    pub working: Option<String>,
    pub tabs: Html,
}

/// Plays `timeline` as the mode requires, and saves the playhead in the setting `at` whenever it stops.
#[hook]
pub fn use_playback<C: Config>(
    session: &Session<C>,
    timeline: Rc<dyn Timeline>,
    at: &'static Lens<C, Tick>,
) -> Playhead {
    let on_stop = {
        let session = session.clone();
        Callback::from(move |place: Place| session.update_view_state(move |config| (at.set)(config, place.at)))
    };
    let playhead = use_timeline(timeline, (at.get)(&session.config), &on_stop);
    use_autoplay(session, playhead)
}

/// Creates the page host for a run that is played at the pace of `timeline`.
#[hook]
pub fn use_timeline_page<C: Config>(
    session: &Session<C>,
    layout: LabLayout,
    trace_index: &Rc<TraceIndex>,
    timeline: Rc<dyn Timeline>,
    spec: &'static TimelinePageSpec<C>,
) -> TimelinePage {
    let playhead = use_playback(session, timeline, &spec.at);
    let permalink = {
        let mut config = session.config.clone();
        let trace_index = trace_index.clone();
        (spec.at.set)(&mut config, playhead.at);
        Rc::new(move || config.to_permalink_query(&trace_index.recording().fingerprint()))
    };
    let memo_key = MemoKey::new((Identity::of(trace_index), session.memo_key()));
    let has_question_ahead =
        *use_memo((session.state.n_cues, session.mode().is_scripted()), |_| session.state.has_question_ahead());
    TimelinePage { layout, playhead, trace_index: trace_index.clone(), has_question_ahead, memo_key, permalink }
}

impl TimelinePage {
    /// Renders the page.
    pub fn view<C: Config>(&self, session: &Session<C>, spec: &TimelinePageSpec<C>, slots: TimelineSlots) -> Html {
        let mut controls = service_controls(session, spec.sidebar_keys);
        controls.result = slots.working.map(|text| html! { <p class="working">{ dynamic_text(text) }</p> });
        let page = PageSlots {
            class: spec.class,
            aria_labels: [STAGE_LABEL, SETTINGS],
            fingerprint: Some(&|| self.trace_index.recording().fingerprint()),
            is_stale: !slots.is_settled,
            picture: self.picture(slots.visualisation),
            caption: caption(&slots.caption),
            progress: slots.progress_bar,
            clock: Some(finite_transport(&self.playhead, std::slice::from_ref(&self.trace_index))),
            playhead: Some(self.playhead.clone()),
            controls,
            tabs: slots.tabs,
            ..PageSlots::default()
        };
        self.layout.view(session, page)
    }

    fn picture(&self, visualisation: Html) -> Html {
        let has_keys = !self.layout.is_asking() && !self.has_question_ahead;
        html! {
            <div class="squared" role="group" tabindex="0" aria-label={if has_keys { KEYBOARD_HELP } else { "The picture" }}
                onkeydown={has_keys.then(|| self.playhead.on_key())}>
                { visualisation }
            </div>
        }
    }

    /// Renders the event log. Clicking an event moves the playhead to it.
    pub fn log(&self, time: fn(Tick) -> String) -> Html {
        let recording = self.trace_index.recording();
        let lines =
            (0..self.trace_index.n_lines().min(EVENTS_MAX)).filter_map(|nth| self.trace_index.line(nth)).enumerate();
        let items = lines.map(|(nth, event)| {
            let playhead = self.playhead.clone();
            let at = event.at;
            let onclick = Callback::from(move |_: MouseEvent| playhead.seek(at));
            html! {
                <li key={nth}>
                    <button type="button" class="plain" {onclick}>{ time(at) }</button>{ " " }
                    { recording.sentence(event) }
                </li>
            }
        });
        panel("log-panel", LOG, vec![html! { <ol class="happened">{ for items }</ol> }])
    }
}

/// Props of the lazily loaded guarantees and tabs: the page host and the lab's run `R`.
#[derive(Clone)]
pub struct TimelineTabProps<R> {
    pub run: R,
    pub page: TimelinePage,
}

impl<R: Clone + 'static> TimelineTabProps<R> {
    /// Renders all tabs.
    pub fn render_tabs(&self, tab_set: &TabSet<Self>) -> Html {
        self.page.layout.render_tabs(self, tab_set, &self.page.memo_key, |props| (props.page.permalink)())
    }
}
