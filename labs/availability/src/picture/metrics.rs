//! The sizes of the picture's parts, from roomy to as tight as is still legible. A unit is a pixel.

use faultline_viz::shapes::Point;

/// The class of the room's width.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Width {
    Wide,
    Medium,
    Narrow,
}

impl Width {
    pub fn of((width, height): Point) -> Width {
        match width {
            800.0.. if height >= 300.0 => Width::Wide,
            560.0.. => Width::Medium,
            _ => Width::Narrow,
        }
    }

    pub fn pick<T>(self, wide: T, medium: T, narrow: T) -> T {
        match self {
            Width::Wide => wide,
            Width::Medium => medium,
            Width::Narrow => narrow,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Metrics {
    pub width: Width,
    /// The width and the height of a component's box.
    pub part: Point,
    /// The wire between two stages, which has room for a "+".
    pub gap: f64,
    /// The distance from a group's fork to its members.
    pub rail: f64,
    /// The room for a common cause.
    pub cause: f64,
    /// The margins beside the stages: for Ana and the ledger's headings, and for the product.
    pub before: f64,
    pub after: f64,
    pub row_gap: f64,
    /// The room above a group for its count, and below a stage for its "+".
    pub header: f64,
    pub foot: f64,
    /// The largest size of a component's name.
    pub font_size: f64,
}

impl Metrics {
    /// Returns the sizes when squeezed `across` and `down`, each from 0 to 1. The spaces give way before the boxes.
    pub fn squeezed(width: Width, across: f64, down: f64) -> Metrics {
        let between = |(roomy, tight): Point, share: f64| (roomy + (tight - roomy) * share.min(1.0)).round();
        let space = |range| between(range, 2.0 * across);
        // An even size keeps the edges of a box on whole pixels.
        let even = |length: f64| (length / 2.0).floor() * 2.0;

        let part_width = even(between((width.pick(160.0, 128.0, 112.0), 56.0), across));
        let part_height = between((width.pick(68.0, 52.0, 52.0), 24.0), down).min(part_width * 0.5 + 20.0);
        Metrics {
            width,
            part: (part_width, even(part_height)),
            gap: space((width.pick(64.0, 48.0, 40.0), 26.0)),
            rail: space((width.pick(12.0, 9.0, 6.0), 5.0)),
            cause: space((width.pick(64.0, 40.0, 24.0), 22.0)),
            before: space(width.pick((146.0, 112.0), (104.0, 84.0), (84.0, 44.0))),
            after: space(width.pick((130.0, 112.0), (100.0, 90.0), (22.0, 14.0))),
            row_gap: between((14.0, 5.0), 2.0 * down),
            header: width.pick(32.0, 28.0, 28.0),
            foot: between((width.pick(44.0, 36.0, 36.0), 31.0), 2.0 * down),
            font_size: width.pick(21.0, 17.0, 16.0),
        }
    }
}
