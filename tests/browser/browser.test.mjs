// The page as one page of a browser: its history, its screens, its fingers, and a focus that is never out of sight.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { addressed, open, openTool, orrery, painted, press, ready, start, until, where } from "./harness.mjs";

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

test("a reload keeps every future and the one that was abandoned in sight", async () => {
  const { page, context, faults } = await open(site);
  await press(page, "2", "ArrowDown", "x", "ArrowRight", "Escape");
  await page.waitForFunction(() => location.hash === orrery.link());
  const state = async () => ({ ...(await where(page)), forks: await orrery(page, "forks"), picture: await orrery(page, "svg", {}) });
  const before = await state();
  await page.reload();
  await ready(page);
  assert.deepEqual(await state(), before);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a run that no link holds survives a reload", async () => {
  const { page, context, faults } = await open(site);
  await page.evaluate(() => {
    const run = orrery.scenario();
    const fault = (process) => ({ fault: { slow: { process, percent: 101 + Math.floor(Math.random() * 9000) } } });
    run.branches = [{ name: "main", decisions: Array.from({ length: 9000 }, (_, after) => ({ after, action: fault(after % 5) })) }];
    orrery.load(run);
  });
  assert.equal(await orrery(page, "link"), "", "it is too long for a link");
  await page.waitForFunction(() => typeof history.state === "string");
  // The digest covers all that is recorded, and the page looks further ahead than a script does.
  await orrery(page, "record", 9_500);
  const before = await where(page);
  await page.reload();
  await ready(page);
  await orrery(page, "record", 9_500);
  assert.deepEqual(await where(page), before);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("whoever resizes the window after a panel was closed hears of no error", async () => {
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
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("pictures are sharp on another screen", async () => {
  const { page, context, faults } = await open(site);
  const session = await context.newCDPSession(page);
  const ratios = () =>
    page.$$eval("canvas", (all) => all.filter((one) => one.clientWidth).map((one) => Math.round((100 * one.width) / one.clientWidth) / 100));
  assert.ok((await ratios()).every((ratio) => ratio === 1));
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

test("a swipe stays on the page", async () => {
  const { page, context, faults } = await open(site);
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
        for (let turn = 0; turn < 75; turn++) {
          await page.keyboard.press(way);
          const under = await page.evaluate(() => {
            const one = document.activeElement;
            if (one === document.body) return "";
            const { left, top, right, bottom } = one.getBoundingClientRect();
            const [x, y] = [(Math.max(left, 0) + Math.min(right, innerWidth)) / 2, (top + bottom) / 2];
            const over = document.elementFromPoint(x, y);
            const name = (one) => `${one.tagName}.${one.className} “${(one.ariaLabel ?? one.textContent).trim().slice(0, 30)}”`;
            const fixed = [...document.querySelectorAll(".foot, .notice")].filter((bar) => /fixed|sticky/.test(getComputedStyle(bar).position));
            const bar = fixed.find((bar) => !bar.contains(one) && bar.contains(over));
            const out = bottom <= 0 || top >= innerHeight;
            return bar ? `${name(one)} under ${bar.className}` : out ? `${name(one)} out of sight` : "";
          });
          if (under) hidden.push(`${keys}, ${way}: ${under}`);
        }
      }
    }
    assert.deepEqual([...new Set(hidden)], []);
    assert.deepEqual(await faults(), []);
    await context.close();
  });
}

test("what opens by a key has the focus, and Escape closes it and gives the focus back", async () => {
  const { page, context, faults } = await open(site);
  for (const [key, part] of [["f", ".schedule"], ["Shift+W", ".result"]]) {
    const opener = page.getByRole("button", { name: /Forward one step/ });
    await opener.focus();
    await press(page, key, "Tab");
    assert.ok(await page.evaluate((part) => document.activeElement.matches(`${part} *`), part), `${part} cannot be reached`);
    await press(page, "Escape");
    assert.equal(await page.locator(part).count(), 0, `${part} stays open`);
    assert.ok(await opener.evaluate((one) => one === document.activeElement), `${part}: the focus is not given back`);
  }
  assert.deepEqual(await faults(), []);
  await context.close();
});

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
