//! Builds the LMS packages of a small site, and checks their contents, manifests and reproducibility.

use super::*;
use ::zip::ZipArchive;
use std::{
    collections::BTreeMap,
    fs,
    io::{Cursor, Read},
};
use xtask::files::TempDir;

const LISTING: &str = "topic\tcap\tCAP & <consistency>\tWhat must be given up?\n\
    step\tread\ttopics/cap/\tCAP\nstep\tlab\tlabs/cap/\tCAP lab\nstep\tcards\tcards/cap/\tCards: 100 %\n\
    also\tglossary/\nwords\tcards-cap.bin\ncard\twhat-is-c\tmarked\ncard\twhat-is-a\ttold\n\
    chunk\tcap\nchunk\tstudying\nchunk\tdefinition\n\
    topic\ttraffic\tTraffic\tWho answers?\nstep\tread\ttopics/traffic/\tTraffic\nwords\tcards-traffic.bin\n\
    chunk\tdefinition\ncard\tproxy\ttold\n";

const CHUNK_LIST: &str = "cap assets/cap.bin\ncap_rest assets/shared.bin assets/cap_rest.bin\n\
                     cap_static assets/shared.bin assets/cap_static.bin\ncap_more assets/cap_more.bin\nquorum_rest assets/q.bin\n\
                     definition assets/definition.bin\nstudying_player assets/player.bin\n";

/// The real template, so that the tests catch an unfilled placeholder.
const TEMPLATE: &str = include_str!("../../../../static/course/course.html");

fn site() -> TempDir {
    let page = |style: &str| {
        format!("<link href=\"../../assets/{style}\"><a href=\"../../labs/quorum/\">an unpackaged page</a>")
    };
    let files = [
        ("index.html", "<p>".to_owned()),
        ("LICENSE.txt", "MIT License".to_owned()),
        ("topics/cap/index.html", page("a.css")),
        ("topics/traffic/index.html", page("a.css")),
        ("cards/cap/index.html", page("a.css")),
        ("cards/index.html", "<link href=\"../assets/a.css\">".to_owned()),
        ("labs/cap/index.html", page("boot.js")),
        ("labs/quorum/index.html", page("lab.css")),
        ("glossary/index.html", "<a href=\"../packages/faultline-scorm12-all-topics.zip\">a download</a>".to_owned()),
        ("assets/a.css", "p { background: url(./b.svg) }".to_owned()),
        ("assets/b.svg", "<svg/>".to_owned()),
        ("assets/lab.css", "p{}".to_owned()),
        ("assets/boot.js", "if (isAsked) import(\"./print.js\");".to_owned()),
        ("assets/print.js", "new URL(\"./lab.css\", here)".to_owned()),
        ("assets/cap.bin", "lab".to_owned()),
        ("assets/cap_rest.bin", "tabs".to_owned()),
        ("assets/cap_more.bin", "more".to_owned()),
        ("assets/cap_static.bin", "static view".to_owned()),
        ("assets/definition.bin", "glossary popup".to_owned()),
        ("assets/player.bin", "card pictures".to_owned()),
        ("assets/shared.bin", "shared".to_owned()),
        ("assets/q.bin", "of another lab".to_owned()),
        ("assets/words-1/cards-cap.bin", "words".repeat(100)),
        ("assets/words-1/cards-traffic.bin", "other words".to_owned()),
    ];
    TempDir::new(&files)
}

fn player() -> TempDir {
    TempDir::new(&[
        ("course.html", TEMPLATE),
        ("course.js", "import \"./lms.js\";"),
        ("lms.js", ""),
        ("course.css", "p{}"),
    ])
}

/// Returns the small site's packages by file name.
fn packages() -> BTreeMap<String, Vec<u8>> {
    let (site, player, listing) = (site(), player(), TempDir::new(&[("courses.txt", LISTING)]));
    write(&site.0, &player.0, &listing.0.join("courses.txt"), CHUNK_LIST).expect("the site can be packed");
    let dir = site.0.join(PACKAGES_DIR);
    let names = files::list(&dir).expect("the packages can be listed");
    names.into_iter().map(|name| (name.clone(), fs::read(dir.join(name)).expect("a package"))).collect()
}

/// Returns a package's file contents by path.
fn entries(package: &[u8]) -> BTreeMap<String, String> {
    let mut archive = ZipArchive::new(Cursor::new(package)).expect("an archive");
    let mut entries = BTreeMap::new();
    for index in 0..archive.len() {
        let mut entry = archive.by_index(index).expect("an entry");
        let mut text = String::new();
        entry.read_to_string(&mut text).expect("an entry that can be read");
        let name = entry.name().expect("a name").into_owned();
        assert!(entries.insert(name.clone(), text).is_none(), "duplicate entry {name}");
    }
    entries
}

#[test]
fn builds_scorm_packages_per_topic_and_a_complete_package_per_standard() {
    let names: Vec<String> = packages().into_keys().collect();
    let expected = [
        "faultline-cmi5.zip",
        "faultline-scorm12-all-topics.zip",
        "faultline-scorm12-cap.zip",
        "faultline-scorm12-traffic.zip",
        "faultline-scorm12.zip",
        "faultline-scorm2004-all-topics.zip",
        "faultline-scorm2004-cap.zip",
        "faultline-scorm2004-traffic.zip",
        "faultline-scorm2004.zip",
    ];
    assert_eq!(names, expected);
}

#[test]
fn a_package_contains_exactly_the_files_of_its_topic() {
    let packages = packages();
    let paths: Vec<String> = entries(&packages["faultline-scorm12-cap.zip"]).into_keys().collect();
    let expected = [
        "LICENSE.txt",
        "cap.html",
        "course/course.css",
        "course/course.js",
        "course/lms.js",
        "imsmanifest.xml",
        "site/assets/a.css",
        "site/assets/b.svg",
        "site/assets/boot.js",
        "site/assets/cap.bin",
        "site/assets/cap_more.bin",
        "site/assets/cap_rest.bin",
        "site/assets/cap_static.bin",
        "site/assets/definition.bin",
        "site/assets/lab.css",
        "site/assets/player.bin",
        "site/assets/print.js",
        "site/assets/shared.bin",
        "site/assets/words-1/cards-cap.bin",
        "site/cards/cap/index.html",
        "site/glossary/index.html",
        "site/labs/cap/index.html",
        "site/topics/cap/index.html",
    ];
    assert_eq!(paths, expected);
    let complete = entries(&packages["faultline-scorm12.zip"]);
    assert!(complete.contains_key("cap.html") && complete.contains_key("traffic.html"));
    assert!(complete.contains_key("site/cards/index.html"), "a lecturer's deck needs it");
    assert!(!complete.contains_key("site/labs/quorum/index.html"), "no topic links to it");
}

#[test]
fn every_package_contains_the_licence_notices() {
    for (name, bytes) in packages() {
        assert_eq!(entries(&bytes).get("LICENSE.txt").map(String::as_str), Some("MIT License"), "{name}");
    }
}

/// An LMS matches a new upload to the students' saved state by these identifiers.
#[test]
fn itemised_packages_keep_their_identifiers_and_a_combined_package_has_one_item() {
    let packages = packages();
    let identifiers = |name: &str| -> Vec<String> {
        let text = entries(&packages[name]).remove("imsmanifest.xml").expect("a manifest");
        let manifest = roxmltree::Document::parse(&text).expect("well-formed XML");
        let nodes =
            manifest.descendants().filter(|node| node.has_local_name("manifest") || node.has_local_name("item"));
        nodes.filter_map(|node| node.attribute("identifier")).map(str::to_owned).collect()
    };
    assert_eq!(identifiers("faultline-scorm12.zip"), ["faultline", "item-cap", "item-traffic"]);
    assert_eq!(identifiers("faultline-scorm12-cap.zip"), ["faultline-cap", "item-cap"]);
    assert_eq!(identifiers("faultline-scorm12-all-topics.zip"), ["faultline-all-topics", "item-all-topics"]);
}

#[test]
fn packages_are_reproducible() {
    assert!(packages() == packages());
}

/// Returns the paths that a manifest lists.
fn listed_files(manifest: &roxmltree::Document) -> BTreeSet<String> {
    let elements = |name: &'static str| manifest.descendants().filter(move |node| node.tag_name().name() == name);
    let files = elements("file").filter_map(|node| node.attribute("href")).map(str::to_owned);
    files.chain(elements("url").filter_map(|node| node.text()).map(str::to_owned)).collect()
}

#[test]
fn manifests_are_well_formed_and_list_exactly_the_packaged_files() {
    for (name, bytes) in packages() {
        let entries = entries(&bytes);
        let file = if name.contains("cmi5") { "cmi5.xml" } else { "imsmanifest.xml" };
        let manifest = roxmltree::Document::parse(&entries[file]).unwrap_or_else(|error| panic!("{name}: {error}"));
        let mut expected: BTreeSet<String> = entries.keys().filter(|path| *path != file).cloned().collect();
        if name.contains("cmi5") {
            expected.retain(|path| path.ends_with(".html") && !path.contains('/')); // cmi5 lists only the launch pages
        }
        assert_eq!(listed_files(&manifest), expected, "{name}");
    }
}

#[test]
fn manifests_declare_every_identifier_they_use() {
    for (name, bytes) in packages().into_iter().filter(|(name, _)| !name.contains("cmi5")) {
        let text = entries(&bytes).remove("imsmanifest.xml").expect("a manifest");
        let manifest = roxmltree::Document::parse(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        let values_of = |attribute: &str| -> Vec<String> {
            manifest.descendants().filter_map(|node| node.attribute(attribute)).map(str::to_owned).collect()
        };
        let declared = values_of("identifier");
        assert_eq!(declared.iter().collect::<BTreeSet<_>>().len(), declared.len(), "{name}: duplicate identifier");
        let used = [values_of("identifierref"), values_of("default")].concat();
        assert!(used.len() >= 3 && used.iter().all(|id| declared.contains(id)), "{name}: {used:?}");
        let title = manifest.descendants().find(|node| node.has_local_name("item")).and_then(|item| item.first_title());
        let expected = match &name {
            name if name.ends_with("-traffic.zip") => "Traffic",
            name if name.ends_with("-all-topics.zip") => "The whole course",
            _ => "CAP & <consistency>",
        };
        assert_eq!(title.as_deref(), Some(expected), "{name}");
    }
}

/// XML node queries that ignore namespaces.
trait NodeExt {
    fn has_local_name(&self, name: &str) -> bool;
    fn first_title(&self) -> Option<String>;
}

impl NodeExt for roxmltree::Node<'_, '_> {
    fn has_local_name(&self, name: &str) -> bool {
        self.tag_name().name() == name
    }

    fn first_title(&self) -> Option<String> {
        let title = self.children().find(|node| node.has_local_name("title"))?;
        title.text().map(str::to_owned)
    }
}

#[test]
fn launch_pages_obey_the_csp_and_load_only_packaged_files() {
    for (name, bytes) in packages() {
        let entries = entries(&bytes);
        for (path, page) in entries.iter().filter(|(path, _)| path.ends_with(".html") && !path.contains('/')) {
            let tags = faultline_strict_html::parse(page).expect("well-formed HTML");
            let policy = tags.iter().find_map(|tag| tag.get("http-equiv").and(tag.get("content"))).expect("a policy");
            assert!(policy.starts_with("default-src 'none'; script-src 'self';"), "{policy}");
            assert_eq!(policy.contains("connect-src 'none'"), !name.contains("cmi5"), "{name}: {policy}");
            for tag in &tags {
                let target = tag.get("src").or_else(|| tag.get("href").filter(|_| tag.name == "link"));
                assert!(target.is_none_or(|target| entries.contains_key(target)), "{path}: {target:?}");
                let is_data = tag.get("type") == Some("application/json");
                assert!(tag.name != "script" || is_data || tag.text.is_empty(), "{path}: an inline script");
                assert!(tag.attributes.iter().all(|(name, _)| *name != "style" && !name.starts_with("on")), "{path}");
            }
        }
    }
}

#[test]
fn launch_data_cannot_close_its_script_element() {
    let courses = listing::parse(LISTING).expect("a list");
    let text = launch_data(Standard::Scorm12, &Item::from_course(&courses[0]));
    assert!(!text.contains('<') && !text.contains('%'), "{text}");
    let start =
        r#"{"standard":"scorm12","id":"cap","title":"CAP \u0026 \u003cconsistency\u003e","steps":[{"kind":"read","#;
    assert!(text.starts_with(start), "{text}");
    assert!(text.ends_with(r#""also":["glossary/"],"cards":[["what-is-c",true],["what-is-a",false]]}"#), "{text}");
    assert_eq!(json_string("a\"\\\n</script>\u{2028}ä"), r#""a\"\\\u000a\u003c/script\u003e\u2028ä""#);
}

#[test]
fn an_invalid_listing_is_rejected_with_its_line_number() {
    let check = |text: &str, expected: &str| {
        let error = listing::parse(text).expect_err(expected).to_string();
        assert!(error.contains(expected), "{error}");
    };
    check("", "is empty");
    check("card\tx\ttold\n", "line 1");
    check("topic\ta\tA\tA?\nnonsense\n", "line 2: `nonsense`");
}

#[test]
fn a_missing_content_bundle_is_an_error() {
    let (site, player) = (site(), player());
    fs::remove_file(site.0.join("assets/words-1/cards-cap.bin")).unwrap();
    let listing = TempDir::new(&[("courses.txt", LISTING)]);
    let error =
        write(&site.0, &player.0, &listing.0.join("courses.txt"), CHUNK_LIST).expect_err("a content bundle is missing");
    assert!(format!("{error:#}").contains("content bundles are missing for cap"), "{error:#}");
}
