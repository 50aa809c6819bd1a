// A guide's figures come alive in place: they play when they scroll into view, and the reader can scrub, break, and reset them.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { axe, onDisk, open, orrery, ready, start, until } from "./harness.mjs";

const GUIDE = "/guides/two-phase-commit/";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const button = (figure, name) => figure.getByRole("button", { name, exact: true });
const eventOf = (figure) => figure.getByRole("slider").evaluate((slider) => slider.valueAsNumber);
const pixels = (figure) => figure.locator("canvas").evaluate((canvas) => canvas.toDataURL());

/** Opens a guide in a browser that allows motion and doesn't ask to save data. */
async function visit(t, path, options = {}, where = site) {
  const prepare = async (page) => {
    await page.addInitScript(() => (navigator.connection.saveData = false));
    await options.prepare?.(page);
  };
  const { page, context, faults } = await open(where, { path, wait: false, view: null, reducedMotion: false, hasOwnContext: true, ...options, prepare });
  t.after(async () => {
    assert.deepEqual(await faults(), []);
    await context.close();
  });
  return page;
}

/** The guide's first figure, alive and paused at its start. */
async function pausedFigure(t, options) {
  const page = await visit(t, `${GUIDE}#figure-1`, options);
  await page.locator("#figure-1.alive").waitFor();
  const figure = page.locator("#figure-1");
  await button(figure, "Reset to the start").click();
  return { page, figure };
}

test("the text comes first, nothing shifts when the opening starts to move, and only the figure in view plays", async (t) => {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  const prepare = (page) => page.route(/\.wasm/, (route) => released.then(() => route.continue()));
  const page = await visit(t, GUIDE, { height: 657, prepare });
  const places = () => page.locator("main figure, main h2").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().top + scrollY));
  await page.getByRole("heading", { name: "The problem" }).waitFor();
  await page.evaluate(() => document.fonts.ready);
  const still = await places();
  assert.equal(await page.locator(".alive").count(), 0);

  release();
  const opening = page.locator("#opening");
  await page.locator("#opening.playing").waitFor();
  const [event, picture] = [await eventOf(opening), await pixels(opening)];
  await until(async () => assert.ok((await eventOf(opening)) > event));
  assert.notEqual(await pixels(opening), picture);
  assert.deepEqual(await places(), still);
  assert.deepEqual(await axe(page), []);

  // The opening stays where it is while another figure takes two steps.
  const second = page.locator("#figure-2");
  await second.evaluate((figure) => figure.scrollIntoView());
  await page.locator("#figure-2.playing").waitFor();
  const [left, first] = [await eventOf(opening), await eventOf(second)];
  await until(async () => assert.ok((await eventOf(second)) > first + 1));
  assert.equal(await eventOf(opening), left);
  assert.equal(await page.locator(".changed").count(), 0);
});

test("by keyboard, a reader scrubs, drops a message, resets the figure, and opens a changed run in the app", async (t) => {
  const { page, figure } = await pausedFigure(t);
  const [start, atStart] = [await eventOf(figure), await pixels(figure)];
  await button(figure, "Forward one step").press("Enter");
  assert.match(await figure.locator(".steps [aria-current] p").textContent(), /sends PREPARE/);
  await figure.getByRole("slider").press("End");
  assert.match(await figure.locator(".steps [aria-current] p").textContent(), /decides to abort/);

  const dropPrepare = async () => {
    await button(figure, "Reset to the start").press("Enter");
    await button(figure, "Forward one step").press("Enter");
    await figure.locator("summary").press("Enter");
    await button(figure, "Drop PREPARE from A to C").press("Enter");
    await figure.getByRole("status").filter({ hasText: /PREPARE/ }).first().waitFor();
    assert.equal(await figure.locator(".steps").isVisible(), false, "the written steps no longer apply");
  };
  await dropPrepare();
  await button(figure, "Reset to the start").press("Enter");
  assert.deepEqual([await eventOf(figure), await pixels(figure)], [start, atStart]);
  assert.equal(await figure.locator(".steps").isVisible(), true);

  await dropPrepare();
  await figure.getByRole("link", { name: "Open full screen" }).press("Enter");
  await ready(page);
  assert.match(JSON.stringify(await orrery(page, "scenario")), /"decisions":\[\{/);
});

test("on a phone, a tap on a process only offers to crash it", async (t) => {
  const { figure } = await pausedFigure(t, { width: 390, height: 844 });
  const box = await figure.locator(".narrow svg text").getByText("B", { exact: true }).first().boundingBox();
  const canvas = await figure.locator("canvas").boundingBox();
  await figure.locator("canvas").click({ position: { x: box.x + box.width / 2 - canvas.x, y: box.y + box.height / 2 - canvas.y } });
  await button(figure, "Crash B").waitFor();
  assert.equal(await figure.locator(".news").textContent(), "");
  await button(figure, "Crash B").click();
  await until(async () => assert.match(await figure.locator(".news").textContent(), /^You crash B/));
});

test("pointing at a name in the text highlights it in the figure", async (t) => {
  const { page, figure } = await pausedFigure(t);
  await figure.getByRole("slider").press("End");
  const plain = await pixels(figure);
  for (const name of [".process", "[data-message]"]) {
    await figure.locator(`.steps ${name}`).first().hover();
    assert.notEqual(await pixels(figure), plain, name);
    await page.mouse.move(0, 0);
    assert.equal(await pixels(figure), plain, name);
  }
});

test("with reduced motion, a guide downloads no program", async (t) => {
  const requested = [];
  const page = await visit(t, GUIDE, { reducedMotion: true, prepare: (page) => page.on("request", (request) => requested.push(request.url())) });
  await page.locator("#opening .picture.wide").waitFor();
  await page.waitForLoadState("networkidle");
  assert.deepEqual(requested.filter((address) => address.includes(".wasm")), []);
});

test("a guide asks for each file of its opening once, before its own styles have arrived", async (t) => {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  const requested = [];
  const prepare = async (page) => {
    await page.route(/guides\.css/, (route) => released.then(() => route.continue()));
    page.on("request", (request) => requested.push(request.url().match(/([a-z-]+)-[0-9a-f]{16}(_bg)?\.wasm/)?.[1]));
  };
  const parts = () => requested.filter(Boolean).sort();
  const needed = ["algorithm-two-phase-commit", "figures", "orrery-page", "shared", "watch"];
  const visiting = visit(t, GUIDE, { prepare });
  await until(() => assert.deepEqual(parts(), needed));
  release();
  await (await visiting).locator("#opening.playing").waitFor();
  assert.deepEqual(parts(), needed);
});

test("the figures of a program and of a built-in algorithm come alive in the single file", async (t) => {
  for (const id of ["retry-storm", "paxos"]) {
    const page = await visit(t, `/?guide=${id}/`, {}, onDisk(site.browser));
    await page.locator("#opening.alive.playing canvas").waitFor();
  }
});
