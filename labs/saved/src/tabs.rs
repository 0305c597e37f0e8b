//! Lazy-loaded chunk of the crash recovery lab: the tabs.

use std::rc::Rc;

use faultline_lab_kit::controls::advanced::{ADVANCED, advanced_with};
use faultline_lab_kit::controls::fields;
use faultline_lab_kit::controls::lockable::Lockable;
use faultline_lab_kit::frame::tabs::{TabSet, goal_section, section};
use faultline_lab_kit::layout::{LabLayout, Tab};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_lab_kit::settings::setting::Config;
use faultline_model::topics::estimates::checkpoint_interval;
use faultline_model::topics::storage::formulas::{sample_cost, sample_lost};
use faultline_model::topics::storage::power_cut::{CrashPoint, Plan, RecoveryResult, all_disks};
use faultline_platform::content::Inline;
use faultline_platform::format::{self, fixed};
use faultline_ui::sortable_list::sortable_list;
use faultline_ui::table::{head, row, table};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{hint, panel, paragraph, placeholder};
use faultline_viz::verdicts::guarantee_list;
use yew::prelude::*;

use super::challenge::measures;
use super::settings::SavedConfig;
use super::view_model::Snapshot;
use super::{fingerprint, report, strings, theory};

/// Maximum number of disk states listed, worst first.
const N_LISTED_MAX: usize = 16;
/// Number of power cuts or failures in each Monte Carlo estimate.
const N_TRIALS: u32 = 10_000;
/// Cap on simulated changes. When a power cut loses many, each trial costs more, and fewer are needed for the same
/// precision.
const N_CHANGES_MAX: u32 = 1_000_000;

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct SavedTabProps {
    pub session: Session<SavedConfig>,
    pub crash_points: Rc<Vec<CrashPoint>>,
    pub layout: LabLayout,
}

const GUARANTEES: &str = "Guarantees";
/// Shown in place of the guarantees and the disk states while power cuts are disabled.
const NO_POWER_CUT: &str = "The power stays on, so nothing is tested. Choose the moment “Power cut” or “Recovered”.";
const SETTINGS: &str = "Pages and disk";

static TABS: TabSet<SavedTabProps> = TabSet {
    sections: &[
        section(Tab::Settings, strings::STEPS, |props| steps_tab(&props.session)),
        goal_section(|props| if props.session.is_brought("order") { step_list(&props.session) } else { placeholder() }),
        section(Tab::Run, GUARANTEES, |props| {
            let list = guarantee_list(strings::guarantees(&props.session.config.plan(), &props.crash_points));
            panel(
                "guarantees",
                GUARANTEES,
                vec![if props.crash_points.is_empty() { paragraph(NO_POWER_CUT) } else { list }],
            )
        }),
        section(Tab::Run, strings::DISKS, |props| disks_tab(props, &props.session.config.plan())),
        section(Tab::Theory, MAIN_IDEA, |props| theory::main_idea(props.layout.viewport.is_narrow)),
        section(Tab::Settings, SETTINGS, |props| settings_tab(&props.session)),
        section(Tab::Settings, ADVANCED, |props| {
            advanced_with(&props.session, || metrics_tab(&props.session, props.layout.is_open(Tab::Settings)))
        }),
    ],
    condition: |props, name, value| measures().evaluate(name, value, &props.session.config, &props.crash_points),
    vocabulary: || measures().vocabulary,
    report: |props| report::report(&props.session.config, &props.crash_points),
};

pub fn render_tabs(props: &SavedTabProps) -> Html {
    props.layout.render_tabs(props, &TABS, &props.session.memo_key(), |props| {
        props.session.config.to_permalink_query(&fingerprint(&props.session.config.plan(), &props.crash_points))
    })
}

/// Renders the list of steps in its tab, unless the open goal has brought it.
fn steps_tab(session: &Session<SavedConfig>) -> Html {
    if session.is_brought("order") { placeholder() } else { panel("program", strings::STEPS, vec![step_list(session)]) }
}

/// Renders the reorderable list of steps. Those below the end marker are omitted.
fn step_list(session: &Session<SavedConfig>) -> Html {
    let order = session.config.order.clone();
    let name = |step: Option<_>| {
        vec![Inline::Text(step.map_or("The program ends here and skips the steps below.", strings::step).to_owned())]
    };
    let names: Vec<Vec<Inline>> = order.to_list().into_iter().map(name).collect();
    let names: Vec<&[Inline]> = names.iter().map(Vec::as_slice).collect();
    let session = session.clone();
    let on_move = Callback::from(move |by: [usize; 2]| {
        session.change(UndoStep::New, move |config| config.reorder(config.order.moved(by)));
    });
    html! {
        <Lockable setting="order">
            <div role="group" aria-label={strings::ORDER_LABEL} data-setting="order">
                { sortable_list(&names, &on_move) }
            </div>
        </Lockable>
    }
}

/// Renders a button for each power cut, and the disk states of the one in the picture.
fn disks_tab(props: &SavedTabProps, plan: &Plan) -> Html {
    if props.crash_points.is_empty() {
        return panel("listed", strings::DISKS, vec![paragraph(NO_POWER_CUT)]);
    }

    let selected = Snapshot::new(&props.session.config).at;
    let crash_points = props.crash_points.iter().enumerate();
    let buttons =
        crash_points.map(|(at, cut)| cut_button(&props.session, at, strings::line(plan, cut), at == selected));
    let buttons = html! {
        <Lockable setting="row">
            <ul class="presets" aria-label={strings::CUT_AFTER_LABEL}>{ for buttons }</ul>
        </Lockable>
    };

    let cut = &props.crash_points[selected];
    let n_more = cut.disks.len().saturating_sub(N_LISTED_MAX);
    let children = vec![
        hint("Choose a power cut here or in the picture. The worst states are listed first."),
        buttons,
        worst_disks_table(plan, cut),
        if n_more > 0 { paragraph(and_more(n_more)) } else { placeholder() },
        paragraph(total_text(plan, &props.crash_points)),
    ];
    panel("listed", strings::DISKS, children)
}

/// Says that `n` further disk states are not listed.
fn and_more(n: usize) -> String {
    format!("And {n} more.")
}

/// Counts the distinct disk states and those that violate a guarantee.
fn total_text(plan: &Plan, crash_points: &[CrashPoint]) -> String {
    let disks = all_disks(crash_points);
    let n_with = |result| disks.iter().filter(|disk| disk.recovery_result(plan) == result).count();
    let n_half = n_with(RecoveryResult::Torn);
    let n_lost = n_with(RecoveryResult::Lost);
    format!(
        "Disk states over all power cuts, each counted once: {}. Torn: {n_half}. Acknowledged but lost: {n_lost}.",
        disks.len()
    )
}

fn cut_button(session: &Session<SavedConfig>, at: usize, label: String, is_selected: bool) -> Html {
    let session = session.clone();
    let onclick = Callback::from(move |_: MouseEvent| session.change(UndoStep::New, move |config| config.move_cut(at)));
    html! {
        <li key={at}>
            <button type="button" {onclick} aria-pressed={is_selected.to_string()}>{ label }</button>
        </li>
    }
}

fn worst_disks_table(plan: &Plan, cut: &CrashPoint) -> Html {
    let mut disks = cut.disks.clone();
    disks.sort_by_key(|disk| std::cmp::Reverse(disk.recovery_result(plan)));

    let rows = disks.into_iter().take(N_LISTED_MAX).map(|disk| {
        let [pages, log, after, result] = strings::disk(plan, disk);
        row(pages, vec![log, after, result])
    });
    table(strings::DISKS, &head(&["Pages on disk", "Log on disk", "Pages after recovery", "Result"]), rows.collect())
}

/// Renders throughput, data loss and checkpoint cost. The simulation takes several milliseconds, so it only runs while
/// the tab is open.
fn metrics_tab(session: &Session<SavedConfig>, is_open: bool) -> Html {
    let keys = ["together", "takes", "rate", "every", "checkpoint", "failure"];
    panel(
        "figures",
        strings::METRICS,
        vec![
            hint(
                "Group commit shares one fsync between changes, and periodic flushing trades durability for speed. \
                 The simulated figures are 95 % confidence intervals from up to 10,000 power cuts or failures.",
            ),
            fields(session, "many", &keys),
            if is_open { metrics_table(&session.config) } else { placeholder() },
        ],
    )
}

/// Renders the closed forms next to the Monte Carlo estimates.
fn metrics_table(config: &SavedConfig) -> Html {
    let &SavedConfig { rate, flush_interval, checkpoint, mtbf, .. } = config;
    let per_cut = (u64::from(rate) * flush_interval.0 / 1_000_000) as u32 + 1;
    let lost = sample_lost(rate, flush_interval, N_TRIALS.min(N_CHANGES_MAX / per_cut), 1).map(|mean| {
        format!("{} to {}", fixed(mean.value - mean.half_width, 1), fixed(mean.value + mean.half_width, 1))
    });
    let cost = sample_cost(checkpoint, checkpoint_interval(checkpoint, mtbf), mtbf, N_TRIALS, 1).map(|mean| {
        format!(
            "{} to {}",
            format::percent(mean.value - mean.half_width, 1),
            format::percent(mean.value + mean.half_width, 1)
        )
    });
    let simulated = [None, lost, None, None, cost].map(|figure| figure.unwrap_or_else(|| "–".to_owned()));
    let line = |((name, exact), simulated)| row(name, vec![exact, simulated]);
    let rows = strings::closed_forms(config).into_iter().zip(simulated).map(line).collect();
    table(strings::METRICS, &head(&["Measure", "Formula", "Simulated"]), rows)
}

fn settings_tab(session: &Session<SavedConfig>) -> Html {
    panel("more-settings", SETTINGS, vec![fields(session, "many", &["force", "pages", "cut"])])
}
