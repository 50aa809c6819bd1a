// Explore: whoever knows half a name, or none, finds a run; by search or by chapter, with the keyboard alone, on any screen.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { axe, open, orrery, overflow, painted, press, start, until } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const search = (page) => page.getByRole("combobox", { name: "Search" });
const chosen = (page) => page.getByRole("listbox", { name: "Search results" }).getByRole("option", { selected: true });
const origin = async (page) => (await orrery(page, "scenario")).origin;

/** Opens the search and waits for the texts that are fetched for it. */
async function searching(page) {
  await press(page, "/");
  await search(page).waitFor();
  await painted(page);
}

test("typing mistakes do not matter, and Enter opens what is meant", async () => {
  const { page, context, faults } = await open(site);
  for (const [typed, found] of [["splt brian", /split.brain/i], ["exatcly once", /exactly.once/i], ["CAP", /CAP/], ["lamprt clok", /Lamport/]]) {
    await searching(page);
    await page.keyboard.type(typed);
    await chosen(page).filter({ hasText: found }).waitFor();
    await press(page, "Escape");
    await page.getByRole("dialog").waitFor({ state: "detached" });
  }
  await searching(page);
  await page.keyboard.type("two leadres");
  await chosen(page).filter({ hasText: "Raft" }).waitFor();
  await press(page, "ArrowDown", "ArrowUp", "Enter");
  await page.getByRole("dialog").waitFor({ state: "detached" });
  assert.equal(await origin(page), "two-crowns");
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the arrows choose among all answers, and a concept leads to its runs", async () => {
  const { page, context, faults } = await open(site);
  await searching(page);
  await page.keyboard.type("quorum");
  await chosen(page).filter({ hasText: "Quorum" }).waitFor();
  const first = await chosen(page).textContent();
  await press(page, "ArrowDown");
  assert.notEqual(await chosen(page).textContent(), first);
  await press(page, "ArrowUp", "ArrowUp");
  assert.ok(await chosen(page).isVisible(), "the last answer is chosen and in sight");
  const concept = page.getByRole("group", { name: "Concepts" }).getByRole("option").first();
  while ((await concept.getAttribute("aria-selected")) !== "true") await press(page, "ArrowDown");
  await press(page, "Enter");
  await page.getByRole("heading", { name: "Quorum" }).waitFor();
  await press(page, "ArrowDown");
  assert.ok(await page.evaluate(() => document.activeElement.matches(".run")), "the arrow leads from the search to the cards");
  await press(page, "Enter");
  await page.getByRole("dialog").waitFor({ state: "detached" });
  assert.notEqual(await origin(page), "two-crowns");
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("with the arrows from card to card, back to the search, and out", async () => {
  const { page, context, faults } = await open(site);
  await press(page, "g", "ArrowDown");
  const focused = () => page.evaluate(() => document.activeElement.querySelector(":scope > b")?.textContent ?? document.activeElement.tagName);
  const first = await focused();
  await press(page, "ArrowRight");
  const second = await focused();
  assert.notEqual(second, first);
  await press(page, "ArrowDown", "ArrowUp");
  assert.equal(await focused(), second);
  await press(page, "ArrowLeft");
  assert.equal(await focused(), first);
  await press(page, "ArrowUp");
  assert.equal(await focused(), "INPUT");
  await press(page, "ArrowDown", "/");
  assert.equal(await focused(), "INPUT");
  await press(page, "Escape");
  assert.equal(await page.getByRole("dialog").count(), 0);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("pictures are drawn for the cards in sight, and for others when they come into sight", async () => {
  const { page, context, faults } = await open(site);
  await press(page, "g");
  const drawn = () => page.locator(".thumbnail > svg").count();
  const all = await page.locator(".thumbnail").count();
  await page.locator(".thumbnail > svg").first().waitFor();
  await page.waitForFunction(() => {
    const seen = [...document.querySelectorAll(".thumbnail")].filter((one) => {
      const { top, bottom } = one.getBoundingClientRect();
      return bottom > 0 && top < innerHeight;
    });
    return seen.every((one) => one.firstElementChild);
  });
  assert.ok((await drawn()) < all, "cards out of sight were drawn too");
  await page.locator(".run").last().scrollIntoViewIfNeeded();
  await page.locator(".thumbnail").last().locator("> svg").waitFor();
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("with the drawer closed, a card leads to its question", async () => {
  const { page, context, faults } = await open(site, { view: "simple" });
  await press(page, "g");
  await page.getByRole("navigation", { name: "Chapters" }).getByRole("button", { name: "Consensus" }).press("Enter");
  const card = page.locator(".run", { hasText: "?" }).first();
  const asks = await card.locator("> span:not(.thumbnail)").textContent();
  await card.press("Enter");
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await until(async () => {
    const question = await page.locator("h1").textContent();
    assert.ok(asks.endsWith(question), `the card asks “${asks}”, the run “${question}”`);
  });
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a term of the field explains itself where it stands", async () => {
  const { page, context, faults } = await open(site);
  await press(page, "a");
  const term = page.locator(".term", { hasText: "Safety" });
  await term.locator("summary").press("Enter");
  await term.getByText(/nothing bad/).waitFor();
  assert.deepEqual(await axe(page), []);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("what nobody knows is said to be unknown, and the chapters are still there", async () => {
  const { page, context, faults } = await open(site);
  await press(page, "g");
  await page.keyboard.type("xyzzyplugh");
  await page.getByText("Orrery doesn't cover “xyzzyplugh.”").waitFor();
  await press(page, "Enter", "Escape");
  assert.ok(await page.getByRole("dialog", { name: "Explore" }).isVisible());
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("without the fetched texts there are still algorithms, runs and commands", async () => {
  const prepare = (page) => page.route("**/explore/*.txt", (route) => route.fulfill({ status: 200, body: "" }));
  const { page, context, faults } = await open(site, { prepare });
  await Promise.all([page.waitForResponse("**/explore/former-titles.txt"), searching(page)]);
  await page.keyboard.type("raft");
  await chosen(page).filter({ hasText: "Raft" }).waitFor();
  assert.deepEqual(await faults(), []);
  await context.close();
});

const SCREENS = [
  { name: "a laptop" },
  { name: "dark", theme: "dark" },
  { name: "a phone", width: 390, height: 844 },
  { name: "a phone, dark", width: 390, height: 844, theme: "dark" },
  { name: "a laptop at 200 %", width: 683, height: 329 },
];

for (const { name, ...screen } of SCREENS) {
  test(`Explore can be used by everybody: ${name}`, async () => {
    const { page, context, faults } = await open(site, screen);
    await press(page, "g");
    await page.locator(".thumbnail > svg").first().waitFor();
    const wider = () => page.$eval("[role=dialog]", (dialog) => dialog.scrollWidth - dialog.clientWidth);
    for (const step of ["cards", "search", "concepts"]) {
      if (step === "search") {
        await searching(page);
        await page.keyboard.type("two leaders");
        await chosen(page).waitFor();
      }
      if (step === "concepts") {
        await press(page, "Escape");
        await page.getByRole("navigation", { name: "Chapters" }).getByRole("button", { name: "Concepts" }).press("Enter");
        await page.getByRole("heading", { name: "Concepts" }).waitFor();
      }
      assert.deepEqual(await axe(page), [], step);
      assert.ok((await overflow(page)) <= 0 && (await wider()) <= 0, `${step}: scrolls sideways`);
    }
    assert.deepEqual(await faults(), []);
    await context.close();
  });
}
