//! Reads reports as they arrive, and checks the tables that they give.

use faultline_platform::content;
use faultline_platform::file_import::delimited::BOM;
use faultline_platform::file_import::mail::{is_mail, needs_reader, read_mail};
use faultline_study::class_results::*;
use faultline_study::exam::{Askable, ExamTask, Item};
use faultline_study::question::{QuestionKind, Response};
use faultline_study::testing::right_response;

use super::{pose, question_set, report_text};

fn parse_results(sources: &[Source]) -> (Vec<ClassResults>, Vec<String>) {
    Inbox::read(sources).results(&mut Marker::new(pose))
}

/// Builds a report from choice indices: `Some(0)` is correct and `None` is unanswered.
fn report(name: &str, given: [Option<usize>; 2]) -> String {
    const QUESTIONS: [(&str, [&str; 3], [&str; 3]); 2] = [
        ("Ben reads x. What does he get?", ["The old 1", "The new 2", "An error"], ["", "Copies catch up first", ""]),
        ("Which server is asked?", ["B", "C", "=A"], ["", "", ""]),
    ];
    let n_right = given.iter().filter(|given| **given == Some(0)).count();
    let mut text = if name.is_empty() { String::new() } else { format!("Name: {name}\n") };
    text += &format!("Faultline: {n_right} of 2 right in 3 min\nExam abc, seed 7, 2 questions, 5 min\n");
    text += "https://e.org/?seed=7&n=2&topics=cap\n\n";
    for (at, (given, (question, choices, misconceptions))) in given.iter().zip(QUESTIONS).enumerate() {
        let verdict = if *given == Some(0) { "right" } else { "not right" };
        text += &format!("\n{}. {question} ({verdict})\n", at + 1);
        text += &format!("   answered: {}\n", given.map_or("nothing", |given| choices[given]));
        if *given != Some(0) {
            text += &format!("   right: {}\n", choices[0]);
        }
        if let Some(misconception) =
            given.map(|given| misconceptions[given]).filter(|misconception| !misconception.is_empty())
        {
            text += &format!("   belief: {misconception}\n");
        }
        if *given != Some(0) {
            text += "   run: quorum r=1&do=0 read c0 x\n";
        }
    }
    text
}

fn read_one(text: &str) -> (Vec<ClassResults>, Vec<String>) {
    parse_results(&[Source::from_text("", text.to_owned())])
}

#[test]
fn results_are_aggregated_with_common_mistakes_first() {
    let texts = [("Ana", [Some(1), Some(0)]), ("Ben", [Some(1), None]), ("Cleo", [Some(0), Some(0)])];
    let (classes, notes) = read_one(&texts.map(|(name, given)| report(name, given)).join("\n"));
    assert_eq!(notes, Vec::<String>::new());
    let [class] = classes.as_slice() else { panic!("{classes:?}") };
    assert_eq!((class.submissions.len(), class.average()), (3, 10));
    assert_eq!(
        class.columns.iter().map(|column| (column.question(), column.n_right())).collect::<Vec<_>>(),
        [("Ben reads x. What does he get?".into(), 1), ("Which server is asked?".into(), 2)]
    );
    let [mistake] = class.mistakes().try_into().expect("there is one common mistake");
    assert_eq!((mistake.n, mistake.answer.misconception.as_str()), (2, "Copies catch up first"));
    let run = mistake.answer.run.expect("the report includes a run");
    assert_eq!((run.lab.as_str(), run.scenario.as_str()), ("quorum", "r=1&do=0 read c0 x"));
    let table = "\u{feff}Name,Right,Questions,Time,Question 1,Question 2\r\nAna,1,2,3 min,0,1\r\n\
                 Ben,0,2,3 min,0,\r\nCleo,2,2,3 min,1,1\r\n";
    assert_eq!(class.csv(), table);
}

#[test]
fn a_question_that_half_of_the_class_missed_is_common_even_if_the_numbers_differ() {
    for (given, is_same_answer) in [(Some(1), false), (None, true)] {
        let own = |(name, x)| report(name, [Some(0), given]).replace("Which server", &format!("Which of {x} servers"));
        let (classes, _) = read_one(&[("Ana", 3), ("Ben", 3), ("Cleo", 7)].map(own).join("\n"));
        let [mistake] = classes[0].mistakes().try_into().expect("there is one common mistake");
        assert_eq!((mistake.n, mistake.at, mistake.is_same_answer), (3, 1, is_same_answer));
    }
}

#[test]
fn a_quoted_and_wrapped_email_is_parsed() {
    let text = report("Ana", [Some(1), Some(0)]).replace("What does he get", "What does\nhe get");
    let mail = format!("Hello!\r\n\r\n{}\r\nBye", text.lines().map(|line| format!("> {line}\r\n")).collect::<String>());
    let (classes, notes) = read_one(&mail);
    assert_eq!(notes, Vec::<String>::new());
    assert_eq!(classes[0].submissions[0].answers[0].question, "Ben reads x. What does he get?");
    assert_eq!(classes[0].submissions[0].name, "Ana");
}

#[test]
fn duplicate_and_truncated_reports_are_noted() {
    let whole = report("Ana", [Some(1), Some(0)]);
    let truncated = report("Ben", [Some(0), Some(0)]);
    let truncated = truncated.split("\n2. ").next().expect("the first half");
    let (classes, notes) = read_one(&[&whole, &whole, truncated].map(|text| text.to_owned()).join("\n"));
    assert_eq!(classes[0].submissions.len(), 1);
    assert_eq!(
        notes,
        [
            "The report of Ben is cut off: it has 1 of 2 questions. Ask for the whole text.",
            "The report of Ana appears twice, and counts once.",
        ]
    );
}

#[test]
fn an_unnamed_report_takes_its_file_name() {
    let text = report("", [Some(0), Some(0)]);
    let (classes, _) = parse_results(&[Source::from_text("=ana.txt", text.clone()), Source::from_text("", text)]);
    let names: Vec<&str> = classes[0].submissions.iter().map(|submission| submission.name.as_str()).collect();
    assert_eq!(names, ["=ana", "Without a name 1"]);
    assert!(classes[0].csv().contains("\r\n'=ana,2,"), "names are escaped against formula injection");
}

const PLAIN: &str = include_str!("../../samples/report-plain.txt");

#[test]
fn saved_emails_give_the_same_result_as_the_plain_report() {
    let (expected, _) = read_one(PLAIN);
    assert!(expected[0].csv().ends_with("\r\nZoë Beispiel,2,4,2 s,0,,1,1\r\n"));
    for (name, bytes) in [
        ("quoted-printable", include_bytes!("../../samples/report-quoted-printable.eml").as_slice()),
        ("base64", include_bytes!("../../samples/report-base64.eml")),
        ("multipart", include_bytes!("../../samples/report-multipart.eml")),
        ("HTML only", include_bytes!("../../samples/report-html-only.eml")),
        ("attached in UTF-16", include_bytes!("../../samples/report-attached.eml")),
        ("forwarded, named by its sender", include_bytes!("../../samples/report-forwarded.eml")),
    ] {
        assert!(is_mail(bytes), "{name}");
        let source = Source { file: "mail.eml".to_owned(), texts: read_mail(bytes) };
        assert_eq!(parse_results(&[source]), (expected.clone(), Vec::new()), "{name}");
    }
}

#[test]
fn unusual_spaces_and_line_wrapping_change_nothing() {
    for text in [
        include_str!("../../samples/report-no-break-spaces.txt").to_owned(),
        PLAIN.replace(' ', "\u{a0}"),
        PLAIN.replace("   ", "\u{200b}\u{3000}"),
        PLAIN.replace('\n', "\r\n\r\n"),
        PLAIN.replace("holds 100.", "holds\n100."),
        format!("```\nHello\n```\n```\n{PLAIN}```\n"),
    ] {
        assert_eq!(read_one(&text), read_one(PLAIN), "{text}");
    }
}

#[test]
fn two_students_with_one_name_both_count() {
    let (classes, notes) = read_one(include_str!("../../samples/two-students-one-name.txt"));
    let rows: Vec<_> = classes[0].submissions.iter().map(|it| (it.name.as_str(), it.n_right)).collect();
    assert_eq!((rows, classes[0].average()), (vec![("Sam Example (1)", 1), ("Sam Example (2)", 0)], 5));
    assert!(notes.len() == 1 && notes[0].starts_with("2 different reports have the name Sam Example."), "{notes:?}");
}

#[test]
fn a_file_without_a_report_is_named() {
    let (classes, notes) =
        parse_results(&[Source::from_text("ana.txt", PLAIN.to_owned()), Source::from_text("ben.msg", String::new())]);
    assert_eq!(classes[0].submissions.len(), 1);
    assert!(notes.len() == 1 && notes[0].starts_with("No report was found in ben.msg."), "{notes:?}");
}

#[test]
fn unrelated_text_yields_no_reports() {
    for text in ["", "Faultline: all right", "Faultline: 9 of x right in 2 s", "1. Question (right)"] {
        assert_eq!(read_one(text), (Vec::new(), Vec::new()), "{text}");
    }
}

#[test]
fn an_exam_is_named_by_its_topics() {
    let report = include_str!("../../samples/report-plain.txt");
    let (classes, _) = parse_results(&[Source::from_text("", report.to_owned())]);
    assert_eq!(classes[0].title(), "Exam: Leaderless replication and quorums · CAP and consistency");
}

/// Returns the names in a text, which must give one class and no notes.
fn names(text: &str) -> Vec<String> {
    let (classes, notes) = read_one(text);
    assert_eq!((classes.len(), notes), (1, Vec::new()), "{text}");
    classes[0].submissions.iter().map(|submission| submission.name.clone()).collect()
}

#[test]
fn a_question_may_have_paragraphs_and_lists() {
    let text = include_str!("../../samples/report-two-paragraphs.txt");
    assert_eq!(names(text), ["Ana"]);
    assert_eq!(names(&text.replace("How many", "1. Read\n\n2. Write\n```\nrun: x\n```\nHow many")), ["Ana"]);
    for title in ["1. Quorums", "Exam practice, week 1"] {
        let (classes, _) = read_one(&text.replace("\ndeck-two-paragraphs", &format!("\n{title}")));
        assert_eq!((classes[0].title(), classes[0].code()), (format!("Exam: {title}"), "96qqhdc"));
        assert!(classes[0].columns[0].question().starts_with("A store has five replicas, and W = 3. How many"));
    }
}

#[test]
fn reports_in_the_cells_of_a_table_keep_their_names() {
    assert_eq!(names(include_str!("../../samples/reports-from-a-form.csv")), ["Ana", "Ben"]);
    let long = |name| report(name, [Some(1), None]).replace("Which", &"\"Which\", ".repeat(1_000));
    let cell = |name| format!("\"{}\"", long(name).trim().replace('"', "\"\""));
    let expected = read_one(&(long("Ana") + &long("Ben")));
    assert_eq!(read_one(&format!("{}\n{}", cell("Ana"), cell("Ben"))), expected);
    for s in [',', ';', '\t'] {
        let table = format!("Full name{s}Report{s}Time\nA.{s}{}{s}9:00\nBen{s}{}{s}9:01", cell("Ana"), cell(""));
        assert_eq!(read_one(&table), expected);
    }
}

#[test]
fn a_report_may_start_in_the_middle_of_a_line() {
    let [ana, ben, unnamed] = ["Ana", "Ben", ""].map(|name| report(name, [Some(1), None]));
    let expected = read_one(&format!("{ana}{ben}"));
    for text in [
        format!("[09:00] ana: {ana}[09:01] ben: {ben}"),
        format!("{}{ben}", ana.trim()),
        format!("{ana}Name: Ben\nHere is mine: {unnamed}"),
        format!("{ana}Name: Ben {unnamed}"),
    ] {
        assert_eq!(read_one(&text), expected, "{text}");
    }
    let (classes, notes) = read_one(&format!("{ana}Here is mine: {unnamed}"));
    assert_eq!(classes[0].submissions.len(), 2);
    assert!(notes.len() == 1 && notes[0].starts_with("Reports without a name"), "{notes:?}");
}

#[test]
fn a_text_submission_from_moodle_counts() {
    let html = include_str!("../../samples/onlinetext.html");
    let utf16: Vec<u8> = format!("{BOM}{html}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [html.as_bytes(), html.split_once("<body>").unwrap().1.as_bytes(), &utf16] {
        assert!(needs_reader(bytes));
        assert_eq!(names(read_mail(bytes)[0].text.as_ref().unwrap()), ["Ana"]);
    }
    assert!(!needs_reader(b"<ana> Name: Ana"));
}

#[test]
fn a_report_that_contradicts_itself_is_noted() {
    let text = report("Ana", [None, None]);
    for (changed, n_right, note) in [
        (text.replace("0 of 2", "2 of 2"), 0, "says 2 of 2 in its first line, but its answers give 0 of 2"),
        (
            text.replace("0 of 2", "2 of 2").replace("not right", "right"),
            0,
            "disagrees with its own answers in questions 1 and 2",
        ),
        (text.clone() + text.split_once("3 min").unwrap().1, 0, "is followed by answers that lack"),
    ] {
        let (classes, notes) = read_one(&changed);
        assert_eq!(classes[0].submissions[0].n_right, n_right);
        assert!(notes.len() == 1 && notes[0].contains(note), "{notes:?}");
    }
}

const WEEK_3: &str =
    "seed=7&n=2&minutes=none&topics=quorums&numbers=own&questions=number-overlap,problem-votes&title=Week+3&homework=a";

/// Returns the report of a student who has answered the first `n_answered` questions rightly.
fn handed_in(query: &str, name: &str, n_answered: usize) -> String {
    let text = report_text(query, n_answered as u64, |at, item| (at < n_answered).then(|| right_response(item)));
    format!("Name: {name}\n{text}")
}

fn wrong_response(item: &Item) -> Response {
    let mut candidates = vec![Response::Text("77777".to_owned()), Response::Choice(0), Response::Choice(1)];
    candidates.extend((1..8).map(Response::Set));
    if let ExamTask::Card(question) = &item.task
        && let QuestionKind::Order(order) = &question.kind
    {
        candidates.push(Response::Order(order.clone()));
    }
    candidates.into_iter().find(|it| item.accepts(it) && !item.grade(Some(it)).is_right).unwrap()
}

#[test]
fn homework_with_a_problem_and_own_numbers_comes_back_as_one_table() {
    let text = [("Cleo", 0), ("Ana", 5), ("Ben", 2)].map(|(name, n)| handed_in(WEEK_3, name, n)).concat();
    assert!(text.contains(", seed 7, 2 questions, 5 marks, no time limit\nTitle: Week 3\n"), "{text}");
    let (classes, notes) = read_one(&text);
    assert_eq!((classes.len(), notes, classes[0].title()), (1, Vec::new(), "Week 3".to_owned()));
    let table = "\u{feff}Name,Right,Questions,Time,Question 1,Question 2a,Question 2b,Question 2c,Question 2d\r\n\
                 Ana,5,5,0 s,1,1,1,1,1\r\nBen,2,5,0 s,1,1,,,\r\nCleo,0,5,0 s,,,,,\r\n";
    assert_eq!(classes[0].csv(), table);
    assert!(classes[0].columns[4].question().ends_with("(The numbers differ between students.)"));
}

#[test]
fn every_question_is_marked_again_whatever_its_report_claims() {
    let mut marker = Marker::new(pose);
    for topic in content::published_topics() {
        let ids: Vec<&str> = Askable::in_topics(&[topic]).iter().map(|question| question.id()).collect();
        let query = format!("seed=7&topics={}&numbers=own&questions={}&title=All", topic.id, ids.join(","));
        let n = question_set(&query).items.len();

        let honest = report_text(&query, 1_799_080_928_562, |_, item| Some(right_response(item)));
        let wrong = report_text(&query, 1_799_080_928_563, |_, item| Some(wrong_response(item)));
        let is_telling = |line: &&str| ["   right:", "   belief:", "   run:"].iter().any(|it| line.starts_with(it));
        let forged: Vec<&str> = wrong.lines().filter(|line| !is_telling(line)).collect();
        let forged = forged.join("\n").replace("(not right)", "(right)").replacen(" 0 of", &format!(" {n} of"), 1);

        for (text, n_right, n_notes) in [(honest, n, 0), (wrong, 0, 0), (forged, 0, 1)] {
            let source = Source::from_text("ana.txt", text);
            let (classes, notes) = Inbox::read(&[source]).results(&mut marker);
            let submission = &classes[0].submissions[0];
            assert_eq!((submission.n_right, notes.len()), (n_right, n_notes), "{}: {notes:?}", topic.id);
            assert!(!submission.has_unchecked_marks, "{}", topic.id);
        }
    }
}

#[test]
fn a_report_without_its_link_is_marked_from_another_report_or_not_at_all() {
    let whole = handed_in(WEEK_3, "Ana", 2);
    let cut: String = handed_in(WEEK_3, "Ben", 2).split_inclusive('\n').filter(|it| !it.starts_with("http")).collect();
    let (classes, _) = read_one(&(whole + &cut));
    let rows: Vec<_> = classes[0].submissions.iter().map(|it| (it.n_right, it.has_unchecked_marks)).collect();
    assert_eq!((rows, classes[0].n_versions), (vec![(2, false), (2, false)], 1));

    let (classes, notes) = read_one(&cut);
    assert_eq!(notes, Vec::<String>::new());
    assert!(classes[0].csv().ends_with("Ben,0,5,0 s,not marked,not marked,,,\r\n"));
}

#[test]
fn what_a_mail_program_does_to_a_report_changes_no_mark() {
    let text = handed_in(WEEK_3, "Ana", 5);
    let link = text.lines().find(|line| line.starts_with("http")).unwrap();
    let filtered =
        format!("https://filter.example.org/?{}", faultline_platform::query::write(&[("url", link.to_owned())]));
    for changed in [
        format!("{text}Best wishes\nAna"),
        text.replace("&questions", "&quest\nions"),
        text.replace(link, &format!("{link}<{link}>")),
        text.replace(link, &filtered),
    ] {
        let (classes, notes) = read_one(&changed);
        let submission = &classes[0].submissions[0];
        assert_eq!((submission.n_right, submission.has_unchecked_marks, notes), (5, false, Vec::new()), "{changed}");
    }
}

#[test]
fn a_corrected_homework_is_one_table_with_a_column_for_each_question() {
    let corrected =
        WEEK_3.replace("number-overlap,problem-votes", "quorum-new-then-old,number-overlap").replace("+3", "+03");
    let reports = [handed_in(&corrected, "Ana", 1), handed_in(WEEK_3, "Ben", 2), handed_in(&corrected, "Cleo", 2)];
    let (classes, notes) = read_one(&reports.concat());
    assert_eq!((classes.len(), classes[0].n_versions, notes), (1, 2, Vec::new()));
    expect_test::expect![[r#"
        Name,Right,Questions,Time,Question 1,Question 2,Question 2a (removed),Question 2b (removed),Question 2c (removed),Question 2d (removed)
        Ana,1,2,0 s,1,,not asked,not asked,not asked,not asked
        Ben,2,5,0 s,not asked,1,1,,,
        Cleo,2,2,0 s,1,1,not asked,not asked,not asked,not asked
    "#]].assert_eq(&classes[0].csv().replace(['\r', BOM], ""));
}

#[test]
fn each_homework_has_a_table_in_the_order_of_the_titles() {
    let same_questions = WEEK_3.replace("homework=a", "homework=b").replace("+3", "+10");
    let overwritten = WEEK_3.replace("number-overlap,problem-votes", "quorum-new-then-old").replace("+3", "+4");
    let (classes, _) = read_one(&[&same_questions, &overwritten, WEEK_3].map(|it| handed_in(it, "Ana", 1)).concat());
    assert_eq!(classes.iter().map(ClassResults::title).collect::<Vec<_>>(), ["Week 3", "Week 4", "Week 10"]);
}

#[test]
fn released_reports_with_extra_time_join_those_of_the_same_link_today() {
    let released = include_str!("../../samples/reports-extra-time.txt");
    let link = "seed=7&n=1&minutes=20&topics=reliability&edition=4&questions=number-parallel&title=Week+3";
    let (classes, notes) = read_one(&format!("{released}\n{}", handed_in(link, "Student C", 1)));
    assert_eq!((classes.len(), classes[0].n_versions, notes), (1, 1, Vec::new()));

    let rows: Vec<_> = classes[0].submissions.iter().map(|it| (it.n_right, it.limit.as_str())).collect();
    assert_eq!(rows, [(1, "20 min"), (1, "30 min"), (1, "20 min")]);
    assert!(classes[0].submissions.iter().all(|it| !it.has_unchecked_marks));
}

#[test]
fn names_and_titles_are_found_as_people_give_them() {
    assert_eq!(names(include_str!("../../samples/form-your-name.csv")), ["Student A"]);

    let (classes, _) = read_one(include_str!("../../samples/report-title-with-count.txt"));
    assert_eq!(classes[0].title(), "Homework: 1 of 3");

    let nameless = include_str!("../../samples/week-3.txt").to_owned();
    let (classes, notes) = parse_results(&[Source::from_text("week-3.txt", nameless)]);
    assert_eq!(classes[0].submissions[0].name, "Without a name 1");
    assert!(notes.len() == 1 && notes[0].starts_with("Reports without a name"), "{notes:?}");
}

#[test]
fn a_report_in_a_legacy_encoding_is_refused_with_the_fix() {
    let latin1 = [b"Name: Zo\xeb\n", report("", [Some(0), None]).as_bytes()].concat();
    let mail = [b"From: zoe@example.org\nContent-Type: text/plain\n\n", &latin1[..]].concat();
    let sources =
        [Source::from_bytes("zoe.txt", &latin1), Source { file: "zoe.eml".to_owned(), texts: read_mail(&mail) }];

    let (classes, notes) = parse_results(&sources);
    assert_eq!((classes, notes.len()), (Vec::new(), 2));
    assert!(notes[0].contains("zoe.txt") && notes[0].contains("“CSV UTF-8”"), "{notes:?}");
    assert!(notes[1].starts_with("A text from zoe@example.org in zoe.eml was left out"), "{notes:?}");
}

#[test]
fn an_archive_gets_the_advice_to_unpack_it() {
    let (_, notes) = parse_results(&[Source::from_bytes("Submissions.ZIP", b"PK\x03\x04\0\0")]);
    assert_eq!(notes, ["Submissions.ZIP is an archive. Unpack it, and open the files that are in it."]);
}

#[test]
fn a_report_with_extra_time_replaces_the_one_that_ran_out() {
    let timed = |minutes: &str, n_answered| handed_in(&WEEK_3.replace("none", minutes), "Ben", n_answered);
    let ran_out = timed("5", 1).replace("right in 0 s", "right in 5 min");
    let (classes, notes) = read_one(&(timed("15", 3) + &ran_out));
    assert_eq!((classes[0].submissions.len(), classes[0].submissions[0].n_right, notes.len()), (1, 3, 1));

    let (classes, _) = read_one(&(timed("15", 3) + &timed("5", 1)));
    assert_eq!(classes[0].submissions.len(), 2, "these may be two students");
}
