//! Page component of the queueing lab: the picture of an example or of the long run, with its caption and controls.

use std::rc::Rc;

use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::controls::service_form::service_controls;
use faultline_lab_kit::editing::presses::Presses;
use faultline_lab_kit::frame::{self, PageSlots, squared};
use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::page_state::autoplay::use_autoplay;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::run_pages::queue_page::use_queue_page;
use faultline_model::units::tick::Tick;
use faultline_platform::jobs::{self, use_job, use_job_if};
use faultline_ui::lazy::RenderFn;
use faultline_ui::memo::Identity;
use faultline_ui::term::with_terms;
use faultline_ui::text_field::InputValue;
use faultline_ui::undo_step::UndoStep;
use faultline_viz::playback::player::clip_clock;
use faultline_viz::playback::{Playhead, animated, use_clip};
use yew::prelude::*;

use super::caption::{caption, working};
use super::drag::{ArrivalDrag, Mover, use_arrival_drag};
use super::example::ExampleRun;
use super::example_svg::{self, ExampleScene};
use super::long_run_svg::{self, Concealed, LongRunScene};
use super::presses::Press;
use super::run::{LoadSweep, QueuesJob, QueuesRun, SweepJob};
use super::settings::{AT_MAX, QueuesConfig};
use super::tabs::{self, QueuesTabProps};
use super::{example_text, strings};

const JOB_STRINGS: jobs::ProgressStrings = jobs::ProgressStrings {
    running: "Simulating the requests …",
    stopped: "Stopped. The picture still shows the previous settings.",
    stop: "Stop",
    resume: "Continue",
};

lazy_rest! { static REST: RenderFn<QueuesTabProps> = queues_rest(tabs::render_tabs); }

/// The lab's root component.
#[component]
pub fn QueuesLab() -> Html {
    let page = use_queue_page(["Arrivals, waits and service", strings::BESIDE], &REST);
    let session = page.session.clone();
    let config = &session.config;
    let example = ExampleRun::new(config);

    // This runs beside an example too, so that the page has a picture at once when the student switches.
    let workload = config.workload();
    let job = use_job(workload, || Some(QueuesJob::new(workload)));
    let shows_example = example.is_some();
    let sweep_key = LoadSweep::key(config);
    let sweep = use_job_if(!shows_example, sweep_key, || Some(SweepJob::new(sweep_key)));

    let end = example.as_ref().map_or(workload.setup.window_length(), ExampleRun::end);
    // The picture has a time axis, so at rest it shows all of it.
    let playhead = use_clip(AT_MAX, end);
    let playhead = use_autoplay(&session, playhead);
    let drag = use_arrival_drag();

    let long_run = if shows_example { None } else { job.output };
    // The tabs are memoised on the identity of their run.
    let tab_run = use_memo(long_run.as_ref().map(Identity::of), |_| long_run.clone());
    let is_settled = job.is_settled || shows_example;
    let progress_bar = if shows_example { Html::default() } else { jobs::progress_bar(&job.progress, &JOB_STRINGS) };
    let sweep = if sweep.is_settled { sweep.output } else { None };

    let view = RunView { session: &session, playhead: &playhead, is_narrow: page.layout.viewport.is_narrow };
    let slots = match (example, &long_run) {
        (Some(example), _) => view.example(example, &drag),
        (None, Some(run)) => view.long_run(run.clone(), sweep),
        (None, None) => return page.pending(progress_bar),
    };
    let slots = PageSlots {
        clock: Some(clip_clock(&playhead, None)),
        playhead: Some(playhead),
        fingerprint: Some(&|| fingerprint(config, long_run.as_deref())),
        is_stale: !is_settled,
        progress: progress_bar,
        ..slots
    };
    page.view(tab_run, slots)
}

/// Returns the fingerprint of the run on screen: the long run if there is one, or else the example.
pub fn fingerprint(config: &QueuesConfig, long_run: Option<&QueuesRun>) -> String {
    let of_example = || ExampleRun::new(config).map(|example| example.fingerprint()).unwrap_or_default();
    long_run.map_or_else(of_example, |run| run.outcome.fingerprint_text())
}

/// What both kinds of run need in order to be shown.
struct RunView<'a> {
    session: &'a Session<QueuesConfig>,
    playhead: &'a Playhead,
    is_narrow: bool,
}

const PLAY_LONG_RUN: &str =
    "Raise the [utilisation](term:utilisation) and watch the waits grow. Then add servers: traffic grows with them.";

impl RunView<'_> {
    fn example(&self, example: ExampleRun, drag: &ArrivalDrag) -> PageSlots<'static> {
        let RunView { session, playhead, is_narrow } = *self;
        let mode = session.mode();
        let presses = Presses::new(session, Some(playhead));
        // A story keeps the second server for the step that asks for it.
        let is_server_due = !mode.is_scripted() || session.state.awaits_press(&Press::Server, playhead.at);
        let scene = ExampleScene {
            example: example.clone(),
            is_narrow,
            offers_server: presses.are_offered() && is_server_due,
            awaits_drag: mode.is_scripted() && mode.goal().is_some() && !mode.is_goal_reached(),
            presses,
        };
        let is_asking = mode.is_asking();
        let shown_time = move |now| if is_asking { Tick::ZERO } else { now };
        let caption = frame::caption(&example_text::caption(&example, shown_time(playhead.at)));
        let svg = animated(playhead, move |now| example_svg::render(&scene, shown_time(now)));
        let mover = Mover { example, session: session.clone(), playhead: playhead.clone() };
        let controls = Controls { lacks: &[Tab::Run], ..Controls::default().fields(session, &["example", "count"]) };
        PageSlots { picture: drag.view(svg, mover, is_narrow), caption, controls, ..PageSlots::default() }
    }

    fn long_run(&self, run: Rc<QueuesRun>, sweep: Option<Rc<LoadSweep>>) -> PageSlots<'static> {
        let RunView { session, playhead, is_narrow } = *self;
        let config = &session.config;
        let mode = session.mode();
        let concealed = if !mode.is_asking() {
            Concealed::Nothing
        } else if mode.is_story() {
            Concealed::Run
        } else {
            Concealed::Everything
        };
        let caption = match concealed {
            Concealed::Run | Concealed::Everything => {
                "The waits stay hidden until you have made your prediction.".to_owned()
            }
            Concealed::Nothing if playhead.at < playhead.end => {
                "Each upright bar is a wait, drawn at the moment when its request arrived.".to_owned()
            }
            Concealed::Nothing => caption(&run, config.arrivals.map(|_| config.slo)),
        };

        let mut controls = service_controls(session, &["example", "busy", "n", "line"]);
        controls.result = working_box(&working(&run));
        let scene = LongRunScene { run, sweep, concealed, is_narrow, on_load: self.on_load() };
        let picture = squared(animated(playhead, move |now| long_run_svg::render(&scene, now)));
        let play_prompt = Some(PLAY_LONG_RUN);
        PageSlots { picture, caption: frame::caption(&caption), controls, play_prompt, ..PageSlots::default() }
    }

    /// Returns the handler that sets the utilisation, unless a question, a lock or the student's own rate forbids that.
    fn on_load(&self) -> Option<Callback<u16>> {
        let session = self.session.clone();
        let is_free = !session.mode().is_asking() && !session.access.locks("busy") && session.config.arrivals.is_none();
        let set = move |busy: u16| session.set("busy", InputValue { text: busy.to_string(), undo_step: UndoStep::New });
        is_free.then(|| Callback::from(set))
    }
}

fn working_box(lines: &[String]) -> Option<Html> {
    let line = |line: &String| html! { <span>{ with_terms(line) }</span> };
    (!lines.is_empty()).then(|| html! { <p class="working">{ for lines.iter().map(line) }</p> })
}
