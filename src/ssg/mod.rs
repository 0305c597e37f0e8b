//! Writes every page as HTML, natively: readable before wasm has started, and reachable without rewrite rules.
//!
//! The template is `index.html` with the final names of its assets, which it names `"./…"`. In a page two folders down
//! they become `"../../…"`, so that the site works from any folder of any host. Only `404.html` cannot know from where
//! it is served: there they start with the base path, and a script corrects them where that is wrong. `shell.html` is a
//! page without text, for any address: the service worker shows it where there is no network and the page itself was
//! never visited.

pub mod link_previews;
pub mod lms_listing;
mod render;

use std::fs;
use std::path::{Path, PathBuf};

use faultline_model::prng::Fnv1a;
use faultline_server::POLICY;

pub use self::render::render;
use crate::app::chunks::Part;
use crate::app::route_deps::packs;
use crate::app::{App, AppProps};
use crate::content::{self, Block, LABS, LESSONS, PACKED, Pack, STORIES};
use crate::labs::KNOBS;
use crate::pages::embed_snippet::markup::oembed_address;
use crate::platform::loader::{LIVING_LOOKS, WRITING_LOOKS, looks_file, story_file};
use crate::platform::navigation::{Location, Root};
use crate::platform::route::Route;

/// Where the template names the folder of the words.
const WORDS_PLACE: &str = "./words/";

/// The first line of the head: the policy follows it.
const CHARSET: &str = "<meta charset=\"utf-8\">";

/// Where the template has the name of the release.
const RELEASE_PLACE: &str = "data-release=\"\"";
/// The page without text.
const SHELL: &str = "shell.html";
/// What finds the site's root for 404.html (`static/root/lost.js`), and from how many folders below it.
const FINDER: &str = "lost.js";
const DEPTH_MAX: usize = 5;

/// The texts of the site as files, as the build step packed them.
struct Words {
    /// Names without folder, and bytes.
    files: Vec<(String, Vec<u8>)>,
    /// Named by the hash of all their bytes: a page names the folder and need not list what is in it.
    folder: String,
}

impl Words {
    /// The texts that the program was compiled with.
    fn packed(looks: Looks) -> Words {
        let packs = PACKED.iter().map(|(name, bytes)| (format!("{name}.bin"), bytes.to_vec()));
        let lessons = LESSONS.iter().map(|(lab, lines)| (format!("lessons-{lab}.txt"), lines.as_bytes().to_vec()));
        let stories = STORIES.iter().map(|(lab, lines)| (story_file(lab), lines.as_bytes().to_vec()));
        Words::of(packs.chain(lessons).chain(stories).collect(), looks)
    }

    fn of(mut files: Vec<(String, Vec<u8>)>, looks: Looks) -> Words {
        files.extend(KNOBS.iter().map(|knobs| (format!("lab-{}.txt", knobs.lab), knobs.to_text().into_bytes())));
        files.extend(looks);
        let mut hash = Fnv1a::default();
        files.iter().for_each(|(_, bytes)| hash.bytes(bytes));
        Words { files, folder: format!("assets/words-{:016x}/", hash.value()) }
    }
}

/// The style sheets of single labs, each with the name of its file; none if every page loads all of them.
type Looks = Vec<(String, Vec<u8>)>;

fn read_looks(folder: &Path) -> Result<Looks, String> {
    let read = |name: &str| {
        let path = folder.join(format!("{name}.css"));
        Ok((looks_file(name), fs::read(&path).map_err(|error| named(&path, &error))?))
    };
    LABS.iter().map(|lab| lab.id).chain([LIVING_LOOKS, WRITING_LOOKS]).map(read).collect()
}

/// The labs whose pictures stand in a page.
fn labs_in(route: &Route) -> Vec<&str> {
    let mut labs: Vec<&str> = match route {
        Route::Lab(lab) => vec![lab.id],
        Route::Write => vec![WRITING_LOOKS],
        Route::Topic(topic) => {
            let blocks = Pack::Concept(topic).texts().map(|texts| texts.concept.iter()).into_iter().flatten();
            let lab = |block: &'static Block| if let Block::Figure(figure) = block { Some(&*figure.lab) } else { None };
            blocks.filter_map(lab).collect()
        }
        _ => Vec::new(),
    };
    labs.sort();
    labs.dedup();
    labs
}

/// From now on labs are drawn without what they fetch once their picture stands.
pub use crate::ui::lazy::leave_out as leave_out_what_is_later;

/// Where to read and to write.
#[derive(Debug)]
pub struct Options {
    template: PathBuf,
    /// What files each part of the program consists of: lines of its name and their addresses.
    parts: Option<PathBuf>,
    out: PathBuf,
    base_path: String,
    /// Where to list what belongs to each topic, if anywhere.
    courses: Option<PathBuf>,
    /// Where to write what stands on the pages' pictures, if these are drawn.
    previews: Option<PathBuf>,
    /// The address of the site's root, if it is known.
    site_url: Option<String>,
    /// The labs' own style sheets, if the pages do not load all of them.
    looks: Option<PathBuf>,
}

impl Options {
    /// Reads the command line.
    ///
    /// # Errors
    /// A sentence that names the fault.
    pub fn parse(arguments: &[String]) -> Result<Options, String> {
        let (mut template, mut out, mut base_path, mut courses) = (None, None, "/".to_owned(), None);
        let (mut parts, mut previews, mut site_url, mut looks) = (None, None, None, None);
        for pair in arguments.chunks(2) {
            let [name, value] = pair else { return Err(format!("{} needs a value", pair[0])) };
            match name.as_str() {
                "--template" => template = Some(PathBuf::from(value)),
                "--parts" => parts = Some(PathBuf::from(value)),
                "--out" => out = Some(PathBuf::from(value)),
                "--courses" => courses = Some(PathBuf::from(value)),
                "--previews" => previews = Some(PathBuf::from(value)),
                "--site-url" => site_url = Some(value.clone()),
                "--looks" => looks = Some(PathBuf::from(value)),
                "--base-path" if value.starts_with('/') && value.ends_with('/') => base_path.clone_from(value),
                "--base-path" => return Err(format!("the base path starts and ends with a slash, not `{value}`")),
                _ => {
                    return Err(format!(
                        "there is no option {name}; there are --template, --parts, --out, --courses, --previews, \
                         --site-url, --looks and --base-path"
                    ));
                }
            }
        }
        let template = template.ok_or("--template is missing")?;
        let out = out.ok_or("--out is missing")?;
        Ok(Options { template, parts, out, base_path, courses, previews, site_url, looks })
    }

    /// Writes every page and tells how many there are.
    ///
    /// # Errors
    /// A file that cannot be read or written.
    pub fn write_site(&self) -> Result<usize, String> {
        content::begin_prerendering();
        let looks = self.looks.as_deref().map(read_looks).transpose()?.unwrap_or_default();
        let has_looks = !looks.is_empty();
        let words = Words::packed(looks);
        let template = Template::read(&self.template, self.parts.as_deref(), words.folder.clone())?;
        let template = Template { has_looks, ..template };
        for (name, bytes) in &words.files {
            self.write(Path::new(&format!("{}{name}", words.folder)), bytes)?;
        }
        if let Some(path) = &self.courses {
            fs::write(path, lms_listing::listing()).map_err(|error| named(path, &error))?;
        }
        let routes = Route::all();
        for route in &routes {
            let html = template.page(route, None);
            let head = link_previews::head(route, self.site_url.as_deref(), self.previews.is_some());
            let html = html.replacen("</head>", &format!("{}</head>", relative_to(route, &head)), 1);
            self.write(&Path::new(&route.path()).join("index.html"), html.as_bytes())?;
        }
        self.write_for_others(&routes)?;
        let lost = template.page(&Route::NotFound(String::new()), Some(&self.base_path));
        let finders =
            (0..DEPTH_MAX).map(|depth| format!("<script src=\"./{}{FINDER}\"></script>", "../".repeat(depth)));
        let lost = lost.replacen("</head>", &format!("{}</head>", finders.collect::<String>()), 1);
        self.write(Path::new("404.html"), lost.as_bytes())?;
        self.write(Path::new(SHELL), template.shell(&self.base_path).as_bytes())?;
        Ok(routes.len() + 1)
    }

    /// Writes what shows links to the pages elsewhere: files of oEmbed, and what stands on the pictures.
    fn write_for_others(&self, routes: &[Route]) -> Result<(), String> {
        if let Some(site) = &self.site_url {
            for lab in LABS {
                let path = oembed_address(lab, "");
                self.write(Path::new(&path), link_previews::oembed(lab, site).as_bytes())?;
            }
        }
        let Some(folder) = &self.previews else { return Ok(()) };
        fs::create_dir_all(folder).map_err(|error| named(folder, &error))?;
        for route in routes {
            let path = folder.join(format!("{}.txt", link_previews::name(route)));
            fs::write(&path, link_previews::sheet(route)).map_err(|error| named(&path, &error))?;
        }
        Ok(())
    }

    fn write(&self, path: &Path, bytes: &[u8]) -> Result<(), String> {
        let path = self.out.join(path);
        let folder = path.parent().unwrap_or(&self.out);
        fs::create_dir_all(folder).map_err(|error| named(folder, &error))?;
        fs::write(&path, bytes).map_err(|error| named(&path, &error))
    }
}

fn named(path: &Path, error: &std::io::Error) -> String {
    format!("{}: {error}", path.display())
}

/// A text of a page with its relative addresses, which are written from the site's root.
fn relative_to(route: &Route, text: &str) -> String {
    text.replace("\"./", &format!("\"{}", way_up(route)))
}

/// The way from a page to the site's root.
fn way_up(route: &Route) -> &'static str {
    ["./", "../", "../../"][route.path().matches('/').count()]
}

/// What all pages are made from.
struct Template {
    text: String,
    /// The folder of the words, from the site's root.
    words: String,
    /// The addresses of the files of each part of the program.
    parts: Vec<(String, Vec<String>)>,
    /// Whether a page links the style sheets of the labs in it, since it has no others of them.
    has_looks: bool,
}

impl Template {
    fn read(path: &Path, parts: Option<&Path>, words: String) -> Result<Template, String> {
        let text = fs::read_to_string(path).map_err(|error| named(path, &error))?;
        let parts = match parts {
            Some(path) => fs::read_to_string(path).map_err(|error| named(path, &error))?,
            None => String::new(),
        };
        Ok(Template::of(&text, &parts, words))
    }

    fn of(text: &str, parts: &str, words: String) -> Template {
        let text = text.replace(WORDS_PLACE, &format!("./{words}"));
        // All names in it are hashes of what they name, so this changes whenever anything of the site does.
        let mut hash = Fnv1a::default();
        [text.as_str(), parts].iter().for_each(|text| hash.bytes(text.as_bytes()));
        let text = text.replace(RELEASE_PLACE, &format!("data-release=\"{:016x}\"", hash.value()));
        let line = |line: &str| {
            let mut words = line.split(' ').map(str::to_owned);
            Some((words.next()?, words.collect()))
        };
        Template { text, words, parts: parts.lines().filter_map(line).collect(), has_looks: false }
    }

    /// Lets the browser fetch at once what the page shows and the program will ask for: the looks of its labs, its part
    /// of the program, and its texts.
    fn preloads(&self, route: &Route) -> String {
        let sheet = |lab: &&str| format!("<link rel=\"stylesheet\" href=\"./{}{}\">", self.words, looks_file(lab));
        let looks: String = labs_in(route).iter().filter(|_| self.has_looks).map(sheet).collect();
        let link = |address: &str| format!("<link rel=\"preload\" href=\"./{address}\" as=\"fetch\" crossorigin>");
        let part = Part::of(route).name();
        let code = self.parts.iter().filter(|(name, _)| name == part).flat_map(|(_, files)| files);
        let texts = packs(route).into_iter().map(|pack| format!("{}{}.bin", self.words, pack.name()));
        let story = match route {
            Route::Lab(lab) => Some(format!("{}{}", self.words, story_file(lab.id))),
            _ => None,
        };
        looks + &code.map(|file| link(file)).chain(texts.chain(story).map(|file| link(&file))).collect::<String>()
    }

    /// One page; `base_path` is given where the page cannot know how deep it is served.
    fn page(&self, route: &Route, base_path: Option<&str>) -> String {
        let relative = way_up(route);
        let root = base_path.map_or(Root::Relative(relative), |base| Root::Absolute(base.to_owned()));
        let location = Location { route: route.clone(), query: String::new() };
        let body = render::<App>(AppProps { root, location });
        let (title, description) = (escape(&route.document_title()), escape(&route.description()));
        self.filled(&title, &description, &self.preloads(route), base_path.unwrap_or(relative))
            .replace("<div id=\"app\"></div>", &format!("<div id=\"app\">{body}</div>"))
    }

    /// The page without text.
    fn shell(&self, base_path: &str) -> String {
        self.filled("Faultline", "", "", base_path)
    }

    fn filled(&self, title: &str, description: &str, preloads: &str, root: &str) -> String {
        self.text
            .replace(CHARSET, &format!("{CHARSET}{POLICY}"))
            .replace("</head>", &format!("{preloads}</head>"))
            .replace("\"./", &format!("\"{root}"))
            .replace("<title>Faultline</title>", &format!("<title>{title}</title>"))
            .replace("%DESCRIPTION%", description)
    }
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEMPLATE: &str = "<html data-root=\"./\"><title>Faultline</title><meta content=\"%DESCRIPTION%\">\
                            <link href=\"./a.css\"></head><div id=\"app\"></div>";

    fn template() -> Template {
        Template::of(TEMPLATE, "quorum p/chunk.wasm p/quorum.wasm\ncap p/cap.wasm\n", "words/".to_owned())
    }

    #[test]
    fn a_deep_page_finds_its_assets_and_its_way_home() {
        let html = template().page(&Route::parse("topics/reliability/"), None);
        for part in [
            "data-root=\"../../\"",
            "href=\"../../a.css\"",
            "· Faultline</title>",
            "href=\"../../study/\"",
            "/concept-reliability.bin\" as=\"fetch\"",
        ] {
            assert!(html.contains(part), "{part} in {html}");
        }
    }

    #[test]
    fn a_page_preloads_its_part_of_the_program_and_no_other() {
        let html = |path: &str| template().page(&Route::parse(path), None);
        assert!(html("labs/quorum/").contains("href=\"../../p/quorum.wasm\" as=\"fetch\""));
        assert!(!html("labs/cap/").contains("quorum.wasm") && !html("").contains("quorum.wasm"));
    }

    #[test]
    fn a_change_of_anything_is_another_release() {
        let release = |text: &str, parts: &str| Template::of(text, parts, String::new()).text;
        let page = "<html data-release=\"\">";
        assert!(release(page, "").starts_with("<html data-release=\"") && !release(page, "").contains("\"\""));
        assert_eq!(release(page, "a b"), release(page, "a b"));
        assert_ne!(release(page, "a b"), release(page, "a c"));
    }

    #[test]
    fn no_page_holds_a_frame_before_its_program_runs() {
        let template = template();
        for route in Route::all() {
            assert!(!template.page(&route, None).contains("<iframe"), "{}", route.path());
        }
    }

    #[test]
    fn the_shell_is_a_page_without_text() {
        let html = template().shell("/course/");
        assert!(html.contains("href=\"/course/a.css\"") && html.contains("<div id=\"app\"></div>"), "{html}");
    }

    #[test]
    fn the_page_for_lost_visitors_starts_at_the_base_path() {
        let html = template().page(&Route::NotFound(String::new()), Some("/course/"));
        assert!(html.contains("data-root=\"/course/\"") && html.contains("href=\"/course/glossary/\""), "{html}");
    }

    #[test]
    fn every_page_can_be_read_without_wasm() {
        let template = template();
        for route in Route::all() {
            let html = template.page(&route, None);
            assert!(html.matches("<h1").count() == 1, "one h1 on {}", route.path());
            assert!(html.len() > 2_000, "{} has text", route.path());
            assert!(!html.contains("style="), "no inline style on {}", route.path());
        }
    }
}
