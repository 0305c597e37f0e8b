//! The exam setup form: settings, a shareable URL and the Begin button.

use std::rc::Rc;

use yew::platform::spawn_local;
use yew::prelude::*;

use super::landing::topics_sentence;
use super::storage::AttemptHandle;
use crate::content::CARD_EDITION;
use crate::pages::common::query_state::QueryState;
use crate::platform::browser;
use crate::platform::course_path::in_course_order;
use crate::platform::navigation::{Link, Site};
use crate::platform::number::Quantity;
use crate::platform::query::QueryWarning;
use crate::platform::query_values::{choice_name, parse_seed};
use crate::platform::route::Route;
use crate::study::exam::{Attempt, ExamConfig, KINDS, QuestionFilter, QuestionSet, received_link};
use crate::ui::format::pluralise;
use crate::ui::notice::{notice, query_warnings};
use crate::ui::text_field::{InputValue, TextField, Validator, error_sentence};
use crate::ui::widgets::{client_only, dynamic_text, placeholder, select, status};

const N_QUESTIONS: [u8; 8] = [5, 10, 15, 20, 30, 40, 60, 100];
const MINUTES: [u8; 9] = [5, 10, 15, 20, 30, 45, 60, 90, 120];

/// State shared by the setup form and the landing page.
#[derive(Clone)]
pub struct ExamSetup {
    pub site: Site,
    pub config: ExamConfig,
    /// The config including edits that have not reached the URL yet.
    pub latest: QueryState<ExamConfig>,
    pub attempt: AttemptHandle,
    pub questions: Rc<Option<QuestionSet>>,
}

impl ExamSetup {
    pub fn view(&self, warnings: &[QueryWarning], loading: Html) -> Html {
        html! {
            <div>
                <p class="lead">
                    { "Set a timed exam. Everybody with its link gets the same questions, marked when they hand in." }
                </p>
                { query_warnings(warnings) }
                { self.other_attempt_notice() }
                { client_only(|| html! { <ExamForm start={self.clone()} {loading} /> }) }
                <p class="hint">
                    { "The seed decides which questions are asked. Each visit draws a new one. After handing in, students \
                       can print their result or copy it as a report for their teacher." }
                </p>
            </div>
        }
    }

    /// Renders a notice if an attempt at a different exam is stored.
    pub fn other_attempt_notice(&self) -> Html {
        let Some(other) = &*self.attempt.other else { return placeholder() };
        let sentence = match other.submitted_at {
            Some(_) => "Beginning a new exam replaces the result of your last one. ",
            None => "Another exam is in progress, and its clock is running. Beginning this one deletes its answers. ",
        };
        let name = if other.submitted_at.is_some() { "See that result" } else { "Continue that exam" };
        let content = html! {
            <p>{ sentence }<Link to={Route::Exam} query={other.query.clone()}>{ name }</Link>{ "." }</p>
        };
        if other.submitted_at.is_some() { content } else { notice("Unfinished exam", content) }
    }

    /// Returns the number of questions, or `None` while the cards are loading.
    pub fn n_questions(&self) -> Option<usize> {
        self.questions.as_ref().as_ref().map(|questions| questions.items.len())
    }

    /// Returns the callback that starts the attempt and its timer.
    pub fn on_begin(&self) -> Callback<MouseEvent> {
        let setup = self.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(questions) = &*setup.questions {
                let query = setup.config.to_query();
                setup.site.replace_query.emit(query.clone());
                setup.attempt.begin(Attempt::begin(questions, query, browser::local_time().at));
            }
        })
    }

    fn update(&self, change: impl FnOnce(&mut ExamConfig)) {
        change(&mut self.latest.borrow_mut());
        let query = self.latest.borrow().to_query();
        self.site.replace_query.emit(query);
    }
}

/// Renders the choices of the number of questions, the time and the kind of question.
pub fn size_fields(config: &ExamConfig, change: impl Fn(&dyn Fn(&mut ExamConfig)) + Clone + 'static) -> Html {
    let choose = |label, values: &[u8], current: u8, unit: &'static str, set: fn(&mut ExamConfig, u8)| {
        let change = change.clone();
        let on_select = Callback::from(move |text: String| {
            if let Ok(value) = text.parse() {
                change(&|config| set(config, value));
            }
        });
        // The URL may contain a value that is not one of the options.
        let custom = (!values.contains(&current)).then_some(current);
        let options = values.iter().copied().chain(custom).map(|value| (value.to_string(), format!("{value}{unit}")));
        select(label, options.collect(), &current.to_string(), on_select)
    };
    let kinds = KINDS.iter().zip(["All kinds", "Only predictions", "Only calculations"]);
    let kinds = kinds.map(|((value, _), name)| ((*value).to_owned(), name.to_owned())).collect();
    let on_kind = change.clone();
    let on_kind = Callback::from(move |value: String| {
        if let Some((_, kinds)) = KINDS.iter().find(|(known, _)| *known == value) {
            on_kind(&|config| config.kinds = *kinds);
        }
    });
    html! {
        <div class="fields">
            { choose("Questions", &N_QUESTIONS, config.n, "", |config, n| config.n = n) }
            { choose("Time", &MINUTES, config.minutes, " min", |config, to| config.minutes = to) }
            { select("Kind", kinds, choice_name(config.kinds, KINDS), on_kind) }
        </div>
    }
}

impl PartialEq for ExamSetup {
    fn eq(&self, other: &Self) -> bool {
        self.site == other.site
            && self.config == other.config
            && self.attempt == other.attempt
            && self.questions == other.questions
    }
}

#[derive(Properties, PartialEq)]
struct ExamFormProps {
    start: ExamSetup,
    /// Placeholder shown while the cards are loading.
    loading: Html,
}

#[component]
fn ExamForm(props: &ExamFormProps) -> Html {
    let setup = &props.start;
    let message = use_state(String::new);
    let n = setup.n_questions();
    let topics: Vec<&str> = in_course_order(&setup.config.topics).iter().map(|topic| topic.title).collect();
    let editor = setup.clone();
    html! {
        <div>
            <p class="exam-topics">
                { dynamic_text(topics_sentence(&topics)) }{ " " }<Link to={Route::Quiz}>{ "Choose your topics on the Quiz page" }</Link>
                { ". Lecturers set an exam in " }<Link to={Route::OwnCourse}>{ "Your course" }</Link>{ "." }
            </p>
            <div class="exam-settings">{ size_fields(&setup.config, move |change: &dyn Fn(&mut ExamConfig)| editor.update(change)) }{ seed_field(setup) }</div>
            { match n {
                None => props.loading.clone(),
                Some(n) => status(summary(n, &setup.config)),
            } }
            <p class="transfer">
                <button type="button" class="primary" onclick={setup.on_begin()} disabled={n.unwrap_or(0) == 0}>
                    { "Begin" }
                </button>
                { copy_link(setup, &message.setter()) }
            </p>
            <div hidden={n == Some(0)}>{ exam_link(&setup.site, &setup.config) }</div>
            <p class="message" role="status">{ &*message }</p>
        </div>
    }
}

/// Renders the exam's shareable URL.
pub fn exam_link(site: &Site, config: &ExamConfig) -> Html {
    let query = config.to_query();
    let url = browser::absolute_url(&site.href(&Route::Exam, &query));
    let intro = match config.has_own_deck() {
        true => "In a browser that has your deck, this link asks the same questions: ",
        false => "This link asks the same questions: ",
    };
    html! {
        <p class="hint exam-link">
            { dynamic_text(intro) }<Link to={Route::Exam} {query}>{ url }</Link>
        </p>
    }
}

/// The advice for a deck that has only cards which students mark themselves.
pub const NO_EXAM_CARDS: &str = "An exam needs cards with wrong choices, steps or a unit, and these have none. \
                                 Save the deck as CSV, add columns such as “wrong 1” and “wrong 2”, and open it again.";

fn summary(n: usize, config: &ExamConfig) -> String {
    let n_eligible = QuestionSet::n_eligible(config);
    match n {
        0 if config.topics.is_empty() => "Choose a topic.".to_owned(),
        0 if config.has_own_deck() => NO_EXAM_CARDS.to_owned(),
        0 => "These topics have no questions of this kind. Choose another topic.".to_owned(),
        n if n < config.n.into() => {
            format!("{} in {} min: these topics have no more.", pluralise(n, "question"), config.minutes)
        }
        n if config.kinds == QuestionFilter::Predictions => {
            format!("{n} of {n_eligible} predictions, in {} min.", config.minutes)
        }
        n => format!("{n} of {n_eligible} questions, in {} min.", config.minutes),
    }
}

fn seed_field(setup: &ExamSetup) -> Html {
    let (for_input, for_button) = (setup.clone(), setup.clone());
    let read: Validator = Rc::new(|text| parse_seed(text).map(|seed| seed.to_string()).map_err(error_sentence));
    let on_input = Callback::from(move |InputValue { text, .. }| {
        if let Ok(seed) = parse_seed(&text) {
            for_input.update(|config| config.seed = seed);
        }
    });
    let on_reseed = Callback::from(move |_: MouseEvent| {
        if let Some(seed) = browser::new_seed() {
            for_button.update(|config| (config.seed, config.edition) = (seed, CARD_EDITION));
        }
    });
    html! {
        <div class="seed">
            <TextField id="seed" label="Seed" value={setup.config.seed.to_string()} validate={read} {on_input}
                quantity={Quantity::Integer} />
            <button type="button" onclick={on_reseed}>{ "Other questions" }</button>
        </div>
    }
}

fn copy_link(setup: &ExamSetup, message: &UseStateSetter<String>) -> Html {
    let (disabled, setup, message) = (setup.n_questions() == Some(0), setup.clone(), message.clone());
    // Only a course's exam link carries a deck.
    let hidden = setup.config.has_own_deck() && received_link::with_decks(&setup.config.to_query()).is_none();
    let onclick = Callback::from(move |_: MouseEvent| {
        let (link, message) = (super::exam_url(&setup.site, &setup.config), message.clone());
        spawn_local(async move {
            message.set(match browser::copy(&link).await {
                Ok(()) => "The link is copied: everybody who opens it has this exam.".to_owned(),
                Err(()) => format!("The browser did not allow copying. The link: {link}"),
            });
        });
    });
    html! { <button type="button" {onclick} {disabled} {hidden}>{ "Copy the link" }</button> }
}
