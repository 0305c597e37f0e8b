// A stand-in for a Moodle SCORM activity with the default settings. It follows two functions of Moodle's mod/scorm:
//
//   scorm_grade_user_attempt   with "Highest grade", the grade is the best raw score of any item
//   scorm_check_mode           once every item is completed, passed or failed, the attempt opens in review mode
import { kept, openInSystem, VERSIONS } from "./course.js";

const FINISHED = ["completed", "passed", "failed"];

const valueAt = (record, path) => path.split(".").reduce((value, key) => value?.[key], record);

/** Creates an activity from an unpacked package, for one student's attempt. */
export function moodleActivity(page, unpacked, standard) {
  const { status, score } = VERSIONS[standard];
  const launchFiles = [...unpacked.read("imsmanifest.xml").matchAll(/="sco" href="(.+?)"/g)].map(([, file]) => file);
  /** What Moodle has stored for each item, by launch file. */
  const records = new Map();
  const isFinished = () => launchFiles.every((file) => FINISHED.includes(valueAt(records.get(file), status)));

  return {
    grade: () => Math.max(0, ...[...records.values()].map((record) => Number(valueAt(record, score)))),
    /** Opens the first item, lets `act` use its launch page, and closes it. */
    async visit(act) {
      const [file] = launchFiles;
      const cmi = structuredClone(records.get(file));
      const isReview = isFinished();
      if (isReview && standard === "scorm12") cmi.cmi.core.lesson_mode = "review";
      else if (isReview) cmi.cmi.mode = "review";
      await page.unroute("**/system.html");
      await act(await openInSystem(page, unpacked.url + file, { standard, cmi }));
      await page.locator("#sco").evaluate((frame) => frame.remove());
      if (!isReview) records.set(file, await kept(page, standard));
    },
  };
}
