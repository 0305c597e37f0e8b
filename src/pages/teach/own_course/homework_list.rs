//! The list of a course's homeworks, one of which is unfolded as its form.

use faultline_platform::browser;
use faultline_platform::content::Topic;
use faultline_platform::format::pluralise;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::decks::DecksHandle;
use faultline_study::own::homework::{Homework, N_HOMEWORKS_MAX};
use faultline_study::own::unused_id;
use faultline_ui::icon::{self, icon};
use faultline_ui::widgets::{dynamic_text, hint};
use yew::prelude::*;

use super::homework::HomeworkForm;
use super::items::Contents;
use super::questions::use_course_topics;
use super::state::CourseHandle;
use crate::pages::teach::own_work::{new_id, now};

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

/// The homework that was deleted last.
#[derive(Clone)]
struct Deleted {
    /// The id of its course's draft.
    course_id: String,
    index: usize,
    homework: Homework,
}

/// What the rows of the list share.
struct Rows<'a> {
    props: &'a HomeworkListProps,
    topics: &'a [&'static Topic],
    unfolded_id: Option<&'a String>,
    unfolded: UseStateSetter<Unfolded>,
    deleted: UseStateSetter<Option<Deleted>>,
}

/// The course's homeworks, of which at most one is unfolded.
#[component]
pub fn HomeworkList(props: &HomeworkListProps) -> Html {
    let HomeworkListProps { course, contents, decks, .. } = props;
    let topics = use_course_topics(contents, decks);
    use_identified_homeworks(course, contents, topics.as_ref().ok());
    let unfolded = use_state(|| Unfolded::Last);
    let deleted = use_state(|| None::<Deleted>);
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
    let row_context =
        Rows { props, topics: &topics, unfolded_id, unfolded: unfolded.setter(), deleted: deleted.setter() };
    let with_ids = homeworks.iter().enumerate().filter(|(_, homework)| !homework.id.is_empty());
    let rows = with_ids.map(|(index, homework)| row_context.row(index, homework));
    // The notice goes once the homework is back, or another course is open.
    let deleted = deleted.as_ref().filter(|it| it.course_id == course.id && !is_known(&it.homework.id));

    html! {
        <>
            <ol class="homework-list" hidden={homeworks.is_empty()}>{ for rows }</ol>
            <div data-announce="" hidden={deleted.is_none()}>
                { for deleted.map(|it| deletion_notice(course, contents, it)) }
            </div>
            { row_context.add_button() }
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
    contents.draw(&mut homework, others, topics);

    course.change(|course| course.handouts.homeworks.push(homework));
    browser::focus_after_render(".homework-form input".to_owned(), browser::focus_into_view);
}

/// Renders the way back from a deletion, beside the list. The page's own Undo is far above it.
fn deletion_notice(course: &CourseHandle, contents: &Contents, deleted: &Deleted) -> Html {
    let text =
        format!("“{}” is deleted. Its link still works for your students. ", deleted.homework.name(&contents.title));

    let Deleted { index, homework, .. } = deleted.clone();
    let onclick = course.callback(move |course, _| {
        course.change(|course| {
            let homeworks = &mut course.handouts.homeworks;
            homeworks.insert(index.min(homeworks.len()), homework.clone());
        });
        browser::focus_after_render(".add-homework".to_owned(), browser::focus_if_lost);
    });
    html! { <p>{ dynamic_text(text) }<button type="button" class="plain restore-homework" {onclick}>{ "Bring it back" }</button></p> }
}

impl Rows<'_> {
    fn row(&self, index: usize, homework: &Homework) -> Html {
        let HomeworkListProps { course, contents, edited_at, .. } = self.props;
        let is_unfolded = self.unfolded_id == Some(&homework.id);
        let n_questions = contents.homework_questions(homework, self.topics).len();

        let next = if is_unfolded { Unfolded::Nothing } else { Unfolded::Id(homework.id.clone()) };
        let unfolded = self.unfolded.clone();
        let onclick = Callback::from(move |_: MouseEvent| unfolded.set(next.clone()));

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
                            topics={self.topics.to_vec()} edited_at={*edited_at} on_delete={self.on_delete(index, homework)} />
                    }
                </div>
            </li>
        }
    }

    fn add_button(&self) -> Html {
        let course = &self.props.course;
        let class = classes!("add-homework", course.value.handouts.homeworks.is_empty().then_some("primary"));

        let contents = self.props.contents.clone();
        let topics = self.topics.to_vec();
        let unfolded = self.unfolded.clone();
        let onclick = course.callback(move |course, _| {
            add_homework(course, &contents, &topics);
            unfolded.set(Unfolded::Last);
        });
        html! { <button type="button" {class} {onclick}>{ icon(icon::PLUS) }{ "Add a homework" }</button> }
    }

    fn on_delete(&self, index: usize, homework: &Homework) -> Callback<MouseEvent> {
        let homework = homework.clone();
        let unfolded = self.unfolded.clone();
        let deleted = self.deleted.clone();
        self.props.course.callback(move |course, _| {
            course.change(|course| course.handouts.homeworks.retain(|it| it.id != homework.id));
            deleted.set(Some(Deleted { course_id: course.id.clone(), index, homework: homework.clone() }));

            // Otherwise a double click would delete the next homework too.
            unfolded.set(Unfolded::Nothing);
            browser::focus_after_render(".restore-homework".to_owned(), browser::focus);
        })
    }
}
