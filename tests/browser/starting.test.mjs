// The page starts, or says in a sentence why not and what to do. A script that waits for it needs no polling.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { DIST, axe, open, orrery, overflow, press, start } from "./harness.mjs";

let site;
before(async () => (site = await start({ testsLoading: true })));
after(() => site?.close());

/** What the page says in place of starting. */
async function complaint(page) {
  const line = page.locator("#boot-status");
  await line.waitFor({ state: "visible" });
  return line.textContent();
}

const sentAs = (type) => async (route) => {
  const response = await route.fetch();
  await route.fulfill({ response, headers: { ...response.headers(), "content-type": type } });
};

const FAILURES = {
  "a server that does not know scripts": {
    prepare: (page) => page.route("**/orrery-page*.js", sentAs("application/octet-stream")),
    says: /^Orrery could not start: the server sends “orrery-page.*\.js” as application\/octet-stream\. Configure it to send \.js files as text\/javascript\.$/,
  },
  "a missing script": {
    prepare: (page) => page.route("**/orrery-page*.js", (route) => route.fulfill({ status: 404 })),
    says: /^Orrery could not start: the server has no “orrery-page.*\.js” \(404\)\. Reload the page, or copy the whole folder/,
  },
  "a missing program": {
    prepare: (page) => page.route("**/orrery-page*.wasm{,.xz}", (route) => route.fulfill({ status: 404 })),
    says: /^Orrery could not start: the server has no “orrery-page.*\.wasm\.xz” \(404\)\. Reload the page, or copy the whole folder/,
  },
  "a server that refuses unknown file types": {
    prepare: (page) => page.route("**/*.xz", (route) => route.fulfill({ status: 404 })),
    says: /^Orrery could not start: the server doesn't deliver \.xz files \(404\)\. .* as application\/x-xz\. On IIS, Orrery's “web\.config” does that\.$/,
  },
  "an old page whose program has been replaced": {
    prepare: async (page) => {
      await page.route("**/*.xz", (route) => route.fulfill({ status: 404 }));
      await page.route("**/version.txt", (route) => route.fulfill({ body: "0123456789abcdef\n" }));
    },
    says: /^Orrery could not start: the site has been updated\. Reload the page\. If that doesn't help, copy the whole folder/,
  },
  "a program that is blocked": {
    prepare: (page) => page.route("**/*.wasm{,.xz}", (route) => route.abort()),
    says: /^Orrery could not start: “orrery-page.*\.wasm\.xz” failed to load\. Check your connection and any script blockers, and then reload/,
  },
  "a browser without WebAssembly": {
    prepare: (page) => page.addInitScript(() => delete globalThis.WebAssembly),
    says: /^Orrery could not start: WebAssembly is unavailable or disabled\. Enable it, or use an up-to-date browser\.$/,
  },
  "a browser that is too old": {
    prepare: (page) => page.addInitScript(() => (WebAssembly.instantiate = () => Promise.reject(new WebAssembly.CompileError("unknown opcode")))),
    says: /^Orrery could not start: this browser can't run it\. Use an up-to-date browser\.$/,
  },
  "a program that is incomplete": {
    prepare: (page) => page.route("**/*.wasm.xz", async (route) => route.fulfill({ body: (await (await route.fetch()).body()).subarray(0, 100_000) })),
    says: /^Orrery could not start: “orrery-page.*\.wasm\.xz” is incomplete or damaged\. Reload the page, or copy the whole folder/,
  },
  "a folder that was opened as a file": {
    path: pathToFileURL(`${DIST}/index.html`).href,
    says: /^This page needs a web server\. To run Orrery without one, open “orrery\.html” in the same folder\.$/,
  },
  "the source of the page, not built": {
    path: new URL("../../index.html", import.meta.url).href,
    says: /^This is Orrery's source code\. To build and open the app, run “cargo xtask serve” in the project's folder/,
  },
};

for (const [name, { says, ...options }] of Object.entries(FAILURES)) {
  test(`says what is wrong and what to do: ${name}`, async () => {
    const { page, context } = await open(site, { ...options, wait: false });
    // On a busy machine, the sentence for a missing first script can show before the real reason is known.
    await page.waitForFunction(() => document.documentElement.dataset.boot === "failed");
    assert.match(await complaint(page), says);
    const refused = await page.evaluate(() => globalThis.orrery.ready.catch(({ message }) => message));
    assert.match(refused, says, "whoever waits for the page hears the same");
    await context.close();
  });
}

test("says so too when not even its first script arrives", async () => {
  for (const prepare of [
    (page) => page.route("**/boot*.js", (route) => route.abort()),
    (page) => page.route("**/boot*.js", (route) => route.fulfill({ contentType: "text/javascript", body: "what an old browser cannot read" })),
  ]) {
    const { page, context } = await open(site, { prepare, wait: false });
    const line = page.locator("#boot-status");
    // Rewind the delay, however long the page took to load.
    await line.evaluate((line) => line.getAnimations().forEach((wait) => (wait.pause(), (wait.currentTime = 0))));
    assert.equal(await line.isVisible(), false, "it may still come");
    await page.evaluate(() => document.getAnimations().forEach((wait) => wait.finish()));
    assert.match(await complaint(page), /^Orrery could not start because its first script failed to load or run\. Reload the page/);
    await context.close();
  }
});

for (const screen of [{}, { theme: "dark" }, { width: 390, height: 844 }, { width: 390, height: 844, theme: "dark" }]) {
  test(`the sentence can be read by everybody: ${JSON.stringify(screen)}`, async () => {
    const { prepare } = FAILURES["a server that does not know scripts"];
    const { page, context } = await open(site, { ...screen, prepare, wait: false });
    await complaint(page);
    assert.deepEqual(await axe(page), []);
    assert.ok((await overflow(page)) <= 0);
    await context.close();
  });
}

test("starts where the server does not know what WebAssembly is", async () => {
  const prepare = (page) => page.route("**/*.wasm{,.xz}", sentAs("application/octet-stream"));
  const { page, context } = await open(site, { prepare });
  assert.ok((await orrery(page, "event")) > 0);
  await context.close();
});

test("a script can wait for the page from the start, and keep what it waited with", async () => {
  let release;
  const asked = new Promise((go) => (release = go));
  const prepare = (page) => page.route("**/*.wasm{,.xz}", (route) => asked.then(() => route.continue()));
  const { page, context } = await open(site, { prepare, wait: false });
  const before = await page.evaluate(() => {
    globalThis.kept = orrery;
    return [orrery.ready instanceof Promise, typeof orrery.step];
  });
  assert.deepEqual(before, [true, "undefined"]);
  release();
  const stepped = await page.evaluate(async () => {
    const { kept } = globalThis;
    await kept.ready;
    return kept === orrery && kept.step(1) === kept.event();
  });
  assert.ok(stepped);
  await context.close();
});

test("a page with a frame can wait for it, and the frame stores nothing whatever is pressed in it", async () => {
  const body = '<!doctype html><title>Course</title><iframe src="/?embed=1" width="640" height="360"></iframe>';
  const prepare = (page) => page.route("**/course.html", (route) => route.fulfill({ contentType: "text/html", body }));
  const { page, context } = await open(site, { prepare, path: "/course.html", wait: false, view: null });
  const event = await page.evaluate(async () => {
    const { orrery } = document.querySelector("iframe").contentWindow;
    await orrery.ready;
    return orrery.event();
  });
  assert.ok(event > 0);
  await page.frameLocator("iframe").locator(".sheet canvas").click();
  for (const letter of "abcdefghijklmnopqrstuvwxyz") await press(page, letter, `Shift+${letter.toUpperCase()}`);
  const frame = page.frameLocator("iframe").locator("html");
  assert.equal(await frame.getAttribute("data-theme"), "dark", "what would be stored has changed");
  const stored = await page.evaluate(async () => ({
    local: { ...localStorage },
    session: { ...sessionStorage },
    cookies: document.cookie,
    databases: (await indexedDB.databases()).length,
    caches: (await caches.keys()).length,
  }));
  assert.deepEqual(stored, { local: {}, session: {}, cookies: "", databases: 0, caches: 0 });
  await context.close();
});
