//! A problem's page: the statement, the picture and the working so far, beside the current question.

use std::rc::Rc;

use faultline_platform::navigation::{Site, use_site};
use faultline_platform::query::{self, QueryParams};
use faultline_platform::{browser, embed};
use faultline_study::problem::ProblemKind;
use faultline_study::problem::marking::Attempt;
use faultline_ui::notice::{notice, query_warnings};
use faultline_ui::viewport::use_viewport;
use faultline_ui::widgets::{dynamic_text, message};
use wasm_bindgen::JsValue;
use yew::prelude::*;

use super::for_a_class::for_a_class;
use super::links::{Links, PLAIN_LINK};
use super::marks::MarkScheme;
use super::next::NextProblem;
use super::question::{Press, Question, working};
use super::summary::{summary, teaching_link};
use super::{ANSWERS_KEY, BACK_KEY, Expected, Figure, LETTERS, NEXT, Part, Problem, ProblemSource, answers};
use crate::frame::{Bar, STAGE_ID};
use crate::problem_link;
use crate::settings::setting::Config;

/// Renders the problem that a link asks for.
pub fn page<C: Config>(source: &ProblemSource<C>, query: &str) -> Html {
    if problem_link::requested(query).as_deref() == Some(NEXT) {
        return html! { <NextProblem lab={C::LAB} /> };
    }

    let Some(link) = source.parse(query) else { return Html::default() };
    let mut params = QueryParams::parse(query);
    let answers = params.take_text(ANSWERS_KEY).unwrap_or_default();
    let back = params.take_text(BACK_KEY);
    let scene = problem_link::scene_query(&link.scene);
    let back = back.or_else(|| link.number.is_none().then(|| scene.clone()));
    let links = Links { lab: C::LAB, number: link.number, own: link.to_query(), back, scene };
    let content = match link.problem {
        Ok(problem) => {
            html! { <Sheet key={links.own.clone()} problem={Rc::new(problem)} links={links.clone()} {answers} /> }
        }
        Err(reason) => notice(
            "This scene cannot be made into a problem",
            html! { <p>{ message(&reason) }{ " " }{ links.link(PLAIN_LINK, "Open it in the lab", &links.scene) }</p> },
        ),
    };
    html! { <div class="lab-view problem" data-mode="problem">{ query_warnings(&link.warnings) }{ content }</div> }
}

#[derive(Properties)]
struct SheetProps {
    problem: Rc<Problem>,
    links: Links,
    /// The answers in the link that was opened.
    answers: String,
}

impl PartialEq for SheetProps {
    /// The links determine the problem.
    fn eq(&self, other: &Self) -> bool {
        self.links == other.links
    }
}

/// Renders a problem one part at a time, and then its summary. It opens at the first part that is not done.
#[component]
fn Sheet(SheetProps { problem, links, answers }: &SheetProps) -> Html {
    let attempts = use_state(|| answers::replay(&problem.parts, answers));
    // The index of the part on screen. One past the last part stands for the summary.
    let open_part = use_state(|| attempts.iter().take_while(|attempt| attempt.is_done).count());
    let site = use_site();
    let field = use_node_ref();
    let is_narrow = use_viewport().is_narrow;
    let copy_status = use_state(|| "");

    let marks = MarkScheme::new(links.kind());
    let part_index = *open_part;
    let is_done = attempts.get(part_index).is_none_or(|attempt| attempt.is_done);
    use_part_focus(part_index, is_done);

    let on_press = press_handler(problem.clone(), attempts.clone(), part_index, links, &site);
    let setter = open_part.setter();
    let on_go = Callback::from(move |to| setter.set(to));

    let part = problem.parts.get(part_index);
    let is_at_summary = part.is_none();
    let is_picking = !is_done && part.is_some_and(|part| matches!(part.expected, Expected::Set(_)));
    let figure = Figure {
        part: (!is_at_summary).then_some(part_index),
        is_done,
        are_earlier_parts_marked: true,
        picked: attempts.get(part_index).map_or(0, |attempt| attempt.picked),
        on_press: is_picking.then(|| on_press.reform(Press::Toggle)),
        is_narrow,
    };

    let question = part.map(|part| Question { part, attempt: &attempts[part_index], field: &field, on_press });
    let GuideContent { words, feedback, moves } = match &question {
        Some(question) => part_view(question, part_index, problem.parts.len(), links, &on_go),
        None => summary(problem, &attempts, links),
    };

    html! {
        <div class="frame">
            <div class="bench" data-tab="tab-guide">
                <Bar />
                <section id={STAGE_ID} class="stage" aria-label="The problem">
                    { statement(problem, links) }
                    <div class="canvas"><div class="squared">{ (problem.picture)(&figure) }</div></div>
                    { solution(&problem.parts, &attempts, part_index, marks) }
                </section>
                <section class="beside" aria-label="Your answers">
                    <div class="panel-body">
                        <form class="guide" onsubmit={question.as_ref().map(Question::on_submit)}>
                            { so_far(&problem.parts[..part_index], is_at_summary) }
                            <div key={format!("words {part_index}")}>{ words }</div>
                            <div class="feedback" data-announce="guide">{ feedback }</div>
                            <div key={format!("moves {part_index} {is_done}")} class="moves">{ moves }</div>
                        </form>
                        { for (!embed::is_embedded()).then(|| for_a_class(&site, links, &copy_status)) }
                    </div>
                </section>
                <div class="player">{ progress(&attempts, part_index, marks, &on_go) }</div>
                // The lab's Working tab would solve a problem that a package scores.
                if !embed::is_in_package() {
                    <nav class="elsewhere" aria-label="Problems">
                        { for links.another(PLAIN_LINK).filter(|_| !is_at_summary) }
                        { links.link(PLAIN_LINK, "Back to the lab", links.back.as_deref().unwrap_or("mode=play")) }
                    </nav>
                }
            </div>
        </div>
    }
}

/// Moves the keyboard to each new part, and to the main button once the part is done.
#[hook]
fn use_part_focus(at: usize, is_done: bool) {
    use_effect_with((at, is_done), move |_| {
        if is_done {
            browser::focus(".problem .moves > .primary");
        } else if at > 0 {
            // Not one of the options, or a second press of Enter would answer.
            browser::focus(".problem .reply input, .problem .guide:not(:has(input)) .say");
        }
    });
}

/// Returns the handler of the presses in the part `at`. It marks an answer, saves the result and updates the address.
fn press_handler(
    problem: Rc<Problem>,
    attempts: UseStateHandle<Vec<Attempt>>,
    at: usize,
    links: &Links,
    site: &Site,
) -> Callback<Press> {
    let own_query = if links.number.is_some() { links.keeping_back(links.own.clone()) } else { links.own.clone() };
    let replace_query = site.replace_query.clone();
    let kind = links.kind();

    Callback::from(move |press| {
        let mut updated = (*attempts).clone();
        let Some((attempt, part)) = updated.get_mut(at).zip(problem.parts.get(at)) else { return };
        if attempt.is_done {
            return;
        }

        match press {
            Press::Answer(response) => attempt.check(&part.expected, &response),
            Press::Toggle(nth) => attempt.picked ^= 1 << nth,
            Press::Reveal => attempt.reveal(&part.expected),
        }
        if attempt.is_done
            && let Some(kind) = kind
        {
            save_result(kind, at, part, attempt);
        }

        let answers_text = answers::write(&updated);
        if !answers_text.is_empty() {
            replace_query.emit(format!("{own_query}&{}", query::write(&[(ANSWERS_KEY, answers_text)])));
        }
        attempts.set(updated);
    })
}

fn statement(problem: &Problem, links: &Links) -> Html {
    let title = links.number.map_or_else(|| "Problem. ".to_owned(), |number| format!("Problem {number}. "));
    let level = links.kind().map(|kind| html! { <small class="level">{ kind.level.name() }</small> });
    let remark = (!problem.remark.is_empty()).then(|| html! { <><i>{ problem.remark }</i>{ " " }</> });
    html! {
        <p class="statement">
            <b>{ title }</b>{ message(&problem.statement) }{ " " }{ for remark }{ for level }
        </p>
    }
}

/// Saves the result of a finished part, or tells the host page of it.
fn save_result(kind: &ProblemKind, at: usize, part: &Part, attempt: &Attempt) {
    let is_right = attempt.has_mark();
    kind.record(at, is_right, browser::now_ms() as u64);
    let first_answer = attempt.log.first().and_then(Option::as_ref);
    let given = first_answer.and_then(|response| part.expected.said(response)).unwrap_or_default();
    let values: [(&str, JsValue); 7] = [
        ("card", kind.part_id(at).into()),
        ("topic", kind.topic().id.into()),
        ("kind", "problem".into()),
        ("correct", is_right.into()),
        ("rating", if is_right { "good" } else { "again" }.into()),
        ("given", given.into()),
        ("expected", part.answer.as_str().into()),
    ];
    embed::post_to_host("answer", &values);
}

/// What the guide shows, from top to bottom.
pub struct GuideContent {
    pub words: Html,
    pub feedback: Html,
    pub moves: Html,
}

/// Renders a part's question, its feedback and its buttons.
fn part_view(question: &Question, at: usize, n_parts: usize, links: &Links, on_go: &Callback<usize>) -> GuideContent {
    let next = if at + 1 < n_parts { format!("Next: part ({})", LETTERS[at + 1]) } else { "Finish".to_owned() };
    let moves = if question.attempt.is_done {
        html! { <button type="button" class="primary" onclick={on_go.reform(move |_| at + 1)}>{ next }</button> }
    } else {
        question.moves()
    };
    let worth = MarkScheme::new(links.kind()).worth(at);
    let words = html! {
        <>
            <p id="part-question" class="say" tabindex="-1">{ &question.part.question }</p>
            <p class="worth">{ worth }</p>
            { question.controls() }
        </>
    };

    let is_missed = question.attempt.is_done && !question.attempt.has_mark();
    let revise = if is_missed { teaching_link(links, at, PLAIN_LINK) } else { None };
    GuideContent { words, feedback: html! { <>{ question.feedback() }<>{ for revise }</></> }, moves }
}

/// Renders the numbers that earlier parts have found, for the layouts that have no list of parts.
fn so_far(parts: &[Part], is_at_summary: bool) -> Html {
    let numbers = LETTERS.into_iter().zip(parts).filter(|(_, part)| matches!(part.expected, Expected::Probability(..)));
    let text = numbers.map(|(letter, part)| format!("({letter}) {}", part.answer)).collect::<Vec<_>>().join(" · ");
    html! { <p class="so-far" hidden={text.is_empty() || is_at_summary}>{ dynamic_text(text) }</p> }
}

/// Renders a button for each part, and the marks so far.
fn progress(attempts: &[Attempt], at: usize, marks: MarkScheme, on_go: &Callback<usize>) -> Html {
    let dot = |(nth, (letter, attempt)): (usize, (char, &Attempt))| {
        let class = classes!(attempt.is_done.then_some("seen"), attempt.has_mark().then_some("won"));
        let earned = if attempt.has_mark() { format!(": {}", marks.worth(nth)) } else { String::new() };
        let name = format!("Part {letter}{earned}");
        html! {
            <li>
                <button type="button" {class} aria-label={name} aria-current={(nth == at).then_some("step")}
                    disabled={nth > 0 && !attempts[nth - 1].is_done} onclick={on_go.reform(move |_| nth)}>
                    <i>{ letter }</i>
                </button>
            </li>
        }
    };
    html! {
        <div class="where">
            <ol class="story-steps">{ for LETTERS.into_iter().zip(attempts).enumerate().map(dot) }</ol>
            { dynamic_text(marks.total(attempts)) }
        </div>
    }
}

/// Renders every part: with its working if it is done, and otherwise as its question.
fn solution(parts: &[Part], attempts: &[Attempt], at: usize, marks: MarkScheme) -> Html {
    let rows = parts.iter().zip(attempts).enumerate();
    let rows =
        rows.map(|(nth, (part, attempt))| solution_row(LETTERS[nth], part, attempt, nth == at, &marks.worth(nth)));
    html! { <ol class="solution" aria-label="The working">{ for rows }</ol> }
}

fn solution_row(letter: char, part: &Part, attempt: &Attempt, is_current: bool, worth: &str) -> Html {
    let mark = if attempt.has_mark() {
        format!("✓ {worth}")
    } else if attempt.is_solved {
        "second try".to_owned()
    } else {
        "0 marks".to_owned()
    };
    let stand_in = if is_current { "The working appears here when you have answered." } else { &part.question };

    html! {
        <li class={classes!(attempt.is_done.then_some("done"), is_current.then_some("current"))}>
            <b>{ format!("({letter})") }</b>
            if attempt.is_done {
                { working(part) }<span class={classes!(attempt.has_mark().then_some("won"))}>{ mark }</span>
            } else {
                <p>{ dynamic_text(stand_in.to_owned()) }</p>
            }
        </li>
    }
}
