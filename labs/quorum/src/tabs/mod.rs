//! The quorum lab's lazily loaded parts: the action menu, the verdicts and the tabs.

pub mod metrics;
mod sampling;
mod scene_theory;
mod staleness_curve;
mod theory;
mod theory_figures;

use std::rc::Rc;

use faultline_lab_kit::cluster::tabs::counterexample::goal::shorter_run;
use faultline_lab_kit::cluster::tabs::counterexample::{SearchRequest, search, searchable_verdicts};
use faultline_lab_kit::cluster::tabs::props::ClusterTabProps;
use faultline_lab_kit::controls::advanced::{ADVANCED, advanced};
use faultline_lab_kit::frame::tabs::{TabSet, goal_section, section};
use faultline_lab_kit::goals::Condition;
use faultline_lab_kit::guide::challenges::RunStatus;
use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::real_system::named_configs::{RIAK, RIAK_STRICT, TEXTBOOK_LEADERLESS, named_configs_panel};
use faultline_lab_kit::real_system::tab::{real_system_section, simulated_recording};
use faultline_lab_kit::sections::theory::folded;
use faultline_model::protocols::leaderless::wars::Evaluated;
use faultline_model::sim::history::Command;
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_builtin;
use faultline_ui::lazy_view;
use faultline_ui::memo::MemoKey;
use faultline_ui::widgets::placeholder;
use faultline_viz::fault_menu::{ClientOpButton, MenuOptions};
use yew::prelude::*;

use self::metrics::{availability, latencies, quorum_figures, staleness, strict_note};
use self::sampling::{Demand, use_samples};
use self::theory::{theory, voting_rules};
use super::run::challenge::{QuorumResults, measures};
use super::run::{self, ClosedForm, report};
use super::settings::QuorumConfig;
use super::view::controls::{network, replication};

lazy_view! { static SEARCH: SearchRequest<QuorumConfig> = quorum_search::quorum_search(search_view); }

/// Renders the collapsible verdicts, with counterexample search.
pub fn guarantees(page: &ClusterTabProps<QuorumConfig>) -> Html {
    searchable_verdicts(page, &SEARCH)
}

/// Searches for a run that violates the requested property.
fn search_view(request: &SearchRequest<QuorumConfig>) -> Html {
    search(request, run::search_spec(request.page.config(), request.property))
}

static TABS: TabSet<QuorumTabProps> = TabSet {
    sections: &[
        section(Tab::Run, "Guarantees", |props| guarantees(&props.page)),
        section(Tab::Run, "", |props: &QuorumTabProps| quorum_figures(props.page.config(), &props.exact)).also_live(),
        goal_section(|props| shorter_run(&props.page, &SEARCH)),
        section(Tab::Theory, "Why it works, and what it costs", |props| {
            if props.page.config().counts_replicas() {
                html! { <>{ strict_note(props.page.config()) }{ theory(&props.page) }</> }
            } else {
                voting_rules(availability(&props.page.session, &props.exact))
            }
        }),
        section(Tab::Theory, "", |props| {
            if props.page.config().is_sampled() {
                folded(
                    "Detailed tables: fresh reads, latency and availability, with the lab’s own latency",
                    metrics_tab(props),
                )
            } else {
                placeholder()
            }
        }),
        section(Tab::Theory, "Riak", |props| {
            real_system_section(&props.page.layout, super::picture::layout::plain_layout)
        }),
        section(Tab::Settings, "Repair · Conflicts · Network", settings_tab),
        section(Tab::Settings, ADVANCED, |props| advanced(&props.page.session)),
    ],
    condition: quorum_condition,
    vocabulary: || measures().vocabulary,
    report: |QuorumTabProps { page, exact, .. }| {
        let Some(system) = page.system() else { return String::new() };
        report::report(page.config(), exact, &system.experiment, run::sampled(page.config()).as_ref())
    },
};

/// Renders the tabs.
pub fn render_tabs(page: &ClusterTabProps<QuorumConfig>) -> Html {
    html! { <><div>{ for simulated_recording(page) }</div><Tabs page={page.clone()} /></> }
}

#[derive(Properties)]
struct TabsProps {
    page: ClusterTabProps<QuorumConfig>,
}

/// Never equal, because the tabs follow the playhead.
impl PartialEq for TabsProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// Inputs of the tabs.
#[derive(Clone)]
struct QuorumTabProps {
    page: ClusterTabProps<QuorumConfig>,
    exact: Rc<ClosedForm>,
    sampled: Option<Rc<Evaluated>>,
    /// Whether `sampled` belongs to the current settings.
    is_current: bool,
}

/// The tabs. They keep their old memoisation key until the new samples are evaluated, so metrics from different
/// settings never appear together.
#[component]
fn Tabs(TabsProps { page }: &TabsProps) -> Html {
    let demand = match (page.layout.room.tab(), page.layout.mode.goal()) {
        (Some(Tab::Theory), _) | (_, Some(_)) => Demand::Ahead,
        (None, None) if !page.layout.is_editing() => Demand::Idle,
        _ => Demand::Now,
    };
    let sampled = use_samples(page.config(), demand);
    let outer = use_context::<RunStatus>().unwrap_or_default();

    let latest_key = MemoKey::new((page.session.memo_key(), sampled.evaluated.is_some()));
    let settled_key = use_mut_ref(|| latest_key.clone());
    if sampled.is_current {
        settled_key.replace(latest_key);
    }
    let memo_key = settled_key.borrow().clone();

    let exact = use_memo(page.session.memo_key(), |_| ClosedForm::new(page.config()));
    let is_estimating = page.config().is_sampled() && (!sampled.is_current || sampled.evaluated.is_none());
    let status = RunStatus { is_estimating, ..outer };
    let props =
        QuorumTabProps { page: page.clone(), exact, is_current: sampled.is_current, sampled: sampled.evaluated };
    html! {
        <ContextProvider<RunStatus> context={status}>{ page.tabs_with_key(props, &TABS, &memo_key) }</ContextProvider<RunStatus>>
    }
}

fn metrics_tab(QuorumTabProps { page, exact, sampled, .. }: &QuorumTabProps) -> Html {
    let session = &page.session;
    let sampled = sampled.as_deref();
    html! {
        <div class="panels">
            <div class="column">{ staleness(session, sampled, page.layout.viewport.is_narrow) }</div>
            <div class="column">
                { latencies(sampled) }
                { availability(session, exact) }
            </div>
        </div>
    }
}

fn settings_tab(QuorumTabProps { page, .. }: &QuorumTabProps) -> Html {
    let named = named_configs_panel(&page.session, &[TEXTBOOK_LEADERLESS, RIAK, RIAK_STRICT]);
    html! {
        <div class="panels">
            { replication(&page.session) }
            <div class="column">{ named }{ network(&page.session) }</div>
        </div>
    }
}

fn quorum_condition(props: &QuorumTabProps, name: &str, value: &str) -> Option<Condition> {
    let QuorumTabProps { page, exact, sampled, is_current } = props;
    let results = QuorumResults {
        exact: exact.clone(),
        experiment: page.system().map(|system| system.experiment.clone()),
        sampled: if *is_current { sampled.clone() } else { None },
    };
    measures().evaluate(name, value, page.config(), &results)
}

/// Renders the action menu for the playhead.
pub fn action_menu(page: &ClusterTabProps<QuorumConfig>) -> Html {
    let key = parse_builtin("x");
    let buttons = [
        ClientOpButton { label: "Write x", key, action: None },
        ClientOpButton { label: "Read x", key, action: Some(Command::Read) },
    ];
    page.action_menu(
        &MenuOptions { operations: &buttons, slow: Tick::from_millis(20), skew_us: Some(-50_000) },
        placeholder(),
    )
}
