// The marks that `orrery.marks` names are those that a pointer finds, and where it finds them.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { marks, open, orrery, painted, start, tooltip } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

/** Every sentence that the pointer is told on its way over a picture, line by line. */
function swept(page, step) {
  return page.$eval(
    ".sheet canvas",
    async (canvas, step) => {
      const box = canvas.getBoundingClientRect();
      const tip = document.querySelector(".tooltip");
      const told = new Set();
      // The page answers in microtasks.
      for (let clientY = box.top + 1; clientY < box.bottom; clientY += step) {
        for (let clientX = box.left + 1; clientX < box.right; clientX += step) {
          canvas.dispatchEvent(new PointerEvent("pointermove", { clientX, clientY, bubbles: true, pointerType: "mouse" }));
          await null;
          await null;
          if (tip.style.visibility === "visible") told.add(tip.textContent);
        }
      }
      canvas.dispatchEvent(new PointerEvent("pointerleave", { pointerType: "mouse" }));
      return [...told];
    },
    step,
  );
}

test("a pointer that goes over a small picture finds every mark, and each where it is said to be", async () => {
  const { page, context, faults } = await open(site, { width: 640, height: 360, path: "/?embed=1" });
  await orrery(page, "load", { algorithm: "two-generals", scenario: "last-messenger" });
  const texts = new Set();
  for (const view of ["space-time", "arena"]) {
    const named = await marks(page, view);
    assert.ok(named.length > 3, `${named.length} marks`);
    assert.ok(named.some(({ text }) => text === "ACK from A to B, in flight."), view);
    for (const { text, x, y } of named) {
      await page.mouse.move(x, y);
      await painted(page);
      assert.equal(await tooltip(page), text);
      texts.add(text);
    }
  }
  // Both pictures are on one canvas.
  assert.deepEqual([...texts].sort(), (await swept(page, 4)).sort());
  assert.deepEqual(await faults(), []);
  await context.close();
});
