// Seven tasks that a blind student must be able to finish from Orca's speech alone. A task never reads the page: it
// finds each control by its spoken name, and expects each term that it teaches inside a spoken sentence.
//
// The tasks expect Debian 12's Orca 43, which does not start while another copy is running. The browser can reach only
// 127.0.0.1, because real keys can end up in its address bar.
//
// `cargo xtask test orca --no-build -- -g CAP` runs one task against the existing dist/. `FAULTLINE_TRANSCRIPT=1`
// prints everything spoken, as a failed task does. On a busy machine, `FAULTLINE_QUIET_MS=2000` waits longer for
// speech.
import { STILL } from "../support/faultline.js";
import { expect, test } from "./fixtures.js";

const MAIN_ACTION = /^Skip to the main action/;

test.use(STILL);

test("the quorum story", async ({ arrive }) => {
  const student = await arrive("labs/quorum/");
  await student.activate(MAIN_ACTION);
  await student.expectToHear(/Each server is a replica, so there are N equals 3 replicas/, /^Cut Ana’s link to C/);
  await student.press("Return");
  expect(student.keys.length, "key presses to the main action").toBeLessThanOrEqual(5);
  await student.expectToHear(/That number is the write quorum: W equals 2/, /Next: Let Ben read/);

  await student.press("Return");
  await student.expectToHear(/his read quorum is R/, /What does Ben get\?/);
  await student.activate(/^The new 2/);
  await student.expectToHear(/^Not correct\. .* Answer: “The old 1”/, /Ben gets 1, although 2 is saved\. That is a stale read\./);

  await student.press("Return");
  await student.expectToHear(/Fix it with one slider/);
  await student.pressUntil("Tab", /Read quorum \(R\) horizontal slider 1/);
  await student.press("Right");
  await student.expectToHear(/You fixed it/, /any two replies include the 2/);

  await student.activate(/^Try five replicas/, "shift+Tab");
  await student.expectToHear(/Find the smallest R that is safe/);
  await student.pressUntil("Tab", /Read quorum \(R\) horizontal slider 2/);
  await student.press("Right");
  await student.expectToHear(/Even a majority is not enough/);
  await student.press("Right");
  await student.expectToHear(/You found it/);

  await student.activate(/^Find the rule/, "shift+Tab");
  await student.expectToHear(/Which rule makes a read safe\?/);
  await student.activate(/R plus W is greater than N/);
  await student.expectToHear(/If R plus W is greater than N, some replica is in both groups: the quorums overlap\./);

  await student.press("Return");
  await student.expectToHear(/She needs two confirmations, and her write times out\./);
  await student.press("Return");
  await student.expectToHear(/Raise W until his read is safe/);
  await student.pressUntil("Tab", /Write quorum \(W\) horizontal slider 1/);
  await student.press("Right");
  await student.expectToHear(/the quorums still miss each other/);
  await student.press("Right");
  await student.expectToHear(/Ana pays with latency/);
  await student.activate(/^Sum it up/, "shift+Tab");
  await student.expectToHear(/What you learned/);
});

test("a stale read in Play, with motion on", async ({ arrive, page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const student = await arrive("labs/quorum/?mode=play");
  await student.activate(/^Pause/);
  await student.expectToHear(/^Paused\./);
  await student.activate(MAIN_ACTION);
  await student.expectToHear(/Ben reads just after each write, from far away/);
  await student.pressUntil("shift+Tab", /Write quorum \(W\) horizontal slider 1/);
  await student.press("Right");
  await student.expectToHear(/Ana waits 62 (ms|milliseconds) on average/, /33 per cent are stale/);

  await student.activate(MAIN_ACTION, "shift+Tab");
  await student.activate(/^Cut the link between Ana and C/, "Left");
  await student.expectToHear(/Stale read: Ben got \d+, although .* The run is paused\./);
  await student.pressUntil("shift+Tab", /Read quorum \(R\) horizontal slider 1/);
  await student.press("Right");
  await student.expectToHear(/No read is stale/, /R plus W is 4, greater than N, 3\. The quorums always overlap/);
});

test("the CAP choice", async ({ arrive }) => {
  const student = await arrive("labs/cap/");
  await student.activate(MAIN_ACTION);
  await student.expectToHear(/latest write: that is consistency/, /get an answer: that is availability/);
  await student.press("Return");
  await student.expectToHear(/cut off by a network partition/, /What do you tell Ben\?/);
  await student.activate(/^Refuse/);
  await student.expectToHear(/You kept C and gave up A: a CP system\./, /Rewind and answer instead/);
  await student.press("Return");
  await student.expectToHear(/You kept A and gave up C: an AP system\./);
});

test("who pays for a partition", async ({ arrive }) => {
  const student = await arrive("labs/cap/?mode=play");
  await student.activate(MAIN_ACTION);
  await student.expectToHear(/^Partition the network/);
  await student.press("Return");
  await student.expectToHear(/S3 cannot reach a majority, so it refuses Ben/);

  await student.pressUntil("Tab", /Fault line/);
  await student.press("Left");
  await student.expectToHear(/between S1 and S2/, /S1 cannot reach a majority, so it refuses Ana/);
});

test("adding a spare", async ({ arrive }) => {
  const student = await arrive("labs/availability/?mode=play");
  await student.activate(/^Describe/);
  await student.expectToHear(/2 blocks in series: web server .* and database/);
  await student.activate(MAIN_ACTION);
  await student.pressUntil("Tab", /database, 99.*single point of failure/);
  await student.activate(/^Add in parallel with database/);
  await student.expectToHear(
    /With database 2 in parallel: 3 days 14 hours less downtime a year, for one more machine\./,
    /Availability is 98\.99 per cent\./,
    /Downtime is 3 days 17 hours a year\./,
  );
});

test("the store's brief, User accounts", async ({ arrive }) => {
  const student = await arrive("labs/store/?challenge=user-accounts");
  await student.activate(MAIN_ACTION);
  await student.expectToHear(/A changed password must work at once/, /Requirements: .*zone/, /^Test my design/);
  await student.press("Return");
  await student.expectToHear(/2 of 3 passed\. Failed: .*zone/);

  await student.activate(/^More zones/);
  await student.press("Return");
  await student.expectToHear(/3 zones/);
  await student.activate(/^More nodes/);
  await student.press("Return", "Return");
  await student.expectToHear(/6 nodes/);
  await student.activate(/^More replicas/);
  await student.press("Return");
  await student.expectToHear(/3 replicas/);
  await student.pressUntil("Tab", /^One replica per zone/);
  await student.press("space");
  await student.activate(/^Test my design/, "shift+Tab");
  await student.expectToHear(/Goal reached with the minimum, 6 nodes/, /With one replica in each of three zones, a quorum survives/);
});

test("five cards with pictures", async ({ arrive }) => {
  const student = await arrive("cards/quorums/?round=quorum");
  await student.activate(/^Skip to the content/);
  await student.pressUntil("h", /Replica C was down while Ana changed x/);
  await student.activate(/^The new 2/);
  await student.expectToHear(/Not correct\. The answer is: The old 1/, /stale read/);

  const cards = [
    [/Two replicas return 1/, /^2, because its version is newer/],
    [/Does every read reach a replica/, /^No: the two quorums need not overlap/],
    [/Does a write still succeed\?/, /^No: only two replicas can confirm it/],
    [/Can a read still miss a completed write\?/, /^Yes: the two quorums need not overlap/],
  ];
  for (const [question, answer] of cards) {
    await student.press("Return");
    await student.expectToHear(question);
    await student.activate(answer);
    await student.expectToHear(/^Correct\./);
  }
  await student.press("Return");
  await student.expectToHear(/4 of 5/);
});

test("a lab embedded in a course page", async ({ arrive, baseURL, host }) => {
  const coursePage = await host(`<h1>Week 3</h1>
    <script async src="${baseURL}embed.js"></script>
    <faultline-lab lab="cap">The CAP theorem</faultline-lab>`);
  const student = await arrive(coursePage);
  await student.activate(MAIN_ACTION);
  await student.expectToHear(/^Partition the network/);
  await student.press("Return");
  await student.expectToHear(/What do you tell Ben\?/);
  await student.activate(/^Refuse/);
  await student.expectToHear(/You kept C and gave up A: a CP system\./);
});
