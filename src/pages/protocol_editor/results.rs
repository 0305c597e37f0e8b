//! The results panel (which checks pass and what to do next) and the navigation through the challenge sequence.

use faultline_script::challenges::LADDER;
use faultline_script::transcript::Transcript;
use yew::prelude::*;

use super::params::{Draft, Task};
use super::storage::Kept;
use super::{Hunting, strings};
use crate::platform::embed;
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::ui::widgets::{button, changing, nothing, paragraph};

/// The inputs of the results panel.
pub struct Results<'a> {
    pub task: &'a Task,
    /// Whether the displayed scenario is the challenge's default, with no faults.
    pub is_calm: bool,
    /// The displayed run.
    pub transcript: &'a Transcript,
    pub(super) hunting: &'a Hunting,
    /// Plays the displayed run.
    pub on_watch: Callback<MouseEvent>,
}

impl Results<'_> {
    /// Returns whether the search found no counterexample and the displayed run passes too.
    pub fn is_solved(&self) -> bool {
        let is_good = self.transcript.silence.is_none() && self.transcript.trouble.is_none();
        is_good && self.has_held() == Some(true)
    }

    /// Returns whether the search found no counterexample, or `None` if it has not finished.
    fn has_held(&self) -> Option<bool> {
        if let Hunting::Over(hunted) = self.hunting { Some(hunted.found.is_none()) } else { None }
    }

    /// Renders the three checks and the next step.
    pub fn view(&self) -> Html {
        let Results { task, transcript, .. } = self;
        let silence = transcript.silence.as_deref().map(|silence| strings::trouble(0, silence));
        let trouble = transcript.trouble.as_ref().map(|(line, text)| strings::trouble(*line, text));
        html! {
            <section class="results" aria-label={strings::RESULTS}>
                <ul>
                    { goal(strings::ANSWERS, Some(silence.is_none()), silence.unwrap_or_default()) }
                    { goal(task.challenge.goal, Some(trouble.is_none()), trouble.unwrap_or_default()) }
                    { goal(strings::SEARCHED, self.has_held(), String::new()) }
                </ul>
                <div role="status">{ self.next() }</div>
            </section>
        }
    }

    /// Renders the search's progress or result, and what to do next.
    fn next(&self) -> Html {
        let Results { task, transcript, is_calm, .. } = self;
        match self.hunting {
            Hunting::Underway(permille) => html! {
                <p key="hunt">
                    { strings::HUNTING }{ " " }
                    <progress max="1000" value={permille.to_string()} aria-label={strings::HUNTING} />
                </p>
            },
            Hunting::Over(hunted) => html! {
                <div key="over">
                    { paragraph(strings::hunted(hunted)) }
                    if self.is_solved() {
                        { solved(task) }
                    } else if hunted.found.is_some() {
                        { self.mend() }
                    } else {
                        { nothing() }
                    }
                </div>
            },
            Hunting::Idle if transcript.trouble.is_some() => html! { <div key="mend">{ self.mend() }</div> },
            // The program now passes the counterexample that it failed before.
            Hunting::Idle if !is_calm => html! { <div key="next">{ paragraph(strings::MENDED) }</div> },
            Hunting::Idle => html! { <div key="next">{ paragraph(strings::BEGIN) }</div> },
        }
    }

    /// Renders the hint and the replay button after a violation.
    fn mend(&self) -> Html {
        let hint = if self.task.is_own() { "" } else { self.task.challenge.hint };
        html! {
            <p class="mend">
                { button(strings::WATCH, self.on_watch.clone()) }{ " " }
                <span class="hint-of-task">{ changing(hint) }{ " " }</span>{ changing(strings::MEND) }
            </p>
        }
    }
}

fn goal(text: &'static str, is_good: Option<bool>, more: String) -> Html {
    let (class, sign) = match is_good {
        Some(true) => ("good", "✓"),
        Some(false) => ("bad", "✗"),
        None => ("open", "○"),
    };
    html! {
        <li key={text} {class}>
            <span class="sign" aria-hidden="true">{ changing(sign) }</span>
            <span class="hidden-name">{ changing(strings::standing(is_good)) }</span>
            { text }{ " " }<span class="why">{ changing(more) }</span>
        </li>
    }
}

/// Renders the challenge's takeaway and a link to the next one.
fn solved(task: &Task) -> Html {
    if task.is_own() {
        return html! { <div class="solved">{ paragraph(strings::HAND_IN) }</div> };
    }
    let next = LADDER.iter().skip_while(|other| other.name != task.challenge.name).nth(1);
    // An embed shows a single challenge.
    let next = next.filter(|_| !embed::is_on());
    html! {
        <div class="solved">
            { paragraph(task.challenge.lesson) }
            { for next.map(|next| html! {
                <p><Link to={Route::Write} query={Draft::of(Task::of(next)).to_query()} class="button primary">
                    { format!("Next: {}", next.title) }
                </Link></p>
            }) }
        </div>
    }
}

/// Renders the challenge list, marking those that are started or solved.
pub fn ladder(task: &Task, standings: &[Kept]) -> Html {
    let is_current = |name: &str| !task.is_own() && name == task.challenge.name;
    let step = |(place, challenge): (usize, &'static faultline_script::challenges::Challenge)| {
        let query = Task::of(challenge).to_query();
        let current = is_current(challenge.name).then_some("step");
        let kept = standings.get(place);
        let is_solved = kept.is_some_and(|kept| kept.is_solved);
        let is_begun = kept.is_some_and(|kept| kept.program.as_deref().is_some_and(|it| it != challenge.starter));
        let (class, mark, progress) = match (is_solved, is_begun) {
            (true, _) => ("done", "✓".to_owned(), strings::SOLVED),
            (false, true) => ("begun", (place + 1).to_string(), strings::BEGUN),
            _ => ("open", (place + 1).to_string(), ""),
        };
        html! {
            <li key={challenge.name} {class} aria-current={current}>
                <Link to={Route::Write} {query}>
                    <span class="rung">{ changing(mark) }</span>{ " " }<span class="name">{ challenge.title }</span>
                    <span class="hidden-name">{ changing(progress) }</span>
                </Link>
            </li>
        }
    };
    html! {
        <nav class="ladder" aria-label={strings::CHALLENGES}><ol>{ for LADDER.iter().enumerate().map(step) }</ol></nav>
    }
}
