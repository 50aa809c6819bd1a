// How much of the run the diagram shows: by wheel, by dragging, by key, by the minimap.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { axe, open, orrery, painted, press, start, until } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

/** The first and the last event that the diagram shows, as the minimap says it. */
async function shown(page) {
  await painted(page);
  const text = await page.locator(".minimap").getAttribute("aria-valuetext");
  return text.match(/\d+/g).map(Number);
}

async function long() {
  const { page, context } = await open(site, { reducedMotion: true });
  await orrery(page, "record", 2_000);
  await orrery(page, "seek", 1_000);
  await painted(page);
  return { page, context };
}

test("zero fits the whole run, and again the usual size", async () => {
  const { page, context } = await long();
  const usual = await shown(page);
  await page.keyboard.press("0");
  await orrery(page, "step", 0);
  const [from, to, last] = await shown(page);
  assert.ok(from === 0 && to === last, `${from} to ${to} of ${last}`);
  await page.keyboard.press("0");
  await orrery(page, "step", 0);
  assert.deepEqual(await shown(page), usual);
  await context.close();
});

test("the wheel zooms round the pointer and shifts, a drag of the ground shifts", async () => {
  const { page, context } = await long();
  const box = await page.locator("canvas.diagram").boundingBox();
  const [x, y] = [box.x + box.width / 2, box.y + box.height - 12];
  const [from, to] = await shown(page);
  await page.mouse.move(x, y);
  await page.keyboard.down("Control");
  await page.mouse.wheel(0, 240);
  await page.keyboard.up("Control");
  await until(async () => assert.notDeepEqual((await shown(page)).slice(0, 2), [from, to]));
  const [wider, end] = await shown(page);
  assert.ok(end - wider > (to - from) * 1.2, `${from}–${to}, then ${wider}–${end}`);
  const middle = (a, b) => (a + b) / 2;
  assert.ok(Math.abs(middle(wider, end) - middle(from, to)) < 6, "what is in the middle stays there");
  await page.mouse.wheel(0, 200);
  await until(async () => assert.notEqual((await shown(page))[0], wider));
  const [shifted] = await shown(page);
  assert.ok(shifted > wider, `${wider}, then ${shifted}`);
  await page.mouse.down();
  await page.mouse.move(x + 300, y, { steps: 4 });
  await page.mouse.up();
  const [dragged] = await shown(page);
  assert.ok(dragged < shifted, `${shifted}, then ${dragged}`);
  assert.equal(await orrery(page, "event"), 1_000, "the playhead stays");
  await context.close();
});

test("the minimap is a slider, and the keys shift", async () => {
  const { page, context } = await long();
  const [from] = await shown(page);
  await page.locator(".minimap").focus();
  await page.keyboard.press("ArrowRight");
  const [later] = await shown(page);
  assert.ok(later > from);
  await page.keyboard.press("Home");
  assert.equal((await shown(page))[0], 0);
  const box = await page.locator(".minimap").boundingBox();
  await page.mouse.click(box.x + box.width * 0.8, box.y + box.height / 2);
  assert.ok((await shown(page))[0] > 1_000);
  await page.locator("canvas.diagram").click({ position: { x: 300, y: 200 } });
  const before = await shown(page);
  await page.keyboard.press("Shift+K");
  assert.ok((await shown(page))[0] < before[0]);
  assert.deepEqual(await axe(page), []);
  await context.close();
});

test("buttons stay where they are when the diagram is zoomed and shifted", async () => {
  const { page, context, faults } = await open(site);
  const places = () => page.$$eval(".transport button, .doors button", (all) => all.map((button) => button.getBoundingClientRect().left));
  const before = await places();
  for (const key of ["0", "0", "Shift+k", "]"]) {
    await press(page, key);
    const now = await places();
    assert.equal(now.length, before.length, key);
    // Parts of a pixel are nothing that a pointer would miss.
    assert.ok(now.every((left, at) => Math.abs(left - before[at]) < 2), `${key}: ${now}`);
  }
  assert.deepEqual(await faults(), []);
  await context.close();
});
