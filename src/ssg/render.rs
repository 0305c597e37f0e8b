//! Components as text, outside a browser: for prerendered pages, the pictures of links, and tests.

use yew::BaseComponent;

/// Renders a component to HTML, with its default state: effects do not run.
///
/// # Panics
/// If a component asks for the browser while it renders.
pub fn render<C>(props: C::Properties) -> String
where
    C: BaseComponent,
    C::Properties: 'static,
{
    let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime without I/O can be built");
    let renderer = yew::LocalServerRenderer::<C>::with_props(props).hydratable(false);
    tokio::task::LocalSet::new().block_on(&runtime, renderer.render())
}
