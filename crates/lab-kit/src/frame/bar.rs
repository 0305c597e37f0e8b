//! The bar: the title, the modes and the menu. On a lab's page, it takes the place of the site's header.

use faultline_platform::navigation::{Link, Site, use_site};
use faultline_platform::route::Route;
use faultline_platform::{browser, embed};
use faultline_ui::brand::logo;
use faultline_ui::icon::{self, icon};
use faultline_ui::theme::ThemePicker;
use yew::prelude::*;

use crate::layout::LabLayout;
use crate::page_state::{Mode, Move};

const OPEN_MENU: &str = ".lab-menu[open]";

/// What the page around a lab puts in the bar, as a context. Without it, there is no bar.
#[derive(Clone, PartialEq)]
pub struct Heading {
    pub title: Html,
    pub subtitle: &'static str,
    /// The link that a large frame shows outside the menu.
    pub main_link: Html,
    /// The menu's links about this lab or story.
    pub links: Html,
}

#[derive(Properties, PartialEq)]
pub struct BarProps {
    /// The elements for the Share button, in the bar and in the menu.
    #[prop_or_default]
    pub share_hosts: [NodeRef; 2],
    /// The modes.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn Bar(BarProps { share_hosts: [in_bar, in_menu], children }: &BarProps) -> Html {
    let site = use_site();
    let Some(heading) = use_context::<Heading>() else { return Html::default() };

    html! {
        <header class="lab-bar">
            <div class="lab-head">
                <h1 tabindex="-1" dir="auto">{ heading.title }</h1>
                <p class="if-roomy">{ heading.subtitle }</p>
            </div>
            // `static/speech/shortcuts.js` puts the page's first tab stops here.
            <div class="shortcuts"></div>
            <Link to={Route::Home} class="brand site-links if-wide">
                { logo() }
                <span class="hidden-name">{ "Faultline" }</span>
            </Link>
            <nav class="site-links if-roomy" aria-label="Shortcuts">
                { for [Route::Labs, Route::Quiz].map(link) }
                { heading.main_link }
            </nav>
            <div class="if-roomy" ref={in_bar}></div>
            { children.clone() }
            { menu(&site, heading.links, in_menu) }
        </header>
    }
}

fn menu(site: &Site, lab_links: Html, share_host: &NodeRef) -> Html {
    html! {
        <details class="lab-menu" onkeydown={menu_keys()}>
            <summary class="flat">{ icon(icon::MENU) }<span class="hidden-name">{ "Menu" }</span></summary>
            <div>
                <nav aria-label="This lab">
                    <div class="site-links">{ lab_links }</div>
                    <div ref={share_host}></div>
                    { for embed::is_in_frame().then(|| whole_page_link(site)) }
                </nav>
                <nav class="site-links" aria-label="Faultline">
                    <Link to={Route::Home}>{ "Home" }</Link>
                    { for Route::MAIN.map(link) }
                    { link(Route::About) }
                    { link(Route::Accessibility) }
                    <ThemePicker />
                </nav>
            </div>
        </details>
    }
}

/// Returns the key handler with which Escape closes the menu.
pub fn menu_keys() -> Callback<KeyboardEvent> {
    Callback::from(|event: KeyboardEvent| {
        if event.key() == "Escape" && browser::exists(OPEN_MENU) {
            event.stop_propagation();
            close_menu();
        }
    })
}

/// Closes the menu if it is open, and returns the focus to its button.
pub fn close_menu() {
    if let Some(menu) = browser::document().and_then(|document| document.query_selector(OPEN_MENU).ok()?) {
        browser::focus(".lab-menu > summary");
        // Cannot fail for a valid name.
        let _ = menu.remove_attribute("open");
    }
}

fn link(route: Route) -> Html {
    html! { <Link to={route.clone()}>{ route.title() }</Link> }
}

fn whole_page_link(site: &Site) -> Html {
    let href = browser::absolute_url(&site.href(&site.location.route, &site.location.query));
    html! { <a class="embed-foot" data-whole="1" {href}>{ "Open in Faultline" }</a> }
}

pub(super) fn mode_switch(layout: &LabLayout) -> Html {
    let mode = &layout.mode;
    // A prediction brings its own scene, which a host's locks would bend.
    let has_predictions = !embed::hides("predictions") && layout.access.can_replace_scene;
    let has_goals = !embed::hides("challenges");
    let has_challenges = !embed::hides("panels") && (has_goals || has_predictions);
    let has_play = true;

    html! {
        <div class="modes" role="group" aria-label="Mode">
            { mode_button(layout, "Story", Move::ResumeStory, mode.is_story(), layout.offers_story) }
            { mode_button(layout, "Play", Move::Play, *mode == Mode::Play, has_play) }
            { mode_button(layout, "Challenges", Move::ListChallenges, mode.is_challenges(), has_challenges) }
        </div>
    }
}

fn mode_button(layout: &LabLayout, name: &'static str, to: Move, is_current: bool, is_offered: bool) -> Html {
    // From an open challenge, its button leads back to the list.
    let leads_away = !is_current || matches!(layout.mode, Mode::Challenge { .. });
    let on_move = layout.on_move.clone();
    let room = layout.room.clone();
    let onclick = Callback::from(move |_| {
        room.open(None);
        if leads_away {
            on_move.emit(to.clone());
        }
    });

    html! {
        <button type="button" aria-pressed={is_current.to_string()} hidden={!is_offered} {onclick}>{ name }</button>
    }
}
