//! What a lab offers below its picture, one thing at a time: a row of names, and what stands behind the open one.
//!
//! The others stay in the page, out of sight: scripts that make a sheet of paper, and hosts that ask for the result of
//! a frame, read them there.

use gloo::timers::callback::Timeout;
use yew::prelude::*;

use crate::browser;
use crate::embed;
use crate::ui::panel::once_running;
use crate::ui::predictions::Predictions;

/// The id of the open drawer, if one is.
pub type Open = UseStateHandle<Option<&'static str>>;

/// The drawer with the questions, in every lab.
pub const PREDICTIONS_DRAWER: &str = "drawer-predict";
/// The drawer with the challenges, in nearly every lab.
pub const CHALLENGES_DRAWER: &str = "drawer-challenges";

/// What is open: nothing, but for a frame that asks one question.
#[hook]
pub fn use_open() -> Open {
    use_state(|| embed::preset().map(|_| PREDICTIONS_DRAWER))
}

/// What opens a drawer from elsewhere on the page, and leads there: the button that was pressed may be gone by then.
pub fn opening(open: &Open, id: &'static str) -> Callback<()> {
    let open = open.clone();
    Callback::from(move |()| {
        open.set(Some(id));
        // Once it is drawn.
        Timeout::new(0, move || browser::reach(&format!("[aria-controls={id}]"))).forget();
    })
}

/// The questions of a lab; `waiting` stands in their place until they are there.
pub fn predictions(lab: &'static str, waiting: &AttrValue) -> Html {
    let waiting = waiting.clone();
    once_running(|| html! { <Predictions {lab} {waiting} /> })
}

/// A thing that a lab offers.
pub struct Drawer {
    /// Unique on the page.
    pub id: &'static str,
    pub name: &'static str,
    pub content: Html,
}

/// One of the drawers.
pub fn drawer(id: &'static str, name: &'static str, content: Html) -> Drawer {
    Drawer { id, name, content }
}

/// The row of names with what stands behind them.
pub fn drawers(open: &Open, all: Vec<Drawer>) -> Html {
    let name = |drawer: &Drawer| {
        let (id, open) = (drawer.id, open.clone());
        let is_open = *open == Some(id);
        let onclick = Callback::from(move |_| open.set((!is_open).then_some(id)));
        html! {
            <li key={id}>
                <button type="button" {onclick} aria-expanded={is_open.to_string()} aria-controls={id}>
                    { drawer.name }
                </button>
            </li>
        }
    };
    html! {
        <section class="drawers" aria-label="More about this run">
            <ul class="drawer-names">{ for all.iter().map(name) }</ul>
            { for all.into_iter().map(|Drawer { id, content, .. }| {
                let class = classes!("drawer", (**open == Some(id)).then_some("open"));
                html! { <div key={id} {id} {class}>{ content }</div> }
            }) }
        </section>
    }
}
