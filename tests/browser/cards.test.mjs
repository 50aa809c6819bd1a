// The cards of a process, a link, a message, and events: they open beside the picture, or on a phone under it.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { marks, open, orrery, overflow, painted, press, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

async function visit(t, options) {
  const { page, context, faults } = await open(site, options);
  t.after(async () => {
    assert.deepEqual(await faults(), []);
    await context.close();
  });
  return page;
}

/** Fails if the card lies over the canvas or outside the window, or if one of its actions needs a scroll. */
async function assertDocked(page, what, { needsScroll = false } = {}) {
  await page.locator(".is-card").waitFor();
  await painted(page);
  const [card, picture] = [await page.locator(".is-card").boundingBox(), await page.locator(".picture").boundingBox()];
  assert.ok(card.x >= picture.x + picture.width - 1 || card.y >= picture.y + picture.height - 1, `${what} covers no lane`);
  assert.ok(picture.width >= 380 && picture.height >= 230, `${what} leaves room for the picture`);
  assert.equal(await overflow(page), 0, what);
  const bottoms = await page.locator(".popover-action, .popover-clock").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().bottom));
  assert.ok(needsScroll || Math.max(...bottoms) <= card.y + card.height + 1, `the actions of ${what} need no scroll`);
}

for (const [name, width, height, keys] of [["a laptop", 1366, 657, []], ["a projector", 1366, 657, ["Shift+P"]], ["a phone", 390, 844, []]]) {
  test(`on ${name}, no card overlaps a lane`, async (t) => {
    const page = await visit(t, { width, height, view: null, path: "/?algorithm=raft" });
    await orrery(page, "load", { algorithm: "raft", scenario: "cold-start" });
    await orrery(page, "seek", 17);
    await press(page, ...keys);
    const whole = await page.locator(".picture").boundingBox();
    const options = { needsScroll: name === "a phone" };

    await page.locator("#mark-process-1").dispatchEvent("click");
    await assertDocked(page, "the leader's card", options);
    await page.getByRole("button", { name: "Link B–A" }).click();
    await assertDocked(page, "a link's card", options);
    await page.locator(".canvas-marks > [id^=mark-message]").first().dispatchEvent("click");
    await assertDocked(page, "a message's card");
    await press(page, "Escape");
    const { width: restored, height: restoredHeight } = await page.locator(".picture").boundingBox();
    assert.deepEqual([restored, restoredHeight], [whole.width, whole.height]);

    await (name === "a phone" ? page.getByLabel("Clocks").last().selectOption("vector") : page.getByRole("button", { name: "Vector" }).click());
    const event = (await marks(page, "space-time")).findLast(({ text }) => text.includes("wins") || text.includes("becomes the leader"));
    await page.mouse.click(event.x, event.y);
    await assertDocked(page, "the card about two events");
  });
}
