//! Renders one line of working.

use yew::prelude::*;

pub use crate::study::problem::Equation;
use crate::ui::widgets::dynamic_text;

impl Equation {
    /// Renders the title in small type, followed by the calculation.
    pub fn view(&self) -> Html {
        html! {
            <><small>{ math(&self.title) }</small>{ " " }{ math(&self.left_side()) }<b>{ dynamic_text(self.result.clone()) }</b></>
        }
    }
}

/// Renders a formula, with each `^(…)` as a superscript.
pub fn math(formula: &str) -> Html {
    let pieces = formula.split("^(").enumerate().map(|(nth, piece)| match piece.split_once(')') {
        Some((exponent, rest)) if nth > 0 => html! { <><sup>{ exponent }</sup>{ rest }</> },
        _ => html! { <>{ piece }</> },
    });
    html! { <span key={formula.to_owned()}>{ for pieces }</span> }
}
