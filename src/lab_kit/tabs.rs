//! The tabs below a lab's visualisation. Each lab declares its own in a table, and at most one is open.
//!
//! The open tab re-renders on every change. Closed tabs re-render only when the page is idle, so that they never slow
//! down a slider. They stay in the DOM, hidden, because the print script and embed hosts that ask for the result read
//! them there.

use std::rc::Rc;

use yew::prelude::*;

use super::layout::LabLayout;
use crate::content;
use crate::lab_kit::challenges::CHALLENGES;
use crate::lab_kit::predictions::{PREDICT_FIRST, Predictions};
use crate::lab_kit::share::{SHARE, share_panel};
use crate::ui::lazy::RenderFn;
use crate::ui::memo::{Deferred, Memo};
use crate::ui::widgets::client_only;

/// Id of the predictions tab, which every lab has.
pub const PREDICTIONS_TAB: &str = "drawer-predict";
/// Id of the challenges tab, which most labs have.
pub const CHALLENGES_TAB: &str = "drawer-challenges";
/// Id of the tab with the less common settings.
pub const SETTINGS_TAB: &str = "drawer-settings";

/// A lab's tabs, rendered from props `V`. The predictions tab is added before them and the share tab after.
pub struct TabSet<V: 'static> {
    pub tabs: &'static [Tab<V>],
    /// Describes the run as text, for copying.
    pub report: fn(&V) -> String,
}

/// One tab in a [`TabSet`].
pub struct Tab<V> {
    id: &'static str,
    name: &'static str,
    view: RenderFn<V>,
    is_dynamic: bool,
}

/// Creates a tab that depends only on the settings and the run, and is memoised on them. `id` must be unique on the
/// page.
pub const fn tab<V>(id: &'static str, name: &'static str, view: RenderFn<V>) -> Tab<V> {
    Tab { id, name, view, is_dynamic: false }
}

/// Creates the challenges tab.
pub const fn challenges_tab<V>(view: RenderFn<V>) -> Tab<V> {
    tab(CHALLENGES_TAB, CHALLENGES, view)
}

/// Creates a tab that is not memoised, because it also depends on the playhead or a running job.
pub const fn dynamic_tab<V>(id: &'static str, name: &'static str, view: RenderFn<V>) -> Tab<V> {
    Tab { id, name, view, is_dynamic: true }
}

/// A tab with its rendered content.
pub struct RenderedTab {
    pub id: &'static str,
    name: &'static str,
    content: Html,
}

impl LabLayout {
    /// Renders all tabs. `memo_key` identifies the settings and the run, and `permalink` computes their query string.
    pub fn render_tabs<V: Clone>(
        &self,
        props: &V,
        tab_set: &TabSet<V>,
        memo_key: &str,
        permalink: fn(&V) -> String,
    ) -> Html {
        let (props, report) = (Rc::new(props.clone()), tab_set.report);
        let (lab_tabs, link_props) = (self.render_contents(&props, tab_set.tabs, memo_key), props.clone());
        self.tab_bar(lab_tabs, Box::new(move || permalink(&link_props)), Box::new(move || report(&props)))
    }

    /// Renders the content of each tab.
    pub fn render_contents<V: 'static>(&self, props: &Rc<V>, tabs: &[Tab<V>], memo_key: &str) -> Vec<RenderedTab> {
        let render = |&Tab { id, name, view, is_dynamic }: &Tab<V>| {
            let props = props.clone();
            let content = self.content(id, (!is_dynamic).then_some(memo_key), Callback::from(move |()| view(&props)));
            RenderedTab { id, name, content }
        };
        tabs.iter().map(render).collect()
    }

    fn content(&self, id: &str, memo_key: Option<&str>, view: Callback<(), Html>) -> Html {
        let (is_open, has_exercises) = (self.is_open(id), content::exercises(self.lab).is_some());
        let memo_key =
            memo_key.map(|memo_key| format!("{memo_key} {is_open} {has_exercises} {}", self.viewport.is_narrow));
        let deferred = (!is_open).then_some(Deferred { selector: ".drawer:not(.open)", is_playing: false });
        html! { <Memo {memo_key} {view} {deferred} /> }
    }

    /// Renders the tab bar and the tab panels.
    pub fn tab_bar(
        &self,
        lab_tabs: Vec<RenderedTab>,
        permalink: Box<dyn Fn() -> String>,
        report: Box<dyn Fn() -> String>,
    ) -> Html {
        let (lab, on_run, loading_text) = (self.lab, self.on_run.clone(), self.loading_text.clone());
        let predictions = client_only(|| html! { <Predictions {lab} {on_run} {loading_text} /> });
        let mut all = vec![RenderedTab { id: PREDICTIONS_TAB, name: PREDICT_FIRST, content: predictions }];
        all.extend(lab_tabs);
        all.push(RenderedTab {
            id: "drawer-share",
            name: SHARE,
            content: share_panel(lab, permalink, report, &self.site, &self.copied),
        });
        html! {
            <section class="drawers" aria-label="More about this run">
                <ul class="drawer-names">{ for all.iter().map(|tab| self.tab_button(tab)) }</ul>
                { for all.into_iter().map(|RenderedTab { id, content, .. }| {
                    let class = classes!("drawer", self.is_open(id).then_some("open"));
                    html! { <div key={id} {id} {class}>{ content }</div> }
                }) }
            </section>
        }
    }

    fn tab_button(&self, &RenderedTab { id, name, .. }: &RenderedTab) -> Html {
        let (open, is_open) = (self.open_tab.clone(), self.is_open(id));
        let onclick = Callback::from(move |_| open.set((!is_open).then_some(id)));
        html! {
            <li key={id}>
                <button type="button" {onclick} aria-expanded={is_open.to_string()} aria-controls={id}>{ name }</button>
            </li>
        }
    }
}
