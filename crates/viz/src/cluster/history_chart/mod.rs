//! The history chart: a scrolling timeline with a mark for each client result and a bottom row of user actions.
//!
//! Clicking a mark rewinds to that operation.

mod earlier;
mod marks;
pub mod scale;

use std::rc::Rc;

use faultline_model::sim::scenario::Action;
use faultline_model::units::tick::Tick;
use faultline_ui::icon;
use faultline_ui::memo::{Deferred, Identity, Memo, MemoKey, memo};
use yew::prelude::*;

pub use self::earlier::EarlierRun;
use self::marks::{Marks, TWO_VALUES_WIDTH, face, mark_class};
use super::action_markers::{Marker, arrange};
use super::actions::{DescribeChange, UserAction, UserActionKind};
use super::view_model::{Band, ClientResult, NEVER, RunViewModel};
use crate::shapes::{coord, translate};

/// Marks and action icons render after the cluster view has been painted.
const DEFERRED: Deferred = Deferred { selector: ".paper", is_playing: false };

/// How far after its time a mark may start, so that it clears the one before, in SVG units.
const SHIFT_MAX: f64 = 50.0;

/// The marks are rendered again whenever the chart has scrolled this far.
const SCROLL_STEP: f64 = 60.0;
/// How far beyond each edge of the chart marks are rendered.
const OVERSCAN: f64 = 90.0;

/// The room for the numbered pin of an explanation's moment.
const PIN_WIDTH: f64 = 21.0;

/// Dimensions of the history chart, in SVG units.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct ChartGeometry {
    width: f64,
    /// The x coordinate at which the plot begins, right of the row labels.
    left: f64,
    /// The room for an earlier run, before time zero.
    prelude: f64,
    /// Width of one simulated millisecond.
    per_ms: f64,
    row_height: f64,
    mark_size: f64,
}

/// Inputs of the history chart.
pub struct HistoryChart<'a> {
    pub model: &'a Rc<RunViewModel>,
    pub actions: &'a Rc<Vec<UserAction>>,
    /// Row labels. The last row shows user actions.
    pub rows: &'a [&'static str],
    pub describe_change: DescribeChange,
    pub is_narrow: bool,
    /// Whether marks are wide enough for amounts of money.
    pub has_wide_marks: bool,
    /// Simulated milliseconds per SVG unit, roughly.
    pub time_scale: f64,
    /// How far the run has got.
    pub now: Tick,
    /// The playhead.
    pub at: Tick,
    pub is_past: bool,
    /// Index of the selected result.
    pub selected: Option<usize>,
    /// The run that this one has replaced.
    pub earlier: Option<&'a Rc<EarlierRun>>,
    /// What takes the place of the last row.
    pub aside: Option<&'a Aside>,
    /// Whether selecting a mark asks why it happened. Otherwise it only replays the request.
    pub asks_why: bool,
}

/// A row that belongs to an explanation.
#[derive(Debug, Clone, PartialEq)]
pub enum Aside {
    /// The times of its moments, and the index of the one on screen.
    Moments(Vec<Tick>, usize),
    /// One client's results before a change.
    Before(Vec<ClientResult>),
}

impl Aside {
    fn label(&self) -> &'static str {
        match self {
            Aside::Moments(..) => "Why",
            Aside::Before(_) => "Before",
        }
    }

    fn view(&self, geometry: &ChartGeometry, row: usize) -> Html {
        let y = geometry.row_middle(row);
        let mut free_from = geometry.left + 1.0;
        let mut place = |at: Tick, width: f64| {
            let left = (geometry.x(at) - width).max(free_from);
            free_from = left + width + 1.0;
            translate((left + width / 2.0, y))
        };

        let content: Html = match self {
            Aside::Moments(times, current) => {
                let pins = times.iter().enumerate().map(|(nth, at)| pin(nth, nth == *current, place(*at, PIN_WIDTH)));
                pins.collect()
            }
            Aside::Before(results) => {
                let marks = results.iter().map(|result| {
                    let width = if result.values[1].is_some() { TWO_VALUES_WIDTH } else { geometry.mark_size };
                    let class = classes!("mark", mark_class(result, NEVER));
                    let transform = place(result.returned, width);
                    html! { <g {class} {transform}>{ face(result, width, NEVER, geometry) }</g> }
                });
                marks.collect()
            }
        };
        html! { <g class="aside" aria-hidden="true">{ content }</g> }
    }
}

impl ChartGeometry {
    fn new(is_narrow: bool, is_wide: bool, time_scale: f64, n_rows: usize) -> ChartGeometry {
        let per_ms = if is_wide { 0.9 } else { 1.04 } * if is_narrow { 0.94 } else { 1.0 } / time_scale;
        if is_narrow {
            return ChartGeometry { width: 390.0, left: 52.0, prelude: 0.0, per_ms, row_height: 25.0, mark_size: 22.0 };
        }

        let row_height = if n_rows > 4 { 26.0 } else { 29.0 };
        ChartGeometry { width: 856.0, left: 112.0, prelude: 0.0, per_ms, row_height, mark_size: 25.0 }
    }

    fn x(&self, at: Tick) -> f64 {
        self.left + 16.0 + self.prelude + self.length(at)
    }

    /// Returns the width of a duration.
    fn length(&self, duration: Tick) -> f64 {
        duration.0 as f64 / 1_000.0 * self.per_ms
    }

    fn row_middle(&self, row: usize) -> f64 {
        self.row_height * (row as f64 + 0.5) + 3.0
    }

    /// Stretches the time axis if actions are crowded and the run so far leaves room.
    fn zoomed(self, actions: &[UserAction], now: Tick) -> ChartGeometry {
        let is_crowded = actions.windows(2).any(|pair| self.x(pair[1].at) - self.x(pair[0].at) < SHIFT_MAX);
        let mut zoomed = [4.0, 2.0].into_iter().map(|zoom| ChartGeometry { per_ms: self.per_ms * zoom, ..self });
        zoomed.find(|zoomed| is_crowded && zoomed.x(now) < self.width - SHIFT_MAX).unwrap_or(self)
    }

    /// Places the markers of those actions that are right of `from`.
    fn markers(&self, actions: &[UserAction], from: f64, describe_change: DescribeChange) -> Vec<Marker> {
        let marker = |(index, action): (usize, &UserAction)| match &action.kind {
            UserActionKind::Set(setting, value) => {
                Marker::label(index, self.x(action.at), setting, describe_change(setting, value).1)
            }
            UserActionKind::Step(_) => Marker::icon(index, self.x(action.at)),
        };
        arrange(actions.iter().enumerate().filter(|(_, action)| self.x(action.at) >= from).map(marker))
    }

    /// Returns the horizontal scroll offset, which keeps the playhead and the last of `actions` in view.
    fn scroll_offset(&self, chart: &HistoryChart, actions: &[UserAction]) -> f64 {
        let plot_width = self.width - self.left - 30.0;
        let offset_for = |at: Tick| (self.prelude + self.length(at) - plot_width).max(0.0);
        let recent = self.markers(actions, self.x(chart.now) - plot_width / 2.0, chart.describe_change);
        let overhang = recent.last().map_or(0.0, Marker::right).min(self.x(chart.now) + plot_width / 2.0) - self.width;
        let latest = offset_for(chart.now).max(overhang);

        let playhead_x = self.prelude + self.length(chart.at);
        if chart.is_past && playhead_x < latest + 20.0 {
            (playhead_x - plot_width / 2.0).max(0.0).min(latest)
        } else {
            latest
        }
    }
}

impl HistoryChart<'_> {
    /// Renders the chart. `on_select` receives the index of a clicked mark.
    pub fn view(&self, on_select: &Callback<usize>) -> Html {
        let geometry = ChartGeometry::new(self.is_narrow, self.has_wide_marks, self.time_scale, self.rows.len());
        let geometry = match self.earlier {
            Some(earlier) => ChartGeometry { prelude: earlier.width(&geometry), ..geometry },
            None => geometry.zoomed(self.actions, self.now),
        };
        let height = geometry.row_height * self.rows.len() as f64 + 8.0;

        // An aside takes the place of the row of actions.
        let shows_actions = self.aside.is_none();
        let n_actions = self.actions.iter().take_while(|action| action.at <= self.now && shows_actions).count();
        let scroll = geometry.scroll_offset(self, &self.actions[..n_actions]);
        let playhead_x = geometry.x(self.at) - scroll;

        let bands = self.model.bands.iter().enumerate();
        let bands = bands.filter_map(|(key, band)| render_band(key, band, self.now, &geometry, scroll));
        let n_rows = self.rows.len();
        let earlier = self.earlier.map(|earlier| {
            memo((earlier.clone(), geometry, n_rows), |(earlier, geometry, n_rows)| earlier.view(geometry, *n_rows))
        });
        let purpose = if self.asks_why { "ask why" } else { "replay it" };

        html! {
            <svg class="paper" viewBox={format!("0 0 {} {}", coord(geometry.width), coord(height))} role="group"
                aria-label={format!("History of requests. Press a mark to {purpose}.")}>
                <defs>{ grid_pattern(&geometry, self.time_scale, scroll) }</defs>
                <rect class="chart" x={coord(geometry.left)} width={coord(geometry.width)} height={coord(height)}
                    fill="url(#chart)" />
                <path class={if self.is_past { "pen past" } else { "pen" }}
                    d={format!("M{} 0V{}", coord(playhead_x), coord(height))} />
                <g transform={format!("translate({} 0)", coord(-scroll))}>
                    <g>{ for earlier }</g>
                    <g class="bands">{ for bands }</g>
                    { self.marks_and_actions(geometry, n_actions, scroll, on_select) }
                    <g>{ for self.aside.map(|aside| aside.view(&geometry, self.rows.len() - 1)) }</g>
                </g>
                <rect class="label-back" width={coord(geometry.left)} height={coord(height)} />
                <path class="edge" d={format!("M{} 0V{}", coord(geometry.left), coord(height))} />
                { for (0..self.rows.len()).map(|row| self.row_label(row, &geometry)) }
            </svg>
        }
    }

    /// Renders the marks and the first `n_actions` actions, as far as they are in view. They are memoised.
    fn marks_and_actions(
        &self,
        geometry: ChartGeometry,
        n_actions: usize,
        scroll: f64,
        on_select: &Callback<usize>,
    ) -> Html {
        // Scrolling is rounded down to whole steps, so that the memo lasts for many frames.
        let bucket = (scroll / SCROLL_STEP) as u32;
        let left = f64::from(bucket) * SCROLL_STEP;
        let visible = (left - OVERSCAN)..(left + geometry.width + OVERSCAN);
        let memo_key = MemoKey::new(MarkInputs {
            model: Identity::of(self.model),
            actions: Identity::of(self.actions),
            n_results: self.model.n_results(self.now),
            n_lost: self.model.results.iter().filter(|result| result.is_lost(self.now)).count(),
            n_actions,
            bucket,
            geometry,
            selected: self.selected,
            is_narrow: self.is_narrow,
            asks_why: self.asks_why,
        });

        let marks = Marks {
            model: self.model.clone(),
            now: self.now,
            geometry,
            is_wide: self.has_wide_marks,
            selected: self.selected,
            on_select: on_select.clone(),
            asks_why: self.asks_why,
        };
        let actions = self.actions.clone();
        let n_rows = self.rows.len();
        let describe_change = self.describe_change;
        let view = Callback::from(move |()| {
            let markers = geometry.markers(&actions[..n_actions], visible.start, describe_change);
            let icons = markers.iter().take_while(|marker| marker.left < visible.end).map(|marker| {
                let action = &actions[marker.index];
                render_action(marker, action, action.describe(&marks.model, describe_change), &geometry, n_rows)
            });
            html! { <g>{ for icons }{ marks.view(&visible) }</g> }
        });

        html! { <Memo {memo_key} {view} deferred={DEFERRED} /> }
    }

    fn row_label(&self, row: usize, geometry: &ChartGeometry) -> Html {
        let y = geometry.row_height * (row as f64 + 0.5) + 8.0;
        let name = match self.aside {
            Some(aside) if row + 1 == self.rows.len() => aside.label(),
            _ => self.rows[row],
        };

        if self.is_narrow {
            return short_label(name, y);
        }
        html! { <text class="label" x="14" y={coord(y)}>{ name }</text> }
    }
}

/// Renders one cell of the grid, which scrolls with the run.
fn grid_pattern(geometry: &ChartGeometry, time_scale: f64, scroll: f64) -> Html {
    let cell_width = 10.0 * geometry.per_ms * time_scale;
    let shift = 0.0 - scroll % cell_width;

    html! {
        <pattern id="chart" width={coord(cell_width)} height={coord(geometry.row_height)}
            x={coord(geometry.left + shift)} y="3" patternUnits="userSpaceOnUse">
            <path d={format!("M0 0V{}M0 0H{}", coord(geometry.row_height), coord(cell_width))} />
        </pattern>
    }
}

fn pin(nth: usize, is_current: bool, transform: String) -> Html {
    let class = classes!("pin", is_current.then_some("current"));
    html! { <g {class} {transform}><circle r="10" /><text y="5">{ nth + 1 }</text></g> }
}

/// Renders the first word of a row's name, which is usually the client. A word tied to it by a no-break space goes below.
fn short_label(name: &'static str, y: f64) -> Html {
    let name = name.split(' ').next().unwrap_or(name);
    let (first, second) = name.split_once('\u{a0}').map_or((name, None), |(first, second)| (first, Some(second)));
    html! {
        <text class="label" x="6" y={coord(if second.is_some() { y - 6.0 } else { y })}>
            { first }{ for second.map(|word| html! { <tspan x="6" dy="12">{ word }</tspan> }) }
        </text>
    }
}

/// Renders a band. An ongoing band grows with the run.
fn render_band(key: usize, band: &Band, now: Tick, geometry: &ChartGeometry, scroll: f64) -> Option<Html> {
    if band.from > now {
        return None;
    }
    let from = geometry.x(band.from);
    let to = geometry.x(band.to.unwrap_or(now).min(now));
    if to < scroll {
        return None;
    }
    let width = (to - from).max(1.0);
    let y = geometry.row_height * f64::from(band.row) + 8.0;
    let text_x = from.max(scroll + geometry.left) + 7.0;
    Some(html! {
        <g {key} class={if band.is_fault { "band fault" } else { "band" }}>
            <rect x={coord(from)} y={coord(y)} width={coord(width)} height={coord(geometry.row_height - 10.0)} />
            <text x={coord(text_x)} y={coord(y + geometry.row_height / 2.0)}>
                { band_label(band, width).to_owned() }
            </text>
        </g>
    })
}

/// Returns the longest of a band's texts that fits.
fn band_label(band: &Band, width: f64) -> &str {
    let fits = |text: &&str| width > text.chars().count() as f64 * 7.6 + 10.0;
    [band.text.as_str()].into_iter().chain(band.short_text.as_deref()).find(fits).unwrap_or_default()
}

/// Renders a user action: a vertical line at its time, and its icon or label.
fn render_action(marker: &Marker, action: &UserAction, title: String, geometry: &ChartGeometry, n_rows: usize) -> Html {
    let top = geometry.row_height * (n_rows as f64 - 1.0) + 4.0;
    let x = geometry.x(action.at);
    // The line bends towards a marker that others have pushed aside.
    let is_pushed = marker.left > x && marker.right() > marker.left;
    let to_marker =
        if is_pushed { format!("L{} {}", coord(marker.left + 6.0), coord(top + 5.0)) } else { "v4".to_owned() };
    let (class, face) = match &action.kind {
        UserActionKind::Step(action) => (
            "user-action",
            html! { <path class="icon" transform="translate(10) scale(.82)" d={action_icon(action)} /> },
        ),
        UserActionKind::Set(..) => ("user-action rule", html! { <text y="5">{ marker.label.clone() }</text> }),
    };
    html! {
        <g key={format!("user-action-{}", marker.index)} {class}>
            <path d={format!("M{} 2V{}{to_marker}", coord(x), coord(top - 4.0))} />
            <g transform={translate((marker.left, top + geometry.row_height / 2.0))}>{ face }</g>
            <title>{ title }</title>
        </g>
    }
}

/// Returns the SVG path of an action's icon, centred on the origin.
pub fn action_icon(action: &Action) -> &'static str {
    match action {
        Action::Crash(_) => icon::CRASH,
        Action::Restart(_) => icon::RESTART,
        Action::Partition(_) => icon::SCISSORS,
        Action::Heal(_) => icon::LINK,
        _ => icon::CLOCK,
    }
}

/// Everything that the marks and the action markers depend on.
#[derive(PartialEq)]
struct MarkInputs {
    model: Identity<RunViewModel>,
    actions: Identity<Vec<UserAction>>,
    n_results: usize,
    n_lost: usize,
    n_actions: usize,
    /// How far the chart has scrolled, in coarse steps.
    bucket: u32,
    geometry: ChartGeometry,
    selected: Option<usize>,
    is_narrow: bool,
    asks_why: bool,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_young_run_with_crowded_actions_is_stretched() {
        let zoom = |crashes: [u64; 2], now: u64| {
            let actions =
                crashes.map(|ms| UserAction { at: Tick(ms * 1_000), kind: UserActionKind::Step(Action::Crash(0)) });
            let plain = ChartGeometry::new(false, false, 1.0, 3);
            (plain.zoomed(&actions, Tick(now * 1_000)).per_ms / plain.per_ms) as u8
        };
        assert_eq!([zoom([43, 75], 98), zoom([43, 75], 300), zoom([43, 75], 900), zoom([3, 75], 98)], [4, 2, 1, 1]);
    }

    #[test]
    fn a_narrow_band_shows_its_short_text_or_nothing() {
        let band = |text: &str, short_text| Band {
            row: 0,
            from: Tick::ZERO,
            to: None,
            text: text.to_owned(),
            short_text,
            is_fault: false,
        };
        let leader = band("A, term 1", Some("A".to_owned()));
        assert_eq!([100.0, 30.0, 10.0].map(|width| band_label(&leader, width)), ["A, term 1", "A", ""]);
        assert_eq!(band_label(&band("A, B", None), 30.0), "");
    }
}
