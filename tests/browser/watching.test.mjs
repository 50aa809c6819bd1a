// A run that is watched: it stops at what matters, whatever is touched can be broken, and others see the same.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { open, openTool, orrery, overflow, painted, press, start } from "./harness.mjs";
import { firstQuestion, shippedStory } from "./texts.mjs";

const STORY = shippedStory("consensus/raft", "cold-start");
const [TIMEOUT, ELECTED] = ["B times out", "becomes the leader of term 1"];

let site;
before(async () => (site = await start()));
after(() => site?.close());

/** Opens Raft's first election as somebody who has never been here. */
async function watch(options = {}) {
  const opened = await open(site, { height: 657, view: null, path: "/#question=raft/cold-start/1", ...options });
  // Until the run has come, keys do nothing.
  await opened.page.locator(".sheet canvas").waitFor();
  return opened;
}

/** With the view in its address, scripts leave the page in it. */
const SCRIPTED = { path: "/?view=watch#question=raft/cold-start/1" };

const says = (page, words) => page.locator("h1", { hasText: words }).waitFor();
const asks = (page) => page.locator(".title-line", { hasText: STORY.question }).waitFor();

test("play stops at what matters, and a crash shows what comes of it", async () => {
  const { page, context, faults } = await watch();
  await asks(page);
  await press(page, "Shift+ArrowRight");
  await says(page, TIMEOUT);
  await press(page, "Shift+ArrowRight");
  await says(page, ELECTED);
  // The second process of the list, by key.
  await press(page, "ArrowDown", "ArrowDown");
  const choices = page.getByRole("dialog", { name: "B" });
  assert.match(await choices.textContent(), /If B crashes, 2 incoming messages will be lost/);
  await choices.getByRole("button", { name: /^Crash B/ }).click();
  await page.getByRole("region", { name: "What changed" }).getByText("Original run").waitFor();
  await page.locator(".story button").last().click();
  await says(page, /E .*leader/);
  await page.getByRole("button", { name: "Show the original run" }).waitFor();
  await page.getByRole("button", { name: "Undo" }).click();
  await says(page, ELECTED);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a link shows a friend the same view, run and step", async () => {
  const { page, context, faults } = await watch();
  await press(page, "Shift+ArrowRight");
  await says(page, TIMEOUT);
  await page.locator(".top").getByRole("button", { name: "Share" }).click();
  const link = await page.locator(".share textarea").first().inputValue();
  assert.ok(link.startsWith(`${site.base}#`), link);
  const { page: other, context: friend } = await open(site, { path: link, view: null });
  await says(other, TIMEOUT);
  assert.equal(await other.locator("#drawer").count(), 0);
  assert.equal(await orrery(other, "event"), await orrery(page, "event"));
  assert.deepEqual(await faults(), []);
  await friend.close();
  await context.close();
});

test("a frame of another page holds the run with its sentence and nothing to leave by", async () => {
  const { page, context, faults } = await watch({ width: 800, height: 500, path: "/?embed=1&view=watch#question=raft/cold-start/1" });
  await asks(page);
  assert.ok(!(await page.locator(".top").isVisible()) && (await page.locator(".foot").isVisible()));
  assert.equal(await overflow(page), 0);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the wheel goes a step at each notch, and the pseudocode stands beside the run", async () => {
  const { page, context, faults } = await watch();
  const canvas = page.locator(".sheet canvas");
  await canvas.hover({ position: { x: 300, y: 300 } });
  await page.mouse.wheel(0, 100);
  await page.waitForFunction(() => globalThis.orrery.event() === 1);
  await openTool(page, "Code");
  await page.getByRole("region", { name: "Code", exact: true }).locator(".is-lit").first().waitFor();
  assert.ok((await canvas.boundingBox()).width <= (await page.locator("#drawer").boundingBox()).x, "the picture gives way");
  await page.getByRole("button", { name: "Close the tools" }).click();
  await page.locator("#drawer").waitFor({ state: "detached" });
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("on a phone everything has its room, and a popover opens as a sheet", async () => {
  const { page, context, faults } = await watch({ width: 390, height: 844 });
  await press(page, "Shift+ArrowRight");
  await says(page, TIMEOUT);
  assert.equal(await overflow(page), 0);
  await press(page, "ArrowDown");
  const choices = await page.getByRole("dialog", { name: "A" }).boundingBox();
  assert.ok(choices.y >= 0 && choices.width > 360 && choices.y + choices.height <= (await page.locator(".foot").boundingBox()).y, JSON.stringify(choices));
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("Why? explains a step and its terms, and says what is at stake in a scenario's crash", async () => {
  const { page, context, faults } = await watch(SCRIPTED);
  await asks(page);
  await orrery(page, "seek", 7);
  const [button, why] = ["button", "region"].map((role) => page.getByRole(role, { name: "Why?" }));
  assert.equal(await why.count(), 0);
  await button.click();
  assert.match(await why.getByRole("list").textContent(), /leader/);
  const term = why.locator("dfn", { hasText: "majority" });
  const meaning = () => term.evaluate((term) => getComputedStyle(term, "::after").content);
  await term.click();
  assert.match(await meaning(), /More than half of the processes/);
  await press(page, "Escape");
  assert.equal(await why.count(), 0);
  assert.match(await page.getByRole("table", { name: "State of the processes" }).getByRole("row").nth(2).textContent(), /^Bleader.*3 of 5/);

  await orrery(page, "load", { algorithm: "two-phase-commit", scenario: "both-voted-yes" });
  await orrery(page, "seek", 5);
  await button.press("Enter");
  await why.getByText(/in doubt/).first().waitFor();
  await why.getByRole("button", { name: "Close" }).click();
  assert.ok(await button.evaluate((button) => button === document.activeElement && button.ariaExpanded === "false"));
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("before its event a question waits, and each step has its own sentence", async () => {
  const { page, context, faults } = await watch({ path: "/?view=simple" });
  await says(page, firstQuestion().ask);
  assert.match(await page.locator(".title-line").textContent(), /^Two-phase commit · /);
  await press(page, "ArrowLeft", "ArrowLeft");
  await says(page, /^C .*PREPARE/);
  assert.ok(!(await page.locator("#answer-1").isVisible()));
  await press(page, "ArrowRight", "ArrowRight");
  await says(page, firstQuestion().ask);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a violation, a ring, a crowd, and every algorithm each have a headline and fit the window", async () => {
  const { page, context, faults } = await watch(SCRIPTED);
  await asks(page);
  const check = async (algorithm, scenario, event, headline) => {
    await orrery(page, "load", { algorithm, scenario });
    await orrery(page, "seek", event);
    await painted(page);
    assert.match(await page.locator("h1").textContent(), headline, algorithm);
    assert.equal(await overflow(page), 0, algorithm);
  };
  for (const state of [["raft", "vote-forgotten", 12], ["chord", "ten-nodes", 3], ["rumor-mongering", "residue", 328]]) {
    await check(...state, /^.{8,}[.?!”]$/);
  }
  const lines = readFileSync(new URL("../golden/scenario-events.txt", import.meta.url), "utf8").trim().split("\n");
  const runs = new Map(lines.slice(1).reverse().map((line) => line.split(" ")));
  assert.ok(runs.size > 50);
  for (const [algorithm, scenario] of runs) await check(algorithm, scenario, 2, /^.{8,89}[.?!”]$/);
  assert.deepEqual(await faults(), []);
  await context.close();
});
