// @ts-check
// An ordinary link that an LMS opens in a frame, where the browser may lose what is saved.
import { examPage } from "../pages/exam.js";
import { ready } from "../support/faultline.js";
import { expect, test } from "../support/host.js";

const HOMEWORK = "exam/?seed=7&n=4&minutes=none&topics=cap&title=Week+3";
const PROMISE = "This browser keeps your answers.";

/** @param {string} url */
const framing = (url) => `<iframe title="Link" width="1100" height="750" src="${url.replaceAll("&", "&amp;")}"></iframe>`;

/** @param {import("@playwright/test").Page | import("@playwright/test").FrameLocator} root */
const offer = (root) => root.getByRole("link", { name: "Open in a new tab" });

test("homework in another site's frame offers a new tab before it begins", async ({ page, context, host, baseURL }) => {
  await page.goto(await host(framing(baseURL + HOMEWORK)));
  const frame = page.frameLocator("iframe");
  await expect(frame.getByRole("button", { name: "Begin" })).toBeEnabled();
  await expect(frame.getByText(PROMISE)).toHaveCount(0);

  const opened = context.waitForEvent("page");
  await offer(frame).click();
  const tab = await opened;
  await tab.waitForURL(/\/exam\/\?seed=7&/);
  await ready(tab);
  await expect(tab.getByText(PROMISE)).toBeVisible();
  await expect(offer(tab)).toHaveCount(0);
  await tab.getByRole("button", { name: "Begin" }).click();
  await expect(examPage(tab).question).toBeVisible();
});

test("the other pages that save work offer it too, and an embed does not", async ({ page, host, baseURL }) => {
  const frame = page.frameLocator("iframe");
  for (const path of ["quiz/", "cards/cap/", "write/?c=wait-for-two"]) {
    await page.goto(await host(framing(baseURL + path)));
    await expect(offer(frame)).toHaveAttribute("href", baseURL + path);
  }

  await page.goto(await host(framing(`${baseURL}cards/cap/?embed=1&store=1`)));
  await expect(frame.locator("html")).toHaveAttribute("data-app", "ready");
  await expect(offer(frame)).toHaveCount(0);
});

test("a frame of the same origin shares the tab's storage, and offers nothing", async ({ page, baseURL }) => {
  await page.route(`${baseURL}lms.html`, (route) => route.fulfill({ contentType: "text/html", body: framing(baseURL + HOMEWORK) }));
  await page.route("**/favicon.ico", (route) => route.fulfill({ status: 204 }));
  await page.goto("lms.html");
  const frame = page.frameLocator("iframe");
  await expect(frame.getByRole("button", { name: "Begin" })).toBeEnabled();
  await expect(frame.getByText(PROMISE)).toBeVisible();
  await expect(offer(frame)).toHaveCount(0);
});
