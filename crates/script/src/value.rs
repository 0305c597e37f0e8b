//! The script language's values: numbers, strings, lists, records and closures.
//!
//! Lists and records have value semantics and are copy-on-write, so sending or storing one is free. Each tracks its
//! total size and depth, so nothing grows without bound, and nothing can contain itself.
//!
//! Numbers and strings are tagged with the request that wrote them, so that the checks can tell whose write a read
//! returned.

use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::fmt::{self, Write};
use std::rc::Rc;

use faultline_model::ids::OpId;

/// The maximum number of values in a list or record, including nested ones.
pub const SIZE_MAX: u32 = 500;
/// The maximum nesting depth of lists and records.
const DEPTH_MAX: u8 = 8;
/// The maximum length of a string, in bytes.
pub const TEXT_MAX: usize = 1_000;

/// A script value.
#[derive(Clone, Default)]
pub enum Value {
    #[default]
    Nothing,
    Truth(bool),
    Number(i64, Option<OpId>),
    Text(Rc<str>, Option<OpId>),
    List(Rc<Whole<Vec<Value>>>),
    Record(Rc<Whole<BTreeMap<Rc<str>, Value>>>),
    /// A closure.
    Function(Rc<Whole<Then>>),
}

/// A compound value with its cached size and depth.
#[derive(Clone, Debug, Default)]
pub struct Whole<T> {
    pub parts: T,
    size: u32,
    depth: u8,
}

/// A function with its captured values.
#[derive(Clone, Debug, Default)]
pub struct Then {
    pub function: u16,
    pub remembers: Vec<Value>,
}

/// The reason that a value cannot be created or modified.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    TooLarge,
    TooDeep,
    /// Functions cannot be stored or sent.
    Function,
    /// The list index is invalid.
    Place,
    /// The value is not a list or record.
    NoParts,
    /// The value is aliased, and the change would not be visible through the other reference.
    Shared,
}

/// Computes the size and depth of a compound value from its children.
fn measure<'a>(parts: impl Iterator<Item = &'a Value>) -> (u32, u8) {
    parts.fold((1, 1), |(size, depth), part| (size + part.size(), depth.max(part.depth() + 1)))
}

impl<T> Whole<T> {
    fn new(parts: T, (size, depth): (u32, u8)) -> Result<Rc<Whole<T>>, Refusal> {
        let whole = Whole { parts, size, depth };
        whole.check()?;
        Ok(Rc::new(whole))
    }

    fn check(&self) -> Result<(), Refusal> {
        match self {
            Whole { size, .. } if *size > SIZE_MAX => Err(Refusal::TooLarge),
            Whole { depth, .. } if *depth > DEPTH_MAX => Err(Refusal::TooDeep),
            _ => Ok(()),
        }
    }

    /// Updates the size and depth after a child has changed.
    fn regrow(&mut self, before: u32, part: (u32, u8)) -> Result<(), Refusal> {
        self.size = self.size + part.0 - before;
        self.depth = self.depth.max(part.1 + 1);
        self.check()
    }
}

impl Value {
    pub fn number(number: i64) -> Value {
        Value::Number(number, None)
    }

    pub fn text(text: impl Into<Rc<str>>) -> Value {
        Value::Text(text.into(), None)
    }

    pub fn list(parts: Vec<Value>) -> Result<Value, Refusal> {
        let size = measure(parts.iter());
        refuse_functions(parts.iter())?;
        Ok(Value::List(Whole::new(parts, size)?))
    }

    pub fn record(parts: BTreeMap<Rc<str>, Value>) -> Result<Value, Refusal> {
        let size = measure(parts.values());
        refuse_functions(parts.values())?;
        Ok(Value::Record(Whole::new(parts, size)?))
    }

    pub fn function(function: u16, remembers: Vec<Value>) -> Result<Value, Refusal> {
        let size = measure(remembers.iter());
        Ok(Value::Function(Whole::new(Then { function, remembers }, size)?))
    }

    /// Returns the number of values that this one consists of, including itself.
    pub fn size(&self) -> u32 {
        match self {
            Value::List(list) => list.size,
            Value::Record(record) => record.size,
            Value::Function(then) => then.size,
            _ => 1,
        }
    }

    fn depth(&self) -> u8 {
        match self {
            Value::List(list) => list.depth,
            Value::Record(record) => record.depth,
            Value::Function(then) => then.depth,
            _ => 0,
        }
    }

    pub fn is_nothing(&self) -> bool {
        matches!(self, Value::Nothing)
    }

    /// Returns whether the value is truthy. As in JavaScript, only `nothing`, `false`, 0 and the empty string are not.
    pub fn holds(&self) -> bool {
        match self {
            Value::Nothing => false,
            Value::Truth(truth) => *truth,
            Value::Number(number, _) => *number != 0,
            Value::Text(text, _) => !text.is_empty(),
            Value::List(_) | Value::Record(_) | Value::Function(_) => true,
        }
    }

    /// Returns the request that wrote the value.
    pub fn source(&self) -> Option<OpId> {
        match self {
            Value::Number(_, source) | Value::Text(_, source) => *source,
            _ => None,
        }
    }

    /// Indexes a list or record. A missing element is `nothing`.
    pub fn part(&self, part: &Value) -> Value {
        let found = match (self, part) {
            (Value::Record(record), part) => record.parts.get(&*part.name()).cloned(),
            (Value::List(list), Value::Number(place, _)) => {
                usize::try_from(*place).ok().and_then(|place| list.parts.get(place).cloned())
            }
            (Value::List(list), Value::Text(name, _)) if &**name == "length" => {
                Some(Value::number(list.parts.len() as i64))
            }
            (Value::Text(text, _), Value::Text(name, _)) if &**name == "length" => {
                Some(Value::number(text.chars().count() as i64))
            }
            _ => None,
        };
        found.unwrap_or_default()
    }

    /// Converts the value to a record key.
    fn name(&self) -> Rc<str> {
        if let Value::Text(text, _) = self { text.clone() } else { self.to_string().into() }
    }

    /// Assigns to a nested element. Missing records along the path are created, and assigning `nothing` removes a
    /// field.
    ///
    /// With `reject_shared`, modifying an aliased value is an error, because the other reference would not see the
    /// change.
    pub fn put(&mut self, path: &[Value], value: Value, is_own: bool) -> Result<(), Refusal> {
        let Some((part, rest)) = path.split_first() else {
            *self = value;
            return Ok(());
        };
        if rest.is_empty() && matches!(value, Value::Function(_)) {
            return Err(Refusal::Function);
        }
        if self.is_nothing() {
            *self = Value::record(BTreeMap::new())?;
        }
        let is_shared = match self {
            Value::Record(record) => Rc::strong_count(record) > 1,
            Value::List(list) => Rc::strong_count(list) > 1,
            _ => return Err(Refusal::NoParts),
        };
        if is_own && is_shared {
            return Err(Refusal::Shared);
        }
        match self {
            Value::Record(record) => {
                let (record, name) = (Rc::make_mut(record), part.name());
                // A missing field has size zero.
                let before = record.parts.get(&name).map_or(0, Value::size);
                let inner = record.parts.entry(name.clone()).or_default();
                inner.put(rest, value, is_own)?;
                let after = (inner.size(), inner.depth());
                if inner.is_nothing() {
                    record.parts.remove(&name);
                    return record.regrow(before, (0, 0));
                }
                record.regrow(before, after)
            }
            Value::List(list) => {
                let Value::Number(place, _) = part else { return Err(Refusal::Place) };
                let (list, place) = (Rc::make_mut(list), usize::try_from(*place).unwrap_or(usize::MAX));
                let before = list.parts.get(place).map_or(0, Value::size);
                if place == list.parts.len() {
                    list.parts.push(Value::Nothing);
                }
                let inner = list.parts.get_mut(place).ok_or(Refusal::Place)?;
                inner.put(rest, value, is_own)?;
                let after = (inner.size(), inner.depth());
                list.regrow(before, after)
            }
            _ => Err(Refusal::NoParts),
        }
    }

    /// Returns an unshared shallow copy, so that the receiver of a message can modify it.
    pub fn fresh(self) -> Value {
        match self {
            Value::Record(record) => Value::Record(Rc::new((*record).clone())),
            Value::List(list) => Value::List(Rc::new((*list).clone())),
            other => other,
        }
    }

    /// Compares two values. `nothing` is less than everything else, so a missing version is older than any version.
    pub fn order(&self, other: &Value) -> Option<Ordering> {
        match (self, other) {
            (Value::Nothing, Value::Nothing) => Some(Ordering::Equal),
            (Value::Nothing, _) => Some(Ordering::Less),
            (_, Value::Nothing) => Some(Ordering::Greater),
            (Value::Number(one, _), Value::Number(two, _)) => Some(one.cmp(two)),
            (Value::Text(one, _), Value::Text(two, _)) => Some(one.cmp(two)),
            _ => None,
        }
    }

    /// Returns the type's name for error messages.
    pub fn kind(&self) -> &'static str {
        match self {
            Value::Nothing => "nothing",
            Value::Truth(_) => "true or false",
            Value::Number(..) => "a number",
            Value::Text(..) => "a text",
            Value::List(_) => "a list",
            Value::Record(_) => "a record",
            Value::Function(_) => "a function",
        }
    }
}

fn refuse_functions<'a>(mut parts: impl Iterator<Item = &'a Value>) -> Result<(), Refusal> {
    if parts.any(|part| matches!(part, Value::Function(_))) { Err(Refusal::Function) } else { Ok(()) }
}

/// Structural equality, ignoring which request wrote the values.
impl PartialEq for Value {
    fn eq(&self, other: &Value) -> bool {
        match (self, other) {
            (Value::Nothing, Value::Nothing) => true,
            (Value::Truth(one), Value::Truth(two)) => one == two,
            (Value::Number(one, _), Value::Number(two, _)) => one == two,
            (Value::Text(one, _), Value::Text(two, _)) => one == two,
            (Value::List(one), Value::List(two)) => Rc::ptr_eq(one, two) || one.parts == two.parts,
            (Value::Record(one), Value::Record(two)) => Rc::ptr_eq(one, two) || one.parts == two.parts,
            _ => false,
        }
    }
}

/// Formats the value as script source, without quotes: `{key: x, value: 1}`.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Nothing => f.write_str("nothing"),
            Value::Truth(truth) => write!(f, "{truth}"),
            Value::Number(number, _) => write!(f, "{number}"),
            Value::Text(text, _) => f.write_str(text),
            Value::List(list) => {
                for (at, part) in list.parts.iter().enumerate() {
                    write!(f, "{}{part}", if at == 0 { "[" } else { ", " })?;
                }
                f.write_str(if list.parts.is_empty() { "[]" } else { "]" })
            }
            Value::Record(record) => {
                for (at, (name, part)) in record.parts.iter().enumerate() {
                    write!(f, "{}{name}: {part}", if at == 0 { "{" } else { ", " })?;
                }
                f.write_str(if record.parts.is_empty() { "{}" } else { "}" })
            }
            Value::Function(_) => f.write_str("a function"),
        }
    }
}

/// Also prints the source requests, which distinguish states. The search hashes this output. Strings are written
/// character by character, because the hasher assumes that long fragments are static names from our source.
impl fmt::Debug for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Number(number, source) => write!(f, "{number}{source:?}"),
            Value::Text(text, source) => {
                text.chars().try_for_each(|letter| f.write_char(letter))?;
                write!(f, "{source:?}")
            }
            Value::List(list) => f.debug_list().entries(&list.parts).finish(),
            Value::Record(record) => {
                for (name, part) in &record.parts {
                    name.chars().try_for_each(|letter| f.write_char(letter))?;
                    write!(f, ":{part:?},")?;
                }
                f.write_str("}")
            }
            Value::Function(then) => write!(f, "f{}{:?}", then.parts.function, then.parts.remembers),
            other => write!(f, "{other}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn record(parts: &[(&str, Value)]) -> Value {
        Value::record(parts.iter().map(|(name, value)| ((*name).into(), value.clone())).collect()).expect("it is small")
    }

    #[test]
    fn a_part_is_changed_where_it_is_and_not_in_copies() {
        let mut disk = record(&[("x", record(&[("value", Value::number(1))]))]);
        let sent = disk.clone();
        let path = ["x", "value"].map(Value::text);
        disk.put(&path, Value::number(2), false).expect("it has room");
        assert_eq!((disk.to_string(), sent.to_string()), ("{x: {value: 2}}".into(), "{x: {value: 1}}".into()));
        assert_eq!(disk.clone().put(&path, Value::number(3), true), Err(Refusal::Shared));
        disk.put(&path[..1], Value::Nothing, false).expect("it has room");
        assert_eq!((disk.to_string(), disk.size()), ("{}".into(), 1), "what is nothing goes");
    }

    #[test]
    fn nothing_grows_without_a_limit() {
        let mut list = Value::list(Vec::new()).expect("it is small");
        let n = (0..).find(|place| list.put(&[Value::number(*place)], Value::number(0), true).is_err());
        assert_eq!(n, Some(i64::from(SIZE_MAX) - 1));
        let mut nested = Value::Nothing;
        let refused = (0..).find_map(|_| {
            let inner = nested.clone();
            nested.put(&[Value::text("a")], inner, false).err()
        });
        assert_eq!(refused, Some(Refusal::TooDeep));
    }
}
