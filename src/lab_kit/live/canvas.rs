//! The interactive cluster views of a live run. Static elements are memoised and re-render only when the state changes;
//! messages re-render on every animation frame.

use std::rc::Rc;

use yew::prelude::*;

use super::actions::is_divided;
use super::draw;
use super::hit_targets::{self, Target, Thing, things};
use super::layout::Board;
use super::main_panel::Sheet;
use super::snapshot::Standing;
use super::ui_state::turn;
use super::view_model::Panel;
use crate::ui::memo::same;
use crate::ui::widgets::changing;

impl Sheet {
    /// Renders one cluster view per system, side by side.
    pub fn pictures(&self) -> Html {
        let panels = self.played.record.panels.iter().zip(&self.boards).enumerate();
        html! {
            <div class={format!("pictures n{}", self.boards.len())}>
                { for panels.map(|(place, (panel, board))| self.picture(place, panel, board)) }
            </div>
        }
    }

    fn picture(&self, place: usize, panel: &Panel, board: &Rc<Board>) -> Html {
        let (at, deeds) = (self.clock.at, &self.played.deeds);
        let (width, height) = board.size;
        let standing = Rc::new(Standing::at(panel, board, deeds, at, self.played.known));
        let divide = (*self.divide).as_ref().map(|links| (links, is_divided(deeds, at, links)));
        let things = things(board, &standing, divide);
        let tally = panel.tally.at(at).map(|(number, rest, is_bad)| {
            html! {
                <p class={if *is_bad { "tally bad" } else { "tally" }}>
                    <b>{ changing(number.clone()) }</b>{ " " }{ changing(rest.clone()) }
                </p>
            }
        });
        let label = format!("{}. The arrow keys choose a thing, Enter breaks or mends it.", self.words.picture);
        let class = classes!("people-picture", divide.is_some_and(|(_, is_cut)| is_cut).then_some("divided"));
        html! {
            <div key={place} class="scene">
                if !panel.title.is_empty() { <h2>{ panel.title }</h2> }
                { for tally }
                <svg {class} role="group" aria-label={label} viewBox={format!("0 0 {width} {height}")}>
                    { same((board.clone(), standing), move |(board, standing)| {
                        draw::things(board, standing, &format!("panel-{place}"))
                    }) }
                    { draw::messages(panel, board, at) }
                    { same((board.clone(), draw::speeches(panel, at)), |(board, speeches)| {
                        draw::people(board, speeches)
                    }) }
                    { self.hands(place, things, board) }
                </svg>
            </div>
        }
    }

    /// Renders the hit targets over the drawing. They are memoised, so animation does not touch them.
    fn hands(&self, place: usize, things: Vec<Thing>, board: &Rc<Board>) -> Html {
        let (on_deed, turner) = (self.on_deed.clone(), self.turner.clone());
        let invitation = self.words.invite;
        let is_invited = self.played.deeds.is_empty() && place == 0;
        same((things, board.clone(), is_invited), move |(things, board, is_invited)| {
            let on_press = {
                let (things, on_deed, turner) = (things.clone(), on_deed.clone(), turner.clone());
                Callback::from(move |pressed: usize| match things.get(pressed) {
                    Some(Thing { action: Some(action), .. }) => on_deed.emit(action.clone()),
                    Some(Thing { target: Target::More(server), .. }) => {
                        let server = *server;
                        turn(&turner, move |glance| glance.more = Some(server).filter(|it| glance.more != Some(*it)));
                    }
                    _ => {}
                })
            };
            let is_first = |thing: &Thing| matches!(thing.target, Target::Server(_) | Target::Divide);
            let first = things.iter().position(is_first).unwrap_or(0);
            let asked = is_invited.then_some(invitation.0);
            // The prompt has its own group, so that removing it does not recreate the focused button.
            html! {
                <g>
                    { hit_targets::buttons(things, board, first, asked, &on_press) }
                    <g>{ for is_invited.then(|| invite(things, board, invitation)) }</g>
                </g>
            }
        })
    }
}

/// Renders the prompt next to the target that the user should try first.
fn invite(things: &[Thing], board: &Board, (target, words): (Target, &'static str)) -> Html {
    let Some(Thing { at: (x, y), .. }) = things.iter().find(|thing| thing.target == target) else {
        return Html::default();
    };
    let below = match target {
        Target::Server(place) => board.servers[usize::from(place)].size.1 / 2.0 + 20.0,
        _ => 40.0,
    };
    let letters = match board.is_tall {
        true => "14",
        false if board.size.0 < 500.0 => "19",
        false => "16",
    };
    let y = (y + below).min(board.size.1 - 3.0);
    html! { <text class="invite" x={draw::n(*x)} y={draw::n(y)} font-size={letters}>{ words }</text> }
}
