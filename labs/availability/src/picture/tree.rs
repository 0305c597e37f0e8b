//! The diagram as it is drawn: small groups of replicas are unfolded, and each block knows whether it is up. Pure.

use faultline_model::reliability::block_diagram::bridge::{MEMBER_STEPS, PATH_SETS};
use faultline_model::reliability::block_diagram::{Block, BlockKind, BlockPath, Instance, Name};
use faultline_model::statistics::probability::Probability;

use crate::run::causes::{Cause, causes};
use crate::run::crashes::is_up;
use crate::run::stages::stage_blocks;
use crate::run::working::k_of_n;
use crate::settings::AvailabilityConfig;
use crate::strings;

/// The most replicas of a component that are drawn one by one.
const UNFOLDED_MAX: usize = 5;
/// A longer chain is folded to its first link, a count and its last link.
const CHAIN_MAX: usize = 3;

/// How replicas that are all needed are drawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AllNeeded {
    /// As a group, whose count can be changed.
    Group,
    /// As the series that they amount to.
    Chain,
}

/// Identifies a component's box.
#[derive(Debug, Clone, PartialEq)]
pub struct PartRef {
    pub path: BlockPath,
    pub name: Name,
    /// The number of the replica, if the box stands for only one of them.
    pub replica: Option<usize>,
}

impl PartRef {
    /// Returns the id of the instance that the box stands for. A stack's box has the component's name.
    pub fn id(&self) -> String {
        self.replica.map_or_else(|| self.name.to_string(), |number| format!("{}#{number}", self.name))
    }
}

/// A component's box.
#[derive(Debug, Clone, PartialEq)]
pub struct Part {
    pub at: PartRef,
    pub label: String,
    /// Its rating, or its state unless it is running.
    pub value: String,
    /// How many of the instances that it stands for are down, and whether that is all of them.
    pub n_down: usize,
    pub is_down: bool,
    pub is_shared: bool,
}

/// What is written above a redundant group.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Header {
    Count { k: usize, n: usize },
    Standby { n: usize },
    Bridge,
}

#[derive(Debug)]
pub enum Shape {
    Part(Part),
    Series(Vec<Node>),
    /// The links that a chain leaves out.
    Fold(usize),
    Branches(Header, Vec<Node>),
    /// One drawing for all replicas.
    Stack(Header, Box<Node>),
    Bridge(Vec<Node>),
}

#[derive(Debug)]
pub struct Node {
    pub path: BlockPath,
    pub shape: Shape,
    /// Whether a request that reaches it gets through.
    pub carries: bool,
    /// The availability of its common cause, which is drawn in series after it.
    pub cause: Option<Probability>,
}

/// Returns a node for each stage.
pub fn stage_nodes(config: &AvailabilityConfig, all_needed: AllNeeded) -> Vec<Node> {
    let diagram = &config.diagram;
    let tree = Tree {
        config,
        all_needed,
        causes: causes(config),
        instances: diagram.instances(),
        drawn: diagram.root().drawn_components(),
    };
    stage_blocks(diagram).into_iter().map(|(path, block)| tree.node(block, path, Within::Diagram)).collect()
}

#[derive(Clone, Copy, PartialEq)]
enum Within {
    Diagram,
    Stack,
}

struct Tree<'a> {
    config: &'a AvailabilityConfig,
    all_needed: AllNeeded,
    causes: Vec<Cause>,
    instances: Vec<Instance>,
    drawn: Vec<Name>,
}

impl Tree<'_> {
    fn node(&self, block: &Block, path: BlockPath, within: Within) -> Node {
        let (k, n) = k_of_n(block);
        let members = || (0..).zip(block.children()).map(|(nth, it)| self.node(it, path.child(nth), within)).collect();

        let shape = match (block, block.as_bridge()) {
            (_, Some(names)) => Shape::Bridge(self.bridge(&names, &path)),
            (Block::Component(name), _) => {
                Shape::Part(self.part(PartRef { path: path.clone(), name: name.clone(), replica: None }))
            }
            (Block::Series(_), _) => Shape::Series(members()),
            (Block::Replicas { of, .. }, _) => self.replicas(block, of, &path, within),
            _ => Shape::Branches(Header::Count { k, n }, members()),
        };

        let carries = within == Within::Stack || is_up(block, "", &self.config.crashed);
        let cause = self.causes.iter().find(|cause| cause.group == *block).map(|cause| cause.availability);
        Node { path, shape, carries, cause }
    }

    fn replicas(&self, group: &Block, of: &Block, path: &BlockPath, within: Within) -> Shape {
        let (k, n) = k_of_n(group);
        let is_standby = self.config.diagram.as_standby(group).is_some();
        let header = if is_standby { Header::Standby { n } } else { Header::Count { k, n } };
        let stack = || Shape::Stack(header, Box::new(self.node(of, path.child(0), Within::Stack)));
        if within == Within::Stack || of.kind() != BlockKind::Component {
            return stack();
        }

        let name = of.drawn_components().swap_remove(0);
        let replica =
            |number| leaf(self.part(PartRef { path: path.child(0), name: name.clone(), replica: Some(number) }));
        match self.all_needed {
            AllNeeded::Chain if k == n && n > CHAIN_MAX => {
                let fold = Node { path: path.clone(), shape: Shape::Fold(n - 2), carries: true, cause: None };
                Shape::Series(vec![replica(1), fold, replica(n)])
            }
            AllNeeded::Chain if k == n => Shape::Series((1..=n).map(replica).collect()),
            _ if n > UNFOLDED_MAX => stack(),
            _ if is_standby => Shape::Branches(header, with_cold_spares((1..=n).map(replica).collect())),
            _ => Shape::Branches(header, (1..=n).map(replica).collect()),
        }
    }

    /// Returns a bridge's five members. One carries requests if it lies on a path that is up.
    fn bridge(&self, names: &[Name; 5], path: &BlockPath) -> Vec<Node> {
        let member = |(name, steps): (&Name, [u8; 2])| {
            let path = BlockPath([&path.0[..], &steps].concat());
            leaf(self.part(PartRef { path, name: name.clone(), replica: None }))
        };
        let mut members: Vec<Node> = names.iter().zip(MEMBER_STEPS).map(member).collect();

        let open: Vec<_> = PATH_SETS.into_iter().filter(|set| set.iter().all(|nth| members[*nth].carries)).collect();
        for (nth, member) in members.iter_mut().enumerate() {
            member.carries = open.iter().any(|set| set.contains(&nth));
        }
        members
    }

    fn part(&self, at: PartRef) -> Part {
        let id = at.id();
        let stands_for = |it: &&Instance| if at.replica.is_some() { it.id == id } else { it.name == at.name };
        let instances: Vec<&Instance> = self.instances.iter().filter(stands_for).collect();
        let n_down = instances.iter().filter(|instance| self.config.crashed.contains(&instance.id)).count();

        let value = match (n_down, instances.len()) {
            (0, _) => strings::box_value(self.config, &at.name),
            (_, 1) => "down".to_owned(),
            _ => format!("{n_down} down"),
        };
        Part {
            label: strings::instance_label(&id),
            value,
            n_down,
            is_down: n_down == instances.len(),
            is_shared: self.drawn.iter().filter(|name| **name == at.name).count() > 1,
            at,
        }
    }
}

fn leaf(part: Part) -> Node {
    Node { path: part.at.path.clone(), carries: !part.is_down, shape: Shape::Part(part), cause: None }
}

/// Switches off every unit after the first that runs.
fn with_cold_spares(mut units: Vec<Node>) -> Vec<Node> {
    for spare in units.iter_mut().filter(|unit| unit.carries).skip(1) {
        spare.carries = false;
        if let Shape::Part(part) = &mut spare.shape {
            "cold spare".clone_into(&mut part.value);
        }
    }
    units
}
