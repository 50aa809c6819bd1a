// In front of a room: presentation mode with a remote control's four keys, themes, and the page in a frame of another page.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { marks, notice, open, orrery, overflow, painted, press, ready, reload, start, until } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const theme = (page) => page.evaluate(() => document.documentElement.dataset.theme);
const presenting = (page) => page.locator(".main.is-presenting").count();

test("the button, Shift F5 and the search start a presentation; the buttons of the band lead through and out, and a reload keeps the step", async () => {
  const { page, context, faults } = await open(site, { width: 1920, height: 1080 });
  await page.getByRole("button", { name: "Present", exact: true }).click();
  await painted(page);
  assert.equal(await presenting(page), 1);
  assert.equal(await theme(page), "projector");
  assert.equal(await page.locator("#drawer, .top:visible").count(), 0, "a room sees only the run and its bar");
  const size = await page.locator(".ask h1").evaluate((caption) => parseFloat(getComputedStyle(caption).fontSize));
  assert.ok(size >= 32, `${size} px`);
  const event = await orrery(page, "event");
  await page.getByRole("button", { name: "Forward (Page Down)" }).click();
  const next = await orrery(page, "event");
  assert.ok(next > event);
  await press(page, "PageUp", "PageDown");
  assert.equal(await orrery(page, "event"), next, "the button goes as far as Page Down");
  await page.getByRole("button", { name: /Blank the screen/ }).click();
  await page.locator(".curtain").waitFor();
  const black = await page.screenshot({ clip: { x: 600, y: 400, width: 40, height: 40 } });
  assert.ok(black.length < 400, "the room sees one colour");
  await page.locator(".curtain").click();
  for (const [key, curtains] of [["b", 1], [".", 0]]) {
    await press(page, key);
    assert.equal(await page.locator(".curtain").count(), curtains, key);
  }
  await page.getByRole("button", { name: /Stop presenting/ }).click();
  await painted(page);
  assert.equal(await presenting(page), 0);
  await press(page, "Shift+F5");
  assert.equal(await presenting(page), 1);
  await press(page, "Escape", "/");
  await page.keyboard.type("start or stop presenting");
  await press(page, "Enter");
  assert.equal(await presenting(page), 1);

  await press(page, "PageDown", "PageDown");
  const step = await orrery(page, "event");
  await reload(page);
  assert.equal(await orrery(page, "event"), step);
  assert.equal(await presenting(page), 1);
  await press(page, "Escape");
  assert.notEqual(await theme(page), "projector", "the hall's theme is not kept for the desk");
  // Outside, the keys have their usual meaning again.
  await press(page, ".");
  await page.getByRole("dialog", { name: "More faults" }).waitFor();
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a ring follows the pointer, without a trail if motion is reduced, and marks still answer to it", async () => {
  const { page, context, faults } = await open(site);
  await press(page, "Shift+P");
  await page.mouse.move(500, 300);
  const box = await page.locator(".ring").boundingBox();
  assert.deepEqual([Math.round(box.x + 14), Math.round(box.y + 14), Math.round(box.width)], [500, 300, 28]);
  await page.mouse.move(300, 200);
  await page.mouse.move(700, 320, { steps: 12 });
  assert.equal(await page.evaluate(() => document.getAnimations().length), 0);
  assert.ok(await page.locator(".ring").isVisible());
  await page.getByRole("button", { name: "Replay" }).hover();
  await page.locator(".ring").waitFor({ state: "hidden" });
  assert.ok((await marks(page, "space-time")).length > 5);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the spotlight dims all but what the pointer is on, and the trail fades by itself", async () => {
  const { page, context, faults } = await open(site, { reducedMotion: false });
  await press(page, "Shift+I");
  assert.match(await notice(page), /Press Shift\+P to present/);
  await press(page, "Shift+P");
  const spot = page.locator(".spot");
  assert.equal(await spot.evaluate((element) => getComputedStyle(element).visibility), "hidden");
  await press(page, "Shift+I");
  assert.equal(await spot.evaluate((element) => getComputedStyle(element).visibility), "visible");
  // The dots are counted as they start, because on a busy machine they have faded before the test can look.
  await page.evaluate(() => {
    globalThis.dots = 0;
    addEventListener("animationstart", ({ animationName }) => (globalThis.dots += Number(animationName.startsWith("fade-"))));
  });
  await page.mouse.move(300, 200);
  await page.mouse.move(700, 320, { steps: 12 });
  const box = await spot.boundingBox();
  assert.deepEqual([Math.round(box.x + box.width / 2), Math.round(box.y + box.height / 2)], [700, 320]);
  await until(async () => assert.ok((await page.evaluate(() => globalThis.dots)) > 5, "no trail"));
  // Without the pointer it ends.
  await page.waitForFunction(() => document.getAnimations().every((one) => !one.animationName?.startsWith("fade-")));
  // Still: the page asks for no frame.
  const frames = () => page.evaluate(async () => {
    let frames = 0;
    const ask = window.requestAnimationFrame;
    window.requestAnimationFrame = (callback) => { frames += 1; return ask.call(window, callback); };
    await new Promise((then) => setTimeout(then, 800));
    window.requestAnimationFrame = ask;
    return frames;
  });
  // A notice that comes or goes costs one frame.
  await until(async () => assert.equal(await frames(), 0));
  await press(page, "Escape");
  assert.equal(await spot.count(), 0);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the theme follows the system at first; one button goes round the themes, each looks different, and the choice is kept", async () => {
  const { page, context, faults } = await open(site);
  for (const colorScheme of ["dark", "light"]) {
    await page.emulateMedia({ colorScheme });
    await painted(page);
    assert.equal(await theme(page), colorScheme);
  }

  const looks = new Map();
  for (let turn = 0; turn < 3; turn++) {
    await page.getByRole("button", { name: /theme; switch to/ }).click();
    await painted(page);
    looks.set(await theme(page), await page.$eval(".sheet canvas", (canvas) => canvas.toDataURL()));
  }
  assert.deepEqual([...looks.keys()], ["dark", "projector", "light"]);
  assert.equal(new Set(looks.values()).size, 3);
  await press(page, "Shift+T");
  await page.reload();
  await ready(page);
  assert.equal(await theme(page), "dark");
  assert.deepEqual(await faults(), []);
  await context.close();
});

const frame = { width: 640, height: 360 };

/** Whether the frame has this picture of the processes. */
const shows = async (page, view) => (await orrery(page, "marks", { view })).length >= 5;

test("in a frame: the pictures and one row, nothing cut off", async () => {
  const { page, context, faults } = await open(site, { ...frame, path: "/?embed=1" });
  assert.equal(await page.locator(".top:visible, #drawer, .bar-moves").count(), 0);
  const [picture, row] = await Promise.all([".picture", ".bar"].map((part) => page.locator(part).boundingBox()));
  assert.ok(picture.height > 280 && picture.y + picture.height <= row.y + 0.5, JSON.stringify(picture));
  for (const view of ["arena", "space-time"]) assert.ok(await shows(page, view), view);
  assert.ok(row.y + row.height <= 360.5 && row.height >= 44);
  assert.equal(await overflow(page), 0);
  const event = await orrery(page, "event");
  await page.getByRole("button", { name: "Forward one step" }).click();
  await press(page, "ArrowRight");
  assert.equal(await orrery(page, "event"), event + 2);
  assert.match(await page.locator(".bar .count").textContent(), new RegExp(`^${event + 2} of `));
  await press(page, "?");
  assert.equal(await page.getByRole("dialog").count(), 0, "no panel fits into a frame");
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page.getByRole("button", { name: "Pause" }).click();
  const full = page.getByRole("link", { name: "Open in Orrery" });
  await page.waitForFunction((link) => link.hash === new URL(orrery.link(), location.href).hash, await full.elementHandle());
  const href = await full.getAttribute("href");
  assert.ok(href.startsWith(site.origin) && !href.includes("embed") && href.includes("#"), href);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("in a frame: one view alone, and the theme that goes with the page round it", async () => {
  for (const [query, shown, hidden] of [["view=diagram", "space-time", "arena"], ["view=arena", "arena", "space-time"]]) {
    const { page, context, faults } = await open(site, { ...frame, path: `/?embed=1&${query}&theme=dark` });
    assert.equal(await theme(page), "dark");
    assert.ok((await page.locator(".picture").boundingBox()).height > 280, query);
    assert.deepEqual([await shows(page, shown), await shows(page, hidden)], [true, false], query);
    assert.equal(await page.evaluate(() => localStorage.getItem("orrery.theme")), null, "nothing is kept");
    assert.deepEqual(await faults(), []);
    await context.close();
  }
  const { page, context } = await open(site, { ...frame, path: "/?embed=1&view=sideways" });
  assert.match(await page.locator(".notice").textContent(), /specifies an unknown view/);
  await context.close();
});
