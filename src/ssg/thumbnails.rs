//! Prerenders each lab's thumbnail, so that the gallery needs no lab's code.

use faultline_platform::content::{LABS, Lab};
use faultline_platform::loader::thumbnail_file;
use faultline_ui::ssr::render;
use yew::prelude::*;

use crate::pages::common::thumbnail;

/// Returns each thumbnail's file name and SVG markup.
pub fn files() -> impl Iterator<Item = (String, Vec<u8>)> {
    LABS.iter().map(|lab| (thumbnail_file(lab.id), render::<Picture>(PictureProps { lab }).into_bytes()))
}

#[derive(Properties, PartialEq)]
struct PictureProps {
    lab: &'static Lab,
}

#[component]
fn Picture(props: &PictureProps) -> Html {
    thumbnail::draw(props.lab).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use faultline_platform::query::encode_query;

    use super::*;
    use crate::labs::DESCRIPTORS;

    #[test]
    fn every_thumbnail_is_an_svg_of_a_valid_run() {
        for (descriptor, (name, bytes)) in DESCRIPTORS.iter().zip(files()) {
            let report = (descriptor.report)(&encode_query(descriptor.lab.thumbnail_query()));
            assert!(report.warnings.is_empty(), "{name}: {:?}", report.warnings);
            assert!(bytes.starts_with(b"<svg") && bytes.ends_with(b"</svg>"), "{name}");
        }
    }
}
