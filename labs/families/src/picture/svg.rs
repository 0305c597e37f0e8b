//! Draws the picture: the data centres and their faults, the three lanes, the legend and the panel.

use faultline_viz::shapes::{SMALL, Tone, picture, pressable, rounded_rect, stroke, text};
use yew::prelude::*;

use super::geometry::{COLUMNS, Geometry, HEIGHT, SCORECARD_WIDTH, top};
use super::lane_svg::LaneView;
use super::scorecard::Scorecard;
use super::view_model::ComparisonFrame;
use super::words;
use crate::run::faults::SiteState;

/// The height of a data centre.
const SITE_HEIGHT: i32 = top(3) - 3;

/// What is drawn beside the lanes. A phone has no room for the scorecard, and one line for each third client.
#[derive(Clone)]
pub enum Panel {
    Scorecard(Box<Scorecard>),
    /// The client of data centre C.
    ThirdClient,
    None,
}

/// Everything about the picture apart from its frame.
#[derive(Clone)]
pub struct Picture {
    pub is_narrow: bool,
    pub panel: Panel,
    /// The leaderless design's W and R.
    pub quorums: [u8; 2],
    /// Crashes or restarts a server, given whether it is down. `None` if the servers cannot be pressed.
    pub on_toggle: Option<Callback<(u8, bool)>>,
}

impl Picture {
    pub fn view(&self, frame: &ComparisonFrame) -> Html {
        let geometry = match self.panel {
            Panel::Scorecard(_) => Geometry::with_scorecard(self.is_narrow),
            Panel::ThirdClient => Geometry::with_third_client(self.is_narrow),
            Panel::None => Geometry::without_panel(self.is_narrow),
        };
        let lanes = [0, 1, 2].map(|index| LaneView { frame, geometry, index });
        let (scorecard, third_client) = match &self.panel {
            Panel::Scorecard(scorecard) if !self.is_narrow => (Some(scorecard), Html::default()),
            Panel::ThirdClient if self.is_narrow => (None, lanes.iter().map(LaneView::third_client_line).collect()),
            Panel::ThirdClient => (None, third_client(&lanes)),
            Panel::Scorecard(_) | Panel::None => (None, Html::default()),
        };

        let lanes_left = if scorecard.is_some() { SCORECARD_WIDTH } else { 0 };
        let content = html! {
            <>
                <g>{ for scorecard.map(|scorecard| scorecard.view()) }</g>
                <g transform={format!("translate({lanes_left} 0)")}>
                    { for COLUMNS.map(|server| site(frame, geometry, server)) }
                    { for [0, 1].map(|server| rift(frame, geometry, server)) }
                    { for lanes.iter().map(LaneView::view) }
                    { for (!self.is_narrow).then(|| self.legend(geometry)) }
                    { third_client }
                    <g>{ for COLUMNS.iter().filter_map(|server| self.site_button(frame, geometry, *server)) }</g>
                </g>
            </>
        };

        let can_run = scorecard.is_some_and(|scorecard| scorecard.on_run.is_some());
        picture(geometry.size, words::description(frame), can_run || self.on_toggle.is_some(), content)
    }

    fn legend(&self, geometry: Geometry) -> Html {
        let [w, r] = self.quorums;
        let quorums = format!("Leaderless: N = 3, W = {w}, R = {r}");
        html! {
            <g>
                { stroke("thick", "M8 311h22".to_owned(), Tone::Pen) }
                { text("start soft", [36, 315], SMALL, "the client waits") }
                { stroke("thin dashed", "M132 311h22".to_owned(), Tone::Pen) }
                { text("start soft", [160, 315], SMALL, "in the background") }
                { text("end soft", [geometry.width - 8, 315], SMALL, quorums) }
            </g>
        }
    }

    /// Renders a data centre's button, which covers its server in all three lanes.
    fn site_button(&self, frame: &ComparisonFrame, geometry: Geometry, server: u8) -> Option<Html> {
        let is_down = frame.faults.is_down(server);
        let label = format!("{} {}", if is_down { "Restart" } else { "Crash" }, words::server_name(server));
        let ([x, y], [width, height]) = site_bounds(geometry, server);
        let [x, y, width, height] = [x, y, width, height].map(|n| n.to_string());
        let area = html! {
            <rect class="touch-target site" {x} {y} {width} {height} rx="5"><@{"title"}>{ label.clone() }</@></rect>
        };
        Some(pressable(label, None, self.on_toggle.as_ref()?.reform(move |()| (server, is_down)), area))
    }
}

/// Returns a data centre's top left corner and its size.
fn site_bounds(geometry: Geometry, server: u8) -> ([i32; 2], [i32; 2]) {
    let width = geometry.server_width + 8;
    ([geometry.server_x(server) - width / 2, 3], [width, SITE_HEIGHT])
}

fn site(frame: &ComparisonFrame, geometry: Geometry, server: u8) -> Html {
    let state = frame.faults.site(server);
    let (corner, size) = site_bounds(geometry, server);
    let class = if state == SiteState::Normal { "soft" } else { "" };
    html! {
        <g>
            { rounded_rect(if state == SiteState::Down { Tone::Ghost } else { Tone::Paper }, corner, size, 5) }
            { text(class, [geometry.server_x(server), 16], SMALL, words::site(server, state, geometry.wording())) }
        </g>
    }
}

/// Draws the partition between C and another server across all lanes. A healed one leaves a faint trace.
fn rift(frame: &ComparisonFrame, geometry: Geometry, server: u8) -> Html {
    let x = geometry.gap_x(server);
    let swing = if geometry.is_narrow { 2 } else { 4 };
    let corner = |i: i32| format!("L{} {}", x + if i % 2 == 0 { -swing } else { swing }, 18 + i * 14);
    let path = || format!("M{x} 6") + &(0..21).map(corner).collect::<String>();
    let is_cut = frame.faults.is_cut(server, 2);
    html! {
        <g class={classes!("rift", geometry.is_narrow.then_some("narrow"), (!is_cut).then_some("faded"))}>
            { for frame.faults.was_cut(server, 2).then(|| stroke("glow", path(), Tone::Lit)) }
            { for is_cut.then(|| stroke("", path(), Tone::Ink)) }
        </g>
    }
}

/// Draws the client of data centre C once for each lane.
fn third_client(lanes: &[LaneView; 3]) -> Html {
    let Geometry { width, size, .. } = lanes[0].geometry;
    let client = |lane: &LaneView| {
        let border = stroke("thin", format!("M{width} {}H{}", top(lane.index), size[0]), Tone::Paper);
        // Before her first request, she would only distract.
        let has_asked = lane.frame.lanes[lane.index as usize].clients[2].is_some();
        html! { <g>{ border }{ for has_asked.then(|| lane.client(2)) }</g> }
    };
    html! {
        <g>
            { stroke("thin", format!("M{width} 0V{HEIGHT}"), Tone::Plain) }
            { text("soft", [width.midpoint(size[0]), 16], SMALL, "client of C") }
            { for lanes.iter().map(client) }
        </g>
    }
}
