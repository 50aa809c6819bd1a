// Lets the reader step through a guide's still figures. All steps are in the page already, so this only chooses among them.
"use strict";

globalThis.orreryFigures = (() => {
  /** While a figure plays, a step stays for this long, plus the time that it takes to read its text, in ms. */
  const [PAUSE, PAUSE_PER_LETTER] = [1200, 45];

  /** @type {WeakMap<Element, ReturnType<typeof setTimeout>>} */
  const timers = new WeakMap();

  const stepsOf = (/** @type {Element} */ figure) => [...figure.querySelectorAll(".steps > li, .tables > li")];

  /** The index of the current step, or -1. Once a figure has a player, that has the steps on its track. */
  function currentStep(/** @type {Element} */ figure) {
    const track = figure.querySelector(".player")?.shadowRoot?.querySelectorAll(".story button");
    return [...(track ?? stepsOf(figure))].findIndex((step) => step.hasAttribute("aria-current"));
  }

  /** Shows the step with this index, if there is one. */
  function show(/** @type {Element} */ figure, /** @type {number} */ index) {
    const steps = stepsOf(figure);
    if (!steps[index] || !figure.querySelector(".layer")) return;
    markStep(figure, index);
    for (const picture of figure.querySelectorAll(".picture")) {
      for (const kind of [".layer", ".marker"]) {
        picture.querySelectorAll(kind).forEach((shape, position) => shape.classList.toggle("current", position === index));
      }
      picture.querySelectorAll(".labels").forEach((labels, position) => labels.classList.toggle("later", position > index));
    }
    for (const button of figure.querySelectorAll("[data-do=start], [data-do=previous]")) button.setAttribute("aria-disabled", String(index === 0));
    figure.querySelector("[data-do=next]")?.setAttribute("aria-disabled", String(index === steps.length - 1));
    announce(figure, index);
    // Only the fragment differs from step to step.
    const fragment = steps[index].getAttribute("data-run")?.split("#")[1];
    for (const link of figure.querySelectorAll("a[data-opens]")) {
      link.setAttribute("href", `${link.getAttribute("href")?.split("#")[0]}#${fragment}`);
    }
  }

  function markStep(/** @type {Element} */ figure, /** @type {number} */ index) {
    stepsOf(figure).forEach((step, position) => (position === index ? step.setAttribute("aria-current", "step") : step.removeAttribute("aria-current")));
  }

  function announce(/** @type {Element} */ figure, /** @type {number} */ index) {
    const steps = stepsOf(figure);
    const spoken = Object.assign(document.createElement("span"), { className: "unseen", textContent: `. ${textOf(steps[index])}` });
    figure.querySelector("output")?.replaceChildren(`Step ${index + 1} of ${steps.length}`, spoken);
  }

  /** The index of the step that an element belongs to, or -1. */
  function stepAt(/** @type {Element} */ figure, /** @type {Element} */ target) {
    const marker = target.closest(".marker");
    if (marker) return [...(marker.closest(".picture")?.querySelectorAll(".marker") ?? [])].indexOf(marker);
    return target.closest("a") ? -1 : stepsOf(figure).findIndex((step) => step.contains(target));
  }

  /** Makes the steps' numbers into buttons. */
  function addButtons(/** @type {Element} */ figure) {
    for (const number of figure.querySelectorAll("span.number")) {
      const button = Object.assign(document.createElement("button"), { className: "number", textContent: number.textContent });
      button.setAttribute("aria-label", `Show step ${number.textContent}`);
      number.replaceWith(button);
    }
  }

  const textOf = (/** @type {Element} */ step) => step.querySelector("p")?.textContent ?? "";

  function setPlaying(/** @type {Element} */ figure, /** @type {boolean} */ isPlaying) {
    clearTimeout(timers.get(figure));
    figure.classList.toggle("playing", isPlaying);
    for (const name of ["aria-label", "title"]) figure.querySelector("[data-do=play]")?.setAttribute(name, isPlaying ? "Pause" : "Play");
  }

  function playFrom(/** @type {Element} */ figure, /** @type {number} */ index) {
    const steps = stepsOf(figure);
    show(figure, index);
    setPlaying(figure, index < steps.length - 1);
    if (index === steps.length - 1) return;
    timers.set(figure, setTimeout(playFrom, PAUSE + PAUSE_PER_LETTER * textOf(steps[index]).length, figure, index + 1));
  }

  function goTo(/** @type {Element} */ figure, /** @type {number} */ index) {
    setPlaying(figure, false);
    show(figure, index);
  }

  function click(/** @type {Element} */ figure, /** @type {Element} */ target) {
    const [action, current] = [target.closest("[data-do]")?.getAttribute("data-do"), currentStep(figure)];
    if (action === "live" || !figure.querySelector(".layer")) return;
    if (action === "play" && figure.classList.contains("playing")) setPlaying(figure, false);
    else if (action === "play") playFrom(figure, (current + 1) % stepsOf(figure).length);
    else if (action === "start") goTo(figure, 0);
    else if (action) goTo(figure, current + (action === "next" ? 1 : -1));
    else if (stepAt(figure, target) >= 0) goTo(figure, stepAt(figure, target));
  }

  function pressKey(/** @type {Element} */ figure, /** @type {KeyboardEvent} */ event) {
    const menu = figure.querySelector("details[open]");
    const move = { ArrowLeft: "previous", ArrowRight: "next" }[event.key];
    const isOnButton = event.target instanceof HTMLButtonElement && !event.altKey && !event.ctrlKey && !event.metaKey;
    if (event.key === "Escape" && menu) {
      menu.removeAttribute("open");
      menu.querySelector("summary")?.focus();
    } else if (move && isOnButton) {
      event.preventDefault();
      figure.querySelector(`[data-do=${move}]`)?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
    } else if (event.key !== "Enter" && event.key !== " ") {
      return;
    }
    // In a lesson, the app has its own uses for these keys.
    event.stopPropagation();
  }

  function setUp(/** @type {HTMLElement} */ page) {
    for (const figure of page.querySelectorAll("figure")) {
      if (figure.querySelector(".layer")) addButtons(figure);
      figure.addEventListener("click", ({ target }) => target instanceof Element && click(figure, target));
      figure.addEventListener("keydown", (event) => pressKey(figure, event));
    }
    page.addEventListener("click", (event) => {
      for (const menu of page.querySelectorAll(".menu[open], .top-menu[open]")) {
        if (!event.composedPath().includes(menu)) menu.removeAttribute("open");
      }
    });
  }

  return { setUp, show, currentStep };
})();
