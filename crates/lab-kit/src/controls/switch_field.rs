//! A labelled row of buttons among a lab's controls. A lab that uses it imports `static/css/switch_field.css`.

use faultline_ui::text_field::InputValue;
use faultline_ui::undo_step::UndoStep;
use yew::prelude::*;

use super::wrapper_classes;
use crate::editing::editor_controls::switch;
use crate::page_state::session::Session;
use crate::settings::setting::Config;

/// Renders the buttons with their label. `on_choose` receives an index into `names`.
pub fn switch_field(label: &'static str, names: &[&str], current: Option<usize>, on_choose: Callback<usize>) -> Html {
    html! {
        <div class="switch-field">
            <span aria-hidden="true">{ label }</span>
            { switch(label, names, current, Some(on_choose)) }
        </div>
    }
}

/// Renders the buttons for the setting `key`. Each option is a value in its URL form, and its name.
pub fn setting_switch<C: Config>(
    session: &Session<C>,
    [key, label]: [&'static str; 2],
    options: &[(&str, &str)],
    current: &str,
) -> Html {
    let (values, names): (Vec<String>, Vec<&str>) =
        options.iter().map(|(value, name)| ((*value).to_owned(), *name)).unzip();
    let current = values.iter().position(|value| value == current);
    let class = wrapper_classes(session, key);
    let session = session.clone();
    let on_choose = Callback::from(move |nth: usize| {
        session.set(key, InputValue { text: values[nth].clone(), undo_step: UndoStep::New })
    });
    html! { <div {class} data-setting={key}>{ switch_field(label, &names, current, on_choose) }</div> }
}
