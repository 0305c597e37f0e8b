//! A minimal CSS cascade that inlines computed styles as SVG attributes, because resvg does not support modern CSS.
//!
//! The labs' SVGs are styled by `static/css/` with classes, inherited custom properties, and light and dark colours.
//! This module applies each matching rule in cascade order, resolves `var()` in the element's scope, and takes the
//! light colour of `light-dark()`. The result is plain SVG.
//!
//! Nested rules, `!important`, `calc()`, `em` and media queries are not supported, since the SVGs do not need them.

use std::collections::BTreeMap;

use html_escape::encode_double_quoted_attribute as escape;
use resvg::usvg::roxmltree::{Document, Node};
use simplecss::{AttributeOperator, Element, PseudoClass, Selector};

/// The presentation properties that are inlined. Geometry is already in the SVG's own attributes.
const PROPERTIES: [&str; 24] = [
    "display",
    "dominant-baseline",
    "fill",
    "fill-opacity",
    "fill-rule",
    "font-family",
    "font-size",
    "font-style",
    "font-weight",
    "letter-spacing",
    "mix-blend-mode",
    "opacity",
    "paint-order",
    "stroke",
    "stroke-dasharray",
    "stroke-dashoffset",
    "stroke-linecap",
    "stroke-linejoin",
    "stroke-miterlimit",
    "stroke-opacity",
    "stroke-width",
    "text-anchor",
    "vector-effect",
    "visibility",
];
/// The maximum depth of `var()` references. Anything deeper is treated as a cycle.
const DEPTH_MAX: u8 = 16;

/// The bundled fonts that replace the system fonts.
pub const TEXT_FONT: &str = "Noto Sans";
pub const MONO_FONT: &str = "DejaVu Sans Mono";

type Declaration = (String, String);
type Scope = BTreeMap<String, String>;

/// Parsed style sheets, with the rules in cascade order.
pub struct Styles<'a> {
    rules: Vec<(Selector<'a>, Vec<Declaration>)>,
    /// The custom properties of `:root`.
    root: Scope,
}

impl<'a> Styles<'a> {
    /// Parses style sheets; later ones take precedence. Rules with unsupported selectors are skipped.
    pub fn parse(sheets: &'a [String]) -> Styles<'a> {
        let mut rules = Vec::new();
        let mut root = Scope::new();
        for (selectors, body) in sheets.iter().flat_map(|sheet| blocks(sheet)) {
            let declarations = declarations(body);
            for selector in selectors.split(',').map(str::trim) {
                if selector == ":root" {
                    root.extend(declarations.iter().filter(|(name, _)| name.starts_with("--")).cloned());
                } else if let Some(selector) = parse_selector(selector) {
                    rules.push((selector, declarations.clone()));
                }
            }
        }
        root.extend([("--text".to_owned(), TEXT_FONT.to_owned()), ("--mono".to_owned(), MONO_FONT.to_owned())]);
        rules.sort_by_key(|(selector, _)| selector.specificity());
        Styles { rules, root }
    }

    /// Returns the resolved value of a `:root` custom property, such as a colour.
    pub fn root(&self, name: &str) -> String {
        resolve_value(&format!("var({name})"), &self.root, 0).unwrap_or_default()
    }

    /// Inlines the styles of an SVG document, and removes accessibility markup and hidden elements.
    ///
    /// # Errors
    /// Fails if the input is not valid XML.
    pub fn resolve(&self, svg: &str) -> Result<String, String> {
        let document = Document::parse(svg).map_err(|error| error.to_string())?;
        let mut resolved = String::with_capacity(2 * svg.len());
        self.write(document.root_element(), &self.root, &mut resolved);
        Ok(resolved)
    }

    fn write(&self, node: Node, outer: &Scope, out: &mut String) {
        if node.is_text()
            && let Some(text) = node.text()
        {
            return out.push_str(&escape(text));
        }
        if !node.is_element() || node.has_tag_name("title") {
            return;
        }
        let (scope, style) = self.computed(node, outer);
        if style.get("display").is_some_and(|display| display == "none") {
            return;
        }

        let tag = node.tag_name().name();
        out.push_str(&format!("<{tag}"));
        write_attributes(node, &style, out);
        out.push('>');
        node.children().for_each(|child| self.write(child, &scope, out));
        out.push_str(&format!("</{tag}>"));
    }

    /// Computes an element's custom properties and style.
    fn computed(&self, node: Node, outer: &Scope) -> (Scope, Scope) {
        let mut scope = outer.clone();
        let mut style = Scope::new();
        let matching = self.rules.iter().filter(|(selector, _)| selector.matches(&Styled(node)));
        let declarations: Vec<&Declaration> = matching.flat_map(|(_, declarations)| declarations).collect();
        for (name, value) in declarations.iter().filter(|(name, _)| name.starts_with("--")) {
            scope.insert(name.clone(), value.clone());
        }
        for (name, value) in declarations {
            let Some(value) = resolve_value(value, &scope, 0) else { continue };
            if name == "font" {
                style.extend(expand_font(&value));
            } else if PROPERTIES.contains(&name.as_str()) {
                style.insert(name.clone(), value);
            }
        }
        (scope, style)
    }
}

/// Splits a style sheet into selectors and bodies, skipping at-rules such as `@media`.
fn blocks(sheet: &str) -> Vec<(&str, &str)> {
    let mut blocks = Vec::new();
    let mut rest = sheet;
    while let Some(open) = rest.find('{') {
        let mut depth = 0;
        let close = rest.char_indices().skip_while(|(at, _)| *at < open).find(|(_, c)| {
            depth += match c {
                '{' => 1,
                '}' => -1,
                _ => 0,
            };
            depth == 0
        });
        let Some((close, _)) = close else { break };
        let selectors = without_comments(&rest[..open]);
        if !selectors.starts_with('@') {
            blocks.push((selectors, &rest[open + 1..close]));
        }
        rest = &rest[close + 1..];
    }
    blocks
}

/// Returns the text after the last comment. Only comments can precede a selector.
fn without_comments(text: &str) -> &str {
    text.rsplit("*/").next().unwrap_or(text).trim()
}

fn declarations(body: &str) -> Vec<Declaration> {
    let pair = |text: &str| {
        let (name, value) = without_comments(text).split_once(':')?;
        Some((name.trim().to_owned(), value.trim().to_owned()))
    };
    body.split(';').filter_map(pair).collect()
}

/// Parses a selector, or returns `None` if any part of it is unsupported.
fn parse_selector(text: &str) -> Option<Selector<'_>> {
    let is_supported = !text.contains("::") && !text.contains(":not(") && !text.contains(":is(");
    if !is_supported || text.is_empty() {
        return None;
    }
    Selector::parse(text)
}

/// Resolves `var()` and `light-dark()` in a value. Returns `None` if a variable is undefined.
fn resolve_value(value: &str, scope: &Scope, depth: u8) -> Option<String> {
    let Some((start, name)) = ["var(", "light-dark("].iter().filter_map(|name| Some((value.find(name)?, *name))).min()
    else {
        return Some(value.to_owned());
    };
    if depth > DEPTH_MAX {
        return None;
    }
    let inside = start + name.len();
    let end = inside + closing_paren(&value[inside..])?;
    let (first, rest) = split_first_argument(&value[inside..end]);
    let new = match name {
        "var(" => match scope.get(first) {
            Some(value) => resolve_value(value, scope, depth + 1)?,
            None => resolve_value(rest?, scope, depth + 1)?,
        },
        _ => resolve_value(first, scope, depth + 1)?,
    };
    resolve_value(&format!("{}{new}{}", &value[..start], &value[end + 1..]), scope, depth)
}

/// Finds the parenthesis that closes one opened just before `text`.
fn closing_paren(text: &str) -> Option<usize> {
    let mut depth = 1;
    text.char_indices().find_map(|(at, c)| {
        depth += match c {
            '(' => 1,
            ')' => -1,
            _ => 0,
        };
        (depth == 0).then_some(at)
    })
}

/// Splits a function's arguments into the first and the rest.
fn split_first_argument(arguments: &str) -> (&str, Option<&str>) {
    let mut depth = 0;
    let comma = arguments.char_indices().find_map(|(at, c)| {
        depth += match c {
            '(' => 1,
            ')' => -1,
            _ => 0,
        };
        (depth == 0 && c == ',').then_some(at)
    });
    match comma {
        Some(at) => (arguments[..at].trim(), Some(arguments[at + 1..].trim())),
        None => (arguments.trim(), None),
    }
}

/// Expands the `font` shorthand, such as `600 12px/1 Noto Sans`.
fn expand_font(value: &str) -> Vec<Declaration> {
    let mut parts = Vec::new();
    let mut words = value.split_whitespace();
    for word in words.by_ref() {
        let size = word.split('/').next().unwrap_or(word);
        if size.ends_with("px") || size.ends_with("rem") {
            parts.push(("font-size".to_owned(), size.to_owned()));
            break;
        }
        parts.push(("font-weight".to_owned(), word.to_owned()));
    }
    let family: Vec<&str> = words.collect();
    parts.push(("font-family".to_owned(), family.join(" ")));
    parts
}

/// Adapts an XML node for selector matching.
struct Styled<'a, 'input>(Node<'a, 'input>);

impl Element for Styled<'_, '_> {
    fn parent_element(&self) -> Option<Self> {
        self.0.parent_element().map(Styled)
    }

    fn prev_sibling_element(&self) -> Option<Self> {
        self.0.prev_sibling_element().map(Styled)
    }

    fn has_local_name(&self, name: &str) -> bool {
        self.0.tag_name().name() == name
    }

    fn attribute_matches(&self, name: &str, operator: AttributeOperator) -> bool {
        self.0.attribute(name).is_some_and(|value| operator.matches(value))
    }

    fn pseudo_class_matches(&self, class: PseudoClass) -> bool {
        class == PseudoClass::FirstChild && self.prev_sibling_element().is_none()
    }
}

/// Writes an element's attributes, and its computed `style` as further ones, which take precedence.
fn write_attributes(node: Node, style: &Scope, out: &mut String) {
    let own = node.attributes().map(|attribute| (attribute.name(), attribute.value()));
    let kept = own.filter(|(name, _)| !is_dom_only(name) && !style.contains_key(*name));
    let styled = style.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    for (name, value) in kept.chain(styled) {
        out.push_str(&format!(" {name}=\"{}\"", escape(value)));
    }
    if node.parent_element().is_none() {
        out.push_str(" xmlns=\"http://www.w3.org/2000/svg\"");
    }
}

fn is_dom_only(attribute: &str) -> bool {
    attribute == "class" || attribute == "role" || attribute.starts_with("aria-") || attribute.starts_with("data-")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(css: &str, svg: &str, expect: &str) {
        let sheets = [css.to_owned()];
        let resolved = Styles::parse(&sheets).resolve(svg).expect("a document");
        assert_eq!(resolved.replace(" xmlns=\"http://www.w3.org/2000/svg\"", ""), expect, "{css}");
    }

    #[test]
    fn specificity_beats_source_order_and_attributes() {
        check(
            ".a .b { fill: red } .b { fill: blue; width: 3px }",
            "<svg class=\"a\"><g class=\"b\" fill=\"green\" x=\"1\"/></svg>",
            "<svg><g x=\"1\" fill=\"red\"></g></svg>",
        );
    }

    #[test]
    fn custom_properties_are_inherited() {
        check(
            ":root { --ink: light-dark(#111, rgb(1 2 3)) } .c { --kind: var(--ink) } .d { --kind: teal } \
             text { fill: var(--kind); stroke: var(--nowhere); opacity: var(--nowhere, 0.5) }",
            "<svg class=\"c\"><text>A</text><g class=\"d\"><text>B</text></g></svg>",
            "<svg><text fill=\"#111\" opacity=\"0.5\">A</text><g><text fill=\"teal\" opacity=\"0.5\">B</text></g></svg>",
        );
    }

    #[test]
    fn hidden_elements_and_accessibility_markup_are_removed() {
        check(
            "/* x { } */ .off { display: none } @media print { svg { fill: red } } a:hover { fill: red }",
            "<svg role=\"img\" aria-label=\"x\"><title>T</title><g class=\"off\"><text>A</text></g><a>1 &lt; 2</a></svg>",
            "<svg><a>1 &lt; 2</a></svg>",
        );
    }

    #[test]
    fn the_font_shorthand_is_expanded() {
        check(
            "text { font: 600 11.5px/1.2 var(--mono) }",
            "<svg><text>A</text></svg>",
            "<svg><text font-family=\"DejaVu Sans Mono\" font-size=\"11.5px\" font-weight=\"600\">A</text></svg>",
        );
    }

    #[test]
    fn cyclic_variables_terminate() {
        check("svg { --a: var(--b); --b: var(--a); fill: var(--a) }", "<svg/>", "<svg></svg>");
    }
}
