// A plain check with one worker and with one for each core, for `cargo xtask bench-web --only workers`.

import { open, orrery } from "./harness.mjs";

/** The states that the first check on a new page covers. */
async function check(site, algorithm, hasOneCore) {
  const { page, context } = await open(site);
  if (hasOneCore) await page.evaluate(() => void Object.defineProperty(navigator, "hardwareConcurrency", { value: 1 }));
  await orrery(page, "load", { algorithm });
  const { states } = await orrery(page, "check", {});
  await context.close();
  return states;
}

export async function checksOnCores(site, runs) {
  const rows = [];
  for (const algorithm of ["raft", "zab", "paxos"]) {
    const pairs = [];
    for (let run = 0; run < runs; run++) pairs.push({ one: await check(site, algorithm, true), all: await check(site, algorithm, false) });
    const add = (what, unit, value, target) => rows.push({ what: `A plain check of ${algorithm}: ${what}`, unit, target, values: pairs.map(value) });
    add("one worker", "states", ({ one }) => one);
    add("all cores", "states", ({ all }) => all);
    add("all cores against one", "%", ({ one, all }) => (100 * all) / one, "≥ 170");
  }
  return rows;
}
