// Causality on the picture: pairs, cuts, global states; each by pointer and again by key.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { marks, open, openTool, orrery, painted, press, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const said = (page) => page.getByRole("region", { name: "Causality", exact: true }).textContent();
const picture = (page) => orrery(page, "svg", { view: "space-time" });
const announced = (page) => page.$eval(".unseen[role=status]", (line) => line.textContent);

/** Runs in the page. Collects the words that are painted on a canvas, such as those of the legend. */
function collectPaintedWords() {
  const { fillText } = CanvasRenderingContext2D.prototype;
  globalThis.paintedWords = new Set();
  CanvasRenderingContext2D.prototype.fillText = function (text, ...rest) {
    globalThis.paintedWords.add(text);
    fillText.call(this, text, ...rest);
  };
}
const wasPainted = (page, words) => page.evaluate((words) => globalThis.paintedWords.has(words), words);

/** Opens the scenario at an event. */
async function at(event) {
  const { page, ...rest } = await open(site, { prepare: (page) => page.addInitScript(collectPaintedWords) });
  await orrery(page, "load", { algorithm: "raft", scenario: "two-crowns" });
  await orrery(page, "seek", event);
  await painted(page);
  return { page, ...rest };
}

/** The middle of what the tooltip says this of. */
async function find(page, words) {
  const found = (await marks(page, "space-time")).find(({ text }) => text.includes(words));
  assert.ok(found, `nothing on the picture says “${words}”`);
  return found;
}

async function drag(page, from, by) {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  for (let part = 1; part <= 8; part++) {
    await page.mouse.move(from.x + (by * part) / 8, from.y);
    await painted(page);
  }
  await page.mouse.up();
  await painted(page);
}

/** "A6 B4 …" as numbers by process. */
async function frontier(page) {
  const text = (await said(page)).match(/inside the cut, per process: ((?:[A-Z]\d+ ?)+)/)?.[1] ?? "";
  return Object.fromEntries(text.trim().split(" ").map((part) => [part[0], Number(part.slice(1))]));
}

test("a cut is dragged, moved by key and by button, and says what it tears", async () => {
  const { page, context, faults } = await at(24);
  await press(page, "c");
  const straight = await frontier(page);
  assert.match(await said(page), /This cut is consistent/);
  await drag(page, await find(page, "the cut at process A"), -280);
  const dragged = await frontier(page);
  assert.ok(dragged.A < straight.A, "the handle went back along its lane");
  assert.deepEqual({ ...dragged, A: 0 }, { ...straight, A: 0 }, "no other handle moved");
  assert.match(await said(page), /inconsistent because A→. #\d+ is received inside the cut/);
  assert.match(await picture(page), /inconsistent cut/);
  // By key: the handle of the selected process is still A's.
  await press(page, ">");
  assert.equal((await frontier(page)).A, dragged.A + 1);
  const announcement = await announced(page);
  await press(page, "<");
  assert.equal((await frontier(page)).A, dragged.A);
  // By button, without dragging.
  await page.getByRole("button", { name: "Later at A" }).click();
  assert.equal((await frontier(page)).A, dragged.A + 1);
  await press(page, "v");
  assert.match(await said(page), /This cut is consistent/);
  await press(page, "n");
  assert.doesNotMatch(await said(page), /This cut is/);
  assert.doesNotMatch(await picture(page), /consistent cut/);
  assert.match(announcement, /The cut crosses A's lane just after step \d+/);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("two events are compared by pointer and by key", async () => {
  const { page, context, faults } = await at(8);
  const card = page.getByRole("region", { name: "Two events" });
  const check = async () => {
    assert.match(await card.textContent(), /The event e happened before f.*One message leads from e to f.*A shortest causal path/);
    assert.deepEqual((await card.locator("ul li").allTextContents()).map((text) => text.split(":")[0]), ["e Step 8", "f Step 33"]);
    assert.ok(await wasPainted(page, "causal path"), "the legend explains the path");
  };
  await press(page, "p");
  await orrery(page, "seek", 32);
  await press(page, "ArrowRight");
  await check();

  await orrery(page, "load", { algorithm: "raft", scenario: "two-crowns" });
  await orrery(page, "seek", 33);
  await press(page, "0");
  assert.equal(await card.count(), 0);
  await page.evaluate(() => globalThis.paintedWords.clear());
  for (const step of [8, 33]) {
    const point = await find(page, `Step ${step}. `);
    await page.mouse.click(point.x, point.y);
    await painted(page);
  }
  await check();
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("past and future follow the pointer and the selection", async () => {
  const { page, context, faults } = await at(24);
  await openTool(page, "Causality");
  await press(page, "0");
  const colours = () => page.$eval("main canvas", (canvas) => canvas.toDataURL());
  const other = await find(page, "Step 12. ");
  await page.mouse.move(2, 2);
  await painted(page);
  const plain = await colours();
  await page.mouse.move(other.x, other.y);
  await painted(page);
  assert.notEqual(await colours(), plain, "the event on hover tells them apart");
  await page.mouse.move(2, 2);
  await painted(page);
  assert.equal(await colours(), plain, "and no longer when the pointer leaves");
  const chosen = await find(page, "Step 17. ");
  await page.mouse.click(chosen.x, chosen.y);
  await page.mouse.move(2, 2);
  await painted(page);
  for (const words of ["happened before e", "happened after e", "concurrent with e"]) {
    assert.ok(await wasPainted(page, words), `the legend explains ${words}`);
  }
  const focused = await colours();
  // The picture has made room for the card.
  const moved = await find(page, "Step 12. ");
  await page.mouse.move(moved.x, moved.y);
  await painted(page);
  assert.notEqual(await colours(), focused, "the event on hover is the apex");
  await page.mouse.move(2, 2);
  await painted(page);
  assert.equal(await colours(), focused, "and no longer when the pointer leaves");
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a global state is looked at and becomes the cut", async () => {
  const { page, context, faults } = await at(14);
  await press(page, "m");
  const shown = () => page.$eval(".state-said", (line) => line.textContent);
  const nodes = page.locator("circle.state");
  assert.ok((await nodes.count()) > 11);
  await nodes.first().focus();
  assert.match(await shown(), /Global state 1: /);
  await press(page, "ArrowRight", "ArrowDown");
  const second = await shown();
  assert.doesNotMatch(second, /Global state 1: /);
  assert.equal(await page.evaluate(() => document.activeElement.getAttribute("aria-label")), second, "the focus went along");
  await press(page, "Enter");
  assert.equal(await page.locator(".state-said").count(), 0, "the panel is closed");
  const chosen = await frontier(page);
  assert.match(await said(page), /This cut is consistent/);
  await press(page, "m");
  await nodes.nth(0).hover();
  assert.match(await shown(), /Global state 1: /);
  await nodes.nth(0).click();
  await painted(page);
  assert.notDeepEqual(await frontier(page), chosen);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("every kind of timestamp and every time axis has a picture of its own", async () => {
  const { page, context, faults } = await at(24);
  const tool = await openTool(page, "Causality");
  await tool.locator("summary", { hasText: "Time axis" }).click();
  const choices = { Clocks: ["Hybrid", "Lamport", "Vector", "Physical", "None"], "Time axis": ["Simulated time", "Causal depth"] };
  await tool.getByRole("switch", { name: "Hybrid logical timestamps" }).check();
  const pictures = new Set();
  for (const [group, names] of Object.entries(choices)) {
    for (const name of names) {
      await page.getByRole("group", { name: group }).getByRole("button", { name }).click();
      await painted(page);
      pictures.add(await page.$eval("main canvas", (canvas) => canvas.toDataURL()));
    }
  }
  assert.equal(pictures.size, 7);
  assert.deepEqual(await faults(), []);
  await context.close();
});
