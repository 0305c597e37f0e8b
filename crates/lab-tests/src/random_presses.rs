//! Seeded random sequences of presses, edits, undo and reload. After each one the text is about the scene on screen,
//! and the URL restores both.

use faultline_lab_kit::descriptor::LabSpec;
use faultline_lab_kit::page_state::{Action, KEYS, Mode, Move, PageState, Phase, scene};
use faultline_model::units::prng;
use faultline_model::units::tick::Tick;
use faultline_platform::content::{self, Exercise};
use faultline_ui::undo_step::UndoStep;
use faultline_viz::cluster::actions::UserActionKind;
use rand::seq::IndexedRandom;
use rand::{Rng, RngExt};

use crate::live::LiveControls;
use crate::page::{RenderedPage, offered_values, open, press, set};

const N_SEEDS: u64 = 6;
const N_PRESSES: usize = 150;

pub fn check<C: LabSpec>(live: Option<LiveControls<C>>) {
    assert!(C::SETTINGS.iter().all(|row| !KEYS.contains(&row.key)), "a setting has one of the page's own keys");
    for seed in 0..N_SEEDS {
        let rng = &mut prng::stream(seed, "presses", C::LAB);
        let mut state = open::<C>(if seed % 3 == 2 { "present=1" } else { "" });
        for nth in 0..N_PRESSES {
            let next = random_press(rng, &state, live.as_ref());
            check_state(&next, &format!("seed {seed}, press {nth}: {} → {}", state.to_query(), next.to_query()));
            state = next;
        }
        // Rendering runs the model, so only the last state of each sequence is drawn.
        let page = RenderedPage::new(&state);
        assert_eq!(page.attribute("data-asking").is_some(), state.mode().is_asking(), "{}", state.to_query());
    }
}

fn check_state<C: LabSpec>(state: &PageState<C>, context: &str) {
    let is_about_the_scene = match state.mode() {
        Mode::Story { step, phase, .. } => {
            scene::fits(state.scene(), state.mode().shown().unwrap_or(step)) != (*phase == Phase::TakenOver)
        }
        Mode::Challenge { exercise, .. } if state.mode().is_prediction() => {
            scene::is_same(state.scene(), &scene::parse(&exercise.scene.query))
        }
        _ => true,
    };
    assert!(is_about_the_scene, "the text is about another scene; {context}");
    let reloaded = open::<C>(&state.to_query());
    assert_eq!(reloaded.to_query(), state.to_query(), "{context}");
    assert_eq!(
        (unjudged(reloaded.mode()), reloaded.is_presented),
        (unjudged(state.mode()), state.is_presented),
        "{context}"
    );
    assert_eq!(reloaded.warnings, [], "{context}");
}

/// Forgets whether a goal is reached, which a reloaded page judges again.
fn unjudged(mode: &Mode) -> Mode {
    let mut mode = mode.clone();
    if let Mode::Story { phase, .. } | Mode::Challenge { phase, .. } = &mut mode
        && let Phase::Attempt { is_reached, .. } = phase
    {
        *is_reached = false;
    }
    mode
}

fn random_press<C: LabSpec>(rng: &mut impl Rng, state: &PageState<C>, live: Option<&LiveControls<C>>) -> PageState<C> {
    let exercises = content::exercises(C::LAB);
    let all: Vec<&Exercise> = exercises.story.iter().chain(&exercises.challenges).collect();
    let other = &all.choose(rng).expect("the lab has a story").scene.query;
    match rng.random_range(0..10) {
        0 => open(&state.to_query()),
        1 => state.reduce(Action::Open(faultline_platform::query::encode_scene(other))),
        2 => {
            // By chance, the user builds the scene of some exercise.
            let scene: C = scene::parse(other);
            let next = state
                .reduce(Action::Edit { undo_step: UndoStep::New, change: Box::new(move |config| *config = scene) });
            assert!(*state.mode() != Mode::Play || *next.mode() == Mode::Play, "an edit has left Play");
            next
        }
        3..=5 => {
            let next = random_edit(rng, state, live);
            let has_stayed =
                state.mode().is_same_place(next.mode()) && next.scene() != state.scene() && next.can_undo();
            let undone = press(&next, Move::Undo);
            assert!(
                !has_stayed || undone.mode() == state.mode() && press(&undone, Move::Redo).screen() == next.screen()
            );
            next
        }
        _ => press(state, random_move(rng, state)),
    }
}

fn random_edit<C: LabSpec>(rng: &mut impl Rng, state: &PageState<C>, live: Option<&LiveControls<C>>) -> PageState<C> {
    let live = live
        .zip(scene::live_until(state.scene()))
        .map(|(live, until)| (live, until + Tick(rng.random_range(0..40_000))));
    if let Some((live, at)) = live.filter(|_| rng.random()) {
        let fault = (live.pressable)(state.scene(), at).choose(rng).expect("a server can crash").clone();
        return (live.act)(state, at, UserActionKind::Step(fault));
    }
    let rows = C::SETTINGS.iter().filter(|row| !row.label.is_empty());
    let controls: Vec<_> =
        rows.filter_map(|row| Some((row.key, offered_values(&row.value.control(state.scene()))?))).collect();
    let Some((key, values)) = controls.choose(rng) else { return state.clone() };
    let value = values.choose(rng).expect("a control has values");
    match live.filter(|(live, _)| live.timed_keys.contains(key)) {
        Some((live, at)) => (live.act)(state, at, UserActionKind::Set(key, value.clone())),
        None => set(state, key, value),
    }
}

/// Returns any move, whether or not its button is on screen: a press may arrive after the page has moved on.
fn random_move<C: LabSpec>(rng: &mut impl Rng, state: &PageState<C>) -> Move {
    let exercises = content::exercises(C::LAB);
    let challenge = exercises.challenges.choose(rng).expect("the lab has challenges");
    let moves = [
        Move::OpenStep(rng.random_range(0..=exercises.story.len() as u32) as usize),
        Move::OpenStep(state.next_step().map_or(0, |(next, _)| next)),
        Move::ResumeStory,
        Move::Play,
        Move::Explore,
        Move::ListChallenges,
        Move::OpenChallenge(challenge),
        Move::OpenChallenge(challenge),
        Move::Answer(Some(rng.random_range(0..4_u32) as usize)),
        Move::Answer(None),
        Move::Replay,
        Move::Hint,
        Move::ShowSolution,
        Move::StartAgain,
        Move::GoalReached,
        Move::Ask(["What happens?", "3", ""].choose(rng).expect("not empty").to_string()),
        if rng.random_ratio(1, 4) { Move::EndPresentation } else { Move::Replay },
        Move::Undo,
        Move::Redo,
    ];
    moves.choose(rng).expect("not empty").clone()
}
