//! Single-leader (primary–backup) replication lab: synchronous and asynchronous followers, replication lag and its read
//! anomalies, failover, lost writes and split brain.
//!
//! `settings` maps the configuration to the query string. `run` simulates the cluster, measures the cost of failover
//! and reruns the scenario under other settings. `logs` shows the replicas' logs at the playhead, and `live` implements
//! live mode. `strings` holds the UI strings and `challenge` checks goals. The rest is Yew: `view`, `controls`, and the
//! lazy-loaded `tabs` with `failover`.

mod challenge;
mod controls;
mod failover;
mod live;
mod logs;
mod run;
mod settings;
mod strings;
mod tabs;
mod view;

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::lab_kit::sim::strings as labels;
use crate::labs::{self, Knob};
use crate::ui::lazy::later;
use settings::LeaderConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::SINGLE_LEADER;

/// The lab's descriptor.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(LeaderConfig::SETTINGS) }>(LeaderConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::SingleLeaderLab /> },
    report,
    canonical: |query| LeaderConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("", "d28kzrv"),
        (
            "lag=0ms&majority=off&fencing=off&do=1+write+c0+r0+x=1;5+partition+r0+c0+|+r1+r2+c1+c2;60+write+c0+r0+x=2;62+write+c1+r1+x=3;70+heal",
            "w2zhe0e",
        ),
        (
            "followers=4&acks=2&lag=exp+10ms&apply=key&reads=wait&ask=turn&standby=20ms&service=1ms&loss=5&dup=5&seed=42&log=row&script=insert+author=ann&do=0..100/10+write+c0+x;3..103/10+read+c1+x;40+crash+r0;120+restart+r0",
            "qqxcvfe",
        ),
    ],
};

later! { pub static PICTURE: PictureQuery = single_leader_picture::single_leader_still(still); }

/// Renders the static visualisation for a query.
fn still(shown: &PictureQuery) -> Html {
    crate::lab_kit::live::still::<LeaderConfig>(shown)
        .unwrap_or_else(|| view::picture(&LeaderConfig::from_query(&shown.query).0, shown.room.picture()))
}

/// Sections that an embed can hide, as (CSS class, heading).
const PARTS: &[Knob] = &[
    labs::TIMELINE,
    ("beside", strings::SIZES),
    ("deeds-of-lab", labels::DEEDS),
    ("logs", strings::LOGS),
    ("reading", strings::READING),
    ("network", strings::NETWORK),
    ("replacing", strings::REPLACING),
    ("costs", strings::COSTS),
    ("through-time", labels::THROUGH_TIME),
    ("log-panel", labels::LOG),
    ("held", labels::HELD),
    ("steps-panel", labels::STEPS),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

fn report(query: &str) -> Report {
    if let Some(report) = crate::lab_kit::live::report_on::<LeaderConfig>(query) {
        return report;
    }
    let (config, notes) = LeaderConfig::from_query(query);
    let experiment = run::experiment(&config);
    Report { text: strings::report(&config, &experiment), fingerprint: experiment.recording.fingerprint(), notes }
}
