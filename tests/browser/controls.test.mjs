// controls.tsv names, for each feature, the test that operates its control. This checks that those tests exist.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const read = (/** @type {string} */ file) => readFileSync(new URL(file, import.meta.url), "utf8");

test("every control names a test that exists", () => {
  const rows = read("controls.tsv").trim().split(/\r?\n/).slice(1).map((line) => line.split("\t"));
  assert.ok(rows.length > 0);
  assert.deepEqual(rows.filter((row) => row.length !== 4 || row.includes("")), [], "a row needs four cells");
  assert.deepEqual(rows.filter(([, , file, name]) => !read(file).includes(`test("${name}",`)), []);
});
