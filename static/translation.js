// Keeps the app working, and its text current, while a browser translates the page.
//
// A translator replaces, wraps, merges, and reorders the nodes of a sentence. Yew remembers the nodes that it made, so it would then
// write to text that is no longer shown, or fail to insert a node next to one that has gone. This script therefore notes what others
// change. Just before the app changes a sentence, it puts that sentence back as the app left it, and the translator then sees new text.
// All other sentences stay translated.
//
// A change is the app's own if it is made with one of the methods at the end of this file. Browsers run their translators in a
// separate world of scripts, which doesn't see those wrappers.
"use strict";

document.addEventListener("DOMContentLoaded", () => {
  const page = document.getElementById("page");
  if (!page) return;

  /** Elements that are part of a sentence, so a translator may move words into or out of them. */
  const INLINE = new Set("a abbr b code dfn em i kbd mark s small span strong sub sup time u".split(" "));
  /** Elements that hold code, which must not be translated. */
  const CODE = new Set(["code", "kbd", "pre", "textarea"]);

  /** @type {WeakMap<Node, Node[] | string>} The children or the text that the app gave a node, if others have changed them since. */
  const originals = new WeakMap();
  /** @type {WeakMap<Node, Node>} The parent that the app gave each child of such a node. */
  const homes = new WeakMap();
  /** @type {WeakMap<Node, Set<Node>>} The changed nodes of each sentence, by the element around it. */
  const changed = new WeakMap();
  /** Until this is true, there is nothing to put back. */
  let hasSeenOthers = false;
  /** Whether a translator that runs among the page's own scripts is at work right now. */
  let isTranslating = false;

  const { insertBefore, removeChild } = Node.prototype;
  const parentOf = (/** @type {Node} */ node) => homes.get(node) ?? node.parentNode;
  /** @type {(node: Node | null) => number} */
  const depth = (node) => (node ? depth(parentOf(node)) + 1 : 0);

  /**
   * The element around the sentence that a node is part of.
   * @param {Node} node @returns {Node}
   */
  function sentenceOf(node) {
    const parent = parentOf(node);
    const isPart = !(node instanceof Element) || INLINE.has(node.localName);
    return isPart && parent ? sentenceOf(parent) : node;
  }

  /** Works out how the nodes were before these changes, by taking them back on paper, last one first. */
  function note(/** @type {MutationRecord[]} */ records) {
    if (records.length === 0) return;
    hasSeenOthers = true;
    /** @type {Map<Node, Node[] | string>} */
    const before = new Map();
    for (const { type, target, oldValue, addedNodes, removedNodes, previousSibling } of records.reverse()) {
      if (originals.has(target)) continue;
      if (type === "characterData") {
        before.set(target, oldValue ?? "");
        continue;
      }
      const added = new Set(addedNodes);
      const children = [.../** @type {Iterable<Node>} */ (before.get(target) ?? target.childNodes)].filter((child) => !added.has(child));
      children.splice(previousSibling ? children.indexOf(previousSibling) + 1 : 0, 0, ...removedNodes);
      before.set(target, children);
    }

    // A node's sentence depends on the homes of its ancestors, so all homes come first.
    for (const [node, original] of before) {
      originals.set(node, original);
      if (typeof original !== "string") original.forEach((child) => homes.has(child) || homes.set(child, node));
    }
    for (const node of before.keys()) {
      const sentence = sentenceOf(node);
      changed.set(sentence, (changed.get(sentence) ?? new Set()).add(node));
    }
  }

  /** Gives a node exactly these children. Those that are in place don't move, because that would cost them the focus. */
  function setChildren(/** @type {Node} */ parent, /** @type {Node[]} */ children) {
    const wanted = new Set(children);
    for (const child of [...parent.childNodes]) {
      if (!wanted.has(child)) removeChild.call(parent, child);
    }
    const focused = children.find((child) => child.parentNode === parent && child.contains(document.activeElement));
    /** @type {Node | null} */
    let next = null;
    for (const child of [...children].reverse()) {
      const isInPlace = child.parentNode === parent && child.nextSibling === next;
      if (!isInPlace && child !== focused) insertBefore.call(parent, child, next);
      homes.delete(child);
      next = child;
    }
  }

  function restore(/** @type {Node} */ sentence) {
    const nodes = [...(changed.get(sentence) ?? [])];
    changed.delete(sentence);
    // If a translator has nested two elements the other way around, the outer one has to be put back first.
    for (const node of nodes.sort((one, other) => depth(one) - depth(other))) {
      const original = originals.get(node) ?? [];
      originals.delete(node);
      if (typeof original === "string") /** @type {Text} */ (node).data = original;
      else setChildren(node, original);
    }
  }

  /** Puts back the sentence of a node, and any sentence in which a copy or a wrapper has taken the place of one of its ancestors. */
  function reclaim(/** @type {Node} */ node) {
    restore(sentenceOf(node));
    for (let /** @type {Node | null} */ inner = node; inner; inner = inner.parentNode) {
      const home = homes.get(inner);
      if (home && home !== inner.parentNode) restore(sentenceOf(home));
    }
  }

  const observer = new MutationObserver(note);
  observer.observe(page, { subtree: true, childList: true, characterData: true, characterDataOldValue: true });

  /**
   * Makes a method count as the app's own.
   * @param {Function} method @param {(node: Node) => Node | null} [edited] The node that it changes, if that isn't its receiver.
   */
  const own = (method, edited = (node) => node) =>
    /** @this {Node} @param {unknown[]} given */
    function (...given) {
      const [child] = given;
      // On some phones, Google's translator calls these methods too. It begins with a `<font>`, which the app never uses.
      if (!isTranslating && (child instanceof HTMLFontElement || this instanceof HTMLFontElement)) {
        isTranslating = true;
        queueMicrotask(() => (isTranslating = false));
      }
      if (isTranslating) return method.apply(this, given);

      if (child instanceof HTMLElement && CODE.has(child.localName)) child.translate = false;
      note(observer.takeRecords());
      if (hasSeenOthers) {
        // A node that moves also leaves its old parent.
        for (const node of [edited(this), child instanceof Node && parentOf(child)]) {
          if (node) reclaim(node);
        }
      }
      try {
        return method.apply(this, given);
      } finally {
        observer.takeRecords();
      }
    };

  for (const name of /** @type {const} */ (["appendChild", "insertBefore", "removeChild", "replaceChild"])) {
    Object.defineProperty(Node.prototype, name, { value: own(Node.prototype[name]) });
  }
  for (const name of ["nodeValue", "textContent"]) {
    const { set } = Object.getOwnPropertyDescriptor(Node.prototype, name) ?? {};
    if (set) Object.defineProperty(Node.prototype, name, { set: own(set) });
  }
  Element.prototype.remove = own(Element.prototype.remove, parentOf);
  Element.prototype.replaceChildren = own(Element.prototype.replaceChildren);
});
