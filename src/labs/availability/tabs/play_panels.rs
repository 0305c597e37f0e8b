//! The three sections of the Working tab, of which one is open at a time: the working, the cut sets, and solving for a component.

use faultline_model::block_diagram::Instance;
use faultline_model::block_diagram::minimal_sets::ENUMERATED_MAX;
use yew::prelude::*;

use super::solve_panel::solve_panel;
use crate::labs::availability::picture::highlight::{Highlight, Highlights};
use crate::labs::availability::run::full_working::full_working;
use crate::labs::availability::settings::Panel;
use crate::labs::availability::strings;
use crate::labs::availability::view::context::{EditorContext, PlayProps};
use crate::ui::format::pluralise;
use crate::ui::icon::{self, icon};
use crate::ui::term::with_terms;
use crate::ui::widgets::{dynamic_text, hint};

/// The most sets of one kind that the panel lists. The report has them all.
const SETS_MAX: usize = 40;

const PANELS: [(Panel, &str); 3] = [(Panel::Working, "Steps"), (Panel::Cuts, "Cut sets"), (Panel::Solve, "Solve")];

/// Renders the panels' buttons, and the open panel.
pub fn play_panels(props: &PlayProps) -> Html {
    let open = props.context.panel();
    let openers = PANELS.map(|(panel, name)| opener(&props.context, panel, name));
    let content = match open {
        Some(Panel::Working) => working(props),
        Some(Panel::Cuts) => minimal_sets(props),
        Some(Panel::Solve) => solve_panel(props),
        None => Html::default(),
    };
    let name = PANELS.into_iter().find(|(panel, _)| open == Some(*panel)).map(|(_, name)| format!("Panel: {name}"));

    html! {
        <>
            <div class="play-panels openers">{ for openers }</div>
            <div class="play-panels opened" role={open.map(|_| "group")} aria-label={name}>
                { content }
            </div>
        </>
    }
}

fn opener(context: &EditorContext, panel: Panel, name: &'static str) -> Html {
    let is_open = context.panel() == Some(panel);
    let context = context.clone();
    let onclick = Callback::from(move |_| {
        context.on_select.emit(None);
        context.session.update_view_state(move |config| config.panel = Some(panel));
    });

    html! {
        <button type="button" aria-expanded={is_open.to_string()} {onclick}>
            { name }{ icon(if is_open { icon::UP } else { icon::DOWN }) }
        </button>
    }
}

fn working(PlayProps { context, run, .. }: &PlayProps) -> Html {
    if let Err(error) = &run.exact {
        return hint(strings::refusal(&error.to_string()));
    }
    let steps = full_working(&context.session.config, run);
    let items = steps.into_iter().filter_map(|step| working_step(&context.highlights, step));
    html! { <ol class="working-steps">{ for items }</ol> }
}

/// Renders a step as a button that pins or releases its highlight.
fn working_step(highlights: &Highlights, step: Highlight) -> Option<Html> {
    let content = step.equation.as_ref()?.view();
    let is_pinned = highlights.pinned.as_ref() == Some(&step);

    let pinned = highlights.pinned.setter();
    let next = if is_pinned { None } else { Some(step.clone()) };
    let on_press = Callback::from(move |()| pinned.set(next.clone()));
    Some(html! { <li>{ highlights.button(step, is_pinned, on_press, content) }</li> })
}

fn minimal_sets(props: &PlayProps) -> Html {
    let structure = props.context.session.config.diagram.structure();
    let Some(sets) = structure.minimal_sets() else {
        let n = structure.instances.len();
        return hint(format!("Cut sets are listed for up to {ENUMERATED_MAX} components. This system has {n}."));
    };
    html! {
        <div class="both-sets">
            { set_list(props, &structure.instances, &sets.cuts, SetKind::Cut) }
            { set_list(props, &structure.instances, &sets.paths, SetKind::Path) }
        </div>
    }
}

#[derive(Clone, Copy, PartialEq)]
enum SetKind {
    Cut,
    Path,
}

/// Renders the minimal cut sets or the minimal path sets.
fn set_list(props: &PlayProps, instances: &[Instance], sets: &[Vec<usize>], kind: SetKind) -> Html {
    let is_cut = kind == SetKind::Cut;
    let name = if is_cut { "minimal cut set" } else { "minimal path set" };
    let term = if is_cut { "cut-set" } else { "path-set" };
    let action = if is_cut { "Press a set to crash its components." } else { "Press a set to crash everything else." };

    let buttons = sets.iter().take(SETS_MAX).map(|set| set_button(props, instances, set, is_cut));
    let n_more = sets.len().saturating_sub(SETS_MAX);
    html! {
        <div role="group" aria-label={format!("{name}s")}>
            <p><b>{ with_terms(&format!("[{}](term:{term})", pluralise(sets.len(), name))) }</b></p>
            { hint(action) }
            <div class="minimal-sets">{ for buttons }</div>
            { for (n_more > 0).then(|| hint(format!("The other {n_more} are under This run."))) }
        </div>
    }
}

/// Renders the button that crashes a cut set, or everything outside a path set. A second press restarts them.
fn set_button(PlayProps { context, .. }: &PlayProps, instances: &[Instance], set: &[usize], is_cut: bool) -> Html {
    let victims = instances.iter().enumerate().filter(|(i, _)| set.contains(i) == is_cut);
    let victims: Vec<String> = victims.map(|(_, instance)| instance.id.clone()).collect();
    let crashed = &context.session.config.crashed;
    let is_pressed =
        !victims.is_empty() && crashed.len() == victims.len() && victims.iter().all(|id| crashed.contains(id));
    let session = context.session.clone();
    let on_press = Callback::from(move |()| {
        let crashed = if is_pressed { Vec::new() } else { victims.clone() };
        session.change(false, move |config| config.crashed = crashed);
    });

    let members = || set.iter().map(|i| &instances[*i]);
    let (components, instances) = members().map(|it| (it.name.clone(), it.id.clone())).unzip();
    let highlight = Highlight { components, instances, ..Highlight::default() };
    let text = members().map(|instance| strings::instance_label(&instance.id)).collect::<Vec<_>>().join(", ");
    context.highlights.button(highlight, is_pressed, on_press, dynamic_text(text))
}
