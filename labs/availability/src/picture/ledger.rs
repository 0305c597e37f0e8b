//! The ledger under the diagram: each stage's formula, its factor in the product, and its share of the downtime.

use faultline_platform::digits::as_fraction;
use faultline_viz::shapes::{Rect, centred_rect, coord, path, rounded_rect};
use yew::prelude::*;

use super::draw::{term, words};
use super::layout::{Column, Layout};
use super::metrics::Width;
use super::text_fit::{FONT_MIN, first_to_fit, size_to_fit, width_of};
use crate::run::stages::{Stage, Stages};
use crate::run::working::digits;
use crate::settings::AvailabilityConfig;
use crate::strings::{self, figures};

/// The left margin of the headings.
const INSET: f64 = 12.0;

/// How much the ledger shows. It keeps its room in any case, so that an answer moves nothing.
#[derive(Debug, Clone, PartialEq)]
pub enum Reveal {
    Nothing,
    /// A line in place of the figures.
    Only(String),
    /// The downtimes, without the arithmetic.
    Downtime,
    Everything,
}

/// The middle of each row below the ledger's top, with its font size or its height.
struct Rows {
    formula: (f64, f64),
    factor: (f64, f64),
    bar: (f64, f64),
    downtime: (f64, f64),
}

/// Returns the ledger's height. A narrow one has no formulas, and its product on one line.
pub fn height(width: Width) -> f64 {
    width.pick(98.0, 76.0, 60.0)
}

pub fn ledger(layout: &Layout, config: &AvailabilityConfig, stages: Option<&Stages>, reveal: &Reveal) -> Html {
    let Layout { size: (width, bottom), ledger_top: top, .. } = *layout;
    let content = match (reveal, stages) {
        (Reveal::Only(line), _) => one_line(layout, top + height(layout.metrics.width) / 2.0, [line.clone()]),
        (Reveal::Nothing, _) | (_, None) => return html! { <g class="ledger"></g> },
        (_, Some(stages)) => Ledger::new(layout, config, stages).view(*reveal == Reveal::Everything),
    };

    html! {
        <g class="ledger">
            { rounded_rect("band", (0.0, top), (width, bottom - top), 0) }
            { path("divide", format!("M0 {}H{}", coord(top), coord(width))) }
            { content }
        </g>
    }
}

/// Writes the first line that fits across the ledger. What follows its last equals sign is the result.
fn one_line(layout: &Layout, y: f64, lines: impl IntoIterator<Item = String>) -> Html {
    let largest = layout.metrics.width.pick(26.0, 20.0, 18.0);
    let (line, size) = first_to_fit(lines, layout.size.0 - 2.0 * INSET, largest).unwrap_or_default();
    let (working, result) = line.split_at(line.rfind(['=', '≈']).unwrap_or(line.len()));

    let (base, rest) = working.split_once("^(").unwrap_or((working, ""));
    let (exponent, rest) = rest.split_once(')').unwrap_or_default();
    html! {
        <>
            { " " }
            <text x={coord(layout.size.0 / 2.0)} y={coord(y + size * 0.35)} font-size={coord(size)}>
                { base }<tspan baseline-shift="super" font-size={coord((size * 0.7).max(FONT_MIN))}>{ exponent }</tspan>
                { rest }<tspan class="own">{ result }</tspan>
            </text>
        </>
    }
}

struct Ledger<'a> {
    layout: &'a Layout,
    config: &'a AvailabilityConfig,
    stages: &'a Stages,
    rows: Rows,
}

impl<'a> Ledger<'a> {
    fn new(layout: &'a Layout, config: &'a AvailabilityConfig, stages: &'a Stages) -> Ledger<'a> {
        let row = |wide, medium, narrow| {
            let (y, size): (f64, f64) = layout.metrics.width.pick(wide, medium, narrow);
            (layout.ledger_top + y, size)
        };
        let rows = Rows {
            formula: row((15.0, 16.0), (11.0, 13.0), (0.0, 0.0)),
            factor: row((39.0, 25.0), (30.0, 19.0), (15.0, 17.0)),
            bar: row((62.0, 8.0), (47.0, 6.0), (32.0, 5.0)),
            downtime: row((82.0, 15.0), (63.0, 13.0), (47.0, FONT_MIN)),
        };
        Ledger { layout, config, stages, rows }
    }

    fn columns(&self) -> impl Iterator<Item = (&Column, &Stage)> + Clone {
        self.layout.columns.iter().zip(&self.stages.all)
    }

    fn view(&self, has_arithmetic: bool) -> Html {
        let is_product = self.stages.all.len() > 1 && self.stages.shared.is_none();
        let has_bars = is_product && self.config.mission.is_none();
        let middle = self.layout.ledger_top + height(self.layout.metrics.width) / 2.0;

        let arithmetic = match self.layout.metrics.width {
            _ if !has_arithmetic => Html::default(),
            Width::Wide | Width::Medium if is_product => self.product(),
            _ => one_line(self.layout, if has_bars { self.rows.factor.0 } else { middle }, self.lines(is_product)),
        };
        html! { <><g>{ arithmetic }</g><g>{ for has_bars.then(|| self.shares()) }</g></> }
    }

    /// Returns the ways to write the system's figure on one line, the fullest first.
    fn lines(&self, is_product: bool) -> Vec<String> {
        let Stages { system, all, shared } = self.stages;
        let symbol = strings::symbol(self.config).to_owned();
        let mut sides = match (shared, &all[..]) {
            (Some(name), _) => {
                vec![format!("“{}” is shared, so no product applies: {symbol}", strings::component_label(name))]
            }
            (None, [only]) => only.formula.iter().cloned().collect(),
            _ => Vec::new(),
        };
        if is_product {
            sides.push(all.iter().map(|stage| digits(self.config)(stage.value)).collect::<Vec<_>>().join(" × "));
        }
        sides.push(symbol);

        let result = figures::equals(self.config, *system);
        sides.into_iter().map(|side| format!("{side} {result}")).collect()
    }

    /// Writes each stage's factor in its column, so that the row reads as the product.
    fn product(&self) -> Html {
        let (y, largest) = self.rows.factor;
        let room = |column: &Column| column.to - column.from - 16.0;
        let factor = |column: &Column, stage: &Stage| {
            let rounded = as_fraction(&stage.value.percent());
            let mut forms = vec![digits(self.config)(stage.value), rounded];
            forms.extend((stage.value.down < 1e-3).then(|| "≈ 1".to_owned()));
            first_to_fit(forms, room(column), largest).unwrap_or_else(|| ("…".to_owned(), largest))
        };
        let factors: Vec<(String, f64)> = self.columns().map(|(column, stage)| factor(column, stage)).collect();
        let size = factors.iter().map(|(_, size)| *size).fold(largest, f64::min);

        let cell = |(nth, (column, (factor, _))): (usize, (&Column, (String, f64)))| {
            let x = f64::midpoint(column.from, column.to);
            html! {
                <g>
                    { for (nth > 0).then(|| words("soft", (column.from, y), size, "×")) }
                    { words("", (x, y), size, factor) }
                </g>
            }
        };

        html! {
            <>
                <g>{ for self.columns().filter_map(|(column, stage)| self.formula(column, stage)) }</g>
                { term("series", words("soft start", (INSET, y), self.rows.downtime.1, "In series")) }
                <g>{ for self.layout.columns.iter().zip(factors).enumerate().map(cell) }</g>
                { self.total() }
            </>
        }
    }

    fn formula(&self, column: &Column, stage: &Stage) -> Option<Html> {
        let (y, largest) = self.rows.formula;
        let formula = stage.formula.clone().filter(|formula| !formula.contains('^'))?;
        let size = size_to_fit(&formula, column.to - column.from - 6.0, largest)?;
        Some(words("soft", (f64::midpoint(column.from, column.to), y), size, formula))
    }

    fn total(&self) -> Html {
        let (y, largest) = self.rows.factor;
        let x = self.layout.ends().1 - 4.0;
        let forms = [figures::equals(self.config, self.stages.system), "≈ 1".to_owned()];
        let (total, size) = first_to_fit(forms, self.layout.size.0 - x - 10.0, largest).unwrap_or_default();
        words("own start", (x, y), size, total)
    }

    /// Draws each stage's share of the downtime.
    fn shares(&self) -> Html {
        let weakest = self.stages.weakest();
        let total: f64 = self.stages.all.iter().map(|stage| stage.value.down).sum();
        let narrowest = self.layout.columns.iter().map(|column| column.to - column.from).fold(f64::MAX, f64::min);
        let track = (narrowest - 14.0).min(190.0);

        let share = |(column, stage): (&Column, &Stage)| {
            let x = f64::midpoint(column.from, column.to);
            html! { <g>{ self.bar(x, track, stage, total) }{ self.downtime(x, track, stage, weakest.contains(&stage)) }</g> }
        };
        html! { <>{ self.heading() }<g>{ for self.columns().map(share) }</g></> }
    }

    fn heading(&self) -> Html {
        let Rows { bar: (upper, _), downtime: (lower, size), .. } = self.rows;
        let inset = self.layout.metrics.width.pick(INSET, INSET, 6.0);
        let room = self.layout.ends().0 - inset;

        let first = if width_of("Downtime", size) < room { "Downtime" } else { "Down" };
        let period =
            Some(figures::period(self.config)).filter(|period| width_of(period, size) < room).unwrap_or("30 d");
        let lines =
            [(upper + 1.0, first), (lower, period)].map(|(y, line)| words("soft start", (inset, y), size, line));
        term("downtime", lines.into_iter().collect())
    }

    /// Draws a stage's bar. The part that is due to its common cause is an outline.
    fn bar(&self, x: f64, track: f64, stage: &Stage, total: f64) -> Html {
        let (y, height) = self.rows.bar;
        let length = |down: f64| if total > 0.0 { track * down / total } else { 0.0 };
        let corner = (x - track / 2.0, y - height / 2.0);
        let own = length(stage.value.down - stage.common);

        html! {
            <>
                { rounded_rect("track", corner, (track, height), 2) }
                { rounded_rect("own-part", corner, (own, height), 1) }
                { rounded_rect("common-part", (corner.0 + own, corner.1), (length(stage.common), height), 1) }
            </>
        }
    }

    fn downtime(&self, x: f64, track: f64, stage: &Stage, is_weakest: bool) -> Html {
        let (y, size) = self.rows.downtime;
        let downtime = figures::rounded_downtime(self.config, stage.value.down);
        if !is_weakest {
            return html! { <g>{ words("", (x, y), size, downtime) }</g> };
        }

        let named = format!("{downtime} · weakest");
        let text = if width_of(&named, size) <= track { named } else { downtime };
        let place = Rect::new((x, y), (width_of(&text, size) + 10.0, size + 5.0));
        html! { <g class="weakest">{ centred_rect("", place, 4.0) }{ words("", (x, y), size, text) }</g> }
    }
}
