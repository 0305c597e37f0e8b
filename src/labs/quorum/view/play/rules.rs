//! The two rules of overlap, each with a way to play two quorums that break it.

use faultline_model::quorum_system::{VotingRules, first, letters};
use yew::prelude::*;

use super::{QuorumSession, scenes};
use crate::labs::quorum::run::analysis::Analysis;
use crate::labs::quorum::settings::QuorumConfig;
use crate::labs::quorum::strings::SLOPPY_OVERLAP;
use crate::ui::term::with_terms;
use crate::ui::widgets::{dynamic_text, placeholder};
use crate::viz::cluster::actions::UserActionKind;
use crate::viz::description::{headline, overlap_sentence};

/// Renders the rule for reads and writes and, if `has_second`, the one for two writes.
pub fn rules(session: &QuorumSession, has_second: bool) -> Html {
    html! { <>{ rule(session, false) }{ if has_second { rule(session, true) } else { placeholder() } }</> }
}

fn rule(session: &QuorumSession, is_for_writes: bool) -> Html {
    let config = &session.config;
    let analysis = Analysis::of(&session.config);
    let QuorumConfig { r, w, .. } = *config;
    let disjoint = analysis.writes.first_disjoint(if is_for_writes { &analysis.writes } else { &analysis.reads });
    // The diagram beside the sliders shows the read on the last replicas.
    let last = first(config.n) & !first(config.n.saturating_sub(r));
    let disjoint =
        disjoint.map(|(write, other)| (write, if config.counts_replicas() && !is_for_writes { last } else { other }));
    let holds = config.total().map(|total| VotingRules::new(total).must_overlap(if is_for_writes { w } else { r }, w));
    let formula = config.total().map(|total| {
        let sign = if holds == Some(true) { ">" } else { "≤" };
        let name = if config.counts_replicas() { "N" } else { "V" };
        let (left, values) = if is_for_writes { ("2W", format!("2 × {w}")) } else { ("R + W", format!("{r} + {w}")) };
        let sloppy = if config.is_sloppy() { ", sloppy" } else { "" };
        let formula = html! { <>{ dynamic_text(format!("{left} {sign} {name}")) }{ " " }{ dynamic_text(format!("{values} {sign} {total}{sloppy}")) }</> };
        let sum = if is_for_writes { ("Twice W", 2 * u32::from(w)) } else { ("R plus W", u32::from(r) + u32::from(w)) };
        headline(formula, overlap_sentence(sum, (name, total.into())))
    });
    let has_older_writes =
        session.actions_so_far().iter().any(|it| matches!(it.kind, UserActionKind::Set("n" | "w", _)));
    let sentence = match (disjoint.map(|(one, other)| (letters(one), letters(other))), is_for_writes) {
        (Some((write, read)), false) => {
            format!("After a write to {write}, a read from {read} is [stale](term:stale-read).")
        }
        (Some((one, other)), true) => format!("Writes to {one} and {other} do not overlap."),
        (None, _) if config.is_sloppy() => SLOPPY_OVERLAP.to_owned(),
        (None, _) if holds == Some(false) => "They still overlap: a replica’s votes cannot be split.".to_owned(),
        (None, false) if has_older_writes => "Reads [overlap](term:quorum-overlap) every new write.".to_owned(),
        (None, false) => "Every read [overlaps](term:quorum-overlap) every completed write.".to_owned(),
        (None, true) if has_older_writes => "Any two new writes overlap.".to_owned(),
        (None, true) => "Any two writes overlap.".to_owned(),
    };
    let play = disjoint.map(|quorums| {
        let scene = move |config: &QuorumConfig| scenes::with_disjoint(config, quorums, is_for_writes);
        scenes::play_button(session, "Play that case".to_owned(), 0, None, scene)
    });
    let name = if is_for_writes { "Write-write overlap" } else { "Read-write overlap" };
    html! {
        <div class={classes!("working", "quorum-rule", (disjoint.is_none() && !config.is_sloppy()).then_some("lit"))} role="group" aria-label={name}>
            { for formula }<p>{ with_terms(&sentence) }{ " " }{ for play }</p>
        </div>
    }
}
