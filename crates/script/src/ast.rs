//! A program as it is run: functions whose variables have places instead of names.

use std::rc::Rc;

/// A program that was read and has no fault that can be seen without running it.
#[derive(Debug, Default)]
pub struct Program {
    /// First those with a name, then those that stand inside others.
    pub functions: Vec<Function>,
}

#[derive(Debug, Default)]
pub struct Function {
    /// Empty for one that stands inside another.
    pub name: Rc<str>,
    pub line: u16,
    /// Its parameters have the first places.
    pub n_params: u16,
    pub n_places: u16,
    /// What it remembers of the function around it: the place there, and its own.
    pub remembers: Vec<(u16, u16)>,
    pub body: Vec<Statement>,
}

#[derive(Debug)]
pub enum Statement {
    /// A new variable.
    Let(u16, Expression),
    Do(Expression),
    If(Expression, Vec<Statement>, Vec<Statement>),
    /// For each thing in a list, or each name in a record.
    Each(u16, Expression, Vec<Statement>),
    /// As long as it is so; the last part comes after each time.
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
    /// A part of a record or a list.
    Part(Box<[Expression; 2]>),
    Not(Box<Expression>),
    Minus(Box<Expression>),
    Both(Operator, Box<[Expression; 2]>),
    /// The second if the first holds, otherwise the third.
    Choice(Box<[Expression; 3]>),
    Call(Called, Vec<Expression>),
    /// A method, and what it belongs to.
    Method(Method, Box<Expression>, Vec<Expression>),
    /// Puts a value into a place; with an operator, what is there counts, too.
    Put(Box<Place>, Option<Operator>, Box<Expression>),
}

#[derive(Debug)]
pub enum Field {
    Named(Rc<str>, Expression),
    /// All that another record has: `...copy`.
    AllOf(Expression),
}

/// What is called.
#[derive(Debug)]
pub enum Called {
    /// A function with a name.
    Known(u16),
    Verb(Verb),
    /// A function that stands in a variable.
    Value(Box<Expression>),
}

/// Where a value can be put.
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
    /// The first unless it is nothing, otherwise the second.
    Else,
}

/// What a program reads and never replaces.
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

/// What a server can do.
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
    /// Each with how many things it takes, and an example.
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
