// The last steps of the build. They work on whatever is in the folder, so every step that adds files has to come before them.
//
// Usage: node finish.js FOLDER [--quick | --for-tests]

import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { extname, join } from "node:path";
import { transformSync } from "esbuild";
import { PAGE } from "./folder.js";
import { nameFilesOfOpenings } from "./guides.js";
import { arrangeHead } from "./head.js";
import { writeIisSettings } from "./iis.js";
import { prepareForOffline } from "./offline.js";
import { addressPreviews } from "./previews.js";
import { writeSingleFile } from "./single-file.js";
import { switchToXz } from "./xz.js";

const [folder] = process.argv.slice(2);
const isQuick = process.argv.includes("--quick");
const isForTests = process.argv.includes("--for-tests");

/** Half of what wasm-bindgen writes is comments and white space, and Trunk's own minifier can't read it. */
function minify(/** @type {string} */ name) {
  const rewrite = (/** @type {(text: string) => string} */ change) => writeFileSync(join(folder, name), change(readFileSync(join(folder, name), "utf8")));
  if (name === PAGE) rewrite((html) => html.replace(/<!--.*?-->/gs, "").replace(/^\s+/gm, ""));
  if (extname(name) === ".js") rewrite((script) => transformSync(script, { minify: true, format: name.startsWith("orrery-page") ? "esm" : undefined }).code);
  if (extname(name) === ".css") rewrite((style) => transformSync(style, { minify: true, loader: "css" }).code);
}

if (process.env.ORRERY_URL) addressPreviews(folder, process.env.ORRERY_URL);
if (!isQuick) readdirSync(folder).forEach(minify);
switchToXz(folder);
arrangeHead(folder);
nameFilesOfOpenings(folder);
prepareForOffline(folder);
writeIisSettings(folder);
await writeSingleFile(folder, { isQuick: isQuick || isForTests });
