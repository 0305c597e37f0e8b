//! Compares the counterexample search with stateright's, natively, using `xtask/search-bench`.

use super::{Row, copy_lock_file, model::time_row, parse_measurements};
use crate::shell;
use anyhow::{Context, Result, ensure};
use std::{collections::BTreeMap, process::Stdio};

pub fn rows() -> Result<Vec<Row>> {
    let step = "measuring the search";
    let source = crate::root().join("xtask/search-bench");
    copy_lock_file(&source)?;
    let mut cargo = shell::cargo();
    cargo.current_dir(source).args(["run", "--release"]).env("CARGO_TARGET_DIR", shell::target_dir());
    let output = cargo.stderr(Stdio::inherit()).output().context(step)?;
    ensure!(output.status.success(), "{step} failed; see the output above");
    Ok(vec![row(&parse_measurements(&String::from_utf8_lossy(&output.stdout)))?])
}

fn row(measurements: &BTreeMap<String, f64>) -> Result<Row> {
    let measurement =
        |name: &str| measurements.get(name).copied().with_context(|| format!("missing measurement {name}"));
    let label = format!("search through {} transitions, native, best of 21", measurement("transitions")?);
    Ok(time_row(label, measurement("ours-ms")?, "stateright", measurement("stateright-ms")?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_ratio_is_our_time_over_staterights() {
        let actual = row(&parse_measurements("transitions 59757\nours-ms 12\nstateright-ms 8\n")).unwrap();
        assert_eq!((actual.baseline.as_str(), actual.ratio), ("stateright 8.000 ms", 1.5));
        assert!(row(&parse_measurements("transitions 59757\n")).is_err());
    }
}
