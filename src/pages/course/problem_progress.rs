//! The student's latest marks in each kind of problem, on the course page.

use faultline_lab_kit::problem_link;
use faultline_platform::browser;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::problem::{KINDS, ProblemKind};
use faultline_study::progress::activity::use_activity;
use faultline_ui::table::{Row, head, table, text};
use faultline_ui::widgets::hint;
use yew::prelude::*;

#[component]
pub fn ProblemProgress() -> Html {
    let activity = use_activity();
    let seed = *use_state(|| browser::IS_BROWSER.then(browser::new_seed).flatten().unwrap_or_default());
    let row = |kind: &'static ProblemKind| {
        let score = kind.score(&activity)?;
        let is_unfinished = score.n_right + score.n_wrong < kind.n_parts;
        let n_marks: usize = (0..kind.n_parts).map(|part| kind.marks(part)).sum();
        let marks = format!("{} of {n_marks}{}", score.marks, if is_unfinished { ", unfinished" } else { "" });
        let name = html! { <Link to={Route::lab(kind.lab)} query={problem_link::numbered(kind.number(seed))}>{ kind.title }</Link> };
        Some(Row { name, cells: vec![text(kind.topic().title), text(marks)], ..Row::default() })
    };
    let rows: Vec<Row> = KINDS.iter().filter_map(row).collect();
    html! {
        <section hidden={rows.is_empty()}>
            <h2>{ "Problems" }</h2>
            { table("Latest marks by kind of problem", &head(&["Problem", "Topic", "Marks"]), rows) }
            { hint("Each link asks that kind of problem again, with other numbers.") }
        </section>
    }
}
