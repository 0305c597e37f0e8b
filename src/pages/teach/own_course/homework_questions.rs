//! Draws and lists a homework's questions, and makes its link. `topics` are the course's, whose cards have loaded.

use faultline_platform::content::Topic;
use faultline_study::exam::{Askable, ExamConfig, exam_id};
use faultline_study::own::homework::Homework;

use super::items::Contents;
use super::links::exam_query;

impl Contents {
    /// Lists those of a homework's questions that the course still has.
    pub fn homework_questions(&self, homework: &Homework, topics: &[&'static Topic]) -> Vec<Askable> {
        let config = homework.config();
        if config.chosen.is_empty() {
            return Vec::new();
        }
        self.questions(&config, topics)
    }

    /// Replaces a homework's questions with those that its settings draw from the course as it is now. It repeats
    /// those of the course's other `homeworks` only if there are too few without them.
    pub fn draw(&self, homework: &mut Homework, homeworks: &[Homework], topics: &[&'static Topic]) {
        let others = homeworks.iter().filter(|other| other.id != homework.id);
        let used: Vec<Askable> = others.flat_map(|other| self.homework_questions(other, topics)).collect();

        let config = ExamConfig { topics: topics.to_vec(), chosen: Vec::new(), ..homework.config() };
        let mut drawn = config.questions_without(&used);
        if drawn.len() < usize::from(config.n) {
            drawn = config.questions();
        }

        homework.edit(|config| config.chosen = self.ids_in_links(&drawn));
        homework.is_drawn = true;
    }

    /// Returns the query of a homework's link.
    pub fn homework_query(&self, homework: &Homework, topics: &[&'static Topic], edited_at: u64) -> String {
        let questions = self.homework_questions(homework, topics);
        let mut config = ExamConfig { title: homework.name(&self.title), ..homework.config() };

        // Losing a question is a revision too, and the link may have lost the deck that would date it.
        if questions.len() < config.chosen.len() {
            config.revised_at = config.revised_at.max(edited_at);
        }

        // A link from before homework had ids stays as it is, until the homework is corrected.
        let unnamed = exam_query(self, &config, &questions, edited_at);
        if homework.id.is_empty() || exam_id(&unnamed) == homework.id {
            return unnamed;
        }
        exam_query(self, &ExamConfig { homework_id: homework.id.clone(), ..config }, &questions, edited_at)
    }

    /// Returns a homework that has no id with the id and the questions of the link that it has had so far.
    pub fn identified(&self, homework: &Homework, topics: &[&'static Topic]) -> Homework {
        let mut homework = homework.clone();
        if homework.config().chosen.is_empty() {
            self.draw(&mut homework, &[], topics);
        }
        homework.id = exam_id(&self.homework_query(&homework, topics, 0));
        homework
    }
}
