//! The map of W and R: the share of stale reads for every pair. Pressing a pair chooses it.

use faultline_model::protocols::leaderless::quorum_round::QuorumRound;
use faultline_model::protocols::quorum_system::formulas::is_overlapping;
use faultline_platform::format::percent_number;
use faultline_ui::icon::{self, icon};
use faultline_ui::memo::{Deferred, Memo, MemoKey};
use faultline_ui::text_field::InputValue;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::QuorumSession;
use crate::run::prices::{Situation, stale_percent};
use crate::settings::QuorumConfig;
use crate::settings::distance::READ_GAP;

/// The map follows the picture by a frame, because it can have 81 cells.
const DEFERRED: Deferred = Deferred { selector: ".pair-map", is_playing: false };
/// With more replicas, the cells have no room for their figures.
const FIGURES_N_MAX: u8 = 5;
/// The number of shades between no stale reads and nothing else.
const N_SHADES: f64 = 5.0;

/// What one pair of quorums gives.
#[derive(Clone, Copy)]
enum Outcome {
    TimesOut,
    NeverStale,
    Stale(f64),
}

pub fn pair_map(session: &QuorumSession, situation: &Situation) -> Html {
    let round = situation.round();
    let QuorumConfig { n, w, r, .. } = session.config;
    let is_fixed = ["w", "r"].iter().any(|key| session.access.locks(key) || session.is_fixed(key));
    let memo_key = MemoKey::new((round.clone(), n, w, r, is_fixed));

    let session = session.clone();
    let view = Callback::from(move |()| map(&session, &round, is_fixed));
    html! { <Memo {memo_key} {view} deferred={DEFERRED} /> }
}

fn map(session: &QuorumSession, round: &QuorumRound, is_fixed: bool) -> Html {
    let QuorumConfig { n, w: chosen_w, r: chosen_r, .. } = session.config;
    let rows = (1..=n).rev().map(|r| {
        let cells = (1..=n).map(|w| cell(session, w, r, Outcome::new(round, n, w, r)));
        html! { <div key={r}>{ heading(r, chosen_r) }{ for cells }</div> }
    });

    html! {
        <fieldset class="pair-map" aria-label="Stale reads for each W and R" disabled={is_fixed}>
            <span aria-hidden="true"><b>{ "R" }</b>{ ": Ben waits longer" }</span>
            <div>
                <>{ for rows }</>
                <div class="sizes"><i></i>{ for (1..=n).map(|w| heading(w, chosen_w)) }</div>
            </div>
            <span aria-hidden="true"><b>{ "W" }</b>{ ": Ana waits longer" }</span>
        </fieldset>
    }
}

fn heading(size: u8, chosen: u8) -> Html {
    html! { <i class={(size == chosen).then_some("chosen")} aria-hidden="true">{ size }</i> }
}

fn cell(session: &QuorumSession, w: u8, r: u8, outcome: Outcome) -> Html {
    let config = &session.config;
    let is_least_overlap = r + w == config.n + 1;
    let class = classes!(outcome.class(), is_least_overlap.then_some("edge"));
    let name = format!("W = {w}, R = {r}: {}", outcome.in_words());
    let checked = (w, r) == (config.w, config.r);
    let mark = outcome.mark(config.n);

    let session = session.clone();
    let onchange = Callback::from(move |_: Event| {
        // The second change joins the first, so that one Undo takes back both.
        session.set("w", InputValue { text: w.to_string(), undo_step: UndoStep::New });
        session.set("r", InputValue { text: r.to_string(), undo_step: UndoStep::Same });
    });

    html! {
        <label {class} title={name.clone()}>
            <input type="radio" name="pair-map" aria-label={name} {checked} {onchange} />
            <span aria-hidden="true">{ mark }</span>
        </label>
    }
}

impl Outcome {
    fn new(round: &QuorumRound, n: u8, w: u8, r: u8) -> Outcome {
        if round.n_crashes_survived(w, r).is_none() {
            return Outcome::TimesOut;
        }
        if is_overlapping(n, r, w) {
            return Outcome::NeverStale;
        }
        round.stale_share(w, r, READ_GAP).map_or(Outcome::TimesOut, Outcome::Stale)
    }

    fn class(self) -> String {
        match self {
            Outcome::TimesOut => "fails".to_owned(),
            Outcome::NeverStale => "safe".to_owned(),
            Outcome::Stale(share) => format!("shade-{}", (share * N_SHADES).min(N_SHADES - 1.0) as u8),
        }
    }

    fn in_words(self) -> String {
        match self {
            Outcome::TimesOut => "requests time out".to_owned(),
            Outcome::NeverStale => "never stale".to_owned(),
            Outcome::Stale(share) => format!("{} stale", stale_percent(share, 0)),
        }
    }

    /// Renders what a cell of a map for `n` replicas shows.
    fn mark(self, n: u8) -> Html {
        match self {
            Outcome::TimesOut => icon(icon::CROSS),
            Outcome::NeverStale => icon(icon::TICK),
            Outcome::Stale(_) if n > FIGURES_N_MAX => Html::default(),
            Outcome::Stale(share) if share < 0.01 => dynamic_text("<1"),
            Outcome::Stale(share) if n > 3 => dynamic_text(percent_number(share, 0)),
            Outcome::Stale(share) => dynamic_text(stale_percent(share, 0)),
        }
    }
}
