//! Drawings of the keys: four photos, or the name of a typed key.

use faultline_viz::shapes::{SMALL, lines};
use yew::prelude::*;

use crate::run::slots::SlotsRun;

/// The paths of each photo with their CSS classes, about 32 units wide around the origin.
const DRAWINGS: [&[(&str, &str)]; 4] = [
    &[
        ("fur", "M-13-2-13-15-5-9H5L13-15V-2C17 17-17 17-13-2Z"),
        ("eyes", "M-5.5-1v1M5.5-1v1"),
        ("mouth", "M-5 6Q-2.5 9.5 0 5 2.5 9.5 5 6"),
        ("", "M-11 5h-7M11 5h7"),
    ],
    &[("sail", "M1-15V4H14ZM-3-9V4H-12Z"), ("hull", "M-16 7H16L10 14H-10Z")],
    &[("trunk", "M-2 9H2V15H-2Z"), ("leaves", "M0-16 9-3H5L14 9H-14L-5-3H-9Z")],
    &[("sail", "M13 5A14 14 0 1 1-4-13 12 12 0 0 0 13 5Z"), ("", "M9-12v8M5-8h8")],
];
const SUNGLASSES: (&str, &str) = ("sunglasses", "M-15-6H15V-3H13C13 6 2 6 1.5-2H-1.5C-2 6-13 6-13-3H-15Z");

/// Renders a version of a key around a point. `scale` is in per cent. Every other edit adds sunglasses.
pub fn art(run: &SlotsRun, key: u32, version: u32, [x, y]: [i32; 2], scale: i32) -> Html {
    if !run.has_photos {
        return lines("", [x, y], (16 * scale / 100).max(SMALL), run.name(key));
    }
    let paths = DRAWINGS[key as usize].iter().copied().chain(version.is_multiple_of(2).then_some(SUNGLASSES));
    let transform = format!("translate({x} {y}) scale({}.{:02})", scale / 100, scale % 100);
    html! { <g class="photo-art" {transform}>{ for paths.map(|(class, d)| html! { <path {class} {d} /> }) }</g> }
}
