// The frames of a running playground, for `cargo xtask bench-web --only playground`, `--only stories`, `--only clocks`, and `--only longPlaygrounds`.

import { open, orrery, painted, press } from "./harness.mjs";
import { playgroundPath, speedMenu, storyPath } from "./live.mjs";

const SECONDS = 3;

/** Runs in the page. Counts the frames of the next few seconds. */
async function countFrames(seconds) {
  let frames = 0;
  for (const end = performance.now() + 1000 * seconds; performance.now() < end; frames++) await new Promise(requestAnimationFrame);
  return frames;
}

/** Returns a function that reads the main thread's processor time so far, including layout and painting. */
async function processorClock(page, context) {
  const session = await context.newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  return async () => (await session.send("Performance.getMetrics")).metrics.find(({ name }) => name === "TaskDuration").value * 1000;
}

/** The processor time for a frame. */
async function timeFrames(page, context, runs, seconds = SECONDS) {
  const busy = await processorClock(page, context);
  const values = [];
  for (let run = 0; run < runs; run++) {
    const before = await busy();
    const frames = await page.evaluate(countFrames, seconds);
    values.push(((await busy()) - before) / frames);
  }
  return values;
}

/** That time after this many events, and after clicking these buttons. */
async function frameTimes(site, runs, algorithm, processes, events, buttons = []) {
  const { page, context } = await open(site, { width: 1366, height: 657, reducedMotion: false, path: `${playgroundPath(algorithm)}&view=watch` });
  const run = await orrery(page, "scenario");
  await orrery(page, "load", { ...run, plan: { ...run.plan, processes }, view: { event: 0 } });
  await orrery(page, "step", events);
  for (const name of buttons) await page.getByRole("button", { name, exact: true }).click();
  await painted(page);
  await page.evaluate(() => document.activeElement.blur());
  await press(page, " ");
  const values = await timeFrames(page, context, runs);
  await context.close();
  return values;
}

/** The same time while the first experiment plays. */
async function experimentFrameTime(site, algorithm) {
  const { page, context } = await open(site, { width: 1366, height: 657, reducedMotion: false, view: null, path: storyPath(algorithm) });
  await painted(page);
  const [time] = await timeFrames(page, context, 1);
  await context.close();
  return time;
}

export async function playgroundFrames(site, runs, algorithms) {
  const cases = [
    ["Raft with 5 processes after 1,000 events", "raft", 5, 1_000, "≤ 8"],
    ["Raft with 5 processes after 99,000 events", "raft", 5, 99_000, "≤ twice that"],
    ["the retry storm and its chart after 20,000 events", "retry-storm", 5, 20_000, "≤ 8"],
    ["gossip among 100 processes", "rumor-mongering", 100, 30, "≤ 16"],
  ];
  const rows = [];
  for (const [name, algorithm, processes, events, target] of cases) {
    rows.push({ what: `a frame of the playground, ${name}`, unit: "ms", target, values: await frameTimes(site, runs, algorithm, processes, events) });
  }
  const values = [];
  for (const algorithm of algorithms) values.push(await experimentFrameTime(site, algorithm));
  const slowest = algorithms[values.indexOf(Math.max(...values))];
  rows.push({ what: `a frame of each playground's first experiment (slowest: ${slowest})`, unit: "ms", target: "≤ 8", values });
  return rows;
}

/** Runs in the page. Clicks a button of the bar this many times, and waits for each result to be drawn. */
async function clickInBar([name, count]) {
  for (let click = 0; click < count; click++) {
    const buttons = [...document.querySelectorAll(".bar button")];
    buttons.find((button) => (button.ariaLabel ?? button.textContent).startsWith(name)).dispatchEvent(new MouseEvent("click", { bubbles: true }));
    await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  }
}

/** The processor time for a step in each first story, and for a crash, which works out the whole what-if. */
export async function storyActions(site, algorithms) {
  const actions = [["a step", "Forward one step", 3], ["a crash", "Crash", 1]].map(([what, button, count]) => ({ what, button, count, values: [] }));
  for (const algorithm of algorithms) {
    const { page, context } = await open(site, { width: 1366, height: 657, view: null, path: storyPath(algorithm) });
    await painted(page);
    await page.waitForLoadState("networkidle");
    const busy = await processorClock(page, context);
    for (const { button, count, values } of actions) {
      const before = await busy();
      await page.evaluate(clickInBar, [button, count]);
      values.push(((await busy()) - before) / count);
    }
    await context.close();
  }
  return actions.map(({ what, count, values }) => {
    const slowest = algorithms[values.indexOf(Math.max(...values))];
    return { what: `${what} in each first story (slowest: ${slowest})`, unit: "ms", target: count > 1 ? "≤ 16" : "", values };
  });
}

/** A frame with each kind of clock, early and late in a small run, and in a large one. */
export async function clockFrames(site, runs) {
  const rows = [];
  for (const [algorithm, processes, events] of [["raft", 5, 1_000], ["raft", 5, 99_000], ["rumor-mongering", 100, 30]]) {
    for (const picture of ["Timeline", "Network"]) {
      for (const clock of ["None", "Lamport", "Vector", "Physical"]) {
        const values = await frameTimes(site, runs, algorithm, processes, events, [picture, clock]);
        rows.push({ what: `a frame of ${algorithm} after ${events} events: ${picture}, ${clock}`, unit: "ms", target: processes > 9 ? "≤ 16" : "≤ 8", values });
      }
    }
  }
  return rows;
}

/** The playgrounds that `cargo bench --bench playgrounds` finds slowest at event 100,000. */
const SLOWEST = [
  "calvin", "causal-broadcast", "crdt-rga", "epaxos", "hedged-requests", "isis-total-order",
  "kafka-replication", "multi-paxos", "nakamoto", "reliable-link", "uniform-reliable-broadcast", "zab",
];
/** A playground stops at event 100,000, so this leaves room for the frames. */
const LATE_EVENT = 95_000;

/** Runs in the page. The time for a call and for drawing its result. */
async function timeCall([name, argument]) {
  const began = performance.now();
  globalThis.orrery[name](argument);
  await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  return performance.now() - began;
}

/** A frame at top speed, the slowest of three steps back, and a jump, late in a run. */
async function lateTimes(site, algorithm, hasCrash) {
  const { page, context } = await open(site, { width: 1366, height: 657, reducedMotion: false, view: null, path: playgroundPath(algorithm) });
  await press(page, " ");
  await orrery(page, "step", 500);
  if (hasCrash) await page.getByRole("button", { name: /^Crash/ }).first().click();
  await orrery(page, "step", LATE_EVENT - (await orrery(page, "event")));
  await speedMenu(page).selectOption({ label: "Real time" });
  await page.getByRole("button", { name: "Play", exact: true }).click();
  const [frame] = await timeFrames(page, context, 1, 1);

  const steps = [];
  for (let count = 0; count < 3; count++) steps.push(await page.evaluate(timeCall, ["step", -1]));
  const jump = await page.evaluate(timeCall, ["step", -LATE_EVENT / 2]);
  await context.close();
  return { frame, "step back": Math.max(...steps), jump };
}

export async function longPlaygrounds(site) {
  const cases = [];
  for (const algorithm of SLOWEST) {
    for (const hasCrash of [false, true]) cases.push({ name: `${algorithm}${hasCrash ? " with a crash" : ""}`, ...(await lateTimes(site, algorithm, hasCrash)) });
  }
  return [["frame", 33], ["step back", 100], ["jump", Infinity]].map(([what, limit]) => {
    const sorted = cases.toSorted((one, other) => other[what] - one[what]);
    const named = sorted.filter((it, index) => index === 0 || it[what] > limit).map((it) => `${it.name}, ${it[what].toFixed(0)}`);
    return { what: `a ${what} at event 95,000 (slowest: ${named.join("; ")})`, unit: "ms", target: limit < Infinity ? `≤ ${limit}` : "", values: cases.map((it) => it[what]) };
  });
}
