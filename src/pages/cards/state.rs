//! The hook that holds the current round. It is kept in sessionStorage, so it survives a reload or a visit to a lab.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

use crate::platform::browser::{self, storage};
use crate::platform::embed;
use crate::platform::navigation::{NavigationKind, use_site};
use crate::study::round::Round;

const KEY: &str = "faultline.round";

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
            if is_kept() {
                storage::write_session(KEY, &round.to_text());
            }
        }
        self.render.force_update();
    }
}

fn is_kept() -> bool {
    browser::IS_BROWSER && !embed::is_embedded()
}

/// Continues the round with this `key`, or starts one with the cards that `draw` returns once they are known.
///
/// A finished round is shown again only if the URL names a position in it, or the student has gone back to it.
#[hook]
pub fn use_round(key: String, names_position: bool, draw: impl FnOnce() -> Option<Vec<String>>) -> Option<RoundHandle> {
    let is_revisit = use_site().navigation_kind == NavigationKind::History;
    let (latest, render) = (use_mut_ref(|| None::<(Round, usize)>), use_force_update());
    let is_wanted = |round: &Round| round.key == key && (!round.is_finished || names_position || is_revisit);
    let kept = || {
        let text = is_kept().then(|| storage::read_session(KEY)).flatten()?;
        Round::parse(&text).filter(|round| is_wanted(round) && round.latest().is_some())
    };
    // Prerendering must be deterministic.
    let seed = || browser::IS_BROWSER.then(browser::new_seed).flatten().unwrap_or_default();
    let current = latest.take().filter(|(round, _)| is_wanted(round)).or_else(|| {
        let round = kept().or_else(|| Some(Round::new(key.clone(), seed(), draw()?)))?;
        Some((round.clone(), round.first_open()))
    });
    latest.replace(current.clone());
    current.map(|(round, start)| RoundHandle { round, start, latest, render })
}
