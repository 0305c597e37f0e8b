//! The form that makes the course's LMS package.

use faultline_platform::content::Topic;
use faultline_platform::format::pluralise;
use faultline_study::decks::DecksHandle;
use faultline_study::exam::Askable;
use faultline_study::own::course::HandoutSettings;
use faultline_ui::widgets::{dynamic_text, hint, select};
use yew::prelude::*;

use super::items::Contents;
use super::package_download::PackageDownload;
use super::package_request::PackageSettings;
use super::question_list::question_list;
use super::questions::{ChooseQuestions, use_course_topics};
use super::state::CourseHandle;
use crate::pages::teach::packages::{ALL_STANDARDS, CMI5, CMI5_NOTE, PackagePicker};

const SCORES: [(&str, &str); 2] = [("one", "One for the course"), ("each", "One for each item")];
const PASS_MARKS: [(&str, &str); 7] =
    [("40", "40 %"), ("50", "50 %"), ("60", "60 %"), ("70", "70 %"), ("80", "80 %"), ("90", "90 %"), ("100", "100 %")];
const USUAL_PASS_MARK: &str = "80";
const EACH_NOTE: &str =
    "In Moodle, set the grading method to “Learning objects”. With the default, one perfect item gives full marks.";
const NO_PACKAGES: &str = "This copy of Faultline has no packages. They come with the whole site on a web server.";
const ALL_GONE: &str = "The course no longer has any of the questions that you chose. Choose others, or use all cards.";
const ON_PASSING: &str = "A story’s questions and goals are a mark each. To pass, a student must answer everything that \
                          counts. They can try again, so the score shows practice. To update the package, upload a new \
                          one over it. They keep their answers, except to a question whose right answer you have changed.";

#[derive(Properties, PartialEq)]
pub struct PackageFormProps {
    pub course: CourseHandle,
    pub contents: Contents,
    pub decks: DecksHandle,
    /// Why the course cannot be handed out yet.
    pub blocker: Option<String>,
    /// Whether the page was opened for the ready-made package of all challenges.
    pub starts_at_challenges: bool,
}

/// The settings of an LMS package, and the button that downloads it.
#[component]
pub fn PackageForm(props: &PackageFormProps) -> Html {
    let PackageFormProps { course, contents, decks, blocker, starts_at_challenges } = props;
    let handouts = &course.value.handouts;
    let exam = course.value.package_exam();
    let topics = use_course_topics(contents, decks);

    let uses_chosen_questions = !exam.chosen.is_empty() && !handouts.package_has_all_cards;
    let questions = match &topics {
        Ok(topics) if uses_chosen_questions => contents.questions(&exam, topics),
        _ => Vec::new(),
    };
    let is_ready = blocker.is_none() && (!uses_chosen_questions || !questions.is_empty());
    let question_picker = match topics {
        Ok(topics) => choosing(course, contents, topics, &questions),
        Err(loading) => loading,
    };

    let settings = saved_settings(handouts, questions, exam.seed);
    let score = chosen(&SCORES, &handouts.package_score);
    let on_standard = course.callback(|course, value| course.change(|course| course.handouts.package_format = value));
    let on_score = course.callback(|course, value| course.change(|course| course.handouts.package_score = value));
    let on_pass = course.callback(|course, value| course.change(|course| course.handouts.package_pass = value));
    let has_repeats = contents.distinct().count() < contents.entries.len();

    html! {
        <>
            <div class="courses on-a-host">
                <div class="fields">
                    { choice("Format", &ALL_STANDARDS, settings.standard, on_standard) }
                    { choice("Score", &SCORES, score, on_score) }
                </div>
                { hint("Once students have begun, keep both settings. Changing either can reset their progress.") }
                <div class="choosing" hidden={contents.n_cards() == 0 && !uses_chosen_questions}>{ question_picker }</div>
                { choice("Pass mark", &PASS_MARKS, settings.pass, on_pass) }
                <div hidden={!has_repeats}>{ hint("An item that your list repeats is in the package once.") }</div>
                { hint(blocker.clone().unwrap_or_else(|| platform_note(&settings).to_owned())) }
                <PackageDownload course={course.clone()} contents={contents.clone()} {settings} {is_ready} />
                { hint(ON_PASSING) }
                <PackagePicker starts_at_challenges={*starts_at_challenges} />
            </div>
            <p class="without-packages hint">{ NO_PACKAGES }</p>
        </>
    }
}

/// Reads the package's settings, with a default for each value that is not on offer.
fn saved_settings(handouts: &HandoutSettings, questions: Vec<Askable>, seed: u64) -> PackageSettings {
    let saved_pass = PASS_MARKS.iter().find(|(value, _)| *value == handouts.package_pass);
    PackageSettings {
        standard: chosen(&ALL_STANDARDS, &handouts.package_format),
        is_combined: chosen(&SCORES, &handouts.package_score) == SCORES[0].0,
        pass: saved_pass.map_or(USUAL_PASS_MARK, |(value, _)| value),
        questions,
        asked_again: handouts.package_asked_again.clone(),
        seed,
    }
}

/// Renders the scored questions, with the buttons that change them.
fn choosing(course: &CourseHandle, contents: &Contents, topics: Vec<&'static Topic>, questions: &[Askable]) -> Html {
    let exam = course.value.package_exam();
    let has_all_cards = course.value.handouts.package_has_all_cards;
    let counted = what_counts(contents, exam.chosen.len(), questions.len(), has_all_cards);

    let contents = contents.clone();
    let on_choose = course.callback(move |course, chosen: Vec<Askable>| {
        course.change(|course| course.choose_package_questions(contents.ids_in_links(&chosen)));
    });
    let on_switch = course.callback(move |course, _| {
        course.change(|course| course.handouts.package_has_all_cards = !has_all_cards);
    });
    let switch = if has_all_cards { "Use the chosen questions" } else { "Use all cards" };

    html! {
        <>
            { hint(counted) }
            { question_list(questions, exam.seed, None) }
            <div class="actions">
                <div hidden={has_all_cards && !exam.chosen.is_empty()}>
                    <ChooseQuestions {topics} ticked={questions.to_vec()} seed={exam.seed} {on_choose} />
                </div>
                <button type="button" class="plain" hidden={exam.chosen.is_empty()} onclick={on_switch}>
                    { dynamic_text(switch) }
                </button>
            </div>
        </>
    }
}

/// Says what counts towards the score. The course still has `n_left` of the `n_chosen` questions.
fn what_counts(contents: &Contents, n_chosen: usize, n_left: usize, has_all_cards: bool) -> String {
    let n_gone = n_chosen - n_left;
    if n_chosen == 0 || has_all_cards {
        format!("All {} cards are asked. Those that students mark themselves earn no marks.", contents.n_cards())
    } else if n_left == 0 {
        ALL_GONE.to_owned()
    } else if n_gone > 0 {
        format!(
            "These count towards the score. The course no longer has {} that you chose. To score a replacement, choose \
             the questions again.",
            pluralise(n_gone, "question")
        )
    } else {
        "These questions count towards the score. No homework changes them.".to_owned()
    }
}

fn platform_note(settings: &PackageSettings) -> &'static str {
    if settings.standard == CMI5.0 {
        return CMI5_NOTE;
    }
    if settings.is_combined { "" } else { EACH_NOTE }
}

/// Returns the value of the option that is saved, or else of the first.
fn chosen(options: &[(&'static str, &str)], saved: &str) -> &'static str {
    options.iter().find(|(value, _)| *value == saved).unwrap_or(&options[0]).0
}

fn choice(label: &'static str, options: &[(&str, &str)], value: &str, on_select: Callback<String>) -> Html {
    let options = options.iter().map(|(value, name)| ((*value).to_owned(), (*name).to_owned()));
    select(label, options.collect(), value, on_select)
}
