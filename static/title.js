// A link to a run while the program is on its way: its title is shown, and the tools that it needs are fetched at once.
"use strict";

(async () => {
  /** Longest fragment that is looked into, in characters. Deflate makes at most a megabyte of it. */
  const LONGEST = 1400;

  /** Algorithm and scenario that a fragment names. `src/document/link.rs` has the form of a share link. */
  async function named(/** @type {string} */ fragment) {
    if (fragment.startsWith("#question=")) return fragment.slice("#question=".length).split("/");
    const packed = atob(fragment.slice("#s=".length).replaceAll("-", "+").replaceAll("_", "/"));
    const bytes = Uint8Array.from(packed, (letter) => letter.charCodeAt(0));
    const body = new Blob([bytes.subarray(4)]).stream();
    const link = await new Response(bytes[1] & 1 ? body.pipeThrough(new DecompressionStream("deflate-raw")) : body).json();
    return [link.a, link.s[0]];
  }

  if (!/^#(question|s)=/.test(location.hash)) return;
  for (const part of document.querySelectorAll('meta[name="orrery:part"]')) {
    const preload = { rel: "preload", as: "fetch", crossOrigin: "anonymous", fetchPriority: "low", href: part.getAttribute("content") };
    document.head.append(Object.assign(document.createElement("link"), preload));
  }
  if (location.hash.length > LONGEST) return;
  const [algorithm, scenario] = await named(location.hash);
  const { name, runs } = (await (await fetch("explore/titles.json")).json())[algorithm];
  const [heading, line] = [document.querySelector(".boot h1"), document.querySelector(".boot h1 + p")];
  if (!heading || !line || !Object.hasOwn(runs, scenario)) return;
  heading.textContent = `${name}: ${runs[scenario]}`;
  line.textContent = "Orrery";
})().catch(() => {
  // The program says what is wrong with a link or with the connection.
});
