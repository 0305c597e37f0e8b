// Page object for the story editor, and the three stories that the tests make with it.
import { expect, open } from "../support/faultline.js";
import { labPage } from "./lab.js";

export function storyEditor(page) {
  const form = page.getByRole("region", { name: "This step" });
  const steps = page.getByRole("list", { name: "Steps of your story" }).getByRole("button");
  const field = (name) => form.getByRole("textbox", { name, exact: true });
  const press = (name) => page.getByRole("button", { name, exact: true }).first().click();
  const dialog = page.getByRole("dialog", { name: "Share" });
  return {
    form,
    steps,
    field,
    press,
    dialog,
    title: page.getByRole("textbox", { name: "Title of your story" }),
    happened: page.locator(".happened"),
    async start(lab, title) {
      await open(page, `labs/${lab}/`);
      await page.locator(".lab-bar").getByRole("button", { name: "Share" }).click();
      await page.getByRole("link", { name: "Make your own story" }).click();
      await this.title.fill(title);
      await expect(form).toBeVisible();
    },
    /** Adds the picture as a step of a kind, and fills in its fields by their labels. */
    async add(kind, texts = {}) {
      await press("Add this as a step");
      await form.getByRole("radio", { name: kind, exact: true }).check();
      for (const [name, text] of Object.entries(texts)) await field(name).fill(text);
    },
    async finish() {
      await press("Finish this step");
      await expect(form.getByRole("heading")).toHaveText("New step");
    },
    /** Opens Share, and returns the story's link. */
    async link() {
      await press("Share");
      return dialog.getByRole("textbox", { name: "Link", exact: true }).inputValue();
    },
  };
}

/** Makes a story in the quorum lab: a sentence, a choice, a number and a goal. */
export async function makeQuorumStory(page, title = "Week 6: quorums") {
  const [editor, lab] = [storyEditor(page), labPage(page, "quorum")];
  await editor.start("quorum", title);
  await expect(editor.happened).toContainText("Ben got 1");
  await editor.add("Sentence", { "What students read": "Each replica has the 1." });
  await editor.finish();

  await lab.press("Crash B");
  await expect(editor.happened).toContainText("Ben got 2");
  await editor.add("Choices", { "After the answer": "Two replicas are enough." });
  await expect(editor.field("Question")).toHaveValue(/^[AC] replies first\. What does Ben get\?$/);
  await editor.field("Question").fill("What does Ben get?");
  await editor.finish();

  await lab.sliderOf("r").press("ArrowRight");
  await expect(editor.happened).toContainText("Ben got 3");
  await editor.add("Number", { Question: "Which value does Ben get?" });
  await expect(editor.field("Correct answer")).toHaveValue("3");
  await editor.finish();

  await editor.add("Goal", { "The task, in your words": "Let reads survive two crashes." });
  await editor.form.getByRole("combobox", { name: "Keep students from changing" }).selectOption("w");
  await editor.finish();
  return editor;
}

/** Plays that story to its end in a page or a frame, with a wrong choice and a correct number. */
export async function playQuorumStory(frame, byline = "Written by the sender") {
  const { story, sliderOf, stage, tabs } = labPage(frame, "quorum");
  await expect(frame.getByText(byline)).toBeVisible();
  await expect(story.caption).toHaveText("Each replica has the 1.");
  await expect(frame.getByRole("button", { name: "Step 3" }), "it could answer step 2").toBeDisabled();
  await story.follow("Crash B");
  await expect(story.caption).toHaveText("What does Ben get?");
  await expect(stage).not.toContainText(/Got\s*2/);
  await story.follow("No value");
  await expect(story.verdict).toHaveText("You said “No value”. Answer: “The latest value”.");
  await story.follow("Set R to 2");
  await frame.getByLabel("Your answer").fill("3,0");
  await frame.getByRole("button", { name: "Check" }).click();
  await expect(story.verdict).toHaveText("You predicted it: 3.");
  await story.follow("Continue");
  await expect(frame.locator(".story .checks")).toContainText("To do: Reads survive 2 crashes");
  await tabs.renderAll();
  await expect(sliderOf("w")).toBeDisabled();
  await sliderOf("r").press("ArrowLeft");
  await expect(story.verdict).toHaveText("Goal reached.");
  await story.follow("Finish");
  await expect(story.summary).toBeVisible();
}

/** Makes a story with one question in the availability lab. */
export async function makeAvailabilityStory(page, title = "Two in series") {
  const editor = storyEditor(page);
  await editor.start("availability", title);
  await editor.add("Number", { Question: "How available is it?", "Correct answer": "98.01 %", "Tolerance (±)": "0.05" });
  await editor.finish();
  return editor;
}
