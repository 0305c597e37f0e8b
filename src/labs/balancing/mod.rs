//! Load-balancing lab: compares seven policies, including round robin, least connections and the power of two choices,
//! on the same requests. It also covers stale load information, slow or failing servers and rate limiting.
//!
//! `settings` maps the configuration to the query string. `run` simulates all policies as one job, `strings` holds the
//! UI strings and `challenge` checks goals. The rest is Yew: `view` shows one policy and the comparison of all, and the
//! lazy-loaded `tabs` include the rate limiters.

mod caption;
mod challenge;
mod run;
mod settings;
mod strings;
mod tabs;
mod view;

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use crate::viz::queue::layout::QueueGeometry;
use run::BalancingRun;
use settings::BalancingConfig;
use yew::{Html, html};

const LAB: Lab = content::rows::BALANCING;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(BalancingConfig::SETTINGS) }>(BalancingConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <view::BalancingLab /> },
    report,
    canonical: |query| BalancingConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: Vec::new,
    pinned_links: &[
        ("", "r8r8j4e"),
        ("rule=fewest&n=20&busy=70&news=1s&trouble=slow&work=uneven&seed=7", "72gma5v"),
        ("rule=two&n=5&trouble=fails&workers=5&work=even&requests=10000", "vpxd3h0"),
        ("rule=quickest&n=20&news=200ms&requests=20000", "7c2q5m0"),
        ("rule=client&busy=50&seed=3&requests=20000", "vyb55e0"),
        ("rule=weighted&busy=80&trouble=slow&workers=2&requests=20000", "s0zzf24"),
        ("rule=turns&n=3&busy=95&work=uneven&requests=20000", "0jcr46w"),
        ("rule=two&n=50&news=3s&workers=3&requests=20000", "sxsy5qq"),
    ],
};

lazy_view! { pub static STATIC_VIEW: StaticViewProps = balancing_static::balancing_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    let config = BalancingConfig::from_query(&props.query).0;
    view::render_queues(
        BalancingRun::compute(&config).result(config.rule),
        config.at,
        config.timeout,
        QueueGeometry::new(props.viewport.is_narrow),
        false,
    )
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
    ("beside", strings::BESIDE),
    ("compared", strings::COMPARED),
    ("limits", strings::LIMITS),
    ("more", strings::SETTINGS),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

fn report(query: &str) -> Report {
    let (config, warnings) = BalancingConfig::from_query(query);
    let run = BalancingRun::compute(&config);
    Report { text: strings::report(&config, &run), fingerprint: run.fingerprint(), warnings }
}
