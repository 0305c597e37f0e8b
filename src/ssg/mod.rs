//! Static site generation: prerenders every route to an HTML file, natively and with the app's own components. Pages
//! are then readable before the wasm loads, and need no rewrite rules on the host. Only the development server goes
//! without these files and renders in the browser.
//!
//! The template is `index.html` with the final asset names, written as `"./…"`. In a page two folders deep they become
//! `"../../…"`, so that the site works under any path on any host. Only `404.html` cannot know where it is served from:
//! its URLs start with the base path, and a script corrects them if that is wrong. `shell.html` is an empty app shell
//! for any URL. The service worker serves it offline for pages that were never visited.

pub mod link_previews;
pub mod lms_listing;
mod thumbnails;

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use faultline_model::units::prng::Fnv1a;
use faultline_platform::build_info::BuildInfo;
use faultline_platform::content::{self, Block, LABS, TextBundle, exercises_file};
use faultline_platform::loader::{EDITOR_STYLES, STORY_EDITOR_STYLES, stylesheet_file};
use faultline_platform::navigation::{BaseUrl, Location};
use faultline_platform::route::Route;
use faultline_static_server::CSP_META;
use faultline_ui::ssr::render;
use html_escape::encode_double_quoted_attribute as escape;

use crate::app::chunks::Chunk;
use crate::app::route_deps::text_bundles;
use crate::app::{App, AppProps};
use crate::labs::DESCRIPTORS;
use crate::pages::metadata;
use crate::pages::teach::embed_snippet::markup::oembed_url;

/// The template's placeholder for the content folder.
const CONTENT_PLACEHOLDER: &str = "./words/";

/// The first line of the head. The content security policy is inserted after it.
const CHARSET: &str = "<meta charset=\"utf-8\">";

/// The template's placeholder for the release hash.
const RELEASE_PLACEHOLDER: &str = "data-release=\"\"";
/// Where a page's preloads go: before the blocking theme script. In a page with a CSP `<meta>`, Chromium requests
/// nothing after that script until it has run, which would cost a round trip.
const PRELOADS_MARKER: &str = "<!-- preloads -->";
/// The empty app shell.
const SHELL: &str = "shell.html";
/// The script that finds the site root for `404.html` (`static/root/lost.js`), and the number of folder levels searched
/// for it.
const ROOT_FINDER: &str = "lost.js";
const DEPTH_MAX: usize = 5;

/// The files of the content folder: text bundles, exercises, thumbnails, embed options and style sheets.
struct ContentFiles {
    /// File names and contents.
    files: Vec<(String, Vec<u8>)>,
    /// The folder's name. It contains a hash of all files, so a page need not list them for cache busting.
    folder: String,
}

impl ContentFiles {
    fn collect(stylesheets: Stylesheets) -> ContentFiles {
        let texts = content::text_files().iter().map(|(name, bytes)| (name.to_string(), bytes.to_vec()));
        ContentFiles::new(texts.chain(thumbnails::files()).collect(), stylesheets)
    }

    fn new(mut files: Vec<(String, Vec<u8>)>, stylesheets: Stylesheets) -> ContentFiles {
        files.extend(
            DESCRIPTORS.iter().map(|it| (format!("lab-{}.txt", it.lab.id), it.embed_options_text().into_bytes())),
        );
        files.extend(stylesheets);
        let mut hash = Fnv1a::default();
        files.iter().for_each(|(_, bytes)| hash.bytes(bytes));
        ContentFiles { files, folder: format!("assets/words-{:016x}/", hash.value()) }
    }
}

/// Per-lab style sheets, as file name and contents. Empty if every page loads all styles.
type Stylesheets = Vec<(String, Vec<u8>)>;

fn read_stylesheets(folder: &Path) -> Result<Stylesheets, String> {
    let read = |name: &str| {
        let path = folder.join(format!("{name}.css"));
        Ok((stylesheet_file(name), fs::read(&path).map_err(|error| io_error(&path, &error))?))
    };
    let of_chunks = Route::all().into_iter().flat_map(|route| Chunk::for_route(&route).stylesheets());
    let names: BTreeSet<&str> = of_chunks.chain([EDITOR_STYLES, STORY_EDITOR_STYLES]).collect();
    names.into_iter().map(read).collect()
}

/// Returns the names of the lazily loaded style sheets that a page needs.
fn stylesheets_of(route: &Route) -> Vec<&str> {
    let mut labs: Vec<&str> = match route {
        Route::ProtocolEditor | Route::Play => vec![EDITOR_STYLES],
        Route::Topic(topic) => {
            let blocks = TextBundle::Concept(topic).texts().map(|texts| texts.concept.iter()).into_iter().flatten();
            let lab = |block: &'static Block| if let Block::Figure(figure) = block { Some(&*figure.lab) } else { None };
            blocks.filter_map(lab).collect()
        }
        _ => Vec::new(),
    };
    labs.sort();
    labs.dedup();
    [Chunk::for_route(route).stylesheets(), labs].concat()
}

/// Makes labs render without their lazily loaded views.
pub use faultline_ui::lazy::omit_lazy_views;

/// The prerenderer's inputs and outputs.
#[derive(Debug, PartialEq, clap::Parser)]
#[command(args_override_self = true)]
pub struct Options {
    /// `index.html`, with the final names of its assets.
    #[arg(long)]
    template: PathBuf,
    /// The chunk manifest: one line per chunk, with its name and the URLs of its files.
    #[arg(long)]
    chunks: Option<PathBuf>,
    /// The output folder for the pages.
    #[arg(long)]
    out: PathBuf,
    /// The path of the site on its host. Only `404.html` and `shell.html` depend on it.
    #[arg(long, default_value = "/", value_parser = parse_base_path)]
    base_path: String,
    /// The output path of the LMS course listing, if wanted.
    #[arg(long)]
    courses: Option<PathBuf>,
    /// The output folder for preview image specs, if wanted.
    #[arg(long)]
    previews: Option<PathBuf>,
    /// The absolute URL of the site root, if known.
    #[arg(long)]
    site_url: Option<String>,
    /// The folder of per-lab style sheets, unless every page loads all styles.
    #[arg(long)]
    stylesheets: Option<PathBuf>,
}

fn parse_base_path(path: &str) -> Result<String, &'static str> {
    let is_valid = path.starts_with('/') && path.ends_with('/');
    is_valid.then(|| path.to_owned()).ok_or("it must start and end with a slash")
}

impl Options {
    /// Writes every page and returns the number of pages.
    ///
    /// # Errors
    /// Fails if a file cannot be read or written.
    pub fn write_site(&self) -> Result<usize, String> {
        content::begin_prerendering();
        let stylesheets = self.stylesheets.as_deref().map(read_stylesheets).transpose()?.unwrap_or_default();
        let has_stylesheets = !stylesheets.is_empty();
        let content_files = ContentFiles::collect(stylesheets);
        let template = Template::read(&self.template, self.chunks.as_deref(), content_files.folder.clone())?;
        let template = Template { has_stylesheets, ..template };
        BuildInfo::prerender_with(&template.text);

        for (name, bytes) in &content_files.files {
            self.write(Path::new(&format!("{}{name}", content_files.folder)), bytes)?;
        }
        if let Some(path) = &self.courses {
            fs::write(path, lms_listing::listing()).map_err(|error| io_error(path, &error))?;
        }

        let routes = Route::all();
        for route in &routes {
            self.write_page(&template, route)?;
        }
        self.write_link_previews(&routes)?;
        self.write_not_found(&template)?;
        self.write(Path::new(SHELL), template.shell(&self.base_path).as_bytes())?;

        // `404.html` is a page too.
        Ok(routes.len() + 1)
    }

    fn write_page(&self, template: &Template, route: &Route) -> Result<(), String> {
        let page = template.page(route, None);
        let tags = link_previews::head_tags(route, self.site_url.as_deref(), self.previews.is_some());
        let page = append_to_head(&page, &relative_to(route, &tags));
        self.write(&Path::new(&route.path()).join("index.html"), page.as_bytes())
    }

    fn write_not_found(&self, template: &Template) -> Result<(), String> {
        let page = template.page(&Route::NotFound(String::new()), Some(&self.base_path));
        let finder = |depth| format!("<script src=\"./{}{ROOT_FINDER}\"></script>", "../".repeat(depth));
        let finders: String = (0..DEPTH_MAX).map(finder).collect();
        self.write(Path::new("404.html"), append_to_head(&page, &finders).as_bytes())
    }

    /// Writes the files for link previews: oEmbed documents and preview image specs.
    fn write_link_previews(&self, routes: &[Route]) -> Result<(), String> {
        if let Some(site) = &self.site_url {
            for lab in LABS {
                let path = oembed_url(lab, "");
                self.write(Path::new(&path), link_previews::oembed(lab, site).as_bytes())?;
            }
        }
        let Some(folder) = &self.previews else { return Ok(()) };
        fs::create_dir_all(folder).map_err(|error| io_error(folder, &error))?;
        for route in routes {
            let path = folder.join(format!("{}.txt", link_previews::image_name(route)));
            fs::write(&path, link_previews::image_spec(route)).map_err(|error| io_error(&path, &error))?;
        }
        Ok(())
    }

    fn write(&self, path: &Path, bytes: &[u8]) -> Result<(), String> {
        let path = self.out.join(path);
        let folder = path.parent().unwrap_or(&self.out);
        fs::create_dir_all(folder).map_err(|error| io_error(folder, &error))?;
        fs::write(&path, bytes).map_err(|error| io_error(&path, &error))
    }
}

fn io_error(path: &Path, error: &std::io::Error) -> String {
    format!("{}: {error}", path.display())
}

fn append_to_head(page: &str, tags: &str) -> String {
    page.replacen("</head>", &format!("{tags}</head>"), 1)
}

/// Rewrites root-relative `"./` URLs in `text` to be relative to a route's page.
fn relative_to(route: &Route, text: &str) -> String {
    text.replace("\"./", &format!("\"{}", path_to_root(route)))
}

/// Returns the relative path from a route's page to the site root.
fn path_to_root(route: &Route) -> &'static str {
    ["./", "../", "../../"][route.path().matches('/').count()]
}

/// The HTML template shared by all pages.
pub struct Template {
    text: String,
    /// The content folder, relative to the site root.
    content_folder: String,
    /// The URLs of each chunk's files.
    chunks: Vec<(String, Vec<String>)>,
    /// Whether styles are split per lab, so that each page must link those of its labs.
    has_stylesheets: bool,
}

impl Template {
    fn read(path: &Path, chunks: Option<&Path>, content_folder: String) -> Result<Template, String> {
        let text = fs::read_to_string(path).map_err(|error| io_error(path, &error))?;
        let chunks = match chunks {
            Some(path) => fs::read_to_string(path).map_err(|error| io_error(path, &error))?,
            None => String::new(),
        };
        Ok(Template::new(&text, &chunks, content_folder))
    }

    /// Creates a template from its text and the chunk manifest.
    pub fn new(text: &str, chunks: &str, content_folder: String) -> Template {
        let text = text.replace(CONTENT_PLACEHOLDER, &format!("./{content_folder}"));
        // All asset names are content hashes, so this hash changes whenever any part of the site does.
        let mut hash = Fnv1a::default();
        [text.as_str(), chunks].iter().for_each(|text| hash.bytes(text.as_bytes()));
        let text = text.replace(RELEASE_PLACEHOLDER, &format!("data-release=\"{:016x}\"", hash.value()));
        let line = |line: &str| {
            let mut words = line.split(' ').map(str::to_owned);
            Some((words.next()?, words.collect()))
        };
        Template { text, content_folder, chunks: chunks.lines().filter_map(line).collect(), has_stylesheets: false }
    }

    /// Returns the `<link>` tags for a page's lab style sheets, and for preloading its chunk, text bundles and exercises.
    fn preloads(&self, route: &Route) -> String {
        let folder = &self.content_folder;
        let mut links = String::new();
        if self.has_stylesheets {
            for name in stylesheets_of(route) {
                links += &format!("<link rel=\"stylesheet\" href=\"./{folder}{}\">", stylesheet_file(name));
            }
        }

        let chunk = Chunk::for_route(route).name();
        let code = self.chunks.iter().filter(|(name, _)| name == chunk).flat_map(|(_, files)| files);
        let mut urls: Vec<String> = code.cloned().collect();
        urls.extend(text_bundles(route).into_iter().map(|bundle| format!("{folder}{}.bin", bundle.name())));
        if let Route::Lab(lab) = route {
            urls.push(format!("{folder}{}", exercises_file(lab.id)));
        }

        for url in urls {
            links += &format!("<link rel=\"preload\" href=\"./{url}\" as=\"fetch\" crossorigin>");
        }
        links
    }

    /// Renders a page. `base_path` is given if the page cannot know its own depth.
    pub fn page(&self, route: &Route, base_path: Option<&str>) -> String {
        let relative = path_to_root(route);
        let root = base_path.map_or(BaseUrl::Relative(relative), |base| BaseUrl::Absolute(base.to_owned()));
        let location = Location { route: route.clone(), query: String::new() };
        let body = render::<App>(AppProps { root, location });
        let title = metadata::document_title(route);
        let description = metadata::description(route);
        self.fill(&escape(&title), &escape(&description), &self.preloads(route), base_path.unwrap_or(relative))
            .replace("<div id=\"app\"></div>", &format!("<div id=\"app\">{body}</div>"))
    }

    /// Renders the empty app shell.
    pub fn shell(&self, base_path: &str) -> String {
        self.fill("Faultline", "", "", base_path)
    }

    fn fill(&self, title: &str, description: &str, preloads: &str, root: &str) -> String {
        self.text
            .replace(CHARSET, &format!("{CHARSET}{CSP_META}"))
            .replace(PRELOADS_MARKER, preloads)
            .replace("\"./", &format!("\"{root}"))
            .replace("<title>Faultline</title>", &format!("<title>{title}</title>"))
            .replace("%DESCRIPTION%", description)
    }
}
