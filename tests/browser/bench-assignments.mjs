// How long the first check on a new page takes for each sample submission, for `cargo xtask bench-web --only assignments`.

import { check, submission, write } from "./assignments.mjs";
import { open } from "./harness.mjs";

export async function assignments(site) {
  const rows = [];
  for (const line of submission("manifest.tsv").trim().split("\n").slice(1)) {
    const [id, file, status] = line.split("\t");
    if (status === "2") continue;
    const { page, context } = await open(site, { path: `/#assignment=${id}`, view: null });
    await write(page, submission(file));
    const began = performance.now();
    const verdict = await check(page);
    if (verdict.includes("passed") !== (status === "0")) throw new Error(`${file}: ${verdict}`);
    rows.push({ what: `checking ${file}`, unit: "s", target: status === "0" ? "≤ 15" : "≤ 2", values: [(performance.now() - began) / 1000] });
    await context.close();
  }
  return rows;
}
