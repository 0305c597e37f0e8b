//! The toolbar at the selected block, and the edits behind its buttons.

use faultline_lab_kit::controls::lockable::Lockable;
use faultline_model::reliability::block_diagram::standby::STANDBY_UNITS_MAX;
use faultline_model::reliability::block_diagram::{Block, BlockPath, ComponentRef, Diagram, Edit, Edited, Name};
use faultline_platform::query_values::parse_builtin;
use faultline_ui::icon::{self, icon};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{dynamic_text, placeholder};
use yew::prelude::*;

use super::context::EditorContext;
use crate::run::crashes::{crash_or_restart, n_crashed};
use crate::strings;

pub const SERIES_ICON: &str = "M-11 0H-9M-2 0H2M9 0H11M-9-4H-2V4H-9ZM2-4H9V4H2Z";
pub const PARALLEL_ICON: &str = "M-11 0H-8M8 0H11M-4-5H-8V5H-4M4-5H8V5H4M-4-8H4V-2H-4ZM-4 2H4V8H-4Z";
const MORE_ICON: &str = "M-7 0h.01M0 0h.01M7 0h.01";

/// Names for new components, in the order in which "Add in series" uses them.
pub const NEW_NAMES: [&str; 7] = ["load_balancer", "cache", "payments", "queue", "web_server", "database", "component"];

/// Applies an edit. A new component is rated in the same form as the one that it copies.
///
/// # Errors
/// Says why the edit is not possible.
pub fn apply(diagram: &Diagram, edit: &Edit) -> Result<Edited, String> {
    check_limits(diagram, edit)?;
    let mut edited = diagram.apply(edit).map_err(|error| error.to_string())?;

    if let Edit::InsertAfter { path, part } | Edit::InsertBefore { path, part } | Edit::AddBeside { path, part } = edit
        && let ComponentRef::New(new, _) = part
        && let Some(like) = diagram.block(path)
    {
        let rating = diagram.rating(&like.drawn_components()[0]);
        let rated = edited.diagram.with_ratings(|name, _| if name == new { rating.cloned() } else { None });
        edited.diagram = rated.map_err(|error| error.to_string())?;
    }
    Ok(edited)
}

/// Refuses an edit that would make a standby group too large, or change the shape of a bridge.
fn check_limits(diagram: &Diagram, edit: &Edit) -> Result<(), String> {
    if let Edit::Replicate { path, n, .. } = edit
        && *n > STANDBY_UNITS_MAX
        && diagram.block(path).is_some_and(|block| diagram.as_standby(block).is_some())
    {
        return Err(format!("cold standby takes at most {STANDBY_UNITS_MAX} units"));
    }

    if let Edit::InsertAfter { path, .. }
    | Edit::InsertBefore { path, .. }
    | Edit::AddBeside { path, .. }
    | Edit::Replicate { path, .. }
    | Edit::Unwrap { path }
    | Edit::Remove { path }
    | Edit::Move { path, .. } = edit
        && diagram.enclosing_bridge(path).is_some()
    {
        return Err(
            "a bridge has exactly five components. Change this one’s value, or select the whole bridge under “…”"
                .to_owned(),
        );
    }
    Ok(())
}

/// Renders the toolbar, if a block is selected.
pub fn toolbar(context: &EditorContext) -> Html {
    let Some((path, block)) = context.selected() else {
        return placeholder();
    };
    let diagram = &context.session.config.diagram;
    let in_series = add_in_series(diagram, path, block);
    let in_parallel = add_in_parallel(diagram, path, block);
    let crash = if let Block::Component(name) = block { crash_tool(context, name) } else { placeholder() };

    html! {
        <Lockable setting="d">
            <div class="toolbar" role="group" aria-label={strings::TOOLBAR_LABEL}>
                { IN_SERIES.for_edit(context, in_series) }
                { IN_PARALLEL.for_edit(context, in_parallel) }
                { crash }
                { REMOVE.for_edit(context, Edit::Remove { path: path.clone() }) }
                { more_button(context) }
            </div>
        </Lockable>
    }
}

/// A button of the toolbar.
struct Tool {
    /// The accessible name.
    name: &'static str,
    text: &'static str,
    icon: &'static str,
}

const IN_SERIES: Tool = Tool { name: "Add in series", text: "+ series", icon: SERIES_ICON };
const IN_PARALLEL: Tool = Tool { name: "Add in parallel", text: "+ parallel", icon: PARALLEL_ICON };
const CRASH: Tool = Tool { name: "Crash", text: "Crash", icon: icon::CRASH };
const RESTART: Tool = Tool { name: "Restart", text: "Restart", icon: icon::RESTART };
const REMOVE: Tool = Tool { name: "Remove", text: "Remove", icon: icon::BIN };

impl Tool {
    fn view(&self, is_possible: bool, onclick: Callback<MouseEvent>) -> Html {
        html! {
            <button type="button" aria-label={self.name} aria-disabled={(!is_possible).to_string()} {onclick}>
                { icon(self.icon) }{ dynamic_text(self.text) }
            </button>
        }
    }

    /// Renders the tool as the button that applies an edit.
    fn for_edit(&self, context: &EditorContext, edit: Edit) -> Html {
        let is_possible = apply(&context.session.config.diagram, &edit).is_ok();
        self.view(is_possible, context.on_edit.reform(move |_| edit.clone()))
    }
}

/// Renders the button that crashes one more of a component's instances, or restarts them once all are down.
fn crash_tool(context: &EditorContext, name: &Name) -> Html {
    let (n_down, n) = n_crashed(&context.session.config, name);
    let tool = if n_down < n { CRASH } else { RESTART };

    let context = context.clone();
    let name = name.clone();
    let onclick = Callback::from(move |_| {
        let name = name.clone();
        context.change(UndoStep::New, move |config| crash_or_restart(config, &name));
    });
    tool.view(true, onclick)
}

/// Renders the "…", which opens and closes the block's fields.
fn more_button(context: &EditorContext) -> Html {
    let shows_fields = context.shows_fields.clone();
    let is_expanded = shows_fields.to_string();
    html! {
        <button
            type="button"
            class="more block-editor"
            aria-label="More: rename, k of n, move"
            title="More: rename, k of n, move"
            aria-expanded={is_expanded}
            onclick={move |_| shows_fields.set(!*shows_fields)}
        >
            { icon(MORE_ICON) }
        </button>
    }
}

/// Creates a component with a fresh name, as available as the first component of `like`.
pub fn new_component(diagram: &Diagram, stem: &Name, like: &Block) -> ComponentRef {
    let spec = diagram.spec(&like.drawn_components()[0]).cloned().unwrap_or_else(|| parse_builtin("99%"));
    ComponentRef::New(diagram.fresh_name(stem), spec)
}

/// Returns the replica group that a block is or directly belongs to, with its k and n.
fn replica_group(diagram: &Diagram, path: &BlockPath) -> Option<(BlockPath, u8, u8)> {
    let candidates = [Some(path.clone()), path.parent().map(|(parent, _)| parent)];
    candidates.into_iter().flatten().find_map(|path| match diagram.block(&path)? {
        Block::Replicas { k, n, .. } => Some((path, *k, *n)),
        _ => None,
    })
}

fn add_in_series(diagram: &Diagram, path: &BlockPath, block: &Block) -> Edit {
    let names = NEW_NAMES.map(parse_builtin::<Name>);
    let stem = names.iter().find(|name| diagram.spec(name).is_none()).unwrap_or(&names[NEW_NAMES.len() - 1]);
    let path = replica_group(diagram, path).map_or_else(|| path.clone(), |(group, ..)| group);
    Edit::InsertAfter { path, part: new_component(diagram, stem, block) }
}

/// Adds a spare: one more replica, or a numbered copy of the block's first component.
pub fn add_in_parallel(diagram: &Diagram, path: &BlockPath, block: &Block) -> Edit {
    if let Some((path, k, n)) = replica_group(diagram, path) {
        return Edit::Replicate { path, k, n: n.saturating_add(1) };
    }
    if matches!(block, Block::Series(_)) || block.as_bridge().is_some() {
        return Edit::Replicate { path: path.clone(), k: 1, n: 2 };
    }

    let name = block.drawn_components().swap_remove(0);
    let has_number = name.as_str().ends_with(|c: char| c.is_ascii_digit());
    let stem = if has_number { name } else { format!("{name}_2").parse().unwrap_or(name) };
    Edit::AddBeside { path: path.clone(), part: new_component(diagram, &stem, block) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(tool: fn(&Diagram, &BlockPath, &Block) -> Edit, text: &str, path: &[u8]) -> String {
        let (diagram, path): (Diagram, _) = (parse_builtin(text), BlockPath(path.to_vec()));
        let edit = tool(&diagram, &path, diagram.block(&path).expect("a block"));
        diagram.apply(&edit).expect("a valid edit").diagram.to_string()
    }

    #[test]
    fn a_spare_is_a_copy_of_the_selected_block() {
        assert_eq!(after(add_in_parallel, "web 90% > db 99%", &[1]), "web 90% > (db 99% | db_2 99%)");
        assert_eq!(after(add_in_parallel, "db1 99%", &[]), "db1 99% | db2 99%");
        assert_eq!(after(add_in_parallel, "2 of 3 app 99%", &[0]), "2 of 4 app 99%");
        assert_eq!(after(add_in_parallel, "web 90% > db 99%", &[]), "1 of 2 (web 90% > db 99%)");
    }

    #[test]
    fn a_spare_for_one_part_of_a_bridge_does_not_bypass_the_bridge() {
        let text = "bridge (a 90% | b 90% | c 90% | d 90% | e 90%)";
        let (diagram, middle): (Diagram, _) = (parse_builtin(text), BlockPath(vec![2, 2]));
        let edit = add_in_parallel(&diagram, &middle, diagram.block(&middle).expect("e"));
        assert!(apply(&diagram, &edit).is_err_and(|reason| reason.contains("five components")));
        assert!(after(add_in_parallel, text, &[]).starts_with("1 of 2 "));
    }

    #[test]
    fn a_new_stage_follows_a_replica_group_instead_of_joining_it() {
        assert_eq!(after(add_in_series, "2 of 3 app 99%", &[0]), "2 of 3 app 99% > load_balancer 99%");
    }
}
