// The ways from the home page to a guide, a run, and a lesson. What search finds is tested in src/explore/answer/tests.rs.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { axe, open, orrery, press, reloadedBy, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const contents = (page) => page.getByRole("navigation", { name: "Contents" });

test("the home page lists the algorithms, and leads to a run, its idea, and its guide", async () => {
  const { page, context, faults } = await open(site, { view: null, height: 657 });
  await page.getByText("Orrery is an interactive textbook").waitFor();
  const heading = await contents(page).getByRole("heading", { name: /^The \d+ algorithms$/ }).boundingBox();
  assert.ok(heading.y + heading.height <= 657, "the first screen shows that the list follows");
  assert.equal(await contents(page).getByRole("link", { name: "Raft", exact: true }).last().getAttribute("href"), "guides/raft/");

  await reloadedBy(page, () => contents(page).getByRole("link", { name: "Run Raft", exact: true }).click());
  assert.equal((await orrery(page, "scenario")).origin, "cold-start");
  assert.equal(await contents(page).count(), 0);

  await page.locator(".card-link").click();
  await page.getByRole("link", { name: "Read the whole guide" }).waitFor();
  await page.waitForFunction(() => location.hash.startsWith("#s=") && !location.search.includes("algorithm"));
  assert.match(await page.locator(".card-idea").textContent(), /^The idea.*leader/);
  await press(page, "Escape", "/");
  await page.keyboard.type("election timeout");
  await page.getByRole("option", { selected: true }).filter({ hasText: "Raft" }).waitFor();
  await page.keyboard.press("Enter");
  await page.waitForURL(/guides\/raft\/#electing-a-leader$/);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a lesson opens with its idea, which can be read again", async () => {
  const { page, context, faults } = await open(site, { view: null, width: 390, height: 844 });
  await contents(page).locator("a[href='#lesson=paxos']").click();
  const idea = page.locator(".idea-page");
  await idea.getByRole("heading", { name: "The problem" }).waitFor();
  assert.equal(new URL(page.url()).hash, "#lesson=paxos");
  assert.deepEqual(await axe(page), []);
  await idea.getByRole("button", { name: "Start the questions" }).click();
  await page.waitForFunction(() => /^#lesson=paxos\/\d+$/.test(location.hash));

  await page.locator(".lesson-menu summary").click();
  await page.getByRole("button", { name: "Show the idea" }).click();
  await idea.getByRole("button", { name: "Back to the lesson" }).waitFor();
  await press(page, "Escape");
  await idea.waitFor({ state: "detached" });
  assert.deepEqual(await faults(), []);
  await context.close();
});
