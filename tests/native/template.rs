//! How the prerenderer fills in the HTML template.

use faultline::ssg::Template;
use faultline_platform::route::Route;

const TEMPLATE: &str = "<html data-root=\"./\"><title>Faultline</title><meta content=\"%DESCRIPTION%\">\
                        <link href=\"./a.css\"><!-- preloads --></head><div id=\"app\"></div>";

fn template() -> Template {
    Template::new(TEMPLATE, "quorum p/chunk.wasm p/quorum.wasm\ncap p/cap.wasm\n", "words/".to_owned())
}

#[test]
fn a_nested_page_uses_relative_urls() {
    let html = template().page(&Route::parse("topics/reliability/"), None);
    for part in [
        "data-root=\"../../\"",
        "href=\"../../a.css\"",
        "· Faultline</title>",
        "href=\"../../quiz/\"",
        "/concept-reliability.bin\" as=\"fetch\"",
    ] {
        assert!(html.contains(part), "{part} in {html}");
    }
}

#[test]
fn a_page_preloads_only_its_own_chunk() {
    let html = |path: &str| template().page(&Route::parse(path), None);
    assert!(html("labs/quorum/").contains("href=\"../../p/quorum.wasm\" as=\"fetch\""));
    assert!(!html("labs/cap/").contains("quorum.wasm") && !html("").contains("quorum.wasm"));
}

#[test]
fn any_change_gives_a_new_release_hash() {
    let release = |text: &str, chunks: &str| Template::new(text, chunks, String::new()).shell("/");
    let page = "<html data-release=\"\">";
    assert!(release(page, "").starts_with("<html data-release=\"") && !release(page, "").contains("\"\""));
    assert_eq!(release(page, "a b"), release(page, "a b"));
    assert_ne!(release(page, "a b"), release(page, "a c"));
}

#[test]
fn the_shell_has_an_empty_app_element() {
    let html = template().shell("/course/");
    assert!(html.contains("href=\"/course/a.css\"") && html.contains("<div id=\"app\"></div>"), "{html}");
}

#[test]
fn the_404_page_uses_the_base_path() {
    let html = template().page(&Route::NotFound(String::new()), Some("/course/"));
    assert!(html.contains("data-root=\"/course/\"") && html.contains("href=\"/course/search/\""), "{html}");
}

#[test]
fn every_page_can_be_read_without_wasm_and_has_no_frame() {
    let template = template();
    for route in Route::all() {
        let html = template.page(&route, None);
        assert!(html.matches("<h1").count() == 1, "one h1 on {}", route.path());
        let main = &html[html.find("<main").unwrap()..html.find("</main>").unwrap()];
        assert!(main.len() > 250 && main.contains("</p>"), "{} has text", route.path());
        assert!(!html.contains("<iframe"), "no frame on {}", route.path());
        assert!(!html.contains("style="), "no inline style on {}", route.path());
    }
}
