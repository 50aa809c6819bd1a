// What the page says about the counterexample of a programming assignment.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { button, check, headline, write } from "./assignments.mjs";
import { axe, open, painted, start, until } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const COMMIT = `language 2
role Coordinator:
    state: votes = {}
    on VOTE(v) from p when p not in votes:
        votes[p] = v
        if len(votes) == 2:
            send OUT(min(votes.values())) to Participant
role Participant:
    durable: mine = None
    state: tries = 0
    on request vote(yes):
        mine = yes
        send VOTE(yes) to Coordinator
        timer again in 100 ms
    on timer again:
        tries += 1
        send VOTE(mine) to Coordinator
        timer again in 100 ms
    on OUT(o):
        cancel again
        indicate decide(o)
`;

async function visit(t, id, screen = {}) {
  const { page, context } = await open(site, { path: `/#assignment=${id}`, view: null, ...screen });
  t.after(() => context.close());
  return page;
}

/** Checks a program, and returns the text of the page followed by the sentences of the last steps. */
async function story(page, program, steps) {
  await write(page, program);
  await check(page);
  const lines = [await page.locator("body").innerText()];
  for (let step = 0; step < steps; step++) {
    await button(page, "Back one step").dispatchEvent("click");
    await painted(page);
    lines.push(await page.locator(".run-step").innerText());
  }
  return lines.join("\n").replaceAll("\u00a0", " ");
}

test("a run that never finishes says what a crash cut off, kept, and lost, what repeats, and what is missing", async (t) => {
  const page = await visit(t, "atomic-commit");
  const text = await story(page, COMMIT, 8);
  assert.match(text, /“everyone decides” is violated because it never becomes true\.\s+The requirement .* Steps 7 and 8 repeat forever\./);
  assert.match(text, /Participant \d to crash partway through its handler at step \d/);
  assert.match(text, /is asked to vote\(0\)\. It saves to disk, but then crashes before it can send VOTE\(0\) to Coordinator.* mine = 0 on its disk/);
  assert.match(text, /It ignores this event because the handler runs only when p not in votes\./);
  assert.match(text, /same state as at step 6, except for changes to “tries”/);
  assert.match(text, /then restarts, and never indicates decide\./);

  await button(page, "Back one step").press("End");
  await page.getByRole("checkbox", { name: "Variables" }).check();
  const row = (name) => page.getByRole("table", { name: "Variables" }).getByRole("row", { name });
  for (let step = 0; step < 8 && !(await page.getByText("but then crashes").isVisible()); step++) {
    await button(page, "Back one step").click();
    await painted(page);
  }
  assert.deepEqual(await row(/^mine/).locator(".is-new code").allInnerTexts(), ["0"]);
  assert.deepEqual(await row(/^tries/).locator(".is-new code").allInnerTexts(), ["(lost)"]);
  assert.equal(await page.getByRole("columnheader", { name: "(down)" }).count(), 1);

  await button(page, "Back one step").press("End");
  await button(page, "Open in the full view").click();
  await page.getByRole("heading", { name: "“Everyone decides” never becomes true." }).waitFor();
});

test("a click on an earlier event of a counterexample goes to its step", async (t) => {
  const page = await visit(t, "atomic-commit");
  await story(page, COMMIT, 0);
  const last = await page.evaluate(() => orrery.event());
  // Where the events are depends on the layout, so this clicks from the left until it hits one.
  const reached = await page.locator(".run-diagram canvas").evaluate(async (canvas, last) => {
    const { left, top, right, bottom } = canvas.getBoundingClientRect();
    for (let clientX = left; clientX < right && orrery.event() === last; clientX += 16) {
      for (let clientY = top; clientY < bottom && orrery.event() === last; clientY += 16) {
        canvas.dispatchEvent(new MouseEvent("click", { bubbles: true, clientX, clientY }));
        await Promise.resolve();
      }
    }
    return orrery.event();
  }, last);
  assert.ok(reached > 0 && reached < last, `${reached} of ${last}`);
  await page.getByText(`Step ${reached} of ${last}`).waitFor();
});

test("a step lists what it sends and indicates, a variable leads to the step that set it, and a runtime error names its line", async (t) => {
  const page = await visit(t, "atomic-commit");
  const program = COMMIT.replace("tries = 0", "tries = 0, a = 0, b = 0, wait_list = []");
  const text = await story(page, program.replace("min(votes.values())", "0"), 1);
  assert.match(text, /It sets “votes” to \{.*\} and sends OUT\(0\) to Participant 1 and Participant 2\./);
  assert.match(text, /receives OUT\(0\) from Coordinator\. It cancels the timer “again” and indicates decide\(0\)\.\n/);

  await button(page, "Back one step").press("End");
  await page.getByRole("checkbox", { name: "Variables" }).check();
  const table = page.getByRole("table", { name: "Variables" });
  assert.deepEqual(await table.getByRole("rowheader").allInnerTexts(), ["votes", "mine", "tries", "a", "b", "wait_list"]);
  assert.deepEqual(await table.getByRole("row", { name: /^wait_list/ }).getByRole("cell").allTextContents(), ["", "[]", "[]"]);
  assert.doesNotMatch(await page.locator(".run-step").innerText(), /It sets “votes” to/);
  await table.getByRole("row", { name: /^votes/ }).getByRole("button").click();
  await page.getByText("It sets “votes” to").waitFor();
  assert.match(await page.locator(".script .is-lit").first().textContent(), /on VOTE/);
  assert.deepEqual(await axe(page), []);

  await write(page, COMMIT.replace("votes[p] = v", "votes[p] += v"));
  await button(page, "Replay with my changes").click();
  await page.getByText("The process stops with an error: there is no entry").waitFor();
  assert.equal(await check(page), "Stage 1 failed. Line 5 fails.");
  await write(page, COMMIT);
  await button(page, "Replay with my changes").click();
  await page.getByText("A replay is only one run").waitFor();
  assert.equal(await headline(page).textContent(), "This run no longer fails.");
});

const COUNTS_TO_ITSELF = `language 2
on request propose(x): send COUNT(0) to me including me
${"\n".repeat(60)}
on COUNT(n):
    if n < 16: send COUNT(n + 1) to me including me
    else: indicate decide(99)
`;

test("a long counterexample says that it leaves out self-messages, and a phone's editor opens at the handler", async (t) => {
  const page = await visit(t, "consensus", { width: 390, height: 844 });
  await button(page, "Program").click();
  await story(page, COUNTS_TO_ITSELF, 0);
  await button(page, "Counterexample").click();
  assert.ok(await page.getByText("appear only when sent or received").isVisible());
  await button(page, "Back one step").click();
  await button(page, "Program").click();
  await until(async () => {
    const room = await page.locator(".script-room").boundingBox();
    const line = await page.locator(".script .is-lit").last().boundingBox();
    assert.ok(line.y >= room.y && line.y < room.y + room.height);
  });
});
