//! The controls of the settings that a live run can change while it plays.

use faultline_ui::text_field::InputValue;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{hint, select};
use yew::prelude::*;

use crate::cluster::ClusterLab;
use crate::controls::{Controls, field, wrapper_classes};
use crate::page_state::session::Session;

/// Renders a control for each of the lab's `TIMED_KEYS`, and what their values imply.
pub fn timed_controls<C: ClusterLab>(session: &Session<C>) -> Controls {
    let mut controls = Controls::default();
    for key in C::TIMED_KEYS {
        let control = if C::choices(key).is_empty() { field(session, key) } else { drop_down(session, key) };
        controls = controls.with(key, control);
    }

    controls.with_result(html! { <div class="working">{ hint(session.config.explain_settings()) }</div> })
}

fn drop_down<C: ClusterLab>(session: &Session<C>, key: &'static str) -> Html {
    let setting = C::SETTINGS.iter().find(|setting| setting.key == key).expect("a timed key is a setting");
    let options = C::choices(key).iter().map(|(value, name)| ((*value).to_owned(), (*name).to_owned())).collect();
    let value = setting.value.write(&session.config);
    let class = wrapper_classes(session, key);

    let session = session.clone();
    let on_select = Callback::from(move |text| session.set(key, InputValue { text, undo_step: UndoStep::New }));
    html! { <div {key} {class} data-setting={key}>{ select(setting.label, options, &value, on_select) }</div> }
}
