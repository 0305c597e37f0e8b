//! The board beside the picture: Play's one sentence, and the result with what the last change did to it.

use faultline_model::statistics::probability::Probability;
use faultline_platform::format::{join_words, with_percent_sign};
use faultline_ui::term::with_emphasis;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::stage::Stage;
use crate::run::gain::{Gain, Standing};
use crate::run::stages::Stages;
use crate::settings::AvailabilityConfig;
use crate::strings::{self, figures};

/// A smaller unavailability is shown as its number of nines, because nobody could count them.
const COUNTED_MIN: f64 = 1e-10;
/// A longer percentage is set in smaller type, and one that is longer still needs the room of the old figures.
const SHORT_MAX: usize = 9;
const LONG_MAX: usize = 11;

/// Renders the availability, the downtime and the number of machines. `now` is `None` while they are hidden.
pub fn result_figures(config: &AvailabilityConfig, now: Option<Standing>, before: Option<Standing>) -> Html {
    let or_unknown = |format: &dyn Fn(Standing) -> String| now.map_or_else(|| "?".to_owned(), format);
    let percent = or_unknown(&|now| headline(config, now.system));
    let downtime = or_unknown(&|now| figures::downtime(config, now.system));
    let n_machines = config.diagram.instances().len().to_string();

    let gain = before.zip(now).map(|(before, after)| Gain { before, after });
    let old_downtime =
        gain.filter(|gain| gain.saved() != 0.0).map(|gain| figures::downtime(config, gain.before.system));
    let old_machines = gain.map(|gain| gain.before.n_machines.to_string());
    let length = percent.chars().count();
    let size = classes!((length > SHORT_MAX).then_some("long"), (length > LONG_MAX).then_some("longest"));

    html! {
        <section class="results result-figures" aria-label={strings::RESULT}>
            <p class="hidden-name">{ for now.map(|now| dynamic_text(result_sentence(config, now.system))) }</p>
            <dl aria-hidden="true">
                <div class={classes!("main", size)}>
                    <dt>{ "Availability" }</dt><dd>{ dynamic_text(percent) }</dd>
                </div>
                <div class="time">
                    <dt>{ dynamic_text(format!("Downtime {}", figures::period(config))) }</dt>
                    { old_and_new(old_downtime, downtime, gain.map_or("", Gain::class)) }
                </div>
                <div class="price"><dt>{ "Machines" }</dt>{ old_and_new(old_machines, n_machines, "") }</div>
            </dl>
        </section>
    }
}

fn headline(config: &AvailabilityConfig, system: Probability) -> String {
    if system.down > 0.0 && system.down < COUNTED_MIN {
        return format!("{} nines", (system.nines() + 1e-9).floor());
    }
    figures::percent(config, system)
}

fn old_and_new(old: Option<String>, new: String, class: &'static str) -> Html {
    let old = old.filter(|old| *old != new);
    let class = old.as_ref().map(|_| class);
    html! { <dd><span class="was">{ for old.map(|old| dynamic_text(old + " → ")) }</span><b {class}>{ dynamic_text(new) }</b></dd> }
}

/// States the result for a screen reader.
fn result_sentence(config: &AvailabilityConfig, system: Probability) -> String {
    let verdict = config.target.map(|target| {
        let verdict = if strings::is_met(system, config) { "met" } else { "missed" };
        format!(" The target of {} is {verdict}.", with_percent_sign(target))
    });
    format!(
        "Availability is {}. Downtime is {} {}.{}",
        headline(config, system),
        figures::downtime(config, system),
        figures::period(config),
        verdict.unwrap_or_default()
    )
}

/// Renders what to notice or to try next. It fits one line on a phone.
pub fn lead(stage: &Stage) -> Option<Html> {
    let sentence = lead_sentence(stage, stage.stages.as_ref()?, stage.standing?);
    Some(html! { <p class="say lead-line">{ with_emphasis(&sentence) }</p> })
}

fn lead_sentence(stage: &Stage, stages: &Stages, now: Standing) -> String {
    let config = &stage.config;
    let is_met = config.target.is_some() && strings::is_met(now.system, config);
    let has_group = stage.run.exact.as_ref().is_ok_and(|exact| !exact.groups.is_empty());
    let can_correlate = has_group && config.beta.digits() == 0 && config.excludes_beta().is_none();
    let common: f64 = stages.all.iter().map(|stage| stage.common).sum();

    let last = stage.trail.earlier.first().map(|before| Gain { before: *before, after: now });
    let was_wasted =
        last.is_some_and(|it| it.after.n_machines > it.before.n_machines && it.saved() > 0.0 && it.is_slight());
    let names: Vec<String> = stages.weakest().iter().map(|stage| format!("*{}*", stage.name)).collect();
    let weakest = match &names[..] {
        [] => None,
        [only] => Some(format!("{only} is the weakest stage")),
        [_, _] => Some(format!("{} are weakest", join_words(&names, "and"))),
        _ => Some(format!("{} stages are equally weak", names.len())),
    };

    match (weakest, config.target) {
        _ if !config.crashed.is_empty() && stage.trail.changed_from.is_none() => {
            "A crash does not change the average.".to_owned()
        }
        _ if is_met && can_correlate => "Target met, but what if replicas fail together?".to_owned(),
        _ if is_met => "Target met. Press the ruler to set another.".to_owned(),
        _ if common > now.system.down / 2.0 => "More replicas cannot fix a common cause.".to_owned(),
        (Some(weakest), _) if was_wasted => format!("Little gain: {weakest}."),
        (Some(weakest), _) if last.is_some() || has_group => format!("Now {weakest}."),
        (_, Some(target)) => format!("Press a + to add a machine, and reach {}.", with_percent_sign(target)),
        (_, None) => "Press a + to add a machine to the system.".to_owned(),
    }
}
