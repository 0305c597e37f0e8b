//! A strict HTML and SVG parser: every element must be closed, and every attribute quoted and unique.
//!
//! It deliberately rejects markup that a browser would repair silently. It does not support namespaces, or character
//! references other than those that the renderer writes.

/// An element. Elements are stored in document order.
#[derive(Debug, PartialEq)]
pub struct Element {
    /// The 1-based line of the start tag.
    pub line: usize,
    pub name: String,
    pub attributes: Vec<(String, String)>,
    /// The index of the parent element.
    pub parent: Option<usize>,
    /// The text content, including that of descendants other than scripts and style sheets.
    pub text: String,
}

impl Element {
    pub fn get(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|(key, _)| key == name).map(|(_, value)| value.as_str())
    }

    pub fn has_class(&self, class: &str) -> bool {
        self.get("class").is_some_and(|classes| classes.split(' ').any(|other| other == class))
    }

    /// Formats the start tag, for messages.
    pub fn tag(&self) -> String {
        let attributes: String = self.attributes.iter().map(|(key, value)| format!(" {key}={value:?}")).collect();
        format!("<{}{attributes}>", self.name)
    }
}

/// Returns an element's ancestors, innermost first.
pub fn ancestors(elements: &[Element], index: usize) -> impl Iterator<Item = &Element> {
    let parent = |element: &&Element| element.parent.map(|at| &elements[at]);
    std::iter::successors(elements[index].parent.map(|at| &elements[at]), move |element| parent(element))
}

/// Returns whether the element at index `inner` is a descendant of the one at `outer`.
pub fn is_within(elements: &[Element], inner: usize, outer: usize) -> bool {
    let mut parent = elements[inner].parent;
    while let Some(at) = parent {
        if at == outer {
            return true;
        }
        parent = elements[at].parent;
    }
    false
}

/// Void elements, which have no end tag.
const VOID: &[&str] = &["area", "base", "br", "col", "embed", "hr", "img", "input", "link", "meta", "source", "wbr"];

/// Parses a document or fragment.
///
/// # Errors
/// Returns the first error, with the source text at that point.
pub fn parse(source: &str) -> Result<Vec<Element>, String> {
    let mut parser = Parser { rest: source, line: 1, elements: Vec::new(), open: Vec::new() };
    while !parser.rest.is_empty() {
        let at = parser.rest;
        parser.node().map_err(|error| format!("{error}, at: {}", at.chars().take(120).collect::<String>()))?;
        parser.line += at[..at.len() - parser.rest.len()].matches('\n').count();
    }
    match parser.open.last() {
        Some(at) => Err(format!("{} is never closed", parser.elements[*at].tag())),
        None => Ok(parser.elements),
    }
}

struct Parser<'a> {
    rest: &'a str,
    /// The line on which the current node starts.
    line: usize,
    elements: Vec<Element>,
    /// The stack of open elements, outermost first.
    open: Vec<usize>,
}

impl<'a> Parser<'a> {
    fn node(&mut self) -> Result<(), String> {
        if let Some(text) = self.rest.strip_prefix("<!--") {
            (_, self.rest) = text.split_once("-->").ok_or("a comment does not end")?;
        } else if let Some(text) = self.rest.strip_prefix("<!") {
            let (_, rest) = text.split_once('>').ok_or("a declaration does not end")?;
            self.rest = rest;
        } else if let Some(text) = self.rest.strip_prefix("</") {
            let (name, rest) = text.split_once('>').ok_or("a tag does not end")?;
            self.close(name)?;
            self.rest = rest;
        } else if let Some(text) = self.rest.strip_prefix('<') {
            self.rest = text;
            self.element()?;
        } else {
            let end = self.rest.find('<').unwrap_or(self.rest.len());
            let text = decode(&self.rest[..end])?;
            for at in &self.open {
                self.elements[*at].text.push_str(&text);
            }
            self.rest = &self.rest[end..];
        }
        Ok(())
    }

    fn close(&mut self, name: &str) -> Result<(), String> {
        let open = self.open.pop().map(|at| self.elements[at].name.as_str());
        match open {
            Some(open) if open == name => Ok(()),
            Some(open) => Err(format!("</{name}> closes <{open}>")),
            None => Err(format!("</{name}> closes nothing")),
        }
    }

    /// Parses a start tag, after its `<`.
    fn element(&mut self) -> Result<(), String> {
        let name = self.word()?;
        let mut attributes: Vec<(String, String)> = Vec::new();
        loop {
            self.rest = self.rest.trim_start();
            if let Some(rest) = self.rest.strip_prefix('>') {
                self.rest = rest;
                break;
            }
            let (key, value) = self.attribute()?;
            if attributes.iter().any(|(other, _)| *other == key) {
                return Err(format!("`{key}` appears twice in one tag"));
            }
            attributes.push((key, value));
        }
        let is_void = VOID.contains(&name.as_str());
        let text = if matches!(name.as_str(), "script" | "style") { self.raw_text(&name) } else { String::new() };
        let parent = self.open.last().copied();
        self.elements.push(Element { line: self.line, name, attributes, parent, text });
        if !is_void {
            self.open.push(self.elements.len() - 1);
        }
        Ok(())
    }

    /// Reads up to an element's end tag, without looking for markup.
    fn raw_text(&mut self, name: &str) -> String {
        let (text, rest) = self.rest.split_at(self.rest.find(&format!("</{name}")).unwrap_or(self.rest.len()));
        self.rest = rest;
        text.to_owned()
    }

    fn attribute(&mut self) -> Result<(String, String), String> {
        let key = self.word()?;
        let Some(value) = self.rest.strip_prefix("=\"") else {
            // HTML allows `hidden` for `hidden=""`.
            return if self.rest.starts_with('=') {
                Err(format!("`{key}` is not quoted"))
            } else {
                Ok((key, String::new()))
            };
        };
        let (value, rest) = value.split_once('"').ok_or_else(|| format!("`{key}` does not end"))?;
        if value.contains('<') {
            return Err(format!("`{key}` contains a bare <"));
        }
        self.rest = rest;
        Ok((key, decode(value)?))
    }

    fn word(&mut self) -> Result<String, String> {
        let is_part = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | ':');
        let end = self.rest.find(|c| !is_part(c)).unwrap_or(self.rest.len());
        if end == 0 {
            return Err("expected a name".to_owned());
        }
        let (word, rest) = self.rest.split_at(end);
        self.rest = rest;
        Ok(word.to_owned())
    }
}

fn decode(text: &str) -> Result<String, String> {
    const KNOWN: &[(&str, char)] =
        &[("amp;", '&'), ("lt;", '<'), ("gt;", '>'), ("quot;", '"'), ("#x27;", '\''), ("#39;", '\''), ("#x2F;", '/')];
    let mut parts = text.split('&');
    let mut decoded = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let known = KNOWN.iter().find_map(|(name, char)| part.strip_prefix(name).map(|rest| (char, rest)));
        let (char, rest) =
            known.ok_or_else(|| format!("`&{}` is a bare &", part.chars().take(12).collect::<String>()))?;
        decoded.push(*char);
        decoded.push_str(rest);
    }
    Ok(decoded)
}

#[test]
fn malformed_markup_is_rejected() {
    fn check(source: &str, error: Option<&str>) {
        let parsed = parse(source);
        assert_eq!(parsed.as_ref().err().and_then(|message| message.split(", at").next()), error, "{source}");
    }
    check(r#"<!doctype html><p class="a b" hidden>x &amp; <br>y</p>"#, None);
    check("<p><b>x</p></b>", Some("</p> closes <b>"));
    check("<p>x", Some("<p> is never closed"));
    check("</p>", Some("</p> closes nothing"));
    check("<p a=1></p>", Some("`a` is not quoted"));
    check(r#"<p a="1" a="2"></p>"#, Some("`a` appears twice in one tag"));
    check(r#"<p a="<"></p>"#, Some("`a` contains a bare <"));
    check("<p>a & b</p>", Some("`& b` is a bare &"));
    check("<a href=\"x", Some("`href` does not end"));
    check("<!-- ", Some("a comment does not end"));
    check("<script>x", Some("<script> is never closed"));
    check("<", Some("expected a name"));
}

#[test]
fn comments_and_scripts_contain_no_elements_but_count_as_lines() {
    let elements = parse("<!-- <a>\n<b> --><script>a<b &&\nc</script><i\nid=\"x > y\"></i><br>").unwrap();
    let actual: Vec<String> = elements.iter().map(|it| format!("{} {}{}", it.line, it.tag(), it.text)).collect();
    assert_eq!(actual, ["2 <script>a<b &&\nc", "3 <i id=\"x > y\">", "4 <br>"]);
}
