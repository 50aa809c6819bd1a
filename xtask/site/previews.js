// Gives the picture of the link previews a full address, because some services ignore a relative one.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { readFolder } from "./folder.js";

/** `site` is the address at which the folder will be published. */
export function addressPreviews(/** @type {string} */ folder, /** @type {string} */ site) {
  if (!/^https?:\/\/[^\s"?#]+$/.test(site)) throw new Error(`ORRERY_URL: invalid address "${site}"; expected one like https://example.edu/orrery/`);
  const picture = new URL("preview.png", site.replace(/\/?$/, "/")).href.replaceAll("&", "&amp;");
  for (const [name, bytes] of readFolder(folder)) {
    if (name.endsWith(".html")) writeFileSync(join(folder, name), String(bytes).replace(/(?<=property="og:image" content=")[^"]*/, () => picture));
  }
}
