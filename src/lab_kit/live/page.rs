//! The live-mode page: the main panel, with the current goal and the settings next to it.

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

/// Interval between goal checks, in simulated time.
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

/// Renders a lab's live mode.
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

/// Scrolls and sets focus when the page mounts.
#[hook]
fn use_arrival(comes_from_story: bool) {
    use_effect_with((), move |()| {
        let looks = loader::looks(loader::LIVING_LOOKS);
        // A phone fits the goal, cluster view, chart and controls only once the site header is scrolled away.
        if browser::is_narrow() && !embed::is_on() {
            spawn_local(async {
                if let Some(looks) = looks {
                    let _ = looks.await;
                }
                browser::scroll_to(BENCH_ID);
            });
        }
        // The button that opened live mode no longer exists, so give keyboard focus to the first hit target.
        if comes_from_story {
            browser::focus_if_lost("[data-hand]");
        }
    });
}

/// Moves the clock when `until` is changed from outside, for example by undo or navigation.
#[hook]
fn use_followed(until: Option<Tick>, clock: &Clock, turner: &Turner) {
    let (clock, turner) = (clock.clone(), turner.clone());
    use_effect_with(until, move |until| {
        let until = until.unwrap_or_default();
        // After a user action the clock is already there.
        if clock.now.0.abs_diff(until.0) > Tick::MILLISECOND.0 {
            clock.set(until);
            turn(&turner, move |glance| (glance.since, glance.picked) = (glance.since.min(until), None));
        }
    });
}

/// Checks the current goal, and advances to the next one when it is reached.
#[hook]
fn use_task<C: Living>(played: &Played, clock: &Clock, glance: Glance, turner: &Turner) -> Task {
    let Glance { n_solved, since, is_hinted, .. } = glance;
    let Played { record, deeds, .. } = played;
    let (goal, now) = (C::GOALS.get(n_solved), clock.now);
    // Some goals scan the whole run, so check only on a new client result, or twice a second.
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

/// Renders the undo and restart buttons.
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

/// Renders the settings and what they imply. The setting `hinted_key` is highlighted.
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

/// Renders a setting as a drop-down.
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

/// Renders the share panel. The URL and the report use the clock's time at the moment of the click.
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

/// Returns the fingerprint for a live run's permalink. It covers the run up to a fixed time after `until`, which must
/// not change because old permalinks depend on it.
fn fingerprint<C: Living>(config: &C) -> String {
    let until = config.script().live.until.unwrap_or_default();
    let step = 1_000_000 * C::WORDS.haste;
    (C::play(&phases(config), Tick((until.0 / step + 1) * step + step / 2)).fingerprint)()
}
