//! The menus that choose a ready-made LMS package (SCORM or cmi5) to download.
//!
//! The build writes the packages next to the pages, and this module must use the same file names.

use yew::prelude::*;

use crate::platform::loader::use_is_missing;
use crate::platform::navigation::{Site, use_site};
use crate::platform::route::Route;
use crate::platform::{browser, course_path};
use crate::ui::widgets::{hint, placeholder, select};

/// A packaging standard, as (file name slug, display name).
type Standard = (&'static str, &'static str);

/// The standards that every package is available in.
pub const STANDARDS: [Standard; 2] = [("scorm12", "SCORM 1.2"), ("scorm2004", "SCORM 2004")];
pub const CMI5: Standard = ("cmi5", "cmi5 (xAPI)");
pub const ALL_STANDARDS: [Standard; 3] = [STANDARDS[0], STANDARDS[1], CMI5];

const COURSE_NOTE: &str = "The score is the percentage of cards that the student knows. It shows practice, not mastery, \
    because a student can answer a card again after seeing its answer. SCORM reports one score, which Moodle’s \
    default settings put in the gradebook. cmi5 reports a score for each topic once all its cards are answered.";
pub const CMI5_NOTE: &str = "For Moodle, choose SCORM: its SCORM activity rejects cmi5 packages.";
const DELETED_NOTE: &str = "This site does not have that package. Its host can add it, or you can make your own above.";
const TOPIC_NOTE: &str = "The score is the percentage of cards that the student knows. It shows practice, not mastery.";
const CHALLENGES_NOTE: &str = "The programming challenges under Write. One is solved when we find no run that breaks the \
    student’s program, and the SCORM score is the percentage solved. To set a single challenge, open it and choose “Set \
    it as homework”.";
const ITEMISED_NOTE: &str = "Use this to update a package that already lists separate items: your students keep their \
    progress. In Moodle, set the grading method to “Learning objects”. With the default, “Highest grade”, one perfect \
    item gives full marks.";

/// What a package contains.
struct PackageContents {
    name: &'static str,
    /// The end of its SCORM file names.
    scorm_suffix: String,
    /// The end of its cmi5 file name, if it has one.
    cmi5_suffix: Option<&'static str>,
    /// How it is scored.
    note: &'static str,
}

impl PackageContents {
    fn all() -> Vec<PackageContents> {
        let new = |name, suffix: &str, cmi5_suffix, note| PackageContents {
            name,
            scorm_suffix: suffix.to_owned(),
            cmi5_suffix,
            note,
        };
        let mut all = vec![new("The whole course", "-all-topics", Some(""), COURSE_NOTE)];
        all.extend(course_path::topics().map(|topic| new(topic.title, &format!("-{}", topic.id), None, TOPIC_NOTE)));
        all.extend([
            new("All programming challenges", "-all-challenges", Some("-write"), CHALLENGES_NOTE),
            new("All topics, scored separately", "", None, ITEMISED_NOTE),
            new("All challenges, scored separately", "-write", None, ITEMISED_NOTE),
        ]);
        all
    }

    fn standards(&self) -> Vec<Standard> {
        STANDARDS.into_iter().chain(self.cmi5_suffix.map(|_| CMI5)).collect()
    }

    fn file_name(&self, standard: Standard) -> String {
        let suffix = match self.cmi5_suffix {
            Some(suffix) if standard == CMI5 => suffix,
            _ => &self.scorm_suffix,
        };
        format!("faultline-{}{suffix}.zip", standard.0)
    }
}

pub fn package_url(site: &Site, file: &str) -> String {
    format!("{}packages/{file}", site.href(&Route::Home, ""))
}

/// Returns whether a package has been deleted from the site, as hosts with a small quota do. Pass `None` not to ask yet.
#[hook]
pub fn use_is_deleted(file: Option<&str>) -> bool {
    let site = use_site();
    // A build without packages says so, and its style sheet hides the links.
    let is_built_without = browser::has_root_attribute("data-without");
    use_is_missing(file.filter(|_| !is_built_without).map(|file| package_url(&site, file)))
}

#[component]
pub fn PackagePicker() -> Html {
    let site = use_site();
    let chosen_name = use_state(String::new);
    let chosen_slug = use_state(String::new);

    let all = PackageContents::all();
    let contents = all.iter().find(|contents| contents.name == *chosen_name).unwrap_or(&all[0]);
    let standards = contents.standards();
    let standard = standards.iter().copied().find(|(slug, _)| *slug == *chosen_slug).unwrap_or(STANDARDS[0]);

    let names = all.iter().map(|contents| (contents.name.to_owned(), contents.name.to_owned())).collect();
    let formats = standards.iter().map(|(slug, name)| ((*slug).to_owned(), (*name).to_owned())).collect();
    let file = contents.file_name(standard);
    let href = package_url(&site, &file);
    let is_deleted = use_is_deleted(Some(&file));
    let download = if is_deleted {
        hint(DELETED_NOTE)
    } else {
        html! { <a class="button" {href} download={file}>{ "Download" }<span class="hidden-name">{ " the package" }</span></a> }
    };

    html! {
        <>
            { select("Contents", names, contents.name, Callback::from(move |name| chosen_name.set(name))) }
            { select("Standard", formats, standard.0, Callback::from(move |slug| chosen_slug.set(slug))) }
            { if standard == CMI5 { hint(CMI5_NOTE) } else { placeholder() } }
            { download }
            <details>
                <summary>{ "How it is graded" }</summary>
                { hint(contents.note) }
                { hint("Below the pass mark of 80 %, a student can come back and improve the score.") }
            </details>
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_menus_offer_the_files_that_the_build_writes() {
        let files = |name: &str| {
            let contents =
                PackageContents::all().into_iter().find(|contents| contents.name == name).expect("a menu entry");
            contents.standards().into_iter().map(|standard| contents.file_name(standard)).collect::<Vec<_>>().join(" ")
        };
        for (name, expected) in [
            (
                "The whole course",
                "faultline-scorm12-all-topics.zip faultline-scorm2004-all-topics.zip faultline-cmi5.zip",
            ),
            ("CAP and consistency", "faultline-scorm12-cap.zip faultline-scorm2004-cap.zip"),
            (
                "All programming challenges",
                "faultline-scorm12-all-challenges.zip faultline-scorm2004-all-challenges.zip faultline-cmi5-write.zip",
            ),
            ("All topics, scored separately", "faultline-scorm12.zip faultline-scorm2004.zip"),
            ("All challenges, scored separately", "faultline-scorm12-write.zip faultline-scorm2004-write.zip"),
        ] {
            assert_eq!(files(name), expected);
        }
    }
}
