// Fetches the parts of the program. The build writes which files each part consists of in the place of FILES, and one
// export for each part, by the name that the program imports.
//
// A file is a compressed module: most hosts compress only files whose type they know. The modules share the memory and
// the tables of the main module and need nothing of each other, so their order does not matter.

import { initSync } from "./faultline.js";

const FILES = {};

const loaded = new Map();

async function load(file) {
  const answer = await fetch(new URL(file, import.meta.url));
  if (!answer.ok) throw new Error(`${file}: status ${answer.status}`);
  const unpacked = answer.body.pipeThrough(new DecompressionStream("gzip"));
  // Compiled while it arrives, whatever type the host gives it.
  const module = new Response(unpacked, { headers: { "content-type": "application/wasm" } });
  await WebAssembly.instantiateStreaming(module, { __wasm_split: initSync(undefined, undefined) });
}

/** A file is fetched once; one that did not arrive is fetched again when it is asked for again. */
function loadOnce(file) {
  if (!loaded.has(file)) {
    const loading = load(file);
    loading.catch(() => loaded.delete(file));
    loaded.set(file, loading);
  }
  return loaded.get(file);
}

/** The program asks for a part and is called back when it is there, or has failed. */
const part = (name) => async (callback, data) => {
  const outcome = await Promise.all(FILES[name].map(loadOnce)).then(
    () => true,
    (error) => (console.error(error), false),
  );
  initSync(undefined, undefined).__indirect_function_table.get(callback)(data, outcome);
};
