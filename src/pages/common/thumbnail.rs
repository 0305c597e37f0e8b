//! A lab's thumbnail: its own picture of the run that `content/labs.toml` names.
//!
//! Thumbnails are not part of any first load. A split build fetches them as prerendered files once the browser is idle
//! (see `ssg::thumbnails`). An unsplit build has every lab's code, and draws them itself.

use faultline_platform::content::Lab;
use faultline_platform::{browser, loader};
use yew::platform::spawn_local;
use yew::prelude::*;

/// Renders a lab's thumbnail. It is decoration, so it is left out if it fails to load or if Save-Data is on.
pub fn thumbnail(lab: &'static Lab) -> Html {
    html! { <Thumbnail key={lab.id} {lab} /> }
}

#[derive(Properties, PartialEq)]
struct ThumbnailProps {
    lab: &'static Lab,
}

#[component]
fn Thumbnail(props: &ThumbnailProps) -> Html {
    // Empty while the picture loads, and `None` if there will be no picture.
    let picture = use_state(|| Some(Html::default()));
    let setter = picture.setter();
    use_effect_with(props.lab, move |&lab| spawn_local(async move { setter.set(load(lab).await) }));
    html! {
        <div class="thumbnail" aria-hidden="true" inert=true hidden={picture.is_none()}>
            { (*picture).clone().unwrap_or_default() }
        </div>
    }
}

async fn load(lab: &'static Lab) -> Option<Html> {
    if browser::saves_data() {
        return None;
    }
    browser::idle().await;
    #[cfg(not(feature = "split"))]
    if let Some(picture) = draw(lab) {
        return Some(picture);
    }
    loader::fetch_thumbnail(lab.id).await.ok().map(|markup| Html::from_html_unchecked(markup.into()))
}

/// Runs the lab's scenario and draws it. Returns `None` if the lab has no code.
#[cfg(not(feature = "split"))]
pub fn draw(lab: &Lab) -> Option<Html> {
    let query = faultline_platform::query::encode_query(lab.thumbnail_query());
    let props = faultline_lab_kit::descriptor::StaticViewProps { query, ..Default::default() };
    Some((crate::labs::descriptor(lab.id)?.static_view)(&props))
}
