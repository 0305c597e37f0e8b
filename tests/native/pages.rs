//! Checks every prerendered page as a search engine, a screen reader or a browser without JavaScript sees it.
//!
//! The site is generated once into a temporary folder, from the template that `trunk serve` uses. What the release
//! build adds (hashed asset names, the boot script) is covered by the end-to-end tests instead.

use std::collections::BTreeSet;
use std::fs;
use std::sync::LazyLock;

use clap::Parser;
use faultline::app::{App, AppProps};
use faultline::labs;
use faultline::ssg::Options;
use faultline_platform::content::TextBundle;
use faultline_platform::navigation::{BaseUrl, Location};
use faultline_platform::route::Route;
use faultline_ui::ssr::render;

use crate::markup::{self, Element};
use crate::project::{self, TemporaryFolder};
use crate::reports;

struct Page {
    /// Relative to the site root, such as `topics/reliability/index.html`.
    path: String,
    elements: Vec<Element>,
}

impl Page {
    fn ids(&self) -> impl Iterator<Item = &str> {
        self.elements.iter().filter_map(|element| element.get("id"))
    }

    fn by_tag<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a Element> {
        self.elements.iter().filter(move |element| element.name == name)
    }
}

static PAGES: LazyLock<Vec<Page>> = LazyLock::new(|| {
    let out = TemporaryFolder::new("site");
    // Make the template's URLs relative, as the build does.
    let text = fs::read_to_string(project::root().join("index.html")).expect("the template").replace("=\"/", "=\"./");
    let template = out.path().join("template");
    fs::write(&template, text).expect("a file");
    let [template, folder] = [&template, out.path()].map(|path| path.display().to_string());
    let options = Options::parse_from(["pages", "--template", &template, "--out", &folder]);
    let Ok(n_pages) = options.write_site() else { panic!("the site can be written") };
    let routes = Route::all().into_iter().map(|route| format!("{}index.html", route.path()));
    let paths: Vec<String> = routes.chain(["404.html".to_owned()]).collect();
    assert_eq!(n_pages, paths.len());
    let page = |path: String| {
        let html = fs::read_to_string(out.path().join(&path)).unwrap_or_else(|error| panic!("{path}: {error}"));
        let elements = markup::parse(&html).unwrap_or_else(|error| panic!("{path}: {error}"));
        let content_folder = elements.iter().find_map(|element| element.get("data-words")).expect("a content folder");
        for bundle in TextBundle::all() {
            let (file, _) =
                resolve(&path, &format!("{content_folder}{}.bin", bundle.name())).expect("a file of the site");
            assert!(out.path().join(&file).is_file(), "{path} does not lead to {file}");
        }
        Page { path, elements }
    };
    paths.into_iter().map(page).collect()
});

/// Runs a check on every page, and fails with all errors found.
fn check(errors: impl Fn(&Page) -> Vec<String>) {
    let all: Vec<String> =
        PAGES.iter().flat_map(|page| errors(page).into_iter().map(|error| format!("{}: {error}", page.path))).collect();
    assert!(all.is_empty(), "{} errors\n{}", all.len(), all.join("\n"));
}

#[test]
fn every_page_has_a_title_main_language_and_description() {
    check(|page| {
        let mut errors = Vec::new();
        for name in ["h1", "main", "title"] {
            // SVG elements may have their own `<title>`.
            let is_in_svg = |at| markup::ancestors(&page.elements, at).any(|above| above.name == "svg");
            let n = (0..page.elements.len()).filter(|&at| page.elements[at].name == name && !is_in_svg(at)).count();
            if n != 1 {
                errors.push(format!("has {n} <{name}>"));
            }
        }
        if page.elements[0].get("lang") != Some("en") {
            errors.push("has no `lang` attribute".to_owned());
        }
        let description = page.by_tag("meta").find(|meta| meta.get("name") == Some("description"));
        let text = description.and_then(|meta| meta.get("content")).unwrap_or_default();
        if text.len() < 20 || text.contains('%') && !text.contains(" %") {
            errors.push(format!("has the invalid description `{text}`"));
        }
        errors
    });
}

#[test]
fn no_two_pages_have_the_same_title_or_heading() {
    for name in ["title", "h1"] {
        let mut seen = BTreeSet::new();
        check(|page| page.by_tag(name).filter(|it| it.text.trim().is_empty()).map(Element::tag).collect());
        for page in PAGES.iter() {
            // Any later `<title>` belongs to a picture.
            let text = page.by_tag(name).take(1).map(|element| element.text.trim()).collect::<String>();
            assert!(seen.insert((name, text.clone())), "{}: <{name}> `{text}` is also used by another page", page.path);
        }
    }
}

#[test]
fn ids_are_unique_on_each_page() {
    check(|page| {
        let mut seen = BTreeSet::new();
        page.ids().filter(|id| !seen.insert(*id)).map(|id| format!("the id `{id}` is used twice")).collect()
    });
}

#[test]
fn headings_do_not_skip_levels() {
    check(|page| {
        let level = |element: &Element| match element.name.as_bytes() {
            [b'h', digit @ b'1'..=b'6'] => Some(digit - b'0'),
            _ => None,
        };
        let headings: Vec<(u8, &Element)> =
            page.elements.iter().filter_map(|element| Some((level(element)?, element))).collect();
        let before = std::iter::once(0).chain(headings.iter().map(|(level, _)| *level));
        let skips = headings.iter().zip(before).filter(|((level, _), before)| *level > before + 1);
        skips.map(|((level, it), before)| format!("h{before} is followed by h{level} `{}`", it.text)).collect()
    });
}

/// Resolves a link on a page to a file relative to the site root, and a fragment.
fn resolve(page: &str, href: &str) -> Result<(String, Option<String>), String> {
    let (url, fragment) = match href.split_once('#') {
        Some((url, fragment)) => (url, Some(fragment.to_owned())),
        None => (href, None),
    };
    let path = url.split('?').next().unwrap_or_default();
    if path.is_empty() && !url.starts_with('?') && fragment.is_some() {
        return Ok((page.to_owned(), fragment));
    }
    let mut parts: Vec<&str> = page.split('/').collect();
    parts.pop();
    if path.starts_with('/') {
        parts.clear();
    }
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." => drop(parts.pop().ok_or_else(|| format!("`{href}` leaves the site"))?),
            name => parts.push(name),
        }
    }
    let is_folder = path.is_empty() || path.ends_with('/');
    let file = if is_folder { parts.into_iter().chain(["index.html"]).collect() } else { parts };
    Ok((file.join("/"), fragment))
}

#[test]
fn relative_urls_resolve_as_in_a_browser() {
    fn check(page: &str, href: &str, expected: Result<(&str, Option<&str>), &str>) {
        let expected = expected.map(|(file, fragment)| (file.to_owned(), fragment.map(str::to_owned)));
        assert_eq!(resolve(page, href), expected.map_err(str::to_owned), "{href} on {page}");
    }
    check("topics/a/index.html", "../../cards/?x=1#y", Ok(("cards/index.html", Some("y"))));
    check("topics/a/index.html", "#y", Ok(("topics/a/index.html", Some("y"))));
    check("index.html", "./", Ok(("index.html", None)));
    check("404.html", "/static/icon.svg", Ok(("static/icon.svg", None)));
    check("cards/index.html", "../../x", Err("`../../x` leaves the site"));
}

/// The files that only a release build adds. The build itself checks that they exist.
const DOWNLOADS: [&str; 2] = ["faultline.html", "LICENSE.txt"];

/// Returns the problem with one URL on a page, if any.
fn url_error(page: &Page, element: &Element, href: &str) -> Option<String> {
    if href.starts_with("https://") {
        return (element.get("rel") != Some("external")).then(|| format!("`{href}` is not marked as external"));
    }
    // The 404 page tries this script in every parent folder.
    let href = if page.path == "404.html" && href.ends_with("/lost.js") { "./lost.js" } else { href };
    let (file, fragment) = match resolve(&page.path, href) {
        Ok(target) => target,
        Err(error) => return Some(error),
    };
    let Some(target) = PAGES.iter().find(|page| page.path == file) else {
        let is_content = element.get("rel") == Some("preload") && file.starts_with("assets/words-");
        // Files in `static/root/` are served from the site root.
        let is_file = ["", "static/root/"].iter().any(|folder| project::root().join(folder).join(&file).is_file());
        // xtask generates this one, and checks the link when it verifies a development build.
        let is_generated = file == "static/css/labs.css";
        let is_asset = element.name != "a" && (is_content || is_file || is_generated);
        return (!is_asset && !DOWNLOADS.contains(&file.as_str())).then(|| format!("`{href}` is a broken link"));
    };
    let exists = fragment.as_deref().is_none_or(|fragment| target.ids().any(|id| id == fragment));
    (!exists).then(|| format!("`{href}`: there is no such id on {file}"))
}

#[test]
fn no_link_is_broken() {
    check(|page| {
        // Trunk removes these elements from the template.
        let elements = page.elements.iter().filter(|element| element.get("data-trunk").is_none());
        let urls = elements.flat_map(|element| {
            let urls = [element.get("href"), element.get("src")].into_iter().flatten();
            urls.map(move |url| (element, url))
        });
        urls.filter_map(|(element, url)| url_error(page, element, url)).collect()
    });
}

/// Trunk serves the same page at every URL, including nested ones.
#[test]
fn the_trunk_template_uses_absolute_paths() {
    for file in ["index.html", "Trunk.toml"] {
        let text = std::fs::read_to_string(project::root().join(file)).expect("the project has it");
        for name in [" src=\"", " href=\"", "data-js=\"", "data-wasm=\"", "data-root=\"", "data-words=\""] {
            let urls = text.match_indices(name).map(|(at, _)| &text[at + name.len()..]);
            let mut others = urls.filter(|url| !url.starts_with('/'));
            assert_eq!(others.next().map(|url| url.split('"').next()), None, "{file}");
        }
    }
}

#[test]
fn lab_links_parse_without_warnings() {
    check(|page| {
        let links = page.by_tag("a").filter_map(|link| link.get("href"));
        let to_labs = links.filter_map(|href| {
            let (path, query) = href.split_once('?')?;
            let id = path.trim_end_matches('/').rsplit_once("labs/")?.1;
            // The app opens the story editor itself.
            Some((labs::descriptor(id)?, query)).filter(|_| query != "edit=new")
        });
        let warnings = to_labs.flat_map(|(lab, query)| {
            reports::report(lab, query).warnings.into_iter().map(move |warning| (query, warning))
        });
        warnings.map(|(query, warning)| format!("{query}: {warning}")).collect()
    });
}

#[test]
fn id_references_resolve_on_their_page() {
    const REFERENCES: &[&str] = &[
        "for",
        "list",
        "popovertarget",
        "aria-activedescendant",
        "aria-controls",
        "aria-describedby",
        "aria-details",
        "aria-labelledby",
        "aria-owns",
    ];
    check(|page| {
        let ids: BTreeSet<&str> = page.ids().collect();
        let references = page.elements.iter().flat_map(|element| {
            let attributes = element.attributes.iter().filter(|(key, _)| REFERENCES.contains(&key.as_str()));
            attributes.flat_map(move |(key, value)| value.split(' ').map(move |id| (element, key, id)))
        });
        let dangling = references.filter(|(_, _, id)| !ids.contains(id));
        dangling.map(|(element, key, id)| format!("{key}={id:?} of <{}> is not on the page", element.name)).collect()
    });
}

#[test]
fn no_page_violates_the_content_security_policy() {
    check(|page| {
        let mut errors = Vec::new();
        for element in &page.elements {
            let has = |forbidden: fn(&str) -> bool| element.attributes.iter().any(|(key, _)| forbidden(key));
            if has(|key| key == "style" || key.starts_with("on")) || element.name == "style" {
                errors.push(format!("{} is inline", element.tag()));
            }
            if element.name == "script" && (element.get("src").is_none() || !element.text.trim().is_empty()) {
                errors.push(format!("{} is inline", element.tag()));
            }
            if element.attributes.iter().any(|(_, value)| value.trim_start().starts_with("javascript:")) {
                errors.push(format!("{} runs a script", element.tag()));
            }
        }
        errors
    });
}

/// Returns whether an element has an explicit accessible name.
fn has_accessible_name(element: &Element) -> bool {
    let is_given = |key| element.get(key).is_some_and(|name| !name.trim().is_empty());
    is_given("aria-label") || is_given("aria-labelledby")
}

#[test]
fn every_image_has_an_accessible_name_or_is_hidden() {
    check(|page| {
        let is_named = |at: usize| {
            let element = &page.elements[at];
            element.get("role").is_some() && has_accessible_name(element)
        };
        let images = (0..page.elements.len()).filter(|at| matches!(page.elements[*at].name.as_str(), "svg" | "img"));
        let unnamed = images.filter(|&at| {
            let image = &page.elements[at];
            let has_named_part =
                || (0..page.elements.len()).any(|part| markup::is_within(&page.elements, part, at) && is_named(part));
            let is_hidden = image.get("aria-hidden") == Some("true");
            // A nested `<svg>` belongs to the outer image.
            let is_part = markup::ancestors(&page.elements, at).any(|above| above.name == "svg");
            !is_hidden && !is_part && image.get("alt").is_none() && !is_named(at) && !has_named_part()
        });
        unnamed.map(|at| format!("{} has no name", page.elements[at].tag())).collect()
    });
}

#[test]
fn img_tree_and_region_roles_have_accessible_names() {
    check(|page| {
        let unnamed = page.elements.iter().filter(|it| matches!(it.get("role"), Some("img" | "tree" | "region")));
        unnamed.filter(|it| !has_accessible_name(it)).map(|it| format!("{} has no name", it.tag())).collect()
    });
}

#[test]
fn every_control_has_an_accessible_name() {
    check(|page| {
        let labels: BTreeSet<&str> = page.by_tag("label").filter_map(|label| label.get("for")).collect();
        let is_in_label = |at: usize| {
            let labels = (0..page.elements.len()).filter(|label| page.elements[*label].name == "label");
            labels.into_iter().any(|label| markup::is_within(&page.elements, at, label))
        };
        let unnamed = (0..page.elements.len()).filter(|&at| {
            let element = &page.elements[at];
            match element.name.as_str() {
                "a" | "button" | "summary" => element.text.trim().is_empty() && !has_accessible_name(element),
                "input" | "select" | "textarea" => {
                    let is_labelled = element.get("id").is_some_and(|id| labels.contains(id));
                    element.get("type") != Some("hidden")
                        && !is_labelled
                        && !has_accessible_name(element)
                        && !is_in_label(at)
                }
                _ => false,
            }
        });
        unnamed.map(|at| format!("{} has no name", page.elements[at].tag())).collect()
    });
}

#[test]
fn links_and_buttons_are_not_nested() {
    check(|page| {
        let is_interactive = |at: &usize| matches!(page.elements[*at].name.as_str(), "a" | "button");
        let all: Vec<usize> = (0..page.elements.len()).filter(is_interactive).collect();
        let nested =
            all.iter().filter(|inner| all.iter().any(|outer| markup::is_within(&page.elements, **inner, *outer)));
        nested.map(|at| format!("{} is nested in a link or a button", page.elements[*at].tag())).collect()
    });
}

#[test]
fn every_route_renders_from_its_chunk() {
    for route in Route::all() {
        let location = Location { route: route.clone(), query: String::new() };
        let page = render::<App>(AppProps { root: BaseUrl::Relative("./"), location });
        assert!(page.contains("<h1"), "{} is still waiting for a chunk", route.path());
    }
}

#[test]
fn all_pages_share_one_content_security_policy() {
    let policy = |page: &Page| {
        let meta = page.by_tag("meta").find(|meta| meta.get("http-equiv") == Some("Content-Security-Policy"));
        meta.and_then(|meta| meta.get("content")).expect("a policy").to_owned()
    };
    let policies: BTreeSet<String> = PAGES.iter().map(policy).collect();
    assert_eq!(policies.len(), 1, "{policies:?}");
    assert!(
        policies.iter().all(|policy| policy.starts_with("default-src 'none'") && !policy.contains("unsafe-inline"))
    );
}
