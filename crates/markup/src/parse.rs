//! Parses markup into a tree. Every function returns `None` for input that it does not understand.

use proc_macro2::{Delimiter, TokenStream, TokenTree};

/// A child of an element.
pub enum Node {
    /// A plain element or a fragment.
    Element(Element),
    /// The contents of `{ expression }`.
    Expression(TokenStream),
    /// The expression of `{ for expression }`.
    Iterator(TokenStream),
    /// Each branch of an `if`: its heading, such as `else if x`, and its children.
    Branches(Vec<(TokenStream, Vec<Node>)>),
    /// Markup that is left to Yew, such as a component.
    Other(TokenStream),
}

pub struct Element {
    /// Empty for a fragment.
    pub name: String,
    pub attributes: Vec<(String, TokenStream)>,
    /// The opening tag's tokens, without the angle brackets.
    pub opening_tag: TokenStream,
    pub children: Vec<Node>,
}

/// Elements whose contents Yew manages.
const FORM_FIELDS: [&str; 2] = ["input", "textarea"];

/// Parses a sequence of nodes.
pub fn children(input: TokenStream) -> Option<Vec<Node>> {
    let tokens: Vec<TokenTree> = input.into_iter().collect();
    let mut rest = &tokens[..];
    let nodes = nodes(&mut rest)?;
    rest.is_empty().then_some(nodes)
}

/// Parses nodes up to a closing tag or the end.
fn nodes(rest: &mut &[TokenTree]) -> Option<Vec<Node>> {
    let mut nodes = Vec::new();
    while let Some(first) = rest.first() {
        nodes.push(if let Some(block) = braced(first) {
            *rest = &rest[1..];
            expression(block)
        } else if is(first, "if") {
            branches(rest)?
        } else if rest.get(1).is_some_and(|second| is(second, "/")) {
            break;
        } else {
            element(rest)?
        });
    }
    Some(nodes)
}

fn expression(block: TokenStream) -> Node {
    let mut tokens = block.clone().into_iter();
    match tokens.next() {
        Some(first) if is(&first, "for") => Node::Iterator(tokens.collect()),
        _ => Node::Expression(block),
    }
}

fn branches(rest: &mut &[TokenTree]) -> Option<Node> {
    let mut branches = Vec::new();
    while branches.is_empty() || rest.first().is_some_and(|next| is(next, "else")) {
        // Braces before `=` belong to the pattern of an `if let`.
        let is_body = |&at: &usize| braced(&rest[at]).is_some() && !rest.get(at + 1).is_some_and(|next| is(next, "="));
        let body = (0..rest.len()).find(is_body)?;
        branches.push((stream(&rest[..body]), children(braced(&rest[body])?)?));
        *rest = &rest[body + 1..];
    }
    Some(Node::Branches(branches))
}

fn element(rest: &mut &[TokenTree]) -> Option<Node> {
    let start = *rest;
    let mut opening_tag = tag(rest)?;
    let is_self_closing = opening_tag.last().is_some_and(|last| is(last, "/"));
    if is_self_closing {
        opening_tag = &opening_tag[..opening_tag.len() - 1];
    }
    let mut after_name = opening_tag;
    let name = dashed_name(&mut after_name);
    let mut children = Vec::new();
    if !is_self_closing {
        children = nodes(rest)?;
        let mut closing_tag = tag(rest)?.get(1..)?;
        if dashed_name(&mut closing_tag) != name {
            return None;
        }
    }
    let is_plain = opening_tag.is_empty() || name.starts_with(char::is_lowercase) && !FORM_FIELDS.contains(&&*name);
    Some(match attributes(after_name).filter(|_| is_plain) {
        Some(attributes) => Node::Element(Element { name, attributes, opening_tag: stream(opening_tag), children }),
        None => Node::Other(stream(&start[..start.len() - rest.len()])),
    })
}

/// Consumes a tag, and returns the tokens between its angle brackets. A component's generics nest in it.
fn tag<'a>(rest: &mut &'a [TokenTree]) -> Option<&'a [TokenTree]> {
    if !is(rest.first()?, "<") {
        return None;
    }
    let mut depth = 0;
    let end = rest.iter().position(|token| {
        depth += i32::from(is(token, "<")) - i32::from(is(token, ">"));
        depth == 0
    })?;
    let inside = &rest[1..end];
    *rest = &rest[end + 1..];
    Some(inside)
}

/// Parses `name="literal"`, `name={expression}` and `{name}`.
fn attributes(mut rest: &[TokenTree]) -> Option<Vec<(String, TokenStream)>> {
    let mut attributes = Vec::new();
    while let Some(first) = rest.first() {
        if let Some(variable) = braced(first) {
            attributes.push((variable.to_string().trim_start_matches("r#").to_owned(), variable));
            rest = &rest[1..];
            continue;
        }
        let name = dashed_name(&mut rest);
        let [equals, value, after @ ..] = rest else { return None };
        if name.is_empty() || !is(equals, "=") {
            return None;
        }
        attributes.push((name, braced(value).unwrap_or_else(|| value.clone().into())));
        rest = after;
    }
    Some(attributes)
}

/// Consumes a name such as `aria-label`. It is empty if there is none.
fn dashed_name(rest: &mut &[TokenTree]) -> String {
    let mut name = String::new();
    while let [TokenTree::Ident(word), after @ ..] = *rest {
        name.push_str(word.to_string().trim_start_matches("r#"));
        *rest = after;
        if !rest.first().is_some_and(|next| is(next, "-")) {
            break;
        }
        name.push('-');
        *rest = &rest[1..];
    }
    name
}

/// Returns whether the token is this keyword or punctuation mark.
fn is(token: &TokenTree, text: &str) -> bool {
    matches!(token, TokenTree::Ident(_) | TokenTree::Punct(_)) && token.to_string() == text
}

fn braced(token: &TokenTree) -> Option<TokenStream> {
    match token {
        TokenTree::Group(group) if group.delimiter() == Delimiter::Brace => Some(group.stream()),
        _ => None,
    }
}

fn stream(tokens: &[TokenTree]) -> TokenStream {
    tokens.iter().cloned().collect()
}
