// Answers what the page asks of a worker. The page sends `number`, a new line and a question, and gets the number and
// the answer. A question that takes long is answered step by step; `stop` or the next such question ends it.

const UNDERWAY = "underway ";

/** What takes a message of the page. `post` sends an answer; a step takes about `stepMs`, and `pause` follows it. */
export function answering({ ask, go_on }, post, stepMs, pause = (next) => setTimeout(next)) {
  let newest = 0;

  async function answer(number, question) {
    let said = ask(question);
    const own = said.startsWith(UNDERWAY) ? ++newest : newest;
    while (said.startsWith(UNDERWAY)) {
      post(`${number}\n${said}`);
      // Whatever else was asked comes first.
      await new Promise(pause);
      if (own !== newest) return;
      const until = performance.now() + stepMs;
      do said = go_on();
      while (said.startsWith(UNDERWAY) && performance.now() < until);
    }
    post(`${number}\n${said}`);
  }

  return async (data) => {
    if (data === "stop") return void newest++;
    const line = data.indexOf("\n");
    try {
      await answer(data.slice(0, line), data.slice(line + 1));
    } catch (error) {
      console.error(error);
      post("broken"); // no answer: the page ends this worker
    }
  };
}
