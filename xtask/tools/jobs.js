// Does long jobs in a thread beside the page.
//
// The page's first message is the compiled program, or null if no worker has fetched it yet. The answer is that program,
// for the next worker. From then on the page sends orders, which `answers.js` takes.

import init, * as jobs from "./faultline.js";
import { answering } from "./answers.js";

const STEP_MS = 30; // how often the page hears how far a job is, and how long a job goes on after it was stopped

/** The file is compressed, like the parts of the page's program. */
async function fetched() {
  const answer = await fetch(new URL("./jobs.bin", import.meta.url));
  if (!answer.ok) throw new Error(`status ${answer.status}`);
  const unpacked = answer.body.pipeThrough(new DecompressionStream("gzip"));
  return WebAssembly.compileStreaming(new Response(unpacked, { headers: { "content-type": "application/wasm" } }));
}

/** Lets the page's messages in. A timer would wait for 4 ms each time. */
const { port1, port2 } = new MessageChannel();
const paused = [];
port1.onmessage = () => paused.shift()();
function pause(next) {
  paused.push(next);
  port2.postMessage(null);
}

async function start({ data }) {
  try {
    const program = data ?? (await fetched());
    await init({ module_or_path: program });
    const take = answering(jobs, (answer) => postMessage(answer), STEP_MS, pause);
    addEventListener("message", ({ data }) => take(data));
    postMessage(program);
  } catch {
    postMessage("broken"); // no report: the page does its jobs itself
  }
}

addEventListener("message", start, { once: true });
