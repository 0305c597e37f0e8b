//! The replay page of a simulator lab: one or more systems with a shared playhead.
//!
//! A lab supplies the [`System`]s for its configuration and arranges the parts of its page. The parts themselves are
//! shared.

mod system;
mod tabs;

use std::rc::Rc;

use faultline_model::scenario::Action;
use yew::prelude::*;

use self::system::use_messages;
pub use self::system::{System, end, films, fingerprint, still_pictures};
use super::live_params;
use super::panels::forked;
use super::scenario::Scripted;
use super::strings;
use crate::content;
use crate::lab_kit::controls::session_tools;
use crate::lab_kit::layout::{Frame, Page, use_frame};
use crate::lab_kit::session::{Session, use_session};
use crate::lab_kit::story::{Story, use_played, use_story};
use crate::ui::lazy::{Later, use_ahead};
use crate::ui::memo::Still;
use crate::ui::widgets::nothing;
use crate::viz::cluster::controls::{Desk, DeskState, Menu, Offers, Selected, actions};
use crate::viz::cluster::layout::Size;
use crate::viz::cluster::{Cluster, cluster, place_of_chosen};
use crate::viz::playback::controls::{caption, timeline};
use crate::viz::playback::{Part, Playhead, use_playhead};

/// Props of a lab's replay page.
#[derive(Properties, PartialEq)]
pub struct Visit<C: Scripted> {
    pub session: Session<C>,
}

/// Renders a lab in replay mode, or in the lazily loaded live mode if the URL asks for it.
#[hook]
pub fn use_run<C: Scripted>(living: &'static Later<Session<C>>, stage: fn(Session<C>) -> Html) -> Html {
    let session = use_session::<C>();
    let living = use_ahead(living, session.config.script().live.until.is_some());
    match session.config.script().live.until {
        Some(_) => living.awaited(&session),
        None => stage(session),
    }
}

/// State of a replay page.
#[derive(Clone)]
pub struct Scene<C: Scripted> {
    pub session: Session<C>,
    pub systems: Rc<Vec<System>>,
    pub playhead: Playhead,
    pub frame: Frame,
    selection: UseStateHandle<DeskState>,
    story: Story<C>,
    /// Whether routine messages such as pings are shown.
    has_routine: UseStateHandle<bool>,
}

/// Creates the state of a replay page for these systems.
#[hook]
pub fn use_scene<C: Scripted>(session: &Session<C>, systems: Rc<Vec<System>>) -> Scene<C> {
    let selection = use_state_eq(DeskState::default);
    let on_rest = {
        let session = session.clone();
        Callback::from(move |at| session.note(move |config| config.script_mut().at = Some(at)))
    };
    let has_routine = use_state(|| false);
    let systems = use_messages(systems, *has_routine);
    let films = films(&systems);
    let playhead = use_playhead(&films, session.config.shown_at(end(&films)), &on_rest);
    let frame = use_frame(C::LAB).playing(playhead.on_run());
    let story = use_story(session);
    let playhead = use_played(&story, session, playhead);
    Scene { session: session.clone(), systems, playhead, frame, selection, story, has_routine }
}

// Free functions rather than generic methods, so that they are not monomorphised into every lab's chunk.

fn pictured(
    system: &System,
    playhead: &Playhead,
    desk: &Desk,
    (holdings, size): (&[Vec<String>], Size),
    menu: Html,
) -> Html {
    let System { film, kinds, sites, name, .. } = system;
    let wrong = system.experiment.wrong();
    let picture = Cluster { film, kinds, holdings, size, wrong: &wrong, sites: *sites, label: name };
    html! {
        <>
            <div class="with-menu">{ cluster(&picture, playhead, desk) }{ menu }</div>
            { caption(playhead, film) }
        </>
    }
}

fn staged([pictures, under]: [Html; 2], timeline: Html, on_break: Callback<()>, tools: Html) -> Html {
    html! {
        <>
            { pictures }
            <div class="under-picture">
                { timeline }
                <p class="deeds-of-lab">
                    <button type="button" onclick={on_break.reform(|_| ())}>{ strings::DEEDS }</button>
                </p>
                { tools }
            </div>
            { under }
        </>
    }
}

impl<C: Scripted> Scene<C> {
    pub fn config(&self) -> &C {
        &self.session.config
    }

    /// Returns whether the page shows a step of the lab's story.
    pub fn is_told(&self) -> bool {
        self.story.is_told()
    }

    /// Renders the page, adding playback controls and the story to the lab's visualisations. `page.under` stays on the
    /// stage, so it is visible in presenter mode.
    pub fn view(&self, page: Page) -> Html {
        let timeline = timeline(&self.playhead, &films(&self.systems));
        let page = Page {
            fingerprint: Some(&|| fingerprint(&self.systems)),
            stage: staged([page.stage, page.under], timeline, self.begin_to_break(), self.tools()),
            under: Html::default(),
            story: self.story.view(&self.session, Some(&self.playhead), self.begin_to_play()),
            ..page
        };
        self.frame.view(&self.session, page)
    }

    /// Returns the selection controls for a system. With several systems, selecting a message selects its link instead,
    /// because a message belongs to only one run.
    pub fn desk(&self, system: &System) -> Desk {
        let (setter, film, n_systems) = (self.selection.setter(), system.film.clone(), self.systems.len());
        let shared = move |selected: Selected| match selected {
            Selected::Message(message) if n_systems > 1 => {
                let journey = film.recording().journeys().get(message.0 as usize)?;
                Some(Selected::Link(journey.from, journey.to))
            }
            other => Some(other),
        };
        let state = DeskState { selected: self.selection.selected.and_then(&shared), ..*self.selection };
        // During the story, clicking a server crashes it and switches to live mode.
        let in_story = self.is_told().then(|| self.session.clone());
        let is_first = state.selected.is_none();
        Desk::new(
            state,
            Callback::from(move |next: DeskState| {
                if let (Some(session), Some(Selected::Replica(server)), true) = (&in_story, next.selected, is_first) {
                    return session.edit(live_params::begin_with(Action::Crash(server)));
                }
                setter.set(DeskState { selected: next.selected.and_then(&shared), ..next });
            }),
        )
    }

    /// Renders a system's cluster at the playhead. `holdings` are the lines on the replicas' cards, and `menu` is the
    /// action menu of the selection.
    pub fn picture(&self, system: &System, holdings: &[Vec<String>], size: Size, menu: Html) -> Html {
        pictured(system, &self.playhead, &self.desk(system), (holdings, size), menu)
    }

    /// Returns a callback that switches to live mode.
    fn begin_to_play(&self) -> Callback<()> {
        let session = self.session.clone();
        Callback::from(move |()| session.edit(live_params::begin()))
    }

    /// Returns a callback that opens the first server's menu. During the story it switches to live mode instead, where
    /// the effect of a fault on clients is visible.
    fn begin_to_break(&self) -> Callback<()> {
        if self.is_told() {
            return self.begin_to_play();
        }
        let selection = self.selection.clone();
        Callback::from(move |()| {
            let selected = selection.selected.or(Some(Selected::Replica(0)));
            selection.set(DeskState { selected, ..*selection });
        })
    }

    /// Renders the action menu next to the selection in the first cluster view, which has the given size.
    pub fn deeds(&self, offers: &Offers, size: Size, hint: Html) -> Html {
        let Some(system) = self.systems.first() else { return nothing() };
        let System { film, kinds, sites, name, .. } = system;
        let picture = Cluster { film, kinds, holdings: &[], size, wrong: &[], sites: *sites, label: name };
        self.deeds_at(offers, &|chosen| place_of_chosen(&picture, chosen, self.playhead.at), hint)
    }

    /// Like [`Self::action_menu`], for a lab's own visualisation. `place` returns the selection's position in percent
    /// of its width and height.
    pub fn deeds_at(&self, offers: &Offers, place: &dyn Fn(Selected) -> (i32, i32), hint: Html) -> Html {
        let Some(system) = self.systems.first() else { return nothing() };
        let desk = self.desk(system);
        if desk.cut().is_none() && desk.selected().is_none() {
            return nothing();
        }
        let (session, playhead) = (self.session.clone(), self.playhead.clone());
        let on_deed = Callback::from(move |deed: Action| {
            let (playhead, at) = (playhead.clone(), playhead.at);
            // Play the consequences at once.
            playhead.ask_for_part(Part { from: Some(at), until: None, lasts_ms: None });
            session.change(false, move |config| {
                let script = config.script_mut();
                script.steps = forked(&script.steps, &playhead, deed);
                script.at = Some(at);
            });
        });
        let choices = html! { <>{ actions(&system.film, &self.playhead, &desk, offers, &on_deed) }{ hint }</> };
        // The menu must not cover the cluster while the user draws a partition.
        let chosen = desk.selected().filter(|_| desk.cut().is_none());
        let place = chosen.map(place);
        html! { <Menu {desk} {place}>{ choices }</Menu> }
    }

    /// Renders undo, redo and reset, hidden until the first change.
    fn tools(&self) -> Html {
        let is_new = !self.session.can_undo && !self.session.can_redo;
        html! { <p class="tools" hidden={is_new}>{ session_tools(&self.session, strings::RESET) }</p> }
    }

    /// Memoises a view that depends on the runs but not on the playhead.
    pub fn still(&self, name: &str, view: impl Fn(&Scene<C>) -> Html + 'static) -> Html {
        let (has_lessons, is_narrow) = (content::lessons(C::LAB).is_some(), self.frame.room.is_narrow);
        let stamp = format!("{name}?{} {has_lessons} {is_narrow}", self.session.stamp());
        let scene = self.clone();
        html! { <Still {stamp} view={Callback::from(move |()| view(&scene))} /> }
    }
}
