// The drawer of tools: how it opens and closes, where it stands, and when it is withheld.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { open, openTool, orrery, overflow, painted, press, reload, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const LAPTOP = { width: 1366, height: 657 };
const QUESTION = "/#question=raft/deposed-leader/1";
const TOOLS = ["Steps", "Causality", "Forks", "Code", "Charts", "Check", "Settings"];

const button = (page, name) => page.getByRole("button", { name, exact: true });
const hasFocus = (locator) => locator.evaluate((element) => element.contains(document.activeElement));

/** The name of the open tool in a list, which is empty while the drawer is closed. */
const openTools = (page) => page.locator("#drawer .tool-head h2").allTextContents();

async function click(page, name) {
  await button(page, name).click();
  await painted(page);
}

/** Opens a run that asks no question, with the drawer closed. */
async function openClosed() {
  const opened = await open(site);
  await click(opened.page, "Close the tools");
  return opened;
}

/** Opens a question about Raft's five servers. */
async function openQuestion(options) {
  const opened = await open(site, { ...options, path: QUESTION });
  await opened.page.locator("button.answer").first().waitFor();
  return opened;
}

test("the pointer opens the drawer, changes the tool, and closes it, and the run stays where it is", async () => {
  const { page, context, faults } = await openClosed();
  const event = await orrery(page, "event");
  assert.deepEqual(await openTools(page), []);
  for (const closer of ["Tools", "Close the tools"]) {
    await click(page, "Tools");
    assert.equal(await button(page, "Tools").getAttribute("aria-expanded"), "true");
    await openTool(page, "Forks");
    assert.deepEqual(await openTools(page), ["Forks"]);
    assert.deepEqual(await page.locator(".drawer-tabs [aria-pressed=true]").allTextContents(), ["Forks"]);
    await click(page, closer);
    assert.deepEqual(await openTools(page), []);
    assert.equal(await button(page, "Tools").getAttribute("aria-expanded"), "false");
  }
  assert.equal(await orrery(page, "event"), event);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("keys open and close the drawer, and Escape closes what is on top of it first", async () => {
  const { page, context, faults } = await openClosed();
  const steps = [[":", "Steps"], [":"], ["s", "Settings"], ["e", "Steps"], ["/", "Steps"], ["Escape", "Steps"], ["Escape"]];
  for (const [key, ...expected] of steps) {
    await press(page, key);
    assert.deepEqual(await openTools(page), expected, key);
  }

  // Tab leads from the Tools button into the drawer, and closing it gives the focus back.
  for (const [name, key] of [["Forks", "Escape"], ["Close the tools", "Enter"]]) {
    await button(page, "Tools").focus();
    await press(page, "Enter", "Tab");
    assert.ok(await hasFocus(page.locator("#drawer")), "the focus isn't in the drawer");
    await button(page, name).focus();
    await press(page, key);
    assert.deepEqual(await openTools(page), []);
    assert.ok(await hasFocus(button(page, "Tools")), `${key} on ${name} loses the focus`);
  }
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("tool=charts opens Charts, and a reload keeps the drawer as it was left", async () => {
  const { page, context, faults } = await open(site, { path: "/?tool=charts" });
  assert.deepEqual(await openTools(page), ["Charts"]);
  await openTool(page, "Check");
  await press(page, "ArrowRight");
  await reload(page);
  assert.deepEqual(await openTools(page), ["Check"]);
  await click(page, "Close the tools");
  await press(page, "ArrowRight");
  await reload(page);
  assert.deepEqual(await openTools(page), []);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the drawer is beside or under the picture, and a notice covers neither it, the playback controls, nor the narration", async () => {
  const { page, context, faults } = await open(site);
  for (const [width, height, isBeside] of [[1200, 844, true], [1199, 844, false], [1000, 768, true], [999, 768, false], [390, 844, false]]) {
    await page.setViewportSize({ width, height });
    await painted(page);
    const [picture, drawer] = [await page.locator(".picture").boundingBox(), await page.locator("#drawer").boundingBox()];
    const gap = isBeside ? drawer.x - picture.x - picture.width : drawer.y - picture.y - picture.height;
    assert.ok(gap >= -1, `the drawer covers the picture at ${width}`);
    assert.equal(await overflow(page), 0);
  }

  for (const height of [657, 900]) {
    await page.setViewportSize({ width: 1366, height });
    await press(page, "x");
    const box = await page.locator(".notice").boundingBox();
    for (const selector of ["#drawer", ".bar-playback", ".ask h1"]) {
      const { x, y, width, height } = await page.locator(selector).boundingBox();
      const isApart = box.x >= x + width || box.x + box.width <= x || box.y >= y + height || box.y + box.height <= y;
      assert.ok(isApart, `the notice covers ${selector}`);
    }
  }
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a scenario that disables rules keeps its question, and the drawer changes neither that, the top bar, nor the narration", async () => {
  const { page, context, faults } = await open(site, LAPTOP);
  await orrery(page, "load", { algorithm: "retry-storm", scenario: "short-outage" });
  await press(page, "ArrowRight");
  assert.match(await page.locator(".title-line").textContent(), /Does the server catch up after the pause\? · with 5 rules disabled/);

  await orrery(page, "load", { algorithm: "raft", scenario: "deposed-leader" });
  await press(page, "Home", "ArrowRight");
  const header = async () => ({
    boxes: await page.$$eval(".top > button, .places a, .top-end button", (all) => all.map((one) => one.getBoundingClientRect().toJSON())),
    texts: await page.locator(".title-line, .ask h1").allTextContents(),
  });
  const withDrawer = await header();
  assert.match(withDrawer.texts[1], /RequestVote/);
  await click(page, "Tools");
  assert.deepEqual(await header(), withDrawer);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("Steps marks a rejection in words, shows a message's buttons under the pointer, and folds away refused requests", async () => {
  const { page, context, faults } = await open(site, LAPTOP);
  // The name of this message already is a verdict.
  await orrery(page, "load", { algorithm: "paxos", scenario: "one-proposer" });
  await orrery(page, "seek", 2);
  assert.doesNotMatch(await page.locator(".tray li", { hasText: "PROMISE" }).first().textContent(), /says/);

  await orrery(page, "load", { algorithm: "raft", scenario: "split-vote" });
  await orrery(page, "seek", 8);
  const row = page.locator(".tray li", { hasText: /RequestVoteResponse.*says “no”/ }).first();
  await row.waitFor();
  assert.equal(await page.locator(".row-verbs").count(), 0);
  await page.getByText("Hover over a message to drop, delay, or hold it.").waitFor();
  await row.hover();
  await row.getByRole("button", { name: "Drop" }).click();
  await page.locator(".so-far [aria-current]", { hasText: /dropped|lost/ }).waitFor();

  await orrery(page, "load", { algorithm: "raft", scenario: "cold-start" });
  await press(page, "End");
  const refusal = page.locator(".tray li", { hasText: "write x=8 at A" }).getByText("only the leader accepts");
  await page.locator(".tray summary", { hasText: /^\d+ more/ }).click();
  assert.equal(await page.locator(".tray details kbd").first().textContent(), "6");
  await page.locator(".tray").getByRole("button", { name: "write x=8 at B" }).waitFor();
  assert.equal(await refusal.count(), 0);
  await page.getByText("Events that can't happen now").click();
  await refusal.waitFor();
  await page.locator(".tray").getByRole("button", { name: "write x=8 at B" }).click();
  await page.locator(".so-far [aria-current]", { hasText: "x=8" }).waitFor();
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("on a touch screen, the first message in Steps has its buttons from the start", async () => {
  const prepare = async (page) => {
    const session = await page.context().newCDPSession(page);
    await session.send("Emulation.setTouchEmulationEnabled", { enabled: true });
  };
  const { page, context } = await open(site, { ...LAPTOP, prepare });
  await orrery(page, "load", { algorithm: "raft", scenario: "cold-start" });
  await orrery(page, "seek", 1);
  await page.locator(".tray li.first").getByRole("button", { name: "Drop" }).waitFor();
  await context.close();
});

test("every tool fits a laptop beside the picture", async () => {
  const { page, context, faults } = await open(site, LAPTOP);
  const names = page.locator(".canvas-marks").getByRole("button", { name: /^[A-E]: / });
  const heights = await names.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().y));
  assert.equal(heights.length, 5);
  assert.ok((Math.max(...heights) - Math.min(...heights)) / 4 >= 50, JSON.stringify(heights));
  const cut = await page.$$eval(".tray .what", (all) => all.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.textContent));
  assert.deepEqual(cut, []);
  for (const name of TOOLS) {
    const tool = await openTool(page, name);
    assert.ok((await tool.boundingBox()).height >= 150, name);
    assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), LAPTOP.height, name);
  }
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("an open question stays visible in the projector theme and in a presentation", async () => {
  const { page, context, faults } = await openQuestion({ width: 1280, height: 720 });
  const question = await page.locator(".ask h1").textContent();
  const check = async () => {
    assert.equal(await page.locator("html").getAttribute("data-theme"), "projector");
    assert.ok(await page.locator(".picture canvas").first().isVisible());
    assert.equal(await page.locator(".ask h1").innerText(), question);
    assert.ok(await page.locator("button.answer").first().isVisible());
  };
  await click(page, "Light theme; switch to dark");
  await click(page, "Dark theme; switch to projector");
  await check();
  await click(page, "Present");
  await page.locator(".band-doors").waitFor();
  await check();
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a phone has the question, the tools, and the way back", async () => {
  const { page, context, faults } = await openQuestion({ width: 390, height: 844 });
  assert.equal(await overflow(page), 0);
  assert.ok(await button(page, "Tools").isDisabled());
  await page.locator("button.answer").first().click();
  await page.locator(".verdict").waitFor();
  await click(page, "Tools");
  for (const name of TOOLS) {
    await openTool(page, name);
    assert.equal(await overflow(page), 0, name);
  }
  await click(page, "Close the tools");
  assert.deepEqual(await openTools(page), []);
  assert.deepEqual(await faults(), []);
  await context.close();
});
