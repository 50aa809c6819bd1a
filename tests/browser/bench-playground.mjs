// The frames of a running playground, for `cargo xtask bench-web --only playground`.

import { open, orrery, painted, press } from "./harness.mjs";
import { playgroundPath } from "./live.mjs";

const SECONDS = 3;

/** Runs in the page. Counts the frames of the next few seconds. */
async function countFrames(seconds) {
  let frames = 0;
  for (const end = performance.now() + 1000 * seconds; performance.now() < end; frames++) await new Promise(requestAnimationFrame);
  return frames;
}

/** The main thread's processor time for a frame, including layout and painting. */
async function timeFrames(page, context, runs) {
  const session = await context.newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  const busy = async () => (await session.send("Performance.getMetrics")).metrics.find(({ name }) => name === "TaskDuration").value * 1000;
  const values = [];
  for (let run = 0; run < runs; run++) {
    const before = await busy();
    const frames = await page.evaluate(countFrames, SECONDS);
    values.push(((await busy()) - before) / frames);
  }
  return values;
}

/** That time after this many events. */
async function frameTimes(site, runs, algorithm, processes, events) {
  const { page, context } = await open(site, { width: 1366, height: 657, reducedMotion: false, path: `${playgroundPath(algorithm)}&view=watch` });
  const run = await orrery(page, "scenario");
  await orrery(page, "load", { ...run, plan: { ...run.plan, processes }, view: { event: 0 } });
  await orrery(page, "step", events);
  await painted(page);
  await press(page, " ");
  const values = await timeFrames(page, context, runs);
  await context.close();
  return values;
}

/** The same time while the first experiment plays. */
async function experimentFrameTime(site, algorithm) {
  const { page, context } = await open(site, { width: 1366, height: 657, reducedMotion: false, view: null, path: playgroundPath(algorithm) });
  await page.getByRole("button", { name: /^Try this/ }).click();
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
