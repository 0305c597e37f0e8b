//! The panel "Legal pairs": every choice of R and W, judged by the two rules of voting.

use faultline_model::quorum_system::VotingRules;
use yew::prelude::*;

use super::super::controls::change_quorums;
use super::QuorumSession;
use crate::labs::quorum::settings::{N_MAX, PreferredQuorums};
use crate::platform::browser;
use crate::ui::widgets::{dynamic_text, paragraph};

/// A kind of pair: its class, its sign and its accessible name.
type Kind = (&'static str, &'static str, &'static str);

const MINIMAL: Kind = ("minimal", "★", "legal and minimal");
const LEGAL: Kind = ("legal", "✓", "legal");
const WRITES_MISS: Kind = ("writes-miss", "○", "breaks the write-write rule");
const READS_MISS: Kind = ("reads-miss", "·", "breaks the read-write rule");

pub fn panel(session: &QuorumSession) -> Html {
    match session.config.total() {
        None => paragraph("These quorums are sets of replicas, so there are no numbers R and W to choose."),
        Some(total) if total > N_MAX => minimal_pairs(session, total),
        Some(total) => html! { <>{ table(session, total) }{ key(total, session.config.counts_replicas()) }</> },
    }
}

fn choose(session: &QuorumSession, (r, w): (u8, u8)) {
    change_quorums(session, false, move |config| {
        (config.r, config.w, config.preferred) = (r, w, PreferredQuorums::default())
    });
}

fn on_press(session: &QuorumSession, pair: (u8, u8)) -> Callback<MouseEvent> {
    let session = session.clone();
    Callback::from(move |_| choose(&session, pair))
}

/// Renders a button for each pair. Only the current one is in the tab order, and the arrow keys move it.
fn table(session: &QuorumSession, total: u8) -> Html {
    let rules = VotingRules::new(total);
    let current = (session.config.r, session.config.w);
    let cell = |r: u8, w: u8| {
        let (class, sign, name) = match (rules.must_overlap(r, w), rules.must_overlap(w, w)) {
            (false, _) => READS_MISS,
            (true, false) => WRITES_MISS,
            (true, true) if rules.must_overlap(r - 1, w) => LEGAL,
            (true, true) => MINIMAL,
        };
        let is_current = (r, w) == current;
        html! {
            <td key={r}>
                <button type="button" {class} data-pair={format!("{r}-{w}")} aria-label={format!("R = {r}, W = {w}: {name}")}
                    aria-pressed={is_current.to_string()} tabindex={if is_current { "0" } else { "-1" }}
                    onclick={on_press(session, (r, w))}>{ sign }</button>
            </td>
        }
    };
    let heading = |scope: &'static str, letter: &str, size: u8| {
        html! { <th key={format!("{letter}{size}")} {scope}><span class="hidden-name">{ letter }</span>{ size }</th> }
    };
    let row = |w: u8| html! { <tr key={w}>{ heading("row", "W = ", w) }{ by_size(total, |r| cell(r, w)) }</tr> };
    let own = session.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let (r, w) = match (event.key().as_str(), current) {
            ("ArrowLeft", (r, w)) => (r - 1, w),
            ("ArrowRight", (r, w)) => (r + 1, w),
            ("ArrowUp", (r, w)) => (r, w - 1),
            ("ArrowDown", (r, w)) => (r, w + 1),
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        let r = r.clamp(1, total);
        let w = w.clamp(1, total);
        browser::focus(&format!("[data-pair='{r}-{w}']"));
        choose(&own, (r, w));
    });
    html! {
        <table class={classes!("pair-table", (total > 7).then_some("large"))} aria-label="Every R and W" {onkeydown}>
            <thead><tr><td aria-hidden="true">{ "W↓ R→" }</td>{ by_size(total, |r| heading("col", "R = ", r)) }</tr></thead>
            <tbody>{ by_size(total, row) }</tbody>
        </table>
    }
}

fn by_size(total: u8, render: impl Fn(u8) -> Html) -> Html {
    (1..=total).map(render).collect()
}

fn key(total: u8, counts_replicas: bool) -> Html {
    let rules = VotingRules::new(total);
    let name = if counts_replicas { "N" } else { "V" };
    let entries = [
        (LEGAL, format!("{} legal", rules.n_legal())),
        (MINIMAL, format!("{} of them minimal", rules.minimal().len())),
        (
            WRITES_MISS,
            format!(
                "{} illegal: 2W ≤ {name}, so two writes can miss each other. Only Gifford’s voting forbids that; \
                 the story’s store orders writes by timestamp",
                rules.n_overlapping() - rules.n_legal()
            ),
        ),
        (READS_MISS, format!("{} illegal: R + W ≤ {name}", u32::from(total).pow(2) - rules.n_overlapping())),
    ];
    let entry = |((class, sign, _), text): (Kind, String)| {
        html! { <li><i {class} aria-hidden="true">{ sign }</i>{ dynamic_text(text) }</li> }
    };
    html! { <ul class="pair-key">{ for entries.map(entry) }</ul> }
}

fn minimal_pairs(session: &QuorumSession, total: u8) -> Html {
    let rules = VotingRules::new(total);
    let current = (session.config.r, session.config.w);
    let chip = |(r, w): (u8, u8)| {
        html! {
            <button key={format!("{r}-{w}")} type="button" aria-label={format!("R = {r}, W = {w}")}
                aria-pressed={((r, w) == current).to_string()} onclick={on_press(session, (r, w))}>{ format!("{r}, {w}") }</button>
        }
    };
    html! {
        <>
            <h2>{ dynamic_text(format!("{} legal pairs", rules.n_legal())) }</h2>
            { paragraph(format!("The table has room for {N_MAX} votes. These are the minimal pairs (R, W) for {total}:")) }
            <div class="quorum-chips">{ for rules.minimal().into_iter().map(chip) }</div>
        </>
    }
}
