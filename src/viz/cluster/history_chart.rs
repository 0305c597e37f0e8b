//! The history chart: a scrolling timeline with a mark for each client result and a bottom row of user actions.
//!
//! Clicking a mark rewinds to that operation.

use std::rc::Rc;

use faultline_model::scenario::Action;
use faultline_model::tick::Tick;
use web_sys::Element;
use yew::prelude::*;

use super::action_markers::{Marker, arrange};
use super::actions::{DescribeChange, UserAction, UserActionKind};
use super::view_model::{Band, ClientResult, LiveViewModel, NEVER, OpStatus};
use crate::platform::browser;
use crate::ui::icon;
use crate::ui::memo::{Deferred, Identity, Memo, MemoKey, memo};
use crate::viz::shapes::{coord, translate};

/// Marks and action icons render after the cluster view has been painted.
const DEFERRED: Deferred = Deferred { selector: ".paper", is_playing: false };

/// How far after its time a mark may start, so that it clears the one before, in SVG units.
const SHIFT_MAX: f64 = 50.0;

/// Dimensions of the history chart, in SVG units.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct ChartGeometry {
    width: f64,
    /// The x coordinate at which the plot begins, right of the row labels.
    left: f64,
    /// Width of one simulated millisecond.
    per_ms: f64,
    row_height: f64,
    mark_size: f64,
}

/// Inputs of the history chart.
pub struct HistoryChart<'a> {
    pub model: &'a Rc<LiveViewModel>,
    pub actions: &'a Rc<Vec<UserAction>>,
    /// Row labels. The last row shows user actions.
    pub rows: &'a [&'static str],
    pub describe_change: DescribeChange,
    pub is_narrow: bool,
    /// Whether marks are wide enough for amounts of money.
    pub has_wide_marks: bool,
    /// Simulated milliseconds per SVG unit, roughly.
    pub time_scale: f64,
    pub now: Tick,
    pub at: Tick,
    pub is_past: bool,
    /// Index of the selected result.
    pub selected: Option<usize>,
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
        let y = geometry.row_height * (row as f64 + 0.5) + 3.0;
        let mut free_from = geometry.left + 1.0;
        let mut place = |at: Tick, width: f64| {
            let left = (geometry.x(at) - width).max(free_from);
            free_from = left + width + 1.0;
            translate((left + width / 2.0, y))
        };
        let content: Html = match self {
            Aside::Moments(times, current) => {
                let pin = |(nth, at): (usize, &Tick)| {
                    let class = classes!("pin", (nth == *current).then_some("current"));
                    html! { <g {class} transform={place(*at, 21.0)}><circle r="10" /><text y="5">{ nth + 1 }</text></g> }
                };
                times.iter().enumerate().map(pin).collect()
            }
            Aside::Before(results) => {
                let mark = |result: &ClientResult| {
                    let width = if result.values[1].is_some() { 34.0 } else { geometry.mark_size };
                    let class = classes!("mark", mark_class(result, NEVER));
                    html! { <g {class} transform={place(result.returned, width)}>{ face(result, width, NEVER, geometry) }</g> }
                };
                results.iter().map(mark).collect()
            }
        };
        html! { <g class="aside" aria-hidden="true">{ content }</g> }
    }
}

impl ChartGeometry {
    fn new(is_narrow: bool, is_wide: bool, time_scale: f64, n_rows: usize) -> ChartGeometry {
        let (width, left, row, mark) = if is_narrow { (390.0, 52.0, 25.0, 22.0) } else { (856.0, 112.0, 29.0, 25.0) };
        let per_ms = if is_wide { 0.9 } else { 1.04 } * if is_narrow { 0.94 } else { 1.0 } / time_scale;
        ChartGeometry {
            width,
            left,
            per_ms,
            row_height: row - if n_rows > 4 && !is_narrow { 3.0 } else { 0.0 },
            mark_size: mark,
        }
    }

    fn x(&self, at: Tick) -> f64 {
        self.left + 16.0 + at.0 as f64 / 1_000.0 * self.per_ms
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
        let offset_for = |at: Tick| (at.0 as f64 / 1_000.0 * self.per_ms - plot_width).max(0.0);
        let recent = self.markers(actions, self.x(chart.now) - plot_width / 2.0, chart.describe_change);
        let overhang = recent.last().map_or(0.0, Marker::right).min(self.x(chart.now) + plot_width / 2.0) - self.width;
        let latest = offset_for(chart.now).max(overhang);
        let playhead_x = chart.at.0 as f64 / 1_000.0 * self.per_ms;
        if chart.is_past && playhead_x < latest + 20.0 {
            // `clamp` would link float formatting, for its panic message.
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
        let geometry = geometry.zoomed(self.actions, self.now);
        let n_actions = self.actions.iter().take_while(|entry| entry.at <= self.now && self.aside.is_none()).count();
        let asks_why = self.asks_why;
        let scroll = geometry.scroll_offset(self, &self.actions[..n_actions]);
        let height = geometry.row_height * self.rows.len() as f64 + 8.0;
        let playhead_x = geometry.x(self.at) - scroll;
        let n_results = self.model.n_results(self.now);
        let n_lost = self
            .model
            .results
            .iter()
            .filter(|result| result.lost_at.is_some_and(|lost_at| lost_at <= self.now))
            .count();
        let bucket = (scroll / 60.0) as u32;
        let memo_key = MemoKey::new(MarkInputs {
            model: Identity::of(self.model),
            actions: Identity::of(self.actions),
            n_results,
            n_lost,
            n_actions,
            bucket,
            per_ms: geometry.per_ms,
            selected: self.selected,
            is_narrow: self.is_narrow,
            asks_why,
        });
        let marks = {
            let model = self.model.clone();
            let actions = self.actions.clone();
            let on_select = on_select.clone();
            let n_rows = self.rows.len();
            let describe_change = self.describe_change;
            let selected = self.selected;
            let now = self.now;
            let is_wide = self.has_wide_marks;
            let visible_range = (f64::from(bucket) * 60.0 - 90.0, f64::from(bucket) * 60.0 + geometry.width + 90.0);
            Callback::from(move |()| {
                let inside = |at: Tick| (visible_range.0..visible_range.1).contains(&geometry.x(at));
                let markers = geometry.markers(&actions[..n_actions], visible_range.0, describe_change);
                let action = |marker: &Marker| {
                    let action = &actions[marker.index];
                    render_action(marker, action, action.describe(&model, describe_change), &geometry, n_rows)
                };
                html! {
                    <g>
                        { for markers.iter().take_while(|marker| marker.left < visible_range.1).map(action) }
                        { marks(&model, now, &geometry, is_wide, selected, &inside, &Selector { on_select: on_select.clone(), asks_why }) }
                    </g>
                }
            })
        };
        let second = 10.0 * geometry.per_ms * self.time_scale;
        let grid = format!("M0 0V{}M0 0H{}", coord(geometry.row_height), coord(second));
        let shift = 0.0 - scroll % second;
        let row = |(at, name): (usize, &&'static str)| {
            let y = geometry.row_height * (at as f64 + 0.5) + 8.0;
            let name = &self.aside.filter(|_| at + 1 == self.rows.len()).map_or(*name, Aside::label);
            if self.is_narrow {
                short_label(name, y)
            } else {
                html! { <text class="label" x="14" y={coord(y)}>{ *name }</text> }
            }
        };
        html! {
            <svg class="paper" viewBox={format!("0 0 {} {}", coord(geometry.width), coord(height))} role="group"
                aria-label={format!("History of requests. Press a mark to {}.", if asks_why { "ask why" } else { "replay it" })}>
                <defs>
                    <pattern id="chart" width={coord(second)} height={coord(geometry.row_height)} x={coord(geometry.left + shift)} y="3"
                        patternUnits="userSpaceOnUse">
                        <path d={grid} />
                    </pattern>
                </defs>
                <rect class="chart" x={coord(geometry.left)} width={coord(geometry.width)} height={coord(height)} fill="url(#chart)" />
                <path class={if self.is_past { "pen past" } else { "pen" }} d={format!("M{} 0V{}", coord(playhead_x), coord(height))} />
                <g transform={format!("translate({} 0)", coord(-scroll))}>
                    <g class="bands">{ for self.model.bands.iter().enumerate().filter_map(|(key, band)| {
                        render_band(key, band, self.now, &geometry, scroll)
                    }) }</g>
                    <Memo {memo_key} view={marks} deferred={DEFERRED} />
                    <g>{ for self.aside.map(|aside| aside.view(&geometry, self.rows.len() - 1)) }</g>
                </g>
                <rect class="label-back" width={coord(geometry.left)} height={coord(height)} />
                <path class="edge" d={format!("M{} 0V{}", coord(geometry.left), coord(height))} />
                { for self.rows.iter().enumerate().map(row) }
            </svg>
        }
    }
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

/// What selecting a mark does.
#[derive(Clone)]
struct Selector {
    on_select: Callback<usize>,
    asks_why: bool,
}

/// Renders a mark for each visible client result.
fn marks(
    model: &Rc<LiveViewModel>,
    now: Tick,
    geometry: &ChartGeometry,
    is_wide: bool,
    selected: Option<usize>,
    inside: &dyn Fn(Tick) -> bool,
    selector: &Selector,
) -> Html {
    let visible: Vec<usize> = (0..model.n_results(now)).filter(|at| inside(model.results[*at].returned)).collect();
    // The tab stop stays with the focus. If it followed the newest mark, Tab could never leave a playing run's chart.
    let active = [focused_mark(), selected].into_iter().flatten().find(|at| visible.contains(at));
    let active = active.or(visible.last().copied());
    let onkeydown = {
        let model = model.clone();
        let on_select = selector.on_select.clone();
        Callback::from(move |event: KeyboardEvent| on_key(&event, &model, now, &on_select))
    };
    // An early mark would be cut off by the row's label.
    let mut free_from = [geometry.left + 1.0; 256];
    let mark = |(nth, at): (usize, &usize)| {
        let (at, result) = (*at, &model.results[*at]);
        let next = visible[nth + 1..].iter().copied().find(|next| model.results[*next].row == result.row);
        let flags = [result.lost_at.is_some_and(|lost_at| lost_at <= now), active == Some(at), selected == Some(at)];
        let free_from = &mut free_from[usize::from(result.row)];
        let span = mark_span((result, next.map(|next| &model.results[next])), geometry, is_wide, *free_from);
        *free_from = span.0 + span.1 / 2.0 + 1.0;
        let model = model.clone();
        let geometry = *geometry;
        let selector = selector.clone();
        let view = memo((Identity::of(&model), span, flags, geometry, selector.asks_why), move |_| {
            mark(at, &model.results[at], span, now, &geometry, (active, selected), &selector)
        });
        html! { <key={at}>{ view }</> }
    };
    html! { <g class="marks" {onkeydown}>{ for visible.iter().enumerate().map(mark) }</g> }
}

/// Everything that the marks and the action markers depend on.
#[derive(PartialEq)]
struct MarkInputs {
    model: Identity<LiveViewModel>,
    actions: Identity<Vec<UserAction>>,
    n_results: usize,
    n_lost: usize,
    n_actions: usize,
    /// How far the chart has scrolled, in coarse steps.
    bucket: u32,
    per_ms: f64,
    selected: Option<usize>,
    is_narrow: bool,
    asks_why: bool,
}

fn focused_mark() -> Option<usize> {
    browser::document()?.active_element()?.get_attribute("data-mark")?.parse().ok()
}

/// Returns the centre and the width of a result's mark. A mark that spans a wait ends before `next`, the following result
/// in its row. Any other moves right if it would start before `free_from`.
fn mark_span(
    (result, next): (&ClientResult, Option<&ClientResult>),
    geometry: &ChartGeometry,
    is_wide: bool,
    free_from: f64,
) -> (f64, f64) {
    let size = geometry.mark_size;
    let width = match (result.wait, is_wide, result.values.iter().flatten().count()) {
        (Some(wait), ..) => {
            let room = next.map_or(f64::INFINITY, |next| geometry.x(next.invoked) - geometry.x(result.invoked) - 2.0);
            (wait.0 as f64 / 1_000.0 * geometry.per_ms).max(size).min(room.max(8.0))
        }
        (_, true, _) => 38.0,
        (.., 2) => 34.0,
        _ => size,
    };
    let left = match result.wait {
        Some(_) => geometry.x(result.invoked),
        None => (geometry.x(result.returned) - width - 1.0).max(free_from.min(geometry.x(result.returned) + SHIFT_MAX)),
    };
    (left + width / 2.0, width)
}

fn mark(
    at: usize,
    result: &ClientResult,
    (x, width): (f64, f64),
    now: Tick,
    geometry: &ChartGeometry,
    (active, selected): (Option<usize>, Option<usize>),
    selector: &Selector,
) -> Html {
    let y = geometry.row_height * (f64::from(result.row) + 0.5) + 3.0;
    let onclick = selector.on_select.reform(move |_: MouseEvent| at);
    let offer = if selector.asks_why && result.origin.is_some() { "Why?" } else { "Replay this moment." };
    html! {
        <g class={classes!("mark", mark_class(result, now), (selected == Some(at)).then_some("picked"))} role="button"
            data-mark={at.to_string()} tabindex={if active == Some(at) { "0" } else { "-1" }}
            aria-label={format!("{}. {offer}", result.caption_at(now))} {onclick}
            transform={translate((x, y))}>
            <rect class="reach" x={coord(-width / 2.0 - 4.0)} y={coord(-geometry.row_height / 2.0)}
                width={coord(width + 8.0)} height={coord(geometry.row_height)} />
            { face(result, width, now, geometry) }
        </g>
    }
}

fn mark_class(result: &ClientResult, now: Tick) -> &'static str {
    match result.status {
        _ if result.is_lost(now) => "wrong gone",
        _ if result.is_anomaly(now) => "wrong",
        OpStatus::Failed => "none",
        _ => "fine",
    }
}

/// Renders a mark around the origin.
fn face(result: &ClientResult, width: f64, now: Tick, geometry: &ChartGeometry) -> Html {
    let size = geometry.mark_size;
    let values: Vec<i64> = result.values.iter().copied().flatten().collect();
    let is_lost = result.is_lost(now);
    let half = coord(-size / 2.0);
    let inside = match (result.status, &values[..]) {
        (OpStatus::Failed, []) => html! { <path d="M-5-5 5 5M5-5-5 5" /> },
        (_, [first, second]) => html! {
            <>
                <path class="half" d={format!("M0 {half}V{}", coord(size / 2.0))} />
                <text class="two" x="-8.5" y="4.5">{ *first }</text><text class="two" x="8.5" y="4.5">{ *second }</text>
            </>
        },
        (_, [only, ..]) => html! { <text y="5">{ *only }</text> },
        (OpStatus::Anomaly, []) => html! { <text y="5">{ if width > 2.0 * size { "dead?" } else { "!" } }</text> },
        (_, []) if result.wait.is_none() => html! { <path d="M-5.5 .5-1.5 4.5 6-4.5" /> },
        (_, []) => html! { <g></g> },
    };
    let tear = format!("M{} 8-4 2 2-1 {}-9", coord(-size / 2.0 - 2.0), coord(size / 2.0 + 2.0));
    html! {
        <>
            <rect class="face" x={coord(-width / 2.0)} y={half} width={coord(width)} height={coord(size)} rx="2" />
            { inside }
            <path class="tear" d={if is_lost { tear } else { String::new() }} />
            <path class="away" d={if result.has_refusal && result.status != OpStatus::Failed { "M16-14 24-6M24-14 16-6" } else { "" }} />
        </>
    }
}

/// Handles keys: arrows move focus between marks, and Enter or Space rewinds to the focused one.
fn on_key(event: &KeyboardEvent, model: &LiveViewModel, now: Tick, on_select: &Callback<usize>) {
    let pressed = || {
        let mark = event.target_dyn_into::<Element>()?.closest("[data-mark]").ok()??;
        mark.get_attribute("data-mark")?.parse::<usize>().ok()
    };
    let Some(here) = pressed().filter(|at| *at < model.results.len()) else { return };
    let row = model.results[here].row;
    let mut same = (0..model.n_results(now)).filter(|at| model.results[*at].row == row);
    let returned = model.results[here].returned;
    let nearest_in = |row: Option<u8>| {
        let all = (0..model.n_results(now)).filter(|at| Some(model.results[*at].row) == row);
        all.min_by_key(|at| model.results[*at].returned.0.abs_diff(returned.0))
    };
    let next = match event.key().as_str() {
        "Enter" | " " => {
            event.prevent_default();
            return on_select.emit(here);
        }
        "ArrowLeft" => same.take_while(|at| *at < here).last(),
        "ArrowRight" => same.find(|at| *at > here),
        "ArrowUp" => nearest_in(row.checked_sub(1)),
        "ArrowDown" => nearest_in(Some(row + 1)),
        _ => return,
    };
    event.prevent_default();
    if let Some(next) = next {
        browser::focus_into_view(&format!(".paper [data-mark='{next}']"));
    }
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
