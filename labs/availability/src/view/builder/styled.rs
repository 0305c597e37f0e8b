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

fn apply_styles(element: &Element) {
    // A drawing has its own coordinates.
    let Some(element) = element.dyn_ref::<HtmlElement>() else { return };
    if let Some(style) = element.get_attribute("data-css") {
        element.style().set_css_text(&style);
    }
    std::iter::successors(element.first_element_child(), Element::next_element_sibling)
        .for_each(|it| apply_styles(&it));
}
