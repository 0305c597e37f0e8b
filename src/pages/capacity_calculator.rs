//! Capacity calculator ("Your own service").
//!
//! The user enters the load, server count and timeouts of a real service. The page derives latency percentiles,
//! recovery time, cold-cache load and an alert threshold, and links each result to a lab with the same numbers.

use std::fmt;

use faultline_model::job;
use faultline_model::maths::capacity::{BUDGET_PERCENT, ERRORS_PPM, SERVERS_MAX, Service, down_for};
use faultline_model::maths::storm::{self, Closed};
use faultline_model::retry_storm::ServiceJob;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::query_state::use_linked;
use crate::lab_kit::prometheus_rules;
use crate::lab_kit::service_inputs::{LOADS, TIMEOUTS_MS, WORKS_MS, headroom, of_ms, to_ms};
use crate::platform::browser;
use crate::platform::navigation::{Link, use_site};
use crate::platform::query::{self, Fields, Note};
use crate::platform::route::Route;
use crate::ui::format::grouped;
use crate::ui::inline_input::{Blank as Field, read};
use crate::ui::notice::link_notes;
use crate::ui::widgets::{button, nothing};
use crate::viz::avatar::{Mood, person};

/// Default inputs: a typical service.
const EXAMPLE: Service = Service {
    load: 300,
    servers: 8,
    work: Tick(40_000),
    timeout: Tick(300_000),
    tries: 3,
    hits_percent: 90,
    database: 400,
};
/// Timeout rate, in thousandths, at which callers start to notice.
const LATE_PERMILLE: u32 = 10;
/// Maximum number of server icons. Above it, each icon represents a group of servers.
const CUPS_MAX: u32 = 40;

/// A numeric input in the page's opening sentence, with its query key, label, range and accessors.
struct Blank {
    key: &'static str,
    name: &'static str,
    range: [u32; 2],
    get: fn(&Service) -> u32,
    set: fn(&mut Service, u32),
}

const BLANKS: [Blank; 7] = [
    Blank { key: "load", name: "Requests a second", range: LOADS, get: |it| it.load, set: |it, n| it.load = n },
    Blank {
        key: "servers",
        name: "Servers",
        range: [1, SERVERS_MAX],
        get: |it| it.servers,
        set: |it, n| it.servers = n,
    },
    Blank {
        key: "work",
        name: "Milliseconds of work for a request",
        range: WORKS_MS,
        get: |it| to_ms(it.work),
        set: |it, n| it.work = of_ms(n),
    },
    Blank {
        key: "timeout",
        name: "Time-out in milliseconds",
        range: TIMEOUTS_MS,
        get: |it| to_ms(it.timeout),
        set: |it, n| it.timeout = of_ms(n),
    },
    Blank {
        key: "tries",
        name: "How often callers try",
        range: [1, 4],
        get: |it| u32::from(it.tries),
        set: |it, n| it.tries = n as u8,
    },
    Blank {
        key: "hits",
        name: "Per cent that the cache answers",
        range: [0, 99],
        get: |it| u32::from(it.hits_percent),
        set: |it, n| it.hits_percent = n as u8,
    },
    Blank {
        key: "db",
        name: "Queries a second that the database can do",
        range: [10, 10_000],
        get: |it| it.database,
        set: |it, n| it.database = n,
    },
];

fn from_query(query: &str) -> (Service, Vec<Note>) {
    let mut fields = Fields::parse(query);
    let mut service = EXAMPLE;
    for blank in &BLANKS {
        let number = fields.take(blank.key, (blank.get)(&EXAMPLE), |text| {
            // Links from other pages include the unit.
            read(text.trim_end_matches("ms"), blank.range)
        });
        (blank.set)(&mut service, number);
    }
    (service, fields.finish(&BLANKS.map(|blank| blank.key)))
}

fn to_query(service: &Service) -> String {
    let changed = BLANKS.iter().filter(|blank| (blank.get)(service) != (blank.get)(&EXAMPLE));
    query::write(&changed.map(|blank| (blank.key, (blank.get)(service).to_string())).collect::<Vec<_>>())
}

#[component]
pub fn ServicePage() -> Html {
    let site = use_site();
    let (service, notes) = from_query(&site.location.query);
    let newest = use_linked(&service);
    let change = {
        let write_query = site.write_query.clone();
        Callback::from(move |(at, number): (usize, u32)| {
            (BLANKS[at].set)(&mut newest.borrow_mut(), number);
            write_query.emit(to_query(&newest.borrow()));
        })
    };
    let outages = use_memo(service.holding(), |service| {
        [false, true].map(|is_cured| down_for(job::run(ServiceJob::new(&service.outage(is_cured))).recovery))
    });
    let blank = |at: usize| {
        let Blank { name, range, get, .. } = BLANKS[at];
        let on_give = change.reform(move |(number, _): (u32, bool)| (at, number));
        html! { <Field {name} {range} number={get(&service)} {on_give} /> }
    };
    let advised = service.advised().min(BLANKS[1].range[1]);
    let on_advice = change.reform(move |_: MouseEvent| (1, advised));
    let held = service.holding();
    html! {
        <div class="page own-service">
            <h1 tabindex="-1">{ "Will your service hold?" }</h1>
            { link_notes(&notes) }
            <p class="blanks">
                { blank(0) }{ " requests a second reach " }{ blank(1) }{ " servers. Each request takes " }{ blank(2) }
                { " ms. Callers wait " }{ blank(3) }{ " ms and try " }{ blank(4) }{ " times. A cache answers " }{ blank(5) }
                { " %, and the database can do " }{ blank(6) }{ " queries a second." }
            </p>
            <section class="busy" aria-label="Are there enough servers?">
                { picture(&service) }
                <p class="verdict-line" aria-live="polite">{ headroom(&service) }</p>
                if service.servers < advised {
                    { button("Take as many as advised", on_advice) }
                } else {
                    { nothing() }
                }
                { own_queue(&service) }
            </section>
            { to_work(&held, outages[1]) }
            <h2>{ match service.holds() {
                true => format!("With your {} servers", service.servers),
                false => format!("With {} servers, because {} cannot keep up", held.servers, service.servers),
            } }</h2>
            <ol class="answers">{ for answers(&held, *outages).into_iter().map(answer_view) }</ol>
            <p class="soft">
                { "The numbers stay in the link and are sent nowhere. Print this page, or copy its address." }
            </p>
        </div>
    }
}

/// Draws each server as a cup filled to its utilisation, next to a waiting client.
fn picture(service: &Service) -> Html {
    let busy = service.busy_percent();
    let group = service.servers.max(service.advised()).div_ceil(CUPS_MAX).max(1);
    let (own, all) = (service.servers.div_ceil(group), service.servers.max(service.advised()).div_ceil(group));
    let room = 64 / all.div_ceil(20).max(1);
    let (width, height) = (20, room - 6);
    let level = height * busy.min(100) as u32 / 100;
    let cup = |at: u32| {
        let (x, y) = (at % 20 * 27, at / 20 * room + 4);
        let is_own = at < own;
        html! {
            <g key={at}>
                <rect class={if is_own { "cup" } else { "spare" }} x={x.to_string()} y={y.to_string()} width={width.to_string()}
                    height={height.to_string()} />
                if is_own {
                    <rect class="work" x={x.to_string()} y={(y + height - level).to_string()} width={width.to_string()}
                        height={level.to_string()} />
                }
            </g>
        }
    };
    let description = format!("{} servers are {busy} % busy", service.servers);
    let mood = if service.holds() { Mood::Good } else { Mood::Bad };
    html! {
        <div class="servers">
            <p class="percent"><strong class={(!service.holds()).then_some("bad")}>{ format!("{busy} %") }</strong>{ " busy" }</p>
            <svg viewBox="-2 -2 640 76" role="img" aria-label={description}>
                { for (0..all).map(cup) }
                { person(0, [596, 36], "0.8", mood) }
            </svg>
        </div>
    }
}

/// Links to the queueing lab if the service is overloaded. The rest of the page assumes enough servers.
fn own_queue(service: &Service) -> Html {
    if service.holds() {
        return nothing();
    }
    html! { <p><Link to={Route::lab("queues")} query={queue_query(service)}>{ "Watch the queue grow" }</Link></p> }
}

/// Renders the recommendations: server count, retry budget, queue limit and alert rules.
fn to_work(service: &Service, cured: Option<Tick>) -> Html {
    let on_save = Callback::from(|_| {
        // If the browser blocks the download, the alerting lab still shows the rules as text.
        drop(browser::save_file(
            prometheus_rules::FILE,
            prometheus_rules::TYPE,
            &prometheus_rules::workbook(ERRORS_PPM as u32),
        ));
    });
    let (servers, queue) = (service.servers.max(service.advised()), service.queue());
    let budget = match cured {
        Some(_) => format!("and at most {queue} requests that wait. The servers refuse the rest."),
        None => format!("and at most {queue} requests that wait. That alone is not enough here."),
    };
    let thing = |figure: String, rest: String| html! { <><strong>{ figure }</strong>{ " " }{ rest }</> };
    let busy = Service { servers, ..*service }.busy_percent();
    html! {
        <section class="to-work" aria-labelledby="to-work">
            <h2 id="to-work">{ "Take to work" }</h2>
            <ul>
                <li>{ thing(format!("{servers} servers"), format!("that are {busy}\u{a0}% busy.")) }</li>
                <li>{ thing(format!("{BUDGET_PERCENT} retries for each 100 requests"), budget) }</li>
                <li>
                    { thing(format!("An alarm at {} failures", grouped(service.alarm())), "in an hour.".to_owned()) }
                    { " " }{ button("Save the Prometheus rules", on_save) }
                </li>
            </ul>
        </section>
    }
}

/// One result derived from the inputs.
struct Answer {
    /// The result in one sentence.
    says: String,
    is_bad: bool,
    why: String,
    /// How the result was obtained: formula, simulation or convention.
    kind: &'static str,
    /// Labs that demonstrate the result, as (link text, lab id, query).
    links: Vec<(&'static str, &'static str, String)>,
}

/// Derives the findings for a service with enough servers. The array holds its recovery time after an outage, without
/// and with mitigation.
fn answers(service: &Service, [as_is, cured]: [Option<Tick>; 2]) -> Vec<Answer> {
    let Service { load, database, tries, .. } = *service;
    let late = service.late_permille().unwrap_or(1_000);
    let within = |ppm| service.within(ppm).map_or_else(String::new, |time| Said(time).to_string());
    let (misses, queue) = (service.misses(), service.queue());
    let of_queue = queue_query(service);
    let cure = match cured {
        Some(time) => format!(
            "Allow {BUDGET_PERCENT} retries for each 100 requests, and let at most {queue} requests wait: then it is back {}.",
            if time == Tick::ZERO { "at once".to_owned() } else { format!("after {}", Said(time)) }
        ),
        None => {
            "Fewer retries and a short queue are not enough here. Add servers, or let callers wait longer.".to_owned()
        }
    };
    let run = service.outage(false);
    let outage = match as_is {
        None if storm::closed(&run) == Some(Closed::Never) => {
            "After an outage of 10 seconds, the service stays down.".to_owned()
        }
        None => {
            let watched = Tick(run.end.0 - run.trouble_end().0);
            format!("After an outage of 10 seconds, the service is still down {} later.", Said(watched))
        }
        Some(Tick::ZERO) => "After an outage of 10 seconds, the service is back at once.".to_owned(),
        Some(time) => format!("After an outage of 10 seconds, people get no answers for another {}.", Said(time)),
    };
    let is_back = as_is == Some(Tick::ZERO);
    let why = match (as_is, tries) {
        (Some(Tick::ZERO), _) => "The servers catch up with those who have waited.".to_owned(),
        (_, 1) => format!("The servers work for people who have given up. {cure}"),
        _ => format!("People try again up to {tries} times, and the servers work for those who have given up. {cure}"),
    };
    let mut of_outage = vec![("Watch it happen", "storm", storm_query(service, false))];
    if !is_back {
        of_outage.push(("Watch the cure", "storm", storm_query(service, true)));
    }
    let mut of_queues = vec![("Watch the queue", "queues", of_queue.clone())];
    if service.servers > 1 {
        of_queues.push(("Choose who gets the next request", "balancing", of_queue));
    }
    // The labs cannot simulate this many servers.
    if service.servers > SERVERS_MAX {
        of_outage.clear();
        of_queues.clear();
    }
    let (says, is_bad, why_cold) = if misses > u64::from(database) {
        let says = "The database is too slow, even with a full cache.".to_owned();
        (says, true, format!("It gets {} queries a second and can do {}.", grouped(misses), grouped(database.into())))
    } else if load > database {
        let why = format!(
            "It then gets {} queries a second instead of {}, and can do {}. Let people in slowly until the cache is full.",
            grouped(load.into()),
            grouped(misses),
            grouped(database.into())
        );
        ("An empty cache brings the database down.".to_owned(), true, why)
    } else {
        let why = format!(
            "The database can do {} queries a second, and gets at most {}.",
            grouped(database.into()),
            grouped(load.into())
        );
        ("An empty cache does no harm.".to_owned(), false, why)
    };
    vec![
        Answer {
            says: format!("99 of 100 answers come within {}.", within(990_000)),
            is_bad: late >= LATE_PERMILLE,
            why: format!(
                "Half of them come within {}, and 95 within {}. {} {}",
                within(500_000),
                within(950_000),
                waiting(service),
                giving_up(service, late)
            ),
            kind: "Formula: random arrivals, one queue (M/M/n)",
            links: of_queues,
        },
        Answer { says: outage, is_bad: !is_back, why, kind: "Simulation", links: of_outage },
        Answer {
            says,
            is_bad,
            why: why_cold,
            kind: "Exact, without retries",
            links: vec![(
                "Empty the cache",
                "cache",
                format!("load={load}&hits={}&db={database}", service.hits_percent),
            )],
        },
        Answer {
            says: format!("Wake somebody when {} requests fail within an hour.", grouped(service.alarm())),
            is_bad: false,
            why: format!(
                "That is 1.44 % of them. If 1 in 1,000 may fail, 2 % of a month’s errors are gone in this hour. An outage \
                 uses all of them up in 43 minutes. Plan more servers from {} requests a second on.",
                grouped(service.load_max())
            ),
            kind: "Convention: 14.4 times as many errors as allowed",
            links: vec![("Hear it ring", "alarm", format!("load={load}/s"))],
        },
    ]
}

/// Describes the share of requests that have to queue.
fn waiting(service: &Service) -> String {
    match service.waiting_permille() {
        None | Some(0) => "There is nearly always a free server.".to_owned(),
        Some(n) => format!("{} of 1,000 must wait for a free server.", grouped(n.into())),
    }
}

/// Describes the share of requests that time out, and what would reduce it.
fn giving_up(service: &Service, late_permille: u32) -> String {
    let timeout = Said(service.timeout);
    if late_permille < LATE_PERMILLE {
        return format!("Callers wait {timeout}, so hardly anybody gives up.");
    }
    let cure = match service.servers_in_time() {
        Some(n) if n > service.servers => format!("{n} servers are enough for 99 of 100."),
        _ => "More servers do not help, but less work for each request does.".to_owned(),
    };
    format!("Callers wait {timeout}, so {} of 1,000 give up. {cure}", grouped(late_permille.into()))
}

/// Builds the query that reproduces this service in the queueing labs.
fn queue_query(service: &Service) -> String {
    let Service { load, servers, work, timeout, .. } = *service;
    format!("load={load}&servers={servers}&work={}ms&timeout={}ms", to_ms(work), to_ms(timeout))
}

/// Builds the query that reproduces the outage in the retry storm lab.
fn storm_query(service: &Service, is_cured: bool) -> String {
    let run = service.outage(is_cured);
    let cure = if is_cured { format!("&budget={BUDGET_PERCENT}&queue={}", service.queue()) } else { String::new() };
    format!(
        "{}&tries={}{cure}&from={}&run={}",
        queue_query(service),
        run.n_tries,
        run.trouble_at.compact(),
        run.end.compact()
    )
}

fn answer_view(answer: Answer) -> Html {
    let link = |(text, lab, query): (&'static str, &'static str, String)| {
        html! { <Link key={text} to={Route::lab(lab)} {query} class="to-lab">{ text }</Link> }
    };
    html! {
        <li class={answer.is_bad.then_some("bad")}>
            <h3>{ answer.says }</h3>
            <p>{ answer.why }</p>
            <p class="evidence">{ for answer.links.into_iter().map(link) }<span class="soft">{ answer.kind }</span></p>
        </li>
    }
}

/// Formats a duration rounded up to the precision that an estimate justifies.
struct Said(Tick);

impl fmt::Display for Said {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ms = self.0.0.div_ceil(1_000);
        match ms {
            0..100 => write!(f, "{ms} ms"),
            100..1_000 => write!(f, "{} ms", ms.div_ceil(10) * 10),
            1_000..10_000 => match ms.div_ceil(100) {
                tenths if tenths % 10 == 0 => write!(f, "{} s", tenths / 10),
                tenths => write!(f, "{}.{} s", tenths / 10, tenths % 10),
            },
            _ => write!(f, "{} s", ms.div_ceil(1_000)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::labs;

    #[test]
    fn the_link_keeps_the_numbers_and_names_what_it_cannot_use() {
        let (service, notes) = from_query("load=1,200&work=15&hits=120");
        assert_eq!((service.load, service.work, service.hits_percent), (1_200, Tick(15_000), 90));
        assert_eq!(notes.len(), 1, "{notes:?}");
        assert_eq!(from_query(&to_query(&service)), (service, Vec::new()));
        assert_eq!(to_query(&EXAMPLE), "");
    }

    #[test]
    fn times_have_two_or_three_digits() {
        let table =
            [(900, "1 ms"), (186_800, "190 ms"), (1_000_000, "1 s"), (1_234_000, "1.3 s"), (47_000_000, "47 s")];
        for (us, expected) in table {
            assert_eq!(Said(Tick(us)).to_string(), expected);
        }
    }

    #[test]
    fn each_link_is_understood_by_its_lab() {
        let large = Service { load: 2_000, work: Tick(100_000), ..EXAMPLE };
        for service in [EXAMPLE, Service { servers: 100, tries: 1, ..EXAMPLE }, large].map(Service::holding) {
            for answer in answers(&service, [None, Some(Tick::SECOND)]) {
                for (_, lab, query) in answer.links {
                    let report = labs::exhibit(lab).expect("there is such a lab").report;
                    assert_eq!(report(&query).notes, Vec::<Note>::new(), "{lab}: {query}");
                }
            }
        }
    }

    #[test]
    fn the_storm_lab_tells_of_the_run_that_the_page_tells_of() {
        let service = EXAMPLE.holding();
        let report = labs::exhibit("storm").expect("there is such a lab").report;
        let outcome = job::run(ServiceJob::new(&service.outage(true)));
        assert!(report(&storm_query(&service, true)).fingerprint.contains(&outcome.fingerprint()));
    }
}
