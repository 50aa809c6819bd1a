// Loads the app's program into a guide, for its live figures. All figures share this one copy.
"use strict";

globalThis.orreryGuideProgram = (() => {
  /** @type {Promise<OrreryProgram> | undefined} */
  let started;
  /** The single file and the copy for offline use have all algorithms in one part. */
  let needsEverything = false;

  /** `xtask/site/guides.js` names the files of the page's first figure. They're only a hint, because a cached guide may be outdated. */
  const hint = document.querySelector('meta[name="orrery:figure"]');

  const isWanted = () => !matchMedia("(prefers-reduced-motion: reduce)").matches && !navigator.connection?.saveData;

  /** Downloads that have started before anything asked for them, by address. */
  function earlyDownloads(/** @type {(address: string) => Promise<Response>} */ get) {
    /** @type {Map<string, Promise<Response>>} */
    const responses = new Map();
    return {
      start(/** @type {string} */ address) {
        // A browser pauses a download that nothing reads.
        const response = get(address).then(async (response) => (response.ok ? new Response(await response.arrayBuffer(), response) : response));
        response.catch(() => {});
        responses.set(address, response);
      },
      take(/** @type {string} */ address) {
        const response = responses.get(address) ?? get(address);
        responses.delete(address);
        return response;
      },
    };
  }

  async function download(/** @type {string} */ root) {
    const address = (/** @type {string} */ name) => new URL(name, new URL(root, location.href)).href;
    const text = async (/** @type {string} */ name) => {
      const response = await fetch(address(name), { cache: "no-cache" });
      return response.ok ? response.text() : null;
    };

    // A browser sends only six requests at a time over HTTP/1.1, so the small files go first.
    const page = text("./");
    const hinted = hint?.getAttribute("content")?.split(" ") ?? [];
    const preload = (/** @type {string} */ name) => import(address(name)).catch(() => {});
    if (hinted.some((name) => name.endsWith(".xz"))) preload("xz.js");
    if (hint) preload(hint.getAttribute("data-script") ?? "");
    const packed = earlyDownloads((address) => fetch(address));
    // A service worker may have stored the site, which then lacks the parts of single algorithms.
    if (!navigator.serviceWorker?.controller) hinted.map(address).forEach(packed.start);

    // The app's own page says what the files of its program are called.
    const app = ((await page) ?? "").split("</head>")[0];
    const [, script, wasm] = app.match(/name="orrery:program" content="([^"]+)" data-wasm="([^"]+)"/) ?? [];
    if (!script) throw new Error("The app's page names no program.");
    needsEverything = app.includes('name="orrery:stored"');
    if (app.includes(".wasm.xz")) await import(address("xz.js"));

    // The program asks this object for its parts and its texts.
    const modules = earlyDownloads((address) => globalThis.orreryXz?.fetch(address, packed.take) ?? packed.take(address));
    if (!needsEverything) hinted.forEach((name) => modules.start(address(name.replace(/\.xz$/, ""))));
    Object.assign(globalThis, { orreryFiles: { fetch: (/** @type {string} */ name) => modules.take(address(name)), text } });

    /** @type {OrreryProgram} */
    const program = await import(address(script));
    const response = await modules.take(address(wasm));
    if (!response.ok) throw new Error(`The server answered with status ${response.status}.`);
    await program.default({ module_or_path: await response.arrayBuffer() });
    return program;
  }

  /** After a failure, the next call tries again. */
  function start(/** @type {string} */ root) {
    // The single file has the program inside it.
    needsEverything ||= globalThis.orreryFiles?.startProgram !== undefined;
    started ??= globalThis.orreryFiles?.startProgram?.() ?? download(root);
    started.catch(() => (started = undefined));
    return started;
  }

  /** The program, with everything that the figures of this algorithm need. */
  async function load(/** @type {string} */ root, /** @type {string} */ algorithm) {
    const program = await start(root);
    await program.loadFigures(algorithm, needsEverything);
    return program;
  }

  // A figure at the top is about to come into view, so its downloads needn't wait until the page is laid out.
  if (hint?.hasAttribute("data-is-on-top") && location.hash === "" && isWanted()) start("../../");

  return { isWanted, load };
})();
