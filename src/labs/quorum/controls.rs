//! The quorum lab's groups of controls: quorum sizes, replication and the network.

use yew::prelude::*;

use super::overlap::overlap;
use super::settings::QuorumConfig;
use super::strings;
use crate::lab_kit::controls::{basic_fields, fields};
use crate::lab_kit::live::LiveLab;
use crate::lab_kit::page_state::{Mode, Phase};
use crate::lab_kit::session::Session;
use crate::ui::term::with_terms;
use crate::ui::widgets::{dynamic_text, panel};

type QuorumSession = Session<QuorumConfig>;

/// The view option of the story steps that come before R + W > N.
const NO_RULE: &str = "no-rule";

/// Renders the N, W and R sliders, the overlap diagram, and the rule with their values filled in.
pub fn sizes(session: &QuorumSession) -> Html {
    let config = &session.config;
    let QuorumConfig { n, w, r, .. } = *config;
    let sign = if r + w > n { ">" } else { "≤" };
    // The story lets the student find the rule first, even one who has taken over.
    let is_early = matches!(session.mode(), Mode::Story { step, phase: Phase::TakenOver, .. }
        if step.has_view(NO_RULE) && step.outcomes.iter().all(|outcome| outcome.shown.has_view(NO_RULE)));
    let hides_rule = is_early || session.mode().has_view(NO_RULE);
    html! {
        <>
            <div class={classes!("quorum-sizes", hides_rule.then_some("alone"))}>
                { basic_fields(session, "sizes", &["n", "w", "r"]) }{ overlap(config) }
            </div>
            <p class={classes!("working", (r + w > n).then_some("lit"))} hidden={hides_rule}>
                <b>{ dynamic_text(format!("R + W {sign} N")) }{ " " }{ dynamic_text(format!("{r} + {w} {sign} {n}")) }</b>
                <span>{ with_terms(&config.explain_settings()) }</span>
            </p>
        </>
    }
}

/// Renders the settings for repair, conflict resolution and the timeout.
pub fn replication(session: &QuorumSession) -> Html {
    let keys = ["repair", "conflicts", "causal", "hints", "spares", "sloppy", "sync", "timeout", "detect"];
    panel("replication", strings::REPLICATION, vec![fields(session, "", &keys)])
}

/// Renders the network settings and the seed.
pub fn network(session: &QuorumSession) -> Html {
    panel("network", strings::NETWORK, vec![fields(session, "", &["lat", "loss", "dup", "fifo", "seed"])])
}
