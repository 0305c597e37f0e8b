//! The Quiz page: the next step, the days until the exam, and the student's topics.

mod backup;
pub mod card_view;
pub mod cards;
mod deck_topics;
pub mod due;
pub mod exam;
pub mod onward;
pub mod plan;
pub mod practice;
mod settings;
pub mod study_settings;
mod topic_rows;
mod topics_dialog;
mod week_strip;

use faultline_platform::browser;
use faultline_platform::navigation::{Link, use_site};
use faultline_platform::query::{Query, value_of};
use faultline_platform::route::{EXAM_DATE, FROM_TEACHER, PLAN_QUERY, Route, SETTINGS_QUERY};
use faultline_study::progress::use_progress;
use faultline_study::scheduler::Day;
use faultline_ui::icon::{self, icon};
use faultline_ui::lazy::use_lazy_if;
use faultline_ui::lazy_view;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use self::onward::{continue_link, step_picture, use_step_texts, use_student};
use self::plan::{NextStep, Planner, Student, drill_location};
use self::settings::SettingsProps;
use self::topic_rows::topics_section;
use self::week_strip::week_section;

lazy_view! { static SETTINGS: SettingsProps = quiz_settings::load_quiz_settings(settings::render); }
lazy_view! { static TOPICS: Callback<QuizDialog> = quiz_settings::load_topics_dialog(topics_dialog::render); }

/// The dialog that is open.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum QuizDialog {
    None,
    Topics,
    Settings,
}

#[component]
pub fn QuizPage() -> Html {
    let site = use_site();
    let linked_dialog = linked_dialog(&site.location.query);
    let dialog = use_state_eq(|| QuizDialog::None);
    use_effect_with((linked_dialog, site.navigation_id), {
        let dialog = dialog.setter();
        move |(linked, _)| {
            if *linked != QuizDialog::None {
                dialog.set(*linked);
            }
        }
    });

    let on_open =
        use_callback((dialog.setter(), site.replace_query, linked_dialog), |to, (dialog, replace_query, linked)| {
            dialog.set(to);
            // Otherwise a reload would open the link's dialog again.
            if *linked != QuizDialog::None {
                replace_query.emit(String::new());
            }
        });

    // A backup may bring exams, which the overview reads only when it renders.
    let n_imports = use_state(|| 0_u32);
    let overview = html! { <Overview n_imports={*n_imports} on_open={on_open.clone()} /> };
    let on_import = Callback::from(move |()| n_imports.set(*n_imports + 1));

    let topics = use_lazy_if(&TOPICS, *dialog == QuizDialog::Topics);
    let settings = use_lazy_if(&SETTINGS, *dialog == QuizDialog::Settings);
    let dialog = match *dialog {
        QuizDialog::None => Html::default(),
        QuizDialog::Topics => topics.render(&on_open),
        QuizDialog::Settings => {
            settings.render(&SettingsProps { on_import, on_close: on_open.reform(|_| QuizDialog::None) })
        }
    };
    html! { <div class="page">{ overview }<div>{ dialog }</div></div> }
}

fn linked_dialog(query: &str) -> QuizDialog {
    let has = |wanted: &str| Query::new(query).pairs().any(|pair| pair == wanted);
    if has(SETTINGS_QUERY) {
        QuizDialog::Settings
    } else if has(PLAN_QUERY) {
        QuizDialog::Topics
    } else {
        QuizDialog::None
    }
}

#[derive(Properties, PartialEq)]
struct OverviewProps {
    n_imports: u32,
    on_open: Callback<QuizDialog>,
}

#[component]
fn Overview(OverviewProps { on_open, .. }: &OverviewProps) -> Html {
    let handle = use_progress();
    let student = use_student();
    let planner = Planner::new(&student);
    let step = planner.next_step();
    use_step_texts(Some(&step));

    let query = use_site().location.query;
    let note = teacher_note(&query, handle.progress.settings.exam).filter(|_| student.scope.is_loaded);
    let second_choice = planner.second_choice(&step);
    let on_change = on_open.reform(|_: MouseEvent| QuizDialog::Topics);

    html! {
        <div class={classes!("quiz", (student.scope.active.len() <= 3).then_some("few-topics"))}>
            <h1 tabindex="-1">{ "Quiz" }</h1>
            <div class="up-next">
                <p class="notice" data-announce="" hidden={note.is_none()}>{ dynamic_text(note.unwrap_or_default()) }</p>
                { next_section(&step, second_choice) }
            </div>
            { week_section(&planner, &student, &handle, &on_change) }
            { other_ways(&planner, &student) }
            { topics_section(&student, &on_change) }
        </div>
    }
}

fn next_section(step: &NextStep, second_choice: Option<NextStep>) -> Html {
    let second_choice =
        second_choice.map(|NextStep { to, label, .. }| html! { <Link to={to.route} query={to.query}>{ label }</Link> });
    html! {
        <section class="next-step" aria-label="Next">
            { step_picture(step) }
            <div>
                <div data-announce="">
                    <p class="eyebrow">{ dynamic_text(step.place.clone()) }</p>
                    <h2 dir="auto">{ dynamic_text(step.title.clone()) }</h2>
                </div>
                <p class="gist">{ dynamic_text(step.about.clone()) }</p>
                <p class="actions">{ continue_link(step) }<>{ for second_choice }</></p>
            </div>
        </section>
    }
}

fn other_ways(planner: &Planner, student: &Student) -> Html {
    let problem = planner.next_problem(&student.scope.active).filter(|_| browser::IS_BROWSER);
    let (route, query) =
        problem.map_or((Route::Practice, String::new()), |drill| drill_location(drill, student.now.at));
    html! {
        <nav class="ways" aria-label="Other ways to practise">
            <Link to={route} {query}>{ icon(icon::SIGMA) }{ "Problems" }</Link>
            <Link to={Route::Exam}>{ icon(icon::CLOCK) }{ "Mock exam" }</Link>
            <Link to={Route::Deck}>{ icon(icon::PEN) }{ "Your notes" }</Link>
        </nav>
    }
}

/// Says what a teacher's link has done, if the student came by one. It never replaces the date of `own_exam`.
fn teacher_note(query: &str, own_exam: Option<Day>) -> Option<String> {
    if !query.starts_with(FROM_TEACHER) {
        return None;
    }

    let mut note = "Your teacher’s link has chosen the topics. You can change them.".to_owned();
    if let Some(date) = value_of(query, EXAM_DATE).and_then(Day::parse)
        && own_exam.is_some_and(|own| own != date)
    {
        note += &format!(" Your teacher’s exam is on {date}, but your plan keeps its own date until you change it.");
    }
    Some(note)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_teachers_date_is_mentioned_only_if_the_plan_keeps_another() {
        let note = |own: &str| teacher_note("from=teacher&date=2027-02-15", Day::parse(own)).unwrap();
        assert!(note("2027-03-01").contains("your plan keeps its own date"));
        assert!(note("2027-02-15").ends_with("You can change them."));
        assert_eq!(note(""), note("2027-02-15"));
        assert_eq!(teacher_note("", None), None);
    }
}
