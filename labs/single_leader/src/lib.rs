//! Single-leader (primary–backup) replication lab: synchronous and asynchronous followers, replication lag and its read
//! anomalies, failover, lost writes and split brain.
//!
//! `settings` maps the configuration to the query string. `run` simulates the cluster, measures the cost of failover
//! and reruns the scenario under other settings. `logs` shows the replicas' logs at the playhead, and `live` implements
//! live mode, whose `prices` are the read-outs of `play`. `strings` has shared words, and `challenge` and `goals`
//! check goals. The rest is Yew: `view`, `controls`, and the lazy-loaded `tabs` with `failover` and `in_sync`, the
//! working of Kafka's in-sync replicas.

mod challenge;
mod controls;
mod description;
mod failover;
mod finite;
mod goals;
mod in_sync;
mod layout;
mod live;
mod logs;
mod play;
mod prices;
mod run;
mod settings;
mod strings;
mod tabs;
#[cfg(test)]
mod tests;
mod theory;
mod view;
mod why;

use faultline_lab_kit::cluster::page::ClusterPage;
use faultline_lab_kit::cluster::tabs::strings as labels;
use faultline_lab_kit::cluster::{live_summary, static_picture};
use faultline_lab_kit::descriptor::{LabSpec, LazyClip, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::why::{Explain, explain_query};
use faultline_lab_kit::{hideable, lab_entry};
use faultline_platform::content::{self, Lab};
use settings::LeaderConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::SINGLE_LEADER;

lab_entry!(LAB, LeaderConfig, single_leader, single_leader_static);

impl LabSpec for LeaderConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        hideable::TIMELINE,
        ("beside", "Leader and followers"),
        ("deeds-of-lab", labels::ACTIONS),
        ("logs", strings::LOGS),
        ("reading", strings::READING),
        ("network", strings::NETWORK),
        ("replacing", strings::FAILOVER_PANEL),
        ("costs", strings::COSTS),
        ("through-time", labels::SPACE_TIME),
        ("log-panel", labels::LOG),
        ("held", labels::STORED),
        ("steps-panel", labels::STEPS),
        hideable::NAMED_CONFIGS,
        hideable::REAL_SYSTEM,
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];
    const CLIP: Option<&'static LazyClip> = Some(&view::CLIP);
    const WHY: Option<Explain> = Some(explain_query::<Self>);

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <ClusterPage<LeaderConfig> spec={&view::PAGE} /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        static_picture(self, props.viewport, finite::finite_run)
    }

    fn summary(&self) -> RunSummary {
        if let Some(summary) = live_summary(self) {
            return summary;
        }
        let experiment = run::experiment(self);
        RunSummary { text: strings::report(self, &experiment), fingerprint: experiment.recording.fingerprint() }
    }
}
