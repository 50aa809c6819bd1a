// Each command can have another key: with the keyboard alone, kept for the next visit, refused where it would clash.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { notice, open, orrery, press, reload, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const sheet = (page) => page.getByRole("dialog", { name: "Keyboard shortcuts" });

/** Opens the sheet and asks for another key of this command, without a pointer. */
async function ask(page, name) {
  if ((await sheet(page).count()) === 0) await press(page, "?");
  await sheet(page).getByRole("button", { name: `Change the shortcut for: ${name}` }).focus();
  await press(page, "Enter");
  await sheet(page).getByRole("button", { name: "Press a key …" }).waitFor();
}

test("a command gets another key, keeps it at the next visit, and gives it back", async () => {
  const { page, context, faults } = await open(site);
  const event = await orrery(page, "event");
  await ask(page, "Next step");
  await press(page, "F9");
  assert.match(await notice(page), /F9 is now the shortcut for “Next step”/);
  await press(page, "Escape", "F9");
  assert.equal(await orrery(page, "event"), event + 1);
  await press(page, "ArrowRight");
  assert.equal(await orrery(page, "event"), event + 1, "the usual key is free now");
  await reload(page);
  await press(page, "F9");
  assert.equal(await orrery(page, "event"), event + 2);
  await press(page, "?");
  await sheet(page).getByRole("button", { name: "Reset the shortcut for: Next step" }).focus();
  await press(page, "Enter", "Escape", "ArrowRight");
  assert.equal(await orrery(page, "event"), event + 3);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the sheet shows every command on demand, and gives any of them a key that isn't taken", async () => {
  const { page, context, faults } = await open(site);
  await press(page, "Home", "?");
  const rows = () => sheet(page).locator("li > span").allTextContents();
  const now = await rows();
  assert.ok(!now.includes("Previous step") && !now.includes("Remove the cut") && now.includes("Next step"));
  await sheet(page).getByRole("checkbox", { name: /^Show all commands/ }).focus();
  await press(page, "Space");
  const all = await rows();
  assert.ok(all.includes("Previous step") && all.includes("Remove the cut") && all.includes("Cut the link one way"));
  await ask(page, "Heal the link both ways");
  await press(page, "F6");
  assert.match(await notice(page), /F6 is now/);
  await press(page, "Escape", "ArrowRight", "?");
  assert.equal(await sheet(page).count(), 1);

  await ask(page, "Play or pause");
  await press(page, "g");
  assert.match(await notice(page), /G is already the shortcut for “Choose an algorithm or a scenario”/);
  await press(page, "3");
  assert.match(await notice(page), /digits 1 to 9/);
  await press(page, "F9");
  assert.match(await notice(page), /F9 is now/);
  await ask(page, "Next step");
  await press(page, "Escape");
  assert.equal(await sheet(page).count(), 1, "Escape stops the waiting and no more");
  await sheet(page).getByRole("button", { name: /^Reset all shortcuts$/ }).focus();
  await press(page, "Enter", "Escape", "F9");
  assert.equal(await page.getByRole("button", { name: /^Pause/ }).count(), 0, "all keys are the usual ones");
  assert.deepEqual(await faults(), []);
  await context.close();
});
