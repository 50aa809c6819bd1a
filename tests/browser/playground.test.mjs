// The playground: what a class might call out while you present, and the same page by keyboard, on a phone, and from a link.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { addressed, axe, goTo, open, openTool, orrery, overflow, painted, press, ready, start, where } from "./harness.mjs";
import { centerOf, chips, chooseAt, chooseStory, clickAt, clickButton, elapse, headline, isRunning, keySteps, openPlayground, speedMenu, splitNetwork, stateTable, storyPath, verdicts } from "./live.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.close());

const withRole = async (page, role) => Object.values(await stateTable(page)).filter((row) => role.test(row.Role)).map((row) => row.Process);
const rowsWith = async (page, pattern) => Object.values(await stateTable(page)).filter((row) => pattern.test(Object.values(row).join(" ")));
const leaderOf = async (page) => (await withRole(page, /^leader/))[0];

/** Lets time pass until `check` gives something, and returns that. */
async function runUntil(page, check) {
  for (let seconds = 0; seconds < 120; seconds += 0.5) {
    const found = await check();
    if (found) return found;
    await elapse(page, 0.5);
  }
  assert.fail(`after two minutes, the headline says “${await headline(page)}”`);
}

const untilHeadline = (page, pattern) => runUntil(page, async () => pattern.exec(await headline(page)));

/** Presents a playground, runs `improvise`, and checks that the run is still going and has never forked. */
async function present(algorithm, improvise) {
  const { page, context, faults } = await openPlayground(site, algorithm, { width: 1280, height: 720 });
  await clickButton(page, "Present");
  await improvise(page);
  assert.ok(await isRunning(page));
  assert.equal((await where(page)).forks, 1);
  assert.deepEqual(await faults(), []);
  await context.close();
}

test("a message's name has the same extra color in the headline as on the canvas", async () => {
  const { page, context, faults } = await openPlayground(site, "cache-aside");
  await clickButton(page, /^Play a story/);
  await untilHeadline(page, /because the DELETE has invalidated/);
  // In Network, colors stand for this algorithm's values.
  await clickButton(page, /^Timeline$/);
  await elapse(page, 0.5);
  const color = await page.locator("h1 .colored.teal").evaluate((word) => getComputedStyle(word).color);
  const isPainted = await page.evaluate((color) => {
    const [red, green, blue] = color.match(/\d+/g).map(Number);
    return [...document.querySelectorAll("canvas")].filter((canvas) => canvas.width > 0).some((canvas) => {
      const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
      return data.some((value, at) => at % 4 === 0 && value === red && data[at + 1] === green && data[at + 2] === blue);
    });
  }, color);
  assert.deepEqual([color, isPainted], ["rgb(0, 117, 143)", true]);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the first story plays by itself and pauses at its ending, and the button and the list lead to the others", async () => {
  const { page, context, faults } = await openPlayground(site, "two-phase-locking", { path: storyPath("two-phase-locking") });
  const title = () => page.locator(".title-line").textContent();
  const question = await title();
  assert.match(question, /\?$/);
  assert.equal(await page.locator(".stop-label").last().textContent(), "", "a later step has no label yet");
  await untilHeadline(page, /^Client 2 aborts because/);
  assert.equal(await page.locator("h1 .is-told").textContent(), "Client 2");
  assert.match(await page.locator("#state-picture").textContent(), /shared/);
  await clickButton(page, "Back one step");
  await clickButton(page, /^Timeline$/);
  const color = (selector) => page.locator(selector).first().evaluate((element) => getComputedStyle(element).color);
  assert.equal(await page.locator("h1 .colored.magenta").first().textContent(), "DIE");
  assert.notEqual(await color("h1 .colored.magenta"), await color("h1"), "a rejection has the color of its arrow");
  await clickButton(page, /^Network$/);
  await clickButton(page, /^Play$/);
  await untilHeadline(page, /^The result is x = 2 and y = 1/);
  assert.match(await page.locator("[role=status][aria-live]").first().textContent(), /^The result is x = 2 and y = 1/);

  const ending = await orrery(page, "event");
  await elapse(page, 3);
  assert.deepEqual([await isRunning(page), await orrery(page, "event"), await title()], [false, ending, question]);
  assert.equal(await keySteps(page).last().getAttribute("aria-current"), "step");

  await clickButton(page, /^Next story Let both wait/);
  assert.equal((await orrery(page, "scenario")).plan.variants.length, 1);
  await clickButton(page, /^Table$/);
  assert.equal(await page.locator("#state-picture").count(), 0);
  const second = await title();
  await page.locator(".bar-stories summary").press("Enter");
  await page.getByRole("list", { name: "Stories" }).getByRole("button", { name: /^Release locks early/ }).press("Enter");
  await painted(page);
  assert.equal(new Set([question, second, await title()]).size, 3);
  await chooseStory(page, /^Free run/);
  assert.match(await title(), /^Free run with \d processes/);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("no story starts by itself in an embedded page", async () => {
  const { page, context, faults } = await openPlayground(site, "raft", { path: `${storyPath("raft")}&embed=1` });
  await elapse(page, 5);
  assert.equal((await orrery(page, "scenario")).plan.script?.length ?? 0, 0);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a chip names the assumption that a move breaks, until the presenter slides back before it", () =>
  present("crdt-rga", async (page) => {
    const status = () => verdicts(page);
    await untilHeadline(page, /INSERT of “.”, so its text is now “/);
    await splitNetwork(page);
    await clickButton(page, /Heal it/);
    assert.deepEqual(await status(), ["Assumption “reliable links” doesn’t hold"]);
    await page.getByRole("slider", { name: "Time" }).fill("0");
    await painted(page);
    assert.deepEqual(await status(), []);
    await clickButton(page, "Back to live");
  }));

test("Settings shows a load balancer's policy, and changes it", async () => {
  const { page, context, faults } = await openPlayground(site, "load-balancing");
  await clickButton(page, /^Settings$/);
  const policy = page.getByRole("combobox", { name: "Initial policy" });
  assert.match(await policy.locator("option:checked").textContent(), /Two.choices/);
  const before = await orrery(page, "scenario");
  await policy.selectOption({ label: "Random" });
  assert.notDeepEqual((await orrery(page, "scenario")).plan.parameters, before.plan.parameters);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the class kills Raft's leader, wipes a disk, forces a timeout, adds a server, and goes back", () =>
  present("raft", async (page) => {
    const leader = await runUntil(page, () => leaderOf(page));
    await clickButton(page, `Crash ${leader}`);
    assert.equal(await headline(page), `You crash ${leader}.`);
    assert.deepEqual([await chips(page), await isRunning(page)], [[`${leader} crashed`], true]);
    const successor = await runUntil(page, () => leaderOf(page));
    await untilHeadline(page, new RegExp(`^${successor} .*(leader|wins|elected)`));

    const [first, second] = await withRole(page, /^follower/);
    await chooseAt(page, first, /^Restart with an empty disk/);
    assert.match(await headline(page), new RegExp(`^${first} .*empty disk`));
    assert.match((await stateTable(page))[first].currentTerm, /^0/);

    await chooseAt(page, second, /^Time out now/);
    assert.match(await headline(page), new RegExp(`^${second} .*times out`));
    assert.match((await stateTable(page))[second].Role, /^candidate/);
    await clickButton(page, "Undo");
    assert.match((await stateTable(page))[second].Role, /^follower/);

    await clickButton(page, /^Settings$/);
    await clickButton(page, "Increase Processes");
    assert.deepEqual(Object.keys(await stateTable(page)), [..."ABCDEF"]);
    assert.deepEqual(await chips(page), [`${leader} crashed`]);
    assert.match(await page.locator(".notice").textContent(), /replay/);
  }));

test("the class partitions Raft, writes to the old leader, heals the network, and slows a link", () =>
  present("raft", async (page) => {
    const old = await runUntil(page, () => leaderOf(page));
    await splitNetwork(page);
    assert.match(await headline(page), new RegExp(`separating (\\w and )?${old}( and \\w)? from \\w, \\w, and \\w`));
    await runUntil(page, async () => (await withRole(page, /^leader/)).some((leader) => leader !== old));

    await chooseAt(page, old, /^Write x=1/);
    await untilHeadline(page, new RegExp(`^${old} can’t commit x=1, because it can reach only 2 of 5 servers`));
    assert.match((await stateTable(page))[old].log, /x=1/);
    await clickButton(page, "Write x=2");
    await untilHeadline(page, /commit.* x=2|x=2 .*commit/);

    await clickButton(page, /Heal it/);
    assert.deepEqual(await chips(page), []);
    await untilHeadline(page, /x=1 is overwritten/);
    assert.doesNotMatch((await stateTable(page))[old].log.split(", was")[0], /x=1/);

    await chooseAt(page, "A", "Link A–B");
    await clickButton(page, "Slow down 3×");
    assert.equal(await headline(page), "The link between A and B is now 3× slower.");
    assert.deepEqual(await chips(page), ["A–B slow"]);
    await clickButton(page, /^A–B slow/);
    assert.deepEqual(await chips(page), []);
  }));

test("the class changes Dynamo's read quorum", () =>
  present("dynamo-quorum", async (page) => {
    await clickButton(page, /^Settings$/);
    await clickButton(page, "Decrease Read quorum");
    assert.match(await page.locator(".title-line").textContent(), /R = 1/);
  }));

test("a request waits for PBFT's busy clients, and then goes out by itself", () =>
  present("pbft", async (page) => {
    await clickButton(page, /^Crash/);
    // This write keeps one client waiting, and an automatic request occupies the other.
    await clickButton(page, /^Write/);
    const send = page.getByRole("button", { name: "Send a request" });
    await runUntil(page, () => send.isVisible());
    await send.click();
    await page.getByRole("button", { name: "Waiting to send…" }).waitFor();
    await runUntil(page, async () => !(await page.getByRole("button", { name: "Waiting to send…" }).isVisible()));
    assert.match(await headline(page), /REQUEST/);
    await clickButton(page, "Undo");
    assert.deepEqual((await chips(page))[0], "A crashed", "Undo takes back the request, which was the latest move");
  }));

test("a guide, search, and the tabs lead to a playground, and so does your own program", async () => {
  const { page, context, faults } = await open(site, { path: "/guides/paxos/", wait: false, view: null });
  const opens = (name) => page.getByRole("navigation", { name }).locator("[aria-current]", { hasText: "Playground" }).waitFor();
  await page.getByRole("link", { name: "Open the playground" }).click();
  await opens("Paxos");
  await ready(page);
  await press(page, "/");
  await page.keyboard.type("swim sandbox");
  await page.getByText("SWIM membership playground").click();
  await opens("SWIM");
  await ready(page);
  await orrery(page, "show", "scenarios");
  await page.locator(".under > .hub").getByRole("link", { name: "Playground" }).click();
  await opens("SWIM");
  await goTo(page, "Create", "Open the editor");
  await page.getByRole("button", { name: "Start with Greeting" }).click();
  for (const name of [/^Settings$/, "Continue as a free run"]) await clickButton(page, name);
  await page.getByRole("slider", { name: "Time" }).waitFor();
  await clickButton(page, /^Crash/);
  assert.match((await chips(page)).join(), /crashed/);
  assert.ok(await page.locator("#program").isVisible());
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a presented scenario has a chip that heals it, and Undo", async () => {
  const { page, context, faults } = await open(site, { path: "/?algorithm=raft&scenario=cold-start", view: "simple" });
  await clickButton(page, "Present");
  await press(page, "PageDown", "PageDown");
  await chooseAt(page, "B", /^Isolate B/);
  await press(page, "PageDown", "PageDown");
  await clickButton(page, /^Partition\. Heal it/);
  assert.deepEqual(await chips(page), []);
  await clickButton(page, "Undo");
  assert.deepEqual(await chips(page), ["Partition"]);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("without a rule, a stale read pauses the run and is explained", async () => {
  const { page, context, faults } = await openPlayground(site, "raft");
  await clickButton(page, /^Settings$/);
  await page.getByText("More rules and options").click();
  await page.getByTitle(/serves a read only/).getByRole("switch").uncheck();
  await clickButton(page, "Close the tools");
  await press(page, "+");
  const old = await runUntil(page, () => leaderOf(page));
  await elapse(page, 1);
  await splitNetwork(page);
  await runUntil(page, async () => (await withRole(page, /^leader/)).some((leader) => leader !== old));
  await clickButton(page, "Write x=1");
  await untilHeadline(page, /commit.* x=1|x=1 .*commit/);
  await chooseAt(page, old, /^Read/);
  assert.equal(await isRunning(page), false);
  assert.match((await verdicts(page))[0], /^Violates “/);
  await clickButton(page, /^Violates “.*Show why$/);
  const why = page.getByRole("region", { name: "Check", exact: true }).getByRole("region", { name: "Property" });
  assert.ok((await why.getByRole("listitem").count()) >= 2);
  assert.equal(await page.getByRole("button", { name: "Timeline" }).getAttribute("aria-pressed"), "true");
  assert.deepEqual(await axe(page), []);
  await clickButton(page, "Replay with the rule");
  assert.doesNotMatch((await verdicts(page)).join(), /Violates/);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("you can split the network, scrub back, fork, and share a link that replays exactly", async () => {
  const { page, context, faults } = await openPlayground(site, "raft");
  await runUntil(page, () => leaderOf(page));
  assert.match(page.url(), /run=free$/, "an untouched playground keeps its address");
  await splitNetwork(page);
  assert.match(await headline(page), /^The network splits/);
  assert.deepEqual(await chips(page), ["Partition"]);
  await elapse(page, 3);

  await page.getByRole("slider", { name: "Time" }).fill("100");
  assert.deepEqual([await chips(page), await isRunning(page)], [[], false]);
  await clickButton(page, "Back to live");
  assert.deepEqual([await chips(page), await isRunning(page)], [["Partition"], true]);
  assert.match(await page.locator(".play-track p").textContent(), /^Live · /);
  await page.getByRole("slider", { name: "Time" }).fill("100");
  await chooseAt(page, "D", /^Crash D/);
  assert.match(await page.locator(".notice").textContent(), /^You changed the past/);
  assert.deepEqual([(await where(page)).forks, await isRunning(page)], [2, false]);

  await addressed(page);
  const friend = await context.newPage();
  await friend.goto(page.url());
  await ready(friend);
  assert.deepEqual([await where(friend), await chips(friend)], [await where(page), await chips(page)]);
  assert.ok(await friend.getByRole("slider", { name: "Time" }).isVisible());
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the keyboard reaches the buttons, the speed, and a link, and a paused playground asks for no frames", async () => {
  const { page, context, faults } = await openPlayground(site, "raft");
  const speed = () => speedMenu(page).inputValue();
  const usual = await speed();
  await press(page, "+");
  assert.notEqual(await speed(), usual);
  const leader = await runUntil(page, () => leaderOf(page));
  await press(page, "w");
  assert.match(await page.locator("[role=status][aria-live]").first().textContent(), /x=1/);
  await press(page, "x");
  assert.deepEqual(await chips(page), [`${leader} crashed`]);
  await press(page, "r");
  for (const control of [page.locator("#mark-process-0"), page.getByRole("button", { name: "Link A–C" }), page.getByRole("button", { name: /^Cut the link/ })]) {
    await control.focus();
    await press(page, "Enter");
  }
  assert.deepEqual(await chips(page), ["A–C cut"]);

  await clickButton(page, /^Pause$/);
  await addressed(page);
  await elapse(page, 0.5);
  const requested = await page.evaluate(() => globalThis.frameRequests);
  await elapse(page, 1);
  assert.equal(await page.evaluate(() => globalThis.frameRequests), requested);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a hidden playground runs no scripts, and it goes on where it was", async () => {
  const { page, context, faults } = await openPlayground(site, "raft");
  await runUntil(page, () => leaderOf(page));
  const before = await orrery(page, "event");
  // A browser gives a hidden tab no animation frames, but it does run its timers.
  const timers = await page.evaluate(() => globalThis.hideFor(3_600));
  assert.deepEqual([timers, await orrery(page, "event")], [0, before]);
  await elapse(page, 6);
  const after = await orrery(page, "event");
  assert.ok(before < after && after < before + 30, `from ${before} to ${after}`);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("an overload algorithm opens with charts, which follow the run and show a crash", async () => {
  const { page, context, faults } = await openPlayground(site, "retry-storm");
  await elapse(page, 1);
  const beside = page.locator("#state-picture");
  assert.match(await beside.textContent(), /^Charts from 0 to .*goodput \d/);
  await clickButton(page, "Table");
  assert.equal(await beside.count(), 0);
  await clickButton(page, /^Chart$/);
  assert.equal(await beside.count(), 1);

  await openTool(page, "Charts");
  const charts = page.getByRole("region", { name: "Charts", exact: true });
  const description = () => charts.getByRole("img").first().getAttribute("aria-label");
  await elapse(page, 2);
  const early = await description();
  assert.match(early, /^Charts from 0 to .*[Qq]ueue/);
  await clickButton(page, /^Crash/);
  await elapse(page, 2);
  assert.notEqual(await description(), early);
  assert.match(await description(), /crash/i);
  const isCut = (button) => button.scrollWidth > button.clientWidth;
  assert.equal(await page.getByRole("button", { name: /^Crash/ }).last().evaluate(isCut), false);
  await clickButton(page, "Undo");
  assert.doesNotMatch(await description(), /crash/i);

  const code = await openTool(page, "Code");
  assert.deepEqual([await charts.count(), await code.count()], [0, 1]);
  await openTool(page, "Charts");
  await clickButton(page, "Open the full charts");
  await page.locator("#charts-heading").waitFor();
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the Timeline stays after a reload, and a process's menu leads to more faults", async () => {
  const { page, context, faults } = await openPlayground(site, "raft");
  await clickButton(page, "Timeline");
  await page.waitForURL(/picture=timeline/);
  await page.reload();
  await ready(page);
  assert.equal(await page.getByRole("button", { name: "Timeline" }).getAttribute("aria-pressed"), "true");
  await clickButton(page, "Network");
  await chooseAt(page, "C", /^More faults/);
  await page.getByRole("dialog", { name: "More faults" }).waitFor();
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("on a phone with reduced motion, it waits to be started, and everything has its room", async () => {
  const { page, context, faults } = await openPlayground(site, "raft", { width: 390, height: 844, theme: "dark", reducedMotion: true });
  await elapse(page, 6);
  assert.equal(await orrery(page, "event"), 0);
  await clickButton(page, /^Play$/);
  await runUntil(page, () => leaderOf(page));
  await page.getByLabel("More requests").click();
  await page.getByLabel("Automatic requests", { exact: true }).check();
  await press(page, "Escape");
  await runUntil(page, async () => /x=2/.test((await stateTable(page)).A.log));
  await chooseStory(page, /^Crash the leader/);
  await untilHeadline(page, /which survived because a majority had it/);
  assert.equal(await overflow(page), 0);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a request takes your own text by keyboard, and says what it can't type", async () => {
  const { page, context, faults } = await openPlayground(site, "crdt-rga");
  await page.getByLabel("More requests").press("Enter");
  await page.getByRole("listitem").filter({ hasText: /^Type/ }).first().getByRole("button", { name: "Edit…" }).press("Enter");
  const menu = page.getByRole("dialog");
  await menu.getByRole("group", { name: /^Type/ }).locator(".field:focus").waitFor();
  await menu.getByRole("textbox", { name: "Your text" }).pressSequentially("wix€");
  assert.match(await menu.textContent(), /You can’t type “€” here/);
  await press(page, "Enter");
  await page.getByRole("alert").filter({ hasText: "You can’t type “€” here" }).waitFor();
  assert.deepEqual(await axe(page), []);
  await press(page, "Backspace", "Enter");
  await page.getByLabel("More requests").and(page.locator(":focus")).waitFor();
  await clickButton(page, "Table");
  await runUntil(page, async () => (await rowsWith(page, /w\W*i\W*x/)).length > 1);
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("a menu lies beside the network, and you can choose a request's value by name", async () => {
  const { page, context, faults } = await openPlayground(site, "crdt-or-set");
  await clickButton(page, /^Table$/);
  await clickAt(page, await centerOf(page, 0));
  const menuLeft = (await page.getByRole("dialog").boundingBox()).x;
  for (const process of [0, 1, 2]) assert.ok((await centerOf(page, process)).x + 40 < menuLeft, "the menu leaves the network free");
  const list = page.getByRole("dialog").getByRole("combobox").first();
  const item = await list.getByRole("option").last().textContent();
  await list.selectOption({ label: item });
  await clickButton(page, `Add ${item}`);
  assert.match(await headline(page), new RegExp(`adds ${item}`));
  assert.deepEqual(await faults(), []);
  await context.close();
});

test("the picture keeps its place and its size while the headline and the buttons change", async () => {
  const { page, context, faults } = await openPlayground(site, "isolation-levels", { width: 1280, height: 720 });
  await clickButton(page, "Present");
  const box = async () => Object.values(await page.locator(".sheet").boundingBox()).map(Math.round);
  const first = await box();
  await clickButton(page, /^Play a story/);
  await runUntil(page, async () => {
    assert.deepEqual(await box(), first, await headline(page));
    return !(await isRunning(page));
  });
  assert.deepEqual(await faults(), []);
  await context.close();
});
