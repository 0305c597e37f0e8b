// axe finds nothing to complain about in the states that clicks lead to, in both themes and both widths. The pages as they
// open: pages.spec.js and every-lab.spec.js.
import { availabilityLab as lab } from "../pages/availability.js";
import { examPage } from "../pages/exam.js";
import { quizPage } from "../pages/quiz.js";
import { expect, labLink, open, serveAtRoot, STILL, test } from "../support/faultline.js";
import { expectNoViolations, violations } from "../support/look.js";
import { asPhone } from "../support/page-checks.js";

test.use(STILL);

function check(name, path, act = async () => {}) {
  test(`axe is content with ${name}`, async ({ page }) => {
    await open(page, path);
    await act(page);
    await expectNoViolations(page);
    await asPhone(page, () => expectNoViolations(page));
  });
}

test("axe finds what is put into a page to be found", async ({ page }) => {
  await open(page, "search/?q=xylophone");
  await page.locator("footer p").evaluate((line) => {
    const pale = Object.assign(document.createElement("p"), { textContent: "Hard to read" });
    pale.style.color = "#ccc";
    line.after(pale, document.createElement("button"));
  });
  const rules = async (options) => (await violations(page, options)).map((line) => line.split(":")[0]);
  expect(await rules()).toEqual(expect.arrayContaining(["button-name", "color-contrast"]));
  expect(await rules({ runOnly: ["color-contrast"] })).toEqual(["color-contrast"]);
  expect(await rules({ within: "h1" })).toEqual([]);
});

test("axe is content with a page that is not there", async ({ page, baseURL, complaints }) => {
  complaints.allow(/404.*(such\/page|lost\.js)|(such\/page|lost\.js).*404/);
  await open(page, `${await serveAtRoot(page, baseURL)}/no/such/page`);
  await expectNoViolations(page);
});

check("an open definition", "topics/reliability/", async (page) => {
  await page.getByRole("button", { name: "MTTR", exact: true }).first().click();
  await expect(page.getByRole("note").filter({ hasText: "Mean time to repair" })).toBeVisible();
});
check("a card with a wrong answer", "cards/reliability/?card=reliability-always-503", async (page) => {
  await page.getByRole("button", { name: /every single request gets an answer/ }).click();
  await expect(page.getByRole("article").getByText("You said")).toBeVisible();
});
check("a revealed card", "cards/reliability/?card=reliability-planned-maintenance", async (page) => {
  await page.getByRole("button", { name: "Show the answer" }).click();
  await expect(page.getByRole("group", { name: /^Model answer/ })).toBeVisible();
});
check("the lab with a faulty link and a faulty text", "labs/availability/?beta=200&trace=1.elsewhere", async (page) => {
  await lab(page).tabs.open("Settings");
  await lab(page).text.fill("a 99% > & b");
  await expect(page.getByRole("mark")).toHaveText("&");
});
check("the lab with a component selected and its value wrong", labLink("d=a 99% | b 99% > a"), async (page) => {
  await lab(page).openFields("b, 99 %");
  await lab(page).editor.getByLabel("Value").fill("often");
});
check("the lab with its year as a table", labLink("d=a 99% | b 99% > a"), async (page) => {
  await lab(page).tabs.open("This run");
  await page.getByText("The first year as a table").click();
});
check("the lab after a prediction", "labs/availability/", async (page) => {
  await lab(page).challenges.selectPrediction(0);
  await lab(page).challenges.choices.first().click();
  await expect(lab(page).challenges.verdict).toBeVisible();
});
check("a lab with a definition open", "labs/quorum/", async (page) => {
  await lab(page).terms.inText().click();
  await expect(lab(page).terms.definition.getByRole("link")).toBeVisible();
});
check("a card that is studied, and the end of the day", "study/?topic=reliability", async (page) => {
  await page.evaluate(() => localStorage.setItem("faultline.progress", "faultline-progress,2\nsettings,1,retention=90,new=0\ncard,at,rating,how,misconception,zone\n"));
  await open(page, "study/");
  await expect(page.getByRole("heading", { name: "No cards are due today" })).toBeVisible();
});
check("Quiz with a week", "quiz/", async (page) => {
  await quizPage(page).plan(new Date(Date.now() + 5 * 86_400_000).toISOString().slice(0, 10));
  await expect(page.locator(".week-day.today")).toBeVisible();
});
check("the dialog for topics", "quiz/?plan=1", (page) => expect(quizPage(page).dialog).toBeVisible());
check("notes with their preview", "deck/", async (page) => {
  await page.getByRole("button", { name: "try an example" }).click();
  await expect(page.getByRole("heading", { name: "3 cards from 4 questions" })).toBeVisible();
});
check("an exam in progress", "exam/?seed=7&n=6&topics=cap,quorums", async (page) => {
  await page.getByRole("button", { name: "Begin" }).click();
  await examPage(page).choices.first().click();
});
check("the result of an exam", "exam/?seed=7&n=6&topics=cap,quorums", async (page) => {
  await page.getByRole("button", { name: "Begin" }).click();
  await examPage(page).choices.first().click();
  await examPage(page).handIn();
  await examPage(page).share();
});
check("progress with reviews", "progress/", async (page) => {
  const now = await page.evaluate(() => Date.now());
  const text = `faultline-progress,2\ncard,at,rating,how,misconception,zone\nreliability-always-503,${now},good,choice,,0\n`;
  await page.evaluate((text) => localStorage.setItem("faultline.progress", text), text);
  await open(page, "progress/");
  await expect(page.getByRole("img", { name: /Reviews a day since/ })).toBeVisible();
});
check("a search that finds nothing", "search/?q=xylophone");
check("progress that could not be read", "quiz/?show=settings", async (page) => {
  await page.evaluate(() => localStorage.setItem("faultline.progress", "damaged"));
  await open(page, "quiz/?show=settings");
  await page.getByRole("button", { name: "Delete all progress" }).click();
  await expect(page.getByText("could not be read")).toBeVisible();
});
