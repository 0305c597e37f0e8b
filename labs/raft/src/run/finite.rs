//! A finite Raft scenario in the shared renderer, with the same layout and log table as a live run.

use std::rc::Rc;

use faultline_lab_kit::clip::RunClip;
use faultline_lab_kit::cluster::finite::FiniteRun;
use faultline_lab_kit::cluster::finite::experiment::Experiment;
use faultline_lab_kit::cluster::finite::system::System;
use faultline_lab_kit::descriptor::StaticViewProps;
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_kit::why::Explained;
use faultline_model::sim::trace::Recording;
use faultline_model::sim::world::run_watched;
use faultline_ui::lazy_view;
use faultline_viz::cluster::view_model::LabData;

use super::history::ClusterHistory;
use super::narration;
use crate::picture::layout::cluster_layout;
use crate::picture::overlay::overlay;
use crate::run;
use crate::settings::RaftConfig;

/// Runs a finite scenario.
pub fn finite_run(config: &RaftConfig, is_narrow: bool) -> FiniteRun {
    let protocol = config.protocol();
    let setup = config.setup();
    let mut history = ClusterHistory::new(&protocol, &setup);
    let experiment = Experiment::record(&protocol, config.servers, |watch| {
        run_watched(&protocol, &setup, &mut |snapshot| {
            watch(snapshot);
            history.observe(&protocol, snapshot.at, snapshot.replica, snapshot.state, snapshot.is_up);
        })
    });
    history.add_notes(experiment.trace());
    run::check(&experiment);

    let layout = cluster_layout(config.servers, setup.n_clients, &routes(&*experiment.recording), is_narrow);
    let system = System { facts: config.facts().pop(), ..System::new(crate::LAB.title, experiment) };

    let mut finite = FiniteRun::new(vec![system], is_narrow);
    let panel = finite.panel_mut(0);
    panel.servers = history.server_views();
    panel.labels = narration::labels(&history);
    panel.lab_data = LabData::new(Rc::new(history));
    FiniteRun { layouts: vec![Rc::new(layout)], ..finite }
}

/// Returns the (client, server) pairs that have a request, in order and each once.
fn routes(recording: &dyn Recording) -> Vec<(u8, u8)> {
    let mut routes: Vec<(u8, u8)> = recording.operations().iter().map(|op| (op.client, op.replica)).collect();
    routes.sort_unstable();
    routes.dedup();
    routes
}

lazy_view! { pub static CLIP: StaticViewProps => RunClip = raft_static::raft_clip(clip); }

/// Runs a scenario for a card to play.
fn clip(props: &StaticViewProps) -> RunClip {
    let config = RaftConfig::from_query(&props.query).0;
    let is_narrow = true;
    finite_run(&config, is_narrow).clip(overlay, crate::picture::description::system)
}
