//! The panel "Legal pairs": every choice of R and W, judged by the two rules of voting.

use faultline_model::quorum_system::VotingRules;
use yew::prelude::*;

use super::super::controls::change_quorums;
use super::QuorumSession;
use crate::labs::quorum::settings::{N_MAX, PreferredQuorums};
use crate::platform::browser;
use crate::ui::widgets::{dynamic_text, paragraph};

/// How the table shows a kind of pair.
struct PairKind {
    class: &'static str,
    sign: &'static str,
    /// The accessible name.
    name: &'static str,
}

const MINIMAL: PairKind = PairKind { class: "minimal", sign: "★", name: "legal and minimal" };
const LEGAL: PairKind = PairKind { class: "legal", sign: "✓", name: "legal" };
const WRITES_MISS: PairKind = PairKind { class: "writes-miss", sign: "○", name: "breaks the write-write rule" };
const READS_MISS: PairKind = PairKind { class: "reads-miss", sign: "·", name: "breaks the read-write rule" };

pub fn panel(session: &QuorumSession) -> Html {
    match session.config.total() {
        None => paragraph("These quorums are sets of replicas, so there are no numbers R and W to choose."),
        Some(total) if total > N_MAX => minimal_pairs(session, total),
        Some(total) => html! { <>{ table(session, total) }{ key(total, session.config.counts_replicas()) }</> },
    }
}

fn choose(session: &QuorumSession, (r, w): (u8, u8)) {
    let is_gesture = false;
    change_quorums(session, is_gesture, move |config| {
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
    let headings = by_size(total, |r| heading("col", "R = ", r));
    let rows = by_size(total, |w| {
        let cells = by_size(total, |r| cell(session, &rules, r, w));
        html! { <tr key={w}>{ heading("row", "W = ", w) }{ cells }</tr> }
    });
    let onkeydown = on_arrow_key(session, total);

    html! {
        <table class={classes!("pair-table", (total > 7).then_some("large"))} aria-label="Every R and W" {onkeydown}>
            <thead><tr><td aria-hidden="true">{ "W↓ R→" }</td>{ headings }</tr></thead>
            <tbody>{ rows }</tbody>
        </table>
    }
}

fn heading(scope: &'static str, letter: &str, size: u8) -> Html {
    html! { <th key={format!("{letter}{size}")} {scope}><span class="hidden-name">{ letter }</span>{ size }</th> }
}

fn cell(session: &QuorumSession, rules: &VotingRules, r: u8, w: u8) -> Html {
    let PairKind { class, sign, name } = pair_kind(rules, r, w);
    let is_current = (r, w) == (session.config.r, session.config.w);

    html! {
        <td key={r}>
            <button
                type="button"
                {class}
                data-pair={format!("{r}-{w}")}
                aria-label={format!("R = {r}, W = {w}: {name}")}
                aria-pressed={is_current.to_string()}
                tabindex={if is_current { "0" } else { "-1" }}
                onclick={on_press(session, (r, w))}
            >
                { sign }
            </button>
        </td>
    }
}

fn pair_kind(rules: &VotingRules, r: u8, w: u8) -> PairKind {
    if !rules.must_overlap(r, w) {
        READS_MISS
    } else if !rules.must_overlap(w, w) {
        WRITES_MISS
    } else if rules.must_overlap(r - 1, w) {
        LEGAL
    } else {
        MINIMAL
    }
}

/// Returns the handler that chooses and focuses the neighbour of the current pair.
fn on_arrow_key(session: &QuorumSession, total: u8) -> Callback<KeyboardEvent> {
    let session = session.clone();
    let r = session.config.r;
    let w = session.config.w;

    Callback::from(move |event: KeyboardEvent| {
        let (r, w) = match event.key().as_str() {
            "ArrowLeft" => (r - 1, w),
            "ArrowRight" => (r + 1, w),
            "ArrowUp" => (r, w - 1),
            "ArrowDown" => (r, w + 1),
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();

        let r = r.clamp(1, total);
        let w = w.clamp(1, total);
        browser::focus(&format!("[data-pair='{r}-{w}']"));
        choose(&session, (r, w));
    })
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

    let entries = entries.map(|(PairKind { class, sign, .. }, text)| {
        html! { <li><i {class} aria-hidden="true">{ sign }</i>{ dynamic_text(text) }</li> }
    });
    html! { <ul class="pair-key">{ for entries }</ul> }
}

fn minimal_pairs(session: &QuorumSession, total: u8) -> Html {
    let rules = VotingRules::new(total);
    let introduction = format!("The table has room for {N_MAX} votes. These are the minimal pairs (R, W) for {total}:");
    let chips = rules.minimal().into_iter().map(|(r, w)| pair_chip(session, r, w));

    html! {
        <>
            <h2>{ dynamic_text(format!("{} legal pairs", rules.n_legal())) }</h2>
            { paragraph(introduction) }
            <div class="quorum-chips">{ for chips }</div>
        </>
    }
}

fn pair_chip(session: &QuorumSession, r: u8, w: u8) -> Html {
    let is_current = (r, w) == (session.config.r, session.config.w);
    html! {
        <button
            key={format!("{r}-{w}")}
            type="button"
            aria-label={format!("R = {r}, W = {w}")}
            aria-pressed={is_current.to_string()}
            onclick={on_press(session, (r, w))}
        >
            { format!("{r}, {w}") }
        </button>
    }
}
