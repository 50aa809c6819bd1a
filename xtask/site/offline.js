// Gives the built page its version, and writes the service worker with the list of files that it stores.

import { renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { transformSync } from "esbuild";
import { PAGE, SERVICE_WORKER, VERSION_FILE, checksum, digest, isForOtherTools, isOnlyForLinks, meta, read, readFolder, staticScript } from "./folder.js";
import { xzScript } from "./xz.js";

/** Sets a `<meta name="orrery:NAME">` of the page. */
function setMeta(/** @type {string} */ folder, /** @type {string} */ name, /** @type {string} */ content) {
  const html = String(read(readFolder(folder), PAGE)).replace(new RegExp(`<meta name="orrery:${name}"[^>]*>`), "");
  writeFileSync(join(folder, PAGE), html.replace("</title>", `</title><meta name="orrery:${name}" content="${content}">`));
}

/** Trunk copies the workers' script under its plain name, but it has to fit the program. */
function nameWorkerByDigest(/** @type {string} */ folder) {
  const script = readFolder(folder).get("worker.js");
  if (!script) return;
  const name = `worker-${digest(script)}.js`;
  renameSync(join(folder, "worker.js"), join(folder, name));
  setMeta(folder, "worker", name);
}

export function prepareForOffline(/** @type {string} */ folder) {
  nameWorkerByDigest(folder);
  setMeta(folder, "version", "");
  const files = readFolder(folder);
  const version = digest(JSON.stringify([...files].map(([name, bytes]) => [name, checksum(bytes)])));
  setMeta(folder, "version", version);
  writeFileSync(join(folder, VERSION_FILE), `${version}\n`);

  // The texts are stored as one file instead of a thousand.
  const texts = JSON.parse(String(read(files, meta(files, "texts"))));
  const stored = [...files].filter(([name]) => !Object.hasOwn(texts, name) && !isOnlyForLinks(name) && !isForOtherTools(name));
  const list = Object.fromEntries(stored.map(([name, bytes]) => [name, checksum(bytes)]));
  const script = `const VERSION = "${version}", FILES = ${JSON.stringify(list)};\n${xzScript(files)}${staticScript(SERVICE_WORKER)}`;
  writeFileSync(join(folder, SERVICE_WORKER), transformSync(script, { minify: true }).code);
}
