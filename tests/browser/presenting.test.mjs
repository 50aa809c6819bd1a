// The QR code in front of a room, with the drawer open.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { open, press, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

test("a presentation with the drawer open shows the code, and Escape closes it first", async () => {
  const { page, context, faults } = await open(site);
  const code = page.locator(".room-code .qr");
  await press(page, "Shift+P", ":", "y");
  assert.deepEqual([await code.isVisible(), await page.locator("#drawer").isVisible()], [true, true]);
  await press(page, "Escape");
  assert.equal(await code.count(), 0);
  assert.equal(await page.locator(".is-presenting").count(), 1, "it goes on");
  await press(page, "Escape");
  assert.equal(await page.locator("#drawer").count(), 0);
  await press(page, "Escape");
  assert.equal(await page.locator(".is-presenting").count(), 0);
  assert.deepEqual(await faults(), []);
  await context.close();
});
