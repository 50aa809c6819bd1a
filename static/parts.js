// Downloads the parts of the published program and links them to it. `xtask/site/parts.js` adds one export for each split point of
// `src/ui/parts.rs` and of the catalog, and bundles this file with the program's script.

/**
 * @param {() => WebAssembly.Exports} mainExports The exports of the running program.
 * @param {string} digest The end of every part's file name.
 * @param {string[]} packed The parts that the file of the part "everything" contains.
 */
export function partLoader(mainExports, digest, packed) {
  /** @type {Map<string, Promise<unknown>>} */
  const linked = new Map();
  /** @type {WebAssembly.Module | undefined} */
  let pack;

  async function download(/** @type {string} */ part) {
    // A worker on a site has no `orreryFiles`.
    const response = await (globalThis.orreryFiles ?? globalThis.orreryXz ?? globalThis).fetch(`parts/${part}-${digest}.wasm`);
    if (!response.ok) throw new Error(`The server has no part “${part}” (${response.status}).`);
    // Streaming would fail on a server that doesn't know the media type of WebAssembly.
    return response.arrayBuffer();
  }

  async function instantiate(/** @type {string} */ part) {
    const [unpacked] = pack ? WebAssembly.Module.customSections(pack, part) : [];
    const exports = mainExports();
    const { module } = await WebAssembly.instantiate(unpacked ?? (await download(part)), { __wasm_split: exports, host: exports });
    if (part === "everything") pack = module;
  }

  /** Linking a part twice would reset its data, so only a failed attempt is repeated. */
  function link(/** @type {string} */ part) {
    let linking = linked.get(part);
    if (!linking) {
      linked.set(part, (linking = instantiate(part)));
      linking.catch(() => linked.delete(part));
    }
    return linking;
  }

  async function linkWithContents(/** @type {string} */ part) {
    await link(part);
    if (part !== "everything") return;
    await Promise.all(packed.map(link));
    pack = undefined;
  }

  /** Returns the function that the program calls at a split point that needs these parts. */
  return (/** @type {string[]} */ parts) => async (/** @type {number} */ callback, /** @type {number} */ data) => {
    const isLoaded = await Promise.all(parts.map(linkWithContents)).then(
      () => true,
      (error) => (console.error(error), false),
    );
    /** @type {WebAssembly.Table} */ (mainExports().__indirect_function_table).get(callback)(data, isLoaded);
  };
}
