// Diagrams in the page: every kind of note about a file is shown, and Mermaid draws exported text as it was written.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { after, before, test } from "node:test";
import { notice, open, orrery, painted, press, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

test("many notes of one kind don't hide a note of another kind", async () => {
  const { page, faults } = await open(site);
  const lines = Array.from({ length: 150 }, (_, number) => ({ process: "ann", receives: `id${number}` }));
  lines.push({ process: "ann", sends: "x" }, { process: "ann", receives: "x" });
  await orrery(page, "load", lines.map((line) => JSON.stringify(line)).join("\n"));
  await painted(page);
  assert.match(await notice(page), /Line 1: .*149 more notes like this.*Line 152: /);
  await press(page, "a");
  const listed = await page.locator(".open-run li").allTextContents();
  assert.equal(listed.at(-2), "… and 50 more like this.");
  assert.match(listed.at(-1), /^Line 152: /);
  assert.deepEqual(await faults(), []);
});

test("Mermaid draws exported names and labels as they were written", async () => {
  const name = 'say "hi" @{x} C:\\new';
  const labels = ["C:\\new\\table", "%%{init: {}}%% x", "&amp; &lt;", "$$x$$", "wrap: no", "style:a#1;", "<b>x</b> **y**", "`z` 50%"];
  const { page } = await open(site);
  await press(page, "@");
  const arrows = labels.map((label) => `"""say \\"hi\\" @{x} C:\\new""" -> B: ${label}`);
  await page.locator(".draw-text textarea").fill(arrows.join("\n"));
  await painted(page);
  const download = page.waitForEvent("download");
  await page.locator(".draw-side").getByRole("button", { name: "Mermaid", exact: true }).click();
  const diagram = readFileSync(await (await download).path(), "utf8");

  const blank = await site.browser.newPage();
  await blank.addScriptTag({ path: fileURLToPath(import.meta.resolve("mermaid/dist/mermaid.min.js")) });
  await blank.evaluate(async (text) => {
    globalThis.document.body.innerHTML = (await globalThis.mermaid.render("diagram", text)).svg;
  }, diagram);
  assert.deepEqual(await blank.locator(".messageText").allTextContents(), labels);
  assert.deepEqual(new Set(await blank.locator("text.actor").allTextContents()), new Set([name, "B"]));
});
