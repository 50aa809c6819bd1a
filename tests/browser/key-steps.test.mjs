// At every key step of every first story, no text of the page is cut off, and no control covers a label of the picture.
// The labels among themselves are tested in `crates/player/tests/story_pictures.rs`.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { command, jsonLines, open, painted, start } from "./harness.mjs";
import { keySteps, storyPath } from "./live.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const WINDOWS = [{ width: 1366, height: 657 }, { width: 1920, height: 1080 }, { width: 390, height: 844 }];

/** Runs in the page. It keeps the texts of each canvas's latest picture, with their boxes in the canvas's own pixels. */
function recordLabels() {
  const painter = CanvasRenderingContext2D.prototype;
  const { fillText, fillRect } = painter;
  painter.fillRect = function (x, y, width, height) {
    if (x === 0 && y === 0 && this.getTransform().e === 0) this.canvas.labels = [];
    fillRect.call(this, x, y, width, height);
  };
  painter.fillText = function (text, x, y) {
    const letters = this.measureText(text);
    const from = this.getTransform().transformPoint({ x: x - letters.actualBoundingBoxLeft, y: y - letters.actualBoundingBoxAscent });
    const to = this.getTransform().transformPoint({ x: x + letters.actualBoundingBoxRight, y: y + letters.actualBoundingBoxDescent });
    this.canvas.labels?.push({ text, left: from.x, top: from.y, right: to.x, bottom: to.y });
    fillText.call(this, text, x, y);
  };
}

/** Runs in the page, and returns what can't be read. */
function unreadable() {
  const shown = (selector) => [...document.querySelectorAll(selector)].filter((one) => one.checkVisibility());
  const intersect = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
  const found = [];

  const parts = shown(".ask h1, .fault-chips button, .story .here .stop-label, .foot button, .picture-switch, .clock-switch");
  for (const [index, part] of parts.entries()) {
    const box = part.getBoundingClientRect();
    const name = `“${part.textContent.trim()}”`;
    if (box.width <= 1) continue;
    const hidesRest = getComputedStyle(part).overflow !== "visible";
    if (hidesRest && (part.scrollWidth > part.clientWidth + 1 || part.scrollHeight > part.clientHeight + 1)) found.push(`${name} is cut off`);
    if (box.left < -1 || box.right > innerWidth + 1) found.push(`${name} leaves the window`);
    for (const other of parts.slice(0, index).filter((other) => !other.contains(part))) {
      if (intersect(box, other.getBoundingClientRect())) found.push(`${name} covers “${other.textContent.trim()}”`);
    }
  }

  const canvas = document.querySelector(".picture canvas");
  const corner = canvas.getBoundingClientRect();
  const scale = corner.width / canvas.width;
  if (!canvas.labels?.length) found.push("the picture has no labels");
  for (const { text, left, top, right, bottom } of canvas.labels ?? []) {
    const box = { left: corner.x + scale * left, top: corner.y + scale * top, right: corner.x + scale * right, bottom: corner.y + scale * bottom };
    const covering = shown(".picture-switch svg, .picture-name, .clock-switch").filter((control) => intersect(box, control.getBoundingClientRect()));
    if (covering.length > 0) found.push(`a switch covers “${text}”`);
  }
  return found;
}

test("nothing around the picture is cut off or covers a label, at any key step of any first story", async () => {
  const found = [];
  for (const { id } of jsonLines(command()("list", "--json"))) {
    const prepare = (page) => page.addInitScript(recordLabels);
    const { page, faults, context } = await open(site, { ...WINDOWS[0], view: null, path: storyPath(id), prepare });
    await keySteps(page).first().waitFor();
    const count = await keySteps(page).count();
    for (const window of WINDOWS) {
      await page.setViewportSize(window);
      for (let step = 0; step < count; step++) {
        // A phone only shows the steps next to the current one.
        await page.evaluate((step) => document.querySelectorAll("ol.story button")[step].click(), step);
        await painted(page);
        const texts = await page.evaluate(unreadable);
        found.push(...texts.map((text) => `${id}, step ${step + 1}, ${window.width} wide: ${text}`));
      }
    }
    assert.deepEqual(await faults(), [], id);
    await context.close();
  }
  assert.ok(found.length === 0, found.join("\n"));
});
