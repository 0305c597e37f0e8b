//! "Hand it out": the course's link, quiz, exam, export and package.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::card_export::CardExport;
use super::embedded_cards::EmbeddedCards;
use super::items::{Contents, Entry};
use super::links::{can_be_unpacked, course_query, exam_query, quiz_query};
use super::package::PackageForm;
use super::state::CourseHandle;
use crate::content::{CARD_EDITION, TextBundle};
use crate::pages::quiz::exam::{NO_EXAM_CARDS, size_fields};
use crate::pages::teach::own_work::now;
use crate::pages::teach::share::copy::{CopyButton, link_field, local_warning};
use crate::platform::browser;
use crate::platform::loader::use_text_bundles;
use crate::platform::navigation::{Link, Site, use_site};
use crate::platform::route::Route;
use crate::study::decks::DecksHandle;
use crate::study::exam::{ExamConfig, QuestionSet};
use crate::study::own::course::HandoutSettings;
use crate::study::own::edit_time;
use crate::study::own::pack::LINK_MAX;
use crate::study::own::sent_deck::Channel;
use crate::study::progress::storage::LocalStorage;
use crate::ui::format::pluralise;
use crate::ui::icon::{self, icon};
use crate::ui::widgets::{checkbox, error_message, hint, select, status};

const TOO_LONG: &str = "Your stories and decks are too long for a link. Remove some, or hand out the LMS package. If you \
                        host Faultline, you can also put the course’s file on your site and link to course/#course=its-name.toml.";
/// The number of different seeds that a course's id gives.
const N_SEEDS: u64 = 1_000_000;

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

#[component]
pub fn Handouts(HandoutsProps { course, contents, problem, card_problem, decks }: &HandoutsProps) -> Html {
    let site = use_site();
    let version = use_memo(contents.clone(), |contents| {
        let edited_at = edit_time::record(&LocalStorage, &contents.id, &contents.sent(Channel::Link).to_file(), now());
        (edited_at, course_query(contents, edited_at))
    });
    let (edited_at, query) = &*version;
    let blocker = problem.clone().or(contents.entries.is_empty().then(|| "Add a topic first.".to_owned()));
    let no_cards = (contents.n_cards() == 0).then(|| "This needs cards. Add a topic or a deck.".to_owned());
    let unless = |reason: Option<&String>, form: Html| reason.map_or(form, |reason| hint(reason.clone()));
    let quiz_blocker = blocker.as_ref().or(no_cards.as_ref());
    let exam_blocker = card_problem.as_ref().or(no_cards.as_ref());
    let is_export = site.location.route == Route::CardExport;
    let contents = || contents.clone();
    html! {
        <section class="handouts" aria-labelledby="handouts">
            <header><h2 id="handouts">{ "Hand it out" }</h2></header>
            <div>
                { handout("Course link", "Lessons, labs and cards, in your order", !is_export, unless(blocker.as_ref(), course_link(&site, query))) }
                { handout("Quiz", "Daily practice with these cards", false, unless(quiz_blocker, html! { <QuizForm course={course.clone()} contents={contents()} query={query.clone()} /> })) }
                { handout("Practice exam or homework", "Timed questions, one link for the class", false, unless(exam_blocker, html! { <ExamForm course={course.clone()} contents={contents()} edited_at={*edited_at} decks={decks.clone()} /> })) }
                { handout("Export the cards", "For a graded Moodle quiz, Anki or paper", is_export, html! { <CardExport contents={contents()} decks={decks.clone()} /> }) }
                { handout("LMS package", "Tracks practice in Moodle or Canvas", false, html! { <PackageForm course={course.clone()} contents={contents()} {blocker} /> }) }
            </div>
        </section>
    }
}

fn handout(name: &'static str, about: &'static str, open: bool, form: Html) -> Html {
    html! {
        <details name="handout" {open}>
            <summary><b>{ name }</b>{ " " }<span>{ about }</span>{ icon(icon::DOWN) }</summary>
            <div>{ form }</div>
        </details>
    }
}

/// Renders a link with the button that copies it, or why there is none.
fn link(site: &Site, route: &Route, query: &str, [label, copy, open]: [&'static str; 3]) -> Html {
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
}

#[component]
fn QuizForm(QuizFormProps { course, contents, query }: &QuizFormProps) -> Html {
    let site = use_site();
    let HandoutSettings { quiz_up_to: last, quiz_date: date, .. } = &course.value.handouts;
    let with_cards =
        || contents.entries.iter().enumerate().filter_map(|(index, it)| Some((index, it.topic_id()?, it.title())));
    let n_items = with_cards().find(|(_, id, _)| *id == *last).map_or(contents.entries.len(), |(index, ..)| index + 1);
    let options = [(String::new(), "The last topic".to_owned())].into_iter();
    let options = options.chain(with_cards().map(|(_, id, title)| (id, title.to_owned()))).collect();
    let on_last = course.callback(|course, id| course.edit("", |course| course.handouts.quiz_up_to = id));
    let on_date = course.callback(|course, date| course.edit("date", |course| course.handouts.quiz_date = date));
    let oninput = on_date.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    let tomorrow = browser::local_time().day().plus(1).to_string();
    let is_past = !date.is_empty() && *date < tomorrow;
    html! {
        <>
            <div class="fields">
                { select("Up to and including", options, last, on_last) }
                <label class="field"><span>{ "Exam date (optional)" }</span><input type="date" min={tomorrow} value={date.clone()} {oninput} /></label>
            </div>
            { status(if is_past { "Choose a date after today. Students’ plans ignore an earlier one." } else { "" }.to_owned()) }
            { link(&site, &Route::Quiz, &quiz_query(query, n_items, date), ["Quiz link", "Copy quiz link", "Try it"]) }
            <EmbeddedCards topics={contents.topics()} />
        </>
    }
}

/// Counts the course's questions that an exam with `config` could ask, once all their cards have loaded.
#[hook]
fn use_n_available(contents: &Contents, decks: &DecksHandle, config: &ExamConfig) -> Option<usize> {
    let topics = contents.topics_among(&decks.all_topics());
    let n_wanted = contents.distinct().filter_map(Entry::topic_id).count();
    let bundles: Vec<TextBundle> = topics.iter().copied().map(TextBundle::Cards).collect();
    let is_known = topics.len() == n_wanted && bundles.iter().all(|bundle| bundle.is_loaded());
    use_text_bundles(bundles);
    is_known.then(|| QuestionSet::n_eligible(&ExamConfig { topics, ..config.clone() }))
}

/// Says so if the course has fewer questions than the exam should ask.
fn shortage(contents: &Contents, n_available: Option<usize>, n_wanted: usize) -> String {
    match n_available {
        Some(0) if contents.topics().is_empty() => NO_EXAM_CARDS.to_owned(),
        Some(0) => "This course has no questions of this kind. Choose another kind, or add a topic.".to_owned(),
        Some(n) if n < n_wanted => {
            format!(
                "The exam has only {}, because the course has no more of this kind that an exam can mark. Add a topic to reach {n_wanted}.",
                pluralise(n, "question")
            )
        }
        _ => String::new(),
    }
}

#[derive(Properties, PartialEq)]
struct ExamFormProps {
    course: CourseHandle,
    contents: Contents,
    edited_at: u64,
    decks: DecksHandle,
}

/// Returns the course's exam, without topics. It is the same on every visit, until the lecturer changes it.
fn exam_config(CourseHandle { value, .. }: &CourseHandle) -> ExamConfig {
    if !value.handouts.exam.is_empty() {
        return ExamConfig::from_query(&value.handouts.exam, &[]).0;
    }
    let seed = u64::from_str_radix(value.id.get(..7).unwrap_or(&value.id), 36).unwrap_or_default() % N_SEEDS;
    ExamConfig { seed, minutes: 30, has_own_numbers: true, ..ExamConfig::default() }
}

#[component]
fn ExamForm(ExamFormProps { course, contents, edited_at, decks }: &ExamFormProps) -> Html {
    let site = use_site();
    let config = exam_config(course);
    let change = {
        let (course, config) = (course.clone(), config.clone());
        move |change: &dyn Fn(&mut ExamConfig)| {
            let mut next = config.clone();
            change(&mut next);
            course.edit("", |course| course.handouts.exam = next.to_query_about(&[]));
        }
    };
    let n_available = use_n_available(contents, decks, &config);
    let (on_numbers, on_reseed) = (change.clone(), change.clone());
    let on_reseed = Callback::from(move |_| {
        on_reseed(&|config| {
            config.seed = browser::new_seed().unwrap_or(config.seed + 1);
            config.edition = CARD_EDITION;
        })
    });
    html! {
        <>
            { size_fields(&config, change) }
            { status(shortage(contents, n_available, config.n.into())) }
            { checkbox("numbers", "Different numbers for each student".to_owned(), config.has_own_numbers, move |is_on| on_numbers(&|config| config.has_own_numbers = is_on)) }
            { hint("Everyone gets the same questions. Only the numbers in calculations can differ, if the exam has any.") }
            <div class="exam-link" hidden={n_available == Some(0)}>
                { link(&site, &Route::Exam, &exam_query(contents, &config, *edited_at), ["Exam link", "Copy exam link", "Try it"]) }
            </div>
            <p class="actions">
                <button type="button" class="plain" onclick={on_reseed}>{ "Draw other questions" }</button>
                <Link to={Route::ClassResults}>{ "Class results" }</Link>
            </p>
            { hint("All reports form one table in Class results. Students can find the answers, so do not grade it.") }
        </>
    }
}
