// Reads and writes the few pieces of a WebAssembly file that the build has to touch.

/** The ids of sections. */
export const [CUSTOM, IMPORTS, EXPORTS] = [0, 2, 7];

const HEADER = Buffer.from("\0asm\x01\0\0\0", "latin1");

class Reader {
  at = 0;

  constructor(/** @type {Buffer} */ bytes) {
    this.bytes = bytes;
  }

  number() {
    let value = 0;
    for (let factor = 1; ; factor *= 128) {
      const byte = this.bytes[this.at++];
      value += (byte & 127) * factor;
      if (byte < 128 || byte === undefined) return value;
    }
  }

  /** Reads a length and that many bytes. */
  block() {
    const length = this.number();
    return this.bytes.subarray(this.at, (this.at += length));
  }

  limits() {
    const hasMaximum = this.number() & 1;
    this.number();
    if (hasMaximum) this.number();
  }
}

/** @returns {Buffer} */
export function number(/** @type {number} */ value) {
  return value < 128 ? Buffer.of(value) : Buffer.concat([Buffer.of((value & 127) | 128), number(value >>> 7)]);
}

export function block(/** @type {Buffer | string} */ content) {
  return Buffer.concat([number(Buffer.byteLength(content)), Buffer.from(content)]);
}

export function list(/** @type {Buffer[]} */ items) {
  return Buffer.concat([number(items.length), ...items]);
}

/** @typedef {[id: number, content: Buffer]} Section */

export function readSections(/** @type {Buffer} */ module) {
  const reader = new Reader(module.subarray(HEADER.length));
  /** @type {Section[]} */
  const sections = [];
  while (reader.at < reader.bytes.length) sections.push([reader.number(), reader.block()]);
  return sections;
}

export function writeSections(/** @type {Section[]} */ sections) {
  return Buffer.concat([HEADER, ...sections.flatMap(([id, content]) => [number(id), block(content)])]);
}

/** @typedef {{ from: string, name: string, type: Buffer }} Import The first byte of its type tells what kind of thing it is. */

/** @returns {Import[]} */
export function readImports(/** @type {Buffer} */ module) {
  const reader = new Reader(readSections(module).find(([id]) => id === IMPORTS)?.[1] ?? Buffer.of(0));
  return Array.from({ length: reader.number() }, () => {
    const [from, name, start] = [reader.block().toString(), reader.block().toString(), reader.at];
    const kind = ["function", "table", "memory", "global"][reader.number()];
    if (!kind) throw new Error(`The import ${name} is of an unknown kind.`);
    if (kind !== "memory") reader.number();
    if (kind === "global") reader.number();
    if (kind === "table" || kind === "memory") reader.limits();
    return { from, name, type: reader.bytes.subarray(start, reader.at) };
  });
}

export function writeImports(/** @type {Import[]} */ imports) {
  return list(imports.map(({ from, name, type }) => Buffer.concat([block(from), block(name), type])));
}
