//! The C/A/P diagram: a triangle beside a single system, or three corners in a lane's title band.

use faultline_lab_kit::cluster::{Participant, participant_name};
use faultline_ui::memo::memo;
use faultline_viz::cluster::canvas::OverlayContext;
use faultline_viz::cluster::instant::Instant;
use faultline_viz::cluster::labels::{Term, Tone};
use faultline_viz::cluster::layout::{BAND_HEIGHT, ClusterLayout, straight};
use faultline_viz::cluster::rift::RiftState;
use faultline_viz::shapes::{LEGIBLE_FONT_SIZE, Point, centred_text, coord, curve_path, text, translate};
use yew::prelude::*;

use super::layout::TRIANGLE;
use crate::run::verdict::{CapVerdict, Corner, Network, Reply};

/// The label of a client whose request was refused.
pub const UNAVAILABLE: Term = Term { text: "unavailable", id: "cp", tone: Tone::Anomaly };

/// The distance between the lines of text beside a corner.
const LINE_HEIGHT: f64 = 15.0;

/// Draws the diagram, and the line along which the scissors would cut.
pub fn overlay(&OverlayContext { run, index, layout, snapshot, at, is_asking, .. }: &OverlayContext) -> Html {
    let Some(rift) = layout.rifts.first() else { return Html::default() };
    // The verdict is reached as if no question were open, and then adapted to one that is.
    let hides_answer = false;
    let instant = Instant::at(run, at, hides_answer);
    let verdict = CapVerdict::at(&instant, &run.model.panels[index], layout.servers.len() as u8);
    let verdict = if is_asking { verdict.map(beside_question) } else { verdict };

    let can_cut = layout.partition_knob.is_some() && snapshot.rifts[0] == RiftState::Closed;
    memo((verdict, layout.clone(), can_cut.then_some(rift.ends)), |(verdict, layout, cut_line)| {
        let view = if layout.is_lane { folded } else { triangle };
        let d = cut_line.map(|[from, to]| curve_path(straight(from, to)));
        html! { <g><path class="dashed" {d} />{ for verdict.map(|verdict| view(verdict, layout)) }</g> }
    })
}

/// Stops the corners from awaiting one client's next request, because an open question may be about the other's.
fn beside_question(verdict: CapVerdict) -> CapVerdict {
    CapVerdict { early_client: None, ..verdict }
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
fn corners(verdict: CapVerdict) -> [CornerText; 3] {
    let [was_inconsistent, was_unavailable] = verdict.was_lost;
    let consistency = Guarantee {
        letter: 'C',
        name: "Consistency",
        definition: ["no read returns", "an old value"],
        corner: verdict.consistency,
        was_lost: was_inconsistent,
        // A system that answered alone during a partition guaranteed nothing about consistency.
        held_by_chance: verdict.answers_alone && verdict.network == Network::Healed,
    };
    let availability = Guarantee {
        letter: 'A',
        name: "Availability",
        definition: ["every running", "server answers"],
        corner: verdict.availability,
        was_lost: was_unavailable,
        held_by_chance: false,
    };
    [partition_corner(verdict.network), consistency.text(verdict), availability.text(verdict)]
}

fn partition_corner(network: Network) -> CornerText {
    let state = if network == Network::Partitioned { "lit" } else { "off" };
    let (name, line, word) = match network {
        Network::Partitioned => ("Partition", "the network is split", "split"),
        Network::OneSideDown => ("One side is down", "as with a crash", "side down"),
        Network::Healed => ("No partition", "it has healed", "none"),
        Network::Crashed(1) => ("No partition", "only a crash", "none"),
        Network::Crashed(_) => ("No partition", "only crashes", "none"),
        Network::CutLink => ("No partition", "only a cut link", "none"),
        Network::Connected => ("No partition", "all servers connected", "none"),
    };
    CornerText { letter: 'P', name, state, lines: [line.to_owned(), String::new()], word, predicate: "" }
}

/// Consistency or availability, and how it has fared.
struct Guarantee {
    letter: char,
    name: &'static str,
    /// What it means, in two lines.
    definition: [&'static str; 2],
    corner: Corner,
    /// Whether it was lost at any time so far.
    was_lost: bool,
    /// Whether nothing but chance can have kept it.
    held_by_chance: bool,
}

impl Guarantee {
    fn text(self, verdict: CapVerdict) -> CornerText {
        let Guarantee { letter, name, definition, corner, was_lost, held_by_chance } = self;
        let kept = if was_lost {
            ["holds now, but", "was lost earlier"]
        } else if held_by_chance {
            ["only because no", "read was stale"]
        } else {
            definition
        };
        let (state, lines) = corner_text(corner, verdict, kept);

        let (word, predicate) = match corner {
            Corner::Untested if was_lost => ("was lost", "is not tested"),
            Corner::Untested => ("untested", "is not tested"),
            Corner::AtRisk => ("at risk", "is at risk"),
            Corner::Kept if was_lost => ("holds now", "holds again"),
            Corner::Kept if held_by_chance => ("by luck", "is kept by luck"),
            Corner::Kept => ("kept", "is kept"),
            Corner::Lost(..) if verdict.network == Network::Healed => ("was lost", "was lost"),
            Corner::Lost(..) => ("lost", "is lost"),
        };
        CornerText { letter, name, state, lines, word, predicate }
    }
}

/// Says in one sentence which of consistency and availability hold. `system` names one of several, or is empty.
pub fn verdict_sentence(verdict: CapVerdict, system: &str) -> String {
    let [_, consistency, availability] = corners(verdict).map(|corner| corner.predicate);
    match system {
        "" => format!("Consistency {consistency}, and availability {availability}."),
        _ => format!("{system}: consistency {consistency}, and availability {availability}."),
    }
}

/// Renders the corners in a lane's title band.
fn folded(verdict: CapVerdict, layout: &ClusterLayout) -> Html {
    // The distances of P, C and A from the right.
    let offsets = if layout.is_narrow { [74.0, 246.0, 160.0] } else { [78.0, 472.0, 268.0] };
    let corners = corners(verdict);
    let views = corners.iter().zip(offsets).map(|(corner, offset)| folded_corner(corner, offset, layout));
    html! { <g class="cap-diagram folded">{ for views }</g> }
}

fn folded_corner(corner: &CornerText, offset: f64, layout: &ClusterLayout) -> Html {
    let at = (layout.size.0 - offset, BAND_HEIGHT / 2.0);
    let is_explained = !layout.is_narrow && corner.state == "broken";
    let words = if is_explained { corner.lines.join(" ") } else { corner.word.to_owned() };
    html! {
        <g class={classes!("corner", corner.state)} role="img" aria-label={corner.description()}>
            { disc(corner.letter, corner.state, at, 9.0) }
            { centred_text("start", (at.0 + 14.0, at.1), layout.small_font(), words) }
        </g>
    }
}

/// Where a corner of the triangle is drawn.
#[derive(Clone, Copy)]
struct CornerSpot {
    centre: Point,
    text_at: Point,
    /// The class that aligns its text.
    align: &'static str,
}

/// Returns the spots of P, C and A.
fn spots(layout: &ClusterLayout) -> [CornerSpot; 3] {
    let (width, height) = layout.size;
    if layout.is_narrow {
        let x = width / 2.0;
        let y = height - 22.0;
        return [
            CornerSpot { centre: (x, y - 38.0), text_at: (x + 24.0, y - 38.0), align: "start" },
            CornerSpot { centre: (x - 36.0, y), text_at: (x - 60.0, y - 14.0), align: "end" },
            CornerSpot { centre: (x + 36.0, y), text_at: (x + 60.0, y - 14.0), align: "start" },
        ];
    }

    let x = width - TRIANGLE.0 / 2.0;
    let y = height / 2.0;
    [
        CornerSpot { centre: (x, y - 56.0), text_at: (x, y - 114.0), align: "" },
        CornerSpot { centre: (x - 50.0, y + 36.0), text_at: (x - 50.0, y + 84.0), align: "" },
        CornerSpot { centre: (x + 50.0, y + 36.0), text_at: (x + 50.0, y + 84.0), align: "" },
    ]
}

/// Renders the triangle beside or below a single system.
fn triangle(verdict: CapVerdict, layout: &ClusterLayout) -> Html {
    let spots = spots(layout);
    let [p, c, a] = spots.map(|spot| spot.centre);
    let has_p = verdict.network == Network::Partitioned;
    let has_c = verdict.consistency == Corner::Kept;
    let has_a = verdict.availability == Corner::Kept;
    let edges = [edge(c, a, has_c && has_a), edge(p, c, has_p && has_c), edge(p, a, has_p && has_a)];

    let (width, height) = layout.size;
    let divider = (!layout.is_narrow).then(|| format!("M{} 12V{}", coord(width - TRIANGLE.0), coord(height - 12.0)));

    html! {
        <g class="cap-diagram">
            <path class="divider" d={divider} />
            { for edges }
            { for corners(verdict).iter().zip(spots).map(|(corner, spot)| triangle_corner(corner, spot, layout)) }
        </g>
    }
}

fn edge(from: Point, to: Point, is_kept: bool) -> Html {
    let class = if is_kept { "kept-side" } else { "dashed" };
    html! { <path {class} d={curve_path(straight(from, to))} /> }
}

fn triangle_corner(corner: &CornerText, spot: CornerSpot, layout: &ClusterLayout) -> Html {
    let CornerSpot { centre, text_at: (x, y), align } = spot;
    let radius = if layout.is_narrow { 16.0 } else { 27.0 };

    let n_lines = if layout.is_narrow && corner.letter == 'P' { 0 } else { 2 };
    let lines = (1_u8..)
        .zip(&corner.lines[..n_lines])
        .map(|(nth, line)| text(align, (x, y + LINE_HEIGHT * f64::from(nth)), layout.small_font(), line.clone()));

    html! {
        <g class={classes!("corner", corner.state)} role="img" aria-label={corner.description()}>
            { disc(corner.letter, corner.state, centre, radius) }
            { text(align, (x, y), 14.5, corner.name) }
            <g class="detail">{ for lines }</g>
        </g>
    }
}

/// Renders a corner's circle. `state` is the corner's class, and an open corner has a question mark.
pub fn disc(letter: char, state: &str, (x, y): Point, radius: f64) -> Html {
    let has_question_mark = state == "open" && radius > 12.0;
    let text = if has_question_mark { format!("{letter}?") } else { letter.to_string() };
    let font_scale = if has_question_mark { 0.95 } else { 1.1 };
    html! {
        <g transform={translate((x, y))}>
            <g class="disc">
                <circle class="halo" r={coord(radius * 1.3)} />
                <circle r={coord(radius)} />
                <path d={format!("M-{0} {0}L{0} -{0}", coord(radius * 0.85))} />
                { centred_text("", (0.0, 0.0), (radius * font_scale).max(LEGIBLE_FONT_SIZE), text) }
            </g>
        </g>
    }
}

/// Returns the class of a corner, and the two lines beside it.
fn corner_text(corner: Corner, verdict: CapVerdict, kept: [&str; 2]) -> (&'static str, [String; 2]) {
    match corner {
        Corner::Untested => ("open", untested_lines(verdict)),
        Corner::AtRisk => ("open", ["at risk on the", "cut-off side"].map(str::to_owned)),
        Corner::Kept => ("kept", kept.map(str::to_owned)),
        Corner::Lost(client, reply) => {
            let is_new = verdict.is_lost_after_healing && corner == verdict.consistency;
            let when = if verdict.network == Network::Healed && !is_new { "earlier" } else { "lost" };
            ("broken", lost_lines(when, client_name(client), reply))
        }
    }
}

/// Says why a corner is not tested.
fn untested_lines(verdict: CapVerdict) -> [String; 2] {
    if let Some(client) = verdict.early_client {
        return [format!("awaiting {}’s", client_name(client)), "next request".to_owned()];
    }
    if let Some(client) = verdict.unserved_client {
        return ["not known until".to_owned(), format!("{} has a reply", client_name(client))];
    }

    let is_new = verdict.network == Network::Connected && !verdict.has_changed;
    let lines = if is_new { ["not tested yet", ""] } else { ["not tested since", "the last change"] };
    lines.map(str::to_owned)
}

/// Says how a client was harmed.
fn lost_lines(when: &str, client: &str, reply: Reply) -> [String; 2] {
    let (subject, ending, second_line) = match reply {
        Reply::LostWrite => (client, "’s", "write is gone"),
        Reply::Conflicting => ("answers", "", "disagreed"),
        Reply::SpentTwice => ("balance", "", "used twice"),
        Reply::Refused => (client, "", "was refused"),
        Reply::Failed => (client, "’s", "write failed"),
        Reply::TimedOut => (client, " got", "no answer"),
        Reply::Stale | Reply::Correct => (client, " got", "a stale value"),
    };
    [format!("{when}: {subject}{ending}"), second_line.to_owned()]
}

fn client_name(client: u8) -> &'static str {
    participant_name(Participant::Client(client))
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use faultline_lab_kit::cluster::ClusterLab;
    use faultline_lab_kit::page_state::scene;
    use faultline_lab_kit::scenario::actions::user_actions;
    use faultline_model::units::tick::Tick;
    use faultline_viz::cluster::instant::RunKind;
    use faultline_viz::cluster::view_model::{ClusterRun, NEVER};

    use super::*;
    use crate::settings::CapConfig;

    #[test]
    fn a_corner_that_was_lost_before_a_repair_is_not_called_untested_so_far() {
        let config: CapConfig =
            scene::parse("live=1s&workload=value&lat=3ms&timeout=24ms&do=72.9 partition r0 r1 | r2;161.2 heal");
        let model = Rc::new(CapConfig::simulate(&[(Tick::ZERO, config.clone())], Tick(200_000)));
        let (actions, kind) = (Rc::new(user_actions(&config)), RunKind::Live { time_scale: 1 });
        let run = ClusterRun { model, actions, stale_from: NEVER, kind };
        let text = |us| {
            let verdict =
                CapVerdict::at(&Instant::at(&run, Tick(us), false), &run.model.panels[0], 3).expect("it has responses");
            corner_text(verdict.availability, verdict, [""; 2]).1.join(" ")
        };
        assert_eq!([0, 161_300].map(text), ["not tested yet ", "not tested since the last change"]);
        let was_lost =
            |system: usize| CapVerdict::at(&Instant::at(&run, Tick(200_000), false), &run.model.panels[system], 3);
        assert_eq!(
            [0, 1].map(|system| was_lost(system).map(|it| it.was_lost)),
            [Some([false, true]), Some([true, false])]
        );
    }

    #[test]
    fn beside_a_question_no_corner_awaits_a_request() {
        let config: CapConfig =
            scene::parse("live=1s&workload=value&lat=3ms&timeout=24ms&do=72.9 partition r0 r1 | r2");
        let model = Rc::new(CapConfig::simulate(&[(Tick::ZERO, config.clone())], Tick(200_000)));
        let (actions, kind) = (Rc::new(user_actions(&config)), RunKind::Live { time_scale: 1 });
        let run = ClusterRun { model, actions, stale_from: NEVER, kind };
        let verdicts = (73..190).flat_map(|ms| {
            let instant = Instant::at(&run, Tick::from_millis(ms), false);
            [0, 1].map(|system| CapVerdict::at(&instant, &run.model.panels[system], 3).expect("it has responses"))
        });
        let awaits = |verdict| corners(verdict).iter().any(|corner| corner.description().contains("awaiting"));

        let awaiting: Vec<CapVerdict> = verdicts.filter(|verdict| awaits(*verdict)).collect();
        assert!(!awaiting.is_empty());
        assert!(!awaiting.into_iter().map(beside_question).any(awaits));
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
                let verdict = CapVerdict::at(&Instant::at(&run, Tick(ms * 1_000), false), &run.model.panels[1], 3);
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
