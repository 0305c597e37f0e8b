//! Lazy-loaded chunk of the caching lab: the tabs below the visualisation.

use std::rc::Rc;

use yew::prelude::*;

use super::challenge::condition;
use super::panels::{by_size, expiry, figures, more};
use super::run::{CacheRun, Done};
use super::settings::CacheConfig;
use super::strings;
use super::view::SIZES_DRAWER;
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::layout::Frame;
use crate::lab_kit::session::Session;
use crate::lab_kit::setting::Config;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer, moving_drawer};
use crate::platform::jobs::Progress;
use crate::ui::widgets::once_running;

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct CacheVisit {
    pub session: Session<CacheConfig>,
    /// Configuration of the displayed run, which may lag behind the session's.
    pub shown: CacheConfig,
    pub done: Rc<Done>,
    /// Whether `finished` is the complete run of the current settings.
    pub is_settled: bool,
    /// Result of the size sweep, which starts when its tab is opened.
    pub sized: Option<Rc<Done>>,
    pub sizing: Progress,
    pub frame: Frame,
}

static PANELS: Panels<CacheVisit> = Panels {
    drawers: &[
        challenges_drawer(marked),
        moving_drawer(SIZES_DRAWER, strings::BY_SIZE, |of| once_running(|| by_size(of))),
        drawer("drawer-figures", strings::FIGURES, figures),
        drawer("drawer-expiry", strings::EXPIRY, expiry),
        drawer(SETTINGS_DRAWER, strings::MORE, |of| once_running(|| more(&of.session))),
    ],
    report: |of| strings::report(&of.session.config, &whole(of)),
};

pub fn drawers(of: &CacheVisit) -> Html {
    let stamp = format!("{} {}", of.session.stamp(), Rc::as_ptr(&of.done) as usize);
    of.frame.drawers(of, &PANELS, &stamp, |of| of.session.config.to_signed_query(&whole(of).fingerprint()))
}

fn marked(CacheVisit { shown, done, .. }: &CacheVisit) -> Html {
    challenges(super::LAB.id, |name, value| condition(name, value, shown, &done.run))
}

/// Returns the complete run for sharing. The page may still be showing a preliminary one.
fn whole(of: &CacheVisit) -> CacheRun {
    if of.is_settled { of.done.run.clone() } else { CacheRun::of(&of.session.config) }
}
