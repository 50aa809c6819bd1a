// What the page does when its program has stopped for good: it says so, with a report to send, and offers two ways back.
//
// The program calls `show` when it meets a bug of its own. When it runs out of memory it can call nothing any more, and only
// the browser's error tells. So this is a script of its own that needs nothing of the program, and it is there before it.
"use strict";

globalThis.orreryRescue = (() => {
  const BUG = ["The simulator hit a bug.", "Your run isn't lost. You can go back to the last good step. Please send us this report:"];
  const FULL = [
    "The simulator has stopped.",
    "It probably ran out of memory because the run is too large for this browser. This report has the details:",
  ];
  /** `fragment`: the run at the last step at which everything was well, once there is one. */
  const rescue = { fragment: null, show, hear };

  /** @param {Element} parent @param {string} name @param {string} text @param {Record<string, string>} attributes */
  const add = (parent, name, text, attributes = {}) => {
    const element = document.createElement(name);
    element.textContent = text;
    for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
    return parent.appendChild(element);
  };

  /** @param {Element} card @param {string} text @param {string} fragment */
  const way = (card, text, fragment) => {
    const button = add(card, "button", text, { type: "button", class: "boxed" });
    button.addEventListener("click", () => {
      history.replaceState(null, "", location.pathname + location.search + fragment);
      location.reload();
    });
    return button;
  };

  /** @param {string} report */
  function show(report, [title, advice] = BUG) {
    // What fails after the first failure is its consequence; the first report is the one to send.
    if (document.querySelector(".rescue")) return;
    const card = add(document.body, "div", "", { class: "rescue", role: "alertdialog", "aria-label": title });
    add(card, "h2", title);
    add(card, "p", advice);
    const { fragment } = rescue;
    const run = fragment === null ? "" : `\nThe run, at its last good step:\n${location.href.split("#")[0]}${fragment}`;
    add(card, "textarea", report + run, { readonly: "", "aria-label": "Report" });
    const ways = add(card, "div", "");
    const back = fragment === null ? null : way(ways, "Back to the last good step", fragment);
    const anew = way(ways, "Start over", "");
    (back ?? anew).focus();
  }

  /**
   * Is it an error after which the program cannot go on? Then the page says so.
   * @param {any} error
   */
  function hear(error) {
    // Where there is no WebAssembly, nothing of it can fail. Firefox calls a stack that is full an InternalError.
    if (error instanceof (globalThis.WebAssembly?.RuntimeError ?? RangeError) || error instanceof RangeError || error?.name === "InternalError") {
      show(`Orrery stopped: ${error.stack ?? error}`, FULL);
    }
  }

  addEventListener("error", ({ error }) => hear(error));
  addEventListener("unhandledrejection", ({ reason }) => hear(reason));
  return rescue;
})();
