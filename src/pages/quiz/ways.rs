//! The three entries of the Quiz page: Cards, Problems and Exam.

use faultline_lab_kit::problem_link;
use faultline_platform::browser;
use faultline_platform::content::{self, Lab, Topic};
use faultline_platform::format::{format_interval, pluralise};
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::exam::ExamConfig;
use faultline_study::problem::ProblemKind;
use faultline_study::problem::results::{Drill, missed, next_in_lab};
use faultline_study::progress::activity::{Activity, use_activity};
use faultline_study::progress::{Mastery, Progress, use_progress};
use faultline_study::round::ROUND_LENGTH;
use faultline_study::scheduler::{DailyPlan, LocalTime};
use faultline_ui::widgets::{dynamic_text, select};
use yew::prelude::*;

use super::cards::{DailySet, cards_location};
use super::due::StudyScope;
use super::exam::size_fields;
use super::saved_exams::{SavedExam, saved_exams};
use super::today::drill_location;
use crate::pages::common::sketches::{self, Sketch};

const DIAGRAM: Sketch = Sketch {
    view_box: "0 0 300 160",
    paths: &[
        ("pen-line", "M18 80H126M126 54V106H214V54ZM214 80H232"),
        ("paper", "M39 63h64v34H39ZM138 37h64v34H138ZM138 89h64v34H138Z"),
    ],
    labels: &[
        ("", ["71", "86"], "99 %"),
        ("", ["170", "60"], "99 %"),
        ("", ["170", "112"], "99 %"),
        ("pen", ["258", "86"], "= ?"),
    ],
};
const PAPER: Sketch = Sketch {
    view_box: "0 0 300 160",
    paths: &[
        ("paper", "M72 18H182V142H72Z"),
        ("faint", "M106 42h56M106 67h56M106 92h56M106 117h56"),
        ("solid", "M85 42a6 6 0 1 0 12 0a6 6 0 1 0-12 0M85 67a6 6 0 1 0 12 0a6 6 0 1 0-12 0"),
        ("dashed", "M85 92a6 6 0 1 0 12 0a6 6 0 1 0-12 0M85 117a6 6 0 1 0 12 0a6 6 0 1 0-12 0"),
        ("paper", "M164 101a34 34 0 1 0 68 0a34 34 0 1 0-68 0M189 58h18M198 58v9"),
        ("pen-line", "M198 80V101l15 10"),
    ],
    labels: &[],
};
/// The number of questions and the minutes of each exam on offer.
const EXAMS: [(u8, u8); 3] = [(6, 10), (20, 30), (40, 60)];
const ABOUT_CARDS: &str = "Up to ten quick questions, each explained straight away.";
const NOTHING_DUE: &str = "Nothing more is due today. You can start new cards.";

/// An entry of a menu, and where it leads.
#[derive(Clone)]
struct Offer {
    name: String,
    about: String,
    /// The label of the button.
    verb: &'static str,
    route: Route,
    query: String,
    needs_topics: bool,
    /// Whether there is anything to start. If not, `about` says why.
    is_available: bool,
    /// Whether the student sets its size in a form.
    is_custom: bool,
}

impl Offer {
    fn new(name: String, about: &str, route: Route, query: String) -> Offer {
        Offer {
            name,
            about: about.to_owned(),
            verb: "Start",
            route,
            query,
            needs_topics: true,
            is_available: true,
            is_custom: false,
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct WaysProps {
    pub scope: StudyScope,
    /// `None` until the saved answers have been read.
    pub now: Option<LocalTime>,
    pub has_topics: bool,
}

/// The three ways to practise: cards, problems and an exam.
#[component]
pub fn Ways(WaysProps { scope, now, has_topics }: &WaysProps) -> Html {
    let progress = use_progress().progress;
    let activity = use_activity();
    let chosen_cards = use_state(String::new);
    let chosen_problems = use_state(String::new);
    let chosen_exam = use_state(String::new);
    let saved_exams = use_state(saved_exams);
    let custom_exam = use_mut_ref(ExamConfig::default);
    let rerender = use_force_update();
    let seed = *use_state(|| browser::IS_BROWSER.then(browser::new_seed).flatten());

    let cards = Menu { label: "Which cards", offers: card_offers(scope, &progress, *now), chosen: chosen_cards };
    let problems =
        Menu { label: "Which problems", offers: problem_offers(scope, &activity, seed), chosen: chosen_problems };
    let exams = Menu {
        label: "Which exam",
        offers: exam_offers(scope, &saved_exams, &custom_exam.borrow()),
        chosen: chosen_exam,
    };

    let edited_exam = custom_exam.clone();
    let on_edit = move |change: &dyn Fn(&mut ExamConfig)| {
        change(&mut edited_exam.borrow_mut());
        rerender.force_update();
    };
    let exam_form = exams.offer().is_custom.then(|| size_fields(&custom_exam.borrow(), on_edit));

    html! {
        <div class="ways">
            { way(sketches::flashcards(), "Cards", &cards, None, *has_topics) }
            { way(DIAGRAM.view(), "Problems", &problems, None, *has_topics) }
            { way(PAPER.view(), "Exam", &exams, exam_form, *has_topics) }
        </div>
    }
}

/// Renders one way to practise, with the button that starts its chosen offer.
fn way(art: Html, title: &'static str, menu: &Menu, form: Option<Html>, has_topics: bool) -> Html {
    let offer = menu.offer();
    let is_possible = has_topics || !offer.needs_topics;
    let about = if is_possible { offer.about.clone() } else { "Tick at least one topic below.".to_owned() };

    let class = if title == "Cards" { "button primary" } else { "button" };
    let button_label = html! {
        <>
            { dynamic_text(offer.verb) }
            <span class="hidden-name">{ format!(" {}", title.to_ascii_lowercase()) }</span>
        </>
    };

    html! {
        <section class="way">
            <div class="squared">{ art }</div>
            <h2>{ title }</h2>
            <p>{ dynamic_text(about) }</p>
            <div>
                { menu.view() }
                <div class="way-form" hidden={form.is_none()}>{ for form }</div>
                if is_possible && offer.is_available {
                    <Link to={offer.route.clone()} query={offer.query.clone()} {class}>{ button_label }</Link>
                } else {
                    <button type="button" disabled=true>{ button_label }</button>
                }
            </div>
        </section>
    }
}

/// The offers of one way to practise.
struct Menu {
    label: &'static str,
    offers: Vec<Offer>,
    /// The name of the chosen offer.
    chosen: UseStateHandle<String>,
}

impl Menu {
    /// Returns the chosen offer, which is the first by default.
    fn offer(&self) -> &Offer {
        self.offers.iter().find(|offer| offer.name == *self.chosen).unwrap_or(&self.offers[0])
    }

    fn view(&self) -> Html {
        let options = self.offers.iter().map(|offer| (offer.name.clone(), offer.name.clone()));
        let chosen = self.chosen.setter();
        select(self.label, options.collect(), &self.offer().name, Callback::from(move |name| chosen.set(name)))
    }
}

/// Lists the last mistake, the calculations of the ticked topics, and a problem from each lab that sets them.
fn problem_offers(scope: &StudyScope, activity: &Activity, seed: Option<u64>) -> Vec<Offer> {
    let seed = seed.unwrap_or_default();
    let mut offers = vec![calculations_offer(scope)];
    offers.extend(content::LABS.iter().filter_map(|lab| lab_offer(lab, activity)));

    // The first offer is the default, so it should be one that the ticked topics can fill.
    let ticked_labs = || scope.active.iter().flat_map(|topic| topic.labs).filter_map(|id| content::lab(id));
    if !offers[0].is_available
        && let Some(nth) = offers.iter().position(|offer| ticked_labs().any(|lab| lab.title == offer.name))
    {
        offers.swap(0, nth);
    }

    if let Some(drill) = missed(activity, &scope.all_topics).first().copied() {
        offers.insert(0, last_mistake_offer(drill, seed));
    }
    offers
}

fn calculations_offer(scope: &StudyScope) -> Offer {
    let with_problems: Vec<_> = scope.active.iter().filter(|topic| content::has_problems(topic)).collect();
    let is_available = !with_problems.is_empty();
    let about = match with_problems[..] {
        [] => "The ticked topics have no calculations. Tick another, or pick a lab from this menu.",
        [only] if scope.active.len() > 1 => &format!("Of the ticked topics, only “{}” has calculations.", only.title),
        _ => "Worked problems, with new numbers each time.",
    };
    Offer { is_available, ..Offer::new("Ten calculations".to_owned(), about, Route::Practice, String::new()) }
}

/// Returns a lab's offer, if it sets problems.
fn lab_offer(lab: &Lab, activity: &Activity) -> Option<Offer> {
    let kind = next_in_lab(activity, lab.id)?;
    let about = &format!("{}. {}.", kind.title, kind.level.name());
    let query = problem_link::next();
    Some(Offer { needs_topics: false, ..Offer::new(lab.title.to_owned(), about, Route::lab(lab.id), query) })
}

fn last_mistake_offer(drill: Drill, seed: u64) -> Offer {
    let name = if let Drill::Problem(kind) = drill { kind.title } else { "A calculation" };
    let about = format!("{name}, which you last got wrong. The numbers are new.");
    let (route, query) = drill_location(drill, seed);
    Offer { needs_topics: false, ..Offer::new("My last mistake".to_owned(), &about, route, query) }
}

/// Counts the cards and problems of a topic that an exam can ask.
fn n_exam_questions(topic: &'static Topic) -> usize {
    content::n_gradable(topic) + ProblemKind::of_topic(topic).count()
}

/// Lists a new exam of each length, the `custom` one, and the `saved` ones.
fn exam_offers(scope: &StudyScope, saved: &[SavedExam], custom: &ExamConfig) -> Vec<Offer> {
    let n_gradable = scope.active.iter().map(|topic| n_exam_questions(topic)).sum();
    let new = |name, config| new_exam_offer(name, &ExamConfig { topics: scope.exam_topics(), ..config }, n_gradable);
    let sized = exam_sizes(n_gradable).into_iter().map(|(n, minutes)| {
        let name = format!("{}, {minutes} min", pluralise(n.into(), "question"));
        new(name, ExamConfig { n, minutes: Some(minutes), ..ExamConfig::default() })
    });
    let custom = Offer { is_custom: true, ..new("Custom exam".to_owned(), custom.clone()) };

    // The first offer is the default. An exam that was abandoned for a later one should not be.
    let n_first = usize::from(saved.first().is_some_and(|latest| !latest.is_handed_in));
    let (first, rest) = saved.split_at(n_first);
    first.iter().map(saved_offer).chain(sized).chain([custom]).chain(rest.iter().map(saved_offer)).collect()
}

fn new_exam_offer(name: String, config: &ExamConfig, n_gradable: usize) -> Offer {
    let query = config.to_unseeded_query();
    let about = match n_gradable {
        0 => "The ticked cards have no choices, so an exam cannot mark them.",
        _ => "Against the clock, and marked only when you hand in.",
    };
    Offer { is_available: n_gradable > 0, ..Offer::new(name, about, Route::Exam, query) }
}

fn saved_offer(exam: &SavedExam) -> Offer {
    let (verb, about) = if exam.is_handed_in {
        ("Open", "Review your answers, or copy the report for your teacher.")
    } else {
        ("Continue", "You have not handed it in. If it has a time limit, its clock is running.")
    };
    Offer { verb, needs_topics: false, ..Offer::new(exam.name.clone(), about, Route::Exam, exam.query.clone()) }
}

/// Returns the [`EXAMS`], with the first that needs too many questions shortened at the same pace, and no longer ones.
fn exam_sizes(n_gradable: usize) -> Vec<(u8, u8)> {
    let shortened = |(n, minutes): (u8, u8)| match u8::try_from(n_gradable) {
        Ok(most) if (1..n).contains(&most) => (most, (n_gradable * usize::from(minutes)).div_ceil(n.into()) as u8),
        _ => (n, minutes),
    };
    let mut sizes = EXAMS.map(shortened).to_vec();
    sizes.dedup_by_key(|(n, _)| *n);
    sizes
}

/// Lists the sets of cards, the most urgent first. Until `now` is known, they are those of a first visit.
fn card_offers(scope: &StudyScope, progress: &Progress, now: Option<LocalTime>) -> Vec<Offer> {
    let mut offers = match now {
        Some(now) => scheduled_offers(scope, progress, now),
        None if progress.reviews().is_empty() => vec![new_cards_offer(DailySet::Due, ROUND_LENGTH, ABOUT_CARDS)],
        None => vec![new_cards_offer(DailySet::New, ROUND_LENGTH, NOTHING_DUE)],
    };

    let n_missed = now.map_or(0, |now| DailySet::Mistakes.cards(scope, progress, now).len());
    offers.extend(offers_of_any_topic(scope, n_missed));
    offers
}

/// Lists today's cards, and new ones beyond them.
fn scheduled_offers(scope: &StudyScope, progress: &Progress, now: LocalTime) -> Vec<Offer> {
    let plan = scope.plan(progress, now);
    let n_today = plan.queue.len();
    let about_today = || exam_note(progress, now) + &queue_summary(progress, &plan);

    let is_first_round = progress.reviews().is_empty() && n_today > 0;
    if is_first_round {
        let about = if n_today > ROUND_LENGTH { about_today() } else { ABOUT_CARDS.to_owned() };
        return vec![new_cards_offer(DailySet::Due, n_today, &about)];
    }

    let mut offers = Vec::new();
    if n_today > 0 {
        let due = daily_offer(DailySet::Due, format!("{n_today} for today"), &about_today());
        offers.push(Offer { needs_topics: n_today > plan.n_due, ..due });
    }

    let n_new = DailySet::New.cards(scope, progress, now).len();
    if n_new > 0 {
        let about = if n_today == 0 { NOTHING_DUE } else { ABOUT_CARDS };
        offers.push(new_cards_offer(DailySet::New, n_new, about));
    }
    offers
}

/// Lists the sets of cards that do not depend on the ticked topics.
fn offers_of_any_topic(scope: &StudyScope, n_missed: usize) -> Vec<Offer> {
    let mut offers = Vec::new();
    if n_missed > 0 {
        let about = "The cards that you last got wrong, from any topic.";
        offers.push(daily_offer(DailySet::Mistakes, format!("My mistakes ({n_missed})"), about));
    }

    let about = "Predict a run, then answer the interviewer’s question on it aloud.";
    offers.push(Offer::new(Route::InterviewPrep.title(), about, Route::InterviewPrep, String::new()));

    for deck in scope.all_topics.iter().filter(|topic| content::is_user_topic(topic)) {
        let name = format!("Your deck “{}”", deck.title);
        let (route, query) = cards_location(deck);
        offers.push(Offer::new(name, "Your own cards, in rounds of ten.", route, query));
    }

    for offer in &mut offers {
        offer.needs_topics = false;
    }
    offers
}

/// Offers one round of `n_new` cards.
fn new_cards_offer(set: DailySet, n_new: usize, about: &str) -> Offer {
    daily_offer(set, pluralise(n_new.min(ROUND_LENGTH), "new card"), about)
}

fn daily_offer(set: DailySet, name: String, about: &str) -> Offer {
    Offer::new(name, about, Route::Study, set.query(None))
}

/// Says when the exam is, or nothing if none is ahead.
fn exam_note(progress: &Progress, now: LocalTime) -> String {
    match progress.settings.exam {
        Some(exam) if exam > now.day() => format!("Exam {}. ", format_interval(exam.since(now.calendar_day()))),
        _ => String::new(),
    }
}

/// Describes today's queue: the numbers of reviews, missed cards and new cards, and of those put off after a break.
fn queue_summary(progress: &Progress, plan: &DailyPlan) -> String {
    let masteries = progress.masteries(&plan.queue);
    let count = |wanted: Mastery| masteries.iter().filter(|mastery| **mastery == wanted).count();
    let n_missed = count(Mastery::Missed);
    let n_new = count(Mastery::New);
    let parts = [(plan.queue.len() - n_missed - n_new, "to review"), (n_missed, "missed last time"), (n_new, "new")];
    let parts: Vec<String> = parts.iter().filter(|(n, _)| *n > 0).map(|(n, name)| format!("{n} {name}")).collect();
    let rest = match plan.n_postponed {
        0 if plan.queue.len() > ROUND_LENGTH => ", in rounds of ten.".to_owned(),
        0 => ".".to_owned(),
        n => format!(". Another {n} are spread over the next days."),
    };
    format!("Today: {}{rest}", parts.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn queue_summary_counts_reviews_missed_and_new_cards() {
        let [first, second, third] = [0, 1, 2].map(|at| content::card_ids("cap")[at]);
        let text = format!("faultline-progress,2\n{first},1,again,choice,,0\n{second},2,good,choice,,0\n");
        let (progress, _) = Progress::parse(&text).expect("valid progress file");
        let summary = |queue: &[&'static str], n_postponed| {
            queue_summary(&progress, &DailyPlan { queue: queue.to_vec(), n_postponed, ..DailyPlan::default() })
        };
        assert_eq!(summary(&[first, second, third], 0), "Today: 1 to review, 1 missed last time, 1 new.");
        assert_eq!(summary(&[second], 7), "Today: 1 to review. Another 7 are spread over the next days.");
    }

    #[test]
    fn no_exam_on_offer_is_longer_than_its_topics_allow() {
        assert_eq!(exam_sizes(16), [(6, 10), (16, 24)]);
        assert_eq!(exam_sizes(20), [(6, 10), (20, 30)]);
        assert_eq!(exam_sizes(500), EXAMS);
        for topic in content::published_topics() {
            let config = ExamConfig { topics: vec![topic], n: ExamConfig::N_MAX, ..ExamConfig::default() };
            assert_eq!(n_exam_questions(topic), config.questions().len(), "{}", topic.id);
        }
    }
}
