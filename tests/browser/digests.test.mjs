// Every shipped scenario ends in the browser as it does outside, bit for bit.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { TOP, command, jsonLines, open, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

/** The first words of each line of a list that the native tests keep. */
function listed(name, count) {
  const lines = readFileSync(new URL(`../golden/${name}`, import.meta.url), "utf8").split("\n");
  return lines.filter((line) => line && !line.startsWith("#")).map((line) => line.split(" ").slice(0, count));
}

/** The digest that this build's command gives a run. Digests can differ between builds, so none is stored. */
const nativeDigest = (native, words, events) => jsonLines(native("run", ...words, "--events", events, "--json", "--summary")).pop().summary.digest;

/** The scenarios of a list as they end outside: algorithm, scenario, number of events, digest of the last world. */
function endedOutside(name) {
  const native = command();
  return listed(name, 3).map(([algorithm, scenario, events]) =>
    [algorithm, scenario, events, nativeDigest(native, [algorithm, "--scenario", scenario], events)].join(" "),
  );
}

/** The same runs in the page, in one go: it is drawn once, after the last of them. */
function ended(page, runs, { record = false } = {}) {
  return page.evaluate(
    ([runs, record]) =>
      runs.map((run) => {
        const [algorithm, scenario, last] = run.split(" ");
        orrery.load({ algorithm, scenario });
        if (record) orrery.record(Number(last));
        const { events, digest } = orrery.summary();
        return [algorithm, scenario, events, digest].join(" ");
      }),
    [runs, record],
  );
}

test("every shipped scenario ends alike in the browser and outside", async () => {
  const runs = endedOutside("scenario-events.txt");
  assert.ok(runs.length > 400, `${runs.length} scenarios`);
  const { page, context, faults } = await open(site);
  const found = await ended(page, runs);
  assert.deepEqual(found.filter((run, place) => run !== runs[place]), []);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("long runs end alike, too", async () => {
  const runs = endedOutside("long-events.txt");
  const { page, context, faults } = await open(site);
  assert.deepEqual(await ended(page, runs, { record: true }), runs);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("programs end alike, too", async () => {
  const native = command();
  const programs = listed("program-events.txt", 2).map(([name, events]) => [name, events, join(TOP, `examples/programs/${name}.orr`)]);
  assert.ok(programs.length > 20, `${programs.length} programs`);
  const runs = programs.map(([name, events, path]) => [name, events, nativeDigest(native, [path], events)].join(" "));
  const texts = programs.map(([name, events, path]) => [name, Number(events), readFileSync(path, "utf8")]);
  const { page, context, faults } = await open(site);
  const found = await page.evaluate(
    (texts) =>
      texts.map(([name, last, text]) => {
        orrery.load(text);
        orrery.record(last);
        const { events, digest } = orrery.summary();
        return [name, events, digest].join(" ");
      }),
    texts,
  );
  assert.deepEqual(found, runs);
  assert.deepEqual(await faults(), []);
  await context.close();
});
