//! The page of a lab about queues: the picture that plays and what it comes to, the story and a few settings beside it,
//! a part of the lab's own below it, and then the drawers.
//!
//! A lab shows its [`Shown`] run and has an [`Offer`] of what stands in the drawers. All else is here.

use std::rc::Rc;

use faultline_model::queueing::Setup;
use faultline_model::tick::Tick;
use web_sys::Node;
use yew::prelude::*;

use super::drawers::{CHALLENGES_DRAWER, Open, PREDICTIONS_DRAWER, drawer, drawers, opening, predictions, use_open};
use super::fields::{fields, session_tools, undo_keys};
use super::later::{Coming, Later, View, use_later};
use super::numbers::chosen;
use super::session::{Session, use_session};
use super::setting::Config;
use super::story::{Story, use_story};
use super::unfinished::{unfinished, use_first_picture};
use crate::content;
use crate::loading::use_lessons;
use crate::site::{Site, use_site};
use crate::ui::challenges::CHALLENGES;
use crate::ui::narrow::use_room;
use crate::ui::notice::link_notes;
use crate::ui::panel::{changing, once_running, panel};
use crate::ui::play::{Playhead, use_playhead};
use crate::ui::played::Played;
use crate::ui::predictions::{PICTURE_ID, PREDICT_FIRST};
use crate::ui::queue_layout::end_of;
use crate::ui::still::{Late, Still};
use crate::ui::take::{Said, TAKE, take, trace_note};
use crate::work::{self, Progress};

/// A visit to such a lab, whose runs are `R`.
pub struct Visit<C: Config, R: 'static> {
    pub session: Session<C>,
    pub is_narrow: bool,
    first: Option<Node>,
    story: Story<C>,
    open: Open,
    /// What stands in the place of lessons that are not there yet.
    waiting: AttrValue,
    site: Site,
    /// What was said of what was copied.
    said: UseStateHandle<Said>,
    playhead: Playhead,
    promises: Coming<Below<C, R>>,
    drawers: Coming<Below<C, R>>,
}

/// What the parts are made from that are fetched once the picture stands: the promises and the drawers.
pub struct Below<C: Config, R: 'static> {
    pub session: Session<C>,
    pub run: Rc<R>,
    pub is_narrow: bool,
    pub playhead: Playhead,
    open: Open,
    waiting: AttrValue,
    site: Site,
    said: UseStateHandle<Said>,
}

/// A run as the page shows it.
pub struct Shown<'a, R> {
    pub run: Rc<R>,
    /// The setup that is drawn, and a name that no other run's picture has.
    pub setup: &'a Setup,
    pub name: usize,
    /// Names all else that the picture shows.
    pub look: String,
    /// The moment at which it stands.
    pub at: Tick,
    pub draw: Callback<Tick, Html>,
    /// What the run comes to: the figure, and the rest of the sentence.
    pub outcome: [String; 2],
    pub fingerprint: String,
    /// Whether it is the run of the present settings, and how far that one is.
    pub is_settled: bool,
    pub progress: &'a Progress,
    pub work: &'a work::Words,
    /// What the picture and the part beside it are called.
    pub names: [&'static str; 2],
    /// The keys of the settings beside the picture.
    pub chosen: &'static [&'static str],
    /// What stands below the picture.
    pub below: Html,
}

/// The visit to the lab on this page. Its parts are fetched once the picture stands.
#[hook]
pub fn use_visit<C: Config, R: 'static>(
    promises: &'static Later<Below<C, R>>,
    drawers: &'static Later<Below<C, R>>,
) -> Visit<C, R> {
    let session = use_session::<C>();
    let said = use_state(Said::default);
    let waiting = use_lessons(C::LAB);
    let site = use_site();
    let (story, open) = (use_story(&session), use_open());
    let (room, promises, drawers) = (use_room(), use_later(promises), use_later(drawers));
    // The promises lead to no moment of a run, so this one never moves.
    let playhead = use_playhead(&[], Tick::ZERO, &Callback::noop());
    let (is_narrow, first) = (room.is_narrow, use_first_picture());
    Visit { session, is_narrow, first, story, open, waiting, site, said, playhead, promises, drawers }
}

impl<C: Config, R> Visit<C, R> {
    /// The page before there is any run.
    pub fn waiting(self, progress: &Progress, words: &work::Words) -> Html {
        let story = self.story.view(&self.session, None, opening(&self.open, CHALLENGES_DRAWER));
        unfinished("queues", self.first, story, work::bar(progress, words))
    }

    /// The page.
    pub fn page(self, shown: Shown<R>) -> Html {
        let Visit { session, is_narrow, story, open, waiting, site, said, playhead, promises, drawers, .. } = self;
        let Shown { run, setup, name, look, at, draw, outcome: [figure, rest], names: [stage, beside], .. } = shown;
        let on_end = opening(&open, CHALLENGES_DRAWER);
        let parts = Below { session, run, is_narrow, playhead, open, waiting, site, said };
        let session = &parts.session;
        let trace = session.config.trace().as_deref().filter(|_| shown.is_settled);
        html! {
            <div class="queues" onkeydown={undo_keys(session)}>
                { link_notes(&session.notes) }
                { trace_note(trace, || shown.fingerprint) }
                <div class="bench">
                    <section id={PICTURE_ID} class="stage" aria-label={stage}>
                        <Played run={name} {look} {at} end={end_of(setup)} drag={session.drag.clone()} {draw} />
                        <p class="outcome" role="status">
                            <strong>{ changing(figure) }</strong>{ " " }{ changing(rest) }
                        </p>
                        { work::bar(shown.progress, shown.work) }
                    </section>
                    <section class="beside" aria-label={beside}>
                        { story.view(session, None, on_end) }
                        { chosen(session, shown.chosen) }
                        { promises.of(&parts) }
                    </section>
                    { shown.below }
                </div>
                { drawers.of(&parts) }
            </div>
        }
    }
}

// --- The drawers

/// A drawer of one lab: its id, its name, and what stands in it.
pub type Own<C, R> = (&'static str, &'static str, View<Below<C, R>>);

/// What a lab has in its drawers.
pub struct Offer<C: Config, R: 'static> {
    /// The challenges, marked.
    pub marked: View<Below<C, R>>,
    /// What only this lab has.
    pub own: &'static [Own<C, R>],
    /// The further settings: their heading, their keys, and the button back to the defaults.
    pub settings: (&'static str, &'static [&'static str], &'static str),
    pub fingerprint: fn(&R) -> String,
    pub report: fn(&C, &R) -> String,
}

impl<C: Config, R> Clone for Below<C, R> {
    fn clone(&self) -> Self {
        Below {
            session: self.session.clone(),
            run: self.run.clone(),
            is_narrow: self.is_narrow,
            playhead: self.playhead.clone(),
            open: self.open.clone(),
            waiting: self.waiting.clone(),
            site: self.site.clone(),
            said: self.said.clone(),
        }
    }
}

impl<C: Config, R> Below<C, R> {
    /// All drawers. They follow once the picture is painted, and stay while nothing changes them.
    pub fn drawers(&self, offer: &'static Offer<C, R>) -> Html {
        let (settings, ..) = offer.settings;
        let mut all = vec![
            drawer(PREDICTIONS_DRAWER, PREDICT_FIRST, predictions(C::LAB, &self.waiting)),
            drawer(CHALLENGES_DRAWER, CHALLENGES, self.still(CHALLENGES_DRAWER, Box::new(offer.marked))),
        ];
        all.extend(offer.own.iter().map(|(id, name, view)| drawer(id, name, self.still(id, Box::new(*view)))));
        let view = move |of: &Self| once_running(|| of.settings(offer));
        all.push(drawer("drawer-settings", settings, self.still("drawer-settings", Box::new(view))));
        all.push(drawer("drawer-share", TAKE, self.take_along(offer)));
        drawers(&self.open, all)
    }

    fn still(&self, id: &'static str, view: Box<dyn Fn(&Self) -> Html>) -> Html {
        let has_lessons = content::lessons(C::LAB).is_some();
        let (query, run) = (self.session.config.to_query(), Rc::as_ptr(&self.run) as usize);
        let stamp = format!("{id} {query} {run} {has_lessons} {}", self.is_narrow);
        let of = self.clone();
        let view = Callback::from(move |()| view(&of));
        html! { <Still {stamp} {view} late={Late { place: ".drawers", is_playing: false }} /> }
    }

    fn settings(&self, Offer { settings: (name, keys, reset), .. }: &Offer<C, R>) -> Html {
        let tools = html! { <div class="tools">{ session_tools(&self.session, reset) }</div> };
        panel("more", name, vec![fields(&self.session, "", keys), tools])
    }

    /// Copies the result as text, or the link with the fingerprint of what it shows.
    fn take_along(&self, offer: &'static Offer<C, R>) -> Html {
        let (config, run) = (Rc::new(self.session.config.clone()), self.run.clone());
        let query = {
            let (config, run) = (config.clone(), run.clone());
            move || config.to_signed_query(&(offer.fingerprint)(&run))
        };
        take(C::LAB, query, move || (offer.report)(&config, &run), &self.site, &self.said)
    }
}
