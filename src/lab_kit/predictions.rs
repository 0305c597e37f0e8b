//! The "Predict first" panel: each of a lab's presets asks the student to predict a run before seeing it.
//!
//! The answer is locked, then the lab loads the preset so that the run confirms or refutes the prediction.

use yew::prelude::*;

use crate::content::{self, Preset};
use crate::platform::browser;
use crate::platform::embed;
use crate::platform::navigation::{Location, use_site};
use crate::platform::query;
use crate::platform::route::Route;
use crate::study::shuffle::shuffled;
use crate::ui::flashcard::choices::{Choices, choices};
use crate::ui::presenter_link::{present_button, present_callback};

/// DOM id of a lab's visualisation.
pub const STAGE_ID: &str = "picture";
/// The section heading.
pub const PREDICT_FIRST: &str = "Predict first";

#[derive(Properties, PartialEq)]
pub struct PredictionsProps {
    /// The lab's id.
    pub lab: AttrValue,
    /// Text to show while the presets load.
    pub loading_text: AttrValue,
    /// Called when the user asks to see a run.
    #[prop_or_default]
    pub on_run: Callback<()>,
}

/// A lab's presets as prediction questions.
#[component]
pub fn Predictions(props: &PredictionsProps) -> Html {
    let presets = content::presets_of(&props.lab);
    // Until the user selects a preset, the one named in the URL is open.
    let open = use_state(|| None::<usize>);
    // The answer given for each preset. Answers cannot be changed.
    let answers = use_state(Vec::<(&'static str, usize)>::new);
    let site = use_site();
    let from_url = || embed::preset().and_then(|id| presets.iter().position(|preset| preset.id == id));
    let open_at = open.or_else(from_url).unwrap_or_default();
    // The pressed choice is now disabled, so move focus to the next control.
    use_effect_with(answers.len(), |n| {
        if *n > 0 {
            browser::focus_if_lost(".show-run");
        }
    });
    let Some(preset) = presets.get(open_at) else {
        return html! { <section class="panel predictions"><p role="status">{ props.loading_text.clone() }</p></section> };
    };
    let on_run = props.on_run.clone();
    let on_present = present_callback(&site, preset.lab, || query::encode_query(preset.scenario), preset.id);
    let run = move || {
        on_run.emit(());
        if let Some(lab) = content::lab(preset.lab) {
            let query = query::encode_query(preset.scenario);
            site.push_in_page.emit(Location { route: Route::Lab(lab), query });
        }
    };
    let on_choose = {
        let (answers, run) = (answers.clone(), run.clone());
        Callback::from(move |at| {
            answers.set([answers.as_slice(), &[(preset.id, at)]].concat());
            run();
        })
    };
    let chosen = answers.iter().find(|(id, _)| *id == preset.id).map(|(_, at)| *at);
    let tab = |(at, preset): (usize, &'static Preset)| {
        let open_setter = open.setter();
        let onclick = Callback::from(move |_| open_setter.set(Some(at)));
        html! {
            <li key={preset.id}>
                <button type="button" {onclick} aria-pressed={(at == open_at).to_string()}>{ preset.title }</button>
            </li>
        }
    };
    html! {
        <section class="panel predictions" aria-label={PREDICT_FIRST}>
            <h2>{ PREDICT_FIRST }</h2>
            <p class="hint">{ "Choose a claim, say what you expect, and the lab shows the run." }</p>
            <ul class="presets">{ for presets.iter().enumerate().map(tab) }</ul>
            { prediction(preset, chosen, &on_choose, Callback::from(move |_| show_run(&run))) }
            <p>{ present_button(on_present) }</p>
        </section>
    }
}

/// Reloads the preset, discarding later changes, and scrolls to the visualisation.
fn show_run(run: &impl Fn()) {
    run();
    browser::scroll_to(STAGE_ID);
}

fn prediction(
    preset: &'static Preset,
    chosen: Option<usize>,
    on_choose: &Callback<usize>,
    on_show_run: Callback<MouseEvent>,
) -> Html {
    let order = shuffled(preset.choices.len(), preset.id);
    let correct = order.iter().position(|at| *at == preset.correct).unwrap_or_default();
    let texts = order.iter().map(|at| html! { { preset.choices[*at] } }).collect();
    let offered = Choices { label: "Your prediction", texts, correct, chosen };
    html! {
        <div key={preset.id} class="prediction">
            <p class="prompt">{ preset.question }</p>
            { choices(&offered, on_choose) }
            <div role="status">
                if chosen.is_some() {
                    <p><strong>{ preset.claim }</strong></p>
                    <p class="belief">{ preset.misconception }</p>
                } else {
                    <p class="hint">{ "You get one guess. Then watch." }</p>
                }
            </div>
            <p hidden={chosen.is_none()}>
                <button type="button" class="show-run" onclick={on_show_run}>{ "Watch it happen" }</button>
            </p>
        </div>
    }
}
