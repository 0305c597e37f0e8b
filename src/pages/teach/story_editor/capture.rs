//! Reads a step off the lab: its run, and the words that the run suggests.

use faultline_lab_kit::cluster::tabs::strings::REPLIED_FIRST;
use faultline_lab_kit::layout::run_handle::{LiveEvents, LiveRequest, RunHandle};
use faultline_lab_kit::page_state::scene::end_time;
use faultline_lab_kit::settings::setting::FINGERPRINT_KEY;
use faultline_model::units::tick::Tick;
use faultline_platform::browser;
use faultline_platform::content::ExerciseScene;
use faultline_platform::query::{Query, is_live, value_of, with_value, without_final_pause};
use faultline_study::own::story_step::{BUTTON_MAX, Proposal, StepRun, TEXT_MAX};
use faultline_viz::cluster::view_model::OpStatus;
use percent_encoding::percent_decode_str;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use crate::labs;

/// The longest value that a button names, in characters.
const NAMED_VALUE_MAX: usize = 10;
/// How a caption's sentences start if they tell how to operate the picture, or describe the author's selection.
const ASIDES: [&str; 5] = ["Press ", "This component ", "This group ", "These blocks ", "These units "];
/// The words with which a proposed question names the replica whose reply decides.
pub const REPLIES_FIRST: &str = "replies first";
/// An action is timed up to a tenth of a millisecond after the playhead.
const ACTION_ROOM: Tick = Tick::from_micros(200);

/// Returns the time at which a scene stops, or zero.
pub fn end_of(scene: &str) -> Tick {
    end_time(&ExerciseScene { query: scene.to_owned(), ..ExerciseScene::default() }).unwrap_or_default()
}

/// Returns a scene that stops at another time.
pub fn stopped_at(scene: &str, at: Tick) -> String {
    if is_live(scene) {
        // A live run's fingerprint covers the run up to its end.
        with_value(&without_fingerprint(&with_value(scene, "at", None)), "live", Some(&at.compact()))
    } else {
        with_value(scene, "at", Some(&at.compact()))
    }
}

pub fn without_fingerprint(scene: &str) -> String {
    with_value(scene, FINGERPRINT_KEY, None)
}

/// Decodes a URL's query into the form of the story files.
///
/// # Errors
/// Fails if a value has a character that this form cannot hold.
pub fn decoded(query: &str) -> Result<String, String> {
    let pair = |pair: &str| {
        let text = percent_decode_str(&pair.replace('+', " ")).decode_utf8_lossy().into_owned();
        if text.contains(['&', '\n']) {
            Err("A step cannot hold a setting with “&” or a line break in it. Write it without one.".to_owned())
        } else {
            Ok(text)
        }
    };
    Ok(Query::new(query).pairs().map(pair).collect::<Result<Vec<_>, _>>()?.join("&"))
}

/// Returns the scene on screen, up to the playhead. A run that has not been played yet is taken to its end.
///
/// # Errors
/// Says why no step can hold it.
pub fn scene_on_screen(run: &RunHandle) -> Result<String, String> {
    if let Some(reason) = run.layout.no_link {
        return Err(reason.to_owned());
    }
    let scene = decoded(&without_final_pause(&(run.description.permalink)()))?;
    Ok(match run.layout.playhead().map(|playhead| (playhead.now(), playhead.end)) {
        Some(_) if is_live(&scene) && value_of(&scene, "at").is_none() => scene,
        Some((Tick::ZERO, end)) if !is_live(&scene) => stopped_at(&scene, end),
        Some((now, _)) => stopped_at(&scene, now),
        None => scene,
    })
}

/// Returns whether `scene` plays on from where `before` stops.
pub fn continues(scene: &str, before: &str) -> bool {
    let settings = |scene: &str| without_fingerprint(&with_value(scene, "at", None));
    end_of(before) <= end_of(scene)
        && if is_live(scene) { is_live(before) } else { settings(scene) == settings(before) }
}

pub fn events_since(run: &RunHandle, from: Tick) -> LiveEvents {
    run.description.events.as_ref().map(|events| events(from)).unwrap_or_default()
}

/// Returns the run of a step that plays `scene` from a time on. That scene must be the one on screen.
pub fn step_run(run: &RunHandle, scene: String, from: Tick) -> StepRun {
    let asked_at = match run.description.events {
        Some(_) => events_since(run, from).question_time(from, end_of(&scene)),
        None => from,
    };
    let question_scene = if run.layout.playhead().is_some() { stopped_at(&scene, asked_at) } else { scene.clone() };
    let ms = |at: Tick| (at.0 / Tick::MILLISECOND.0) as u32;
    StepRun { scene, from_ms: ms(from), question_scene, question_ms: ms(asked_at) }
}

/// Returns the last request that has ended by `until`.
pub fn last_request(events: &LiveEvents, until: Tick) -> Option<&LiveRequest> {
    events.requests.iter().rfind(|request| request.returned <= until)
}

/// Returns the last request that has ended by `until`, unless the picture has moved on to a later request or action.
pub fn request_on_screen(events: &LiveEvents, until: Tick) -> Option<&LiveRequest> {
    let starts = events.requests.iter().map(|it| it.invoked).chain(events.actions.iter().map(|it| it.at));
    let latest = starts.filter(|at| *at < until).max();
    last_request(events, until).filter(|request| latest <= Some(request.returned))
}

/// Proposes a step's sentence: why its last request ended as it did, or else the picture's caption.
pub fn proposed_sentence(last: Option<&LiveRequest>) -> String {
    let text = match last {
        Some(LiveRequest { caption, explanation, .. }) if explanation.starts_with(caption) => explanation.clone(),
        Some(LiveRequest { caption, explanation, .. }) => format!("{caption}. {explanation}"),
        None => without_asides(&caption_on_screen().unwrap_or_default()),
    };

    let mut text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    // Drop sentences from the end until the rest fits.
    while text.chars().count() > TEXT_MAX {
        text.truncate(text.rfind(". ").map_or(0, |end| end + 1));
    }
    text
}

/// Returns the first line of the picture's caption.
fn caption_on_screen() -> Option<String> {
    let caption = browser::document()?.query_selector("#picture .stage-caption").ok()??;
    Some(caption.dyn_ref::<HtmlElement>()?.inner_text().lines().next()?.to_owned())
}

fn without_asides(caption: &str) -> String {
    caption.split_inclusive(". ").filter(|sentence| !ASIDES.iter().any(|start| sentence.starts_with(start))).collect()
}

/// Proposes a question about a step's last request, with its answer.
pub fn proposal(last: Option<&LiveRequest>) -> Proposal {
    let Some(request @ LiveRequest { client: Some(client), .. }) = last else { return Proposal::default() };
    if request.is_read {
        return read_proposal(request, client);
    }

    Proposal {
        question: format!("What happens to {client}’s write?"),
        choices: &["It is confirmed", "It is not confirmed"],
        correct: usize::from(request.status == OpStatus::Failed),
        number: String::new(),
    }
}

fn read_proposal(request: &LiveRequest, client: &str) -> Proposal {
    // Where one reply decides, chance would otherwise decide the answer.
    let question = match request.explanation.split_once(REPLIED_FIRST) {
        Some((server, _)) => format!("{server}{REPLIES_FIRST}. What does {client} get?"),
        None => format!("What does {client} get?"),
    };

    let choices = &["The latest value", "An old value", "No value"];
    let correct = match request.status {
        OpStatus::Ok => 0,
        OpStatus::Anomaly => 1,
        OpStatus::Failed => 2,
    };
    let number = match request.value {
        Some(value) if request.status != OpStatus::Failed => value.to_string(),
        _ => String::new(),
    };
    Proposal { question, choices, correct, number }
}

/// Proposes the button that leads from the scene `before` to `scene`. Empty if nothing stands out.
pub fn proposed_button(lab: &str, before: &str, scene: &str, events: &LiveEvents) -> String {
    let actions: Vec<_> = events.actions.iter().filter(|action| action.at <= end_of(scene)).collect();
    let button = match actions[..] {
        [action] => action.name.clone(),
        [] if !is_live(scene) => setting_button(lab, before, scene).unwrap_or_default(),
        _ => String::new(),
    };
    if button.chars().count() <= BUTTON_MAX { button } else { String::new() }
}

/// Names the setting in which the scenes differ, if there is only one and its new value is a short number.
fn setting_button(lab: &str, before: &str, scene: &str) -> Option<String> {
    let settings = labs::embed_options(lab)?.lockable;
    let changed: Vec<_> = settings.iter().filter(|(key, _)| value_of(scene, key) != value_of(before, key)).collect();
    let [(key, label)] = changed[..] else { return None };

    let value = value_of(scene, key)?;
    let is_short_number = value.starts_with(|c: char| c.is_ascii_digit()) && value.len() <= NAMED_VALUE_MAX;
    is_short_number.then(|| format!("{label}: {value}"))
}

/// Returns the time at which a live run pauses once the `n` requests that start after `since` have ended.
pub fn pause_time(requests: &[LiveRequest], since: Tick, n: usize) -> Option<Tick> {
    let mut starts: Vec<Tick> = requests.iter().map(|request| request.invoked).filter(|at| *at >= since).collect();
    // Systems side by side get the same request at the same time.
    starts.sort_unstable();
    starts.dedup();
    let last_start = *starts.get(n - 1)?;
    let end = requests.iter().filter(|request| request.invoked <= last_start).map(|request| request.returned).max()?;

    // The late replies may arrive too, but the author's next action must come before the next request.
    let after_late_replies = end.0 + (end.0 - last_start.0) / 2;
    let next_start = starts.iter().find(|start| **start > end);
    let before_next = next_start.map_or(u64::MAX, |start| start.0.saturating_sub(ACTION_ROOM.0));
    Some(Tick(after_late_replies.min(before_next).max(end.0)))
}

#[cfg(test)]
mod tests {
    use faultline_platform::content;
    use faultline_platform::query::encode_query;

    use super::*;

    #[test]
    fn a_step_can_hold_every_scene_of_the_course() {
        for lab in labs::DESCRIPTORS {
            let exercises = content::exercises(lab.lab.id);
            for exercise in exercises.story.iter().chain(&exercises.challenges).chain([&exercises.play]) {
                let query = (lab.canonical)(&encode_query(&exercise.scene.query));
                assert_eq!(decoded(&query).map(|scene| encode_query(&scene)), Ok(query), "{}", lab.lab.id);
            }
        }
        assert!(decoded("reads=a%26b").is_err());
    }

    #[test]
    fn a_run_pauses_between_requests_and_only_then_has_a_result_to_describe() {
        let request = |(invoked, returned): (u64, u64)| LiveRequest {
            invoked: Tick(invoked),
            returned: Tick(returned),
            client: None,
            is_read: false,
            status: OpStatus::Ok,
            value: None,
            caption: String::new(),
            explanation: String::new(),
        };
        let requests = [(0, 1_000), (2_000, 2_400), (2_000, 3_000), (3_300, 4_000)].map(request);
        let pause = |n| pause_time(&requests, Tick(5), n).map(|at| at.0);
        assert_eq!([pause(1), pause(2), pause(3)], [Some(3_100), Some(4_350), None]);
        let events = LiveEvents { actions: Vec::new(), requests: requests.into() };
        let described = |until| request_on_screen(&events, Tick(until)).map(|request| request.returned.0);
        assert_eq!([1_500, 2_200, 3_100, 3_500].map(described), [Some(1_000), None, Some(3_000), None]);
    }

    #[test]
    fn a_long_proposal_loses_its_last_sentence_whatever_that_ends_in() {
        let request = LiveRequest {
            invoked: Tick::ZERO,
            returned: Tick::ZERO,
            client: None,
            is_read: true,
            status: OpStatus::Ok,
            value: None,
            caption: "Ben got 1".to_owned(),
            explanation: format!("{}“stale”", "Far too long, ".repeat(TEXT_MAX)),
        };
        assert_eq!(proposed_sentence(Some(&request)), "Ben got 1.");
    }

    #[test]
    fn a_step_continues_only_its_own_run() {
        assert!(continues("live=50ms&do=40 crash r0", "live=33ms"));
        assert!(continues("n=3&at=9ms&trace=2.a", "n=3&at=5ms"));
        assert!(!continues("n=4&at=9ms", "n=3&at=5ms") && !continues("live=20ms", "live=33ms"));
    }
}
