//! The lab's stage at one moment: the picture, its caption and the year.

use std::rc::Rc;

use faultline_lab_kit::frame::caption_of;
use faultline_model::reliability::availability::Evaluation;
use faultline_model::reliability::block_diagram::{Block, Name};
use faultline_model::reliability::outages::Simulation;
use faultline_model::units::tick::Tick;
use faultline_platform::browser;
use faultline_platform::content::ViewOption;
use faultline_platform::digits::{in_hours, precise_percent};
use faultline_platform::format::fixed;
use faultline_ui::term::with_terms;
use faultline_ui::undo_step::UndoStep;
use yew::prelude::*;

use super::diagram::SELECTED_BLOCK;
use super::scene::{DiagramScene, asks_about_crash};
use super::year_playback::{down_at, downtime_until};
use super::year_strip::{year_strip, year_subject};
use crate::run::crashes::{instance_ids, survives};
use crate::run::{AvailabilityRun, MissionRun, reference_component};
use crate::settings::{AvailabilityConfig, Panel};
use crate::strings;
use crate::view::context::EditorContext;

/// Everything that the stage is drawn from, apart from the time.
pub struct Sheet {
    pub context: EditorContext,
    pub run: Rc<AvailabilityRun>,
    pub scene: DiagramScene,
    /// The reason why the last edit was refused.
    pub refusal: Option<String>,
    /// What the last edit did, for as long as its diagram and its selection stay.
    pub edit: Option<String>,
    /// Whether the student has just asked for the year.
    pub is_year_requested: bool,
    /// Whether the frame has room for the year below the picture.
    pub has_strip: bool,
}

impl Sheet {
    /// Returns whether the year is a part of the picture: the open step shows it, or the student has asked for it and
    /// it would otherwise be in a closed tab.
    pub fn draws_year(&self) -> bool {
        let mode = self.context.session.mode();
        let is_in_step = mode.has_view(ViewOption::PlayYear) || mode.has_view(ViewOption::Nines);
        is_in_step || (self.is_year_requested && !self.has_strip)
    }

    /// Returns the year with the time in it, while it is being played.
    fn playing(&self, playing_at: Option<Tick>) -> Option<(&Simulation, Tick)> {
        if self.context.session.mode().is_asking() {
            return None;
        }
        self.run.first_year.as_ref().ok().zip(playing_at)
    }

    /// Returns the context with the crashes of that time, or of the highlighted step of the working.
    fn drawn(&self, playing_at: Option<Tick>) -> EditorContext {
        let context = &self.context;
        let mut drawn = context.clone();
        if let Some((year, at)) = self.playing(playing_at) {
            drawn.session.config.crashed = down_at(year, at);
        }
        if let Some(highlight) = context.highlights.current().filter(|highlight| highlight.equation.is_some()) {
            let failed = highlight.given.iter().filter(|(_, works)| !works);
            drawn.session.config.crashed =
                failed.flat_map(|(name, _)| instance_ids(&context.session.config.diagram, name)).collect();
        }
        drawn
    }

    /// Renders the picture. `playing_at` is the time of year, while the year is being played.
    pub fn picture(&self, playing_at: Option<Tick>) -> Html {
        let Sheet { context, run, scene, .. } = self;
        let playing = self.playing(playing_at);
        // A question shows the change, and hides only its outcome.
        let shows_result = !context.session.mode().is_asking() && playing.is_none();
        let system = if shows_result { run.system() } else { None };

        let so_far = playing.map(|(year, at)| self.downtime_so_far(year, at));
        let class = classes!("diagram-sheet", playing.map(|_| "playing"), context.is_medium.then_some("small"));
        html! {
            <div {class} data-setting="d down" onkeydown={deselect_on_escape(context)}>
                { scene.view(&self.drawn(playing_at), system, so_far) }
                <div>{ for self.draws_year().then(|| year_strip(context, run, playing_at)) }</div>
            </div>
        }
    }

    /// Formats the downtime up to a time of year. The story counts days, but a student's system may lose only minutes.
    fn downtime_so_far(&self, year: &Simulation, at: Tick) -> String {
        let downtime = downtime_until(year, at);
        if self.is_year_requested { strings::in_one_unit(downtime) } else { in_days(downtime) }
    }

    /// Renders the strip that shows the year below the picture.
    pub fn strip(&self, playing_at: Option<Tick>) -> Html {
        year_strip(&self.context, &self.run, playing_at)
    }

    /// Renders the caption, and the button that restarts what has crashed.
    pub fn caption_view(&self, playing_at: Option<Tick>) -> Html {
        let context = &self.context;
        let is_playing = self.playing(playing_at).is_some();
        let on_restart = {
            let context = context.clone();
            Callback::from(move |_: MouseEvent| {
                context.change(UndoStep::New, |config| config.crashed.clear());
                // The pressed button is about to be hidden.
                browser::focus(SELECTED_BLOCK);
            })
        };
        let can_restart = !context.session.config.crashed.is_empty() && !context.session.mode().is_scripted();
        html! {
            <>
                { caption_of(with_terms(&self.caption(&self.drawn(playing_at), is_playing))) }
                <button type="button" hidden={!can_restart} onclick={on_restart}>{ "Restart all" }</button>
            </>
        }
    }

    /// Returns the caption for a step's assumption, an open panel or a mission. Crashes have a caption of their own.
    fn problem_caption(&self, drawn: &EditorContext) -> Option<String> {
        if let Some((name, works)) = drawn.highlights.current().and_then(|highlight| highlight.given.last()) {
            return Some(assumption_text(name, *works));
        }

        let config = &drawn.session.config;
        if self.run.system().is_none() || !config.crashed.is_empty() || drawn.session.mode().is_asking() {
            return None;
        }
        if let Some(panel) = drawn.panel() {
            return Some(panel_caption(panel).to_owned());
        }

        let mission = self.run.mission.as_ref()?;
        Some(mission_caption(config, mission, drawn.selected().map(|(_, block)| block)))
    }

    /// Returns the caption for a year that the student has asked for. After it, their own crashes are drawn again.
    fn requested_year_caption(&self, is_playing: bool) -> Option<String> {
        if !self.is_year_requested {
            return None;
        }
        if is_playing {
            return Some("A year passes. It pauses only at its worst failures.".to_owned());
        }

        let year = self.run.first_year.as_ref().ok()?;
        let summary = year_summary(year, year_subject(&self.context));
        self.context.session.config.crashed.is_empty().then_some(summary)
    }

    /// Returns the caption for the most pressing thing there is to say.
    fn caption(&self, drawn: &EditorContext, is_playing: bool) -> String {
        if let Some(reason) = &self.refusal {
            return strings::refusal(reason);
        }

        if let Some(text) = self.requested_year_caption(is_playing) {
            return text;
        }

        let mode = drawn.session.mode();
        let scripted = mode.shown().map(|shown| &shown.caption).filter(|text| !text.is_empty());
        let is_at_rest = drawn.session.config.crashed.is_empty() && !is_playing && drawn.highlights.current().is_none();
        let tells_edit = is_at_rest && scripted.is_none() && !mode.is_asking();
        if tells_edit && let Some(edit) = &self.edit {
            return edit.clone();
        }
        if let Some(text) = self.problem_caption(drawn) {
            return text;
        }

        match (&self.run.exact, scripted) {
            (Err(error), _) => strings::refusal(&error.to_string()),
            (Ok(_), Some(text)) => text.clone(),
            (Ok(exact), None) => self.state_caption(drawn, exact, is_playing),
        }
    }

    /// Describes the crashes, the year or the result, as far as the mode allows.
    fn state_caption(&self, drawn: &EditorContext, exact: &Evaluation, is_playing: bool) -> String {
        let config = &drawn.session.config;
        let mode = drawn.session.mode();
        if asks_about_crash(&drawn.session) {
            return strings::crashes_so_far(config);
        }

        if mode.has_view(ViewOption::PlayYear)
            && let Ok(year) = &self.run.first_year
        {
            if mode.is_asking() {
                return "Paused on 1 January, until you answer.".to_owned();
            }
            if !is_playing {
                return year_summary(year, year_subject(drawn));
            }
        }

        // The story names the ideas itself, each in its own step.
        if is_playing || mode.is_story() && mode.is_scripted() {
            return shop_state(config);
        }
        strings::caption(config, (!mode.is_asking()).then_some(exact), drawn.selected().map(|(_, block)| block))
    }
}

/// Formats a duration in days, with one decimal place.
fn in_days(span: Tick) -> String {
    format!("{}\u{a0}days", fixed(span.0 as f64 / Tick::DAY.0 as f64, 1))
}

/// Explains the assumption of a step of the working.
fn assumption_text(name: &Name, works: bool) -> String {
    if works {
        format!("Suppose that {} works. You can then treat it as a plain wire.", strings::component_label(name))
    } else {
        format!("Suppose that {} has failed. You can then leave it out of the diagram.", strings::component_label(name))
    }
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
    let is_ahead = mission.reliability.down < one.reliability(mission.hours).down;
    match mission.model.crossover(one) {
        _ if !config.depends_on_time() => format!(
            "The system works with a probability of {}. For R(t), press a component and give it an MTTF under “…”.",
            precise_percent(mission.reliability)
        ),
        Some(at) if mission.hours < at && is_ahead => {
            format!("The system beats one “{name}” on this mission, but not on a mission longer than {}.", in_hours(at))
        }
        Some(at) if mission.hours >= at && !is_ahead => {
            format!("After {}, one “{name}” alone is more reliable than the whole system.", in_hours(at))
        }
        _ => format!(
            "Nothing is repaired. The system survives {} with a probability of {}.",
            in_hours(mission.hours),
            precise_percent(mission.reliability)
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

/// Returns the key handler with which Escape ends the selection.
pub fn deselect_on_escape(context: &EditorContext) -> Callback<KeyboardEvent> {
    let on_select = context.selection.as_ref().map(|_| context.on_select.clone());
    Callback::from(move |event: KeyboardEvent| {
        if let Some(on_select) = &on_select
            && event.key() == "Escape"
        {
            event.stop_propagation();
            browser::focus(SELECTED_BLOCK);
            on_select.emit(None);
        }
    })
}
