// Partitioning the network: the two boxes, by keys alone and with the pointer.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { open, orrery, overflow, press, sentences, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const newest = async (page) => (await sentences(page, ...Array(2).fill(await orrery(page, "event"))))[0];

async function raft(options) {
  const opened = await open(site, options);
  await orrery(opened.page, "load", { algorithm: "raft", scenario: "cold-start" });
  await press(opened.page, "End");
  return opened;
}

const sides = (page) => page.locator(".split-side").evaluateAll((all) => all.map((side) => [...side.querySelectorAll("h2, b")].map((it) => it.textContent).join(" ")));
const focused = (page) => page.evaluate(() => document.activeElement.ariaLabel ?? document.activeElement.textContent);

test("the boxes work by keys alone, and nothing happens before the split is confirmed", async () => {
  const { page, context, faults } = await raft({ width: 390, height: 844 });
  const event = await orrery(page, "event");
  await press(page, "i");
  await page.locator(".split-view").waitFor();
  await press(page, "Escape");
  assert.equal(await page.locator(".split-view").count(), 0);

  await press(page, "i");
  assert.deepEqual(await sides(page), ["2 of 5 B C", "3 of 5, a majority A D E"]);
  assert.equal(await focused(page), "Split B, C from A, D, E");
  await press(page, "Shift+Tab", "Shift+Tab", "Enter");
  assert.deepEqual(await sides(page), ["3 of 5, a majority B C E", "2 of 5 A D"]);
  assert.equal(await focused(page), "Move E across");
  assert.equal(await overflow(page), 0);
  assert.equal(await orrery(page, "event"), event);
  await press(page, "Tab", "Tab", "Tab", "Tab", "Enter");
  assert.equal(await newest(page), "Split the network: B, C, E | A, D.");
  assert.equal(await page.locator(".split-view").count(), 0);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a click moves a process across, and the boxes heal the partition", async () => {
  const { page, context, faults } = await raft();
  await press(page, "i");
  await page.getByRole("button", { name: "Move A across" }).click();
  await page.getByRole("button", { name: "Move B across" }).click();
  await page.getByRole("button", { name: "Split A, C from B, D, E" }).click();
  assert.equal(await newest(page), "Split the network: A, C | B, D, E.");
  await press(page, "i");
  assert.deepEqual(await sides(page), ["2 of 5 A C", "3 of 5, a majority B D E"]);
  await page.locator(".split-view").getByRole("button", { name: "Heal" }).click();
  assert.match(await newest(page), /^Heal every link/);
  assert.deepEqual(await faults(), []);
  await context.close();
});
