//! Lazy-loaded chunk of the caching lab: the tabs.

mod panels;
mod theory;

use std::rc::Rc;

use faultline_lab_kit::controls::advanced::{ADVANCED, advanced_with};
use faultline_lab_kit::controls::service_form;
use faultline_lab_kit::frame::tabs::{TabSet, dynamic_section, section};
use faultline_lab_kit::layout::{LabLayout, Tab};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_lab_kit::settings::setting::Config;
use faultline_platform::jobs::Progress;
use faultline_ui::memo::{Identity, MemoKey};
use faultline_ui::widgets::{client_only, placeholder};
use faultline_viz::playback::Playhead;
use yew::prelude::*;

use self::panels::{by_size, expiry, guarantees, metrics, more};
use self::theory::theory;
use super::run::challenge::measures;
use super::run::{CacheRun, FinishedRun};
use super::settings::{CacheConfig, CacheView};
use super::strings;
use super::view::zipf_slider;

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct CacheTabProps {
    pub session: Session<CacheConfig>,
    /// Configuration of the displayed run, which may lag behind the session's.
    pub run_config: CacheConfig,
    pub finished: Rc<FinishedRun>,
    /// Whether `finished` is the complete run of the current settings.
    pub is_settled: bool,
    /// Result of the size sweep, which starts when its tab is opened.
    pub sweep: Option<Rc<FinishedRun>>,
    pub sweep_progress: Progress,
    pub layout: LabLayout,
    pub playhead: Playhead,
}

static TABS: TabSet<CacheTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, MAIN_IDEA, |props| theory(&props.run_config, &props.finished.run)),
        dynamic_section(Tab::Theory, "Cache size", |props| client_only(|| by_size(props))),
        section(Tab::Run, strings::GUARANTEES, guarantees),
        section(Tab::Run, strings::METRICS, metrics),
        section(Tab::Theory, strings::EXPIRY, expiry),
        section(Tab::Settings, strings::MORE, |props| client_only(|| more(&props.session))),
        section(Tab::Settings, service_form::SUMMARY, |props| match props.session.config.view {
            CacheView::ColdStart => service_form::own_numbers(&props.session),
            CacheView::Policies | CacheView::Photos | CacheView::Typed => placeholder(),
        }),
        section(Tab::Settings, ADVANCED, |props| advanced_with(&props.session, || zipf_slider(&props.session))),
    ],
    condition: |props, name, value| measures().evaluate(name, value, &props.run_config, &props.finished.run),
    vocabulary: || measures().vocabulary,
    report: |props| strings::report(&props.session.config, &complete_run(props)),
};

pub fn render_tabs(props: &CacheTabProps) -> Html {
    let memo_key = MemoKey::new((props.session.memo_key(), Identity::of(&props.finished)));
    props.layout.render_tabs(props, &TABS, &memo_key, |props| {
        props.session.config.to_permalink_query(&complete_run(props).fingerprint())
    })
}

/// Returns the complete run for sharing. The page may still be showing a preliminary one.
fn complete_run(props: &CacheTabProps) -> CacheRun {
    if props.is_settled { props.finished.run.clone() } else { CacheRun::compute(&props.session.config) }
}
