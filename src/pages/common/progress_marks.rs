//! Marks that show how far the student is with a lesson, a lab or a set of cards.

use faultline_platform::format::pluralise;
use faultline_study::progress::activity::LabProgress;
use faultline_ui::icon;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

/// The CSS class of a finished story, or of a full set of goals.
const COMPLETE: &str = "complete";

/// Renders a circle that fills like a pie chart, and has a tick once it is full.
pub fn done_mark(n_done: usize, n_all: usize) -> Html {
    // Clamped, so that a started circle looks neither empty nor full.
    let (label, percent) = match n_done {
        0 => ("Not started", 0),
        _ if n_done < n_all => ("Started", (n_done * 100 / n_all).clamp(6, 94)),
        _ => ("Done", 100),
    };
    html! {
        <svg class="done-mark" viewBox="-18 -18 36 36" role="img" aria-label={label}>
            <circle r="16.5" />
            <circle class="share" r="9" pathLength="100" stroke-dasharray={format!("{percent} 100")} />
            <path d={if percent == 100 { icon::TICK } else { "" }} />
        </svg>
    }
}

/// Renders the [`done_mark`] of a lab's story.
pub fn lab_done_mark(lab: LabProgress) -> Html {
    // The summary counts as one more step.
    done_mark(if lab.is_finished { lab.n_steps + 1 } else { lab.step.unwrap_or(0) }, lab.n_steps + 1)
}

/// Renders the state of a lab's story and challenges in words.
pub fn lab_marks(LabProgress { is_finished, step, n_steps, n_solved, n_challenges }: LabProgress) -> Html {
    let story = match step {
        Some(step) if step == n_steps => Some(mark("started", "Story: only the summary remains".to_owned())),
        Some(step) => Some(mark("started", format!("Story: step {step} of {n_steps}"))),
        None => is_finished.then(|| mark(COMPLETE, "Story".to_owned())),
    };
    let challenges = pluralise(n_challenges, "challenge");
    let challenges = match n_solved {
        _ if n_challenges == 0 => None,
        0 if !is_finished => step.is_none().then(|| mark("", challenges)),
        _ => Some(mark(if n_solved == n_challenges { COMPLETE } else { "" }, format!("{n_solved} of {challenges}"))),
    };
    html! { <>{ for story }{ for challenges }</> }
}

fn mark(class: &'static str, text: String) -> Html {
    let tick = (class == COMPLETE)
        .then(|| html! { <>{ icon::icon(icon::TICK) }<span class="hidden-name">{ "Finished: " }</span></> });
    html! { <span class={classes!("lab-mark", class)}>{ for tick }{ dynamic_text(text) }</span> }
}
