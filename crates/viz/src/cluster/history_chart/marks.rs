//! The history chart's mark for each client result, and its keyboard handling.

use std::ops::Range;
use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_platform::browser;
use faultline_ui::memo::{Identity, memo};
use web_sys::Element;
use yew::prelude::*;

use super::{ChartGeometry, SHIFT_MAX};
use crate::cluster::view_model::{ClientResult, OpStatus, RunViewModel};
use crate::shapes::{coord, translate};

/// The numbers that fit a mark.
const NUMBERS: std::ops::RangeInclusive<i64> = -99..=9_999;
/// The widths of a mark with two values, and of one with an amount of money.
pub const TWO_VALUES_WIDTH: f64 = 34.0;
const MONEY_WIDTH: f64 = 38.0;
/// The least width of a mark that spans a wait, if the next request leaves it no room.
const SQUEEZED_WIDTH: f64 = 8.0;

/// The marks of the results up to `now`.
#[derive(Clone)]
pub struct Marks {
    pub model: Rc<RunViewModel>,
    pub now: Tick,
    pub geometry: ChartGeometry,
    pub is_wide: bool,
    pub selected: Option<usize>,
    pub on_select: Callback<usize>,
    pub asks_why: bool,
}

/// A mark's horizontal extent.
#[derive(Clone, Copy, PartialEq)]
struct Span {
    centre: f64,
    width: f64,
}

/// What can change about a mark while its result stays the same.
#[derive(Clone, Copy, PartialEq)]
struct MarkState {
    span: Span,
    is_lost: bool,
    is_tab_stop: bool,
    is_selected: bool,
}

impl Marks {
    /// Renders the marks of the results whose x coordinate is in `range`.
    pub fn view(&self, range: &Range<f64>) -> Html {
        let results = &self.model.results;
        let is_visible = |index: &usize| range.contains(&self.geometry.x(results[*index].returned));
        let visible: Vec<usize> = (0..self.model.n_results(self.now)).filter(is_visible).collect();

        // The tab stop stays with the focus. If it followed the newest mark, Tab could never leave a playing run's
        // chart.
        let tab_stop = [focused_mark(), self.selected].into_iter().flatten().find(|index| visible.contains(index));
        let tab_stop = tab_stop.or(visible.last().copied());

        // The x coordinate from which each row is free. An early mark would be cut off by the row's label.
        let mut free_from_by_row = [self.geometry.left + 1.0; 256];
        let marks = visible.iter().enumerate().map(|(nth, &index)| {
            let result = &results[index];
            let mut later = visible[nth + 1..].iter().map(|later| &results[*later]);
            let next_in_row = later.find(|later| later.row == result.row);
            let free_from = &mut free_from_by_row[usize::from(result.row)];
            let span = self.span(result, next_in_row, *free_from);
            *free_from = span.centre + span.width / 2.0 + 1.0;

            let state = MarkState {
                span,
                is_lost: result.is_lost(self.now),
                is_tab_stop: tab_stop == Some(index),
                is_selected: self.selected == Some(index),
            };
            self.memoised_mark(index, state)
        });

        html! { <g class="marks" onkeydown={self.key_handler()}>{ for marks }</g> }
    }

    /// Places a result's mark. A mark that spans a wait ends before `next`, the following result in its row. Any other
    /// moves right if it would start before `free_from`.
    fn span(&self, result: &ClientResult, next: Option<&ClientResult>, free_from: f64) -> Span {
        let geometry = &self.geometry;
        if let Some(wait) = result.wait {
            let left = geometry.x(result.invoked);
            let room = next.map_or(f64::INFINITY, |next| geometry.x(next.invoked) - left - 2.0);
            let width = geometry.length(wait).max(geometry.mark_size).min(room.max(SQUEEZED_WIDTH));
            return Span { centre: left + width / 2.0, width };
        }

        let width = if self.is_wide {
            MONEY_WIDTH
        } else if result.values.iter().all(Option::is_some) {
            TWO_VALUES_WIDTH
        } else {
            geometry.mark_size
        };
        let returned_x = geometry.x(result.returned);
        let left = (returned_x - width - 1.0).max(free_from.min(returned_x + SHIFT_MAX));
        Span { centre: left + width / 2.0, width }
    }

    fn memoised_mark(&self, index: usize, state: MarkState) -> Html {
        let inputs = (Identity::of(&self.model), state, self.geometry, self.asks_why);
        let marks = self.clone();
        let view = memo(inputs, move |_| marks.mark(index, state));
        html! { <key={index}>{ view }</> }
    }

    fn mark(&self, index: usize, state: MarkState) -> Html {
        let Marks { now, geometry, .. } = *self;
        let result = &self.model.results[index];
        let Span { centre, width } = state.span;
        let y = geometry.row_middle(result.row.into());

        let class = classes!("mark", mark_class(result, now), state.is_selected.then_some("picked"));
        let offer = if self.asks_why && result.origin.is_some() { "Why?" } else { "Replay this moment." };
        let onclick = self.on_select.reform(move |_: MouseEvent| index);

        html! {
            <g {class} role="button" data-mark={index.to_string()} tabindex={if state.is_tab_stop { "0" } else { "-1" }}
                aria-label={format!("{}. {offer}", result.caption_at(now))} {onclick}
                transform={translate((centre, y))}>
                <rect class="reach" x={coord(-width / 2.0 - 4.0)} y={coord(-geometry.row_height / 2.0)}
                    width={coord(width + 8.0)} height={coord(geometry.row_height)} />
                { face(result, width, now, &geometry) }
            </g>
        }
    }

    fn key_handler(&self) -> Callback<KeyboardEvent> {
        let model = self.model.clone();
        let now = self.now;
        let on_select = self.on_select.clone();
        Callback::from(move |event: KeyboardEvent| on_key(&event, &model, now, &on_select))
    }
}

pub fn mark_class(result: &ClientResult, now: Tick) -> &'static str {
    if result.is_lost(now) {
        "wrong gone"
    } else if result.is_anomaly(now) {
        "wrong"
    } else if result.status == OpStatus::Failed {
        "none"
    } else {
        "fine"
    }
}

/// Renders a mark around the origin.
pub fn face(result: &ClientResult, width: f64, now: Tick, geometry: &ChartGeometry) -> Html {
    let size = geometry.mark_size;
    let tear = if result.is_lost(now) {
        format!("M{} 8-4 2 2-1 {}-9", coord(-size / 2.0 - 2.0), coord(size / 2.0 + 2.0))
    } else {
        String::new()
    };
    let is_partly_refused = result.has_refusal && result.status != OpStatus::Failed;

    html! {
        <>
            <rect class="face" x={coord(-width / 2.0)} y={coord(-size / 2.0)} width={coord(width)} height={coord(size)}
                rx="2" />
            { symbol(result, width, size) }
            <path class="tear" d={tear} />
            <path class="away" d={if is_partly_refused { "M16-14 24-6M24-14 16-6" } else { "" }} />
        </>
    }
}

/// Renders what is inside a mark: its values, or else a sign for its status.
fn symbol(result: &ClientResult, width: f64, height: f64) -> Html {
    let values: Vec<i64> = result.values.iter().copied().flatten().filter(|value| NUMBERS.contains(value)).collect();
    match (result.status, &values[..]) {
        (OpStatus::Failed, []) => html! { <path d="M-5-5 5 5M5-5-5 5" /> },
        (_, [first, second]) => html! {
            <>
                <path class="half" d={format!("M0 {}V{}", coord(-height / 2.0), coord(height / 2.0))} />
                <text class="two" x="-8.5" y="4.5">{ *first }</text><text class="two" x="8.5" y="4.5">{ *second }</text>
            </>
        },
        (_, [only, ..]) => html! { <text y="5">{ *only }</text> },
        (OpStatus::Anomaly, []) => html! { <text y="5">{ if width > 2.0 * height { "dead?" } else { "!" } }</text> },
        (_, []) if result.wait.is_none() => html! { <path d="M-5.5 .5-1.5 4.5 6-4.5" /> },
        (_, []) => html! { <g></g> },
    }
}

fn focused_mark() -> Option<usize> {
    browser::document()?.active_element()?.get_attribute("data-mark")?.parse().ok()
}

fn pressed_mark(event: &KeyboardEvent) -> Option<usize> {
    let mark = event.target_dyn_into::<Element>()?.closest("[data-mark]").ok()??;
    mark.get_attribute("data-mark")?.parse().ok()
}

/// Handles keys: arrows move focus between marks, and Enter or Space rewinds to the focused one.
fn on_key(event: &KeyboardEvent, model: &RunViewModel, now: Tick, on_select: &Callback<usize>) {
    let Some(here) = pressed_mark(event) else { return };
    let Some(&ClientResult { row, returned, .. }) = model.results.get(here) else { return };
    let results = &model.results[..model.n_results(now)];
    let mut same_row = (0..results.len()).filter(|index| results[*index].row == row);

    let next = match event.key().as_str() {
        "Enter" | " " => {
            event.prevent_default();
            return on_select.emit(here);
        }
        "ArrowLeft" => same_row.take_while(|index| *index < here).last(),
        "ArrowRight" => same_row.find(|index| *index > here),
        "ArrowUp" => row.checked_sub(1).and_then(|above| nearest_in_row(results, above, returned)),
        "ArrowDown" => nearest_in_row(results, row + 1, returned),
        _ => return,
    };

    event.prevent_default();
    if let Some(next) = next {
        browser::focus_into_view(&format!(".paper [data-mark='{next}']"));
    }
}

fn nearest_in_row(results: &[ClientResult], row: u8, at: Tick) -> Option<usize> {
    let in_row = (0..results.len()).filter(|index| results[*index].row == row);
    in_row.min_by_key(|index| results[*index].returned.0.abs_diff(at.0))
}
