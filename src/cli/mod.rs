//! The native `faultline` command. It serves the playground offline, prints lab reports, checks histories and runs
//! server scripts.
//!
//! The exit code is 2 for any error in the arguments or the input, and 1 if a script fails its challenge or prerendering
//! fails. `check` also reports its verdict in the exit code.

mod args;
mod check;
mod play;
mod report;
mod serve;
mod site;
mod why;

use std::io::{self, Write};
use std::process::ExitCode;

use faultline::ssg;

use self::args::{Command, ServeArgs};
use self::play::Script;
use self::serve::StartPage;

/// Lets the system choose a free port, so that `faultline play` works while the playground is being served.
const ANY_PORT: u16 = 0;

pub fn main() -> ExitCode {
    let command = args::parse(std::env::args_os().collect()).unwrap_or_else(|error| error.exit());
    let result = match command {
        Command::Serve(ServeArgs { port, no_open }) => serve::serve(port, !no_open, StartPage::default()),
        Command::Report { lab, query, json, strict, why } => {
            report::report(&lab, query.as_deref(), report::Options { json, strict, why }).map(print)
        }
        Command::EmbedOptions { lab } => report::embed_options(&lab).map(print),
        Command::Play { file, steps, challenge, seed, js } => {
            Script::read(&file, &challenge, js).and_then(|script| match steps {
                Some(steps) => script.run(steps, seed).map(print),
                None => serve::serve(ANY_PORT, true, script.start_page(&file)?),
            })
        }
        Command::Hunt { file, challenge, js } => match Script::read(&file, &challenge, js).and_then(Script::search) {
            Ok((has_passed, report)) => {
                print(report);
                return if has_passed { ExitCode::SUCCESS } else { ExitCode::FAILURE };
            }
            Err(message) => Err(message),
        },
        Command::Check { file, json, assumptions } => match check::check(&file, json, &assumptions.into()) {
            Ok(check::Output { text, notes, code }) => {
                notes.iter().for_each(|note| eprintln!("{note}"));
                print(text);
                return ExitCode::from(code);
            }
            Err(error) => Err(error),
        },
        Command::Licences => serve::licences().map(print),
        Command::Pages(options) => return exit_code(prerender(&options), 1),
    };
    exit_code(result, 2)
}

fn prerender(options: &ssg::Options) -> Result<(), String> {
    ssg::omit_lazy_views();
    options.write_site().map(|n_pages| println!("Prerendered {n_pages} pages"))
}

fn print(text: String) {
    // Unlike `println!`, this does not panic on a closed pipe, as in `faultline report … | head`.
    let _ = writeln!(io::stdout(), "{text}");
}

fn exit_code(result: Result<(), String>, on_error: u8) -> ExitCode {
    let Err(message) = result else { return ExitCode::SUCCESS };
    eprintln!("error: {message}");
    ExitCode::from(on_error)
}
