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

use crate::content::{self, Pack};
use crate::platform::browser;
use crate::platform::embed;

/// The error state of a fetch, with a retry callback. Callers check for themselves whether the data has arrived.
#[derive(Clone)]
pub struct Loading {
    failure: Option<Rc<str>>,
    retry: Callback<MouseEvent>,
}

impl Loading {
    /// Renders a loading message, or the error.
    pub fn view(&self) -> Html {
        match self.failure {
            Some(_) => self.trouble(),
            None => html! { <p role="status">{ "Fetching this part of the page …" }</p> },
        }
    }

    /// Renders only the error, for content that the user is not waiting for.
    pub fn trouble(&self) -> Html {
        let Some(why) = &self.failure else { return html! { <div hidden=true></div> } };
        html! {
            <div role="alert" data-missing="">
                <p>{ format!("This part of the page could not be fetched: {why}.") }</p>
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
pub fn use_loading(packs: Vec<Pack>) -> Loading {
    let is_there = packs.iter().all(|pack| pack.texts().is_some());
    use_fetching(packs.clone(), is_there, move || Box::pin(async { Asked::new(packs, None)?.take_in().await }))
}

/// A fetch in progress. Its error is a clause to end an error message with.
pub type Fetching = Pin<Box<dyn Future<Output = Result<(), String>>>>;

/// Runs `fetch` unless the resource for `key` is already loaded, and re-renders when it completes.
#[hook]
pub fn use_fetching<K: Clone + PartialEq + 'static>(
    key: K,
    is_there: bool,
    fetch: impl FnOnce() -> Fetching + 'static,
) -> Loading {
    let attempt = use_state(|| 0_u32);
    // The key that failed, and the error.
    let failure = use_state(|| None::<(K, Rc<str>)>);
    let why = failure.as_ref().filter(|(of, _)| *of == key).map(|(_, why)| why.clone());
    {
        let failure = failure.setter();
        use_effect_with((key, *attempt), move |(key, _)| {
            if !is_there {
                let (key, fetched) = (key.clone(), fetch());
                spawn_local(async move {
                    let fetched = fetched.await;
                    if fetched.is_err() && is_replaced().await {
                        return browser::reload();
                    }
                    // Setting the state triggers a re-render, which is all that success needs.
                    failure.set(fetched.err().map(|why| (key, Rc::from(why))));
                });
            }
        });
    }
    let retry = Callback::from(move |_| attempt.set(*attempt + 1));
    Loading { failure: why, retry }
}

// --- Text bundles

/// In-flight requests for text bundles and a story.
pub struct Asked {
    packs: Vec<(Pack, JsFuture)>,
    story: Option<(&'static str, JsFuture)>,
}

impl Asked {
    /// Starts parallel requests for the bundles and the lab's story, skipping what is already loaded.
    ///
    /// # Errors
    /// Returns the reason as a clause to end an error message with.
    pub fn new(packs: Vec<Pack>, lab: Option<&'static str>) -> Result<Asked, String> {
        let missing = packs.into_iter().filter(|pack| pack.texts().is_none());
        let packs = missing.map(|pack| ask(&format!("{}.bin", pack.name())).map(|answer| (pack, answer)));
        let lab = lab.filter(|lab| content::story(lab).is_none());
        let story = lab.map(|lab| ask(&story_file(lab)).map(|answer| (lab, answer)));
        Ok(Asked { packs: packs.collect::<Result<_, _>>()?, story: story.transpose()? })
    }

    /// Awaits the responses and registers their contents.
    ///
    /// # Errors
    /// Returns the first failure as a clause to end an error message with.
    pub async fn take_in(self) -> Result<(), String> {
        if let Some((lab, answer)) = self.story {
            content::take_story(lab, lines(read(answer).await?)?.leak());
        }
        let mut outcome = Ok(());
        for (pack, answer) in self.packs {
            let bytes = read(answer).await;
            outcome = outcome.and(bytes.and_then(|bytes| pack.take(&bytes)));
        }
        outcome
    }
}

/// Requests a file from the content folder named by `data-words`.
fn ask(name: &str) -> Result<JsFuture, String> {
    let folder = browser::named_address("data-words").ok_or("the page does not say where they are")?.href();
    let window = web_sys::window().ok_or("there is no window")?;
    Ok(window.fetch_with_str(&format!("{folder}{name}")).into())
}

/// The name of the live mode style sheet, which several labs share.
pub const LIVING_LOOKS: &str = "living";

/// The name of the protocol editor's style sheet.
pub const WRITING_LOOKS: &str = "write";

/// Returns the file name of a lab's style sheet.
pub fn looks_file(lab: &str) -> String {
    format!("looks-{lab}.css")
}

/// Loads a lab's style sheet unless the page has it. The future also resolves on failure, since the page is usable
/// without it.
pub fn looks(lab: &str) -> Option<JsFuture> {
    let file = looks_file(lab);
    let document = web_sys::window()?.document()?;
    let is_here = document.query_selector(&format!("[href$='{file}'],[data-file$='{file}']")).ok()?.is_some();
    if is_here || !cfg!(feature = "split") {
        return None;
    }
    let link = document.create_element("link").ok()?;
    link.set_attribute("rel", "stylesheet").ok()?;
    link.set_attribute("href", &format!("{}{file}", browser::named_address("data-words")?.href())).ok()?;
    let ended = js_sys::Promise::new(&mut |resolve, _| {
        for event in ["load", "error"] {
            let _ = link.add_event_listener_with_callback(event, &resolve);
        }
    });
    document.head()?.append_child(&link).ok()?;
    Some(ended.into())
}

/// Fetches a lab's exercises without blocking the page, and re-renders when they arrive. Returns the loading or error
/// text.
#[hook]
pub fn use_lessons(lab: &'static str) -> AttrValue {
    let status = use_state(|| AttrValue::from("Fetching the questions …"));
    let setter = status.setter();
    use_effect_with(lab, move |&lab| {
        spawn_local(async move {
            let fetched = fetch_lessons(lab).await;
            setter.set(match fetched {
                Ok(()) => AttrValue::default(),
                Err(why) => format!("The questions could not be fetched: {why}. Reload the page to try again.").into(),
            });
        });
    });
    (*status).clone()
}

async fn fetch_lessons(lab: &'static str) -> Result<(), String> {
    if content::lessons(lab).is_some() {
        return Ok(());
    }
    let answer = ask(&format!("lessons-{lab}.txt"))?;
    let mut lines = lines(read(answer).await?)?;
    lines.push_str(&embed::goal_line().unwrap_or_default());
    content::take_lessons(lab, lines.leak());
    Ok(())
}

/// Fetches a text file from this site.
///
/// # Errors
/// Returns the reason as a clause to end an error message with.
pub async fn text_at(address: &str) -> Result<String, String> {
    let window = web_sys::window().ok_or("there is no window")?;
    lines(read(window.fetch_with_str(address).into()).await?)
}

/// Returns the file name of a lab's story.
pub fn story_file(lab: &str) -> String {
    format!("story-{lab}.txt")
}

fn lines(bytes: Vec<u8>) -> Result<String, String> {
    String::from_utf8(bytes).map_err(|_| "it is damaged".to_owned())
}

async fn read(answer: JsFuture) -> Result<Vec<u8>, String> {
    let unreachable = |_| "the network did not answer".to_owned();
    let response: Response = answer.await.map_err(unreachable)?.unchecked_into();
    if !response.ok() {
        return Err(format!("the server answered with status {}", response.status()));
    }
    let buffer = response.array_buffer().map_err(unreachable)?;
    let bytes = js_sys::Uint8Array::new(&JsFuture::from(buffer).await.map_err(unreachable)?).to_vec();
    if bytes.starts_with(&GZIP) { unpacked(&bytes).await.ok_or("it is damaged".to_owned()) } else { Ok(bytes) }
}

/// The gzip magic number. The build compresses files itself, because many hosts do not compress unknown file types.
const GZIP: [u8; 2] = [0x1f, 0x8b];

/// Decompresses gzip data with `DecompressionStream`. Returns `None` if it is corrupt.
async fn unpacked(bytes: &[u8]) -> Option<Vec<u8>> {
    let packed = Response::new_with_opt_js_u8_array(Some(&js_sys::Uint8Array::from(bytes))).ok()?.body()?;
    // `DecompressionStream` is not in the stable web-sys API.
    let unpacker = Reflect::get(&js_sys::global(), &"DecompressionStream".into()).ok()?.dyn_into::<Function>().ok()?;
    let unpacker = Reflect::construct(&unpacker, &Array::of1(&"gzip".into())).ok()?;
    let unpacked = packed.pipe_through(unpacker.unchecked_ref::<ReadableWritablePair>());
    let response = Response::new_with_opt_readable_stream(Some(&unpacked)).ok()?;
    let buffer = JsFuture::from(response.array_buffer().ok()?).await.ok()?;
    Some(js_sys::Uint8Array::new(&buffer).to_vec())
}

// --- Detecting a new release

/// Returns whether the host now serves a different release from the one that is running.
async fn is_replaced() -> bool {
    let Some(own) = browser::root_attribute("data-release") else { return false };
    let Some(page) = fetch_page().await else { return false };
    page.contains("data-release=") && !page.contains(&format!("data-release=\"{own}\""))
}

/// Fetches this page's current HTML from the host.
async fn fetch_page() -> Option<String> {
    let window = web_sys::window()?;
    let options = RequestInit::new();
    // Bypass the HTTP cache and update it, since the reload will read from it.
    options.set_cache(RequestCache::Reload);
    let answer = window.fetch_with_str_and_init(&window.location().href().ok()?, &options);
    let response: Response = JsFuture::from(answer).await.ok()?.unchecked_into();
    JsFuture::from(response.text().ok()?).await.ok()?.as_string()
}
