//! Draws a card's run: one frame until the card is answered, and then the rest with Skip and Replay.
//!
//! Playback gives each gap between two events the same time, so a timeout does not crowd out the messages.

use std::rc::Rc;

use faultline_lab_kit::clip::{RunClip, pause_time};
use faultline_lab_kit::descriptor::StaticViewProps;
use faultline_model::units::tick::Tick;
use faultline_platform::content::{Evidence, Picture};
use faultline_platform::{loader, query};
use faultline_ui::lazy::{Fetch, use_lazy_fn};
use faultline_ui::viewport::{Viewport, use_viewport};
use faultline_ui::widgets::dynamic_text;
use faultline_viz::playback::{PlaySegment, Playhead, animated, use_clip};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::labs;

/// The length of one gap between events on the playhead's own clock.
const GAP: u64 = 1_000_000;
/// The real time for one gap, and the limits for a whole playback, in milliseconds.
const GAP_MS: u64 = 450;
const PLAYBACK_MS: [u64; 2] = [1_500, 8_000];
/// The number of gaps in a run whose lab does not list its events.
const N_EVEN_GAPS: u64 = 12;

#[derive(Properties, Clone, PartialEq)]
pub struct RunProps {
    pub run: Evidence,
    pub picture: &'static Picture,
    pub is_answered: bool,
}

pub fn render(props: &RunProps) -> Html {
    match labs::clip(&props.run.lab) {
        Some(_) => html! { <LabClip ..props.clone() /> },
        None => html! { <StaticRun ..props.clone() /> },
    }
}

/// Returns the size class of a card's back, which has a little over half of the window's width, or all of a phone's.
#[hook]
pub fn use_stage_size() -> Viewport {
    let window = use_viewport();
    Viewport { is_narrow: window.is_medium, is_medium: true }
}

/// A run whose lab supplies its frames and captions.
#[component]
fn LabClip(props: &RunProps) -> Html {
    let lazy = labs::clip(&props.run.lab).expect("`render` has checked the lab");
    let load = use_lazy_fn(lazy, Fetch::Now);
    let viewport = use_stage_size();
    let clip = use_memo((props.run.scenario.clone(), viewport, load.is_ok()), |(scenario, viewport, _)| {
        let request = StaticViewProps { query: query::encode_query(scenario), viewport: *viewport };
        load.as_ref().ok().map(|load| load(&request))
    });
    with_player(props, (*clip).clone().ok_or_else(|| load.err().unwrap_or_default()))
}

/// A run that is drawn by its lab's static view.
#[component]
fn StaticRun(props: &RunProps) -> Html {
    let lazy = labs::static_view(&props.run.lab).expect("the stage has checked the lab");
    let draw = use_lazy_fn(lazy, Fetch::Now);
    let viewport = use_stage_size();
    with_player(props, draw.map(|draw| static_clip(props, draw, viewport)))
}

fn static_clip(props: &RunProps, draw: fn(&StaticViewProps) -> Html, viewport: Viewport) -> RunClip {
    let Picture { before, pause_ms, until_ms, .. } = props.picture;
    let scenario = if props.is_answered || before.is_empty() { &props.run.scenario } else { before }.clone();
    let from_ms = u64::from(pause_ms.unwrap_or_default());
    let stops = until_ms.map(|until_ms| even_stops(from_ms, until_ms.into())).unwrap_or_default();

    let is_timed = until_ms.is_some();
    let frame = move |at: Tick| {
        let at = if is_timed { format!("&at={}ms", at.0 / Tick::MILLISECOND.0) } else { String::new() };
        draw(&StaticViewProps { query: query::encode_query(&format!("{scenario}{at}")), viewport })
    };
    RunClip { stops, frame: Rc::new(frame), caption: Rc::new(|_| String::new()), result: Rc::new(|_| None) }
}

/// Returns the ends of [`N_EVEN_GAPS`] equal gaps.
fn even_stops(from_ms: u64, until_ms: u64) -> Vec<Tick> {
    let length_ms = until_ms.saturating_sub(from_ms);
    (1..=N_EVEN_GAPS).map(|gap| Tick::from_millis(from_ms + length_ms * gap / N_EVEN_GAPS)).collect()
}

/// Renders the player, or the loading message.
fn with_player(props: &RunProps, clip: Result<RunClip, Html>) -> Html {
    match clip {
        Ok(clip) => html! { <Player {clip} run={props.clone()} /> },
        Err(message) => html! { <div class="card-scene squared">{ message }</div> },
    }
}

#[derive(Properties, PartialEq)]
struct PlayerProps {
    clip: RunClip,
    run: RunProps,
}

/// A card's picture, which is paused until the card is answered and then plays on.
#[component]
fn Player(PlayerProps { clip, run }: &PlayerProps) -> Html {
    let RunProps { picture, is_answered, .. } = *run;
    let is_unstyled = use_lab_stylesheet(run.run.lab.clone());

    // `pause` and `until` are simulated times. The playhead has its own scale, with the stops evenly spaced.
    let pause = picture.pause_ms.map_or(Tick::ZERO, pause_time);
    let until = picture.until_ms.map(|ms| Tick::from_millis(u64::from(ms)));
    let stops = stops(&clip.stops, pause, until);
    let pause_position = position_of_stop(stops.partition_point(|stop| *stop < pause));
    let end_position = position_of_stop(stops.len() - 1);

    let playhead = use_clip(pause_position, end_position);
    use_effect_with(is_answered, {
        let playhead = playhead.clone();
        move |is_answered| {
            if *is_answered {
                play(&playhead, pause_position, end_position);
            }
        }
    });

    // Until the card is answered, no other time can be drawn, wherever the playhead is.
    let time_at = move |position: Tick| if is_answered { interpolate(&stops, position) } else { pause };
    let now = time_at(playhead.at);
    let has_played = is_answered && playhead.at == end_position;
    let caption = match (clip.result)(now) {
        Some((result_at, result)) if has_played && result_at > pause => result,
        _ => (clip.caption)(now),
    };

    let can_play = is_answered && end_position > Tick::ZERO;
    let frame = clip.frame.clone();
    html! {
        <>
            <div class="card-scene squared" data-unstyled={is_unstyled.then_some("")}>
                { animated(&playhead, move |position| frame(time_at(position))) }
            </div>
            <div class="card-caption" hidden={caption.is_empty() && end_position == Tick::ZERO}>
                <p>{ dynamic_text(caption) }</p>
                { skip_or_replay_button(&playhead, end_position, can_play) }
            </div>
        </>
    }
}

/// Loads a lab's styles, and returns whether they are still on their way. Without them, a picture is a black shape.
#[hook]
fn use_lab_stylesheet(lab: String) -> bool {
    let is_loading = use_state_eq(|| false);
    let setter = is_loading.setter();
    use_effect_with(lab, move |lab| {
        let Some(loading) = loader::load_stylesheet(lab) else { return };
        setter.set(true);
        spawn_local(async move {
            let _ = loading.await;
            setter.set(false);
        });
    });
    *is_loading
}

fn skip_or_replay_button(playhead: &Playhead, end: Tick, can_play: bool) -> Html {
    let is_playing = playhead.is_playing;
    let name = if is_playing { "Skip to end" } else { "Replay" };
    let playhead = playhead.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        if is_playing {
            playhead.seek(end);
        } else {
            play(&playhead, Tick::ZERO, end);
        }
    });
    html! { <button type="button" hidden={!can_play} {onclick}>{ dynamic_text(name) }</button> }
}

/// Plays from one playhead position to another.
fn play(playhead: &Playhead, from: Tick, until: Tick) {
    let n_gaps = (until.0 - from.0) / GAP;
    let [shortest_ms, longest_ms] = PLAYBACK_MS;
    let lasts_ms = (n_gaps * GAP_MS).clamp(shortest_ms, longest_ms);
    playhead.request_segment(PlaySegment { from: Some(from), until: Some(until), lasts_ms: Some(lasts_ms) });
}

/// Returns the playhead position of the stop at `index`.
fn position_of_stop(index: usize) -> Tick {
    Tick(index as u64 * GAP)
}

/// Returns the times that playback passes, in order: the start, the pause, and the events up to `until`.
fn stops(events: &[Tick], pause: Tick, until: Option<Tick>) -> Vec<Tick> {
    let events = events.iter().copied().filter(|at| until.is_none_or(|until| *at < until));
    let before = std::iter::once(Tick::ZERO).chain(events.clone()).filter(|at| *at < pause);
    let mut stops: Vec<Tick> = before.chain([pause]).chain(events.chain(until).filter(|at| *at > pause)).collect();
    stops.dedup();
    stops
}

/// Converts a playhead position to simulated time.
fn interpolate(stops: &[Tick], position: Tick) -> Tick {
    let stop = |index: u64| stops[(index as usize).min(stops.len() - 1)].0;
    let from = stop(position.0 / GAP);
    let to = stop(position.0 / GAP + 1);
    Tick(from + (to - from) * (position.0 % GAP) / GAP)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn playback_passes_the_pause_and_ends_at_until() {
        let events = [0, 10, 20, 90, 200].map(Tick);
        assert_eq!(stops(&events, Tick(14), Some(Tick(100))), [0, 10, 14, 20, 90, 100].map(Tick));
        assert_eq!(stops(&events, Tick::ZERO, None), events);
        assert_eq!(stops(&[], Tick::ZERO, None), [Tick::ZERO]);
    }

    #[test]
    fn every_gap_takes_the_same_time() {
        let times = [0, GAP / 2, GAP, GAP * 3 / 2, 2 * GAP].map(|at| interpolate(&[0, 10, 110].map(Tick), Tick(at)));
        assert_eq!(times, [0, 5, 10, 60, 110].map(Tick));
    }
}
