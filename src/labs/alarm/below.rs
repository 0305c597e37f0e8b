//! What is fetched once the picture stands: the verdicts, and all that the lab offers below.

use std::rc::Rc;

use faultline_model::alarm::{AlarmOutcome, RULES, Settings};
use yew::prelude::*;

use super::challenge::condition;
use super::quiet::Quiet;
use super::run::{Facts, quiet_months};
use super::settings::AlarmConfig;
use super::words;
use crate::browser;
use crate::kit::drawers::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::kit::fields::fields;
use crate::kit::film_stage::{FilmVisit, RESULTS, SETTINGS};
use crate::kit::session::Session;
use crate::ui::challenges::challenges;
use crate::ui::panel::{button, hint, nothing, once_running, panel, paragraph};
use crate::ui::prometheus;
use crate::ui::table::{head, row, table};
use crate::ui::verdicts::folded_verdicts;

const QUIET_DRAWER: &str = "drawer-quiet";

/// A run with the settings that it is the run of.
#[derive(Clone)]
pub struct AlarmRun {
    pub session: Session<AlarmConfig>,
    pub outcome: Rc<AlarmOutcome>,
    pub facts: Rc<Facts>,
}

/// What the parts below and beside the picture are made from.
pub type AlarmVisit = FilmVisit<AlarmRun>;

/// What the alarms promised, in a line that unfolds.
pub fn promises(of: &AlarmVisit) -> Html {
    of.still(|of| folded_verdicts(&words::verdicts(&of.run.facts), &of.stage.playhead))
}

static PANELS: Panels<AlarmVisit> = Panels {
    drawers: &[
        drawer(QUIET_DRAWER, words::QUIET, quiet),
        challenges_drawer(marked),
        drawer("drawer-results", RESULTS, results),
        drawer(
            "drawer-export",
            words::EXPORT,
            |of| html! { <RuleFile settings={of.run.session.config.run.clone()} /> },
        ),
        drawer(SETTINGS_DRAWER, SETTINGS, |of| once_running(|| settings(&of.run.session))),
    ],
    report: |AlarmVisit { run, .. }| {
        let settings = &run.session.config.run;
        words::report(settings, &run.outcome, &run.facts, &quiet_months(settings))
    },
};

/// All that the lab offers.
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
    let all = words::results(settings, facts).into_iter().map(|[name, result]| row(name, vec![result]));
    let rules = words::by_rule(settings, outcome, facts).into_iter();
    let rules = rules.map(|[rule, after, formula]| row(rule, vec![after, formula]));
    let worst = settings.curve.iter().map(|part| part.failing_ppm).max().unwrap_or_default();
    let times = words::response_times(worst).into_iter().map(|[name, time]| row(name, vec![time]));
    let chosen = RULES.iter().zip(settings.has_rule).find(|(_, has_it)| *has_it);
    let pace = chosen.map_or_else(nothing, |(rule, _)| paragraph(prometheus::pace(settings, rule)));
    let by_rule =
        vec![pace, hint(words::BY_RULE_HINT), table(words::BY_RULE, &head(&words::BY_RULE_HEAD), rules.collect())];
    let slow = vec![hint(words::SLOW_HINT), table(words::SLOW, &head(&words::SLOW_HEAD), times.collect())];
    html! {
        <div class="panels">
            <div class="column">
                { panel("results", RESULTS, vec![table(RESULTS, &head(&words::RESULTS_HEAD), all.collect())]) }
                { panel("by-rule", words::BY_RULE, by_rule) }
            </div>
            { panel("slow", words::SLOW, slow) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct RuleFileProps {
    settings: Settings,
}

/// The rules as a file, to read and to save. A step of the story may be about one alarm alone, but at work all of them
/// are needed.
#[component]
fn RuleFile(RuleFileProps { settings }: &RuleFileProps) -> Html {
    let is_only_chosen = use_state(|| false);
    let all = prometheus::all_rules(settings);
    let rules = prometheus::rules(if *is_only_chosen { settings } else { &all });
    let on_save = {
        let rules = rules.clone();
        // Where the browser refuses, the text can still be copied from the page.
        Callback::from(move |_| drop(browser::save_file(prometheus::FILE, prometheus::TYPE, &rules)))
    };
    let onchange = {
        let is_only_chosen = is_only_chosen.clone();
        Callback::from(move |_: Event| is_only_chosen.set(!*is_only_chosen))
    };
    let choice = html! {
        <label class="field check" hidden={all == *settings}>
            <input type="checkbox" checked={*is_only_chosen} {onchange} />
            <span>{ words::ONLY_CHOSEN }</span>
        </label>
    };
    let text = html! { <pre tabindex="0" aria-label={prometheus::FILE}>{ rules }</pre> };
    panel("rules-file", words::EXPORT, vec![hint(words::EXPORT_HINT), choice, button(words::SAVE, on_save), text])
}

fn settings(session: &Session<AlarmConfig>) -> Html {
    let service = fields(session, "", &["objective", "run", "seed"]);
    let alarms = fields(session, "", &["hour", "six", "ticket", "least"]);
    html! {
        <div class="panels">
            { panel("alarms", words::ALARMS, vec![alarms]) }
            { panel("service", words::SERVICE, vec![service]) }
        </div>
    }
}
