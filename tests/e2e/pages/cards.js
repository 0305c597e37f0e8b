// Page object for a flashcard, wherever it appears: in a deck, in the daily quiz or in an embed.

/** A multiple-choice card that tests can rely on, with its right choice and a wrong one. */
export const CHOICE_CARD = {
  path: "cards/reliability/?card=reliability-always-503",
  right: /only useful responses count/,
  wrong: /every single request gets an answer/,
};

/** A card that the student reveals and then rates. */
export const RECALL_CARD = { path: "cards/reliability/?card=reliability-planned-maintenance" };

/** Returns the locators of the card shown in `root`, which is a page or a frame. */
export function cardPage(root) {
  const card = root.getByRole("article", { name: /^Card/ });
  return {
    card,
    question: card.getByRole("heading"),
    choices: card.getByRole("list", { name: "Choices" }).getByRole("button"),
    /** A choice or a rating. */
    button: (name) => card.getByRole("button", { name }),
    reveal: card.getByRole("button", { name: "Reveal the answer" }),
    next: root.getByRole("button", { name: "Next card" }),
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
