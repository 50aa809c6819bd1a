// The controls that interfere with a message, a process, or a link. crates/session/tests/interference.rs has every key and refusal.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { marks, notice, open, openTool, orrery, painted, press, refusal, sentences, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

/** At the newest event, with messages in flight, and nobody crashed. */
async function newest(options) {
  const opened = await open(site, options);
  const { page } = opened;
  await orrery(page, "load", { algorithm: "raft", scenario: "cold-start" });
  await page.evaluate(() => {
    while (!orrery.enabled().some(({ action }) => action.deliver)) orrery.step(1);
    orrery.seek(orrery.summary().events);
    while (!orrery.enabled().some(({ action }) => action.deliver)) orrery.step(1);
    orrery.seek(orrery.summary().events);
    while (!orrery.enabled().some(({ action }) => action.deliver)) orrery.step(1);
  });
  await painted(page);
  return opened;
}

/** Does something and returns the sentence of what happened; it must be exactly one event. */
async function happens(page, act) {
  const before = await orrery(page, "event");
  await act();
  await painted(page);
  const event = await orrery(page, "event");
  assert.equal(event, before + 1, `not one event; the page says “${await notice(page)}”`);
  return (await sentences(page, event, event))[0];
}

/** The first row of the next-up list that is about a message. */
const messageRow = (page) => page.locator(".tray ol > li.is-message").first();

async function chooseMessage(page) {
  await messageRow(page).locator(".what").focus();
  await painted(page);
  await press(page, "Tab", "Tab", "Tab", "Tab");
  assert.equal(await page.evaluate(() => document.activeElement.textContent), "Inspect");
  await press(page, "Enter");
  await page.evaluate(() => document.activeElement.blur());
}

const choose = (page, name) => page.locator(".popover").getByRole("button", { name }).first().click();

/** Makes a choice in the open menu, and returns the sentence of its event. The run plays on from there, so this goes back to it. */
async function chosen(page, name) {
  const event = (await orrery(page, "event")) + 1;
  await choose(page, name);
  await painted(page);
  assert.ok((await orrery(page, "event")) >= event, `nothing happened; the page says “${await notice(page)}”`);
  await orrery(page, "seek", event);
  await painted(page);
  return (await sentences(page, event, event))[0];
}

/** Clicks the mark in Network whose sentence starts this way. */
async function clickMark(page, start) {
  const mark = (await marks(page, "arena")).find(({ text }) => text.startsWith(start));
  await page.mouse.click(mark.x, mark.y);
  await painted(page);
}

/** Goes from the open menu to More faults, and returns that form. */
async function moreFaults(page) {
  await choose(page, /^More faults/);
  return page.locator(".interfere");
}

test("a message, by pointer: from its row and from its menu", async () => {
  const { page, context, faults } = await newest();
  const row = messageRow(page);
  const verb = async (name) => {
    await row.hover();
    await row.getByRole("button", { name, exact: true }).click();
  };
  const fromMenu = async (name) => {
    await verb("Inspect");
    return chosen(page, name);
  };
  assert.match(await fromMenu(/^Duplicate/), /is duplicated/);
  assert.match(await happens(page, () => verb("Delay")), /is delayed/);
  assert.match(await fromMenu(/^Delay/), /is delayed/);
  assert.match(await fromMenu(/^Hold/), /is held back/);
  await page.locator("summary", { hasText: "Events that can't happen now" }).click();
  await page.locator(".tray li.no", { hasText: /held/ }).getByRole("button").first().click();
  assert.match(await chosen(page, /^Release/), /is released/);
  assert.match(await fromMenu(/^Deliver now/), /receives/);
  assert.match(await happens(page, () => verb("Hold")), /is held back/);
  assert.match(await fromMenu(/^Drop/), /is dropped/);
  const first = page.locator(".tray ol > li:not(.no) .what").first();
  const text = await first.textContent();
  const sentence = await happens(page, () => first.click());
  if (text.includes("→")) assert.match(sentence, /receives/);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a process, by keys alone", async () => {
  const { page, context, faults } = await newest();
  await press(page, "ArrowDown", "ArrowDown");
  assert.equal(await page.locator("#popover-title").textContent(), "B");
  assert.match(await happens(page, () => press(page, "x")), /^Crash B/);
  await press(page, "h");
  assert.notEqual(await notice(page), "", "a crashed process was paused and nothing was said");
  assert.match(await happens(page, () => press(page, "r")), /^Recover B/);
  assert.match(await happens(page, () => press(page, "i", "Enter")), /^Split the network: B \| A, C, D, E/);
  assert.match(await happens(page, () => press(page, "\\")), /^Heal every link/);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a message is corrupted, and that of a Byzantine sender is forged and gets another sender", async () => {
  const { page, context, faults } = await open(site);
  await orrery(page, "load", { algorithm: "bracha-broadcast" });
  await press(page, "s");
  for (const name of [/^Links, clocks/, /^Behavior of all links/]) await page.locator("summary", { hasText: name }).click();
  await page.getByRole("switch", { name: "Authenticated senders" }).click();
  await openTool(page, "Steps");
  await orrery(page, "seek", 0);
  await press(page, "w");
  const tamper = async (name) => {
    await chooseMessage(page);
    const form = await moreFaults(page);
    const sentence = await happens(page, () => form.getByRole("button", { name }).first().click());
    assert.equal(await form.count(), 0);
    return sentence;
  };
  await tamper(/^Make \w Byzantine/);
  assert.match(await tamper(/^Forge/), /forge/i);
  assert.match(await tamper("Impersonate C"), /is forged/);
  assert.match(JSON.stringify(await orrery(page, "scenario")), /"impersonate":\{"message":\{[^}]+\},"sender":2\}/);
  assert.match(await tamper("Corrupt"), /corrupt/i);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a process, by pointer: its menu, its chips, and More faults", async () => {
  const { page, context, faults } = await newest();
  const click = async (process, name) => {
    await clickMark(page, `${process}: `);
    return chosen(page, name);
  };
  const fromForm = async (process, name, count) => {
    await clickMark(page, `${process}: `);
    const form = await moreFaults(page);
    if (count) {
      await form.getByLabel("Kind of action").selectOption({ label: "send" });
      await form.getByLabel("Actions before the crash").fill(count);
    }
    const sentence = await happens(page, () => form.getByRole("button", { name }).click());
    await choose(page, "Close");
    return sentence;
  };
  assert.match(await click("C", /^Pause/), /^Pause C/);
  assert.match(await click("C", /^Resume/), /^Resume C/);
  assert.match(await fromForm("C", "Half speed"), /^Run C at 50% speed/);
  assert.match(await happens(page, () => page.getByRole("button", { name: /^C slow/ }).click()), /^Run C at normal speed/);
  assert.match(await click("C", /^Time out now/), /^C's .* timer fires/);
  assert.match(await fromForm("C", "Crash C there", "1"), /^Crash C after its next send/);
  assert.match(await fromForm("D", "Crash D there", "2"), /^Crash D after 2 more sends/);
  assert.match(await click("D", /^Crash D/), /^Crash D/);
  assert.match(await click("D", /^Restart D/), /^Recover D/);
  assert.match(await click("D", /^Isolate/), /^Split the network: D \| A, B, C, E/);
  // C crashes by itself at its next send.
  await orrery(page, "step", 300);
  const all = await sentences(page, 0, 2_000);
  assert.ok(all.some((sentence) => /^C.* and C crashes\.$/.test(sentence)), "C never crashed after its send");
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("chips of one kind merge when they don't fit, and their list ends each fault", async () => {
  const { page, context, faults } = await newest();
  for (const process of [0, 1, 2]) await orrery(page, "act", { fault: { crash: { process } } });
  await orrery(page, "act", { fault: { pause: { process: 3 } } });
  await page.locator(".fault-chips summary", { hasText: "3 crashed" }).click();
  assert.match(await happens(page, () => page.getByRole("button", { name: /^B crashed/ }).click()), /^Recover B/);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a link: cut and healed, both ways and one way", async () => {
  const { page, context, faults } = await newest();
  const click = async (name) => {
    await clickMark(page, "A: ");
    await choose(page, "Link A–D");
    return chosen(page, name);
  };
  const chip = (name) => happens(page, () => page.locator(".fault-chips").getByRole("button", { name }).click());
  // A link is found without a pointer, too.
  await press(page, "ArrowDown");
  await page.getByRole("button", { name: "Link A–B" }).focus();
  await press(page, "Enter");
  assert.equal(await page.locator("#popover-title").textContent(), "Between A and B");
  assert.match(await happens(page, () => press(page, "x")), /^Cut the link between A and B/);
  assert.match(await happens(page, () => press(page, "r")), /^Heal the link between A and B/);
  await choose(page, "Close");

  await clickMark(page, "The link between A and D");
  assert.match(await happens(page, () => press(page, "x")), /^Cut the link between A and D/);
  assert.match(await happens(page, () => press(page, "r")), /^Heal the link between A and D/);
  await choose(page, "Close");
  assert.match(await click("Cut only A→D"), /^Cut the link from A to D/);
  assert.match(await click(/^Heal the link/), /^Heal the link between A and D/);
  assert.match(await click("Cut only D→A"), /^Cut the link from D to A/);
  assert.match(await click(/^Cut the link/), /^Cut the link between A and D/);
  assert.match(await chip(/^A–D cut/), /^Heal the link between A and D/);
  assert.match(await refusal(page, "act", { fault: { heal: { from: 0, to: 3, both: true } } }), /only a cut link can be healed/);
  assert.match(await click(/^Cut the link/), /^Cut the link between A and D/);
  await clickMark(page, "A: ");
  const form = await moreFaults(page);
  await form.getByLabel("Other end").selectOption({ label: "D" });
  assert.match(await happens(page, () => form.getByRole("button", { name: "Heal only A→D" }).click()), /^Heal the link from A to D/);
  assert.match(await chip(/^D→A cut/), /^Heal the link from D to A/);
  assert.deepEqual(await faults(), []);
  await context.close();
});
