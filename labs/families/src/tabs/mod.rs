//! Lazy-loaded chunk of the lab: the property checks, the action menu and the tabs.

mod panels;
mod theory;

use std::rc::Rc;

use faultline_lab_kit::cluster::finite::system::System;
use faultline_lab_kit::cluster::tabs::comparison::{NamedStats, conflicts_panel, results_table, verdict_table};
use faultline_lab_kit::cluster::tabs::props::{ClusterTabProps, PageRun};
use faultline_lab_kit::cluster::tabs::strings as labels;
use faultline_lab_kit::cluster::tabs::strings::duration;
use faultline_lab_kit::controls::advanced::{ADVANCED, advanced};
use faultline_lab_kit::frame::tabs::{RenderedSection, TabSet, section};
use faultline_lab_kit::layout::run_handle::RunDescription;
use faultline_lab_kit::layout::{LabLayout, Tab};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::sections::history_link;
use faultline_lab_kit::sections::last_result::LastResult;
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_lab_kit::settings::setting::Config;
use faultline_model::sim::history::Command;
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_builtin;
use faultline_ui::widgets::{fold, hint, placeholder};
use faultline_viz::cluster::view_model::NEVER;
use faultline_viz::fault_menu::{ClientOpButton, ControlsState, MenuOptions};
use faultline_viz::playback::Playhead;
use yew::prelude::*;

use self::panels::{comparison, differences, lab_links, settings, throughput};
use super::run::challenge::measures;
use super::run::{FAMILIES, FamiliesRun};
use super::settings::FamiliesConfig;
use super::view::playback::rest_at;
use super::{LAB, fingerprint, report, strings};

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct FamiliesTabProps {
    /// The scene, with a live run's initial settings and all its timed changes.
    pub config: FamiliesConfig,
    /// In a live run, its configuration has the values at the playhead.
    pub session: Session<FamiliesConfig>,
    pub layout: LabLayout,
    pub playhead: Playhead,
    pub selection: UseStateHandle<ControlsState>,
    pub shows_routine: UseStateHandle<bool>,
}

thread_local! {
    static LAST_RUN: LastResult<FamiliesConfig, FamiliesRun> = const { LastResult::new() };
    static LAST_SYSTEMS: LastResult<FamiliesConfig, Vec<System>> = const { LastResult::new() };
}

impl FamiliesTabProps {
    /// Returns the checked runs. Those of a live run end where it was last paused or changed.
    pub fn run(&self) -> Rc<FamiliesRun> {
        LAST_RUN.with(|cache| cache.get_or_compute(&self.config.run_key(), FamiliesRun::compute))
    }

    /// Returns the page as the shared sections of a finite scenario see it, or `None` in a live run.
    fn finite_page(&self) -> Option<ClusterTabProps<FamiliesConfig>> {
        if self.config.scenario.live.until.is_some() {
            return None;
        }
        let FamiliesTabProps { config, session, layout, playhead, selection, shows_routine } = self.clone();
        let systems = LAST_SYSTEMS.with(|cache| cache.get_or_compute(&config.run_key(), |_| self.run().systems()));
        Some(ClusterTabProps { session, run: PageRun::Finite(systems), playhead, layout, selection, shows_routine })
    }

    /// Returns the scene with the playhead at the moment of the call.
    fn at_playhead(&self) -> FamiliesConfig {
        let mut config = self.config.clone();
        rest_at(&mut config, self.playhead.now(), self.playhead.end);

        // A link to the latest moment of a live run plays on, unless the user has paused there.
        let is_paused = self.session.mode().runs_on() && !self.playhead.latest().is_playing;
        if !is_paused && config.scenario.at == config.scenario.live.until {
            config.scenario.at = None;
        }
        config
    }
}

static TABS: TabSet<FamiliesTabProps> = TabSet {
    sections: &[
        section(Tab::Run, strings::COMPARED, results_tab),
        section(Tab::Run, labels::RESULTS, |props| fold("Responses and guarantees", responses_tab(props))),
        section(Tab::Theory, MAIN_IDEA, |props| {
            theory::chapter(&props.session.config, props.layout.viewport.is_narrow)
        }),
        section(Tab::Theory, strings::THROUGHPUT, throughput),
        section(Tab::Theory, "", |_| html! { <div class="panels">{ differences() }{ lab_links() }</div> }),
        section(Tab::Settings, "Distance · Failover", settings),
        section(Tab::Settings, ADVANCED, |props| advanced(&props.session)),
    ],
    condition: |props, name, value| measures().evaluate(name, value, &props.config, &props.run()),
    vocabulary: || measures().vocabulary,
    report: |props| report(&props.at_playhead()),
};

pub fn render_tabs(props: &FamiliesTabProps) -> Html {
    let layout = &props.layout;
    let memo_key = props.session.memo_key();
    let props = Rc::new(props.clone());
    let mut sections = layout.render_sections(&props, TABS.sections, &memo_key);
    sections.extend(
        props.finite_page().iter().flat_map(|page| page.finite_sections(&memo_key)).map(RenderedSection::folded),
    );
    let judge = TABS.judge(&props, &memo_key);
    let linked = props.clone();
    let permalink = move || {
        let config = linked.at_playhead();
        config.to_permalink_query(&fingerprint(&config))
    };
    let description = RunDescription::new(permalink, move || (TABS.report)(&props));
    layout.tab_bar(sections, description, judge)
}

fn named_stats(run: &FamiliesRun) -> Vec<NamedStats<'_>> {
    FAMILIES.iter().zip(&run.sides).map(|(family, stats)| (strings::family(*family), stats)).collect()
}

fn results_tab(props: &FamiliesTabProps) -> Html {
    let run = props.run();
    let named = named_stats(&run);
    let live = props.config.scenario.live.until.map(|until| {
        let histories: Vec<_> = named.iter().map(|(name, stats)| (*name, stats.operations())).collect();
        html! { <>{ hint(counted_until(until)) }{ history_link::links(LAB.id, &histories, NEVER) }</> }
    });
    html! {
        <>
            <div>{ for live }</div>
            <div class="results-of-sides">{ comparison(props) }{ conflicts_panel(&named) }</div>
        </>
    }
}

fn counted_until(until: Tick) -> String {
    format!("This covers the live run up to {}. Pause the run to bring it up to date.", duration(until))
}

fn responses_tab(props: &FamiliesTabProps) -> Html {
    let run = props.run();
    let playhead = &props.playhead;
    let named = named_stats(&run);
    html! { <div class="panels">{ results_table(&named, playhead) }{ verdict_table(&named, playhead) }</div> }
}

const FORK_HINT: &str = "Each of the three data centres has one server and one client. \
    What you do happens at the time shown, in all three systems. Later faults are removed. Later requests still run.";

/// Renders the menu of actions, which apply to all three designs at the playhead.
pub fn action_menu(props: &FamiliesTabProps) -> Html {
    let Some(page) = props.finite_page() else { return placeholder() };
    let operations = [
        ClientOpButton { label: "Write x", key: parse_builtin("x"), action: None },
        ClientOpButton { label: "Read x", key: parse_builtin("x"), action: Some(Command::Read) },
        ClientOpButton {
            label: "Add tea to the cart",
            key: parse_builtin("cart"),
            action: Some(Command::Add(parse_builtin("tea"))),
        },
        ClientOpButton { label: "Read the cart", key: parse_builtin("cart"), action: Some(Command::Read) },
    ];
    let actions = MenuOptions { operations: &operations, slow: Tick::from_millis(200), skew_us: Some(-200_000) };
    page.action_menu(&actions, hint(FORK_HINT))
}
