// Chooses the theme before the first paint. A blocking file of its own: the content security policy forbids inline scripts.
"use strict";

(() => {
  const query = new URLSearchParams(location.search);

  function readChoice() {
    // A page that shows the run in a frame says which theme goes with it, else the system does.
    if (query.get("embed") === "1") return query.get("theme");
    try {
      return localStorage.getItem("orrery.theme");
    } catch {
      // Storage may be refused, for example in a private window.
      return null;
    }
  }

  /** @param {string | null} chosen */
  function apply(chosen) {
    const dark = matchMedia("(prefers-color-scheme: dark)").matches;
    const known = ["light", "dark", "projector"].find((theme) => theme === chosen);
    document.documentElement.dataset.theme = known ?? (dark ? "dark" : "light");
  }

  if (location.protocol !== "file:") return apply(readChoice());

  // If a page from the disk uses `localStorage` in its first moments, Chromium sometimes gives it an empty storage that is never
  // saved. That can't happen after the browser has answered a question about storage, so the theme and the program wait for that.
  apply(null);
  globalThis.orreryStorageIsReady = Promise.allSettled([navigator.storage?.persisted?.()]).then(() => apply(readChoice()));
})();
