//! The C/A/P diagram and the partition line, drawn over each system.
//!
//! P lights up while running servers cannot reach each other by any route. A is lost when a client is refused, and C
//! when a client is served stale data. Each returns with that client's next good response.

use faultline_model::scenario::Action;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::layout::Arrangement;
use crate::lab_kit::live::{Expression, Panel, Participant, Speech, TimeSeries, UserActionKind, participant_name};
use crate::ui::memo::memo;
use crate::viz::cluster::actions::{UserAction, is_link_down};
use crate::viz::cluster::canvas::OverlayContext;
use crate::viz::cluster::draw::coord;
use crate::viz::cluster::labels::{self, Term, Tone, term_label};
use crate::viz::cluster::layout::{ClusterLayout, Point};
use crate::viz::cluster::view_model::LabData;

/// The label of a client whose request was refused.
pub const UNAVAILABLE: Term = Term { text: "unavailable", id: "cp", tone: Tone::Anomaly };
/// What a client says when a withdrawal is correctly declined. That is a response, although the client is not happy.
pub const DECLINED: &str = "Declined";

/// What a client's latest response says about the system.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Response {
    /// Correct, or missing because the client's own server is down, which CAP does not count.
    Harmless,
    Refused,
    Stale,
    LostWrite,
}

/// The latest response to each client over time. It is the lab data of a panel.
pub struct Responses(pub Vec<TimeSeries<Response>>);

impl Responses {
    /// Derives the responses from the speech bubbles of a live run.
    pub fn from_speech(speech: &[TimeSeries<Speech>]) -> LabData {
        let of_client = |speech: &TimeSeries<Speech>| {
            let mut responses = TimeSeries::default();
            for (at, said) in speech.times().filter_map(|at| Some((at, speech.at(at)?))) {
                match said.term {
                    Some(term) if *term == labels::STALE_READ => responses.push(at, Response::Stale),
                    Some(term) if *term == UNAVAILABLE => responses.push(at, Response::Refused),
                    _ if said.expression == Expression::Calm && said.text != DECLINED => {}
                    _ => responses.push(at, Response::Harmless),
                }
            }
            responses
        };
        LabData::new(Responses(speech.iter().map(of_client).collect()))
    }
}

/// The state of the three corners at one time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Corners {
    pub is_partitioned: bool,
    /// The client that was served stale data or lost a write, and which of the two it was.
    pub inconsistent: Option<(u8, Response)>,
    /// The client that was refused.
    pub refused: Option<u8>,
}

impl Corners {
    /// Returns the corners of a system of `n_servers` at `at`.
    pub fn at(panel: &Panel, n_servers: u8, actions: &[UserAction], at: Tick) -> Corners {
        let mut corners = Corners { is_partitioned: is_partitioned(actions, at, n_servers), ..Corners::default() };
        let responses = panel.lab_data.get::<Responses>().into_iter().flat_map(|responses| &responses.0);
        for (client, responses) in (0..).zip(responses) {
            match responses.at(at) {
                None | Some(Response::Harmless) => {}
                Some(Response::Refused) => corners.refused = Some(client),
                Some(response) => corners.inconsistent = Some((client, *response)),
            }
        }
        corners
    }
}

/// Returns whether some running servers cannot reach each other by any route at `at`.
pub fn is_partitioned(actions: &[UserAction], at: Tick, n_servers: u8) -> bool {
    let is_up = |server: &u8| {
        let latest = actions.iter().rev().filter(|action| action.at <= at).find_map(|action| match action.kind {
            UserActionKind::Step(Action::Crash(target)) if target == *server => Some(false),
            UserActionKind::Step(Action::Restart(target)) if target == *server => Some(true),
            _ => None,
        });
        latest.unwrap_or(true)
    };
    let mut unreached: Vec<u8> = (0..n_servers).filter(is_up).collect();
    let mut frontier: Vec<u8> = unreached.pop().into_iter().collect();
    while let Some(from) = frontier.pop() {
        let is_linked = |to: &mut u8| !is_link_down(actions, at, Participant::Server(from), Participant::Server(*to));
        frontier.extend(unreached.extract_if(.., is_linked));
    }
    !unreached.is_empty()
}

/// Draws the partition line and the diagram.
pub fn overlay(&OverlayContext { run, index, layout, snapshot, at }: &OverlayContext) -> Html {
    let (n_systems, size) = (run.model.panels.len(), layout.size);
    let corners = Corners::at(&run.model.panels[index], layout.servers.len() as u8, &run.actions, at);
    let arrangement = arrangement(layout, n_systems);
    // The last two links of a live layout cross the partition line.
    let is_cut = snapshot.is_link_down.iter().rev().take(2).all(|is_down| *is_down);
    let line = layout.partition_knob.map(|(x, _)| (x, is_cut));
    memo((corners, arrangement, size, line), |&(corners, arrangement, size, line)| {
        let line = line.map(|(x, is_cut)| partition_line(x, is_cut, arrangement, size));
        html! { <g><g>{ for line }</g>{ diagram(corners, arrangement, size) }</g> }
    })
}

/// Recovers the arrangement from the shape of a layout.
fn arrangement(layout: &ClusterLayout, n_systems: usize) -> Arrangement {
    match layout.size.0 > 2.0 * layout.size.1 {
        true if n_systems == 2 && layout.partition_knob.is_some() => Arrangement::Compact,
        _ if n_systems == 1 && !layout.is_narrow => Arrangement::Beside,
        _ => Arrangement::Below,
    }
}

fn partition_line(x: f64, is_cut: bool, arrangement: Arrangement, (width, height): Point) -> Html {
    let (top, bottom, n_teeth, depth) = match arrangement {
        Arrangement::Beside => (48.0, 334.0, 17, 6.0),
        Arrangement::Below => (24.0, height - 146.0, 15, 4.7),
        Arrangement::Compact => (18.0, height - 8.0, 11, 3.7),
    };
    if !is_cut {
        return html! { <path class="dashed" d={format!("M{} {}V{}", coord(x), coord(top), coord(bottom))} /> };
    }
    let tooth = |nth: i32| {
        let dx = if nth == n_teeth { 0.0 } else { depth * f64::from(nth % 2 * 2 - 1) };
        format!("L{} {}", coord(x + dx), coord(top + (bottom - top) * f64::from(nth) / f64::from(n_teeth)))
    };
    let d = format!("M{} {}{}", coord(x), coord(top), (1..=n_teeth).map(tooth).collect::<String>());
    const LABEL: Term = Term { tone: Tone::Highlight, ..labels::PARTITION };
    let label = (arrangement == Arrangement::Beside).then(|| term_label(&LABEL, (x, top - 14.0), 15.0, width));
    html! { <g class="rift"><path class="glow" d={d.clone()} /><path {d} />{ for label }</g> }
}

/// A corner's centre, and the position and alignment of its text.
type Spot = (Point, Point, &'static str);

/// Returns the spots of P, C and A, the radius of a corner and the font size.
fn spots(arrangement: Arrangement, (width, height): Point) -> ([Spot; 3], f64, f64) {
    match arrangement {
        Arrangement::Beside => {
            let (x, y) = (width - 144.0, height / 2.0);
            let base = |x: f64| ((x, y + 45.0), (x, y + 107.0), "");
            ([((x, y - 89.0), (x, y - 163.0), ""), base(x - 72.0), base(x + 72.0)], 35.0, 16.0)
        }
        Arrangement::Below => {
            let (x, y, zoom) = (width / 2.0, height - 42.0, (width / 428.0).min(1.0));
            let base = |side: f64, align| ((x + side * 62.0 * zoom, y), (x + side * 97.0 * zoom, y - 13.0), align);
            let top = ((x, y - 82.0), (x + 42.0 * zoom, y - 84.0), "start");
            ([top, base(-1.0, "end"), base(1.0, "start")], 26.0 * zoom, 15.0 * zoom)
        }
        Arrangement::Compact => {
            let x = width - 64.0;
            let base = |x: f64| ((x, 104.0), (x, 139.0), "");
            ([((x, 44.0), (x, 13.0), ""), base(x - 34.0), base(x + 33.0)], 18.0, 11.0)
        }
    }
}

fn diagram(corners: Corners, arrangement: Arrangement, size: Point) -> Html {
    let ([p, c, a], radius, font_size) = spots(arrangement, size);
    let Corners { is_partitioned, inconsistent, refused } = corners;
    let (is_c_lost, is_a_lost) = (inconsistent.is_some(), refused.is_some());
    let edge = |((x1, y1), ..): Spot, ((x2, y2), ..): Spot, is_kept: bool| {
        let d = format!("M{} {}L{} {}", coord(x1), coord(y1), coord(x2), coord(y2));
        html! { <path class={if is_kept { "kept-side" } else { "dashed" }} {d} /> }
    };
    let corner = |((x, y), (text_x, text_y), align): Spot,
                  name: &'static str,
                  state: &'static str,
                  lines: [String; 2]| {
        let line = |(nth, line): (usize, &String)| {
            let y = text_y + 1.0 + font_size * 1.2 * (nth + 1) as f64;
            html! { <text class={classes!("detail", align)} x={coord(text_x)} y={coord(y)} font-size={coord(font_size)}>{ line.clone() }</text> }
        };
        let n_lines = if arrangement == Arrangement::Compact { 0 } else { 2 };
        let (reach, label) = (radius * 0.85, format!("{name}: {} {}", lines[0], lines[1]));
        html! {
            <g class={classes!("corner", state)} role="img" aria-label={label.trim_end().to_owned()}>
                <g transform={format!("translate({} {})", coord(x), coord(y))}>
                    <g class="disc">
                        <circle class="halo" r={coord(radius * 1.3)} />
                        <circle r={coord(radius)} />
                        <path d={format!("M-{0} {0}L{0} -{0}", coord(reach))} />
                        <text y={coord(radius * 0.38)} font-size={coord(radius * 1.1)}>{ &name[..1] }</text>
                    </g>
                </g>
                <text class={align} x={coord(text_x)} y={coord(text_y)} font-size={coord(font_size + 1.0)}>{ name }</text>
                { for lines.iter().take(n_lines).enumerate().map(line) }
            </g>
        }
    };
    let who = |client: u8| participant_name(Participant::Client(client));
    let kept = |first: &str, second: &str| ("kept", [first.to_owned(), second.to_owned()]);
    let (c_state, c_lines) = inconsistent.map_or_else(
        || kept("every read gets", "the latest write"),
        |(client, response)| match response {
            Response::LostWrite => ("broken", [format!("lost: {}’s", who(client)), "write is gone".to_owned()]),
            _ => ("broken", [format!("lost: {} got", who(client)), "a stale value".to_owned()]),
        },
    );
    let (a_state, a_lines) = refused.map_or_else(
        || kept("every request", "gets an answer"),
        |client| ("broken", [format!("lost: {}", who(client)), "was refused".to_owned()]),
    );
    let (p_state, p_line) = if is_partitioned { ("lit", "the network is split") } else { ("off", "none right now") };
    let divider = match arrangement {
        Arrangement::Beside => format!("M{} 4V{}", coord(size.0 - arrangement.extra_size().0), coord(size.1 - 16.0)),
        _ => String::new(),
    };
    html! {
        <g class="cap-diagram">
            <path class="divider" d={divider} />
            { edge(c, a, !is_c_lost && !is_a_lost) }
            { edge(p, c, is_partitioned && is_a_lost && !is_c_lost) }
            { edge(p, a, is_partitioned && is_c_lost && !is_a_lost) }
            { corner(p, "Partition", p_state, [p_line.to_owned(), String::new()]) }
            { corner(c, "Consistency", c_state, c_lines) }
            { corner(a, "Availability", a_state, a_lines) }
        </g>
    }
}

#[cfg(test)]
mod tests {
    use super::super::settings::CapConfig;
    use super::*;
    use crate::lab_kit::live::{LiveLab, user_actions};
    use crate::lab_kit::setting::Config;
    use crate::platform::query::encode_query;

    /// Returns the corners of CP and AP at a time of the live run with these steps.
    fn corners(steps: &str, ms: u64) -> [Corners; 2] {
        let query = format!("live=1s&workload=value&lat=3ms&timeout=14ms&do={steps}");
        let config = CapConfig::from_query(&encode_query(&query)).0;
        let model = CapConfig::simulate(&[(Tick::ZERO, config.clone())], Tick(1_000_000));
        [0, 1].map(|system| Corners::at(&model.panels[system], 3, &user_actions(&config), Tick(ms * 1_000)))
    }

    #[test]
    fn a_partition_costs_cp_availability_and_ap_consistency_until_it_heals() {
        let (steps, split) =
            ("47 partition r0 r1 | r2;144 heal", Corners { is_partitioned: true, ..Corners::default() });
        assert_eq!(corners(steps, 46), [Corners::default(); 2]);
        assert_eq!(corners(steps, 70), [split; 2]);
        let lost =
            [Corners { refused: Some(1), ..split }, Corners { inconsistent: Some((1, Response::Stale)), ..split }];
        assert_eq!(corners(steps, 95), lost);
        // Ben's next read is in flight.
        assert_eq!(corners(steps, 124), lost);
        assert_eq!(corners(steps, 190), [Corners::default(); 2]);
    }

    #[test]
    fn one_cut_link_is_not_a_partition_while_another_route_remains() {
        assert_eq!(corners("47 partition r0 | r2", 95)[0], Corners::default());
        assert!(corners("47 partition r0 | r2;47 crash r1", 95)[0].is_partitioned);
    }

    #[test]
    fn a_crash_of_the_clients_own_server_does_not_count_against_availability() {
        assert_eq!(corners("47 crash r2", 300), [Corners::default(); 2]);
    }
}
