// The availability lab: the diagram editor, the results, and its links.
import { availabilityLab, openAvailabilityLab } from "../pages/availability.js";
import { openWorking } from "../pages/solve.js";
import { expect, follow, open, parameter, STILL, test, WARM } from "../support/faultline.js";
import { expectToFit } from "../support/look.js";

test.use({ ...STILL, ...WARM });

const PAIR = "d=a 99.9% | b 99.9%";

const yearSentence = (page) => page.locator("[data-announce]").filter({ hasText: "simulated years:" });

test("the story names each arrangement, shows its working and hides only the outcome of its question", async ({ page }) => {
  const lab = availabilityLab(page);
  const { story, calculation, result, terms } = lab;
  const bench = page.locator(".bench");
  await lab.open();
  await expect(terms.inPicture("series")).toBeHidden();
  await story.showMe.click();
  await terms.inPicture("series").click();
  await expect(terms.definition).toContainText("every component is needed");
  await page.keyboard.press("Escape");

  await story.follow("Restart it");
  await expect(story.choices).toHaveCount(3);
  await expect(bench).not.toContainText(/98\.01|0\.9801|7 d 6 h|single point|outages/, { useInnerText: true });
  await story.follow("About 7 days a year");
  await expect(result).toContainText("7 d 6 h");
  await expect(bench, "the next step asks for the rule").not.toContainText(/×|multiply/, { useInnerText: true });
  await expect(result).not.toContainText("target");

  await story.follow("Try worse parts");
  await expect(bench).not.toContainText(/40 %|0\.4\b/, { useInnerText: true });
  await story.follow("40 %");
  await expect(calculation).toBeVisible();
  await expect(calculation).toContainText("0.5 × 0.8 = 0.4");

  await story.follow("Back to the real shop");
  await expect(terms.inPicture("parallel")).toBeHidden();
  await story.follow("Add a database");
  await expect(terms.inPicture("parallel")).toBeVisible();
  await story.follow("Restart the database");
  await expect(terms.inPicture("single-point-of-failure")).toBeHidden();
  await story.showMe.click();
  await expect(terms.inPicture("single-point-of-failure")).toBeVisible();

  await story.follow("What is a spare worth?", "1 %");
  await expect(calculation).toContainText("1 − 0.1² = 0.99");

  await story.follow("Give both parts a spare");
  await expect(story.choices).toHaveCount(3);
  await expect(bench).not.toContainText(/99\.98|0\.9998|1 h 45 min|outages/, { useInnerText: true });
  await story.follow("About 2 hours a year");
  await expect(terms.inPicture("single-point-of-failure")).toBeHidden();
  await expect(lab.picture).toContainText("1 − 0.01² = 0.9999");
  await expect(result).toContainText("1 h 45 min");
  await story.follow("Count the nines", "Sum it up");
  await expect(story.summary).toContainText("A = 1 − (1 − a)(1 − b)");
});

test("the slider and the number field set the selected component, or all of them", async ({ page }) => {
  const lab = await openAvailabilityLab(page, "d=a 99% > b 99%");
  const { percent, text, result } = lab;
  await percent.fill("99,9");
  await expect(result).toContainText("99.8001 %");
  await percent.fill("101");
  await expect(percent).toHaveAccessibleDescription(/from 0 to 100/);
  await percent.fill("four nines");
  await expect(percent).toHaveAccessibleDescription("Read as 99.99 %");
  await percent.fill("99.5");
  await lab.block("b, 99.5 %").click();
  await lab.slider("Availability of this component").press("ArrowRight");
  await expect(text).toHaveValue("a 99.5% > b 99.9%");
  await expect(percent).toHaveValue("99.9");
});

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

  await test.step("numbers may have a comma and no percent sign, and examples can be pressed", async () => {
    await lab.text.fill("web 99,9% > db 99,9");
    await expect(lab.result).toContainText("99.8001 %");
    await lab.text.blur();
    await lab.button("web 99% > (db1 99% | db2 99%)").click();
    await expect(lab.block("db2, 99 %")).toBeInViewport();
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
        write(...parameters);
        if (!new URLSearchParams(location.search).get("d").includes("b")) return;
        history.replaceState = write;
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
    await lab.openFields("b, 99 %");
    await step("Add in series", "a 99% > b 99% > load_balancer 99%");
    await step("Remove", "a 99% > b 99%");
    await step("Add in parallel", "a 99% > (b 99% | b_2 99%)");
    await step("Move earlier", "a 99% > (b_2 99% | b 99%)");
    await step("Replicate", "a 99% > (1 of 2 b_2 99% | b 99%)");
    await step("Replicate", "a 99% > (1 of 3 b_2 99% | b 99%)");
    await step("Ungroup", "a 99% > (b_2 99% | b 99%)");
    await block("a, 99 %").click();
    await step("Move later", "(b_2 99% | b 99%) > a 99%");
    await step("Undo", "a 99% > (b_2 99% | b 99%)");
    await step("Redo", "(b_2 99% | b 99%) > a 99%");
    await step("Start again", "web_server 99% > database 99%");
    await step("Undo", "(b_2 99% | b 99%) > a 99%");
  });

  await test.step("the toolbar is in view and covers nothing", async () => {
    await lab.reopen("d=a 99% > (b 99% | c 99% | d 99%)");
    const before = await lab.calculation.boundingBox();
    await lab.block("b, 99 %").click();
    await expect(lab.toolbar).toBeInViewport({ ratio: 1 });
    const [toolbar, stage] = [await lab.toolbar.boundingBox(), await lab.stage.boundingBox()];
    expect(toolbar.x).toBeGreaterThan(stage.x + stage.width);
    expect(await lab.calculation.boundingBox()).toEqual(before);
  });

  await test.step("a crash is an outage only without a spare", async () => {
    await lab.tool("Crash").click();
    await expect(lab.caption).toContainText("redundancy keeps the system up");
    await lab.block("a, 99 %").click();
    await lab.tool("Crash").click();
    await expect(lab.caption).toContainText("Ana sees an outage");
    await lab.expectParameter("down", "b,a");
    await lab.tool("Restart all").click();
    await expect(lab.picture).toContainText("It works");
  });

  await test.step("a disabled tool says why", async () => {
    await lab.reopen("d=a 99%");
    const { text, block, tool } = lab;
    await block("a, 99 %").click();
    await expect(tool("Remove")).toHaveAttribute("aria-disabled", "true");
    await tool("Remove").click({ force: true });
    await expect(page.locator("[data-announce]").filter({ hasText: "at least one component" })).toBeVisible();
    await expect(text).toHaveValue("a 99%");
  });

  await test.step("components and spares are added in the picture", async () => {
    await lab.reopen("d=app 99% > postgres 99%");
    const { text, block, editor, result } = lab;
    await lab.openFields("app, 99 %");
    await editor.getByLabel("Add in front").selectOption("load balancer");
    await expect(text).toHaveValue("load_balancer 99% > app 99% > postgres 99%");
    await block("app, 99 %").click();
    await lab.tool("Add in parallel").click();
    await expect(text).toHaveValue("load_balancer 99% > (app 99% | app_2 99%) > postgres 99%");
    await lab.setting("How many of app and app 2 must be up").selectOption({ label: "Both are needed" });
    await expect(text).toHaveValue("load_balancer 99% > 2 of (app 99% | app_2 99%) > postgres 99%");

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
  await lab.tabs.showOne();
  const isInTree = () => tree.evaluate((element) => element.contains(document.activeElement));
  for (let stops = 0; stops < 40 && !(await isInTree()); stops += 1) await page.keyboard.press("Tab");
  await expect(lab.block("a, 99 %")).toBeFocused();

  await press("Home", "the whole system, 3 blocks in series");
  await press("ArrowDown", "a, 99 %, single point of failure");
  await press("ArrowDown", "2 blocks in parallel, one is enough");
  await press("ArrowDown ArrowDown", "c, 99 %");
  await press("ArrowUp", "b, 99 %");
  await press("ArrowLeft ArrowRight", "b, 99 %");
  await press("PageUp", "2 blocks in parallel, one is enough");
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

  await press("End", "d, 99 %");
  await page.keyboard.press("Enter");
  await expect(tool("Add in series")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(text).toHaveValue(/load_balancer 99%$/);
  await expect(lab.caption).toContainText("Added load balancer in series. Availability fell from 98.99 % to 98 %. Downtime is 7 d");
  await expect(tool("Add in series")).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(lab.toolbar).toBeHidden();
  expect(await isInTree()).toBe(true);

  // The picture is one tab stop.
  await expect(lab.stage.locator("svg [tabindex='0']")).toHaveCount(1);
});

test("the selected block is edited in its fields", async ({ page }) => {
  const lab = await openAvailabilityLab(page, "d=a 99.9%");
  await test.step("a value has four equivalent notations", async () => {
    const { editor, result } = lab;
    await lab.openFields("a, 99.9 %");
    const value = editor.getByLabel("Value");
    for (const [unit, expected] of [
      ["Number of nines", "3 nines"],
      ["Downtime", "down 8h45m57s/year"],
      ["MTBF and MTTR", /^mtbf \S+ mttr 1h$/],
      ["Percentage", /^99\.9\d*%( mttr 1h)?$/],
    ]) {
      await editor.getByLabel("Enter as").selectOption(unit);
      await expect(value).toHaveValue(expected);
      await expect(lab.region("Expected downtime").first()).toContainText("3.00 nines");
    }
    await value.fill("mtbf 365d mttr 7d");
    await expect(result).toContainText("98.118 %");
    await value.blur();
    await value.fill("often");
    await expect(value).toHaveAccessibleDescription(/Enter a value such as/);
    await expect(result).toBeHidden();
    await lab.tool("Restore mtbf 365d mttr 7d").click();
    await expect(result).toContainText("98.118 %");
  });

  await test.step("a rename keeps the value and rejects a name in use", async () => {
    await lab.reopen("d=a 99% > b 99.9%");
    const { editor, text } = lab;
    await lab.openFields("a, 99 %");
    await editor.getByLabel("Name").fill("b");
    await expect(editor.getByLabel("Name")).toHaveAccessibleDescription(/b/);
    await editor.getByLabel("Name").fill("web");
    await page.keyboard.press("Tab");
    await expect(text).toHaveValue("web 99% > b 99.9%");
  });

  await test.step("a shared component counts once", async () => {
    await lab.reopen("d=(web1 99.9% > db1 99.9%) | (web2 99.9% > db2 99.9%)");
    const { editor, text, result } = lab;
    await lab.openFields("db2, 99.9 %");
    await editor.getByLabel("Same component as").selectOption("db1");
    await expect(text).toHaveValue("web1 99.9% > db1 99.9% | web2 99.9% > db1");
    await expect(lab.region("Expected downtime").first()).toContainText("db1 appears 2 times and is one component");
    await expect(result).toContainText("99.8999 %");
  });

  await test.step("k and n of a group can be set", async () => {
    await lab.reopen("d=2 of 3 a 99% > b 99%");
    const { editor, text } = lab;
    await lab.openFields("a #1, 99 %");
    await lab.tool("Select its group").click();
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
    await expect(result).not.toContainText("target");
    await target.fill("99,99");
    await page.keyboard.press("Tab");
    await expect(result).toContainText("Meets the target of 99.99 %");
    await target.fill("99.9999999");
    await page.keyboard.press("Tab");
    await expect(result).toContainText("Misses the target of 99.9999999 %");
    const working = await openWorking(lab, "How many replicas");
    // Beside b, two replicas of a make three in parallel.
    await expect(working.answers).toHaveText("2 replicas");
    await lab.tabs.open("Guide");
    await lab.expectParameter("target", "99.9999999");
    await target.fill("all");
    await expect(target).toHaveAccessibleDescription(/Enter a number/);
    await expect(result).toContainText("Misses the target of 99.9999999 %");
  });

  await test.step("the simulated year has a table with the same figures", async () => {
    await lab.reopen("seed=1");
    const label = await lab.stage.getByRole("img", { name: /^One simulated year/ }).getAttribute("aria-label");
    await page.getByText("The first year as a table").click();
    const [, outages, down] = label.match(/has (\d+) outages? and is down for (.+) in all/);
    const row = page.getByRole("row").filter({ has: page.getByRole("rowheader", { name: "the system", exact: true }) });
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
  const { text, result, challenges } = lab;
  await test.step("a prediction opens its run", async () => {
    await lab.reopen("challenge=common-cause");
    await challenges.choices.filter({ hasText: "99.9995 %" }).click();
    await expect(challenges.verdict).toContainText("Answer: “99.995 %”");
    await expect(result).toContainText("99.99491 %");
    await lab.expectParameter("beta", "5");
  });

  await test.step("a challenge judges the structure, whatever the names", async () => {
    await challenges.select("Four nines from three");
    await expect(text).toHaveValue("web 99.9% > db 99.9%");
    await text.fill("web 99.9% | db 99.9%");
    await expect(challenges.metConditions).toHaveCount(3);
    await expect(challenges.reached).toBeHidden();
    await text.fill("(web 99.9% | spare 99.9%) > (database 99.9% | replica 99.9%)");
    await expect(challenges.reached).toBeVisible();
    await text.blur();
  });

  await test.step("every solution reaches its goal", async () => {
    for (const title of ["Survive a crash", "Four nines from three", "Six cheap components"]) {
      await challenges.select(title);
      expect(await challenges.showSolution(), title).toBe(true);
      await expect(challenges.reached, title).toBeVisible();
    }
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
    await share.open("Link");
    await share.copyReportButton.click();
    await expect(share.panel).toContainText("The browser did not allow copying");
    await expect(share.panel).toContainText("Diagram: a 99.9% | b 99.9%");
    await share.copyLinkButton.click();
    await expect(share.panel).toContainText(/http:\/\/\S+\?d=a\+99\.9%25/);
    await share.close();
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
    await lab.tabs.open("Settings");
    await lab.text.fill("a 99%");
    await expect(lab.result).toContainText("3 d 15 h");
    await expect(lab.linkWarnings).toBeHidden();
  }

  await lab.reopen("d=a 99% | b 99%&trace=1.elsewhere");
  await expect(lab.fingerprintWarning).toBeVisible();
  await expect(lab.result).toContainText("99.99 %");
  await lab.tabs.open("Settings");
  await lab.text.fill("a 99%");
  await expect(lab.fingerprintWarning).toBeHidden();
  await lab.expectParameter("trace", null);
});

test("Back and Forward restore the edited diagram", async ({ page }) => {
  await open(page, "topics/reliability/");
  await follow(page, page.getByRole("link", { name: "99.6016 %" }).first(), /labs/);
  const { text, result, tabs, expectParameter } = availabilityLab(page);
  await expect(result).toContainText("99.6016 %");
  await tabs.open("Settings");
  await text.fill("x 99%");
  await expectParameter("d", "x 99%");
  await page.goBack();
  await expect(page.getByRole("heading", { level: 1, name: "Reliability and availability" })).toBeVisible();
  await page.goForward();
  await tabs.open("Settings");
  await expect(text).toHaveValue("x 99%");
});

test("on a phone the diagram fits, is legible and is edited by touch", { tag: "@phone-only" }, async ({ page }) => {
  const lab = await openAvailabilityLab(page, "d=a 99% > b 99% > (c 99% | d 99% | 2 of 4 e 99% > f 99%) > 3 of 5 (g 99% > h 9 nines)");
  await test.step("a large diagram fits and stays legible", async () => {
    await expectToFit(page);
    expect((await lab.block("a, 99 %").boundingBox()).width).toBeGreaterThan(75);
  });

  await test.step("the diagram and its working are on the first screen", async () => {
    await lab.reopen("mode=play");
    await expect(lab.picture).toBeInViewport({ ratio: 0.99 });
    await expect(lab.calculation).toBeInViewport({ ratio: 0.99 });
  });

  await test.step("a long series runs from left to right", async () => {
    await lab.reopen("d=a 99% > b 99% > c 99% > d 99%");
    const [a, b] = await Promise.all(["a, 99 %", "b, 99 %"].map((name) => lab.block(name).locator(".box").boundingBox()));
    expect(b.x).toBeGreaterThan(a.x + a.width);
    expect(b.y).toBe(a.y);
  });

  await test.step("the labels of the simulated year are legible", async () => {
    await lab.reopen("seed=1");
    await lab.tabs.open("This run");
    const names = page.getByRole("img", { name: /^One simulated year/ }).getByText("the system");
    await expect(names).toHaveCount(2);
    for (const name of await names.all()) expect((await name.boundingBox()).height).toBeGreaterThan(9);
  });

  await test.step("the diagram is edited by touch", async () => {
    await lab.reopen("d=a 99% > b 99%");
    const { block, tool, text, editor } = lab;
    await block("b, 99 %").tap();
    await tool("Add in parallel").tap();
    await expect(text).toHaveValue("a 99% > (b 99% | b_2 99%)");
    await tool(/^More/).tap();
    await editor.getByLabel("Enter as").selectOption("Number of nines");
    await expect(text).toHaveValue("a 99% > (b 99% | b_2 2 nines)");
    await tool("Remove").tap();
    // On a phone, the tools take the place of the result.
    await expect(lab.caption).toContainText("98.01 %");
    await expect(lab.caption).toBeInViewport({ ratio: 1 });
  });
});

test("the working stays hidden until a prediction is answered", async ({ page }) => {
  await open(page, "labs/availability/?challenge=all-of-three");
  await expect(page.getByRole("button", { name: /^97\.03/ })).toBeVisible();
  await expect(page.locator(".calculation")).toBeHidden();
  await page.getByRole("button", { name: /^97\.03/ }).click();
  await expect(page.locator(".calculation")).toBeVisible();
});

test("on a projector, the bracket stays under the components that are in series", async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await open(page, "labs/availability/?present=&step=2");
  const diagram = await page.locator(".scene svg.diagram:not(.bracket)").boundingBox();
  const bracket = await page.locator(".scene svg.bracket").boundingBox();
  expect(bracket.y - (diagram.y + diagram.height)).toBeLessThan(2);
});

test("the tools name Remove, share one row on a phone, and stay in the guide", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const lab = availabilityLab(page);
  await lab.open("mode=play");
  await lab.block(/^web server, /).click();
  await expect(lab.tool("Remove")).toHaveText("Remove");
  expect((await lab.tool(/^More/).boundingBox()).y).toBe((await lab.tool("Add in series").boundingBox()).y);

  await lab.tabs.open("Settings");
  await expect(lab.toolbar).toBeHidden();
  await lab.block(/^database, /).click();
  await expect(lab.tabs.selected).toHaveText("Guide");

  await lab.tabs.open("Working");
  await lab.block(/^database, /).press("Enter");
  await expect(lab.tool("Add in series")).toBeFocused();
});

test("another year plays in the picture, also on a phone, and can be skipped", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const lab = availabilityLab(page);
  await lab.open("mode=play");
  await lab.tool("Simulate another year").click();
  await expect(lab.year).toBeInViewport({ ratio: 0.99 });
  await expect(lab.calculation).toContainText("Down so far");
  await lab.tool("Skip to the year’s end").click();
  await expect(lab.caption).toContainText(/^In this year, parts failed 38 times, and the system was down for 13\.3\sdays/);

  await page.emulateMedia({ reducedMotion: "reduce" });
  await lab.tool("Simulate another year").click();
  await expect(lab.caption).toContainText(/^In this year, parts failed (?!38 )/);
  await lab.percent.fill("99.9");
  await expect(lab.year).toBeHidden();
});
