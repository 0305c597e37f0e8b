//! The Theory tab on a mission without repair.

use faultline_lab_kit::problem::equation::math;
use faultline_lab_kit::sections::theory::{Chapter, main_idea};
use faultline_ui::table::{Row, head, table, text};
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

const TITLE: &str = "Formulas without repair";

/// Each arrangement of identical components, with its R(t) and MTTF.
const FORMULAS: [[&str; 3]; 6] = [
    ["One component", "R = e^(−λt)", "1 / λ"],
    ["n in series", "R^(n)", "1 / (nλ)"],
    ["n in parallel", "1 − (1 − R)^(n)", "(1 + 1/2 + … + 1/n) / λ"],
    ["k of n", "Σ C(n, i) R^(i) (1 − R)^(n − i) for i ≥ k", "(1/k + … + 1/n) / λ"],
    ["TMR (2 of 3)", "3R^(2) − 2R^(3)", "5 / (6λ)"],
    ["n in cold standby", "R Σ (λt)^(i) / i! for i < n", "n / λ"],
];

/// Renders the table of formulas.
pub fn mission_theory() -> Html {
    let row = |[name, reliability, mttf]: [&'static str; 3]| Row {
        class: "",
        name: text(name),
        cells: vec![math(reliability), text(mttf)],
    };
    main_idea(Chapter {
        part: "",
        title: TITLE,
        paragraphs: vec![
            "The [reliability](term:reliability) R(t) is the probability that the system has not failed by time t."
                .to_owned(),
            "Its [MTTF](term:mttf) is the area under that curve.".to_owned(),
        ],
        figure: table(TITLE, &head(&["Failure rate λ each", "R(t)", "MTTF"]), FORMULAS.map(row).into()),
        note: dynamic_text(
            "Failure rates are constant and independent. Voters and switches are perfect: put a component in series for a real one.",
        ),
    })
}
