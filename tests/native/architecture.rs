//! Architecture rules that can be checked in the source text: layering, isolation of labs, determinism and the
//! content security policy.

use expect_test::{Expect, expect};
use faultline::content::LABS;

use crate::project::{self, File};
use crate::source::{code_only, has_word, referenced_paths};

/// The modules of `src/`, lowest layer first. Outside its tests, a module may refer only to those before it.
///
/// A file belongs to the longest entry that contains it, so a folder can have layers of its own.
const LAYERS: &[&str] = &[
    "content",
    "platform::query",
    "platform::attachment",
    "platform::link_repair",
    "platform::local_date",
    "platform::browser",
    "platform::build_info",
    "platform::script_flags",
    "platform::query_values",
    "platform::permalink",
    "platform::route",
    "platform::share_request",
    "platform::course_path",
    "platform::embed",
    "platform::jobs",
    "platform::navigation",
    "platform::loader",
    "platform::number",
    "ui::format",
    "ui::digits",
    "platform::file_import",
    "study::cross_reference",
    "study::shuffle",
    "study::practice",
    "study::progress",
    "study::scheduler",
    "study::decks",
    "study::question",
    "study::problem",
    "study::solve",
    "study::round",
    "study::exam",
    "study::programs",
    "study::own",
    "study::class_results",
    "study::backup",
    "study::export",
    "ui",
    "viz",
    "lab_kit::settings",
    "lab_kit::goals",
    "lab_kit::page_state",
    "lab_kit::editing",
    "lab_kit::controls",
    "lab_kit::problem_link",
    "lab_kit::layout",
    "lab_kit::rest",
    "lab_kit::guide",
    "lab_kit::frame",
    "lab_kit::sections",
    "lab_kit::run_pages",
    "lab_kit::why",
    "lab_kit::problem",
    "lab_kit::solve",
    "lab_kit::clip",
    "lab_kit::descriptor",
    "lab_kit::sim",
    "lab_kit::real_system",
    "lab_kit::live",
    "lab_kit::cluster_page",
    "labs",
    "pages::common",
    "pages::teach::embed_snippet",
    "pages",
    "app::chunks",
    "app::route_deps",
    "app",
    "app::start",
    "ssg::render",
    "ssg::lms_listing",
    "ssg::link_previews",
    "ssg",
    "cli",
    "lib",
    "main",
];

/// Words that are forbidden in the code of certain files.
struct Rule {
    reason: &'static str,
    applies_to: fn(path: &str) -> bool,
    forbidden: &'static [&'static str],
}

/// The only file that may hold a hash table. It wraps one in types that cannot be iterated.
const LOOKUP: &str = "crates/model/src/lookup.rs";

const RULES: &[Rule] = &[
    Rule {
        reason: "the model uses no browser API, clock, I/O or entropy",
        applies_to: is_model,
        forbidden: &[
            "web_sys",
            "js_sys",
            "wasm_bindgen",
            "gloo",
            "yew",
            "getrandom",
            "std::time",
            "std::thread",
            "std::env",
            "std::fs",
            "rand::rng",
            "thread_rng",
            "SmallRng",
            "StdRng",
        ],
    },
    Rule {
        reason: "the model uses floats only in `maths`",
        applies_to: |path| is_model(path) && !path.starts_with("crates/model/src/maths/"),
        forbidden: &["f32", "f64"],
    },
    Rule {
        reason: "the model is always compiled without debug assertions; use `assert!`",
        applies_to: is_model,
        forbidden: &["debug_assert", "debug_assert_eq", "debug_assert_ne"],
    },
    Rule {
        reason: "a randomly seeded hasher makes runs and builds irreproducible",
        applies_to: must_be_reproducible,
        forbidden: &["RandomState", "DefaultHashBuilder", "FxRandomState"],
    },
    Rule {
        reason: "hash order is not reproducible; use a BTreeMap or BTreeSet, or the model's `lookup`",
        applies_to: |path| must_be_reproducible(path) && path != LOOKUP,
        forbidden: &["HashMap", "HashSet", "FxHashMap", "FxHashSet", "hashbrown"],
    },
    Rule {
        reason: "`lookup` exposes no hash order, and does not use std's randomly seeded tables",
        applies_to: |path| path == LOOKUP,
        forbidden: &[
            "collections",
            "Deref",
            "Iterator",
            "IntoIterator",
            "in",
            "iter",
            "iter_mut",
            "into_iter",
            "keys",
            "into_keys",
            "values",
            "values_mut",
            "into_values",
            "drain",
            "retain",
            "extract_if",
        ],
    },
    Rule {
        reason: "a view model does not depend on Yew",
        applies_to: |path| path.starts_with("src/labs/") && path.ends_with("/view_model.rs"),
        forbidden: &["yew", "html!", "Html", "web_sys"],
    },
    Rule {
        reason: "settings, runs and goal measures contain no HTML",
        applies_to: is_without_html,
        forbidden: &["yew", "html!", "Html", "web_sys"],
    },
    Rule {
        reason: "a lab has one lazy boundary; see `lab_kit::rest`",
        applies_to: |path| path.starts_with("src/labs/"),
        forbidden: &["use_lazy", "use_lazy_if", "use_lazy_fn", "use_lazy_when"],
    },
    Rule {
        reason: "an address can be reused, so it identifies no run; use `Identity`",
        applies_to: |path| path.starts_with("src/labs/") || path.starts_with("src/lab_kit/"),
        forbidden: &["as_ptr"],
    },
    Rule {
        reason: "the home page's demo is drawn without lab code, which would enlarge its first load",
        applies_to: |path| path.starts_with("src/pages/home/demo/") && !path.ends_with("/view.rs"),
        forbidden: &["lab_kit", "labs"],
    },
    Rule {
        reason: "a view asks `Access` what is locked, so that the locks of hosts and of goals both count",
        applies_to: |path| path.starts_with("src/labs/"),
        forbidden: &["locked_keys"],
    },
    Rule {
        reason: "the content security policy blocks inline styles; use a class",
        applies_to: |path| path.starts_with("src/"),
        forbidden: &["style="],
    },
    Rule {
        reason: "fix lint warnings instead of silencing them all",
        applies_to: |_| true,
        forbidden: &["allow(clippy::all)", "allow(warnings)"],
    },
];

/// Paths outside the repository. They are split so that this file does not contain them.
const MACHINE_PATHS: [&str; 2] = [concat!("/wo", "rk/"), concat!("../sha", "red")];

/// A 1-based line number and a message.
type Violation = (usize, String);

fn must_be_reproducible(path: &str) -> bool {
    ["src/", "crates/", "build/", "xtask/src/", "xtask/release/", "xtask/bundle/"].iter().any(|it| path.starts_with(it))
}

fn is_model(path: &str) -> bool {
    path.starts_with("crates/model/src/")
}

fn is_without_html(path: &str) -> bool {
    let Some(module) = app_module(path) else { return false };
    let segments: Vec<&str> = module.split("::").collect();
    matches!(segments[..], ["labs", _, "settings" | "run", ..] | ["lab_kit", "settings" | "goals", ..])
}

/// Lists a file's violations, one per line of output, sorted by line number.
fn violations(File { path, text }: &File) -> String {
    let mut found = find_lines(text, |line| {
        let machine_path = MACHINE_PATHS.iter().find(|it| line.contains(*it))?;
        Some(format!("`{machine_path}`: the project refers to nothing outside the repository"))
    });
    if path.ends_with(".rs") {
        let code = code_only(text);
        found.extend(RULES.iter().filter(|rule| (rule.applies_to)(path)).flat_map(|rule| forbidden_words(rule, &code)));
        if let Some(module) = app_module(path) {
            found.extend(upward_imports(&module, &code));
            found.extend(imports_of_other_labs(&module, &code));
        }
    }
    found.sort();
    found.dedup();
    found.into_iter().map(|(line, message)| format!("{path}:{line}: {message}\n")).collect()
}

fn find_lines(text: &str, check: impl Fn(&str) -> Option<String>) -> Vec<Violation> {
    (1..).zip(text.lines()).filter_map(|(number, line)| Some((number, check(line)?))).collect()
}

fn forbidden_words(rule: &Rule, code: &str) -> Vec<Violation> {
    find_lines(code, |line| {
        let word = rule.forbidden.iter().find(|word| has_word(line, word))?;
        Some(format!("`{word}`: {}", rule.reason))
    })
}

/// Returns the module path of a file in `src/`, such as `labs::cap` for `src/labs/cap/mod.rs`.
fn app_module(path: &str) -> Option<String> {
    let file = path.strip_prefix("src/")?.strip_suffix(".rs")?;
    Some(file.trim_end_matches("/mod").replace('/', "::"))
}

fn is_within(path: &str, module: &str) -> bool {
    path.strip_prefix(module).is_some_and(|rest| rest.is_empty() || rest.starts_with("::"))
}

/// Returns the index in [`LAYERS`] of the layer that contains `path`.
fn layer_of(path: &str) -> Option<usize> {
    (0..LAYERS.len()).filter(|index| is_within(path, LAYERS[*index])).max_by_key(|index| LAYERS[*index].len())
}

fn upward_imports(module: &str, code: &str) -> Vec<Violation> {
    if module.ends_with("::tests") {
        return Vec::new();
    }
    // A folder's `mod.rs` without an entry of its own counts as the folder's lowest layer.
    let Some(own) = layer_of(module).or_else(|| LAYERS.iter().position(|layer| is_within(layer, module))) else {
        return vec![(1, format!("`{module}` is missing from LAYERS in tests/native/architecture.rs"))];
    };
    let without_tests = code.split("mod tests {").next().unwrap_or(code);
    let check = |(line, path): (usize, String)| {
        // Importing a whole folder gives access to its highest layer.
        let used = layer_of(&path).or_else(|| LAYERS.iter().rposition(|layer| is_within(layer, &path)))?;
        let (above, below) = (LAYERS[used], LAYERS[own]);
        (used > own).then(|| (line, format!("`{above}` is a layer above `{below}`: move the code down, or pass it in")))
    };
    referenced_paths(module, without_tests).into_iter().filter_map(check).collect()
}

fn imports_of_other_labs(module: &str, code: &str) -> Vec<Violation> {
    if !module.starts_with("labs::") {
        return Vec::new();
    }
    let others = || LABS.iter().map(|lab| format!("labs::{}", lab.id)).filter(|lab| !is_within(module, lab));
    let check = |(line, path): (usize, String)| {
        Some((line, format!("`{}`: labs do not import each other", others().find(|lab| is_within(&path, lab))?)))
    };
    referenced_paths(module, code).into_iter().filter_map(check).collect()
}

#[test]
fn the_source_follows_the_architecture_rules() {
    let report: String = project::files().iter().map(violations).collect();
    assert!(report.is_empty(), "{} violations\n{report}", report.lines().count());
}

/// The modules of a large lab. Each is a file or a folder.
const LAB_PARTS: [&str; 9] = ["settings", "run", "picture", "tabs", "problems", "solve", "view", "strings", "tests"];
/// The most source files that a lab may have without being sorted into [`LAB_PARTS`].
const SMALL_LAB_FILES_MAX: usize = 20;

#[test]
fn every_large_lab_has_the_same_parts() {
    let modules: Vec<String> = project::files().iter().filter_map(|file| app_module(&file.path)).collect();
    let mut large_labs = Vec::new();

    for lab in LABS {
        let prefix = format!("labs::{}::", lab.id);
        let inner: Vec<&str> = modules.iter().filter_map(|module| module.strip_prefix(&prefix)).collect();
        let n_files = inner.len() + 1;
        if n_files <= SMALL_LAB_FILES_MAX {
            continue;
        }

        let strays: Vec<_> = inner.iter().filter(|it| !LAB_PARTS.iter().any(|part| is_within(it, part))).collect();
        assert!(strays.is_empty(), "{}: move {strays:?} into one of {LAB_PARTS:?}", lab.id);
        large_labs.push(lab.id);
    }

    assert!(["availability", "cap", "quorum"].iter().all(|core| large_labs.contains(core)), "{large_labs:?}");
}

/// The classes of the frame's parts, and the attributes that tell its layout or its host.
const FRAME_SELECTORS: &str = ".frame .bench .lab-bar .lab-head .lab-menu .modes .stage .canvas .strip .caption-row \
    .stage-caption .player .timeline .story-steps .beside .panel-body .guide .moves .controls .control .selection .lab-result \
    .drawer .drawers .drawer-names [data-room [data-tab [data-embed [data-presented";

/// Returns the parts of the frame that a style sheet selects.
fn frame_parts_in(css: &str) -> Vec<&'static str> {
    let is_in_name = |next: char| next.is_alphanumeric() || next == '-';
    let is_selected = |part: &&str| css.split(part).skip(1).any(|after| !after.starts_with(is_in_name));
    FRAME_SELECTORS.split_whitespace().filter(is_selected).collect()
}

#[test]
fn no_lab_styles_a_part_of_the_frame() {
    assert_eq!(frame_parts_in(".raft .beside>.stages, [data-presented] .log-guide {}"), [".beside", "[data-presented"]);
    for lab in faultline::content::LABS {
        let path = format!("src/labs/{}/style.css", lab.id);
        let css = std::fs::read_to_string(project::root().join(&path)).expect("every lab has a style sheet");
        assert_eq!(frame_parts_in(&css), [""; 0], "{path}: change static/css/frame/ for all labs instead");
    }
}

/// Returns the conditions of the media queries that ask for the window's width.
fn width_queries_in(css: &str) -> Vec<&str> {
    let conditions = css.split("@media").skip(1).filter_map(|rule| rule.split('{').next());
    conditions.map(str::trim).filter(|condition| condition.contains("width")).collect()
}

/// A lab's room depends on its host: an embed, a slide or the story editor may give it any part of the window.
#[test]
fn no_lab_asks_for_the_width_of_the_window() {
    let example = "@media print { a { width: 0 } } @media screen and (max-width: 9rem) {} @container (width < 9rem) {}";
    assert_eq!(width_queries_in(example), ["screen and (max-width: 9rem)"]);

    for lab in LABS {
        let path = format!("src/labs/{}/style.css", lab.id);
        let css = std::fs::read_to_string(project::root().join(&path)).expect("every lab has a style sheet");
        assert_eq!(width_queries_in(&css), [""; 0], "{path}: use a container query instead");
    }
}

#[test]
fn queries_are_split_in_one_place() {
    let files = project::files();
    let splitters = files.iter().filter(|file| file.path.starts_with("src/") && file.text.contains("split('&')"));
    let mut paths: Vec<&str> = splitters.map(|file| file.path.as_str()).collect();
    paths.sort_unstable();
    // The importers look for entities in texts that may be HTML.
    assert_eq!(paths, ["src/platform/file_import/html.rs", "src/platform/query.rs"], "use `Query`");
}

#[test]
fn getrandom_is_called_in_one_place() {
    let files = project::files();
    let sources = files.iter().filter(|file| app_module(&file.path).is_some());
    let uses = sources.flat_map(|file| {
        let n = code_only(&file.text).lines().filter(|line| has_word(line, "getrandom")).count();
        std::iter::repeat_n(file.path.as_str(), n)
    });
    assert_eq!(uses.collect::<Vec<_>>(), ["src/platform/browser.rs"], "only the new-seed button uses entropy");
}

fn check(path: &str, text: &str, expect: Expect) {
    expect.assert_eq(&violations(&File { path: path.to_owned(), text: text.to_owned() }));
}

#[test]
fn forbidden_words_are_reported() {
    check(
        "crates/model/src/world.rs",
        "//! No `f64`, no `HashMap` here.\nuse std::time::Instant;\nlet yews = f64::MAX; // f32\nuse HashMap;\n",
        expect![[r#"
            crates/model/src/world.rs:2: `std::time`: the model uses no browser API, clock, I/O or entropy
            crates/model/src/world.rs:3: `f64`: the model uses floats only in `maths`
            crates/model/src/world.rs:4: `HashMap`: hash order is not reproducible; use a BTreeMap or BTreeSet, or the model's `lookup`
        "#]],
    );
    check(
        LOOKUP,
        "use hashbrown::HashMap;\nuse std::hash::RandomState;\nself.0.keys()\n",
        expect![[r#"
            crates/model/src/lookup.rs:2: `RandomState`: a randomly seeded hasher makes runs and builds irreproducible
            crates/model/src/lookup.rs:3: `keys`: `lookup` exposes no hash order, and does not use std's randomly seeded tables
        "#]],
    );
    check(
        "src/labs/quorum/run/latency.rs",
        "fn working() -> Html {}\n",
        expect![[r#"
            src/labs/quorum/run/latency.rs:1: `Html`: settings, runs and goal measures contain no HTML
        "#]],
    );
    check("src/labs/quorum/tabs/metrics.rs", "fn working() -> Html {}\n", expect![[""]]);
    check("crates/model/src/maths/probability.rs", "pub struct Probability(f64);\n", expect![[""]]);
    check(
        "src/ui/slider.rs",
        "html! { <p>{ \"style=\" }</p> }\nhtml! { <p style={x} /> }\n",
        expect![[r#"
            src/ui/slider.rs:2: `style=`: the content security policy blocks inline styles; use a class
        "#]],
    );
    let readme = File { path: "README.md".to_owned(), text: MACHINE_PATHS.join("\n") };
    assert_eq!(violations(&readme).lines().count(), MACHINE_PATHS.len());
}

#[test]
fn forbidden_imports_are_reported() {
    check(
        "src/labs/cap/view_model.rs",
        "use yew::prelude::*;\nuse crate::labs::quorum::run;\nuse super::super::{Report, raft};\nuse super::run;\n",
        expect![[r#"
            src/labs/cap/view_model.rs:1: `yew`: a view model does not depend on Yew
            src/labs/cap/view_model.rs:2: `labs::quorum`: labs do not import each other
            src/labs/cap/view_model.rs:3: `labs::raft`: labs do not import each other
        "#]],
    );
    check(
        "src/platform/browser.rs",
        "use super::{query, route};\nuse crate::{\n    content,\n    study,\n};\nmod tests { use crate::ui; }\n",
        expect![[r#"
            src/platform/browser.rs:1: `platform::route` is a layer above `platform::browser`: move the code down, or pass it in
            src/platform/browser.rs:2: `study::export` is a layer above `platform::browser`: move the code down, or pass it in
        "#]],
    );
    check(
        "src/lab_kit/guide/story.rs",
        "fn f() { crate::lab_kit::live::page() }\nuse crate::lab_kit::frame::Bar;\n",
        expect![[r#"
            src/lab_kit/guide/story.rs:1: `lab_kit::live` is a layer above `lab_kit::guide`: move the code down, or pass it in
            src/lab_kit/guide/story.rs:2: `lab_kit::frame` is a layer above `lab_kit::guide`: move the code down, or pass it in
        "#]],
    );
    check(
        "src/study/new.rs",
        "",
        expect![[r#"
            src/study/new.rs:1: `study::new` is missing from LAYERS in tests/native/architecture.rs
        "#]],
    );
}
