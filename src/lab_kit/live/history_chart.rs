//! The history chart: a scrolling timeline with a mark for each client result and a bottom row of user actions.
//!
//! Clicking a mark rewinds to that operation.

use std::rc::Rc;

use faultline_model::scenario::Action;
use faultline_model::tick::Tick;
use web_sys::Element;
use yew::prelude::*;

use super::actions::{Deed, What, deed_sentence};
use super::draw::n;
use super::view_model::{Band, Feeling, Felt, Record};
use crate::platform::browser;
use crate::ui::memo::{Late, Still};

/// Marks and action icons render after the cluster view has been painted.
const LATE: Late = Late { place: ".paper", is_playing: false };

/// Dimensions of the history chart, in SVG units.
#[derive(Debug, Clone, Copy)]
pub struct Paper {
    width: f64,
    /// The x coordinate at which the plot begins, right of the row labels.
    left: f64,
    /// Width of one simulated millisecond.
    per_ms: f64,
    row: f64,
    mark: f64,
}

/// Inputs of the history chart.
pub struct Strip<'a> {
    pub record: &'a Rc<Record>,
    pub deeds: &'a Rc<Vec<Deed>>,
    /// Row labels. The last row shows user actions.
    pub rows: &'static [&'static str],
    /// Describes a setting change as a sentence and as a short label.
    pub changed: fn(&str, &str) -> (String, String),
    pub is_tall: bool,
    /// Whether marks are wide enough for amounts of money.
    pub is_wide: bool,
    pub haste: u64,
    pub now: Tick,
    pub at: Tick,
    pub is_past: bool,
    /// Index of the selected result.
    pub picked: Option<usize>,
}

impl Paper {
    fn of(is_tall: bool, is_wide: bool, haste: u64, n_rows: usize) -> Paper {
        let (width, left, row, mark) = if is_tall { (390.0, 58.0, 30.0, 23.0) } else { (888.0, 104.0, 32.0, 25.0) };
        let per_ms = if is_wide { 0.9 } else { 1.04 } * if is_tall { 0.94 } else { 1.0 } / haste as f64;
        Paper { width, left, per_ms, row: row - if n_rows > 4 { 4.0 } else { 0.0 }, mark }
    }

    fn x(&self, at: Tick) -> f64 {
        self.left + 16.0 + at.0 as f64 / 1_000.0 * self.per_ms
    }

    /// Returns the horizontal scroll offset, which keeps the playhead in view.
    fn rolled(&self, strip: &Strip) -> f64 {
        let room = self.width - self.left - 30.0;
        let whole = |at: Tick| (at.0 as f64 / 1_000.0 * self.per_ms - room).max(0.0);
        let free = whole(strip.now);
        let here = strip.at.0 as f64 / 1_000.0 * self.per_ms;
        if strip.is_past && here < free + 20.0 { (here - room / 2.0).clamp(0.0, free) } else { free }
    }
}

impl Strip<'_> {
    /// Renders the chart. `on_select` receives the index of a clicked mark.
    pub fn view(&self, on_pick: &Callback<usize>) -> Html {
        let paper = Paper::of(self.is_tall, self.is_wide, self.haste, self.rows.len());
        let off = paper.rolled(self);
        let height = paper.row * self.rows.len() as f64 + 8.0;
        let pen = paper.x(self.at) - off;
        let n_deeds = self.deeds.iter().take_while(|deed| deed.at <= self.now).count();
        let n_felt = self.record.n_felt(self.now);
        let n_gone = self.record.felt.iter().filter(|felt| felt.gone.is_some_and(|gone| gone <= self.now)).count();
        let bucket = (off / 60.0) as u32;
        let stamp = format!(
            "{n_felt} {n_gone} {n_deeds} {bucket} {:?} {} {:p}",
            self.picked,
            self.is_tall,
            Rc::as_ptr(self.deeds)
        );
        let marks = {
            let (record, deeds, on_pick) = (self.record.clone(), self.deeds.clone(), on_pick.clone());
            let (rows, changed, picked, now, is_wide) = (self.rows, self.changed, self.picked, self.now, self.is_wide);
            let sight = (f64::from(bucket) * 60.0 - 90.0, f64::from(bucket) * 60.0 + paper.width + 90.0);
            Callback::from(move |()| {
                let inside = |at: Tick| (sight.0..sight.1).contains(&paper.x(at));
                html! {
                    <g>
                        { for signs(&deeds[..n_deeds], &paper, rows.len(), changed, &inside) }
                        { marks(&record, now, &paper, is_wide, picked, &inside, &on_pick) }
                    </g>
                }
            })
        };
        let second = 10.0 * paper.per_ms * self.haste as f64;
        let grid = format!("M0 0V{}M0 0H{}", n(paper.row), n(second));
        let shift = -(off % second);
        let row = |(at, name): (usize, &&'static str)| {
            let y = paper.row * (at as f64 + 0.5) + 8.0;
            // The narrow layout shows only the client's name.
            let name = if self.is_tall { name.split(' ').next().unwrap_or(name) } else { name };
            html! { <text key={at} class="label" x={if self.is_tall { "10" } else { "20" }} y={n(y)}>{ name }</text> }
        };
        html! {
            <svg class="paper" viewBox={format!("0 0 {} {}", n(paper.width), n(height))} role="group"
                aria-label="What people felt, in the order of time. Each mark leads back to its moment.">
                <defs>
                    <pattern id="chart" width={n(second)} height={n(paper.row)} x={n(paper.left + shift)} y="3"
                        patternUnits="userSpaceOnUse">
                        <path d={grid} />
                    </pattern>
                </defs>
                <rect class="chart" x={n(paper.left)} width={n(paper.width)} height={n(height)} fill="url(#chart)" />
                <g transform={format!("translate({} 0)", n(-off))}>
                    <g class="bands">{ for self.record.bands.iter().enumerate().filter_map(|(key, band)| {
                        band_of(key, band, self.now, &paper, off)
                    }) }</g>
                    <Still {stamp} view={marks} late={LATE} />
                </g>
                <path class={if self.is_past { "pen past" } else { "pen" }} d={format!("M{} 0V{}", n(pen), n(height))} />
                <rect class="label-back" width={n(paper.left)} height={n(height)} />
                <path class="edge" d={format!("M{} 0V{}", n(paper.left), n(height))} />
                { for self.rows.iter().enumerate().map(row) }
            </svg>
        }
    }
}

/// Renders a band. An ongoing band grows with the run.
fn band_of(key: usize, band: &Band, now: Tick, paper: &Paper, off: f64) -> Option<Html> {
    if band.from > now {
        return None;
    }
    let (from, to) = (paper.x(band.from), paper.x(band.to.unwrap_or(now).min(now)));
    if to < off {
        return None;
    }
    let width = (to - from).max(1.0);
    let y = paper.row * f64::from(band.row) + 8.0;
    let has_room = width > band.text.chars().count() as f64 * 7.6 + 10.0;
    let text_x = from.max(off + paper.left) + 7.0;
    Some(html! {
        <g {key} class={if band.is_fault { "band fault" } else { "band" }}>
            <rect x={n(from)} y={n(y)} width={n(width)} height={n(paper.row - 10.0)} />
            <text x={n(text_x)} y={n(y + paper.row / 2.0)}>
                { if has_room { band.text.clone() } else { String::new() } }
            </text>
        </g>
    })
}

/// Renders the user actions. The newest icon is placed exactly at its time and older ones shift left to avoid overlap.
/// Each action keeps its vertical line.
fn signs(
    deeds: &[Deed],
    paper: &Paper,
    n_rows: usize,
    changed: fn(&str, &str) -> (String, String),
    inside: &dyn Fn(Tick) -> bool,
) -> Vec<Html> {
    let mut free = f64::INFINITY;
    let mut all = Vec::new();
    for (key, deed) in deeds.iter().enumerate().rev().filter(|(_, deed)| inside(deed.at)) {
        let x = paper.x(deed.at);
        let text = match &deed.what {
            What::Set(setting, value) => changed(setting, value).1,
            What::Step(_) => String::new(),
        };
        let width = if text.is_empty() { 20.0 } else { text.chars().count() as f64 * 7.4 + 6.0 };
        let place = x.min(free - width);
        let fits = x - place < 42.0;
        if fits {
            free = place;
        }
        let y = paper.row * (n_rows as f64 - 0.5) + 4.0;
        let sign = match &deed.what {
            What::Step(action) => html! { <path class="icon" transform="scale(.82)" d={icon(action)} /> },
            What::Set(..) => html! { <text x="-3" y="5">{ text }</text> },
        };
        let title = match &deed.what {
            What::Step(action) => deed_sentence(action),
            What::Set(setting, value) => changed(setting, value).0,
        };
        let class = if matches!(deed.what, What::Set(..)) { "deed rule" } else { "deed" };
        all.push(html! {
            <g key={format!("deed-{key}")} {class}>
                <path d={format!("M{} 2V{}", n(x), n(paper.row * (n_rows as f64 - 1.0) + 4.0))} />
                if fits {
                    <g transform={format!("translate({} {})", n(place), n(y))}>{ sign }</g>
                } else {
                    <g></g>
                }
                <title>{ title }</title>
            </g>
        });
    }
    all
}

/// Returns the SVG path of an action's icon, centred on the origin.
pub fn icon(action: &Action) -> &'static str {
    match action {
        Action::Crash(_) => "M2-9-4 1H3L-2 9",
        Action::Restart(_) => "M-4-5.5A7 7 0 1 0 4-5.5M0-9V-1",
        Action::Partition(_) => {
            "M-5-8 4 4M5-8-4 4M-8.1 6a2.6 2.6 0 1 0 5.2 0a2.6 2.6 0 1 0-5.2 0M2.9 6a2.6 2.6 0 1 0 5.2 0a2.6 2.6 0 1 0-5.2 0"
        }
        Action::Heal(_) => "M-9 0H-3M3 0H9M-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0",
        _ => "M-8 0a8 8 0 1 0 16 0a8 8 0 1 0-16 0M0-4.5V0L3 2",
    }
}

/// Renders a mark for each visible client result.
fn marks(
    record: &Rc<Record>,
    now: Tick,
    paper: &Paper,
    is_wide: bool,
    picked: Option<usize>,
    inside: &dyn Fn(Tick) -> bool,
    on_pick: &Callback<usize>,
) -> Html {
    let shown: Vec<usize> = (0..record.n_felt(now)).filter(|at| inside(record.felt[*at].heard)).collect();
    let active = picked.filter(|at| shown.contains(at)).or(shown.last().copied());
    let onkeydown = {
        let (record, on_pick) = (record.clone(), on_pick.clone());
        Callback::from(move |event: KeyboardEvent| on_key(&event, &record, now, &on_pick))
    };
    let mark = |at: &usize| mark(*at, &record.felt[*at], now, paper, is_wide, (active, picked), on_pick);
    html! { <g class="marks" {onkeydown}>{ for shown.iter().map(mark) }</g> }
}

fn mark(
    at: usize,
    felt: &Felt,
    now: Tick,
    paper: &Paper,
    is_wide: bool,
    (active, picked): (Option<usize>, Option<usize>),
    on_pick: &Callback<usize>,
) -> Html {
    let size = paper.mark;
    let values: Vec<i64> = felt.values.iter().copied().flatten().collect();
    let width = match (felt.wait, is_wide, values.len()) {
        (Some(wait), ..) => (wait.0 as f64 / 1_000.0 * paper.per_ms).max(size),
        (_, true, _) => 38.0,
        (.., 2) => 34.0,
        _ => size,
    };
    let x =
        if felt.wait.is_some() { paper.x(felt.asked) + width / 2.0 } else { paper.x(felt.heard) - width / 2.0 - 1.0 };
    let y = paper.row * (f64::from(felt.row) + 0.5) + 3.0;
    let is_gone = felt.gone.is_some_and(|gone| gone <= now);
    let kind = match felt.feeling {
        _ if is_gone => "wrong gone",
        Feeling::Wronged => "wrong",
        Feeling::Nothing => "none",
        Feeling::Fine => "fine",
    };
    let onclick = on_pick.reform(move |_: MouseEvent| at);
    let half = n(-size / 2.0);
    let inside = match (felt.feeling, &values[..]) {
        (Feeling::Nothing, []) => html! { <path d="M-5-5 5 5M5-5-5 5" /> },
        (_, [first, second]) => html! {
            <>
                <path class="half" d={format!("M0 {half}V{}", n(size / 2.0))} />
                <text class="two" x="-8.5" y="4.5">{ *first }</text><text class="two" x="8.5" y="4.5">{ *second }</text>
            </>
        },
        (_, [only, ..]) => html! { <text y="5">{ *only }</text> },
        (Feeling::Wronged, []) => html! { <text y="5">{ "dead?" }</text> },
        (_, []) => html! { <g></g> },
    };
    let tear = format!("M{} 8-4 2 2-1 {}-9", n(-size / 2.0 - 2.0), n(size / 2.0 + 2.0));
    html! {
        <g key={format!("mark-{at}")} class={classes!("mark", kind, (picked == Some(at)).then_some("picked"))} role="button"
            data-mark={at.to_string()} tabindex={if active == Some(at) { "0" } else { "-1" }}
            aria-label={format!("{}. Go back to this moment.", felt.caption)} {onclick}
            transform={format!("translate({} {})", n(x), n(y))}>
            <rect class="reach" x={n(-width / 2.0 - 4.0)} y={n(-paper.row / 2.0)}
                width={n(width + 8.0)} height={n(paper.row)} />
            <rect class="face" x={n(-width / 2.0)} y={half} width={n(width)} height={n(size)} rx="2" />
            { inside }
            <path class="tear" d={if is_gone { tear } else { String::new() }} />
            <path class="away" d={if felt.has_refusal && felt.feeling != Feeling::Nothing { "M16-14 24-6M24-14 16-6" } else { "" }} />
        </g>
    }
}

/// Handles keys: arrows move focus between marks, and Enter or Space rewinds to the focused one.
fn on_key(event: &KeyboardEvent, record: &Record, now: Tick, on_pick: &Callback<usize>) {
    let pressed = || {
        let mark = event.target_dyn_into::<Element>()?.closest("[data-mark]").ok()??;
        mark.get_attribute("data-mark")?.parse::<usize>().ok()
    };
    let Some(here) = pressed().filter(|at| *at < record.felt.len()) else { return };
    let row = record.felt[here].row;
    let mut same = (0..record.n_felt(now)).filter(|at| record.felt[*at].row == row);
    let heard = record.felt[here].heard;
    let beside = |row: Option<u8>| {
        let all = (0..record.n_felt(now)).filter(|at| Some(record.felt[*at].row) == row);
        all.min_by_key(|at| record.felt[*at].heard.0.abs_diff(heard.0))
    };
    let next = match event.key().as_str() {
        "Enter" | " " => {
            event.prevent_default();
            return on_pick.emit(here);
        }
        "ArrowLeft" => same.take_while(|at| *at < here).last(),
        "ArrowRight" => same.find(|at| *at > here),
        "ArrowUp" => beside(row.checked_sub(1)),
        "ArrowDown" => beside(Some(row + 1)),
        _ => return,
    };
    event.prevent_default();
    if let Some(next) = next {
        browser::reach(&format!(".living [data-mark='{next}']"));
    }
}
