//! Consistency models lab: the student drags operations on client lanes, and sees at once which of six models allow the
//! history, with a witness or a minimal conflict.
//!
//! `settings` maps the configuration to the query string, `edit` changes a history, and `view_model` lays it out.
//! `svg` draws it, `sheet` adds the input and the verdicts, and `view` is the page. The lazily loaded chunks are `tabs`,
//! `exam` (generated questions), `opener` (files and samples) and `long` (the search in a long history).

mod challenge;
mod edit;
mod exam;
mod inspector;
mod long;
mod opener;
mod report;
mod results;
mod settings;
mod sheet;
mod strings;
mod svg;
mod tabs;
mod view;
mod view_model;

use faultline_model::consistency::{QUICK_BUDGET, assess, assess_short};
use faultline_model::prng::{Fnv1a, base32_id};
use yew::{Html, html};

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use settings::HistoryConfig;
use view_model::{Scene, Window};

const LAB: Lab = content::rows::HISTORY;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(HistoryConfig::SETTINGS) }>(HistoryConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <view::HistoryLab /> },
    report,
    canonical: |query| HistoryConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: Vec::new,
    pinned_links: &[
        ("", "bgxcrpr"),
        ("model=causal", "bgxcrpr"),
        ("h=A:+W(x)1;B:+R(x)0+R(x)1&model=sequential", "z3qc2fy"),
        ("from=quorum&h=init+1;Ana:+W(x)2@100..186;Ben:+R(x)2@118..131+R(x)1@140..152", "z7b1j0b"),
        ("h=A:+CAS(x)0%3E1@0.5..2+W(y)a?@2..;B:+CAS(x)0%3E2!@1..3&model=ryw", "495a0rq"),
        (
            "h=A:+W(x)1@0..1+W(x)2@2..3+W(x)3@4..5+W(x)4@6..7+W(x)5@8..9+W(x)6@10..11+W(x)7@12..13+W(x)8@14..15+W(x)9@16..17;\
          B:+R(x)1@2..3+R(x)2@4..5+R(x)3@6..7+R(x)4@8..9+R(x)5@10..11+R(x)6@12..13+R(x)6@14..15+R(x)8@16..17",
            "2xhxw5z",
        ),
        ("exam=1", "9wcd10q"),
        ("exam=2", "f9vaa10"),
        ("exam=3", "st01wab"),
    ],
};

lazy_view! { pub static STATIC_VIEW: StaticViewProps = history_static::history_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    let config = HistoryConfig::from_query(&props.query).0;
    let history = view_model::drawn(&config.history);
    let assessment = config.shows_verdicts.then(|| assess(&history, config.model, QUICK_BUDGET));
    let (assessment, is_narrow) = (assessment.as_ref(), props.viewport.is_narrow);
    let window = Window::initial(&history, assessment, is_narrow);
    svg::render(&Scene::new(&history, assessment, window, is_narrow, false), &svg::Interaction::default())
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
    ("beside", strings::CONTROLS),
    ("witness", strings::WITNESS),
    ("definitions", strings::DEFINITIONS),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

fn report(query: &str) -> Report {
    let (config, warnings) = HistoryConfig::from_query(query);
    Report { text: report::report(&config), fingerprint: fingerprint(&config), warnings }
}

/// Returns a short hash of the history and, if it is short, of its verdicts.
fn fingerprint(config: &HistoryConfig) -> String {
    let mut hash = Fnv1a::default();
    hash.bytes(config.history.to_text(";").as_bytes());
    hash.word(config.exam.into());
    if !config.history.is_long() {
        let verdicts = assess_short(&config.history, config.model, QUICK_BUDGET).verdicts;
        verdicts.iter().for_each(|verdict| hash.bytes(verdict.word().as_bytes()));
    }
    base32_id(hash.finalize())
}
