// A first visit: one question in a run, an answer, what follows from it, and nothing that gives it away before.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { axe, open, orrery, overflow, painted, press, ready, start, until } from "./harness.mjs";

const QUESTION = "What can B do now?";
const CONSEQUENCE = "B must wait: it voted yes and cannot know the decision.";

let site;
before(async () => (site = await start()));
after(() => site?.close());

/** Opens the page as somebody who has never been there. */
const visit = (options = {}) => open(site, { height: 657, view: null, ...options });

const heading = (page) => page.locator("h1").textContent();

/** Waits until the page says this in its largest words. */
const says = (page, words) => page.locator("h1", { hasText: words }).waitFor();

/** What became of each answer, in words. */
const answers = (page) => page.$$eval(".answers li", (all) => all.map((answer) => answer.textContent.trim().replace(/\s+/g, " ")));

const focused = (page) => page.evaluate(() => document.activeElement?.id ?? "");

/** Everything that a person, a reader or the browser's own lists could be told: words, names, title and address. */
async function told(page) {
  const words = await page.evaluate(() => {
    const names = [...document.querySelectorAll("*")].flatMap((element) => [...element.attributes].map(({ value }) => value));
    return [document.documentElement.textContent, document.title, decodeURIComponent(location.href), ...names].join("\n");
  });
  return `${words}\n${await page.locator("body").ariaSnapshot()}`;
}

/** The sentences of what the run does after an event. */
async function future(page, event) {
  const { events } = await orrery(page, "summary");
  const before = new Set((await orrery(page, "events", 0, event)).map(({ sentence }) => sentence));
  const after = await orrery(page, "events", event + 1, events - 1);
  return after.map(({ sentence }) => sentence).filter((sentence) => !before.has(sentence));
}

test("a first visit is asked a question, and nothing tells the answer", async () => {
  const { page, context, faults } = await visit();
  await says(page, QUESTION);
  assert.deepEqual(await answers(page), ["1Commit", "2Abort", "3Only wait"]);
  const stop = await orrery(page, "event");
  for (const steps of [0, 1, 2]) {
    const event = stop - steps;
    const sentences = await future(page, event);
    assert.ok(sentences.length > 0, "the run has no future");
    const all = await told(page);
    for (const secret of [...sentences, CONSEQUENCE]) assert.ok(!all.includes(secret), `at ${event} the page says: ${secret}`);
    await press(page, "ArrowLeft");
  }
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a wrong answer: the run goes on, says what follows, and can be turned", async () => {
  const { page, context, faults } = await visit();
  await page.getByRole("button", { name: "Commit" }).click();
  await says(page, CONSEQUENCE);
  assert.deepEqual(await answers(page), ["Commityour answer", "Abort", "Only waitwhat happened"]);
  assert.equal(await page.locator(".ask p").textContent(), QUESTION);
  const reason = page.locator(".reason p");
  assert.ok(!(await reason.isVisible()));
  await page.getByText("Why not commit?").click();
  assert.ok(await reason.isVisible());
  await page.getByRole("button", { name: "Recover A" }).click();
  await says(page, "A comes back. What does it decide?");
  await page.getByRole("button", { name: "Abort" }).click();
  await says(page, "A aborts: it finds no decision in its log.");
  assert.deepEqual(await answers(page), ["Commit", "Abortas you said"]);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the right answer, and the question that follows", async () => {
  const { page, context, faults } = await visit();
  await page.getByRole("button", { name: "Only wait" }).click();
  await says(page, CONSEQUENCE);
  assert.deepEqual(await answers(page), ["Commit", "Abort", "Only waitas you said"]);
  await page.getByRole("button", { name: "Next question" }).click();
  await page.waitForFunction((said) => document.querySelector("h1").textContent !== said, CONSEQUENCE);
  await until(async () => assert.match(await heading(page), /\?$/));
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the keyboard alone: answers, looks back and comes back", async () => {
  const { page, context, faults } = await visit();
  await says(page, QUESTION);
  const stop = await orrery(page, "event");
  await press(page, "Tab");
  assert.equal(await focused(page), "answer-1", "the answers come first");
  await press(page, "ArrowLeft", "ArrowLeft", "ArrowRight", "ArrowRight");
  assert.equal(await orrery(page, "event"), stop, "forward stops at the question");
  await page.evaluate(() => document.activeElement.blur());
  await press(page, "ArrowRight");
  assert.equal(await orrery(page, "event"), stop);
  assert.equal(await focused(page), "answer-1", "the next press leads to the answers");
  assert.equal(await heading(page), QUESTION, "it never answers");
  await press(page, "3");
  await says(page, CONSEQUENCE);
  await page.waitForFunction(() => document.activeElement?.id === "turn");
  assert.equal(await page.locator("[role=status]").first().textContent(), CONSEQUENCE, "it is read out");
  await press(page, "Tab");
  assert.match(await page.evaluate(() => document.activeElement.textContent), /^Why not/);
  await press(page, "Tab");
  assert.equal(await focused(page), "next-question");
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("sees only what B knows, and everything again", async () => {
  const { page, context, faults } = await visit();
  const eyes = page.getByRole("button", { name: /what B knows$/i });
  await eyes.click();
  await page.locator("[aria-pressed=true]").waitFor();
  // B was not told that A crashed.
  await page.waitForFunction(() => !document.getElementById("run-so-far").textContent.includes("Crash"));
  await eyes.click();
  await page.waitForFunction(() => document.getElementById("run-so-far").textContent.includes("Crash"));
  await page.getByRole("button", { name: "Commit" }).click();
  await says(page, CONSEQUENCE);
  assert.deepEqual(await faults(), []);
  await context.close();
});

const SCREENS = [
  { name: "a laptop" },
  { name: "dark", theme: "dark" },
  { name: "a phone", width: 390, height: 844 },
  { name: "a laptop at twice its size", width: 683, height: 328 },
  { name: "a small phone", width: 320, height: 568 },
];

for (const { name, ...screen } of SCREENS) {
  test(`can be used by everybody: ${name}`, async () => {
    const { page, context, faults } = await visit(screen);
    await says(page, QUESTION);
    assert.deepEqual(await axe(page), []);
    assert.ok((await overflow(page)) <= 0, "the page scrolls sideways");
    const apart = await page.$$eval(".answers .answer", (all) => {
      const boxes = all.map((answer) => answer.getBoundingClientRect());
      return boxes.every((box, place) => boxes.slice(place + 1).every((other) => box.right <= other.left || box.bottom <= other.top));
    });
    assert.ok(apart, "answers lie on each other");
    const last = await page.locator(".answers .answer").last().boundingBox();
    const { height = 657 } = screen;
    // The smallest phone has no room for both the picture and the answers.
    if (screen.width !== 320) assert.ok(last.y + last.height <= height, "the answers are not on the first screen");
    await page.getByRole("button", { name: "Commit" }).click();
    await says(page, CONSEQUENCE);
    await page.getByText("Why not commit?").click();
    assert.deepEqual(await axe(page), []);
    assert.ok((await overflow(page)) <= 0, "the page scrolls sideways");
    assert.deepEqual(await faults(), []);
    await context.close();
  });
}

test("a cut is drawn by pressing lanes or by arrow keys, and is an answer", async () => {
  const { page, context, faults } = await visit({ path: "/#question=chandy-lamport/token-ring/1" });
  await says(page, "In which cut does no process have the token?");
  const handle = page.getByRole("slider", { name: "The cut at process C" });
  const most = await handle.inputValue();
  await handle.focus();
  await press(page, "ArrowLeft");
  assert.equal(Number(await handle.inputValue()), most - 1);
  const lane = await handle.boundingBox();
  const sheet = await page.locator(".sheet canvas").boundingBox();
  // Before all of its events.
  await page.mouse.click(sheet.x + 152, lane.y + lane.height / 2);
  await page.waitForFunction(() => document.getElementById("handle-2").value === "1");
  assert.deepEqual(await axe(page), []);
  await page.getByRole("button", { name: "Your cut" }).click();
  await page.locator("#own-cut small", { hasText: "your answer" }).waitFor();
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("all tools are one button away, and remembered", async () => {
  const { page, context, faults } = await visit();
  const stop = await orrery(page, "event");
  await page.locator(".top-end").getByRole("button", { name: "All tools" }).click();
  await page.locator("canvas.diagram").waitFor();
  assert.equal(await orrery(page, "event"), stop, "the run is another");
  await page.goto(site.base);
  await ready(page);
  await page.locator("canvas.diagram").waitFor();
  await page.getByRole("button", { name: "Simple view" }).click();
  await page.locator(".sheet").waitFor();
  await page.goto(`${site.base}?again`);
  await ready(page);
  await says(page, QUESTION);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("who was sent a run gets all tools", async () => {
  const { page: first, context: other } = await open(site);
  await press(first, "ArrowRight");
  await first.waitForFunction(() => location.hash.length > 1);
  const path = await first.evaluate(() => `/${location.hash}`);
  await other.close();
  const { page, context, faults } = await visit({ path });
  await page.locator("canvas.diagram").waitFor();
  assert.equal(await page.locator(".sheet").count(), 0);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("every step that a person takes is painted", async () => {
  const { page, context } = await visit();
  const picture = () => page.$eval(".sheet canvas", (canvas) => canvas.toDataURL());
  const before = await picture();
  await press(page, "ArrowLeft");
  await painted(page);
  assert.notEqual(await picture(), before);
  await context.close();
});

test("on a phone the reason for a long answer leaves the buttons of time free", async () => {
  const { page, context } = await visit({ width: 390, height: 844, path: "/#question=hotstuff/two-blocks/1" });
  await page.getByRole("button", { name: "The one with x=5" }).click();
  const reason = await page.locator("summary", { hasText: "Why not" }).boundingBox();
  const last = await page.locator(".foot .go:visible").last().boundingBox();
  assert.ok(last.x + last.width <= reason.x, `${last.x + last.width} > ${reason.x}`);
  await context.close();
});
