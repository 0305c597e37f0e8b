// Prints the size of each file named on standard input: raw, gzip -9 and brotli 11, in bytes, one line per file.
import { readFileSync } from "node:fs";
import { brotliCompressSync, gzipSync } from "node:zlib";

for (const path of readFileSync(0, "utf8").split("\n").filter(Boolean)) {
  const bytes = readFileSync(path);
  // Many hosts compress no file of a type that they do not know, so such a file counts as it is.
  if (path.endsWith(".bin")) console.log(bytes.length, bytes.length, bytes.length);
  else console.log(bytes.length, gzipSync(bytes, { level: 9 }).length, brotliCompressSync(bytes).length);
}
