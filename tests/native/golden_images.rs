//! Golden image tests and invariants for the labs' static SVG views, rendered natively.
//!
//! A lab's default image is stored as text with one tag per line, so that diffs are readable. Presets are stored as
//! hashes only. Changed images are written to an HTML page in `target/`: inspect it before updating the golden files.

use std::fs;
use std::path::{Path, PathBuf};

use faultline::content;
use faultline::labs::{EXHIBITS, Exhibit, PictureQuery};
use faultline::platform::query;
use faultline::ssg::render;
use faultline::ui::viewport::Room;
use faultline_model::prng::{self, Fnv1a};
use yew::prelude::*;

use crate::links::good_links;
use crate::markup;
use crate::project;

const FOLDER: &str = "tests/native/pictures/";
/// The suffixes of a lab's two golden files: its default image, and the hashes of its presets.
const AS_TEXT: &str = "-default.svg";
const AS_HASHES: &str = ".txt";
/// The name of the image with default settings.
const DEFAULT: &str = "default";

#[derive(Properties, PartialEq)]
struct PictureProps {
    exhibit: &'static Exhibit,
    query: String,
}

#[component]
fn Picture(props: &PictureProps) -> Html {
    (props.exhibit.picture)(&PictureQuery { query: props.query.clone(), room: Room::default() })
}

fn picture(exhibit: &'static Exhibit, query: &str) -> String {
    render::<Picture>(PictureProps { exhibit, query: query.to_owned() })
}

/// Renders a lab's images by name: `default`, then its presets. Each start tag begins a new line.
fn named(exhibit: &'static Exhibit) -> Vec<(&'static str, String)> {
    let presets = content::presets_of(exhibit.lab.id).iter();
    let presets = presets.map(|preset| (preset.id, query::from_readable(preset.scenario)));
    let queries = std::iter::once((DEFAULT, String::new())).chain(presets);
    let lined = |svg: String| svg.replace("><", ">\n<").replace(">\n</", "></") + "\n";
    queries.map(|(name, query)| (name, lined(picture(exhibit, &query)))).collect()
}

/// Formats an image's line in the hashes file.
fn hashed(name: &str, svg: &str) -> String {
    let mut hash = Fnv1a::default();
    hash.bytes(svg.as_bytes());
    format!("{name} {}\n", prng::short_name(hash.mixed()))
}

/// A golden file's path and expected contents.
type Golden = (PathBuf, String);

/// Returns a lab's golden files.
fn golden(exhibit: &Exhibit, pictures: &[(&str, String)]) -> [Golden; 2] {
    let path = |end: &str| project::root().join(format!("{FOLDER}{}{end}", exhibit.lab.id));
    let (default, presets) = pictures.split_first().expect("every lab has a default");
    let hashes = presets.iter().map(|(name, svg)| hashed(name, svg)).collect();
    [(path(AS_TEXT), default.1.clone()), (path(AS_HASHES), hashes)]
}

#[test]
fn pictures_look_as_in_the_golden_files() {
    let (mut files, mut changed) = (Vec::new(), String::new());
    for exhibit in EXHIBITS {
        let pictures = named(exhibit);
        let golden = golden(exhibit, &pictures);
        let [text, hashes] = golden.each_ref().map(|(path, _)| fs::read_to_string(path).unwrap_or_default());
        for (name, svg) in &pictures {
            let is_kept = if *name == DEFAULT { text == *svg } else { hashes.contains(&hashed(name, svg)) };
            if !is_kept {
                changed += &format!("<h2>{}, {name}</h2>\n{svg}", exhibit.lab.title);
            }
        }
        files.extend(golden);
    }
    if !changed.is_empty() {
        println!("Look at the pictures that changed: {}", shown(&changed).display());
    }
    for (path, expected) in files {
        expect_test::expect_file![path].assert_eq(&expected);
    }
}

/// Writes the images to an HTML page with the site's styles, and returns its path.
fn shown(pictures: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("pictures.html");
    let sheet = |name: &str| {
        let file = project::root().join("static/css").join(name);
        format!("<link rel=\"stylesheet\" href=\"file://{}\">\n", file.display())
    };
    let looks = ["site.css", "labs.css"].map(sheet).concat();
    let page = format!("<!doctype html>\n<meta charset=\"utf-8\">\n<title>Changed pictures</title>\n{looks}{pictures}");
    fs::write(&path, page).expect("the build folder can be written");
    path
}

#[test]
fn every_golden_file_belongs_to_a_lab() {
    let names = |exhibit: &Exhibit| [AS_TEXT, AS_HASHES].map(|end| format!("{FOLDER}{}{end}", exhibit.lab.id));
    let expected: Vec<String> = EXHIBITS.iter().flat_map(names).collect();
    let files = project::files().into_iter().map(|file| file.path);
    let orphans: Vec<String> = files.filter(|path| path.starts_with(FOLDER) && !expected.contains(path)).collect();
    assert!(orphans.is_empty(), "remove {orphans:?}: no lab has these names any more");
}

#[test]
fn a_picture_is_well_formed_and_has_a_name() {
    for exhibit in EXHIBITS {
        for query in good_links(exhibit) {
            let svg = picture(exhibit, &query);
            let at = format!("{}?{query}", exhibit.lab.id);
            let elements = markup::parse(&svg).unwrap_or_else(|fault| panic!("{at}: {fault}"));
            let root = elements.first().unwrap_or_else(|| panic!("{at}: no picture"));
            assert_eq!((root.name.as_str(), root.get("role")), ("svg", Some("img")), "{at}");
            assert!(root.get("aria-label").is_some_and(|label| label.len() > 10), "{at}: no label on {}", root.tag());
            for element in &elements {
                for (key, value) in &element.attributes {
                    assert_ne!(key, "style", "{at}: {}", element.tag());
                    let is_number = !["NaN", "inf", "undefined"].iter().any(|word| value.contains(word));
                    assert!(is_number || key == "aria-label", "{at}: {}", element.tag());
                }
            }
        }
    }
}

#[test]
fn a_picture_fits_into_its_own_view() {
    for exhibit in EXHIBITS {
        for query in good_links(exhibit) {
            let svg = picture(exhibit, &query);
            let elements = markup::parse(&svg).expect("tested above");
            let view: Vec<f64> = numbers(elements[0].get("viewBox").unwrap_or_default());
            let [left, top, width, height] = view[..] else { panic!("{}?{query}: viewBox {view:?}", exhibit.lab.id) };
            for (at, element) in elements.iter().enumerate().filter(|(_, element)| element.name == "rect") {
                let get = |key| element.get(key).and_then(|value| value.parse::<f64>().ok()).unwrap_or(f64::NAN);
                let moves = markup::ancestors(&elements, at).filter_map(|above| translation(above.get("transform")?));
                let (x, y) = moves.fold((get("x"), get("y")), |(x, y), (dx, dy)| (x + dx, y + dy));
                let is_in_x = left <= x && x + get("width") <= left + width;
                let is_in_y = top <= y && y + get("height") <= top + height;
                assert!(is_in_x && is_in_y, "{}?{query}: {} in {view:?}", exhibit.lab.id, element.tag());
            }
        }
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
fn systems_in_lessons_show_their_result() {
    let availability = EXHIBITS.iter().find(|exhibit| exhibit.lab.id == "availability").expect("there is such a lab");
    let concepts = content::open_topics().filter_map(|topic| content::Pack::Concept(topic).texts());
    let figures = concepts.flat_map(|texts| &texts.concept).filter_map(|block| match block {
        content::Block::Figure(figure) if figure.lab == availability.lab.id => Some(figure),
        _ => None,
    });
    let mut n_figures = 0;
    for figure in figures {
        let query = query::from_readable(&figure.query);
        let report = (availability.report)(&query).text;
        let result = report.lines().find_map(|line| line.strip_prefix("Availability: ")).expect("it has a result");
        let shown = picture(availability, &query).replace('\u{a0}', " ");
        assert!(shown.contains(&result.replace('\u{a0}', " ")), "{}: {result} is not in\n{shown}", figure.query);
        n_figures += 1;
    }
    assert!(n_figures > 5, "{n_figures} figures are few");
}
