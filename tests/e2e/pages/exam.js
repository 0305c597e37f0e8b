// Page object for an exam and its result.

export function examPage(page) {
  const question = page.getByRole("article", { name: /^Question/ });
  const numbers = page.getByRole("navigation", { name: "Questions" });
  return {
    question,
    prompt: question.getByRole("heading", { level: 2 }),
    choices: question.getByRole("list", { name: "Choices" }).getByRole("button"),
    numbers,
    answered: numbers.getByRole("button", { name: /\d[a-d]?, answered/ }),
    score: page.getByRole("region", { name: "Marked automatically" }).getByRole("heading"),
    ownScore: page.getByRole("region", { name: "Marked by you" }).getByRole("heading"),
    /** The result's notes on unanswered questions, which it shows on paper. */
    unanswered: page.locator(".marked-question").filter({ hasText: "You gave no answer" }),
    async handIn() {
      await page.getByRole("button", { name: "Hand in" }).first().click();
      await page.getByRole("dialog").getByRole("button", { name: "Hand in" }).click();
    },
    /**
     * Opens the question with this label, such as `3` or `4b`.
     * @param {string} label
     */
    goTo: (label) => numbers.getByRole("button", { name: new RegExp(`^Question ${label},`) }).click(),
    /** Opens the name field and the buttons that copy, print and delete the result. */
    share: () => page.locator(".share-result > summary").click(),
  };
}
