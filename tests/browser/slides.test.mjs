// What a teacher takes to class: a run as slides, and a lecture with named steps that opens on its title.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { goTo, open, painted, press, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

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
  await page.getByLabel("Custom slide title").fill("Why B wins");
  await page.getByLabel("Speaker notes").fill("Only for me");
  await painted(page);
  assert.equal(await page.locator(".lecture li > b").textContent(), "Why B wins");
  assert.ok((await page.locator(".lecture-thumbnail path").count()) > 3, "the step has a picture");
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
  await page.getByRole("alert").getByText(/^Slide 2 of “My lecture”/).waitFor();
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the list of comparisons keeps clear of the window's edges", async () => {
  const { page, context } = await open(site, { path: "/?compare=all" });
  const { x } = await page.getByText("Each comparison shows two runs").boundingBox();
  assert.ok(x >= 16, `${x}`);
  await context.close();
});

const PAGES = { comparison: ".sbs-stage", charts: ".measures-foot", run: ".sheet" };

/** Waits until this is the only one of `PAGES` on screen. */
async function showsOnly(page, shown) {
  for (const [name, selector] of Object.entries(PAGES)) await page.locator(selector).waitFor({ state: name === shown ? "visible" : "hidden" });
}

test("comparisons and charts are lecture steps like any other", async () => {
  const { page, context, faults } = await open(site, { path: "/?compare=commit-no-failure", view: null });
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await press(page, "Home", "ArrowRight", "F4");
  await page.getByLabel("Custom slide title").fill("Two or three phases");
  await page.goto(`${site.base}?algorithm=retry-storm&scenario=storm`);
  await button(page, "Add to lecture").click();
  await page.getByText(/^Slide 2 of “My lecture”: Charts/).waitFor();
  await page.goto(`${site.base}?algorithm=raft&tool=steps`);
  await button(page, "Share").click();
  await button(page, "Add to lecture").click();
  await page.getByText(/^Slide 3 of “My lecture”/).waitFor();
  await press(page, "Escape");
  await goTo(page, "Teach");
  await button(page, "Slides and notes: My lecture").click();
  assert.equal(await page.locator(".lecture li > b").first().textContent(), "Two or three phases");
  await button(page, "Copy the link").click();
  const { hash } = new URL(await page.evaluate(() => navigator.clipboard.readText()));

  const hall = await open(site, { path: `/?present=1${hash}`, view: null });
  await hall.page.locator(".room-slide").waitFor();
  for (const [key, shown] of [["PageDown", "comparison"], ["PageDown", "charts"], ["PageUp", "comparison"], ["Escape", "comparison"], ["Shift+P", "comparison"]]) {
    await press(hall.page, key);
    await showsOnly(hall.page, shown);
  }
  assert.equal(await hall.page.getByRole("slider").inputValue(), "1");
  await hall.page.reload();
  await hall.page.getByRole("progressbar", { name: "Slide 1 of 3" }).waitFor();
  await showsOnly(hall.page, "comparison");
  await press(hall.page, "PageDown");
  await showsOnly(hall.page, "charts");
  await press(hall.page, "PageDown");
  await showsOnly(hall.page, "run");
  assert.deepEqual([...(await faults()), ...(await hall.faults())], []);
  await Promise.all([context.close(), hall.context.close()]);
});

test("a lab and a playground are lecture steps too", async () => {
  const { page, context, faults } = await open(site, { path: "/#lab=partition/a0w1w2", view: null });
  await press(page, "F4");
  await button(page, "Present from slide 1").waitFor();
  await page.goto(`${site.base}?algorithm=raft&page=playground`);
  await page.locator(".play-foot").waitFor();
  await press(page, "F4");
  await page.getByText(/^Slide 2 of “My lecture”/).waitFor();
  await goTo(page, "Teach");
  await button(page, "Present: My lecture").click();
  await press(page, "PageDown");
  await page.waitForURL(/#lab=partition\/a0w1w2/);
  await press(page, "Escape");
  await page.getByText("The lecture is paused at slide 1.").first().waitFor();
  await press(page, "Shift+P");
  await page.locator(".lab.is-room").waitFor();
  await press(page, "PageDown");
  await page.locator(".play-foot").waitFor();
  await press(page, "PageDown");
  await page.getByText("This is the end of the lecture.").waitFor();
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a step with a damaged address says so and can be skipped", async () => {
  const { page, context, faults } = await open(site, { path: "/?page=teach", view: null });
  const steps = ["?compare=missing&embed=1", "?charts=time#run=é"].map((link) => ({ show: { own: { title: "Damaged", link } } }));
  const buffer = Buffer.from(JSON.stringify({ title: "Week 4", steps, remember: "The end" }));
  await page.locator("input[type=file]").first().setInputFiles({ name: "lecture.json", mimeType: "application/json", buffer });
  await button(page, "Present from slide 1").click();
  for (const text of ["The comparison can’t be opened.", "The charts can’t be opened."]) {
    await page.getByText(text).waitFor();
    assert.doesNotMatch(page.url(), /embed/);
    await press(page, "PageDown");
  }
  await page.getByRole("heading", { name: "The end" }).waitFor();
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("closing Write a question returns to Teach", async () => {
  const { page, context } = await open(site, { path: "/?algorithm=raft", view: null });
  await goTo(page, "Teach");
  await button(page, "Write a question").click();
  await page.getByRole("dialog").waitFor();
  await press(page, "Escape");
  await page.getByRole("heading", { name: "Teach", level: 1 }).waitFor();
  await page.waitForURL(/page=teach/);
  await context.close();
});
