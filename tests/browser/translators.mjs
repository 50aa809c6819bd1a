// Imitations of the ways in which page translators rewrite a page. They "translate" by swapping upper and lower case.

/** @typedef {"replacing" | "inserting" | "wrapping" | "reusing"} Manner */

/**
 * Runs in the page. Translates every text that is new since the last call.
 * @param {Manner} manner
 */
function translateNewText(manner) {
  const done = (globalThis.translatedTexts ??= new WeakMap());
  const swapCase = (text) => text.replace(/[a-z]/gi, (letter) => (letter < "a" ? letter.toLowerCase() : letter.toUpperCase()));
  const isText = (node) => node.nodeType === Node.TEXT_NODE;
  const isNew = (node) => isText(node) && node.data.trim() !== "" && done.get(node) !== node.data;
  const write = (node, text) => {
    node.data = swapCase(text);
    done.set(node, node.data);
    return node;
  };
  const inFont = (child) => {
    const font = document.createElement("font");
    font.append(child);
    return font;
  };
  const translated = (text) => inFont(write(new Text(), text));
  const isWords = (node) => isText(node) || (node.matches("b, dfn, em, span, code") && [...node.childNodes].every(isWords));

  const manners = {
    // The simplest kind: each text is replaced where it stands.
    replacing: (_, texts) => texts.forEach((text) => text.replaceWith(translated(text.data))),
    // The same with older methods, as Google's script does where it runs among the page's own.
    inserting(parent, texts) {
      for (const text of texts) {
        parent.insertBefore(translated(text.data), text);
        parent.removeChild(text);
      }
    },
    // Chrome merges the texts of a sentence, changes the order of its parts, and wraps or copies its elements.
    wrapping(parent, texts) {
      if (![...parent.childNodes].every(isWords)) return manners.replacing(parent, texts);
      const merged = inFont(translated(texts.map((text) => text.data).join("")));
      const others = [...parent.childNodes].filter((child) => !texts.includes(child)).reverse();
      parent.replaceChildren(...others.map((child, index) => (index % 2 === 0 ? child.cloneNode(true) : inFont(child))), merged);
    },
    // Firefox takes all parts out, and puts them back in another order. It writes into the text nodes, and drops those it doesn't need.
    reusing(parent, texts) {
      if (![...parent.childNodes].every(isWords)) return texts.forEach((text) => write(text, text.data));
      const others = [...parent.childNodes].filter((child) => !texts.includes(child)).reverse();
      while (parent.firstChild) parent.firstChild.remove();
      parent.append(...others, write(texts[0], texts.map((text) => text.data).join("")));
    },
  };
  const visit = (element) => {
    if (!element.translate || element.matches("script, style, noscript")) return;
    const texts = [...element.childNodes].filter(isNew);
    if (texts.length > 0) manners[manner](element, texts);
    [...element.children].forEach(visit);
  };
  visit(document.body);
}

/** @type {Manner[]} */
export const MANNERS = ["replacing", "inserting", "wrapping", "reusing"];

/**
 * A function that translates whatever is new in the page. Like a browser's own translator, it has a separate world of scripts, unless
 * its manner is one of a script in the page.
 * @param {import("playwright-core").Page} page @param {Manner} manner
 */
export async function translator(page, manner) {
  if (manner === "replacing" || manner === "inserting") return () => page.evaluate(translateNewText, manner);
  const devtools = await page.context().newCDPSession(page);
  const { frameTree } = await devtools.send("Page.getFrameTree");
  const { executionContextId: contextId } = await devtools.send("Page.createIsolatedWorld", { frameId: frameTree.frame.id });
  return async () => {
    const { exceptionDetails } = await devtools.send("Runtime.evaluate", { contextId, expression: `(${translateNewText})("${manner}")` });
    if (exceptionDetails) throw new Error(exceptionDetails.exception?.description);
  };
}
