//! The pop-up with a glossary term's definition, placed next to the term.

use faultline_platform::browser;
use faultline_platform::content::{self, TextBundle};
use faultline_platform::loader::use_text_bundles;
use faultline_platform::navigation::Link;
use faultline_platform::route::{Route, term_query};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::rich_text::definition;

/// The gap to the term and to the edges of the window, in CSS pixels.
const MARGIN: f64 = 8.0;

/// Renders the definition of the term that `anchor` names.
pub fn render(anchor: &Element) -> Html {
    html! { <Popup anchor={anchor.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct PopupProps {
    /// The element with the `data-term` attribute.
    anchor: Element,
}

#[component]
fn Popup(PopupProps { anchor }: &PopupProps) -> Html {
    let loading = use_text_bundles(vec![TextBundle::Glossary]);
    let term = anchor.get_attribute("data-term").and_then(|id| content::term(&id));
    let popup = use_node_ref();
    use_effect_with((anchor.clone(), popup.clone(), term.is_some()), |(anchor, popup, _)| {
        if let Some(popup) = popup.cast::<HtmlElement>() {
            place(&popup, anchor);
            browser::focus_element(&popup);
        }
    });
    let content = match term {
        Some(term) => html! {
            <>
                <strong>{ &term.title }</strong>
                <p>{ definition(&term.definition) }</p>
                <Link to={Route::Glossary} query={term_query(&term.id)}>{ "Glossary" }</Link>
            </>
        },
        None => loading.view(),
    };
    html! { <div ref={popup} class="term-popup" role="dialog" aria-label="Definition" tabindex="-1">{ content }</div> }
}

/// Moves the pop-up below its anchor, or above it if the window has no room.
fn place(popup: &HtmlElement, anchor: &Element) -> Option<()> {
    let root = browser::document()?.document_element()?;
    let page = root.get_bounding_client_rect();
    let term = anchor.get_bounding_client_rect();
    let own = popup.get_bounding_client_rect();
    let centred = term.left() + (term.width() - own.width()) / 2.0;
    let left = centred.min(page.width() - own.width() - MARGIN).max(MARGIN);
    let above = term.top() - own.height() - MARGIN;
    let fits_below = term.bottom() + own.height() + MARGIN < f64::from(root.client_height());
    let top = if fits_below || above < 0.0 { term.bottom() + MARGIN } else { above };
    popup.style().set_property("left", &format!("{}px", (left - page.left()) as i32)).ok()?;
    popup.style().set_property("top", &format!("{}px", (top - page.top()) as i32)).ok()
}
