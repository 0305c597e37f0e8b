//! Defines xtask's command line. `xflags` generates the parser and the help, and compiles much faster than clap.

use crate::{
    bench,
    build::{self, Mode},
    build_info::{self, HostDetails},
    chunk_table, record, screenshots, test,
};
use anyhow::{Context, Result, bail, ensure};
use std::{ffi::OsString, path::PathBuf};

// Every flag is `repeated`, so that a later value overrides an earlier one.
xflags::xflags! {
    /// Usage: cargo xtask COMMAND
    ///
    /// Runs on Linux and macOS; on Windows, use WSL. Each command installs the tools it needs.
    cmd xtask {
        /// Serve a development build; rebuild and reload on every change
        cmd serve {
            /// Port to listen on (default: 8080)
            repeated --port port: String
        }
        /// Write the static site to dist/
        cmd build {
            /// Make a development build: unoptimised and unsplit
            repeated --dev
            /// Skip code splitting, in case a compiler update breaks the splitter; pages load more wasm
            repeated --unsplit
            /// The same as --unsplit
            repeated --in-one-piece
            /// Path of the site on its host, such as /faultline/; only the fallback pages need it
            repeated --base-path path: String
            /// Public URL of the site's root, for link previews (Open Graph, oEmbed); sets the base path
            repeated --site-url url: String
            /// Email or web address at which visitors reach the host, for the About page
            repeated --contact address: String
            /// Web address of the source code, for the About page
            repeated --source-url url: String
            /// Omit the LMS packages (SCORM, cmi5)
            repeated --no-courses
            /// Disable the offline cache, and clear it in browsers that already have it
            repeated --no-offline
        }
        /// Run tests (default: basic). Arguments after `--` go to Playwright
        cmd test {
            /// basic       Native tests and JavaScript unit tests; needs no browser
            /// quick       basic, formatting, clippy, JavaScript lint and types, and smoke
            /// extended    Clippy for wasm32, Python lint, docs, prometheus, e2e, compat, and smoke tests of the release
            /// full        quick and extended, without the development build
            /// rest        full without basic
            /// lint        Formatting, clippy (native and wasm32), and lint and types for JavaScript and Python
            /// js          JavaScript lint, types and unit tests
            /// native      Native tests of the workspace, without the release tools
            /// smoke       Browser smoke tests on a development build
            /// docs        Check that rustdoc reports no warnings
            /// prometheus  Test the exported alert rules with promtool
            /// e2e         Release build into dist/, size ceilings and end-to-end tests
            /// compat      Test the site in dist/ in Firefox and WebKit, and behind nginx
            /// install     Test `cargo install --git`, with the site in dist/ (not in full; run nightly)
            /// apache      Test the site in dist/ behind Apache (not in full; run nightly)
            /// browser     wasm-bindgen tests in Chromium (not in full; run nightly)
            /// archive     Test `cargo install` from a source archive (not in full; run before a release)
            /// readme      Test the README's install command; needs dist/ (not in full; run before a release)
            /// orca        Release build, and seven tasks with the Orca screen reader (not in full; run weekly)
            repeated group: String
            /// Test the existing dist/, and the previous smoke build if there is one
            repeated --no-build
            /// Test only this lab, such as quorum: natively (`native`) and on a development build (`smoke`)
            repeated --lab lab: String
        }
        /// Write contact sheets of the labs to target/screenshots/, and list overlapping, clipped and small text
        cmd screenshots {
            /// A lab's id, such as quorum (default: all)
            repeated lab: String
            /// Use the dark theme
            repeated --dark
            /// Use the previous smoke build if there is one
            repeated --no-build
        }
        /// Run benchmarks (default: all groups)
        cmd bench {
            /// speed       The speed targets of the core labs
            /// bytes       First-load sizes
            /// start       Time to interactive, navigation latency and embeds
            /// labs        Input latency, frame rates and long-running jobs
            /// problems    Edits of large exercises, in the labs and in Solve
            /// store       The store with 18 nodes
            /// why         The explanation of an anomaly, and the search for changes that prevent it
            /// model       Simulator throughput
            /// programs    The search for a run that breaks a student's program
            /// search      Counterexample search, compared with stateright
            repeated group: String
            /// Measure the existing dist/
            repeated --no-build
            /// Compare the quorum lab with the page in this directory; other groups then run only if named
            repeated --beside dir: String
            /// Count that page as ready once this element has text, instead of once it has loaded
            repeated --ready selector: String
            /// In the group `speed`, also measure the site in this directory, such as a copy of an earlier dist/
            repeated --against dir: String
            /// Compare the linearizability checker with this checkout of Porcupine; needs Go
            repeated --porcupine dir: String
        }
        /// Record scenarios on etcd, PostgreSQL and Valkey (Linux only)
        cmd record {
            /// The start of a scenario's name (default: all)
            repeated prefix: String
            /// Write nothing, and fail if an outcome differs from its recording
            repeated --check
        }
        /// Install all tools, except the servers for `record`, and list them
        cmd setup {}
        /// Complete the site that Trunk is building; Trunk runs this itself
        cmd trunk-hook {}
        /// Print this help
        cmd help {}
    }
}

pub const USAGE: &str = Xtask::HELP_;
const DEFAULT_PORT: u16 = 8080;
const SEE_HELP: &str = "see `cargo xtask help`";

/// A parsed command line.
#[derive(Debug, PartialEq)]
pub enum Command {
    Serve { port: u16 },
    Build(build::Options),
    Test(test::Options),
    Screenshots(screenshots::Options),
    Bench(bench::Options),
    Record(record::Options),
    Setup,
    TrunkHook,
    Help,
}

/// Parses the arguments that follow `cargo xtask`.
pub fn parse(arguments: &[String]) -> Result<Command> {
    let (own, forwarded) = match arguments.iter().position(|argument| argument == "--") {
        Some(index) => (&arguments[..index], &arguments[index + 1..]),
        None => (arguments, &[][..]),
    };
    let Some(subcommand) = parse_flags(own)? else { return Ok(Command::Help) };

    Ok(match subcommand {
        XtaskCmd::Serve(flags) => Command::Serve { port: last(&flags.port, parse_port)?.unwrap_or(DEFAULT_PORT) },
        XtaskCmd::Build(flags) => Command::Build(build_options(&flags, own)?),
        XtaskCmd::Test(flags) => Command::Test(test_options(&flags, forwarded)?),
        XtaskCmd::Screenshots(flags) => Command::Screenshots(screenshots::Options {
            labs: flags.lab.iter().map(|id| parse_lab(id)).collect::<Result<_>>()?,
            dark: flags.dark > 0,
            no_build: flags.no_build > 0,
        }),
        XtaskCmd::Bench(flags) => Command::Bench(bench_options(&flags)?),
        XtaskCmd::Record(flags) => Command::Record(record::Options { check: flags.check > 0, prefixes: flags.prefix }),
        XtaskCmd::Setup(Setup) => Command::Setup,
        XtaskCmd::TrunkHook(TrunkHook) => Command::TrunkHook,
        XtaskCmd::Help(Help) => Command::Help,
    })
}

/// Returns the subcommand with its flags, or `None` if the arguments ask for help.
fn parse_flags(arguments: &[String]) -> Result<Option<XtaskCmd>> {
    let mut words: Vec<OsString> = arguments.iter().map(OsString::from).collect();
    let error = match Xtask::from_vec(words.clone()) {
        Ok(flags) => return Ok(Some(flags.subcommand)),
        Err(error) if error.is_help() || arguments.is_empty() => return Ok(None),
        Err(error) => error,
    };

    // A missing last value counts as an empty one, so that the flag's own error gives an example.
    words.push(OsString::new());
    let flags = Xtask::from_vec(words).ok().with_context(|| format!("{error}; {SEE_HELP}"))?;
    Ok(Some(flags.subcommand))
}

fn bench_options(flags: &Bench) -> Result<bench::Options> {
    Ok(bench::Options {
        groups: parse_groups(&flags.group, |name| bench::is_group(name).then(|| name.to_owned()))?,
        compare_with: last(&flags.beside, parse_page_dir)?,
        ready_selector: last(&flags.ready, parse_selector)?,
        other_build: last(&flags.against, parse_site_dir)?,
        porcupine: last(&flags.porcupine, parse_porcupine_dir)?,
        no_build: flags.no_build > 0,
    })
}

fn test_options(flags: &Test, playwright_args: &[String]) -> Result<test::Options> {
    const LAB_GROUPS: [test::Group; 2] = [test::Group::Native, test::Group::Smoke];
    let mut groups = parse_groups(&flags.group, test::Group::parse)?;
    let lab = last(&flags.lab, parse_lab)?;
    if lab.is_some() {
        let are_supported = groups.iter().all(|group| LAB_GROUPS.contains(group));
        ensure!(are_supported, "`--lab` works only with the groups `native` and `smoke`; name no group to run both");
        if groups.is_empty() {
            groups.extend(LAB_GROUPS);
        }
    }
    Ok(test::Options { groups, lab, no_build: flags.no_build > 0, playwright_args: playwright_args.to_vec() })
}

fn build_options(flags: &Build, arguments: &[String]) -> Result<build::Options> {
    let release = if flags.unsplit + flags.in_one_piece > 0 { Mode::Unsplit } else { Mode::Release };
    let defaults = build::Options::new(if flags.dev > 0 { Mode::Development } else { release });
    let (site_url, url_path) = last(&flags.site_url, parse_site_url)?.unzip();
    let given_path = last(&flags.base_path, parse_base_path)?;
    // Both flags set the base path, and the later one wins.
    let position = |flag: &str| arguments.iter().rposition(|argument| argument == flag);
    let base_path = if position("--site-url") > position("--base-path") { url_path } else { given_path };
    let host = HostDetails {
        contact: last(&flags.contact, build_info::parse_contact)?,
        source_url: last(&flags.source_url, build_info::parse_source_url)?,
    };
    Ok(build::Options {
        host,
        base_path: base_path.unwrap_or(defaults.base_path),
        site_url,
        offline_cache: flags.no_offline == 0,
        lms_packages: flags.no_courses == 0,
        ..defaults
    })
}

/// Parses all values of a flag, and returns the last.
fn last<T>(values: &[String], parse: fn(&str) -> Result<T>) -> Result<Option<T>> {
    values.iter().try_fold(None, |_, value| parse(value).map(Some))
}

fn parse_groups<T>(names: &[String], parse: fn(&str) -> Option<T>) -> Result<Vec<T>> {
    names.iter().map(|name| parse(name).with_context(|| format!("unknown group `{name}`; {SEE_HELP}"))).collect()
}

fn parse_lab(id: &str) -> Result<String> {
    ensure!(chunk_table::is_lab(id), "unknown lab `{id}`; use an id from content/labs.toml, such as `quorum`");
    Ok(id.into())
}

fn parse_port(value: &str) -> Result<u16> {
    let port = value.parse().ok().filter(|port| *port > 0);
    port.context("`--port` needs a number from 1 to 65535, such as `--port 8081`")
}

/// Parses the path of a directory that contains an `index.html`.
fn parse_page_dir(value: &str) -> Result<PathBuf> {
    ensure!(!value.is_empty(), "`--beside` needs a page's directory, such as `--beside ../other-page`");
    let page = PathBuf::from(value).join("index.html");
    ensure!(page.is_file(), "`{}` not found: `--beside` needs a page's directory", page.display());
    Ok(value.into())
}

fn parse_site_dir(value: &str) -> Result<PathBuf> {
    let is_site = PathBuf::from(value).join("labs/quorum/index.html").is_file();
    ensure!(is_site, "`--against` needs a built site, such as a copy of dist/");
    Ok(value.into())
}

fn parse_selector(value: &str) -> Result<String> {
    ensure!(!value.is_empty(), "`--ready` needs a CSS selector, such as `--ready '#result'`");
    Ok(value.into())
}

fn parse_porcupine_dir(value: &str) -> Result<PathBuf> {
    let has_logs = PathBuf::from(value).join("test_data/jepsen").is_dir();
    ensure!(has_logs, "`--porcupine` needs a checkout of github.com/anishathalye/porcupine");
    Ok(value.into())
}

fn parse_base_path(value: &str) -> Result<String> {
    let is_valid = value.starts_with('/') && value.ends_with('/');
    ensure!(is_valid, "`--base-path` needs a path that starts and ends with a slash, such as `/faultline/`");
    Ok(value.into())
}

/// Parses the URL of the site's root. Returns the URL and its path.
fn parse_site_url(url: &str) -> Result<(String, String)> {
    let is_safe = |c: char| c.is_ascii_graphic() && !matches!(c, '"' | '<' | '>' | '\'' | '?' | '#' | '\\');
    let host = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"));
    match host.and_then(|host| Some(&host[host.find('/').filter(|index| *index > 0)?..])) {
        Some(path) if url.ends_with('/') && url.chars().all(is_safe) => Ok((url.into(), path.into())),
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
        check("screenshots", Ok(Command::Screenshots(screenshots::Options::default())));
        let options = screenshots::Options { labs: vec!["quorum".into(), "commit".into()], dark: true, no_build: true };
        check("screenshots quorum --dark commit --no-build", Ok(Command::Screenshots(options)));
        check(
            "test native e2e --no-build -- --grep lab",
            Ok(Command::Test(test::Options {
                groups: vec![test::Group::Native, test::Group::E2e],
                lab: None,
                no_build: true,
                playwright_args: vec!["--grep".into(), "lab".into()],
            })),
        );
    }

    #[test]
    fn serve_and_test_take_a_lab() {
        use test::Group::{Native, Smoke};
        let lab = || Some("raft".to_owned());
        let test = |groups| Ok(Command::Test(test::Options { groups, lab: lab(), ..test::Options::default() }));
        check("test --lab raft", test(vec![Native, Smoke]));
        check("test native --lab raft", test(vec![Native]));
        check("test full --lab raft", Err("only with the groups `native` and `smoke`"));
        check("test --lab rfat", Err("unknown lab `rfat`"));
        check("test --lab", Err("such as `quorum`"));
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

        let dir = crate::files::TempDir::new(&[
            ("index.html", ""),
            ("labs/quorum/index.html", ""),
            ("test_data/jepsen/etcd.log", ""),
        ]);
        let groups = "speed bytes start labs problems store why model programs search";
        let options = bench::Options {
            groups: groups.split(' ').map(String::from).collect(),
            compare_with: Some(dir.0.clone()),
            ready_selector: Some("#a".into()),
            other_build: Some(dir.0.clone()),
            porcupine: Some(dir.0.clone()),
            no_build: false,
        };
        let line = format!("bench {groups} --beside {0} --ready #a --against {0} --porcupine {0}", dir.0.display());
        check(&line, Ok(Command::Bench(options)));
        for line in ["test fast", "bench fast", "serve --dev", "setup all", "record -x", "bench --ready"] {
            check(line, Err(""));
        }
    }

    #[test]
    fn usage_errors_suggest_a_fix() {
        check("sevre", Err("unexpected argument: \"sevre\"; see `cargo xtask help`"));
        check("serve --port", Err("`--port 8081`"));
        check("serve --port 70000", Err("1 to 65535"));
        check("build --contact nobody", Err("`--contact help@example.org`"));
        check("build --source-url example.org", Err("`https://example.org/faultline`"));
        check("build --base-path faultline", Err("starts and ends with a slash"));
        for url in ["", "example.org/", "https://example.org", "https:///", "https://example.org/?a/", "https://a/\"/"]
        {
            check(&format!("build --site-url {url}"), Err("`https://example.org/faultline/`"));
        }
        check("screenshots quorum qourum", Err("unknown lab `qourum`; use an id from content/labs.toml"));
        check("screenshots --light", Err("unexpected flag: `--light`; see `cargo xtask help`"));
        check("bench --fast", Err("unexpected flag: `--fast`; see `cargo xtask help`"));
        check("bench --beside", Err("`--beside ../other-page`"));
        check("bench --against nowhere", Err("needs a built site"));
        check("bench --porcupine nowhere", Err("needs a checkout"));
        check("bench --beside nowhere", Err("`nowhere/index.html` not found"));
    }
}
