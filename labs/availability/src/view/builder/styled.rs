//! Lengths that are computed for each element. The content security policy allows no `style` attribute.

use web_sys::wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct StyledProps {
    pub class: Classes,
    #[prop_or_default]
    pub style: Option<AttrValue>,
    pub children: Html,
}

/// A box with a style, in which each element gets its `data-css` as its style.
#[component]
pub fn Styled(StyledProps { class, style, children }: &StyledProps) -> Html {
    let root = use_node_ref();
    let rendered = root.clone();
    use_effect(move || rendered.cast::<Element>().iter().for_each(apply_styles));

    html! { <div ref={root} class={class.clone()} data-css={style}>{ children.clone() }</div> }
}

fn apply_styles(root: &Element) {
    let inside = root.query_selector_all("[data-css]").into_iter().flat_map(|list| list.values().into_iter().flatten());
    let elements = inside.chain([root.into()]).map(JsCast::unchecked_into::<HtmlElement>);

    for element in elements {
        let Some(style) = element.get_attribute("data-css") else { continue };
        element.style().set_css_text(&style);
        // Yew sets the attribute again only when its value changes, so an element that stays is not restyled.
        let _ = element.remove_attribute("data-css");
    }
}
