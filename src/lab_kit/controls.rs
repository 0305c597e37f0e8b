//! Controls and keys that change a lab's configuration.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::session::Session;
use super::setting::{Config, Control, Setting, Value};
use crate::platform::browser;
use crate::ui::format::grouped;
use crate::ui::slider::{Drag, Slider, slider};
use crate::ui::text_field::{Given, Read, TextField, sentence};
use crate::ui::widgets::{button, nothing, select, tool};

const UNDO: &str = "Undo";
const REDO: &str = "Redo";
const NEW_SEED: &str = "New seed";

/// The controls of some settings, by their keys. `class` names the group for the style sheet.
pub fn fields<C: Config>(session: &Session<C>, class: &'static str, keys: &[&str]) -> Html {
    html! { <div class={classes!("fields", class)}>{ for keys.iter().map(|key| field(session, key)) }</div> }
}

/// The control of the setting with that key.
///
/// # Panics
/// If the lab has no such setting.
pub fn field<C: Config>(session: &Session<C>, key: &str) -> Html {
    let (marked, session) = (session, session.clone());
    let (config, drag) = (session.config.clone(), session.drag.clone());
    let on_give = Callback::from(move |(value, Given { text, is_gesture }): (&'static dyn Value<C>, Given)| {
        session.change(is_gesture, move |config| {
            // The control has read the text before it gave it.
            let _ = value.read(config, &text);
        });
    });
    let control = field_of(&config, key, &drag, on_give);
    html! { <div key={key.to_owned()} class={marking(marked, key)}>{ control }</div> }
}

/// The same for a configuration that is not the session's own. `on_give` gets what the setting's new text is read by.
///
/// # Panics
/// If the lab has no such setting.
pub fn field_of<C: Config>(
    config: &C,
    key: &str,
    drag: &Drag,
    on_give: Callback<(&'static dyn Value<C>, Given)>,
) -> Html {
    let setting = C::SETTINGS.iter().find(|setting| setting.key == key);
    let Setting { key, label, hint, value } = setting.unwrap_or_else(|| panic!("there is no setting `{key}`"));
    let read = {
        let config = config.clone();
        move |text: &str| {
            let mut config = config.clone();
            value.read(&mut config, text).map(|()| value.write(&config)).map_err(sentence)
        }
    };
    let on_give = on_give.reform(move |given| (*value, given));
    let text = value.write(config);
    let field = Field { key, label, hint, text, read: Rc::new(read), on_give };
    field.draw(value.control(config), drag)
}

/// The class of what is around a setting's control: the story may be about it.
pub fn marking<C: Config>(session: &Session<C>, key: &str) -> Classes {
    classes!("setting", session.is_marked(key).then_some("marked"))
}

/// A control in the making, whatever the lab.
struct Field {
    key: &'static str,
    label: &'static str,
    hint: &'static str,
    /// The present value.
    text: String,
    read: Read,
    on_give: Callback<Given>,
}

impl Field {
    fn draw(self, control: Control, drag: &Drag) -> Html {
        match control {
            Control::Slider { min, max, unit } => self.slider([min, max], unit, drag),
            Control::Stops(stops) => self.stops(stops, drag),
            Control::Choice(choices) => self.choice(choices),
            Control::Tick { off, on } => self.tick(off, on),
            Control::Text { chars_max } => self.text(chars_max),
            Control::Examples { examples, other, label } => self.examples(examples, other, label),
            Control::Seed => self.seed(),
            Control::Elsewhere => nothing(),
        }
    }

    /// Gives a text that the control itself made.
    fn give(&self) -> impl Fn(String, bool) + use<> {
        let on_give = self.on_give.clone();
        move |text, is_gesture| on_give.emit(Given { text, is_gesture })
    }

    fn slider(self, [min, max]: [i32; 2], unit: &'static str, drag: &Drag) -> Html {
        let give = self.give();
        let on_slide = Callback::from(move |(number, is_gesture)| give(format!("{number}{unit}"), is_gesture));
        let value = self.text.split(|c: char| !c.is_ascii_digit()).next().unwrap_or_default().to_owned();
        slider(Slider { id: self.key, label: self.label, min, max, value, shown: self.text }, drag, on_slide)
    }

    /// A number between two stops, from a link, stands with the lower one.
    fn stops(self, stops: &'static [u32], drag: &Drag) -> Html {
        let give = self.give();
        let on_slide = Callback::from(move |(at, is_gesture): (i32, bool)| {
            if let Some(number) = usize::try_from(at).ok().and_then(|at| stops.get(at)) {
                give(number.to_string(), is_gesture);
            }
        });
        let number: u32 = self.text.parse().unwrap_or_default();
        let value = stops.partition_point(|stop| *stop <= number).saturating_sub(1).to_string();
        let max = stops.len() as i32 - 1;
        let shown = grouped(number.into());
        slider(Slider { id: self.key, label: self.label, min: 0, max, value, shown }, drag, on_slide)
    }

    fn choice(self, choices: Vec<(&'static str, &'static str)>) -> Html {
        let options = choices.into_iter().map(|(word, name)| (word.to_owned(), name.to_owned())).collect();
        let give = self.give();
        select(self.label, options, &self.text, Callback::from(move |word| give(word, false)))
    }

    fn tick(self, off: &'static str, on: &'static str) -> Html {
        let give = self.give();
        let onchange = Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            give(if field.checked() { on } else { off }.to_owned(), false);
        });
        html! {
            <label class="field check">
                <input type="checkbox" checked={self.text == on} {onchange} />
                <span>{ self.label }</span>
            </label>
        }
    }

    fn text(self, chars_max: u32) -> Html {
        let Field { key: id, label, hint, text: value, read, on_give } = self;
        html! { <TextField {id} {label} {hint} {value} {read} {on_give} {chars_max} /> }
    }

    /// A list of examples, which also names the present value if it is none of them, and the field below it.
    fn examples(self, examples: &[(&'static str, &'static str)], other: &'static str, label: &'static str) -> Html {
        let is_other = !examples.iter().any(|(text, _)| *text == self.text);
        let mut options: Vec<(String, String)> =
            examples.iter().map(|(text, name)| ((*text).to_owned(), (*name).to_owned())).collect();
        options.extend(is_other.then(|| (self.text.clone(), other.to_owned())));
        let give = self.give();
        let list = select(self.label, options, &self.text, Callback::from(move |text| give(text, false)));
        html! { <>{ list }{ Field { label, ..self }.text(30) }</> }
    }

    fn seed(self) -> Html {
        let give = self.give();
        let draw = Callback::from(move |_| {
            if let Some(seed) = browser::new_seed() {
                give(seed.to_string(), false);
            }
        });
        html! { <div class="seed">{ self.text(20) }{ button(NEW_SEED, draw) }</div> }
    }
}

/// Undo, redo, and back to the lab's default.
pub fn session_tools<C: Config>(session: &Session<C>, reset: &'static str) -> Html {
    let session_tool = |name, is_possible, act: fn(&Session<C>)| {
        let session = session.clone();
        tool(name, is_possible, Callback::from(move |_| act(&session)))
    };
    html! {
        <>
            { session_tool(UNDO, session.can_undo, Session::undo) }
            { session_tool(REDO, session.can_redo, Session::redo) }
            { session_tool(reset, true, Session::start_over) }
        </>
    }
}

/// Ctrl or ⌘ with Z and Y, except in a text field, which has its own undo.
pub fn undo_keys<C: Config>(session: &Session<C>) -> Callback<KeyboardEvent> {
    let session = session.clone();
    Callback::from(move |event: KeyboardEvent| {
        let is_in_field = event
            .target_dyn_into::<web_sys::Element>()
            .is_some_and(|element| matches!(element.tag_name().as_str(), "INPUT" | "TEXTAREA" | "SELECT"));
        if is_in_field || !(event.ctrl_key() || event.meta_key()) {
            return;
        }
        match (event.key().to_ascii_lowercase().as_str(), event.shift_key()) {
            ("z", false) => session.undo(),
            ("z", true) | ("y", _) => session.redo(),
            _ => return,
        }
        event.prevent_default();
    })
}
