//! Asks the cards of a round one at a time, saves the answers, and ends with a summary.

use faultline_platform::content::{self, Card, TextBundle};
use faultline_platform::loader::use_text_bundles;
use faultline_platform::{browser, embed};
use faultline_study::practice::unrepeated_seed;
use faultline_study::progress::{AnswerMode, ProgressHandle, Review, activity, use_progress};
use faultline_study::round::{Answer, Round};
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::header::{ProgressMark, round_header};
use super::state::RoundHandle;
use super::summary::{Ending, Summary};
use crate::pages::quiz::card_view::{Onward, PracticeCard, use_card_keys};

/// What a round asks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RoundKind {
    /// Cards, whose answers are saved and scheduled.
    Cards,
    /// Calculations with consecutive seeds, starting from this one. Their results are saved, but not scheduled.
    Problems(u64),
}

#[derive(Properties, Clone, PartialEq)]
pub struct RoundPlayerProps {
    pub title: AttrValue,
    pub kind: RoundKind,
    pub handle: RoundHandle,
    /// The position of the card on screen, or `None` for the summary.
    pub at: Option<usize>,
    /// Navigates to a position or to the summary.
    pub on_move: Callback<Option<usize>>,
    /// Which part of a longer list this is, such as "Round 2 of 5", or empty.
    #[prop_or_default]
    pub part: AttrValue,
    /// The controls in the header.
    #[prop_or_default]
    pub tools: Html,
    /// The warnings about the URL.
    pub notices: Html,
    /// Further text under the explanation of the card on screen.
    #[prop_or_default]
    pub aside: Html,
    pub ending: Ending,
}

/// The card on screen, or the summary, under the header of its round.
#[component]
pub fn RoundPlayer(props: &RoundPlayerProps) -> Html {
    let round = &props.handle.round;
    let at = props.at;
    let is_at_summary = at.is_none();
    let card_id = at.and_then(|at| round.cards.get(at));

    let actions = RoundActions { props: props.clone(), progress: use_progress() };
    let loading = use_text_bundles(missing_bundles(round, card_id));
    use_card_keys();
    let card = card_id.and_then(|id| content::card(id));
    let is_loaded = card.is_some() || is_at_summary;
    use_focus((round.key.clone(), round.seed, at), is_loaded);
    use_finish_at_summary(&props.handle, is_at_summary);

    let position = position_text(round, at);
    let body = match (at, card) {
        (Some(at), Some(card)) => actions.card(at, card, &position),
        (Some(_), None) => loading.view(),
        (None, _) => {
            let is_scheduled = props.kind == RoundKind::Cards;
            let on_retry = props.ending.has_retry.then(|| actions.callback(RoundActions::retry));
            html! { <Summary round={round.clone()} ending={props.ending.clone()} {is_scheduled} {on_retry} /> }
        }
    };
    let part = if props.part.is_empty() { String::new() } else { format!(" · {}", props.part) };
    let place = html! { <><span>{ dynamic_text(position) }</span><span class="part">{ dynamic_text(part) }</span></> };

    html! {
        <div class="page card-set" onkeydown={actions.callback(RoundActions::undo_by_key)}>
            { round_header(&props.title, place, &marks(round, at), props.tools.clone()) }
            { props.notices.clone() }
            <div>{ body }</div>
        </div>
    }
}

/// Returns the bundles that must still be loaded for the card `on_screen`. The summary needs those of all cards.
fn missing_bundles(round: &Round, on_screen: Option<&String>) -> Vec<TextBundle> {
    let needed = round.cards.iter().filter(|id| on_screen.is_none_or(|shown| shown == *id));
    let missing = needed.filter(|id| content::card(id).is_none());
    let mut bundles: Vec<_> = missing.filter_map(|id| content::topic_of_card(id)).map(TextBundle::Cards).collect();
    bundles.dedup();
    bundles
}

fn position_text(round: &Round, at: Option<usize>) -> String {
    let Some(at) = at else { return "Finished".to_owned() };
    match round.place_in_retry(at) {
        Some((nth, n)) => format!("Retry {nth} of {n}"),
        None => format!("{} of {}", at + 1, round.answers.len()),
    }
}

fn marks(round: &Round, at: Option<usize>) -> Vec<ProgressMark> {
    let marks = round.answers.iter().enumerate().map(|(index, answer)| match answer {
        Some(answer) => ProgressMark::from_result(answer.review.is_right()),
        None if at == Some(index) => ProgressMark::Current,
        None => ProgressMark::Open,
    });
    marks.collect()
}

#[hook]
fn use_finish_at_summary(handle: &RoundHandle, is_summary: bool) {
    let handle = handle.clone();
    use_effect_with((is_summary, handle.round.key.clone()), move |(is_summary, _)| {
        if *is_summary {
            handle.update(|round| round.is_finished = true);
        }
    });
}

/// Moves the focus to each question after the first, and to the summary, so that screen readers read them.
#[hook]
fn use_focus(position: (String, u64, Option<usize>), is_loaded: bool) {
    let previous = use_mut_ref(|| position.clone());
    use_effect_with((position, is_loaded), move |(position, is_loaded)| {
        if *is_loaded && previous.replace(position.clone()) != *position {
            browser::scroll_up_to(".set-header");
            browser::focus(".prompt");
        }
    });
}

/// Saves the result of a built-in calculation for the revision plan.
fn record_calculation(review: &Review) {
    if let Some(topic) = content::topic_of_card(&review.card).filter(|topic| !content::is_user_topic(topic)) {
        activity::record_result(topic.id, &review.card, review.is_right(), review.at);
    }
}

/// The actions on a round.
#[derive(Clone)]
struct RoundActions {
    props: RoundPlayerProps,
    progress: ProgressHandle,
}

impl RoundActions {
    fn callback<T: 'static>(&self, action: impl Fn(&RoundActions, T) + 'static) -> Callback<T> {
        let actions = self.clone();
        Callback::from(move |value| action(&actions, value))
    }

    /// Saves an answer in place of any earlier one. Marking a recall card also moves on.
    fn record(&self, at: usize, mut answer: Answer) {
        let RoundPlayerProps { handle, kind, on_move, .. } = &self.props;
        if let Some(earlier) = &handle.round.answers[at] {
            self.progress.undo(&earlier.review);
            answer.review.at = answer.review.at.max(earlier.review.at + 1);
        }

        // A review is identified by its card and time, so it must not coincide with one that was undone.
        let reviews = self.progress.progress.reviews();
        while reviews.iter().any(|other| other.at == answer.review.at && other.card == answer.review.card) {
            answer.review.at += 1;
        }

        match kind {
            RoundKind::Cards => self.progress.record(answer.review.clone()),
            RoundKind::Problems(_) => record_calculation(&answer.review),
        }

        let is_rated = answer.review.mode == AnswerMode::Recall;
        handle.update(|round| round.answers[at] = Some(answer));
        if is_rated && !embed::is_single_card() {
            on_move.emit(handle.round.next(at));
        }
    }

    /// Returns whether answers can be taken back. A host page has already been told of them.
    fn can_undo(&self) -> bool {
        self.props.kind == RoundKind::Cards && !embed::is_embedded()
    }

    /// Takes an answer back and asks its card again.
    fn undo(&self, at: usize) {
        let RoundPlayerProps { handle, on_move, .. } = &self.props;
        if let Some(answer) = &handle.round.answers[at] {
            self.progress.undo(&answer.review);
        }
        handle.update(|round| round.answers[at] = None);
        if self.props.at != Some(at) {
            on_move.emit(Some(at));
        }
    }

    /// Takes the latest answer back on Ctrl+Z.
    fn undo_by_key(&self, event: KeyboardEvent) {
        let is_shortcut = event.key() == "z" && (event.ctrl_key() || event.meta_key());
        if is_shortcut
            && !browser::is_in_field(&event)
            && self.can_undo()
            && let Some(latest) = self.props.handle.round.latest()
        {
            event.prevent_default();
            self.undo(latest);
        }
    }

    fn retry(&self, positions: Vec<usize>) {
        let first = positions.first().copied();
        self.props.handle.update(|round| round.retry(positions));
        self.props.on_move.emit(first);
    }

    fn card(&self, at: usize, card: &'static Card, position: &str) -> Html {
        let round = &self.props.handle.round;
        let seed = match self.props.kind {
            RoundKind::Cards => round.seed_at(at),
            RoundKind::Problems(first) => {
                let positions = (0..=at).filter(|other| round.cards[*other] == card.id);
                unrepeated_seed(card, positions.map(|at| first.wrapping_add(at as u64)))
            }
        };
        let name = if embed::is_single_card() { "Card".to_owned() } else { format!("Card {position}") };

        html! {
            <PracticeCard
                key={format!("{} {seed}", card.id)}
                {card}
                {seed}
                {name}
                answer={round.answers[at].clone()}
                on_answer={self.callback(move |actions, answer| actions.record(at, answer))}
                onward={self.onward(at)}
                aside={self.props.aside.clone()}
            />
        }
    }

    fn onward(&self, at: usize) -> Onward {
        let RoundPlayerProps { handle, on_move, kind, .. } = &self.props;
        let next = handle.round.next(at);
        let next_name = match (next, kind) {
            (None, _) => "Finish",
            (_, RoundKind::Cards) => "Next card",
            (_, RoundKind::Problems(_)) => "Next problem",
        };

        // Ticking an Explain card moves on at once, so the next card has its Undo.
        let undone = if handle.round.answers[at].is_some() { Some(at) } else { handle.round.latest() };
        let on_undo = undone.filter(|_| self.can_undo()).map(|at| self.callback(move |actions, ()| actions.undo(at)));
        Onward { next_name, on_next: on_move.reform(move |()| next), on_undo }
    }
}
