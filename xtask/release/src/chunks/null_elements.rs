//! Removes the element segments that fill a table with nulls.
//!
//! The main module has a table slot for every function of every chunk, and thousands of segments that set those slots to
//! null. A table starts out as nulls, so they do nothing.

use std::ops::Range;

use anyhow::Result;
use wasm_encoder::{ElementSection, Module, RawSection};
use wasmparser::{ConstExpr, Element, ElementItems, ElementKind, Operator, Parser, Payload};

/// Returns the module without those segments. Its segments must not overlap, and its code must not refer to any.
pub fn remove(wasm: &[u8]) -> Result<Vec<u8>> {
    let mut module = Module::new();

    for payload in Parser::new(0).parse_all(wasm) {
        let payload = payload?;
        if let Payload::ElementSection(elements) = payload {
            let mut kept = ElementSection::new();
            for element in elements {
                let element = element?;
                if !writes_only_nulls(&element) {
                    kept.raw(bytes_in(wasm, element.range));
                }
            }
            module.section(&kept);
        } else if let Some((id, range)) = payload.as_section() {
            module.section(&RawSection { id, data: bytes_in(wasm, range) });
        }
    }

    Ok(module.finish())
}

fn bytes_in(wasm: &[u8], range: Range<u64>) -> &[u8] {
    &wasm[range.start as usize..range.end as usize]
}

fn writes_only_nulls(element: &Element) -> bool {
    let ElementKind::Active { .. } = element.kind else { return false };

    match &element.items {
        ElementItems::Functions(functions) => functions.count() == 0,
        ElementItems::Expressions(_, items) => items.clone().into_iter().all(|item| item.is_ok_and(is_null)),
    }
}

fn is_null(item: ConstExpr) -> bool {
    matches!(item.get_operators_reader().read(), Ok(Operator::RefNull { .. }))
}

#[cfg(test)]
mod tests {
    use wasm_encoder::{ConstExpr, Elements, HeapType, RefType};

    use super::*;

    /// Returns a module with an active segment for each list. `None` is a null, and a number a function.
    fn module_with(segments: &[&[Option<u32>]]) -> Vec<u8> {
        let mut section = ElementSection::new();
        for items in segments {
            let item = |item: &Option<u32>| item.map_or(ConstExpr::ref_null(HeapType::FUNC), ConstExpr::ref_func);
            let items = items.iter().map(item).collect();
            section.active(None, &ConstExpr::i32_const(1), Elements::Expressions(RefType::FUNCREF, items));
        }

        let mut module = Module::new();
        module.section(&section);
        module.section(&RawSection { id: 0, data: b"\x04name" });
        module.finish()
    }

    #[test]
    fn only_segments_without_a_function_go() {
        let before = module_with(&[&[Some(3)], &[None, None], &[], &[None, Some(4)]]);
        assert_eq!(remove(&before).unwrap(), module_with(&[&[Some(3)], &[None, Some(4)]]));
    }
}
