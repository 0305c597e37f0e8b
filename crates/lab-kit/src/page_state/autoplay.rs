//! What the playhead does when a step, a question or another scene opens.

use faultline_model::units::tick::Tick;
use faultline_platform::content::Exercise;
use faultline_viz::playback::{PlaySegment, Playhead};
use yew::prelude::*;

use super::cues::use_is_cued;
use super::session::Session;
use super::{Cause, Mode, Phase, scene};
use crate::settings::setting::Config;

/// Estimated reading time of a caption, in milliseconds: a fixed cost plus a cost per word. Generous, because many
/// students are not native speakers.
const READING_BASE_MS: u64 = 1_500;
const READING_PER_WORD_MS: u64 = 300;
/// How long the run that answers a challenge's question takes, in milliseconds.
const ANSWER_MS: u64 = 4_000;

/// Starts playback as the mode requires, whenever the state calls for it. Returns the updated playhead.
///
/// Moving it in an effect would first render the end of the run, and a slow device would flash the answer.
#[hook]
pub fn use_autoplay<C: Config>(session: &Session<C>, playhead: Playhead) -> Playhead {
    let mode = session.mode();
    let is_cued = use_is_cued(session);
    if is_cued && let Some(effect) = session.state.press_effect() {
        return playhead.playing(PlaySegment { from: Some(effect.start), until: Some(effect.end), lasts_ms: None });
    }

    // On every render, because a slow run arrives later and may be longer than the one before.
    if let Mode::Challenge { exercise, phase: Phase::Open } = mode
        && (!playhead.is_open_ended() || mode.is_prediction())
    {
        return playhead.paused_at(start_time(exercise));
    }

    if !is_cued {
        return playhead;
    }
    if session.state.is_part_way() {
        return playhead.returned();
    }
    start_playback(&session.state.exercises().story, mode, session.state.cause, playhead)
}

/// Returns the playhead with which a mode begins.
fn start_playback(story: &[Exercise], mode: &Mode, cause: Cause, playhead: Playhead) -> Playhead {
    // The end of Play's run would answer the predictions about it.
    let hides_end = *mode == Mode::ChallengeList && !playhead.is_open_ended();
    if mode.is_text_only() || hides_end {
        return playhead.paused_at(Tick::ZERO);
    }
    if let Some(segment) = segment(story, mode) {
        return playhead.playing(segment);
    }
    if playhead.is_open_ended() {
        return playhead;
    }

    match mode {
        Mode::Challenge { phase: Phase::Answered(_), .. } => {
            playhead.playing(PlaySegment { from: Some(Tick::ZERO), until: None, lasts_ms: None })
        }
        Mode::Story { phase: Phase::TakenOver, .. } if cause == Cause::Edit => {
            playhead.playing(PlaySegment { from: None, until: None, lasts_ms: None })
        }
        _ => playhead.returned(),
    }
}

/// Returns the part of the run that a mode plays. A finite step lasts as long as its caption takes to read, and a live
/// run has its own pace.
pub fn segment(story: &[Exercise], mode: &Mode) -> Option<PlaySegment> {
    let exercise = mode.shown()?;
    let (_, phase) = mode.exercise()?;
    if mode.free_goal().is_some() {
        return None;
    }

    let lasts_ms = match (mode, phase) {
        (&Mode::Story { index, step, .. }, _) => {
            let before = index.checked_sub(1).map(|before| &story[before]);
            if mode.is_asking() && before.is_some_and(|before| before.scene.query == step.scene.query) {
                return None;
            }
            match exercise.prompt.split_whitespace().count() as u64 {
                0 => ANSWER_MS,
                n_words => READING_BASE_MS + n_words * READING_PER_WORD_MS,
            }
        }
        (_, Phase::Answered(_)) if mode.is_prediction() => ANSWER_MS,
        _ => return None,
    };

    let until = scene::end_time(&exercise.scene);
    Some(PlaySegment { from: Some(start_time(exercise)), until, lasts_ms: Some(lasts_ms) })
}

/// Returns whether the run has played as far as an exercise shows it. A picture without playback always has.
pub fn has_played(exercise: &Exercise, playhead: Option<&Playhead>) -> bool {
    playhead.is_none_or(|playhead| playhead.at >= end_time(exercise, playhead))
}

/// Returns the time at which an exercise's run stops.
pub fn end_time(exercise: &Exercise, playhead: &Playhead) -> Tick {
    scene::end_time(&exercise.scene).unwrap_or(playhead.end).min(playhead.end)
}

fn start_time(exercise: &Exercise) -> Tick {
    Tick::from_millis(exercise.scene.from_ms)
}

/// Returns the handler that resumes a mode's part of the run at its own speed, or replays it if it has finished.
pub fn resume(story: &[Exercise], mode: &Mode, playhead: Playhead) -> Callback<MouseEvent> {
    let segment = segment(story, mode).unwrap_or(PlaySegment { from: None, until: None, lasts_ms: None });
    let from = segment.from.unwrap_or_default();
    let until = segment.until.unwrap_or(playhead.end).min(playhead.end);
    Callback::from(move |_| {
        let at = playhead.now();
        let start = if at < until { at } else { from };
        let lasts_ms = segment.lasts_ms.map(|ms| ms * (until.0 - start.0) / until.0.saturating_sub(from.0).max(1));
        playhead.request_segment(PlaySegment { from: Some(start), until: Some(until), lasts_ms });
    })
}
