//! The search for counterexamples beside stateright's, natively: the program of `xtask/search-bench`.

use super::{Row, copy_lock, model::time_row, named_numbers};
use crate::shell;
use anyhow::{Context, Result, ensure};
use std::{collections::BTreeMap, process::Stdio};

/// Compiles the program, and lets both search.
pub fn rows() -> Result<Vec<Row>> {
    let step = "measuring the search";
    let source = crate::root().join("xtask/search-bench");
    copy_lock(&source)?;
    let mut cargo = shell::cargo();
    cargo.current_dir(source).args(["run", "--release"]).env("CARGO_TARGET_DIR", shell::target());
    let output = cargo.stderr(Stdio::inherit()).output().context(step)?;
    ensure!(output.status.success(), "{step} failed; see above");
    Ok(vec![row(&named_numbers(&String::from_utf8_lossy(&output.stdout)))?])
}

fn row(numbers: &BTreeMap<String, f64>) -> Result<Row> {
    let number = |name: &str| numbers.get(name).copied().with_context(|| format!("the search printed no {name}"));
    let label = format!("search through {} transitions, native, quickest of 21", number("transitions")?);
    Ok(time_row(label, number("ours-ms")?, "stateright", number("stateright-ms")?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn our_time_is_a_share_of_the_peers() {
        let found = row(&named_numbers("transitions 59757\nours-ms 12\nstateright-ms 8\n")).expect("all numbers");
        assert_eq!((found.against.as_str(), found.ratio), ("stateright 8.000 ms", 1.5));
        assert!(row(&named_numbers("transitions 59757\n")).is_err());
    }
}
