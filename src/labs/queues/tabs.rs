//! Lazy-loaded chunk of the queueing lab: the verdicts and the tabs below the visualisation.

use yew::prelude::*;

use super::challenge::condition;
use super::panels::{machines, presence, times, ways};
use super::run::QueuesRun;
use super::settings::QueuesConfig;
use super::strings;
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::queue_page::QueueVisit;
use crate::lab_kit::setting::Config;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::viz::verdicts::folded_verdicts;

/// Props of the lazy-loaded views.
pub type QueuesVisit = QueueVisit<QueuesConfig, QueuesRun>;

/// Renders the collapsible verdict summary.
pub fn promises(of: &QueuesVisit) -> Html {
    folded_verdicts(&strings::verdicts(&of.session.config, &of.run), &of.playhead)
}

static PANELS: Panels<QueuesVisit> = Panels {
    drawers: &[
        challenges_drawer(|of| {
            challenges(super::LAB.id, |name, value| condition(name, value, &of.session.config, &of.run))
        }),
        drawer("drawer-times", strings::TIMES, waits),
        drawer("drawer-ways", strings::WAYS, |of| ways(&of.run)),
        drawer("drawer-machines", strings::MACHINES, |of| machines(&of.session, of.frame.room.is_narrow)),
        drawer(SETTINGS_DRAWER, strings::SETTINGS, |of| {
            of.settings(
                strings::SETTINGS,
                &["work", "s", "slow", "promise", "calls", "requests", "seed"],
                strings::RESET,
            )
        }),
    ],
    report: |of| strings::report(&of.session.config, &of.run),
};

pub fn drawers(of: &QueuesVisit) -> Html {
    of.frame
        .drawers(of, &PANELS, &of.stamp(), |of| of.session.config.to_signed_query(&of.run.outcome.fingerprint_text()))
}

fn waits(of: &QueuesVisit) -> Html {
    let (config, run, is_narrow) = (&of.session.config, &of.run, of.frame.room.is_narrow);
    html! { <div class="panels">{ times(config, run, is_narrow) }{ presence(run, is_narrow) }</div> }
}
