//! Exports Moodle XML (Moodle documentation, *Moodle XML format*): one category per topic and one question per card.
//!
//! A numeric card becomes a numerical question with its tolerance, and an ordering card a matching question from step
//! to position. A card with choices becomes a single-answer multiple-choice question with feedback for each distractor.
//! A recall card becomes an essay question, with the answer in the information for graders. The card id is the
//! question's ID number in the question bank.

use super::{COLLECTION, Choice, Export, choices, html, number, steps};
use crate::content::{Card, Inline, Topic};

pub fn write(export: &Export) -> String {
    let mut xml = String::from("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<quiz>\n");
    let mut category = "";
    for (topic, card) in &export.cards {
        if category != topic.id {
            category = topic.id;
            xml += &in_category(topic);
        }
        xml += &question(export, topic, card);
    }
    xml + "</quiz>\n"
}

fn in_category(topic: &Topic) -> String {
    let path = format!("$course$/top/{COLLECTION}/{}", topic.title.replace('/', "//"));
    format!("<question type=\"category\">{}</question>\n", element("category", &plain_text(&path)))
}

fn question(export: &Export, topic: &Topic, card: &'static Card) -> String {
    let choices = choices(card);
    let (number, steps) = (number(card), steps(card));
    let measure = number.as_ref().map_or_else(String::new, |(_, _, measure)| format!(" ({measure})"));
    let (kind, answers) = match number {
        Some((number, off, _)) => ("numerical", numerical(&number, &off)),
        None if !steps.is_empty() => ("matching", matching(export, &steps)),
        None if choices.is_empty() => ("essay", essay(export, card)),
        None => ("multichoice", multiple_choice(export, &choices)),
    };
    let prompt = format!("<p>{}{measure}</p>", html::html(&card.prompt, &export.root));
    let parts = [
        element("name", &plain_text(&card.id)),
        formatted("questiontext", &prompt),
        formatted("generalfeedback", &export.after(card)),
        "<defaultgrade>1</defaultgrade>\n<hidden>0</hidden>\n".to_owned(),
        element("idnumber", &html::escaped(&card.id)),
        answers,
        element("tags", &element("tag", &plain_text(topic.id))),
    ];
    format!("<question type=\"{kind}\">\n{}</question>\n", parts.concat())
}

fn numerical(number: &str, off: &str) -> String {
    let tolerance = element("tolerance", off);
    format!("<answer fraction=\"100\" format=\"moodle_auto_format\">\n<text>{number}</text>{tolerance}</answer>\n")
}

/// Renders the subquestions that match each step to its position.
fn matching(export: &Export, steps: &[(usize, &'static [Inline])]) -> String {
    let step = |(at, text): &(usize, &'static [Inline])| {
        let place = element("answer", &plain_text(&at.to_string()));
        format!("<subquestion format=\"html\">{}{place}</subquestion>\n", plain_text(&html::html(text, &export.root)))
    };
    "<shuffleanswers>true</shuffleanswers>\n".to_owned() + &steps.iter().map(step).collect::<String>()
}

fn essay(export: &Export, card: &Card) -> String {
    let answer = format!("<p>{}</p>", html::html(&card.answer, &export.root));
    let shape = "<responseformat>editor</responseformat>\n<responserequired>1</responserequired>\n\
                 <responsefieldlines>5</responsefieldlines>\n<attachments>0</attachments>\n";
    shape.to_owned() + &formatted("graderinfo", &answer)
}

fn multiple_choice(export: &Export, choices: &[Choice]) -> String {
    let shape = "<penalty>0.3333333</penalty>\n<single>true</single>\n<shuffleanswers>true</shuffleanswers>\n\
                 <answernumbering>ABCD</answernumbering>\n";
    let answer = |choice: &Choice| {
        let fraction = if choice.is_right { 100 } else { 0 };
        let why = choice.fault(&export.root).map_or_else(String::new, |fault| format!("<p>{fault}</p>"));
        let text = html::html(choice.text, &export.root);
        let (text, feedback) = (plain_text(&text), formatted("feedback", &why));
        format!("<answer fraction=\"{fraction}\" format=\"html\">\n{text}{feedback}</answer>\n")
    };
    shape.to_owned() + &choices.iter().map(answer).collect::<String>()
}

fn element(name: &str, content: &str) -> String {
    format!("<{name}>{content}</{name}>\n")
}

/// Renders an element with HTML content.
fn formatted(name: &str, html: &str) -> String {
    format!("<{name} format=\"html\">{}</{name}>\n", plain_text(html))
}

fn plain_text(text: &str) -> String {
    format!("<text>{}</text>", html::escaped(text))
}
