// Photographs the published page at several sizes, light and dark, and for the manual: `cargo xtask screenshots`.

import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import UPNG from "upng-js";
import { open, painted, start } from "./harness.mjs";
import { elapse, headline, openPlayground, storyPath } from "./live.mjs";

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

/** The README's animation plays this algorithm's first experiment, until the headline announces its ending. */
const FILM = { algorithm: "retry-storm", ending: /the outage continues/, width: 1200, height: 600 };
/** The film runs at the speed of the page, so that its headlines can be read. */
const FRAME_SECONDS = 0.2;
const MAX_FRAMES = 400;

/** Records the experiment as an animated PNG, which rests on the ending before it starts again. */
async function filmExperiment(site) {
  const { algorithm, ending, width, height } = FILM;
  const { page, context } = await openPlayground(site, algorithm, { width, height, path: storyPath(algorithm) });
  await page.mouse.move(0, 0);
  const frames = [];
  while (!ending.test(await headline(page))) {
    if (frames.length === MAX_FRAMES) throw new Error(`the experiment never said ${ending}; update FILM in screenshots.mjs`);
    await elapse(page, FRAME_SECONDS);
    frames.push(UPNG.toRGBA8(UPNG.decode(await page.screenshot()))[0]);
  }
  await context.close();

  const delays = frames.map((_, index) => (index === frames.length - 1 ? 4000 : 1000 * FRAME_SECONDS));
  await writeFile(join(FOLDER, "playground.png"), Buffer.from(UPNG.encode(frames, width, height, 64, delays)));
}

await mkdir(FOLDER, { recursive: true });
const site = await start();
try {
  await filmExperiment(site);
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
