//! Capacity calculator ("Your own service").
//!
//! The user enters the load, server count and timeouts of a real service. The page derives latency percentiles,
//! recovery time, cold-cache load and an alert threshold, and links each result to a lab with the same numbers.

use std::fmt;

use faultline_model::job;
use faultline_model::maths::capacity::{BUDGET_PERCENT, ERRORS_PPM, SERVERS_MAX, Service, down_for};
use faultline_model::maths::storm::{self, ClosedForm};
use faultline_model::retry_storm::ServiceJob;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::query_state::use_query_state;
use crate::lab_kit::prometheus_rules;
use crate::lab_kit::service_inputs::{LOAD_RANGE, SERVICE_TIME_RANGE_MS, TIMEOUT_RANGE_MS, from_ms, headroom, to_ms};
use crate::platform::browser;
use crate::platform::markup::html;
use crate::platform::navigation::{Link, use_site};
use crate::platform::query::{self, QueryParams, QueryWarning};
use crate::platform::route::Route;
use crate::ui::format::format_thousands;
use crate::ui::inline_input::{InlineInput, parse_integer};
use crate::ui::notice::query_warnings;
use crate::ui::widgets::{button, placeholder};
use crate::viz::avatar::{Expression, avatar};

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
const NOTICEABLE_TIMEOUT_PERMILLE: u32 = 10;
/// Maximum number of server icons. Above it, each icon represents a group of servers.
const SERVER_ICONS_MAX: u32 = 40;

/// A numeric input in the page's opening sentence, with its query key, label, range and accessors.
struct InputSpec {
    key: &'static str,
    name: &'static str,
    range: [u32; 2],
    get: fn(&Service) -> u32,
    set: fn(&mut Service, u32),
}

const INPUTS: [InputSpec; 7] = [
    InputSpec {
        key: "load",
        name: "Requests a second",
        range: LOAD_RANGE,
        get: |it| it.load,
        set: |it, n| it.load = n,
    },
    InputSpec {
        key: "servers",
        name: "Servers",
        range: [1, SERVERS_MAX],
        get: |it| it.servers,
        set: |it, n| it.servers = n,
    },
    InputSpec {
        key: "work",
        name: "Milliseconds of work for a request",
        range: SERVICE_TIME_RANGE_MS,
        get: |it| to_ms(it.work),
        set: |it, n| it.work = from_ms(n),
    },
    InputSpec {
        key: "timeout",
        name: "Time-out in milliseconds",
        range: TIMEOUT_RANGE_MS,
        get: |it| to_ms(it.timeout),
        set: |it, n| it.timeout = from_ms(n),
    },
    InputSpec {
        key: "tries",
        name: "How often callers try",
        range: [1, 4],
        get: |it| u32::from(it.tries),
        set: |it, n| it.tries = n as u8,
    },
    InputSpec {
        key: "hits",
        name: "Per cent that the cache answers",
        range: [0, 99],
        get: |it| u32::from(it.hits_percent),
        set: |it, n| it.hits_percent = n as u8,
    },
    InputSpec {
        key: "db",
        name: "Queries a second that the database can do",
        range: [10, 10_000],
        get: |it| it.database,
        set: |it, n| it.database = n,
    },
];

fn from_query(query: &str) -> (Service, Vec<QueryWarning>) {
    let mut params = QueryParams::parse(query);
    let mut service = EXAMPLE;
    for input in &INPUTS {
        let number = params.take(input.key, (input.get)(&EXAMPLE), |text| {
            // Links from other pages include the unit.
            parse_integer(text.trim_end_matches("ms"), input.range)
        });
        (input.set)(&mut service, number);
    }
    (service, params.finish(&INPUTS.map(|input| input.key)))
}

fn to_query(service: &Service) -> String {
    let changed = INPUTS.iter().filter(|input| (input.get)(service) != (input.get)(&EXAMPLE));
    query::write(&changed.map(|input| (input.key, (input.get)(service).to_string())).collect::<Vec<_>>())
}

#[component]
pub fn CapacityCalculator() -> Html {
    let site = use_site();
    let (service, warnings) = from_query(&site.location.query);
    let latest = use_query_state(&service);
    let change = {
        let write_query = site.replace_query.clone();
        Callback::from(move |(at, number): (usize, u32)| {
            (INPUTS[at].set)(&mut latest.borrow_mut(), number);
            write_query.emit(to_query(&latest.borrow()));
        })
    };
    let outages = use_memo(service.stabilised(), |service| {
        [false, true].map(|is_mitigated| down_for(job::run(ServiceJob::new(&service.outage(is_mitigated))).recovery))
    });
    let input = |at: usize| {
        let InputSpec { name, range, get, .. } = INPUTS[at];
        let on_input = change.reform(move |(number, _): (u32, bool)| (at, number));
        html! { <InlineInput {name} {range} number={get(&service)} on_change={on_input} /> }
    };
    let recommended = service.servers_recommended().min(INPUTS[1].range[1]);
    let on_use_recommended = change.reform(move |_: MouseEvent| (1, recommended));
    let adequate = service.stabilised();
    html! {
        <div class="page own-service">
            <h1 tabindex="-1">{ "Will your service hold?" }</h1>
            { query_warnings(&warnings) }
            <p class="blanks">
                { input(0) }{ " requests a second reach " }{ input(1) }{ " servers. Each request takes " }{ input(2) }
                { " ms. Callers wait " }{ input(3) }{ " ms and try " }{ input(4) }{ " times. A cache answers " }{ input(5) }
                { " %, and the database can do " }{ input(6) }{ " queries a second." }
            </p>
            <section class="busy" aria-label="Are there enough servers?">
                { utilisation_view(&service) }
                <p class="verdict-line" aria-live="polite">{ headroom(&service) }</p>
                if service.servers < recommended {
                    { button("Take as many as advised", on_use_recommended) }
                } else {
                    { placeholder() }
                }
                { overload_link(&service) }
            </section>
            { recommendations(&adequate, outages[1]) }
            <h2>{ match service.is_stable() {
                true => format!("With your {} servers", service.servers),
                false => format!("With {} servers, because {} cannot keep up", adequate.servers, service.servers),
            } }</h2>
            <ol class="answers">{ for findings(&adequate, *outages).into_iter().map(finding_view) }</ol>
            <p class="soft">
                { "The numbers stay in the link and are sent nowhere. Print this page, or copy its address." }
            </p>
        </div>
    }
}

/// Draws each server as a cup filled to its utilisation, next to a waiting client.
fn utilisation_view(service: &Service) -> Html {
    let busy = service.busy_percent();
    let group = service.servers.max(service.servers_recommended()).div_ceil(SERVER_ICONS_MAX).max(1);
    let (n_existing, n_total) =
        (service.servers.div_ceil(group), service.servers.max(service.servers_recommended()).div_ceil(group));
    let row_height = 64 / n_total.div_ceil(20).max(1);
    let (width, height) = (20, row_height - 6);
    let level = height * busy.min(100) as u32 / 100;
    let cup = |at: u32| {
        let (x, y) = (at % 20 * 27, at / 20 * row_height + 4);
        let exists = at < n_existing;
        html! {
            <g key={at}>
                <rect class={if exists { "cup" } else { "spare" }} x={x.to_string()} y={y.to_string()} width={width.to_string()}
                    height={height.to_string()} />
                if exists {
                    <rect class="work" x={x.to_string()} y={(y + height - level).to_string()} width={width.to_string()}
                        height={level.to_string()} />
                }
            </g>
        }
    };
    let description = format!("{} servers are {busy} % busy", service.servers);
    let expression = if service.is_stable() { Expression::Good } else { Expression::Bad };
    html! {
        <div class="servers">
            <p class="percent"><strong class={(!service.is_stable()).then_some("bad")}>{ format!("{busy} %") }</strong>{ " busy" }</p>
            <svg viewBox="-2 -2 640 76" role="img" aria-label={description}>
                { for (0..n_total).map(cup) }
                { avatar(0, [596, 36], "0.8", expression) }
            </svg>
        </div>
    }
}

/// Links to the queueing lab if the service is overloaded. The rest of the page assumes enough servers.
fn overload_link(service: &Service) -> Html {
    if service.is_stable() {
        return placeholder();
    }
    html! { <p><Link to={Route::lab("queues")} query={queue_query(service)}>{ "Watch the queue grow" }</Link></p> }
}

/// Renders the recommendations: server count, retry budget, queue limit and alert rules.
fn recommendations(service: &Service, mitigated: Option<Tick>) -> Html {
    let on_save = Callback::from(|_| {
        // If the browser blocks the download, the alerting lab still shows the rules as text.
        drop(browser::save_file(
            prometheus_rules::FILE,
            prometheus_rules::MIME_TYPE,
            &prometheus_rules::workbook_rules(ERRORS_PPM as u32),
        ));
    });
    let (servers, queue) = (service.servers.max(service.servers_recommended()), service.queue());
    let budget = match mitigated {
        Some(_) => format!("and at most {queue} requests that wait. The servers refuse the rest."),
        None => format!("and at most {queue} requests that wait. That alone is not enough here."),
    };
    let item = |figure: String, rest: String| html! { <><strong>{ figure }</strong>{ " " }{ rest }</> };
    let busy = Service { servers, ..*service }.busy_percent();
    html! {
        <section class="to-work" aria-labelledby="to-work">
            <h2 id="to-work">{ "Take to work" }</h2>
            <ul>
                <li>{ item(format!("{servers} servers"), format!("that are {busy}\u{a0}% busy.")) }</li>
                <li>{ item(format!("{BUDGET_PERCENT} retries for each 100 requests"), budget) }</li>
                <li>
                    { item(format!("An alarm at {} failures", format_thousands(service.alert_threshold())), "in an hour.".to_owned()) }
                    { " " }{ button("Save the Prometheus rules", on_save) }
                </li>
            </ul>
        </section>
    }
}

/// One result derived from the inputs.
struct Finding {
    /// The result in one sentence.
    headline: String,
    is_bad: bool,
    explanation: String,
    /// How the result was obtained: formula, simulation or convention.
    method: &'static str,
    /// Labs that demonstrate the result, as (link text, lab id, query).
    links: Vec<(&'static str, &'static str, String)>,
}

/// Derives the findings for a service with enough servers. The array holds its recovery time after an outage, without
/// and with mitigation.
fn findings(service: &Service, [unmitigated, mitigated]: [Option<Tick>; 2]) -> Vec<Finding> {
    let Service { load, database, tries, .. } = *service;
    let timeout_permille = service.late_permille().unwrap_or(1_000);
    let within = |ppm| service.within(ppm).map_or_else(String::new, |time| RoundedDuration(time).to_string());
    let (misses, queue) = (service.misses(), service.queue());
    let queue_params = queue_query(service);
    let advice = match mitigated {
        Some(time) => format!(
            "Allow {BUDGET_PERCENT} retries for each 100 requests, and let at most {queue} requests wait: then it is back {}.",
            if time == Tick::ZERO { "at once".to_owned() } else { format!("after {}", RoundedDuration(time)) }
        ),
        None => {
            "Fewer retries and a short queue are not enough here. Add servers, or let callers wait longer.".to_owned()
        }
    };
    let run = service.outage(false);
    let outage = match unmitigated {
        None if storm::closed_form(&run) == Some(ClosedForm::Never) => {
            "After an outage of 10 seconds, the service stays down.".to_owned()
        }
        None => {
            let watched = Tick(run.end.0 - run.incident_end().0);
            format!("After an outage of 10 seconds, the service is still down {} later.", RoundedDuration(watched))
        }
        Some(Tick::ZERO) => "After an outage of 10 seconds, the service is back at once.".to_owned(),
        Some(time) => {
            format!("After an outage of 10 seconds, people get no answers for another {}.", RoundedDuration(time))
        }
    };
    let recovers_at_once = unmitigated == Some(Tick::ZERO);
    let explanation = match (unmitigated, tries) {
        (Some(Tick::ZERO), _) => "The servers catch up with those who have waited.".to_owned(),
        (_, 1) => format!("The servers work for people who have given up. {advice}"),
        _ => {
            format!("People try again up to {tries} times, and the servers work for those who have given up. {advice}")
        }
    };
    let mut outage_links = vec![("Watch it happen", "storm", storm_query(service, false))];
    if !recovers_at_once {
        outage_links.push(("Watch the cure", "storm", storm_query(service, true)));
    }
    let mut queue_links = vec![("Watch the queue", "queues", queue_params.clone())];
    if service.servers > 1 {
        queue_links.push(("Choose who gets the next request", "balancing", queue_params));
    }
    // The labs cannot simulate this many servers.
    if service.servers > SERVERS_MAX {
        outage_links.clear();
        queue_links.clear();
    }
    let (headline, is_bad, cache_explanation) = if misses > u64::from(database) {
        let headline = "The database is too slow, even with a full cache.".to_owned();
        (
            headline,
            true,
            format!(
                "It gets {} queries a second and can do {}.",
                format_thousands(misses),
                format_thousands(database.into())
            ),
        )
    } else if load > database {
        let explanation = format!(
            "It then gets {} queries a second instead of {}, and can do {}. Let people in slowly until the cache is full.",
            format_thousands(load.into()),
            format_thousands(misses),
            format_thousands(database.into())
        );
        ("An empty cache brings the database down.".to_owned(), true, explanation)
    } else {
        let explanation = format!(
            "The database can do {} queries a second, and gets at most {}.",
            format_thousands(database.into()),
            format_thousands(load.into())
        );
        ("An empty cache does no harm.".to_owned(), false, explanation)
    };
    vec![
        Finding {
            headline: format!("99 of 100 answers come within {}.", within(990_000)),
            is_bad: timeout_permille >= NOTICEABLE_TIMEOUT_PERMILLE,
            explanation: format!(
                "Half of them come within {}, and 95 within {}. {} {}",
                within(500_000),
                within(950_000),
                queueing_sentence(service),
                timeout_sentence(service, timeout_permille)
            ),
            method: "Formula: random arrivals, one queue (M/M/n)",
            links: queue_links,
        },
        Finding { headline: outage, is_bad: !recovers_at_once, explanation, method: "Simulation", links: outage_links },
        Finding {
            headline,
            is_bad,
            explanation: cache_explanation,
            method: "Exact, without retries",
            links: vec![(
                "Empty the cache",
                "cache",
                format!("load={load}&hits={}&db={database}", service.hits_percent),
            )],
        },
        Finding {
            headline: format!(
                "Wake somebody when {} requests fail within an hour.",
                format_thousands(service.alert_threshold())
            ),
            is_bad: false,
            explanation: format!(
                "That is 1.44 % of them. If 1 in 1,000 may fail, 2 % of a month’s errors are gone in this hour. An outage \
                 uses all of them up in 43 minutes. Plan more servers from {} requests a second on.",
                format_thousands(service.load_max())
            ),
            method: "Convention: 14.4 times as many errors as allowed",
            links: vec![("Hear it ring", "alarm", format!("load={load}/s"))],
        },
    ]
}

/// Describes the share of requests that have to queue.
fn queueing_sentence(service: &Service) -> String {
    match service.waiting_permille() {
        None | Some(0) => "There is nearly always a free server.".to_owned(),
        Some(n) => format!("{} of 1,000 must wait for a free server.", format_thousands(n.into())),
    }
}

/// Describes the share of requests that time out, and what would reduce it.
fn timeout_sentence(service: &Service, timeout_permille: u32) -> String {
    let timeout = RoundedDuration(service.timeout);
    if timeout_permille < NOTICEABLE_TIMEOUT_PERMILLE {
        return format!("Callers wait {timeout}, so hardly anybody gives up.");
    }
    let advice = match service.servers_in_time() {
        Some(n) if n > service.servers => format!("{n} servers are enough for 99 of 100."),
        _ => "More servers do not help, but less work for each request does.".to_owned(),
    };
    format!("Callers wait {timeout}, so {} of 1,000 give up. {advice}", format_thousands(timeout_permille.into()))
}

/// Builds the query that reproduces this service in the queueing labs.
fn queue_query(service: &Service) -> String {
    let Service { load, servers, work, timeout, .. } = *service;
    format!("load={load}&servers={servers}&work={}ms&timeout={}ms", to_ms(work), to_ms(timeout))
}

/// Builds the query that reproduces the outage in the retry storm lab.
fn storm_query(service: &Service, is_mitigated: bool) -> String {
    let run = service.outage(is_mitigated);
    let mitigation =
        if is_mitigated { format!("&budget={BUDGET_PERCENT}&queue={}", service.queue()) } else { String::new() };
    format!(
        "{}&tries={}{mitigation}&from={}&run={}",
        queue_query(service),
        run.n_tries,
        run.trouble_at.compact(),
        run.end.compact()
    )
}

fn finding_view(finding: Finding) -> Html {
    let link = |(text, lab, query): (&'static str, &'static str, String)| {
        html! { <Link key={text} to={Route::lab(lab)} {query} class="to-lab">{ text }</Link> }
    };
    html! {
        <li class={finding.is_bad.then_some("bad")}>
            <h3>{ finding.headline }</h3>
            <p>{ finding.explanation }</p>
            <p class="evidence">{ for finding.links.into_iter().map(link) }<span class="soft">{ finding.method }</span></p>
        </li>
    }
}

/// Formats a duration rounded up to the precision that an estimate justifies.
struct RoundedDuration(Tick);

impl fmt::Display for RoundedDuration {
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
    fn query_round_trips_and_reports_invalid_values() {
        let (service, warnings) = from_query("load=1,200&work=15&hits=120");
        assert_eq!((service.load, service.work, service.hits_percent), (1_200, Tick(15_000), 90));
        assert_eq!(warnings.len(), 1, "{warnings:?}");
        assert_eq!(from_query(&to_query(&service)), (service, Vec::new()));
        assert_eq!(to_query(&EXAMPLE), "");
    }

    #[test]
    fn times_have_two_or_three_digits() {
        let table =
            [(900, "1 ms"), (186_800, "190 ms"), (1_000_000, "1 s"), (1_234_000, "1.3 s"), (47_000_000, "47 s")];
        for (us, expected) in table {
            assert_eq!(RoundedDuration(Tick(us)).to_string(), expected);
        }
    }

    #[test]
    fn lab_links_parse_without_warnings() {
        let large = Service { load: 2_000, work: Tick(100_000), ..EXAMPLE };
        for service in [EXAMPLE, Service { servers: 100, tries: 1, ..EXAMPLE }, large].map(Service::stabilised) {
            for finding in findings(&service, [None, Some(Tick::SECOND)]) {
                for (_, lab, query) in finding.links {
                    let report = labs::descriptor(lab).expect("the lab exists").report;
                    assert_eq!(report(&query).warnings, Vec::<QueryWarning>::new(), "{lab}: {query}");
                }
            }
        }
    }

    #[test]
    fn storm_lab_link_reproduces_the_simulated_outage() {
        let service = EXAMPLE.stabilised();
        let report = labs::descriptor("storm").expect("the lab exists").report;
        let outcome = job::run(ServiceJob::new(&service.outage(true)));
        assert!(report(&storm_query(&service, true)).fingerprint.contains(&outcome.fingerprint()));
    }
}
