// Tests an installed copy of the command from an empty folder, with an empty home folder. `cargo xtask test-install` runs this.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { OPENING, launch, open, orrery, ready } from "./harness.mjs";
import { served } from "./served.mjs";

const { ORRERY_INSTALLED: program, ORRERY_HOME: home } = process.env;

const QUESTIONS = new URL("../../crates/atlas/src/algorithms/atomic_commitment/two_phase_commit/questions.json", import.meta.url);
const [{ ask, answers, consequence }] = JSON.parse(readFileSync(QUESTIONS, "utf8"));

/** Rust stays where it is, because a command that was installed from Git needs it to build the page. */
const env = {
  CARGO_HOME: join(homedir(), ".cargo"),
  RUSTUP_HOME: join(homedir(), ".rustup"),
  ...process.env,
  HOME: home,
  USERPROFILE: home,
  XDG_CACHE_HOME: "",
  ORRERY_SITE: "",
};

let browser;
before(async () => (browser = await launch()));
after(() => browser?.close());

test("the installed command serves the page, and the first question can be answered", async (t) => {
  const { origin, stop } = await served(program, ["serve"], { cwd: home, env });
  t.after(stop);
  const { page, faults } = await open({ browser, origin }, { path: OPENING });
  await page.getByText(ask).first().waitFor();
  await page.getByRole("button", { name: answers.at(-1).text }).click();
  await page.getByText(consequence.split(".")[0]).first().waitFor();
  assert.deepEqual(await faults(), []);
});

test("the installed command serves the guides", async (t) => {
  const { origin, stop } = await served(program, ["serve"], { cwd: home, env });
  t.after(stop);
  const { page, faults } = await open({ browser, origin }, { path: "/guides/raft/", wait: false });
  await page.getByRole("heading", { name: "Raft", level: 1 }).waitFor();
  assert.deepEqual(await faults(), []);
});

test("the archive has the license notices of the command and of its page", { skip: process.env.ORRERY_WAY !== "archive" }, () => {
  const notices = readFileSync(join(dirname(program), "licenses.txt"), "utf8");
  for (const name of ["tiny-skia", "clap", "yew", "xz-decompress"]) assert.match(notices, new RegExp(`^${name} \\d`, "m"));
});

// Only the archive is meant for a computer without a compiler.
const isWindowsArchive = process.platform === "win32" && process.env.ORRERY_WAY === "archive";
test("the executable for Windows doesn't need the Visual C++ runtime", { skip: !isWindowsArchive }, () => {
  assert.doesNotMatch(readFileSync(program, "latin1"), /vcruntime\d+\.dll/i);
});

// The unoptimized page has no single file.
test("the installed command exports a run", { skip: "ORRERY_QUICK_PAGE" in env }, async () => {
  execFileSync(program, ["export", "raft", "--scenario", "two-crowns", "--at", "9", "-o", "raft.html"], { cwd: home, env });
  const page = await (await browser.newContext({ offline: true })).newPage();
  await page.goto(pathToFileURL(join(home, "raft.html")).href);
  await ready(page);
  assert.deepEqual([(await orrery(page, "scenario")).algorithm, await orrery(page, "event")], ["raft", 9]);
});
