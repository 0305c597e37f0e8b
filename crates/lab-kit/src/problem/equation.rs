//! Renders one line of working.

pub use faultline_study::problem::Equation;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

/// Renders the title in small type, followed by the rule and the calculation.
pub fn view(line: &Equation) -> Html {
    html! { <><small>{ math(&line.title) }</small>{ " " }{ body(line) }</> }
}

/// Renders the rule, the table and the calculation.
pub fn body(line: &Equation) -> Html {
    let rule = (!line.rule.is_empty()).then(|| html! { <span class="rule">{ math(&line.rule) }{ " " }</span> });
    let table = (!line.table.is_empty()).then(|| {
        html! { <table class="cases"><tbody>{ for line.table.iter().map(|cells| row(cells)) }</tbody></table> }
    });
    html! { <>{ for rule }{ for table }{ math(&line.left_side()) }<b>{ dynamic_text(line.result.clone()) }</b></> }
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
