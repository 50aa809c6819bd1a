// A first visit: one question in a run, an answer, what follows from it, and nothing that gives it away before.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { OPENING, notice, open, orrery, overflow, press, ready, start, until } from "./harness.mjs";
import { onEachScreen } from "./screens.mjs";
import { firstQuestion, narrates, shippedQuestion } from "./texts.mjs";

const { ask: QUESTION, consequence: CONSEQUENCE, answers: ANSWERS } = firstQuestion();
const [COMMIT, ABORT, WAIT] = ANSWERS.map(({ text }) => text);

let site;
before(async () => (site = await start()));
after(() => site?.close());

/** Opens the page as somebody who has never been there. */
const visit = (options = {}) => open(site, { height: 657, view: null, path: OPENING, ...options });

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

test("the opening question is asked, every step back is painted, and nothing tells the answer", async () => {
  const { page, context, faults } = await visit();
  await says(page, QUESTION);
  assert.deepEqual(await answers(page), [COMMIT, ABORT, WAIT]);
  const stop = await orrery(page, "event");
  const picture = () => page.$eval(".sheet canvas", (canvas) => canvas.toDataURL());
  for (const steps of [0, 1, 2]) {
    const event = stop - steps;
    const sentences = await future(page, event);
    assert.ok(sentences.length > 0, "the run has no future");
    const all = await told(page);
    for (const secret of [...sentences, CONSEQUENCE]) assert.ok(!all.includes(secret), `at ${event} the page says: ${secret}`);
    const before = await picture();
    await press(page, "ArrowLeft");
    assert.notEqual(await picture(), before, `the step back from ${event} isn't painted`);
  }
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a look at what B knows, and then a wrong answer: the run goes on, says what follows, and can be turned", async () => {
  const { page, context, faults } = await visit();
  const eyes = page.getByRole("button", { name: /what B knows$/i });
  await eyes.click();
  await page.locator("[aria-pressed=true]").waitFor();
  // B was not told that A crashed.
  await page.waitForFunction(() => !document.getElementById("run-so-far").textContent.includes("Crash"));
  await eyes.click();
  await page.waitForFunction(() => document.getElementById("run-so-far").textContent.includes("Crash"));

  await page.getByRole("button", { name: COMMIT }).click();
  await narrates(page, CONSEQUENCE);
  assert.deepEqual(await answers(page), [`${COMMIT}You chose`, ABORT, `${WAIT}Correct`]);
  assert.match(await heading(page), /^Not quite\. /);
  assert.equal(await page.locator(".title-line").textContent(), `Two-phase commit · ${QUESTION}`);
  const reason = page.getByText(ANSWERS[0].why);
  assert.ok(!(await reason.isVisible()));
  await page.locator(".reason summary").click();
  assert.ok(await reason.isVisible());
  await press(page, "Escape");
  await page.getByRole("button", { name: "Recover A" }).click();
  const next = shippedQuestion("two-phase-commit/both-voted-yes/2");
  await says(page, next.ask);
  await page.locator("#answer-2").click();
  await narrates(page, `Correct. ${next.consequence}`);
  assert.deepEqual(await answers(page), [next.answers[0].text, `${next.answers[1].text}Correct`]);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the right answer, and the question that follows", async () => {
  const { page, context, faults } = await visit();
  await page.getByRole("button", { name: WAIT }).click();
  await narrates(page, CONSEQUENCE);
  assert.deepEqual(await answers(page), [COMMIT, ABORT, `${WAIT}Correct`]);
  await page.getByRole("button", { name: "Next question" }).click();
  await page.waitForFunction(() => !document.querySelector("h1 .verdict"));
  await until(async () => assert.match(await heading(page), /\?$/));
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the keyboard alone: answers, looks back and comes back", async () => {
  const { page, context, faults } = await visit();
  await says(page, QUESTION);
  const stop = await orrery(page, "event");
  do await press(page, "Tab");
  while (await page.evaluate(() => document.activeElement.closest(".ask") !== null));
  assert.equal(await focused(page), "answer-1", "the answers come right after the question");
  await press(page, "ArrowLeft", "ArrowLeft", "ArrowRight", "ArrowRight");
  assert.equal(await orrery(page, "event"), stop, "forward stops at the question");
  await page.evaluate(() => document.activeElement.blur());
  await press(page, "ArrowRight");
  assert.equal(await orrery(page, "event"), stop);
  assert.equal(await focused(page), "answer-1", "the next press leads to the answers");
  assert.equal(await heading(page), QUESTION, "it never answers");
  await press(page, "3");
  await narrates(page, CONSEQUENCE);
  await page.waitForFunction(() => document.activeElement?.id === "turn");
  assert.ok((await page.locator("[role=status]").first().textContent()).startsWith(`Correct. ${CONSEQUENCE}`), "it is read out");
  await press(page, "Shift+Tab");
  assert.match(await page.evaluate(() => document.activeElement.textContent), /^Explain/);
  await press(page, "Tab");
  await press(page, "Tab");
  assert.equal(await focused(page), "next-question");
  assert.deepEqual(await faults(), []);
  await context.close();
});

/** A laptop, a phone, a laptop at twice its size, and a small phone. */
const SCREENS = [[1366, 657], [390, 844], [683, 328], [320, 568]];

test("the answers and the reason fit every screen", async () => {
  const { page, context, faults } = await visit();
  const assertNoOverflow = async ({ name }) => assert.ok((await overflow(page)) <= 0, `the page scrolls sideways at ${name}`);
  await says(page, QUESTION);
  await onEachScreen(page, SCREENS, async ({ width, height, name }) => {
    await assertNoOverflow({ name });
    const apart = await page.$$eval(".answers .answer", (all) => {
      const boxes = all.map((answer) => answer.getBoundingClientRect());
      return boxes.every((box, place) => boxes.slice(place + 1).every((other) => box.right <= other.left || box.bottom <= other.top));
    });
    assert.ok(apart, `answers lie on each other at ${name}`);
    const last = await page.locator(".answers .answer").last().boundingBox();
    // The smallest phone has no room for both the picture and the answers.
    if (width !== 320) assert.ok(last.y + last.height <= height, `the answers are not on the first screen at ${name}`);
  });

  await page.getByRole("button", { name: COMMIT }).click();
  await narrates(page, CONSEQUENCE);
  await page.locator(".reason summary").click();
  await onEachScreen(page, SCREENS, assertNoOverflow);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a cut is drawn by pressing lanes or by arrow keys, and is an answer", async () => {
  const { page, context, faults } = await visit({ path: "/#question=chandy-lamport/token-ring/1" });
  await says(page, shippedQuestion("chandy-lamport/token-ring/1").ask);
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
  await page.getByRole("button", { name: "Your cut" }).click();
  await page.locator("#own-cut small", { hasText: "You chose" }).waitFor();
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the tools are one button away once the question is answered, and the next visit starts without them", async () => {
  const { page, context, faults } = await visit();
  const [tools, drawer] = [page.getByRole("button", { name: "Tools", exact: true }), page.locator("#drawer")];
  assert.equal(await tools.getAttribute("aria-disabled"), "true");
  await tools.press("Enter");
  await until(async () => assert.match(await notice(page), /answer the question first/));
  assert.equal(await drawer.count(), 0);
  await page.getByRole("button", { name: WAIT }).click();
  await narrates(page, CONSEQUENCE);
  const stop = await orrery(page, "event");
  await tools.click();
  await drawer.getByRole("region", { name: "Steps", exact: true }).waitFor();
  assert.equal(await orrery(page, "event"), stop, "the run is another");
  await page.goto(`${site.base}?view=simple`);
  await ready(page);
  await says(page, QUESTION);
  assert.equal(await drawer.count(), 0);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("who was sent a run gets the drawer only if the link asks for it", async () => {
  const { page: first, context: other } = await open(site);
  await press(first, "ArrowRight");
  const [link, event] = [await orrery(first, "link"), await orrery(first, "event")];
  await other.close();
  for (const [query, tools] of [["", []], ["?view=watch", []], ["?view=simple", []], ["?view=tools", ["Steps"]], ["?tool=check", ["Check"]]]) {
    const { page, context, faults } = await visit({ path: `/${query}${link}` });
    await page.locator(".sheet canvas").waitFor();
    assert.deepEqual([await page.locator(".tool h2").allTextContents(), await orrery(page, "event")], [tools, event], query);
    assert.deepEqual(await faults(), []);
    await context.close();
  }
});

test("on a phone the reason for a long answer leaves the buttons of time free", async () => {
  const { page, context } = await visit({ width: 390, height: 844, path: "/#question=hotstuff/two-blocks/1" });
  await page.locator("button#answer-1").click();
  const reason = await page.locator(".reason summary").boundingBox();
  const buttons = await page.locator(".bar-playback").boundingBox();
  assert.ok(reason.y + reason.height <= buttons.y && reason.x + reason.width <= 390, JSON.stringify({ reason, buttons }));
  await context.close();
});
