//! Lazy-loaded chunk of the crash recovery lab: the tabs below the visualisation.

use std::rc::Rc;

use faultline_model::maths::durability::{sample_cost, sample_lost};
use faultline_model::maths::estimates::checkpoint_interval;
use faultline_model::storage::power_cut::{Cut, Plan};
use yew::prelude::*;

use super::challenge::condition;
use super::settings::SavedConfig;
use super::{fingerprint, strings};
use crate::content::Inline;
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::controls::{fields, session_tools};
use crate::lab_kit::layout::Frame;
use crate::lab_kit::session::Session;
use crate::lab_kit::setting::Config;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::ui::flashcard::ordering::movable;
use crate::ui::format::fixed;
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{hint, nothing, panel, paragraph};

/// Id of the tab with the selected row's disk states.
pub const DISKS_DRAWER: &str = "drawer-disks";
const FIGURES_DRAWER: &str = "drawer-figures";
/// Maximum number of disk states listed, worst first.
const N_LISTED_MAX: usize = 16;
/// Number of power cuts or failures in each Monte Carlo estimate.
const N_PLAYED: u32 = 10_000;
/// Cap on simulated changes. When a power cut loses many, each trial costs more, and fewer are needed for the same
/// precision.
const N_CHANGES_MAX: u32 = 1_000_000;

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct SavedVisit {
    pub session: Session<SavedConfig>,
    pub cuts: Rc<Vec<Cut>>,
    /// Called with the index of the row that the user selects.
    pub on_choose: Callback<usize>,
    pub frame: Frame,
}

static PANELS: Panels<SavedVisit> = Panels {
    drawers: &[
        drawer("drawer-program", strings::STEPS, |of| program(&of.session)),
        challenges_drawer(|of| {
            challenges(super::LAB.id, |name, value| condition(name, value, &of.session.config, &of.cuts))
        }),
        drawer(DISKS_DRAWER, strings::DISKS, |of| disks(of, &of.session.config.plan())),
        drawer(FIGURES_DRAWER, strings::FIGURES, |of| figures(&of.session, of.frame.has_open(FIGURES_DRAWER))),
        drawer(SETTINGS_DRAWER, strings::SETTINGS, |of| settings(&of.session)),
    ],
    report: |of| strings::report(&of.session.config, &of.cuts),
};

pub fn drawers(of: &SavedVisit) -> Html {
    of.frame.drawers(of, &PANELS, &of.session.stamp(), |of| {
        of.session.config.to_signed_query(&fingerprint(&of.session.config.plan(), &of.cuts))
    })
}

/// Renders the reorderable list of steps. Those below the end marker are omitted.
fn program(session: &Session<SavedConfig>) -> Html {
    let order = session.config.order.clone();
    let name = |step: Option<_>| vec![Inline::Text(step.map_or(strings::END, strings::step).to_owned())];
    let names: Vec<Vec<Inline>> = order.listed().into_iter().map(name).collect();
    let names: Vec<&[Inline]> = names.iter().map(Vec::as_slice).collect();
    let session = session.clone();
    let on_move = Callback::from(move |by: [usize; 2]| {
        session.change(false, move |config| config.order = config.order.moved(by));
    });
    let steps = html! { <div role="group" aria-label={strings::ORDER_LABEL}>{ movable(&names, &on_move) }</div> };
    panel("program", strings::STEPS, vec![steps])
}

/// Renders a button for each row, and the disk states of the selected one.
fn disks(of: &SavedVisit, plan: &Plan) -> Html {
    let chosen = usize::from(of.session.config.row).min(of.cuts.len().saturating_sub(1));
    let button = |(at, cut): (usize, &Cut)| {
        let on_choose = of.on_choose.clone();
        let onclick = Callback::from(move |_: MouseEvent| on_choose.emit(at));
        html! {
            <li key={at}>
                <button type="button" {onclick} aria-pressed={(at == chosen).to_string()}>{ strings::line(plan, cut) }</button>
            </li>
        }
    };
    let mut disks = of.cuts.get(chosen).map(|cut| cut.disks.clone()).unwrap_or_default();
    disks.sort_by_key(|disk| std::cmp::Reverse(disk.fate(plan)));
    let n_more = disks.len().saturating_sub(N_LISTED_MAX);
    let line = |disk| {
        let [pages, log, after, fate] = strings::disk(plan, disk);
        row(pages, vec![log, after, fate])
    };
    let rows = disks.into_iter().take(N_LISTED_MAX).map(line).collect();
    panel(
        "listed",
        strings::DISKS,
        vec![
            hint(strings::DISKS_HINT),
            html! { <ul class="presets">{ for of.cuts.iter().enumerate().map(button) }</ul> },
            table(strings::DISKS, &head(&strings::DISKS_HEAD), rows),
            if n_more > 0 { paragraph(strings::and_more(n_more)) } else { nothing() },
            paragraph(strings::total(plan, &of.cuts)),
        ],
    )
}

/// Renders throughput, data loss and checkpoint cost. The simulation takes several milliseconds, so it only runs while
/// the tab is open.
fn figures(session: &Session<SavedConfig>, is_open: bool) -> Html {
    let keys = ["together", "takes", "rate", "every", "checkpoint", "failure"];
    panel(
        "figures",
        strings::FIGURES,
        vec![
            hint(strings::FIGURES_HINT),
            fields(session, "many", &keys),
            if is_open { played(&session.config) } else { nothing() },
        ],
    )
}

/// Renders the closed forms next to the Monte Carlo estimates.
fn played(config: &SavedConfig) -> Html {
    let &SavedConfig { rate, every, checkpoint, mtbf, .. } = config;
    let per_cut = (u64::from(rate) * every.0 / 1_000_000) as u32 + 1;
    let lost = sample_lost(rate, every, N_PLAYED.min(N_CHANGES_MAX / per_cut), 1)
        .map(|mean| format!("{} to {}", fixed(mean.value - mean.half, 1), fixed(mean.value + mean.half, 1)));
    let cost = sample_cost(checkpoint, checkpoint_interval(checkpoint, mtbf), mtbf, N_PLAYED, 1).map(|mean| {
        format!("{} to {}", strings::percent(mean.value - mean.half), strings::percent(mean.value + mean.half))
    });
    let simulated = [None, lost, None, None, cost].map(|figure| figure.unwrap_or_else(|| "–".to_owned()));
    let line = |((name, exact), simulated)| row(name, vec![exact, simulated]);
    let rows = strings::closed_forms(config).into_iter().zip(simulated).map(line).collect();
    table(strings::FIGURES, &head(&strings::FIGURES_HEAD), rows)
}

fn settings(session: &Session<SavedConfig>) -> Html {
    html! {
        <div class="panel">
            { fields(session, "many", &["force", "checksum", "pages", "cut"]) }
            <p class="tools">{ session_tools(session, strings::RESET) }</p>
        </div>
    }
}
