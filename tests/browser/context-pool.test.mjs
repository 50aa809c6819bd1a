// A test that borrows a context finds none of the tabs, storage, or permissions of the test before it.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { open, orrery, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const openText = (options) => open(site, { path: "/version.txt", wait: false, ...options });

const surroundings = (page) =>
  page.evaluate(async () => ({
    stored: [localStorage.length, sessionStorage.length, document.cookie],
    clipboard: (await navigator.permissions.query({ name: "clipboard-read" })).state,
    size: [innerWidth, innerHeight],
    isDark: matchMedia("(prefers-color-scheme: dark)").matches,
    reducesMotion: matchMedia("(prefers-reduced-motion)").matches,
    history: [history.length, navigation.currentEntry.index],
  }));

test("a context that is lent again looks like a new one", async () => {
  const first = await openText({ width: 800 });
  await first.context.grantPermissions(["clipboard-read"]);
  await first.context.newPage();
  await first.page.evaluate(() => {
    localStorage.early = sessionStorage.early = document.cookie = "left=behind";
    addEventListener("pagehide", () => (localStorage.late = "left behind"));
    history.pushState(null, "");
  });
  await first.context.close();

  const screen = { width: 390, height: 844, theme: "dark", reducedMotion: false };
  const again = await openText(screen);
  const fresh = await openText({ ...screen, hasOwnContext: true });
  assert.ok(again.page.context() === first.page.context());
  assert.equal(again.context.pages().length, 1);
  assert.deepEqual(await surroundings(again.page), await surroundings(fresh.page));
  await Promise.all([again.context.close(), fresh.context.close()]);
});

test("pages that are open at once share no storage, and neither may change its context for good", async () => {
  const one = await openText();
  await one.page.evaluate(() => (localStorage.mine = "yes"));
  const other = await openText();
  assert.equal(await other.page.evaluate(() => localStorage.length), 0);
  await assert.rejects(one.page.context().setOffline(true), /hasOwnContext/);
  await assert.rejects(one.page.clock.install(), /hasOwnContext/);
  await Promise.all([one.context.close(), other.context.close()]);
});

test("a borrowed tab runs the program without downloading its parts, unless its test intercepts requests", async () => {
  async function downloadedParts(more) {
    const addresses = [];
    const prepare = async (page) => {
      page.on("request", (request) => addresses.push(request.url()));
      await more?.(page);
    };
    const { page, context, faults } = await open(site, { prepare });
    await orrery(page, "load", { algorithm: "paxos" });
    assert.ok((await orrery(page, "summary")).events > 0);
    assert.deepEqual(await faults(), []);
    await context.close();
    return addresses.filter((address) => address.includes("/parts/"));
  }
  assert.deepEqual(await downloadedParts(), []);
  assert.notDeepEqual(await downloadedParts((page) => page.route("**/nothing", (route) => route.abort())), []);
});
