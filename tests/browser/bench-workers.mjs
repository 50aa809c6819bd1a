// A plain check with one worker and with one for each core, for `cargo xtask bench-web --only workers`.

import { open, orrery } from "./harness.mjs";

const SEARCHES = ["raft", "zab", "paxos"].flatMap((algorithm) => [
  { name: algorithm, algorithm, options: {} },
  { name: `${algorithm}, up to 3,000,000 states`, algorithm, options: { states: 3_000_000 } },
]);

/** The first check on a new page. Its time includes starting the workers. */
async function check(site, { algorithm, options }, hasOneCore) {
  const { page, context } = await open(site);
  if (hasOneCore) await page.evaluate(() => void Object.defineProperty(navigator, "hardwareConcurrency", { value: 1 }));
  await orrery(page, "load", { algorithm });
  const began = performance.now();
  const { states } = await orrery(page, "check", options);
  const seconds = (performance.now() - began) / 1000;
  await context.close();
  return { states, speed: states / seconds };
}

export async function checksOnCores(site, runs) {
  const rows = [];
  for (const search of SEARCHES) {
    const pairs = [];
    for (let run = 0; run < runs; run++) pairs.push({ one: await check(site, search, true), all: await check(site, search, false) });
    const add = (what, unit, value, target) => rows.push({ what: `A plain check of ${search.name}: ${what}`, unit, target, values: pairs.map(value) });
    add("one worker", "states", ({ one }) => one.states);
    add("all cores", "states", ({ all }) => all.states);
    // A check that reaches the state limit ends sooner instead of covering more.
    add("states per second, all cores against one", "%", ({ one, all }) => (100 * all.speed) / one.speed, "≥ 170");
  }
  return rows;
}
