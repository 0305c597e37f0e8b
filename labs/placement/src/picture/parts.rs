//! The parts that the example's picture shares with that of a large run.

use faultline_viz::avatar::{Expression, SpeakerSide, avatar, speech_bubble};
use faultline_viz::shapes::{SMALL, Tone, picture_size, server_box_with_overshoot, stroke, text};
use yew::prelude::*;

/// Renders the plain area on the left of a wide picture.
pub fn side_panel(width: i32, is_narrow: bool) -> Html {
    let height = picture_size(false)[1];
    let panel = html! {
        <>
            <path class="picture-margin" d={format!("M2 2H{width}V{}H2Z", height - 2)} />
            { stroke("thin", format!("M{width} 0V{height}"), Tone::Well) }
        </>
    };
    html! { <g>{ for (!is_narrow).then_some(panel) }</g> }
}

/// Renders a server's box from its top left corner. Its width and height must be even.
pub fn server_outline([x, y]: [i32; 2], size: [i32; 2], tone: Tone) -> Html {
    let outline = server_box_with_overshoot([x + size[0] / 2, y + size[1] / 2], size, if size[0] > 90 { 2 } else { 0 });
    html! { <g class={classes!("server", "shard-server", tone.class())}>{ outline }</g> }
}

/// Renders Ana. Her speech bubble is above her and `bubble_width` wide, or on a phone beside her.
pub fn ana([x, y]: [i32; 2], is_narrow: bool, bubble_width: i32, expression: Expression, words: [String; 2]) -> Html {
    let words = words.map(AttrValue::from);
    let bubble = if is_narrow {
        speech_bubble([x + 106, y], [136, 40], SpeakerSide::Left, expression, 13, words)
    } else {
        speech_bubble([x, y - 54], [bubble_width, 40], SpeakerSide::Below, expression, 13, words)
    };
    html! { <g>{ avatar(0, [x, y], "0.46", expression) }{ text("", [x, y + 34], SMALL, "Ana") }{ bubble }</g> }
}
