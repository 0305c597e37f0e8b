//! Follows single homeworks from the lecturer's course to a student's result, and those of earlier releases.

use faultline_platform::attachment;
use faultline_platform::content::{self, Topic};
use faultline_platform::query::Query;
use faultline_study::class_results::{ClassResults, Correction, Inbox, Marker, Source};
use faultline_study::decks::{DraftKind, UserDeck};
use faultline_study::exam::{
    Askable, Attempt, AttemptTab, Change, ExamConfig, Mismatch, Paper, QuestionSet, Report, Sitting, Version, exam_id,
    received_link,
};
use faultline_study::own::course::{Course, Item};
use faultline_study::own::homework::Homework;
use faultline_study::own::pack::{self, unpack};
use faultline_study::own::received_decks::{Delivery, receive};
use faultline_study::own::{edit_time, sent_deck};
use faultline_study::question::Response;
use faultline_study::testing::{FakeStorage, right_response};

use super::package_change::{PackageChange, PackageVersion, with_marks_kept};
use super::package_request::{PackageSettings, request};
use super::scored_questions::{PackagedCourse, ScoredQuestion};
use super::tests::Browser;
use crate::pages::quiz::exam::problem_code::pose;

const RELEASED: &str = include_str!("../../../../tests/saved/course-file-2-homework.toml");

/// A course with a topic, and a deck of three cards with choices.
pub const COURSE: &str = r#"
format = 3
id = "systems"
title = "Systems"

[[items]]
topic = "reliability"

[[items]]
deck = """
id = "week"
[[cards]]
id = "leader"
prompt = "Which replica takes writes?"
answer = "The leader"
distractors = [{ text = "A follower" }, { text = "Any, at random" }]
[[cards]]
id = "majority"
prompt = "How many of five are a majority?"
answer = "Three"
distractors = [{ text = "Two" }, { text = "Five" }]
[[cards]]
id = "lease"
prompt = "What ends a lease?"
answer = "Time"
distractors = [{ text = "A vote" }, { text = "A write" }]
"""
"#;

/// Returns the site's topics and those of `decks`, whose cards only an exam with the seed in `query` finds. Registering
/// them would disturb the tests on other threads.
fn topics_with(query: &str, edited_at: u64, decks: &[UserDeck]) -> Vec<&'static Topic> {
    received_link::remember(query, edited_at, decks);
    let mut topics: Vec<&'static Topic> = content::published_topics().collect();
    for deck in decks {
        let id = deck.topic_id().leak();
        topics.push(Box::leak(Box::new(Topic {
            id,
            title: id,
            short: id,
            is_published: true,
            labs: &[],
            n_cards: 0,
            n_essential: 0,
        })));
    }
    topics
}

impl Browser {
    pub fn edit(&self, change: impl FnOnce(&mut Course)) {
        self.course().change(&self.disk.view(), 1, "", change);
    }

    pub fn homeworks(&self) -> Vec<Homework> {
        self.course().value.handouts.homeworks
    }

    /// Returns the course's topics, with their cards loaded for an exam with this seed.
    pub fn topics(&self, seed: u64) -> Vec<&'static Topic> {
        let mut topics = topics_with(&format!("seed={seed}"), 0, self.decks.decks());
        let of_course = self.contents().topics_among(&topics);
        topics.retain(|topic| of_course.contains(topic));
        topics
    }

    /// Does what the page does when it first shows a course of an earlier format.
    fn identify_homework(&self) {
        let old = &self.homeworks()[0];
        let new = self.contents().identified(old, &self.topics(old.config().seed));
        self.edit(|course| course.handouts.replace_homework(old, &new));
    }

    /// Adds a homework with the deck's cards, and these other questions.
    pub fn add_homework(&self, others: &[&str]) {
        let homeworks = self.homeworks();
        let mut homework = Homework::new(format!("h{}", homeworks.len()), homeworks.len() as u64, &homeworks);

        let contents = self.contents();
        let of_deck = ["leader", "majority", "lease"].map(|card| format!("own-week--{card}"));
        let ids = of_deck.iter().map(String::as_str).chain(others.iter().copied());
        homework.edit(|config| config.chosen = contents.translate(ids, [None, Some(sent_deck::Channel::Link)]));
        self.edit(|course| course.handouts.homeworks.push(homework));
    }

    pub fn link(&self, nth: usize, edited_at: u64) -> String {
        let homework = &self.homeworks()[nth];
        self.contents().homework_query(homework, &self.topics(homework.config().seed), edited_at)
    }

    pub fn package_scores(&self) -> Vec<String> {
        self.scored().into_iter().map(|question| question.id).collect()
    }

    fn package_questions(&self) -> Vec<Askable> {
        let exam = self.course().value.package_exam();
        if exam.chosen.is_empty() {
            return Vec::new();
        }
        self.contents().questions(&exam, &self.topics(exam.seed))
    }

    fn scored(&self) -> Vec<ScoredQuestion> {
        let questions = self.package_questions();
        let asked_again = self.course().value.handouts.package_asked_again;
        PackagedCourse::new(&self.contents(), &questions, &asked_again).scored(&questions)
    }

    /// Makes the package score only these cards of the deck in [`COURSE`].
    fn choose_package_cards(&self, cards: &[&str]) {
        let ids: Vec<String> = cards.iter().map(|card| format!("own-week--{card}")).collect();
        let chosen = self.contents().translate(ids.iter().map(String::as_str), [None, Some(sent_deck::Channel::Link)]);
        self.edit(|course| course.choose_package_questions(chosen));
    }

    fn package_change(&self) -> Option<PackageChange> {
        PackageChange::new(&self.course().value.handouts.last_package?, &self.scored())
    }

    /// Does what a download does to the course, and returns the ids that the package scores.
    fn download_package(&self) -> Vec<String> {
        let version = PackageVersion::new(&self.contents(), &self.package_questions(), &self.course().value.handouts);
        self.edit(|course| version.save(&mut course.handouts));
        self.package_scores()
    }
}

/// The exam page, opened from a link.
pub struct ExamPage {
    config: ExamConfig,
    questions: QuestionSet,
}

impl ExamPage {
    pub fn open(link: &str) -> ExamPage {
        let mut decks = Vec::new();
        let mut edited_at = 0;
        for packed in Query::new(link).pairs().filter_map(|pair| attachment::value(pair, attachment::DECK)) {
            let Ok(pack::Source::Text(file)) = unpack(packed, "deck") else { panic!("{packed}") };
            edited_at = edit_time::read(&file);
            decks.push(sent_deck::parse(&file).unwrap());
        }

        let [query, _] = attachment::split(link);
        let (config, warnings) = ExamConfig::from_query(&query, &topics_with(link, edited_at, &decks));
        assert_eq!(warnings, []);
        ExamPage { questions: QuestionSet::new(&config, pose), config }
    }

    pub fn item_ids(&self) -> Vec<String> {
        self.questions.items.iter().map(|item| item.id()).collect()
    }

    fn paper(&self) -> Paper {
        Paper::new(&self.config, &self.questions)
    }

    /// Shows an attempt, unless the student has to choose between it and this link.
    pub fn show(&self, attempt: &Attempt) -> Option<Sitting> {
        Some(Sitting::new(attempt.clone(), Version::new(&self.config, &self.questions, attempt, pose).ok()?))
    }

    fn mismatch(&self, disk: &FakeStorage) -> Option<Mismatch> {
        let tab = AttemptTab::load(&disk.view());
        Version::new(&self.config, &self.questions, tab.for_link(&self.config.to_query())?, pose).err()
    }

    /// Shows an attempt, or what a student gets who begins this version after it.
    pub fn show_or_begin_again(&self, attempt: &Attempt) -> Sitting {
        self.show(attempt).unwrap_or_else(|| self.show(&attempt.begin_again(self.paper(), 0)).unwrap())
    }

    /// Returns the student's attempt, and presses Begin first if the page offers that.
    pub fn sit(&self, disk: &FakeStorage, now: u64) -> Sitting {
        let mut tab = AttemptTab::load(&disk.view());
        let query = self.config.to_query();
        let begun = match tab.for_link(&query) {
            None => Attempt::begin(self.paper(), now),
            Some(attempt) => match self.show(attempt) {
                Some(sitting) => return sitting,
                None => attempt.begin_again(self.paper(), now),
            },
        };
        tab.begin(&disk.view(), begun);
        self.show(tab.for_link(&query).unwrap()).unwrap()
    }

    pub fn update(&self, disk: &FakeStorage, now: u64, change: impl FnOnce(&mut Attempt)) {
        self.sit(disk, now).update(&mut AttemptTab::load(&disk.view()), &disk.view(), now, change);
    }

    fn answer(&self, disk: &FakeStorage, now: u64, at: usize, response: Response) {
        let item = self.sit(disk, now).items()[at].clone();
        self.update(disk, now, |attempt| attempt.answer(&item, Some(response)));
    }
}

pub fn report_text(sitting: &Sitting) -> String {
    let [query, decks] = attachment::split(&sitting.attempt.paper.query);
    Report::new(sitting).text(&format!("https://example.org/exam/?{query}#{decks}"))
}

pub fn tables(reports: &str) -> (Vec<ClassResults>, Vec<String>) {
    Inbox::read(&[Source::from_text("", reports.to_owned())]).results(&mut Marker::new(pose))
}

/// Returns the words of each answer that a sitting shows.
fn said(sitting: &Sitting) -> Vec<Option<String>> {
    let pairs = sitting.items().iter().zip(&sitting.answers);
    pairs.map(|(item, answer)| item.said(answer.response.as_ref()?)).collect()
}

pub fn wrong_choices(deck: &mut UserDeck, card: usize) -> Vec<&mut String> {
    let DraftKind::Choice(wrong) = &mut deck.cards[card].kind else { panic!("not a choice") };
    wrong.iter_mut().map(|choice| &mut choice.text).collect()
}

/// Makes a card's first wrong choice the right one.
pub fn correct_key(deck: &mut UserDeck, card: usize) {
    let mut answer = deck.cards[card].answer.clone();
    std::mem::swap(wrong_choices(deck, card).remove(0), &mut answer);
    deck.cards[card].answer = answer;
}

#[test]
fn a_released_homework_is_the_first_in_the_list_and_keeps_its_link() {
    let files = [
        include_str!("../../../../tests/saved/course-file-1-handouts.toml"),
        include_str!("../../../../tests/saved/course-file-2.toml"),
        RELEASED,
    ];
    let links = include_str!("../../../../tests/saved/homework-links.txt").lines();
    for (file, line) in files.into_iter().zip(links) {
        let (_, released) = line.split_once(' ').unwrap();
        let lecturer = Browser::with_file(file);
        lecturer.identify_homework();
        lecturer.add_homework(&[]);
        lecturer.edit(|course| course.items.push(Item::Topic("cap".to_owned())));

        let lecturer = Browser::with_file(&lecturer.saved_file());
        assert_eq!(attachment::split(&lecturer.link(0, 0))[0], released);

        lecturer.edit(|course| course.handouts.homeworks[0].title = "Renamed".to_owned());
        assert_eq!(exam_id(&lecturer.link(0, 0)), exam_id(released));
    }
}

#[test]
fn a_released_package_keeps_its_questions_when_the_homework_changes() {
    let lecturer = Browser::with_file(RELEASED);
    let scores = lecturer.package_scores();
    assert!(scores.contains(&"problem-n-r-w-d".to_owned()) && scores.len() == 10, "{scores:?}");

    lecturer.identify_homework();
    lecturer.edit(|course| course.handouts.homeworks[0].edit(|config| config.chosen.truncate(1)));
    assert_eq!(lecturer.package_scores(), scores);
}

#[test]
fn a_package_asks_a_question_with_another_right_answer_again_unless_its_marks_are_kept() {
    let mut lecturer = Browser::with_file(RELEASED);
    lecturer.identify_homework();
    let first = lecturer.download_package();
    lecturer.edit_deck(|deck| deck.cards[0].prompt.push('!'));
    assert_eq!(lecturer.package_change(), None);

    lecturer.edit_deck(|deck| deck.cards[0].answer = "4".to_owned());
    lecturer.edit_story(|story| {
        story.steps.iter_mut().flat_map(|step| &mut step.number).for_each(|it| it.answer.push('0'))
    });
    let change = lecturer.package_change().unwrap();
    assert_eq!(change.rekeyed.len(), 2);
    assert!(change.sentences()[1].contains("falls to 80"), "{:?}", change.sentences());

    let link = lecturer.link(0, 1);
    let second = lecturer.download_package();
    assert_eq!((second.len(), second.iter().filter(|id| !first.contains(id)).count()), (10, 2));
    assert_eq!((lecturer.package_change(), lecturer.link(0, 1)), (None, link));

    lecturer.edit_deck(|deck| deck.cards[0].answer = "4.0".to_owned());
    let reworded = lecturer.package_change().unwrap().rekeyed.remove(0);
    let record = with_marks_kept(&lecturer.course().value.handouts.last_package.unwrap(), &reworded);
    lecturer.edit(|course| course.handouts.last_package = Some(record));
    assert_eq!(lecturer.download_package(), second);
}

#[test]
fn a_package_has_only_the_chosen_cards_of_a_deck() {
    let other_deck =
        "[[items]]\ndeck = '''\nid = 'exam'\n[[cards]]\nprompt = 'What is a quorum?'\nanswer = 'A set'\n'''\n";
    let lecturer = Browser::with_file(&[COURSE, other_deck].concat());
    lecturer.choose_package_cards(&["lease"]);

    let settings = PackageSettings {
        standard: "scorm12",
        is_combined: true,
        pass: "80",
        questions: lecturer.package_questions(),
        asked_again: Vec::new(),
        seed: 0,
    };
    let package = request("", &lecturer.contents(), &settings).to_string();
    let prompts = ["ends a lease", "takes writes", "a majority", "a quorum"];
    assert_eq!(prompts.map(|prompt| package.contains(prompt)), [true, false, false, false]);
}

#[test]
fn a_question_that_is_corrected_while_a_package_leaves_it_out_is_asked_again() {
    let mut lecturer = Browser::with_file(COURSE);
    lecturer.choose_package_cards(&["leader", "majority", "lease"]);
    let first = lecturer.download_package();
    lecturer.choose_package_cards(&["lease"]);
    lecturer.download_package();
    assert_eq!(lecturer.package_change(), None);

    lecturer.edit_deck(|deck| correct_key(deck, 0));
    lecturer.choose_package_cards(&["leader", "majority", "lease"]);
    let last = lecturer.download_package();
    assert_ne!(last[0], first[0]);
    assert_eq!(last[1..], first[1..]);
}

#[test]
fn a_released_result_opens_from_todays_link_and_its_report_joins_the_table_of_a_correction() {
    let lecturer = Browser::with_file(RELEASED);
    lecturer.identify_homework();
    let disk = FakeStorage::with(&[("faultline.exam", include_str!("../../../../tests/saved/exam-1-homework.txt"))]);

    let result = ExamPage::open(&lecturer.link(0, 5)).sit(&disk, 1);
    assert_eq!((Report::new(&result).score(), said(&result).iter().flatten().count()), ((1, 7), 4));

    lecturer.edit(|course| course.handouts.homeworks[0].edit(|config| config.chosen.reverse()));
    let again = ExamPage::open(&lecturer.link(0, 5)).sit(&disk, 2);
    assert_eq!((Report::new(&again).score(), said(&again).iter().flatten().count()), ((1, 7), 4));

    let released = include_str!("../../../../tests/saved/report-homework.txt");
    let (tables, notes) = tables(&format!("{released}\nName: Ben\n{}", report_text(&again)));
    assert_eq!((tables.len(), tables[0].columns.len(), notes), (1, 7, Vec::new()));
    assert!(tables[0].submissions.iter().all(|it| it.n_right == 1 && !it.has_unchecked_marks));
}

#[test]
fn an_answer_follows_its_words_when_a_card_is_corrected() {
    let mut lecturer = Browser::with_file(COURSE);
    lecturer.add_homework(&[]);
    let first = lecturer.link(0, 1);
    let disk = FakeStorage::default();
    for card in 0..3 {
        ExamPage::open(&first).answer(&disk, 10, card, Response::Choice(1));
    }

    lecturer.edit_deck(|deck| {
        correct_key(deck, 0);
        wrong_choices(deck, 1)[0].push_str(" or so");
        deck.cards[2].prompt = "What makes a lease end?".to_owned();
    });
    let corrected = ExamPage::open(&lecturer.link(0, 2));
    corrected.update(&disk, 20, |attempt| attempt.at = 1);
    let sitting = corrected.sit(&disk, 30);
    assert_eq!(said(&sitting), [Some("A follower".to_owned()), None, Some("A vote".to_owned())]);
    assert_eq!(Report::new(&sitting).score(), (1, 3));

    let changes: Vec<_> = sitting.answers.iter().map(|answer| answer.change.clone()).collect();
    assert_eq!(changes, [None, Some(Change::Replaced(Some("Two".to_owned()))), Some(Change::Reworded)]);
    assert_eq!(ExamPage::open(&first).mismatch(&disk), Some(Mismatch::OlderLink));
    assert_eq!(said(&ExamPage::open(&first).sit(&disk, 40))[1].as_deref(), Some("Two"));
}

#[test]
fn another_link_adds_time_and_never_takes_it_away() {
    let lecturer = Browser::with_file(COURSE);
    lecturer.add_homework(&[]);
    let disk = FakeStorage::default();
    let with_limit = |minutes| {
        lecturer.edit(|course| course.handouts.homeworks[0].edit(|config| config.minutes = Some(minutes)));
        ExamPage::open(&lecturer.link(0, 1))
    };

    for (minutes, now, expected) in [(20, 0, 20), (30, 1, 30), (5, 25 * 60_000, 30)] {
        let page = with_limit(minutes);
        let item = page.sit(&disk, now).items()[0].clone();
        page.update(&disk, now, |attempt| attempt.answer(&item, Some(right_response(&item))));

        let sitting = page.sit(&disk, now);
        assert_eq!((sitting.version.config.minutes, sitting.attempt.submitted_at), (Some(expected), None));
    }
}

#[test]
fn a_link_that_has_lost_its_deck_is_still_the_newer_one() {
    let lecturer = Browser::with_file(COURSE);
    lecturer.add_homework(&["number-parallel"]);
    let disk = FakeStorage::default();
    ExamPage::open(&lecturer.link(0, 1)).sit(&disk, 10);

    lecturer.edit(|course| course.items.truncate(1));
    assert_eq!(ExamPage::open(&lecturer.link(0, 2)).mismatch(&disk), None);
}

#[test]
fn a_link_is_the_newer_one_after_an_undo() {
    let lecturer = Browser::with_file(COURSE);
    lecturer.add_homework(&[]);
    let storage = lecturer.disk.view();
    let mut tab = lecturer.course();
    tab.change(&storage, 5, "", |course| course.title = "Renamed".to_owned());
    tab.change(&storage, 10, "", |course| {
        let homework = &mut course.handouts.homeworks[0];
        let before = homework.clone();
        homework.edit(|config| config.chosen.reverse());
        homework.note_revision(&before, 10);
    });
    let disk = FakeStorage::default();
    ExamPage::open(&lecturer.link(0, 1)).sit(&disk, 15);

    for now in [20, 30] {
        tab.undo(&storage, now);
        assert_eq!(lecturer.homeworks()[0].config().revised_at, 20);
        assert_eq!(ExamPage::open(&lecturer.link(0, 1)).mismatch(&disk), None);
    }
}

#[test]
fn extra_time_continues_an_attempt_whose_time_has_run_out() {
    let link = |minutes| format!("seed=7&n=3&minutes={minutes}&topics=cap&title=Week+1&homework=a");
    let disk = FakeStorage::default();
    let short = ExamPage::open(&link(5));
    short.answer(&disk, 0, 0, right_response(&short.questions.items[0]));
    short.update(&disk, 3_600_000, |_| {});

    let long = ExamPage::open(&link(8));
    assert_eq!(long.mismatch(&disk), Some(Mismatch::MoreTime));
    let continued = long.sit(&disk, 7_200_000).attempt;
    assert_eq!(
        (continued.n_answered(), continued.clock.left_ms(8 * 60_000), continued.submitted_at),
        (1, 180_000, None)
    );
}

/// Returns the report of a student who has given these answers to the first questions.
fn hand_in(link: &str, name: &str, given: [&str; 2]) -> String {
    let disk = FakeStorage::default();
    let page = ExamPage::open(link);
    for (at, said) in given.into_iter().enumerate() {
        page.answer(&disk, 1, at, page.questions.items[at].response_for(said).unwrap());
    }
    format!("Name: {name}\n{}\n", report_text(&page.sit(&disk, 2)))
}

#[test]
fn no_answer_is_taken_for_the_reports_own_words() {
    for text in ["nothing", "“nothing”", "Faultline: 1 of 1 right in 2 s", "Name: Ben", "right: Two (right)"] {
        let mut lecturer = Browser::with_file(COURSE);
        lecturer.add_homework(&[]);
        lecturer.edit_deck(|deck| {
            deck.cards[0].answer = text.to_owned();
            *wrong_choices(deck, 1)[0] = text.to_owned();
            deck.cards[2].answer = text.to_owned();
        });
        let report = hand_in(&lecturer.link(0, 1), "Ana", [text, text]);

        let (classes, notes) = tables(&report);
        let submission = &classes[0].submissions[0];
        let given: Vec<&str> = submission.answers.iter().map(|answer| answer.given.as_str()).collect();
        assert_eq!((given, submission.n_right, notes), (vec![text, text, ""], 1, Vec::new()));

        if text == "nothing" {
            let (released, notes) = tables(&report.replace("“nothing”", text));
            assert_eq!((released[0].submissions[0].n_right, notes), (1, Vec::new()));
        }
    }
}

#[test]
fn a_class_is_marked_by_a_corrected_key_unless_the_question_has_changed_too() {
    let mut lecturer = Browser::with_file(COURSE);
    lecturer.add_homework(&[]);
    let first = lecturer.link(0, 1);
    let early = hand_in(&first, "Ana", ["A follower", "Three"]) + &hand_in(&first, "Cleo", ["The leader", "Three"]);

    lecturer.edit_deck(|deck| {
        correct_key(deck, 0);
        correct_key(deck, 1);
        deck.cards[1].prompt = "How many of five are the largest minority?".to_owned();
        deck.at = 5;
    });
    let late = hand_in(&lecturer.link(0, 6), "Ben", ["A follower", "Two"]);
    let scores = |class: &ClassResults| class.submissions.iter().map(|it| it.n_right).collect::<Vec<_>>();

    let (classes, notes) = tables(&(early.clone() + &late));
    assert_eq!((scores(&classes[0]), notes), (vec![2, 2, 1], Vec::new()));
    assert_eq!(classes[0].labels_with(Correction::Applied), ["1"]);
    let columns: Vec<_> = classes[0].columns.iter().map(|column| (column.label.as_str(), column.n_asked())).collect();
    assert_eq!(columns, [("1", 3), ("2", 1), ("3", 3), ("2 (removed)", 2)]);

    // The lecturer's own deck has the correction, even if no student has.
    let mut marker = Marker::new(pose);
    let own_decks: Vec<UserDeck> =
        lecturer.contents().sent(sent_deck::Channel::Link).decks_mut().map(|it| it.clone()).collect();
    marker.set_own_decks(&own_decks);
    assert_eq!(scores(&Inbox::read(&[Source::from_text("", early.clone())]).results(&mut marker).0[0]), [2, 1]);

    // Only the lecturer can tell whether the reworded card asks the same.
    marker.confirmed = classes[0].rewordings();
    assert_eq!(marker.confirmed.len(), 1);
    assert_eq!(scores(&Inbox::read(&[Source::from_text("", early.clone())]).results(&mut marker).0[0]), [1, 0]);

    // A student who hands in the correction too counts once.
    let (classes, notes) = tables(&(early + &late.replace("Name: Ben", "Name: Cleo")));
    assert_eq!((scores(&classes[0]), notes.len()), (vec![2, 2], 1));
}

#[test]
fn a_corrected_key_outlasts_the_correction_of_typos() {
    let mut lecturer = Browser::with_file(&COURSE.replace("replica", "replca").replace("follower", "folower"));
    lecturer.add_homework(&[]);
    let early = hand_in(&lecturer.link(0, 1), "Ana", ["A folower", "Three"]);

    lecturer.edit_deck(|deck| {
        correct_key(deck, 0);
        deck.cards[0].prompt = "Which replica takes writes?".to_owned();
        deck.cards[0].answer = "A follower".to_owned();
    });
    let late = hand_in(&lecturer.link(0, 2), "Ben", ["A follower", "Three"]);

    let (classes, notes) = tables(&(early + &late));
    let n_right: Vec<usize> = classes[0].columns.iter().map(|column| column.n_right()).collect();
    assert_eq!((n_right, classes[0].rewordings().len(), notes), (vec![2, 2, 0], 0, Vec::new()));
    assert_eq!(classes[0].columns[0].question(), "Which replica takes writes?");
}

#[test]
fn a_report_whose_link_has_lost_its_deck_is_marked_from_the_course() {
    let lecturer = Browser::with_file(COURSE);
    lecturer.add_homework(&[]);
    let report = hand_in(&lecturer.link(0, 1), "Ana", ["The leader", "Three"]);
    let edited = report.replace("#deck=", "#lost=").replace("answered: Three", "answered: Two");
    assert_eq!(tables(&edited).0[0].submissions[0].n_right, 0);

    let mut marker = Marker::new(pose);
    let mut course = lecturer.contents().sent(sent_deck::Channel::Link);
    marker.set_own_decks(&course.decks_mut().map(|it| it.clone()).collect::<Vec<_>>());
    let (classes, _) = Inbox::read(&[Source::from_text("", edited)]).results(&mut marker);
    assert_eq!(classes[0].submissions[0].n_right, 1);
}

#[test]
fn a_link_has_only_the_cards_that_it_asks_and_takes_none_from_a_student() {
    let lecturer = Browser::with_file(COURSE);
    let excerpt = |nth: usize| {
        lecturer.add_homework(&[]);
        lecturer.edit(|course| {
            course.handouts.homeworks[nth].edit(|config| config.chosen = vec![config.chosen[nth].clone()]);
        });
        let link = lecturer.link(nth, 10);
        assert_eq!(ExamPage::open(&link).item_ids().len(), 1);

        let packed = attachment::value(&link, attachment::DECK).unwrap();
        let Ok(pack::Source::Text(file)) = unpack(packed, attachment::DECK) else { panic!("{packed}") };
        Delivery::new(&sent_deck::parse(&file).unwrap(), "", &link, Some(10))
    };
    let [first, second] = [0, 1].map(excerpt);
    let mut course = lecturer.contents().sent(sent_deck::Channel::Link);
    let whole = Delivery::new(course.decks_mut().next().unwrap(), "", "", Some(5));

    for (deliveries, expected) in [([&first, &second, &whole], [1, 2, 3]), ([&whole, &first, &second], [3, 3, 3])] {
        let mut student = Browser::default();
        let n_cards = deliveries.map(|delivery| {
            receive(&student.disk.view(), &mut student.decks, std::slice::from_ref(delivery));
            student.decks.decks().iter().map(|deck| deck.cards.len()).sum::<usize>()
        });
        assert_eq!(n_cards, expected);
    }
}

#[test]
fn a_new_homework_draws_questions_that_the_others_have_not_asked() {
    let lecturer = Browser::with_file(COURSE);
    let mut homeworks: Vec<Homework> = Vec::new();
    for id in ["a", "b"] {
        let mut homework = Homework::new(id.to_owned(), 7, &homeworks);
        lecturer.contents().draw(&mut homework, &homeworks, &lecturer.topics(7));
        homeworks.push(homework);
    }

    let [first, second] = [0, 1].map(|nth| homeworks[nth].config().chosen);
    assert!(second.len() == 20 && second.iter().all(|id| !first.contains(id)), "{second:?}");
}

#[test]
fn a_drawn_homework_keeps_its_questions_when_the_course_grows() {
    let lecturer = Browser::with_file(COURSE);
    let mut homework = Homework::new("a".to_owned(), 7, &[]);
    lecturer.contents().draw(&mut homework, &[], &lecturer.topics(7));
    lecturer.edit(|course| course.handouts.homeworks.push(homework));
    let link = lecturer.link(0, 1);

    lecturer.edit(|course| course.items.push(Item::Topic("cap".to_owned())));
    assert_eq!(lecturer.link(0, 1), link);
}

#[test]
fn a_homework_that_is_copied_within_a_file_gets_an_id_of_its_own() {
    let homework = "[[handouts.homeworks]]\nid = \"a\"\nexam = \"seed=1&questions=number-parallel\"\n";
    let lecturer = Browser::with_file(&[COURSE, homework, homework].concat());
    assert_eq!(lecturer.homeworks().iter().map(|it| it.id.as_str()).collect::<Vec<_>>(), ["a", ""]);
}
