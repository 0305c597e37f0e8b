//! Page component of the lab: the three lanes with the scorecard, the story and controls beside them, and the tabs.

pub mod actions;
mod play;
pub mod playback;

use std::rc::Rc;

use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::frame::{PageSlots, caption_of};
use faultline_lab_kit::layout::{Outcomes, Tab, use_layout};
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::page_state::session::{Session, use_session};
use faultline_lab_kit::page_state::{Mode, scene};
use faultline_lab_kit::rest::use_rest;
use faultline_lab_kit::scenario::limit::Limit;
use faultline_model::units::tick::Tick;
use faultline_platform::content::Exercise;
use faultline_platform::embed;
use faultline_ui::memo::memo;
use faultline_ui::term::with_terms;
use faultline_ui::widgets::button;
use faultline_viz::fault_menu::{ControlsState, Selection};
use faultline_viz::playback::transport::finite_transport;
use faultline_viz::playback::{Playhead, animated};
use yew::prelude::*;

use self::actions::Actions;
use self::playback::use_playback;
use super::picture::caption::{ASKING, caption};
use super::picture::scorecard::Scorecard;
use super::picture::svg::{Panel, Picture};
use super::picture::view_model::ComparisonFrame;
use super::run::comparison::Comparison;
use super::run::score::{Scores, scores};
use super::settings::FamiliesConfig;
use super::settings::cases::{CASES, Case};
use super::strings;
use super::tabs::{self, FamiliesTabProps};

/// What the lab's first screen does without.
struct FamiliesRest {
    tabs: fn(&FamiliesTabProps) -> Html,
    action_menu: fn(&FamiliesTabProps) -> Html,
    fingerprint: fn(&FamiliesConfig) -> String,
    priced: fn(&Session<FamiliesConfig>, &Scores, Controls) -> Controls,
}

lazy_rest! {
    static REST: FamiliesRest = families_rest(FamiliesRest {
        tabs: tabs::render_tabs,
        action_menu: tabs::action_menu,
        fingerprint: super::fingerprint,
        priced: play::with_trade_offs,
    });
}

/// The lab's root component.
#[component]
pub fn FamiliesLab() -> Html {
    let session = use_session::<FamiliesConfig>();
    let layout = use_layout(&session);
    let rest = use_rest(&REST, &layout);
    let (comparison, playhead) = use_playback(&session);

    // Only a link with a fingerprint needs one on the first screen.
    let linked_run = session.config.scenario.trace.is_some().then(|| session.config.run_key());
    let fingerprint_of = if linked_run.is_some() { rest.require().map(|rest| rest.fingerprint) } else { None };
    // The key's second part recomputes the fingerprint once the function has loaded.
    let fingerprint =
        use_memo((linked_run, fingerprint_of.is_some()), |(config, _)| Some(fingerprint_of?(config.as_ref()?)));

    let actions = Actions { session: session.clone(), playhead: playhead.clone() };
    let current = actions.session_at_playhead();
    let scores = use_scores(&current.config);
    let scorecard = use_scorecard(&current, &actions, &scores);
    let props = FamiliesTabProps {
        config: session.config.clone(),
        session: current.clone(),
        layout: layout.with_controls_of(&current),
        playhead: playhead.clone(),
        selection: use_state_eq(ControlsState::default),
        shows_routine: use_state(|| false),
    };

    let can_act = can_change_steps(&session) && !embed::hides("act");
    let has_scorecard = !comparison.has_third_client();
    let is_scorecard_drawn = has_scorecard && !layout.viewport.is_narrow;
    // A goal needs the room for its checklist.
    let table = (!is_scorecard_drawn).then(|| scorecard.table(!layout.mode.is_challenges()));
    let picture = Picture {
        is_narrow: layout.viewport.is_narrow,
        panel: if has_scorecard { Panel::Scorecard(Box::new(scorecard)) } else { Panel::ThirdClient },
        quorums: [current.config.w, current.config.r],
        on_toggle: can_act.then(|| actions.handler(Actions::toggle_server)),
    };
    let fault_button = can_act.then(|| fault_button(&comparison, &actions, &props.selection));

    let priced = if layout.mode == Mode::Play { rest.require().map(|rest| rest.priced) } else { None };
    let choices = |controls: Controls| match priced {
        Some(priced) => priced(&current, &scores, controls),
        None => controls.fields(&current, &["conflicts", "acks"]),
    };

    let known_fingerprint = || (*fingerprint).clone().unwrap_or_default();
    let page = PageSlots {
        class: "simulated families side-by-side",
        aria_labels: ["The three designs", "Guide and controls"],
        fingerprint: fingerprint.is_some().then_some(&known_fingerprint),
        picture: picture_view(comparison.clone(), picture, &playhead, layout.outcomes()),
        caption: caption_view(&session.config, comparison, &playhead, layout.outcomes()),
        clock: Some(finite_transport(&playhead, &[])),
        selection: (can_act && props.selection.is_open()).then(|| rest.view(|rest| (rest.action_menu)(&props))),
        playhead: Some(playhead),
        controls: controls(&current, table, choices, fault_button),
        tabs: rest.view(|rest| (rest.tabs)(&props)),
        ..PageSlots::default()
    };
    layout.view(&session, page)
}

/// Another run could answer an open question, or would answer a different one.
fn can_change_steps(session: &Session<FamiliesConfig>) -> bool {
    session.access.can_inject_faults && !session.mode().is_asking()
}

#[hook]
fn use_scores(config: &FamiliesConfig) -> Rc<Scores> {
    use_memo(Case::NoFault.applied_to(&config.run_key()), |config| CASES.map(|case| scores(config, case)))
}

/// Returns the scorecard, without the scores that the story has yet to tell or a question asks for.
#[hook]
fn use_scorecard(session: &Session<FamiliesConfig>, actions: &Actions, scores: &Scores) -> Scorecard {
    let playhead = &actions.playhead;
    let mode = session.mode();
    let current = if playhead.is_open_ended() { None } else { Case::of(&session.config) };
    let has_finished = playhead.at >= playhead.end && !mode.is_asking();

    let told = use_memo((), |()| story_cases(&session.state.exercises().story));
    let columns = CASES.map(|case| {
        let is_known = match *mode {
            Mode::Story { .. } if mode.is_scripted() && current == Some(case) => has_finished,
            // A step shows what the story has told so far, however the student got there.
            Mode::Story { index, .. } if mode.is_scripted() => told[..index].contains(&Some(case)),
            _ => !mode.is_asking(),
        };
        is_known.then(|| scores[case as usize].clone())
    });
    Scorecard { columns, current, on_run: can_change_steps(session).then(|| actions.handler(Actions::run_case)) }
}

/// Returns the case of each step of the story.
fn story_cases(story: &[Exercise]) -> Vec<Option<Case>> {
    story.iter().map(|step| Case::of(&scene::parse(&step.scene.query))).collect()
}

const KEYBOARD_HELP: &str = "The run. Space plays and pauses, and the arrow keys step forwards and backwards.";

fn picture_view(comparison: Rc<Comparison>, picture: Picture, playhead: &Playhead, outcomes: Outcomes) -> Html {
    let onkeydown = (outcomes == Outcomes::Shown).then(|| playhead.on_key());
    html! {
        <div class="squared" role="group" tabindex="0" aria-label={KEYBOARD_HELP} data-setting="run do" {onkeydown}>
            { animated(playhead, move |at| picture.view(&ComparisonFrame::at(&comparison, at, outcomes))) }
        </div>
    }
}

fn caption_view(config: &FamiliesConfig, comparison: Rc<Comparison>, playhead: &Playhead, outcomes: Outcomes) -> Html {
    let is_live = playhead.is_open_ended();
    let size_limit = if is_live { Limit::of_size(config) } else { None };

    let text = animated(playhead, move |at| {
        let text = match Limit::of_time(at).or(size_limit) {
            _ if outcomes == Outcomes::Hidden => ASKING.to_owned(),
            Some(limit) if is_live => limit.caption(),
            _ => caption(&ComparisonFrame::at(&comparison, at, outcomes)),
        };
        memo(text, |text| with_terms(text))
    });
    caption_of(text)
}

const HEAL: &str = "Heal the partition";

/// Renders the button for the faults that the picture does not offer.
fn fault_button(comparison: &Comparison, actions: &Actions, selection: &UseStateHandle<ControlsState>) -> Html {
    if !actions.playhead.is_open_ended() {
        let selection = selection.clone();
        let open = move |_| selection.set(ControlsState { selected: Some(Selection::Replica(0)), ..*selection });
        return button("More faults", Callback::from(open));
    }
    let is_partitioned = comparison.lanes[0].faults_at(actions.playhead.at + Tick::from_micros(100)).is_partitioned();
    let onclick = actions.handler(Actions::toggle_partition).reform(move |_| is_partitioned);
    html! { <button type="button" {onclick}>{ if is_partitioned { HEAL } else { "Cut A off" } }</button> }
}

/// Returns the controls. `table` is the scorecard, if the picture lacks it. `choices` adds the story's two settings.
fn controls(
    session: &Session<FamiliesConfig>,
    table: Option<Html>,
    choices: impl FnOnce(Controls) -> Controls,
    fault_button: Option<Html>,
) -> Controls {
    let mut controls = Controls { lacks: &[Tab::Working], ..Controls::default() };
    if session.mode().is_scripted() {
        return Controls { result: table, ..choices(controls).fields(session, &["w", "r"]) };
    }

    if let Some(table) = table {
        controls = controls.with("run", table);
    }
    controls = choices(controls);
    if let Some(button) = fault_button {
        controls = controls.with("do", html! { <span class="act">{ button }</span> });
    }

    let rule = html! { <p class="working"><span>{ with_terms(&strings::reads(&session.config)) }</span></p> };
    Controls { settings: rule, ..controls.fields(session, &["w", "r"]) }
}
