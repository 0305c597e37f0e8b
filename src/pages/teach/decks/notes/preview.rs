//! The cards that were found in the notes, and the questions that were skipped.

use std::collections::BTreeSet;

use faultline_platform::content::{self, plain};
use faultline_platform::course_path;
use faultline_platform::format::{join_words, pluralise};
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::decks::{CardDraft, DraftKind, ImportError, ParsedDeck, Unanswered, inline_markdown};
use faultline_study::points::points;
use faultline_ui::icon::{self, icon};
use faultline_ui::rich_text::definition;
use faultline_ui::widgets::{checkbox, dynamic_text, hint, message};
use yew::prelude::*;

use super::coverage::{Cover, Coverage};

/// More cards are counted, but not shown.
const N_SHOWN_MAX: usize = 100;
/// A longer list of skipped questions starts folded.
const N_UNFOLDED_MAX: usize = 3;

/// The ids of the course's cards that the student takes in place of their unanswered questions.
pub type Adopted = BTreeSet<&'static str>;

pub struct Preview<'a> {
    pub parsed: &'a ParsedDeck,
    pub coverage: &'a Coverage,
    pub adopted: &'a Adopted,
    pub on_adopt: &'a Callback<Adopted>,
}

/// Lists the ids of the course's cards that ask the unanswered questions.
pub fn offered_cards(parsed: &ParsedDeck, coverage: &Coverage) -> Adopted {
    let covers = parsed.unanswered.iter().filter_map(|it| coverage.of(&it.question));
    covers.filter_map(|cover| if let Cover::Card(id) = cover { Some(id) } else { None }).collect()
}

/// Renders the heading and the three usual ways to write a question, with `lead` between them.
pub fn usual_forms(title: &'static str, lead: Html) -> Html {
    let form = |(question, answer, name): (&str, &str, &str)| {
        html! { <li><pre><mark>{ question }</mark>{ "\n" }{ answer }</pre><span>{ name }</span></li> }
    };
    let forms = [
        ("Q: What is a quorum?", "A: The replicas that must reply.", "Q: and A:, in bold or not"),
        ("1. Explain failover.", "A follower becomes the leader.", "Q. or a number, with the answer below"),
        ("## Why replicate?", "To survive a crash.", "A heading that ends in a question mark"),
    ];
    html! {
        <div key={title}>
            <h2 data-announce="">{ title }</h2>
            <p class="gist">{ lead }</p>
            <ul class="forms">{ for forms.map(form) }</ul>
            <p class="aside">{ "Flashcards from Obsidian, Anki, Quizlet and Moodle work too, and so do spreadsheets." }</p>
        </div>
    }
}

impl Preview<'_> {
    pub fn view(&self) -> Html {
        let ParsedDeck { cards, notes, .. } = self.parsed;
        let covers: Vec<_> = cards.iter().map(|card| self.coverage.of(&card.prompt)).collect();
        let covered = match covers.iter().flatten().count() {
            0 => String::new(),
            1 if cards.len() == 1 => "The course covers it too.".to_owned(),
            n if n == cards.len() => "The course covers all of them.".to_owned(),
            n => format!("The course covers {n} of them."),
        };

        let title =
            format!("{} from {}", pluralise(cards.len(), "card"), pluralise(self.parsed.n_questions(), "question"));
        let n_more = cards.len().saturating_sub(N_SHOWN_MAX);
        html! {
            <div key="preview">
                <h2 data-announce="">{ dynamic_text(title) }</h2>
                <p class="gist">{ dynamic_text(covered) }</p>
                <div>{ for notes.iter().map(|note| html! { <p class="aside">{ message(note) }</p> }) }</div>
                { self.skipped() }
                <ul class="note-cards">{ for cards.iter().zip(covers).take(N_SHOWN_MAX).map(note_card) }</ul>
                <div hidden={n_more == 0}>{ hint(format!("and {n_more} more")) }</div>
            </div>
        }
    }

    fn skipped(&self) -> Html {
        let ParsedDeck { unanswered, errors, outside_lines, .. } = self.parsed;
        let n_skipped = self.parsed.n_skipped();
        let parts = [
            (n_skipped > 0).then(|| pluralise(n_skipped, "question")),
            (!outside_lines.is_empty()).then(|| format!("{} of other text", pluralise(outside_lines.len(), "line"))),
        ];
        let parts: Vec<String> = parts.into_iter().flatten().collect();

        let n_listed = unanswered.len().min(N_SHOWN_MAX) + errors.len();
        let is_open = !errors.is_empty() || (1..=N_UNFOLDED_MAX).contains(&n_skipped);
        html! {
            <div class="skipped" hidden={parts.is_empty()}>
                <details open={is_open}>
                    <summary>{ dynamic_text(format!("Skipped: {}", join_words(&parts, "and"))) }</summary>
                    <ul aria-label="Skipped questions" hidden={n_skipped == 0}>
                        <>{ for errors.iter().map(error_row) }</>
                        <>{ for unanswered.iter().take(N_SHOWN_MAX).map(|question| self.unanswered_row(question)) }</>
                    </ul>
                    <p hidden={n_listed == n_skipped}>{ dynamic_text(format!("and {} more", n_skipped - n_listed)) }</p>
                    <p hidden={outside_lines.is_empty()}>{ "Text that is not under a question makes no card. It is shaded in your notes." }</p>
                </details>
                { self.adopt_all() }
            </div>
        }
    }

    /// Renders the checkbox that takes every card on offer, if there are several.
    fn adopt_all(&self) -> Html {
        let offered = offered_cards(self.parsed, self.coverage);
        let name = format!("Use the course’s {} cards for the questions that have no answer", offered.len());
        let is_hidden = offered.len() < 2;
        let is_on = offered.is_subset(self.adopted);

        let on_adopt = self.on_adopt.clone();
        let on_change = move |is_on| on_adopt.emit(if is_on { offered.clone() } else { Adopted::new() });
        html! { <div hidden={is_hidden}>{ checkbox("all", name, is_on, on_change) }</div> }
    }

    fn unanswered_row(&self, Unanswered { question, line }: &Unanswered) -> Html {
        let offer = match self.coverage.of(question) {
            Some(Cover::Card(id)) => {
                let adopted = self.adopted.clone();
                let on_adopt = self.on_adopt.clone();
                checkbox(id, "Use the course’s card".to_owned(), adopted.contains(id), move |is_on| {
                    let others = adopted.iter().copied().filter(|other| *other != id);
                    on_adopt.emit(others.chain(is_on.then_some(id)).collect());
                })
            }
            cover => cover.and_then(course_link).unwrap_or_default(),
        };

        let question = plain(&inline_markdown::parse(question));
        html! {
            <li>
                <span dir="auto">{ dynamic_text(question.clone()) }{ " " }<small>{ format!("No answer · line {line}") }</small></span>
                <div role="group" aria-label={question}>{ offer }</div>
            </li>
        }
    }
}

fn error_row(error: &ImportError) -> Html {
    html! { <li>{ message(&format!("Line {}: {}.", error.position.line, error.message)) }</li> }
}

fn note_card((card, cover): (&CardDraft, Option<Cover>)) -> Html {
    let answer = inline_markdown::parse(&card.full_answer());
    let n_points = if card.kind == DraftKind::Recall { points(&answer).len() } else { 1 };
    html! {
        <li key={card.id.clone()}>
            <h3 dir="auto">{ definition(&inline_markdown::parse(&card.prompt)) }</h3>
            <p dir="auto"><b hidden={n_points < 2}>{ dynamic_text(format!("{n_points} points: ")) }</b>{ dynamic_text(plain(&answer)) }</p>
            <>{ cover.and_then(course_link) }</>
        </li>
    }
}

/// Renders the link to a lab. A card leads to its topic's lab if that has only one, and otherwise to the lesson.
fn course_link(cover: Cover) -> Option<Html> {
    let to = match cover {
        Cover::Lab(lab) => Route::Lab(lab),
        Cover::Card(id) => {
            let topic = content::topic_of_card(id)?;
            let labs: Vec<_> = course_path::labs_at(topic).collect();
            if let [only] = labs[..] { Route::Lab(only) } else { Route::Topic(topic) }
        }
    };
    let (sign, verb) =
        if matches!(to, Route::Lab(_)) { (icon::PLAY, "See it run") } else { (icon::BOOK, "Read the lesson") };
    let text = format!("{verb}: {}", to.title());
    Some(html! { <Link {to} class="course-link">{ icon(sign) }{ dynamic_text(text) }</Link> })
}
