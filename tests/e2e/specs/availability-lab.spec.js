// The availability lab: the diagram editor, the results, and its links.
import { availabilityLab, openAvailabilityLab } from "../pages/availability.js";
import { expect, follow, open, parameter, STILL, test } from "../support/faultline.js";
import { expectToFit } from "../support/look.js";

test.use(STILL);

const PAIR = "d=a 99.9% | b 99.9%";

const yearSentence = (page) => page.getByRole("status").filter({ hasText: "simulated years:" });

test("the diagram is edited as text", async ({ page }) => {
  const lab = await openAvailabilityLab(page, "d=web 99% > db 99%");
  await test.step("a syntax error is located and keeps the last valid diagram", async () => {
    const { text, block, result } = lab;
    await text.fill("web 99% > & db 99%");
    await expect(text).toHaveAttribute("aria-invalid", "true");
    await expect(text).toHaveAccessibleDescription(/Character 11: expected .*`&`/);
    await expect(page.getByRole("mark")).toHaveText("&");
    await expect(block("web, 99 %")).toBeVisible();
    await expect(result).toContainText("98.01 %");
    expect(parameter(page, "d")).toBe("web 99% > db 99%");
    await text.fill("web 99%");
    await expect(text).toHaveAttribute("aria-invalid", "false");
    await expect(text).not.toHaveAccessibleDescription(/Character/);
    await expect(result).toContainText("99 %");
  });

  await test.step("more than 64 components are rejected", async () => {
    await lab.reopen("d=2 of 64 a 99%");
    const { text, block } = lab;
    await text.fill("2 of 64 a 99% > b 99%");
    await expect(text).toHaveAccessibleDescription(/64/);
    await expect(block(/64 replicas/)).toBeVisible();
  });

  await test.step("an edit made while the URL is being written is kept", async () => {
    await lab.reopen("d=a 99%");
    const { text, result } = lab;
    await page.evaluate(() => {
      const write = history.replaceState.bind(history);
      history.replaceState = (...parameters) => {
        history.replaceState = write;
        write(...parameters);
        queueMicrotask(() => {
          const field = document.getElementById("notation");
          field.value = "a 99% > b 99% > c 99%";
          field.dispatchEvent(new InputEvent("input", { bubbles: true }));
        });
      };
    });
    await text.fill("a 99% > b 99%");
    await lab.expectParameter("d", "a 99% > b 99% > c 99%");
    await expect(text).toHaveValue("a 99% > b 99% > c 99%");
    await expect(result).toContainText("97.03 %");
  });
});

test("the diagram is edited by pointer", async ({ page }) => {
  const lab = await openAvailabilityLab(page, "d=a 99% > b 99%");
  await test.step("every tool works, and can be undone", async () => {
    const { text, block, tool } = lab;
    const step = async (name, then) => {
      await tool(name).click();
      await expect(text).toHaveValue(then);
    };
    await block("b, 99 %").click();
    await step("Add after", "a 99% > b 99% > part 99.9%");
    await step("Add in parallel", "a 99% > b 99% > (part 99.9% | part2 99.9%)");
    await step("Move earlier", "a 99% > b 99% > (part2 99.9% | part 99.9%)");
    await step("Replicate", "a 99% > b 99% > (1 of 2 part2 99.9% | part 99.9%)");
    await step("Replicate", "a 99% > b 99% > (1 of 3 part2 99.9% | part 99.9%)");
    await step("Ungroup", "a 99% > b 99% > (part2 99.9% | part 99.9%)");
    await block("a, 99 %").click();
    await step("Move later", "b 99% > a 99% > (part2 99.9% | part 99.9%)");
    await step("Remove", "b 99% > (part2 99.9% | part 99.9%)");
    await step("Undo", "b 99% > a 99% > (part2 99.9% | part 99.9%)");
    await step("Undo", "a 99% > b 99% > (part2 99.9% | part 99.9%)");
    await step("Redo", "b 99% > a 99% > (part2 99.9% | part 99.9%)");
    await step("Start over", "web_server 99% > database 99%");
    await step("Undo", "b 99% > a 99% > (part2 99.9% | part 99.9%)");
  });

  await test.step("a disabled tool says why", async () => {
    await lab.reopen("d=a 99%");
    const { text, block, tool } = lab;
    await block("a, 99 %").click();
    await expect(tool("Remove")).toHaveAttribute("aria-disabled", "true");
    await tool("Remove").click({ force: true });
    await expect(page.getByRole("status").filter({ hasText: "at least one component" })).toBeVisible();
    await expect(text).toHaveValue("a 99%");
  });

  await test.step("components and spares are added in the picture", async () => {
    await lab.reopen("d=app 99% > postgres 99%");
    const { text, block, editor, result } = lab;
    await page.getByRole("button", { name: "Add a part before app, 99 %" }).click();
    await page.getByRole("button", { name: "Load balancer" }).click();
    await expect(text).toHaveValue("load_balancer 99.9% > app 99% > postgres 99%");
    await block("app, 99 %").click();
    await editor.getByRole("button", { name: "Add a spare" }).click();
    await expect(text).toHaveValue("load_balancer 99.9% > (app 99% | app2 99%) > postgres 99%");
    await lab.setting("How many of app and app2 must work").selectOption({ label: "Both are needed" });
    await expect(text).toHaveValue("load_balancer 99.9% > 2 of (app 99% | app2 99%) > postgres 99%");

    await text.fill("redis 99% | postgres main 99%");
    await expect(block("postgres main, 99 %")).toBeVisible();
    await expect(result).toContainText("99.99 %");
    await lab.setting("Is redis a spare for postgres main").selectOption({ label: "Both are needed" });
    await expect(result).toContainText("98.01 %");
  });
});

test("the diagram is navigated and edited by keyboard", async ({ page }) => {
  const lab = await openAvailabilityLab(page, "d=a 99% > (b 99% | c 99%) > d 99%");
  const { text, tree, selected, tool } = lab;
  const press = async (keys, name) => {
    for (const key of keys.split(" ")) await page.keyboard.press(key);
    await expect(selected).toHaveCount(1);
    await expect(tree.getByRole("treeitem", { name, selected: true })).toBeFocused();
  };
  const isInTree = () => tree.evaluate((element) => element.contains(document.activeElement));
  for (let stops = 0; stops < 20 && !(await isInTree()); stops += 1) await page.keyboard.press("Tab");
  await expect(selected).toBeFocused();

  await press("Home", "the whole system, 3 blocks in series");
  await press("ArrowDown", "a, 99 %");
  await press("ArrowDown ArrowRight", "b, 99 %");
  await press("Escape", "2 blocks in parallel, one is enough");
  await press("End", "d, 99 %");
  await press("Home ArrowDown", "a, 99 %");

  await press("Alt+ArrowDown", "a, 99 %");
  await expect(text).toHaveValue("(b 99% | c 99%) > a 99% > d 99%");
  await press("Delete", "d, 99 %");
  await expect(text).toHaveValue("(b 99% | c 99%) > d 99%");
  await page.keyboard.press("Control+z");
  await expect(text).toHaveValue("(b 99% | c 99%) > a 99% > d 99%");
  await page.keyboard.press("Control+Shift+z");
  await expect(text).toHaveValue("(b 99% | c 99%) > d 99%");
  expect(await isInTree()).toBe(true);

  // The tree is one tab stop.
  await page.keyboard.press("Tab");
  expect(await isInTree()).toBe(false);
  await tool("Add after").focus();
  await page.keyboard.press("Enter");
  await expect(text).toHaveValue(/part 99\.9%/);
  await expect(tool("Add after")).toBeFocused();
});

test("the selected block is edited in its fields", async ({ page }) => {
  const lab = await openAvailabilityLab(page, "d=a 99.9%");
  await test.step("a value has four equivalent notations", async () => {
    const { block, editor, result } = lab;
    await block("a, 99.9 %").click();
    const value = editor.getByLabel("Value");
    for (const [unit, expected] of [
      ["Number of nines", "3 nines"],
      ["Downtime", "down 8h45m57s/year"],
      ["MTBF and MTTR", /^mtbf \S+ mttr 1h$/],
      ["Availability in percent", /^99\.9\d*%( mttr 1h)?$/],
    ]) {
      await editor.getByLabel("Enter as").selectOption(unit);
      await expect(value).toHaveValue(expected);
      await expect(result).toContainText("3.00 nines");
    }
    await value.fill("mtbf 365d mttr 7d");
    await expect(result).toContainText("98.118 %");
    await value.fill("often");
    await expect(value).toHaveAccessibleDescription(/expected a value such as/);
    await expect(result).toContainText("98.118 %");
  });

  await test.step("a rename keeps the value and rejects a name in use", async () => {
    await lab.reopen("d=a 99% > b 99.9%");
    const { block, editor, text } = lab;
    await block("a, 99 %").click();
    await editor.getByLabel("Name").fill("b");
    await expect(editor.getByLabel("Name")).toHaveAccessibleDescription(/b/);
    await editor.getByLabel("Name").fill("web");
    await page.keyboard.press("Tab");
    await expect(text).toHaveValue("web 99% > b 99.9%");
  });

  await test.step("a shared component counts once", async () => {
    await lab.reopen("d=(web1 99.9% > db1 99.9%) | (web2 99.9% > db2 99.9%)");
    const { block, editor, text, result } = lab;
    await block("db2, 99.9 %").click();
    await editor.getByLabel("Same component as").selectOption("db1");
    await expect(text).toHaveValue("web1 99.9% > db1 99.9% | web2 99.9% > db1");
    await expect(result).toContainText("db1 appears 2 times and is one component");
    await expect(result).toContainText("99.8999 %");
  });

  await test.step("k and n of a group can be set", async () => {
    await lab.reopen("d=2 of 3 a 99% > b 99%");
    const { editor, text, block } = lab;
    // Click the group's label, not the component inside it.
    await block(/replicas of a/).click({ position: { x: 20, y: 14 } });
    await editor.getByLabel("Replicas").fill("5");
    await page.keyboard.press("Tab");
    await expect(text).toHaveValue("2 of 5 a 99% > b 99%");
    await editor.getByLabel("How many are needed").fill("3");
    await page.keyboard.press("Tab");
    await expect(text).toHaveValue("3 of 5 a 99% > b 99%");
  });
});

test("the settings drive the results", async ({ page }) => {
  const lab = await openAvailabilityLab(page, PAIR);
  await test.step("a common cause lowers the availability", async () => {
    const { result, tool } = lab;
    await expect(result).toContainText("99.9999 %");
    const beta = lab.slider("Common cause β");
    await beta.focus();
    for (let steps = 0; steps < 5; steps += 1) await page.keyboard.press("ArrowRight");
    await expect(beta).toHaveAttribute("aria-valuetext", "5 %");
    await expect(result).toContainText("99.99491 %");
    await lab.expectParameter("beta", "5");
    await beta.fill("90");
    await tool("Undo").click();
    await expect(beta).toHaveValue("5");
  });

  await test.step("the target is judged, with the replicas that it needs", async () => {
    await lab.reopen(PAIR);
    const { result } = lab;
    const target = lab.setting("Target, in percent");
    await expect(result).toContainText("Meets the target of 99.99 %");
    await target.fill("99.9999999");
    await page.keyboard.press("Tab");
    await expect(result).toContainText("Misses the target of 99.9999999 %");
    await expect(page.getByText("99.9999999 % needs 3 replicas of a")).toBeVisible();
    await lab.expectParameter("target", "99.9999999");
    await target.fill("all");
    await expect(target).toHaveAccessibleDescription(/expected a number/);
    await expect(result).toContainText("Misses the target of 99.9999999 %");
  });

  await test.step("the simulated year has a table with the same figures", async () => {
    await lab.reopen("seed=1");
    const label = await page.getByRole("img", { name: /first simulated year/ }).getAttribute("aria-label");
    await page.getByText("The first year as a table").click();
    const [, outages, down] = label.match(/has (\d+) outages? and is down for (.+) in all/);
    const row = page.getByRole("row").filter({ has: page.getByRole("rowheader", { name: "system", exact: true }) });
    await expect(row.getByRole("cell")).toHaveText([outages, down]);
  });

  await test.step("the seed determines the simulated year", async () => {
    await lab.reopen("seed=1");
    const first = await yearSentence(page).textContent();
    await page.getByRole("button", { name: "New seed" }).click();
    await expect(yearSentence(page)).not.toHaveText(first);
    await expect.poll(() => parameter(page, "seed")).toMatch(/^\d{2,}$/);
    const second = await yearSentence(page).textContent();
    const link = page.url();
    await open(page, link);
    await lab.tabs.showAll();
    await expect(yearSentence(page)).toHaveText(second);
    await lab.setting("Seed", { exact: true }).fill("1");
    await page.keyboard.press("Tab");
    await expect(yearSentence(page)).toHaveText(first);
  });
});

test("predictions and challenges follow the diagram", async ({ page }) => {
  const lab = await openAvailabilityLab(page);
  await test.step("a prediction locks and opens its run, and Back returns", async () => {
    const { text, result } = lab;
    const before = await text.inputValue();
    await lab.predictions.question("Twins fall together").click();
    await expect(lab.predictions.region).not.toContainText("Right:");
    await lab.predictions.choices.filter({ hasText: "99.9995 %" }).click();
    await expect(lab.predictions.choices.filter({ hasText: "99.9995 %" })).toContainText("Not quite:");
    await expect(lab.predictions.choices.filter({ hasText: "Right:" })).toContainText("99.995 %");
    for (const choice of await lab.predictions.choices.all()) await expect(choice).toBeDisabled();
    await expect(lab.predictions.region).toContainText("If one failure in twenty hits both");
    await expect(result).toContainText("99.99491 %");
    await lab.expectParameter("beta", "5");

    await page.goBack();
    await expect(text).toHaveValue(before);
    await expect(lab.predictions.choices.first()).toBeDisabled();
    await lab.predictions.watch.click();
    await expect(result).toContainText("99.99491 %");
  });

  await test.step("each answer stays in view and leads to its diagram", async () => {
    await lab.reopen("seed=1");
    for (const [preset, claim, drawn] of [
      ["One spare", "Both servers must be down at once", "2 blocks in parallel, one is enough"],
      ["Three of three", "Replicas that are all needed are a series", /replicas of replica/],
    ]) {
      await lab.predictions.question(preset).click();
      await lab.predictions.choices.first().click();
      await expect(lab.predictions.region.getByText(claim)).toBeInViewport();
      await lab.predictions.watch.click();
      await expect(lab.block(drawn)).toBeInViewport();
    }
  });

  await test.step("a challenge is judged as the diagram changes", async () => {
    await lab.reopen("seed=1");
    const { text, result } = lab;
    const { card: challenge, start } = lab.challenge("Four nines from three");
    await start.click();
    await expect(text).toHaveValue("web 99.9% > db 99.9%");
    await expect(challenge).toContainText("○ At least 99.99 % available");
    await text.fill("2 of 2 web 99.9% > (db1 99.9% | db2 99.9%)");
    await expect(challenge.getByRole("status")).toHaveText("");
    await text.fill("(web1 99.9% | web2 99.9%) > (db1 99.9% | db2 99.9%)");
    await expect(challenge.getByRole("status")).toContainText("Solved");
    await expect(result).toContainText("99.9998 %");
  });
});

test("the link and the report are copied, or shown where the clipboard is unavailable", async ({ page }) => {
  const lab = await openAvailabilityLab(page, PAIR);
  const { share } = lab;
  const report = await share.copyReport();
  expect(report.split("\n")).toContain("Diagram: a 99.9% | b 99.9%");
  expect(report).toMatch(/^Availability: 99\.9999.%$/m);
  expect(report).toContain("365.2425 days");

  await lab.text.fill("a 99% | b 99%");
  const link = await share.copyLink();
  expect(new URL(link).searchParams.get("trace")).toMatch(/^\d+\.\w+$/);
  await open(page, link);
  await lab.tabs.showAll();
  await expect(lab.text).toHaveValue("a 99% | b 99%");
  await expect(lab.fingerprintWarning).toBeHidden();

  const deny = () => {
    navigator.clipboard.writeText = () => Promise.reject(new DOMException("no", "NotAllowedError"));
  };
  const remove = () => void Object.defineProperty(navigator, "clipboard", { value: undefined });
  for (const disableClipboard of [deny, remove]) {
    await page.evaluate(disableClipboard);
    await lab.reopen(PAIR);
    await share.copyReportButton.click();
    await expect(share.panel).toContainText("The browser did not allow copying");
    await expect(share.panel).toContainText("Diagram: a 99.9% | b 99.9%");
    await share.copyLinkButton.click();
    await expect(share.panel).toContainText(/http:\/\/\S+\?d=a\+99\.9%25/);
  }
});

test("problems with a link are reported until the diagram changes", async ({ page }) => {
  const lab = availabilityLab(page);
  for (const [query, ...messages] of [
    [
      "beta=200&seed=x&colour=red",
      "beta: expected a percentage from 0 to 100, such as 99.9, not 200; used 0 instead",
      "seed: expected a whole number",
      "colour: this page has no such setting",
    ],
    ["d=a+99%25+%3E", "d: expected a component such as"],
    ["d=%E0%A4%A&%&beta=0&beta=5&=%00", "beta: it appears twice", "d: "],
    [`x=${"y".repeat(20_000)}`, "16384"],
  ]) {
    await open(page, `labs/availability/?${query}`);
    for (const message of messages) await expect(lab.linkWarnings).toContainText(message);
    await expect(lab.result).toContainText("99.98968 %");
    await lab.text.fill("a 99%");
    await expect(lab.result).toContainText("3 d 15 h 39 min");
    await expect(lab.linkWarnings).toBeHidden();
  }

  await lab.reopen("d=a 99% | b 99%&trace=elsewhere");
  await expect(lab.fingerprintWarning).toBeVisible();
  await expect(lab.result).toContainText("99.99 %");
  await lab.text.fill("a 99%");
  await expect(lab.fingerprintWarning).toBeHidden();
  await lab.expectParameter("trace", null);
});

test("Back and Forward restore the edited diagram", async ({ page }) => {
  await open(page, "topics/reliability/");
  await follow(page, page.getByRole("link", { name: "99.6016 %" }).first(), /labs/);
  const { text, result, expectParameter } = availabilityLab(page);
  await expect(result).toContainText("99.6016 %");
  await text.fill("x 99%");
  await expectParameter("d", "x 99%");
  await page.goBack();
  await expect(page.getByRole("heading", { level: 1, name: "Reliability and availability" })).toBeVisible();
  await page.goForward();
  await expect(text).toHaveValue("x 99%");
});

test("on a phone the diagram fits, is legible and is edited by touch", { tag: "@phone-only" }, async ({ page }) => {
  const lab = await openAvailabilityLab(page, "d=a 99% > b 99% > (c 99% | d 99% | 2 of 4 e 99% > f 99%) > 3 of 5 (g 99% > h 9 nines)");
  await test.step("a large diagram fits and stays legible", async () => {
    await expectToFit(page);
    expect((await lab.block("a, 99 %").boundingBox()).width).toBeGreaterThan(75);
  });

  await test.step("the diagram is on the first screen", async () => {
    await lab.reopen();
    const { y, height } = await lab.tree.boundingBox();
    expect(Math.min(height, page.viewportSize().height - y)).toBeGreaterThan(150);
  });

  await test.step("a series runs downwards", async () => {
    await lab.reopen("d=a 99% > b 99% > c 99%");
    const [a, b] = [await lab.block("a, 99 %").boundingBox(), await lab.block("b, 99 %").boundingBox()];
    expect(b.y).toBeGreaterThan(a.y + a.height - 1);
  });

  await test.step("the labels of the simulated year are legible", async () => {
    await lab.reopen("seed=1");
    const name = page.getByRole("img", { name: /first simulated year/ }).getByText("system");
    expect((await name.boundingBox()).height).toBeGreaterThan(9);
  });

  await test.step("the diagram is edited by touch", async () => {
    await lab.reopen("d=a 99% > b 99%");
    const { block, tool, text, editor, result } = lab;
    await block("b, 99 %").tap();
    await tool("Add in parallel").tap();
    await expect(text).toHaveValue("a 99% > (b 99% | part 99.9%)");
    await editor.getByLabel("Enter as").selectOption("Number of nines");
    await expect(text).toHaveValue("a 99% > (b 99% | part 3 nines)");
    await tool("Remove").tap();
    await expect(result).toContainText("98.01 %");
  });
});
