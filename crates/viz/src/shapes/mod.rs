//! The SVG shapes that all pictures are drawn with.
//!
//! A picture is laid out in `i32` or in `f64`, and most shapes take a [`Point`] of either. A shape's colours come from a
//! CSS class of the lab's own, or from a [`Tone`]. A lab that uses tones imports `static/css/sketch.css`.

mod geometry;
mod interactive;
mod length;
mod path_data;
mod plain;
mod text;
mod toned;

pub use self::geometry::*;
pub use self::interactive::*;
pub use self::length::*;
pub use self::path_data::*;
pub use self::plain::*;
pub use self::text::*;
pub use self::toned::*;
