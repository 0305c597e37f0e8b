//! The lazy-loaded parts of the Raft lab: guarantees, fault-injection trials, the action menu and the tabs.

use faultline_model::history::Command;
use faultline_model::scenario::Action;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::challenge::condition;
use super::settings::RaftConfig;
use super::snapshot::{Server, Snapshot};
use super::svg::layout;
use super::trials::TrialsPanel;
use super::{run, strings};
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::controls::fields;
use crate::lab_kit::sim::counterexample::{SearchRequest, search, searchable_verdicts};
use crate::lab_kit::sim::page::SimPage;
use crate::lab_kit::sim::panels;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::strings as labels;
use crate::lab_kit::tabs::{Tab, TabSet, challenges_section, section};
use crate::platform::query_values::parse_builtin;
use crate::ui::lazy::lazy_view;
use crate::ui::widgets::{button, client_only, hint, panel, placeholder};
use crate::viz::fault_menu::{ClientOpButton, MenuOptions, Selection};

type RaftPage = SimPage<RaftConfig>;

lazy_view! { static SEARCH: SearchRequest<RaftConfig> = raft_search::raft_search(render_search); }

/// Renders the guarantees, each with a button that searches for a counterexample.
pub fn guarantees(page: &RaftPage) -> Html {
    run::check(&page.systems[0].experiment);
    searchable_verdicts(page, &SEARCH)
}

/// Renders the counterexample search.
fn render_search(request: &SearchRequest<RaftConfig>) -> Html {
    search(request, run::search_spec(request.page.config(), request.property))
}

/// Renders the fault-injection trials.
pub fn trials(page: &RaftPage) -> Html {
    let session = page.session.clone();
    client_only(|| html! { <TrialsPanel {session} /> })
}

static TABS: TabSet<RaftPage> = TabSet {
    sections: &[
        section(Tab::Run, "Guarantees", guarantees),
        challenges_section(render_challenges),
        section(Tab::Settings, labels::SETTINGS, settings),
    ],
    report: |page| strings::report(page.config(), &page.systems[0].experiment),
};

/// Renders the lab's tabs.
pub fn render_tabs(page: &RaftPage) -> Html {
    run::check(&page.systems[0].experiment);
    page.tabs(page.clone(), &TABS)
}

/// Renders the tab of advanced settings.
fn settings(page: &RaftPage) -> Html {
    let session = &page.session;
    let elections = fields(session, "", &["wait", "spread", "beat", "prevote", "never", "own"]);
    html! {
        <div class="panels">
            { panel("elections", strings::ELECTIONS, vec![elections, hint(strings::split_vote_hint(page.config()))]) }
            { panel("network", strings::NETWORK, vec![
                fields(session, "", &["servers", "lat", "loss", "seed"]), hint(strings::commit_latency_hint(page.config())),
            ]) }
        </div>
    }
}

fn render_challenges(page: &RaftPage) -> Html {
    let (config, experiment) = (page.config(), &page.systems[0].experiment);
    challenges(super::LAB.id, |name, value| condition(name, value, config, experiment))
}

/// Renders the menu of actions on the selection at the playhead.
pub fn action_menu(page: &RaftPage) -> Html {
    let key = parse_builtin("x");
    let buttons = [
        ClientOpButton { label: strings::WRITE, key, action: None },
        ClientOpButton { label: strings::READ, key, action: Some(Command::Read) },
    ];
    let options = MenuOptions { operations: &buttons, slow: Tick(20_000), skew_us: None };
    let (system, at) = (&page.systems[0], page.playhead.at);
    let selected = page.controls(system).selected();
    if selected.is_none() && page.controls(system).partition().is_none() {
        return placeholder();
    }
    let snapshot = Snapshot::at(page.config(), at);
    let can_campaign = |replica: u8| snapshot.servers.get(usize::from(replica)).is_some_and(Server::can_campaign);
    let extra_button = match selected {
        Some(Selection::Replica(replica)) if can_campaign(replica) => election_button(page, replica),
        _ => placeholder(),
    };
    page.action_menu(&options, extra_button)
}

/// Renders the button that fires a server's election timer.
fn election_button(page: &RaftPage, replica: u8) -> Html {
    let (session, playhead) = (page.session.clone(), page.playhead.clone());
    let onclick = Callback::from(move |_| {
        let playhead = playhead.clone();
        session.change(false, move |config| {
            let scenario = config.scenario_mut();
            scenario.steps = panels::forked(&scenario.steps, playhead.at, Action::Stand(replica));
            scenario.at = Some(playhead.at);
        });
    });
    html! { <div class="deeds">{ button(strings::START_ELECTION, onclick) }</div> }
}
