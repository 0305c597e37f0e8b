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
mod solve;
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
    let code_on_error = if matches!(command, Command::Pages(_)) { 1 } else { 2 };

    run(command).unwrap_or_else(|message| {
        eprintln!("error: {message}");
        ExitCode::from(code_on_error)
    })
}

/// Runs a subcommand, prints its output and returns its exit code.
fn run(command: Command) -> Result<ExitCode, String> {
    match command {
        Command::Serve(ServeArgs { port, no_open }) => serve::serve(port, !no_open, StartPage::default())?,
        Command::Report { lab, query, json, why, .. } => {
            print(report::report(&lab, query.as_deref(), report::Options { json, why })?);
        }
        Command::EmbedOptions { lab } => print(report::embed_options(&lab)?),
        Command::Play { file, steps, challenge, seed, .. } => {
            let script = Script::read(&file, &challenge)?;
            match steps {
                Some(steps) => print(script.run(steps, seed)?),
                None => {
                    let open_browser = true;
                    serve::serve(ANY_PORT, open_browser, script.start_page(&file)?)?;
                }
            }
        }
        Command::Hunt { file, challenge, .. } => {
            let (has_passed, report) = Script::read(&file, &challenge)?.search()?;
            print(report);
            return Ok(if has_passed { ExitCode::SUCCESS } else { ExitCode::FAILURE });
        }
        Command::Check { file, json, assumptions } => {
            let check::Output { text, notes, code } = check::check(&file, json, &assumptions.into())?;
            notes.iter().for_each(|note| eprintln!("{note}"));
            print(text);
            return Ok(ExitCode::from(code));
        }
        Command::Licences => print(serve::licences()?),
        Command::Pages(options) => prerender(&options)?,
    }
    Ok(ExitCode::SUCCESS)
}

fn prerender(options: &ssg::Options) -> Result<(), String> {
    ssg::omit_lazy_views();
    options.write_site().map(|n_pages| println!("Prerendered {n_pages} pages"))
}

fn print(text: String) {
    // Unlike `println!`, this does not panic on a closed pipe, as in `faultline report … | head`.
    let _ = writeln!(io::stdout(), "{text}");
}
