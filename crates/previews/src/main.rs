//! Renders the Open Graph preview images: `previews --styles DIR --pages DIR --out DIR`.
//!
//! The prerenderer writes one text file per page, with the title, description and CSS classes on one line each,
//! followed by the lab's SVG if there is one. Each becomes a PNG of the same name. The output is reproducible on any
//! machine, because the fonts are bundled and nothing comes from the system.

mod og_image;
mod styles;

use std::path::{Path, PathBuf};
use std::{env, fs};

use og_image::{Painter, PreviewPage};

fn main() -> std::process::ExitCode {
    match run(&env::args().skip(1).collect::<Vec<_>>()) {
        Ok(n) => {
            println!("Rendered {n} preview images");
            std::process::ExitCode::SUCCESS
        }
        Err(message) => {
            eprintln!("previews: {message}");
            std::process::ExitCode::FAILURE
        }
    }
}

/// Renders all images and returns their number.
fn run(arguments: &[String]) -> Result<usize, String> {
    let folder = |name: &str| -> Result<PathBuf, String> {
        let at = arguments.iter().position(|argument| argument == name).ok_or(format!("{name} is missing"))?;
        arguments.get(at + 1).map(PathBuf::from).ok_or(format!("{name} needs a folder"))
    };
    let styles = folder("--styles")?;
    let pages = folder("--pages")?;
    let out = folder("--out")?;
    // The global style sheet goes first, so that a lab's own rules override it.
    let mut paths = list_files(&styles, "css")?;
    paths.sort_by_key(|path| (path.file_name() != Some("app.css".as_ref()), path.clone()));
    paths.extend(list_files(&styles.join("chunks"), "css")?);
    let sheets = paths.iter().map(|path| read(path)).collect::<Result<Vec<_>, _>>()?;
    let painter = Painter::new(&sheets);
    fs::create_dir_all(&out).map_err(|error| format!("{}: {error}", out.display()))?;
    let paths = list_files(&pages, "txt")?;
    for path in &paths {
        let text = read(path)?;
        let page =
            parse_page(&text).ok_or(format!("{} needs a title, a description and a class line", path.display()))?;
        let png = painter.png(&page).map_err(|error| format!("{}: {error}", path.display()))?;
        let target = out.join(path.file_stem().unwrap_or_default()).with_extension("png");
        fs::write(&target, png).map_err(|error| format!("{}: {error}", target.display()))?;
    }
    Ok(paths.len())
}

/// Lists a folder's files with an extension, sorted by name.
fn list_files(folder: &Path, extension: &str) -> Result<Vec<PathBuf>, String> {
    let entries = fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let paths = entries.map(|entry| entry.map(|entry| entry.path())).collect::<Result<Vec<_>, _>>();
    let mut paths = paths.map_err(|error| format!("{}: {error}", folder.display()))?;
    paths.retain(|path| path.extension() == Some(extension.as_ref()));
    paths.sort();
    Ok(paths)
}

fn read(path: &Path) -> Result<String, String> {
    fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))
}

/// Parses a file written by the prerenderer.
fn parse_page(text: &str) -> Option<PreviewPage<'_>> {
    let mut parts = text.splitn(4, '\n');
    let title = parts.next()?;
    let description = parts.next()?;
    let class = parts.next()?;
    let svg = parts.next().unwrap_or_default();
    Some(PreviewPage { title, description, lab_svg: (!svg.is_empty()).then_some((class, svg)) })
}
