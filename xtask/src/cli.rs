//! Parses xtask's command line.
//!
//! The parser is a plain `match`: there are only six commands, and every dependency of xtask has to compile before
//! the user sees any output.

use crate::{
    bench,
    build::{self, Mode},
    record, test,
};
use anyhow::{Result, bail};
use std::path::PathBuf;

pub const USAGE: &str = "\
Usage: cargo xtask <COMMAND>

serve                    Serve a development build; rebuild and reload on every change
    --port <PORT>        Port to listen on (default: 8080)

build                    Write the static site to dist/
    --dev                Make a development build: unoptimised and unsplit
    --unsplit            Skip code splitting, in case a compiler update breaks the splitter; pages load more wasm
                         (alias: --in-one-piece)
    --base-path <PATH>   Path of the site on its host, such as /faultline/; only the fallback pages need it
    --site-url <URL>     Public URL of the site's root, for link previews (Open Graph, oEmbed); sets the base path
    --no-courses         Omit the LMS packages (SCORM, cmi5), which are three quarters of the site's size
    --no-offline         Disable the offline cache, and clear it in browsers that already have it

test [GROUP]...          Run tests (default: quick)
    quick                Formatting, clippy, JavaScript lint, unit and native tests, browser smoke tests
    extended             Clippy for wasm32, Python lint, docs, prometheus, e2e, compat and install
    full                 quick and extended
    lint                 Formatting, clippy (native and wasm32), and lint and types for JavaScript and Python
    js                   JavaScript lint, types and unit tests
    native               Native tests of the whole workspace
    smoke                Browser smoke tests on a development build
    docs                 Check that rustdoc reports no warnings
    prometheus           Test the exported alert rules with promtool
    e2e                  Release build into dist/, size ceilings and end-to-end tests
    compat               Test the site in dist/ in Firefox and WebKit, and behind nginx
    install              Test `cargo install --git`, with the site in dist/
    browser              wasm-bindgen tests in Chromium (not in full; run nightly)
    archive              Test `cargo install` from a source archive (not in full; run before a release)
    --no-build           Test the existing dist/, and the previous smoke build if there is one
    -- <ARGS>...         Pass arguments to Playwright

bench [GROUP]...         Run benchmarks (default: all groups)
    bytes                First-load sizes
    start                Time to interactive, navigation latency and embeds
    labs                 Input latency, frame rates and long-running jobs
    model                Simulator throughput
    programs             The search of \"Write it yourself\"
    search               Counterexample search, compared with stateright
    --no-build           Measure the existing dist/
    --beside <DIR>       Compare the quorum lab with the page in DIR; other groups then run only if named
    --ready <SELECTOR>   Count that page as ready once this element has text, instead of once it has loaded
    --porcupine <DIR>    Compare the linearizability checker with the checkout of Porcupine in DIR; needs Go

record [PREFIX]...       Record scenarios on etcd, PostgreSQL and Valkey (default: all; Linux only)
    --check              Write nothing, and fail if an outcome differs from its recording

setup                    Install all tools, except the servers for `record`, and list them

Each command installs the tools it needs. See CONTRIBUTING.md for details.";

/// A parsed command line.
#[derive(Debug, PartialEq)]
pub enum Command {
    Serve {
        port: u16,
    },
    Build(build::Options),
    Test(test::Options),
    Bench(bench::Options),
    Record(record::Options),
    Setup,
    /// Not listed in the usage text, because only `Trunk.toml` calls it.
    TrunkHook,
    Help,
}

/// Parses the arguments that follow `cargo xtask`.
pub fn parse(arguments: &[String]) -> Result<Command> {
    let (own, forwarded) = match arguments.iter().position(|argument| argument == "--") {
        Some(index) => (&arguments[..index], &arguments[index + 1..]),
        None => (arguments, &[][..]),
    };
    let Some((name, rest)) = own.split_first() else {
        return Ok(Command::Help);
    };
    let mut rest = rest.iter();
    let mut command = match name.as_str() {
        "serve" => Command::Serve { port: 8080 },
        "build" => Command::Build(build::Options::new(Mode::Release)),
        "test" => Command::Test(test::Options { playwright_args: forwarded.to_vec(), ..test::Options::default() }),
        "bench" => Command::Bench(bench::Options::default()),
        "record" => Command::Record(record::Options::default()),
        "setup" => Command::Setup,
        "trunk-hook" => Command::TrunkHook,
        "help" | "--help" | "-h" => Command::Help,
        other => bail!("unknown command `{other}`\n\n{USAGE}"),
    };
    while let Some(argument) = rest.next() {
        match (&mut command, argument.as_str()) {
            (_, "--help" | "-h") => return Ok(Command::Help),
            (Command::Serve { port }, "--port") => *port = parse_port(rest.next())?,
            (Command::Build(options), "--dev") => options.mode = Mode::Development,
            (Command::Build(options), "--unsplit" | "--in-one-piece") => {
                // A development build is unsplit already.
                if !options.mode.is_dev() {
                    options.mode = Mode::Unsplit;
                }
            }
            (Command::Build(options), "--no-offline") => options.offline_cache = false,
            (Command::Build(options), "--no-courses") => options.lms_packages = false,
            (Command::Build(options), "--base-path") => options.base_path = parse_base_path(rest.next())?,
            (Command::Build(options), "--site-url") => {
                let (url, path) = parse_site_url(rest.next())?;
                (options.site_url, options.base_path) = (Some(url), path);
            }
            (Command::Bench(options), "--beside") => options.compare_with = Some(parse_page_dir(rest.next())?),
            (Command::Bench(options), "--ready") => match rest.next() {
                Some(selector) => options.ready_selector = Some(selector.clone()),
                None => bail!("`--ready` needs a CSS selector, such as `--ready '#result'`"),
            },
            (Command::Bench(options), "--porcupine") => match rest.next().map(PathBuf::from) {
                Some(dir) if dir.join("test_data/jepsen").is_dir() => options.porcupine = Some(dir),
                _ => bail!("`--porcupine` needs a checkout of github.com/anishathalye/porcupine"),
            },
            (Command::Bench(options), "--no-build") => options.no_build = true,
            (Command::Bench(options), group) if bench::is_group(group) => options.groups.push(group.to_owned()),
            (Command::Test(options), "--no-build") => options.no_build = true,
            (Command::Test(options), group) if test::Group::parse(group).is_some() => {
                options.groups.extend(test::Group::parse(group));
            }
            (Command::Record(options), "--check") => options.check = true,
            (Command::Record(options), prefix) if !prefix.starts_with('-') => options.prefixes.push(prefix.to_owned()),
            (_, other) => bail!("unexpected argument `{other}` for `{name}`\n\n{USAGE}"),
        }
    }
    Ok(command)
}

fn parse_port(value: Option<&String>) -> Result<u16> {
    match value.and_then(|value| value.parse().ok()) {
        Some(port) if port > 0 => Ok(port),
        _ => bail!("`--port` needs a number from 1 to 65535, such as `--port 8081`"),
    }
}

/// Parses the path of a directory that contains an `index.html`.
fn parse_page_dir(value: Option<&String>) -> Result<PathBuf> {
    match value.map(PathBuf::from) {
        Some(dir) if dir.join("index.html").is_file() => Ok(dir),
        Some(dir) => bail!("`{}` not found: `--beside` needs a page's directory", dir.join("index.html").display()),
        None => bail!("`--beside` needs a page's directory, such as `--beside ../other-page`"),
    }
}

fn parse_base_path(value: Option<&String>) -> Result<String> {
    match value {
        Some(path) if path.starts_with('/') && path.ends_with('/') => Ok(path.clone()),
        _ => bail!("`--base-path` needs a path that starts and ends with a slash, such as `/faultline/`"),
    }
}

/// Parses the URL of the site's root. Returns the URL and its path.
fn parse_site_url(value: Option<&String>) -> Result<(String, String)> {
    let is_safe = |c: char| c.is_ascii_graphic() && !matches!(c, '"' | '<' | '>' | '\'' | '?' | '#' | '\\');
    let url = value.filter(|url| url.ends_with('/') && url.chars().all(is_safe));
    let host = url.and_then(|url| url.strip_prefix("https://").or_else(|| url.strip_prefix("http://")));
    match (url, host.and_then(|host| Some(&host[host.find('/').filter(|index| *index > 0)?..]))) {
        (Some(url), Some(path)) => Ok((url.clone(), path.to_string())),
        _ => bail!("`--site-url` needs a URL that ends with a slash, such as `https://example.org/faultline/`"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(line: &str, expected: Result<Command, &str>) {
        let arguments: Vec<String> = line.split_whitespace().map(String::from).collect();
        match (parse(&arguments), expected) {
            (Ok(actual), Ok(expected)) => assert_eq!(actual, expected, "{line}"),
            (Err(error), Err(message)) => assert!(error.to_string().contains(message), "{line}: {error}"),
            (actual, expected) => panic!("{line}: expected {expected:?}, got {actual:?}"),
        }
    }

    #[test]
    fn parses_commands_and_options() {
        check("", Ok(Command::Help));
        check("test --help", Ok(Command::Help));
        check("serve", Ok(Command::Serve { port: 8080 }));
        check("serve --port 9000", Ok(Command::Serve { port: 9000 }));
        let (release, dev) = (|| build::Options::new(Mode::Release), || build::Options::new(Mode::Development));
        check(
            "build --dev --base-path /a/b/",
            Ok(Command::Build(build::Options { base_path: "/a/b/".into(), ..dev() })),
        );
        check("build --no-offline", Ok(Command::Build(build::Options { offline_cache: false, ..release() })));
        check("build --no-courses", Ok(Command::Build(build::Options { lms_packages: false, ..release() })));
        for flag in ["--unsplit", "--in-one-piece"] {
            check(&format!("build {flag}"), Ok(Command::Build(build::Options::new(Mode::Unsplit))));
            check(&format!("build --dev {flag}"), Ok(Command::Build(dev())));
        }
        let url = "https://example.org/a/";
        let options = build::Options { base_path: "/a/".into(), site_url: Some(url.into()), ..release() };
        check(&format!("build --site-url {url}"), Ok(Command::Build(options)));
        let options = bench::Options { groups: vec!["labs".into()], no_build: true, ..bench::Options::default() };
        check("bench labs --no-build", Ok(Command::Bench(options)));
        let options = record::Options { check: true, prefixes: vec!["etcd".into()] };
        check("record etcd --check", Ok(Command::Record(options)));
        check(
            "test native e2e --no-build -- --grep lab",
            Ok(Command::Test(test::Options {
                groups: vec![test::Group::Native, test::Group::E2e],
                no_build: true,
                playwright_args: vec!["--grep".into(), "lab".into()],
            })),
        );
    }

    #[test]
    fn released_command_lines_keep_their_meaning() {
        let parsed = |line: &str| parse(&line.split_whitespace().map(String::from).collect::<Vec<_>>()).expect(line);
        for line in ["help", "--help", "-h", "help -h", "build --dev -h", "record --help", "-- x"] {
            check(line, Ok(Command::Help));
        }
        check("setup", Ok(Command::Setup));
        check("trunk-hook", Ok(Command::TrunkHook));
        for (line, equivalent) in [
            ("serve --port 1 --port 2", "serve --port 2"),
            ("serve -- ignored", "serve"),
            ("build --unsplit --dev --dev", "build --dev"),
            ("build --unsplit --in-one-piece", "build --unsplit"),
            ("build --no-courses --no-offline --no-courses", "build --no-offline --no-courses"),
            ("build --base-path /b/ --site-url http://h/a/", "build --site-url http://h/a/"),
            ("test --no-build e2e --no-build", "test e2e --no-build"),
            ("record --check a b", "record a --check b"),
        ] {
            assert_eq!(parsed(line), parsed(equivalent), "{line}");
        }
        let (base_path, site_url) = ("/b/".into(), Some("http://h/a/".into()));
        let options = build::Options { base_path, site_url, ..build::Options::new(Mode::Release) };
        check("build --site-url http://h/a/ --base-path /b/", Ok(Command::Build(options)));
        let options = test::Options { playwright_args: vec!["--help".into(), "--".into()], ..test::Options::default() };
        check("test -- --help --", Ok(Command::Test(options)));
        let line = "test quick extended full lint js native smoke docs prometheus e2e compat install browser archive";
        assert!(matches!(parsed(line), Command::Test(options) if options.groups.len() == 14));

        let dir = crate::files::TempDir::new(&[("index.html", ""), ("test_data/jepsen/etcd.log", "")]);
        let groups = "bytes start labs model programs search";
        let options = bench::Options {
            groups: groups.split(' ').map(String::from).collect(),
            compare_with: Some(dir.0.clone()),
            ready_selector: Some("#a".into()),
            porcupine: Some(dir.0.clone()),
            no_build: false,
        };
        let line = format!("bench {groups} --beside {0} --ready #a --porcupine {0}", dir.0.display());
        check(&line, Ok(Command::Bench(options)));
        for line in ["test fast", "bench fast", "serve --dev", "setup all", "record -x", "bench --ready"] {
            check(line, Err(""));
        }
    }

    #[test]
    fn usage_errors_suggest_a_fix() {
        check("sevre", Err("unknown command `sevre`"));
        check("serve --port", Err("`--port 8081`"));
        check("serve --port 70000", Err("1 to 65535"));
        check("build --base-path faultline", Err("starts and ends with a slash"));
        for url in ["", "example.org/", "https://example.org", "https:///", "https://example.org/?a/", "https://a/\"/"]
        {
            check(&format!("build --site-url {url}"), Err("`https://example.org/faultline/`"));
        }
        check("bench --fast", Err("unexpected argument `--fast`"));
        check("bench --beside", Err("`--beside ../other-page`"));
        check("bench --porcupine nowhere", Err("needs a checkout"));
        check("bench --beside nowhere", Err("`nowhere/index.html` not found"));
    }
}
