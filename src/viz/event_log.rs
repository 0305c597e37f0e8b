//! The event log: the events around the playhead, one sentence each.
//!
//! The list is virtualised, because a run can have many thousands of events. Future events are shown dimmed, so that
//! the user can seek to them.

use std::rc::Rc;

use faultline_model::scenario::ms;
use faultline_model::tick::Tick;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::playback::Playhead;
use super::playback::trace_index::Film;
use super::strings;
use crate::platform::browser;
use crate::ui::memo::{Late, Still};

/// Number of lines rendered on each side of the playhead.
const AROUND: usize = 14;
/// The same during playback: only as many as are visible.
const AROUND_PLAYING: usize = 7;

/// CSS selector of all event logs on the page.
const LOGS: &str = ".log";

/// The range of lines to render.
#[derive(Clone, Copy)]
struct Lines {
    first: usize,
    /// Exclusive.
    last: usize,
    /// Index of the current line.
    current: Option<usize>,
}

/// Renders the event log. `id` must be unique on the page, and `system` names the run if there are several.
pub fn event_log(id: &'static str, of: &str, film: &Rc<Film>, playhead: &Playhead) -> Html {
    let n_past = film.n_lines_until(playhead.at);
    let around = if playhead.is_playing { AROUND_PLAYING } else { AROUND };
    let (first, last) = (n_past.saturating_sub(around), (n_past + around).min(film.n_lines()));
    let lines = Lines { first, last, current: n_past.checked_sub(1) };
    let region = NodeRef::default();
    {
        let (region, is_playing) = (region.clone(), playhead.is_playing);
        playhead.watch_last(move || follow(&region, lines.current, is_playing));
    }
    let stamp = format!("{} {first} {n_past} {last}", film.number());
    let late = Late { place: LOGS, is_playing: playhead.is_playing };
    let view = {
        let (film, playhead) = (film.clone(), playhead.clone());
        Callback::from(move |()| view(lines, &film, &playhead))
    };
    html! {
        <div ref={region} class="log" role="region" tabindex="0" aria-label={strings::of(strings::LOG, of)} {id}
            onkeydown={list_keys(playhead)}>
            <Still {stamp} {view} {late} />
        </div>
    }
}

fn view(lines: Lines, film: &Film, playhead: &Playhead) -> Html {
    let Lines { first, last, current } = lines;
    html! {
        <>
            { jump(strings::earlier(first), first.checked_sub(1), film, playhead) }
            <ol start={(first + 1).to_string()}>{ for (first..last).map(|at| line(at, film, playhead, current)) }</ol>
            { jump(strings::later(film.n_lines() - last), (last < film.n_lines()).then_some(last), film, playhead) }
        </>
    }
}

fn line(at: usize, film: &Film, playhead: &Playhead, current: Option<usize>) -> Html {
    let Some(event) = film.line(at) else { return Html::default() };
    let onclick = {
        let (playhead, at) = (playhead.clone(), event.at);
        Callback::from(move |_| playhead.go(at))
    };
    let is_current = (current == Some(at)).then_some("true");
    let class = if current.is_none_or(|current| at > current) { "later" } else { "" };
    // The log is a single tab stop; the arrow keys move between lines.
    html! {
        <li key={at} {class} aria-current={is_current}>
            <button type="button" tabindex="-1" {onclick}>
                <span class="time">{ ms(event.at) }</span>
                <span>{ film.recording().sentence(event) }</span>
            </button>
        </li>
    }
}

/// Renders a button that seeks to a line outside the rendered range.
fn jump(name: String, to: Option<usize>, film: &Film, playhead: &Playhead) -> Html {
    let at = to.and_then(|to| film.line(to)).map(|event| event.at);
    let onclick = {
        let playhead = playhead.clone();
        Callback::from(move |_| playhead.go(at.unwrap_or(Tick::ZERO)))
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
fn follow(region: &NodeRef, current: Option<usize>, is_playing: bool) {
    let Some(region) = region.cast::<HtmlElement>() else { return };
    if is_playing && !browser::is_panel_in_sight(LOGS) {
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
    use super::*;
    use crate::ssg::render;
    use crate::viz::test_trace::{ByHand, ms, small_run};

    #[component]
    fn LongLog() -> Html {
        let film = ByHand::new(1, 1, "0..400/1 heal").film();
        let playhead = Playhead::standing(std::slice::from_ref(&film), ms(200));
        event_log("log", "", &film, &playhead)
    }

    #[component]
    fn ShortLog() -> Html {
        let film = small_run().film();
        let playhead = Playhead::standing(std::slice::from_ref(&film), ms(5));
        event_log("log", "", &film, &playhead)
    }

    #[test]
    fn only_lines_near_the_playhead_are_made_and_the_others_can_be_gone_to() {
        let html = render::<LongLog>(());
        assert_eq!(html.matches("<li").count(), 2 * AROUND, "{html}");
        assert!(html.contains(&format!("{} earlier", 201 - AROUND)), "{html}");
        assert!(html.contains(&format!("{} later", 200 - AROUND)), "{html}");
    }

    #[test]
    fn one_line_is_current_and_what_follows_is_later() {
        let html = render::<ShortLog>(());
        assert_eq!(html.matches("aria-current=\"true\"").count(), 1);
        let current = html.find("aria-current").expect("a current line");
        assert!(html[current..].find("crash r2").is_some_and(|at| at < 200), "{html}");
        assert!(html[current..].matches("class=\"later\"").count() > 3, "{html}");
    }
}
