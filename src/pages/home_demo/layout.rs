//! Positions of the demo's clients, servers and links, in a wide layout and a tall one for phones.

use super::scenario::{Client, SERVERS};

/// A point in SVG units.
pub type Point = (f64, f64);

/// The demo's two layouts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Layout {
    Wide,
    /// For phones: Ana above, Ben below.
    Tall,
}

/// A rectangle, given by its centre and size.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Rect {
    pub at: Point,
    pub size: Point,
}

impl Layout {
    /// Returns the width and height of the drawing.
    pub fn size(self) -> Point {
        match self {
            Layout::Wide => (900.0, 548.0),
            Layout::Tall => (390.0, 422.0),
        }
    }

    /// Returns the scale of avatars and messages.
    pub fn scale(self) -> f64 {
        match self {
            Layout::Wide => 1.12,
            Layout::Tall => 0.8,
        }
    }

    pub fn person(self, client: Client) -> Point {
        match (self, client) {
            (Layout::Wide, Client::Ana) => (96.0, 286.0),
            (Layout::Wide, Client::Ben) => (804.0, 286.0),
            (Layout::Tall, Client::Ana) => (195.0, 46.0),
            (Layout::Tall, Client::Ben) => (195.0, 376.0),
        }
    }

    /// Returns the point at which a client's links begin.
    pub fn port(self, client: Client) -> Point {
        match (self, client) {
            (Layout::Wide, Client::Ana) => (160.0, 286.0),
            (Layout::Wide, Client::Ben) => (740.0, 286.0),
            (Layout::Tall, Client::Ana) => (195.0, 95.0),
            (Layout::Tall, Client::Ben) => (195.0, 328.0),
        }
    }

    /// Returns the corner and size of a client's speech bubble.
    pub fn bubble(self, client: Client) -> (Point, Point) {
        match (self, client) {
            (Layout::Wide, Client::Ana) => ((14.0, 158.0), (164.0, 62.0)),
            (Layout::Wide, Client::Ben) => ((722.0, 158.0), (164.0, 62.0)),
            (Layout::Tall, Client::Ana) => ((252.0, 18.0), (126.0, 50.0)),
            (Layout::Tall, Client::Ben) => ((252.0, 350.0), (126.0, 50.0)),
        }
    }

    pub fn server(self, server: u8) -> Rect {
        let offset = f64::from(server) - f64::from(SERVERS - 1) / 2.0;
        match self {
            Layout::Wide => Rect { at: (450.0, 272.0 + 146.0 * offset), size: (180.0, 106.0) },
            Layout::Tall => Rect { at: (195.0 + 122.0 * offset, 217.0), size: (104.0, 92.0) },
        }
    }

    /// Returns the link from a client to a server as a cubic Bézier curve.
    pub fn link(self, client: Client, server: u8) -> [Point; 4] {
        let (Rect { at: (x, y), size: (width, height) }, (port_x, port_y)) = (self.server(server), self.port(client));
        let side = if client == Client::Ana { -0.5 } else { 0.5 };
        match self {
            Layout::Wide => {
                let end = x + side * width;
                let bend = (end - port_x) * 0.5;
                [(port_x, port_y), (port_x + bend, port_y), (end - bend, y), (end, y)]
            }
            Layout::Tall => {
                let end = y + side * height;
                let bend = (end - port_y) * 0.55;
                [(port_x, port_y), (port_x, port_y + bend), (x, end - bend), (x, end)]
            }
        }
    }
}

/// Evaluates a link's Bézier curve, from 0 at the client to 1 at the server.
pub fn bezier_point([a, b, c, d]: [Point; 4], k: f64) -> Point {
    let q = 1.0 - k;
    let mix = |a, b, c, d| q * q * q * a + 3.0 * q * q * k * b + 3.0 * q * k * k * c + k * k * k * d;
    (mix(a.0, b.0, c.0, d.0), mix(a.1, b.1, c.1, d.1))
}
