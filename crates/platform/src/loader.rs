//! Fetches text bundles, style sheets and wasm chunks, and renders their loading and error states.
//!
//! A deployment may remove the previous release's files from the host. If a fetch fails and the host has a newer
//! release, the page reloads.

use std::pin::Pin;
use std::rc::Rc;

use js_sys::{Array, Function, Reflect};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{ReadableWritablePair, RequestCache, RequestInit, Response};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::browser;
use crate::content::{self, LabExercises, TextBundle, Texts, exercises_file};

/// The error state of a fetch, with a retry callback. Callers check for themselves whether the data has arrived.
#[derive(Clone)]
pub struct LoadState {
    error: Option<Rc<str>>,
    retry: Callback<MouseEvent>,
}

impl LoadState {
    pub fn has_failed(&self) -> bool {
        self.error.is_some()
    }

    /// Renders a loading message, or the error.
    pub fn view(&self) -> Html {
        match self.error {
            Some(_) => self.error_view(),
            None => html! { <p data-announce="">{ "Fetching this part of the page …" }</p> },
        }
    }

    /// Renders only the error, for content that the user is not waiting for.
    pub fn error_view(&self) -> Html {
        let Some(error) = &self.error else { return html! { <div hidden=true></div> } };
        html! {
            <div role="alert" data-missing="">
                <p>{ format!("This part of the page could not be fetched: {error}.") }</p>
                <p>
                    <button type="button" onclick={self.retry.clone()}>{ "Try again" }</button>
                    { " " }
                    // Helps if a new release is deployed but goes undetected. A link needs less code than a button.
                    <a class="button" href="">{ "Reload the page" }</a>
                </p>
            </div>
        }
    }
}

/// Fetches text bundles and re-renders when they arrive.
#[hook]
pub fn use_text_bundles(bundles: Vec<TextBundle>) -> LoadState {
    let is_loaded = bundles.iter().all(|bundle| bundle.is_loaded());
    use_fetch(bundles.clone(), is_loaded, move || {
        Box::pin(async { PendingBundles::new(bundles)?.finish(Texts::decode).await })
    })
}

/// A fetch in progress. Its error is a clause to end an error message with.
pub type FetchFuture = Pin<Box<dyn Future<Output = Result<(), String>>>>;

/// Runs `fetch` unless the resource for `key` is already loaded, and re-renders when it completes.
#[hook]
pub fn use_fetch<K: Clone + PartialEq + 'static>(
    key: K,
    is_loaded: bool,
    fetch: impl FnOnce() -> FetchFuture + 'static,
) -> LoadState {
    let attempt = use_state(|| 0_u32);
    // The key that failed, and the error.
    let failure = use_state(|| None::<(K, Rc<str>)>);
    let error = failure.as_ref().filter(|(failed_key, _)| *failed_key == key).map(|(_, error)| error.clone());

    let set_failure = failure.setter();
    // The attempt is in the key so that a retry fetches again.
    use_effect_with((key, *attempt), move |(key, _)| {
        if is_loaded {
            return;
        }

        let key = key.clone();
        let request = fetch();
        spawn_local(async move {
            let result = request.await;
            if result.is_err() && is_release_outdated().await {
                return browser::reload();
            }
            // Setting the state triggers a re-render, which is all that success needs.
            set_failure.set(result.err().map(|error| (key, Rc::from(error))));
        });
    });

    let retry = Callback::from(move |_| attempt.set(*attempt + 1));
    LoadState { error, retry }
}

// --- Text bundles

/// Decodes a text bundle. It is passed around because its code is large, and a lab's first load should not contain it.
pub type DecodeTexts = fn(&[u8]) -> Option<Texts>;

/// In-flight requests for text bundles.
pub struct PendingBundles(Vec<(TextBundle, JsFuture)>);

impl PendingBundles {
    /// Starts parallel requests for the bundles that are not loaded yet.
    ///
    /// # Errors
    /// Returns the reason as a clause to end an error message with.
    pub fn new(bundles: Vec<TextBundle>) -> Result<PendingBundles, String> {
        let missing = bundles.into_iter().filter(|bundle| !bundle.is_loaded());
        let requests = missing.map(|bundle| Ok((bundle, request_file(&format!("{}.bin", bundle.name()))?)));
        requests.collect::<Result<_, String>>().map(PendingBundles)
    }

    /// Awaits the responses and registers their contents.
    ///
    /// # Errors
    /// Returns the first failure as a clause to end an error message with.
    pub async fn finish(self, decode: DecodeTexts) -> Result<(), String> {
        let mut result = Ok(());
        for (bundle, request) in self.0 {
            let texts = read_body(request).await.and_then(|bytes| match bytes.trim_ascii_start() {
                // A host's fallback page, or a Wi-Fi login page.
                [b'<', b'!' | b'h' | b'H', ..] => Err("the server sent a web page instead".to_owned()),
                _ => decode(&bytes).ok_or_else(|| "it is damaged".to_owned()),
            });
            result = result.and(texts.map(|texts| bundle.register(texts)));
        }
        result
    }
}

/// The in-flight request for a lab's exercises.
pub struct PendingExercises {
    lab: &'static str,
    request: JsFuture,
}

impl PendingExercises {
    /// Starts the request.
    ///
    /// # Errors
    /// Returns the reason as a clause to end an error message with.
    pub fn new(lab: &'static str) -> Result<PendingExercises, String> {
        Ok(PendingExercises { lab, request: request_file(&exercises_file(lab))? })
    }

    /// Awaits the response and registers the exercises.
    ///
    /// # Errors
    /// Returns the reason as a clause to end an error message with.
    pub async fn finish(self) -> Result<(), String> {
        let exercises = LabExercises::decode(&read_body(self.request).await?).ok_or("it is damaged")?;
        content::register_exercises(self.lab, exercises);
        Ok(())
    }
}

/// Requests a file from the content folder named by `data-words`.
fn request_file(name: &str) -> Result<JsFuture, String> {
    let folder = browser::root_attribute_url("data-words").ok_or("the page does not say where they are")?.href();
    let window = web_sys::window().ok_or("there is no window")?;
    Ok(window.fetch_with_str(&format!("{folder}{name}")).into())
}

/// The name of the style sheet with everything that a lab's first screen does not need.
pub const PAGE_STYLES: &str = "pages";
/// The name of the protocol editor's style sheet.
pub const EDITOR_STYLES: &str = "write";
/// The name of the story editor's style sheet.
pub const STORY_EDITOR_STYLES: &str = "story_editor";

/// Returns the file name of a lab's style sheet.
pub fn stylesheet_file(lab: &str) -> String {
    format!("looks-{lab}.css")
}

/// Loads a lab's style sheet unless the page has it. The future also resolves on failure, since the page is usable
/// without it.
pub fn load_stylesheet(lab: &str) -> Option<JsFuture> {
    let file = stylesheet_file(lab);
    let document = web_sys::window()?.document()?;
    let is_loaded = document.query_selector(&format!("[href$='{file}'],[data-file$='{file}']")).ok()?.is_some();
    if is_loaded || !cfg!(feature = "split") {
        return None;
    }

    let link = document.create_element("link").ok()?;
    link.set_attribute("rel", "stylesheet").ok()?;
    link.set_attribute("href", &format!("{}{file}", browser::root_attribute_url("data-words")?.href())).ok()?;
    let settled = js_sys::Promise::new(&mut |resolve, _| {
        for event in ["load", "error"] {
            let _ = link.add_event_listener_with_callback(event, &resolve);
        }
    });

    // The shared styles go before the labs' own, whichever loads first, so that a lab can override them.
    let first_of_labs = document.query_selector("head link[href*='/looks-']").ok()?;
    let next_sibling = if lab == PAGE_STYLES { first_of_labs.as_deref() } else { None };
    document.head()?.insert_before(&link, next_sibling).ok()?;
    Some(settled.into())
}

/// Fetches a text file from this site.
///
/// # Errors
/// Returns the reason as a clause to end an error message with.
pub async fn fetch_text(url: &str) -> Result<String, String> {
    decode_utf8(fetch_bytes(url).await?)
}

/// Fetches a file from this site.
///
/// # Errors
/// Returns the reason as a clause to end an error message with.
pub async fn fetch_bytes(url: &str) -> Result<Vec<u8>, String> {
    let window = web_sys::window().ok_or("there is no window")?;
    read_body(window.fetch_with_str(url).into()).await
}

/// Returns the file name of a lab's prerendered thumbnail. The build compresses files with this extension.
pub fn thumbnail_file(lab: &str) -> String {
    format!("thumbnail-{lab}.bin")
}

/// Fetches the SVG markup of a lab's thumbnail, and the style sheet that it needs.
///
/// # Errors
/// Returns the reason as a clause to end an error message with.
pub async fn fetch_thumbnail(lab: &str) -> Result<String, String> {
    let markup = decode_utf8(read_body(request_file(&thumbnail_file(lab))?).await?)?;
    // Only now: a style sheet that fails offline would count as loaded when the lab is opened later.
    if let Some(stylesheet) = load_stylesheet(lab) {
        let _ = stylesheet.await;
    }
    Ok(markup)
}

fn decode_utf8(bytes: Vec<u8>) -> Result<String, String> {
    String::from_utf8(bytes).map_err(|_| "it is damaged".to_owned())
}

async fn read_body(request: JsFuture) -> Result<Vec<u8>, String> {
    let network_error = |_| "the network did not answer".to_owned();
    let response: Response = request.await.map_err(network_error)?.unchecked_into();
    if !response.ok() {
        return Err(format!("the server answered with status {}", response.status()));
    }
    let buffer = response.array_buffer().map_err(network_error)?;
    let bytes = js_sys::Uint8Array::new(&JsFuture::from(buffer).await.map_err(network_error)?).to_vec();
    if bytes.starts_with(&GZIP_MAGIC) { gunzip(&bytes).await.ok_or("it is damaged".to_owned()) } else { Ok(bytes) }
}

/// The gzip magic number. The build compresses files itself, because many hosts do not compress unknown file types.
const GZIP_MAGIC: [u8; 2] = [0x1f, 0x8b];

/// Decompresses gzip data with `DecompressionStream`. Returns `None` if it is corrupt.
async fn gunzip(bytes: &[u8]) -> Option<Vec<u8>> {
    let compressed = Response::new_with_opt_js_u8_array(Some(&js_sys::Uint8Array::from(bytes))).ok()?.body()?;
    // `DecompressionStream` is not in the stable web-sys API.
    let decompressor =
        Reflect::get(&js_sys::global(), &"DecompressionStream".into()).ok()?.dyn_into::<Function>().ok()?;
    let decompressor = Reflect::construct(&decompressor, &Array::of1(&"gzip".into())).ok()?;
    let decompressed = compressed.pipe_through(decompressor.unchecked_ref::<ReadableWritablePair>());
    let response = Response::new_with_opt_readable_stream(Some(&decompressed)).ok()?;
    let buffer = JsFuture::from(response.array_buffer().ok()?).await.ok()?;
    Some(js_sys::Uint8Array::new(&buffer).to_vec())
}

// --- Detecting a new release

/// Returns whether the host now serves a different release from the one that is running.
async fn is_release_outdated() -> bool {
    let Some(current) = browser::root_attribute("data-release") else { return false };
    let Some(page) = fetch_page().await else { return false };
    page.contains("data-release=") && !page.contains(&format!("data-release=\"{current}\""))
}

/// Fetches this page's current HTML from the host.
async fn fetch_page() -> Option<String> {
    let window = web_sys::window()?;
    let options = RequestInit::new();
    // Bypass the HTTP cache and update it, since the reload will read from it.
    options.set_cache(RequestCache::Reload);
    let request = window.fetch_with_str_and_init(&window.location().href().ok()?, &options);
    let response: Response = JsFuture::from(request).await.ok()?.unchecked_into();
    JsFuture::from(response.text().ok()?).await.ok()?.as_string()
}
