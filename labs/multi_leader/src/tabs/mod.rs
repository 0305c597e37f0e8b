//! Lazy-loaded chunk of the multi-leader lab: the verdicts, the action menu and the tabs.

mod panels;
mod theory;

use std::rc::Rc;

use faultline_lab_kit::cluster::tabs::counterexample::goal::shorter_run;
use faultline_lab_kit::cluster::tabs::counterexample::{SearchRequest, search, searchable_verdicts};
use faultline_lab_kit::cluster::tabs::props::ClusterTabProps;
use faultline_lab_kit::controls::advanced::{ADVANCED, advanced};
use faultline_lab_kit::frame::tabs::{TabSet, goal_section, optional_section, section};
use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::sections::last_result::LastResult;
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_lab_kit::solve::tab::{Offer, WorkingTab, solve_link};
use faultline_lab_kit::solve::versions;
use faultline_model::sim::history::{Command, Value};
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_builtin;
use faultline_ui::lazy_view;
use faultline_ui::widgets::{client_only, panel, paragraph, placeholder};
use faultline_viz::fault_menu::{ClientOpButton, MenuOptions};
use yew::prelude::*;

use self::panels::{conflicts, single_leader_comparison, topologies};
use self::theory::theory;
use super::run::challenge::measures;
use super::run::{MultiLeaderRun, search_spec};
use super::settings::{MultiConfig, Workload};
use super::strings;
use super::view::controls::{more, network};

thread_local! {
    static LAST_RUN: LastResult<MultiConfig, MultiLeaderRun> = const { LastResult::new() };
}

/// Returns the fully analysed run, cached by scenario.
fn full_run(page: &ClusterTabProps<MultiConfig>) -> Rc<MultiLeaderRun> {
    LAST_RUN.with(|cache| cache.get_or_compute(&page.config().run_key(), MultiLeaderRun::compute))
}

lazy_view! { static SEARCH: SearchRequest<MultiConfig> = multi_leader_search::multi_leader_search(find_counterexample); }

/// Renders the verdict summary, with a counterexample search for each guarantee.
pub fn guarantees(page: &ClusterTabProps<MultiConfig>) -> Html {
    searchable_verdicts(page, &SEARCH)
}

/// Searches for a counterexample to a guarantee.
fn find_counterexample(request: &SearchRequest<MultiConfig>) -> Html {
    search(request, search_spec(request.page.config(), request.property))
}

static TABS: TabSet<ClusterTabProps<MultiConfig>> = TabSet {
    sections: &[
        section(Tab::Theory, MAIN_IDEA, |page| theory(page.config().conflicts, page.layout.viewport.is_narrow)),
        section(Tab::Run, "Guarantees", guarantees),
        goal_section(|page| shorter_run(page, &SEARCH)),
        section(Tab::Run, strings::CONFLICTS_PANEL, conflicts_tab),
        section(Tab::Theory, "Version vectors", |page| comparing(page.config())),
        optional_section(Tab::Working, "", |page| page.config().compares_own_vectors(), |page| working(page.config())),
        section(Tab::Theory, "Topologies", |page: &ClusterTabProps<MultiConfig>| {
            client_only(|| topologies(page.config()))
        })
        .finite_only(),
        section(
            Tab::Settings,
            "Example · Network",
            |page| html! { <div class="panels">{ more(&page.session) }{ network(&page.session) }</div> },
        ),
        section(Tab::Settings, ADVANCED, |page| advanced(&page.session)),
    ],
    condition: |page, name, value| measures().evaluate(name, value, page.config(), &full_run(page)),
    vocabulary: || measures().vocabulary,
    report: |page| strings::report(page.config(), &full_run(page)),
};

pub fn render_tabs(page: &ClusterTabProps<MultiConfig>) -> Html {
    page.tabs(page.clone(), &TABS)
}

/// Returns the comparison of the vectors `a` and `b`.
fn comparison(config: &MultiConfig) -> Offer {
    let n_entries = usize::from(config.n_compared());
    let (a, b) = config.compared;
    versions::offer(&a.0[..n_entries], &b.0[..n_entries])
}

const COMPARING_RULE: &str = "Compare two vectors entry by entry. If only one is ahead anywhere, it replaces the \
    other. If each is ahead somewhere, they are concurrent: a conflict.";

fn comparing(config: &MultiConfig) -> Html {
    let link = solve_link(&comparison(config).sheet, "Compare two vectors in Solve");
    panel("comparing", strings::COMPARING, vec![paragraph(COMPARING_RULE), link])
}

fn working(config: &MultiConfig) -> Html {
    let offer = comparison(config).with_note("These two vectors come from the link, and not from the run.");
    html! { <div class="comparing"><WorkingTab offers={vec![offer]} /></div> }
}

fn conflicts_tab(page: &ClusterTabProps<MultiConfig>) -> Html {
    let config = page.config();
    let run = full_run(page);
    html! { <div class="panels">{ conflicts(config, &run) }{ client_only(|| single_leader_comparison(config, &run)) }</div> }
}

/// Renders the menu of actions at the playhead.
pub fn action_menu(page: &ClusterTabProps<MultiConfig>) -> Html {
    let operations = client_operations(page.config().workload);
    page.action_menu(
        &MenuOptions { operations: &operations, slow: Tick::from_millis(40), skew_us: Some(5_000_000) },
        placeholder(),
    )
}

/// Returns the client operations that the user can trigger for a workload.
fn client_operations(workload: Workload) -> Vec<ClientOpButton> {
    let (read_label, key) = read_labels(workload);
    let button = |label, action| ClientOpButton { label, key: parse_builtin(key), action };
    let add = |item| Some(Command::Add(parse_builtin(item)));
    let rename = |title| Some(Command::Write(Value::Word(parse_builtin(title))));

    let mut buttons = match workload {
        Workload::Register => vec![button("Write x", None)],
        Workload::Cart => {
            vec![button("Add bread", add("bread")), button("Add milk", add("milk")), button("Add eggs", add("eggs"))]
        }
        Workload::Likes => vec![button("Like", Some(Command::Increment(1)))],
        Workload::Text => {
            vec![button("Call it “noon”", rename("noon")), button("Call it “night”", rename("night"))]
        }
    };
    buttons.push(button(read_label, Some(Command::Read)));
    buttons
}

/// Returns the label of a workload's read button, and the key that it reads.
fn read_labels(kind: Workload) -> (&'static str, &'static str) {
    match kind {
        Workload::Register => ("Read x", "x"),
        Workload::Cart => ("Read the cart", "cart"),
        Workload::Likes => ("Read the likes", "likes"),
        Workload::Text => ("Read the title", "title"),
    }
}
