//! The text forms of a store's parts, and their errors.
//!
//! ```text
//! 64    2^6    -8..23       a ring's positions: their number, or the first and the last
//! 10,40/90@2;20,50          tokens: `;` separates regions, `,` nodes and `/` a node's tokens, and `@` gives its zone
//! n1: 5 8; n2: 11 15        named nodes, as textbooks list them; `|` then separates regions
//! 8 14 21    N8, N14        nodes with one token each; `N8` is also its name
//! eu:35@2    n5: 35         a joining node
//! cart:125    24            a key, and one that is named after its position
//! C    eu2    asia          a node, a zone and a region
//! crash C    cut eu         changes; also restart, heal, follow and join
//! ```

use std::fmt;
use std::num::IntErrorKind;
use std::str::FromStr;

use super::faults::Part;
use super::naming::{CHORD_PREFIX, parse_node_name, token_name};
use super::scenario::{Change, Key};
use super::topology::{LETTERS, NewNode, Positions, REGIONS_MAX, TOKENS_MAX, Topology, ZONES_MAX, node_name};
use crate::units::ids::ShortStr;

const REGION_IDS: [&str; REGIONS_MAX as usize] = ["eu", "us", "asia"];
const POSITIONS_MIN: i32 = 8;
const POSITIONS_MAX: i32 = 65_536;
/// The largest magnitude of a position, which must fit a key's name.
const POSITION_MAX: u32 = 1_000_000;
const POSITION_RANGE: &str =
    "a position from -1000000 to 1000000, on a ring of at most 65536 (scale real tokens down, keeping their order)";

/// Error returned for an invalid description of a store.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum StoreError {
    /// A description of what was expected, and the input.
    Expected(&'static str, String),
    /// A position that is not among these.
    OffRing(i32, Positions),
    TokenTaken(i32),
    /// A node has no token, or too many.
    TokenCount,
    /// A region has more nodes than this.
    TooManyNodes(u8),
    TooManyRegions,
    /// A node's label is not the letter that its place gives it. No longer returned: any label is a name.
    WrongLetter(String, u8),
    NoSuchPart(Part),
    NoSuchKey(ShortStr),
    /// Only the regions with clients can be cut off, and only if there are others.
    CannotCut(u8),
    AlreadyJoining,
    /// A node cannot leave, because its region needs this many nodes for its replicas.
    TooFewNodes(u8),
}

pub(super) fn expected(what: &'static str, text: &str) -> StoreError {
    StoreError::Expected(what, text.trim().chars().take(40).collect())
}

/// Returns a region's name in the notation, or `?` if there can be no such region.
pub fn region_id(region: u8) -> &'static str {
    REGION_IDS.get(usize::from(region)).unwrap_or(&"?")
}

/// Parses a region's name.
///
/// # Errors
/// Fails for any other text.
pub fn parse_region(text: &str) -> Result<u8, StoreError> {
    let found = REGION_IDS.iter().position(|id| id.eq_ignore_ascii_case(text.trim()));
    found.map(|region| region as u8).ok_or_else(|| expected("a region: `eu`, `us` or `asia`", text))
}

/// Parses a node's letter, and returns its id.
///
/// # Errors
/// Fails for any other text.
pub fn parse_node(text: &str) -> Result<u8, StoreError> {
    let found = (0..LETTERS.len() as u8).find(|id| node_name(*id).eq_ignore_ascii_case(text.trim()));
    found.ok_or_else(|| expected("a node’s letter, such as `C`", text))
}

/// Parses an integer, whose sign may be a typographic minus. It may be written as in Chord: `N8` or `K10`.
fn parse_position(text: &str) -> Result<i32, StoreError> {
    let ascii: String = text.trim().chars().map(|c| if matches!(c, '−' | '–') { '-' } else { c }).collect();
    match ascii.strip_prefix(['N', 'K']).unwrap_or(&ascii).parse::<i32>() {
        Ok(position) if position.unsigned_abs() <= POSITION_MAX => Ok(position),
        Err(error) if !matches!(error.kind(), IntErrorKind::PosOverflow | IntErrorKind::NegOverflow) => {
            Err(expected("a whole number, such as `40` or `-2`", text))
        }
        _ => Err(expected(POSITION_RANGE, text)),
    }
}

/// Parses `10/40@2` into tokens and a zone, which is counted from 0.
fn parse_tokens(text: &str) -> Result<(Vec<i32>, Option<u8>), StoreError> {
    let (tokens, zone) = text.split_once('@').map_or((text, None), |(tokens, zone)| (tokens, Some(zone)));
    let parse_zone = |zone: &str| {
        let number = zone.trim().parse().ok().filter(|number| (1..=ZONES_MAX).contains(number));
        number.map(|number: u8| number - 1).ok_or_else(|| expected("a zone from 1 to 3 after `@`", zone))
    };
    let tokens = tokens.split(|c: char| matches!(c, '/' | ',') || c.is_whitespace()).filter(|it| !it.is_empty());
    Ok((tokens.map(parse_position).collect::<Result<_, _>>()?, zone.map(parse_zone).transpose()?))
}

/// A node's label, if it has one, and its tokens.
type NodeText<'a> = (Option<String>, &'a str);

/// Splits `A: 5 8; B: 11, 15` into its nodes.
fn split_labelled(text: &str) -> Result<Vec<NodeText<'_>>, StoreError> {
    if !text.contains(':') {
        return Err(expected("a name and a colon before each node’s tokens, such as `n1: 5`", text));
    }
    let is_separator = |c: char| matches!(c, ';' | ',') || c.is_whitespace();

    // Between two colons are one node's tokens and the next node's label.
    let mut pieces = text.split(':').peekable();
    let mut label = pieces.next().unwrap_or_default();
    let mut nodes = Vec::new();
    while let Some(piece) = pieces.next() {
        let name = parse_node_name(label)?;
        let is_last = pieces.peek().is_none();
        let split = if is_last { None } else { piece.trim_end().rsplit_once(is_separator) };
        let (tokens, next_label) = split.unwrap_or((piece, ""));
        label = next_label;
        nodes.push((Some(name), tokens.trim_end_matches(is_separator)));
    }
    Ok(nodes)
}

/// Splits a topology's text into its regions, and those into their nodes.
fn split_regions(text: &str) -> Result<Vec<Vec<NodeText<'_>>>, StoreError> {
    if text.contains(':') {
        return text.split('|').map(split_labelled).collect();
    }
    let is_plain_list = text.trim().contains(' ') && !text.contains([',', ';', '/', '@']);
    if is_plain_list {
        return Ok(vec![text.split_whitespace().map(|node| (None, node)).collect()]);
    }
    let regions = text.trim().trim_end_matches([';', ',']).split(';');
    Ok(regions.map(|region| region.split(',').map(|node| (None, node)).collect()).collect())
}

/// A node whose zone is not yet settled.
struct ParsedNode {
    node: NewNode,
    /// The zone that the text names, if any.
    zone: Option<u8>,
    /// The node's index in its region.
    nth: usize,
}

fn parse_nodes(regions: &[Vec<NodeText<'_>>]) -> Result<Vec<ParsedNode>, StoreError> {
    let mut nodes = Vec::new();
    for (region, texts) in (0..).zip(regions) {
        for (nth, (label, text)) in texts.iter().enumerate() {
            let (tokens, zone) = parse_tokens(text)?;
            let mut name = label.clone();
            if name.is_none() && text.trim().starts_with(CHORD_PREFIX) {
                name = token_name(CHORD_PREFIX, &tokens);
            }
            nodes.push(ParsedNode { node: NewNode { region, zone: 0, tokens, name }, zone, nth });
        }
    }
    Ok(nodes)
}

impl Topology {
    /// Parses the nodes' tokens. Without `n_zones`, there are as many zones as the text names. The nodes that name none
    /// are spread over the zones in order.
    ///
    /// # Errors
    /// Fails if the text is malformed, or describes no valid topology.
    pub fn parse(text: &str, positions: Positions, n_zones: Option<u8>) -> Result<Topology, StoreError> {
        let regions = split_regions(text)?;
        if regions.len() > REGIONS_MAX.into() {
            return Err(StoreError::TooManyRegions);
        }
        let nodes = parse_nodes(&regions)?;

        let n_named = nodes.iter().filter_map(|parsed| parsed.zone).max().map_or(1, |last| last + 1);
        let n_zones = n_zones.unwrap_or(n_named).clamp(1, ZONES_MAX);
        let n_regions = regions.len() as u8;
        let mut topology = Topology { positions, n_regions, n_zones, nodes: Vec::new(), joiner: None };
        for ParsedNode { node, zone, nth } in nodes {
            let region_size = regions[usize::from(node.region)].len();
            let zone = zone.unwrap_or((nth * usize::from(n_zones) / region_size) as u8);
            topology = topology.with_joiner(&NewNode { zone, ..node })?.joined();
        }
        Ok(topology)
    }

    /// Formats the tokens of the nodes that have joined, with their names unless those are their letters or positions.
    pub fn format_tokens(&self) -> String {
        let is_chord = self.has_token_names(CHORD_PREFIX);
        let is_labelled = !(is_chord || self.has_position_names() || self.without_joiner().is_lettered());
        let between_regions = if is_labelled { "|" } else { ";" };

        let mut text = String::new();
        for (nth, node) in self.nodes.iter().enumerate() {
            if nth > 0 {
                text += if self.nodes[nth - 1].region == node.region { "," } else { between_regions };
            }
            if is_labelled {
                text += node.name();
                text += ":";
            } else if is_chord {
                text += CHORD_PREFIX;
            }
            text += &format_tokens(&node.tokens, (self.n_zones > 1).then_some(node.zone));
        }
        text
    }
}

fn format_tokens(tokens: &[i32], zone: Option<u8>) -> String {
    let tokens: Vec<String> = tokens.iter().map(i32::to_string).collect();
    tokens.join("/") + &zone.map(|zone| format!("@{}", zone + 1)).unwrap_or_default()
}

impl FromStr for Positions {
    type Err = StoreError;

    fn from_str(text: &str) -> Result<Positions, StoreError> {
        let parse = || {
            let (first, count) = match text.split_once("..").or_else(|| text.split_once(['-', '–'])) {
                Some((first, last)) => {
                    let first = parse_position(first).ok()?;
                    (first, parse_position(last).ok()? - first + 1)
                }
                None => match text.trim().strip_prefix("2^") {
                    Some(bits) => (0, 2_i32.checked_pow(bits.trim().parse().ok()?)?),
                    None => (0, parse_position(text).ok()?),
                },
            };
            (POSITIONS_MIN..=POSITIONS_MAX).contains(&count).then_some(Positions { first, count: count as u32 })
        };
        parse().ok_or_else(|| expected("8 to 65536 positions, such as `64` or `-8..23`", text))
    }
}

impl fmt::Display for Positions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.first == 0 { write!(f, "{}", self.count) } else { write!(f, "{}..{}", self.first, self.last()) }
    }
}

impl FromStr for NewNode {
    type Err = StoreError;

    /// Parses `eu:35@2`, or with a name `n5:eu:35@2`. The defaults are the first region and its first zone.
    fn from_str(text: &str) -> Result<NewNode, StoreError> {
        let (name, text) = match text.split_once(':').filter(|(label, _)| parse_region(label).is_err()) {
            Some((label, rest)) => (Some(parse_node_name(label)?), rest),
            None => (None, text),
        };
        let (region, tokens) = text.split_once(':').unwrap_or((REGION_IDS[0], text));
        let region = parse_region(region)?;
        let (tokens, zone) = parse_tokens(tokens)?;
        Ok(NewNode { region, zone: zone.unwrap_or(0), tokens, name })
    }
}

impl fmt::Display for NewNode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(name) = &self.name {
            write!(f, "{name}:")?;
        }
        write!(f, "{}:{}", region_id(self.region), format_tokens(&self.tokens, Some(self.zone).filter(|it| *it > 0)))
    }
}

impl Key {
    /// Parses `cart:125`, or a bare position that is its own name.
    ///
    /// # Errors
    /// Fails if the name is invalid, or the position is not on the ring.
    pub fn parse(text: &str, positions: Positions) -> Result<Key, StoreError> {
        let (name, position) =
            text.split_once([':', '=']).map_or((None, text), |(name, position)| (Some(name), position));
        let position = parse_position(position).map_err(|error| match error {
            StoreError::Expected(POSITION_RANGE, _) => error,
            _ => expected("a key such as `cart:125` or `24`", text),
        })?;
        let name = name.map_or_else(|| position.to_string(), |name| name.trim().to_owned());
        Ok(Key { name: parse_name(&name)?, position: positions.check(position)? })
    }
}

fn parse_name(text: &str) -> Result<ShortStr, StoreError> {
    text.parse().map_err(|_| expected("a name of 1 to 8 small letters, digits or hyphens", text))
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.name.as_str() == self.position.to_string() {
            write!(f, "{}", self.name)
        } else {
            write!(f, "{}:{}", self.name, self.position)
        }
    }
}

impl FromStr for Part {
    type Err = StoreError;

    fn from_str(text: &str) -> Result<Part, StoreError> {
        let text = text.trim();
        let zone = |zone: u8| {
            let region = parse_region(text.strip_suffix(char::from(b'1' + zone))?).ok()?;
            Some(Part::Zone(region, zone))
        };
        let named = parse_node(text).map(Part::Node).or_else(|_| parse_region(text).map(Part::Region)).ok();
        let part = named.or_else(|| (0..ZONES_MAX).find_map(zone));
        part.ok_or_else(|| expected("a node, a zone or a region, such as `C`, `eu2` or `asia`", text))
    }
}

impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Part::Node(id) => f.write_str(node_name(id)),
            Part::Zone(region, zone) => write!(f, "{}{}", region_id(region), zone + 1),
            Part::Region(region) => f.write_str(region_id(region)),
        }
    }
}

impl FromStr for Change {
    type Err = StoreError;

    fn from_str(text: &str) -> Result<Change, StoreError> {
        Ok(match text.trim().split_once(' ').unwrap_or_default() {
            ("crash", part) => Change::Crash(part.parse()?),
            ("restart", part) => Change::Restart(part.parse()?),
            ("cut", region) => Change::Cut(parse_region(region)?),
            ("heal", region) => Change::Heal(parse_region(region)?),
            ("follow", key) => Change::Follow(parse_name(key.trim())?),
            ("join", node) => Change::Join(node.parse()?),
            _ => return Err(expected("crash, restart, cut, heal, follow or join, as in `crash C`", text)),
        })
    }
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Change::Crash(part) => write!(f, "crash {part}"),
            Change::Restart(part) => write!(f, "restart {part}"),
            Change::Cut(region) => write!(f, "cut {}", region_id(*region)),
            Change::Heal(region) => write!(f, "heal {}", region_id(*region)),
            Change::Follow(key) => write!(f, "follow {key}"),
            Change::Join(node) => write!(f, "join {node}"),
        }
    }
}

impl fmt::Display for StoreError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            StoreError::Expected(what, text) => write!(f, "expected {what}, not `{text}`"),
            StoreError::OffRing(position, all) => {
                write!(f, "{position} is not on the ring; use a position from {} to {}", all.first, all.last())
            }
            StoreError::TokenTaken(token) => write!(f, "token {token} appears twice; give each its own position"),
            StoreError::TokenCount => write!(f, "give each node 1 to {TOKENS_MAX} tokens, with commas between nodes"),
            StoreError::TooManyNodes(max) => write!(f, "use at most {max} nodes in a region, counting one that joins"),
            StoreError::TooManyRegions => {
                write!(f, "use at most {REGIONS_MAX} regions; semicolons separate regions, and commas separate nodes")
            }
            StoreError::WrongLetter(label, id) => {
                write!(f, "nodes are lettered in order, so write `{}` instead of `{label}`", node_name(*id))
            }
            StoreError::NoSuchPart(part) => write!(f, "this cluster has no `{part}`; name one that it has"),
            StoreError::NoSuchKey(key) => write!(f, "there is no key `{key}`; add it to the keys"),
            StoreError::CannotCut(region) => {
                write!(f, "`{}` cannot be cut off; use `eu` or `us`, with at least two regions", region_id(*region))
            }
            StoreError::TooFewNodes(n) => {
                write!(f, "the nodes that stay are too few for a replication factor of {n}; lower it, or add a node")
            }
            StoreError::AlreadyJoining => f.write_str("one node joins at a time; wait until the other has joined"),
        }
    }
}

impl std::error::Error for StoreError {}
