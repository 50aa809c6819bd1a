// What the tests and the measurements of the playground share: a clock that they move by hand, and the parts of its page.

import { open, painted } from "./harness.mjs";

/** Runs in the page. Animation frames keep coming, but their time stands still except during `elapse`. */
export function installManualClock() {
  const request = globalThis.requestAnimationFrame.bind(globalThis);
  let now = 0;
  globalThis.frameRequests = 0;
  let whileHidden = Promise.resolve();
  globalThis.requestAnimationFrame = (callback) => {
    globalThis.frameRequests += 1;
    return request(() => whileHidden.then(() => callback(now)));
  };
  /** Holds the frames back, as if the tab were hidden for this many seconds. Returns the number of timers set meanwhile. */
  globalThis.hideFor = async (seconds) => {
    const { setTimeout, setInterval } = globalThis;
    let timers = 0;
    const counted = (set) => (...args) => (timers++, set(...args));
    Object.assign(globalThis, { setTimeout: counted(setTimeout), setInterval: counted(setInterval) });
    whileHidden = new Promise((resolve) => setTimeout(resolve, 700)).then(() => (now += 1_000 * seconds));
    await whileHidden;
    Object.assign(globalThis, { setTimeout, setInterval });
    return timers;
  };
  globalThis.elapse = async (seconds) => {
    // The page counts at most 100 ms for one frame.
    for (let frame = 0; frame < 10 * seconds; frame++) {
      now += 100;
      await new Promise(request);
    }
    await new Promise(request);
  };
}

export const storyPath = (algorithm) => `/?algorithm=${algorithm}&page=playground`;

/** The address of a playground's free run. */
export const playgroundPath = (algorithm) => `${storyPath(algorithm)}&run=free`;

/** Opens a playground's free run, or the page at `path`. It is running, but time passes only in `elapse`. */
export function openPlayground(site, algorithm, options = {}) {
  const prepare = (page) => page.addInitScript(installManualClock);
  return open(site, { width: 1366, height: 657, reducedMotion: false, view: null, path: playgroundPath(algorithm), prepare, ...options });
}

/** Lets this many seconds pass on the page's clock. */
export const elapse = (page, seconds) => page.evaluate((seconds) => globalThis.elapse(seconds), seconds);

export const headline = (page) => page.locator(".ask h1").textContent();

export const isRunning = (page) => page.getByRole("button", { name: "Pause", exact: true }).isVisible();

export const chips = (page) => page.locator(".fault-chips button:not(.is-verdict) > span").allTextContents();

/** The chips that name a violation or a broken assumption. */
export const verdicts = (page) => page.locator(".fault-chips .is-verdict > span").allTextContents();

/** The state table as a screen reader gets it: for each process, its cells by the first word of their heading. */
export function stateTable(page) {
  return page.getByRole("table", { name: "State of the processes" }).evaluate((table) => {
    const [headings, ...rows] = [...table.rows].map((row) => [...row.cells].map((cell) => cell.textContent));
    const cells = (row) => Object.fromEntries(row.map((text, index) => [headings[index].split(",")[0], text]));
    return Object.fromEntries(rows.map((row) => [row[0], cells(row)]));
  });
}

/** The center of a process's disc. Processes are numbered from 0. */
export async function centerOf(page, process) {
  const { x, y, width, height } = await page.locator(`#mark-process-${process}`).boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

export async function clickAt(page, { x, y }) {
  await page.mouse.click(x, y);
  await painted(page);
}

export async function clickButton(page, name) {
  await page.getByRole("button", { name }).first().click();
  await painted(page);
}

/** Splits the network as the bar proposes. */
export async function splitNetwork(page) {
  await clickButton(page, "Split…");
  await clickButton(page, /^Split .* from /);
}

export const speedMenu = (page) => page.getByRole("combobox", { name: "Speed" });

/** The buttons of a story's track. */
export const keySteps = (page) => page.getByRole("list", { name: "Key steps" }).getByRole("button");

/** Opens the list of stories, and chooses one of its entries. */
export async function chooseStory(page, name) {
  await page.locator(".bar-stories summary").click();
  await page.getByRole("list", { name: "Stories" }).getByRole("button", { name }).first().click();
  await painted(page);
}

/** Two clicks: one on the process with this letter, and one in its menu. */
export async function chooseAt(page, letter, name) {
  await clickAt(page, await centerOf(page, letter.charCodeAt(0) - "A".charCodeAt(0)));
  await page.getByRole("dialog").getByRole("button", { name }).first().click();
  await painted(page);
}
