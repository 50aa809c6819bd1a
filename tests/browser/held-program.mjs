// Lets the tabs of a context run one compiled copy of the program. Otherwise, a third of the work of opening a tab goes into
// downloading, validating, and decoding the same 15 MB again. The tests of loading don't use this.

import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

/** What `holdProgram` needs to know about the page in this folder. */
export function programIn(folder) {
  const parts = existsSync(join(folder, "parts")) ? readdirSync(join(folder, "parts")) : [];
  const paths = [...readdirSync(folder), ...parts.map((name) => `parts/${name}`)];
  const index = readFileSync(join(folder, "index.html"), "utf8").match(/name="orrery:parts" content='(.*?)'/);
  return {
    files: paths.filter((path) => /\.wasm(\.xz)?$/.test(path)).map((path) => `/${path}`),
    sections: index ? JSON.parse(index[1]).algorithms.map((id) => `algorithm-${id}`) : [],
  };
}

/** Runs in the tab that opens the others. It compiles each file, and each part that the file "everything" has as a section. */
export async function holdProgram({ files, sections }) {
  const modules = new Map();
  const download = async (file) => (await fetch(file)).arrayBuffer();
  for (const file of files) {
    if (file.startsWith("/parts/algorithm-")) continue;
    const bytes = await download(file);
    // Chromium refuses to compile more than 8 MB synchronously, and the page of `cargo xtask build --quick` is larger.
    const module = bytes.byteLength > 8_000_000 ? await WebAssembly.compile(bytes) : new WebAssembly.Module(bytes);
    modules.set(file, module);
    for (const section of file.startsWith("/parts/everything-") ? sections : []) {
      modules.set(section, new WebAssembly.Module(WebAssembly.Module.customSections(module, section)[0]));
    }
  }
  globalThis.heldModules = modules;
}

/** Runs in a tab before its scripts. In place of a held module's bytes, the page gets its name, which `instantiate` looks up. */
export function useHeldProgram() {
  const modules = globalThis.opener?.heldModules;
  if (!modules) return;
  const { fetch } = globalThis;
  const { instantiate } = WebAssembly;
  const { customSections } = WebAssembly.Module;
  const LONGEST_NAME = 200;

  globalThis.fetch = function (address, ...options) {
    const path = URL.parse(address, document.baseURI)?.pathname;
    if (!modules.has(path)) return fetch(address, ...options);
    return Promise.resolve(new Response(path, { headers: { "orrery-decompressed": "yes" } }));
  };
  WebAssembly.Module.customSections = (module, name) => (modules.has(name) ? [new TextEncoder().encode(name).buffer] : customSections(module, name));
  WebAssembly.instantiate = async (source, imports) => {
    const module = source.byteLength <= LONGEST_NAME && modules.get(new TextDecoder().decode(source));
    if (!module) return instantiate(source, imports);
    return { module, instance: await instantiate(module, imports) };
  };
}
