//! The content compiler's diagnostics: each must give the file, line, problem and fix.
//!
//! Each test breaks one file in a small valid content folder and checks the output.

use expect_test::{Expect, expect};

use crate::project::TemporaryFolder;

/// A valid content folder with one topic, one card and one preset.
const VALID: &[(&str, &str)] = &[
    (
        "topics.toml",
        r#"[[topic]]
id = "reliability"
title = "Reliability"
question = "How often?"
summary = "A summary."
state = "open"
pillars = ["availability"]

[[part]]
title = "Basics"
tagline = "Parts fail."
topics = ["reliability"]
"#,
    ),
    ("pillars.toml", "[[pillar]]\nid = \"availability\"\ntitle = \"Availability\"\nline = \"It answers.\"\n"),
    ("glossary.toml", "[[term]]\nid = \"mtbf\"\ntitle = \"MTBF\"\ndefinition = \"A mean time.\"\n"),
    (
        "misconceptions.toml",
        "[[misconception]]\nid = \"nines-are-linear\"\nname = \"Nines are linear\"\nexplanation = \"They are logarithms.\"\n",
    ),
    ("labs.toml", LAB),
    ("doubts.toml", ""),
    ("editions.toml", ""),
    ("worksheets.toml", ""),
    ("finds.toml", ""),
    ("tonight.toml", ""),
    ("syllabus.toml", "[[entry]]\nid = \"rp-nines\"\nsource = \"a-note\"\nprompt = \"What are nines?\"\n"),
    ("reliability/concept.md", "## Nines {#nines covers=rp-nines}\n\nThe [MTBF](term:mtbf) is a mean.\n"),
    ("reliability/cards.toml", CARD),
    ("reliability/stories.toml", STORY),
    (
        "reliability/presets.toml",
        r#"[[presets]]
id = "pair"
title = "A pair"
claim = "Two are better."
scenario = "d=a 99% | b 99%"
question = "Better?"
choices = ["Yes", "No"]
correct = 0
shows = ["99.99 %"]
"#,
    ),
];

const LAB: &str = r#"[[lab]]
id = "availability"
topic = "reliability"
title = "Availability"
question = "How often?"
guide = { minutes = 5, aim = "Multiply.", belief = "Nines add up.", ask = "How long?" }
"#;

const STORY: &str = r#"[[stories]]
lab = "availability"
listed = ["pair"]

[[stories.steps]]
say = "Two are better."
next = "On"
scenario = "d=a 99% | b 99%"
shows = ["99.99 %"]
"#;

const CARD: &str = r#"[[cards]]
id = "nines"
syllabus = ["rp-nines"]
prompt = "How many nines has 99.9 %?"
answer = "Three"
distractors = [{ text = "Two and a half", misconception = "nines-are-linear" }]
evidence = { lab = "availability", scenario = "d=a 99.9%", shows = ["Nines: 3.00"] }
"#;

/// Loads the valid folder with one file replaced, and checks the diagnostics.
fn check(file: &str, text: &str, expect: Expect) {
    let folder = TemporaryFolder::new("content");
    for (path, text) in VALID {
        folder.write(path, text);
    }
    folder.write(file, text);
    let report = match faultline_content::load(folder.path()) {
        Ok(_) => "no errors".to_owned(),
        Err(diagnostics) => diagnostics.iter().map(|diagnostic| format!("{diagnostic}\n")).collect(),
    };
    expect.assert_eq(&report);
}

fn check_card(from: &str, to: &str, expect: Expect) {
    assert!(CARD.contains(from), "the card has no `{from}` to replace");
    check("reliability/cards.toml", &CARD.replace(from, to), expect);
}

#[test]
fn a_lab_needs_one_story_with_assertions() {
    check(
        "reliability/stories.toml",
        "",
        expect![[r#"
        content/reliability/stories.toml:0: needs exactly one story for the lab `availability`
    "#]],
    );
    let broken = STORY.replace("shows = [\"99.99 %\"]", "shows = []\nenough = [\"2\"]");
    check(
        "reliability/stories.toml",
        &broken,
        expect![[r#"
        content/reliability/stories.toml:2: `availability` has no assertions in step 1: add `shows` or `never_shows`
        content/reliability/stories.toml:2: `availability` sets `enough` without a setting in step 1: add `control`
    "#]],
    );
}

#[test]
fn a_lab_lists_its_own_challenges_once_each() {
    check(
        "reliability/stories.toml",
        &STORY.replace("listed = [\"pair\"]", ""),
        expect![[r#"
        content/reliability/stories.toml:2: `availability` needs `listed`, with the ids of one to eight challenges
    "#]],
    );
    check(
        "reliability/stories.toml",
        &STORY.replace("\"pair\"", r#""pair", "pair", "trio""#),
        expect![[r#"
        content/reliability/stories.toml:2: `availability` lists `pair` twice
        content/reliability/stories.toml:2: `availability` lists `trio`, which is not one of this lab's challenges in presets.toml
    "#]],
    );
}

#[test]
fn a_story_question_must_come_between_two_runs() {
    let question = "\n[[stories.steps]]\nsay = \"Better?\"\nchoices = [{ text = \"Yes\", shows = \"99.99 %\" }]\nthen = \"Yes.\"\n";
    check(
        "reliability/stories.toml",
        &format!("{STORY}{question}"),
        expect![[r#"
        content/reliability/stories.toml:2: `availability` asks a question in step 2, which needs a run before and after it
        content/reliability/stories.toml:2: `availability` asks a question in step 2: remove `then`, `next`, `control` and `enough`
        content/reliability/stories.toml:2: `availability` has 1 choices in step 2; a question has two to four
    "#]],
    );
}

#[test]
fn a_valid_folder_has_no_errors() {
    check("reliability/cards.toml", CARD, expect!["no errors"]);
}

#[test]
fn a_misspelt_key() {
    check_card(
        "distractors =",
        "distractor =",
        expect![[r#"
            content/reliability/cards.toml:6: unknown field `distractor`, expected one of `id`, `syllabus`, `prompt`, `answer`, `why`, `distractors`, `numeric`, `order`, `predict`, `evidence`, `term`, `picture`, `tier`, `studied_in`
        "#]],
    );
}

#[test]
fn a_misspelt_evidence_key() {
    check_card(
        "shows = [\"Nines: 3.00\"]",
        "shows = [\"Nines: 3.00\"], never_show = [\"Nines: 4\"]",
        expect![[r#"
        content/reliability/cards.toml:7: unknown field `never_show`, expected one of `lab`, `scenario`, `shows`, `never_shows`
    "#]],
    );
}

#[test]
fn a_missing_key() {
    check_card(
        "answer = \"Three\"\n",
        "",
        expect![[r#"
        content/reliability/cards.toml:2: `nines` needs an answer, such as `answer = "Three"`
    "#]],
    );
}

#[test]
fn invalid_toml() {
    check_card(
        "\"Three\"",
        "Three",
        expect![[r#"
        content/reliability/cards.toml:5: invalid boolean, expected `true`
    "#]],
    );
}

#[test]
fn a_duplicate_id() {
    check(
        "reliability/cards.toml",
        &format!("{CARD}\n{CARD}"),
        expect![[r#"
        content/reliability/cards.toml:10: `nines` is already a card id in `reliability`; ids must be unique across topics
    "#]],
    );
    let term = "[[term]]\nid = \"mtbf\"\ntitle = \"MTBF\"\ndefinition = \"A mean time.\"\n";
    check(
        "glossary.toml",
        &format!("{term}\n{term}"),
        expect![[r#"
        content/glossary.toml:7: `mtbf` is defined twice in this file
    "#]],
    );
}

#[test]
fn an_id_that_is_not_url_safe() {
    check_card(
        "id = \"nines\"",
        "id = \"The Nines\"",
        expect![[r#"
        content/reliability/cards.toml:2: `The Nines` is not a valid id; use lowercase letters, digits and hyphens, such as `two-in-parallel`
    "#]],
    );
}

#[test]
fn a_link_to_an_unknown_term() {
    check_card(
        "\"Three\"",
        "\"Three, see [MTBF](term:mtfb)\"",
        expect![[r#"
        content/reliability/cards.toml:2: `nines` names the term `mtfb`, which does not exist; the nearest is `mtbf`
    "#]],
    );
}

#[test]
fn a_link_without_a_scheme() {
    check(
        "reliability/concept.md",
        "## Nines {#nines}\n\n[here](../lab)\n",
        expect![[r#"
        content/reliability/concept.md:3: a link must start with term:, topic:, lab:, cards:, doubt: or https:, such as `term:mtbf`, not `../lab`
    "#]],
    );
}

#[test]
fn an_unknown_misconception_suggests_the_nearest_id() {
    check_card(
        "misconception = \"nines-are-linear\"",
        "misconception = \"nines-are-liner\"",
        expect![[r#"
        content/reliability/cards.toml:2: `nines` names the misconception `nines-are-liner`, which does not exist; the nearest is `nines-are-linear`
    "#]],
    );
}

#[test]
fn an_unknown_syllabus_entry() {
    check_card(
        "[\"rp-nines\"]",
        "[\"rp-nine\"]",
        expect![[r#"
        content/reliability/cards.toml:2: `nines` names the syllabus entry `rp-nine`, which does not exist; the nearest is `rp-nines`
    "#]],
    );
    check(
        "reliability/concept.md",
        "## Nines {#nines covers=rp-ninez}\n",
        expect![[r#"
        content/reliability/concept.md:1: names the syllabus entry `rp-ninez`, which does not exist; the nearest is `rp-nines`
    "#]],
    );
}

#[test]
fn a_card_without_a_syllabus_entry() {
    check_card(
        "[\"rp-nines\"]",
        "[]",
        expect![[r#"
        content/reliability/cards.toml:2: `nines` needs at least one syllabus entry
    "#]],
    );
}

#[test]
fn an_unknown_lab() {
    check_card(
        "lab = \"availability\"",
        "lab = \"availabilty\"",
        expect![[r#"
        content/reliability/cards.toml:2: `nines` names the lab `availabilty`, which does not exist; the nearest is `availability`
    "#]],
    );
}

#[test]
fn evidence_without_assertions() {
    check_card(
        ", shows = [\"Nines: 3.00\"]",
        "",
        expect![[r#"
        content/reliability/cards.toml:2: `nines` has evidence with no assertions: add `shows` or `never_shows`
    "#]],
    );
}

/// Replaces the valid card with one of another kind, and checks the diagnostics.
fn check_kind(rest: &str, expect: Expect) {
    let head = "[[cards]]\nid = \"nines\"\nsyllabus = [\"rp-nines\"]\n";
    check("reliability/cards.toml", &format!("{head}{rest}"), expect);
}

const NUMERIC: &str = r#"prompt = "Up {availability} %: how long down a year?"
answer = "{answer}: {working}"
numeric = { model = "downtime", draw = { availability = ["99", "99.9"], period = ["year"] }, unit = "duration", tolerance = "1%" }
evidence = { lab = "availability", scenario = "d=a {availability}%", shows = ["Downtime per year: {answer}"] }
"#;
const ORDER: &str = "prompt = \"In which order?\"\norder = [\"First\", \"second\", \"third\"]\n";
const PREDICT: &str = r#"prompt = "Two of 99 %: what do they reach?"
[cards.predict]
lab = "availability"
scenario = "d=a 99% | b 99%"
choices = [
  { text = "99.99 %", shows = "Availability: 99.99 %" },
  { text = "98.01 %", shows = "Availability: 98.01 %", misconception = "nines-are-linear" },
]
"#;

#[test]
fn valid_cards_of_every_kind() {
    for card in [NUMERIC, ORDER, PREDICT] {
        check_kind(card, expect!["no errors"]);
    }
}

#[test]
fn a_numeric_card_that_does_not_match_its_formula() {
    check_kind(
        &NUMERIC.replace("\"downtime\"", "\"dwntime\""),
        expect![[r#"
            content/reliability/cards.toml:2: `nines` names the model `dwntime`, which does not exist; the nearest is `downtime`
        "#]],
    );
    check_kind(
        &NUMERIC.replace(", period = [\"year\"]", ""),
        expect![[r#"
        content/reliability/cards.toml:2: `nines` has no `draw` values for `period`, which the model `downtime` needs
    "#]],
    );
    check_kind(
        &NUMERIC.replace("\"duration\"", "\"percent\""),
        expect![[r#"
            content/reliability/cards.toml:2: `nines` has the unit `percent`; the model `downtime` needs duration or ms
        "#]],
    );
    check_kind(
        &NUMERIC.replace("\"duration\"", "\"minutes\""),
        expect![[r#"
            content/reliability/cards.toml:2: `nines` has the unit `minutes`; expected one of duration, percent, count, share, ms
        "#]],
    );
}

#[test]
fn a_numeric_card_with_missing_or_undefined_placeholders() {
    check_kind(
        &NUMERIC.replace("Up {availability} %", "Up {uptime} %"),
        expect![[r#"
        content/reliability/cards.toml:2: `nines` does not use `{availability}` in its prompt
        content/reliability/cards.toml:2: `nines` uses `{uptime}` in its prompt, which is not defined in `draw`
    "#]],
    );
    check_kind(
        &NUMERIC.replace("{working}", "{wrking}"),
        expect![[r#"
        content/reliability/cards.toml:2: `nines` uses `{wrking}` in its answer, which is not defined in `draw`
    "#]],
    );
}

#[test]
fn invalid_values_and_tolerances() {
    check_kind(
        &NUMERIC.replace("[\"99\", \"99.9\"]", "[99, 99.9]"),
        expect![[r#"
        content/reliability/cards.toml:2: `nines` draws `availability` from [99, 99.9]; write at most 1000 values as ["99", "99.9"] or "3..9" (inclusive)
    "#]],
    );
    check_kind(
        &NUMERIC.replace("[\"99\", \"99.9\"]", "\"9..1\""),
        expect![[r#"
        content/reliability/cards.toml:2: `nines` draws `availability` from "9..1"; write at most 1000 values as ["99", "99.9"] or "3..9" (inclusive)
    "#]],
    );
    check_kind(
        &NUMERIC.replace("\"1%\"", "\"about\""),
        expect![[r#"
        content/reliability/cards.toml:2: `nines` has the tolerance `about`; write `1%` or `30 s`
    "#]],
    );
}

#[test]
fn invalid_ordering_cards() {
    check_kind(
        &ORDER.replace(", \"third\"", ""),
        expect![[r#"
        content/reliability/cards.toml:2: `nines` has 2 steps in `order`; expected three to seven
    "#]],
    );
    check_kind(
        &ORDER.replace("third", "second"),
        expect![[r#"
        content/reliability/cards.toml:2: `nines` has the same step twice: say what makes them different
    "#]],
    );
    check_kind(
        &format!("{ORDER}answer = \"So\"\n"),
        expect![[r#"
        content/reliability/cards.toml:2: `nines` must not have `answer`: it comes from `order` or the prediction's first choice
    "#]],
    );
}

#[test]
fn invalid_prediction_choices() {
    check_kind(
        &PREDICT.replace("Availability: 98.01 %", "Availability: 99.99 %"),
        expect![[r#"
        content/reliability/cards.toml:2: `nines` has the choice “98.01 %” twice, or two choices with the same `shows`
    "#]],
    );
    check_kind(
        &PREDICT.replace("shows = \"Availability: 98.01 %\"", "shows = \"\""),
        expect![[r#"
        content/reliability/cards.toml:2: `nines` has no report line for the choice “98.01 %”: add `shows`
    "#]],
    );
    check_kind(
        &PREDICT.replace("nines-are-linear", "nines-are-round"),
        expect![[r#"
        content/reliability/cards.toml:2: `nines` names the misconception `nines-are-round`, which does not exist; the nearest is `nines-are-linear`
    "#]],
    );
}

#[test]
fn a_card_of_two_kinds() {
    check_kind(
        &format!("{ORDER}answer = \"So\"\n{}", &CARD[CARD.find("distractors").expect("the card has distractors")..]),
        expect![[r#"
            content/reliability/cards.toml:2: `nines` combines several card kinds: use only one of `distractors`, `numeric`, `order` or `predict`
            content/reliability/cards.toml:2: `nines` must not have `answer`: it comes from `order` or the prediction's first choice
        "#]],
    );
}

#[test]
fn a_refuting_run_without_assertions() {
    let refuted = "\"nines-are-linear\", refuted = { scenario = \"d=a 99%\" } }";
    check_card(
        "\"nines-are-linear\" }",
        refuted,
        expect![[r#"
        content/reliability/cards.toml:2: `nines` has a `refuted` run with no assertions: add `shows` or `never_shows`
    "#]],
    );
}

#[test]
fn a_heading_without_an_anchor() {
    check(
        "reliability/concept.md",
        "## Nines\n\nText.\n",
        expect![[r#"
        content/reliability/concept.md:1: a heading needs an anchor, such as `## The nines {#nines}`
    "#]],
    );
}

#[test]
fn a_duplicate_anchor() {
    check(
        "reliability/concept.md",
        "## Nines {#nines}\n\n## More {#nines}\n",
        expect![[r#"
        content/reliability/concept.md:3: the anchor `nines` is used twice on this page
    "#]],
    );
}

#[test]
fn a_heading_of_the_wrong_level() {
    check(
        "reliability/concept.md",
        "# Nines {#nines}\n",
        expect![[r#"
        content/reliability/concept.md:1: a heading must start with ## or ###; the page title comes from the topic
    "#]],
    );
}

#[test]
fn an_image_that_is_not_a_lab_run() {
    check(
        "reliability/concept.md",
        "## Nines {#nines}\n\n![a picture](nines.png)\n",
        expect![[r#"
            content/reliability/concept.md:3: an image must link to a lab run, such as `![Ben asks only C.](<lab:quorum?r=1> "shows Stale reads: 0")`
        "#]],
    );
}

#[test]
fn a_list_in_a_card() {
    check_card(
        "\"Three\"",
        "\"- Three\"",
        expect![[r#"
            content/reliability/cards.toml:2: `nines` only inline text is allowed here: one paragraph, no list, table or heading
        "#]],
    );
}

#[test]
fn a_preset_without_a_valid_answer_or_assertions() {
    let (_, preset) = VALID[VALID.len() - 1];
    check(
        "reliability/presets.toml",
        &preset.replace("correct = 0", "correct = 2"),
        expect![[r#"
        content/reliability/presets.toml:2: `pair` needs two to four choices, and `correct` is the index of one of them, from 0
    "#]],
    );
    check(
        "reliability/presets.toml",
        &preset.replace("shows = [\"99.99 %\"]\n", ""),
        expect![[r#"
        content/reliability/presets.toml:2: `pair` has a claim with no assertions: add `shows` or `never_shows`
    "#]],
    );
}

#[test]
fn a_published_topic_without_a_folder() {
    let (_, topics) = VALID[0];
    let second = topics.replace("reliability", "quorums");
    check(
        "topics.toml",
        &format!("{topics}\n{second}"),
        expect![[r#"
            content/quorums/cards.toml:0: cannot be read: No such file or directory (os error 2)
            content/quorums/concept.md:0: cannot be read: No such file or directory (os error 2)
        "#]],
    );
}

#[test]
fn a_published_topic_needs_one_place_in_the_course() {
    let (_, topics) = VALID[0];
    check(
        "topics.toml",
        &topics.replace(r#"["reliability"]"#, r#"["reliabilty"]"#),
        expect![[r#"
            content/topics.toml:2: `reliability` has no place in the course; add it to the `topics` of a part
            content/topics.toml:10: `Basics` names the topic `reliabilty`, which does not exist; the nearest is `reliability`
        "#]],
    );
    check(
        "topics.toml",
        &topics.replace(r#"["reliability"]"#, r#"["reliability", "reliability"]"#),
        expect![[r#"
            content/topics.toml:10: `Basics` names the topic `reliability`, which already has a place in the course
        "#]],
    );
}

#[test]
fn search_keywords_are_only_for_cards() {
    let entry = |id: &str| format!("[[entry]]\nid = \"{id}\"\nfinds = [\"uptime\"]\n");
    check(
        "finds.toml",
        &["nines", "availability", "ninez"].map(entry).concat(),
        expect![[r#"
            content/finds.toml:5: `availability` is a lab; put its keywords in `finds` in its row of labs.toml
            content/finds.toml:8: `ninez` names the card `ninez`, which does not exist; the nearest is `nines`
        "#]],
    );
}

#[test]
fn a_lab_needs_a_known_topic_and_a_valid_module_name() {
    let other = LAB.replace("availability", "two-banks").replace("reliability", "reliabilty");
    check(
        "labs.toml",
        &format!("{LAB}{other}"),
        expect![[r#"
        content/labs.toml:8: `two-banks` is not a valid lab id; use lowercase letters and underscores, such as `single_leader`
        content/labs.toml:8: `two-banks` names the topic `reliabilty`, which does not exist; the nearest is `reliability`
    "#]],
    );
}
