// The page around the run view: a picture that stays in place, popovers, parameters, and what a screen reader gets.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { OPENING, open, orrery, overflow, painted, press, start } from "./harness.mjs";
import { firstQuestion, narrates, shippedStory } from "./texts.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const SCREENS = { "a laptop": { height: 657 }, "a phone": { width: 390, height: 844 } };

async function watch(algorithm, scenario, step, options = {}) {
  const opened = await open(site, { height: 657, view: null, path: "/?view=watch", ...options });
  await orrery(opened.page, "load", { algorithm, scenario });
  await orrery(opened.page, "seek", step);
  await painted(opened.page);
  return opened;
}

const picture = (page) => page.locator(".sheet canvas").boundingBox();
const table = (page) => page.getByRole("table", { name: "State of the processes" });
const focused = (page) => page.evaluate(() => document.activeElement.id);

for (const [name, screen] of Object.entries(SCREENS)) {
  test(`on ${name}, the picture stays in place at every step, and nothing covers the table`, async () => {
    const { page, context, faults } = await watch("raft", "deposed-leader", 0, screen);
    const place = await picture(page);
    for (let step = 1; step <= shippedStory("consensus/raft", "deposed-leader").endsAt; step += 1) {
      await orrery(page, "seek", step);
      assert.deepEqual(await picture(page), place, `step ${step}`);
    }
    await press(page, "ArrowDown", "ArrowDown");
    const [card, beside] = [await page.getByRole("dialog", { name: "B" }).boundingBox(), await picture(page)];
    assert.ok(card.x >= beside.x + beside.width || card.y >= beside.y + beside.height, "the card takes the table's place");
    assert.equal(await overflow(page), 0);
    assert.deepEqual(await faults(), []);
    await context.close();
  });

  test(`on ${name}, the answers are outside the picture, and a question's processes can be inspected but not changed`, async () => {
    const { page, context, faults } = await open(site, { path: OPENING, ...screen });
    const [place, answers] = [await picture(page), await page.locator(".answers").boundingBox()];
    assert.ok(answers.y + answers.height <= place.y || answers.y >= place.y + place.height, JSON.stringify([place, answers]));
    const disc = await page.locator("#mark-process-1").boundingBox();
    await page.mouse.click(disc.x + disc.width / 2, disc.y + disc.height / 2);
    const popover = page.getByRole("dialog", { name: "B" });
    assert.ok((await popover.getByRole("rowheader").count()) > 0);
    assert.equal(await popover.getByRole("group", { name: "Actions" }).count(), 0);
    await press(page, "Escape", "1");
    await narrates(page, `Not quite. ${firstQuestion().consequence}`);
    assert.equal((await picture(page)).y, place.y);
    assert.deepEqual(await faults(), []);
    await context.close();
  });
}

test("a screen reader gets the state as a table and hears what changed, and the keyboard reaches the marks and their variables", async () => {
  const { page, context, faults } = await watch("raft", "cold-start", 0);
  await press(page, "ArrowRight");
  assert.match(await page.locator(".main > [role=status]").textContent(), /RequestVote.* currentTerm of B: 1, was 0\./);
  assert.deepEqual(await table(page).getByRole("rowheader").allTextContents(), ["A", "B", "C", "D", "E"]);
  assert.match(await table(page).getByRole("row").nth(2).textContent(), /^Bcandidate1, was 0/);

  // Tab reaches the discs and the labeled messages, Enter opens one, and Escape returns to it.
  await page.locator(".hub a").last().focus();
  const reached = [];
  while (!reached.at(-1)?.startsWith("mark-message-") && reached.length < 20) {
    await press(page, "Tab");
    reached.push(await focused(page));
  }
  assert.deepEqual(reached.filter((id) => id.startsWith("mark-process-")), [0, 1, 2, 3, 4].map((process) => `mark-process-${process}`));
  await press(page, "Enter");
  const popover = page.getByRole("dialog", { name: "RequestVote" });
  assert.equal(await focused(page), "touched");
  const [value, meaning] = await popover.getByRole("row", { name: /^term / }).getByRole("cell").allTextContents();
  assert.ok(value === "1" && meaning.length > 0, `${value}, ${meaning}`);
  await popover.getByRole("button", { name: /^Drop/ }).waitFor();
  const [box, label] = [await popover.boundingBox(), await page.locator(`#${reached.at(-1)}`).boundingBox()];
  const isApart = (a, b) => a.x + a.width <= b.x || a.y + a.height <= b.y;
  assert.ok(isApart(box, label) || isApart(label, box), "the popover leaves its message visible");
  await press(page, "Escape");
  assert.equal(await popover.count(), 0);
  assert.equal(await focused(page), reached.at(-1));

  await press(page, "ArrowDown", "ArrowDown");
  await page.getByText("All variables").click();
  const pin = page.getByRole("button", { name: /^Pin .* as a column$/ }).first();
  const [, variable] = (await pin.getAttribute("aria-label")).match(/^Pin (.*) as/);
  const column = table(page).getByRole("columnheader", { name: new RegExp(`^${variable}(?!.*as drawn)`) });
  assert.equal(await column.count(), 0);
  await pin.click();
  await column.waitFor({ state: "attached" });
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the steppers change the parameters that a run is about, and the note follows", async () => {
  const { page, context, faults } = await watch("dynamo-quorum", "read-repair", 5);
  await page.getByRole("button", { name: "Settings", exact: true }).click();
  const note = page.locator("#drawer [role=status].consequence");
  const before = await note.textContent();
  await page.getByRole("button", { name: "Decrease Read quorum" }).click();
  await page.locator(".title-line", { hasText: "R = 1" }).waitFor();
  assert.notEqual(await note.textContent(), before);
  assert.equal(await orrery(page, "event"), 5);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the labels of the timeline never overlap, and search finds the legend", async () => {
  const { page, context, faults } = await watch("raft", "figure-8", 20, { width: 1920, height: 1080 });
  await page.locator(".story button").last().click();
  await painted(page);
  const boxes = await page.locator(".stop-label:visible").evaluateAll((labels) => labels.map((label) => label.getBoundingClientRect().toJSON()));
  const isApart = (box, index) => boxes.slice(0, index).every((other) => other.right < box.left || Math.abs(other.top - box.top) >= box.height);
  assert.ok(boxes.length >= 1 && boxes.every(isApart), JSON.stringify(boxes));
  assert.ok(await page.locator(".here .stop-label").isVisible());
  await press(page, "/");
  await page.keyboard.type("legend");
  await page.getByText("Show the legend").first().click();
  assert.match(await page.getByRole("dialog", { name: "Legend" }).textContent(), /Hollow arrowhead/);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the switch chooses Network, which the address keeps, and which goes into a saved picture, a video, and an embedded page", async () => {
  const { page, context, faults } = await watch("raft", "two-crowns", 40);
  const pixels = () => page.$eval(".sheet canvas", (canvas) => canvas.toDataURL());
  const pressed = () => page.getByRole("group", { name: "Picture" }).getByRole("button", { pressed: true }).textContent();
  const [timeline, state] = [await pixels(), await table(page).textContent()];
  assert.equal(await pressed(), "Timeline");
  await page.getByRole("button", { name: "Network", exact: true }).click();
  await painted(page);
  assert.notEqual(await pixels(), timeline);
  assert.equal(await table(page).textContent(), state);
  assert.match(await page.locator("#run-so-far").textContent(), /from [A-E] to [A-E], in flight/);
  await page.waitForURL(/picture=network.*#./);
  await page.reload();
  await page.getByRole("button", { name: "Network", pressed: true }).waitFor();
  await page.evaluate(() => window.orrery.ready);
  await page.getByRole("button", { name: "Timeline", exact: true }).focus();
  await press(page, "Enter");
  assert.equal(await pressed(), "Timeline");
  await page.waitForURL(/picture=timeline/);
  await press(page, "/");
  await page.keyboard.type("network picture");
  await page.getByText("Switch to the Network picture").first().click();
  await page.getByRole("button", { name: "Network", pressed: true }).waitFor();

  await orrery(page, "load", { algorithm: "raft", scenario: "cold-start" });
  await orrery(page, "seek", 7);
  const saved = async (name) => {
    const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name }).click()]);
    return readFile(await download.path());
  };
  await page.getByRole("button", { name: "Network", exact: true }).click();
  await press(page, "Shift+Y");
  assert.match(String(await saved("Save as SVG")), /election timer/, "only Network explains the arcs of timers");
  for (const [label, value] of [["width", "640"], ["height", "360"], ["from step", "6"], ["to step", "7"], ["speed", "4"]]) {
    await page.getByRole("dialog").getByLabel(label).fill(value);
    await press(page, "Tab");
  }
  assert.equal((await saved(/Record a video/)).subarray(0, 4).toString("hex"), "1a45dfa3", "the first bytes of a WebM file");
  await press(page, "Escape", "y");
  await page.getByText("Embed in another page").click();
  const source = /src="([^"]+)"/.exec(await page.getByLabel("HTML to embed").inputValue())[1].replaceAll("&amp;", "&");
  const frame = await open(site, { path: source.slice(site.origin.length), view: null, width: 900, height: 560 });
  await frame.page.getByRole("button", { name: "Network", pressed: true }).waitFor();
  assert.deepEqual([await faults(), await frame.faults()], [[], []]);
  await Promise.all([context.close(), frame.context.close()]);
});

test("on a phone, a ring opens in Network, and only the Timeline's lanes scroll sideways", async () => {
  const { page, context, faults } = await watch("chord", "ten-nodes", 3, SCREENS["a phone"]);
  await page.getByRole("button", { name: "Network", pressed: true }).waitFor();
  await orrery(page, "load", { algorithm: "two-phase-commit", scenario: "one-no" });
  await painted(page);
  assert.ok((await picture(page)).width > 390);
  assert.equal(await overflow(page), 0);
  await page.getByRole("button", { name: "Network", exact: true }).click();
  await painted(page);
  assert.equal((await picture(page)).width, 390);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("on a phone, the moves of a lesson are behind one button, and the picture and the hint stay on the screen", async () => {
  const { page, context, faults } = await open(site, { view: "simple", path: "/#lesson=raft/15", ...SCREENS["a phone"] });
  await page.getByText("Make a move", { exact: true }).click();
  assert.ok((await page.locator(".moves button:visible").count()) > 3);
  for (const part of [page.locator(".sheet canvas"), page.getByRole("button", { name: "Hint" })]) {
    const box = await part.boundingBox();
    assert.ok(box.y + box.height <= 844, JSON.stringify(box));
  }
  assert.deepEqual(await faults(), []);
  await context.close();
});
