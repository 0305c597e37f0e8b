//! The long run's chart of the mean wait at several utilisations. A press on a column sets that utilisation.

use faultline_model::units::tick::Tick;
use faultline_platform::format::{fixed, with_percent_sign};
use faultline_viz::shapes::{SMALL, Tone, lines, pressable_over, rect, rounded_rect, text};
use yew::prelude::*;

use super::long_run_svg::LongRunScene;
use super::run::{LOADS, QueuesRun};

/// Positions of the columns, in SVG units.
struct Geometry {
    /// The middle of the first column, and the distance to the next.
    first: i32,
    pitch: i32,
    base: i32,
    /// The height of the tallest column.
    height: i32,
}

const WIDE: Geometry = Geometry { first: 538, pitch: 30, base: 274, height: 200 };
const NARROW: Geometry = Geometry { first: 154, pitch: 44, base: 282, height: 32 };

/// The scale and the unit that suit all columns.
#[derive(Clone, Copy)]
struct Scale {
    /// The wait of a column of full height.
    top: Tick,
    unit: Tick,
    unit_name: &'static str,
}

impl Scale {
    fn new(runs: &[QueuesRun], service: Tick) -> Scale {
        let waits = runs.iter().filter(|run| run.is_stable()).map(|run| run.mean_wait);
        let top = waits.fold(service, Tick::max);
        // A column has room for four digits.
        let (unit, unit_name) =
            if top.0 < 9_999 * Tick::MILLISECOND.0 { (Tick::MILLISECOND, "ms") } else { (Tick::SECOND, "s") };
        Scale { top, unit, unit_name }
    }

    fn number(self, wait: Tick) -> String {
        let number = wait.0 as f64 / self.unit.0 as f64;
        fixed(number, u32::from(number < 10.0))
    }
}

/// Renders the chart. Only the first `n_known` columns show their value.
pub fn render(scene: &LongRunScene, n_known: usize) -> Html {
    let runs = scene.sweep.as_ref().map_or(&[][..], |sweep| &sweep.runs);
    let scale = Scale::new(runs, scene.run.setup.service);
    let known = &runs[..n_known.min(runs.len())];
    let columns = LOADS.into_iter().enumerate().map(|(nth, load)| column(scene, scale, nth, load, known.get(nth)));
    html! {
        <g class="by-load">
            { panel(scene.is_narrow, scale.unit_name) }
            { for columns }
        </g>
    }
}

fn panel(is_narrow: bool, unit: &str) -> Html {
    if is_narrow {
        let title = format!("Long-run mean wait\n({unit}), by utilisation");
        return html! { <g>{ rect(Tone::Paper, [1, 234], [356, 65]) }{ lines("start", [8, 266], SMALL, &title) }</g> };
    }
    html! {
        <g>
            { rounded_rect(Tone::Paper, [516, 8], [164, 304], 6) }
            { text("", [598, 28], 13, "In the long run") }
            { text("soft", [598, 44], SMALL, format!("mean wait ({unit})")) }
            { text("soft", [598, 305], SMALL, "utilisation (%)") }
        </g>
    }
}

fn column(scene: &LongRunScene, scale: Scale, nth: usize, load: u16, run: Option<&QueuesRun>) -> Html {
    let &Geometry { first, pitch, base, height: full } = if scene.is_narrow { &NARROW } else { &WIDE };
    let x = first + nth as i32 * pitch;
    let is_current = scene.run.workload().busy_permille() == u64::from(load) * 10;
    let tone = if is_current { Tone::Lit } else { Tone::Grey };
    let (height, value, tone) = match run {
        None => (0, "?".to_owned(), tone),
        Some(run) if !run.is_stable() => (full, "∞".to_owned(), Tone::Lost),
        Some(run) => ((run.mean_wait.0 * full as u64 / scale.top.0) as i32, scale.number(run.mean_wait), tone),
    };

    let name = if scene.is_narrow { with_percent_sign(load) } else { load.to_string() };
    let content = html! {
        <g>
            { rounded_rect(tone, [x - 11, base - height], [22, height], 1) }
            { text("", [x, base - height - 4], SMALL, value) }
            { text(if is_current { "" } else { "soft" }, [x, base + 13], SMALL, name) }
        </g>
    };
    let Some(on_load) = &scene.on_load else { return content };

    let mean_wait = run.map(|run| format!(". Mean wait: {}", super::strings::mean_wait(run))).unwrap_or_default();
    let target = rect("touch-target", [x - pitch / 2, base - full - 14], [pitch, full + 30]);
    let label = format!("Set the utilisation to {}{mean_wait}", with_percent_sign(load));
    pressable_over(content, target, label, Some(is_current), on_load.reform(move |()| load))
}
