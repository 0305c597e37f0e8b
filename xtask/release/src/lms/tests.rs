//! Builds the archive of a small site, and checks its catalogue, contents and reproducibility.

use super::*;
use serde_json::{Value, json};
use std::{fs, io::Read};
use xtask::files::TempDir;
use zip::ZipArchive;

const LISTING: &str = r#"[
    {"id": "cap", "title": "CAP & <consistency>", "cards": [["what-is-c", true]], "needs": {
        "pages": ["topics/cap/", "labs/cap/", "cards/cap/", "glossary/"],
        "chunks": ["cap", "studying", "definition"], "bundles": ["cards-cap.bin"]}},
    {"id": "traffic", "needs": {"pages": ["topics/traffic/"], "chunks": ["definition"], "bundles": ["cards-traffic.bin"]}}
]"#;

const CHUNK_LIST: &str = "cap assets/cap.bin\ncap_rest assets/shared.bin assets/cap_rest.bin\n\
                     cap_static assets/shared.bin assets/cap_static.bin\ncap_more assets/cap_more.bin\nquorum_rest assets/q.bin\n\
                     definition assets/definition.bin\nstudying_player assets/player.bin\n";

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
        ("glossary/index.html", "<p>".to_owned()),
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

fn archive_of(site: &TempDir) -> Result<Vec<u8>> {
    let player = TempDir::new(&[("course.html", "<html>"), ("course.js", ""), ("course.css", "p{}")]);
    let listing = TempDir::new(&[("courses.json", LISTING)]);
    write(&site.0, &player.0, &listing.0.join("courses.json"), CHUNK_LIST)?;
    files::read(&site.0.join("packages/files.zip"))
}

/// Returns the file contents of the small site's archive, by path.
fn entries() -> BTreeMap<String, String> {
    let bytes = archive_of(&site()).expect("the site can be packed");
    let mut archive = ZipArchive::new(Cursor::new(bytes)).expect("an archive");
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

fn catalogue() -> Value {
    serde_json::from_str(&entries()["catalogue.json"]).expect("valid JSON")
}

#[test]
fn the_catalogue_has_a_topics_details_and_exactly_its_files() {
    let files = [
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
    let expected =
        json!({ "id": "cap", "title": "CAP & <consistency>", "cards": [["what-is-c", true]], "files": files });
    assert_eq!(catalogue()["courses"][0], expected);
}

#[test]
fn the_catalogue_lists_the_player_the_licence_notices_and_the_page_for_decks() {
    let catalogue = catalogue();
    assert_eq!(catalogue["commonFiles"], json!(["LICENSE.txt", "course/course.css", "course/course.js"]));
    assert_eq!(catalogue["deckFiles"], json!(["site/assets/a.css", "site/assets/b.svg", "site/cards/index.html"]));
}

#[test]
fn the_archive_has_exactly_the_template_and_the_listed_files() {
    let catalogue = catalogue();
    let courses = &catalogue["courses"];
    let lists = [&catalogue["commonFiles"], &catalogue["deckFiles"], &courses[0]["files"], &courses[1]["files"]];
    let listed = lists.into_iter().filter_map(Value::as_array).flatten().filter_map(Value::as_str);
    let expected: BTreeSet<&str> = listed.chain(["catalogue.json", "course.html"]).collect();

    let entries = entries();
    assert_eq!(entries.keys().map(String::as_str).collect::<BTreeSet<_>>(), expected);
    assert_eq!(entries["LICENSE.txt"], "MIT License");
    assert!(!entries.contains_key("site/labs/quorum/index.html"), "no topic links to it");
}

#[test]
fn the_archive_is_reproducible() {
    assert!(archive_of(&site()).unwrap() == archive_of(&site()).unwrap());
}

#[test]
fn a_missing_content_bundle_is_an_error() {
    let site = site();
    fs::remove_file(site.0.join("assets/words-1/cards-cap.bin")).unwrap();
    let error = archive_of(&site).expect_err("a content bundle is missing");
    assert!(error.to_string().contains("content bundles are missing for cap"), "{error}");
}
