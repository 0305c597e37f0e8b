//! The guide and the player of an open inquiry.

use std::rc::Rc;

use faultline_model::analysis::explain::Findings;
use faultline_platform::browser;
use faultline_platform::jobs::use_job;
use faultline_ui::memo::Identity;
use faultline_ui::term::with_terms;
use faultline_ui::widgets::dynamic_text;
use faultline_viz::playback::AfterJump;
use yew::prelude::*;

use super::inquiry::Inquiry;
use super::open_inquiry::{InquiryView, Press};
use super::prevention::{PREVENTION, choices, lesson};
use super::reruns::Reruns;
use super::words::Lesson;

const KEEP_PLAYING: &str = "Keep playing";

/// An open inquiry.
#[derive(Properties, Clone)]
pub struct PanelProps {
    pub inquiry: Rc<Inquiry>,
    pub view: InquiryView,
    /// That of the change that was last played.
    pub lesson: Option<Rc<Lesson>>,
    pub on_press: Callback<Press>,
}

/// Never equal, because the handler belongs to one render of the page.
impl PartialEq for PanelProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

impl PanelProps {
    pub fn button(&self, class: &'static str, name: impl Into<AttrValue>, press: impl Fn() -> Press + 'static) -> Html {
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
    let findings = job.output.as_ref().filter(|_| job.is_settled);
    use_focus(inquiry, props.view);

    let (words, moves) = match (props.view, reruns, &props.lesson) {
        (InquiryView::Moment(nth), ..) => (moments_so_far(&props.inquiry, nth), moment_buttons(props, nth)),
        (InquiryView::Watch(_), _, Some(taught)) => lesson(props, taught),
        (_, Some(reruns), _) => (choices(props, reruns, findings), way_out(props, reruns, findings)),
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
            on_press.emit(if is_watching { Press::Undo } else { Press::Leave(AfterJump::Pause) });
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
        nth.checked_sub(1).map_or(Press::Leave(AfterJump::Pause), |nth| Press::Show(InquiryView::Moment(nth)))
    });
    let onwards = if nth + 1 < props.inquiry.steps.len() {
        props.button("primary", "Next", move || Press::Show(InquiryView::Moment(nth + 1)))
    } else if props.inquiry.reruns.is_some() {
        props.button("primary", PREVENTION, || Press::Show(InquiryView::Changes))
    } else {
        props.button("primary", KEEP_PLAYING, || Press::Leave(AfterJump::Play))
    };
    vec![back, onwards]
}

/// Renders the button that ends an inquiry which has no change to offer.
fn way_out(props: &PanelProps, reruns: &Reruns, findings: Option<&Rc<Findings>>) -> Vec<Html> {
    let is_known = findings.is_some() || reruns.settings().next().is_none();
    let is_dead_end = is_known && reruns.offers(findings.map(Rc::as_ref)).is_empty();
    Vec::from_iter(is_dead_end.then(|| props.button("primary", "Back to the run", || Press::Leave(AfterJump::Play))))
}

fn steps(props: &PanelProps) -> Html {
    let n_moments = props.inquiry.steps.len();
    let open = if let InquiryView::Moment(nth) = props.view { nth } else { n_moments };
    let buttons = (0..=n_moments).map(|nth| step_button(props, nth, open));
    let has_changes = props.inquiry.reruns.is_some();
    let onclick = props.on_press.reform(|_| Press::Leave(AfterJump::Play));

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
