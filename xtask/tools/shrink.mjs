// Optimises wasm files for size, in place: `node shrink.mjs <binaryen's index.js> <file>…`. One process for many files:
// starting Binaryen takes longer than shrinking a small one.
import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";

const [library, ...files] = process.argv.slice(2);
const { default: binaryen } = await import(pathToFileURL(library));

binaryen.setOptimizeLevel(2);
binaryen.setShrinkLevel(1);
// The lowest kilobyte of memory is the very end of the stack: no address in the code is that low.
binaryen.setLowMemoryUnused(true);
// For compression rather than for bytes: repeated expressions stay repeated, and a big function is not drowned in its
// only caller.
binaryen.addPassToSkip("local-cse");
binaryen.setOneCallerInlineMaxSize(20);
// A call to another chunk goes through a stub. Inlined, it looks the same in every module, which compresses better.
binaryen.setAlwaysInlineMaxSize(12);

// What Rust's compiler uses, and all browsers have.
const { Features } = binaryen;
const FEATURES =
  Features.MutableGlobals |
  Features.SignExt |
  Features.NontrappingFPToInt |
  Features.BulkMemory |
  Features.BulkMemoryOpt |
  Features.ReferenceTypes |
  Features.CallIndirectOverlong |
  Features.Multivalue;

for (const file of files) {
  const module = binaryen.readBinary(readFileSync(file));
  module.setFeatures(FEATURES);
  module.optimize();
  module.runPasses(["strip-debug", "strip-producers", "strip-target-features"]);
  writeFileSync(file, module.emitBinary());
  module.dispose();
}
