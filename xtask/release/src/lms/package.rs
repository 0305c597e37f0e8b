//! Lists the packages of each standard, and the items that an LMS sees in each.
//!
//! An LMS keeps a score and a saved state for each item. By default, Moodle grades a SCORM package by its best item, so
//! the main SCORM downloads combine all topics, or all challenges, into one item with an overall score. The itemised
//! packages keep their released names and identifiers, so that uploading a new version preserves students' progress.

use super::{
    Standard,
    listing::{Course, Subject},
};

/// One zip archive.
pub struct Package<'a> {
    /// The end of the file's stem: empty, or starting with a hyphen.
    pub name_suffix: String,
    /// The manifest's unique identifier.
    pub identifier: String,
    pub title: String,
    pub subject: Subject,
    pub items: Vec<Item<'a>>,
}

impl Package<'_> {
    /// Returns whether `static/package.js` starts from this package: the one with an item for each topic.
    pub fn is_base_of_own_courses(&self) -> bool {
        self.name_suffix.is_empty()
    }
}

/// A launch page that the LMS tracks: a SCO in SCORM, an assignable unit in cmi5.
pub struct Item<'a> {
    pub id: &'a str,
    pub title: &'a str,
    pub description: &'a str,
    pub courses: &'a [Course],
}

impl Item<'_> {
    pub fn from_course(course: &Course) -> Item<'_> {
        let courses = std::slice::from_ref(course);
        Item { id: &course.id, title: &course.title, description: &course.question, courses }
    }

    /// Returns the launch page's path within a package.
    pub fn launch_file(&self) -> String {
        format!("{}.html", self.id)
    }
}

/// The names of the packages that contain all courses of one subject.
struct Collection {
    subject: Subject,
    title: &'static str,
    itemised_suffix: &'static str,
    combined_id: &'static str,
    combined_title: &'static str,
}

const COLLECTIONS: [Collection; 2] = [
    Collection {
        subject: Subject::Topic,
        title: "reliable distributed systems",
        itemised_suffix: "",
        combined_id: "all-topics",
        combined_title: "The whole course",
    },
    Collection {
        subject: Subject::Challenge,
        title: "write it yourself",
        itemised_suffix: "-write",
        combined_id: "all-challenges",
        combined_title: "All challenges",
    },
];

/// Returns all packages of a standard. In `courses`, the topics come before the challenges.
pub fn all(standard: Standard, courses: &[Course]) -> Vec<Package<'_>> {
    let (topics, challenges) = courses.split_at(courses.partition_point(|course| course.subject == Subject::Topic));
    let mut packages = Vec::new();
    for (collection, courses) in COLLECTIONS.iter().zip([topics, challenges]).filter(|(_, all)| !all.is_empty()) {
        let mut add = |name_suffix: String, title: &str, items| {
            let identifier = format!("faultline{name_suffix}");
            let title = format!("Faultline: {title}");
            packages.push(Package { name_suffix, identifier, title, subject: collection.subject, items });
        };
        add(collection.itemised_suffix.into(), collection.title, courses.iter().map(Item::from_course).collect());
        // A cmi5 LMS can assign and grade each unit of a package separately.
        if standard == Standard::Cmi5 {
            continue;
        }
        let id = collection.combined_id;
        let title = collection.combined_title;
        add(format!("-{id}"), collection.title, vec![Item { id, title, description: collection.title, courses }]);
        for course in courses {
            add(format!("-{}", course.id), &course.title, vec![Item::from_course(course)]);
        }
    }
    packages
}
