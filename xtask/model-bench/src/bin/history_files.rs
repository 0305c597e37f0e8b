//! Times the linearizability check of each history file on the command line, without parsing. Prints one line for each:
//! whether it is linearizable, and the milliseconds.

use std::time::Instant;
use std::{env, fs};

use faultline_model::analysis::consistency::{FULL_BUDGET, Model, assess};
use faultline_platform::history_file::{self, Choices};

fn main() {
    for path in env::args().skip(1) {
        // Porcupine's conventions, so that both checkers get the same problem.
        let choices = Choices { initial: Some("nil".into()), compares_failed_cas: Some(true), ..Choices::default() };
        let bytes = fs::read(path).expect("the file exists");
        let history = history_file::read(&bytes, &choices).expect("the file is valid").history;
        let start = Instant::now();
        let assessment = assess(&history, Model::Linearizable, FULL_BUDGET);
        let ms = start.elapsed().as_secs_f64() * 1_000.0;
        println!("{} {ms}", assessment.verdict(Model::Linearizable).is_allowed().expect("the check is decided"));
    }
}
