//! The C/A/P diagram and the partition line, drawn over each system.

use yew::prelude::*;

use super::layout::Arrangement;
use super::verdict::{Corner, Network, Reply, Verdict};
use crate::lab_kit::live::{Participant, participant_name};
use crate::ui::memo::memo;
use crate::viz::cluster::canvas::OverlayContext;
use crate::viz::cluster::draw::coord;
use crate::viz::cluster::instant::Instant;
use crate::viz::cluster::labels::{self, Term, Tone, term_label};
use crate::viz::cluster::layout::{ClusterLayout, Point};

/// The label of a client whose request was refused.
pub const UNAVAILABLE: Term = Term { text: "unavailable", id: "cp", tone: Tone::Anomaly };

/// Draws the partition line and the diagram.
pub fn overlay(&OverlayContext { run, index, layout, snapshot, at, .. }: &OverlayContext) -> Html {
    let (n_systems, size) = (run.model.panels.len(), layout.size);
    let verdict = Verdict::at(&Instant::at(run, at, false), &run.model.panels[index], layout.servers.len() as u8);
    let arrangement = arrangement(layout, n_systems);
    // The last two links of a live layout cross the partition line.
    let is_cut = snapshot.is_link_down.iter().rev().take(2).all(|is_down| *is_down);
    let line = layout.partition_knob.map(|(x, _)| (x, is_cut));
    memo((verdict, arrangement, size, line), |&(verdict, arrangement, size, line)| {
        let line = line.map(|(x, is_cut)| partition_line(x, is_cut, arrangement, size));
        html! { <g><g>{ for line }</g>{ for verdict.map(|verdict| diagram(verdict, arrangement, size)) }</g> }
    })
}

/// Recovers the arrangement from the shape of a layout.
fn arrangement(layout: &ClusterLayout, n_systems: usize) -> Arrangement {
    match layout.size.0 > 2.0 * layout.size.1 {
        true if n_systems == 2 && layout.partition_knob.is_some() => Arrangement::Compact,
        _ if n_systems == 1 && !layout.is_narrow => Arrangement::Beside,
        _ if n_systems == 1 && layout.partition_knob.is_some() => Arrangement::Tucked,
        _ => Arrangement::Below,
    }
}

fn partition_line(x: f64, is_cut: bool, arrangement: Arrangement, (width, height): Point) -> Html {
    let (top, bottom, n_teeth, depth) = match arrangement {
        Arrangement::Beside => (48.0, 334.0, 17, 6.0),
        Arrangement::Below => (24.0, height - 146.0, 15, 4.7),
        Arrangement::Compact => (18.0, height - 8.0, 11, 3.7),
        Arrangement::Tucked => (22.0, 150.0, 11, 4.2),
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
        Arrangement::Tucked => {
            let (x, y) = (width / 2.0, height - 26.0);
            let base = |side: f64, align| ((x + side * 40.0, y), (x + side * 68.0, y - 14.0), align);
            ([((x, y - 48.0), (x + 27.0, y - 56.0), "start"), base(-1.0, "end"), base(1.0, "start")], 19.0, 13.5)
        }
        Arrangement::Compact => {
            let x = width - 64.0;
            let base = |x: f64| ((x, 104.0), (x, 139.0), "");
            ([((x, 44.0), (x, 13.0), ""), base(x - 34.0), base(x + 33.0)], 18.0, 11.0)
        }
    }
}

fn diagram(verdict: Verdict, arrangement: Arrangement, size: Point) -> Html {
    let ([p, c, a], radius, font_size) = spots(arrangement, size);
    let Verdict { network, consistency, availability, .. } = verdict;
    let (is_p, is_c, is_a) =
        (network == Network::Partitioned, consistency == Corner::Kept, availability == Corner::Kept);
    let edge = |((x1, y1), ..): Spot, ((x2, y2), ..): Spot, is_kept: bool| {
        let d = format!("M{} {}L{} {}", coord(x1), coord(y1), coord(x2), coord(y2));
        html! { <path class={if is_kept { "kept-side" } else { "dashed" }} {d} /> }
    };
    let corner = |((x, y), (text_x, text_y), align): Spot,
                  (letter, name): (char, &'static str),
                  state: &'static str,
                  lines: [String; 2]| {
        let line = |(nth, line): (usize, &String)| {
            let y = text_y + 1.0 + font_size * 1.2 * (nth + 1) as f64;
            html! { <text class={classes!("detail", align)} x={coord(text_x)} y={coord(y)} font-size={coord(font_size)}>{ line.clone() }</text> }
        };
        let is_tight = arrangement == Arrangement::Compact || arrangement == Arrangement::Tucked && letter == 'P';
        let (n_lines, label) = (if is_tight { 0 } else { 2 }, format!("{name}: {} {}", lines[0], lines[1]));
        html! {
            <g class={classes!("corner", state)} role="img" aria-label={label.trim_end().to_owned()}>
                { disc(letter, state, (x, y), radius) }
                <text class={align} x={coord(text_x)} y={coord(text_y)} font-size={coord(font_size + 1.0)}>{ name }</text>
                { for lines.iter().take(n_lines).enumerate().map(line) }
            </g>
        }
    };
    let kept = |nth: usize, always| if verdict.was_lost[nth] { ["holds now, but", "was lost earlier"] } else { always };
    let (c_state, c_lines) = corner_text(consistency, verdict, kept(0, ["no read returns", "an old value"]));
    let (a_state, a_lines) = corner_text(availability, verdict, kept(1, ["every running", "server answers"]));
    let (p_state, p_line) = match network {
        Network::Partitioned => ("lit", "the network is split"),
        Network::OneSideDown => ("off", "as with a crash"),
        Network::Healed => ("off", "it has healed"),
        Network::Crashed(1) => ("off", "only a crash"),
        Network::Crashed(_) => ("off", "only crashes"),
        Network::CutLink => ("off", "only a cut link"),
        Network::Connected => ("off", "all servers connected"),
    };
    let p_name = match network {
        Network::Partitioned => "Partition",
        Network::OneSideDown => "One side is down",
        _ => "No partition",
    };
    let divider = match arrangement {
        Arrangement::Beside => format!("M{} 4V{}", coord(size.0 - arrangement.extra_size().0), coord(size.1 - 16.0)),
        _ => String::new(),
    };
    html! {
        <g class="cap-diagram">
            <path class="divider" d={divider} />
            { edge(c, a, is_c && is_a) }
            { edge(p, c, is_p && is_c) }
            { edge(p, a, is_p && is_a) }
            { corner(p, ('P', p_name), p_state, [p_line.to_owned(), String::new()]) }
            { corner(c, ('C', "Consistency"), c_state, c_lines) }
            { corner(a, ('A', "Availability"), a_state, a_lines) }
        </g>
    }
}

/// Renders a corner's circle. `state` is the corner's class, and an open corner has a question mark.
pub fn disc(letter: char, state: &str, (x, y): Point, radius: f64) -> Html {
    let (text, font_size) = if state == "open" { (format!("{letter}?"), 0.95) } else { (letter.to_string(), 1.1) };
    html! {
        <g transform={format!("translate({} {})", coord(x), coord(y))}>
            <g class="disc">
                <circle class="halo" r={coord(radius * 1.3)} />
                <circle r={coord(radius)} />
                <path d={format!("M-{0} {0}L{0} -{0}", coord(radius * 0.85))} />
                <text y={coord(radius * 0.38)} font-size={coord(radius * font_size)}>{ text }</text>
            </g>
        </g>
    }
}

/// Returns the class of a corner, and the two lines beside it.
fn corner_text(corner: Corner, verdict: Verdict, kept: [&str; 2]) -> (&'static str, [String; 2]) {
    let Verdict { network, early_client, unserved_client, .. } = verdict;
    let owned = |lines: [&str; 2]| lines.map(str::to_owned);
    let (client, reply) = match corner {
        Corner::Untested => {
            let awaited = |client| {
                [format!("awaiting {}’s", participant_name(Participant::Client(client))), "next request".to_owned()]
            };
            let is_new = network == Network::Connected && !verdict.has_changed;
            let untested =
                || owned(if is_new { ["not tested yet", ""] } else { ["not tested since", "the last change"] });
            let unanswered = |client| {
                ["not known until".to_owned(), format!("{} has a reply", participant_name(Participant::Client(client)))]
            };
            return ("open", early_client.map(awaited).or(unserved_client.map(unanswered)).unwrap_or_else(untested));
        }
        Corner::AtRisk => return ("open", owned(["at risk on the", "cut-off side"])),
        Corner::Kept => return ("kept", owned(kept)),
        Corner::Lost(client, reply) => (participant_name(Participant::Client(client)), reply),
    };
    let (subject, ending, second) = match reply {
        Reply::LostWrite => (client, "’s", "write is gone"),
        Reply::Conflicting => ("answers", "", "disagreed"),
        Reply::Refused => (client, "", "was refused"),
        Reply::Failed => (client, "’s", "write failed"),
        Reply::TimedOut => (client, " got", "no answer"),
        Reply::Stale | Reply::Correct => (client, " got", "a stale value"),
    };
    let is_new = verdict.is_lost_after_healing && corner == verdict.consistency;
    let when = if network == Network::Healed && !is_new { "earlier" } else { "lost" };
    ("broken", [format!("{when}: {subject}{ending}"), second.to_owned()])
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use faultline_model::tick::Tick;

    use super::super::settings::CapConfig;
    use super::*;
    use crate::lab_kit::live::{LiveLab, user_actions};
    use crate::lab_kit::page_state::scene;
    use crate::viz::cluster::instant::RunKind;
    use crate::viz::cluster::view_model::{ClusterRun, NEVER};

    #[test]
    fn a_corner_that_was_lost_before_a_repair_is_not_called_untested_so_far() {
        let config: CapConfig =
            scene::parse("live=1s&workload=value&lat=3ms&timeout=24ms&do=72.9 partition r0 r1 | r2;161.2 heal");
        let model = Rc::new(CapConfig::simulate(&[(Tick::ZERO, config.clone())], Tick(200_000)));
        let (actions, kind) = (Rc::new(user_actions(&config)), RunKind::Live { time_scale: 1 });
        let run = ClusterRun { model, actions, stale_from: NEVER, kind };
        let text = |us| {
            let verdict =
                Verdict::at(&Instant::at(&run, Tick(us), false), &run.model.panels[0], 3).expect("it has responses");
            corner_text(verdict.availability, verdict, [""; 2]).1.join(" ")
        };
        assert_eq!([0, 161_300].map(text), ["not tested yet ", "not tested since the last change"]);
        let was_lost =
            |system: usize| Verdict::at(&Instant::at(&run, Tick(200_000), false), &run.model.panels[system], 3);
        assert_eq!(
            [0, 1].map(|system| was_lost(system).map(|it| it.was_lost)),
            [Some([false, true]), Some([true, false])]
        );
    }

    #[test]
    fn availability_is_not_called_untested_once_a_client_has_been_answered() {
        let mut n_half_tested = 0;
        for cut_ms in (60..110).step_by(5) {
            let query = format!("live=1s&workload=value&lat=3ms&timeout=24ms&do={cut_ms} partition r0 r1 | r2");
            let config: CapConfig = scene::parse(&query);
            let model = Rc::new(CapConfig::simulate(&[(Tick::ZERO, config.clone())], Tick(200_000)));
            let (actions, kind) = (Rc::new(user_actions(&config)), RunKind::Live { time_scale: 1 });
            let run = ClusterRun { model, actions, stale_from: NEVER, kind };
            let text = |ms: u64| {
                let verdict = Verdict::at(&Instant::at(&run, Tick(ms * 1_000), false), &run.model.panels[1], 3);
                verdict.map(|it| corner_text(it.availability, it, [""; 2]).1.join(" ")).expect("it has responses")
            };
            let mut texts: Vec<String> = (cut_ms + 1..190).map(text).collect();
            texts.dedup();
            assert!(!texts[1..].iter().any(|text| text.starts_with("not tested")), "{texts:?}");
            n_half_tested += texts.iter().filter(|text| text.starts_with("not known until")).count();
        }
        assert!(n_half_tested > 0);
    }
}
