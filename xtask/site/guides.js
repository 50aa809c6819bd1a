// Names in each guide the files that its first figure needs, so that `static/guides/program.js` can ask for them right away.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { PAGE, meta, read, readFolder } from "./folder.js";

export function nameFilesOfOpenings(/** @type {string} */ folder) {
  const files = readFolder(folder);
  const app = String(read(files, PAGE));
  /** @type {{ digest: string, programs: string[], common: Record<string, string[]> } | null} `parts.js` writes this list, unless the page is a quick one. */
  const list = JSON.parse(app.match(/name="orrery:parts" content='([^']+)'/)?.[1] ?? "null");
  if (!list) return;
  const published = (/** @type {string} */ name) => (files.has(`${name}.xz`) ? `${name}.xz` : name);

  for (const [name, bytes] of files) {
    const html = /^guides\/[^/]+\/index\.html$/.test(name) ? String(bytes) : "";
    const [, id, algorithm] = html.match(/<figure id="([^"]+)"[^>]* data-live="[^"]*?algorithm&quot;:&quot;([\w-]+)/) ?? [];
    if (!algorithm) continue;
    const ofKind = list.programs.includes(algorithm) ? ["parser", "interpreter"] : ["shared"];
    const common = Object.keys(list.common).filter((part) => list.common[part].includes(algorithm));
    const parts = ["watch", "figures", ...ofKind, ...common, `algorithm-${algorithm}`];
    const modules = [`orrery-page-${list.digest}_bg.wasm`, ...parts.map((part) => `parts/${part}-${list.digest}.wasm`)].map(published);
    const attributes = `content="${modules.join(" ")}" data-script="${meta(files, "program")}"${id === "opening" ? " data-is-on-top" : ""}`;
    writeFileSync(join(folder, name), html.replace("</title>", `</title><meta name="orrery:figure" ${attributes}>`));
  }
}
