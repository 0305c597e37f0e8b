//! The whole site in one HTML file, for a USB stick, a mail, a machine without a network: `dist/faultline.html`.
//!
//! It is made from the finished site. The program, its parts and the words are gzip in base64, in script elements of a
//! type that no browser runs; the style sheets are there as they are; and esbuild makes one classic script of
//! `static/single.js`, `static/boot.js`, what that one imports when called for, and the program's glue. Pages stand
//! behind the number sign. `static/single.js` does what a host would.
//!
//! The policy allows exactly the scripts and styles that are in it, each by its hash, and no request at all. Equal
//! sites give equal bytes: all lists are sorted, and the compressor has no clock.
//!
//! Left out: the prerendered texts. Nobody reads this file without its program, and they would double its size.

use crate::{
    assets::{self, references},
    first_load,
    html::{self, Tag},
    setup, shell,
    sizes::gzip,
    verify_site::normalised,
    wasm,
};
use anyhow::{Context, Result, bail, ensure};
use sha2::{Digest, Sha256};
use std::{collections::BTreeSet, fs, path::Path};

/// The file, at the site's root.
pub const FILE: &str = "faultline.html";
/// The page that says what all pages load.
const PAGE: &str = "index.html";
/// How the module is called that runs what readers write: the program's own has the same name there.
const SERVERS: &str = "servers.wasm";
/// What the addresses of the words begin with: a scheme that nobody answers but the file itself.
const WORDS: &str = "words:/";

/// What a site consists of; all paths are from the root.
#[derive(Debug, Default, PartialEq)]
struct Plan {
    glue: String,
    main: String,
    main_bytes: String,
    /// Scripts that run before the first paint.
    early: Vec<String>,
    icon: Option<String>,
    /// The style sheets that every page links.
    linked: Vec<String>,
    /// Those that scripts ask for.
    sheets: BTreeSet<String>,
    /// The program's modules and the words.
    packed: Vec<String>,
    /// The folder of the program that runs what readers write.
    beside: Option<String>,
}

/// Writes the file into the finished site. `scripts` is the folder of our own, and `work` one for what comes between,
/// in which both others are.
///
/// # Errors
/// A page that names no program, and a file that cannot be read or that cannot stand in a page.
pub fn write(site: &Path, scripts: &Path, work: &Path) -> Result<()> {
    let text = fs::read_to_string(site.join(PAGE)).with_context(|| format!("cannot read {PAGE}"))?;
    let plan = Plan::of(&text, assets::files(site)?)?;
    let script = bundled(&plan, &beside(site, work)?, &beside(scripts, work)?, &work.join("single"))?;
    let page = page(&plan, &script, &|path| fs::read(site.join(path)).with_context(|| format!("cannot read {path}")))?;
    let file = site.join(FILE);
    fs::write(&file, page).with_context(|| format!("cannot write {}", file.display()))
}

impl Plan {
    /// From the text of the home page and the paths of all files.
    fn of(page: &str, files: BTreeSet<String>) -> Result<Plan> {
        let tags = html::tags(page);
        let boot = tags.iter().find(|tag| tag.get("data-wasm").is_some()).context("no script names the program")?;
        let own = |tag: &Tag, name: &str| own_path(tag.get(name).unwrap_or_default());
        let mut plan = Plan {
            glue: own(boot, "data-js")?,
            main: own(boot, "data-wasm")?,
            main_bytes: boot.get("data-wasm-bytes").unwrap_or_default().to_string(),
            linked: linked(&tags, "stylesheet").map(|tag| own(tag, "href")).collect::<Result<_>>()?,
            icon: linked(&tags, "icon").next().map(|tag| own(tag, "href")).transpose()?,
            ..Plan::default()
        };
        for script in tags.iter().filter(|tag| tag.name == "script" && *tag != boot && tag.get("src").is_some()) {
            plan.early.push(own(script, "src")?);
        }
        for path in files {
            // A page that is a file cannot start a thread. `static/single.js` does with it what a thread would.
            let worker = format!("/{}", wasm::WORKER);
            if let Some(at) = path.find(&worker) {
                plan.beside = Some(path[..at + worker.len()].to_string());
                continue;
            }
            // Long jobs are done on the page there, by the page's own program.
            if path.contains(&format!("/{}", wasm::JOBS)) {
                continue;
            }
            let is_code = path.starts_with("assets/program-") && !path.ends_with(".js");
            let is_sheet = path.ends_with(".css");
            if first_load::is_words(&path) && is_sheet {
                // What comes with a lab's pictures elsewhere.
                plan.linked.push(path);
            } else if is_code || first_load::is_words(&path) {
                plan.packed.push(path);
            } else if path.starts_with("assets/") && is_sheet && !plan.linked.contains(&path) {
                plan.sheets.insert(path);
            }
        }
        Ok(plan)
    }
}

/// The last part of a path: the script of the file finds what is packed by it.
fn name_of(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// The links of a page with that relation.
fn linked<'a>(tags: &'a [Tag<'a>], relation: &'a str) -> impl Iterator<Item = &'a Tag<'a>> {
    tags.iter().filter(move |tag| tag.name == "link" && tag.get("rel") == Some(relation))
}

/// The path from the site's root of an asset that the home page names.
fn own_path(address: &str) -> Result<String> {
    let path = normalised(PAGE, address).filter(|path| path.starts_with("assets/"));
    path.with_context(|| format!("`{address}` is no asset"))
}

// --- The script

/// One classic script of ours and the program's glue; `site` and `scripts` are as seen from the empty `folder`.
fn bundled(plan: &Plan, site: &str, scripts: &str, folder: &Path) -> Result<String> {
    crate::build::empty(folder)?;
    // What a module imports is run before it: the stage has to be set before the script that starts the program.
    fs::write(folder.join("stage.js"), stage(plan, site, scripts))?;
    fs::write(folder.join("entry.js"), format!("import \"./stage.js\";\nimport \"{scripts}/boot.js\";\n"))?;
    let mut esbuild = setup::esbuild();
    esbuild.current_dir(folder).args(["entry.js", "--bundle", "--minify", "--format=iife", "--outfile=script.js"]);
    // No script is a file of its own here. Whoever asks where it is takes that for the beginning of an address.
    esbuild.args(["--define:import.meta.url=document.baseURI", "--log-level=error"]);
    shell::run_quietly(&mut esbuild, "putting the scripts into one", "esbuild-single")?;
    let script = fs::read_to_string(folder.join("script.js")).context("esbuild made no script")?;
    // Within a string it means the same, and only there it can stand.
    Ok(script.trim_end().replace("</script", "<\\/script"))
}

/// The way to a folder from another one in `work`.
fn beside(folder: &Path, work: &Path) -> Result<String> {
    let name = folder.strip_prefix(work).ok().and_then(Path::to_str);
    Ok(format!("../{}", name.with_context(|| format!("{} is not in {}", folder.display(), work.display()))?))
}

fn stage(plan: &Plan, site: &str, scripts: &str) -> String {
    let glue = &plan.glue;
    let servers = plan.beside.as_ref().map_or(String::new(), |folder| {
        let [glue, answers] = ["faultline.js", "answers.js"].map(|name| format!("import(\"{site}/{folder}{name}\")"));
        format!("globalThis.loadServers = () => Promise.all([{glue}, {answers}]);\n")
    });
    format!("import \"{scripts}/single.js\";\nglobalThis.loadGlue = () => import(\"{site}/{glue}\");\n{servers}")
}

// --- The page

fn page(plan: &Plan, script: &str, read: &dyn Fn(&str) -> Result<Vec<u8>>) -> Result<String> {
    let text = |path: &str| String::from_utf8(read(path)?).with_context(|| format!("{path} is not UTF-8"));
    let early = plan.early.iter().map(|path| text(path)).collect::<Result<Vec<_>>>()?;
    let sheets = plan.linked.iter().chain(&plan.sheets).map(|path| Ok((path, without_fonts(&text(path)?))));
    let sheets = sheets.collect::<Result<Vec<_>>>()?;
    for (path, sheet) in &sheets {
        ensure!(references(path, sheet).is_empty(), "{path} loads another file: write it as a data address");
        check_inside(path, sheet, "</style")?;
    }
    for part in early.iter().map(String::as_str).chain([script]) {
        check_inside("a script", part, "</script")?;
    }
    let hashes = |texts: &mut dyn Iterator<Item = &str>| texts.map(|text| format!(" '{}'", hash(text))).collect();
    let scripts: String = hashes(&mut early.iter().map(String::as_str).chain([script]));
    let styles: String = hashes(&mut sheets.iter().map(|(_, sheet)| sheet.as_str()).chain([STYLE]));

    let mut page = head(&scripts, &styles);
    if let Some(icon) = &plan.icon {
        let icon = base64(&read(icon)?);
        page += &format!("<link rel=\"icon\" type=\"image/svg+xml\" href=\"data:image/svg+xml;base64,{icon}\">\n");
    }
    page.extend(early.iter().map(|script| format!("<script>{script}</script>\n")));
    for (path, sheet) in &sheets {
        let media = if plan.linked.contains(path) { "all" } else { "not all" };
        page += &format!("<style data-file=\"{path}\" media=\"{media}\">{sheet}</style>\n");
    }
    page += &format!("<style>{STYLE}</style>\n");
    page += BODY;
    // Words keep their scheme: a part of the program may have the same name.
    let key = |path: &str| format!("{}{}", if first_load::is_words(path) { WORDS } else { "" }, name_of(path));
    let packed = plan.packed.iter().map(|path| (key(path), path.clone()));
    let servers = plan.beside.iter().map(|folder| (SERVERS.to_owned(), format!("{folder}faultline_bg.wasm")));
    for (name, path) in packed.chain(servers) {
        let bytes = base64(&gzip(&read(&path)?));
        page += &format!("<script type=\"text/plain\" data-file=\"{name}\">{bytes}</script>\n");
    }
    // What boot.js reads off the script that starts it elsewhere.
    let (glue, main, bytes) = (name_of(&plan.glue), name_of(&plan.main), &plan.main_bytes);
    page += &format!(
        "<script data-js=\"{glue}\" data-wasm=\"{main}\" data-wasm-bytes=\"{bytes}\">{script}</script>\n</body>\n</html>\n"
    );
    Ok(page)
}

/// A sheet without fonts of its own: the file is read in those of its reader.
fn without_fonts(sheet: &str) -> String {
    let mut parts = sheet.split("@font-face");
    let first = parts.next().unwrap_or_default().to_string();
    first + &parts.map(|part| part.split_once('}').map_or("", |(_, rest)| rest)).collect::<String>()
}

/// The file up to its style sheets.
fn head(scripts: &str, styles: &str) -> String {
    let policy = format!(
        "default-src 'none'; script-src 'wasm-unsafe-eval'{scripts}; style-src{styles}; img-src data: blob:; \
         base-uri 'none'; form-action 'none'"
    );
    format!(
        "<!doctype html>\n<html lang=\"en\" data-root=\"#/\" data-words=\"{WORDS}\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"{policy}\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta name=\"color-scheme\" content=\"light dark\">\n<title>Faultline</title>\n"
    )
}

/// What has no place in one file: pages in frames, which the policy forbids, and what is beside the pages on a host.
const STYLE: &str = ".on-a-host{display:none}";

/// From the end of the head to what is packed; the places are those of `index.html`.
const BODY: &str = "</head>
<body>
<noscript><p>This copy of Faultline needs JavaScript and WebAssembly.</p></noscript>
<div id=\"app\"></div>
<p id=\"boot\" role=\"status\" hidden><span>Starting …</span> <progress max=\"100\" value=\"0\" \
aria-label=\"Start of the interactive parts\"></progress></p>
";

/// Refuses what would end its element too early or would not be what was hashed.
fn check_inside(name: &str, text: &str, end: &str) -> Result<()> {
    for bad in [end, "<!--", "\r", "\0"] {
        if text.contains(bad) {
            bail!("{name} contains {bad:?}, which cannot stand inside a page");
        }
    }
    Ok(())
}

/// How a policy names a script or a style sheet.
fn hash(text: &str) -> String {
    format!("sha256-{}", base64(&Sha256::digest(text)))
}

/// The usual alphabet with padding (RFC 4648, section 4).
fn base64(bytes: &[u8]) -> String {
    const LETTERS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    let mut text = String::with_capacity(bytes.len().div_ceil(3) * 4);
    for group in bytes.chunks(3) {
        let bits = (0..3).fold(0, |bits, i| bits << 8 | u32::from(group.get(i).copied().unwrap_or(0)));
        for i in 0..4 {
            let letter = LETTERS[(bits >> (18 - 6 * i)) as usize & 63];
            text.push(if i <= group.len() { letter.into() } else { '=' });
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOME: &str = r#"<script src="./assets/theme-1.js"></script><link rel="stylesheet" href="./assets/site-1.css">
        <link rel="icon" href="./assets/icon-1.svg"><script src="./assets/boot-1.js"
        data-js="./assets/program-1/it.js" data-wasm="./assets/program-1/it_bg.wasm" data-wasm-bytes="5"></script>"#;

    fn plan() -> Plan {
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
        Plan::of(HOME, files.map(String::from).into()).expect("the page is ours")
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
    fn the_home_page_tells_what_a_site_consists_of() {
        let Plan { glue, main, early, linked, sheets, packed, .. } = plan();
        assert_eq!((glue.as_str(), main.as_str()), ("assets/program-1/it.js", "assets/program-1/it_bg.wasm"));
        assert_eq!((early.len(), linked.len(), packed.len()), (1, 2, 3));
        assert_eq!(sheets, ["assets/print-1.css".to_string()].into());
        let error = Plan::of("<p>", BTreeSet::new()).expect_err("no program");
        assert!(error.to_string().contains("names the program"), "{error}");
    }

    #[test]
    fn the_file_holds_everything_and_asks_for_nothing() {
        let page = page(&plan(), "go();", &file).expect("a page");
        let tags = html::tags(&page);
        let outside =
            |tag: &&Tag| ["href", "src"].iter().any(|name| tag.get(name).is_some_and(|url| !url.starts_with("data:")));
        assert_eq!(tags.iter().find(outside), None);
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
                "servers.wasm"
            ]
        );
        assert!(page.find("early();") < page.find("<style"), "the theme is there before the first paint");
    }

    #[test]
    fn the_policy_has_the_hash_of_each_script_and_style_and_allows_nothing_else() {
        let page = page(&plan(), "go();", &file).expect("a page");
        let tags = html::tags(&page);
        let policy = tags.iter().find_map(|tag| tag.get("http-equiv").and(tag.get("content"))).expect("a policy");
        assert!(policy.starts_with("default-src 'none'; script-src 'wasm-unsafe-eval' 'sha256-"), "{policy}");
        assert!(
            !["'self'", "unsafe-inline", "http", "connect-src"].iter().any(|word| policy.contains(word)),
            "{policy}"
        );
        for tag in tags.iter().filter(|tag| ["script", "style"].contains(&tag.name) && tag.get("type").is_none()) {
            assert!(policy.contains(&hash(tag.body)), "<{}> on line {}", tag.name, tag.line);
        }
        // `printf 'go();' | openssl dgst -sha256 -binary | base64`
        assert_eq!(hash("go();"), "sha256-bYOqbsii8BMz1hC57p5sZG4K4cMuk6QQDiwupM2aRMM=");
    }

    #[test]
    fn equal_sites_give_equal_bytes_and_what_is_packed_comes_out_again() {
        let made = || page(&plan(), "go();", &file).expect("a page");
        assert_eq!(made(), made());
        let packed = gzip(b"some words, some words, some words");
        assert_eq!(packed[..10], [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 2, 255], "no time, no name, no system");
        let mut out = Vec::new();
        std::io::Read::read_to_end(&mut flate2::read::GzDecoder::new(&packed[..]), &mut out).expect("unpacked");
        assert_eq!(out, b"some words, some words, some words");
    }

    #[test]
    fn base64_is_that_of_the_standard() {
        // RFC 4648, section 10.
        for (text, expect) in [("", ""), ("f", "Zg=="), ("fo", "Zm8="), ("foo", "Zm9v"), ("foobar", "Zm9vYmFy")] {
            assert_eq!(base64(text.as_bytes()), expect);
        }
        assert_eq!(base64(&[0xfb, 0xff]), "+/8=");
    }

    #[test]
    fn what_cannot_stand_in_a_page_is_refused() {
        let check = |name: &'static str, text: &'static str, expect: &str| {
            let read = move |path: &str| if path == name { Ok(text.into()) } else { file(path) };
            let error = page(&plan(), "go();", &read).expect_err(expect).to_string();
            assert!(error.contains(expect), "{error}");
        };
        check("assets/site-1.css", "p { background: url(./b.svg) }", "loads another file");
        check("assets/site-1.css", "p::after { content: '</style>' }", "cannot stand inside a page");
        check("assets/theme-1.js", "x = '</script>';", "cannot stand inside a page");
    }
}
