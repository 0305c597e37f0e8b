//! The real page in a frame of the target's size, scaled down if the dialogue has less room.

use faultline_platform::embed::is_embedded;
use faultline_platform::navigation::use_site;
use faultline_ui::widgets::{dynamic_text, hint};
use gloo::events::EventListener;
use web_sys::HtmlElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct PreviewProps {
    pub src: String,
    /// Width and height in pixels.
    pub size: (u32, u32),
    /// Whether the page can be used. Otherwise it can neither take the focus nor add to the browser's history.
    #[prop_or_default]
    pub is_live: bool,
    /// Shown beside the caption.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn Preview(PreviewProps { src, size: (width, height), is_live, children }: &PreviewProps) -> Html {
    let site = use_site();
    let room = use_node_ref();
    let percent = use_scale(&room, (*width, *height));

    if is_embedded() {
        return Html::default();
    }
    if site.root.is_single_file() {
        return hint("The site in one file shows no preview.");
    }

    let scale = if percent < 100 { format!("shown at {percent} %") } else { "actual size".to_owned() };
    html! {
        <>
            <p class="preview-caption">
                { dynamic_text(format!("What students see: {width} × {height} px, {scale}")) }
                { children.clone() }
            </p>
            <div class="preview-room" ref={room}>
                // A new frame, because a changed `src` would add to the browser's history.
                <div><iframe key={src.clone()} src={src.clone()} title="Preview" width={width.to_string()}
                    height={height.to_string()} inert={!is_live} allow="clipboard-write"></iframe></div>
            </div>
        </>
    }
}

/// Keeps a frame of this size scaled to its room, and returns the scale in per cent.
#[hook]
fn use_scale(room: &NodeRef, size: (u32, u32)) -> u32 {
    let percent = use_state_eq(|| 100);
    let room = room.clone();
    let setter = percent.setter();

    use_effect_with(size, move |&size| {
        let fit = move || {
            if let Some(percent) = scale_to_fit(&room, size) {
                setter.set(percent);
            }
        };
        fit();
        // The dialogue opens only after this effect.
        let later = gloo::timers::callback::Timeout::new(0, fit.clone());
        let resize = web_sys::window().map(|window| EventListener::new(&window, "resize", move |_| fit()));
        move || drop((later, resize))
    });
    *percent
}

/// Sets the properties by which the style sheet scales the frame, and returns the scale in per cent.
fn scale_to_fit(room: &NodeRef, (width, height): (u32, u32)) -> Option<u32> {
    let room = room.cast::<HtmlElement>().filter(|room| room.client_width() > 0)?;
    let share = |available: i32, needed: u32| available.unsigned_abs() * 100 / needed;
    let percent = share(room.client_width(), width).min(share(room.client_height(), height)).clamp(1, 100);
    for (name, value) in [("--width", width), ("--height", height), ("--percent", percent)] {
        room.style().set_property(name, &value.to_string()).ok()?;
    }
    Some(percent)
}
