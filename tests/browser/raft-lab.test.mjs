// The recording of a Raft lab in the page. What the rules find is tested natively, in tests/recorded/raft_lab.rs.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { TOP, addressed, axe, dropFiles, open, orrery, overflow, painted, ready, reload, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

async function openRecording(name, options) {
  const opened = await open(site, options);
  await dropFiles(opened.page, [[name, [...(await readFile(join(TOP, "tests/data/raft-lab", name)))]]]);
  await opened.page.getByRole("heading", { name: "Test result" }).waitFor();
  await painted(opened.page);
  return opened;
}

test("a dropped recording opens at its broken rule, which leads to its evidence and to a scenario", async () => {
  const { page, context, faults } = await openRecording("lab03.truncate.TestUnreliableAgree3C.1.jsonl.gz");
  const headline = page.getByRole("heading", { level: 1 });
  const alarm = page.getByRole("region", { name: "Broken rule" });
  assert.match(await headline.textContent(), /^S1 rejects/);
  assert.match(await alarm.textContent(), /S1 breaks a rule.*Section 5\.3.*Usually/);
  assert.deepEqual(await axe(page), []);

  const broken = await orrery(page, "event");
  await alarm.getByRole("button").nth(-2).focus();
  await page.keyboard.press("Enter");
  await headline.filter({ hasText: /^S1 accepts/ }).waitFor();
  await alarm.getByRole("button").last().click();
  await headline.filter({ hasText: /^S1 rejects/ }).waitFor();

  await addressed(page);
  await reload(page);
  await alarm.waitFor();
  assert.equal(await orrery(page, "event"), broken);

  const link = alarm.getByRole("link", { name: "Watch this mistake in a scenario" });
  await page.goto(await link.evaluate(({ href }) => href));
  await ready(page);
  assert.match(await page.locator(".title-line").textContent(), /with a rule disabled/);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("on a phone, a recording without an alarm shows its symptom and promises nothing", async () => {
  const name = "lab03.slow-heartbeat.TestReElection3A.0.jsonl.gz";
  const { page, context, faults } = await openRecording(name, { width: 390, height: 844, theme: "dark" });
  assert.match(await page.locator(".tool.is-check").textContent(), /doesn't prove that the code is correct.*Symptoms/);
  assert.equal(await overflow(page), 0);
  assert.deepEqual(await faults(), []);
  await context.close();
});
