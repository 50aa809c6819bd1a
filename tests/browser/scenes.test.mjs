// A run prepared for others: a question of one's own, words beside steps, the link, and code for another page.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { axe, open, orrery, painted, press, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const dialog = (page) => page.getByRole("dialog");

/** Types into a field of the form and leaves it. */
async function write(page, label, text) {
  const field = dialog(page).getByRole("textbox", { name: label, exact: true }).or(dialog(page).getByRole("combobox", { name: label, exact: true }));
  await field.fill(text);
  await field.press("Tab");
  await painted(page);
}

/** Two-phase commit after its fourth step, with the form open. */
async function prepare() {
  const opened = await open(site);
  const { page } = opened;
  await orrery(page, "load", { algorithm: "two-phase-commit", scenario: "both-voted-yes" });
  await orrery(page, "seek", 4);
  await press(page, "&");
  await dialog(page).waitFor();
  return opened;
}

test("a question is written with the keyboard, marked at once, and asked of whoever gets the link", async () => {
  const { page, context, faults } = await prepare();
  await write(page, "Title", "Monday <b>lesson</b>");
  await write(page, "Note for step 4", "<img src=x onerror=alert(1)>");
  await dialog(page).getByRole("button", { name: "Add a question after step 4" }).press("Enter");
  await write(page, "The question", "What will B do?");
  await write(page, "Answer 1", "Commit");
  const first = dialog(page).getByRole("group", { name: "Answer 1" });
  await first.getByLabel("is correct when").selectOption({ label: "a process reports something" });
  await first.getByRole("combobox", { name: /^process/ }).selectOption({ label: "B" });
  await write(page, "this word", "commit");
  await write(page, "Answer 2", "<i>Something else</i>");
  const second = dialog(page).getByRole("group", { name: "Answer 2" });
  await second.getByText("Correct in this run").waitFor();
  assert.equal(await first.getByText("Correct in this run").count(), 0);
  assert.deepEqual(await axe(page), []);
  await dialog(page).getByRole("button", { name: "Save and try it" }).click();
  await dialog(page).waitFor({ state: "detached" });
  await press(page, "y");
  const link = await dialog(page).locator("textarea[readonly]").first().inputValue();
  assert.ok(link.startsWith(site.origin));
  const other = await open(site, { path: link.slice(site.origin.length) });
  await other.page.locator("h1", { hasText: "What will B do?" }).waitFor();
  assert.equal(await other.page.locator(".answer", { hasText: "<i>Something else</i>" }).count(), 1, "texts are shown, not obeyed");
  assert.equal(await other.page.locator("img").count(), 0);
  assert.equal(await orrery(other.page, "event"), 4);
  await press(other.page, "2");
  await other.page.locator("h1", { hasText: "In this run, the answer is" }).waitFor();
  assert.deepEqual(await faults(), []);
  assert.deepEqual(await other.faults(), []);
  await context.close();
  await other.context.close();
});

test("share gives no code for a local address, but HTML that works inside another page, and undone changes on request", async () => {
  const { page, context, faults } = await open(site);
  await press(page, "y");
  await dialog(page).getByText("Embed in another page").click();
  assert.equal(await dialog(page).getByRole("img", { name: "QR code of the link" }).count(), 0);
  const html = await dialog(page).getByLabel("HTML to embed").inputValue();
  assert.match(html, /^<iframe src="http[^"]+\?embed=1&amp;view=watch#[^"]+" width="\d+" height="\d+"[^>]*><\/iframe>$/);
  const source = html.match(/src="([^"]+)"/)[1].replaceAll("&amp;", "&");
  const frame = await open(site, { path: source.slice(site.origin.length), width: 800, height: 500 });
  assert.equal(await orrery(frame.page, "event"), await orrery(page, "event"));
  assert.equal(await frame.page.locator(".is-embedded").count(), 1);
  assert.deepEqual(await frame.faults(), []);
  await frame.context.close();

  await press(page, "Escape", "2", "ArrowDown", "x", "Control+z", "y");
  const link = () => dialog(page).locator("textarea[readonly]").first().inputValue();
  const without = await link();
  await dialog(page).getByLabel("Include the changes that you undid").check();
  await painted(page);
  assert.ok((await link()).length > without.length);
  assert.deepEqual(await faults(), []);
  await context.close();
});
