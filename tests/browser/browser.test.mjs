// The page as one page of a browser: its history, its screens, its fingers, and a focus that is never out of sight.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { addressed, marks, open, openTool, orrery, painted, press, ready, start, until, where } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const origin = async (page) => (await orrery(page, "scenario")).origin;

test("Back and Forward go between the runs that were opened, each where it was left", async () => {
  const { page, context, faults } = await open(site);
  const first = await orrery(page, "event");
  // By a script, by the Scenarios tab, and by a link in the address.
  await press(page, "ArrowRight", "ArrowRight");
  await orrery(page, "load", { algorithm: "raft", scenario: "gap" });
  await press(page, "End", "g");
  const left = await orrery(page, "event");
  await page.getByRole("link", { name: /^An old entry on a majority of the servers/ }).first().press("Enter");
  await page.waitForFunction(() => orrery.scenario().origin === "figure-8");
  const seen = [await origin(page)];
  const go = async (way) => {
    await page.evaluate((way) => history[way](), way);
    await page.waitForFunction((last) => orrery.scenario().origin !== last, seen.at(-1));
    seen.push(await origin(page));
  };
  const list = page.getByRole("heading", { name: "Raft scenarios" });
  await page.goBack();
  await list.waitFor();
  await go("back");
  assert.equal(await orrery(page, "event"), left);
  await go("back");
  assert.equal(await orrery(page, "event"), first + 2);
  await go("forward");
  await page.goForward();
  await list.waitFor();
  await go("forward");
  assert.deepEqual(seen, ["figure-8", "gap", "two-crowns", "gap", "figure-8"]);
  // Steps add nothing.
  const length = await page.evaluate(() => history.length);
  await press(page, "ArrowRight", "ArrowRight");
  await addressed(page);
  assert.equal(await page.evaluate(() => history.length), length);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a reload keeps every future, the abandoned one in sight, and a run that no link holds", async () => {
  const { page, context, faults } = await open(site);
  const run = await orrery(page, "scenario");
  await press(page, "2", "ArrowDown", "x", "ArrowRight", "Escape");
  await page.waitForFunction(() => location.hash === orrery.link());
  const state = async () => ({ ...(await where(page)), forks: await orrery(page, "forks"), picture: await orrery(page, "svg", {}) });
  const before = await state();
  await page.reload();
  await ready(page);
  assert.deepEqual(await state(), before);

  assert.notEqual(await page.evaluate(() => typeof history.state), "string");
  await page.evaluate((run) => {
    const fault = (process) => ({ fault: { slow: { process, percent: 101 + Math.floor(Math.random() * 9000) } } });
    run.branches = [{ name: "main", decisions: Array.from({ length: 9000 }, (_, after) => ({ after, action: fault(after % 5) })) }];
    orrery.load(run);
  }, run);
  assert.equal(await orrery(page, "link"), "", "it is too long for a link");
  await page.waitForFunction(() => typeof history.state === "string");
  // The digest covers all that is recorded, and the page looks further ahead than a script does.
  await orrery(page, "record", 9_500);
  const long = await where(page);
  await page.reload();
  await ready(page);
  await orrery(page, "record", 9_500);
  assert.deepEqual(await where(page), long);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a panel that was closed ignores a new size of the window, and pictures are sharp on another screen", async () => {
  const { page, context, faults } = await open(site);
  await orrery(page, "load", { algorithm: "abd-register", scenario: "no-write-back" });
  for (const key of ["Shift+X", "Shift+X"]) {
    await press(page, key);
    await page.getByRole("region", { name: "Client history" }).waitFor();
    await press(page, "Escape");
    await page.setViewportSize({ width: 1200 + Math.floor(Math.random() * 50), height: 700 });
    await painted(page);
  }
  await page.evaluate(() => dispatchEvent(new Event("resize")));

  const session = await context.newCDPSession(page);
  const ratios = () =>
    page.$$eval("canvas", (all) => all.filter((one) => one.clientWidth).map((one) => Math.round((100 * one.width) / one.clientWidth) / 100));
  await until(async () => assert.deepEqual([...new Set(await ratios())], [1]));
  for (const deviceScaleFactor of [2, 1.5, 1]) {
    // An emulated screen tells the page of its ratio only together with another size.
    const width = 1366 + 10 * deviceScaleFactor;
    await session.send("Emulation.setDeviceMetricsOverride", { width, height: 768, deviceScaleFactor, mobile: false });
    await page.waitForFunction((ratio) => devicePixelRatio === ratio, deviceScaleFactor);
    const fits = (ratio) => Math.abs(ratio - deviceScaleFactor) < 0.02;
    await until(async () => assert.ok((await ratios()).every(fits), `${await ratios()} at ${deviceScaleFactor}`));
  }
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the playhead can be dragged on the diagram and lets go, and a swipe stays on the page", async () => {
  const { page, context, faults } = await open(site);
  const { event } = await where(page);
  const head = (await marks(page, "space-time")).find(({ text }) => text === "now");
  assert.ok(head, "the playhead is not to be found");
  await page.mouse.move(head.x, head.y);
  await page.mouse.down();
  await page.mouse.move(head.x - 60, head.y, { steps: 6 });
  await painted(page);
  const back = await orrery(page, "event");
  assert.ok(back < event, `dragged left from ${event} to ${back}`);
  await page.mouse.up();
  await page.mouse.move(head.x + 40, head.y, { steps: 4 });
  await painted(page);
  assert.equal(await orrery(page, "event"), back, "the playhead follows although it was let go");

  assert.equal(await page.$eval("html", (root) => getComputedStyle(root).overscrollBehaviorX), "none");
  await page.evaluate(() => {
    globalThis.kept = [];
    addEventListener("wheel", ({ defaultPrevented }) => kept.push(defaultPrevented), { passive: true });
  });
  for (const picture of ["Network", "Timeline"]) {
    await page.getByRole("button", { name: picture, exact: true }).click();
    const box = await page.locator(".sheet canvas").boundingBox();
    await page.mouse.move(box.x + box.width / 4, box.y + box.height / 2);
    await page.mouse.wheel(-200, 0);
  }
  await page.waitForFunction(() => kept.length > 1);
  assert.deepEqual(await page.evaluate(() => [...new Set(kept)]), [true], "the browser swipes too");
  assert.deepEqual(await faults(), []);
  await context.close();
});

// A telephone, and a laptop at 200 % and at 400 %.
for (const [width, height] of [[390, 844], [683, 328], [341, 164]]) {
  test(`what has the focus is in sight at ${width} × ${height}`, async () => {
    const { page, context, faults } = await open(site, { width, height });
    const hidden = [];
    // Nothing selected; then a process, whose verbs are at hand; and a notice.
    for (const keys of [[], ["ArrowDown"], ["Shift+U"]]) {
      await press(page, ...keys);
      await page.evaluate(() => (document.activeElement?.blur(), scrollTo(0, 0)));
      for (const way of ["Tab", "Shift+Tab"]) {
        await page.evaluate(() => (globalThis.visited = new Set()));
        for (let turn = 0; turn < 75; turn++) {
          await page.keyboard.press(way);
          const { under, hasGoneRound } = await page.evaluate(() => {
            const one = document.activeElement;
            if (one === document.body) return {};
            const hasGoneRound = globalThis.visited.has(one);
            globalThis.visited.add(one);
            const { left, top, right, bottom } = one.getBoundingClientRect();
            const [x, y] = [(Math.max(left, 0) + Math.min(right, innerWidth)) / 2, (top + bottom) / 2];
            const over = document.elementFromPoint(x, y);
            const name = (one) => `${one.tagName}.${one.className} “${(one.ariaLabel ?? one.textContent).trim().slice(0, 30)}”`;
            const fixed = [...document.querySelectorAll(".foot, .notice")].filter((bar) => /fixed|sticky/.test(getComputedStyle(bar).position));
            const bar = fixed.find((bar) => !bar.contains(one) && bar.contains(over));
            const out = bottom <= 0 || top >= innerHeight;
            return { under: bar ? `${name(one)} under ${bar.className}` : out ? `${name(one)} out of sight` : "", hasGoneRound };
          });
          if (under) hidden.push(`${keys}, ${way}: ${under}`);
          if (hasGoneRound) break;
        }
      }
    }
    assert.deepEqual([...new Set(hidden)], []);
    assert.deepEqual(await faults(), []);
    await context.close();
  });
}

test("for a finger nothing is smaller than 24 px", async () => {
  const context = await site.browser.newContext({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, deviceScaleFactor: 2 });
  const page = await context.newPage();
  await page.goto(`${site.origin}/?tool=steps`);
  await ready(page);
  const small = () =>
    page.$$eval("button, a[href], select, input, summary, textarea", (all) =>
      all
        .filter((one) => one.checkVisibility() && !one.disabled && !one.closest(".unseen") && getComputedStyle(one).opacity !== "0")
        .map((one) => {
          // The words beside a box belong to it.
          const { width, height } = (one.matches("input") && one.closest("label") ? one.closest("label") : one).getBoundingClientRect();
          return { name: `${one.tagName}.${one.className} “${(one.ariaLabel ?? one.textContent).trim().slice(0, 30)}”`, width, height };
        })
        .filter(({ width, height }) => width > 0 && Math.min(width, height) < 23.9)
        .map(({ name, width, height }) => `${name}: ${width.toFixed(0)} × ${height.toFixed(0)}`),
    );
  const found = { page: await small() };
  await press(page, "2", "ArrowDown");
  found.selected = await small();
  for (const key of ["/", "g", "a", "y", "?", ".", "Shift+Y", "Shift+W", "d", "Shift+X"]) {
    await press(page, key);
    await page.locator("[aria-modal=true], .result, .scenario-lists").waitFor();
    found[key] = await small();
    await press(page, "Escape");
  }
  await press(page, "Escape");
  for (const tool of ["Steps", "Causality", "Forks", "Code", "Charts", "Check", "Settings"]) {
    await openTool(page, tool);
    found[tool] = await small();
  }
  assert.deepEqual(Object.fromEntries(Object.entries(found).filter(([, all]) => all.length)), {});
  await context.close();
});
