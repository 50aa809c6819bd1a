// Takes the place of files.js in orrery.html, where all files are packed into the page. `xtask/site/single-file.js` packs them.
"use strict";

globalThis.orreryFiles = (() => {
  const content = (/** @type {string} */ id) => document.getElementById(id)?.textContent?.trim() ?? "";
  const decoder = new TextDecoder();

  function fromBase64(/** @type {string} */ text) {
    const letters = atob(text);
    const bytes = new Uint8Array(letters.length);
    for (let index = 0; index < bytes.length; index++) bytes[index] = letters.charCodeAt(index);
    return bytes;
  }

  /** `base85` in `xtask/site/single-file.js` describes this encoding. */
  function fromBase85(/** @type {string} */ text) {
    const letters = new TextEncoder().encode(text.slice(1).replaceAll("~", "<"));
    const bytes = new DataView(new ArrayBuffer((letters.length / 5) * 4));
    for (let group = 0; group < letters.length / 5; group++) {
      let value = 0;
      for (let place = 0; place < 5; place++) value = value * 85 + letters[group * 5 + place] - 40;
      bytes.setUint32(group * 4, value);
    }
    return new Uint8Array(bytes.buffer, 0, bytes.byteLength - Number(text[0]));
  }

  /** An archive is a line with a JSON list of names and lengths, followed by the files in that order. */
  function addFiles(/** @type {Uint8Array<ArrayBuffer>} */ archive) {
    let end = archive.indexOf(10) + 1;
    /** @type {[string, number][]} */
    const list = JSON.parse(decoder.decode(archive.subarray(0, end)));
    for (const [name, length] of list) files.set(name, archive.slice(end, (end += length)));
  }

  async function unpackOuter() {
    const stream = new Blob([fromBase85(content("orrery-files"))]).stream().pipeThrough(new DecompressionStream("gzip"));
    addFiles(new Uint8Array(await new Response(stream).arrayBuffer()));
    await orreryBrotli.default({ module_or_path: files.get("decoder.wasm") ?? "" });
  }

  /** @type {Promise<void> | undefined} */
  let outer;

  /** Unpacks an inner archive, unless that has been done. The program and the guides both use the storage, so this waits for it. */
  async function unpack(/** @type {"app.br" | "guides.br"} */ name) {
    await (outer ??= unpackOuter());
    const packed = files.get(name);
    if (packed) addFiles(orreryBrotli.decompress(packed));
    files.delete(name);
    await globalThis.orreryStorageIsReady;
  }

  /** @type {Map<string, Uint8Array<ArrayBuffer>>} */
  const files = new Map();
  const textOf = (/** @type {string} */ name) => (files.has(name) ? decoder.decode(files.get(name)) : null);

  /** This page as it was built, without anything to open. */
  const blankPage = () => textOf("single-file/before") + content("orrery-files") + textOf("single-file/after");

  /** A title slide's address doesn't name its lecture. After a reload the tab remembers it, but a bookmark needs the saved one. */
  function isLinkToTitleSlide() {
    const [arrival] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
    return arrival?.type === "navigate" && new URLSearchParams(location.search).get("page") === "title-slide";
  }

  /**
   * Goes to the address that the page was saved with, and returns the files that it is to open.
   * After a reload, or if someone followed a link into this file, the address has a run already, and that one counts.
   * @returns {File[] | string | null}
   */
  function applyOpens() {
    if (content("orrery-opens") === "" || location.hash.length > 1 || history.state !== null) return null;
    if (/[?&](guide|page)=/.test(location.search) && !isLinkToTitleSlide()) return null;
    try {
      /** @type {{ address?: string, run?: string | null, files?: { name: string, text: string }[] }} */
      const { address = "", run = null, files = [] } = JSON.parse(decoder.decode(fromBase64(content("orrery-opens"))));
      if (!/^([?#]|$)/.test(address)) throw new Error("The address must be a query or a fragment.");
      const attached = files.map(({ name, text }) => new File([text], name));
      try {
        history.replaceState(run, "", address || location.href);
      } catch {
        // A preview in another page may not change its query.
        location.hash = address.replace(/^[^#]*/, "");
      }
      return attached.length > 0 ? attached : null;
    } catch {
      return "The run or lesson that was saved in this file is corrupted, so it can't be opened. Please ask for a new copy of the file.";
    }
  }

  let attached = applyOpens();
  /** @type {string | undefined} */
  let workerUrl;

  return {
    async startProgram() {
      await unpack("app.br").catch((cause) => {
        throw new Error("This file is corrupted, or the browser is too old to unpack it. Download the file again, or use an up-to-date browser.", { cause });
      });
      await orreryProgram.default({ module_or_path: files.get("single-file/program.wasm") ?? "" });
      return orreryProgram;
    },
    fetch: async (name) => new Response(files.get(name), { status: files.has(name) ? 200 : 404 }),
    async text(name) {
      if (name.startsWith("guides/")) await unpack("guides.br");
      return name === "orrery.html" ? blankPage() : textOf(name);
    },
    keepOffline: async () => true,
    startWorker() {
      workerUrl ??= URL.createObjectURL(new Blob([textOf("single-file/worker.js") ?? ""], { type: "text/javascript" }));
      const worker = new Worker(workerUrl);
      worker.postMessage(new Map([...files].filter(([name]) => name.startsWith("parts/"))));
      return worker;
    },
    takeAttached() {
      const taken = attached;
      attached = null;
      return taken;
    },
  };
})();
