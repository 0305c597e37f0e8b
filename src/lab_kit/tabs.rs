//! What a lab offers below its picture, one thing at a time: a row of names, and what stands behind the open one.
//!
//! The others stay in the page, out of sight: scripts that make a sheet of paper, and hosts that ask for the result of
//! a frame, read them there. They follow a change once the page is calm, so no slider waits for them.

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

/// The drawer with the questions, in every lab.
pub const PREDICTIONS_DRAWER: &str = "drawer-predict";
/// The drawer with the challenges, in nearly every lab.
pub const CHALLENGES_DRAWER: &str = "drawer-challenges";
/// The drawer with what is chosen less often.
pub const SETTINGS_DRAWER: &str = "drawer-settings";

/// What a lab offers, made from a visit `V`. The questions stand before its drawers, and what can be shared behind.
pub struct Panels<V: 'static> {
    pub drawers: &'static [Drawer<V>],
    /// The run in sentences, to be copied.
    pub report: fn(&V) -> String,
}

/// A row of [`Panels`].
pub struct Drawer<V> {
    id: &'static str,
    name: &'static str,
    view: View<V>,
    is_moving: bool,
}

/// A drawer that depends on the settings and the run. Its id is unique on the page.
pub const fn drawer<V>(id: &'static str, name: &'static str, view: View<V>) -> Drawer<V> {
    Drawer { id, name, view, is_moving: false }
}

/// The drawer with the challenges.
pub const fn challenges_drawer<V>(view: View<V>) -> Drawer<V> {
    drawer(CHALLENGES_DRAWER, CHALLENGES, view)
}

/// A drawer that depends on more, such as the playhead or work that goes on.
pub const fn moving_drawer<V>(id: &'static str, name: &'static str, view: View<V>) -> Drawer<V> {
    Drawer { id, name, view, is_moving: true }
}

/// A drawer with what stands in it.
pub struct Filled {
    pub id: &'static str,
    name: &'static str,
    content: Html,
}

impl Frame {
    /// All drawers. `stamp` names the settings and the run, and `link` makes the query that shows them again.
    pub fn drawers<V: Clone>(&self, visit: &V, panels: &Panels<V>, stamp: &str, link: fn(&V) -> String) -> Html {
        let (visit, report) = (Rc::new(visit.clone()), panels.report);
        let (own, linked) = (self.fill(&visit, panels.drawers, stamp), visit.clone());
        self.offer(own, Box::new(move || link(&linked)), Box::new(move || report(&visit)))
    }

    /// What stands in these drawers.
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

    /// The row of names with what stands behind them.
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
