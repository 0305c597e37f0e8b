//! Measures page loads: first-load sizes, first contentful paint and time to interactive.
//!
//! The baseline is an empty Yew application that goes through the same build steps. Every page's size is compared with
//! its ceiling, and one page per chunk is also compared with the baseline.

use super::{Row, bytes_row, copy_lock_file, in_chromium};
use crate::{
    build::{self, Mode, WorkDir},
    files,
    first_load::{self, FirstLoad},
    serve, size_ceilings,
    sizes::Size,
    wasm,
};
use anyhow::{Context, Result};
use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
};

/// Measures first-load sizes.
pub fn size_rows(dist: &Path) -> Result<Vec<Row>> {
    let empty_app = build_empty_app()?;
    let sizes = first_load::file_sizes(dist)?;
    let loads = first_load::of_all_pages(dist, &sizes)?;
    // The empty application has only a home page.
    let baseline = first_load::of_all_pages(&empty_app, &first_load::file_sizes(&empty_app)?)?.remove(0);
    let mut rows: Vec<Row> = loads.iter().map(ceiling_row).collect();
    rows.extend(loads.iter().filter(|load| is_representative(load)).flat_map(|load| baseline_rows(load, &baseline)));
    rows.push(content_row(&sizes, &loads[0]));
    Ok(rows)
}

/// Measures first contentful paint and time to interactive.
pub fn time_rows(dist: &Path) -> Result<Vec<Row>> {
    let loads = first_load::of_all_pages(dist, &first_load::file_sizes(dist)?)?;
    let site_url = serve::serve_dir(dist.to_path_buf())?;
    let baseline_url = serve::serve_dir(build_empty_app()?)?;
    let mut times = in_chromium(&["load", "empty", &baseline_url])?;
    let mut rows = Vec::new();
    for page in loads.iter().filter(|load| is_representative(load)) {
        times.extend(in_chromium(&["load", "own", &format!("{site_url}{}", page.route)])?);
        rows.extend(startup_rows(page.name(), &times)?);
    }
    Ok(rows)
}

/// Builds the baseline like the site, but without hashing and prerendering, which do not affect the comparison.
fn build_empty_app() -> Result<PathBuf> {
    println!("\nBuilding an empty Yew application as the baseline");
    let source = crate::root().join("xtask/empty-app");
    copy_lock_file(&source)?;
    let out_dir = crate::root().join(build::WORK_DIR).join("empty-app");
    files::recreate_dir(&out_dir)?;
    for name in ["index.html", "start.js"] {
        files::copy(&source.join(name), &out_dir.join(name))?;
    }
    let bundle_dir = out_dir.join(wasm::BUNDLE_DIR);
    let module = wasm::compile("empty-app", &source, Mode::Unsplit, &[])?;
    wasm::bind(&module, &bundle_dir, Mode::Unsplit)?;
    crate::optimiser::optimise(&bundle_dir, &WorkDir::new("bench").join("optimised"))?;
    Ok(out_dir)
}

/// Selects one page per chunk: home, the course, due cards, exams, custom decks, the teachers' page and each lab.
fn is_representative(load: &FirstLoad) -> bool {
    ["", "course/", "study/", "exam/", "deck/", "teachers/"].contains(&load.route.as_str())
        || load.route.starts_with("labs/")
}

fn ceiling_row(load: &FirstLoad) -> Row {
    let label = format!("**first load of {}, gzip**", load.name());
    bytes_row(label, load.total().gzip, "ceiling", size_ceilings::page_ceiling(load))
}

fn baseline_rows(load: &FirstLoad, baseline: &FirstLoad) -> [Row; 3] {
    let total = load.total();
    let baseline_total = baseline.total();
    let label = |encoding: &str| format!("first load of {}, {encoding}", load.name());
    [
        bytes_row(label("gzip"), total.gzip, "empty app", baseline_total.gzip),
        bytes_row(label("brotli"), total.brotli, "empty app", baseline_total.brotli),
        bytes_row(label("raw"), total.raw, "empty app", baseline_total.raw),
    ]
}

fn content_row(sizes: &BTreeMap<String, Size>, home: &FirstLoad) -> Row {
    let content: Size = sizes.iter().filter(|(path, _)| first_load::is_content(path)).map(|(_, size)| *size).sum();
    let label = "all content bundles, gzip (a page loads its own, and prefetches the rest when idle)";
    bytes_row(label.into(), content.gzip, "first load of home", home.total().gzip)
}

fn startup_rows(page: &str, times: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let time = |name: &str| times.get(name).copied().with_context(|| format!("missing measurement {name}"));
    let mut rows = Vec::new();
    for (metric, label) in [("paint", "first contentful paint"), ("interactive", "time to interactive")] {
        for (throttling, condition) in [("1x", ""), ("4x", ", 4× CPU throttling")] {
            let value = time(&format!("own-{metric}-{throttling}"))?;
            let baseline = time(&format!("empty-{metric}-{throttling}"))?;
            rows.push(Row {
                label: format!("{page}: {label}{condition}, median of 5"),
                value: format!("{value:.0} ms"),
                baseline: format!("empty app {baseline:.0} ms"),
                ratio: value / baseline,
            });
        }
    }
    Ok(rows)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{bench::markdown_table, sizes::kilobytes};

    fn page(route: &str, gzip: u64) -> FirstLoad {
        let size = Size { raw: 9, gzip, brotli: 4 };
        FirstLoad { route: route.to_string(), files: BTreeMap::from([("index.html".to_string(), size)]) }
    }

    #[test]
    fn formats_sizes_as_a_markdown_table() {
        let (home, empty) = (page("", 50_000), page("empty/", 25_000));
        let text = markdown_table(&[ceiling_row(&home)]) + &markdown_table(&baseline_rows(&home, &empty));
        let ceiling = kilobytes(size_ceilings::page_ceiling(&home));
        let expected = format!("| **first load of home, gzip** | 50.0 kB | ceiling {ceiling} | 0.15 |");
        assert!(text.contains(&expected), "{text}");
        assert!(text.contains("| first load of home, gzip | 50.0 kB | empty app 25.0 kB | 2.00 |"), "{text}");
    }
}
