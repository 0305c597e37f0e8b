//! What came of the requests under systems side by side: what each client saw, which writes conflicted, what was
//! promised.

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

/// A system's name and what its run came to.
pub type Named<'a> = (&'static str, &'a Account);

/// A row a request, a column a system.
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

/// The request, as a button that goes there.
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

/// The conflicting writes and what became of them.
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

/// What was promised, and whether it holds, for each system.
pub fn promises(sides: &[Named], playhead: &Playhead) -> Html {
    promises_with(sides, playhead, &|_, _| Html::default())
}

/// The same with `more` in each verdict of each system.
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
