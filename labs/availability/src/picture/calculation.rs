//! The working in the picture: the steps of the inner groups, and the system's formula with its reason.

use faultline_lab_kit::problem::equation::math;
use faultline_model::reliability::block_diagram::Block;
use faultline_model::statistics::probability::Probability;
use faultline_platform::format;
use faultline_ui::term::with_terms;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use crate::run::causes::{self, Cause};
use crate::run::working::{self, Dependence, WorkingStep, dependence, digits, steps};
use crate::settings::AvailabilityConfig;
use crate::strings;
use crate::view::context::EditorContext;

/// A formula with more characters gets the class `long`.
const SHORT_FORMULA_MAX: usize = 30;

pub struct Calculation<'a> {
    config: &'a AvailabilityConfig,
    /// The common causes that are drawn, and so are factors in the steps.
    causes: &'a [Cause],
    steps: Vec<WorkingStep>,
    /// Why the steps do not apply, if they do not.
    dependence: Option<Dependence>,
}

impl<'a> Calculation<'a> {
    pub fn new(config: &'a AvailabilityConfig, causes: &'a [Cause]) -> Calculation<'a> {
        if causes.is_empty() {
            Calculation { config, causes, steps: steps(config), dependence: dependence(config) }
        } else {
            Calculation { config, causes, steps: causes::steps(config, causes, digits(config)), dependence: None }
        }
    }

    /// Returns the steps of the groups inside the system, if they apply.
    pub fn inner_steps(&self) -> impl Iterator<Item = &WorkingStep> {
        self.steps.iter().filter(|step| self.dependence.is_none() && step.path.depth() > 0)
    }

    /// Renders the `listed` steps, and the formula with its result and its reason. A highlighted step replaces the
    /// formula and the reason. `downtime_so_far`, if given, replaces the formula and the result.
    pub fn view(
        &self,
        context: &EditorContext,
        system: Option<Probability>,
        downtime_so_far: Option<String>,
        listed: Vec<Html>,
    ) -> Html {
        let highlighted = context.highlights.current().and_then(|highlight| highlight.equation.as_ref());
        let formula = match (&downtime_so_far, highlighted) {
            (Some(_), _) => "Down so far: ".to_owned(),
            (None, Some(highlighted)) => highlighted.left_side(),
            (None, None) => format!("{} = ", self.formula()),
        };
        let result = match (downtime_so_far, highlighted) {
            (Some(downtime), _) => downtime,
            (None, Some(highlighted)) => highlighted.result.clone(),
            (None, None) => system.map_or_else(|| "?".to_owned(), digits(self.config)),
        };
        let reason = match highlighted {
            Some(highlighted) => math(&highlighted.title),
            None => with_terms(&self.reason(system)),
        };

        let is_long = formula.chars().count() > SHORT_FORMULA_MAX;
        let is_dependent = self.dependence.is_some() || !self.causes.is_empty();
        html! {
            <section class="calculation" aria-label="Working">
                <ul>{ for listed }</ul>
                <p class={classes!("formula", is_long.then_some("long"))}>
                    { math(&formula) }<b>{ dynamic_text(result) }</b>
                </p>
                <p class={classes!("reason", is_dependent.then_some("lit"))}>{ reason }</p>
            </section>
        }
    }

    /// Returns the system's formula, or only its symbol if no formula applies.
    fn formula(&self) -> &str {
        match self.steps.last() {
            Some(step) if self.dependence.is_none() => &step.formula,
            _ => strings::symbol(self.config),
        }
    }

    /// Explains the formula, or why there is none. `system` is `None` while the result is hidden.
    fn reason(&self, system: Option<Probability>) -> String {
        let config = self.config;
        match (&self.dependence, self.steps.last()) {
            (Some(dependence), Some(step)) => strings::dependence(dependence, config, system.map(|_| step.value)),
            (None, Some(_)) if !self.causes.is_empty() => cause_share(config, self.causes, system),
            _ => rule_text(config, config.diagram.root()),
        }
    }
}

/// Says how much of the downtime is due to the causes that are drawn. `system` is `None` while it is hidden.
fn cause_share(config: &AvailabilityConfig, causes: &[Cause], system: Option<Probability>) -> String {
    let root = config.diagram.root();
    let stages = if matches!(root, Block::Series(_)) { root.children() } else { std::slice::from_ref(root) };
    let stops_system = causes.iter().all(|cause| stages.contains(&cause.group));
    let active = Probability::series(causes.iter().map(|cause| cause.availability)).down;
    let share = match system {
        Some(system) if stops_system && system.down > 0.0 => {
            format!(", and about {}\u{a0}% of the system’s", format::fixed(100.0 * active / system.down, 0))
        }
        _ => String::new(),
    };
    format!("{}{share}.", strings::beta_share(config))
}

/// States the rule behind a block's formula.
fn rule_text(config: &AvailabilityConfig, block: &Block) -> String {
    if let Some([.., middle]) = block.as_bridge() {
        return format!("Weight two cases: {0} works, or {0} has failed.", strings::component_label(&middle));
    }
    match working::k_of_n(block) {
        (_, 1) => "There is only one component.".to_owned(),
        (_, n) if config.diagram.as_standby(block).is_some() => {
            format!("A spare cannot fail while it waits. The group fails only when all {n} units are broken.")
        }
        (1, _) if config.mission.is_some() => "Any one is enough, so their chances of failing multiply.".to_owned(),
        (k, n) if k == n && config.mission.is_some() => {
            "Every stage is needed, so their reliabilities multiply.".to_owned()
        }
        (1, _) => "Any one is enough, so their unavailabilities multiply.".to_owned(),
        (k, n) if k == n => "Every stage is needed, so their availabilities multiply.".to_owned(),
        (k, n) => format!("Add up the cases in which at least {k} of the {n} are up."),
    }
}
