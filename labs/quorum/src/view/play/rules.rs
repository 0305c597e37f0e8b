//! The two rules of overlap, each with a way to play two quorums that break it.

use faultline_model::protocols::quorum_system::{VotingRules, first, letters};
use faultline_ui::term::with_terms;
use faultline_ui::widgets::{dynamic_text, placeholder};
use faultline_viz::cluster::actions::UserActionKind;
use faultline_viz::description::{headline, overlap_sentence};
use yew::prelude::*;

use super::{QuorumSession, scenes};
use crate::run::analysis::Analysis;
use crate::settings::QuorumConfig;
use crate::strings::SLOPPY_OVERLAP;

/// Renders the rule for a read and a write and, if `has_write_rule`, the one for two writes.
pub fn rules(session: &QuorumSession, has_write_rule: bool) -> Html {
    let read_write_rule = rule(session, Overlap::ReadWrite);
    let write_write_rule = if has_write_rule { write_rule(session) } else { placeholder() };
    html! { <>{ read_write_rule }{ write_write_rule }</> }
}

/// Renders the rule for two writes.
pub fn write_rule(session: &QuorumSession) -> Html {
    rule(session, Overlap::WriteWrite)
}

/// The two quorums that a rule requires to overlap.
#[derive(Clone, Copy, PartialEq)]
enum Overlap {
    ReadWrite,
    WriteWrite,
}

fn rule(session: &QuorumSession, overlap: Overlap) -> Html {
    let is_for_writes = overlap == Overlap::WriteWrite;
    let config = &session.config;
    let disjoint = disjoint_quorums(config, is_for_writes);
    let formula = config.total().map(|total| formula(config, total, is_for_writes));
    let sentence = match disjoint {
        Some(quorums) => disjoint_sentence(quorums, is_for_writes),
        None => overlap_guarantee(session, is_for_writes).to_owned(),
    };
    let play = disjoint.map(|quorums| {
        let scene = move |config: &QuorumConfig| scenes::with_disjoint(config, quorums, is_for_writes);
        scenes::play_button(session, "Play that case", scene)
    });

    let name = if is_for_writes { "Write-write overlap" } else { "Read-write overlap" };
    let is_lit = disjoint.is_none() && !config.is_sloppy();
    html! {
        <div class={classes!("working", "quorum-rule", is_lit.then_some("lit"))} role="group" aria-label={name}>
            { for formula }<p>{ with_terms(&sentence) }{ " " }{ for play }</p>
        </div>
    }
}

/// Returns a write quorum and a read quorum, or a second write quorum, that share no replica.
fn disjoint_quorums(config: &QuorumConfig, is_for_writes: bool) -> Option<(u32, u32)> {
    let analysis = Analysis::of(config);
    if is_for_writes {
        return analysis.writes.first_disjoint(&analysis.writes);
    }

    let (write, read) = analysis.writes.first_disjoint(&analysis.reads)?;
    // Ben stands beside the last replicas.
    let last = first(config.n) & !first(config.n.saturating_sub(config.r));
    Some((write, if config.counts_replicas() { last } else { read }))
}

/// Returns whether 2W, or else R + W, exceeds `total`.
fn holds(config: &QuorumConfig, total: u8, is_for_writes: bool) -> bool {
    let other = if is_for_writes { config.w } else { config.r };
    VotingRules::new(total).must_overlap(other, config.w)
}

/// Renders the rule's inequality, in letters and with the values filled in.
fn formula(config: &QuorumConfig, total: u8, is_for_writes: bool) -> Html {
    let QuorumConfig { r, w, .. } = *config;
    let left = if is_for_writes { "2W" } else { "R + W" };
    let values = if is_for_writes { format!("2 × {w}") } else { format!("{r} + {w}") };
    let sign = if holds(config, total, is_for_writes) { ">" } else { "≤" };
    let total_name = if config.counts_replicas() { "N" } else { "V" };
    let sloppy = if config.is_sloppy() { ", sloppy" } else { "" };
    let written = html! {
        <>
            { dynamic_text(format!("{left} {sign} {total_name}")) }
            { " " }
            { dynamic_text(format!("{values} {sign} {total}{sloppy}")) }
        </>
    };

    let sum = if is_for_writes { ("Twice W", 2 * u32::from(w)) } else { ("R plus W", u32::from(r) + u32::from(w)) };
    headline(written, overlap_sentence(sum, (total_name, total.into())))
}

fn disjoint_sentence((write, other): (u32, u32), is_for_writes: bool) -> String {
    let write = letters(write);
    let other = letters(other);
    if is_for_writes {
        format!("Writes to {write} and {other} do not overlap.")
    } else {
        format!("After a write to {write}, a read from {other} is [stale](term:stale-read).")
    }
}

/// Says what is guaranteed when no two quorums are disjoint.
fn overlap_guarantee(session: &QuorumSession, is_for_writes: bool) -> &'static str {
    let config = &session.config;
    if config.is_sloppy() {
        return SLOPPY_OVERLAP;
    }
    if config.total().is_some_and(|total| !holds(config, total, is_for_writes)) {
        return "They still overlap: a replica’s votes cannot be split.";
    }

    let has_older_writes =
        session.actions_so_far().iter().any(|action| matches!(action.kind, UserActionKind::Set("n" | "w", _)));
    match (is_for_writes, has_older_writes) {
        (false, true) => "Reads [overlap](term:quorum-overlap) every new write.",
        (false, false) => "Every read [overlaps](term:quorum-overlap) every completed write.",
        (true, true) => "Any two new writes overlap.",
        (true, false) => "Any two writes overlap.",
    }
}
