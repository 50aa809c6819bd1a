// Photographs the published page at several sizes, light and dark, and for the manual: `cargo xtask screenshots`.

import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import UPNG from "upng-js";
import { open, painted, start } from "./harness.mjs";
import { clickButton, elapse, openPlayground } from "./live.mjs";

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

/** The buttons that are clicked in the README's moving picture, each with the seconds that follow. */
const MOVES = [
  [/^Write/, 4],
  [/^Partition/, 2],
  [/^Write/, 14],
  [/^Heal/, 6],
];

/** Records Raft's playground as an animated PNG, at twice its speed. */
async function filmPlayground(site) {
  const [width, height, frames] = [1200, 620, []];
  const { page, context } = await openPlayground(site, "raft", { width, height });
  await elapse(page, 14);
  for (const [button, seconds] of MOVES) {
    await clickButton(page, button);
    for (let frame = 0; frame < 5 * seconds; frame++) {
      await elapse(page, 0.2);
      frames.push(UPNG.toRGBA8(UPNG.decode(await page.screenshot()))[0]);
    }
  }
  await context.close();
  const delays = frames.map(() => 100);
  await writeFile(join(FOLDER, "playground.png"), Buffer.from(UPNG.encode(frames, width, height, 64, delays)));
}

await mkdir(FOLDER, { recursive: true });
const site = await start();
try {
  await filmPlayground(site);
  await photograph("preview", await open(site, { width: 1200, height: 630, view: null }));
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
