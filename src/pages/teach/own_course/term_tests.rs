//! Plays a term in any order: a lecturer sets, corrects and repackages homeworks, while a student answers on two
//! devices, plans their revision, exchanges backups and hands in.
//!
//! Beside each device, the test notes what the student has answered, in words. After every event, each
//! homework must show those answers, and no others. At the end, so must each of its earlier versions.
//! The class's tables must then mark those answers by the deck's latest right answers.
//! Each device must also have the revision plan that was chosen there, or else the first that a backup has brought.
//! `tests/e2e/unit/` does the same for the state of a package.

use std::collections::{BTreeMap, BTreeSet};

use faultline_lab_tests::sample::n_to_run;
use faultline_platform::local_date::Day;
use faultline_study::backup;
use faultline_study::class_results::{Inbox, Marker, Source};
use faultline_study::decks::UserDeck;
use faultline_study::exam::{Attempt, AttemptTab, Change, ExamConfig, Item, Report, Sitting, exam_id};
use faultline_study::own::course;
use faultline_study::own::sent_deck::Channel;
use faultline_study::progress::Plan;
use faultline_study::question::Response;
use faultline_study::testing::{FakeStorage, progress, right_response};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::homework_tests::{COURSE, ExamPage, correct_key, report_text, wrong_choices};
use super::tests::Browser;
use crate::pages::quiz::exam::problem_code::pose;

/// The site's questions that homeworks and the package choose from. All have numbers that differ between students.
const QUESTIONS: [&str; 3] = ["number-parallel", "problem-mission", "number-availability-of-repair"];
const N_HOMEWORKS_MAX: usize = 3;
const NAME: &str = "Ana";
/// A wrong choice for each of the deck's cards that looks like a report's own words. A correction can make it right.
const LOOKALIKES: [&str; 3] = ["nothing", "Faultline: 1 of 1 right in 2 s", "Name: Ben"];
/// A word in each card's question, as it is first misspelt and as it is corrected.
const TYPOS: [(&str, &str); 3] = [("replca", "replica"), ("majorty", "majority"), ("leese", "lease")];
const REWORDING: &str = "Now: ";
/// The dates and topics of revision plans. A plan may lack either, and choosing neither deletes it.
const EXAM_DATES: [&str; 3] = ["", "2027-01-15", "2027-02-20"];
const PLAN_TOPICS: [&[&str]; 3] = [&[], &["cap"], &["quorums", "cap"]];

#[derive(Debug, Clone, Copy)]
enum Event {
    SetHomework,
    ToggleQuestion,
    Reorder,
    ToggleOwnNumbers,
    RewordCard,
    CorrectTypo,
    CorrectKey,
    ReplaceChoice,
    AddTopic,
    Repackage,
    Answer,
    PlanRevision,
    ChangeStudySettings,
    ExchangeBackup,
    HandIn,
}

/// An answer as the student remembers it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Given {
    at: u64,
    said: String,
    /// The digits in the question. No correction changes them.
    digits: String,
}

/// A homework's id, and the id of one of its cards or parts.
type Place = (String, String);

#[derive(Default)]
struct Device {
    disk: FakeStorage,
    /// Every answer that was given here, or has arrived in a backup.
    given: BTreeMap<Place, BTreeSet<Given>>,
    /// The ids of the homeworks on whose result the student has typed their name.
    named: BTreeSet<String>,
    /// The revision plan that the student expects here.
    plan: Plan,
}

struct Term {
    lecturer: Browser,
    /// Every link that has been handed out, oldest first.
    links: Vec<String>,
    package: Vec<String>,
    devices: [Device; 2],
    /// The last result of each homework with its report, by the homework's title.
    reports: BTreeMap<String, (String, Sitting)>,
    /// When the lecturer last changed the course.
    edited_at: u64,
    now: u64,
}

fn digits(item: &Item) -> String {
    item.prompt().matches(|c: char| c.is_ascii_digit()).collect()
}

impl Term {
    fn new() -> Term {
        let mut lecturer = Browser::with_file(COURSE);
        lecturer.edit_deck(|deck| {
            for (card, (lookalike, (typo, word))) in LOOKALIKES.into_iter().zip(TYPOS).enumerate() {
                *wrong_choices(deck, card)[0] = lookalike.to_owned();
                deck.cards[card].prompt = deck.cards[card].prompt.replace(word, typo);
            }
        });
        lecturer.add_homework(&QUESTIONS[..2]);
        let links = vec![lecturer.link(0, 0)];
        let package = lecturer.package_scores();
        Term { lecturer, links, package, devices: Default::default(), reports: BTreeMap::new(), edited_at: 0, now: 0 }
    }

    /// Plays an event. `picks` choose what it is about.
    fn play(&mut self, event: Event, picks: [usize; 4]) {
        self.now += 1_000;
        let [device, link, question, choice] = picks;
        let device = device % 2;
        // Recent links are the likeliest, but an old email may still be opened.
        let link = self.links[self.links.len() - 1 - (link % 4) % self.links.len()].clone();

        match event {
            Event::Answer => self.answer(device, &link, question, choice),
            Event::PlanRevision => self.plan_revision(device, question, choice),
            // These settings are saved with the exam date, and the later ones win a merge.
            Event::ChangeStudySettings => {
                progress::update_settings(&self.devices[device].disk, self.now, |settings| settings.new_per_day += 1);
            }
            Event::ExchangeBackup => self.exchange_backup(device, choice.is_multiple_of(3)),
            Event::HandIn => self.hand_in(device, &link),
            Event::Repackage => self.repackage(question),
            _ => self.edit_course(event, picks[1], question),
        }
    }

    fn edit_course(&mut self, event: Event, homework: usize, question: usize) {
        self.edited_at = self.now;
        let lecturer = &mut self.lecturer;
        let n_homeworks = lecturer.homeworks().len();
        let id = QUESTIONS[question % QUESTIONS.len()];
        let card = question % 3;
        let edit_config = |change: &dyn Fn(&mut ExamConfig)| {
            lecturer.edit(|course| {
                let homework = &mut course.handouts.homeworks[homework % n_homeworks];
                let before = homework.clone();
                homework.edit(change);
                homework.note_revision(&before, self.edited_at);
            });
        };

        match event {
            Event::SetHomework if n_homeworks < N_HOMEWORKS_MAX => lecturer.add_homework(&[id]),
            Event::ToggleQuestion => edit_config(&|config| match config.chosen.iter().position(|it| it == id) {
                Some(at) => drop(config.chosen.remove(at)),
                None => config.chosen.insert(0, id.to_owned()),
            }),
            Event::Reorder => edit_config(&|config| config.chosen.rotate_left(1)),
            Event::ToggleOwnNumbers => edit_config(&|config| config.has_own_numbers ^= true),
            Event::RewordCard => lecturer.edit_deck(|deck| deck.cards[card].prompt.insert_str(0, REWORDING)),
            Event::CorrectTypo => lecturer.edit_deck(|deck| {
                let (typo, word) = TYPOS[card];
                deck.cards[card].prompt = deck.cards[card].prompt.replace(typo, word);
            }),
            Event::CorrectKey => lecturer.edit_deck(|deck| correct_key(deck, card)),
            Event::ReplaceChoice => lecturer.edit_deck(|deck| wrong_choices(deck, card)[0].push('!')),
            Event::AddTopic => {
                lecturer.edit(|course| course.items.insert(0, course::Item::Topic("cap".to_owned())));
                self.package = lecturer.package_scores();
            }
            _ => {}
        }

        assert_eq!(self.lecturer.package_scores(), self.package, "no homework changes the package");
        for link in self.current_links() {
            if !self.links.contains(&link) {
                self.links.push(link);
            }
        }
    }

    fn current_links(&self) -> Vec<String> {
        (0..self.lecturer.homeworks().len()).map(|nth| self.lecturer.link(nth, self.edited_at)).collect()
    }

    fn repackage(&mut self, question: usize) {
        let links = self.current_links();
        let chosen = QUESTIONS[question % QUESTIONS.len()..].iter().map(|id| (*id).to_owned()).collect();
        self.lecturer.edit(|course| course.choose_package_questions(chosen));
        self.package = self.lecturer.package_scores();
        assert_eq!(self.current_links(), links, "the package changes no homework");
    }

    fn answer(&mut self, device: usize, link: &str, question: usize, choice: usize) {
        let device = &mut self.devices[device];
        let page = ExamPage::open(link);
        let sitting = page.sit(&device.disk, self.now);
        if sitting.attempt.submitted_at.is_some() {
            return;
        }

        let item = &sitting.items()[question % sitting.answers.len()];
        let response = match right_response(item) {
            Response::Choice(_) => Response::Choice(choice % 3),
            right if choice.is_multiple_of(2) => right,
            _ => Response::Text(self.now.to_string()),
        };
        let given = Given { at: self.now, said: item.said(&response).unwrap(), digits: digits(item) };
        device.given.entry((exam_id(link), item.id())).or_default().insert(given);
        page.update(&device.disk, self.now, |attempt| attempt.answer(item, Some(response)));
    }

    fn plan_revision(&mut self, device: usize, date: usize, topics: usize) {
        let device = &mut self.devices[device];
        let topics = PLAN_TOPICS[topics % PLAN_TOPICS.len()].iter().map(|id| (*id).to_owned()).collect();
        device.plan = Plan { exam: Day::parse(EXAM_DATES[date % EXAM_DATES.len()]), topics };
        progress::save_plan(&device.disk, self.now, &device.plan);
    }

    fn exchange_backup(&mut self, from: usize, accepts_plan: bool) {
        let [one, other] = &mut self.devices;
        let (from, to) = if from == 0 { (one, other) } else { (other, one) };

        let file = progress::export(&from.disk) + &backup::work_lines(&from.disk.view(), Vec::new(), None);
        let (progress_lines, work) = backup::split(&file);
        let offered = progress::import(&to.disk, &progress_lines);
        let restored = backup::restore(&to.disk.view(), &work, &mut |_| Ok(0));
        assert!(!restored.has_unreadable && !restored.has_unsaved);

        for (place, given) in &from.given {
            to.given.entry(place.clone()).or_default().extend(given.iter().cloned());
        }
        to.named.extend(from.named.iter().cloned());

        if to.plan == Plan::default() {
            to.plan = from.plan.clone();
        }
        assert_eq!(progress::stored_plan(&to.disk), to.plan, "an import neither replaces nor mixes a plan");
        let is_other_plan = from.plan != Plan::default() && from.plan != to.plan;
        assert_eq!(offered.as_ref(), is_other_plan.then_some(&from.plan));

        if accepts_plan && let Some(plan) = offered {
            progress::save_plan(&to.disk, self.now, &plan);
            to.plan = plan;
        }
    }

    fn hand_in(&mut self, device: usize, link: &str) {
        let device = &mut self.devices[device];
        let page = ExamPage::open(link);
        page.update(&device.disk, self.now, |attempt| attempt.submitted_at = Some(self.now));

        let id = page.sit(&device.disk, self.now).attempt.id();
        AttemptTab::load(&device.disk.view()).update(&device.disk.view(), &id, |attempt| attempt.set_name(NAME));
        device.named.insert(exam_id(link));

        let result = page.sit(&device.disk, self.now);
        let title = result.version.config.title.clone();
        self.reports.insert(title, (report_text(&result), result));
    }

    fn check_devices(&self, links: &[String]) {
        for device in &self.devices {
            assert_eq!(progress::stored_plan(&device.disk), device.plan);
        }

        for link in links {
            let page = ExamPage::open(link);
            let homework = exam_id(link);
            for device in &self.devices {
                let attempts = AttemptTab::load(&device.disk.view()).attempts().clone();
                let attempts: Vec<&Attempt> = attempts.at_exam(&homework).collect();
                assert_eq!(attempts.iter().any(|it| it.name == NAME), device.named.contains(&homework));

                let sittings: Vec<Sitting> = attempts.iter().map(|it| page.show_or_begin_again(it)).collect();
                check_none_is_lost(device, &homework, &page, &sittings);
                sittings.iter().for_each(|sitting| check_none_is_moved(device, &homework, sitting));
            }
        }
    }

    fn check_tables(&self) {
        let mut course = self.lecturer.contents().sent(Channel::Link);
        let deck = UserDeck { at: self.now + 1, ..course.decks_mut().next().unwrap().clone() };
        let mut marker = Marker::new(pose);
        marker.set_own_decks(std::slice::from_ref(&deck));
        let reports: String = self.reports.values().map(|(text, _)| text.as_str()).collect();
        let inbox = Inbox::read(&[Source::from_text("", reports)]);

        // The lecturer is asked about no typo, and confirms each rewording.
        let (undecided, _) = inbox.results(&mut marker);
        marker.confirmed = undecided.iter().flat_map(|table| table.rewordings()).collect();
        assert!(
            marker
                .confirmed
                .iter()
                .all(|it| it.latest.matches(REWORDING).count() > it.asked.matches(REWORDING).count())
        );

        let (tables, notes) = inbox.results(&mut marker);
        assert_eq!(notes, Vec::<String>::new());

        let rows = tables.iter().map(|table| (table.title(), table.submissions[0].n_right));
        assert!(rows.eq(self.reports.iter().map(|(title, (_, result))| (title.clone(), score(result, &deck)))));
        assert!(
            tables.iter().flat_map(|table| &table.submissions).all(|it| it.name == NAME && !it.has_unchecked_marks)
        );
    }
}

/// Counts a result's right answers, with those to the cards of `deck` marked by that version.
fn score(result: &Sitting, deck: &UserDeck) -> usize {
    let mut n_right = 0;
    for (item, grade) in Report::new(result).items() {
        let card = deck.cards.iter().find(|card| item.id().ends_with(&format!("--{}", card.id)));
        let is_right = match (card, &grade.given) {
            (Some(card), Some(given)) => given.plain().trim_end_matches('!') == card.answer.trim_end_matches('!'),
            _ => grade.is_right,
        };
        n_right += usize::from(is_right);
    }
    n_right
}

/// Asserts that the latest answer to each of a page's questions counts in some attempt, or is quoted there if that
/// question has since lost the choice or has other numbers.
fn check_none_is_lost(device: &Device, homework: &str, page: &ExamPage, sittings: &[Sitting]) {
    for (at, id) in page.item_ids().into_iter().enumerate() {
        let Some(latest) = device.given.get(&(homework.to_owned(), id.clone())).and_then(BTreeSet::last) else {
            continue;
        };

        let is_kept = sittings.iter().any(|sitting| {
            let item = &sitting.items()[at];
            let shown = &sitting.answers[at];
            let still_applies = digits(item) == latest.digits && item.response_for(&latest.said).is_some();
            match &shown.response {
                Some(response) if still_applies => item.said(response).as_ref() == Some(&latest.said),
                // Another part of the problem was answered later, with the numbers of an earlier answer to this one.
                Some(_) => item.card().is_none(),
                None => !still_applies && shown.change == Some(Change::Replaced(Some(latest.said.clone()))),
            }
        });
        assert!(is_kept, "{id} of {homework} has lost {latest:?}");
    }
}

/// Asserts that the student has given each answer that a sitting counts, to that question and with those numbers.
fn check_none_is_moved(device: &Device, homework: &str, sitting: &Sitting) {
    for (item, shown) in sitting.items().iter().zip(&sitting.answers) {
        let Some(response) = &shown.response else { continue };
        let mut given = device.given.get(&(homework.to_owned(), item.id())).into_iter().flatten();
        let was_given = given.any(|it| Some(&it.said) == item.said(response).as_ref() && it.digits == digits(item));
        assert!(was_given, "{} of {homework} shows {response}", item.id());
    }
}

fn any_event() -> impl Strategy<Value = (Event, [usize; 4])> {
    use Event::*;
    let corrections =
        vec![ToggleQuestion, Reorder, ToggleOwnNumbers, RewordCard, CorrectTypo, CorrectKey, ReplaceChoice, AddTopic];
    let event = prop_oneof![
        2 => Just(SetHomework),
        4 => prop::sample::select(corrections),
        1 => Just(Repackage),
        10 => Just(Answer),
        2 => Just(PlanRevision),
        1 => Just(ChangeStudySettings),
        4 => Just(ExchangeBackup),
        2 => Just(HandIn),
    ];
    (event, prop::array::uniform4(0..60_usize))
}

proptest! {
    #![proptest_config(ProptestConfig { cases: n_to_run(24), rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]
    #[test]
    fn no_answer_or_plan_is_lost_or_moved_during_a_term(events in prop::collection::vec(any_event(), 10..58)) {
        let mut term = Term::new();
        for (event, picks) in events {
            term.play(event, picks);
            term.check_devices(&term.current_links());
        }
        term.check_devices(&term.links);
        term.check_tables();
    }
}
