//! The program on a desktop: `faultline` serves the playground from within itself and opens the browser, `faultline
//! report` says in sentences what a run comes to, and `play` and `hunt` run servers that somebody has written, or open
//! them in the browser.
//!
//! Left out: a command-line library, for five commands and two options.

mod play;
mod serve;

use std::io::{self, Write};
use std::process::ExitCode;

use faultline::content::LABS;
use faultline::labs;
use faultline::platform::query;
use faultline::ssg;

use self::serve::Page;

const USAGE: &str = "\
faultline                        opens the playground in your browser; it needs no network
    --port 8080                  serves it at another port; answers are kept for each port
    --no-open                    serves it and opens nothing
faultline report <lab> <run>     says what a run comes to: faultline report quorum \"r=1&do=0 write c0 x=1;9 read c1 x\"
faultline report <link>          the same for a link to a lab
faultline knobs <lab>            lists what a page that embeds the lab can lock and hide
faultline play <file>            opens a run that your Rust program recorded, or servers of your own, in your browser
faultline play <file> <steps>    runs servers of your own: faultline play mine.js \"0 write c0 r0 x=1;9 read c1 r1 x\"
faultline hunt <file> <challenge>  looks for the run that breaks them
faultline --version";

/// The port that is also that of `cargo xtask serve`.
const PORT: u16 = 8080;
/// Whichever is free: a run can be watched while the playground is open.
const ANY_PORT: u16 = 0;

/// What the command line asks for.
#[derive(Debug, PartialEq)]
enum Command {
    Serve {
        port: u16,
        is_opened: bool,
    },
    /// A lab and the query of a link to it.
    Report(String, String),
    /// What can be locked and hidden in a lab.
    Knobs(String),
    /// A file with a program, and the steps of a run.
    Play(String, String),
    /// A file with a run or a program, to be opened in the browser.
    Open(String),
    /// A file with a program, and the name of a challenge.
    Hunt(String, String),
    /// Writes the site's pages, for `cargo xtask`. See [`prerender`].
    Pages(Vec<String>),
    Version,
    Help,
}

/// Does what the command line asks for.
pub fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let done = parse(&arguments).and_then(|command| {
        match command {
            Command::Serve { port, is_opened } => serve::serve(port, is_opened, Page::default()),
            Command::Report(lab, query) => report(&lab, &query),
            Command::Knobs(lab) => knobs(&lab),
            Command::Play(file, steps) => play::play(&file, &steps),
            Command::Open(file) => play::page(&file).and_then(|page| serve::serve(ANY_PORT, true, page)),
            Command::Hunt(file, challenge) => play::hunt(&file, &challenge),
            Command::Pages(options) => return Ok(pages(&options)),
            Command::Version => {
                println!("faultline {}", env!("CARGO_PKG_VERSION"));
                Ok(())
            }
            Command::Help => {
                println!("{USAGE}");
                Ok(())
            }
        }
        .map(|()| ExitCode::SUCCESS)
    });
    done.unwrap_or_else(|problem| {
        eprintln!("{problem}");
        ExitCode::from(2)
    })
}

fn parse(arguments: &[String]) -> Result<Command, String> {
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match words[..] {
        ["help" | "--help" | "-h", ..] => Ok(Command::Help),
        ["--version" | "-V", ..] => Ok(Command::Version),
        ["pages", ..] => Ok(Command::Pages(arguments[1..].to_vec())),
        ["knobs", lab] => Ok(Command::Knobs(lab.to_owned())),
        ["knobs", ..] => Err(format!("`faultline knobs` needs a lab\n\n{USAGE}")),
        ["report", lab, run] => Ok(Command::Report(lab.to_owned(), query::encode_query(run))),
        ["report", link] => of_link(link),
        ["report", ..] => Err(format!("`faultline report` needs a lab and a run\n\n{USAGE}")),
        ["play", file] => Ok(Command::Open(file.to_owned())),
        ["play", file, steps] => Ok(Command::Play(file.to_owned(), steps.to_owned())),
        ["hunt", file, challenge] => Ok(Command::Hunt(file.to_owned(), challenge.to_owned())),
        ["play", ..] => {
            Err(format!("`faultline play` needs a file, and the steps if it is not for the browser\n\n{USAGE}"))
        }
        ["hunt", ..] => Err(format!("`faultline hunt` needs two things\n\n{USAGE}")),
        ["serve", ref options @ ..] | ref options => of_options(options),
    }
}

/// `https://…/labs/quorum/?r=1`, or the end of it.
fn of_link(link: &str) -> Result<Command, String> {
    let rest = link.rsplit_once("labs/").map_or(link, |(_, rest)| rest);
    let (lab, query) = rest.split_once('?').unwrap_or((rest, ""));
    Ok(Command::Report(lab.trim_end_matches('/').to_owned(), query.to_owned()))
}

fn of_options(options: &[&str]) -> Result<Command, String> {
    let (mut port, mut is_opened) = (PORT, true);
    let mut options = options.iter();
    while let Some(option) = options.next() {
        match *option {
            "--no-open" => is_opened = false,
            "--port" => {
                let given = options.next().and_then(|text| text.parse().ok()).filter(|port| *port > 0);
                port = given.ok_or("`--port` needs a number from 1 to 65535, such as `--port 8081`")?;
            }
            other => return Err(format!("there is no `{other}`\n\n{USAGE}")),
        }
    }
    Ok(Command::Serve { port, is_opened })
}

fn report(lab: &str, query: &str) -> Result<(), String> {
    let exhibit = labs::descriptor(lab).ok_or_else(|| no_such(lab))?;
    let report = (exhibit.report)(query);
    for note in &report.warnings {
        eprintln!("note: {note}");
    }
    // Whoever reads it may have seen enough: `faultline report … | head`.
    let _ = writeln!(io::stdout(), "{}\nFingerprint: {}", report.text, report.fingerprint);
    Ok(())
}

fn no_such(lab: &str) -> String {
    let labs: Vec<&str> = LABS.iter().map(|lab| lab.id).collect();
    format!("there is no lab `{lab}`; there are {}", labs.join(", "))
}

/// Lines of a kind, a name in links and a label.
fn knobs(lab: &str) -> Result<(), String> {
    let knobs = labs::embed_options(lab).ok_or_else(|| no_such(lab))?;
    let _ = write!(io::stdout(), "{}", knobs.to_text());
    Ok(())
}

fn pages(options: &[String]) -> ExitCode {
    ssg::omit_lazy_views();
    let written = ssg::Options::parse(options).and_then(|options| options.write_site());
    match written {
        Ok(n_pages) => {
            println!("{n_pages} pages prerendered");
            ExitCode::SUCCESS
        }
        Err(message) => {
            eprintln!("{message}");
            ExitCode::FAILURE
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(arguments: &[&str], expect: Result<Command, &str>) {
        let arguments: Vec<String> = arguments.iter().map(|it| (*it).to_owned()).collect();
        match (parse(&arguments), expect) {
            (Ok(found), Ok(expected)) => assert_eq!(found, expected, "{arguments:?}"),
            (Err(error), Err(part)) => assert!(error.contains(part), "{arguments:?}: {error}"),
            (found, expected) => panic!("{arguments:?}: {found:?} is not {expected:?}"),
        }
    }

    #[test]
    fn the_command_line_is_understood_or_the_fix_is_named() {
        let report = |query: &str| Ok(Command::Report("quorum".to_owned(), query.to_owned()));
        check(&[], Ok(Command::Serve { port: PORT, is_opened: true }));
        check(&["knobs", "cap"], Ok(Command::Knobs("cap".to_owned())));
        check(&["knobs"], Err("needs a lab"));
        check(&["serve", "--port", "9000", "--no-open"], Ok(Command::Serve { port: 9000, is_opened: false }));
        check(&["report", "quorum", "r=1&do=0 crash r2"], report("r=1&do=0+crash+r2"));
        check(&["report", "https://example.org/course/labs/quorum/?r=1&do=0+crash+r2"], report("r=1&do=0+crash+r2"));
        check(&["report", "quorum"], report(""));
        check(&["--port", "no"], Err("`--port 8081`"));
        check(&["sevre"], Err("no `sevre`"));
        check(&["report"], Err("needs a lab"));
        check(&["play", "a.js", "0 crash r0"], Ok(Command::Play("a.js".to_owned(), "0 crash r0".to_owned())));
        check(&["play", "a.run"], Ok(Command::Open("a.run".to_owned())));
        check(&["play"], Err("needs a file"));
        check(&["hunt", "a.js"], Err("`faultline hunt` needs two things"));
    }

    #[test]
    fn a_lab_that_is_not_there_is_named_beside_those_that_are() {
        let error = report("qorum", "").expect_err("no such lab");
        assert!(error.contains("`qorum`") && error.contains("quorum"), "{error}");
    }
}
