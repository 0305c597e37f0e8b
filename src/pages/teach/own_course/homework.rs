//! The form that sets one homework: its title, its questions, its time limit and its link.

use faultline_platform::browser;
use faultline_platform::content::{CARD_EDITION, Topic};
use faultline_platform::format::pluralise;
use faultline_platform::navigation::use_site;
use faultline_platform::route::Route;
use faultline_study::exam::{Askable, ExamConfig};
use faultline_study::own::homework::Homework;
use faultline_ui::widgets::{checkbox, dynamic_text, hint, status};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::handouts::link;
use super::items::Contents;
use super::question_list::question_list;
use super::questions::ChooseQuestions;
use super::state::CourseHandle;
use crate::pages::quiz::exam::{NO_EXAM_CARDS, size_fields};
use crate::pages::teach::own_work::now;

const ON_CORRECTING: &str = "After a correction, send this link again. Students keep their answers, and their reports \
                             still form one table. For another week’s questions, add a homework.";
const IN_AN_LMS: &str =
    "In your LMS, set the link to open in a new tab. Inside a frame, a browser may lose the answers.";

#[derive(Properties, Clone, PartialEq)]
pub struct HomeworkFormProps {
    pub course: CourseHandle,
    pub contents: Contents,
    pub homework: Homework,
    /// The course's topics and decks, whose cards have loaded.
    pub topics: Vec<&'static Topic>,
    pub edited_at: u64,
    pub on_delete: Callback<MouseEvent>,
}

impl HomeworkFormProps {
    /// Changes the homework. `field` names the field that is being typed in, or is empty.
    fn edit(&self, field: &str, change: impl FnOnce(&mut Homework)) {
        self.course.edit(field, |course| {
            if let Some(homework) = course.handouts.homeworks.iter_mut().find(|it| it.id == self.homework.id) {
                change(homework);
                homework.note_revision(&self.homework, now());
            }
        });
    }

    /// Changes the homework, as one undo step.
    fn change(&self, change: impl FnOnce(&mut Homework)) {
        self.edit("", change);
    }

    fn callback<T>(&self, handle: impl Fn(&HomeworkFormProps, T) + 'static) -> Callback<T> {
        let form = self.clone();
        Callback::from(move |value| handle(&form, value))
    }

    /// Changes a setting, and draws the questions again if their number or kind has changed.
    fn change_setting(&self, change: &dyn Fn(&mut ExamConfig)) {
        self.change(|homework| {
            let before = homework.config();
            homework.edit(change);

            let after = homework.config();
            if after.n != before.n || after.kinds != before.kinds {
                self.draw(homework);
            }
        });
    }

    fn draw(&self, homework: &mut Homework) {
        self.contents.draw(homework, &self.course.value.handouts.homeworks, &self.topics);
    }

    fn draw_again(&self) {
        self.change(|homework| {
            homework.edit(|config| {
                config.seed = browser::new_seed().unwrap_or(config.seed.wrapping_add(1));
                config.edition = CARD_EDITION;
            });
            self.draw(homework);
        });
    }

    fn set_questions(&self, questions: &[Askable], is_drawn: bool) {
        self.change(|homework| {
            homework.edit(|config| config.chosen = self.contents.ids_in_links(questions));
            homework.is_drawn = is_drawn;
        });
    }
}

#[component]
pub fn HomeworkForm(form: &HomeworkFormProps) -> Html {
    let site = use_site();
    let HomeworkFormProps { contents, homework, topics, edited_at, .. } = form;
    let config = homework.config();
    let questions = contents.homework_questions(homework, topics);

    let on_numbers = form.callback(|form, is_on| form.change_setting(&|config| config.has_own_numbers = is_on));
    let link = (!questions.is_empty()).then(|| {
        let query = contents.homework_query(homework, topics, *edited_at);
        link(&site, &Route::Exam, &query, ["Homework link", "Copy homework link", "Try it"])
    });

    html! {
        <div class="homework-form">
            { title_field(form) }
            { settings(form) }
            { choosing(form, &questions) }
            { checkbox("numbers", "Different numbers for each student".to_owned(), config.has_own_numbers, move |is_on| on_numbers.emit(is_on)) }
            { hint(variation(&questions, config.has_own_numbers)) }
            <div class="exam-link">{ for link }</div>
            { hint(IN_AN_LMS) }
            { hint(ON_CORRECTING) }
            <p><button type="button" class="plain" onclick={form.on_delete.clone()}>{ "Delete this homework" }</button></p>
        </div>
    }
}

fn title_field(form: &HomeworkFormProps) -> Html {
    let oninput = form.callback(|form, event: InputEvent| {
        let title = event.target_unchecked_into::<HtmlInputElement>().value();
        form.edit(&format!("title of {}", form.homework.id), |homework| homework.title = title);
    });

    html! {
        <label class="field">
            <span>{ "Title" }</span>
            <input type="text" dir="auto" maxlength={ExamConfig::TITLE_MAX.to_string()}
                placeholder={Homework::default().name(&form.contents.title)} value={form.homework.title.clone()} {oninput} />
        </label>
    }
}

/// Renders the time limit, and the number and kind of questions if they are drawn.
fn settings(form: &HomeworkFormProps) -> Html {
    let mut config = form.homework.config();
    if form.homework.is_drawn {
        config.chosen.clear();
    }

    let form = form.clone();
    size_fields(&config, move |change| form.change_setting(change))
}

/// Renders the questions, with the buttons that replace them.
fn choosing(form: &HomeworkFormProps, questions: &[Askable]) -> Html {
    let HomeworkFormProps { contents, homework, topics, .. } = form;
    let seed = homework.config().seed;
    let on_order = form.callback(|form, ordered: Vec<Askable>| form.set_questions(&ordered, form.homework.is_drawn));
    let on_choose = form.callback(|form, chosen: Vec<Askable>| {
        let is_drawn = false;
        form.set_questions(&chosen, is_drawn);
    });
    let draw_label = if homework.is_drawn { "Draw other questions" } else { "Draw them at random instead" };

    html! {
        <div class="choosing">
            { status(shortage(contents, homework, questions.len())) }
            { question_list(questions, seed, Some(&on_order)) }
            <div class="actions">
                <ChooseQuestions topics={topics.clone()} ticked={questions.to_vec()} {seed} {on_choose} />
                <button type="button" class="plain" onclick={form.callback(|form, _| form.draw_again())}>
                    { dynamic_text(draw_label) }
                </button>
            </div>
        </div>
    }
}

/// Says so if the homework has only `n` questions, although the lecturer wants more.
fn shortage(contents: &Contents, homework: &Homework, n: usize) -> String {
    let config = homework.config();
    let n_gone = config.chosen.len() - n;
    if n_gone > 0 {
        return format!(
            "The course no longer has {} of this homework. To ask a replacement, choose the questions again.",
            pluralise(n_gone, "question")
        );
    }

    let n_wanted = usize::from(config.n);
    if !homework.is_drawn || n >= n_wanted {
        return String::new();
    }
    if n > 0 {
        return format!(
            "The homework has only {}, because the course had no more of this kind that a page can mark. To reach \
             {n_wanted}, add a topic and draw other questions.",
            pluralise(n, "question")
        );
    }
    if contents.topics().is_empty() {
        return NO_EXAM_CARDS.to_owned();
    }
    "The course had no questions of this kind. Choose another kind, or add a topic and draw again.".to_owned()
}

/// Says how many questions differ between students.
fn variation(questions: &[Askable], has_own_numbers: bool) -> String {
    match questions.iter().filter(|it| it.varies()).count() {
        0 => "None of these questions has numbers that can differ, so everyone gets the same paper.".to_owned(),
        n if has_own_numbers => format!("The numbers differ in {n} of the {}.", pluralise(questions.len(), "question")),
        _ => "Everyone gets the same paper.".to_owned(),
    }
}
