//! The title of each route's page, for headings and link texts.

use crate::route::Route;

impl Route {
    /// Returns the page title without the site name.
    pub fn title(&self) -> String {
        match self {
            Route::Home => "Faultline: a playground for reliable distributed systems".to_owned(),
            Route::Labs => "Labs".to_owned(),
            Route::Course => "Course".to_owned(),
            Route::Solve => "Solve".to_owned(),
            Route::Sheet(sheet) => sheet.title.to_owned(),
            Route::Quiz => "Quiz".to_owned(),
            Route::Topic(topic) => topic.title.to_owned(),
            Route::Lab(lab) => lab.title.to_owned(),
            Route::Study => "Today’s cards".to_owned(),
            Route::Cards => "All cards".to_owned(),
            Route::TopicCards(topic) => format!("Cards: {}", topic.title),
            Route::InterviewPrep => "Interview questions".to_owned(),
            Route::Glossary => "Glossary".to_owned(),
            Route::Myths => "Common myths".to_owned(),
            Route::Search => "Search".to_owned(),
            Route::Progress => "Your progress".to_owned(),
            Route::Exam => "Mock exam".to_owned(),
            Route::Practice => "Problems".to_owned(),
            Route::CapacityCalculator => "Your own service".to_owned(),
            Route::Deck => "Your notes".to_owned(),
            Route::ProtocolEditor => "Write it yourself".to_owned(),
            Route::Play => "Open a Rust run".to_owned(),
            Route::Teachers => "Teach".to_owned(),
            Route::OwnCourse => "Your course".to_owned(),
            Route::CardExport => "Export or print cards".to_owned(),
            Route::ClassResults => "Class results".to_owned(),
            Route::EmbedBuilder => "Embed a lab or a card".to_owned(),
            Route::Embedding => "Embedding, step by step".to_owned(),
            Route::About => "About".to_owned(),
            Route::Accessibility => "Accessibility".to_owned(),
            Route::NotFound(_) => "Page not found".to_owned(),
        }
    }
}
