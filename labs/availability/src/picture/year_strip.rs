//! One simulated year: the strip under the picture with its lanes of outages, and the clock that plays it.

use std::rc::Rc;

use faultline_lab_kit::controls::lockable::Lockable;
use faultline_model::reliability::block_diagram::{Block, Name};
use faultline_model::reliability::outages::{OutageTimeline, Simulation};
use faultline_model::statistics::probability::Probability;
use faultline_model::units::tick::Tick;
use faultline_platform::content::ViewOption;
use faultline_platform::format::{pluralise, pluralise_large, two_unit_duration};
use faultline_platform::local_date::MONTHS;
use faultline_ui::icon::{self, icon};
use faultline_ui::memo::{Deferred, Identity, Memo, MemoKey};
use faultline_ui::size_watch::SizeWatch;
use faultline_ui::widgets::{dynamic_text, hint};
use faultline_viz::shapes::{coord, path, rounded_rect, view_box};
use yew::prelude::*;

use super::draw::words;
use super::text_fit::shortened;
use super::year_playback::YearPlayer;
use crate::run::AvailabilityRun;
use crate::run::stages::stage_name;
use crate::settings::AvailabilityConfig;
use crate::strings;
use crate::view::context::EditorContext;

const STRIP_ID: &str = "year-strip";
pub const STRIP_WIDTH: f64 = 820.0;
const HEADER: f64 = 18.0;
const LANE_PITCH: f64 = 17.0;
const LANE_HEIGHT: f64 = 13.0;
const FONT_SIZE: f64 = 13.0;
/// The narrowest bar, which keeps an outage of seconds visible.
const BAR_MIN: f64 = 1.5;

/// A row of the chart, with the outages of everything that it stands for.
pub struct Lane<'a> {
    pub name: String,
    pub timelines: Vec<&'a OutageTimeline>,
}

/// Returns what the year's words call the whole system. Only the story's is a shop.
pub fn year_subject(context: &EditorContext) -> &'static str {
    if context.session.mode().has_view(ViewOption::PlayYear) { "the shop" } else { strings::THE_SYSTEM }
}

/// Renders the strip. While the year is being played, it shows the part up to `playing_at`.
///
/// The strip keeps `width` up to date. A narrow one is drawn anew, because scaling it would shrink its words.
pub fn year_strip(
    context: &EditorContext,
    run: &Rc<AvailabilityRun>,
    playing_at: Option<Tick>,
    width: &UseStateHandle<f64>,
) -> Html {
    let set_width = width.setter();
    let on_resize = Callback::from(move |[room, _]: [f64; 2]| set_width.set(room.clamp(300.0, STRIP_WIDTH).floor()));

    let (context, run, width) = (context.clone(), run.clone(), **width);
    let selection = context.editor.state.selection.clone();
    let memo_key = MemoKey::new((Identity::of(&run), context.session.mode().clone(), selection, playing_at, width));
    let view = Callback::from(move |()| strip_chart(&context, &run, playing_at, width));
    // After an edit, the diagram and its result are painted first.
    let deferred = playing_at.is_none().then_some(Deferred { selector: ".year", is_playing: false });

    html! {
        <div id={STRIP_ID} class="year"><Memo {memo_key} {view} {deferred} /><SizeWatch id={STRIP_ID} {on_resize} /></div>
    }
}

fn strip_chart(context: &EditorContext, run: &AvailabilityRun, playing_at: Option<Tick>, width: f64) -> Html {
    let year = match &run.first_year {
        Ok(year) => year,
        Err(error) => return hint(strings::refusal(&error.to_string())),
    };

    // The story is about the times at which two parts are down together.
    let mode = context.session.mode();
    let has_pair = mode.is_scripted() && year.instances.len() == 2;
    let mut lanes = if has_pair { instance_lanes(year) } else { vec![selection_lane(context, year)] };
    lanes.push(Lane { name: year_subject(context).to_owned(), timelines: vec![&year.system] });
    year_chart(year, &lanes, width, if mode.is_asking() { Some(Tick::ZERO) } else { playing_at })
}

pub fn instance_lanes(year: &Simulation) -> Vec<Lane<'_>> {
    year.instances.iter().map(|it| Lane { name: strings::instance_label(&it.id), timelines: vec![it] }).collect()
}

fn selection_lane<'a>(context: &EditorContext, year: &'a Simulation) -> Lane<'a> {
    let diagram = &context.session.config.diagram;
    let name = match context.selected() {
        Some(Block::Component(name)) => strings::component_label(name),
        Some(group) => format!("any {}", stage_name(group)),
        None => "any component".to_owned(),
    };

    let names = context.selected().unwrap_or(diagram.root()).drawn_components();
    let selected = diagram.instances().into_iter().zip(&year.instances).filter(|(it, _)| names.contains(&it.name));
    Lane { name, timelines: selected.map(|(_, timeline)| timeline).collect() }
}

/// Where the year lies in the chart, and how much of it has passed.
struct Axis {
    left: f64,
    length: f64,
    until: Option<Tick>,
}

impl Axis {
    fn x(&self, at: Tick) -> f64 {
        self.left + self.length * at.0 as f64 / Tick::YEAR.0 as f64
    }

    /// Draws a lane, with the number of its outages if there is room for that.
    fn lane(&self, lane: &Lane, top: f64, [class, noun]: [&'static str; 2], has_count: bool) -> Html {
        let y = top + LANE_HEIGHT / 2.0;
        let (name, size) = shortened(&lane.name, self.left - 14.0, FONT_SIZE);
        let all = lane.timelines.iter().flat_map(|timeline| &timeline.down);
        let shown: Vec<&(Tick, Tick)> = all.filter(|(from, _)| self.until.is_none_or(|until| *from < until)).collect();

        let bar = |(from, to): &&(Tick, Tick)| {
            let width = coord((self.x(*to) - self.x(*from)).max(BAR_MIN));
            format!("M{} {}h{width}v{LANE_HEIGHT}h-{width}z", coord(self.x(*from)), coord(top))
        };
        // Only the first outages are stored, and drawing those would suggest that the rest of the year had none.
        let is_complete = lane.timelines.iter().all(|timeline| timeline.n_omitted() == 0) || self.until.is_some();
        let bars = if is_complete {
            path(class, shown.iter().map(bar).collect())
        } else {
            words("soft start", (self.left + 6.0, y), size, "too many to draw")
        };

        let n_all = lane.timelines.iter().map(|timeline| timeline.n_outages).sum();
        let count = pluralise_large(if is_complete { shown.len() as u64 } else { n_all }, noun);
        let has_count = has_count && self.until != Some(Tick::ZERO);
        html! {
            <g>
                { words("start", (8.0, y), size, name) }
                { rounded_rect("lane", (self.left, top), (self.length, LANE_HEIGHT), 2) }
                <g>{ bars }</g>
                { for has_count.then(|| words("soft start", (self.left + self.length + 8.0, y), FONT_SIZE, count)) }
            </g>
        }
    }
}

/// Draws the lanes, of which the last is the system's. `until` hides the rest of the year.
pub fn year_chart(year: &Simulation, lanes: &[Lane], width: f64, until: Option<Tick>) -> Html {
    let is_roomy = width > 500.0;
    let [left, right] = if is_roomy { [108.0, 96.0] } else { [88.0, 4.0] };
    let axis = Axis { left, length: width - left - right, until };
    let height = HEADER + LANE_PITCH * lanes.len() as f64;

    let lane = |(nth, lane): (usize, &Lane)| {
        let kind = if nth + 1 == lanes.len() { ["outages", "outage"] } else { ["failures", "failure"] };
        axis.lane(lane, HEADER + LANE_PITCH * nth as f64, kind, is_roomy)
    };
    let month = |(nth, name): (u8, &'static str)| {
        let x = left + axis.length * f64::from(nth) / 12.0 + 2.0;
        words("soft start", (x, HEADER / 2.0), FONT_SIZE, if axis.length > 400.0 { name } else { &name[..1] })
    };
    let today = until.map(|at| format!("M{} {HEADER}V{}", coord(axis.x(at)), coord(height))).unwrap_or_default();
    let label = if until.is_none() { strings::year_label(year) } else { strings::YEAR.to_owned() };

    html! {
        <svg class="people-picture year-chart" role="img" aria-label={label} viewBox={view_box((width, height))}>
            <g>{ for (0..).zip(MONTHS).map(month) }</g>
            <g>{ for lanes.iter().enumerate().map(lane) }</g>
            { path("today", today) }
        </svg>
    }
}

/// Renders the buttons that play this year or another, and what has happened in it up to `playing_at`.
pub fn year_clock(
    context: &EditorContext,
    run: &AvailabilityRun,
    player: &YearPlayer,
    playing_at: Option<Tick>,
) -> Html {
    let is_playing = player.playhead.is_playing;
    let (name, path) = if is_playing { ("Pause the year", icon::PAUSE) } else { ("Play a simulated year", icon::PLAY) };
    let system = run.first_year.as_ref().ok().map(|year| &year.system);
    let [short, long] = system.map(|it| year_tally(&context.session.config, it, playing_at)).unwrap_or_default();

    html! {
        <div class="year year-clock">
            <div class="timeline">
                <button type="button" class="play" aria-label={name} title={name} onclick={player.on_play.reform(|_| ())}
                    data-playback={playing_at.map(|_| player.playhead.state_name())}>{ icon(path) }</button>
            </div>
            <Lockable setting="seed">
                <button type="button" class="flat if-roomy" onclick={player.on_next_year.reform(|_| ())}>{ "Another year" }</button>
            </Lockable>
            <p class="short">{ dynamic_text(short) }</p>
            <p class="if-roomy">{ dynamic_text(long) }</p>
        </div>
    }
}

/// Sums up the year so far, for a small frame and for a large one.
fn year_tally(config: &AvailabilityConfig, system: &OutageTimeline, playing_at: Option<Tick>) -> [String; 2] {
    if let Some(at) = playing_at {
        let month = MONTHS[(at.0 / (Tick::YEAR.0 / 12)).min(11) as usize];
        let n_outages = system.down.iter().filter(|(from, _)| *from <= at).count();
        return [(); 2].map(|()| format!("{month} · {}", pluralise(n_outages, "outage")));
    }

    let outcome = match system.down_total {
        Tick::ZERO => "never down".to_owned(),
        downtime => format!("down for {}", two_unit_duration(downtime)),
    };
    [
        format!("One year: {}", pluralise_large(system.n_outages, "outage")),
        format!("One simulated year: {outcome}{}", repair_note(config)),
    ]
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
