//! Builds `faultline.html`, the whole site in one self-contained file for a USB stick, an email or an offline machine.
//!
//! It is made from the finished site. The wasm modules and content bundles are gzipped and base64-encoded in inert
//! script elements, and style sheets are inlined. esbuild bundles `static/single.js`, `static/boot.js` with its lazy
//! imports, and the wasm glue into one classic script. Routes live in the URL fragment, and `static/single.js` stands
//! in for the web server.
//!
//! The Content Security Policy (CSP) allows exactly the inlined scripts and styles, by hash, and no requests. The
//! output is reproducible: all lists are sorted and the gzip headers have no timestamp.
//!
//! Prerendered pages are omitted: the file is useless without its wasm, and they would double its size.

use anyhow::{Context, Result, bail, ensure};
use base64::prelude::{BASE64_STANDARD, Engine as _};
use faultline_strict_html::{self as html, Element};
use sha2::{Digest, Sha256};
use std::{collections::BTreeSet, path::Path};
use xtask::{
    build::SINGLE_FILE,
    editor,
    files::{self, file_name},
    first_load, gzip, licences, minify, references, setup, shell, wasm,
};

/// The page that is scanned for the assets that all pages load.
const HOME_PAGE: &str = "index.html";
/// The key prefix of the script worker's modules, one of which has the same file name as the main module.
const SCRIPT_WORKER_PREFIX: &str = "worker-";
/// The URL prefix of content bundles: a custom scheme that only `static/single.js` handles.
const CONTENT_SCHEME: &str = "words:/";

/// The files to inline, with paths relative to the site's root.
#[derive(Debug, Default, PartialEq)]
struct Inventory {
    glue: String,
    main_module: String,
    main_module_size: String,
    /// Scripts that run before the first paint.
    blocking_scripts: Vec<String>,
    icon: Option<String>,
    /// Style sheets that always apply.
    linked_sheets: Vec<String>,
    /// Style sheets that scripts load on demand.
    lazy_sheets: BTreeSet<String>,
    /// The main module, the chunks and the content bundles.
    embedded: Vec<String>,
    script_worker_dir: Option<String>,
}

/// Adds the single file to the finished `site`.
///
/// `scripts` is the directory of the minified, unhashed scripts. Both it and `site` must be inside `work`, which also
/// receives intermediate files.
///
/// # Errors
/// Fails if the home page has no boot script, or if an asset is unreadable or cannot be inlined.
pub fn write(site: &Path, scripts: &Path, work: &Path) -> Result<()> {
    let text = files::read_to_string(&site.join(HOME_PAGE))?;
    let inventory = Inventory::new(&text, files::list(site)?)?;
    let script =
        bundle_scripts(&inventory, &relative_path(site, work)?, &relative_path(scripts, work)?, &work.join("single"))?;
    let page = page(&inventory, &script, &|path| files::read(&site.join(path)))?;
    files::write(&site.join(SINGLE_FILE), page)
}

impl Inventory {
    /// Builds the inventory from the home page's HTML and the paths of all files.
    fn new(page: &str, files: BTreeSet<String>) -> Result<Inventory> {
        let tags = html::parse(page).map_err(anyhow::Error::msg).context("the home page is malformed")?;
        let boot =
            tags.iter().find(|tag| tag.get("data-wasm").is_some()).context("the home page has no boot script")?;
        let other_scripts = tags.iter().filter(|tag| tag.name == "script" && *tag != boot && tag.get("src").is_some());
        let asset = |tag: &Element, name: &str| asset_path(tag.get(name).unwrap_or_default());

        let mut inventory = Inventory {
            glue: asset(boot, "data-js")?,
            main_module: asset(boot, "data-wasm")?,
            main_module_size: boot.get("data-wasm-bytes").unwrap_or_default().to_string(),
            linked_sheets: link_tags(&tags, "stylesheet").map(|tag| asset(tag, "href")).collect::<Result<_>>()?,
            icon: link_tags(&tags, "icon").next().map(|tag| asset(tag, "href")).transpose()?,
            blocking_scripts: other_scripts.map(|tag| asset(tag, "src")).collect::<Result<_>>()?,
            ..Inventory::default()
        };
        for path in files {
            inventory.add_if_needed(path);
        }
        Ok(inventory)
    }

    fn add_if_needed(&mut self, path: String) {
        // A `file:` page cannot start a Web Worker, so `static/single.js` runs this module on the main thread.
        let worker = format!("/{}", wasm::SCRIPT_WORKER_DIR);
        if let Some(offset) = path.find(&worker) {
            self.script_worker_dir = Some(path[..offset + worker.len()].to_string());
            return;
        }
        // The jobs worker is not needed: the app runs jobs on the main thread instead.
        if path.contains(&format!("/{}", wasm::JOBS_WORKER_DIR)) {
            return;
        }

        let is_code = path.starts_with("assets/program-") && !path.ends_with(".js");
        let is_sheet = path.ends_with(".css");
        if first_load::is_content(&path) && is_sheet {
            // A per-lab style sheet, which the hosted site loads with the lab's chunk.
            self.linked_sheets.push(path);
        } else if is_code || first_load::is_content(&path) {
            self.embedded.push(path);
        } else if path.starts_with("assets/") && is_sheet && !self.linked_sheets.contains(&path) {
            self.lazy_sheets.insert(path);
        }
    }

    /// Returns the files to embed, each as the key by which `static/single.js` finds it, and its path.
    fn embedded_files(&self) -> Vec<(String, String)> {
        let mut files = Vec::new();
        for path in &self.embedded {
            // Content bundles keep their scheme, because a chunk may have the same file name.
            let scheme = if first_load::is_content(path) { CONTENT_SCHEME } else { "" };
            files.push((format!("{scheme}{}", file_name(path)), path.clone()));
        }
        if let Some(dir) = &self.script_worker_dir {
            files.extend(editor::MODULES.map(|name| (format!("{SCRIPT_WORKER_PREFIX}{name}"), format!("{dir}{name}"))));
        }
        files
    }
}

/// Returns the `<link>` tags with the given `rel`.
fn link_tags<'a>(tags: &'a [Element], relation: &'a str) -> impl Iterator<Item = &'a Element> {
    tags.iter().filter(move |tag| tag.name == "link" && tag.get("rel") == Some(relation))
}

/// Resolves an asset's URL on the home page to a path relative to the site's root.
fn asset_path(url: &str) -> Result<String> {
    let path = references::resolve(HOME_PAGE, url).filter(|path| path.starts_with("assets/"));
    path.with_context(|| format!("`{url}` is not an asset"))
}

/// Bundles the scripts and the wasm glue into one classic script in `dir`. `site` and `scripts` are relative to `dir`.
fn bundle_scripts(inventory: &Inventory, site: &str, scripts: &str, dir: &Path) -> Result<String> {
    files::recreate_dir(dir)?;
    // Imports are hoisted, so the prelude has to be a module of its own to run before the boot script.
    files::write(&dir.join("prelude.js"), prelude(inventory, site, scripts))?;
    files::write(&dir.join("entry.js"), format!("import \"./prelude.js\";\nimport \"{scripts}/boot.js\";\n"))?;
    let mut esbuild = setup::esbuild();
    esbuild.current_dir(dir).args(["entry.js", "--bundle", "--minify", "--format=iife", "--outfile=script.js"]);
    // An inline script has no URL. Code uses `import.meta.url` only as a base, so the document's URL serves.
    esbuild.args(["--define:import.meta.url=document.baseURI", "--log-level=error"]).arg(minify::esbuild_target());
    shell::run_logged(&mut esbuild, "bundling the single-file script", "esbuild-single")?;
    let script = files::read_to_string(&dir.join("script.js"))?;
    // These can only occur in string literals, where the escaped forms are equivalent.
    Ok(script.trim_end().replace("</script", "<\\/script").replace("<!--", "\\x3c!--"))
}

/// Returns the path to `dir` from a direct subdirectory of `work`.
fn relative_path(dir: &Path, work: &Path) -> Result<String> {
    let name = dir.strip_prefix(work).ok().and_then(Path::to_str);
    Ok(format!("../{}", name.with_context(|| format!("{} is not in {}", dir.display(), work.display()))?))
}

fn prelude(inventory: &Inventory, site: &str, scripts: &str) -> String {
    let glue = &inventory.glue;
    let script_worker = inventory.script_worker_dir.as_ref().map_or(String::new(), |dir| {
        let [service, editor] =
            [editor::SERVICE_SCRIPT, editor::EDITOR_SCRIPT].map(|name| format!("() => import(\"{site}/{dir}{name}\")"));
        format!("globalThis.loadService = {service};\nglobalThis.loadEditor = {editor};\n")
    });
    format!("import \"{scripts}/single.js\";\nglobalThis.loadGlue = () => import(\"{site}/{glue}\");\n{script_worker}")
}

/// Reads a file by its path relative to the site's root.
type ReadFile<'a> = &'a dyn Fn(&str) -> Result<Vec<u8>>;

fn page(inventory: &Inventory, script: &str, read: ReadFile) -> Result<String> {
    let blocking_scripts: Vec<String> =
        inventory.blocking_scripts.iter().map(|path| read_text(path, read)).collect::<Result<_>>()?;
    let sheets = read_sheets(inventory, read)?;

    let all_scripts = || blocking_scripts.iter().map(String::as_str).chain([script]);
    for script in all_scripts() {
        check_inlinable("a script", script, "</script")?;
    }
    let all_styles = sheets.iter().map(|(_, sheet)| sheet.as_str()).chain([HIDE_HOSTED_ONLY]);

    let mut page = head(&csp_sources(all_scripts()), &csp_sources(all_styles));
    if let Some(icon) = &inventory.icon {
        let icon = BASE64_STANDARD.encode(read(icon)?);
        page += &format!("<link rel=\"icon\" type=\"image/svg+xml\" href=\"data:image/svg+xml;base64,{icon}\">\n");
    }
    page.extend(blocking_scripts.iter().map(|script| format!("<script>{script}</script>\n")));
    for (path, sheet) in &sheets {
        let media = if inventory.linked_sheets.contains(path) { "all" } else { "not all" };
        page += &format!("<style data-file=\"{path}\" media=\"{media}\">{sheet}</style>\n");
    }
    page += &format!("<style>{HIDE_HOSTED_ONLY}</style>\n");

    Ok(page + &body(inventory, script, read)?)
}

/// Returns the document from the end of its head on.
fn body(inventory: &Inventory, script: &str, read: ReadFile) -> Result<String> {
    let mut body = BODY_START.to_owned();

    // As plain text, the notices can also be read in an editor. `static/single.js` offers them as a download.
    let notices = read_text(licences::FILE_NAME, read)?;
    body += &format!("<pre id=\"licences\" hidden>{}</pre>\n", html_escape::encode_text(&notices));

    for (key, path) in inventory.embedded_files() {
        let bytes = BASE64_STANDARD.encode(gzip::compress(&read(&path)?));
        body += &format!("<script type=\"text/plain\" data-file=\"{key}\">{bytes}</script>\n");
    }

    // `boot.js` reads these attributes from its script element.
    let glue = file_name(&inventory.glue);
    let main_module = file_name(&inventory.main_module);
    let bytes = &inventory.main_module_size;
    body += &format!(
        "<script data-js=\"{glue}\" data-wasm=\"{main_module}\" data-wasm-bytes=\"{bytes}\">{script}</script>\n</body>\n</html>\n"
    );
    Ok(body)
}

fn read_text(path: &str, read: ReadFile) -> Result<String> {
    String::from_utf8(read(path)?).with_context(|| format!("{path} is not UTF-8"))
}

/// Returns the path and the text of every style sheet, ready to be inlined.
fn read_sheets<'a>(inventory: &'a Inventory, read: ReadFile) -> Result<Vec<(&'a String, String)>> {
    let mut sheets = Vec::new();
    for path in inventory.linked_sheets.iter().chain(&inventory.lazy_sheets) {
        sheets.push((path, strip_font_faces(&read_text(path, read)?)));
    }

    for (path, sheet) in &sheets {
        ensure!(references::find(path, sheet).is_empty(), "{path} loads another file; use a data URL instead");
        check_inlinable(path, sheet, "</style")?;
    }
    Ok(sheets)
}

/// Lists the hashes of inline scripts or style sheets for a CSP directive, each after a space.
fn csp_sources<'a>(texts: impl Iterator<Item = &'a str>) -> String {
    texts.map(|text| format!(" '{}'", csp_hash(text))).collect()
}

/// Removes the `@font-face` rules, so that the single file uses system fonts.
fn strip_font_faces(sheet: &str) -> String {
    let mut pieces = sheet.split("@font-face");
    let first = pieces.next().unwrap_or_default().to_string();
    first + &pieces.map(|piece| piece.split_once('}').map_or("", |(_, rest)| rest)).collect::<String>()
}

/// Returns the start of the document, with a CSP that allows the given script and style hashes.
fn head(scripts: &str, styles: &str) -> String {
    let policy = format!(
        "default-src 'none'; script-src 'wasm-unsafe-eval'{scripts}; style-src{styles}; img-src data: blob:; \
         base-uri 'none'; form-action 'none'"
    );
    format!(
        "<!doctype html>\n<html lang=\"en\" data-root=\"#/\" data-words=\"{CONTENT_SCHEME}\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"{policy}\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta name=\"color-scheme\" content=\"light dark\">\n<title>Faultline</title>\n"
    )
}

/// Hides features that need a web server: iframes, which the CSP forbids, and links to downloads.
const HIDE_HOSTED_ONLY: &str = ".on-a-host{display:none}";

/// The markup between the head and the embedded files. The element ids match those in `index.html`.
const BODY_START: &str = "</head>
<body>
<noscript><p>This copy of Faultline needs JavaScript and WebAssembly.</p></noscript>
<p id=\"boot\" role=\"status\" hidden><span>Starting …</span> <progress max=\"100\" value=\"0\" \
aria-label=\"Start of the interactive parts\"></progress></p>
<div id=\"app\"></div>
";

/// Rejects text that would end its element early, or that the HTML parser would alter and so invalidate its hash.
fn check_inlinable(name: &str, text: &str, end_tag: &str) -> Result<()> {
    for forbidden in [end_tag, "<!--", "\r", "\0"] {
        if text.contains(forbidden) {
            bail!("{name} contains {forbidden:?}, so it cannot be inlined");
        }
    }
    Ok(())
}

/// Returns the CSP hash source for an inline script or style sheet.
fn csp_hash(text: &str) -> String {
    format!("sha256-{}", BASE64_STANDARD.encode(Sha256::digest(text)))
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOME: &str = r#"<script src="./assets/theme-1.js"></script><link rel="stylesheet" href="./assets/site-1.css">
        <link rel="icon" href="./assets/icon-1.svg"><script src="./assets/boot-1.js"
        data-js="./assets/program-1/it.js" data-wasm="./assets/program-1/it_bg.wasm" data-wasm-bytes="5"></script>"#;

    fn inventory() -> Inventory {
        let files = [
            "assets/program-1/it.js",
            "assets/program-1/it_bg.wasm",
            "assets/program-1/jobs/jobs.bin",
            "assets/program-1/part.bin",
            "assets/program-1/worker/faultline.js",
            "assets/program-1/worker/faultline_bg.wasm",
            "assets/words-1/looks-it.css",
            "assets/site-1.css",
            "assets/print-1.css",
            "assets/words-1/x.bin",
            "index.html",
        ];
        Inventory::new(HOME, files.map(String::from).into()).unwrap()
    }

    fn file(path: &str) -> Result<Vec<u8>> {
        Ok(match path.rsplit('.').next() {
            Some("css") => format!("/* {path} */"),
            Some("js") => "early();".to_string(),
            _ => format!("the bytes of {path}"),
        }
        .into_bytes())
    }

    #[test]
    fn derives_the_inventory_from_the_home_page() {
        let Inventory { glue, main_module, blocking_scripts, linked_sheets, lazy_sheets, embedded, .. } = inventory();
        assert_eq!((glue.as_str(), main_module.as_str()), ("assets/program-1/it.js", "assets/program-1/it_bg.wasm"));
        assert_eq!((blocking_scripts.len(), linked_sheets.len(), embedded.len()), (1, 2, 3));
        assert_eq!(lazy_sheets, ["assets/print-1.css".to_string()].into());
        let error = Inventory::new("<p></p>", BTreeSet::new()).unwrap_err();
        assert!(error.to_string().contains("no boot script"), "{error}");
    }

    #[test]
    fn inlines_everything_and_has_no_external_references() {
        let page = page(&inventory(), "go();", &file).unwrap();
        let tags = html::parse(&page).unwrap();
        let is_external = |tag: &&Element| {
            ["href", "src"].iter().any(|name| tag.get(name).is_some_and(|url| !url.starts_with("data:")))
        };
        assert_eq!(tags.iter().find(is_external), None);
        let files: Vec<&str> = tags.iter().filter_map(|tag| tag.get("data-file")).collect();
        assert_eq!(
            files,
            [
                "assets/site-1.css",
                "assets/words-1/looks-it.css",
                "assets/print-1.css",
                "it_bg.wasm",
                "part.bin",
                "words:/x.bin",
                "worker-faultline_bg.wasm",
                "worker-quickjs.bin"
            ]
        );
        assert!(page.find("early();") < page.find("<style"), "the theme script runs before the first paint");
        assert!(page.contains("<pre id=\"licences\" hidden>the bytes of LICENSE.txt</pre>"), "{page}");
    }

    #[test]
    fn the_csp_allows_only_the_hashed_scripts_and_styles() {
        let page = page(&inventory(), "go();", &file).unwrap();
        let tags = html::parse(&page).unwrap();
        let policy =
            tags.iter().find_map(|tag| tag.get("http-equiv").and(tag.get("content"))).expect("the page has a CSP");
        assert!(policy.starts_with("default-src 'none'; script-src 'wasm-unsafe-eval' 'sha256-"), "{policy}");
        assert!(
            !["'self'", "unsafe-inline", "http", "connect-src"].iter().any(|word| policy.contains(word)),
            "{policy}"
        );
        for tag in
            tags.iter().filter(|tag| ["script", "style"].contains(&tag.name.as_str()) && tag.get("type").is_none())
        {
            assert!(policy.contains(&csp_hash(&tag.text)), "<{}> on line {}", tag.name, tag.line);
        }
        // `printf 'go();' | openssl dgst -sha256 -binary | base64`
        assert_eq!(csp_hash("go();"), "sha256-bYOqbsii8BMz1hC57p5sZG4K4cMuk6QQDiwupM2aRMM=");
    }

    #[test]
    fn output_is_reproducible() {
        let build = || page(&inventory(), "go();", &file).unwrap();
        assert_eq!(build(), build());
    }

    #[test]
    fn rejects_assets_that_cannot_be_inlined() {
        let check = |name: &'static str, text: &'static str, expected: &str| {
            let read = move |path: &str| if path == name { Ok(text.into()) } else { file(path) };
            let error = page(&inventory(), "go();", &read).expect_err(expected).to_string();
            assert!(error.contains(expected), "{error}");
        };
        check("assets/site-1.css", "p { background: url(./b.svg) }", "loads another file");
        check("assets/site-1.css", "p::after { content: '</style>' }", "cannot be inlined");
        check("assets/theme-1.js", "x = '</script>';", "cannot be inlined");
    }
}
