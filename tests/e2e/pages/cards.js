// Page object for a flashcard, wherever it appears: in a deck, in the daily quiz or in an embed.

/** A multiple-choice card that tests can rely on, with its right choice and a wrong one. */
export const CHOICE_CARD = {
  path: "cards/reliability/?card=reliability-always-503",
  right: /only useful responses count/,
  wrong: /every single request gets an answer/,
};

/** A card that the student reveals and then marks. */
export const RECALL_CARD = { path: "cards/reliability/?card=reliability-planned-maintenance" };

/** Returns the locators of the card shown in `root`, which is a page or a frame. */
export function cardPage(root) {
  const card = root.getByRole("article", { name: /^Card/ });
  return {
    card,
    question: card.getByRole("heading", { level: 2 }),
    choices: card.getByRole("list", { name: "Choices" }).getByRole("button"),
    button: (name) => card.getByRole("button", { name }),
    reveal: card.getByRole("button", { name: "Show the answer" }),
    points: card.getByRole("group", { name: /^Model answer/ }).getByRole("checkbox"),
    next: card.getByRole("button", { name: /^(Next card|Finish)$/ }),
    /** Sees the answer without giving one, whatever the kind of card, and goes on. */
    async pass() {
      await card.getByRole("button", { name: /^(I don’t know|Show the answer)$/ }).click();
      await this.next.click();
    },
    /** Reveals an Explain card, ticks every point, and saves that. */
    async recall() {
      await this.reveal.click();
      await this.points.first().waitFor();
      for (const point of await this.points.all()) await point.check();
      await card.getByRole("button", { name: /^(Next card|Finish|Done)$/ }).click();
    },
    /** The run beside the question, and the sentence under it. */
    picture: card.locator(".card-run svg").first(),
    caption: card.locator(".card-caption p"),
    /** Opens and closes the deck's list of questions. */
    listToggle: root.getByText(/^(All \d+|Both) questions/),
    /** The card's entry in that list, whether or not the list is open. */
    listEntry: (question) => root.locator(".all-cards li").filter({ hasText: question }).first(),
    /** Returns the key that answers with a choice. */
    keyOf: (name) => card.getByRole("button", { name }).getAttribute("aria-keyshortcuts"),
  };
}
