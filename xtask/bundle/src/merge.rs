//! One module out of many that a page needs together.
//!
//! The splitter makes hundreds of modules for a page. A browser takes about a millisecond for each, however small it
//! is. They share the main module's memory, table and stack, and call each other through that table. So nothing stands
//! in the way of putting their functions and data one after another.

use std::convert::Infallible;

use anyhow::{Context, Result, anyhow, bail, ensure};
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{
    CodeSection, DataCountSection, DataSection, ElementSection, FunctionSection, ImportSection, Module, TypeSection,
};
use wasmparser::{FuncType, Import, Parser, Payload, TypeRef};

/// What the modules have together, as far as they were added.
#[derive(Default)]
struct Merged<'a> {
    types: Vec<FuncType>,
    /// What is shared: by kind, since each kind is counted by itself.
    tables: Vec<Import<'a>>,
    memories: Vec<Import<'a>>,
    globals: Vec<Import<'a>>,
    functions: FunctionSection,
    elements: ElementSection,
    code: CodeSection,
    data: DataSection,
}

/// Where the things of one module are in the merged one.
struct Places {
    types: Vec<u32>,
    tables: Vec<u32>,
    memories: Vec<u32>,
    globals: Vec<u32>,
    first_function: u32,
    first_element: u32,
    first_data: u32,
}

impl Reencode for Places {
    type Error = Infallible;

    fn type_index(&mut self, at: u32) -> Result<u32, Error> {
        Ok(self.types[at as usize])
    }

    fn table_index(&mut self, at: u32) -> Result<u32, Error> {
        Ok(self.tables[at as usize])
    }

    fn memory_index(&mut self, at: u32) -> Result<u32, Error> {
        Ok(self.memories[at as usize])
    }

    fn global_index(&mut self, at: u32) -> Result<u32, Error> {
        Ok(self.globals[at as usize])
    }

    fn function_index(&mut self, at: u32) -> Result<u32, Error> {
        Ok(self.first_function + at)
    }

    fn element_index(&mut self, at: u32) -> Result<u32, Error> {
        Ok(self.first_element + at)
    }

    fn data_index(&mut self, at: u32) -> Result<u32, Error> {
        Ok(self.first_data + at)
    }
}

/// Merges modules that import nothing but tables, memories and globals, and export nothing.
///
/// # Errors
/// Something that is no such module.
pub fn merge(modules: &[Vec<u8>]) -> Result<Vec<u8>> {
    let mut merged = Merged::default();
    for module in modules {
        merged.add(module)?;
    }
    Ok(merged.finish())
}

impl<'a> Merged<'a> {
    fn add(&mut self, module: &'a [u8]) -> Result<()> {
        let mut places = Places {
            types: Vec::new(),
            tables: Vec::new(),
            memories: Vec::new(),
            globals: Vec::new(),
            first_function: self.functions.len(),
            first_element: self.elements.len(),
            first_data: self.data.len(),
        };
        let moved = |error: Error| anyhow!("cannot move it: {error}");
        for payload in Parser::new(0).parse_all(module) {
            match payload.context("no module")? {
                Payload::TypeSection(section) => {
                    for kind in section.into_iter_err_on_gc_types() {
                        places.types.push(place(&mut self.types, kind?, |one, other| one == other)?);
                    }
                }
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        let import = import?;
                        let (all, own) = match import.ty {
                            TypeRef::Table(_) => (&mut self.tables, &mut places.tables),
                            TypeRef::Memory(_) => (&mut self.memories, &mut places.memories),
                            TypeRef::Global(_) => (&mut self.globals, &mut places.globals),
                            _ => bail!("it imports `{}`, which is no table, memory or global", import.name),
                        };
                        own.push(place(all, import, |one, other| {
                            (one.module, one.name) == (other.module, other.name)
                        })?);
                    }
                }
                Payload::FunctionSection(section) => {
                    places.parse_function_section(&mut self.functions, section).map_err(moved)?;
                }
                Payload::ElementSection(section) => {
                    places.parse_element_section(&mut self.elements, section).map_err(moved)?;
                }
                Payload::CodeSectionEntry(body) => {
                    places.parse_function_body(&mut self.code, body).map_err(moved)?;
                }
                Payload::DataSection(section) => {
                    places.parse_data_section(&mut self.data, section).map_err(moved)?;
                }
                Payload::Version { .. }
                | Payload::DataCountSection { .. }
                | Payload::CodeSectionStart { .. }
                | Payload::CustomSection(_)
                | Payload::End(_) => {}
                other => bail!("it has a section that no part of the program has: {other:?}"),
            }
        }
        ensure!(self.functions.len() == self.code.len(), "a function has no code");
        Ok(())
    }

    fn finish(self) -> Vec<u8> {
        let mut types = TypeSection::new();
        let mut places = wasm_encoder::reencode::RoundtripReencoder;
        for kind in self.types {
            types.ty().func_type(&places.func_type(kind).expect("it was taken from a module"));
        }
        let mut imports = ImportSection::new();
        for import in self.tables.into_iter().chain(self.memories).chain(self.globals) {
            places.parse_import(&mut imports, import).expect("it was taken from a module");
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

/// Where a thing is among all; adds it if it is new.
fn place<T>(all: &mut Vec<T>, new: T, is_same: impl Fn(&T, &T) -> bool) -> Result<u32> {
    let at = all.iter().position(|old| is_same(old, &new)).unwrap_or_else(|| {
        all.push(new);
        all.len() - 1
    });
    Ok(u32::try_from(at)?)
}
