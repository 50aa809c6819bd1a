// The QR code in front of a room, from all tools.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { open, press, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

test("all tools show the code in a presentation, and Escape closes it first", async () => {
  const { page, context, faults } = await open(site);
  const code = page.locator(".room-code .qr");
  await press(page, "Shift+P", ":", "y");
  assert.ok(await code.isVisible());
  await press(page, "Escape");
  assert.equal(await code.count(), 0);
  assert.equal(await page.locator(".band").count(), 1, "it goes on");
  await press(page, "Escape");
  assert.equal(await page.locator(".band").count(), 0);
  assert.deepEqual(await faults(), []);
  await context.close();
});
