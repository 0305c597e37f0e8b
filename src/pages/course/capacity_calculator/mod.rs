//! Capacity calculator ("Your own service").
//!
//! The user describes a real service in a [`form`]. An [`assessment`] runs the model on it, [`findings`] and
//! [`recommendations`] put the results into words, and [`lab_links`] reproduces them in the labs.

mod assessment;
mod findings;
mod form;
mod lab_links;
mod recommendations;
mod rounding;

use faultline_lab_kit::settings::service_inputs::{servers_text, utilisation_percent};
use faultline_model::topics::capacity::Fleet;
use faultline_platform::format::format_thousands;
use faultline_platform::navigation::{Link, use_site};
use faultline_platform::route::Route;
use faultline_ui::notice::query_warnings;
use faultline_ui::widgets::{dynamic_text, placeholder};
use faultline_viz::avatar::{Expression, avatar};
use yew::prelude::*;

use self::assessment::Assessment;
use self::findings::{Finding, Severity};
use self::form::Edit;
use self::lab_links::LabLink;
use crate::pages::common::query_state::use_query_state;

/// Maximum number of server icons. Above it, each icon represents a group of servers.
const SERVER_ICONS_MAX: u32 = 40;

const CUPS_PER_ROW: u32 = 20;
const CUP_WIDTH: u32 = 20;
/// The distance from one cup's left edge to the next one's.
const CUP_PITCH: u32 = 27;
/// The height that all rows share, and the part of each row that stays empty.
const ROWS_HEIGHT: u32 = 64;
const ROW_GAP: u32 = 6;
const TOP_MARGIN: u32 = 4;

/// The page that assesses a service from the numbers in its query.
#[component]
pub fn CapacityCalculator() -> Html {
    let site = use_site();
    let (fleet, warnings) = form::from_query(&site.location.query);
    let edited_fleet = use_query_state(&fleet);
    let on_edit = {
        let write_query = site.replace_query.clone();
        Callback::from(move |edit: Edit| {
            edit.apply(&mut edited_fleet.borrow_mut());
            write_query.emit(form::to_query(&edited_fleet.borrow()));
        })
    };

    let assessment = use_memo(fleet, Assessment::new);
    let findings = findings::findings(&assessment);
    // The findings describe the recommended fleet if the user's is overloaded.
    let servers = servers_text(assessment.described.service.servers);
    let heading = if fleet.is_stable() {
        format!("With your {servers}")
    } else {
        format!("With {servers}, because {} cannot keep up", format_thousands(fleet.service.servers.into()))
    };

    html! {
        <div class="page own-service number-form">
            <h1 tabindex="-1">{ "Will your service hold?" }</h1>
            { query_warnings(&warnings) }
            { form::render(&fleet, &on_edit) }
            <div class="number-result">
                { verdict_view(&assessment, &findings, &on_edit) }
                { recommendations::render(&assessment) }
                <h2>{ dynamic_text(heading) }</h2>
                <ol class="findings">{ for findings.iter().map(finding_view) }</ol>
                { recommendations::policy_table(&assessment) }
            </div>
            <p class="soft">
                { "The model assumes steady traffic with random (Poisson) arrivals, exponential service times and \
                   identical servers. Enter your peak load, and confirm the advice with a load test. The numbers stay \
                   in the link and are sent nowhere." }
            </p>
        </div>
    }
}

/// Renders the worst result on the page, followed by the other problems.
fn verdict_view(assessment: &Assessment, findings: &[Finding], on_edit: &Callback<Edit>) -> Html {
    let (verdict, others) = findings::verdict(assessment, findings);
    let servers = assessment.fleet.service.servers;
    let recommended = assessment.recommended.service.servers;
    let use_recommended = if servers < recommended && recommended <= form::SERVERS_MAX {
        let onclick = on_edit.reform(move |_: MouseEvent| Edit::servers(recommended));
        html! { <button type="button" {onclick}>{ dynamic_text(format!("Use {}", servers_text(recommended))) }</button> }
    } else {
        placeholder()
    };
    let overload_link = (!assessment.fleet.is_stable()).then(|| lab_links::overload(&assessment.fleet)).flatten();
    html! {
        <section class="busy" aria-label="Verdict">
            <div data-announce="">
                <h2 class={verdict.severity.class()}>{ dynamic_text(verdict.headline) }</h2>
                <p>{ dynamic_text(others) }</p>
            </div>
            { utilisation_view(&assessment.fleet, recommended, verdict.severity) }
            <p class="evidence">{ use_recommended }{ for overload_link.iter().map(link_view) }</p>
        </section>
    }
}

/// Draws each server as a cup filled to its utilisation, and the missing ones as outlines, next to a client.
fn utilisation_view(fleet: &Fleet, recommended: u32, severity: Severity) -> Html {
    let servers = fleet.service.servers;
    let servers_per_cup = recommended.div_ceil(SERVER_ICONS_MAX);
    let n_existing = servers.div_ceil(servers_per_cup);
    let n_total = recommended.div_ceil(servers_per_cup);

    let row_height = ROWS_HEIGHT / n_total.div_ceil(CUPS_PER_ROW);
    let fill_percent = fleet.pooled().utilisation_percent().min(100) as u32;
    let cups = (0..n_total).map(|at| cup(at, at < n_existing, row_height, fill_percent));

    let mut caption = format!("Utilisation of {}: {}.", servers_text(servers), utilisation_percent(fleet));
    if n_total > n_existing {
        caption += " Dashed servers are the ones to add.";
    }
    if servers_per_cup > 1 {
        caption += &format!(" Each icon stands for {}.", servers_text(servers_per_cup));
    }

    let expression = match severity {
        Severity::Fine => Expression::Good,
        Severity::AtRisk => Expression::Calm,
        Severity::Failing => Expression::Bad,
    };
    let position = [596, 36];
    let scale = "0.8";
    let client_avatar = avatar(0, position, scale, expression);
    html! {
        <>
            <svg viewBox="-2 -2 640 76" aria-hidden="true">
                { for cups }
                { client_avatar }
            </svg>
            <p class="soft">{ dynamic_text(caption) }</p>
        </>
    }
}

fn cup(index: u32, exists: bool, row_height: u32, fill_percent: u32) -> Html {
    let x = index % CUPS_PER_ROW * CUP_PITCH;
    let y = index / CUPS_PER_ROW * row_height + TOP_MARGIN;
    let height = row_height - ROW_GAP;
    let level = height * fill_percent / 100;

    html! {
        <g key={index}>
            <rect class={if exists { "cup" } else { "spare" }} x={x.to_string()} y={y.to_string()}
                width={CUP_WIDTH.to_string()} height={height.to_string()} />
            if exists {
                <rect class="work" x={x.to_string()} y={(y + height - level).to_string()}
                    width={CUP_WIDTH.to_string()} height={level.to_string()} />
            }
        </g>
    }
}

fn link_view(LabLink { text, lab, query }: &LabLink) -> Html {
    html! { <Link to={Route::lab(lab)} query={query.clone()} class="to-lab">{ dynamic_text(text.clone()) }</Link> }
}

fn finding_view(finding: &Finding) -> Html {
    html! {
        <li>
            <h3 class={finding.severity.class()}>{ dynamic_text(finding.headline.clone()) }</h3>
            <p>{ dynamic_text(finding.explanation.clone()) }</p>
            <p class="evidence">
                { for finding.links.iter().map(link_view) }
                <span class="soft">{ dynamic_text(finding.method) }</span>
            </p>
        </li>
    }
}

#[cfg(test)]
mod tests;
