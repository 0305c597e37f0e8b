//! The stage: the picture, its strip and its caption.

use faultline_ui::icon::{self, icon};
use faultline_ui::size_watch::SizeWatch;
use faultline_ui::term::with_terms;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::PageSlots;
use crate::layout::LabLayout;
use crate::layout::room::{CANVAS_ID, Expanded};
use crate::page_state::Shown;

/// DOM id of the stage.
pub const STAGE_ID: &str = "picture";

/// Wraps a picture that is a single SVG.
pub fn squared(svg: Html) -> Html {
    html! { <div class="squared">{ svg }</div> }
}

/// Renders a caption. It may link glossary terms.
pub fn caption(text: &str) -> Html {
    caption_of(with_terms(text))
}

/// Renders a caption from its content.
pub fn caption_of(content: Html) -> Html {
    html! { <p class="stage-caption" data-announce="caption">{ content }</p> }
}

pub(super) fn stage(layout: &LabLayout, page: &PageSlots, shown: Shown) -> Html {
    let room = &layout.room;
    let has_run = shown.picture && page.controls.editor.is_none();
    let strip = if has_run && room.has_strip(page.is_picture_tall) { page.strip.clone() } else { None };
    let is_enlarged = room.is_expanded(Expanded::Picture);
    let (name, path) = if is_enlarged { ("Shrink", icon::SHRINK) } else { ("Enlarge", icon::ENLARGE) };
    html! {
        <section id={STAGE_ID} class="stage" aria-label={page.aria_labels[0]} hidden={!shown.picture}>
            <div id={CANVAS_ID} class="canvas" tabindex={is_enlarged.then_some("0")}>
                { for has_run.then(|| page.picture.clone()) }
            </div>
            <div class="strip" hidden={strip.is_none()}>{ for strip }</div>
            <div class="caption-row" hidden={!has_run}>
                <div>{ for has_run.then(|| page.caption.clone()) }</div>
                <button type="button" class="flat enlarge" aria-label={format!("{name} the picture")}
                    onclick={room.toggle(Expanded::Picture)}>
                    { icon(path) }<span class="if-roomy">{ dynamic_text(name) }</span>
                </button>
            </div>
            <div class="stage-progress">{ page.progress.clone() }</div>
            <SizeWatch id={STAGE_ID} on_resize={room.on_resize()} />
        </section>
    }
}
