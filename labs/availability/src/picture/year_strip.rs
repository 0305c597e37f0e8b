//! The history strip under the picture: one simulated year, with a row for each component and one for the system.

use faultline_lab_kit::controls::lockable::Lockable;
use faultline_model::reliability::block_diagram::{Diagram, Name};
use faultline_model::reliability::outages::{OutageTimeline, Simulation};
use faultline_model::statistics::probability::Probability;
use faultline_model::units::tick::Tick;
use faultline_platform::content::ViewOption;
use faultline_platform::format::pluralise;
use faultline_platform::local_date::MONTHS;
use faultline_ui::term::with_terms;
use faultline_ui::widgets::{dynamic_text, hint};
use faultline_viz::shapes::{path, spaced_text};
use yew::prelude::*;

use super::nines_scale::story_scale;
use super::year_playback::YearPlayer;
use crate::run::AvailabilityRun;
use crate::settings::AvailabilityConfig;
use crate::strings;
use crate::view::context::EditorContext;

/// Further components appear only in the "This run" tab.
const ROWS_MAX: usize = 8;
const HEADER: i32 = 20;
const BAR_WIDTH_MIN: i32 = 2;

/// Renders the strip. While the year is being played, it shows the part up to `playing_at`.
pub fn year_strip(context: &EditorContext, run: &AvailabilityRun, playing_at: Option<Tick>) -> Html {
    let chart = if context.session.mode().has_view(ViewOption::Nines) {
        story_scale(run, context.is_narrow)
    } else {
        match &run.first_year {
            Ok(year) => year_chart(context, year, playing_at),
            Err(error) => hint(strings::refusal(&error.to_string())),
        }
    };
    html! { <div class="year year-chart">{ chart }</div> }
}

/// Returns what the year's words call the whole system. Only the story's is a shop.
pub fn year_subject(context: &EditorContext) -> &'static str {
    if context.session.mode().has_view(ViewOption::PlayYear) { "the shop" } else { strings::THE_SYSTEM }
}

fn year_chart(context: &EditorContext, year: &Simulation, playing_at: Option<Tick>) -> Html {
    let mode = context.session.mode();
    let mut rows = rows(&context.session.config.diagram, year);
    rows.push(YearRow { name: year_subject(context).to_owned(), lanes: vec![&year.system] });

    let until = if mode.is_asking() { Some(Tick::ZERO) } else { playing_at };
    let label = if until.is_none() { strings::year_label(year) } else { strings::YEAR.to_owned() };
    chart(&rows, label, until, context.is_narrow)
}

/// Renders this year's outages, and the button that simulates another year or skips the one that is playing.
pub fn year_clock(context: &EditorContext, run: &AvailabilityRun, player: &YearPlayer) -> Html {
    let tally =
        year_tally(run.first_year.as_ref().ok().map(|year| &year.system)) + &repair_note(&context.session.config);

    let playhead = player.playhead.clone();
    let (name, onclick) = if playhead.is_playing {
        ("Skip to the year’s end", Callback::from(move |_| playhead.seek(playhead.end)))
    } else {
        ("Simulate another year", player.on_next_year.reform(|_| ()))
    };

    html! {
        <Lockable setting="seed">
            <div class="year year-clock">
                <button type="button" class="flat" {onclick}>{ dynamic_text(name) }</button>
                <p class="if-roomy">{ with_terms(&tally) }</p>
            </div>
        </Lockable>
    }
}

/// Counts the system's outages in the simulated year, unless they are hidden.
fn year_tally(system: Option<&OutageTimeline>) -> String {
    let Some(system) = system else {
        return "One simulated year".to_owned();
    };
    if system.n_outages == 0 {
        return "One simulated year: no outages".to_owned();
    }
    let outages = pluralise(system.n_outages as usize, "outage").replace(' ', "\u{a0}");
    let omitted = if system.n_omitted() > 0 { ", too many to draw" } else { "" };
    format!("One simulated year: [{outages}](term:downtime){omitted}")
}

/// Gives the time to repair, on which the number of outages depends, if all components share the default one.
fn repair_note(config: &AvailabilityConfig) -> String {
    // A component that is never up is never repaired either.
    let ignores_default = |name: &Name| {
        config.own_mttr(name).is_some()
            || config.diagram.spec(name).is_some_and(|spec| Probability::from_spec(spec).up == 0.0)
    };
    if config.diagram.names().iter().any(ignores_default) {
        String::new()
    } else {
        format!(" (MTTR\u{a0}{})", config.mttr)
    }
}

struct YearRow<'a> {
    name: String,
    /// The outages of each of its lanes.
    lanes: Vec<&'a OutageTimeline>,
}

/// Returns a row for each instance or, if those are too many, one for all replicas of each component.
fn rows<'a>(diagram: &Diagram, year: &'a Simulation) -> Vec<YearRow<'a>> {
    if year.instances.len() <= ROWS_MAX {
        let row = |instance: &'a OutageTimeline| YearRow {
            name: strings::instance_label(&instance.id),
            lanes: vec![instance],
        };
        return year.instances.iter().map(row).collect();
    }

    let instances = diagram.instances();
    let rows = diagram.names().into_iter().take(ROWS_MAX).map(|name| {
        let replicas = instances.iter().zip(&year.instances).filter(|(instance, _)| instance.name == name);
        YearRow { name: strings::component_label(&name), lanes: replicas.map(|(_, timeline)| timeline).collect() }
    });
    rows.collect()
}

/// Draws the rows, of which the last is the system's.
fn chart(rows: &[YearRow], label: String, playing_at: Option<Tick>, is_narrow: bool) -> Html {
    let mut chart = YearChart::new(rows.len(), playing_at.unwrap_or(Tick::YEAR), is_narrow);
    for (nth, row) in rows.iter().enumerate() {
        let top = HEADER + chart.row_height * nth as i32;
        let is_system = nth + 1 == rows.len();
        chart.add_labels(row, top);
        chart.add_outages(row, top, is_system);
    }
    chart.add_months(is_narrow);

    let today = playing_at.map(|at| format!("M{} 0V{}", chart.x(at), chart.height)).unwrap_or_default();
    let layers = [
        path("grid", chart.grid),
        path("component", chart.component_outages),
        path("system", chart.system_outages),
        path("omitted", chart.omitted),
    ];
    html! {
        <svg role="img" aria-label={label} viewBox={format!("0 0 {} {}", chart.width, chart.height)}>
            { for layers }
            { path("today", today) }
            <g>{ for chart.labels }</g>
        </svg>
    }
}

/// The sizes of the chart, and the path data and labels that have been drawn so far.
#[derive(Default)]
struct YearChart {
    width: i32,
    height: i32,
    names_width: i32,
    row_height: i32,
    font_size: i32,
    /// Outages that begin at this time or later are not drawn.
    until: Tick,
    grid: String,
    component_outages: String,
    system_outages: String,
    /// The stretches with more outages than the model stores.
    omitted: String,
    labels: Vec<Html>,
}

impl YearChart {
    fn new(n_rows: usize, until: Tick, is_narrow: bool) -> YearChart {
        let row_height = match (is_narrow, n_rows > 3) {
            (true, true) => 15,
            (false, false) => 25,
            _ => 19,
        };
        let height = HEADER + row_height * n_rows as i32;
        let names_width = if is_narrow { 88 } else { 112 };

        YearChart {
            width: if is_narrow { 390 } else { 856 },
            height,
            names_width,
            row_height,
            font_size: if is_narrow { 13 } else { 15 },
            until,
            grid: format!("M{names_width} 0V{height}"),
            ..YearChart::default()
        }
    }

    fn year_width(&self) -> i32 {
        self.width - self.names_width - 16
    }

    fn x(&self, at: Tick) -> i32 {
        self.names_width + 6 + (at.0 / (Tick::YEAR.0 / self.year_width() as u64)) as i32
    }

    /// Adds a row's upper line and name, and the number of its outages if they are too many to draw.
    fn add_labels(&mut self, row: &YearRow, top: i32) {
        let size = self.font_size;
        let baseline = top + (self.row_height + size - 5) / 2;
        self.grid += &format!("M0 {top}H{}", self.width);
        self.labels.push(spaced_text("", (size - 5, baseline), size, strings::shorten(&row.name, 13)));

        if let [only] = row.lanes[..]
            && self.until == Tick::YEAR
            && only.n_omitted() > 0
        {
            let count = strings::too_many_to_draw(only);
            self.labels.push(spaced_text("count", (self.names_width + 12, baseline), size, count));
        }
    }

    fn add_outages(&mut self, row: &YearRow, top: i32, is_system: bool) {
        let until = self.until;
        let n_lanes = row.lanes.len() as i32;
        let inner_height = self.row_height - 4;

        for (lane, timeline) in (0..).zip(&row.lanes) {
            let y = top + 2 + inner_height * lane / n_lanes;
            let height = (inner_height / n_lanes).max(1);
            if timeline.n_omitted() == 0 {
                for (from, to) in timeline.down.iter().filter(|(from, _)| *from < until) {
                    let bar = self.bar(*from, *to, y, height);
                    let layer = if is_system { &mut self.system_outages } else { &mut self.component_outages };
                    layer.push_str(&bar);
                }
            } else if until > Tick::ZERO {
                // Thousands of short outages would merge into what looks like one long one.
                let bar = self.bar(Tick::ZERO, until, y, height);
                self.omitted.push_str(&bar);
            }
        }
    }

    /// Returns the path data of a bar between two times of the year.
    fn bar(&self, from: Tick, to: Tick, y: i32, height: i32) -> String {
        let left = self.x(from);
        let right = self.x(to).max(left + BAR_WIDTH_MIN);
        format!("M{left} {y}H{right}v{height}H{left}z")
    }

    fn add_months(&mut self, is_narrow: bool) {
        for (nth, month) in (0..).zip(MONTHS) {
            let name = if is_narrow { &month[..1] } else { month };
            let x = self.x(Tick::ZERO) + self.year_width() * nth / 12;
            self.labels.push(spaced_text("", (x, 15), self.font_size, name.to_owned()));
        }
    }
}
