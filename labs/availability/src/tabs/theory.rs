//! The availability lab's Theory tab: the system's nines, what to improve first, and where its number comes from.

use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::sections::theory::{Chapter, bar, chapters, figure_width};
use faultline_model::reliability::availability::evaluate;
use faultline_model::reliability::block_diagram::{Block, BlockPath, Diagram, Rating, Spec};
use faultline_model::statistics::probability::Probability;
use faultline_model::units::calendar::Calendar;
use faultline_model::units::tick::Period;
use faultline_platform::digits::decimal;
use faultline_platform::format::{self, join_words, pluralise};
use faultline_platform::query_values::parse_percent;
use faultline_ui::term::with_terms;
use faultline_ui::widgets::{dynamic_text, placeholder};
use yew::prelude::*;

use super::AvailabilityTabProps;
use super::nines_scale::nines_scale;
use crate::run::common_cause;
use crate::run::stages::{TOLERANCE, stage_blocks, stage_name};
use crate::run::working::{WorkingStep, dependence, k_of_n, steps};
use crate::settings::AvailabilityConfig;
use crate::strings::{self, figures};
use crate::view::builder::edits::Addition;

/// The number of improvements that are compared.
const N_IMPROVEMENTS: usize = 4;
/// The most components of one stage that the last figure draws.
const PARTS_MAX: usize = 4;

/// One of the blocks that the whole system needs.
struct SeriesStage<'a> {
    path: BlockPath,
    block: &'a Block,
    availability: Probability,
}

/// A change to one stage.
struct Improvement {
    name: String,
    config: AvailabilityConfig,
    availability: Probability,
}

impl Improvement {
    /// Evaluates `config` with another diagram. Returns `None` if that cannot be evaluated.
    fn new(name: String, config: &AvailabilityConfig, diagram: Diagram) -> Option<Improvement> {
        let mut config = AvailabilityConfig { trace: None, ..config.clone() };
        config.set_diagram(diagram);
        let availability = evaluate(&config.diagram, common_cause(&config)).ok()?.system;
        Some(Improvement { name, config, availability })
    }
}

/// Renders the chapters. They evaluate several diagrams, so a closed tab has none.
pub fn theory(AvailabilityTabProps { context, run, layout }: &AvailabilityTabProps) -> Html {
    let (Ok(exact), true) = (&run.exact, layout.is_open(Tab::Theory)) else { return placeholder() };
    let session = &context.session;
    let system = exact.system;
    let stages = stages(&session.config);
    let all = [
        nines(&session.config, system, context.is_narrow),
        weakest(session, system, &stages),
        formula(&session.config, system, &stages),
    ];
    chapters(all)
}

/// Returns a click handler that shows `config`. From a scripted scene, it opens Play.
fn opening(session: &Session<AvailabilityConfig>, config: AvailabilityConfig) -> Callback<MouseEvent> {
    let session = session.clone();
    Callback::from(move |_| {
        if session.mode().invites_edits() { session.edit(config.clone()) } else { session.play(config.clone()) }
    })
}

fn stages(config: &AvailabilityConfig) -> Vec<SeriesStage<'_>> {
    let diagram = &config.diagram;
    let stage = |(path, block): (BlockPath, _)| {
        let availability = evaluate(&diagram.sub_diagram(&path)?, common_cause(config)).ok()?.system;
        Some(SeriesStage { path, block, availability })
    };
    stage_blocks(diagram).into_iter().filter_map(stage).collect()
}

impl SeriesStage<'_> {
    fn name(&self) -> String {
        stage_name(self.block)
    }

    /// Returns the system with a spare in this stage, and with this stage's components down a tenth as long.
    fn improvements(&self, config: &AvailabilityConfig) -> Vec<Improvement> {
        [self.with_spare(config), self.with_another_nine(config)].into_iter().flatten().collect()
    }

    fn with_spare(&self, config: &AvailabilityConfig) -> Option<Improvement> {
        let edited = Addition::Beside(self.path.clone()).apply(&config.diagram).ok()?;
        let is_flat = self.block.children().iter().all(|member| matches!(member, Block::Component(_)));
        let spare = if is_flat || self.block.as_bridge().is_some() { self.name() } else { "branch".to_owned() };
        Improvement::new(format!("Add a spare {spare}"), config, edited.diagram)
    }

    fn with_another_nine(&self, config: &AvailabilityConfig) -> Option<Improvement> {
        let diagram = &config.diagram;
        let names = self.block.drawn_components();
        let upgraded = diagram.with_ratings(|name, _| {
            if !names.contains(name) {
                return None;
            }
            let spec = diagram.spec(name)?;
            let up = parse_percent(&one_nine_better(spec).percent()).ok()?;
            Some(Rating::Spec(Spec::Percent { up, mttr: spec.mttr() }))
        });

        let name = self.name();
        let title = match (self.block, diagram.spec(&names[0])) {
            (Block::Component(_), Some(spec)) => {
                format!("Make the {name} {}", format::probability(one_nine_better(spec)))
            }
            _ => format!("Add a nine to each part of the {name} stage"),
        };
        Improvement::new(title, config, upgraded.ok()?)
    }
}

/// Returns the availability of a component that is down a tenth as long.
fn one_nine_better(spec: &Spec) -> Probability {
    Probability::from_down(Probability::from_spec(spec).down / 10.0)
}

fn yearly(availability: Probability, calendar: Calendar) -> String {
    strings::in_one_unit(availability.downtime_in(Period::Year, calendar))
}

fn nines(config: &AvailabilityConfig, system: Probability, is_narrow: bool) -> Chapter {
    let percent = figures::percent(config, system);
    // The tolerance lets 99.9 % count as three nines, whatever the rounding.
    let whole = (system.nines() + 1e-7) as usize;
    let count = match whole {
        _ if system.nines() - whole as f64 > 0.9 => format!("just short of {}", pluralise(whole + 1, "nine")),
        0 => "less than one nine".to_owned(),
        _ => pluralise(whole, "full nine"),
    };
    let first = if system.down > 0.0 {
        format!(
            "Your system is up {percent} of the time: *{count}*. On average, it is down for *{}* a year.",
            yearly(system, config.calendar)
        )
    } else {
        "Your system is never down. No real system is: it would have infinitely many nines.".to_owned()
    };
    Chapter {
        part: "nines",
        title: "How many nines?",
        paragraphs: vec![first, "Each extra [nine](term:nines) cuts the downtime to a tenth.".to_owned()],
        figure: nines_scale(figure_width(is_narrow), system, &percent),
        note: dynamic_text("The scale shows each availability with its downtime a year."),
    }
}

fn weakest(session: &Session<AvailabilityConfig>, system: Probability, stages: &[SeriesStage]) -> Chapter {
    let calendar = session.config.calendar;
    let improvements = best_improvements(&session.config, system, stages);
    let best = improvements.first().map_or(0.0, |best| best.availability.down * (1.0 + TOLERANCE));
    let rows = improvements.into_iter().map(|improvement| {
        let is_best = improvement.availability.down <= best;
        improvement_row(session, improvement, system, is_best)
    });

    Chapter {
        part: "improve",
        title: "What to improve first",
        paragraphs: vec![
            "A system is never more available than its weakest stage, so start there.".to_owned(),
            name_weakest(stages, calendar),
        ],
        figure: html! {
            <ul class="bar-rows improvements">
                <li class="wrong">
                    <span>{ "Downtime a year now" }</span>{ " " }{ bar(system.down.ceil(), yearly(system, calendar)) }
                </li>
                { for rows }
            </ul>
        },
        note: dynamic_text("Each bar is the downtime that remains in a year."),
    }
}

/// Says which of the stages is the weakest.
fn name_weakest(stages: &[SeriesStage], calendar: Calendar) -> String {
    if stages.len() == 1 {
        return "Your system has only one stage.".to_owned();
    }
    let worst = stages.iter().map(|stage| stage.availability.down).fold(0.0, f64::max);
    if worst <= 0.0 {
        return "Here no stage is ever down.".to_owned();
    }

    let weak: Vec<&SeriesStage> =
        stages.iter().filter(|stage| stage.availability.down >= worst * (1.0 - TOLERANCE)).collect();
    if let [only] = weak[..] {
        let downtime = yearly(only.availability, calendar);
        return format!("Here that is the *{}* stage, which is down for {downtime} a year.", only.name());
    }
    format!(
        "Here the {} stages are equally weak. Improving one still leaves the downtime of the {}.",
        join_words(&weak.iter().map(|stage| stage.name()).collect::<Vec<_>>(), "and"),
        if weak.len() > 2 { "others" } else { "other" }
    )
}

/// Tries the improvements of the weakest stages, and returns those that help most, the best first.
fn best_improvements(config: &AvailabilityConfig, system: Probability, stages: &[SeriesStage]) -> Vec<Improvement> {
    let mut ranked: Vec<&SeriesStage> = stages.iter().collect();
    ranked.sort_by(|one, other| other.availability.down.total_cmp(&one.availability.down));

    let mut all: Vec<Improvement> =
        ranked.iter().take(N_IMPROVEMENTS).flat_map(|stage| stage.improvements(config)).collect();
    all.retain(|improvement| improvement.availability.down < system.down);
    all.sort_by(|one, other| one.availability.down.total_cmp(&other.availability.down));
    all.truncate(N_IMPROVEMENTS);
    all
}

fn improvement_row(
    session: &Session<AvailabilityConfig>,
    Improvement { name, config, availability }: Improvement,
    system: Probability,
    is_best: bool,
) -> Html {
    html! {
        <li class={classes!(is_best.then_some("own"))}>
            <span>{ dynamic_text(name.clone()) }</span>{ " " }
            { bar(availability.down / system.down, yearly(availability, session.config.calendar)) }
            <button type="button" aria-label={format!("Try it: {name}")} onclick={opening(session, config)}>
                { "Try it" }
            </button>
        </li>
    }
}

/// States the rule for the least simple kind of stage in the diagram.
fn within_stages(config: &AvailabilityConfig) -> &'static str {
    let blocks = config.diagram.blocks();
    if blocks.iter().any(|at| at.block.as_bridge().is_some()) {
        "A [bridge](term:bridge) is neither series nor parallel: weight the two cases of its middle component."
    } else if config.diagram.has_standby() {
        "A spare in [cold standby](term:cold-standby) cannot fail while it waits, so it beats a running one."
    } else if blocks.iter().map(|at| k_of_n(at.block)).any(|(k, n)| 1 < k && k < n) {
        "A stage that needs [k of n](term:k-of-n) parts adds up the cases in which enough of them are up."
    } else {
        "Spares within a stage are [in parallel](term:parallel): multiply their chances of being down."
    }
}

/// Explains the system's availability as the product of its stages, or why that product does not apply.
fn formula(config: &AvailabilityConfig, system: Probability, stages: &[SeriesStage]) -> Chapter {
    let steps = steps(config);
    let factors = stages.iter().enumerate().map(|(nth, stage)| stage_factor(config, stage, &steps, nth == 0));
    let between_stages = match stages.len() {
        1 => "",
        _ => "The stages are [in series](term:series): multiply their availabilities.",
    };

    let dependence = dependence(config);
    let result = figures::equals(config, system);
    let result = if dependence.is_some() { result.replace(['=', '≈'], "≠") } else { result };
    let by_formula = steps.last().map_or(system, |step| step.value);
    let note = match &dependence {
        Some(dependence) => strings::dependence(dependence, config, Some(by_formula)),
        None => {
            "Both rules assume independent failures. Spares that share a power supply can fail together.".to_owned()
        }
    };

    Chapter {
        part: "",
        title: "Where the number comes from",
        paragraphs: vec![within_stages(config).to_owned(), between_stages.to_owned()],
        figure: html! {
            <div class="factors">
                { for factors }
                <b class="own">{ dynamic_text(result) }</b>
            </div>
        },
        note: with_terms(&note),
    }
}

/// Renders a stage's parts, with its factor in the system's formula.
fn stage_factor(config: &AvailabilityConfig, stage: &SeriesStage, steps: &[WorkingStep], is_first: bool) -> Html {
    let parts = part_names(config, stage.block).into_iter().map(|part| html! { <i>{ dynamic_text(part) }</i> });
    let step = steps.iter().find(|step| step.path == stage.path);
    let factor = step.map_or_else(|| decimal(stage.availability), |step| format!("({})", step.formula));

    html! {
        <>
            <b hidden={is_first}>{ "×" }</b>
            <div><span>{ for parts }</span><b>{ dynamic_text(factor) }</b></div>
        </>
    }
}

/// Names the instances in a block. A bridge counts as one part.
fn part_names(config: &AvailabilityConfig, block: &Block) -> Vec<String> {
    let names = block.drawn_components();
    let instances = config.diagram.instances().into_iter().filter(|instance| names.contains(&instance.name));
    let mut parts: Vec<String> = instances.map(|instance| strings::instance_label(&instance.id)).collect();
    if block.as_bridge().is_some() {
        return vec![format!("bridge of {}", join_words(&parts, "and"))];
    }

    if parts.len() > PARTS_MAX {
        let n_more = parts.split_off(PARTS_MAX - 1).len();
        parts.push(format!("and {n_more} more"));
    }
    parts
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;

    #[test]
    fn a_spare_component_is_not_offered_in_the_place_of_several() {
        let names = |query| {
            let config: AvailabilityConfig = scene::parse(query);
            stages(&config)[0].improvements(&config).into_iter().map(|it| it.name).collect::<Vec<_>>()
        };
        assert_eq!(names("d=bridge (a 90% | b 90% | c 90% | d 90% | e 90%)")[0], "Add a spare bridge");
        assert_eq!(
            names("d=a 90% > b 90% | c 90% > d 90%"),
            ["Add a spare branch", "Add a nine to each part of the a stage"]
        );
    }

    #[test]
    fn each_stage_has_its_own_availability_and_two_improvements() {
        let config: AvailabilityConfig = scene::parse("d=web 99% > (db 90% | db_2 90%) > 2 of 3 app 99%");
        let describe = |stage: &SeriesStage| {
            let improved =
                stage.improvements(&config).into_iter().map(|it| format!("  {}: {}\n", it.name, it.config.diagram));
            format!("{} {}\n{}", stage.name(), decimal(stage.availability), improved.collect::<String>())
        };
        expect_test::expect![[r#"
            web 0.99
              Add a spare web: (web 99% | web_2 99%) > (db 90% | db_2 90%) > 2 of 3 app 99%
              Make the web 99.9 %: web 99.9% > (db 90% | db_2 90%) > 2 of 3 app 99%
            db 0.99
              Add a spare db: web 99% > (db 90% | db_2 90% | db_3 90%) > 2 of 3 app 99%
              Add a nine to each part of the db stage: web 99% > (db 99% | db_2 99%) > 2 of 3 app 99%
            app 0.999702
              Add a spare app: web 99% > (db 90% | db_2 90%) > 2 of 4 app 99%
              Add a nine to each part of the app stage: web 99% > (db 90% | db_2 90%) > 2 of 3 app 99.9%
        "#]]
        .assert_eq(&stages(&config).iter().map(describe).collect::<String>().replace('\u{a0}', " "));
    }
}
