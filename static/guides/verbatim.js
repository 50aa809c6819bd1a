// Marks what a page translator must leave alone in a guide: its code, its pictures, and the names of processes.
"use strict";

globalThis.orreryVerbatim = (() => {
  /** A capital letter that stands alone, perhaps with a number, as in "B" or "C1". "I" is more often a word. */
  const NAME = /(?<![\p{L}\d-])[A-H]\d*(?![\p{L}\d-])/gu;
  /** What comes before the first word of a sentence. */
  const SENTENCE_START = /(^|[.!?:]["”]?\s)\s*["“(]?$/;
  /** What follows a process A, but not the article: "A's", "A and B", or a verb such as "sends". */
  const AFTER_NAME = /^([^ ]|$| (and|or|is|has|can|must|will|then|now|still|also|already|\w+n['’]t|\w*[^\Wisu]s)\b)/;

  const isArticle = (/** @type {string} */ text, /** @type {number} */ index) =>
    text[index] === "A" && SENTENCE_START.test(text.slice(0, index)) && !AFTER_NAME.test(text.slice(index + 1));

  function markNames(/** @type {Text} */ node) {
    const text = node.data;
    for (const { 0: name, index } of [...text.matchAll(NAME)].reverse()) {
      if (isArticle(text, index)) continue;
      node.splitText(index + name.length);
      node.splitText(index).replaceWith(Object.assign(document.createElement("span"), { translate: false, textContent: name }));
    }
  }

  function mark(/** @type {HTMLElement} */ page) {
    page.querySelectorAll("code, kbd, pre, .picture").forEach((element) => element.setAttribute("translate", "no"));
    const walker = document.createTreeWalker(page, NodeFilter.SHOW_TEXT);
    const texts = [];
    while (walker.nextNode()) texts.push(/** @type {Text} */ (walker.currentNode));
    // Elsewhere, a text may be an item of a row, which would fall apart into several items.
    const isProse = (/** @type {Text} */ { parentElement: parent }) => parent?.translate && parent.closest("p, .text :is(li, td, th)");
    texts.filter(isProse).forEach(markNames);
  }

  return { mark };
})();
