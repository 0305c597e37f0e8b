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
use crate::platform::markup::html;
use crate::platform::navigation::{Link, use_site};
use crate::platform::query;
use crate::platform::route::Route;
use crate::ui::auto_iframe::{VERSION, js_property, message_from, resize};

/// Timeout for the iframe to load and run, in milliseconds.
const TIMEOUT_MS: u32 = 20_000;

/// The run's outcome.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PredictionOutcome {
    /// Index of the choice in the card; 0 is the card's answer.
    pub choice: usize,
    /// Whether the outcome came from the iframe rather than from the card.
    pub is_observed: bool,
}

#[derive(Properties, PartialEq)]
pub struct PredictionIframeProps {
    pub predict: &'static Predict,
    /// Called exactly once.
    pub on_outcome: Callback<PredictionOutcome>,
}

/// The embedded lab, with a link to the full page.
#[component]
pub fn PredictionIframe(props: &PredictionIframeProps) -> Html {
    let site = use_site();
    let predict = props.predict;
    let iframe = use_node_ref();
    let is_over = use_state(|| false);
    let can_embed = !site.root.is_single_file();
    {
        let (iframe, on_outcome, is_over) = (iframe.clone(), props.on_outcome.clone(), is_over.setter());
        use_effect_with((), move |()| {
            let window = web_sys::window().expect("effects run in a browser");
            let settle = {
                let is_settled = std::cell::Cell::new(false);
                std::rc::Rc::new(move |outcome: PredictionOutcome| {
                    if !is_settled.replace(true) {
                        is_over.set(true);
                        on_outcome.emit(outcome);
                    }
                })
            };
            let timeout = {
                let settle = settle.clone();
                Timeout::new(if can_embed { TIMEOUT_MS } else { 0 }, move || {
                    settle(PredictionOutcome { choice: 0, is_observed: false })
                })
            };
            let listener = EventListener::new(&window, "message", move |event| {
                let Some(element) = iframe.cast::<Element>() else { return };
                if let Some(report) = handle_message(event, &element) {
                    settle(outcome(&report, predict));
                }
            });
            move || drop((timeout, listener))
        });
    }
    let Some(lab) = content::lab(&predict.lab) else { return html! { <p hidden=true></p> } };
    let query = query::encode_query(&predict.scenario);
    let src = with_index_html(site.href(&Route::Lab(lab), &format!("{query}&embed=1")));
    html! {
        <div class="run-frame">
            <p role="status">{ if *is_over { "" } else { "The run is being made …" } }</p>
            if can_embed {
                <iframe ref={iframe} {src} title={format!("The run, in the {} lab", lab.title)} height="640"></iframe>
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
fn with_index_html(url: String) -> String {
    const FILE: &str = "index.html";
    match browser::path_and_query() {
        Some((path, _)) if path.ends_with(FILE) => url.replacen("/?", &format!("/{FILE}?"), 1),
        _ => url,
    }
}

/// Returns the choice whose line occurs in the report, or the card's answer if none or several do.
fn outcome(report: &str, predict: &Predict) -> PredictionOutcome {
    let mut matching = predict.shows.iter().enumerate().filter(|(_, line)| report.contains(line.as_str()));
    match (matching.next(), matching.next()) {
        (Some((choice, _)), None) => PredictionOutcome { choice, is_observed: true },
        _ => PredictionOutcome { choice: 0, is_observed: false },
    }
}

/// Handles a message from the iframe, and returns the report if the message contains it.
fn handle_message(event: &Event, iframe: &Element) -> Option<String> {
    let (kind, data) = message_from(event, iframe)?;
    match kind.as_str() {
        "ready" => {
            let request = Object::new();
            for (key, value) in [("faultline", VERSION.into()), ("type", "ask".into()), ("what", "result".into())] {
                Reflect::set(&request, &JsValue::from_str(key), &value).ok()?;
            }
            let target = js_property(iframe.as_ref(), "contentWindow")?;
            let post: Function = js_property(&target, "postMessage")?.dyn_into().ok()?;
            // The target origin "/" restricts delivery to the same origin.
            post.call2(&target, &request, &JsValue::from_str("/")).ok()?;
            None
        }
        "height" => {
            resize(iframe, &data, 0.0);
            None
        }
        "result" => js_property(&data, "report")?.as_string(),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn outcome_is_the_choice_whose_line_is_in_the_report() {
        let shows = ["c1 read x: 1", "c1 read x: 2"].map(str::to_owned).to_vec();
        let predict = Predict { lab: "quorum".to_owned(), scenario: String::new(), shows };
        let check = |report, choice, is_observed| {
            assert_eq!(outcome(report, &predict), PredictionOutcome { choice, is_observed })
        };
        check("Log:\nc1 read x: 2\n", 1, true);
        check("Log:\nc1 read x: 1\n", 0, true);
        check("nothing of it", 0, false);
        check("c1 read x: 1, c1 read x: 2", 0, false);
    }
}
