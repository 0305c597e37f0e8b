//! What an embedded lab adds to the bar of the medium layout: its title, and More, which covers the sheet with the tabs.

use yew::prelude::*;

use super::layout::LabLayout;
use super::tabs::{TABS_ID, Tab};
use crate::content::{self, OwnStory};
use crate::platform::{browser, embed};
use crate::ui::brand::logo;
use crate::ui::icon::{self, icon};
use crate::ui::widgets::dynamic_text;

const POPUPS: &str = "dialog[open], .term-popup";

/// Renders the title of the lab or of a lecturer's story. Screen readers have the page's heading instead.
pub(super) fn bar_title(lab: &str, own_story: Option<&'static OwnStory>) -> Html {
    let own = own_story.map(|story| story.title.as_str());
    let title = own.or(content::lab(lab).map(|lab| lab.title)).unwrap_or_default();
    html! { <p class="bar-title brand" aria-hidden="true">{ logo() }<span>{ title }</span></p> }
}

impl LabLayout {
    /// Returns whether the tabs are behind More. On the site, they follow the sheet.
    pub(super) fn has_more_button(&self) -> bool {
        self.viewport.is_medium && embed::is_embedded()
    }

    pub(super) fn more_button(&self) -> Html {
        let (open_tab, is_open) = (self.open_tab.setter(), self.open_tab.is_some());
        let onclick = Callback::from(move |_| open_tab.set((!is_open).then_some(Tab::Theory)));
        let (name, path) = if is_open { ("Close", icon::CROSS) } else { ("More", icon::DOWN) };
        html! {
            <button type="button" class="more-tabs" aria-expanded={is_open.to_string()} aria-controls={TABS_ID} {onclick}>
                { dynamic_text(name) }{ icon(path) }
            </button>
        }
    }

    /// Wraps the page's key handler, so that Escape closes More.
    pub(super) fn closing_on_escape(&self, other_keys: Callback<KeyboardEvent>) -> Callback<KeyboardEvent> {
        let (open_tab, is_covered) = (self.open_tab.setter(), self.has_more_button() && self.open_tab.is_some());
        Callback::from(move |event: KeyboardEvent| {
            // Escape first closes a definition or a dialog.
            let has_popup =
                || browser::document().is_some_and(|page| matches!(page.query_selector(POPUPS), Ok(Some(_))));
            if is_covered && event.key() == "Escape" && !has_popup() {
                open_tab.set(None);
                browser::focus(".more-tabs");
            }
            other_keys.emit(event);
        })
    }
}
