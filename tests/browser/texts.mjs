// The teaching texts of the built page, so that a test can expect them without repeating their wording.

import { readFileSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { DIST, TOP } from "./harness.mjs";

const read = (file) => JSON.parse(readFileSync(join(DIST, file), "utf8"));

/** The question that a path such as `raft/two-crowns/1` names. */
export function shippedQuestion(path) {
  const [algorithm, scenario, number] = path.split("/");
  return read(`questions/${algorithm}.json`).filter((question) => question.scenario === scenario)[number - 1];
}

/** The question that a first visit asks. Its third answer is the correct one. */
export const firstQuestion = () => shippedQuestion("two-phase-commit/both-voted-yes/1");

export const shippedChallenge = (id) => read("lessons/challenges.json").find((challenge) => challenge.id === id);

/** The story of a scenario. `folder` is that of its algorithm, such as `consensus/raft`. */
export function shippedStory(folder, scenario) {
  const file = readFileSync(join(TOP, "crates/atlas/src/algorithms", folder, "scenarios.orr"), "utf8");
  const section = file.split(/^scenario /m).find((section) => section.startsWith(`${scenario} `));
  const [situation, question, ending] = ["situation", "headline", "ending"].map((keyword) => section.match(` ${keyword} "(.*)"`)[1]);
  return { endsAt: Number(section.match(/ ending ".*" at ([0-9]+)/)[1]), situation, question, ending };
}

/** The name of each algorithm and the titles of its scenarios, by its id. */
export const shippedTitles = () => Object.fromEntries(readdirSync(join(DIST, "titles")).map((file) => [basename(file, ".json"), read(`titles/${file}`)]));

/** Waits until the headline and the second line, read as one text, contain these words. */
export function narrates(page, words) {
  return page.waitForFunction((words) => {
    const lines = [...document.querySelectorAll(".ask h1, .ask .second-line")].map((line) => line.textContent.trim());
    return lines.join(" ").includes(words);
  }, words);
}
