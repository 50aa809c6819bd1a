// The switch between the clocks, a wrong clock, and two events that are compared. What they draw is tested in crates/player/tests/clocks.rs.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { axe, marks, open, orrery, overflow, painted, press, reload, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const clock = (page, name) => page.getByRole("group", { name: "Clocks" }).getByRole("button", { name, exact: true });
const card = (page) => page.getByRole("region", { name: "Two events" });

async function visit(t, path, options) {
  const { page, context, faults } = await open(site, { path, view: null, height: 657, ...options });
  t.after(async () => {
    assert.deepEqual(await faults(), []);
    await context.close();
  });
  return page;
}

async function clickMark(page, start) {
  const mark = (await marks(page, "space-time")).find(({ text }) => text.startsWith(start));
  assert.ok(mark, `nothing in the picture says “${start}”`);
  await page.mouse.click(mark.x, mark.y);
  await painted(page);
}

test("while presenting, three clicks say whether two events are concurrent, and no lane is covered", async (t) => {
  const page = await visit(t, "/?algorithm=two-phase-commit&scenario=both-voted-yes");
  await orrery(page, "seek", 4);
  await press(page, "Shift+P");
  await clock(page, "Vector").click();
  await clickMark(page, "Step 2. ");
  await clickMark(page, "Step 3. ");
  assert.equal(await card(page).getByRole("heading").textContent(), "The events e and f are concurrent.");
  assert.deepEqual(await card(page).locator("tbody td").allTextContents(), ["1", "1", "0", "2", "1", "0", "1", "2"]);
  assert.equal(await orrery(page, "event"), 4, "picking an event doesn't go to it");
  const { x } = await card(page).boundingBox();
  assert.ok((await marks(page, "space-time")).filter(({ text }) => text.startsWith("Step ")).every((mark) => mark.x < x));
  assert.deepEqual(await axe(page), []);

  // Escape closes the card before it ends the presentation.
  await press(page, "Escape");
  assert.deepEqual([await card(page).count(), await page.locator(".is-presenting").count()], [0, 1]);
  await press(page, "p", "ArrowLeft", "ArrowLeft");
  assert.equal(await card(page).getByRole("heading").textContent(), "The event f happened before e.");
  await card(page).getByRole("button", { name: "Stop comparing" }).press("Enter");
  await card(page).waitFor({ state: "detached" });
});

test("two clicks make a clock fast and show it, and a reload keeps both", async (t) => {
  const page = await visit(t, "/?algorithm=raft&page=playground&run=free");
  await clickMark(page, "process B");
  await page.getByRole("button", { name: "Make its clock fast" }).click();
  await orrery(page, "step", 10);
  const check = async () => {
    await painted(page);
    assert.equal(await clock(page, "Physical").getAttribute("aria-pressed"), "true");
    assert.match(await orrery(page, "svg", { view: "space-time" }), /50% fast/);
    assert.doesNotMatch(await orrery(page, "svg", { view: "space-time", axis: "step" }), /true time/, "a script keeps its axis");
  };
  await check();
  await reload(page);
  await check();

  await page.getByRole("button", { name: "B has a fast clock. Restore its rate" }).click();
  await clickMark(page, "process B");
  assert.equal(await page.getByRole("button", { name: "Make its clock fast" }).getAttribute("aria-pressed"), "false");
});

test("a playground that has only its clocks changed keeps them after a reload", async (t) => {
  const page = await visit(t, "/?algorithm=paxos&page=playground&run=free");
  await clock(page, "Vector").click();
  await reload(page);
  assert.equal(await clock(page, "Vector").getAttribute("aria-pressed"), "true");
});

test("on a phone, a list chooses the clocks and follows the key", async (t) => {
  const page = await visit(t, "/?algorithm=raft&scenario=two-crowns", { width: 390, height: 844 });
  await orrery(page, "seek", 14);
  const list = page.getByRole("combobox", { name: "Clocks" });
  await list.selectOption({ label: "Lamport" });
  await clickMark(page, "Step 13. ");
  await card(page).waitFor();
  await list.blur();
  await press(page, "Shift+S");
  assert.deepEqual([await list.inputValue(), await overflow(page)], ["vector", 0]);
});
