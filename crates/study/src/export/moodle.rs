//! Exports Moodle XML (Moodle documentation, *Moodle XML format*).
//!
//! A numeric card becomes a numerical question with its tolerance, and an ordering card a matching question from step
//! to position. A card with choices becomes a single-answer multiple-choice question with feedback for each distractor.
//! A recall card becomes an essay question, with the answer in the information for graders. The card id is the
//! question's ID number in the question bank.

use faultline_platform::content::{Card, Inline};

use super::bank::{self, BankQuestion};
use super::{Choice, Export, choices, html, steps};

pub fn write(export: &Export) -> String {
    let mut xml = String::from("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<quiz>\n");
    let mut category = String::new();
    for entry in bank::questions(export) {
        if category != entry.category {
            category.clone_from(&entry.category);
            xml +=
                &format!("<question type=\"category\">{}</question>\n", element("category", &text_element(&category)));
        }
        xml += &question(export, &entry);
    }
    xml + "</quiz>\n"
}

fn question(export: &Export, entry: &BankQuestion) -> String {
    let BankQuestion { topic, card, .. } = *entry;
    let choices = choices(card);
    let steps = steps(card);
    let unit = entry.unit_note();
    let (kind, answers) = match &entry.number {
        Some((number, tolerance, _)) => ("numerical", numerical(number, tolerance)),
        None if !steps.is_empty() => ("matching", matching(export, &steps)),
        None if choices.is_empty() => ("essay", essay(export, card)),
        None => ("multichoice", multiple_choice(export, card, &choices)),
    };
    let prompt = format!("<p>{}{unit}</p>", html::html(&card.prompt, &export.root));
    let parts = [
        element("name", &text_element(&entry.name)),
        html_element("questiontext", &prompt),
        html_element("generalfeedback", &export.explanation_html(card)),
        "<defaultgrade>1</defaultgrade>\n<hidden>0</hidden>\n".to_owned(),
        element("idnumber", &html::escape(&entry.id)),
        answers,
        element("tags", &element("tag", &text_element(topic.id))),
    ];
    format!("<question type=\"{kind}\">\n{}</question>\n", parts.concat())
}

fn numerical(number: &str, margin: &str) -> String {
    let tolerance = element("tolerance", margin);
    format!("<answer fraction=\"100\" format=\"moodle_auto_format\">\n<text>{number}</text>{tolerance}</answer>\n")
}

/// Renders the subquestions that match each step to its position.
fn matching(export: &Export, steps: &[(usize, &'static [Inline])]) -> String {
    let step = |(at, text): &(usize, &'static [Inline])| {
        let position = element("answer", &text_element(&at.to_string()));
        format!(
            "<subquestion format=\"html\">{}{position}</subquestion>\n",
            text_element(&html::html(text, &export.root))
        )
    };
    "<shuffleanswers>true</shuffleanswers>\n".to_owned() + &steps.iter().map(step).collect::<String>()
}

fn essay(export: &Export, card: &Card) -> String {
    let answer = format!("<p>{}</p>", html::html(&card.answer, &export.root));
    let settings = "<responseformat>editor</responseformat>\n<responserequired>1</responserequired>\n\
                 <responsefieldlines>5</responsefieldlines>\n<attachments>0</attachments>\n";
    settings.to_owned() + &html_element("graderinfo", &answer)
}

fn multiple_choice(export: &Export, card: &Card, choices: &[Choice]) -> String {
    let is_shuffled = card.answer_index.is_none();
    let settings = format!(
        "<penalty>0.3333333</penalty>\n<single>true</single>\n<shuffleanswers>{is_shuffled}</shuffleanswers>\n\
         <answernumbering>ABCD</answernumbering>\n"
    );
    let answer = |choice: &Choice| {
        let fraction = if choice.is_right { 100 } else { 0 };
        let feedback_html = choice.feedback(&export.root).map_or_else(String::new, |text| format!("<p>{text}</p>"));
        let text = html::html(choice.text, &export.root);
        let text = text_element(&text);
        let feedback = html_element("feedback", &feedback_html);
        format!("<answer fraction=\"{fraction}\" format=\"html\">\n{text}{feedback}</answer>\n")
    };
    settings + &choices.iter().map(answer).collect::<String>()
}

fn element(name: &str, content: &str) -> String {
    format!("<{name}>{content}</{name}>\n")
}

/// Renders an element with HTML content.
fn html_element(name: &str, html: &str) -> String {
    format!("<{name} format=\"html\">{}</{name}>\n", text_element(html))
}

fn text_element(text: &str) -> String {
    format!("<text>{}</text>", html::escape(text))
}
