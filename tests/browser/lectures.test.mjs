// Lectures: given with a remote control's keys, made of what is shown, voted on by phone; and homework of a whole class.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { axe, goTo, open, overflow, painted, press, start } from "./harness.mjs";
import { firstQuestion, narrates } from "./texts.mjs";
import { useTheme } from "./themes.mjs";

const QUESTION = "two-phase-commit/both-voted-yes/1";
const { answers, consequence } = firstQuestion();

let site;
before(async () => (site = await start()));
after(() => site?.close());

const button = (page, name) => page.getByRole("button", { name, exact: true });

test("a lecture is given from Teach: its question, its steps, its votes", async () => {
  const { page, context, faults } = await open(site, { width: 1280, height: 720 });
  await goTo(page, "Teach");
  await button(page, "Present: Transactions").click();
  await page.locator(".room-slide h2", { hasText: "Every participant has voted yes" }).waitFor();
  assert.deepEqual(await axe(page), []);
  await press(page, "PageDown");
  await page.locator("h1", { hasText: "What can B do now?" }).waitFor();
  assert.equal(await page.locator(".room-slide").count(), 0);
  await press(page, "v");
  await button(page, `Add 10 votes for “${answers[2].text}”`).click();
  await button(page, "Vote again after discussion").click();
  await button(page, `Add one vote for “${answers[2].text}”`).click();
  assert.match(await page.locator(".room-votes").innerText(), /10 → 1/);
  assert.deepEqual(await axe(page), []);
  await press(page, "v", "PageDown", "PageDown");
  await narrates(page, consequence);
  await press(page, "PageDown");
  await page.waitForFunction((headline) => !headline.includes(document.querySelector("h1").textContent), consequence);
  await press(page, "Escape");
  await goTo(page, "Teach");
  await button(page, "Continue at slide 2").waitFor();
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a lecture of one's own is kept, and goes through its link", async () => {
  const { page, context, faults } = await open(site, { path: `/#question=${QUESTION}`, view: null });
  await page.locator("button.answer").first().waitFor();
  await press(page, "F4");
  await page.getByLabel("Title", { exact: true }).fill("Monday");
  await page.getByLabel("Title", { exact: true }).press("Tab");
  await page.getByLabel("Speaker notes (hidden from the audience)").fill("Let them vote first.");
  await page.getByLabel("Speaker notes (hidden from the audience)").press("Tab");
  await painted(page);
  const kept = JSON.parse(await page.evaluate(() => localStorage.getItem("orrery.lectures")));
  assert.deepEqual(kept, [{ title: "Monday", steps: [{ show: { question: QUESTION }, minutes: 2, note: "Let them vote first." }] }]);
  assert.deepEqual(await axe(page), []);
  assert.equal(await overflow(page), 0);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a phone votes: the answer fills its screen, and the outcome waits until it was shown", async () => {
  const { page, context, faults } = await open(site, { width: 390, height: 844, view: null, path: `/?vote=1#question=${QUESTION}` });
  await page.locator("#answer-2").click();
  const vote = page.getByRole("region", { name: "Your vote" });
  await vote.waitFor();
  for (const theme of ["light", "dark"]) {
    await useTheme(page, theme);
    await vote.getByRole("img", { name: "Orange triangle" }).waitFor();
    assert.equal(await vote.getByRole("status").textContent(), answers[1].text);
    assert.equal(await page.locator("h1", { hasText: "What can B do now?" }).count(), 1);
    assert.deepEqual(await axe(page), [], theme);
  }
  await button(page, "Change my vote").click();
  await page.locator("#answer-3").click();
  await button(page, "Show the answer").click();
  await narrates(page, consequence);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("what a class has handed in is marked at once", async () => {
  const { page, context, faults } = await open(site, { path: "/?page=teach" });
  const links = readFileSync(new URL("../../examples/handed-in.txt", import.meta.url), "utf8");
  await page.getByLabel("Paste the submission links, or the emails that contain them").fill(links);
  await button(page, "Grade submissions").click();
  await page.getByRole("row", { name: "Berta All or nothing 1 of 11", exact: true }).getByRole("button").click();
  await page.getByRole("row", { name: "Carl All or nothing 0 of 11", exact: true }).waitFor();
  const missed = page.getByRole("region", { name: "What the class missed" });
  assert.deepEqual(await missed.getByRole("columnheader").allTextContents(), ["Question", "Wrong", "Left out", "Most common mistake"]);
  assert.deepEqual((await missed.locator("tbody tr").first().getByRole("cell").allInnerTexts()).slice(0, 2).map(Number), [1, 0]);
  assert.equal(await missed.getByRole("rowheader").count(), 11);
  await missed.getByText("0 of 2 students got every question right.").waitFor();
  assert.deepEqual(await axe(page), []);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the frame that Share writes asks its question, and scripts get the calm picture", async () => {
  const { page, context, faults } = await open(site, { width: 960, height: 620, path: `/#question=${QUESTION}`, view: null });
  await page.locator("button.answer").first().waitFor();
  assert.match(await page.evaluate(() => orrery.svg({ view: "watch" })), new RegExp(`>What can B do now\\?<[^]*>${answers[2].text}<`));
  assert.equal(await page.evaluate(async () => (await orrery.png({ view: "watch" })).type), "image/png");
  await press(page, "y");
  const html = await page.getByLabel("HTML to embed").inputValue();
  await page.goto(html.match(/src="([^"]+)"/)[1].replaceAll("&amp;", "&"));
  await page.locator(".is-embedded button#answer-3").click();
  await narrates(page, consequence);
  assert.deepEqual(await faults(), []);
  await context.close();
});
