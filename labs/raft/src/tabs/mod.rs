//! The lazy-loaded parts of the Raft lab: guarantees, fault-injection trials, the action menu and the tabs.

mod theory;
mod trials;

use faultline_lab_kit::cluster::tabs::counterexample::{SearchRequest, search, searchable_verdicts};
use faultline_lab_kit::cluster::tabs::props::ClusterTabProps;
use faultline_lab_kit::controls::advanced::{ADVANCED, advanced};
use faultline_lab_kit::controls::fields;
use faultline_lab_kit::frame::tabs::{TabSet, section};
use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::real_system::named_configs::{BASIC_RAFT, ETCD, named_configs_panel};
use faultline_lab_kit::real_system::tab::{real_system_section, simulated_recording};
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_model::protocols::raft::Role;
use faultline_model::protocols::raft::election::kth_answer;
use faultline_model::sim::history::Command;
use faultline_model::sim::latency::{Leg, Locality};
use faultline_model::sim::scenario::Action;
use faultline_model::sim::world::run_until;
use faultline_model::units::tick::Tick;
use faultline_platform::format::fixed;
use faultline_platform::query_values::parse_builtin;
use faultline_ui::lazy_view;
use faultline_ui::widgets::{button, client_only, hint, panel, placeholder};
use faultline_viz::fault_menu::{ClientOpButton, MenuOptions, Selection};
use yew::prelude::*;

use self::trials::TrialsPanel;
use super::run::challenge::measures;
use super::settings::RaftConfig;
use super::view::play::has_play_controls;
use super::{run, strings};

type RaftPage = ClusterTabProps<RaftConfig>;

lazy_view! { static SEARCH: SearchRequest<RaftConfig> = raft_search::raft_search(render_search); }

/// Renders the guarantees, each with a button that searches for a counterexample.
fn guarantees(page: &RaftPage) -> Html {
    searchable_verdicts(page, &SEARCH)
}

/// Renders the counterexample search.
fn render_search(request: &SearchRequest<RaftConfig>) -> Html {
    search(request, run::search_spec(request.page.config(), request.property))
}

/// Renders the fault-injection trials.
fn trials(page: &RaftPage) -> Html {
    let session = page.session.clone();
    client_only(|| html! { <TrialsPanel {session} is_open={page.layout.is_open(Tab::Run)} /> })
}

static TABS: TabSet<RaftPage> = TabSet {
    sections: &[
        section(Tab::Theory, MAIN_IDEA, |page| {
            theory::overlapping_majorities(page.config().servers, page.layout.viewport.is_narrow)
        }),
        section(Tab::Theory, "Voting · Committing · Cluster size", |_| theory::view()),
        section(Tab::Run, "Guarantees", guarantees),
        section(Tab::Run, "1,000 runs", trials).also_live(),
        section(Tab::Theory, "etcd", |page| real_system_section(&page.layout, super::picture::layout::ring_layout)),
        section(Tab::Settings, "Timers · Network", settings),
        section(Tab::Settings, ADVANCED, |page| advanced(&page.session)),
    ],
    condition: |page, name, value| measures().evaluate(name, value, page.config(), &page.system()?.experiment),
    vocabulary: || measures().vocabulary,
    report: |page| page.system().map_or_else(String::new, |system| strings::report(page.config(), &system.experiment)),
};

/// Renders the lab's tabs.
pub fn render_tabs(page: &RaftPage) -> Html {
    html! { <><div>{ for simulated_recording(page) }</div>{ page.tabs(page.clone(), &TABS) }</> }
}

/// Renders the settings for timers and the network.
fn settings(page: &RaftPage) -> Html {
    let session = &page.session;
    let has_slider = page.live().is_some() && has_play_controls(session);
    let elections = fields(session, "", if has_slider { &["wait", "beat"] } else { &["wait", "spread", "beat"] });
    html! {
        <div class="panels">
            { panel("elections", strings::ELECTIONS, vec![elections, hint(strings::split_vote_hint(page.config()))]) }
            { panel("network", strings::NETWORK, vec![
                fields(session, "", &["servers", "lat"]), hint(commit_latency_hint(page.config())),
            ]) }
            { named_configs_panel(session, &[BASIC_RAFT, ETCD]) }
        </div>
    }
}

/// Describes the expected commit latency from the closed form, assuming exponential round-trip times.
fn commit_latency_hint(config: &RaftConfig) -> String {
    let n = config.servers;
    let round_trip_ms = 2.0 * config.latency.mean_ms(Leg::Write, Locality::Local);
    let [majority, all] = [n / 2, n - 1].map(|k| fixed(kth_answer(round_trip_ms, k, n - 1), 1));
    format!(
        "A majority needs the {} fastest of {} followers. If round trips took exponential times with the same mean, \
         that would be {majority} ms, and {all} ms for all of them.",
        n / 2,
        n - 1
    )
}

/// Renders the menu of actions on the selection at the playhead.
pub fn action_menu(page: &RaftPage) -> Html {
    let key = parse_builtin("x");
    let buttons = [
        ClientOpButton { label: "Write x", key, action: None },
        ClientOpButton { label: "Read x", key, action: Some(Command::Read) },
    ];
    let options = MenuOptions { operations: &buttons, slow: Tick::from_millis(20), skew_us: None };
    let can_campaign = |server: u8| {
        let run = run_until(&page.config().protocol(), &page.config().setup(), page.playhead.at);
        let state = run.replicas.get(usize::from(server));
        state.is_some_and(|(replica, is_up)| *is_up && !matches!(replica.role(), Role::Leader { .. }))
    };
    let election_button = match page.selection.selected {
        Some(Selection::Replica(server)) if can_campaign(server) => {
            let onclick = page.on_action().reform(move |_| Action::ElectionTimeout(server));
            html! { <div class="deeds">{ button("Time out now", onclick) }</div> }
        }
        _ => placeholder(),
    };
    page.action_menu(&options, election_button)
}
