// What the tests and the benchmark of programming assignments do in the page.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { TOP, painted } from "./harness.mjs";

export const submission = (name) => readFileSync(join(TOP, "tests/data/submissions", name), "utf8");
export const button = (page, name) => page.getByRole("button", { name, exact: true });
export const editor = (page) => page.getByRole("textbox", { name: /^Program editor/ });
export const headline = (page) => page.getByRole("heading", { level: 1 });

export async function write(page, text) {
  await editor(page).fill(text);
  await editor(page).blur();
  await painted(page);
}

/** Checks all stages, and returns the headline at the end. */
export async function check(page) {
  await button(page, "Check all stages").click();
  await page.waitForFunction(() => document.querySelector("h1 .verdict"), null, { polling: 50 });
  return (await headline(page).textContent()).trim();
}
