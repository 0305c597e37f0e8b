//! Shortens the names under which the main module imports the functions of its glue.
//!
//! wasm-bindgen ends each of some hundred names with a hash, which does not compress. Both the module and the glue have
//! every name, and a minifier of either cannot change the other.

use anyhow::{Result, bail, ensure};
use wasm_encoder::{EntityType, ImportSection, Module, RawSection};
use wasmparser::{ImportSectionReader, Parser, Payload, TypeRef};

/// The module name under which the glue passes its own functions.
const GLUE_MODULE: &str = "./faultline_bg.js";

/// A main module and its glue, which agree on the names.
pub struct Bound {
    pub module: Vec<u8>,
    pub glue: String,
}

/// Renames the imports in both.
///
/// # Errors
/// Fails if the module imports anything but functions, or if the glue does not define one of its own exactly once.
pub fn shorten(bound: Bound) -> Result<Bound> {
    let Bound { module: wasm, mut glue } = bound;
    let mut module = Module::new();

    for payload in Parser::new(0).parse_all(&wasm) {
        let payload = payload?;
        if let Payload::ImportSection(imports) = payload {
            module.section(&rename_all(imports, &mut glue)?);
        } else if let Some((id, range)) = payload.as_section() {
            module.section(&RawSection { id, data: &wasm[range.start as usize..range.end as usize] });
        }
    }

    Ok(Bound { module: module.finish(), glue })
}

fn rename_all(imports: ImportSectionReader, glue: &mut String) -> Result<ImportSection> {
    let mut renamed = ImportSection::new();

    for (index, import) in imports.into_imports().enumerate() {
        let import = import?;
        let TypeRef::Func(signature) = import.ty else { bail!("the import `{}` is not a function", import.name) };

        let mut name = import.name.to_string();
        if import.module == GLUE_MODULE {
            name = format!("f{index}");
            rename_definition(glue, import.name, &name)?;
        }
        renamed.import(import.module, &name, EntityType::Function(signature));
    }

    Ok(renamed)
}

fn rename_definition(glue: &mut String, old_name: &str, new_name: &str) -> Result<()> {
    let definition = format!(" {old_name}: function");
    let count = glue.matches(&definition).count();
    ensure!(count == 1, "the glue has `{definition}` {count} times, not once: has wasm-bindgen's output changed?");

    *glue = glue.replace(&definition, &format!(" {new_name}: function"));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn module_importing(imports: &[(&str, &str)]) -> Vec<u8> {
        let mut section = ImportSection::new();
        for (signature, (module, name)) in (0..).zip(imports) {
            section.import(module, name, EntityType::Function(signature));
        }

        let mut module = Module::new();
        module.section(&section);
        module.section(&RawSection { id: 0, data: b"\x04name" });
        module.finish()
    }

    #[test]
    fn the_glues_functions_get_the_same_short_names_on_both_sides() {
        let module = module_importing(&[(GLUE_MODULE, "new_1a"), ("./loader.js", "load"), (GLUE_MODULE, "renew_1a")]);
        let glue = "{ renew_1a: function() {}, new_1a: function() {} }".to_string();

        let short = shorten(Bound { module, glue }).unwrap();

        let expected = module_importing(&[(GLUE_MODULE, "f0"), ("./loader.js", "load"), (GLUE_MODULE, "f2")]);
        assert_eq!(short.module, expected);
        assert_eq!(short.glue, "{ f2: function() {}, f0: function() {} }");
    }

    #[test]
    fn a_function_that_the_glue_defines_in_another_way_fails_the_build() {
        let module = module_importing(&[(GLUE_MODULE, "new_1a")]);
        let outcome = shorten(Bound { module, glue: "{ new_1a() {} }".to_string() });
        assert!(outcome.is_err_and(|error| error.to_string().contains("new_1a")));
    }
}
