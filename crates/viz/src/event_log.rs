//! The event log: the events around the playhead, one sentence each.
//!
//! The list is virtualised, because a run can have many thousands of events. Future events are shown dimmed, so that
//! the user can seek to them.

use std::rc::Rc;

use faultline_model::sim::scenario::ms;
use faultline_model::units::tick::Tick;
use faultline_platform::browser;
use faultline_ui::memo::{Deferred, Identity, Memo, MemoKey};
use web_sys::HtmlElement;
use yew::prelude::*;

use super::captions::event_caption;
use super::playback::Playhead;
use super::playback::trace_index::TraceIndex;
use super::strings;

/// Number of lines rendered on each side of the playhead.
const CONTEXT_LINES: usize = 14;
/// The same during playback: only as many as are visible.
const CONTEXT_LINES_PLAYING: usize = 7;

/// CSS selector of all event logs on the page.
const LOG_SELECTOR: &str = ".log";

/// The range of lines to render.
#[derive(Clone, Copy)]
struct VisibleLines {
    first: usize,
    /// Exclusive.
    last: usize,
    /// Index of the current line.
    current: Option<usize>,
}

/// Renders the event log. `id` must be unique on the page, and `system` names the run if there are several.
pub fn event_log(id: &'static str, system: &str, index: &Rc<TraceIndex>, playhead: &Playhead) -> Html {
    let n_past = index.n_lines_until(playhead.at);
    let around = if playhead.is_playing { CONTEXT_LINES_PLAYING } else { CONTEXT_LINES };
    let first = n_past.saturating_sub(around);
    let last = (n_past + around).min(index.n_lines());
    let lines = VisibleLines { first, last, current: n_past.checked_sub(1) };
    let region = NodeRef::default();
    {
        let region = region.clone();
        let is_playing = playhead.is_playing;
        playhead.after_paint(move || scroll_to_current(&region, lines.current, is_playing));
    }
    let memo_key = MemoKey::new((Identity::of(index), first, n_past, last));
    let deferred = Deferred { selector: LOG_SELECTOR, is_playing: playhead.is_playing };
    let view = {
        let index = index.clone();
        let playhead = playhead.clone();
        Callback::from(move |()| view(lines, &index, &playhead))
    };
    html! {
        <div ref={region} class="log" role="region" tabindex="0" aria-label={strings::qualified(strings::LOG, system)} {id}
            onkeydown={list_keys(playhead)}>
            <Memo {memo_key} {view} {deferred} />
        </div>
    }
}

fn view(lines: VisibleLines, index: &TraceIndex, playhead: &Playhead) -> Html {
    let VisibleLines { first, last, current } = lines;
    html! {
        <>
            { jump(strings::earlier(first), first.checked_sub(1), index, playhead) }
            <ol start={(first + 1).to_string()}>{ for (first..last).map(|at| line(at, index, playhead, current)) }</ol>
            { jump(strings::later(index.n_lines() - last), (last < index.n_lines()).then_some(last), index, playhead) }
        </>
    }
}

fn line(at: usize, index: &TraceIndex, playhead: &Playhead, current: Option<usize>) -> Html {
    let Some(event) = index.line(at) else { return Html::default() };
    let onclick = {
        let playhead = playhead.clone();
        let at = event.at;
        Callback::from(move |_| playhead.seek(at))
    };
    let is_current = (current == Some(at)).then_some("true");
    let class = if current.is_none_or(|current| at > current) { "later" } else { "" };
    // The log is a single tab stop; the arrow keys move between lines.
    html! {
        <li key={at} {class} aria-current={is_current}>
            <button type="button" tabindex="-1" {onclick}>
                <span class="time">{ ms(event.at) }</span>
                <span>{ event_caption(index.recording(), event) }</span>
            </button>
        </li>
    }
}

/// Renders a button that seeks to a line outside the rendered range.
fn jump(name: String, to: Option<usize>, index: &TraceIndex, playhead: &Playhead) -> Html {
    let at = to.and_then(|to| index.line(to)).map(|event| event.at);
    let onclick = {
        let playhead = playhead.clone();
        Callback::from(move |_| playhead.seek(at.unwrap_or(Tick::ZERO)))
    };
    html! { <button type="button" class="jump" hidden={at.is_none()} {onclick}>{ name }</button> }
}

/// Handles the up and down keys, which step between events.
fn list_keys(playhead: &Playhead) -> Callback<KeyboardEvent> {
    let playhead = playhead.clone();
    Callback::from(move |event: KeyboardEvent| {
        match event.key().as_str() {
            "ArrowUp" => playhead.step(false),
            "ArrowDown" => playhead.step(true),
            _ => return,
        }
        event.prevent_default();
    })
}

/// Centres the current line in the log when it changes, without scrolling the page. During playback, an off-screen log
/// is skipped to avoid forcing a layout.
fn scroll_to_current(region: &NodeRef, current: Option<usize>, is_playing: bool) {
    let Some(region) = region.cast::<HtmlElement>() else { return };
    if is_playing && !browser::is_panel_visible(LOG_SELECTOR) {
        return;
    }
    let name = current.map(|current| current.to_string()).unwrap_or_default();
    if region.get_attribute("data-seen").as_deref() == Some(name.as_str()) {
        return;
    }
    let _ = region.set_attribute("data-seen", &name);
    let line = region.query_selector("[aria-current]").ok().flatten();
    let top = line.and_then(|line| {
        use wasm_bindgen::JsCast;
        line.dyn_into::<HtmlElement>().ok()
    });
    let top = top.map_or(0, |line| line.offset_top() - (region.client_height() - line.offset_height()) / 2);
    region.set_scroll_top(top);
}

#[cfg(test)]
mod tests {
    use faultline_ui::ssr::render;

    use super::*;
    use crate::test_trace::{TestTrace, ms, small_run};

    #[component]
    fn LongLog() -> Html {
        let index = TestTrace::new(1, 1, "0..400/1 heal").index();
        let playhead = Playhead::paused(std::slice::from_ref(&index), ms(200));
        event_log("log", "", &index, &playhead)
    }

    #[component]
    fn ShortLog() -> Html {
        let index = small_run().index();
        let playhead = Playhead::paused(std::slice::from_ref(&index), ms(5));
        event_log("log", "", &index, &playhead)
    }

    #[test]
    fn renders_only_lines_near_the_playhead() {
        let html = render::<LongLog>(());
        assert_eq!(html.matches("<li").count(), 2 * CONTEXT_LINES, "{html}");
        assert!(html.contains(&format!("{} earlier", 201 - CONTEXT_LINES)), "{html}");
        assert!(html.contains(&format!("{} later", 200 - CONTEXT_LINES)), "{html}");
    }

    #[test]
    fn one_line_is_current_and_later_lines_are_dimmed() {
        let html = render::<ShortLog>(());
        assert_eq!(html.matches("aria-current=\"true\"").count(), 1);
        let current = html.find("aria-current").expect("a current line");
        assert!(html[current..].find("C crashes").is_some_and(|at| at < 200), "{html}");
        assert!(html[current..].matches("class=\"later\"").count() > 3, "{html}");
    }
}
