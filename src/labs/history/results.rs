//! The results around the picture: the hierarchy of models, the witness or conflict, the caption and the overview.

use faultline_model::consistency::{Assessment, Completion, Evidence, History, Model, OpKind};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::strings;
use super::view_model::{SPAN_RANGE, Window, last_tick};
use crate::lab_kit::controls::lockable::Lockable;
use crate::lab_kit::editing::editor_controls::{action_button, labelled_button, sign};
use crate::lab_kit::frame::caption_of;
use crate::ui::format::{join_words, pluralise, pluralise_large};
use crate::ui::widgets::{dynamic_text, hint};

/// The width of the overview, and of one of its columns.
const OVERVIEW_WIDTH: u32 = 600;
const COLUMN: u32 = 4;

/// Renders `models` with their verdicts. `on_select` is `None` while a question is open.
pub fn hierarchy(
    models: &[Model],
    assessment: Option<&Assessment>,
    selected: Model,
    on_select: Option<Callback<Model>>,
) -> Html {
    let button = |model: Model| {
        let verdict = assessment.and_then(|assessment| assessment.verdict(model).is_allowed());
        let (class, words) = match verdict {
            Some(true) => ("allows", ": allows it."),
            Some(false) => ("forbids", ": forbids it."),
            None if assessment.is_some() => ("", ": not decided."),
            None => ("", ": not shown."),
        };
        let onclick = on_select.as_ref().map(|on_select| on_select.reform(move |_: MouseEvent| model));
        html! {
            <button type="button" class={classes!("model-box", model.id(), class)} disabled={onclick.is_none()}
                aria-pressed={(model == selected && onclick.is_some()).to_string()} {onclick}>
                { sign(verdict) }
                <b>{ model.name() }<span class="hidden-name">{ dynamic_text(words) }</span></b>
            </button>
        }
    };
    html! {
        <Lockable setting="model">
            <div class="hierarchy" role="group" aria-label={strings::MODEL_LABEL}>
                <p>{ "Which models allow it?" }<span>{ " An arrow means “implies”." }</span></p>
                { for models.iter().copied().map(button) }
            </div>
        </Lockable>
    }
}

/// Renders the verdict of `model` with its explanation, or `otherwise` if there is none to show.
pub fn caption(history: &History, assessment: Option<&Assessment>, model: Model, otherwise: &'static str) -> Html {
    let (verdict, reason) = assessment.map_or(("", otherwise.to_owned()), |it| strings::caption(history, it, model));
    let is_allowed = assessment.and_then(|assessment| assessment.verdict(model).is_allowed());
    let class = is_allowed.map(|is_allowed| if is_allowed { "allows" } else { "forbids" });
    caption_of(html! { <><b class={classes!(class)}>{ dynamic_text(verdict) }</b>{ " " }{ dynamic_text(reason) }</> })
}

fn chip(class: &'static str, text: String) -> Html {
    html! { <li class={classes!("op-chip", class)}>{ dynamic_text(text) }</li> }
}

/// Renders an order of operations. A version order starts with the initial value.
fn order_row(history: &History, name: String, order: &[usize], is_of_versions: bool) -> Html {
    let op_chip = |op: &usize| {
        let op = &history.ops[*op];
        let class = match op.kind {
            OpKind::Read => "",
            OpKind::Write => "op-write",
            OpKind::Cas => "op-cas",
        };
        // Equal operations differ only in their client.
        let is_twin = |other: &usize| {
            let other = &history.ops[*other];
            other.client != op.client
                && other.is_timed_out() == op.is_timed_out()
                && (other.kind, &other.key, &other.value, &other.expected)
                    == (op.kind, &op.key, &op.value, &op.expected)
        };
        let client =
            if order.iter().any(is_twin) { format!("{}: ", history.clients[op.client]) } else { String::new() };
        chip(class, format!("{client}{op}{}", if op.completion == Completion::Failed { "!" } else { "" }))
    };
    let chips = is_of_versions.then(|| chip("", history.initial.clone())).into_iter().chain(order.iter().map(op_chip));
    html! { <div class="op-order"><b hidden={name.is_empty()}>{ dynamic_text(name) }</b><ol>{ for chips }</ol></div> }
}

/// Renders the witness or the conflict of a short history as rows of operations.
pub fn witness(history: &History, assessment: Option<&Assessment>) -> Html {
    let names = |ops: &mut dyn Iterator<Item = usize>| {
        join_words(&ops.map(|op| history.describe(op)).collect::<Vec<_>>(), "and")
    };
    let note =
        |before: &str, names: String, after: &str| (!names.is_empty()).then(|| hint(format!("{before}{names}{after}")));
    let mut parts = Vec::new();
    match assessment.filter(|_| !history.ops.is_empty()).map(|assessment| &assessment.evidence) {
        Some(Evidence::Conflict(conflict)) => {
            parts.push(hint(match (conflict.is_minimal, conflict.ops.len()) {
                (true, 1) => "This operation violates the model. Only one violation is shown.",
                (true, _) => "This model cannot allow all of these operations together.",
                (false, _) => "A conflict. There may be a smaller one.",
            }));
            let chips = conflict.ops.iter().map(|op| chip("in-conflict", history.describe(*op)));
            let sources = note("Also involved: ", names(&mut conflict.sources.iter().copied()), ".");
            parts.push(html! { <div class="op-order conflict-ops"><ul>{ for chips }</ul>{ for sources }</div> });
        }
        Some(Evidence::Order(order)) => {
            parts.extend([
                hint("One order that explains every result"),
                order_row(history, String::new(), order, false),
            ]);
            let unused = names(&mut (0..history.ops.len()).filter(|op| !order.contains(op)));
            parts.extend(note(
                "Left out of this order: ",
                unused,
                ". A timed-out operation may or may not take effect.",
            ));
        }
        Some(Evidence::Views { views, .. }) if !views.is_empty() => {
            parts.push(hint(match views[0].key {
                Some(_) => "The versions of a key as each reader orders them, oldest first",
                None => "Each reader’s order. The arrows above show who read which write.",
            }));
            parts.extend(views.iter().map(|view| {
                let key = view.key.as_ref().map(|key| format!(", {key}")).unwrap_or_default();
                order_row(history, format!("{}{key}", history.clients[view.client]), &view.order, view.key.is_some())
            }));
        }
        _ => {}
    }
    html! { <div class="witness" role="group" aria-label={strings::WITNESS}>{ for parts }</div> }
}

/// Renders the whole history in miniature, with a frame that moves the window. `on_window` receives `None` for the
/// initial window.
pub fn overview(
    history: &History,
    assessment: Option<&Assessment>,
    window: Window,
    on_window: &Callback<Option<Window>>,
) -> Html {
    let total = last_tick(history);
    let x = |tick: u32| (u64::from(tick) * u64::from(OVERVIEW_WIDTH - 1) / u64::from(total)) as u32;
    let mut columns = [0_u32; (OVERVIEW_WIDTH / COLUMN) as usize];
    for op in &history.ops {
        columns[(x(op.start) / COLUMN) as usize..=(x(op.end) / COLUMN) as usize].iter_mut().for_each(|n| *n += 1);
    }
    let most = columns.iter().copied().max().unwrap_or_default().max(1);
    let activity: String =
        (0..).zip(columns).map(|(nth, n)| format!("M{} 38v-{}", nth * COLUMN + 2, n * 26 / most)).collect();
    let conflict = assessment.and_then(Assessment::conflict);
    let violation = conflict.map(|it| format!("M{} 2v40", x(history.ops[it.culprit].end))).unwrap_or_default();
    let width = x(window.span.min(total)).max(10);
    let frame = format!(
        "M{} 2h{width}v40h-{width}z",
        x(window.from + window.span / 2).saturating_sub(width / 2).min(OVERVIEW_WIDTH - width)
    );
    let zoom = |text, label, span: u32| {
        let zoomed = Window::around(window.from + window.span / 2, span.max(SPAN_RANGE[0]).min(SPAN_RANGE[1]), total);
        labelled_button("", text, Some(label), (zoomed != window).then(|| on_window.reform(move |()| Some(zoomed))))
    };
    let oninput = on_window.reform(move |event: InputEvent| {
        Some(Window { from: event.target_unchecked_into::<HtmlInputElement>().value_as_number() as u32, ..window })
    });
    let summary = format!(
        "{}, {}",
        pluralise_large(history.ops.len() as u64, "operation"),
        pluralise(history.clients.len(), "client")
    );
    html! {
        <div class="history-overview">
            <div class="sheet-row">
                <b class="push-right">{ dynamic_text(summary) }</b>
                <span hidden={conflict.is_none()}>{ action_button("plain", "First violation", Some(on_window.reform(|()| None))) }</span>
                { zoom("−", "Zoom out", window.span * 3 / 2) }
                { zoom("+", "Zoom in", window.span * 2 / 3) }
            </div>
            <div class="overview-track">
                <input type="range" aria-label="Position in the history" min="0"
                    max={total.saturating_sub(window.span).to_string()} value={window.from.to_string()} {oninput} />
                <svg class="above" viewBox="0 0 600 44" preserveAspectRatio="none" aria-hidden="true">
                    <path class="activity" d={activity} /><path class="violation" d={violation} /><path d={frame} />
                </svg>
            </div>
        </div>
    }
}
