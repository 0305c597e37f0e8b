//! The app's [`html!`], and the code that builds Yew's virtual DOM from its templates.
//!
//! Import this `html!` next to Yew's prelude. It has the same syntax and results, and keeps first loads small: see
//! `crates/markup`. It expands to a chain of calls that collect the markup's expressions as [`Values`], and a template.
//!
//! A template is a sequence of control characters, each followed by its text:
//!
//! | Mark | Meaning |
//! |---|---|
//! | 1 | Opens the element with this name, or a fragment if there is none. |
//! | 2 | An attribute with this name. Unless mark 3 follows, it takes the next value. |
//! | 3 | The attribute's literal value. |
//! | 4 | A text node. |
//! | 5 | Takes the next value: the element's key, or children. |
//! | 6 | Opens the element that is the next value. |
//! | 7, 8 | Closes the element. With 7 its children are a list, and with 8 it has exactly one. |

use std::cell::RefCell;
use std::rc::Rc;

pub use faultline_markup::html;
use yew::html::IntoPropValue;
use yew::virtual_dom::{AttributeOrProperty, Attributes, Key, VList, VTag, VText};
use yew::{AttrValue, Classes, Html};

/// The values of the expressions in one piece of markup, in order.
#[derive(Default)]
pub struct Values(Vec<Value>);

enum Value {
    Attribute(Option<AttrValue>),
    /// Whether a boolean attribute is present.
    Flag(bool),
    Key(Key),
    Node(Html),
    Nodes(Vec<Html>),
}

// These methods are never inlined, because a call is all that each use should cost.
impl Values {
    #[inline(never)]
    fn push(&mut self, value: Value) -> &mut Self {
        self.0.push(value);
        self
    }

    #[inline(never)]
    pub fn attribute(&mut self, value: impl IntoPropValue<Option<AttrValue>>) -> &mut Self {
        self.push(Value::Attribute(value.into_prop_value()))
    }

    #[inline(never)]
    pub fn class(&mut self, classes: impl Into<Classes>) -> &mut Self {
        self.attribute(classes.into())
    }

    #[inline(never)]
    pub fn flag(&mut self, is_present: bool) -> &mut Self {
        self.push(Value::Flag(is_present))
    }

    #[inline(never)]
    pub fn key(&mut self, key: impl Into<Key>) -> &mut Self {
        self.push(Value::Key(key.into()))
    }

    #[inline(never)]
    pub fn node(&mut self, node: Html) -> &mut Self {
        self.push(Value::Node(node))
    }

    #[inline(never)]
    pub fn only_child(&mut self, child: impl IntoPropValue<Html>) -> &mut Self {
        self.node(child.into_prop_value())
    }

    #[inline(never)]
    pub fn child<Kind>(&mut self, child: impl Child<Kind>) -> &mut Self {
        child.add_to(self)
    }

    #[inline(never)]
    pub fn children(&mut self, children: impl IntoIterator<Item: Into<Html>>) -> &mut Self {
        let mut nodes = Vec::new();
        // A loop is less code than `collect`, which is specialised for each iterator.
        for child in children {
            nodes.push(child.into());
        }
        self.push(Value::Nodes(nodes))
    }

    /// Fills the template with the values.
    #[inline(never)]
    pub fn render(&mut self, template: &'static str) -> Html {
        let mut values = std::mem::take(&mut self.0).into_iter();
        build(parsed(template), &mut values)
    }
}

/// An expression among several children. `Kind` only keeps the implementations from overlapping.
pub trait Child<Kind> {
    fn add_to(self, values: &mut Values) -> &mut Values;
}

/// The kind of [`Child`] that is one node.
pub struct One;
/// The kind of [`Child`] that is any number of nodes.
pub struct Many;

impl<T: Into<Html>> Child<One> for T {
    fn add_to(self, values: &mut Values) -> &mut Values {
        values.node(self.into())
    }
}

impl<T: Into<Html>> Child<Many> for Option<T> {
    fn add_to(self, values: &mut Values) -> &mut Values {
        values.children(self)
    }
}

impl<T: Into<Html>> Child<Many> for Vec<T> {
    fn add_to(self, values: &mut Values) -> &mut Values {
        values.children(self)
    }
}

/// An element of a parsed template.
#[derive(Default)]
struct Element {
    /// Empty for a fragment, and `None` if the element is a value.
    name: Option<&'static str>,
    attribute_names: Vec<&'static str>,
    /// The attributes that have literal values.
    literals: Vec<(&'static str, AttributeOrProperty)>,
    /// What follows the name, in order.
    parts: Vec<Part>,
    has_only_child: bool,
}

enum Part {
    /// An attribute's name, and its value if that is a literal.
    Attribute(&'static str, Option<&'static str>),
    Text(&'static str),
    Value,
    Element(Element),
}

thread_local! {
    /// The parsed templates, sorted by address. Like the templates themselves, they are never freed.
    static TEMPLATES: RefCell<Vec<(*const str, &'static Element)>> = const { RefCell::new(Vec::new()) };
}

fn parsed(template: &'static str) -> &'static Element {
    TEMPLATES.with_borrow_mut(|templates| {
        let at = templates.partition_point(|(known, _)| known.addr() < template.as_ptr().addr());
        if !templates.get(at).is_some_and(|(known, _)| std::ptr::eq(*known, template)) {
            let mut rest = template;
            let opening = next_mark(&mut rest);
            templates.insert(at, (template, Box::leak(Box::new(parse(opening, &mut rest)))));
        }
        templates[at].1
    })
}

/// Consumes a mark and its text.
fn next_mark(rest: &mut &'static str) -> (u8, &'static str) {
    let length = rest.bytes().skip(1).take_while(|byte| *byte > 8).count();
    let (mark, text) = (rest.as_bytes()[0], &rest[1..=length]);
    *rest = &rest[length + 1..];
    (mark, text)
}

/// Parses the element that this mark opens.
fn parse((opening, name): (u8, &'static str), rest: &mut &'static str) -> Element {
    let mut element = Element { name: (opening == 1).then_some(name), ..Element::default() };
    loop {
        let part = match next_mark(rest) {
            opening @ (1 | 6, _) => Part::Element(parse(opening, rest)),
            (2, name) => {
                let literal = rest.starts_with('\x03').then(|| next_mark(rest).1);
                element.attribute_names.push(name);
                element.literals.extend(literal.map(|text| (name, AttributeOrProperty::Static(text))));
                Part::Attribute(name, literal)
            }
            (4, text) => Part::Text(text),
            (5, _) => Part::Value,
            (closing, _) => return Element { has_only_child: closing == 8, ..element },
        };
        element.parts.push(part);
    }
}

fn build(element: &'static Element, values: &mut std::vec::IntoIter<Value>) -> Html {
    let given = if element.name.is_none() { values.next() } else { None };
    let is_constant = element.literals.len() == element.attribute_names.len();
    let mut attributes = Vec::with_capacity(if is_constant { 0 } else { element.attribute_names.len() });
    let (mut key, mut children) = (None, Vec::new());
    for part in &element.parts {
        match part {
            Part::Attribute(..) if is_constant => {}
            Part::Attribute(name, literal) => {
                let value = literal.map(AttrValue::Static).or_else(|| match values.next() {
                    Some(Value::Attribute(value)) => value,
                    Some(Value::Flag(true)) => Some(AttrValue::Static(name)),
                    _ => None,
                });
                attributes.push(value.map(AttributeOrProperty::Attribute));
            }
            Part::Text(text) => children.push(VText::new(AttrValue::Static(text)).into()),
            Part::Element(child) => children.push(build(child, values)),
            Part::Value => match values.next() {
                Some(Value::Key(value)) => key = Some(value),
                Some(Value::Node(node)) => children.push(node),
                Some(Value::Nodes(mut nodes)) => children.append(&mut nodes),
                _ => unreachable!("the macro pairs each mark with its value"),
            },
        }
    }
    let mut tag = match (given, element.name) {
        (Some(Value::Node(Html::VTag(tag))), _) => tag,
        (_, None | Some("")) => return VList::with_children(children, key).into(),
        (_, Some(name)) => {
            let mut tag = VTag::new(AttrValue::Static(name));
            tag.key = key;
            tag.attributes = match is_constant {
                true => Attributes::Static(&element.literals),
                false => Attributes::Dynamic { keys: &element.attribute_names, values: attributes.into() },
            };
            Rc::new(tag)
        }
    };
    if !children.is_empty()
        && let Some(slot) = Rc::get_mut(&mut tag).and_then(VTag::children_mut)
    {
        *slot = if element.has_only_child { children.remove(0) } else { VList::from(children).into() };
    }
    Html::VTag(tag)
}

#[cfg(test)]
mod tests {
    use yew::{Callback, Properties, component};

    use super::*;

    /// Asserts that both macros build the same virtual DOM, twice, because the first render parses the template.
    macro_rules! assert_same {
        ($($markup:tt)*) => {
            for _ in 0..2 {
                assert_eq!(html! { $($markup)* }, yew::html! { $($markup)* });
            }
        };
    }

    #[test]
    fn attributes_are_as_in_yew() {
        let (x, absent, is_on) = (String::from("1.5"), None::<&'static str>, true);
        assert_same!(<rect rx="6" stroke-width=2 class="a b" />);
        assert_same!(<p class="" aria-label="Größe \"x\"\n"></p>);
        assert_same!(<g class={yew::classes!("a", absent)} x={x.clone()} key={7} y={absent} hidden={is_on} open={!is_on} z="" />);
        let (key, id) = ("k", "name");
        assert_same!(<g {key} {id} />);
    }

    #[test]
    fn children_are_as_in_yew() {
        let (nothing, words) = (None::<Html>, ["a", "b"]);
        assert_same!(<p>{ "text" }</p>);
        assert_same!(<p>{ words[0] }</p>);
        assert_same!(<p><b>{ 1 }</b></p>);
        assert_same!(<p>{ for words }</p>);
        assert_same!(<p>{ for nothing.clone() }</p>);
        assert_same!(<p>{ "é" }{ nothing.clone() }{ words.to_vec() }<><i></i>{ words[1] }</>{ for words }</p>);
        assert_same!(<>{ words[0] }</>);
        assert_same!(<ul>{ for words.map(|word| html! { <li key={word}>{ word }</li> }) }</ul>);
    }

    #[test]
    fn branches_are_as_in_yew() {
        for n in [Some(0), Some(1), None] {
            assert_same!(<p>if n.is_none() { <b></b> }</p>);
            assert_same!(<p>if n == Some(0) { <b></b>{ "x" } } else if let Some(n) = n { { n } } else { <i></i> }<hr /></p>);
        }
    }

    #[derive(Properties, PartialEq)]
    struct Props<T: PartialEq> {
        value: T,
        children: Html,
    }

    #[component]
    fn Wrapper<T: PartialEq>(props: &Props<T>) -> Html {
        props.children.clone()
    }

    #[test]
    fn components_fields_and_listeners_are_left_to_yew() {
        assert_same!(<p><Wrapper<u8> value=1><b></b></Wrapper<u8>><input value="x" checked=true /></p>);
        // Listeners are equal only to themselves, so this compares the text.
        let ours = html! { <p><button key="k" onclick={Callback::noop()}>{ "a" }<b></b></button></p> };
        let yews = yew::html! { <p><button key="k" onclick={Callback::noop()}>{ "a" }<b></b></button></p> };
        assert_eq!(format!("{ours:?}"), format!("{yews:?}"));
        assert_same!(<option value="1">{ "one" }</option>);
    }
}
