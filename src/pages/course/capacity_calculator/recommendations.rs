//! The calculator's recommendations, and its comparison of load-balancing policies.

use faultline_lab_kit::sections::prometheus_rules::{self, BLIND_SPOT};
use faultline_lab_kit::settings::service_inputs::{servers_text, utilisation_percent};
use faultline_model::topics::capacity::{BUDGET_PERCENT, Balancing, Fleet, Method, OutageResult};
use faultline_platform::browser;
use faultline_platform::format::{exact_percent, format_thousands};
use faultline_ui::table::{head, row, table};
use faultline_ui::widgets::{button, dynamic_text};
use yew::prelude::*;

use super::assessment::{Assessment, PolicyResult};
use super::findings::{database_advice, recovery};
use super::form::policy_names;
use super::rounding::{duration, duration_against, percent_against};
use super::{lab_links, link_view};

/// Names the limits that help a service to recover from an outage. Clients that never retry need no retry budget.
pub fn limits(fleet: &Fleet) -> String {
    let queue = format!("a queue limit of {}", format_thousands(fleet.queue_limit().into()));
    if fleet.service.tries == 1 { queue } else { format!("{queue} and a retry budget of {BUDGET_PERCENT}\u{a0}%") }
}

/// Returns the recommendations as (action, detail), apart from the alerts.
pub fn recommendations(assessment: &Assessment) -> Vec<[String; 2]> {
    let fleet = &assessment.recommended;
    let mut items = vec![servers(assessment)];
    if fleet.service.timeout != assessment.fleet.service.timeout {
        let timeout = duration(fleet.service.timeout);
        let detail = "or make requests faster. No practical number of servers meets the SLO with your timeout.";
        items.push([format!("Raise the timeout to {timeout}"), detail.to_owned()]);
    }
    items.extend(database_advice(&fleet.service));
    items.push(queue_limit(assessment));
    if fleet.service.tries > 1 {
        let detail = format!("of {BUDGET_PERCENT} retries per 100 requests.");
        items.push(["Set a retry budget".to_owned(), detail]);
    }
    items
}

fn servers(assessment: &Assessment) -> [String; 2] {
    let fleet = &assessment.recommended;
    let servers = fleet.service.servers;
    let verb = if servers == assessment.fleet.service.servers { "Keep" } else { "Run" };
    let policy = policy_names(fleet.balancing)[1];
    let mut detail = format!("with {policy}, at a utilisation of {}.", utilisation_percent(fleet));
    // The count holds for one policy only, so name the likeliest alternative.
    let other = match fleet.balancing {
        Balancing::SharedQueue | Balancing::LeastConnections => Balancing::RoundRobin,
        Balancing::RoundRobin | Balancing::Random => Balancing::LeastConnections,
    };
    let alternative = assessment.policies.iter().find(|policy| policy.fleet.balancing == other);
    if let Some(needed) = alternative.and_then(|policy| policy.recommended) {
        if other == Balancing::RoundRobin && needed > servers {
            detail += &format!(" With round robin, you would need {}.", format_thousands(needed.into()));
        } else if other == Balancing::LeastConnections && needed < servers {
            detail += &format!(" With least connections, {} would be enough.", format_thousands(needed.into()));
        }
    }
    [format!("{verb} {}", servers_text(servers)), detail]
}

fn queue_limit(assessment: &Assessment) -> [String; 2] {
    let fleet = &assessment.recommended;
    let limit = fleet.queue_limit();
    let mut detail = "in total".to_owned();
    if fleet.balancing != Balancing::SharedQueue {
        detail += &format!(" ({} per server)", format_thousands(limit.div_ceil(fleet.service.servers).into()));
    }
    detail += &match assessment.recommended_outage {
        result @ OutageResult::Recovers(_) => {
            format!(", and reject the rest. After an outage, the service then {}.", recovery(result))
        }
        _ => ", and reject the rest. That alone does not bring the service back after an outage.".to_owned(),
    };
    let rejected_ppm = fleet.rejected_ppm(limit);
    if rejected_ppm > fleet.allowed_ppm / 10 {
        let rejected = percent_against(rejected_ppm, fleet.allowed_ppm);
        let is_too_many = rejected_ppm > fleet.allowed_ppm;
        let advice = if is_too_many { ", more than the SLO allows, so apply it only under overload" } else { "" };
        detail += &format!(" The limit also rejects up to {rejected} of normal traffic{advice}.");
    }
    [format!("Limit the queue to {}", format_thousands(limit.into())), detail]
}

pub fn render(assessment: &Assessment) -> Html {
    let item = |[action, detail]: [String; 2]| {
        html! { <li><strong>{ dynamic_text(action) }</strong>{ " " }{ dynamic_text(detail) }</li> }
    };
    html! {
        <section class="recommendations" aria-labelledby="to-work">
            <h2 id="to-work">{ "Recommendations" }</h2>
            <ul>
                <>{ for recommendations(assessment).into_iter().map(item) }</>
                { alerts(&assessment.fleet) }
            </ul>
        </section>
    }
}

fn alerts(fleet: &Fleet) -> Html {
    let settings = prometheus_rules::workbook_settings(fleet.allowed_ppm);
    let timeout = fleet.service.timeout;
    let sentences = prometheus_rules::describe(&settings, timeout);
    let on_save = Callback::from(move |_| {
        let rules = prometheus_rules::rules_yaml(&settings, timeout);
        // If the browser blocks the download, the alerting lab still shows the rules as text.
        drop(browser::save_file(prometheus_rules::FILE, prometheus_rules::MIME_TYPE, &rules));
    });
    let action = format!("Alert on the burn rate of your {} SLO.", exact_percent(1_000_000 - fleet.allowed_ppm));
    html! {
        <li>
            <strong>{ dynamic_text(action) }</strong>
            <ul>{ for sentences.into_iter().map(|sentence| html! { <li>{ dynamic_text(sentence) }</li> }) }</ul>
            <p class="soft">{ BLIND_SPOT }</p>
            <p class="evidence">
                { button("Save the Prometheus rules", on_save) }
                <>{ for lab_links::alerts(fleet).iter().map(link_view) }</>
            </p>
        </li>
    }
}

pub fn policy_table(assessment: &Assessment) -> Html {
    const TITLE: &str = "Load-balancing policies compared";
    let policy_row = |PolicyResult { fleet, times, recommended }: &PolicyResult| {
        let timeout = fleet.service.timeout;
        let name = policy_names(fleet.balancing)[0];
        let method = match times.method {
            Method::Formula => "formula",
            Method::Simulation => "simulation",
            Method::UpperBound => "upper bound",
        };
        let cells = vec![
            duration_against(times.quantile(990_000), timeout),
            percent_against(times.slower_ppm(timeout), fleet.allowed_ppm),
            recommended.map_or_else(|| "out of reach".to_owned(), |servers| format_thousands(servers.into())),
            method.to_owned(),
        ];
        row(if *fleet == assessment.described { format!("{name} (yours)") } else { name.to_owned() }, cells)
    };
    let columns = head(&["Policy", "p99", "Timeouts", "Servers to run", "Method"]);
    html! { <><h3>{ TITLE }</h3>{ table(TITLE, &columns, assessment.policies.iter().map(policy_row).collect()) }</> }
}
