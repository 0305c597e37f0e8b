//! What the playground asks of the browser, each in one place and each allowed to fail.
//!
//! Nothing here is called while a page renders: pages render natively, too. Storage may be blocked (a page embedded in
//! another site), the clipboard may be refused, and neither may break the page.

use std::cell::RefCell;

use gloo::timers::callback::Timeout;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobPropertyBag, Document, Element, HtmlAnchorElement, HtmlElement, Node, Url, Window};
use yew::platform::spawn_local;

use crate::platform::local_date::Moment;

/// Whether the program runs in a browser. In prerendered pages nothing moves, and nobody listens.
pub const IS_LIVE: bool = cfg!(target_arch = "wasm32");

fn window() -> Option<Window> {
    web_sys::window()
}

/// The page's document.
pub fn document() -> Option<Document> {
    window()?.document()
}

/// What pages' addresses begin with where the site is one file, in which they stand behind the number sign.
pub const FRAGMENT: &str = "#/";

/// The path and the query of the address, as they stand.
pub fn address() -> Option<(String, String)> {
    let location = window()?.location();
    if !is_one_file()? {
        return Some((location.pathname().ok()?, location.search().ok()?));
    }
    let fragment = location.hash().ok()?;
    let (path, query) = fragment.split_at(fragment.find('?').unwrap_or(fragment.len()));
    Some((path.to_owned(), query.to_owned()))
}

/// Whether the site is one file.
fn is_one_file() -> Option<bool> {
    Some(document()?.document_element()?.get_attribute("data-root")?.ends_with(FRAGMENT))
}

/// A path of the site as a whole address.
pub fn absolute(path: &str) -> String {
    whole(path).map_or_else(String::new, |url| url.href())
}

/// An address that the page's root element names, such as that of the words, made whole.
pub fn named_address(attribute: &str) -> Option<Url> {
    whole(&document()?.document_element()?.get_attribute(attribute)?)
}

/// An address that may be relative to the page.
fn whole(address: &str) -> Option<Url> {
    Url::new_with_base(address, &document()?.base_uri().ok()??).ok()
}

/// What the page's head tells other sites, such as its address, `og:url`.
pub fn meta_property(property: &str) -> Option<String> {
    let meta = document()?.query_selector(&format!("meta[property=\"{property}\"]")).ok()??;
    meta.get_attribute("content")
}

/// Adds an entry to the history.
pub fn push_address(address: &str) {
    if let Some(history) = window().and_then(|window| window.history().ok()) {
        // Refused only where the page has no address of its own, such as in a sandboxed frame: the page works on.
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(address));
    }
}

/// Loads the page afresh from its present address.
pub fn reload() {
    if let Some(window) = window() {
        // Refused in frames without an origin: they stay as they are.
        let _ = window.location().reload();
    }
}

/// Whether the reader asked the browser to save data.
pub fn saves_data() -> bool {
    let get = |of: &JsValue, name: &str| js_sys::Reflect::get(of, &JsValue::from_str(name)).ok();
    let connection = window().and_then(|window| get(&window.navigator(), "connection"));
    connection.and_then(|connection| get(&connection, "saveData")).is_some_and(|saves| saves.is_truthy())
}

/// Ends once what has just begun on the page has had some frames, and the browser has nothing else to do.
#[cfg(feature = "split")]
pub async fn idle() {
    /// How long those frames take, and how long a busy browser is waited for after them, in milliseconds.
    const FRAMES_MS: u32 = 100;
    const PATIENCE_MS: u32 = 500;
    let idle = js_sys::Promise::new(&mut |resolve, _| {
        let ask = move || {
            let options = web_sys::IdleRequestOptions::new();
            options.set_timeout(PATIENCE_MS);
            // Safari does not say when it is idle.
            if window().is_none_or(|window| window.request_idle_callback_with_options(&resolve, &options).is_err()) {
                let _ = resolve.call0(&JsValue::NULL);
            }
        };
        Timeout::new(FRAMES_MS, ask).forget();
    });
    let _ = JsFuture::from(idle).await;
}

/// Changes the address of the current entry.
pub fn replace_address(address: &str) {
    if let Some(history) = window().and_then(|window| window.history().ok()) {
        let state = history.state().unwrap_or(JsValue::NULL);
        let _ = history.replace_state_with_url(&state, "", Some(address));
    }
}

/// Remembers with the current history entry how far the page is scrolled.
pub fn remember_scroll() {
    let Some(window) = window() else { return };
    let (Ok(history), Ok(y)) = (window.history(), window.scroll_y()) else { return };
    let _ = history.replace_state(&JsValue::from_f64(y), "");
}

/// Scrolls to where the current history entry was left, or to the top.
pub fn restore_scroll() {
    let Some(window) = window() else { return };
    let y = window.history().ok().and_then(|history| history.state().ok()?.as_f64()).unwrap_or(0.0);
    window.scroll_to_with_x_and_y(0.0, y);
}

/// Scrolls to what the link asked for, if the page marks such a place, or to the page's start.
pub fn scroll_to_asked() {
    match document().and_then(|document| document.query_selector("[data-asked]").ok()?) {
        Some(asked) => asked.scroll_into_view(),
        None => restore_scroll(),
    }
}

/// Sets the title of the tab.
pub fn set_title(title: &str) {
    if let Some(document) = document() {
        document.set_title(title);
    }
}

/// Whether a key was pressed in a field, which has a use of its own for it.
pub fn is_in_field(event: &web_sys::KeyboardEvent) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|element| matches!(element.tag_name().as_str(), "INPUT" | "TEXTAREA" | "SELECT"))
}

/// Types a text where the cursor is, so that the browser can undo it; whether it did.
pub fn insert_text(text: &str) -> bool {
    // The call is called outdated, and nothing else keeps what can be undone.
    let insert = || {
        let document = document()?;
        let command = js_sys::Reflect::get(&document, &JsValue::from_str("execCommand")).ok()?;
        let (name, text) = (JsValue::from_str("insertText"), JsValue::from_str(text));
        command.dyn_into::<js_sys::Function>().ok()?.call3(&document, &name, &JsValue::FALSE, &text).ok()
    };
    insert().is_some_and(|is_done| is_done.is_truthy())
}

/// Moves the focus to the first element that matches, if there is one, without scrolling to it.
pub fn focus(selector: &str) {
    let Some(element) = document().and_then(|document| document.query_selector(selector).ok()?) else { return };
    match element.dyn_ref::<HtmlElement>() {
        Some(element) => {
            let options = web_sys::FocusOptions::new();
            options.set_prevent_scroll(true);
            let _ = element.focus_with_options(&options);
        }
        None => focus_element(&element),
    }
}

/// Moves the focus to the first element that matches, and the page up to it where it stands above what is seen: the
/// button that leads on is in sight wherever the reader has scrolled.
pub fn lead_to(selector: &str) {
    focus(selector);
    let element = document().and_then(|document| document.query_selector(selector).ok()?);
    if let Some(element) = element.filter(|element| element.get_bounding_client_rect().top() < 0.0) {
        element.scroll_into_view();
    }
}

/// How far down the page what was reached may stand, as a share of its height.
const REACHED_AT: f64 = 0.4;

/// Moves the focus to the first element that matches, and scrolls until what stands below it is in sight, too.
pub fn reach(selector: &str) {
    focus(selector);
    let element = document().and_then(|document| document.query_selector(selector).ok()?);
    let height = window().and_then(|window| window.inner_height().ok()?.as_f64());
    if let Some(((element, height), window)) = element.zip(height).zip(window()) {
        let too_low = element.get_bounding_client_rect().top() - height * REACHED_AT;
        if too_low > 0.0 {
            window.scroll_by_with_x_and_y(0.0, too_low);
        }
    }
}

/// Moves the focus to an element of a picture.
pub fn focus_element(element: &Element) {
    if let Some(element) = element.dyn_ref::<web_sys::SvgElement>() {
        let _ = element.focus();
    } else if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.focus();
    }
}

/// Moves the focus to the first element that matches, if what had it is gone.
pub fn focus_if_lost(selector: &str) {
    let active = document().and_then(|document| document.active_element());
    if active.is_none_or(|element| element.tag_name() == "BODY") {
        focus(selector);
    }
}

/// Moves the focus to the first element that matches, unless something has it that keys operate. A click beside all
/// controls gives it to what is around them, such as the whole page.
pub fn focus_if_idle(selector: &str) {
    let active = document().and_then(|document| document.active_element());
    if active.is_none_or(|element| matches!(element.tag_name().as_str(), "BODY" | "MAIN" | "H1")) {
        focus(selector);
    }
}

/// Scrolls the element of that id into view.
pub fn scroll_to(id: &str) {
    if let Some(element) = document().and_then(|document| document.get_element_by_id(id)) {
        element.scroll_into_view();
    }
}

/// Sets or removes an attribute of the root element; the style sheet and tests look at it.
pub fn set_root_attribute(name: &str, value: Option<&str>) {
    let Some(root) = document().and_then(|document| document.document_element()) else { return };
    let _ = match value {
        Some(value) => root.set_attribute(name, value),
        None => root.remove_attribute(name),
    };
}

/// An attribute of the root element.
pub fn root_attribute(name: &str) -> Option<String> {
    document()?.document_element()?.get_attribute(name)
}

thread_local! {
    /// The pictures that stood in the page before the program took it over, as long as nothing else shows them.
    static FIRST_FRAMES: RefCell<Vec<Option<Node>>> = const { RefCell::new(Vec::new()) };
}

thread_local! {
    /// The picture of a lab that has to work its run out, as it stood in the page.
    static FIRST_PICTURE: RefCell<Option<Node>> = const { RefCell::new(None) };
}

/// Keeps the pictures of a lesson's figures and of a lab's first run, which will be gone once the program draws the
/// page.
#[cfg(target_arch = "wasm32")]
pub fn keep_first_frames() {
    let is_first_run = address().is_some_and(|(_, query)| query.is_empty());
    let picture = document().filter(|_| is_first_run).and_then(|it| it.query_selector(FIRST_RUN).ok()?);
    FIRST_PICTURE.set(picture.map(Node::from));
    let found = document().and_then(|document| document.query_selector_all(".run-figure .squared > svg").ok());
    let frames = found.map(|found| (0..found.length()).map(|nth| found.item(nth)).collect());
    FIRST_FRAMES.set(frames.unwrap_or_default());
}

/// The first picture of a lab that has to work its run out.
#[cfg(target_arch = "wasm32")]
const FIRST_RUN: &str = ":is(.queues, .cache, .rebalancing) #picture svg[role=img]";

/// The picture of the lab that stood in the page's HTML; only once.
pub fn first_picture() -> Option<Node> {
    FIRST_PICTURE.take()
}

/// The picture that stood in the page's HTML as its nth figure, from 1; only once.
pub fn first_frame(nth: usize) -> Option<Node> {
    FIRST_FRAMES.with_borrow_mut(|frames| frames.get_mut(nth.checked_sub(1)?)?.take())
}

/// Whether nothing is to move by itself.
pub fn wants_no_motion() -> bool {
    has("(prefers-reduced-motion: reduce)") || has_root_attribute("data-still")
}

/// Whether the root element has an attribute: the page's scripts set some.
pub fn has_root_attribute(name: &str) -> bool {
    document().and_then(|document| document.document_element()).is_some_and(|root| root.has_attribute(name))
}

/// The current time in milliseconds since 1970.
pub fn now_ms() -> f64 {
    js_sys::Date::now()
}

/// The present moment, and what the clock on the wall is ahead of UTC.
pub fn moment() -> Moment {
    // The browser counts the offset the other way round, and within a day.
    let zone_min = -js_sys::Date::new_0().get_timezone_offset() as i16;
    Moment { at: now_ms() as u64, zone_min }
}

/// The time in milliseconds for durations. Outside a browser no time passes.
pub fn clock_ms() -> f64 {
    if IS_LIVE { now_ms() } else { 0.0 }
}

/// Whether the page is narrower than the width at which diagrams run from left to right.
pub fn is_narrow() -> bool {
    has("(max-width: 40rem)")
}

/// Whether the page is too low for a picture, its timeline and what stands around them, and not a phone's.
pub fn is_low() -> bool {
    has("(max-height: 32.5rem) and (min-width: 30rem)")
}

/// Whether the page is as a media query says.
pub fn has(query: &str) -> bool {
    let query = window().and_then(|window| window.match_media(query).ok()?);
    query.is_some_and(|query| query.matches())
}

/// Whether the panel around what a selector finds is in sight. A panel's place is known even where its content was not
/// laid out; where the page was changed since it was painted, asking has it laid out at once.
pub fn is_panel_in_sight(selector: &str) -> bool {
    let found = document().and_then(|document| document.query_selector(selector).ok()?);
    let Some(panel) = found.and_then(|found| found.closest(".panel").ok()?) else { return true };
    let area = panel.get_bounding_client_rect();
    let height = window().and_then(|window| window.inner_height().ok()?.as_f64());
    area.bottom() > 0.0 && height.is_none_or(|height| area.top() < height)
}

/// Whether the first such element is in the page and has no room there.
pub fn is_hidden(selector: &str) -> bool {
    let found = document().and_then(|document| document.query_selector(selector).ok()?);
    found.is_some_and(|found| found.get_bounding_client_rect().width() == 0.0)
}

/// Asks one of the page's own scripts for something that the program leaves to it: an event on the document.
pub fn ask_script(name: &str, detail: &[(&str, &str)]) {
    dispatch(name, detail.iter().map(|(key, value)| (*key, JsValue::from_str(value))));
}

/// Sends an event on the document, with an object of these values.
pub fn dispatch<'a>(name: &str, detail: impl Iterator<Item = (&'a str, JsValue)>) {
    let values = js_sys::Object::new();
    for (key, value) in detail {
        // Fails for objects that refuse new values only.
        let _ = js_sys::Reflect::set(&values, &JsValue::from_str(key), &value);
    }
    let options = web_sys::CustomEventInit::new();
    options.set_detail(&values);
    let event = web_sys::CustomEvent::new_with_event_init_dict(name, &options);
    if let (Some(document), Ok(event)) = (document(), event) {
        let _ = document.dispatch_event(&event);
    }
}

/// Asks one of the page's own scripts for the text that it makes of a file; none if it can make none.
pub async fn text_by_script(name: &str, file: &Blob) -> Option<String> {
    let answer = js_sys::Promise::new(&mut |resolve, reject| {
        let values: [(&str, JsValue); 3] =
            [("file", file.into()), ("resolve", resolve.into()), ("reject", reject.into())];
        dispatch(name, values.into_iter());
    });
    JsFuture::from(answer).await.ok()?.as_string()
}

/// Puts text into the clipboard.
///
/// # Errors
/// The browser refused: the page is not focused or has no permission.
pub async fn copy(text: &str) -> Result<(), ()> {
    let clipboard = window().ok_or(())?.navigator().clipboard();
    if clipboard.is_undefined() {
        return Err(());
    }
    JsFuture::from(clipboard.write_text(text)).await.map(|_| ()).map_err(|_| ())
}

/// By then every browser has begun to save a file.
const SAVED_AFTER_MS: u32 = 10_000;

/// Offers a text as a file to save.
///
/// # Errors
/// The browser refused to make the file.
pub fn save_file(name: &str, kind: &str, text: &str) -> Result<(), JsValue> {
    let document = document().ok_or(JsValue::NULL)?;
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    let parts = js_sys::Array::of1(&JsValue::from_str(text));
    let blob = Blob::new_with_str_sequence_and_options(&parts, &options)?;
    let url = Url::create_object_url_with_blob(&blob)?;
    let link: HtmlAnchorElement = document.create_element("a")?.unchecked_into();
    link.set_href(&url);
    link.set_download(name);
    link.click();
    // Safari begins to read it after the click.
    Timeout::new(SAVED_AFTER_MS, move || drop(Url::revoke_object_url(&url))).forget();
    Ok(())
}

/// Whether the page has the whole screen.
pub fn fills_screen() -> bool {
    document().is_some_and(|document| document.fullscreen_element().is_some())
}

/// Gives the page the whole screen, or gives that back. Only a press may ask for it, and a browser may refuse: then the
/// page stays as it is.
pub fn fill_screen(is_wanted: bool) {
    if fills_screen() == is_wanted {
        return;
    }
    let call = |of: &JsValue, name: &str| {
        let method = js_sys::Reflect::get(of, &JsValue::from_str(name)).ok()?;
        method.dyn_into::<js_sys::Function>().ok()?.call0(of).ok()?.dyn_into::<js_sys::Promise>().ok()
    };
    let asked = document().and_then(|document| match is_wanted {
        true => call(&document.document_element()?.into(), "requestFullscreen"),
        false => call(&document.into(), "exitFullscreen"),
    });
    if let Some(asked) = asked {
        // Who refuses says so here, and nobody has to hear of it.
        spawn_local(async move { drop(JsFuture::from(asked).await) });
    }
}

/// Tells the page that there is another room for it, as a window does whose size changes.
pub fn tell_resized() {
    if let (Some(window), Ok(event)) = (window(), web_sys::Event::new("resize")) {
        let _ = window.dispatch_event(&event);
    }
}

/// Opens the browser's own dialog for printing.
pub fn print() {
    if let Some(window) = window() {
        // Refused in frames that may not: then nothing happens, as the frame's host wants it.
        let _ = window.print();
    }
}

/// A text as a file is read; `None` if the browser has no room for it.
pub fn blob_of(text: &str) -> Option<Blob> {
    Blob::new_with_str_sequence(&js_sys::Array::of1(&JsValue::from_str(text))).ok()
}

/// The bytes of a file from one place up to another; `None` if the browser cannot read it.
pub async fn piece_of(blob: &Blob, from: usize, to: usize) -> Option<Vec<u8>> {
    let piece = blob.slice_with_f64_and_f64(from as f64, to as f64).ok()?;
    let buffer = JsFuture::from(piece.array_buffer()).await.ok()?;
    Some(js_sys::Uint8Array::new(&buffer).to_vec())
}

/// A number that nobody can foresee: the only entropy of the playground, behind the *new seed* button.
///
/// Small enough to be read aloud from a link.
pub fn new_seed() -> Option<u64> {
    getrandom::u32().ok().map(|random| u64::from(random % 1_000_000))
}

/// Asks the browser to keep the site's data until the reader deletes them, and says whether it promises to. The browser
/// may ask the reader.
pub async fn promises_to_keep() -> bool {
    let manager = window().map(|window| window.navigator().storage()).filter(|manager| !manager.is_undefined());
    let Some(Ok(answer)) = manager.map(|manager| manager.persist()) else { return false };
    JsFuture::from(answer).await.is_ok_and(|promises| promises.is_truthy())
}

/// The browser's local storage, which may be blocked or full.
pub mod storage {
    use web_sys::Storage;

    /// Why nothing could be kept.
    #[derive(Debug, Clone, Copy, PartialEq, Eq)]
    pub enum StorageError {
        /// The browser does not let this page keep anything.
        Blocked,
        /// There is no room left.
        Full,
    }

    fn local() -> Result<Storage, StorageError> {
        super::window().and_then(|window| window.local_storage().ok()?).ok_or(StorageError::Blocked)
    }

    /// The text kept under a key.
    ///
    /// # Errors
    /// [`StorageError::Blocked`]
    pub fn read(key: &str) -> Result<Option<String>, StorageError> {
        local()?.get_item(key).map_err(|_| StorageError::Blocked)
    }

    /// Keeps a text under a key.
    ///
    /// # Errors
    /// [`StorageError`]
    pub fn write(key: &str, text: &str) -> Result<(), StorageError> {
        local()?.set_item(key, text).map_err(|_| StorageError::Full)
    }

    fn of_tab() -> Option<Storage> {
        super::window()?.session_storage().ok()?
    }

    /// The text that this tab keeps until it is closed.
    pub fn read_in_tab(key: &str) -> Option<String> {
        of_tab()?.get_item(key).ok()?
    }

    /// Keeps a text until the tab is closed, if there is room: it has a room of its own, beside that of [`write`].
    pub fn write_in_tab(key: &str, text: &str) -> Option<()> {
        of_tab()?.set_item(key, text).ok()
    }

    /// Forgets what is kept under a key.
    ///
    /// # Errors
    /// [`StorageError::Blocked`]
    pub fn remove(key: &str) -> Result<(), StorageError> {
        local()?.remove_item(key).map_err(|_| StorageError::Blocked)
    }
}
