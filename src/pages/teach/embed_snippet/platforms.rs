//! Embedding instructions and snippets for each authoring platform.
//!
//! The Share dialogue and the embedding guide both use these, so any embed can be generated for any platform.

use faultline_platform::query_values::Choices;

use super::markup::{element, escape_html, escape_markdown, iframe, iframe_url, link_url, markdown, script, title};
use super::{CARD_HEIGHT, EmbedConfig, EmbedContent};

/// An LMS or site generator that hosts the embed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HostPlatform {
    Html,
    Moodle,
    Canvas,
    MkDocs,
    MdBook,
    JupyterBook,
    Docusaurus,
    VitePress,
    Hugo,
    Slides,
    Elsewhere,
}

/// The platforms, with their values in the query string.
pub const PLATFORMS: Choices<HostPlatform> = &[
    ("html", HostPlatform::Html),
    ("moodle", HostPlatform::Moodle),
    ("canvas", HostPlatform::Canvas),
    ("mkdocs", HostPlatform::MkDocs),
    ("mdbook", HostPlatform::MdBook),
    ("jupyter-book", HostPlatform::JupyterBook),
    ("docusaurus", HostPlatform::Docusaurus),
    ("vitepress", HostPlatform::VitePress),
    ("hugo", HostPlatform::Hugo),
    ("slides", HostPlatform::Slides),
    ("elsewhere", HostPlatform::Elsewhere),
];

/// A piece of text for the user to copy.
#[derive(Debug, Clone, PartialEq)]
pub struct Snippet {
    /// Heading that says what the snippet is or where it goes.
    pub name: &'static str,
    pub text: String,
}

impl HostPlatform {
    /// Returns the display name.
    pub fn name(self) -> &'static str {
        match self {
            HostPlatform::Html => "Plain HTML",
            HostPlatform::Moodle => "Moodle",
            HostPlatform::Canvas => "Canvas",
            HostPlatform::MkDocs => "MkDocs",
            HostPlatform::MdBook => "mdBook",
            HostPlatform::JupyterBook => "Jupyter Book",
            HostPlatform::Docusaurus => "Docusaurus",
            HostPlatform::VitePress => "VitePress",
            HostPlatform::Hugo => "Hugo",
            HostPlatform::Slides => "Slides",
            HostPlatform::Elsewhere => "Anywhere else",
        }
    }

    /// Returns the width that the platform gives an embed on a laptop, in pixels.
    pub fn width(self) -> u32 {
        match self {
            HostPlatform::Moodle | HostPlatform::Canvas => 784,
            HostPlatform::Slides => 960,
            _ => 688,
        }
    }

    /// Returns `config` with a height that fits the platform.
    pub fn sized(self, config: &EmbedConfig) -> EmbedConfig {
        let height_max = if self == HostPlatform::Slides { CARD_HEIGHT } else { u32::MAX };
        EmbedConfig { height: config.height.min(height_max), ..config.clone() }
    }

    /// Returns whether the platform would use the element, which cannot show a sheet of Solve.
    fn needs_iframe_instead(self, config: &EmbedConfig) -> bool {
        let uses_element =
            matches!(self, HostPlatform::Html | HostPlatform::MkDocs | HostPlatform::MdBook | HostPlatform::Docusaurus);
        uses_element && matches!(config.content, EmbedContent::Sheet { .. })
    }

    /// Returns step-by-step instructions for using the snippets.
    pub fn steps(self, config: &EmbedConfig) -> &'static [&'static str] {
        if self.needs_iframe_instead(config) {
            return &["Paste the iframe into your page, with an empty line before and after it."];
        }
        match self {
            HostPlatform::Html => &[
                "Paste the element where you want the lab. A page needs the script only once, however many labs it has.",
                "If you may not use scripts, use the iframe. It does the same, with a fixed height.",
                "If your page has a content security policy, allow this site in frame-src, and in script-src for the \
                 element.",
            ],
            HostPlatform::Moodle => &[
                "Add a Page, or a Text and media area, and open the source of its text: the button </> of the editor, \
                 in older versions behind “Show more buttons”.",
                "Paste the iframe and save. Moodle may remove scripts from a text, so use the iframe and not the element.",
                "If your Moodle removes iframes too, add a URL with the address below, and choose Embed under Appearance.",
            ],
            HostPlatform::Canvas => &[
                "Edit a page, an assignment or a quiz question, and choose the HTML editor, </>, below the text.",
                "Paste the iframe, go back, and look at it before you save. Canvas removes scripts, so the element does not work there.",
            ],
            HostPlatform::MkDocs => &[
                "Add the script once, in mkdocs.yml.",
                "Paste the element into a page, with an empty line before and after it.",
            ],
            HostPlatform::MdBook => &[
                "Paste the element into the chapter, with an empty line before and after it. mdBook does not change HTML.",
            ],
            HostPlatform::JupyterBook => &[
                "Jupyter Book 2 and MyST: use the directive.",
                "Jupyter Book 1: use the raw block, which Sphinx does not change.",
                "In a notebook: use the cell. Anyone who runs it sees the lab below it.",
            ],
            HostPlatform::Docusaurus => &[
                "Add the script once, in docusaurus.config.js.",
                "Paste the element into a page, .md or .mdx. If only one page has a lab, use the iframe instead.",
            ],
            HostPlatform::VitePress => &[
                "Paste the iframe into the page, with an empty line before and after it. VitePress compiles its pages, and a script in one breaks the build.",
            ],
            HostPlatform::Hugo => &[
                "Save the shortcode once, as layouts/shortcodes/faultline.html. Hugo removes HTML from Markdown, but it allows shortcodes.",
                "Paste the line into a page.",
            ],
            HostPlatform::Slides => &[
                "In reveal.js or Quarto, paste the iframe into a slide. Page Down and the arrow keys still change the slide after a click in the lab.",
                "Other slide tools ask for the address of a web object. Make it 960 × 540 pixels, or any size of that shape.",
            ],
            HostPlatform::Elsewhere => &[
                "Wikis, forums and messengers: paste the link on its own line. Many of them show its title and its picture.",
                "Some programs ask for the address of an iframe, such as Notion’s Embed or a slide’s web object. Use the address of the iframe.",
            ],
        }
    }

    /// Generates the platform's snippets. `root` is the absolute URL of the site root.
    pub fn snippets(self, config: &EmbedConfig, root: &str) -> Vec<Snippet> {
        let snippet = |name, text: String| Snippet { name, text };
        let frame = || iframe(config, root);
        let url = || format!("{}\n", iframe_url(config, root));

        if self.needs_iframe_instead(config) {
            return vec![snippet("iframe", frame())];
        }
        match self {
            HostPlatform::Html => vec![snippet("element", element(config, root)), snippet("iframe", frame())],
            HostPlatform::Moodle => vec![snippet("iframe", frame()), snippet("address", url())],
            HostPlatform::Canvas | HostPlatform::VitePress => vec![snippet("iframe", frame())],
            HostPlatform::MkDocs => vec![
                snippet("lines for mkdocs.yml", format!("extra_javascript:\n  - {root}embed.js\n")),
                snippet("element", without_script(config, root)),
            ],
            HostPlatform::Slides => {
                let slide = self.sized(config);
                vec![
                    snippet("iframe", iframe(&slide, root)),
                    snippet("address", format!("{}\n", iframe_url(&slide, root))),
                ]
            }
            HostPlatform::MdBook => vec![snippet("element", element(config, root))],
            HostPlatform::JupyterBook => vec![
                snippet("directive", myst_directive(config, root)),
                snippet("raw block", format!("```{{raw}} html\n{}```\n", frame())),
                snippet("notebook cell", notebook_cell(config, root)),
            ],
            HostPlatform::Docusaurus => vec![
                snippet(
                    "line for docusaurus.config.js",
                    format!("scripts: [{{src: '{root}embed.js', async: true}}],\n"),
                ),
                snippet("element", without_script(config, root)),
                snippet("iframe", frame()),
            ],
            HostPlatform::Hugo => {
                vec![snippet("shortcode", SHORTCODE.to_owned()), snippet("line for the page", shortcode(config, root))]
            }
            HostPlatform::Elsewhere => vec![
                snippet("link", format!("{}\n", link_url(config, root))),
                snippet("link as Markdown", markdown(config, root)),
                snippet("address of the iframe", url()),
            ],
        }
    }
}

/// Renders the custom element without its `<script>` tag, for sites that load the script elsewhere.
fn without_script(config: &EmbedConfig, root: &str) -> String {
    let element = element(config, root);
    element.strip_prefix(&script(root)).unwrap_or(&element).trim_start().to_owned()
}

/// Renders a MyST `iframe` directive with a caption.
fn myst_directive(config: &EmbedConfig, root: &str) -> String {
    format!(":::{{iframe}} {}\n:width: 100%\n{}\n:::\n", iframe_url(config, root), escape_markdown(&title(config)))
}

/// Renders a Jupyter notebook cell that displays the iframe.
fn notebook_cell(config: &EmbedConfig, root: &str) -> String {
    // Our URLs contain no quotes or backslashes, so they need no escaping in Python.
    let url = iframe_url(config, root);
    format!("from IPython.display import IFrame\nIFrame(\"{url}\", width=\"100%\", height={})\n", config.height)
}

/// The Hugo shortcode template. Hugo escapes the values for their context.
const SHORTCODE: &str = "<iframe src=\"{{ .Get \"src\" }}\" title=\"{{ .Get \"title\" }}\" width=\"100%\" \
                         height=\"{{ .Get \"height\" }}\"\n  loading=\"lazy\" \
                         allow=\"clipboard-write; fullscreen\"></iframe>\n";

fn shortcode(config: &EmbedConfig, root: &str) -> String {
    let url = iframe_url(config, root);
    let title = title(config);
    let height = config.height;
    format!("{{{{< faultline src=\"{url}\" title=\"{}\" height=\"{height}\" >}}}}\n", escape_html(&title))
}

#[cfg(test)]
mod tests {
    use expect_test::{Expect, expect};

    use super::*;

    const ROOT: &str = "https://example.org/faultline/";

    fn check(platform: HostPlatform, expect: Expect) {
        let config = EmbedConfig::from_query("lab=cap&side=ap&locked=side").0;
        let texts = platform.snippets(&config, ROOT);
        let rendered: Vec<String> = texts.iter().map(|Snippet { name, text }| format!("# {name}\n{text}")).collect();
        expect.assert_eq(&rendered.concat());
    }

    #[test]
    fn jupyter_book_has_a_myst_directive() {
        check(
            HostPlatform::JupyterBook,
            expect![[r##"
                # directive
                :::{iframe} https://example.org/faultline/labs/cap/?embed=1&side=ap&lock=side&fit=600
                :width: 100%
                CAP theorem: The network splits. Do you refuse to answer, or risk a wrong answer?
                :::
                # raw block
                ```{raw} html
                <iframe src="https://example.org/faultline/labs/cap/?embed=1&amp;side=ap&amp;lock=side&amp;fit=600" title="CAP theorem: The network splits. Do you refuse to answer, or risk a wrong answer?" width="100%" height="600" loading="lazy" allow="clipboard-write; fullscreen"></iframe>
                ```
                # notebook cell
                from IPython.display import IFrame
                IFrame("https://example.org/faultline/labs/cap/?embed=1&side=ap&lock=side&fit=600", width="100%", height=600)
            "##]],
        );
    }

    #[test]
    fn hugo_has_a_shortcode() {
        check(
            HostPlatform::Hugo,
            expect![[r##"
                # shortcode
                <iframe src="{{ .Get "src" }}" title="{{ .Get "title" }}" width="100%" height="{{ .Get "height" }}"
                  loading="lazy" allow="clipboard-write; fullscreen"></iframe>
                # line for the page
                {{< faultline src="https://example.org/faultline/labs/cap/?embed=1&side=ap&lock=side&fit=600" title="CAP theorem: The network splits. Do you refuse to answer, or risk a wrong answer?" height="600" >}}
            "##]],
        );
    }

    #[test]
    fn docusaurus_loads_the_script_from_its_config() {
        check(
            HostPlatform::Docusaurus,
            expect![[r##"
                # line for docusaurus.config.js
                scripts: [{src: 'https://example.org/faultline/embed.js', async: true}],
                # element
                <faultline-lab lab="cap" side="ap" lock="side" height="600">
                  <a href="https://example.org/faultline/labs/cap/?side=ap">CAP theorem: The network splits. Do you refuse to answer, or risk a wrong answer?</a>
                </faultline-lab>
                # iframe
                <iframe src="https://example.org/faultline/labs/cap/?embed=1&amp;side=ap&amp;lock=side&amp;fit=600" title="CAP theorem: The network splits. Do you refuse to answer, or risk a wrong answer?" width="100%" height="600" loading="lazy" allow="clipboard-write; fullscreen"></iframe>
            "##]],
        );
    }

    /// VitePress compiles each page as a Vue component: a `<script>` breaks its build, and `{{` would start an
    /// expression.
    #[test]
    fn vitepress_has_an_iframe_without_a_script() {
        let config = EmbedConfig::from_query("lab=availability&d={{a}}+99%25").0;
        let texts = HostPlatform::VitePress.snippets(&config, ROOT);
        assert!(
            texts.iter().all(|Snippet { text, .. }| text.starts_with("<iframe ") && !text.contains("{{")),
            "{texts:?}"
        );
    }

    #[test]
    fn every_platform_has_steps_and_snippets() {
        for (_, platform) in PLATFORMS {
            let texts = platform.snippets(&EmbedConfig::default(), ROOT);
            assert!(!platform.steps(&EmbedConfig::default()).is_empty() && !texts.is_empty(), "{platform:?}");
            for Snippet { name, text } in texts {
                assert!(text.ends_with('\n') && !text.contains("\n\n"), "{platform:?}, {name}");
            }
        }
    }
}
