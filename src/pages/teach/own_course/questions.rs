//! The dialogue in which a lecturer chooses the questions of a homework or of the package.
//!
//! They are saved in an exam's query. A deck's cards go by the ids that they have in links, which a course's file carries
//! to other browsers.

use faultline_platform::content::{TextBundle, Topic};
use faultline_platform::loader::use_text_bundles;
use faultline_study::decks::DecksHandle;
use faultline_study::exam::{Askable, ExamConfig};
use faultline_study::own::sent_deck::Channel;
use faultline_ui::dialog::Dialog;
use faultline_ui::widgets::status;
use yew::prelude::*;

use super::card_picker::{CardPicker, Offers};
use super::items::{Contents, Entry};
use super::question_list::size;

const TITLE: &str = "Choose the questions";

/// Where a card's id is used: in this browser, or in one of the handouts.
pub type IdSpace = Option<Channel>;

impl Contents {
    /// Translates the ids of questions. Only those of a deck's cards differ.
    pub fn translate<'a>(&self, ids: impl Iterator<Item = &'a str>, [from, to]: [IdSpace; 2]) -> Vec<String> {
        let pairs: Vec<(String, String)> = self.id_prefixes(from).into_iter().zip(self.id_prefixes(to)).collect();
        let translated = ids.map(|id| {
            let renamed = pairs.iter().find_map(|(from, to)| Some(format!("{to}{}", id.strip_prefix(from)?)));
            renamed.unwrap_or_else(|| id.to_owned())
        });
        translated.collect()
    }

    /// Returns each topic's or deck's id in `space`, as the start of a card's id.
    fn id_prefixes(&self, space: IdSpace) -> Vec<String> {
        let sent = space.map(|channel| self.sent(channel));
        sent.as_ref().unwrap_or(self).entries.iter().filter_map(Entry::topic_id).map(|id| id + "--").collect()
    }

    /// Returns the ids under which links and the course's file list these questions.
    pub fn ids_in_links(&self, questions: &[Askable]) -> Vec<String> {
        self.translate(questions.iter().map(|it| it.id()), [None, Some(Channel::Link)])
    }

    /// Lists the questions of an `exam`, which are in the course's loaded `topics`.
    pub fn questions(&self, exam: &ExamConfig, topics: &[&'static Topic]) -> Vec<Askable> {
        let chosen = self.translate(exam.chosen.iter().map(String::as_str), [Some(Channel::Link), None]);
        ExamConfig { topics: topics.to_vec(), chosen, ..exam.clone() }.questions()
    }
}

/// Loads the cards of the course's topics and decks. Returns those topics, or a loading or error message.
#[hook]
pub fn use_course_topics(contents: &Contents, decks: &DecksHandle) -> Result<Vec<&'static Topic>, Html> {
    let mut topics = decks.all_topics();
    let of_course = contents.topics_among(&topics);
    // In the order of a student's page, so that a seed draws the same questions as in links that do not list them.
    topics.retain(|topic| of_course.contains(topic));
    let bundles: Vec<TextBundle> = topics.iter().copied().map(TextBundle::Cards).collect();
    let has_all_decks = topics.len() == contents.distinct().filter_map(Entry::topic_id).count();
    let is_loaded = has_all_decks && bundles.iter().all(|bundle| bundle.is_loaded());
    let loading = use_text_bundles(bundles);
    if is_loaded { Ok(topics) } else { Err(loading.view()) }
}

#[derive(Properties, PartialEq)]
pub struct ChooseQuestionsProps {
    /// The course's topics and decks, whose cards have loaded.
    pub topics: Vec<&'static Topic>,
    /// The questions that are ticked when the dialogue opens.
    pub ticked: Vec<Askable>,
    /// Picks the numbers that the calculations are shown with.
    pub seed: u64,
    pub on_choose: Callback<Vec<Askable>>,
}

/// The button and the dialogue in which the questions are chosen.
#[component]
pub fn ChooseQuestions(props: &ChooseQuestionsProps) -> Html {
    // The ticked questions, while the dialogue is open.
    let draft = use_state(|| None::<Vec<Askable>>);
    let dialog = draft.as_ref().map(|questions| dialog(props, questions, draft.setter()));
    let on_open = {
        let draft = draft.setter();
        let ticked = props.ticked.clone();
        Callback::from(move |_| draft.set(Some(ticked.clone())))
    };

    html! {
        <div>
            <button type="button" aria-haspopup="dialog" onclick={on_open}>{ TITLE }</button>
            <>{ for dialog }</>
        </div>
    }
}

/// Renders the dialogue that picks questions. `draft` holds them until they are used, and `None` closes it.
fn dialog(props: &ChooseQuestionsProps, questions: &[Askable], draft: UseStateSetter<Option<Vec<Askable>>>) -> Html {
    let on_toggle = {
        let questions = questions.to_vec();
        let draft = draft.clone();
        Callback::from(move |(toggled, is_on): (Vec<Askable>, bool)| {
            draft.set(Some(with_toggled(&questions, &toggled, is_on)));
        })
    };
    let on_save = {
        let questions = questions.to_vec();
        props.on_choose.reform(move |_| questions.clone())
    };
    let on_close = Callback::from(move |_| draft.set(None));

    let chosen: Vec<&str> = questions.iter().map(|it| it.id()).collect();
    let n_max = usize::from(ExamConfig::N_MAX);
    let limit_note = if questions.len() > n_max { format!(" Choose at most {n_max}.") } else { String::new() };

    html! {
        <Dialog title={TITLE} class="course-dialog" {on_close}>
            <CardPicker offers={Offers::ExamQuestions} all_topics={props.topics.clone()} {chosen} seed={props.seed}
                {on_toggle} is_open=true />
            <form method="dialog" class="actions">
                { status(format!("{}.{limit_note}", size(questions))) }
                <button class="plain">{ "Cancel" }</button>
                <button class="primary" disabled={!(1..=n_max).contains(&questions.len())} onclick={on_save}>
                    { "Use these questions" }
                </button>
            </form>
        </Dialog>
    }
}

/// Returns the questions with the `toggled` ones added at the end, or removed.
fn with_toggled(questions: &[Askable], toggled: &[Askable], is_on: bool) -> Vec<Askable> {
    let mut next = questions.to_vec();
    if is_on {
        next.extend(toggled.iter().filter(|it| !questions.contains(it)));
    } else {
        next.retain(|it| !toggled.contains(it));
    }
    next
}
