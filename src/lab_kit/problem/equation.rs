//! One line of working: a calculation in words and numbers.

use yew::prelude::*;

use crate::ui::widgets::dynamic_text;

/// A calculation in words and numbers.
#[derive(Debug, Clone, PartialEq)]
pub struct Equation {
    pub title: String,
    /// Exponents are written `e^(−x)`. Empty if there is nothing to calculate.
    pub formula: String,
    pub result: String,
}

impl Equation {
    /// Creates an equation, leaving out a formula that only repeats the result.
    pub fn new(title: String, formula: String, result: String) -> Equation {
        Equation { title, formula: if formula == result { String::new() } else { formula }, result }
    }

    /// Returns what stands before the result: the formula and an equals sign, or nothing.
    pub fn left_side(&self) -> String {
        if self.formula.is_empty() { String::new() } else { format!("{} = ", self.formula) }
    }

    /// Renders the title in small type, followed by the calculation.
    pub fn view(&self) -> Html {
        html! {
            <><small>{ math(&self.title) }</small>{ " " }{ math(&self.left_side()) }<b>{ dynamic_text(self.result.clone()) }</b></>
        }
    }
}

/// Renders a formula, with each `^(…)` as a superscript.
pub fn math(formula: &str) -> Html {
    let piece = |(nth, piece): (usize, &str)| match piece.split_once(')').filter(|_| nth > 0) {
        Some((exponent, rest)) => html! { <><sup>{ exponent }</sup>{ rest }</> },
        None => html! { <>{ piece }</> },
    };
    html! { <span key={formula.to_owned()}>{ for formula.split("^(").enumerate().map(piece) }</span> }
}
