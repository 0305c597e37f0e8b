//! A page's title and description, for `<head>`, search results and link previews.

use faultline_platform::content;
use faultline_platform::route::Route;
use faultline_study::solve::catalogue;

/// Returns what follows a lab's title where it could be mistaken for the title of its lesson.
pub fn lab_suffix(lab: &content::Lab) -> &'static str {
    if content::topic_of_lab(lab.id).is_some_and(|topic| topic.title == lab.title) { " lab" } else { "" }
}

/// Returns the text of the `<title>` element.
pub fn document_title(route: &Route) -> String {
    match route {
        Route::Home => route.title(),
        Route::Lab(lab) => format!("{}{} · Faultline", lab.title, lab_suffix(lab)),
        Route::Sheet(sheet) => format!("Solve: {} · Faultline", sheet.title),
        _ => format!("{} · Faultline", route.title()),
    }
}

/// Returns a one-sentence description for search engines and link previews.
pub fn description(route: &Route) -> String {
    match route {
        Route::Home => "Predict what a distributed system will do, run it, break it, and see why.".to_owned(),
        Route::Labs => "Small distributed systems to break: quorums, CAP, Raft, sharding and more.".to_owned(),
        Route::Course => "Every topic in order: play the story, read the lesson, then answer the cards.".to_owned(),
        Route::Solve => "Enter your own exercise or homework, and get the answer with its working.".to_owned(),
        Route::Sheet(sheet) => {
            format!("{} Enter your own exercise, and read the working.", catalogue::kind(sheet.id).question)
        }
        Route::Quiz => {
            "Follow a study plan of stories, cards, problems and a mock exam. Your settings and backups are here too."
                .to_owned()
        }
        Route::Topic(topic) => content::outline(topic).summary.to_owned(),
        Route::Lab(lab) => lab.question.to_owned(),
        Route::Study => "The cards that are due today, each asked again just before you would forget it.".to_owned(),
        Route::Cards => "Questions on every topic; many of their answers are proved by a run.".to_owned(),
        Route::TopicCards(topic) => {
            format!("{}: questions, each explained straight away.", topic.title)
        }
        Route::InterviewPrep => {
            "The questions that interviewers ask most: predict, watch the run, and say the answer aloud.".to_owned()
        }
        Route::Glossary => "The terms of reliable distributed systems, each in a sentence or two.".to_owned(),
        Route::Myths => "What you may have heard, what is true, and the run that shows it.".to_owned(),
        Route::Search => "Find a term, lab, lesson, challenge or card.".to_owned(),
        Route::Teachers => "Present a lab in a lecture, make your own story, or put a course together.".to_owned(),
        Route::OwnCourse => {
            "Choose your topics, add your own stories and decks, and get a link, an exam or a SCORM package.".to_owned()
        }
        Route::CardExport => "Export cards to Anki, Moodle or a spreadsheet, or print a worksheet.".to_owned(),
        Route::ClassResults => "What the students of a class believe, from the reports of an exam.".to_owned(),
        Route::EmbedBuilder => {
            "Choose what readers of your page see, look at it, and copy the line that does it.".to_owned()
        }
        Route::Embedding => {
            "How to put a lab into Moodle, Canvas, MkDocs, Jupyter Book, other course sites and slides.".to_owned()
        }
        Route::About => "The version, the licence, privacy and how to cite Faultline.".to_owned(),
        Route::Accessibility => "How far Faultline meets WCAG 2.2 AA, and how that was checked.".to_owned(),
        Route::Practice => {
            "Calculations on availability, quorums and load, with random numbers and the working.".to_owned()
        }
        Route::Exam => {
            "A timed practice exam or mock test, with written answers. Its link sets the same questions for all."
                .to_owned()
        }
        Route::CapacityCalculator => {
            "Will your service hold? Size the servers for your SLO, and export Prometheus alert rules.".to_owned()
        }
        Route::ProtocolEditor => {
            "Program a replication protocol in JavaScript, from anti-entropy to Raft, and find the run that breaks it."
                .to_owned()
        }
        Route::Play => "Open the run that your Rust program recorded, and watch it message by message.".to_owned(),
        Route::Deck => "Turn your own notes or decks into cards. They never leave this browser.".to_owned(),
        Route::Progress => "How far you are in the course, and which cards you know.".to_owned(),
        Route::NotFound(_) => "There is no page at this address.".to_owned(),
    }
}
