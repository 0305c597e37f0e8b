//! The tabs of a lab's panel. Each lab declares its sections in a table, and at most one tab is open.
//!
//! The open tab re-renders on every change. A closed tab is not rendered, unless a script asks for all of them.
//!
//! A lab's goals are judged by code in the same chunk, but appear beside the picture.

use std::rc::Rc;

use faultline_platform::embed;
use faultline_ui::lazy::RenderFn;
use faultline_ui::memo::{Deferred, Memo, MemoKey};
use faultline_ui::widgets::{fold, hint};
use yew::prelude::*;

use super::share::share_button;
use crate::goals::{Condition, Judge, Vocabulary};
use crate::guide::challenges::challenge_panel;
use crate::layout::room::Room;
use crate::layout::run_handle::{RunDescription, RunHandle};
use crate::layout::{LabLayout, Tab};
use crate::page_state::Mode;

pub const REAL_SYSTEM: &str = "On a real system";
const CONCEALED: &str = "This could give the answer away. It appears once the question has been answered.";

/// A lab's sections, rendered from props `V`.
pub struct TabSet<V: 'static> {
    pub sections: &'static [Section<V>],
    /// Describes the run as text, for copying.
    pub report: fn(&V) -> String,
    /// Evaluates a goal's condition from its name and value. Returns `None` if the lab cannot use it.
    pub condition: fn(&V, &str, &str) -> Option<Condition>,
    /// Lists and checks the conditions that `condition` takes.
    pub vocabulary: fn() -> Vocabulary,
}

/// A section of a tab, or of the open goal.
pub struct Section<V> {
    /// `None` for the open goal.
    tab: Option<Tab>,
    /// Whether a simulator lab shows it in a live run too. Goals and "This run" describe a finite scenario.
    pub is_also_live: bool,
    summary: &'static str,
    view: RenderFn<V>,
    is_dynamic: bool,
    is_offered: fn(&V) -> bool,
    opens_tab: bool,
}

/// Creates a section that depends only on the settings and the run, and is memoised on them. `summary` is a word or two
/// that identify it, or empty; `view` renders the section with its heading.
pub const fn section<V>(tab: Tab, summary: &'static str, view: RenderFn<V>) -> Section<V> {
    Section {
        tab: Some(tab),
        is_also_live: !matches!(tab, Tab::Run),
        summary,
        view,
        is_dynamic: false,
        is_offered: |_| true,
        opens_tab: false,
    }
}

/// Creates a section that is not memoised, because it also depends on the playhead or a running job.
pub const fn dynamic_section<V>(tab: Tab, summary: &'static str, view: RenderFn<V>) -> Section<V> {
    Section {
        tab: Some(tab),
        is_also_live: !matches!(tab, Tab::Run),
        summary,
        view,
        is_dynamic: true,
        is_offered: |_| true,
        opens_tab: false,
    }
}

/// Creates a section that exists only while `is_offered` holds.
pub const fn optional_section<V>(
    tab: Tab,
    summary: &'static str,
    is_offered: fn(&V) -> bool,
    view: RenderFn<V>,
) -> Section<V> {
    Section { is_offered, ..section(tab, summary, view) }
}

/// Creates a section of Theory about a [side topic](crate::sections::side_topic). A link that names the topic
/// opens the tab.
pub const fn side_section<V>(summary: &'static str, is_named: fn(&V) -> bool, view: RenderFn<V>) -> Section<V> {
    Section { opens_tab: true, ..optional_section(Tab::Theory, summary, is_named, view) }
}

/// Creates a section that appears below the open goal.
pub const fn goal_section<V>(view: RenderFn<V>) -> Section<V> {
    Section {
        tab: None,
        is_also_live: false,
        summary: "",
        view,
        is_dynamic: true,
        is_offered: |_| true,
        opens_tab: false,
    }
}

impl<V> Section<V> {
    /// Leaves a section out of a live run, whose requests are not among its steps.
    pub const fn finite_only(self) -> Self {
        Section { is_also_live: false, ..self }
    }

    /// Leaves a section out unless `is_offered` holds.
    pub const fn only_if(self, is_offered: fn(&V) -> bool) -> Self {
        Section { is_offered, ..self }
    }

    /// Shows a section of "This run" in a live run too.
    pub const fn also_live(self) -> Self {
        Section { is_also_live: true, ..self }
    }
}

impl<V> TabSet<V> {
    /// Returns the judge of the finished run in `props`, which `memo_key` identifies.
    pub fn judge(&self, props: &Rc<V>, memo_key: &MemoKey) -> Judge {
        let props = props.clone();
        let condition = self.condition;
        Judge::Finished {
            memo_key: memo_key.clone(),
            condition: Rc::new(move |name, value| condition(&props, name, value)),
            vocabulary: self.vocabulary,
        }
    }
}

/// A section with its rendered content.
pub struct RenderedSection {
    tab: Option<Tab>,
    summary: &'static str,
    content: Html,
    opens_tab: bool,
}

impl RenderedSection {
    /// Folds the section under its summary, if it has one.
    pub fn folded(self) -> RenderedSection {
        if self.summary.is_empty() {
            return self;
        }
        RenderedSection { content: fold(self.summary, self.content), ..self }
    }
}

impl LabLayout {
    /// Renders all tabs. `memo_key` identifies the settings and the run, and `permalink` computes their query string.
    pub fn render_tabs<V: Clone + 'static>(
        &self,
        props: &V,
        tab_set: &TabSet<V>,
        memo_key: &MemoKey,
        permalink: fn(&V) -> String,
    ) -> Html {
        let props = Rc::new(props.clone());
        let report = tab_set.report;
        let sections = self.render_sections(&props, tab_set.sections, memo_key);
        let link_props = props.clone();
        let judge = tab_set.judge(&props, memo_key);
        self.tab_bar(sections, RunDescription::new(move || permalink(&link_props), move || report(&props)), judge)
    }

    /// Renders the content of each section.
    pub fn render_sections<'a, V: 'static>(
        &self,
        props: &Rc<V>,
        sections: impl IntoIterator<Item = &'a Section<V>>,
        memo_key: &MemoKey,
    ) -> Vec<RenderedSection> {
        let render = |&Section { tab, summary, view, is_dynamic, opens_tab, .. }: &Section<V>| {
            let props = props.clone();
            let content =
                self.tab_content(tab, (!is_dynamic).then_some(memo_key), Callback::from(move |()| view(&props)));
            RenderedSection { tab, summary, content, opens_tab }
        };
        sections.into_iter().filter(|section| (section.is_offered)(props)).map(render).collect()
    }

    /// Renders a part of a tab, or of the open goal. With a `memo_key`, it is rendered again only when that changes.
    pub(super) fn tab_content(&self, tab: Option<Tab>, memo_key: Option<&MemoKey>, view: Callback<(), Html>) -> Html {
        let is_narrow = self.viewport.is_narrow;
        let Some(closed) = tab.filter(|tab| !self.is_open(*tab)) else {
            // What an open section's buttons do depends on the mode.
            let memo_key = memo_key.map(|inputs| MemoKey::new((inputs.clone(), self.mode.clone(), is_narrow)));
            return html! { <Memo {memo_key} {view} /> };
        };

        let memo_key = if self.renders_closed_tabs {
            memo_key.map(|inputs| MemoKey::new((inputs.clone(), is_narrow)))
        } else if self.kept_tabs.contains(&closed) {
            // It renders once more, so that its jobs and players learn that it has closed.
            Some(MemoKey::new(closed))
        } else {
            return Html::default();
        };

        let deferred = Deferred { selector: ".drawer:not(.open)", is_playing: false };
        html! { <Memo {memo_key} {view} {deferred} /> }
    }

    /// Returns the classes of an element that only `tab` shows.
    pub(crate) fn tab_class(&self, tab: Tab) -> Classes {
        classes!("drawer", self.is_open(tab).then_some("open"))
    }

    /// Renders the tabs' sections, the Share button, and the challenges or the story editor.
    pub fn tab_bar(&self, sections: Vec<RenderedSection>, description: RunDescription, judge: Judge) -> Html {
        let run = RunHandle { layout: self.clone(), judge: judge.clone(), description };
        let share = self.editor.is_none().then(|| share_button(&run));

        let contents = |tab| self.sections_of(tab, &sections);
        let tab_panels = [Tab::Settings, Tab::Run, Tab::Theory].map(|tab| {
            html! { <div id={tab.id()} class={self.tab_class(tab)}>{ contents(Some(tab)) }</div> }
        });
        let has_working = sections.iter().any(|section| section.tab == Some(Tab::Working));

        let may_open = self.mode == Mode::Play && !embed::is_embedded() && !self.is_editing();
        let opened = sections.iter().find(|section| may_open && section.opens_tab).and_then(|section| section.tab);
        let challenges_or_editor = match &self.editor {
            Some(editor) => editor.emit(run),
            None => challenge_panel(self, judge, contents(None)),
        };

        html! {
            <div class="drawers" data-complete={self.renders_closed_tabs.then_some("")}>
                { for tab_panels }
                <div class={self.tab_class(Tab::Working)} hidden={!has_working}>
                    { contents(Some(Tab::Working)) }
                </div>
                <OpenTab room={self.room.clone()} tab={opened} />
                { for share }
                { challenges_or_editor }
            </div>
        }
    }

    /// Renders those `sections` that belong to a tab or to the open goal, unless they could give an answer away.
    fn sections_of(&self, tab: Option<Tab>, sections: &[RenderedSection]) -> Html {
        let shown = self.access.shown;
        match tab {
            Some(Tab::Theory) if !shown.theory => return withheld(),
            Some(Tab::Run) if !shown.results => return withheld(),
            // The panel has that tab's note.
            Some(Tab::Working) if !shown.results => return Html::default(),
            _ => {}
        }

        let own = sections.iter().filter(|section| section.tab == tab);
        let keyed = own.enumerate().map(|(nth, section)| {
            // Keyed by summary, because a live run and a finite scenario have different sections.
            let key = format!("{nth} {}", section.summary);
            html! { <div {key} class="section">{ section.content.clone() }</div> }
        });
        keyed.collect()
    }
}

/// Renders the note that replaces a tab's sections during a question.
pub(crate) fn withheld() -> Html {
    html! { <div class="section withheld">{ hint(CONCEALED) }</div> }
}

#[derive(Properties, PartialEq)]
pub struct OpenTabProps {
    pub room: Room,
    pub tab: Option<Tab>,
}

/// Opens a tab when a link asks for something in it.
#[component]
pub fn OpenTab(OpenTabProps { room, tab }: &OpenTabProps) -> Html {
    let room = room.clone();
    use_effect_with(*tab, move |tab| {
        if tab.is_some() && room.tab().is_none() && !embed::hides("panels") {
            room.open(*tab);
        }
    });
    Html::default()
}
