//! The page around a living run: its sheet, and beside it something to try and the rules.

use std::rc::Rc;

use faultline_model::scenario::{Action, Step};
use faultline_model::tick::Tick;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::clock::{Clock, use_clock};
use super::dispatch::{act, set};
use super::goal_panel::Task;
use super::goals::Tried;
use super::lab::{Living, begin_so};
use super::main_panel::Sheet;
use super::report::report;
use super::run_cache::{Played, use_played};
use super::ui_state::{Glance, Turner, turn};
use crate::lab_kit::controls::{field_of, undo_keys};
use crate::lab_kit::session::Session;
use crate::lab_kit::setting::{Control, Value};
use crate::lab_kit::share::{Copied, TAKE, take, trace_note};
use crate::lab_kit::sim::live_params::{begin, phases, settled};
use crate::platform::browser;
use crate::platform::embed;
use crate::platform::loader;
use crate::platform::navigation::{Site, use_site};
use crate::ui::memo::same;
use crate::ui::notice::link_notes;
use crate::ui::text_field::Given;
use crate::ui::viewport::use_whole_room;
use crate::ui::widgets::{changing, select, tool};

const BENCH_ID: &str = "living";
const UNDO: &str = "Undo";
const AGAIN: &str = "Start again";
const STORY: &str = "Back to the story";

/// How often a goal is looked at, in the run's time.
const LOOK: Tick = Tick(5_000);

#[derive(Properties)]
struct Props<C: Living> {
    session: Rc<Session<C>>,
}

impl<C: Living> PartialEq for Props<C> {
    fn eq(&self, other: &Self) -> bool {
        self.session == other.session
    }
}

/// The page of a lab's living run.
pub fn page<C: Living>(session: &Session<C>) -> Html {
    html! { <LivingLab<C> session={Rc::new(session.clone())} /> }
}

#[component]
fn LivingLab<C: Living>(props: &Props<C>) -> Html {
    let session = &props.session;
    let config = &session.config;
    let script = config.script();
    let clock = use_clock(script.live.until.unwrap_or_default(), script.at, C::WORDS.haste);
    let glance = use_reducer_eq(Glance::default);
    let turner = glance.dispatcher();
    let copied = use_state(Copied::default);
    let (site, room) = (use_site(), use_whole_room());
    use_followed(script.live.until, &clock, &turner);
    use_arrival(session.can_undo);
    let played = use_played(config, &clock);
    let divide = use_memo((), |()| C::divide());
    let present = settled(config, clock.at);
    let task = use_task::<C>(&played, &clock, *glance, &turner);

    let on_deed = {
        let (session, clock, turner) = (session.clone(), clock.clone(), turner.clone());
        Callback::from(move |action: Action| {
            act(&session, &clock, move |config: &mut C, at| config.script_mut().steps.push(Step::once(at, action)));
            turn(&turner, |glance| (glance.picked, glance.more) = (None, None));
        })
    };
    let board = |panel| Rc::new(present.board(&played.record, panel, clock.at, room.is_narrow));
    let sheet = Sheet {
        words: C::WORDS,
        boards: (0..played.record.panels.len()).map(board).collect(),
        divide,
        changed: C::changed,
        rare: glance.more.map(|server| (server, present.rare(server, &script.steps))),
        summary: C::summary,
        is_tall: room.is_narrow,
        clock: clock.clone(),
        played: played.clone(),
        glance: *glance,
        turner: turner.clone(),
        on_deed,
    };
    let cue = C::GOALS.get(glance.n_solved).filter(|_| glance.is_hinted).map_or("", |goal| goal.key);
    let show = {
        let (session, solution) = (session.clone(), C::GOALS.get(glance.n_solved).map_or("", |goal| goal.solution));
        Callback::from(move |_: MouseEvent| session.edit(begin_so(solution).0))
    };
    let story = {
        let session = session.clone();
        Callback::from(move |_: MouseEvent| session.start_over())
    };
    let promised = use_memo(script.trace.as_ref().map(|_| config.clone()), |config| config.as_ref().map(fingerprint));
    let class = classes!("living-lab", C::LAB.replace('_', "-"), clock.is_past.then_some("past"));
    html! {
        <div {class} onkeydown={undo_keys(session)}>
            { link_notes(&session.notes) }
            { trace_note(script.trace.as_deref(), || (*promised).clone().unwrap_or_default()) }
            <div id={BENCH_ID} class="bench">
                { sheet.view(tools(session, &turner)) }
                <aside class="side">
                    { same(task, move |task| task.view(&turner, &show)) }
                    { rules(session, present, &clock, cue) }
                    <p><button type="button" class="plain" onclick={story}>{ STORY }</button></p>
                </aside>
            </div>
            <details class="share">
                <summary>{ TAKE }</summary>{ share(session, &clock, &played, &site, &copied) }
            </details>
        </div>
    }
}

/// What the page does when a reader comes to it.
#[hook]
fn use_arrival(comes_from_story: bool) {
    use_effect_with((), move |()| {
        let looks = loader::looks(loader::LIVING_LOOKS);
        // A phone has room for goal, picture, strip and control once the head of the site is out of the way.
        if browser::is_narrow() && !embed::is_on() {
            spawn_local(async {
                if let Some(looks) = looks {
                    let _ = looks.await;
                }
                browser::scroll_to(BENCH_ID);
            });
        }
        // The button that led here is gone. People who go by keyboard go on at the first thing that they can press.
        if comes_from_story {
            browser::focus_if_lost("[data-hand]");
        }
    });
}

/// An edit that came from elsewhere, such as undo or a link, says how far the run is.
#[hook]
fn use_followed(until: Option<Tick>, clock: &Clock, turner: &Turner) {
    let (clock, turner) = (clock.clone(), turner.clone());
    use_effect_with(until, move |until| {
        let until = until.unwrap_or_default();
        // Our own deeds say where the clock is anyway.
        if clock.now.0.abs_diff(until.0) > Tick::MILLISECOND.0 {
            clock.set(until);
            turn(&turner, move |glance| (glance.since, glance.picked) = (glance.since.min(until), None));
        }
    });
}

/// How far the reader is with what there is to try. Once a goal is reached, the next one comes.
#[hook]
fn use_task<C: Living>(played: &Played, clock: &Clock, glance: Glance, turner: &Turner) -> Task {
    let Glance { n_solved, since, is_hinted, .. } = glance;
    let Played { record, deeds, .. } = played;
    let (goal, now) = (C::GOALS.get(n_solved), clock.now);
    // Some look at the whole run: that is done when somebody felt something, and else twice a second.
    let looked_at = (Rc::as_ptr(record).addr(), record.n_felt(now), now.0 / (LOOK.0 * C::WORDS.haste), n_solved, since);
    let n_reached = use_memo(looked_at, |_| {
        goal.map_or(0, |goal| (goal.n_reached)(&Tried { record, deeds, since, now }).min(goal.n_needed))
    });
    let is_reached = !clock.is_past && goal.is_some_and(|goal| *n_reached >= goal.n_needed);
    let turner = turner.clone();
    use_effect_with((is_reached, n_solved), move |(is_reached, n_solved)| {
        if *is_reached {
            let n_solved = n_solved + 1;
            turn(&turner, move |glance| {
                (glance.n_solved, glance.since, glance.is_hinted) = (n_solved, now, false);
            });
        }
    });
    Task { goals: C::GOALS, end: C::WORDS.end, n_solved, n_reached: *n_reached, is_hinted }
}

/// Taking back, and beginning anew.
fn tools<C: Living>(session: &Rc<Session<C>>, turner: &Turner) -> Html {
    let undo = {
        let session = session.clone();
        Callback::from(move |_: MouseEvent| session.undo())
    };
    let again = {
        let (session, turner) = (session.clone(), turner.clone());
        Callback::from(move |_: MouseEvent| {
            session.edit(begin());
            turn(&turner, |glance| *glance = Glance::default());
        })
    };
    html! { <>{ tool(UNDO, session.can_undo, undo) }{ tool(AGAIN, true, again) }</> }
}

/// What can be chosen, and what follows from it. The hint may be about one of the settings.
fn rules<C: Living>(session: &Rc<Session<C>>, present: C, clock: &Clock, cue: &'static str) -> Html {
    let rule = |key: &&'static str| {
        let setting = C::SETTINGS.iter().find(|setting| setting.key == *key)?;
        Some((setting.value.write(&present), setting.value.control(&present)))
    };
    let shown: Vec<Option<(String, Control)>> = C::RULES.iter().map(rule).collect();
    let on_set = {
        let (session, clock) = (session.clone(), clock.clone());
        Callback::from(move |(key, (value, given)): (&'static str, (&'static dyn Value<C>, Given))| {
            set(&session, &clock, key, value, given);
        })
    };
    let drag = session.drag.clone();
    same((shown, cue), move |(_, cue)| {
        let rule = |key: &&'static str| {
            let (key, class) = (*key, if key == cue { "rule cue" } else { "rule" });
            let on_give = on_set.reform(move |given| (key, given));
            let control = match C::choices(key) {
                [] => field_of(&present, key, &drag, on_give),
                choices => choice_of(&present, key, choices, on_give),
            };
            html! { <div {key} {class}>{ control }</div> }
        };
        html! {
            <section class="rules" aria-label="Rules">
                { for C::RULES.iter().map(rule) }
                <p class="hint">{ changing(present.sum()) }</p>
            </section>
        }
    })
}

/// A setting with a few values to choose from.
fn choice_of<C: Living>(
    config: &C,
    key: &str,
    choices: &[(&'static str, &'static str)],
    on_give: Callback<(&'static dyn Value<C>, Given)>,
) -> Html {
    let Some(setting) = C::SETTINGS.iter().find(|setting| setting.key == key) else { return Html::default() };
    let options = choices.iter().map(|(value, name)| ((*value).to_owned(), (*name).to_owned())).collect();
    let on_select = on_give.reform(move |text| (setting.value, Given { text, is_gesture: false }));
    select(setting.label, options, &setting.value.write(config), on_select)
}

/// The link and the result, as they are when somebody asks for them.
fn share<C: Living>(
    session: &Rc<Session<C>>,
    clock: &Clock,
    played: &Played,
    site: &Site,
    copied: &UseStateHandle<Copied>,
) -> Html {
    let (session, clock, played) = (session.clone(), clock.clone(), played.clone());
    let depends_on = (Rc::as_ptr(&played.record).addr(), site.clone(), copied.clone());
    same(depends_on, move |(_, site, copied)| {
        let query = {
            let (session, clock) = (session.clone(), clock.clone());
            move || {
                let Clock { now, at, is_past, .. } = clock.latest();
                let mut shown = session.config.clone();
                shown.script_mut().live.until = Some(now);
                shown.script_mut().at = is_past.then_some(at);
                shown.to_signed_query(&fingerprint(&shown))
            }
        };
        let report = {
            let (clock, played) = (clock.clone(), played.clone());
            move || report::<C>(&played.record, &played.deeds, clock.latest().now)
        };
        take(C::LAB, query, report, site, copied)
    })
}

/// The fingerprint that the link of a run promises, which may be years old: it is that of the run up to a later time.
fn fingerprint<C: Living>(config: &C) -> String {
    let until = config.script().live.until.unwrap_or_default();
    let step = 1_000_000 * C::WORDS.haste;
    (C::play(&phases(config), Tick((until.0 / step + 1) * step + step / 2)).fingerprint)()
}
