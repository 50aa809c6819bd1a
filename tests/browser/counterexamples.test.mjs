// What the editor shows when a counterexample of the user's program opens.

import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { TOP, command, open, start, until } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

/** The fragments that `counterexample` has found, by the names of their programs. */
const fragments = new Map();

/** Checks a program with the command, and returns the fragment of the link to its counterexample. */
function counterexample(t, name) {
  const folder = mkdtempSync(join(tmpdir(), "orrery-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const saved = join(folder, "run.orrery.json");
  const run = command();
  run("check", join(TOP, `tests/data/plain-check/${name}.orr`), "--max-states", "100000", "--save", saved);
  return run("link", saved).trim().split("#")[1];
}

async function visit(t, name, screen) {
  if (!fragments.has(name)) fragments.set(name, counterexample(t, name));
  const { page, context } = await open(site, { path: `/#${fragments.get(name)}`, view: null, ...screen });
  t.after(() => context.close());
  return page;
}

/** Runs in the page. Whether an element is on the screen, with nothing on top of it. */
function isInSight(element) {
  const { x, y, width, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}

for (const [name, screen] of [
  ["failed-undo", { width: 1366, height: 657 }],
  ["cache-after-reconnect", { width: 390, height: 844 }],
]) {
  test(`the whole handler that is to blame is in sight at a width of ${screen.width} pixels`, async (t) => {
    const numbers = (await visit(t, name, screen)).locator(".script-numbers .for-lit");
    await until(async () => {
      assert.ok(await numbers.first().evaluate(isInSight));
      assert.ok(await numbers.last().evaluate(isInSight));
    });
  });
}

test("a line's value doesn't cover its code in a narrow editor", async (t) => {
  const line = (await visit(t, "failed-undo", { width: 390, height: 844 })).locator(".script .is-lit").first();
  await until(async () => {
    const code = await line.locator("code").boundingBox();
    const value = await line.locator("output").boundingBox();
    assert.ok(value.x >= code.x + code.width - 1);
  });
});
