// Sorts the code of a WebAssembly module into streams, which compress better. `static/streams.js` describes them and joins them again.

import { CODE, FUNCTION, STREAMS, STREAM_COUNT, endOfNumber, endOfOperands, hasAlignment, joinStreams, numberAt, streamOf } from "../../static/streams.js";
import { readSections, writeSections } from "./wasm.js";

/** Calls `visit` for each instruction of a code section, with the places where the bytes after its opcode start and end. */
function forEachInstruction(/** @type {Buffer} */ code, /** @type {(opcode: number, start: number, end: number) => void} */ visit) {
  for (let at = endOfNumber(code, 0), endOfFunction = at; at < code.length; ) {
    const startsFunction = at >= endOfFunction;
    const [opcode, start] = startsFunction ? [FUNCTION, endOfNumber(code, at)] : [code[at], at + 1];
    if (startsFunction) endOfFunction = start + numberAt(code, at);
    at = endOfOperands(opcode, code, hasAlignment(opcode) ? start + 1 : start);
    visit(opcode, start, at);
  }
}

function streamsOf(/** @type {Buffer} */ code) {
  /** @type {number[][]} */
  const streams = Array.from({ length: STREAM_COUNT }, () => []);
  forEachInstruction(code, (opcode) => streams[0].push(opcode));
  // This ends the last function.
  streams[0].push(FUNCTION);
  const opcodes = Uint8Array.from(streams[0]);
  let index = 0;
  forEachInstruction(code, (opcode, start, end) => {
    if (hasAlignment(opcode)) streams[opcode].push(code[start++]);
    const stream = streams[streamOf(opcodes, index++)];
    while (start < end) stream.push(code[start++]);
  });
  const header = Buffer.alloc(4 * (2 + STREAM_COUNT));
  [code.length, numberAt(code, 0), ...streams.map(({ length }) => length)].forEach((value, place) => header.writeUInt32LE(value, 4 * place));
  return Buffer.concat([header, ...streams.map((stream) => Buffer.from(stream))]);
}

/** The same module, with streams in place of its code. Fails unless the browser will get every byte back. */
export function splitIntoStreams(/** @type {Buffer} */ module) {
  const split = writeSections(readSections(module).map(([id, content]) => (id === CODE ? [STREAMS, streamsOf(content)] : [id, content])));
  if (!module.equals(joinStreams(new Uint8Array(split)))) {
    throw new Error("The program has an instruction that static/streams.js doesn't know. Add its operands to `endOfOperands`.");
  }
  return split;
}
