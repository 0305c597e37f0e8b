//! How the frame's space is shared: the open tab, the part that is expanded, and the size of the stage.

use faultline_platform::browser::{self, IS_BROWSER};
use faultline_ui::viewport::Viewport;
use yew::prelude::*;

use super::Tab;

/// DOM id of the box that the picture fills.
pub const CANVAS_ID: &str = "canvas";

/// The narrowest stage for a wide drawing, and for the widest ones, in pixels.
const WIDE_MIN: f64 = 600.0;
const WIDEST_MIN: f64 = 800.0;
/// The height of a picture with its caption in pixels, and that of a strip as a share of its width.
const PICTURE_HEIGHT: f64 = 372.0;
const TALL_PICTURE_HEIGHT: f64 = 480.0;
const STRIP_SHAPE: f64 = 0.15;

/// Escape closes these before it closes a tab.
const POPUPS: &str = "dialog[open], .term-popup";

/// The part that has more than its usual space.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Expanded {
    Panel,
    Picture,
}

/// What fits on the stage.
#[derive(Clone, Copy, PartialEq)]
struct Fit {
    viewport: Viewport,
    has_strip: bool,
    has_strip_below_tall_picture: bool,
}

impl Fit {
    fn new([width, height]: [f64; 2]) -> Fit {
        let viewport = Viewport { is_narrow: width < WIDE_MIN, is_medium: width < WIDEST_MIN };
        let above_strip = height - STRIP_SHAPE * width;
        Fit {
            viewport,
            has_strip: above_strip >= PICTURE_HEIGHT,
            has_strip_below_tall_picture: above_strip >= TALL_PICTURE_HEIGHT,
        }
    }

    /// Guesses from the window, so that the first render seldom has to be repeated.
    fn guess() -> Fit {
        let is_laptop = !IS_BROWSER || browser::matches_media("(min-width: 75rem)");
        let viewport = Viewport { is_narrow: !is_laptop && browser::is_narrow(), is_medium: !is_laptop };
        Fit { viewport, has_strip: is_laptop, has_strip_below_tall_picture: false }
    }
}

/// Handle to the state of the frame.
#[derive(Clone, PartialEq)]
pub struct Room {
    /// `None` for the guide.
    tab: UseStateHandle<Option<Tab>>,
    expanded: UseStateHandle<Option<Expanded>>,
    fit: UseStateHandle<Fit>,
}

/// Creates the state, with the guide open.
#[hook]
pub fn use_room() -> Room {
    Room { tab: use_state_eq(|| None), expanded: use_state_eq(|| None), fit: use_state_eq(Fit::guess) }
}

impl Room {
    pub fn tab(&self) -> Option<Tab> {
        *self.tab
    }

    /// Opens a tab, or the guide for `None`.
    pub fn open(&self, tab: Option<Tab>) {
        self.tab.set(tab);
        let needs_room = match tab {
            Some(Tab::Theory | Tab::Run) => true,
            Some(Tab::Working) => browser::matches_media("(width < 58rem)"),
            Some(Tab::Settings) | None => false,
        };
        self.expanded.set(needs_room.then_some(Expanded::Panel));
    }

    /// Brings the picture back on a phone, where Theory takes its place.
    pub fn uncover_picture(&self) {
        if self.tab() == Some(Tab::Theory) && browser::is_narrow() {
            self.expanded.set(None);
        }
    }

    /// Returns the size class of the picture. An enlarged one has all its detail.
    pub fn viewport(&self) -> Viewport {
        if self.is_expanded(Expanded::Picture) { Viewport::default() } else { self.fit.viewport }
    }

    pub fn has_strip(&self, is_picture_tall: bool) -> bool {
        let fits = if is_picture_tall { self.fit.has_strip_below_tall_picture } else { self.fit.has_strip };
        fits && !self.is_expanded(Expanded::Picture)
    }

    pub(crate) fn is_expanded(&self, part: Expanded) -> bool {
        *self.expanded == Some(part)
    }

    /// Returns the handler that expands a part, or gives it its usual size again.
    pub(crate) fn toggle(&self, part: Expanded) -> Callback<MouseEvent> {
        let next = (!self.is_expanded(part)).then_some(part);
        let expanded = self.expanded.setter();
        Callback::from(move |_| {
            expanded.set(next);
            if next == Some(Expanded::Picture) {
                browser::focus_after_render(format!("#{CANVAS_ID}"), browser::scroll_to_middle);
            }
        })
    }

    /// Returns the value of `data-room`.
    pub(crate) fn name(&self) -> Option<&'static str> {
        self.expanded.map(|part| match part {
            Expanded::Panel => "panel",
            Expanded::Picture => "picture",
        })
    }

    /// Returns the receiver of the stage's width and height. A hidden stage keeps its drawing.
    pub(crate) fn on_resize(&self) -> Callback<[f64; 2]> {
        let fit = self.fit.setter();
        Callback::from(move |size: [f64; 2]| {
            if size[0] > 0.0 {
                fit.set(Fit::new(size));
            }
        })
    }

    /// Returns the key handler with which Escape returns to the guide.
    pub(crate) fn on_escape(&self) -> Callback<KeyboardEvent> {
        let room = self.clone();
        Callback::from(move |event: KeyboardEvent| {
            let is_away = room.tab.is_some() || room.expanded.is_some();
            if event.key() == "Escape" && is_away && !browser::exists(POPUPS) {
                room.open(None);
                browser::focus(".drawer-names > :first-child");
            }
        })
    }
}
