//! The house rules that can be read off the sources. Each is a row of [`RULES`] or a test of its own, and each is shown
//! to bite.

use expect_test::{Expect, expect};
use faultline::content::LABS;

use crate::project::{self, File};

/// Words that may not stand in some files.
struct Rule {
    /// The rule, as a sentence.
    name: &'static str,
    applies: fn(path: &str) -> bool,
    words: &'static [&'static str],
}

const RULES: &[Rule] = &[
    Rule {
        name: "the model knows no browser, clock, entropy or unordered map",
        applies: is_model,
        words: &[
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
            "HashMap",
            "HashSet",
            "rand::rng",
            "thread_rng",
            "SmallRng",
            "StdRng",
        ],
    },
    Rule {
        name: "floats live in maths only",
        applies: |path| is_model(path) && !path.starts_with("crates/model/src/maths/"),
        words: &["f32", "f64"],
    },
    Rule { name: "order never depends on chance: use a BTreeMap", applies: is_code, words: &["HashMap", "HashSet"] },
    Rule {
        name: "a view-model knows no Yew",
        applies: |path| path.starts_with("src/labs/") && path.ends_with("/view_model.rs"),
        words: &["yew", "html!", "Html", "web_sys"],
    },
    Rule {
        name: "styles stand in style sheets: the content security policy blocks inline ones",
        applies: |path| path.starts_with("src/"),
        words: &["style=", "style={"],
    },
    Rule {
        name: "lints are mended, not silenced",
        applies: is_code,
        words: &["allow(clippy::all)", "allow(warnings)"],
    },
];

fn is_code(path: &str) -> bool {
    let is_ours =
        ["src/", "crates/", "xtask/"].iter().any(|folder| path.starts_with(folder)) || path.starts_with("build/");
    is_ours && path.ends_with(".rs")
}

fn is_model(path: &str) -> bool {
    path.starts_with("crates/model/src/") && path.ends_with(".rs")
}

/// The longest line in characters, without its string literals: those may be sentences for the screen.
const LINE_MAX: usize = 120;

/// Everything that is wrong with a file, in the order of its lines.
fn faults(File { path, text }: &File) -> String {
    let mut faults = foreign(text);
    if path.ends_with(".rs") {
        let code = skim(text, false);
        faults.extend(RULES.iter().filter(|rule| (rule.applies)(path)).flat_map(|rule| broken(rule, &code)));
        faults.extend(neighbours(path, &code));
        faults.extend(upwards(path, &code));
        faults.extend(form(text));
    }
    faults.sort();
    faults.into_iter().map(|(line, message)| format!("{path}:{line}: {message}\n")).collect()
}

/// A line, from 1, and what is wrong there.
type Fault = (usize, String);

/// What a test of each line finds.
fn each_line(text: &str, fault: impl Fn(&str) -> Option<String>) -> Vec<Fault> {
    text.lines().enumerate().filter_map(|(at, line)| Some((at + 1, fault(line)?))).collect()
}

fn foreign(text: &str) -> Vec<Fault> {
    let words = foreign_words();
    each_line(text, |line| {
        let word = words.iter().find(|word| line.contains(*word))?;
        Some(format!("`{word}`: the project speaks of itself alone"))
    })
}

fn broken(rule: &Rule, code: &str) -> Vec<Fault> {
    each_line(code, |line| {
        let word = rule.words.iter().find(|word| has_word(line, word))?;
        Some(format!("`{word}`: {}", rule.name))
    })
}

fn form(text: &str) -> Vec<Fault> {
    let mut faults = each_line(&skim(text, true), |line| {
        let length = line.chars().count();
        let is_ragged = line.contains('\t') || line.ends_with(' ');
        let long = (length > LINE_MAX).then(|| format!("{length} characters, the limit is {LINE_MAX}"));
        long.or_else(|| is_ragged.then(|| "a tab, or a space at the end of the line".to_owned()))
    });
    if !text.starts_with("//! ") {
        faults.push((1, "a file opens with its chapter, `//! …`".to_owned()));
    }
    faults
}

/// Names of places outside the project. Put together here, so that this file does not contain them.
fn foreign_words() -> [String; 2] {
    [["/wo", "rk/"].concat(), ["../sha", "red"].concat()]
}

/// The modules of `src/` from the bottom to the top. Outside its tests, each names only those before it.
const LAYERS: &str = "content platform study ui viz lab_kit labs pages app ssg cli lib main";

/// Where a module names one above itself: so no folders import each other, and `ui` knows no lab.
fn upwards(path: &str, code: &str) -> Vec<Fault> {
    let own = path.strip_prefix("src/").filter(|path| !path.ends_with("/tests.rs"));
    let Some(own) = own.and_then(|path| path.split(['/', '.']).next()) else { return Vec::new() };
    let layers: Vec<&str> = LAYERS.split_whitespace().collect();
    let Some(height) = layers.iter().position(|layer| *layer == own) else {
        return vec![(1, format!("`{own}` needs its place among the LAYERS of tests/native/tidy.rs"))];
    };
    each_line(code.split("mod tests {").next().unwrap_or(code), |line| {
        let is_named = |layer: &&&str| {
            has_word(line, &format!("crate::{layer}")) || line.contains("crate::{") && has_word(line, layer)
        };
        let above = layers[height + 1..].iter().filter(|_| line.contains("crate::")).find(is_named)?;
        Some(format!("`{above}` stands above `{own}`: move what is needed down, or hand it in"))
    })
}

/// Labs do not know each other.
fn neighbours(path: &str, code: &str) -> Vec<Fault> {
    let own = path.strip_prefix("src/labs/").and_then(|rest| rest.split_once('/')).map(|(lab, _)| lab);
    if own.is_none() {
        return Vec::new();
    }
    let others = lab_modules().into_iter().filter(|lab| own != Some(lab.as_str()));
    let words: Vec<String> = others.flat_map(|lab| [format!("labs::{lab}"), format!("super::super::{lab}")]).collect();
    let why = "labs do not import each other";
    each_line(code, |line| Some(format!("`{}`: {why}", words.iter().find(|word| has_word(line, word))?)))
}

/// The folders of labs; one that is not there stands for every later one.
fn lab_modules() -> Vec<String> {
    let folders = std::fs::read_dir(project::root().join("src/labs")).expect("the labs can be listed");
    let names =
        folders.filter_map(|entry| entry.ok().filter(|entry| entry.path().is_dir())?.file_name().into_string().ok());
    names.chain(["another_lab".to_owned()]).collect()
}

/// Whether a word stands in a line as a whole word.
fn has_word(line: &str, word: &str) -> bool {
    let is_part = |c: char| c.is_alphanumeric() || c == '_';
    line.match_indices(word).any(|(at, _)| {
        let joins_before = line[..at].ends_with(is_part) && word.starts_with(is_part);
        let joins_after = line[at + word.len()..].starts_with(is_part) && word.ends_with(is_part);
        !joins_before && !joins_after
    })
}

/// A piece of a source.
#[derive(Clone, Copy, PartialEq)]
enum Piece {
    Comment,
    Literal,
    /// A single character of code.
    Code,
}

/// The source in pieces, which are all of it.
fn pieces(source: &str) -> Vec<(Piece, &str)> {
    let (mut pieces, mut at) = (Vec::new(), 0);
    while let Some(c) = source[at..].chars().next() {
        let rest = &source[at..];
        let begins_word = c == 'r' && !source[..at].ends_with(char::is_alphanumeric);
        let raw = if begins_word { raw_string_length(rest) } else { None };
        let (piece, length) = match c {
            '/' if rest.starts_with("//") => (Piece::Comment, rest.find('\n').unwrap_or(rest.len())),
            '"' => (Piece::Literal, string_length(rest)),
            _ if raw.is_some() => (Piece::Literal, raw.unwrap_or(1)),
            '\'' if char_length(rest).is_some() => (Piece::Literal, char_length(rest).unwrap_or(1)),
            c => (Piece::Code, c.len_utf8()),
        };
        pieces.push((piece, &rest[..length]));
        at += length;
    }
    pieces
}

/// The source without what its string literals contain and, unless they are kept, without comments. Lines stay lines.
fn skim(source: &str, keep_comments: bool) -> String {
    let shown = |(piece, text): (Piece, &str)| match piece {
        Piece::Comment if !keep_comments => String::new(),
        Piece::Comment | Piece::Code => text.to_owned(),
        Piece::Literal => format!("\"\"{}", "\n".repeat(text.matches('\n').count())),
    };
    pieces(source).into_iter().map(shown).collect()
}

/// The literals of a source, each with the line where it begins, from 1.
pub fn literals(source: &str) -> Vec<(usize, &str)> {
    let mut line = 1;
    let numbered = pieces(source).into_iter().map(|(piece, text)| {
        let first = line;
        line += text.matches('\n').count();
        (piece, first, text)
    });
    numbered.filter(|(piece, ..)| *piece == Piece::Literal).map(|(_, first, text)| (first, text)).collect()
}

fn string_length(text: &str) -> usize {
    let mut chars = text.char_indices().skip(1);
    while let Some((at, c)) = chars.next() {
        match c {
            '\\' => drop(chars.next()),
            '"' => return at + 1,
            _ => {}
        }
    }
    text.len()
}

fn raw_string_length(text: &str) -> Option<usize> {
    let hashes = text[1..].chars().take_while(|c| *c == '#').count();
    let start = 1 + hashes;
    let end = format!("\"{}", "#".repeat(hashes));
    let body = text[start..].strip_prefix('"')?;
    Some(start + 1 + body.find(&end)? + end.len())
}

/// The length of a character literal; a lifetime is none.
fn char_length(text: &str) -> Option<usize> {
    if text.starts_with("'\\") {
        return Some(3 + text.get(3..)?.find('\'')? + 1);
    }
    let (end, _) = text.char_indices().nth(2).filter(|(_, c)| *c == '\'')?;
    Some(end + 1)
}

#[test]
fn the_house_keeps_its_rules() {
    let report: String = project::files().iter().map(faults).collect();
    assert!(report.is_empty(), "{} faults\n{report}", report.lines().count());
}

#[test]
fn entropy_is_asked_for_in_one_place() {
    let files = project::files();
    let sources = files.iter().filter(|file| file.path.starts_with("src/") && file.path.ends_with(".rs"));
    let uses = sources.flat_map(|file| {
        let code = skim(&file.text, false);
        let n = code.lines().filter(|line| has_word(line, "getrandom")).count();
        std::iter::repeat_n(file.path.clone(), n)
    });
    assert_eq!(uses.collect::<Vec<_>>(), ["src/browser.rs"], "only the button for a new seed draws one");
}

#[test]
fn the_readme_has_a_row_for_every_lab() {
    let readme = std::fs::read_to_string(project::root().join("README.md")).expect("the project has a README");
    let rows: Vec<&str> = readme.lines().filter_map(|line| line.strip_prefix("| **")?.split("**").next()).collect();
    let missing: Vec<&str> =
        LABS.iter().map(|lab| lab.title).filter(|title| !rows.iter().any(|row| title.starts_with(row))).collect();
    assert_eq!(missing, Vec::<&str>::new(), "the table in README.md names each lab");
}

fn check(path: &str, text: &str, expect: Expect) {
    expect.assert_eq(&faults(&File { path: path.to_owned(), text: text.to_owned() }));
}

#[test]
fn every_rule_bites() {
    check(
        "crates/model/src/world.rs",
        "//! The world.\n//! No `f64`, no `HashMap` here.\nuse std::time::Instant;\nlet yews = f64::MAX; // f32\n",
        expect![[r#"
            crates/model/src/world.rs:3: `std::time`: the model knows no browser, clock, entropy or unordered map
            crates/model/src/world.rs:4: `f64`: floats live in maths only
        "#]],
    );
    check("crates/model/src/maths/chance.rs", "//! A chance.\npub struct Chance(f64);\n", expect![[""]]);
    check(
        "src/labs/another_lab/view_model.rs",
        "use yew::prelude::*;\nuse crate::labs::availability::run;\nuse super::super::availability;\n",
        expect![[r#"
            src/labs/another_lab/view_model.rs:1: `yew`: a view-model knows no Yew
            src/labs/another_lab/view_model.rs:1: a file opens with its chapter, `//! …`
            src/labs/another_lab/view_model.rs:2: `labs::availability`: labs do not import each other
            src/labs/another_lab/view_model.rs:3: `super::super::availability`: labs do not import each other
        "#]],
    );
    check(
        "src/ui/chart.rs",
        "//! A chart.\nuse crate::labs::another_lab;\nhtml! { <p style=\"x\">{ \"style=\" }</p> }\nuse crate::labs;\n",
        expect![[r#"
            src/ui/chart.rs:2: `labs` stands above `ui`: move what is needed down, or hand it in
            src/ui/chart.rs:3: `style=`: styles stand in style sheets: the content security policy blocks inline ones
            src/ui/chart.rs:4: `labs` stands above `ui`: move what is needed down, or hand it in
        "#]],
    );
    check(
        "xtask/src/x.rs",
        &format!("//! {}\n//! {}\nlet x = 1; \n", "ä".repeat(116), "ä".repeat(117)),
        expect![[r#"
            xtask/src/x.rs:2: 121 characters, the limit is 120
            xtask/src/x.rs:3: a tab, or a space at the end of the line
        "#]],
    );
    let foreign = File { path: "README.md".to_owned(), text: foreign_words().join("\n") };
    assert_eq!(faults(&foreign).lines().count(), foreign_words().len());
}

#[test]
fn literals_and_comments_are_told_from_code() {
    fn check(source: &str, code: &str) {
        assert_eq!(skim(source, false), code, "{source}");
    }
    check("a \"f64 \\\" // x\" b // c", "a \"\" b ");
    check("a r#\"f64 \" // x\"# b", "a \"\" b");
    check("a '\"' b '\\'' c '\\\\' d '\\u{1f}' &'static str", "a \"\" b \"\" c \"\" d \"\" &'static str");
    check("\"a\nb\" c", "\"\"\n c");
    check("for\"x\"", "for\"\"");
}
