// The page begins with a part of its program; the tools follow, or do not.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { open, painted, start } from "./harness.mjs";

const TOOLS = "**/tools-*.wasm";
const LATE = "check the connection";

let site;
before(async () => {
  site = await start();
});
after(() => site.close());

const search = (page) => page.getByRole("combobox", { name: "Search" });
const booted = (page) => page.waitForFunction(() => document.documentElement.dataset.boot === "ready");

test("the first question is answered before the tools have arrived, and what needs them waits", async () => {
  let release;
  const held = new Promise((done) => (release = done));
  const prepare = (page) =>
    page.route(TOOLS, async (route) => {
      await held;
      await route.continue();
    });
  const { page, faults } = await open(site, { view: null, wait: false, prepare });
  await booted(page);
  await page.getByRole("button", { name: "Only wait" }).click();
  await page.getByText("Recover A").waitFor();
  await page.keyboard.press("g");
  assert.equal(await search(page).count(), 0);
  release();
  await search(page).waitFor();
  assert.deepEqual(await faults(), []);
  await page.context().close();
});

test("tools that did not arrive are said, and asked for again", async () => {
  let broken = true;
  const prepare = (page) => page.route(TOOLS, (route) => (broken ? route.abort() : route.continue()));
  const { page } = await open(site, { view: null, wait: false, prepare });
  await booted(page);
  await page.getByRole("alert").getByText(LATE).waitFor();
  assert.match(await page.evaluate(() => orrery.ready.catch((error) => error.message)), new RegExp(LATE));
  broken = false;
  await page.keyboard.press("g");
  await search(page).waitFor();
  await page.context().close();
});

test("a link that needs the tools says why it does not open", async () => {
  const prepare = (page) => page.route(TOOLS, (route) => route.abort());
  const { page } = await open(site, { path: "/#question=paxos/basic/1", wait: false, prepare });
  await page.getByText(LATE).waitFor();
  await page.context().close();
});

test("a page that was idle for a while needs no connection", async () => {
  let texts;
  const prepare = (page) => void (texts = page.waitForResponse(/texts-\w+\.json/));
  const { page, faults } = await open(site, { view: null, prepare });
  await texts;
  await painted(page);
  await page.context().setOffline(true);
  await page.evaluate(() => (location.hash = "#question=raft/split-vote/1"));
  await page.getByText("A new election").first().waitFor();
  await page.keyboard.press("/");
  await search(page).fill("split brain");
  await page.getByRole("option", { name: /split brain/i }).first().waitFor();
  // The browser asks for the page's icon at each new address.
  assert.deepEqual((await faults()).filter((fault) => !fault.includes("/icon-")), []);
  await page.context().close();
});
