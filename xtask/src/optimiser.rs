//! Optimises wasm modules with Binaryen, and keeps the results for the next build.
//!
//! Binaryen takes minutes, and its output for a module depends only on that module and on the files in [`SETTINGS`].

use crate::{assets::short_hash, files, setup, shell, sizes::kilobytes};
use anyhow::Result;
use std::{
    cmp::Reverse,
    fs,
    path::{Path, PathBuf},
    thread,
};

/// The files that select Binaryen's passes and version.
const SETTINGS: [&str; 2] = ["xtask/tools/shrink.mjs", "xtask/tools/package-lock.json"];

/// Optimises every `.wasm` file below `dir` for size. `cache` is a directory that holds the previous build's results.
pub fn optimise(dir: &Path, cache: &Path) -> Result<()> {
    shell::progress("Optimising with Binaryen");
    let modules: Vec<PathBuf> =
        files::list(dir)?.into_iter().filter(|path| path.ends_with(".wasm")).map(|path| dir.join(path)).collect();
    let total_size = || kilobytes(modules.iter().map(|module| file_size(module)).sum());
    let size_before = total_size();
    let settings = SETTINGS.iter().map(|path| files::read(&crate::root().join(path))).collect::<Result<Vec<_>>>()?;
    rewrite_with_cache(&modules, cache, &short_hash(&settings.concat()), run_binaryen)?;
    shell::progress(format!("  {size_before} → {}", total_size()));
    Ok(())
}

/// Replaces each module with its cached result, and lets `rewrite` replace the others. The cache keeps only these results.
fn rewrite_with_cache(
    modules: &[PathBuf],
    cache: &Path,
    settings_hash: &str,
    rewrite: impl FnOnce(Vec<&Path>) -> Result<()>,
) -> Result<()> {
    let mut keys = Vec::new();
    let mut changed = Vec::new();
    for module in modules {
        let key = format!("{settings_hash}-{}", short_hash(&files::read(module)?));
        match fs::read(cache.join(&key)) {
            Ok(result) => files::write(module, result)?,
            Err(_) => changed.push(module.as_path()),
        }
        keys.push(key);
    }
    if changed.is_empty() {
        return Ok(());
    }
    rewrite(changed)?;
    // Staged, so that an interrupted build leaves no partial result under a valid key.
    let staging = cache.with_extension("new");
    files::recreate_dir(&staging)?;
    modules.iter().zip(keys).try_for_each(|(module, key)| files::copy(module, &staging.join(key)))?;
    files::replace_dir(&staging, cache, &cache.with_extension("old"))
}

/// Optimises modules in place, using all cores.
fn run_binaryen(mut modules: Vec<&Path>) -> Result<()> {
    modules.sort_by_cached_key(|module| Reverse(file_size(module)));
    let cores = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| {
        let threads: Vec<_> = (0..cores)
            .map(|core| {
                // Dealing the modules round-robin from largest to smallest balances the load.
                let mut wasm_opt = setup::wasm_opt();
                wasm_opt.args(modules.iter().skip(core).step_by(cores));
                scope.spawn(move || shell::run_logged(&mut wasm_opt, "Binaryen", &format!("wasm-opt-{core}")))
            })
            .collect();
        threads.into_iter().try_for_each(|thread| thread.join().expect("running a command does not panic"))
    })
}

fn file_size(path: &Path) -> u64 {
    fs::metadata(path).map_or(0, |metadata| metadata.len())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::TempDir;

    #[test]
    fn a_result_is_reused_until_its_module_or_the_settings_change() {
        let dir = TempDir::new(&[("a", ""), ("b", "")]);
        let modules = ["a", "b"].map(|name| dir.0.join(name));
        let count_rewritten = |inputs: [&str; 2], settings: &str| {
            modules.iter().zip(inputs).for_each(|(module, input)| files::write(module, input).unwrap());
            let mut count = 0;
            let to_uppercase = |changed: Vec<&Path>| {
                count = changed.len();
                changed.iter().try_for_each(|path| files::write(path, files::read_to_string(path)?.to_uppercase()))
            };
            rewrite_with_cache(&modules, &dir.0.join("cache"), settings, to_uppercase).unwrap();
            let outputs = modules.each_ref().map(|module| files::read_to_string(module).unwrap());
            assert_eq!(outputs, inputs.map(str::to_uppercase));
            count
        };
        assert_eq!(count_rewritten(["x", "y"], "1"), 2);
        assert_eq!(count_rewritten(["y", "x"], "1"), 0);
        assert_eq!(count_rewritten(["x", "z"], "1"), 1);
        assert_eq!(count_rewritten(["x", "z"], "2"), 2);
        assert_eq!(files::list(&dir.0.join("cache")).unwrap().len(), 2);
    }
}
