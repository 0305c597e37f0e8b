//! The page of a lab whose run plays without a cluster: the picture with its timeline, the story and a few settings
//! beside it, and then the drawers.
//!
//! A lab draws its run and says what stands in its drawers. Only [`use_visit`] and [`Below`] know its settings or its
//! run. All else is in the program once, whatever the number of such labs.

use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::drawers::{Drawer, Open, PREDICTIONS_DRAWER, drawer, drawers, opening, use_open};
use super::fields::{session_tools, undo_keys};
use super::later::View;
use super::numbers::chosen;
use super::session::Session;
use super::setting::{Config, Place};
use super::story::{use_played, use_story};
use crate::content;
use crate::loading::use_lessons;
use crate::site::{Site, use_site};
use crate::ui::film::Film;
use crate::ui::notice::link_notes;
use crate::ui::panel::{once_running, panel};
use crate::ui::play::{Playhead, use_playhead};
use crate::ui::predictions::{PICTURE_ID, PREDICT_FIRST, Predictions};
use crate::ui::still::Still;
use crate::ui::take::{Said, TAKE, take, trace_note};
use crate::ui::timeline::timeline;

const STAGE: &str = "The run";
const KEYS: &str = "The run. Space plays and pauses, the arrow keys go on and back.";
const RESET: &str = "Start over";
/// What stands beside the picture, and the drawer with all other settings.
pub const SETTINGS: &str = "Settings";
pub const RESULTS: &str = "Results";
pub const LOG: &str = "Log";

/// How many events are listed: some things happen again and again for as long as the run goes on.
const EVENTS_MAX: usize = 100;

/// What a lab says of its page.
pub struct Plan<C: 'static> {
    /// Where the playhead stands at first.
    pub at: Place<C, Tick>,
    /// The keys of the settings beside the picture.
    pub chosen: &'static [&'static str],
    /// The drawer that the story leads to.
    pub on_end: &'static str,
}

/// The page of a run.
#[derive(Clone)]
pub struct Page {
    lab: &'static str,
    pub playhead: Playhead,
    film: Rc<Film>,
    open: Open,
    /// Names the settings and the run: what shows nothing else stays as it is while the run plays.
    stamp: Rc<str>,
    /// What stands in the place of lessons that are not there yet.
    waiting: AttrValue,
    site: Site,
    /// What was said of what was copied.
    said: UseStateHandle<Said>,
    /// Makes the query of a link to this moment of the run.
    query: Rc<dyn Fn() -> String>,
}

/// The page with what depends on the lab's settings.
pub struct Visit {
    pub page: Page,
    on_key: Callback<KeyboardEvent>,
    /// What the link said that could not be used.
    notes: Html,
    trace: Option<String>,
    story: Html,
    chosen: Html,
    /// Undo and the like, once something was changed.
    tools: Option<Html>,
}

/// What the page shows of a run.
pub struct Shown {
    pub picture: Html,
    /// How far the run is, where working it out takes long.
    pub work: Html,
    /// Whether it is the run of the present settings.
    pub is_settled: bool,
    /// What the run promised, and from when on one can know.
    pub promises: Html,
    pub is_judged: bool,
    pub drawers: Html,
}

/// A visit to the lab on this page.
#[hook]
pub fn use_visit<C: Config>(session: &Session<C>, film: &Rc<Film>, plan: &'static Plan<C>) -> Visit {
    let (said, site, waiting) = (use_state(Said::default), use_site(), use_lessons(C::LAB));
    let on_rest = {
        let session = session.clone();
        Callback::from(move |at: Tick| session.note(move |config| (plan.at.set)(config, at)))
    };
    let playhead = use_playhead(std::slice::from_ref(film), (plan.at.get)(&session.config), &on_rest);
    let (story, open) = (use_story(session), use_open());
    use_played(&story, session, &playhead);
    let query = {
        let (mut config, film) = (session.config.clone(), film.clone());
        (plan.at.set)(&mut config, playhead.at);
        Rc::new(move || config.to_signed_query(&film.told().fingerprint()))
    };
    let mut run = session.config.clone();
    run.forget_trace();
    // Past any end, which is where a playhead stands that no link speaks of.
    (plan.at.set)(&mut run, Tick(u64::MAX));
    let stamp = format!("{} {} {}", film.number(), content::lessons(C::LAB).is_some(), run.to_query()).into();
    Visit {
        on_key: undo_keys(session),
        notes: link_notes(&session.notes),
        trace: session.config.trace().clone(),
        story: story.view(session, Some(&playhead), opening(&open, plan.on_end)),
        chosen: chosen(session, plan.chosen),
        tools: (session.can_undo || session.can_redo).then(|| session_tools(session, RESET)),
        page: Page { lab: C::LAB, playhead, film: film.clone(), open, stamp, waiting, site, said, query },
    }
}

impl Visit {
    /// The page.
    pub fn view(self, shown: Shown) -> Html {
        let Visit { page, on_key, notes, trace, story, chosen, tools } = self;
        let Page { lab, playhead, film, open, .. } = page;
        let trace = trace.as_deref().filter(|_| shown.is_settled);
        html! {
            <div class={classes!("simulated", lab, open.map(|_| "with-drawer"))} onkeydown={on_key}>
                { notes }
                { trace_note(trace, || film.told().fingerprint()) }
                <div class="bench">
                    <section id={PICTURE_ID} class="stage" aria-label={STAGE}>
                        <div class="squared" role="group" tabindex="0" aria-label={KEYS} onkeydown={playhead.on_key()}>
                            { shown.picture }
                        </div>
                        <div class="under-picture">
                            { timeline(&playhead, std::slice::from_ref(&film)) }
                            <p class="tools" hidden={tools.is_none()}>{ for tools }</p>
                        </div>
                        { shown.work }
                    </section>
                    <section class="beside" aria-label={SETTINGS}>
                        { story }
                        { chosen }
                        <div hidden={!shown.is_judged}>{ shown.promises }</div>
                    </section>
                </div>
                { shown.drawers }
            </div>
        }
    }
}

impl Page {
    /// Whether this drawer is open.
    pub fn has_open(&self, id: &str) -> bool {
        *self.open == Some(id)
    }

    /// The drawers: the questions, the lab's own, and what can be taken along.
    pub fn drawers(&self, own: Vec<Drawer>, report: Rc<dyn Fn() -> String>) -> Html {
        let (lab, on_run, waiting) = (self.lab, self.playhead.on_run(), self.waiting.clone());
        let predictions = once_running(|| html! { <Predictions {lab} {on_run} {waiting} /> });
        let query = self.query.clone();
        let shared = take(lab, move || query(), move || report(), &self.site, &self.said);
        let mut all = vec![drawer(PREDICTIONS_DRAWER, PREDICT_FIRST, predictions)];
        all.extend(own);
        all.push(drawer("drawer-share", TAKE, shared));
        drawers(&self.open, all)
    }

    /// What happened; a press leads the playhead there.
    pub fn log(&self, time: fn(Tick) -> String) -> Html {
        let told = self.film.told();
        let lines = (0..self.film.n_lines().min(EVENTS_MAX)).filter_map(|nth| self.film.line(nth)).enumerate();
        let line = lines.map(|(nth, event)| {
            let (playhead, at) = (self.playhead.clone(), event.at);
            let onclick = Callback::from(move |_: MouseEvent| playhead.go(at));
            html! {
                <li key={nth}>
                    <button type="button" class="plain" {onclick}>{ time(at) }</button>{ " " }
                    { told.sentence(event) }
                </li>
            }
        });
        panel("log-panel", LOG, vec![html! { <ol class="happened">{ for line }</ol> }])
    }
}

/// What the parts are made from that are fetched once the picture stands: the page, and the run `R`, as the lab knows
/// it.
#[derive(Clone)]
pub struct Below<R> {
    pub run: R,
    pub page: Page,
}

impl<R: Clone + 'static> Below<R> {
    /// A part that depends on the run and not on the playhead.
    pub fn still(&self, name: &str, view: View<Self>) -> Html {
        let of = self.clone();
        html! {
            <Still stamp={format!("{name} {}", self.page.stamp)} view={Callback::from(move |()| view(&of))} />
        }
    }
}
