// Restores a WebAssembly module whose code `xtask/site/streams.js` has sorted into streams.
//
// Ordinary code mixes opcodes with local variables, offsets, constants, and function numbers. With each kind in a stream of its own,
// it compresses about a tenth better. Such a module has a section with the id STREAMS in place of its code section. That section holds
// 32-bit numbers (the size of the code section, the number of functions, and the size of each stream), and then the streams.

export const [CODE, STREAMS] = [10, 100];

/** No instruction has this opcode. In the stream of opcodes it starts a function, and its operands declare the local variables. */
export const FUNCTION = 0xff;

/** Stream 0 has the opcodes, and the streams up to 255 have the operands of one opcode each, unless `streamOf` says otherwise. */
const [LOCALS, BASE_LOCALS, STORE_OFFSETS, CONSTANTS] = [256, 257, 258, 259];
export const STREAM_COUNT = CONSTANTS + 256;

const [BR_TABLE, LOCAL_GET, I32_STORE, I32_CONST, F32_CONST, F64_CONST, I32_ADD, PREFIX] = [0x0e, 0x20, 0x36, 0x41, 0x43, 0x44, 0x6a, 0xfc];

/** How many numbers follow each opcode. The alignment of a load or a store isn't counted. */
const NUMBERS = new Uint8Array(256).fill(1, 0x02, 0x05).fill(1, 0x0c, 0x0e).fill(1, 0x10, 0x11).fill(2, 0x11, 0x12).fill(2, 0x1c, 0x1d);
NUMBERS.fill(1, 0x20, 0x43).fill(1, 0xd0, 0xd1).fill(1, 0xd2, 0xd3);
const NUMBERS_AFTER_PREFIX = [0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1, 2, 1, 2, 1, 1, 1];

/** Loads and stores have one byte for the alignment before their offset. That byte goes into the opcode's own stream. */
export const hasAlignment = (/** @type {number} */ opcode) => opcode >= 0x28 && opcode <= 0x3e;

/** The stream for the operands of the instruction whose opcode is at this place. The next opcodes tell what a value is used for. */
export function streamOf(/** @type {Uint8Array} */ opcodes, /** @type {number} */ at) {
  const opcode = opcodes[at];
  if (opcode < LOCAL_GET || opcode > I32_CONST) return opcode;
  const next = opcodes[at + 1];
  if (opcode === I32_CONST) return CONSTANTS + next;
  // The offset of a load is like a constant that is added to an address.
  if (hasAlignment(opcode)) return opcode < I32_STORE ? CONSTANTS + I32_ADD : STORE_OFFSETS;
  if (opcode > LOCAL_GET + 2) return opcode;
  return opcode === LOCAL_GET && next === I32_CONST && opcodes[at + 2] === I32_ADD ? BASE_LOCALS : LOCALS;
}

/** Where the operands of this opcode end, if they start at `at`. */
export function endOfOperands(/** @type {number} */ opcode, /** @type {Uint8Array} */ bytes, /** @type {number} */ at) {
  let count = NUMBERS[opcode];
  if (opcode === F32_CONST) return at + 4;
  if (opcode === F64_CONST) return at + 8;
  if (opcode === BR_TABLE) count = 2 + numberAt(bytes, at);
  else if (opcode === PREFIX) count = 1 + NUMBERS_AFTER_PREFIX[bytes[at]];
  else if (opcode === FUNCTION) count = 1 + 2 * numberAt(bytes, at);
  for (; count > 0; count--) at = endOfNumber(bytes, at);
  return at;
}

export function endOfNumber(/** @type {Uint8Array} */ bytes, /** @type {number} */ at) {
  while (bytes[at] > 127) at++;
  return at + 1;
}

/** @returns {number} */
export function numberAt(/** @type {Uint8Array} */ bytes, /** @type {number} */ at) {
  return bytes[at] > 127 ? bytes[at] - 128 + 128 * numberAt(bytes, at + 1) : bytes[at];
}

/** Returns where the number ends. */
function writeNumber(/** @type {Uint8Array} */ bytes, /** @type {number} */ at, /** @type {number} */ value) {
  for (; value > 127; value >>>= 7) bytes[at++] = value | 128;
  bytes[at] = value;
  return at + 1;
}

/**
 * Writes the body of the next function, and returns its size.
 * @param {Uint8Array} streams
 * @param {Uint32Array} places Where the unread rest of each stream starts.
 * @param {Uint8Array} body
 */
function readFunction(streams, places, body) {
  let [at, size] = [places[0], 0];
  do {
    const opcode = streams[at];
    if (opcode !== FUNCTION) body[size++] = opcode;
    if (hasAlignment(opcode)) body[size++] = streams[places[opcode]++];
    const stream = streamOf(streams, at++);
    const end = endOfOperands(opcode, streams, places[stream]);
    for (let from = places[stream]; from < end; from++) body[size++] = streams[from];
    places[stream] = end;
  } while (at < streams.length && streams[at] !== FUNCTION);
  places[0] = at;
  return size;
}

/** The ordinary form of a module. One that has no streams is returned as it is. */
export function joinStreams(/** @type {Uint8Array<ArrayBuffer>} */ module) {
  const endOfSection = (/** @type {number} */ at) => endOfNumber(module, at + 1) + numberAt(module, at + 1);
  let start = 8;
  while (start < module.length && module[start] !== STREAMS) start = endOfSection(start);
  if (start >= module.length) return module;

  const [section, rest] = [module.subarray(endOfNumber(module, start + 1)), module.subarray(endOfSection(start))];
  const header = new DataView(section.buffer, section.byteOffset);
  const [codeSize, functionCount, ...sizes] = Array.from({ length: 2 + STREAM_COUNT }, (_, index) => header.getUint32(4 * index, true));
  let place = 4 * (2 + STREAM_COUNT);
  const places = Uint32Array.from(sizes, (size) => (place += size) - size);

  // The section's id and size take at most 6 bytes.
  const [joined, body] = [new Uint8Array(start + 6 + codeSize + rest.length), new Uint8Array(codeSize)];
  joined.set(module.subarray(0, start));
  joined[start] = CODE;
  let at = writeNumber(joined, writeNumber(joined, start + 1, codeSize), functionCount);
  for (let left = functionCount; left > 0; left--) {
    const size = readFunction(section, places, body);
    at = writeNumber(joined, at, size);
    joined.set(body.subarray(0, size), at);
    at += size;
  }
  joined.set(rest, at);
  return joined.subarray(0, at + rest.length);
}
