//! The rule of consistent hashing: the ring, on which only what changes stands out.

use faultline_model::partitioning::placement::ring::node_label;
use faultline_platform::format::pluralise_large;
use faultline_viz::hash_ring::{HashRing, Token, Walk};
use faultline_viz::shapes::{SMALL, Tone, disc, lines, text};
use yew::prelude::*;

use super::rule::RingRule;
use super::view_model::ViewModel;
use super::{CHIP, PictureFrame, Spot, strings};
use crate::settings::SchemeKind;
use crate::strings::picture::short_name;

/// With more tokens, only those that change and the selected key's successor are named.
const NAMED_MAX: usize = 24;
/// With more tokens that change, not even those are named.
const CHANGED_MAX: usize = 10;

/// The most tokens on a sparse ring, which also has no more tokens than servers.
const SPARSE_MAX: usize = 13;

pub fn view(vm: &ViewModel, rule: &RingRule, frame: &PictureFrame, has_handles: bool) -> Html {
    let is_sparse = rule.n_tokens <= vm.servers.len().min(SPARSE_MAX);
    let DrawnTokens { named, changed_ticks, ticks } = tokens(vm, rule, is_sparse, has_handles && !vm.is_hidden());
    let photos = vm.photos.iter().map(|photo| u64::from(photo.hash));
    let has_large_tokens = is_sparse && (vm.has_photos() || !frame.is_upright);
    let ring = HashRing {
        geometry: frame.ring(rule.n_positions),
        tokens: named,
        token_diameter: if has_large_tokens { 28 } else { 23 } - if frame.is_upright { 3 } else { 0 },
        is_numbered: is_sparse && vm.has_photos(),
        ticks,
        changed_ticks,
        keys: if vm.has_photos() { photos.collect() } else { vec![vm.lookup.hash] },
        moved: rule.moved.clone(),
        walk: Walk { from: vm.lookup.hash, to: rule.successor.0, label: hub_lines(vm) },
    };

    // The wide picture has the tally in Ana's bubble.
    let tally = if frame.is_upright { strings::short_tally(vm) } else { None };
    let tally = tally.map(|[figure, words]| {
        html! { <>{ text("start pen", [8, 20], 16, figure) }{ text("start pen", [8, 35], SMALL, words) }</> }
    });
    let generated = (!vm.has_photos()).then(|| {
        let count = lines("start soft", [8, frame.panel[1] - 18], SMALL, &n_tokens(vm.kind, rule));
        html! { <>{ disc(spot(vm.lookup.hash, rule, frame).at, 7, Tone::Lit) }{ count }</> }
    });
    html! { <>{ ring.view() }<g>{ for tally }</g><g>{ for generated }</g></> }
}

/// Returns the two lines in the centre of the ring.
fn hub_lines(vm: &ViewModel) -> [String; 2] {
    let hash = vm.lookup.hash;
    [short_name(vm), if vm.has_photos() { format!("hash {hash}") } else { format!("hash {:04x}…", hash >> 48) }]
}

/// Says how many tokens the ring has, and how many of them are drawn if that is fewer.
fn n_tokens(kind: SchemeKind, rule: &RingRule) -> String {
    let all = pluralise_large(rule.n_tokens as u64, if kind == SchemeKind::PerNode { "shard" } else { "position" });
    if rule.tokens.len() < rule.n_tokens { format!("{} drawn of\n{all}", rule.tokens.len()) } else { all }
}

/// Returns the place of a key's label outside the ring.
pub fn spot(hash: u64, rule: &RingRule, frame: &PictureFrame) -> Spot {
    let ring = frame.ring(rule.n_positions);
    Spot { at: ring.point(hash, frame.key_radius), size: CHIP }
}

/// The tokens that are named, and the positions of the others.
struct DrawnTokens {
    named: Vec<Token>,
    /// Those of the servers that join or leave.
    changed_ticks: Vec<u64>,
    ticks: Vec<u64>,
}

/// Divides the tokens into those that are drawn with their server's name, and those that are only ticks.
fn tokens(vm: &ViewModel, rule: &RingRule, is_sparse: bool, has_handles: bool) -> DrawnTokens {
    let is_changed = |(_, id): &(u64, u16)| presence(vm, *id) != [true; 2];
    let has_few_changes = rule.tokens.iter().filter(|token| is_changed(token)).count() <= CHANGED_MAX;
    let names_all = rule.n_tokens <= NAMED_MAX;
    let is_named = |token: &(u64, u16)| names_all || *token == rule.successor || (has_few_changes && is_changed(token));
    let (mut named, others): (Vec<(u64, u16)>, Vec<_>) = rule.tokens.iter().copied().partition(is_named);
    named.sort_by_key(is_changed);

    let mut n_handles = 0;
    let named = named.into_iter().map(|(position, id)| {
        let tone = token_tone(presence(vm, id), (position, id) == rule.successor, is_sparse);
        let handle = (has_handles && tone == Tone::New).then(|| (n_handles, handle_text(n_handles, id)));
        n_handles += usize::from(handle.is_some());
        Token { position, name: node_label(id), tone, handle }
    });

    let ticks =
        |wanted| others.iter().filter(|token| is_changed(token) == wanted).map(|(position, _)| *position).collect();
    DrawnTokens { named: named.collect(), changed_ticks: ticks(true), ticks: ticks(false) }
}

/// Returns the accessible name of a server's token.
fn handle_text(index: usize, server: u16) -> String {
    format!("Position {} of {}", index + 1, node_label(server))
}

/// Returns whether a server is present before and after the change.
fn presence(vm: &ViewModel, id: u16) -> [bool; 2] {
    vm.index_of(id).map_or([true; 2], |nth| vm.servers[nth].is_present)
}

fn token_tone([was_present, is_present]: [bool; 2], is_successor: bool, is_sparse: bool) -> Tone {
    if !was_present {
        Tone::New
    } else if !is_present {
        Tone::Ghost
    } else if is_successor {
        Tone::Lit
    } else if is_sparse {
        Tone::Plain
    } else {
        Tone::Well
    }
}
