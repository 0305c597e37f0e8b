//! Renders a package's manifest: `imsmanifest.xml` for SCORM, `cmi5.xml` for cmi5.
//!
//! Sources: SCORM 1.2 Content Aggregation Model (ADL 2001); SCORM 2004 4th Edition CAM (ADL 2009); cmi5 Quartz (AICC
//! and ADL 2016), course structure.
//!
//! SCORM packages give the pass mark as launch data (`pass=80`) and not as a mastery score. An LMS applies a mastery
//! score whenever the student leaves, which would fail anyone who is halfway through. A cmi5 LMS does no grading of its
//! own, so that manifest has both.

use super::{
    Standard,
    listing::{Course, Subject},
};
use std::{collections::BTreeSet, fmt::Write as _};

/// The percentage of correct cards needed to pass a topic.
const PASS_PERCENT: u32 = 80;
const COURSE_TITLE: &str = "Faultline: reliable distributed systems";

/// Returns the manifest's file name and contents. `shared` lists all files except the launch pages.
pub fn render(standard: Standard, courses: &[Course], shared: &BTreeSet<String>) -> (&'static str, String) {
    match standard {
        Standard::Scorm12 => ("imsmanifest.xml", scorm(&SCORM_12, courses, shared)),
        Standard::Scorm2004 => ("imsmanifest.xml", scorm(&SCORM_2004, courses, shared)),
        Standard::Cmi5 => ("cmi5.xml", cmi5(courses)),
    }
}

/// Escapes text for an XML or HTML element, or for a double-quoted attribute.
pub fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

/// The differences between the manifests of the two SCORM versions.
struct ScormDialect {
    /// The root element's namespace declarations.
    namespaces: &'static str,
    version: &'static str,
    launch_data_element: &'static str,
    /// The attribute that distinguishes a sharable content object (SCO) from an asset.
    scorm_type_attribute: &'static str,
    item_sequencing: &'static str,
    organization_sequencing: &'static str,
}

const SCORM_12: ScormDialect = ScormDialect {
    namespaces: "xmlns=\"http://www.imsproject.org/xsd/imscp_rootv1p1p2\"\n  \
                 xmlns:adlcp=\"http://www.adlnet.org/xsd/adlcp_rootv1p2\"",
    version: "1.2",
    launch_data_element: "adlcp:datafromlms",
    scorm_type_attribute: "adlcp:scormtype",
    item_sequencing: "",
    organization_sequencing: "",
};

const SCORM_2004: ScormDialect = ScormDialect {
    namespaces: "xmlns=\"http://www.imsglobal.org/xsd/imscp_v1p1\"\n  \
                 xmlns:adlcp=\"http://www.adlnet.org/xsd/adlcp_v1p3\"\n  \
                 xmlns:imsss=\"http://www.imsglobal.org/xsd/imsss\"",
    version: "2004 4th Edition",
    launch_data_element: "adlcp:dataFromLMS",
    scorm_type_attribute: "adlcp:scormType",
    // The player reports completion and success itself.
    item_sequencing: "        <imsss:sequencing>\n          \
           <imsss:deliveryControls completionSetByContent=\"true\" objectiveSetByContent=\"true\"/>\n        \
           </imsss:sequencing>\n",
    organization_sequencing: "      <imsss:sequencing>\n        \
                   <imsss:controlMode choice=\"true\" flow=\"true\"/>\n      </imsss:sequencing>\n",
};

const CHALLENGES_TITLE: &str = "Faultline: write it yourself";

fn are_challenges(courses: &[Course]) -> bool {
    courses.iter().all(|course| course.subject == Subject::Challenge)
}

fn title(courses: &[Course]) -> String {
    match courses {
        [course] => format!("Faultline: {}", course.title),
        _ if are_challenges(courses) => CHALLENGES_TITLE.to_owned(),
        _ => COURSE_TITLE.to_owned(),
    }
}

/// Returns the package's unique identifier.
fn identifier(courses: &[Course]) -> String {
    match courses {
        [course] => format!("faultline-{}", course.id),
        _ if are_challenges(courses) => "faultline-write".to_owned(),
        _ => "faultline".to_owned(),
    }
}

fn scorm(scorm: &ScormDialect, courses: &[Course], shared: &BTreeSet<String>) -> String {
    let ScormDialect {
        namespaces,
        version,
        launch_data_element,
        scorm_type_attribute,
        item_sequencing,
        organization_sequencing,
    } = scorm;
    let (identifier, title) = (identifier(courses), escape(&title(courses)));
    let (mut items, mut resources) = (String::new(), String::new());
    for course in courses {
        let (id, launch_file, title) = (&course.id, course.launch_file(), escape(&course.title));
        let _ = write!(
            items,
            "      <item identifier=\"item-{id}\" identifierref=\"sco-{id}\">\n        <title>{title}</title>\n        \
             <{launch_data_element}>pass={PASS_PERCENT}</{launch_data_element}>\n{item_sequencing}      </item>\n"
        );
        let _ = write!(
            resources,
            "    <resource identifier=\"sco-{id}\" type=\"webcontent\" {scorm_type_attribute}=\"sco\" href=\"{launch_file}\">\n      \
             <file href=\"{launch_file}\"/>\n      <dependency identifierref=\"shared\"/>\n    </resource>\n"
        );
    }
    let files: String = shared.iter().map(|path| format!("      <file href=\"{}\"/>\n", escape(path))).collect();
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<manifest identifier=\"{identifier}\" version=\"1.0\"\n  \
         {namespaces}>\n  <metadata>\n    <schema>ADL SCORM</schema>\n    <schemaversion>{version}</schemaversion>\n  \
         </metadata>\n  <organizations default=\"course\">\n    <organization identifier=\"course\">\n      \
         <title>{title}</title>\n{items}{organization_sequencing}    </organization>\n  </organizations>\n  <resources>\n\
         {resources}    <resource identifier=\"shared\" type=\"webcontent\" {scorm_type_attribute}=\"asset\">\n{files}    </resource>\n  \
         </resources>\n</manifest>\n"
    )
}

fn cmi5(courses: &[Course]) -> String {
    let localised = |element: &str, text: &str| {
        format!("<{element}><langstring lang=\"en\">{}</langstring></{element}>", escape(text))
    };
    let identifier = identifier(courses);
    let description = match are_challenges(courses) {
        true => "Write in ten lines what a server does, and see the run that breaks it.",
        false => "Predict what a cluster will do, run it, break it, and see why.",
    };
    let mut units = String::new();
    for course in courses {
        let (id, launch_file) = (&course.id, course.launch_file());
        let subject = if course.subject == Subject::Topic { "topic" } else { "challenge" };
        let mastery = format!("{}.{:02}", PASS_PERCENT / 100, PASS_PERCENT % 100);
        let _ = write!(
            units,
            "  <au id=\"urn:faultline:{subject}:{id}\" moveOn=\"Completed\" masteryScore=\"{mastery}\">\n    {}\n    {}\n    \
             <url>{launch_file}</url>\n    <launchParameters>pass={PASS_PERCENT}</launchParameters>\n  </au>\n",
            localised("title", &course.title),
            localised("description", &course.question),
        );
    }
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <courseStructure xmlns=\"https://w3id.org/xapi/profiles/cmi5/v1/CourseStructure.xsd\">\n  \
         <course id=\"urn:{identifier}:course\">\n    {}\n    {}\n  </course>\n{units}</courseStructure>\n",
        localised("title", &title(courses)),
        localised("description", description),
    )
}
