//! Shows what replacing a deck does to its cards, and asks about those that are in doubt.

mod comparison;

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_platform::browser;
use faultline_platform::format::{counted, format_thousands};
use faultline_study::decks::matching::{DeckMatching, MatchVerdict, Tally};
use faultline_study::decks::{CardDraft, UserDeck};
use faultline_ui::widgets::{button, dynamic_text, error_message, hint, placeholder, status};
use yew::prelude::*;

/// How many cards of a list are shown at first, and added by "Show more".
const PAGE_SIZE: usize = 20;

#[derive(Properties, PartialEq)]
pub struct ReplacementProps {
    /// The answers refer to these two decks, so the component needs a new key when either changes.
    pub old: Rc<UserDeck>,
    pub new: Rc<UserDeck>,
    /// Whether some cards of the file could not be read, so that `new` lacks them.
    pub is_incomplete: bool,
    /// Gets the new deck with its final ids.
    pub on_replace: Callback<(UserDeck, Tally)>,
    pub on_keep_both: Callback<MouseEvent>,
}

/// A list of cards. A card stays in the list in which it began, so that nothing moves when it is answered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum CardGroup {
    InDoubt,
    Changed,
    New,
    Removed,
}

/// The author's answers so far, and what is unfolded.
#[derive(Clone, PartialEq)]
struct Review {
    matching: DeckMatching,
    n_pages_added: BTreeMap<CardGroup, usize>,
    /// The card whose drop-down of old cards is shown. One for every card could have millions of options.
    choosing: Option<usize>,
    /// Whether "Replace it" was pressed too early.
    was_refused: bool,
}

/// What the parts of the view share.
#[derive(Clone)]
struct ReviewContext {
    old: Rc<UserDeck>,
    new: Rc<UserDeck>,
    /// The matches before any answer.
    suggested: Rc<DeckMatching>,
    review: UseStateHandle<Review>,
}

impl ReviewContext {
    /// Returns a callback that changes the review.
    fn on<T>(&self, change: impl Fn(&mut Review, T) + 'static) -> Callback<T> {
        let review = self.review.clone();
        Callback::from(move |input| {
            let mut next = (*review).clone();
            change(&mut next, input);
            review.set(next);
        })
    }

    /// Returns the indices of a list's cards: in the old deck for those that are removed, and otherwise in the new one.
    fn cards_in(&self, list: CardGroup) -> Vec<usize> {
        if list == CardGroup::Removed {
            return self.review.matching.removed();
        }
        (0..self.new.cards.len()).filter(|&index| self.list_of(index) == Some(list)).collect()
    }

    fn list_of(&self, index: usize) -> Option<CardGroup> {
        let found = self.suggested.matches()[index];
        let new = &self.new.cards[index];
        let is_changed = |old: &CardDraft| old.prompt != new.prompt || old.full_answer() != new.full_answer();
        match found.verdict {
            MatchVerdict::InDoubt => Some(CardGroup::InDoubt),
            MatchVerdict::New => Some(CardGroup::New),
            MatchVerdict::Same => {
                found.old.is_some_and(|old| is_changed(&self.old.cards[old])).then_some(CardGroup::Changed)
            }
        }
    }
}

#[component]
pub fn Replacement(props: &ReplacementProps) -> Html {
    let suggested = use_memo((), |()| {
        let matching = DeckMatching::new(&props.old, &props.new);
        if props.is_incomplete { matching.sparing_unclaimed() } else { matching }
    });
    let review = use_state(|| Review {
        matching: (*suggested).clone(),
        n_pages_added: BTreeMap::new(),
        choosing: None,
        was_refused: false,
    });
    let context = ReviewContext { old: props.old.clone(), new: props.new.clone(), suggested, review };
    let tally = context.review.matching.tally();

    html! {
        <section class="replacement" aria-label="Replacing the deck">
            { doubts(&context) }
            { folded_list(&context, CardGroup::Changed, "Cards with a changed question or answer") }
            { folded_list(&context, CardGroup::New, "Cards without a match") }
            { folded_list(&context, CardGroup::Removed, "Cards that will be removed") }
            { status(format!("If you replace it: {}", tally_sentence(tally))) }
            { refusal(&context, tally) }
            <p class="actions">
                { button("Replace it", on_replace(&context, &props.on_replace)) }
                { button("Keep both", props.on_keep_both.clone()) }
            </p>
        </section>
    }
}

/// Says how many cards keep their progress, are new and are removed.
pub fn tally_sentence(tally: Tally) -> String {
    let kept = counted(tally.n_kept as u64, "card keeps its progress", "cards keep their progress");
    let new = counted(tally.n_new as u64, "is new", "are new");
    let removed = counted(tally.n_removed as u64, "is removed", "are removed");
    if tally.n_in_doubt == 0 {
        return format!("{kept}, {new} and {removed}.");
    }

    let in_doubt = counted(tally.n_in_doubt as u64, "is in doubt", "are in doubt");
    format!("{kept}, {new}, {removed} and {in_doubt}.")
}

/// Replaces the deck, or leads to the first card that is still in doubt.
fn on_replace(context: &ReviewContext, replace: &Callback<(UserDeck, Tally)>) -> Callback<MouseEvent> {
    let context = context.clone();
    let replace = replace.clone();
    Callback::from(move |_| {
        let matching = &context.review.matching;
        match matching.apply(&context.old, &context.new) {
            Some(deck) => replace.emit((deck, matching.tally())),
            None => show_first_doubt(&context),
        }
    })
}

fn show_first_doubt(context: &ReviewContext) {
    let Some(&index) = context.review.matching.in_doubt().first() else { return };
    let Some(list) = context.list_of(index) else { return };
    let place = context.cards_in(list).partition_point(|&other| other < index);

    let mut review = (*context.review).clone();
    let n_pages_added = review.n_pages_added.entry(list).or_default();
    *n_pages_added = (place / PAGE_SIZE).max(*n_pages_added);
    review.was_refused = true;
    context.review.set(review);

    browser::focus_after_render(comparison::radio_selector(index), browser::focus_into_view);
}

fn refusal(context: &ReviewContext, tally: Tally) -> Html {
    if !context.review.was_refused || tally.n_in_doubt == 0 {
        return placeholder();
    }

    let in_doubt = context.review.matching.in_doubt();
    let first = format_thousands(in_doubt[0] as u64 + 1);
    error_message(format!("Not replaced yet. Say whether card {first} is the same card or a new card."))
}

fn doubts(context: &ReviewContext) -> Html {
    let cards = context.cards_in(CardGroup::InDoubt);
    if cards.is_empty() {
        return placeholder();
    }

    html! {
        <div>
            <h2>{ "Are these the same cards?" }</h2>
            { hint("The same card keeps its progress, for you and for your students. A new card starts without any.") }
            { paged_list(context, CardGroup::InDoubt, &cards) }
            { if cards.len() > 1 { answer_the_rest(context) } else { placeholder() } }
        </div>
    }
}

/// Renders the buttons that give one answer for all cards that are still in doubt.
fn answer_the_rest(context: &ReviewContext) -> Html {
    let on_answer = |answer: fn(&mut DeckMatching, usize)| {
        context.on(move |review, _| {
            for index in review.matching.in_doubt() {
                answer(&mut review.matching, index);
            }
        })
    };

    html! {
        <p class="actions">
            { button("Mark the rest as the same", on_answer(DeckMatching::confirm_if_unclaimed)) }
            { button("Mark the rest as new", on_answer(DeckMatching::reject)) }
        </p>
    }
}

fn folded_list(context: &ReviewContext, list: CardGroup, title: &'static str) -> Html {
    let cards = context.cards_in(list);
    let summary = format!("{title} ({})", format_thousands(cards.len() as u64));

    html! {
        <details class="fold" hidden={cards.is_empty()}>
            <summary>{ dynamic_text(summary) }</summary>
            { paged_list(context, list, &cards) }
        </details>
    }
}

fn paged_list(context: &ReviewContext, list: CardGroup, cards: &[usize]) -> Html {
    let n_pages = 1 + context.review.n_pages_added.get(&list).unwrap_or(&0);
    let n_shown = cards.len().min(n_pages * PAGE_SIZE);
    let entry = |&index: &usize| match list {
        CardGroup::Removed => html! { <li key={index}>{ comparison::card_text(&context.old.cards[index]) }</li> },
        _ => html! { <li key={index}>{ comparison::view(context, index) }</li> },
    };
    let on_more = context.on(move |review, _| *review.n_pages_added.entry(list).or_default() += 1);

    html! {
        <>
            <ul>{ for cards[..n_shown].iter().map(entry) }</ul>
            <p hidden={n_shown == cards.len()}>{ button("Show more", on_more) }</p>
        </>
    }
}
