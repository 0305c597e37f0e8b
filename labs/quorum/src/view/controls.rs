//! The quorum lab's groups of controls: quorum sizes, replication and the network.

use faultline_lab_kit::cluster::ClusterLab;
use faultline_lab_kit::controls::lockable::lockable;
use faultline_lab_kit::controls::{Controls, fields};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::page_state::{Mode, Phase};
use faultline_model::protocols::quorum_system::formulas::is_overlapping;
use faultline_platform::content::ViewOption;
use faultline_ui::term::with_terms;
use faultline_ui::widgets::{dynamic_text, hint, panel, placeholder};
use faultline_viz::description::{headline, overlap_sentence};
use yew::prelude::*;

use crate::run::report;
use crate::settings::QuorumConfig;
use crate::settings::counting::Counting;
use crate::strings;

type QuorumSession = Session<QuorumConfig>;

/// Returns the N, W and R sliders with their rule. Once it has loaded, [`super::play::controls`] adds to them. In a live
/// run with distances, such as Play's opening scene, it replaces them with sliders that show their prices.
pub fn sizes(session: &QuorumSession) -> Controls {
    let config = &session.config;
    let mut controls = match config.counting {
        Counting::Replicas => Controls::default().fields(session, &["n", "w", "r"]),
        Counting::Votes(_) => Controls::default().fields(session, &["w", "r"]),
        Counting::Sets(_) => Controls::default(),
    }
    .with_n_main(3);

    if config.counts_replicas() && !hides_rule(session.mode()) {
        controls.result = Some(rule(config, &config.explain_settings()));
    }
    controls
}

/// Returns whether the rule is withheld. The story lets the student find it first, even one who has taken over.
fn hides_rule(mode: &Mode) -> bool {
    if let Mode::Story { step, phase: Phase::TakenOver, .. } = mode
        && step.has_view(ViewOption::NoRule)
        && step.outcomes.iter().all(|outcome| outcome.shown.has_view(ViewOption::NoRule))
    {
        return true;
    }
    mode.has_view(ViewOption::NoRule)
}

/// Renders R + W > N with the values filled in, and a `sentence` about what follows from it.
pub fn rule(config: &QuorumConfig, sentence: &str) -> Html {
    let QuorumConfig { n, w, r, .. } = *config;
    let has_overlap = is_overlapping(n, r, w);
    let sign = if has_overlap { ">" } else { "≤" };
    let is_lit = has_overlap && !config.is_sloppy();
    let formula = html! {
        <>
            { dynamic_text(format!("R + W {sign} N")) }
            { " " }
            { dynamic_text(format!("{r} + {w} {sign} {n}")) }
        </>
    };

    html! {
        <p class={classes!("working", is_lit.then_some("lit"))}>
            { headline(formula, overlap_sentence(("R plus W", (r + w).into()), ("N", n.into()))) }
            <span>{ with_terms(sentence) }</span>
        </p>
    }
}

/// Renders the settings for repair, conflict resolution and the timeout.
pub fn replication(session: &QuorumSession) -> Html {
    let keys = ["repair", "conflicts", "hints", "spares", "sync", "timeout", "ben"];
    // In a finite scenario, the steps say what Ben does.
    let offers_ben = session.config.scenario.live.until.is_some() || session.access.locks("ben");
    let keys = if offers_ben { &keys[..] } else { &keys[..keys.len() - 1] };
    let limit = session.config.version_vector_limit().map_or_else(placeholder, hint);
    let stand_ins = report::stand_in_rule(&session.config).map_or_else(placeholder, hint);
    panel("replication", strings::REPLICATION, vec![fields(session, "", keys), stand_ins, limit])
}

/// Renders the network's latency, or the replicas' own that replace it. A lock on the former disables them all.
pub fn network(session: &QuorumSession) -> Html {
    let config = &session.config;
    let is_free_run = config.scenario.live.until.is_some() && *session.mode() == Mode::Play;
    let (latency, own): (&[&str], &[&str]) = match config.distances {
        Some(_) => (&[], &["distance"]),
        None if is_free_run || session.access.locks("distance") => (&["lat"], &["rtt", "distance"]),
        None => (&["lat"], &["rtt"]),
    };
    let own = lockable("lat", fields(session, "", own));
    panel("network", strings::NETWORK, vec![fields(session, "", latency), own])
}
