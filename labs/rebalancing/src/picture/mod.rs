//! The lab's picture: the scheme's rule on one side and the servers on the other, with the same keys in both.
//!
//! `ring` and `lanes` draw the rule. `photo_rows` draws the servers with Ana's photos, and `loads` draws them with a
//! bar for any number of generated keys.

pub mod caption;
mod frame;
pub mod interaction;
mod lanes;
mod loads;
mod photo_rows;
mod ring;
pub mod rule;
pub mod view_model;

use faultline_platform::format::{fixed, format_thousands};
use faultline_ui::widgets::by_key;
use faultline_viz::avatar::{Expression, SpeakerSide, avatar, speech_bubble};
use faultline_viz::hash_ring::RingGeometry;
use faultline_viz::shapes::{self, SMALL, Tone, chip, gliding, rect, rounded_rect, stroke, text};
use yew::prelude::*;

pub use self::frame::PictureFrame;
use self::rule::Rule;
use self::view_model::{Photo, Tally, ViewModel};
use super::strings::picture as strings;

/// Height of a photo's chip, and its width if there is room.
const CHIP: [i32; 2] = [21, 19];
/// Distance within which a press selects the nearest photo. The chips are too small for a finger.
const REACH: i32 = 22;

/// The handlers of the picture's buttons. The drag surface around it handles the pointer.
pub struct Handlers {
    pub on_join: Callback<()>,
    /// Receives a photo's index.
    pub on_select: Callback<usize>,
}

/// The centre and width of a photo's chip.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Spot {
    at: [i32; 2],
    size: [i32; 2],
}

/// Renders the picture. Without `handlers`, it is a plain image.
pub fn picture(vm: &ViewModel, frame: &PictureFrame, handlers: Option<&Handlers>) -> Html {
    let rule = match &vm.rule {
        Some(Rule::Ring(rule)) => ring::view(vm, rule, frame, handlers.is_some()),
        rule => lanes::view(vm, rule.as_ref(), frame),
    };
    let servers = if !vm.has_photos() {
        loads::view(vm, frame)
    } else if frame.is_upright {
        photo_rows::counts(vm, frame, handlers)
    } else {
        photo_rows::view(vm, frame, handlers)
    };

    // A phone has no rows of photos, so there the photos in the rule are the selector.
    let keys = photo_chips(vm, &rule_spots(vm, frame));
    let keys = match handlers {
        Some(handlers) if frame.is_upright && vm.has_photos() => photo_rows::selector(vm, &handlers.on_select, keys),
        _ => keys,
    };

    let [width, height] = frame.panel;
    let divider = if frame.is_upright { format!("M0 {height}H{width}") } else { format!("M{width} 0V{height}") };
    let content = html! {
        <>
            <rect class="rule-panel" x="0" y="0" width={width.to_string()} height={height.to_string()} />
            { stroke("thin", divider, Tone::Well) }
            <g class="rule">{ rule }</g>
            <g class="rule-keys">{ keys }</g>
            <g class="servers">{ servers }</g>
            <g>{ for (!frame.is_upright).then(|| html! { <>{ header(vm) }{ legend(vm) }</> }) }</g>
        </>
    };
    shapes::picture(frame.size(), strings::description(vm), handlers.is_some(), content)
}

/// Returns the index of the photo that a press at this point selects.
pub fn photo_at(vm: &ViewModel, frame: &PictureFrame, [x, y]: [i32; 2]) -> Option<usize> {
    let sides = sides(vm, frame);
    let distances = sides.iter().flat_map(|spots| spots.iter().enumerate());
    let distances = distances.map(|(nth, Spot { at, .. })| ((at[0] - x).pow(2) + (at[1] - y).pow(2), nth));
    distances.min().filter(|(squared, _)| *squared <= REACH.pow(2)).map(|(_, nth)| nth)
}

/// Returns the photos' places in the rule and, in the wide picture, on the servers.
fn sides(vm: &ViewModel, frame: &PictureFrame) -> Vec<Vec<Spot>> {
    let on_servers = (!frame.is_upright).then(|| photo_rows::spots(vm, frame, 1));
    std::iter::once(rule_spots(vm, frame)).chain(on_servers).collect()
}

/// Returns the geometry of the ring, if the picture has one.
pub fn ring_geometry(vm: &ViewModel, frame: &PictureFrame) -> Option<RingGeometry> {
    if let Some(Rule::Ring(rule)) = &vm.rule { Some(frame.ring(rule.n_positions)) } else { None }
}

/// Returns each photo's place in the rule.
fn rule_spots(vm: &ViewModel, frame: &PictureFrame) -> Vec<Spot> {
    let spot = |photo: &Photo| match vm.rule.as_ref()? {
        Rule::Ring(rule) => Some(ring::spot(photo.hash.into(), rule, frame)),
        Rule::Remainders(slots) => Some(lanes::remainder_spot(photo.hash, slots, frame)),
        Rule::ShardTable(owners) => Some(lanes::shard_spot(vm, photo, owners, frame)),
        _ => None,
    };
    vm.photos.iter().filter_map(spot).collect()
}

/// Renders each photo as a chip with its hash, filled if it has moved.
fn photo_chips(vm: &ViewModel, spots: &[Spot]) -> Html {
    let chips = vm.photos.iter().zip(spots);
    by_key(chips.map(|(photo, spot)| photo_chip(photo, *spot, u64::from(photo.hash) == vm.lookup.hash)))
}

fn photo_chip(photo: &Photo, Spot { at, size }: Spot, is_selected: bool) -> Html {
    let tone = if photo.is_moved() {
        Tone::Pen
    } else if is_selected {
        Tone::Lit
    } else {
        Tone::Ink
    };
    let outer = size.map(|length| length + 6);
    let has_halo = is_selected && tone != Tone::Lit;
    let halo = has_halo.then(|| rounded_rect(Tone::Lit, outer.map(|length| -(length / 2)), outer, 6));

    let chip = chip([0, 0], size, tone, SMALL, &photo.hash.to_string());
    gliding(photo.hash, at, html! { <g class="photo"><g>{ for halo }</g>{ chip }</g> })
}

const FAIR_SHARE: &str = "fair share";

/// Renders Ana with the number of keys that move, and the fair share.
fn header(vm: &ViewModel) -> Html {
    let mood = match vm.tally {
        Tally::Moved { ppm, ideal_ppm, .. } if ideal_ppm > 0 && ppm > 2 * ideal_ppm => Expression::Bad,
        Tally::Moved { ppm, ideal_ppm, .. } if ppm.abs_diff(ideal_ppm) <= ideal_ppm / 4 => Expression::Good,
        Tally::Rejected => Expression::Bad,
        _ => Expression::Calm,
    };
    let speech = [strings::speech(vm).into(), AttrValue::default()];
    html! {
        <>
            { avatar(0, [372, 23], "0.46", mood) }
            { text("", [372, 57], SMALL, "Ana") }
            { speech_bubble([499, 29], [182, 38], SpeakerSide::Left, mood, 16, speech) }
            { text("soft", [638, 25], SMALL, FAIR_SHARE) }
            { text("", [638, 42], 14, fair_share(vm)) }
        </>
    }
}

fn fair_share(vm: &ViewModel) -> String {
    let share = vm.fair_share();
    let [_, n] = vm.n_servers();
    let is_whole = share.fract() == 0.0;
    let rounded = if is_whole || share >= 100.0 { format_thousands(share.round() as u64) } else { fixed(share, 1) };

    if vm.has_photos() {
        format!("{} ÷ {n} {} {rounded}", vm.n_keys, if is_whole { '=' } else { '≈' })
    } else if vm.is_hidden() {
        "?".to_owned()
    } else if vm.servers.iter().any(|server| server.node.weight > 1) {
        "by weight".to_owned()
    } else {
        rounded
    }
}

fn legend(vm: &ViewModel) -> Html {
    let has_moved = matches!(vm.tally, Tally::Moved { .. });
    let has_bars = !vm.has_photos() && vm.servers.iter().any(|server| server.load.is_some());
    let entries = [
        (vm.has_photos(), [12, 11], Tone::Ink, "a key’s hash"),
        (has_bars, [12, 11], Tone::Grey, if has_moved { "stayed" } else { "keys" }),
        (has_moved, [12, 11], Tone::Ghost, "was here"),
        (has_moved, [12, 11], Tone::Pen, "moved"),
        (has_bars, [1, 11], Tone::Solid, FAIR_SHARE),
    ];
    let pitch = if has_bars { 82 } else { 108 };
    let entry = |(nth, (_, size, tone, name)): (i32, (bool, [i32; 2], Tone, &'static str))| {
        let x = 358 + nth * pitch;
        html! { <g>{ rect(tone, [x, 303], size) }{ text("start soft", [x + size[0] + 6, 313], SMALL, name) }</g> }
    };
    (0..).zip(entries.into_iter().filter(|(is_shown, ..)| *is_shown)).map(entry).collect()
}

#[cfg(test)]
mod tests {
    use super::view_model::tests::{photo_queries, view_model};
    use super::*;

    #[test]
    fn every_photo_has_a_place_of_its_own_on_both_sides_and_can_be_pressed_there() {
        for (query, is_upright) in photo_queries().iter().flat_map(|query| [(query, false), (query, true)]) {
            let (vm, frame) = (view_model(query), PictureFrame::new(is_upright, true));
            for spots in sides(&vm, &frame) {
                assert_eq!(spots.len(), 20, "{query}");
                for (nth, spot) in spots.iter().enumerate() {
                    let gap = |other: &Spot, axis: usize| (spot.at[axis] - other.at[axis]).abs();
                    let is_apart =
                        |other: &Spot| gap(other, 0) >= spot.size[0] - 1 || gap(other, 1) >= spot.size[1] - 1;
                    assert!(spot.size[0] >= 14 && spots[..nth].iter().all(is_apart), "{query}: {spot:?}");
                    assert_eq!(photo_at(&vm, &frame, spot.at), Some(nth), "{query}");
                }
            }
        }
    }
}
