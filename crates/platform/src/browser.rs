//! Wrappers around browser APIs (history, focus, clipboard, localStorage and so on) that tolerate failure.
//!
//! Do not call these during rendering, because pages also render natively. Storage may be blocked (in a third-party
//! iframe) and clipboard access may be denied; neither may break the page.

use std::cell::RefCell;

use gloo::timers::callback::Timeout;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobPropertyBag, Document, Element, HtmlAnchorElement, HtmlElement, Node, Url, Window};
use yew::platform::spawn_local;

use crate::link_repair;
use crate::local_date::LocalTime;

/// Whether the code runs in a browser. False while prerendering, where there are no animations or events.
pub const IS_BROWSER: bool = cfg!(target_arch = "wasm32");

/// Returns the window, or `None` while prerendering, where asking for it would panic.
fn window() -> Option<Window> {
    if IS_BROWSER { web_sys::window() } else { None }
}

pub fn document() -> Option<Document> {
    window()?.document()
}

/// Returns the first element that matches a selector.
fn find(selector: &str) -> Option<Element> {
    document()?.query_selector(selector).ok()?
}

/// The URL prefix of the single-file build, which uses hash routing.
pub const HASH_ROUTE_PREFIX: &str = "#/";

/// Returns the current URL from its path on, [repaired](link_repair), and split before its number sign.
fn page_and_hash() -> Option<(String, String)> {
    let location = window()?.location();
    let mut page =
        link_repair::repair(&(location.pathname().ok()? + &location.search().ok()? + &location.hash().ok()?));
    let hash = page.split_off(page.find('#').unwrap_or(page.len()));
    Some((page, hash))
}

/// Returns the current URL's path and query string, still encoded.
pub fn path_and_query() -> Option<(String, String)> {
    let (page, hash) = page_and_hash()?;
    let mut path = if is_single_file()? { hash } else { page };
    let query = path.split_off(path.find('?').unwrap_or(path.len()));
    Some((path, query))
}

/// Returns the current URL's fragment without its number sign. That of the single-file build is its route, and counts as
/// empty.
pub fn fragment() -> String {
    if is_single_file() != Some(false) {
        return String::new();
    }
    let (_, hash) = page_and_hash().unwrap_or_default();
    hash.trim_start_matches('#').to_owned()
}

/// Returns whether this is the single-file build.
fn is_single_file() -> Option<bool> {
    Some(document()?.document_element()?.get_attribute("data-root")?.ends_with(HASH_ROUTE_PREFIX))
}

/// Returns the page's URL if it is in a frame, and any page around it has another origin.
pub fn cross_origin_frame_url() -> Option<String> {
    let own = window()?;
    let mut frame = own.clone();
    loop {
        let parent = frame.parent().ok()?.filter(|parent| *parent != frame)?;
        // The browser hides a frame's element if that is in a page of another origin.
        if frame.frame_element().ok().flatten().is_none() {
            return own.location().href().ok();
        }
        frame = parent;
    }
}

/// Resolves a site path to an absolute URL.
pub fn absolute_url(path: &str) -> String {
    resolve_url(path).map_or_else(String::new, |url| url.href())
}

/// Resolves the URL in an attribute of the root element, such as `data-words`.
pub fn root_attribute_url(attribute: &str) -> Option<Url> {
    resolve_url(&document()?.document_element()?.get_attribute(attribute)?)
}

/// Resolves a URL against the document's base URL.
fn resolve_url(url: &str) -> Option<Url> {
    Url::new_with_base(url, &document()?.base_uri().ok()??).ok()
}

/// Returns the content of a `<meta property>` tag, such as `og:url`.
pub fn meta_property(property: &str) -> Option<String> {
    let meta = document()?.query_selector(&format!("meta[property=\"{property}\"]")).ok()??;
    meta.get_attribute("content")
}

/// Pushes a history entry.
pub fn push_url(url: &str) {
    if let Some(history) = window().and_then(|window| window.history().ok()) {
        // Fails only if the page has no URL of its own, as in a sandboxed iframe. The page still works.
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(url));
    }
}

/// Reloads the page.
pub fn reload() {
    if let Some(window) = window() {
        // Fails in iframes with an opaque origin, which then stay as they are.
        let _ = window.location().reload();
    }
}

/// Returns whether the user has turned on Save-Data.
pub fn saves_data() -> bool {
    let get = |target: &JsValue, name: &str| js_sys::Reflect::get(target, &JsValue::from_str(name)).ok();
    let connection = window().and_then(|window| get(&window.navigator(), "connection"));
    connection.and_then(|connection| get(&connection, "saveData")).is_some_and(|save_data| save_data.is_truthy())
}

/// Ends the current task, so that the browser can paint and handle input before the caller continues.
pub async fn yield_now() {
    let next_task = js_sys::Promise::new(&mut |resolve, _| {
        Timeout::new(0, move || drop(resolve.call0(&JsValue::NULL))).forget();
    });
    let _ = JsFuture::from(next_task).await;
}

/// Resolves after a few animation frames, once the browser is idle (`requestIdleCallback`).
pub async fn idle() {
    /// The initial delay, and the longest further wait for a busy browser, in milliseconds.
    const DELAY_MS: u32 = 100;
    const IDLE_TIMEOUT_MS: u32 = 500;
    let idle = js_sys::Promise::new(&mut |resolve, _| {
        let request = move || {
            let options = web_sys::IdleRequestOptions::new();
            options.set_timeout(IDLE_TIMEOUT_MS);
            // Safari has no `requestIdleCallback`.
            if window().is_none_or(|window| window.request_idle_callback_with_options(&resolve, &options).is_err()) {
                let _ = resolve.call0(&JsValue::NULL);
            }
        };
        Timeout::new(DELAY_MS, request).forget();
    });
    let _ = JsFuture::from(idle).await;
}

/// Replaces the URL of the current history entry.
pub fn replace_url(url: &str) {
    if let Some(history) = window().and_then(|window| window.history().ok()) {
        let state = history.state().unwrap_or(JsValue::NULL);
        let _ = history.replace_state_with_url(&state, "", Some(url));
    }
}

/// Goes to the previous history entry, as the Back button does.
pub fn go_back() {
    if let Some(history) = window().and_then(|window| window.history().ok()) {
        let _ = history.back();
    }
}

/// Saves the scroll position in the current history entry.
pub fn save_scroll() {
    let Some(window) = window() else { return };
    let (Ok(history), Ok(y)) = (window.history(), window.scroll_y()) else { return };
    let _ = history.replace_state(&JsValue::from_f64(y), "");
}

/// Restores the current history entry's scroll position. Without one, scrolls to the URL's fragment or to the top.
pub fn restore_scroll() {
    let Some(window) = window() else { return };
    let fragment = || document()?.get_element_by_id(window.location().hash().ok()?.strip_prefix('#')?);
    match (window.history().ok().and_then(|history| history.state().ok()?.as_f64()), fragment()) {
        (None, Some(target)) => target.scroll_into_view(),
        (y, _) => window.scroll_to_with_x_and_y(0.0, y.unwrap_or(0.0)),
    }
}

/// Scrolls to the element that the URL targets (marked `data-asked`), or to the top.
pub fn scroll_to_target() {
    match find("[data-asked]") {
        Some(target) => target.scroll_into_view(),
        None => restore_scroll(),
    }
}

/// Sets the document title.
pub fn set_title(title: &str) {
    if let Some(document) = document() {
        document.set_title(title);
    }
}

/// Returns whether a key event's target is a form field, which handles keys itself.
pub fn is_in_field(event: &web_sys::KeyboardEvent) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|element| matches!(element.tag_name().as_str(), "INPUT" | "TEXTAREA" | "SELECT"))
}

/// Focuses the first matching element, if any, without scrolling.
pub fn focus(selector: &str) {
    let Some(element) = find(selector) else { return };
    match element.dyn_ref::<HtmlElement>() {
        Some(element) => {
            let options = web_sys::FocusOptions::new();
            options.set_prevent_scroll(true);
            let _ = element.focus_with_options(&options);
        }
        None => focus_element(&element),
    }
}

/// Scrolls up to the first matching element if its top is above the viewport. An embed's host page stays where it is.
pub fn scroll_up_to(selector: &str) {
    scroll_by(bounds_of(selector).map(|rect| rect.top().min(0.0)));
}

/// Scrolls the content of the first matching element back to its start.
pub fn rewind(selector: &str) {
    if let Some(element) = find(selector) {
        element.set_scroll_top(0);
    }
}

/// Scrolls the content of the first matching element sideways to its middle.
pub fn scroll_to_middle(selector: &str) {
    if let Some(element) = find(selector) {
        element.set_scroll_left((element.scroll_width() - element.client_width()) / 2);
    }
}

/// Returns whether any element matches.
pub fn exists(selector: &str) -> bool {
    document().is_some_and(|document| matches!(document.query_selector(selector), Ok(Some(_))))
}

fn bounds_of(selector: &str) -> Option<web_sys::DomRect> {
    Some(find(selector)?.get_bounding_client_rect())
}

fn scroll_by(distance: Option<f64>) {
    if let Some((window, distance)) = window().zip(distance) {
        window.scroll_by_with_x_and_y(0.0, distance);
    }
}

/// Focuses the first matching element, and scrolls only if it is out of view.
pub fn focus_into_view(selector: &str) {
    if let Some(element) = find(selector) {
        focus_element(&element);
    }
}

/// Focuses an SVG or HTML element.
pub fn focus_element(element: &Element) {
    if let Some(element) = element.dyn_ref::<web_sys::SvgElement>() {
        let _ = element.focus();
    } else if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.focus();
    }
}

/// Focuses the first matching element if the focused element was removed.
pub fn focus_if_lost(selector: &str) {
    let active = document().and_then(|document| document.active_element());
    if active.is_none_or(|element| element.tag_name() == "BODY") {
        focus(selector);
    }
}

/// Calls `focus` once a state change has been rendered. On a slow device, Yew spreads a render over several tasks, so
/// this tries after each of them until a matching element has the focus.
pub fn focus_after_render(selector: String, focus: fn(&str)) {
    const N_TASKS_MAX: u8 = 12;
    fn attempt(selector: String, focus: fn(&str), n_left: u8) {
        let retry = move || {
            focus(&selector);
            let active = document().and_then(|document| document.active_element());
            if n_left > 0 && active.is_none_or(|element| element.matches(&selector) != Ok(true)) {
                attempt(selector, focus, n_left - 1);
            }
        };
        Timeout::new(0, retry).forget();
    }
    attempt(selector, focus, N_TASKS_MAX);
}

/// Focuses the first matching element unless a control has the focus. A click outside all controls focuses a container
/// such as `<main>`, which does not count.
pub fn focus_if_idle(selector: &str) {
    let active = document().and_then(|document| document.active_element());
    // A script can take the focus even in an inert frame, such as the preview of a slide.
    let is_inert = window().and_then(|window| window.frame_element().ok()?).is_some_and(|it| it.has_attribute("inert"));
    if !is_inert && active.is_none_or(|element| matches!(element.tag_name().as_str(), "BODY" | "MAIN" | "H1")) {
        focus(selector);
    }
}

/// Scrolls the element with this id into view.
pub fn scroll_to(id: &str) {
    if let Some(element) = document().and_then(|document| document.get_element_by_id(id)) {
        element.scroll_into_view();
    }
}

/// Sets or removes an attribute of the root element, for style sheets and tests.
pub fn set_root_attribute(name: &str, value: Option<&str>) {
    let Some(root) = document().and_then(|document| document.document_element()) else { return };
    let _ = match value {
        Some(value) => root.set_attribute(name, value),
        None => root.remove_attribute(name),
    };
}

/// Returns an attribute of the root element.
pub fn root_attribute(name: &str) -> Option<String> {
    document()?.document_element()?.get_attribute(name)
}

thread_local! {
    /// The prerendered SVGs of a lesson's figures, until each is taken.
    static PRERENDERED_FIGURES: RefCell<Vec<Option<Node>>> = const { RefCell::new(Vec::new()) };
}

thread_local! {
    /// The prerendered SVG of a lab whose first run is slow to compute.
    static PRERENDERED_VIEW: RefCell<Option<Node>> = const { RefCell::new(None) };
}

/// Saves the prerendered SVGs of a lesson's figures and of a lab's first run, which mounting the app removes from the
/// DOM.
#[cfg(target_arch = "wasm32")]
pub fn save_prerendered_svgs() {
    let is_first_run = path_and_query().is_some_and(|(_, query)| query.is_empty());
    let view = if is_first_run { find(PRERENDERED_VIEW_SELECTOR) } else { None };
    PRERENDERED_VIEW.set(view.map(Node::from));

    let found = document().and_then(|document| document.query_selector_all(".run-figure .squared > svg").ok());
    let frames = found.map(|found| (0..found.length()).map(|nth| found.item(nth)).collect());
    PRERENDERED_FIGURES.set(frames.unwrap_or_default());
}

/// Selector of the prerendered SVG in labs whose first run is slow to compute.
#[cfg(target_arch = "wasm32")]
const PRERENDERED_VIEW_SELECTOR: &str = ":is(.queues, .cache) #picture svg[role=img]";

/// Takes the lab's prerendered SVG. Later calls return `None`.
pub fn take_prerendered_view() -> Option<Node> {
    PRERENDERED_VIEW.take()
}

/// Takes the prerendered SVG of the `nth` figure, counted from 1. Later calls return `None`.
pub fn take_prerendered_figure(nth: usize) -> Option<Node> {
    PRERENDERED_FIGURES.with_borrow_mut(|figures| figures.get_mut(nth.checked_sub(1)?)?.take())
}

/// Returns whether the user or the embed host has turned animation off.
pub fn prefers_reduced_motion() -> bool {
    matches_media("(prefers-reduced-motion: reduce)") || has_root_attribute("data-still")
}

/// Returns whether the root element has an attribute. The page's scripts set some.
pub fn has_root_attribute(name: &str) -> bool {
    document().and_then(|document| document.document_element()).is_some_and(|root| root.has_attribute(name))
}

/// Returns the Unix time in milliseconds.
pub fn now_ms() -> f64 {
    js_sys::Date::now()
}

/// Returns the current time and UTC offset.
pub fn local_time() -> LocalTime {
    // `getTimezoneOffset` has the opposite sign, and is always less than a day.
    let utc_offset_min = -js_sys::Date::new_0().get_timezone_offset() as i16;
    LocalTime { at: now_ms() as u64, utc_offset_min }
}

/// Returns a time in milliseconds for measuring durations. Always zero outside a browser.
pub fn clock_ms() -> f64 {
    if IS_BROWSER { now_ms() } else { 0.0 }
}

/// Returns whether the viewport is too narrow for left-to-right diagrams.
pub fn is_narrow() -> bool {
    matches_media("(max-width: 34.99rem)")
}

/// Evaluates a media query.
pub fn matches_media(query: &str) -> bool {
    let query = window().and_then(|window| window.match_media(query).ok()?);
    query.is_some_and(|query| query.matches())
}

/// Returns whether the panel around the matching element is in the viewport. A panel has a position even if its content
/// was not laid out. Forces a reflow if the DOM changed since the last paint.
pub fn is_panel_visible(selector: &str) -> bool {
    let found = find(selector);
    let Some(panel) = found.and_then(|found| found.closest(".panel").ok()?) else { return true };
    let area = panel.get_bounding_client_rect();
    let height = window().and_then(|window| window.inner_height().ok()?.as_f64());
    area.bottom() > 0.0 && height.is_none_or(|height| area.top() < height)
}

/// Returns whether the first matching element exists and has zero width.
pub fn is_hidden(selector: &str) -> bool {
    let found = find(selector);
    found.is_some_and(|found| found.get_bounding_client_rect().width() == 0.0)
}

/// Sends a request to one of the page's JavaScript files, as a custom event on the document.
pub fn call_script(name: &str, detail: &[(&str, &str)]) {
    dispatch(name, detail.iter().map(|(key, value)| (*key, JsValue::from_str(value))));
}

/// Dispatches a custom event on the document, with these values as its `detail` object.
pub fn dispatch<'a>(name: &str, detail: impl Iterator<Item = (&'a str, JsValue)>) {
    let values = js_sys::Object::new();
    for (key, value) in detail {
        // Fails only for non-extensible objects.
        let _ = js_sys::Reflect::set(&values, &JsValue::from_str(key), &value);
    }
    let options = web_sys::CustomEventInit::new();
    options.set_detail(&values);
    let event = web_sys::CustomEvent::new_with_event_init_dict(name, &options);
    if let (Some(document), Ok(event)) = (document(), event) {
        let _ = document.dispatch_event(&event);
    }
}

/// Has one of the page's JavaScript files convert a file to text. Returns `None` if the script cannot read the file.
///
/// # Errors
/// Fails if the script cannot be fetched.
pub async fn convert_with_script(name: &str, file: &Blob) -> Result<Option<String>, JsValue> {
    let promise = js_sys::Promise::new(&mut |resolve, reject| {
        let values: [(&str, JsValue); 3] =
            [("file", file.into()), ("resolve", resolve.into()), ("reject", reject.into())];
        dispatch(name, values.into_iter());
    });
    Ok(JsFuture::from(promise).await?.as_string())
}

/// Sends a request to one of the page's JavaScript files, and returns its answer.
///
/// # Errors
/// Returns the message of the script's error.
pub async fn ask_script(name: &str, request: &str) -> Result<String, String> {
    ask_script_with_progress(name, request, |_| ()).await
}

/// Works like [`ask_script`]. Until it answers, the script may call `on_progress` with a share from 0 to 1.
pub async fn ask_script_with_progress(
    name: &str,
    request: &str,
    on_progress: impl Fn(f64) + 'static,
) -> Result<String, String> {
    let on_progress = Closure::<dyn Fn(f64)>::new(on_progress);
    let promise = js_sys::Promise::new(&mut |resolve, reject| {
        let values: [(&str, JsValue); 4] = [
            ("request", request.into()),
            ("onProgress", on_progress.as_ref().clone()),
            ("resolve", resolve.into()),
            ("reject", reject.into()),
        ];
        dispatch(name, values.into_iter());
    });
    let message =
        |error: JsValue| error.dyn_into().map(|error: js_sys::Error| String::from(error.message())).unwrap_or_default();
    Ok(JsFuture::from(promise).await.map_err(message)?.as_string().unwrap_or_default())
}

/// Copies text to the clipboard.
///
/// # Errors
/// Fails if the page is not focused or lacks permission.
pub async fn copy(text: &str) -> Result<(), ()> {
    let clipboard = window().ok_or(())?.navigator().clipboard();
    if clipboard.is_undefined() {
        return Err(());
    }
    JsFuture::from(clipboard.write_text(text)).await.map(|_| ()).map_err(|_| ())
}

/// Delay before revoking a download's object URL, by when every browser has started the download.
const REVOKE_DELAY_MS: u32 = 10_000;

/// Downloads text as a file.
///
/// # Errors
/// Fails if the browser cannot create the blob.
pub fn save_file(name: &str, mime_type: &str, text: &str) -> Result<(), JsValue> {
    let document = document().ok_or(JsValue::NULL)?;
    let options = BlobPropertyBag::new();
    options.set_type(mime_type);
    let parts = js_sys::Array::of1(&JsValue::from_str(text));
    let blob = Blob::new_with_str_sequence_and_options(&parts, &options)?;
    let url = Url::create_object_url_with_blob(&blob)?;
    let link: HtmlAnchorElement = document.create_element("a")?.unchecked_into();
    link.set_href(&url);
    link.set_download(name);
    link.click();
    // Safari reads the blob only after the click returns.
    Timeout::new(REVOKE_DELAY_MS, move || drop(Url::revoke_object_url(&url))).forget();
    Ok(())
}

/// Returns whether the page may go full screen. An iPhone never allows it, and an iframe needs its host's permission.
pub fn can_fullscreen() -> bool {
    document().is_none_or(|document| document.fullscreen_enabled())
}

pub fn is_fullscreen() -> bool {
    document().is_some_and(|document| document.fullscreen_element().is_some())
}

/// Enters or exits full screen. Entering needs a user gesture. If the browser refuses, nothing changes.
pub fn set_fullscreen(enable: bool) {
    if is_fullscreen() == enable {
        return;
    }
    let call = |target: &JsValue, name: &str| {
        let method = js_sys::Reflect::get(target, &JsValue::from_str(name)).ok()?;
        method.dyn_into::<js_sys::Function>().ok()?.call0(target).ok()?.dyn_into::<js_sys::Promise>().ok()
    };
    let promise = document().and_then(|document| {
        if enable {
            call(&document.document_element()?.into(), "requestFullscreen")
        } else {
            call(&document.into(), "exitFullscreen")
        }
    });
    if let Some(promise) = promise {
        // Await the promise so that a refusal is not logged as an unhandled rejection.
        spawn_local(async move { drop(JsFuture::from(promise).await) });
    }
}

/// Opens the print dialog.
pub fn print() {
    if let Some(window) = window() {
        // Fails in iframes whose host forbids printing.
        let _ = window.print();
    }
}

/// Wraps text in a blob, so that it can be read like a file. Returns `None` if the browser is out of memory.
pub fn text_blob(text: &str) -> Option<Blob> {
    Blob::new_with_str_sequence(&js_sys::Array::of1(&JsValue::from_str(text))).ok()
}

/// Reads the bytes `from..to` of a blob. Returns `None` if the browser cannot read it.
pub async fn read_slice(blob: &Blob, from: usize, to: usize) -> Option<Vec<u8>> {
    let piece = blob.slice_with_f64_and_f64(from as f64, to as f64).ok()?;
    let buffer = JsFuture::from(piece.array_buffer()).await.ok()?;
    Some(js_sys::Uint8Array::new(&buffer).to_vec())
}

/// Returns a random seed for the *New seed* button. This is the app's only source of entropy.
///
/// The seed is small enough to read aloud from a URL.
pub fn new_seed() -> Option<u64> {
    getrandom::u32().ok().map(|random| u64::from(random % 1_000_000))
}

/// Requests persistent storage (`navigator.storage.persist()`) and returns whether it was granted. The browser may
/// prompt the user.
pub async fn request_persistent_storage() -> bool {
    let manager = window().map(|window| window.navigator().storage()).filter(|manager| !manager.is_undefined());
    let Some(Ok(promise)) = manager.map(|manager| manager.persist()) else { return false };
    JsFuture::from(promise).await.is_ok_and(|granted| granted.is_truthy())
}

/// Access to localStorage, which may be blocked or full, and to sessionStorage.
pub mod storage {
    use web_sys::Storage;

    /// The reason that a storage operation failed.
    #[derive(Debug, Clone, Copy, PartialEq, Eq)]
    pub enum StorageError {
        /// The browser denies this page access to storage.
        Blocked,
        /// The quota is exceeded.
        Full,
    }

    fn local() -> Result<Storage, StorageError> {
        super::window().and_then(|window| window.local_storage().ok()?).ok_or(StorageError::Blocked)
    }

    /// Reads a value from localStorage.
    ///
    /// # Errors
    /// [`StorageError::Blocked`]
    pub fn read(key: &str) -> Result<Option<String>, StorageError> {
        local()?.get_item(key).map_err(|_| StorageError::Blocked)
    }

    /// Writes a value to localStorage.
    ///
    /// # Errors
    /// [`StorageError`]
    pub fn write(key: &str, text: &str) -> Result<(), StorageError> {
        local()?.set_item(key, text).map_err(|_| StorageError::Full)
    }

    /// Lists the keys in localStorage, in no particular order. There are none if it is blocked.
    pub fn keys() -> Vec<String> {
        local().map(|local| (0..).map_while(|index| local.key(index).ok()?).collect()).unwrap_or_default()
    }

    fn session() -> Option<Storage> {
        super::window()?.session_storage().ok()?
    }

    /// Reads a value from sessionStorage.
    pub fn read_session(key: &str) -> Option<String> {
        session()?.get_item(key).ok()?
    }

    /// Writes a value to sessionStorage, whose quota is separate from that of [`write()`]. Returns `None` on failure.
    pub fn write_session(key: &str, text: &str) -> Option<()> {
        session()?.set_item(key, text).ok()
    }

    /// Removes a value from localStorage.
    ///
    /// # Errors
    /// [`StorageError::Blocked`]
    pub fn remove(key: &str) -> Result<(), StorageError> {
        local()?.remove_item(key).map_err(|_| StorageError::Blocked)
    }
}
