//! Merges several split wasm modules into one.
//!
//! The splitter emits hundreds of modules for a page, and a browser needs about a millisecond for each, however small.
//! The modules share the main module's memory, table and stack, and call each other only through that table, so their
//! functions and data can simply be concatenated.

use std::convert::Infallible;

use anyhow::{Context, Result, anyhow, bail, ensure};
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{
    CodeSection, ConstExpr, DataSection, ElementSection, Elements, FunctionSection, ImportSection, Module, TypeSection,
};
use wasmparser::{
    Data, DataKind, Element, ElementItems, ElementKind, FuncType, Import, Operator, Parser, Payload, TypeRef,
};

/// The combined sections of the modules added so far.
#[derive(Default)]
struct MergedModule<'a> {
    types: Vec<FuncType>,
    /// Imports are kept by kind, because each kind has its own index space.
    tables: Vec<Import<'a>>,
    memories: Vec<Import<'a>>,
    globals: Vec<Import<'a>>,
    functions: FunctionSection,
    /// Function indices by table slot.
    elements: Vec<Segment<u32>>,
    code: CodeSection,
    /// Bytes by memory address.
    data: Vec<Segment<u8>>,
}

/// An active segment of the first table or memory, as its offset and its contents.
type Segment<T> = (i32, Vec<T>);

/// The mapping from one module's indices to those of the merged module.
#[derive(Default)]
struct IndexMap {
    types: Vec<u32>,
    tables: Vec<u32>,
    memories: Vec<u32>,
    globals: Vec<u32>,
    first_function: u32,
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
    /// Appends a module's sections, and renumbers its indices to those of the merged module.
    fn add(&mut self, module: &'a [u8]) -> Result<()> {
        let mut indices = IndexMap { first_function: self.functions.len(), ..IndexMap::default() };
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
                        self.add_import(import?, &mut indices)?;
                    }
                }
                Payload::FunctionSection(section) => {
                    indices.parse_function_section(&mut self.functions, section).map_err(reencode_error)?;
                }
                Payload::ElementSection(section) => {
                    for element in section {
                        self.elements.push(element_segment(element?, indices.first_function)?);
                    }
                }
                Payload::CodeSectionEntry(body) => {
                    indices.parse_function_body(&mut self.code, body).map_err(reencode_error)?;
                }
                Payload::DataSection(section) => {
                    for data in section {
                        self.data.push(data_segment(data?)?);
                    }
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

    /// Adds an import unless an earlier module has it, and records its index in the merged module.
    fn add_import(&mut self, import: Import<'a>, indices: &mut IndexMap) -> Result<()> {
        let (items, mapping) = match import.ty {
            TypeRef::Table(_) => (&mut self.tables, &mut indices.tables),
            TypeRef::Memory(_) => (&mut self.memories, &mut indices.memories),
            TypeRef::Global(_) => (&mut self.globals, &mut indices.globals),
            _ => bail!("the import `{}` is not a table, memory or global", import.name),
        };
        mapping.push(intern(items, import, |a, b| (a.module, a.name) == (b.module, b.name))?);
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
        let mut elements = ElementSection::new();
        let mut data = DataSection::new();
        for (slot, functions) in coalesce(self.elements) {
            elements.active(None, &ConstExpr::i32_const(slot), Elements::Functions(functions.into()));
        }
        for (address, bytes) in coalesce(self.data) {
            data.active(0, &ConstExpr::i32_const(address), bytes);
        }
        let mut module = Module::new();
        module.section(&types).section(&imports).section(&self.functions).section(&elements);
        module.section(&self.code).section(&data);
        module.finish()
    }
}

/// Converts an element segment of the module whose functions start at `first_function` in the merged one.
fn element_segment(element: Element, first_function: u32) -> Result<Segment<u32>> {
    let (ElementKind::Active { table_index: None | Some(0), offset_expr }, ElementItems::Functions(items)) =
        (element.kind, element.items)
    else {
        bail!("an element segment is not a list of functions for the first table");
    };
    let functions = items.into_iter().map(|index| Ok(first_function + index?));
    Ok((constant(&offset_expr)?, functions.collect::<Result<_>>()?))
}

fn data_segment(data: Data) -> Result<Segment<u8>> {
    let DataKind::Active { memory_index: 0, offset_expr } = data.kind else {
        bail!("a data segment does not initialise the first memory");
    };
    Ok((constant(&offset_expr)?, data.data.to_vec()))
}

/// Returns the value of a segment's offset expression.
fn constant(expression: &wasmparser::ConstExpr) -> Result<i32> {
    match expression.get_operators_reader().read()? {
        Operator::I32Const { value } => Ok(value),
        other => bail!("a segment's offset is not a constant: {other:?}"),
    }
}

/// Sorts segments by offset and joins adjacent ones. Most are a few bytes long, so their headers add up.
fn coalesce<T>(mut segments: Vec<Segment<T>>) -> Vec<Segment<T>> {
    segments.sort_by_key(|(offset, _)| *offset);
    let mut joined: Vec<Segment<T>> = Vec::new();
    for (offset, contents) in segments {
        match joined.last_mut() {
            Some((start, last)) if usize::try_from(offset - *start) == Ok(last.len()) => last.extend(contents),
            _ => joined.push((offset, contents)),
        }
    }
    joined
}

/// Returns the index of `new` in `items`, appending it if it is not there yet.
fn intern<T>(items: &mut Vec<T>, new: T, is_same: impl Fn(&T, &T) -> bool) -> Result<u32> {
    let index = items.iter().position(|old| is_same(old, &new)).unwrap_or_else(|| {
        items.push(new);
        items.len() - 1
    });
    Ok(u32::try_from(index)?)
}
