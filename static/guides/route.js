// Keeps the reader's progress on the route through the book, and shows it.
"use strict";

globalThis.orreryRoute = (() => {
  /** Each section has a key of its own, so that two tabs can't overwrite each other's progress. */
  const KEY_PREFIX = "orrery.route.";
  /** The app saves the goals that were reached in its labs here, as the bits of a number. */
  const LABS_KEY = "orrery.labs";

  /** @type {Map<string, string>} What the browser has refused to store. It lasts until the page is closed. */
  const unsaved = new Map();

  function read(/** @type {string} */ key) {
    try {
      return unsaved.get(key) ?? localStorage.getItem(key);
    } catch {
      return null;
    }
  }

  function mark(/** @type {string} */ section, /** @type {boolean} */ isDone) {
    const [key, value] = [KEY_PREFIX + section, isDone ? "1" : "0"];
    try {
      localStorage.setItem(key, value);
      unsaved.delete(key);
    } catch {
      unsaved.set(key, value);
    }
  }

  /** The reader's own choice comes first. Without one, a section is done once one of its labs is. */
  function isDone(/** @type {Element} */ row) {
    const [choice, reached] = [read(KEY_PREFIX + row.id), Number(read(LABS_KEY))];
    const labs = [...row.querySelectorAll("[data-goals]")].map((link) => Number(link.getAttribute("data-goals")));
    return choice === null ? labs.some((goals) => goals > 0 && (reached & goals) === goals) : choice === "1";
  }

  const rowsIn = (/** @type {Element} */ part) => [...part.querySelectorAll("tr[id]")];
  const countIn = (/** @type {Element} */ part) => `${rowsIn(part).filter(isDone).length} of ${rowsIn(part).length}`;

  function showProgress(/** @type {Element} */ route) {
    const rows = rowsIn(route);
    const next = rows.find((row) => !isDone(row));
    for (const row of rows) {
      row.classList.toggle("next", row === next);
      row.querySelectorAll("input").forEach((box) => (box.checked = isDone(row)));
    }
    route.querySelectorAll("details").forEach((chapter) => chapter.querySelector(".count")?.replaceChildren(countIn(chapter)));
    const warning = unsaved.size > 0 ? ". This browser won't save your progress." : "";
    route.querySelector(".progress p")?.replaceChildren(`${countIn(route)} sections done${warning}`);
    route.querySelector("progress")?.setAttribute("value", String(rows.filter(isDone).length));
    route.querySelector(".progress small")?.replaceChildren(next ? "Up next" : "You have finished every section.");
    const button = route.querySelector(".progress a");
    button?.toggleAttribute("hidden", !next);
    button?.setAttribute("href", next?.querySelector("a")?.getAttribute("href") ?? "");
    button?.replaceChildren(next?.querySelector("label")?.textContent ?? "");
  }

  function setUp(/** @type {Element} */ route) {
    showProgress(route);
    route.querySelectorAll("details").forEach((chapter) => (chapter.open = !rowsIn(chapter).every(isDone)));
    route.addEventListener("change", ({ target }) => {
      if (target instanceof HTMLInputElement) mark(target.closest("tr")?.id ?? "", target.checked);
      showProgress(route);
    });
    for (const name of ["storage", "pageshow"]) addEventListener(name, () => showProgress(route));
    addEventListener("beforeprint", () => route.querySelectorAll("details").forEach((chapter) => (chapter.open = true)));
  }

  return { setUp, mark };
})();
