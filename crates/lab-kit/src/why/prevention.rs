//! "What would have prevented it?": the student picks a change, watches it, and reads its rule and its price.

use std::ops::Range;
use std::rc::Rc;

use faultline_model::analysis::explain::{Findings, Trial, Variation};
use faultline_ui::term::with_terms;
use faultline_ui::widgets::dynamic_text;
use faultline_viz::cluster::clients::marks_of_client;
use faultline_viz::cluster::history_chart::Aside;
use faultline_viz::playback::AfterJump;
use yew::prelude::*;

use super::open_inquiry::{Press, Watched};
use super::panel::PanelProps;
use super::reruns::Reruns;
use super::words::{self, Lesson};

pub const PREVENTION: &str = "What would have prevented it?";

/// Renders the settings to pick from, without their results, and the faults to blame.
pub fn choices(props: &PanelProps, reruns: &Rc<Reruns>, findings: Option<&Rc<Findings>>) -> Html {
    let offers = reruns.offers(findings.map(Rc::as_ref));
    let rows: Vec<Html> = offers.into_iter().map(|index| choice(props, reruns, index, findings)).collect();
    let has_choices = !rows.is_empty();
    let cause = findings.and_then(|findings| words::cause(reruns, findings));
    // That none of the choices helps is for the student to find out.
    let no_remedy = findings.filter(|_| !has_choices).and_then(|findings| words::no_remedy(reruns, findings));
    let asides = [cause, no_remedy.map(str::to_owned)].into_iter().flatten().collect::<Vec<_>>().join(" ");

    html! {
        <div key="changes">
            <h2 tabindex="-1">{ PREVENTION }</h2>
            <p class="why-aside if-roomy" hidden={!has_choices}>{ "Pick a change, and watch the run with it." }</p>
            <ul class="why-changes" hidden={!has_choices}>{ for rows }</ul>
            <p class="why-aside why-cause" hidden={asides.is_empty()}>{ dynamic_text(asides.clone()) }</p>
        </div>
    }
}

/// Renders the button that plays a change, which works once the `findings` are known.
fn choice(props: &PanelProps, reruns: &Rc<Reruns>, index: usize, findings: Option<&Rc<Findings>>) -> Html {
    let change = &reruns.changes[index];
    let is_waiting = findings.is_none();

    let reruns = reruns.clone();
    let findings = findings.cloned();
    let on_press = props.on_press.clone();
    let onclick = move |_| {
        if let Some(findings) = &findings {
            on_press.emit(Press::Watch(watched(&reruns, index, findings)));
        }
    };

    html! {
        <li key={index}>
            <button type="button" data-change={index.to_string()} aria-disabled={is_waiting.to_string()} {onclick}>
                <b>{ dynamic_text(change.remedy.name.clone()) }</b>{ " " }
                <span>{ dynamic_text(change.remedy.meaning.clone()) }</span>
            </button>
        </li>
    }
}

/// Returns the run that shows a change's verdict, with the unchanged run's results in the same timing.
fn watched(reruns: &Reruns, index: usize, findings: &Findings) -> Watched {
    let outcome = &findings.outcomes[index];
    let timing = outcome.verdict.timing();
    let unchanged = reruns.runs.run(Trial::new(Variation::Unchanged, timing));
    let before = unchanged.map(|run| marks_of_client(&run.facts, reruns.client)).unwrap_or_default();
    let Range { start: from, end: until } = reruns.replay(index, outcome);
    Watched {
        index,
        query: reruns.runs.query(Trial::new(Variation::Candidate(index), timing), Some(from)),
        from,
        until: reruns.runs.is_live().then_some(until),
        before: Rc::new(Aside::Before(before)),
        lesson: Rc::new(Lesson::new(reruns, index, findings)),
    }
}

/// Renders what the change on screen teaches, and its buttons.
pub fn lesson(props: &PanelProps, lesson: &Lesson) -> (Html, Vec<Html>) {
    let grade = words::verdict(lesson.verdict);
    let price = lesson.price.as_ref().map(|price| format!(" {price}.")).unwrap_or_default();
    let asides = [lesson.trust(), lesson.remainder.clone(), lesson.remark.map(str::to_owned)];
    let asides = asides.into_iter().flatten().collect::<Vec<_>>().join(" ");

    let words = html! {
        <div key="watch" class="why-lesson">
            <h2>
                { dynamic_text(lesson.title.clone()) }{ " " }
                <span class="why-grade" data-verdict={lesson.verdict.name()}>{ dynamic_text(grade) }</span>
            </h2>
            <p class="say">{ with_terms(&lesson.rule) }</p>
            <p class="say" hidden={price.is_empty()}><b>{ "The price:" }</b>{ dynamic_text(price.clone()) }</p>
            <p class="why-aside" hidden={asides.is_empty()}>{ dynamic_text(asides.clone()) }</p>
        </div>
    };
    (words, lesson_buttons(props, lesson))
}

fn lesson_buttons(props: &PanelProps, lesson: &Lesson) -> Vec<Html> {
    if !lesson.verdict.prevents() {
        return vec![props.button("primary", "Try another", || Press::Undo)];
    }

    let keep = format!("Keep {}", if lesson.has_brief_title { &lesson.title } else { "this" });
    vec![
        props.button("back", "Try another", || Press::Undo),
        props.button("primary", keep, || Press::Leave(AfterJump::Play)),
    ]
}
