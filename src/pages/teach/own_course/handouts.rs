//! "Hand it out": the course's link, quiz, homework, export and package.

use faultline_platform::browser;
use faultline_platform::navigation::{Site, use_site};
use faultline_platform::route::Route;
use faultline_study::decks::DecksHandle;
use faultline_study::own::course::HandoutSettings;
use faultline_study::own::edit_time;
use faultline_study::own::pack::LINK_MAX;
use faultline_study::own::sent_deck::Channel;
use faultline_study::progress::storage::LocalStorage;
use faultline_ui::icon::{self, icon};
use faultline_ui::widgets::{error_message, hint, select, status};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::card_export::CardExport;
use super::embedded_cards::EmbeddedCards;
use super::homework_list::HomeworkList;
use super::items::Contents;
use super::links::{can_be_unpacked, course_query, excerpt_query, quiz_query};
use super::package::PackageForm;
use super::state::CourseHandle;
use crate::pages::teach::own_work::now;
use crate::pages::teach::packages::CHALLENGES_QUERY;
use crate::pages::teach::share::copy::{CopyButton, link_field, local_warning};

const TOO_LONG: &str = "Your stories and decks are too long for a link. Remove some, or hand out the LMS package. If you \
                        host Faultline, you can also put the course’s file on your site and link to course/#course=its-name.toml.";

#[derive(Properties, PartialEq)]
pub struct HandoutsProps {
    pub course: CourseHandle,
    pub contents: Contents,
    /// Why the course cannot be handed out yet.
    pub problem: Option<String>,
    /// The same without its stories, which an exam does not hold.
    pub card_problem: Option<String>,
    pub decks: DecksHandle,
}

/// The ways to hand the course out, each in a fold.
#[component]
pub fn Handouts(HandoutsProps { course, contents, problem, card_problem, decks }: &HandoutsProps) -> Html {
    let site = use_site();
    let version = use_memo(contents.clone(), |contents| {
        let file = contents.sent(Channel::Link).to_file();
        let edited_at = edit_time::record(&LocalStorage, &contents.id, &file, now());
        (edited_at, course_query(&file, edited_at))
    });
    let (edited_at, query) = &*version;

    // The export form rewrites the query, which must not open another fold.
    let first_query = use_state(|| site.location.query.clone());
    let starts_at_challenges = *first_query == CHALLENGES_QUERY;

    let blocker = problem.clone().or(contents.entries.is_empty().then(|| "Add a topic first.".to_owned()));
    let no_cards = (contents.n_cards() == 0).then(|| "This needs cards. Add a topic or a deck.".to_owned());

    let link_form = unless_blocked(blocker.as_ref(), course_link(&site, query));
    let quiz_form = unless_blocked(
        blocker.as_ref().or(no_cards.as_ref()),
        html! {
            <QuizForm course={course.clone()} contents={contents.clone()} query={query.clone()}
                edited_at={*edited_at} />
        },
    );
    let homework_form = unless_blocked(
        card_problem.as_ref().or(no_cards.as_ref()),
        html! {
            <HomeworkList course={course.clone()} contents={contents.clone()} edited_at={*edited_at}
                decks={decks.clone()} />
        },
    );
    let export_form = html! { <CardExport contents={contents.clone()} decks={decks.clone()} /> };
    let package_form = html! {
        <PackageForm course={course.clone()} contents={contents.clone()} decks={decks.clone()} {blocker}
            {starts_at_challenges} />
    };

    let is_export = site.location.route == Route::CardExport;
    html! {
        <section class="handouts" aria-labelledby="handouts">
            <header><h2 id="handouts">{ "Hand it out" }</h2></header>
            <div>
                { handout("Course link", "Lessons, labs and cards, in your order", !is_export && !starts_at_challenges, link_form) }
                { handout("Quiz", "Daily practice with these cards", CLOSED, quiz_form) }
                { handout("Homework or practice exam", "One for each week, with questions that you choose", CLOSED, homework_form) }
                { handout("Export the cards", "For a graded Moodle quiz, Anki or paper", is_export, export_form) }
                { handout("LMS package", "Tracks practice in Moodle or Canvas", starts_at_challenges, package_form) }
            </div>
        </section>
    }
}

/// Renders a form, or else the reason why it cannot be used yet.
fn unless_blocked(reason: Option<&String>, form: Html) -> Html {
    reason.map_or(form, |reason| hint(reason.clone()))
}

/// The value of `open` for a handout that starts folded.
const CLOSED: bool = false;

fn handout(name: &'static str, about: &'static str, open: bool, form: Html) -> Html {
    html! {
        <details name="handout" {open}>
            <summary><b>{ name }</b>{ " " }<span>{ about }</span>{ icon(icon::DOWN) }</summary>
            <div>{ form }</div>
        </details>
    }
}

/// Renders a link with the button that copies it, or why there is none.
pub fn link(site: &Site, route: &Route, query: &str, [label, copy, open]: [&'static str; 3]) -> Html {
    let href = site.href(route, query);
    let url = browser::absolute_url(&href);
    if url.len() > LINK_MAX || !can_be_unpacked(query) {
        return error_message(TOO_LONG);
    }
    html! {
        <>
            { local_warning(site) }
            { link_field(label, &url) }
            <div class="actions"><CopyButton name={copy} text={url.clone()} done="Link copied" /><a {href} target="_blank">{ open }</a></div>
        </>
    }
}

fn course_link(site: &Site, query: &str) -> Html {
    html! {
        <>
            { link(site, &Route::Course, query, ["Course link", "Copy link", "See it as a student"]) }
            { hint("The link includes your own stories and decks. After a change, send the new link. Students keep their progress.") }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct QuizFormProps {
    course: CourseHandle,
    contents: Contents,
    /// The query of the course's link.
    query: String,
    edited_at: u64,
}

/// The quiz link, with the last topic that it covers and an optional exam date.
#[component]
fn QuizForm(QuizFormProps { course, contents, query, edited_at }: &QuizFormProps) -> Html {
    let site = use_site();
    let HandoutSettings { quiz_up_to: last_topic, quiz_date: date, .. } = &course.value.handouts;
    let last_index = contents.entries.iter().position(|entry| entry.topic_id().as_ref() == Some(last_topic));
    let n_items = last_index.map_or(contents.entries.len(), |index| index + 1);
    let is_whole = n_items == contents.entries.len();
    let attached = if is_whole { query.clone() } else { excerpt_query(contents, n_items, *edited_at) };

    let mut options = vec![(String::new(), "The last topic".to_owned())];
    options.extend(contents.entries.iter().filter_map(|entry| Some((entry.topic_id()?, entry.title().to_owned()))));
    let on_last = course.callback(|course, id| course.change(|course| course.handouts.quiz_up_to = id));

    let on_date = course.callback(|course, date| course.edit("date", |course| course.handouts.quiz_date = date));
    let oninput = on_date.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    let tomorrow = browser::local_time().day().plus(1).to_string();
    // Dates in the form YYYY-MM-DD compare correctly as text.
    let is_past = !date.is_empty() && *date < tomorrow;
    let warning = if is_past { "Choose a date after today. Students’ plans ignore an earlier one." } else { "" };

    html! {
        <>
            <div class="fields">
                { select("Up to and including", options, last_topic, on_last) }
                <label class="field">
                    <span>{ "Exam date (optional)" }</span>
                    <input type="date" min={tomorrow} value={date.clone()} {oninput} />
                </label>
            </div>
            { status(warning.to_owned()) }
            { link(&site, &Route::Quiz, &quiz_query(&attached, n_items, date), ["Quiz link", "Copy quiz link", "Try it"]) }
            <EmbeddedCards topics={contents.topics()} />
        </>
    }
}
