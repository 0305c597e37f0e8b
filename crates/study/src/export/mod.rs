//! Exports a selection of cards for Anki, Moodle (XML or GIFT) or a spreadsheet.
//!
//! An export has the same texts as the site: question, answer and explanation, and for each distractor its
//! misconception and why it is wrong. Choices are in a fixed order. Every card keeps its id, so a second import can
//! update the first.
//!
//! Links point to the site that made the export, so a card in Anki still opens its run.
//!
//! Numeric templates are instantiated with fixed seeds, because the other tools cannot generate values. An ordering
//! card becomes a matching question from step to position. A prediction becomes a multiple-choice question with a link
//! to the run.
//!
//! Images and the student's review history are not exported.

mod anki;
mod bank;
mod csv;
mod gift;
mod html;
mod moodle;

use faultline_platform::content::{Card, CardKind, Feedback, Inline, Topic, feedback_for};
use faultline_platform::query;

use crate::practice::NumericQuestion;
use crate::shuffle::{printed_order, shuffled_steps};

/// Cards to be exported.
#[derive(Debug, Clone)]
pub struct Export {
    /// The cards in output order, each with its topic.
    pub cards: Vec<(&'static Topic, &'static Card)>,
    /// Absolute URL of the site root, with a trailing slash.
    pub root: String,
}

/// An export file format.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Format {
    /// Anki's text import format, with the built-in note type *Basic*.
    Anki,
    /// Moodle XML.
    Moodle,
    /// GIFT, which Moodle and other LMSs import.
    Gift,
    /// CSV (RFC 4180).
    Csv,
}

/// One option of a multiple-choice card.
struct Choice {
    text: &'static [Inline],
    is_right: bool,
    /// Feedback for a distractor.
    note: Option<Feedback<'static>>,
}

impl Choice {
    /// Renders the feedback as HTML. Returns `None` if there is none, as for the correct option.
    fn feedback(&self, root: &str) -> Option<String> {
        let note = self.note?;
        Some(format!("{}{}", html::escape(&note.lead_in()), html::html(note.because, root)))
    }
}

impl Format {
    /// Returns the file name and MIME type.
    pub fn file(self) -> (&'static str, &'static str) {
        match self {
            Format::Anki => ("faultline-anki.txt", "text/plain"),
            Format::Moodle => ("faultline-moodle.xml", "application/xml"),
            Format::Gift => ("faultline-gift.txt", "text/plain"),
            Format::Csv => ("faultline-cards.csv", "text/csv"),
        }
    }

    /// Serialises the cards in this format.
    pub fn write(self, export: &Export) -> String {
        match self {
            Format::Anki => anki::write(&export.instantiated()),
            Format::Moodle => moodle::write(export),
            Format::Gift => gift::write(export),
            Format::Csv => csv::write(&export.instantiated()),
        }
    }
}

impl Export {
    /// Returns a copy with all numeric templates instantiated.
    fn instantiated(&self) -> Export {
        let instantiate =
            |card: &'static Card| NumericQuestion::from_card(card, SEED).map_or(card, |numeric| numeric.card(card));
        Export {
            cards: self.cards.iter().map(|(topic, card)| (*topic, instantiate(card))).collect(),
            root: self.root.clone(),
        }
    }

    /// Returns the URL of the run that demonstrates a card.
    fn run_url(&self, card: &Card) -> Option<String> {
        let evidence = card.evidence.as_ref()?;
        Some(format!("{}labs/{}/?{}", self.root, evidence.lab, query::encode_scene(&evidence.scenario)))
    }

    /// Renders the explanation and the link to the run as HTML.
    fn explanation_html(&self, card: &Card) -> String {
        let mut html = String::new();
        if !card.why.is_empty() {
            html += &format!("<p>{}</p>", html::html(&card.why, &self.root));
        }
        if let Some(run) = self.run_url(card) {
            html += &format!("<p><a href=\"{}\">{RUN_LINK_TEXT}</a></p>", html::escape(&run));
        }
        html
    }
}

/// The seed for numeric cards in exports and worksheets.
pub const SEED: u64 = 1;
const RUN_LINK_TEXT: &str = "See it in the lab";
/// Name of the parent deck or category in the target tool.
const COLLECTION: &str = "Faultline";

/// Returns an ordering card's steps, shuffled, each with its 1-based correct position. Empty for other
/// cards.
pub fn steps(card: &'static Card) -> Vec<(usize, &'static [Inline])> {
    let CardKind::Order(steps) = &card.kind else { return Vec::new() };
    shuffled_steps(steps.len(), &card.id).into_iter().map(|at| (at + 1, steps[at].as_slice())).collect()
}

/// Returns a card's choices in their printed order. Empty for other cards.
fn choices(card: &'static Card) -> Vec<Choice> {
    if card.distractors.is_empty() {
        return Vec::new();
    }
    let choice = |at: usize| match at.checked_sub(1).map(|at| &card.distractors[at]) {
        None => Choice { text: &card.answer, is_right: true, note: None },
        Some(wrong) => Choice { text: &wrong.text, is_right: false, note: feedback_for(wrong) },
    };
    printed_order(card).into_iter().map(choice).collect()
}

#[cfg(test)]
mod tests {
    use expect_test::{Expect, expect};
    use faultline_platform::content::{self, TextBundle};

    use super::*;
    use crate::decks;

    const FORMATS: [Format; 4] = [Format::Anki, Format::Moodle, Format::Gift, Format::Csv];

    pub fn export(ids: &[&str]) -> Export {
        let lookup = |topic: &'static Topic| {
            let cards = TextBundle::Cards(topic).texts().map_or(&[][..], |texts| &texts.cards);
            cards.iter().map(move |card| (topic, card))
        };
        let all = content::published_topics().flat_map(lookup);
        let cards = all.filter(|(_, card)| ids.is_empty() || ids.contains(&card.id.as_str())).collect();
        Export { cards, root: "https://example.org/f/".to_owned() }
    }

    fn check(format: Format, ids: &[&str], expect: Expect) {
        // Source literals contain no carriage returns.
        expect.assert_eq(&format.write(&export(ids)).replace(['\r', '\u{feff}'], ""));
    }

    const CHOICE: &str = "nines-four-a-week";

    #[test]
    fn a_multiple_choice_card_exports_in_each_format() {
        check(
            Format::Gift,
            &[CHOICE],
            expect![[r#"
                $CATEGORY: top/Faultline/Availability in series and parallel

                // [id:nines-four-a-week]
                ::A table lists the downtime that 99.99 % allows\: 52 min 35.7 s a year, …::[html]<p>A table lists the downtime that 99.99 % allows\: 52 min 35.7 s a year, 4 min 23 s a month, 1 min 5 s a week, 8.6 s a day. Which entry is wrong?</p> {
                  =The week\: it should say 1 min 0.5 s
                  ~The month\: it should say 5 min 15 s#<p>Common mistake\: “A month is about a tenth of a year” In fact\: A month is a twelfth of a year. For a budget in minutes, the difference matters.</p>
                  ~None of them\: the four figures agree#<p>Common mistake\: “If a figure is in print, somebody has checked it” In fact\: Tables are copied with their mistakes. A quick test helps\: a week must have seven times the downtime of a day.</p>
                  ####<p>A week allows seven times 8.64 s, which is 60.5 s of downtime. Always check such tables, because <a href\="https\://example.org/f/doubts/?doubt\=four-nines-a-week">this error was published</a>.</p><p><a href\="https\://example.org/f/labs/availability/?d\=service+99.99%25">See it in the lab</a></p>
                }

            "#]],
        );
        check(
            Format::Csv,
            &[CHOICE],
            expect![[r#"
                id,topic,question,answer,why,wrong 1,why wrong 1,wrong 2,why wrong 2
                nines-four-a-week,Availability in series and parallel,"A table lists the downtime that 99.99 % allows: 52 min 35.7 s a year, 4 min 23 s a month, 1 min 5 s a week, 8.6 s a day. Which entry is wrong?",The week: it should say 1 min 0.5 s,"A week allows seven times 8.64 s, which is 60.5 s of downtime. Always check such tables, because this error was published.",The month: it should say 5 min 15 s,"Common mistake: “A month is about a tenth of a year” In fact: A month is a twelfth of a year. For a budget in minutes, the difference matters.",None of them: the four figures agree,"Common mistake: “If a figure is in print, somebody has checked it” In fact: Tables are copied with their mistakes. A quick test helps: a week must have seven times the downtime of a day."
            "#]],
        );
        check(
            Format::Anki,
            &[CHOICE],
            expect![[r##"
                #separator:tab
                #html:true
                #notetype:Basic
                #guid column:1
                #deck column:2
                #tags column:5
                faultline-nines-four-a-week	Faultline::Availability in series and parallel	"<p>A table lists the downtime that 99.99 % allows: 52 min 35.7 s a year, 4 min 23 s a month, 1 min 5 s a week, 8.6 s a day. Which entry is wrong?</p><ol type=""A""><li>The week: it should say 1 min 0.5 s</li><li>The month: it should say 5 min 15 s</li><li>None of them: the four figures agree</li></ol>"	"<p>The week: it should say 1 min 0.5 s</p><p>A week allows seven times 8.64 s, which is 60.5 s of downtime. Always check such tables, because <a href=""https://example.org/f/doubts/?doubt=four-nines-a-week"">this error was published</a>.</p><p><a href=""https://example.org/f/labs/availability/?d=service+99.99%25"">See it in the lab</a></p><ol type=""A""><li>✓</li><li>✗ Common mistake: “A month is about a tenth of a year” In fact: A month is a twelfth of a year. For a budget in minutes, the difference matters.</li><li>✗ Common mistake: “If a figure is in print, somebody has checked it” In fact: Tables are copied with their mistakes. A quick test helps: a week must have seven times the downtime of a day.</li></ol>"	faultline reliability
            "##]],
        );
        check(
            Format::Moodle,
            &[CHOICE],
            expect![[r#"
                <?xml version="1.0" encoding="UTF-8"?>
                <quiz>
                <question type="category"><category><text>top/Faultline/Availability in series and parallel</text></category>
                </question>
                <question type="multichoice">
                <name><text>A table lists the downtime that 99.99 % allows: 52 min 35.7 s a year, …</text></name>
                <questiontext format="html"><text>&lt;p&gt;A table lists the downtime that 99.99 % allows: 52 min 35.7 s a year, 4 min 23 s a month, 1 min 5 s a week, 8.6 s a day. Which entry is wrong?&lt;/p&gt;</text></questiontext>
                <generalfeedback format="html"><text>&lt;p&gt;A week allows seven times 8.64 s, which is 60.5 s of downtime. Always check such tables, because &lt;a href=&quot;https://example.org/f/doubts/?doubt=four-nines-a-week&quot;&gt;this error was published&lt;/a&gt;.&lt;/p&gt;&lt;p&gt;&lt;a href=&quot;https://example.org/f/labs/availability/?d=service+99.99%25&quot;&gt;See it in the lab&lt;/a&gt;&lt;/p&gt;</text></generalfeedback>
                <defaultgrade>1</defaultgrade>
                <hidden>0</hidden>
                <idnumber>nines-four-a-week</idnumber>
                <penalty>0.3333333</penalty>
                <single>true</single>
                <shuffleanswers>true</shuffleanswers>
                <answernumbering>ABCD</answernumbering>
                <answer fraction="100" format="html">
                <text>The week: it should say 1 min 0.5 s</text><feedback format="html"><text></text></feedback>
                </answer>
                <answer fraction="0" format="html">
                <text>The month: it should say 5 min 15 s</text><feedback format="html"><text>&lt;p&gt;Common mistake: “A month is about a tenth of a year” In fact: A month is a twelfth of a year. For a budget in minutes, the difference matters.&lt;/p&gt;</text></feedback>
                </answer>
                <answer fraction="0" format="html">
                <text>None of them: the four figures agree</text><feedback format="html"><text>&lt;p&gt;Common mistake: “If a figure is in print, somebody has checked it” In fact: Tables are copied with their mistakes. A quick test helps: a week must have seven times the downtime of a day.&lt;/p&gt;</text></feedback>
                </answer>
                <tags><tag><text>reliability</text></tag>
                </tags>
                </question>
                </quiz>
            "#]],
        );
    }

    #[test]
    fn the_other_card_kinds_export_in_each_format() {
        let all = export(&[]);
        let lookup = |predicate: fn(&CardKind) -> bool| all.cards.iter().find(|(_, card)| predicate(&card.kind));
        let kinds: [fn(&CardKind) -> bool; 3] = [
            |kind| matches!(kind, CardKind::Numeric(_)),
            |kind| matches!(kind, CardKind::Order(_)),
            |kind| matches!(kind, CardKind::Predict(_)),
        ];
        for (at, found) in kinds.into_iter().map(lookup).enumerate() {
            let Some((_, card)) = found else { continue };
            let text = |format: Format| format.write(&export(&[&card.id]));
            assert!(
                !FORMATS.iter().any(|format| text(*format).contains("{answer}")),
                "{} has unfilled placeholders",
                card.id
            );
            let moodle = ["type=\"numerical\"", "type=\"matching\"", "type=\"multichoice\""][at];
            assert!(text(Format::Moodle).contains(moodle), "{}", text(Format::Moodle));
            let gift = ["{\n  #", " -> 1\n", "  ~"][at];
            assert!(text(Format::Gift).contains(gift), "{}", text(Format::Gift));
            let anki = ["<p>", "<ul><li>", "<ol type"][at];
            assert!(text(Format::Anki).contains(anki), "{}", text(Format::Anki));
        }
    }

    /// Builds an export from a user deck in CSV.
    fn deck_export(table: &str) -> Export {
        let deck = decks::deck_to_topic(&decks::csv::parse_stored(table).into_deck("x.csv", 0));
        let topic = content::published_topics().next().expect("a topic");
        let cards = Box::leak(Box::new(deck.texts.cards)).iter().map(|card| (topic, card));
        Export { cards: cards.collect(), root: "https://example.org/f/".to_owned() }
    }

    #[test]
    fn csv_escapes_formulas_and_keeps_all_steps() {
        let export = deck_export("id,question,answer\na,=0,+1 copy\nb,@Transactional,-\n");
        let text = Format::Csv.write(&export);
        assert!(text.starts_with("\u{feff}id,"), "Excel needs the BOM to detect UTF-8");
        assert!(text.contains(",'=0,'+1 copy,") && text.contains(",'@Transactional,'-,"), "{text}");
        let steps = deck_export("id,question,step 1,step 2,step 3\na,In which order?,one,a -> b,three\n");
        let text = Format::Csv.write(&steps);
        assert!(text.contains(",why,step 1,step 2,step 3\r\n") && text.contains(",one,a -> b,three\r\n"), "{text}");
        // The export can be imported as a user deck.
        let reimported =
            decks::parse("x.csv", &text[3..].replace('\r', ""), Default::default()).expect("the file is unambiguous");
        assert!(
            reimported.errors.is_empty() && reimported.cards[0].fields().iter().any(|field| field.text == "a -> b")
        );
        // GIFT allows one arrow per line, between a step and its position.
        let text = Format::Gift.write(&steps);
        assert!(text.contains("  =a -&gt; b -> 2\n"), "{text}");
    }

    #[test]
    fn units_are_named_only_in_auto_graded_formats() {
        let export = deck_export("id,question,answer,unit\na,How long?,90 s,duration\n");
        let asks = FORMATS.map(|format| format.write(&export).contains("(Answer in seconds.)"));
        assert_eq!(asks, [false, true, true, false], "{:?}", FORMATS);
        assert!(Format::Moodle.write(&export).contains("type=\"numerical\""));
    }

    #[test]
    fn every_card_is_in_every_file_under_its_own_id() {
        let all = export(&[]);
        for format in FORMATS {
            let text = format.write(&all);
            for (_, card) in &all.cards {
                assert!(text.contains(&card.id), "{format:?} has no {}", card.id);
            }
        }
    }

    #[test]
    fn special_characters_are_escaped() {
        assert_eq!(html::escape("a < b & \"c\" > d"), "a &lt; b &amp; &quot;c&quot; &gt; d");
    }
}
