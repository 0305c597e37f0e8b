//! The lab's stage at one moment: the picture, its caption and the year.

use std::rc::Rc;

use faultline_model::maths::outages::Simulation;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::context::EditorContext;
use super::crashes::instance_ids;
use super::diagram::SELECTED_BLOCK;
use super::run::AvailabilityRun;
use super::scene::{Scene, asks_about_crash};
use super::strings;
use super::year_playback::{PLAYS_YEAR, down_at, downtime_until};
use super::year_strip::year_strip;
use crate::platform::browser;
use crate::ui::term::with_terms;

/// Everything that the stage is drawn from, apart from the time.
pub struct Sheet {
    pub context: EditorContext,
    pub run: Rc<AvailabilityRun>,
    pub scene: Scene,
    pub toolbar: Html,
    /// The fields behind the toolbar's "…".
    pub fields: Html,
    /// The bar above the picture, in Play mode.
    pub bar: Option<Html>,
    /// The reliability over time, on a mission.
    pub curve: Option<Html>,
    /// The reason why the last edit was refused.
    pub refusal: Option<String>,
}

impl Sheet {
    /// Renders the stage. `playing_at` is the time of year, while the year is being played.
    pub fn view(&self, playing_at: Option<Tick>) -> Html {
        let Sheet { context, run, scene, .. } = self;
        let is_asking = context.session.mode().is_asking();
        let playing = run.first_year.as_ref().ok().zip(playing_at).filter(|_| !is_asking);
        let mut drawn = context.clone();
        if let Some((year, at)) = playing {
            drawn.session.config.crashed = down_at(year, at);
        }
        if let Some(highlight) = context.highlights.current().filter(|highlight| highlight.equation.is_some()) {
            let failed = highlight.given.iter().filter(|(_, works)| !works);
            drawn.session.config.crashed =
                failed.flat_map(|(name, _)| instance_ids(&context.session.config.diagram, name)).collect();
        }
        // A question shows the change, and hides only its outcome.
        let system = run.system().filter(|_| !is_asking && playing.is_none());
        let so_far = playing.map(|(year, at)| strings::in_days(downtime_until(year, at)));
        let on_restart = {
            let context = context.clone();
            Callback::from(move |_: MouseEvent| {
                context.change(false, |config| config.crashed.clear());
                // The pressed button is about to be hidden.
                browser::focus(SELECTED_BLOCK);
            })
        };
        let on_select = context.selection.as_ref().map(|_| context.on_select.clone());
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if let Some(on_select) = on_select.as_ref().filter(|_| event.key() == "Escape") {
                browser::focus(SELECTED_BLOCK);
                on_select.emit(None);
            }
        });
        let can_restart = !context.session.config.crashed.is_empty() && !context.session.mode().is_scripted();
        html! {
            <div class={classes!("diagram-sheet", playing.map(|_| "playing"))} data-setting="d down" {onkeydown}>
                <div class="play-bar" hidden={self.bar.is_none()}>{ self.bar.clone().unwrap_or_default() }</div>
                { scene.view(&drawn, system, so_far, self.toolbar.clone()) }
                { self.fields.clone() }
                <div class="caption">
                    // A screen reader could not keep up with the year.
                    <p role="status" aria-live={if playing.is_some() { "off" } else { "polite" }}>
                        { with_terms(&self.caption(&drawn, playing.is_some())) }
                    </p>
                    <button type="button" hidden={!can_restart} onclick={on_restart}>{ strings::RESTART_ALL }</button>
                </div>
                { self.curve.clone().unwrap_or_else(|| year_strip(context, run, playing_at)) }
            </div>
        }
    }

    /// Returns the caption for a step's assumption, an open panel or a mission. Crashes have a caption of their own.
    fn problem_caption(&self, drawn: &EditorContext) -> Option<String> {
        if let Some((name, works)) = drawn.highlights.current().and_then(|highlight| highlight.given.last()) {
            return Some(strings::assumption(name, *works));
        }
        let config = &drawn.session.config;
        self.run.system().filter(|_| config.crashed.is_empty() && !drawn.session.mode().is_asking())?;
        match (drawn.panel(), &self.run.mission) {
            (Some(panel), _) => Some(strings::panel_caption(panel).to_owned()),
            (_, mission) => Some(strings::mission_caption(config, mission.as_ref()?, drawn.selected().map(|it| it.1))),
        }
    }

    fn caption(&self, drawn: &EditorContext, is_playing: bool) -> String {
        let (config, mode) = (&drawn.session.config, drawn.session.mode());
        let year: Option<&Simulation> = self.run.first_year.as_ref().ok().filter(|_| mode.has_view(PLAYS_YEAR));
        let scripted = mode.shown().map(|shown| &shown.caption).filter(|text| !text.is_empty());
        if let (None, Some(text)) = (&self.refusal, self.problem_caption(drawn)) {
            return text;
        }
        match (&self.refusal, &self.run.exact, scripted, year) {
            (Some(reason), ..) => strings::refusal(reason),
            (_, Err(error), ..) => strings::refusal(&error.to_string()),
            (_, _, Some(text), _) => text.clone(),
            _ if asks_about_crash(&drawn.session) => strings::crashes_so_far(config),
            (.., Some(_)) if mode.is_asking() => strings::YEAR_PAUSED.to_owned(),
            (.., Some(year)) if !is_playing => strings::year_summary(year),
            // The story names the ideas itself, each in its own step.
            _ if is_playing || mode.is_story() && mode.is_scripted() => strings::shop_state(config),
            (_, Ok(exact), ..) => {
                strings::caption(config, (!mode.is_asking()).then_some(exact), drawn.selected().map(|(_, block)| block))
            }
        }
    }
}
