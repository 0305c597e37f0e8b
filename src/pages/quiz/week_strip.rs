//! The strip of days until the exam, or the field that asks for its date.

use faultline_platform::browser;
use faultline_platform::format::{counted, format_interval, pluralise};
use faultline_platform::local_date::MONTHS;
use faultline_study::progress::ProgressHandle;
use faultline_study::round::ROUND_LENGTH;
use faultline_study::scheduler::Day;
use faultline_ui::icon::{self, icon};
use faultline_ui::widgets::{client_only, dynamic_text};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::plan::{PlannedDay, Planner, Student, Task, Teaching};
use super::study_settings::{select_topics, update_settings};

const WEEKDAYS: [&str; 7] = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];
/// More stories and lessons in a row share one tile, so that no day grows tall.
const N_TEACHING_TILES_MAX: usize = 2;
/// Without it, a date field takes a year of six digits.
pub const LAST_DATE: &str = "9999-12-31";
const TOO_NEAR: &str = "That is too soon to see all of these cards, so choose fewer topics.";

pub fn week_section(
    planner: &Planner,
    student: &Student,
    handle: &ProgressHandle,
    on_change: &Callback<MouseEvent>,
) -> Html {
    let today = student.now.day();
    let Some(exam) = planner.exam() else {
        return html! {
            <section key="empty" class="week" aria-labelledby="week">
                <header><h2 id="week">{ "Exam soon?" }</h2></header>
                { empty_week(student, handle) }
            </section>
        };
    };

    let days = planner.week(exam);
    let n_hidden = days.last().map_or(0, |last| exam.since(last.day).saturating_sub(1));
    let above_flag = if n_hidden == 0 { WEEKDAYS[exam.weekday()].to_owned() } else { format!("{n_hidden} more") };
    let wish = if exam == today { ". Good luck!" } else { "" };
    let title = format!("Your exam is {}{wish}", format_interval(exam.since(student.now.calendar_day())));
    let date = format!("{} {}", day_name(exam), MONTHS[usize::from(u8::from(exam.date().month())) - 1]);

    html! {
        <section key="planned" class="week" aria-labelledby="week">
            <header>
                <h2 id="week">{ dynamic_text(title) }</h2>
                <button type="button" class="plain" onclick={on_change}>
                    { dynamic_text(date) }<span class="hidden-name">{ ": change the date" }</span>
                </button>
            </header>
            <ol class="week-days">
                <>{ for days.iter().map(|day| day_column(day, today)) }</>
                <li class="exam-day"><h3>{ dynamic_text(above_flag) }</h3><p>{ icon(icon::FLAG) }<b>{ "Exam" }</b></p></li>
            </ol>
            <p class="hint" hidden={!planner.is_exam_too_near()}>{ TOO_NEAR }</p>
        </section>
    }
}

fn day_name(day: Day) -> String {
    format!("{} {}", WEEKDAYS[day.weekday()], day.date().day())
}

fn day_heading(day: Day, today: Day) -> Html {
    if day == today {
        return html! { <h3>{ "Today" }</h3> };
    }
    html! { <h3>{ WEEKDAYS[day.weekday()] }<span>{ format!(" {}", day.date().day()) }</span></h3> }
}

fn day_column(PlannedDay { day, done, to_do }: &PlannedDay, today: Day) -> Html {
    let is_today = *day == today;
    let done_tiles = tiles(done, false).into_iter().map(|tile| tile.view("done"));
    let open_tiles = tiles(to_do, *day > today).into_iter().enumerate();
    let open_tiles = open_tiles.map(|(at, tile)| tile.view(if is_today && at == 0 { "next" } else { "to do" }));

    let is_empty = done.is_empty() && to_do.is_empty();
    let nothing = if *day < today { "Missed" } else { "Free" };
    html! {
        <li key={day.0} class={classes!("week-day", is_today.then_some("today"))}>
            { day_heading(*day, today) }
            <ul hidden={is_empty}>{ for done_tiles.chain(open_tiles) }</ul>
            <p hidden={!is_empty}>{ nothing }</p>
        </li>
    }
}

struct Tile {
    icon: &'static str,
    name: String,
    detail: String,
}

/// `is_later` says that the day is after today, so that its problem is not known yet.
fn tiles(tasks: &[Task], is_later: bool) -> Vec<Tile> {
    let is_teaching = |task: &&Task| matches!(task, Task::Teach(_));
    let n_teaching = tasks.iter().take_while(is_teaching).count();
    if n_teaching <= N_TEACHING_TILES_MAX {
        return tasks.iter().map(|task| Tile::new(*task, is_later)).collect();
    }

    let first = Tile::new(tasks[0], is_later);
    let name = counted(n_teaching as u64, "story", "stories");
    let shared = Tile { name, detail: format!("{} …", first.detail), ..first };
    std::iter::once(shared).chain(tiles(&tasks[n_teaching..], is_later)).collect()
}

impl Tile {
    fn new(task: Task, is_later: bool) -> Tile {
        let topic = task.topic().map_or("", |topic| topic.short).to_owned();
        let (icon, name, detail) = match task {
            Task::Teach(Teaching::Story(_)) => (icon::PLAY, "Story".to_owned(), topic),
            Task::Teach(Teaching::Lesson(_)) => (icon::BOOK, "Lesson".to_owned(), topic),
            Task::Cards { n_done, n_left } => {
                let n = n_done + n_left;
                let is_begun = n_done > 0 && n_left > 0;
                let detail =
                    if is_begun { format!("{n_left} to go") } else { pluralise(n.div_ceil(ROUND_LENGTH), "round") };
                (icon::CARDS, pluralise(n, "card"), detail)
            }
            Task::Problem(_) => {
                (icon::SIGMA, "Problem".to_owned(), if is_later { "At your level".to_owned() } else { topic })
            }
            Task::MockExam => (icon::CLOCK, "Mock exam".to_owned(), "In writing".to_owned()),
            Task::Sheet => (icon::PAGE, "Sheet".to_owned(), "To print".to_owned()),
        };
        Tile { icon, name, detail }
    }

    fn view(self, state: &'static str) -> Html {
        html! {
            <li data-state={state}>
                { icon(if state == "done" { icon::TICK } else { self.icon }) }
                <b>{ dynamic_text(self.name) }</b>{ " " }
                <small>{ dynamic_text(self.detail) }</small>
                <span class="hidden-name">{ format!(", {state}") }</span>
            </li>
        }
    }
}

/// Renders seven blank days, with the form that fills them.
fn empty_week(student: &Student, handle: &ProgressHandle) -> Html {
    let today = student.now.day();
    let blank_day = |ahead| {
        html! { <div class="week-day" aria-hidden="true">{ client_only(|| day_heading(today.plus(ahead), today)) }</div> }
    };

    let field = NodeRef::default();
    let onsubmit = {
        let field = field.clone();
        let handle = handle.clone();
        let topics = student.scope.active.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let exam = field.cast::<HtmlInputElement>().and_then(|field| Day::parse(&field.value()));
            select_topics(&handle, &topics);
            update_settings(&handle, |settings| settings.exam = exam);
            browser::focus_after_render(".next-step .primary".to_owned(), browser::focus);
        })
    };

    html! {
        <div class="week-days empty">
            { for (0..WEEKDAYS.len() as u32).map(blank_day) }
            <div class="exam-day" aria-hidden="true"><p>{ icon(icon::FLAG) }</p></div>
            <form {onsubmit}>
                <label for="exam-date">{ "Enter its date to get a daily plan." }</label>
                <input ref={field} id="exam-date" type="date" required=true min={today.plus(1).to_string()} max={LAST_DATE} />
                <button>{ "Make a plan" }</button>
            </form>
        </div>
    }
}
