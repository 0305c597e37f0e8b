//! The tree-walking interpreter. It runs one handler call, which ends with a list of effects or an error.
//!
//! A script can access only its server's disk and memory. All its work is metered, because a URL can carry an untrusted
//! script: an infinite loop, an ever-growing string and a message storm are all errors.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::ast::{Called, Expression, Field, Kind, Method, Operator, Place, Program, Root, Statement, Verb, Word};
use crate::error::{Fault, Sound, fault};
use crate::value::{Refusal, SIZE_MAX, TEXT_MAX, Then, Value, Whole};

/// The maximum number of steps in one handler call.
const STEPS_MAX: u32 = 20_000;
/// The maximum nesting depth of calls and expressions at run time.
const DEPTH_MAX: u16 = 150;
/// The maximum number of messages, timers and replies from one handler call.
pub const EFFECTS_MAX: usize = 100;

/// A side effect that a script requests.
pub enum Effect {
    /// A reply with its source line, for the error if a client cannot accept the value.
    Reply(Value, u16),
    Send(Vec<u8>, Value),
    Ask {
        whom: Vec<u8>,
        what: Value,
        n_needed: usize,
        then: Rc<Whole<Then>>,
    },
    /// A timer, with its delay in milliseconds.
    After(u64, Rc<Whole<Then>>),
    Lead(u16),
    Follow,
    Say(String),
}

/// The values of the built-in variables during a call.
#[derive(Clone, Debug, Default)]
pub struct Scene {
    pub me: u8,
    pub n_servers: u8,
    /// The server's clock, in milliseconds.
    pub now: i64,
    /// The id of the client request being handled.
    pub request: Value,
}

/// The interpreter's state during one handler call.
pub struct Turn<'a> {
    pub program: &'a Program,
    pub scene: &'a Scene,
    pub disk: Value,
    pub memory: Value,
    pub effects: Vec<Effect>,
    pub n_steps: u32,
    pub depth: u16,
}

/// The control flow after a statement.
enum Flow {
    Next,
    Break,
    Continue,
    Return(Value),
}

type Variables<'a> = &'a mut [Value];

impl Refusal {
    fn text(self) -> String {
        match self {
            Refusal::TooLarge => {
                format!("This list or record has grown to more than {SIZE_MAX} things. What can be forgotten?")
            }
            Refusal::TooDeep => {
                "Lists and records lie too deep in each other here. Does one of them contain itself?".into()
            }
            Refusal::Function => "A function cannot be kept or sent. Keep what it needs, and call it here.".into(),
            Refusal::Place => "The list has no such place. To put something at its end, write list.push(value).".into(),
            Refusal::NoParts => "This is a number or a text, and nothing can be put into it.".into(),
            Refusal::Shared => {
                "This also stands elsewhere, and would not change there. Change it there: disk[key].value = 1.".into()
            }
        }
    }
}

/// Attaches a line number to a value error.
fn at<T>(line: u16, made: Result<T, Refusal>) -> Sound<T> {
    made.map_err(|refusal| Box::new(Fault::new(line, refusal.text())))
}

/// Returns a server's name: A, B, C and so on, as in the visualisation.
pub fn letter(server: u8) -> Value {
    Value::text(char::from(b'A' + server).to_string())
}

impl Turn<'_> {
    /// Calls a function. Extra arguments are dropped, and missing ones are `nothing`.
    pub fn call(&mut self, function: u16, given: Vec<Value>, remembers: &[Value]) -> Sound<Value> {
        let program = self.program;
        let Some(function) = program.functions.get(usize::from(function)) else { return Ok(Value::Nothing) };
        let mut variables = given;
        variables.resize(usize::from(function.n_params), Value::Nothing);
        variables.resize(usize::from(function.n_places), Value::Nothing);
        for ((_, own), value) in function.remembers.iter().zip(remembers) {
            variables[usize::from(*own)] = value.clone();
        }
        self.deeper(function.line)?;
        let flow = self.run(&function.body, &mut variables)?;
        self.depth -= 1;
        Ok(if let Flow::Return(value) = flow { value } else { Value::Nothing })
    }

    fn call_value(&mut self, function: &Value, given: Vec<Value>, line: u16) -> Sound<Value> {
        match function {
            Value::Function(then) => self.call(then.parts.function, given, &then.parts.remembers),
            other => fault(line, format!("This is {}, and not a function.", other.kind())),
        }
    }

    fn deeper(&mut self, line: u16) -> Sound<()> {
        self.depth += 1;
        match self.depth > DEPTH_MAX {
            true => fault(line, "This function calls itself without an end."),
            false => Ok(()),
        }
    }

    /// Charges steps against the call's budget. Operations on large values cost more.
    fn spend(&mut self, n_steps: u32, line: u16) -> Sound<()> {
        self.n_steps += n_steps;
        match self.n_steps > STEPS_MAX {
            true => fault(line, "This goes on for too long. Does the loop ever end?"),
            false => Ok(()),
        }
    }

    // --- Statements

    fn run(&mut self, statements: &[Statement], variables: Variables) -> Sound<Flow> {
        for statement in statements {
            match self.step(statement, variables)? {
                Flow::Next => {}
                other => return Ok(other),
            }
        }
        Ok(Flow::Next)
    }

    fn step(&mut self, statement: &Statement, variables: Variables) -> Sound<Flow> {
        match statement {
            Statement::Let(place, value) => {
                variables[usize::from(*place)] = self.value(value, variables)?;
            }
            Statement::Do(expression) => drop(self.value(expression, variables)?),
            Statement::If(test, then, other) => {
                let branch = if self.value(test, variables)?.holds() { then } else { other };
                return self.run(branch, variables);
            }
            Statement::Each(place, among, body) => return self.each(*place, among, body, variables),
            Statement::While(test, body, after) => {
                while self.value(test, variables)?.holds() {
                    match self.run(body, variables)? {
                        Flow::Break => break,
                        Flow::Return(value) => return Ok(Flow::Return(value)),
                        Flow::Next | Flow::Continue => {}
                    }
                    if let Some(after) = after {
                        self.value(after, variables)?;
                    }
                }
            }
            Statement::Return(None) => return Ok(Flow::Return(Value::Nothing)),
            Statement::Return(Some(value)) => return Ok(Flow::Return(self.value(value, variables)?)),
            Statement::Break => return Ok(Flow::Break),
            Statement::Continue => return Ok(Flow::Continue),
        }
        Ok(Flow::Next)
    }

    fn each(&mut self, place: u16, among: &Expression, body: &[Statement], variables: Variables) -> Sound<Flow> {
        let all = match self.value(among, variables)? {
            Value::Nothing => Vec::new(),
            Value::List(list) => list.parts.clone(),
            Value::Record(record) => record.parts.keys().map(|name| Value::text(name.clone())).collect(),
            other => {
                return fault(among.line, format!("A loop takes a list or a record, and this is {}.", other.kind()));
            }
        };
        self.spend(all.len() as u32 / 4, among.line)?;
        for one in all {
            variables[usize::from(place)] = one;
            self.spend(1, among.line)?;
            match self.run(body, variables)? {
                Flow::Break => break,
                Flow::Return(value) => return Ok(Flow::Return(value)),
                Flow::Next | Flow::Continue => {}
            }
        }
        Ok(Flow::Next)
    }

    // --- Expressions

    fn value(&mut self, expression: &Expression, variables: Variables) -> Sound<Value> {
        let line = expression.line;
        self.spend(1, line)?;
        match &expression.kind {
            Kind::Nothing => Ok(Value::Nothing),
            Kind::Truth(truth) => Ok(Value::Truth(*truth)),
            Kind::Number(number) => Ok(Value::number(*number)),
            Kind::Text(text) => Ok(Value::Text(text.clone(), None)),
            Kind::Variable(place) => Ok(variables[usize::from(*place)].clone()),
            Kind::Word(word) => self.word(*word, line),
            _ => {
                self.deeper(line)?;
                let value = self.made(expression, variables)?;
                self.depth -= 1;
                Ok(value)
            }
        }
    }

    /// Evaluates an expression that has sub-expressions.
    fn made(&mut self, expression: &Expression, variables: Variables) -> Sound<Value> {
        let line = expression.line;
        match &expression.kind {
            Kind::List(parts) => {
                let parts = self.values(parts, variables)?;
                at(line, Value::list(parts))
            }
            Kind::Record(fields) => self.record(fields, variables, line),
            Kind::Function(function) => {
                let remembers = &self.program.functions[usize::from(*function)].remembers;
                let remembers = remembers.iter().map(|(from, _)| variables[usize::from(*from)].clone()).collect();
                at(line, Value::function(*function, remembers))
            }
            Kind::Part(parts) => {
                let [of, part] = &**parts;
                let part = self.value(part, variables)?;
                self.part(of, &part, variables)
            }
            Kind::Not(of) => Ok(Value::Truth(!self.value(of, variables)?.holds())),
            Kind::Minus(of) => {
                let of = self.value(of, variables)?;
                calculate(Operator::Subtract, &Value::number(0), &of, line)
            }
            Kind::Both(operator, parts) => self.both(*operator, parts, variables, line),
            Kind::Choice(parts) => {
                let [test, then, other] = &**parts;
                let chosen = if self.value(test, variables)?.holds() { then } else { other };
                self.value(chosen, variables)
            }
            Kind::Call(called, given) => self.called(called, given, variables, line),
            Kind::Method(method, of, given) => self.method(*method, of, given, variables, line),
            Kind::Put(place, operator, value) => self.put(place, *operator, value, variables, line),
            _ => Ok(Value::Nothing),
        }
    }

    fn values(&mut self, expressions: &[Expression], variables: Variables) -> Sound<Vec<Value>> {
        expressions.iter().map(|expression| self.value(expression, variables)).collect()
    }

    fn word(&mut self, word: Word, line: u16) -> Sound<Value> {
        let Scene { me, n_servers, now, ref request } = *self.scene;
        let servers = |is_in: &dyn Fn(u8) -> bool| {
            at(line, Value::list((0..n_servers).filter(|server| is_in(*server)).map(letter).collect()))
        };
        Ok(match word {
            Word::Disk => self.disk.clone(),
            Word::Memory => self.memory.clone(),
            Word::Me => letter(me),
            Word::Others => servers(&|server| server != me)?,
            Word::All => servers(&|_| true)?,
            Word::Majority => Value::number((n_servers / 2 + 1).into()),
            Word::Now => Value::number(now),
            Word::Request => request.clone(),
        })
    }

    /// Evaluates an index access without cloning the container.
    fn part(&mut self, of: &Expression, part: &Value, variables: Variables) -> Sound<Value> {
        match &of.kind {
            Kind::Word(Word::Disk) => Ok(self.disk.part(part)),
            Kind::Word(Word::Memory) => Ok(self.memory.part(part)),
            Kind::Variable(place) => Ok(variables[usize::from(*place)].part(part)),
            _ => Ok(self.value(of, variables)?.part(part)),
        }
    }

    fn record(&mut self, fields: &[Field], variables: Variables, line: u16) -> Sound<Value> {
        let mut parts = BTreeMap::new();
        for field in fields {
            match field {
                Field::Named(name, value) => {
                    parts.insert(name.clone(), self.value(value, variables)?);
                }
                Field::AllOf(other) => match self.value(other, variables)? {
                    Value::Record(other) => {
                        self.spend(other.parts.len() as u32, line)?;
                        parts.extend(other.parts.iter().map(|(name, value)| (name.clone(), value.clone())));
                    }
                    Value::Nothing => {}
                    other => return fault(line, format!("After ... stands a record, and this is {}.", other.kind())),
                },
            }
        }
        parts.retain(|_, value| !value.is_nothing());
        at(line, Value::record(parts))
    }

    fn both(&mut self, operator: Operator, parts: &[Expression; 2], variables: Variables, line: u16) -> Sound<Value> {
        let [left, right] = parts;
        let left = self.value(left, variables)?;
        let is_enough = match operator {
            Operator::And => !left.holds(),
            Operator::Or => left.holds(),
            Operator::Else => !left.is_nothing(),
            _ => false,
        };
        if is_enough {
            return Ok(left);
        }
        let right = self.value(right, variables)?;
        match operator {
            Operator::And | Operator::Or | Operator::Else => Ok(right),
            Operator::Equal | Operator::Unequal => {
                self.spend(left.size().min(right.size()) / 4, line)?;
                Ok(Value::Truth((left == right) == (operator == Operator::Equal)))
            }
            _ => {
                if let Value::Text(text, _) = &left {
                    self.spend(text.len() as u32 / 16, line)?;
                }
                calculate(operator, &left, &right, line)
            }
        }
    }

    fn put(
        &mut self,
        place: &Place,
        operator: Option<Operator>,
        value: &Expression,
        variables: Variables,
        line: u16,
    ) -> Sound<Value> {
        let path = self.values(&place.path, variables)?;
        let mut value = self.value(value, variables)?;
        if let Some(operator) = operator {
            let whole = self.root(place.root, variables).clone();
            let old = path.iter().fold(whole, |whole, part| whole.part(part));
            value = calculate(operator, &old, &value, line)?;
        }
        self.change(place.root, &path, value.clone(), variables, line)?;
        Ok(value)
    }

    fn root<'a>(&'a mut self, root: Root, variables: &'a mut [Value]) -> &'a mut Value {
        match root {
            Root::Disk => &mut self.disk,
            Root::Memory => &mut self.memory,
            Root::Variable(place) => &mut variables[usize::from(place)],
        }
    }

    fn change(&mut self, root: Root, path: &[Value], value: Value, variables: Variables, line: u16) -> Sound<()> {
        let whole = self.root(root, variables);
        let size = if path.is_empty() { 0 } else { whole.size() };
        at(line, whole.put(path, value, matches!(root, Root::Variable(_))))?;
        // Copy-on-write: a value that was just sent is cloned first, so charge for its size.
        self.spend(size / 8, line)
    }

    // --- Calls

    fn called(&mut self, called: &Called, given: &[Expression], variables: Variables, line: u16) -> Sound<Value> {
        let given = self.values(given, variables)?;
        match called {
            Called::Known(function) => self.call(*function, given, &[]),
            Called::Value(function) => {
                let function = self.value(function, variables)?;
                self.call_value(&function, given, line)
            }
            Called::Verb(verb) => self.act(*verb, given, line),
        }
    }

    /// Calls a built-in function.
    fn act(&mut self, verb: Verb, given: Vec<Value>, line: u16) -> Sound<Value> {
        let mut given = given.into_iter();
        let mut next = || given.next().unwrap_or_default();
        let effect = match verb {
            Verb::Reply => Effect::Reply(sendable(next(), line)?, line),
            Verb::Send => Effect::Send(self.servers(&next(), line)?, sendable(next(), line)?),
            Verb::Ask => {
                let (whom, payload) = (self.servers(&next(), line)?, sendable(next(), line)?);
                let n_needed = number(&next(), "how many replies you wait for", line)?;
                let n_needed = usize::try_from(n_needed).unwrap_or(0);
                if n_needed == 0 || n_needed > whom.len() {
                    let text = format!("You ask {} servers, so wait for 1 to {} replies.", whom.len(), whom.len());
                    return fault(line, text);
                }
                Effect::Ask { whom, what: payload, n_needed, then: function(next(), line)? }
            }
            Verb::After => {
                let pause = number(&next(), "how many milliseconds", line)?;
                Effect::After(pause.clamp(1, 60_000) as u64, function(next(), line)?)
            }
            Verb::Lead => Effect::Lead(number(&next(), "the number of the election", line)?.clamp(0, 60_000) as u16),
            Verb::Follow => Effect::Follow,
            Verb::Say => Effect::Say(next().to_string().chars().take(80).collect()),
            Verb::Max | Verb::Min => {
                let (one, two) = (next(), next());
                let is_one = one.order(&two).is_none_or(|order| order.is_ge()) == (verb == Verb::Max);
                return Ok(if is_one { one } else { two });
            }
            Verb::Keys => {
                let Value::Record(record) = next() else { return at(line, Value::list(Vec::new())) };
                self.spend(record.parts.len() as u32, line)?;
                return at(line, Value::list(record.parts.keys().map(|name| Value::text(name.clone())).collect()));
            }
        };
        if self.effects.len() >= EFFECTS_MAX {
            return fault(line, format!("One call may do {EFFECTS_MAX} such things. Does a loop send too much?"));
        }
        self.effects.push(effect);
        Ok(Value::Nothing)
    }

    /// Resolves a server name, or a list of names, to server ids.
    fn servers(&self, whom: &Value, line: u16) -> Sound<Vec<u8>> {
        let n = self.scene.n_servers;
        let find = |whom: &Value| match (0..n).find(|server| letter(*server) == *whom) {
            Some(server) => Ok(server),
            None => fault(line, format!("There is no server {whom}. The servers are A to {}.", letter(n.max(1) - 1))),
        };
        match whom {
            Value::List(list) => list.parts.iter().map(find).collect(),
            one => Ok(vec![find(one)?]),
        }
    }

    fn method(
        &mut self,
        method: Method,
        of: &Expression,
        given: &[Expression],
        variables: Variables,
        line: u16,
    ) -> Sound<Value> {
        let given = self.values(given, variables)?;
        let Some(first) = given.into_iter().next() else {
            return fault(line, "Between these brackets something is missing.");
        };
        if method == Method::Push {
            return self.push(of, first, variables, line);
        }
        let whole = self.value(of, variables)?;
        let list = match &whole {
            Value::List(list) => list.parts.as_slice(),
            Value::Nothing => &[],
            other => return fault(line, format!("This works with a list, and here stands {}.", other.kind())),
        };
        let mut found = Vec::new();
        match method {
            Method::Push => {}
            Method::Includes => {
                self.spend(whole.size() / 4, line)?;
                return Ok(Value::Truth(list.contains(&first)));
            }
            Method::Map => {
                for one in list {
                    found.push(self.call_value(&first, vec![one.clone()], line)?);
                }
            }
            Method::Filter | Method::Find | Method::Some | Method::Every => {
                for one in list {
                    let is_so = self.call_value(&first, vec![one.clone()], line)?.holds();
                    match method {
                        Method::Find if is_so => return Ok(one.clone()),
                        Method::Some if is_so => return Ok(Value::Truth(true)),
                        Method::Every if !is_so => return Ok(Value::Truth(false)),
                        Method::Filter if is_so => found.push(one.clone()),
                        _ => {}
                    }
                }
            }
        }
        match method {
            Method::Some => Ok(Value::Truth(false)),
            Method::Every => Ok(Value::Truth(true)),
            Method::Find => Ok(Value::Nothing),
            _ => at(line, Value::list(found)),
        }
    }

    /// Appends to a list in a variable, on disk or in memory. The list is created if it does not exist.
    fn push(&mut self, of: &Expression, value: Value, variables: Variables, line: u16) -> Sound<Value> {
        let length = match self.value(of, variables)? {
            Value::Nothing => None,
            Value::List(list) => Some(list.parts.len() as i64),
            other => return fault(line, format!("push works with a list, and here stands {}.", other.kind())),
        };
        let (mut path, mut whole) = (Vec::new(), of);
        let root = loop {
            match &whole.kind {
                Kind::Part(parts) => {
                    path.push(self.value(&parts[1], variables)?);
                    whole = &parts[0];
                }
                Kind::Variable(place) => break Root::Variable(*place),
                Kind::Word(Word::Disk) => break Root::Disk,
                Kind::Word(Word::Memory) => break Root::Memory,
                _ => return fault(line, "Put the list into a variable first. Otherwise nobody sees what is added."),
            }
        };
        path.reverse();
        if length.is_none() {
            self.change(root, &path, at(line, Value::list(Vec::new()))?, variables, line)?;
        }
        let length = length.unwrap_or(0);
        path.push(Value::number(length));
        self.change(root, &path, value, variables, line)?;
        Ok(Value::number(length + 1))
    }
}

fn sendable(value: Value, line: u16) -> Sound<Value> {
    match value {
        Value::Function(_) => fault(line, Refusal::Function.text()),
        value => Ok(value),
    }
}

fn function(value: Value, line: u16) -> Sound<Rc<Whole<Then>>> {
    match value {
        Value::Function(then) => Ok(then),
        _ => fault(line, "Last comes what to do then, as a function: () => reply(\"saved\")."),
    }
}

fn number(value: &Value, purpose: &str, line: u16) -> Sound<i64> {
    match value {
        Value::Number(number, _) => Ok(*number),
        Value::Nothing => Ok(0),
        other => fault(line, format!("Here belongs a number, {purpose}, and not {}.", other.kind())),
    }
}

/// Applies an arithmetic or comparison operator. Overflow saturates.
fn calculate(operator: Operator, left: &Value, right: &Value, line: u16) -> Sound<Value> {
    let compared = |is_so: fn(std::cmp::Ordering) -> bool| match left.order(right) {
        Some(order) => Ok(Value::Truth(is_so(order))),
        None => fault(line, format!("Nobody knows whether {} is more than {}.", left.kind(), right.kind())),
    };
    match operator {
        Operator::Less => return compared(|order| order.is_lt()),
        Operator::AtMost => return compared(|order| order.is_le()),
        Operator::More => return compared(|order| order.is_gt()),
        Operator::AtLeast => return compared(|order| order.is_ge()),
        _ => {}
    }
    // `nothing` counts as 0.
    let (one, two) = match (left, right) {
        (Value::Text(..), _) | (_, Value::Text(..)) if operator == Operator::Add => return joined(left, right, line),
        (Value::Number(one, _), Value::Number(two, _)) => (*one, *two),
        (Value::Number(one, _), Value::Nothing) => (*one, 0),
        (Value::Nothing, Value::Number(two, _)) => (0, *two),
        (Value::Nothing, Value::Nothing) => (0, 0),
        _ => return fault(line, format!("Nobody can calculate with {} and {}.", left.kind(), right.kind())),
    };
    Ok(Value::number(match operator {
        Operator::Add => one.saturating_add(two),
        Operator::Subtract => one.saturating_sub(two),
        Operator::Multiply => one.saturating_mul(two),
        _ if two == 0 => return fault(line, "Nothing can be divided by 0."),
        Operator::Divide => one.saturating_div(two),
        _ => one.wrapping_rem(two),
    }))
}

fn joined(left: &Value, right: &Value, line: u16) -> Sound<Value> {
    if let (Value::List(_) | Value::Record(_) | Value::Function(_), _)
    | (_, Value::List(_) | Value::Record(_) | Value::Function(_)) = (left, right)
    {
        return fault(line, format!("{} and {} cannot be joined.", capital(left.kind()), right.kind()));
    }
    let text = format!("{left}{right}");
    match text.len() > TEXT_MAX {
        true => fault(line, format!("This text has grown to more than {TEXT_MAX} letters. What makes it grow?")),
        false => Ok(Value::text(text)),
    }
}

fn capital(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map(|first| first.to_uppercase().chain(letters).collect()).unwrap_or_default()
}
