// A playground where space is short, beside the drawer or on a projector, and what its playback bar shows and remembers.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { open, openTool, orrery, painted, press, reloadedBy, start } from "./harness.mjs";
import { clickButton, playgroundPath, speedMenu, splitNetwork } from "./live.mjs";

/** @typedef {import("playwright-core").Page} Page */

let site;
before(async () => (site = await start()));
after(() => site?.close());

/** Opens a playground, which stands still because of reduced motion. */
const openPaused = (/** @type {string} */ algorithm, width = 1366, height = 657) => open(site, { path: playgroundPath(algorithm), view: null, width, height });

async function skip(/** @type {Page} */ page, /** @type {number} */ steps) {
  const event = (await orrery(page, "event")) + steps;
  await orrery(page, "record", event + 1);
  await orrery(page, "seek", event);
  await painted(page);
}

/** The texts that the canvas shows after this many more steps. */
async function paintedAfter(/** @type {Page} */ page, /** @type {number} */ steps) {
  await skip(page, steps - 1);
  const texts = await page.locator("#picture canvas").evaluateHandle((/** @type {HTMLCanvasElement} */ canvas) => {
    const [context, texts] = [canvas.getContext("2d"), []];
    const fillText = context.fillText.bind(context);
    context.fillText = (text, x, y) => (texts.push(text.trim()), fillText(text, x, y));
    return texts;
  });
  await skip(page, 1);
  return texts.jsonValue();
}

/** The chips that are cut off or that leave their row. */
const cutOff = (/** @type {Page} */ page) =>
  page.locator(".fault-chips").evaluateAll(([row]) => {
    if (!row) return [];
    const isCut = (/** @type {Element} */ text) => text.scrollWidth > text.clientWidth || text.getBoundingClientRect().right > row.getBoundingClientRect().right + 1;
    return [...row.querySelectorAll("span, u, summary")].filter((text) => text.checkVisibility() && isCut(text)).map((text) => text.textContent);
  });

test("six presented Raft servers show their values and whole chips, and the run can be shared", async () => {
  const { page, context, faults } = await openPaused("raft", 1280, 720);
  await clickButton(page, "Present");
  for (const name of [/^Settings$/, "Increase Processes", "Close the tools"]) await clickButton(page, name);
  await skip(page, 30);
  await clickButton(page, "Write x=1");
  assert.ok((await paintedAfter(page, 40)).filter((text) => text === "x=1").length >= 6, "each of the six logs has its row");
  await orrery(page, "act", { fault: { slow: { process: 5, percent: 300 } } });
  await orrery(page, "act", { fault: { pause: { process: 4 } } });
  await splitNetwork(page);
  await clickButton(page, /^Crash/);
  assert.deepEqual(await cutOff(page), []);
  await page.locator(".fault-chips summary", { hasText: /^\+\d$/ }).click();
  await clickButton(page, /^F slow/);
  await press(page, "/");
  await page.keyboard.type("share");
  await page.getByRole("dialog").getByText(/^Share/).first().click();
  assert.ok(await page.getByRole("dialog").getByRole("button", { name: /^Copy/ }).first().isVisible());
  await press(page, "Escape");
  assert.deepEqual([await page.getByRole("dialog").count(), await page.locator(".is-presenting").count()], [0, 1]);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("on a phone, Raft's log keeps its values after a later move", async () => {
  const { page, context } = await openPaused("raft", 390, 844);
  await skip(page, 20);
  await clickButton(page, "Write x=1");
  await skip(page, 24);
  await splitNetwork(page);
  assert.ok((await paintedAfter(page, 2)).filter((text) => text === "x=1").length >= 5);
  assert.deepEqual(await cutOff(page), []);
  await context.close();
});

test("presented RGA replicas that hold operations back still show the IDs of their characters", async () => {
  const { page, context } = await openPaused("crdt-rga", 1280, 720);
  await clickButton(page, /^Table$/);
  await clickButton(page, "Present");
  await skip(page, 40);
  await splitNetwork(page);
  await skip(page, 20);
  await clickButton(page, /Heal it/);
  assert.ok((await paintedAfter(page, 100)).filter((text) => /^\d+[A-F]$/.test(text)).length >= 6);
  await context.close();
});

test("beside the drawer, the picture keeps 600 px and Causality offers a cut at once", async () => {
  const { page, context } = await openPaused("raft");
  await skip(page, 20);
  const tool = await openTool(page, "Causality");
  await clickButton(page, /^Vector$/);
  assert.ok((await page.locator("#sheet").evaluate((sheet) => parseFloat(sheet.style.getPropertyValue("--now")))) >= 600);
  assert.deepEqual(await cutOff(page), []);
  const [cut, panel] = [await tool.getByRole("switch", { name: "Cut" }).boundingBox(), await tool.boundingBox()];
  assert.ok(cut.y + cut.height <= panel.y + panel.height);
  await context.close();
});

test("a pinned event keeps its vector timestamp", async () => {
  const { page, context } = await openPaused("vector-clock");
  await skip(page, 7);
  const tool = await openTool(page, "Causality");
  await tool.getByRole("switch", { name: "Cut" }).click();
  await clickButton(page, /^Pin this event/);
  const entries = await page.locator(".pair-card tbody tr").first().locator(".pair-entry").allTextContents();
  assert.ok((await paintedAfter(page, 3)).includes(`(${entries.join(", ")})`));
  await context.close();
});

test("a frame on the scrubber marks the part of the run that the Timeline shows", async () => {
  const { page, context } = await openPaused("raft");
  const frame = () => page.locator(".play-track, .story").evaluate((track) => parseFloat(getComputedStyle(track, "::before").width) / track.clientWidth);
  const fitsTheFrame = async () => {
    await openTool(page, "Causality");
    await clickButton(page, /^Timeline$/);
    const usual = await frame();
    await clickButton(page, /^Fit$/);
    assert.ok(usual > 0 && usual < 0.85 && (await frame()) > 0.95, `${usual}, and then ${await frame()}`);
    await clickButton(page, /Reset the zoom/);
    await clickButton(page, /^Network$/);
    assert.equal(await frame(), NaN);
    await clickButton(page, "Close the tools");
  };
  await skip(page, 200);
  await fitsTheFrame();
  // The Timeline keeps landmarks in view, and this scenario has none in its first part.
  await orrery(page, "load", { algorithm: "raft", scenario: "stale-read" });
  await painted(page);
  await page.locator(".story button").last().click();
  await fitsTheFrame();
  await context.close();
});

test("the speed is remembered, and so is one that an earlier release stored for a playground", async () => {
  const { page, context } = await openPaused("raft");
  const afterReload = async () => {
    await reloadedBy(page, () => page.reload());
    await clickButton(page, "Forward one step");
    return speedMenu(page).locator("option:checked").textContent();
  };
  await page.evaluate(() => localStorage.setItem("orrery.speed.raft", "8000"));
  assert.equal(await afterReload(), "½×");
  await speedMenu(page).selectOption({ label: "2×" });
  assert.equal(await afterReload(), "2×");
  await context.close();
});

test("a step restyles only a small part of the page", async () => {
  const { page, context } = await open(site);
  await orrery(page, "load", { algorithm: "raft", scenario: "cold-start" });
  await skip(page, 100);
  await site.browser.startTracing(page, { categories: ["devtools.timeline"] });
  await press(page, "ArrowRight");
  const { traceEvents } = JSON.parse(await site.browser.stopTracing());
  const restyled = traceEvents.filter(({ name }) => name === "UpdateLayoutTree").reduce((sum, { args }) => sum + (args.elementCount ?? 0), 0);
  const all = await page.locator("*").count();
  assert.ok(restyled > 0 && restyled < all / 3, `${restyled} of ${all} elements`);
  await context.close();
});
