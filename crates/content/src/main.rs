//! Compiles the content on its own: `faultline-content CONTENT-DIR OUT-DIR`. The development server runs this after an
//! edit, because recompiling the app for one sentence would take too long.

use std::path::Path;
use std::process::ExitCode;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [from, to] = &arguments[..] else {
        eprintln!("usage: faultline-content CONTENT-DIR OUT-DIR");
        return ExitCode::FAILURE;
    };
    let errors = match faultline_content::load(Path::new(from)) {
        Ok(content) => match faultline_content::write(&content, Path::new(to)) {
            Ok(()) => return ExitCode::SUCCESS,
            Err(error) => vec![format!("cannot write into {to}: {error}")],
        },
        Err(errors) => errors.iter().map(ToString::to_string).collect(),
    };
    errors.iter().for_each(|error| eprintln!("error: {error}"));
    ExitCode::FAILURE
}
