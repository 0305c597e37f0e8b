//! The three sections of the Working tab, of which one is open at a time: the working, the cut sets, and solving for a component.

use faultline_model::block_diagram::Instance;
use faultline_model::block_diagram::minimal_sets::ENUMERATED_MAX;
use yew::prelude::*;

use super::solve_panel::solve_panel;
use crate::labs::availability::picture::highlight::Highlight;
use crate::labs::availability::run::full_working::full_working;
use crate::labs::availability::settings::Panel;
use crate::labs::availability::strings;
use crate::labs::availability::view::context::PlayProps;
use crate::ui::format::pluralise;
use crate::ui::icon::{self, icon};
use crate::ui::term::with_terms;
use crate::ui::widgets::{dynamic_text, hint};

/// The most sets of one kind that the panel lists. The report has them all.
const SETS_MAX: usize = 40;

const PANELS: [(Panel, &str); 3] = [(Panel::Working, "Steps"), (Panel::Cuts, "Cut sets"), (Panel::Solve, "Solve")];

/// Renders the panels' buttons, and the open panel .
pub fn play_panels(props: &PlayProps) -> Html {
    let open = props.context.panel();
    let opener = |(panel, name): (Panel, &'static str)| {
        let context = props.context.clone();
        let is_open = open == Some(panel);
        let onclick = Callback::from(move |_| {
            context.on_select.emit(None);
            context.session.update_view_state(move |config| config.panel = Some(panel));
        });
        html! {
            <button type="button" aria-expanded={is_open.to_string()} {onclick}>
                { name }{ icon(if is_open { icon::UP } else { icon::DOWN }) }
            </button>
        }
    };
    let content = match open {
        Some(Panel::Working) => working(props),
        Some(Panel::Cuts) => minimal_sets(props),
        Some(Panel::Solve) => solve_panel(props),
        None => Html::default(),
    };
    let name = PANELS.into_iter().find(|(panel, _)| open == Some(*panel)).map(|(_, name)| format!("Panel: {name}"));
    html! {
        <>
            <div class="play-panels openers">{ for PANELS.map(opener) }</div>
            <div class="play-panels opened" role={open.map(|_| "group")} aria-label={name}>
                { content }
            </div>
        </>
    }
}

fn working(PlayProps { context, run, .. }: &PlayProps) -> Html {
    let highlights = &context.highlights;
    let item = |step: Highlight| {
        let equation = step.equation.clone()?;
        let pinned = highlights.pinned.setter();
        let is_pinned = highlights.pinned.as_ref() == Some(&step);
        let next = (!is_pinned).then(|| step.clone());
        let content = equation.view();
        Some(
            html! { <li>{ highlights.button(step, is_pinned, Callback::from(move |()| pinned.set(next.clone())), content) }</li> },
        )
    };
    match &run.exact {
        Ok(_) => {
            html! { <ol class="working-steps">{ for full_working(&context.session.config, run).into_iter().filter_map(item) }</ol> }
        }
        Err(error) => hint(strings::refusal(&error.to_string())),
    }
}

fn minimal_sets(props: &PlayProps) -> Html {
    let structure = props.context.session.config.diagram.structure();
    let Some(sets) = structure.minimal_sets() else {
        let n = structure.instances.len();
        return hint(format!("Cut sets are listed for up to {ENUMERATED_MAX} components. This system has {n}."));
    };
    let list = |sets: &[Vec<usize>], [name, term, action]: [&'static str; 3], is_cut: bool| {
        let more = sets.len().checked_sub(SETS_MAX).filter(|n| *n > 0);
        html! {
            <div role="group" aria-label={format!("{name}s")}>
                <p><b>{ with_terms(&format!("[{}](term:{term})", pluralise(sets.len(), name))) }</b></p>
                { hint(action) }
                <div class="minimal-sets">{ for sets.iter().take(SETS_MAX).map(|set| set_button(props, &structure.instances, set, is_cut)) }</div>
                { for more.map(|n| hint(format!("The other {n} are under This run."))) }
            </div>
        }
    };
    html! {
        <div class="both-sets">
            { list(&sets.cuts, ["minimal cut set", "cut-set", "Press a set to crash its components."], true) }
            { list(&sets.paths, ["minimal path set", "path-set", "Press a set to crash everything else."], false) }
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
