// A question in front of a room: large enough for the last row, led by a remote control, and on every phone by its code.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { after, before, test } from "node:test";
import { open, orrery, overflow, painted, press, shareAs, start } from "./harness.mjs";
import { onEachScreen } from "./screens.mjs";

const SMALLEST = 22;
const QUESTION = "/#question=two-phase-commit/both-voted-yes/1";

let site;
before(async () => (site = await start()));
after(() => site?.close());

/** Opens the first question on a projector of this size. */
async function present(width, height, options = {}) {
  const opened = await open(site, { width, height, path: QUESTION, view: null, ...options });
  await opened.page.locator("h1", { hasText: "What can B do now?" }).waitFor();
  await press(opened.page, "Shift+P");
  await opened.page.locator(".is-presenting .answer").first().waitFor();
  return opened;
}

/** Every text that a room sees, with its size, but for what appears only under the presenter's pointer. */
const small = (page, least) =>
  page.evaluate((least) => {
    const found = [];
    const walker = document.createTreeWalker(document.querySelector(".main"), NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const element = walker.currentNode.parentElement;
      const { fontSize, visibility } = getComputedStyle(element);
      const hidden = visibility !== "visible" || element.closest(".unseen, .tooltip, .bar, .fault-chips") || element.getClientRects().length === 0;
      if (!hidden && walker.currentNode.data.trim() && parseFloat(fontSize) < least) found.push(`${walker.currentNode.data} ${fontSize}`);
    }
    return found;
  }, least);

const SCREENS = [[1280, 720], [1366, 768]];

test("the last row can read everything, nothing is cut off, and the code neither moves the picture nor covers the answers", async () => {
  const { page, context, faults } = await present(...SCREENS[0], { prepare: (page) => shareAs(page, "https://example.org/") });
  await onEachScreen(page, SCREENS, async ({ width, height }) => {
    assert.deepEqual(await small(page, SMALLEST), []);
    assert.equal(await overflow(page), 0);
    const boxes = await page.$$eval(".answer", (all) => all.map((one) => one.getBoundingClientRect().toJSON()));
    assert.equal(boxes.length, 3);
    // The answers share the height of the heading, so that they leave the state table free.
    const picture = await page.locator(".sheet canvas").boundingBox();
    for (const { right, bottom, height: tall } of boxes) assert.ok(right <= width && bottom <= picture.y && tall >= 56, `${right} ${bottom} ${tall}`);

    await press(page, "y");
    const code = await page.locator(".room-code svg").boundingBox();
    assert.ok(code.width >= 360 && code.x + code.width <= width && code.y + code.height <= height, JSON.stringify(code));
    assert.deepEqual(await small(page, SMALLEST), []);
    assert.deepEqual(await page.locator(".sheet canvas").boundingBox(), picture);
    assert.match(await page.locator(".room-code figcaption").textContent(), /Vote with your phone/);
    const [figure, answers] = [await page.locator(".room-code").boundingBox(), await page.locator(".answers").boundingBox()];
    assert.ok(figure.y >= answers.y + answers.height, "the code covers the answers");
    await press(page, "y");
    assert.equal(await page.locator(".room-code").count(), 0);
  });

  await press(page, "PageDown");
  assert.equal(await page.locator(".is-framed").count(), 1, "Page Down frames the answers");
  assert.deepEqual(await faults(), []);
  await context.close();
});

/** From now on the page notes every text that it writes into a picture, with its size. */
const noteTexts = (page) =>
  page.addInitScript(() => {
    const { fillText } = CanvasRenderingContext2D.prototype;
    globalThis.written = [];
    CanvasRenderingContext2D.prototype.fillText = function (text, ...place) {
      const size = (parseFloat(/[\d.]+(?=px)/.exec(this.font)) * this.getTransform().d) / devicePixelRatio;
      globalThis.written.push({ text, size });
      return fillText.call(this, text, ...place);
    };
  });

/** What was written since the last time, and what of it is too small. */
const written = (page, least) =>
  page.evaluate((least) => {
    const all = globalThis.written.splice(0);
    // A browser may round a font's size.
    return { texts: all.length, small: all.filter(({ size }) => size < least - 0.01).map(({ text, size }) => `${text} ${size}`) };
  }, least);

/** One with its question, the others without. */
const RUNS = ["two-phase-commit/both-voted-yes", "raft/two-crowns", "berkeley/three-clocks", "rumor-mongering/one-rumour"];

for (const [width, height] of SCREENS) {
  test(`at ${width} × ${height} no text of a picture is too small, in any theme`, async () => {
    const { page, context, faults } = await open(site, { width, height, path: QUESTION, prepare: noteTexts });
    await page.locator("button.answer").first().waitFor();
    for (const run of RUNS) {
      const [algorithm, scenario] = run.split("/");
      if (run !== RUNS[0]) await orrery(page, "load", { algorithm, scenario });
      await press(page, "Shift+P");
      assert.equal(await page.locator(".main.is-presenting").count(), 1, run);
      assert.equal((await page.locator(".answer").count()) > 0, run === RUNS[0], run);
      await written(page, SMALLEST);
      const themes = new Set();
      for (let step = 0; step < 6; step++) {
        await press(page, "Shift+T", "PageDown");
        themes.add(await page.evaluate(() => document.documentElement.dataset.theme));
        const { texts, small: tiny } = await written(page, SMALLEST);
        assert.ok(texts > 5, `${run}: the pictures have no text`);
        assert.deepEqual(tiny, [], run);
        assert.deepEqual(await small(page, SMALLEST), [], run);
      }
      assert.deepEqual([...themes].sort(), ["dark", "light", "projector"], run);
      await press(page, "Escape");
    }
    assert.deepEqual(await faults(), []);
    await context.close();
  });
}

test("no answer runs out of its box, before and after it was given", async () => {
  const folder = new URL("../../dist/questions/", import.meta.url);
  const places = readdirSync(folder).flatMap((file) => {
    const counted = new Map();
    return JSON.parse(readFileSync(new URL(file, folder), "utf8")).map(({ scenario, ask, answers }) => {
      counted.set(scenario, (counted.get(scenario) ?? 0) + 1);
      const longest = Math.max(...answers.map(({ text }) => text.length));
      return { longest, ask, place: `${file.slice(0, -5)}/${scenario}/${counted.get(scenario)}` };
    });
  });
  const longest = places.sort((a, b) => b.longest - a.longest).slice(0, 24);
  assert.ok(longest.at(-1).longest > 24);
  const { page, context, faults } = await present(1024, 768);
  const spilt = () =>
    page.locator(".answer, .ask p, .ask h1").evaluateAll((all) =>
      all.filter((one) => one.scrollWidth > one.clientWidth + 2 || one.scrollHeight > one.clientHeight + 3).map((one) => one.textContent),
    );
  for (const { place, ask } of longest) {
    await page.evaluate((place) => (location.hash = `#question=${place}`), place);
    await page.waitForFunction((ask) => document.querySelector("button.answer") && document.querySelector("h1").textContent === ask, ask);
    await painted(page);
    assert.deepEqual(await spilt(), [], place);
    await press(page, "1");
    await page.locator(".answer.came").first().waitFor();
    assert.deepEqual(await spilt(), [], `${place}, answered`);
  }
  assert.deepEqual(await faults(), []);
  await context.close();
});
