//! Lazy-loaded chunk of the replication strategies lab: the property checks, the action menu and the tabs below the
//! visualisation.

use std::rc::Rc;

use faultline_model::history::Command;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::challenge::condition;
use super::panels::{comparison, differences, lab_links, reasons, settings, throughput};
use super::run::{FAMILIES, FamiliesRun};
use super::settings::FamiliesConfig;
use super::strings;
use crate::lab_kit::last_result::LastResult;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::comparison::{NamedStats, conflicts_panel, results_table, verdict_table};
use crate::lab_kit::sim::page::SimPage;
use crate::lab_kit::sim::strings as labels;
use crate::lab_kit::tabs::{Tab, TabSet, section};
use crate::platform::query_values::parse_builtin;
use crate::ui::widgets::hint;
use crate::viz::fault_menu::{ClientOpButton, MenuOptions};
use crate::viz::playback::Playhead;

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct FamiliesTabProps {
    pub page: SimPage<FamiliesConfig>,
    pub run: Rc<FamiliesRun>,
}

impl FamiliesTabProps {
    fn new(page: &SimPage<FamiliesConfig>) -> FamiliesTabProps {
        let run = LAST_RUN.with(|cache| cache.get_or_compute(&page.config().run_key(), FamiliesRun::compute));
        FamiliesTabProps { page: page.clone(), run }
    }

    pub fn session(&self) -> &Session<FamiliesConfig> {
        &self.page.session
    }

    pub fn playhead(&self) -> &Playhead {
        &self.page.playhead
    }

    pub fn named_stats(&self) -> Vec<NamedStats<'_>> {
        FAMILIES.iter().zip(&self.run.sides).map(|(family, stats)| (strings::family(*family), stats)).collect()
    }
}

thread_local! {
    static LAST_RUN: LastResult<FamiliesConfig, FamiliesRun> = const { LastResult::new() };
}

static TABS: TabSet<FamiliesTabProps> = TabSet {
    sections: &[
        section(Tab::Run, strings::COMPARED, results_tab),
        section(Tab::Run, labels::RESULTS, responses_tab),
        section(Tab::Theory, strings::REASONS, reasons_tab),
        section(Tab::Settings, "Followers · Quorums · Conflicts", settings),
    ],
    condition: |props, name, value| condition(name, value, &props.session().config, &props.run),
    report: |props| strings::report(props.page.config(), &props.run),
};

pub fn render_tabs(page: &SimPage<FamiliesConfig>) -> Html {
    page.tabs(FamiliesTabProps::new(page), &TABS)
}

fn results_tab(props: &FamiliesTabProps) -> Html {
    html! { <div class="results-of-sides">{ comparison(props) }{ conflicts_panel(&props.named_stats()) }</div> }
}

fn responses_tab(props: &FamiliesTabProps) -> Html {
    let named = props.named_stats();
    html! { <div class="panels">{ results_table(&named, props.playhead()) }{ verdict_table(&named, props.playhead()) }</div> }
}

fn reasons_tab(props: &FamiliesTabProps) -> Html {
    html! { <div class="panels">{ reasons(props) }{ throughput(props) }{ differences() }{ lab_links() }</div> }
}

/// Renders the menu of actions, which apply to all strategies at the playhead.
pub fn action_menu(page: &SimPage<FamiliesConfig>) -> Html {
    let operations = [
        ClientOpButton { label: strings::WRITE_X, key: parse_builtin("x"), action: None },
        ClientOpButton { label: strings::READ_X, key: parse_builtin("x"), action: Some(Command::Read) },
        ClientOpButton {
            label: strings::ADD_TEA,
            key: parse_builtin("cart"),
            action: Some(Command::Add(parse_builtin("tea"))),
        },
    ];
    let actions = MenuOptions { operations: &operations, slow: Tick(200_000), skew_us: Some(-200_000) };
    page.action_menu(&actions, hint(strings::FORK_HINT))
}
