// Decompresses each of the page's .xz files once for all files of tests, which run in separate processes.

import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readFile, rename, writeFile } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const TARGET = resolve(fileURLToPath(new URL("../..", import.meta.url)), process.env.CARGO_TARGET_DIR ?? "target");

/** Each build empties `cut/pieces`, so old copies don't pile up. */
const FOLDER = join(TARGET, "cut/pieces/decompressed");

/** The path of a decompressed copy. The file's name has a digest of the program in it, so a copy is never outdated. */
export async function decompressedCopy(file) {
  const copy = join(FOLDER, basename(file, ".xz"));
  if (existsSync(copy)) return copy;

  // Another process must never read half of a copy.
  const { decompress } = await import("../../xtask/site/xz.js");
  const unfinished = `${copy}.${randomUUID()}`;
  await mkdir(FOLDER, { recursive: true });
  await writeFile(unfinished, await decompress(await readFile(file)));
  await rename(unfinished, copy);
  return copy;
}
