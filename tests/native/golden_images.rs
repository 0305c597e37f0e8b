//! Golden image tests and invariants for the labs' static SVG views, rendered natively.
//!
//! A lab's default image is stored as text with one tag per line, so that diffs are readable. Presets are stored as
//! hashes only. Changed images are written to an HTML page in `target/`: inspect it before updating the golden files.

use std::fs;
use std::path::{Path, PathBuf};

use faultline::labs::DESCRIPTORS;
use faultline_lab_kit::descriptor::{LabDescriptor, StaticViewProps};
use faultline_model::units::prng::{self, Fnv1a};
use faultline_platform::{content, query};
use faultline_ui::ssr::render;
use faultline_ui::viewport::Viewport;
use yew::prelude::*;

use crate::links::good_links;
use crate::{markup, project};

const FOLDER: &str = "tests/native/pictures/";
/// The suffixes of a lab's two golden files: its default image, and the hashes of its presets.
const SVG_SUFFIX: &str = "-default.svg";
const HASHES_SUFFIX: &str = ".txt";
/// The name of the image with default settings.
const DEFAULT: &str = "default";

#[derive(Properties, PartialEq)]
struct ImageProps {
    descriptor: &'static LabDescriptor,
    query: String,
}

#[component]
fn Image(props: &ImageProps) -> Html {
    (props.descriptor.static_view)(&StaticViewProps { query: props.query.clone(), viewport: Viewport::default() })
}

fn render_svg(descriptor: &'static LabDescriptor, query: &str) -> String {
    render::<Image>(ImageProps { descriptor, query: query.to_owned() })
}

/// Renders a lab's images by name: `default`, then its presets. Each start tag begins a new line.
fn lab_images(descriptor: &'static LabDescriptor) -> Vec<(&'static str, String)> {
    let presets = content::exercises(descriptor.lab.id).predictions();
    let presets = presets.map(|preset| (preset.id.as_str(), query::encode_query(&preset.scene.query)));
    let queries = std::iter::once((DEFAULT, String::new())).chain(presets);
    let one_tag_per_line = |svg: String| svg.replace("><", ">\n<").replace(">\n</", "></") + "\n";
    queries.map(|(name, query)| (name, one_tag_per_line(render_svg(descriptor, &query)))).collect()
}

/// Formats an image's line in the hashes file.
fn hash_line(name: &str, svg: &str) -> String {
    let mut hash = Fnv1a::default();
    hash.bytes(svg.as_bytes());
    format!("{name} {}\n", prng::base32_id(hash.finalize()))
}

/// A golden file's path and expected contents.
type Golden = (PathBuf, String);

/// Returns a lab's golden files.
fn golden(descriptor: &LabDescriptor, images: &[(&str, String)]) -> [Golden; 2] {
    let path = |suffix: &str| project::root().join(format!("{FOLDER}{}{suffix}", descriptor.lab.id));
    let (default, presets) = images.split_first().expect("every lab has a default");
    let hashes = presets.iter().map(|(name, svg)| hash_line(name, svg)).collect();
    [(path(SVG_SUFFIX), default.1.clone()), (path(HASHES_SUFFIX), hashes)]
}

#[test]
fn images_match_the_golden_files() {
    let (mut files, mut changed) = (Vec::new(), String::new());
    for descriptor in DESCRIPTORS {
        let images = lab_images(descriptor);
        let golden = golden(descriptor, &images);
        let [text, hashes] = golden.each_ref().map(|(path, _)| fs::read_to_string(path).unwrap_or_default());
        for (name, svg) in &images {
            let is_unchanged = if *name == DEFAULT { text == *svg } else { hashes.contains(&hash_line(name, svg)) };
            if !is_unchanged {
                changed += &format!("<h2>{}, {name}</h2>\n{svg}", descriptor.lab.title);
            }
        }
        files.extend(golden);
    }
    if !changed.is_empty() {
        println!("Inspect the changed images: {}", write_review_page(&changed).display());
    }
    for (path, expected) in files {
        expect_test::expect_file![path].assert_eq(&expected);
    }
}

/// Writes the images to an HTML page with the site's styles, and returns its path.
fn write_review_page(images: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("pictures.html");
    let link_tag = |path: String| {
        let file = project::root().join(path);
        format!("<link rel=\"stylesheet\" href=\"file://{}\">\n", file.display())
    };
    let shared = ["site", "chunks/pages"].map(|name| format!("static/css/{name}.css"));
    let of_labs = faultline_platform::content::LABS.iter().map(|lab| format!("labs/{}/style.css", lab.id));
    let stylesheets: String = shared.into_iter().chain(of_labs).map(link_tag).collect();
    let page =
        format!("<!doctype html>\n<meta charset=\"utf-8\">\n<title>Changed images</title>\n{stylesheets}{images}");
    fs::write(&path, page).expect("the build folder can be written");
    path
}

#[test]
fn every_golden_file_belongs_to_a_lab() {
    let names = |descriptor: &LabDescriptor| {
        [SVG_SUFFIX, HASHES_SUFFIX].map(|suffix| format!("{FOLDER}{}{suffix}", descriptor.lab.id))
    };
    let expected: Vec<String> = DESCRIPTORS.iter().copied().flat_map(names).collect();
    let files = project::files().into_iter().map(|file| file.path);
    let orphans: Vec<String> = files.filter(|path| path.starts_with(FOLDER) && !expected.contains(path)).collect();
    assert!(orphans.is_empty(), "remove {orphans:?}: no lab has these names any more");
}

#[test]
fn images_are_well_formed_labelled_and_inside_their_view_box() {
    for descriptor in DESCRIPTORS {
        for query in good_links(descriptor) {
            let svg = render_svg(descriptor, &query);
            let at = format!("{}?{query}", descriptor.lab.id);
            let elements = markup::parse(&svg).unwrap_or_else(|error| panic!("{at}: {error}"));
            let root = elements.first().unwrap_or_else(|| panic!("{at}: no image"));
            assert_eq!((root.name.as_str(), root.get("role")), ("svg", Some("img")), "{at}");
            assert!(root.get("aria-label").is_some_and(|label| label.len() > 10), "{at}: no label on {}", root.tag());
            for element in &elements {
                for (key, value) in &element.attributes {
                    assert_ne!(key, "style", "{at}: {}", element.tag());
                    let is_number = !["NaN", "inf", "undefined"].iter().any(|word| value.contains(word));
                    assert!(is_number || key == "aria-label", "{at}: {}", element.tag());
                }
            }
            check_rectangles(&elements, &at);
        }
    }
}

/// Checks that an image's rectangles stay inside its view box.
fn check_rectangles(elements: &[markup::Element], link: &str) {
    let view: Vec<f64> = numbers(elements[0].get("viewBox").unwrap_or_default());
    let [left, top, width, height] = view[..] else { panic!("{link}: viewBox {view:?}") };
    for (at, element) in elements.iter().enumerate().filter(|(_, element)| element.name == "rect") {
        let get = |key| element.get(key).and_then(|value| value.parse::<f64>().ok()).unwrap_or(f64::NAN);
        let offsets = markup::ancestors(elements, at).filter_map(|above| translation(above.get("transform")?));
        let (x, y) = offsets.fold((get("x"), get("y")), |(x, y), (dx, dy)| (x + dx, y + dy));
        let is_in_x = left <= x && x + get("width") <= left + width;
        let is_in_y = top <= y && y + get("height") <= top + height;
        assert!(is_in_x && is_in_y, "{link}: {} in {view:?}", element.tag());
    }
}

/// Parses `translate(3 4)`, the only transform that the images use.
fn translation(transform: &str) -> Option<(f64, f64)> {
    let inner = transform.strip_prefix("translate(")?.strip_suffix(')')?;
    let [x, y] = numbers(inner)[..] else { return None };
    Some((x, y))
}

fn numbers(text: &str) -> Vec<f64> {
    text.split(' ').filter_map(|part| part.parse().ok()).collect()
}

/// An availability diagram must show its result, not only its inputs. In other labs' figures, the clients state the
/// result.
#[test]
fn availability_figures_show_their_result() {
    let availability =
        DESCRIPTORS.iter().find(|descriptor| descriptor.lab.id == "availability").expect("there is such a lab");
    let concepts = content::published_topics().filter_map(|topic| content::TextBundle::Concept(topic).texts());
    let figures = concepts.flat_map(|texts| &texts.concept).filter_map(|block| match block {
        content::Block::Figure(figure) if figure.lab == availability.lab.id => Some(figure),
        _ => None,
    });
    let mut n_figures = 0;
    for figure in figures {
        let query = query::encode_query(&figure.query);
        let report = (availability.report)(&query).text;
        let label = if report.contains("\nMission time: ") { "Reliability: " } else { "Availability: " };
        let result = report.lines().find_map(|line| line.strip_prefix(label)).expect("it has a result");
        let svg = render_svg(availability, &query).replace('\u{a0}', " ");
        assert!(svg.contains(&result.replace('\u{a0}', " ")), "{}: {result} is not in\n{svg}", figure.query);
        n_figures += 1;
    }
    assert!(n_figures > 5, "only {n_figures} figures were checked");
}
