//! The command line of `faultline`. The doc comments on its types are the help text.

use std::ffi::OsString;

use clap::{Args, Parser, Subcommand, value_parser};
use faultline::ssg;

/// The challenge of `faultline play`. It lets every client write to any server.
const DEFAULT_CHALLENGE: &str = "back-in-time";

/// A playground for reliable distributed systems.
///
/// Without a command, serves the playground and opens it in your browser. No network is needed.
#[derive(Debug, Parser)]
#[command(name = "faultline", version, args_conflicts_with_subcommands = true, args_override_self = true)]
struct Cli {
    #[command(subcommand)]
    command: Option<Command>,
    #[command(flatten)]
    serve: ServeArgs,
}

#[derive(Debug, PartialEq, Subcommand)]
pub enum Command {
    /// Serve the playground and open it in your browser (the default)
    Serve(ServeArgs),
    /// Run a lab or solve an exercise, and print the result
    #[command(after_help = "Examples:\n  faultline report quorum \"r=1&do=0 write c0 x=1;9 read c1 x\"\n  \
                            faultline report \"http://127.0.0.1:8080/labs/quorum/?r=1\"\n  \
                            faultline report solve/quorums \"find=r&n=8&w=6\"\n\n\
                            Exits with 2 and prints no result if a setting is invalid or unknown, or if `trace=` differs.")]
    Report {
        /// A lab's id, such as `quorum`, a sheet such as `solve/ring`, or the URL of either
        lab: String,
        /// The lab's settings and steps, as a query string: plain, or encoded as in a link
        #[arg(allow_hyphen_values = true)]
        query: Option<String>,
        /// Print one JSON object, with the lab, query, fingerprint, lines and numeric results
        #[arg(long)]
        json: bool,
        /// Has no effect: an invalid or unknown setting is always an error
        #[arg(long)]
        strict: bool,
        /// Also explain the first anomaly of each kind, and try the changes that might have prevented it
        #[arg(long)]
        why: bool,
    },
    /// List the settings that an embed can lock and the elements that it can hide
    EmbedOptions {
        /// A lab's id, such as `quorum`
        lab: String,
    },
    /// Open a recorded run or a server script in your browser, or run a script in the terminal
    #[command(after_help = "Examples:\n  faultline play my.run\n  \
                            faultline play mine.js \"0 write c0 r0 x=1;9 read c1 r1 x\"")]
    Play {
        /// A `.run` file recorded with faultline-model, or a server script
        #[arg(allow_hyphen_values = true)]
        file: String,
        /// Run the script through these steps and print the trace, instead of opening the browser
        #[arg(allow_hyphen_values = true)]
        steps: Option<String>,
        /// The challenge whose cluster and rules to use
        #[arg(long, default_value = DEFAULT_CHALLENGE)]
        challenge: String,
        /// The seed of a random network, as `hunt` prints it. With 0, every message takes 1 ms
        #[arg(long, default_value_t = 0)]
        seed: u32,
        /// Has no effect: a script is always JavaScript
        #[arg(long)]
        js: bool,
    },
    /// Search for a run in which a server script fails a challenge (a counterexample)
    #[command(after_help = "Example:\n  faultline hunt mine.js wait-for-two\n\n\
                            Exits with 0 if the script passes, 1 if it fails, and 2 if there is no verdict.")]
    Hunt {
        /// A server script
        #[arg(allow_hyphen_values = true)]
        file: String,
        /// A challenge of "Write it yourself", such as `wait-for-two`
        challenge: String,
        /// Has no effect: a script is always JavaScript
        #[arg(long)]
        js: bool,
    },
    /// Check which consistency models allow a history of reads, writes and compare-and-set operations
    #[command(
        after_help = "Exits with 0 if the history is linearizable, 1 if it is not, and 2 if that is not decided or \
                            the file cannot be read.\n\nExample:\n  faultline check history.edn"
    )]
    Check {
        /// A history: Jepsen EDN, a Jepsen log, CSV, JSON lines, or text such as `A: W(x)1@0..3; B: R(x)0@5..8`
        file: String,
        /// Print one JSON object, with `true`, `false` or `null` (not decided) for each model. Notes go to stderr
        #[arg(long)]
        json: bool,
        #[command(flatten)]
        assumptions: super::check::AssumptionArgs,
    },
    /// Print the licences of Faultline and of the libraries and fonts that it includes
    #[command(alias = "licenses")]
    Licences,
    /// Prerender the site's pages (used by `cargo xtask build`)
    #[command(hide = true)]
    Pages(ssg::Options),
}

#[derive(Debug, PartialEq, Args)]
pub struct ServeArgs {
    /// The port to listen on. Browsers store answers separately for each port
    #[arg(long, default_value_t = 8080, value_parser = value_parser!(u16).range(1..))]
    pub port: u16,
    /// Do not open the browser
    #[arg(long)]
    pub no_open: bool,
}

/// Parses a command line, including the program name.
///
/// # Errors
/// Returns a usage error, or the text for `--help` or `--version`.
pub fn parse(args: Vec<OsString>) -> Result<Command, clap::Error> {
    let cli = Cli::try_parse_from(args)?;
    Ok(cli.command.unwrap_or(Command::Serve(cli.serve)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_args(args: &[&str]) -> Result<Command, clap::Error> {
        parse(["faultline"].iter().chain(args).map(OsString::from).collect())
    }

    #[test]
    fn released_invocations_are_accepted() {
        let serve = |port, no_open| Command::Serve(ServeArgs { port, no_open });
        let play = |file: &str, steps: Option<&str>| Command::Play {
            file: file.into(),
            steps: steps.map(Into::into),
            challenge: DEFAULT_CHALLENGE.into(),
            seed: 0,
            js: false,
        };
        let hunt = |js| Command::Hunt { file: "a.js".into(), challenge: "one-leader".into(), js };
        let report = |lab: &str, query: Option<&str>| Command::Report {
            lab: lab.into(),
            query: query.map(Into::into),
            json: false,
            strict: false,
            why: false,
        };
        for (args, expected) in [
            (&[][..], serve(8080, false)),
            (&["--no-open", "--port", "9000"], serve(9000, true)),
            (&["serve", "--port", "9000", "--no-open"], serve(9000, true)),
            (&["--port", "1", "--port", "2", "--no-open", "--no-open"], serve(2, true)),
            (&["serve", "--port", "1", "--port", "2"], serve(2, false)),
            (&["embed-options", "cap"], Command::EmbedOptions { lab: "cap".into() }),
            (&["report", "quorum"], report("quorum", None)),
            (&["report", "quorum", ""], report("quorum", Some(""))),
            (&["report", "quorum", "-x=1&r=1"], report("quorum", Some("-x=1&r=1"))),
            (&["play", "a.run"], play("a.run", None)),
            (&["play", "-a.js", "0 crash r0"], play("-a.js", Some("0 crash r0"))),
            (&["hunt", "a.js", "one-leader"], hunt(false)),
            (&["hunt", "--js", "a.js", "one-leader"], hunt(true)),
            (&["hunt", "a.js", "--js", "one-leader"], hunt(true)),
            (&["hunt", "a.js", "one-leader", "--js"], hunt(true)),
        ] {
            assert_eq!(parse_args(args).expect("a valid command line"), expected, "{args:?}");
        }
    }

    #[test]
    fn a_flag_is_never_taken_for_a_query() {
        for position in 1..=3 {
            let mut args = vec!["report", "quorum", "r=1"];
            args.splice(position..position, ["--json", "--strict"]);
            let expected = Command::Report {
                lab: "quorum".into(),
                query: Some("r=1".into()),
                json: true,
                strict: true,
                why: false,
            };
            assert_eq!(parse_args(&args).expect("a valid command line"), expected);
        }
    }

    #[test]
    fn help_and_usage_errors_name_the_fix() {
        for (args, exit_code, expected) in [
            (&["help"][..], 0, "Usage: faultline [OPTIONS]"),
            (&["-h", "report"], 0, "Usage: faultline [OPTIONS]"),
            (&["help", "hunt"], 0, "Usage: faultline hunt [OPTIONS] <FILE> <CHALLENGE>"),
            (&["play", "--help"], 0, "Usage: faultline play [OPTIONS] <FILE> [STEPS]"),
            (&["-V", "more"], 0, concat!("faultline ", env!("CARGO_PKG_VERSION"))),
            (&["--port", "0"], 2, "1..=65535"),
            (&["help", "me"], 2, "'me'"),
            (&["sevre"], 2, "'sevre'"),
            (&["report"], 2, "<LAB>"),
            (&["hunt", "a.js"], 2, "Usage: faultline hunt <FILE> <CHALLENGE>"),
        ] {
            let error = parse_args(args).expect_err("no command to run");
            assert!(error.exit_code() == exit_code && error.to_string().contains(expected), "{args:?}: {error}");
        }
    }
}
