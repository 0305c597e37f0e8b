//! The C/A/P diagram: a triangle beside a single system, or three corners in a lane's title band.

use yew::prelude::*;

use super::layout::TRIANGLE;
use crate::lab_kit::live::{Participant, participant_name};
use crate::labs::cap::run::verdict::{Corner, Network, Reply, Verdict};
use crate::ui::memo::memo;
use crate::viz::cluster::canvas::OverlayContext;
use crate::viz::cluster::instant::Instant;
use crate::viz::cluster::labels::{Term, Tone};
use crate::viz::cluster::layout::{BAND_HEIGHT, ClusterLayout, straight};
use crate::viz::cluster::rift::RiftState;
use crate::viz::shapes::{LEGIBLE_FONT_SIZE, Point, centred_text, coord, curve_path, text, translate};

/// The label of a client whose request was refused.
pub const UNAVAILABLE: Term = Term { text: "unavailable", id: "cp", tone: Tone::Anomaly };

/// Draws the diagram, and the line along which the scissors would cut.
pub fn overlay(&OverlayContext { run, index, layout, snapshot, at, .. }: &OverlayContext) -> Html {
    let Some(rift) = layout.rifts.first() else { return Html::default() };
    let verdict = Verdict::at(&Instant::at(run, at, false), &run.model.panels[index], layout.servers.len() as u8);
    let can_cut = layout.partition_knob.is_some() && snapshot.rifts[0] == RiftState::Closed;
    memo((verdict, layout.clone(), can_cut.then_some(rift.ends)), |(verdict, layout, line)| {
        let view = if layout.is_lane { folded } else { triangle };
        let d = line.map(|[from, to]| curve_path(straight(from, to)));
        html! { <g><path class="dashed" {d} />{ for verdict.map(|verdict| view(verdict, layout)) }</g> }
    })
}

/// What a corner says.
struct CornerText {
    letter: char,
    name: &'static str,
    /// Its CSS class.
    state: &'static str,
    lines: [String; 2],
    /// The state in a word or two.
    word: &'static str,
    /// The state as the end of a sentence about the guarantee. P has none.
    predicate: &'static str,
}

impl CornerText {
    fn description(&self) -> String {
        format!("{}: {}", self.name, self.lines.join(" ").trim_end())
    }
}

/// Words P, C and A.
fn corners(verdict: Verdict) -> [CornerText; 3] {
    let (state, name, line, word) = match verdict.network {
        Network::Partitioned => ("lit", "Partition", "the network is split", "split"),
        Network::OneSideDown => ("off", "One side is down", "as with a crash", "side down"),
        Network::Healed => ("off", "No partition", "it has healed", "healed"),
        Network::Crashed(1) => ("off", "No partition", "only a crash", "none"),
        Network::Crashed(_) => ("off", "No partition", "only crashes", "none"),
        Network::CutLink => ("off", "No partition", "only a cut link", "none"),
        Network::Connected => ("off", "No partition", "all servers connected", "none"),
    };
    let guarantee = |letter, name, corner: Corner, was_lost: bool, always| {
        // A system that answered alone during a partition guaranteed nothing about consistency.
        let was_lucky = letter == 'C' && verdict.answers_alone && verdict.network == Network::Healed;
        let kept = match (was_lost, was_lucky) {
            (true, _) => ["holds now, but", "was lost earlier"],
            (false, true) => ["only because no", "read was stale"],
            (false, false) => always,
        };
        let (state, lines) = corner_text(corner, verdict, kept);
        let (word, predicate) = match corner {
            Corner::Untested => ("untested", "is not tested"),
            Corner::AtRisk => ("at risk", "is at risk"),
            Corner::Kept if was_lost => ("holds now", "holds again"),
            Corner::Kept if was_lucky => ("by luck", "is kept by luck"),
            Corner::Kept => ("kept", "is kept"),
            Corner::Lost(..) if verdict.network == Network::Healed => ("was lost", "was lost"),
            Corner::Lost(..) => ("lost", "is lost"),
        };
        CornerText { letter, name, state, lines, word, predicate }
    };
    [
        CornerText { letter: 'P', name, state, lines: [line.to_owned(), String::new()], word, predicate: "" },
        guarantee('C', "Consistency", verdict.consistency, verdict.was_lost[0], ["no read returns", "an old value"]),
        guarantee('A', "Availability", verdict.availability, verdict.was_lost[1], ["every running", "server answers"]),
    ]
}

/// Says in one sentence which of consistency and availability hold. `system` names one of several, or is empty.
pub fn verdict_sentence(verdict: Verdict, system: &str) -> String {
    let [_, consistency, availability] = corners(verdict).map(|corner| corner.predicate);
    match system {
        "" => format!("Consistency {consistency}, and availability {availability}."),
        _ => format!("{system}: consistency {consistency}, and availability {availability}."),
    }
}

/// Renders the corners in a lane's title band.
fn folded(verdict: Verdict, layout: &ClusterLayout) -> Html {
    let offsets = if layout.is_narrow { [74.0, 246.0, 160.0] } else { [78.0, 472.0, 268.0] };
    let corner = |(corner, offset): (&CornerText, f64)| {
        let at = (layout.size.0 - offset, BAND_HEIGHT / 2.0);
        let is_explained = !layout.is_narrow && corner.state == "broken";
        let words = if is_explained { corner.lines.join(" ") } else { corner.word.to_owned() };
        html! {
            <g class={classes!("corner", corner.state)} role="img" aria-label={corner.description()}>
                { disc(corner.letter, corner.state, at, 9.0) }
                { centred_text("start", (at.0 + 14.0, at.1), layout.small_font(), words) }
            </g>
        }
    };
    html! { <g class="cap-diagram folded">{ for corners(verdict).iter().zip(offsets).map(corner) }</g> }
}

/// A corner's centre, and the position and alignment of its text.
type Spot = (Point, Point, &'static str);

/// Returns the spots of P, C and A, and the radius of a corner.
fn spots(layout: &ClusterLayout) -> ([Spot; 3], f64) {
    let (width, height) = layout.size;
    if layout.is_narrow {
        let x = width / 2.0;
        let y = height - 22.0;
        let base = |side: f64, align| ((x + side * 36.0, y), (x + side * 60.0, y - 14.0), align);
        return ([((x, y - 38.0), (x + 24.0, y - 38.0), "start"), base(-1.0, "end"), base(1.0, "start")], 16.0);
    }
    let x = width - TRIANGLE.0 / 2.0;
    let y = height / 2.0;
    let base = |x: f64| ((x, y + 36.0), (x, y + 84.0), "");
    ([((x, y - 56.0), (x, y - 114.0), ""), base(x - 50.0), base(x + 50.0)], 27.0)
}

/// Renders the triangle beside or below a single system.
fn triangle(verdict: Verdict, layout: &ClusterLayout) -> Html {
    let (spots, radius) = spots(layout);
    let holds = [
        verdict.network == Network::Partitioned,
        verdict.consistency == Corner::Kept,
        verdict.availability == Corner::Kept,
    ];
    let edge = |[one, other]: [usize; 2]| {
        let class = if holds[one] && holds[other] { "kept-side" } else { "dashed" };
        html! { <path {class} d={curve_path(straight(spots[one].0, spots[other].0))} /> }
    };
    let corner = |(corner, (centre, (x, y), align)): (&CornerText, Spot)| {
        let line =
            |(nth, line): (u8, &String)| text(align, (x, y + 15.0 * f64::from(nth)), layout.small_font(), line.clone());
        let n_lines = if layout.is_narrow && corner.letter == 'P' { 0 } else { 2 };
        html! {
            <g class={classes!("corner", corner.state)} role="img" aria-label={corner.description()}>
                { disc(corner.letter, corner.state, centre, radius) }
                { text(align, (x, y), 14.5, corner.name) }
                <g class="detail">{ for (1..).zip(&corner.lines[..n_lines]).map(line) }</g>
            </g>
        }
    };
    let divider = (!layout.is_narrow)
        .then(|| format!("M{} 12V{}", coord(layout.size.0 - TRIANGLE.0), coord(layout.size.1 - 12.0)));
    html! {
        <g class="cap-diagram">
            <path class="divider" d={divider} />
            { for [[1, 2], [0, 1], [0, 2]].map(edge) }
            { for corners(verdict).iter().zip(spots).map(corner) }
        </g>
    }
}

/// Renders a corner's circle. `state` is the corner's class, and an open corner has a question mark.
pub fn disc(letter: char, state: &str, (x, y): Point, radius: f64) -> Html {
    let (text, font_size) =
        if state == "open" && radius > 12.0 { (format!("{letter}?"), 0.95) } else { (letter.to_string(), 1.1) };
    html! {
        <g transform={translate((x, y))}>
            <g class="disc">
                <circle class="halo" r={coord(radius * 1.3)} />
                <circle r={coord(radius)} />
                <path d={format!("M-{0} {0}L{0} -{0}", coord(radius * 0.85))} />
                { centred_text("", (0.0, 0.0), (radius * font_size).max(LEGIBLE_FONT_SIZE), text) }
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
        Reply::SpentTwice => ("balance", "", "used twice"),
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

    use super::*;
    use crate::lab_kit::live::{LiveRun, user_actions};
    use crate::lab_kit::page_state::scene;
    use crate::labs::cap::settings::CapConfig;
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
