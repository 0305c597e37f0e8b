//! The page of a lab on the simulator: one system, or several side by side, at one playhead.
//!
//! A lab says which [`System`]s its configuration puts on the stage, and where each part stands on its page; what the
//! parts are is the same everywhere.

mod system;

use std::rc::Rc;

use faultline_model::step::{Action, Step};
use yew::prelude::*;

use self::system::use_messages;
pub use self::system::{System, end, films, fingerprint, still_pictures};
use super::live;
use super::script::{Scripted, missing};
use super::stage::{forked, held_details};
use super::words;
use crate::content;
use crate::kit::drawers::{Drawer, Open, PREDICTIONS_DRAWER, drawer, drawers, use_open};
use crate::kit::fields::{session_tools, undo_keys};
use crate::kit::later::{Later, use_later};
use crate::kit::session::{Session, use_session};
use crate::kit::story::{Story, use_played, use_story};
use crate::loading::use_lessons;
use crate::site::{Site, use_site};
use crate::ui::cluster::{Cluster, cluster, legend, place_of_chosen, summary};
use crate::ui::cluster_layout::Size;
use crate::ui::cluster_state::ClusterState;
use crate::ui::desk::{Desk, DeskState, Menu, Offers, Selected, actions};
use crate::ui::event_log::event_log;
use crate::ui::narrow::{Room, use_room};
use crate::ui::notice::link_notes;
use crate::ui::panel::{nothing, once_running, panel};
use crate::ui::play::{Part, Playhead, use_playhead};
use crate::ui::predictions::{PICTURE_ID, PREDICT_FIRST, Predictions};
use crate::ui::replica_table::replica_table;
use crate::ui::space_time::space_time;
use crate::ui::steps::steps_editor;
use crate::ui::still::{Late, Still};
use crate::ui::take::{Said, take, trace_note};
use crate::ui::timeline::{caption, speed, timeline};

/// The ids of the logs, from left to right.
const LOGS: [&str; 3] = ["log", "log-2", "log-3"];
/// The width of a space-time diagram: alone, beside another one, and on a narrow page.
const DIAGRAM_WIDTHS: [i32; 3] = [1_180, 560, 340];

/// What the page of a run that ends is given.
#[derive(Properties, PartialEq)]
pub struct Visit<C: Scripted> {
    pub session: Session<C>,
}

/// The page of a lab: what stages a run that ends, or `living`, in which people go on and on.
#[hook]
pub fn use_run<C: Scripted>(living: &'static Later<Session<C>>, stage: fn(Session<C>) -> Html) -> Html {
    let session = use_session::<C>();
    let living = use_later(living);
    match session.config.script().live.until {
        Some(_) => living.of(&session),
        None => stage(session),
    }
}

/// A visit to the page of a lab.
#[derive(Clone)]
pub struct Scene<C: Scripted> {
    pub session: Session<C>,
    pub systems: Rc<Vec<System>>,
    pub playhead: Playhead,
    pub room: Room,
    selection: UseStateHandle<DeskState>,
    said: UseStateHandle<Said>,
    site: Site,
    /// What is said in the place of the lessons until they are there.
    waiting: AttrValue,
    story: Story<C>,
    /// What is open below the picture.
    pub open: Open,
    /// Whether messages are shown that say nothing new.
    has_routine: UseStateHandle<bool>,
}

/// The page's state, with these systems on the stage.
#[hook]
pub fn use_scene<C: Scripted>(session: &Session<C>, systems: Rc<Vec<System>>) -> Scene<C> {
    let said = use_state(Said::default);
    let site = use_site();
    let selection = use_state_eq(DeskState::default);
    let room = use_room();
    let on_rest = {
        let session = session.clone();
        Callback::from(move |at| session.note(move |config| config.script_mut().at = Some(at)))
    };
    let has_routine = use_state(|| false);
    let systems = use_messages(systems, *has_routine);
    let films = films(&systems);
    let playhead = use_playhead(&films, session.config.shown_at(end(&films)), &on_rest);
    let waiting = use_lessons(C::LAB);
    let story = use_story(session);
    use_played(&story, session, &playhead);
    let open = use_open();
    Scene {
        session: session.clone(),
        systems,
        playhead,
        room,
        selection,
        said,
        site,
        waiting,
        story,
        open,
        has_routine,
    }
}

// Functions of their own, whatever the lab: each lab's part of the program would have them once more.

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

fn staged(name: &'static str, pictures: Html, timeline: Html, on_break: Callback<()>, tools: Html) -> Html {
    html! {
        <section id={PICTURE_ID} class="stage" aria-label={name}>
            { pictures }
            <div class="under-picture">
                { timeline }
                <p class="deeds-of-lab">
                    <button type="button" onclick={on_break.reform(|_| ())}>{ words::DEEDS }</button>
                </p>
                { tools }
            </div>
        </section>
    }
}

/// Whether pings are shown, where there are any.
fn routine(systems: &[System], has_routine: &UseStateHandle<bool>) -> Html {
    if !**has_routine && !systems.iter().any(|system| system.film.is_abridged()) {
        return nothing();
    }
    let onchange = {
        let has_routine = has_routine.clone();
        Callback::from(move |_: Event| has_routine.set(!*has_routine))
    };
    html! {
        <label class="check">
            <input type="checkbox" checked={**has_routine} {onchange} />{ " " }{ words::SHOW_PINGS }
        </label>
    }
}

impl<C: Scripted> Scene<C> {
    /// The configuration.
    pub fn config(&self) -> &C {
        &self.session.config
    }

    /// Whether the page shows a step of its story.
    pub fn is_told(&self) -> bool {
        self.story.is_told(self.config())
    }

    /// The parts of the page, with what a link said that cannot be used or has another outcome now. `class` names the
    /// lab for the style sheet.
    pub fn page(&self, class: &'static str, parts: Html) -> Html {
        let trace = self.config().script().trace.as_deref();
        let class = classes!("simulated", class, self.open.map(|_| "with-drawer"));
        html! {
            <div {class} onkeydown={undo_keys(&self.session)}>
                { link_notes(&self.session.notes) }
                { trace_note(trace, || fingerprint(&self.systems)) }
                { parts }
            </div>
        }
    }

    /// What can be chosen in the picture of a system. A message belongs to one run alone, so beside another its link is
    /// chosen.
    pub fn desk(&self, system: &System) -> Desk {
        let (setter, film, n_systems) = (self.selection.setter(), system.film.clone(), self.systems.len());
        let shared = move |selected: Selected| match selected {
            Selected::Message(message) if n_systems > 1 => {
                let journey = film.told().journeys().get(message.0 as usize)?;
                Some(Selected::Link(journey.from, journey.to))
            }
            other => Some(other),
        };
        let state = DeskState { selected: self.selection.selected.and_then(&shared), ..*self.selection };
        // Whoever touches a server of the story crashes it, and people go on from there.
        let told = self.is_told().then(|| self.session.clone());
        let is_first = state.selected.is_none();
        Desk::new(
            state,
            Callback::from(move |next: DeskState| {
                if let (Some(session), Some(Selected::Replica(server)), true) = (&told, next.selected, is_first) {
                    return session.edit(live::begin_with(Action::Crash(server)));
                }
                setter.set(DeskState { selected: next.selected.and_then(&shared), ..next });
            }),
        )
    }

    /// A system's cluster with what happens in it now. `holdings` are the lines on the replicas' cards, `menu` is what
    /// can be done to what is chosen in it.
    pub fn picture(&self, system: &System, holdings: &[Vec<String>], size: Size, menu: Html) -> Html {
        pictured(system, &self.playhead, &self.desk(system), (holdings, size), menu)
    }

    /// The pictures with what moves them.
    pub fn stage(&self, name: &'static str, pictures: Html) -> Html {
        let timeline = timeline(&self.playhead, &films(&self.systems));
        staged(name, pictures, timeline, self.begin_to_break(), self.tools())
    }

    /// What stands beside the pictures: the story, what is chosen most, and the promises in a line.
    pub fn beside(&self, name: &'static str, chosen: Html, promises: Html) -> Html {
        html! {
            <section class="beside" aria-label={name}>
                { self.story.view(&self.session, Some(&self.playhead), self.begin_to_play()) }
                { chosen }
                { promises }
            </section>
        }
    }

    /// People go on and on from now on.
    fn begin_to_play(&self) -> Callback<()> {
        let session = self.session.clone();
        Callback::from(move |()| session.edit(live::begin()))
    }

    /// Opens the menu of the first server. Whoever breaks something in the story sees what it costs people who go on.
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

    /// What can be done to the clusters at the playhead: a menu beside what is chosen in the first picture, which has
    /// that size.
    pub fn deeds(&self, offers: &Offers, size: Size, hint: Html) -> Html {
        let Some(system) = self.systems.first() else { return nothing() };
        let System { film, kinds, sites, name, .. } = system;
        let picture = Cluster { film, kinds, holdings: &[], size, wrong: &[], sites: *sites, label: name };
        self.deeds_at(offers, &|chosen| place_of_chosen(&picture, chosen, self.playhead.at), hint)
    }

    /// The same in a picture of the lab's own: `place` says where something stands in it, in percent of its width and
    /// height.
    pub fn deeds_at(&self, offers: &Offers, place: &dyn Fn(Selected) -> (i32, i32), hint: Html) -> Html {
        let Some(system) = self.systems.first() else { return nothing() };
        let desk = self.desk(system);
        if desk.cut().is_none() && desk.selected().is_none() {
            return nothing();
        }
        let (session, playhead) = (self.session.clone(), self.playhead.clone());
        let on_deed = Callback::from(move |deed: Action| {
            let (playhead, at) = (playhead.clone(), playhead.at);
            // What follows from it is seen at once.
            playhead.play_part(Part { from: Some(at), until: None, lasts_ms: None });
            session.change(false, move |config| {
                let script = config.script_mut();
                script.steps = forked(&script.steps, &playhead, deed);
                script.at = Some(at);
            });
        });
        let choices = html! { <>{ actions(&system.film, &self.playhead, &desk, offers, &on_deed) }{ hint }</> };
        // Whoever draws a cut needs the whole picture.
        let chosen = desk.selected().filter(|_| desk.cut().is_none());
        let place = chosen.map(place);
        html! { <Menu {desk} {place}>{ choices }</Menu> }
    }

    /// What the shapes mean, in each of several systems.
    fn legends(&self) -> Html {
        let of_system =
            |system: &System| html! { <div key={system.name}><h3>{ system.name }</h3>{ legend(system.kinds) }</div> };
        let legends = self.systems.iter().map(of_system);
        html! { <details class="legends"><summary>{ words::LEGEND }</summary>{ for legends }</details> }
    }

    /// Undo, redo, start over: from the first change on.
    fn tools(&self) -> Html {
        let is_new = !self.session.can_undo && !self.session.can_redo;
        html! { <p class="tools" hidden={is_new}>{ session_tools(&self.session, words::RESET) }</p> }
    }

    /// The link and the report, to be copied.
    pub fn take(&self, report: impl Fn() -> String + 'static) -> Html {
        let (mut config, systems) = (self.config().clone(), self.systems.clone());
        config.script_mut().at = Some(self.playhead.at);
        take(C::LAB, move || config.to_signed_query(&fingerprint(&systems)), report, &self.site, &self.said)
    }

    /// The preset's question, if one is open: whoever answers it sees the run.
    fn predictions(&self) -> Html {
        let (on_run, waiting) = (self.playhead.on_run(), self.waiting.clone());
        once_running(|| html! { <Predictions lab={C::LAB} {on_run} {waiting} /> })
    }

    /// A part that depends on the runs and not on the playhead.
    pub fn still(&self, name: &str, view: impl Fn(&Scene<C>) -> Html + 'static) -> Html {
        let stamp = format!("{name}?{} {:?}", self.stamp(), self.session.marked.get());
        let scene = self.clone();
        html! { <Still {stamp} view={Callback::from(move |()| view(&scene))} /> }
    }

    /// A part that may come when the rest has been painted; `place` is a selector of it. It depends on the playhead too
    /// if it `moves`.
    pub fn late(&self, place: &'static str, moves: bool, view: impl Fn(&Scene<C>) -> Html + 'static) -> Html {
        let scene = self.clone();
        self.later(place, moves, Callback::from(move |()| view(&scene)))
    }

    /// The same, compiled once.
    fn later(&self, place: &'static str, moves: bool, view: Callback<(), Html>) -> Html {
        let playhead = &self.playhead;
        let at = if moves { playhead.at.0 } else { 0 };
        let stamp = format!("{at} {}", self.stamp());
        let late = Late { place, is_playing: playhead.is_playing };
        html! { <Still {stamp} {view} {late} /> }
    }

    /// Names all that a part depends on, besides the playhead.
    fn stamp(&self) -> String {
        let has_lessons = content::lessons(C::LAB).is_some();
        format!("{} {} {has_lessons}", self.config().timeless().to_query(), self.room.is_narrow)
    }

    /// What every lab on the simulator offers: the questions, the run in other renderings, what can be taken along.
    /// `own` are the lab's, `settings` what is chosen less often.
    pub fn drawers(&self, own: Vec<Drawer>, settings: Html, take: Html) -> Html {
        let mut all = vec![drawer(PREDICTIONS_DRAWER, PREDICT_FIRST, self.predictions())];
        all.extend(own);
        let diagram = html! { <>{ self.through_time() }{ speed(&self.playhead) }{ self.legends() }</> };
        let log = html! {
            <div class="panels">
                <div class="column">{ self.logs() }</div>
                <div class="column">{ self.held() }{ self.steps() }</div>
            </div>
        };
        all.extend([
            drawer("drawer-diagram", words::THROUGH_TIME, once_running(|| diagram)),
            drawer("drawer-log", words::LOG_AND_STEPS, once_running(|| log)),
            drawer("drawer-settings", words::SETTINGS, once_running(|| settings)),
            drawer("drawer-share", words::SHARE, take),
        ]);
        drawers(&self.open, all)
    }

    /// The runs through time.
    fn through_time(&self) -> Html {
        let width = DIAGRAM_WIDTHS[if self.room.is_narrow { 2 } else { usize::from(self.systems.len() > 1) }];
        let diagram = |system: &System, _: &'static str| {
            space_time(&system.film, system.kinds, &self.playhead, &self.desk(system), width)
        };
        panel(
            "through-time",
            words::THROUGH_TIME,
            vec![routine(&self.systems, &self.has_routine), self.renderings(diagram)],
        )
    }

    /// The runs as sentences.
    fn logs(&self) -> Html {
        let log = |system: &System, id| {
            let name = if self.systems.len() > 1 { system.name } else { "" };
            let (film, playhead) = (&system.film, &self.playhead);
            html! { <>{ summary(film, playhead.at) }{ event_log(id, name, film, playhead) }</> }
        };
        panel("log-panel", words::LOG, vec![routine(&self.systems, &self.has_routine), self.renderings(log)])
    }

    /// What the replicas hold at the playhead.
    fn held(&self) -> Html {
        panel("held", words::HELD, vec![self.late(".panel.held", true, Scene::tables)])
    }

    fn tables(&self) -> Html {
        let table = |system: &System, _: &'static str| {
            let name = if self.systems.len() > 1 { system.name } else { "" };
            let state = ClusterState::at(system.film.told(), self.playhead.at);
            replica_table(name, &state, &held_details(&(system.held_at)(self.playhead.at)))
        };
        self.renderings(table)
    }

    /// The steps as text.
    fn steps(&self) -> Html {
        let session = self.session.clone();
        let on_steps = Callback::from(move |(steps, is_gesture): (Vec<Step>, bool)| {
            session.change(is_gesture, move |config| config.script_mut().steps = steps);
        });
        let n_replicas = self.config().n_replicas();
        let objects = Rc::new(move |steps: &[Step]| missing(steps, n_replicas));
        let editor = steps_editor(&self.config().script().steps, &self.playhead, objects, &on_steps);
        panel("steps-panel", words::STEPS, vec![editor])
    }

    /// A rendering of each system, under its name where there are several.
    fn renderings(&self, part: impl Fn(&System, &'static str) -> Html) -> Html {
        match self.systems.as_slice() {
            [only] => part(only, LOGS[0]),
            several => {
                let part = |(system, id): (&System, &'static str)| {
                    html! { <div key={system.name}><h3>{ system.name }</h3>{ part(system, id) }</div> }
                };
                html! { <div class="beside-systems">{ for several.iter().zip(LOGS).map(part) }</div> }
            }
        }
    }
}
