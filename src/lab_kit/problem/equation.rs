//! Renders one line of working.

use yew::prelude::*;

pub use crate::study::problem::Equation;
use crate::ui::widgets::dynamic_text;

impl Equation {
    /// Renders the title in small type, followed by the rule and the calculation.
    pub fn view(&self) -> Html {
        html! { <><small>{ math(&self.title) }</small>{ " " }{ self.body() }</> }
    }

    /// Renders the rule, the table and the calculation.
    pub fn body(&self) -> Html {
        let rule = (!self.rule.is_empty()).then(|| html! { <span class="rule">{ math(&self.rule) }{ " " }</span> });
        let table = (!self.table.is_empty()).then(|| {
            html! { <table class="cases"><tbody>{ for self.table.iter().map(|cells| row(cells)) }</tbody></table> }
        });
        html! { <>{ for rule }{ for table }{ math(&self.left_side()) }<b>{ dynamic_text(self.result.clone()) }</b></> }
    }
}

fn row(cells: &[String]) -> Html {
    let Some((name, others)) = cells.split_first() else { return Html::default() };
    html! { <tr><th scope="row">{ math(name) }</th>{ for others.iter().map(|cell| html! { <td>{ math(cell) }</td> }) }</tr> }
}

/// Renders a formula, with each `^(…)` as a superscript and each `_(…)` as a subscript.
pub fn math(formula: &str) -> Html {
    let mut pieces = Vec::new();
    let mut rest = formula;
    while let Some(start) = rest.as_bytes().windows(2).position(|pair| matches!(pair, b"^(" | b"_(")) {
        let Some((script, after)) = rest[start + 2..].split_once(')') else { break };
        let tag = if rest[start..].starts_with('^') { "sup" } else { "sub" };
        pieces.push(html! { <>{ &rest[..start] }<@{tag}>{ script }</@></> });
        rest = after;
    }
    html! { <span key={formula.to_owned()}>{ for pieces }{ rest }</span> }
}
