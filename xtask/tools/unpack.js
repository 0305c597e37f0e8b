// @ts-check
// Decodes a packed wasm module. `xtask/release/src/chunks/pack.rs` describes the format, and fills in the templates.

/**
 * The steps of each token: a byte to write or, if negative, the column from which to copy a LEB128 number.
 * @type {number[][]}
 */
const TEMPLATES = [];

/**
 * Returns the bytes of the module in a response.
 * @param {Response} response
 * @returns {Promise<Uint8Array>}
 */
export async function unpack(response) {
  const file = await new Response(response.body?.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
  const input = new Uint8Array(file);
  // The first column starts where the header ends.
  const header = new Uint32Array(file, 0, new Uint32Array(file, 4, 1)[0] / 4);
  return joinColumns(input, header.slice(1), new Uint8Array(header[0]));
}

/**
 * Fills `output`. This runs on a cold engine during start-up, so it avoids iterators and calls.
 * @param {Uint8Array} input
 * @param {Uint32Array} cursors the position of each column in `input`
 * @param {Uint8Array} output
 * @returns {Uint8Array}
 */
function joinColumns(input, cursors, output) {
  const [VERBATIM, BODY_START, BODY_END] = [0, 1, 2];
  let [tokenAt, lengthAt, verbatimAt] = cursors;
  let bodyStart = 0;
  for (let end = 0, last = lengthAt; tokenAt < last; ) {
    const token = input[tokenAt++];
    if (token === VERBATIM) {
      for (let left = input[lengthAt++]; left > 0; left--) output[end++] = input[verbatimAt++];
    } else if (token === BODY_START) {
      end += 3;
      bodyStart = end;
    } else if (token === BODY_END) {
      const size = end - bodyStart;
      output[bodyStart - 3] = size | 0x80;
      output[bodyStart - 2] = (size >> 7) | 0x80;
      output[bodyStart - 1] = size >> 14;
    } else {
      const steps = TEMPLATES[token];
      for (let index = 0; index < steps.length; index++) {
        const step = steps[index];
        if (step >= 0) {
          output[end++] = step;
        } else {
          do output[end] = input[cursors[-step]++];
          while (output[end++] & 0x80);
        }
      }
    }
  }
  return output;
}
