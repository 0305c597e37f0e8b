// A stand-in for a Moodle SCORM activity with the default settings. It follows three functions of Moodle's mod/scorm:
//
//   scorm_grade_user_attempt   with "Highest grade", the grade is the best raw score of any item
//   scorm_check_mode           once every item is completed, passed or failed, the attempt opens in review mode
//   StoreData (scorm_12.js)    an item that ends as "not attempted" is stored as completed, even after Preview
import { kept, openInSystem, VERSIONS } from "./course.js";

const FINISHED = ["completed", "passed", "failed"];

const valueAt = (record, path) => path.split(".").reduce((value, key) => value?.[key], record);

/** Runs in the system's page, and gives its SCORM 1.2 runtime the rule of Moodle's `StoreData`. */
function completeOnFinish() {
  const { API } = window;
  const finish = API.LMSFinish;
  API.LMSFinish = (argument) => {
    if (API.cmi.core.lesson_status === "not attempted") API.cmi.core.lesson_status = "completed";
    return finish(argument);
  };
}

/** Creates an activity from an unpacked package, for one student's attempt. */
export function moodleActivity(page, unpacked, standard) {
  const { status, score } = VERSIONS[standard];
  const launchFiles = [...unpacked.read("imsmanifest.xml").matchAll(/="sco" href="(.+?)"/g)].map(([, file]) => file);
  /** What Moodle has stored for each item, by launch file. */
  const records = new Map();
  const isFinished = () => launchFiles.every((file) => FINISHED.includes(valueAt(records.get(file), status)));

  /** Opens the first item in a mode, lets `act` use its launch page, and closes it. */
  async function launch(mode, act) {
    const [file] = launchFiles;
    const fresh = standard === "scorm12" ? { core: { student_id: "ada" } } : { learner_id: "ada" };
    const { cmi } = structuredClone(records.get(file) ?? { cmi: fresh });
    if (standard === "scorm12") cmi.core.lesson_mode = mode;
    else cmi.mode = mode;

    await page.unroute("**/system.html");
    const shell = await openInSystem(page, unpacked.url + file, { standard, cmi: { cmi } });
    if (standard === "scorm12") await page.evaluate(completeOnFinish);
    await act(shell);
    await page.locator("#sco").evaluate((frame) => frame.remove());
    if (mode !== "review") records.set(file, await kept(page, standard));
  }

  return {
    grade: () => Math.max(0, ...[...records.values()].map((record) => Number(valueAt(record, score)))),
    isFinished,
    /** Presses Enter. */
    visit: (act) => launch(isFinished() ? "review" : "normal", act),
    /** Presses Preview. */
    preview: (act) => launch("browse", act),
  };
}
