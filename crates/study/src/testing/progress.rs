//! What the Quiz page does with a student's plan and backup, on fake storage.

use super::FakeStorage;
use crate::progress::plan::ProgressImport;
use crate::progress::synced::Trigger;
use crate::progress::tab_sync::TabState;
use crate::progress::{Plan, Progress, StudySettings, selected_topics};

fn load(disk: &FakeStorage) -> TabState {
    let mut tab = TabState::default();
    tab.refresh(&disk.view());
    tab
}

pub fn stored_plan(disk: &FakeStorage) -> Plan {
    Plan { exam: load(disk).progress.value.settings.exam, topics: selected_topics::load(&disk.view()).unwrap() }
}

pub fn update_settings(disk: &FakeStorage, now: u64, change: impl FnOnce(&mut StudySettings)) {
    let mut tab = load(disk);
    let mut settings = tab.progress.value.settings;
    change(&mut settings);
    settings.at = now.max(settings.at + 1);
    tab.add(&disk.view(), Trigger::Edit, &Progress::from_settings(settings));
}

pub fn save_plan(disk: &FakeStorage, now: u64, plan: &Plan) {
    update_settings(disk, now, |settings| settings.exam = plan.exam);
    selected_topics::save(&disk.view(), &plan.topics).unwrap();
}

/// Returns the lines of a backup that hold the answers, the settings and the topics.
pub fn export(disk: &FakeStorage) -> String {
    load(disk).to_backup() + &selected_topics::to_line(&stored_plan(disk).topics)
}

/// Imports those lines, and returns the plan that the student is offered.
pub fn import(disk: &FakeStorage, text: &str) -> Option<Plan> {
    let mut tab = load(disk);
    let imported = ProgressImport::parse(text, tab.progress.value.settings, &stored_plan(disk).topics).unwrap();
    tab.add(&disk.view(), Trigger::Import(text), &imported.progress);
    selected_topics::save(&disk.view(), &imported.topics).unwrap();
    imported.other_plan
}
