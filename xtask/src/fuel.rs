//! Instruments the QuickJS wasm module, so that a program can be stopped even inside a built-in function.
//!
//! QuickJS polls its interrupt handler only between bytecodes, so one call such as `indexOf` on a huge string could run
//! for hours. Here every function entry, loop iteration and bulk copy uses up fuel. When none is left, the module
//! refuels and calls the same handler, which ends the program by throwing. Unlike terminating a worker, this needs no
//! clock, and it also works on the main thread of the single-file build.

use anyhow::{Context, Result, ensure};
use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, Encode, GlobalType, InstructionSink, Module, RawSection, ValType,
};
use wasmparser::{FunctionBody, GlobalSectionReader, ImportSectionReader, Operator, Parser, Payload, TypeRef};

/// The import through which QuickJS calls the interrupt handler.
const POLL_IMPORT: &str = "host_interrupt";
/// The fuel between two polls, which lasts one to three milliseconds.
const FUEL_PER_POLL: i32 = 250_000;
/// A bulk copy uses one unit per 2⁵ bytes.
const BYTES_PER_UNIT_LOG2: i32 = 5;

/// The indices that the inserted code uses. Nothing is renumbered, because the new globals come last.
#[derive(Default)]
struct Indices {
    poll_function: Option<u32>,
    /// The remaining fuel. The next global holds the length of a bulk copy while it is charged.
    fuel_global: Option<u32>,
}

/// Returns the instrumented module.
///
/// # Errors
/// Fails if the module is malformed, imports globals, does not import the poll function, or defines no globals.
pub fn instrument(wasm: &[u8]) -> Result<Vec<u8>> {
    let mut module = Module::new();
    let mut indices = Indices::default();
    let mut code = CodeSection::new();
    let mut function_count = 0;

    for payload in Parser::new(0).parse_all(wasm) {
        let payload = payload?;
        match &payload {
            Payload::ImportSection(imports) => {
                indices.poll_function = find_poll_import(imports.clone())?;
                copy_section(wasm, &payload, &mut module);
            }
            Payload::GlobalSection(globals) => {
                indices.fuel_global = Some(globals.count());
                let data = with_fuel_globals(wasm, globals);
                module.section(&RawSection { id: wasm_encoder::SectionId::Global.into(), data: &data });
            }
            Payload::CodeSectionStart { count, .. } => function_count = *count,
            Payload::CodeSectionEntry(body) => {
                code.raw(&instrument_body(wasm, body, &indices)?);
                let is_last_function = code.len() == function_count;
                if is_last_function {
                    module.section(&code);
                }
            }
            _ => copy_section(wasm, &payload, &mut module),
        }
    }
    Ok(module.finish())
}

/// Copies a payload unchanged, if it is a section.
fn copy_section(wasm: &[u8], payload: &Payload, module: &mut Module) {
    if let Some((id, range)) = payload.as_section() {
        module.section(&RawSection { id, data: &wasm[range.start as usize..range.end as usize] });
    }
}

/// Returns the function index of [`POLL_IMPORT`]. Fails if any import is not a function.
fn find_poll_import(imports: ImportSectionReader) -> Result<Option<u32>> {
    let mut poll_function = None;
    for (index, import) in (0..).zip(imports.into_imports()) {
        let import = import?;
        ensure!(matches!(import.ty, TypeRef::Func(_)), "`{}` is not a function", import.name);
        if import.name == POLL_IMPORT {
            poll_function.get_or_insert(index);
        }
    }
    Ok(poll_function)
}

/// Encodes the global section with two more globals: the fuel, and the length of a bulk copy.
fn with_fuel_globals(wasm: &[u8], globals: &GlobalSectionReader) -> Vec<u8> {
    const N_ADDED: u32 = 2;

    let mut data = Vec::new();
    (globals.count() + N_ADDED).encode(&mut data);
    data.extend(&wasm[globals.original_position() as usize..globals.range().end as usize]);
    for _ in 0..N_ADDED {
        GlobalType { val_type: ValType::I32, mutable: true, shared: false }.encode(&mut data);
        ConstExpr::i32_const(FUEL_PER_POLL).encode(&mut data);
    }
    data
}

fn instrument_body(wasm: &[u8], body: &FunctionBody, indices: &Indices) -> Result<Vec<u8>> {
    let poll = indices.poll_function.with_context(|| format!("the engine does not import `{POLL_IMPORT}`"))?;
    let fuel = indices.fuel_global.context("the engine has no globals")?;

    let mut operators = body.get_operators_reader()?;
    let mut code = wasm[body.range().start as usize..operators.original_position() as usize].to_vec();
    charge_one(&mut code, fuel, poll);

    while !operators.eof() {
        let (operator, start) = operators.read_with_offset()?;
        if matches!(operator, Operator::MemoryCopy { .. } | Operator::MemoryFill { .. }) {
            charge_bulk_copy(&mut code, fuel);
        }
        code.extend(&wasm[start as usize..operators.original_position() as usize]);
        if matches!(operator, Operator::Loop { .. }) {
            charge_one(&mut code, fuel, poll);
        }
    }
    Ok(code)
}

/// Appends code that uses one unit of fuel. If none is left, it refuels and calls `poll`.
fn charge_one(code: &mut Vec<u8>, fuel: u32, poll: u32) {
    let mut sink = InstructionSink::new(code);
    sink.global_get(fuel).i32_const(1).i32_sub().global_set(fuel);
    sink.global_get(fuel).i32_const(0).i32_lt_s().if_(BlockType::Empty);
    sink.i32_const(FUEL_PER_POLL).global_set(fuel).call(poll).drop().end();
}

/// Appends code that uses fuel for the length on top of the stack. The next function entry or loop notices if the fuel
/// has run out.
fn charge_bulk_copy(code: &mut Vec<u8>, fuel: u32) {
    let length = fuel + 1;
    let mut sink = InstructionSink::new(code);
    sink.global_set(length);
    sink.global_get(fuel).global_get(length).i32_const(BYTES_PER_UNIT_LOG2).i32_shr_u().i32_sub().global_set(fuel);
    sink.global_get(length);
}
