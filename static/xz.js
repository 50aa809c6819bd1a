// Downloads the files of the published program that are compressed with xz. That makes them a fifth smaller than gzip
// does, and it doesn't depend on the server. `xtask/site/xz.js` puts this script in front of those that download the program.

/* global COMPRESSED, loadXzLibrary */
"use strict";

/** This header marks a response that is decompressed already. The service worker stores those, so later visits skip the work. */
const DECOMPRESSED = "orrery-decompressed";

const isCompressed = (/** @type {string} */ name) => COMPRESSED.includes(name.match(/(\w+)-[^/]+\.wasm$/)?.[1] ?? "");
const publishedName = (/** @type {string} */ name) => (isCompressed(name) ? `${name}.xz` : name);

/** @type {ReturnType<typeof loadXzLibrary> | undefined} */
let sharedLibrary;

function decompress(/** @type {Response} */ response, getLibrary = loadXzLibrary) {
  if (!response.ok || !response.body || response.headers.has(DECOMPRESSED)) return response;
  const { XzReadableStream } = getLibrary();
  return new Response(new XzReadableStream(response.body), { headers: { "content-type": "application/wasm", [DECOMPRESSED]: "yes" } });
}

globalThis.orreryXz = {
  publishedName,
  // The service worker stores over a hundred files at once, and a browser limits how many copies of the library can exist.
  decompress: (response) => decompress(response, () => (sharedLibrary ??= loadXzLibrary())),
  // A copy of the library decompresses only one stream at a time, so each download gets its own.
  fetch: (name, get = fetch) => (isCompressed(name) ? get(publishedName(name)).then(decompress) : get(name)),
};
