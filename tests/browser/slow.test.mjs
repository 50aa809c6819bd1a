// On a slow or busy machine, each key still acts on the page that the key before it has left.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { open, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

/** Makes all work seem to take long, and lets keys overtake every timer, as they do in a browser that can't keep up. */
function overload(page) {
  return page.evaluate(() => {
    let now = Date.now();
    Date.now = () => (now += 100);
    globalThis.setTimeout = () => 0;
  });
}

test("text that is typed right after the search key ends up in the search field", async () => {
  const { page, context } = await open(site);
  await overload(page);
  await page.keyboard.press("ArrowRight");
  await page.keyboard.type("/two leaders");
  assert.equal(await page.evaluate(() => document.activeElement.value), "two leaders");
  await context.close();
});

test("Enter confirms the step that the arrow key has just chosen", async () => {
  const { page, context } = await open(site, { path: "/#lab=late", view: null });
  await page.getByRole("button", { name: "Skip to the end" }).click();
  await page.locator("#late-step:focus").waitFor();
  await overload(page);
  for (const key of ["ArrowLeft", "ArrowLeft", "Enter"]) await page.keyboard.press(key);
  assert.match(await page.evaluate(() => document.querySelector(".late").textContent), /You chose step 20\./);
  await context.close();
});
