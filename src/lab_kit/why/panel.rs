//! The guide and the player of an open inquiry.

use std::rc::Rc;

use faultline_model::explain::{Candidate, Findings, Outcome, Trial, Variation, Verdict};
use yew::prelude::*;

use super::inquiry::{Inquiry, Reruns};
use super::open_inquiry::{InquiryView, Press, Watched};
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
    pub view: InquiryView,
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
    let steps = (!matches!(props.view, InquiryView::Watch(_))).then(|| steps(props));
    (html! { <Panel ..props.clone() /> }, steps)
}

#[component]
fn Panel(props: &PanelProps) -> Html {
    let reruns = props.inquiry.reruns.as_ref();
    let inquiry = Identity::of(&props.inquiry);
    let job = use_job(inquiry.clone(), || reruns.map(Reruns::trials));
    let findings = if job.is_settled { job.output.as_deref() } else { None };
    use_focus(inquiry, props.view);

    let (words, moves) = match (props.view, reruns, findings) {
        (InquiryView::Moment(nth), ..) => (moments_so_far(&props.inquiry, nth), moment_buttons(props, nth)),
        (InquiryView::Watch(index), Some(reruns), Some(findings)) => {
            watch(props, reruns, index, &findings.outcomes[index])
        }
        (_, Some(reruns), _) => (changes(props, reruns, findings), Vec::new()),
        (_, None, _) => Default::default(),
    };
    let is_busy = props.view == InquiryView::Changes && findings.is_none();

    html! {
        <section class="guide why" aria-label="Why?" onkeydown={escape_handler(props)}>
            <div class="why-words" data-announce="guide" aria-busy={is_busy.to_string()}>{ words }</div>
            <div class="moves" hidden={moves.is_empty()}>{ for moves }</div>
        </section>
    }
}

/// Returns the key handler with which Escape undoes the change being played, or else leaves the inquiry.
fn escape_handler(props: &PanelProps) -> Callback<KeyboardEvent> {
    let is_watching = matches!(props.view, InquiryView::Watch(_));
    let on_press = props.on_press.clone();

    Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" && !browser::exists(".term-popup") {
            on_press.emit(if is_watching { Press::Undo } else { Press::Leave(false) });
        }
    })
}

/// Moves the keyboard to the main button of each view. Back in the list, it goes to the change that was played.
#[hook]
fn use_focus(inquiry: Identity<Inquiry>, view: InquiryView) {
    let previous = use_mut_ref(|| view);
    use_effect_with((inquiry, view), move |_| match (previous.replace(view), view) {
        (InquiryView::Watch(index), InquiryView::Changes) => {
            browser::focus(&format!(".why-changes [data-change='{index}']"))
        }
        (_, InquiryView::Changes) => browser::focus(".why h2"),
        _ => browser::focus(".why .primary"),
    });
}

/// Renders the moments up to the `nth`. The last one comes with the lab's remark and rule.
fn moments_so_far(inquiry: &Inquiry, nth: usize) -> Html {
    let is_last = nth + 1 >= inquiry.steps.len();
    let rule = if is_last { inquiry.rule } else { None };
    let items = inquiry.steps.iter().take(nth + 1).enumerate().map(|(index, step)| {
        let is_current = index == nth;
        let remark = if is_current && is_last { inquiry.remark } else { None };
        moment_item(index, &step.sentence, is_current, remark)
    });

    html! {
        <div key="moments">
            <ol class="why-chain">{ for items }</ol>
            <p class="why-rule" hidden={rule.is_none()}>{ with_terms(rule.unwrap_or_default()) }</p>
        </div>
    }
}

fn moment_item(index: usize, sentence: &str, is_current: bool, remark: Option<&'static str>) -> Html {
    html! {
        <li key={index} class={(!is_current).then_some("earlier")} aria-current={is_current.then_some("step")}>
            <i aria-hidden="true">{ dynamic_text((index + 1).to_string()) }</i>
            <p class={is_current.then_some("say")}>
                { with_terms(sentence) }
                <small hidden={remark.is_none()}>{ dynamic_text(remark.unwrap_or_default()) }</small>
            </p>
        </li>
    }
}

fn moment_buttons(props: &PanelProps, nth: usize) -> Vec<Html> {
    let back = props.button("back", "Back", move || {
        nth.checked_sub(1).map_or(Press::Leave(false), |nth| Press::Show(InquiryView::Moment(nth)))
    });
    let onwards = if nth + 1 < props.inquiry.steps.len() {
        props.button("primary", "Next", move || Press::Show(InquiryView::Moment(nth + 1)))
    } else if props.inquiry.reruns.is_some() {
        props.button("primary", PREVENTION, || Press::Show(InquiryView::Changes))
    } else {
        props.button("primary", KEEP_PLAYING, || Press::Leave(true))
    };
    vec![back, onwards]
}

fn badge(verdict: Option<Verdict>) -> Html {
    let label = verdict.map_or("Checking…", words::verdict);
    html! { <span class="why-grade" data-verdict={verdict.map(Verdict::name)}>{ dynamic_text(label) }</span> }
}

fn changes(props: &PanelProps, reruns: &Reruns, findings: Option<&Findings>) -> Html {
    let settings = change_list(props, reruns, findings, ChangeKind::Setting);
    let removals = change_list(props, reruns, findings, ChangeKind::Removal);
    let no_remedy = findings.and_then(|findings| words::no_remedy(reruns, &findings.outcomes));
    let cause = findings.and_then(|findings| words::cause(reruns, &findings.cause));

    html! {
        <div key="changes">
            <h2 tabindex="-1">{ PREVENTION }</h2>
            <p class="why-aside if-roomy">{ "Press a change to replay the run with it." }</p>
            { settings }
            <p class="why-aside" hidden={no_remedy.is_none()}>{ dynamic_text(no_remedy.unwrap_or_default()) }</p>
            <h3 class="why-aside" hidden={cause.is_none()}>{ dynamic_text(cause.unwrap_or_default()) }</h3>
            { removals }
        </div>
    }
}

/// What a change does: it alters settings, or removes a fault.
#[derive(Clone, Copy, PartialEq)]
enum ChangeKind {
    Setting,
    Removal,
}

/// Renders the changes of one kind that are on offer.
fn change_list(props: &PanelProps, reruns: &Reruns, findings: Option<&Findings>, listed: ChangeKind) -> Html {
    let mut rows = Vec::new();
    for (index, change) in reruns.changes.iter().enumerate() {
        let kind = if change.candidate == Candidate::Removal { ChangeKind::Removal } else { ChangeKind::Setting };
        let outcome = findings.map(|findings| &findings.outcomes[index]);

        // A fault without which it still happens has nothing to teach.
        let has_mattered = outcome.is_some_and(|outcome| outcome.verdict != Verdict::NotEnough);
        if change.is_offered && kind == listed && (kind == ChangeKind::Setting || has_mattered) {
            rows.push(change_row(props, reruns, index, outcome));
        }
    }
    html! { <ul class="why-changes" hidden={rows.is_empty()}>{ for rows }</ul> }
}

/// Renders the button that plays a change, which works once its `outcome` is known.
fn change_row(props: &PanelProps, reruns: &Reruns, index: usize, outcome: Option<&Outcome>) -> Html {
    let change = &reruns.changes[index];
    let verdict = outcome.map(|outcome| outcome.verdict);
    let sentence = outcome.and_then(|outcome| {
        // A necessary fault is named above its row, which needs no more words.
        let is_plain = change.candidate == Candidate::Removal && outcome.verdict.prevents() && outcome.price.is_empty();
        (!is_plain).then(|| words::outcome(&reruns.anomaly, change, outcome))
    });

    let inquiry = props.inquiry.clone();
    let on_press = props.on_press.clone();
    let onclick = move |_| {
        if let Some((reruns, verdict)) = inquiry.reruns.as_ref().zip(verdict) {
            on_press.emit(Press::Watch(watched(reruns, index, verdict)));
        }
    };

    html! {
        <li key={index}>
            <button type="button" data-change={index.to_string()} aria-disabled={verdict.is_none().to_string()}
                {onclick}>
                { icon(icon::PLAY) }<b>{ dynamic_text(words::title(change)) }</b>{ " " }{ badge(verdict) }{ " " }
                <small hidden={sentence.is_none()}>{ dynamic_text(sentence.unwrap_or_default()) }</small>
            </button>
        </li>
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
    let keep = props.button("back", "Keep this", || Press::Leave(true));
    let undo = props.button("primary", "Undo and try another", || Press::Undo);
    (words, vec![keep, undo])
}

fn steps(props: &PanelProps) -> Html {
    let n_moments = props.inquiry.steps.len();
    let open = if let InquiryView::Moment(nth) = props.view { nth } else { n_moments };
    let buttons = (0..=n_moments).map(|nth| step_button(props, nth, open));
    let has_changes = props.inquiry.reruns.is_some();
    let onclick = props.on_press.reform(|_| Press::Leave(true));

    html! {
        <div class="why-steps" hidden={!has_changes}>
            <ol class="story-steps" aria-label="Moments">{ for buttons }</ol>
            <button type="button" class="flat" {onclick}>{ KEEP_PLAYING }</button>
        </div>
    }
}

/// Renders the button of a moment, or of the changes, which follow the last moment.
fn step_button(props: &PanelProps, nth: usize, open: usize) -> Html {
    let is_moment = nth < props.inquiry.steps.len();
    let view = if is_moment { InquiryView::Moment(nth) } else { InquiryView::Changes };
    let name = if is_moment { format!("Moment {}", nth + 1) } else { "Changes".to_owned() };
    let face = if is_moment { (nth + 1).to_string() } else { "?".to_owned() };
    let onclick = props.on_press.reform(move |_| Press::Show(view));

    html! {
        <li key={nth}>
            <button type="button" class={(nth < open).then_some("seen")} aria-label={name}
                aria-current={(nth == open).then_some("step")} {onclick}>
                <i>{ dynamic_text(face) }</i>
            </button>
        </li>
    }
}
