//! Inputs for the user's own service, in the same units in every lab: requests per second, servers and milliseconds.
//!
//! A lab's settings suit its story. Utilisation, for example, is a setting, but it is what developers want to find out.
//! So a lab may also define [`ServiceInputs`]: a fill-in-the-blanks sentence and the metrics derived from it. Each
//! blank is one of the lab's settings. While the sentence is active, the controls that it replaces are hidden.
//!
//! All such labs accept `load`, `servers`, `work` and `timeout` in URLs (see [`apply_key_aliases`]).

use faultline_model::maths::capacity::Service;
use faultline_model::tick::Tick;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::controls::fields;
use super::session::Session;
use super::setting::{Config, Control, Place, Value};
use crate::platform::browser;
use crate::platform::query::Fields;
use crate::platform::query_values::parse_whole;
use crate::ui::inline_input::Blank;
use crate::ui::widgets::{button, changing, nothing};

/// Range of the simulated load, in requests per second.
pub const LOADS: [u32; 2] = [1, 2_000];
/// Range of the service time per request, in milliseconds.
pub const WORKS_MS: [u32; 2] = [1, 10_000];
/// Range of the client timeout, in milliseconds.
pub const TIMEOUTS_MS: [u32; 2] = [10, 30_000];

/// Key of the requests-per-second setting in every lab.
const LOAD: &str = "load";
const LOAD_NAME: &str = "Requests a second";
const LABEL: &str = "Your own service";
const BEGIN: &str = "Use your own numbers";
/// Unit suffix for requests per second in URLs, for labs that also use other units.
pub const A_SECOND: &str = "/s";

/// A lab's form for describing the user's own service.
pub struct Numbers<C: 'static> {
    pub sentence: &'static [Piece<C>],
    /// Returns whether the form is active.
    pub is_on: fn(&C) -> bool,
    /// Activates the form, initialising it from the lab's other settings.
    pub begin: fn(&mut C),
    /// Computes the metrics shown below the sentence.
    pub result: fn(&C) -> Follows,
    /// The keys of the settings that the form replaces.
    pub instead_of: &'static [&'static str],
    /// The keys of extra settings shown below the form.
    pub with: &'static [&'static str],
}

/// A part of the sentence.
pub enum Piece<C: 'static> {
    Says(&'static str),
    Asks(Number<C>),
}

/// A numeric input in the sentence.
pub struct Number<C: 'static> {
    /// The key of the setting that it edits.
    pub key: &'static str,
    pub range: [u32; 2],
    pub get: fn(&C) -> u32,
    pub set: fn(&mut C, u32),
}

/// The result computed from the user's inputs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Follows {
    /// The headline result.
    pub figure: String,
    pub is_bad: bool,
    pub rest: String,
}

/// Renders the sidebar controls for `keys`. If the service form is active, it replaces some of them.
pub fn chosen<C: Config>(session: &Session<C>, keys: &[&'static str]) -> Html {
    let Some(numbers) = C::NUMBERS else { return fields(session, "sizes", keys) };
    let is_on = (numbers.is_on)(&session.config);
    let left = keys.iter().filter(|key| !is_on || !numbers.instead_of.contains(key));
    let more = numbers.with.iter().filter(|key| is_on && !keys.contains(key));
    let shown: Vec<&str> = left.chain(more).copied().collect();
    html! {
        <>
            { if is_on { sentence(session, numbers) } else { nothing() } }
            { fields(session, "sizes", &shown) }
            { if is_on { nothing() } else { entrance(session, numbers) } }
        </>
    }
}

fn entrance<C: Config>(session: &Session<C>, numbers: &'static Numbers<C>) -> Html {
    let session = session.clone();
    let on_begin = Callback::from(move |_| {
        session.change(false, numbers.begin);
        // The sentence replaces the button, so move the focus to its first input.
        Timeout::new(0, || browser::focus(".own-numbers input")).forget();
    });
    html! { <p class="own-numbers-begin">{ button(BEGIN, on_begin) }</p> }
}

fn sentence<C: Config>(session: &Session<C>, numbers: &'static Numbers<C>) -> Html {
    let piece = |piece: &'static Piece<C>| match piece {
        Piece::Says(text) => html! { <>{ *text }</> },
        Piece::Asks(number) => {
            let session_then = session.clone();
            let on_give = Callback::from(move |(value, is_gesture)| {
                session_then.change(is_gesture, move |config| (number.set)(config, value));
            });
            // A lab's own label may use another time unit; here it is always per second.
            let label = || C::SETTINGS.iter().find(|row| row.key == number.key).map_or("", |row| row.label);
            let name = if number.key == LOAD { LOAD_NAME } else { label() };
            let value = (number.get)(&session.config);
            html! { <Blank {name} setting={number.key} range={number.range} number={value} {on_give} /> }
        }
    };
    let Follows { figure, is_bad, rest } = (numbers.result)(&session.config);
    html! {
        <section class="own-numbers" aria-label={LABEL}>
            <p class="blanks">{ for numbers.sentence.iter().map(piece) }</p>
            <p class="follows" aria-live="polite">
                <strong class={is_bad.then_some("bad")}>{ changing(figure) }</strong>{ " " }{ changing(rest) }
            </p>
        </section>
    }
}

// --- Derived metrics

/// Computes the utilisation and headroom of `servers` at `load` requests per second with service time `work`.
pub fn busy(load: u32, servers: u32, work: Tick) -> Follows {
    let service = Service { load, servers, work, timeout: work, tries: 1, hits_percent: 0, database: load };
    let figure = format!("The servers are {}\u{a0}% busy.", service.busy_percent());
    Follows { figure, is_bad: !service.holds(), rest: headroom(&service) }
}

/// Returns the requests per second that give this utilisation, rounded and clamped to [`LOAD_RANGE`].
pub fn load_of(busy_percent: u16, servers: u32, work: Tick) -> u32 {
    let all = u64::from(busy_percent) * u64::from(servers) * Tick::SECOND.0;
    let load = (all + 50 * work.0) / (100 * work.0.max(1));
    u32::try_from(load).unwrap_or(u32::MAX).clamp(LOADS[0], LOADS[1])
}

/// Describes whether the servers keep up, how many may fail, and the recommended number.
pub fn headroom(service: &Service) -> String {
    let (servers, least, advised) = (service.servers, service.least(), service.advised());
    if !service.holds() {
        let who = if servers == 1 { "One server".to_owned() } else { format!("{servers} servers") };
        return format!("{who} cannot keep up. You need at least {least}, better {advised}.");
    }
    match servers - least {
        0 => format!("It just holds. If one server fails, the queue grows. Better take {advised}."),
        spare if servers < advised => format!("It holds, and {spare} may fail. Better take {advised}."),
        spare => format!("There is room: {spare} may fail, and the rest still keeps up."),
    }
}

// --- Query strings

/// An optional requests-per-second setting, for labs where another setting can also determine the load.
pub struct PerSecond<C> {
    pub place: Place<C, Option<u32>>,
}

impl<C> Value<C> for PerSecond<C> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        let number = text.trim().strip_suffix(A_SECOND).unwrap_or(text);
        (self.place.set)(config, Some(parse_whole(number, LOADS[0], LOADS[1])?));
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        (self.place.get)(config).map(|load| load.to_string()).unwrap_or_default()
    }

    fn control(&self, _: &C) -> Control {
        Control::Elsewhere
    }
}

/// Maps the shared query keys to a lab's own, such as `servers` to `n`. Only numeric values are mapped: in some labs,
/// `work=uneven` is a different setting.
pub fn rename(fields: &mut Fields, keys: &[(&str, &str)]) {
    let is_number = |text: &str| text.trim_start().starts_with(|c: char| c.is_ascii_digit());
    keys.iter().for_each(|(from, to)| fields.rename(from, to, is_number));
}

/// Converts a duration to whole milliseconds.
pub const fn to_ms(time: Tick) -> u32 {
    (time.0 / Tick::MILLISECOND.0) as u32
}

/// Converts milliseconds to a duration.
pub const fn of_ms(ms: u32) -> Tick {
    Tick(ms as u64 * Tick::MILLISECOND.0)
}
