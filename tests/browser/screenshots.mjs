// Photographs the published page at several sizes, light and dark, and for the manual: `cargo xtask screenshots`.

import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { open, painted, start } from "./harness.mjs";

const FOLDER = process.argv[2];
const SIZES = [
  [1366, 768],
  [1920, 1080],
  [390, 844],
  [360, 740],
];
/** Pictures of README.md and docs/, which are kept beside this file. */
const MANUAL = [
  { name: "watched", height: 657, path: "/?view=watch", scenario: "cold-start", event: 7 },
  { name: "screenshot", height: 768, path: "/?tool=steps", scenario: "two-crowns", event: 46 },
];

/** Saves the picture of an opened page, prints what went wrong in it, and closes it. */
async function photograph(name, { page, context, faults }) {
  await page.evaluate(() => document.fonts.ready);
  await painted(page);
  const file = join(FOLDER, `${name}.png`);
  await page.screenshot({ path: file });
  console.log(file);
  for (const fault of await faults()) console.log(`  ${fault}`);
  await context.close();
}

await mkdir(FOLDER, { recursive: true });
const site = await start();
try {
  for (const { name, height, path, scenario, event } of MANUAL) {
    const opened = await open(site, { height, path });
    await opened.page.evaluate((scenario) => globalThis.orrery.load({ algorithm: "raft", scenario }), scenario);
    await opened.page.evaluate((event) => globalThis.orrery.seek(event), event);
    await photograph(name, opened);
  }
  for (const [width, height] of SIZES) {
    for (const theme of ["light", "dark"]) {
      await photograph(`${width}x${height}-${theme}`, await open(site, { width, height, theme }));
    }
  }
} finally {
  await site.close();
}
