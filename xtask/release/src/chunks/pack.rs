//! Packs wasm modules into a column-wise format that gzip compresses about a sixth better.
//!
//! Wasm interleaves opcodes with operands of many kinds, so gzip finds few long matches and has to fit one Huffman code
//! to all of them. Packing splits the code into *columns*: one for the instructions, and one for each kind of operand.
//! An instruction becomes a one-byte *token*. The token selects a *template*: the instruction's constant bytes, and the
//! columns that hold its operands. All modules share one template table, which the build writes into the decoder,
//! `xtask/tools/unpack.js`.
//!
//! ```text
//! file = gzip(module size, offset of each column, columns…)      numbers are little-endian u32
//! ```
//!
//! Unpacking restores the module exactly, except that the sizes of the function bodies and of the code section are
//! padded to a fixed width. That lets the decoder fill in each body's size instead of downloading it.

use anyhow::{Result, ensure};
use wasm_encoder::Encode;
use wasmparser::{FunctionBody, Parser, Payload};
use xtask::gzip;

/// The tokens that have no template. `unpack.js` has the same numbers.
const VERBATIM: u8 = 0;
const BODY_START: u8 = 1;
const BODY_END: u8 = 2;
const FIRST_TEMPLATE: u8 = 3;

/// The width of a function body's size, as padded LEB128.
const BODY_SIZE_BYTES: usize = 3;
/// The width of the code section's size.
const SECTION_SIZE_BYTES: usize = 5;

/// The opcodes that templates distinguish.
mod opcode {
    pub const BLOCK: u8 = 0x02;
    pub const IF: u8 = 0x04;
    pub const BR: u8 = 0x0c;
    pub const BR_IF: u8 = 0x0d;
    pub const CALL: u8 = 0x10;
    pub const CALL_INDIRECT: u8 = 0x11;
    pub const LOCAL_GET: u8 = 0x20;
    pub const LOCAL_TEE: u8 = 0x22;
    pub const GLOBAL_GET: u8 = 0x23;
    pub const GLOBAL_SET: u8 = 0x24;
    pub const FIRST_LOAD: u8 = 0x28;
    pub const LAST_STORE: u8 = 0x3e;
    pub const I32_CONST: u8 = 0x41;
    pub const I64_CONST: u8 = 0x42;
    pub const I32_ADD: u8 = 0x6a;
    pub const I32_SUB: u8 = 0x6b;
    /// The prefix of bulk memory instructions and saturating conversions.
    pub const MISC: u8 = 0xfc;
}

/// The columns, in the order of the file. `unpack.js` refers to the first three by number.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Column {
    Tokens,
    /// The length of each run in [`Column::Verbatim`].
    VerbatimLengths,
    /// The other sections, declarations of locals, and rare instructions.
    Verbatim,
    Labels,
    Locals,
    MemoryOffsets,
    Addends,
    ShortConstants,
    MediumConstants,
    /// Mostly addresses of static data.
    LongConstants,
    Functions,
    /// The table slots and types of calls to other chunks.
    IndirectCalls,
    Constants64,
}

const COLUMN_COUNT: usize = Column::Constants64 as usize + 1;

/// One part of a template.
#[derive(Clone, Copy, Debug, PartialEq)]
enum TemplatePart {
    Byte(u8),
    /// The next LEB128 number of a column.
    Number(Column),
}

/// Packs the modules of one bundle, and collects their templates.
#[derive(Default)]
pub struct Packer {
    templates: Vec<Vec<TemplatePart>>,
}

impl Packer {
    /// Returns the packed and gzipped form of a module.
    pub fn pack(&mut self, module: &[u8]) -> Result<Vec<u8>> {
        let mut bodies = Vec::new();
        // The part of the module that is rewritten: the code section, apart from its id.
        let mut code = module.len()..module.len();
        let mut previous_end = 0;
        for payload in Parser::new(0).parse_all(module) {
            match payload? {
                Payload::Version { range, .. } => previous_end = range.end as usize,
                Payload::CodeSectionStart { range, .. } => code = previous_end + 1..range.end as usize,
                Payload::CodeSectionEntry(body) => bodies.push(body),
                other => previous_end = other.as_section().map_or(previous_end, |(_, range)| range.end as usize),
            }
        }
        let mut columns = Columns::default();
        columns.push_verbatim(&module[..code.start]);
        if !code.is_empty() {
            columns.push_verbatim(&code_section_header(&bodies));
        }
        bodies.iter().try_for_each(|body| self.pack_body(body, &mut columns))?;
        columns.push_verbatim(&module[code.end..]);
        Ok(gzip::compress(&columns.into_file()?))
    }

    /// Returns the templates as a JavaScript array, indexed by token. A column's number is negated.
    pub fn templates_as_javascript(&self) -> String {
        let number = |step: &TemplatePart| match *step {
            TemplatePart::Byte(byte) => i16::from(byte),
            TemplatePart::Number(column) => -(column as i16),
        };
        let mut table = vec![Vec::new(); FIRST_TEMPLATE.into()];
        table.extend(self.templates.iter().map(|template| template.iter().map(number).collect::<Vec<_>>()));
        format!("{table:?}")
    }

    fn pack_body(&mut self, body: &FunctionBody, columns: &mut Columns) -> Result<()> {
        let bytes = body.as_bytes();
        let start = body.range().start;
        ensure!(bytes.len() < 1 << (7 * BODY_SIZE_BYTES), "a function of {} bytes is too long to pack", bytes.len());
        let mut offsets = Vec::new();
        for operator in body.get_operators_reader()?.into_iter_with_offsets() {
            offsets.push((operator?.1 - start) as usize);
        }
        offsets.push(bytes.len());
        columns.push_token(BODY_START, BODY_SIZE_BYTES);
        columns.push_verbatim(&bytes[..offsets[0]]);
        let mut index = 0;
        while index + 1 < offsets.len() {
            let next = |count: usize| offsets.get(index + count).map(|end| &bytes[offsets[index]..*end]);
            let pair = next(2).and_then(|pair| pair_template(pair, offsets[index + 1] - offsets[index]));
            let count = if pair.is_some() { 2 } else { 1 };
            let code = &bytes[offsets[index]..offsets[index + count]];
            match pair.or_else(|| template(code)).and_then(|steps| Some((self.token(&steps)?, steps))) {
                Some((token, steps)) => columns.push_code(token, &steps, code),
                None => columns.push_verbatim(code),
            }
            index += count;
        }
        columns.push_token(BODY_END, 0);
        Ok(())
    }

    /// Returns a template's token, or `None` if the template is new and all tokens are taken.
    fn token(&mut self, template: &[TemplatePart]) -> Option<u8> {
        let index = self.templates.iter().position(|known| known == template).unwrap_or(self.templates.len());
        let token = u8::try_from(index).ok()?.checked_add(FIRST_TEMPLATE)?;
        if index == self.templates.len() {
            self.templates.push(template.to_vec());
        }
        Some(token)
    }
}

/// Returns the template of an `i32.const` of `first_len` bytes and the next instruction, if that reveals the constant's
/// meaning.
fn pair_template(pair: &[u8], first_len: usize) -> Option<Vec<TemplatePart>> {
    use {Column::*, TemplatePart::*, opcode::*};
    match (pair[0], &pair[first_len..]) {
        (I32_CONST, &[operator @ (I32_ADD | I32_SUB)]) => Some(vec![Byte(I32_CONST), Number(Addends), Byte(operator)]),
        (I32_CONST, [CALL_INDIRECT, type_index @ .., 0]) if number_len(type_index) == type_index.len() => {
            Some(vec![Byte(I32_CONST), Number(IndirectCalls), Byte(CALL_INDIRECT), Number(IndirectCalls), Byte(0)])
        }
        _ => None,
    }
}

/// Returns the template of one instruction, or `None` if it is rare.
fn template(instruction: &[u8]) -> Option<Vec<TemplatePart>> {
    use {Column::*, TemplatePart::*, opcode::*};
    let column = match *instruction {
        [_] | [BLOCK..=IF | GLOBAL_GET | GLOBAL_SET, _] | [MISC, ..] | [I32_CONST, 0 | 1] | [I64_CONST, 0] => {
            return Some(instruction.iter().copied().map(Byte).collect());
        }
        // Larger alignments are flags for further operands.
        [access @ FIRST_LOAD..=LAST_STORE, alignment @ 0..=3, ..] => {
            return Some(vec![Byte(access), Byte(alignment), Number(MemoryOffsets)]);
        }
        [BR | BR_IF, ..] => Labels,
        [LOCAL_GET..=LOCAL_TEE, ..] => Locals,
        [CALL, ..] => Functions,
        [I32_CONST, _] => ShortConstants,
        [I32_CONST, _, _] => MediumConstants,
        [I32_CONST, ..] => LongConstants,
        [I64_CONST, ..] => Constants64,
        _ => return None,
    };
    Some(vec![Byte(instruction[0]), Number(column)])
}

/// Returns the length of the LEB128 number at the start of `bytes`.
fn number_len(bytes: &[u8]) -> usize {
    bytes.iter().take_while(|byte| *byte & 0x80 != 0).count() + 1
}

/// Returns the size and the function count of a code section whose bodies have padded sizes.
fn code_section_header(bodies: &[FunctionBody]) -> Vec<u8> {
    let mut count = Vec::new();
    bodies.len().encode(&mut count);
    let size = count.len() + bodies.iter().map(|body| BODY_SIZE_BYTES + body.as_bytes().len()).sum::<usize>();
    let digit = |index: usize| (size >> (7 * index)) as u8 & 0x7f | u8::from(index + 1 < SECTION_SIZE_BYTES) << 7;
    (0..SECTION_SIZE_BYTES).map(digit).chain(count).collect()
}

/// The columns of one module.
#[derive(Default)]
struct Columns {
    bytes: [Vec<u8>; COLUMN_COUNT],
    unpacked_size: usize,
}

impl Columns {
    fn push_token(&mut self, token: u8, unpacked_size: usize) {
        self.bytes[Column::Tokens as usize].push(token);
        self.unpacked_size += unpacked_size;
    }

    fn push_verbatim(&mut self, bytes: &[u8]) {
        for run in bytes.chunks(u8::MAX.into()) {
            self.push_token(VERBATIM, run.len());
            self.bytes[Column::VerbatimLengths as usize].push(run.len() as u8);
            self.bytes[Column::Verbatim as usize].extend(run);
        }
    }

    fn push_code(&mut self, token: u8, template: &[TemplatePart], mut code: &[u8]) {
        self.push_token(token, code.len());
        for step in template {
            let len = if let TemplatePart::Number(column) = *step {
                let len = number_len(code);
                self.bytes[column as usize].extend(&code[..len]);
                len
            } else {
                1
            };
            code = &code[len..];
        }
    }

    fn into_file(self) -> Result<Vec<u8>> {
        let mut file = u32::try_from(self.unpacked_size)?.to_le_bytes().to_vec();
        let mut offset = size_of::<u32>() * (1 + COLUMN_COUNT);
        for column in &self.bytes {
            file.extend(u32::try_from(offset)?.to_le_bytes());
            offset += column.len();
        }
        file.extend(self.bytes.concat());
        Ok(file)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chunks;
    use wasm_encoder::{CodeSection, ConstExpr, DataSection, Function, FunctionSection, MemArg, Module, ValType};
    use xtask::{files, files::TempDir, shell};

    /// Returns a module with every kind of template, rare instructions, and more templates than there are tokens.
    fn module() -> Vec<u8> {
        let (mut functions, mut code, mut data) = (FunctionSection::new(), CodeSection::new(), DataSection::new());
        for index in 0..130 {
            let mut function = Function::new([(200, ValType::I32)]);
            let mut body = function.instructions();
            for constant in [0, 1, -1, 63, 64, 8_192, i32::MAX, i32::MIN] {
                body.i32_const(constant).i32_const(constant).i32_add().i32_const(constant).call_indirect(0, index);
            }
            body.i32_const(5).call_indirect(128, 0).i64_const(0).i64_const(i64::MIN).f64_const((-0.1).into());
            body.local_get(index).local_tee(1).global_get(index).global_set(index).call(index).br_if(0);
            body.br_table([0; 300], 0).memory_copy(0, 0);
            for memory_index in [0, 1] {
                body.i64_load(MemArg { offset: u64::from(index) * 1_000, align: index % 4, memory_index });
            }
            body.end();
            functions.function(0);
            code.function(&function);
        }
        data.active(0, &ConstExpr::i32_const(8), (0..=255).cycle().take(1_000).collect::<Vec<u8>>());
        let mut module = Module::new();
        module.section(&functions).section(&code).section(&data);
        module.finish()
    }

    /// Returns the function bodies and the other sections.
    fn contents(module: &[u8]) -> Vec<&[u8]> {
        let ranges = Parser::new(0).parse_all(module).filter_map(|payload| match payload.unwrap() {
            Payload::CodeSectionStart { .. } => None,
            Payload::CodeSectionEntry(body) => Some(body.range()),
            other => other.as_section().map(|(_, range)| range),
        });
        ranges.map(|range| &module[range.start as usize..range.end as usize]).collect()
    }

    #[test]
    fn the_javascript_decoder_restores_every_function_and_section() {
        const MAIN: &str = "import fs from 'node:fs';
            fs.writeFileSync('unpacked', await unpack(new Response(fs.readFileSync('packed'))));";
        for module in [module(), Module::new().finish()] {
            let mut packer = Packer::default();
            let packed = packer.pack(&module).unwrap();
            let script = chunks::decoder_script(&packer).unwrap() + MAIN;
            let dir = TempDir::new(&[("packed", packed), ("main.mjs", script.into_bytes())]);
            assert!(shell::command("node").arg("main.mjs").current_dir(&dir.0).status().unwrap().success());
            assert_eq!(contents(&files::read(&dir.0.join("unpacked")).unwrap()), contents(&module));
        }
    }

    #[test]
    fn a_truncated_module_is_an_error() {
        assert!(Packer::default().pack(&module()[..1_000]).is_err());
    }
}
