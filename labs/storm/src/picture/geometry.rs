//! Positions in the picture, for a course page's column and for a phone.

use faultline_viz::shapes::picture_size;

/// The number of rows of the queue.
pub const QUEUE_ROWS: i32 = 5;
/// The height of a lane below the strip or the chart, with its gap.
pub const LANE_PITCH: i32 = 17;

/// Positions in SVG units. From left to right, the wire joins Ana's page, the switch, the queue and the server.
#[derive(Debug, PartialEq, Eq)]
pub struct Geometry {
    pub is_narrow: bool,
    pub font_size: i32,
    pub wire_y: i32,
    /// The left and right edges of Ana's page.
    pub page: [i32; 2],
    /// The x coordinates of the switch's hinge and of its contact.
    pub switch: [i32; 2],
    /// The x coordinate of the head of the queue.
    pub queue_head: i32,
    pub queue_columns: i32,
    /// The distance between the squares of the queue.
    pub pitch: i32,
    /// The left and right edges of the server.
    pub server: [i32; 2],
    pub fallback_y: i32,
    /// The top of the band that shows the run over time.
    pub band_top: i32,
    /// The left and right ends of its time axis.
    pub axis: [i32; 2],
}

const WIDE: Geometry = Geometry {
    is_narrow: false,
    font_size: 14,
    wire_y: 88,
    page: [76, 180],
    switch: [258, 334],
    queue_head: 570,
    queue_columns: 10,
    pitch: 18,
    server: [582, 678],
    fallback_y: 160,
    band_top: 184,
    axis: [76, 668],
};

const NARROW: Geometry = Geometry {
    is_narrow: true,
    font_size: 12,
    wire_y: 80,
    page: [4, 76],
    switch: [110, 158],
    queue_head: 283,
    queue_columns: 8,
    pitch: 13,
    server: [291, 351],
    fallback_y: 153,
    band_top: 176,
    axis: [54, 340],
};

impl Geometry {
    pub fn new(is_narrow: bool) -> &'static Geometry {
        if is_narrow { &NARROW } else { &WIDE }
    }

    /// Returns the value for this size.
    pub fn pick<T>(&self, wide: T, narrow: T) -> T {
        if self.is_narrow { narrow } else { wide }
    }

    /// Returns the x coordinate of the far end of the queue's box.
    pub fn queue_tail(&self) -> i32 {
        self.queue_head - self.queue_columns * self.pitch
    }

    /// Returns the height of the queue's box and of the server.
    pub fn box_height(&self) -> i32 {
        QUEUE_ROWS * self.pitch + 4
    }

    /// Returns the baseline of the labels above the queue and the server.
    pub fn title_y(&self) -> i32 {
        self.wire_y - self.box_height() / 2 - 8
    }

    /// Returns the baseline of the labels below the queue and the server.
    pub fn note_y(&self) -> i32 {
        self.wire_y + self.box_height() / 2 + 17
    }

    /// Returns the chart's left, right, top and bottom. It leaves room for the lanes and the times below it.
    pub fn chart(&self, n_lanes: i32) -> [i32; 4] {
        let [_, height] = picture_size(self.is_narrow);
        [self.axis[0], self.axis[1], self.band_top + 26, height - 22 - n_lanes * LANE_PITCH]
    }
}
