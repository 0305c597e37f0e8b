//! Verdicts about a run: what was promised, whether it holds, and where one can see it.

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::playback::Playhead;
use super::strings;
use crate::ui::widgets::changing;

/// A verdict.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VerdictLine {
    /// The property, such as `No stale read`.
    pub name: String,
    pub standing: Standing,
    /// Why, in a sentence.
    pub sentence: String,
    /// Where the run shows it.
    pub show_at: Option<Tick>,
}

/// How a promise came off in a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Standing {
    Kept,
    Broken,
    /// Nothing happened that could have broken it.
    NotTested,
    /// The check gave up.
    Undecided,
}

/// The verdicts in a line that unfolds.
pub fn folded_verdicts(lines: &[VerdictLine], playhead: &Playhead) -> Html {
    folded_with(lines, playhead, &|_| Html::default())
}

/// The same with `more` in each verdict, by its place.
pub fn folded_with(lines: &[VerdictLine], playhead: &Playhead, more: &dyn Fn(usize) -> Html) -> Html {
    let count = |standing: Standing| lines.iter().filter(|line| line.standing == standing).count();
    let (class, sign, headline) = match count(Standing::Broken) {
        0 => ("holds", "✓", strings::all_kept(count(Standing::Kept))),
        n => ("broken", "✗", strings::some_broken(n)),
    };
    html! {
        <details class={classes!("promises-line", class)}>
            <summary>
                <span class="sign" aria-hidden="true">{ sign }</span>
                <span role="status">{ changing(headline) }</span>
            </summary>
            { verdicts_with(lines, playhead, more) }
        </details>
    }
}

/// The verdicts, each with its sign, its word and the way to where it shows.
pub fn verdicts(lines: &[VerdictLine], playhead: &Playhead) -> Html {
    verdicts_with(lines, playhead, &|_| Html::default())
}

/// The same with `more` in each, by its place.
pub fn verdicts_with(lines: &[VerdictLine], playhead: &Playhead, more: &dyn Fn(usize) -> Html) -> Html {
    html! {
        <>
            <p class="verdicts-when">{ strings::AT_THE_END }</p>
            <ul class="verdicts">{ for lines.iter().enumerate().map(|(at, line)| verdict(line, playhead, more(at))) }</ul>
        </>
    }
}

fn verdict(line: &VerdictLine, playhead: &Playhead, more: Html) -> Html {
    let (class, sign, word) = match line.standing {
        Standing::Kept => ("holds", "✓", strings::KEPT),
        Standing::Broken => ("broken", "✗", strings::BROKEN),
        Standing::NotTested => ("unknown", "–", strings::NOT_TESTED),
        Standing::Undecided => ("unknown", "–", strings::UNDECIDED),
    };
    let show = line.show_at.map(|at| {
        let playhead = playhead.clone();
        let onclick = Callback::from(move |_| playhead.go(at));
        let label = strings::show(&line.name, at);
        html! { <button type="button" {onclick} aria-label={label}>{ strings::SHOW_ME }</button> }
    });
    html! {
        <li key={line.name.clone()} {class}>
            <span class="sign" aria-hidden="true">{ sign }</span>
            <div>
                <strong>{ &line.name }</strong>{ ": " }<em>{ changing(word) }</em>
                <p>{ changing(line.sentence.clone()) }</p>
            </div>
            { show.unwrap_or_default() }
            { more }
        </li>
    }
}
