//! Renders an embed as a custom element, an iframe, a Markdown link or a URL.
//!
//! Values from the query are escaped for their context: HTML attribute, URL or Markdown. No snippet contains a blank
//! line, because that would end an HTML block in Markdown.

use faultline_platform::attachment;
use faultline_platform::content::Lab;
use faultline_platform::route::Route;
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};

use super::{CardSet, EmbedConfig, EmbedContent};

/// Characters that browsers tolerate in a URL but other software rejects.
const STRICT: &AsciiSet = &CONTROLS.add(b'|').add(b'\\').add(b'^').add(b'{').add(b'}');

/// Renders the `<faultline-lab>` custom element, which resizes to fit its content. It falls back to a link until the
/// script has loaded, or if scripts are off.
pub fn element(config: &EmbedConfig, root: &str) -> String {
    format!(
        "{}\n<faultline-lab {}>\n  <a href=\"{}\">{}</a>\n</faultline-lab>\n",
        script(root),
        attributes(config),
        escape_html(&page_url(config, root)),
        escape_html(&title(config)),
    )
}

/// Renders the `<script>` tag that defines the custom element. A page needs it only once.
pub fn script(root: &str) -> String {
    format!("<script src=\"{}embed.js\" async></script>", escape_html(root))
}

/// Formats the element's attributes: content, scenario and display options.
fn attributes(config: &EmbedConfig) -> String {
    let mut pairs: Vec<(&str, String)> = Vec::new();
    match &config.content {
        EmbedContent::Lab { lab, .. } => pairs.push(("lab", lab.id.to_owned())),
        // Chosen cards may come from any topic.
        EmbedContent::Card { .. } if config.route() == Route::Cards => {}
        EmbedContent::Card { topic, .. } => pairs.push(("topic", topic.id.to_owned())),
        EmbedContent::Task { challenge, .. } => pairs.push(("write", challenge.clone())),
        // A sheet is embedded as an iframe.
        EmbedContent::Sheet { .. } => {}
    }

    pairs.extend(config.story.as_ref().map(|story| (attachment::STORY, story.link.clone())));
    pairs.extend(config.scenario().iter().map(|(key, value)| (key.as_str(), value.clone())));
    // `write` has named a task's challenge already.
    pairs.extend(config.content_param().filter(|(key, _)| *key != "c").map(|(key, value)| (key, value.to_owned())));
    pairs.extend(config.settings().map(|(key, value)| (key as &str, value)));
    pairs.push(("height", config.height.to_string()));

    let pairs: Vec<String> = pairs.iter().map(|(key, value)| format!("{key}=\"{}\"", escape_html(value))).collect();
    pairs.join(" ")
}

/// Renders a plain iframe of fixed height.
pub fn iframe(config: &EmbedConfig, root: &str) -> String {
    format!(
        "<iframe src=\"{}\" title=\"{}\" width=\"100%\" height=\"{}\" loading=\"lazy\" \
         allow=\"clipboard-write; fullscreen\"></iframe>\n",
        escape_html(&iframe_url(config, root)),
        escape_html(&title(config)),
        config.height,
    )
}

/// Renders a Markdown link, for sites that do not allow iframes.
pub fn markdown(config: &EmbedConfig, root: &str) -> String {
    // Parentheses would end the URL.
    let url = link_url(config, root).replace('(', "%28").replace(')', "%29");
    format!("[{}]({url})\n", escape_markdown(&title(config)))
}

/// Returns the URL of the standalone page.
fn page_url(config: &EmbedConfig, root: &str) -> String {
    url(config, root, &config.page_query())
}

/// Returns the URL for a link, which keeps a goal and locks.
pub fn link_url(config: &EmbedConfig, root: &str) -> String {
    url(config, root, &config.link_query())
}

fn url(config: &EmbedConfig, root: &str, query: &str) -> String {
    let separator = if query.is_empty() { "" } else { "?" };
    let fragment = config.story.as_ref().map(|story| format!("#{}={}", attachment::STORY, story.link));
    format!(
        "{root}{}{separator}{}",
        config.route().path(),
        utf8_percent_encode(&(query.to_owned() + &fragment.unwrap_or_default()), STRICT)
    )
}

/// Returns the URL for the `src` of an iframe of fixed height.
pub fn iframe_url(config: &EmbedConfig, root: &str) -> String {
    let fit = if matches!(config.content, EmbedContent::Task { .. } | EmbedContent::Sheet { .. }) {
        String::new()
    } else {
        format!("&fit={}", config.height)
    };
    url(config, root, &(config.iframe_query() + &fit))
}

/// Returns the URL of a lab's oEmbed file. It exists only if the site was built with its public URL.
pub fn oembed_url(lab: &Lab, site: &str) -> String {
    format!("{site}oembed/{}.json", lab.id)
}

/// Returns the iframe's title.
pub fn title(config: &EmbedConfig) -> String {
    if let Some(story) = &config.story {
        return story.title.clone();
    }
    match &config.content {
        EmbedContent::Sheet { sheet, .. } => format!("Solve: {}", sheet.title),
        EmbedContent::Task { .. } => "A programming task".to_owned(),
        EmbedContent::Card { .. } if config.route() == Route::Cards => "Quiz cards".to_owned(),
        EmbedContent::Lab { lab, .. } => format!("{}: {}", lab.title, lab.question),
        EmbedContent::Card { topic, .. } if config.card_set == CardSet::One => format!("A question on {}", topic.title),
        EmbedContent::Card { topic, .. } => format!("Questions on {}", topic.title),
    }
}

/// Escapes text for a double-quoted HTML attribute or element content, and keeps it on one line. Braces would be
/// code in MDX and in templates.
pub fn escape_html(text: &str) -> String {
    let text = html_escape::encode_double_quoted_attribute(text).into_owned();
    ['\n', '\r', '{', '}'].into_iter().fold(text, |text, c| text.replace(c, &format!("&#{};", u32::from(c))))
}

/// Escapes text so that Markdown shows it as it is.
pub fn escape_markdown(text: &str) -> String {
    let escaped = |c: char| "\\`*_[]!#|$~".contains(c).then_some('\\').into_iter().chain([c]);
    escape_html(&text.chars().flat_map(escaped).collect::<String>())
}

#[cfg(test)]
mod tests {
    use expect_test::{Expect, expect};
    use proptest::prelude::*;

    use super::*;

    const ROOT: &str = "https://example.org/faultline/";

    fn parse(query: &str) -> EmbedConfig {
        EmbedConfig::from_query(query).0
    }

    fn check(query: &str, write: fn(&EmbedConfig, &str) -> String, expect: Expect) {
        expect.assert_eq(&write(&parse(query), ROOT));
    }

    #[test]
    fn an_element_carries_its_scenario_as_attributes_and_a_link_inside() {
        check(
            "lab=quorum&n=5&do=0+crash+r1&locked=n&hidden=take",
            element,
            expect![[r#"
                <script src="https://example.org/faultline/embed.js" async></script>
                <faultline-lab lab="quorum" n="5" do="0 crash r1" lock="n" hide="take" height="600">
                  <a href="https://example.org/faultline/labs/quorum/?n=5&amp;do=0+crash+r1">Quorums (N, W, R): How many replicas must answer before you can trust a read?</a>
                </faultline-lab>
            "#]],
        );
    }

    #[test]
    fn an_iframe_carries_everything_in_its_url() {
        check(
            "lab=availability&d=a+99%25+|+b+99%25&look=dark",
            iframe,
            expect![[r#"
                <iframe src="https://example.org/faultline/labs/availability/?embed=1&amp;d=a+99%25+%7C+b+99%25&amp;theme=dark&amp;fit=600" title="Availability in series and parallel: How often is a system down if its parts fail now and then?" width="100%" height="600" loading="lazy" allow="clipboard-write; fullscreen"></iframe>
            "#]],
        );
    }

    #[test]
    fn markdown_link_escapes_parentheses() {
        check(
            "lab=availability&d=a+99%25+>+(b+99%25)",
            markdown,
            expect![[r#"
                [Availability in series and parallel: How often is a system down if its parts fail now and then?](https://example.org/faultline/labs/availability/?d=a+99%25+%3E+%28b+99%25%29)
            "#]],
        );
    }

    proptest! {
        #[test]
        fn query_values_cannot_escape_their_context(value in "\\PC{0,40}|[<>\"'&\\n()\\[\\]`|]{0,20}") {
            let query = faultline_platform::query::write(&[("lab", "placement".to_owned()), ("own", value.clone()), ("aim", value)]);
            let config = parse(&query);
            for text in [element(&config, ROOT), iframe(&config, ROOT)] {
                let tags = text.matches('<').count();
                prop_assert_eq!(tags, text.matches('>').count(), "{}", text);
                prop_assert_eq!(tags, if text.starts_with("<iframe") { 2 } else { 6 }, "{}", text);
                prop_assert!(!text.contains("\n\n"), "{}", text);
            }
            let link = markdown(&config, ROOT);
            let url = link.split_once("](").map_or("", |(_, url)| url);
            prop_assert_eq!(url.find(['(', ')', '\n', ' ']), Some(url.len() - 2), "{}", link);
        }
    }
}
