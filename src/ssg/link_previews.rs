//! Link previews for forums, wikis and messengers: Open Graph tags, oEmbed documents and preview images.
//!
//! All three are written at build time. Each page's head has its title, description and image URL (Open Graph,
//! <https://ogp.me>). A lab's head also links to an oEmbed document (<https://oembed.com>, version 1.0) with the HTML
//! of an iframe. `crates/previews` draws each page's image from [`image_spec`].
//!
//! Consumers need absolute URLs, which a static site only knows if it is built with `--site-url`. Without that, the
//! image URL is relative, which some consumers accept, and no oEmbed documents are written, since none could be used.

use faultline_lab_kit::descriptor::StaticViewProps;
use faultline_platform::content::{self, Lab, Topic};
use faultline_platform::route::Route;
use faultline_ui::ssr::render;
use yew::prelude::*;

use crate::labs::DESCRIPTORS;
use crate::pages::metadata;
use crate::pages::teach::embed_snippet::EmbedConfig;
use crate::pages::teach::embed_snippet::markup::{escape_html, iframe, oembed_url, title};

/// The folder of the preview images.
pub const IMAGE_FOLDER: &str = "pictures/";
/// The size of a preview image in pixels, as drawn by `crates/previews`.
const IMAGE_SIZE: (u32, u32) = (1_200, 630);
/// The iframe width declared in oEmbed, in pixels. The iframe itself fills its container.
const OEMBED_WIDTH: u32 = 900;

/// Returns the file stem of a page's preview image, such as `labs-quorum`.
pub fn image_name(route: &Route) -> String {
    match route.path().trim_end_matches('/') {
        "" => "home".to_owned(),
        path => path.replace('/', "-"),
    }
}

/// Returns a page's Open Graph and oEmbed tags. `site` is the absolute URL of the site root, if known.
pub fn head_tags(route: &Route, site: Option<&str>, has_image: bool) -> String {
    let mut head = String::new();
    for (property, content) in open_graph_properties(route, site, has_image) {
        head += &format!("<meta property=\"{property}\" content=\"{}\">", escape_html(&content));
    }

    let card = if has_image { "summary_large_image" } else { "summary" };
    head += &format!("<meta name=\"twitter:card\" content=\"{card}\">");

    if let Some(site) = site
        && let Route::Lab(lab) = route
    {
        head += &format!(
            "<link rel=\"alternate\" type=\"application/json+oembed\" href=\"{}\" title=\"{}\">",
            escape_html(&oembed_url(lab, site)),
            escape_html(&route.title())
        );
    }
    head
}

fn open_graph_properties(route: &Route, site: Option<&str>, has_image: bool) -> Vec<(&'static str, String)> {
    let mut properties = vec![
        ("og:site_name", "Faultline".to_owned()),
        ("og:type", "website".to_owned()),
        ("og:title", route.title()),
        ("og:description", metadata::description(route)),
    ];
    if has_image {
        let root = site.unwrap_or("./");
        properties.extend([
            ("og:image", format!("{root}{IMAGE_FOLDER}{}.png", image_name(route))),
            ("og:image:type", "image/png".to_owned()),
            ("og:image:width", IMAGE_SIZE.0.to_string()),
            ("og:image:height", IMAGE_SIZE.1.to_string()),
            ("og:image:alt", alt_text(route)),
        ]);
    }
    if let Some(site) = site {
        properties.push(("og:url", format!("{site}{}", route.path())));
    }
    properties
}

/// Returns the alt text of a page's preview image.
fn alt_text(route: &Route) -> String {
    match lab_of(route) {
        Some(lab) => format!("{}, and a picture from the lab “{}”", route.title(), lab.title),
        None => route.title(),
    }
}

/// Returns a lab's oEmbed document, for the site at the absolute URL `site`.
pub fn oembed(lab: &'static Lab, site: &str) -> String {
    let config = EmbedConfig::for_lab(lab);
    let image = format!("{site}{IMAGE_FOLDER}{}.png", image_name(&Route::Lab(lab)));
    let texts = [
        ("version", "1.0"),
        ("type", "rich"),
        ("provider_name", "Faultline"),
        ("provider_url", site),
        ("title", &title(&config)),
        ("thumbnail_url", &image),
        ("html", iframe(&config, site).trim_end()),
    ]
    .map(|(key, value)| format!("  \"{key}\": {}", json_string(value)));
    let numbers = [
        ("width", OEMBED_WIDTH),
        ("height", config.height),
        ("thumbnail_width", IMAGE_SIZE.0),
        ("thumbnail_height", IMAGE_SIZE.1),
        ("cache_age", 86_400),
    ]
    .map(|(key, value)| format!("  \"{key}\": {value}"));
    format!("{{\n{}\n}}\n", [texts.as_slice(), &numbers].concat().join(",\n"))
}

/// Encodes a JSON string literal.
fn json_string(text: &str) -> String {
    let mut quoted = String::from("\"");
    for c in text.chars() {
        match c {
            '"' | '\\' => quoted.extend(['\\', c]),
            c if u32::from(c) < 0x20 => quoted.push_str(&format!("\\u{:04x}", u32::from(c))),
            c => quoted.push(c),
        }
    }
    quoted + "\""
}

/// Returns the input from which `crates/previews` draws a page's image: title, description and CSS classes on one line
/// each, then the lab's SVG.
pub fn image_spec(route: &Route) -> String {
    let (class, image) = match lab_of(route) {
        Some(lab) => {
            (format!("page lab {} simulated", lab.id), render::<DefaultView>(DefaultViewProps { lab: lab.id }))
        }
        None => (String::new(), String::new()),
    };
    let title = match route {
        // The home page's own title is a sentence, meant for the browser tab.
        Route::Home => "A playground for reliable distributed systems".to_owned(),
        route => route.title(),
    };
    format!("{title}\n{}\n{class}\n{image}", metadata::description(route))
}

/// Returns the lab shown in a page's preview: the page's own, or its topic's first.
fn lab_of(route: &Route) -> Option<&'static Lab> {
    let first_lab = |topic: &Topic| topic.labs.first().and_then(|id| content::lab(id));
    match route {
        Route::Lab(lab) => Some(lab),
        Route::Topic(topic) | Route::TopicCards(topic) => first_lab(topic),
        _ => None,
    }
}

#[derive(Properties, PartialEq)]
struct DefaultViewProps {
    lab: &'static str,
}

/// A lab's static view with default settings.
#[component]
fn DefaultView(props: &DefaultViewProps) -> Html {
    let descriptor = DESCRIPTORS.iter().find(|descriptor| descriptor.lab.id == props.lab);
    descriptor.map(|descriptor| (descriptor.static_view)(&StaticViewProps::default())).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use expect_test::expect;

    use super::*;

    const SITE: &str = "https://example.org/faultline/";

    #[test]
    fn a_page_has_open_graph_tags() {
        let one_per_line = |head: String| head.replace("><", ">\n<");
        expect![[r#"
            <meta property="og:site_name" content="Faultline">
            <meta property="og:type" content="website">
            <meta property="og:title" content="Glossary">
            <meta property="og:description" content="The terms of reliable distributed systems, each in a sentence or two.">
            <meta property="og:image" content="./pictures/glossary.png">
            <meta property="og:image:type" content="image/png">
            <meta property="og:image:width" content="1200">
            <meta property="og:image:height" content="630">
            <meta property="og:image:alt" content="Glossary">
            <meta name="twitter:card" content="summary_large_image">"#]]
        .assert_eq(&one_per_line(head_tags(&Route::Glossary, None, true)));
    }

    #[test]
    fn urls_are_absolute_when_the_site_url_is_known() {
        let head = head_tags(&Route::lab("quorum"), Some(SITE), true);
        for part in [
            "og:image\" content=\"https://example.org/faultline/pictures/labs-quorum.png\"",
            "og:url\" content=\"https://example.org/faultline/labs/quorum/\"",
            "json+oembed\" href=\"https://example.org/faultline/oembed/quorum.json\"",
        ] {
            assert!(head.contains(part), "{part} in {head}");
        }
    }

    #[test]
    fn every_page_has_its_own_preview_image() {
        let mut names: Vec<String> = Route::all().iter().map(image_name).collect();
        names.sort();
        names.dedup();
        assert_eq!(names.len(), Route::all().len());
        for route in Route::all() {
            let spec = image_spec(&route);
            let lines: Vec<&str> = spec.splitn(4, '\n').collect();
            assert!(!lines[0].is_empty() && lines[1].len() > 20, "{}", route.path());
            assert_eq!(lines[3].starts_with("<svg"), !lines[2].is_empty(), "{}", route.path());
            assert_eq!(lines[2].is_empty(), lab_of(&route).is_none(), "{}", route.path());
            let head = head_tags(&route, None, true);
            for property in ["og:title", "og:description", "og:image", "og:image:alt"] {
                assert!(head.contains(&format!("\"{property}\" content=\"")), "{property} of {}", route.path());
            }
            assert!(!head.contains("content=\"\""), "{}: {head}", route.path());
        }
    }

    #[test]
    fn oembed_documents_have_the_required_fields() {
        expect![[r#"
            {
              "version": "1.0",
              "type": "rich",
              "provider_name": "Faultline",
              "provider_url": "https://example.org/faultline/",
              "title": "CAP theorem: The network splits. Do you refuse to answer, or risk a wrong answer?",
              "thumbnail_url": "https://example.org/faultline/pictures/labs-cap.png",
              "html": "<iframe src=\"https://example.org/faultline/labs/cap/?embed=1&amp;fit=600\" title=\"CAP theorem: The network splits. Do you refuse to answer, or risk a wrong answer?\" width=\"100%\" height=\"600\" loading=\"lazy\" allow=\"clipboard-write; fullscreen\"></iframe>",
              "width": 900,
              "height": 600,
              "thumbnail_width": 1200,
              "thumbnail_height": 630,
              "cache_age": 86400
            }
        "#]]
        .assert_eq(&oembed(content::lab("cap").expect("a lab"), SITE));
    }

    #[test]
    fn json_strings_are_escaped() {
        assert_eq!(json_string("a \"b\" \\ \n"), "\"a \\\"b\\\" \\\\ \\u000a\"");
    }
}
