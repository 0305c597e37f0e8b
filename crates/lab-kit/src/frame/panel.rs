//! The panel beside or below the picture, and the tabs that choose what it shows.

use faultline_platform::browser;
use faultline_ui::icon::{self, icon};
use faultline_ui::term::with_terms;
use faultline_ui::widgets::{client_only, placeholder};
use yew::prelude::*;

use super::PageSlots;
use super::tabs::{OpenTab, withheld};
use crate::guide::challenges::RunStatus;
use crate::guide::presenter;
use crate::guide::story::story_panel;
use crate::layout::room::Expanded;
use crate::layout::{LabLayout, Tab};
use crate::page_state::{Mode, Shown};

const PANEL_ID: &str = "panel";

const TABS: [Option<Tab>; 5] = [None, Some(Tab::Settings), Some(Tab::Run), Some(Tab::Theory), Some(Tab::Working)];

pub(super) fn tab_id(tab: Option<Tab>) -> &'static str {
    tab.map_or("tab-guide", Tab::id)
}

fn tab_name(tab: Option<Tab>) -> &'static str {
    tab.map_or("Guide", Tab::name)
}

/// A lab's controls, divided between the guide and the Settings tab.
pub(super) struct PlacedControls {
    main: Vec<Html>,
    others: Vec<Html>,
    /// Whether the main controls are shown. A goal may bring its own.
    pub has_controls: bool,
}

impl PlacedControls {
    pub fn new(layout: &LabLayout, page: &PageSlots, shown: Shown) -> PlacedControls {
        // Theory is drawn from the settings, so it has the main controls even where the guide has none.
        let has_main = shown.controls || (layout.is_open(Tab::Theory) && !layout.is_asking());
        let [main, others] = page.controls.split(layout, has_main);
        let has_controls = !main.is_empty() || (layout.mode.is_challenges() && has_main);
        PlacedControls { main, others, has_controls }
    }
}

/// Renders the guide, the contents of the tabs, the main controls and the result.
pub(super) fn panel(layout: &LabLayout, page: &PageSlots, shown: Shown, placed: PlacedControls) -> Html {
    let room = &layout.room;
    let PlacedControls { main, others, has_controls } = placed;

    // Where the stage has no room for the strip, the Run tab shows it.
    let has_strip = !room.has_strip(page.is_picture_tall) && layout.is_open(Tab::Run) && shown.picture;
    let strip = if has_strip { page.strip.clone() } else { None };
    let board = page.board(layout);
    let plays_finished_run =
        page.playhead.as_ref().is_some_and(|playhead| playhead.is_playing && !playhead.is_open_ended());
    let status = RunStatus { is_stale: page.is_stale, is_playing: plays_finished_run, is_estimating: false };

    html! {
        <section class={classes!("beside", tab_id(room.tab()))} aria-label={page.aria_labels[1]}>
            <button type="button" class="panel-handle" aria-label="Expand the panel" hidden={room.tab().is_none()}
                aria-expanded={room.is_expanded(Expanded::Panel).to_string()} onclick={room.toggle(Expanded::Panel)}>
                { icon(icon::UP) }
            </button>
            <div id={PANEL_ID} class={classes!("panel-body", page.selection.is_some().then_some("selecting"))}
                role="tabpanel" aria-label={tab_name(room.tab())} tabindex={room.tab().map(|_| "0")}>
                <>{ for page.has_goal_in_guide.then(|| html! { <div ref={&layout.banner_host}></div> }) }</>
                <div class="guide-host">{ guide(layout, page) }</div>
                <div class="challenge-host" ref={&layout.challenge_host}></div>
                { settings(layout, page, others) }
                <div class="drawer open strip" hidden={strip.is_none()}>{ for strip }</div>
                <div id={Tab::Working.id()} class={layout.tab_class(Tab::Working)}>
                    { in_tab(layout, Tab::Working, working(layout, page, shown)) }
                </div>
                <ContextProvider<RunStatus> context={status}>{ page.tabs.clone() }</ContextProvider<RunStatus>>
                <div class="lab-board" hidden={board.is_none()}>{ for board.map(|board| board.view.clone()) }</div>
                <fieldset class="controls" aria-label="Main controls" hidden={!has_controls}>
                    <div class="goal-host" ref={&layout.goal_host}></div>
                    <>{ for main }</>
                </fieldset>
                <div class="selection" hidden={page.selection.is_none()}>{ for page.selection.clone() }</div>
                { result(layout, page, shown) }
            </div>
            <OpenTab room={room.clone()} tab={page.controls.opens_working.then_some(Tab::Working)} />
        </section>
    }
}

/// Renders the start of the Settings tab. `others` are the controls that the guide does not have.
fn settings(layout: &LabLayout, page: &PageSlots, others: Vec<Html>) -> Html {
    // A similar run would give the answer to a story's question away.
    let is_frozen = layout.is_asking() && layout.mode.is_story();
    let content = client_only(|| {
        html! { <><div class="fields">{ for others }</div>{ page.controls.settings.clone() }</> }
    });

    html! {
        <fieldset class={classes!("more-controls", layout.tab_class(Tab::Settings))} disabled={is_frozen}>
            { in_tab(layout, Tab::Settings, content) }
        </fieldset>
    }
}

/// Mounts the frame's own part of a tab, once that is open.
fn in_tab(layout: &LabLayout, tab: Tab, content: Html) -> Html {
    layout.tab_content(Some(tab), None, Callback::from(move |()| content.clone()))
}

/// Renders the text of the mode. The challenges and the story editor come with the tabs instead.
fn guide(layout: &LabLayout, page: &PageSlots) -> Html {
    if let Some(inquiry) = &page.inquiry {
        return inquiry.clone();
    }
    if let Some(editor) = &page.controls.editor {
        return html! { <div class="guide" hidden={layout.mode == Mode::ChallengeList}>{ editor.clone() }</div> };
    }
    if layout.is_editing() {
        return placeholder();
    }
    if layout.is_presented {
        return presenter::slide(layout, page.playhead.as_ref());
    }

    match layout.mode {
        Mode::Story { .. } | Mode::Summary => story_panel(layout, page.playhead.as_ref()),
        Mode::ChallengeList | Mode::Challenge { .. } => placeholder(),
        Mode::Play => play_guide(layout, page),
    }
}

fn play_guide(layout: &LabLayout, page: &PageSlots) -> Html {
    let text = page.play_prompt.unwrap_or(&layout.exercises.play.prompt);
    html! {
        <section class="guide play" aria-label="Play">
            <p class="say" hidden={text.is_empty() || page.anomaly.is_some()}>{ with_terms(text) }</p>
            <div data-announce="guide" hidden={page.anomaly.is_none()}>{ for page.anomaly.clone() }</div>
            { page.play.clone() }
        </section>
    }
}

/// Renders the lab's result and its figure, unless they are withheld or the panel has no place for them.
fn result(layout: &LabLayout, page: &PageSlots, shown: Shown) -> Html {
    let controls = &page.controls;
    let is_pictured_prediction = layout.mode.is_prediction() && shown.picture;
    let has_place = shown.controls || is_pictured_prediction || layout.is_open(Tab::Working);
    let is_empty = controls.result.is_none() && controls.figure.is_none();
    if !shown.results || !has_place || is_empty {
        return placeholder();
    }
    html! {
        <div class={classes!("lab-result", controls.result.is_none().then_some("figure-only"))}>
            <div class="result-figure" hidden={controls.figure.is_none()}>{ for controls.figure.clone() }</div>
            <div class="result-text" data-announce="verdict" hidden={controls.result.is_none()}>{ for controls.result.clone() }</div>
        </div>
    }
}

fn working(layout: &LabLayout, page: &PageSlots, shown: Shown) -> Html {
    if !shown.results {
        return withheld();
    }

    let problem_link = match &layout.problems {
        Some(links) if layout.mode == Mode::Play => links.about_scene.clone(),
        _ => None,
    };
    html! { <><div>{ for page.controls.working.clone() }</div>{ for problem_link }</> }
}

pub(super) fn tab_list(layout: &LabLayout, page: &PageSlots) -> Html {
    let controls = &page.controls;
    let has_working = controls.working.is_some() || controls.result.is_some() || controls.figure.is_some();
    let is_offered = |tab| match tab {
        None => true,
        Some(Tab::Working) if !has_working => false,
        Some(tab) => !controls.lacks.contains(&tab),
    };

    html! {
        <div class="drawer-names" role="tablist" aria-label="Panel" onkeydown={arrow_keys(layout)}>
            { for TABS.map(|tab| tab_button(layout, tab, is_offered(tab))) }
        </div>
    }
}

fn tab_button(layout: &LabLayout, tab: Option<Tab>, is_offered: bool) -> Html {
    let room = layout.room.clone();
    let is_selected = room.tab() == tab;
    let hidden = !is_offered && !is_selected;
    // The guide has the takeaway of a goal that was reached from another tab.
    let has_news = tab.is_none() && !is_selected && layout.mode.is_goal_reached();

    html! {
        <button type="button" role="tab" class={has_news.then_some("has-news")} data-drawer={tab_id(tab)} {hidden}
            aria-controls={PANEL_ID} aria-selected={is_selected.to_string()}
            tabindex={if is_selected { "0" } else { "-1" }} onclick={move |_| room.open(tab)}>
            { tab_name(tab) }
        </button>
    }
}

/// Returns the key handler that opens the next or the previous tab, of those that an embed's host has left.
fn arrow_keys(layout: &LabLayout) -> Callback<KeyboardEvent> {
    let room = layout.room.clone();
    Callback::from(move |event: KeyboardEvent| {
        let mut order = TABS;
        match event.key().as_str() {
            "ArrowRight" => {}
            "ArrowLeft" => order.reverse(),
            _ => return,
        }
        event.prevent_default();
        let selector = |tab| format!("[data-drawer={}]", tab_id(tab));
        let mut following = order.into_iter().chain(order).skip_while(|tab| *tab != room.tab()).skip(1);
        if let Some(tab) = following.find(|tab| !browser::is_hidden(&selector(*tab))) {
            room.open(tab);
            browser::focus(&selector(tab));
        }
    })
}
