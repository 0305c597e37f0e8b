//! The interactive block diagram, drawn as SVG and editable by pointer and keyboard.
//!
//! It follows the ARIA tree pattern: one tab stop, arrow keys inside, and a name, level and position for every block.

use faultline_model::block_diagram::{BlockPath, Diagram, Edit, Toward};
use yew::prelude::*;

use super::add_block::{InsertPoint, plus_buttons};
use super::result_label;
use super::strings;
use super::view_model::{BlockBox, BlockShape, Direction, ViewModel, view_model};
use crate::platform::browser;

#[derive(Properties, PartialEq)]
pub struct DiagramViewProps {
    pub diagram: Diagram,
    pub direction: Direction,
    pub selection: BlockPath,
    /// Whether the user made the selection, as opposed to the default.
    pub is_chosen: bool,
    /// The result label's two lines.
    pub outcome: [String; 2],
    /// The components to mark as most worth improving.
    pub weakest: Vec<String>,
    pub on_select: Callback<BlockPath>,
    pub on_edit: Callback<Edit>,
    /// Called with the insertion point that the user picks; `None` during the story.
    pub on_add: Option<Callback<InsertPoint>>,
}

/// The editable diagram.
#[component]
pub fn DiagramView(props: &DiagramViewProps) -> Html {
    let vm = view_model(&props.diagram, props.direction);
    let tree = use_node_ref();
    // Focus follows the selection only if the diagram already has it.
    {
        let tree = tree.clone();
        use_effect_with((props.selection.clone(), props.diagram.clone()), move |_| {
            let Some(tree) = tree.cast::<web_sys::Element>() else { return };
            let has_focus =
                matches!(tree.query_selector(":focus"), Ok(Some(_))) || tree.get_attribute("data-refocus").is_some();
            if has_focus && let Ok(Some(item)) = tree.query_selector("[aria-selected=true]") {
                browser::focus_element(&item);
            }
        });
    }
    let onkeydown = {
        let (blocks, selection) = (vm.blocks.clone(), props.selection.clone());
        let (on_select, on_edit) = (props.on_select.clone(), props.on_edit.clone());
        Callback::from(move |event: KeyboardEvent| {
            let command = key_command(&blocks, &selection, &event.key(), event.alt_key());
            if event.ctrl_key() || event.meta_key() || command == KeyCommand::None {
                return;
            }
            event.prevent_default();
            match command {
                KeyCommand::Select(path) => on_select.emit(path),
                KeyCommand::Edit(edit) => on_edit.emit(edit),
                KeyCommand::None => {}
            }
        })
    };
    let item = |block: &BlockBox| {
        let is_selected = block.path == props.selection;
        let onclick = {
            let (on_select, path) = (props.on_select.clone(), block.path.clone());
            Callback::from(move |event: MouseEvent| {
                event.stop_propagation();
                on_select.emit(path.clone());
            })
        };
        let name = props.diagram.block(&block.path).map(|it| strings::block_name(&props.diagram, it, block.level == 1));
        let is_weakest = matches!(&block.shape, BlockShape::Component(name) if props.weakest.contains(name));
        let name = name.map(|name| if is_weakest { format!("{name}, {}", strings::IMPROVE_FIRST) } else { name });
        html! {
            <g key={key(&block.path)} role="treeitem" class={classes!("block", (is_selected && props.is_chosen).then_some("selected"))}
                tabindex={if is_selected { "0" } else { "-1" }} aria-selected={is_selected.to_string()}
                aria-level={block.level.to_string()} aria-posinset={block.position.to_string()}
                aria-setsize={block.n_siblings.to_string()} aria-label={name} {onclick}>
                { block_shape(block, &props.diagram, &props.weakest) }
            </g>
        }
    };
    let size = match props.direction {
        direction if is_wide(&vm, direction) => "wide",
        _ if is_small(&vm) => "small",
        _ => "",
    };
    let label_layout = result_label::label_layout_with_ana(&vm, props.direction, &props.outcome);
    let [left, top, width, height] = label_layout.view;
    html! {
        <div class={classes!("picture", size)}>
            <svg width={width.to_string()} height={height.to_string()}
                viewBox={format!("{left} {top} {width} {height}")} class="diagram">
                { result_label::ana(&vm, props.direction) }
                { wires(&vm) }
                <g ref={tree} role="tree" aria-label={strings::DIAGRAM_LABEL} {onkeydown}>
                    { for vm.blocks.iter().map(item) }
                </g>
                { result_label::render(&label_layout, props.direction, &props.outcome) }
                { for props.on_add.iter().map(|on_add| plus_buttons(&props.diagram, &vm, props.direction, on_add)) }
            </svg>
        </div>
    }
}

/// Returns a block's unique key.
pub fn key(path: &BlockPath) -> String {
    path.0.iter().map(|step| format!(".{step}")).collect()
}

/// Returns whether the diagram is small enough to be scaled up.
fn is_small(vm: &ViewModel) -> bool {
    vm.width < 450 && vm.height < 300
}

/// Returns whether the diagram should scroll rather than shrink to an illegible size.
fn is_wide(vm: &ViewModel, direction: Direction) -> bool {
    match direction {
        Direction::Across => vm.width > 1_100,
        Direction::Down => vm.width > 560,
    }
}

/// Renders the wires and the two terminals.
pub fn wires(vm: &ViewModel) -> Html {
    html! {
        <g class="wires" aria-hidden="true">
            <path d={vm.wires.clone()} />
            { for vm.ends.iter().enumerate().map(|(at, (x, y))| html! {
                <circle key={at} cx={x.to_string()} cy={y.to_string()} r="5" />
            }) }
        </g>
    }
}

/// Renders a block's box and labels.
pub fn block_shape(block: &BlockBox, diagram: &Diagram, weakest: &[String]) -> Html {
    let (x, y, width, height) = (block.x, block.y, block.width, block.height);
    let rect = |class: &'static str, shift: i32| {
        html! {
            <rect {class} x={(x + shift).to_string()} y={(y - shift).to_string()} rx="6"
                width={width.to_string()} height={height.to_string()} />
        }
    };
    let text = |class: &'static str, x: i32, y: i32, text: String| {
        // The space separates a block's texts when they are read as one string.
        html! { <>{ " " }<text {class} x={x.to_string()} y={y.to_string()}>{ text }</text></> }
    };
    let middle = x + width / 2;
    match &block.shape {
        BlockShape::Component(name) => {
            let spec = diagram.specs().iter().find(|(other, _)| other.as_str() == name);
            let is_weakest = weakest.contains(name);
            html! {
                <>
                    { rect("box", 0) }
                    { text("name", middle, y + 24, shorten(&name.replace('_', " "), 14)) }
                    { text("value", middle, y + 43, spec.map(|(_, spec)| strings::spec_short(spec)).unwrap_or_default()) }
                    if is_weakest {
                        <g class="weakest">
                            <rect x={(middle - 47).to_string()} y={(y - 10).to_string()} width="94" height="18" rx="9" />
                            { " " }
                            <text x={middle.to_string()} y={(y + 3).to_string()}>{ strings::IMPROVE_FIRST }</text>
                        </g>
                    } else {
                        <g></g>
                    }
                </>
            }
        }
        BlockShape::Group(label) => html! {
            <>{ rect("frame", 0) }{ text("label", x + 10, y + 16, label.clone()) }</>
        },
        BlockShape::Replicas(label) => html! {
            <>
                { rect("copy", 4) }
                { rect("frame replicas", 0) }
                { text("label", x + 10, y + 16, label.clone()) }
            </>
        },
    }
}

fn shorten(text: &str, chars_max: usize) -> String {
    match text.chars().count() > chars_max {
        true => text.chars().take(chars_max - 1).chain(['…']).collect(),
        false => text.to_owned(),
    }
}

/// The effect of a key press.
#[derive(Debug, Clone, PartialEq)]
enum KeyCommand {
    Select(BlockPath),
    Edit(Edit),
    None,
}

/// Maps a key to a command. Arrows move to the nearest component on screen, Escape leaves a group and Enter enters it.
fn key_command(blocks: &[BlockBox], selection: &BlockPath, key: &str, is_alt: bool) -> KeyCommand {
    let here = blocks.iter().find(|block| block.path == *selection);
    let inside = || blocks.iter().find(|block| is_component(block) && block.path.0.starts_with(&selection.0));
    let select =
        |found: Option<&BlockBox>| found.map_or(KeyCommand::None, |found| KeyCommand::Select(found.path.clone()));
    let movement = |toward| KeyCommand::Edit(Edit::Move { path: selection.clone(), toward });
    match (key, is_alt) {
        ("ArrowUp" | "ArrowLeft", true) => movement(Toward::Start),
        ("ArrowDown" | "ArrowRight", true) => movement(Toward::End),
        ("ArrowUp" | "ArrowLeft" | "ArrowDown" | "ArrowRight", false) => match here {
            Some(here) if is_component(here) => select(next(blocks, here, key)),
            _ => select(inside()),
        },
        ("Enter", false) => select(inside().filter(|found| found.path != *selection)),
        ("Escape", false) => selection.parent().map_or(KeyCommand::None, |(parent, _)| KeyCommand::Select(parent)),
        ("Home", false) => select(blocks.first()),
        ("End", false) => select(blocks.iter().rfind(|block| is_component(block))),
        ("Delete" | "Backspace", false) => KeyCommand::Edit(Edit::Remove { path: selection.clone() }),
        _ => KeyCommand::None,
    }
}

fn is_component(block: &BlockBox) -> bool {
    matches!(block.shape, BlockShape::Component(_))
}

/// Returns the nearest component in an arrow key's direction, ignoring those far to the side.
fn next<'a>(blocks: &'a [BlockBox], here: &BlockBox, key: &str) -> Option<&'a BlockBox> {
    let middle = |block: &BlockBox| (block.x + block.width / 2, block.y + block.height / 2);
    let (x, y) = middle(here);
    let distance = |block: &&BlockBox| {
        let (dx, dy) = (middle(block).0 - x, middle(block).1 - y);
        let (ahead, aside) = match key {
            "ArrowUp" => (-dy, dx.abs()),
            "ArrowDown" => (dy, dx.abs()),
            "ArrowLeft" => (-dx, dy.abs()),
            _ => (dx, dy.abs()),
        };
        (ahead > 0 && aside <= 2 * ahead).then_some(ahead + 2 * aside)
    };
    blocks.iter().filter(|block| is_component(block) && distance(block).is_some()).min_by_key(distance)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(path: &[u8], key: &str, expected: Option<&[u8]>) {
        let diagram: Diagram = "a 99% > (b 99% | c 99%) > d 99%".parse().expect("notation");
        let blocks = view_model(&diagram, Direction::Across).blocks;
        let command = key_command(&blocks, &BlockPath(path.to_vec()), key, false);
        let expected = expected.map_or(KeyCommand::None, |path| KeyCommand::Select(BlockPath(path.to_vec())));
        assert_eq!(command, expected, "{key} from {path:?}");
    }

    #[test]
    fn arrow_keys_follow_the_layout() {
        check(&[0], "ArrowRight", Some(&[1, 0]));
        check(&[0], "ArrowLeft", None);
        check(&[0], "ArrowDown", None);
        check(&[1, 0], "ArrowDown", Some(&[1, 1]));
        check(&[1, 1], "ArrowUp", Some(&[1, 0]));
        check(&[1, 1], "ArrowRight", Some(&[2]));
        check(&[2], "ArrowLeft", Some(&[1, 0]));
    }

    #[test]
    fn escape_leaves_a_group_and_enter_enters_it() {
        check(&[1, 1], "Escape", Some(&[1]));
        check(&[1], "Enter", Some(&[1, 0]));
        check(&[1], "ArrowRight", Some(&[1, 0]));
        check(&[], "ArrowDown", Some(&[0]));
        check(&[0], "Enter", None);
        check(&[0], "End", Some(&[2]));
    }

    #[test]
    fn a_stale_path_selects_nothing() {
        check(&[7, 7], "ArrowDown", None);
    }
}
