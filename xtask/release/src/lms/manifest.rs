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
    listing::Subject,
    package::{Item, Package},
};
use html_escape::encode_double_quoted_attribute as escape;
use std::{collections::BTreeSet, fmt::Write as _};

/// The percentage of correct cards needed to pass a topic.
const PASS_PERCENT: u32 = 80;

/// Returns the manifest's file name and contents. `shared` lists all files except the launch pages.
pub fn render(standard: Standard, package: &Package, shared: &BTreeSet<String>) -> (&'static str, String) {
    match standard {
        Standard::Scorm12 => ("imsmanifest.xml", scorm(&SCORM_12, package, shared)),
        Standard::Scorm2004 => ("imsmanifest.xml", scorm(&SCORM_2004, package, shared)),
        Standard::Cmi5 => ("cmi5.xml", cmi5(package)),
    }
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

/// Returns a SCORM manifest with a resource for each item, each of which depends on the `shared` files.
fn scorm(dialect: &ScormDialect, package: &Package, shared: &BTreeSet<String>) -> String {
    let ScormDialect {
        namespaces,
        version,
        launch_data_element,
        scorm_type_attribute,
        item_sequencing,
        organization_sequencing,
    } = dialect;

    let mut items = String::new();
    let mut resources = String::new();
    for item in &package.items {
        let id = item.id;
        let launch_file = item.launch_file();
        let title = escape(item.title);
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

    let identifier = &package.identifier;
    let title = escape(&package.title);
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

fn cmi5(package: &Package) -> String {
    let identifier = &package.identifier;
    let description = match package.subject {
        Subject::Challenge => "Write in ten lines what a server does, and see the run that breaks it.",
        Subject::Topic => "Predict what a cluster will do, run it, break it, and see why.",
    };
    let units: String = package.items.iter().map(|item| cmi5_unit(package, item)).collect();

    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <courseStructure xmlns=\"https://w3id.org/xapi/profiles/cmi5/v1/CourseStructure.xsd\">\n  \
         <course id=\"urn:{identifier}:course\">\n    {}\n    {}\n  </course>\n{units}</courseStructure>\n",
        localised("title", &package.title),
        localised("description", description),
    )
}

/// Renders an item as an assignable unit (AU).
fn cmi5_unit(package: &Package, item: &Item) -> String {
    let id = item.id;
    let launch_file = item.launch_file();
    let subject = if package.subject == Subject::Topic { "topic" } else { "challenge" };
    let mastery = format!("{}.{:02}", PASS_PERCENT / 100, PASS_PERCENT % 100);

    format!(
        "  <au id=\"urn:faultline:{subject}:{id}\" moveOn=\"Completed\" masteryScore=\"{mastery}\">\n    {}\n    {}\n    \
         <url>{launch_file}</url>\n    <launchParameters>pass={PASS_PERCENT}</launchParameters>\n  </au>\n",
        localised("title", item.title),
        localised("description", item.description),
    )
}

fn localised(element: &str, text: &str) -> String {
    format!("<{element}><langstring lang=\"en\">{}</langstring></{element}>", escape(text))
}
