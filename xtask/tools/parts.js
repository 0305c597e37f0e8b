// Fetches the parts of the program. The build writes all files into FILES, and one export for each part, by the name
// that the program imports, with its files' indices in that list.
//
// A file is a packed module; the build prepends `unpack.js` to this script. The modules share the memory and the tables
// of the main module and need nothing of each other, so their order does not matter.

import { initSync } from "./faultline.js";

const FILES = [];

/** Does something once for each file, and again only if it failed. */
function once(work) {
  const begun = new Map();
  return (file) => {
    if (!begun.has(file)) {
      const working = work(file);
      working.catch(() => begun.delete(file));
      begun.set(file, working);
    }
    return begun.get(file);
  };
}

const compile = once(async (file) => {
  const answer = await fetch(new URL(file, import.meta.url));
  if (!answer.ok) throw new Error(`${file}: status ${answer.status}`);
  return WebAssembly.compile(await unpack(answer));
});

const load = once(async (file) => {
  await WebAssembly.instantiate(await compile(file), { __wasm_split: initSync(undefined, undefined) });
});

// A page names the files that the program will ask for first. They need not wait for the main module.
for (const { href } of document.querySelectorAll("link[rel=preload]")) {
  const file = href.slice(href.lastIndexOf("/") + 1);
  if (FILES.includes(file) && href.includes("/program-")) compile(file);
}

/** The program asks for a part and is called back when it is there, or has failed. */
const part = (indices) => async (callback, data) => {
  const outcome = await Promise.all(indices.map((index) => load(FILES[index]))).then(
    () => true,
    (error) => (console.error(error), false),
  );
  initSync(undefined, undefined).__indirect_function_table.get(callback)(data, outcome);
};
