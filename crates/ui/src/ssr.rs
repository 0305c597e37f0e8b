//! Server-side rendering of components, for prerendered pages, preview images and tests.

use yew::BaseComponent;

/// Renders a component to HTML in its initial state. Effects do not run.
///
/// # Panics
/// If a component calls a browser API while rendering.
pub fn render<C>(props: C::Properties) -> String
where
    C: BaseComponent,
    C::Properties: 'static,
{
    let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime without I/O can be built");
    let renderer = yew::LocalServerRenderer::<C>::with_props(props).hydratable(false);
    tokio::task::LocalSet::new().block_on(&runtime, renderer.render())
}
