//! The calculator's inputs: a sentence with fields, and its query string.

use faultline_model::topics::capacity::{Balancing, Fleet, Service};
use faultline_model::units::tick::Tick;
use faultline_platform::format::from_millionths;
use faultline_platform::number::Quantity;
use faultline_platform::query::{self, QueryParams, QueryWarning, truncate};
use faultline_platform::query_values::{Choices, choice_name, parse_choice, take_choice};
use faultline_ui::inline_input::InlineInput;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::select;
use yew::prelude::*;

/// Default inputs. A link without `workers` or `balancing` has always meant one worker and a shared queue.
pub const EXAMPLE: Fleet = Fleet::new(Service {
    load: 300,
    servers: 8,
    service_time: Tick::from_millis(40),
    timeout: Tick::from_millis(300),
    tries: 3,
    hits_percent: 90,
    database: 400,
});
pub const SERVERS_MAX: u32 = 100_000;
const BALANCING_KEY: &str = "balancing";
/// The policies with their names in the query string, from the shortest waits to the longest.
pub const POLICIES: Choices<Balancing> = &[
    ("shared", Balancing::SharedQueue),
    ("least-connections", Balancing::LeastConnections),
    ("round-robin", Balancing::RoundRobin),
    ("random", Balancing::Random),
];

/// A numeric field, with the text that follows it in the sentence.
struct Field {
    key: &'static str,
    name: &'static str,
    then: &'static str,
    quantity: Quantity,
    /// Inclusive limits. Like the accessors, they count thousandths if the field has decimals.
    range: [u32; 2],
    get: fn(&Fleet) -> u32,
    set: fn(&mut Fleet, u32),
}

/// The index of the number of servers in [`FIELDS`].
const SERVERS: usize = 1;
const FIELDS: [Field; 9] = [
    Field {
        key: "load",
        name: "Requests a second",
        then: " requests a second reach ",
        quantity: Quantity::Integer,
        range: [1, 1_000_000],
        get: |fleet| fleet.service.load,
        set: |fleet, load| fleet.service.load = load,
    },
    Field {
        key: "servers",
        name: "Servers",
        then: " servers, which each handle ",
        quantity: Quantity::Integer,
        range: [1, SERVERS_MAX],
        get: |fleet| fleet.service.servers,
        set: |fleet, servers| fleet.service.servers = servers,
    },
    Field {
        key: "workers",
        name: "Requests that a server handles at once",
        then: " at once. A request takes ",
        quantity: Quantity::Integer,
        range: [1, 1_000],
        get: |fleet| fleet.workers,
        set: |fleet, workers| fleet.workers = workers,
    },
    Field {
        key: "work",
        name: "Mean service time in milliseconds",
        then: " ms on average. Clients time out after ",
        quantity: Quantity::Duration,
        range: [100, 10_000_000],
        get: |fleet| fleet.service.service_time.0 as u32,
        set: |fleet, us| fleet.service.service_time = Tick(us.into()),
    },
    Field {
        key: "timeout",
        name: "Timeout in milliseconds",
        then: " ms and make up to ",
        quantity: Quantity::Duration,
        range: [1_000, 300_000_000],
        get: |fleet| fleet.service.timeout.0 as u32,
        set: |fleet, us| fleet.service.timeout = Tick(us.into()),
    },
    Field {
        key: "tries",
        name: "Attempts per request",
        then: " attempts. The cache hit ratio is ",
        quantity: Quantity::Integer,
        range: [1, 4],
        get: |fleet| fleet.service.tries.into(),
        set: |fleet, tries| fleet.service.tries = tries as u8,
    },
    Field {
        key: "hits",
        name: "Cache hit ratio in per cent",
        then: " %, and the database can handle ",
        quantity: Quantity::Percent,
        range: [0, 99],
        get: |fleet| fleet.service.hits_percent.into(),
        set: |fleet, percent| fleet.service.hits_percent = percent as u8,
    },
    Field {
        key: "db",
        name: "Database capacity in queries a second",
        then: " queries a second. The objective (SLO) is that ",
        quantity: Quantity::Integer,
        range: [10, 10_000_000],
        get: |fleet| fleet.service.database,
        set: |fleet, database| fleet.service.database = database,
    },
    Field {
        key: "objective",
        name: "Objective (SLO) in per cent",
        then: " % of requests succeed in time.",
        quantity: Quantity::Availability,
        range: [95_000, 99_999],
        get: |fleet| 100_000 - fleet.allowed_ppm / 10,
        set: |fleet, thousandths| fleet.allowed_ppm = (100_000 - thousandths) * 10,
    },
];

impl Field {
    fn has_decimals(&self) -> bool {
        matches!(self.quantity, Quantity::Duration | Quantity::Availability)
    }

    fn format(&self, number: u32) -> String {
        if self.has_decimals() { from_millionths(i64::from(number) * 1_000) } else { number.to_string() }
    }

    /// Parses a value from a URL, where the decimal separator is always a point and commas separate thousands.
    fn parse(&self, text: &str) -> Result<u32, String> {
        // Links from other pages include the unit.
        let number = text.trim_end_matches("ms").replace([' ', '\u{a0}', '\u{202f}'], "");
        let (whole, fraction) = number.split_once('.').unwrap_or((number.as_str(), ""));
        let decimals = if self.has_decimals() { 3 } else { 0 };
        let is_valid = fraction.len() <= decimals && whole.split(',').skip(1).all(|group| group.len() == 3);
        let parsed = format!("{}{fraction:0<decimals$}", whole.replace(',', "")).parse().ok();
        let [min, max] = self.range;
        parsed.filter(|number| is_valid && (min..=max).contains(number)).ok_or_else(|| {
            let kind = if self.has_decimals() { "a number" } else { "a whole number" };
            format!("expected {kind} from {} to {}, not `{}`", self.format(min), self.format(max), truncate(text))
        })
    }
}

/// A change to one input.
#[derive(Clone, Copy)]
pub enum Edit {
    /// Sets the field with this index.
    Number(usize, u32),
    Policy(Balancing),
}

impl Edit {
    pub fn servers(servers: u32) -> Edit {
        Edit::Number(SERVERS, servers)
    }

    pub fn apply(self, fleet: &mut Fleet) {
        match self {
            Edit::Number(at, number) => (FIELDS[at].set)(fleet, number),
            Edit::Policy(balancing) => fleet.balancing = balancing,
        }
    }
}

pub fn from_query(query: &str) -> (Fleet, Vec<QueryWarning>) {
    let mut params = QueryParams::parse(query);
    let mut fleet = EXAMPLE;
    for field in &FIELDS {
        match params.take_text(field.key).map(|text| field.parse(&text)) {
            Some(Ok(number)) => (field.set)(&mut fleet, number),
            Some(Err(error)) => {
                params.warn(field.key, format!("{error}; used {} instead", field.format((field.get)(&EXAMPLE))));
            }
            None => {}
        }
    }
    fleet.balancing = take_choice(&mut params, BALANCING_KEY, EXAMPLE.balancing, POLICIES);
    let keys: Vec<&str> = FIELDS.iter().map(|field| field.key).chain([BALANCING_KEY]).collect();
    (fleet, params.finish(&keys))
}

pub fn to_query(fleet: &Fleet) -> String {
    let changed = FIELDS.iter().filter(|field| (field.get)(fleet) != (field.get)(&EXAMPLE));
    let mut pairs: Vec<_> = changed.map(|field| (field.key, field.format((field.get)(fleet)))).collect();
    if fleet.balancing != EXAMPLE.balancing {
        pairs.push((BALANCING_KEY, choice_name(fleet.balancing, POLICIES).to_owned()));
    }
    query::write(&pairs)
}

/// Returns a policy's name as a label, and for use within a sentence.
pub fn policy_names(balancing: Balancing) -> [&'static str; 2] {
    match balancing {
        Balancing::SharedQueue => ["One shared queue", "one shared queue"],
        Balancing::LeastConnections => ["Least connections", "least connections"],
        Balancing::RoundRobin => ["Round robin", "round robin"],
        Balancing::Random => ["Random", "random balancing"],
    }
}

pub fn render(fleet: &Fleet, on_edit: &Callback<Edit>) -> Html {
    let input = |(at, field): (usize, &Field)| {
        let on_change = on_edit.reform(move |(number, _): (u32, UndoStep)| Edit::Number(at, number));
        let decimals = if field.has_decimals() { 3 } else { 0 };
        let unit = field.then.split(['.', ',']).next().unwrap_or_default();
        html! {
            <>
                <InlineInput name={field.name} {unit} range={field.range} quantity={field.quantity} {decimals}
                    number={(field.get)(fleet)} {on_change} />
                { field.then }
            </>
        }
    };
    let options = POLICIES.iter().map(|(key, policy)| ((*key).to_owned(), policy_names(*policy)[0].to_owned()));
    let on_select =
        on_edit.reform(|key: String| Edit::Policy(parse_choice(&key, POLICIES).unwrap_or(EXAMPLE.balancing)));
    let selected = choice_name(fleet.balancing, POLICIES);
    html! {
        <>
            <p class="blanks">{ for FIELDS.iter().enumerate().map(input) }</p>
            { select("Load balancing: how requests are distributed", options.collect(), selected, on_select) }
        </>
    }
}
