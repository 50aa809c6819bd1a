// What a key costs in a program of 500 lines, for `cargo xtask bench-web --only typing`.

import { open, painted } from "./harness.mjs";

/** A ring of handlers, ten lines each, that pass a message around. */
function longProgram() {
  const handler = (index) => `
on STEP${index}(round, value) from sender:
    # Remember the value, and pass it on.
    seen[sender] = max(seen.get(sender, 0), value)
    if round < 2 and len(seen) <= majority + 1:
        total += sum([x for x in seen.values() if x > ${index}])
        say "{me} passes on {value} in round {round}."
        send STEP${(index + 1) % 49}(round + ${Number(index === 48)}, value + 1) to sender
    else:
        indicate done(total)
`;
  const start = "language 2\n\nstate:\n    seen = {}\n    total = 0\n\non start:\n    if me == A:\n        send STEP0(0, 1) to B\n";
  return `${start}${Array.from({ length: 49 }, (_, index) => handler(index)).join("")}`;
}

/** Keys that the editor handles itself, pressed in this order from the start of a line. */
const OTHER_KEYS = [
  ["Tab", "Tab"],
  ["Backspace over an indent", "Backspace"],
  ["Backspace that joins two lines into the longest one", "Backspace"],
  ["undoing that", "Control+z"],
  ["moving a line", "Alt+ArrowDown"],
  ["moving it back", "Alt+ArrowUp"],
  ["a bracket that gets its partner", "("],
  ["a letter that opens the suggestions", "m"],
  ["accepting a suggestion", "Tab"],
];

/** Runs in the page. Holds back the editor's delayed rerun, so that it can be timed on its own. */
function holdRerun() {
  const { setTimeout } = globalThis;
  globalThis.setTimeout = (act, ms, ...given) => setTimeout(act, ms === 400 ? 1e9 : ms, ...given);
}

export async function typing(site) {
  const { page, context } = await open(site, { path: "/#write", width: 1366, height: 657, view: null, hasOwnContext: true });
  await page.getByRole("button", { name: /^Start with/ }).click();
  const editor = page.locator("#program");
  await editor.fill(longProgram());
  await editor.blur();
  await painted(page);
  await page.evaluate(holdRerun);

  // This is the main thread's processor time, including layout and painting.
  const session = await context.newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  const busy = async () => (await session.send("Performance.getMetrics")).metrics.find(({ name }) => name === "TaskDuration").value * 1000;
  const time = async (act) => {
    const before = await busy();
    await act();
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
    return (await busy()) - before;
  };

  // The lines are typed near the top, so that nearly all others move.
  const [keys, breaks, reruns, shifts] = [[], [], [], []];
  for (let round = 0; round < 5; round++) {
    await editor.evaluate((area) => {
      const end = area.value.indexOf("pass it on.") + "pass it on.".length;
      area.focus();
      area.setSelectionRange(end, end);
    });
    await painted(page);
    breaks.push(await time(() => page.keyboard.press("Enter")));
    for (const key of `total += len(seen) + ${round}`) keys.push(await time(() => page.keyboard.press(key)));
    reruns.push(await time(() => editor.evaluate((area) => area.blur())));
  }
  const others = OTHER_KEYS.map(([what]) => ({ what, unit: "ms", target: "≤ 16", values: [] }));
  for (let round = 0; round < 5; round++) {
    await editor.evaluate((area) => {
      const start = area.value.indexOf("\n    if round") + 1;
      area.focus();
      area.setSelectionRange(start, start);
    });
    await painted(page);
    for (const [index, [, key]] of OTHER_KEYS.entries()) others[index].values.push(await time(() => page.keyboard.press(key)));
  }

  // A line that is wider than the editor makes all the others wider too.
  const widenings = [];
  await page.keyboard.insertText("x".repeat(120));
  await painted(page);
  for (const key of "1234567890") widenings.push(await time(() => page.keyboard.press(key)));
  await page.keyboard.press("Control+a");
  for (const key of ["Tab", "Shift+Tab"]) shifts.push(await time(() => page.keyboard.press(key)));
  await context.close();
  return [
    { what: "a character in a program of 500 lines", unit: "ms", target: "≤ 16", values: keys },
    { what: "Enter in that program", unit: "ms", target: "≤ 16", values: breaks },
    ...others,
    { what: "a character in the longest line", unit: "ms", target: "≤ 16", values: widenings },
    { what: "rerunning it after a pause in typing", unit: "ms", values: reruns },
    { what: "indenting all of its lines", unit: "ms", values: shifts },
  ];
}
