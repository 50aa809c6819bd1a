// The published folder on a stock web server: Debian's nginx with the types of files that it comes with, at the top of a site and
// further down.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, before, test } from "node:test";
import { DIST, PATIENCE, freePort, launch, open, orrery, press } from "./harness.mjs";

const PROGRAM = process.env.NGINX_PROGRAM ?? "/usr/sbin/nginx";
/** Beside the program, wherever its package was unpacked. */
const TYPES = join(dirname(PROGRAM), "../../etc/nginx/mime.types");

const skip = existsSync(PROGRAM) && existsSync(TYPES) ? false : "nginx is not installed; `cargo xtask tools` fetches it on Debian";

let site;
before(async () => {
  if (skip) return;
  site = await nginx();
  site.browser = await launch();
});
after(async () => {
  await site?.browser?.close();
  await site?.close();
});

/** Starts nginx as one ordinary process on a free port of this machine, with all that it writes in a folder of its own. */
async function nginx() {
  const folder = await mkdtemp(join(tmpdir(), "orrery-nginx-"));
  await mkdir(join(folder, "courses"));
  await symlink(DIST, join(folder, "courses/orrery"));
  const port = await freePort();
  const written = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((name) => `${name}_temp_path ${name};`);
  await writeFile(
    join(folder, "nginx.conf"),
    `daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
    http {
      include "${TYPES}"; default_type application/octet-stream; access_log off; ${written.join(" ")}
      server {
        listen 127.0.0.1:${port};
        location / { root "${DIST}"; }
        location /courses/ { root "${folder}"; }
      }
    }`,
  );
  const server = spawn(PROGRAM, ["-p", folder, "-c", "nginx.conf"], { stdio: ["ignore", "ignore", "inherit"] });
  const ended = new Promise((done) => server.once("exit", done));
  const close = async () => {
    server.kill();
    await ended;
    await rm(folder, { recursive: true });
  };
  const origin = `http://127.0.0.1:${port}`;
  for (const began = Date.now(); Date.now() - began < PATIENCE && server.exitCode === null; ) {
    if (await fetch(origin).then(({ ok }) => ok, () => false)) return { origin, close };
    await new Promise((done) => setTimeout(done, 20));
  }
  await close();
  throw new Error("nginx did not start; the reason stands above");
}

for (const path of ["/", "/courses/orrery/", "/courses/orrery"]) {
  test(`starts, steps and searches at ${path}`, { skip }, async () => {
    const { page, context, faults } = await open(site, { path: `${path}?tool=steps` });
    const event = await orrery(page, "event");
    await press(page, "ArrowRight");
    assert.equal(await orrery(page, "event"), event + 1);
    // A search runs in a worker, which has a script of its own.
    await orrery(page, "load", { algorithm: "raft", scenario: "half-majority" });
    const [{ verdict }, workers] = await Promise.all([
      page.evaluate(() => globalThis.orrery.check({ property: "election safety" })),
      page.waitForEvent("worker"),
    ]);
    assert.equal(verdict, "violated");
    assert.match(workers.url(), /\/worker(-\w+)?\.js$/);
    // The source of what runs is a file of a kind that the server does not know.
    await press(page, "Shift+R");
    await page.locator(".is-source li").first().waitFor();
    assert.deepEqual(await faults(), []);
    await context.close();
  });
}
