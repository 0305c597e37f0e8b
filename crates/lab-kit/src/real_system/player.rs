//! Plays a recording in the cluster picture, beside the list of its steps.

use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_platform::content::strip_terms;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_platform::{browser, query};
use faultline_ui::icon::{self, icon};
use faultline_ui::term::with_terms;
use faultline_ui::viewport::use_viewport;
use faultline_ui::widgets::{dynamic_text, error_message, hint, select};
use faultline_viz::cluster::canvas::Canvas;
use faultline_viz::cluster::cast::Cast;
use faultline_viz::cluster::layout::ClusterLayout;
use faultline_viz::playback::{Playhead, Timeline, animated, use_timeline};
use yew::prelude::*;

use super::catalogue::{EXHIBITS, Exhibit};
use super::recording::RealRun;
use super::replay::{Replay, ReplayStep, rest};
use crate::frame::STAGE_ID;
use crate::sections::history_link;

const METHOD: &str = "A script ran real servers on one machine and injected the faults. It recorded requests, \
                      responses and each server’s value, but not the messages between servers. Playback gives every \
                      step the same time.";

/// A lab that offers recordings.
#[derive(Clone, Copy)]
pub struct Gallery {
    pub lab: &'static str,
    /// Lays out the lab's picture. The flag selects the narrow layout.
    pub picture: fn(&Cast, bool) -> ClusterLayout,
}

/// Compares the labs, each of which has one picture.
impl PartialEq for Gallery {
    fn eq(&self, other: &Gallery) -> bool {
        self.lab == other.lab
    }
}

/// Renders the recordings that a lab offers.
pub fn render(&gallery: &Gallery) -> Html {
    html! { <Recordings {gallery} /> }
}

#[derive(Properties, PartialEq)]
struct RecordingsProps {
    gallery: Gallery,
}

#[component]
fn Recordings(&RecordingsProps { gallery }: &RecordingsProps) -> Html {
    let offered = || EXHIBITS.iter().enumerate().filter(|(_, exhibit)| exhibit.labs.contains(&gallery.lab));
    let chosen = use_state(|| offered().next().map_or(0, |(index, _)| index));
    let options = offered().map(|(index, exhibit)| (index.to_string(), exhibit.title.to_owned())).collect();
    let setter = chosen.setter();
    let on_select = Callback::from(move |index: String| setter.set(index.parse().unwrap_or_default()));
    let player = match RealRun::parse(EXHIBITS[*chosen].recording) {
        Ok(real) => html! { <Player key={*chosen} {gallery} index={*chosen} {real} /> },
        Err(error) => error_message(error),
    };
    html! { <>{ select("Recording", options, &chosen.to_string(), on_select) }<div>{ for [player] }</div></> }
}

#[derive(Properties, PartialEq)]
struct PlayerProps {
    gallery: Gallery,
    /// An index into [`EXHIBITS`].
    index: usize,
    real: RealRun<'static>,
}

/// Plays the recording of an exhibit, beside the list of its steps.
#[component]
fn Player(PlayerProps { gallery, index, real }: &PlayerProps) -> Html {
    let exhibit = &EXHIBITS[*index];
    let viewport = use_viewport();
    let replay = use_memo(viewport.is_narrow, |is_narrow| {
        Replay::new(real, *is_narrow, &|cast| (gallery.picture)(cast, *is_narrow))
    });
    let opens_at = replay.time_of(exhibit.opens_at).unwrap_or(replay.end());
    let playhead = use_timeline(replay.clone(), opens_at, &Callback::noop());

    let current_step = replay.step_at(playhead.at);
    let rows = replay.steps.iter().enumerate().map(|(index, step)| step_row(step, index == current_step));
    let method = real.settings.map_or_else(|| METHOD.to_owned(), |settings| format!("{METHOD} Settings: {settings}."));
    let operations = replay.run.systems[0].experiment.recording.operations();
    let history_links = history_link::links(gallery.lab, &[(real.system, operations)], replay.end());

    html! {
        <>
            <p class="real-summary">{ with_terms(exhibit.summary) }</p>
            <div class="real-columns">
                <div>
                    <p class="real-product"><b>{ format!("Recorded on {} {}", real.system, real.version) }</b></p>
                    <div class="squared">{ picture(&replay, &playhead) }</div>
                    { controls(&replay, &playhead, opens_at) }
                    <p class="real-caption" data-announce="caption">
                        { caption(&replay.steps[current_step], playhead.at) }
                    </p>
                </div>
                <ol aria-label="Recorded steps">{ for rows }</ol>
            </div>
            { comparison(exhibit, history_links) }
            { hint(method) }
        </>
    }
}

/// Renders a step's caption, or its interim one until the picture shows its event.
fn caption(step: &ReplayStep, at: Tick) -> Html {
    let is_settled = at >= step.settled || browser::prefers_reduced_motion();
    if is_settled { describe(&step.caption, step.message) } else { describe(&step.interim, None) }
}

fn step_row(step: &ReplayStep, is_current: bool) -> Html {
    html! {
        <li aria-current={is_current.then_some("step")}>
            <span class="real-time">{ seconds(step.real_time) }</span>
            { describe(&strip_terms(&step.caption), step.message) }
        </li>
    }
}

/// Renders a caption, followed by the server's own message.
fn describe(caption: &str, message: Option<&'static str>) -> Html {
    let message = message.map(|message| html! { <samp translate="no">{ message }</samp> });
    html! { <span key={caption.to_owned()}>{ with_terms(caption) }{ " " }{ for message }</span> }
}

/// Formats a time as seconds with three decimals.
fn seconds(at: Tick) -> String {
    format!("{}.{:03} s", at.0 / 1_000_000, at.0 / 1_000 % 1_000)
}

fn picture(replay: &Rc<Replay>, playhead: &Playhead) -> Html {
    let run = replay.run.run.clone();
    let layouts = replay.run.layouts.clone();
    let canvas = Canvas::new(run, layouts, "", |_| Html::default());
    let replay = replay.clone();
    let is_still = browser::prefers_reduced_motion();
    animated(playhead, move |at| {
        let index = replay.step_at(at);
        let description =
            format!("The recorded cluster at step {}. {}", index + 1, strip_terms(&replay.steps[index].caption));
        canvas.static_view(if is_still { rest(index) } else { at }, description)
    })
}

/// Renders the playback buttons. From `opening`, the step that is shown first, playback starts at the beginning.
fn controls(replay: &Replay, playhead: &Playhead, opening: Tick) -> Html {
    let current = replay.step_at(playhead.at);
    let last = replay.steps.len() - 1;
    let restarts = [opening, replay.end()].contains(&playhead.at) && !playhead.is_playing;

    html! {
        <div class="real-controls" role="group" aria-label="Playback of the recording">
            { step_button(playhead, "Previous step", icon::STEP_BACK, current.saturating_sub(1)) }
            { step_button(playhead, "Next step", icon::STEP_FORWARD, last.min(current + 1)) }
            { play_button(playhead, restarts) }
            <span>{ dynamic_text(format!("Step {} of {}", current + 1, last + 1)) }</span>
        </div>
    }
}

/// Renders a button that jumps to the end of the step `to`.
fn step_button(playhead: &Playhead, name: &'static str, icon_path: &'static str, to: usize) -> Html {
    let playhead = playhead.clone();
    let onclick = Callback::from(move |_: MouseEvent| playhead.seek(rest(to)));
    html! { <button type="button" aria-label={name} title={name} {onclick}>{ icon(icon_path) }</button> }
}

fn play_button(playhead: &Playhead, restarts: bool) -> Html {
    let icon_path = if playhead.is_playing { icon::PAUSE } else { icon::PLAY };
    let name = if playhead.is_playing {
        "Pause"
    } else if restarts {
        "Play from the start"
    } else {
        "Continue"
    };

    let toggled = playhead.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        if restarts {
            toggled.seek(Tick::ZERO);
        }
        toggled.toggle();
    });

    html! {
        <button type="button" data-playback={playhead.state_name()} {onclick}>
            { icon(icon_path) }{ dynamic_text(name) }
        </button>
    }
}

fn comparison(exhibit: &Exhibit, history_link: Html) -> Html {
    let to = Route::lab(exhibit.scenario.lab);
    let query = query::encode_query(&exhibit.scenario.full_query());
    // A link within a lab does not scroll.
    let onclick = Callback::from(|_: MouseEvent| browser::scroll_to(STAGE_ID));
    html! {
        <>
            <p>{ exhibit.comparison }</p>
            <div class="real-links">
                <span {onclick}><Link class="button" {to} {query}>{ "Simulate the same steps" }</Link></span>
                { history_link }
            </div>
        </>
    }
}
