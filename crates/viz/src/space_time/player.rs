//! A finished run's space-time diagram with a playhead: a veil over the future, a click to seek, and a zoom.

use std::cell::LazyCell;
use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_platform::format::fixed;
use faultline_ui::memo::{Deferred, Identity, Memo, MemoKey};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::{LEFT, RIGHT_MARGIN, SpaceTime, Window, x_of};
use crate::cluster::finite::faults;
use crate::cluster::view_model::Panel;
use crate::fault_menu::ClusterControls;
use crate::playback::Playhead;
use crate::playback::trace_index::TraceIndex;

/// A run's panel, which is built when its diagram is first drawn, so that a press does not wait for it.
pub type LazyPanel = LazyCell<Panel, Box<dyn FnOnce() -> Panel>>;

/// Renders the diagram of a run and its panel, `width` units wide.
pub fn with_playhead(
    index: &Rc<TraceIndex>,
    panel: Rc<LazyPanel>,
    playhead: &Playhead,
    controls: &ClusterControls,
    width: f64,
) -> Html {
    let window = if controls.is_whole() { Window::whole(index) } else { Window::near(index, playhead.at) };
    let memo_key = MemoKey::new((Identity::of(index), window, width));
    let deferred = Deferred { selector: ".space-time-box", is_playing: playhead.is_playing };

    let run = index.clone();
    let view = Callback::from(move |()| {
        let n_servers = run.recording().n_replicas();
        let n_clients = panel.requests.n_clients();
        SpaceTime { panel: &panel, actions: &faults(&run), n_servers, n_clients, window, until: run.end(), width }
            .view()
    });

    html! {
        <div class="space-time-box" role="group" tabindex="0" onkeydown={playhead.on_key()}
            aria-label="Space-time diagram. Space plays and pauses, the arrow keys go from event to event.">
            { zoom(index, controls) }
            <div class="stack" onclick={seek_handler(window, width, playhead.clone())}>
                <Memo {memo_key} {view} {deferred} />
                { veil(window, width, playhead) }
            </div>
        </div>
    }
}

/// Returns the handler that moves the playhead to the time under a click.
fn seek_handler(window: Window, width: f64, playhead: Playhead) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        let target = event.target_dyn_into::<Element>();
        let Some(svg) = target.and_then(|target| target.closest(".space-time").ok()?) else { return };

        let area = svg.get_bounding_client_rect();
        let x = (f64::from(event.client_x()) - area.left()) / area.width().max(1.0) * width;
        playhead.seek(time_at(x, window, width));
    })
}

fn time_at(x: f64, window: Window, width: f64) -> Tick {
    let share = ((x - LEFT) / (width - LEFT - RIGHT_MARGIN)).clamp(0.0, 1.0);
    window.from + Tick((share * (window.to - window.from).0 as f64).round() as u64)
}

/// Renders the playhead and a veil over the future. It moves by CSS transform, so the browser does not repaint.
fn veil(window: Window, width: f64, playhead: &Playhead) -> Html {
    let line = NodeRef::default();
    let moved = line.clone();
    playhead.on_frame(move |at, _| {
        if let Some(line) = moved.cast::<HtmlElement>() {
            let transform = format!("translateX({}%)", fixed(100.0 * x_of(at, window, width) / width, 2));
            // Fails only for read-only styles.
            let _ = line.style().set_property("transform", &transform);
        }
    });
    html! { <div class="veil" aria-hidden="true"><div ref={line} class="now"></div></div> }
}

/// Renders the choice between a window and the whole run, hidden if they are the same.
fn zoom(index: &TraceIndex, controls: &ClusterControls) -> Html {
    let is_short = Window::near(index, index.end()) == Window::whole(index);
    let choice = |(name, is_whole): (&'static str, bool)| {
        let is_pressed = (controls.is_whole() == is_whole).to_string();
        let controls = controls.clone();
        let onclick = Callback::from(move |_| controls.set_whole(is_whole));
        html! { <button key={name} type="button" {onclick} aria-pressed={is_pressed}>{ name }</button> }
    };
    html! {
        <div class="tools" hidden={is_short}>{ for [("Around this moment", false), ("Whole run", true)].map(choice) }</div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_trace::ms;

    #[test]
    fn a_click_finds_the_time_under_it() {
        let window = Window { from: ms(4), to: ms(16) };
        for at in (4..=16).map(ms) {
            assert_eq!(time_at(x_of(at, window, 700.0), window, 700.0), at);
        }
        assert_eq!([0.0, 700.0].map(|x| time_at(x, window, 700.0)), [ms(4), ms(16)]);
    }
}
