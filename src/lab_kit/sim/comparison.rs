//! Panels that compare systems side by side: client results, conflicting writes and verdicts.

use faultline_model::history::Operation;
use yew::prelude::*;

use super::client_stats::Account;
use super::counterexample::Breaking;
use super::panels::{ranked, verdict_lines};
use super::strings;
use crate::ui::table::{Row, table, text};
use crate::ui::widgets::{hint, panel};
use crate::viz::playback::Playhead;
use crate::viz::verdicts::verdicts_with;

/// A system's name and statistics.
pub type Named<'a> = (&'static str, &'a Account);

/// Renders a table of client results with a row per request and a column per system.
pub fn seen(sides: &[Named], playhead: &Playhead) -> Html {
    let Some((_, first)) = sides.first() else { return Html::default() };
    let row = |operation: &Operation| {
        let cells = sides.iter().map(|(_, side)| answer(side, operation, first)).collect();
        Row { class: "", name: go_to(operation, playhead), cells }
    };
    let names = sides.iter().map(|(name, _)| text(*name));
    let columns: Vec<Html> = std::iter::once(text(strings::REQUEST)).chain(names).collect();
    let rows = first.operations().iter().map(row).collect();
    panel("seen", strings::SEEN, vec![table(strings::SEEN, &columns, rows), hint(strings::SEEN_HINT)])
}

/// Renders a request as a button that moves the playhead to it.
fn go_to(operation: &Operation, playhead: &Playhead) -> Html {
    let (playhead, at) = (playhead.clone(), operation.invoked);
    let onclick = Callback::from(move |_| playhead.go(at));
    html! { <button type="button" {onclick}>{ strings::request(operation) }</button> }
}

fn answer(side: &Account, operation: &Operation, first: &Account) -> Html {
    let Some(own) = side.counterpart(operation, first.operations()) else { return Html::default() };
    let (class, text) = strings::saw(side, own);
    html! { <span {class}>{ text }</span> }
}

/// Renders each system's conflicting writes and how they were resolved.
pub fn healing(sides: &[Named]) -> Html {
    let of_side = |(name, side): &Named| {
        let sentences = side.conflicts.iter().map(|conflict| strings::conflict(conflict, side.operations()));
        let mut sentences: Vec<String> = sentences.collect();
        if sentences.is_empty() {
            sentences.push(strings::NO_CONFLICT.to_owned());
        }
        html! {
            <li key={*name}>
                <strong>{ *name }</strong>
                { for sentences.into_iter().enumerate().map(|(at, sentence)| html! { <p key={at}>{ sentence }</p> }) }
            </li>
        }
    };
    let list = html! { <ul class="conflicts">{ for sides.iter().map(of_side) }</ul> };
    panel("healing", strings::HEALING, vec![list, hint(strings::HEALING_HINT)])
}

/// Renders each system's verdicts.
pub fn promises(sides: &[Named], playhead: &Playhead) -> Html {
    promises_with(sides, playhead, &|_, _| Html::default())
}

/// Like [`verdict_table`], and appends the output of `more` to each verdict.
pub fn promises_with(sides: &[Named], playhead: &Playhead, more: &Breaking) -> Html {
    let of_side = |(at, (name, side)): (usize, &Named)| {
        let ranked = ranked(&side.experiment);
        let more = |line: usize| more(at, ranked[line].property);
        let verdicts = verdicts_with(&verdict_lines(&side.experiment), playhead, &more);
        html! { <div key={*name}><h3>{ *name }</h3>{ verdicts }</div> }
    };
    let sides = html! { <div class="beside-systems">{ for sides.iter().enumerate().map(of_side) }</div> };
    panel("promises", strings::VERDICTS, vec![sides])
}
