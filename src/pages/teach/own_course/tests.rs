//! Follows a course from the lecturer's browser to a student's, through files, links and packages.

use std::collections::BTreeMap;

use faultline_study::decks::import::toml;
use faultline_study::decks::{self, CardTexts, DeckCollection, Edit, UserDeck, csv, deck_to_topic};
use faultline_study::own::course::{Course, Item};
use faultline_study::own::draft_tab::{Document, DraftTab};
use faultline_study::own::edit_time::stamp;
use faultline_study::own::joined::Joined;
use faultline_study::own::pack::{Source, pack, unpack};
use faultline_study::own::sent_deck::{self, Channel};
use faultline_study::own::story_file::{Story, StoryStep};
use faultline_study::own::story_ids::{former_progress_id, progress_id};
use faultline_study::own::story_step::rearrange;
use faultline_study::testing::FakeStorage;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::Value;

use super::items::{Contents, Entry};
use super::links::{can_be_unpacked, course_query, excerpt_query};
use super::opened_file::OpenedFile;
use super::package_request::{PackageSettings, request};
use crate::pages::teach::own::link_contents::{LinkContents, is_superseded};

const WEEK_1: &str = include_str!("../../../../tests/samples/course-week-1.toml");
const RELEASED: &str = include_str!("../../../../tests/saved/course-file-1.toml");
const HOSTED: &str = "own/c.toml";

#[derive(Default)]
pub struct Browser {
    pub disk: FakeStorage,
    pub decks: DeckCollection,
    /// The id of the open course's draft.
    draft: String,
}

impl Browser {
    pub fn with_file(text: &str) -> Browser {
        let mut browser = Browser::default();
        browser.open_file(text);
        browser
    }

    fn open_file(&mut self, text: &str) {
        let OpenedFile::Course(file) = OpenedFile::parse(text).unwrap() else { panic!("not a course") };
        self.draft = file.store(&self.disk.view(), &mut self.decks, 1);
    }

    pub fn course(&self) -> DraftTab<Course> {
        let mut tab = DraftTab::open(&self.disk.view(), &self.draft, Course::default()).unwrap();
        tab.amend(&self.disk.view(), 1, |course| course.identify_decks(&self.decks));
        tab
    }

    pub fn contents(&self) -> Contents {
        let course = self.course().value;
        let entries = course.items.iter().map(|item| Entry::find(item, &self.disk.view(), &self.decks).unwrap());
        Contents::new(&course, entries.collect())
    }

    pub fn saved_file(&self) -> String {
        self.contents().to_saved_file(&self.course().value.handouts).unwrap()
    }

    fn package(&self) -> Value {
        let settings = PackageSettings {
            standard: "scorm12",
            is_combined: true,
            pass: "80",
            questions: Vec::new(),
            asked_again: Vec::new(),
            seed: 0,
        };
        request("", &self.contents(), &settings)
    }

    pub fn edit_story(&self, change: impl Fn(&mut Story)) {
        for item in self.course().value.items {
            if let Item::SavedStory(id) = item {
                let mut tab = DraftTab::open(&self.disk.view(), &id, Story::new("", String::new())).unwrap();
                tab.change(&self.disk.view(), 1, "", &change);
            }
        }
    }

    pub fn edit_deck(&mut self, change: impl FnOnce(&mut UserDeck)) {
        let mut deck = deck_of(&self.contents());
        change(&mut deck);
        self.decks.put(UserDeck { at: deck.at + 1, ..deck });
    }

    fn visit(&mut self, link: &str, text: &str) -> Contents {
        let mut received = LinkContents::parse(&[("course", link.to_owned())], &[text.to_owned()], "").unwrap();
        received.store(&self.disk.view(), &mut self.decks);
        received.course.unwrap().0
    }

    fn follow(&mut self, lecturer: &Browser) -> Contents {
        let text = lecturer.contents().sent(Channel::Link).to_file();
        self.visit(&pack(&text), &text)
    }

    fn titles(&self) -> Vec<&str> {
        self.decks.decks().iter().map(|deck| deck.title.as_str()).collect()
    }

    fn card_ids(&self) -> Vec<String> {
        self.decks.decks().iter().flat_map(|deck| deck_to_topic(deck).texts.cards).map(|card| card.id).collect()
    }
}

fn deck_of(contents: &Contents) -> UserDeck {
    contents.clone().decks_mut().next().unwrap().clone()
}

fn story_of(contents: &Contents) -> &Story {
    contents.entries.iter().find_map(|it| if let Entry::Story { story, .. } = it { Some(story) } else { None }).unwrap()
}

fn unit_ids(package: &Value) -> Vec<&str> {
    package["units"].as_array().unwrap().iter().map(|unit| unit["id"].as_str().unwrap()).collect()
}

/// The expected ids are those that the release without ids gave this file.
#[test]
fn material_without_ids_keeps_the_ids_that_students_have() {
    let mut lecturer = Browser::with_file(WEEK_1);
    lecturer.edit_deck(|deck| deck.cards.truncate(1));
    lecturer.edit_story(|story| story.title = "Renamed".to_owned());
    let received = Browser::default().follow(&lecturer);
    assert_eq!(deck_of(&received).id, "sent-9t2c8ak");
    assert_eq!(former_progress_id(story_of(&received)), "own-e5fb958ba8476940");
    let package = lecturer.package();
    assert_eq!(package["id"], "course-r2q5cz9");
    assert_eq!(unit_ids(&package), ["sent-wbd5z94", "story-series"]);
    assert_eq!(package["units"][1]["cards"][0][2], "story-series-step-1");
}

#[test]
fn a_released_draft_keeps_its_ids_in_another_browser() {
    let disk = FakeStorage::with(&[
        ("faultline.own.course.abc", include_str!("../../../../tests/saved/course-draft-1.txt")),
        ("faultline.own.story.gwfzwss", include_str!("../../../../tests/saved/story-draft-1.txt")),
    ]);
    let mut lecturer = Browser { disk, draft: "abc".to_owned(), ..Browser::default() };
    lecturer.decks.put(csv::parse_stored("question,answer\nWhy?,So\n").into_deck("Tutorial questions.csv", 1));
    let package = lecturer.package();
    assert_eq!(package["id"], "course-abc");
    assert_eq!(unit_ids(&package)[2], "story-gwfzwss");
    assert_eq!(Browser::with_file(&lecturer.saved_file()).package(), package);
}

#[test]
fn a_file_with_ids_is_saved_as_it_was_opened() {
    let file = include_str!("../../../../tests/saved/course-file-3.toml");
    assert_eq!(Browser::with_file(file).saved_file(), file);

    // The earlier format gains its homework, after all that it had.
    let released = include_str!("../../../../tests/saved/course-file-2.toml");
    let (items, deck_ids) = released.split_once("[deck_ids").unwrap();
    let saved = Browser::with_file(released).saved_file();
    assert!(saved.starts_with(&items.replacen("format = 2", "format = 3", 1)) && saved.ends_with(deck_ids), "{saved}");
}

#[test]
fn a_file_that_is_corrected_by_hand_updates_the_students_deck_and_story() {
    let without_card_ids = WEEK_1.replace("id = \"c", "# \"c");
    for (before, typo, fix) in
        [(WEEK_1, "writs", "writes"), (&without_card_ids, "writs", "writes"), (RELEASED, "of five", "of 5")]
    {
        let after = before.replace(typo, fix).replace("Two in series", "Series");
        let ways: [fn(&mut Browser, &str) -> Contents; 3] = [
            |student, file| student.visit(HOSTED, file),
            |student, file| student.visit(&pack(file), file),
            |student, file| student.follow(&Browser::with_file(file)),
        ];
        for open in ways {
            let mut student = Browser::default();
            let first = open(&mut student, before);
            let card_ids = student.card_ids();
            let second = open(&mut student, &after);
            assert_eq!(student.card_ids(), card_ids);
            assert!(student.decks.to_text().contains(fix));
            assert_eq!(deck_of(&second).id, deck_of(&first).id);
            assert_eq!(progress_id(story_of(&second)), progress_id(story_of(&first)));
        }
    }
}

#[test]
fn a_question_without_an_id_is_known_after_a_sentence_before_it_is_deleted() {
    let longer = WEEK_1.replace("[[stories.steps]]", "[[stories.steps]]\nsay = \"Look.\"\n[[stories.steps]]");
    let question = |file: &str| Browser::with_file(file).package()["units"][1]["cards"][0][0].clone();
    assert_eq!(question(&longer), question(WEEK_1));
}

#[test]
fn a_released_receipt_still_leads_to_its_deck() {
    let disk = FakeStorage::with(&[("faultline.received", include_str!("../../../../tests/saved/received-1.txt"))]);
    let mut student = Browser { disk, ..Browser::default() };
    assert_eq!(deck_of(&student.visit(HOSTED, RELEASED)).id, "sent-7k2m0aq");
}

#[test]
fn two_lecturers_decks_of_the_same_name_stay_apart() {
    let other = WEEK_1.replace("How many of five are a majority?", "Pi?").replace("Which replica takes writs?", "Who?");
    let mut student = Browser::default();
    student.follow(&Browser::with_file(WEEK_1));
    student.follow(&Browser::with_file(&other));
    assert_eq!(student.titles(), ["Week 1 (from the sender)"; 2]);
}

#[test]
fn a_senders_ids_never_overwrite_the_readers_own_work() {
    let mut reader = Browser::with_file(RELEASED);
    let own_draft = reader.draft.clone();
    let own_file = reader.saved_file();
    for file in [RELEASED, &own_file] {
        let changed = file.replace("of five", "of 5").replace("Week 6", "Week 7");
        let received = reader.visit(HOSTED, &changed);
        assert!(reader.decks.deck(&deck_of(&received).id).unwrap().cards[0].prompt.contains("of 5"));
        reader.open_file(&changed);
    }
    assert_eq!(reader.decks.distinct_title(&deck_of(&reader.contents())), "Tutorial questions (sent-4q0c7xe-3)");
    reader.draft = own_draft;
    assert_eq!(reader.saved_file(), own_file);
}

#[test]
fn a_students_edit_stays_until_the_sender_changes_the_deck_and_is_then_kept_as_a_copy() {
    let mut student = Browser::default();
    student.visit(HOSTED, WEEK_1);
    let mut edited = UserDeck { at: 1, ..student.decks.decks()[0].clone() };
    Edit::Add(["Mine?", "Yes"].map(str::to_owned)).apply(&mut edited).unwrap();
    student.decks.put(edited.clone());
    student.visit(HOSTED, WEEK_1);
    assert_eq!(student.decks.decks(), [edited.clone()]);
    for _ in 0..2 {
        student.visit(HOSTED, &WEEK_1.replace("writs", "writes"));
        assert_eq!(student.titles(), ["Week 1 (from the sender)", "Week 1 (with your changes)"]);
        assert_eq!(student.decks.decks()[1].cards, edited.cards);
    }
}

#[test]
fn an_older_link_never_undoes_a_correction() {
    let file = Browser::with_file(WEEK_1).contents().sent(Channel::Link).to_file();
    let links = [file.clone(), stamp(&file, 1), stamp(&file.replace("writs", "writes"), 2)];
    for order in [[0, 1, 2], [0, 2, 0], [1, 2, 1], [2, 1, 0]] {
        let mut student = Browser::default();
        for nth in order {
            student.visit(&pack(&links[nth]), &links[nth]);
        }
        assert!(!student.decks.to_text().contains("writs"), "{order:?}");
        student.visit(HOSTED, &file.replace("writs", "updates"));
        assert!(student.decks.to_text().contains("updates"), "a hosted file is always the latest");
    }
}

#[test]
fn a_quiz_link_has_no_later_items_and_takes_none_from_a_student() {
    let contents = Browser::with_file(WEEK_1).contents();
    let link = |query: String| query.strip_prefix("course=").unwrap().to_owned();
    let whole = link(course_query(&contents.sent(Channel::Link).to_file(), 5));
    let [quiz, later_quiz] = [5, 9].map(|edited_at| link(excerpt_query(&contents, 1, edited_at)));

    let Ok(Source::Text(file)) = unpack(&quiz, "course") else { panic!("{quiz}") };
    let received = Browser::default().visit(&quiz, &file);
    assert_eq!(received.entries.iter().map(Entry::title).collect::<Vec<_>>(), ["Week 1"]);

    for (followed, opened, stays) in [(&whole, &quiz, true), (&whole, &later_quiz, true), (&later_quiz, &whole, false)]
    {
        let disk = FakeStorage::default();
        Joined::join(&disk.view(), followed, &[]);
        assert_eq!(is_superseded(&disk.view(), opened), stays);
    }
}

#[test]
fn opening_a_file_twice_adds_nothing() {
    let mut lecturer = Browser::with_file(WEEK_1);
    let stored = lecturer.disk.dump();
    lecturer.open_file(WEEK_1);
    lecturer.open_file(&lecturer.saved_file());
    assert_eq!(lecturer.disk.dump(), stored);
    assert_eq!(lecturer.titles(), ["Week 1"]);
}

#[test]
fn a_package_has_each_item_once_under_an_id_of_its_own() {
    let twice = Browser::with_file(include_str!("../../../../tests/samples/course-topic-twice.toml"));
    assert_eq!(unit_ids(&twice.package()), ["quorums", "cap"]);
    let items = &WEEK_1[WEEK_1.find("[[items]]").unwrap()..];
    let namesakes = items.replace("writs", "reads").replace("Two in", "More in");
    let package = Browser::with_file(&[WEEK_1, items, &namesakes].concat()).package();
    let ids = unit_ids(&package);
    assert_eq!(ids.len(), 4);
    assert!(ids[0] != ids[2] && ids[1] != ids[3], "{ids:?}");
}

#[test]
fn any_title_gives_a_readable_file_name_and_valid_xml() {
    let greek = Browser::with_file(include_str!("../../../../tests/samples/course-greek.toml"));
    assert_eq!(greek.package()["name"], "κατανεμημένα-συστήματα-scorm12.zip");
    let pasted = Browser::with_file(include_str!("../../../../tests/samples/course-vertical-tab.toml"));
    assert_eq!(pasted.package()["title"], "Distributed systems Week 6");
    let cards = deck_to_topic(&deck_of(&pasted.contents())).texts.cards;
    assert_eq!(faultline_platform::content::plain(&cards[0].prompt), "Five replicas: how many are a majority?");
}

#[test]
fn a_deck_of_any_size_opens_from_the_files_that_are_saved() {
    for n_cards in [0, decks::N_CARDS_MAX] {
        let rows: String = (0..n_cards).map(|n| format!("c{n},Why {n}?,{}\n", "Because. ".repeat(60))).collect();
        let cards = csv::parse_stored(&format!("id,question,answer\n{rows}")).cards;
        assert_eq!(cards.len(), n_cards);
        let mut lecturer = Browser::with_file(WEEK_1);
        lecturer.edit_deck(|deck| deck.cards.clone_from(&cards));
        let reopened = Browser::with_file(&lecturer.saved_file()).contents();
        assert!(deck_of(&reopened).cards == cards);
        assert_eq!(can_be_unpacked(&course_query(&reopened.sent(Channel::Link).to_file(), 1)), n_cards == 0);
        for text in [toml::write(&deck_of(&reopened)), csv::for_spreadsheets(&cards)].iter().filter(|_| n_cards > 0) {
            let text = faultline_platform::file_import::plain_text(text.as_bytes()).unwrap();
            assert!(decks::parse("", &text, Default::default()).unwrap().cards == cards);
        }
    }
}

#[test]
fn a_file_is_reported_as_the_kind_that_it_is_meant_to_be() {
    let story = "[[stories]]\nlab = \"cap\"\n";
    for (text, expected) in [
        (format!("{story}titel = 1"), "not a valid story file. Line 3: unknown field `titel`"),
        (format!("{story}title = \"open"), "not a valid story file. Line 3"),
        (format!("{story}{}", story.replace("cap", "cup")), "for the lab “cup”"),
        (WEEK_1.replace("title = \"Sys", "titel = \"Sys"), "not a valid course file. Line 2"),
        ("[[cards]]\nprompt = \"Why?\"".to_owned(), "This file is a deck"),
    ] {
        let error = OpenedFile::parse(&text).unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
    assert!(matches!(OpenedFile::parse(&story.repeat(2)), Ok(OpenedFile::Stories(all)) if all.len() == 2));
}

#[derive(Debug, Clone, Copy)]
enum Change {
    RewordCard,
    RewordStep,
    Rename,
    MoveCard,
    MoveStep,
    MoveItem,
    AddOrDeleteSentence,
    ReopenHere,
    ReopenElsewhere,
    /// In the browser before this one, which has an older version under the same ids.
    ReopenInFormerBrowser,
}

/// Applies a change to the `nth` of whatever it is about.
fn apply(change: Change, nth: usize, text: &str, lecturer: &mut Browser, former: &mut Browser) {
    match change {
        Change::RewordCard => lecturer.edit_deck(|deck| {
            let card = deck.cards[nth % deck.cards.len()].clone();
            let texts = CardTexts { question: format!("{text}?"), answer: text.to_owned(), ..card.editable_texts() };
            Edit::Rewrite(card, texts).apply(deck).unwrap();
        }),
        Change::RewordStep => lecturer.edit_story(|story| {
            let index = nth % story.steps.len();
            text.clone_into(&mut story.steps[index].ask);
            story.steps[index].outcomes.iter_mut().for_each(|outcome| outcome.choice.push('!'));
        }),
        Change::Rename => {
            lecturer.edit_deck(|deck| deck.title = text.to_owned());
            lecturer.edit_story(|story| story.title = text.to_owned());
            lecturer.course().change(&lecturer.disk.view(), 1, "", |course| course.title = text.to_owned());
        }
        Change::MoveCard => lecturer.edit_deck(|deck| deck.cards.swap(0, nth)),
        Change::MoveStep => lecturer.edit_story(|story| rearrange(&mut story.steps, |steps| steps.swap(0, nth))),
        Change::MoveItem => lecturer.course().change(&lecturer.disk.view(), 1, "", |course| course.items.reverse()),
        Change::AddOrDeleteSentence => {
            lecturer.edit_story(|story| match story.steps.iter().position(|it| it.answer.is_none()) {
                Some(index) => drop(story.steps.remove(index)),
                None => story.steps.insert(nth, StoryStep { say: text.to_owned(), ..StoryStep::default() }),
            })
        }
        Change::ReopenHere => lecturer.open_file(&lecturer.saved_file()),
        Change::ReopenElsewhere => *former = std::mem::replace(lecturer, Browser::with_file(&lecturer.saved_file())),
        Change::ReopenInFormerBrowser => {
            former.open_file(&lecturer.saved_file());
            std::mem::swap(lecturer, former);
        }
    }
}

/// Returns a course without ids. Its three cards differ in `why` and its three questions in `caption`, which no
/// [`Change`] touches.
fn labelled_course() -> String {
    let card = |n| format!("[[cards]]\nprompt = \"Why {n}?\"\nanswer = \"So\"\nwhy = \"card {n}\"\n");
    let question = WEEK_1[WEEK_1.find("[[stories.steps]]").unwrap()..].replace('\'', "");
    let step = |n| format!("{question}caption = \"question {n}\"\n");
    let file = format!("[[stories]]\nlab = \"availability\"\n{}", [1, 2, 3].map(step).concat());
    let items = vec![Item::Deck([1, 2, 3].map(card).concat()), Item::Story { id: "a".to_owned(), file }];
    Course::new("Systems".to_owned(), items).to_text()
}

/// Hands the course out as a link and as a package. Returns the label of each question by the id of its answer.
fn questions_by_id(lecturer: &Browser, student: &mut Browser) -> BTreeMap<String, String> {
    let received = student.follow(lecturer);
    assert_eq!(student.decks.decks()[0].cards, deck_of(&lecturer.contents()).cards, "the correction arrives");
    let labels = student.decks.decks().iter().flat_map(|deck| &deck.cards).map(|card| card.why.clone());
    let mut questions: BTreeMap<String, String> = student.card_ids().into_iter().zip(labels).collect();
    questions.insert(progress_id(story_of(&received)), "story".to_owned());
    let package = lecturer.package();
    for unit in package["units"].as_array().unwrap() {
        let file = unit["file"].as_str().unwrap();
        let labels: Vec<String> = match Story::parse(file) {
            Ok(story) => story.steps.into_iter().map(|step| step.caption).filter(|it| !it.is_empty()).collect(),
            Err(_) => sent_deck::parse(file).unwrap().cards.into_iter().map(|card| card.why).collect(),
        };
        let ids =
            unit["cards"].as_array().unwrap().iter().map(|card| format!("{} {} {card}", package["id"], unit["id"]));
        questions.extend(ids.zip(labels));
    }
    questions
}

fn any_change() -> impl Strategy<Value = (Change, usize, String)> {
    use Change::*;
    let changes = vec![
        RewordCard,
        RewordStep,
        Rename,
        MoveCard,
        MoveStep,
        MoveItem,
        AddOrDeleteSentence,
        ReopenHere,
        ReopenElsewhere,
        ReopenInFormerBrowser,
    ];
    (prop::sample::select(changes), 0..3_usize, "[a-zäλ\"]{1,12}")
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 48, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]
    #[test]
    fn answers_belong_to_their_questions_after_any_edits(changes in prop::collection::vec(any_change(), 1..16)) {
        let mut lecturer = Browser::with_file(&labelled_course());
        let mut former = Browser::default();
        let mut student = Browser::default();
        let answered = questions_by_id(&lecturer, &mut student);
        prop_assert_eq!(answered.len(), 10);
        for (change, nth, text) in changes {
            apply(change, nth, &text, &mut lecturer, &mut former);
            prop_assert_eq!(&questions_by_id(&lecturer, &mut student), &answered);
        }
    }
}
