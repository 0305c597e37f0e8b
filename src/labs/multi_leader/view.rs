//! Page component of the multi-leader lab: the data centres, with the main controls beside them and the tabs.

use std::rc::Rc;

use faultline_model::protocols::multi_leader::Conflicts;
use yew::prelude::*;

use super::controls::main_controls;
use super::run::MultiLeaderRun;
use super::settings::MultiConfig;
use super::tabs;
use crate::lab_kit::clip::RunClip;
use crate::lab_kit::cluster_page::cluster_spec;
use crate::lab_kit::descriptor::StaticViewProps;
use crate::lab_kit::settings::setting::Config;
use crate::lab_kit::sim::Experiment;
use crate::lab_kit::sim::finite::FiniteRun;
use crate::lab_kit::sim::message_styles::MULTI_LEADER;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::sim::system::System;
use crate::lab_kit::why::Explained;
use crate::lab_kit::why::why_spec;
use crate::ui::lazy::lazy_view;

cluster_spec! {
    pub static PAGE: MultiConfig = {
        class: "simulated leaders",
        controls: main_controls,
        story_shows_history: true,
        lazy_chunk: multi_leader_tabs,
        finite: finite_run,
        action_menu: tabs::action_menu,
        tabs: tabs::render_tabs,
        why: Some(why_spec!(MultiConfig, multi_leader_tabs)),
    }
}

/// Runs a finite scenario.
pub fn finite_run((config, is_narrow): &(MultiConfig, bool)) -> FiniteRun {
    FiniteRun::new(vec![system(config)], *is_narrow)
}

/// Runs the scenario and returns the system to visualise.
fn system(config: &MultiConfig) -> System {
    let experiment = Experiment::simulate(&config.protocol(), &config.setup(), config.n_replicas());
    let experiment = experiment.with_merging(config.conflicts == Conflicts::Merge);
    let facts = config.facts().pop();
    let (sites, config) = (config.site_layout(), config.clone());
    let values_at = Rc::new(move |at| MultiLeaderRun::stored_values_at(&config, at));
    System { facts, ..System::new(super::LAB.title, experiment, MULTI_LEADER, values_at).with_sites(sites) }
}

lazy_view! { pub static CLIP: StaticViewProps => RunClip = multi_leader_static::multi_leader_clip(clip); }

/// Runs a scenario for a card to play.
fn clip(props: &StaticViewProps) -> RunClip {
    let config = MultiConfig::from_query(&props.query).0;
    finite_run(&(config, true)).clip(|_| Html::default())
}

#[cfg(test)]
mod tests {
    use faultline_model::tick::Tick;

    use super::*;
    use crate::viz::cluster::instant::Instant;

    #[test]
    fn the_caption_names_the_message_that_is_still_on_its_way() {
        let query = "do=0 write c0 x=1;100 skew r0 -80;200 write c1 x=2;260 read c0 x;270 write c0 x=3;400 read c0 x";
        let run = finite_run(&(MultiConfig::from_query(query).0, false));
        let caption = (run.caption)(&Instant::at(&run.run, Tick(347_000), false));
        assert_eq!(caption, "C acknowledges the update to A.");
    }
}
