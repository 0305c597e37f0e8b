//! A minimal Yew application that renders one heading: the baseline for the page load benchmarks.

use yew::prelude::*;

#[component]
fn App() -> Html {
    html! { <h1>{ "An empty application" }</h1> }
}

fn main() {
    yew::Renderer::<App>::new().render();
}
