//! The nodes of a store: their regions and zones, and their tokens on the ring.

use std::cmp::Reverse;

use super::faults::Part;
use super::notation::StoreError;

/// Maximum number of regions.
pub const REGIONS_MAX: u8 = 3;
/// Maximum number of zones in a region.
pub const ZONES_MAX: u8 = 3;
pub(super) const TOKENS_MAX: usize = 4;
/// The number of ids that each region has for its nodes.
const IDS_PER_REGION: u8 = 6;
/// I, O and Q look like digits, and N, R and W name the quorums.
pub(super) const LETTERS: &str = "ABCDEFGHJKLMPSTUVX";

/// Returns the letter of the node with this id, or `?` if there can be no such node.
pub fn node_name(id: u8) -> &'static str {
    LETTERS.get(usize::from(id)..=usize::from(id)).unwrap_or("?")
}

/// Returns the most nodes that a region of evenly spaced tokens may have.
pub fn nodes_max(n_regions: u8, n_zones: u8) -> u8 {
    capacity(n_regions, n_zones).min(10)
}

/// Returns the most nodes that a region may have. A plain ring has room for a textbook's ten, and for those that join.
pub(super) fn capacity(n_regions: u8, n_zones: u8) -> u8 {
    if (n_regions, n_zones) == (1, 1) { 12 } else { IDS_PER_REGION }
}

/// Returns the set of these node ids.
pub fn set_of(ids: impl IntoIterator<Item = u8>) -> u32 {
    ids.into_iter().fold(0, |set, id| set | 1 << id)
}

/// The positions of a ring: consecutive integers, of which the last is followed by the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Positions {
    pub(super) first: i32,
    pub(super) count: u32,
}

impl Default for Positions {
    /// Returns the degrees of a circle.
    fn default() -> Positions {
        Positions { first: 0, count: 360 }
    }
}

impl Positions {
    pub fn first(self) -> i32 {
        self.first
    }

    pub fn last(self) -> i32 {
        self.first + self.count as i32 - 1
    }

    pub fn count(self) -> u32 {
        self.count
    }

    /// Returns the number of clockwise steps from one position to another.
    pub fn distance(self, from: i32, to: i32) -> u32 {
        (to - from).rem_euclid(self.count as i32) as u32
    }

    /// Returns the position `steps` further clockwise.
    pub fn advance(self, from: i32, steps: u32) -> i32 {
        self.first + ((self.distance(self.first, from) + steps) % self.count) as i32
    }

    pub(super) fn check(self, position: i32) -> Result<i32, StoreError> {
        if (self.first..=self.last()).contains(&position) {
            Ok(position)
        } else {
            Err(StoreError::OffRing(position, self))
        }
    }
}

/// A storage node. Regions and zones are counted from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Node {
    /// Its index in the letters of [`node_name`].
    pub id: u8,
    pub region: u8,
    pub zone: u8,
    pub tokens: Vec<i32>,
    /// The name that replaces its letter.
    pub(super) own_name: Option<String>,
}

impl Node {
    /// Returns the parts that it needs in order to run: itself, its zone and its region.
    pub fn parts(&self) -> [Part; 3] {
        [Part::Node(self.id), Part::Zone(self.region, self.zone), Part::Region(self.region)]
    }

    /// Returns the description from which this node could join.
    pub(crate) fn to_new(&self) -> NewNode {
        NewNode { region: self.region, zone: self.zone, tokens: self.tokens.clone(), name: self.own_name.clone() }
    }
}

/// A node that is to be added, and has no id yet.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct NewNode {
    pub region: u8,
    pub zone: u8,
    pub tokens: Vec<i32>,
    /// Without one, it is named as the other nodes are.
    pub(super) name: Option<String>,
}

/// The nodes of a store. Every region has at least one, and all tokens are distinct.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Topology {
    pub(super) positions: Positions,
    pub(super) n_regions: u8,
    pub(super) n_zones: u8,
    /// Sorted by id.
    pub(super) nodes: Vec<Node>,
    pub(super) joiner: Option<Node>,
}

impl Topology {
    /// Spaces each region's nodes evenly. Neighbours on the ring share a zone. The sizes are clamped to their limits.
    pub fn even(n_regions: u8, n_zones: u8, n_per_region: u8) -> Topology {
        let n_regions = n_regions.clamp(1, REGIONS_MAX);
        let n_zones = n_zones.clamp(1, ZONES_MAX);
        let n = n_per_region.clamp(1, nodes_max(n_regions, n_zones));
        let n_zones = n_zones.min(n);
        let node = |region: u8, nth: u8| Node {
            id: region * IDS_PER_REGION + nth,
            region,
            zone: nth * n_zones / n,
            tokens: vec![120 * (3 * i32::from(nth) + 2) / i32::from(n) + 8 * i32::from(region)],
            own_name: None,
        };
        let nodes = (0..n_regions).flat_map(|region| (0..n).map(move |nth| node(region, nth))).collect();
        Topology { positions: Positions::default(), n_regions, n_zones, nodes, joiner: None }
    }

    pub fn positions(&self) -> Positions {
        self.positions
    }

    pub fn n_regions(&self) -> u8 {
        self.n_regions
    }

    /// Returns the number of zones in each region, some of which may be empty.
    pub fn n_zones(&self) -> u8 {
        self.n_zones
    }

    /// Returns the nodes in the order of their ids, without one that is still joining.
    pub fn nodes(&self) -> &[Node] {
        &self.nodes
    }

    /// Returns the node that is still joining.
    pub fn joiner(&self) -> Option<&Node> {
        self.joiner.as_ref()
    }

    /// Returns all nodes, ending with one that is still joining.
    pub fn all_nodes(&self) -> impl Iterator<Item = &Node> + Clone {
        self.nodes.iter().chain(&self.joiner)
    }

    pub fn node(&self, id: u8) -> Option<&Node> {
        self.all_nodes().find(|node| node.id == id)
    }

    /// Returns the set of a region's nodes, including one that is still joining.
    pub fn in_region(&self, region: u8) -> u32 {
        set_of(self.all_nodes().filter(|node| node.region == region).map(|node| node.id))
    }

    /// Returns the number of nodes in the smallest region.
    pub fn smallest_region(&self) -> u8 {
        (0..self.n_regions).map(|region| self.size_of(region)).min().unwrap_or(1)
    }

    pub(super) fn size_of(&self, region: u8) -> u8 {
        self.nodes.iter().filter(|node| node.region == region).count() as u8
    }

    /// Returns whether any node belongs to a part.
    pub fn has(&self, part: Part) -> bool {
        self.all_nodes().any(|node| node.parts().contains(&part))
    }

    /// Returns the topology with a node that is still joining. It takes its region's next id.
    ///
    /// # Errors
    /// Fails if another node is joining, or if there is no room for this one or its tokens, or if its name is taken.
    pub fn with_joiner(&self, new: &NewNode) -> Result<Topology, StoreError> {
        if self.joiner.is_some() {
            return Err(StoreError::AlreadyJoining);
        }
        let &NewNode { region, zone, ref tokens, .. } = new;
        let size = self.size_of(region);
        let max = capacity(self.n_regions, self.n_zones);
        match () {
            () if region >= self.n_regions => return Err(StoreError::NoSuchPart(Part::Region(region))),
            () if zone >= self.n_zones => return Err(StoreError::NoSuchPart(Part::Zone(region, zone))),
            () if size >= max => return Err(StoreError::TooManyNodes(max)),
            () if !(1..=TOKENS_MAX).contains(&tokens.len()) => return Err(StoreError::TokenCount),
            () => {}
        }
        for (nth, token) in tokens.iter().enumerate() {
            if self.has_token(self.positions.check(*token)?) || tokens[..nth].contains(token) {
                return Err(StoreError::TokenTaken(*token));
            }
        }
        // A node that has left frees its id.
        let mut id = region * IDS_PER_REGION;
        while self.node(id).is_some() {
            id += 1;
        }
        let joiner = Node { id, region, zone, tokens: tokens.clone(), own_name: self.name_for(id, new)? };
        Ok(Topology { joiner: Some(joiner), ..self.clone() })
    }

    fn has_token(&self, token: i32) -> bool {
        self.all_nodes().any(|node| node.tokens.contains(&token))
    }

    /// Returns the topology as it was before the node began to join.
    pub fn without_joiner(&self) -> Topology {
        Topology { joiner: None, ..self.clone() }
    }

    /// Returns the topology once the node has joined.
    pub fn joined(&self) -> Topology {
        let mut joined = self.without_joiner();
        if let Some(joiner) = self.joiner.clone() {
            joined.nodes.insert(joined.nodes.partition_point(|node| node.id < joiner.id), joiner);
        }
        joined
    }

    /// Proposes a node for a region's emptiest zone, in the middle of its widest range. Of equally wide ranges, it takes
    /// the first after the position `near`. Returns `None` if no node can join there now.
    pub fn newcomer(&self, region: u8, near: i32) -> Option<NewNode> {
        let positions = self.positions;
        let middle = self.middle_of_widest_range(region, near)?;
        let token = (0..positions.count).map(|by| positions.advance(middle, by)).find(|it| !self.has_token(*it))?;
        let zone =
            (0..self.n_zones).min_by_key(|zone| self.nodes_in(region).filter(|node| node.zone == *zone).count())?;

        let has_room = self.joiner.is_none() && self.size_of(region) < nodes_max(self.n_regions, self.n_zones);
        has_room.then(|| NewNode { region, zone, tokens: vec![token], name: None })
    }

    fn middle_of_widest_range(&self, region: u8, near: i32) -> Option<i32> {
        let positions = self.positions;
        let tokens = || self.nodes_in(region).flat_map(|node| node.tokens.iter().copied());
        let ranges = tokens().map(|token| {
            let widths = tokens().filter(|next| *next != token).map(|next| positions.distance(token, next));
            let width = widths.min().unwrap_or(positions.count);
            (positions.advance(token, width / 2), width)
        });

        let (middle, _) = ranges.min_by_key(|&(middle, width)| (Reverse(width), positions.distance(near, middle)))?;
        Some(middle)
    }

    fn nodes_in(&self, region: u8) -> impl Iterator<Item = &Node> {
        self.nodes.iter().filter(move |node| node.region == region)
    }
}
