// Time: forward, back, anywhere; and every way of getting there tells the same.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { propertyStatuses, marks, open, orrery, painted, press, start, where } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const headline = (page) => page.getByRole("heading", { level: 1 }).textContent();

test("the list of events is a list, tells every event in words and leads there", async () => {
  const { page, context, faults } = await open(site);
  const { event } = await where(page);
  const rows = page.getByRole("list", { name: "Steps", exact: true }).getByRole("listitem");
  const told = await rows.locator("button").allTextContents();
  assert.equal(told.length, 3);
  assert.equal(await rows.locator("[aria-current=step]").count(), 1);
  assert.match(await rows.locator("[aria-current=step]").textContent(), new RegExp(`^${event}`));
  for (const text of told.reverse()) {
    await rows.filter({ hasText: text }).getByRole("button").click();
    await painted(page);
    assert.equal(text, `${await orrery(page, "event")}${await headline(page)}`);
  }
  assert.equal(await orrery(page, "event"), event - 2);

  // A screen reader is told the same words.
  await orrery(page, "seek", event);
  const live = page.locator("[role=status][aria-live=polite]");
  const said = new Set();
  for (let step = 0; step < 8; step++) {
    await press(page, "ArrowRight");
    const text = await live.textContent();
    assert.ok(text.startsWith(await headline(page)), text);
    said.add(text);
  }
  assert.equal(said.size, 8);
  await press(page, "ArrowLeft");
  assert.ok((await live.textContent()).startsWith(await headline(page)));
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the scrubber moves the playhead, by pointer and by key", async () => {
  const { page, context, faults } = await open(site);
  const mark = (name) => page.getByRole("list", { name: "Key steps" }).getByRole("button", { name });
  await mark("Key step 3").click();
  await painted(page);
  assert.equal(await orrery(page, "event"), 47);
  await mark("D: wins term 2").press("Enter");
  await painted(page);
  const { event, events } = await where(page);
  assert.ok(event > 0 && event < 47, `step ${event}`);
  const at = async (...keys) => {
    await press(page, ...keys);
    return orrery(page, "event");
  };
  assert.equal(await at("ArrowRight"), event + 1);
  assert.equal(await at("ArrowLeft", "ArrowLeft"), event - 1);
  assert.equal(await at("j", "PageDown"), event + 1);
  assert.equal(await at("k", "PageUp"), event - 1);
  assert.equal(await at("Home"), 0);
  const stop = await at("Shift+ArrowRight");
  assert.ok((await at("Shift+ArrowRight")) > stop);
  assert.equal(await at("Shift+ArrowLeft"), stop);
  assert.match(await page.locator("ol.events [aria-current=step]").getAttribute("class"), /is-interesting/);
  assert.equal(await at("End"), events - 1);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a click on an event goes there; a click on a message or a process looks into it", async () => {
  const { page, context, faults } = await open(site);
  const title = page.getByRole("dialog").getByRole("heading", { level: 2 });
  const click = async (view, words) => {
    const mark = (await marks(page, view)).find(({ text }) => words.test(text));
    await page.mouse.click(mark.x, mark.y);
    await painted(page);
  };
  await click("space-time", /^Step 43\./);
  const before = await orrery(page, "event");
  assert.equal(before, 43);
  await click("space-time", /^AppendEntries from D to E, /);
  assert.match(await title.textContent(), /^AppendEntries/);
  await press(page, "Escape");
  await click("arena", /^B: /);
  assert.equal(await title.textContent(), "B");
  await press(page, "Escape");
  await click("arena", /^The link between A and B/);
  assert.equal(await title.textContent(), "Between A and B");
  assert.equal(await orrery(page, "event"), before, "looking moved the playhead");
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("properties say when they were violated and lead to that event", async () => {
  const { page, context, faults } = await open(site);
  await orrery(page, "load", { algorithm: "raft", scenario: "half-majority" });
  await press(page, "End");
  const broken = page.locator(".property-list .is-violated button").first();
  assert.match((await propertyStatuses(page)).join(), /violated/);
  const { violations } = await orrery(page, "summary");
  await press(page, "Home");
  assert.doesNotMatch((await propertyStatuses(page)).join(), /violated/, "the start knows the future");
  await press(page, "End");
  await broken.click();
  await page.locator(".explained-steps button").last().click();
  await painted(page);
  assert.ok(violations.map((violation) => violation.event).includes(await orrery(page, "event")));
  assert.deepEqual(await faults(), []);
  await context.close();
});
