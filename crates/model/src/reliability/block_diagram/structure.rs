//! Expands a block diagram into its structure function: one instance per replica, and the tree as a postfix program.
//!
//! Replicas are numbered from 1, outermost first: `app#2`, or `app#2.1` for nested replicas. An instance keeps its id
//! when the diagram changes elsewhere, and so keeps its RNG stream in a simulation.

use super::{Block, COMPONENTS_MAX, DEPTH_MAX, Diagram, DiagramError, Name, OCCURRENCES_MAX};

/// A component instance: a plain component or one of its replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Instance {
    /// The component's name.
    pub name: Name,
    /// The name with the replica's number: `app#2`; the bare name outside replicas.
    ///
    /// It seeds the instance's RNG stream, so fingerprints in released URLs depend on its format.
    pub id: String,
}

/// An instruction of the stack machine that evaluates a structure in postorder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Op {
    /// Push the state of an instance.
    Instance(usize),
    /// Pop `n` states and push whether at least `k` of them are up.
    AtLeast {
        /// Number of members that must be up.
        k: u16,
        /// Number of members.
        n: u16,
    },
}

/// A diagram's instances, its structure function and its common-cause groups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Structure {
    /// Instances in order of first occurrence.
    pub instances: Vec<Instance>,
    /// The structure function in postorder; it leaves one state on the stack.
    pub ops: Vec<Op>,
    /// The common-cause groups: sorted sets of two or more instances that a single event fails together.
    ///
    /// A group is either the replicas of one component, or the components that are direct members of one parallel or
    /// k-of-n group. An instance belongs only to the first such group in pre-order. Units in cold standby belong to none.
    pub groups: Vec<Vec<usize>>,
}

impl Structure {
    /// Evaluates whether the system is up, given the state of each instance.
    ///
    /// # Panics
    /// Panics if `is_up` has fewer entries than there are instances.
    pub fn is_up(&self, is_up: &[bool]) -> bool {
        let mut stack: Vec<bool> = Vec::new();
        for op in &self.ops {
            let state = match *op {
                Op::Instance(i) => is_up[i],
                Op::AtLeast { k, n } => {
                    let members = stack.split_off(stack.len() - usize::from(n));
                    members.iter().filter(|up| **up).count() >= usize::from(k)
                }
            };
            stack.push(state);
        }
        stack.pop().unwrap_or(true)
    }
}

/// Returns the component names in order of first occurrence.
pub(super) fn names(root: &Block) -> Vec<Name> {
    names_in(root).into_iter().cloned().collect()
}

/// One occurrence of a component in the tree.
struct Mention<'a> {
    name: &'a Name,
    /// Pre-order index of the first occurrence of the same name.
    first: usize,
    scope: ReplicaScope,
}

/// The replica groups that enclose an occurrence.
#[derive(Clone, Copy)]
struct ReplicaScope {
    /// The innermost group, numbered from 1 in pre-order; 0 if there is none.
    innermost: usize,
    /// Product of the groups' replica counts.
    copies: u64,
}

/// Returns all component occurrences in pre-order.
fn mentions(root: &Block) -> Vec<Mention<'_>> {
    fn walk<'a>(block: &'a Block, scope: ReplicaScope, n_replicas: &mut usize, mentions: &mut Vec<Mention<'a>>) {
        let inside = match block {
            Block::Component(name) => {
                let first = mentions.iter().position(|other| other.name == name).unwrap_or(mentions.len());
                return mentions.push(Mention { name, first, scope });
            }
            Block::Replicas { n, .. } => {
                *n_replicas += 1;
                ReplicaScope { innermost: *n_replicas, copies: scope.copies.saturating_mul((*n).into()) }
            }
            _ => scope,
        };
        for child in block.children() {
            walk(child, inside, n_replicas, mentions);
        }
    }
    let mut mentions = Vec::new();
    walk(root, ReplicaScope { innermost: 0, copies: 1 }, &mut 0, &mut mentions);
    mentions
}

/// Finds the first occurrence in pre-order whose name also appears in a different replica scope.
pub(super) fn shared_mention(root: &Block) -> Option<(usize, Name)> {
    first_shared(&mentions(root))
}

fn first_shared(mentions: &[Mention<'_>]) -> Option<(usize, Name)> {
    let is_shared = |mention: &Mention<'_>| mention.scope.innermost != mentions[mention.first].scope.innermost;
    let i = mentions.iter().position(is_shared)?;
    Some((i, mentions[i].name.clone()))
}

/// Checks that a normalised tree is within the limits and shares no replicated name.
pub(super) fn check(root: &Block) -> Result<(), DiagramError> {
    let mentions = mentions(root);
    if let Some((_, name)) = first_shared(&mentions) {
        return Err(DiagramError::SharedWithReplicas(name));
    }
    let mut n_components = 0u64;
    let mut n_mentions = 0u64;
    for (i, mention) in mentions.iter().enumerate() {
        n_mentions = n_mentions.saturating_add(mention.scope.copies);
        if mention.first == i {
            n_components = n_components.saturating_add(mention.scope.copies);
        }
    }
    if n_components > COMPONENTS_MAX {
        return Err(DiagramError::TooManyComponents(n_components));
    }
    if n_mentions > OCCURRENCES_MAX {
        return Err(DiagramError::TooManyOccurrences(n_mentions));
    }
    check_depth(root, DEPTH_MAX)
}

/// Checks that a tree is shallow enough to recurse over, before it is normalised.
pub(super) fn check_raw_depth(root: &Block) -> Result<(), DiagramError> {
    check_depth(root, 8 * DEPTH_MAX)
}

fn check_depth(block: &Block, depth_max: usize) -> Result<(), DiagramError> {
    if block.children().is_empty() {
        return Ok(());
    }
    let depth_max = depth_max.checked_sub(1).ok_or(DiagramError::TooDeep)?;
    block.children().iter().try_for_each(|child| check_depth(child, depth_max))
}

/// Expands a diagram into its structure.
pub(super) fn expand(diagram: &Diagram) -> Structure {
    let mut expander = Expander::default();
    expander.block(diagram.root(), &mut Vec::new());
    let groups = groups(diagram, &expander.instances);
    Structure { instances: expander.instances, ops: expander.ops, groups }
}

#[derive(Default)]
struct Expander {
    instances: Vec<Instance>,
    ops: Vec<Op>,
}

impl Expander {
    fn block(&mut self, block: &Block, copy: &mut Vec<u8>) {
        let all = |members: &[Block]| members.len() as u16;
        match block {
            Block::Component(name) => {
                let i = self.instance(name, copy);
                self.ops.push(Op::Instance(i));
            }
            Block::Series(members) => self.members(members, all(members), copy),
            Block::Parallel(members) => self.members(members, 1, copy),
            Block::KOfN { k, members } => self.members(members, (*k).into(), copy),
            Block::Replicas { k, n, of } => {
                for i in 1..=*n {
                    copy.push(i);
                    self.block(of, copy);
                    copy.pop();
                }
                self.ops.push(Op::AtLeast { k: (*k).into(), n: (*n).into() });
            }
        }
    }

    fn members(&mut self, members: &[Block], k: u16, copy: &mut Vec<u8>) {
        for member in members {
            self.block(member, copy);
        }
        self.ops.push(Op::AtLeast { k, n: members.len() as u16 });
    }

    fn instance(&mut self, name: &Name, copy: &[u8]) -> usize {
        let mut id = name.to_string();
        for (i, number) in copy.iter().enumerate() {
            id.push(if i == 0 { '#' } else { '.' });
            id += &number.to_string();
        }
        if let Some(known) = self.instances.iter().position(|instance| instance.id == id) {
            return known;
        }
        self.instances.push(Instance { name: name.clone(), id });
        self.instances.len() - 1
    }
}

/// Computes the common-cause groups; see [`Structure::groups`].
fn groups(diagram: &Diagram, instances: &[Instance]) -> Vec<Vec<usize>> {
    let mut groups = Vec::new();
    let mut grouped: Vec<&Name> = Vec::new();
    for at in diagram.blocks() {
        let candidates: Vec<Vec<&Name>> = match at.block {
            Block::Replicas { of, .. } => names_in(of).into_iter().map(|name| vec![name]).collect(),
            Block::Parallel(members) | Block::KOfN { members, .. } => {
                vec![members.iter().filter_map(as_component).collect()]
            }
            _ => continue,
        };
        for mut names in candidates {
            names.retain(|name| !grouped.contains(name) && !diagram.specs().is_standby(name));
            let is_member = |&i: &usize| names.contains(&&instances[i].name);
            let group: Vec<usize> = (0..instances.len()).filter(is_member).collect();
            if group.len() > 1 {
                grouped.extend(names);
                groups.push(group);
            }
        }
    }
    groups
}

fn as_component(block: &Block) -> Option<&Name> {
    match block {
        Block::Component(name) => Some(name),
        _ => None,
    }
}

/// Returns the distinct names in a block, in pre-order.
fn names_in(block: &Block) -> Vec<&Name> {
    let mut names = Vec::new();
    let mut stack = vec![block];
    while let Some(block) = stack.pop() {
        match block {
            Block::Component(name) if !names.contains(&name) => names.push(name),
            _ => stack.extend(block.children().iter().rev()),
        }
    }
    names
}
