import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";

/** Playwright reporter that lists the tests that passed only on retry, one title per line. */
export default class FlakyReporter {
  constructor({ outputFile }) {
    this.outputFile = outputFile;
  }

  onBegin(_config, suite) {
    this.suite = suite;
  }

  /** Writes the file even when it is empty, so that an earlier run's list never survives. */
  onEnd() {
    const flaky = this.suite?.allTests().filter((test) => test.outcome() === "flaky") ?? [];
    const lines = flaky.map((test) => `${test.titlePath().filter(Boolean).join(" › ")}\n`);
    mkdirSync(dirname(this.outputFile), { recursive: true });
    writeFileSync(this.outputFile, lines.join(""));
  }

  printsToStdio() {
    return false;
  }
}
