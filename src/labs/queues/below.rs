//! What is fetched once the picture stands: the promises, and all that the lab offers below it.

use yew::prelude::*;

use super::challenge::condition;
use super::panels::{machines, presence, times, ways};
use super::run::Run;
use super::settings::QueuesConfig;
use super::words;
use crate::kit::queue_page::{self, Offer};
use crate::ui::challenges::challenges;
use crate::ui::verdicts::folded_verdicts;

/// What it is made from.
pub type Below = queue_page::Below<QueuesConfig, Run>;

static OFFER: Offer<QueuesConfig, Run> = Offer {
    marked: |of| challenges(super::LAB.id, |name, value| condition(name, value, &of.session.config, &of.run)),
    own: &[
        ("drawer-times", words::TIMES, waits),
        ("drawer-ways", words::WAYS, |of| ways(&of.run)),
        ("drawer-machines", words::MACHINES, |of| machines(&of.session, of.is_narrow)),
    ],
    settings: (words::SETTINGS, &["work", "s", "slow", "promise", "calls", "requests", "seed"], words::RESET),
    fingerprint: |run| run.outcome.fingerprint_text(),
    report: words::report,
};

/// What is promised of the run, in a line that unfolds.
pub fn promises(of: &Below) -> Html {
    folded_verdicts(&words::verdicts(&of.session.config, &of.run), &of.playhead)
}

/// All that the lab offers.
pub fn drawers(of: &Below) -> Html {
    of.drawers(&OFFER)
}

fn waits(of: &Below) -> Html {
    let (config, run) = (&of.session.config, &of.run);
    html! { <div class="panels">{ times(config, run, of.is_narrow) }{ presence(run, of.is_narrow) }</div> }
}
