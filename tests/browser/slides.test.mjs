// What a teacher takes to class: a run as slides, and a lecture with named steps that opens on its title.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { open, painted, press, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site.close());

const button = (page, name) => page.getByRole("button", { name, exact: true });

test("the key events print as one 16:9 page each, and the now line stays in place", async () => {
  const { page, context, faults } = await open(site, { path: "/?algorithm=paxos" });
  const keyEvents = (await page.getByRole("list", { name: "Key events" }).getByRole("button").count()) - 1;
  await page.evaluate(() => (window.print = () => (window.wasPrinted = true)));
  await press(page, "Shift+Y");
  await button(page, "Save the slides as a PDF").click();
  await page.waitForFunction(() => window.wasPrinted);
  const slides = await page.$$eval("#slides > svg", (all) =>
    all.map((slide) => ({
      title: slide.querySelector("title").textContent,
      table: [...slide.querySelectorAll("text")].filter((text) => text.textContent === "chosen").map((text) => text.outerHTML),
    })),
  );
  assert.equal(slides.length, keyEvents);
  assert.match(slides[0].title, /sends PREPARE/);
  assert.match(slides.at(-1).title, /is chosen/);
  assert.equal(slides[0].table.length, 1);
  for (const slide of slides) assert.deepEqual(slide.table, slides[0].table);

  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString("latin1");
  assert.equal(pdf.match(/\/MediaBox \[0 0 960 540\]/g).length, keyEvents);
  assert.equal(await page.locator("#slides").count(), 0, "the next printout is the current step again");
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a step keeps the name that it was given, and a link with present=1 opens on the title slide", async () => {
  const { page, context, faults } = await open(site, { path: "/?algorithm=raft" });
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await press(page, "F4");
  await page.getByLabel("Title", { exact: true }).fill("Week 3");
  await page.getByLabel("Your own name for this step").fill("Why B wins");
  await page.getByLabel("Speaker notes").fill("Only for me");
  await painted(page);
  assert.equal(await page.locator(".lecture li > b").textContent(), "Why B wins");
  await button(page, "Copy the link").click();
  const { hash } = new URL(await page.evaluate(() => navigator.clipboard.readText()));

  const hall = await open(site, { path: `/?present=1${hash}` });
  assert.equal(await hall.page.locator(".room-slide h2").textContent(), "Week 3");
  assert.equal(await hall.page.getByText("Only for me").count(), 0);
  await press(hall.page, "PageDown");
  assert.equal(await hall.page.locator(".room-slide").count(), 0);

  const colleague = await open(site, { path: `/${hash}` });
  assert.equal(await colleague.page.locator(".lecture li > b").textContent(), "Why B wins");
  assert.deepEqual([...(await faults()), ...(await hall.faults()), ...(await colleague.faults())], []);
  await Promise.all([context, hall.context, colleague.context].map((each) => each.close()));
});

test("a drawing goes into a lecture by its button and by F4", async () => {
  const { page, context, faults } = await open(site);
  await press(page, "@");
  await button(page, "Add it to your lecture").click();
  await painted(page);
  await press(page, "Escape", "@", "F4");
  await page.getByRole("alert").getByText(/^Step 2 of “My lecture”/).waitFor();
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the list of comparisons keeps clear of the window's edges", async () => {
  const { page, context } = await open(site, { path: "/?compare=all" });
  const { x } = await page.getByText("Each comparison shows two runs").boundingBox();
  assert.ok(x >= 16, `${x}`);
  await context.close();
});
