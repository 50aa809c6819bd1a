// What somebody did after a question is still there after a reload.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { open, orrery, ready, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

test("the change that turned an outcome is there after a reload", async () => {
  const { page, context, faults } = await open(site, { view: null, path: "/#question=raft/two-crowns/1" });
  await page.locator("button.answer").first().click();
  await page.locator("#turn").click();
  await page.waitForFunction(() => location.hash.startsWith("#s="));
  const forks = (await orrery(page, "forks")).length;
  await page.reload();
  await ready(page);
  assert.equal((await orrery(page, "forks")).length, forks);
  assert.ok(forks > 1);
  assert.deepEqual(await faults(), []);
  await context.close();
});
