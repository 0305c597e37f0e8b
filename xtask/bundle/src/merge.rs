//! Merges several split wasm modules into one.
//!
//! The splitter emits hundreds of modules for a page, and a browser needs about a millisecond for each, however small.
//! The modules share the main module's memory, table and stack, and call each other only through that table, so their
//! functions and data can simply be concatenated.

use std::convert::Infallible;

use anyhow::{Context, Result, anyhow, bail, ensure};
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{
    CodeSection, DataCountSection, DataSection, ElementSection, FunctionSection, ImportSection, Module, TypeSection,
};
use wasmparser::{FuncType, Import, Parser, Payload, TypeRef};

/// The combined sections of the modules added so far.
#[derive(Default)]
struct MergedModule<'a> {
    types: Vec<FuncType>,
    /// Imports are kept by kind, because each kind has its own index space.
    tables: Vec<Import<'a>>,
    memories: Vec<Import<'a>>,
    globals: Vec<Import<'a>>,
    functions: FunctionSection,
    elements: ElementSection,
    code: CodeSection,
    data: DataSection,
}

/// The mapping from one module's indices to those of the merged module.
struct IndexMap {
    types: Vec<u32>,
    tables: Vec<u32>,
    memories: Vec<u32>,
    globals: Vec<u32>,
    first_function: u32,
    first_element: u32,
    first_data: u32,
}

impl Reencode for IndexMap {
    type Error = Infallible;

    fn type_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.types[index as usize])
    }

    fn table_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.tables[index as usize])
    }

    fn memory_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.memories[index as usize])
    }

    fn global_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.globals[index as usize])
    }

    fn function_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.first_function + index)
    }

    fn element_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.first_element + index)
    }

    fn data_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.first_data + index)
    }
}

/// Merges modules that import only tables, memories and globals, and export nothing.
///
/// # Errors
/// Fails if a module is malformed or does not meet these conditions.
pub fn merge(modules: &[Vec<u8>]) -> Result<Vec<u8>> {
    let mut merged = MergedModule::default();
    for module in modules {
        merged.add(module)?;
    }
    Ok(merged.finish())
}

impl<'a> MergedModule<'a> {
    fn add(&mut self, module: &'a [u8]) -> Result<()> {
        let mut indices = IndexMap {
            types: Vec::new(),
            tables: Vec::new(),
            memories: Vec::new(),
            globals: Vec::new(),
            first_function: self.functions.len(),
            first_element: self.elements.len(),
            first_data: self.data.len(),
        };
        let reencode_error = |error: Error| anyhow!("cannot re-encode the module: {error}");
        for payload in Parser::new(0).parse_all(module) {
            match payload.context("invalid wasm module")? {
                Payload::TypeSection(section) => {
                    for func_type in section.into_iter_err_on_gc_types() {
                        indices.types.push(intern(&mut self.types, func_type?, |a, b| a == b)?);
                    }
                }
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        let import = import?;
                        let (items, mapping) = match import.ty {
                            TypeRef::Table(_) => (&mut self.tables, &mut indices.tables),
                            TypeRef::Memory(_) => (&mut self.memories, &mut indices.memories),
                            TypeRef::Global(_) => (&mut self.globals, &mut indices.globals),
                            _ => bail!("the import `{}` is not a table, memory or global", import.name),
                        };
                        mapping.push(intern(items, import, |a, b| (a.module, a.name) == (b.module, b.name))?);
                    }
                }
                Payload::FunctionSection(section) => {
                    indices.parse_function_section(&mut self.functions, section).map_err(reencode_error)?;
                }
                Payload::ElementSection(section) => {
                    indices.parse_element_section(&mut self.elements, section).map_err(reencode_error)?;
                }
                Payload::CodeSectionEntry(body) => {
                    indices.parse_function_body(&mut self.code, body).map_err(reencode_error)?;
                }
                Payload::DataSection(section) => {
                    indices.parse_data_section(&mut self.data, section).map_err(reencode_error)?;
                }
                Payload::Version { .. }
                | Payload::DataCountSection { .. }
                | Payload::CodeSectionStart { .. }
                | Payload::CustomSection(_)
                | Payload::End(_) => {}
                other => bail!("unexpected section in a split module: {other:?}"),
            }
        }
        ensure!(self.functions.len() == self.code.len(), "the function and code sections differ in length");
        Ok(())
    }

    fn finish(self) -> Vec<u8> {
        let mut types = TypeSection::new();
        let mut encoder = wasm_encoder::reencode::RoundtripReencoder;
        for func_type in self.types {
            types.ty().func_type(&encoder.func_type(func_type).expect("it was parsed from a valid module"));
        }
        let mut imports = ImportSection::new();
        for import in self.tables.into_iter().chain(self.memories).chain(self.globals) {
            encoder.parse_import(&mut imports, import).expect("it was parsed from a valid module");
        }
        let mut module = Module::new();
        module.section(&types).section(&imports).section(&self.functions).section(&self.elements);
        if !self.data.is_empty() {
            module.section(&DataCountSection { count: self.data.len() });
        }
        module.section(&self.code).section(&self.data);
        module.finish()
    }
}

/// Returns the index of `new` in `items`, appending it if it is not there yet.
fn intern<T>(items: &mut Vec<T>, new: T, is_same: impl Fn(&T, &T) -> bool) -> Result<u32> {
    let index = items.iter().position(|old| is_same(old, &new)).unwrap_or_else(|| {
        items.push(new);
        items.len() - 1
    });
    Ok(u32::try_from(index)?)
}
