//! The one layout of every card, exam question and summary, in which the main button has one place.

use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_ui::callback::filtered;
use faultline_ui::icon::{self, icon};
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

/// A sheet with a front on the left, a back on the right, and a footer. On a phone, the back is below the front.
#[derive(Default)]
pub struct CardTable {
    /// The accessible name, such as "Card 3 of 10".
    pub name: AttrValue,
    pub class: Classes,
    pub front: Html,
    pub back: Html,
    pub footer: Footer,
}

#[derive(Clone, Default, PartialEq)]
pub struct Footer {
    /// The links and minor buttons on the left.
    pub tools: Html,
    pub status: Html,
    /// Ends with the main button, which Enter presses.
    pub buttons: Html,
}

impl CardTable {
    pub fn view(self) -> Html {
        let CardTable { name, class, front, back, footer } = self;
        html! {
            <article class={classes!("card-view", class)} aria-label={name} tabindex="-1">
                <div class="card-front">{ front }</div>
                <div class="card-back">{ back }</div>
                <div class="card-actions">
                    <div class="card-tools">{ footer.tools }</div>
                    <p class="card-status">{ footer.status }</p>
                    <div class="card-buttons">{ footer.buttons }</div>
                </div>
            </article>
        }
    }
}

/// Renders the line above the table, which takes the place of the site's header: the way out, the title and `rest`.
pub fn top_bar(title: &str, rest: Html) -> Html {
    html! {
        <div class="set-header">
            <Link to={Route::Quiz} class="close">{ icon(icon::CROSS) }<span class="hidden-name">{ "Back to Quiz" }</span></Link>
            <h1 tabindex="-1" dir="auto">{ dynamic_text(title.to_owned()) }</h1>
            { rest }
        </div>
    }
}

/// Renders a main button that leads on.
pub fn onward_button(name: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button key={name} type="button" class="primary" {onclick}>{ name }{ icon(icon::ARROW) }</button> }
}

pub fn plain_button(name: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button key={name} type="button" class="plain" {onclick}>{ name }</button> }
}

/// Ignores the second half of a double click, which lands on the button that has taken the first one's place.
pub fn single_click(on_press: Callback<()>) -> Callback<MouseEvent> {
    filtered(&on_press, |event: MouseEvent| (event.detail() < 2).then_some(()))
}
