//! The lab's stage at one moment: the picture, its caption and the year.

use std::rc::Rc;

use faultline_model::maths::outages::Simulation;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::diagram::SELECTED_BLOCK;
use super::scene::{Scene, asks_about_crash};
use super::year_playback::{down_at, downtime_until};
use super::year_strip::year_strip;
use crate::content::ViewOption;
use crate::lab_kit::frame::caption_of;
use crate::labs::availability::run::AvailabilityRun;
use crate::labs::availability::run::crashes::instance_ids;
use crate::labs::availability::strings;
use crate::labs::availability::view::context::EditorContext;
use crate::platform::browser;
use crate::ui::term::with_terms;

/// Everything that the stage is drawn from, apart from the time.
pub struct Sheet {
    pub context: EditorContext,
    pub run: Rc<AvailabilityRun>,
    pub scene: Scene,
    /// The reason why the last edit was refused.
    pub refusal: Option<String>,
    /// What the last edit did, for as long as its diagram and its selection stay.
    pub edit: Option<String>,
}

impl Sheet {
    /// Returns whether the year is what the open step shows, and so a part of its picture.
    pub fn draws_year(&self) -> bool {
        let mode = self.context.session.mode();
        mode.has_view(ViewOption::PlayYear) || mode.has_view(ViewOption::Nines)
    }

    /// Returns the year with the time in it, while it is being played.
    fn playing(&self, playing_at: Option<Tick>) -> Option<(&Simulation, Tick)> {
        self.run.first_year.as_ref().ok().zip(playing_at).filter(|_| !self.context.session.mode().is_asking())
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
        let system = run.system().filter(|_| !context.session.mode().is_asking() && playing.is_none());
        let so_far = playing.map(|(year, at)| strings::in_days(downtime_until(year, at)));
        let class = classes!("diagram-sheet", playing.map(|_| "playing"), context.is_medium.then_some("small"));
        html! {
            <div {class} data-setting="d down" onkeydown={deselect_on_escape(context)}>
                { scene.view(&self.drawn(playing_at), system, so_far) }
                <div>{ for self.draws_year().then(|| year_strip(context, run, playing_at)) }</div>
            </div>
        }
    }

    /// Renders the caption, and the button that restarts what has crashed.
    pub fn caption_view(&self, playing_at: Option<Tick>) -> Html {
        let context = &self.context;
        let is_playing = self.playing(playing_at).is_some();
        let on_restart = {
            let context = context.clone();
            Callback::from(move |_: MouseEvent| {
                context.change(false, |config| config.crashed.clear());
                // The pressed button is about to be hidden.
                browser::focus(SELECTED_BLOCK);
            })
        };
        let can_restart = !context.session.config.crashed.is_empty() && !context.session.mode().is_scripted();
        html! {
            <>
                { caption_of(with_terms(&self.caption(&self.drawn(playing_at), is_playing))) }
                <button type="button" hidden={!can_restart} onclick={on_restart}>{ strings::RESTART_ALL }</button>
            </>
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
        let config = &drawn.session.config;
        let mode = drawn.session.mode();
        let year: Option<&Simulation> =
            self.run.first_year.as_ref().ok().filter(|_| mode.has_view(ViewOption::PlayYear));
        let scripted = mode.shown().map(|shown| &shown.caption).filter(|text| !text.is_empty());
        let is_at_rest = config.crashed.is_empty() && !is_playing && drawn.highlights.current().is_none();
        let tells_edit = is_at_rest && self.refusal.is_none() && scripted.is_none() && !mode.is_asking();
        if let Some(edit) = self.edit.as_ref().filter(|_| tells_edit) {
            return edit.clone();
        }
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

/// Returns the key handler with which Escape ends the selection.
pub fn deselect_on_escape(context: &EditorContext) -> Callback<KeyboardEvent> {
    let on_select = context.selection.as_ref().map(|_| context.on_select.clone());
    Callback::from(move |event: KeyboardEvent| {
        if let Some(on_select) = on_select.as_ref().filter(|_| event.key() == "Escape") {
            event.stop_propagation();
            browser::focus(SELECTED_BLOCK);
            on_select.emit(None);
        }
    })
}
