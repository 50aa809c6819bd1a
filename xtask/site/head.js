// Rearranges the head of the built page so that its downloads start as early as they can.

import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { PAGE, digest, read, readFolder } from "./folder.js";

const SCRIPT = /<script src="([^"]*)"[^>]*><\/script>\s*/g;
const STYLE = /<link rel="stylesheet" href="([^"]*)"[^>]*>\s*/g;
const PRELOAD = /<link rel="(?:module)?preload"[^>]*>\s*/g;

/**
 * Joins the scripts into one file and the styles into another, because a browser sends only six requests at a time over HTTP/1.1.
 * The script comes before the styles, or else it would have to wait for them before it asks for the parts of a link.
 */
export function arrangeHead(/** @type {string} */ folder) {
  const files = readFolder(folder);
  const html = String(read(files, PAGE));
  const combine = (/** @type {RegExp} */ element, /** @type {string} */ stem, /** @type {string} */ ending) => {
    const names = [...html.matchAll(element)].map(([, name]) => name);
    const text = names.map((name) => read(files, name)).join("\n");
    const combined = `${stem}-${digest(text)}${ending}`;
    names.forEach((name) => rmSync(join(folder, name)));
    writeFileSync(join(folder, combined), text);
    return `./${combined}`;
  };
  const styles = combine(STYLE, "styles", ".css");
  const downloads = [
    `<link rel="preload" href="${styles}" as="style">`,
    ...(html.match(PRELOAD) ?? []),
    `<script src="${combine(SCRIPT, "boot", ".js")}"></script>`,
    `<link rel="stylesheet" href="${styles}">`,
  ];
  const rest = html.replace(SCRIPT, "").replace(STYLE, "").replace(PRELOAD, "");
  writeFileSync(join(folder, PAGE), rest.replace("</head>", `${downloads.join("\n")}\n</head>`));
}
