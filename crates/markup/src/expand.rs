//! Generates the template string, and the calls that evaluate the markup's expressions in Yew's order.

use proc_macro2::{TokenStream, TokenTree};
use quote::quote;

use crate::parse::{Element, Node};

// The marks of the template format.
const OPEN: &str = "\x01";
const ATTRIBUTE: &str = "\x02";
const LITERAL: &str = "\x03";
const TEXT: &str = "\x04";
const VALUE: &str = "\x05";
const OPEN_GIVEN: &str = "\x06";
const CLOSE_LIST: &str = "\x07";
const CLOSE_SINGLE: &str = "\x08";

/// Attributes that take a `bool`, and are present if it is true.
const BOOLEAN_ATTRIBUTES: &str = "allowfullscreen async autofocus autoplay controls default defer disabled formnovalidate \
    hidden inert ismap itemscope loop multiple muted nomodule novalidate open playsinline readonly required reversed \
    selected truespeed webkitdirectory";
/// Attributes that Yew treats specially, besides listeners.
const SPECIAL_ATTRIBUTES: [&str; 4] = ["ref", "value", "checked", "defaultvalue"];

#[derive(Default)]
struct Template {
    /// The arguments of `concat!`.
    pieces: Vec<TokenStream>,
    /// A chain of calls on a `Values`.
    calls: TokenStream,
}

/// Returns the expression that builds a node.
pub fn root(node: &Node) -> TokenStream {
    let mut template = Template::default();
    template.node(node, false);
    template.finish()
}

impl Template {
    fn finish(self) -> TokenStream {
        let Template { pieces, calls } = self;
        quote!(crate::platform::markup::Values::default() #calls .render(concat!(#(#pieces),*)))
    }

    fn mark(&mut self, mark: &str, text: &str) {
        let piece = format!("{mark}{text}");
        self.pieces.push(quote!(#piece));
    }

    fn literal(&mut self, mark: &str, literal: &TokenStream) {
        self.mark(mark, "");
        self.pieces.push(literal.clone());
    }

    fn value(&mut self, call: TokenStream) {
        self.mark(VALUE, "");
        self.calls.extend(call);
    }

    fn node(&mut self, node: &Node, is_only_child: bool) {
        match node {
            Node::Element(element) => self.element(element),
            Node::Expression(text) if is_literal(text) => self.literal(TEXT, text),
            Node::Expression(expression) if is_only_child => self.value(quote!(.only_child(#expression))),
            Node::Expression(expression) => self.value(quote!(.child(#expression))),
            Node::Iterator(iterator) => self.value(quote!(.children(#iterator))),
            Node::Other(markup) => self.value(quote!(.node(::yew::html! { #markup }))),
            Node::Branches(branches) => {
                let arms = branches.iter().map(|(heading, children)| {
                    let mut body = Template::default();
                    body.mark(OPEN, "");
                    body.children(children, false);
                    let body = body.finish();
                    quote!(#heading { #body })
                });
                let has_else = branches.last().is_some_and(|(heading, _)| heading.to_string() == "else");
                let otherwise = (!has_else).then(|| quote!(else { ::yew::Html::default() }));
                self.value(quote!(.node(#(#arms)* #otherwise)));
            }
        }
    }

    fn element(&mut self, element: &Element) {
        let Element { name, attributes, opening_tag, children } = element;
        let is_special = |name: &str| SPECIAL_ATTRIBUTES.contains(&name) || name.starts_with("on");
        if attributes.iter().any(|(name, _)| is_special(name)) {
            self.mark(OPEN_GIVEN, "");
            self.calls.extend(quote!(.node(::yew::html! { <#opening_tag /> })));
        } else {
            self.mark(OPEN, name);
            let mut attributes: Vec<_> = attributes.iter().collect();
            attributes.sort_by_key(|(name, _)| (name != "key", name == "class", is_boolean(name)));
            attributes.into_iter().for_each(|(name, value)| self.attribute(name, value));
        }
        let is_single = matches!(children[..], [Node::Element(_) | Node::Expression(_) | Node::Other(_)]);
        self.children(children, is_single && !name.is_empty());
    }

    fn children(&mut self, children: &[Node], is_single: bool) {
        children.iter().for_each(|child| self.node(child, is_single));
        self.mark(if is_single { CLOSE_SINGLE } else { CLOSE_LIST }, "");
    }

    fn attribute(&mut self, name: &str, value: &TokenStream) {
        if name == "key" {
            return self.value(quote!(.key(#value)));
        }
        if name == "class" && value.to_string() == "\"\"" {
            return;
        }
        self.mark(ATTRIBUTE, name);
        match name {
            _ if is_boolean(name) => self.calls.extend(quote!(.flag(#value))),
            _ if is_literal(value) => self.literal(LITERAL, value),
            "class" => self.calls.extend(quote!(.class(#value))),
            _ => self.calls.extend(quote!(.attribute(#value))),
        }
    }
}

fn is_boolean(attribute: &str) -> bool {
    BOOLEAN_ATTRIBUTES.split_whitespace().any(|name| name == attribute)
}

fn is_literal(expression: &TokenStream) -> bool {
    match &expression.clone().into_iter().collect::<Vec<_>>()[..] {
        [TokenTree::Literal(_)] => true,
        [TokenTree::Ident(word)] => word == "true" || word == "false",
        _ => false,
    }
}
