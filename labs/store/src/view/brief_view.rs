//! An open brief: its requirements with the results of their drills, and the student's answer: a design, or the
//! reason that there is none.

use faultline_lab_kit::frame::STAGE_ID;
use faultline_lab_kit::guide::challenges::{CHALLENGES, HINT, SHOW, heading, onward};
use faultline_lab_kit::guide::choices::{praise, verdict_line};
use faultline_lab_kit::layout::{LabLayout, OwnGoal};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::page_state::{Help, Move, Phase};
use faultline_platform::browser;
use faultline_platform::content::{Exercise, Requirement};
use faultline_platform::format::pluralise;
use faultline_ui::term::with_terms;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::exhibit::Testing;
use crate::run::brief::{Pair, pairs, par, requirement};
use crate::settings::{StoreConfig, Test};

const FEWEST_NODES: &str = "Use as few nodes as you can.";
const WHY_IMPOSSIBLE: &str = "Why? Choose the two requirements that no design can meet together.";

struct Brief<'a> {
    session: &'a Session<StoreConfig>,
    layout: &'a LabLayout,
    testing: &'a Testing,
    goal: &'a Exercise,
    help: Help,
    /// The fewest nodes that can meet it.
    par: Option<usize>,
    /// The reasons on offer if it is impossible. Otherwise there are none.
    reasons: Vec<Pair>,
}

/// How the list shows the state of a requirement.
struct CheckMark {
    class: &'static str,
    sign: &'static str,
    /// What a screen reader says in place of the sign.
    spoken: &'static str,
}

/// Judges and renders the open brief, if there is one.
pub fn open_brief(session: &Session<StoreConfig>, layout: &LabLayout, testing: &Testing) -> Option<OwnGoal> {
    let (goal, Phase::Attempt { help, .. }) = session.mode().exercise()? else { return None };
    let par = par(goal);
    let reasons = if par.is_none() { pairs(goal) } else { Vec::new() };
    let brief = Brief { session, layout, testing, goal, help, par, reasons };
    let is_met = match testing.drills.as_ref() {
        Some(drills) => testing.touring().is_none() && drills.failures.iter().all(Option::is_none),
        None => brief.chosen_reason().is_some_and(Pair::is_conflict),
    };
    Some(OwnGoal { is_met, view: brief.view(is_met) })
}

/// Whether an answer starts the tour of its test.
#[derive(Clone, Copy, PartialEq)]
enum Tour {
    Played,
    Skipped,
}

impl Brief<'_> {
    fn view(&self, is_met: bool) -> Html {
        let checks = self.goal.requirements().iter().enumerate().filter_map(|(index, it)| self.check(index, it));
        let (words, buttons) = if is_met { self.success() } else { (self.advice(), self.answers()) };
        let question = (self.claims_impossible() && !self.reasons.is_empty() && !is_met).then(|| self.question());
        html! {
            <section key="goal" class="guide challenges goal design-brief" aria-label={CHALLENGES}>
                { heading(self.layout, self.goal) }
                <p class="say" tabindex="-1">{ with_terms(&self.goal.prompt) }{ " " }{ FEWEST_NODES }</p>
                <ul class="checks">{ for checks }</ul>
                <div class="words" data-announce="guide">
                    <p class="hidden-name">{ dynamic_text(self.summary()) }</p>
                    { words }
                    <div>{ for question }</div>
                </div>
                <div class="moves">{ for buttons }</div>
            </section>
        }
    }

    /// Lists the requirements and, once a test is over, its result. A guard counts only if it is broken, as in the list.
    fn summary(&self) -> String {
        let is_touring = self.testing.touring().is_some();
        let drills = if is_touring { None } else { self.testing.drills.as_ref().as_ref() };

        let mut required = Vec::new();
        let mut failed = Vec::new();
        let mut n_passed = 0;
        for (index, condition) in self.goal.requirements().iter().enumerate() {
            let Some((_, text)) = requirement(&condition.name, &condition.value) else { continue };
            if drills.is_some_and(|drills| matches!(drills.failures.get(index), Some(Some(_)))) {
                failed.push(text.clone());
            } else if !condition.is_kept {
                n_passed += 1;
            }
            if !condition.is_kept {
                required.push(text);
            }
        }

        let mut text = format!("Requirements: {}. ", required.join("; "));
        if drills.is_some() {
            text += &format!("{n_passed} of {} passed. ", n_passed + failed.len());
        }
        if !failed.is_empty() {
            text += &format!("Failed: {}. ", failed.join("; "));
        }
        text
    }

    fn claims_impossible(&self) -> bool {
        matches!(self.session.config.test, Test::Impossible(_))
    }

    fn chosen_reason(&self) -> Option<&Pair> {
        let Test::Impossible(Some(index)) = self.session.config.test else { return None };
        self.reasons.get(usize::from(index))
    }

    /// Asks why the brief is impossible, with the verdict on a wrong reason.
    fn question(&self) -> Html {
        let button = |(index, Pair([(_, first), (_, second)])): (u8, &Pair)| {
            let onclick = self.on_answer(Test::Impossible(Some(index)), Tour::Skipped);
            html! { <button type="button" {onclick}>{ dynamic_text(format!("{first} + {second}")) }</button> }
        };
        let verdict = self.chosen_reason().map(|Pair([(_, first), (_, second)])| {
            verdict_line(Some(false), format!("Some designs meet both “{first}” and “{second}”."))
        });
        html! {
            <div class="reasons" role="group" aria-label={WHY_IMPOSSIBLE}>
                <p>{ WHY_IMPOSSIBLE }</p>
                { for (0..).zip(&self.reasons).map(button) }
                <div>{ for verdict }</div>
            </div>
        }
    }

    /// Returns a handler that gives an answer, and plays its run even if the answer is the same as before.
    fn on_answer(&self, test: Test, tour: Tour) -> Callback<MouseEvent> {
        let session = self.session.clone();
        let stop = self.testing.stop.setter();
        Callback::from(move |_| {
            stop.set((tour == Tour::Played && !browser::prefers_reduced_motion()).then_some(0));
            session.restart(StoreConfig { test, trace: None, ..session.config.resumed() });
            if matches!(test, Test::On(_)) {
                browser::scroll_up_to(&format!("#{STAGE_ID}"));
            }
        })
    }

    /// Renders a requirement with its test result, and a button that shows a failure.
    fn check(&self, index: usize, condition: &Requirement) -> Option<Html> {
        let (_, text) = requirement(&condition.name, &condition.value)?;
        // During the tour, a result appears only after its drill has been shown.
        let is_tour_past = self.testing.touring().is_none_or(|(current, _)| index < *current);
        let drills = if is_tour_past { self.testing.drills.as_ref().as_ref() } else { None };
        let result = drills.and_then(|drills| drills.failures.get(index));
        let failure = result.and_then(Option::as_ref);

        let CheckMark { class, sign, spoken } = if failure.is_some() {
            CheckMark { class: "broken", sign: "✗", spoken: "Failed: " }
        } else if condition.is_kept {
            CheckMark { class: "kept", sign: "✓", spoken: "" }
        } else if result.is_some() {
            CheckMark { class: "met", sign: "✓", spoken: "Passed: " }
        } else {
            CheckMark { class: "open", sign: "○", spoken: "Not tested: " }
        };
        let is_intact_guard = condition.is_kept && failure.is_none();

        let replay = failure.map(|failure| {
            let name = if failure.witness.is_some() { "Replay" } else { "Show" };
            let onclick = self.on_answer(Test::On(Some(index as u8)), Tour::Skipped);
            html! {
                <button type="button" class="plain" aria-label={format!("{name}: {text}")} {onclick}>
                    { dynamic_text(name) }
                </button>
            }
        });

        Some(html! {
            <li key={condition.name.clone()} {class} hidden={is_intact_guard} data-condition={condition.to_option()}>
                <span aria-hidden="true">{ sign }</span>
                <span><span class="hidden-name">{ spoken }</span>{ dynamic_text(text) }</span>
                { for replay }
            </li>
        })
    }

    fn advice(&self) -> Html {
        let is_wrong = self.par.is_some() && self.claims_impossible();
        let verdict = is_wrong.then(|| verdict_line(Some(false), "No, it can be done.".to_owned()));
        let hint = (self.help != Help::None).then(|| html! { <p class="advice">{ with_terms(&self.goal.hint) }</p> });
        html! { <><div>{ for verdict }</div><div>{ for hint }</div></> }
    }

    /// Renders the button for the next help, if there is any.
    fn help_button(&self) -> Option<Html> {
        if self.help == Help::None {
            return Some(self.layout.move_button("plain", HINT, Move::Hint));
        }
        // An embed's locks would bend the solution.
        self.layout.access.can_replace_scene.then(|| self.layout.move_button("plain", SHOW, Move::ShowSolution))
    }

    fn answers(&self) -> Vec<Html> {
        let name = if self.testing.touring().is_some() { "Testing …" } else { "Test my design" };
        let on_test = self.on_answer(Test::On(None), Tour::Played);
        let on_impossible = self.on_answer(Test::Impossible(None), Tour::Skipped);
        let mut buttons = vec![
            html! {
                <button type="button" class="primary" data-setting="test" onclick={on_test}>
                    { dynamic_text(name) }
                </button>
            },
            html! { <button type="button" onclick={on_impossible}>{ "It is impossible" }</button> },
        ];
        buttons.extend(self.help_button());
        buttons
    }

    fn success(&self) -> (Html, Vec<Html>) {
        let cost = self.session.config.scenario.topology.nodes().len();
        let nodes = pluralise(cost, "node");
        let cheaper = self.par.filter(|par| *par < cost);
        let verdict = match (self.par, self.help) {
            (None, Help::Solution) => "No design can do this.".to_owned(),
            (None, _) => "Right: no design can do this.".to_owned(),
            (Some(par), _) if par != cost => format!("Goal reached with {nodes}."),
            (_, Help::Solution) => format!("One of the cheapest designs: {nodes}."),
            _ => format!("Goal reached with the minimum, {nodes}."),
        };
        let text = cheaper.map(|par| format!("The cheapest design that passes has {par} nodes. Can you find it?"));
        let takeaway = with_terms(text.as_ref().unwrap_or(&self.goal.takeaway));
        let words = html! { <div class="takeaway">{ praise(&verdict) }<p>{ takeaway }</p></div> };

        let other = if !self.layout.access.can_replace_scene {
            None
        } else if cheaper.is_some() {
            Some(self.layout.move_button("", "Show the cheapest", Move::ShowSolution))
        } else if self.help == Help::Solution {
            Some(self.layout.move_button("", "Try it myself", Move::StartAgain))
        } else {
            None
        };
        (words, onward(self.layout, self.goal).into_iter().chain(other).collect())
    }
}
