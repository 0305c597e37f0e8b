//! The sentence under the picture: the most pressing thing that there is to say.

use faultline_lab_kit::frame::caption_of;
use faultline_lab_kit::problem::equation::math;
use faultline_model::reliability::block_diagram::{Block, Name};
use faultline_model::reliability::outages::Simulation;
use faultline_model::units::tick::Tick;
use faultline_platform::browser;
use faultline_platform::content::ViewOption;
use faultline_platform::digits::in_hours;
use faultline_ui::term::{with_emphasis, with_terms};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::builder::editor::Remark;
use super::change::{new_measure, what_changed, what_is_added};
use super::stage::Stage;
use crate::picture::year_strip::year_subject;
use crate::run::causes::causes;
use crate::run::crashes::{instance_ids, single_points_of_failure, survives};
use crate::run::gain::Gain;
use crate::run::stages::stage_blocks;
use crate::run::working::{dependence, k_of_n, steps};
use crate::run::{MissionRun, reference_component};
use crate::settings::{AvailabilityConfig, Panel};
use crate::strings::{self, figures};

impl Stage {
    /// Renders the caption, and the button that restarts what has crashed.
    pub fn caption_view(&self, playing_at: Option<Tick>) -> Html {
        let context = self.context.clone();
        let can_restart = !self.config.crashed.is_empty() && !context.session.mode().is_scripted();
        let on_restart = Callback::from(move |_: MouseEvent| {
            context.change(UndoStep::New, |config| config.crashed.clear());
            // The pressed button is about to be hidden.
            browser::focus(".builder .part");
        });

        html! {
            <>
                { caption_of(self.caption(playing_at)) }
                <button type="button" hidden={!can_restart} onclick={on_restart}>{ "Restart all" }</button>
            </>
        }
    }

    fn caption(&self, playing_at: Option<Tick>) -> Html {
        let is_playing = self.playing(playing_at).is_some();
        let drawn = self.drawn(playing_at);
        if let Some(Remark::Refused(reason)) = self.context.editor.remark() {
            return with_terms(&strings::refusal(reason));
        }

        self.preview_caption()
            .or_else(|| self.requested_year_caption(is_playing).map(|text| with_terms(&text)))
            .or_else(|| self.highlight_caption())
            .or_else(|| self.change_caption())
            .unwrap_or_else(|| with_terms(&self.state_caption(&drawn, is_playing)))
    }

    /// Renders a sentence that ends with a gain and its price.
    fn with_gain(&self, what: &str, gain: Gain) -> Html {
        let period =
            if self.config.mission.is_some() { String::new() } else { format!(" {}", figures::period(&self.config)) };
        html! {
            <>
                { with_emphasis(&format!("{what}: ")) }
                <b class={gain.class()}>{ dynamic_text(gain.words(&self.config)) }</b>
                { dynamic_text(format!("{period}{}.", gain.price())) }
            </>
        }
    }

    fn preview_caption(&self) -> Option<Html> {
        let preview = self.preview()?;
        let what = format!("Press to add {}", what_is_added(&self.config.diagram, &preview.scene.diagram));
        Some(self.with_gain(&what, Gain { before: self.standing?, after: preview.standing }))
    }

    fn change_caption(&self) -> Option<Html> {
        let (before, standing) = self.trail.changed_from.as_ref().filter(|_| !self.is_authored)?;
        let after = self.standing?;
        if !before.has_measure_of(&self.config) {
            return Some(with_terms(&new_measure(&self.config, after.system)));
        }

        // A mission's sliders move its curves, which have a caption of their own.
        let is_told = self.config.mission.is_none() || before.diagram.root() != self.config.diagram.root();
        is_told.then(|| self.with_gain(&what_changed(before, &self.config), Gain { before: *standing, after }))
    }

    /// Returns the highlighted step of the working, with its assumption.
    fn highlight_caption(&self) -> Option<Html> {
        let highlight = self.context.highlights.current()?;
        let assumption = highlight.given.last().map(|(name, works)| assumption_text(name, *works));
        let equation = highlight.equation.as_ref()?;
        let line = format!("{} {}", assumption.unwrap_or_else(|| format!("{}:", equation.title)), equation.left_side());
        Some(html! { <>{ math(&line) }<b>{ dynamic_text(equation.result.clone()) }</b></> })
    }

    /// Returns the caption for a year that the student has asked for. After it, their own crashes are drawn again.
    fn requested_year_caption(&self, is_playing: bool) -> Option<String> {
        if !self.is_year_requested {
            return None;
        }
        if is_playing {
            return Some("A simulated year goes by. It slows down only at its worst failures.".to_owned());
        }

        let year = self.run.first_year.as_ref().ok()?;
        self.config.crashed.is_empty().then(|| year_summary(year, year_subject(&self.context)))
    }

    /// Describes the crashes, the year or the diagram, as far as the mode allows.
    fn state_caption(&self, drawn: &AvailabilityConfig, is_playing: bool) -> String {
        let mode = self.context.session.mode();
        if let Err(error) = &self.run.exact {
            return strings::refusal(&error.to_string());
        }
        if let Some(text) = mode.shown().map(|shown| &shown.caption).filter(|text| !text.is_empty()) {
            return text.clone();
        }
        if self.asks_about_crash() {
            return strings::crashes_so_far(drawn);
        }

        match &self.run.first_year {
            Ok(_) if mode.has_view(ViewOption::PlayYear) && mode.is_asking() => {
                "Paused on 1 January, until you answer.".to_owned()
            }
            Ok(year) if mode.has_view(ViewOption::PlayYear) && !is_playing => {
                year_summary(year, year_subject(&self.context))
            }
            // The story names the ideas itself, each in its own step.
            _ if is_playing || (mode.is_story() && mode.is_scripted()) => shop_state(drawn),
            _ if !drawn.crashed.is_empty() => crash_caption(drawn),
            _ if mode.is_asking() => "Make your prediction to see the result.".to_owned(),
            _ => self.resting_caption(),
        }
    }

    fn resting_caption(&self) -> String {
        let (config, selected) = (&self.config, self.context.selected());
        if let Some(panel) = self.context.panel() {
            return panel_caption(panel).to_owned();
        }
        if let Some(mission) = &self.run.mission {
            return mission_caption(config, mission, selected);
        }
        if let Some(standing) = self.standing.filter(|_| self.is_authored) {
            return format!("The system is up {} of the time.", figures::percent(config, standing.system));
        }
        if let Some(block) = selected {
            return about_selection(config, block);
        }

        match dependence(config) {
            Some(_) if !causes(config).is_empty() => format!("{}.", strings::beta_share(config)),
            Some(dependence) => strings::dependence(&dependence, config, steps(config).last().map(|step| step.value)),
            None => rule_text(config, config.diagram.root()),
        }
    }
}

fn assumption_text(name: &Name, works: bool) -> String {
    let name = strings::component_label(name);
    if works { format!("If {name} works, it is a plain wire:") } else { format!("If {name} has failed, leave it out:") }
}

/// Says how an open panel works together with the picture.
fn panel_caption(panel: Panel) -> &'static str {
    match panel {
        Panel::Replicas => "Press a component to count its replicas.",
        Panel::Mttf | Panel::Time | Panel::Fleet => "The working is about the diagram as it is drawn.",
        Panel::Working | Panel::Downtime => "Point at a step, or press it, to see its part of the diagram.",
        Panel::Cuts => "Press a component to crash it. The system is down once a whole [cut set](term:cut-set) is.",
        Panel::Solve => "Press a component to solve for it.",
    }
}

/// Returns the caption of a mission, which compares the system with one component where their curves cross.
fn mission_caption(config: &AvailabilityConfig, mission: &MissionRun, selected: Option<&Block>) -> String {
    let name = reference_component(config, selected);
    let one = config.life(&name);
    let name = strings::component_label(&name);
    let reliability = figures::percent(config, mission.reliability);
    let is_ahead = mission.reliability.down < one.reliability(mission.hours).down;

    match mission.model.crossover(one) {
        _ if !config.depends_on_time() => format!(
            "The system works with a probability of {reliability}. For R(t), press a component and give it an MTTF under “More”."
        ),
        Some(at) if mission.hours < at && is_ahead => {
            format!("The system beats one “{name}” on this mission, but not on a mission longer than {}.", in_hours(at))
        }
        Some(at) if mission.hours >= at && !is_ahead => {
            format!("After {}, one “{name}” alone is more reliable than the whole system.", in_hours(at))
        }
        _ => format!(
            "Nothing is repaired. The system survives {} with a probability of {reliability}.",
            in_hours(mission.hours)
        ),
    }
}

/// Sums up a simulated year. `subject` names the whole system.
fn year_summary(year: &Simulation, subject: &str) -> String {
    let n_failures: u64 = year.instances.iter().map(|instance| instance.n_outages).sum();
    let outcome = match year.system.down_total {
        Tick::ZERO => "never down".to_owned(),
        downtime => format!("down for {}", strings::in_one_unit(downtime)),
    };
    let failed =
        if n_failures == 1 { "one part failed".to_owned() } else { format!("parts failed {n_failures} times") };
    format!("In this year, {failed}, and {subject} was {outcome}.")
}

/// Says whether Ana's order goes through, in words that name none of the ideas that the story has yet to teach.
fn shop_state(config: &AvailabilityConfig) -> String {
    let down = strings::crashed_names(config);
    match (config.crashed.len(), survives(&config.diagram, &config.crashed)) {
        (0, _) => "Every part is running, so Ana’s order goes through.".to_owned(),
        (1, true) => format!("{down} is down, but Ana’s order takes another path."),
        (1, false) => format!("{down} is down, so the shop is down."),
        (_, true) => format!("{down} are down, but Ana’s order takes another path."),
        (_, false) => format!("{down} are down, so the shop is down."),
    }
}

/// Says what has crashed, and whether the system survives.
fn crash_caption(config: &AvailabilityConfig) -> String {
    let subject = match &config.crashed[..] {
        [only] => format!("“{}” has", strings::instance_label(only)),
        all => format!("{} components have", all.len()),
    };
    if !survives(&config.diagram, &config.crashed) {
        return format!("{subject} crashed, and no spare can take over. Ana sees an [outage](term:downtime).");
    }

    let standby = config.crashed.last().and_then(|last| standby_state(config, last));
    let why = standby.as_deref().unwrap_or(", but [redundancy](term:redundancy) keeps the system up");
    format!("{subject} crashed{why}.")
}

/// Continues a sentence about a crash with the unit that runs, if the crashed one is in a standby group that has any.
fn standby_state(config: &AvailabilityConfig, crashed: &str) -> Option<String> {
    let name = config.diagram.instances().into_iter().find(|instance| instance.id == crashed)?.name;
    let units = config.diagram.standby_units(&name).map(|_| instance_ids(&config.diagram, &name))?;
    let running = units.iter().position(|id| !config.crashed.contains(id))?;
    Some(match (running, strings::instance_label(&units[running])) {
        (0, label) => format!(", but the active unit, “{label}”, carries on"),
        (_, label) => format!(", so “{label}” leaves [cold standby](term:cold-standby) and starts to age"),
    })
}

/// Names the idea that a selected block shows.
fn about_selection(config: &AvailabilityConfig, block: &Block) -> String {
    let diagram = &config.diagram;
    let sentence = match block {
        Block::Component(name) if single_points_of_failure(diagram).contains(name) => {
            "This component is a [single point of failure](term:single-point-of-failure)."
        }
        Block::Component(_) => "This component has [redundancy](term:redundancy).",
        Block::Series(_) => "These blocks are [in series](term:series).",
        Block::Parallel(_) => "These blocks are [in parallel](term:parallel).",
        group if group.as_bridge().is_some() => "These blocks form a [bridge](term:bridge).",
        group if diagram.as_standby(group).is_some() => "These units are in [cold standby](term:cold-standby).",
        group => return format!("This group needs [{}](term:k-of-n) to be up.", strings::arrangement(config, group)),
    };
    sentence.to_owned()
}

/// States the rule behind the system's formula.
fn rule_text(config: &AvailabilityConfig, root: &Block) -> String {
    if let Some([.., middle]) = root.as_bridge() {
        let middle = strings::component_label(&middle);
        return format!("In a [bridge](term:bridge), weight two cases: {middle} works, or {middle} has failed.");
    }
    match k_of_n(root) {
        _ if stage_blocks(&config.diagram).len() > 1 => {
            "The stages are [in series](term:series): all are needed, so their availabilities multiply.".to_owned()
        }
        (_, 1) => "With one component, the system is exactly as available as that component.".to_owned(),
        (_, n) if config.diagram.as_standby(root).is_some() => {
            format!(
                "A [cold spare](term:cold-standby) cannot fail while it waits. The group fails only when all {n} units are broken."
            )
        }
        (1, _) => "[In parallel](term:parallel), any one is enough, so the unavailabilities multiply.".to_owned(),
        (k, n) if k == n => "All of them are needed, so their availabilities multiply.".to_owned(),
        (k, n) => format!("Add up the cases in which at least [{k} of the {n}](term:k-of-n) are up."),
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;

    #[test]
    fn a_spare_takes_over_only_from_a_unit_that_was_running() {
        let caption = |down: &str| crash_caption(&scene::parse(&format!("d=standby 3 u mttf 9h&down={down}")));
        assert!(caption("u#2,u#3").ends_with("the active unit, “u #1”, carries on."));
        assert!(caption("u#1,u#3").contains("“u #2” leaves"));
    }
}
