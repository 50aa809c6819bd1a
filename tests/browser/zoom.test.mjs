// How much of the run the diagram shows: by wheel, by dragging, by key, by the zoom control.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { marks, open, orrery, painted, press, start, until } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

/** How many steps the diagram shows, as the zoom control says. */
async function shown(page) {
  await painted(page);
  return Number((await page.locator("#visible-span").textContent()).match(/(\d+) steps?/)[1]);
}

async function lengthen(page) {
  await orrery(page, "record", 2_000);
  await orrery(page, "seek", 1_000);
  await painted(page);
}

async function long() {
  const { page, context } = await open(site, { reducedMotion: true });
  await lengthen(page);
  return { page, context };
}

test("the wheel zooms with Control and scrolls without it, and so does a drag of the ground", async () => {
  const { page, context } = await long();
  const box = await page.locator("main canvas").boundingBox();
  const [x, y] = [box.x + 150, box.y + box.height - 45];
  const usual = await shown(page);
  await page.mouse.move(x, y);
  await page.keyboard.down("Control");
  await page.mouse.wheel(0, 240);
  await page.keyboard.up("Control");
  await until(async () => assert.ok((await shown(page)) > usual * 1.2, `${usual} steps, then ${await shown(page)}`));
  assert.equal(await orrery(page, "event"), 1_000, "zooming stays at the step");
  await page.mouse.wheel(0, 200);
  await until(async () => assert.ok((await orrery(page, "event")) > 1_000));
  const scrolled = await orrery(page, "event");
  await page.mouse.down();
  await page.mouse.move(x + 200, y, { steps: 4 });
  await page.mouse.up();
  await painted(page);
  assert.ok((await orrery(page, "event")) < scrolled);
  await context.close();
});

test("the zoom control zooms and fits, and the keys scroll", async () => {
  const { page, context, faults } = await open(site);
  // The buttons stay where they are when the diagram is zoomed and shifted.
  const buttons = page.getByRole("button", { name: /^(Zoom in|Zoom out|Fit|Back one step|Forward one step|Tools)$/ });
  const places = () => buttons.evaluateAll((all) => all.map((button) => button.getBoundingClientRect().left));
  const before = await places();
  assert.equal(before.length, 6);
  for (const key of ["0", "0", "Shift+k", "]"]) {
    await press(page, key);
    const now = await places();
    assert.equal(now.length, before.length, key);
    // Parts of a pixel are nothing that a pointer would miss.
    assert.ok(now.every((left, at) => Math.abs(left - before[at]) < 2), `${key}: ${now}`);
  }

  await page.getByRole("button", { name: "Reset the zoom" }).click();
  await lengthen(page);
  const click = (name) => page.getByRole("group", { name: "Zoom" }).getByRole("button", { name }).click();
  const usual = await shown(page);
  await click("Zoom out");
  await click("Zoom out");
  const wider = await shown(page);
  assert.ok(wider > usual, `${usual} steps, then ${wider}`);
  await click("Zoom in");
  assert.ok((await shown(page)) < wider);
  await click("Fit");
  assert.equal(await shown(page), 1_000);
  await click("Reset the zoom");
  assert.equal(await shown(page), usual);
  await press(page, "0");
  assert.equal(await shown(page), 1_000);
  await press(page, "0");
  assert.equal(await shown(page), usual);
  await press(page, "Shift+K");
  const earlier = await orrery(page, "event");
  assert.ok(earlier < 1_000);
  await press(page, "Shift+J");
  assert.ok((await orrery(page, "event")) > earlier);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("two fingers zoom without moving through the run", async () => {
  const { page, context } = await long();
  const box = await page.locator("main canvas").boundingBox();
  const [x, y] = [box.x + 250, box.y + box.height / 2];
  await press(page, "0");
  const [wide, browser] = [await shown(page), await context.newCDPSession(page)];
  const touch = (type, gap) =>
    browser.send("Input.dispatchTouchEvent", { type, touchPoints: gap ? [{ x: x - gap, y, id: 0 }, { x: x + gap, y, id: 1 }] : [] });
  await touch("touchStart", 20);
  for (const gap of [40, 60, 80]) await touch("touchMove", gap);
  await touch("touchEnd");
  await until(async () => assert.ok((await shown(page)) < wide / 2));
  assert.equal(await orrery(page, "event"), 1_000);
  await context.close();
});

test("with the drawer closed, a zoom key brings the Timeline and the control, also in a playground", async () => {
  const { page, context, faults } = await open(site, { path: "/?algorithm=raft&page=playground&run=free", view: null });
  await orrery(page, "step", 200);
  assert.equal(await page.getByRole("group", { name: "Zoom" }).count(), 0);
  await press(page, "0");
  assert.equal(await page.getByRole("button", { name: "Timeline", exact: true }).getAttribute("aria-pressed"), "true");
  assert.equal(await shown(page), await orrery(page, "event"));
  await press(page, "0");
  assert.equal(await page.getByRole("group", { name: "Zoom" }).count(), 0);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a lane is hidden and shown again, and the Timeline is rotated", async () => {
  const { page, context, faults } = await open(site);
  await orrery(page, "seek", 12);
  const lanes = async () => (await marks(page, "space-time")).filter(({ text }) => /^process [A-E]\b/.test(text));
  const names = async () => [...new Set((await lanes()).map(({ text }) => text[8]))].sort().join("");
  await page.locator("#mark-process-1").evaluate((button) => button.click());
  await press(page, "Shift+H");
  assert.equal(await names(), "ACDE");
  await press(page, "Shift+U", "Escape");
  assert.equal(await names(), "ABCDE");
  const rows = () => page.$$eval("[id^=mark-process]", (discs) => new Set(discs.map((disc) => disc.offsetTop)).size);
  assert.equal(await rows(), 5);
  await press(page, "o");
  assert.equal(await rows(), 1);
  assert.deepEqual(await faults(), []);
  await context.close();
});
