// Turns the pieces that `crates/cut` has cut the program into, of which there are hundreds, into the files that are published.
//
// Usage: node parts.js CUT_FOLDER PAGE_FOLDER
//
// The cutter writes one piece for each split point, and one for each set of split points that share some code. This script merges
// them into these parts, optimizes those, and bundles the script that loads them with the program's own script:
//
//   watch          what watching a run needs, and the code that both kinds of algorithms use
//   shared         what the algorithms that aren't programs share with each other or with the tools
//   algorithm-ID   what only this algorithm needs
//   parser         what the algorithms that are programs share with the tools
//   interpreter    the rest of what they share
//   common-N       what only a few programs need, such as a monitor of client operations, also if other code uses it too
//   figures        what a guide's live figures need besides `watch`
//   drawer         what it takes to show the drawer
//   tools          everything else that isn't an algorithm
//   everything     recorded runs, and a copy of every algorithm's part, which saves a request for each

import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";
import { FEATURES, optimize } from "./optimize.js";
import { CUSTOM, EXPORTS, IMPORTS, block, list, number, readImports, readSections, writeImports, writeSections } from "./wasm.js";

const [cut, page] = process.argv.slice(2);
// `cargo xtask build --for-tests` sets this, and Trunk passes it on.
const isForTests = process.env.ORRERY_CUT === "for-tests";
const inProject = (/** @type {string} */ path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const readPiece = (/** @type {string} */ piece) => readFileSync(join(cut, `${piece}.wasm`));

/**
 * `script` is the name that Trunk gave to the program, and `pieces` lists what each split point needs.
 * @type {{ script: string, pieces: Record<string, string[]>, algorithms: { id: string, split: string, isProgram: boolean }[] }}
 */
const { script, pieces, algorithms } = JSON.parse(readFileSync(join(cut, "cut.json"), "utf8"));

/** Less than this isn't worth a request of its own. It is the size of the pieces before they are optimized. */
const SMALLEST_COMMON_PART = 30_000;

/** The lists of pieces that go into the parts `common-N`. The pieces of one list are needed by the same few programs. */
function commonPieces() {
  const programs = algorithms.filter(({ isProgram }) => isProgram);
  /** @type {Map<string, string[]>} */
  const groups = new Map();
  for (const piece of new Set(programs.flatMap(({ split }) => pieces[split]))) {
    const isFor = (/** @type {{ split: string }} */ { split }) => pieces[split].includes(piece);
    const users = programs.filter(isFor);
    if (algorithms.filter(isFor).length < 2 || users.length > programs.length / 2) continue;
    if (isFor({ split: "watch" }) || isFor({ split: "figures" })) continue;
    const key = users.map(({ id }) => id).join();
    groups.set(key, [...(groups.get(key) ?? []), piece]);
  }
  return [...groups.values()].filter((group) => group.reduce((sum, piece) => sum + readPiece(piece).length, 0) >= SMALLEST_COMMON_PART);
}

const common = commonPieces().map((group, index) => ({ part: `common-${index + 1}`, group }));
const commonPartsOf = (/** @type {string} */ split) => common.filter(({ group }) => group.some((piece) => pieces[split].includes(piece))).map(({ part }) => part);

/** The part that a piece goes into. */
function partOf(/** @type {string} */ piece) {
  const commonPart = common.find(({ group }) => group.includes(piece));
  if (commonPart) return commonPart.part;
  const isFor = (/** @type {string} */ split) => pieces[split].includes(piece);
  const users = algorithms.filter(({ split }) => isFor(split));
  if (isFor("watch")) return "watch";
  if (isFor("figures")) return users.length === 0 ? "figures" : "watch";
  if (users.length === 0) return ["drawer", "tools"].find(isFor) ?? "everything";
  if (users.every(({ isProgram }) => isProgram) && (users.length > 1 || isFor("tools") || isFor("everything"))) {
    return isFor("tools") ? "parser" : "interpreter";
  }
  if (users.length === 1 && !isFor("tools")) return `algorithm-${users[0].id}`;
  // Links to programs are the largest, so they don't get what only the other algorithms use.
  return users.some(({ isProgram }) => isProgram) ? "watch" : "shared";
}

/** Makes one module of these pieces. */
function merge(/** @type {string[]} */ names) {
  if (names.length < 2) return names.length === 0 ? writeSections([]) : readPiece(names[0]);
  // Each piece imports the memory, and a module can have only one. So they get their imports from a module that passes them on.
  const imports = [...new Map(names.flatMap((name) => readImports(readPiece(name))).map((item) => [item.name, item])).values()];
  const exports = imports.map(({ name, type: [kind] }, index) => {
    const indexInKind = imports.slice(0, index).filter(({ type }) => type[0] === kind).length;
    return Buffer.concat([block(name), number(kind), number(indexInKind)]);
  });
  const host = writeSections([
    [IMPORTS, writeImports(imports.map((item) => ({ ...item, from: "host" })))],
    [EXPORTS, list(exports)],
  ]);
  writeFileSync(join(cut, "host.wasm"), host);
  const inputs = ["host.wasm", "__wasm_split", ...names.flatMap((name) => [`${name}.wasm`, name])];
  const options = ["--output", "merged.wasm", "--debuginfo", "--rename-export-conflicts", ...FEATURES.map((name) => `--enable-${name}`)];
  // It warns about every piece's debug names, so its output only shows if it fails.
  execFileSync(process.execPath, [inProject("node_modules/binaryen/bin/wasm-merge"), ...inputs, ...options], { cwd: cut, stdio: "pipe" });
  return readPiece("merged");
}

/** The same modules without the names of their functions, which the optimizer drops too. */
function withoutCustomSections(/** @type {Map<string, Buffer>} */ modules) {
  return new Map([...modules].map(([part, bytes]) => [part, writeSections(readSections(bytes).filter(([id]) => id !== CUSTOM))]));
}

/** Gives short names to the program's imports. wasm-bindgen ends each name with a hash, which doesn't compress. */
function shortenImports(/** @type {Buffer} */ program, /** @type {string} */ glue) {
  const imports = readImports(program);
  const shortNames = new Map(imports.filter(({ name }) => name.startsWith("__wbg_")).map(({ name }, index) => [name, `$${index.toString(36)}`]));
  const shorten = (/** @type {string} */ name) => shortNames.get(name) ?? name;
  const section = writeImports(imports.map((item) => ({ ...item, name: shorten(item.name) })));
  return {
    program: writeSections(readSections(program).map(([id, content]) => [id, id === IMPORTS ? section : content])),
    glue: glue.replace(/\b__wbg_\w+/g, shorten),
  };
}

/** The program's script, bundled with a function for each split point that loads the parts it needs. */
function bundle(/** @type {string} */ glue, /** @type {string} */ digest, /** @type {string[]} */ packed, /** @type {[string, string[]][]} */ needs) {
  const loader = [
    'import { initSync } from "./program.js";',
    `import { partLoader } from ${JSON.stringify(inProject("static/parts.js"))};`,
    `const load = partLoader(() => initSync(), "${digest}", ${JSON.stringify(packed)});`,
    ...needs.map(([split, parts]) => `export const __wasm_split_load_${split} = load(${JSON.stringify(parts)});`),
  ];
  writeFileSync(join(cut, "parts.js"), loader.join("\n"));
  // wasm-bindgen imports the loader once for each of its functions.
  const repeated = /^import \* as import\d+ from "\.\/parts\.js";?\n|^ *"\.\/parts\.js": import\d+,\n(?= *"\.\/parts\.js")/gm;
  const once = glue.replace(repeated, "").replace(/("\.\/parts\.js": )import\d+/, "$1splitPoints");
  writeFileSync(join(cut, "program.js"), `import * as splitPoints from "./parts.js";\n${once}`);
  return buildSync({ entryPoints: [join(cut, "program.js")], bundle: true, format: "esm", write: false }).outputFiles[0].text;
}

const allPieces = [...new Set(Object.values(pieces).flat())].sort().map((piece) => ({ piece, part: partOf(piece) }));
const piecesOf = (/** @type {string} */ name) => allPieces.filter(({ part }) => part === name).map(({ piece }) => piece);
const packed = algorithms.map(({ id }) => `algorithm-${id}`);

const ALL_PARTS = ["watch", "shared", "parser", "interpreter", "figures", "drawer", "tools", "everything", ...common.map(({ part }) => part)];
const merged = new Map([...ALL_PARTS, ...packed].map((part) => [part, merge(piecesOf(part))]));
merged.set("main", readPiece("main_bg"));
const modules = isForTests ? withoutCustomSections(merged) : await optimize(merged, join(cut, "../optimized"));
const bytesOf = (/** @type {string} */ part) => /** @type {Buffer} */ (modules.get(part));
const { program, glue } = shortenImports(bytesOf("main"), readFileSync(join(cut, "main.js"), "utf8"));
modules.delete("main");

/** @type {import("./wasm.js").Section[]} */
const copies = packed.map((part) => [CUSTOM, Buffer.concat([block(part), bytesOf(part)])]);
modules.set("everything", writeSections([...readSections(bytesOf("everything")), ...copies]));

/** @type {[string, string[]][]} */
const needs = [
  ["watch", ["watch"]],
  ["figures", ["watch", "figures"]],
  ["drawer", ["watch", "shared", "parser", "figures", "drawer", ...commonPartsOf("drawer")]],
  ["tools", ["watch", "shared", "parser", "figures", "drawer", "tools", ...new Set(["drawer", "tools"].flatMap(commonPartsOf))]],
  ["everything", ALL_PARTS],
];
for (const { id, split, isProgram } of algorithms) {
  needs.push([split, ["watch", ...(isProgram ? ["parser", "interpreter"] : ["shared"]), ...commonPartsOf(split), `algorithm-${id}`]]);
}

// A part only fits the program that it was cut from, so all files are named after one digest of them all.
const hash = createHash("sha256").update(program).update(bundle(glue, "", packed, needs));
modules.forEach((bytes) => hash.update(bytes));
const digest = hash.digest("hex").slice(0, 16);

mkdirSync(join(page, "parts"));
modules.forEach((bytes, part) => writeFileSync(join(page, `parts/${part}-${digest}.wasm`), bytes));
[".js", "_bg.wasm"].forEach((ending) => rmSync(join(page, script + ending)));
writeFileSync(join(page, `orrery-page-${digest}_bg.wasm`), program);
writeFileSync(join(page, `orrery-page-${digest}.js`), bundle(glue, digest, packed, needs));

// `static/link.js` and `xtask/src/size.rs` read this list.
const index = {
  digest,
  algorithms: algorithms.map(({ id }) => id),
  programs: algorithms.filter(({ isProgram }) => isProgram).map(({ id }) => id),
  common: Object.fromEntries(common.map(({ part }) => [part, algorithms.filter(({ split }) => commonPartsOf(split).includes(part)).map(({ id }) => id)])),
};
const html = readFileSync(join(page, "index.html"), "utf8").replaceAll(script, `orrery-page-${digest}`);
writeFileSync(join(page, "index.html"), html.replace("</title>", `</title>\n<meta name="orrery:parts" content='${JSON.stringify(index)}'>`));
