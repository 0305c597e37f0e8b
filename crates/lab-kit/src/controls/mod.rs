//! Form controls and keyboard shortcuts that edit a lab's configuration.

pub mod advanced;
mod key_cleanup;
pub mod key_import_field;
pub mod list;
pub mod lockable;
pub mod read_out;
pub mod service_form;
pub mod switch_field;

use std::rc::Rc;

use faultline_platform::browser;
use faultline_platform::format::format_thousands;
use faultline_platform::number::Quantity;
use faultline_platform::query_values::with_needed_percent_sign;
use faultline_ui::slider::{Drag, Slider, slider};
use faultline_ui::text_field::{InputValue, TextField, Validator, error_sentence};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{button, placeholder, select_from, select_options};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use self::advanced::ADVANCED;
pub use self::list::Controls;
use self::lockable::Lockable;
use super::settings::setting::{Config, Control, Setting};
use crate::page_state::Move;
use crate::page_state::session::Session;

const NEW_SEED: &str = "New seed";

/// Renders the controls for the given setting keys, in a group with the CSS class `class`.
pub fn fields<C: Config>(session: &Session<C>, class: &'static str, keys: &[&str]) -> Html {
    html! { <div class={classes!("fields", class)}>{ for keys.iter().map(|key| field(session, key)) }</div> }
}

/// Renders the control for the setting `key`.
///
/// # Panics
/// If the lab has no such setting.
pub fn field<C: Config>(session: &Session<C>, key: &str) -> Html {
    let (field, control) = Field::new(session, key);
    place(session, field, control)
}

/// Renders what the Advanced group has of the setting `key`.
pub(crate) fn advanced_field<C: Config>(session: &Session<C>, key: &str) -> Html {
    let (field, control) = Field::new(session, key);
    let (field, control) = field.text_half(&control).unwrap_or((field, control));
    place(session, field, control)
}

/// Renders a control in its usual place, as the open exercise allows.
fn place<C: Config>(session: &Session<C>, field: Field, control: Control) -> Html {
    let key = field.key;
    if session.is_brought(key) {
        return html! { <div {key} hidden=true></div> };
    }

    if session.is_fixed(key) {
        return html! {
            <fieldset {key} class="setting fixed" disabled=true>
                { field.render(control, &session.drag) }
                <p class="hint" hidden={!session.mode().is_challenges()}>{ "Fixed in this challenge." }</p>
            </fieldset>
        };
    }

    let has_examples = matches!(control, Control::Examples { .. });
    let class = classes!(wrapper_classes(session, key), has_examples.then_some("example-list"));
    wrapper(key, class, field.render(control, &session.drag))
}

fn wrapper(key: &'static str, class: Classes, control: Html) -> Html {
    html! { <Lockable {key} setting={key}><div {class} data-setting={key}>{ control }</div></Lockable> }
}

/// The controls that the open goal brings beside the picture. Their usual places are empty meanwhile.
#[derive(Clone)]
pub(crate) struct BroughtControls {
    fields: Vec<(Field, Control)>,
    drag: Drag,
}

impl BroughtControls {
    pub fn new<C: Config>(session: &Session<C>) -> BroughtControls {
        let fields = session.mode().brought_controls().iter().map(|key| Field::new(session, key));
        let fields = fields.filter(|(_, control)| *control != Control::Hidden).collect();
        BroughtControls { fields, drag: session.drag.clone() }
    }

    pub fn keys(&self) -> Vec<&'static str> {
        self.fields.iter().map(|(field, _)| field.key).collect()
    }
}

pub(crate) fn brought_controls(BroughtControls { fields, drag }: &BroughtControls) -> Html {
    let render = |(field, control): (Field, Control)| {
        let typed = field.text_half(&control).map(|(field, control)| field.render(control, drag));
        wrapper(field.key, classes!("control"), html! { <>{ field.render(control, drag) }{ for typed }</> })
    };
    fields.iter().cloned().map(render).collect()
}

/// Returns the classes for a control's wrapper, which is highlighted while the story refers to the setting.
pub fn wrapper_classes<C: Config>(session: &Session<C>, key: &str) -> Classes {
    classes!("setting", session.is_highlighted(key).then_some("marked"))
}

/// The lab-independent data needed to render a control.
#[derive(Clone)]
struct Field {
    key: &'static str,
    label: &'static str,
    hint: &'static str,
    advanced_choices: &'static [&'static str],
    /// The current value.
    text: String,
    parse: Validator,
    on_input: Callback<InputValue>,
}

impl Field {
    /// Returns the field of the setting `key`, and the kind of its control. Panics if there is no such setting.
    fn new<C: Config>(session: &Session<C>, key: &str) -> (Field, Control) {
        let config = &session.config;
        let setting = C::SETTINGS.iter().find(|setting| setting.key == key);
        let Setting { key, label, hint, value, advanced_choices, .. } =
            setting.unwrap_or_else(|| panic!("there is no setting `{key}`"));
        let control = value.control(config);
        let parse = {
            let config = config.clone();
            let is_availability = control == Control::Number(Quantity::Availability);
            move |text: &str| {
                // The field has already turned a typed fraction into a percentage.
                let text = if is_availability { with_needed_percent_sign(text) } else { text.to_owned() };
                let mut config = config.clone();
                value.read(&mut config, &text).map(|()| value.write(&config)).map_err(error_sentence)
            }
        };
        let on_input = {
            let session = session.clone();
            Callback::from(move |input| session.set(key, input))
        };
        let field =
            Field { key, label, hint, advanced_choices, text: value.write(config), parse: Rc::new(parse), on_input };
        (field, control)
    }

    /// Returns the text field that goes with a dropdown of examples.
    fn text_half(&self, control: &Control) -> Option<(Field, Control)> {
        let Control::Examples { label, .. } = *control else { return None };
        Some((Field { label, ..self.clone() }, Control::Number(Quantity::Duration)))
    }

    fn render(self, control: Control, drag: &Drag) -> Html {
        match control {
            Control::Text { chars_max } => self.text(chars_max),
            Control::Examples { examples, other, .. } => self.examples(examples, other),
            Control::Number(quantity) => self.number(quantity),
            Control::Seed => self.seed(),
            Control::Slider { min, max, unit } => self.slider([min, max], unit, drag),
            Control::Stops(stops) => self.stops(stops, drag),
            Control::Choice(choices) => self.choice(&choices),
            Control::Checkbox { off, on } => self.checkbox(off, on),
            Control::Hidden => placeholder(),
        }
    }

    /// Returns a function that emits a value generated by the control, which needs no validation.
    fn emitter(&self) -> impl Fn(String, UndoStep) + use<> {
        let on_input = self.on_input.clone();
        move |text, undo_step| on_input.emit(InputValue { text, undo_step })
    }

    fn slider(self, [min, max]: [i32; 2], unit: &'static str, drag: &Drag) -> Html {
        let emit = self.emitter();
        let on_slide = Callback::from(move |(number, undo_step)| emit(format!("{number}{unit}"), undo_step));
        let value = self.text.split(|c: char| !c.is_ascii_digit()).next().unwrap_or_default().to_owned();
        let is_whole = !unit.is_empty() && self.text.strip_suffix(unit) == Some(&value);
        let value_text = if is_whole { format!("{value}\u{a0}{unit}") } else { self.text };
        slider(Slider { id: self.key, label: self.label, min, max, value, value_text }, drag, on_slide)
    }

    /// Renders a slider with discrete stops. A value from a URL that lies between two stops is shown at the lower one.
    fn stops(self, stops: &'static [u32], drag: &Drag) -> Html {
        let emit = self.emitter();
        let on_slide = Callback::from(move |(at, undo_step): (i32, UndoStep)| {
            if let Some(number) = usize::try_from(at).ok().and_then(|at| stops.get(at)) {
                emit(number.to_string(), undo_step);
            }
        });
        let number: u32 = self.text.parse().unwrap_or_default();
        let value = stops.partition_point(|stop| *stop <= number).saturating_sub(1).to_string();
        let max = stops.len() as i32 - 1;
        let value_text = format_thousands(number.into());
        slider(Slider { id: self.key, label: self.label, min: 0, max, value, value_text }, drag, on_slide)
    }

    fn choice(&self, choices: &[(&str, &str)]) -> Html {
        let options = |is_advanced: bool| {
            let group = choices.iter().filter(|(value, _)| self.advanced_choices.contains(value) == is_advanced);
            select_options(group.map(|&(value, name)| (value.to_owned(), name.to_owned())).collect(), &self.text)
        };
        let has_group = choices.iter().any(|(value, _)| self.advanced_choices.contains(value));
        let group = has_group.then(|| html! { <optgroup label={ADVANCED}>{ options(true) }</optgroup> });
        let emit = self.emitter();
        select_from(
            self.label,
            html! { <>{ options(false) }{ for group }</> },
            Callback::from(move |key| emit(key, UndoStep::New)),
        )
    }

    fn checkbox(self, off: &'static str, on: &'static str) -> Html {
        let emit = self.emitter();
        let onchange = Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            emit(if field.checked() { on } else { off }.to_owned(), UndoStep::New);
        });
        html! {
            <label class="field check">
                <input type="checkbox" checked={self.text == on} {onchange} />
                <span>{ self.label }</span>
            </label>
        }
    }

    fn text(self, chars_max: u32) -> Html {
        let Field { key: id, label, hint, text: value, parse, on_input, .. } = self;
        html! { <TextField {id} {label} {hint} {value} validate={parse} {on_input} {chars_max} /> }
    }

    fn number(self, quantity: Quantity) -> Html {
        let Field { key: id, label, hint, text: value, parse, on_input, .. } = self;
        html! { <TextField {id} {label} {hint} {value} validate={parse} {on_input} {quantity} /> }
    }

    /// Renders a dropdown of examples. A value that matches none gets an extra option.
    fn examples(&self, examples: &[(&str, &str)], other: &str) -> Html {
        let is_other = !examples.iter().any(|(text, _)| *text == self.text);
        let mut choices = examples.to_vec();
        choices.extend(is_other.then_some((self.text.as_str(), other)));
        self.choice(&choices)
    }

    fn seed(self) -> Html {
        let emit = self.emitter();
        let on_new_seed = Callback::from(move |_| {
            if let Some(seed) = browser::new_seed() {
                emit(seed.to_string(), UndoStep::New);
            }
        });
        html! { <div class="seed">{ self.number(Quantity::Integer) }{ button(NEW_SEED, on_new_seed) }</div> }
    }
}

/// Returns a key handler for undo and redo (Ctrl or ⌘ with Z and Y). It ignores form fields, which have their own undo.
pub fn undo_keys(on_move: &Callback<Move>) -> Callback<KeyboardEvent> {
    let on_move = on_move.clone();
    Callback::from(move |event: KeyboardEvent| {
        let is_in_field = event
            .target_dyn_into::<web_sys::Element>()
            .is_some_and(|element| matches!(element.tag_name().as_str(), "INPUT" | "TEXTAREA" | "SELECT"));
        if is_in_field || !(event.ctrl_key() || event.meta_key()) {
            return;
        }
        match (event.key().to_ascii_lowercase().as_str(), event.shift_key()) {
            ("z", false) => on_move.emit(Move::Undo),
            ("z", true) | ("y", _) => on_move.emit(Move::Redo),
            _ => return,
        }
        event.prevent_default();
    })
}
