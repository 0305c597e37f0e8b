// Locates the sample files that the native tests use too.
import { fileURLToPath } from "node:url";

/**
 * Returns the path of a file in tests/samples.
 * @param {string} name
 */
export function sample(name) {
  return fileURLToPath(new URL(`../../samples/${name}`, import.meta.url));
}
