//! The CAP lab's lazily loaded parts: the action menu, the scores and the tabs.

mod panels;
mod theory;

use std::rc::Rc;

use faultline_lab_kit::cluster::tabs::comparison::{NamedStats, conflicts_panel, results_table, verdict_table_with};
use faultline_lab_kit::cluster::tabs::counterexample::goal::shorter_run;
use faultline_lab_kit::cluster::tabs::counterexample::{SearchRequest, search, searchable};
use faultline_lab_kit::cluster::tabs::props::ClusterTabProps;
use faultline_lab_kit::cluster::tabs::strings::answered;
use faultline_lab_kit::controls::advanced::{ADVANCED, advanced};
use faultline_lab_kit::frame::tabs::{TabSet, goal_section, section};
use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::real_system::tab::real_system_section;
use faultline_lab_kit::sections::last_result::LastResult;
use faultline_lab_kit::sections::theory::folded;
use faultline_model::analysis::checks::Property;
use faultline_model::sim::history::Command;
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_builtin;
use faultline_ui::lazy_view;
use faultline_ui::widgets::{hint, paragraph};
use faultline_viz::fault_menu::{ClientOpButton, MenuOptions};
use faultline_viz::playback::Playhead;
use yew::prelude::*;

use self::panels::{ca, definitions, delay, example, known_systems, levels, pacelc, settings};
use self::theory::theory;
use super::run::challenge::measures;
use super::run::{AllRuns, CapRun, SideRun, search_spec};
use super::settings::{CapConfig, Side, Story};
use super::strings;

lazy_view! { static SEARCH: SearchRequest<CapConfig> = cap_search::cap_search(search_view); }

/// Searches for a run in which the requested system violates the property.
fn search_view(request: &SearchRequest<CapConfig>) -> Html {
    let config = request.page.config();
    match config.show.sides()[request.system] {
        Side::Cp | Side::Strong => search(request, search_spec(config.consensus(), config, request.property)),
        side => search(request, search_spec(config.leaderless(side), config, request.property)),
    }
}

/// Inputs of the tabs.
#[derive(Clone)]
pub struct CapTabProps {
    pub page: ClusterTabProps<CapConfig>,
    /// The displayed systems of a finite scenario. It has no sides in a live run.
    pub run: Rc<CapRun>,
}

impl CapTabProps {
    fn new(page: &ClusterTabProps<CapConfig>) -> CapTabProps {
        if page.live().is_some() {
            return CapTabProps { page: page.clone(), run: Rc::new(CapRun { sides: Vec::new() }) };
        }
        let config = CapConfig { show: page.config().show, ..page.config().finite().run_key() };
        CapTabProps { page: page.clone(), run: DISPLAYED_RUN.with(|cache| cache.get_or_compute(&config, CapRun::new)) }
    }

    /// Returns the runs of all systems. Only the tabs need them, so they are computed on demand and never delay a
    /// control.
    pub fn all_runs(&self) -> Rc<AllRuns> {
        ALL_RUNS.with(|cache| cache.get_or_compute(&self.page.config().finite().run_key(), AllRuns::new))
    }

    pub fn session(&self) -> &Session<CapConfig> {
        &self.page.session
    }

    pub fn playhead(&self) -> &Playhead {
        &self.page.playhead
    }

    fn named_stats(&self) -> Vec<NamedStats<'_>> {
        self.run.sides.iter().map(|side| (strings::side(side.side), &side.stats)).collect()
    }
}

thread_local! {
    static DISPLAYED_RUN: LastResult<CapConfig, CapRun> = const { LastResult::new() };
    static ALL_RUNS: LastResult<CapConfig, AllRuns> = const { LastResult::new() };
}

/// Renders a one-line summary of each system's run.
fn scores(props: &CapTabProps) -> Html {
    let score = |side: &SideRun| paragraph(score_text(props.page.config(), side));
    html! { <div>{ for props.run.sides.iter().map(score) }</div> }
}

/// Summarises a run in one line.
fn score_text(config: &CapConfig, run: &SideRun) -> String {
    let mut score = format!(
        "{}: {} answered · {} stale · {} {}",
        strings::side(run.side),
        answered(&run.stats),
        run.stats.n_violations(Property::NoStaleRead),
        run.stats.conflicts.len(),
        if run.stats.conflicts.len() == 1 { "conflict" } else { "conflicts" }
    );
    if config.story == Story::Bank {
        score += &format!(" · {} paid out", run.paid_out());
    }
    score
}

static TABS: TabSet<CapTabProps> = TabSet {
    sections: &[
        goal_section(|props| shorter_run(&props.page, &SEARCH)),
        section(Tab::Run, "Results", results_tab),
        section(Tab::Run, "Guarantees", guarantees),
        section(Tab::Theory, "Definitions, proof, PACELC", |props| theory(&props.page)),
        section(Tab::Theory, "", |props| {
            folded("Detailed tables: “CA”, timeouts, latency, consistency models and real systems", details(props))
        }),
        section(Tab::Theory, "etcd · Valkey", |props| {
            real_system_section(&props.page.layout, super::picture::layout::plain_layout)
        }),
        section(Tab::Settings, "Bank or cart · Network", settings),
        section(Tab::Settings, ADVANCED, |props| advanced(&props.page.session)),
    ],
    condition: |props, name, value| measures().evaluate(name, value, props.page.config(), &props.all_runs()),
    vocabulary: || measures().vocabulary,
    report: |props| strings::report(props.page.config(), &props.run),
};

/// Renders the tabs.
pub fn render_tabs(page: &ClusterTabProps<CapConfig>) -> Html {
    page.tabs(CapTabProps::new(page), &TABS)
}

fn results_tab(props: &CapTabProps) -> Html {
    let stats = props.named_stats();
    html! {
        <>
            <div class="results-of-sides">{ results_table(&stats, props.playhead()) }{ conflicts_panel(&stats) }</div>
            { scores(props) }
        </>
    }
}

/// Renders each system's verdicts, with counterexample search.
fn guarantees(props: &CapTabProps) -> Html {
    let props = props.clone();
    searchable(&props.page.clone(), &SEARCH, move |page, search_button| {
        html! { <div class="panels">{ verdict_table_with(&props.named_stats(), &page.playhead, search_button) }</div> }
    })
}

fn details(props: &CapTabProps) -> Html {
    html! {
        <div class="panels">
            { example(props) }
            { definitions(props) }
            { ca(props) }
            { delay(props) }
            { pacelc(props) }
            { levels(props) }
            { known_systems() }
        </div>
    }
}

const FORK_HINT: &str =
    "Your action applies to every system at the current time. Later faults are removed, and later requests still run.";

/// Renders the action menu. An action applies to all systems at the playhead.
pub fn action_menu(page: &ClusterTabProps<CapConfig>) -> Html {
    let buttons = client_ops(page.config().story);
    let options = MenuOptions { operations: &buttons, slow: Tick::from_millis(60), skew_us: None };
    page.action_menu(&options, hint(FORK_HINT))
}

/// Returns the client operations that the menu offers in each story.
fn client_ops(story: Story) -> Vec<ClientOpButton> {
    let button = |label, key, action| ClientOpButton { label, key: parse_builtin(key), action };
    match story {
        Story::Register => {
            vec![button("Write x", "x", None), button("Read x", "x", Some(Command::Read))]
        }
        Story::Bank => vec![
            button("Withdraw 80", "balance", Some(Command::Withdraw(80))),
            button("Read the balance", "balance", Some(Command::Read)),
        ],
        Story::Cart => vec![
            button("Add tea", "cart", Some(Command::Add(parse_builtin("tea")))),
            button("Add jam", "cart", Some(Command::Add(parse_builtin("jam")))),
            button("Read the cart", "cart", Some(Command::Read)),
        ],
    }
}
