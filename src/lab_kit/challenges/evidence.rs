//! Leads from a prediction's answer to its evidence, if that is in a tab and not in the picture.

use yew::prelude::*;

use crate::content::Exercise;
use crate::lab_kit::layout::LabLayout;
use crate::lab_kit::tabs::Tab;
use crate::platform::{browser, embed};
use crate::ui::widgets::placeholder;

/// DOM id of the section with the evidence.
pub const ID: &str = "evidence";
/// The `view` options that place the evidence in a tab, with that tab and the button that opens it.
const TABS: [(&str, Tab, &str); 2] =
    [("in-theory", Tab::Theory, "See it under Theory"), ("in-this-run", Tab::Run, "See it under This run")];
/// The start of the `view` option that names a section by the first word of its summary.
const SECTION_PREFIX: &str = "section-";

fn tab_of(question: &Exercise) -> Option<(Tab, &'static str)> {
    TABS.iter().find(|(view, ..)| question.has_view(view)).map(|&(_, tab, name)| (tab, name))
}

/// Returns which of a tab's sections has the evidence, given their summaries. By default it is the first.
pub fn position<'a>(question: &Exercise, tab: Tab, mut summaries: impl Iterator<Item = &'a str>) -> Option<usize> {
    tab_of(question).filter(|(own, _)| *own == tab)?;
    let word = question.view.iter().find_map(|view| view.strip_prefix(SECTION_PREFIX)).unwrap_or_default();
    summaries.position(|summary| summary.to_ascii_lowercase().starts_with(word))
}

/// Returns whether the student has just been led to the evidence.
pub fn has_focus() -> bool {
    browser::document().and_then(|document| document.active_element()).is_some_and(|element| element.id() == ID)
}

/// Renders the way to the evidence.
pub fn link(layout: &LabLayout, question: &Exercise) -> Html {
    let Some((tab, name)) = tab_of(question) else { return placeholder() };
    let open_tab = layout.open_tab.setter();
    let onclick = move |_| {
        open_tab.set(Some(tab));
        browser::focus_after_render(format!("#{ID}"), show);
    };
    html! {
        <p>
            { "The evidence is not in the picture. " }
            <button type="button" class="plain" {onclick}>{ name }</button>
        </p>
    }
}

fn show(selector: &str) {
    browser::focus_into_view(selector);
    // Scrolling to the top of the screen would move an embed's host page.
    if !embed::is_embedded() {
        browser::scroll_to(ID);
    }
}
