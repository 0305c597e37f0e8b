//! The menus that choose a ready-made LMS package (SCORM or cmi5) to download.
//!
//! `static/package-plan.js` tells what a package contains by the suffix of its file name.

use faultline_platform::{browser, course_path};
use faultline_ui::widgets::{hint, placeholder, select, status};
use yew::prelude::*;

use super::package_maker::use_package_maker;

/// A packaging standard, as (file name slug, display name).
type Standard = (&'static str, &'static str);

/// The standards that every package is available in.
pub const STANDARDS: [Standard; 2] = [("scorm12", "SCORM 1.2"), ("scorm2004", "SCORM 2004")];
pub const CMI5: Standard = ("cmi5", "cmi5 (xAPI)");
pub const ALL_STANDARDS: [Standard; 3] = [STANDARDS[0], STANDARDS[1], CMI5];

/// The query with which Your course opens at the package of all challenges.
pub const CHALLENGES_QUERY: &str = "package=challenges";
const ALL_CHALLENGES: &str = "All programming challenges";

const SCOPE_NOTE: &str = "These hold Faultline’s own topics or challenges, not your course. The settings above do not \
    apply to them, and their pass mark is always 80\u{a0}%.";
const COURSE_NOTE: &str = "The score is the percentage of cards that the student knows. It shows practice, not mastery, \
    because a student can answer a card again after seeing its answer. SCORM reports one score, which Moodle’s \
    default settings put in the gradebook. cmi5 reports a score for each topic once all its cards are answered.";
pub const CMI5_NOTE: &str = "For Moodle, choose SCORM: its SCORM activity rejects cmi5 packages.";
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
        let mut all = vec![new("All of Faultline’s topics", "-all-topics", Some(""), COURSE_NOTE)];
        all.extend(course_path::topics().map(|topic| new(topic.title, &format!("-{}", topic.id), None, TOPIC_NOTE)));
        all.extend([
            new(ALL_CHALLENGES, "-all-challenges", Some("-write"), CHALLENGES_NOTE),
            new("All topics, scored separately", "", None, ITEMISED_NOTE),
            new("All challenges, scored separately", "-write", None, ITEMISED_NOTE),
        ]);
        all
    }

    fn standards(&self) -> Vec<Standard> {
        STANDARDS.into_iter().chain(self.cmi5_suffix.map(|_| CMI5)).collect()
    }

    fn suffix(&self, standard: Standard) -> &str {
        match self.cmi5_suffix {
            Some(suffix) if standard == CMI5 => suffix,
            _ => &self.scorm_suffix,
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct PackagePickerProps {
    /// Whether it starts open and focused, with all challenges chosen.
    pub starts_at_challenges: bool,
}

/// The fold in which a ready-made package is chosen and downloaded.
#[component]
pub fn PackagePicker(PackagePickerProps { starts_at_challenges }: &PackagePickerProps) -> Html {
    let maker = use_package_maker();
    let first_name = if *starts_at_challenges { ALL_CHALLENGES } else { "" };
    let chosen_name = use_state(|| first_name.to_owned());
    let chosen_slug = use_state(String::new);
    use_effect_with(*starts_at_challenges, |&takes_focus| {
        if takes_focus {
            browser::focus_after_render(".ready-made select".to_owned(), browser::focus_into_view);
        }
    });

    let all = PackageContents::all();
    let contents = all.iter().find(|contents| contents.name == *chosen_name).unwrap_or(&all[0]);
    let standards = contents.standards();
    let standard = standards.iter().copied().find(|(slug, _)| *slug == *chosen_slug).unwrap_or(STANDARDS[0]);
    let note = if standard == CMI5 {
        hint(CMI5_NOTE)
    } else if *chosen_slug == CMI5.0 {
        status(format!("“{}” has no cmi5 package, so the standard has changed to {}.", contents.name, standard.1))
    } else {
        placeholder()
    };

    let names = all.iter().map(|contents| (contents.name.to_owned(), contents.name.to_owned())).collect();
    let formats = standards.iter().map(|(slug, name)| ((*slug).to_owned(), (*name).to_owned())).collect();
    let onclick = maker.on_ready_made(standard.0, contents.suffix(standard).to_owned());

    html! {
        <details class="ready-made" open={*starts_at_challenges}>
            <summary>{ "Ready-made packages" }</summary>
            { hint(SCOPE_NOTE) }
            <div class="tool-actions">
                { select("Contents", names, contents.name, Callback::from(move |name| chosen_name.set(name))) }
                { select("Standard", formats, standard.0, Callback::from(move |slug| chosen_slug.set(slug))) }
                { note }
                <button type="button" aria-disabled={maker.is_busy().to_string()} {onclick}>
                    { "Download" }<span class="hidden-name">{ " the package" }</span>
                </button>
                { maker.view() }
                <details>
                    <summary>{ "How it is graded" }</summary>
                    { hint(contents.note) }
                    { hint("Below the pass mark, a student can come back and improve the score.") }
                </details>
            </div>
        </details>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_menus_offer_the_documented_file_names() {
        let files = |name: &str| {
            let contents =
                PackageContents::all().into_iter().find(|contents| contents.name == name).expect("a menu entry");
            let file_name = |standard: Standard| format!("faultline-{}{}.zip", standard.0, contents.suffix(standard));
            contents.standards().into_iter().map(file_name).collect::<Vec<_>>().join(" ")
        };
        for (name, expected) in [
            (
                "All of Faultline’s topics",
                "faultline-scorm12-all-topics.zip faultline-scorm2004-all-topics.zip faultline-cmi5.zip",
            ),
            ("CAP theorem", "faultline-scorm12-cap.zip faultline-scorm2004-cap.zip"),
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
