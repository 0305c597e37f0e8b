//! Lazy-loaded chunk of the alerting lab: the verdicts and the tabs below the visualisation.

use std::rc::Rc;

use faultline_model::alerting::{AlarmOutcome, RULES, Settings};
use yew::prelude::*;

use super::challenge::condition;
use super::false_alerts::Quiet;
use super::run::{Facts, quiet_months};
use super::settings::AlarmConfig;
use super::strings;
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::controls::fields;
use crate::lab_kit::prometheus_rules;
use crate::lab_kit::session::Session;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::lab_kit::timeline_page::{FilmVisit, RESULTS, SETTINGS};
use crate::platform::browser;
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{button, hint, nothing, once_running, panel, paragraph};
use crate::viz::verdicts::folded_verdicts;

const QUIET_DRAWER: &str = "drawer-quiet";

/// A run together with the session that produced it.
#[derive(Clone)]
pub struct AlarmRun {
    pub session: Session<AlarmConfig>,
    pub outcome: Rc<AlarmOutcome>,
    pub facts: Rc<Facts>,
}

/// Props of the lazy-loaded views.
pub type AlarmVisit = FilmVisit<AlarmRun>;

/// Renders the collapsible verdict summary.
pub fn promises(of: &AlarmVisit) -> Html {
    of.still(|of| folded_verdicts(&strings::verdicts(&of.run.facts), &of.stage.playhead))
}

static PANELS: Panels<AlarmVisit> = Panels {
    drawers: &[
        drawer(QUIET_DRAWER, strings::QUIET, quiet),
        challenges_drawer(marked),
        drawer("drawer-results", RESULTS, results),
        drawer(
            "drawer-export",
            strings::EXPORT,
            |of| html! { <RuleFile settings={of.run.session.config.run.clone()} /> },
        ),
        drawer(SETTINGS_DRAWER, SETTINGS, |of| once_running(|| settings(&of.run.session))),
    ],
    report: |AlarmVisit { run, .. }| {
        let settings = &run.session.config.run;
        strings::report(settings, &run.outcome, &run.facts, &quiet_months(settings))
    },
};

pub fn drawers(of: &AlarmVisit) -> Html {
    of.drawers(&PANELS)
}

fn quiet(AlarmVisit { run, stage }: &AlarmVisit) -> Html {
    let is_open = stage.frame.has_open(QUIET_DRAWER);
    once_running(|| html! { <Quiet settings={run.session.config.run.clone()} {is_open} /> })
}

fn marked(AlarmVisit { run, .. }: &AlarmVisit) -> Html {
    challenges(super::LAB.id, |name, value| condition(name, value, &run.session.config.run, &run.facts))
}

fn results(AlarmVisit { run: AlarmRun { session, outcome, facts }, .. }: &AlarmVisit) -> Html {
    let settings = &session.config.run;
    let all = strings::results(settings, facts).into_iter().map(|[name, result]| row(name, vec![result]));
    let rules = strings::by_rule(settings, outcome, facts).into_iter();
    let rules = rules.map(|[rule, after, formula]| row(rule, vec![after, formula]));
    let worst = settings.curve.iter().map(|part| part.failing_ppm).max().unwrap_or_default();
    let times = strings::response_times(worst).into_iter().map(|[name, time]| row(name, vec![time]));
    let chosen = RULES.iter().zip(settings.has_rule).find(|(_, has_it)| *has_it);
    let pace = chosen.map_or_else(nothing, |(rule, _)| paragraph(prometheus_rules::pace(settings, rule)));
    let by_rule = vec![
        pace,
        hint(strings::BY_RULE_HINT),
        table(strings::BY_RULE, &head(&strings::BY_RULE_HEAD), rules.collect()),
    ];
    let slow = vec![hint(strings::SLOW_HINT), table(strings::SLOW, &head(&strings::SLOW_HEAD), times.collect())];
    html! {
        <div class="panels">
            <div class="column">
                { panel("results", RESULTS, vec![table(RESULTS, &head(&strings::RESULTS_HEAD), all.collect())]) }
                { panel("by-rule", strings::BY_RULE, by_rule) }
            </div>
            { panel("slow", strings::SLOW, slow) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct RuleFileProps {
    settings: Settings,
}

/// Shows the Prometheus rule file and lets the user download it. It includes all rules by default: a story step may
/// enable only one, but a production service needs them all.
#[component]
fn RuleFile(RuleFileProps { settings }: &RuleFileProps) -> Html {
    let is_only_chosen = use_state(|| false);
    let all = prometheus_rules::all_rules(settings);
    let rules = prometheus_rules::rules(if *is_only_chosen { settings } else { &all });
    let on_save = {
        let rules = rules.clone();
        // If the browser blocks the download, the user can still copy the text from the page.
        Callback::from(move |_| drop(browser::save_file(prometheus_rules::FILE, prometheus_rules::TYPE, &rules)))
    };
    let onchange = {
        let is_only_chosen = is_only_chosen.clone();
        Callback::from(move |_: Event| is_only_chosen.set(!*is_only_chosen))
    };
    let choice = html! {
        <label class="field check" hidden={all == *settings}>
            <input type="checkbox" checked={*is_only_chosen} {onchange} />
            <span>{ strings::ONLY_CHOSEN }</span>
        </label>
    };
    let text = html! { <pre tabindex="0" aria-label={prometheus_rules::FILE}>{ rules }</pre> };
    panel("rules-file", strings::EXPORT, vec![hint(strings::EXPORT_HINT), choice, button(strings::SAVE, on_save), text])
}

fn settings(session: &Session<AlarmConfig>) -> Html {
    let service = fields(session, "", &["objective", "run", "seed"]);
    let alarms = fields(session, "", &["hour", "six", "ticket", "least"]);
    html! {
        <div class="panels">
            { panel("alarms", strings::ALARMS, vec![alarms]) }
            { panel("service", strings::SERVICE, vec![service]) }
        </div>
    }
}
