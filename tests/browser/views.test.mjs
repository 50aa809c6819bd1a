// Ways to look at a run with the tools, as docs/tools.md lists them. commands.test.mjs knows that each key does something; these tests
// know what.

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { after, before, test } from "node:test";
import { marks, open, openTool, orrery, press, sentences, start, where } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

/** The events that the diagram shows, by their numbers. */
async function events(page) {
  const found = (await marks(page, "space-time")).filter(({ text }) => /^Step \d+\. /.test(text));
  return new Map(found.map((mark) => [Number(mark.text.match(/\d+/)[0]), mark]));
}

test("the diagram is turned, counts time, shows timestamps, and hides lanes", async () => {
  const { page, context, faults } = await open(site);
  await orrery(page, "load", { algorithm: "two-phase-commit", scenario: "both-voted-yes" });
  await orrery(page, "seek", 4);
  // Events 2 and 3 happen at B and at C, at the same time.
  const pair = async () => {
    const shown = await events(page);
    return [shown.get(2), shown.get(3)];
  };
  let [atB, atC] = await pair();
  assert.ok(atB.y < atC.y);
  const hasRuler = async () => />0 ms</.test(await orrery(page, "svg", { view: "space-time" }));
  assert.equal(await hasRuler(), false);
  // The wait before event 7 is much longer than the flight of a message.
  const waitInFlights = async () => {
    await orrery(page, "seek", 7);
    const shown = await events(page);
    await orrery(page, "seek", 4);
    return (shown.get(7).x - shown.get(6).x) / (shown.get(2).x - shown.get(1).x);
  };
  assert.ok((await waitInFlights()) < 2);
  await press(page, "Shift+A");
  assert.equal(await hasRuler(), true);
  assert.ok((await waitInFlights()) > 5, "distances follow simulated time");
  [atB, atC] = await pair();
  assert.ok(Math.abs(atB.x - atC.x) < 10, "on the axis of simulated time, they are level");
  await press(page, "o");
  [atB, atC] = await pair();
  assert.ok(Math.abs(atB.y - atC.y) < 10 && atB.x < atC.x, "turned, the lanes are side by side");
  await press(page, "o");
  const hasLamportTimestamps = async () => (await orrery(page, "svg", {})).includes(">2<");
  assert.equal(await hasLamportTimestamps(), false);
  await page.getByRole("group", { name: "Timestamps" }).getByRole("button", { name: "Lamport" }).click();
  assert.equal(await hasLamportTimestamps(), true);
  await press(page, "ArrowDown", "ArrowDown");
  await press(page, "Shift+H");
  assert.deepEqual((await pair()).map(Boolean), [false, true]);
  await press(page, "Shift+U");
  assert.deepEqual((await pair()).map(Boolean), [true, true]);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("charts are told in words and as a table, and found events are visited by key", async () => {
  const { page, context, faults } = await open(site);
  await orrery(page, "load", { algorithm: "two-phase-commit", scenario: "both-voted-yes" });
  await orrery(page, "seek", 1);
  await press(page, "Shift+D");
  assert.match(await page.locator("#drawer").getByRole("img").getAttribute("aria-label"), /Messages in flight: PREPARE 2\./);
  await page.getByText("Show as a table").click();
  assert.match(await page.getByRole("table", { name: "At step 1" }).getByRole("row", { name: /in flight/i }).innerText(), /\b2\b/);
  await press(page, "e");
  await page.getByLabel("Filter the steps").fill("timer fires");
  await page.getByLabel("Filter the steps").blur();
  const stops = [];
  for (const key of ["#", "#", "~"]) {
    await press(page, key);
    stops.push(await orrery(page, "event"));
  }
  assert.deepEqual(stops, [7, 8, 7]);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a run of an older version keeps its rules until the current ones are chosen", async () => {
  const { page, context, faults } = await open(site);
  const network = { delay: { constant: { micros: 10_000 } }, loss: 0, duplicate: 0, fifo: true };
  const [warning] = await Promise.all([
    page.waitForEvent("console", (message) => message.type() === "warning"),
    orrery(page, "load", { orrery: 1, algorithm: "raft", title: "Old", plan: { processes: 3, seed: 1, network } }),
  ]);
  assert.match(warning.text(), /^orrery\.load: Opened, but this run uses an older version of the algorithm/);
  const hint = (await openTool(page, "Check")).locator(".shortfalls", { hasText: "Older rules" });
  assert.equal((await orrery(page, "scenario")).plan.rules, 1);
  await hint.getByRole("button", { name: "Rerun with the current rules" }).click();
  assert.equal(await hint.count(), 0);
  assert.equal((await orrery(page, "scenario")).plan.rules, undefined);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the example of two forks opens from its file, and the comparison says who can't tell them apart", async () => {
  const { page, context, faults } = await open(site);
  await press(page, "y");
  const file = fileURLToPath(new URL("../../examples/twin-worlds.orrery.json", import.meta.url));
  await page.getByLabel("Open a file").setInputFiles(file);
  await page.getByRole("dialog").waitFor({ state: "detached" });
  assert.equal((await where(page)).forks, 3, "the run and its two forks");
  await press(page, "Shift+F");
  const comparison = page.getByRole("region", { name: "Fork comparison" });
  assert.match(await comparison.textContent(), /B can tell the runs apart/, "from the run without a fault");
  await comparison.getByRole("combobox", { name: "Compare with" }).selectOption({ label: "A has crashed" });
  assert.match(await comparison.textContent(), /then they diverge\. In run 1: Pause A\. In run 2: Crash A\./);
  assert.doesNotMatch(await comparison.textContent(), /[BCD] can tell the runs apart/);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a fault with numbers goes into the fault script, and a crashed process gets a new disk", async () => {
  const { page, context, faults } = await open(site);
  await orrery(page, "load", { algorithm: "raft", scenario: "cold-start" });
  await press(page, "End", "ArrowDown", "x", "F8");
  const event = await orrery(page, "event");
  assert.match((await sentences(page, event, event))[0], /a new disk/);
  assert.match(JSON.stringify((await orrery(page, "state")).A), /"currentTerm":"0"/);
  await press(page, ".");
  await page.getByRole("dialog", { name: "More faults" }).getByRole("textbox", { name: /^Messages lost/ }).fill("30");
  await press(page, "Tab", "Escape", "f");
  const script = page.getByRole("region", { name: "Scheduled faults" });
  await script.getByRole("searchbox").fill("30%");
  await page.getByRole("button", { name: "Add to the script" }).click();
  assert.match((await script.locator("li p").allInnerTexts()).join("\n"), /A fails to send 30% of its messages/);
  assert.deepEqual(await faults(), []);
  await context.close();
});
