//! What a screen reader gets in place of a picture or a formula.
//!
//! Most labs put their description in the `svg`'s name. The others render it just before the picture, and hide the
//! loose SVG text. It follows the page's renders rather than its animation frames. Cards, lesson figures and problems
//! use the same sentences as the name of their image.

use faultline_platform::format::join_words;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

/// Renders the description of a picture, which belongs just before it. It is not announced: "Describe" reads it.
pub fn description(text: String) -> Html {
    html! { <section class="hidden-name" data-description=""><p>{ dynamic_text(text) }</p></section> }
}

/// Renders a verdict's short form for the eye, and the same verdict as a `sentence` for screen readers.
pub fn headline(short_form: Html, sentence: String) -> Html {
    html! { <><span class="hidden-name">{ dynamic_text(sentence + " ") }</span><b aria-hidden="true">{ short_form }</b></> }
}

/// Says whether two quorums are large enough to overlap: `R plus W is 4, greater than N, 3.`
pub fn overlap_sentence((sum_name, sum): (&str, u32), (total_name, total): (&str, u32)) -> String {
    let negation = if sum > total { "" } else { "not " };
    format!("{sum_name} is {sum}, {negation}greater than {total_name}, {total}.")
}

/// Words what is said of one subject and of several, such as `["holds 2", "hold 2"]`.
pub type Predicate = [String; 2];

/// Returns one sentence for each distinct predicate, about all the subjects that have it.
pub fn grouped_sentences(statements: impl IntoIterator<Item = (String, Predicate)>) -> Vec<String> {
    let mut groups: Vec<(Vec<String>, Predicate)> = Vec::new();
    for (subject, predicate) in statements {
        match groups.iter_mut().find(|(_, other)| *other == predicate) {
            Some((subjects, _)) => subjects.push(subject),
            None => groups.push((vec![subject], predicate)),
        }
    }
    let sentence = |(subjects, [singular, plural]): &(Vec<String>, Predicate)| {
        format!("{} {}.", join_words(subjects, "and"), if subjects.len() == 1 { singular } else { plural })
    };
    groups.iter().map(sentence).collect()
}

/// Says what a server stores, and whether it is down.
pub fn holding(values: &str, is_down: bool) -> Predicate {
    if is_down {
        [format!("is down, and holds {values}"), format!("are down, and hold {values}")]
    } else {
        [format!("holds {values}"), format!("hold {values}")]
    }
}

/// Rewrites a value of the text notation in words: `x={bread, milk}` becomes `the set of bread, milk for key x`.
pub fn value_in_words(text: &str) -> String {
    if let Some((key, value)) = text.split_once('=') {
        return format!("{} for key {key}", value_in_words(value));
    }
    text.replace("{}", "an empty set").replace('{', "the set of ").replace('}', "").replace(" | ", " and ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn subjects_with_the_same_predicate_share_a_sentence() {
        let servers = [("A", "2", false), ("B", "1", true), ("C", "2", false)];
        let statements = servers.map(|(name, value, is_down)| (name.to_owned(), holding(value, is_down)));
        assert_eq!(grouped_sentences(statements), ["A and C hold 2.", "B is down, and holds 1."]);
    }

    #[test]
    fn values_lose_their_notation() {
        assert_eq!(
            ["7", "y=2", "cart={bread, milk}", "{}"].map(value_in_words),
            ["7", "2 for key y", "the set of bread, milk for key cart", "an empty set"]
        );
    }
}
