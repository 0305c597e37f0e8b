//! The blocks of the diagram as controls, for pointer and keyboard.
//!
//! They follow the ARIA tree pattern: one tab stop, arrow keys inside, and a name, level and position for every block.

use faultline_model::reliability::block_diagram::{Block, BlockPath, Edit, Name, Toward};
use faultline_platform::browser;
use faultline_ui::undo_step::UndoStep;
use yew::prelude::*;

use super::draw::{BoxText, block_shape, key, replica_id};
use super::highlight::Highlight;
use super::view_model::{BlockBox, ViewModel};
use crate::run::crashes::{crash_or_restart, is_single_point_of_failure, n_crashed};
use crate::settings::{AvailabilityConfig, Panel};
use crate::strings;
use crate::view::context::EditorContext;

/// CSS selector of the diagram's tab stop: the selected block, or else the first component.
pub const SELECTED_BLOCK: &str = ".availability .block[tabindex='0']";
const FIRST_TOOL: &str = ".availability .toolbar-row button";

/// Renders the blocks. Their names point out the single points of failure only if the picture `shows_outcome`.
pub fn block_tree(vm: &ViewModel, context: &EditorContext, shows_outcome: bool) -> Html {
    if context.session.mode().task().is_some_and(|task| task.choices().is_empty()) {
        return crash_buttons(vm, context);
    }

    let first_component = || vm.blocks.iter().find(|block| block.is_component()).map(|block| block.path.clone());
    let tab_stop = context.selection.clone().or_else(first_component).unwrap_or_default();
    let onkeydown = on_tree_key(vm, context, tab_stop.clone());
    let items = vm.blocks.iter().map(|block| tree_item(block, vm, context, block.path == tab_stop, shows_outcome));

    html! {
        <>
            <g role="tree" aria-label={strings::DIAGRAM_LABEL} {onkeydown}>{ for items }</g>
            <g aria-hidden="true">{ for vm.copies.iter().map(|block| replica_copy(block, vm, context)) }</g>
        </>
    }
}

fn on_tree_key(vm: &ViewModel, context: &EditorContext, tab_stop: BlockPath) -> Callback<KeyboardEvent> {
    let blocks = vm.blocks.clone();
    let context = context.clone();

    Callback::from(move |event: KeyboardEvent| {
        if event.ctrl_key() || event.meta_key() {
            return;
        }
        let Some(command) = key_command(&blocks, &tab_stop, &event.key(), event.alt_key()) else { return };

        event.prevent_default();
        match command {
            KeyCommand::Select(path) => context.on_select.emit(Some(path)),
            KeyCommand::Edit(edit) => context.on_edit.emit(edit),
            KeyCommand::Press => {
                context.on_select.emit(Some(tab_stop.clone()));
                context.on_show_tools.emit(());
                browser::focus_after_render(FIRST_TOOL.to_owned(), browser::focus);
            }
        }
    })
}

fn tree_item(
    block: &BlockBox,
    vm: &ViewModel,
    context: &EditorContext,
    is_tab_stop: bool,
    shows_outcome: bool,
) -> Html {
    let config = &context.session.config;
    let level = vm.blocks.iter().filter(|outer| block.path.0.starts_with(&outer.path.0)).count();

    html! {
        <g
            key={key(&block.path)}
            role="treeitem"
            class={block_class(context, block)}
            tabindex={if is_tab_stop { "0" } else { "-1" }}
            aria-selected={is_selected(context, block).to_string()}
            aria-level={level.to_string()}
            aria-posinset={block.position.to_string()}
            aria-setsize={block.n_siblings.to_string()}
            aria-label={item_name(block, vm, config, shows_outcome)}
            onclick={on_press(context, block)}
        >
            { block_shape(block, vm, config) }
        </g>
    }
}

/// Renders a further replica. It is not in the tree, where the first replica stands for the others.
fn replica_copy(block: &BlockBox, vm: &ViewModel, context: &EditorContext) -> Html {
    html! {
        <g class={block_class(context, block)} onclick={on_press(context, block)}>
            { block_shape(block, vm, &context.session.config) }
        </g>
    }
}

/// Returns the accessible name of an item of the tree.
fn item_name(block: &BlockBox, vm: &ViewModel, config: &AvailabilityConfig, shows_outcome: bool) -> Option<String> {
    let shown = config.diagram.block(&block.path)?;
    let name = match shown {
        Block::Component(name) if block.replica_wires.is_some() || !vm.causes.is_empty() => {
            let BoxText { label, value, .. } = BoxText::new(block, name, config, &vm.causes);
            format!("{label}, {value}")
        }
        _ => block_name(config, shown, block.path.depth() == 0),
    };

    let is_weak_point =
        shows_outcome && matches!(shown, Block::Component(name) if is_single_point_of_failure(&config.diagram, name));
    Some(if is_weak_point { name + ", single point of failure" } else { name })
}

fn is_selected(context: &EditorContext, block: &BlockBox) -> bool {
    context.selection.as_ref() == Some(&block.path)
}

fn block_class(context: &EditorContext, block: &BlockBox) -> Classes {
    classes!("block", is_selected(context, block).then_some("selected"), is_lit(context, block).then_some("lit"))
}

/// Returns the handler that selects or deselects a block, unless an open panel takes the press.
fn on_press(context: &EditorContext, block: &BlockBox) -> Callback<MouseEvent> {
    if let Some(press) = panel_press(context, block) {
        return press;
    }
    let next_selection = if is_selected(context, block) { None } else { Some(block.path.clone()) };
    context.on_select.reform(move |_| next_selection.clone())
}

/// Returns what a press on a component does in place of selecting it, while the working is about components.
fn panel_press(context: &EditorContext, block: &BlockBox) -> Option<Callback<MouseEvent>> {
    let panel = context.panel().filter(|panel| matches!(panel, Panel::Solve | Panel::Replicas | Panel::Cuts))?;
    let Block::Component(name) = context.session.config.diagram.block(&block.path)?.clone() else { return None };
    let replica = replica_id(block, &context.session.config);
    let context = context.clone();

    Some(Callback::from(move |_| {
        let name = name.clone();
        let replica = replica.clone();
        context.change(UndoStep::New, move |config| match (panel, replica) {
            (Panel::Solve, _) => config.solve = Some(name),
            (Panel::Replicas, _) => config.part = Some(name),
            (_, Some(id)) if config.crashed.contains(&id) => config.crashed.retain(|other| *other != id),
            (_, Some(id)) => config.crashed.push(id),
            (_, None) => crash_or_restart(config, &name),
        });
    }))
}

/// Returns whether a block is highlighted, or is being solved for.
fn is_lit(context: &EditorContext, block: &BlockBox) -> bool {
    let config = &context.session.config;
    let Some(Block::Component(name)) = config.diagram.block(&block.path) else { return false };
    match context.panel() {
        Some(Panel::Solve) => return *name == config.solved_component(),
        Some(Panel::Replicas) => return *name == config.replicated_component(),
        _ => {}
    }

    let Some(Highlight { group, components, .. }) = context.highlights.current() else { return false };
    let is_in_group = group.as_ref().is_some_and(|group| block.path.0.starts_with(&group.0));
    components.contains(name) || is_in_group
}

/// Returns a block's accessible name, which begins with its visible text.
fn block_name(config: &AvailabilityConfig, block: &Block, is_root: bool) -> String {
    if let Block::Component(name) = block
        && let (n_down @ 1.., n) = n_crashed(config, name)
    {
        return format!("{}, {}", strings::component_label(name), strings::n_down(n_down, n));
    }
    plain_block_name(config, block, is_root)
}

/// Returns a block's accessible name.
fn plain_block_name(config: &AvailabilityConfig, block: &Block, is_root: bool) -> String {
    if let Some((name, n)) = config.diagram.as_standby(block) {
        return format!("{n} units of {} in cold standby", strings::component_label(name));
    }
    if block.as_bridge().is_some() {
        return format!("a bridge of {}", strings::join_names(&block.drawn_components()));
    }

    match block {
        Block::Component(name) => name_with_rating(config, name),
        Block::Series(members) if is_root => {
            format!("the whole system, {} blocks in series", members.len())
        }
        Block::Series(members) => format!("{} blocks in series", members.len()),
        Block::Parallel(members) => format!("{} blocks in parallel, one is enough", members.len()),
        Block::KOfN { k, members } => format!("{k} of {} blocks needed", members.len()),
        Block::Replicas { k, n, of } => match of.as_ref() {
            Block::Component(name) => {
                format!("{k} of {n} replicas of {} needed", strings::component_label(name))
            }
            _ => format!("{k} of {n} replicas of a group needed"),
        },
    }
}

fn name_with_rating(config: &AvailabilityConfig, name: &Name) -> String {
    let label = strings::component_label(name);
    let Some(spec) = strings::entered_spec(config, name) else {
        return format!("{label}, {}", strings::box_value(config, name));
    };

    // Start with the visible text, so that voice control can address the block.
    let short = strings::spec_short(spec);
    let long = strings::spec_long(spec);
    if long == short { format!("{label}, {short}") } else { format!("{label}, {short}: {long}") }
}

/// Renders the components as buttons, each of which is an attempt at a story's task: to crash that one.
fn crash_buttons(vm: &ViewModel, context: &EditorContext) -> Html {
    let buttons = vm.blocks.iter().filter_map(|block| crash_button(block, vm, context));
    html! { <g role="group" aria-label={strings::DIAGRAM_LABEL}>{ for buttons }</g> }
}

fn crash_button(block: &BlockBox, vm: &ViewModel, context: &EditorContext) -> Option<Html> {
    let session = &context.session;
    let config = &session.config;
    let component @ Block::Component(name) = config.diagram.block(&block.path)? else { return None };
    let attempt = session.mode().attempt("down", name.as_str())?;

    let press = session.on_move().reform(move |()| attempt.clone());
    let onclick = press.reform(|_: MouseEvent| ());
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            press.emit(());
        }
    });

    let is_intact = || matches!(n_crashed(config, name), (0, _));
    let is_invited = session.mode().awaits_answer() && is_intact();
    let class = classes!("block", is_invited.then_some("invited"));
    let is_root = false;
    let label = block_name(config, component, is_root) + if is_invited { ": crash it" } else { "" };
    Some(html! {
        <g key={key(&block.path)} role="button" tabindex="0" {class} aria-label={label} {onclick} {onkeydown}>
            { block_shape(block, vm, config) }
        </g>
    })
}

/// Updates what depends on the rendered page: the focus, the tab order and the toolbar's position. `was_edited` says
/// that an edit may have removed the focused element.
pub fn after_render(was_edited: bool) {
    let find = |selector| browser::document()?.query_selector(selector).ok()?;
    // The picture is one tab stop. The caption and the working link the same terms.
    while let Some(label) = find(".availability .term-label[tabindex='0']") {
        if label.set_attribute("tabindex", "-1").is_err() {
            break;
        }
    }
    if was_edited {
        browser::focus_if_lost(SELECTED_BLOCK);
    }
    let Some(block) = find(".availability .block.selected") else {
        return;
    };
    if find(".availability .block:focus").is_some() {
        browser::focus_element(&block);
    }
}

/// The effect of a key press.
#[derive(Debug, Clone, PartialEq)]
enum KeyCommand {
    Select(BlockPath),
    Edit(Edit),
    /// Opens the toolbar, or enters it if it is open.
    Press,
}

/// Maps a key to a command. Up and Down visit every block in the tree's order, Left and Right move to the nearest
/// component on screen, and Page Up to the enclosing group.
fn key_command(blocks: &[BlockBox], selection: &BlockPath, key: &str, is_alt: bool) -> Option<KeyCommand> {
    let index = blocks.iter().position(|block| block.path == *selection)?;
    let here = &blocks[index];
    let inside = || blocks.iter().find(|block| block.is_component() && block.path.0.starts_with(&selection.0));
    let select = |found: Option<&BlockBox>| found.map(|found| KeyCommand::Select(found.path.clone()));
    let movement = |toward| Some(KeyCommand::Edit(Edit::Move { path: selection.clone(), toward }));

    match (key, is_alt) {
        ("ArrowUp" | "ArrowLeft", true) => movement(Toward::Start),
        ("ArrowDown" | "ArrowRight", true) => movement(Toward::End),
        ("ArrowUp", false) => select(blocks.get(index.saturating_sub(1))),
        ("ArrowDown", false) => select(blocks.get(index + 1).or(Some(here))),
        ("ArrowLeft" | "ArrowRight", false) => {
            select(if here.is_component() { beside(blocks, here, key == "ArrowLeft").or(Some(here)) } else { inside() })
        }
        ("Enter" | " ", false) => Some(KeyCommand::Press),
        ("PageUp", false) => {
            select(blocks.iter().rfind(|outer| outer.path != *selection && selection.0.starts_with(&outer.path.0)))
        }
        ("Home", false) => select(blocks.first()),
        ("End", false) => select(blocks.iter().rfind(|block| block.is_component())),
        ("Delete" | "Backspace", false) => Some(KeyCommand::Edit(Edit::Remove { path: selection.clone() })),
        _ => None,
    }
}

/// Returns the nearest component to the left or the right, ignoring those far above or below.
fn beside<'a>(blocks: &'a [BlockBox], here: &BlockBox, is_left: bool) -> Option<&'a BlockBox> {
    let (x, y) = here.centre();
    let distance = |block: &&BlockBox| {
        let dx = block.centre().0 - x;
        let dy = block.centre().1 - y;
        let ahead = if is_left { -dx } else { dx };
        let aside = dy.abs();
        (ahead > 0 && aside <= 2 * ahead).then_some(ahead + 2 * aside)
    };
    blocks.iter().filter(|block| block.is_component() && distance(block).is_some()).min_by_key(distance)
}

#[cfg(test)]
mod tests {
    use faultline_model::reliability::block_diagram::Diagram;

    use super::super::view_model::{Metrics, Replicas, view_model};
    use super::*;

    fn check(path: &[u8], key: &str, expected: Option<&[u8]>) {
        let diagram: Diagram = "a 99% > (b 99% | c 99%) > d 99%".parse().expect("notation");
        let blocks = view_model(&diagram, Metrics::WIDE, Replicas::Stacked, &[]).blocks;
        let command = key_command(&blocks, &BlockPath(path.to_vec()), key, false);
        assert_eq!(command, expected.map(|path| KeyCommand::Select(BlockPath(path.to_vec()))), "{key} from {path:?}");
    }

    #[test]
    fn left_and_right_follow_the_layout_and_stop_at_its_edge() {
        check(&[0], "ArrowRight", Some(&[1, 0]));
        check(&[0], "ArrowLeft", Some(&[0]));
        check(&[1, 1], "ArrowRight", Some(&[2]));
        check(&[2], "ArrowLeft", Some(&[1, 0]));
    }

    #[test]
    fn up_and_down_visit_every_block_and_stop_at_the_ends() {
        let order: [&[u8]; 6] = [&[], &[0], &[1], &[1, 0], &[1, 1], &[2]];
        for pair in order.windows(2) {
            check(pair[0], "ArrowDown", Some(pair[1]));
            check(pair[1], "ArrowUp", Some(pair[0]));
        }
        check(&[], "ArrowUp", Some(&[]));
        check(&[2], "ArrowDown", Some(&[2]));
    }

    #[test]
    fn page_up_selects_the_group_and_an_arrow_enters_it() {
        check(&[1, 1], "PageUp", Some(&[1]));
        check(&[], "PageUp", None);
        check(&[1], "ArrowRight", Some(&[1, 0]));
        check(&[], "ArrowDown", Some(&[0]));
        check(&[0], "End", Some(&[2]));
    }

    #[test]
    fn a_stale_path_selects_nothing() {
        check(&[7, 7], "ArrowDown", None);
    }
}
