// What matters most, in Firefox and in WebKit: the first question, steps, a crash, a shared link, the editor, a drawing, the single file.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { pathToFileURL } from "node:url";
import { NAMES, missing, start } from "./engines.mjs";
import { DIST, SINGLE_FILE, serve } from "./harness.mjs";

let site;
before(async () => (site = await serve()));
after(() => site?.close());

for (const name of NAMES) {
  describe(name, { skip: missing(name) }, () => {
    let page;
    before(async () => (page = await start(name, site.origin)));
    after(() => page?.close());

    const fine = async () => assert.equal((await page.run(() => document.documentElement.dataset.thrown)) ?? "", "");
    const moment = async () => [await page.orrery("event"), await page.orrery("state")];
    const answerFirstQuestion = async () => {
      const [{ ask, answers, consequence }] = JSON.parse(readFileSync(join(DIST, "questions/two-phase-commit.json"), "utf8"));
      await page.says("h1", ask);
      await page.click(answers[0].text);
      await page.says("h1", `Not quite. ${consequence.split(". ")[0]}.`);
    };

    test("the opening question can be answered", async () => {
      await page.visit("&view=simple");
      await answerFirstQuestion();
      await fine();
    });

    test("the picture, the drawer, and the controls each have a place of their own", async () => {
      await page.visit("&tool=steps");
      await page.says(".tool h2", "Steps");
      for (const name of ["Network", "Timeline"]) {
        await page.click(name);
        await page.says('[aria-label="Picture"] [aria-pressed="true"]', name);
        const boxes = await page.run(() =>
          [".sheet canvas", "#drawer", ".foot"].map((part) => {
            const { top, bottom, left, right } = document.querySelector(part).getBoundingClientRect();
            return { top, bottom, left, right };
          }),
        );
        const [picture, drawer, foot] = boxes;
        assert.ok(picture.bottom - picture.top > 250 && drawer.right - drawer.left > 300, JSON.stringify(boxes));
        assert.ok(picture.right <= drawer.left + 1 && Math.max(picture.bottom, drawer.bottom) <= foot.top + 1, JSON.stringify(boxes));
      }
      await fine();
    });

    test("steps forward and back", async () => {
      await page.visit("&tool=steps");
      const moments = [await moment()];
      for (let step = 0; step < 4; step++) {
        await page.press("ArrowRight");
        moments.push(await moment());
      }
      assert.deepEqual(moments.map(([event]) => event - moments[0][0]), [0, 1, 2, 3, 4]);
      for (const before of moments.slice(0, -1).reverse()) {
        await page.press("ArrowLeft");
        assert.deepEqual(await moment(), before);
      }
      await fine();
    });

    test("a process crashes in the past, and a link opens that run again", async () => {
      await page.visit("&tool=steps");
      await page.press("ArrowDown", "x");
      const event = await page.orrery("event");
      assert.match((await page.orrery("events", event, event))[0].sentence, /^Crash A/);
      assert.equal((await page.orrery("forks")).length, 2);
      // How much memory a recording takes depends on how it came about.
      const summary = async () => ({ ...(await page.orrery("summary")), bytes: 0 });
      const [run, link] = [await summary(), await page.orrery("link")];
      await page.run(() => localStorage.clear());
      await page.visit("", link.slice(link.indexOf("#")));
      assert.equal(await page.orrery("event"), event);
      assert.deepEqual(await summary(), run);
      await fine();
    });

    test("the single file answers the first question, opens a link, and searches in a worker", async () => {
      const file = pathToFileURL(SINGLE_FILE).href;
      await page.visit("&view=simple", "", file);
      await answerFirstQuestion();
      assert.ok(await page.run(() => [...document.fonts].some(({ status }) => status === "loaded")), "the fonts are in the file");

      await page.orrery("load", { algorithm: "raft", scenario: "half-majority" });
      await page.orrery("seek", 7);
      await page.visit("", await page.orrery("link"), file);
      assert.deepEqual([(await page.orrery("scenario")).origin, await page.orrery("event")], ["half-majority", 7]);
      const search = await page.run(async () => {
        // Without a worker the page would search by itself, so count the worker's answers.
        const { startWorker } = globalThis.orreryFiles;
        let answers = 0;
        globalThis.orreryFiles.startWorker = () => {
          const worker = startWorker();
          worker.addEventListener("message", ({ data }) => (answers += data.length));
          return worker;
        };
        const { verdict } = await globalThis.orrery.check({ property: "election safety" });
        return [verdict, answers > 0];
      });
      assert.deepEqual(search, ["violated", true]);
      await fine();
    });

    test("a program is typed with indentation, brackets, and a suggestion, and edits of a selection are undone", async () => {
      await page.visit("", "#assignment=reliable-broadcast");
      await page.run(() => document.getElementById("program").focus());
      await page.chord("Control", "a");
      await page.press("Delete");
      const field = () =>
        page.run(() => {
          const { value, selectionStart, selectionEnd } = document.getElementById("program");
          const drawn = [...document.querySelectorAll(".script-lines code")].map((line) => line.textContent).join("\n");
          return { text: value, selected: value.slice(selectionStart, selectionEnd), isDrawn: drawn === value };
        });

      await page.type('on start:\nif len([me]) > 0:\nsay "hi"\nelse:\nsend GO to oth');
      await page.says('[role="option"] code', "others");
      await page.press("Tab");
      const text = 'on start:\n    if len([me]) > 0:\n        say "hi"\n    else:\n        send GO to others';
      assert.deepEqual(await field(), { text, selected: "", isDrawn: true });

      for (const [act, changed] of [
        [() => page.press("Tab"), "            send GO to others"],
        [() => page.chord("Control", "/"), "        # send GO to others"],
        [() => page.type("("), "        (send GO to others)"],
      ]) {
        await page.run(() => document.getElementById("program").setSelectionRange(1000, 1000));
        await page.chord("Shift", "Home");
        await act();
        const now = await field();
        assert.deepEqual([now.text.split("\n").at(-1), now.selected.endsWith("send GO to others"), now.isDrawn], [changed, true, true]);
        await page.chord("Control", "z");
        assert.equal((await field()).text, text);
      }

      // An edit of several lines is one step too.
      await page.chord("Control", "a");
      await page.press("Tab");
      assert.equal((await field()).selected, text.replaceAll(/^/gm, "    "));
      await page.chord("Control", "z");
      assert.equal((await field()).text, text);
      await page.chord("Control", "End");
      await page.type(" # hello world");
      await page.chord("Control", "z");
      assert.equal((await field()).text, `${text} # hello`);
      await page.chord("Control", "y");
      assert.equal((await field()).text, `${text} # hello world`);
      await page.press("Escape");
      assert.notEqual(await page.run(() => document.activeElement.id), "program");
      await fine();
    });

    test("an input method keeps its keys while it composes, and one undo takes back what it wrote", async () => {
      await page.visit("", "#assignment=causal-broadcast");
      await page.run(() => document.getElementById("program").focus());
      await page.chord("Control", "a");
      await page.type("on start: x = oth");
      await page.says('[role="option"] code', "others");
      const leadsTo = async (keys, value) => {
        await page.pressOnScreen(...keys.split(" "));
        await page.says(".script-lines", `on start: x = ${value}`);
        const field = await page.run(() => [document.activeElement.id, document.activeElement.value]);
        assert.deepEqual(field, ["program", `on start: x = ${value}`], keys);
      };

      // GTK composes a character from its number. Until then it shows a "u" and the digits.
      await leadsTo("ctrl+shift+u 5 4", "othu54");
      await leadsTo("Down Up Left Tab 0 8", "othu5408");
      await leadsTo("Return", "oth合");
      await leadsTo("dead_acute", "oth合´");
      await leadsTo("e", "oth合é");
      await leadsTo("ctrl+z", "oth合");

      // A canceled composition leaves the focus in the editor, and nothing to undo.
      await leadsTo("ctrl+shift+u 6", "oth合u6");
      await leadsTo("Escape", "oth合");
      await leadsTo("ctrl+z", "oth");

      // A composition replaces the selection.
      await leadsTo("shift+Left shift+Left ctrl+shift+u 6 1 0 f", "ou610f");
      await leadsTo("Return", "o意");
      await leadsTo("ctrl+z", "oth");
      await fine();
    });

    test("a screen reader can follow the suggestions", async () => {
      await page.visit("", "#assignment=mutual-exclusion");
      await page.run(() => document.getElementById("program").focus());
      await page.chord("Control", "a");
      await page.type("on start: x = oth");
      await page.press("ArrowDown");
      const chosen = await page.run(() => document.getElementById("program").getAttribute("aria-activedescendant"));
      assert.match(await page.announced("#program"), /^textbox: Program editor/);
      assert.match(await page.announced(`#${chosen}`), /^option: others/);
      await fine();
    });

    test("a run is drawn and stepped through", async () => {
      await page.visit("&tool=steps");
      await page.press("@");
      await page.click("New drawing");
      await page.run(() => document.getElementById("draw-room").focus());
      await page.press("Enter", "ArrowLeft", "m", "ArrowDown", "Enter");
      assert.equal(await page.run(() => document.querySelector(".draw-text textarea").value), "A: a\nB: b\na -> b\n");
      await page.click("Step through it");
      await page.press("Home", "ArrowRight");
      assert.equal((await page.orrery("events", 1, 1))[0].sentence, "A sends a message to B (a).");
      await fine();
    });
  });
}
