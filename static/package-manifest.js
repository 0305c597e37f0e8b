// @ts-check
// Writes a package's manifest: `imsmanifest.xml` for SCORM, `cmi5.xml` for cmi5.
//
// Sources: SCORM 1.2 Content Aggregation Model (ADL 2001); SCORM 2004 4th Edition CAM (ADL 2009); cmi5 Quartz (AICC
// and ADL 2016), course structure.
//
// SCORM packages give the pass mark as launch data (`pass=80`) and not as a mastery score. An LMS applies a mastery
// score whenever the student leaves, which would fail anyone who is halfway through. A cmi5 LMS does no grading of its
// own, so that manifest has both.
//
// The `.xsd` schemas that the SCORM conformance tests expect next to the manifest are omitted. No LMS reads them, and
// we may not redistribute them.

/** @typedef {import("./package-plan.js").Plan} Plan */
/** @typedef {import("./package-plan.js").Item} Item */

const SCORM_12 = {
  namespaces: `xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2"`,
  version: "1.2",
  launchData: "adlcp:datafromlms",
  scormType: "adlcp:scormtype",
  itemSequencing: "",
  organizationSequencing: "",
};

const SCORM_2004 = {
  namespaces: `xmlns="http://www.imsglobal.org/xsd/imscp_v1p1"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_v1p3"
  xmlns:imsss="http://www.imsglobal.org/xsd/imsss"`,
  version: "2004 4th Edition",
  launchData: "adlcp:dataFromLMS",
  scormType: "adlcp:scormType",
  // The player reports completion and success itself.
  itemSequencing: `
        <imsss:sequencing>
          <imsss:deliveryControls completionSetByContent="true" objectiveSetByContent="true"/>
        </imsss:sequencing>`,
  organizationSequencing: `
      <imsss:sequencing>
        <imsss:controlMode choice="true" flow="true"/>
      </imsss:sequencing>`,
};

/**
 * Returns the manifest's file name and text.
 * @param {Plan} plan
 * @param {string} standard
 * @param {string[]} shared The paths of all files except the launch pages.
 */
export function manifest(plan, standard, shared) {
  if (standard === "cmi5") return { name: "cmi5.xml", text: cmi5(plan) };
  return { name: "imsmanifest.xml", text: scorm(standard === "scorm12" ? SCORM_12 : SCORM_2004, plan, shared) };
}

/** @param {Item} item */
export function launchFile({ data }) {
  return `${data.id}.html`;
}

/**
 * Escapes text for an element's content or an attribute's value.
 * @param {string} text
 */
function xml(text) {
  return new XMLSerializer().serializeToString(new Text(text)).replaceAll('"', "&quot;");
}

/**
 * @param {typeof SCORM_12} dialect
 * @param {Plan} plan
 * @param {string[]} shared
 */
function scorm(dialect, plan, shared) {
  const { launchData, scormType } = dialect;
  const items = plan.items.map(({ data }) => `
      <item identifier="item-${xml(data.id)}" identifierref="sco-${xml(data.id)}">
        <title>${xml(data.title)}</title>
        <${launchData}>pass=${plan.pass}</${launchData}>${dialect.itemSequencing}
      </item>`);
  const resources = plan.items.map((item) => `
    <resource identifier="sco-${xml(item.data.id)}" type="webcontent" ${scormType}="sco" href="${xml(launchFile(item))}">
      <file href="${xml(launchFile(item))}"/>
      <dependency identifierref="shared"/>
    </resource>`);
  const files = shared.map((path) => `
      <file href="${xml(path)}"/>`);

  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="${xml(plan.identifier)}" version="1.0"
  ${dialect.namespaces}>
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>${dialect.version}</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>${xml(plan.title)}</title>${items.join("")}${dialect.organizationSequencing}
    </organization>
  </organizations>
  <resources>${resources.join("")}
    <resource identifier="shared" type="webcontent" ${scormType}="asset">${files.join("")}
    </resource>
  </resources>
</manifest>
`;
}

/** @param {Plan} plan */
function cmi5(plan) {
  const mastery = (plan.pass / 100).toFixed(2);
  const units = plan.items.map((item) => `
  <au id="urn:faultline:${xml(plan.scope)}:${xml(item.data.id)}" moveOn="Completed" masteryScore="${mastery}">
    ${localised("title", item.data.title)}
    ${localised("description", item.description)}
    <url>${xml(launchFile(item))}</url>
    <launchParameters>pass=${plan.pass}</launchParameters>
  </au>`);

  return `<?xml version="1.0" encoding="UTF-8"?>
<courseStructure xmlns="https://w3id.org/xapi/profiles/cmi5/v1/CourseStructure.xsd">
  <course id="urn:${xml(plan.identifier)}:course">
    ${localised("title", plan.title)}
    ${localised("description", plan.description)}
  </course>${units.join("")}
</courseStructure>
`;
}

/**
 * @param {string} element
 * @param {string} text
 */
function localised(element, text) {
  return `<${element}><langstring lang="en">${xml(text)}</langstring></${element}>`;
}
