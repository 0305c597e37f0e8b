//! The abstract syntax tree, with variables resolved to slot indices.

use std::rc::Rc;

/// A parsed script that has passed the static checks.
#[derive(Debug, Default)]
pub struct Program {
    /// The named functions, followed by the closures.
    pub functions: Vec<Function>,
}

#[derive(Debug, Default)]
pub struct Function {
    /// Empty for a closure.
    pub name: Rc<str>,
    pub line: u16,
    /// The parameters occupy the first slots.
    pub n_params: u16,
    pub n_places: u16,
    /// The captured variables, as the slot in the enclosing function and the slot in this one.
    pub remembers: Vec<(u16, u16)>,
    pub body: Vec<Statement>,
}

#[derive(Debug)]
pub enum Statement {
    /// A variable declaration.
    Let(u16, Expression),
    Do(Expression),
    If(Expression, Vec<Statement>, Vec<Statement>),
    /// A loop over a list's items or a record's keys.
    Each(u16, Expression, Vec<Statement>),
    /// A condition, a body, and an optional expression evaluated after each iteration.
    While(Expression, Vec<Statement>, Option<Expression>),
    Return(Option<Expression>),
    Break,
    Continue,
}

#[derive(Debug)]
pub struct Expression {
    pub line: u16,
    pub kind: Kind,
}

#[derive(Debug)]
pub enum Kind {
    Nothing,
    Truth(bool),
    Number(i64),
    Text(Rc<str>),
    Variable(u16),
    Word(Word),
    Function(u16),
    List(Vec<Expression>),
    Record(Vec<Field>),
    /// An index or member access.
    Part(Box<[Expression; 2]>),
    Not(Box<Expression>),
    Minus(Box<Expression>),
    Both(Operator, Box<[Expression; 2]>),
    /// The ternary operator: condition, then, else.
    Choice(Box<[Expression; 3]>),
    Call(Called, Vec<Expression>),
    /// A method call: method, receiver and arguments.
    Method(Method, Box<Expression>, Vec<Expression>),
    /// An assignment. With an operator it is a compound assignment, such as `+=`.
    Put(Box<Place>, Option<Operator>, Box<Expression>),
}

#[derive(Debug)]
pub enum Field {
    Named(Rc<str>, Expression),
    /// A spread: `...copy`.
    AllOf(Expression),
}

/// The target of a call.
#[derive(Debug)]
pub enum Called {
    /// A named function, by index.
    Known(u16),
    Verb(Verb),
    /// An expression that evaluates to a function.
    Value(Box<Expression>),
}

/// The left-hand side of an assignment: a root and a path of indices.
#[derive(Debug)]
pub struct Place {
    pub root: Root,
    pub path: Vec<Expression>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Root {
    Variable(u16),
    Disk,
    Memory,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Operator {
    Add,
    Subtract,
    Multiply,
    Divide,
    Rest,
    Equal,
    Unequal,
    Less,
    AtMost,
    More,
    AtLeast,
    And,
    Or,
    /// Nullish coalescing (`??`).
    Else,
}

/// A built-in variable, which cannot be reassigned.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Word {
    Disk,
    Memory,
    Me,
    Others,
    All,
    Majority,
    Now,
    Request,
}

impl Word {
    pub const ALL: [(&str, Word); 8] = [
        ("disk", Word::Disk),
        ("memory", Word::Memory),
        ("me", Word::Me),
        ("others", Word::Others),
        ("all", Word::All),
        ("majority", Word::Majority),
        ("now", Word::Now),
        ("request", Word::Request),
    ];
}

/// A built-in function.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Verb {
    Reply,
    Send,
    Ask,
    After,
    Lead,
    Follow,
    Say,
    Max,
    Min,
    Keys,
}

impl Verb {
    /// All built-ins, each with its name, arity and usage message.
    pub const ALL: [(&str, Verb, usize, &str); 10] = [
        ("reply", Verb::Reply, 1, "reply takes one value: reply(\"saved\")."),
        ("send", Verb::Send, 2, "send takes whom and what: send(others, { key, value })."),
        (
            "ask",
            Verb::Ask,
            4,
            "ask takes whom, what, how many replies, and what to do then: ask(all, { key }, 2, () => …).",
        ),
        ("after", Verb::After, 2, "after takes milliseconds and what to do then: after(50, () => …)."),
        ("lead", Verb::Lead, 1, "lead takes the number of the election: lead(term)."),
        ("follow", Verb::Follow, 0, "follow takes nothing: follow()."),
        ("say", Verb::Say, 1, "say takes one text: say(\"I have it\")."),
        ("max", Verb::Max, 2, "max takes two numbers: max(a, b)."),
        ("min", Verb::Min, 2, "min takes two numbers: min(a, b)."),
        ("keys", Verb::Keys, 1, "keys takes one record: keys(disk)."),
    ];
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Method {
    Push,
    Includes,
    Map,
    Filter,
    Find,
    Some,
    Every,
}

impl Method {
    pub const ALL: [(&str, Method); 7] = [
        ("push", Method::Push),
        ("includes", Method::Includes),
        ("map", Method::Map),
        ("filter", Method::Filter),
        ("find", Method::Find),
        ("some", Method::Some),
        ("every", Method::Every),
    ];
}
