//! The hook that holds the current round. It is kept in sessionStorage, so it survives a reload or a visit to a lab.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_platform::browser::{self, storage};
use faultline_platform::navigation::{NavigationKind, use_site};
use faultline_study::round::Round;
use yew::prelude::*;

use crate::pages::quiz::card_view::{is_session_kept, kept_draft};

/// Returns the storage key for a round. Each page has its own, so looking a card up does not end the day's round.
fn storage_key(round_key: &str) -> String {
    format!("faultline.round.{}", round_key.split(['?', ' ']).next().unwrap_or_default())
}

/// Handle for reading and changing the current round.
#[derive(Clone)]
pub struct RoundHandle {
    pub round: Round,
    /// The position at which the round was started or continued.
    pub start: usize,
    latest: Rc<RefCell<Option<(Round, usize)>>>,
    render: UseForceUpdateHandle,
}

impl PartialEq for RoundHandle {
    fn eq(&self, other: &Self) -> bool {
        self.round == other.round
    }
}

impl RoundHandle {
    /// Changes the latest state, which may be newer than the last render.
    pub fn update(&self, change: impl FnOnce(&mut Round)) {
        if let Some((round, _)) = &mut *self.latest.borrow_mut() {
            change(round);
            keep(round);
        }
        self.render.force_update();
    }
}

fn keep(round: &Round) {
    if is_session_kept() {
        storage::write_session(&storage_key(&round.key), &round.to_text());
    }
}

/// Continues the round with this `key`, or starts one with the cards that `draw` returns once they are known.
///
/// A finished round is shown again only if the URL names a position in it, or the student has gone back to it.
#[hook]
pub fn use_round(key: String, names_position: bool, draw: impl FnOnce() -> Option<Vec<String>>) -> Option<RoundHandle> {
    let is_revisit = use_site().navigation_kind == NavigationKind::History;
    let latest = use_mut_ref(|| None::<(Round, usize)>);
    let render = use_force_update();

    let may_show_finished = names_position || is_revisit;
    let is_wanted = |round: &Round| round.key == key && (!round.is_finished || may_show_finished);
    let current = latest.take().filter(|(round, _)| is_wanted(round)).or_else(|| {
        // A kept round that was never begun is drawn afresh, unless the student has gone back to it.
        let round = match kept_round(&key) {
            Some(round) if is_wanted(&round) && (is_revisit || is_begun(&round)) => round,
            _ => Round::new(key.clone(), new_seed(), draw()?),
        };
        keep(&round);
        let start = round.first_open();
        Some((round, start))
    });

    latest.replace(current.clone());
    current.map(|(round, start)| RoundHandle { round, start, latest, render })
}

/// Returns the round that is kept for the page of `key`. It may have another key.
fn kept_round(key: &str) -> Option<Round> {
    if !is_session_kept() {
        return None;
    }
    Round::parse(&storage::read_session(&storage_key(key))?)
}

/// Returns whether any card has an answer or a draft.
fn is_begun(round: &Round) -> bool {
    round.latest().is_some()
        || round.cards.iter().enumerate().any(|(at, card)| kept_draft(card, round.seed_at(at)).is_some())
}

fn new_seed() -> u64 {
    // Prerendering must be deterministic.
    if browser::IS_BROWSER { browser::new_seed().unwrap_or_default() } else { 0 }
}
