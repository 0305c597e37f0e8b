// Downloads arrive unchanged. This matters for the installed command, which keeps them deflated.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { SITE } from "../support/builds.js";
import { expect, test } from "../support/faultline.js";

test("the files for LMS packages and the single file are served byte for byte", async ({ request }) => {
  for (const path of ["packages/files.zip", "faultline.html"]) {
    const served = await (await request.get(path)).body();
    expect(served.equals(readFileSync(join(SITE, path))), path).toBe(true);
  }
});
