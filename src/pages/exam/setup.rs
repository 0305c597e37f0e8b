//! The exam setup form: settings, a shareable URL and the Begin button.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::storage::SittingHandle;
use crate::content::Topic;
use crate::pages::query_state::Linked;
use crate::pages::topic_checkboxes::{toggled, topic_boxes};
use crate::platform::browser;
use crate::platform::navigation::{Link, Site};
use crate::platform::query::Note;
use crate::platform::query_values::parse_seed;
use crate::platform::route::Route;
use crate::study::exam::{Blueprint, Kinds, Paper, Sitting};
use crate::ui::notice::{link_notes, notice};
use crate::ui::text_field::{Given, Read, TextField, sentence};
use crate::ui::widgets::{nothing, once_running, select, status};

const N_QUESTIONS: [u8; 8] = [5, 10, 15, 20, 30, 40, 60, 100];
const MINUTES: [u8; 9] = [5, 10, 15, 20, 30, 45, 60, 90, 120];

/// State shared by the setup form and the landing page.
#[derive(Clone)]
pub struct Start {
    pub site: Site,
    pub blueprint: Blueprint,
    /// The config including edits that have not reached the URL yet.
    pub newest: Linked<Blueprint>,
    pub known: Vec<&'static Topic>,
    pub sitting: SittingHandle,
    pub paper: Rc<Option<Paper>>,
}

impl Start {
    pub fn view(&self, notes: &[Note], loading: Html) -> Html {
        html! {
            <div>
                <p class="lead">
                    { "The same questions for everybody with the link, against the clock. Nothing is marked before the end." }
                </p>
                { link_notes(notes) }
                { self.other() }
                { once_running(|| html! { <ExamForm start={self.clone()} {loading} /> }) }
                <ul class="prose">
                    <li>
                        { "Choose topics, how many questions and how long it may take. The seed decides which cards are asked, \
                           their order and that of their choices. Each visit draws another seed. Everybody who opens the link \
                           of an exam has the same questions, whatever they have studied before." }
                    </li>
                    <li>
                        { "Move freely between the questions and mark those you want to come back to. Only cards that the page \
                           can mark are asked. The clock goes on while the page is closed, and what you have answered is \
                           kept in this browser." }
                    </li>
                    <li>
                        { "When you hand in, or the time is up, you see the score, each answer beside the right one, and why. \
                           Your answers then count as reviews. The report can be printed, or copied as text for a teacher, \
                           with a short name that tells which questions they were." }
                    </li>
                </ul>
            </div>
        }
    }

    /// Renders a notice if an attempt at a different exam is stored.
    pub fn other(&self) -> Html {
        let Some(other) = &*self.sitting.other else { return nothing() };
        let sentence = match other.handed_in {
            Some(_) => "The report of your last exam is still here. ",
            None => "An exam is under way, and its clock goes on. ",
        };
        let name = if other.handed_in.is_some() { "Look at it" } else { "Go on with it" };
        let content = html! {
            <p>{ sentence }<Link to={Route::Exam} query={other.query.clone()}>{ name }</Link>{ "." }</p>
        };
        notice("Another exam", content)
    }

    /// Returns the number of questions, or `None` while the cards are loading.
    pub fn n_questions(&self) -> Option<usize> {
        self.paper.as_ref().as_ref().map(|paper| paper.items.len())
    }

    /// Returns the callback that starts the attempt and its timer.
    pub fn on_begin(&self) -> Callback<MouseEvent> {
        let start = self.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(paper) = &*start.paper {
                let query = start.blueprint.to_query();
                start.site.write_query.emit(query.clone());
                start.sitting.begin(Sitting::begin(paper, query, browser::moment().at));
            }
        })
    }

    fn write(&self, change: impl FnOnce(&mut Blueprint)) {
        change(&mut self.newest.borrow_mut());
        let query = self.newest.borrow().to_query();
        self.site.write_query.emit(query);
    }

    fn numbers(&self) -> Html {
        let choose = |label, values: &[u8], present: u8, unit: &'static str, set: fn(&mut Blueprint, u8)| {
            let start = self.clone();
            let on_select = Callback::from(move |text: String| {
                if let Ok(value) = text.parse() {
                    start.write(|blueprint| set(blueprint, value));
                }
            });
            // The URL may contain a value that is not one of the options.
            let own = (!values.contains(&present)).then_some(present);
            let options = values.iter().copied().chain(own).map(|value| (value.to_string(), format!("{value}{unit}")));
            select(label, options.collect(), &present.to_string(), on_select)
        };
        html! {
            <div class="fields">
                { choose("Questions", &N_QUESTIONS, self.blueprint.n, "", |blueprint, n| blueprint.n = n) }
                { choose("Time", &MINUTES, self.blueprint.minutes, " min", |blueprint, to| blueprint.minutes = to) }
                { self.kinds() }
            </div>
        }
    }

    fn kinds(&self) -> Html {
        let start = self.clone();
        let onchange = Callback::from(move |event: Event| {
            let is_on = event.target_unchecked_into::<HtmlInputElement>().checked();
            start.write(|blueprint| blueprint.kinds = if is_on { Kinds::Predictions } else { Kinds::All });
        });
        html! {
            <label class="check">
                <input type="checkbox" checked={self.blueprint.kinds == Kinds::Predictions} {onchange} />
                <span>{ "Only predictions" }</span>
            </label>
        }
    }
}

impl PartialEq for Start {
    fn eq(&self, other: &Self) -> bool {
        self.site == other.site
            && self.known == other.known
            && self.sitting == other.sitting
            && self.paper == other.paper
    }
}

#[derive(Properties, PartialEq)]
struct ExamFormProps {
    start: Start,
    /// Placeholder shown while the cards are loading.
    loading: Html,
}

#[component]
fn ExamForm(props: &ExamFormProps) -> Html {
    let start = &props.start;
    let message = use_state(String::new);
    let on_toggle = {
        let start = start.clone();
        move |topic: &'static Topic, is_on: bool| {
            start.write(|blueprint| blueprint.topics = toggled(&start.known, &blueprint.topics, topic, is_on));
        }
    };
    let n = start.n_questions();
    html! {
        <div>
            <div class="choosing">
                { topic_boxes(&start.known, &start.blueprint.topics, on_toggle) }
                <div>
                    { start.numbers() }
                    { seed_field(start) }
                </div>
            </div>
            { match n {
                None => props.loading.clone(),
                Some(n) => status(said_of(n, &start.blueprint)),
            } }
            <p class="transfer">
                <button type="button" class="primary" onclick={start.on_begin()} disabled={n.unwrap_or(0) == 0}>
                    { "Begin" }
                </button>
                { copy_link(start, &message.setter()) }
            </p>
            { exam_link(&start.site, &start.blueprint) }
            <p class="message" role="status">{ &*message }</p>
        </div>
    }
}

/// Renders the exam's shareable URL.
pub fn exam_link(site: &Site, blueprint: &Blueprint) -> Html {
    let query = blueprint.to_query();
    let address = browser::absolute(&site.href(&Route::Exam, &query));
    html! {
        <p class="hint exam-link">
            { "This link asks the same questions: " }<Link to={Route::Exam} {query}>{ address }</Link>
        </p>
    }
}

fn said_of(n: usize, blueprint: &Blueprint) -> String {
    let n_askable = Paper::n_askable(blueprint);
    match n {
        0 => "Choose a topic with cards that a page can mark.".to_owned(),
        n if n < blueprint.n.into() => {
            format!("{n} questions in {} min: these topics have no more.", blueprint.minutes)
        }
        n if blueprint.kinds == Kinds::Predictions => {
            format!("{n} of {n_askable} predictions, in {} min.", blueprint.minutes)
        }
        n => format!("{n} of {n_askable} questions, in {} min.", blueprint.minutes),
    }
}

fn seed_field(start: &Start) -> Html {
    let (typed, drawn) = (start.clone(), start.clone());
    let read: Read = Rc::new(|text| parse_seed(text).map(|seed| seed.to_string()).map_err(sentence));
    let on_give = Callback::from(move |Given { text, .. }| {
        if let Ok(seed) = parse_seed(&text) {
            typed.write(|blueprint| blueprint.seed = seed);
        }
    });
    let on_draw = Callback::from(move |_: MouseEvent| {
        if let Some(seed) = browser::new_seed() {
            drawn.write(|blueprint| blueprint.seed = seed);
        }
    });
    html! {
        <div class="seed">
            <TextField id="seed" label="Seed" value={start.blueprint.seed.to_string()} {read} {on_give}
                is_numeric=true chars_max=16 />
            <button type="button" onclick={on_draw}>{ "Other questions" }</button>
        </div>
    }
}

fn copy_link(start: &Start, message: &UseStateSetter<String>) -> Html {
    let (start, message) = (start.clone(), message.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let link = browser::absolute(&start.site.href(&Route::Exam, &start.blueprint.to_query()));
        let message = message.clone();
        spawn_local(async move {
            message.set(match browser::copy(&link).await {
                Ok(()) => "The link is copied: everybody who opens it has this exam.".to_owned(),
                Err(()) => format!("The browser did not allow copying. The link: {link}"),
            });
        });
    });
    html! { <button type="button" {onclick}>{ "Copy the link for a class" }</button> }
}
