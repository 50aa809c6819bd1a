// Starts the command as a server, for the tests of `orrery serve` and `orrery open`.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

/** Runs the command on a free port of the loopback address. Returns the address that it prints, and a function that stops it. */
export async function served(program, words, options) {
  const child = spawn(program, [...words, "--no-open", "--port", "0"], { ...options, stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(child, "exit");
  const stop = () => (child.kill(), ended);
  for await (const line of createInterface(child.stdout)) {
    const url = line.match(/^Orrery is running at (\S+)$/)?.[1];
    if (url) return { url, origin: new URL(url).origin, stop };
  }
  throw new Error(`the command ended with status ${(await ended)[0]} before it served the page`);
}
