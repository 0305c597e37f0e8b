//! The list of a course's homeworks, one of which is unfolded as its form.

use yew::prelude::*;

use super::homework::HomeworkForm;
use super::items::Contents;
use super::questions::use_course_topics;
use super::state::CourseHandle;
use crate::content::Topic;
use crate::pages::teach::own_work::{new_id, now};
use crate::platform::browser;
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::study::decks::DecksHandle;
use crate::study::own::homework::{Homework, N_HOMEWORKS_MAX};
use crate::study::own::unused_id;
use crate::ui::format::pluralise;
use crate::ui::icon::{self, icon};
use crate::ui::widgets::{dynamic_text, hint};

#[derive(Properties, PartialEq)]
pub struct HomeworkListProps {
    pub course: CourseHandle,
    pub contents: Contents,
    pub edited_at: u64,
    pub decks: DecksHandle,
}

/// Which homework shows its form.
#[derive(Clone, PartialEq)]
enum Unfolded {
    Last,
    Id(String),
    Nothing,
}

#[component]
pub fn HomeworkList(props: &HomeworkListProps) -> Html {
    let HomeworkListProps { course, contents, decks, .. } = props;
    let topics = use_course_topics(contents, decks);
    use_identified_homeworks(course, contents, topics.as_ref().ok());
    let unfolded = use_state(|| Unfolded::Last);
    let topics = match topics {
        Ok(topics) => topics,
        Err(loading) => return loading,
    };

    let homeworks = &course.value.handouts.homeworks;
    let is_known = |id: &String| homeworks.iter().any(|homework| homework.id == *id);
    let unfolded_id = match &*unfolded {
        Unfolded::Nothing => None,
        Unfolded::Id(id) if is_known(id) => Some(id),
        Unfolded::Id(_) | Unfolded::Last => homeworks.last().map(|homework| &homework.id),
    };
    let rows = homeworks.iter().filter(|homework| !homework.id.is_empty());
    let rows = rows.map(|it| row(props, it, &topics, unfolded_id == Some(&it.id), unfolded.setter()));

    let on_add = {
        let contents = contents.clone();
        let topics = topics.clone();
        let unfolded = unfolded.setter();
        course.callback(move |course, _| {
            add_homework(course, &contents, &topics);
            unfolded.set(Unfolded::Last);
        })
    };

    html! {
        <>
            <ol class="homework-list" hidden={homeworks.is_empty()}>{ for rows }</ol>
            <button type="button" class={classes!("add-homework", homeworks.is_empty().then_some("primary"))} onclick={on_add}>
                { icon(icon::PLUS) }{ "Add a homework" }
            </button>
            { hint("Each homework has its own questions and link. Students keep their answers to all of them.") }
            <p class="hint">
                { "Students send you their reports, and " }
                <Link to={Route::ClassResults}>{ "Class results" }</Link>
                { " makes a table for each homework. They can find the answers, so do not grade it." }
            </p>
        </>
    }
}

/// Gives an id to each homework that has none, once the course's `topics` have loaded.
#[hook]
fn use_identified_homeworks(course: &CourseHandle, contents: &Contents, topics: Option<&Vec<&'static Topic>>) {
    let without_id = course.value.handouts.homeworks.iter().find(|homework| homework.id.is_empty());
    let replacement = without_id.zip(topics).map(|(old, topics)| (old.clone(), contents.identified(old, topics)));

    use_effect_with((replacement, course.clone()), |(replacement, course)| {
        if let Some((old, new)) = replacement {
            course.amend(|course| course.handouts.replace_homework(old, new));
        }
    });
}

fn add_homework(course: &CourseHandle, contents: &Contents, topics: &[&'static Topic]) {
    let others = &course.value.handouts.homeworks;
    if others.len() >= N_HOMEWORKS_MAX {
        return course.say(format!("A course has at most {N_HOMEWORKS_MAX} homeworks. Delete one to add another."));
    }

    let id = unused_id(&new_id(), |id| others.iter().any(|other| other.id == id));
    let mut homework = Homework::new(id, browser::new_seed().unwrap_or_else(now), others);
    contents.draw(&mut homework, topics);

    course.edit("", |course| course.handouts.homeworks.push(homework));
    browser::focus_after_render(".homework-form input".to_owned(), browser::focus);
}

fn row(
    HomeworkListProps { course, contents, edited_at, .. }: &HomeworkListProps,
    homework: &Homework,
    topics: &[&'static Topic],
    is_unfolded: bool,
    unfolded: UseStateSetter<Unfolded>,
) -> Html {
    let next = if is_unfolded { Unfolded::Nothing } else { Unfolded::Id(homework.id.clone()) };
    let onclick = Callback::from(move |_: MouseEvent| unfolded.set(next.clone()));
    let n_questions = contents.homework_questions(homework, topics).len();

    html! {
        <li key={homework.id.clone()}>
            <button type="button" class="homework-name" aria-expanded={is_unfolded.to_string()} {onclick}>
                <bdi>{ dynamic_text(homework.name(&contents.title)) }</bdi>
                { " " }
                <small>{ dynamic_text(pluralise(n_questions, "question")) }</small>
                { icon(icon::DOWN) }
            </button>
            <div hidden={!is_unfolded}>
                if is_unfolded {
                    <HomeworkForm course={course.clone()} contents={contents.clone()} homework={homework.clone()}
                        topics={topics.to_vec()} edited_at={*edited_at} />
                }
            </div>
        </li>
    }
}
