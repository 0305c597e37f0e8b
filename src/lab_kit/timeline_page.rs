//! Page host for labs that play back a run without a cluster view: the visualisation, its timeline, and a few settings
//! in the sidebar.

use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::controls::session_tools;
use super::layout::{Frame, Page, use_frame};
use super::service_inputs::chosen;
use super::session::Session;
use super::setting::{Config, Place};
use super::story::{use_played, use_story};
use super::tabs::Panels;
use crate::ui::lazy::View;
use crate::ui::memo::Still;
use crate::ui::widgets::panel;
use crate::viz::playback::controls::timeline;
use crate::viz::playback::trace_index::Film;
use crate::viz::playback::{Playhead, use_playhead};

const STAGE: &str = "The run";
const KEYS: &str = "The run. Space plays and pauses, the arrow keys go on and back.";
const RESET: &str = "Start over";
/// Label of the sidebar and of the settings tab.
pub const SETTINGS: &str = "Settings";
pub const RESULTS: &str = "Results";
pub const LOG: &str = "Log";

/// How many events are listed: some things happen again and again for as long as the run goes on.
const EVENTS_MAX: usize = 100;

/// A lab's static description of its page.
pub struct Plan<C: 'static> {
    /// Names the lab for the style sheets.
    pub class: &'static str,
    /// The playhead's initial position.
    pub at: Place<C, Tick>,
    /// The keys of the settings in the sidebar.
    pub chosen: &'static [&'static str],
    /// The tab that opens when the story ends.
    pub on_end: &'static str,
}

/// The page host's state.
#[derive(Clone)]
pub struct FilmStage {
    pub frame: Frame,
    pub playhead: Playhead,
    film: Rc<Film>,
    story: Html,
    /// Identifies the settings and the run, so that views which depend on nothing else skip re-rendering during
    /// playback.
    stamp: Rc<str>,
    /// Makes the query of a link to this moment of the run.
    link: Rc<dyn Fn() -> String>,
}

/// The rendered parts of a run.
pub struct FilmParts {
    pub picture: Html,
    /// A progress bar, for slow runs.
    pub work: Html,
    /// Whether it is the run of the present settings.
    pub is_settled: bool,
    /// The run's guarantees, hidden until `is_checked`.
    pub promises: Html,
    pub is_judged: bool,
    pub drawers: Html,
}

/// The stage of the lab on this page.
#[hook]
pub fn use_stage<C: Config>(session: &Session<C>, film: &Rc<Film>, plan: &'static Plan<C>) -> FilmStage {
    let on_rest = {
        let session = session.clone();
        Callback::from(move |at: Tick| session.note(move |config| (plan.at.set)(config, at)))
    };
    let playhead = use_playhead(std::slice::from_ref(film), (plan.at.get)(&session.config), &on_rest);
    let (story, frame) = (use_story(session), use_frame(C::LAB).playing(playhead.on_run()));
    let playhead = use_played(&story, session, playhead);
    let link = {
        let (mut config, film) = (session.config.clone(), film.clone());
        (plan.at.set)(&mut config, playhead.at);
        Rc::new(move || config.to_signed_query(&film.recording().fingerprint()))
    };
    let story = story.view(session, Some(&playhead), frame.opening(plan.on_end));
    let stamp = format!("{} {}", film.number(), session.stamp()).into();
    FilmStage { frame, playhead, film: film.clone(), story, stamp, link }
}

impl FilmStage {
    /// The page.
    pub fn view<C: Config>(&self, session: &Session<C>, plan: &Plan<C>, parts: FilmParts) -> Html {
        let tools = (session.can_undo || session.can_redo).then(|| session_tools(session, RESET));
        let promises = html! { <div hidden={!parts.is_judged}>{ parts.promises }</div> };
        let page = Page {
            class: plan.class,
            names: [STAGE, SETTINGS],
            fingerprint: Some(&|| self.film.recording().fingerprint()),
            is_behind: !parts.is_settled,
            stage: self.playing(parts.picture, tools, parts.work),
            story: self.story.clone(),
            controls: html! { <>{ chosen(session, plan.chosen) }{ promises }</> },
            below: parts.drawers,
            ..Page::default()
        };
        self.frame.view(session, page)
    }

    fn playing(&self, picture: Html, tools: Option<Html>, work: Html) -> Html {
        html! {
            <>
                <div class="squared" role="group" tabindex="0" aria-label={KEYS} onkeydown={self.playhead.on_key()}>
                    { picture }
                </div>
                <div class="under-picture">
                    { timeline(&self.playhead, std::slice::from_ref(&self.film)) }
                    <p class="tools" hidden={tools.is_none()}>{ for tools }</p>
                </div>
                { work }
            </>
        }
    }

    /// Renders the event log. Clicking an event moves the playhead to it.
    pub fn log(&self, time: fn(Tick) -> String) -> Html {
        let recording = self.film.recording();
        let lines = (0..self.film.n_lines().min(EVENTS_MAX)).filter_map(|nth| self.film.line(nth)).enumerate();
        let line = lines.map(|(nth, event)| {
            let (playhead, at) = (self.playhead.clone(), event.at);
            let onclick = Callback::from(move |_: MouseEvent| playhead.go(at));
            html! {
                <li key={nth}>
                    <button type="button" class="plain" {onclick}>{ time(at) }</button>{ " " }
                    { recording.sentence(event) }
                </li>
            }
        });
        panel("log-panel", LOG, vec![html! { <ol class="happened">{ for line }</ol> }])
    }
}

/// Props of the lazily loaded guarantees and tabs: the page host and the lab's run `R`.
#[derive(Clone)]
pub struct FilmVisit<R> {
    pub run: R,
    pub stage: FilmStage,
}

impl<R: Clone + 'static> FilmVisit<R> {
    /// Memoises a view that depends on the run but not on the playhead.
    pub fn still(&self, view: View<Self>) -> Html {
        let of = self.clone();
        html! { <Still stamp={self.stage.stamp.clone()} view={Callback::from(move |()| view(&of))} /> }
    }

    /// Renders all tabs.
    pub fn drawers(&self, panels: &Panels<Self>) -> Html {
        self.stage.frame.drawers(self, panels, &self.stage.stamp, |of| (of.stage.link)())
    }
}
