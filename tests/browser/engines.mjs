// Firefox and WebKit, the engine of Safari, for the tests that every engine has to pass. Both are driven by WebDriver.

import { execFile, spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { text } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";
import { promisify } from "node:util";
import { Builder, By, Key, until } from "selenium-webdriver";
import { PATIENCE, freePort } from "./harness.mjs";

const FIREFOX = process.env.FIREFOX ?? "/usr/bin/firefox-esr";
const GECKODRIVER = process.env.GECKODRIVER ?? "/usr/bin/geckodriver";
const WEBKIT_DRIVER = process.env.WEBKIT_DRIVER ?? "/usr/bin/WebKitWebDriver";
const XVFB = process.env.XVFB ?? "/usr/bin/Xvfb";
const XDOTOOL = process.env.XDOTOOL ?? "/usr/bin/xdotool";

/** What each engine needs, and how its driver is started on a port, with the environment of a screen. */
const ENGINES = {
  Firefox: {
    programs: [FIREFOX, GECKODRIVER, XVFB, XDOTOOL],
    // In its test mode, Firefox only pretends to have the focus, so it never turns on the input method.
    capabilities: { browserName: "firefox", "moz:firefoxOptions": { binary: FIREFOX, prefs: { "focusmanager.testmode": false } } },
    driver: (programs, port, env) => programs.start(GECKODRIVER, ["--port", String(port), "--log", "error"], { env }),
  },
  WebKit: {
    programs: [WEBKIT_DRIVER, XVFB, XDOTOOL],
    capabilities: { browserName: "MiniBrowser" },
    driver: (programs, port, env) => programs.start(WEBKIT_DRIVER, [`--port=${port}`], { env }),
  },
};

/** Starts a virtual screen for one browser, and returns the environment in which programs use it, with GTK's own input method. */
async function startScreen(programs) {
  // Without -noreset, Xvfb restarts whenever its last client leaves, and drops a browser that is connecting just then.
  const options = ["-displayfd", "3", "-noreset", "-screen", "0", "1600x1000x24"];
  const screen = programs.start(XVFB, options, { stdio: ["ignore", "ignore", "pipe", "pipe"] });
  // Xvfb writes the number and the newline separately, and exits if the pipe is closed in between. So read to the end.
  const number = (await within(PATIENCE, text(screen.stdio[3]), "Xvfb didn't name its screen")).trim();
  if (number === "") throw new Error("Xvfb exited without naming its screen");
  return { ...process.env, DISPLAY: `:${number}`, GDK_BACKEND: "x11", MOZ_ENABLE_WAYLAND: "0", GTK_IM_MODULE: "gtk-im-context-simple" };
}

/** The programs that one browser needs, and the errors that they have printed. */
class Programs {
  #started = [];
  errors = "";

  start(program, words, options = {}) {
    const child = spawn(program, words, { stdio: ["ignore", "ignore", "pipe"], ...options });
    child.stderr.setEncoding("utf8").on("data", (text) => (this.errors += text));
    const ended = new Promise((done) => child.once("exit", done).once("error", done));
    this.#started.push({ child, ended });
    return child;
  }

  get hasOneExited() {
    return this.#started.some(({ child }) => child.exitCode !== null || child.signalCode !== null);
  }

  /** Ends the programs, the newest first, and waits until they are gone. */
  async end() {
    for (const { child, ended } of this.#started.toReversed()) {
      child.kill();
      await ended;
      // A helper of the browser may outlive it and hold the pipe open.
      child.stderr.destroy();
    }
  }
}

export const NAMES = Object.keys(ENGINES);

/** Why this engine is left out here; false where it is not. */
export function missing(name) {
  const lacks = ENGINES[name].programs.filter((program) => !existsSync(program));
  return lacks.length > 0 && `${lacks.join(" and ")} is not installed; \`cargo xtask tools\` does that on Debian`;
}

/** What a promise comes to, or an error with these words if that takes longer. Drivers may accept a request and never answer. */
function within(ms, promise, words) {
  const late = pause(ms, undefined, { ref: false }).then(() => {
    throw new Error(words);
  });
  return Promise.race([promise, late]);
}

/** Starts a browser that has never seen the page; `origin` is where it is served. */
export async function start(name, origin) {
  const programs = new Programs();
  try {
    const env = await startScreen(programs);
    const driver = await within(PATIENCE, connect(ENGINES[name], programs, env), "it didn't answer in time");
    const close = () => within(PATIENCE, driver.quit(), `${name} does not end`).finally(() => programs.end());
    return new Page(driver, origin, env, close);
  } catch (cause) {
    await programs.end();
    throw new Error(`${name} does not start: ${cause.message}\n${programs.errors}`, { cause });
  }
}

/** Starts the engine's driver, and has it open a window. */
async function connect(engine, programs, env) {
  const port = await freePort();
  engine.driver(programs, port, env);
  const server = `http://127.0.0.1:${port}`;
  while (!(await fetch(`${server}/status`).then(({ ok }) => ok, () => false))) {
    if (programs.hasOneExited) throw new Error("its driver or its screen has exited");
    await pause(50);
  }
  const driver = await new Builder().usingServer(server).withCapabilities(engine.capabilities).build();
  await driver.manage().setTimeouts({ script: PATIENCE, pageLoad: PATIENCE });
  await driver.manage().window().setRect({ width: 1366, height: 768 });
  return driver;
}

/** WebDriver's character for a key, given the name that `KeyboardEvent.key` has for it. */
function keyCode(key) {
  return key.length > 1 ? Key[key.replace(/(?<=.)[A-Z]/g, "_$&").toUpperCase()] : key;
}

/** A page of one of these browsers, with as much as the tests need. */
class Page {
  #driver;
  #origin;
  #env;
  #visits = 0;

  constructor(driver, origin, env, close) {
    this.#driver = driver;
    this.#origin = origin;
    this.#env = env;
    this.close = close;
  }

  /** Opens an address of the page anew, and waits until it can be used. `base` may name another page, such as a file. */
  async visit(query = "", fragment = "", base = `${this.#origin}/`) {
    await this.#driver.get(`${base}?visit=${(this.#visits += 1)}${query}${fragment}`);
    // The previous page may rewrite its address just now, which a driver can take for the end of the navigation.
    await this.#driver.wait(() => this.run(() => document.documentElement.dataset.thrown === undefined), PATIENCE);
    await this.run(() => {
      // On the page's own element: a driver's scripts may each have other globals.
      const { dataset } = document.documentElement;
      dataset.thrown = "";
      addEventListener("error", ({ message }) => (dataset.thrown += `${message} `));
    });
    await this.#driver.wait(() => this.run(() => ["ready", "failed"].includes(document.documentElement.dataset.boot)), PATIENCE);
    const failure = await this.#driver.executeAsyncScript(
      "const done = arguments[0]; orrery.ready.then(() => document.fonts.ready).then(() => done(null), (error) => done(error.message));",
    );
    if (failure !== null) throw new Error(failure);
    // Buttons move when the fonts arrive, so a click before the next frame could miss.
    await this.#painted();
  }

  #painted() {
    return this.#driver.executeAsyncScript("const done = arguments[0]; requestAnimationFrame(() => requestAnimationFrame(() => done()));");
  }

  /** Calls a function in the page. */
  run(act, ...given) {
    return this.#driver.executeScript(act, ...given);
  }

  /** A call of `window.orrery`. */
  orrery(name, ...given) {
    return this.run((name, given) => globalThis.orrery[name](...given), name, given);
  }

  /** Presses keys one after the other, by the names that `KeyboardEvent.key` has for them. */
  async press(...keys) {
    for (const key of keys) {
      await this.#driver.actions().sendKeys(keyCode(key)).perform();
      await this.#painted();
    }
  }

  /** Types a text, in which a line break is `Enter`. */
  async type(text) {
    await this.#driver.actions().sendKeys(text.replaceAll("\n", Key.RETURN)).perform();
    await this.#painted();
  }

  /** Presses a key while `Control`, `Shift`, or `Alt` is down. */
  async chord(modifier, key) {
    const held = Key[modifier.toUpperCase()];
    await this.#driver.actions().keyDown(held).sendKeys(keyCode(key)).keyUp(held).perform();
    await this.#painted();
  }

  /** Presses keys on the screen's keyboard, by X11's names for them. Unlike WebDriver's keys, these go through the input method. */
  async pressOnScreen(...keys) {
    // There is no window manager, so keys go to the window under the pointer.
    await promisify(execFile)(XDOTOOL, ["mousemove", "700", "400", "key", ...keys], { env: this.#env });
  }

  /** Clicks the button with this text. */
  async click(text) {
    const button = By.xpath(`//button[normalize-space(.)="${text}" or .//*[normalize-space(text())="${text}"]]`);
    await (await this.#driver.wait(until.elementLocated(button), PATIENCE)).click();
    await this.#painted();
  }

  /** The role and the name that the browser gives an element for screen readers. */
  async announced(selector) {
    const element = await this.#driver.findElement(By.css(selector));
    return `${await element.getAriaRole()}: ${await element.getAccessibleName()}`;
  }

  /** Waits until the first element that fits has this text. */
  async says(selector, text) {
    const said = () => this.run((selector) => document.querySelector(selector)?.textContent.trim() ?? "", selector);
    let last = "";
    const isSaid = async () => (last = await said()) === text;
    await this.#driver.wait(isSaid, PATIENCE).catch(() => {
      throw new Error(`${selector} says “${last}” and not “${text}”`);
    });
  }
}
