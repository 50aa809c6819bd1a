// `window.orrery`, asked amiss: what is ignored is named in the console, what cannot be is refused in a sentence.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { open, orrery, painted, refusal, start, where } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

/** What the console hears while these calls are made. */
async function warnings(page, call) {
  const heard = [];
  const hear = (message) => message.type() === "warning" && heard.push(message.text());
  page.on("console", hear);
  await page.evaluate(call);
  await painted(page);
  page.off("console", hear);
  return heard;
}

test("an impossible call is refused in a sentence and changes nothing, and ignored options are named in a warning", async () => {
  const { page, context, faults } = await open(site);
  const before = await where(page);
  const told = await page.evaluate(async () => {
    const circle = {};
    circle.self = circle;
    const calls = {
      "load()": () => orrery.load(),
      "load(circle)": () => orrery.load(circle),
      "load(5)": () => orrery.load(5),
      "load(1n)": () => orrery.load(1n),
      "act()": () => orrery.act(),
      "act(circle)": () => orrery.act(circle),
      'act("crash")': () => orrery.act("crash"),
      "act({})": () => orrery.act({}),
      "act([])": () => orrery.act([]),
      "act({crash: 1})": () => orrery.act({ crash: 1 }),
      "act({fault: {crash: {}}})": () => orrery.act({ fault: { crash: {} } }),
      "act({fault: {crash: {process: “A”}}})": () => orrery.act({ fault: { crash: { process: "A" } } }),
      "act({fault: {crash: {process: -1}}})": () => orrery.act({ fault: { crash: { process: -1 } } }),
      "act({fault: {crash: {process: 1.5}}})": () => orrery.act({ fault: { crash: { process: 1.5 } } }),
      "act({fault: {crash: {process: 99}}})": () => orrery.act({ fault: { crash: { process: 99 } } }),
      "act({fault: {crash: {process: 0, now: true}}})": () => orrery.act({ fault: { crash: { process: 0, now: true } } }),
      "act({fault: {melt: {process: 0}}})": () => orrery.act({ fault: { melt: { process: 0 } } }),
      "seek(-1)": () => orrery.seek(-1),
      'seek("end")': () => orrery.seek("end"),
      "seek(1n)": () => orrery.seek(1n),
      "seek({})": () => orrery.seek({}),
      'step("on")': () => orrery.step("on"),
      "events(-5, 2)": () => orrery.events(-5, 2),
      "vector(-1)": () => orrery.vector(-1),
      "switchTo(7)": () => orrery.switchTo(7),
      "switchTo(-1)": () => orrery.switchTo(-1),
      "record(-1)": () => orrery.record(-1),
      "svg({theme: “pink”})": () => orrery.svg({ theme: "pink" }),
      "svg({axis: “z”})": () => orrery.svg({ axis: "z" }),
      "svg({view: “front”})": () => orrery.svg({ view: "front" }),
      "check(circle)": () => orrery.check(circle),
      "check({state: 5})": () => orrery.check({ state: 5 }),
      "check({states: -5})": () => orrery.check({ states: -5 }),
      'on("end")': () => orrery.on("end", () => {}),
      'on("progress")': () => orrery.on("progress"),
      "on(5, f)": () => orrery.on(5, () => {}),
    };
    const told = {};
    for (const [name, call] of Object.entries(calls)) {
      try {
        await call();
        told[name] = "nothing was said";
      } catch (error) {
        told[name] = error instanceof Error ? error.message : `thrown: ${error}`;
      }
    }
    return told;
  });
  const inner = /nothing was said|thrown|variant|struct|enum|tuple|field|expected|invalid|[ui](8|16|32|64)\b|usize|null pointer|Cannot|undefined|convert|unwrap|borrow|JSON\.stringify|circular|__wbg|is not a function/;
  // Orrery's own phrases share a few words with the errors of serde and the browser, which must not show through.
  const own = /^invalid (action|options for the model checker): (invalid value “|expected a name, )?|”; expected |can be converted to JSON$/g;
  const wrong = Object.entries(told).filter(([, text]) => inner.test(text.replace(own, " ")) || !/^[^\n]{12,700}$/.test(text));
  assert.deepEqual(Object.fromEntries(wrong), {});
  assert.deepEqual(await where(page), before);

  assert.deepEqual(await warnings(page, () => orrery.svg({ view: "arena", theme: "dark", axis: "real", width: 800, height: 300 })), []);
  assert.deepEqual(await warnings(page, () => orrery.svg()), []);
  for (const [call, named] of [
    [() => orrery.svg({ widht: 300 }), /orrery\.svg: .*“widht”.*width/],
    [() => orrery.svg({ width: "wide" }), /orrery\.svg: “width” is ignored/],
    [() => orrery.svg({ width: 9 }), /“width” must be between 100 and 8000, so 100 is used instead/],
    [() => orrery.svg("arena"), /orrery\.svg: .*object/],
    [() => orrery.png({ view: 3 }), /orrery\.png: “view” is ignored/],
    [() => orrery.png({ legends: true }), /orrery\.png: .*“legends”.*legend/],
    [() => orrery.load({ algorithm: "raft", scenario: "gap", seed: 7 }), /orrery\.load: .*“seed”/],
    [() => orrery.state(1e6), /orrery\.state: the latest event is \d+/],
  ]) {
    const heard = await warnings(page, call);
    assert.equal(heard.length, 1, `${call}: ${heard}`);
    assert.match(heard[0], named);
  }
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a script hears of a step or a refusal at once, may take a call out of the object, and may call the page while it is asked", async () => {
  const { page, context, faults } = await open(site);
  const first = await orrery(page, "event");
  const steps = await page.evaluate(() => [orrery.step(1), orrery.step(1), orrery.step(-2), orrery.seek(3), orrery.event()]);
  assert.deepEqual(steps, [first + 1, first + 2, first, 3, 3]);
  assert.match(await refusal(page, "act", { fault: { recover: { process: 0 } } }), /hasn't crashed/);
  assert.match(await page.getByRole("alert").textContent(), /hasn't crashed/);
  assert.equal(await orrery(page, "event"), 3);

  const after = await page.evaluate(() => {
    const { step, event } = orrery;
    step(1);
    orrery.svg({
      get axis() {
        step(1);
        return "real";
      },
    });
    return event();
  });
  assert.equal(after, 5);
  // As scripts have always written them.
  assert.deepEqual(await page.evaluate(() => [orrery.seek("12"), orrery.step(-2.9), orrery.step(), orrery.seek(1e9) > 20]), [12, 10, 11, true]);
  assert.deepEqual(await faults(), []);
  await context.close();
});
