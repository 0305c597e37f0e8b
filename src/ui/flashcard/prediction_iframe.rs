//! Runs a prediction card's scenario in an embedded lab, and reads the outcome from it.
//!
//! When the iframe posts `ready`, it is asked for its report. The outcome is the choice whose expected line occurs in
//! the report. If no report arrives, for example because iframes are blocked, the card's own answer is used; the tests
//! verify every prediction.

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use js_sys::{Function, Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Element;
use yew::prelude::*;

use crate::content::{self, Predict};
use crate::platform::browser;
use crate::platform::navigation::{Link, use_site};
use crate::platform::query;
use crate::platform::route::Route;
use crate::ui::auto_iframe::{VERSION, get, message_of, resize};

/// Timeout for the iframe to load and run, in milliseconds.
const PATIENCE_MS: u32 = 20_000;

/// The run's outcome.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FrameOutcome {
    /// Index of the choice in the card; 0 is the card's answer.
    pub choice: usize,
    /// Whether the outcome came from the iframe rather than from the card.
    pub is_seen: bool,
}

#[derive(Properties, PartialEq)]
pub struct RunFrameProps {
    pub predict: &'static Predict,
    /// Called exactly once.
    pub on_outcome: Callback<FrameOutcome>,
}

/// The embedded lab, with a link to the full page.
#[component]
pub fn RunFrame(props: &RunFrameProps) -> Html {
    let site = use_site();
    let predict = props.predict;
    let frame = use_node_ref();
    let is_over = use_state(|| false);
    let has_frames = !site.root.is_one_file();
    {
        let (frame, on_outcome, is_over) = (frame.clone(), props.on_outcome.clone(), is_over.setter());
        use_effect_with((), move |()| {
            let window = web_sys::window().expect("effects run in a browser");
            let settle = {
                let is_settled = std::cell::Cell::new(false);
                std::rc::Rc::new(move |outcome: FrameOutcome| {
                    if !is_settled.replace(true) {
                        is_over.set(true);
                        on_outcome.emit(outcome);
                    }
                })
            };
            let late = {
                let settle = settle.clone();
                Timeout::new(if has_frames { PATIENCE_MS } else { 0 }, move || {
                    settle(FrameOutcome { choice: 0, is_seen: false })
                })
            };
            let listener = EventListener::new(&window, "message", move |event| {
                let Some(element) = frame.cast::<Element>() else { return };
                if let Some(report) = heard(event, &element) {
                    settle(outcome(&report, predict));
                }
            });
            move || drop((late, listener))
        });
    }
    let Some(lab) = content::lab(&predict.lab) else { return html! { <p hidden=true></p> } };
    let query = query::from_readable(&predict.scenario);
    let src = with_file(site.href(&Route::Lab(lab), &format!("{query}&embed=1")));
    html! {
        <div class="run-frame">
            <p role="status">{ if *is_over { "" } else { "The run is being made …" } }</p>
            if has_frames {
                <iframe ref={frame} {src} title={format!("The run, in the {} lab", lab.title)} height="640"></iframe>
            } else {
                <p hidden=true></p>
            }
            <p class="evidence">
                <Link to={Route::Lab(lab)} {query} class="to-lab">{ "Open the run in the lab" }</Link>
            </p>
        </div>
    }
}

/// Adds `index.html` to the URL if the current page's URL has it, because LMS hosts do not serve directory indexes.
fn with_file(address: String) -> String {
    const FILE: &str = "index.html";
    match browser::address() {
        Some((path, _)) if path.ends_with(FILE) => address.replacen("/?", &format!("/{FILE}?"), 1),
        _ => address,
    }
}

/// Returns the choice whose line occurs in the report, or the card's answer if none or several do.
fn outcome(report: &str, predict: &Predict) -> FrameOutcome {
    let mut shown = predict.shows.iter().enumerate().filter(|(_, line)| report.contains(line.as_str()));
    match (shown.next(), shown.next()) {
        (Some((choice, _)), None) => FrameOutcome { choice, is_seen: true },
        _ => FrameOutcome { choice: 0, is_seen: false },
    }
}

/// Handles a message from the iframe, and returns the report if the message contains it.
fn heard(event: &Event, frame: &Element) -> Option<String> {
    let (kind, data) = message_of(event, frame)?;
    match kind.as_str() {
        "ready" => {
            let question = Object::new();
            for (key, value) in [("faultline", VERSION.into()), ("type", "ask".into()), ("what", "result".into())] {
                Reflect::set(&question, &JsValue::from_str(key), &value).ok()?;
            }
            let target = get(frame.as_ref(), "contentWindow")?;
            let post: Function = get(&target, "postMessage")?.dyn_into().ok()?;
            // The target origin "/" restricts delivery to the same origin.
            post.call2(&target, &question, &JsValue::from_str("/")).ok()?;
            None
        }
        "height" => {
            resize(frame, &data, 0.0);
            None
        }
        "result" => get(&data, "report")?.as_string(),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_happened_is_the_choice_whose_line_the_report_has() {
        let shows = ["c1 read x: 1", "c1 read x: 2"].map(str::to_owned).to_vec();
        let predict = Predict { lab: "quorum".to_owned(), scenario: String::new(), shows };
        let check = |report, choice, is_seen| assert_eq!(outcome(report, &predict), FrameOutcome { choice, is_seen });
        check("Log:\nc1 read x: 2\n", 1, true);
        check("Log:\nc1 read x: 1\n", 0, true);
        check("nothing of it", 0, false);
        check("c1 read x: 1, c1 read x: 2", 0, false);
    }
}
