//! What is fetched once the picture stands: the promises, and all that the lab offers below it.

use yew::prelude::*;

use super::challenge::condition;
use super::panels::{machines, presence, times, ways};
use super::run::QueuesRun;
use super::settings::QueuesConfig;
use super::words;
use crate::kit::drawers::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::kit::queue_stage::QueueVisit;
use crate::kit::setting::Config;
use crate::ui::challenges::challenges;
use crate::ui::verdicts::folded_verdicts;

/// What it is made from.
pub type QueuesVisit = QueueVisit<QueuesConfig, QueuesRun>;

/// What is promised of the run, in a line that unfolds.
pub fn promises(of: &QueuesVisit) -> Html {
    folded_verdicts(&words::verdicts(&of.session.config, &of.run), &of.playhead)
}

static PANELS: Panels<QueuesVisit> = Panels {
    drawers: &[
        challenges_drawer(|of| {
            challenges(super::LAB.id, |name, value| condition(name, value, &of.session.config, &of.run))
        }),
        drawer("drawer-times", words::TIMES, waits),
        drawer("drawer-ways", words::WAYS, |of| ways(&of.run)),
        drawer("drawer-machines", words::MACHINES, |of| machines(&of.session, of.frame.room.is_narrow)),
        drawer(SETTINGS_DRAWER, words::SETTINGS, |of| {
            of.settings(words::SETTINGS, &["work", "s", "slow", "promise", "calls", "requests", "seed"], words::RESET)
        }),
    ],
    report: |of| words::report(&of.session.config, &of.run),
};

/// All that the lab offers.
pub fn drawers(of: &QueuesVisit) -> Html {
    of.frame
        .drawers(of, &PANELS, &of.stamp(), |of| of.session.config.to_signed_query(&of.run.outcome.fingerprint_text()))
}

fn waits(of: &QueuesVisit) -> Html {
    let (config, run, is_narrow) = (&of.session.config, &of.run, of.frame.room.is_narrow);
    html! { <div class="panels">{ times(config, run, is_narrow) }{ presence(run, is_narrow) }</div> }
}
