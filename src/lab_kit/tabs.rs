//! The tabs below a lab's visualisation. Each lab declares its own in a table, and at most one is open.
//!
//! The open tab re-renders on every change. Closed tabs re-render only when the page is idle, so that they never slow
//! down a slider. They stay in the DOM, hidden, because the print script and embed hosts that ask for the result read
//! them there.

use std::rc::Rc;

use yew::prelude::*;

use super::layout::Frame;
use crate::content;
use crate::lab_kit::challenges::CHALLENGES;
use crate::lab_kit::predictions::{PREDICT_FIRST, Predictions};
use crate::lab_kit::share::{TAKE, take};
use crate::ui::lazy::View;
use crate::ui::memo::{Late, Still};
use crate::ui::widgets::once_running;

/// Id of the predictions tab, which every lab has.
pub const PREDICTIONS_DRAWER: &str = "drawer-predict";
/// Id of the challenges tab, which most labs have.
pub const CHALLENGES_DRAWER: &str = "drawer-challenges";
/// Id of the tab with the less common settings.
pub const SETTINGS_DRAWER: &str = "drawer-settings";

/// A lab's tabs, rendered from props `V`. The predictions tab is added before them and the share tab after.
pub struct Panels<V: 'static> {
    pub drawers: &'static [Drawer<V>],
    /// Describes the run as text, for copying.
    pub report: fn(&V) -> String,
}

/// One tab in a [`TabSet`].
pub struct Drawer<V> {
    id: &'static str,
    name: &'static str,
    view: View<V>,
    is_moving: bool,
}

/// Creates a tab that depends only on the settings and the run, and is memoised on them. `id` must be unique on the
/// page.
pub const fn drawer<V>(id: &'static str, name: &'static str, view: View<V>) -> Drawer<V> {
    Drawer { id, name, view, is_moving: false }
}

/// Creates the challenges tab.
pub const fn challenges_drawer<V>(view: View<V>) -> Drawer<V> {
    drawer(CHALLENGES_DRAWER, CHALLENGES, view)
}

/// Creates a tab that is not memoised, because it also depends on the playhead or a running job.
pub const fn moving_drawer<V>(id: &'static str, name: &'static str, view: View<V>) -> Drawer<V> {
    Drawer { id, name, view, is_moving: true }
}

/// A tab with its rendered content.
pub struct Filled {
    pub id: &'static str,
    name: &'static str,
    content: Html,
}

impl Frame {
    /// Renders all tabs. `memo_key` identifies the settings and the run, and `permalink` computes their query string.
    pub fn drawers<V: Clone>(&self, visit: &V, panels: &Panels<V>, stamp: &str, link: fn(&V) -> String) -> Html {
        let (visit, report) = (Rc::new(visit.clone()), panels.report);
        let (own, linked) = (self.fill(&visit, panels.drawers, stamp), visit.clone());
        self.offer(own, Box::new(move || link(&linked)), Box::new(move || report(&visit)))
    }

    /// Renders the content of each tab.
    pub fn fill<V: 'static>(&self, visit: &Rc<V>, drawers: &[Drawer<V>], stamp: &str) -> Vec<Filled> {
        let filled = |&Drawer { id, name, view, is_moving }: &Drawer<V>| {
            let visit = visit.clone();
            let content = self.content(id, (!is_moving).then_some(stamp), Callback::from(move |()| view(&visit)));
            Filled { id, name, content }
        };
        drawers.iter().map(filled).collect()
    }

    fn content(&self, id: &str, stamp: Option<&str>, view: Callback<(), Html>) -> Html {
        let (is_open, has_lessons) = (self.has_open(id), content::lessons(self.lab).is_some());
        let stamp = stamp.map(|stamp| format!("{stamp} {is_open} {has_lessons} {}", self.room.is_narrow));
        let late = (!is_open).then_some(Late { place: ".drawer:not(.open)", is_playing: false });
        html! { <Still {stamp} {view} {late} /> }
    }

    /// Renders the tab bar and the tab panels.
    pub fn offer(&self, own: Vec<Filled>, link: Box<dyn Fn() -> String>, report: Box<dyn Fn() -> String>) -> Html {
        let (lab, on_run, waiting) = (self.lab, self.on_run.clone(), self.waiting.clone());
        let questions = once_running(|| html! { <Predictions {lab} {on_run} {waiting} /> });
        let mut all = vec![Filled { id: PREDICTIONS_DRAWER, name: PREDICT_FIRST, content: questions }];
        all.extend(own);
        all.push(Filled { id: "drawer-share", name: TAKE, content: take(lab, link, report, &self.site, &self.copied) });
        html! {
            <section class="drawers" aria-label="More about this run">
                <ul class="drawer-names">{ for all.iter().map(|drawer| self.handle(drawer)) }</ul>
                { for all.into_iter().map(|Filled { id, content, .. }| {
                    let class = classes!("drawer", self.has_open(id).then_some("open"));
                    html! { <div key={id} {id} {class}>{ content }</div> }
                }) }
            </section>
        }
    }

    fn handle(&self, &Filled { id, name, .. }: &Filled) -> Html {
        let (open, is_open) = (self.open.clone(), self.has_open(id));
        let onclick = Callback::from(move |_| open.set((!is_open).then_some(id)));
        html! {
            <li key={id}>
                <button type="button" {onclick} aria-expanded={is_open.to_string()} aria-controls={id}>{ name }</button>
            </li>
        }
    }
}
