//! A recursive-descent parser from source text to `Program`. It also resolves names, and reports every error that needs
//! no run.
//!
//! ```text
//! function read(key) { reply(disk[key]) }
//! ```
//!
//! The language is a small subset of JavaScript. Semicolons are optional, as are the parentheses around a condition.
//! Python's `def`, `None`, `True`, `and`, `or` and `not` are accepted too. Closures capture variables by value and
//! cannot assign to them, because the enclosing call has ended by the time they run.

use std::rc::Rc;

use crate::ast::{
    Called, Expression, Field, Function, Kind, Method, Operator, Place, Program, Root, Statement, Verb, Word,
};
use crate::error::{Sound, fault, nearest};
use crate::lexer::{Found, Token, tokens};

/// The maximum script length in bytes. A URL must carry it, at up to three characters per byte.
pub const LENGTH_MAX: usize = 5_000;
/// The maximum nesting depth.
const DEPTH_MAX: u8 = 24;
/// The maximum length of a chain of operators or member accesses.
const CHAIN_MAX: usize = 60;
const VARIABLES_MAX: u16 = 100;

/// Parses a script.
///
/// # Errors
/// Returns the first error, with its line.
pub fn parse(source: &str) -> Sound<Program> {
    if source.len() > LENGTH_MAX {
        return fault(0, format!("The program is too long. It may have {LENGTH_MAX} letters."));
    }
    let tokens = tokens(source)?;
    let is_head = |pair: &&[Found]| matches!(pair[0].token, Token::Name(word) if is_function(word));
    let heads = tokens.windows(2).filter(is_head).filter_map(|pair| match pair[1].token {
        Token::Name(name) => Some(name),
        _ => None,
    });
    let heads: Vec<&str> = heads.collect();
    let functions = heads.iter().map(|_| Function::default()).collect();
    let mut parser = Parser { tokens, at: 0, heads, n_read: 0, functions, frames: Vec::new(), depth: 0, n_loops: 0 };
    while *parser.next() != Token::End {
        parser.head()?;
    }
    Ok(Program { functions: parser.functions })
}

fn is_function(word: &str) -> bool {
    ["function", "fn", "def", "func"].contains(&word)
}

/// The scope of a function being parsed.
#[derive(Default)]
struct Frame<'a> {
    /// The visible variables, each with its slot.
    names: Vec<(&'a str, u16)>,
    n_places: u16,
    /// The captured variables, as the slot in the enclosing function and the slot in this one.
    remembers: Vec<(u16, u16)>,
}

struct Parser<'a> {
    tokens: Vec<Found<'a>>,
    at: usize,
    /// The names of all top-level functions in order, and the number parsed so far.
    heads: Vec<&'a str>,
    n_read: usize,
    functions: Vec<Function>,
    /// The scopes of the current function and those that enclose it.
    frames: Vec<Frame<'a>>,
    depth: u8,
    n_loops: u8,
}

impl<'a> Parser<'a> {
    fn next(&self) -> &Token<'a> {
        &self.tokens[self.at].token
    }

    fn line(&self) -> u16 {
        self.tokens[self.at].line
    }

    /// Returns whether the next token is on the same line as the previous one.
    fn is_joined(&self) -> bool {
        !self.tokens[self.at].is_first
    }

    fn take(&mut self) -> Token<'a> {
        let token = self.tokens[self.at].token.clone();
        self.at = (self.at + 1).min(self.tokens.len() - 1);
        token
    }

    fn is_sign(&self, sign: &str) -> bool {
        matches!(self.next(), Token::Sign(found) if *found == sign)
    }

    /// Consumes a punctuation token if it is next.
    fn takes(&mut self, sign: &str) -> bool {
        let is_there = self.is_sign(sign);
        if is_there {
            self.take();
        }
        is_there
    }

    fn takes_word(&mut self, words: &[&str]) -> bool {
        let is_there = matches!(self.next(), Token::Name(found) if words.contains(found));
        if is_there {
            self.take();
        }
        is_there
    }

    /// Consumes a required closing bracket. `open_line` is the line of the opening one.
    fn close(&mut self, sign: &str, opened: u16) -> Sound<()> {
        if self.takes(sign) {
            return Ok(());
        }
        let open = match sign {
            "}" => "{",
            "]" => "[",
            _ => "(",
        };
        match self.next() {
            Token::End => fault(opened, format!("This {open} is never closed. Put a {sign} where it ends.")),
            Token::Sign(found @ (")" | "]" | "}")) => fault(
                self.line(),
                format!("A {sign} is missing before this {found}: line {opened} has opened a {open}."),
            ),
            _ if sign == "}" => fault(self.line(), self.surprise()),
            _ => fault(self.line(), format!("A comma or a {sign} is missing before {}.", self.shown())),
        }
    }

    /// Formats the next token for an error message.
    fn shown(&self) -> String {
        match self.next() {
            Token::Name(name) => (*name).into(),
            Token::Number(number) => number.to_string(),
            Token::Text(text) => format!("\"{text}\""),
            Token::Sign(sign) => (*sign).into(),
            Token::End => "the end".into(),
        }
    }

    fn surprise(&self) -> String {
        format!("{} cannot stand here. Is something missing before it?", self.shown())
    }

    fn name(&mut self, owner: &str) -> Sound<&'a str> {
        let Token::Name(name) = *self.next() else {
            return fault(self.line(), format!("Here stands {}, and {owner} needs a name.", self.shown()));
        };
        self.take();
        Ok(name)
    }

    // --- Functions

    fn head(&mut self) -> Sound<()> {
        let line = self.line();
        if !matches!(self.next(), Token::Name(word) if is_function(word)) {
            let text = match self.next() {
                Token::Name("let" | "const" | "var") => {
                    "Only functions stand out here. What a server keeps goes into disk or memory: memory.count = 1."
                }
                Token::Sign("}") => "This } closes nothing. Take it out.",
                _ => "This stands outside of all functions. Put it into one: function read(key) { … }.",
            };
            return fault(line, text);
        }
        self.take();
        let name = self.name("the function")?;
        let number = self.n_read;
        self.n_read += 1;
        if self.heads[..number].contains(&name) {
            return fault(line, format!("There are two functions {name}. Take one out."));
        }
        check_free(name, line)?;
        self.frames.push(Frame::default());
        let opened = self.line();
        if !self.takes("(") {
            return fault(opened, format!("Put what {name} is given into brackets: {name}(key)."));
        }
        self.parameters(opened)?;
        if self.is_sign(":") {
            return fault(self.line(), "Put what the function does between { and }.");
        }
        let body = self.block("the function")?;
        self.functions[number] = self.finished(name.into(), line, body);
        Ok(())
    }

    /// Pops the innermost scope and builds its function.
    fn finished(&mut self, name: Rc<str>, line: u16, body: Vec<Statement>) -> Function {
        let Frame { n_places, remembers, names } = self.frames.pop().unwrap_or_default();
        Function { name, line, n_params: names.len() as u16, n_places, remembers, body }
    }

    /// Parses parameter names up to the closing parenthesis.
    fn parameters(&mut self, opened: u16) -> Sound<()> {
        while !self.is_sign(")") && *self.next() != Token::End {
            let line = self.line();
            let name = self.name("what the function is given")?;
            self.declare(name, line)?;
            if !self.takes(",") {
                break;
            }
        }
        self.close(")", opened)
    }

    /// Parses a closure's body, after its parameters.
    fn inner(&mut self, line: u16) -> Sound<Kind> {
        let n_loops = std::mem::take(&mut self.n_loops);
        let body = if self.is_sign("{") {
            self.block("the function")?
        } else {
            vec![Statement::Return(Some(self.expression()?))]
        };
        self.n_loops = n_loops;
        let function = self.finished("".into(), line, body);
        self.functions.push(function);
        Ok(Kind::Function(self.functions.len() as u16 - 1))
    }

    fn frame(&mut self) -> &mut Frame<'a> {
        if self.frames.is_empty() {
            self.frames.push(Frame::default());
        }
        let last = self.frames.len() - 1;
        &mut self.frames[last]
    }

    /// Declares a variable and returns its slot.
    fn declare(&mut self, name: &'a str, line: u16) -> Sound<u16> {
        check_free(name, line)?;
        let frame = self.frame();
        if frame.n_places >= VARIABLES_MAX {
            return fault(line, "This function has too many variables. Put a part of it into another one.");
        }
        frame.names.push((name, frame.n_places));
        frame.n_places += 1;
        Ok(frame.n_places - 1)
    }

    /// Resolves a variable to its slot in the scope at `depth`, capturing it from enclosing functions if necessary.
    fn variable(&mut self, name: &str, depth: usize) -> Option<u16> {
        let frame = self.frames.get(depth)?;
        if let Some((_, place)) = frame.names.iter().rev().find(|(known, _)| *known == name) {
            return Some(*place);
        }
        let outer = self.variable(name, depth.checked_sub(1)?)?;
        let frame = &mut self.frames[depth];
        if let Some((_, own)) = frame.remembers.iter().find(|(from, _)| *from == outer) {
            return Some(*own);
        }
        let own = frame.n_places;
        frame.n_places += 1;
        frame.remembers.push((outer, own));
        Some(own)
    }

    // --- Statements

    /// Parses a block in braces. `owner` names its construct in error messages.
    fn block(&mut self, owner: &str) -> Sound<Vec<Statement>> {
        let opened = self.line();
        if !self.takes("{") {
            return fault(opened, format!("Put what belongs to {owner} between {{ and }}."));
        }
        self.deeper(opened)?;
        let n_names = self.frame().names.len();
        let mut statements = Vec::new();
        while !self.is_sign("}") && *self.next() != Token::End {
            if !self.takes(";") {
                statements.push(self.statement()?);
                if !self.is_sign("}") && !self.is_sign(";") && self.is_joined() {
                    return fault(self.line(), self.surprise());
                }
            }
        }
        self.close("}", opened)?;
        self.frame().names.truncate(n_names);
        self.depth -= 1;
        Ok(statements)
    }

    fn deeper(&mut self, line: u16) -> Sound<()> {
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return fault(line, "This is nested too deeply. Put a part of it into a function of its own.");
        }
        Ok(())
    }

    /// Parses a block or a single statement.
    fn body(&mut self, owner: &str) -> Sound<Vec<Statement>> {
        if self.is_sign("{") { self.block(owner) } else { Ok(vec![self.statement()?]) }
    }

    fn statement(&mut self) -> Sound<Statement> {
        let line = self.line();
        let Token::Name(word) = *self.next() else {
            if self.is_sign("{") {
                return fault(line, "This { belongs to nothing. It stands after if, for, while or a function.");
            }
            return Ok(Statement::Do(self.expression()?));
        };
        match word {
            "let" | "const" | "var" => {
                self.take();
                let name = self.name("the variable")?;
                let value = match self.takes("=") {
                    true => self.expression()?,
                    false => Expression { line, kind: Kind::Nothing },
                };
                Ok(Statement::Let(self.declare(name, line)?, value))
            }
            "if" => {
                self.take();
                let test = self.condition()?;
                let then = self.body("if")?;
                while self.is_sign(";") && matches!(self.tokens[self.at + 1].token, Token::Name("else")) {
                    self.take();
                }
                let other = if self.takes_word(&["else"]) { self.body("else")? } else { Vec::new() };
                Ok(Statement::If(test, then, other))
            }
            "while" => {
                self.take();
                let test = self.condition()?;
                Ok(Statement::While(test, self.repeated()?, None))
            }
            "for" => self.repetition(),
            "return" => {
                self.take();
                let has_value = self.is_joined() && !self.is_sign(";") && !self.is_sign("}");
                Ok(Statement::Return(if has_value { Some(self.expression()?) } else { None }))
            }
            "break" | "continue" => {
                self.take();
                if self.n_loops == 0 {
                    return fault(line, format!("{word} stands in a loop. Here return ends the function."));
                }
                Ok(if word == "break" { Statement::Break } else { Statement::Continue })
            }
            _ if is_function(word) && !matches!(self.tokens[self.at + 1].token, Token::Sign("(")) => {
                fault(line, "A function stands on its own. Is a } missing before it?")
            }
            _ => Ok(Statement::Do(self.expression()?)),
        }
    }

    fn repeated(&mut self) -> Sound<Vec<Statement>> {
        self.n_loops += 1;
        let body = self.body("the loop");
        self.n_loops -= 1;
        body
    }

    /// Parses `for (const copy of copies)` or a C-style `for` loop.
    fn repetition(&mut self) -> Sound<Statement> {
        let opened = self.line();
        self.take();
        let has_bracket = self.takes("(");
        self.takes_word(&["let", "const", "var"]);
        let n_names = self.frame().names.len();
        let name = self.name("what is taken each time")?;
        let place = self.declare(name, opened)?;
        let statement = if self.takes_word(&["of", "in"]) {
            let among = self.expression()?;
            if has_bracket {
                self.close(")", opened)?;
            }
            Statement::Each(place, among, self.repeated()?)
        } else {
            self.counted(place, opened, has_bracket)?
        };
        self.frame().names.truncate(n_names);
        Ok(statement)
    }

    /// Parses the rest of `for (let i = 0; i < 3; i += 1)`.
    fn counted(&mut self, place: u16, line: u16, has_bracket: bool) -> Sound<Statement> {
        const HOW: &str = "A loop takes each thing in a list: for (const copy of copies) { … }.";
        if !has_bracket || !self.takes("=") {
            return fault(line, HOW);
        }
        let first = self.expression()?;
        let test = if self.takes(";") { self.expression()? } else { return fault(line, HOW) };
        let step = if self.takes(";") { self.expression()? } else { return fault(line, HOW) };
        self.close(")", line)?;
        let loops = Statement::While(test, self.repeated()?, Some(step));
        // Desugar to `if (true) { let …; while … }`, which is a single statement.
        let always = Expression { line, kind: Kind::Truth(true) };
        Ok(Statement::If(always, vec![Statement::Let(place, first), loops], Vec::new()))
    }

    fn condition(&mut self) -> Sound<Expression> {
        let test = self.choice()?;
        if self.is_sign("=") || matches!(test.kind, Kind::Put(_, None, _)) {
            return fault(test.line, "To compare, write ==. A single = puts a value somewhere.");
        }
        Ok(test)
    }

    // --- Expressions

    fn expression(&mut self) -> Sound<Expression> {
        let line = self.line();
        self.deeper(line)?;
        let left = self.choice()?;
        let operator = match self.next() {
            Token::Sign("=") => None,
            Token::Sign("+=") => Some(Operator::Add),
            Token::Sign("-=") => Some(Operator::Subtract),
            Token::Sign("*=") => Some(Operator::Multiply),
            _ => {
                self.depth -= 1;
                return Ok(left);
            }
        };
        self.take();
        let place = self.place(left)?;
        let value = self.expression()?;
        self.depth -= 1;
        Ok(Expression { line, kind: Kind::Put(place.into(), operator, value.into()) })
    }

    /// Converts the left-hand side of an assignment to its target.
    fn place(&mut self, left: Expression) -> Sound<Place> {
        let line = left.line;
        let (mut path, mut at) = (Vec::new(), left);
        let root = loop {
            match at.kind {
                Kind::Part(parts) => {
                    let [of, part] = *parts;
                    path.push(part);
                    at = of;
                }
                Kind::Variable(place) => break Root::Variable(place),
                Kind::Word(Word::Disk) if !path.is_empty() => break Root::Disk,
                Kind::Word(Word::Memory) if !path.is_empty() => break Root::Memory,
                Kind::Word(Word::Disk | Word::Memory) => {
                    return fault(line, "Put something into it instead: disk.count = 1, or memory.count = 1.");
                }
                Kind::Word(_) => return fault(line, "This word belongs to the lab. Choose another name."),
                _ => return fault(line, "Left of = stands a variable, or a part of disk or memory."),
            }
        };
        path.reverse();
        if let Root::Variable(place) = root
            && let Some(frame) = self.frames.last()
            && frame.remembers.iter().any(|(_, own)| *own == place)
        {
            let text = "This function is called later, when the variable is gone. Keep it in memory: memory.votes = 1.";
            return fault(line, text);
        }
        Ok(Place { root, path })
    }

    fn choice(&mut self) -> Sound<Expression> {
        let line = self.line();
        let test = self.operation(1)?;
        if !self.takes("?") {
            return Ok(test);
        }
        let then = self.expression()?;
        if !self.takes(":") {
            return fault(self.line(), "After ? stand two values with a : between them.");
        }
        let other = self.expression()?;
        Ok(Expression { line, kind: Kind::Choice([test, then, other].into()) })
    }

    /// Parses binary operators of at least `min_precedence`, by precedence climbing.
    fn operation(&mut self, least: u8) -> Sound<Expression> {
        let mut left = self.single()?;
        for _ in 0..CHAIN_MAX {
            let Some((operator, strength)) = operator(self.next()).filter(|(_, strength)| *strength >= least) else {
                return Ok(left);
            };
            let line = self.line();
            self.take();
            let right = self.operation(strength + 1)?;
            left = Expression { line, kind: Kind::Both(operator, [left, right].into()) };
        }
        fault(self.line(), "This is too long. Put a part of it into a variable.")
    }

    fn single(&mut self) -> Sound<Expression> {
        let line = self.line();
        if self.takes("!") || self.takes_word(&["not"]) {
            self.deeper(line)?;
            let kind = Kind::Not(self.single()?.into());
            self.depth -= 1;
            return Ok(Expression { line, kind });
        }
        if self.takes("-") {
            self.deeper(line)?;
            let kind = Kind::Minus(self.single()?.into());
            self.depth -= 1;
            return Ok(Expression { line, kind });
        }
        let kind = self.first()?;
        self.parts(Expression { line, kind })
    }

    /// Parses postfix operations: member accesses, indexing, calls, `++` and `--`.
    fn parts(&mut self, mut of: Expression) -> Sound<Expression> {
        for _ in 0..CHAIN_MAX {
            let line = self.line();
            let kind = if self.takes(".") || self.takes("?.") {
                let name = self.name("the part")?;
                match Method::ALL.iter().find(|(method, _)| *method == name) {
                    Some((_, method)) if self.is_sign("(") => Kind::Method(*method, of.into(), self.arguments()?),
                    _ if self.is_sign("(") => {
                        let known = nearest(name, Method::ALL.iter().map(|(method, _)| *method));
                        let hint = known.map_or_else(String::new, |method| format!(" Do you mean {method}?"));
                        return fault(line, format!("There is no {name} here.{hint}"));
                    }
                    _ => Kind::Part([of, Expression { line, kind: Kind::Text(name.into()) }].into()),
                }
            } else if self.is_joined() && self.takes("[") {
                let part = self.expression()?;
                self.close("]", line)?;
                Kind::Part([of, part].into())
            } else if self.is_joined() && self.is_sign("(") {
                Kind::Call(Called::Value(of.into()), self.arguments()?)
            } else if self.is_joined() && (self.is_sign("++") || self.is_sign("--")) {
                let operator = if self.take() == Token::Sign("++") { Operator::Add } else { Operator::Subtract };
                let one = Expression { line, kind: Kind::Number(1) };
                Kind::Put(self.place(of)?.into(), Some(operator), one.into())
            } else {
                return Ok(of);
            };
            of = Expression { line, kind };
        }
        fault(self.line(), "This is too long. Put a part of it into a variable.")
    }

    fn arguments(&mut self) -> Sound<Vec<Expression>> {
        let opened = self.line();
        self.take();
        self.list(")", opened)
    }

    /// Parses comma-separated expressions up to the closing bracket.
    fn list(&mut self, end: &str, opened: u16) -> Sound<Vec<Expression>> {
        let mut values = Vec::new();
        while !self.is_sign(end) {
            values.push(self.expression()?);
            if !self.takes(",") {
                break;
            }
        }
        self.close(end, opened)?;
        Ok(values)
    }

    fn first(&mut self) -> Sound<Kind> {
        let line = self.line();
        if self.begins_function() {
            return self.arrow(line);
        }
        match self.take() {
            Token::Number(number) => Ok(Kind::Number(number)),
            Token::Text(text) => Ok(Kind::Text(text.into())),
            Token::Name(name) => self.named(name, line),
            Token::Sign("(") => {
                let inside = self.expression()?;
                self.close(")", line)?;
                Ok(inside.kind)
            }
            Token::Sign("[") => Ok(Kind::List(self.list("]", line)?)),
            Token::Sign("{") => self.record(line),
            Token::End => fault(line, "The program ends in the middle of something."),
            Token::Sign(_) => {
                self.at -= 1;
                fault(line, self.surprise())
            }
        }
    }

    /// Returns whether an arrow function starts here: `copy => …` or `(a, b) => …`.
    fn begins_function(&self) -> bool {
        let is_arrow = |at: usize| matches!(self.tokens.get(at).map(|it| &it.token), Some(Token::Sign("=>")));
        match self.next() {
            Token::Name(_) => is_arrow(self.at + 1),
            Token::Sign("(") => {
                let is_inside = |it: &&Found| matches!(it.token, Token::Name(_) | Token::Sign(","));
                let n_inside = self.tokens[self.at + 1..].iter().take_while(is_inside).count();
                let end = self.at + 1 + n_inside;
                matches!(self.tokens[end].token, Token::Sign(")")) && is_arrow(end + 1)
            }
            _ => false,
        }
    }

    fn arrow(&mut self, line: u16) -> Sound<Kind> {
        self.frames.push(Frame::default());
        if self.takes("(") {
            self.parameters(line)?;
        } else {
            let name = self.name("what the function is given")?;
            self.declare(name, line)?;
        }
        self.take();
        self.inner(line)
    }

    fn record(&mut self, opened: u16) -> Sound<Kind> {
        let mut fields = Vec::new();
        while !self.is_sign("}") {
            let line = self.line();
            if self.takes("...") {
                fields.push(Field::AllOf(self.expression()?));
            } else {
                let name: Rc<str> = match self.take() {
                    Token::Name(name) => name.into(),
                    Token::Text(name) => name.into(),
                    Token::Number(number) => number.to_string().into(),
                    _ => {
                        self.at -= 1;
                        return fault(line, "A record has names and values: { key: \"x\", value: 1 }.");
                    }
                };
                let value = match self.takes(":") {
                    true => self.expression()?,
                    false => {
                        let kind = self.named_alone(&name, line)?;
                        Expression { line, kind }
                    }
                };
                fields.push(Field::Named(name, value));
            }
            if !self.takes(",") {
                break;
            }
        }
        self.close("}", opened)?;
        Ok(Kind::Record(fields))
    }

    /// Parses the shorthand `{ key }` for `{ key: key }`.
    fn named_alone(&mut self, name: &str, line: u16) -> Sound<Kind> {
        if let Some(place) = self.variable(name, self.frames.len() - 1) {
            return Ok(Kind::Variable(place));
        }
        match Word::ALL.iter().find(|(word, _)| *word == name) {
            Some((_, word)) => Ok(Kind::Word(*word)),
            None => fault(line, format!("{name} has no value here. Write {name}: and its value.")),
        }
    }

    fn named(&mut self, name: &'a str, line: u16) -> Sound<Kind> {
        match name {
            "nothing" | "null" | "undefined" | "None" | "nil" => return Ok(Kind::Nothing),
            "true" | "True" => return Ok(Kind::Truth(true)),
            "false" | "False" => return Ok(Kind::Truth(false)),
            // `Math.max` and `Object.keys` are aliases of `max` and `keys`.
            "Math" | "Object" if self.takes(".") => {
                let name = self.name("the function")?;
                return self.named(name, line);
            }
            _ if is_function(name) && self.is_sign("(") => {
                self.frames.push(Frame::default());
                let opened = self.line();
                self.take();
                self.parameters(opened)?;
                return self.inner(line);
            }
            _ => {}
        }
        if let Some(place) = self.variable(name, self.frames.len() - 1) {
            return Ok(Kind::Variable(place));
        }
        if let Some((_, word)) = Word::ALL.iter().find(|(word, _)| *word == name) {
            return Ok(Kind::Word(*word));
        }
        let is_call = self.is_joined() && self.is_sign("(");
        if let Some(number) = self.heads.iter().position(|head| *head == name) {
            let number = number as u16;
            return Ok(if is_call {
                Kind::Call(Called::Known(number), self.arguments()?)
            } else {
                Kind::Function(number)
            });
        }
        if let Some((_, verb, n_needed, how)) = Verb::ALL.iter().find(|(verb, ..)| *verb == name) {
            if !is_call {
                return fault(line, *how);
            }
            let given = self.arguments()?;
            // `reply()` is short for `reply(nothing)`.
            if given.len() != *n_needed && !(given.is_empty() && *verb == Verb::Reply) {
                return fault(line, *how);
            }
            return Ok(Kind::Call(Called::Verb(*verb), given));
        }
        self.unknown(name, line, is_call)
    }

    fn unknown(&self, name: &str, line: u16, is_call: bool) -> Sound<Kind> {
        let words = Word::ALL.iter().map(|(word, _)| *word).chain(["nothing", "return", "let", "if", "for", "else"]);
        let verbs = Verb::ALL.iter().map(|(verb, ..)| *verb).chain(self.heads.iter().copied());
        let variables = self.frames.iter().flat_map(|frame| &frame.names).map(|(name, _)| *name);
        let near = if is_call { nearest(name, verbs) } else { nearest(name, words.chain(variables)) };
        let text = match (near, is_call) {
            (Some(near), _) => format!("{name} is not known. Do you mean {near}?"),
            (None, true) => format!("There is no function {name}. Write one, or take this out."),
            (None, false) => format!("{name} is not known. Give it a value first: let {name} = 1."),
        };
        fault(line, text)
    }
}

/// Rejects a reserved name.
fn check_free(name: &str, line: u16) -> Sound<()> {
    let is_taken = Word::ALL.iter().any(|(word, _)| *word == name)
        || Verb::ALL.iter().take(7).any(|(verb, ..)| *verb == name)
        || ["nothing", "true", "false", "if", "else", "for", "while", "return", "let", "const"].contains(&name);
    if is_taken { fault(line, format!("{name} already means something else. Choose another name.")) } else { Ok(()) }
}

/// Returns a token's binary operator and its precedence.
fn operator(token: &Token) -> Option<(Operator, u8)> {
    Some(match token {
        Token::Sign("??") => (Operator::Else, 1),
        Token::Sign("||") | Token::Name("or") => (Operator::Or, 2),
        Token::Sign("&&") | Token::Name("and") => (Operator::And, 3),
        Token::Sign("==" | "===") => (Operator::Equal, 4),
        Token::Sign("!=" | "!==") => (Operator::Unequal, 4),
        Token::Sign("<") => (Operator::Less, 5),
        Token::Sign("<=") => (Operator::AtMost, 5),
        Token::Sign(">") => (Operator::More, 5),
        Token::Sign(">=") => (Operator::AtLeast, 5),
        Token::Sign("+") => (Operator::Add, 6),
        Token::Sign("-") => (Operator::Subtract, 6),
        Token::Sign("*") => (Operator::Multiply, 7),
        Token::Sign("/") => (Operator::Divide, 7),
        Token::Sign("%") => (Operator::Rest, 7),
        _ => return None,
    })
}
