//! SVG avatars and speech bubbles for the clients in visualisations.

use yew::prelude::*;

use super::shapes::{rounded_rect, text};

/// A client's facial expression.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Expression {
    Calm,
    Good,
    Bad,
}

impl Expression {
    /// Returns the CSS class.
    pub fn class(self) -> &'static str {
        match self {
            Expression::Calm => "calm",
            Expression::Good => "good",
            Expression::Bad => "bad",
        }
    }

    fn mouth(self) -> &'static str {
        match self {
            Expression::Calm => "M-4 5H4",
            Expression::Good => "M-6 3Q0 9 6 3",
            Expression::Bad => "M-5 7Q0 3 5 7",
        }
    }
}

/// Renders a head and shoulders centred on (0, 0), about 74 units wide and 85 high. Clients 0, 1 and 2 are Ana, Ben and
/// Cleo; higher numbers reuse their faces.
pub fn face(client: u8, expression: Expression) -> Html {
    bust("M-37 46C-37 27-24 20-8 18H8C24 20 37 27 37 46Z", client, expression)
}

/// The radius of a [`portrait`].
pub const PORTRAIT_RADIUS: f64 = 47.0;

/// Like [`face`], with the shoulders trimmed to a circle around (0, 0).
pub fn portrait(client: u8, expression: Expression) -> Html {
    let shoulders = "M-31 31C-26 23-18 19.5-8 18H8C18 19.5 26 23 31 31A47 47 0 0 1-31 31Z";
    html! { <g transform="translate(0 4.3)">{ bust(shoulders, client, expression) }</g> }
}

fn bust(shoulders: &'static str, client: u8, expression: Expression) -> Html {
    let has_glasses = client % 3 == 1;
    html! {
        <>
            <path class="body" d={shoulders} />
            <path class="face" d="M-7 10V19Q0 25 7 19V10" />
            <path class="face" d="M-16-12C-16-26-9-31 0-31 9-31 16-26 16-12 16 4 9 13 0 13-9 13-16 4-16-12Z" />
            <path class="hair" d={[ANAS_HAIR, BENS_HAIR, CLEOS_HAIR][usize::from(client % 3)]} />
            <path class="line" d={if has_glasses { GLASSES } else { "" }} />
            <circle class="eye" cx="-7" cy="-7" r="1.9" /><circle class="eye" cx="7" cy="-7" r="1.9" />
            <path class="line" d={expression.mouth()} />
        </>
    }
}

/// Renders a client's avatar at a position. `scale` is an SVG number.
pub fn avatar(client: u8, [x, y]: [i32; 2], scale: &'static str, expression: Expression) -> Html {
    let class = classes!("person", ["ana", "ben", "cleo"][usize::from(client % 3)], expression.class());
    html! { <g {class} transform={format!("translate({x} {y}) scale({scale})")}>{ face(client, expression) }</g> }
}

/// The speaker's position relative to a speech bubble.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SpeakerSide {
    Below,
    Left,
    Right,
}

/// Renders a speech bubble centred on a position. The second line may be empty.
pub fn speech_bubble(
    [x, y]: [i32; 2],
    [width, height]: [i32; 2],
    speaker: SpeakerSide,
    expression: Expression,
    font_size: i32,
    [first, second]: [AttrValue; 2],
) -> Html {
    let left = x - width / 2;
    let top = y - height / 2;
    let tail = match speaker {
        SpeakerSide::Below => format!("M{} {}l10 15l10-15", x - 10, top + height - 1),
        SpeakerSide::Left => format!("M{} {}l-15 9l15 9", left + 1, y - 9),
        SpeakerSide::Right => format!("M{} {}l15 9l-15 9", left + width - 1, y - 9),
    };

    let class = classes!("bubble", expression.class());
    let line_class = if expression == Expression::Bad { "second" } else { "" };
    let centred_baseline = y + font_size * 7 / 20;
    let half_line_spacing = if second.is_empty() { 0 } else { font_size * 5 / 8 };

    html! {
        <g {class}>
            { rounded_rect("", [left, top], [width, height], 7) }
            <path d={tail} />
            { text(line_class, [x, centred_baseline - half_line_spacing], font_size, first) }
            { text(line_class, [x, centred_baseline + half_line_spacing], font_size, second) }
        </g>
    }
}

/// Renders Ana, who represents all users, with a speech bubble in the top left corner. The second line may be empty.
pub fn ana(is_narrow: bool, expression: Expression, lines: [AttrValue; 2]) -> Html {
    let placement = if is_narrow { "translate(42 50) scale(0.8)" } else { "translate(96 182) scale(1.12)" };
    let name = if is_narrow { "" } else { "Ana" };

    html! {
        <>
            <g class={classes!("person", expression.class())} transform={placement}>{ face(0, expression) }</g>
            { anas_bubble(is_narrow, expression, lines) }
            { text("", [96, 256], 20, name) }
        </>
    }
}

/// Renders the bubble to the right of Ana in a narrow picture, and otherwise above her.
fn anas_bubble(is_narrow: bool, expression: Expression, [first, second]: [AttrValue; 2]) -> Html {
    let [left, top] = if is_narrow { [86, 14] } else { [14, 52] };
    let wide_height = if second.is_empty() { 52 } else { 70 };
    let [width, height] = if is_narrow { [130, 46] } else { [164, wide_height] };
    let middle = left + width / 2;
    let tail = if is_narrow {
        format!("M{left} {}l-12 8l12 6", top + height / 2 - 8)
    } else {
        format!("M{} {}l10 14l10-14", middle - 10, top + height)
    };

    let font_size = if is_narrow { 16 } else { 21 };
    let first_y = if second.is_empty() { top + height / 2 + font_size / 3 } else { top + height * 2 / 5 };

    html! {
        <g class={classes!("bubble", (expression == Expression::Bad).then_some("bad"))}>
            { rounded_rect("", [left, top], [width, height], 7) }
            <path d={tail} />
            { text("", [middle, first_y], font_size, first) }
            { text("second", [middle, top + height - 10], font_size - 3, second) }
        </g>
    }
}

const ANAS_HAIR: &str = "M-22 4C-27-22-17-39 0-39 17-39 27-22 22 4 21 11 15 12 14 5 15-4 14-11 9-16 1-13-8-14-12-18-15-12-15-4-14 5-15 12-21 11-22 4Z";
const CLEOS_HAIR: &str =
    "M-9-42a9 9 0 1 0 18 0a9 9 0 1 0-18 0M-19-8C-22-27-14-37 0-37 14-37 22-27 19-8 17-18 10-24 0-25-10-24-17-18-19-8Z";
const BENS_HAIR: &str =
    "M-19-10C-22-28-13-38 1-38 15-38 23-27 19-10 17-15 15-19 12-21 4-19-8-20-13-23-16-19-18-15-19-10Z";
const GLASSES: &str = "M-13-7a5.5 5.5 0 1 0 11 0a5.5 5.5 0 1 0-11 0M2-7a5.5 5.5 0 1 0 11 0a5.5 5.5 0 1 0-11 0M-2-7H2";
