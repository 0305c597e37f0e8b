//! Edit operations on block diagrams. Each returns a new diagram in normal form and the block to select.
//!
//! Edits are pure, so undo only has to keep the old diagram, and the UI can test whether an edit applies before
//! offering it.
//!
//! A bridge always has five components, so an edit that would insert, remove or move one acts on the whole bridge.

use std::fmt;

use super::name::NAME_CHARS_MAX;
use super::standby::STANDBY_UNITS_MAX;
use super::{Block, BlockPath, Diagram, DiagramError, Name, REPLICAS_MAX, Spec, SpecError, Specs, structure};

/// An edit operation on a diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    /// Change a component's spec.
    SetSpec {
        /// The component.
        name: Name,
        /// The new spec.
        spec: Spec,
    },
    /// Rename every occurrence of a component.
    Rename {
        /// The current name.
        from: Name,
        /// A name that no other component has.
        to: Name,
    },
    /// Replace any block with a component.
    Replace {
        /// The block to replace.
        path: BlockPath,
        /// The replacement.
        with: ComponentRef,
    },
    /// Insert a component in series after a block.
    InsertAfter {
        /// The block to insert after.
        path: BlockPath,
        /// The component to insert.
        part: ComponentRef,
    },
    /// Insert a component in series before a block.
    InsertBefore {
        /// The block to insert before.
        path: BlockPath,
        /// The component to insert.
        part: ComponentRef,
    },
    /// Add a component in parallel with a block; a parallel or k-of-n group gains a member.
    AddBeside {
        /// The block to add an alternative to.
        path: BlockPath,
        /// The component to add.
        part: ComponentRef,
    },
    /// Replicate a block, or change its replica counts; `n` = 1 removes the replication.
    Replicate {
        /// The block, which may already be a replica group.
        path: BlockPath,
        /// Number of replicas that must be up, from 1 to `n`.
        k: u8,
        /// Number of replicas, at most [`REPLICAS_MAX`].
        n: u8,
    },
    /// Set how many members of a parallel or k-of-n group must be up; 1 makes it parallel.
    SetK {
        /// The group, which may also be a replica group.
        path: BlockPath,
        /// From 1 to the number of members.
        k: u8,
    },
    /// Replace a group with its content: a replica group with the replicated block, other groups with their members in
    /// series.
    Unwrap {
        /// The group to unwrap.
        path: BlockPath,
    },
    /// Remove a block.
    Remove {
        /// The block to remove.
        path: BlockPath,
    },
    /// Swap a block with its neighbour in the same group.
    Move {
        /// The block to move.
        path: BlockPath,
        /// The direction to move in.
        toward: Toward,
    },
}

/// The component that an edit inserts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ComponentRef {
    /// A new component.
    New(Name, Spec),
    /// Another occurrence of an existing component.
    Existing(Name),
}

/// A direction among the members of a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Toward {
    /// Towards the first.
    Start,
    /// Towards the last.
    End,
}

/// Result of a successful edit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edited {
    /// The new diagram.
    pub diagram: Diagram,
    /// The block to select: the new or changed one, or the neighbour of what was removed.
    pub selection: BlockPath,
}

/// Reason why an edit cannot be applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EditError {
    /// There is no block at the path.
    NoBlock,
    /// No component has this name.
    NoComponent(Name),
    /// Another component already has this name.
    NameTaken(Name),
    /// The spec is out of range.
    Spec(SpecError),
    /// The only component cannot be removed.
    LastComponent,
    /// Only a group can be unwrapped, and not the outermost series.
    NothingToUnwrap,
    /// Only a group has a count.
    NoCount,
    /// The block is already first, or has no siblings.
    AlreadyFirst,
    /// The block is already last, or has no siblings.
    AlreadyLast,
    /// The result would not be a valid diagram.
    Diagram(DiagramError),
}

/// Returns an unused name: the stem, or the stem with its trailing number replaced by the first free one from 2.
pub(super) fn fresh_name(diagram: &Diagram, stem: &Name) -> Name {
    unused_name(diagram.specs(), stem)
}

fn unused_name(specs: &Specs, stem: &Name) -> Name {
    if !specs.contains_key(stem) {
        return stem.clone();
    }
    let bare = stem.as_str().trim_end_matches(|c: char| c.is_ascii_digit());
    let numbered = (2..).map(|i| {
        let number = format!("{i}");
        let prefix: String = bare.chars().take(NAME_CHARS_MAX - number.len()).collect();
        prefix + &number
    });
    // A name starts with a letter, so the bare stem is never empty and some number is free: diagrams are finite.
    let fresh = numbered.filter_map(|text| text.parse().ok()).find(|name| !specs.contains_key(name));
    fresh.unwrap_or_else(|| stem.clone())
}

/// A tree node that carries the selection through normalisation.
struct Node {
    is_selected: bool,
    shape: Shape,
}

enum Shape {
    Component(Name),
    /// A series, parallel or k-of-n group.
    Group(GroupKind, Vec<Node>),
    Replicas(u8, u8, Box<Node>),
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum GroupKind {
    Series,
    Parallel,
    KOfN(u8),
}

pub(super) fn apply(diagram: &Diagram, edit: &Edit) -> Result<Edited, EditError> {
    let mut edit = edit.clone();
    match &mut edit {
        Edit::SetSpec { .. } | Edit::Rename { .. } => {}
        Edit::Replace { path, .. }
        | Edit::InsertAfter { path, .. }
        | Edit::InsertBefore { path, .. }
        | Edit::AddBeside { path, .. }
        | Edit::Replicate { path, .. }
        | Edit::SetK { path, .. }
        | Edit::Unwrap { path }
        | Edit::Remove { path }
        | Edit::Move { path, .. } => *path = diagram.enclosing_bridge(path).unwrap_or_else(|| path.clone()),
    }
    apply_boxed(diagram, &edit).map_err(|error| *error)
}

pub(super) fn add_spare(diagram: &Diagram, path: &BlockPath) -> EditResult<Edited> {
    let is_replicas = |path: &BlockPath| matches!(diagram.block(path), Some(Block::Replicas { .. }));
    let replicas = path.parent().map(|(parent, _)| parent).filter(|parent| is_replicas(parent) && !is_replicas(path));
    let path = replicas.or_else(|| diagram.enclosing_bridge(path)).unwrap_or_else(|| path.clone());

    let mut root = Node::from_block(diagram.root().clone());
    let mut specs = diagram.specs().clone();
    match diagram.block(&path).ok_or(EditError::NoBlock)? {
        Block::Replicas { k, n, .. } => replicate(root.at(&path)?, *k, n.saturating_add(1))?,
        block if matches!(block, Block::Series(_)) || block.as_bridge().is_some() => replicate(root.at(&path)?, 1, 2)?,
        block => {
            let copy = copy_of(diagram, block.children().last().unwrap_or(block), &mut specs);
            add_beside(&mut root, &path, copy)?;
        }
    }
    finish(root, specs)
}

/// Returns a selected copy of a block, and adds its new components to `specs`.
fn copy_of(diagram: &Diagram, block: &Block, specs: &mut Specs) -> Node {
    let everywhere = diagram.root().drawn_components();
    let inside = block.drawn_components();
    let count = |names: &[Name], name: &Name| names.iter().filter(|other| *other == name).count();

    let mut own = structure::names(block);
    own.retain(|name| count(&inside, name) == count(&everywhere, name));
    // A copy of nothing but shared components would be no spare.
    if own.is_empty() {
        own = structure::names(block);
    }

    let mut copy = Node { is_selected: true, ..Node::from_block(block.clone()) };
    for (name, rating) in own.iter().filter_map(|name| Some((name, diagram.rating(name)?))) {
        let has_number = name.as_str().ends_with(|c: char| c.is_ascii_digit());
        let second = format!("{name}_2").parse().ok().filter(|_| !has_number);
        let fresh = unused_name(specs, second.as_ref().unwrap_or(name));

        specs.rate(fresh.clone(), rating.clone());
        specs.set_standby(&fresh, diagram.standby_units(name).is_some());
        copy.rename(name, &fresh);
    }
    copy
}

/// Adds a cold spare to the component or standby group at `path`, if it can take one.
pub(super) fn add_cold_spare(diagram: &Diagram, path: &BlockPath) -> Option<Edited> {
    let block = diagram.block(path)?;
    if diagram.enclosing_bridge(path).is_some() {
        return None;
    }

    let (name, n_units) = match block {
        Block::Component(name) if diagram.standby_units(name).is_some() => {
            let (group_path, _) = path.parent()?;
            return add_cold_spare(diagram, &group_path);
        }
        Block::Component(name) => (name, 1),
        _ => diagram.as_standby(block).filter(|(_, n)| *n < STANDBY_UNITS_MAX)?,
    };

    let mut root = Node::from_block(diagram.root().clone());
    let mut specs = diagram.specs().clone();
    let n_needed = 1;
    replicate(root.at(path).ok()?, n_needed, n_units + 1).ok()?;
    specs.set_standby(name, true);
    finish(root, specs).ok()
}

pub(super) fn make_bridge(diagram: &Diagram, path: &BlockPath) -> Option<Edited> {
    let Block::Component(name) = diagram.block(path)? else { return None };
    if diagram.enclosing_bridge(path).is_some() || diagram.standby_units(name).is_some() {
        return None;
    }
    let mut root = Node::from_block(diagram.root().clone());
    let mut specs = diagram.specs().clone();
    let rating = diagram.rating(name)?;
    let members = std::array::from_fn(|i| {
        let member = if i == 0 { name.clone() } else { unused_name(&specs, name) };
        specs.rate(member.clone(), rating.clone());
        member
    });
    *root.at(path).ok()? = Node { is_selected: true, ..Node::from_block(Block::bridge(&members)) };
    finish(root, specs).ok()
}

/// Result of an edit step. The error is boxed because it is propagated through every step.
pub(super) type EditResult<T> = Result<T, Box<EditError>>;

/// Applies an edit to a copy of the diagram, and checks the result.
fn apply_boxed(diagram: &Diagram, edit: &Edit) -> EditResult<Edited> {
    let mut root = Node::from_block(diagram.root().clone());
    let mut specs = diagram.specs().clone();
    match edit {
        Edit::SetSpec { name, spec } => set_spec(&mut root, &mut specs, name, spec)?,
        Edit::Rename { from, to } => rename(&mut root, &mut specs, from, to)?,
        Edit::Replace { path, with } => *root.at(path)? = new_leaf(&mut specs, with)?,
        Edit::InsertAfter { path, part: component } => {
            let component = new_leaf(&mut specs, component)?;
            root.at(path)?.join(GroupKind::Series, component, Toward::End);
        }
        Edit::InsertBefore { path, part: component } => {
            let component = new_leaf(&mut specs, component)?;
            root.at(path)?.join(GroupKind::Series, component, Toward::Start);
        }
        Edit::AddBeside { path, part: component } => {
            let component = new_leaf(&mut specs, component)?;
            let is_bridge = diagram.block(path).and_then(Block::as_bridge).is_some();
            if is_bridge {
                root.at(path)?.join(GroupKind::Parallel, component, Toward::End);
            } else {
                add_beside(&mut root, path, component)?;
            }
        }
        Edit::Replicate { path, k, n } => replicate(root.at(path)?, *k, *n)?,
        Edit::SetK { path, k } => set_k(root.at(path)?, *k)?,
        Edit::Unwrap { path } => unwrap(&mut root, path)?,
        Edit::Remove { path } => remove(&mut root, path)?,
        Edit::Move { path, toward } => move_block(&mut root, path, *toward)?,
    }
    finish(root, specs)
}

fn set_spec(root: &mut Node, specs: &mut Specs, name: &Name, spec: &Spec) -> EditResult<()> {
    spec.check().map_err(EditError::Spec)?;
    if !specs.contains_key(name) {
        return Err(EditError::NoComponent(name.clone()).into());
    }

    specs.insert(name.clone(), spec.clone());
    root.select_first(name);
    Ok(())
}

fn finish(root: Node, specs: Specs) -> EditResult<Edited> {
    let root = root.normalise().map_err(EditError::Diagram)?;
    let selection = root.selected_path().unwrap_or_default();
    let diagram = Diagram::from_specs(root.into_block(), specs).map_err(EditError::Diagram)?;
    Ok(Edited { diagram, selection })
}

fn rename(root: &mut Node, specs: &mut Specs, from: &Name, to: &Name) -> EditResult<()> {
    if from != to && specs.contains_key(to) {
        return Err(EditError::NameTaken(to.clone()).into());
    }
    if !specs.rename(from, to) {
        return Err(EditError::NoComponent(from.clone()).into());
    }
    root.rename(from, to);
    root.select_first(to);
    Ok(())
}

/// Returns the component as a selected leaf, adding a new component's spec to the table.
fn new_leaf(specs: &mut Specs, component: &ComponentRef) -> EditResult<Node> {
    let name = match component {
        ComponentRef::New(name, _) if specs.contains_key(name) => return Err(EditError::NameTaken(name.clone()).into()),
        ComponentRef::New(name, spec) => {
            spec.check().map_err(EditError::Spec)?;
            specs.insert(name.clone(), spec.clone());
            name
        }
        ComponentRef::Existing(name) if !specs.contains_key(name) => {
            return Err(EditError::NoComponent(name.clone()).into());
        }
        ComponentRef::Existing(name) => name,
    };
    Ok(Node { is_selected: true, shape: Shape::Component(name.clone()) })
}

fn add_beside(root: &mut Node, path: &BlockPath, component: Node) -> EditResult<()> {
    // Adding beside a k-of-n group, or beside one of its members, adds a member to that group.
    let is_k_of_n = matches!(root.at(path)?.shape, Shape::Group(GroupKind::KOfN(_), _));
    if !is_k_of_n
        && let Some((parent, i)) = path.parent()
        && let Shape::Group(GroupKind::KOfN(_), members) = &mut root.at(&parent)?.shape
    {
        members.insert(i + 1, component);
        return Ok(());
    }

    let node = root.at(path)?;
    match &mut node.shape {
        Shape::Group(GroupKind::Parallel | GroupKind::KOfN(_), members) => members.push(component),
        _ => node.join(GroupKind::Parallel, component, Toward::End),
    }
    Ok(())
}

fn replicate(node: &mut Node, k: u8, n: u8) -> EditResult<()> {
    if n > REPLICAS_MAX {
        return Err(EditError::Diagram(DiagramError::TooManyReplicas(n.into())).into());
    }
    if k < 1 || k > n {
        return Err(EditError::Diagram(DiagramError::BadK(k.into(), n.into())).into());
    }
    match &mut node.shape {
        Shape::Replicas(old_k, old_n, _) => (*old_k, *old_n) = (k, n),
        _ => node.shape = Shape::Replicas(k, n, Box::new(node.take())),
    }
    node.is_selected = true;
    Ok(())
}

fn set_k(node: &mut Node, k: u8) -> EditResult<()> {
    let n = match &node.shape {
        Shape::Group(_, members) => members.len() as u64,
        Shape::Replicas(_, n, _) => u64::from(*n),
        Shape::Component(_) => return Err(EditError::NoCount.into()),
    };
    if k < 1 || u64::from(k) > n {
        return Err(EditError::Diagram(DiagramError::BadK(k.into(), n)).into());
    }
    match &mut node.shape {
        Shape::Group(GroupKind::Series, _) => return Err(EditError::NoCount.into()),
        Shape::Group(kind, _) => *kind = GroupKind::KOfN(k),
        Shape::Replicas(old_k, _, _) => *old_k = k,
        Shape::Component(_) => {}
    }
    node.is_selected = true;
    Ok(())
}

fn unwrap(root: &mut Node, path: &BlockPath) -> EditResult<()> {
    let node = root.at(path)?;
    match node.take().shape {
        Shape::Component(_) => Err(EditError::NothingToUnwrap.into()),
        Shape::Group(GroupKind::Series, members) => unwrap_series(root, path, members),
        Shape::Group(_, members) => {
            *node = Node { is_selected: true, shape: Shape::Group(GroupKind::Series, members) };
            Ok(())
        }
        Shape::Replicas(_, _, inner) => {
            *node = Node { is_selected: true, shape: inner.shape };
            Ok(())
        }
    }
}

/// Splices a series' members into its parent group, if there is one.
fn unwrap_series(root: &mut Node, path: &BlockPath, mut members: Vec<Node>) -> EditResult<()> {
    let (parent, i) = path.parent().ok_or(EditError::NothingToUnwrap)?;
    let Shape::Group(_, siblings) = &mut root.at(&parent)?.shape else { return Err(EditError::NothingToUnwrap.into()) };
    if let Some(first) = members.first_mut() {
        first.is_selected = true;
    }
    siblings.splice(i..=i, members);
    Ok(())
}

fn remove(root: &mut Node, path: &BlockPath) -> EditResult<()> {
    root.at(path)?;
    let (parent_path, i) = path.parent().ok_or(EditError::LastComponent)?;
    let parent = root.at(&parent_path)?;
    match &mut parent.shape {
        Shape::Group(kind, members) => {
            members.remove(i);
            if let GroupKind::KOfN(k) = kind {
                *k = (*k).min(u8::try_from(members.len()).unwrap_or(u8::MAX));
            }
            let neighbour = i.min(members.len().saturating_sub(1));
            if let Some(neighbour) = members.get_mut(neighbour) {
                neighbour.is_selected = true;
            }
            Ok(())
        }
        // Removing the replicated block removes the whole replica group.
        _ => remove(root, &parent_path),
    }
}

fn move_block(root: &mut Node, path: &BlockPath, toward: Toward) -> EditResult<()> {
    root.at(path)?.is_selected = true;
    let edge = match toward {
        Toward::Start => EditError::AlreadyFirst,
        Toward::End => EditError::AlreadyLast,
    };
    let Some((parent, i)) = path.parent() else { return Err(edge.into()) };
    let Shape::Group(_, members) = &mut root.at(&parent)?.shape else { return Err(edge.into()) };
    let other = match toward {
        Toward::Start => i.checked_sub(1),
        Toward::End => Some(i + 1).filter(|&other| other < members.len()),
    };
    members.swap(i, other.ok_or(edge)?);
    Ok(())
}

/// Converts a block to normal form.
pub(super) fn normal_form(block: Block) -> Result<Block, DiagramError> {
    Node::from_block(block).normalise().map(Node::into_block)
}

impl Node {
    fn from_block(block: Block) -> Node {
        let nodes = |members: Vec<Block>| members.into_iter().map(Node::from_block).collect();
        let shape = match block {
            Block::Component(name) => Shape::Component(name),
            Block::Series(members) => Shape::Group(GroupKind::Series, nodes(members)),
            Block::Parallel(members) => Shape::Group(GroupKind::Parallel, nodes(members)),
            Block::KOfN { k, members } => Shape::Group(GroupKind::KOfN(k), nodes(members)),
            Block::Replicas { k, n, of } => Shape::Replicas(k, n, Box::new(Node::from_block(*of))),
        };
        Node { is_selected: false, shape }
    }

    fn into_block(self) -> Block {
        let blocks = |members: Vec<Node>| members.into_iter().map(Node::into_block).collect();
        match self.shape {
            Shape::Component(name) => Block::Component(name),
            Shape::Group(GroupKind::Series, members) => Block::Series(blocks(members)),
            Shape::Group(GroupKind::Parallel, members) => Block::Parallel(blocks(members)),
            Shape::Group(GroupKind::KOfN(k), members) => Block::KOfN { k, members: blocks(members) },
            Shape::Replicas(k, n, of) => Block::Replicas { k, n, of: Box::new(of.into_block()) },
        }
    }

    fn at(&mut self, path: &BlockPath) -> EditResult<&mut Node> {
        let mut node = self;
        for &step in &path.0 {
            node = node.children_mut().get_mut(usize::from(step)).ok_or(EditError::NoBlock)?;
        }
        Ok(node)
    }

    /// Takes the node, leaving an empty group for the caller to fill.
    fn take(&mut self) -> Node {
        std::mem::replace(self, Node { is_selected: false, shape: Shape::Group(GroupKind::Series, Vec::new()) })
    }

    /// Wraps this node and another in a new group; `toward` gives the other's position.
    fn join(&mut self, kind: GroupKind, component: Node, toward: Toward) {
        let node = self.take();
        let members = match toward {
            Toward::Start => vec![component, node],
            Toward::End => vec![node, component],
        };
        self.shape = Shape::Group(kind, members);
    }

    fn children_mut(&mut self) -> &mut [Node] {
        match &mut self.shape {
            Shape::Component(_) => &mut [],
            Shape::Group(_, members) => members,
            Shape::Replicas(_, _, inner) => std::slice::from_mut(inner),
        }
    }

    fn rename(&mut self, from: &Name, to: &Name) {
        match &mut self.shape {
            Shape::Component(name) if name == from => *name = to.clone(),
            _ => self.children_mut().iter_mut().for_each(|child| child.rename(from, to)),
        }
    }

    /// Selects the first occurrence of a component.
    fn select_first(&mut self, wanted: &Name) -> bool {
        match &self.shape {
            Shape::Component(name) => {
                self.is_selected = name == wanted;
                self.is_selected
            }
            _ => self.children_mut().iter_mut().any(|child| child.select_first(wanted)),
        }
    }

    /// Returns the path of the first selected node in pre-order.
    fn selected_path(&self) -> Option<BlockPath> {
        if self.is_selected {
            return Some(BlockPath::default());
        }
        let children: &[Node] = match &self.shape {
            Shape::Component(_) => &[],
            Shape::Group(_, members) => members,
            Shape::Replicas(_, _, inner) => std::slice::from_ref(inner),
        };
        children.iter().enumerate().find_map(|(i, child)| {
            let mut steps = vec![u8::try_from(i).ok()?];
            steps.extend(child.selected_path()?.0);
            Some(BlockPath(steps))
        })
    }

    /// Converts the node to normal form. The selection stays on whatever remains of the selected node.
    fn normalise(self) -> Result<Node, DiagramError> {
        let is_selected = self.is_selected;
        let node = match self.shape {
            Shape::Component(_) => self,
            Shape::Group(kind, members) => normalise_group(kind, members)?,
            Shape::Replicas(k, n, inner) => normalise_replicas(k, n, *inner)?,
        };
        Ok(Node { is_selected: is_selected || node.is_selected, ..node })
    }
}

fn normalise_replicas(k: u8, n: u8, of: Node) -> Result<Node, DiagramError> {
    if k < 1 || k > n {
        return Err(DiagramError::BadK(k.into(), n.into()));
    }
    if n > REPLICAS_MAX {
        return Err(DiagramError::TooManyReplicas(n.into()));
    }
    let of = of.normalise()?;
    match n {
        1 => Ok(of),
        _ => Ok(Node { is_selected: false, shape: Shape::Replicas(k, n, Box::new(of)) }),
    }
}

fn normalise_group(kind: GroupKind, members: Vec<Node>) -> Result<Node, DiagramError> {
    let n = members.len() as u64;
    let kind = match kind {
        GroupKind::KOfN(k) if k < 1 || u64::from(k) > n => return Err(DiagramError::BadK(k.into(), n)),
        GroupKind::KOfN(1) => GroupKind::Parallel,
        kind => kind,
    };
    let mut flat: Vec<Node> = Vec::new();
    for member in members {
        let member = member.normalise()?;
        match member.shape {
            Shape::Group(inner, grandchildren) if inner == kind && !matches!(kind, GroupKind::KOfN(_)) => {
                let first = flat.len();
                flat.extend(grandchildren);
                // If a selected group is flattened, its first member takes the selection.
                if let Some(first) = flat.get_mut(first) {
                    first.is_selected |= member.is_selected;
                }
            }
            shape => flat.push(Node { is_selected: member.is_selected, shape }),
        }
    }
    if flat.len() > 1 {
        return Ok(Node { is_selected: false, shape: Shape::Group(kind, flat) });
    }
    flat.pop().ok_or(DiagramError::Empty)
}

impl fmt::Display for EditError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            EditError::NoBlock => write!(f, "there is no such part any more: select another"),
            EditError::NoComponent(name) => write!(f, "there is no component `{name}`: add it as a new one"),
            EditError::NameTaken(name) => write!(
                f,
                "`{name}` is another component: choose a free name, or put `{name}` itself here if you mean the same one"
            ),
            EditError::Spec(error) => error.fmt(f),
            EditError::LastComponent => {
                write!(f, "a diagram has at least one component: change this one, or add another before you remove it")
            }
            EditError::NothingToUnwrap => write!(f, "there is no group here to dissolve: select a group"),
            EditError::NoCount => {
                write!(
                    f,
                    "only replicas and parallel parts have a count: replicate this, or add a part beside it, first"
                )
            }
            EditError::AlreadyFirst => write!(f, "already first: there is nothing before it in its group"),
            EditError::AlreadyLast => write!(f, "already last: there is nothing after it in its group"),
            EditError::Diagram(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for EditError {}
