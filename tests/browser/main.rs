//! Browser tests: wasm gives bit-for-bit the same results as native code, and the app starts.
//!
//! `cargo xtask test browser` runs this file in headless Chromium. It is empty in native builds.

#![cfg(target_arch = "wasm32")]

#[path = "../../crates/model/tests/fingerprints.rs"]
mod fingerprints;
#[path = "../links/mod.rs"]
mod links;
#[path = "../parity/mod.rs"]
mod parity;

use faultline::app::{App, AppProps};
use faultline::labs::DESCRIPTORS;
use faultline_model::job::Job;
use faultline_platform::content::{self, LabExercises, TextBundle, exercises_file, register_exercises};
use faultline_platform::jobs;
use faultline_platform::navigation::{BaseUrl, Location};
use faultline_platform::route::Route;
use fingerprints::{
    EVALUATIONS, OVER_TIME, PLACED, PLANS, RUNS, SCENARIOS, down_bits, fingerprint, over_time_fingerprint,
    placed_fingerprint, plan_fingerprint, run_fingerprint,
};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};
use web_sys::{Document, Element};
use yew::prelude::*;

wasm_bindgen_test_configure!(run_in_browser);

#[wasm_bindgen_test]
fn simulations_match_their_pinned_fingerprints() {
    for &(diagram, seed, expected) in SCENARIOS {
        assert_eq!(fingerprint(diagram, seed).as_deref(), Ok(expected), "{diagram}, seed {seed}");
    }
}

#[wasm_bindgen_test]
fn evaluations_match_their_pinned_bits() {
    for &(diagram, beta, expected) in EVALUATIONS {
        let bits = down_bits(diagram, beta);
        assert_eq!(bits, Ok(expected), "{diagram}, β = {beta} %: {bits:x?} and not {expected:x}");
    }
}

#[wasm_bindgen_test]
fn runs_match_their_pinned_fingerprints() {
    for &(protocol, latency, expected) in RUNS {
        assert_eq!(run_fingerprint(protocol, latency).as_deref(), Ok(expected), "{protocol}, {latency}");
    }
}

#[wasm_bindgen_test]
fn time_series_match_their_pinned_fingerprints() {
    for &(name, seed, expected) in OVER_TIME {
        assert_eq!(over_time_fingerprint(name, seed).as_deref(), Ok(expected), "{name}, seed {seed}");
    }
}

#[wasm_bindgen_test]
fn rebalancing_plans_match_their_pinned_fingerprints() {
    for &(scheme, changes, expected) in PLANS {
        assert_eq!(plan_fingerprint(scheme, changes).as_deref(), Ok(expected), "{scheme}: {changes}");
    }
}

#[wasm_bindgen_test]
fn key_placements_match_their_pinned_fingerprints() {
    for &(kind, access, expected) in PLACED {
        assert_eq!(placed_fingerprint(kind, access), expected, "{kind:?}, {access:?}");
    }
}

#[wasm_bindgen_test]
fn pinned_links_keep_their_fingerprints() {
    for descriptor in DESCRIPTORS {
        for query in descriptor.pinned_links() {
            let link = links::links().find(|link| (link.lab, link.query) == (descriptor.lab.id, query));
            let expected = link.expect("the corpus lists every pinned link").fingerprint;
            assert_eq!((descriptor.report)(query).fingerprint, expected, "{}?{query}", descriptor.lab.id);
        }
    }
}

#[wasm_bindgen_test]
fn a_sample_of_corpus_links_keeps_its_fingerprints() {
    for link in links::links().step_by(11) {
        let actual = (link.descriptor().report)(link.query).fingerprint;
        assert_eq!(actual, link.fingerprint, "{}?{}", link.lab, link.query);
    }
}

fn text_file(name: &str) -> &'static [u8] {
    content::text_files().iter().find(|(other, _)| *other == name).expect(name).1
}

fn load_exercises() {
    for lab in content::LABS {
        let bytes = text_file(&exercises_file(lab.id));
        register_exercises(lab.id, LabExercises::decode(bytes).expect("the build has encoded them"));
    }
}

#[wasm_bindgen_test]
fn reports_match_the_native_ones() {
    load_exercises();
    let (wasm, native) =
        (parity::reports(|descriptor, query| (descriptor.report)(query)), include_str!("../parity/reports.txt"));
    for (at, (wasm, native)) in wasm.lines().zip(native.lines()).enumerate() {
        assert_eq!(wasm, native, "line {}", at + 1);
    }
    assert_eq!(wasm.len(), native.len());
}

#[wasm_bindgen_test]
async fn every_lab_shows_its_title_and_visualisation() {
    load_exercises();
    for descriptor in DESCRIPTORS {
        let page = Page::open(Route::Lab(&descriptor.lab), "");
        assert!(page.text_of("h1").await.starts_with(descriptor.lab.title));
        assert!(!page.text_of("#picture svg:has(text)").await.is_empty(), "{}", descriptor.lab.id);
        assert_eq!(page.find(".notice"), None, "the defaults give no warning");
        page.close();
    }
}

#[wasm_bindgen_test]
async fn an_invalid_parameter_warns_and_the_page_still_works() {
    load_exercises();
    let page = Page::open(Route::Lab(&DESCRIPTORS[0].lab), "seed=soon&colour=red");
    let notice = page.text_of(".notice").await;
    assert!(notice.contains("seed") && notice.contains("soon"), "{notice}");
    assert!(notice.contains("colour"), "{notice}");
    assert!(page.text_of("h1").await.starts_with(DESCRIPTORS[0].lab.title));
    page.close();
}

#[wasm_bindgen_test]
async fn an_unknown_path_shows_the_not_found_page() {
    let page = Page::open(Route::parse("labs/nowhere/"), "");
    assert!(page.text_of("h1").await.contains("no page"));
    assert!(page.find("main a[href='/course/']").is_some(), "there is a link to the course");
    page.close();
}

#[wasm_bindgen_test]
async fn text_bundles_decode_and_topics_render_from_them() {
    assert!(content::Texts::decode(&[9, 9, 9]).is_none(), "a corrupt bundle is rejected");
    for bundle in TextBundle::all() {
        assert!(bundle.texts().is_none(), "no text is compiled in");
        let bytes = text_file(&format!("{}.bin", bundle.name()));
        bundle.register(content::Texts::decode(bytes).expect("the build has encoded it"));
        assert!(bundle.texts().is_some(), "{} decodes", bundle.name());
    }
    for topic in content::published_topics() {
        let page = Page::open(Route::Topic(topic), "");
        assert_eq!(page.text_of("h1").await, topic.title);
        assert!(page.text_of("main h2[id]").await.len() > 1);
        page.close();
    }
}

#[wasm_bindgen_test]
async fn a_long_job_shows_progress_stops_and_restarts_on_a_new_key() {
    let page = Page::mount::<Counter>(());
    assert_eq!(page.text_of(".outcome").await, "none");
    assert_eq!(page.text_of(".work button").await, "Stop");
    click(&page.find(".work button").expect("it is there"));
    wait().await;
    let stopped = page.find(".work progress").and_then(|bar| bar.get_attribute("value"));
    assert!(stopped.is_some(), "the progress bar is shown");
    wait().await;
    wait().await;
    assert_eq!(
        page.find(".work progress").and_then(|bar| bar.get_attribute("value")),
        stopped,
        "a stopped job makes no progress"
    );
    assert_eq!(page.text_of(".work [data-announce]").await, "stopped");
    click(&page.find("#shorter").expect("it is there"));
    wait().await;
    assert_eq!(page.text_of(".outcome").await, "1000", "a new key restarts the job");
    assert!(page.find(".work progress").is_none());
    page.close();
}

/// A job that counts: to five billion, which takes seconds, or to a thousand, which is instant.
struct Count {
    done: u64,
    to: u64,
}

impl Job for Count {
    type Output = u64;

    fn advance(&mut self, units: u32) -> Option<u64> {
        for _ in 0..units {
            self.done = std::hint::black_box(self.done + 1).min(self.to);
        }
        (self.done == self.to).then_some(self.to)
    }

    fn done_permille(&self) -> u16 {
        (self.done * 1_000 / self.to) as u16
    }
}

#[component]
fn Counter() -> Html {
    const STRINGS: jobs::ProgressStrings =
        jobs::ProgressStrings { running: "counting", stopped: "stopped", stop: "Stop", resume: "Go on" };
    let to = use_state(|| 5_000_000_000_u64);
    let count = jobs::use_job(*to, || Some(Count { done: 0, to: *to }));
    let outcome = count.output.map_or("none".to_owned(), |output| output.to_string());
    let onclick = Callback::from(move |_: MouseEvent| to.set(1_000));
    html! {
        <>
            <p class="outcome">{ outcome }</p>
            { jobs::progress_bar(&count.progress, &STRINGS) }
            <button id="shorter" type="button" {onclick}>{ "Shorter" }</button>
        </>
    }
}

fn click(element: &Element) {
    element.unchecked_ref::<web_sys::HtmlElement>().click();
}

/// A component mounted in its own element of the test page.
struct Page {
    element: Element,
    unmount: Box<dyn FnOnce()>,
}

impl Page {
    fn open(route: Route, query: &str) -> Page {
        let root = BaseUrl::Absolute("/".to_owned());
        let props = AppProps { root, location: Location { route, query: query.to_owned() } };
        Page::mount::<App>(props)
    }

    /// Mounts any component.
    fn mount<C: yew::BaseComponent>(props: C::Properties) -> Page {
        let element = document().create_element("div").expect("a div");
        document().body().expect("the page has a body").append_child(&element).expect("it can be added");
        let app = yew::Renderer::<C>::with_root_and_props(element.clone(), props).render();
        Page { element, unmount: Box::new(move || app.destroy()) }
    }

    fn find(&self, selector: &str) -> Option<Element> {
        self.element.query_selector(selector).expect("a selector")
    }

    /// Waits for an element and returns its text.
    async fn text_of(&self, selector: &str) -> String {
        const TRIES_MAX: usize = 100;
        for _ in 0..TRIES_MAX {
            if let Some(element) = self.find(selector) {
                return element.text_content().unwrap_or_default();
            }
            wait().await;
        }
        panic!("no `{selector}` in {}", self.element.inner_html());
    }

    fn close(self) {
        (self.unmount)();
        self.element.remove();
    }
}

fn document() -> Document {
    web_sys::window().and_then(|window| window.document()).expect("the test runs in a page")
}

/// Yields to the event loop for 20 ms.
async fn wait() {
    let timer = js_sys::Promise::new(&mut |resolve, _| {
        let window = web_sys::window().expect("the test runs in a page");
        window.set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, 20).expect("timers work");
    });
    JsFuture::from(timer).await.expect("a timer does not fail");
}
