//! The guide and the player of an open inquiry.

use std::rc::Rc;

use faultline_model::explain::{Candidate, Findings, Outcome, Trial, Variation, Verdict};
use yew::prelude::*;

use super::inquiry::{Inquiry, Reruns};
use super::open_inquiry::{Press, View, Watched};
use super::words;
use crate::platform::browser;
use crate::platform::jobs::use_job;
use crate::ui::icon::{self, icon};
use crate::ui::memo::Identity;
use crate::ui::term::with_terms;
use crate::ui::widgets::dynamic_text;
use crate::viz::cluster::clients::marks_of_client;
use crate::viz::cluster::history_chart::Aside;

const PREVENTION: &str = "What would have prevented it?";
const KEEP_PLAYING: &str = "Keep playing";

/// An open inquiry.
#[derive(Properties, Clone)]
pub struct PanelProps {
    pub inquiry: Rc<Inquiry>,
    pub view: View,
    pub on_press: Callback<Press>,
}

/// Never equal, because the handler belongs to one render of the page.
impl PartialEq for PanelProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

impl PanelProps {
    fn button(&self, class: &'static str, name: &'static str, press: impl Fn() -> Press + 'static) -> Html {
        let onclick = self.on_press.reform(move |_| press());
        html! { <button type="button" key={class} {class} {onclick}>{ dynamic_text(name) }</button> }
    }
}

/// Renders the guide, and the steps that take the place of the clock.
pub fn panel(props: &PanelProps) -> (Html, Option<Html>) {
    let steps = (!matches!(props.view, View::Watch(_))).then(|| steps(props));
    (html! { <Panel ..props.clone() /> }, steps)
}

#[component]
fn Panel(props: &PanelProps) -> Html {
    let reruns = props.inquiry.reruns.as_ref();
    let inquiry = Identity::of(&props.inquiry);
    let job = use_job(inquiry.clone(), || reruns.map(Reruns::trials));
    let findings = job.output.as_deref().filter(|_| job.is_settled);
    use_focus(inquiry, props.view);
    let (words, moves) = match (props.view, reruns, findings) {
        (View::Moment(nth), ..) => moment(props, nth),
        (View::Watch(index), Some(reruns), Some(findings)) => watch(props, reruns, index, &findings.outcomes[index]),
        (_, Some(reruns), _) => (changes(props, reruns, findings), Vec::new()),
        (_, None, _) => Default::default(),
    };
    let is_watching = matches!(props.view, View::Watch(_));
    let on_press = props.on_press.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" && !browser::exists(".term-popup") {
            on_press.emit(if is_watching { Press::Undo } else { Press::Leave(false) });
        }
    };
    html! {
        <section class="guide why" aria-label="Why?" {onkeydown}>
            <div class="why-words" data-announce="guide" aria-busy={(props.view == View::Changes && findings.is_none()).to_string()}>{ words }</div>
            <div class="moves" hidden={moves.is_empty()}>{ for moves }</div>
        </section>
    }
}

/// Moves the keyboard to the main button of each view. Back in the list, it goes to the change that was played.
#[hook]
fn use_focus(inquiry: Identity<Inquiry>, view: View) {
    let previous = use_mut_ref(|| view);
    use_effect_with((inquiry, view), move |_| match (previous.replace(view), view) {
        (View::Watch(index), View::Changes) => browser::focus(&format!(".why-changes [data-change='{index}']")),
        (_, View::Changes) => browser::focus(".why h2"),
        _ => browser::focus(".why .primary"),
    });
}

fn moment(props: &PanelProps, nth: usize) -> (Html, Vec<Html>) {
    let inquiry = &props.inquiry;
    let is_last = nth + 1 >= inquiry.steps.len();
    let item = |(index, step): (usize, &super::inquiry::Step)| {
        let is_current = index == nth;
        let remark = inquiry.remark.filter(|_| is_current && is_last);
        html! {
            <li key={index} class={(!is_current).then_some("earlier")} aria-current={is_current.then_some("step")}>
                <i aria-hidden="true">{ dynamic_text((index + 1).to_string()) }</i>
                <p class={is_current.then_some("say")}>
                    { with_terms(&step.sentence) }
                    <small hidden={remark.is_none()}>{ dynamic_text(remark.unwrap_or_default()) }</small>
                </p>
            </li>
        }
    };
    let rule = inquiry.rule.filter(|_| is_last);
    let words = html! {
        <div key="moments">
            <ol class="why-chain">{ for inquiry.steps.iter().take(nth + 1).enumerate().map(item) }</ol>
            <p class="why-rule" hidden={rule.is_none()}>{ with_terms(rule.unwrap_or_default()) }</p>
        </div>
    };
    let back = props.button("back", "Back", move || {
        nth.checked_sub(1).map_or(Press::Leave(false), |nth| Press::Show(View::Moment(nth)))
    });
    let onwards = match (is_last, inquiry.reruns.is_some()) {
        (false, _) => props.button("primary", "Next", move || Press::Show(View::Moment(nth + 1))),
        (true, true) => props.button("primary", PREVENTION, || Press::Show(View::Changes)),
        (true, false) => props.button("primary", KEEP_PLAYING, || Press::Leave(true)),
    };
    (words, vec![back, onwards])
}

fn badge(verdict: Option<Verdict>) -> Html {
    html! { <span class="why-grade" data-verdict={verdict.map(Verdict::name)}>{ dynamic_text(verdict.map_or("Checking…", words::verdict)) }</span> }
}

fn changes(props: &PanelProps, reruns: &Reruns, findings: Option<&Findings>) -> Html {
    let row = |index: usize| {
        let change = &reruns.changes[index];
        let outcome = findings.map(|findings| &findings.outcomes[index]);
        // A necessary fault is named above its row, which needs no more words.
        let is_plain = |outcome: &&Outcome| {
            change.candidate == Candidate::Removal && outcome.verdict.prevents() && outcome.price.is_empty()
        };
        let sentence = outcome
            .filter(|outcome| !is_plain(outcome))
            .map(|outcome| words::outcome(&reruns.anomaly, change, outcome));
        let inquiry = props.inquiry.clone();
        let on_press = props.on_press.clone();
        let verdict = outcome.map(|outcome| outcome.verdict);
        let onclick = move |_| {
            if let Some((reruns, verdict)) = inquiry.reruns.as_ref().zip(verdict) {
                on_press.emit(Press::Watch(watched(reruns, index, verdict)));
            }
        };
        html! {
            <li key={index}>
                <button type="button" data-change={index.to_string()} aria-disabled={verdict.is_none().to_string()} {onclick}>
                    { icon(icon::PLAY) }<b>{ dynamic_text(words::title(change)) }</b>{ " " }{ badge(verdict) }{ " " }
                    <small hidden={sentence.is_none()}>{ dynamic_text(sentence.unwrap_or_default()) }</small>
                </button>
            </li>
        }
    };
    let list = |are_removals: bool| {
        let is_listed = |index: &usize| {
            let change = &reruns.changes[*index];
            change.is_offered && (change.candidate == Candidate::Removal) == are_removals
        };
        let rows: Vec<Html> = (0..reruns.changes.len()).filter(is_listed).map(&row).collect();
        html! { <ul class="why-changes" hidden={rows.is_empty()}>{ for rows }</ul> }
    };
    let no_remedy = findings.and_then(|findings| words::no_remedy(reruns, &findings.outcomes));
    let cause = findings.and_then(|findings| words::cause(reruns, &findings.cause));
    html! {
        <div key="changes">
            <h2 tabindex="-1">{ PREVENTION }</h2>
            <p class="why-aside if-roomy">{ "Press a change to replay the run with it." }</p>
            { list(false) }
            <p class="why-aside" hidden={no_remedy.is_none()}>{ dynamic_text(no_remedy.unwrap_or_default()) }</p>
            <h3 class="why-aside">{ dynamic_text(cause.unwrap_or_else(|| "The latest faults".to_owned())) }</h3>
            { list(true) }
        </div>
    }
}

/// Returns the run that shows a change's verdict, with the unchanged run's results in the same timing.
fn watched(reruns: &Reruns, index: usize, verdict: Verdict) -> Watched {
    let timing = verdict.timing();
    let unchanged = reruns.runs.facts(Trial::new(Variation::Unchanged, timing));
    let before = unchanged.map(|facts| marks_of_client(&facts, reruns.client)).unwrap_or_default();
    Watched {
        index,
        query: reruns.runs.query(Trial::new(Variation::Candidate(index), timing), reruns.from),
        from: reruns.from,
        until: reruns.runs.is_live().then(|| reruns.runs.end(timing)),
        before: Rc::new(Aside::Before(before)),
    }
}

fn watch(props: &PanelProps, reruns: &Reruns, index: usize, outcome: &Outcome) -> (Html, Vec<Html>) {
    let change = &reruns.changes[index];
    let words = html! {
        <div key="watch">
            <h2>{ dynamic_text(words::title(change)) }{ " " }{ badge(Some(outcome.verdict)) }</h2>
            <p class="say">{ dynamic_text(words::outcome(&reruns.anomaly, change, outcome)) }</p>
            <p class="why-aside">{ with_terms(words::assurance(change, outcome.verdict)) }</p>
        </div>
    };
    (
        words,
        vec![
            props.button("back", "Keep this", || Press::Leave(true)),
            props.button("primary", "Undo and try another", || Press::Undo),
        ],
    )
}

fn steps(props: &PanelProps) -> Html {
    let n_moments = props.inquiry.steps.len();
    let open = if let View::Moment(nth) = props.view { nth } else { n_moments };
    let step = |nth: usize| {
        let (view, name, face) = if nth < n_moments {
            (View::Moment(nth), format!("Moment {}", nth + 1), (nth + 1).to_string())
        } else {
            (View::Changes, "Changes".to_owned(), "?".to_owned())
        };
        let onclick = props.on_press.reform(move |_| Press::Show(view));
        html! {
            <li key={nth}>
                <button type="button" class={(nth < open).then_some("seen")} aria-label={name} aria-current={(nth == open).then_some("step")} {onclick}>
                    <i>{ dynamic_text(face) }</i>
                </button>
            </li>
        }
    };
    let has_changes = props.inquiry.reruns.is_some();
    let onclick = props.on_press.reform(|_| Press::Leave(true));
    html! {
        <div class="why-steps" hidden={!has_changes}>
            <ol class="story-steps" aria-label="Moments">{ for (0..=n_moments).map(step) }</ol>
            <button type="button" class="flat" {onclick}>{ KEEP_PLAYING }</button>
        </div>
    }
}
