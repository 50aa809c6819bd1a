// Whoever types while the search is open searches, and does nothing to the run behind it.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { open, press, start, where } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

for (const view of ["simple", "tools"]) {
  test(`a title typed into the search is searched for (${view})`, async () => {
    const { page, context, faults } = await open(site, { view });
    const before = await where(page);
    const search = page.getByRole("combobox", { name: "Search" });
    await press(page, "/");
    await page.keyboard.type("two leaders");
    assert.equal(await search.inputValue(), "two leaders");
    // From the Close button, too.
    await search.fill("");
    await press(page, "Tab");
    assert.ok(await page.evaluate(() => document.activeElement.matches("[aria-label=Close]")));
    await page.keyboard.type("x crash d");
    assert.equal(await search.inputValue(), "x crash d");
    await press(page, "Escape");
    assert.deepEqual(await where(page), before);
    assert.deepEqual(await faults(), []);
    await context.close();
  });
}
