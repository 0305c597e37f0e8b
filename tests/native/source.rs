//! A minimal Rust scanner for the architecture tests: it separates code from comments and literals, and lists the
//! module paths that a file refers to.

/// Returns the source without comments and with every string or character literal emptied. Line numbers are preserved.
pub fn code_only(source: &str) -> String {
    let (mut code, mut rest) = (String::new(), source);
    while let Some(c) = rest.chars().next() {
        let literal = match c {
            '"' => Some(string_length(rest)),
            'r' if !code.ends_with(is_identifier_char) => raw_string_length(rest),
            '\'' => char_length(rest),
            _ => None,
        };
        let length = if let Some(length) = literal {
            code.push_str("\"\"");
            code.extend(rest[..length].matches('\n'));
            length
        } else if rest.starts_with("//") {
            rest.find('\n').unwrap_or(rest.len())
        } else {
            code.push(c);
            c.len_utf8()
        };
        rest = &rest[length..];
    }
    code
}

/// Returns whether `line` contains `word`, other than as part of a longer identifier.
pub fn has_word(line: &str, word: &str) -> bool {
    line.match_indices(word).any(|(at, _)| {
        let joins_before = line[..at].ends_with(is_identifier_char) && word.starts_with(is_identifier_char);
        let joins_after = line[at + word.len()..].starts_with(is_identifier_char) && word.ends_with(is_identifier_char);
        !joins_before && !joins_after
    })
}

/// Lists the paths in `code` that start with `crate::` or `super::`, each with its 1-based line number.
///
/// Groups in braces are expanded, and the paths are made relative to the crate root. `module` is the file's own path.
pub fn referenced_paths(module: &str, code: &str) -> Vec<(usize, String)> {
    let starts = code.match_indices("crate::").chain(code.match_indices("super::")).map(|(at, _)| at);
    let starts = starts.filter(|at| !code[..*at].ends_with(is_identifier_char) && !code[..*at].ends_with("::"));
    let mut paths = Vec::new();
    for at in starts {
        let line = code[..at].matches('\n').count() + 1;
        let module = inline_module(&code[..at]).map_or(module.to_owned(), |name| format!("{module}::{name}"));
        paths.extend(expand(&mut &code[at..]).iter().map(|path| (line, resolve(&module, path))));
    }
    paths
}

/// Returns the name of the top-level `mod name { … }` that is still open at the end of formatted `code`.
fn inline_module(code: &str) -> Option<&str> {
    let last_item = code.lines().rfind(|line| !line.is_empty() && !line.starts_with(' '))?;
    Some(last_item.strip_suffix(" {")?.split_once("mod ")?.1)
}

/// Consumes one path such as `a::{b, c::d}`, and returns its leaves: `a::b` and `a::c::d`.
fn expand(rest: &mut &str) -> Vec<String> {
    let length = rest.find(|c| !is_identifier_char(c) && c != ':').unwrap_or(rest.len());
    let (prefix, after) = rest.split_at(length);
    *rest = after;
    if !prefix.ends_with("::") || !rest.starts_with('{') {
        return vec![prefix.to_owned()];
    }
    let mut leaves = Vec::new();
    while rest.starts_with(['{', ',']) {
        *rest = rest[1..].trim_start();
        leaves.extend(expand(rest).iter().filter(|leaf| !leaf.is_empty()).map(|leaf| format!("{prefix}{leaf}")));
        // Skips `*` and `as name`.
        *rest = rest.trim_start_matches(|c| c != ',' && c != '}');
    }
    *rest = rest.trim_start_matches(|c| c != '}').get(1..).unwrap_or_default();
    leaves
}

fn resolve(module: &str, path: &str) -> String {
    let mut segments: Vec<&str> = module.split("::").collect();
    for segment in path.split("::") {
        match segment {
            "crate" => segments.clear(),
            "super" => drop(segments.pop()),
            "self" | "" => {}
            name => segments.push(name),
        }
    }
    segments.join("::")
}

fn is_identifier_char(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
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

/// Returns the length of the character literal at the start of `text`, or `None` if it is a lifetime.
fn char_length(text: &str) -> Option<usize> {
    if text.starts_with("'\\") {
        return Some(3 + text.get(3..)?.find('\'')? + 1);
    }
    let (end, _) = text.char_indices().nth(2).filter(|(_, c)| *c == '\'')?;
    Some(end + 1)
}

#[test]
fn comments_and_literals_are_stripped() {
    for (source, code) in [
        ("a \"f64 \\\" // x\" b // c", "a \"\" b "),
        ("a r#\"f64 \" // x\"# b", "a \"\" b"),
        ("a '\"' b '\\'' c '\\\\' d '\\u{1f}' &'static str", "a \"\" b \"\" c \"\" d \"\" &'static str"),
        ("\"a\nb\" c", "\"\"\n c"),
        ("for\"x\"", "for\"\""),
    ] {
        assert_eq!(code_only(source), code, "{source}");
    }
}

#[test]
fn paths_are_expanded_and_resolved() {
    let code = "use crate::{\n    a::{self, B as C, d::*},\n    e,\n};\nlet x = super::super::f::g(super::H);";
    let paths: Vec<String> =
        referenced_paths("ui::chart", code).iter().map(|(line, path)| format!("{line} {path}")).collect();
    assert_eq!(paths, ["1 a", "1 a::B", "1 a::d", "1 e", "5 f::g", "5 ui::H"]);
    let inline = "mod inner {\n    use super::A;\n}\nuse super::B;";
    assert_eq!(referenced_paths("ui::chart", inline), [(2, "ui::chart::A".to_owned()), (4, "ui::B".to_owned())]);
}
