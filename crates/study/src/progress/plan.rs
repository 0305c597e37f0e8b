//! The revision plan, and what importing a backup does to it.

use faultline_platform::local_date::Day;

use super::review_log::{Progress, ProgressError};
use super::selected_topics::{self, SelectedTopics};
use super::settings::StudySettings;

/// The date of an exam and its topics. They are stored apart, but an import never mixes those of two plans.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Plan {
    pub exam: Option<Day>,
    pub topics: SelectedTopics,
}

/// What a backup adds to a student's progress.
pub(crate) struct ProgressImport {
    /// Its reviews, and settings that have the right exam date after a merge with the student's.
    pub progress: Progress,
    /// The student's topics after the import.
    pub topics: SelectedTopics,
    /// Its plan, if the student has another one.
    pub other_plan: Option<Plan>,
}

impl ProgressImport {
    /// Reads a backup for a student with these `settings` and `topics`.
    pub(crate) fn parse(text: &str, settings: StudySettings, topics: &[String]) -> Result<Self, ProgressError> {
        let (mut progress, _) = Progress::parse(text)?;
        let own = Plan { exam: settings.exam, topics: topics.to_vec() };
        let in_backup =
            Plan { exam: progress.settings.exam, topics: selected_topics::from_backup(text).unwrap_or_default() };

        let (plan, other_plan) = own.import(in_backup);
        progress.settings = plan.apply_to(settings.max(progress.settings));
        Ok(ProgressImport { progress, topics: plan.topics, other_plan })
    }
}

impl Plan {
    /// Returns the plan that holds after importing a backup, and the backup's plan if the student has to choose.
    fn import(self, in_backup: Plan) -> (Plan, Option<Plan>) {
        if self == Plan::default() {
            return (in_backup, None);
        }

        let is_other_plan = in_backup != Plan::default() && in_backup != self;
        (self, is_other_plan.then_some(in_backup))
    }

    /// Returns `settings` with this plan's date. If that is a change, they win a merge with the original.
    fn apply_to(&self, settings: StudySettings) -> StudySettings {
        if settings.exam == self.exam {
            return settings;
        }
        StudySettings { at: settings.at.saturating_add(1), exam: self.exam, ..settings }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plan(exam: &str, topic: &str) -> Plan {
        Plan { exam: Day::parse(exam), topics: vec![topic.to_owned()] }
    }

    #[test]
    fn a_backup_gives_its_plan_only_to_a_student_who_has_none() {
        let january = plan("2027-01-15", "cap");
        assert_eq!(Plan::default().import(january.clone()), (january.clone(), None));
        assert_eq!(january.clone().import(Plan::default()), (january.clone(), None));
        assert_eq!(january.clone().import(january.clone()), (january.clone(), None));

        for other in [plan("2027-02-20", "quorums"), plan("2027-01-15", "quorums"), plan("", "cap")] {
            assert_eq!(january.clone().import(other.clone()), (january.clone(), Some(other)));
        }
    }

    #[test]
    fn the_date_survives_a_merge_with_later_settings() {
        let january = plan("2027-01-15", "cap");
        for exam in [None, Day::parse("2027-02-20")] {
            let later = StudySettings { at: 9, exam, ..StudySettings::default() };
            assert_eq!(january.apply_to(later).max(later).exam, january.exam);
        }
    }
}
