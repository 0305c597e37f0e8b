//! The names that an exercise gives its nodes, and the text forms that use them. A node without one has its letter.

use super::faults::Part;
use super::notation::{StoreError, expected, parse_node};
use super::scenario::{Change, Scenario};
use super::topology::{LETTERS, NewNode, Node, Topology, node_name};

const NAME_CHARS_MAX: usize = 8;
/// The most characters of a position that also names its node.
const POSITION_CHARS_MAX: usize = 3;
/// What stands before a node's position in the Chord paper: `N8`.
pub(super) const CHORD_PREFIX: &str = "N";

/// Returns the name that a node's only token gives it, unless that is too long.
pub(super) fn token_name(prefix: &str, tokens: &[i32]) -> Option<String> {
    let [token] = tokens else { return None };
    let chars_max = if prefix.is_empty() { POSITION_CHARS_MAX } else { NAME_CHARS_MAX };
    Some(format!("{prefix}{token}")).filter(|name| name.len() <= chars_max)
}

/// Parses a node's own name.
pub(super) fn parse_node_name(text: &str) -> Result<String, StoreError> {
    let name = text.trim();
    let is_word = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    if !is_word || !(1..=NAME_CHARS_MAX).contains(&name.len()) {
        return Err(expected("a node’s name of 1 to 8 letters and digits, such as `n1`", name));
    }
    let is_region = name.eq_ignore_ascii_case("europe") || name.eq_ignore_ascii_case("america");
    if is_region || matches!(name.parse(), Ok(Part::Zone(..) | Part::Region(_))) {
        return Err(expected("a node’s name that is no zone or region (the regions are `eu`, `us` and `asia`)", name));
    }
    Ok(name.to_owned())
}

impl Node {
    /// Returns its own name, or else its letter.
    pub fn name(&self) -> &str {
        self.own_name.as_deref().unwrap_or(node_name(self.id))
    }
}

impl Topology {
    /// Returns the name of the node with this id, or the id's letter if there is no such node.
    pub fn name(&self, id: u8) -> &str {
        self.node(id).map_or(node_name(id), Node::name)
    }

    /// Returns whether every node has its letter.
    pub fn is_lettered(&self) -> bool {
        self.all_nodes().all(|node| node.own_name.is_none())
    }

    /// Returns whether each node that has joined is named after its token, as in `20`.
    pub fn has_position_names(&self) -> bool {
        self.has_token_names("")
    }

    pub(super) fn has_token_names(&self, prefix: &str) -> bool {
        self.nodes.iter().all(|node| node.own_name.is_some() && node.own_name == token_name(prefix, &node.tokens))
    }

    /// Names the nodes after their tokens, if each has one token of at most three characters.
    pub fn with_position_names(mut self) -> Topology {
        if self.all_nodes().all(|node| token_name("", &node.tokens).is_some()) {
            for node in self.nodes.iter_mut().chain(&mut self.joiner) {
                node.own_name = token_name("", &node.tokens);
            }
        }
        self
    }

    /// Gives every node its letter.
    pub fn with_letters(mut self) -> Topology {
        for node in self.nodes.iter_mut().chain(&mut self.joiner) {
            node.own_name = None;
        }
        self
    }

    fn named(&self, name: &str) -> Option<u8> {
        self.all_nodes().find(|node| node.name().eq_ignore_ascii_case(name.trim())).map(|node| node.id)
    }

    /// Returns the own name of a new node. Unless it brings one, it is named as the others are.
    pub(super) fn name_for(&self, id: u8, new: &NewNode) -> Result<Option<String>, StoreError> {
        let prefix = ["", CHORD_PREFIX].into_iter().find(|it| !self.nodes.is_empty() && self.has_token_names(it));
        let name = new.name.clone().or_else(|| token_name(prefix?, &new.tokens)).unwrap_or_else(|| {
            let mut letters = (id..LETTERS.len() as u8).chain(0..id).map(node_name);
            letters.find(|letter| self.named(letter).is_none()).unwrap_or_default().to_owned()
        });
        if self.named(&name).is_some() {
            return Err(expected("a name that no other node has", &name));
        }
        Ok(Some(name).filter(|name| !name.eq_ignore_ascii_case(node_name(id))))
    }

    /// Formats the node that is joining, with its name unless it would get that anyway.
    pub fn format_joiner(&self) -> String {
        let Some(joiner) = &self.joiner else { return String::new() };
        let mut new = NewNode { name: None, ..joiner.to_new() };
        if self.without_joiner().name_for(joiner.id, &new).as_ref() != Ok(&joiner.own_name) {
            new.name = Some(joiner.name().to_owned());
        }
        new.to_string()
    }

    /// Parses a node's name, or else a letter, and returns the id.
    ///
    /// # Errors
    /// Fails for any other text.
    pub fn parse_node(&self, text: &str) -> Result<u8, StoreError> {
        let id = self.named(text).or(parse_node(text).ok());
        id.ok_or_else(|| expected("the name of one of the nodes", text))
    }

    /// Parses a node's name, or else any part.
    ///
    /// # Errors
    /// Fails for any other text.
    pub fn parse_part(&self, text: &str) -> Result<Part, StoreError> {
        self.named(text).map_or_else(|| text.parse(), |id| Ok(Part::Node(id)))
    }

    /// Formats a part, and a node by its name.
    pub fn format_part(&self, part: Part) -> String {
        match part {
            Part::Node(id) => self.name(id).to_owned(),
            other => other.to_string(),
        }
    }

    /// Parses a change that may name a node.
    ///
    /// # Errors
    /// Fails if the text is malformed.
    pub fn parse_change(&self, text: &str) -> Result<Change, StoreError> {
        match text.trim().split_once(' ') {
            Some(("crash", part)) => self.parse_part(part).map(Change::Crash),
            Some(("restart", part)) => self.parse_part(part).map(Change::Restart),
            _ => text.parse(),
        }
    }

    /// Formats a change, and a node by its name.
    pub fn format_change(&self, change: &Change) -> String {
        match change {
            Change::Crash(part) => format!("crash {}", self.format_part(*part)),
            Change::Restart(part) => format!("restart {}", self.format_part(*part)),
            other => other.to_string(),
        }
    }
}

impl Scenario {
    /// Returns the topology once all nodes have joined, which knows every name in the run.
    pub fn final_topology(&self) -> Topology {
        let mut topology = self.topology.joined();
        for (_, change) in &self.events {
            if let Change::Join(node) = change
                && let Ok(grown) = topology.with_joiner(node)
            {
                topology = grown.joined();
            }
        }
        topology
    }
}
